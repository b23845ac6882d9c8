//! Undo and redo. Undoing writes a new change that restores the user's previous value. Changes of
//! others stay.

mod words;

use std::{collections::VecDeque, sync::Arc};

use muster_base::ids::{ActionId, EnvelopeId, MemberId, NodeId, ReviewId, WorkspaceId};
use muster_model::{
    content::{
        action::{ActionEntry, ActionField, ActionPlan},
        agreement::Agreement,
        edit::{Edit, GuestEdit},
        free_text::{FreeTextEdit, LineTopic},
    },
    document::DossierView,
    intent::Changeset,
    snapshot::Workspace,
};
use muster_scoring::answer::{
    Answer,
    judgement::JudgementKey,
    setting::{ReviewSettings, Setting},
};
use muster_sync::format::ticket::Ticket;

use super::{CaseContext, CaseError, EditCase, Outcome, Preview};
use crate::text::i18n::tr;

/// Edits that undo or repeat a change, with a description of the change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UndoStep {
    /// The workspace concerned.
    pub workspace: WorkspaceId,
    /// The edits that undo or repeat the change, in one transaction.
    pub edits: Vec<Edit>,
    /// Subject of the change.
    pub subject: UndoSubject,
}

impl UndoStep {
    /// Returns the step that takes back the guests and assignments in `edits`. Names that were
    /// given with them stay.
    pub(crate) fn for_people(workspace: WorkspaceId, edits: &[Edit]) -> Self {
        Self {
            workspace,
            edits: edits.iter().rev().filter_map(reverse_edit).collect(),
            subject: UndoSubject::People,
        }
    }

    /// Also withdraws the invitations of `tickets`.
    pub(crate) fn with_invitations(mut self, tickets: &[Ticket]) -> Self {
        self.edits.extend(tickets.iter().map(|it| Edit::RevokeInvite(it.invite_id())));
        self
    }
}

/// The replica checks the edits, as it does those of any intent.
impl EditCase for UndoStep {
    type Facts = ();

    fn named_workspace(&self) -> Option<WorkspaceId> {
        Some(self.workspace)
    }

    fn prepare(&self, _context: CaseContext<'_>) -> Result<Preview, CaseError> {
        Ok(Changeset::unchecked(self.edits.clone()).into())
    }

    fn conclude(&self, _workspace: &Workspace, _saved: &[EnvelopeId]) -> Outcome<()> {
        Outcome::silent(())
    }
}

/// Subject of a change that can be undone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UndoSubject {
    /// A number of the user's answers.
    Answers(usize),
    /// A number of answers of the guest with this name.
    GuestAnswers(String, usize),
    /// Answers of more than one guest.
    AnswersOfSeveral,
    /// A number of agreed answers.
    Agreed(usize),
    /// Assignment of questions.
    Assignment,
    /// Guests who were added, or invitations.
    People,
    /// Requests to sign.
    AskedToSign,
    /// A role.
    Role,
    /// A target.
    Target,
    /// Baseline of the assessment.
    Baseline,
    /// A fact: a number that the score needs besides the answers.
    Fact,
    /// A number of settings.
    Settings(usize),
    /// A field of an action.
    Field(ActionField),
    /// A corrected name: the new one.
    Name(String),
    /// The due date of a review.
    Due,
    /// The removal of a review.
    RemovedReview,
    /// The return of a removed review.
    RestoredReview,
    /// Several fields of the plan.
    Plan,
    /// A number of new actions.
    Actions(usize),
}

