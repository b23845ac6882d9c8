//! Lookups of devices, join requests and invitations.

use muster_model::{
    control::{JoinRequest, Member, op::DeviceCard},
    snapshot::Workspace,
};

use super::matching::{match_any_word, match_name_or_id, pick_match};
use crate::output::failure::Failure;

/// Finds a member's device by its name, its id or the name of its owner.
pub(crate) fn device<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Result<(&'a Member, &'a DeviceCard), Failure> {
    let devices_of = |member: &'a Member| member.own_devices().map(move |it| (member, it));
    let all: Vec<(&Member, &DeviceCard)> =
        workspace.members.values().flat_map(devices_of).collect();
    let fits = |(owner, card): &(&Member, &DeviceCard)| {
        match_name_or_id(&card.name, &card.device, wanted)
            .or_else(|| match_any_word(&owner.name, wanted))
    };
    let name = |(owner, card): &(&Member, &DeviceCard)| {
        format!("{} of {} ({})", card.name, owner.name, card.device.short())
    };
    pick_match("device", wanted, all, fits, name)
}

/// Finds a pending request to join, by the requester's name or the id of their device.
pub(crate) fn request<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Result<&'a JoinRequest, Failure> {
    let all: Vec<&JoinRequest> = workspace.requests.values().collect();
    let name = |it: &JoinRequest| workspace.requester_name(it).to_owned();
    let fits = |it: &&JoinRequest| match_name_or_id(&name(it), &it.card.device, wanted);
    pick_match("request", wanted, all, fits, |it| {
        format!("{} ({})", name(it), it.card.device.short())
    })
}
