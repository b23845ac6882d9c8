//! Decides which devices to dial and which connections to keep.
//!
//! Normally up to six random devices are dialled, plus up to ten on the local network (*nearby*).
//! Every device dials the others when it wakes, so an absent one is tried again only briefly, and
//! then every four hours. A device that the user's answers or admission wait for is *awaited*, and
//! is dialled every two minutes. A one-off exchange (`muster sync`) dials all known devices
//! instead.
//!
//! A restored device awaits each of the others for a month, until it has met them: they can't call a
//! device that they don't know.
//!
//! A peer keeps one link to each device, so a computer and its copy *displace* each other. Both
//! notice that, and each takes the link back as soon as it has something to send.
//!
//! A device is identified by its iroh endpoint key. A *link* is an open connection. The caller
//! numbers the links, reports their state, and passes only members' devices: this module doesn't
//! control access.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use super::seeded_rng::SeededRng;
use crate::transport::engine::wire::DisconnectReason;

/// Maximum number of outgoing links (connections), including attempts.
pub const MAX_OUTGOING: usize = 6;
/// Maximum number of additional outgoing links to devices on the local network.
pub const MAX_NEARBY: usize = 10;
/// Maximum number of links that other devices opened. Further ones are closed.
pub const MAX_INCOMING: usize = 32;
/// Maximum number of outgoing links and attempts while all known devices are dialled.
pub const MAX_DIALLING_ALL: usize = 64;

const MIN_WAIT: Duration = Duration::from_secs(1);
/// Number of retries whose wait doubles from [`MIN_WAIT`] on. Together they span two minutes.
const QUICK_RETRIES: u32 = 7;
/// Wait after those retries for an awaited device, and for any other.
const AWAITED_WAIT: Duration = Duration::from_mins(2);
const IDLE_WAIT: Duration = Duration::from_hours(4);
/// Age from which a link counts as stable. If a stable link breaks, the backoff starts at
/// `MIN_WAIT` again.
const STABLE_AFTER: Duration = Duration::from_secs(30);
/// If an incoming and an outgoing link to one device open within this time, both sides are assumed
/// to have dialled simultaneously.
const SIMULTANEOUS: Duration = Duration::from_secs(10);

/// Time for which a displacement is remembered. A copy that is still online dials again well within
/// it.
const DISPLACEMENT_MEMORY: Duration = Duration::from_mins(3);

/// A device, by its endpoint key.
pub type EndpointKey = [u8; 32];
/// Id of a link, assigned by the caller.
pub type PeerLinkId = u64;

/// An event for the [`PeerTable`]: from discovery, a connection, the user or the clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PeerInput {
    /// A member's device may be reachable: found on the network, or its address was typed or came
    /// with a ticket.
    MayBeReachable(EndpointKey),
    /// A member's device was found on this network.
    FoundNearby(EndpointKey),
    /// The user asked for this member's device and gave its address. It is dialled at once, even
    /// while another attempt is running.
    DialNow(EndpointKey),
    /// This machine was suspended or changed its network. Unreachable devices may be reachable now.
    NetworkChanged,
    /// A link was opened.
    Connected { endpoint: EndpointKey, link: PeerLinkId, by: DialledBy },
    /// An attempt to dial failed.
    DialFailed(EndpointKey),
    /// A link broke or was closed.
    Disconnected { endpoint: EndpointKey, link: PeerLinkId },
    /// The device closed its only link, which worked, because it has a newer one with this device's
    /// key.
    Displaced(EndpointKey),
    /// This device has new changes.
    Changed,
    /// The device no longer belongs to a member.
    MemberRemoved(EndpointKey),
    /// Time passed. A dial that is due waits for this.
    Tick,
}

/// Side that opened a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DialledBy {
    /// This side.
    Us,
    /// The other side.
    Them,
}

