//! The import of a table. It is shown in place of the page on which it was opened.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use egui::{Context, Ui};
use muster_base::{
    ids::{FrameworkHash, ReviewId},
    time::Date,
};
use muster_core::{
    import::{
        import_table::{ImportTable, RecordTable, TableRead},
        table_import::{TableContext, TableImport, TableUse},
    },
    navigation::screen::Screen,
    setup::{defaults, library},
    text::{advice, day::parse_relative_day, i18n::tr},
    use_case::Prepared,
};
use muster_formats::SourceFile;
use muster_intake::response;
use muster_model::snapshot::{Phase, Workspace};
use muster_scoring::framework::shipped_frameworks;
use muster_system::local_time;

use super::PageState;
use crate::{
    bridge::requests::{ReadGuestHistory, ReadRequestBook},
    command::Effect,
    files,
    page::{
        PageContext, cautions, day_field,
        mapping::{MappingEnd, MappingPage},
    },
    route::Route,
    state::toasts::ToastKind,
    task::Task,
    widgets::field,
};

/// The file that is being read, and its page while that is open.
#[derive(Debug, Default)]
pub struct AnswerTableState {
    /// Whether the user asked in the palette to choose a file.
    pub is_requested: bool,
    /// Gives no page for a dropped file that is a reply.
    reading: Task<(PathBuf, Option<MappingPage>), String>,
    form: Option<ImportForm>,
}

#[derive(Debug)]
struct ImportForm {
    page: MappingPage,
    screen: Screen,
    date: String,
    title: String,
    checked: Option<CheckedImport>,
    saving: Task<TableRead>,
}

/// A preview with its inputs. Preparing thousands of answers is too slow for every frame.
#[derive(Debug)]
struct CheckedImport {
    table: Arc<TableImport>,
    workspace: Arc<Workspace>,
    preview: Result<Prepared, String>,
}

impl AnswerTableState {
    pub(crate) fn is_reading(&self) -> bool {
        !matches!(self.reading, Task::Idle)
    }

    /// Returns whether a table is shown in place of `screen`.
    pub(crate) fn covers(&self, screen: Screen) -> bool {
        self.form.as_ref().is_some_and(|it| it.screen == screen)
    }
}

/// Returns a function that reads a file in the background, and says whether it is from another
/// tool. The framework `chosen` is tried first.
fn table_reader(
    cx: &mut PageContext<'_, PageState>,
    purpose: Option<TableUse>,
    chosen: Option<FrameworkHash>,
) -> impl FnOnce(&Path) -> Result<TableImport, String> + use<> {
    let workspace: Option<Arc<Workspace>> =
        cx.synced_workspace().map(|it| Arc::clone(&it.workspace));
    let (review, assessment) = cx.review().map(|it| (it.id, it.assessment)).unzip();
    let known = workspace
        .as_ref()
        .map(|it| TableImport::frameworks(it, assessment, cx.state.library_folders()));
    let requests = workspace.as_ref().map(|it| cx.call(ReadRequestBook { workspace: it.id }));
    let history = workspace.as_ref().map(|it| cx.call(ReadGuestHistory { workspace: it.id }));
    let data_dir = cx.state.data_dir.clone();
    move |path| {
        let limit = u64::try_from(muster_formats::MAX_BYTES).unwrap_or(u64::MAX);
        let bytes = files::read_within(path, limit)?.bytes;
        let source = SourceFile {
            path: &path.file_name().unwrap_or_default().to_string_lossy(),
            bytes: &bytes,
        };
        let requests = requests.map(Task::wait).transpose().map_err(|it| it.headline)?;
        let mut frameworks = known.map_or_else(shipped_frameworks, Iterator::collect);
        frameworks.sort_by_key(|it| Some(it.hash()) != chosen);
        let history =
            history.map(Task::wait).transpose().map_err(|it| it.headline)?.unwrap_or_default();
        let context = TableContext { workspace, assessment, requests, history, review, data_dir };
        TableImport::open(&source, frameworks, context, purpose)
            .map_err(|it| format!("{}. {}", it.headline, it.remedy))
    }
}

