//! Sync in the background: the user's consent, the login entry, and the process
//! `muster serve --background`.
//!
//! All state is in files of the data folder, so that the window, commands, the installer and that
//! process agree on it.
//!
//! **Invariant:** there is a login entry only with consent. No clock ends it.

mod launcher;
#[cfg(any(windows, target_os = "macos"))]
mod login_entry;
pub mod turns;
#[cfg(not(any(windows, target_os = "macos")))]
mod xdg_autostart;

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::{
    encoding::to_json,
    ids::{ReviewId, WorkspaceId},
    time::Timestamp,
};
use muster_sync::{format::direct_sync::Consent, store::FileLock};

pub use self::launcher::Launcher;
use crate::{
    data_location::{DataFolderKind, DataLocation},
    machine_settings::{MachineSettings, SettingsFile},
    output_files,
};

/// File with [`DECLINED`], or with the time of the consent in milliseconds. It is missing until the
/// user is asked.
const CONSENT_FILE: &str = "background";
/// File that exists if the consent has no end. Without it, the user agreed to a month only.
const LASTING_FILE: &str = "background.lasting";
/// File with the [`SyncFault`], while there is one.
const FAULT_FILE: &str = "background.fault";
const DECLINED: &str = "off";
/// File with the program that the login entry starts. The process ends without it, which the
/// Windows installer relies on.
const PROGRAM_FILE: &str = "background.program";
/// File that the process locks.
const LOCK_FILE: &str = "background.lock";

/// State of background sync for one data folder.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum BackgroundState {
    /// The data folder is named, portable or a demo, or the program isn't installed yet.
    #[default]
    Unavailable,
    /// The computer's settings file rules it out.
    Forbidden,
    Unasked,
    Off,
    /// The user agreed to a month only, and is asked again. Until then, it runs while a review is
    /// open or their work waits.
    Limited,
    On,
}

impl BackgroundState {
    /// Returns whether it delivers the user's work after the window is closed.
    pub fn is_on(self) -> bool {
        matches!(self, Self::On | Self::Limited)
    }
}

/// The next step of the background process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Duty {
    Serve,
    /// It waits without syncing, because the settings file can't be read.
    Pause,
    /// It ends, because an installer or another copy of the program takes over, or the login entry
    /// was removed.
    Yield,
    /// It ends and removes the login entry.
    Retire,
}

/// A fault that keeps the background process from syncing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct SyncFault {
    pub since: Timestamp,
    pub is_notified: bool,
}

/// Background sync of one data folder.
#[derive(Debug, Clone)]
pub struct BackgroundSync {
    data_dir: PathBuf,
    launcher: Arc<dyn Launcher>,
}

impl BackgroundSync {
    /// Returns the one with the user's real login entry; `None` unless `data_dir` is their default
    /// data folder. A program that macOS runs from a temporary path has none either.
    pub fn of_user(data_dir: &Path) -> Option<Self> {
        if DataLocation::of(data_dir).kind != DataFolderKind::UserDefault {
            return None;
        }
        Some(Self::new(data_dir, Arc::new(launcher::SystemLauncher::new()?)))
    }

    /// Creates one that leaves the login entry and the process to `launcher`.
    pub fn new(data_dir: &Path, launcher: Arc<dyn Launcher>) -> Self {
        Self { data_dir: data_dir.to_owned(), launcher }
    }

    fn read(&self, name: &str) -> Option<String> {
        fs::read_to_string(self.data_dir.join(name)).ok()
    }

