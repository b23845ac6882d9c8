//! Lookups of devices, join requests and invitations.

use muster_model::{
    control::op::DeviceCard,
    workspace::{Invite, JoinRequest, Member, Workspace},
};
use muster_view::text::marked_devices::{self, DeviceToApprove};

use super::matching::{match_any_word, match_name, pick_match};
use crate::failure::Failure;

/// Finds a member's device by its name, its id or the name of its owner.
pub(crate) fn device<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Result<(&'a Member, &'a DeviceCard), Failure> {
    let devices_of = |member: &'a Member| member.own_devices().map(move |it| (member, it));
    let all: Vec<(&Member, &DeviceCard)> =
        workspace.members.values().flat_map(devices_of).collect();
    let fits = |(owner, card): &(&Member, &DeviceCard)| {
        match_any_word(&card.name, wanted)
            .or_else(|| match_name(&card.device.to_string(), wanted))
            .or_else(|| match_any_word(&owner.name, wanted))
    };
    let name = |(owner, card): &(&Member, &DeviceCard)| {
        format!("{} of {} ({})", card.name, owner.name, card.device.short())
    };
    pick_match("device", wanted, all, fits, name)
}

/// Finds a device that the user can approve, by its name or the beginning of its id.
pub(crate) fn device_to_approve(
    workspace: &Workspace,
    wanted: &str,
) -> Result<DeviceToApprove, Failure> {
    let all = marked_devices::devices_to_approve(workspace);
    if all.is_empty() {
        let remedy = "A device is approved by its own member, on an earlier device of theirs. Sync there first";
        return Err(Failure::failed("No device can be approved here", remedy));
    }
    let fits = |it: &DeviceToApprove| {
        match_any_word(&it.name, wanted).or_else(|| match_name(&it.id.to_string(), wanted))
    };
    pick_match("device", wanted, all, fits, |it| format!("{} ({})", it.name, it.id.short()))
}

/// Finds a pending request to join, by the requester's name or the id of their device.
pub(crate) fn request<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Result<&'a JoinRequest, Failure> {
    let all: Vec<&JoinRequest> = workspace.requests.values().collect();
    let name = |it: &JoinRequest| workspace.requester_name(it).to_owned();
    let fits = |it: &&JoinRequest| {
        match_any_word(&name(it), wanted)
            .or_else(|| match_name(&it.card.device.to_string(), wanted))
    };
    pick_match("request", wanted, all, fits, |it| {
        format!("{} ({})", name(it), it.card.device.short())
    })
}

/// Finds an invitation by the beginning of its id.
pub(crate) fn invite<'a>(workspace: &'a Workspace, wanted: &str) -> Result<&'a Invite, Failure> {
    let wanted = wanted.to_lowercase();
    let begins = |it: &&Invite| !wanted.is_empty() && it.id.to_string().starts_with(&wanted);
    let mut fitting = workspace.invites.values().filter(begins);
    if let (Some(invite), None) = (fitting.next(), fitting.next()) {
        Ok(invite)
    } else {
        let headline = format!("No single invitation begins with “{wanted}”");
        Err(Failure::usage(headline, "`muster invite --list` lists them"))
    }
}
