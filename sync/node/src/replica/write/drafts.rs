//! Saving and sending [drafts](muster_model::snapshot::drafts).
//!
//! Each question has one record, which the next change replaces. A submission writes the drafts to
//! the lane and deletes them, in one transaction. The free text that they replace is erased later,
//! once they count.
//!
//! A changed note is written with a new version of its level, and replaces all earlier versions. So
//! a late submission changes nothing that is pinned. A device that isn't admitted also writes its
//! current text again under a new key, which alone goes into its next reply.
//!
//! Receipts carry the number of answers until the first submission, and then that of the drafts. A
//! receipt that lacks its device's last submission is outdated.
//!
//! **Invariant:** only [`Replica::send_drafts`] puts the content of a draft into an envelope.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use muster_base::{
    ids::{EnvelopeId, MemberId, NodeId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::{edit::Edit, free_text::FreeTextEdit},
    rights::refusal::Refusal,
    snapshot::{
        LaneView, Workspace,
        drafts::{Draft, SavedDraft, answers_in_drafts},
        warning::EnvelopeFlaw,
    },
};
use muster_scoring::answer::Answer;

use super::WriteResult;
use crate::{
    format::envelope::{draft::DraftRecord, unsent::record_id},
    replica::{Replica, WriteError, erasure::WIPE_PENDING},
    store::StoreError,
};

/// The records of drafts that are on disk.
#[derive(Debug, Default)]
pub(in crate::replica) struct StoredDrafts(BTreeMap<EnvelopeId, DraftRecord>);

impl StoredDrafts {
    /// Returns the records that no other replaces.
    fn current(&self) -> impl Iterator<Item = &DraftRecord> {
        self.0.values().filter(|it| !self.is_replaced(it))
    }

    fn is_replaced(&self, record: &DraftRecord) -> bool {
        self.0.values().any(|it| it.replaces(record))
    }

    fn of_review(&self, review: ReviewId) -> impl Iterator<Item = (&NodeId, &Draft)> {
        self.current()
            .filter(move |it| it.review == review)
            .filter_map(|it| it.question.as_ref().zip(it.draft.as_ref()))
    }

    pub(in crate::replica) fn has_any(&self, review: ReviewId) -> bool {
        self.of_review(review).next().is_some()
    }

    /// Forgets the records that another process has deleted.
    pub(super) fn keep_only(&mut self, ids: &[EnvelopeId]) {
        self.0.retain(|id, _| ids.contains(id));
    }
}

impl Replica {
    /// Writes edits like [`Self::commit_edits`], but keeps a respondent's answers in a blind review
    /// as drafts.
    pub fn save_edits(&mut self, edits: Vec<Edit>, now: Timestamp) -> WriteResult {
        self.commit_unless(edits, now, |it, edit| it.keep_as_draft(edit, now))
    }

    /// Returns the snapshot for this device's user. Others may learn only its number of answers.
    pub fn snapshot_with_drafts(&mut self) -> Workspace {
        let mut workspace = self.snapshot();
        for DraftRecord { review, question, draft, base, at } in self.state.drafts.current() {
            if let Some((question, draft)) = question.as_ref().zip(draft.as_ref()) {
                workspace
                    .show_draft(*review, &SavedDraft { question, draft, base: *base, at: *at });
            }
        }
        workspace
    }

    /// Returns whether the drafts have taken `edit`, so that nothing is left to write.
    fn keep_as_draft(&mut self, edit: &Edit, now: Timestamp) -> Result<bool, WriteError> {
        if let Edit::Answer { review, answers } = edit
            && self.keeps_drafts(*review)
        {
            self.draft_answers(*review, answers, now)?;
            Ok(true)
        } else if let Edit::FreeText(FreeTextEdit::Note { review, member, question, text }) = edit
            && self.me() == Some(*member)
            && self.keeps_drafts(*review)
        {
            self.check_note(*review, question, text)?;
            let lane = self.lane_to_change(*review)?;
            let draft =
                self.changed_draft(*review, &lane, question, |it| it.with_note(text.clone()));
            self.store_draft(DraftRecord {
                review: *review,
                question: Some(question.clone()),
                draft,
                base: lane.latest_edit(question),
                at: now,
            })?;
            Ok(true)
        } else {
            Ok(false)
        }
    }

    fn keeps_drafts(&self, review: ReviewId) -> bool {
        self.control()
            .review(review)
            .is_some_and(|it| answers_in_drafts(it.secrecy, self.my_role()))
            || self.state.drafts.has_any(review)
    }

    pub(in crate::replica) fn draft_answers(
        &mut self,
        review: ReviewId,
        answers: &[(NodeId, Option<Answer>)],
        now: Timestamp,
    ) -> Result<(), WriteError> {
        self.check_answers(review, answers, now)?;
        let lane = self.lane_to_change(review)?;
        for (question, answer) in answers {
            let answer = answer.clone().map(|it| Answer { recording: None, ..it });
            let draft = self.changed_draft(review, &lane, question, |it| it.with_answer(answer));
            self.store_draft(DraftRecord {
                review,
                question: Some(question.clone()),
                draft,
                base: lane.latest_edit(question),
                at: now,
            })?;
        }
        Ok(())
    }

    /// Returns the user's lane without drafts.
    fn lane_to_change(&mut self, review: ReviewId) -> Result<LaneView, WriteError> {
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        let snapshot = self.snapshot();
        let review = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        Ok(review.lanes.get(&me).cloned().unwrap_or_else(|| LaneView::empty(me)))
    }

