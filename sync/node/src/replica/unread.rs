//! Leaves the answers and free text of old, finished reviews on disk until they are needed.
//!
//! The envelopes of an *unread* review are indexed and passed on like all others, but they are
//! *skipped* instead of opened. A snapshot loads such a review by itself on first use. From then on
//! the replica reads it too, for the rest of the run.
//!
//! **Invariant:** either all envelopes of a review are skipped or none. Code that searches the free
//! text of all reviews calls [`Replica::read_all_reviews`] or [`Replica::read_free_text`] first.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use muster_base::ids::{MemberId, ReviewId, StreamId};
use muster_model::{
    control::FreeTextStream,
    snapshot::{Workspace, views::WorkspaceViews},
};

use super::{DerivedState, Replica};
use crate::{format::envelope::EnvelopeKind, store::StoreError};

/// A flag for each review that was needed in this run. A snapshot sets it from any thread.
#[derive(Default)]
pub(super) struct NeededReviews(BTreeMap<ReviewId, Arc<AtomicBool>>);

impl NeededReviews {
    fn flag(&mut self, review: ReviewId) -> Arc<AtomicBool> {
        Arc::clone(self.0.entry(review).or_default())
    }

    fn insert(&mut self, review: ReviewId) {
        self.flag(review).store(true, Ordering::Relaxed);
    }

    fn ids(&self) -> BTreeSet<ReviewId> {
        self.0.iter().filter(|(_, it)| it.load(Ordering::Relaxed)).map(|(id, _)| *id).collect()
    }
}

#[derive(Default)]
pub(super) struct UnreadStreams {
    reviews: BTreeSet<ReviewId>,
    members: Vec<MemberId>,
    /// The streams of `members` in `reviews`.
    streams: BTreeMap<StreamId, ReviewId>,
    /// Streams with envelopes that were skipped.
    pub(super) skipped: BTreeSet<StreamId>,
    /// Whether some of `skipped` may be missing from `streams`.
    may_have_due: bool,
    /// Streams with content in the views.
    pub(super) opened: BTreeSet<StreamId>,
    /// Skipped streams that [`Replica::read_free_text`] has read since the loader was made.
    texts_read: BTreeSet<StreamId>,
    /// Numbers of operations, opened streams and needed reviews when `reviews` were chosen.
    counts_at_choice: Option<[usize; 3]>,
    /// Number of keys that the views' loader has; `None` if it is outdated for another reason.
    keys_of_loader: Option<usize>,
}

impl UnreadStreams {
    pub(super) fn skip_all(&mut self, streams: impl Iterator<Item = StreamId>) {
        self.skipped = streams.collect();
        self.may_have_due = true;
    }

    /// Returns the skipped streams that belong to no unread review, and counts them as opened.
    pub(super) fn take_due(&mut self) -> BTreeSet<StreamId> {
        if !std::mem::take(&mut self.may_have_due) {
            return BTreeSet::new();
        }
        let due: BTreeSet<_> =
            self.skipped.extract_if(.., |it| !self.streams.contains_key(it)).collect();
        self.opened.extend(&due);
        due
    }
}

impl Replica {
    /// Reads all reviews, for the rest of this run.
    pub fn read_all_reviews(&mut self) -> Result<(), StoreError> {
        self.reads_all = true;
        self.state.unread.counts_at_choice = None;
        self.read_needed_reviews()
    }

    /// Returns whether a snapshot has loaded a review that is still unread here. The next snapshot
    /// has its warnings.
    pub fn has_review_to_read(&self) -> bool {
        !self.needed_reviews.ids().is_disjoint(&self.state.unread.reviews)
    }

    /// Returns whether a snapshot of this run failed to load an unread review, and so showed it
    /// without its answers.
    pub fn has_load_failed(&self) -> bool {
        self.has_load_failed.load(Ordering::Relaxed)
    }

    /// Reads `review` if it is unread.
    pub(super) fn read_review(&mut self, review: ReviewId) -> Result<(), StoreError> {
        self.needed_reviews.insert(review);
        if self.has_review_to_read() { self.read_needed_reviews() } else { Ok(()) }
    }

    /// Reads the review that `stream` belongs to, if it is unread.
    pub(super) fn read_review_of(&mut self, stream: StreamId) -> Result<(), StoreError> {
        let review = self.state.unread.streams.get(&stream).copied();
        review.map_or(Ok(()), |it| self.read_review(it))
    }

    /// Reads single streams of free text, such as those with the addresses of guests. Their reviews
    /// stay unread.
    pub(super) fn read_free_text(&mut self, streams: impl Iterator<Item = FreeTextStream>) {
        self.update_loader();
        let UnreadStreams { skipped, texts_read, .. } = &mut self.state.unread;
        let mut due: Vec<StreamId> = streams.map(FreeTextStream::id).collect();
        due.retain(|it| skipped.contains(it) && texts_read.insert(*it));
        if !due.is_empty()
            && let Some(reader) = self.stream_reader()
        {
            reader.load_streams(&mut self.state.views, &due);
            self.state.views.process_pending();
        }
    }

