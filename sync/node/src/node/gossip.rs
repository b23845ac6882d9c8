//! Gossip between peers: addresses of devices. The messages never enter the log.

use muster_base::encoding::to_postcard;

use crate::{format::address::DeviceAddress, transport::engine::wire::MAX_GOSSIP};

/// Most addresses of other devices that one call of [`write_gossip`] passes on.
const MAX_ADDRESSES: usize = 24;
const ADDRESSES_PER_MESSAGE: usize = 2;
/// Limit of socket addresses for one device.
const MAX_SOCKETS: usize = 8;

/// Writes messages with the addresses of this device and others.
pub(super) fn write_gossip(
    own: DeviceAddress,
    others: impl Iterator<Item = DeviceAddress>,
) -> Vec<Vec<u8>> {
    let mut addresses: Vec<DeviceAddress> =
        std::iter::once(own).chain(others.take(MAX_ADDRESSES)).collect();
    for address in &mut addresses {
        address.sockets.truncate(MAX_SOCKETS);
    }
    let messages = addresses.chunks(ADDRESSES_PER_MESSAGE).map(to_postcard);
    messages.filter(|it| it.len() <= MAX_GOSSIP).collect()
}

/// Reads a message. An unreadable one counts as empty.
pub(super) fn read_gossip(message: &[u8]) -> Vec<DeviceAddress> {
    let mut addresses: Vec<DeviceAddress> = postcard::from_bytes(message).unwrap_or_default();
    addresses.retain(|it| it.sockets.len() <= MAX_SOCKETS);
    addresses
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn address(endpoint: u8, relay: &str) -> DeviceAddress {
        DeviceAddress {
            endpoint: [endpoint; 32],
            sockets: vec!["[fe80::1111:2222:3333:4444]:65535".parse().unwrap(); MAX_SOCKETS],
            relay: Some(relay.parse().unwrap()),
        }
    }

    #[test]
    fn all_addresses_arrive() {
        let longest = format!("https://{}", "a".repeat(crate::format::relay::MAX_URL - 8));
        let own = address(1, "https://relay.example.org");
        let others: Vec<DeviceAddress> = (2..20).map(|it| address(it, &longest)).collect();
        let messages = write_gossip(own.clone(), others.iter().cloned());
        let received = messages.iter().flat_map(|it| read_gossip(it));
        assert!(received.eq(std::iter::once(own).chain(others)));
    }

    proptest! {
        #[test]
        fn any_bytes_are_read_without_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
            read_gossip(&bytes);
        }
    }
}
