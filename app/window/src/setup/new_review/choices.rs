//! The choices of New review: framework, assessment, questions, due date and visibility of answers.

use egui::Ui;
use muster_core::text::{advice::Advice, i18n::tr, labels};
use muster_model::{control::op::Secrecy, review::ReviewedAssessment, snapshot::Workspace};
use muster_system::local_time;

use super::{
    FIELD_WIDTH, NewReviewState,
    data::{
        NewReviewForm, NewReviewPage, ReviewSubject,
        migration::{MigrationPreview, migration_key},
    },
    migration,
};
use crate::{
    page::{PageContext, day_field},
    route::Route,
    setup::{PageState, frameworks::import},
    theme,
    widgets::{Button, feedback, field, layout, picker, section},
};

/// Draws everything that is behind “More”.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    page: &NewReviewPage,
) {
    section(ui, tr!("new-review-framework"), |ui| draw_frameworks(ui, cx, workspace, page));
    let state = &mut cx.page_state.new_review;
    section(ui, tr!("new-review-what"), |ui| draw_subjects(ui, state, workspace, page));
    let form = state.form(workspace);
    ui.scope(|ui| {
        ui.set_max_width(FIELD_WIDTH);
        let today = local_time::local_day(cx.now);
        day_field::draw_field(ui, tr!("correct-due"), &mut form.due, today);
    });
    section(ui, tr!("new-review-who-sees"), |ui| {
        for it in [Secrecy::Blind, Secrecy::Open] {
            let is_chosen = page.intent.secrecy == it;
            if picker::option(ui, labels::secrecy(it), labels::secrecy_means(it), is_chosen) {
                form.secrecy = Some(it);
            }
        }
    });
}

/// Draws the likely frameworks, or all on request, and the sets of questions of the chosen one.
pub(super) fn draw_frameworks(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    page: &NewReviewPage,
) {
    let state = &mut cx.page_state.new_review;
    let lists_all = state.lists_frameworks;
    for choice in page.frameworks.iter().filter(|it| lists_all || it.is_shortlisted) {
        let hash = choice.framework.hash();
        let is_chosen = hash == page.framework.hash();
        let about = if is_chosen { choice.describe_fully() } else { choice.facts.clone() };
        let card =
            layout::keyed(ui, hash, |ui| picker::option_card(ui, &choice.title, &about, is_chosen));
        state.lists_frameworks &= !card.inner;
        if card.inner && !is_chosen {
            state.form(workspace).choose_framework(&choice.framework);
        }
    }
    if lists_all {
        let problems = cx.shared.packs.problems().iter();
        feedback::warnings(ui, problems.map(|it| Advice::new(it, tr!("frameworks-others-fine"))));
    }
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::XL;
        if !lists_all {
            cx.page_state.new_review.lists_frameworks =
                Button::link(tr!("new-review-other-framework")).ui(ui).clicked();
        } else if Button::link(tr!("frameworks-import"))
            .why_not(import::why_not(cx))
            .ui(ui)
            .clicked()
        {
            cx.route(Route::ImportFramework);
        }
        if Button::link(tr!("frameworks-look")).ui(ui).clicked() {
            cx.page_state.frameworks.show_questions(&page.framework);
        }
    });
    draw_question_sets(ui, cx.page_state.new_review.form(workspace), page);
}

fn draw_question_sets(ui: &mut Ui, form: &mut NewReviewForm, page: &NewReviewPage) {
    ui.horizontal_wrapped(|ui| {
        for it in &page.question_sets {
            let label = format!("{} · {}", it.title, it.question_count);
            if picker::chip(ui, None, &label, "", it.baselines == page.baselines).clicked() {
                form.baselines = Some(it.baselines.clone());
            }
        }
    });
}

/// Draws the assessments to choose from, with the preview of a migration or the names of a new one.
fn draw_subjects(
    ui: &mut Ui,
    state: &mut NewReviewState,
    workspace: &Workspace,
    page: &NewReviewPage,
) {
    if page.subjects.len() > 1 {
        for it in &page.subjects {
            if picker::option(ui, &it.title, &it.facts, it.subject == page.subject) {
                state.form(workspace).subject = Some(it.subject);
            }
        }
    }
    if let ReviewedAssessment::Migrated(migrate) = &page.intent.assessment
        && let Some(assessment) = workspace.assessments.get(&migrate.from)
    {
        let key = migration_key(workspace, assessment, &migrate.to);
        if state.migration.as_ref().is_none_or(|(known, _)| *known != key) {
            state.migration =
                MigrationPreview::new(workspace, assessment, &migrate.to).map(|it| (key, it));
        }
        if let Some((_, preview)) = &state.migration {
            migration::ui(ui, preview);
        }
    }
    if page.subject == ReviewSubject::New {
        let form = state.form(workspace);
        ui.columns_const(|[left, right]| {
            field::field(left, tr!("new-review-name"), &page.default_name, &mut form.name);
            let hint = tr!("new-review-scope-hint");
            field::field(right, tr!("new-review-scope"), hint, &mut form.scope);
        });
    }
}
