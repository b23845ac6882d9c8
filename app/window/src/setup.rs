//! Setup: the first start, joining and restoring, new reviews and frameworks, folders, bundles and
//! backup, and settings.

pub mod bundles;
pub mod exchange;
pub mod folders;
pub mod frameworks;
pub mod join;
pub mod join_file;
pub mod new_review;
pub mod restore;
pub mod safety;
pub mod settings;
pub mod welcome;

/// State of the pages and dialogs of the setup.
#[derive(Debug, Default)]
pub struct PageState {
    /// On Welcome.
    pub welcome: welcome::WelcomeState,
    /// The dialog that restores a backup, while it is open.
    pub restore: Option<restore::RestoreState>,
    /// On Join.
    pub join: join::JoinPageState,
    /// The dialog for joining by file, which any page can open.
    pub join_file: join_file::JoinFileStage,
    /// On Sync and backup.
    pub exchange: exchange::ExchangeState,
    /// Folders that are being chosen, added, read or removed.
    pub folders: folders::FoldersState,
    /// The dialog about backup and key, which any page can open.
    pub safety: safety::SafetyDialogState,
    /// In the details and the import of a framework.
    pub frameworks: frameworks::FrameworksState,
    /// On New review.
    pub new_review: new_review::NewReviewState,
    /// On Settings.
    pub settings: settings::SettingsState,
    /// The dialog for exporting or importing a bundle.
    pub bundles: bundles::BundleState,
}
