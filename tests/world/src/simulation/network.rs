//! Simulated network: open connections and the messages in transit.
//!
//! *Due operations* are those that a replica writes by itself, such as keys for new members.

use std::{collections::BTreeMap, time::Duration};

use muster_base::ids::EnvelopeId;
use muster_sync::{
    replica::WriteError,
    transport::engine::{
        session::{SessionAction, SessionInput, SyncSession},
        wire::SyncMessage,
    },
};

use super::Simulation;
use crate::{rng::SeededRng, world::store_records};

/// Two devices by their numbers, the smaller one first.
type DevicePair = (usize, usize);

/// Connections, and the messages in transit.
pub(super) struct SimulatedNetwork {
    open: BTreeMap<DevicePair, SimulatedConnection>,
    /// Messages in transit, by their time of arrival and a serial number.
    in_transit: BTreeMap<(Duration, u64), MessageInTransit>,
    /// Side of the divided network that each device is on. Devices on different sides can't
    /// connect.
    partition: BTreeMap<usize, bool>,
    last_number: u64,
    rng: SeededRng,
    pub(super) delivered: usize,
    pub(super) bytes: usize,
}

struct SimulatedConnection {
    /// Distinguishes this connection from earlier ones between the same devices.
    number: u64,
    sessions: [SyncSession; 2],
    /// Arrival of the last message to each side. A connection keeps their order.
    last_arrival: [Duration; 2],
    /// Longest delay of a message.
    max_delay_ms: usize,
    sent_messages: usize,
    sent_bytes: usize,
}

struct MessageInTransit {
    pair: DevicePair,
    /// Number of the connection.
    number: u64,
    /// Side that receives it: 0 or 1.
    to: usize,
    bytes: Vec<u8>,
}

fn pair(a: usize, b: usize) -> DevicePair {
    (a.min(b), a.max(b))
}

impl SimulatedNetwork {
    pub(super) fn new(rng: SeededRng) -> Self {
        Self {
            open: BTreeMap::new(),
            in_transit: BTreeMap::new(),
            partition: BTreeMap::new(),
            last_number: 0,
            rng,
            delivered: 0,
            bytes: 0,
        }
    }

    /// Adds a device to the network.
    pub(super) fn add_device(&mut self, n: usize) {
        self.partition.insert(n, false);
    }

    pub(super) fn is_connected(&self, n: usize) -> bool {
        self.open.keys().any(|(a, b)| *a == n || *b == n)
    }

    /// Closes all connections of a device.
    pub(super) fn disconnect_device(&mut self, n: usize) {
        self.open.retain(|(a, b), _| *a != n && *b != n);
    }

    pub(super) fn disconnect(&mut self, a: usize, b: usize) {
        self.open.remove(&pair(a, b));
    }

    pub(super) fn disconnect_all(&mut self) {
        self.open.clear();
        self.in_transit.clear();
    }

    /// Divides the network. The bits of `seed` choose the side of each device.
    pub(super) fn partition_by_seed(&mut self, seed: u64) {
        for (n, partition) in &mut self.partition {
            *partition = (seed >> (n % 64)) & 1 == 1;
        }
        let partition = self.partition.clone();
        self.open.retain(|(a, b), _| partition.get(a) == partition.get(b));
    }

    pub(super) fn end_partition(&mut self) {
        self.partition.values_mut().for_each(|it| *it = false);
    }

    fn send(&mut self, now: Duration, pair: DevicePair, to: usize, message: &SyncMessage) {
        let Some(connection) = self.open.get_mut(&pair) else { return };
        let delay = self.rng.below(connection.max_delay_ms).max(1);
        let delay = Duration::from_millis(u64::try_from(delay).unwrap_or(1));
        let Some(last_arrival) = connection.last_arrival.get_mut(to) else { return };
        *last_arrival = (*last_arrival).max(now + delay);
        self.last_number += 1;
        let bytes = message.encode();
        connection.sent_messages += 1;
        connection.sent_bytes += bytes.len();
        self.bytes += bytes.len();
        let message = MessageInTransit { pair, number: connection.number, to, bytes };
        self.in_transit.insert((*last_arrival, self.last_number), message);
    }
}

impl Simulation {
    /// Advances the time and delivers the messages that are due.
    pub(super) fn advance_time(&mut self, time: Duration) -> Result<(), String> {
        let until = self.now + time;
        self.deliver(until)?;
        self.now = until;
        let open: Vec<DevicePair> = self.network.open.keys().copied().collect();
        for pair in open {
            for side in 0..2 {
                self.handle_input(pair, side, SessionInput::Tick)?;
            }
        }
        Ok(())
    }

