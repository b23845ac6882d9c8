//! End of an exercise: its findings, and the answers that the scenario put to the test (*tried* answers).
//! The group ticks those that proved true.
//!
//! Ticked answers count as tested. The *record* of the exercise, a document with its decisions and findings, is
//! attached to them as evidence.

use std::path::PathBuf;

use egui::{Align, Ui, style::ScrollAnimation};
use muster_model::{
    exercise::Exercise,
    ids::WorkspaceId,
    intent::{EditPlan, EndExercise},
    refusal::Refusal,
    rights::Permission,
};
use muster_report::{
    document::Document,
    exercise::{RecordFormat, attached_record, compose_record, record_file_name, write_record},
};
use muster_sync::node::command::AttachedFile;
use muster_view::{
    file_kind::client_file_name,
    review::exercise::{self, TriedAnswer},
    text::{
        advice::Advice,
        i18n::{self, tr},
        labels, refusal,
        screen::Screen,
    },
};

use crate::{
    command::Effect,
    files,
    page::{PageContext, ShownReview},
    plan::Drafts,
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, field, layout::section, text},
};

/// Records that are being written on background threads.
#[derive(Debug, Default)]
pub(super) struct RecordTasks {
    attaching: Option<RecordToAttach>,
    /// A record that is saved where the user chose.
    saving: Task<(PathBuf, ()), String>,
}

/// A record that is attached to answers once it is written.
#[derive(Debug)]
struct RecordToAttach {
    workspace: WorkspaceId,
    /// The file for each answer, without its content.
    files: Vec<AttachedFile>,
    writing: Task<Vec<u8>, String>,
}

/// Draws the end of `exercise`.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) {
    if !exercise.is_running() {
        draw_finished(ui, cx, context);
    }
    section(ui, tr!("exercise-findings"), |ui| draw_findings(ui, context, exercise));
    let ShownReview { workspace, review, framework } = context;
    let mut tried = exercise::tried_answers(workspace, review, framework, exercise);
    // Unanswered questions are listed only for the user, and not if all existing answers are those of guests.
    let has_own_answers = tried.iter().any(|it| it.guest.is_none() && it.level.is_some());
    let has_answers = tried.iter().any(|it| it.level.is_some());
    let lists_unanswered = has_own_answers || !has_answers;
    tried.retain(|it| it.level.is_some() || (it.guest.is_none() && lists_unanswered));
    section(ui, tr!("exercise-tried"), |ui| {
        if is_too_late(context) {
            text::muted(ui, &format!("{}.", refusal::headline(&Refusal::TestedTooLate)));
        } else {
            draw_tried_answers(ui, cx, exercise, &tried);
        }
    });
    if is_attaching_record(cx) {
        feedback::waiting(ui, tr!("exercise-attaching"));
    }
    draw_buttons(ui, cx, context, exercise, &tried);
}

/// Returns whether the answers of the review can no longer be marked as tested.
fn is_too_late(context: ShownReview<'_>) -> bool {
    let permission = Permission::MarkTested(context.review.id, None);
    context.workspace.may(permission) == Err(Refusal::TestedTooLate)
}

fn is_attaching_record(cx: &PageContext<'_, Drafts>) -> bool {
    cx.drafts.exercise.records.attaching.is_some() || cx.state.attaching > 0
}

/// Draws the confirmation that the exercise is finished, with the tier once the record counts.
fn draw_finished(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, context: ShownReview<'_>) {
    if std::mem::take(&mut cx.drafts.exercise.scrolls_to_confirmation) {
        ui.scroll_to_cursor_animation(Some(Align::Center), ScrollAnimation::none());
    }
    let sentence = match labels::tier_for_members(context.framework, context.review) {
        _ if is_attaching_record(cx) => tr!("exercise-attaching").to_owned(),
        Some(tier) => tr!("exercise-finished-tier", tier = tier),
        None => tr!("exercise-finished-about").to_owned(),
    };
    feedback::done_card(ui, tr!("exercise-finished"), &sentence, |ui| {
        if Button::secondary(tr!("exercise-see-result")).ui(ui).clicked() {
            cx.push_effect(Effect::Go(Screen::Result));
        }
    });
    ui.add_space(theme::M);
}

fn draw_findings(ui: &mut Ui, context: ShownReview<'_>, exercise: Exercise<'_>) {
    let findings = context.plan().map(|it| exercise.findings(it)).unwrap_or_default();
    if findings.is_empty() {
        text::muted(ui, tr!("exercise-no-findings"));
    }
    for it in findings {
        let action = &it.action.title;
        if it.text.is_empty() {
            text::body(ui, action);
        } else {
            text::body(ui, &tr!("exercise-finding-action", action = action, finding = it.text));
        }
    }
}

fn draw_tried_answers(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    exercise: Exercise<'_>,
    tried: &[TriedAnswer],
) {
    let day = labels::format_day(exercise::day_of(exercise));
    text::muted(ui, &tr!("exercise-tried-about", day = day));
    ui.add_space(theme::XS);
    for it in tried {
        ui.horizontal(|ui| {
            let width = ui.available_width() - theme::XL * 2.0;
            ui.vertical(|ui| {
                ui.set_max_width(width);
                draw_tried_answer(ui, cx, it);
            });
            let name = tr!("exercise-tried-change", question = it.title.as_str());
            if Button::icon_only(icon::PENCIL, &name).ui(ui).clicked() {
                cx.route(Route::AnswersOf(it.guest));
                cx.go_to_answer(&it.question);
            }
        });
    }
}

