//! Runs use cases across frames. A page starts one, and can keep a [`Task`] for its end.

use std::{fmt::Debug, mem, sync::Arc};

use muster_base::{ids::WorkspaceId, progress::WorkProgress};
use muster_core::{
    text::{advice::Advice, i18n::tr},
    use_case::{CaseContext, FollowUp, Outcome, Prepared, UseCase},
};
use muster_model::intent::Intent;
use muster_sync::node::command::Committed;

use super::PageContext;
use crate::{
    bridge::requests::Run,
    command::Effect,
    state::{long_task::LongTask, toasts::ToastKind},
    task::{Responder, Task, case_advice},
};

/// The use cases that have no outcome yet.
#[derive(Debug, Default)]
pub struct RunningCases(Vec<Box<dyn AnyCase>>);

impl RunningCases {
    /// Returns the use cases that are shown while they take long.
    pub(crate) fn long_tasks(&self) -> impl Iterator<Item = Arc<LongTask>> {
        self.0.iter().filter_map(|it| it.long_task())
    }
}

#[derive(Debug)]
struct RunningCase<C: UseCase> {
    case: Arc<C>,
    workspace: Option<WorkspaceId>,
    /// The edits, until they are sent to the node.
    edits: Option<Prepared>,
    work: Task<C::Done>,
    saving: Task<Committed>,
    page: WaitingPage<C::Facts>,
    shown: Option<Arc<LongTask>>,
}

/// What the page that started a use case waits for. It shows a failure itself, unless it has
/// dropped its task.
#[derive(Debug)]
enum WaitingPage<F> {
    Nothing,
    Facts(Responder<F>),
    /// The page shows the outcome, in place of a message.
    Outcome(Responder<Outcome<F>>),
}

trait AnyCase: Debug {
    fn long_task(&self) -> Option<Arc<LongTask>>;

    /// Takes the next step. Returns the use case unless it has ended.
    fn advance(self: Box<Self>, cx: &mut PageContext<'_, ()>) -> Option<Box<dyn AnyCase>>;
}

impl<C: UseCase> AnyCase for RunningCase<C> {
    fn long_task(&self) -> Option<Arc<LongTask>> {
        self.shown.clone().filter(|_| self.work.is_running() || self.saving.is_running())
    }

    fn advance(mut self: Box<Self>, cx: &mut PageContext<'_, ()>) -> Option<Box<dyn AnyCase>> {
        if self.work.poll().is_running() || self.saving.poll().is_running() {
            return Some(self);
        }
        let progress = self.shown.as_ref().map_or_default(|it| it.progress.clone());
        if self.work.value().is_some()
            && let Some(edits) = self.edits.take().filter(|it| !it.is_empty())
        {
            let (saving, responder) = Task::start();
            self.saving = saving;
            cx.push_effect(Effect::Save(edits, responder, progress));
            return Some(self);
        }
        if progress.is_cancelled() && self.work.error().or(self.saving.error()).is_some() {
            if let WaitingPage::Outcome(page) = self.page {
                page.cancel();
            }
            cx.show(ToastKind::Done, tr!("brief-refusal-cancelled"), "");
            return None;
        }
        // A message and its Undo belong to the workspace shown. A failure can't wait for that.
        let is_hidden = self.workspace.is_some() && self.workspace != cx.state.workspace;
        if is_hidden && self.work.error().is_none() && self.saving.error().is_none() {
            return Some(self);
        }
        let result = self.work.take()?.and_then(|done| {
            let saved = self.saving.take().transpose()?.unwrap_or_default().envelopes;
            let context = CaseContext { workspace: self.workspace, ..cx.case_context() };
            self.case.outcome(context, done, &saved).map_err(case_advice)
        });
        cx.effects
            .extend(result.as_ref().ok().and_then(|it| it.undo.clone()).map(Effect::RecordUndo));
        let message = match &result {
            Ok(outcome) if outcome.headline.is_empty() => None,
            Ok(outcome) => Some(cx.outcome_message(outcome)),
            Err(Advice { headline, remedy }) => {
                Some(Effect::ShowMessage(ToastKind::Error, headline.clone(), remedy.clone()))
            }
        };
        let has_failed = result.is_err();
        let is_shown_by_page = match self.page {
            WaitingPage::Nothing => false,
            WaitingPage::Facts(page) => page.respond(result.map(|it| it.facts)) && has_failed,
            WaitingPage::Outcome(page) => page.respond(result),
        };
        if let Some(message) = message.filter(|_| !is_shown_by_page) {
            cx.push_effect(message);
            // The user may have looked away.
            cx.effects.extend(self.shown.map(|_| Effect::KeepMessage));
        }
        None
    }
}

impl<'a, D> PageContext<'a, D> {
    /// Returns the use case of a plain intent in the workspace shown. The error is the reason for a
    /// disabled control.
    pub fn prepare(&self, intent: &dyn Intent) -> Result<Prepared, String> {
        match self.state.workspace {
            Some(id) => self.prepare_in(id, intent),
            None => Err(tr!("command-why-workspace-first").to_owned()),
        }
    }

