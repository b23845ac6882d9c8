//! A table from another tool while it is imported: its framework, the mapping, and the sentences about both.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_formats::{
    ImportProblem, SourceFile,
    answer_table::{
        AnswerTable, ColumnPurpose, LevelChoice, MappedValue, RowPlace, SkipReason, TableFile,
        TableMapping, TableReading,
    },
};
use muster_model::{
    answer::short_code,
    edit::ImportedContent,
    framework::{Framework, Scale, shipped_frameworks},
    ids::AssessmentId,
    intent::{ImportReview, ReviewedAssessment},
    time::Date,
    workspace::Workspace,
};

use super::{
    defaults::{self, QuestionSet},
    mapping_memory::MappingMemory,
};
use crate::{
    library,
    text::{advice::Advice, explain, i18n::tr, labels},
    use_case::{Doubt, DoubtKind},
};

/// Number of questions from which a table fits an assessment so well that no other framework is tried.
const CLEAR_FIT: usize = 10;

/// A reason why a file can't be imported as a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TableProblem {
    /// It is no table, as this text says, with what to do.
    Unreadable(String),
    /// It names the questions of no framework.
    OtherQuestions,
    /// It rates groups of a framework instead of its questions, as this sentence says.
    OnlyGroups(String),
}

/// A table with its mapping.
#[derive(Debug, Clone)]
pub struct TableImport {
    /// The framework whose questions the table names.
    pub framework: Arc<Framework>,
    /// All tables of the file that name questions.
    pub tables: Vec<AnswerTable>,
    /// Outcome of the current mapping.
    pub reading: TableReading,
    /// Whether the mapping was confirmed for an earlier table with these headings.
    pub is_remembered: bool,
    /// Whether only a few ids speak for the framework, and it isn't the first that was tried.
    is_framework_guessed: bool,
    /// Whether the user has chosen the sheet.
    is_sheet_chosen: bool,
    /// Whether the user has chosen the column of levels.
    pub is_level_column_chosen: bool,
    file: TableFile,
    file_name: String,
    table: AnswerTable,
    mapping: TableMapping,
    memory: MappingMemory,
}

impl TableImport {
    /// Reads a file for the one of `frameworks` that it fits best, the first of equals.
    pub fn open(
        source: &SourceFile<'_>,
        frameworks: impl IntoIterator<Item = Arc<Framework>>,
        data_dir: Option<&Path>,
    ) -> Result<Self, TableProblem> {
        let file = TableFile::read(source).map_err(|it| {
            let ImportProblem { what, hint, .. } = it.main_problem();
            let (what, remedy) = (explain::import_problem(what), explain::import_remedy(hint));
            TableProblem::Unreadable([what, remedy].map(|it| labels::capitalize(&it)).join(". "))
        })?;
        let mut best: Option<(usize, Arc<Framework>, Vec<AnswerTable>)> = None;
        let mut is_framework_guessed = false;
        let mut by_groups = None;
        for (position, framework) in frameworks.into_iter().enumerate() {
            let tables = file.find_tables(&framework);
            if tables.is_empty() && by_groups.is_none() {
                by_groups = describe_groups(&file, &framework);
            }
            let Some(table) = tables.first() else { continue };
            let reading = table.read(&file, &framework, &table.propose(&framework));
            if reading.is_chance_match() {
                continue;
            }
            // With most of the framework's ids, other titles are rather those of another language.
            let is_unrelated = reading.rows.is_empty()
                && reading.is_mostly_foreign()
                && table.questions * 2 <= framework.questions().len();
            // The user may still take such rows for the preferred framework.
            let fit = if is_unrelated { usize::from(position == 0) } else { table.questions + 1 };
            if fit > best.as_ref().map_or(0, |it| it.0) {
                is_framework_guessed = position > 0 && fit <= CLEAR_FIT && !reading.is_export;
                best = Some((fit, framework, tables));
            }
            if fit > CLEAR_FIT
                && best.as_ref().is_some_and(|it| it.2.iter().any(AnswerTable::is_mostly_known))
            {
                break;
            }
        }
        if let Some(sentence) = by_groups
            && (best.as_ref().is_none_or(|it| it.0 == 1) || is_framework_guessed)
        {
            return Err(TableProblem::OnlyGroups(sentence));
        }
        let (_, framework, tables) = best.ok_or(TableProblem::OtherQuestions)?;
        let table = tables.first().cloned().ok_or(TableProblem::OtherQuestions)?;
        let mut import = Self {
            framework,
            tables,
            reading: TableReading::default(),
            is_remembered: false,
            is_framework_guessed,
            is_sheet_chosen: false,
            is_level_column_chosen: false,
            file,
            file_name: Path::new(source.path).file_name().unwrap_or_default().display().to_string(),
            table,
            mapping: TableMapping::default(),
            memory: MappingMemory::new(data_dir),
        };
        import.read_table(0);
        Ok(import)
    }

