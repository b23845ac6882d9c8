//! Preview of received responses: a row for each question, and the intent that imports them.
//!
//! The user's decisions are stored in the responses, from which the preview is computed again.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    time::Date,
};
use muster_core::{
    collect::{
        asked::expected_questions,
        last_time::{last_answers, unanswered_rest},
    },
    import::merge::{AnswerImport, MergeOutcome, MergedAnswer, OlderValues},
    text::explain::describe_answer_error,
};
use muster_formats::answers::sheet::AnswerEntry;
use muster_model::{
    content::{
        attachment::AttachFile,
        free_text::{LineTopic, UnclearLine},
    },
    intent::check_answer,
    review::{GuestSource, ImportReplies, RecordAnswers},
    snapshot::{GuestHistory, Phase, Workspace, progress::Progress},
};
use muster_scoring::answer::{Answer, AnswerRoute, AnswerValue, AnswerVersion, Recording};
use serde::Serialize;

use super::{AnswerChoice, AnswerDoubt, ReceivedAnswer, ReceivedResponse, UnreadLine};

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
    /// Number of answers that an earlier import or interview already recorded.
    pub same: usize,
    /// Those of them that are stored again with this reply's later time, so that no reply in
    /// between replaces them.
    #[serde(skip)]
    pub confirmed: Vec<AnswerChange>,
    /// Received answers that may be older than the recorded ones or than the review, and those to
    /// questions that the person wasn't asked. They are imported only with the user's consent.
    pub outdated: Vec<AnswerChange>,
    /// Whether the answers are the user's own. They aren't submitted by the import.
    pub is_own: bool,
    /// Whether every required question of the respondent has an answer after the import, so that
    /// the answers are submitted.
    pub is_complete: bool,
    /// Number of answers that repeat those of the previous review.
    pub repeated: usize,
    /// Number of answers that [`ReceivedResponse::keep_rest`] would add. Of several replies of one
    /// person, only the last has any.
    pub rest: usize,
    /// Parts that weren't read.
    pub unread: Vec<UnreadLine>,
    /// A row for each question that the response speaks about.
    pub rows: Vec<PreviewRow>,
    /// Blank rows for the respondent's other unanswered questions, for answers that were given in
    /// prose or on paper.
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
    /// The same person's answer in the previous review.
    pub last: Option<AnswerValue>,
    pub state: RowState,
}

/// Effect of the import on a row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RowState {
    /// The answer will be recorded.
    Taken,
    /// The answer is recorded already.
    Recorded,
    /// The answer may be older than the recorded one or than the review. The user can take it.
    Outdated,
    /// The person wasn't asked this question. The user can take the answer.
    Unasked,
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
    /// The assessment has no unfinished review.
    NotOpen,
}

impl IntakePreview {
    /// Compares responses with all answers that were ever recorded, so that importing a file again
    /// changes nothing.
    pub fn with_history(
        workspace: &Workspace,
        history: &GuestHistory,
        mut responses: Vec<ReceivedResponse>,
        today: Date,
    ) -> Self {
        responses.sort_by(|a, b| (a.at, &a.source).cmp(&(b.at, &b.source)));
        let mut answered = BTreeSet::new();
        let mut mentions = BTreeMap::new();
        for response in responses.iter().filter(|it| it.is_current()) {
            let Some((member, review)) = response.lane() else { continue };
            answered
                .extend(response.answers.iter().map(|it| (member, review, it.question.clone())));
            for (question, words) in &response.context.mentions {
                mentions.insert((member, review, question.clone()), words.clone());
            }
        }
        let changed = BTreeMap::new();
        let mut recorded =
            RecordedAnswers { workspace, history, today, changed, answered, mentions };
        let mut responses: Vec<_> = responses.into_iter().map(|it| recorded.preview(it)).collect();
        // The user decides once for each person.
        let mut lanes = BTreeSet::new();
        for previewed in responses.iter_mut().rev() {
            let has_rest = previewed.rest > 0 || previewed.response.context.keeps_rest;
            if has_rest && !lanes.insert(previewed.response.lane()) {
                previewed.rest = 0;
            }
        }
        Self { responses }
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

    /// Returns the intent that records the changes of all responses, and submits the answers of
    /// those who are done.
    pub fn intent(&self) -> ImportReplies {
        let complete = self.responses.iter().filter(|it| it.is_complete);
        ImportReplies {
            replies: self.responses.iter().filter_map(PreviewedResponse::recording).collect(),
            submissions: complete.filter_map(|it| it.response.lane()).collect(),
            unclear: self.responses.iter().flat_map(PreviewedResponse::unclear_lines).collect(),
        }
    }

    /// Returns the original of each response as evidence for the first answer that it changes.
    pub fn originals(&self) -> Vec<AttachFile> {
        self.responses.iter().filter_map(PreviewedResponse::original).collect()
    }
}

impl PreviewedResponse {
    fn answers_to_store(&self) -> impl Iterator<Item = &AnswerChange> {
        self.changes.iter().chain(&self.confirmed)
    }

