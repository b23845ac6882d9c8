//! Network policy, and the endpoint that enforces it.

use std::{
    collections::BTreeSet,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr},
    sync::Arc,
    time::Duration,
};

use iroh::{
    Endpoint, RelayConfig, RelayMap, RelayMode, SecretKey,
    address_lookup::memory::MemoryLookup,
    dns::DnsResolver,
    endpoint::{
        BindOpts, Builder, NetReportConfig, PortmapperConfig, QuicTransportConfig, VarInt, presets,
    },
    tls::{CaTlsConfig, default_provider},
};
use tokio::time::sleep;

use super::{
    NetError, RECEIVE_WINDOW, protocol::Protocol, restriction, system_resolver::SystemResolver,
};
use crate::{
    format::{
        address::NetworkMode,
        direct_sync::{DirectSync, RelayOperator},
        relay::{Relay, RelayUrl},
    },
    transport::net::{Proxy, ProxyUrl},
};

/// Attempts to bind the usual port. A device that has just left the network may still hold it.
const BIND_ATTEMPTS: u32 = 25;
const BIND_INTERVAL: Duration = Duration::from_millis(20);
/// A connection ends after three of iroh's heartbeats without any packet. QUIC's default would
/// outlast `muster sync`.
const IDLE_TIMEOUT_MS: u32 = 15_000;

/// The public relays of iroh's makers. Devices meet only at a relay that both know, so an update of
/// iroh must not replace these names. Add new ones, and keep the old ones while they work.
const PUBLIC_RELAYS: [&str; 4] = [
    "https://use1-1.relay.n0.iroh.link.",
    "https://usw1-1.relay.n0.iroh.link.",
    "https://euc1-1.relay.n0.iroh.link.",
    "https://aps1-1.relay.n0.iroh.link.",
];

/// Limits of an endpoint: the networks and the relays that it may use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NetworkPolicy {
    pub mode: NetworkMode,
    /// The relay of [`NetworkMode::Relay`]; without it that mode uses direct connections only.
    pub relay: Option<Relay>,
    /// The user's setting for the proxy on the way to relays; `None` leaves it to the computer.
    pub proxy: Option<ProxyUrl>,
    pub old: OldRelays,
}

/// The relays that the team is leaving. Devices are dialled there too, but this device's address
/// never names them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OldRelays {
    pub relays: Vec<DirectSync>,
    /// Whether this device also stays connected to them, so that others can dial it there.
    pub stays_reachable: bool,
}

impl From<NetworkMode> for NetworkPolicy {
    fn from(mode: NetworkMode) -> Self {
        Self { mode, relay: None, proxy: None, old: OldRelays::default() }
    }
}

impl NetworkPolicy {
    /// Returns the user's own relay, if the mode uses it.
    pub(super) fn own_relay(&self) -> Option<&Relay> {
        self.relay.as_ref().filter(|_| self.mode == NetworkMode::Relay)
    }

    fn current_relays(&self) -> Vec<Relay> {
        if self.mode == NetworkMode::Public {
            return permitted_relays(&DirectSync::PublicRelays);
        }
        let own = self.own_relay().cloned().map(DirectSync::OwnRelay);
        own.iter().flat_map(permitted_relays).collect()
    }

    /// Returns the relays at which this device may be at home. Addresses from other devices can't
    /// add any.
    pub(super) fn allowed_relays(&self) -> BTreeSet<RelayUrl> {
        self.current_relays().into_iter().map(|it| it.url).collect()
    }

    fn old_relays(&self) -> Vec<Relay> {
        // An endpoint without a relay of its own can't use any.
        if self.current_relays().is_empty() {
            return Vec::new();
        }
        self.old.relays.iter().flat_map(permitted_relays).collect()
    }

    pub(super) fn old_relay_urls(&self) -> Vec<iroh::RelayUrl> {
        self.old_relays().iter().filter_map(|it| it.url.as_str().parse().ok()).collect()
    }

    /// Returns whether the administrator allows none of the relays that the user has chosen.
    pub(super) fn is_forbidden(&self) -> bool {
        if self.mode == NetworkMode::Public {
            return restriction::is_forbidden(&RelayOperator::Public);
        }
        self.own_relay().is_some_and(|it| !restriction::is_allowed(&it.url))
    }

