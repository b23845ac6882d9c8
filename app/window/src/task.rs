//! Work that ends in a later frame: a request to the node, or a job on a background thread. The
//! page that waits for the result keeps the task in its page state.
//!
//! Dropping a task discards the result. The work is still carried out.

use std::{
    io,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{
        Arc,
        mpsc::{self, Receiver, SyncSender, TryRecvError},
    },
    thread,
};

use muster_base::work::Meter;
use muster_core::{
    setup::safety::describe_keychain_failure,
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
    use_case::CaseError,
};
use muster_sync::{format::bundle::BundleError, node::command::CommandError};

/// Work in progress, or its result. Only [`Self::poll`] and [`Self::take`] notice that it has
/// ended.
///
/// A request to the node fails with an [`Advice`]. A job fails with a sentence, to which the page
/// adds the remedy.
#[derive(Debug, Default)]
pub enum Task<T, E = Advice> {
    /// Nothing was started, the user cancelled, or the result was taken.
    #[default]
    Idle,
    /// The work hasn't ended yet. It sends `None` if the user cancels.
    Running(Receiver<Option<Result<T, E>>>),
    /// The work has ended. After a request, the window's state of the node contains what the
    /// request changed.
    Done(Result<T, E>),
}

/// The end of a [`Task`] that receives the result. If it is dropped instead, the task fails.
#[derive(Debug)]
pub struct Responder<T>(SyncSender<Option<Result<T, Advice>>>);

/// The error of a [`Task`].
pub trait TaskError {
    /// Returns the error for work that ended without a result.
    fn interrupted() -> Self;
}

impl TaskError for Advice {
    fn interrupted() -> Self {
        window_advice(&CommandError::Stopped)
    }
}

impl TaskError for String {
    fn interrupted() -> Self {
        tr!("files-task-failed").to_owned()
    }
}

impl<T> Task<T> {
    /// Returns a running task, and the responder that ends it.
    pub fn start() -> (Self, Responder<T>) {
        let (sender, receiver) = mpsc::sync_channel(1);
        (Self::Running(receiver), Responder(sender))
    }

    /// Blocks until the result has arrived. Only for background threads: the window's thread
    /// delivers it.
    pub fn wait(self) -> Result<T, Advice> {
        let stopped = || Err(Advice::interrupted());
        match self {
            Self::Running(receiver) => receiver.recv().ok().flatten().unwrap_or_else(stopped),
            Self::Done(result) => result,
            Self::Idle => stopped(),
        }
    }
}

impl<T: Send + 'static> Task<T, String> {
    /// Runs `work` on a background thread, and wakes the window when it is done. `work` returns
    /// `None` if the user cancels. A panic ends the task with an error.
    pub fn spawn(
        ctx: egui::Context,
        work: impl FnOnce() -> Option<Result<T, String>> + Send + 'static,
    ) -> Self {
        let (sender, receiver) = mpsc::sync_channel(1);
        let failure = String::interrupted();
        let job = JobToken::of(&ctx);
        let meter = Meter::current();
        let started = start_thread(Box::new(move || {
            let outcome =
                catch_unwind(AssertUnwindSafe(|| meter.run(work))).unwrap_or(Some(Err(failure)));
            if sender.send(outcome).is_ok() {
                ctx.request_repaint();
            }
            drop(job);
        }));
        if let Err(err) = started {
            // The sender is dropped, so the task fails when it is polled.
            tracing::warn!(%err, "no thread for a background task");
        }
        Self::Running(receiver)
    }
}

/// A value of which each running job of a window holds a clone.
#[derive(Clone, Default)]
struct JobToken(Arc<()>);

impl JobToken {
    fn of(ctx: &egui::Context) -> Self {
        ctx.data_mut(|it| it.get_temp_mut_or_default::<Self>(egui::Id::NULL).clone())
    }
}

/// Returns whether any job from [`Task::spawn`] is running.
pub(crate) fn has_running_job(ctx: &egui::Context) -> bool {
    // The context has one clone, and this function another.
    Arc::strong_count(&JobToken::of(ctx).0) > 2
}

/// Starts the thread of a background task. `work` is boxed, so that this is compiled once for all
/// tasks.
fn start_thread(work: Box<dyn FnOnce() + Send>) -> io::Result<()> {
    thread::Builder::new().name("window task".to_owned()).spawn(work).map(drop)
}

impl<T, E: TaskError> Task<T, E> {
    /// Receives the result if it has arrived, and keeps it.
    pub fn poll(&mut self) -> &Self {
        if let Self::Running(receiver) = self {
            match receiver.try_recv() {
                Ok(outcome) => *self = outcome.map_or(Self::Idle, Self::Done),
                Err(TryRecvError::Empty) => {}
                Err(TryRecvError::Disconnected) => *self = Self::Done(Err(E::interrupted())),
            }
        }
        self
    }

