//! The dialog that maps a table of another tool, and imports it as an earlier review or passes it on as a reply.

use std::{path::PathBuf, sync::Arc};

use egui::{Context, Ui};
use muster_formats::{
    SourceFile,
    answer_table::{ColumnPurpose, SkipReason, TableMapping},
    sheet,
};
use muster_guests::intake::{self, table_rows};
use muster_model::{ids::ReviewId, workspace::ReviewState};
use muster_system::local_time;
use muster_view::{
    review::{
        defaults,
        table_import::{TableImport, TableProblem, purpose_name},
    },
    text::{
        day::parse_relative_day,
        i18n::{self, tr},
    },
    use_case::{
        Outcome,
        import_table::{ImportTable, TableRead},
    },
};

use super::{
    Drafts,
    reply_check::{self, row::RowTable},
};
use crate::{
    command::Effect,
    files,
    page::{
        PageContext, cautions, day_field,
        table_mapping::{self, DIALOG_WIDTH, LIST_WIDTH, WIDE_LIST, draw_grid, draw_list},
    },
    route::Route,
    state::toasts::ToastKind,
    task::Task,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, text,
    },
};

/// The file that is being read, and the dialog while it is open.
#[derive(Debug, Default)]
pub struct EarlierReviewDraft {
    /// Whether the user asked in the palette to choose a file.
    pub is_requested: bool,
    reading: Task<ReadFile, String>,
    form: Option<ImportForm>,
    /// A file whose questions the user is offered to import first.
    unknown: Option<UnknownTable>,
}

/// A table that names the questions of no framework.
#[derive(Debug)]
struct UnknownTable {
    path: PathBuf,
    /// Explanation, if it rates the groups of a framework.
    groups: Option<String>,
}

#[derive(Debug)]
enum ReadFile {
    Table(Arc<TableImport>, PathBuf),
    Unknown(UnknownTable),
    /// A dropped file that isn't a table of another tool.
    Reply(PathBuf),
}

#[derive(Debug)]
struct ImportForm {
    import: Arc<TableImport>,
    path: PathBuf,
    /// Whether all rows are shown, not only the open and the changed ones.
    is_expanded: bool,
    date: String,
    title: String,
    saving: Task<Outcome<TableRead>>,
}

/// Returns a function that reads a file in the background.
fn table_reader(
    cx: &PageContext<'_, Drafts>,
) -> impl FnOnce(PathBuf, &[u8]) -> Result<ReadFile, String> + use<> {
    let (preferred, library) = (cx.review().map(|it| it.assessment), cx.state.library_folders());
    let frameworks = cx.workspace().map(|it| TableImport::frameworks(it, preferred, library));
    let data_dir = cx.state.data_dir.clone();
    move |path, bytes| {
        let source = SourceFile { path: &path.to_string_lossy(), bytes };
        match TableImport::open(&source, frameworks.into_iter().flatten(), data_dir.as_deref()) {
            Ok(import) => Ok(ReadFile::Table(Arc::new(import), path)),
            Err(TableProblem::OtherQuestions) => {
                Ok(ReadFile::Unknown(UnknownTable { path, groups: None }))
            }
            Err(TableProblem::OnlyGroups(sentence)) => {
                Ok(ReadFile::Unknown(UnknownTable { path, groups: Some(sentence) }))
            }
            Err(TableProblem::Unreadable(sentence)) => Err(sentence),
        }
    }
}

/// Lets the user choose a file, and opens the dialog for it.
pub fn choose_file(ctx: &Context, cx: &mut PageContext<'_, Drafts>) {
    let read = table_reader(cx);
    let task = files::open_with(ctx, tr!("tables-title"), |it| {
        read(it.to_owned(), &files::read_small_file(it)?.bytes)
    });
    cx.drafts.earlier_review.reading = task;
}

/// Opens the dialog for a dropped table of another tool. Any other file is passed on as a reply.
pub fn read_dropped(ctx: &Context, cx: &mut PageContext<'_, Drafts>, path: PathBuf) {
    let read = table_reader(cx);
    let framework = cx.review().and_then(|it| cx.workspace()?.framework_of(it)).cloned();
    let task = Task::spawn(ctx.clone(), move || {
        let file = files::read_small_file(&path).ok().filter(|_| !intake::is_reply(&path));
        let bytes = file.map(|it| it.bytes).unwrap_or_default();
        let is_sheet = || framework.is_some_and(|it| sheet::read_valid_rows(&bytes, &it).is_ok());
        Some(Ok(match read(path.clone(), &bytes) {
            Ok(ReadFile::Table(import, path)) if import.is_foreign(&bytes) => {
                ReadFile::Table(import, path)
            }
            Ok(ReadFile::Unknown(table)) if !bytes.is_empty() && !is_sheet() => {
                ReadFile::Unknown(table)
            }
            Ok(_) | Err(_) => ReadFile::Reply(path),
        }))
    });
    cx.drafts.earlier_review.reading = task;
}

