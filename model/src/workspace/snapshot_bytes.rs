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
    signing::SignOff,
    tasks::TaskRunner,
    time::Timestamp,
};

/// Version of the format, written as the first byte. In postcard, the [`Workspace`] follows without its reviews and
/// sign-offs, and then the bytes of each [`SavedReview`].
const FORMAT: u8 = 17;

impl Workspace {
    /// Encodes the snapshot; `None` if that fails. The bytes aren't encrypted, and contain answers and the keys of
    /// attached files.
    pub fn to_bytes(&self) -> Option<Vec<u8>> {
        let mut rest = self.clone();
        let mut reviews = Vec::new();
        for (id, review) in std::mem::take(&mut rest.reviews) {
            let saved = SavedReview::new(review, rest.sign_offs.remove(&id));
            reviews.push(postcard::to_stdvec(&saved).ok()?);
        }
        postcard::to_stdvec(&(FORMAT, rest, reviews)).ok()
    }

    /// Reads the bytes that [`to_bytes`](Self::to_bytes) wrote; `None` if they are invalid.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        Self::from_bytes_with(bytes, TaskRunner::default())
    }

    /// Reads like [`Self::from_bytes`], with a task for each review.
    pub fn from_bytes_with(bytes: &[u8], runner: TaskRunner) -> Option<Self> {
        let read = postcard::take_from_bytes::<(Self, Vec<&[u8]>)>(bytes.strip_prefix(&[FORMAT])?);
        let Ok(((mut workspace, reviews), [])) = read else { return None };
        for read in runner.map(reviews, |it| SavedReview::read(it, &workspace)) {
            let (review, sign_off) = read?;
            workspace.sign_offs.extend(sign_off.map(|it| (review.id, it)));
            workspace.reviews.insert(review.id, review);
        }
        Some(workspace)
    }
}

/// A review as it is written. Each signature carries a copy of it as it was signed, which mostly has the same answers.
#[derive(Serialize, Deserialize)]
struct SavedReview {
    review: Arc<Review>,
    sign_off: Option<SignOff>,
    /// For each signed copy: the parts that are left out because they equal those of `review`.
    shared: Vec<SharedParts>,
}

#[derive(Serialize, Deserialize)]
struct SharedParts {
    lanes: Vec<MemberId>,
    has_inputs: bool,
}

impl SavedReview {
    fn new(review: Arc<Review>, mut sign_off: Option<SignOff>) -> Self {
        let take_shared = |copy: &mut Review| {
            let same = copy.lanes.extract_if(.., |member, it| review.lanes.get(member) == Some(it));
            SharedParts {
                lanes: same.map(|(member, _)| member).collect(),
                has_inputs: copy.inputs.take_if(|it| review.inputs.as_ref() == Some(it)).is_some(),
            }
        };
        let shared = sign_off.iter_mut().flat_map(signed_copies).map(take_shared).collect();
        Self { review, sign_off, shared }
    }

    fn read(bytes: &[u8], workspace: &Workspace) -> Option<(Arc<Review>, Option<SignOff>)> {
        let Self { mut review, mut sign_off, shared } = postcard::from_bytes(bytes).ok()?;
        let framework = workspace.framework_of(&review);
        Arc::make_mut(&mut review).compute_result(framework);
        for (copy, shared) in sign_off.iter_mut().flat_map(signed_copies).zip(shared) {
            for member in shared.lanes {
                copy.lanes.insert(member, review.lanes.get(&member)?.clone());
            }
            if shared.has_inputs {
                copy.share_result(&review);
            } else {
                copy.compute_result(framework);
            }
        }
        Some((review, sign_off))
    }
}

fn signed_copies(sign_off: &mut SignOff) -> impl Iterator<Item = &mut Review> {
    let signatures = sign_off.earlier.iter_mut().flatten().chain(&mut sign_off.signatures);
    signatures.filter_map(|it| it.review.as_mut()).map(Arc::make_mut)
}

impl Review {
    /// Computes everything that follows from the answers.
    fn compute_result(&mut self, framework: Option<&Arc<Framework>>) {
        let Some(framework) = framework else { return };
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
