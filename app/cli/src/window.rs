//! The window, as far as the command line needs it. The program supplies it, so the two don't
//! depend on each other.

use std::path::{Path, PathBuf};

use muster_base::ids::{ReviewId, WorkspaceId};
use muster_core::{
    import::open_file::OpenedFile,
    text::{advice::Advice, i18n::Locale},
};
use muster_demo::DemoWindow;
use muster_sync::node::command::NodeOptions;

use crate::{
    arguments::global::{GlobalOptions, NetworkNeed},
    output::{failure::Failure, quote_for_shell},
};

/// The window of the program.
pub trait Window {
    /// Opens the window. Returns when it is closed.
    fn open(&self, node: NodeOptions, start: WindowStart) -> Result<(), WindowFailure>;

    /// Returns the language of the window on `data_dir`, which notifications share.
    fn locale(&self, data_dir: &Path) -> Locale;

    /// Returns the keyboard shortcuts that work on every page, with their effects, for the manual
    /// page.
    fn shortcuts(&self) -> Vec<(String, &'static str)>;

    /// Returns the common scripts, such as Thai, for which the window finds no font on this
    /// computer.
    fn missing_scripts(&self) -> Vec<&'static str>;
}

/// The things that the window begins with.
#[derive(Debug, Default)]
pub struct WindowStart {
    pub file: Option<PathBuf>,
    /// The organisation to show, and its review.
    pub site: Option<(WorkspaceId, Option<ReviewId>)>,
    pub demo: Option<DemoWindow>,
}

/// Reason why the window didn't open.
#[derive(Debug)]
pub enum WindowFailure {
    /// There is no display. The command line can do the same work.
    NoDisplay(Advice),
    /// The data directory can't be opened.
    Data(Advice),
}

/// Opens the window. Without a display, the error names the command that handles `file`.
pub(super) fn open_window(
    window: &dyn Window,
    globals: &GlobalOptions,
    file: Option<&Path>,
) -> Result<(), Failure> {
    let node = globals.node_options(NetworkNeed::Network)?;
    // A click on a notification gives ids. Names can't be looked up before the window has opened
    // the data.
    let workspace = globals.workspace.as_deref().and_then(|it| it.parse().ok());
    let review = globals.review.as_deref().and_then(|it| it.parse().ok());
    let site = workspace.map(|it| (it, review));
    let start = WindowStart { file: file.map(Path::to_owned), site, demo: None };
    window.open(node, start).map_err(|failure| {
        Failure::Failed(match (failure, file) {
            (WindowFailure::NoDisplay(advice), Some(file)) => {
                Advice::new(advice.headline, format!("Without a window: `{}`", file_command(file)))
            }
            (WindowFailure::NoDisplay(advice) | WindowFailure::Data(advice), _) => advice,
        })
    })
}

/// Returns the command that handles `file` on the command line, for the error message if there is
/// no display.
fn file_command(file: &Path) -> String {
    let path = quote_for_shell(file);
    if OpenedFile::recognise(file) == OpenedFile::Other {
        format!("muster framework import {path}")
    } else {
        format!("muster import {path}")
    }
}