    /// Opens the skipped envelopes of reviews that are no longer unread.
    pub(super) fn read_needed_reviews(&mut self) -> Result<(), StoreError> {
        self.choose_unread_reviews();
        self.read_skipped(|_| Ok(()))
    }

    /// Chooses the reviews that stay unread: those that are settled, and that this run has neither
    /// needed nor begun to read.
    pub(super) fn choose_unread_reviews(&mut self) {
        let DerivedState { unread, views, .. } = &mut self.state;
        let needed = self.needed_reviews.ids();
        let counts = [views.operation_count(), unread.opened.len(), needed.len()];
        if unread.counts_at_choice.replace(counts) == Some(counts) {
            return;
        }
        let settled = if self.reads_all { BTreeSet::new() } else { views.settled_reviews() };
        let mut reviews = &settled - &needed;
        let members: Vec<MemberId> = views.control().members.keys().copied().collect();
        if reviews != unread.reviews || members != unread.members {
            let of_review = |id: ReviewId| views.streams_of_review(id).map(move |it| (it, id));
            unread.streams = reviews.iter().copied().flat_map(of_review).collect();
            unread.members = members;
            unread.may_have_due = true;
        }
        let candidates = reviews.len();
        for begun in unread.opened.iter().filter_map(|it| unread.streams.get(it)) {
            self.needed_reviews.insert(*begun);
            reviews.remove(begun);
        }
        if reviews.len() < candidates {
            unread.streams.retain(|_, it| reviews.contains(it));
            unread.may_have_due = true;
        }
        if reviews != unread.reviews {
            unread.reviews = reviews;
            unread.keys_of_loader = None;
            self.revision = self.revision.wrapping_add(1);
        }
    }

    /// Opens the pending envelopes of lanes and free text, or skips them. The control history must
    /// have been opened before.
    pub(super) fn open_answers(&mut self) {
        if !self.state.pending_answers.is_empty() && !self.reads_all {
            self.choose_unread_reviews();
        }
        let mut free_text = Vec::new();
        for envelope in std::mem::take(&mut self.state.pending_answers) {
            let unread = &mut self.state.unread;
            let header = envelope.header();
            if unread.streams.contains_key(&header.stream)
                || unread.skipped.contains(&header.stream)
            {
                unread.skipped.insert(header.stream);
                unread.keys_of_loader = None;
            } else if header.kind == EnvelopeKind::FreeText {
                free_text.push(envelope);
            } else {
                self.decrypt_envelope(envelope);
            }
        }
        self.open_free_text(free_text);
    }

    /// Returns the snapshot of the views, after reading the reviews that need it.
    pub(super) fn snapshot_of_views(&mut self) -> Workspace {
        let read = self.read_needed_reviews();
        self.state.note_failed_read(read);
        self.update_loader();
        let is_readable = self.lanes_with_keys();
        let DerivedState { unread, views, .. } = &mut self.state;
        let workspace = views.snapshot(&is_readable);
        let unread = unread.reviews.iter().filter_map(|it| workspace.reviews.get(it));
        for review in unread.filter(|it| !views.has_usable_summary(it)) {
            self.needed_reviews.insert(review.id);
        }
        if self.has_review_to_read() { self.snapshot_of_views() } else { workspace }
    }

    fn update_loader(&mut self) {
        let keys = self.state.keys.keyring.len();
        if self.state.unread.keys_of_loader.replace(keys) == Some(keys) {
            return;
        }
        self.state.unread.texts_read.clear();
        let reviews = self.state.unread.reviews.clone();
        let flags: BTreeMap<_, _> =
            reviews.iter().map(|it| (*it, self.needed_reviews.flag(*it))).collect();
        let reader = if reviews.is_empty() { None } else { self.stream_reader() };
        let [has_read_failed, has_load_failed] =
            [&self.state.has_read_failed, &self.has_load_failed].map(Arc::clone);
        let load = move |views: &mut WorkspaceViews, review| {
            tracing::info!("an old review is loaded");
            if let Some(is_needed) = flags.get(&review) {
                is_needed.store(true, Ordering::Relaxed);
            }
            if let Some(reader) = &reader {
                let streams: Vec<StreamId> = views.streams_of_review(review).collect();
                reader.load_streams(views, &streams);
                has_load_failed
                    .fetch_or(has_read_failed.load(Ordering::Relaxed), Ordering::Relaxed);
            }
        };
        self.state.views.leave_unread(reviews, Arc::new(load));
    }
}
