//! Making a framework of a table's own questions.
//!
//! **Invariant:** a framework gets only the cells that
//! [define questions](ColumnMeaning::defines_questions). If the table has any others, such as
//! ratings, even those cells may hold findings. The framework is then confidential.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{Name, NodeId, ScaleId},
};
use muster_model::editions::GENERATED_ID_PREFIX;
use muster_scoring::framework::{Node, NodeStatus, Permission, Scale};

use super::{
    AnswerTable, ColumnMeaning, MAX_ITEMS, QuestionsIn, SourceScale, TableFile, TableMapping,
    columns, entries::is_total, most, single_line, survey, words,
};
use crate::{
    file::{ImportError, ImportProblem, SourceFile},
    questions::{
        ImportedFramework, SourceFormat,
        build::{self, PackBuilder, ScoringRule},
        tree::{UnattachedNode, build_tree},
    },
    table::{TableRow, cell_values, level_heading::LevelHeading},
};

/// Highest number of a level. A longer scale, such as percent, is divided into as many steps.
const MAX_LEVEL: usize = 10;
/// Most words of a heading in a row of its own. A longer text is a remark.
const MAX_HEADING_WORDS: usize = 12;
/// Most columns of dimensions that are nested.
const MAX_DIMENSIONS: usize = 4;

/// The framework that a table defines.
#[derive(Debug, Clone)]
pub struct OwnQuestions {
    pub imported: ImportedFramework,
    /// The numbers on which the questions are answered; `None` if they are met, partly met or not
    /// met.
    pub scale: Option<SourceScale>,
    /// The question of each row.
    pub(super) rows: Vec<Option<NodeId>>,
}

/// Reads a list of questions as it is proposed.
pub(crate) fn import_questions(source: &SourceFile<'_>) -> Result<ImportedFramework, ImportError> {
    let file = TableFile::read(source)?;
    let layout = file.find_question_lists().into_iter().next().unwrap_or_default();
    let columns = file.cut_out(&layout).question_columns();
    Ok(file.read_questions(&TableMapping { layout, columns, ..TableMapping::default() })?.imported)
}

impl AnswerTable {
    /// Returns the id that a heading gets as a question.
    pub fn question_in_heading(&self, column: usize) -> NodeId {
        generate_id(&["", self.heading(column)])
    }
}

impl TableFile {
    /// Makes a framework of the table's own questions.
    ///
    /// # Errors
    ///
    /// [`ImportError::Unknown`] if no column has their wording, and otherwise the problems of all
    /// rows.
    pub fn read_questions(&self, mapping: &TableMapping) -> Result<OwnQuestions, ImportError> {
        let table = self.cut_out(&mapping.layout);
        if mapping.layout.questions_in != QuestionsIn::Headings && table.rows.len() > MAX_ITEMS {
            return Err(ImportError::TooLarge(self.length_problem()));
        }
        let mut list = ListBuilder::new(self, mapping, &table);
        let scale = list.add_scale();
        let mut rows = Vec::new();
        if mapping.layout.questions_in == QuestionsIn::Headings {
            list.read_headings();
        } else if let Some(column) = mapping.column_of(&ColumnMeaning::Wording)
            && most(table.cells(column), |it| it.contains(char::is_alphabetic))
        {
            rows = list.read_rows();
        }
        Ok(OwnQuestions { imported: list.finish()?, scale, rows })
    }
}

/// Collects the nodes of a table.
struct ListBuilder<'a> {
    file: &'a TableFile,
    mapping: &'a TableMapping,
    table: &'a AnswerTable,
    builder: PackBuilder,
    scale: ScaleId,
    /// The columns that describe levels, each after the number of its level.
    described: BTreeMap<usize, usize>,
    nodes: Vec<UnattachedNode>,
    ids: BTreeSet<NodeId>,
    questions: usize,
    problems: Vec<ImportProblem>,
}

