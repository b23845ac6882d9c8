//! Opens the window: starts the node and the renderer, and returns a clear error if there is no
//! display.

pub mod answer;
pub mod app;
pub mod bridge;
pub mod collect;
pub mod command;
pub mod discuss;
pub mod files;
pub mod fonts;
pub mod home;
pub mod intake;
pub mod opened_files;
pub mod page;
pub mod plan;
pub mod result;
pub mod route;
pub mod setup;
pub mod shell;
pub mod state;
pub mod task;
pub mod theme;
pub mod widgets;

use std::{
    cell::Cell,
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
};

use muster_base::ids::{ReviewId, WorkspaceId};
use muster_core::text::{
    advice::{self, Advice},
    i18n::{self, Locale, SystemLocale, tr},
    labels::capitalize,
};
use muster_demo::{Colleagues, DemoWindow};
use muster_sync::{node::command::NodeOptions, store::FileLock};
use muster_system::{
    background::{BackgroundSync, turns::Turn},
    data_location::DataLocation,
    desktop, signals,
};

use self::{
    app::App,
    bridge::{BridgeError, NodeBridge, NodeThread},
    shell::demo,
    state::settings::WindowSettings,
};

/// Icon of the window. On Wayland the desktop takes it from the desktop entry.
const ICON: &[u8] = include_bytes!("../../../assets/desktop/muster-128.png");
/// Size of the window at the first start, and the height that title bar and task bar take beside
/// it.
const FIRST_SIZE: (f32, f32) = (1180.0, 780.0);
const BARS_HEIGHT: f32 = 80.0;
/// Name of the settings file in the data directory.
pub const SETTINGS_FILE: &str = "window.json";
/// Name of the file that a window locks while it is open on the data directory.
const LOCK_FILE: &str = "window.lock";
/// Name of the file that exists while a window is open. A file left from the last session means
/// that Muster crashed.
const OPEN_MARK_FILE: &str = "window.open";

/// The window could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum WindowError {
    /// There is no display, or no way to draw on it.
    #[error("no window can be opened here: {0}")]
    NoDisplay(String),
    /// The node did not start.
    #[error(transparent)]
    Node(#[from] BridgeError),
}

impl WindowError {
    /// Returns headline and remedy for the user.
    pub fn advice(&self) -> Advice {
        match self {
            Self::NoDisplay(_) => {
                Advice::new(capitalize(&self.to_string()), tr!("advice-window-command-line"))
            }
            Self::Node(BridgeError::Thread(_)) => {
                Advice::new(capitalize(&self.to_string()), tr!("advice-window-close-others"))
            }
            Self::Node(BridgeError::Node(err)) => advice::on_command(err),
        }
    }
}

/// Options for opening the window.
#[derive(Debug, Clone)]
pub struct WindowOptions {
    /// Options of the node.
    pub node: NodeOptions,
    /// File to open, such as a ticket.
    pub file: Option<PathBuf>,
    /// The organisation to show first, and its review.
    pub site: Option<(WorkspaceId, Option<ReviewId>)>,
    /// The window's part in `muster demo`, if it has one.
    pub demo: Option<DemoWindow>,
    /// Sync that goes on after the window closes, if the data folder has it.
    pub background: Option<BackgroundSync>,
    /// Whether the number of each drawn frame is printed to standard error.
    pub count_frames: bool,
}

/// Opens the window and returns when it was closed. If there is a file to open and another window
/// is already open, passes the file to that window and returns immediately.
pub fn open_window(options: &WindowOptions) -> Result<(), WindowError> {
    check_display()?;
    let egui_context: Arc<OnceLock<egui::Context>> = Arc::default();
    let wake = {
        let egui_context = Arc::clone(&egui_context);
        move || {
            if let Some(ctx) = egui_context.get() {
                ctx.request_repaint();
            }
        }
    };
    let lock = lock_data_dir(&options.node.data_dir);
    if let (Err(_), Some(file)) = (&lock, &options.file)
        && opened_files::hand_over(&options.node.data_dir, file)
    {
        return Ok(());
    }
    let _turn = options.node.network.then(|| Turn::for_foreground(&options.node.data_dir));
    let node = NodeThread::start(options.node.clone(), wake)?;
    let last_exit = match &lock {
        Ok(_) => mark_open(&options.node.data_dir),
        Err(_) => LastExit::Closed,
    };
    tracing::info!(after_crash = last_exit == LastExit::Crashed, "the window opens");
    let result = run_eframe(Box::new(node), options, lock.as_ref().err(), last_exit, &egui_context);
    // A window that never opened hasn't crashed.
    if lock.is_ok() && egui_context.get().is_none() {
        mark_closed(&options.node.data_dir);
    }
    result
}

