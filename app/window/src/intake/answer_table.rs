//! The import of a table with answers, for the running review or as an earlier one. It is shown in place of the page
//! on which it was opened.

use std::{path::PathBuf, sync::Arc};

use egui::{Context, Ui};
use muster_formats::SourceFile;
use muster_guests::intake;
use muster_model::{
    ids::{FrameworkHash, ReviewId},
    time::Date,
    workspace::Workspace,
};
use muster_system::local_time;
use muster_view::{
    review::{
        defaults,
        table_import::{TableContext, TableImport},
    },
    text::{day::parse_relative_day, i18n::tr, screen::Screen},
    use_case::{
        Outcome, Preview,
        import_table::{ImportTable, RecordTable, TableRead},
    },
};

use super::Drafts;
use crate::{
    bridge::requests::ReadRequestBook,
    command::Effect,
    files,
    page::{
        PageContext, cautions, day_field,
        mapping::{MappingEnd, MappingPage},
    },
    route::Route,
    task::Task,
    widgets::{Button, field, text},
};

/// The file that is being read, and its page while that is open.
#[derive(Debug, Default)]
pub struct AnswerTableDraft {
    /// Whether the user asked in the palette to choose a file.
    pub is_requested: bool,
    /// Gives no page for a dropped file that is a reply.
    reading: Task<(PathBuf, Option<MappingPage<TableImport>>), String>,
    form: Option<ImportForm>,
}

#[derive(Debug)]
struct ImportForm {
    page: MappingPage<TableImport>,
    path: PathBuf,
    screen: Screen,
    date: String,
    title: String,
    checked: Option<CheckedImport>,
    saving: Task<Outcome<TableRead>>,
}

/// A preview with its inputs. Planning thousands of answers is too slow for every frame.
#[derive(Debug)]
struct CheckedImport {
    table: Arc<TableImport>,
    workspace: Arc<Workspace>,
    preview: Result<Preview, String>,
}

impl AnswerTableDraft {
    /// Returns whether a table is shown in place of `screen`.
    pub(crate) fn covers(&self, screen: Screen) -> bool {
        self.form.as_ref().is_some_and(|it| it.screen == screen)
    }
}

/// Returns a function that reads a file in the background. The table may become answers in `review`. The
/// framework `chosen` is tried first.
fn table_reader(
    cx: &mut PageContext<'_, Drafts>,
    review: Option<ReviewId>,
    chosen: Option<FrameworkHash>,
) -> Option<impl FnOnce(&SourceFile<'_>) -> Result<TableImport, String> + use<>> {
    let workspace: Arc<Workspace> = Arc::clone(&cx.synced_workspace()?.workspace);
    let (preferred, library) = (cx.review().map(|it| it.assessment), cx.state.library_folders());
    let frameworks = TableImport::frameworks(&workspace, preferred, library);
    let requests = cx.call(ReadRequestBook { workspace: workspace.id });
    let data_dir = cx.state.data_dir.clone();
    Some(move |source: &SourceFile<'_>| {
        let requests = requests.wait().map_err(|it| it.headline)?;
        let context = TableContext { workspace, requests, review, data_dir };
        let Some(chosen) = chosen else { return TableImport::open(source, frameworks, context) };
        let mut frameworks: Vec<_> = frameworks.collect();
        frameworks.sort_by_key(|it| it.hash() != chosen);
        TableImport::open(source, frameworks, context)
    })
}

/// Lets the user choose the file of an earlier review, and shows it. The framework `chosen` is tried first.
pub fn choose_file(ctx: &Context, cx: &mut PageContext<'_, Drafts>, chosen: Option<FrameworkHash>) {
    let Some(read) = table_reader(cx, None, chosen) else { return };
    cx.drafts.answer_table.reading = files::open_with(ctx, tr!("tables-title"), |path| {
        let bytes = files::read_small_file(path)?.bytes;
        let table = read(&SourceFile { path: &path.to_string_lossy(), bytes: &bytes })?;
        Ok((path.to_owned(), Some(MappingPage::new(table))))
    });
}

/// Shows a dropped table of another tool. Any other file is passed on as a reply.
pub fn read_dropped(ctx: &Context, cx: &mut PageContext<'_, Drafts>, path: PathBuf) {
    let review = cx.review().map(|it| it.id);
    let Some(read) = table_reader(cx, review, None) else { return };
    cx.drafts.answer_table.reading = Task::spawn(ctx.clone(), move || {
        let file = files::read_small_file(&path).ok().filter(|_| !intake::is_reply(&path));
        let table = file.and_then(|file| {
            let table = read(&SourceFile { path: &path.to_string_lossy(), bytes: &file.bytes });
            table.ok().filter(|it| it.is_foreign(&file.bytes))
        });
        Some(Ok((path, table.map(MappingPage::new))))
    });
}

