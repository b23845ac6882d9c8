//! Imports a framework: shows what was recognised in a file, in place of the current page, and
//! stores the result.

mod options;

use std::{path::PathBuf, sync::Arc};

use egui::{Context, Ui};
use muster_core::{
    navigation::screen::Screen,
    text::{
        explain,
        i18n::{self, Locale, tr},
        labels,
    },
};
use muster_formats::{ImportProblem, ImportedFramework, SourceFormat};
use muster_model::series::crosswalk::Crosswalk;

use super::{
    data,
    reading::{self, ImportedItem, OpenedFile, ReadingOptions, ReadingResult},
};
use crate::{
    files,
    page::PageContext,
    route::Route,
    setup::PageState,
    state::toasts::ToastKind,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card, feedback,
        layout::{self, PageHead, section},
        text,
    },
};

/// Number of notes and problems listed at first.
const MAX_LISTED: usize = 8;

/// State of the import.
#[derive(Debug, Default)]
pub struct ImportState {
    /// The page on which the import began.
    screen: Screen,
    /// The file that is being chosen or read.
    opening: Task<OpenedFile, String>,
    /// Content of the file that was read last.
    result: Option<Box<ReadingResult>>,

    /// Reason why the last file couldn't be read or stored.
    problem: Option<String>,
    /// The framework that is being stored.
    storing: Task<ImportedItem, String>,
    shows_all_notes: bool,
}

impl ImportState {
    pub(crate) fn is_reading(&mut self) -> bool {
        self.opening.poll().is_running()
    }

    /// Returns whether an import is shown in place of `screen`.
    pub fn covers(&self, screen: Screen) -> bool {
        let is_open =
            !matches!(self.opening, Task::Idle) || self.result.is_some() || self.problem.is_some();
        is_open && self.screen == screen
    }
}

/// Returns the reason why nothing can be imported, if there is one.
pub fn why_not<'a>(cx: &PageContext<'a, PageState>) -> Option<&'a str> {
    let no_folder = cx.state.data_dir.is_none().then_some(tr!("frameworks-no-folder"));
    cx.state.read_only.as_deref().or(no_folder)
}

/// Begins an import with the file that `opening` reads.
fn begin(cx: &mut PageContext<'_, PageState>, opening: Task<OpenedFile, String>) {
    cx.page_state.frameworks.import =
        ImportState { screen: cx.state.screen, opening, ..ImportState::default() };
}

/// Lets the user choose a file, and reads it.
pub fn choose_file(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    begin(cx, files::open_with(ctx, tr!("frameworks-import"), reading::read_path));
}

/// Reads a file that was dropped on the window.
pub fn read_dropped(ctx: &Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    begin(cx, Task::spawn(ctx.clone(), move || Some(reading::read_path(&path))));
}

/// Collects the results of background threads: a file that was read, or a framework that was
/// stored.
fn update_state(cx: &mut PageContext<'_, PageState>) {
    let state = &mut cx.page_state.frameworks.import;
    match state.opening.take() {
        None => {}
        Some(Err(sentence)) => state.problem = Some(sentence),
        Some(Ok(OpenedFile::Table(path))) => return cx.route(Route::ReadQuestions(path)),
        Some(Ok(OpenedFile::Other(result))) => state.result = Some(result),
    }
    match state.storing.take() {
        None => {}
        Some(Err(sentence)) => state.problem = Some(sentence),
        Some(Ok(item)) => {
            *state = ImportState::default();
            cx.shared.packs.read_again();
            let (title, remedy) = item.describe();
            let headline = tr!("frameworks-kept", title = title);
            cx.show(ToastKind::Done, headline, remedy);
        }
    }
}