impl UndoSubject {
    /// Describes the subject for the message after an undo or redo.
    pub fn describe(&self) -> String {
        let plain = match self {
            Self::Answers(1) => tr!("state-undo-my-answer"),
            Self::Answers(n) => return tr!("state-undo-my-answers", n = *n),
            Self::GuestAnswers(name, n) => {
                return tr!("state-undo-answers-of", n = *n, name = name);
            }
            Self::AnswersOfSeveral => tr!("state-undo-answers-of-several"),
            Self::Agreed(1) => tr!("state-undo-agreed"),
            Self::Agreed(n) => return tr!("state-undo-agreed-many", n = *n),
            Self::Assignment => tr!("state-undo-assignment"),
            Self::AskedToSign => tr!("state-undo-asked-to-sign"),
            Self::People => tr!("state-undo-people"),
            Self::Role => tr!("state-undo-role"),
            Self::Target => tr!("state-undo-target"),
            Self::Baseline => tr!("state-undo-baseline"),
            Self::Fact => tr!("state-undo-fact"),
            Self::Settings(n) => return tr!("state-undo-settings", n = *n),
            Self::Field(field) => action_field_name(*field),
            Self::Name(name) => return tr!("state-undo-name", name = name),
            Self::Due => tr!("state-undo-due"),
            Self::RemovedReview => tr!("state-undo-removed-review"),
            Self::RestoredReview => tr!("state-undo-restored-review"),
            Self::Plan => tr!("state-undo-plan"),
            Self::Actions(1) => tr!("state-undo-action"),
            Self::Actions(n) => return tr!("state-undo-actions", n = *n),
        };
        plain.to_owned()
    }
}

fn action_field_name(field: ActionField) -> &'static str {
    match field {
        ActionField::Title => tr!("state-undo-field-title"),
        ActionField::Description => tr!("state-undo-field-description"),
        ActionField::Origin | ActionField::Finding => tr!("state-undo-field-origin"),
        ActionField::Review => tr!("state-undo-field-review"),
        ActionField::Node => tr!("state-undo-field-node"),
        ActionField::Owner => tr!("state-undo-field-owner"),
        ActionField::Due => tr!("state-undo-field-due"),
        ActionField::Cost => tr!("state-undo-field-cost"),
        ActionField::Routine => tr!("state-undo-plan"),
        ActionField::Asked | ActionField::Heard | ActionField::Status => {
            tr!("state-undo-field-status")
        }
    }
}

/// Changes that can be undone and redone.
#[derive(Debug, Default)]
pub struct UndoHistory {
    undo_steps: VecDeque<UndoStep>,
    redo_steps: VecDeque<UndoStep>,
    /// Changes that are being saved, oldest first.
    pending_edits: VecDeque<PendingEdit>,
    /// Number of changes that the node has saved or refused in this session.
    completed: usize,
    /// Postponed undo and redo requests, each with the value that `completed` must reach before it
    /// runs.
    waiting: VecDeque<(UndoDirection, usize)>,
}

/// A change that is being saved.
#[derive(Debug)]
struct PendingEdit {
    workspace: WorkspaceId,
    edits: Vec<Edit>,
}

/// Undo or redo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UndoDirection {
    /// Undoes a change.
    Undo,
    /// Repeats an undone change.
    Redo,
}

/// Most steps that are remembered.
const MAX_STEPS: usize = 200;

impl UndoHistory {
    /// Returns the step that undoes those of `edits` that can be undone, or `None` if there are
    /// none. The first of them gives the step its subject.
    ///
    /// If an earlier change is still being saved, undoing restores the value of that change.
    pub fn inverse(&self, workspace: &Workspace, edits: &[Edit]) -> Option<UndoStep> {
        // A withdrawn invitation can't be restored, and the other edits make sense only with it.
        if edits.iter().any(|it| matches!(it, Edit::RevokeInvite(_))) {
            return None;
        }
        let changes_people = edits
            .iter()
            .any(|it| matches!(it, Edit::Guest(GuestEdit::Add { .. } | GuestEdit::Remove { .. })));
        let is_import = edits.iter().any(|it| {
            matches!(it, Edit::Guest(GuestEdit::AnswerByName { .. } | GuestEdit::Answer { .. }))
        });
        if changes_people && !is_import {
            return Some(UndoStep::for_people(workspace.id, edits));
        }
        let inverses = edits.iter().rev().filter_map(|it| self.inverse_edit(workspace, it));
        let (edits, mut subjects): (Vec<Edit>, Vec<UndoSubject>) = inverses.unzip();
        let guests = subjects.iter().filter_map(|it| {
            if let UndoSubject::GuestAnswers(name, _) = it { Some(name) } else { None }
        });
        if guests.clone().min() != guests.max() {
            subjects.push(UndoSubject::AnswersOfSeveral);
        }
        Some(UndoStep { workspace: workspace.id, edits, subject: subjects.pop()? })
    }

