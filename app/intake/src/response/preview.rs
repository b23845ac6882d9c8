//! Preview of received responses: a row for each question, and the intent that imports them.
//!
//! The user's decisions are stored in the responses, from which the preview is computed again.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::Date,
};
use muster_core::text::explain::describe_answer_error;
use muster_formats::answers::sheet::{AnswerEntry, SheetProblem};
use muster_model::{
    content::free_text::{LineTopic, UnclearLine},
    control::ReviewState,
    intent::check_answer,
    review::{GuestSource, ImportReplies, RecordAnswers},
    snapshot::{GuestHistory, Workspace, progress::Progress, visible::lacks_free_text},
};
use muster_scoring::answer::{Answer, AnswerRoute, AnswerVersion, Recording};
use muster_sync::node::command::{AttachedFile, AttachedTo};
use serde::Serialize;

use super::{
    AnswerChoice, AnswerDoubt, ReceivedAnswer, ReceivedResponse, UnreadLine, UnreadReason,
};
use crate::ask::request;

/// Changes that received responses would make.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IntakePreview {
    /// Responses in the order of sending.
    pub responses: Vec<PreviewedResponse>,
}

/// A response, compared with the recorded answers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PreviewedResponse {
    pub response: ReceivedResponse,
    /// Reason why it can’t be imported, if there is one.
    pub obstacle: Option<IntakeObstacle>,
    /// Answers that are new or differ.
    pub changes: Vec<AnswerChange>,
    /// Number of answers that an earlier import or interview already recorded, even if they were corrected since.
    pub same: usize,
    /// Received answers that may be older than the recorded ones, or not the guest's own. They are imported only with
    /// the user's consent.
    pub outdated: Vec<AnswerChange>,
    /// Whether the answers are the user's own. They aren't submitted by the import.
    pub is_own: bool,
    /// Whether every required question of the respondent has an answer after the import, so that the answers are submitted.
    pub is_complete: bool,
    /// Number of answers that repeat those of the previous review.
    pub repeated: usize,
    /// Parts that weren't read.
    pub unread: Vec<UnreadLine>,
    /// A row for each question that the response speaks about.
    pub rows: Vec<PreviewRow>,
    /// Blank rows for the respondent's other unanswered questions, for answers that were given in prose or on paper.
    #[serde(skip)]
    pub blank_rows: Vec<PreviewRow>,
}

/// A question in the preview.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PreviewRow {
    /// To change it, give an edited copy to [`ReceivedResponse::set_answer`].
    pub answer: ReceivedAnswer,
    /// The answer that is currently recorded.
    pub before: Option<Answer>,
    pub state: RowState,
}

/// Effect of the import on a row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RowState {
    /// The answer will be recorded.
    Taken,
    /// The answer is recorded already, or was recorded and then corrected.
    Recorded,
    /// The recorded answer may be newer, so it stays unless the user takes this one.
    Outdated,
    /// The user has to decide.
    Open(AnswerDoubt),
    /// The answer can't be recorded, for this reason.
    Invalid(String),
    LeftOut,
}

impl PreviewRow {
    /// Returns whether the row still has to be settled.
    pub fn is_open(&self) -> bool {
        matches!(self.state, RowState::Open(_) | RowState::Invalid(_))
    }

    /// Returns whether the row is open, and has an answer that the user only has to confirm.
    pub fn is_proposal(&self) -> bool {
        matches!(self.state, RowState::Open(_)) && self.answer.entry.value.is_some()
    }

    /// Returns the answer with the user's decision.
    pub fn decided(&self, choice: AnswerChoice) -> ReceivedAnswer {
        let mut answer = self.answer.clone();
        answer.decide(choice);
        answer
    }
}

/// An answer that a response changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AnswerChange {
    pub question: NodeId,
    /// The answer that is currently recorded.
    pub before: Option<Answer>,
    /// The answer after the import.
    pub after: Answer,
    /// The member who made the answer differ from the reply.
    pub changed_by: Option<MemberId>,
}

