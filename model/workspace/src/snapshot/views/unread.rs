//! Old, finished reviews whose answers stay on disk until they are needed.
//!
//! A snapshot lists an *unread* review like any other, with its
//! [summary](crate::snapshot::summary). On first use, its content and its signatures are computed
//! in views of their own, from the history and the dossier as the snapshot had them.
//!
//! **Invariant:** an unread review equals the one that these views would compute from all its
//! answers. Only the warnings about its answers are missing from the snapshot.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    derived::{DerivedValue, Lazy},
    ids::{MemberId, ReviewId, StreamId},
};

use super::{
    HasLaneKey, WorkspaceViews,
    review::{ReviewSource, dossier_heads, new_review},
};
use crate::{
    content::summary::{FileOrigin, SignedSummary},
    control::{
        FreeTextScope,
        fold::{FoldedLane, FoldedReview},
        op::ControlOp,
    },
    snapshot::{Phase, Review, ReviewContent, Workspace, signing::SignOff},
};

/// Number of an assessment's latest reviews that are always read: the current one, and the one that
/// it is compared with.
const ALWAYS_READ: usize = 2;

/// Adds the lanes and free text of a review to views that have its history.
pub type ReviewLoader = Arc<dyn Fn(&mut WorkspaceViews, ReviewId) + Send + Sync>;

#[derive(Default)]
pub(super) struct UnreadReviews {
    /// Reviews that these views don't compute.
    pub(super) ids: BTreeSet<ReviewId>,
    /// Without it, snapshots leave them out.
    loader: Option<ReviewLoader>,
    cache: BTreeMap<ReviewId, UnreadReview>,
}

impl UnreadReviews {
    /// Notes that the control history has changed.
    pub(super) fn invalidate(&mut self) {
        self.cache.clear();
    }
}

struct UnreadReview {
    cache_key: UnreadCacheKey,
    review: Arc<Review>,
    sign_off: Option<Lazy<SignOff>>,
}

/// The inputs of an unread review, apart from the control history and the loader.
#[derive(PartialEq, Eq)]
struct UnreadCacheKey {
    dossier: [u64; 3],
    has_signed_dossier: bool,
    packs: usize,
}

impl WorkspaceViews {
    /// Returns the reviews that may stay unread, as far as the control history tells.
    pub fn settled_reviews(&self) -> BTreeSet<ReviewId> {
        let control = self.control();
        let is_old = |folded: &FoldedReview| {
            let later = control.reviews.values().filter(|it| {
                it.assessment == folded.assessment
                    && it.ordinal > folded.ordinal
                    && it.removed.is_none()
            });
            later.count() >= ALWAYS_READ
        };
        let mut settled = self.final_reviews();
        settled.retain(|id| control.reviews.get(id).is_some_and(|it| is_old(it) && is_settled(it)));
        settled
    }

    /// Returns the streams that may hold answers and free text of `review`.
    pub fn streams_of_review(&self, review: ReviewId) -> impl Iterator<Item = StreamId> {
        self.control().members.keys().flat_map(move |member| {
            let free_text = FreeTextScope::of_review(review).map(|it| it.of(*member).id());
            free_text.into_iter().chain([StreamId::lane(review, *member)])
        })
    }

    /// Leaves the reviews `ids` to `loader`. It has to be replaced whenever it would load something
    /// else.
    pub fn leave_unread(&mut self, ids: BTreeSet<ReviewId>, loader: ReviewLoader) {
        self.unread = UnreadReviews { ids, loader: Some(loader), cache: BTreeMap::new() };
    }

    /// Adds the unread reviews to a snapshot of the others.
    pub(super) fn add_unread_reviews(
        &mut self,
        workspace: &mut Workspace,
        readable: HasLaneKey<'_>,
    ) {
        let Some(loader) = self.unread.loader.clone() else { return };
        let mut cache = std::mem::take(&mut self.unread.cache);
        let source = self.review_source(readable);
        let mut history = None;
        for folded in self.unread.ids.iter().filter_map(|it| source.control.review(*it)) {
            let cache_key = UnreadCacheKey {
                dossier: self.documents.dossier_revision(folded),
                has_signed_dossier: self.documents.has_signed_dossier(folded),
                packs: self.frameworks.len().saturating_add(self.newer_packs.len()),
            };
            let cached = cache.remove(&folded.id).filter(|it| it.cache_key == cache_key);
            let unread = cached.unwrap_or_else(|| {
                let history =
                    history.get_or_insert_with(|| Arc::new(FrozenHistory::new(self, &loader)));
                UnreadReview::new(&source, folded, Arc::clone(history), cache_key)
            });
            workspace.reviews.insert(folded.id, Arc::clone(&unread.review));
            workspace.sign_offs.extend(unread.sign_off.clone().map(|it| (folded.id, it)));
            cache.insert(folded.id, unread);
        }
        self.unread.cache = cache;
    }

    /// Returns whether the summary of the unread `review` can stand in for it, or may still arrive.
    /// It can't if it may list files of notes that were withdrawn.
    pub fn has_usable_summary(&self, review: &Review) -> bool {
        let withdraws = |op: &ControlOp| matches!(op, ControlOp::WithdrawFreeText { review: id, .. } if *id == review.id);
        match &review.summary {
            Some(summary) => {
                summary.files.is_empty() || !self.entries.values().any(|it| withdraws(&it.body.op))
            }
            None => self
                .control()
                .review(review.id)
                .is_some_and(|it| !self.documents.has_signed_dossier(it)),
        }
    }