    /// Returns the intent that records the changes; `None` if there are none, or if the response
    /// can't be imported.
    fn recording(&self) -> Option<RecordAnswers> {
        let is_recorded = self.obstacle.is_none() && self.answers_to_store().next().is_some();
        let guest = self.response.respondent.filter(|_| is_recorded)?;
        let recorded = |it: &AnswerChange| {
            let mut recording = self.response.recording(guest, it);
            if self
                .rows
                .iter()
                .any(|row| row.answer.repeats_last && row.answer.question == it.question)
            {
                recording.sent = None;
            }
            let recording = (!self.is_own).then_some(recording);
            (it.question.clone(), Some(Answer { recording, ..it.after.clone() }))
        };
        let ReceivedResponse { review, route, on: date, .. } = self.response;
        let source = (!self.is_own).then_some(GuestSource { guest, route, date });
        Some(RecordAnswers {
            review,
            source,
            answers: self.answers_to_store().map(recorded).collect(),
        })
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

    fn original(&self) -> Option<AttachFile> {
        let guest = self.response.respondent.filter(|_| self.obstacle.is_none())?;
        let change = self.changes.first()?;
        let file = self.response.original.as_ref()?;
        Some(AttachFile {
            review: self.response.review,
            guest: (!self.is_own).then_some(guest),
            question: change.question.clone(),
            name: file.name.clone(),
            bytes: file.bytes.as_slice().into(),
            // With a date, the file would count as the record of a test.
            kind: String::new(),
            date: None,
        })
    }

    /// Returns the number of rows that still have to be settled.
    pub fn count_open(&self) -> usize {
        self.rows.iter().filter(|it| it.is_open()).count()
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
    /// The questions for which any current reply of the import has a line, read or open.
    answered: BTreeSet<(MemberId, ReviewId, NodeId)>,
    /// The [mentions](super::ResponseContext::mentions) of all current replies of the import.
    mentions: BTreeMap<(MemberId, ReviewId, NodeId), String>,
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

    /// Returns whether a guest's response answers a question that isn't among theirs.
    fn is_unasked(&self, response: &ReceivedResponse, question: &NodeId) -> bool {
        let expected = || {
            let review = self.workspace.reviews.get(&response.review)?;
            expected_questions(review, self.workspace.framework_of(review)?, response.respondent?)
        };
        !self.is_own(response) && expected().is_some_and(|it| !it.contains(question))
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
            confirmed: Vec::new(),
            outdated: Vec::new(),
            is_own: self.is_own(&response),
            is_complete: false,
            repeated: 0,
            rest: 0,
            unread: response.context.unread.clone(),
            rows: Vec::new(),
            blank_rows: Vec::new(),
            response,
        };
        let response = &preview.response;
        let mut rest = if preview.obstacle.is_none() { self.rest(response) } else { Vec::new() };
        if !response.context.keeps_rest {
            preview.rest = rest.extract_if(.., |it| it.repeats_last).count();
        }
        let review = self.workspace.reviews.get(&response.review).zip(response.respondent);
        let last = review.map_or_default(|(it, member)| last_answers(self.workspace, it, member));
        let (answers, blank) = self.complete_answers(response, rest, &last);
        let to_row = |answer: ReceivedAnswer, before, state| PreviewRow {
            last: last.get(&answer.question).cloned(),
            answer,
            before,
            state,
        };
        preview.blank_rows =
            blank.into_iter().map(|it| to_row(it, None, RowState::LeftOut)).collect();
        for answer in answers {
            let before = self.answer(response, &answer.question);
            let Some((state, after)) = self.decide(response, &answer, before.as_ref()) else {
                continue;
            };
            let change = after.map(|after| self.change(response, &answer, before.as_ref(), after));
            match state {
                RowState::Taken => preview.changes.extend(change),
                RowState::Outdated | RowState::Unasked => preview.outdated.extend(change),
                RowState::Recorded => {
                    preview.same += 1;
                    preview.confirmed.extend(change.filter(|it| self.confirms(response, it)));
                }
                RowState::Open(_) | RowState::Invalid(_) | RowState::LeftOut => {}
            }
            preview.repeated += usize::from(
                answer.repeats_last && matches!(state, RowState::Taken | RowState::Recorded),
            );
            preview.rows.push(to_row(answer, before, state));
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

    /// Returns whether `response` repeats the answer of an earlier reply while answers are
    /// collected.
    fn confirms(&self, response: &ReceivedResponse, change: &AnswerChange) -> bool {
        let sent = change.before.as_ref().and_then(|it| it.recording?.sent);
        let review = self.workspace.reviews.get(&response.review);
        response.is_dated
            && sent.is_some_and(|it| it < response.at)
            && review.is_some_and(|it| it.phase() == Phase::Collecting)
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

    /// Returns the state of a row, and the answer that it would record. `None` for a row that says
    /// nothing.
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
            let state = if sent >= Some(response.at) {
                RowState::Recorded
            } else if !response.is_current() {
                RowState::LeftOut
            } else {
                RowState::Open(doubt)
            };
            return Some((state, None));
        }

        let review = self.workspace.reviews.get(&response.review)?;
        let mut import = AnswerImport {
            workspace: self.workspace,
            history: self.history,
            review,
            member: response.respondent,
            route: response.route,
            day: response.on,
            sent: response.is_dated.then_some(response.at),
            predates_review: response.context.predates_review,
            older: response.context.older,
        };
        let mut entry = entry.clone();
        if choice.is_some() {
            import.older = OlderValues::Take;
            entry.exported = None;
        }
        let Ok(merged) = import.merge_row(question, &entry, before) else {
            return Some((RowState::Open(AnswerDoubt::NoAnswer), None));
        };
        let MergedAnswer { outcome, after } = merged?;
        // A refused edit would end the import of all other replies.
        let framework = self.workspace.framework_of(review)?;
        let state = match (outcome, check_answer(framework, question, &after, self.today)) {
            (MergeOutcome::Same, _) => RowState::Recorded,
            (_, Err(err)) => RowState::Invalid(describe_answer_error(&err)),
            (MergeOutcome::Taken, _)
                if import.older == OlderValues::List
                    && before.is_none()
                    && self.is_unasked(response, question) =>
            {
                RowState::Unasked
            }
            (MergeOutcome::Taken, _) => RowState::Taken,
            (MergeOutcome::Listed, _) => RowState::Outdated,
        };
        Some((state, Some(after)))
    }

    /// Returns last time's answers to the questions that are still unanswered after `response`,
    /// without their notes. A question that the response mentions gets an open line instead.
    fn rest(&self, response: &ReceivedResponse) -> Vec<ReceivedAnswer> {
        let review = self.workspace.reviews.get(&response.review);
        let Some((review, member)) = review.zip(response.respondent) else { return Vec::new() };
        if !response.can_keep_rest() || self.is_own(response) {
            return Vec::new();
        }
        let mut rest = Vec::new();
        for (question, value) in unanswered_rest(self.workspace, review, member) {
            let key = (member, review.id, question.clone());
            if self.answered.contains(&key) || self.answer(response, &question).is_some() {
                continue;
            }
            if let Some(words) = response.context.mentions.get(&question) {
                rest.push(ReceivedAnswer::unclear(question, words));
            } else if !self.mentions.contains_key(&key) {
                let answer = ReceivedAnswer::new(question, AnswerEntry::new(value, None));
                rest.push(ReceivedAnswer { repeats_last: true, ..answer });
            }
        }
        rest
    }

    /// Returns the answers of a response together with `rest`, and blank answers for the
    /// respondent's other unanswered questions.
    fn complete_answers(
        &self,
        response: &ReceivedResponse,
        rest: Vec<ReceivedAnswer>,
        last: &BTreeMap<NodeId, AnswerValue>,
    ) -> (Vec<ReceivedAnswer>, Vec<ReceivedAnswer>) {
        let mut answers = response.answers.clone();
        let review = self.workspace.reviews.get(&response.review);
        let framework = review.and_then(|it| self.workspace.framework_of(it));
        let (Some(member), Some(review), Some(framework)) =
            (response.respondent, review, framework)
        else {
            return (answers, Vec::new());
        };
        answers.extend(rest);
        for answer in answers.iter_mut().filter(|it| it.choice.is_none() && !it.repeats_last) {
            let id = answer.question.clone();
            let Some(value) = last.get(&id) else { continue };
            // Muster has filled in the sheet, so the words that came with it may be newer than the
            // cell.
            if response.route == AnswerRoute::Sheet
                && answer.entry.value.as_ref() == Some(value)
                && let Some(words) = self.mentions.get(&(member, review.id, id.clone()))
            {
                let note = answer.entry.note.take();
                *answer = ReceivedAnswer::unclear(id, words);
                answer.entry.note = note;
            }
            answer.relate_to_last(value);
        }

        let given: BTreeSet<&NodeId> = answers.iter().map(|it| &it.question).collect();
        let mut unanswered = review.questions_asked_of(framework, member);
        unanswered.retain(|it| !given.contains(&it.id) && self.answer(response, &it.id).is_none());
        let blank = unanswered.iter().map(|it| ReceivedAnswer::blank(it.id.clone())).collect();
        let order: BTreeMap<&NodeId, usize> =
            framework.questions().into_iter().map(|it| &it.id).zip(0..).collect();
        answers.sort_by_key(|it| order.get(&it.question).copied());
        (answers, blank)
    }

    /// Returns whether the import should submit the respondent's answers: every required question
    /// has one, and they are either changed by this response or not yet submitted.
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
        let questions = review.questions_asked_of(framework, member);
        let changes_nothing = preview.answers_to_store().next().is_none() && is_submitted;
        if changes_nothing || !response.has_answers() {
            return false;
        }
        Progress::count(framework, &questions, |it| self.answer(response, it).is_some())
            .is_complete()
    }

    /// Returns the reason why a response can't be imported, if there is one.
    fn obstacle(&self, response: &ReceivedResponse) -> Option<IntakeObstacle> {
        if response.is_foreign {
            return Some(IntakeObstacle::OtherWorkspace);
        }
        let open = self.workspace.reviews.values().filter(|it| it.phase() == Phase::Collecting);
        if !response.is_review_named && open.count() > 1 {
            return Some(IntakeObstacle::UnclearReview);
        }
        let member = response.respondent.and_then(|it| self.workspace.members.get(&it));
        let Some(member) = member else { return Some(IntakeObstacle::UnknownRespondent) };
        let review = self.workspace.reviews.get(&response.review)?;
        // A reply that comes after the reveal is recorded as late, so that a facilitator can accept
        // it.
        let takes_late_replies = review.phase() != Phase::Finished;
        if member.removed.is_some() {
            Some(IntakeObstacle::Removed)
        } else if !member.guest && !self.is_own(response) {
            Some(IntakeObstacle::NotAGuest)
        } else if !member.may_answer() {
            Some(IntakeObstacle::Observer)
        } else if review.phase() != Phase::Collecting && !takes_late_replies {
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
