//! Model of Devices and exchange: the sync status of each person, as reported by their devices.
//!
//! **Invariant:** a member is shown with “has everything” only if one of their devices has reported it. An exchange
//! without errors isn't enough.

use std::collections::BTreeSet;

use muster_model::{
    control::op::DeviceCard,
    ids::{DeviceId, MemberId},
    refusal::Refusal,
    rights::Permission,
    time::Timestamp,
    workspace::{Member, Workspace},
};
use muster_sync::{
    node::{
        command::{DeviceAddress, NetworkMode, RelayStatus},
        exchanges::{ExchangeOutcome, ExchangeRecord, Transport},
        state::{PeerDevice, SyncState, SyncedWorkspace},
    },
    ticket,
};
use muster_view::text::{
    advice::{self, Advice},
    delivery, explain, folder,
    i18n::tr,
    labels::{self, PersonLabel},
    marked_devices,
    members::{describe_online, describe_presence, peers, transport_label},
    refusal, remarks,
};

use super::member_actions::data::MemberAction;
use crate::{
    page::join_requests::{JoinRequestRow, join_requests},
    state::sync_status,
};

/// Input on Devices and exchange.
#[derive(Debug, Default)]
pub struct DevicesDraft {
    /// Address of another device, as typed.
    pub address: String,
    /// Member whose devices and actions are shown.
    pub open: Option<MemberId>,
    /// The dialog that confirms an action on a member.
    pub member_actions: super::member_actions::MemberActionDraft,
    /// Names of teams, as typed.
    pub teams: super::teams::TeamsDraft,
}

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct DevicesPage {
    /// All members, in the order in which they joined.
    pub people: Vec<PersonRow>,
    /// Join requests.
    pub requests: Vec<JoinRequestRow>,
    /// Warning about devices that haven't confirmed the new key after a removal.
    pub unconfirmed_key: Option<String>,
    /// Action with the recovery code: owners can replace it, others can become owners with it.
    pub recovery_code: Option<OfferedAction>,
    /// Warnings, the latest first.
    pub notes: Vec<String>,
    /// Sentence about changes that exist only on this device.
    pub own_changes: String,
    /// Whether there are such changes, and members to send them to.
    pub has_unsent: bool,
    /// Network mode.
    pub mode: NetworkMode,
    /// Sentence about the user's own relay, while it is in use.
    pub relay: Option<String>,
    /// Sentence that says whether all members use that relay.
    pub relay_sharing: Option<String>,
    /// State of the connection to the relay.
    pub relay_status: RelayStatus,
    /// Address of this device.
    pub address: Option<String>,
    /// Reason why other devices can't connect to this one, if so.
    pub unreachable: Option<&'static str>,
    /// Network error.
    pub problem: Option<String>,
    /// Exchanges of the last 30 days, the latest first.
    pub exchanges: Vec<ExchangeLine>,
}

/// A member, as the list shows them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PersonRow {
    /// Name and colour of the member.
    pub label: PersonLabel,
    /// Name, with “(you)” for the user.
    pub title: String,
    /// Whether the member is the user.
    pub is_me: bool,
    /// Role and presence; for a former member, when and by whom they were removed.
    pub subtitle: String,
    /// Whether they have received the changes of this device.
    pub received: ReceivedState,
    /// Their devices.
    pub devices: Vec<DeviceRow>,
    /// Actions on this member.
    pub actions: Vec<OfferedAction>,
}

/// A button for an action, which may be disabled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OfferedAction {
    /// The action.
    pub action: MemberAction,
    /// Label of the button.
    pub label: &'static str,
    /// Reason why the user can't do it, if so.
    pub why_not: Option<String>,
}

/// A device of a member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceRow {
    pub id: DeviceId,
    /// Name given by its owner.
    pub name: String,
    /// Sync status with this device.
    pub status: String,
    /// Verification words, with which two members can check that they mean the same device.
    pub words: String,
    /// The button that revokes the device.
    pub revoke: OfferedAction,
}

/// Whether a member has received the changes of this device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReceivedState {
    /// The member is the user of this device.
    OwnDevice,
    /// A device of theirs has reported to have everything.
    Everything,
    /// They have all changes, but can't open the user's answers to a strict review.
    Sealed,
    /// They lack this number of changes.
    Lacks(usize),
    /// None of their devices has reported yet.
    Unknown,
    /// They are a guest without a device.
    Guest,
    /// They are no longer a member.
    Removed,
}

/// An exchange, as the log shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExchangeLine {
    /// Time since the exchange, in words.
    pub time: String,
    /// Other device, number of changes, and result.
    pub description: String,
}

/// Largest number of warnings that are shown.
const MAX_NOTES: usize = 20;

