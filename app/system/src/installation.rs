//! Files beside the program: the marker of portable mode with its data directory, and the licences
//! of third-party code.
//!
//! In portable mode, the program keeps all data beside itself, for example on a USB stick, and
//! leaves none on the machine.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

/// Id of the macOS bundle that this program is built for.
#[cfg(any(windows, target_os = "macos"))]
pub(crate) const BUNDLE_ID: Option<&str> = option_env!("MUSTER_BUNDLE_ID");
/// File beside the program that switches portable mode on.
const PORTABLE_MARKER: &str = "muster-portable.txt";
/// Data directory beside the program in portable mode.
const PORTABLE_DATA: &str = "muster-data";
/// Environment variable that marks the restarted process, so that it doesn't restart again.
const RESTARTED: &str = "MUSTER_PORTABLE";
/// Variables for the folders of temporary files and of caches, such as those of graphics drivers.
const TEMPORARY_FOLDERS: [&str; 4] = ["TMPDIR", "TMP", "TEMP", "XDG_CACHE_HOME"];
/// Paths of the file with third-party licences, relative to the folder of the program: portable,
/// Linux, macOS.
const LICENCE_FILES: [&str; 3] =
    ["LICENCES.txt", "../share/muster/LICENCES.txt", "../Resources/LICENCES.txt"];

/// Returns the data directory beside the program, if the program is in portable mode.
pub fn portable_data_dir() -> Option<PathBuf> {
    portable_data_in(&program_folder()?)
}

fn portable_data_in(folder: &Path) -> Option<PathBuf> {
    folder.join(PORTABLE_MARKER).is_file().then(|| folder.join(PORTABLE_DATA))
}

/// Returns the folder of the program, if the program is in portable mode.
pub fn portable_folder() -> Option<PathBuf> {
    program_folder().filter(|it| portable_data_in(it).is_some())
}

/// Returns the licences of third-party code. Only packages contain them.
pub fn read_licences() -> Option<String> {
    let folder = program_folder()?;
    LICENCE_FILES.iter().find_map(|it| fs::read_to_string(folder.join(it)).ok())
}

fn program_folder() -> Option<PathBuf> {
    env::current_exe().ok()?.parent().map(Path::to_owned)
}

/// Starts the program again in portable mode, with temporary files and caches in the data
/// directory. Returns its exit code, or `None` if no restart is needed or possible.
pub fn restart_if_portable() -> Option<ExitCode> {
    let data_dir = portable_data_dir()?;
    if env::var_os(RESTARTED).is_some() {
        return None;
    }
    let temporary = data_dir.join("tmp");
    // This fails on a write-protected stick. Work that needs a temporary file then fails too,
    // instead of using the machine.
    if let Err(err) = fs::create_dir_all(&temporary) {
        tracing::info!(%err, "there is no folder for temporary files");
    }
    let restarted = env::current_exe().and_then(|program| {
        let mut command = Command::new(program);
        command.args(env::args_os().skip(1)).env(RESTARTED, "1");
        command.envs(TEMPORARY_FOLDERS.map(|name| (name, &temporary)));
        run_instead(&mut command)
    });
    restarted.inspect_err(|err| tracing::info!(%err, "temporary files stay outside")).ok()
}

/// Replaces this process by `command`. Returns only if that fails.
#[cfg(unix)]
fn run_instead(command: &mut Command) -> io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(command))
}

/// Runs `command` and returns its exit code.
#[cfg(not(unix))]
fn run_instead(command: &mut Command) -> io::Result<ExitCode> {
    let code = command.status()?.code().unwrap_or(1);
    Ok(ExitCode::from(u8::try_from(code).unwrap_or(1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_marker_switches_portable_mode_on() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(portable_data_in(folder.path()), None);
        fs::write(folder.path().join(PORTABLE_MARKER), "").unwrap();
        assert_eq!(portable_data_in(folder.path()), Some(folder.path().join("muster-data")));
    }
}
