//! State of the connection to a relay, and the steps at which it can fail.

/// State of this device's connection to its relay.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum RelayStatus {
    /// The mode uses no relay, or this process neither runs the network nor has tried the relay.
    #[default]
    Unused,
    /// There is no connection yet, and no reason is known.
    Connecting,
    /// Devices in other networks can reach this one.
    Connected,
    /// There is no connection. Attempts go on.
    Failed(RelayProblem),
}

impl RelayStatus {
    /// Returns the reason why there is no connection, if one is known.
    pub fn problem(self) -> Option<RelayProblem> {
        if let Self::Failed(problem) = self { Some(problem) } else { None }
    }
}

/// A step of connecting to a relay. Steps are ordered as they are taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RelayStep {
    /// Looking up the name of the relay. With a proxy it is the proxy's name, because the proxy
    /// looks up the relay.
    Name,
    /// Asking the proxy for a tunnel, if there is a proxy.
    Proxy,
    /// Reaching the relay's port.
    Connection,
    /// Verifying the relay's certificate, unless its address begins with `http://`.
    Certificate,
    /// Being accepted by the relay.
    Token,
}

impl RelayStep {
    /// Every step, in order.
    pub const ALL: [Self; 5] =
        [Self::Name, Self::Proxy, Self::Connection, Self::Certificate, Self::Token];
}

/// Reason why there is no connection to a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelayProblem {
    /// This computer's administrator doesn't allow the relay, so no attempt is made.
    Forbidden,
    /// No name server knows the relay, or none answers.
    Name,
    /// No name server knows the proxy, or none answers.
    ProxyName,
    /// Nothing answers at the proxy's address.
    ProxyUnreachable,
    /// The proxy demands a user name and password, or rejects those that were given.
    ProxyLogin,
    /// The proxy forbids a tunnel to the relay.
    ProxyRefused,
    /// The relay's port doesn't answer this device or the proxy.
    Connection,
    /// The port answers, but not with the relay's protocol.
    NotARelay,
    /// The certificate has expired, is for another name, or has a root that this machine doesn't
    /// trust.
    Certificate,
    /// The relay denies access.
    Token,
    /// The relay, or a firewall before it, refuses the connection without asking for a token.
    Refused,
    /// The relay reports an overload or a fault of its own.
    Unavailable,
    /// The relay and this program have no version of the protocol in common.
    Version,
}

impl RelayProblem {
    /// Returns the step that failed. All earlier ones succeeded.
    pub fn step(self) -> RelayStep {
        match self {
            Self::Forbidden | Self::Name | Self::ProxyName => RelayStep::Name,
            Self::ProxyUnreachable | Self::ProxyLogin | Self::ProxyRefused => RelayStep::Proxy,
            Self::Connection | Self::NotARelay => RelayStep::Connection,
            Self::Certificate => RelayStep::Certificate,
            Self::Token | Self::Refused | Self::Unavailable | Self::Version => RelayStep::Token,
        }
    }
}
