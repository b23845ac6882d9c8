//! Muster's own exports, with the answers of one or several people.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue},
    framework::Framework,
};
use serde::Deserialize;
use serde_json::Value;

use super::{
    COLUMNS, RESPONDENT, basis_cells, header::SheetHeader, row::AnswerSheetReader, whole_number,
};
use crate::table::{SourceTable, TableRow, cell};

/// A sheet that has all of Muster's columns.
#[derive(Debug, Clone)]
pub(crate) struct ExportedSheet(SourceTable);

/// The answer in one row.
pub(crate) struct ExportedAnswer {
    pub(crate) respondent: Option<String>,
    pub(crate) question: NodeId,
    pub(crate) answer: Answer,
}

/// An answer in the JSON of a record.
#[derive(Deserialize)]
struct RecordedAnswer {
    value: AnswerValue,
    level: Option<usize>,
    note: String,
    basis: AnswerBasis,
    evidence: Vec<String>,
}

impl ExportedSheet {
    /// Returns `None` if `table` lacks one of the columns.
    pub(crate) fn new(table: &SourceTable) -> Option<Self> {
        let header = SheetHeader::new(table).ok()?;
        COLUMNS.iter().all(|it| header.has_column(it)).then(|| Self(table.clone()))
    }

    pub(crate) fn name(&self) -> &str {
        &self.0.name
    }

    pub(crate) fn names_respondents(&self) -> bool {
        SheetHeader::new(&self.0).is_ok_and(|it| it.has_column(RESPONDENT))
    }

    /// Returns the valid answers by line, and `None` for each line with a problem. Returns nothing if the sheet has
    /// levels that `framework` lacks, because these need a mapping.
    pub(crate) fn read(
        &self,
        framework: &Framework,
    ) -> Option<BTreeMap<u64, Option<ExportedAnswer>>> {
        let header = SheetHeader::new(&self.0).ok()?;
        let mut people: BTreeMap<&str, Vec<TableRow>> = BTreeMap::new();
        for row in &self.0.rows {
            people.entry(header.cell(row, RESPONDENT).trim()).or_default().push(row.clone());
        }
        let mut table = self.0.clone();
        let mut answers = BTreeMap::new();
        for (name, rows) in people {
            table.rows = rows;
            let mut reader =
                AnswerSheetReader::new(framework, SheetHeader::new(&table).ok()?, None);
            reader.read_tables(&table, &[]);
            let (sheet, problems) = reader.into_parts();
            if !sheet.unclear.is_empty() {
                return None;
            }
            for (question, entry) in sheet.entries {
                if let Ok(Some(answer)) = entry.applied_to(None) {
                    let respondent = (!name.is_empty()).then(|| name.to_owned());
                    answers
                        .insert(entry.line, Some(ExportedAnswer { respondent, question, answer }));
                }
            }
            answers.extend(problems.iter().map(|it| (it.line, None)));
        }
        Some(answers)
    }
}

/// Converts the answers of a record in JSON to CSV; `None` for any other file. The signature isn't checked.
pub(crate) fn record_to_csv(bytes: &[u8]) -> Option<Vec<u8>> {
    let record: Value = serde_json::from_slice(bytes).ok()?;
    let mut rows = vec![COLUMNS.into_iter().chain([RESPONDENT]).map(str::to_owned).collect()];
    for question in record.pointer("/body/questions")?.as_array()? {
        let id = question.get("id")?.as_str()?;
        for given in question.get("answers")?.as_array()? {
            let counted = Option::<RecordedAnswer>::deserialize(given.get("counted")?).ok()?;
            if let Some(answer) = counted {
                rows.push(answer.into_row(id, given.get("by")?.as_str()?));
            }
        }
    }
    Some(super::write_csv(&rows))
}

impl RecordedAnswer {
    fn into_row(self, question: &str, respondent: &str) -> Vec<String> {
        let [mut level, mut na, mut dont_know, mut text] = [const { String::new() }; 4];
        match self.value {
            AnswerValue::Option(id) => {
                // A sheet reads digits as the number of a level, not as its id.
                let number = whole_number(id.as_str()).and(self.level);
                level = number.map_or_else(|| id.to_string(), |it| it.to_string());
            }
            AnswerValue::NotApplicable { reason } => na = reason,
            AnswerValue::DontKnow => dont_know.push_str("yes"),
            AnswerValue::Text(it) | AnswerValue::Number(it) => text = it,
        }
        let (basis, date) = basis_cells(self.basis);
        let evidence = cell::join_items(&self.evidence);
        let [question, basis, respondent] = [question, basis, respondent].map(str::to_owned);
        vec![question, level, na, dont_know, self.note, basis, date, evidence, text, respondent]
    }
}
