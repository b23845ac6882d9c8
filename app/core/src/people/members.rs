//! Members and invitations, as the window and the command line list them.

use muster_base::time::Timestamp;
use muster_model::{control::Member, snapshot::Workspace};
use muster_sync::{node::state::SyncState, transport::net::Transport};
use muster_system::local_time;

use crate::{
    setup::silence::peers,
    text::{i18n::tr, labels, recording},
};

/// Describes in a few words whether `member` is connected, or when they were removed. For a guest,
/// it names the members who record their answers. `format_time` formats the time of the last
/// connection.
pub fn describe_presence(
    workspace: &Workspace,
    sync: &SyncState,
    member: &Member,
    format_time: impl Fn(Timestamp) -> String,
) -> String {
    if let Some(removed) = member.removed {
        let day = labels::format_day(local_time::local_day(removed.at));
        if removed.by == member.id {
            return tr!("people-left", day = day);
        }
        let by = labels::member_label(workspace, removed.by).name;
        return tr!("people-removed", by = by, day = day);
    }
    let online = peers(sync, member).find(|it| it.online);
    match (online, peers(sync, member).filter_map(|it| it.last_seen).max()) {
        _ if workspace.me == Some(member.id) => tr!("people-here").to_owned(),
        _ if member.guest => recording::describe_recorders(workspace, member),
        _ if member.own_devices().next().is_none() => tr!("people-without-device").to_owned(),
        (Some(peer), _) => describe_online(peer.transport),
        (None, Some(at)) => tr!("people-seen", ago = format_time(at)),
        (None, None) => tr!("people-never").to_owned(),
    }
}

/// Returns the label of a transport.
fn transport_label(transport: Transport) -> &'static str {
    match transport {
        Transport::ThisMachine => tr!("people-way-this-machine"),
        Transport::SameNetwork => tr!("people-way-same-network"),
        Transport::Direct => tr!("people-way-direct"),
        Transport::Relay => tr!("people-way-relay"),
    }
}

/// Describes a member or device that is connected now.
pub fn describe_online(transport: Option<Transport>) -> String {
    match transport {
        Some(transport) => tr!("people-online-way", way = transport_label(transport)),
        None => tr!("people-online").to_owned(),
    }
}

/// Names the [invited people](Workspace::invited_people) of a review, beginning with those who ask
/// to join.
pub fn describe_invited(workspace: &Workspace, names: &[String]) -> String {
    let (waiting, absent): (Vec<&str>, Vec<&str>) = names
        .iter()
        .map(String::as_str)
        .partition(|name| workspace.requests.values().any(|it| it.name == *name));
    let mut sentences = Vec::new();
    if !waiting.is_empty() {
        sentences.push(tr!("invite-awaiting-admission", names = labels::join_names(&waiting)));
    }
    if !absent.is_empty() {
        sentences.push(tr!("invite-outstanding", names = labels::join_names(&absent)));
    }
    sentences.join(". ")
}
