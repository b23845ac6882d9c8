//! Trial connection to a relay, which finds the step that fails, and the watch over an endpoint's
//! own connection.
//!
//! iroh gives no reason while it has never reached a relay, so the reason comes from a connection
//! of our own.

use std::{future::pending, io, sync::Arc, time::Duration};

use iroh::{Endpoint, SecretKey, Watcher as _};
use iroh_relay::{
    client::{ClientBuilder, ConnectError, DialError},
    protos::handshake,
};
use n0_future::{FuturesUnordered, StreamExt as _};
use tokio::{
    sync::watch,
    time::{sleep, timeout},
};

use super::{NetworkHealth, NetworkPolicy, keep_alive, network_policy};
use crate::{
    format::{address::NetworkMode, randomness, relay::RelayUrl},
    transport::net::{Proxy, RelayProblem, RelayStatus},
};

/// Time limit of a trial. With [`FIRST_CHECK_AFTER`], it ends before a join request gives up.
const CHECK_TIMEOUT: Duration = Duration::from_secs(6);
/// Time that an endpoint gets to connect before the first trial.
const FIRST_CHECK_AFTER: Duration = Duration::from_secs(1);
const CHECK_INTERVAL: Duration = Duration::from_secs(20);
/// Interval while a name can't be resolved, as on a network that is still starting. These trials
/// reach no relay.
const NAME_CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// Number of checks at those intervals. A network may block the relay for weeks, so later checks
/// are rare.
const QUICK_CHECKS: usize = 24;
const IDLE_CHECK_INTERVAL: Duration = Duration::from_mins(2);
/// Time without any connection after which the endpoint stops probing its relay.
const REST_AFTER: Duration = Duration::from_mins(1);

/// Result of a trial connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelayCheck {
    pub relay: RelayUrl,
    /// The proxy that was used, if any.
    pub proxy: Option<Proxy>,
    /// `None` if the relay accepted the connection.
    pub problem: Option<RelayProblem>,
}

/// Connects to the relays of `policy` and disconnects again. Returns the first that works, or else
/// the one that got furthest; `None` if the policy allows no relay, in which case nothing is sent.
///
/// The trial uses a new key, so that it doesn't displace a running connection of this device.
pub async fn check_relay(policy: &NetworkPolicy) -> Option<RelayCheck> {
    let key = SecretKey::from_bytes(&randomness::random_bytes().ok()?);
    let check = |relay: RelayUrl| {
        let key = key.clone();
        let proxy = policy.proxy_in_use();
        async move {
            let trial = timeout(CHECK_TIMEOUT, connect(policy, &relay, proxy.as_ref(), key)).await;
            let problem = trial.unwrap_or(Err(RelayProblem::Connection)).err();
            RelayCheck { relay, proxy, problem }
        }
    };
    let mut running: FuturesUnordered<_> = policy.allowed_relays().into_iter().map(check).collect();
    let mut failed = Vec::new();
    while let Some(check) = running.next().await {
        if check.problem.is_none() {
            return Some(check);
        }
        failed.push(check);
    }
    failed.into_iter().max_by_key(|it| it.problem.map(RelayProblem::step))
}

async fn connect(
    policy: &NetworkPolicy,
    relay: &RelayUrl,
    proxy: Option<&Proxy>,
    key: SecretKey,
) -> Result<(), RelayProblem> {
    let url: iroh::RelayUrl = relay.as_str().parse().ok().ok_or(RelayProblem::Name)?;
    let tls = network_policy::trusted_roots().client_config(iroh::tls::default_provider());
    let mut client = ClientBuilder::new(url, key, policy.name_resolver())
        .tls_client_config(tls.ok().ok_or(RelayProblem::Certificate)?);
    if let Some(proxy) = proxy {
        client = client.proxy_url(proxy.url.secret().parse().ok().ok_or(RelayProblem::ProxyName)?);
    }
    if let Some(token) = policy.own_relay().and_then(|it| it.token.as_ref()) {
        client = client.auth_token(token.secret());
    }
    client.connect().await.map(drop).map_err(|err| {
        tracing::debug!(?err, "the relay was not reached");
        if policy.mode == NetworkMode::Public {
            public_problem_of(&err, proxy)
        } else {
            problem_of(&err, proxy)
        }
    })
}

