//! `muster import`.

use std::{ffi::OsString, path::PathBuf};

use itertools::Itertools as _;
use muster_core::import::open_file::OpenedFile;
use muster_intake::mail::unpack::UnpackedFiles;
use muster_scoring::answer::AnswerRoute;
use muster_sync::node::command::BundleImportMode;

use crate::{
    arguments::guest::ForGuest,
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
    shared::{
        answer::{
            import::{AnswerSource, import_answers},
            replies::{self, ReplyImport, is_reply},
            reply_rows::RowOptions,
            table::TableArguments,
        },
        bundle::import_bundle,
    },
};

/// Import answers, replies, actions, or any file that Muster wrote
///
/// Your own sheet (CSV or XLSX) needs the columns question and level. It may have na (with the
/// reason), `dont_know`, note, basis, date, evidence and text. With a mistake, none of it is
/// imported. An empty cell clears a note, basis or evidence, but never an answer. Other tables,
/// such as a form's export or a plan, are shown with a proposed mapping.
///
/// A guest's email or sheet counts if it has the code of their request; otherwise name them with
/// --for. Clear answers are recorded. Unclear lines wait, and `muster status` lists them. Answers
/// go to the unfinished review. Those that are older than the review, or than the recorded ones,
/// are only listed.
///
/// A sync file is merged, an invitation is accepted, a request to join is answered, and a backup is
/// restored, also from inside an email. Importing a file twice changes nothing.
#[derive(Debug, Clone, clap::Args)]
#[command(
    after_help = "Examples:\n  muster import answers.csv\n  muster import replies/\n  muster import ben.muster-bundle"
)]
pub(crate) struct Args {
    /// Files or folders, or - for a sheet from standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// Only print what would change
    #[arg(long)]
    dry_run: bool,
    /// Take only this person's answers from a table of several
    #[arg(long, value_name = "NAME")]
    respondent: Option<String>,
    /// Keep last time's answers to the questions that a form leaves out; for an email or sheet, add
    /// --for
    #[arg(long)]
    keep_rest: bool,
    /// Also take answers that may be outdated or weren't asked for, and those of another review or
    /// person
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    rows: RowOptions,
    #[command(flatten)]
    guest: ForGuest,
    #[command(flatten)]
    table: TableArguments,
}

impl Args {
    pub(crate) fn unpack(&self) -> std::io::Result<UnpackedFiles> {
        UnpackedFiles::read(&self.files)
    }

    pub(crate) fn file_names(&self) -> String {
        self.files.iter().filter_map(|it| it.file_name()).map(|it| it.to_string_lossy()).join(", ")
    }

    /// Returns an import for each of Muster's own files, and one for all others.
    pub(crate) fn split(&self, unpacked: &UnpackedFiles) -> Vec<Self> {
        let groups =
            unpacked.own.iter().map(|it| vec![it.clone()]).chain([unpacked.others.clone()]);
        groups.filter(|it| !it.is_empty()).map(|files| Self { files, ..self.clone() }).collect()
    }

    /// Returns the arguments of the command that opens the file of `part`, if that is another one.
    ///
    /// Anyone can put a file into a mailbox. So only one that the user has picked, itself or as its
    /// email, joins or restores an organisation, or is covered by `--yes`.
    pub(crate) fn redirection(
        &self,
        part: &Self,
        unpacked: &UnpackedFiles,
    ) -> Option<Vec<OsString>> {
        if self.dry_run {
            return None;
        }
        let [file] = part.files.as_slice() else { return None };
        let is_picked = match self.files.as_slice() {
            [named] => {
                named == file
                    || named.is_file() && unpacked.own.len() == 1 && unpacked.others.is_empty()
            }
            _ => false,
        };
        let (command, path) = match OpenedFile::recognise(file) {
            OpenedFile::Invitation | OpenedFile::Backup(_) if !is_picked => return None,

            OpenedFile::Invitation => ("muster join", file.clone()),
            OpenedFile::Request => ("muster member accept", file.clone()),
            OpenedFile::Backup(place) => ("muster restore", place),
            OpenedFile::Bundle | OpenedFile::Table | OpenedFile::Replies | OpenedFile::Other => {
                return None;
            }
        };
        let confirms = self.yes && is_picked && command != "muster join";
        let mut words: Vec<OsString> =
            command.split(' ').chain(confirms.then_some("--yes")).map(OsString::from).collect();
        if command == "muster member accept" && !self.files.contains(file) {
            words
                .extend(["--beside".into(), std::path::absolute(self.files.first()?).ok()?.into()]);
        }
        words.extend(["--".into(), path.into()]);
        Some(words)
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let own =
        args.files.iter().map(|it| (it, OpenedFile::recognise(it))).find(|(_, file)| file.is_own());
    match own {
        None => record_answers(args, session, out).await,
        Some((file, OpenedFile::Bundle)) if args.files.len() == 1 => {
            let mode =
                if args.dry_run { BundleImportMode::DryRun } else { BundleImportMode::Apply };
            import_bundle(session, file, mode, out).await
        }
        Some((file, _)) => Err(Failure::usage(
            format!(
                "{} is one of Muster's own files",
                file.file_name().unwrap_or_default().display()
            ),
            "Import it by itself, and without --dry-run",
        )),
    }
}

async fn record_answers(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Args { files, dry_run, respondent, keep_rest, yes, rows, guest, table } = args;
    // Each reply names its own review, so this is only the default.
    let context = session.default_context()?;
    let is_for_me = guest.is_me(context.workspace());
    let with_guest = |it: ReviewContext| {
        if is_for_me { Ok(it) } else { it.for_guest(&guest, AnswerRoute::Sheet) }
    };
    let options = ReplyImport {
        rows,
        mode: dry_run.into(),
        consent: yes.into(),
        is_for_me,
        keeps_rest: keep_rest,
    };
    match files.as_slice() {
        [file] if respondent.is_some() || !is_reply(file) => {
            let source = AnswerSource { file, respondent: respondent.as_deref(), table: &table };
            import_answers(session, &with_guest(session.context()?)?, source, options, out).await
        }
        files => replies::import(session, &with_guest(context)?, files, options, out).await,
    }
}
