//! Exercises: scenarios that a group talks through step by step, to test its answers.
//!
//! An exercise is stored as an action of the plan, and its decisions as comments on that action.

mod end;
mod step;

use std::collections::{BTreeMap, BTreeSet};

use egui::{Key, Ui};
use muster_model::{
    exercise::{Exercise, Scenario, shipped_scenarios},
    ids::{ActionId, MemberId, NodeId},
    intent::StartExercise,
    rights::Permission,
};
use muster_sync::node::randomness::new_action_id;
use muster_system::local_time;
use muster_view::{
    review::exercise::{self, scenario_text},
    text::i18n::tr,
};

use super::Drafts;
use crate::{
    command::Effect,
    page::{PageContext, ShownReview, keys, rights},
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field,
        layout::{self, PageHead, section},
        picker, text,
    },
};

pub use end::poll_record_tasks;

/// Input and choices on Exercises.
#[derive(Debug, Default)]
pub struct ExerciseDraft {
    /// The exercise shown; `None` shows the scenarios.
    open: Option<ActionId>,
    /// The dialog that begins an exercise, while it is open.
    begin: Option<BeginForm>,
    /// Index of the step shown. The end has the index after the last step.
    step: usize,
    /// Whether the reaction that the scenario recommends for this step is shown.
    shows_reaction: bool,
    /// Text of a decision that isn't added yet, for each exercise.
    decisions: BTreeMap<ActionId, String>,
    /// Answers that are ticked as confirmed, each as its respondent (a guest, or `None` for the user) and its question.
    /// They are marked as tested at the end of the exercise.
    confirmed: BTreeSet<(Option<MemberId>, NodeId)>,
    /// Whether the page scrolls to the confirmation at its top, once the exercise is finished.
    scrolls_to_confirmation: bool,
    /// Background tasks that write the record: a document with the decisions and findings of the exercise.
    records: end::RecordTasks,
}

impl ExerciseDraft {
    /// Returns whether a decision is typed and not added yet.
    pub fn has_typed_decision(&self) -> bool {
        self.decisions.values().any(|it| !it.trim().is_empty())
    }
}

/// Form that begins an exercise.
#[derive(Debug)]
struct BeginForm {
    scenario: &'static Scenario,
    /// Id for the action that will record the exercise.
    action: ActionId,
    /// Names, as typed.
    participants: String,
}

/// Draws Exercises.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(context) = cx.shown() else {
        return rights::draw_no_review(ui, cx, icon::PLAY, tr!("exercise-no-review"));
    };
    handle_keys(ui, cx);

    let action = cx.drafts.exercise.open.and_then(|it| context.plan()?.actions.get(&it));
    match action.and_then(Exercise::of_action) {
        Some(exercise) => draw_exercise(ui, cx, context, exercise),
        None => draw_scenarios(ui, cx, context),
    }
}

fn handle_keys(ui: &Ui, cx: &mut PageContext<'_, Drafts>) {
    let is_full_screen = cx.state.is_full_screen();
    match keys::pressed_key(ui.ctx(), cx.state, &[Key::F, Key::R, Key::Escape]) {
        Some(Key::F) => cx.push_effect(Effect::SetFullScreen(!is_full_screen)),
        Some(Key::Escape) if is_full_screen => cx.push_effect(Effect::SetFullScreen(false)),
        Some(Key::R) => {
            cx.drafts.exercise.shows_reaction = !cx.drafts.exercise.shows_reaction;
        }
        Some(_) | None => {}
    }
}

/// Draws the exercises of the plan, and the scenarios for a new one.
fn draw_scenarios(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, context: ShownReview<'_>) {
    let head = PageHead { title: tr!("exercise-title"), subtitle: tr!("exercise-subtitle") };
    let reason = cx.why_not(Permission::StartExercise(context.review.id));
    let why_not = reason.as_deref();
    layout::plain_page(ui, theme::PAGE, &head, |ui| {
        if let Some(reason) = why_not {
            feedback::note_card(ui, tr!("exercise-no-begin"), reason);
            ui.add_space(theme::M);
        }
        let exercises = Exercise::all(context.plan());
        if !exercises.is_empty() {
            let played = tr!("exercise-played");
            section(ui, played, |ui| draw_played(ui, cx, &exercises));
        }
        text::heading(ui, tr!("exercise-scenarios"));
        for scenario in shipped_scenarios() {
            let title = scenario_text(&scenario.title);
            layout::card(ui, |ui| {
                text::strong(ui, title);
                text::body(ui, scenario_text(&scenario.summary));
                ui.add_space(theme::XS);
                let name = tr!("exercise-choose", scenario = title);
                let button = Button::secondary(tr!("exercise-play")).name(&name);
                if button.why_not(why_not).ui(ui).clicked() {
                    open_begin_dialog(cx, scenario);
                }
            });
            ui.add_space(theme::S);
        }
    });
    draw_begin_dialog(ui, cx, context);
}

