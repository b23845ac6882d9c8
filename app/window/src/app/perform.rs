//! Performs the effects of the pages and the commands of the window.

use muster_core::{
    navigation::screen::Screen,
    text::i18n::tr,
    use_case::{UseCase, undo::UndoDirection},
};
use muster_report::profile::ProfileText;
use muster_sync::format::address::NetworkMode;

use super::{App, replies::ChangeOrigin};
use crate::{
    bridge::requests::{SyncUntilIdle, Verify},
    command::{Effect, WindowCommand},
    files,
    route::Route,
    setup::folders,
    shell::routing,
    state::{Overlay, settings::SettingChange, toasts::ToastKind},
    theme::{Appearance, Contrast},
    widgets::{filter, palette::PaletteInput},
};

/// Longest wait of a “Sync now”, in milliseconds.
const SYNC_TIMEOUT_MS: u64 = 20_000;

impl App {
    pub(super) fn perform(&mut self, ctx: &egui::Context, effect: Effect) {
        let now = ctx.input(|it| it.time);
        match effect {
            Effect::Save(edits, responder, progress) => {
                self.state.toasts.close_replaceable();
                self.save(edits, ChangeOrigin::Page(responder), progress);
            }
            Effect::Call(call) => self.bridge.send(call),
            Effect::ReportFailure(task) => self.unattended.push(task),
            Effect::Run(command) => self.run(ctx, command, now),
            Effect::Go(screen) => self.state.go(screen),
            Effect::Route(route) => self.follow_route(ctx, route),
            Effect::Open(workspace) => self.state.open(workspace),
            Effect::OpenSite(id, review) => self.state.open_site(&self.node_state, id, review),
            Effect::ShowReview(review) => {
                self.state.review = Some(review);
                self.state.question = None;
            }
            Effect::SetFullScreen(on) => self.state.full_screen = on,
            Effect::ShowQuestion(question) => self.state.question = question,
            Effect::Copy(text, what) => {
                ctx.copy_text(text);
                self.state.toasts.show(ToastKind::Done, &tr!("shell-copied", what = what), "", now);
            }
            Effect::ShowMessage(kind, headline, remedy) => {
                self.state.toasts.show(kind, &headline, &remedy, now);
            }
            Effect::RecordUndo(step) => self.state.undo.record_edit(step),
            Effect::ShowUndoable(headline, sentence) => {
                self.state.toasts.show_undoable(&headline, &sentence, now);
            }
            Effect::ShowSavedFile(path, headline, remedy) => {
                self.state.toasts.show_saved_file(path, &headline, &remedy, now);
            }
            Effect::KeepMessage => self.state.toasts.keep_latest(),
            Effect::OpenFile(path) => self.file_launches.push(files::launch_file(ctx, path)),
            Effect::ShowInFolder(path) => self.file_launches.push(files::show_in_folder(ctx, path)),
            Effect::SetBackground(consent) => self.set_background(consent, now),
            Effect::CloseToast(id) => self.state.toasts.close(id),
            Effect::CloseOverlay => self.state.overlay = Overlay::None,

            Effect::ChangeSetting(change) => {
                self.change_setting(change, now);
                // If the language changed, framework texts are translated at the start of the next
                // frame.
                ctx.request_repaint();
            }
        }
    }

    /// Runs a use case as a page would.
    pub fn run_case(&mut self, case: impl UseCase) {
        self.page_context().run(case);
    }

    fn change_setting(&mut self, change: SettingChange, now: f64) {
        if let (SettingChange::Names { me, .. }, Some(dir)) = (&change, &self.state.data_dir)
            && let Err(failure) = ProfileText::Name.write(dir, me)
        {
            self.state.toasts.show(ToastKind::Warning, &failure.headline, &failure.remedy, now);
        }
        self.state.settings.change(change);
        self.save_settings(now);
    }

    /// Passes `route` to its page, and performs that page's effects at once, so that the next frame
    /// shows all of it.
    fn follow_route(&mut self, ctx: &egui::Context, route: Route) {
        let queued = self.effects.len();
        routing::follow(ctx, &mut self.page_context(), route);
        for effect in self.effects.split_off(queued) {
            self.perform(ctx, effect);
        }
    }

    /// Runs `command`. Undo reverts unsaved input first; otherwise Undo and Redo wait until pending
    /// changes are saved.
    fn run(&mut self, ctx: &egui::Context, command: WindowCommand, now: f64) {
        let is_on_answer = self.state.screen == Screen::Answer;
        if is_on_answer && command == WindowCommand::Undo && self.page_state.answer.undo_unsaved() {
            return;
        }
        let is_postponed = if command == WindowCommand::Undo {
            self.state.undo.postpone_if_saving(UndoDirection::Undo)
        } else if command == WindowCommand::Redo {
            self.state.undo.postpone_if_saving(UndoDirection::Redo)
        } else {
            false
        };
        if !is_postponed {
            self.run_now(ctx, command, now);
        }
    }

