//! `XLSForm` surveys, as a workbook or as one CSV file for each sheet.
//!
//! The column `relevant` says when a question is asked. Conditions on the answer to one other question are kept. With
//! any other condition, the question is always asked, and the expression is kept as extra data. No expression is ever
//! evaluated.

mod kind;
mod relevant;

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    framework::{LocalizedText, Node, NodeStatus, OpenAnswerKind, Permission, ScaleOption},
    ids::{Name, NodeId, ScaleId},
    scoring::Exact,
};
use serde_json::{Map, Value};

use self::{
    kind::{ChoiceSource, ItemKind, RowKind},
    relevant::parse_condition,
};
use super::{
    ImportError, ImportProblem, ImportedFramework, SourceFile, SourceFormat,
    build::{self, MAX_LEVELS, ORIGINAL, PackBuilder, ScoringRule, count_text},
    table::{self, SourceTable, TableRow, plain_header},
    tree::{UnattachedNode, build_tree},
};

/// Columns without an equivalent in packs, which are kept as extra data.
const UNMAPPED_COLUMNS: [&str; 7] =
    ["relevant", "constraint", "required", "calculation", "appearance", "default", "choice filter"];
/// Columns with the score of a choice.
const SCORE_COLUMNS: [&str; 4] = ["value", "score", "points", "weight"];

/// Returns the sheet with this name.
fn find_sheet<'a>(tables: &'a [SourceTable], name: &str) -> Option<&'a SourceTable> {
    tables.iter().find(|it| it.name.trim().eq_ignore_ascii_case(name))
}

/// Returns whether these sheets are a form.
pub(super) fn is_form(tables: &[SourceTable]) -> bool {
    find_sheet(tables, "survey").is_some_and(|it| {
        it.find_column(&["type"]).is_some() && it.find_column(&["name"]).is_some()
    })
}

/// Returns the sheets of an `XLSForm` that was saved as several CSV files.
pub(super) fn read_csv_sheets<'a>(
    files: &[SourceFile<'a>],
) -> Result<Option<(SourceFile<'a>, Vec<SourceTable>)>, ImportError> {
    let stem = |it: &SourceFile<'a>| {
        let name = it.path.rsplit(['/', '\\']).next().unwrap_or_default();
        name.strip_suffix(".csv").map(str::to_lowercase)
    };
    let Some(survey) = files.iter().find(|it| stem(it).as_deref() == Some("survey")) else {
        return Ok(None);
    };
    let mut tables = Vec::new();
    for file in files {
        if let Some(name) = stem(file) {
            tables.push(SourceTable { name, ..table::read_csv(file)? });
        }
    }
    Ok(is_form(&tables).then_some((*survey, tables)))
}

/// Reads a form.
pub(super) fn import_form(
    file: &SourceFile<'_>,
    tables: &[SourceTable],
) -> Result<ImportedFramework, ImportError> {
    let Some(survey) = find_sheet(tables, "survey") else {
        let hint = "a form has a sheet “survey”";
        return Err(ImportError::Unknown(ImportProblem::new(file.path, None, "no XLSForm", hint)));
    };
    let mut reader = XlsformReader::new(PackBuilder::new(SourceFormat::Xlsform, file), survey);
    reader.read_settings(find_sheet(tables, "settings"));
    if let Some(choices) = find_sheet(tables, "choices") {
        reader.read_choices(choices)?;
    }
    for row in &survey.rows {
        reader.read_row(row)?;
    }
    if let Some((group, line)) = reader.open_groups.last() {
        let what = format!("the group “{group}” is not ended");
        return reader.fail(*line, &what, "add a row “end_group”");
    }
    reader.resolve_relevance();
    let XlsformReader { mut builder, unattached_nodes, skipped_rows, .. } = reader;
    builder.pack.scales.retain(|_, scale| scale.options.len() <= MAX_LEVELS);
    if skipped_rows > 0 {
        let what = count_text(skipped_rows, "row", "rows")
            + " that ask nobody anything left out (calculations, times, devices)";
        builder.notes.add_note("survey", what);
    }
    if unattached_nodes.iter().any(|it| it.node.assessable)
        && !unattached_nodes.iter().any(|it| it.node.scale.is_some())
    {
        let what = "every question of this form is answered with text or a number";
        let hint = "add a question with choices, of the type “select_one”";
        return Err(ImportError::NoFramework(ImportProblem::new(file.path, None, what, hint)));
    }
    builder.pack.nodes = build_tree(file.path, unattached_nodes)?;
    let has_scores =
        builder.pack.scales.values().any(|it| it.options.iter().all(|it| it.value.is_some()));
    build::add_measures(
        &mut builder.pack,
        if has_scores { ScoringRule::Mean } else { ScoringRule::Share },
    );
    builder.finish()
}