fn with_page(path: &Path, table: TableImport) -> (PathBuf, Option<MappingPage>) {
    (path.to_owned(), Some(MappingPage::new(table)))
}

/// Lets the user choose the file of an earlier review, and shows it. The framework `chosen` is
/// tried first.
pub fn choose_file(
    ctx: &Context,
    cx: &mut PageContext<'_, PageState>,
    chosen: Option<FrameworkHash>,
) {
    let read = table_reader(cx, Some(TableUse::EarlierReview), chosen);
    cx.page_state.answer_table.reading =
        files::open_with(ctx, tr!("tables-title"), |path| Ok(with_page(path, read(path)?)));
}

/// Lets the user choose a table with actions, and shows it.
pub fn choose_actions(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    let read = table_reader(cx, Some(TableUse::Actions), None);
    cx.page_state.answer_table.reading =
        files::open_with(ctx, tr!("plan-import-title"), |path| Ok(with_page(path, read(path)?)));
}

/// Shows a table as a list of questions.
pub fn read_questions(ctx: &Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    let read = table_reader(cx, Some(TableUse::Questions), None);
    cx.page_state.answer_table.reading =
        files::read_with(ctx, || Some(path), |path| Ok(with_page(path, read(path)?)));
}

/// Shows a dropped table; on Plan, its actions. Muster's own sheet of answers is passed on as a
/// reply.
pub fn read_dropped(ctx: &Context, cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    let read =
        table_reader(cx, (cx.state.screen == Screen::Plan).then_some(TableUse::Actions), None);
    let has_review = cx.review().is_some();
    let read = move |path: &Path| {
        if response::is_reply(path) {
            return Ok((path.to_owned(), None));
        }
        let table = read(path)?;
        Ok(if table.is_foreign() || !has_review || !table.reading.actions.is_empty() {
            with_page(path, table)
        } else {
            (path.to_owned(), None)
        })
    };
    cx.page_state.answer_table.reading = files::read_with(ctx, || Some(path), read);
}

/// Opens the page for a file that was read, and closes it once the table is imported.
pub fn finish_tasks(ctx: &Context, cx: &mut PageContext<'_, PageState>) {
    if std::mem::take(&mut cx.page_state.answer_table.is_requested) {
        choose_file(ctx, cx, None);
    }
    match cx.page_state.answer_table.reading.take() {
        None => {}
        Some(Ok((_, Some(page)))) => {
            cx.page_state.answer_table.form = Some(ImportForm {
                page,
                screen: cx.state.screen,
                date: String::new(),
                title: String::new(),
                checked: None,
                saving: Task::Idle,
            });
        }
        Some(Ok((path, None))) => {
            cx.page_state.answer_table.form = None;
            cx.route(Route::ReadReplies(path));
        }
        Some(Err(sentence)) => cx.show_warning(tr!("tables-not-imported"), &sentence),
    }
    match cx.page_state.answer_table.form.as_mut().and_then(|it| it.saving.take()) {
        None => {}
        Some(Ok(read)) => {
            cx.page_state.answer_table.form = None;
            show_imported(cx, read.review);
        }
        Some(Err(failure)) => cx.show_failure(failure),
    }
}

/// Shows the result of the imported review, or that of a later one which is compared with it.
fn show_imported(cx: &mut PageContext<'_, PageState>, id: Option<ReviewId>) {
    let Some(review) = id.and_then(|it| cx.workspace()?.reviews.get(&it)) else { return };
    if cx
        .review()
        .is_none_or(|it| it.assessment != review.assessment || it.phase() == Phase::Collecting)
    {
        cx.push_effect(Effect::ShowReview(review.id));
    }
    cx.push_effect(Effect::Go(Screen::Result));
}