    #[expect(clippy::too_many_lines, reason = "one arm for each edit")]
    fn inverse_edit(&self, workspace: &Workspace, edit: &Edit) -> Option<(Edit, UndoSubject)> {
        Some(match edit {
            Edit::Answer { .. } | Edit::Guest(GuestEdit::Answer { .. }) => (
                self.previous_answers(workspace, edit)?,
                answers_subject(workspace, &written_answers(edit)?),
            ),
            Edit::Guest(GuestEdit::AnswerByName { name, review, answers, route, date }) => {
                let guest =
                    workspace.members.values().find(|it| it.removed.is_none() && it.name == *name);
                let stored = |id| workspace.reviews.get(review)?.answer_of(guest?.id, id).cloned();
                let subject = UndoSubject::GuestAnswers(name.clone(), answers.len());
                let answers = answers.iter().map(|(id, _)| (id.clone(), stored(id))).collect();
                let name = name.clone();
                let review = *review;
                let route = *route;
                let date = *date;
                (
                    Edit::Guest(GuestEdit::AnswerByName { name, review, answers, route, date }),
                    subject,
                )
            }
            Edit::Agree { review, agreed } => {
                let old = current_agreements(&workspace.reviews.get(review)?.dossier, agreed);
                (Edit::Agree { review: *review, agreed: old }, UndoSubject::Agreed(agreed.len()))
            }
            Edit::Assign { .. } => (reverse_edit(edit)?, UndoSubject::Assignment),
            Edit::AskToSign { .. } => (reverse_edit(edit)?, UndoSubject::AskedToSign),
            Edit::Set { assessment, review, settings } => {
                let current = match review {
                    Some(it) => Some(&workspace.reviews.get(it)?.settings),
                    None => workspace.settings.get(assessment),
                };
                let (settings, subject) = undo_settings(current, settings);
                (Edit::Set { assessment: *assessment, review: *review, settings }, subject)
            }

            Edit::Plan { assessment, entries } => {
                let (entries, subject) = undo_plan(workspace.plans.get(assessment), entries);
                (Edit::Plan { assessment: *assessment, entries }, subject)
            }
            Edit::FollowUp { assessment, entries } => {
                let stored = |key| workspace.plans.get(assessment)?.follow_ups.get(key).cloned();
                let entries = entries.iter().map(|(key, _)| (key.clone(), stored(key))).collect();
                (Edit::FollowUp { assessment: *assessment, entries }, UndoSubject::Plan)
            }
            Edit::FreeText(FreeTextEdit::Unclear(line)) => {
                let before = line.stored_in(workspace.reviews.get(&line.review)?);
                let name = workspace.members.get(&line.member)?.name.clone();
                let subject = match line.topic {
                    LineTopic::Question(..) => UndoSubject::GuestAnswers(name, 1),
                    LineTopic::Action(..) => UndoSubject::Plan,
                };
                (Edit::FreeText(FreeTextEdit::Unclear(before)), subject)
            }
            Edit::SetRole { member, .. } => {
                let role = workspace.members.get(member)?.role;
                (Edit::SetRole { member: *member, role }, UndoSubject::Role)
            }
            Edit::Rename { .. }
            | Edit::SetDue { .. }
            | Edit::RemoveReview(_)
            | Edit::RestoreReview(_) => undo_correction(workspace, edit)?,
            Edit::Comment { .. }
            | Edit::CommentAction { .. }
            | Edit::Guest(
                GuestEdit::Remove { .. }
                | GuestEdit::Add { .. }
                | GuestEdit::AssignByName { .. }
                | GuestEdit::SetJobTitle { .. }
                | GuestEdit::SetRoute { .. }
                | GuestEdit::Submit { .. },
            )
            | Edit::Invite { .. }
            | Edit::RevokeInvite(_)
            | Edit::Accept(_)
            | Edit::Refuse(_)
            | Edit::CreateAssessment { .. }
            | Edit::Migrate { .. }
            | Edit::OpenReview { .. }
            | Edit::OpenFirstReview { .. }
            | Edit::OpenWithQuestions { .. }
            | Edit::OpenPastReview { .. }
            | Edit::Submit(_)
            | Edit::Reveal(_)
            | Edit::AcceptLate { .. }
            | Edit::RemoveWithAnswers(_)
            | Edit::CorrectReview { .. }
            | Edit::CloseReview(_)
            | Edit::FreeText(_)
            | Edit::Remove(_)
            | Edit::RevokeDevice(_)
            | Edit::ApproveDevice(_)
            | Edit::DiscardCorrection(_)
            | Edit::EraseInterviews
            | Edit::ReplaceRecoveryCode
            | Edit::DecideWork { .. }
            | Edit::ChooseSide(_)
            | Edit::Finish { .. }
            | Edit::ExtendReview { .. }
            | Edit::SignOff { .. } => return None,
        })
    }

