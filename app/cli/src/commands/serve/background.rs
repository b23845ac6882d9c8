//! `muster serve --background`: the process that the window and the login entry start.
//!
//! **Invariant:** it never gives up while it is on duty. After any fault it opens the data folder
//! again.

mod lasting_fault;
mod notifier;

use std::{cell::Cell, fs, io, pin::pin, sync::Arc, time::Duration};

use muster_core::collect::background::{Health, has_fault_at_opening, has_storage_fault, has_work};
use muster_sync::{
    node::{Pace, state::NodeState},
    store::FileLock,
};
use muster_system::{
    background::{BackgroundSync, Duty},
    machine_settings::MachineSettings,
};
use tokio::time::{sleep, timeout};

use self::{lasting_fault::LastingFault, notifier::Notifier};
use super::{TurnEnd, TurnStart, take_turns};
use crate::{
    arguments::global::GlobalOptions,
    output::{CliOutput, OutputFormat, failure::Failure},
    session::CliSession,
    window::Window,
};

const LOCK_ATTEMPTS: usize = 10;
const LOCK_PAUSE: Duration = Duration::from_millis(200);
/// Time that an update gets to put the new program or settings file in place.
const UPDATE_TIME: Duration = Duration::from_secs(5);
/// Wait after the first fault. It doubles with each further one, because a locked keychain asks the
/// user each time.
const FIRST_PAUSE: Duration = Duration::from_secs(10);
const LONGEST_PAUSE: Duration = Duration::from_hours(1);

pub(super) async fn run(
    globals: &GlobalOptions,
    window: &dyn Window,
    signal: impl Future<Output = ()>,
) -> Result<(), Failure> {
    let data_dir = globals.data_dir()?;
    let background = BackgroundSync::of_user(&data_dir).ok_or_else(Failure::no_background)?;
    let modified = || fs::metadata(background.program()).and_then(|it| it.modified()).ok();
    let installed = modified();
    // Only a new process follows a changed settings file.
    let is_outdated =
        || modified() != installed || MachineSettings::read() != *MachineSettings::current();
    let duty = background.duty();
    let is_signalled = Cell::new(false);
    if matches!(duty, Duty::Serve | Duty::Pause) {
        let Some(_only_process) = take_lock(&background).await? else { return Ok(()) };
        let mut pace = Pace::new(&data_dir);
        let end_of_duty = pace.wait_until(|| background.duty() != duty || is_outdated());
        let end = async {
            tokio::select! { () = signal => is_signalled.set(true), () = end_of_duty => {} }
        };
        if duty == Duty::Serve {
            let notifier = Notifier::new(&background, window);
            let fault = LastingFault::new(&background, &data_dir, window);
            let mut service =
                Service { background: &background, notifier, fault, pause: FIRST_PAUSE };
            service.run(globals, end).await;
        } else {
            end.await;
        }
    }
    if is_outdated() {
        sleep(UPDATE_TIME).await;
    }
    match background.duty() {
        Duty::Retire => background.retire()?,
        Duty::Serve | Duty::Pause if !background.program().exists() => background.retire()?,
        // The settings file may have been damaged for a moment only, and be as it was again.
        Duty::Serve | Duty::Pause if !is_signalled.get() => {
            background.start_process()?;
        }
        Duty::Serve | Duty::Pause | Duty::Yield => {}
    }
    Ok(())
}

/// Takes the lock of the one background process; `None` if another keeps it. A process that is
/// ending, or one that only looks whether there is another, holds it for a moment.
async fn take_lock(background: &BackgroundSync) -> io::Result<Option<FileLock>> {
    for _ in 0..LOCK_ATTEMPTS {
        if let Some(lock) = background.lock_process()? {
            return Ok(Some(lock));
        }
        sleep(LOCK_PAUSE).await;
    }
    Ok(None)
}

/// The state that outlasts a turn at the data folder.
struct Service<'a> {
    background: &'a BackgroundSync,
    notifier: Notifier<'a>,
    fault: LastingFault<'a>,
    /// Wait after the next fault.
    pause: Duration,
}

impl Service<'_> {
    /// Takes turns until `end` completes, or there is nothing to sync.
    async fn run(&mut self, globals: &GlobalOptions, end: impl Future<Output = ()>) {
        // At login, standard error may be a file on the disk that is full.
        let mut out =
            CliOutput::with_streams(OutputFormat::Text, Box::new(io::sink()), Box::new(io::sink()));
        let mut end = pin!(end);
        loop {
            let work = async |session: &CliSession, start: TurnStart, _: &mut CliOutput| {
                self.serve(session, start).await
            };
            let Err(failure) = take_turns(globals, &mut end, &mut out, work).await else { return };
            let err = failure.advice().map_or_default(|it| it.headline);
            tracing::warn!(err, "background sync is tried again");
            self.fault.note(Health::Faulty).await;
            tokio::select! { () = wait_and_double(&mut self.pause) => {}, () = &mut end => return }
        }
    }

    /// Notifies the user while the node syncs.
    async fn serve(&mut self, session: &CliSession, start: TurnStart) -> Result<TurnEnd, Failure> {
        if start == TurnStart::AfterForeground {
            self.notifier.skip_news(session);
        }
        let Self { background, notifier, fault, pause } = self;
        // A locked keychain asks the user at each attempt. After two days, once per login is enough.
        let has_fault = if fault.has_lasted() { has_storage_fault } else { has_fault_at_opening };
        tokio::select! {
            end = wait_for_end(session, background, has_fault, pause) => end,
            never = fault.watch(session) => match never {},
            never = notifier.watch(session) => match never {},
        }
    }
}

/// Waits until the data folder has to be opened again, or has nothing to sync. Removes the login
/// entry in that case.
async fn wait_for_end(
    session: &CliSession,
    background: &BackgroundSync,
    has_fault: fn(&NodeState) -> bool,
    pause: &mut Duration,
) -> Result<TurnEnd, Failure> {
    let mut node_state = session.node().watch_state();
    let consent = background.state();
    let has_ended = |state: &Arc<NodeState>| has_fault(state) || !has_work(state, consent);
    let is_idle = loop {
        match timeout(LONGEST_PAUSE, node_state.wait_for(has_ended)).await {
            Ok(Ok(state)) => break !has_fault(&state),
            Ok(Err(_node_stopped)) => break false,
            // The next fault has nothing to do with earlier ones.
            Err(_elapsed) => *pause = FIRST_PAUSE,
        }
    };
    if is_idle {
        // The user may have given a lasting consent since.
        if background.state() != consent {
            return Ok(TurnEnd::Paused);
        }
        background.retire()?;
        return Ok(TurnEnd::Stopped);
    }
    // The other organisations go on syncing meanwhile.
    wait_and_double(pause).await;
    Ok(TurnEnd::Paused)
}

async fn wait_and_double(pause: &mut Duration) {
    sleep(*pause).await;
    *pause = pause.saturating_mul(2).min(LONGEST_PAUSE);
}
