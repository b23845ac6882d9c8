//! Tests of several replicas, with a session for each link between two of them. Messages arrive in
//! random order.

use std::collections::BTreeSet;

use super::*;
use crate::transport::engine::peers::MAX_OUTGOING;

/// Replicas and their links. In each link, `sessions[i]` is the side of replica `nodes[i]`.
struct Mesh {
    nodes: Vec<Replica>,
    links: Vec<Link>,
    rng: SeededRng,
    records: usize,
}

struct Link {
    nodes: [usize; 2],
    sessions: [SyncSession; 2],
    wires: [VecDeque<SyncMessage>; 2],
    has_everything: [bool; 2],
}

impl Mesh {
    fn new(nodes: usize, links: &[[usize; 2]], seed: u64) -> Self {
        let session = |node: usize| {
            let [high, low] = u16::try_from(node).unwrap().to_be_bytes();
            let device = DeviceId::from_bytes(std::array::from_fn(|n| [low, high][n % 2]));
            SyncSession::new(&device, seed, Duration::ZERO)
        };
        let link = |nodes: &[usize; 2]| Link {
            nodes: *nodes,
            sessions: nodes.map(session),
            wires: [VecDeque::new(), VecDeque::new()],
            has_everything: [false; 2],
        };
        Self {
            nodes: (0..nodes).map(|_| Replica::default()).collect(),
            links: links.iter().map(link).collect(),
            rng: SeededRng::new(seed),
            records: 0,
        }
    }

    fn connect(&mut self) {
        for link in 0..self.links.len() {
            self.handle_input(link, 0, SessionInput::Connected);
        }
    }

    fn handle_input(&mut self, link: usize, side: usize, input: SessionInput) {
        let mut inputs = VecDeque::from([(link, side, input)]);
        while let Some((link, side, input)) = inputs.pop_front() {
            let node = self.links[link].nodes[side];
            let session = &mut self.links[link].sessions[side];
            for action in session.handle(&self.nodes[node].index, Duration::ZERO, input) {
                inputs.extend(self.perform_action((link, side), action));
            }
        }
    }

    fn perform_action(
        &mut self,
        (link, side): (usize, usize),
        action: SessionAction,
    ) -> Vec<(usize, usize, SessionInput)> {
        let it = &mut self.links[link];
        let node = it.nodes[side];
        match action {
            SessionAction::Send(message) => it.wires[1 - side].push_back(message),
            SessionAction::ReadRecords { ids, budget } => {
                return vec![(link, side, self.nodes[node].read_records(&ids, budget))];
            }
            SessionAction::StoreRecords(records) => {
                self.records += records.len();
                let (input, new_ids) = self.nodes[node].store_records(&records);
                let mut inputs = vec![(link, side, input)];
                inputs.extend(inputs_for_others(&self.links, (node, link), &new_ids));
                return inputs;
            }
            SessionAction::PeerProgressed(progress) => {
                it.has_everything[side] = progress.has_everything;
            }
            SessionAction::Synced { .. } | SessionAction::GossipReceived(_) => {}
            SessionAction::Close(reason) => panic!("{reason}"),
        }
        Vec::new()
    }

    fn write(&mut self, node: usize, entry: IndexEntry) {
        self.nodes[node].insert_envelope(entry, 20);
        for (link, side, input) in inputs_for_others(&self.links, (node, usize::MAX), &[entry.id]) {
            self.handle_input(link, side, input);
        }
    }

    /// Delivers the next message of a random link and direction; `false` if there is none.
    fn deliver(&mut self) -> bool {
        let wires: Vec<(usize, usize)> = (0..self.links.len())
            .flat_map(|link| [(link, 0), (link, 1)])
            .filter(|(link, side)| !self.links[*link].wires[*side].is_empty())
            .collect();
        let index = self.rng.number_below(u64::try_from(wires.len()).unwrap());
        let Some((link, side)) = wires.get(usize::try_from(index).unwrap()).copied() else {
            return false;
        };
        let message = self.links[link].wires[side].pop_front().unwrap();
        self.handle_input(link, side, SessionInput::Message(message));
        true
    }

    /// Delivers all messages that are in transit now. Returns their number of bytes.
    fn deliver_all(&mut self) -> usize {
        let mut bytes = 0;
        for link in 0..self.links.len() {
            for side in 0..2 {
                for message in std::mem::take(&mut self.links[link].wires[side]) {
                    bytes += message.frame().len();
                    self.handle_input(link, side, SessionInput::Message(message));
                }
            }
        }
        bytes
    }

    fn is_converged(&self) -> bool {
        let root = self.nodes[0].index.root_digest();
        self.nodes.iter().all(|it| it.index.root_digest() == root)
            && self.links.iter().all(|it| it.has_everything == [true; 2])
            && self.links.iter().all(|it| it.sessions.iter().all(SyncSession::is_idle))
    }
}

/// Returns the inputs for the sessions of a replica that has new envelopes, except for the one on
/// `source_link` that delivered them.
fn inputs_for_others(
    links: &[Link],
    (node, source_link): (usize, usize),
    new_ids: &[EnvelopeId],
) -> Vec<(usize, usize, SessionInput)> {
    let sides =
        links.iter().enumerate().flat_map(|(n, it)| [(n, 0, it.nodes[0]), (n, 1, it.nodes[1])]);
    let others =
        sides.filter(|(n, _, owner)| *owner == node && *n != source_link && !new_ids.is_empty());
    others.map(|(n, side, _)| (n, side, SessionInput::NewEnvelopes(new_ids.to_vec()))).collect()
}