/// Draws the import.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    cx.shared.packs.update(ui.ctx(), cx.state.library_folders());
    update_state(cx);
    let name = cx.page_state.frameworks.import.result.as_ref().map(|it| it.name.clone());
    let head = PageHead {
        title: tr!("frameworks-import"),
        subtitle: name.as_deref().unwrap_or(tr!("frameworks-import-subtitle")),
    };
    let mut goes_back = false;
    let actions = |ui: &mut Ui| {
        goes_back = Button::ghost(tr!("shell-back")).icon(icon::ARROW_LEFT).ui(ui).clicked();
    };
    layout::page(ui, theme::PAGE, &head, actions, |ui| {
        if let Some(sentence) = &cx.page_state.frameworks.import.problem {
            let sentence = labels::capitalize(sentence);
            feedback::error_card(ui, &sentence, tr!("frameworks-nothing-stored"), None);
            ui.add_space(theme::S);
        }
        if cx.page_state.frameworks.import.opening.is_running() {
            feedback::waiting(ui, tr!("frameworks-reading"));
        }
        let Some(result) = cx.page_state.frameworks.import.result.take() else { return };
        draw_result(ui, cx, &result);
        cx.page_state.frameworks.import.result = Some(result);
    });
    if goes_back {
        cx.page_state.frameworks.import = ImportState::default();
    }
}

fn draw_result(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, result: &ReadingResult) {
    if let Some(ImportedItem::Crosswalks(all)) = &result.item {
        for it in all {
            draw_crosswalk(ui, it);
        }
        return draw_store_button(ui, cx, result);
    }
    match &result.framework {
        Ok(imported) => {
            draw_summary(ui, imported);
            ui.add_space(theme::S);
            options::ui(ui, cx, result, imported);
            draw_store_button(ui, cx, result);
            draw_notes(ui, cx, imported);
        }
        Err(problems) => draw_problems(ui, cx, problems),
    }
    if let Ok(imported) = &result.framework {
        section(ui, tr!("frameworks-first-questions"), |ui| {
            for question in imported.framework.questions().into_iter().take(5) {
                text::body(ui, &labels::question_title(&imported.framework, question));
            }
        });
    }
}

/// Draws a summary of an imported crosswalk: a list of the related questions of two frameworks.
fn draw_crosswalk(ui: &mut Ui, crosswalk: &Crosswalk) {
    card(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        let [from, to] = crosswalk.names();
        text::caption(ui, &tr!("frameworks-found", what = tr!("frameworks-crosswalk")));
        text::heading(ui, &tr!("frameworks-crosswalk-between", from = from, to = to));
        text::body(ui, &tr!("frameworks-crosswalk-relations", n = crosswalk.rows.len()));
        text::small(ui, &crosswalk.source);
    });
    ui.add_space(theme::S);
}

/// Draws title, size, content and copyright of the imported framework.
fn draw_summary(ui: &mut Ui, imported: &ImportedFramework) {
    let framework = &imported.framework;
    let counts = &imported.counts;
    let more = [
        (counts.assessable, tr!("frameworks-found-assessable", n = counts.assessable)),
        (counts.questions, tr!("frameworks-found-questions", n = counts.questions)),
        (counts.choices, tr!("frameworks-found-choices", n = counts.choices)),
        (counts.withdrawn, tr!("frameworks-found-withdrawn", n = counts.withdrawn)),
        (counts.groups, tr!("frameworks-found-groups", n = counts.groups)),
    ];
    let mut parts = vec![tr!("report-count-parts", n = counts.nodes)];
    parts.extend(more.into_iter().filter(|(n, _)| *n > 0).map(|(_, text)| text));
    card(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        text::caption(ui, &tr!("frameworks-found", what = format_name(imported.format)));
        text::heading(ui, framework.localized(&framework.pack().title));
        text::body(ui, &data::describe_size(framework));
        text::small(ui, &parts.join(" · "));
        let copyright = match imported.copyright.trim() {
            "" => tr!("frameworks-copyright-none"),
            it => &tr!("frameworks-copyright", copyright = it),
        };
        egui::ScrollArea::vertical().max_height(64.0).show(ui, |ui| text::small(ui, copyright));
    });
}

/// Returns the name of a file format.
fn format_name(format: SourceFormat) -> String {
    match format {
        SourceFormat::List => tr!("frameworks-format-list").to_owned(),
        SourceFormat::Outline => tr!("frameworks-format-tree").to_owned(),

        SourceFormat::Pack
        | SourceFormat::OscalCatalog
        | SourceFormat::Cprt
        | SourceFormat::CisoAssistant => format.to_string(),
    }
}

