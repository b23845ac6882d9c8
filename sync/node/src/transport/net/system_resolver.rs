//! Name look-ups through the operating system, which knows a VPN's and a company's own names.
//!
//! iroh's resolver asks name servers itself. It misses those of a VPN on macOS, and on Windows it
//! believes the first adapter that doesn't know a name.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use iroh::dns::{BoxIter, DnsError, Resolver, TxtRecordData};
use n0_future::boxed::BoxFuture;

type Lookup<T> = BoxFuture<Result<BoxIter<T>, DnsError>>;

#[derive(Debug)]
pub(super) struct SystemResolver;

/// Returns the addresses of `host` that `select` accepts. iroh takes none for a failure.
fn look_up<T: 'static>(host: String, select: fn(IpAddr) -> Option<T>) -> Lookup<T> {
    Box::pin(async move {
        let found = tokio::net::lookup_host((host, 0)).await;
        let found = found.inspect_err(|err| tracing::debug!(%err, "a name is not known"));
        let addresses = found.into_iter().flatten().filter_map(move |it| select(it.ip()));
        Ok::<BoxIter<T>, _>(Box::new(addresses))
    })
}

impl Resolver for SystemResolver {
    fn lookup_ipv4(&self, host: String) -> Lookup<Ipv4Addr> {
        look_up(host, |it| if let IpAddr::V4(ip) = it { Some(ip) } else { None })
    }

    fn lookup_ipv6(&self, host: String) -> Lookup<Ipv6Addr> {
        look_up(host, |it| if let IpAddr::V6(ip) = it { Some(ip) } else { None })
    }

    /// Only iroh's own directory of devices has such records, and Muster doesn't use it.
    fn lookup_txt(&self, _host: String) -> Lookup<TxtRecordData> {
        Box::pin(async { Ok::<BoxIter<_>, _>(Box::new(std::iter::empty())) })
    }

    fn clear_cache(&self) {}

    fn reset(&self) -> Box<dyn Resolver> {
        Box::new(Self)
    }
}
