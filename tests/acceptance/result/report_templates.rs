//! Templates for slides: they change the design, never the content.

use std::{
    collections::BTreeMap,
    fs,
    io::{Cursor, Write as _},
    sync::Arc,
};

use muster_base::ids::ReviewId;
use muster_model::{control::op::Secrecy, snapshot::Workspace};
use muster_report::{
    FinishedReport, ReportError, ReportFormat, ReportOptions, ReportSource, template,
};

use crate::{
    result::reports::{
        FOUNDER, SampleReview, archive_files, contents::check_contents, usual_options,
    },
    support::devices::{FRAMEWORK, start_review},
};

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

    /// Returns the files of a presentation in Muster's own design.
    fn presentation(&self) -> BTreeMap<String, String> {
        archive_files(
            &self.report(&usual_options(ReportFormat::Pptx), ReportFormat::Pptx).unwrap().bytes,
        )
    }

    /// Makes slides with `presentation` as their template.
    fn slides_with(&self, presentation: &[u8]) -> Result<FinishedReport, ReportError> {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, presentation).unwrap();
        let template = Some(Arc::new(template::read_template(file.path())?));
        self.report(
            &ReportOptions { template, ..usual_options(ReportFormat::Pptx) },
            ReportFormat::Pptx,
        )
    }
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
    let mut files = test.presentation();
    let theme = files.get_mut("ppt/theme/theme1.xml").unwrap();
    *theme = theme.replace("3454C5", "A02020");
    files.insert("docProps/core.xml".to_owned(), "<author>Quilla Marsh</author>".to_owned());
    files.insert(
        "ppt/slides/slide1.xml".to_owned(),
        "<p:sld>last year's figures</p:sld>".to_owned(),
    );

    let slides = archive_files(&test.slides_with(&archive(&files)).unwrap().bytes);
    assert!(slides["ppt/theme/theme1.xml"].contains("A02020"));
    let content: String = slides.into_values().collect();
    assert!(!content.contains("Quilla Marsh") && !content.contains("last year"), "{content}");

    let error = test.slides_with(b"PK").unwrap_err().to_string();
    assert!(error.contains("not a PowerPoint presentation"), "{error}");
}

#[test]
fn a_presentation_can_not_bring_external_files_or_odd_names_into_a_report() {
    let test = TemplateTest::new();
    let shipped = test.presentation();
    let report = |part: &str, old: &str, new: &str| {
        let mut files = shipped.clone();
        assert!(files[part].contains(old), "{old}");
        files.insert(part.to_owned(), shipped[part].replace(old, new));
        test.slides_with(&archive(&files)).map(drop).map_err(|err| err.to_string())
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
    let folder = ana.dir.join("template");
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("slides.pptx"), "no presentation").unwrap();
    let slides = temp_dir.path().join("review.pptx");
    for args in [&["report", slides.to_str().unwrap()][..], &["doctor"]] {
        let output = ana.run(args);
        assert_eq!(output.code, 1, "{output:?}");
        let text = output.out + &output.err;
        assert!(text.contains(folder.to_str().unwrap()), "{text}");
        assert!(text.contains("not a PowerPoint presentation"), "{text}");
    }
}
