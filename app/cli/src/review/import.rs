//! `muster review import`, and the options with which a table from another tool is mapped.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_formats::{
    SourceFile,
    answer_table::{ColumnPurpose, LevelChoice, SkipReason},
};
use muster_guests::intake::{preview::PreviewRow, table_rows};
use muster_model::{rights::Permission, time::Date};
use muster_view::{
    review::table_import::{TableImport, TableProblem},
    text::{i18n::tr, labels},
    use_case::import_table::{ImportTable, TableRead},
};

use crate::{
    UserConsent,
    answer::{
        import::read_sheet_file,
        reply_rows::{self, RowOptions},
    },
    arguments,
    failure::Failure,
    find,
    out::CliOutput,
    session::{self, CliSession, use_case::Accepted},
};

/// Import an earlier review from a workbook or CSV file of another tool
///
/// It becomes a finished review on its date, and later reviews are compared with it. Muster finds the sheet, the
/// framework and the column of ids by their content, and proposes the other columns and a level for each value. If it
/// isn't sure, it prints its proposal and asks; without a terminal it exits with 3, also with --yes. A confirmed mapping
/// is remembered for tables with the same headings.
///
/// If the file says that “No” is the expected answer to a question, “No” gets the highest level. A row with free text
/// stays open until you settle it. Every row that is left out is named. A questionnaire with questions of its own needs
/// `muster framework import` first.
///
/// Muster's own record (CSV, Excel or JSON) needs no mapping, but gives only people's answers. To keep decisions,
/// findings and the plan too, use `muster organisation continue`.
#[derive(Debug, clap::Args)]
pub(crate) struct ImportCommand {
    /// Workbook, CSV file, or Muster's record in JSON
    file: PathBuf,
    /// Day on which the review took place
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day)]
    date: Date,
    /// Title [default: the half-year of the date]
    #[arg(long)]
    title: Option<String>,
    /// Assessment, by title or id [default: the one whose questions the table names, or a new one]
    #[arg(long, value_name = "TITLE|ID")]
    assessment: Option<String>,
    #[command(flatten)]
    table: TableArguments,
    #[command(flatten)]
    rows: RowOptions,
    /// Only print what would be imported, with every row
    #[arg(long)]
    dry_run: bool,
    /// Import although many rows are left out or open. It accepts no proposal
    #[arg(long)]
    yes: bool,
}