/// Like [`problem_of`] for a public relay, where the user has entered no address or token that
/// could be wrong.
fn public_problem_of(err: &ConnectError, proxy: Option<&Proxy>) -> RelayProblem {
    match problem_of(err, proxy) {
        // Without a valid certificate the answer isn't the relay's, but that of a hotel's login
        // page, for example.
        RelayProblem::NotARelay if matches!(err, ConnectError::Tls { .. }) => {
            RelayProblem::Connection
        }
        RelayProblem::NotARelay | RelayProblem::Token => RelayProblem::Refused,
        problem @ (RelayProblem::Forbidden
        | RelayProblem::Name
        | RelayProblem::ProxyName
        | RelayProblem::ProxyUnreachable
        | RelayProblem::ProxyLogin
        | RelayProblem::ProxyRefused
        | RelayProblem::Connection
        | RelayProblem::Certificate
        | RelayProblem::Refused
        | RelayProblem::Unavailable
        | RelayProblem::Version) => problem,
    }
}

fn problem_of(err: &ConnectError, proxy: Option<&Proxy>) -> RelayProblem {
    if let ConnectError::Dial { source, .. } = err {
        dial_problem(source, proxy)
    } else if let ConnectError::Tls { source, .. } = err {
        // Errors of the TLS protocol arrive as invalid data; all others are those of the
        // connection.
        if source.kind() != io::ErrorKind::InvalidData {
            RelayProblem::Connection
        } else if source.to_string().contains("certificate") {
            RelayProblem::Certificate
        } else {
            RelayProblem::NotARelay
        }
    } else if let ConnectError::Handshake {
        source: handshake::Error::ServerDeniedAuth { .. },
        ..
    } = err
    {
        RelayProblem::Token
    } else if matches!(err, ConnectError::NoCommonProtocolVersion { .. }) {
        RelayProblem::Version
    } else {
        match http_status(err) {
            Some(401 | 403) => RelayProblem::Refused,
            Some(408 | 429 | 500..) => RelayProblem::Unavailable,
            _ => RelayProblem::NotARelay,
        }
    }
}

/// Returns the status with which the server has declined to open a WebSocket.
fn http_status(err: &ConnectError) -> Option<u16> {
    use tokio_websockets::{Error::Upgrade, upgrade::Error::DidNotSwitchProtocols};
    let ConnectError::Websocket { source, .. } = err else { return None };
    let Upgrade(DidNotSwitchProtocols(status)) = source.downcast_ref()? else { return None };
    Some(*status)
}

fn dial_problem(err: &DialError, proxy: Option<&Proxy>) -> RelayProblem {
    if let DialError::ProxyConnectInvalidStatus { status, .. } = err {
        return match status.as_u16() {
            401 | 407 => RelayProblem::ProxyLogin,
            // The proxy tried, and didn't reach the relay.
            500.. => RelayProblem::Connection,
            _ => RelayProblem::ProxyRefused,
        };
    }
    match (matches!(err, DialError::Dns { .. }), proxy) {
        (true, None) => RelayProblem::Name,
        (true, Some(_)) => RelayProblem::ProxyName,
        (false, None) => RelayProblem::Connection,
        (false, Some(_)) => RelayProblem::ProxyUnreachable,
    }
}

