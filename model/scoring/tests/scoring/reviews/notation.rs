//! Short notation of explanations in expected results.

use std::fmt::Debug;

use muster_base::exact::Exact;
use muster_scoring::score::QuestionOutcome;

/// Returns the `Debug` text of `data` with plain numbers, and without quotation marks and empty
/// fields.
pub(super) fn data_text(data: &impl Debug) -> String {
    let mut text = format!("{data:?}").replace('"', "");
    while let Some((before, rest)) = text.split_once("Exact(Small(") {
        let (fraction, after) = rest.split_once("))").unwrap();
        let number: Exact = fraction.replace(", ", "/").parse().unwrap();
        text = format!("{before}{number}{after}");
    }
    for empty in [": None", ": false", ": []"] {
        while let Some((with_name, after)) = text.split_once(empty) {
            let before = with_name.trim_end_matches(|it: char| it.is_alphabetic() || it == '_');
            text = match after.strip_prefix(", ") {
                Some(next_fields) => format!("{before}{next_fields}"),
                None => format!("{}{after}", before.trim_end_matches([',', ' '])),
            };
        }
    }
    text
}

/// Returns the source of a question's value, followed by the notes on it.
pub(super) fn source_text(outcome: &QuestionOutcome) -> String {
    let notes = outcome.how.notes.iter().map(data_text);
    std::iter::once(data_text(&outcome.how.source)).chain(notes).collect::<Vec<_>>().join("; ")
}
