//! Problems of an import and their remedies. The most frequent ones are translated, the others are in English only.

use muster_model::import::{ImportFault, ImportHint, ImportProblem};

use crate::text::{i18n::tr, labels::capitalize};

/// Returns whether part of the message exists in English only.
pub(crate) fn is_english_only(it: &ImportProblem) -> bool {
    matches!(&it.what, ImportFault::Other(_))
        || matches!(&it.hint, ImportHint::Other(text) if !text.is_empty())
}

/// Describes a problem as a sentence.
pub(crate) fn import_problem(it: &ImportFault) -> String {
    capitalize(&match it {
        ImportFault::NoFile => tr!("explain-import-no-file").to_owned(),
        ImportFault::TooManyBytes(n) => tr!("explain-import-too-many-bytes", n = *n),
        ImportFault::TooManyFiles(n) => tr!("explain-import-too-many-files", n = *n),
        ImportFault::Utf16 => tr!("explain-import-utf16").to_owned(),
        ImportFault::Empty => tr!("explain-import-empty").to_owned(),
        ImportFault::NotUtf8 => tr!("explain-import-not-utf8").to_owned(),
        ImportFault::DamagedWorkbook => tr!("explain-import-damaged-workbook").to_owned(),
        ImportFault::DamagedArchive(why) => tr!("explain-import-damaged-archive", why = why),
        ImportFault::NotWorkbook(why) => tr!("explain-import-not-workbook", why = why),
        ImportFault::UnreadableSheet { name, why } => {
            tr!("explain-import-unreadable-sheet", name = name, why = why)
        }
        ImportFault::LargeSheet(name) => tr!("explain-import-large-sheet", name = name),
        ImportFault::TooManyParts => tr!("explain-import-too-many-parts").to_owned(),
        ImportFault::TooLargeUnpacked => tr!("explain-import-too-large-unpacked").to_owned(),
        ImportFault::ImpossibleSharedStringCount => {
            tr!("explain-import-impossible-shared-string-count").to_owned()
        }
        ImportFault::LargeTable { columns, rows } => {
            tr!("explain-import-large-table", columns = *columns, rows = *rows)
        }
        ImportFault::NotCsv(why) => tr!("explain-import-not-csv", why = why),
        ImportFault::UnclosedQuote => tr!("explain-import-unclosed-quote").to_owned(),
        ImportFault::UncomputedFormula(cell) => {
            tr!("explain-import-uncomputed-formula", cell = cell)
        }
        ImportFault::ErrorCell { cell, error } => {
            tr!("explain-import-error-cell", cell = cell, error = error)
        }
        ImportFault::LargeCsv => tr!("explain-import-large-csv").to_owned(),
        ImportFault::ForeignXml => tr!("explain-import-foreign-xml").to_owned(),
        ImportFault::MixedFiles => tr!("explain-import-mixed-files").to_owned(),
        ImportFault::OldExcel => tr!("explain-import-old-excel").to_owned(),
        ImportFault::Pdf => tr!("explain-import-pdf").to_owned(),
        ImportFault::Picture => tr!("explain-import-picture").to_owned(),
        ImportFault::Compressed => tr!("explain-import-compressed").to_owned(),
        ImportFault::NoTable => tr!("explain-import-no-table").to_owned(),
        ImportFault::NoRows => tr!("explain-import-no-rows").to_owned(),
        ImportFault::UnsupportedOscalDocument(name) => {
            tr!("explain-import-unsupported-oscal-document", name = *name)
        }
        ImportFault::UnrecognisedTopLevelKeys(names) => {
            tr!("explain-import-unrecognised-top-level-keys", names = names)
        }
        // The text isn't capitalised, because it may begin with an id or a file name.
        ImportFault::Other(text) => return text.clone(),
    })
}

/// Describes a remedy as a sentence.
pub(crate) fn import_remedy(it: &ImportHint) -> String {
    capitalize(match it {
        ImportHint::ChooseFrameworkFolder => tr!("explain-import-hint-choose-framework-folder"),
        ImportHint::StayBelowSizeLimit => tr!("explain-import-hint-stay-below-size-limit"),
        ImportHint::StayBelowFileLimit => tr!("explain-import-hint-stay-below-file-limit"),
        ImportHint::SaveItAsUtf8 => tr!("explain-import-hint-save-it-as-utf8"),
        ImportHint::SaveFileAsUtf8 => tr!("explain-import-hint-save-file-as-utf8"),
        ImportHint::CloseQuote => tr!("explain-import-hint-close-quote"),
        ImportHint::ComputeFormulas => tr!("explain-import-hint-compute-formulas"),
        ImportHint::CorrectCell => tr!("explain-import-hint-correct-cell"),
        ImportHint::ChooseAnotherFile => tr!("explain-import-hint-choose-another-file"),
        ImportHint::ResaveAsXlsx => tr!("explain-import-hint-resave-as-xlsx"),
        ImportHint::ResaveAsCsv => tr!("explain-import-hint-resave-as-csv"),
        ImportHint::ImportSmallerPart => tr!("explain-import-hint-import-smaller-part"),
        ImportHint::MayBeMalicious => tr!("explain-import-hint-may-be-malicious"),
        ImportHint::StayBelowTableLimits => tr!("explain-import-hint-stay-below-table-limits"),
        ImportHint::ListSupportedFormats => tr!("explain-import-hint-list-supported-formats"),
        ImportHint::Other(text) => text,
    })
}