    fn write(&self, name: &str, text: &str) -> io::Result<()> {
        fs::create_dir_all(&self.data_dir)?;
        output_files::write_file(&self.data_dir.join(name), text.as_bytes())
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        match fs::remove_file(self.data_dir.join(name)) {
            Err(err) if err.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }

    fn has_consent(&self) -> bool {
        self.read(CONSENT_FILE).is_some_and(|it| it.parse::<u64>().is_ok())
    }

    fn is_registered(&self) -> bool {
        self.read(PROGRAM_FILE).is_some_and(|it| Path::new(&it) == self.program())
    }

    /// Returns the path of the running program.
    pub fn program(&self) -> &Path {
        self.launcher.program()
    }

    /// Reads the state. A login entry that the user or their company has removed or disabled counts
    /// as off.
    pub fn state(&self) -> BackgroundState {
        if MachineSettings::current().forbids_background {
            BackgroundState::Forbidden
        } else if self.read(CONSENT_FILE).is_none() {
            BackgroundState::Unasked
        } else if !self.has_consent() || self.is_registered() && !self.launcher.has_login_entry() {
            BackgroundState::Off
        } else if self.read(LASTING_FILE).is_none() {
            BackgroundState::Limited
        } else {
            BackgroundState::On
        }
    }

    /// Like [`Self::state`], for a process that doesn't [resume](Self::resume) it: a consent without
    /// a duty counts as off.
    pub fn state_in_effect(&self) -> BackgroundState {
        let state = self.state();
        if state.is_on() && self.duty() != Duty::Serve { BackgroundState::Off } else { state }
    }

    /// Stores the user's answer, and starts or ends background sync.
    ///
    /// # Errors
    ///
    /// The system or the settings file refuses the login entry or the process. Background sync is
    /// off then.
    pub fn set_consent(&self, consent: Consent, now: Timestamp) -> io::Result<()> {
        if consent == Consent::Declined {
            self.write(CONSENT_FILE, DECLINED)?;
            return self.retire();
        }
        if MachineSettings::current().forbids_background {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        let started = self
            .write(LASTING_FILE, "")
            .and_then(|()| self.write(CONSENT_FILE, &now.0.to_string()))
            .and_then(|()| self.start());
        if started.is_err() {
            self.set_consent(Consent::Declined, now)?;
        }
        started
    }

    fn start(&self) -> io::Result<()> {
        if !self.is_registered() || !self.launcher.has_login_entry() {
            self.launcher.add_login_entry()?;
            self.write(PROGRAM_FILE, &self.program().to_string_lossy())?;
        }
        self.start_process()
    }

    /// Starts background sync again if it is on. The errors are those of [`Self::set_consent`], but
    /// the consent stays.
    pub fn resume(&self, now: Timestamp) -> io::Result<()> {
        match self.state() {
            BackgroundState::On | BackgroundState::Limited => self.start(),
            BackgroundState::Off => self.set_consent(Consent::Declined, now),
            BackgroundState::Unavailable
            | BackgroundState::Forbidden
            | BackgroundState::Unasked => Ok(()),
        }
    }

    /// Reads the fault that an earlier process has stored.
    pub fn fault(&self) -> Option<SyncFault> {
        serde_json::from_str(&self.read(FAULT_FILE)?).ok()
    }

    /// Stores `fault` for the next login; `None` once the process syncs again.
    pub fn set_fault(&self, fault: Option<SyncFault>) -> io::Result<()> {
        match fault {
            Some(fault) => self.write(FAULT_FILE, &to_json(&fault)),
            None => self.remove(FAULT_FILE),
        }
    }

    /// Starts the process, unless it runs.
    pub fn start_process(&self) -> io::Result<()> {
        if self.is_running()? { Ok(()) } else { self.launcher.start_process() }
    }

    /// Returns whether the process runs.
    pub fn is_running(&self) -> io::Result<bool> {
        Ok(self.lock_process()?.is_none())
    }

    /// Opens the window, at `workspace` and `review` if they are given.
    pub fn open_window(
        &self,
        workspace: Option<WorkspaceId>,
        review: Option<ReviewId>,
    ) -> io::Result<()> {
        let workspace = workspace.map(|it| it.to_string());
        let review = review.map(|it| it.to_string());
        let mut arguments = Vec::new();
        if let Some(workspace) = &workspace {
            arguments.extend(["--org", workspace]);
        }
        if let Some(review) = &review {
            arguments.extend(["--review", review]);
        }
        launcher::start_detached(self.program(), &arguments)
    }

    /// Takes the lock of the one background process; `None` if another one has it.
    pub fn lock_process(&self) -> io::Result<Option<FileLock>> {
        FileLock::try_take(&self.data_dir.join(LOCK_FILE)).map_err(io::Error::other)
    }

    /// Returns the next step of the process.
    pub fn duty(&self) -> Duty {
        let settings = MachineSettings::read();
        let is_damaged = matches!(settings.file, SettingsFile::Damaged { .. });
        if !self.has_consent() || settings.forbids_background && !is_damaged {
            Duty::Retire
        } else if !self.is_registered() || !self.launcher.has_login_entry() {
            Duty::Yield
        } else if is_damaged {
            Duty::Pause
        } else {
            Duty::Serve
        }
    }

    /// Removes the login entry, which also ends the process. The consent stays for the next use of
    /// the window.
    pub fn retire(&self) -> io::Result<()> {
        // This file goes first: without the entry, it would mean that the user has removed that.
        self.remove(PROGRAM_FILE)?;
        self.launcher.remove_login_entry()
    }
}