/// Corrections to the proposed mapping of a table.
#[derive(Debug, Default, PartialEq, Eq, clap::Args)]
pub(crate) struct TableArguments {
    /// Sheet of a table from another tool [default: the one with the most answers]
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Columns by heading or letter, such as level=F,note=Remarks,target=none; also id and person
    #[arg(long, value_name = "PURPOSE=COLUMN,…")]
    columns: Vec<String>,
    /// Levels of the table's values, such as 0=1,Done=Met,Open=skip; also na and dont-know
    #[arg(long, value_name = "VALUE=LEVEL,…")]
    levels: Vec<String>,
    /// Also take rows with ids of an earlier edition, or with titles that differ from their questions
    #[arg(long, value_name = "ROWS", value_delimiter = ',')]
    take: Vec<DoubtfulRows>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum DoubtfulRows {
    EarlierIds,
    OtherTitles,
}

/// Splits `a=1,b, c=2` into pairs. A name may contain commas.
pub(crate) fn split_pairs(lists: &[String]) -> Result<Vec<(&str, &str)>, Failure> {
    let mut pairs = Vec::new();
    for list in lists {
        let mut rest = list.as_str();
        while !rest.is_empty() {
            let wrong = || {
                Failure::usage(
                    format!("“{rest}” has no “=”"),
                    "Write pairs such as level=F or Yes=4",
                )
            };
            let (name, after) = rest.split_once('=').ok_or_else(wrong)?;
            let (value, next) = after.split_once(',').unwrap_or((after, ""));
            pairs.push((name.trim(), value.trim()));
            rest = next;
        }
    }
    Ok(pairs)
}

pub(crate) fn unknown(
    what: &str,
    name: &str,
    available: impl IntoIterator<Item = String>,
) -> Failure {
    let available: Vec<String> = available.into_iter().collect();
    Failure::usage(
        format!("There is no {what} “{name}”"),
        format!("Available: {}", available.join(", ")),
    )
}

fn choice_word(choice: LevelChoice) -> String {
    match choice {
        LevelChoice::Level(number) => number.to_string(),
        LevelChoice::NotApplicable => "na".to_owned(),
        LevelChoice::DontKnow => "dont-know".to_owned(),
        LevelChoice::LeaveOut => "skip".to_owned(),
    }
}

impl TableArguments {
    /// Changes the mapping of `import` as the arguments say.
    pub(crate) fn apply(&self, import: &mut TableImport) -> Result<(), Failure> {
        if let Some(name) = &self.sheet {
            let mut tables = import.tables.iter();
            let found =
                tables.position(|it| it.sheets.iter().any(|it| it.eq_ignore_ascii_case(name)));
            let all = import.tables.iter().flat_map(|it| it.sheets.clone());
            let found =
                found.ok_or_else(|| unknown("sheet with ids of questions called", name, all))?;
            import.choose_table(found);
        }
        let mut mapping = import.mapping().clone();
        for (name, column) in split_pairs(&self.columns)? {
            let purpose = ColumnPurpose::ALL.into_iter().find(|it| it.name() == name);
            let all = ColumnPurpose::ALL.map(|it| it.name().to_owned());
            let purpose = purpose.ok_or_else(|| unknown("purpose", name, all))?;
            mapping.columns.remove(&purpose);
            import.is_level_column_chosen |= purpose == ColumnPurpose::Level;
            if column != "none" {
                let all = (0..import.table().headings.len()).map(|it| import.column_name(Some(it)));
                let found = import
                    .table()
                    .find_column(column)
                    .ok_or_else(|| unknown("column", column, all))?;
                mapping.columns.insert(purpose, found);
            }
        }
        mapping.takes_earlier_ids = self.take.contains(&DoubtfulRows::EarlierIds);
        mapping.takes_other_titles = self.take.contains(&DoubtfulRows::OtherTitles);
        import.set_mapping(mapping.clone());
        for (text, word) in split_pairs(&self.levels)? {
            let (values, wanted) = (|| import.reading.values.iter(), text.to_lowercase());
            let value = values().find(|it| it.text.to_lowercase() == wanted);
            let value = value.or_else(|| values().find(|it| it.words.to_lowercase() == wanted));
            let value =
                value.ok_or_else(|| unknown("value", text, values().map(|it| it.text.clone())))?;
            let is_named = |it: &LevelChoice| {
                let name = import.choice_name(value, *it).to_lowercase();
                choice_word(*it) == word || name.rsplit(" · ").next() == Some(&word.to_lowercase())
            };
            let choice = import.choices(value).into_iter().find(is_named);
            let all = import.choices(value).into_iter().map(choice_word);
            mapping
                .levels
                .insert(value.text.clone(), choice.ok_or_else(|| unknown("level", word, all))?);
        }
        import.set_mapping(mapping);
        Ok(())
    }
}

/// Asks about a mapping that is only proposed, or that leaves out many rows. `consent` covers only the latter.
pub(crate) fn confirm_mapping(
    import: &TableImport,
    rows: &RowOptions,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (accepted, doubts) =
        (Accepted { cautions: consent, doubts: rows.accept.into() }, import.doubts());
    let Err(decision) =
        accepted.check(&doubts, ", or correct it with --sheet, --columns and --levels")
    else {
        return Ok(());
    };
    let lines: Vec<&str> = doubts.iter().map(|it| it.advice.headline.as_str()).collect();
    if is_confirmed(&format!("{}.\nIs the table read correctly?", lines.join(".\n")), out)? {
        return Ok(());
    }
    out.json(TableRead::from(import))?;
    Err(decision)
}

/// Asks a question on the terminal, if there is one. Returns whether the user agreed.
pub(crate) fn is_confirmed(question: &str, out: &mut CliOutput) -> Result<bool, Failure> {
    Ok(out.can_ask() && out.ask(format!("{question} [y/N]"))?.eq_ignore_ascii_case("y"))
}

/// Prints the sheet, the columns, the level of each value, and all rows that are left out.
pub(crate) fn print_mapping(import: &TableImport, out: &mut CliOutput) -> Result<(), Failure> {
    let sheets = import.table().sheets.join(", ");
    if !sheets.is_empty() {
        out.line(format!("Sheet: {sheets}"))?;
    }
    let column = |it: ColumnPurpose| {
        format!("{}: {}", it.name(), import.column_name(import.mapping().columns.get(&it).copied()))
    };
    out.line(format!("Columns: {}", ColumnPurpose::ALL.map(column).join("; ")))?;
    let mut rows = vec![["value", "cells", "read as", ""].map(str::to_owned).to_vec()];
    for it in &import.reading.values {
        let remark = if it.is_certain { "" } else { "proposed" };
        rows.push(vec![
            it.text.clone(),
            it.count.to_string(),
            import.choice_name(it, it.choice),
            remark.to_owned(),
        ]);
    }
    if !import.reading.is_export {
        out.table(&rows)?;
    }
    import.omissions().iter().try_for_each(|it| out.line(it))?;
    for (reason, option) in
        [(SkipReason::EarlierId, "earlier-ids"), (SkipReason::OtherTitle, "other-titles")]
    {
        if import.reading.skipped.contains_key(&reason) {
            out.line(format!("--take {option} imports the rows that are in doubt."))?;
        }
    }
    if import.reading.is_mostly_foreign() {
        out.line(
            "If the file has questions of its own, import them first: `muster framework import`.",
        )?;
    }
    out.line(import.summary())
}

/// Returns the error for a `file` that can't be imported as a table.
pub(crate) fn refuse_table(problem: TableProblem, file: &Path) -> Failure {
    match problem {
        TableProblem::Unreadable(sentence) | TableProblem::OnlyGroups(sentence) => {
            Failure::failed(sentence, "Nothing was changed")
        }
        TableProblem::OtherQuestions => Failure::failed(
            tr!("tables-other-questions"),
            format!(
                "If it has questions of its own, import them first: `muster framework import \"{}\"`. Then import the file again for its answers",
                file.display()
            ),
        ),
    }
}

impl ImportCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let synced = session.synced_workspace()?;
        let workspace = &synced.workspace;
        workspace.may(Permission::OpenReview)?;
        let named = self.assessment.as_deref().map(|it| find::assessment(workspace, Some(it)));
        let named = named.transpose()?.map(|it| workspace.latest_in_series(it).id);
        let preferred = named.or_else(|| Some(workspace.current_review()?.assessment));
        let frameworks = TableImport::frameworks(workspace, preferred, session.library_folders())
            .take(named.map_or(usize::MAX, |_| 1));
        let bytes = read_sheet_file(&self.file)?;
        let source = SourceFile { path: &self.file.to_string_lossy(), bytes: &bytes };
        let mut import = TableImport::open(&source, frameworks, Some(session.data_dir()))
            .map_err(|it| refuse_table(it, &self.file))?;
        self.table.apply(&mut import)?;
        self.rows.apply_to_table(&mut import)?;
        self.print_rows(&import, out)?;
        print_mapping(&import, out)?;
        let title = self.title.as_deref().unwrap_or_default();
        if self.dry_run {
            session::plan(workspace, &import.to_review(workspace, preferred, title, self.date))?;
            out.line("Nothing was changed.")?;
            return out.json(TableRead::from(&import));
        }
        confirm_mapping(&import, &self.rows, self.yes.into(), out)?;
        self.settle_open_rows(&mut import, out)?;
        let review = import.to_review(workspace, preferred, title, self.date);
        let accepted = Accepted { cautions: self.yes.into(), doubts: UserConsent::Given };
        let outcome =
            session.run(&ImportTable { table: Arc::new(import), review }, accepted).await?;
        out.describe(&outcome)?;
        out.json(outcome)
    }

    /// Prints the rows that are open or were changed; all of them in a dry run.
    fn print_rows(&self, import: &TableImport, out: &mut CliOutput) -> Result<(), Failure> {
        let is_shown =
            |it: &&PreviewRow| self.dry_run || it.is_open() || it.answer.choice.is_some();
        for person in table_rows::preview(import) {
            let mut rows = person.rows.iter().filter(is_shown).peekable();
            if let (Some(name), Some(_)) = (&person.name, rows.peek()) {
                out.line(name)?;
            }
            rows.try_for_each(|it| reply_rows::print_row(&import.framework, it, 'x', out))?;
        }
        Ok(())
    }

    /// Asks about the open rows, because they can't be added to a closed review later.
    fn settle_open_rows(
        &self,
        import: &mut TableImport,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        if self.rows.skip_open || self.yes {
            return Ok(());
        }
        for person in table_rows::preview(import) {
            if out.can_ask() && person.rows.iter().any(PreviewRow::is_open) {
                let answers = reply_rows::ask_about_rows(&import.framework, &person.rows, out)?;
                table_rows::set_answers(import, person.name.as_deref(), answers);
            }
        }
        let rows = table_rows::preview(import).into_iter().flat_map(|it| it.rows);
        let open = rows.filter(PreviewRow::is_open).count();
        if open == 0 {
            return Ok(());
        }
        out.json(TableRead::from(&*import))?;
        Err(Failure::decision(
            format!("{} still open", labels::count(open, "line is", "lines are")),
            "Nothing was changed. Use --set QUESTION=ANSWER for single rows, or --skip-open",
        ))
    }
}
