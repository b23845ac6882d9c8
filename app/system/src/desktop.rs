//! The computer and its desktop: its name and language, and the programs that open a file or show
//! it in its folder.

use std::{
    ffi::OsString,
    io,
    path::Path,
    process::{Command, Stdio},
};

/// Returns the name of this computer, if it has one.
pub fn computer_name() -> Option<String> {
    let name = gethostname::gethostname().into_string().ok()?;
    // A Mac calls itself `name.local`.
    let name: String = name.trim().trim_end_matches(".local").chars().take(60).collect();
    (!name.is_empty()).then_some(name)
}

/// Returns the user's language, such as `de-AT`, on systems that don't put it into the environment.
pub fn language() -> Option<String> {
    #[cfg(any(windows, target_os = "macos"))]
    return sys_locale::get_locale();
    #[cfg(not(any(windows, target_os = "macos")))]
    None
}

/// Opens the file at `path` with the program that the desktop uses for it. May wait until that
/// program ends.
pub fn open_file(path: &Path) -> io::Result<()> {
    run_command(with_path(&mut open_command(), "", path)?)
}

/// Opens a `mailto:` link in the user's mail program. May wait until that program ends.
pub fn open_mail_link(link: &str) -> io::Result<()> {
    // Explorer splits its argument at `=`.
    if cfg!(windows) {
        return run_command(Command::new("rundll32").args(["url.dll,FileProtocolHandler", link]));
    }
    run_command(open_command().arg(link))
}

/// Shows the file at `path` in the file manager, or opens its folder if files can't be selected
/// there.
pub fn show_in_folder(path: &Path) -> io::Result<()> {
    let folder = path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    select_file(path).or_else(|_not_supported| open_file(folder))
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
    run_command(with_path(&mut open_command(), "/select,", path)?)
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

/// Adds `path` to `command` as an absolute path, so that it can't be taken for an option. `prefix`
/// stands before it.
fn with_path<'a>(
    command: &'a mut Command,
    prefix: &str,
    path: &Path,
) -> io::Result<&'a mut Command> {
    let mut argument = OsString::from(prefix);
    let path = std::path::absolute(path)?;
    // Explorer splits at commas outside quotes, and Rust only quotes for spaces. A path can't
    // contain a quote there.
    #[cfg(windows)]
    {
        argument.extend(["\"".as_ref(), path.as_os_str(), "\"".as_ref()]);
        Ok(std::os::windows::process::CommandExt::raw_arg(command, argument))
    }
    #[cfg(not(windows))]
    {
        argument.push(path);
        Ok(command.arg(argument))
    }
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
