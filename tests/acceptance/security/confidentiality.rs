//! Confidentiality: neither the data directory nor bundles nor network packets contain readable
//! content.

use std::{fs, path::Path};

use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
};
use muster_sync::format::{address::DeviceAddress, ticket::Ticket};
use muster_world::{World, capture_traffic};

use crate::support::{
    devices::{Device, read_files},
    network_proxy::{NetworkProxy, ProxyMode},
};

/// Texts that the tests enter, or that the program adds. Outsiders must not be able to read them
/// anywhere.
const CONFIDENTIAL_TEXTS: [&str; 15] = [
    "Quillwater Holdings",
    "Ottoline Brackenridge",
    "Peregrine Thistlewood",
    "Lighthouse programme",
    "Second lantern",
    "marzipan-and-treacle",
    "copper-kettle-evidence",
    "brass-lantern-minutes",
    "velvet-thimble-within",
    "staffing.capacity",
    "five-dimensions",
    "tinfoil-halyard",
    "relay.quillwater.example",
    "Ad hoc",
    // Addresses of devices.
    "127.0.0.1",
];

/// Checks that `bytes` contain none of the texts in any common encoding.
fn check_unreadable(source: &str, bytes: &[u8]) {
    let lower = bytes.to_ascii_lowercase();
    for word in CONFIDENTIAL_TEXTS {
        let word = word.to_ascii_lowercase();
        let utf16: Vec<u8> = word.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let base64 = data_encoding::BASE64_NOPAD.encode(word.as_bytes()).to_ascii_lowercase();
        for needle in [word.as_bytes(), &utf16, base64.as_bytes()] {
            let found = lower.windows(needle.len()).any(|it| it == needle);
            assert!(!found, "{source} contains the readable text “{word}”");
        }
    }
}

fn check_folder(folder: &Path) {
    let found = read_files(folder);
    assert!(
        found.iter().map(|(_, it)| it.len()).sum::<usize>() > 20_000,
        "the folder contains data"
    );
    for (path, bytes) in found {
        let path = path.strip_prefix(folder).unwrap().display().to_string();
        check_unreadable(&path, &bytes);
        check_unreadable("the name of a file", path.as_bytes());
    }
}

#[test]
fn data_directories_and_bundles_contain_no_readable_text() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben] = ["ana", "ben"].map(|it| Device::new(temp_dir.path().join(it)));
    ana.create_org("Quillwater Holdings", "Ottoline Brackenridge");
    let title = "Lighthouse programme";
    ana.create_assessment("five-dimensions", title);
    let ticket = ana.invite(&["Peregrine Thistlewood"]);
    let online = ana.serve();
    ben.run_online(&["join", &ticket, "--me", "Peregrine Thistlewood"]);
    ana.ok(&[
        "review",
        "open",
        "Second lantern",
        "--blind",
        "--assign",
        "Ottoline Brackenridge=all",
    ]);
    let answer = ["--note", "marzipan-and-treacle", "--basis", "documented"];
    let answer = [&["answer", "staffing.capacity", "2"], &answer[..]].concat();
    ana.ok(&[&answer[..], &["--evidence", "copper-kettle-evidence"]].concat());
    let minutes = temp_dir.path().join("brass-lantern-minutes.txt");
    fs::write(&minutes, "velvet-thimble-within ".repeat(4_000)).unwrap();
    ana.ok(&["answer", "staffing.capacity", "--evidence", minutes.to_str().unwrap()]);
    ben.sync_to(&online);
    drop(online);
    let attached = read_files(&ana.log().with_file_name("files"));
    assert!(attached.len() == 1 && attached[0].1.len() > 88_000, "the file is kept");
    let bundle = temp_dir.path().join("all.bundle");
    let reply = temp_dir.path().join("reply.bundle");
    ana.ok(&["export", bundle.to_str().unwrap()]);
    ben.ok(&["export", reply.to_str().unwrap(), "--for", "Ottoline"]);

    let relay = ["--offline", "config", "sync", "https://relay.quillwater.example"];
    let output = ana.run_with_input("tinfoil-halyard\n", &[&relay[..], &["--token", "-"]].concat());
    assert_eq!(output.code, 0, "{output:?}");
    // The token is stored, encrypted.
    assert!(ana.snapshot().sync.relay.as_ref().unwrap().token.is_some());

    check_folder(&ana.dir);
    check_folder(&ben.dir);
    for file in [bundle, reply] {
        check_unreadable("a bundle", &fs::read(file).unwrap());
    }
    // The texts exist: members who may read them can find them.
    let output = ana.ok(&["discuss", "staffing.capacity"]);
    assert!(output.contains("marzipan-and-treacle"), "{output}");
}

#[test]
fn network_packets_contain_no_readable_text() {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben] = ["ana", "ben"].map(|it| Device::new(temp_dir.path().join(it)));
    ana.create_org("Quillwater Holdings", "Ottoline Brackenridge");
    let title = "Lighthouse programme";
    ana.create_assessment("five-dimensions", title);
    ana.ok(&[
        "review",
        "open",
        "Second lantern",
        "--open",
        "--assign",
        "Ottoline Brackenridge=all",
    ]);
    ana.ok(&["answer", "staffing.capacity", "2", "--note", "marzipan-and-treacle"]);
    let online = ana.serve();
    // Ben's device connects through a proxy, which records the packets.
    let (endpoint, socket) = online.address.split_once('@').unwrap();
    let proxy = NetworkProxy::new(socket.parse().unwrap(), ProxyMode::Forward);
    let mut ticket: Ticket =
        ana.invite(&["Peregrine Thistlewood", "--dimensions", "all"]).parse().unwrap();
    let mut host: DeviceAddress = online.address.parse().unwrap();
    host.sockets = vec![proxy.address];
    ticket.hosts = vec![host];
    ben.run_online(&["join", &ticket.to_string(), "--me", "Peregrine Thistlewood"]);
    let proxy_address = format!("{endpoint}@{}", proxy.address);
    ben.run_online(&["sync", "--to", &proxy_address]);
    drop(online);
    let traffic = proxy.traffic();
    let history = ben.ok(&["discuss", "staffing.capacity"]);
    assert!(history.contains("level 2"), "Ben received the answer: {history}");
    assert!(traffic.len() > 10_000, "the proxy forwarded the traffic: {} bytes", traffic.len());
    check_unreadable("the traffic", &traffic);
}

#[test]
fn records_are_encrypted_inside_the_connection_too() {
    let mut world = World::new("Ottoline Brackenridge");
    world.join("Ottoline Brackenridge", "Peregrine Thistlewood");
    let member = world.snapshot("Peregrine Thistlewood").me.unwrap();
    world.edit("Ottoline Brackenridge", Edit::SetRole { member, role: Role::Facilitator }).unwrap();
    let review = world.open_review(Secrecy::Open);
    let answer = "Ottoline Brackenridge: staffing.capacity=2 marzipan-and-treacle";
    world.play_story(review, answer);
    let mut newcomer = world.devices.remove("Peregrine Thistlewood").unwrap();
    let host = world.device("Ottoline Brackenridge");
    let traffic = capture_traffic(&mut newcomer.replica, &mut host.replica);
    assert!(traffic.len() > 10_000, "the framework and the answer went over: {}", traffic.len());
    check_unreadable("the traffic", &traffic);
    let snapshot = newcomer.replica.snapshot();
    assert!(
        format!("{snapshot:?}").contains("marzipan-and-treacle"),
        "and the other side can read it"
    );
}