    /// Returns the proxy through which the relays are reached. An endpoint has one proxy for all of
    /// them.
    pub(super) fn proxy_in_use(&self) -> Option<Proxy> {
        Proxy::for_relay(self.allowed_relays().first()?, self.proxy.as_ref())
    }

    /// Returns the system's resolver, or one without name servers if there is no relay to look up.
    pub(super) fn name_resolver(&self) -> DnsResolver {
        if self.allowed_relays().is_empty() {
            DnsResolver::builder().disable_fallback().build()
        } else {
            DnsResolver::custom(SystemResolver)
        }
    }

    /// Returns iroh's settings for the relays at which this device may be at home.
    pub(super) fn relay_configs(&self) -> Vec<Arc<RelayConfig>> {
        self.current_relays().iter().filter_map(relay_config).map(Arc::new).collect()
    }

    fn relay_mode(&self) -> Result<RelayMode, NetError> {
        let current = self.relay_configs();
        if current.len() < self.current_relays().len() {
            return Err(NetError::Address);
        }
        if current.is_empty() {
            return Ok(RelayMode::Disabled);
        }
        let map = RelayMap::from_iter(current);
        // iroh dials any relay, but takes tokens only from its map.
        for old in self.old_relays().iter().filter_map(relay_config) {
            if old.auth_token.is_some() && !map.contains(&old.url) {
                map.insert(old.url.clone(), without_probes(&old).ok_or(NetError::Address)?);
            }
        }
        Ok(RelayMode::Custom(map))
    }
}

fn relay_config(relay: &Relay) -> Option<RelayConfig> {
    let url: iroh::RelayUrl = relay.url.as_str().parse().ok()?;
    let mut config = RelayConfig::from(url);
    config.auth_token = relay.token.as_ref().map(|it| it.secret().to_owned());
    Some(config)
}

/// Returns an entry for iroh's map of relays that has the token of `relay`, but is never probed. The
/// relay then can't become this device's home, and stays the home if it already is.
///
/// iroh has no setting for this. It connects to the address under which an entry is stored, but
/// probes the address inside it. A probe of an address without a host fails before anything is sent.
pub(super) fn without_probes(relay: &RelayConfig) -> Option<Arc<RelayConfig>> {
    let mut config = RelayConfig::new("about:blank".parse().ok()?, None);
    config.auth_token.clone_from(&relay.auth_token);
    Some(Arc::new(config))
}

/// Returns the relays of `direct` that this machine may contact.
///
/// **Invariant:** every relay that an endpoint or a trial uses, current or old, comes from here.
fn permitted_relays(direct: &DirectSync) -> Vec<Relay> {
    let mut relays = match direct {
        DirectSync::PublicRelays if std::env::var_os("MUSTER_NO_PUBLIC_RELAYS").is_none() => {
            public_relays().into_iter().map(|url| Relay { url, token: None }).collect()
        }
        DirectSync::OwnRelay(relay) => vec![relay.clone()],
        DirectSync::PublicRelays | DirectSync::LocalNetwork | DirectSync::Off => Vec::new(),
    };
    relays.retain(|it| restriction::is_allowed(&it.url));
    relays
}

/// Returns the public relays of iroh's makers, by name.
pub fn public_relays() -> BTreeSet<RelayUrl> {
    PUBLIC_RELAYS.iter().filter_map(|it| it.parse().ok()).collect()
}

/// Returns the roots for the certificates of relays and proxies: the system's, which include a
/// company's own. A machine without any gets the public roots that come with iroh.
pub(super) fn trusted_roots() -> CaTlsConfig {
    match CaTlsConfig::system().server_cert_verifier(default_provider()) {
        Ok(verifier) => {
            CaTlsConfig::custom_server_cert_verifier(Arc::new(move |_| Ok(Arc::clone(&verifier))))
        }
        Err(err) => {
            tracing::info!(%err, "the system's root certificates can't be used");
            CaTlsConfig::embedded()
        }
    }
}

/// Converts iroh's relay URL to Muster's own type.
pub(super) fn relay_url(url: &iroh::RelayUrl) -> Option<RelayUrl> {
    url.to_string().parse().ok()
}