impl<'a> ListBuilder<'a> {
    fn new(file: &'a TableFile, mapping: &'a TableMapping, table: &'a AnswerTable) -> Self {
        let mut builder =
            PackBuilder::new(SourceFormat::List, &SourceFile { path: &file.path, bytes: &[] });
        let pack = &mut builder.pack;
        pack.title = build::english_text(&pack.id.as_str().replace(['-', '_'], " "));
        pack.id = build::pack_id(pack.id.as_str(), "list");
        let mut cells = table.rows.iter().flat_map(|(_, row)| row.filled_cells());
        pack.confidential = !cells.all(|(column, _)| {
            mapping.columns.get(&column).is_some_and(ColumnMeaning::defines_questions)
        });
        let columns = mapping.columns_of(&ColumnMeaning::LevelText);
        let mut described: BTreeMap<usize, usize> = columns
            .clone()
            .filter_map(|it| Some((LevelHeading::parse(table.heading(it))?.number, it)))
            .collect();
        if described.len() < columns.clone().count() {
            described = (1..).zip(columns).collect();
        }
        let problems = file.cell_problems(mapping, ColumnMeaning::defines_questions);
        let scale = Name::nearest("levels");
        Self {
            file,
            mapping,
            table,
            builder,
            scale,
            described,
            nodes: Vec::new(),
            ids: BTreeSet::new(),
            questions: 0,
            problems,
        }
    }

    /// Adds the levels that columns describe, that the user chose, or that the table states.
    /// Numbers in its cells prove none.
    fn add_scale(&mut self) -> Option<SourceScale> {
        let label = |column: usize| {
            let heading = self.table.heading(column);
            LevelHeading::parse(heading)
                .map(|it| it.name)
                .filter(|it| !it.is_empty())
                .unwrap_or(heading)
                .to_owned()
        };
        let mut levels: Vec<(usize, String)> =
            self.described.iter().map(|(number, it)| (*number, label(*it))).collect();
        let mut ends = levels
            .first()
            .zip(levels.last())
            .map(|(&(worst, _), &(best, _))| SourceScale { worst, best });
        if ends.is_none() {
            ends = self.mapping.scale.or_else(|| self.stated_scale());
            let numbers = ends
                .into_iter()
                .flat_map(|it| it.worst.min(it.best)..=it.worst.max(it.best).min(MAX_LEVEL));
            levels.extend(numbers.map(|it| (it, format!("Level {it}"))));
        }
        if levels.is_empty() {
            self.scale = build::compliance_scale(&mut self.builder.pack);
        } else {
            self.builder.pack.scales.insert(self.scale.clone(), numbered_scale(&levels));
        }
        ends
    }

    fn stated_scale(&self) -> Option<SourceScale> {
        let rated = self
            .mapping
            .columns
            .iter()
            .filter(|(_, meaning)| meaning.has_answers())
            .map(|(column, _)| *column);
        if most(rated.clone().flat_map(|it| self.table.cells(it)), |it| {
            survey::find_step(it).is_some()
        }) {
            return Some(SourceScale { worst: 1, best: survey::STEP_COUNT });
        }
        let mut headings: Vec<&str> = rated.map(|it| self.table.heading(it)).collect();
        if headings.is_empty() {
            headings.extend(self.table.headings.iter().map(String::as_str));
        }
        headings.retain(|it| columns::heading_rank(it) > Some(0));
        headings.into_iter().find_map(|it| SourceScale::in_heading(it, &numbered_scale(&[])))
    }