    /// Returns an edit that restores the answers which `edit` overwrites.
    fn previous_answers(&self, workspace: &Workspace, edit: &Edit) -> Option<Edit> {
        let changed = written_answers(edit)?;
        let with_current = |(question, _): &(NodeId, Option<Answer>)| {
            (question.clone(), self.current_answer(workspace, &changed, question))
        };
        let answers = changed.answers.iter().map(with_current).collect();
        let review = changed.review;
        Some(if let Edit::Guest(GuestEdit::Answer { guest, route, date, .. }) = edit {
            let guest = *guest;
            let route = *route;
            let date = *date;
            Edit::Guest(GuestEdit::Answer { guest, review, answers, route, date })
        } else {
            Edit::Answer { review, answers }
        })
    }

    /// Returns the answer to `question` that `changed` replaces, including answers that are still
    /// being saved.
    fn current_answer(
        &self,
        workspace: &Workspace,
        changed: &WrittenAnswers<'_>,
        question: &NodeId,
    ) -> Option<Answer> {
        let pending = self.pending_edits.iter().filter(|it| it.workspace == workspace.id);
        let pending = pending.flat_map(|it| &it.edits).rev().find_map(|edit| {
            let written = written_answers(edit)?;
            let is_same_lane = written.review == changed.review && written.guest == changed.guest;
            if !is_same_lane {
                return None;
            }
            let (_, answer) = written.answers.iter().find(|(it, _)| it == question)?;
            Some(answer.clone())
        });
        if let Some(answer) = pending {
            return answer;
        }
        let member = changed.guest.or(workspace.me)?;
        let lane = workspace.reviews.get(&changed.review)?.lanes.get(&member)?;
        lane.answers.get(question)?.now.answer.as_deref().cloned()
    }

    /// Records that a change was sent to the node to be saved.
    pub fn note_sent(&mut self, workspace: WorkspaceId, edits: &[Edit]) {
        // Earlier steps hold the erased words, and would write them again.
        if edits.iter().any(|it| {
            matches!(
                it,
                Edit::FreeText(
                    FreeTextEdit::Withdraw { .. }
                        | FreeTextEdit::Erase(_)
                        | FreeTextEdit::EraseNotes(_)
                )
            )
        }) {
            self.undo_steps.retain(|it| it.workspace != workspace);
            self.redo_steps.retain(|it| it.workspace != workspace);
        }
        self.pending_edits.push_back(PendingEdit { workspace, edits: edits.to_vec() });
    }

    /// Records that the node has saved or refused the oldest pending change.
    pub fn handle_reply(&mut self) {
        if self.pending_edits.pop_front().is_some() {
            self.completed = self.completed.saturating_add(1);
        }
    }

    /// Postpones an undo or redo if changes are still being saved, and returns whether it did.
    /// [`Self::next_ready`] returns the request once they are saved.
    pub fn postpone_if_saving(&mut self, direction: UndoDirection) -> bool {
        let is_saving = !self.pending_edits.is_empty();
        if is_saving {
            self.waiting.push_back((direction, self.sent_count()));
        }
        is_saving
    }