/// Opens sockets, on the device's own port where it is free.
pub(super) async fn open_endpoint(
    secret: &[u8; 32],
    policy: &NetworkPolicy,
    addresses: &MemoryLookup,
) -> Result<Endpoint, NetError> {
    let port = port_of(secret);
    for _ in 0..BIND_ATTEMPTS {
        match bind_endpoint(secret, policy, port, addresses).await {
            Ok(endpoint) => return Ok(endpoint),
            Err(error) => tracing::debug!(%error, port, "the usual port is taken"),
        }
        sleep(BIND_INTERVAL).await;
    }
    bind_endpoint(secret, policy, 0, addresses).await
}

async fn bind_endpoint(
    secret: &[u8; 32],
    policy: &NetworkPolicy,
    port: u16,
    addresses: &MemoryLookup,
) -> Result<Endpoint, NetError> {
    let relay_mode = policy.relay_mode()?;
    let uses_relay = !matches!(relay_mode, RelayMode::Disabled);
    let mut report = NetReportConfig::minimal();
    // If a firewall blocks QUIC, an HTTPS probe is the only way to select the relay.
    report.https_probes = uses_relay;
    let mut builder = Endpoint::builder(presets::Minimal)
        .secret_key(SecretKey::from_bytes(secret))
        .alpns(Protocol::ALL.into_iter().flat_map(Protocol::names).collect())
        .portmapper_config(PortmapperConfig::Disabled)
        .net_report_config(report)
        .dns_resolver(policy.name_resolver())
        .transport_config(transport_config(policy.mode))
        .address_lookup(addresses.clone())
        .clear_relay_transports()
        .clear_ip_transports()
        .relay_mode(relay_mode);
    if uses_relay {
        builder = builder.ca_tls_config(trusted_roots());
    }
    if let Some(proxy) = policy.proxy_in_use() {
        builder = builder.proxy_url(proxy.url.secret().parse().ok().ok_or(NetError::Address)?);
    }
    let builder = bind_sockets(builder, policy.mode, port)?;
    builder.bind().await.map_err(|it| NetError::Bind(it.into()))
}

fn bind_sockets(builder: Builder, mode: NetworkMode, port: u16) -> Result<Builder, NetError> {
    let bound = match mode {
        NetworkMode::Lan | NetworkMode::Relay | NetworkMode::Public => {
            builder.bind_addr((Ipv4Addr::UNSPECIFIED, port)).and_then(|it| {
                let optional = BindOpts::default().set_is_required(false);
                it.bind_addr_with_opts((Ipv6Addr::UNSPECIFIED, port), optional)
            })
        }
        NetworkMode::Loopback | NetworkMode::Off => builder.bind_addr((Ipv4Addr::LOCALHOST, port)),
    };
    bound.map_err(|it| NetError::Bind(it.into()))
}

/// Allows one stream per connection, which the dialling side opens.
fn transport_config(mode: NetworkMode) -> QuicTransportConfig {
    let builder = QuicTransportConfig::builder();
    // Assumed round trip before the first measurement. A lost first packet is sent again after
    // three times that, and an unanswered attempt is dropped after nine times.
    let builder = match mode {
        NetworkMode::Loopback | NetworkMode::Off => builder.initial_rtt(Duration::from_millis(10)),
        NetworkMode::Lan => builder.initial_rtt(Duration::from_millis(50)),
        NetworkMode::Relay | NetworkMode::Public => builder,
    };
    builder
        .max_idle_timeout(Some(VarInt::from_u32(IDLE_TIMEOUT_MS).into()))
        .max_concurrent_bidi_streams(VarInt::from_u32(1))
        .max_concurrent_uni_streams(VarInt::from_u32(0))
        .stream_receive_window(VarInt::from_u32(RECEIVE_WINDOW))
        .receive_window(VarInt::from_u32(RECEIVE_WINDOW))
        .send_window(u64::from(RECEIVE_WINDOW))
        .build()
}

/// Returns the port a device asks for, always the same, so that addresses in tickets outlive a
/// restart.
pub(super) fn port_of(secret: &[u8; 32]) -> u16 {
    let id = SecretKey::from_bytes(secret).public();
    let hash = blake3::derive_key("muster port v1", id.as_bytes());
    let [low, high, ..] = hash;
    // Ports without registered services: 49152 to 65535.
    u16::from_le_bytes([low, high]) | 0xc000
}

/// Lowest port that is dialled. Lower ports belong to other services; Muster never listens there.
const FIRST_PORT: u16 = 1024;

