//! The program `muster`: the command line, which opens the window if it is given no command.

use std::{path::Path, process::ExitCode};

use muster_cli::{Window, WindowFailure, WindowStart};
use muster_core::text::i18n::Locale;
use muster_sync::node::command::NodeOptions;
use muster_system::background::BackgroundSync;
use muster_window::{WindowError, WindowOptions, command::WindowCommand, fonts};

struct DesktopWindow;

impl Window for DesktopWindow {
    fn open(&self, node: NodeOptions, start: WindowStart) -> Result<(), WindowFailure> {
        let WindowStart { file, site, demo } = start;
        // For measurements: prints a line for each drawn frame.
        let count_frames = std::env::var_os("MUSTER_COUNT_FRAMES").is_some();
        // `--offline` and `--bind` wouldn't hold for the background process.
        let is_ordinary = demo.is_none() && node.mode.is_none();
        let background = if is_ordinary { BackgroundSync::of_user(&node.data_dir) } else { None };
        let options = WindowOptions { node, file, site, demo, background, count_frames };
        muster_window::open_window(&options).map_err(|err| match err {
            WindowError::NoDisplay(_) => WindowFailure::NoDisplay(err.advice()),
            WindowError::Node(_) => WindowFailure::Data(err.advice()),
        })
    }

    fn locale(&self, data_dir: &Path) -> Locale {
        muster_window::read_locale(data_dir)
    }

    fn shortcuts(&self) -> Vec<(String, &'static str)> {
        let labels = WindowCommand::all().into_iter().map(WindowCommand::label);
        labels.filter_map(|it| Some((it.keys?.text(), it.title))).collect()
    }

    fn missing_scripts(&self) -> Vec<&'static str> {
        fonts::find_missing_scripts()
    }
}

fn main() -> ExitCode {
    if muster_pdf::is_typesetter() {
        return muster_pdf::main();
    }
    muster_system::decrypted_copies::remove_abandoned();
    muster_cli::main(std::env::args_os(), &DesktopWindow)
}
