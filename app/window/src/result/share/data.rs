//! Model of the dialog Share: the chosen options with their names, and the input of a report.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use muster_base::{ids::ReviewId, time::Date};
use muster_core::{
    import::file_kind::client_file_name,
    plan::sites::site_name,
    result::version::{ReportStanding, report_day, usual_version},
    text::i18n::{self, Locale, tr},
};
use muster_formats::slide_template::SlideTemplate;
use muster_model::snapshot::{Review, Workspace, reports::ReportVersion};
use muster_report::{
    ReportFormat, ReportKind, ReportOptions,
    package::{self, EntryKey},
    photos::Photos,
    share::ShareReport,
};
use muster_scoring::framework::Framework;
use muster_sync::node::state::SyncedWorkspace;
use muster_system::{local_time, output_files::Overwrite};

use crate::page::PageContext;

/// Options chosen by the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportForm {
    /// Format of the file.
    pub format: ReportFormat,
    pub kind: ReportKind,
    /// Whether the full report compares the sites.
    pub compares_sites: bool,
    /// Presentation that supplies the masters and layouts of the slides, with the name of its file.
    pub slide_template: Option<(String, Arc<SlideTemplate>)>,
    /// Whether the logo of this device's profile is used, and its template in the absence of that
    /// one.
    pub uses_profile: bool,
    /// Language of the report; `None` for the language of the window.
    pub language: Option<Locale>,
    /// The review whose earlier report was chosen; `None` for the one shown.
    pub review: Option<ReviewId>,
    /// `None` for the usual one.
    pub version: Option<ReportVersion>,
    /// The files of a package that the user has ticked or unticked.
    pub package_choices: BTreeMap<EntryKey, bool>,
}

impl Default for ReportForm {
    fn default() -> Self {
        Self {
            format: ReportFormat::Pdf,
            kind: ReportKind::Page,
            compares_sites: false,
            slide_template: None,
            uses_profile: true,
            language: None,
            review: None,
            version: None,
            package_choices: BTreeMap::new(),
        }
    }
}

impl ReportForm {
    /// Chooses the kind, and another format if the chosen one doesn't have it.
    pub fn set_kind(&mut self, kind: ReportKind) {
        self.kind = kind;
        if !kind.formats().contains(&self.format)
            && let Some(usual) = kind.formats().first()
        {
            self.format = *usual;
        }
    }

    /// Returns the options for creating the report.
    pub fn to_report_options(&self, today: Date) -> ReportOptions {
        let has_sites = self.kind == ReportKind::Report && self.compares_sites;
        ReportOptions {
            photos: Photos::new(),
            kind: if has_sites { ReportKind::ReportWithSites } else { self.kind },
            logo: None,
            template: self.slide_template.as_ref().map(|(_, template)| Arc::clone(template)),
            language: self.report_language(),
            version: self.version,
            today,
        }
    }

    /// Returns the language of the report.
    pub fn report_language(&self) -> Locale {
        self.language.unwrap_or_else(i18n::current_locale)
    }

    /// Returns the default name of the file. It tells the signed report from each update.
    pub fn file_name(&self, workspace: &Workspace, review: &Review, today: Date) -> String {
        let kind = match self.kind {
            ReportKind::Report | ReportKind::ReportWithSites | ReportKind::Slides => {
                tr!("report-file-full")
            }
            ReportKind::Page => tr!("report-file-summary"),
            ReportKind::Package => tr!("package-file"),
            ReportKind::Record => tr!("report-file-record"),
        };
        let site = site_name(workspace, review.assessment);
        let version = self.version.unwrap_or_else(|| usual_version(workspace, review, today));
        let number = match version {
            ReportVersion::Signed(n) => n,
            ReportVersion::Update(_) | ReportVersion::Today | ReportVersion::RatingsAlone => {
                review.version()
            }
        };
        let standing = ReportStanding::new(workspace, review, version);
        let number = if review.corrections.is_empty() || standing == ReportStanding::Update {
            String::new()
        } else {
            tr!("report-file-version", n = number)
        };
        let day = report_day(workspace, review, version, today).to_string();
        let [when, mark] = match standing {
            ReportStanding::Signed => [review.title.clone(), tr!("report-file-signed").to_owned()],
            ReportStanding::Update => [review.title.clone(), tr!("report-file-update", day = day)],
            ReportStanding::Unsigned if self.kind == ReportKind::Page => [day, String::new()],
            ReportStanding::Unsigned => [review.title.clone(), String::new()],
        };
        let extension = if self.kind == ReportKind::Package {
            package::EXTENSION
        } else {
            self.format.extension()
        };
        client_file_name(&[&workspace.name, &site, kind, &when, &number, &mark], extension)
    }
}

/// Input of a report. Cloning it is cheap, so that it can be moved to another thread.
#[derive(Debug, Clone)]
pub struct ReportInput {
    /// The workspace.
    pub workspace: Arc<SyncedWorkspace>,
    /// The review.
    pub review: Arc<Review>,
    /// Its framework.
    pub framework: Arc<Framework>,
    /// Data directory; it may contain the user's own template.
    pub data_dir: Option<PathBuf>,
    pub today: Date,
}

impl PartialEq for ReportInput {
    /// Compares the snapshots, without the state of the sync.
    fn eq(&self, other: &Self) -> bool {
        self.today == other.today
            && Arc::ptr_eq(&self.review, &other.review)
            && Arc::ptr_eq(&self.workspace.workspace, &other.workspace.workspace)
    }
}

impl ReportInput {
    /// Returns the input of a report about `review`; `None` while its framework is missing.
    pub fn new<D>(cx: &PageContext<'_, D>, review: &Arc<Review>) -> Option<Self> {
        let synced = cx.synced_workspace()?;
        Some(Self {
            workspace: Arc::clone(synced),
            review: Arc::clone(review),
            framework: Arc::clone(synced.workspace.framework_of(review)?),
            data_dir: cx.state.data_dir.clone(),
            today: local_time::local_day(cx.now),
        })
    }

    /// Returns the use case that saves the report of `form`. It still lacks its file, and the
    /// contents of a package.
    pub fn into_case(self, form: &ReportForm) -> ShareReport {
        ShareReport {
            workspace: Arc::clone(&self.workspace.workspace),
            review: self.review,
            framework: self.framework,
            options: form.to_report_options(self.today),
            format: form.format,
            package: None,
            profile_dir: self.data_dir.filter(|_| form.uses_profile),
            file: None,
            overwrite: Overwrite::Allowed,
            progress: muster_base::progress::WorkProgress::default(),
        }
    }
}
