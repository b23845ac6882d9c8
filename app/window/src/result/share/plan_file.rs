//! The part of the options in Share that saves the plan as a table or a calendar.

use std::{path::PathBuf, sync::Arc};

use egui::Ui;
use muster_core::{
    import::file_kind::client_file_name,
    plan::sites::site_name,
    text::i18n::tr,
    use_case::{FollowUp, Outcome},
};
use muster_report::actions::{PlanFormat, PlanSaved, SavePlan};
use muster_system::{local_time, output_files::Overwrite};

use crate::{
    command::Effects,
    files::{self, describe_failure},
    page::PageContext,
    result::PageState,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback},
};

/// The running export, and the result of the last one.
#[derive(Debug, Default)]
pub(super) struct PlanExportState {
    /// The export whose file the user is choosing.
    choosing: Option<(SavePlan, Task<PathBuf, String>)>,
    running: Task<Outcome<PlanSaved>>,
    /// Outcome of the last export, or the reason why it failed.
    result: Option<Result<Outcome<PlanSaved>, String>>,
}

/// Draws the available formats, and the result of the last export.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let state = &mut cx.page_state.share.plan_file;
    state.result = state
        .running
        .take()
        .map(|it| it.map_err(|err| describe_failure(&err)))
        .or(state.result.take());
    let mut chosen = None;
    let busy = (state.running.is_running() || state.choosing.is_some())
        .then_some(tr!("plan-being-written"));
    ui.horizontal_wrapped(|ui| {
        for (format, label) in [
            (PlanFormat::Csv, tr!("plan-form-csv")),
            (PlanFormat::Xlsx, tr!("plan-form-xlsx")),
            (PlanFormat::Ics, tr!("plan-form-ics")),
        ] {
            let name = tr!("plan-save-as", word = label);
            let button = Button::secondary(label).icon(icon::DOWNLOAD).name(&name);
            if button.why_not(busy).ui(ui).clicked() {
                chosen = Some(format);
            }
        }
    });
    ui.add_space(theme::XS);
    draw_result(ui, state, cx.effects);
    if let Some(format) = chosen {
        start_export(ui, cx, format);
    }
}

fn draw_result(ui: &mut Ui, state: &PlanExportState, effects: &mut Effects) {
    match &state.result {
        Some(Ok(outcome)) => {
            feedback::done_card(ui, &outcome.headline, &outcome.paragraph(), |ui| {
                if let Some(FollowUp::Open(path)) = &outcome.follow_up {
                    files::draw_saved_file_actions(ui, effects, path);
                }
            });
        }
        Some(Err(reason)) => {
            feedback::error_card(ui, tr!("plan-not-saved"), reason, None);
        }
        None => {}
    }
}

/// Asks for the path of the file.
fn start_export(ui: &Ui, cx: &mut PageContext<'_, PageState>, format: PlanFormat) {
    let (Some(synced), Some(review), Some(framework)) =
        (cx.synced_workspace(), cx.review(), cx.framework())
    else {
        return;
    };
    let site = site_name(&synced.workspace, review.assessment);
    let name =
        client_file_name(&[&synced.workspace.name, &site, tr!("plan-title")], format.extension());
    let case = SavePlan {
        workspace: Arc::clone(&synced.workspace),
        review: Arc::clone(review),
        framework: Arc::clone(framework),
        format,
        today: local_time::local_day(cx.now),
        file: PathBuf::new(),
        overwrite: Overwrite::Allowed,
    };
    let state = &mut cx.page_state.share.plan_file;
    state.result = None;
    state.choosing = Some((case, files::choose_new_file(ui.ctx(), &name)));
}

/// Saves the plan once the user has chosen its file. Called in every frame.
pub(super) fn save_chosen_file(cx: &mut PageContext<'_, PageState>) {
    let chosen =
        cx.page_state.share.plan_file.choosing.take_if(|(_, task)| !task.poll().is_running());
    if let Some((case, mut chosen)) = chosen
        && let Some(file) = chosen.take_value()
    {
        cx.page_state.share.plan_file.running = cx.start_quietly(SavePlan { file, ..case });
    }
}