    /// Returns the result once, if it has arrived. The task is idle afterwards.
    pub fn take(&mut self) -> Option<Result<T, E>> {
        self.poll();
        match std::mem::take(self) {
            Self::Done(result) => Some(result),
            unfinished @ (Self::Idle | Self::Running(_)) => {
                *self = unfinished;
                None
            }
        }
    }

    /// Like [`Self::take`], but a failure stays, so that the page can go on showing it.
    pub fn take_value(&mut self) -> Option<T> {
        self.poll().value()?;
        self.take()?.ok()
    }

    /// Returns the result of a task that succeeded.
    pub fn value(&self) -> Option<&T> {
        if let Self::Done(Ok(value)) = self { Some(value) } else { None }
    }

    /// Returns the reason why the task failed, if it did.
    pub fn error(&self) -> Option<&E> {
        if let Self::Done(Err(err)) = self { Some(err) } else { None }
    }

    /// Returns whether there was no result yet when the task was last polled.
    pub fn is_running(&self) -> bool {
        matches!(self, Self::Running(_))
    }
}

impl<T> Responder<T> {
    /// Ends the task with `result`. Returns `false` if the task was dropped, so that the result is
    /// discarded.
    pub fn respond(self, result: Result<T, Advice>) -> bool {
        self.0.try_send(Some(result)).is_ok()
    }

    /// Ends the task without a result.
    pub fn cancel(self) {
        drop(self.0.try_send(None));
    }
}

/// Returns advice about a use case that was refused or has failed.
pub fn case_advice(err: CaseError) -> Advice {
    match err {
        CaseError::Node(err) => window_advice(&err),
        CaseError::FileExists(path) => Advice::new(
            tr!(
                "ask-sheet-exists",
                name = path.file_name().unwrap_or_default().display().to_string()
            ),
            "",
        ),
        CaseError::Keychain(err) => {
            Advice::new(describe_keychain_failure(&err), tr!("safety-no-keychain-remedy"))
        }
        CaseError::Other(advice) => advice,
    }
}

/// Returns advice about `err` for the window. It names places in the window instead of commands.
pub fn window_advice(err: &CommandError) -> Advice {
    let remedy = match err {
        CommandError::NetworkOff => tr!("state-switch-on"),
        CommandError::NoWorkspace => tr!("state-join-again"),
        CommandError::ReadOnly(_) | CommandError::Bundle(BundleError::DeviceRemoved) => {
            tr!("state-stays-readable")
        }
        CommandError::Bundle(BundleError::NotABundle) => tr!("state-muster-file"),
        CommandError::Bundle(BundleError::NeedsPassphrase) => tr!("state-bundle-words"),
        CommandError::Bundle(BundleError::TooLarge) => tr!("state-bundle-smaller"),
        CommandError::Bundle(BundleError::OtherWorkspace) => tr!("state-bundle-elsewhere"),
        CommandError::Refused(_)
        | CommandError::Unopened(_)
        | CommandError::StoredUnopened(_)
        | CommandError::Relay(_)
        | CommandError::OtherVersion
        | CommandError::Ticket(_)
        | CommandError::TicketExpired { .. }
        | CommandError::Request(_)
        | CommandError::Network(_)
        | CommandError::NetworkBusy
        | CommandError::DataDir { .. }
        | CommandError::Bundle(_)
        | CommandError::Restore(_)
        | CommandError::Folder(_)
        | CommandError::Store(_)
        | CommandError::File(_)
        | CommandError::Identity(_)
        | CommandError::NoRandomness(_)
        | CommandError::Stopped => return advice::on_command(err),
    };
    Advice { remedy: remedy.to_owned(), ..advice::on_command(err) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(work: fn() -> Option<Result<u8, String>>) -> Task<u8, String> {
        let mut task = Task::spawn(egui::Context::default(), work);
        while task.poll().is_running() {
            thread::yield_now();
        }
        task
    }

    #[test]
    fn a_job_ends_with_its_result_or_is_cancelled() {
        assert_eq!(run(|| Some(Ok(7))).take(), Some(Ok(7)));
        assert!(matches!(run(|| None), Task::Idle));
    }

    #[test]
    fn interrupted_work_fails() {
        assert!(run(|| panic!("a bug")).error().is_some());
        let (mut task, responder) = Task::<()>::start();
        drop(responder);
        assert!(task.poll().error().is_some());
    }
}