    /// Returns the frameworks to try for an earlier review: that of `preferred`, the workspace's others, those
    /// that were imported into the `library` folders, the shipped ones.
    pub fn frameworks(
        workspace: &Workspace,
        preferred: Option<AssessmentId>,
        library: Vec<PathBuf>,
    ) -> impl Iterator<Item = Arc<Framework>> + use<> {
        let mut assessments = workspace.latest_assessments();
        assessments.sort_by_key(|it| Some(it.id) != preferred);
        let own =
            assessments.iter().filter_map(|it| workspace.frameworks.get(&it.framework).cloned());
        let own: Vec<_> = own.collect();
        let imported = std::iter::once_with(move || library::read_library(&library).frameworks);
        own.into_iter()
            .chain(imported.flatten())
            .chain(std::iter::once_with(shipped_frameworks).flatten())
    }

    /// Returns the table that is read.
    pub fn table(&self) -> &AnswerTable {
        &self.table
    }

    /// Returns the current mapping.
    pub fn mapping(&self) -> &TableMapping {
        &self.mapping
    }

    /// Returns whether the file, whose content is `bytes`, needs a mapping, unlike Muster's own sheets.
    pub fn is_foreign(&self, bytes: &[u8]) -> bool {
        self.table.is_foreign(&self.file, bytes, &self.framework)
    }

    /// Reads the table at `position` in [`Self::tables`], with the remembered or the proposed mapping.
    pub fn choose_table(&mut self, position: usize) {
        (self.is_sheet_chosen, self.is_level_column_chosen) = (true, false);
        self.read_table(position);
    }

    fn read_table(&mut self, position: usize) {
        let Some(table) = self.tables.get(position) else { return };
        self.table = table.clone();
        let known = self.memory.read::<TableMapping>(&self.table.layout_key(&self.framework));
        self.is_remembered = known.is_some();
        let Some(known) = known else {
            return self.set_mapping(self.table.propose(&self.framework));
        };
        let mut mapping = TableMapping { columns: known.columns, ..TableMapping::default() };
        for value in self.table.read(&self.file, &self.framework, &mapping).values {
            let choice = known.levels.get(&short_code(&value.text));
            mapping.levels.extend(choice.map(|it| (value.text, *it)));
        }
        self.set_mapping(mapping);
    }

    /// Reads the table again with `mapping`.
    pub fn set_mapping(&mut self, mapping: TableMapping) {
        self.reading = self.table.read(&self.file, &self.framework, &mapping);
        self.mapping = mapping;
    }

