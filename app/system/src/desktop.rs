//! The computer and its desktop: its name, and the programs that open a file or show it in its folder.

use std::{
    io,
    path::Path,
    process::{Command, Stdio},
};

/// Returns the name of this computer, if it has one.
pub fn computer_name() -> Option<String> {
    let from_file = || std::fs::read_to_string("/etc/hostname").ok();
    let from_env = |name: &str| std::env::var(name).ok();
    let name = from_env("HOSTNAME").or_else(|| from_env("COMPUTERNAME")).or_else(from_file)?;
    let name: String = name.trim().chars().take(60).collect();
    (!name.is_empty()).then_some(name)
}

/// Opens the file at `path` with the program that the desktop uses for it. May wait until that program ends.
pub fn open_file(path: &Path) -> io::Result<()> {
    run_command(open_command().arg(path))
}

/// Shows the file at `path` in the file manager, or opens its folder if files can't be selected there.
pub fn show_in_folder(path: &Path) -> io::Result<()> {
    let folder = path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    select_file(path).or_else(|_not_supported| run_command(open_command().arg(folder)))
}

#[cfg(target_os = "linux")]
fn select_file(path: &Path) -> io::Result<()> {
    crate::portal::select_file(path).map_err(io::Error::other)
}

#[cfg(target_os = "macos")]
fn select_file(path: &Path) -> io::Result<()> {
    run_command(open_command().arg("-R").arg(path))
}

#[cfg(windows)]
fn select_file(path: &Path) -> io::Result<()> {
    run_command(open_command().arg("/select,").arg(path))
}

#[cfg(not(any(target_os = "linux", target_os = "macos", windows)))]
fn select_file(_path: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Returns whether the desktop can show a file dialog.
#[cfg(target_os = "linux")]
pub fn has_file_dialog() -> bool {
    crate::portal::has_file_dialog()
}

/// Returns whether the desktop can show a file dialog.
#[cfg(not(target_os = "linux"))]
pub fn has_file_dialog() -> bool {
    true
}

/// Returns the system's command for opening files.
fn open_command() -> Command {
    let name = if cfg!(target_os = "macos") {
        "open"
    } else if cfg!(windows) {
        "explorer"
    } else {
        "xdg-open"
    };
    let mut command = Command::new(name);
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command
}

fn run_command(command: &mut Command) -> io::Result<()> {
    let status = command.status()?;
    // The Windows Explorer returns a failure even after success.
    if status.success() || cfg!(windows) {
        Ok(())
    } else {
        Err(io::Error::other(format!("{status}")))
    }
}
