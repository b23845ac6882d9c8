//! Opens the window from the command line, and lists its keyboard shortcuts for the manual page. No other file of the
//! command line uses the `window` module.

use std::path::{Path, PathBuf};

use super::{Failure, GlobalOptions, NetworkNeed, files::quote_for_shell};
use crate::{
    text::{advice::Advice, screen::Screen},
    window::{self, WindowError, WindowOptions, command::WindowCommand},
};

/// Opens the window on `page` or the last shown page, with `file` if there is one. Returns when the window is closed.
pub(super) fn open_window(
    globals: &GlobalOptions,
    page: Option<Screen>,
    file: Option<PathBuf>,
) -> Result<(), Failure> {
    // For measurements: prints a line for each drawn frame.
    let count_frames = std::env::var_os("MUSTER_COUNT_FRAMES").is_some();
    let node = globals.node_options(NetworkNeed::Network)?;
    let start = WindowOptions { node, page, file, count_frames };
    window::open_window(&start).map_err(|err| {
        let advice = err.advice();
        Failure::Failed(match (err, &start.file) {
            (WindowError::NoDisplay(_), Some(file)) => {
                Advice::new(advice.headline, format!("Without a window: `{}`", file_command(file)))
            }
            (WindowError::NoDisplay(_) | WindowError::Node(_), _) => advice,
        })
    })
}

/// Returns the command that handles `file` on the command line, for the error message if there is no display.
fn file_command(file: &Path) -> String {
    let extension = file.extension().map(|it| it.to_string_lossy().to_lowercase());
    let path = quote_for_shell(file);
    match extension.as_deref() {
        Some("ticket" | "txt") => format!("muster join {path} --me NAME"),
        Some("bundle") => format!("muster bundle import {path}"),
        Some("request") => format!("muster members accept {path}"),
        Some("card") => format!("muster sites import {path}"),
        Some(_) | None => format!("muster framework import {path}"),
    }
}

/// Returns the keyboard shortcuts that work on every page, with their effects.
pub(super) fn window_keys() -> Vec<(String, &'static str)> {
    let labels = WindowCommand::all().into_iter().map(WindowCommand::label);
    labels.filter_map(|it| Some((it.keys?.text(), it.title))).collect()
}
