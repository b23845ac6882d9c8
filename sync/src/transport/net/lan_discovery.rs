//! Discovery of devices on this network by multicast DNS, under names that reveal nothing to outsiders.
//!
//! **Invariant:** only IP addresses with ports are announced and accepted. The relay in use isn't revealed on the
//! network, and an announcement can't name a relay to contact.

use std::net::{IpAddr, SocketAddr};

use iroh::{
    EndpointAddr, TransportAddr,
    address_lookup::{AddressLookup, EndpointData},
    endpoint_info::AddrFilter,
};
use iroh_mdns_address_lookup::{DiscoveryEvent, MdnsAddressLookup};
use n0_future::StreamExt as _;

use super::{NetworkEndpoint, network_policy};

/// Announces this device. It resolves no addresses: those found are added to the address book.
#[derive(Debug)]
struct LanAnnouncer(MdnsAddressLookup);

impl AddressLookup for LanAnnouncer {
    fn publish(&self, data: &EndpointData) {
        self.0.publish(data);
    }
}

impl NetworkEndpoint {
    /// Announces this device on this network under a name and listens for others, if the mode allows. A failure is
    /// reported as a network problem.
    pub async fn start_discovery(&self, service: String) {
        if self.uses_discovery()
            && let Err(error) = self.announce_and_listen(service).await
        {
            tracing::warn!(%error, "devices on this network can't be found");
            let sentence = "devices on this network can't be found".to_owned();
            self.health.send_modify(|it| it.problem = Some(sentence));
        }
    }

    async fn announce_and_listen(&self, service: String) -> Result<(), String> {
        let mdns = MdnsAddressLookup::builder()
            .service_name(service)
            .addr_filter(AddrFilter::ip_only())
            .build(self.endpoint.id());
        let mdns = mdns.map_err(|it| it.to_string())?;
        let mut events = mdns.subscribe().await;
        if let Ok(lookup) = self.endpoint.address_lookup() {
            lookup.add(LanAnnouncer(mdns));
        }
        let (endpoint, addresses) = (self.endpoint.clone(), self.addresses.clone());
        let (mode, discovered_sender) = (self.policy.mode, self.discovered_sender.clone());
        self.tasks.lock().await.spawn(async move {
            while let Some(event) = events.next().await {
                let DiscoveryEvent::Discovered { endpoint_info, .. } = event else { continue };
                let id = endpoint_info.endpoint_id;
                let own: Vec<IpAddr> = endpoint.addr().ip_addrs().map(SocketAddr::ip).collect();
                let sockets = endpoint_info.ip_addrs().copied();
                let sockets = sockets.filter(|it| network_policy::may_be_dialled(mode, it, &own));
                let sockets = sockets.map(TransportAddr::Ip);
                addresses.add_endpoint_info(EndpointAddr::new(id).with_addrs(sockets));
                if discovered_sender.send(*id.as_bytes()).await.is_err() {
                    return;
                }
            }
        });
        Ok(())
    }

    /// Waits for the next device that is discovered on this network, member or not. Waits forever without discovery.
    pub async fn next_discovered(&self) -> [u8; 32] {
        match self.discovered.lock().await.recv().await {
            Some(endpoint) => endpoint,
            None => std::future::pending().await,
        }
    }
}

/// Returns the name under which devices with a shared secret find each other on a network.
pub fn service_name(secret: &[u8; 32]) -> String {
    let hash = blake3::derive_key("muster mdns service v1", secret);
    let mut name = data_encoding::BASE32_NOPAD.encode(&hash).to_ascii_lowercase();
    // A service name has at most 15 characters and begins with a letter.
    name.truncate(14);
    name.insert(0, 'm');
    name
}
