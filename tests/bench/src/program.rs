//! Measures the built program: a command, and the window on an X display.

use std::{
    io::{BufRead as _, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
    sync::mpsc::{Receiver, channel},
    time::{Duration, Instant},
};

use crate::{
    data::{copy, output_of},
    figures::{Figures, figures, millis_since, peak_memory},
};

/// A built program. It runs without access to the user's keychain.
#[derive(Clone, Copy)]
pub enum Release {
    Previous,
    Current,
}

impl Release {
    pub fn offline(self, data_dir: &Path) -> Command {
        let mut command = self.command(data_dir);
        command.arg("--offline");
        command
    }

    /// Returns it with a network that stays on this machine.
    pub fn online(self, data_dir: &Path) -> Command {
        let mut command = self.command(data_dir);
        command.args(["--bind", "127.0.0.1"]).env("MUSTER_NO_PUBLIC_RELAYS", "1");
        command
    }

    fn command(self, data_dir: &Path) -> Command {
        let variable = match self {
            Self::Previous => "MUSTER_PREVIOUS",
            Self::Current => "MUSTER_PROGRAM",
        };
        let path = std::env::var_os(variable).expect("tests/bench/run.sh names the programs");
        let mut command = Command::new(path);
        command.arg("--data-dir").arg(data_dir);
        command
            .env("DBUS_SESSION_BUS_ADDRESS", "unix:path=/dev/null")
            .env_remove("WAYLAND_DISPLAY");
        command
    }
}

pub fn command(data_dir: &Path, args: &[&str]) -> Figures {
    let start = Instant::now();
    output_of(Release::Current.offline(data_dir).args(args));
    figures([("command", millis_since(start))])
}

/// Measures the time until the first frame after a workspace was opened.
pub fn first_frame(data_dir: &Path) -> Figures {
    let data_dir = copy(data_dir);
    let start = Instant::now();
    let window = Window::open(data_dir.path());
    window.wait_until_usable();
    figures([("frame", millis_since(start))])
}

pub fn empty_window_memory() -> f64 {
    let data_dir = tempfile::tempdir().unwrap();
    let window = Window::open(data_dir.path());
    window.wait_until_drawn();
    peak_memory(window.process.id())
}

/// Visits the pages of the review, and measures the memory above that of the `empty` window.
pub fn window_memory(data_dir: &Path, empty: f64) -> Figures {
    let data_dir = copy(data_dir);
    let window = Window::open(data_dir.path());
    window.wait_until_usable();
    let xdotool = |args: &str| output_of(Command::new("xdotool").args(args.split(' ')));
    xdotool("search --sync --onlyvisible --name ^Muster$ windowfocus --sync");
    window.wait_until_drawn();
    for page in 1..=5 {
        xdotool(&format!("key alt+{page}"));
        window.wait_until_drawn();
    }
    figures([("window memory", peak_memory(window.process.id()) - empty)])
}

struct Window {
    process: Child,
    /// Its diagnostic output, with a line for each frame.
    lines: Receiver<String>,
}

impl Window {
    fn open(data_dir: &Path) -> Self {
        let mut command = Release::Current.offline(data_dir);
        command.arg("--verbose").env("MUSTER_COUNT_FRAMES", "1").stderr(Stdio::piped());
        let mut process = command.spawn().unwrap();
        let output = BufReader::new(process.stderr.take().unwrap());
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            output.lines().map_while(Result::ok).try_for_each(|it| sender.send(it))
        });
        Self { process, lines }
    }

    fn wait_for(&self, is_wanted: impl Fn(&str) -> bool) {
        while !is_wanted(
            &self.lines.recv_timeout(Duration::from_secs(120)).expect("the window runs"),
        ) {}
    }

    fn wait_until_usable(&self) {
        self.wait_for(|it| it.contains("a workspace was opened"));
        self.wait_for(|it| it.starts_with("frame "));
    }

    /// Waits for a frame, and then until no more follow.
    fn wait_until_drawn(&self) {
        self.wait_for(|it| it.starts_with("frame "));
        while self.lines.recv_timeout(Duration::from_millis(300)).is_ok() {}
    }
}

impl Drop for Window {
    fn drop(&mut self) {
        self.process.kill().and_then(|()| self.process.wait()).unwrap();
    }
}