/// Returns whether packets may go to `socket` in `mode`. `own_addresses` are those of this device.
pub(super) fn may_be_dialled(
    mode: NetworkMode,
    socket: &SocketAddr,
    own_addresses: &[IpAddr],
) -> bool {
    let ip = socket.ip().to_canonical();
    let is_one_device = match ip {
        IpAddr::V4(ip) => !ip.is_multicast() && !ip.is_broadcast() && !ip.is_unspecified(),
        IpAddr::V6(ip) => !ip.is_multicast() && !ip.is_unspecified(),
    };
    let is_near_enough = match mode {
        NetworkMode::Off | NetworkMode::Loopback => ip.is_loopback(),
        NetworkMode::Lan => is_on_this_network(ip, own_addresses),
        NetworkMode::Relay | NetworkMode::Public => true,
    };
    socket.port() >= FIRST_PORT && is_one_device && is_near_enough
}

/// Returns whether packets to `ip` stay within this network: the address is private, or has the
/// same prefix as one of this device's `own_addresses`.
fn is_on_this_network(ip: IpAddr, own_addresses: &[IpAddr]) -> bool {
    let has_prefix_of = |own: &IpAddr| match (own.to_canonical(), ip) {
        (IpAddr::V4(own), IpAddr::V4(ip)) => {
            own.octets().first_chunk::<3>() == ip.octets().first_chunk()
        }
        (IpAddr::V6(own), IpAddr::V6(ip)) => {
            own.octets().first_chunk::<8>() == ip.octets().first_chunk()
        }
        (IpAddr::V4(_), IpAddr::V6(_)) | (IpAddr::V6(_), IpAddr::V4(_)) => false,
    };
    is_private(ip) || own_addresses.iter().any(has_prefix_of)
}

/// Returns whether `ip` is an address that isn't routed on the internet.
pub(super) fn is_private(ip: IpAddr) -> bool {
    match ip {
        IpAddr::V4(ip) => {
            // 100.64.0.0/10 is the shared address space of VPN overlays and carrier-grade NAT.
            let is_shared = matches!(ip.octets(), [100, 64..=127, ..]);
            ip.is_private() || ip.is_loopback() || ip.is_link_local() || is_shared
        }
        IpAddr::V6(ip) => ip.is_loopback() || ip.is_unicast_link_local() || ip.is_unique_local(),
    }
}

/// Returns whether other devices may reach this socket.
pub(super) fn is_for_others(socket: &SocketAddr) -> bool {
    let ip = socket.ip();
    let is_local_only = match ip {
        IpAddr::V4(ip) => ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_unicast_link_local(),
    };
    !ip.is_loopback() && !ip.is_unspecified() && !is_local_only
}

/// Orders this device's sockets so that a list which is cut off keeps those that are likely to
/// work.
///
/// A computer has the first address in each network that it runs for containers or virtual
/// machines, so those come last. Ranges of addresses take turns, so that many of one range don't
/// crowd out another.
pub(super) fn rank_sockets(sockets: impl Iterator<Item = SocketAddr>) -> Vec<SocketAddr> {
    let mut kinds = Vec::new();
    let mut ranked = Vec::new();
    for socket in sockets {
        let (is_gateway, range) = match socket.ip() {
            IpAddr::V4(ip) => (ip.octets()[3] == 1, u16::from(ip.octets()[0])),
            IpAddr::V6(ip) => (ip.segments().ends_with(&[0, 1]), ip.segments()[0]),
        };
        let turn = kinds.iter().filter(|it| **it == (is_gateway, range)).count();
        kinds.push((is_gateway, range));
        ranked.push((is_gateway, turn, socket));
    }
    ranked.sort_unstable();
    ranked.into_iter().map(|(.., socket)| socket).collect()
}

#[cfg(test)]
mod tests {
    use tokio::{io::AsyncReadExt as _, net::TcpListener, task::JoinSet, time::timeout};

    use super::*;
    use crate::transport::net::keep_alive;

    #[test]
    fn the_public_relays_include_those_that_iroh_names() {
        assert_eq!(public_relays().len(), PUBLIC_RELAYS.len());
        for url in iroh::defaults::prod::default_relay_map().urls::<Vec<_>>() {
            assert!(public_relays().contains(&relay_url(&url).unwrap()), "add {url} to the list");
        }
    }

