//! The dialog that imports a list of actions.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use egui::{Context, Ui};
use muster_model::rights::Permission;
use muster_system::local_time;
use muster_view::{
    review::{
        action_file::{ActionFile, COLUMN_NAMES, choice_label, column_label},
        action_import::TargetPlan,
    },
    text::{i18n::tr, labels},
};

use super::{Drafts, data::PlanContext};
use crate::{
    files,
    page::{
        PageContext,
        table_mapping::{self, DIALOG_WIDTH, LIST_WIDTH, draw_grid, draw_list},
    },
    route::Route,
    task::Task,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        layout, text,
    },
};

#[derive(Debug, Default)]
pub(super) struct ActionImportDraft {
    /// Gives the actions, or the path of a dropped file without any.
    reading: Task<Result<ActionFile, PathBuf>, String>,
    file: Option<ActionFile>,
}

/// Reads the file `dropped`, or else one that the user chooses.
pub fn begin(ctx: &Context, cx: &mut PageContext<'_, Drafts>, dropped: Option<PathBuf>) {
    let (Some(synced), Some(review), Some(framework)) =
        (cx.synced_workspace(), cx.review(), cx.framework())
    else {
        return;
    };
    let (workspace, framework) = (Arc::clone(&synced.workspace), Arc::clone(framework));
    let (assessment, today) = (review.assessment, local_time::local_day(cx.now));
    let data_dir = cx.state.data_dir.clone();
    let open = move |bytes| {
        let mut file = ActionFile::new(bytes, None, data_dir.as_deref());
        file.read(TargetPlan { workspace: &workspace, assessment, framework: &framework }, today);
        file
    };
    let read = |path: &Path| files::read_small_file(path).map(|it| it.bytes);
    cx.drafts.page.import.reading = match dropped {
        Some(path) => Task::spawn(ctx.clone(), move || {
            let bytes = read(&path).ok().filter(|it| ActionFile::is_likely(it));
            Some(Ok(bytes.map(open).ok_or(path)))
        }),
        None => files::open_with(ctx, tr!("plan-import-title"), move |it| Ok(Ok(open(read(it)?)))),
    };
}

/// Draws the dialog while it is open.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, context: &PlanContext<'_>) {
    match cx.drafts.page.import.reading.take() {
        None => {}
        Some(Ok(Ok(file))) => cx.drafts.page.import.file = Some(file),
        Some(Ok(Err(path))) => cx.route(Route::ReadTable(path)),
        Some(Err(sentence)) => cx.show_warning(tr!("tables-not-imported"), &sentence),
    }
    let Some(mut file) = cx.drafts.page.import.file.take() else { return };
    let result = dialog::show(ui, tr!("plan-import-title"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("plan-import-title"), &file.summary());
        if dialog::scrolled(ui, |ui| draw_file(ui, &mut file)) {
            let PlanContext { workspace, review, framework, today } = *context;
            file.read(TargetPlan { workspace, assessment: review.assessment, framework }, today);
        }
        let is_empty = !file.changes.as_ref().is_ok_and(|it| !it.entries.is_empty());
        let why_not =
            cx.why_not(Permission::ChangePlan).or_else(|| is_empty.then(|| file.summary()));
        dialog::confirm(ui, Button::primary(tr!("tables-import")).why_not(why_not.as_deref()))
    });
    match result {
        DialogResult::Open => cx.drafts.page.import.file = Some(file),
        DialogResult::With(true) => {
            file.remember();
            cx.commit(&context.change_actions(file.changes.unwrap_or_default().entries));
        }
        DialogResult::With(false) | DialogResult::Dismissed => {}
    }
}

/// Draws the mapping and the changes. Returns whether the user changed the mapping.
fn draw_file(ui: &mut Ui, file: &mut ActionFile) -> bool {
    let before = file.layout.clone();
    if file.headings.is_empty() && file.sheets.is_empty() {
        draw_values(ui, file);
    } else {
        table_mapping::draw_halves(ui, file, draw_columns, draw_values);
    }
    layout::rule(ui);
    for problem in &file.problems {
        text::body(ui, &labels::capitalize(&problem.to_string()));
    }
    for line in file.omissions() {
        text::small(ui, &line);
    }
    for line in file.changes.iter().flat_map(|it| it.older.iter().chain(&it.lines)) {
        text::body(ui, line);
    }
    file.layout != before
}

fn draw_columns(ui: &mut Ui, file: &mut ActionFile) {
    draw_grid(ui, tr!("tables-columns"), LIST_WIDTH, |ui| {
        if let Some(shown) = file.sheet() {
            let mut chosen = shown;
            draw_list(ui, tr!("tables-sheet"), &mut chosen, file.sheets.iter(), Clone::clone);
            ui.end_row();
            if chosen != shown {
                file.choose_sheet(Some(chosen.clone()));
            }
        }
        let columns = file.headings.clone().into_iter().zip(file.layout.columns.clone());
        for (column, (heading, shown)) in columns.enumerate() {
            let mut chosen = shown.as_str();
            let label = |it| column_label(it).to_owned();
            draw_list(ui, &heading, &mut chosen, COLUMN_NAMES.into_iter(), label);
            ui.end_row();
            if chosen != shown {
                file.name_column(column, chosen);
            }
        }
    });
}

fn draw_values(ui: &mut Ui, file: &mut ActionFile) {
    for values in file.content.values.chunk_by(|one, next| one.field == next.field) {
        let Some(first) = values.first() else { continue };
        draw_grid(ui, labels::action_field(first.field), LIST_WIDTH, |ui| {
            for value in values {
                let label = tr!("tables-value", text = &value.text, n = value.count);
                let mut chosen = value.choice;
                draw_list(ui, &label, &mut chosen, value.choices(), |it| choice_label(it).into());
                if chosen != value.choice {
                    file.layout.values.insert(value.key(), chosen.to_owned());
                }
                if !value.is_certain {
                    table_mapping::draw_proposed(ui);
                }
                ui.end_row();
            }
        });
    }
}
