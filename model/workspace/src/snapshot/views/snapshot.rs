//! Snapshot of everything that can be shown, with its warnings.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::{AssessmentId, DeviceId, InviteId, MemberId, ReviewId};

use super::{HasLaneKey, WorkspaceViews, expired, review, sign_off};
use crate::{
    content::action::ActionPlan,
    control::{
        Invite,
        fold::{ControlState, MarkReason, RejectReason},
        history_event::{EventKind, HistoryLine},
        op::AuthoredOperation,
    },
    snapshot::{RemovedReview, Review, Workspace, reports::PastReports, warning::Warning},
};

/// Longest list of warnings; the rest is counted.
const MAX_WARNINGS: usize = 100;

impl WorkspaceViews {
    /// Returns everything that can be shown; `readable` says which lanes' keys are here.
    ///
    /// Only reviews in which something changed since the last time are computed again.
    pub fn snapshot(&mut self, readable: HasLaneKey<'_>) -> Workspace {
        let mut workspace = self.snapshot_without_signatures(readable);
        let sign_offs = self.verify_signatures(&workspace, readable).into_iter();
        workspace.sign_offs = sign_offs.map(|(id, it)| (id, it.into())).collect();
        workspace.warnings.extend(sign_off::broken_signatures(&workspace));
        workspace.warnings = cap_warnings(workspace.warnings);
        self.add_unread_reviews(&mut workspace, readable);
        workspace.reports = self.list_reports(&workspace.plans);
        workspace.close_actions_with_findings();
        workspace
    }

    /// Returns everything that reviews are computed from.
    pub(super) fn review_source<'a>(
        &'a self,
        readable: HasLaneKey<'a>,
    ) -> review::ReviewSource<'a> {
        let control = self.control();
        let me = control.devices.get(&self.device).copied();
        let documents = &self.documents;
        let frameworks = &self.frameworks;
        review::ReviewSource {
            control,
            documents,
            free_text: &self.free_text.shown,
            frameworks,
            me,
            readable,
        }
    }

    fn snapshot_without_signatures(&mut self, readable: HasLaneKey<'_>) -> Workspace {
        self.process_pending();
        let mut cache = std::mem::take(&mut self.cache);
        let control = self.control();
        let source = self.review_source(readable);
        let reviews = cache.refresh_reviews(&source, |it| !self.unread.ids.contains(it));
        let settings = control.assessments.keys().map(|it| (*it, source.settings_after(*it)));
        let workspace = Workspace {
            id: self.workspace,
            name: control.name.clone(),
            compatibility: self.compatibility(),
            me: source.me,
            is_provisional: false,
            device: self.device,
            members: control.members.clone(),
            invites: invitations_with_ticket(control),
            requests: control.requests.clone(),
            marks: control.marks.clone(),
            names_over_time: control.member_names(),
            news: crate::snapshot::news::DeviceNews::default(),
            frameworks: self.frameworks.clone(),
            assessments: control.assessments.clone(),
            erased_reviews: control
                .reviews
                .keys()
                .copied()
                .filter(|it| control.has_erased_notes(*it))
                .collect(),
            settings: settings.filter(|(_, it)| !it.is_empty()).collect(),
            plans: self.action_plans(),
            events: Arc::clone(self.events.get_or_init(|| Arc::new(history_lines(control)))),
            warnings: self.collect_warnings(&reviews),
            expired: expired::own_expired_changes(control, &self.documents, self.device),
            device_exit: expired::device_exit(control, self.device),
            sign_offs: BTreeMap::new(),
            reports: PastReports::default(),
            removed_reviews: removed_reviews(control),
            // This is filled in by the replica in the `sync` crate, which knows the keys on this
            // device.
            own_sealed_answers: [].into(),
            reviews,
        };
        self.cache = cache;
        workspace
    }

    pub(super) fn action_plans(&self) -> BTreeMap<AssessmentId, Arc<ActionPlan>> {
        let control = self.control();
        let member_id_of = |device: &DeviceId| control.member_id_of(device);
        let assessments = control.assessments.keys();
        let plans = assessments
            .filter_map(|it| Some((*it, self.documents.action_plan(*it, &member_id_of)?)));
        let plans = plans.map(|(id, plan)| (id, self.free_text.shown.join_plan(id, plan)));
        plans.filter(|(_, plan)| **plan != ActionPlan::default()).collect()
    }

    fn collect_warnings(&self, reviews: &BTreeMap<ReviewId, Arc<Review>>) -> Vec<Warning> {
        let control = self.control();
        let name = |member: MemberId| control.members.get(&member).map(|it| it.name.clone());
        let (late_work, late_operations) = self.late_work_warnings();
        let mut out = Vec::from_iter(control.dispute.clone().map(Warning::Dispute));
        out.extend(late_work);
        out.extend(device_warnings(control, self.device));
        for line in control.log.iter().filter(|it| !late_operations.contains(&it.op)) {
            if let Some(why) =
                line.reject_reason.filter(|it| !it.is_harmless() && *it != RejectReason::Newer)
                && !self.is_before_admission(line)
            {
                out.push(Warning::NoEffect { what: line.what.clone(), why });
            }
        }
        if control.waiting_count > 0 {
            out.push(Warning::HistoryWaits(control.waiting_count));
        }
        out.extend(expired::expired_change_warnings(control, &self.documents, self.device));
        for (author, why) in self.documents.refused_changes() {
            let by = control.member_id_of(&author).and_then(name);
            out.push(Warning::ChangeRefused { by, why: why.clone() });
        }
        for review in reviews.values() {
            for lane in review.lanes.values() {
                let member = name(lane.member);
                let title = review.title.clone();
                if let Some(alarm) = lane.alarm {
                    out.push(Warning::ReviewAlarm { member, review: title, alarm });
                }
            }
        }
        out
    }
}

