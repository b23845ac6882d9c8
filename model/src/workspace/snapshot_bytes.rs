//! A snapshot as bytes: the next start shows it while the log is still being read.
//!
//! Results and disagreements are not written. They follow from the answers and are computed again.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use serde::{Deserialize, Serialize};

use super::{LaneAccess, LaneView, Review, ReviewAlarm, Workspace, collect_answers};
use crate::{
    answer::{AnswerState, compact_answers},
    framework::Framework,
    ids::{EditId, MemberId, NodeId},
    scoring,
    time::Timestamp,
};

/// Version of the format, written as the first byte. The [`Workspace`] follows, encoded with postcard.
const FORMAT: u8 = 15;

impl Workspace {
    /// Encodes the snapshot; `None` if that fails. The bytes aren't encrypted, and contain answers and the keys of
    /// attached files.
    pub fn to_bytes(&self) -> Option<Vec<u8>> {
        postcard::to_stdvec(&(FORMAT, self)).ok()
    }

    /// Reads the bytes that [`to_bytes`](Self::to_bytes) wrote; `None` if they are invalid.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (format, rest) = bytes.split_first()?;
        let (mut workspace, rest) = postcard::take_from_bytes::<Self>(rest).ok()?;
        if *format != FORMAT || !rest.is_empty() {
            return None;
        }
        let Self { assessments, frameworks, reviews, sign_offs, .. } = &mut workspace;
        let signatures = sign_offs
            .values_mut()
            .flat_map(|it| it.earlier.iter_mut().flatten().chain(&mut it.signatures));
        // A signature carries a copy of the review as it was signed, which needs its result too.
        let signed = signatures.filter_map(|it| it.review.as_mut());
        for review in reviews.values_mut().chain(signed) {
            let assessment = assessments.get(&review.assessment);
            if let Some(framework) = assessment.and_then(|it| frameworks.get(&it.framework)) {
                Arc::make_mut(review).compute_result(framework);
            }
        }
        Some(workspace)
    }
}

impl Review {
    /// Computes everything that follows from the answers.
    fn compute_result(&mut self, framework: &Arc<Framework>) {
        let Some(mut inputs) = self.inputs.take() else { return };
        Arc::make_mut(&mut inputs).answers = collect_answers(&self.lanes);
        let result = Arc::new(scoring::score_review(framework, &inputs));
        self.set_result(framework, inputs, result);
    }
}

/// A lane as it is written. If the current answers are also those that count, they are written once.
#[derive(Serialize, Deserialize)]
pub(super) struct SavedLane {
    member: MemberId,
    access: LaneAccess,
    submitted: Option<(Timestamp, Vec<EditId>)>,
    answers: Arc<BTreeMap<NodeId, AnswerState>>,
    /// The answers that count; `None` if they equal `answers`.
    counted: Option<Arc<BTreeMap<NodeId, AnswerState>>>,
    notes: BTreeMap<NodeId, String>,
    late: BTreeSet<NodeId>,
    alarm: Option<ReviewAlarm>,
}

impl From<LaneView> for SavedLane {
    fn from(lane: LaneView) -> Self {
        let LaneView { member, access, submitted, answers, counted, notes, late, alarm } = lane;
        let counted = (answers != counted).then_some(counted);
        Self { member, access, submitted, answers, counted, notes, late, alarm }
    }
}

impl From<SavedLane> for LaneView {
    fn from(saved: SavedLane) -> Self {
        let SavedLane { member, access, submitted, answers, counted, notes, late, alarm } = saved;
        let compact = |it| Arc::new(compact_answers(Arc::unwrap_or_clone(it)));
        let answers = compact(answers);
        let counted = counted.map_or_else(|| Arc::clone(&answers), compact);
        Self { member, access, submitted, answers, counted, notes, late, alarm }
    }
}