struct XlsformReader<'a> {
    builder: PackBuilder,
    survey: &'a SourceTable,
    /// Default language of the form.
    language: String,
    /// Scales by the name of their list of choices.
    lists: BTreeMap<String, ScaleId>,
    /// Groups that aren't ended yet: id and line.
    open_groups: Vec<(NodeId, u32)>,
    /// The `relevant` condition of each of these groups; empty for a group without one.
    conditions: Vec<String>,
    /// Ids of questions and groups by name.
    node_ids: BTreeMap<String, NodeId>,
    /// Lines of rows by group and name.
    lines: BTreeMap<(String, String), u32>,
    /// Questions with conditions: the index in `unattached_nodes`, and the conditions of the question and its groups.
    conditional_nodes: Vec<(usize, Vec<String>)>,
    /// Whether a list may have the same choice several times, for different filters.
    allows_duplicates: bool,
    unattached_nodes: Vec<UnattachedNode>,
    skipped_rows: usize,
}

impl<'a> XlsformReader<'a> {
    fn new(builder: PackBuilder, survey: &'a SourceTable) -> Self {
        Self {
            builder,
            survey,
            language: "en".to_owned(),
            lists: BTreeMap::new(),
            open_groups: Vec::new(),
            conditions: Vec::new(),
            node_ids: BTreeMap::new(),
            lines: BTreeMap::new(),
            conditional_nodes: Vec::new(),
            allows_duplicates: false,
            unattached_nodes: Vec::new(),
            skipped_rows: 0,
        }
    }

    fn fail<T>(&self, line: u32, what: &str, hint: &str) -> Result<T, ImportError> {
        Err(ImportError::Unsound(ImportProblem::new(&self.builder.path, Some(line), what, hint)))
    }

    fn read_settings(&mut self, settings: Option<&SourceTable>) {
        let value = |names: &[&str]| {
            let table = settings?;
            let cell = table.rows.first()?.cell(table.find_column(names)?).trim();
            (!cell.is_empty()).then_some(cell)
        };
        if let Some(language) = value(&["default language"]).and_then(parse_language) {
            self.language = language;
        }
        let file_name = self.builder.pack.id.to_string();
        let title = value(&["form title"]).unwrap_or(&file_name).to_owned();
        self.builder.pack.id =
            build::pack_id(value(&["form id", "id string"]).unwrap_or(&file_name), "form");
        self.builder.pack.title = LocalizedText::from([(self.language.clone(), title)]);
        self.builder.pack.languages = vec![self.language.clone()];
        let setting = value(&["allow choice duplicates"]).unwrap_or_default().to_lowercase();
        self.allows_duplicates = ["yes", "true", "true()", "1"].contains(&setting.as_str());
        if let Some(version) = value(&["version"]) {
            version.clone_into(&mut self.builder.pack.version);
        }
    }

    /// Reads a text in all languages: from `label`, `label::English (en)` and so on.
    fn read_texts(
        &mut self,
        table: &SourceTable,
        row: &TableRow,
        text_name: &str,
    ) -> LocalizedText {
        let mut out = LocalizedText::new();
        for (column, header) in table.header.iter().enumerate() {
            let (name, language) = header.split_once(':').unwrap_or((header, ""));
            let language = language.trim_start_matches(':').trim();
            let text = row.cell(column).trim();
            if plain_header(name) != text_name || text.is_empty() {
                continue;
            }
            let default_language = self.language.clone();
            match (language, parse_language(language)) {
                ("", _) => self.builder.add_text(&mut out, &default_language, text),
                (_, Some(tag)) => self.builder.add_text(&mut out, &tag, text),
                (name, None) => self.builder.add_text(&mut out, name, text),
            }
        }
        out
    }