/// An action that the caller performs on the network for the [`PeerTable`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PeerAction {
    /// Dial the device, replacing any running attempt. Answer with [`PeerInput::Connected`] or
    /// [`PeerInput::DialFailed`].
    Dial(EndpointKey),
    /// Close this link with this reason. Needs no reply. A link reported by
    /// [`PeerInput::Connected`] is accepted unless this action is returned for it.
    Disconnect(PeerLinkId, DisconnectReason),
}

/// Known devices, their connections, and the next time to dial each.
#[derive(Debug)]
pub struct PeerTable {
    me: EndpointKey,
    known: BTreeMap<EndpointKey, KnownPeer>,
    awaited: BTreeSet<EndpointKey>,
    /// Whether dials go through relays, where each failed one costs some 60 kB.
    uses_relay: bool,
    rng: SeededRng,
    /// Number of recent displacements at each device, and the time of the last one.
    displacements: BTreeMap<EndpointKey, (u32, Duration)>,
    /// Position of each device in the order in which all are dialled, during a one-off exchange;
    /// otherwise `None`.
    dial_order: Option<BTreeMap<EndpointKey, u64>>,
}

#[derive(Debug, Clone, Copy)]
struct KnownPeer {
    failed_attempts: u32,
    state: PeerState,
    /// Whether it was found on this network, and no attempt to dial it has failed since.
    is_nearby: bool,
    /// Whether it has been connected since its quick retries last ran out.
    was_linked: bool,
}

impl KnownPeer {
    /// Returns whether this side dials the peer, or dialled it.
    fn is_outgoing(&self) -> bool {
        match self.state {
            PeerState::Dialling { .. } | PeerState::Linked { by: DialledBy::Us, .. } => true,
            PeerState::Waiting { .. } | PeerState::Linked { by: DialledBy::Them, .. } => false,
        }
    }

