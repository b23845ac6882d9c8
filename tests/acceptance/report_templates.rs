//! Templates for reports: they change the layout of a report, never its content.

use std::{
    collections::BTreeMap,
    fs,
    io::{Cursor, Write as _},
    sync::Arc,
};

use muster_model::{control::op::Secrecy, ids::ReviewId, workspace::Workspace};
use muster_report::{
    FinishedReport, ReportError, ReportFormat, ReportOptions, ReportSource,
    template::{ReportTemplate, SHIPPED, SLIDES_FILE},
    template_folder,
};

use crate::{
    devices::{FRAMEWORK, start_review},
    reports::{FOUNDER, SampleReview, archive_files, contents::check_contents},
};

/// Shipped template for PDF files.
const TYPST_NAME: &str = SHIPPED[0].0;
const TYPST: &str = SHIPPED[0].1;
/// Shipped style sheet for HTML files.
const CSS_NAME: &str = SHIPPED[1].0;
const CSS: &str = SHIPPED[1].1;

/// Review of which the tests make reports.
struct TemplateTest {
    snapshot: Workspace,
    review: ReviewId,
}

impl TemplateTest {
    fn new() -> Self {
        let mut sample = SampleReview::new(Secrecy::Open);
        Self { snapshot: sample.snapshot(FOUNDER), review: sample.review }
    }

    fn report(
        &self,
        options: &ReportOptions,
        format: ReportFormat,
    ) -> Result<FinishedReport, ReportError> {
        let review = &self.snapshot.reviews[&self.review];
        let framework = self.snapshot.framework_of(review).unwrap();
        let source = ReportSource { workspace: &self.snapshot, review, framework };
        muster_report::make_report(source, options, format)
            .inspect(|it| check_contents(it, format, options.language))
    }

    /// Makes a report with the file `name` of a template replaced by `text`.
    fn report_with(
        &self,
        name: &str,
        text: &str,
        format: ReportFormat,
    ) -> Result<FinishedReport, ReportError> {
        let files = [(name.to_owned(), text.as_bytes().to_vec())].into_iter().collect();
        let template = Some(Arc::new(ReportTemplate::new(files).unwrap()));
        self.report(&ReportOptions { template, ..ReportOptions::default() }, format)
    }

    /// Returns the error of a PDF report with `text` as its template.
    fn pdf_error(&self, text: &str) -> String {
        self.report_with(TYPST_NAME, text, ReportFormat::Pdf).unwrap_err().to_string()
    }
}

#[test]
fn a_style_sheet_changes_only_the_layout_of_an_html_report() {
    let test = TemplateTest::new();
    let default = test.report(&ReportOptions::default(), ReportFormat::Html).unwrap();
    let with_shipped = test.report_with(CSS_NAME, CSS, ReportFormat::Html).unwrap();
    assert_eq!(with_shipped.bytes, default.bytes);
    let style = "body { color: purple }";
    let purple = test.report_with(CSS_NAME, style, ReportFormat::Html).unwrap();
    assert!(String::from_utf8(purple.bytes).unwrap().contains("purple"));
    assert_eq!(purple.counts, default.counts);
}

#[test]
#[ignore = "needs the program muster-pdf: run .ci/pdf"]
fn a_template_changes_only_the_layout_of_a_pdf_report() {
    let test = TemplateTest::new();
    let default = test.report(&ReportOptions::default(), ReportFormat::Pdf).unwrap();
    let red_template = TYPST.replace("rgb(\"#3454c5\")", "rgb(\"#a02020\")");
    let red = test.report_with(TYPST_NAME, &red_template, ReportFormat::Pdf).unwrap();
    assert_eq!(red.counts, default.counts);
    // Capitals and hyphens change the letters of a text, but not its content.
    let with_capitals = TYPST.replace(
        "#set text(font",
        "#show heading: upper\n#set text(hyphenate: true)\n#set text(font",
    );
    assert_ne!(with_capitals, TYPST);
    test.report_with(TYPST_NAME, &with_capitals, ReportFormat::Pdf).unwrap();
}

#[test]
#[ignore = "needs the program muster-pdf: run .ci/pdf"]
fn an_invalid_template_is_refused_with_a_reason() {
    let test = TemplateTest::new();
    let invalid = TYPST.replace("#let accent", "#let accent =\n#let accent");
    for (text, reason) in [(invalid.as_str(), "line "), ("only this", "its pages lack")] {
        let error = test.pdf_error(text);
        assert!(
            error.starts_with("The template can't be used:") && error.contains(reason),
            "{error}"
        );
    }
}

#[test]
#[ignore = "needs the program muster-pdf: run .ci/pdf"]
fn a_template_can_neither_read_other_files_nor_omit_content() {
    let test = TemplateTest::new();
    let error = test.pdf_error(&format!("#read(\"/etc/hostname\")\n{TYPST}"));
    assert!(error.contains("line 1"), "{error}");
    let shortened = TYPST.replace("in data.sections", "in data.sections.slice(0, 1)");
    assert_ne!(shortened, TYPST);
    let error = test.pdf_error(&shortened);
    assert!(error.contains("its pages lack"), "{error}");
}

