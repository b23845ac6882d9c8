//! `muster serve --background`: the process that the window and the login entry start.

use std::{fs, time::Duration};

use muster_sync::node::clock;
use muster_system::background::{BackgroundSync, Duty};
use tokio::time::sleep;

use super::{TurnEnd, take_turns, wait_until_none};
use crate::{
    arguments::global::GlobalOptions,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Time between two looks at the consent and at the program's file.
const DUTY_INTERVAL: Duration = Duration::from_secs(1);
/// Time that an update gets to put the new program in place.
const UPDATE_TIME: Duration = Duration::from_secs(5);
/// Wait before the second and last attempt at the keychain, which may start later than Muster.
const KEYCHAIN_WAIT: Duration = Duration::from_mins(1);

pub(super) async fn run(
    globals: &GlobalOptions,
    signal: impl Future<Output = ()>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Some(background) = BackgroundSync::of_user(&globals.data_dir()?) else {
        return Err(Failure::no_background());
    };
    let modified = || fs::metadata(background.program()).and_then(|it| it.modified()).ok();
    let installed = modified();
    let is_replaced = || modified() != installed;
    if background.duty(clock::now()) == Duty::Serve {
        let Some(_only_process) = background.lock_process()? else { return Ok(()) };
        let end_of_duty = async {
            while background.duty(clock::now()) == Duty::Serve && !is_replaced() {
                sleep(DUTY_INTERVAL).await;
            }
        };
        let end = async {
            tokio::select! { () = signal => {}, () = end_of_duty => {} }
        };
        let mut keychain_wait = Some(KEYCHAIN_WAIT);
        let work = async |session: &CliSession, _: &mut CliOutput| {
            serve(session, &background, keychain_wait.take()).await
        };
        take_turns(globals, end, out, work).await?;
    }
    if is_replaced() {
        sleep(UPDATE_TIME).await;
    }
    match background.duty(clock::now()) {
        Duty::Retire => background.retire()?,
        Duty::Serve if !background.program().exists() => background.retire()?,
        Duty::Serve if is_replaced() => background.start_process()?,
        Duty::Serve | Duty::Yield => {}
    }
    Ok(())
}

/// Waits while the node syncs. Removes the login entry once there is nothing to sync.
async fn serve(
    session: &CliSession,
    background: &BackgroundSync,
    keychain_wait: Option<Duration>,
) -> Result<TurnEnd, Failure> {
    let needs_keychain = session.node_state().unopened.iter().any(|it| it.needs_keychain);
    if needs_keychain && let Some(wait) = keychain_wait {
        sleep(wait).await;
        return Ok(TurnEnd::Paused);
    }
    let all: Vec<_> = session.node_state().workspaces.keys().copied().collect();
    wait_until_none(session, &all).await;
    // The keychain may open at the next login.
    if !needs_keychain {
        background.retire()?;
    }
    Ok(TurnEnd::Stopped)
}
