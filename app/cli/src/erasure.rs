//! `muster erasure`: orders of other devices to erase content that this device or its backups still have.

use clap::Subcommand;
use muster_sync::node::clock;
use muster_view::{
    text::i18n::tr,
    use_case::settle_erasure::{ErasureChoice, SettleErasure, describe_order, describe_pending},
};

use super::{UserConsent, failure::Failure, json, out::CliOutput, session::CliSession};

const NONE: &str = "No erasure is waiting";

#[derive(Debug, Subcommand)]
pub(super) enum ErasureCommand {
    /// List the erasures that wait on this device
    List,
    /// Erase the content from this device and its backups now
    Confirm(ErasureArguments),
    /// Bring the content back for all members; for owners only
    Cancel(ErasureArguments),
}

#[derive(Debug, clap::Args)]
pub(super) struct ErasureArguments {
    /// Its number in `muster erasure list` [default: the only one]
    number: Option<usize>,
    /// Do it without asking
    #[arg(long)]
    yes: bool,
}

impl ErasureCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let (choice, ErasureArguments { number, yes }) = match self {
            Self::List => return list_pending(session, out).await,
            Self::Confirm(arguments) => (ErasureChoice::Confirm, arguments),
            Self::Cancel(arguments) => (ErasureChoice::Cancel, arguments),
        };
        let synced = session.synced_workspace()?;
        let chosen = match (number, synced.sync.pending_erasures.as_slice()) {
            (_, []) => return Err(Failure::failed(NONE, "`muster history` lists earlier ones")),
            (None, [only]) => Some(only),
            (None, _) => None,
            (Some(number), all) => all.get(number.wrapping_sub(1)),
        };
        let unclear =
            || Failure::usage("Name an erasure by its number", "`muster erasure list` shows them");
        let pending = chosen.ok_or_else(unclear)?.clone();
        let order = describe_order(&synced.workspace, &pending);
        let consequence = match choice {
            ErasureChoice::Confirm => Some(tr!("destroyed-pending-means")),
            ErasureChoice::Cancel => {
                pending.may_cancel.then_some("Its readers would see the content again.")
            }
        };
        if let Some(consequence) = consequence
            && !yes
        {
            return Err(Failure::decision(
                order.trim_end_matches('.'),
                format!("{consequence} To go on, use --yes"),
            ));
        }
        let case = SettleErasure { workspace: synced.workspace.id, pending, choice };
        let outcome = session.run(&case, UserConsent::Given).await?;
        out.describe(&outcome)?;
        let is_complete = outcome.warnings.is_empty();
        out.json(outcome)?;
        if is_complete { Ok(()) } else { Err(Failure::Unfinished) }
    }
}

async fn list_pending(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    for (pending, number) in synced.sync.pending_erasures.iter().zip(1_usize..) {
        out.line(format!(
            "{number}. {}",
            describe_pending(&synced.workspace, pending, clock::now())
        ))?;
        if pending.is_unseen() && synced.sync.read_only.is_none() {
            session.node().note_erasures_seen(synced.workspace.id, pending.orders.clone()).await?;
        }
    }
    if synced.sync.pending_erasures.is_empty() {
        out.line(NONE)?;
    }
    let seen = session.synced_workspace()?;
    let erasures = seen.sync.pending_erasures.iter().map(|it| json::WaitingErasure {
        description: describe_order(&seen.workspace, it),
        by: it.by,
        on_device: it.is_on_device,
        in_backup: it.is_in_backup,
        erased_at: it.erased_at,
    });
    out.json(json::ErasureList { erasures: erasures.collect() })
}

/// Tells the user of the pending erasures of all workspaces, which begins their delay. A program that reads JSON is no
/// user.
pub(super) async fn print_notices(
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if out.is_json() {
        return Ok(());
    }
    for synced in session.node_state().workspaces.values() {
        for pending in &synced.sync.pending_erasures {
            let sentences = describe_pending(&synced.workspace, pending, clock::now());
            let cancel =
                if pending.may_cancel { ", `muster erasure cancel` brings it back" } else { "" };
            out.note(format!(
                "“{}”: {sentences} `muster erasure confirm` erases it now{cancel}.",
                synced.workspace.name
            ))?;
            if pending.is_unseen() && synced.sync.read_only.is_none() {
                session
                    .node()
                    .note_erasures_seen(synced.workspace.id, pending.orders.clone())
                    .await?;
            }
        }
    }
    Ok(())
}
