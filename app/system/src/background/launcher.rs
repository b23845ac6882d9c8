//! The login entry and the start of the background process: XDG autostart, the user's `Run` key, or a launch agent.

use std::{
    env,
    fmt::Debug,
    io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
};

use auto_launch::{
    AutoLaunch, AutoLaunchBuilder, LinuxLaunchMode, MacOSLaunchMode, WindowsEnableMode,
};

/// Arguments of the background process. The Windows launcher and installer know them too.
const ARGUMENTS: [&str; 2] = ["serve", "--background"];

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
    entry: AutoLaunch,
}

impl SystemLauncher {
    /// Returns `None` if the program's path can't be written into a login entry.
    pub(super) fn new() -> Option<Self> {
        let program = env::current_exe().ok()?;
        // On Windows, the program itself would open a console.
        let without_console = program.with_file_name("muster-launcher.exe");
        let started =
            if cfg!(windows) && without_console.exists() { &without_console } else { &program };
        let entry = AutoLaunchBuilder::new()
            .set_app_name("Muster")
            .set_app_path(&quote(started.to_str()?))
            .set_args(&ARGUMENTS)
            .set_linux_launch_mode(LinuxLaunchMode::XdgAutostart)
            .set_macos_launch_mode(MacOSLaunchMode::LaunchAgent)
            .set_windows_enable_mode(WindowsEnableMode::CurrentUser)
            .build()
            .ok()?;
        Some(Self { program, entry })
    }
}

/// Quotes a path for the login entry, into which the library writes it unchanged.
///
/// Source for Linux: Desktop Entry Specification, “The Exec key”.
fn quote(path: &str) -> String {
    if cfg!(target_os = "macos") {
        return path.to_owned();
    }
    if cfg!(windows) {
        return format!("\"{path}\"");
    }
    let mut escaped = path.replace('\\', r"\\\\").replace('%', "%%").replace('\n', r"\n");
    for reserved in ['"', '`', '$'] {
        escaped = escaped.replace(reserved, &format!(r"\\{reserved}"));
    }
    format!("\"{escaped}\"")
}

/// Returns whether a Linux desktop has disabled the login entry. It marks the file, which the library doesn't read.
fn is_hidden_by_desktop() -> bool {
    let entry = env::home_dir().unwrap_or_default().join(".config/autostart/Muster.desktop");
    let text = std::fs::read_to_string(entry).unwrap_or_default();
    text.lines().any(|it| matches!(it, "Hidden=true" | "X-GNOME-Autostart-enabled=false"))
}

impl Launcher for SystemLauncher {
    fn program(&self) -> &Path {
        &self.program
    }

    fn has_login_entry(&self) -> bool {
        self.entry.is_enabled().unwrap_or(false) && !is_hidden_by_desktop()
    }

    fn add_login_entry(&self) -> io::Result<()> {
        self.entry.enable().map_err(io::Error::other)
    }

    fn remove_login_entry(&self) -> io::Result<()> {
        self.entry.disable().map_err(io::Error::other)
    }

    fn start_process(&self) -> io::Result<()> {
        let mut command = Command::new(&self.program);
        command.args(ARGUMENTS).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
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
        thread::Builder::new()
            .name("background sync".to_owned())
            .spawn(move || process.wait())
            .map(drop)
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    #[test]
    fn spaces_and_reserved_characters_are_quoted() {
        assert_eq!(super::quote("/my apps/5%/$x/muster"), r#""/my apps/5%%/\\$x/muster""#);
    }
}