/// Returns the warnings about devices and the recovery code that concern the user of `device`.
fn device_warnings(control: &ControlState, device: DeviceId) -> Vec<Warning> {
    let name = |it: MemberId| control.name_of(it).to_owned();
    let mut out = Vec::new();
    for mark in control.marks.values() {
        if control.may_approve_for(&device, mark.member) {
            let by = match mark.reason {
                MarkReason::AdmittedBy(by) => Some(name(by)),
                MarkReason::Restored(_) => None,
            };
            out.push(Warning::UnapprovedDevice { device: mark.device_name.clone(), by });
        }
    }
    out.extend(control.suspended_recoveries.values().map(|it| Warning::SuspendedRecovery {
        device: it.card.name.clone(),
        member: if control.members.contains_key(&it.member) {
            name(it.member)
        } else {
            it.card.name.clone()
        },
    }));
    let is_owner = control.current_member_of(&device).is_some_and(|it| control.is_owner(it.id));
    if is_owner && control.needs_new_recovery_code() {
        out.push(Warning::NoRecoveryCode);
    }
    out
}

/// Returns the control history for display. Of several submissions in a row by the same member,
/// only the last is kept.
///
/// A device submits again automatically whenever a submitted answer changes, which would flood the
/// list. The second admission of a device is left out too: it would read as if the first had
/// failed.
fn history_lines(control: &ControlState) -> Vec<HistoryLine> {
    let mut out: Vec<HistoryLine> = Vec::with_capacity(control.log.len());
    let is_repeated = |it: &HistoryLine| it.reject_reason == Some(RejectReason::AlreadyAdmitted);
    for event in control.log.iter().filter(|it| !is_repeated(it)) {
        let is_resubmission = |last: &HistoryLine| {
            matches!(event.what.kind, EventKind::Submitted(_) | EventKind::AcceptedLate(..))
                && (last.by, &last.what, last.reject_reason)
                    == (event.by, &event.what, event.reject_reason)
        };
        if out.last().is_some_and(is_resubmission) {
            out.pop();
        }
        out.push(event.clone());
    }
    out
}

/// Returns the invitations with a ticket. Those by which guests were added have none.
fn invitations_with_ticket(control: &ControlState) -> BTreeMap<InviteId, Invite> {
    let held = control.invites.iter().filter(|(id, _)| !control.guest_invites.contains(id));
    held.map(|(id, invite)| (*id, invite.clone())).collect()
}

/// Lists the reviews that were removed.
fn removed_reviews(control: &ControlState) -> BTreeMap<ReviewId, RemovedReview> {
    let removed = control.reviews.values().filter_map(|folded| {
        let AuthoredOperation { at, by, .. } = folded.removed?;
        let assessment = folded.assessment;
        let title = folded.title.clone();
        let state = folded.state;
        let ordinal = folded.ordinal;
        let is_signed = folded.all_signatures().next().is_some();
        Some((folded.id, RemovedReview { assessment, title, state, ordinal, is_signed, at, by }))
    });
    removed.collect()
}

fn cap_warnings(mut warnings: Vec<Warning>) -> Vec<Warning> {
    let more = warnings.len().saturating_sub(MAX_WARNINGS);
    if more > 0 {
        warnings.truncate(MAX_WARNINGS);
        warnings.push(Warning::More(more));
    }
    warnings
}
