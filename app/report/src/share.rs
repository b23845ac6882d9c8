//! The use case that saves a report, the board summary, slides, the package for an auditor or the
//! record.

use std::{
    collections::BTreeSet,
    io::Cursor,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::{ids::EnvelopeId, progress::WorkProgress, time::Date};
use muster_core::{
    plan::PlanView,
    result::version::{self, ReportStanding},
    text::{
        advice,
        i18n::{Locale, tr},
        labels,
    },
    use_case::{CaseContext, CaseError, Doubt, FollowUp, Outcome, Preview, UseCase},
};
use muster_model::{
    intent::{Intent as _, IntentContext},
    plan::RecordUpdate,
    rights::Permission,
    snapshot::{Phase, Review, Workspace, reports::ReportVersion},
};
use muster_scoring::framework::Framework;
use muster_sync::node::{NodeHandle, clock, command::CommandError, state::Handouts};
use muster_system::{
    input_files,
    output_files::{self, LargeFile, Overwrite},
};
use serde::Serialize;

use crate::{
    FinishedReport, IssuerCode, ReportError, ReportFormat, ReportKind, ReportOptions, ReportSource,
    make_signed_report,
    package::{self, PackageContents, PackageEntry},
    photos::load_photos,
    preview::ReportPreview,
    profile::{self, ProfileFile},
    template,
};

/// Makes a file about a review.
#[derive(Debug)]
pub struct ShareReport {
    pub workspace: Arc<Workspace>,
    pub review: Arc<Review>,
    pub framework: Arc<Framework>,
    pub options: ReportOptions,
    pub format: ReportFormat,
    /// The files that are saved together, if the kind is [`ReportKind::Package`]. `format` is that
    /// of their report.
    pub package: Option<PackageContents>,
    /// Data directory whose logo and template are used, unless the options have their own.
    pub profile_dir: Option<PathBuf>,
    /// The file to write; `None` leaves the content to the caller.
    pub file: Option<PathBuf>,
    pub overwrite: Overwrite,
    pub progress: WorkProgress,
}

/// A report that was saved.
#[derive(Debug, Serialize)]
pub struct ReportSaved {
    /// Whether it is the record, which says who answered what.
    record: bool,
    /// Whether its findings and plan are signed, or an update; `None` for the record.
    version: Option<ReportStanding>,
    file: String,
    extension: &'static str,
    /// Size of the file.
    bytes: u64,
    /// Number of sections or sheets, if the format has them.
    parts: Option<usize>,
    questions: Option<usize>,
    answers: Option<usize>,
    /// The code with which readers check the file, if its format is signed.
    issuer_code: Option<String>,
    /// Paths of the files in a package.
    #[serde(skip_serializing_if = "Option::is_none")]
    files: Option<Vec<String>>,
    /// Paths of the attachments that a package lacks, because they haven't arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    missing: Option<Vec<String>>,
    #[serde(skip)]
    pub content: Vec<u8>,
}

/// A report that was made.
#[derive(Debug)]
pub struct ReportWritten {
    pub report: FinishedReport,
    /// Size of the file. The bytes of `report` are those of a package only if it has no path.
    pub size: u64,
    /// Whether it uses a template of the user.
    pub has_template: bool,
    /// Its standing and the day of its plan; `None` for the record.
    pub version: Option<(ReportStanding, Date)>,
    /// The reason why it is an update that Muster can't print again.
    pub unrecorded: Option<String>,
    /// Names of the photos that it can't show.
    pub unusable_photos: Vec<String>,
    /// Paths of the files in a package.
    pub files: Option<Vec<String>>,
}

impl From<ReportError> for CaseError {
    fn from(err: ReportError) -> Self {
        Self::Other(err.advice())
    }
}

impl ShareReport {
    /// Lays out its pages or slides for a preview.
    pub fn lay_out(&self) -> Result<ReportPreview, CaseError> {
        Ok(ReportPreview::new(self.source(), &self.options_with_profile()?, &self.progress)?)
    }

    fn options_with_profile(&self) -> Result<ReportOptions, CaseError> {
        let mut options = self.options.clone();
        let find = |file: ProfileFile| file.find(self.profile_dir.as_deref()?);
        if options.logo.is_none()
            && let Some(path) = find(ProfileFile::Logo)
        {
            options.logo = Some(profile::read_logo(&path)?);
        }
        if self.format != ReportFormat::Pptx {
            options.template = None;
        } else if options.template.is_none()
            && let Some(path) = find(ProfileFile::Template)
        {
            options.template = Some(Arc::new(template::read_template(&path)?));
        }
        Ok(options)
    }

    /// Writes the `report` or its package. Returns the size of the file, and the paths in a package.
    async fn save(
        &self,
        node: &NodeHandle,
        options: &ReportOptions,
        report: &mut Vec<u8>,
    ) -> Result<(u64, Option<Vec<String>>), CaseError> {
        let path = self.file.as_deref().unwrap_or(Path::new("-"));
        let not_written = |err| CaseError::not_written(path, &err);
        let size = self.package.as_ref().map_or(0, PackageContents::size) + report.len() as u64;
        let work = self.progress.count_to(size);
        work.advance(0).map_err(not_written)?;
        let mut files = None;
        if let Some(package) = &self.package {
            let input = (self.source(), options);
            if self.file.is_some() && !input_files::is_stream(path) {
                let mut file =
                    LargeFile::create(path, self.overwrite, work).map_err(not_written)?;
                let paths =
                    package.write(node, input, report, &mut file).await?.map_err(not_written)?;
                let size = file.finish(|it| Ok(package::is_intact(it))).map_err(not_written)?;
                return Ok((size, Some(paths)));
            }
            // An archive is corrected while it is written, which a pipe doesn't allow.
            let mut archive = Cursor::new(Vec::new());
            files =
                Some(package.write(node, input, report, &mut archive).await?.map_err(not_written)?);
            *report = archive.into_inner();
        }
        if self.file.is_some() {
            output_files::save_file(path, report, self.overwrite).map_err(not_written)?;
        }
        Ok((report.len() as u64, files))
    }

    /// Remembers today's update of `review`, if the user keeps the plan and it is a new one.
    async fn record_update(&self, node: &NodeHandle, review: &Review) -> Result<(), CommandError> {
        let (workspace, today) = (self.workspace.as_ref(), self.options.today);
        if workspace.may(Permission::ChangePlan).is_err()
            || version::is_update_recorded(workspace, review, today)
        {
            return Ok(());
        }
        let changeset = RecordUpdate(review.id).prepare(&IntentContext {
            workspace,
            now: clock::now(),
            today,
        })?;
        node.commit(workspace.id, changeset).await.map(drop)
    }

    /// Returns the input of the report.
    pub fn source(&self) -> ReportSource<'_> {
        ReportSource {
            workspace: &self.workspace,
            review: &self.review,
            framework: &self.framework,
        }
    }
}

