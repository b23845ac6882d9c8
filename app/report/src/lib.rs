//! Reports about a review, as files in seven formats.
//!
//! The board summary, the slides and the report are *deliverables*. They are made from `facts`,
//! which don't contain who answered what. The *record* holds the data, with names, and is made from
//! `record`. `compose` builds a [`Document`] for PDF, Word and Markdown, and a deck of slides.
//! Excel, CSV and JSON are forms of the record.
//!
//! **Invariant:** the same review, plan and options give the same bytes, apart from the issuer's
//! signature. No file contains answers that a blind review still hides.

pub mod actions;
mod advice;
pub mod brief_json;
mod compose;
mod counts;
mod csv;
pub mod document;
mod docx;
mod facts;
mod issuer_code;
mod json;
pub mod logo;
mod markdown;
mod office;
pub mod options;
pub mod package;
pub mod page;
mod pdf;
pub mod photos;
pub mod preview;
pub mod profile;
mod record;
pub mod share;
pub mod signed_file;
mod signed_json;
mod slides;
pub mod template;
mod text_fit;
mod workbook;

use std::collections::BTreeSet;

use muster_base::{
    ids::{MemberId, ReviewId},
    progress::WorkProgress,
    time::Date,
};
use muster_model::{
    content::action::{Action, ActionAssignee},
    snapshot::{Review, Workspace, reports::ReportVersion, visible::Visible},
};
use muster_scoring::framework::Framework;

pub use self::{
    actions::calendar::{CalendarReminder, write_dates},
    counts::ReportCounts,
    document::Document,
    docx::plain::{PlainParagraph, write_plain_docx},
    issuer_code::{IssuerCode, MalformedCode},
    options::{ReportFormat, ReportKind, ReportOptions},
    record::{FORMAT, VERSION},
};
use self::{facts::ReportFacts, record::RecordFacts};
use muster_core::{
    plan::PlanView,
    result::version::{self, ReportStanding},
    text::{
        i18n::{self, Locale, tr},
        workspace_language::translate_workspace,
    },
};
use muster_sync::node::{NodeHandle, command::CommandError};

/// A report could not be made. Nothing was written.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.advice().headline)]
pub enum ReportError {
    /// This kind of file doesn't come in this format.
    WrongFormat(ReportKind, ReportFormat),
    /// The review has no such report.
    NoVersion(ReportVersion),
    /// No review has a result that may be passed on.
    NoResult,
    /// The library for the format failed.
    Format {
        /// Format of the report.
        format: &'static str,
        /// Message of the library.
        why: String,
    },
    /// The template for slides can't be used.
    Template(String),
    /// The node refused to sign the report.
    SigningRefused(CommandError),
    /// The signed report fails its own verification.
    NotSigned,
}

/// A report as a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FinishedReport {
    /// The file.
    pub bytes: Vec<u8>,
    /// Counts of its contents.
    pub counts: ReportCounts,
    /// The characters that a PDF shows as boxes, because this computer has no font for them.
    pub missing_characters: BTreeSet<char>,
}

/// Input of a report.
#[derive(Debug, Clone, Copy)]
pub struct ReportSource<'a> {
    /// The workspace.
    pub workspace: &'a Workspace,
    /// The review.
    pub review: &'a Review,
    /// Its framework.
    pub framework: &'a Framework,
}

impl<'a> ReportSource<'a> {
    fn name_of(self, member: MemberId) -> String {
        let known = self.workspace.members.get(&member);
        known.map_or_else(|| tr!("compare-somebody").to_owned(), |it| it.name.clone())
    }

    fn owner_name(self, owner: &ActionAssignee) -> String {
        match owner {
            ActionAssignee::Member(id) => self.name_of(*id),
            ActionAssignee::Named(name) => name.clone(),
        }
    }

    /// Returns the title of a review; empty if it was removed.
    fn review_title(self, id: ReviewId) -> String {
        self.workspace.reviews.get(&id).map_or_else(String::new, |it| it.title.clone())
    }