    fn cell(&self, row: &'a TableRow, meaning: &ColumnMeaning) -> &'a str {
        self.mapping.column_of(meaning).map_or("", |it| row.cell(it).trim())
    }

    fn read_headings(&mut self) {
        for (column, meaning) in &self.mapping.columns {
            if let ColumnMeaning::AnswerTo(id) = meaning
                && self.ids.insert(id.clone())
            {
                let node = self.new_question(id.clone(), self.table.heading(*column));
                self.nodes.push(UnattachedNode { node, parent: None, line: 1 });
            }
        }
    }

    /// Adds the questions below their headings, and returns the question of each row.
    fn read_rows(&mut self) -> Vec<Option<NodeId>> {
        let rows = &self.table.rows;
        let has_tabs = self.mapping.layout.tabs.len() > 1;
        let mut spellings = BTreeMap::new();
        let mut dimensions: Vec<(usize, &str)> = self
            .mapping
            .columns_of(&ColumnMeaning::Dimension)
            .take(MAX_DIMENSIONS)
            .map(|it| (it, ""))
            .collect();
        let has_prefixes = self.has_prefixes();
        let mut section = None;
        let mut questions = Vec::new();
        for (position, (tab, row)) in rows.iter().enumerate() {
            let id = self.cell(row, &ColumnMeaning::Question);
            let text = self.cell(row, &ColumnMeaning::Wording);
            let is_repeated = row
                .filled_cells()
                .filter(|&(place, cell)| single_line(cell) == self.table.heading(place))
                .count()
                > 1;
            if !is_repeated {
                continue_dimensions(&mut dimensions, row);
            }
            let title = self.section_title(row, rows.get(position + 1).map(|(_, next)| next));
            section = title.filter(|it| words(it).nth(MAX_HEADING_WORDS).is_none()).or(section);
            if is_repeated || title.is_some() || text.is_empty() || is_total(row) {
                questions.push(None);
                continue;
            }
            let mut path: Vec<&str> =
                dimensions.iter().map(|&(_, title)| title).filter(|it| !it.is_empty()).collect();
            if has_tabs {
                path.insert(0, self.file.tab_name(*tab));
            } else if path.is_empty() {
                path.extend(section.or(id_prefix(id).filter(|_| has_prefixes)));
            }
            for title in &mut path {
                // “PREMISES” and “Premises.” are the dimension that was named first.
                *title = spellings.entry(words(title).collect::<Vec<_>>()).or_insert(*title);
            }
            path.dedup();
            let added = self.add_question(row, &path);
            self.problems.extend(added.as_ref().err().map(|it| it.main_problem().clone()));
            questions.push(added.ok());
        }
        questions
    }

    /// Returns whether the beginnings of the ids form groups of several.
    fn has_prefixes(&self) -> bool {
        let prefixes: Option<BTreeSet<&str>> = self
            .table
            .rows
            .iter()
            .map(|(_, row)| id_prefix(self.cell(row, &ColumnMeaning::Question)))
            .collect();
        prefixes.is_some_and(|it| (2..=self.table.rows.len() / 2).contains(&it.len()))
    }

    /// Returns the title of a row that stands above questions: it has a single cell, no id, or one
    /// that `next` continues.
    fn section_title(&self, row: &'a TableRow, next: Option<&'a TableRow>) -> Option<&'a str> {
        let id = self.cell(row, &ColumnMeaning::Question);
        let text = self.cell(row, &ColumnMeaning::Wording);
        if text.is_empty() {
            return row.single_cell().map(|_| id).filter(|it| !it.is_empty());
        }
        let next_id = self.cell(next?, &ColumnMeaning::Question);
        let is_above = next_id.strip_prefix(id).is_some_and(|it| it.starts_with(['.', '-']))
            || id.is_empty() && !next_id.is_empty();
        let is_rated = self
            .mapping
            .columns
            .iter()
            .any(|(column, it)| it.has_answers() && !row.cell(*column).is_empty());
        (is_above && !is_rated && !text.ends_with('?')).then_some(text)
    }

    fn new_question(&mut self, id: NodeId, text: &str) -> Node {
        self.questions += 1;
        let mut node = build::new_node(id, "question");
        node.assessable = true;
        node.scale = Some(self.scale.clone());
        // A generated id is hard to type.
        node.reference = format!("Q{}", self.questions);
        self.builder.add_text(&mut node.text, "en", text);
        if build::is_withdrawal(text) {
            node.status = NodeStatus::Withdrawn;
        }
        node
    }

