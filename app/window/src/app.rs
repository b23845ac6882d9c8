//! The window. In each frame, [`App::logic`] polls the node and performs the effects of the last
//! frame, then [`App::ui`] draws and collects new effects.
//!
//! An [`Effect`] is an action that the user requested. [`ShellState`] holds the unsaved input of
//! the pages.
//!
//! **Invariant:** drawing changes only page state; every other change is an effect. A frame is
//! requested only when something changed, a message expires or relative times need an update.

mod background;
mod closing;
mod double_click;
mod input;
mod news;
mod perform;
mod replies;
mod review_names;
mod shortcuts;
mod translator;
mod undo;
mod unsaved;
mod workspace_switch;

use std::{
    path::PathBuf,
    sync::{Arc, mpsc::Receiver},
    thread,
    time::Duration,
};

use muster_sync::{
    node::state::{NodeEvent, NodeState},
    transport::net::RelayProblem,
};

pub use self::closing::close_without_asking;
use muster_core::{
    navigation::screen::Screen,
    people::waiting,
    text::{
        advice::{self, Advice},
        i18n::{self, SystemLocale, tr},
    },
};

use self::{
    closing::CloseGuard,
    input::{InputQueue, KeyReader},
    review_names::ReviewNames,
    translator::FrameworkTranslator,
};
use crate::{
    bridge::NodeBridge,
    command::{Effect, Effects},
    fonts,
    page::SharedState,
    shell::{
        self, dropped_files,
        page_states::{ShellContext, ShellState},
        routing,
    },
    state::{WindowState, settings::WindowSettings, toasts::ToastKind},
    task::{self, Task},
    theme::{self, ThemeSettings},
    widgets::{dialog, focus, palette::PaletteInput},
};

/// Interval at which relative times such as “3 minutes ago” are updated.
const CLOCK_INTERVAL: Duration = Duration::from_secs(30);

/// Zoom factor of the full screen, so that the text can be read from the back of the room.
const FULL_SCREEN_ZOOM: f32 = 1.6;

/// The window.
pub struct App {
    bridge: Box<dyn NodeBridge>,
    /// The node's state, with framework texts in the language of the window.
    node_state: Arc<NodeState>,
    translator: FrameworkTranslator,
    review_names: ReviewNames,
    state: WindowState,
    page_state: ShellState,
    shared: SharedState,
    palette_input: PaletteInput,
    effects: Effects,
    input: InputQueue,
    /// Whether key events are held back for one frame, so that this frame can show the effect of
    /// the previous keys.
    holds_keys: bool,
    /// Whether a frame was drawn since the last input.
    is_drawn: bool,
    pending: replies::PendingChanges,
    /// Tasks of which only a failure is shown.
    unattended: Vec<Task<()>>,
    stored_texts: unsaved::StoredTexts,
    close_guard: CloseGuard,
    background: Option<background::Background>,
    workspace_switch: workspace_switch::WorkspaceSwitch,
    settings_file: Option<PathBuf>,
    /// Appearance that was applied last; `None` before the first frame.
    applied_style: Option<AppliedStyle>,
    /// Number of frames drawn.
    frames: u64,
    /// Programs that were asked to open or show a file.
    file_launches: Vec<Task<(), String>>,
    /// Files that the desktop opens with Muster.
    opened_files: Option<Receiver<PathBuf>>,
}

/// Settings that decide how everything looks.
#[derive(Debug, Clone, Copy, PartialEq)]
struct AppliedStyle {
    theme: ThemeSettings,
    text_percent: u16,
    is_full_screen: bool,
}

impl std::fmt::Debug for App {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("App")
            .field("state", &self.state)
            .field("frames", &self.frames)
            .finish_non_exhaustive()
    }
}

impl App {
    /// Creates the window of the node behind `bridge`. Without `settings_file`, settings last until
    /// the window is closed.
    pub fn new(bridge: Box<dyn NodeBridge>, settings_file: Option<PathBuf>) -> Self {
        Self::with_system_locale(SystemLocale::default(), bridge, settings_file)
    }

