//! This computer's address in its network.

use std::net::{IpAddr, UdpSocket};

/// Returns the address from which the system would send to other networks, if it has one.
pub fn routed_address() -> Option<IpAddr> {
    // Connecting a datagram socket sends nothing. It makes the system choose the address to send
    // from.
    let socket = UdpSocket::bind((IpAddr::from([0, 0, 0, 0]), 0)).ok()?;
    socket.connect((IpAddr::from([192, 0, 2, 1]), 9)).ok()?;
    socket.local_addr().ok().map(|it| it.ip())
}