    /// Reads the lists of choices, each as a scale.
    fn read_choices(&mut self, table: &SourceTable) -> Result<(), ImportError> {
        let column = |names: &[&str]| table.find_column(names);
        let (list, name) = (column(&["list name", "list"]), column(&["name", "value"]));
        let (Some(list), Some(name)) = (list, name) else {
            self.builder.notes.add_note(
                "choices",
                "the sheet has no columns list_name and name, and is left out",
            );
            return Ok(());
        };
        let score = column(&SCORE_COLUMNS).filter(|it| *it != name);
        let mut lists: BTreeMap<String, Vec<ScaleOption>> = BTreeMap::new();
        let mut lines: BTreeMap<(&str, &str), u32> = BTreeMap::new();
        for row in &table.rows {
            let (list, id) = (row.cell(list).trim(), row.cell(name).trim());
            if list.is_empty() || id.is_empty() {
                continue;
            }
            let label = self.read_texts(table, row, "label");
            let mut option = build::new_option(Name::nearest(id), label);
            // If a choice has no score, its name is used as the score if it is a number, such as “3”.
            let number =
                score.map(|it| row.cell(it).trim()).filter(|it| !it.is_empty()).unwrap_or(id);
            option.value = number.parse::<Exact>().ok();
            let options = lists.entry(list.to_owned()).or_default();
            let Some(first) = lines.insert((list, id), row.line) else {
                options.push(option);
                continue;
            };
            let Some(existing) = options.iter_mut().find(|it| it.id == option.id) else { continue };
            if existing.label != option.label && !self.allows_duplicates {
                let what = format!(
                    "sheet “choices”: “{}” is in the list “{}” twice, first in line {first}",
                    shorten_name(id),
                    shorten_name(list)
                );
                let hint = "give it another name, or set allow_choice_duplicates to “yes” in the sheet “settings”";
                return self.fail(row.line, &what, hint);
            }
            join_labels(&mut existing.label, option.label);
        }
        for (list, mut options) in lists {
            let all_have_numbers = options.iter().all(|it| it.value.is_some());
            if all_have_numbers {
                options.sort_by(|one, other| one.value.cmp(&other.value));
            } else {
                for option in &mut options {
                    option.value = None;
                }
            }
            self.builder.count_kind("list");
            let name = Name::nearest(&list);
            self.builder
                .pack
                .scales
                .insert(name.clone(), build::new_scale(options, Permission::Allow));
            self.lists.insert(list, name);
        }
        Ok(())
    }

