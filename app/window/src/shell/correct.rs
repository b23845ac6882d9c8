//! Dialogs that correct names and due dates, correct, replace or remove a review, or clear all answers of a member.

pub mod data;
mod remedies;

use egui::Ui;
use muster_model::{
    control::op::RenameTarget,
    ids::{FrameworkHash, MemberId, ReviewId, WorkspaceId},
    intent::{ClearAnswers, CorrectReview, EditPlan, EraseNotes, RemoveReview},
    names::is_same_name,
    refusal::{NamedItem, Refusal},
    rights::Permission,
};
use muster_sync::node::command::Committed;
use muster_system::local_time;
use muster_view::text::{i18n::tr, refusal};

use super::drafts::ShellContext;
use crate::{
    command::{Effect, WindowCommand},
    page::{cautions, day_field},
    task::Task,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, text,
    },
};
use data::{NameForm, ReviewForm};

pub(super) use remedies::begin_remedy;

/// The dialog that is open, if one is.
#[derive(Debug, Default)]
pub enum CorrectionDialog {
    #[default]
    Closed,
    /// Corrects one name in a workspace.
    Name(WorkspaceId, NameForm),
    /// Corrects title, due date and scope of a review.
    Review(Box<ReviewForm>),
    /// Asks before a review is removed.
    Remove(ReviewId),
    /// Asks before the notes of a review are erased.
    EraseNotes(ReviewId),
    /// Asks for the reason of a new revision.
    Revise(CorrectReview),
    /// Asks for another framework.
    Framework(ReviewId, Option<FrameworkHash>),
    /// Waits until this review is written, or else a new one, and then shows it.
    Showing(Task<Committed>, Option<ReviewId>),
    /// Asks before all answers of a member in a review are cleared.
    Clear(ReviewId, MemberId),
}

/// Action of a button.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CorrectionAction {
    Save,
    Cancel,
    Remove,
}

/// Opens the dialog that corrects `name`.
pub fn open_name_dialog(
    cx: &mut ShellContext<'_>,
    workspace: WorkspaceId,
    target: RenameTarget,
    name: &str,
) {
    cx.drafts.correct = CorrectionDialog::Name(workspace, NameForm::new(target, name));
}

/// Opens the dialog that corrects the review shown.
pub fn open_review_dialog(cx: &mut ShellContext<'_>) {
    let today = local_time::local_day(cx.now);
    let form = cx.workspace().zip(cx.review());
    let form = form.and_then(|(it, review)| ReviewForm::new(it, review, today));
    if let Some(form) = form {
        cx.drafts.correct = CorrectionDialog::Review(Box::new(form));
    }
}

/// Draws the dialog that is open, if one is.
pub fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    cx.drafts.correct = match std::mem::take(&mut cx.drafts.correct) {
        CorrectionDialog::Closed => CorrectionDialog::Closed,
        CorrectionDialog::Name(workspace, form) => draw_name_dialog(ui, cx, workspace, form),
        CorrectionDialog::Review(form) => draw_review_dialog(ui, cx, form),
        CorrectionDialog::Remove(id) => draw_removal_dialog(ui, cx, id),
        CorrectionDialog::EraseNotes(id) => draw_erasure_dialog(ui, cx, id),
        CorrectionDialog::Revise(intent) => remedies::draw_revision_dialog(ui, cx, intent),
        CorrectionDialog::Framework(id, chosen) => {
            remedies::draw_framework_dialog(ui, cx, id, chosen)
        }
        CorrectionDialog::Showing(task, review) => remedies::show_when_written(cx, task, review),
        CorrectionDialog::Clear(id, member) => draw_clearing_dialog(ui, cx, id, member),
    };
}

fn draw_name_dialog(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    id: WorkspaceId,
    mut form: NameForm,
) -> CorrectionDialog {
    let Some(synced) = cx.node_state.workspaces.get(&id) else { return CorrectionDialog::Closed };
    let title = match form.target {
        RenameTarget::Workspace => tr!("correct-workspace"),
        RenameTarget::Member(_) => tr!("correct-member"),
        RenameTarget::Device(_) => tr!("correct-device"),
        RenameTarget::Assessment(_) | RenameTarget::Scope(_) | RenameTarget::Review(_) => {
            tr!("correct-review")
        }
    };
    // An intent sees only one workspace, so the names of the other workspaces are checked here, as the node does.
    let mut others = cx.node_state.workspaces.values().filter(|it| it.workspace.id != id);
    let is_taken = form.target == RenameTarget::Workspace
        && others.any(|it| is_same_name(&it.workspace.name, &form.typed));
    let mut plan = Ok(EditPlan::default());
    let result = dialog::show(ui, title, 440.0, |ui| {
        dialog::head(ui, title, "");
        field::field(ui, tr!("correct-name"), "", &mut form.typed);
        if is_taken {
            plan = Err(refusal::headline(&Refusal::name_taken(NamedItem::Workspace, &form.typed)));
        } else if let Some(rename) = form.rename() {
            plan = cx.plan_in(&synced.workspace, &rename);
        }
        let problem = plan.as_ref().err().map(String::as_str);
        text::small(ui, problem.unwrap_or(tr!("correct-means")));
        save_or_cancel(ui, cx.read_only().or(problem))
    });
    if result == DialogResult::Open {
        return CorrectionDialog::Name(id, form);
    }
    if let (DialogResult::With(CorrectionAction::Save), Ok(plan)) = (result, plan)
        && !plan.is_empty()
    {
        remember_names(cx, &form);
        if cx.state.workspace == Some(id) {
            cx.commit_confirmed(plan);
        } else {
            cx.push_effect(Effect::CommitIn(id, plan));
        }
    }
    CorrectionDialog::Closed
}

