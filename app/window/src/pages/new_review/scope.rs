//! Second step of New review: the assessment that the review belongs to, its questions, and the title of the review.

use egui::Ui;
use muster_model::workspace::Workspace;
use muster_view::text::i18n::tr;

use super::{
    NewReviewDraft,
    data::{AssessmentChoice, NewReviewForm, NewReviewPage, QuestionSelection, ReviewSubject},
    draw_radio, migration,
};
use crate::widgets::{ToggleState, field, layout::section, text};

/// Draws the step.
pub(super) fn ui(
    ui: &mut Ui,
    workspace: &Workspace,
    draft: &mut NewReviewDraft,
    page: &NewReviewPage,
) {
    let NewReviewDraft { form, shows_all_changes, .. } = draft;
    let mut frameworks = page.frameworks.iter().map(|it| &it.framework);
    let Some(framework) = frameworks.find(|it| Some(it.hash()) == form.framework) else { return };
    section(
        ui,
        tr!("new-review-what"),
        |_| {},
        |ui| {
            for assessment in &page.assessments {
                let subject = ReviewSubject::Existing(assessment.id);
                if draw_assessment(ui, assessment, form.subject == Some(subject)) {
                    form.choose_subject(workspace, subject, framework);
                }
            }
            if let Some(subject) = draw_migrations(ui, form, shows_all_changes, page) {
                form.choose_subject(workspace, subject, framework);
            }
            let is_new = form.subject == Some(ReviewSubject::New);
            if !page.assessments.is_empty() || !page.migratable.is_empty() {
                let name = tr!("new-review-new-long");
                let pressed = draw_radio(ui, name, is_new, |ui| {
                    text::strong(ui, tr!("new-review-new"));
                    text::small(ui, tr!("new-review-new-about"));
                });
                if pressed {
                    form.choose_subject(workspace, ReviewSubject::New, framework);
                }
            }
            if is_new {
                draw_name_fields(ui, form);
            }
        },
    );
    if !page.question_sets.is_empty() {
        draw_question_sets(ui, form, &page.question_sets);
    }
    section(
        ui,
        tr!("new-review-this-review"),
        |_| {},
        |ui| {
            ui.scope(|ui| {
                ui.set_max_width(320.0);
                field::field(ui, tr!("new-review-review-title"), &page.title_hint, &mut form.title);
            });
        },
    );
}

/// Draws the assessments that can be migrated to the chosen framework, with a preview for the selected one. Returns the
/// one that was pressed.
fn draw_migrations(
    ui: &mut Ui,
    form: &NewReviewForm,
    show_all: &mut bool,
    page: &NewReviewPage,
) -> Option<ReviewSubject> {
    let mut pressed = None;
    for assessment in &page.migratable {
        let subject = Some(ReviewSubject::Migrated(assessment.id));
        if draw_assessment(ui, assessment, form.subject == subject) {
            pressed = subject;
        }
        if form.subject == subject
            && let Some((_, preview)) = &form.migration
        {
            migration::ui(ui, preview, show_all);
        }
    }
    pressed
}

/// Draws an assessment to choose. Returns whether it was pressed.
fn draw_assessment(ui: &mut Ui, assessment: &AssessmentChoice, on: impl Into<ToggleState>) -> bool {
    draw_radio(ui, &format!("{}: {}", assessment.title, assessment.facts), on, |ui| {
        text::strong(ui, &assessment.title);
        text::small(ui, &assessment.facts);
    })
}

/// Draws the sets of questions to choose from.
fn draw_question_sets(ui: &mut Ui, form: &mut NewReviewForm, choices: &[QuestionSelection]) {
    section(
        ui,
        tr!("new-review-questions"),
        |_| {},
        |ui| {
            for choice in choices {
                let name = format!("{}: {}", choice.title, choice.question_count);
                let pressed = draw_radio(ui, &name, form.baseline == choice.baseline, |ui| {
                    text::strong(ui, &choice.title);
                    text::small(ui, &choice.question_count);
                });
                if pressed {
                    form.baseline.clone_from(&choice.baseline);
                }
            }
        },
    );
}

/// Draws the fields for name and scope of a new assessment.
fn draw_name_fields(ui: &mut Ui, form: &mut NewReviewForm) {
    ui.columns(2, |columns| {
        if let [left, right] = columns {
            let hint = tr!("new-review-name-hint");
            field::field(left, tr!("new-review-name"), hint, &mut form.name);
            let hint = tr!("new-review-scope-hint");
            field::field(right, tr!("new-review-scope"), hint, &mut form.scope);
        }
    });
    text::small(ui, tr!("new-review-scope-about"));
}
