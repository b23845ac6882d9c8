//! Network modes: `off` applies to every process, and a single synchronisation reaches any member
//! that is online.

use muster_base::ids::DeviceId;
use muster_model::{content::edit::Edit, control::op::RenameTarget, intent::Changeset};
use muster_sync::{
    format::{address::NetworkMode, join_request::JoinRequest, keys::identity::Identity},
    node::command::SyncSummary,
    replica::JoinAnswer,
    transport::net::NetworkEndpoint,
};
use serde_json::json;

use crate::{security::attackers::TestNode, support::devices::Device};

const DAY: u64 = 86_400_000;

/// Returns the number in the environment variable `name`.
fn number_from_env(name: &str, default: usize) -> usize {
    std::env::var(name).ok().and_then(|it| it.parse().ok()).unwrap_or(default)
}

#[test]
fn switching_the_network_off_ends_a_running_server_and_is_stored() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    let listed_mode = || ana.json(&["--offline", "org", "list"])["workspaces"][0]["mode"].clone();
    let stored_mode = || ana.json(&["config"])["sync"].clone();

    let refused = ana.run(&["serve"]);
    assert_eq!(refused.code, 3, "a person has to switch it on: {refused:?}");
    assert!(refused.err.contains("The network of “Harbour” is switched off"), "{refused:?}");
    assert!(refused.err.contains("muster config sync lan"), "{refused:?}");
    assert_eq!(stored_mode(), json!("off"));

    // `Device::serve` passes `--bind`, which switches the network on for one run. The stored mode
    // stays off, and `config sync off` still ends the run.
    let mut online = ana.serve();
    ana.ok(&["config", "sync", "off"]);
    assert!(online.wait_until_end().success());
    ana.ok(&["config", "sync", "lan"]);
    let mut online = ana.serve();
    ana.ok(&["config", "sync", "off"]);
    assert!(online.wait_until_end().success());
    assert_eq!((listed_mode(), stored_mode()), (json!("off"), json!("off")));

    let refused = ana.run(&["--bind", "127.0.0.1", "serve"]);
    assert!(refused.code == 3 && refused.err.contains("is switched off"), "{refused:?}");
    let refused = ana.run(&["--bind", "127.0.0.1", "sync", "--for", "1s"]);
    assert!(refused.code == 3 && refused.err.contains("is switched off"), "{refused:?}");
    let refused = ana.run(&["sync", "--for", "1s"]);
    assert!(refused.code == 3 && refused.err.contains("is switched off"), "{refused:?}");
    let refused = ana.run(&["--offline", "sync"]);
    assert!(refused.code == 1 && refused.err.contains("Omit --offline"), "{refused:?}");
    assert_eq!(stored_mode(), json!("off"));
}

/// Lets `count` members join through `host`. Their devices then go offline, and `node` knows their
/// last addresses.
async fn add_absent_members(host: &TestNode, node: &TestNode, count: usize) {
    let workspace = host.snapshot().id;
    for index in 0..count {
        let ticket = host.ticket(&format!("Member {index}"), DAY).await;
        let identity = Identity::from_seed([u8::try_from(index).unwrap() + 100; 32]);
        let net = NetworkEndpoint::bind(identity.endpoint_secret(), NetworkMode::Loopback, None)
            .await
            .unwrap();
        let request = JoinRequest::to_join(
            &ticket,
            identity.device_card("x"),
            &ticket.heading.invitee,
            identity.signer(),
        );
        let reply = net.ask_to_join(&host.address().await, request.to_bytes()).await.unwrap();
        assert!(matches!(JoinAnswer::parse(&reply), Some(JoinAnswer::Admitted { .. })));
        let address = net.address();
        net.close(std::time::Duration::ZERO).await;
        node.node.dial(workspace, address).await.unwrap();
    }
}

async fn sync(node: &TestNode) -> SyncSummary {
    node.node.sync_until_idle(node.snapshot().id, 30_000).await.unwrap()
}

