//! Questionnaire for one respondent as a workbook: instructions at the top, then one row for each question with a list
//! of levels to choose from.
//!
//! **Invariant:** [`super::read_answers`] can read it.

use std::collections::BTreeMap;

use muster_model::{
    framework::{Framework, Node},
    ids::NodeId,
};
use rust_xlsxwriter::{
    DataValidation, DocProperties, ExcelDateTime, Format, FormatAlign, FormatBorder, Workbook,
    Worksheet, XlsxError,
};

use super::{
    answer_workbook::{LevelLists, describe_levels},
    cell,
};

/// Texts around the questions, in the language of the respondent.
#[derive(Debug, Clone)]
pub struct QuestionnaireTexts<'a> {
    /// Name of the sheet.
    pub name: &'a str,
    /// Lines above the table: title, instructions, and the code that identifies the request for answers.
    pub titles: Vec<String>,
    /// Headings of the columns. [`super::read_answers`] must know them.
    pub headings: QuestionnaireHeadings<'a>,
    /// Texts for the basis “claimed” and “documented”.
    pub bases: [&'a str; 2],
    /// Text for “don’t know”, listed below the levels.
    pub dont_know: &'a str,
    /// Descriptions of the numbers that questions take, shown instead of levels.
    pub expected_numbers: BTreeMap<NodeId, String>,
}

/// Headings of the columns.
#[derive(Debug, Clone, Copy)]
pub struct QuestionnaireHeadings<'a> {
    pub id: &'a str,
    pub question: &'a str,
    /// Column that describes the levels of the question.
    pub levels: &'a str,
    /// Column with the answer of the previous review.
    pub last_time: &'a str,
    /// Column in which the respondent chooses a level.
    pub level: &'a str,
    pub comment: &'a str,
    pub not_applicable: &'a str,
    /// Column for the answer to an open question.
    pub words: &'a str,
    pub basis: &'a str,
}

/// Position of the column with the level, the first one to fill in.
const LEVEL_COLUMN: u16 = 4;
/// Position of the column with the basis, the last one to fill in.
const BASIS_COLUMN: u16 = 8;
/// Widths of the columns.
const WIDTHS: [u16; 9] = [12, 44, 64, 20, 20, 36, 22, 24, 14];

/// Writes `questions` as a questionnaire. `last_time` contains the answers of the previous review as text.
///
/// # Errors
///
/// Returns an error if a text is too long for a cell.
pub fn write_questionnaire(
    framework: &Framework,
    questions: &[&Node],
    last_time: &BTreeMap<NodeId, String>,
    texts: &QuestionnaireTexts<'_>,
) -> Result<Vec<u8>, XlsxError> {
    let mut workbook = Workbook::new();
    let creation_time = ExcelDateTime::from_ymd(2000, 1, 1)?;
    workbook.set_properties(&DocProperties::new().set_creation_datetime(&creation_time));
    let level_lists = LevelLists::new(framework, questions, Some(texts.dont_know));
    let sheet = workbook.add_worksheet();
    sheet.set_name(texts.name)?;
    let header = write_head(sheet, texts)?;
    let plain = Format::new().set_text_wrap().set_align(FormatAlign::Top);
    let input = plain.clone().set_border(FormatBorder::Thin).set_background_color(0xFF_FBE6);
    for (line, question) in (header.saturating_add(1)..).zip(questions) {
        let last = last_time.get(&question.id).cloned().unwrap_or_default();
        let title = framework.localized(&question.text).to_owned();
        let name = short_name(framework, question).to_owned();
        let given = [name, title, explain_question(framework, question, texts), last];
        for (column, text) in (0..).zip(given) {
            sheet.write_string_with_format(line, column, cell::workbook_text(&text), &plain)?;
        }
        for column in LEVEL_COLUMN..=BASIS_COLUMN {
            sheet.write_blank(line, column, &input)?;
        }
        level_lists.add_list(sheet, line, LEVEL_COLUMN, question)?;
        let bases = DataValidation::new().allow_list_strings(&texts.bases)?;
        sheet.add_data_validation(line, BASIS_COLUMN, line, BASIS_COLUMN, &bases)?;
    }
    level_lists.write_sheet(&mut workbook)?;
    workbook.save_to_buffer()
}

/// Returns the levels of a question or the number that it takes, followed by its guidance.
fn explain_question(
    framework: &Framework,
    question: &Node,
    texts: &QuestionnaireTexts<'_>,
) -> String {
    let expected = texts.expected_numbers.get(&question.id).cloned();
    let answers = expected.unwrap_or_else(|| describe_levels(framework, question));
    format!("{answers}\n\n{}", framework.localized(&question.guidance)).trim().to_owned()
}

/// Returns the reference of a question, or its id if the reference isn't unique.
fn short_name<'a>(framework: &Framework, question: &'a Node) -> &'a str {
    let questions = framework.questions();
    let same = questions.iter().filter(|it| it.reference == question.reference);
    let is_unique = !question.reference.is_empty() && same.count() == 1;
    if is_unique { &question.reference } else { question.id.as_str() }
}

/// Writes the lines above the table and the headings. Returns the row of the headings.
fn write_head(sheet: &mut Worksheet, texts: &QuestionnaireTexts<'_>) -> Result<u32, XlsxError> {
    let bold = Format::new().set_bold();
    for (line, title) in (0..).zip(&texts.titles) {
        if line == 0 {
            sheet.write_string_with_format(line, 0, cell::workbook_text(title), &bold)?;
        } else {
            sheet.write_string(line, 0, cell::workbook_text(title))?;
        }
    }
    let header = u32::try_from(texts.titles.len()).unwrap_or(u32::MAX - 1).saturating_add(1);
    let it = &texts.headings;
    let headings = [
        it.id,
        it.question,
        it.levels,
        it.last_time,
        it.level,
        it.comment,
        it.not_applicable,
        it.words,
        it.basis,
    ];
    let head = Format::new().set_bold().set_background_color(0xE6_EBFA).set_text_wrap();
    for (column, (heading, width)) in (0..).zip(headings.into_iter().zip(WIDTHS)) {
        sheet.set_column_width(column, width)?;
        sheet.write_string_with_format(header, column, heading, &head)?;
    }
    sheet.set_freeze_panes(header.saturating_add(1), 2)?;
    sheet.set_landscape();
    sheet.set_print_fit_to_pages(1, 0);
    Ok(header)
}
