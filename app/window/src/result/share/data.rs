//! Model of the dialog Share: the chosen options with their names, and the input of a report.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use muster_base::time::Date;
use muster_core::{
    import::file_kind::client_file_name,
    plan::sites::site_name,
    text::i18n::{self, Locale, tr},
};
use muster_formats::slide_template::SlideTemplate;
use muster_model::snapshot::{Review, Workspace};
use muster_report::{
    ReportFormat, ReportKind, ReportOptions,
    package::{self, EntryKey},
    share::ShareReport,
};
use muster_scoring::framework::Framework;
use muster_sync::node::state::SyncedWorkspace;
use muster_system::output_files::Overwrite;

/// Number of days after a review from which its files are updates, whose names don't replace the
/// first ones.
const UPDATE_DAYS: i64 = 14;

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
    /// Number of an earlier version of the review; `None` for the current one.
    pub version: Option<usize>,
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

    /// Returns the default name of the file. A page has today's plan, so it is named by the day.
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
        let version = if review.corrections.is_empty() {
            String::new()
        } else {
            tr!("report-file-version", n = self.version.unwrap_or(review.version()))
        };
        let when = if self.kind == ReportKind::Page {
            today.to_string()
        } else if !review.can_be_amended()
            && today.days_since_epoch() - review.as_of.days_since_epoch() > UPDATE_DAYS
        {
            format!("{} {today}", review.title)
        } else {
            review.title.clone()
        };
        let extension = if self.kind == ReportKind::Package {
            package::EXTENSION
        } else {
            self.format.extension()
        };
        client_file_name(&[&workspace.name, &site, kind, &when, &version], extension)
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
        }
    }
}
