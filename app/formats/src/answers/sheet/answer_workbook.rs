//! Workbook of answers for editing: with the text of each question, a list of its levels to choose
//! from, and a filter on every column.
//!
//! **Invariant:** [`super::read_answers`] can read it.

use std::collections::BTreeMap;

use muster_base::ids::{NodeId, ScaleId};
use muster_scoring::{
    answer::Answer,
    framework::{Framework, Node, Permission, Scale, ScaleOption},
};
use rust_xlsxwriter::{
    DataValidation, DocProperties, ExcelDateTime, Format, FormatAlign, Formula, Workbook,
    Worksheet, XlsxError, utility::column_number_to_name,
};

use super::{
    EXPORTED, RESPONDENT, SheetForm, dimension_titles, exported_state, find_option, level_text,
    question_names, row,
};
use crate::table::cell;

/// Name of the hidden sheet with the levels to choose from.
const LEVELS: &str = "Levels";
/// Position of the column with the level.
const LEVEL_COLUMN: u16 = 3;

/// Columns with their names, headings and widths.
const HEADINGS: [(&str, &str, u16); 13] = [
    ("question", "ID", 16),
    ("dimension", "Dimension", 18),
    ("title", "Question", 48),
    ("level", "Level", 22),
    ("note", "Comment", 40),
    ("na", "Not applicable because", 22),
    ("dont_know", "Don’t know", 11),
    ("text", "Answer in words", 24),
    ("basis", "Basis", 12),
    ("date", "Tested on", 12),
    ("evidence", "Evidence", 30),
    ("levels", "Levels", 70),
    (EXPORTED, "State at export", 16),
];

/// Writes `questions` with their `answers` as a workbook.
///
/// # Errors
///
/// Returns an error if a text is too long for a cell.
pub fn write_workbook(
    framework: &Framework,
    questions: &[&Node],
    answers: &BTreeMap<NodeId, Answer>,
    form: SheetForm<'_>,
) -> Result<Vec<u8>, XlsxError> {
    let language = form.language;
    let mut book = Workbook::new();
    // A fixed creation time, so that equal answers give equal bytes.
    let creation_time = ExcelDateTime::from_ymd(2000, 1, 1)?;
    book.set_properties(&DocProperties::new().set_creation_datetime(&creation_time));
    let constant_columns = form.constant_columns().map(|(column, _)| match column {
        RESPONDENT => (column, "Respondent", 20),
        _ => (column, "Review", 20),
    });
    let headings: Vec<(&str, &str, u16)> = HEADINGS.into_iter().chain(constant_columns).collect();
    let names = question_names(framework);
    let dimensions = dimension_titles(framework);
    let level_lists = LevelLists::new(framework, questions, &[]);
    let sheet = book.add_worksheet();
    sheet.set_name(language.answers_tab())?;
    let header_format = Format::new().set_bold().set_background_color(0xE6_EBFA).set_text_wrap();
    for (column, (name, heading, width)) in (0..).zip(&headings) {
        sheet.set_column_width(column, *width)?;
        let heading = language.answer_heading(name, heading);
        sheet.write_string_with_format(0, column, heading, &header_format)?;
        if *name == EXPORTED {
            sheet.set_column_hidden(column)?;
        }
    }
    let cell_format = Format::new().set_text_wrap().set_align(FormatAlign::Top);
    for (line, question) in (1..).zip(questions) {
        let dimension = dimensions.get(&question.id).cloned().unwrap_or_default();
        let cells = cells_of(framework, question, answers.get(&question.id), dimension);
        let cells = HEADINGS.into_iter().zip(cells);
        let cells = cells.map(|((column, ..), text)| match (column, names.get(&question.id)) {
            ("question", Some(name)) => (*name).to_owned(),
            (_, _) => language.translate_cell(column, text),
        });
        let constant_cells = form.constant_columns().map(|(_, text)| text.to_owned());
        for (column, text) in (0..).zip(cells.chain(constant_cells)) {
            sheet.write_string_with_format(
                line,
                column,
                cell::workbook_text(&text),
                &cell_format,
            )?;
        }
        level_lists.add_list(sheet, line, LEVEL_COLUMN, question)?;
    }
    let last_row = u32::try_from(questions.len()).unwrap_or(u32::MAX);
    let last_column = u16::try_from(headings.len().saturating_sub(1)).unwrap_or(u16::MAX);
    sheet.autofilter(0, 0, last_row, last_column)?;
    sheet.set_freeze_panes(1, 3)?;
    level_lists.write_sheet(&mut book)?;
    book.save_to_buffer()
}