    /// Returns the cell of a survey row in the column with this name; empty if there is none.
    fn cell<'r>(&self, row: &'r TableRow, name: &str) -> &'r str {
        self.survey.find_column(&[name]).map_or("", |it| row.cell(it).trim())
    }

    fn read_row(&mut self, row: &TableRow) -> Result<(), ImportError> {
        match RowKind::parse(self.cell(row, "type")) {
            RowKind::Blank => {}
            RowKind::Begin => {
                self.begin_group(row)?;
            }
            RowKind::BeginRepeat => {
                let id = self.begin_group(row)?;
                self.builder.notes.add_note(id.as_str(), "a group that repeats is asked once");
            }
            RowKind::End => {
                self.conditions.pop();
                if self.open_groups.pop().is_none() {
                    let what = "a group ends here that did not begin";
                    return self.fail(row.line, what, "remove the row");
                }
            }
            RowKind::FilledByDevice => self.skipped_rows += 1,
            RowKind::Item(kind) => self.read_item(row, &kind)?,
        }
        Ok(())
    }

    /// Reads a question or note.
    fn read_item(&mut self, row: &TableRow, kind: &ItemKind) -> Result<(), ImportError> {
        let mut node = self.read_node(row, "question")?;
        node.assessable = true;
        match kind {
            ItemKind::SingleChoice(choices) => self.set_single_choice(&mut node, choices, row)?,
            ItemKind::MultipleChoice(choices) => self.describe_choices(&mut node, choices),
            ItemKind::Note => {
                node.assessable = false;
                node.status = NodeStatus::Info;
                "note".clone_into(&mut node.kind);
            }
            ItemKind::Number => node.answer = Some(OpenAnswerKind::Number),
            ItemKind::Text => node.answer = Some(OpenAnswerKind::Text),
            ItemKind::Other(other) => {
                let other = shorten_name(other);
                let what = format!("an answer of the type “{other}” is given as text");
                self.builder.notes.add_note(node.id.as_str(), what);
                node.answer = Some(OpenAnswerKind::Text);
            }
        }
        self.builder.counts.questions += usize::from(node.assessable);
        self.builder.count_kind(kind.kind_name());
        self.add_node(node, row);
        Ok(())
    }

    /// Sets the scale of a question with one choice from a list.
    fn set_single_choice(
        &mut self,
        node: &mut Node,
        choices: &ChoiceSource,
        row: &TableRow,
    ) -> Result<(), ImportError> {
        let list = shorten_name(&choices.list);
        if choices.is_elsewhere {
            let what =
                format!("its choices are not in this form (“{list}”); it is answered as text");
            self.builder.notes.add_note(node.id.as_str(), what);
            node.answer = Some(OpenAnswerKind::Text);
            return Ok(());
        }
        let Some(mut scale) = self.lists.get(&choices.list).cloned() else {
            let what = format!("there is no list of choices “{list}”");
            return self.fail(row.line, &what, "add it to the sheet “choices”");
        };
        if choices.or_other {
            scale = self.scale_with_other(&scale);
        }
        let option_count = self.builder.pack.scales.get(&scale).map_or(0, |it| it.options.len());
        self.builder.counts.choices += option_count;
        if option_count > MAX_LEVELS {
            let what = format!(
                "the list “{list}” has more than {MAX_LEVELS} choices: it is answered as text"
            );
            self.builder.notes.add_note(node.id.as_str(), what);
            node.answer = Some(OpenAnswerKind::Text);
            return Ok(());
        }
        let filter = shorten_name(self.cell(row, "choice filter"));
        if !filter.is_empty() {
            let what =
                format!("the filter “{filter}” is kept as a remark; all choices are offered");
            self.builder.notes.add_note(node.id.as_str(), what);
        }
        node.scale = Some(scale);
        Ok(())
    }

    /// Returns a scale with the same choices and “Other”.
    fn scale_with_other(&mut self, scale: &ScaleId) -> ScaleId {
        let other = Name::nearest("other");
        let Some(original) = self.builder.pack.scales.get(scale) else { return scale.clone() };
        if original.options.iter().any(|it| it.id == other) {
            return scale.clone();
        }
        let name = Name::nearest(&format!("{scale} or other"));
        let mut extended = original.clone();
        let label = LocalizedText::from([(self.language.clone(), "Other".to_owned())]);
        extended.options.push(build::new_option(other, label));
        self.builder.pack.scales.entry(name.clone()).or_insert(extended);
        name
    }

    /// Turns a multiple-choice question into one that is answered as text, and adds the choices to its guidance.
    fn describe_choices(&mut self, node: &mut Node, choices: &ChoiceSource) {
        let scale = self.lists.get(&choices.list);
        let what = if scale.is_some() {
            "several choices at once are answered as text; they stand in the guidance".to_owned()
        } else {
            let list = shorten_name(&choices.list);
            format!("its choices are not in this form (“{list}”); it is answered as text")
        };
        self.builder.notes.add_note(node.id.as_str(), what);
        node.answer = Some(OpenAnswerKind::Text);
        let options = scale.and_then(|it| self.builder.pack.scales.get(it)).map(|it| &it.options);
        let mut lines: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for option in options.into_iter().flatten() {
            for (language, label) in &option.label {
                lines.entry(language.clone()).or_default().push(format!("- {label}"));
            }
        }
        for (language, lines) in lines {
            let guidance = node.guidance.get(&language).cloned().unwrap_or_default();
            let joined = [guidance, lines.join("\n")].join("\n\n");
            self.builder.add_text(&mut node.guidance, &language, &joined);
        }
    }

    /// Reads name and texts of a question or group.
    fn read_node(&mut self, row: &TableRow, kind: &str) -> Result<Node, ImportError> {
        let name = self.cell(row, "name").to_owned();
        let mut id = self.builder.node_id(&name, row.line)?;
        let group = self.open_groups.last().map_or(String::new(), |(id, _)| id.to_string());
        if let Some(first) = self.lines.insert((group, name.clone()), row.line) {
            let what = format!(
                "“{}” is there twice in its group, first in line {first}",
                shorten_name(&name)
            );
            let hint = "give each row of a group its own name";
            return self.fail(row.line, &what, hint);
        }
        if self.node_ids.contains_key(&name)
            && let Some((group, _)) = self.open_groups.last()
        {
            id = self.builder.node_id(&format!("{group}/{name}"), row.line)?;
        }
        self.node_ids.entry(name.clone()).or_insert_with(|| id.clone());
        let mut node = build::new_node(id, kind);
        node.text = self.read_texts(self.survey, row, "label");
        node.guidance = self.read_texts(self.survey, row, "hint");
        if node.text.is_empty() {
            self.builder.add_text(&mut node.text, &self.language.clone(), &name);
        }
        let mut unmapped = Map::new();
        for key in UNMAPPED_COLUMNS {
            let cell = self.cell(row, key);
            if !cell.is_empty() {
                unmapped.insert(key.to_owned(), Value::String(cell.to_owned()));
            }
        }
        if !unmapped.is_empty() {
            node.extra.insert(ORIGINAL.to_owned(), Value::Object(unmapped));
        }
        Ok(node)
    }

    fn begin_group(&mut self, row: &TableRow) -> Result<NodeId, ImportError> {
        let kind = if self.open_groups.is_empty() { "dimension" } else { "topic" };
        let node = self.read_node(row, kind)?;
        self.builder.counts.groups += 1;
        let id = node.id.clone();
        let parent = self.open_groups.last().map(|it| it.0.clone());
        self.unattached_nodes.push(UnattachedNode { node, parent, line: row.line });
        self.open_groups.push((id.clone(), row.line));
        self.conditions.push(self.cell(row, "relevant").to_owned());
        Ok(id)
    }

    /// Adds a question to the group that is open.
    fn add_node(&mut self, node: Node, row: &TableRow) {
        let condition = self.cell(row, "relevant").to_owned();
        let conditions: Vec<String> = self
            .conditions
            .iter()
            .cloned()
            .chain([condition])
            .filter(|it| !it.is_empty())
            .collect();
        if !conditions.is_empty() && node.assessable {
            self.conditional_nodes.push((self.unattached_nodes.len(), conditions));
        }
        let parent = self.open_groups.last().map(|it| it.0.clone());
        self.unattached_nodes.push(UnattachedNode { node, parent, line: row.line });
    }

    /// Links questions to those that their conditions refer to.
    fn resolve_relevance(&mut self) {
        let options: BTreeMap<NodeId, BTreeSet<String>> = self
            .unattached_nodes
            .iter()
            .filter_map(|it| {
                let scale = self.builder.pack.scales.get(it.node.scale.as_ref()?)?;
                let options = scale.options.iter().map(|it| it.id.to_string()).collect();
                Some((it.node.id.clone(), options))
            })
            .collect();
        for (index, conditions) in std::mem::take(&mut self.conditional_nodes) {
            let dependency = match conditions.as_slice() {
                [one] => parse_condition(one, &self.node_ids, &options),
                _ => None,
            };
            let Some(unattached) = self.unattached_nodes.get_mut(index) else { continue };
            match dependency {
                Some(it) if it.node != unattached.node.id => {
                    unattached.node.depends_on = Some(it);
                }
                Some(_) | None => {
                    let text = shorten_name(&conditions.join(" and "));
                    let what =
                        format!("the condition “{text}” is kept as a remark; it is always asked");
                    self.builder.notes.add_note(unattached.node.id.as_str(), what);
                }
            }
        }
    }
}

