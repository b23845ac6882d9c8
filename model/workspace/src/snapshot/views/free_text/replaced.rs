//! Tells the free text that its author has replaced from the free text that a review needs.
//!
//! Two decisions rest on this: which texts their author's device erases, and which erasures a
//! backup follows without asking. Both concern only texts that one device wrote for its user's
//! answers, and the second only a respondent's.
//!
//! A respondent's text in a blind review is due once its successor is pinned, and all other after
//! the finish. The texts of late answers are spared.
//!
//! **Invariant:** a text that is part of a pinned answer, or of one that any finish lists, is never
//! reported as replaced. Earlier finishes matter, because a correction can be discarded.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::{DeviceId, EditId, EnvelopeId, MemberId, ReviewId, StreamId};

use crate::{
    content::free_text::{Subject, Text},
    control::{
        FreeTextScope, FreeTextStream, ReviewState,
        fold::{FoldedReview, LaneSubmission},
        op::Role,
    },
    document::{AnswerFreeText, Lane},
    snapshot::views::WorkspaceViews,
};

/// The texts of one device that later answers have replaced.
#[derive(Debug, Default)]
pub struct ReplacedTexts {
    /// Envelopes that were replaced by answers that count.
    pub due: Vec<EnvelopeId>,
    /// Whether the review is finished, and no further text can become due.
    pub is_final: bool,
}

/// The free text that one device wrote for its user's answers in one review.
struct DeviceTexts<'a> {
    views: &'a WorkspaceViews,
    review: &'a FoldedReview,
    member: MemberId,
    device: DeviceId,
    lane: Lane<'a>,
    /// The decrypted texts, including those that an order covers.
    texts: Vec<(EnvelopeId, &'a Arc<Text>)>,
}

impl WorkspaceViews {
    /// Returns the texts in `review` that this device wrote and can now erase. The review must have
    /// been read.
    pub fn replaced_texts(&self, review: ReviewId) -> ReplacedTexts {
        let Some(own) = DeviceTexts::new(self, review, self.device) else {
            return ReplacedTexts::default();
        };
        let is_finished = own.review.state == ReviewState::Closed;
        let shown = self.answer_free_text(review, own.member);
        let replaced = shown.replaced_texts(own.lane);
        let mut candidates = own.texts.clone();
        candidates.retain(|(envelope, text)| {
            replaced.contains(&&text.content)
                && (is_finished || self.is_by_respondent(own.device, *envelope))
        });
        if candidates.is_empty() {
            return ReplacedTexts { due: Vec::new(), is_final: is_finished };
        }
        if !own.counted_heads().iter().all(|it| own.lane.0.has_edits(it)) {
            // Answers from another device of the user count, and may need any of these texts.
            return ReplacedTexts::default();
        }
        let counted = own.counted_among(&candidates);
        candidates.retain(|(envelope, _)| !counted.contains(envelope));
        // A facilitator may still accept the late answers.
        let (due, late): (Vec<_>, Vec<_>) =
            candidates.into_iter().partition(|(_, text)| own.was_in_time(text));
        ReplacedTexts {
            due: due.into_iter().map(|(envelope, _)| envelope).collect(),
            is_final: is_finished && late.is_empty(),
        }
    }

    /// Returns those of `envelopes` that `device` wrote for its user's answers as a respondent,
    /// unless they are known to count here. Each comes with its stream. All reviews must have been
    /// read.
    pub fn uncounted_texts(
        &self,
        device: DeviceId,
        envelopes: &[(EnvelopeId, StreamId)],
    ) -> BTreeSet<EnvelopeId> {
        let control = self.control();
        let mut uncounted = BTreeSet::new();
        let Some(member) = control.member_id_of(&device) else { return uncounted };
        for review in control.reviews.keys() {
            let answers = FreeTextScope::Answers(*review).of(member).id();
            let of_review = envelopes.iter().filter(|(_, stream)| *stream == answers);
            let mut ids: BTreeSet<EnvelopeId> = of_review.map(|(id, _)| *id).collect();
            ids.retain(|it| self.is_by_respondent(device, *it));
            if !ids.is_empty()
                && let Some(written) = DeviceTexts::new(self, *review, device)
            {
                let mut readable = written.texts.clone();
                readable.retain(|(envelope, _)| ids.contains(envelope));
                ids = &ids - &written.counted_among(&readable);
            }
            uncounted.extend(ids);
        }
        uncounted
    }

