//! Performs the intents of the pages and the commands of the window.

use muster_model::{edit::Edit, ids::WorkspaceId};
use muster_sync::node::command::{NetworkMode, NodeCommand};

use crate::{
    demo,
    text::{i18n::tr, screen::Screen},
    theme::{Appearance, Contrast},
    window::{
        command::{Intent, WindowCommand},
        pages::{files, targets::data::describe_new_baselines},
        state::{Overlay, requests::RequestPurpose, toasts::ToastKind, undo::UndoDirection},
        widgets::{filter, palette::PaletteInput},
    },
};

use super::App;

/// Longest wait of a “Sync now”, in milliseconds.
const SYNC_TIMEOUT_MS: u64 = 20_000;

impl App {
    pub(super) fn perform(&mut self, ctx: &egui::Context, intent: Intent) {
        let now = ctx.input(|it| it.time);
        match intent {
            Intent::Edit(edit) => self.edit(edit, now),
            Intent::CallNode(command, purpose) => self.call_node(command, purpose),
            Intent::Run(command) => self.run(ctx, command, now),
            Intent::Go(screen) => self.state.go(screen),
            Intent::Open(workspace) => self.state.open(workspace),
            Intent::ShowReview(review) => {
                self.state.review = Some(review);
                self.state.question = None;
            }
            Intent::SetFullScreen(on) => self.state.full_screen = on,
            Intent::ShowQuestion(question) => self.state.question = question,
            Intent::SetMode(mode) => self.set_mode(mode, now),
            Intent::UseRelay(relay) => {
                if let Some(workspace) = self.state.workspace {
                    let relay = Some(relay);
                    self.call_node(
                        NodeCommand::SetRelay { workspace, relay },
                        RequestPurpose::Network,
                    );
                }
            }
            Intent::ConfirmPublicRelays => {
                self.state.settings.public_relays_known = true;
                self.save_settings();
            }
            Intent::OpenRelayDialog => self.state.overlay = Overlay::OwnRelay,
            Intent::Copy(text, what) => {
                ctx.copy_text(text);
                self.state.toasts.show(ToastKind::Done, &tr!("shell-copied", what = what), "", now);
            }
            Intent::ShowMessage(kind, headline, remedy) => {
                self.state.toasts.show(kind, &headline, &remedy, now);
            }
            Intent::ShowSavedFile(path, headline, remedy) => {
                self.state.toasts.show_saved_file(path, &headline, &remedy, now);
            }
            Intent::OpenFile(path) => self.file_launches.push(files::launch_file(ctx, path)),
            Intent::ShowInFolder(path) => self.file_launches.push(files::show_in_folder(ctx, path)),
            Intent::CloseToast(id) => self.state.toasts.close(id),
            Intent::CloseOverlay => self.state.overlay = Overlay::None,
            Intent::RememberNames { me, device } => {
                self.state.settings.me = me;
                self.state.settings.device = device;
                self.save_settings();
            }
            Intent::ChangeSetting(change) => {
                self.state.settings.change(change);
                self.save_settings();
                // If the language changed, framework texts are translated at the start of the next frame.
                ctx.request_repaint();
            }
            Intent::OpenExample => self.create_example(),
            Intent::ExportAssessment(request) => {
                self.state.requests.mark_waiting(&RequestPurpose::FinalExport);
                self.bridge.export_assessment(request);
            }
            Intent::ClearResult(purpose) => self.state.requests.clear(&purpose),
        }
    }

    pub(super) fn call_node(&mut self, command: NodeCommand, purpose: RequestPurpose) {
        self.state.requests.mark_waiting(&purpose);
        self.bridge.send(command, purpose);
    }

    /// Makes a change that the user can undo.
    pub(super) fn edit(&mut self, edit: Edit, now: f64) {
        if let Some(reason) = self.state.read_only.clone() {
            self.state.toasts.show(ToastKind::Warning, tr!("shell-no-change"), &reason, now);
            return;
        }
        self.state.toasts.close_replaceable();
        let Some(workspace) = self.state.workspace(&self.node_state) else { return };
        let Some(edit) = self.drafts.clock.admit(workspace, edit, self.bridge.now()) else {
            return;
        };
        let undo = self.state.undo.inverse(workspace, &edit);
        let baseline_change = describe_new_baselines(workspace, &edit);
        let id = workspace.id;
        self.send_edit(id, edit, RequestPurpose::Edit { undo });
        if let Some(sentence) = baseline_change {
            self.state.toasts.show_undoable(tr!("shell-asked-changed"), &sentence, now);
        }
    }

    /// Sends `edit` to the node, as a new change or to undo or repeat one.
    pub(super) fn send_edit(
        &mut self,
        workspace: WorkspaceId,
        edit: Edit,
        purpose: RequestPurpose,
    ) {
        self.state.undo.note_sent(workspace, &edit);
        self.call_node(NodeCommand::Edit { workspace, edit }, purpose);
    }