#[test]
fn an_answer_reaches_devices_that_never_meet_its_author() {
    let mut mesh = Mesh::new(3, &[[0, 1], [1, 2]], 1);
    mesh.connect();
    while mesh.deliver() {}
    mesh.write(0, entry(0, 0, 0));
    while mesh.deliver() {}
    assert!(mesh.is_converged());
    assert_eq!(mesh.nodes[2].arrived, [entry(0, 0, 0)]);
    assert_eq!(mesh.records, 2);
}

#[test]
fn a_new_device_with_six_peers_fetches_each_record_once() {
    let links = [[0, 1], [0, 2], [0, 3], [0, 4], [0, 5], [0, 6]];
    let mut mesh = Mesh::new(7, &links, 1);
    for (n, link) in mesh.links.iter_mut().enumerate() {
        // Real sessions have different seeds.
        let seed = u64::try_from(n).unwrap();
        let device = DeviceId::from_bytes([0; 32]);
        link.sessions[0] = SyncSession::new(&device, seed, Duration::ZERO);
    }
    for node in &mut mesh.nodes[1..7] {
        for device in 0..50 {
            for seq in 0..40 {
                node.insert_envelope(entry(device, seq, 0), 450);
            }
        }
    }
    mesh.connect();
    while mesh.deliver() {}
    assert!(mesh.is_converged());
    // Sessions see only what the others have delivered. Without that, each record would arrive six
    // times.
    assert!(mesh.records < 5000, "{} records for 2000", mesh.records);
}

/// Returns random links: each replica dials a few others. Two that dial each other have one link.
fn random_links(node_count: usize, seed: u64) -> Vec<[usize; 2]> {
    let mut rng = SeededRng::new(seed);
    let mut links = BTreeSet::new();
    for node in 0..node_count {
        for _ in 0..MAX_OUTGOING {
            let other =
                usize::try_from(rng.number_below(u64::try_from(node_count).unwrap())).unwrap();
            if other != node {
                links.insert([node.min(other), node.max(other)]);
            }
        }
    }
    links.into_iter().collect()
}

/// Shows that links to a few peers are enough for hundreds of devices: a change reaches all of them
/// in a few steps, with little duplicate data.
#[test]
fn a_change_reaches_500_devices_in_five_steps_with_little_traffic() {
    const DEVICE_COUNT: usize = 500;
    let mut mesh = Mesh::new(DEVICE_COUNT, &random_links(DEVICE_COUNT, 3), 3);
    mesh.connect();
    while mesh.deliver_all() > 0 {}
    mesh.nodes[0].insert_envelope(entry(0, 0, 0), 600);
    let new = entry(0, 0, 0).id;
    for (link, side, input) in inputs_for_others(&mesh.links, (0, usize::MAX), &[new]) {
        mesh.handle_input(link, side, input);
    }
    let mut steps = 0;
    let mut bytes = 0;
    while !mesh.nodes.iter().all(|it| it.index.contains(&new)) {
        bytes += mesh.deliver_all();
        steps += 1;
        assert!(steps < 20, "the change does not reach every device");
    }
    loop {
        let more = mesh.deliver_all();
        bytes += more;
        if more == 0 {
            break;
        }
    }
    assert!(mesh.is_converged());
    let bytes_per_device = bytes / DEVICE_COUNT;
    assert!(
        steps <= 5 && bytes_per_device <= 12_000,
        "{steps} steps, {bytes_per_device} bytes per device"
    );
}

proptest! {
    #[test]
    fn connected_replicas_converge_whatever_their_links(
        seed in any::<u64>(),
        extra_links in prop::collection::vec((0..6_usize, 0..6_usize), 0..6),
        changes in prop::collection::vec((0..6_usize, 0..90_u32, 0..8_usize), 1..40),
    ) {
        // A chain that connects all replicas, and random links besides.
        let mut links: Vec<[usize; 2]> = (0..5).map(|it| [it, it + 1]).collect();
        links.extend(extra_links.into_iter().filter(|(a, b)| a != b).map(|(a, b)| [a, b]));
        let mut mesh = Mesh::new(6, &links, seed);
        for (node, seq, _) in changes.iter().take(changes.len() / 2) {
            mesh.nodes[*node].insert_envelope(entry(u8::try_from(*node).unwrap(), *seq, 0), 20);
        }
        mesh.connect();
        for (node, seq, steps) in &changes {
            for _ in 0..*steps {
                mesh.deliver();
            }
            mesh.write(*node, entry(u8::try_from(*node).unwrap(), *seq, 1));
        }
        let mut steps = 0;
        while mesh.deliver() {
            steps += 1;
            prop_assert!(steps < 100_000, "messages never end");
        }
        prop_assert!(mesh.is_converged());
        // An envelope crosses a link at most once each way.
        let all = usize::try_from(mesh.nodes[0].index.count()).unwrap();
        prop_assert!(mesh.records <= all * links.len() * 2, "{}", mesh.records);
    }
}