    fn add_question(&mut self, row: &'a TableRow, path: &[&str]) -> Result<NodeId, ImportError> {
        let name = self.cell(row, &ColumnMeaning::Question);
        let text = self.cell(row, &ColumnMeaning::Wording);
        let mut id = generate_id(&[&path.join("\n"), text]);
        if !name.is_empty() {
            id = self.builder.node_id(&single_line(name), row.line)?;
        } else if !self.ids.insert(id.clone()) {
            id = generate_id(&[text, &self.questions.to_string()]);
        }
        let mut node = self.new_question(id.clone(), text);
        if self.mapping.column_of(&ColumnMeaning::Question).is_some() {
            node.reference = single_line(name);
        }
        let guidance: Vec<&str> =
            self.mapping.columns_of(&ColumnMeaning::Guidance).map(|it| row.cell(it)).collect();
        self.builder.add_text(&mut node.guidance, "en", &guidance.join("\n\n"));
        for (number, column) in
            self.described.iter().filter(|&(_, column)| !row.cell(*column).trim().is_empty())
        {
            self.builder.add_text(
                node.anchors.entry(level_id(*number)).or_default(),
                "en",
                row.cell(*column),
            );
        }
        let weight = self.cell(row, &ColumnMeaning::Weight);
        node.weight = cell_values::parse_number(weight).ok().filter(|it| !it.is_negative());
        if node.weight.is_none() && !weight.is_empty() {
            let what = format!("“{}” is no weight", cell_values::shorten_cell(weight));
            self.problems.push(self.file.problem(
                row.line,
                what,
                "write a number like 0.5, or leave the cell empty",
            ));
        }
        let parent = self.add_heading(path, row.line);
        self.nodes.push(UnattachedNode { node, parent, line: row.line });
        Ok(id)
    }

    /// Returns the last heading of `path`, and adds those that are missing.
    fn add_heading(&mut self, path: &[&str], line: u32) -> Option<NodeId> {
        let (title, outer) = path.split_last()?;
        let name = format!("{}-{}", build::slug(title), digest(&[&path.join("\n")]));
        let id = Name::nearest(name.trim_start_matches('-'));
        if self.ids.insert(id.clone()) {
            let mut node =
                build::new_node(id.clone(), if outer.is_empty() { "dimension" } else { "topic" });
            self.builder.add_text(&mut node.text, "en", title);
            self.builder.count_kind(&node.kind);
            let parent = self.add_heading(outer, line);
            self.nodes.push(UnattachedNode { node, parent, line });
        }
        Some(id)
    }

    fn finish(mut self) -> Result<ImportedFramework, ImportError> {
        if let Some(err) = ImportError::from_problems(self.problems) {
            return Err(err);
        }
        if self.nodes.is_empty() {
            let what = "no column holds questions";
            let hint = "call one of them “question”";
            return Err(ImportError::Unknown(ImportProblem::new(
                &self.file.path,
                None,
                what,
                hint,
            )));
        }
        self.builder.note_withdrawn(self.nodes.iter().map(|it| &it.node));
        self.builder.pack.nodes = build_tree(&self.file.path, self.nodes)?;
        let rule = if self.scale.as_str() == build::COMPLIANCE {
            ScoringRule::Share
        } else {
            ScoringRule::Mean
        };
        build::add_measures(&mut self.builder.pack, rule);
        self.builder.finish()
    }
}

/// Updates column and title of each dimension. An empty cell continues the one above, unless an
/// outer one has changed.
fn continue_dimensions<'a>(dimensions: &mut [(usize, &'a str)], row: &'a TableRow) {
    let mut has_changed = false;
    for (column, title) in dimensions {
        let cell = row.cell(*column).trim();
        if has_changed || !cell.is_empty() {
            has_changed |= cell != *title;
            *title = cell;
        }
    }
}

/// Returns `AC` of `AC-01.2`, and `3` of `3.1`.
fn id_prefix(id: &str) -> Option<&str> {
    Some(id.split_once(['-', '.', '_'])?.0).filter(|it| !it.is_empty())
}

fn level_id(number: usize) -> Name {
    Name::nearest(&format!("level{number}"))
}

fn numbered_scale(levels: &[(usize, String)]) -> Scale {
    let options = levels.iter().map(|(number, label)| {
        let mut option = build::new_option(level_id(*number), build::english_text(label));
        option.value = Some(Exact::count(*number));
        option
    });
    let mut scale = build::new_scale(options.collect(), Permission::Allow);
    build::keep_numbers(&mut scale, levels.iter().map(|&(number, _)| Some(number)));
    scale
}

fn generate_id(texts: &[&str]) -> NodeId {
    Name::nearest(&format!("{GENERATED_ID_PREFIX}{}", digest(texts)))
}

fn digest(texts: &[&str]) -> String {
    blake3::hash((texts.join("\0") + "\0").as_bytes()).to_hex().chars().take(8).collect()
}
