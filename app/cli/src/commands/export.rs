//! `muster export`.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_core::{
    import::file_kind::FileKind,
    plan::dates,
    result::export::ReviewExport,
    text::{i18n::tr, labels},
    use_case::node_calls::NoteBundleSaved,
};
use muster_formats::answers::sheet::SheetForm;
use muster_report::{
    ReportFormat, ReportOptions,
    actions::{PlanFormat, SavePlan},
};
use muster_scoring::answer::AnswerRoute;
use muster_sync::node::{clock, command::ExportedFile};
use muster_system::{input_files, local_time};
use serde_json::json;

use crate::{
    arguments::{UserConsent, files, find, guest::ForGuest, language::LanguageOption},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{
        answer::sheet::{SheetFile, export_answers},
        report_file::{self, ReportFile},
    },
};

/// Write your answers, the plan, the record, or changes for others, to a file
///
/// The extension decides. .csv and .xlsx are a sheet of your answers that `muster import` reads
/// again; .json has the same. .muster-bundle carries encrypted changes to members without a
/// network, and is also a backup. .ics has your dates.
///
/// .automerge is the review for other programs, not encrypted. Its root map has `result`,
/// `summary`, `findings`, `actions` and `questions`, each question with the `answers` that count.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster export answers.csv\n  muster export plan.csv --plan\n  muster export ben.muster-bundle --for Ben"
)]
pub(crate) struct Args {
    /// File to write, or - for a sheet on standard output
    file: PathBuf,
    /// Export this guest's answers, or the changes this member is missing
    #[arg(long = "for", value_name = "NAME")]
    person: Option<String>,
    /// The record for members, with every answer and name: .xlsx, .csv or .json; - prints JSON
    #[arg(long, conflicts_with_all = ["person", "passphrase"])]
    record: bool,
    /// The actions, each with its finding, severity, reason and owner's address: .csv, .xlsx or
    /// .ics
    #[arg(long, conflicts_with_all = ["person", "passphrase", "record"])]
    plan: bool,
    /// Encrypt a sync file with a passphrase from standard input, instead of for the members'
    /// devices
    #[arg(long, value_name = "-", value_parser = files::parse_stdin_mark)]
    passphrase: Option<String>,
    #[command(flatten)]
    language: LanguageOption,
    /// Overwrite the file if it exists
    #[arg(long)]
    force: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Content {
    Answers,
    Changes,
    Review,
    Dates,
}

const EXTENSIONS: [(&str, Content); 6] = [
    ("csv", Content::Answers),
    ("xlsx", Content::Answers),
    ("json", Content::Answers),
    (FileKind::Bundle.extension(), Content::Changes),
    ("automerge", Content::Review),
    ("ics", Content::Dates),
];

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if args.record {
        return export_record(&args, session, out).await;
    }
    if args.plan {
        return export_plan(args, session, out).await;
    }
    let is_stream = args.file.as_os_str() == "-" || input_files::is_stream(&args.file);
    if args.file.extension().is_none() && !is_stream {
        return Err(Failure::usage(
            "The file name has no extension",
            "Use .csv for your answers, or .muster-bundle for encrypted changes",
        ));
    }
    let wanted = match FileKind::of(&args.file) {
        Some(FileKind::Bundle | FileKind::Request) => Content::Changes,
        Some(FileKind::Ticket) | None => files::format_of(&args.file, &EXTENSIONS)?,
    };
    if args.passphrase.is_some() && wanted != Content::Changes {
        return Err(Failure::usage(
            "Only a sync file can be encrypted",
            "Name a file that ends in .muster-bundle",
        ));
    }
    match wanted {
        Content::Answers => {
            let context =
                session.context()?.for_guest(&ForGuest::named(args.person), AnswerRoute::Sheet)?;
            let form =
                SheetForm { language: args.language.sheet_language(), ..SheetForm::default() };
            let to = SheetFile { path: &args.file, form };
            export_answers(&context.in_language(args.language), to, args.force.into(), out)
        }
        Content::Changes => export_changes(&args, session, out).await,
        Content::Review => export_review(&args, session, out),
        Content::Dates => export_dates(&args, session, out).await,
    }
}

async fn export_record(
    args: &Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let formats = [ReportFormat::Json, ReportFormat::Xlsx, ReportFormat::Csv];
    let format = report_file::format_of(&args.file, &formats)?;
    let options = ReportOptions { language: args.language.locale(), ..ReportOptions::record() };
    report_file::save(
        ReportFile {
            path: &args.file,
            format,
            options,
            package: None,
            overwrite: args.force.into(),
        },
        session,
        out,
    )
    .await
}