/// Draws the page.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(mut form) = cx.page_state.answer_table.form.take() else { return };
    if form.page.mapper().purpose() == TableUse::Questions {
        return draw_questions(ui, cx, form);
    }
    let Some(synced) = cx.synced_workspace() else { return };
    if form.page.mapper().is_behind(&synced.workspace) {
        let workspace = Arc::clone(&synced.workspace);
        form.page.refresh(ui.ctx(), |it| it.follow(workspace));
    }
    let checked = form.check(cx, &synced.workspace);
    let today = local_time::local_day(cx.now);
    let CheckedImport { table, workspace, preview } = &checked;
    let typed = (form.date.clone(), form.title.clone());
    form.page.is_saving = form.saving.is_running();
    let end = form.page.ui(ui, preview.as_ref().err().map(String::as_str), |ui| {
        if table.purpose() == TableUse::EarlierReview {
            draw_review_fields(ui, &mut form.date, &mut form.title, today);
        }
        if let Ok(preview) = preview {
            cautions::draw_doubts(ui, workspace, preview.cautions(), &[]);
        }
    });

    match end {
        Some(MappingEnd::Cancel) => return,
        Some(MappingEnd::Confirm) if !form.saving.is_running() => form.save(cx, workspace),
        Some(MappingEnd::Confirm) | None => {}
    }
    if typed.0 == form.date && typed.1 == form.title {
        form.checked = Some(checked);
    }
    cx.page_state.answer_table.form = Some(form);
}

/// Draws the page of a table that becomes a framework on this device.
fn draw_questions(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, mut form: ImportForm) {
    let folder = cx.state.workspace_folder().or_else(|| cx.state.data_dir.clone());
    let why_not =
        cx.state.read_only.as_deref().or(folder.is_none().then_some(tr!("frameworks-no-folder")));
    match (form.page.ui(ui, why_not, |_| {}), folder) {
        (Some(MappingEnd::Cancel), _) => return,
        (Some(MappingEnd::Confirm), Some(folder)) => {
            let framework = form.page.mapper().framework_to_keep();
            let Err(err) = library::save_framework(&folder, framework) else {
                cx.shared.packs.read_again();
                let headline =
                    tr!("frameworks-kept", title = framework.localized(&framework.pack().title));
                return cx.show(ToastKind::Done, headline, tr!("frameworks-kept-remedy"));
            };
            cx.show_warning(tr!("tables-not-imported"), &advice::io_message(&err));
        }
        (Some(MappingEnd::Confirm) | None, _) => {}
    }
    cx.page_state.answer_table.form = Some(form);
}

fn draw_review_fields(ui: &mut Ui, date: &mut String, title: &mut String, today: Date) {
    let default_title = parse_relative_day(date, today).map(defaults::half_year);
    ui.columns_const(|[left, middle, _]| {
        day_field::draw_past_field(left, tr!("tables-date"), date, today);
        field::field(middle, tr!("tables-review-title"), &default_title.unwrap_or_default(), title);
    });
}

impl ImportForm {
    /// Takes the last preview, or makes a new one if the mapping or the workspace has changed.
    fn check(
        &mut self,
        cx: &PageContext<'_, PageState>,
        workspace: &Arc<Workspace>,
    ) -> CheckedImport {
        let table = Arc::clone(self.page.mapper());
        if let Some(checked) = self.checked.take()
            && Arc::ptr_eq(&checked.table, &table)
            && Arc::ptr_eq(&checked.workspace, workspace)
        {
            return checked;
        }
        let preview = if table.purpose() == TableUse::EarlierReview {
            self.earlier_review(cx, workspace).and_then(|it| cx.preview(&it))
        } else {
            cx.preview(&RecordTable { table: Arc::clone(&table) })
        };
        CheckedImport { table, workspace: Arc::clone(workspace), preview }
    }

    fn earlier_review(
        &self,
        cx: &PageContext<'_, PageState>,
        workspace: &Workspace,
    ) -> Result<ImportTable, String> {
        let table = Arc::clone(self.page.mapper());
        let today = local_time::local_day(cx.now);
        let day = parse_relative_day(&self.date, today).ok_or(tr!("tables-needs-date"))?;

        Ok(ImportTable { review: table.to_review(workspace, &self.title, day), table })
    }

    fn save(&mut self, cx: &mut PageContext<'_, PageState>, workspace: &Workspace) {
        let table = Arc::clone(self.page.mapper());
        if table.purpose() != TableUse::EarlierReview {
            self.saving = cx.start(RecordTable { table });
        } else if let Ok(case) = self.earlier_review(cx, workspace) {
            self.saving = cx.start(case);
        }
    }
}
