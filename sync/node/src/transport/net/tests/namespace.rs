//! Tests of which packets leave this machine. Each runs itself again in a network namespace of its
//! own, where all packets are counted.
//!
//! Needs Linux with user namespaces, `unshare` and `ip`; where these are missing, the tests print
//! `NOT TRIED` and pass.

use std::process::Command;

use super::*;

/// Environment variable that is set for tests inside the network namespace.
const IN_NAMESPACE: &str = "MUSTER_TEST_INSIDE_NAMESPACE";
/// Creates an interface with a local network, and a default route that leads nowhere. Exits with
/// `SETUP_FAILED` if that is not possible.
const SETUP: &str = "PATH=$PATH:/usr/sbin:/sbin
    ip link set lo up &&
    ip link add muster0 type veth peer name muster1 &&
    ip link set muster0 addrgenmode none &&
    ip link set muster1 addrgenmode none &&
    ip link set muster1 up &&
    ip address add 10.77.0.1/24 dev muster0 &&
    ip link set muster0 up &&
    ip route add default via 10.77.0.254 || exit 99
    exec \"$0\" --exact \"$1\" --nocapture";

const SETUP_FAILED: i32 = 99;

/// Runs a test of this file in a network namespace of its own.
#[expect(clippy::print_stderr, reason = "a skipped test must be noticed")]
fn run_in_namespace(test: &str) {
    let name = format!("transport::net::tests::namespace::{test}");
    let test_program = std::env::current_exe().unwrap();
    let unshare = Command::new("unshare")
        .args(["--user", "--map-root-user", "--net", "sh", "-c", SETUP])
        .arg(test_program)
        .arg(&name)
        .env(IN_NAMESPACE, "yes")
        .output();
    let Ok(output) = unshare else {
        eprintln!("NOT TRIED: {test}: there is no `unshare` here");
        return;
    };
    let stdout = String::from_utf8_lossy(&output.stdout);
    let stderr = String::from_utf8_lossy(&output.stderr);
    if output.status.code() == Some(SETUP_FAILED) || stderr.starts_with("unshare:") {
        eprintln!("NOT TRIED: {test}: no network of our own can be made here: {stderr}");
        return;
    }
    assert!(output.status.success() && stdout.contains("1 passed"), "{stdout}\n{stderr}");
}

fn is_in_namespace() -> bool {
    std::env::var_os(IN_NAMESPACE).is_some()
}

/// Returns the number of packets sent through the interface.
fn packets_sent() -> u64 {
    let table = std::fs::read_to_string("/proc/net/dev").unwrap();
    let line = table.lines().find_map(|it| it.trim().strip_prefix("muster0:")).unwrap();
    line.split_whitespace().nth(9).unwrap().parse().unwrap()
}

#[tokio::test]
async fn on_this_machine_only_not_one_packet_leaves() {
    if !is_in_namespace() {
        return run_in_namespace("on_this_machine_only_not_one_packet_leaves");
    }
    let before = packets_sent();
    let service = || Some(service_name(&[1; 32]));
    let ann = NetworkEndpoint::bind([1; 32], NetworkMode::Loopback, service()).await.unwrap();
    let bob = NetworkEndpoint::bind([2; 32], NetworkMode::Loopback, service()).await.unwrap();
    ann.add_address(&bob.address());
    // An address outside this machine is known too, and must not be dialled.
    let outside =
        DeviceAddress { sockets: vec!["10.77.0.9:5000".parse().unwrap()], ..bob.address() };
    ann.add_address(&outside);
    bob.allow_members([ann.address().endpoint].into());
    connect_devices(&ann, &bob).await;
    let discovered = timeout(Duration::from_secs(1), ann.next_discovered()).await;
    assert!(discovered.is_err());
    ann.close(MAX_ROUND_TRIP).await;
    bob.close(MAX_ROUND_TRIP).await;
    assert_eq!(packets_sent(), before);
}

#[tokio::test]
async fn two_devices_on_a_local_network_discover_each_other() {
    if !is_in_namespace() {
        return run_in_namespace("two_devices_on_a_local_network_discover_each_other");
    }
    let before = packets_sent();
    let service = || Some(service_name(&[1; 32]));
    let ann = NetworkEndpoint::bind([1; 32], NetworkMode::Lan, service()).await.unwrap();
    let bob = NetworkEndpoint::bind([2; 32], NetworkMode::Lan, service()).await.unwrap();
    let eve = NetworkEndpoint::bind([3; 32], NetworkMode::Lan, Some(service_name(&[9; 32])))
        .await
        .unwrap();
    assert_eq!((ann.health().problem, bob.health().problem), (None, None));
    bob.allow_members([ann.address().endpoint].into());

    let found = timeout(Duration::from_secs(20), ann.next_discovered()).await.unwrap();
    assert_eq!(found, bob.address().endpoint);
    let (dialler, _listener) = connect_devices(&ann, &bob).await;
    assert_eq!(dialler.connection_path().transport(), Transport::SameNetwork);
    assert!(ann.address().sockets.iter().all(|it| it.ip() == IpAddr::from([10, 77, 0, 1])));

    // Another workspace's device is on the same network; neither of the two finds the other.
    assert!(timeout(Duration::from_secs(2), eve.next_discovered()).await.is_err());
    assert!(packets_sent() > before, "the counter counts nothing");
    // A packet to another network would have caused an ARP request for the gateway.
    let arp_table = std::fs::read_to_string("/proc/net/arp").unwrap();
    assert!(!arp_table.contains("10.77.0.254"), "{arp_table}");
}
