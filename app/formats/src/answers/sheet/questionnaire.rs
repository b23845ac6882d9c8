//! Questionnaire for one respondent as a workbook: instructions at the top, then one row for each
//! question with a list of levels to choose from.
//!
//! **Invariant:** [`super::read_answers`] can read it.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node},
};
use rust_xlsxwriter::{
    DocProperties, ExcelDateTime, Format, FormatAlign, FormatBorder, Workbook, Worksheet, XlsxError,
};

use super::{
    answer_workbook::{LevelLists, describe_levels},
    level_text, question_names,
};
use crate::table::cell;

/// Texts around the questions, in the language of the respondent.
#[derive(Debug, Clone)]
pub struct QuestionnaireTexts<'a> {
    /// Name of the sheet.
    pub name: &'a str,
    /// Lines above the table: title, instructions, and the code that identifies the request for
    /// answers.
    pub titles: Vec<String>,
    /// Headings of the columns: id, question, levels, answer and note. [`super::read_answers`] must
    /// know them.
    pub headings: [&'a str; 5],
    /// Texts for “don’t know” and “not applicable”, listed below the levels.
    pub other_choices: [&'a str; 2],
    /// Descriptions of the numbers that questions take, shown instead of levels.
    pub expected_numbers: BTreeMap<NodeId, String>,
    /// Sentences with the answers of the previous review, shown below the questions.
    pub last_time: BTreeMap<NodeId, String>,
    /// The answers with which the sheet is filled in.
    pub answers: BTreeMap<NodeId, AnswerValue>,
}

/// Position of the column with the answer. The note follows it.
const ANSWER_COLUMN: u16 = 3;
/// Widths of the columns in characters. Together they fit a screen of 1,366 pixels.
const WIDTHS: [u16; 5] = [11, 36, 76, 19, 30];
/// Height of a line of text, in points.
const LINE_HEIGHT: f64 = 15.0;
/// Greatest height that Excel accepts for a row, in points.
const MAX_HEIGHT: f64 = 409.0;

/// Writes `questions` as a questionnaire.
///
/// # Errors
///
/// Returns an error if a text is too long for a cell.
pub fn write_questionnaire(
    framework: &Framework,
    questions: &[&Node],
    texts: &QuestionnaireTexts<'_>,
) -> Result<Vec<u8>, XlsxError> {
    let mut workbook = Workbook::new();
    let creation_time = ExcelDateTime::from_ymd(2000, 1, 1)?;
    workbook.set_properties(&DocProperties::new().set_creation_datetime(&creation_time));
    let level_lists = LevelLists::new(framework, questions, &texts.other_choices);
    let sheet = workbook.add_worksheet();
    sheet.set_name(texts.name)?;
    let header = write_head(sheet, texts)?;
    let plain = Format::new().set_text_wrap().set_align(FormatAlign::Top);
    let plain = plain.set_border(FormatBorder::Thin).set_border_color(0xC8_CCD6);
    let formats = [plain.clone(), plain.clone().set_bold(), plain.clone()];
    let input = plain.clone().set_background_color(0xFF_F6CC);
    let names = question_names(framework);
    for (line, question) in (header.saturating_add(1)..).zip(questions) {
        let last = texts.last_time.get(&question.id).map_or("", String::as_str);
        let title = format!("{}\n\n{last}", framework.localized(&question.text));
        let name = names.get(&question.id).copied().unwrap_or_default();
        let given = [name, title.trim(), &explain_question(framework, question, texts)];
        for (column, (text, format)) in (0..).zip(given.iter().zip(&formats)) {
            sheet.write_string_with_format(line, column, cell::workbook_text(text), format)?;
        }
        let heights = given.iter().zip(WIDTHS).map(|(text, width)| row_height(text, width));
        sheet.set_row_height(line, heights.fold(3.0 * LINE_HEIGHT, f64::max))?;
        let [answer, note] = filled_cells(framework, question, texts).unwrap_or_default();
        sheet.write_string_with_format(
            line,
            ANSWER_COLUMN,
            cell::workbook_text(&answer),
            &input,
        )?;
        sheet.write_string_with_format(
            line,
            ANSWER_COLUMN + 1,
            cell::workbook_text(&note),
            &plain,
        )?;
        level_lists.add_list(sheet, line, ANSWER_COLUMN, question)?;
    }
    level_lists.write_sheet(&mut workbook)?;
    workbook.save_to_buffer()
}

/// Returns the cells of answer and note, if the question is filled in.
fn filled_cells(
    framework: &Framework,
    question: &Node,
    texts: &QuestionnaireTexts<'_>,
) -> Option<[String; 2]> {
    let [dont_know, not_applicable] = texts.other_choices;
    let answer = match texts.answers.get(&question.id)? {
        AnswerValue::Option(id) => {
            let scale = framework.scale_of(question)?;
            let level = scale.option(id)?;
            level_text(scale, level, framework.localized(&level.label))
        }
        AnswerValue::NotApplicable { reason } => {
            return Some([not_applicable.to_owned(), reason.clone()]);
        }
        AnswerValue::DontKnow => dont_know.to_owned(),
        AnswerValue::Text(text) | AnswerValue::Number(text) => text.clone(),
    };
    Some([answer, String::new()])
}

/// Estimates the height of a text that is wrapped in a column of `width` characters. Only Excel
/// fits rows by itself.
fn row_height(text: &str, width: u16) -> f64 {
    let width = usize::from(width);
    let mut lines = 0.0;
    for paragraph in text.lines() {
        let mut used = 0;
        lines += 1.0;
        for word in paragraph.split(' ').map(|it| it.chars().count()) {
            if used > 0 && used + word > width {
                lines += 1.0;
                used = 0;
            }
            used += word + 1;
            while used > width + 1 {
                lines += 1.0;
                used -= width;
            }
        }
    }
    ((lines + 0.5) * LINE_HEIGHT).min(MAX_HEIGHT)
}

/// Returns the levels of a question or the number that it takes, and any guidance that a guest
/// needs.
fn explain_question(
    framework: &Framework,
    question: &Node,
    texts: &QuestionnaireTexts<'_>,
) -> String {
    let expected = texts.expected_numbers.get(&question.id).cloned();
    let answers = expected.unwrap_or_else(|| describe_levels(framework, question));
    let guidance = question.guidance_for_guests().map_or("", |it| framework.localized(it));
    format!("{answers}\n\n{guidance}").trim().to_owned()
}

/// Writes the lines above the table and the headings. Returns the row of the headings.
fn write_head(sheet: &mut Worksheet, texts: &QuestionnaireTexts<'_>) -> Result<u32, XlsxError> {
    let wrapped = Format::new().set_text_wrap().set_align(FormatAlign::Top);
    let large = wrapped.clone().set_bold().set_font_size(13);
    for (line, title) in (0..).zip(&texts.titles) {
        let format = if line == 0 { &large } else { &wrapped };
        sheet.merge_range(line, 0, line, ANSWER_COLUMN + 1, &cell::workbook_text(title), format)?;
        sheet.set_row_height(line, row_height(title, WIDTHS.iter().sum()))?;
    }
    let header = u32::try_from(texts.titles.len()).unwrap_or(u32::MAX - 1);
    let head = Format::new().set_bold().set_background_color(0xE6_EBFA);
    for (column, (heading, width)) in (0..).zip(texts.headings.into_iter().zip(WIDTHS)) {
        sheet.set_column_width(column, width)?;
        sheet.write_string_with_format(header, column, heading, &head)?;
    }
    // No row is frozen: the lines above the headings would take a third of a small screen.
    sheet.set_screen_gridlines(false);
    sheet.set_repeat_rows(header, header)?;
    sheet.set_landscape();
    sheet.set_print_fit_to_pages(1, 0);
    Ok(header)
}
