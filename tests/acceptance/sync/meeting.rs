//! Devices that meet at an awkward moment: during a join, after a reminder, or while another
//! process runs the network.

use std::{sync::Arc, time::Duration};

use muster_sync::{
    format::{
        address::NetworkMode, bundle::RequestFile, join_request::JoinRequest,
        keys::identity::Identity,
    },
    node::state::{NodeEvent, NodeState},
    transport::net::{IncomingConnection, NetworkEndpoint},
};
use tempfile::TempDir;
use tokio::time::timeout;

use crate::{
    security::attackers::TestNode,
    support::devices::{Device, FRAMEWORK, start_review},
};

const DAY: u64 = 86_400_000;
const TIMEOUT: Duration = Duration::from_mins(1);

async fn start_owner(temp_dir: &TempDir) -> TestNode {
    let ana = TestNode::start(temp_dir, "ana").await;
    let name = "Harbour".to_owned();
    let me = "Ana".to_owned();
    let device = "desk".to_owned();
    ana.node.create_workspace(name, me, device).await.unwrap();
    ana
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_newcomer_who_lacks_the_list_of_members_causes_no_warning() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = start_owner(&temp_dir).await;
    let ticket = ana.ticket("Ben", DAY).await;
    let mut events = ana.node.subscribe_events();
    let ben = Identity::from_seed([77; 32]);
    let net =
        NetworkEndpoint::bind(ben.endpoint_secret(), NetworkMode::Loopback, None).await.unwrap();
    let request = JoinRequest::to_join(&ticket, ben.device_card("pad"), "Ben", ben.signer());
    net.ask_to_join(&ana.address().await, RequestFile::seal(&request, [7; 24]).encode())
        .await
        .unwrap();
    ana.node.dial(ticket.workspace, net.address()).await.unwrap();
    // Ana's second introduction shows that she was turned away after the first.
    for _ in 0..2 {
        let incoming = timeout(TIMEOUT, net.accept()).await.unwrap();
        assert!(matches!(incoming, Some(IncomingConnection::Introduction { .. })));
    }
    while let Ok(event) = events.try_recv() {
        assert!(!matches!(event, NodeEvent::Warning { .. }), "{event:?}");
    }
    let state = Arc::clone(&ana.node.watch_state().borrow());
    assert_eq!(
        state.workspaces[&ticket.workspace].sync.peers[&ben.device_id()].last_disconnect,
        None
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_window_that_opened_during_a_command_goes_online_after_it() {
    let temp_dir = tempfile::tempdir().unwrap();
    let command = start_owner(&temp_dir).await;
    let workspace = command.ticket("Ben", DAY).await.workspace;
    let window = TestNode::start(&temp_dir, "ana").await;
    assert!(window.node.sync_until_idle(workspace, 1).await.is_err(), "the network is in use");
    command.node.stop().await;
    let is_online = |it: &Arc<NodeState>| it.workspaces[&workspace].sync.address.is_some();
    timeout(TIMEOUT, window.node.watch_state().wait_for(is_online)).await.unwrap().unwrap();
}

#[test]
fn a_person_who_was_invited_twice_is_awaited_and_admitted_once() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let tickets = [(); 2].map(|()| ana.invite(&["Tom", "--dimensions", "leadership"]));
    let count_awaited = || ana.ok(&["status"]).matches("Tom").count();
    assert_eq!(count_awaited(), 1);
    let _online = ana.serve();
    Device::new(temp_dir.path().join("tom")).run_online(&["join", &tickets[0]]);
    assert!(!ana.ok(&["status"]).contains("not joined yet"));
    Device::new(temp_dir.path().join("eve")).run_online(&["join", &tickets[1]]);
    assert!(ana.run(&["resolve"]).out.contains("for Tom was already used"));
}

#[test]
fn withdrawing_an_invitation_withdraws_its_reminder_too() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    for name in ["Tom", "Tom", "Uma"] {
        ana.invite(&[name, "--dimensions", "leadership"]);
    }
    ana.run_online(&["invite", "Tom", "--withdraw"]);
    let status = ana.ok(&["status"]);
    assert!(!status.contains("Tom") && status.contains("Uma"), "{status}");
}

#[test]
fn an_invited_person_answers_while_the_inviter_is_off_and_sends_once_she_is_back() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    let ben = Device::new(temp_dir.path().join("ben"));
    let run = |device: &Device, line: &str| {
        let mut command = device.program(&["--bind", "127.0.0.1"]);
        let output = command
            .args(line.split(' '))
            .env_remove("MUSTER_SYNC")
            .current_dir(&temp_dir)
            .output()
            .unwrap();
        let has_warning =
            String::from_utf8_lossy(&output.stderr).lines().any(|it| !it.starts_with("Next:"));
        assert!(output.status.success() && !has_warning, "{line}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    run(&ana, "invite Ben --dimensions staffing");
    assert!(run(&ben, "join ben.muster-ticket").contains("Ana asks for your view"));
    for number in 1..=10 {
        ben.ok(&["answer", &format!("S{number}"), "2"]);
    }
    assert!(run(&ben, "send").contains("Ana can't be reached"));
    let _online = ana.serve();
    assert!((0..20).any(|_| run(&ben, "send").contains("Ana has your answers")));
}