    /// Like [`Self::prepare`], in a workspace that needn't be the one shown.
    pub fn prepare_in(&self, id: WorkspaceId, intent: &dyn Intent) -> Result<Prepared, String> {
        self.check_writable(Some(id))?;
        Prepared::of_intent(intent, self.case_context().within(id))
            .map_err(|err| case_advice(err).headline)
    }

    /// Returns the doubts and edits of a use case. The error is the reason for a disabled control.
    pub fn preview<C: UseCase>(&self, case: &C) -> Result<Prepared, String> {
        if C::IS_CHANGE {
            self.check_writable(
                case.workspace().or(self.state.workspace).filter(|_| C::NEEDS_WORKSPACE),
            )?;
        }
        Prepared::of(case, self.case_context()).map_err(|err| case_advice(err).headline)
    }

    fn check_writable(&self, workspace: Option<WorkspaceId>) -> Result<(), String> {
        let synced = workspace.and_then(|it| self.node_state.workspaces.get(&it));
        let reason =
            self.state.read_only.as_ref().or(synced.and_then(|it| it.sync.read_only.as_ref()));
        reason.cloned().map_or(Ok(()), Err)
    }

    /// Carries out a plain intent in the workspace shown. A refusal is shown as a message; cautions
    /// open a dialog first.
    pub fn apply(&mut self, intent: &dyn Intent) {
        self.run_or_ask(self.prepare(intent));
    }

    /// Like [`Self::apply`], in a workspace that needn't be shown any more.
    pub fn apply_in(&mut self, id: WorkspaceId, intent: &dyn Intent) {
        self.run_or_ask(self.prepare_in(id, intent));
    }

    /// Like [`Self::apply`], and offers to undo it in a message that says `done`.
    pub fn apply_undoable(&mut self, intent: &dyn Intent, done: &str, subject: &str) {
        let prepared = self.prepare(intent);
        let is_immediate =
            prepared.as_ref().is_ok_and(|it| !it.is_empty() && it.cautions().is_empty());
        self.run_or_ask(prepared);
        if is_immediate {
            self.push_effect(Effect::ShowUndoable(done.to_owned(), subject.to_owned()));
        }
    }

    fn run_or_ask(&mut self, prepared: Result<Prepared, String>) {
        match prepared {
            Ok(prepared) if prepared.cautions().is_empty() => self.run(prepared),
            Ok(prepared) => self.shared.cautions.0 = Some(prepared),
            Err(reason) => self.show_warning(tr!("shell-no-change"), &reason),
        }
    }