/// A reason why a response can’t be imported.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum IntakeObstacle {
    /// The file doesn't prove whose answers it contains, and the user hasn't said so.
    UnknownRespondent,
    /// The file answers a request that isn't known here, such as one of another workspace.
    OtherWorkspace,
    /// Several reviews are open, and neither the file nor the user names one.
    UnclearReview,
    /// The member isn't a guest, and must answer on their own device.
    NotAGuest,
    /// The member was removed.
    Removed,
    /// The respondent is an observer.
    Observer,
    /// The review is revealed or closed.
    NotOpen,
}

impl IntakePreview {
    /// Compares responses with all answers that were ever recorded, so that importing a file again changes nothing.
    pub fn with_history(
        workspace: &Workspace,
        history: &GuestHistory,
        mut responses: Vec<ReceivedResponse>,
        today: Date,
    ) -> Self {
        responses.sort_by(|a, b| (a.at, &a.source).cmp(&(b.at, &b.source)));
        let mut recorded = RecordedAnswers { workspace, history, today, changed: BTreeMap::new() };
        Self { responses: responses.into_iter().map(|it| recorded.preview(it)).collect() }
    }

    /// Turns the outdated answers into changes, so that the import also overwrites newer recorded answers.
    pub fn replace_newer(&mut self) {
        for response in &mut self.responses {
            response.changes.append(&mut response.outdated);
            for row in response.rows.iter_mut().filter(|it| it.state == RowState::Outdated) {
                row.state = RowState::Taken;
            }
        }
    }

    /// Returns the number of answers that aren't imported, because a newer one is recorded.
    pub fn count_outdated(&self) -> usize {
        let accepted = self.responses.iter().filter(|it| it.obstacle.is_none());
        accepted.map(|it| it.outdated.len()).sum()
    }

    /// Returns the number of answers that the import changes.
    pub fn count_changes(&self) -> usize {
        let accepted = self.responses.iter().filter(|it| it.obstacle.is_none());
        accepted.map(|it| it.changes.len()).sum()
    }

    /// Returns the number of lines that will wait.
    pub fn count_waiting(&self) -> usize {
        self.responses
            .iter()
            .flat_map(PreviewedResponse::unclear_lines)
            .filter(|it| !it.text.is_empty())
            .count()
    }

    /// Returns the intent that records the changes of all responses, and submits the answers of those who are done.
    pub fn intent(&self) -> ImportReplies {
        let complete = self.responses.iter().filter(|it| it.is_complete);
        let lane = |it: &PreviewedResponse| Some((it.response.respondent?, it.response.review));
        ImportReplies {
            replies: self.responses.iter().filter_map(PreviewedResponse::recording).collect(),
            submissions: complete.filter_map(lane).collect(),
            unclear: self.responses.iter().flat_map(PreviewedResponse::unclear_lines).collect(),
        }
    }

    /// Returns the original of each response as evidence for the first answer that it changes. Attach them after
    /// [`Self::intent`] is written.
    pub fn originals(&self) -> Vec<AttachedFile> {
        self.responses.iter().filter_map(PreviewedResponse::original).collect()
    }
}

impl PreviewedResponse {
    /// Returns the intent that records the changes; `None` if there are none, or if the response can't be imported.
    fn recording(&self) -> Option<RecordAnswers> {
        let is_recorded = self.obstacle.is_none() && !self.changes.is_empty();
        let guest = self.response.respondent.filter(|_| is_recorded)?;
        let recorded = |it: &AnswerChange| {
            let recording = (!self.is_own).then(|| self.response.recording(guest, it));
            (it.question.clone(), Some(Answer { recording, ..it.after.clone() }))
        };
        let ReceivedResponse { review, route, on: date, .. } = self.response;
        let source = (!self.is_own).then_some(GuestSource { guest, route, date });
        Some(RecordAnswers { review, source, answers: self.changes.iter().map(recorded).collect() })
    }

