//! The package for an auditor: a zip file with the report, a table of ratings and checks, and the
//! attachments.
//!
//! **Invariants:**
//! - Nothing that Muster writes into it names a respondent as such, or has their level or note. So
//!   an attachment of an answer loses its name, and neither its position nor its time depends on
//!   its author.
//! - It is made from what the readers of a file may see, so it has nothing from a review that is
//!   still blind.
//! - Every path is made by Muster, whatever a file or a question is called.

mod paths;
mod ratings;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs::File,
    io::{self, BufReader, Seek, Write},
};

use muster_base::ids::{FileId, MemberId, NodeId};
use muster_core::{
    collect::file_status::describe_file_status,
    finding::{BriefCheck, cited_checks},
    plan::PlanView,
    text::{
        advice::{self, Advice},
        i18n::tr,
        labels,
    },
    use_case::CaseError,
};
use muster_scoring::{
    answer::AnswerRoute,
    answer::evidence::{Evidence, FileRef},
    framework::Node,
};
use muster_sync::node::{NodeHandle, state::SyncedWorkspace};
use zip::{
    CompressionMethod, DateTime, ZipArchive, ZipWriter, result::ZipError, write::SimpleFileOptions,
};

use self::paths::PackagePaths;
use crate::{ReportError, ReportFormat, ReportOptions, ReportSource};

/// Extension of a package.
pub const EXTENSION: &str = "zip";

/// Extensions of files that Muster never reads as a reply. A saved email can have any other.
const NEVER_REPLIES: [&str; 13] = [
    "pdf", "docx", "pptx", "odt", "odp", "png", "jpg", "jpeg", "gif", "tif", "tiff", "webp", "zip",
];

/// Extensions of files that aren't compressed already.
const COMPRESSIBLE: [&str; 14] = [
    "bmp", "csv", "doc", "eml", "html", "json", "log", "md", "msg", "tif", "tiff", "txt", "xls",
    "xml",
];

/// Identifies a file of a package, in any language and format.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntryKey {
    Report,
    Ratings,
    Attachment(NodeId, FileId),
}

/// A file that a package can have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageEntry {
    key: EntryKey,
    path: String,
    attachment: Option<PackageAttachment>,
}

/// The origin of an attached file. Only the author of the package sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PackageAttachment {
    pub by: MemberId,
    pub piece: Evidence,
    /// Set if it is left out unless the user chooses it.
    pub privacy: Option<Privacy>,
}

/// The reason why a file may not be meant for an auditor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Privacy {
    /// It may be the reply that an answer was imported from, which has its sender's name, levels
    /// and notes.
    MayBeReply,
    /// Another person attached it, who was told that only facilitators read it.
    OfOtherPerson,
}

impl Privacy {
    /// Returns the reason, without a full stop.
    pub fn describe(self) -> &'static str {
        match self {
            Self::MayBeReply => tr!("package-may-be-reply"),
            Self::OfOtherPerson => tr!("package-of-other-person"),
        }
    }
}

impl PackageEntry {
    pub fn key(&self) -> &EntryKey {
        &self.key
    }

    /// Returns its path in the archive.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// Returns its origin, unless it is the report or the table.
    pub fn attachment(&self) -> Option<&PackageAttachment> {
        self.attachment.as_ref()
    }

    /// Returns whether it is wanted, given the user's `choices`.
    pub fn is_chosen(&self, choices: &BTreeMap<EntryKey, bool>) -> bool {
        let is_usual = self.attachment.as_ref().is_none_or(|it| it.privacy.is_none());
        choices.get(&self.key).copied().unwrap_or(is_usual)
    }

    /// Says why it isn't on this device; `None` if it is.
    pub fn describe_absence(&self, synced: &SyncedWorkspace) -> Option<String> {
        let EntryKey::Attachment(_, file) = self.key else { return None };
        let status = describe_file_status(synced, file, self.attachment.as_ref()?.by);
        (!status.is_here).then_some(status.sentence)
    }
}

/// The files that the user has chosen for a package.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PackageContents {
    pub included: Vec<PackageEntry>,
    /// Those that haven't arrived on this device. The table lists them.
    pub missing: Vec<PackageEntry>,
}

impl PackageContents {
    /// Sorts out the `entries` that are chosen.
    pub fn new(
        entries: &[PackageEntry],
        choices: &BTreeMap<EntryKey, bool>,
        synced: &SyncedWorkspace,
    ) -> Self {
        let chosen = entries.iter().filter(|it| it.is_chosen(choices)).cloned();
        let (included, missing) = chosen.partition(|it| it.describe_absence(synced).is_none());
        Self { included, missing }
    }

