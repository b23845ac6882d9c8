//! The relays that this computer's administrator allows.
//!
//! The list holds for the whole process, so that no endpoint or trial connection can be set up
//! without it.

use std::{collections::BTreeSet, sync::OnceLock};

use super::public_relays;
use crate::format::{direct_sync::RelayOperator, relay::RelayUrl};

static RESTRICTION: OnceLock<AllowedRelays> = OnceLock::new();

/// Host names of relays. Scheme, port, case and a final dot make no difference.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AllowedRelays(BTreeSet<String>);

impl AllowedRelays {
    /// Allows the relays of `operator` too.
    pub fn add(&mut self, operator: &RelayOperator) {
        self.0.extend(relays_of(operator).iter().map(|it| it.host().to_owned()));
    }

    pub fn contains(&self, relay: &RelayUrl) -> bool {
        self.0.contains(relay.host())
    }

    /// Returns the host names in alphabetical order.
    pub fn hosts(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }

    /// Keeps this process from contacting any other relay. Call it before the first node starts;
    /// later calls change nothing.
    pub fn enforce(&self) {
        RESTRICTION.get_or_init(|| self.clone());
    }
}

/// Returns whether this process may contact `relay`.
pub(super) fn is_allowed(relay: &RelayUrl) -> bool {
    RESTRICTION.get().is_none_or(|it| it.contains(relay))
}

/// Returns whether this process may contact none of the relays of `operator`.
pub fn is_forbidden(operator: &RelayOperator) -> bool {
    RESTRICTION.get().is_some() && !relays_of(operator).iter().any(is_allowed)
}

fn relays_of(operator: &RelayOperator) -> BTreeSet<RelayUrl> {
    match operator {
        RelayOperator::Public => public_relays(),
        RelayOperator::Own(url) => [url.clone()].into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the ways in which an invitation could write the address of `host`.
    fn spellings(host: &str) -> Vec<RelayUrl> {
        let mut all = Vec::new();
        for scheme in ["https", "http", "HTTPS"] {
            for host in [host.to_owned(), host.to_uppercase(), format!("{host}.")] {
                for end in ["", "/", ":443", ":8443/"] {
                    all.push(format!("{scheme}://{host}{end}").parse().unwrap());
                }
            }
        }
        all
    }

    #[test]
    fn only_the_listed_hosts_are_allowed_in_any_spelling() {
        let mut allowed = AllowedRelays::default();
        allowed.add(&RelayOperator::Own("https://Relay.example.org.:8443".parse().unwrap()));
        assert!(spellings("relay.example.org").iter().all(|it| allowed.contains(it)));
        let public = public_relays();
        let others = ["example.org", "a.relay.example.org", "relay.example.org.evil.invalid"];
        for host in public.iter().map(RelayUrl::host).chain(others) {
            assert!(!spellings(host).iter().any(|it| allowed.contains(it)), "{host}");
        }
        allowed.add(&RelayOperator::Public);
        assert!(public.iter().all(|it| allowed.contains(it)));
    }
}