    /// Returns the open lines of a guest, and an empty line for each one that the user has settled.
    fn unclear_lines(&self) -> Vec<UnclearLine> {
        let (Some(guest), None, false) = (self.response.respondent, self.obstacle, self.is_own)
        else {
            return Vec::new();
        };
        let to_line = |row: &PreviewRow| {
            let topic = LineTopic::Question(row.answer.question.clone(), self.response.route);
            let text = if row.is_open() { row.answer.words_with_note() } else { String::new() };
            self.response.to_line(guest, topic, &text)
        };
        self.rows
            .iter()
            .filter(|it| it.is_open() || it.answer.choice.is_some())
            .map(to_line)
            .collect()
    }

    fn original(&self) -> Option<AttachedFile> {
        let guest = self.response.respondent.filter(|_| self.obstacle.is_none())?;
        let (change, file) = (self.changes.first()?, self.response.original.as_ref()?);
        Some(AttachedFile {
            review: self.response.review,
            to: AttachedTo::Answer((!self.is_own).then_some(guest)),
            question: change.question.clone(),
            name: file.name.clone(),
            bytes: file.bytes.clone(),
            // With a date, the file would count as the record of a test.
            kind: String::new(),
            date: None,
        })
    }

    /// Returns the number of rows that still have to be settled.
    pub fn count_open(&self) -> usize {
        self.rows.iter().filter(|it| it.is_open()).count()
    }

    /// Returns the response with all its proposals confirmed.
    pub fn with_proposals_taken(&self) -> ReceivedResponse {
        let mut response = self.response.clone();
        for row in self.rows.iter().filter(|it| it.is_proposal()) {
            response.set_answer(row.decided(AnswerChoice::Take));
        }
        response
    }

    /// Returns the number of answers that differ from earlier ones.
    pub fn differing(&self) -> usize {
        self.changes.iter().filter(|it| it.before.is_some()).count()
    }
}

/// Answers in a workspace, updated with those of the responses before the current one.
struct RecordedAnswers<'a> {
    workspace: &'a Workspace,
    history: &'a GuestHistory,
    today: Date,
    changed: BTreeMap<(MemberId, ReviewId, NodeId), Answer>,
}

/// Relation of a received answer to the recorded one.
enum AnswerAge {
    /// The received answer is already recorded, or was recorded and then corrected.
    Recorded,
    /// The received answer may be older than the recorded one, or not the guest's own.
    Outdated,
    /// The received answer is the first one, or newer than the recorded one.
    New,
}