    /// Returns the next undo or redo that no longer has to wait.
    pub fn next_ready(&mut self) -> Option<UndoDirection> {
        let (_, required) = self.waiting.front()?;
        if *required > self.completed {
            return None;
        }
        self.waiting.pop_front().map(|(direction, _)| direction)
    }

    /// Makes the waiting requests wait for all changes that are pending now. To be called after an
    /// undo or redo was sent: it is a change, too, and the next request has to follow it.
    pub fn extend_wait(&mut self) {
        let sent = self.sent_count();
        self.waiting.iter_mut().for_each(|(_, required)| *required = sent);
    }

    fn sent_count(&self) -> usize {
        self.completed.saturating_add(self.pending_edits.len())
    }

    /// Records the step that undoes a new change. Nothing can be redone after it.
    pub fn record_edit(&mut self, step: UndoStep) {
        self.redo_steps.retain(|it| it.workspace != step.workspace);
        push_step(&mut self.undo_steps, step);
    }

    /// Records the step that reverts an undo or a redo.
    pub fn record_reversal(&mut self, taken: UndoDirection, step: UndoStep) {
        match taken {
            UndoDirection::Undo => push_step(&mut self.redo_steps, step),
            UndoDirection::Redo => push_step(&mut self.undo_steps, step),
        }
    }

    /// Removes and returns the step that Undo or Redo takes in `workspace`.
    pub fn pop(&mut self, direction: UndoDirection, workspace: WorkspaceId) -> Option<UndoStep> {
        let steps = match direction {
            UndoDirection::Undo => &mut self.undo_steps,
            UndoDirection::Redo => &mut self.redo_steps,
        };
        steps.remove(steps.iter().rposition(|it| it.workspace == workspace)?)
    }

    /// Returns the step that Undo or Redo would take in `workspace`.
    pub fn next(&self, direction: UndoDirection, workspace: WorkspaceId) -> Option<&UndoStep> {
        let steps = match direction {
            UndoDirection::Undo => &self.undo_steps,
            UndoDirection::Redo => &self.redo_steps,
        };
        steps.iter().rfind(|it| it.workspace == workspace)
    }

    /// Drops postponed undo and redo requests, because another workspace is shown.
    pub fn cancel_waiting(&mut self) {
        self.waiting.clear();
    }
}

/// The answers that an edit writes.
#[derive(Debug, Clone, Copy)]
pub struct WrittenAnswers<'a> {
    /// The guest who gave the answers, if they are a guest's.
    pub guest: Option<MemberId>,
    /// The review concerned.
    pub review: ReviewId,
    /// Questions with their new answers.
    pub answers: &'a [(NodeId, Option<Answer>)],
}

fn answers_subject(workspace: &Workspace, changed: &WrittenAnswers<'_>) -> UndoSubject {
    let n = changed.answers.len();
    match changed.guest.and_then(|it| workspace.members.get(&it)) {
        Some(guest) => UndoSubject::GuestAnswers(guest.name.clone(), n),
        None => UndoSubject::Answers(n),
    }
}

/// Returns the answers that `edit` writes, if it writes any.
pub fn written_answers(edit: &Edit) -> Option<WrittenAnswers<'_>> {
    if let Edit::Answer { review, answers } = edit {
        Some(WrittenAnswers { guest: None, review: *review, answers })
    } else if let Edit::Guest(GuestEdit::Answer { guest, review, answers, .. }) = edit {
        Some(WrittenAnswers { guest: Some(*guest), review: *review, answers })
    } else {
        None
    }
}

/// Returns the edit that undoes a correction of a name, a due date or a review.
fn undo_correction(workspace: &Workspace, edit: &Edit) -> Option<(Edit, UndoSubject)> {
    if let Edit::Rename { of, to } = edit {
        let before = workspace.name_of(*of)?.to_owned();
        Some((Edit::Rename { of: *of, to: before }, UndoSubject::Name(to.trim().to_owned())))
    } else if let Edit::SetDue { review, .. } = edit {
        let due = workspace.reviews.get(review)?.due;
        Some((Edit::SetDue { review: *review, due }, UndoSubject::Due))
    } else if let Edit::RemoveReview(review) = edit {
        Some((Edit::RestoreReview(*review), UndoSubject::RemovedReview))
    } else if let Edit::RestoreReview(review) = edit {
        Some((Edit::RemoveReview(*review), UndoSubject::RestoredReview))
    } else {
        None
    }
}

