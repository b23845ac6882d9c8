//! The system's part in background sync: the login entry, and the start of processes.

use std::{
    env,
    fmt::Debug,
    io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
};

#[cfg(any(windows, target_os = "macos"))]
use super::login_entry::LoginEntry;
#[cfg(not(any(windows, target_os = "macos")))]
use super::xdg_autostart::LoginEntry;

/// Arguments of the background process. The Windows launcher and installer know them too.
pub(super) const ARGUMENTS: [&str; 2] = ["serve", "--background"];

/// The system's part in background sync. Tests bring their own.
pub trait Launcher: Debug + Send + Sync {
    /// Returns the path of the running program.
    fn program(&self) -> &Path;
    /// Returns whether the login entry exists and is enabled.
    fn has_login_entry(&self) -> bool;
    /// Writes the login entry, in place of an earlier one.
    fn add_login_entry(&self) -> io::Result<()>;
    /// Removes the login entry, if there is one.
    fn remove_login_entry(&self) -> io::Result<()>;
    /// Starts the background process, which outlives this one.
    fn start_process(&self) -> io::Result<()>;
}

#[derive(Debug)]
pub(super) struct SystemLauncher {
    program: PathBuf,
    entry: LoginEntry,
}

impl SystemLauncher {
    /// Returns `None` if the program's path can't be written into a login entry, or won't last.
    pub(super) fn new() -> Option<Self> {
        let program = env::current_exe().ok()?;
        if is_temporary(&program) {
            // The entry would start nothing after a restart, and would replace that of an
            // installed copy.
            return None;
        }
        let entry = LoginEntry::new(&program)?;
        Some(Self { program, entry })
    }
}

impl Launcher for SystemLauncher {
    fn program(&self) -> &Path {
        &self.program
    }

    fn has_login_entry(&self) -> bool {
        self.entry.is_enabled()
    }

    fn add_login_entry(&self) -> io::Result<()> {
        self.entry.add()
    }

    fn remove_login_entry(&self) -> io::Result<()> {
        self.entry.remove()
    }

    fn start_process(&self) -> io::Result<()> {
        start_detached(&self.program, &ARGUMENTS)
    }
}

/// Returns whether macOS runs `program` from Muster's disk image, or from the random folder that it
/// uses for a download that hasn't been moved yet.
fn is_temporary(program: &Path) -> bool {
    // `app/packaging/macos-package.sh` names the volume. macOS adds a number if that name is taken.
    let path = program.to_string_lossy();
    path.starts_with("/Volumes/Muster") || path.contains("/AppTranslocation/")
}

/// Starts Muster in a process that outlives this one.
pub(super) fn start_detached(program: &Path, arguments: &[&str]) -> io::Result<()> {
    let mut command = Command::new(program);
    command.args(arguments).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    // It must keep no folder in use, and have only the secrets that it would have after a login.
    command.current_dir(env::temp_dir()).env_remove("MUSTER_PASSPHRASE_FILE");
    // Closing the terminal must not end it.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    #[cfg(windows)]
    {
        const CREATE_NO_WINDOW: u32 = 0x0800_0000;
        std::os::windows::process::CommandExt::creation_flags(&mut command, CREATE_NO_WINDOW);
    }
    let mut process = command.spawn()?;
    thread::Builder::new().name("child process".to_owned()).spawn(move || process.wait()).map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_installed_program_gets_a_login_entry_on_macos() {
        let is_temporary_in = |folder: &str| {
            is_temporary(Path::new(&format!("{folder}/Muster.app/Contents/MacOS/muster")))
        };
        assert!(is_temporary_in("/Volumes/Muster"));
        assert!(is_temporary_in("/Volumes/Muster 1"));
        assert!(is_temporary_in("/private/var/folders/k2/x7/T/AppTranslocation/5F0C-41D2/d"));
        assert!(!is_temporary_in("/Applications"));
        assert!(!is_temporary_in("/Volumes/Second disk/Applications"));
    }
}
