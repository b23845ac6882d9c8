//! A proxy between two devices: it forwards and records packets, and can alter them.

use std::{
    net::{SocketAddr, UdpSocket},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering::SeqCst},
    },
    thread::JoinHandle,
    time::Duration,
};

use muster_world::rng::SeededRng;

/// Treatment of packets by the proxy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ProxyMode {
    /// Forwards packets unchanged.
    Forward,
    /// Alters, repeats, delays and drops some packets.
    Tamper,
}

/// Forwards packets to a device on a thread of its own. Peers connect to `address` instead.
pub(crate) struct NetworkProxy {
    pub(crate) address: SocketAddr,
    stop: Arc<AtomicBool>,
    traffic: JoinHandle<Vec<u8>>,
}

/// Connection between a device and one peer.
struct ProxiedLink {
    socket: UdpSocket,
    device: SocketAddr,
    /// The latest sender that isn't the device.
    peer: Option<SocketAddr>,
    mode: ProxyMode,
    rng: SeededRng,
    /// Packet that is sent after later ones, and its receiver.
    delayed: Option<(Vec<u8>, SocketAddr)>,
}

impl NetworkProxy {
    pub(crate) fn new(device: SocketAddr, mode: ProxyMode) -> Self {
        let socket = UdpSocket::bind("127.0.0.1:0").unwrap();
        socket.set_read_timeout(Some(Duration::from_millis(20))).unwrap();
        let address = socket.local_addr().unwrap();
        let stop = Arc::new(AtomicBool::new(false));
        let is_stopped = Arc::clone(&stop);
        let rng = SeededRng::new(23);
        let mut link = ProxiedLink { socket, device, peer: None, mode, rng, delayed: None };
        let listen = move || {
            let mut traffic = Vec::new();
            let mut packet = vec![0; 65_536];
            while !is_stopped.load(SeqCst) {
                match link.socket.recv_from(&mut packet) {
                    Ok((len, from)) => {
                        traffic.extend_from_slice(&packet[..len]);
                        link.forward(&packet[..len], from);
                    }
                    Err(_timeout) => link.send_delayed(),
                }
            }
            traffic
        };
        let traffic = std::thread::Builder::new().name("proxy".to_owned()).spawn(listen).unwrap();
        Self { address, stop, traffic }
    }

    /// Stops the proxy, and returns the recorded traffic.
    pub(crate) fn traffic(self) -> Vec<u8> {
        self.stop.store(true, SeqCst);
        self.traffic.join().unwrap()
    }
}

impl ProxiedLink {
    fn forward(&mut self, packet: &[u8], from: SocketAddr) {
        let to = if from == self.device { self.peer } else { Some(self.device) };
        if from != self.device {
            self.peer = Some(from);
        }
        let Some(to) = to else { return };
        let mut packet = packet.to_vec();
        if self.mode == ProxyMode::Tamper {
            match self.rng.below(20) {
                // Drops the packet.
                0 => return,
                // Flips a bit.
                1 => {
                    let at = self.rng.below(packet.len());
                    packet[at] ^= 1 << self.rng.below(8);
                }
                // Sends it twice.
                2 => drop(self.socket.send_to(&packet, to)),
                3 if self.delayed.is_none() => {
                    self.delayed = Some((packet, to));
                    return;
                }
                _ => {}
            }
        }
        drop(self.socket.send_to(&packet, to));
        if self.rng.once_in(3) {
            self.send_delayed();
        }
    }

    fn send_delayed(&mut self) {
        if let Some((packet, to)) = self.delayed.take() {
            drop(self.socket.send_to(&packet, to));
        }
    }
}