/// Joins the labels of choices with the same name, because answers don't distinguish them.
fn join_labels(label: &mut LocalizedText, other: LocalizedText) {
    for (language, translation) in other {
        let text = label.entry(language).or_default();
        if text.is_empty() {
            *text = translation;
        } else if !text.split(" / ").any(|it| it == translation) {
            text.push_str(" / ");
            text.push_str(&translation);
        }
    }
}

fn shorten_name(text: &str) -> String {
    text.chars().take(80).collect()
}

/// Returns the tag of a language given as `English (en)`, as a common name or as a tag.
fn parse_language(name: &str) -> Option<String> {
    if let Some((_, rest)) = name.split_once('(')
        && let Some((tag, _)) = rest.split_once(')')
    {
        return build::language_tag(tag.trim());
    }
    let common_names = [
        ("english", "en"),
        ("german", "de"),
        ("deutsch", "de"),
        ("french", "fr"),
        ("français", "fr"),
        ("francais", "fr"),
        ("spanish", "es"),
        ("español", "es"),
        ("italian", "it"),
        ("italiano", "it"),
        ("portuguese", "pt"),
        ("português", "pt"),
        ("dutch", "nl"),
        ("nederlands", "nl"),
        ("arabic", "ar"),
        ("polish", "pl"),
        ("japanese", "ja"),
        ("chinese", "zh"),
        ("russian", "ru"),
        ("ukrainian", "uk"),
    ];
    let lower = name.trim().to_lowercase();
    if let Some((_, tag)) = common_names.iter().find(|it| it.0 == lower) {
        return Some((*tag).to_owned());
    }
    build::language_tag(name).filter(|it| it.split('-').next().is_some_and(|it| it.len() <= 3))
}
