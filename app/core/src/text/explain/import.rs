//! Problems of an import and their remedies. The most frequent ones are translated, the others are
//! in English only.

use muster_base::ids::Name;
use muster_formats::{
    FrameworkWithWording, ImportFault, ImportHint, ImportProblem, WordingError,
    answers::sheet::SheetProblem,
};

use crate::text::{
    i18n::{tr, tr_or},
    labels::capitalize,
};

/// Returns whether part of the message exists in English only.
pub fn is_english_only(it: &ImportProblem) -> bool {
    matches!(&it.what, ImportFault::Other(_))
        || matches!(&it.hint, ImportHint::Other(text) if !text.is_empty())
}

/// Describes a problem as a sentence.
pub fn import_problem(it: &ImportFault) -> String {
    capitalize(&match it {
        ImportFault::TooManyBytes(n) => tr_or!("errors-import-too-many-bytes", it, n = *n),
        ImportFault::Utf16 => tr_or!("errors-import-utf16", it),
        ImportFault::Empty => tr_or!("errors-import-empty", it),
        ImportFault::NotUtf8 => tr_or!("errors-import-not-utf8", it),
        ImportFault::DamagedWorkbook => tr_or!("errors-import-damaged-workbook", it),
        ImportFault::NotWorkbook(why) => tr_or!("errors-import-not-workbook", it, why = why),
        ImportFault::UnreadableSheet { name, why } => {
            tr_or!("errors-import-unreadable-sheet", it, name = name, why = why)
        }
        ImportFault::LargeSheet(name) => tr_or!("errors-import-large-sheet", it, name = name),
        ImportFault::TooManyParts => tr_or!("errors-import-too-many-parts", it),
        ImportFault::TooLargeUnpacked => tr_or!("errors-import-too-large-unpacked", it),
        ImportFault::ImpossibleSharedStringCount => {
            tr_or!("errors-import-impossible-shared-string-count", it)
        }
        ImportFault::LargeTable { columns, rows } => {
            tr_or!("errors-import-large-table", it, columns = *columns, rows = *rows)
        }
        ImportFault::NotCsv(why) => tr_or!("errors-import-not-csv", it, why = why),
        ImportFault::UnclosedQuote => tr_or!("errors-import-unclosed-quote", it),
        ImportFault::UncomputedFormula(cell) => {
            tr_or!("errors-import-uncomputed-formula", it, cell = cell)
        }
        ImportFault::ErrorCell { cell, error } => {
            tr_or!("errors-import-error-cell", it, cell = cell, error = error)
        }
        ImportFault::LargeCsv => tr_or!("errors-import-large-csv", it),
        ImportFault::OldExcel => tr_or!("errors-import-old-excel", it),
        ImportFault::Encrypted => tr_or!("errors-import-encrypted", it),
        ImportFault::OtherDocument => tr_or!("errors-import-other-document", it),
        ImportFault::Pdf => tr_or!("errors-import-pdf", it),
        ImportFault::Picture => tr_or!("errors-import-picture", it),
        ImportFault::Compressed => tr_or!("errors-import-compressed", it),
        ImportFault::NoRows => tr_or!("errors-import-no-rows", it),
        ImportFault::UnsupportedOscalDocument(name) => {
            tr_or!("errors-import-unsupported-oscal-document", it, name = *name)
        }
        ImportFault::UnsupportedFormat(name) => {
            tr_or!("errors-import-unsupported-format", it, name = *name)
        }
        ImportFault::UnrecognisedTopLevelKeys(names) => {
            tr_or!("errors-import-unrecognised-top-level-keys", it, names = names)
        }
        // The text isn't capitalised, because it may begin with an id or a file name.
        ImportFault::Other(text) => return text.clone(),
    })
}

/// Describes the problem of a row of answers or actions. A translation says what the column has to
/// hold.
pub fn row_problem(it: &SheetProblem) -> String {
    if it.line == 0 {
        return it.to_string();
    }
    let line = match &it.sheet {
        Some(sheet) => format!("{} ({sheet})", it.line),
        None => it.line.to_string(),
    };
    if it.column.is_empty() {
        tr_or!("errors-sheet-row", it, line = line)
    } else {
        tr_or!("errors-sheet-cell", it, line = line, column = &it.column)
    }
}