/// Returns the language that a window on `data_dir` has.
pub fn read_locale(data_dir: &Path) -> Locale {
    let (settings, _problem) = WindowSettings::read(&data_dir.join(SETTINGS_FILE));
    SystemLocale::current().locale(settings.language)
}

/// The way in which the previous window on a data directory ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LastExit {
    /// It was closed, or there was none.
    Closed,
    /// It crashed: [`OPEN_MARK_FILE`] still exists.
    Crashed,
}

/// Marks the data directory as opened by a window, and returns how the last window ended.
fn mark_open(data_dir: &Path) -> LastExit {
    let mark = data_dir.join(OPEN_MARK_FILE);
    let last_exit = if mark.exists() { LastExit::Crashed } else { LastExit::Closed };
    if let Err(err) = std::fs::write(&mark, []) {
        tracing::debug!(%err, "a crash of this window will not be noticed");
    }
    last_exit
}

/// Removes the mark of [`mark_open`].
fn mark_closed(data_dir: &Path) {
    if let Err(err) = std::fs::remove_file(data_dir.join(OPEN_MARK_FILE)) {
        tracing::debug!(%err, "the next window will report a crash");
    }
}

/// Locks the data directory for this window. Without the lock the window is read-only; the error is
/// the reason.
fn lock_data_dir(data_dir: &Path) -> Result<FileLock, String> {
    if let Err(err) = std::fs::create_dir_all(data_dir) {
        let folder = data_dir.display();
        let why = advice::io_message(&err);
        return Err(format!("the folder {folder} can't be made: {why}"));
    }
    match FileLock::try_take(&data_dir.join(LOCK_FILE)) {
        Ok(Some(lock)) => Ok(lock),
        Ok(None) => Err("another Muster window is open on this data directory".to_owned()),
        Err(err) => {
            let cause = std::error::Error::source(&err)
                .map_or_else(|| err.to_string(), ToString::to_string);
            Err(format!("the data directory can't be written to: {cause}"))
        }
    }
}

/// Runs the window until it is closed. If `read_only` gives a reason, the window is read-only and
/// shows it.
fn run_eframe(
    bridge: Box<dyn NodeBridge>,
    options: &WindowOptions,
    read_only: Option<&String>,
    last_exit: LastExit,
    egui_context: &OnceLock<egui::Context>,
) -> Result<(), WindowError> {
    // `App` reads the file again and reports a problem with it.
    let (settings, _problem) = WindowSettings::read(&options.node.data_dir.join(SETTINGS_FILE));
    let bridge = Cell::new(Some(bridge));
    let create_window = |cc: &eframe::CreationContext<'_>| {
        let bridge = bridge.take().ok_or("the window has lost its display")?;
        let ctx = egui_context.get_or_init(|| cc.egui_ctx.clone()).clone();
        prepare_context(&ctx);
        // On Linux the desktop shows the dialogs, in a process of its own.
        if !cfg!(target_os = "linux") {
            files::set_dialog_owner(cc);
        }
        let window: Box<dyn eframe::App> = Box::new(EframeWindow {
            app: create_app(&ctx, bridge, options.clone(), read_only.cloned(), last_exit),
            ctx,
            count_frames: options.count_frames,
            marked_dir: read_only.is_none().then(|| options.node.data_dir.clone()),
            has_first_size: settings.size.is_none(),
            is_to_maximise: settings.is_maximised,
            demo_to_start: options.demo.clone(),
        });
        Ok(window)
    };
    let run = |renderer| {
        let options = eframe::NativeOptions { renderer, ..native_options(&settings) };
        eframe::run_native("Muster", options, Box::new(&create_window))
    };
    let result = run(eframe::Renderer::Glow);
    // Virtual machines and remote desktops often lack OpenGL. DirectX always has a software
    // renderer.
    #[cfg(windows)]
    let result = result.or_else(|err| {
        if egui_context.get().is_some() { Err(err) } else { run(eframe::Renderer::Wgpu) }
    });
    result.map_err(|err| WindowError::NoDisplay(error_cause(&err.to_string())))
}

/// Connects the window with the theme, the fonts and the signals of the system, before it draws
/// anything.
fn prepare_context(ctx: &egui::Context) {
    theme::install(ctx);
    ctx.add_font_provider(Arc::new(fonts::SystemFonts::read()));
    #[cfg(target_os = "linux")]
    {
        use muster_system::portal::{self, Theme};
        let ctx = ctx.clone();
        portal::follow_theme(move |it| {
            follow_desktop(
                &ctx,
                if it == Theme::Dark { egui::Theme::Dark } else { egui::Theme::Light },
            );
        });
    }
    let window = ctx.clone();
    let close_window = move || app::close_without_asking(&window);
    if let Err(err) = signals::on_end(close_window) {
        tracing::info!(%err, "a signal to end closes the window without saving");
    }
    setup::new_review::preload_frameworks();
}