/// Keeps the relay's status in `health` current, until the endpoint closes.
pub(super) async fn watch_relay(
    endpoint: Endpoint,
    policy: NetworkPolicy,
    health: watch::Sender<NetworkHealth>,
    mut peer_count: watch::Receiver<usize>,
) {
    let report = |status| health.send_modify(|it| it.relay = status);
    let relays = endpoint.home_relay_status().stream();
    let mut connected = relays.map(|all| all.iter().any(iroh::endpoint::RelayStatus::is_connected));
    loop {
        let find_reason = async {
            sleep(FIRST_CHECK_AFTER).await;
            let mut checks = 0_usize;
            while let Some(check) = check_relay(&policy).await {
                report(check.problem.map_or(RelayStatus::Connected, RelayStatus::Failed));
                let lacks_name =
                    matches!(check.problem, Some(RelayProblem::Name | RelayProblem::ProxyName));
                let quick = if lacks_name { NAME_CHECK_INTERVAL } else { CHECK_INTERVAL };
                checks = checks.saturating_add(1);
                let pause = if checks < QUICK_CHECKS { quick } else { IDLE_CHECK_INTERVAL };
                if let (None, Ok(relay)) = (check.problem, check.relay.as_str().parse()) {
                    // iroh takes a relay as its home only if a probe returns within three seconds.
                    probe_all(&endpoint, &policy).await;
                    drop(
                        timeout(pause, keep_alive::stay_connected(endpoint.clone(), vec![relay]))
                            .await,
                    );
                } else {
                    sleep(pause).await;
                }
            }
        };
        tokio::select! {
            true = connected.any(|it| it) => report(RelayStatus::Connected),
            () = find_reason => return,
        }
        tokio::select! {
            has_closed = connected.all(|it| it) => if has_closed { return },
            never = probe_while_needed(&endpoint, &policy, &mut peer_count) => match never {},
        }
        report(RelayStatus::Connecting);
        probe_all(&endpoint, &policy).await;
    }
}

/// Lets `endpoint` probe only its home relay, and that only while it has peers. It stays connected
/// there, and devices can still be dialled at every relay.
///
/// iroh repeats a handshake with each relay that it probes every 23 seconds, which costs over 1 MB
/// an hour. The probe finds this device's public address, without which no connection becomes
/// direct.
async fn probe_while_needed(
    endpoint: &Endpoint,
    policy: &NetworkPolicy,
    peer_count: &mut watch::Receiver<usize>,
) -> ! {
    let Some(home) = endpoint.home_relay_status().get().pop() else { pending::<!>().await };
    let relays = policy.relay_configs();
    for other in relays.iter().filter(|it| it.url != *home.url()) {
        endpoint.remove_relay(&other.url).await;
    }
    let Some(home) = relays.iter().find(|it| it.url == *home.url()) else { pending::<!>().await };
    loop {
        loop {
            wait_for_count(peer_count, |it| *it == 0).await;
            if timeout(REST_AFTER, wait_for_count(peer_count, |it| *it > 0)).await.is_err() {
                break;
            }
        }
        // iroh would leave a home relay that is removed from its map.
        if let Some(resting) = network_policy::without_probes(home) {
            endpoint.insert_relay(home.url.clone(), resting).await;
        }
        wait_for_count(peer_count, |it| *it > 0).await;
        endpoint.insert_relay(home.url.clone(), Arc::clone(home)).await;
    }
}

async fn wait_for_count(peer_count: &mut watch::Receiver<usize>, is_wanted: fn(&usize) -> bool) {
    if peer_count.wait_for(is_wanted).await.is_err() {
        // The endpoint is closing.
        pending::<()>().await;
    }
}