/// Describes why the texts of a file can't be the wording of a framework.
pub fn wording_error(err: &WordingError) -> String {
    let english = capitalize(&err.to_string());
    match err {
        WordingError::NoCommonIds(n) => tr_or!("errors-wording-no-common-ids", english, n = *n),
        WordingError::Unsound(it) => {
            tr_or!("errors-wording-unsound", english, why = it.to_string())
        }
    }
}

/// Names the questions that got no text, and the texts that match no question.
pub fn wording_gaps(wording: &FrameworkWithWording) -> [String; 2] {
    const MAX_LISTED: usize = 8;
    let without_text: Vec<&str> = wording.questions_without_text.iter().map(Name::as_str).collect();
    let unmatched = wording.unmatched_text_ids.iter().map(String::as_str).collect();
    [(tr!("frameworks-without"), without_text), (tr!("frameworks-unused"), unmatched)].map(
        |(title, ids)| {
            let listed = ids.iter().take(MAX_LISTED).copied().collect::<Vec<_>>().join(", ");
            match (ids.len(), ids.len().saturating_sub(MAX_LISTED)) {
                (0, _) => tr!("frameworks-names-none", what = title),
                (n, 0) => tr!("frameworks-names", what = title, n = n, names = listed),
                (n, more) => {
                    tr!("frameworks-names-more", what = title, n = n, names = listed, more = more)
                }
            }
        },
    )
}

/// Describes a remedy as a sentence.
pub fn import_remedy(it: &ImportHint) -> String {
    capitalize(&match it {
        ImportHint::StayBelowSizeLimit => tr_or!("errors-import-hint-stay-below-size-limit", it),
        ImportHint::SaveItAsUtf8 => tr_or!("errors-import-hint-save-it-as-utf8", it),
        ImportHint::SaveFileAsUtf8 => tr_or!("errors-import-hint-save-file-as-utf8", it),
        ImportHint::CloseQuote => tr_or!("errors-import-hint-close-quote", it),
        ImportHint::ComputeFormulas => tr_or!("errors-import-hint-compute-formulas", it),
        ImportHint::CorrectCell => tr_or!("errors-import-hint-correct-cell", it),
        ImportHint::ChooseAnotherFile => tr_or!("errors-import-hint-choose-another-file", it),
        ImportHint::ResaveAsXlsx => tr_or!("errors-import-hint-resave-as-xlsx", it),
        ImportHint::AskWithoutProtection => tr_or!("errors-import-hint-ask-without-protection", it),
        ImportHint::AskForTable => tr_or!("errors-import-hint-ask-for-table", it),
        ImportHint::ResaveAsCsv => tr_or!("errors-import-hint-resave-as-csv", it),
        ImportHint::ImportSmallerPart => tr_or!("errors-import-hint-import-smaller-part", it),
        ImportHint::MayBeMalicious => tr_or!("errors-import-hint-may-be-malicious", it),
        ImportHint::StayBelowTableLimits => {
            tr_or!("errors-import-hint-stay-below-table-limits", it)
        }
        ImportHint::UseOscalCatalog => tr_or!("errors-import-hint-use-oscal-catalog", it),
        ImportHint::UseShippedSamm => tr_or!("errors-import-hint-use-shipped-samm", it),
        ImportHint::UseActivityList => tr_or!("errors-import-hint-use-activity-list", it),
        ImportHint::UseLibraryYaml => tr_or!("errors-import-hint-use-library-yaml", it),
        ImportHint::ListSupportedFormats => tr_or!("errors-import-hint-list-supported-formats", it),
        ImportHint::Other(text) => text.clone(),
    })
}

#[cfg(test)]
mod tests {
    use muster_formats::answers::sheet::read_answers;
    use muster_scoring::framework::shipped_framework;

    use super::*;
    use crate::text::i18n::{Locale, with_locale};

    #[test]
    fn the_problem_of_a_row_is_translated_by_its_column() {
        let framework = shipped_framework("five-dimensions").unwrap();
        let problems = read_answers(b"question,level\nS1,2\nS2,99\n", &framework).unwrap_err();
        let describe = |locale| with_locale(locale, || row_problem(&problems[0]));
        assert_eq!(describe(Locale::English), problems[0].to_string());
        assert!(describe(Locale::German).starts_with("Zeile 3: Die Antwort muss ein Reifegrad"));
    }
}