impl DevicesPage {
    /// Collects the content of the page.
    pub fn new(synced: &SyncedWorkspace, now: Timestamp) -> Self {
        let (workspace, sync) = (synced.workspace.as_ref(), &synced.sync);
        let people = labels::all_members(workspace).into_iter();
        Self {
            people: people.filter_map(|it| PersonRow::new(workspace, sync, it, now)).collect(),
            requests: join_requests(workspace),
            unconfirmed_key: folder::unconfirmed_key(workspace, sync),

            recovery_code: workspace.me.map(|_| {
                let replaces =
                    workspace.may(Permission::UseRecoveryCode) == Err(Refusal::OwnerAlready);
                OfferedAction::new(
                    workspace,
                    if replaces { MemberAction::ReplaceCode } else { MemberAction::BecomeOwner },
                )
            }),
            notes: explain::describe_notes(workspace).into_iter().rev().take(MAX_NOTES).collect(),
            own_changes: describe_own_changes(workspace, sync),
            has_unsent: sync.only_here > 0 && workspace.members.len() > 1,
            mode: sync.mode,
            relay: sync.relay.as_ref().filter(|_| sync.mode == NetworkMode::Relay).map(|it| {
                let url = it.url.to_string();
                if it.token.is_some() {
                    tr!("people-relay-token", url = url)
                } else {
                    tr!("people-relay", url = url)
                }
            }),
            relay_sharing: muster_view::text::network_mode::describe_relay_sharing(sync),
            relay_status: sync.relay_status,
            address: sync.address.as_ref().map(DeviceAddress::to_string),
            unreachable: why_unreachable(sync),
            problem: sync.network_problem.clone(),
            exchanges: sync
                .exchanges
                .iter()
                .map(|it| ExchangeLine::new(workspace, it, now))
                .collect(),
        }
    }
}

impl PersonRow {
    fn new(
        workspace: &Workspace,
        sync: &SyncState,
        label: PersonLabel,
        now: Timestamp,
    ) -> Option<Self> {
        let member = workspace.members.get(&label.id)?;
        let is_me = Some(label.id) == workspace.me;
        let devices = member.own_devices().map(|it| device_row(workspace, sync, it, now)).collect();
        let role = labels::role(member.role);
        let presence =
            describe_presence(workspace, sync, member, |at| sync_status::format_ago(at, now));
        let subtitle = match member.removed {
            None => format!("{role} · {presence}"),
            Some(_) => tr!("people-former", role = role, gone = presence),
        };
        let received = match member.removed {
            Some(_) => ReceivedState::Removed,
            None if is_me => ReceivedState::OwnDevice,
            None if member.guest => ReceivedState::Guest,
            None => received_state(workspace, sync, member),
        };
        let member_actions: &[MemberAction] = match (is_me, member.removed.is_some()) {
            (true, _) => &[MemberAction::ChangeRole(label.id), MemberAction::Remove(label.id)],
            (false, true) => &[MemberAction::InviteBack(label.id)],
            (false, false) => &[
                MemberAction::ChangeRole(label.id),
                MemberAction::InviteBack(label.id),
                MemberAction::Remove(label.id),
            ],
        };
        let can_exclude = !is_me && !workspace.reviews_to_exclude_from(label.id).is_empty();
        let exclusion = can_exclude.then_some(MemberAction::RemoveWithAnswers(label.id));
        let member_actions = member_actions.iter().copied().chain(exclusion);
        Some(Self {
            title: if is_me { tr!("people-me", name = &label.name) } else { label.name.clone() },
            is_me,
            subtitle,
            received,
            devices,
            actions: member_actions.map(|it| OfferedAction::new(workspace, it)).collect(),
            label,
        })
    }

    /// Returns the reasons why actions are disabled, each once.
    pub fn reasons(&self) -> BTreeSet<&str> {
        let devices = self.devices.iter().map(|it| &it.revoke);
        self.actions.iter().chain(devices).filter_map(|it| it.why_not.as_deref()).collect()
    }
}

impl OfferedAction {
    /// Offers `action` to the user.
    pub fn new(workspace: &Workspace, action: MemberAction) -> Self {
        Self {
            action,
            label: action.label(workspace),
            why_not: why_not(workspace, action.permission()),
        }
    }
}

impl ReceivedState {
    /// Describes the state in a few words.
    pub fn describe(self) -> String {
        match self {
            Self::OwnDevice => tr!("people-has-itself").to_owned(),
            Self::Everything => tr!("people-has-everything").to_owned(),
            Self::Sealed => tr!("people-has-sealed").to_owned(),
            Self::Lacks(n) => tr!("people-has-lacks", n = n),
            Self::Unknown => tr!("people-has-unknown").to_owned(),
            Self::Guest => tr!("people-has-guest").to_owned(),
            Self::Removed => tr!("people-has-gone").to_owned(),
        }
    }
}

fn received_state(workspace: &Workspace, sync: &SyncState, member: &Member) -> ReceivedState {
    if peers(sync, member).any(|it| it.has_everything) {
        let is_sealed = delivery::has_answers_sealed_for_others(workspace);
        return if is_sealed { ReceivedState::Sealed } else { ReceivedState::Everything };
    }
    let known = peers(sync, member).filter(|it| it.online || it.last_seen.is_some());
    // They also lack changes that exist only on this device.
    match known.map(|it| it.lacks).min().unwrap_or(0).max(sync.only_here) {
        0 => ReceivedState::Unknown,
        lacks => ReceivedState::Lacks(lacks),
    }
}

