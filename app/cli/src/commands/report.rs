//! `muster report`: saves the board summary, the report, the slides or the package for an auditor.

mod package;

use std::path::PathBuf;

use muster_core::result::site_comparison::has_other_sites;
use muster_report::{ReportFormat, ReportKind, ReportOptions};

use crate::{
    arguments::{files, language::LanguageOption},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::report_file::{self, ReportFile},
};

/// Save the board summary, the full report, slides, or a package for an auditor
///
/// The rating is the review's, and the plan is today's. No file says who answered what. Until the
/// review is signed, it is marked as a draft. Readers can check a PDF file with `muster verify`.
///
/// A .zip file has the full report without its participants, a table of ratings and checks, and the
/// attachments, named by question. Their content is unchanged, and may name people.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster report board.pdf\n  muster report review.docx --full\n  muster report meeting.pptx\n  muster report audit.zip --dry-run"
)]
pub(crate) struct Args {
    /// File to write: .pdf, .docx, .md, .pptx for slides, or .zip for a package; - prints Markdown
    file: PathBuf,
    /// The full report, with every rating
    #[arg(long)]
    full: bool,
    /// The full report, with the organisation's other sites side by side
    #[arg(long)]
    sites: bool,
    /// An earlier version of a corrected review, as it was signed; the first is 1
    #[arg(long, value_name = "NUMBER")]
    signed_version: Option<usize>,
    #[command(flatten)]
    package: package::PackageOptions,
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
    let mut formats = formats.map(|it| (it.extension(), Some(it))).to_vec();
    formats.push((muster_report::package::EXTENSION, None));
    let Some(format) = files::format_of(&args.file, &formats)? else {
        return package::save(&args, session, out).await;
    };
    args.package.check_unused()?;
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
    let options = args.options(kind);
    let overwrite = args.force.into();
    report_file::save(
        ReportFile { path: &args.file, format, options, package: None, overwrite },
        session,
        out,
    )
    .await
}

impl Args {
    fn options(&self, kind: ReportKind) -> ReportOptions {
        ReportOptions {
            kind,
            language: self.language.locale(),
            version: self.signed_version,
            ..ReportOptions::default()
        }
    }
}