    fn is_dialling(&self) -> bool {
        matches!(self.state, PeerState::Dialling { .. })
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PeerState {
    /// It may be dialled from `until` on.
    Waiting { until: Duration },
    /// This side is dialling it.
    Dialling { since: Duration },
    /// It is connected.
    Linked { link: PeerLinkId, by: DialledBy, since: Duration },
}

impl PeerTable {
    /// Creates an empty table. `seed` determines which of many devices to dial, and the exact
    /// waiting times.
    pub fn new(me: EndpointKey, seed: u64) -> Self {
        Self {
            me,
            known: BTreeMap::new(),
            awaited: BTreeSet::new(),
            uses_relay: false,
            rng: SeededRng::new(seed),
            displacements: BTreeMap::new(),
            dial_order: None,
        }
    }

    /// Returns the table for a network with relays. A device that wasn't connected gets only one
    /// quick retry there.
    #[must_use]
    pub fn with_relay(self) -> Self {
        Self { uses_relay: true, ..self }
    }

    /// Sets the awaited devices. Those that are new among them are dialled soon.
    pub fn set_awaited(&mut self, now: Duration, awaited: BTreeSet<EndpointKey>) {
        for endpoint in awaited.difference(&self.awaited) {
            if let Some(KnownPeer { state: PeerState::Waiting { until }, .. }) =
                self.known.get_mut(endpoint)
            {
                *until = now;
            }
        }
        self.awaited = awaited;
    }

    /// Processes an input and returns the resulting actions.
    pub fn handle(&mut self, now: Duration, input: PeerInput) -> Vec<PeerAction> {
        let mut out = Vec::new();
        match input {
            PeerInput::MayBeReachable(endpoint) => self.note_sighting(now, endpoint),
            PeerInput::FoundNearby(endpoint) => {
                self.note_sighting(now, endpoint);
                let dials_all = self.dial_order.is_some();
                if let Some(peer) = self.known.get_mut(&endpoint) {
                    peer.is_nearby = true;
                    // It is dialled again, because earlier attempts may have used an outdated
                    // address.
                    if dials_all && let PeerState::Waiting { until } = &mut peer.state {
                        peer.failed_attempts = 0;
                        *until = now;
                    }
                }
            }
            PeerInput::DialNow(endpoint) => self.dial_requested(now, endpoint, &mut out),
            PeerInput::NetworkChanged => self.reset_backoffs(now),
            PeerInput::Connected { endpoint, link, by } => {
                // The newer link may be this one, which was still on its way.
                if by == DialledBy::Them {
                    self.displacements.remove(&endpoint);
                }
                out.extend(self.add_link(now, endpoint, link, by));
            }
            PeerInput::DialFailed(endpoint) => {
                if self.known.get(&endpoint).is_some_and(KnownPeer::is_dialling) {
                    self.back_off(now, endpoint);
                    if let Some(peer) = self.known.get_mut(&endpoint) {
                        peer.is_nearby = false;
                    }
                }
            }
            PeerInput::Disconnected { endpoint, link } => self.remove_link(now, endpoint, link),
            PeerInput::MemberRemoved(endpoint) => {
                if let Some(PeerState::Linked { link, .. }) = self.peer_state(&endpoint) {
                    out.push(PeerAction::Disconnect(link, DisconnectReason::Removed));
                }
                self.known.remove(&endpoint);
                self.displacements.remove(&endpoint);
            }
            PeerInput::Displaced(endpoint) => {
                let (count, last) = self.displacements.entry(endpoint).or_default();
                *count = count.saturating_add(1);
                *last = now;
            }
            PeerInput::Changed => {
                for endpoint in self.displacements.keys().copied().collect::<Vec<_>>() {
                    self.note_sighting(now, endpoint);
                }
            }
            PeerInput::Tick => {
                self.displacements
                    .retain(|_, (_, since)| now.saturating_sub(*since) < DISPLACEMENT_MEMORY);
            }
        }
        self.dial_due(now, &mut out);
        out
    }

    /// Returns whether another computer uses this device's key: a peer has repeatedly preferred a
    /// link that isn't here.
    pub fn is_copy_online(&self) -> bool {
        self.displacements.values().any(|(count, _)| *count > 1)
    }

    /// Returns the known devices, whether they are connected or not.
    pub fn endpoints(&self) -> impl Iterator<Item = &EndpointKey> {
        self.known.keys()
    }

    /// Begins to dial all known devices, those in `order` first, without regard to earlier
    /// attempts, until [`Self::stop_dialling_all`].
    pub fn begin_dialling_all(&mut self, now: Duration, order: &[EndpointKey]) -> Vec<PeerAction> {
        self.dial_order = Some(order.iter().copied().zip(0..).collect());
        self.reset_backoffs(now);
        let mut out = Vec::new();
        self.dial_due(now, &mut out);
        out
    }

    /// Returns to dialling only a few devices. Open links are kept.
    pub fn stop_dialling_all(&mut self) {
        self.dial_order = None;
    }

    /// Returns whether it is worth waiting for a connection to `endpoint`: it isn't connected, no
    /// attempt has failed, and it is either not dialled yet or has been dialled for less than
    /// `time_limit`.
    pub fn is_dial_pending(
        &self,
        now: Duration,
        endpoint: &EndpointKey,
        time_limit: Duration,
    ) -> bool {
        let peer = self.known.get(endpoint).filter(|it| it.failed_attempts == 0);
        peer.is_some_and(|it| match it.state {
            PeerState::Waiting { .. } => true,
            PeerState::Dialling { since } => now.saturating_sub(since) < time_limit,
            PeerState::Linked { .. } => false,
        })
    }

    /// Returns whether [`Self::is_dial_pending`] holds for any known device.
    pub fn has_pending_dial(&self, now: Duration, time_limit: Duration) -> bool {
        // At the limit of connections no further device will be dialled, so there is nothing to
        // wait for.
        let has_room = self.count_links(DialledBy::Us) < MAX_DIALLING_ALL;
        has_room && self.known.keys().any(|it| self.is_dial_pending(now, it, time_limit))
    }

    /// Returns whether the wait for some device ends after `from`, and by `to`.
    pub fn has_dial_between(&self, from: Duration, to: Duration) -> bool {
        let is_due = |it: &KnownPeer| match it.state {
            PeerState::Waiting { until } => from < until && until <= to,
            PeerState::Dialling { .. } | PeerState::Linked { .. } => false,
        };
        self.known.values().any(is_due)
    }

    fn peer_state(&self, endpoint: &EndpointKey) -> Option<PeerState> {
        self.known.get(endpoint).map(|it| it.state)
    }

    /// Notes that a device may be reachable. After a failed attempt, that shortens the wait but
    /// doesn't end it, so that announcements on the network can't cause constant dialling.
    fn note_sighting(&mut self, now: Duration, endpoint: EndpointKey) {
        if endpoint == self.me {
            return;
        }
        let new_peer = KnownPeer {
            failed_attempts: 0,
            state: PeerState::Waiting { until: now },
            is_nearby: false,
            was_linked: false,
        };
        let peer = self.known.entry(endpoint).or_insert(new_peer);
        if let PeerState::Waiting { until } = &mut peer.state {
            let earliest = if peer.failed_attempts > 0 { now + MIN_WAIT } else { now };
            *until = earliest.min(*until);
        }
    }

    /// Dials a device that the user asked for, regardless of limits, unless it is connected. A
    /// running attempt is replaced, because it doesn't use the address that the user just gave.
    fn dial_requested(&mut self, now: Duration, endpoint: EndpointKey, out: &mut Vec<PeerAction>) {
        self.note_sighting(now, endpoint);
        if let Some(peer) = self.known.get_mut(&endpoint)
            && !matches!(peer.state, PeerState::Linked { .. })
        {
            *peer = KnownPeer {
                failed_attempts: 0,
                state: PeerState::Dialling { since: now },
                ..*peer
            };
            out.push(PeerAction::Dial(endpoint));
        }
    }

    /// Allows dialling all waiting devices again, without regard to earlier attempts.
    fn reset_backoffs(&mut self, now: Duration) {
        for peer in self.known.values_mut() {
            peer.failed_attempts = 0;
            if let PeerState::Waiting { until } = &mut peer.state {
                *until = now;
            }
        }
    }

    /// Records a new link. Returns the action that closes it if it is refused, or that closes the
    /// link it replaces.
    fn add_link(
        &mut self,
        now: Duration,
        endpoint: EndpointKey,
        link: PeerLinkId,
        by: DialledBy,
    ) -> Vec<PeerAction> {
        let mut out = Vec::new();
        let incoming = self.count_links(DialledBy::Them);
        let (failed_attempts, is_nearby) =
            self.known.get(&endpoint).map_or((0, false), |it| (it.failed_attempts, it.is_nearby));
        if let Some(PeerState::Linked { link: old, by: old_by, since }) = self.peer_state(&endpoint)
        {
            // If both sides dialled at the same time, both keep the link that the device with the
            // smaller key dialled. In all other cases the older link is assumed dead, and the newer
            // one is kept.
            let is_simultaneous = old_by != by && now.saturating_sub(since) < SIMULTANEOUS;
            let keeps_outgoing = self.me < endpoint;
            if is_simultaneous && (old_by == DialledBy::Us) == keeps_outgoing {
                return vec![PeerAction::Disconnect(link, DisconnectReason::Replaced)];
            }
            out.push(PeerAction::Disconnect(old, DisconnectReason::Replaced));
        } else if endpoint == self.me || (by == DialledBy::Them && incoming >= MAX_INCOMING) {
            return vec![PeerAction::Disconnect(link, DisconnectReason::Full)];
        }
        let state = PeerState::Linked { link, by, since: now };
        self.known
            .insert(endpoint, KnownPeer { failed_attempts, state, is_nearby, was_linked: true });
        out
    }

    fn remove_link(&mut self, now: Duration, endpoint: EndpointKey, closed_link: PeerLinkId) {
        let Some(KnownPeer {
            state: PeerState::Linked { link, since, .. }, failed_attempts, ..
        }) = self.known.get_mut(&endpoint)
        else {
            return;
        };
        if *link == closed_link {
            if now.saturating_sub(*since) >= STABLE_AFTER {
                *failed_attempts = 0;
            }
            self.back_off(now, endpoint);
        }
    }

    /// Counts a failure and schedules the next attempt, with 25 % jitter.
    fn back_off(&mut self, now: Duration, endpoint: EndpointKey) {
        let Some(peer) = self.known.get_mut(&endpoint) else { return };
        let is_awaited =
            self.awaited.contains(&endpoint) || self.displacements.contains_key(&endpoint);
        // The devices of a one-off exchange are waited for too.
        let is_wanted = is_awaited || peer.was_linked || self.dial_order.is_some();
        let quick_retries = if is_wanted || !self.uses_relay { QUICK_RETRIES } else { 1 };
        let wait = if peer.failed_attempts < quick_retries {
            MIN_WAIT * 2_u32.saturating_pow(peer.failed_attempts)
        } else {
            peer.was_linked = false;
            if is_awaited { AWAITED_WAIT } else { IDLE_WAIT }
        };
        let wait = self.rng.duration_between(wait * 3 / 4, wait * 5 / 4);
        peer.failed_attempts = peer.failed_attempts.saturating_add(1);
        peer.state = PeerState::Waiting { until: now + wait };
    }

    /// Dials due devices up to the limit. During a one-off exchange, they follow `dial_order`.
    /// Otherwise the order is random, and nearby devices have a limit of their own.
    fn dial_due(&mut self, now: Duration, out: &mut Vec<PeerAction>) {
        let Self { known, rng, dial_order, .. } = self;
        let (mut general_slots, mut nearby_slots) =
            if dial_order.is_some() { (MAX_DIALLING_ALL, 0) } else { (MAX_OUTGOING, MAX_NEARBY) };
        // Uses up one slot and returns whether one was free. A nearby device takes a general slot
        // once the nearby ones are gone.
        let mut take_slot = |peer: &KnownPeer| {
            let slots = if peer.is_nearby && nearby_slots > 0 {
                &mut nearby_slots
            } else {
                &mut general_slots
            };
            let is_free = *slots > 0;
            *slots = slots.saturating_sub(1);
            is_free
        };
        // Running attempts and open outgoing links occupy their slots first.
        for peer in known.values().filter(|it| it.is_outgoing()) {
            take_slot(peer);
        }
        let is_due =
            |it: &KnownPeer| matches!(it.state, PeerState::Waiting { until } if until <= now);
        let sort_key = |(endpoint, peer): (&EndpointKey, &KnownPeer)| match dial_order {
            // A device that did not answer comes after those that were not dialled yet.
            Some(order) => {
                let position = order.get(endpoint).copied().unwrap_or(u64::MAX);
                (peer.failed_attempts, position, *endpoint)
            }
            None => (0, rng.next_number(), *endpoint),
        };
        let mut due: Vec<_> = known.iter().filter(|(_, it)| is_due(it)).map(sort_key).collect();
        due.sort_unstable();
        for (.., endpoint) in due {
            if let Some(peer) = known.get_mut(&endpoint)
                && take_slot(peer)
            {
                peer.state = PeerState::Dialling { since: now };
                out.push(PeerAction::Dial(endpoint));
            }
        }
    }

    fn count_links(&self, dialled_by: DialledBy) -> usize {
        let linked =
            |it: &&KnownPeer| matches!(it.state, PeerState::Linked { by, .. } if by == dialled_by);
        self.known.values().filter(linked).count()
    }
}

#[cfg(test)]
mod tests;