    /// Returns the parts of the mapping that are only guessed, and then whether many rows are lost.
    pub fn doubts(&self) -> Vec<Doubt> {
        let (reading, mut doubts) = (&self.reading, Vec::new());
        let mut add =
            |kind, headline: &str| doubts.push(Doubt { kind, advice: Advice::new(headline, "") });
        if self.is_framework_guessed && !self.is_remembered {
            let name = self.framework.localized(&self.framework.pack().title);
            add(DoubtKind::Guess, &tr!("tables-doubt-framework", name = name));
        }
        if !self.is_sheet_chosen && self.tables.iter().any(|it| it.is_rival_of(&self.table)) {
            add(DoubtKind::Guess, &tr!("tables-doubt-sheet", name = self.table.sheets.join(", ")));
        }
        // A remembered column is in doubt too: the next import of such a table often wants the other one.
        if reading.has_rival_column && !self.is_level_column_chosen {
            let name = self.column_name(self.mapping.columns.get(&ColumnPurpose::Level).copied());
            add(DoubtKind::Guess, &tr!("tables-doubt-column", name = name));
        }
        if reading.has_proposed_values() {
            add(DoubtKind::Guess, tr!("tables-doubt-levels"));
        }
        if reading.has_doubtful_rows() {
            add(DoubtKind::Guess, tr!("tables-doubt-rows"));
        }
        if reading.leaves_out_much() {
            add(DoubtKind::Loss, tr!("tables-doubt-loss"));
        }
        doubts
    }

    /// Remembers columns and levels for tables with the same headings. The file gets only hashes of the table's texts.
    pub fn remember(&self) {
        let key = self.table.layout_key(&self.framework);
        let mut known: TableMapping = self.memory.read(&key).unwrap_or_default();
        known.columns.clone_from(&self.mapping.columns);
        // A value without a level is asked about again, unless the user chose to leave it out.
        let settled = self
            .reading
            .values
            .iter()
            .filter(|it| it.is_certain || it.choice != LevelChoice::LeaveOut);
        known.levels.extend(settled.map(|it| (short_code(&it.text), it.choice)));
        self.memory.write(key, &known);
    }

    /// Returns the intent. The review joins `preferred` or another assessment with the table's framework, or a new one.
    pub fn to_review(
        &self,
        workspace: &Workspace,
        preferred: Option<AssessmentId>,
        title: &str,
        day: Date,
    ) -> ImportReview {
        let mut fitting = workspace.latest_assessments();
        fitting.retain(|it| it.framework == self.framework.hash());
        let assessment = match fitting.iter().min_by_key(|it| Some(it.id) != preferred) {
            Some(it) => ReviewedAssessment::Existing(it.id),
            None => {
                defaults::new_assessment(workspace, Arc::clone(&self.framework), QuestionSet::All)
            }
        };
        let title = match title.trim() {
            "" => defaults::review(workspace, assessment.clone(), day).title,
            title => title.to_owned(),
        };
        let content =
            ImportedContent { file: self.file_name.clone(), ..self.reading.content.clone() };
        ImportReview { assessment, title, day, content }
    }

    fn scale(&self, value: &MappedValue) -> Option<&Scale> {
        self.framework.scale_of(self.framework.node(&value.question)?)
    }

    /// Returns everything that `value` can be mapped to.
    pub fn choices(&self, value: &MappedValue) -> Vec<LevelChoice> {
        let levels = self.scale(value).into_iter().flat_map(Scale::numbered_levels);
        let others = [LevelChoice::NotApplicable, LevelChoice::DontKnow, LevelChoice::LeaveOut];
        levels.map(|(number, _)| LevelChoice::Level(number)).chain(others).collect()
    }

    /// Names a choice for `value`, such as “2 · Partial”.
    pub fn choice_name(&self, value: &MappedValue, choice: LevelChoice) -> String {
        match choice {
            LevelChoice::Level(number) => {
                match self.scale(value).and_then(|it| it.level_by_number(number)) {
                    Some(level) => format!("{number} · {}", self.framework.localized(&level.label)),
                    None => number.to_string(),
                }
            }
            LevelChoice::NotApplicable => tr!("tables-not-applicable").to_owned(),
            LevelChoice::DontKnow => tr!("tables-dont-know").to_owned(),
            LevelChoice::LeaveOut => tr!("tables-leave-out").to_owned(),
        }
    }