    fn is_by_respondent(&self, device: DeviceId, envelope: EnvelopeId) -> bool {
        self.documents.authority.role_at(device, envelope) == Some(Role::Respondent)
    }
}

impl<'a> DeviceTexts<'a> {
    /// Returns `None` if the user of `device` has no readable lane in `review`.
    fn new(views: &'a WorkspaceViews, review: ReviewId, device: DeviceId) -> Option<Self> {
        let member = views.control().member_id_of(&device)?;
        let received = views.free_text.received.get(&FreeTextScope::Answers(review).of(member));
        let own = received.into_iter().flatten().filter(|(_, it)| it.text.author == device);
        Some(Self {
            views,
            review: views.control().reviews.get(&review)?,
            member,
            device,
            lane: views.lane(review, member)?,
            texts: own.map(|(envelope, it)| (*envelope, &it.text)).collect(),
        })
    }

    fn stream(&self) -> FreeTextStream {
        FreeTextScope::Answers(self.review.id).of(self.member)
    }

    fn pinned_heads(&self) -> Vec<EditId> {
        self.review.lanes.get(&self.member).and_then(|it| it.pinned.clone()).unwrap_or_default()
    }

    /// Returns the heads of each state of the lane that counts, or that counted in a finish.
    fn counted_heads(&self) -> BTreeSet<Vec<EditId>> {
        if !self.review.is_pinned() {
            return BTreeSet::from([self.lane.0.heads()]);
        }
        let listed = self.review.finishes.iter().filter_map(|it| it.state.lanes.get(&self.member));
        listed.map(|it| it.iter().copied().collect()).chain([self.pinned_heads()]).collect()
    }

    /// Returns whether `text` was written for a level that is pinned, or for an earlier one.
    fn was_in_time(&self, text: &Text) -> bool {
        let Subject::Answer(question, _) = &text.content.subject else { return false };
        let pinned = self.pinned_heads();
        !pinned.is_empty()
            && text
                .content
                .level
                .is_none_or(|it| self.lane.edits_until(question, &pinned).contains(&it))
    }

    /// Returns those of `texts` that are part of an answer that counts, as far as those answers are
    /// here.
    fn counted_among(&self, texts: &[(EnvelopeId, &Arc<Text>)]) -> BTreeSet<EnvelopeId> {
        let mut counted = BTreeSet::new();
        for heads in self.counted_heads().iter().filter(|it| self.lane.0.has_edits(it)) {
            let mut versions = vec![self.free_text(|_| true)];
            // A text can claim a level that was submitted long ago, as 0.4.0 did for a changed
            // note. It must not make the text that was submitted with this level look replaced.
            if self.review.is_pinned() {
                let submitted = self.log_until_submission(heads);
                versions.push(self.free_text(|it| submitted.contains(it)));
            }
            for (envelope, text) in texts {
                if versions.iter().any(|it| it.is_part_of_answer(text, self.lane, heads)) {
                    counted.insert(*envelope);
                }
            }
        }
        counted
    }

    /// Returns the shown texts of the member's other devices, with those of this one for which
    /// `is_wanted` holds.
    fn free_text(&self, is_wanted: impl Fn(&EnvelopeId) -> bool) -> AnswerFreeText {
        let shown = self.views.free_text.shown.texts(self.stream());
        let others = shown.iter().filter(|it| it.author != self.device);
        let own = self.texts.iter().filter(|(id, _)| is_wanted(id)).map(|(_, text)| *text);
        let mut texts: Vec<Arc<Text>> = others.chain(own).cloned().collect();
        super::sort_texts(&mut texts);
        AnswerFreeText { streams: [Arc::new(texts), Arc::default()] }
    }

    /// Returns the envelopes that the device had written when it first submitted `heads`.
    fn log_until_submission(&self, heads: &[EditId]) -> BTreeSet<EnvelopeId> {
        let logs = &self.views.logs;
        let log_until = |submission: &LaneSubmission| match submission.reply_length {
            Some(length) => logs.log_start(self.device, length),
            None => logs.log_until(self.device, &[submission.op]),
        };
        let mut envelopes = BTreeSet::new();
        for head in heads {
            let all =
                self.review.lanes.get(&self.member).into_iter().flat_map(|it| &it.submissions);
            let naming = all.filter(|it| it.device == self.device && it.heads.contains(head));
            envelopes.extend(naming.map(log_until).min_by_key(BTreeSet::len).into_iter().flatten());
        }
        envelopes
    }
}
