//! Requests that the window itself waits for, not a page: changes, Sync now and Verify.

use std::{collections::VecDeque, sync::Arc};

use muster_base::{ids::WorkspaceId, progress::WorkProgress};
use muster_core::{
    text::{
        advice::{self, Advice},
        explain,
        i18n::tr,
    },
    use_case::{
        Prepared,
        undo::{UndoDirection, UndoStep, UndoSubject},
    },
};
use muster_sync::node::command::{Committed, NewRecoveryCode, SyncSummary};

use super::App;
use crate::{
    bridge::{Call, Request, requests::Save},
    command::WindowCommand,
    state::{long_task::LongTask, toasts::ToastKind},
    task::{Responder, Task},
};

/// Changes that have no reply yet, in the order in which the node writes them.
pub(super) type PendingChanges = VecDeque<PendingChange>;

#[derive(Debug)]
pub(super) struct PendingChange {
    task: Task<Committed>,
    workspace: WorkspaceId,
    has_files: bool,
    shown: Arc<LongTask>,
    /// The step that reverts it, if it can be reverted.
    inverse: Option<UndoStep>,
    origin: ChangeOrigin,
}

/// Origin of a change.
#[derive(Debug)]
pub(super) enum ChangeOrigin {
    /// A new change, whose use case waits for it.
    Page(Responder<Committed>),
    /// Undo or redo of a change with this subject.
    History(UndoDirection, UndoSubject),
}

impl App {
    /// Sends a request to the node.
    pub(super) fn call<R: Request>(&mut self, request: R) -> Task<R::Reply> {
        let (call, task) = Call::start(request);
        self.bridge.send(call);
        task
    }

    /// Sends `edits` to the node, as a new change or to undo or repeat one.
    pub(super) fn save(&mut self, edits: Prepared, origin: ChangeOrigin, progress: WorkProgress) {
        let synced = edits.workspace_id().and_then(|it| self.node_state.workspaces.get(&it));
        let Some(workspace) = synced.map(|it| &it.workspace) else { return };
        let inverse = self.state.undo.inverse(workspace, edits.changes().edits());
        let workspace = workspace.id;
        self.state.undo.note_sent(workspace, edits.changes().edits());
        let has_files = edits.changes().has_files();
        let shown = LongTask::new(tr!("shell-saving-change").to_owned(), progress);
        let task = self.call(Save(edits, shown.progress.clone()));
        self.pending.push_back(PendingChange {
            task,
            workspace,
            has_files,
            shown,
            inverse,
            origin,
        });
        self.count_pending();
    }

    fn count_pending(&mut self) {
        self.state.saving = self.pending.len();
        self.state.oldest_change = self.pending.front().map(|it| Arc::clone(&it.shown));
        self.state.attaching = self.pending.iter().filter(|it| it.has_files).count();
    }

    /// Handles the replies that have arrived, and runs the undo and redo that had to wait for them.
    pub(super) fn handle_replies(&mut self, ctx: &egui::Context, now: f64) {
        while self.finish_change(now) {
            while let Some(direction) = self.state.undo.next_ready() {
                let command = match direction {
                    UndoDirection::Undo => WindowCommand::Undo,
                    UndoDirection::Redo => WindowCommand::Redo,
                };
                self.run_now(ctx, command, now);
                self.state.undo.extend_wait();
            }
        }
        let ended: Vec<_> = self.unattended.extract_if(.., |it| !it.poll().is_running()).collect();
        for failure in ended.iter().filter_map(Task::error) {
            self.show_failure(failure, now);
        }
        self.restore_read_texts(now);
        self.report_exchange(now);
        self.report_verification(now);
    }

    /// Handles the reply to the oldest pending change. Returns `false` if there is none yet.
    pub(super) fn finish_change(&mut self, now: f64) -> bool {
        let Some(result) = self.pending.front_mut().and_then(|it| it.task.take()) else {
            return false;
        };
        let Some(PendingChange { workspace, inverse, origin, .. }) = self.pending.pop_front()
        else {
            return false;
        };
        self.count_pending();
        self.state.undo.handle_reply();
        match &result {
            Ok(Committed { recovery_code: Some(text), .. }) => {
                self.page_state.recovery_code =
                    Task::Done(Ok(NewRecoveryCode { workspace, text: text.clone() }));
            }
            Ok(_) => {}
            Err(_) => {
                self.restore_refused();
                self.state.toasts.close_replaceable();
            }
        }
        let inverse = inverse.filter(|_| result.is_ok());
        match (origin, result) {
            (ChangeOrigin::Page(responder), result) => {
                if let Some(step) = inverse {
                    self.state.undo.record_edit(step);
                }
                responder.respond(result);
            }
            (ChangeOrigin::History(direction, subject), Ok(_)) => {
                if let Some(step) = inverse {
                    self.state.undo.record_reversal(direction, UndoStep { subject, ..step });
                }
            }
            (ChangeOrigin::History(..), Err(failure)) => self.show_failure(&failure, now),
        }
        true
    }

    fn report_exchange(&mut self, now: f64) {
        match self.page_state.exchange.take() {
            None => {}
            Some(Err(failure)) => self.show_failure(&failure, now),
            Some(Ok(summary)) => {
                let synced = self.state.synced_workspace(&self.node_state);
                let problem = synced.and_then(|it| it.sync.relay_status.problem());
                if let Some(problem) = problem.filter(|_| summary.reached.is_empty()) {
                    return self.show_failure(&advice::on_relay_problem(problem), now);
                }
                self.state.toasts.show(ToastKind::Done, &describe_exchange(&summary), "", now);
                if !summary.idle
                    && let Some(workspace) = self.state.workspace(&self.node_state)
                {
                    let Advice { headline, remedy } =
                        advice::on_unfinished_sync(workspace, &summary);
                    self.state.toasts.show(ToastKind::Warning, &headline, &remedy, now);
                }
            }
        }
    }

    fn report_verification(&mut self, now: f64) {
        match self.page_state.verification.take() {
            None => {}
            Some(Err(failure)) => self.show_failure(&failure, now),
            Some(Ok(report)) => {
                let (kind, headline) = match explain::describe_problems(&report).first() {
                    None => (ToastKind::Done, tr!("shell-all-check-out", n = report.envelopes)),
                    Some(first) => (ToastKind::Error, first.clone()),
                };
                self.state.toasts.show(kind, &headline, "", now);
            }
        }
    }

    fn show_failure(&mut self, failure: &Advice, now: f64) {
        self.state.toasts.show(ToastKind::Error, &failure.headline, &failure.remedy, now);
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
