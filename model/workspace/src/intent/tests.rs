//! A snapshot that the tests of intents and rights shape as they need it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, LazyLock},
};

use muster_base::{
    ids::{AssessmentId, DeviceId, MemberId, ReviewId, WorkspaceId},
    time::{Date, Timestamp},
};
use muster_scoring::framework::shipped_framework;

use super::{Changeset, Intent, IntentContext};
use crate::{
    control::{
        Assessment, Member, ReviewState,
        op::{DeviceCard, Role, Secrecy},
    },
    rights::refusal::Refusal,
    snapshot::{Review, ReviewContent, Workspace, reports::PastReports},
};

/// 2026-11-21 09:00 UTC.
pub(crate) const NOW: Timestamp = Timestamp(1_795_251_600_000);
pub(crate) static TODAY: LazyLock<Date> = LazyLock::new(|| NOW.date());
pub(crate) const ASSESSMENT: AssessmentId = AssessmentId::from_bytes([7; 16]);
pub(crate) const REVIEW: ReviewId = ReviewId::from_bytes([3; 16]);

/// Returns the member who joined at `position`; 0 is the user.
pub(crate) fn member(position: u8) -> MemberId {
    MemberId::of_first_device(DeviceId::from_bytes([position; 32]))
}

pub(crate) struct TestWorkspace(pub(crate) Workspace);

impl TestWorkspace {
    /// Creates a workspace whose only member is the user, Mara, with `role`.
    pub(crate) fn new(role: Role) -> Self {
        let workspace = Workspace {
            id: WorkspaceId::from_bytes([1; 32]),
            name: "Northwind".to_owned(),
            me: Some(member(0)),
            device: DeviceId::from_bytes([0; 32]),
            device_exit: None,
            is_provisional: false,
            members: BTreeMap::new(),
            events: Vec::new().into(),
            marks: BTreeMap::new(),
            names_over_time: BTreeMap::new(),
            news: crate::snapshot::news::DeviceNews::default(),
            invites: BTreeMap::new(),
            requests: BTreeMap::new(),
            frameworks: BTreeMap::new(),
            assessments: BTreeMap::new(),
            erased_reviews: [].into(),
            reports: PastReports::default(),
            settings: BTreeMap::new(),
            plans: BTreeMap::new(),
            reviews: BTreeMap::new(),
            removed_reviews: BTreeMap::new(),
            own_sealed_answers: BTreeSet::new(),
            compatibility: crate::snapshot::compatibility::Compatibility::default(),
            sign_offs: BTreeMap::new(),
            warnings: Vec::new(),
            expired: Vec::new(),
        };
        Self(workspace).with_member("Mara", role)
    }

    /// Adds a member with one device.
    pub(crate) fn with_member(mut self, name: &str, role: Role) -> Self {
        let seniority = self.0.members.len();
        let device = DeviceId::from_bytes([u8::try_from(seniority).unwrap(); 32]);
        let card = DeviceCard {
            device,
            recipient: String::new(),
            endpoint: *device.as_bytes(),
            name: "Laptop".to_owned(),
            recorder: None,
        };
        let id = MemberId::of_first_device(device);
        let member = Member {
            id,
            name: name.to_owned(),
            role,
            devices: vec![card],
            guest: false,
            joined: NOW,
            demoted: None,
            seniority,
            removed: None,
            is_erased: false,
        };
        self.0.members.insert(id, member);
        self
    }

    /// Adds [`ASSESSMENT`] with the default framework, and [`REVIEW`] without lanes, assignments or
    /// a result.
    pub(crate) fn with_review(mut self, secrecy: Secrecy, state: ReviewState) -> Self {
        let framework = shipped_framework("five-dimensions").unwrap();
        let assessment = Assessment {
            id: ASSESSMENT,
            framework: framework.hash(),
            title: "Security programme".to_owned(),
            scope: String::new(),
            created: NOW,
        };
        self.0.frameworks.insert(framework.hash(), framework);
        self.0.assessments.insert(ASSESSMENT, assessment);
        let review = Review {
            id: REVIEW,
            assessment: ASSESSMENT,
            title: "2026 H2".to_owned(),
            secrecy,
            state,
            due: None,
            opened: NOW,
            revealed: (state == ReviewState::Revealed).then_some(NOW),
            date: None,
            ordinal: 0,
            as_of: *TODAY,
            assignments: BTreeMap::new(),
            late_submissions: BTreeSet::new(),
            corrections: Vec::new(),
            withheld: None,
            amendments: Vec::new(),
            fixed_names: None,
            summary: None,
            content: ReviewContent::default().into(),
        };
        self.0.reviews.insert(REVIEW, Arc::new(review));
        self
    }

    pub(crate) fn prepare(&self, intent: &dyn Intent) -> Result<Changeset, Refusal> {
        intent.prepare(&IntentContext { workspace: &self.0, now: NOW, today: *TODAY })
    }
}
