//! Runs whole use cases across frames. A page starts one, and gets a [`Task`] with its outcome.

use std::{fmt::Debug, mem, sync::Arc};

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_core::{
    text::{advice::Advice, i18n::tr},
    use_case::{CaseContext, FollowUp, Outcome, Preview, UseCase},
};
use muster_model::intent::Changeset;
use muster_sync::node::command::Committed;

use super::PageContext;
use crate::{
    bridge::requests::Run,
    command::Effect,
    state::toasts::ToastKind,
    task::{Responder, Task, case_advice},
};

/// The use cases that have no outcome yet.
#[derive(Debug, Default)]
pub struct RunningCases(Vec<Box<dyn AnyCase>>);

#[derive(Debug)]
struct RunningCase<C: UseCase> {
    case: Arc<C>,
    workspace: Option<WorkspaceId>,
    /// The edits, until they are sent to the node.
    changeset: Changeset,
    work: Task<C::Done>,
    saving: Task<Committed>,
    responder: Responder<Outcome<C::Facts>>,
    display: OutcomeDisplay,
}

/// The place where an outcome is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum OutcomeDisplay {
    Message,
    Page,
}

trait AnyCase: Debug {
    /// Takes the next step. Returns the use case unless it has ended.
    fn advance(self: Box<Self>, cx: &mut PageContext<'_, ()>) -> Option<Box<dyn AnyCase>>;
}

impl<C: UseCase> AnyCase for RunningCase<C> {
    fn advance(mut self: Box<Self>, cx: &mut PageContext<'_, ()>) -> Option<Box<dyn AnyCase>> {
        // Edits, undo and messages belong to the workspace shown.
        let is_hidden = self.workspace.is_some() && self.workspace != cx.state.workspace;
        if is_hidden || self.work.poll().is_running() || self.saving.poll().is_running() {
            return Some(self);
        }
        if self.work.value().is_some() && !self.changeset.is_empty() {
            self.saving = cx.commit_task(mem::take(&mut self.changeset));
            return Some(self);
        }
        let result = self.work.take()?.and_then(|done| {
            let saved: Vec<EnvelopeId> =
                self.saving.take().transpose()?.unwrap_or_default().envelopes;
            self.case.outcome(cx.case_context(self.workspace), done, &saved).map_err(case_advice)
        });
        let is_message = result.is_ok() && self.display == OutcomeDisplay::Message;
        let message = result.as_ref().map(|it| cx.outcome_message(it)).map_err(Advice::clone);
        if !self.responder.respond(result) || is_message {
            match message {
                Ok(effect) => cx.push_effect(effect),
                Err(failure) => cx.show_failure(failure),
            }
        }
        None
    }
}

impl<'a, D> PageContext<'a, D> {
    /// Returns the doubts and edits of a use case. The error is the reason for a disabled control.
    pub fn preview<C: UseCase>(&self, case: &C) -> Result<Preview, String> {
        let read_only =
            if C::NEEDS_WORKSPACE { self.read_only() } else { self.state.read_only.as_deref() };
        if C::IS_CHANGE
            && let Some(reason) = read_only
        {
            return Err(reason.to_owned());
        }
        case.preview(self.case_context(self.state.workspace))
            .map_err(|err| case_advice(err).headline)
    }

    /// Carries out a use case whose doubts the page has shown. A refusal and the outcome are shown
    /// as messages. So is a failure, unless the page keeps the task.
    pub fn run<C: UseCase>(&mut self, case: C) -> Task<Outcome<C::Facts>> {
        self.start(case, OutcomeDisplay::Message)
    }

    /// Like [`Self::run`], for a page that shows the outcome itself.
    #[must_use]
    pub fn run_quietly<C: UseCase>(&mut self, case: C) -> Task<Outcome<C::Facts>> {
        self.start(case, OutcomeDisplay::Page)
    }

    fn start<C: UseCase>(&mut self, case: C, display: OutcomeDisplay) -> Task<Outcome<C::Facts>> {
        let changeset = match self.preview(&case) {
            Ok(preview) => preview.changeset,
            Err(reason) => {
                self.show_warning(tr!("shell-no-change"), &reason);
                return Task::Idle;
            }
        };
        let case = Arc::new(case);
        let work = match case.without_work() {
            Some(done) => Task::Done(Ok(done)),
            None => self.call(Run(Arc::clone(&case))),
        };
        let workspace = if C::NEEDS_WORKSPACE { self.state.workspace } else { None };
        let (task, responder) = Task::start();
        self.advance_case(Box::new(RunningCase {
            case,
            workspace,
            changeset,
            work,
            saving: Task::Idle,
            responder,
            display,
        }));
        task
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

    fn case_context(&self, workspace: Option<WorkspaceId>) -> CaseContext<'a> {
        CaseContext { node_state: self.node_state, workspace, now: self.now }
    }
}
