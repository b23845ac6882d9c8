//! The team's move to another relay or token, and the people who still depend on the old one.

use muster_base::{ids::MemberId, time::Timestamp};
use muster_model::control::{Invite, Member};
use muster_sync::{format::direct_sync::RelayMove, node::state::SyncedWorkspace};

use crate::text::{day::format_day_of, i18n::tr, labels};

/// Says until when the old relay stays in use; `None` unless a move is under way.
pub fn describe_move(synced: &SyncedWorkspace, now: Timestamp) -> Option<String> {
    let relay_move = synced.sync.switches.relay_move.as_ref()?;
    let is_under_way = !relay_move.old_relays(now).is_empty();
    is_under_way.then(|| tr!("state-move-until", day = format_day_of(relay_move.end())))
}

/// The people who haven't followed the team to its new relay.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LeftBehind {
    /// Members, in the order in which they joined. An email can bring them the change.
    pub members: Vec<MemberId>,
    /// Names of people whose invitation leads to the old relay. They need a new one.
    pub invited: Vec<String>,
    /// Whether only the relay's token has changed.
    is_about_token: bool,
}

impl LeftBehind {
    /// Finds them for a facilitator. Other users have no one to look after.
    pub fn new(synced: &SyncedWorkspace, now: Timestamp) -> Self {
        let workspace = &synced.workspace;
        let Some(relay_move) = &synced.sync.switches.relay_move else { return Self::default() };
        if !workspace.is_facilitating() {
            return Self::default();
        }
        let mut members: Vec<&Member> = workspace.members_by_seniority().collect();
        members.retain(|it| it.removed.is_none() && workspace.me != Some(it.id));
        members.retain(|it| is_left_behind(synced, relay_move, it, now));
        let is_earlier = |it: &Invite| relay_move.earlier_invites.contains(&it.id);
        let mut invited = Vec::new();
        for invite in workspace.invites.values().filter(|it| is_earlier(it) && now < it.expires) {
            let mut repeats = workspace.invites.values().filter(|it| it.repeats(invite));
            if workspace.awaits_newcomer(invite)
                && repeats.all(|it| is_earlier(it) || !it.is_open())
            {
                invited.push(invite.name.clone());
            }
        }
        invited.sort();
        Self {
            members: members.iter().map(|it| it.id).collect(),
            invited,
            is_about_token: relay_move.new_token.is_some(),
        }
    }

    /// Names the members; `None` if there are none.
    pub fn describe_members(&self, synced: &SyncedWorkspace) -> Option<String> {
        let names: Vec<String> =
            self.members.iter().map(|it| labels::member_name(&synced.workspace, *it)).collect();
        let n = names.len();
        (n > 0).then(|| {
            if self.is_about_token {
                tr!("state-token-members", names = labels::join_names(&names), n = n)
            } else {
                tr!("state-move-members", names = labels::join_names(&names), n = n)
            }
        })
    }

    /// Names the invited people, with the remedy; `None` if there are none.
    pub fn describe_invited(&self) -> Option<String> {
        let n = self.invited.len();
        (n > 0).then(|| {
            if self.is_about_token {
                tr!("state-token-invited", names = labels::join_names(&self.invited))
            } else {
                tr!("state-move-invited", names = labels::join_names(&self.invited), n = n)
            }
        })
    }
}

/// Judges by the device that `member` used last, so that an abandoned computer is no reason to name
/// them.
fn is_left_behind(
    synced: &SyncedWorkspace,
    relay_move: &RelayMove,
    member: &Member,
    now: Timestamp,
) -> bool {
    let devices = synced.sync.peers.iter().filter(|(_, it)| it.member == member.id);
    let Some((device, peer)) = devices.max_by_key(|(_, it)| (it.online, it.last_seen)) else {
        return false;
    };
    // After the 30 days, a member who has been in touch since they began has been asked, and may
    // have declined for good. One who has never connected sends by email, which still works.
    let has_had_chance = now >= relay_move.end()
        && (!peer.was_connected || peer.last_seen.is_some_and(|it| it > relay_move.at));
    synced.sync.switches.left_behind.contains(device) && !has_had_chance
}