    /// Returns the actions of the plan as it is now, in its order.
    fn current_actions(self, today: Date) -> Vec<&'a Action> {
        let Some(plan) = self.workspace.plans.get(&self.review.assessment) else {
            return Vec::new();
        };
        PlanView::new(self.workspace, self.review, today).arrange(plan)
    }

    /// Returns the source of the rating that a deliverable shows. While a review is secret or
    /// unanswered, that is the one before it.
    fn rated(self) -> Option<Self> {
        let review = self.workspace.rated_review(self.review)?;
        let framework = self.workspace.framework_of(review).map_or(self.framework, AsRef::as_ref);
        Some(Self { review, framework, ..self })
    }

    /// Returns the day as of which a file shows the plan.
    fn plan_day(self, today: Date) -> Date {
        version::plan_day(self.workspace, self.review, today)
    }

    /// Returns the standing of the report that its workspace was prepared for.
    fn standing(self) -> ReportStanding {
        let version =
            self.workspace.reports.shown.as_ref().map_or(ReportVersion::Today, |it| it.version);
        ReportStanding::new(self.workspace, self.review, version)
    }

    /// Returns the review that a file with `options` is about, and the version of its report. The
    /// record has none unless one is chosen.
    pub fn choose_version(self, options: &ReportOptions) -> (&'a Review, Option<ReportVersion>) {
        if options.kind == ReportKind::Record {
            return (self.review, options.version);
        }
        let Some(rated) = self.workspace.rated_review(self.review) else {
            return (self.review, options.version);
        };
        let usual = || version::usual_version(self.workspace, rated, options.today);
        (rated, Some(options.version.unwrap_or_else(usual)))
    }

    /// Collects `facts` with the names that people had when the review was signed or closed.
    fn gather<F>(self, facts: impl FnOnce(ReportSource<'_>) -> F) -> F {
        let renamed = self.workspace.with_names_of(self.review);
        facts(ReportSource { workspace: renamed.as_ref().unwrap_or(self.workspace), ..self })
    }

    /// Runs `work` on what the readers of a file may see, with Muster's texts and those of
    /// frameworks in `language`, and as the version in `options` has it.
    fn for_readers<R>(
        self,
        language: Locale,
        options: &ReportOptions,
        work: impl FnOnce(ReportSource<'_>) -> Result<R, ReportError>,
    ) -> Result<R, ReportError> {
        let (review, version) = self.choose_version(options);
        let find = |it| self.workspace.as_reported(review, it).ok_or(ReportError::NoVersion(it));
        let reported = version.map(find).transpose()?;
        let mut workspace =
            translate_workspace(reported.as_ref().unwrap_or(self.workspace), language.code(), None);
        workspace.reviews.entry(review.id).or_insert_with(|| review.clone().into());
        let workspace = Visible::for_others(workspace);
        let review = workspace.reviews.get(&review.id).map_or(review, AsRef::as_ref);
        let framework = workspace.framework_of(review).map_or(self.framework, AsRef::as_ref);
        let source = ReportSource { workspace: &workspace, review, framework };
        i18n::with_locale(language, || work(source))
    }
}

/// Makes a report without a signature. Formats for people are in the language of `options`,
/// whatever the window's language is. Formats for programs are the same in every language.
pub fn make_report(
    source: ReportSource<'_>,
    options: &ReportOptions,
    format: ReportFormat,
) -> Result<FinishedReport, ReportError> {
    make_unless_cancelled(source, options, format, &WorkProgress::default())
}

fn make_unless_cancelled(
    source: ReportSource<'_>,
    options: &ReportOptions,
    format: ReportFormat,
    progress: &WorkProgress,
) -> Result<FinishedReport, ReportError> {
    options.kind.check_format(format)?;
    let language = if format.is_for_people() { options.language } else { Locale::English };
    source.for_readers(language, options, |source| write_report(source, options, format, progress))
}

/// Makes a report to be passed on.
///
/// This device signs it if the format [has a signature](ReportFormat::is_signed).
pub async fn make_signed_report(
    node: &NodeHandle,
    source: ReportSource<'_>,
    options: &ReportOptions,
    format: ReportFormat,
    progress: &WorkProgress,
) -> Result<FinishedReport, ReportError> {
    let report = make_unless_cancelled(source, options, format, progress)?;
    if !format.is_signed() {
        return Ok(report);
    }
    let Workspace { id, device, .. } = *source.workspace;
    let to_sign =
        signed_file::bytes_to_sign(&report.bytes, format, device).ok_or(ReportError::NotSigned)?;
    let statement = node.sign(id, to_sign).await.map_err(ReportError::SigningRefused)?;
    match signed_file::with_signature(&report.bytes, format, &statement) {
        Some(bytes) if signed_file::check_report(&bytes, Some(IssuerCode::of(device))).is_ok() => {
            Ok(FinishedReport { bytes, ..report })
        }
        Some(_) | None => Err(ReportError::NotSigned),
    }
}

/// Writes a file whose `format` fits the kind in `options`.
fn write_report(
    source: ReportSource<'_>,
    options: &ReportOptions,
    format: ReportFormat,
    progress: &WorkProgress,
) -> Result<FinishedReport, ReportError> {
    let mut missing_characters = BTreeSet::new();
    let (bytes, counts) = match format {
        ReportFormat::Pdf => {
            let document = compose_document(source, options);
            let pdf;
            (pdf, missing_characters) = pdf::write_pdf(&document, progress)?;
            let counts = ReportCounts::of_document(&document);
            (pdf.bytes.into_vec(), ReportCounts { pages: Some(pdf.pages), ..counts })
        }
        ReportFormat::Docx => {
            let document = compose_document(source, options);
            (docx::write_docx(&document)?, ReportCounts::of_document(&document))
        }
        ReportFormat::Markdown => {
            let document = compose_document(source, options);
            (markdown::write_markdown(&document), ReportCounts::of_document(&document))
        }
        ReportFormat::Pptx => {
            let deck = compose::compose_slides(&gather_deliverable(source, options), options);
            let with_cover = deck.slides.len() + 1;
            let counts = ReportCounts::of_slides(with_cover);
            (slides::write_slides(&deck, options.template.as_deref())?, counts)
        }
        ReportFormat::Xlsx => workbook::write_record(&gather_record(source, options))?,
        ReportFormat::Csv => {
            let record = gather_record(source, options);
            (csv::write_csv(&record), ReportCounts::of_rows(&record))
        }
        ReportFormat::Json => {
            let record = gather_record(source, options);
            (json::write_json(&record)?, ReportCounts::of_record(&record))
        }
    };
    Ok(FinishedReport { bytes, counts, missing_characters })
}

/// Collects the facts of a deliverable.
fn gather_deliverable(source: ReportSource<'_>, options: &ReportOptions) -> ReportFacts {
    let day = source.plan_day(options.today);
    let mut facts = source.rated().unwrap_or(source).gather(|it| ReportFacts::new(it, day));
    if options.kind == ReportKind::Package {
        facts.remove_respondents();
    }
    facts
}

fn gather_record(source: ReportSource<'_>, options: &ReportOptions) -> RecordFacts {
    source.gather(|it| RecordFacts::new(it, source.plan_day(options.today)))
}

fn compose_document(source: ReportSource<'_>, options: &ReportOptions) -> Document {
    compose::compose_document(&gather_deliverable(source, options), options)
}