fn draw_tried_answer(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, tried: &TriedAnswer) {
    if tried.level.is_none() {
        text::muted(ui, &tr!("exercise-tried-unanswered", question = tried.title.as_str()));
        return;
    }
    if tried.is_confirmed {
        ui.add_enabled_ui(false, |ui| field::tick(ui, &tried.describe(), true));
        return;
    }
    let answer = (tried.guest, tried.question.clone());
    field::tick_in(ui, &tried.describe(), &mut cx.drafts.exercise.confirmed, answer);
}

fn draw_buttons(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
    tried: &[TriedAnswer],
) {
    let ticked = &cx.drafts.exercise.confirmed;
    // After the reveal the ticks aren't shown, and answers can't be confirmed any more.
    let is_open = !is_too_late(context);
    let is_ticked =
        |it: &&TriedAnswer| is_open && ticked.contains(&(it.guest, it.question.clone()));
    let confirmed: Vec<&TriedAnswer> = tried.iter().filter(is_ticked).collect();
    let intent = exercise::mark_tested(context.review.id, exercise, &confirmed);
    // One button confirms the ticked answers and, if the exercise is still running, finishes it.
    let can_finish = exercise.is_running() && cx.why_not(Permission::LeadExercise).is_none();
    let (label, plan) = if can_finish {
        (tr!("exercise-finish"), cx.plan(&EndExercise(intent)))
    } else {
        (tr!("exercise-confirm"), cx.plan(&intent))
    };
    let refused = plan.as_ref().err().map(String::as_str);
    if let Some(reason) = refused
        && !confirmed.is_empty()
    {
        feedback::warning_card(ui, reason, "");
    }
    let none_ticked =
        plan.as_ref().is_ok_and(EditPlan::is_empty).then_some(tr!("exercise-confirm-none"));
    let is_busy = !can_finish && cx.drafts.exercise.records.attaching.is_some();
    let why_not = refused.or(none_ticked).or(is_busy.then_some(tr!("exercise-attaching")));
    ui.horizontal_wrapped(|ui| {
        let button = Button::primary(label).icon(icon::CHECK).why_not(why_not);
        if (can_finish || is_open)
            && button.ui(ui).clicked()
            && let Ok(plan) = &plan
        {
            cx.commit_confirmed(plan.clone());
            write_record_for(ui, cx, context, exercise, &confirmed);
            cx.drafts.exercise.scrolls_to_confirmation = true;
        }
        let save = Button::secondary(tr!("exercise-record-save")).icon(icon::DOWNLOAD);
        if save.ui(ui).clicked() {
            save_record(ui, cx, context, exercise);
        }
        if exercise.is_running() && Button::ghost(tr!("exercise-back")).ui(ui).clicked() {
            cx.drafts.exercise.step = exercise.scenario.steps.len().saturating_sub(1);
        }
    });
}

/// Begins to write the record that will be attached to the `confirmed` answers.
fn write_record_for(
    ui: &Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
    confirmed: &[&TriedAnswer],
) {
    if confirmed.is_empty() {
        return;
    }
    let review = context.review.id;
    let Some(plan) = context.plan() else { return };
    let write = record_writer(compose_record(context.workspace, plan, exercise));
    cx.drafts.exercise.confirmed.clear();
    let file = |it: &&TriedAnswer| attached_record(review, exercise, it, Vec::new());
    cx.drafts.exercise.records.attaching = Some(RecordToAttach {
        workspace: context.workspace.id,
        files: confirmed.iter().map(file).collect(),
        writing: Task::spawn(ui.ctx().clone(), move || Some(write())),
    });
}

fn save_record(
    ui: &Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: ShownReview<'_>,
    exercise: Exercise<'_>,
) {
    let Some(plan) = context.plan() else { return };
    let write = record_writer(compose_record(context.workspace, plan, exercise));
    let make = move || Ok((write()?, ()));
    let name = record_file_name(exercise);
    let (stem, extension) = name.rsplit_once('.').unwrap_or_default();
    let name = client_file_name(&[&context.workspace.name, stem], extension);
    let saving = files::save_with(ui.ctx(), &name, make);
    cx.drafts.exercise.records.saving = saving;
}

/// Returns a function that writes `record` in the current language, for a background thread.
fn record_writer(record: Document) -> impl FnOnce() -> Result<Vec<u8>, String> + Send {
    let locale = i18n::current_locale();
    move || {
        let write = || write_record(&record, RecordFormat::for_attachments());
        i18n::with_locale(locale, write).map_err(|err| err.advice().headline)
    }
}

/// Attaches records once they are written, and announces saved ones. Called in every frame, also on other pages.
pub fn poll_record_tasks(cx: &mut PageContext<'_, Drafts>) {
    let tasks = &mut cx.drafts.exercise.records;
    // The record is taken only after its task has ended.
    if let Some(mut record) = tasks.attaching.take_if(|it| !it.writing.poll().is_running()) {
        match record.writing.take() {
            Some(Ok(bytes)) => attach_record(cx, record, &bytes),
            Some(Err(sentence)) => {
                cx.show_failure(Advice::new(tr!("exercise-record-failed"), sentence));
            }
            None => {}
        }
    }
    let tasks = &mut cx.drafts.exercise.records;
    match tasks.saving.take() {
        Some(Ok((path, ()))) => {
            let headline = tr!("exercise-record-saved", path = path.display().to_string());
            cx.push_effect(Effect::ShowSavedFile(path, headline, String::new()));
        }
        Some(Err(sentence)) => {
            cx.show_failure(Advice::new(tr!("exercise-record-failed"), sentence));
        }
        None => {}
    }
}

fn attach_record(cx: &mut PageContext<'_, Drafts>, record: RecordToAttach, bytes: &[u8]) {
    let workspace = record.workspace;
    for file in record.files {
        let attached = AttachedFile { bytes: bytes.to_vec(), ..file };
        cx.push_effect(Effect::Attach(workspace, attached));
    }
}