    /// Creates the window as [`new`](Self::new) does, with the language settings of the system.
    pub fn with_system_locale(
        system_locale: SystemLocale,
        mut bridge: Box<dyn NodeBridge>,
        settings_file: Option<PathBuf>,
    ) -> Self {
        let (settings, problem) = match &settings_file {
            Some(file) => WindowSettings::read(file),
            None => (WindowSettings::default(), None),
        };
        let mut state = WindowState { settings, system_locale, ..WindowState::default() };
        if let Some(err) = problem {
            i18n::with_locale(state.locale(), || {
                let remedy = tr!("shell-default-looks-why", why = err.to_string());
                state.toasts.show(ToastKind::Warning, tr!("shell-default-looks"), &remedy, 0.0);
            });
        }
        let node_state = bridge.poll();
        state.leave_missing_page(&node_state, bridge.now());
        state.open_single_workspace(&node_state, bridge.now());
        Self {
            bridge,
            node_state,
            translator: FrameworkTranslator::default(),
            review_names: ReviewNames::default(),
            state,
            page_state: ShellState::default(),
            shared: SharedState::default(),
            palette_input: PaletteInput::default(),
            effects: Effects::new(),
            input: InputQueue::default(),
            holds_keys: false,
            is_drawn: false,
            pending: replies::PendingChanges::default(),
            unattended: Vec::new(),
            stored_texts: unsaved::StoredTexts::new(),
            close_guard: CloseGuard::default(),
            background: None,
            workspace_switch: workspace_switch::WorkspaceSwitch::default(),
            settings_file,
            applied_style: None,
            frames: 0,
            file_launches: Vec::new(),
            opened_files: None,
        }
    }

    /// Makes the window read-only and shows the reason, if there is one.
    #[must_use]
    pub fn read_only(mut self, reason: Option<String>) -> Self {
        self.state.read_only = reason;
        self
    }

    /// Adds a message that Muster was not closed properly last time.
    #[must_use]
    pub fn with_crash_notice(mut self) -> Self {
        i18n::with_locale(self.state.locale(), || {
            let headline = tr!("shell-not-closed");
            let remedy = tr!("shell-not-closed-means");
            self.state.toasts.show(ToastKind::Warning, headline, remedy, 0.0);
        });
        self
    }

    /// Sets the folder for imported frameworks.
    #[must_use]
    pub fn with_data_dir(mut self, data_dir: PathBuf) -> Self {
        self.state.set_data_dir(data_dir);
        self
    }

    /// Opens `files` as they arrive.
    pub fn open_files(&mut self, files: Receiver<PathBuf>) {
        self.opened_files = Some(files);
    }

    /// Returns the state of the node as of the last frame.
    pub fn node_state(&self) -> &NodeState {
        &self.node_state
    }

    /// Returns the state of the window.
    pub fn state(&self) -> &WindowState {
        &self.state
    }

    /// Returns the state of the window, to prepare a test or to start on a certain page.
    pub fn state_mut(&mut self) -> &mut WindowState {
        &mut self.state
    }