/// Lets `endpoint` probe all relays of `policy`. iroh does so at once, even if it knew them already.
async fn probe_all(endpoint: &Endpoint, policy: &NetworkPolicy) {
    for relay in policy.relay_configs() {
        endpoint.insert_relay(relay.url.clone(), relay).await;
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read as _, Write as _},
        net::{SocketAddr, TcpListener},
    };

    use super::*;
    use crate::{format::relay::Relay, transport::net::NetworkEndpoint};

    /// Starts a server on this machine that answers one request with an HTTP `status`.
    fn server(status: u16) -> SocketAddr {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let answer = move || {
            let (mut stream, _) = listener.accept().unwrap();
            assert!(stream.read(&mut [0; 4096]).unwrap() > 0);
            let response = format!("HTTP/1.1 {status} No\r\nContent-Length: 0\r\n\r\n");
            stream.write_all(response.as_bytes()).unwrap();
        };
        std::thread::Builder::new().spawn(answer).unwrap();
        address
    }

    /// An address on this machine at which nothing listens.
    const CLOSED: &str = "127.0.0.1:1";

    fn policy(relay: &str, proxy: Option<&str>) -> NetworkPolicy {
        let relay = Some(Relay { url: relay.parse().unwrap(), token: None });
        NetworkPolicy {
            relay,
            proxy: proxy.map(|it| it.parse().unwrap()),
            ..NetworkMode::Relay.into()
        }
    }

    async fn problem(relay: &str, proxy: Option<&str>) -> Option<RelayProblem> {
        check_relay(&policy(relay, proxy)).await.unwrap().problem
    }

    #[tokio::test]
    async fn a_closed_port_is_told_from_a_server_that_is_no_relay() {
        assert_eq!(
            problem(&format!("http://{CLOSED}"), None).await,
            Some(RelayProblem::Connection)
        );
        for scheme in ["http", "https"] {
            let relay = format!("{scheme}://{}", server(404));
            assert_eq!(problem(&relay, None).await, Some(RelayProblem::NotARelay), "{scheme}");
        }
    }

    #[tokio::test]
    async fn only_a_relay_without_a_common_protocol_asks_for_an_update() {
        for (status, expected) in [
            (403, RelayProblem::Refused),
            (426, RelayProblem::Version),
            (429, RelayProblem::Unavailable),
            (503, RelayProblem::Unavailable),
        ] {
            assert_eq!(problem(&format!("http://{}", server(status)), None).await, Some(expected));
        }
        // These stand in for public relays.
        for (relay, expected) in [
            (format!("http://{}", server(426)), RelayProblem::Version),
            (format!("http://{}", server(503)), RelayProblem::Unavailable),
            (format!("http://{}", server(400)), RelayProblem::Refused),
            (format!("https://{}", server(400)), RelayProblem::Connection),
            (format!("http://{CLOSED}"), RelayProblem::Connection),
        ] {
            let key = SecretKey::from_bytes(&[111; 32]);
            let trial =
                connect(&NetworkMode::Public.into(), &relay.parse().unwrap(), None, key).await;
            assert_eq!(trial, Err(expected), "{relay}");
        }
    }

    #[tokio::test]
    async fn the_answer_of_a_proxy_decides_the_step() {
        let relay = "https://relay.invalid";
        assert_eq!(problem(relay, Some(CLOSED)).await, Some(RelayProblem::ProxyUnreachable));
        for (status, expected) in [
            (407, RelayProblem::ProxyLogin),
            (403, RelayProblem::ProxyRefused),
            (503, RelayProblem::Connection),
        ] {
            assert_eq!(problem(relay, Some(&server(status).to_string())).await, Some(expected));
        }
    }

    #[tokio::test]
    async fn a_mode_without_a_relay_contacts_none() {
        for mode in [NetworkMode::Off, NetworkMode::Lan, NetworkMode::Loopback] {
            let policy = NetworkPolicy { mode, ..policy(&format!("http://{CLOSED}"), None) };
            assert_eq!(check_relay(&policy).await, None);
        }
    }

    #[tokio::test]
    async fn an_endpoint_reports_a_relay_that_it_has_never_reached() {
        let policy = policy(&format!("http://{CLOSED}"), None);
        let net = NetworkEndpoint::bind([110; 32], policy, None).await.unwrap();
        let mut health = net.watch_changes();
        let reported = health.wait_for(|it| it.relay != RelayStatus::Connecting);
        let status = timeout(Duration::from_secs(20), reported).await.unwrap().unwrap().relay;
        assert_eq!(status, RelayStatus::Failed(RelayProblem::Connection));
    }
}
