//! The attacker's device: it was admitted like any other, and sends forged records.

use std::{collections::VecDeque, time::Duration};

use muster_base::ids::EnvelopeId;
use muster_sync::{
    format::{
        address::DeviceAddress, envelope::SealedEnvelope, index::DevicePrefix,
        join_request::JoinRequest, keys::identity::Identity, ticket::Ticket,
    },
    replica::{JoinAnswer, Replica},
    store::{EnvelopeStore as _, SqliteStore},
    transport::{
        engine::{
            session::{SessionAction, SessionInput, SyncSession},
            wire::{DisconnectReason, ReplicaState, SyncMessage},
        },
        net::{NetError, NetworkEndpoint, PeerConnection},
    },
};
use tokio::time::timeout;

use super::{TIMEOUT, bind_endpoint};

/// Time after which a peer that has acknowledged the records counts as having no objection.
const MAX_SILENCE: Duration = Duration::from_millis(700);

/// Device of Mallory, a member, that can sync honestly and send arbitrary frames.
pub(super) struct Mallory {
    pub(super) identity: Identity,
    pub(super) replica: Replica,
    net: NetworkEndpoint,
}

impl Mallory {
    /// Joins the workspace through `host`, and fetches all records.
    pub(super) async fn join(ticket: &Ticket, host: &DeviceAddress) -> Self {
        Self::join_as("Mallory", ticket, host).await
    }

    pub(super) async fn join_as(name: &str, ticket: &Ticket, host: &DeviceAddress) -> Self {
        let identity = Identity::from_seed(*ticket.invite_id().as_bytes());
        let net = bind_endpoint(&identity).await;
        let request =
            JoinRequest::to_join(ticket, identity.device_card("x"), name, identity.signer());
        let reply = net.ask_to_join(host, request.to_bytes()).await.unwrap();
        let Some(JoinAnswer::Admitted { genesis }) = JoinAnswer::parse(&reply) else {
            panic!("Mallory is admitted")
        };
        let genesis = SealedEnvelope::parse(&genesis).unwrap().verify(ticket.workspace).unwrap();
        let mut store = SqliteStore::in_memory().unwrap();
        store.append_envelopes(&[genesis]).unwrap();
        let replica = Replica::open(ticket.workspace, identity.clone(), Box::new(store)).unwrap();
        let mut mallory = Self { identity, replica, net };
        mallory.sync(host).await;
        mallory
    }

    pub(super) fn records(&mut self) -> Vec<Vec<u8>> {
        let ids: Vec<EnvelopeId> = self.replica.index().all_ids().map(|(id, _)| id).collect();
        self.replica.read_records(&ids, usize::MAX).unwrap().0
    }

    /// Returns the records that this device wrote itself.
    pub(super) fn own_records(&mut self) -> Vec<Vec<u8>> {
        let me = self.identity.device_id();
        let mine = |record: &Vec<u8>| {
            SealedEnvelope::parse(record).is_ok_and(|it| it.header().author == me)
        };
        self.records().into_iter().filter(mine).collect()
    }

    pub(super) fn import_records(&mut self, records: &[Vec<u8>]) {
        for result in self.replica.accept_records(records).unwrap() {
            result.unwrap();
        }
    }

    async fn connect(&self, to: &DeviceAddress) -> PeerConnection {
        self.net.add_address(to);
        self.net.connect(to).await.unwrap()
    }

    /// Syncs with a device like an honest member.
    pub(super) async fn sync(&mut self, with: &DeviceAddress) {
        let mut link = self.connect(with).await;
        let mut session = SyncSession::new(&self.identity.device_id(), 1, Duration::ZERO);
        let mut inputs = VecDeque::from([SessionInput::Connected]);
        loop {
            while let Some(input) = inputs.pop_front() {
                for action in session.handle(self.replica.index(), Duration::ZERO, input) {
                    match action {
                        SessionAction::Send(message) => match link.send(&message.frame()).await {
                            Err(NetError::Refused(DisconnectReason::Replaced)) => {
                                return Box::pin(self.sync(with)).await;
                            }
                            sent => sent.unwrap(),
                        },
                        SessionAction::ReadRecords { ids, budget } => {
                            let (records, looked_up) =
                                self.replica.read_records(&ids, budget).unwrap();
                            inputs.push_back(SessionInput::RecordsRead { records, looked_up });
                        }
                        SessionAction::StoreRecords(records) => {
                            let result = self.replica.accept_records(&records).unwrap();
                            let ids = result.into_iter().map(Result::unwrap).collect();
                            let bytes = records.iter().map(|it| it.len() as u64).sum();
                            inputs.push_back(SessionInput::RecordsStored {
                                ids,
                                bytes,
                                invalid: 0,
                            });
                        }
                        SessionAction::Close(reason) => panic!("{reason}"),
                        SessionAction::PeerProgressed(_)
                        | SessionAction::Synced { .. }
                        | SessionAction::GossipReceived(_) => {}
                    }
                }
            }
            if session.is_idle() {
                break;
            }
            let received = match timeout(TIMEOUT, link.recv()).await.unwrap() {
                Err(NetError::Refused(DisconnectReason::Replaced)) => {
                    return Box::pin(self.sync(with)).await;
                }
                received => received.unwrap(),
            };
            let Some(frame) = received else {
                // The device may have dialled Mallory at the same moment, and kept its own
                // connection.
                assert_eq!(link.split().1.wait_for_close().await, DisconnectReason::Replaced);
                return Box::pin(self.sync(with)).await;
            };
            inputs.push_back(SessionInput::Message(SyncMessage::decode(&frame).unwrap()));
        }
    }

    /// Sends unrequested records. Returns the reason if the peer closed the connection.
    pub(super) async fn push(&self, to: &DeviceAddress, records: &[Vec<u8>]) -> Option<String> {
        let device = DevicePrefix::of_device(&self.identity.device_id());
        let state =
            ReplicaState { root: self.replica.index().root_digest(), ..ReplicaState::default() };
        let push = SyncMessage::Push { records: records.to_vec(), state };
        self.send_frames(to, &[SyncMessage::Hello { device, state }.frame(), push.frame()]).await
    }

    /// Sends frames. Returns the reason if the peer closed the connection.
    pub(super) async fn send_frames(
        &self,
        to: &DeviceAddress,
        frames: &[Vec<u8>],
    ) -> Option<String> {
        self.net.add_address(to);
        let link = match self.net.connect(to).await {
            Ok(link) => link,
            Err(err) => return Some(err.to_string()),
        };
        let (mut sender, mut receiver) = link.split();
        for frame in frames {
            if sender.send(frame).await.is_err() {
                break;
            }
        }
        let mut patience = TIMEOUT;
        loop {
            match timeout(patience, receiver.recv()).await {
                Err(_silent) => return None,
                Ok(Ok(Some(frame))) => {
                    if matches!(SyncMessage::decode(&frame), Ok(SyncMessage::Ack { .. })) {
                        patience = MAX_SILENCE;
                    }
                }
                Ok(Ok(None)) if receiver.wait_for_close().await == DisconnectReason::Replaced => {
                    return Box::pin(self.send_frames(to, frames)).await;
                }
                Ok(Err(NetError::Refused(DisconnectReason::Replaced))) => {
                    return Box::pin(self.send_frames(to, frames)).await;
                }
                Ok(Ok(None)) => return Some("it hung up".to_owned()),
                Ok(Err(err)) => return Some(err.to_string()),
            }
        }
    }
}