    /// Queues `effect` as a click would; it is performed before the next frame.
    pub fn push_effect(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Returns whether no request, job or first reading of a folder is under way. A file dialog
    /// counts as a job.
    pub fn is_idle(&self, ctx: &egui::Context) -> bool {
        let joined = self.node_state.workspaces.values().filter(|it| it.sync.joining.is_none());
        let mut folders = joined.flat_map(|it| &it.sync.folders);
        self.state.saving == 0
            && !self.bridge.is_busy()
            && !task::has_running_job(ctx)
            && self.node_state.loading_count == 0
            && folders.all(|it| it.checked.is_some() || it.problem.is_some())
    }

    /// Returns how many frames were drawn: an idle window draws none.
    pub fn frames(&self) -> u64 {
        self.frames
    }

    /// Keeps in `input` only the events that this frame can handle, and queues the others for later
    /// frames, in order.
    ///
    /// If the display is late or the window is covered, eframe calls this several times before a
    /// frame is drawn. Each call gets the events that the last one left in `input`, followed by new
    /// ones.
    pub fn receive(&mut self, ctx: &egui::Context, input: &mut egui::RawInput) {
        if std::mem::take(&mut self.is_drawn) {
            let will_change_view = self.page_state.answer.has_requested_field()
                || self.effects.iter().any(|it| !matches!(it, Effect::Save(..)));
            // Keys are never held back for two frames in a row. Otherwise a page that pushes an
            // effect in every frame would never get any.
            self.holds_keys = will_change_view && !self.holds_keys;
        }
        // An answer saved now would lose the file that is being attached to it.
        let attaching = self.state.attaching > 0 && self.state.read_only.is_none();
        let reader = if self.holds_keys || attaching {
            KeyReader::Pending
        } else if ctx.text_edit_focused() {
            KeyReader::Field
        } else {
            KeyReader::Page
        };
        self.input.deliver(input, reader, ctx.os());
    }

    /// Polls the node and performs queued effects.
    pub fn logic(&mut self, ctx: &egui::Context) {
        i18n::with_locale(self.state.locale(), || self.update(ctx));
    }

    fn update(&mut self, ctx: &egui::Context) {
        let now = ctx.input(|it| it.time);
        self.follow_workspace();
        let was_loading = self.node_state.loading_count > 0;
        let visible = self.shared.early_reading.apply(self.bridge.poll());
        let translated = self.translator.translate(visible, self.state.locale());
        let previous = std::mem::replace(&mut self.node_state, translated);
        if !Arc::ptr_eq(&previous, &self.node_state) {
            for (workspace, sentence) in news::news_since(&previous, &self.node_state) {
                let text = Advice::new(&sentence, "");
                self.state.toasts.show_in(workspace, ToastKind::Done, &text, now);
            }
        }
        self.handle_replies(ctx, now);
        routing::finish_tasks(&mut self.page_context());
        for event in self.bridge.events() {
            self.handle_event(event, now);
        }
        self.report_failed_launches(now);
        if self.state.read_only.is_none() && !self.bridge.is_alive() {
            self.handle_node_failure(now);
        }
        if was_loading && self.node_state.loading_count == 0 && self.state.screen == Screen::Home {
            self.state.open_single_workspace(&self.node_state, self.bridge.now());
        }
        self.state.leave_missing_page(&self.node_state, self.bridge.now());
        self.follow_workspace();
        if fonts::report_missing_once() {
            let headline = tr!("shell-no-font");
            let remedy = tr!("shell-no-font-remedy");
            self.state.toasts.show(ToastKind::Warning, headline, remedy, now);
        }
        for effect in std::mem::take(&mut self.effects) {
            self.perform(ctx, effect);
            self.follow_workspace();
        }
        self.state.choose_first_page(&self.node_state, self.bridge.now());
        if dialog::is_any_open(ctx) {
            self.state.toasts.prolong_undo(now);
        }
        if let Some(seconds) = self.state.toasts.expire(now) {
            ctx.request_repaint_after(Duration::from_secs_f64(seconds));
        }
        self.request_unsaved_text();
        self.follow_background(now);
        self.close_guard.check_request(ctx);
        self.apply_theme(ctx);
    }

    /// Returns the context for work of the pages outside a frame.
    fn page_context(&mut self) -> ShellContext<'_> {
        let Self { node_state, state, page_state, shared, effects, bridge, .. } = self;
        ShellContext { node_state, state, page_state, shared, effects, now: bridge.now() }
    }

    /// Shows a message about each file that another program couldn't open.
    fn report_failed_launches(&mut self, now: f64) {
        self.file_launches.retain_mut(|launch| {
            if let Some(Err(sentence)) = launch.take() {
                let remedy = tr!("files-not-opened-remedy");
                self.state.toasts.show(ToastKind::Error, &sentence, remedy, now);
            }
            launch.is_running()
        });
    }

