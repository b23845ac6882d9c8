//! Requests that the window itself waits for, not a page: changes, attachments, Sync now and
//! Verify.

use std::collections::VecDeque;

use muster_base::ids::WorkspaceId;
use muster_core::text::{
    advice::{self, Advice},
    explain,
    i18n::tr,
};
use muster_model::intent::Changeset;
use muster_sync::node::command::{Attached, AttachedFile, Committed, NewRecoveryCode, SyncSummary};

use super::App;
use crate::{
    bridge::{
        Call, Request,
        requests::{Attach, Commit},
    },
    command::WindowCommand,
    state::{
        toasts::ToastKind,
        undo::{UndoDirection, UndoStep},
    },
    task::{Responder, Task},
};

/// Requests that have no reply yet.
#[derive(Debug, Default)]
pub(super) struct PendingRequests {
    /// In the order in which the node writes them.
    changes: VecDeque<PendingChange>,
    attachments: Vec<Task<Attached>>,
    /// Requests of which only a failure is shown.
    pub(super) unattended: Vec<Task<()>>,
}

#[derive(Debug)]
struct PendingChange {
    task: Task<Committed>,
    workspace: WorkspaceId,
    origin: ChangeOrigin,
}

/// Origin of a change. Each step reverts the change; it is `None` if the change can't be reverted.
#[derive(Debug)]
pub(super) enum ChangeOrigin {
    /// A new change, with the responder of the page if that waits for it.
    Page(Option<UndoStep>, Option<Responder<Committed>>),
    Undo(Option<UndoStep>),
    Redo(Option<UndoStep>),
}

impl App {
    /// Sends a request to the node.
    pub(super) fn call<R: Request>(&mut self, request: R) -> Task<R::Reply> {
        let (call, task) = Call::start(request);
        self.bridge.send(call);
        task
    }

    /// Sends `changeset` to the node, as a new change or to undo or repeat one.
    pub(super) fn send_changeset(
        &mut self,
        workspace: WorkspaceId,
        changeset: Changeset,
        origin: ChangeOrigin,
    ) {
        self.state.undo.note_sent(workspace, changeset.edits());
        let task = self.call(Commit { workspace, changeset });
        self.pending.changes.push_back(PendingChange { task, workspace, origin });
        self.state.saving = self.pending.changes.len();
    }

    pub(super) fn attach(&mut self, workspace: WorkspaceId, attached: AttachedFile) {
        let task = self.call(Attach { workspace, attached });
        self.pending.attachments.push(task);
        self.state.attaching = self.pending.attachments.len();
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
        let mut failures = remove_finished(&mut self.pending.attachments);
        self.state.attaching = self.pending.attachments.len();
        failures.extend(remove_finished(&mut self.pending.unattended));
        for failure in failures {
            self.show_failure(&failure, now);
        }
        self.restore_read_texts(now);
        self.report_exchange(now);
        self.report_verification(now);
    }

    /// Handles the reply to the oldest pending change. Returns `false` if there is none yet.
    pub(super) fn finish_change(&mut self, now: f64) -> bool {
        let changes = &mut self.pending.changes;
        let Some(result) = changes.front_mut().and_then(|it| it.task.take()) else { return false };
        let Some(PendingChange { workspace, origin, .. }) = changes.pop_front() else {
            return false;
        };
        self.state.saving = changes.len();
        self.state.undo.handle_reply();
        let is_shown_by_page = match origin {
            ChangeOrigin::Page(step, responder) => {
                if let (Some(step), Ok(_)) = (step, &result) {
                    self.state.undo.record_edit(step);
                }
                responder.is_some_and(|it| it.respond(result.clone()))
            }
            ChangeOrigin::Undo(Some(step)) if result.is_ok() => {
                self.state.undo.record_undo(step);
                false
            }
            ChangeOrigin::Redo(Some(step)) if result.is_ok() => {
                self.state.undo.record_redo(step);
                false
            }
            ChangeOrigin::Undo(_) | ChangeOrigin::Redo(_) => false,
        };
        match result {
            Ok(Committed { recovery_code: Some(text), .. }) => {
                self.page_state.recovery_code = Task::Done(Ok(NewRecoveryCode { workspace, text }));
            }
            Ok(_) => {}
            Err(failure) => {
                self.restore_refused();
                self.state.toasts.close_replaceable();
                if !is_shown_by_page {
                    self.show_failure(&failure, now);
                }
            }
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

/// Removes the tasks that have ended, and returns the errors among their results.
fn remove_finished<T>(tasks: &mut Vec<Task<T>>) -> Vec<Advice> {
    let finished = tasks.extract_if(.., |it| !it.poll().is_running());
    finished.filter_map(|it| it.error().cloned()).collect()
}

/// Returns a message about the changes that an exchange received and sent.
fn describe_exchange(summary: &SyncSummary) -> String {
    match (summary.received, summary.sent) {
        (0, 0) if summary.reached.is_empty() => tr!("shell-nobody-reached").to_owned(),
        (0, 0) => tr!("shell-nothing-new").to_owned(),
        (received, sent) => tr!("shell-moved", received = received, sent = sent),
    }
}
