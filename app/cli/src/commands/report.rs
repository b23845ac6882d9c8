//! `muster report`: saves the board summary, the report or the slides.

use std::path::PathBuf;

use muster_core::result::site_comparison::has_other_sites;
use muster_report::{ReportFormat, ReportKind, ReportOptions};

use crate::{
    arguments::language::LanguageOption,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::report_file::{self, ReportFile},
};

/// Save the board summary, the full report, or slides
///
/// The rating is the review's, and the plan is today's. No file says who answered what. Until the review is signed, it is
/// marked as a draft. Readers can check a PDF file with `muster verify`.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster report board.pdf\n  muster report review.docx --full\n  muster report meeting.pptx"
)]
pub(crate) struct Args {
    /// File to write: .pdf, .docx, .md, or .pptx for slides; - prints Markdown
    file: PathBuf,
    /// The full report, with every rating
    #[arg(long)]
    full: bool,
    /// The full report, with the organisation's other sites side by side
    #[arg(long)]
    sites: bool,
    /// An earlier version of a corrected review; the first is 1
    #[arg(long, value_name = "NUMBER")]
    signed_version: Option<usize>,
    #[command(flatten)]
    language: LanguageOption,
    /// Overwrite the file if it exists
    #[arg(long)]
    force: bool,
}

pub(crate) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let formats =
        [ReportFormat::Markdown, ReportFormat::Pdf, ReportFormat::Docx, ReportFormat::Pptx];
    let format = report_file::format_of(&args.file, &formats)?;
    let kind = if args.sites {
        ReportKind::ReportWithSites
    } else if args.full {
        ReportKind::Report
    } else if format == ReportFormat::Pptx {
        ReportKind::Slides
    } else {
        ReportKind::Page
    };
    let context = session.context()?;
    if args.sites && !has_other_sites(context.workspace(), &context.review) {
        return Err(Failure::failed(
            "No other site has a result for this framework",
            "Finish a review of another site first",
        ));
    }
    let options = ReportOptions {
        kind,
        language: args.language.locale(),
        version: args.signed_version,
        ..ReportOptions::default()
    };
    report_file::save(
        ReportFile { path: &args.file, format, options, overwrite: args.force.into() },
        session,
        out,
    )
    .await
}