    /// Draws the window.
    pub fn ui(&mut self, ui: &mut egui::Ui) {
        i18n::with_locale(self.state.locale(), || self.draw(ui));
    }

    fn draw(&mut self, ui: &mut egui::Ui) {
        self.frames += 1;
        self.is_drawn = true;
        self.input.note_frame();
        ui.ctx().accesskit_node_builder(egui::accesskit_root_id(), |it| {
            it.set_label(tr!("shell-muster"));
        });
        let overridden = if crate::page::mapping::is_shown(ui.ctx()) {
            Some(crate::command::WindowCommand::Undo)
        } else {
            self.page_state
                .answer
                .takes_ctrl_zero()
                .then_some(crate::command::WindowCommand::NormalSize)
        };
        shortcuts::handle_keys(
            ui.ctx(),
            &self.state,
            &self.node_state,
            overridden,
            &mut self.effects,
        );
        focus::scroll_to_focus(ui.ctx());
        let node_state = self.review_names.apply(&self.node_state, &self.state);
        let mut cx = ShellContext {
            node_state: &node_state,
            state: &self.state,
            page_state: &mut self.page_state,
            shared: &mut self.shared,
            effects: &mut self.effects,
            now: self.bridge.now(),
        };
        // A file may belong to a workspace that is still loading.
        let opened_files = self.opened_files.as_ref().filter(|_| cx.node_state.loading_count == 0);
        for path in opened_files.into_iter().flat_map(Receiver::try_iter) {
            dropped_files::open_file(ui.ctx(), &mut cx, path);
        }
        shell::ui(ui, &mut cx, &mut self.palette_input);
        self.close_guard.unrecorded_replies = cx.page_state.intake.replies.count_unrecorded();
        self.close_guard.ui(ui, &mut cx.narrow(|it| &mut it.answer));
        dialog::return_focus(ui.ctx());
        focus::follow_next_pass(ui.ctx());
        self.input.double_clicks.is_wanted = focus::wants_double_click(ui.ctx());
        self.store_unsaved_texts();
        if !self.effects.is_empty() || !self.input.is_empty() {
            ui.ctx().request_repaint();
        } else if ui.input(|it| it.focused) {
            ui.ctx().request_repaint_after(CLOCK_INTERVAL);
        }
    }

    /// Handles all queued keys, saves typed text and the settings, and stops the node.
    pub fn close(&mut self, ctx: &egui::Context) {
        while !self.input.is_empty() {
            self.run_unseen_frame(ctx);
        }
        i18n::with_locale(self.state.locale(), || self.save_before_closing(ctx));
        self.save_settings(ctx.input(|it| it.time));
        self.bridge.stop();
        self.resume_background(ctx.input(|it| it.time));
    }

    /// Handles the next keys in a frame that isn't displayed.
    fn run_unseen_frame(&mut self, ctx: &egui::Context) {
        let mut input = egui::RawInput::default();
        self.receive(ctx, &mut input);
        let mut unseen = ctx.run_ui(input, |ui| {
            self.logic(ui.ctx());
            self.ui(ui);
        });
        unseen.textures_delta.clear();
        if self.state.attaching > 0 {
            thread::sleep(unsaved::POLL_INTERVAL);
        }
    }

    /// Remembers the size of the window for the next start, and whether it is maximised.
    pub fn remember_size(&mut self, ctx: &egui::Context) {
        let viewport = ctx.input(|it| it.viewport().clone());
        // A minimised or full-screen window says nothing about the one that the user returns to.
        if self.state.is_full_screen()
            || viewport.fullscreen == Some(true)
            || viewport.minimized == Some(true)
        {
            return;
        }
        let settings = &mut self.state.settings;
        settings.is_maximised = viewport.maximized == Some(true);
        if !settings.is_maximised {
            let size = ctx.content_rect().size() * ctx.zoom_factor();
            settings.size = Some((size.x, size.y));
        }
    }