    /// Sets the network mode, or opens the dialog that has to come first.
    fn set_mode(&mut self, mode: NetworkMode, now: f64) {
        if let Some(reason) = self.state.read_only.clone() {
            self.state.toasts.show(ToastKind::Warning, tr!("shell-no-change"), &reason, now);
            return;
        }
        let has_relay =
            self.state.synced_workspace(&self.node_state).is_some_and(|it| it.sync.relay.is_some());
        if mode == NetworkMode::Relay && !has_relay {
            self.state.overlay = Overlay::OwnRelay;
        } else if mode == NetworkMode::Public && !self.state.settings.public_relays_known {
            self.state.overlay = Overlay::PublicRelays;
        } else if let Some(workspace) = self.state.workspace {
            self.call_node(NodeCommand::SetMode { workspace, mode }, RequestPurpose::Network);
        }
    }

    /// Opens the example workspace, and creates it if there is none.
    fn create_example(&mut self) {
        let existing =
            self.node_state.workspaces.values().find(|it| demo::is_example(&it.workspace.name));
        if let Some(existing) = existing {
            self.state.open(existing.workspace.id);
            return;
        }
        self.state.requests.mark_waiting(&RequestPurpose::Example);
        self.bridge.create_example();
    }

    /// Runs `command`. Undo reverts unsaved input first; otherwise Undo and Redo wait until pending changes are saved.
    fn run(&mut self, ctx: &egui::Context, command: WindowCommand, now: f64) {
        let is_on_answer = self.state.screen == Screen::Answer;
        if is_on_answer && command == WindowCommand::Undo && self.drafts.answer.undo_unsaved() {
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
            self.state.toasts.show(
                ToastKind::Warning,
                &tr!("shell-not-now", what = title),
                reason,
                now,
            );
            return;
        }
        match command {
            WindowCommand::Go(screen) => self.state.go(screen),
            WindowCommand::Palette => {
                self.palette_input = PaletteInput::default();
                self.toggle(Overlay::Palette);
            }
            WindowCommand::Find if self.state.screen.has_filter() => {
                self.state.overlay = Overlay::None;
                ctx.memory_mut(|it| it.request_focus(filter::id()));
            }
            WindowCommand::Find => self.run_now(ctx, WindowCommand::Palette, now),
            WindowCommand::Help => self.toggle(Overlay::Help),
            WindowCommand::Messages => {
                self.toggle(Overlay::Messages);
                self.state.toasts.mark_read();
            }
            WindowCommand::Details => self.state.details = !self.state.details,
            WindowCommand::Undo => self.undo(now),
            WindowCommand::Redo => self.redo(now),
            WindowCommand::SyncNow => self.sync_now(),
            WindowCommand::NetworkOff => self.set_mode(NetworkMode::Off, now),
            WindowCommand::NetworkLan => self.set_mode(NetworkMode::Lan, now),
            WindowCommand::NetworkRelay => self.state.overlay = Overlay::OwnRelay,
            WindowCommand::NetworkPublic => self.set_mode(NetworkMode::Public, now),
            WindowCommand::Larger => self.zoom(1),
            WindowCommand::Smaller => self.zoom(-1),
            WindowCommand::NormalSize => self.zoom(0),
            WindowCommand::FollowSystem => self.set_appearance(Appearance::System),
            WindowCommand::Light => self.set_appearance(Appearance::Light),
            WindowCommand::Dark => self.set_appearance(Appearance::Dark),
            WindowCommand::Contrast => {
                let contrast = &mut self.state.settings.contrast;
                *contrast = match contrast {
                    Contrast::High => Contrast::Normal,
                    Contrast::Normal => Contrast::High,
                };
                self.state.overlay = Overlay::None;
                self.save_settings();
            }
            WindowCommand::Verify => self.verify(),
            WindowCommand::Quit => ctx.send_viewport_cmd(egui::ViewportCommand::Close),
        }
    }

    fn toggle(&mut self, overlay: Overlay) {
        let shown = &mut self.state.overlay;
        *shown = if *shown == overlay { Overlay::None } else { overlay };
    }

    fn sync_now(&mut self) {
        self.state.overlay = Overlay::None;
        if let Some(workspace) = self.state.workspace {
            let command = NodeCommand::SyncUntilIdle { workspace, timeout_ms: SYNC_TIMEOUT_MS };
            self.call_node(command, RequestPurpose::Sync);
        }
    }

    fn verify(&mut self) {
        self.state.overlay = Overlay::None;
        if let Some(workspace) = self.state.workspace {
            self.call_node(NodeCommand::Verify { workspace }, RequestPurpose::Verify);
        }
    }

    fn zoom(&mut self, steps: i16) {
        self.state.settings.zoom_by(steps);
        self.save_settings();
    }

    fn set_appearance(&mut self, appearance: Appearance) {
        self.state.settings.appearance = appearance;
        self.state.overlay = Overlay::None;
        self.save_settings();
    }
}