    /// Delivers all messages. Fails if the devices never stop sending.
    pub(super) fn deliver_all(&mut self) -> Result<(), String> {
        let before = self.network.delivered;
        while let Some(((due, _), _)) = self.network.in_transit.first_key_value() {
            let due = *due;
            self.deliver(due)?;
            if self.network.delivered - before > 200_000 + 4_000 * self.names.len() {
                return Err("the devices never finish their exchange".to_owned());
            }
        }
        Ok(())
    }

    fn deliver(&mut self, until: Duration) -> Result<(), String> {
        while let Some(next) = self.network.in_transit.first_entry() {
            let (due, _) = *next.key();
            if due > until {
                break;
            }
            let MessageInTransit { pair, number, to, bytes } = next.remove();
            self.now = self.now.max(due);
            if self.network.open.get(&pair).is_none_or(|it| it.number != number) {
                continue;
            }
            self.network.delivered += 1;
            let mark =
                [self.now.as_nanos(), u128::try_from(to).unwrap_or(0)].map(u128::to_le_bytes);
            self.trace.update(mark.as_flattened()).update(&bytes);
            let input = match SyncMessage::decode(&bytes) {
                Ok(message) => SessionInput::Message(message),
                Err(err) => SessionInput::Garbled(err),
            };
            self.handle_input(pair, to, input)?;
        }
        Ok(())
    }

    pub(super) fn connect(&mut self, a: usize, b: usize) -> Result<(), String> {
        let (a, b) = pair(a % self.names.len(), b % self.names.len());
        let partition = &self.network.partition;
        if a == b
            || partition.get(&a) != partition.get(&b)
            || self.network.open.contains_key(&(a, b))
        {
            return Ok(());
        }
        if !self.seal_unsent(a)? || !self.seal_unsent(b)? {
            return Ok(());
        }
        let seed = self.network.rng.next_number();
        let sessions = [a, b].map(|number| {
            let name = self.name(number);
            let device = self.world.device(&name).replica.identity().device_id();
            SyncSession::new(&device, seed, self.now)
        });
        self.network.last_number += 1;
        let number = self.network.last_number;
        let max_delay_ms = *self.network.rng.one_of(&[2, 20, 300, 5_000]).unwrap_or(&2);
        let last_arrival = [self.now; 2];
        let sent_messages = 0;
        let sent_bytes = 0;
        self.network.open.insert(
            (a, b),
            SimulatedConnection {
                number,
                sessions,
                last_arrival,
                max_delay_ms,
                sent_messages,
                sent_bytes,
            },
        );
        self.handle_input((a, b), 0, SessionInput::Connected)?;
        self.handle_input((a, b), 1, SessionInput::Connected)
    }

    /// Restarts a device after a disk error. Everything that it reported as saved must still be
    /// there.
    pub(super) fn restart_after_disk_error(
        &mut self,
        device: usize,
        err: &dyn std::error::Error,
    ) -> Result<(), String> {
        let name = self.name(device);
        if !self.world.device(&name).disk_fault.has_fired() {
            return Err(format!("the disk of {name} failed without an injected fault: {err}"));
        }
        self.failures += 1;
        self.network.disconnect_device(device % self.names.len());
        self.world.reopen(&name);
        let mut own = self.saved_by.iter().filter(|(_, author)| author.as_ref() == Some(&name));
        match own.find(|(id, _)| !self.keeps(&name, id)) {
            Some((id, _)) => Err(format!("{name} lost {id} with a failing disk ({err})")),
            None => self.resume(device),
        }
    }

    /// Lets a restarted device write due operations and announce new envelopes.
    pub(super) fn resume(&mut self, device: usize) -> Result<(), String> {
        self.announce_new(device % self.names.len(), None)
    }

    /// Checks that no connection transferred much more than the logs of its two devices.
    pub(super) fn check_traffic(&mut self) -> Result<(), String> {
        let sent = |it: &SimulatedConnection| (it.sent_messages, it.sent_bytes);
        let open: Vec<(DevicePair, (usize, usize))> =
            self.network.open.iter().map(|(pair, it)| (*pair, sent(it))).collect();
        for ((a, b), (messages, bytes)) in open {
            let names = [self.name(a), self.name(b)];
            let logs =
                names.clone().map(|it| self.world.records(&it).iter().map(Vec::len).sum::<usize>());
            let limit = 2 * logs.iter().sum::<usize>() + 1_000 * messages + 65_536;
            if bytes > limit {
                let [a, b] = names;
                return Err(format!(
                    "{bytes} bytes between {a} and {b}, more than the limit of {limit}"
                ));
            }
        }
        Ok(())
    }

