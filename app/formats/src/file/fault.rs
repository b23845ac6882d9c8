//! Faults that prevent an import, with remedies. Common ones are variants, so they can be
//! translated; others are English text.

use serde::{Serialize, Serializer};

/// Fault of a file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ImportFault {
    /// The file is too large: its size in MiB.
    #[error("there are {0} MiB here")]
    TooManyBytes(usize),
    /// The file is UTF-16, and the format needs UTF-8.
    #[error("the file is written in UTF-16")]
    Utf16,
    /// The file is empty.
    #[error("the file is empty")]
    Empty,
    /// The file isn't text, or has an unknown encoding.
    #[error("there are bytes here that are not UTF-8 text")]
    NotUtf8,
    /// The file looks like a workbook and can't be read.
    #[error("this spreadsheet is damaged")]
    DamagedWorkbook,
    /// The ZIP archive isn't a workbook: the reason, in English.
    #[error("this is not an Excel workbook: {0}")]
    NotWorkbook(String),
    /// A sheet of the workbook can't be read.
    #[error("sheet “{name}”: {why}")]
    UnreadableSheet {
        /// Its name.
        name: String,
        /// Reason, in English.
        why: String,
    },
    /// A sheet is too large: its name.
    #[error("sheet “{0}” brings more than two million cells or 32 MiB of text")]
    LargeSheet(String),
    /// The workbook consists of too many files.
    #[error("the workbook has more than 2,000 parts")]
    TooManyParts,
    /// The workbook is too large when unpacked.
    #[error("the workbook unpacks to more than 32 MiB")]
    TooLargeUnpacked,
    /// The workbook's table of shared strings states more entries than its size allows.
    #[error("the workbook claims to hold more texts than it can")]
    ImpossibleSharedStringCount,
    /// The table is too large.
    #[error("{columns} columns and {rows} rows")]
    LargeTable { columns: usize, rows: usize },
    /// The file isn't valid CSV: the reason, in English.
    #[error("this is not CSV: {0}")]
    NotCsv(String),
    /// A quotation mark opens a cell and isn't closed at its end.
    #[error("a quotation mark opens a cell here and is not closed at its end")]
    UnclosedQuote,
    /// The formula in this cell, like `C5`, has no value.
    #[error("cell {0} has a formula without a value")]
    UncomputedFormula(String),
    /// A cell shows an error.
    #[error("cell {cell} shows the error {error}")]
    ErrorCell {
        /// Its name, like `C5`.
        cell: String,
        /// The error, like `#REF!`.
        error: String,
    },
    /// The CSV file has too many rows or cells.
    #[error("the sheet has more than 200,000 rows or two million cells")]
    LargeCsv,
    /// The file is from Excel before 97.
    #[error("this file is from Excel 95 or earlier")]
    OldExcel,
    /// The file is protected by a password or a sensitivity label.
    #[error("this file is encrypted, by a password or a sensitivity label")]
    Encrypted,
    /// The file is another kind of office document.
    #[error("this is a text document, a presentation or an email, not a spreadsheet")]
    OtherDocument,
    /// The file is a PDF.
    #[error("this is a PDF, which has no structure to read")]
    Pdf,
    /// The file is an image.
    #[error("this is a picture")]
    Picture,
    /// The file is compressed with gzip.
    #[error("this is a compressed file; unpack it first")]
    Compressed,

    /// The file has no table with rows.
    #[error("there is no table with rows in it")]
    NoRows,
    /// The file is another kind of OSCAL document: its English name.
    #[error("this is an OSCAL {0}, which holds no framework")]
    UnsupportedOscalDocument(&'static str),
    /// The file has a well-known format that isn't imported: its name.
    #[error("Muster doesn't read the format {0}")]
    UnsupportedFormat(&'static str),
    /// The file has an unknown structure: its first keys.
    #[error("this is a table of {0}, which is no framework format that is known")]
    UnrecognisedTopLevelKeys(String),
    /// A description in English.
    #[error("{0}")]
    Other(String),
}

/// Remedy for a fault.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ImportHint {
    /// Stay below the limit of the total size.
    #[error("32 MiB are the limit; a framework needs a tenth of that")]
    StayBelowSizeLimit,
    /// Save it as UTF-8; follows a fault that already mentions the file.
    #[error("save it as UTF-8")]
    SaveItAsUtf8,
    /// Save the file as UTF-8.
    #[error("save the file as UTF-8")]
    SaveFileAsUtf8,
    /// Choose another file.
    #[error("choose another one")]
    ChooseAnotherFile,
    /// Repair it by saving it again in a spreadsheet program.
    #[error("open it in a spreadsheet and save it again as .xlsx")]
    ResaveAsXlsx,
    /// Ask the sender for a copy that isn't encrypted.
    #[error("ask for a copy without the protection")]
    AskWithoutProtection,
    /// Ask the sender for a table.
    #[error("ask for the table as .xlsx, .ods or .csv")]
    AskForTable,
    /// Save the sheet again as CSV.
    #[error("save the sheet again as “CSV UTF-8”")]
    ResaveAsCsv,
    /// Close the quotation mark.
    #[error("close it, or write it twice if it belongs to the text")]
    CloseQuote,
    /// Let a spreadsheet compute the formulas.
    #[error("open the file in a spreadsheet and save it, which computes its formulas")]
    ComputeFormulas,
    /// Correct the cell.
    #[error("correct the formula, or write the value itself")]
    CorrectCell,
    /// Import a smaller part.
    #[error("take a smaller part of it")]
    ImportSmallerPart,
    /// A warning that the file is far larger than any framework, and may be an attack.
    #[error("a framework needs a hundredth of that; this may be an attack")]
    MayBeMalicious,
    /// Stay below the limits of columns and rows.
    #[error("2,000 columns and 200,000 rows are the limit")]
    StayBelowTableLimits,
    /// Use an OSCAL catalog in JSON instead of a profile or XML.
    #[error("import the catalog as JSON; for a baseline, that is its resolved profile catalog")]
    UseOscalCatalog,
    /// Use the shipped framework instead of SAMM's own files.
    #[error("use the framework OWASP SAMM 2, which comes with Muster")]
    UseShippedSamm,
    /// Use a list instead of DSOMM's own files.
    #[error("import its activities as a list in CSV or XLSX, one in each row")]
    UseActivityList,
    /// Use a CISO Assistant library instead of the workbook that it is built from.
    #[error("import the library's YAML file instead")]
    UseLibraryYaml,
    /// A list of the supported formats.
    #[error(
        "Muster reads its own packs, OSCAL catalogs, NIST CPRT and CISO Assistant libraries as YAML or JSON, and \
         lists as CSV, XLSX, XLS or ODS"
    )]
    ListSupportedFormats,
    /// A description in English; may be empty.
    #[error("{0}")]
    Other(String),
}

impl From<String> for ImportFault {
    fn from(text: String) -> Self {
        Self::Other(text)
    }
}

impl From<&str> for ImportFault {
    fn from(text: &str) -> Self {
        Self::Other(text.to_owned())
    }
}

impl From<String> for ImportHint {
    fn from(text: String) -> Self {
        Self::Other(text)
    }
}

impl From<&str> for ImportHint {
    fn from(text: &str) -> Self {
        Self::Other(text.to_owned())
    }
}

impl Serialize for ImportFault {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl Serialize for ImportHint {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}