fn receive_file(cx: &mut PageContext<'_, Drafts>) {
    let draft = &mut cx.drafts.earlier_review;
    match draft.reading.take() {
        None => {}
        Some(Ok(ReadFile::Table(import, path))) => {
            let (date, title, saving) = (String::new(), String::new(), Task::default());
            draft.form = Some(ImportForm { import, path, is_expanded: false, date, title, saving });
        }
        Some(Ok(ReadFile::Unknown(table))) => draft.unknown = Some(table),
        Some(Ok(ReadFile::Reply(path))) => cx.route(Route::ReadReplies(path)),
        Some(Err(sentence)) => {
            let headline = tr!("tables-not-imported").to_owned();
            cx.push_effect(Effect::ShowMessage(ToastKind::Warning, headline, sentence));
        }
    }
}

/// Draws the dialog while it is open.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    if std::mem::take(&mut cx.drafts.earlier_review.is_requested) {
        choose_file(ui.ctx(), cx);
    }
    receive_file(cx);
    draw_unknown(ui, cx);
    let Some(mut form) = cx.drafts.earlier_review.form.take() else { return };
    form.saving.poll();
    match form.saving.take() {
        Some(Ok(outcome)) => return show_imported(cx, outcome.facts.review),
        Some(Err(failure)) => cx.show_failure(failure),
        None => {}
    }
    let mut case = Err(String::new());
    let result = dialog::show(ui, tr!("tables-title"), DIALOG_WIDTH, |ui| {
        dialog::head(ui, tr!("tables-title"), tr!("tables-means"));
        if draw_other_use(ui, cx, &form) {
            return Some(false);
        }
        case = draw_form(ui, cx, &mut form);
        let why_not = case.as_ref().err().map(String::as_str);
        if let Some(problem) = why_not {
            text::small(ui, problem);
        }
        let import = Button::primary(tr!("tables-import")).ignores_enter().why_not(why_not);
        dialog::confirm(ui, import)
    });
    match (result, case) {
        (DialogResult::With(false) | DialogResult::Dismissed, _) => return,
        (DialogResult::With(true), Ok(case)) if !form.saving.is_running() => {
            form.saving = cx.run(case);
        }
        (DialogResult::With(true) | DialogResult::Open, _) => {}
    }
    cx.drafts.earlier_review.form = Some(form);
}

/// Offers to import the questions of a file that fits no framework.
fn draw_unknown(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(table) = cx.drafts.earlier_review.unknown.take() else { return };
    let (title, sentence) = match &table.groups {
        Some(sentence) => (tr!("tables-no-questions"), sentence.as_str()),
        None => (tr!("tables-other-questions"), tr!("tables-own-framework")),
    };
    match dialog::show(ui, title, 520.0, |ui| {
        dialog::head(ui, title, sentence);
        dialog::confirm(ui, Button::primary(tr!("tables-import-questions")))
    }) {
        DialogResult::Open => cx.drafts.earlier_review.unknown = Some(table),
        DialogResult::With(true) => cx.route(Route::ImportFramework(table.path)),
        DialogResult::With(false) | DialogResult::Dismissed => {}
    }
}

/// Offers to use the table as a framework, or as replies to the open review. Returns whether the user chose that.
fn draw_other_use(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, form: &ImportForm) -> bool {
    let ImportForm { import, path, .. } = form;
    if import.reading.is_mostly_foreign() {
        text::body(ui, tr!("tables-own-framework"));
        if Button::link(tr!("tables-import-questions")).ui(ui).clicked() {
            cx.route(Route::ImportFramework(path.clone()));
            return true;
        }
    }
    let Some(review) = cx.review().filter(|it| it.state == ReviewState::Open) else { return false };
    let framework = cx.workspace().and_then(|it| it.framework_of(review));
    let is_chosen = framework.is_some_and(|it| it.hash() == import.framework.hash())
        && Button::link(&tr!("tables-use-now", title = &review.title)).ui(ui).clicked();
    if is_chosen {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let people = table_rows::preview(import);
        let responses = people.iter().map(|it| it.to_response(&name, review.id, cx.now)).collect();
        import.remember();
        reply_check::show(cx, responses, Vec::new());
    }
    is_chosen
}

/// Shows the imported review if the review shown has nothing to do with it.
fn show_imported(cx: &mut PageContext<'_, Drafts>, id: Option<ReviewId>) {
    let Some(review) = id.and_then(|it| cx.workspace()?.reviews.get(&it)) else { return };
    if cx.review().is_none_or(|it| it.assessment != review.assessment) {
        cx.push_effect(Effect::ShowReview(review.id));
    }
}

