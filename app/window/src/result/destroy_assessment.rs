//! Section of Result that destroys a finished assessment on every device, after an export, and lists destroyed ones.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use egui::Ui;
use muster_model::{
    control::fold::{DestroyedAssessment, SignatureRecord},
    ids::AssessmentId,
    rights::Permission,
    workspace::{Assessment, ReviewState, Workspace},
};
use muster_report::destroy::{AssessmentDestroyed, Destroy};
use muster_system::local_time;
use muster_view::{
    text::{i18n::tr, labels},
    use_case::Outcome,
};

use super::Drafts;
use crate::{
    bridge::requests::Progress,
    files,
    page::{PageContext, cautions},
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card,
        dialog::{self, DialogResult},
        feedback, field,
        layout::section,
        text,
    },
};

/// The dialog that destroys an assessment, while it is open.
#[derive(Debug, Default)]
pub struct DestroyDraft {
    dialog: Option<DestroyDialog>,
}

/// Input in the dialog.
#[derive(Debug)]
struct DestroyDialog {
    assessment: AssessmentId,
    /// Title of the assessment, typed by the user to confirm.
    typed_title: String,
    /// Folder for the final export.
    folder: String,
    /// Whether the assessment is destroyed without an export.
    skips_export: bool,
    /// The file dialog that chooses the folder, while it is open.
    choosing: Task<String, String>,
    /// The export, and the destruction after it.
    export: Task<Outcome<AssessmentDestroyed>>,
    /// The file that is being written.
    progress: Progress,
}

impl DestroyDialog {
    fn new(assessment: AssessmentId) -> Self {
        Self {
            assessment,
            typed_title: String::new(),
            folder: String::new(),
            skips_export: false,
            choosing: Task::Idle,
            export: Task::Idle,
            progress: Progress::default(),
        }
    }

    fn to_case(&self, ctx: egui::Context, workspace: Arc<Workspace>) -> Destroy {
        let progress = self.progress.clone();
        let on_written = Box::new(move |path: &Path| {
            progress.report(path.display().to_string());
            ctx.request_repaint();
        });
        let export = (!self.skips_export).then(|| PathBuf::from(self.folder.trim()));
        Destroy { workspace, assessment: self.assessment, export, on_written }
    }

    /// Returns the reason why the assessment called `title` can't be destroyed yet, if there is one.
    fn why_not(&self, title: &str) -> Option<&'static str> {
        if self.export.is_running() {
            Some(tr!("destroyed-underway"))
        } else if !self.skips_export && self.folder.trim().is_empty() {
            Some(tr!("destroyed-where-first"))
        } else if self.typed_title.trim() != title {
            Some(tr!("destroyed-type-first"))
        } else {
            None
        }
    }
}

/// Draws the section.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
    let finished: Vec<&Assessment> =
        workspace.assessments.values().filter(|it| is_finished(workspace, it)).collect();
    ui.add_space(theme::S);
    section(ui, tr!("destroyed-title"), |ui| {
        for destroyed in workspace.destroyed.values() {
            draw_destroyed_assessment(ui, workspace, destroyed);
        }
        if !finished.is_empty() {
            text::muted(ui, tr!("destroyed-what-it-does"));
        } else if !workspace.reviews.is_empty() {
            text::muted(ui, tr!("destroyed-not-yet"));
        }
        for assessment in finished {
            let why_not = cx.why_not(Permission::DestroyAssessment(assessment.id));
            let button = tr!("destroyed-button", title = &assessment.title);
            if Button::danger(&button)
                .icon(icon::TRASH_2)
                .why_not(why_not.as_deref())
                .ui(ui)
                .clicked()
            {
                cx.drafts.destroy_assessment.dialog = Some(DestroyDialog::new(assessment.id));
            }
        }
    });
    draw_dialog(ui, cx, workspace);
}

/// Returns whether the assessment has reviews, and all of them are closed.
fn is_finished(workspace: &Workspace, assessment: &Assessment) -> bool {
    let mut reviews =
        workspace.reviews.values().filter(|it| it.assessment == assessment.id).peekable();
    reviews.peek().is_some() && reviews.all(|it| it.state == ReviewState::Closed)
}