/// Returns the cells of a question in the order of [`HEADINGS`].
fn cells_of(
    framework: &Framework,
    question: &Node,
    answer: Option<&Answer>,
    dimension: String,
) -> [String; 13] {
    let [id, level, na, dont_know, note, basis, date, evidence, text] =
        row::cells_of(framework, &question.id, answer);
    let scale = framework.scale_of(question);
    let chosen = answer.and_then(|it| scale?.option(it.value.option()?));
    let option_text = |it: &ScaleOption| {
        let label = framework.localized(&it.label);
        scale.map_or_else(|| label.to_owned(), |scale| level_text(scale, it, label))
    };
    // If the import couldn't find the level by this text, the id is used.
    let readable_level = scale.zip(chosen).and_then(|(scale, choice)| {
        Some(option_text(choice)).filter(|it| find_option(scale, it) == Some(choice))
    });
    let level = readable_level.unwrap_or(level);
    let title = framework.localized(&question.text).to_owned();
    let meanings = describe_levels(framework, question);
    let state = exported_state(answer);
    [id, dimension, title, level, note, na, dont_know, text, basis, date, evidence, meanings, state]
}

/// Describes the levels of a question, one on each line.
pub(super) fn describe_levels(framework: &Framework, question: &Node) -> String {
    let Some(scale) = framework.scale_of(question) else { return String::new() };
    let meaning = |it: &ScaleOption| {
        let text = level_text(scale, it, framework.localized(&it.label));
        match question.anchors.get(&it.id) {
            Some(anchor) => format!("{text}: {}", framework.localized(anchor)),
            None => text,
        }
    };
    let note = framework.level_note(question).map(str::to_owned);
    scale.options.iter().map(meaning).chain(note).collect::<Vec<String>>().join("\n")
}

/// Drop-down lists from which users choose the level of a question. They refer to a hidden sheet,
/// in which each scale has a column with its levels.
pub(super) struct LevelLists<'a> {
    framework: &'a Framework,
    /// Scales of the questions, in the order of their columns.
    scales: BTreeMap<&'a ScaleId, &'a Scale>,
    /// Extra entries at the end of the lists: “don’t know”, and “not applicable” where the scale
    /// allows it.
    last_choices: &'a [&'a str],
}

impl<'a> LevelLists<'a> {
    pub(super) fn new(
        framework: &'a Framework,
        questions: &[&'a Node],
        last_choices: &'a [&'a str],
    ) -> Self {
        let scale = |it: &&'a Node| Some((it.scale.as_ref()?, framework.scale_of(it)?));
        Self { framework, scales: questions.iter().filter_map(scale).collect(), last_choices }
    }

    fn last_choices_of(&self, scale: &Scale) -> impl Iterator<Item = &str> {
        let count = if scale.na == Permission::Allow { self.last_choices.len() } else { 1 };
        self.last_choices.iter().copied().take(count)
    }

    /// Adds the list for `question` to a cell. A question without a scale has none.
    pub(super) fn add_list(
        &self,
        sheet: &mut Worksheet,
        line: u32,
        column: u16,
        question: &Node,
    ) -> Result<(), XlsxError> {
        let mut scales = (0..).zip(&self.scales);
        let found = scales.find(|(_, (id, _))| Some(**id) == question.scale.as_ref());
        let Some((scale_column, (_, scale))) = found else { return Ok(()) };
        let letter = column_number_to_name(scale_column);
        // The first row is the heading.
        let last_row = 1 + scale.options.len() + self.last_choices_of(scale).count();
        let rule = DataValidation::new()
            .allow_list_formula(Formula::new(format!("={LEVELS}!${letter}$2:${letter}${last_row}")))
            .set_error_title("No such level")?
            .set_error_message("Choose a level from the list, or leave the cell empty.")?;
        sheet.add_data_validation(line, column, line, column, &rule)?;
        Ok(())
    }

    /// Adds the hidden sheet, unless no question has a scale.
    pub(super) fn write_sheet(&self, workbook: &mut Workbook) -> Result<(), XlsxError> {
        if self.scales.is_empty() {
            return Ok(());
        }
        let sheet = workbook.add_worksheet();
        sheet.set_name(LEVELS)?;
        sheet.set_hidden(true);
        let head = Format::new().set_bold();
        for (column, (name, scale)) in (0..).zip(&self.scales) {
            sheet.set_column_width(column, 24)?;
            sheet.write_string_with_format(0, column, name.as_str(), &head)?;
            let levels = scale.options.iter();
            let levels =
                levels.map(|it| level_text(scale, it, self.framework.localized(&it.label)));
            for (line, text) in
                (1..).zip(levels.chain(self.last_choices_of(scale).map(str::to_owned)))
            {
                sheet.write_string(line, column, text)?;
            }
        }
        Ok(())
    }
}