    /// Returns the bytes of its attachments.
    pub(crate) fn size(&self) -> u64 {
        self.included
            .iter()
            .filter_map(|it| Some(it.attachment.as_ref()?.piece.file_ref()?.size))
            .sum()
    }

    /// Writes the archive around the finished `report`, one file at a time, and returns the paths in
    /// it. It fails if any of the included files can't be opened. The inner error is that of `out`.
    pub(crate) async fn write(
        &self,
        node: &NodeHandle,
        (source, options): (ReportSource<'_>, &ReportOptions),
        report: &[u8],
        out: impl Write + Seek,
    ) -> Result<io::Result<Vec<String>>, CaseError> {
        if self.included.is_empty() {
            return Err(Advice::new(tr!("package-empty"), "").into());
        }
        let mut archive = ZipWriter::new(out);
        // The time of an attachment would tell who added it.
        let format = SimpleFileOptions::default().last_modified_time(DateTime::default());
        let contents = self.with_shared_paths(node, source).await?;
        let mut paths = Vec::new();
        for PackageEntry { key, path, .. } in &contents.included {
            if paths.contains(path) {
                continue;
            }
            paths.push(path.clone());
            let bytes = match key {
                EntryKey::Report => report.to_vec(),
                EntryKey::Ratings => {
                    with_rated_review(source, options, |it| ratings::write_table(it, &contents))?
                }
                EntryKey::Attachment(_, file) => open_attachment(node, source, *file, path).await?,
            };
            let format =
                if COMPRESSIBLE.contains(&paths::split_name(path).1.to_lowercase().as_str()) {
                    format.compression_level(Some(1))
                } else {
                    format.compression_method(CompressionMethod::Stored)
                };
            let started = archive.start_file(path.as_str(), format).map_err(to_io_error);
            if let Err(err) = started.and_then(|()| archive.write_all(&bytes)) {
                return Ok(Err(err));
            }
        }
        Ok(archive.finish().map(|_| paths).map_err(to_io_error))
    }

    /// Gives attachments with the same content the path of the first, such as a policy that was
    /// attached to three checks.
    async fn with_shared_paths(
        &self,
        node: &NodeHandle,
        source: ReportSource<'_>,
    ) -> Result<Self, CaseError> {
        let file_of = |entry: &PackageEntry| entry.attachment.as_ref()?.piece.file_ref();
        let sizes: Vec<u64> =
            self.included.iter().filter_map(|it| Some(file_of(it)?.size)).collect();
        let mut first_paths = BTreeMap::new();
        let mut contents = self.clone();
        for entry in &mut contents.included {
            let may_repeat =
                |file: &FileRef| sizes.iter().filter(|it| **it == file.size).count() > 1;
            let Some(file) = file_of(entry).filter(may_repeat) else { continue };
            let hash = blake3::hash(&open_attachment(node, source, file.id, &entry.path).await?);
            let first = first_paths.entry(*hash.as_bytes()).or_insert_with(|| entry.path.clone());
            entry.path.clone_from(first);
        }
        Ok(contents)
    }
}

async fn open_attachment(
    node: &NodeHandle,
    source: ReportSource<'_>,
    file: FileId,
    path: &str,
) -> Result<Vec<u8>, Advice> {
    let opened = node.open_file(source.workspace.id, file).await.map_err(|err| {
        let why = labels::lower_first(&advice::on_command(&err).headline);
        Advice::new(tr!("package-unopened", file = path, why = why), tr!("package-unopened-remedy"))
    });
    Ok(opened?.bytes)
}

fn to_io_error(err: ZipError) -> io::Error {
    if let ZipError::Io(err) = err { err } else { err.into() }
}

/// Returns whether each file of an archive has its checksum.
pub(crate) fn is_intact(archive: &File) -> bool {
    let Ok(mut archive) = ZipArchive::new(BufReader::new(archive)) else { return false };
    (0..archive.len()).all(|index| {
        archive.by_index(index).is_ok_and(|mut it| io::copy(&mut it, &mut io::sink()).is_ok())
    })
}

/// Lists the files of a package whose report has this `format`, in the order of the framework.
pub fn list_entries(
    source: ReportSource<'_>,
    options: &ReportOptions,
    format: ReportFormat,
) -> Result<Vec<PackageEntry>, ReportError> {
    with_rated_review(source, options, |source| {
        let own = |key, stem: &str, format: ReportFormat| PackageEntry {
            key,
            path: format!("{stem}.{}", format.extension()),
            attachment: None,
        };
        let mut entries = vec![
            own(EntryKey::Report, tr!("report-file-full"), format),
            own(EntryKey::Ratings, tr!("package-file-ratings"), ReportFormat::Xlsx),
        ];
        let names = source.workspace.members.values().map(|it| it.name.as_str());
        let mut paths = PackagePaths::new(tr!("package-folder"), names);
        let checks = checks_by_question(source);
        for question in source.framework.questions() {
            let checks = checks.get(&question.id).map_or_default(Vec::as_slice);
            entries.extend(list_attachments(source, question, checks, &mut paths));
        }
        Ok(entries)
    })
}

/// Runs `work` on the review whose rating the report shows, as its readers may see it.
pub(crate) fn with_rated_review<R>(
    source: ReportSource<'_>,
    options: &ReportOptions,
    work: impl FnOnce(ReportSource<'_>) -> Result<R, ReportError>,
) -> Result<R, ReportError> {
    source.for_readers(options.language, options, |source| {
        source.rated().ok_or(ReportError::NoResult)?.gather(work)
    })
}

/// Returns the checks that the report cites, in its chapters or with a finding.
fn checks_by_question(source: ReportSource<'_>) -> BTreeMap<NodeId, Vec<BriefCheck>> {
    let ReportSource { workspace, review, .. } = source;
    let cited = cited_checks(workspace, review);
    let findings = PlanView::new(workspace, review, review.as_of).findings;
    let mut earlier: Vec<_> = findings.into_iter().flat_map(|it| it.finding.checks).collect();
    earlier.retain(|check| cited.iter().all(|it| it.id != check.id));
    let mut all: BTreeMap<NodeId, Vec<BriefCheck>> = BTreeMap::new();
    for check in earlier.into_iter().chain(cited) {
        all.entry(check.question.clone()).or_default().push(check);
    }
    all
}

/// Lists the files of the `checks` of `question`, and then those of the answers that count.
fn list_attachments(
    source: ReportSource<'_>,
    question: &Node,
    checks: &[BriefCheck],
    paths: &mut PackagePaths,
) -> Vec<PackageEntry> {
    let subject = labels::question_subject(source.framework, question);
    let of_checks = checks.iter().flat_map(|BriefCheck { stored: check, .. }| {
        check.evidence.iter().filter_map(|piece| {
            let file = piece.file_ref()?;
            // The report calls it by its name, which a facilitator gave it for all members to read.
            let title =
                format!("{} {}", tr!("package-file-check"), paths::split_name(&file.name).0);
            let privacy = is_email(&file.name).then_some(Privacy::MayBeReply);
            let attachment = PackageAttachment { by: check.by, piece: piece.clone(), privacy };
            Some((file, attachment, title))
        })
    });
    let of_answers = answer_files(source, &question.id).into_iter();
    let mut seen = BTreeSet::new();
    of_checks
        .chain(of_answers.map(|(file, attachment)| (file, attachment, String::new())))
        .filter(|(file, ..)| seen.insert(file.id))
        .map(|(file, attachment, title)| PackageEntry {
            key: EntryKey::Attachment(question.id.clone(), file.id),
            path: paths.add(&subject, &title, paths::split_name(&file.name).1),
            attachment: Some(attachment),
        })
        .collect()
}

fn is_email(name: &str) -> bool {
    ["eml", "msg"].contains(&paths::split_name(name).1.to_lowercase().as_str())
}

/// Returns the files of the answers to `question`, ordered by their ids, which are random.
fn answer_files(source: ReportSource<'_>, question: &NodeId) -> Vec<(FileRef, PackageAttachment)> {
    // Other members can open only their own files, so every one in their package would be known as
    // theirs.
    if !source.workspace.reads_notes() {
        return Vec::new();
    }
    let mut files = Vec::new();
    for (by, answer) in source.review.answers_with_free_text(question) {
        let is_recorded = answer.recording.is_some() || source.workspace.is_guest(by);
        // In an interview, the user attaches what she is shown.
        let author = match answer.recording {
            Some(recording) if recording.route == AnswerRoute::Interview => recording.by,
            Some(_) | None => by,
        };
        let is_own = source.workspace.me == Some(author);
        for piece in &answer.evidence {
            let Some(file) = piece.file_ref() else { continue };
            let extension = paths::split_name(&file.name).1.to_lowercase();
            // Nothing marks a kept reply, except that it gets neither a kind nor a date.
            let is_plain = piece.kind().is_empty() && piece.date().is_none();
            let may_be_reply = is_email(&file.name)
                || is_recorded && is_plain && !NEVER_REPLIES.contains(&extension.as_str());
            let privacy = if may_be_reply {
                Some(Privacy::MayBeReply)
            } else {
                (!is_own).then_some(Privacy::OfOtherPerson)
            };
            files.push((file, PackageAttachment { by, piece: piece.clone(), privacy }));
        }
    }
    files.sort_by_key(|(file, _)| file.id);
    files
}