    /// Runs `command`, or shows a message if it is disabled.
    pub(super) fn run_now(&mut self, ctx: &egui::Context, command: WindowCommand, now: f64) {
        if let Some(reason) = command.why_not(&self.state, &self.node_state) {
            let title = command.label().title;
            self.state.toasts.show_refusal(&tr!("shell-not-now", what = title), reason, now);
            return;
        }
        match command {
            WindowCommand::Go(screen) => {
                if screen == self.state.screen && self.page_state.intake.replies.covers(screen) {
                    self.page_state.intake.replies.close();
                }
                self.state.go(screen);
            }
            WindowCommand::Palette => {
                self.palette_input = PaletteInput::default();
                self.toggle(Overlay::Palette);
            }
            WindowCommand::Find
                if self.state.screen.has_filter() || ctx.read_response(filter::id()).is_some() =>
            {
                self.state.overlay = Overlay::None;
                if self.state.screen == Screen::Answer {
                    self.page_state.answer.show_list();
                }
                ctx.memory_mut(|it| it.request_focus(filter::id()));
            }
            WindowCommand::Find => self.run_now(ctx, WindowCommand::Palette, now),
            WindowCommand::Help => self.toggle(Overlay::Help),
            WindowCommand::Details => self.state.details = !self.state.details,
            WindowCommand::Undo => self.take_undo_step(UndoDirection::Undo, now),
            WindowCommand::Redo => self.take_undo_step(UndoDirection::Redo, now),
            WindowCommand::SyncNow => self.sync_now(),
            WindowCommand::SyncAndBackup => self.open_dialog(ctx, Route::SyncAndBackup),
            WindowCommand::Devices => self.open_dialog(ctx, Route::OwnDevices),
            WindowCommand::ContinueWorkspace => self.open_dialog(ctx, Route::ContinueWorkspace),
            WindowCommand::OpenFile => self.open_dialog(ctx, Route::OpenFile),
            WindowCommand::Larger => self.zoom(1, now),
            WindowCommand::Smaller => self.zoom(-1, now),
            WindowCommand::NormalSize => self.zoom(0, now),
            WindowCommand::FollowSystem => self.set_appearance(Appearance::System, now),
            WindowCommand::Light => self.set_appearance(Appearance::Light, now),
            WindowCommand::Dark => self.set_appearance(Appearance::Dark, now),
            WindowCommand::Contrast => {
                let contrast = match self.state.settings.contrast {
                    Contrast::High => Contrast::Normal,
                    Contrast::Normal => Contrast::High,
                };
                self.state.overlay = Overlay::None;
                self.change_setting(SettingChange::Contrast(contrast), now);
            }
            WindowCommand::ImportReview => self.request_import(ctx),
            WindowCommand::Verify => self.verify(),
            WindowCommand::Quit => ctx.send_viewport_cmd(egui::ViewportCommand::Close),
        }
    }

    /// Lets the page ask for the file of an earlier review in the next frame.
    fn request_import(&mut self, ctx: &egui::Context) {
        self.state.overlay = Overlay::None;
        self.page_state.intake.answer_table.is_requested = true;
        ctx.request_repaint();
    }

    fn open_dialog(&mut self, ctx: &egui::Context, route: Route) {
        self.state.overlay = Overlay::None;
        self.follow_route(ctx, route);
    }

    fn toggle(&mut self, overlay: Overlay) {
        let shown = &mut self.state.overlay;
        *shown = if *shown == overlay { Overlay::None } else { overlay };
    }

    fn sync_now(&mut self) {
        self.state.overlay = Overlay::None;
        folders::exchange_now(&mut self.page_context().for_setup());
        if let Some(synced) = self.state.synced_workspace(&self.node_state)
            && synced.sync.mode != NetworkMode::Off
        {
            let workspace = synced.workspace.id;
            self.page_state.exchange =
                self.call(SyncUntilIdle { workspace, timeout_ms: SYNC_TIMEOUT_MS });
        }
    }

    fn verify(&mut self) {
        self.state.overlay = Overlay::None;
        if let Some(workspace) = self.state.workspace {
            self.page_state.verification = self.call(Verify { workspace });
        }
    }

    fn zoom(&mut self, steps: i16, now: f64) {
        self.state.settings.zoom_by(steps);
        self.save_settings(now);
    }

    fn set_appearance(&mut self, appearance: Appearance, now: f64) {
        self.state.overlay = Overlay::None;
        self.change_setting(SettingChange::Appearance(appearance), now);
    }
}
