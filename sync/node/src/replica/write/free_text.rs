//! Writing answers as levels and [free text](muster_model::content::free_text), and withdrawing or
//! erasing free text.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{MemberId, NodeId, ReviewId, StreamId},
    time::{Date, Timestamp},
};
use muster_model::{
    content::free_text::{AnswerField, FreeTextEdit, LineTopic, Subject, TextContent, UnclearLine},
    control::{
        FreeTextScope, FreeTextStream,
        fold::{FoldedReview, RejectReason},
        op::ControlOp,
    },
    document::{AnswerFreeText, DocumentEdit, DocumentKind, InvalidEdit, Lane, SharedDocument},
    intent::check_answer,
    rights::refusal::Refusal,
    snapshot::drafts::Draft,
};
use muster_scoring::{
    answer::{Answer, AnswerRoute, AnswerValue},
    framework::Framework,
};

use super::{WriteResult, refuse_edit, unsent::EditTarget};
use crate::replica::{Replica, WriteError};

/// Most envelopes that one operation names, so that it fits into an envelope itself.
pub(in crate::replica) const MAX_ERASED_AT_ONCE: usize = 4_096;
/// Most drafts in one edit, for the same reason.
const MAX_SENT_AT_ONCE: usize = 100;

/// A change of one question. With an answer, `note` takes the place of its note.
struct AnswerChange {
    question: NodeId,
    answer: Option<Answer>,
    note: Option<String>,
    kind: ChangeKind,
}

impl AnswerChange {
    /// Returns the answer whose free text the question has after this change.
    fn answer_with_text(&self, stored_level: Option<&Answer>, stored: &AnswerFreeText) -> Answer {
        let mut answer = match &self.answer {
            Some(answer) => answer.clone(),
            // Without a level, only a note that doesn't depend on one remains.
            None => only_note(stored.independent_note(&self.question).unwrap_or_default()),
        };
        if let Some(note) = &self.note {
            answer.note.clone_from(note);
        } else if stored_level.is_none() && answer.note.is_empty() {
            // A note that was written before the first level stays.
            stored.note(&self.question).clone_into(&mut answer.note);
        }
        answer
    }