    /// Returns views with the same control history and frameworks, and no documents.
    fn without_documents(&self) -> Self {
        let mut views = Self {
            entries: Arc::clone(&self.entries),
            checked_proofs: self.checked_proofs.clone(),
            standpoint: self.standpoint.clone(),
            frameworks: self.frameworks.clone(),
            newer_packs: self.newer_packs.clone(),
            logs: self.logs.clone(),
            ..Self::new(self.workspace, self.device, Arc::clone(&self.verify_claim))
        };
        views.set_task_runner(self.documents.runner);
        views
    }
}

impl Workspace {
    /// Returns whether `review` is finished, and old enough to be unread on some devices.
    pub fn may_be_unread(&self, review: &Review) -> bool {
        let all = self.reviews.values();
        let later =
            all.filter(|it| it.assessment == review.assessment && it.ordinal > review.ordinal);
        review.phase() == Phase::Finished && later.count() >= ALWAYS_READ
    }
}

/// Returns whether `folded` is finished, all members can read its levels, and there is nothing to
/// warn of.
fn is_settled(folded: &FoldedReview) -> bool {
    let is_plain = |it: &FoldedLane| it.alarm.is_none() && it.published_keys.len() >= it.keys.len();
    folded.finish().is_some_and(|it| it.altered_lane.is_none())
        && folded.standing_finishes().len() == 1
        && !folded.is_secret()
        && folded.lanes.values().all(|it| is_plain(it))
}

impl UnreadReview {
    fn new(
        source: &ReviewSource<'_>,
        folded: &FoldedReview,
        history: Arc<FrozenHistory>,
        cache_key: UnreadCacheKey,
    ) -> Self {
        let id = folded.id;
        let readable =
            folded.lanes.keys().copied().filter(|it| (source.readable)(id, *it)).collect();
        let parts = DerivedValue::new(move || history.load_review(id, &readable));
        let has_sign_off =
            !folded.asked_to_sign.is_empty() || folded.all_signatures().next().is_some();
        let sign_off = has_sign_off.then(|| {
            let parts = parts.clone();
            Lazy::new(move || parts.sign_off.clone())
        });
        let review = new_review(source, folded, Lazy::new(move || parts.content.clone()));
        Self { cache_key, review: Arc::new(review), sign_off }
    }
}

/// The control history and the dossiers at the time of a snapshot.
struct FrozenHistory {
    views: WorkspaceViews,
    loader: ReviewLoader,
}

struct LoadedReview {
    content: ReviewContent,
    sign_off: SignOff,
}

impl FrozenHistory {
    fn new(views: &WorkspaceViews, loader: &ReviewLoader) -> Self {
        let mut frozen = views.without_documents();
        for assessment in views.control().assessments.keys() {
            frozen.documents.copy_from(&views.documents, StreamId::dossier(*assessment));
        }
        Self { views: frozen, loader: Arc::clone(loader) }
    }

    /// Computes the review `id`. This device has the keys of the lanes of `readable`.
    fn load_review(&self, id: ReviewId, readable: &BTreeSet<MemberId>) -> LoadedReview {
        let mut views = self.views.without_documents();
        if let Some(dossier) = views.control().review(id).map(|it| StreamId::dossier(it.assessment))
        {
            views.documents.copy_from(&self.views.documents, dossier);
            views.process_pending();
            // The dossier is read first, so that the loader can report a failure.
            views.documents.load_stream(dossier);
        }
        (self.loader)(&mut views, id);
        views.unread.ids = views.control().reviews.keys().copied().filter(|it| *it != id).collect();
        let workspace = views.snapshot(&|_, member| readable.contains(&member));
        LoadedReview {
            content: workspace.reviews.get(&id).map_or_default(|it| ReviewContent::clone(it)),
            sign_off: workspace.sign_off(id).cloned().unwrap_or_default(),
        }
    }
}

impl ReviewSource<'_> {
    /// Returns the summary of a finished review, without the files that are erased or that the user
    /// may not read.
    pub(super) fn summary(&self, folded: &FoldedReview) -> Option<SignedSummary> {
        let control = self.control;
        let dossier = self.documents.dossier(folded.assessment)?;
        let mut summary = dossier.signed_summary(folded.id, dossier_heads(folded)?)?;
        // The summary repeats the tier of the finish. If it doesn't, the review has to be read.
        let signed_tier = folded.finish()?.state.tier.as_ref();
        if summary.result.tier.as_ref().is_some_and(|it| Some(&it.id) != signed_tier) {
            return None;
        }
        let me = self.me.and_then(|it| control.members.get(&it));
        summary.files.retain(|file| {
            let scope = match file.origin {
                FileOrigin::Check => return true,
                FileOrigin::Answer => FreeTextScope::Answers(folded.id),
                FileOrigin::Interview => FreeTextScope::Confidential(folded.id),
            };
            me.is_some_and(|it| control.reads_free_text(scope.of(file.member), it))
                && !control.has_erased_notes(folded.id)
                && !control.erasure.erased.contains(&file.member)
        });
        Some(summary)
    }
}