    /// Carries out a use case whose doubts the page has shown. A refusal, a failure and the outcome
    /// are shown as messages.
    pub fn run<C: UseCase>(&mut self, case: C) {
        self.begin_case(case, WaitingPage::Nothing, None);
    }

    /// Like [`Self::run`], for a page that waits for the facts, and shows a failure itself.
    #[must_use]
    pub fn start<C: UseCase>(&mut self, case: C) -> Task<C::Facts> {
        let (task, responder) = Task::start();
        if self.begin_case(case, WaitingPage::Facts(responder), None) { task } else { Task::Idle }
    }

    /// Like [`Self::start`], for a page that also shows the outcome itself.
    #[must_use]
    pub fn start_quietly<C: UseCase>(&mut self, case: C) -> Task<Outcome<C::Facts>> {
        let (task, responder) = Task::start();
        if self.begin_case(case, WaitingPage::Outcome(responder), None) { task } else { Task::Idle }
    }

    /// Like [`Self::start_quietly`], for work that may take long. The window then shows `sentence`
    /// on any page, with a button that cancels `progress`. A cancelled task has no result.
    #[must_use]
    pub fn start_long<C: UseCase>(
        &mut self,
        case: C,
        sentence: &str,
        progress: WorkProgress,
    ) -> Task<Outcome<C::Facts>> {
        let (task, responder) = Task::start();
        let shown = Some(LongTask::new(sentence.to_owned(), progress));
        if self.begin_case(case, WaitingPage::Outcome(responder), shown) {
            task
        } else {
            Task::Idle
        }
    }

    /// Returns `false` if `case` is refused. Edits without work are sent in this frame, in order.
    fn begin_case<C: UseCase>(
        &mut self,
        case: C,
        page: WaitingPage<C::Facts>,
        shown: Option<Arc<LongTask>>,
    ) -> bool {
        let edits = match self.preview(&case) {
            Ok(edits) => edits,
            Err(reason) => {
                self.show_warning(tr!("shell-no-change"), &reason);
                return false;
            }
        };
        let case = Arc::new(case);
        let work = match case.without_work() {
            Some(done) => Task::Done(Ok(done)),
            None => self.call(Run(Arc::clone(&case))),
        };
        let workspace = edits.workspace_id();
        self.advance_case(Box::new(RunningCase {
            case,
            workspace,
            edits: Some(edits),
            work,
            saving: Task::Idle,
            page,
            shown,
        }));
        true
    }

    /// Takes the next step of each running use case. The shell calls it before every frame.
    pub(crate) fn advance_cases(&mut self) {
        for running in mem::take(&mut self.shared.cases.0) {
            self.advance_case(running);
        }
    }

    fn advance_case(&mut self, running: Box<dyn AnyCase>) {
        let unfinished = running.advance(&mut self.with(&mut ()));
        self.shared.cases.0.extend(unfinished);
    }

    /// Shows an outcome as a message.
    pub fn show_outcome<F>(&mut self, outcome: &Outcome<F>) {
        self.push_effect(self.outcome_message(outcome));
    }

    fn outcome_message<F>(&self, outcome: &Outcome<F>) -> Effect {
        let headline = outcome.headline.clone();
        let text = outcome.paragraph();
        match &outcome.follow_up {
            _ if !outcome.warnings.is_empty() => {
                Effect::ShowMessage(ToastKind::Warning, headline, text)
            }
            Some(FollowUp::Open(path)) => Effect::ShowSavedFile(path.clone(), headline, text),
            // Undo would take back a later change that is still being saved.
            Some(FollowUp::Undo) if self.state.saving == 0 => Effect::ShowUndoable(headline, text),
            Some(FollowUp::Undo) | None => Effect::ShowMessage(ToastKind::Done, headline, text),
        }
    }

    /// Returns the context of a use case in the workspace shown.
    pub fn case_context(&self) -> CaseContext<'a> {
        CaseContext { node_state: self.node_state, workspace: self.state.workspace, now: self.now }
    }
}