/// Remembers a corrected name of the user or this device, to suggest it in the next workspace.
fn remember_names(cx: &mut ShellContext<'_>, form: &NameForm) {
    let (Some(workspace), to, settings) = (cx.workspace(), form.typed.trim(), &cx.state.settings)
    else {
        return;
    };
    if workspace.me.map(RenameTarget::Member) == Some(form.target) {
        cx.remember_names(to, &settings.device);
    } else if form.target == RenameTarget::Device(workspace.device) {
        cx.remember_names(&settings.me, to);
    }
}

/// Draws the buttons “Cancel” and “Save”.
fn save_or_cancel(ui: &mut Ui, why_not: Option<&str>) -> Option<CorrectionAction> {
    let is_saved = dialog::confirm(ui, Button::primary(tr!("correct-save")).why_not(why_not))?;
    Some(if is_saved { CorrectionAction::Save } else { CorrectionAction::Cancel })
}

fn draw_review_dialog(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    mut form: Box<ReviewForm>,
) -> CorrectionDialog {
    let Some(workspace) = cx.workspace() else { return CorrectionDialog::Closed };
    let Some(review) = workspace.reviews.get(&form.review) else { return CorrectionDialog::Closed };
    let may_set_due = cx.why_not(Permission::SetDue(review.id)).is_none();
    let (title, mut plan) = (tr!("correct-review"), Ok(EditPlan::default()));
    let result = dialog::show(ui, title, 480.0, |ui| {
        dialog::head(ui, title, "");
        field::field(ui, tr!("correct-title"), "", &mut form.title.typed);
        if may_set_due {
            day_field::draw_field(ui, tr!("correct-due"), &mut form.due, form.today);
        }
        ui.add_space(theme::S);
        text::strong(ui, tr!("correct-assessment"));
        let label = tr!("correct-assessment-title");
        field::field(ui, label, "", &mut form.assessment.typed);
        field::field(ui, tr!("correct-scope"), "", &mut form.scope.typed);
        let corrections = form.corrections().ok_or_else(|| tr!("correct-due-wrong").to_owned());
        plan = corrections.and_then(|it| cx.plan(&it));
        if let Ok(plan) = &plan {
            cautions::draw_lines(ui, workspace, plan.cautions());
        }
        let problem = plan.as_ref().err().map(String::as_str);
        text::small(ui, problem.unwrap_or(tr!("correct-means")));
        let remove = Button::danger(tr!("correct-remove")).icon(icon::TRASH_2).ui(ui).clicked();
        let choice = save_or_cancel(ui, problem);
        if remove { Some(CorrectionAction::Remove) } else { choice }
    });
    match result {
        DialogResult::Open => CorrectionDialog::Review(form),
        DialogResult::With(CorrectionAction::Remove) => CorrectionDialog::Remove(form.review),
        DialogResult::With(CorrectionAction::Save) => {
            cx.commit_confirmed(plan.unwrap_or_default());
            CorrectionDialog::Closed
        }
        DialogResult::With(CorrectionAction::Cancel) | DialogResult::Dismissed => {
            CorrectionDialog::Closed
        }
    }
}

fn draw_removal_dialog(ui: &mut Ui, cx: &mut ShellContext<'_>, id: ReviewId) -> CorrectionDialog {
    let Some(review) = cx.workspace().and_then(|it| it.reviews.get(&id)) else {
        return CorrectionDialog::Closed;
    };
    let texts = [
        &tr!("correct-remove-title", title = &review.title),
        &tr!("correct-remove-means", keys = WindowCommand::Undo.label().shortcut()),
        tr!("correct-remove-now"),
    ];
    let stays_open = cautions::confirm(ui, cx, texts, &RemoveReview { review: id });
    if stays_open { CorrectionDialog::Remove(id) } else { CorrectionDialog::Closed }
}

fn draw_erasure_dialog(ui: &mut Ui, cx: &mut ShellContext<'_>, id: ReviewId) -> CorrectionDialog {
    let texts = [
        tr!("notes-erase-review-title"),
        tr!("notes-erase-review-means"),
        tr!("notes-erase-button"),
    ];
    let stays_open = cautions::confirm(ui, cx, texts, &EraseNotes(id));
    if stays_open { CorrectionDialog::EraseNotes(id) } else { CorrectionDialog::Closed }
}

/// Opens the dialog that clears all answers of `member` in the review shown.
pub fn open_clearing_dialog(cx: &mut ShellContext<'_>, member: MemberId) {
    if let Some(review) = cx.review() {
        cx.drafts.correct = CorrectionDialog::Clear(review.id, member);
    }
}

fn draw_clearing_dialog(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    review: ReviewId,
    member: MemberId,
) -> CorrectionDialog {
    let Some(workspace) = cx.workspace() else { return CorrectionDialog::Closed };
    let guest = (workspace.me != Some(member)).then_some(member);
    let texts = [tr!("correct-clear-title"), "", tr!("correct-clear-now")];
    let stays_open = cautions::confirm(ui, cx, texts, &ClearAnswers { review, guest });
    if stays_open { CorrectionDialog::Clear(review, member) } else { CorrectionDialog::Closed }
}
