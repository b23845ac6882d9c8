//! A user's own template for reports: a typst file for PDF, a style sheet for HTML, a presentation for PowerPoint, with
//! pictures and fonts.
//!
//! A template decides the layout of a report, not its content. Each report is parsed again, and rejected if
//! text is missing.

use std::collections::BTreeMap;

use super::options::ReportFormat;

/// The typst template of PDF.
pub const TYPST_FILE: &str = "report.typ";
/// The style sheet of HTML.
pub const CSS_FILE: &str = "report.css";
/// The presentation whose masters and layouts PowerPoint slides use.
pub const SLIDES_FILE: &str = "slides.pptx";
/// Maximum number of files in a template.
pub const MAX_FILES: usize = 200;
/// Maximum size of all files of a template, in bytes.
pub const MAX_BYTES: usize = 32 * 1024 * 1024;

/// Names and contents of the files that are used by default.
pub const SHIPPED: [(&str, &str); 2] = [
    (TYPST_FILE, include_str!("../../../assets/report/report.typ")),
    (CSS_FILE, include_str!("../../../assets/report/report.css")),
];

/// Files can't be used as a template.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TemplateError {
    /// It contains no file for any format.
    #[error(
        "there is neither {TYPST_FILE} (for PDF) nor {CSS_FILE} (for HTML) nor {SLIDES_FILE} (for PowerPoint) in it"
    )]
    Empty,
    /// It has too many files or bytes.
    #[error("it holds more than {MAX_FILES} files or {MAX_BYTES} bytes")]
    TooLarge,
    /// The named `.typ` or `.css` file isn't valid UTF-8.
    #[error("{0} is not UTF-8 text")]
    NotText(String),
    /// The style sheet refers to an external resource, or contains markup, in this line.
    #[error(
        "{CSS_FILE} line {0} fetches something or ends the style sheet: a report is one file by itself"
    )]
    ExternalReference(usize),
}

/// The files of a template by name. Names of files in subfolders contain `/`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportTemplate {
    files: BTreeMap<String, Vec<u8>>,
}

impl ReportTemplate {
    /// Checks the files of a template.
    pub fn new(files: BTreeMap<String, Vec<u8>>) -> Result<Self, TemplateError> {
        let total: usize = files.values().map(Vec::len).sum();
        if files.len() > MAX_FILES || total > MAX_BYTES {
            return Err(TemplateError::TooLarge);
        }
        for (name, bytes) in &files {
            let is_text = [".typ", ".css"].iter().any(|it| name.ends_with(it));
            if is_text && str::from_utf8(bytes).is_err() {
                return Err(TemplateError::NotText(name.clone()));
            }
        }
        let template = Self { files };
        if ![TYPST_FILE, CSS_FILE, SLIDES_FILE].iter().any(|it| template.file(it).is_some()) {
            return Err(TemplateError::Empty);
        }
        let lines = template.text(CSS_FILE).unwrap_or_default().lines();
        // `</` would end the style sheet within the HTML file.
        let is_external = |line: &str| {
            let line = line.to_ascii_lowercase();
            let has_url = line
                .split("url(")
                .skip(1)
                .any(|url| !url.trim_start_matches(['"', '\'', ' ']).starts_with("data:"));
            // An escape such as `\75rl(` can spell these words.
            let is_escaped = line.split('\\').skip(1).any(is_escaped_letter);
            has_url
                || is_escaped
                || ["@import", "image-set(", "</"].iter().any(|it| line.contains(it))
        };
        match (1..).zip(lines).find(|(_, it)| is_external(it)) {
            Some((n, _)) => Err(TemplateError::ExternalReference(n)),
            None => Ok(template),
        }
    }

    /// Creates a template for PowerPoint slides from a presentation.
    pub fn from_presentation(bytes: Vec<u8>) -> Result<Self, TemplateError> {
        Self::new([(SLIDES_FILE.to_owned(), bytes)].into())
    }

    /// Returns whether it decides the layout of files of `format`.
    pub fn applies_to(&self, format: ReportFormat) -> bool {
        let file = match format {
            ReportFormat::Pdf => TYPST_FILE,
            ReportFormat::Html => CSS_FILE,
            ReportFormat::Pptx => SLIDES_FILE,
            ReportFormat::Docx
            | ReportFormat::Xlsx
            | ReportFormat::Csv
            | ReportFormat::Json
            | ReportFormat::Markdown => return false,
        };
        self.file(file).is_some()
    }

    /// Returns a file.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).map(Vec::as_slice)
    }

    /// Returns a file that is text.
    pub fn text(&self, name: &str) -> Option<&str> {
        str::from_utf8(self.file(name)?).ok()
    }

    /// Returns every file with its name.
    pub fn files(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
    }
}

/// Returns whether the text after a backslash in CSS stands for an ASCII letter.
fn is_escaped_letter(escape: &str) -> bool {
    let digits: String = escape.chars().take_while(char::is_ascii_hexdigit).take(6).collect();
    let coded = u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32);
    coded.or_else(|| escape.chars().next()).is_some_and(|it| it.is_ascii_alphabetic())
}

/// Returns the style sheet of HTML.
pub(super) fn style_sheet(template: Option<&ReportTemplate>) -> &str {
    let [_, (_, shipped)] = SHIPPED;
    template.and_then(|it| it.text(CSS_FILE)).unwrap_or(shipped)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn template(files: &[(&str, &[u8])]) -> Result<ReportTemplate, TemplateError> {
        let files = files.iter().map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec()));
        ReportTemplate::new(files.collect())
    }

    #[test]
    fn the_shipped_files_are_a_valid_template() {
        let files = SHIPPED.map(|(name, text)| (name, text.as_bytes()));
        assert_eq!(template(&files).unwrap().text(TYPST_FILE), Some(SHIPPED[0].1));
    }

    #[test]
    fn invalid_templates_are_rejected_with_the_reason() {
        let message = |files: &[(&str, &[u8])]| template(files).unwrap_err().to_string();
        assert!(message(&[("logo.png", b"x")]).contains("neither report.typ"));
        assert!(message(&[(TYPST_FILE, b"\xff")]).contains("report.typ is not UTF-8 text"));
        for line in [
            "@import 'x';",
            "a { background: url(http://x) }",
            "a {} </style><script>",
            "a { background: \\75rl(//x) }",
            "a { background: image-set('//x' 1x) }",
        ] {
            let css = format!("a {{}}\n{line}");
            assert!(message(&[(CSS_FILE, css.as_bytes())]).contains("line 2"), "{line}");
        }
        let inline = "a { background: url(\"data:image/png;base64,AA\") }";
        assert!(template(&[(CSS_FILE, inline.as_bytes())]).is_ok());
        let many: Vec<(String, Vec<u8>)> =
            (0..300).map(|it| (format!("{it}"), Vec::new())).collect();
        assert_eq!(ReportTemplate::new(many.into_iter().collect()), Err(TemplateError::TooLarge));
    }
}
