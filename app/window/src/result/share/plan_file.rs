//! The part of the options in Share that saves the plan as a table or a calendar.

use std::path::PathBuf;

use egui::Ui;
use muster_core::{import::file_kind::client_file_name, plan::sites::site_name, text::i18n::tr};
use muster_report::actions::{self, PlanFormat};
use muster_system::local_time;

use crate::{
    command::Effects,
    files::{self, describe_failure},
    page::PageContext,
    result::Drafts,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback},
};

/// The running export, and the result of the last one.
#[derive(Debug, Default)]
pub(super) struct PlanExportDraft {
    /// Path of the file, and number of actions in it.
    running: Task<(PathBuf, usize), String>,
    /// Path and number of actions of the last export, or the reason why it failed.
    result: Option<Result<(PathBuf, usize), String>>,
}

/// Draws the available formats, and the result of the last export.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let draft = &mut cx.drafts.share.plan_file;
    draft.result = draft.running.take().or(draft.result.take());
    let mut chosen = None;
    let busy = draft.running.is_running().then_some(tr!("plan-being-written"));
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
    draw_result(ui, draft, cx.effects);
    if let Some(format) = chosen {
        start_export(ui, cx, format);
    }
}

fn draw_result(ui: &mut Ui, draft: &PlanExportDraft, effects: &mut Effects) {
    match &draft.result {
        Some(Ok((path, actions))) => {
            let sentence = tr!("plan-read-again", n = *actions);
            let headline = tr!("plan-saved-as", path = path.display().to_string());
            feedback::done_card(ui, &headline, &sentence, |ui| {
                files::draw_saved_file_actions(ui, effects, path);
            });
        }
        Some(Err(reason)) => {
            feedback::error_card(ui, tr!("plan-not-saved"), reason, None);
        }
        None => {}
    }
}

/// Asks for a path and writes the plan there.
fn start_export(ui: &Ui, cx: &mut PageContext<'_, Drafts>, format: PlanFormat) {
    let (Some(synced), Some(review), Some(framework)) =
        (cx.synced_workspace(), cx.review(), cx.framework())
    else {
        return;
    };
    let synced = synced.clone();
    let review = review.clone();
    let framework = framework.clone();
    let today = local_time::local_day(cx.now);
    let site = site_name(&synced.workspace, review.assessment);
    let name =
        client_file_name(&[&synced.workspace.name, &site, tr!("plan-title")], format.extension());
    let write = move || {
        let source = muster_report::ReportSource {
            workspace: &synced.workspace,
            review: &review,
            framework: &framework,
        };
        let file = actions::make_plan_file(source, format, today)
            .map_err(|err| describe_failure(&err.advice()))?;
        Ok((file.bytes, file.actions))
    };
    let draft = &mut cx.drafts.share.plan_file;
    draft.result = None;
    draft.running = files::save_with(ui.ctx(), &name, write);
}