async fn export_plan(args: Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    if args.file.as_os_str() == "-" {
        return Err(Failure::usage(
            "The plan needs a file",
            "Name a file that ends in .csv, .xlsx or .ics",
        ));
    }
    let format = files::format_of(&args.file, &PlanFormat::ALL.map(|it| (it.extension(), it)))?;
    let context = session.context()?;
    let case = SavePlan {
        workspace: Arc::clone(&context.synced.workspace),
        review: context.review,
        framework: context.framework,
        format,
        today: local_time::today(),
        file: args.file,
        overwrite: args.force.into(),
    };
    out.outcome(&session.run(&case, UserConsent::Missing).await?)
}

async fn export_changes(
    args: &Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    files::check_can_write(&args.file, args.force.into())?;
    let workspace = &session.synced_workspace()?.workspace;
    let recipient = args.person.as_ref().map(|it| find::member(workspace, it)).transpose()?;
    let passphrase = args.passphrase.as_ref().map(|_| files::read_new_passphrase()).transpose()?;
    let access_note = match &passphrase {
        Some(_) => {
            "Anyone with the passphrase can open it. Restoring also needs the recovery code."
        }
        None => tr!("bundles-packed-members"),
    };
    let id = workspace.id;
    let waiting = session.show_waiting();
    let bundle = session.node().export_bundle(id, recipient.map(|it| it.id), passphrase).await?;
    drop(waiting);
    let has_answers = || {
        workspace.reviews.values().flat_map(|it| it.lanes.values()).any(|it| !it.answers.is_empty())
    };
    if workspace.is_provisional && has_answers() && bundle.submissions.is_empty() {
        return Err(Failure::failed(
            "Your answers aren't ready to be sent",
            "Run `muster send` first",
        ));
    }
    let bytes = session.save_sync_file(&args.file, &bundle.content, args.force.into())?;
    print_bundle(&bundle, &args.file, bytes, out)?;
    session.carry_out(&NoteBundleSaved { workspace: id, submissions: bundle.submissions }).await?;
    match recipient {
        _ if workspace.is_provisional => Ok(()),
        Some(it) if bundle.is_partial => out.note(format!(
            "It leaves out what {} has already, so it may be incomplete for others.",
            it.name
        )),
        Some(it) => out.note(format!(
            "It holds everything, because Muster doesn't know what {} has. {access_note}",
            it.name
        )),
        None => out.note(access_note),
    }
}

/// Prints the content of a bundle that was saved as `file`.
fn print_bundle(
    bundle: &ExportedFile,
    file: &Path,
    bytes: u64,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let ExportedFile { envelopes, files: attached, left_out, .. } = *bundle;
    let mut contents = match envelopes {
        0 => "a confirmation of what this device has".to_owned(),
        n => labels::count(n, "change", "changes"),
    };
    if attached > 0 {
        contents.push_str(" and ");
        contents.push_str(&labels::count(attached, "attached file", "attached files"));
    }
    if left_out > 0 {
        let left = labels::count(left_out, "attached file is", "attached files are");
        out.note(format!("{left} left out: there is no more room in this file."))?;
    }
    let size = bytes.div_ceil(1024);
    out.line(format!("{} holds {contents}, {size} KiB", file.display()))?;
    out.json(json!({
        "file": file.to_string_lossy(),
        "envelopes": envelopes,
        "bytes": bytes,
        "files": attached,
        "files_left_out": left_out,
    }))
}

fn export_review(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?;
    let title = &context.review.title;
    let export = ReviewExport::new(context.workspace(), context.review.id, clock::now())
        .ok_or_else(|| Failure::failed(format!("“{title}” couldn't be exported"), ""))?;
    files::write_file(&args.file, &export.bytes, args.force.into())?;
    let file = args.file.display().to_string();
    out.line(format!("{file} holds “{title}”"))?;
    if export.is_partial {
        out.note("It has no result, and lacks the answers that are secret or can't be read here.")?;
    }
    out.note("The file says who answered what, and is not encrypted.")?;
    out.json(json!({ "file": file, "bytes": export.bytes }))
}

/// Writes the dates of actions, routines and reviews in all organisations.
async fn export_dates(
    args: &Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    session.load_all().await?;
    let node_state = session.node_state();
    let workspaces = node_state.workspaces.values().map(|it| it.workspace.as_ref());
    let mut dates = dates::calendar_dates(workspaces, local_time::today());
    dates.retain(|it| it.has_deadline);
    if dates.is_empty() {
        return Err(Failure::failed(
            tr!("home-no-dates"),
            "Finish a review, or give an action a date",
        ));
    }
    files::write_file(
        &args.file,
        muster_report::write_dates(&dates).as_bytes(),
        args.force.into(),
    )?;
    let saved = tr!("home-calendar-saved", path = args.file.display().to_string());
    out.json(json!({ "dates": dates }))?;
    out.line(format!("{saved}. {}", tr!("home-calendar-import")))
}
