//! `muster member remove`.

use muster_base::ids::MemberId;
use muster_core::{people::make_owner::warn_before_leaving, text::advice::RemovedAuthor};
use muster_model::{
    people::{RemoveMember, RevokeDevice},
    rights::Permission,
};
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::{UserConsent, find},
    output::{
        CliOutput, failure::Failure, notes::note_older_devices, recovery_code::print_new_code,
    },
    session::CliSession,
    shared::removal::{note_folder_access, note_unsynced, sync_before_removal},
};

/// Remove a member, or a device that is lost or no longer used
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster member remove Ben\n  muster member remove --device old-laptop"
)]
pub(crate) struct Args {
    /// Full name or id of the member; `me` to leave
    #[arg(required_unless_present = "device")]
    who: Option<String>,
    /// Remove only this device: its name or id, or its user if they have only one
    #[arg(long, conflicts_with_all = ["who", "with_answers"])]
    device: Option<String>,
    /// Also exclude their answers from reviews that aren't finished; reports say so
    #[arg(long)]
    with_answers: bool,
    /// Skip confirmation
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if let Some(device) = args.device {
        return revoke_device(session, &device, args.yes.into(), out).await;
    }
    let intent =
        if args.with_answers { RemoveMember::WithAnswers } else { RemoveMember::KeepAnswers };
    remove_member(session, &args.who.unwrap_or_default(), intent, args.yes.into(), out).await
}

/// Removes a member, with or without their answers.
async fn remove_member(
    session: &CliSession,
    who: &str,
    intent_for: fn(MemberId) -> RemoveMember,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    let member = find::member_to_remove(&before.workspace, who)?;
    let id = member.id;
    let name = &member.name;
    let intent = intent_for(member.id);
    before.workspace.may(intent.permission())?;
    let is_me = before.workspace.me == Some(id);
    if member.removed.is_none() {
        let author = if is_me { RemovedAuthor::Me } else { RemovedAuthor::Member(name) };
        note_unsynced(sync_before_removal(session, &before.workspace, author).await, consent, out)?;
    }
    // The exchange may have changed the member.
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    if is_me && let Some(warning) = warn_before_leaving(&synced) {
        out.note(format!("{}. {}", warning.headline, warning.remedy))?;
    }
    note_older_devices(&synced, out)?;
    let new_code = session.apply(&intent, consent).await?.recovery_code;
    out.line(if is_me {
        format!("You left “{}”", workspace.name)
    } else {
        format!("{name} is removed")
    })?;
    let work = workspace
        .latest_assessments()
        .into_iter()
        .filter_map(|it| workspace.plans.get(&it.id))
        .flat_map(|it| it.work());
    for action in work.filter(|it| !is_me && !it.is_closed() && it.is_assigned_to(Some(id))) {
        out.note(format!(
            "“{}” needs a new owner: `muster action edit {} --owner NAME`",
            action.title,
            action.id.short()
        ))?;
    }
    if !is_me && !member.guest && member.removed.is_none() {
        note_folder_access(&synced, name, out)?;
    }
    let mut excluded_from = None;
    if intent == RemoveMember::WithAnswers(id) {
        excluded_from =
            Some(workspace.reviews_to_exclude_from(id).iter().map(|it| it.id).collect::<Vec<_>>());
    } else if workspace.may(Permission::ExcludeAnswers(id)).is_ok() {
        out.note(format!(
            "`muster member remove \"{name}\" --with-answers` excludes their answers."
        ))?;
    }
    let recovery = print_new_code(new_code, out)?;
    out.json(json!({ "removed": id, "excluded_from": excluded_from, "recovery": recovery }))
}

/// Revokes a device.
async fn revoke_device(
    session: &CliSession,
    which: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    let (member, card) = find::device_to_revoke(&before.workspace, which)?;
    let name = &card.name;
    before.workspace.may(Permission::RevokeDevice(card.device))?;
    let warning = sync_before_removal(session, &before.workspace, RemovedAuthor::Device).await;
    // The exchange may have changed the device.
    let synced = session.synced_workspace()?;
    note_unsynced(warning.filter(|_| synced.sync.has_peer_besides(card.device)), consent, out)?;
    if let Some(seen) = synced.sync.peers.get(&card.device).and_then(|it| it.last_seen) {
        out.note(format!("“{name}” was last seen {}.", local_time::format_minute(seen)))?;
    }
    note_older_devices(&synced, out)?;
    session.apply(&RevokeDevice(card.device), consent).await?;
    out.line(format!("“{name}” of {} was removed", member.name))?;
    note_folder_access(&synced, &format!("“{name}”"), out)?;
    if session.synced_workspace()?.workspace.leaves_new_key_to_others() {
        out.note("A facilitator's device makes a new key as soon as it receives this: sync soon.")?;
    }
    out.json(json!({ "revoked": card.device, "member": member.id }))
}