    /// Delivers a corrupted message.
    pub(super) fn corrupt_message(&mut self, a: usize, b: usize, seed: u64) -> Result<(), String> {
        let pair = pair(a % self.names.len(), b % self.names.len());
        if !self.network.open.contains_key(&pair) {
            return Ok(());
        }
        let mut rng = SeededRng::new(seed);
        let in_transit = self.network.in_transit.values().find(|it| it.pair == pair);
        let bytes = in_transit.map_or_else(|| rng.bytes(40), |it| it.bytes.clone());
        let input = match SyncMessage::decode(&rng.corrupt(&bytes)) {
            Ok(message) => SessionInput::Message(message),
            Err(err) => SessionInput::Garbled(err),
        };
        self.handle_input(pair, rng.below(2), input)?;
        // The two sessions may now be out of step, so the connection is closed.
        self.network.disconnect(pair.0, pair.1);
        Ok(())
    }

    /// Passes an input to one side's session, and performs the actions that it returns.
    fn handle_input(
        &mut self,
        pair: DevicePair,
        side: usize,
        input: SessionInput,
    ) -> Result<(), String> {
        let device = if side == 0 { pair.0 } else { pair.1 };
        let name = self.name(device);
        let mut inputs = std::collections::VecDeque::from([input]);
        let mut has_stored = false;
        while let Some(input) = inputs.pop_front() {
            let Some(connection) = self.network.open.get_mut(&pair) else { break };
            let Some(session) = connection.sessions.get_mut(side) else { break };
            let replica = &mut self.world.device(&name).replica;
            let actions = session.handle(replica.index(), self.now, input);
            for action in actions {
                match action {
                    SessionAction::Send(message) => {
                        self.network.send(self.now, pair, 1 - side, &message);
                    }
                    SessionAction::ReadRecords { ids, budget } => {
                        let replica = &mut self.world.device(&name).replica;
                        match replica.read_records_to_send(&ids, budget) {
                            Ok((records, looked_up)) => {
                                inputs.push_back(SessionInput::RecordsRead { records, looked_up });
                            }
                            Err(err) => return self.restart_after_disk_error(device, &err),
                        }
                    }
                    SessionAction::StoreRecords(records) => {
                        let replica = &mut self.world.device(&name).replica;
                        match store_records(replica, &records) {
                            Ok(summary) => inputs.push_back(summary),
                            Err(err) => return self.restart_after_disk_error(device, &err),
                        }
                        has_stored = true;
                    }
                    SessionAction::Close(_) => self.network.disconnect(pair.0, pair.1),
                    SessionAction::PeerProgressed(_)
                    | SessionAction::Synced { .. }
                    | SessionAction::GossipReceived(_) => {}
                }
            }
        }
        if has_stored { self.announce_new(device, Some(pair)) } else { Ok(()) }
    }

    /// Lets a device write due operations and announce its new envelopes on all connections except
    /// `except`.
    pub(super) fn announce_new(
        &mut self,
        device: usize,
        except: Option<DevicePair>,
    ) -> Result<(), String> {
        self.note_erased_envelopes();
        let name = self.name(device);
        let received: Vec<EnvelopeId> = self.world.device(&name).replica.drain_new_envelopes();
        match self.world.try_write_due_operations(&name) {
            Ok(_) | Err(WriteError::Refused(_)) => {}
            Err(err) => return self.restart_after_disk_error(device, &err),
        }
        let written: Vec<EnvelopeId> = self.world.device(&name).replica.drain_new_envelopes();
        let open: Vec<DevicePair> = self.network.open.keys().copied().collect();
        for pair in open.into_iter().filter(|(a, b)| *a == device || *b == device) {
            let announced =
                received.iter().filter(|_| except != Some(pair)).chain(&written).copied();
            let announced: Vec<EnvelopeId> = announced.collect();
            if !announced.is_empty() {
                self.handle_input(
                    pair,
                    usize::from(pair.1 == device),
                    SessionInput::NewEnvelopes(announced),
                )?;
            }
        }
        Ok(())
    }
}