    /// Returns the level that the lane holds after this change: `answer` without its free text.
    /// Returns `None` if the change leaves the question unanswered.
    fn level(
        &self,
        answer: &Answer,
        stored_level: Option<&Answer>,
        framework: &Framework,
    ) -> Option<Answer> {
        self.answer.as_ref()?;
        let mut level = answer.to_level(framework, &self.question);
        // The reason for “not applicable” may have been withdrawn. It still counts as given.
        if self.kind == ChangeKind::Note
            && let Some(stored) = stored_level
        {
            level.value = stored.with_placeholders().value;
        }
        Some(level)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ChangeKind {
    Answer,
    /// Only the note changes.
    Note,
    /// A draft is sent.
    Draft,
}

/// Changes of answers, in the form in which they are stored.
#[derive(Default)]
struct SplitAnswers {
    levels: Vec<(NodeId, Option<Answer>)>,
    /// Texts that go with `levels`.
    texts: Vec<TextContent>,
    /// Notes on levels that stay as they are.
    notes: Vec<TextContent>,
}

impl Replica {
    pub(in crate::replica) fn edit_free_text(
        &mut self,
        edit: FreeTextEdit,
        now: Timestamp,
    ) -> WriteResult {
        match edit {
            FreeTextEdit::Note { review, member, question, text } => {
                let guest = (self.me() != Some(member)).then_some(member);
                self.write_in_lane(review, guest, now, |it| {
                    it.write_note(review, question, text, now)
                })
            }
            FreeTextEdit::Withdraw { review, member, question } => {
                self.withdraw_free_text(review, member, &question, now)
            }
            FreeTextEdit::Erase(member) => self.erase_member(member, now),
            FreeTextEdit::EraseNotes(review) => self.erase_notes(review, now),
            FreeTextEdit::Unclear(line) => self.write_unclear_line(line),
        }
    }

    pub(in crate::replica) fn write_answers(
        &mut self,
        review: ReviewId,
        answers: &[(NodeId, Option<Answer>)],
        now: Timestamp,
    ) -> WriteResult {
        self.check_answers(review, answers, now)?;
        let to_change = |(question, answer)| AnswerChange {
            question,
            answer,
            note: None,
            kind: ChangeKind::Answer,
        };
        let changes = answers.iter().cloned().map(to_change).collect();
        let ids = self.write_and_renew(review, changes, now)?;
        self.count_saved(1)?;
        Ok(ids)
    }

    pub(super) fn check_answers(
        &self,
        review: ReviewId,
        answers: &[(NodeId, Option<Answer>)],
        now: Timestamp,
    ) -> Result<(), WriteError> {
        self.me().ok_or(Refusal::NotAdmitted)?;
        let framework = self.framework_of(review)?;
        // `now` is in UTC, and the user's local date may be one day ahead.
        let tomorrow = Date::of_days(now.date().days_since_epoch().saturating_add(1));
        let mut questions = BTreeSet::new();
        for (question, answer) in answers {
            if let Some(answer) = answer {
                check_answer(&framework, question, answer, tomorrow).map_err(Refusal::from)?;
            }
            if !questions.insert(question) {
                return refuse_edit(InvalidEdit::Twice(question.clone()));
            }
        }
        if answers.is_empty() { refuse_edit(InvalidEdit::Empty) } else { Ok(()) }
    }

    pub(super) fn check_note(
        &self,
        review: ReviewId,
        question: &NodeId,
        note: &str,
    ) -> Result<(), WriteError> {
        self.framework_of(review)?
            .check_answer(question, &only_note(note))
            .map_err(Refusal::from)?;
        Ok(())
    }

    /// Writes exactly what `drafts` hold, and submits nothing.
    pub(super) fn write_drafted(
        &mut self,
        review: ReviewId,
        drafts: BTreeMap<NodeId, Draft>,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let mut changes = drafts
            .into_iter()
            .map(|(question, draft)| AnswerChange {
                question,
                answer: draft.answer().cloned(),
                note: Some(draft.note().to_owned()),
                kind: ChangeKind::Draft,
            })
            .peekable();
        while changes.peek().is_some() {
            self.write_changes(review, changes.by_ref().take(MAX_SENT_AT_ONCE).collect(), now)?;
        }
        Ok(())
    }

    fn write_note(
        &mut self,
        review: ReviewId,
        question: NodeId,
        note: String,
        now: Timestamp,
    ) -> WriteResult {
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        self.check_note(review, &question, &note)?;
        let views = &mut self.state.views;
        views.process_pending();
        let answer = views
            .lane(review, me)
            .and_then(|it| views.answer_free_text(review, me).answer(it, &question));
        let change = AnswerChange { question, answer, note: Some(note), kind: ChangeKind::Note };
        self.write_and_renew(review, vec![change], now)
    }

    /// Writes changes that count at once.
    fn write_and_renew(
        &mut self,
        review: ReviewId,
        changes: Vec<AnswerChange>,
        now: Timestamp,
    ) -> WriteResult {
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        let mut ids = Vec::new();
        let mut changes = changes.into_iter().peekable();
        while changes.peek().is_some() {
            let part = changes.by_ref().take(MAX_SENT_AT_ONCE).collect();
            ids.extend(self.write_changes(review, part, now)?);
        }
        self.expect_replaced_text(review)?;
        if !ids.is_empty() && self.state.views.lane(review, me).is_some() {
            ids.extend(self.renew_submission(review, me, now)?);
        }
        Ok(ids)
    }

    /// Writes the free text first, so that no device has a level without it.
    fn write_changes(
        &mut self,
        review: ReviewId,
        changes: Vec<AnswerChange>,
        now: Timestamp,
    ) -> WriteResult {
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        let mut ids = Vec::new();
        let key = &self.lane_key(review, me, now, &mut ids)?;
        self.state.views.process_pending();
        let SplitAnswers { levels, texts, notes } = self.split_answers(review, me, changes, now)?;
        for note in &notes {
            ids.push(self.write_text(note)?);
        }
        if !levels.is_empty() {
            let empty = SharedDocument::new(DocumentKind::Lane);
            let lane = self.state.views.lane(review, me).unwrap_or(Lane(&empty));
            // If another device of this member submitted answers that can't be read here, the edit
            // is marked as replacing them. Otherwise an old and a new answer to one question would
            // conflict.
            let replaces_sealed = self.sealed_own_answers().contains(&review);
            let sealed =
                if replaces_sealed { self.missing_submissions(review, me) } else { Vec::new() };
            let payload = lane.prepare_replacement(now, &levels, &sealed).map_err(Refusal::from)?;
            let stream = StreamId::lane(review, me);
            let level = DocumentEdit::decode(stream, self.identity.device_id(), &payload)
                .ok()
                .map(|it| it.id);
            for text in texts {
                ids.push(self.write_text(&TextContent { level, replaces_sealed, ..text })?);
            }
            ids.push(self.write_document_edit(
                EditTarget { review: Some(review), stream, key },
                payload,
                now,
            )?);
        }

        Ok(ids)
    }

    /// Separates levels and free text. Until the lane is submitted, a changed note leaves the level
    /// alone, so it never undoes a concurrent one.
    fn split_answers(
        &self,
        review: ReviewId,
        me: MemberId,
        changes: Vec<AnswerChange>,
        now: Timestamp,
    ) -> Result<SplitAnswers, WriteError> {
        let framework = self.framework_of(review)?;
        let views = &self.state.views;
        let lane = views.lane(review, me);
        let free_text = views.answer_free_text(review, me);
        let is_guest = self.identity.guest_invite().is_some();
        let is_pinned = self.control().review(review).is_some_and(FoldedReview::is_pinned);
        let has_submitted = !is_guest && self.needs_renewal(review, me);
        let mut split = SplitAnswers::default();
        for change in changes {
            let is_note = change.kind == ChangeKind::Note;
            let stored = lane.and_then(|it| it.answer(&change.question));
            let stored_level = stored.as_ref().and_then(|it| it.now.answer.as_deref());
            let answer = change.answer_with_text(stored_level, &free_text);
            let level = change.level(&answer, stored_level, &framework);

            // Only facilitators read the notes of an interview. A note that is written for a guest
            // is one of those.
            let is_interview = (is_guest && is_note)
                || answer.recording.is_some_and(|it| it.route == AnswerRoute::Interview);
            let scope = if is_interview {
                FreeTextScope::Confidential(review)
            } else {
                FreeTextScope::Answers(review)
            };
            let mut texts = free_text.changed_texts(scope.of(me), &change.question, &answer, now);
            if change.kind == ChangeKind::Draft {
                // Replaced text is erased later, which must not make an older version current.
                texts = texts.into_iter().map(|it| free_text.replacing_all(it)).collect();
            }

            // Saving an answer settles a conflict, and that takes a new version of the level.
            let has_conflict = stored.as_ref().is_some_and(|it| !it.conflicting_values.is_empty());
            let changes_only_note = level.as_ref() == stored_level
                && (is_note || (is_single_note(&texts) && !has_conflict));
            // Collecting may have ended, even if this device doesn't know. A new version of the
            // level then makes the note a late answer, and leaves the counted one as it is.
            let may_be_late = (is_pinned || has_submitted || change.kind == ChangeKind::Draft)
                && !is_interview
                && stored_level.is_some();
            if changes_only_note && !may_be_late {
                // The note refers to the version of the level that is there already.
                let level = stored.as_ref().map(|it| it.now.change);
                split.notes.extend(texts.into_iter().map(|it| TextContent { level, ..it }));
            } else {
                split.levels.push((change.question, level));
                split.texts.extend(texts);
            }
        }
        Ok(split)
    }

    /// Writes a comment, a dissent or an address.
    pub(in crate::replica) fn append_text(
        &mut self,
        stream: FreeTextStream,
        subject: Subject,
        text: String,
        now: Timestamp,
    ) -> WriteResult {
        let number = self.state.views.next_text_number(stream.scope);
        Ok(vec![
            self.write_text(&TextContent {
                number,
                ..TextContent::new(stream, subject, text, now)
            })?,
        ])
    }

    fn write_unclear_line(&mut self, line: UnclearLine) -> WriteResult {
        self.state.views.process_pending();
        let stream = FreeTextScope::Confidential(line.review).of(line.member);
        self.append_text(stream, Subject::Unclear(line.topic), line.text, line.sent)
    }

    fn withdraw_free_text(
        &mut self,
        review: ReviewId,
        member: MemberId,
        question: &NodeId,
        now: Timestamp,
    ) -> WriteResult {
        self.read_all_reviews()?;
        let control = self.control();
        let views = &self.state.views;
        let is_guest = control.members.get(&member).is_some_and(|it| it.guest);
        let mut texts = Vec::new();
        for (envelope, text) in views.received_texts() {
            let of_review = match text.stream.scope {
                FreeTextScope::Confidential(it) => it,
                FreeTextScope::Answers(it) if is_guest || self.me() == Some(member) => it,
                FreeTextScope::Answers(_)
                | FreeTextScope::Discussion(_)
                | FreeTextScope::Plan(_) => {
                    continue;
                }
            };
            if text.stream.member == member
                && let Subject::Answer(of, _) | Subject::Unclear(LineTopic::Question(of, _)) =
                    &text.subject
                && of == question
            {
                texts.push((of_review, envelope, text.text.as_str()));
            }
        }
        // An answer that is confirmed in the next review takes its free text along.
        let wordings: BTreeSet<String> = texts
            .iter()
            .filter(|&&(of_review, ..)| of_review == review)
            .map(|&(.., text)| text.to_owned())
            .collect();
        let mut withdrawn: BTreeMap<ReviewId, Vec<_>> = BTreeMap::new();
        for (of_review, envelope, text) in texts {
            if of_review == review || !text.is_empty() && wordings.contains(text) {
                withdrawn.entry(of_review).or_default().push(envelope);
            }
        }
        let has_draft = self.me() == Some(member)
            && self.withdraw_from_drafts(review, question, &wordings, now)?;
        if withdrawn.is_empty() && !has_draft {
            return refuse_edit(Refusal::NothingToWithdraw);
        }
        let named: Vec<_> = withdrawn.values().flatten().copied().collect();
        let write = |(review, envelopes)| {
            self.write_erasure_order(ControlOp::WithdrawFreeText { review, member, envelopes }, now)
        };
        let ids = withdrawn.into_iter().map(write).collect::<WriteResult>()?;
        // A version that another facilitator recorded would stay.
        if named.iter().all(|it| self.state.erasures.is_hidden(it)) {
            Ok(ids)
        } else {
            refuse_edit(RejectReason::NotOwner)
        }
    }

    fn erase_notes(&mut self, review: ReviewId, now: Timestamp) -> WriteResult {
        let scopes = FreeTextScope::of_review(review);
        let members = self
            .control()
            .members
            .keys()
            .chain(self.state.replies.iter().map(|it| &it.claim.member));
        let streams = members.flat_map(|member| scopes.map(|it| it.of(*member).id())).collect();
        let mut rest = self.state.erasures.remaining_in(&streams);
        let mut ids = Vec::new();
        // An order without envelopes still erases outgoing mails, and ends the wait for replies.
        while ids.is_empty() || !rest.is_empty() {
            let envelopes = rest.split_off(rest.len().saturating_sub(MAX_ERASED_AT_ONCE));
            ids.push(self.write_erasure_order(ControlOp::EraseNotes { review, envelopes }, now)?);
        }
        Ok(ids)
    }

    /// Withdraws all notes and evidence of interviews.
    pub(super) fn erase_interviews(&mut self, now: Timestamp) -> WriteResult {
        self.read_all_reviews()?;
        let mut found: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (envelope, text) in self.state.views.received_texts() {
            if let (FreeTextScope::Confidential(review), Subject::Answer(..)) =
                (text.stream.scope, &text.subject)
                && self.control().reviews.contains_key(&review)
                && self.control().members.contains_key(&text.stream.member)
            {
                found.entry((review, text.stream.member)).or_default().push(envelope);
            }
        }
        let write = |((review, member), envelopes)| {
            self.write_erasure_order(ControlOp::WithdrawFreeText { review, member, envelopes }, now)
        };
        found.into_iter().map(write).collect()
    }

    fn erase_member(&mut self, member: MemberId, now: Timestamp) -> WriteResult {
        let mut ids = Vec::new();
        if self.control().members.get(&member).is_some_and(|it| it.removed.is_none()) {
            ids = self.remove_member(member, now)?;
        }
        self.read_all_reviews()?;
        for op in self.state.views.withdrawals_of_misfiled_notes(member) {
            ids.push(self.write_erasure_order(op, now)?);
        }
        ids.push(self.write_erasure_order(ControlOp::Erase { member }, now)?);
        Ok(ids)
    }
}

/// Returns whether `texts` is the note of an answer, and nothing else.
fn is_single_note(texts: &[TextContent]) -> bool {
    matches!(texts, [TextContent { subject: Subject::Answer(_, AnswerField::Note), .. }])
}

/// Returns an answer that fits every question, and has no free text but `note`.
fn only_note(note: &str) -> Answer {
    Answer { note: note.to_owned(), ..Answer::new(AnswerValue::DontKnow) }
}