fn draw_played(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, exercises: &[Exercise<'_>]) {
    for exercise in exercises {
        let title = exercise.action.title.as_str();
        let name = if exercise.is_running() {
            tr!("exercise-running", title = title)
        } else {
            tr!("exercise-done", title = title)
        };
        if layout::row_button(ui, &name, false, |ui| drop(text::body_line(ui, &name))).clicked() {
            open_exercise(cx, *exercise);
        }
    }
}

/// Shows an exercise: a running one at its latest step, a finished one at its end.
fn open_exercise(cx: &mut PageContext<'_, Drafts>, exercise: Exercise<'_>) {
    let steps = exercise.scenario.steps.len();
    let step = if exercise.is_running() { exercise.latest_step() } else { steps };
    let draft = &mut cx.drafts.exercise;
    draft.open = Some(exercise.action.id);
    draft.step = step;
    draft.shows_reaction = false;
    draft.confirmed.clear();
}

fn open_begin_dialog(cx: &mut PageContext<'_, Drafts>, scenario: &'static Scenario) {
    match new_action_id() {
        Ok(action) => {
            cx.drafts.exercise.begin =
                Some(BeginForm { scenario, action, participants: String::new() });
        }
        Err(err) => cx.show_error(&err.into()),
    }
}

/// Draws the dialog that asks for the participants and begins an exercise.
fn draw_begin_dialog(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, context: ShownReview<'_>) {
    let Some(mut form) = cx.drafts.exercise.begin.take() else { return };
    let title = scenario_text(&form.scenario.title);
    let result = dialog::show(ui, title, 520.0, |ui| {
        dialog::head(ui, title, scenario_text(&form.scenario.summary));
        let hint = tr!("exercise-participants-hint");
        field::pasted(ui, tr!("exercise-participants"), hint, 2, &mut form.participants);
        let plan = cx.plan(&StartExercise {
            review: context.review.id,
            action: form.action,
            scenario: form.scenario,
            title: exercise::suggest_title(form.scenario, local_time::local_day(cx.now)),
            participants: &form.participants,
        });
        let begin = Button::primary(tr!("exercise-begin")).icon(icon::PLAY);
        dialog::confirm(ui, begin.why_not(plan.as_ref().err().map(String::as_str)))
            .map(|is_confirmed| plan.ok().filter(|_| is_confirmed))
    });
    match result {
        DialogResult::Open => cx.drafts.exercise.begin = Some(form),
        DialogResult::Dismissed | DialogResult::With(None) => {}
        DialogResult::With(Some(plan)) => {
            cx.drafts.exercise = ExerciseDraft {
                open: Some(form.action),
                records: std::mem::take(&mut cx.drafts.exercise.records),
                ..ExerciseDraft::default()
            };
            cx.commit_confirmed(plan);
        }
    }
}

/// Draws one step of an exercise, or its end.
fn draw_exercise(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) {
    let steps = &exercise.scenario.steps;
    let shown = cx.drafts.exercise.step;
    let position = match steps.get(shown) {
        Some(_) => tr!("exercise-step", n = shown + 1, of = steps.len()),
        None => tr!("exercise-end").to_owned(),
    };
    let head = PageHead { title: scenario_text(&exercise.scenario.title), subtitle: &position };
    let is_full_screen = cx.state.is_full_screen();
    let (mut toggles_full_screen, mut shows_all) = (false, false);
    let actions = |ui: &mut Ui| {
        let label = tr!("agree-full-screen");
        let chip = picker::chip(ui, Some(icon::MAXIMIZE), label, "F", is_full_screen);
        toggles_full_screen = chip.clicked();
        shows_all = Button::ghost(tr!("exercise-all")).icon(icon::LIST).ui(ui).clicked();
    };
    let width = if is_full_screen { 980.0 } else { theme::PAGE };
    layout::page(ui, width, &head, actions, |ui| match steps.get(shown) {
        Some(step) => step::ui(ui, cx, context, exercise, step),
        None => end::ui(ui, cx, context, exercise),
    });
    if toggles_full_screen {
        cx.push_effect(Effect::SetFullScreen(!is_full_screen));
    }
    if shows_all {
        cx.drafts.exercise.open = None;
    }
}