impl RecordedAnswers<'_> {
    /// Returns the answer of the respondent after the previous responses.
    fn answer(&self, response: &ReceivedResponse, question: &NodeId) -> Option<Answer> {
        let member = response.respondent?;
        let changed = self.changed.get(&(member, response.review, question.clone()));
        changed.cloned().or_else(|| self.version(response, question)?.answer.as_deref().cloned())
    }

    fn is_own(&self, response: &ReceivedResponse) -> bool {
        response.can_be_own()
            && response.respondent.is_some()
            && response.respondent == self.workspace.me
    }

    /// Returns the answer that is recorded in the workspace.
    fn version(&self, response: &ReceivedResponse, question: &NodeId) -> Option<&AnswerVersion> {
        let lane =
            self.workspace.reviews.get(&response.review)?.lanes.get(&response.respondent?)?;
        lane.answers.get(question).map(|it| &it.now)
    }

    /// Compares a response with the recorded answers, and remembers its changes for the next ones.
    fn preview(&mut self, response: ReceivedResponse) -> PreviewedResponse {
        let mut preview = PreviewedResponse {
            obstacle: self.obstacle(&response),
            changes: Vec::new(),
            same: 0,
            outdated: Vec::new(),
            is_own: self.is_own(&response),
            is_complete: false,
            repeated: 0,
            unread: response.context.unread.clone(),
            rows: Vec::new(),
            blank_rows: Vec::new(),
            response,
        };
        let response = &preview.response;
        let (answers, blank) = self.complete_answers(response);
        if let Some(rest) = &response.context.repeats_rest
            && response.respondent.is_some()
            && !answers.iter().any(|it| it.repeats_last)
        {
            preview
                .unread
                .push(UnreadLine { text: rest.words.clone(), reason: UnreadReason::NoLastAnswers });
        }
        let blank_row = |answer| PreviewRow { answer, before: None, state: RowState::LeftOut };
        preview.blank_rows = blank.into_iter().map(blank_row).collect();
        for answer in answers {
            let before = self.answer(response, &answer.question);
            let Some((state, after)) = self.decide(response, &answer, before.as_ref()) else {
                continue;
            };
            let change = after.map(|after| self.change(response, &answer, before.as_ref(), after));
            match state {
                RowState::Taken => preview.changes.extend(change),
                RowState::Outdated => preview.outdated.extend(change),
                RowState::Recorded => preview.same += 1,
                RowState::Open(_) | RowState::Invalid(_) | RowState::LeftOut => {}
            }
            preview.repeated += usize::from(
                answer.repeats_last && matches!(state, RowState::Taken | RowState::Recorded),
            );
            preview.rows.push(PreviewRow { answer, before, state });
        }
        if let (Some(member), None) = (response.respondent, preview.obstacle) {
            for change in &preview.changes {
                let recording = response.recording(member, change);
                let after = Answer { recording: Some(recording), ..change.after.clone() };
                self.changed.insert((member, response.review, change.question.clone()), after);
            }
            preview.is_complete = !preview.is_own && self.is_complete(&preview);
        }
        preview
    }

    /// Returns the change that `answer` makes.
    fn change(
        &self,
        response: &ReceivedResponse,
        answer: &ReceivedAnswer,
        before: Option<&Answer>,
        after: Answer,
    ) -> AnswerChange {
        let review = self.workspace.reviews.get(&response.review);
        let framework = review.and_then(|it| self.workspace.framework_of(it));
        let scale = framework.and_then(|it| it.scale_of(it.node(&answer.question)?));
        let changed_by = if answer.is_overruled(scale) { self.workspace.me } else { None };
        AnswerChange {
            question: answer.question.clone(),
            before: before.cloned(),
            after,
            changed_by,
        }
    }

    /// Returns the state of a row, and the answer that it would record. `None` for a row that says nothing.
    fn decide(
        &self,
        response: &ReceivedResponse,
        answer: &ReceivedAnswer,
        before: Option<&Answer>,
    ) -> Option<(RowState, Option<Answer>)> {
        let ReceivedAnswer { question, entry, doubt, choice, .. } = answer;
        if *choice == Some(AnswerChoice::LeaveOut) {
            return Some((RowState::LeftOut, None));
        }
        if let Some(doubt) = doubt.filter(|_| choice.is_none() || entry.value.is_none()) {
            // A row stays settled when its reply is imported again, or after a later reply.
            let sent = before.and_then(|it| it.recording?.sent).filter(|_| response.is_dated);
            let is_settled = sent.is_some_and(|it| it == response.at)
                || before.is_some_and(|it| {
                    Some(&it.value) == entry.value.as_ref()
                        && (answer.note().is_empty() || it.note == answer.note())
                })
                || (entry.value.is_some() && self.was_recorded(response, question, entry));
            return Some((
                if is_settled { RowState::Recorded } else { RowState::Open(doubt) },
                None,
            ));
        }
        let Ok(after) = apply_entry(entry, before) else {
            return Some((RowState::Open(AnswerDoubt::NoAnswer), None));
        };
        let after = after?;
        // A refused edit would end the import of all other replies.
        let framework =
            self.workspace.framework_of(self.workspace.reviews.get(&response.review)?)?;
        if let Err(err) = check_answer(framework, question, &after, self.today) {
            return Some((RowState::Invalid(describe_answer_error(&err)), None));
        }
        let change = self.change(response, answer, before, after);
        let state = match self.age(response, entry, &change) {
            _ if choice.is_some() && before != Some(&change.after) => RowState::Taken,
            AnswerAge::New => RowState::Taken,
            AnswerAge::Recorded => RowState::Recorded,
            AnswerAge::Outdated => RowState::Outdated,
        };
        Some((state, Some(change.after)))
    }

    /// Returns the answers of a response with the values that it repeats from the previous review, and blank answers
    /// for the respondent's other unanswered questions. Notes and evidence aren't repeated.
    fn complete_answers(
        &self,
        response: &ReceivedResponse,
    ) -> (Vec<ReceivedAnswer>, Vec<ReceivedAnswer>) {
        let (mut answers, mut blank) = (response.answers.clone(), Vec::new());
        let review = self.workspace.reviews.get(&response.review);
        let framework = review.and_then(|it| self.workspace.framework_of(it));
        let (Some(member), Some(review), Some(framework)) =
            (response.respondent, review, framework)
        else {
            for answer in answers.iter_mut().filter(|it| it.repeats_last) {
                answer.doubt.get_or_insert(AnswerDoubt::Unclear);
            }
            return (answers, blank);
        };
        let rest = response.context.repeats_rest.as_ref();
        let repeats = rest.is_some() || answers.iter().any(|it| it.repeats_last);
        let last = if repeats {
            request::last_answers(self.workspace, review, member)
        } else {
            BTreeMap::new()
        };
        for answer in answers.iter_mut().filter(|it| it.repeats_last && it.entry.value.is_none()) {
            answer.entry.value = last.get(&answer.question).cloned();
            if answer.entry.value.is_none() {
                answer.doubt = Some(AnswerDoubt::NoLastAnswer);
            }
        }
        let given: BTreeSet<&NodeId> = response.answers.iter().map(|it| &it.question).collect();
        for question in request::questions_for(review, framework, member) {
            if given.contains(&question.id) {
                continue;
            }
            let (before, mut answer) =
                (self.answer(response, &question.id), ReceivedAnswer::blank(question.id.clone()));
            // Answers that were already given in this review stay.
            let value = last
                .get(&question.id)
                .filter(|it| before.as_ref().is_none_or(|before| before.value == **it));
            if let Some((rest, value)) = rest.zip(value) {
                answer.entry.value = Some(value.clone());
                answers.push(ReceivedAnswer {
                    words: rest.words.clone(),
                    repeats_last: true,
                    doubt: rest.doubt,
                    ..answer
                });
            } else if before.is_none() {
                blank.push(answer);
            }
        }
        let order: BTreeMap<&NodeId, usize> =
            framework.questions().into_iter().map(|it| &it.id).zip(0..).collect();
        answers.sort_by_key(|it| order.get(&it.question).copied());
        (answers, blank)
    }

    /// Returns whether the import should submit the respondent's answers: every required question has one, and they are either
    /// changed by this response or not yet submitted.
    fn is_complete(&self, preview: &PreviewedResponse) -> bool {
        let response = &preview.response;
        let review = self.workspace.reviews.get(&response.review);
        let framework = review.and_then(|it| self.workspace.framework_of(it));
        let (Some(review), Some(framework), Some(member)) =
            (review, framework, response.respondent)
        else {
            return false;
        };
        let lane = review.lanes.get(&member);
        let is_submitted = lane.is_some_and(|it| it.submitted.is_some());
        let questions = request::questions_for(review, framework, member);
        let changes_nothing = preview.changes.is_empty() && is_submitted;
        if changes_nothing || !response.has_answers() {
            return false;
        }
        Progress::count(framework, &questions, |it| self.answer(response, it).is_some())
            .is_complete()
    }

    /// Decides whether a received answer replaces the recorded one. An older answer never does.
    fn age(
        &self,
        response: &ReceivedResponse,
        entry: &AnswerEntry,
        change: &AnswerChange,
    ) -> AnswerAge {
        let AnswerChange { question, before, after, .. } = change;
        let Some(before) = before else { return AnswerAge::New };
        let recording = before.recording;
        let sent = recording.and_then(|it| it.sent).filter(|_| response.is_dated);
        if before == after {
            return AnswerAge::Recorded;
        }
        let recorded_at = self.version(response, question).map(|it| it.at);
        let was_sent_later =
            response.is_dated && sent.or(recorded_at).is_some_and(|it| response.at > it);
        if !was_sent_later && self.was_recorded(response, question, entry) {
            return AnswerAge::Recorded;
        }
        // A row of an exported sheet remembers the answer that it was exported with. The row counts as new if the guest
        // edited it and the exported answer is still the recorded one.
        if entry.exported.is_some() {
            let is_new = !entry.is_unedited() && entry.is_based_on(Some(before));
            return if is_new { AnswerAge::New } else { AnswerAge::Outdated };
        }
        // The recorded answer wins if it was sent later, or given in an interview later on the same day (interviews
        // are usually recorded as they take place). It also wins over an undated file that came by another route,
        // because such a file can be of any age.
        let is_recorded_later = recording.is_some_and(|it| {
            let is_interview = it.route == AnswerRoute::Interview && it.date == response.on;
            it.date > response.on
                || sent.is_some_and(|it| it > response.at)
                || (is_interview && recorded_at > Some(response.at))
                || (!response.is_dated && it.route != response.route)
        });
        if is_recorded_later || self.is_own(response) {
            AnswerAge::Outdated
        } else {
            AnswerAge::New
        }
    }

    /// Returns whether the history has the same answer, received by the same route on the same day. For an undated
    /// file the day is ignored, because copying a file changes its modification time.
    fn was_recorded(
        &self,
        response: &ReceivedResponse,
        question: &NodeId,
        entry: &AnswerEntry,
    ) -> bool {
        let Some(member) = response.respondent else { return false };
        let history = self.history.get(&(response.review, member, question.clone()));
        let answers = history.into_iter().flatten().filter_map(|it| it.value.answer.as_deref());
        let mut recorded = answers.filter(|it| {
            it.recording.is_some_and(|it| {
                it.route == response.route && (!response.is_dated || it.date == response.on)
            })
        });
        // The same reply must not bring back words that were erased since.
        let differs_by_erasure = |recorded: &Answer, after: &Answer| {
            recorded.recording.is_some_and(|it| it.sent == Some(response.at))
                && recorded.note.is_empty()
                && (recorded.value == after.value || lacks_free_text(&recorded.value))
                && self.workspace.erasure_count() > 0
        };
        recorded.any(|it| {
            let after = apply_entry(entry, Some(it)).ok().flatten();
            after.is_some_and(|after| after == *it || differs_by_erasure(it, &after))
        })
    }

    /// Returns the reason why a response can't be imported, if there is one.
    fn obstacle(&self, response: &ReceivedResponse) -> Option<IntakeObstacle> {
        if response.is_foreign {
            return Some(IntakeObstacle::OtherWorkspace);
        }
        let open = self.workspace.reviews.values().filter(|it| it.state == ReviewState::Open);
        if !response.is_review_named && open.count() > 1 {
            return Some(IntakeObstacle::UnclearReview);
        }
        let member = response.respondent.and_then(|it| self.workspace.members.get(&it));
        let Some(member) = member else { return Some(IntakeObstacle::UnknownRespondent) };
        let review = self.workspace.reviews.get(&response.review)?;
        // A reply that comes after the reveal is recorded as late, so that a facilitator can accept it.
        let takes_late_replies = review.can_be_amended();
        if member.removed.is_some() {
            Some(IntakeObstacle::Removed)
        } else if !member.guest && !self.is_own(response) {
            Some(IntakeObstacle::NotAGuest)
        } else if !member.may_answer() {
            Some(IntakeObstacle::Observer)
        } else if review.state != ReviewState::Open && !takes_late_replies {
            Some(IntakeObstacle::NotOpen)
        } else {
            None
        }
    }
}

impl ReceivedResponse {
    fn recording(&self, by: MemberId, change: &AnswerChange) -> Recording {
        Recording {
            route: self.route,
            by,
            date: self.on,
            sent: self.is_dated.then_some(self.at),
            changed_by: change.changed_by,
        }
    }
}

/// Returns the answer after `entry` is applied to `before`; `None` if there is none. If the value changes and the
/// entry has no note, the old note is dropped.
fn apply_entry(
    entry: &AnswerEntry,
    before: Option<&Answer>,
) -> Result<Option<Answer>, SheetProblem> {
    let Some(mut after) = entry.applied_to(before)? else { return Ok(None) };
    if entry.note.is_none() && before.is_some_and(|it| it.value != after.value) {
        after.note.clear();
    }
    Ok(Some(after))
}
