//! The choices of New review: framework, assessment, questions, due date and visibility of answers.

use egui::Ui;
use muster_model::{control::op::Secrecy, intent::ReviewedAssessment, workspace::Workspace};
use muster_system::local_time;
use muster_view::text::{i18n::tr, labels, screen::Screen};

use super::{
    FIELD_WIDTH, NewReviewDraft,
    data::{
        FrameworkChoice, NewReviewForm, NewReviewPage, ReviewSubject,
        migration::{MigrationPreview, migration_key},
    },
    migration,
};
use crate::{
    command::Effect,
    page::{PageContext, day_field},
    setup::Drafts,
    theme::{self, icon},
    widgets::{Button, field, layout, picker, section, status, text},
};

/// Draws everything that is behind “More”.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    workspace: &Workspace,
    page: &NewReviewPage,
) {
    section(ui, tr!("new-review-framework"), |ui| {
        if cx.drafts.new_review.lists_frameworks {
            return draw_frameworks(ui, cx, workspace, page);
        }
        let draft = &mut cx.drafts.new_review;
        for choice in page.frameworks.iter().filter(|it| it.is_shortlisted) {
            draw_framework(ui, draft.form(workspace), choice, page);
        }
        draft.lists_frameworks = Button::ghost(tr!("new-review-other-framework")).ui(ui).clicked();
    });
    let draft = &mut cx.drafts.new_review;
    section(ui, tr!("new-review-what"), |ui| draw_subjects(ui, draft, workspace, page));
    let form = draft.form(workspace);
    ui.scope(|ui| {
        ui.set_max_width(FIELD_WIDTH);
        let today = local_time::local_day(cx.now);
        day_field::draw_field(ui, tr!("new-review-due"), &mut form.due, today);
    });
    ui.add_space(theme::M);
    section(ui, tr!("new-review-who-sees"), |ui| {
        for it in [Secrecy::Blind, Secrecy::Open] {
            let is_chosen = page.intent.secrecy == it;
            if picker::option(ui, labels::secrecy(it), labels::secrecy_means(it), is_chosen) {
                form.secrecy = Some(it);
            }
        }
    });
}

/// Draws all frameworks to choose from, and the way to the page that shows their questions.
pub(super) fn draw_frameworks(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    workspace: &Workspace,
    page: &NewReviewPage,
) {
    layout::stack(ui, theme::XS, |ui| {
        for choice in &page.frameworks {
            draw_framework(ui, cx.drafts.new_review.form(workspace), choice, page);
        }
    });
    let button = Button::ghost(tr!("new-review-all-frameworks"));
    if button.hint(tr!("new-review-all-frameworks-hint")).ui(ui).clicked() {
        cx.push_effect(Effect::Go(Screen::Frameworks));
    }
}

fn draw_framework(
    ui: &mut Ui,
    form: &mut NewReviewForm,
    choice: &FrameworkChoice,
    page: &NewReviewPage,
) {
    let is_chosen = choice.framework.hash() == page.framework.hash();
    let pressed =
        picker::radio(ui, &format!("{}: {}", choice.title, choice.facts), is_chosen, |ui| {
            ui.horizontal(|ui| {
                text::strong(ui, &choice.title);
                if let Some(badge) = choice.badge {
                    status::chip(ui, icon::SPROUT, badge, theme::colors(ui).selected);
                }
                if !is_chosen {
                    text::small_line(ui, &choice.facts);
                }
            });
            if is_chosen {
                text::body(ui, &choice.purpose);
                text::small(ui, &choice.facts);
            }
        });
    if pressed && !is_chosen {
        form.choose_framework(&choice.framework);
    }
    if is_chosen && !page.question_sets.is_empty() {
        ui.horizontal_wrapped(|ui| {
            ui.add_space(theme::XL + theme::S);
            for it in &page.question_sets {
                let label = format!("{} · {}", it.title, it.question_count);
                if picker::chip(ui, None, &label, "", it.baselines == page.baselines).clicked() {
                    form.baselines = Some(it.baselines.clone());
                }
            }
        });
        ui.add_space(theme::S);
    }
}

/// Draws the assessments to choose from, with the preview of a migration or the names of a new one.
fn draw_subjects(
    ui: &mut Ui,
    draft: &mut NewReviewDraft,
    workspace: &Workspace,
    page: &NewReviewPage,
) {
    if page.subjects.len() > 1 {
        for it in &page.subjects {
            if picker::option(ui, &it.title, &it.facts, it.subject == page.subject) {
                draft.form(workspace).subject = Some(it.subject);
            }
        }
    }
    if let ReviewedAssessment::Migrated(migrate) = &page.intent.assessment
        && let Some(assessment) = workspace.assessments.get(&migrate.from)
    {
        let key = migration_key(workspace, assessment, &migrate.to);
        if draft.migration.as_ref().is_none_or(|it| it.0 != key) {
            draft.migration =
                MigrationPreview::new(workspace, assessment, &migrate.to).map(|it| (key, it));
        }
        if let Some((_, preview)) = &draft.migration {
            migration::ui(ui, preview);
        }
    }
    if page.subject == ReviewSubject::New {
        let form = draft.form(workspace);
        ui.columns_const(|[left, right]| {
            field::field(left, tr!("new-review-name"), &page.default_name, &mut form.name);
            let hint = tr!("new-review-scope-hint");
            field::field(right, tr!("new-review-scope"), hint, &mut form.scope);
        });
        text::small(ui, tr!("new-review-scope-about"));
    }
}
