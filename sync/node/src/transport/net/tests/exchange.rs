//! Test of sync sessions over real endpoints, without the node's clock and disk.

use std::collections::VecDeque;

use super::*;
use crate::transport::engine::{
    peers::DialledBy,
    session::{
        SessionAction, SessionInput, SyncSession,
        tests::replica::{Replica, entry},
    },
};
use muster_base::ids::DeviceId;

/// Runs a session until nothing is left to exchange. Then the dialling side closes the connection.
async fn run_session(replica: &mut Replica, device: u8, by: DialledBy, link: PeerConnection) {
    let device = DeviceId::from_bytes([device; 32]);
    let mut session = SyncSession::new(&device, 1, Duration::ZERO);
    let (mut sender, mut receiver) = link.split();
    let (frame_sender, mut frames) = mpsc::channel::<Vec<u8>>(1024);
    // If both sides alternated between reading and writing, they would wait for each other forever.
    let write = async move {
        while let Some(frame) = frames.recv().await {
            sender.send(&frame).await.unwrap();
        }
        sender
    };
    let work = async {
        let mut inputs = VecDeque::from([SessionInput::Connected]);
        loop {
            while let Some(input) = inputs.pop_front() {
                for action in session.handle(&replica.index, Duration::ZERO, input) {
                    match action {
                        SessionAction::Send(message) => {
                            frame_sender.try_send(message.frame()).unwrap();
                        }
                        SessionAction::ReadRecords { ids, budget } => {
                            inputs.push_back(replica.read_records(&ids, budget));
                        }
                        SessionAction::StoreRecords(records) => {
                            inputs.push_back(replica.store_records(&records).0);
                        }
                        SessionAction::Close(reason) => panic!("{reason}"),
                        SessionAction::PeerProgressed(_)
                        | SessionAction::Synced { .. }
                        | SessionAction::GossipReceived(_) => {}
                    }
                }
            }
            if session.is_idle() && by == DialledBy::Us {
                break;
            }
            match receiver.recv().await {
                Ok(Some(frame)) => {
                    inputs.push_back(SessionInput::Message(SyncMessage::decode(&frame).unwrap()));
                }
                Ok(None) | Err(NetError::Refused(_)) => break,
                Err(error) => panic!("{error}"),
            }
        }
        drop(frame_sender);
    };
    let (sender, ()) = tokio::join!(write, work);
    sender.close(&DisconnectReason::Leaving);
}

#[tokio::test]
async fn a_new_device_and_a_member_sync_over_real_endpoints() {
    let (ann, bob) = ann_and_bob().await;
    let mut newcomer = Replica::default();
    let mut member = Replica::default();
    for device in 0..50 {
        for seq in 0..120 {
            member.insert_envelope(entry(device, seq, 0), 450);
        }
    }
    for seq in 0..40 {
        newcomer.insert_envelope(entry(99, seq, 0), 200_000);
    }
    let listening = async {
        let Some(IncomingConnection::Sync(link)) = bob.accept().await else {
            panic!("no device connected")
        };
        run_session(&mut member, 2, DialledBy::Them, link).await;
    };
    let dialling = async {
        let link = ann.connect(&bob.address()).await.unwrap();
        run_session(&mut newcomer, 1, DialledBy::Us, link).await;
    };
    tokio::join!(listening, dialling);
    assert_eq!(newcomer.index.root_digest(), member.index.root_digest());
    assert_eq!(newcomer.store, member.store);
    assert_eq!(newcomer.index.count(), 6040);
}
