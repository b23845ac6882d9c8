//! Dialogs that correct names and due dates, and correct or replace a review.

pub mod data;
mod remedies;

use egui::Ui;
use muster_base::{
    ids::{FrameworkHash, MemberId, ReviewId, WorkspaceId},
    names::is_same_name,
};
use muster_core::{
    text::{i18n::tr, refusal},
    use_case::{Prepared, Saved},
};
use muster_model::{
    control::{Assessment, op::RenameTarget},
    review::{ClearAnswers, CorrectReview},
    rights::{
        Permission,
        refusal::{NamedItem, Refusal},
    },
};
use muster_system::local_time;

use super::page_states::ShellContext;
use crate::{
    page::{cautions, day_field},
    route::{Remedy, Route},
    task::Task,
    theme,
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
    /// Asks for the reason of a new version.
    NewVersion(CorrectReview),
    /// Asks for another framework.
    Framework(ReviewId, Option<FrameworkHash>),
    /// Waits until this review is written, or else a new one, and then shows it.
    Showing(Task<Saved>, Option<ReviewId>),
}

/// Action of a button.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CorrectionAction {
    Save,
    Cancel,
    Remedy(Remedy),
}

/// Opens the dialog that corrects `name`.
pub fn open_name_dialog(
    cx: &mut ShellContext<'_>,
    workspace: WorkspaceId,
    target: RenameTarget,
    name: &str,
) {
    cx.page_state.correct = CorrectionDialog::Name(workspace, NameForm::new(target, name));
}

/// Opens the dialog that corrects the review shown.
pub fn open_review_dialog(cx: &mut ShellContext<'_>) {
    let today = local_time::local_day(cx.now);
    let form = cx.workspace().zip(cx.review());
    let form = form.and_then(|(it, review)| ReviewForm::new(it, review, today));
    if let Some(form) = form {
        cx.page_state.correct = CorrectionDialog::Review(Box::new(form));
    }
}

/// Draws the dialog that is open, if one is.
pub fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    cx.page_state.correct = match std::mem::take(&mut cx.page_state.correct) {
        CorrectionDialog::Closed => CorrectionDialog::Closed,
        CorrectionDialog::Name(workspace, form) => draw_name_dialog(ui, cx, workspace, form),
        CorrectionDialog::Review(form) => draw_review_dialog(ui, cx, form),
        CorrectionDialog::NewVersion(intent) => remedies::draw_version_dialog(ui, cx, intent),
        CorrectionDialog::Framework(id, chosen) => {
            remedies::draw_framework_dialog(ui, cx, id, chosen)
        }
        CorrectionDialog::Showing(task, review) => remedies::show_when_written(cx, task, review),
    };
}

fn draw_name_dialog(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    id: WorkspaceId,
    mut form: NameForm,
) -> CorrectionDialog {
    if !cx.node_state.workspaces.contains_key(&id) {
        return CorrectionDialog::Closed;
    }
    let title = match form.target {
        RenameTarget::Workspace => tr!("correct-workspace"),
        RenameTarget::Member(_) => tr!("correct-member"),
        RenameTarget::Device(_) => tr!("correct-device"),
        RenameTarget::Assessment(_) | RenameTarget::Scope(_) | RenameTarget::Review(_) => {
            tr!("correct-review")
        }
    };
    // An intent sees only one workspace, so the names of the other workspaces are checked here, as
    // the node does.
    let mut others = cx.node_state.workspaces.values().filter(|it| it.workspace.id != id);
    let is_taken = form.target == RenameTarget::Workspace
        && others.any(|it| is_same_name(&it.workspace.name, &form.typed));
    let mut prepared = Ok(Prepared::default());
    let result = dialog::show(ui, title, 440.0, |ui| {
        dialog::head(ui, title, "");
        field::field(ui, tr!("correct-name"), "", &mut form.typed);
        if is_taken {
            prepared =
                Err(refusal::headline(&Refusal::name_taken(NamedItem::Workspace, &form.typed)));
        } else if let Some(rename) = form.rename() {
            prepared = cx.prepare_in(id, &rename);
        }
        let problem = prepared.as_ref().err().map(String::as_str);
        text::optional(ui, text::small, problem.unwrap_or_default());
        save_or_cancel(ui, cx.read_only().or(problem))
    });
    if result == DialogResult::Open {
        return CorrectionDialog::Name(id, form);
    }
    if let (DialogResult::With(CorrectionAction::Save), Ok(prepared)) = (result, prepared)
        && !prepared.is_empty()
    {
        remember_names(cx, &form);
        cx.run(prepared);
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
    let is_saved = dialog::confirm(ui, Button::primary(tr!("files-save")).why_not(why_not))?;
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
    let title = tr!("correct-review");
    let mut prepared = Ok(Prepared::default());
    let result = dialog::show(ui, title, 480.0, |ui| {
        dialog::head(ui, title, "");
        field::field(ui, tr!("correct-title"), "", &mut form.title.typed);
        if may_set_due {
            day_field::draw_field(ui, tr!("correct-due"), &mut form.due, form.today);
        }
        let is_named = |it: &Assessment| it.title != tr!("new-review-name-hint");
        if workspace.assessments.values().any(is_named) || workspace.latest_assessments().len() > 1
        {
            field::field(ui, tr!("correct-site"), "", &mut form.assessment.typed);
        }
        field::field(ui, tr!("correct-scope"), "", &mut form.scope.typed);
        let corrections = form.corrections().ok_or_else(|| tr!("correct-due-wrong").to_owned());
        prepared = corrections.and_then(|it| cx.prepare(&it));
        if let Ok(prepared) = &prepared {
            cautions::draw_lines(ui, workspace, prepared.cautions());
        }
        let problem = prepared.as_ref().err().map(String::as_str);
        text::optional(ui, text::small, problem.unwrap_or_default());
        let remedy = draw_remedies(ui, cx, review.id);
        save_or_cancel(ui, problem).or(remedy.map(CorrectionAction::Remedy))
    });
    match result {
        DialogResult::Open => CorrectionDialog::Review(form),
        DialogResult::With(CorrectionAction::Remedy(remedy)) => {
            cx.route(Route::Remedy(remedy, form.review));
            CorrectionDialog::Closed
        }
        DialogResult::With(CorrectionAction::Save) => {
            cx.run(prepared.unwrap_or_default());
            CorrectionDialog::Closed
        }
        DialogResult::With(CorrectionAction::Cancel) | DialogResult::Dismissed => {
            CorrectionDialog::Closed
        }
    }
}

/// Draws links to the larger changes of `review` that the user may make. Returns the one that was
/// pressed.
fn draw_remedies(ui: &mut Ui, cx: &ShellContext<'_>, review: ReviewId) -> Option<Remedy> {
    let mut pressed = None;
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::XL;
        for (remedy, label, permission) in [
            (
                Remedy::ChangeFramework,
                tr!("correct-framework"),
                Permission::ChangeFramework(review),
            ),
            (Remedy::EraseNotes, tr!("notes-erase-review"), Permission::EraseNotes(review)),
        ] {
            if cx.why_not(permission).is_none() && Button::link(label).ui(ui).clicked() {
                pressed = Some(remedy);
            }
        }
    });
    pressed
}

/// Withdraws all answers of `member` in the review shown.
pub fn clear_answers(cx: &mut ShellContext<'_>, member: MemberId) {
    let Some(shown) = cx.shown() else { return };
    let guest = (shown.workspace.me != Some(member)).then_some(member);
    cx.apply_undoable(&ClearAnswers { review: shown.review.id, guest }, tr!("correct-cleared"), "");
}
