//! Input on Answer that isn't saved yet, and the functions that save, undo and restore it.
//!
//! Typed input becomes a *pending* answer when it is sent to the node, and is forgotten once the
//! answer is in the workspace. If the node refuses it, its texts return to their fields.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{MemberId, NodeId, ReviewId, WorkspaceId},
    time::Date,
};
use muster_core::use_case::undo::WrittenAnswers;
use muster_scoring::answer::Answer;
use muster_sync::node::state::NodeState;

use super::{
    AnswerPageKey, EditorField,
    attached::AttachmentState,
    data::{
        AnswerCard, AnswerContext, AnswerFields, AnswerFilter, AnswerPage, AnswerPlace,
        FieldProblem, PendingAnswers, SaveTrigger,
    },
    interview::InterviewState,
};
use crate::page::{memo::PageMemo, question_list::QuestionScroll};

/// Choices and input on Answer.
#[derive(Debug, Default)]
pub struct AnswerPageState {
    /// The guest whose answers are recorded; `None` for the user's own.
    pub(super) guest: Option<MemberId>,
    pub(super) filter: Option<AnswerFilter>,
    /// Whether the list of questions is shown.
    pub(super) shows_list: bool,
    /// The row of a later review that was unfolded in the last frame.
    pub(super) unfolded: Option<NodeId>,
    /// Whether a folded row had the focus in the last frame. Keys then aren't meant for the
    /// unfolded one.
    pub(super) has_focus_on_row: bool,
    /// Whether the user has folded the guidance out.
    pub(super) shows_guidance: bool,
    /// The answer whose note, basis and evidence are folded out.
    pub(super) details_of: Option<AnswerPlace>,
    /// The review in the last frame; `None` if another page was shown.
    pub(super) shown_review: Option<ReviewId>,
    /// Input that isn't saved yet, and input of the question shown.
    pub(super) typed: BTreeMap<AnswerPlace, AnswerFields>,
    pub(super) pending: PendingAnswers,
    /// Notes without an answer that were sent to the node and aren't saved yet.
    pub(super) pending_notes: BTreeMap<AnswerPlace, String>,
    pub(super) interview: InterviewState,
    /// Time of the frame in which the last pending answer was added, in seconds since the window
    /// was opened.
    pub(super) sent_at: f64,
    /// Questions of the review with input that can't be saved yet, and the problem.
    pub(super) unsaveable: BTreeMap<NodeId, FieldProblem>,
    /// The last “not applicable” that was cleared before it had a reason, for Undo.
    pub(super) cleared_not_applicable: Option<(AnswerPlace, AnswerFields)>,
    /// Questions that the user marked for later.
    pub(super) flagged: BTreeSet<AnswerPlace>,
    /// Whether the ending is shown while no question is chosen.
    pub(super) is_at_end: bool,
    /// The current question, if it had no answer when it was shown.
    pub(super) opened_unanswered: Option<NodeId>,
    /// Whether answering ends as soon as the page is shown and no file is being attached.
    pub(super) is_send_requested: bool,
    /// The field that gets the focus as soon as it is drawn.
    pub(super) requested_field: Option<EditorField>,
    /// The question that shows the field “last done or tested on”, even if its answer isn't marked
    /// as tested.
    pub(super) asks_day_of: Option<NodeId>,
    /// The question in the last frame.
    pub(super) last_shown: Option<AnswerPlace>,
    /// Whether the next question was chosen with an arrow key.
    pub(super) is_stepping: bool,
    /// Whether the answer field gets the focus as soon as no dialog is open.
    pub(super) awaits_focus: bool,
    pub(crate) attached: AttachmentState,
    pub(super) scroll: QuestionScroll,
    pub(super) page: PageMemo<AnswerPageKey, AnswerPage>,
    /// The page model with the current question included, if the filter hides it.
    pub(super) page_with_current: PageMemo<AnswerPageKey, AnswerPage>,
}

impl AnswerPageState {
    /// Shows the answers of `guest`; the user's own if there is none.
    pub fn show_answers_of(&mut self, guest: Option<MemberId>) {
        self.guest = guest;
        self.interview = InterviewState::default();
    }

    /// Returns whether the answers of a guest are shown.
    pub fn is_interview(&self) -> bool {
        self.guest.is_some()
    }

    /// Returns whether Ctrl+0 sets a level, and so isn't the window's shortcut.
    pub fn takes_ctrl_zero(&self) -> bool {
        self.is_interview() && self.interview.has_level_zero
    }

    /// Shows the list of questions, which has the filter.
    pub fn show_list(&mut self) {
        self.shows_list = true;
    }

    /// Removes saved input, except at `kept`, the question that the user is editing.
    pub(super) fn forget_saved_input(&mut self, kept: Option<&AnswerPlace>) {
        self.typed.retain(|place, fields| fields.dirty || Some(place) == kept);
    }