/// Draws the button that stores the framework on this device.
fn draw_store_button(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, result: &ReadingResult) {
    let Some(item) = &result.item else { return };
    let why_not = why_not(cx);
    let state = &mut cx.page_state.frameworks.import;
    let is_storing = state.storing.is_running().then_some(tr!("frameworks-writing"));
    let is_reading = state.opening.is_running().then_some(tr!("frameworks-reading"));
    let button = Button::primary(tr!("frameworks-keep")).icon(icon::SAVE);
    if button.why_not(why_not.or(is_storing).or(is_reading)).ui(ui).clicked() {
        store(ui, cx, item.clone());
    }
}

fn store(ui: &Ui, cx: &mut PageContext<'_, PageState>, item: ImportedItem) {
    let folder = cx.state.workspace_folder().or_else(|| cx.state.data_dir.clone());
    let Some(folder) = folder else { return };
    let work = move || {
        let stored = item.store(&folder).map(|()| item);
        let to_sentence = |err: std::io::Error| {
            tr!("frameworks-not-written", why = muster_core::text::advice::io_message(&err))
        };
        Some(stored.map_err(to_sentence))
    };
    cx.page_state.frameworks.import.storing = Task::spawn(ui.ctx().clone(), work);
}

fn draw_notes(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, imported: &ImportedFramework) {
    if imported.skipped.is_empty() {
        return;
    }
    let title = tr!("frameworks-notes", n = imported.skipped.len());
    section(ui, &title, |ui| {
        draw_english_note(ui);
        let shows_all = cx.page_state.frameworks.import.shows_all_notes;
        let most = if shows_all { imported.skipped.len() } else { MAX_LISTED };
        for it in imported.skipped.iter().take(most) {
            ui.horizontal_top(|ui| {
                text::icon(ui, icon::INFO);
                text::body(ui, &labels::capitalize(&it.to_string()));
            });
        }
        draw_more_button(ui, cx, imported.skipped.len());
    });
}

/// Draws the button that shows the rest of a list with `count` entries.
fn draw_more_button(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, count: usize) {
    let shows_all = &mut cx.page_state.frameworks.import.shows_all_notes;
    if !*shows_all && count > MAX_LISTED {
        *shows_all =
            Button::ghost(&tr!("frameworks-more", n = count - MAX_LISTED)).ui(ui).clicked();
    }
}

fn draw_problems(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, problems: &[ImportProblem]) {
    let headline = tr!("frameworks-problems", n = problems.len());
    feedback::error_card(ui, &headline, tr!("frameworks-nothing-stored"), None);
    if problems.iter().any(explain::is_english_only) {
        draw_english_note(ui);
    }
    ui.add_space(theme::S);
    let shows_all = cx.page_state.frameworks.import.shows_all_notes;
    let most = if shows_all { problems.len() } else { MAX_LISTED };
    for it in problems.iter().take(most) {
        let place = match it.line {
            Some(line) => tr!("frameworks-line", path = &it.path, line = line.to_string()),
            None => it.path.clone(),
        };
        card(ui, |ui| {
            ui.spacing_mut().item_spacing.y = 2.0;
            text::caption(ui, &place);
            text::strong(ui, &explain::import_problem(&it.what));
            text::body(ui, &explain::import_remedy(&it.hint));
        });
        ui.add_space(theme::XS);
    }
    draw_more_button(ui, cx, problems.len());
}

/// Parses the same file again with other options.
fn parse_again(
    ui: &Ui,
    cx: &mut PageContext<'_, PageState>,
    result: &ReadingResult,
    options: ReadingOptions,
) {
    let state = &mut cx.page_state.frameworks.import;
    let name = result.name.clone();
    let source = Arc::clone(&result.source);
    let work = move || Some(Ok(reading::parse_file(name, source, options)));
    state.problem = None;
    state.opening = Task::spawn(ui.ctx().clone(), work);
}

/// Draws a note that the following texts are only available in English, if the window has another
/// language.
fn draw_english_note(ui: &mut Ui) {
    if i18n::current_locale() != Locale::English {
        text::caption(ui, tr!("labels-only-english"));
    }
}