fn draw_destroyed_assessment(ui: &mut Ui, workspace: &Workspace, destroyed: &DestroyedAssessment) {
    card(ui, |ui| {
        text::strong(ui, &destroyed.assessment.title);
        let by = labels::member_label(workspace, destroyed.by).name;
        let reviews = destroyed.remaining_reviews();
        let (n, day) = (reviews.len(), labels::format_day(local_time::local_day(destroyed.at)));
        text::body(ui, &tr!("destroyed-by", who = &by, day = &day, n = n));
        for review in reviews {
            for it in &review.signed {
                let fixed = review.fixed_names.as_ref().and_then(|names| names.people.get(&it.by));
                let who = fixed.map_or_else(
                    || labels::member_label(workspace, it.by).name,
                    |it| it.name.clone(),
                );
                let day = labels::format_day(local_time::local_day(it.at));
                let signed = match signed_tier(workspace, destroyed, it) {
                    Some(tier) => tr!(
                        "destroyed-signed",
                        review = &review.title,
                        who = &who,
                        day = &day,
                        tier = tier
                    ),
                    None => tr!(
                        "destroyed-signed-untold",
                        review = &review.title,
                        who = &who,
                        day = &day
                    ),
                };
                text::small(ui, &signed);
            }
        }
    });
}

/// Returns the name of the tier in a signed result.
fn signed_tier<'a>(
    workspace: &'a Workspace,
    destroyed: &DestroyedAssessment,
    signed: &SignatureRecord,
) -> Option<&'a str> {
    let framework = workspace.frameworks.get(&destroyed.assessment.framework)?;
    labels::tier_name(framework, signed.state.tier.as_ref()?)
}

/// Draws the dialog, which asks for the folder of the export and for the title of the assessment.
fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
    let Some(mut dialog) = cx.drafts.destroy_assessment.dialog.take() else { return };
    let Some(assessment) = workspace.assessments.get(&dialog.assessment) else { return };
    let Some(synced) = cx.synced_workspace() else { return };
    if let Some(Ok(folder)) = dialog.choosing.take() {
        dialog.folder = folder;
    }
    if dialog.export.take_value().is_some() {
        return;
    }
    let ctx = ui.ctx().clone();
    let to_case = |it: &DestroyDialog| it.to_case(ctx.clone(), Arc::clone(&synced.workspace));
    let Ok(preview) = cx.preview(&to_case(&dialog)) else { return cx.cancel::<Destroy>() };
    let result = dialog::show(ui, tr!("destroyed-dialog"), 480.0, |ui| {
        let title = tr!("destroyed-dialog-title", title = &assessment.title);
        dialog::head(ui, &title, "");
        dialog::scrolled(ui, |ui| {
            cautions::draw_doubts(ui, workspace, preview.plan.cautions(), &preview.doubts);
            ui.add_enabled_ui(!dialog.export.is_running(), |ui| {
                draw_export_choice(ui, &mut dialog);
            });
        });
        field::field(ui, tr!("destroyed-dialog-type"), &assessment.title, &mut dialog.typed_title);
        feedback::failure(ui, dialog.export.error());
        if dialog.export.is_running() {
            feedback::waiting(ui, &tr!("destroyed-writing", file = dialog.progress.step()));
        }
        let destroy = Button::danger(tr!("destroyed-do"))
            .icon(icon::TRASH_2)
            .why_not(dialog.why_not(&assessment.title));
        dialog::choice(ui, Button::secondary(tr!("destroyed-keep")), destroy)
    });
    match result {
        DialogResult::Open => cx.drafts.destroy_assessment.dialog = Some(dialog),
        DialogResult::With(true) if dialog.skips_export => drop(cx.run(to_case(&dialog))),
        DialogResult::With(true) => {
            dialog.export = cx.run(to_case(&dialog));
            cx.drafts.destroy_assessment.dialog = Some(dialog);
        }
        // An export that has begun continues, but nothing is destroyed.
        DialogResult::With(false) | DialogResult::Dismissed => cx.cancel::<Destroy>(),
    }
}

/// Draws the choice of the folder for the export, or of no export.
fn draw_export_choice(ui: &mut Ui, dialog: &mut DestroyDialog) {
    text::body(ui, tr!("destroyed-first"));
    ui.add_enabled_ui(!dialog.skips_export, |ui| {
        field::field(ui, tr!("destroyed-folder"), tr!("destroyed-folder-hint"), &mut dialog.folder);
        let choose = Button::secondary(tr!("destroyed-choose")).icon(icon::FOLDER_OPEN);
        let busy = dialog.choosing.is_running().then_some(tr!("destroyed-choosing"));
        if choose.why_not(busy).ui(ui).clicked() {
            let name = |path: &Path| Ok(path.display().to_string());
            let title = tr!("destroyed-folder");
            dialog.choosing = files::open_folder_with(ui.ctx(), title, name);
        }
    });
    if let Some(skips_export) = field::tick(ui, tr!("destroyed-without"), dialog.skips_export) {
        dialog.skips_export = skips_export;
    }
}
