//! `muster report`: saves the board summary, the report, the slides or the package for an auditor.

mod package;

use std::path::PathBuf;

use muster_core::{
    result::{
        site_comparison::has_other_sites,
        version::{EarlierReport, ReportStanding},
    },
    text::labels,
};
use muster_model::snapshot::reports::ReportVersion;
use muster_report::{ReportFormat, ReportKind, ReportOptions};
use serde_json::json;

use crate::{
    arguments::{files, language::LanguageOption},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{
        next_step::quote,
        report_file::{self, ReportFile},
    },
};

/// Save the board summary, the full report, slides, or a package for an auditor
///
/// Until the review is signed, the file is a draft. Then it is the signed report, until the findings,
/// plan or summary change, or one of its dates passes. After that it is an update, and says so. Once
/// a later review is finished, an earlier one prints as signed.
///
/// No file says who answered what. Readers can check a PDF file with `muster verify`.
///
/// A .zip file has the full report without its participants, a table of ratings and checks, and the
/// files of checks and of your own answers and interviews, named by question. Their content is
/// unchanged, and may name people. Other people's files go only with --with.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster report board.pdf\n  muster report review.docx --full\n  muster report meeting.pptx\n  muster report audit.zip --dry-run"
)]
pub(crate) struct Args {
    /// File to write: .pdf, .docx, .md, .pptx for slides, or .zip for a package; - prints Markdown
    #[arg(required_unless_present = "list")]
    file: Option<PathBuf>,
    /// The full report, with every rating
    #[arg(long)]
    full: bool,
    /// The full report, with the organisation's other sites side by side
    #[arg(long)]
    sites: bool,
    /// The report as it was signed; the first version is 1, and each correction adds one
    #[arg(long, value_name = "NUMBER")]
    signed_version: Option<usize>,
    /// An update as it was saved; a review's first is 1
    #[arg(long, value_name = "NUMBER", conflicts_with = "signed_version")]
    update: Option<usize>,
    /// List the signed reports and saved updates
    #[arg(long, conflicts_with_all = ["file", "signed_version", "update"])]
    list: bool,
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
    let Some(path) = args.file.as_deref().filter(|_| !args.list) else {
        return list_reports(session, out);
    };
    let formats =
        [ReportFormat::Markdown, ReportFormat::Pdf, ReportFormat::Docx, ReportFormat::Pptx];
    let mut formats = formats.map(|it| (it.extension(), Some(it))).to_vec();
    formats.push((muster_report::package::EXTENSION, None));
    let Some(format) = files::format_of(path, &formats)? else {
        return package::save(&args, path, session, out).await;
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
    report_file::save(ReportFile { path, format, options, package: None, overwrite }, session, out)
        .await
}

fn list_reports(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?;
    let reports = EarlierReport::all(context.workspace(), &context.review);
    if reports.is_empty() {
        out.line("No report is signed yet.")?;
    }
    // A table would cut the options.
    for it in &reports {
        let option = if it.kind == ReportStanding::Update { "update" } else { "signed-version" };
        let day = labels::format_day(it.day);
        out.line(format!(
            "{day} · {} · --review {} --{option} {}",
            it.label,
            quote(&it.title),
            it.number
        ))?;
    }
    out.json(json!({ "reports": reports }))
}

impl Args {
    fn options(&self, kind: ReportKind) -> ReportOptions {
        ReportOptions {
            kind,
            language: self.language.locale(),
            version: self
                .signed_version
                .map(ReportVersion::Signed)
                .or(self.update.map(ReportVersion::Update)),
            ..ReportOptions::default()
        }
    }
}