/// The environment variable `MUSTER_MEMBERS` sets the number of members, `MUSTER_SYNCS` that of
/// repetitions.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_synchronisation_finds_the_only_member_who_is_online() {
    let members = number_from_env("MUSTER_MEMBERS", 13);
    let runs = number_from_env("MUSTER_SYNCS", 2);
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = TestNode::start(&temp_dir, "ana").await;
    let ben = TestNode::start(&temp_dir, "ben").await;
    let name = "Harbour".to_owned();
    let me = "Ana".to_owned();
    let device = "desk".to_owned();
    ana.node.create_workspace(name, me, device).await.unwrap();
    ben.join(&ana, "Ben").await;
    add_absent_members(&ana, &ben, members - 2).await;
    ben.sync_with(&ana).await;
    assert_eq!(ben.snapshot().members.len(), members);
    ben.node.stop().await;

    let online: Vec<DeviceId> =
        ana.snapshot().own_member().unwrap().devices.iter().map(|it| it.device).collect();
    for run in 0..runs {
        let ben = TestNode::start(&temp_dir, "ben").await;
        let synced = sync(&ben).await;
        assert_eq!((synced.reached, synced.idle), (online.clone(), true), "run {run}");
        ben.node.stop().await;
    }
    ana.node.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_synchronisation_with_one_device_succeeds_although_another_has_vanished() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben, cleo] = ["ana", "ben", "cleo"].map(|it| Device::new(temp_dir.path().join(it)));
    tokio::task::block_in_place(|| ana.create_org("Harbour", "Ana"));
    let tickets = ["Ben", "Cleo"].map(|it| ana.invite(&[it]));
    let online_ana = ana.serve();
    ben.run_online(&["join", &tickets[0], "--me", "Ben"]);
    cleo.run_online(&["join", &tickets[1], "--me", "Cleo"]);
    ben.sync_to(&online_ana);
    let online_cleo = cleo.serve();
    let ben = TestNode::start(&temp_dir, "ben").await;
    let workspace = ben.snapshot().id;
    let dial =
        async |address: &str| ben.node.dial(workspace, address.parse().unwrap()).await.unwrap();
    dial(&online_cleo.address).await;
    assert_eq!(sync(&ben).await.reached.len(), 2);

    // Cleo's process is killed, so Ben's connection to it stays open, and the next change never
    // reaches it.
    drop(online_cleo);
    let me = ben.snapshot().me.unwrap();
    let edit = Edit::Rename { of: RenameTarget::Member(me), to: "Benjamin".to_owned() };
    ben.node.commit(workspace, Changeset::unchecked(vec![edit])).await.unwrap();
    dial(&online_ana.address).await;
    let summary = sync(&ben).await;
    assert!(summary.idle && summary.interrupted.is_empty(), "{summary:?}");
    ben.node.stop().await;
}

/// Returns Ana, Ben and Cleo, all offline. Cleo joined after Ben's last exchange.
fn team_with_newcomer(folder: &std::path::Path) -> [Device; 3] {
    let [ana, ben, cleo] = ["ana", "ben", "cleo"].map(|it| Device::new(folder.join(it)));
    ana.create_org("Harbour", "Ana");
    let tickets = ["Ben", "Cleo"].map(|it| ana.invite(&[it]));
    let host = ana.serve();
    ben.run_online(&["join", &tickets[0], "--me", "Ben"]);
    cleo.run_online(&["join", &tickets[1], "--me", "Cleo"]);
    drop(host);
    assert_eq!(ben.snapshot().workspace.members.len(), 2);
    [ana, ben, cleo]
}

#[test]
fn a_member_who_joined_later_becomes_known_by_their_bundle() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [_, ben, cleo] = team_with_newcomer(temp_dir.path());
    let bundle = temp_dir.path().join("cleo.muster-bundle");
    cleo.ok(&["export", bundle.to_str().unwrap()]);
    ben.ok(&["import", bundle.to_str().unwrap()]);
    assert_eq!(ben.snapshot().workspace.members.len(), 3);
    ben.sync_with(&cleo);
}

#[test]
fn a_newcomer_shows_its_admission_to_an_older_member() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [_, ben, cleo] = team_with_newcomer(temp_dir.path());
    cleo.sync_with(&ben);
    assert_eq!(ben.snapshot().workspace.members.len(), 3);
}

#[test]
fn a_device_that_stays_on_passes_a_request_on_while_the_inviter_is_offline() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben, cleo] = ["ana", "ben", "cleo"].map(|it| Device::new(temp_dir.path().join(it)));
    ana.create_org("Harbour", "Ana");
    let ticket = ana.invite(&["Ben"]);
    let host = ana.serve();
    ben.run_online(&["join", &ticket, "--me", "Ben"]);
    drop(host);
    let always_on = ben.serve();
    ana.sync_to(&always_on);

    let ticket = ana.invite(&["Cleo"]);
    ana.sync_to(&always_on);
    assert!(cleo.run_online(&["join", &ticket]).contains("Your request has arrived"));
    ana.sync_to(&always_on);
    assert!(cleo.run_online(&["join", &ticket, "--me", "Cleo"]).contains("You joined “Harbour”"));
    let late = Device::new(temp_dir.path().join("eve"));
    let refused = late.run(&["--bind", "127.0.0.1", "join", &ticket, "--me", "Eve"]);
    assert!(refused.err.contains("it was already used"), "{refused:?}");
}

#[test]
fn doctor_names_the_failing_step_on_the_way_to_the_relay() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    // The setting needs no workspace. Nothing listens at this port, so nothing leaves this machine.
    let refused = ana.run(&["config", "proxy", "ana:sesame@127.0.0.1:1"]);
    assert!(refused.code == 2 && refused.err.contains("`muster config proxy -`"), "{refused:?}");
    let set = ana.run_with_input("ana:sesame@127.0.0.1:1\n", &["config", "proxy", "-"]);
    assert_eq!(set.out, "proxy = http://127.0.0.1:1\n", "{set:?}");
    ana.create_org("Harbour", "Ana");
    ana.ok(&["config", "sync", "https://relay.invalid"]);

    let doctor = ana.run(&["doctor"]);
    assert_eq!(doctor.code, 1, "{doctor:?}");
    assert!(doctor.out.contains("WRONG  relay, proxy: the proxy does not answer"), "{doctor:?}");
    assert!(!doctor.out.contains("relay, connection") && !doctor.out.contains("sesame"));
    assert!(!ana.ok(&["--offline", "doctor"]).contains("relay, "));
}