fn device_row(
    workspace: &Workspace,
    sync: &SyncState,
    card: &DeviceCard,
    now: Timestamp,
) -> DeviceRow {
    let peer = sync.peers.get(&card.device);
    let presence = match peer {
        _ if card.device == workspace.device => tr!("people-device-here").to_owned(),
        Some(PeerDevice { online: true, transport, .. }) => describe_online(*transport),
        Some(PeerDevice { last_seen: Some(at), .. }) => {
            tr!("people-seen", ago = sync_status::format_ago(*at, now))
        }
        Some(_) | None => tr!("people-never").to_owned(),
    };
    let presence = match workspace.marks.get(&card.device).filter(|it| it.other_holder().is_some())
    {
        Some(mark) => format!(
            "{presence} · {}",
            marked_devices::describe_admission(mark, &|it| remarks::plain_name(workspace, it))
        ),
        None => presence,
    };
    let has_everything = peer.is_some_and(|it| {
        it.has_everything
            && (workspace.me == Some(it.member)
                || !delivery::has_answers_sealed_for_others(workspace))
    });
    DeviceRow {
        id: card.device,
        name: card.name.clone(),
        status: if has_everything {
            tr!("people-device-has-everything", there = presence)
        } else {
            presence
        },
        words: ticket::verification_words(workspace.id, &card.device),
        revoke: OfferedAction::new(workspace, MemberAction::RevokeDevice(card.device)),
    }
}

fn describe_own_changes(workspace: &Workspace, sync: &SyncState) -> String {
    if workspace.is_only_on_this_device() {
        return tr!("people-mine-alone").to_owned();
    }
    match sync.only_here {
        0 if !sync.folders.is_empty() => tr!("people-mine-in-folder").to_owned(),
        0 => tr!("people-mine-everywhere").to_owned(),
        n => {
            let changes = tr!("people-mine-only-here", n = n);
            let when = if folder::shared_folder(sync).is_some() {
                tr!("people-mine-by-folder")
            } else if !sync.has_automatic_way() {
                tr!("people-mine-later")
            } else {
                tr!("people-mine-by-itself")
            };
            format!("{changes} {when}")
        }
    }
}

/// Returns the reason why other devices can't connect to this one, if there is one.
pub fn why_unreachable(sync: &SyncState) -> Option<&'static str> {
    match sync.mode {
        NetworkMode::Off => Some(tr!("people-unreachable-off")),
        NetworkMode::Loopback => Some(tr!("people-unreachable-loopback")),
        NetworkMode::Relay | NetworkMode::Public if sync.relay_status == RelayStatus::Connected => {
            None
        }
        NetworkMode::Relay | NetworkMode::Public if sync.relay_status != RelayStatus::Unused => {
            Some(tr!("people-unreachable-relay"))
        }
        NetworkMode::Lan | NetworkMode::Relay | NetworkMode::Public => {
            let sockets = sync.address.as_ref().map(|it| it.sockets.as_slice())?;
            let is_local_only = sockets.iter().all(|it| it.ip().is_loopback());
            is_local_only.then_some(tr!("people-unreachable-none"))
        }
    }
}

/// Returns the reason why the user doesn't have `permission`, if so.
pub fn why_not(workspace: &Workspace, permission: Permission) -> Option<String> {
    workspace.may(permission).err().map(|it| refusal::headline(&it))
}

impl ExchangeLine {
    fn new(workspace: &Workspace, exchange: &ExchangeRecord, now: Timestamp) -> Self {
        let with = match exchange.device {
            Some(device) => {
                format!(
                    "{}, {}",
                    labels::device_name(workspace, Some(device)),
                    transport_label(exchange.transport)
                )
            }
            None if exchange.transport == Transport::Folder => {
                tr!("people-exchange-folder").to_owned()
            }
            None => tr!("people-exchange-bundle").to_owned(),
        };
        let outcome = match &exchange.outcome {
            ExchangeOutcome::Equal if exchange.device.is_none() => None,
            ExchangeOutcome::Equal => Some(tr!("people-exchange-equal").to_owned()),
            ExchangeOutcome::Incomplete => Some(tr!("people-exchange-partly").to_owned()),
            ExchangeOutcome::RefusedByPeer(cut) => {
                Some(advice::on_disconnect(tr!("people-exchange-other"), cut).headline)
            }
            ExchangeOutcome::RefusedHere(cut) => Some(tr!(
                "people-exchange-hung-up",
                why = advice::headlines::disconnect_headline(cut)
            )),
        };
        let mut description =
            tr!("people-exchange", with = with, n = exchange.received, sent = exchange.sent);
        if let Some(outcome) = outcome {
            description = format!("{description} · {outcome}");
        }
        Self { time: sync_status::format_ago(exchange.ended, now), description }
    }
}

impl DevicesDraft {
    /// Parses the typed address; `None` if nothing was typed.
    pub fn parse_address(&self) -> Option<Result<DeviceAddress, Advice>> {
        let text = self.address.trim();
        (!text.is_empty()).then(|| text.parse().map_err(|err| advice::on_address(&err)))
    }
}