/// Returns the subject of a change of settings.
fn settings_subject(settings: &[Setting]) -> UndoSubject {
    match settings {
        [Setting::Target { .. }] => UndoSubject::Target,
        [Setting::Baselines(_)]
        | [Setting::Judgement { key: JudgementKey::LeftOut(_), .. }, ..] => UndoSubject::Baseline,
        [Setting::Fact { .. }] => UndoSubject::Fact,
        many => UndoSubject::Settings(many.len()),
    }
}

/// Returns the current agreed answers to the questions of `agreed`.
fn current_agreements(
    dossier: &DossierView,
    agreed: &[(NodeId, Option<Agreement>)],
) -> Vec<(NodeId, Option<Agreement>)> {
    let before = agreed.iter().map(|(question, _)| {
        let agreement = dossier.agreed.get(question).and_then(|it| it.first());
        (question.clone(), agreement.map(|(it, _, _)| it.clone()))
    });
    before.collect()
}

/// Returns the current values of `settings`, and the subject of the change.
fn undo_settings(
    current: Option<&ReviewSettings>,
    settings: &[Setting],
) -> (Vec<Setting>, UndoSubject) {
    let none = ReviewSettings::default();
    let current = current.unwrap_or(&none);
    let restored: Vec<Setting> =
        settings.iter().map(|it| current.restoring_setting(&it.key())).collect();
    let subject = settings_subject(&restored);
    (restored, subject)
}

/// Returns the entries that undo `entries`, and the subject of the change. They restore the current
/// value of each field, and remove each action that `entries` create.
fn undo_plan(
    plan: Option<&Arc<ActionPlan>>,
    entries: &[(ActionId, ActionEntry)],
) -> (Vec<(ActionId, ActionEntry)>, UndoSubject) {
    let action = |id: &ActionId| plan.and_then(|it| it.actions.get(id));
    let mut new_actions = 0_usize;
    let restored = entries.iter().filter_map(|(id, it)| match action(id) {
        Some(action) => Some((*id, action.current_entry(it.field()))),
        None if it.field() == ActionField::Title => {
            new_actions = new_actions.saturating_add(1);
            Some((*id, ActionEntry::Removed))
        }
        None => None,
    });
    let restored: Vec<(ActionId, ActionEntry)> = restored.collect();
    let subject = match (new_actions, entries) {
        (0, [(_, one)]) => UndoSubject::Field(one.field()),
        (0, _) => UndoSubject::Plan,
        (n, _) => UndoSubject::Actions(n),
    };
    (restored, subject)
}

fn push_step(steps: &mut VecDeque<UndoStep>, step: UndoStep) {
    if steps.len() >= MAX_STEPS {
        steps.pop_front();
    }
    steps.push_back(step);
}

/// Returns `edit` with additions and removals swapped.
fn reverse_edit(edit: &Edit) -> Option<Edit> {
    if let Edit::Assign { review, member, add, remove } = edit {
        let (add, remove) = (remove.clone(), add.clone());
        Some(Edit::Assign { review: *review, member: *member, add, remove })
    } else if let Edit::AskToSign { review, add, remove } = edit {
        let (add, remove) = (remove.clone(), add.clone());
        Some(Edit::AskToSign { review: *review, add, remove })
    } else if let Edit::Guest(GuestEdit::Add { name, dimensions }) = edit {
        Some(Edit::Guest(GuestEdit::Remove { name: name.clone(), dimensions: dimensions.clone() }))
    } else if let Edit::Guest(GuestEdit::Remove { name, dimensions }) = edit {
        Some(Edit::Guest(GuestEdit::Add { name: name.clone(), dimensions: dimensions.clone() }))
    } else {
        None
    }
}

#[cfg(test)]
mod tests;