impl UseCase for ShareReport {
    type Done = ReportWritten;
    type Facts = ReportSaved;
    const IS_CHANGE: bool = false;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let seen = context.seen()?;
        let mut doubts = Vec::new();
        let is_record = self.options.kind == ReportKind::Record;
        if self.review.shareable().is_err()
            && (is_record || seen.rated_review(&self.review).is_none())
        {
            let headline = if self.review.phase() == Phase::Finished {
                tr!("report-note-secret")
            } else {
                tr!("report-note-blind")
            };
            doubts.push(Doubt::note(headline, tr!("report-note-blind-means")));
        }
        if self.package.is_some() && !seen.reads_notes() {
            doubts.push(Doubt::note(tr!("package-only-checks"), ""));
        }
        let languages = &self.framework.pack().languages;
        let wanted = self.options.language;
        let is_english = wanted.code() == Locale::English.code();
        if !is_english && !languages.iter().any(|it| it == wanted.code()) {
            doubts.push(Doubt::note(tr!("report-note-untranslated"), ""));
        }
        let (review, version) = self.source().choose_version(&self.options);
        if !is_record
            && version == Some(ReportVersion::Today)
            && let Some((sentence, _)) =
                PlanView::new(&self.workspace, review, self.options.today).describe_old_news()
        {
            doubts.push(Doubt::note(sentence, tr!("plan-old-news-remedy")));
        }
        if is_record {
            doubts.push(Doubt::note(tr!("reports-record-notice"), ""));
        }
        Ok(Preview { doubts, ..Preview::default() })
    }

    async fn run(&self, node: &NodeHandle) -> Result<Self::Done, CaseError> {
        let mut options = self.options_with_profile()?;
        let (review, chosen) = self.source().choose_version(&options);
        options.version = chosen;
        let mut unusable_photos = Vec::new();
        // In Markdown, a photo is pages of code, which don't belong in a terminal.
        let is_printed = self.format == ReportFormat::Markdown && self.file.is_none();
        if options.kind.has_findings_in_full() && !is_printed {
            (options.photos, unusable_photos) =
                load_photos(node, self.source(), &options, &self.progress).await?;
        }
        let mut report =
            make_signed_report(node, self.source(), &options, self.format, &self.progress).await?;
        let (size, files) = self.save(node, &options, &mut report.bytes).await?;
        let version = chosen.filter(|_| options.kind != ReportKind::Record).map(|it| {
            (
                ReportStanding::new(&self.workspace, review, it),
                version::report_day(&self.workspace, review, it, options.today),
            )
        });
        let is_update = version.is_some_and(|(standing, _)| standing == ReportStanding::Update);
        let mut unrecorded = None;
        if is_update && chosen == Some(ReportVersion::Today) && self.file.is_some() {
            let recorded = self.record_update(node, review).await;
            unrecorded =
                recorded.err().map(|it| labels::lower_first(&advice::on_command(&it).headline));
        }
        if self.review.phase() == Phase::Finished {
            let shared =
                Handouts { shared_reviews: [self.review.id].into(), ..Handouts::default() };
            // The page is saved. If this fails, as in a read-only workspace, Muster only goes on
            // offering it.
            drop(node.note_handouts(self.workspace.id, shared).await);
        }
        let has_template = options.template.is_some();
        Ok(ReportWritten {
            report,
            size,
            has_template,
            version,
            unrecorded,
            unusable_photos,
            files,
        })
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        done: Self::Done,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<ReportSaved>, CaseError> {
        let ReportWritten {
            report: FinishedReport { bytes, counts, missing_characters },
            size,
            has_template,
            version,
            unrecorded,
            unusable_photos,
            files,
        } = done;
        let issuer = self.format.is_signed().then(|| IssuerCode::of(self.workspace.device));
        let paths = |all: &[PackageEntry]| all.iter().map(|it| it.path().to_owned()).collect();
        let facts = ReportSaved {
            record: self.options.kind == ReportKind::Record,
            version: version.map(|(standing, _)| standing),
            file: self.file.as_ref().map_or_default(|it| it.display().to_string()),
            extension: if self.package.is_some() {
                package::EXTENSION
            } else {
                self.format.extension()
            },
            bytes: size,
            parts: counts.parts,
            questions: counts.questions,
            answers: counts.answers,
            issuer_code: issuer.map(|it| it.to_string()),
            files,
            missing: self.package.as_ref().map(|it| paths(&it.missing)),
            content: bytes,
        };
        let contents = match &facts.files {
            Some(files) => tr!("package-saved", n = files.len()),
            None if self.options.kind == ReportKind::Page => counts
                .pages
                .filter(|it| *it > 1)
                .map_or_default(|n| tr!("report-count-pages", n = n)),
            None => tr!("report-whole", counts = counts.to_string()),
        };
        let version =
            version.map_or_default(|(standing, day)| standing.describe(day).unwrap_or_default());
        let mut details = vec![labels::join_filled(&[&version, &contents], " · ")];
        details.retain(|it| !it.is_empty());
        let missing = facts.missing.as_ref().filter(|it| !it.is_empty());
        let missing = missing.map(|it| tr!("package-lacks", n = it.len(), files = it.join(", ")));
        let photos = Some(unusable_photos).filter(|it| !it.is_empty());
        if has_template {
            details.push(tr!("report-own-template").to_owned());
        }
        Ok(Outcome {
            headline: tr!("report-saved", path = &facts.file),
            details,
            warnings: missing
                .into_iter()
                .chain(unrecorded.map(|it| tr!("report-update-not-recorded", why = it)))
                .chain(describe_missing(&missing_characters))
                .chain(photos.map(|it| tr!("report-photos-unusable", files = it.join(", "))))
                .collect(),
            follow_up: self.file.clone().map(FollowUp::Open),
            facts,
            undo: None,
            recovery_code: None,
        })
    }
}

/// Names the characters that a PDF lacks; `None` if it has all.
fn describe_missing(characters: &BTreeSet<char>) -> Option<String> {
    characters.first()?;
    let codes: Vec<_> =
        characters.iter().map(|it| format!("{it} (U+{:04X})", u32::from(*it))).collect();
    Some(tr!("reports-missing-characters-listed", n = codes.len(), codes = codes.join(", ")))
}
