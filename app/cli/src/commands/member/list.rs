//! `muster member list`.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, MemberId};
use muster_core::{
    people::marked_devices,
    setup::folder,
    text::{explain, labels},
};
use muster_model::{control::Member, snapshot::Workspace};
use muster_sync::{format::ticket, node::clock};
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure, joining},
    session::CliSession,
    shared::member_table,
};

/// List the members with their roles, questions and devices
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

pub(super) fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    joining::require_admission(&synced)?;
    let workspace = &synced.workspace;
    let members = member_table::print(session, |_| true, out)?;
    let unconfirmed = folder::unconfirmed_key(workspace, &synced.sync);
    out.lines(explain::describe_exceeded_invitations(workspace).into_iter().chain(unconfirmed))?;
    let open = workspace.invites.values().filter(|it| {
        it.is_open()
            && it.expires > clock::now()
            && (it.member.is_some() || workspace.awaits_newcomer(it))
    });
    let invited = Vec::from_iter(open.map(|it| it.name.clone()).collect::<BTreeSet<_>>());
    if !invited.is_empty() {
        out.line(format!("Invited: {}", invited.join(", ")))?;
    }
    let marked = list_marked_devices(workspace, out)?;
    out.json(json!({ "members": members, "invited": invited, "marked_devices": marked }))
}

/// Prints the devices whose user is in doubt, with the verification words of those that concern the
/// user. Returns the marked ones as JSON.
fn list_marked_devices(
    workspace: &Workspace,
    out: &mut CliOutput,
) -> Result<Vec<MarkedDevice>, Failure> {
    let mut own = workspace.own_member().into_iter().flat_map(Member::own_devices);
    let has_approver = own.any(|it| !workspace.marks.contains_key(&it.device));
    let mut json = Vec::new();
    for (device, mark) in &workspace.marks {
        let text = marked_devices::describe_admission(workspace, mark, &|it| {
            labels::plain_name(workspace, it)
        });
        if *device == workspace.device && has_approver {
            out.line(format!(
                "{text}. It is this one, and its verification words are: {}",
                ticket::verification_words(workspace.id, device)
            ))?;
        } else if *device == workspace.device {
            out.line(format!("{text}. It is this one"))?;
        } else {
            out.line(&text)?;
        }
        json.push(MarkedDevice {
            device: *device,
            member: mark.member,
            other_holder: mark.other_holder(),
            text,
        });
    }
    Ok(json)
}

/// A device that its member hasn't approved.
#[derive(serde::Serialize)]
struct MarkedDevice {
    device: DeviceId,
    member: MemberId,
    /// Another member who may hold it.
    other_holder: Option<MemberId>,
    text: String,
}