    /// Names a column by its letter and heading.
    pub fn column_name(&self, column: Option<usize>) -> String {
        let Some(column) = column else { return tr!("tables-no-column").to_owned() };
        let letter = AnswerTable::column_letter(column);
        match self.table.headings.get(column).filter(|it| !it.is_empty()) {
            Some(heading) => format!("{letter} · {heading}"),
            None => letter,
        }
    }

    /// Returns a sentence with the numbers of answers and targets.
    pub fn summary(&self) -> String {
        tr!(
            "tables-summary",
            answers = self.reading.answers(),
            targets = self.reading.content.targets.len(),
            framework = self.framework.localized(&self.framework.pack().title)
        )
    }

    /// Returns one sentence for each reason why rows are left out, with all these rows, and one each for unread
    /// sheets and columns.
    pub fn omissions(&self) -> Vec<String> {
        let skipped = self.reading.skipped.iter();
        let mut lines: Vec<String> =
            skipped.map(|(reason, rows)| describe_left_out(reason_name(*reason), rows)).collect();
        let others = self.tables.iter().filter(|it| it.sheets != self.table.sheets);
        let others: Vec<String> = others.flat_map(|it| it.sheets.clone()).collect();
        if !others.is_empty() {
            lines.push(tr!("tables-other-sheets", sheets = others.join(", ")));
        }
        lines.extend(self.unused_columns());
        lines.extend(self.reading.is_export.then(|| tr!("tables-only-answers").to_owned()));
        lines
    }

    /// Returns a sentence that names the columns whose text isn't imported, if there are any.
    pub fn unused_columns(&self) -> Option<String> {
        let names: Vec<String> =
            self.reading.unused_columns.iter().map(|it| self.column_name(Some(*it))).collect();
        (!names.is_empty()).then(|| tr!("tables-unused-columns", columns = names.join(", ")))
    }
}

/// Explains that `file` rates the groups of `framework`, if it does. A level for a whole group says too little about each
/// of its questions, so none is proposed.
fn describe_groups(file: &TableFile, framework: &Framework) -> Option<String> {
    let group = *file.find_groups(framework).first()?;
    let question = *super::questions_below(group).first()?;
    Some(tr!(
        "tables-only-groups",
        framework = framework.localized(&framework.pack().title),
        group = &group.reference,
        question = labels::short_name(question)
    ))
}

/// Names the content of a column.
pub fn purpose_name(purpose: ColumnPurpose) -> &'static str {
    match purpose {
        ColumnPurpose::Id => tr!("tables-column-id"),
        ColumnPurpose::Level => tr!("tables-column-level"),
        ColumnPurpose::Note => tr!("tables-column-note"),
        ColumnPurpose::Target => tr!("tables-column-target"),
        ColumnPurpose::Person => tr!("tables-column-person"),
    }
}

fn reason_name(reason: SkipReason) -> &'static str {
    match reason {
        SkipReason::UnknownId => tr!("tables-unknown-id"),
        SkipReason::EarlierId => tr!("tables-earlier-id"),
        SkipReason::OtherTitle => tr!("tables-other-title"),
        SkipReason::OutOfScope => tr!("tables-out-of-scope"),
        SkipReason::UnmappedValue => tr!("tables-unmapped"),
        SkipReason::Unticked => tr!("tables-unticked"),
        SkipReason::Refused => tr!("tables-refused"),
        SkipReason::Repeated => tr!("tables-repeated"),
        SkipReason::Unanswered => tr!("tables-unanswered"),
        SkipReason::Text => tr!("tables-text"),
    }
}

/// Returns the sentence that names the rows which are left out for one reason.
pub(super) fn describe_left_out(reason: &str, rows: &[RowPlace]) -> String {
    tr!("tables-left-out", reason = reason, n = rows.len(), rows = list_rows(rows))
}