/// Applies the desktop's `theme`, unless the user has chosen one.
#[cfg(any(target_os = "linux", test))]
fn follow_desktop(ctx: &egui::Context, theme: egui::Theme) {
    ctx.options_mut(|it| it.fallback_theme = theme);
    ctx.request_repaint();
}

/// Creates the content of the window, with the file that it begins with.
fn create_app(
    ctx: &egui::Context,
    bridge: Box<dyn NodeBridge>,
    options: WindowOptions,
    read_only: Option<String>,
    last_exit: LastExit,
) -> App {
    let WindowOptions { node: NodeOptions { data_dir, .. }, file, site, demo, background, .. } =
        options;
    let system_locale = SystemLocale::current();
    let settings_file = data_dir.join(SETTINGS_FILE);
    let mut app = App::with_system_locale(system_locale, bridge, Some(settings_file));
    if read_only.is_none() {
        app.open_files(opened_files::receive_files(&data_dir, file, show_window(ctx)));
        if let Some(background) = background {
            app.use_background(background);
        }
    }
    app.state_mut().location = DataLocation::of(&data_dir);
    app.state_mut().demo = demo;
    app.state_mut().wanted_site = site;
    app = app.read_only(read_only).with_data_dir(data_dir);
    if last_exit == LastExit::Crashed {
        app = app.with_crash_notice();
    }
    let device = &mut app.state_mut().settings.device;
    if device.is_empty() {
        *device = desktop::computer_name().unwrap_or_default();
    }
    app
}

/// Returns a function that brings the window to the front and lets it draw.
fn show_window(ctx: &egui::Context) -> impl Fn() + Send + use<> {
    let ctx = ctx.clone();
    move || {
        ctx.send_viewport_cmd(egui::ViewportCommand::Focus);
        ctx.request_repaint();
    }
}

/// Returns the useful part of a windowing error: the text after the source location.
fn error_cause(message: &str) -> String {
    if message.contains("glutin configs") {
        let reason =
            message.rsplit_once("Error: ").map_or("nothing more is said", |(_, rest)| rest);
        let reason = reason.trim().trim_end_matches('.');
        return format!("the display offers no OpenGL to draw with ({reason})");
    }
    let after = message.rsplit_once(".rs:").map_or(message, |(_, it)| it);
    let after = after.trim_start_matches(|it: char| it.is_ascii_digit() || it == ':');
    after.trim().trim_end_matches('.').to_owned()
}

fn native_options(settings: &WindowSettings) -> eframe::NativeOptions {
    let (width, height) = settings.size.unwrap_or(FIRST_SIZE);
    let viewport = egui::ViewportBuilder::default()
        .with_title("Muster")
        .with_app_id("muster")
        .with_inner_size([width, height])
        .with_maximized(settings.is_maximised)
        .with_min_inner_size([640.0, 480.0]);
    eframe::NativeOptions {
        viewport: match eframe::icon_data::from_png_bytes(ICON) {
            Ok(icon) => viewport.with_icon(icon),
            Err(_damaged) => viewport,
        },
        // `SystemFonts` offers the same fonts, and doesn't fail if they can't be read.
        system_font_fallback: false,
        persist_window: false,
        #[cfg(target_os = "linux")]
        event_loop_builder: Some(Box::new(|builder| {
            // Under Wayland, winit 0.30 takes no dropped files. Most desktops also offer X11.
            if std::env::var_os("DISPLAY").is_some_and(|it| !it.is_empty()) {
                winit::platform::x11::EventLoopBuilderExtX11::with_x11(builder);
            }
        })),
        ..eframe::NativeOptions::default()
    }
}

/// Returns an error if there is no display, before anything is started.
#[cfg(all(unix, not(target_os = "macos")))]
fn check_display() -> Result<(), WindowError> {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|it| !it.is_empty());
    if is_set("DISPLAY") || is_set("WAYLAND_DISPLAY") || is_set("WAYLAND_SOCKET") {
        Ok(())
    } else {
        Err(WindowError::NoDisplay("neither DISPLAY nor WAYLAND_DISPLAY is set".to_owned()))
    }
}

/// Returns an error if there is no display, before anything is started.
#[cfg(not(all(unix, not(target_os = "macos"))))]
#[expect(clippy::unnecessary_wraps, reason = "these systems always have a display")]
fn check_display() -> Result<(), WindowError> {
    Ok(())
}