    /// Drops the input at `place`, because `answer` is sent to the node instead.
    pub(super) fn replace_input(&mut self, place: &AnswerPlace, answer: Option<Answer>, now: f64) {
        self.typed.remove(place);
        self.cleared_not_applicable = None;
        self.pending.insert(place.clone(), answer);
        self.sent_at = now;
    }

    fn context_of<'a>(
        &'a self,
        node_state: &'a NodeState,
        place: &AnswerPlace,
    ) -> Option<AnswerContext<'a>> {
        let workspace = &node_state.workspaces.get(&place.workspace)?.workspace;
        let review = workspace.reviews.get(&place.review)?;
        let framework = workspace.framework_of(review)?;
        Some(AnswerContext {
            workspace,
            review,
            framework,
            guest: place.guest,
            pending: &self.pending,
        })
    }

    /// Returns the note to save at `place`, if it was changed and the question has no answer. It is
    /// pending from then on.
    pub(super) fn take_changed_note(
        &mut self,
        node_state: &NodeState,
        place: &AnswerPlace,
    ) -> Option<String> {
        let context = self.context_of(node_state, place)?;
        if context.refusal().is_some() || context.answer(&place.question).is_some() {
            return None;
        }
        let pending = self.pending_notes.get(place).cloned();
        let stored = pending.unwrap_or_else(|| context.note(&place.question).to_owned());
        let note = self.typed.get_mut(place).filter(|it| it.dirty)?.settle_note(&stored);
        if note == stored {
            return None;
        }
        self.pending_notes.insert(place.clone(), note.clone());
        Some(note)
    }

    /// Returns `place` with the answer to save for its input; an answer of `None` clears the stored
    /// one.
    ///
    /// Returns `None` if the input is invalid or changes nothing. Input that changes nothing is
    /// marked as saved.
    pub(super) fn take_changed_answer(
        &mut self,
        node_state: &NodeState,
        place: &AnswerPlace,
        today: Date,
    ) -> Option<(AnswerPlace, Option<Answer>)> {
        let fields = self.typed.get(place)?;
        let context = self.context_of(node_state, place).filter(|it| it.refusal().is_none())?;
        let card = AnswerCard::new(&context, &place.question)?;
        let answer = fields.checked(context.framework, &card, today).ok()?;
        if answer == card.answer {
            self.note_saved(place, answer.as_ref());
            return None;
        }
        Some((place.clone(), answer))
    }

    /// Notes that the input at `place` is saved in `answer`. The fields stay as typed while the
    /// question is shown: a space at the end would otherwise disappear while the user is still
    /// typing.
    pub(super) fn note_saved(&mut self, place: &AnswerPlace, answer: Option<&Answer>) {
        if let Some(fields) = self.typed.get_mut(place) {
            fields.dirty = false;
            fields.based_on = match answer {
                Some(_) => AnswerFields::new(answer).based_on,
                None => AnswerFields::without_answer(fields.note.trim()).based_on,
            };
        }
    }

    /// Returns the questions of the review in `context` with input that can't be saved yet.
    /// Evidence without a level isn't one of them: the question counts as unanswered.
    pub(super) fn find_unsaveable(
        &self,
        context: &AnswerContext<'_>,
        today: Date,
    ) -> BTreeMap<NodeId, FieldProblem> {
        let typed = self.typed.iter().filter(|(it, fields)| context.contains(it) && fields.dirty);
        let unsaveable = typed.filter_map(|(place, fields)| {
            let card = AnswerCard::new(context, &place.question)?;
            let problem = fields.checked(context.framework, &card, today).err()?;
            (problem != FieldProblem::NoAnswer).then(|| (place.question.clone(), problem))
        });
        unsaveable.collect()
    }

    /// Clears an unsaved “not applicable” at `place`; other input there stays. Returns whether
    /// there was one.
    pub(super) fn clear_unsaved_not_applicable(&mut self, place: &AnswerPlace) -> bool {
        let Some(fields) = self.typed.get_mut(place).filter(|it| it.adds_not_applicable()) else {
            return false;
        };
        self.cleared_not_applicable = Some((place.clone(), fields.clone()));
        fields.reason = None;
        fields.mark_unsaved(SaveTrigger::NextFrame);
        if !fields.is_changed() {
            self.typed.remove(place);
        }
        true
    }

    /// Undoes the last unsaved step on the current question: choosing “not applicable”, or clearing
    /// it. Returns whether there was one.
    pub fn undo_unsaved(&mut self) -> bool {
        let Some(place) = self.last_shown.clone() else { return false };
        if let Some((_, cleared)) = self.cleared_not_applicable.take_if(|(at, _)| *at == place) {
            let fields = self.typed.entry(place).or_insert_with(|| cleared.clone());
            fields.reason = cleared.reason;
            fields.mark_unsaved(SaveTrigger::FurtherInput);
            return true;
        }
        let is_cleared = self.clear_unsaved_not_applicable(&place);
        self.cleared_not_applicable = None;
        is_cleared
    }

    /// Notes that answers are written from outside this page, by Undo or Redo.
    pub fn note_written(&mut self, workspace: WorkspaceId, written: WrittenAnswers<'_>, now: f64) {
        let WrittenAnswers { guest, review, answers } = written;
        for (question, answer) in answers {
            let place = AnswerPlace { workspace, review, question: question.clone(), guest };
            if self.typed.get(&place).is_some_and(|it| !it.dirty) {
                self.typed.remove(&place);
            }
            self.pending.insert(place, answer.clone());
        }
        self.sent_at = now;
    }

    /// Asks for the day on which the activity in `question` was last done or tested, as soon as the
    /// question is shown.
    pub fn ask_day(&mut self, question: NodeId) {
        self.asks_day_of = Some(question);
        self.requested_field = Some(EditorField::Day);
    }

    /// Forgets the request for a day if another question is shown. An unanswered question has no
    /// field for it.
    pub(super) fn forget_day_request(&mut self, card: Option<&AnswerCard>) {
        self.asks_day_of =
            self.asks_day_of.take().filter(|it| card.is_some_and(|card| card.id == *it));
        let is_answered = card.is_some_and(|it| it.answer.is_some());
        if !is_answered && self.requested_field == Some(EditorField::Day) {
            self.requested_field = None;
        }
    }

    /// Focuses the answer field of the question shown next, even if that question is shown already.
    pub fn focus_answer(&mut self) {
        self.awaits_focus = true;
    }

    /// Returns whether a field will get the focus as soon as it is drawn.
    pub fn has_requested_field(&self) -> bool {
        self.requested_field.is_some()
    }

    /// Returns the unsaved input of `workspace`.
    pub fn unsaved(&self, workspace: WorkspaceId) -> Vec<(AnswerPlace, AnswerFields)> {
        let typed = self.typed.iter();
        let typed = typed.filter(|(place, it)| place.workspace == workspace && it.dirty);
        typed.map(|(place, it)| (place.clone(), it.clone())).collect()
    }

    /// Restores input of an earlier session, unless the same question has new input.
    pub fn restore(&mut self, typed: Vec<(AnswerPlace, AnswerFields)>) {
        for (place, fields) in typed {
            let fields =
                AnswerFields { dirty: true, save_trigger: SaveTrigger::NextFrame, ..fields };
            self.typed.entry(place).or_insert(fields);
        }
    }

    /// Removes pending answers once the node has replied to all edits: `saving` is the number of
    /// those without a reply. Text of a refused change is restored to its fields.
    pub fn confirm_saved(&mut self, node_state: &NodeState, saving: usize, now: f64) {
        // `saving` includes an edit only from the frame after the one that sent it.
        if saving > 0 || now <= self.sent_at {
            return;
        }
        for (place, note) in std::mem::take(&mut self.pending_notes) {
            let context = self.context_of(node_state, &place);
            let is_saved = context.is_some_and(|it| {
                it.answer(&place.question).is_some() || it.note(&place.question) == note
            });
            if !is_saved {
                let saved =
                    AnswerFields::without_answer(context.map_or("", |it| it.note(&place.question)));
                let fields =
                    self.typed.entry(place).or_insert_with(|| AnswerFields::without_answer(&note));
                fields.based_on = saved.based_on;
                fields.mark_unsaved(SaveTrigger::FurtherInput);
            }
        }
        for (place, requested) in std::mem::take(&mut self.pending) {
            let Some(requested) = requested else { continue };
            let synced = node_state.workspaces.get(&place.workspace);
            let saved = synced.and_then(|it| {
                let review = it.workspace.reviews.get(&place.review)?;
                let lane = review.lanes.get(&place.guest.or(it.workspace.me)?)?;
                lane.answers.get(&place.question)?.now.answer.clone()
            });
            let texts = AnswerFields::new(Some(&requested));
            let is_saved = saved.is_some_and(|it| AnswerFields::new(Some(&it)) == texts);
            if is_saved || !texts.has_text() {
                continue;
            }
            // Refused text isn't sent again automatically, because it would be refused again.
            let save_trigger = SaveTrigger::FurtherInput;
            let lost = AnswerFields { based_on: None, dirty: true, save_trigger, ..texts };
            let fields = self.typed.entry(place).or_insert_with(|| lost.clone());
            if !fields.dirty {
                *fields = lost;
            }
        }
    }
}