    /// Makes the window read-only after the node has stopped. Saved changes are safe.
    fn handle_node_failure(&mut self, now: f64) {
        self.state.read_only = Some(tr!("shell-stopped-why").to_owned());
        let headline = tr!("shell-stopped");
        let remedy = tr!("shell-stopped-remedy");
        self.state.toasts.show(ToastKind::Error, headline, remedy, now);
    }

    fn apply_theme(&mut self, ctx: &egui::Context) {
        let settings = &self.state.settings;
        let WindowSettings { appearance, contrast, motion, text_percent, .. } = *settings;
        let theme = ThemeSettings { appearance, contrast, motion };
        let is_full_screen = self.state.is_full_screen();
        let style = AppliedStyle { theme, text_percent, is_full_screen };
        if self.applied_style != Some(style) {
            theme::apply(ctx, theme);
            ctx.set_zoom_factor(
                settings.zoom() * if is_full_screen { FULL_SCREEN_ZOOM } else { 1.0 },
            );
            let was_full_screen = self.applied_style.is_some_and(|it| it.is_full_screen);
            if was_full_screen != is_full_screen {
                ctx.send_viewport_cmd(egui::ViewportCommand::Fullscreen(is_full_screen));
            }
            self.applied_style = Some(style);
        }
    }

    fn save_settings(&mut self, now: f64) {
        let Some(file) = &self.settings_file else { return };
        if let Err(err) = self.state.settings.write(file) {
            tracing::warn!(%err, "the settings could not be saved");
            let headline = tr!("shell-settings-not-saved");
            let remedy = tr!("shell-not-stored-remedy");
            self.state.toasts.show(ToastKind::Warning, headline, remedy, now);
        }
    }

    fn handle_event(&mut self, event: NodeEvent, now: f64) {
        match event {
            NodeEvent::JoinRequested { workspace, name, admitted, .. } => {
                let synced = self.node_state.workspaces.get(&workspace);
                if !admitted
                    && synced.is_some_and(|it| !waiting::is_told_of_requests(&it.workspace))
                {
                    return;
                }
                let (headline, remedy) = if admitted {
                    (tr!("shell-joined", name = name), "")
                } else {
                    (tr!("shell-asks-to-join", name = name), tr!("shell-asks-remedy"))
                };
                let text = Advice::new(&headline, remedy);
                self.state.toasts.show_in(workspace, ToastKind::Done, &text, now);
            }
            NodeEvent::Warning { workspace, sentence } => {
                let text = Advice::new(&sentence, tr!("shell-work-is-saved"));
                self.state.toasts.show_in(workspace, ToastKind::Warning, &text, now);
            }
            NodeEvent::Relay { workspace, status } => {
                // An offline computer resolves no names. That is ordinary, so the status line is
                // enough. So it is for a restriction, which would otherwise warn at every start.
                let problem = status
                    .problem()
                    .filter(|it| !matches!(it, RelayProblem::Name | RelayProblem::Forbidden));
                if let Some(text) = problem.map(advice::on_relay_problem) {
                    self.state.toasts.show_in(workspace, ToastKind::Warning, &text, now);
                }
            }
            NodeEvent::CopyOnline { workspace } => {
                let text = Advice::new(tr!("state-copy-online"), tr!("state-copy-online-means"));
                self.state.toasts.show_in(workspace, ToastKind::Warning, &text, now);
            }
            NodeEvent::UnsavedTextNotStored { workspace } => {
                let text =
                    Advice::new(tr!("shell-text-not-stored"), tr!("shell-not-stored-remedy"));
                self.state.toasts.show_in(workspace, ToastKind::Error, &text, now);
            }
            // These are shown from the node's state.
            NodeEvent::Received { .. } | NodeEvent::Peer { .. } | NodeEvent::StepFailed(_) => {}
        }
    }
}