    /// Returns the draft after `change`. One that equals `lane` isn't kept: it would undo what
    /// another device sends later.
    fn changed_draft(
        &self,
        review: ReviewId,
        lane: &LaneView,
        question: &NodeId,
        change: impl FnOnce(Draft) -> Draft,
    ) -> Option<Draft> {
        let draft = change(
            self.stored_draft(review, question).cloned().unwrap_or_else(|| lane.to_draft(question)),
        );
        lane.is_changed_by(question, &draft).then_some(draft)
    }

    fn stored_draft(&self, review: ReviewId, question: &NodeId) -> Option<&Draft> {
        let drafts = &self.state.drafts;
        let mut records = drafts
            .0
            .values()
            .filter(|it| it.review == review && it.question.as_ref() == Some(question));
        records.rfind(|it| !drafts.is_replaced(it))?.draft.as_ref()
    }

    fn store_draft(&mut self, mut new: DraftRecord) -> Result<(), WriteError> {
        let stored = &mut self.state.drafts.0;
        new.at = stored.values().map(|it| it.at.plus_millis(1)).fold(new.at, Ord::max);
        let record =
            new.seal(&self.own_identity, self.crypto.random_bytes()?).map_err(Refusal::Envelope)?;
        self.revision = self.revision.wrapping_add(1);
        let replaced: Vec<EnvelopeId> =
            stored.extract_if(.., |_, it| new.replaces(it)).map(|(id, _)| id).collect();
        stored.insert(record_id(&record), new);
        self.store.remove_unsent(&replaced)?;
        Ok(self.store.add_unsent(&record)?)
    }

    /// Moves the user's drafts into their lane. The caller submits it.
    pub(super) fn send_drafts(
        &mut self,
        review: ReviewId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        if !self.state.drafts.has_any(review) {
            return Ok(());
        }
        let lane = self.lane_to_change(review)?;
        let changed = self
            .state
            .drafts
            .of_review(review)
            .filter(|(question, draft)| lane.is_changed_by(question, draft));
        let changed = changed.map(|(question, draft)| (question.clone(), draft.clone())).collect();
        self.write_drafted(review, changed, now)?;
        self.expect_replaced_text(review)?;
        self.keep_replaced_text_from_reply(review, lane.member)?;
        self.store_draft(DraftRecord { review, question: None, draft: None, base: None, at: now })
    }

    /// Before the admission, moves the current free text to a new key, so that the next reply opens
    /// no replaced one.
    fn keep_replaced_text_from_reply(
        &mut self,
        review: ReviewId,
        me: MemberId,
    ) -> Result<(), WriteError> {
        if !self.is_provisional() {
            return Ok(());
        }
        let views = &mut self.state.views;
        views.process_pending();
        let free_text = views.answer_free_text(review, me);
        let Some(lane) = views.lane(review, me) else { return Ok(()) };
        if free_text.replaced_texts(lane).is_empty() {
            return Ok(());
        }
        let copies = free_text.copies_of_current(lane);
        self.replace_reply_key(review)?;
        copies.iter().try_for_each(|it| self.write_text(it).map(drop))
    }

    /// Takes the free text of `question` out of the draft in `review`, and out of those that repeat
    /// one of `wordings`. Returns whether there are any.
    pub(super) fn withdraw_from_drafts(
        &mut self,
        review: ReviewId,
        question: &NodeId,
        wordings: &BTreeSet<String>,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let mut emptied = Vec::new();
        for record in
            self.state.drafts.current().filter(|it| it.question.as_ref() == Some(question))
        {
            if let Some(draft) = &record.draft
                && (record.review == review || draft.repeats(wordings))
            {
                emptied.push(DraftRecord {
                    draft: draft.without_free_text(),
                    at: now,
                    ..record.clone()
                });
            }
        }
        let has_any = !emptied.is_empty();
        for record in emptied {
            self.store_draft(record)?;
            self.store.set_local_value(WIPE_PENDING, &[1])?;
        }
        Ok(has_any)
    }

    /// Returns the records of the drafts that an erasure covers.
    pub(in crate::replica) fn erased_drafts(&self) -> Vec<EnvelopeId> {
        let control = self.control();
        let me = control.member_id_of(&self.own_identity.device_id());
        let is_user_erased = me.is_some_and(|it| control.erasure.erased.contains(&it));
        let erased = self.state.drafts.0.iter().filter(|(_, it)| {
            it.draft.is_some() && (is_user_erased || control.has_erased_notes(it.review))
        });
        erased.map(|(id, _)| *id).collect()
    }

    pub(super) fn read_draft(&mut self, id: EnvelopeId, record: &[u8]) -> Result<(), EnvelopeFlaw> {
        if let Entry::Vacant(entry) = self.state.drafts.0.entry(id) {
            entry.insert(DraftRecord::open(record, &self.own_identity)?);
        }
        Ok(())
    }

    /// Stores a draft from a copy of this device's log, and returns whether it is new here.
    pub(super) fn adopt_draft(&mut self, record: &[u8]) -> Result<bool, StoreError> {
        let drafts = &self.state.drafts;
        let is_new = !drafts.0.contains_key(&record_id(record))
            && DraftRecord::open(record, &self.own_identity)
                .is_ok_and(|it| !drafts.is_replaced(&it));
        if is_new {
            self.store.add_unsent(record)?;
        }
        Ok(is_new)
    }
}