/// Opens the page for a file that was read, and closes it once the table is imported.
pub fn finish_tasks(ctx: &Context, cx: &mut PageContext<'_, Drafts>) {
    if std::mem::take(&mut cx.drafts.answer_table.is_requested) {
        choose_file(ctx, cx, None);
    }
    match cx.drafts.answer_table.reading.take() {
        None => {}
        Some(Ok((path, Some(page)))) => {
            cx.drafts.answer_table.form = Some(ImportForm {
                page,
                path,
                screen: cx.state.screen,
                date: String::new(),
                title: String::new(),
                checked: None,
                saving: Task::Idle,
            });
        }
        Some(Ok((path, None))) => {
            cx.drafts.answer_table.form = None;
            cx.route(Route::ReadReplies(path));
        }
        Some(Err(sentence)) => cx.show_warning(tr!("tables-not-imported"), &sentence),
    }
    match cx.drafts.answer_table.form.as_mut().and_then(|it| it.saving.take()) {
        None => {}
        Some(Ok(outcome)) => {
            cx.drafts.answer_table.form = None;
            show_imported(cx, outcome.facts.review);
        }
        Some(Err(failure)) => cx.show_failure(failure),
    }
}

/// Shows the imported review if the review shown has nothing to do with it.
fn show_imported(cx: &mut PageContext<'_, Drafts>, id: Option<ReviewId>) {
    let Some(review) = id.and_then(|it| cx.workspace()?.reviews.get(&it)) else { return };
    if cx.review().is_none_or(|it| it.assessment != review.assessment) {
        cx.push_effect(Effect::ShowReview(review.id));
    }
}

/// Draws the page.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(mut form) = cx.drafts.answer_table.form.take() else { return };
    let Some(synced) = cx.synced_workspace() else { return };
    let (checked, today) = (form.check(cx, &synced.workspace), local_time::local_day(cx.now));
    let CheckedImport { table, workspace, preview } = &checked;
    let (typed, mut imports_questions) = ((form.date.clone(), form.title.clone()), false);
    let end = form.page.ui(ui, preview.as_ref().err().map(String::as_str), |ui| {
        if table.has_own_questions() {
            imports_questions = Button::link(tr!("tables-import-questions")).ui(ui).clicked();
        }
        if table.running_review().is_none() {
            draw_review_fields(ui, &mut form.date, &mut form.title, today);
        }
        if let Ok(preview) = preview {
            cautions::draw_doubts(ui, workspace, preview.plan.cautions(), &[]);
        }
    });
    if imports_questions {
        return cx.route(Route::ImportFramework(form.path));
    }
    match end {
        Some(MappingEnd::Cancel) => return,
        Some(MappingEnd::Confirm) if !form.saving.is_running() => form.save(cx, workspace),
        Some(MappingEnd::Confirm) | None => {}
    }
    if typed.0 == form.date && typed.1 == form.title {
        form.checked = Some(checked);
    }
    cx.drafts.answer_table.form = Some(form);
}

fn draw_review_fields(ui: &mut Ui, date: &mut String, title: &mut String, today: Date) {
    let default_title = parse_relative_day(date, today).map(defaults::half_year);
    ui.columns_const(|[left, middle, right]| {
        day_field::draw_past_field(left, tr!("tables-date"), date, today);
        field::field(middle, tr!("tables-review-title"), &default_title.unwrap_or_default(), title);
        right.vertical(|ui| text::small(ui, tr!("tables-means")));
    });
}

impl ImportForm {
    /// Takes the last preview, or makes a new one if the mapping or the workspace has changed.
    fn check(&mut self, cx: &PageContext<'_, Drafts>, workspace: &Arc<Workspace>) -> CheckedImport {
        let table = Arc::clone(self.page.mapper());
        if let Some(checked) = self.checked.take()
            && Arc::ptr_eq(&checked.table, &table)
            && Arc::ptr_eq(&checked.workspace, workspace)
        {
            return checked;
        }
        let preview = match table.running_review() {
            Some(_) => cx.preview(&RecordTable { table: Arc::clone(&table) }),
            None => self.earlier_review(cx, workspace).and_then(|it| cx.preview(&it)),
        };
        CheckedImport { table, workspace: Arc::clone(workspace), preview }
    }

    fn earlier_review(
        &self,
        cx: &PageContext<'_, Drafts>,
        workspace: &Workspace,
    ) -> Result<ImportTable, String> {
        let (table, today) = (Arc::clone(self.page.mapper()), local_time::local_day(cx.now));
        let day = parse_relative_day(&self.date, today).ok_or(tr!("tables-needs-date"))?;
        let preferred = cx.review().map(|it| it.assessment);
        Ok(ImportTable { review: table.to_review(workspace, preferred, &self.title, day), table })
    }

    fn save(&mut self, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
        let table = Arc::clone(self.page.mapper());
        if table.running_review().is_some() {
            self.saving = cx.run(RecordTable { table });
        } else if let Ok(case) = self.earlier_review(cx, workspace) {
            self.saving = cx.run(case);
        }
    }
}