/// Returns an archive of these files.
fn archive(files: &BTreeMap<String, String>) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        archive.start_file(name.as_str(), zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(text.as_bytes()).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

#[test]
fn slides_use_only_the_design_of_a_presentation() {
    let test = TemplateTest::new();
    let folder = tempfile::tempdir().unwrap();
    template_folder::write_shipped(folder.path()).unwrap();
    let mut files = archive_files(&fs::read(folder.path().join(SLIDES_FILE)).unwrap());
    let theme = files.get_mut("ppt/theme/theme1.xml").unwrap();
    *theme = theme.replace("3454C5", "A02020");
    files.insert("docProps/core.xml".to_owned(), "<author>Quilla Marsh</author>".to_owned());
    files.insert(
        "ppt/slides/slide1.xml".to_owned(),
        "<p:sld>last year's figures</p:sld>".to_owned(),
    );

    let template = Some(Arc::new(ReportTemplate::from_presentation(archive(&files)).unwrap()));
    let options = ReportOptions { template, ..ReportOptions::default() };
    let slides = archive_files(&test.report(&options, ReportFormat::Pptx).unwrap().bytes);
    assert!(slides["ppt/theme/theme1.xml"].contains("A02020"));
    let content: String = slides.into_values().collect();
    assert!(!content.contains("Quilla Marsh") && !content.contains("last year"), "{content}");

    let template = Some(Arc::new(ReportTemplate::from_presentation(b"PK".to_vec()).unwrap()));
    let options = ReportOptions { template, ..ReportOptions::default() };
    let error = test.report(&options, ReportFormat::Pptx).unwrap_err().to_string();
    assert!(error.contains("not a PowerPoint presentation"), "{error}");
}

#[test]
fn a_presentation_can_not_bring_external_files_or_odd_names_into_a_report() {
    let test = TemplateTest::new();
    let folder = tempfile::tempdir().unwrap();
    template_folder::write_shipped(folder.path()).unwrap();
    let shipped = archive_files(&fs::read(folder.path().join(SLIDES_FILE)).unwrap());
    let report = |part: &str, old: &str, new: &str| {
        let mut files = shipped.clone();
        assert!(files[part].contains(old), "{old}");
        files.insert(part.to_owned(), shipped[part].replace(old, new));
        let template = Some(Arc::new(ReportTemplate::from_presentation(archive(&files)).unwrap()));
        let options = ReportOptions { template, ..ReportOptions::default() };
        test.report(&options, ReportFormat::Pptx).map(drop).map_err(|err| err.to_string())
    };
    let with_link = |kind: &str, target: &str, mode: &str| {
        let link = format!(
            r#"<Relationship Id="r9" Type="x/{kind}" Target="{target}" TargetMode="{mode}"/></Relationships>"#
        );
        report("ppt/slideMasters/_rels/slideMaster1.xml.rels", "</Relationships>", &link)
    };
    with_link("hyperlink", "https://example.org", "External").unwrap();
    for (kind, target, mode, why) in [
        ("image", "https://example.org/a.png", "External", "external file"),
        ("hyperlink", "file://example.org/a", "External", "external file"),
        ("vbaProject", "../vbaProject.bin", "Internal", "macro"),
        ("image", "/../../a.png", "Internal", "damaged"),
        ("image", "..\\..\\a.png", "Internal", "damaged"),
        ("image", "../theme/_rels/notes.xml.rels", "Internal", "damaged"),
    ] {
        let error = with_link(kind, target, mode).unwrap_err();
        assert!(error.contains(why), "{target}: {error}");
    }
    let error = report("ppt/presentation.xml", "sldSz cx=\"", "sldSz cx=\"-").unwrap_err();
    assert!(error.contains("damaged"), "{error}");
}

#[test]
fn a_broken_template_in_the_data_directory_is_named_by_report_and_doctor() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let folder = template_folder::default_folder(&ana.dir);
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join(SLIDES_FILE), "no presentation").unwrap();
    let slides = temp_dir.path().join("review.pptx");
    for args in [&["report", "--out", slides.to_str().unwrap()][..], &["doctor"]] {
        let output = ana.run(args);
        assert_eq!(output.code, 1, "{output:?}");
        let text = output.out + &output.err;
        assert!(text.contains(folder.to_str().unwrap()), "{text}");
        assert!(text.contains("not a PowerPoint presentation"), "{text}");
    }
}

#[test]
fn a_wrong_path_of_muster_pdf_is_named_and_word_reports_its_missing_charts() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", "S1", "2"]);
    for (name, code) in [("review.pdf", 1), ("review.docx", 0)] {
        let file = temp_dir.path().join(name);
        let args = ["report", "--out", file.to_str().unwrap()];
        let output = ana.run_with_variables(&[("MUSTER_PDF", "no-such-program")], &args);
        assert_eq!((output.code, file.exists()), (code, code == 0), "{output:?}");
        assert!(output.err.contains("no-such-program (set by MUSTER_PDF)"), "{output:?}");
    }
}