fn draw_form(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    form: &mut ImportForm,
) -> Result<ImportTable, String> {
    let workspace = cx.workspace().ok_or(tr!("command-why-workspace-first"))?;
    let today = local_time::local_day(cx.now);
    let default_title = parse_relative_day(&form.date, today).map(defaults::half_year);
    ui.columns_const(|[left, right]| {
        day_field::draw_past_field(left, tr!("tables-date"), &mut form.date, today);
        field::field(
            right,
            tr!("tables-review-title"),
            &default_title.unwrap_or_default(),
            &mut form.title,
        );
    });
    dialog::scrolled(ui, |ui| {
        // The scope keeps the ids of the lists below when a doubt is settled.
        ui.scope(|ui| cautions::draw_doubts(ui, workspace, &[], &form.import.doubts()));
        draw_mapping(ui, Arc::make_mut(&mut form.import));
        draw_rows(ui, form);
        for line in form.import.omissions() {
            text::small(ui, &line);
        }
    });
    let open = form.import.reading.skipped.get(&SkipReason::UnmappedValue).map_or(0, Vec::len);
    let open = (open > 0).then(|| format!(" · {}", tr!("reply-open-lines", n = open)));
    text::strong(ui, &(form.import.summary() + &open.unwrap_or_default()));
    let day = parse_relative_day(&form.date, today).ok_or(tr!("tables-needs-date"))?;
    let preferred = cx.review().map(|it| it.assessment);
    let review = form.import.to_review(workspace, preferred, &form.title, day);
    let case = ImportTable { table: Arc::clone(&form.import), review };
    cx.preview(&case).map(|_| case)
}

/// Draws the rows as the preview of a reply does.
fn draw_rows(ui: &mut Ui, form: &mut ImportForm) {
    let framework = form.import.framework.clone();
    let table = RowTable {
        framework: &framework.in_language(i18n::current_locale().code()),
        is_importable: true,
    };
    let mut n = 0;
    for person in table_rows::preview(&form.import) {
        let (name, mut rows) = (person.name.as_deref(), Vec::from_iter(&person.rows));
        rows.retain(|it| form.is_expanded || it.is_open() || it.answer.choice.is_some());
        n += person.rows.len() - rows.len();
        text::strong(ui, name.unwrap_or(tr!("tables-answers")));
        if let Some(answer) = ui.push_id(name, |ui| table.draw(ui, &rows)).inner {
            table_rows::set_answers(Arc::make_mut(&mut form.import), name, [answer]);
        }
    }
    form.is_expanded |= n > 0 && Button::link(&tr!("reply-show-all", n = n)).ui(ui).clicked();
}

fn draw_mapping(ui: &mut Ui, import: &mut TableImport) {
    let mut mapping = import.mapping().clone();
    let shown =
        import.tables.iter().position(|it| it.sheets == import.table().sheets).unwrap_or_default();
    let mut chosen = shown;
    draw_doubtful_rows(ui, import, &mut mapping);
    table_mapping::draw_halves(
        ui,
        &mut mapping,
        |ui, mapping| draw_columns(ui, import, &mut chosen, mapping),
        |ui, mapping| draw_values(ui, import, mapping),
    );
    if chosen != shown {
        import.choose_table(chosen);
    } else if mapping != *import.mapping() {
        let level = &ColumnPurpose::Level;
        import.is_level_column_chosen |=
            mapping.columns.get(level) != import.mapping().columns.get(level);
        import.set_mapping(mapping);
    }
}

fn draw_columns(ui: &mut Ui, import: &TableImport, sheet: &mut usize, mapping: &mut TableMapping) {
    draw_grid(ui, tr!("tables-columns"), WIDE_LIST, |ui| {
        if import.tables.len() > 1 {
            let name = |it: usize| {
                import.tables.get(it).map(|it| it.sheets.join(", ")).unwrap_or_default()
            };
            draw_list(ui, tr!("tables-sheet"), sheet, 0..import.tables.len(), name);
            ui.end_row();
        }
        for purpose in ColumnPurpose::ALL {
            let mut column = mapping.columns.remove(&purpose);
            let none = (purpose != ColumnPurpose::Id).then_some(None);
            let all = none.into_iter().chain((0..import.table().headings.len()).map(Some));
            draw_list(ui, purpose_name(purpose), &mut column, all, |it| import.column_name(it));
            mapping.columns.extend(column.map(|it| (purpose, it)));
            ui.end_row();
        }
    });
}

fn draw_values(ui: &mut Ui, import: &TableImport, mapping: &mut TableMapping) {
    draw_grid(ui, tr!("tables-values"), LIST_WIDTH, |ui| {
        for value in &import.reading.values {
            let (label, mut choice) =
                (tr!("tables-value", text = &value.text, n = value.count), value.choice);
            draw_list(ui, &label, &mut choice, import.choices(value).into_iter(), |it| {
                import.choice_name(value, it)
            });
            if choice != value.choice {
                mapping.levels.insert(value.text.clone(), choice);
            }
            if !value.is_certain {
                table_mapping::draw_proposed(ui);
            }
            ui.end_row();
        }
    });
}

/// Offers to take the rows that are only in doubt.
fn draw_doubtful_rows(ui: &mut Ui, import: &TableImport, mapping: &mut TableMapping) {
    let doubts = [
        (SkipReason::EarlierId, tr!("tables-take-earlier"), &mut mapping.takes_earlier_ids),
        (SkipReason::OtherTitle, tr!("tables-take-titles"), &mut mapping.takes_other_titles),
    ];
    for (reason, label, is_taken) in doubts {
        if *is_taken || import.reading.skipped.contains_key(&reason) {
            *is_taken = field::tick(ui, label, *is_taken).unwrap_or(*is_taken);
        }
    }
}
