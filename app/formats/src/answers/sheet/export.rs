//! The answers of a record in JSON, as a sheet.

use muster_scoring::answer::{AnswerBasis, AnswerValue};
use serde::Deserialize;
use serde_json::Value;

use super::{COLUMNS, RESPONDENT, basis_cells, whole_number};
use crate::table::cell;

/// An answer in the JSON of a record.
#[derive(Deserialize)]
struct RecordedAnswer {
    value: AnswerValue,
    level: Option<usize>,
    note: String,
    basis: AnswerBasis,
    evidence: Vec<String>,
}

/// Converts the answers of a record in JSON to CSV; `None` for any other file. The signature isn't
/// checked.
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
