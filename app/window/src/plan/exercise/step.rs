//! One step of an exercise: the situation, the question to the group, the recommended reaction, and the decisions.

use egui::Ui;
use muster_model::{
    exercise::{Exercise, ScenarioStep},
    intent::NoteDecision,
    rights::Permission,
};
use muster_report::exercise::describe_decision;
use muster_view::{review::exercise::scenario_text, text::i18n::tr};

use crate::{
    page::{PageContext, ShownReview},
    plan::{self, Drafts},
    theme::{self, icon},
    widgets::{Button, field, form, layout, picker, text},
};

/// Draws the step.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
    step: &ScenarioStep,
) {
    text::caption(ui, scenario_text(&step.title));
    text::body(ui, scenario_text(&step.situation));
    ui.add_space(theme::M);
    if cx.state.is_full_screen() {
        text::display(ui, scenario_text(&step.question));
    } else {
        text::title(ui, scenario_text(&step.question));
    }
    ui.add_space(theme::S);
    draw_reaction(ui, cx, step);
    ui.add_space(theme::L);
    text::heading(ui, tr!("exercise-decisions"));
    for decision in exercise.decisions(cx.drafts.exercise.step) {
        text::body(ui, &describe_decision(context.workspace, &decision));
    }
    if exercise.is_running() {
        draw_decision_field(ui, cx, context, exercise);
    }
    ui.add_space(theme::L);
    draw_navigation(ui, cx, context, exercise);
}

fn draw_reaction(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, step: &ScenarioStep) {
    let is_shown = cx.drafts.exercise.shows_reaction;
    let chip = picker::chip(ui, Some(icon::LIGHTBULB), tr!("exercise-reaction"), "R", is_shown);
    if chip.clicked() {
        cx.drafts.exercise.shows_reaction = !is_shown;
    }
    if is_shown {
        layout::quoted(ui, |ui| {
            for point in &step.reaction {
                ui.horizontal_top(|ui| {
                    text::muted(ui, "•");
                    text::body(ui, scenario_text(point));
                });
            }
        });
    }
}

/// Draws the field for a decision, and the button that records a finding.
fn draw_decision_field(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) {
    let hint = tr!("exercise-decide-hint");
    let decision = cx.drafts.exercise.decisions.entry(exercise.action.id).or_default();
    let field = field::field(ui, tr!("exercise-decide"), hint, decision);
    let is_entered = form::is_entered(ui, &field);
    let why_not = cx.plan(&typed_decision(cx, context, exercise)).err();
    ui.horizontal_wrapped(|ui| {
        let add = Button::secondary(tr!("exercise-decide-add"))
            .icon(icon::PLUS)
            .why_not(why_not.as_deref());
        if add.ui(ui).clicked() || is_entered {
            add_decision(cx, context, exercise);
            field.request_focus();
        }
        let why_not = cx.why_not(Permission::LeadExercise);
        let finding = Button::secondary(tr!("exercise-finding-add")).icon(icon::FLAG);
        if finding.why_not(why_not.as_deref()).ui(ui).clicked() {
            plan::begin_action(cx, exercise.finding_origin(""));
        }
    });
}

fn typed_decision(
    cx: &PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) -> NoteDecision {
    let (draft, exercise) = (&cx.drafts.exercise, exercise.action.id);
    let text = draft.decisions.get(&exercise).cloned().unwrap_or_default();
    NoteDecision { review: context.review.id, exercise, step: draft.step, text }
}

/// Saves the typed decision, if there is one, as a comment on the action that represents the exercise.
fn add_decision(
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) {
    if let Ok(plan) = cx.plan(&typed_decision(cx, context, exercise)) {
        cx.drafts.exercise.decisions.remove(&exercise.action.id);
        cx.commit_confirmed(plan);
    }
}

/// Draws the buttons that lead to the other steps. They also save a decision that was typed but not added.
fn draw_navigation(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) {
    let step = cx.drafts.exercise.step;
    let is_last = step + 1 == exercise.scenario.steps.len();
    let mut target = None;
    ui.horizontal(|ui| {
        let label = if is_last { tr!("exercise-to-end") } else { tr!("exercise-next") };
        if Button::primary(label).icon(icon::ARROW_RIGHT).ui(ui).clicked() {
            target = Some(step + 1);
        }
        if step > 0 && Button::secondary(tr!("exercise-back")).ui(ui).clicked() {
            target = Some(step - 1);
        }
    });
    if let Some(target) = target {
        add_decision(cx, context, exercise);
        cx.drafts.exercise.step = target;
        cx.drafts.exercise.shows_reaction = false;
    }
}