/// The window as eframe runs it.
struct EframeWindow {
    app: App,
    ctx: egui::Context,
    count_frames: bool,
    /// The data directory, if this window has marked it as open.
    marked_dir: Option<PathBuf>,
    /// Whether the window has its first size, which wasn't compared with the monitor yet.
    has_first_size: bool,
    /// Whether the window is maximised as soon as it is visible.
    is_to_maximise: bool,
    /// The window's part in the demo, until the first frame.
    demo_to_start: Option<DemoWindow>,
}

impl EframeWindow {
    /// Puts the two windows of the demo side by side.
    fn start_demo(&mut self, ctx: &egui::Context, part: &DemoWindow) {
        match part {
            DemoWindow::First(colleagues) => {
                let second = demo::open_beside(ctx, colleagues, Colleagues::SECOND);
                self.app.push_effect(command::Effect::ReportFailure(second));
            }
            DemoWindow::Colleague => {
                demo::move_to(ctx, demo::Side::Right);
                demo::close_with_first(ctx);
            }
        }
    }
}

impl eframe::App for EframeWindow {
    fn raw_input_hook(&mut self, ctx: &egui::Context, input: &mut egui::RawInput) {
        self.app.receive(ctx, input);
    }

    fn logic(&mut self, ctx: &egui::Context, _frame: &mut eframe::Frame) {
        self.app.logic(ctx);
        i18n::set_locale(self.app.state().locale());
    }

    fn ui(&mut self, ui: &mut egui::Ui, _frame: &mut eframe::Frame) {
        let has_first_size = std::mem::take(&mut self.has_first_size);
        if let Some(part) = self.demo_to_start.take() {
            self.start_demo(ui.ctx(), &part);
        } else if has_first_size
            && let Some(monitor) = ui.input(|it| it.viewport().monitor_size)
            && monitor.y < FIRST_SIZE.1 + BARS_HEIGHT
        {
            self.is_to_maximise = true;
        }
        // The window is hidden until its first frame is drawn, and X11 doesn't maximise a hidden
        // window.
        if self.is_to_maximise && ui.ctx().cumulative_frame_nr() == 0 {
            ui.ctx().request_repaint();
        } else if std::mem::take(&mut self.is_to_maximise) {
            ui.ctx().send_viewport_cmd(egui::ViewportCommand::Maximized(true));
        }
        self.app.remember_size(ui.ctx());
        if self.count_frames { draw_and_print(&mut self.app, ui) } else { self.app.ui(ui) }
    }

    fn on_exit(&mut self, _gl: Option<&eframe::glow::Context>) {
        self.app.close(&self.ctx);
        // On macOS the process ends right after this call.
        if let Some(data_dir) = &self.marked_dir {
            mark_closed(data_dir);
        }
    }

    fn clear_color(&self, visuals: &egui::Visuals) -> [f32; 4] {
        visuals.panel_fill.to_normalized_gamma_f32()
    }
}

#[expect(
    clippy::print_stderr,
    clippy::disallowed_methods,
    reason = "asked for with MUSTER_COUNT_FRAMES"
)]
fn draw_and_print(app: &mut App, ui: &mut egui::Ui) {
    let start = std::time::Instant::now();
    app.ui(ui);
    eprintln!("frame {} {:?} {}", app.frames(), app.state().screen, start.elapsed().as_micros());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_window_that_was_not_closed_is_noticed_once() {
        let dir = tempfile::tempdir().unwrap();
        assert_eq!(mark_open(dir.path()), LastExit::Closed);
        mark_closed(dir.path());
        assert_eq!(mark_open(dir.path()), LastExit::Closed);
        assert_eq!(mark_open(dir.path()), LastExit::Crashed);
        mark_closed(dir.path());
        assert_eq!(mark_open(dir.path()), LastExit::Closed);
    }

    #[test]
    fn the_desktops_theme_applies_while_the_user_chose_none() {
        let ctx = egui::Context::default();
        theme::install(&ctx);
        for it in [egui::Theme::Dark, egui::Theme::Light] {
            follow_desktop(&ctx, it);
            assert_eq!(ctx.theme(), it);
        }
    }

    #[test]
    fn a_windowing_error_is_shown_without_its_source_location() {
        let winit = "winit EventLoopError: os error at /x/winit-0.30/src/linux/mod.rs:788: \
                     Failed to open connection to X server.";
        assert_eq!(error_cause(winit), "Failed to open connection to X server");
        assert_eq!(error_cause("no config"), "no config");
        let glutin = "Found no glutin configs matching the template: ConfigTemplate { depth_size: 0 }. \
                      Error: [3001] initialization failed.";
        let wanted = "the display offers no OpenGL to draw with ([3001] initialization failed)";
        assert_eq!(error_cause(glutin), wanted);
    }
}
