//! Handles the replies of the node.

use muster_sync::node::{
    command::{CommandReply, SyncSummary},
    state::SyncedWorkspace,
};
use muster_view::text::{
    advice::{self, Advice},
    explain,
    i18n::tr,
    restore::RestoreSummary,
    screen::Screen,
};

use super::App;
use crate::{
    command::WindowCommand,
    state::{
        requests::{RequestPurpose, RequestState},
        toasts::ToastKind,
        undo::UndoDirection,
    },
};

/// Describes a restored workspace and the next steps.
fn describe_restored(synced: &SyncedWorkspace) -> String {
    let summary = RestoreSummary::new(synced);
    let mut sentences = summary.sentences();
    sentences.push(if summary.has_colleagues {
        tr!("welcome-restored-next").to_owned()
    } else {
        tr!("welcome-restored-next-alone").to_owned()
    });
    sentences.join(". ")
}

impl App {
    /// Handles the reply to a request: shows a message or stores the result for the page, then runs the undo and redo
    /// that had to wait for it.
    pub(super) fn handle_reply(
        &mut self,
        ctx: &egui::Context,
        purpose: RequestPurpose,
        result: Result<CommandReply, Advice>,
    ) {
        let now = ctx.input(|it| it.time);
        self.state.requests.handle_reply(&purpose);
        let is_change = purpose.is_change();
        if is_change {
            self.state.undo.handle_reply();
        }
        match result {
            Ok(CommandReply::Draft { workspace, draft }) => self.restore_draft(workspace, &draft),
            Ok(reply) => self.handle_success(purpose, reply, now),
            Err(problem) => {
                if is_change {
                    self.restore_refused();
                    self.state.toasts.close_replaceable();
                }
                if !self.state.requests.store_error(&purpose, &problem) {
                    self.state.toasts.show(
                        ToastKind::Error,
                        &problem.headline,
                        &problem.remedy,
                        now,
                    );
                }
            }
        }
        while let Some(direction) = self.state.undo.next_ready() {
            let command = match direction {
                UndoDirection::Undo => WindowCommand::Undo,
                UndoDirection::Redo => WindowCommand::Redo,
            };
            self.run_now(ctx, command, now);
            self.state.undo.extend_wait();
        }
    }

    /// Stores the result of a successful request. Some results also open another page or show a message.
    fn handle_success(&mut self, purpose: RequestPurpose, reply: CommandReply, now: f64) {
        if let (RequestPurpose::Example, CommandReply::Joined { workspace }) = (&purpose, &reply) {
            self.state.requests.example = RequestState::Ready(*workspace);
            self.state.open(*workspace);
            return;
        }
        if let (RequestPurpose::Restore, CommandReply::Joined { workspace }) = (&purpose, &reply) {
            self.state.requests.clear(&purpose);
            self.drafts.restore = None;
            self.state.open(*workspace);
            let synced = self.node_state.workspaces.get(workspace);
            let text = synced.map(|it| describe_restored(it)).unwrap_or_default();
            self.state.toasts.show(ToastKind::Done, tr!("welcome-restored"), &text, now);
            return;
        }
        if purpose == RequestPurpose::Create {
            self.drafts.welcome.clear_workspace();
        }
        match (&purpose, &reply) {
            (RequestPurpose::Create, CommandReply::Created { workspace, .. })
            | (RequestPurpose::Join, CommandReply::Joined { workspace }) => {
                self.state.workspace = Some(*workspace);
                self.state.go(Screen::Overview);
            }
            (RequestPurpose::NewReview, CommandReply::Saved { envelopes }) => {
                self.state.requests.opened_review = RequestState::Ready(envelopes.clone());
            }
            (RequestPurpose::FinalExport, CommandReply::Done) => {
                self.state.requests.final_export = RequestState::Ready(());
            }
            (RequestPurpose::Sync, CommandReply::Synced(it)) => {
                self.state.toasts.show(ToastKind::Done, &describe_exchange(it), "", now);
                let workspace = self.state.workspace(&self.node_state).filter(|_| !it.idle);
                let unfinished =
                    workspace.map(|workspace| advice::on_unfinished_sync(workspace, it));
                if let Some(Advice { headline, remedy }) = unfinished {
                    self.state.toasts.show(ToastKind::Warning, &headline, &remedy, now);
                }
            }
            (RequestPurpose::Verify, CommandReply::Verified(it)) => {
                let (kind, headline) = match explain::describe_problems(it).first() {
                    None => (ToastKind::Done, tr!("shell-all-check-out", n = it.envelopes)),
                    Some(first) => (ToastKind::Error, first.clone()),
                };
                self.state.toasts.show(kind, &headline, "", now);
            }
            _ => {}
        }
        self.remember_step(purpose);
        self.state.requests.store_reply(reply);
    }
}

/// Returns a message about the changes that an exchange received and sent.
fn describe_exchange(summary: &SyncSummary) -> String {
    match (summary.received, summary.sent) {
        (0, 0) if summary.reached.is_empty() => tr!("shell-nobody-reached").to_owned(),
        (0, 0) => tr!("shell-nothing-new").to_owned(),
        (received, sent) => tr!("shell-moved", received = received, sent = sent),
    }
}
