//! Sync in the background: the user's consent, the login entry, and the process
//! `muster serve --background`.
//!
//! All state is in files of the data folder, so that the window, commands, the installer and that
//! process agree on it.
//!
//! **Invariant:** there is a login entry only with consent, and only until the process finds that
//! its duty has ended.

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
    time::Duration,
};

use muster_base::{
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

/// Time for which Muster syncs after the window was last open.
pub const PERIOD: Duration = Duration::from_hours(30 * 24);
/// Longest time for which an open review keeps it syncing after that.
const LONGEST_PERIOD: Duration = Duration::from_hours(90 * 24);
/// File with the time in milliseconds until which open reviews need sync. The process reads it
/// before it has any key.
const NEEDED_FILE: &str = "background.needed";
/// File with [`DECLINED`], or with the time of the last use in milliseconds. It is missing until
/// the user is asked.
const CONSENT_FILE: &str = "background";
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
    On,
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

    fn last_use(&self) -> Option<Timestamp> {
        self.read(CONSENT_FILE)?.parse().ok().map(Timestamp)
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
        } else if self.last_use().is_none()
            || self.is_registered() && !self.launcher.has_login_entry()
        {
            BackgroundState::Off
        } else {
            BackgroundState::On
        }
    }

    /// Like [`Self::state`], for a process that doesn't [renew](Self::renew) it: a consent without
    /// a duty counts as off.
    pub fn state_at(&self, now: Timestamp) -> BackgroundState {
        match self.state() {
            BackgroundState::On if self.duty(now) != Duty::Serve => BackgroundState::Off,
            state @ (BackgroundState::Unavailable
            | BackgroundState::Forbidden
            | BackgroundState::Unasked
            | BackgroundState::Off
            | BackgroundState::On) => state,
        }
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
        let started = self.start(now);
        if started.is_err() {
            self.set_consent(Consent::Declined, now)?;
        }
        started
    }

    fn start(&self, now: Timestamp) -> io::Result<()> {
        self.write(CONSENT_FILE, &now.0.to_string())?;
        if !self.is_registered() || !self.launcher.has_login_entry() {
            self.launcher.add_login_entry()?;
            self.write(PROGRAM_FILE, &self.program().to_string_lossy())?;
        }
        self.start_process()
    }

    /// Notes a use of the window, and starts background sync again if it is on. The errors are
    /// those of [`Self::set_consent`], but the consent stays.
    pub fn renew(&self, now: Timestamp) -> io::Result<()> {
        match self.state() {
            BackgroundState::On => self.start(now),
            BackgroundState::Off => self.set_consent(Consent::Declined, now),
            BackgroundState::Unavailable
            | BackgroundState::Forbidden
            | BackgroundState::Unasked => Ok(()),
        }
    }

    /// Notes the time until which open reviews need sync; `None` if none does.
    pub fn set_needed_until(&self, end: Option<Timestamp>) -> io::Result<()> {
        if self.needed_until() == end {
            return Ok(());
        }
        self.write(NEEDED_FILE, &end.map_or_default(|it| it.0.to_string()))
    }

    fn needed_until(&self) -> Option<Timestamp> {
        self.read(NEEDED_FILE)?.parse().ok().map(Timestamp)
    }

    /// Starts the process, unless it runs.
    pub fn start_process(&self) -> io::Result<()> {
        if self.is_running()? { Ok(()) } else { self.launcher.start_process() }
    }

    /// Returns whether the process runs.
    pub fn is_running(&self) -> io::Result<bool> {
        Ok(self.lock_process()?.is_none())
    }

    /// Opens the window at `workspace`, and at `review` if one is given.
    pub fn open_window(&self, workspace: WorkspaceId, review: Option<ReviewId>) -> io::Result<()> {
        let workspace = workspace.to_string();
        let review = review.map(|it| it.to_string());
        let mut arguments = vec!["--org", &workspace];
        if let Some(review) = &review {
            arguments.extend(["--review", review]);
        }
        launcher::start_detached(self.program(), &arguments)
    }

    /// Takes the lock of the one background process; `None` if another one has it.
    pub fn lock_process(&self) -> io::Result<Option<FileLock>> {
        FileLock::try_take(&self.data_dir.join(LOCK_FILE)).map_err(io::Error::other)
    }

    /// Returns the next step of the process. A clock that was set back doesn't prolong the duty
    /// without end.
    pub fn duty(&self, now: Timestamp) -> Duty {
        let age = self.last_use().map(|it| Duration::from_millis(it.0.abs_diff(now.0)));
        let is_needed = self.needed_until().is_some_and(|it| now < it);
        let period = if is_needed { LONGEST_PERIOD } else { PERIOD };
        let settings = MachineSettings::read();
        let is_damaged = matches!(settings.file, SettingsFile::Damaged { .. });
        if age.is_none_or(|it| it >= period) || settings.forbids_background && !is_damaged {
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
        match fs::remove_file(self.data_dir.join(PROGRAM_FILE)) {
            Err(err) if err.kind() != io::ErrorKind::NotFound => Err(err),
            Ok(()) | Err(_) => self.launcher.remove_login_entry(),
        }
    }
}