/// Lists rows as ranges: `3–5, 9 (A.4.1)`.
fn list_rows(rows: &[RowPlace]) -> String {
    let mut rows: Vec<&RowPlace> = rows.iter().collect();
    rows.sort();
    let runs = rows.chunk_by(|one, next| one.sheet == next.sheet && one.line + 1 == next.line);
    let describe = |run: &[&RowPlace]| {
        let (first, last) = (run.first()?, run.last()?);
        let lines = match run {
            [one] if one.id.is_empty() => one.line.to_string(),
            [one] => format!("{} ({})", one.line, one.id),
            _ => format!("{}–{}", first.line, last.line),
        };
        Some(format!("{} {lines}", first.sheet).trim_start().to_owned())
    };
    runs.filter_map(describe).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open_shipped(text: &str, data_dir: Option<&Path>) -> Result<TableImport, TableProblem> {
        TableImport::open(
            &SourceFile { path: "", bytes: text.as_bytes() },
            shipped_frameworks(),
            data_dir,
        )
    }

    #[test]
    fn each_scale_shows_and_remembers_its_own_levels() {
        let folder = tempfile::tempdir().unwrap();
        let text = "Key,Status,Notes,Proof\nAC.L2-3.1.3,Partial,Told,Seen\nIA.L2-3.5.3,Partial,,\n";
        for is_remembered in [false, true] {
            let import = open_shipped(text, Some(folder.path())).unwrap();
            let names = import.reading.values.iter().map(|it| import.choice_name(it, it.choice));
            assert_eq!(names.collect::<Vec<_>>(), ["1 · Not met", "2 · Partially met"]);
            assert_eq!(import.reading.has_proposed_values(), !is_remembered);
            assert!(import.omissions()[0].ends_with("D · Proof"));
            import.remember();
        }
    }

    #[test]
    fn a_framework_that_fits_a_sliver_of_the_rows_is_not_proposed() {
        let text = format!("Key,Score\nGV.RM-01,2\n{}", "Cellar,3\n".repeat(12));
        assert_eq!(open_shipped(&text, None).err(), Some(TableProblem::OtherQuestions));
    }

    #[test]
    fn a_table_that_rates_the_categories_of_the_csf_is_named_as_such() {
        let rows = "Asset Management (ID.AM),2\nPR.AA,3\nDE.CM: Monitoring,1\n";
        let problem = open_shipped(&format!("Category,Score\n{rows}"), None).err();
        let Some(TableProblem::OnlyGroups(sentence)) = problem else { panic!("{problem:?}") };
        assert!(sentence.contains("2.0") && sentence.contains("DE.CM-01"), "{sentence}");
        let mapped = format!("Category,Score\n{}", rows.repeat(3));
        assert_eq!(open_shipped(&mapped, None).err(), Some(TableProblem::OtherQuestions));
    }

    #[test]
    fn a_confirmed_mapping_is_used_for_the_next_table_with_these_headings() {
        let folder = tempfile::tempdir().unwrap();
        let open = |text: &str| {
            let source = SourceFile { path: "", bytes: text.as_bytes() };
            TableImport::open(&source, defaults::framework(), Some(folder.path())).unwrap()
        };
        let mut first = open("Key,Rating\nL1,amber\nX7,amber\nX8,red\n");
        assert!(first.omissions()[0].ends_with("3–4"), "{:?}", first.omissions());
        let mut mapping = first.mapping().clone();
        mapping.levels.insert("amber".to_owned(), LevelChoice::Level(3));
        first.set_mapping(mapping);
        first.remember();
        let next = open("Key,Rating\nL2,amber\n");
        assert_eq!((next.reading.answers(), next.reading.has_proposed_values()), (1, false));
        assert_eq!(open("Key,Status\nL2,amber\n").reading.answers(), 0);
    }
}