    /// Returns the first request to `server`, in lower case.
    async fn first_request(server: &TcpListener) -> String {
        let (mut stream, _) = server.accept().await.unwrap();
        let mut request = Vec::new();
        while !request.ends_with(b"\r\n\r\n") {
            request.push(stream.read_u8().await.unwrap());
        }
        String::from_utf8(request).unwrap().to_lowercase()
    }

    #[tokio::test]
    async fn an_old_relay_is_dialled_with_its_own_token_and_never_probed() {
        let old_server = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let new_server = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let relay = |server: &TcpListener, token: &str| Relay {
            url: format!("http://{}", server.local_addr().unwrap()).parse().unwrap(),
            token: token.parse().ok(),
        };
        let old = DirectSync::OwnRelay(relay(&old_server, "old-token"));
        let policy = NetworkPolicy {
            relay: Some(relay(&new_server, "new-token")),
            old: OldRelays { relays: vec![old], stays_reachable: false },
            ..NetworkMode::Relay.into()
        };
        let endpoint = open_endpoint(&[113; 32], &policy, &MemoryLookup::new()).await.unwrap();
        let limit = Duration::from_mins(1);

        // iroh probes all relays at once. By its second try, a probe of the old one would be waiting.
        for _ in 0..2 {
            let probe = timeout(limit, first_request(&new_server)).await.unwrap();
            assert!(probe.starts_with("get /ping ") && !probe.contains("old-token"), "{probe}");
        }
        let mut tasks = JoinSet::new();
        tasks.spawn(keep_alive::stay_connected(endpoint, policy.old_relay_urls()));
        let dial = timeout(limit, first_request(&old_server)).await.unwrap();
        assert!(dial.starts_with("get /relay "), "{dial}");
        assert!(dial.contains("authorization: bearer old-token\r\n"), "{dial}");

        assert!(NetworkPolicy { mode: NetworkMode::Lan, ..policy }.old_relay_urls().is_empty());
    }

    #[test]
    fn no_number_of_container_bridges_crowds_out_the_office_or_the_vpn() {
        let socket = |ip: &str| SocketAddr::new(ip.parse().unwrap(), 50_000);
        for vpn in ["10.200.0.6", "100.64.3.1", "172.31.4.9", "192.168.250.1", "fd7a::5"] {
            for bridges in 0..15 {
                let working = [socket(vpn), socket("192.168.178.20")];
                let all = (0..bridges)
                    .flat_map(|it| [format!("172.{}.0.1", 17 + it), format!("10.89.{it}.1")]);
                let all: BTreeSet<_> = all.map(|it| socket(&it)).chain(working).collect();
                let mut ranked = rank_sockets(all.iter().copied());
                assert_eq!(ranked.len(), all.len());
                ranked.truncate(4);
                assert!(working.iter().all(|it| ranked.contains(it)), "{vpn}: {ranked:?}");
            }
        }
    }

    #[test]
    fn lan_mode_dials_only_addresses_on_the_local_network() {
        let own: [IpAddr; 2] = ["141.20.5.7".parse().unwrap(), "2001:db8:1:2::7".parse().unwrap()];
        let may = |mode, socket: &str| may_be_dialled(mode, &socket.parse().unwrap(), &own);
        for near in [
            "192.168.1.20:50000",
            "10.99.0.2:50000",
            "169.254.3.4:50000",
            "127.0.0.1:50000",
            "141.20.5.99:50000",
            "[fe80::1]:50000",
            "[fd00::1]:50000",
            "[2001:db8:1:2::99]:50000",
        ] {
            assert!(may(NetworkMode::Lan, near), "{near}");
        }
        for far in [
            "8.8.8.8:50000",
            "141.20.6.7:50000",
            "[2001:db8:1:3::7]:50000",
            "[::ffff:8.8.8.8]:50000",
        ] {
            assert!(!may(NetworkMode::Lan, far) && may(NetworkMode::Public, far), "{far}");
        }
        for odd in [
            "192.168.1.1:53",
            "10.0.0.1:123",
            "255.255.255.255:50000",
            "224.0.0.251:5353",
            "0.0.0.0:50000",
        ] {
            assert!(!may(NetworkMode::Lan, odd) && !may(NetworkMode::Public, odd), "{odd}");
        }
        assert!(
            may(NetworkMode::Loopback, "127.0.0.1:50000")
                && !may(NetworkMode::Loopback, "192.168.1.20:50000")
        );
    }
}
