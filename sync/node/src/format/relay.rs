//! The user's own relay: its address, and the access token that it asks for. Both are validated
//! when they are parsed.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

/// Longest address of a relay, in bytes.
pub const MAX_URL: usize = 200;
/// Longest token, in bytes.
pub const MAX_TOKEN: usize = 200;

/// A relay that an organisation runs for itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Relay {
    /// Address: `https://HOST[:PORT]`, or `http://` within a private network.
    pub url: RelayUrl,
    /// Access token, if the relay needs one.
    pub token: Option<RelayToken>,
}

impl Relay {
    /// Takes the token of the `known` relay with this address, unless one is set. No other address
    /// ever gets it.
    pub fn keep_token(&mut self, known: &[Self]) {
        if self.token.is_none() {
            self.token = known.iter().find(|it| it.url == self.url).and_then(|it| it.token.clone());
        }
    }
}

/// Validated address of a relay.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct RelayUrl(String);

/// Access token of a relay. It is never printed.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct RelayToken(String);

/// Reason why a relay's address, its token or the address of a proxy is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelayError {
    /// The address doesn't begin with `https://` or `http://`.
    Scheme,
    /// The host or the port is malformed.
    Host,
    /// Something follows the host.
    Path,
    /// The address is longer than [`MAX_URL`].
    TooLong,
    /// The token is empty, is longer than [`MAX_TOKEN`], or has other than visible ASCII
    /// characters.
    Token,
    /// The text isn't the address of an HTTP proxy.
    Proxy,
}

impl RelayUrl {
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the name or IP address in lower case, without a port or a final dot.
    pub fn host(&self) -> &str {
        let authority = self.0.split_once("://").map_or(self.as_str(), |(_, rest)| rest);
        let host = match authority.rsplit_once(':') {
            // The colons of an IPv6 address stand in brackets.
            Some((host, port)) if !port.ends_with(']') => host,
            Some(_) | None => authority,
        };
        host.strip_suffix('.').unwrap_or(host)
    }

    /// Returns whether the connection to the relay isn't encrypted, so that the token could be
    /// read.
    pub fn is_unencrypted(&self) -> bool {
        self.0.starts_with("http://")
    }
}

impl fmt::Display for RelayUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl FromStr for RelayUrl {
    type Err = RelayError;

    fn from_str(text: &str) -> Result<Self, RelayError> {
        let text = text.trim();
        if text.len() > MAX_URL {
            return Err(RelayError::TooLong);
        }
        let text = text.to_ascii_lowercase();
        let (scheme, rest) = text.split_once("://").ok_or(RelayError::Scheme)?;
        if scheme != "https" && scheme != "http" {
            return Err(RelayError::Scheme);
        }
        let authority = rest.strip_suffix('/').unwrap_or(rest);
        if authority.contains(['/', '?', '#', '@']) {
            return Err(RelayError::Path);
        }
        check_authority(authority)?;
        Ok(Self(format!("{scheme}://{authority}")))
    }
}

pub(crate) fn check_authority(authority: &str) -> Result<(), RelayError> {
    let (host, port) = match authority.strip_prefix('[') {
        Some(rest) => {
            let (ip, after) = rest.split_once(']').ok_or(RelayError::Host)?;
            let ip: Result<std::net::Ipv6Addr, _> = ip.parse();
            ip.ok().ok_or(RelayError::Host)?;
            let port = if after.is_empty() { None } else { after.strip_prefix(':') };
            if port.is_none() && !after.is_empty() {
                return Err(RelayError::Host);
            }
            // The IPv6 address is valid. A dummy host name lets it pass the check of labels below.
            ("ip", port)
        }
        None => match authority.split_once(':') {
            Some((host, port)) => (host, Some(port)),
            None => (authority, None),
        },
    };
    let port_fits = port.is_none_or(|port| {
        port.chars().all(|it| it.is_ascii_digit()) && port.parse::<u16>().is_ok_and(|it| it > 0)
    });
    let is_label = |label: &str| {
        !label.is_empty() && label.chars().all(|it| it.is_ascii_alphanumeric() || it == '-')
    };
    let host = host.strip_suffix('.').unwrap_or(host);
    if port_fits && host.split('.').all(is_label) { Ok(()) } else { Err(RelayError::Host) }
}

impl TryFrom<String> for RelayUrl {
    // Serde needs an error that can be displayed.
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse().map_err(|_err| "invalid address of a relay")
    }
}

impl RelayToken {
    /// Returns the token in plain text, which must never be logged.
    pub fn secret(&self) -> &str {
        &self.0
    }
}

impl FromStr for RelayToken {
    type Err = RelayError;

    fn from_str(text: &str) -> Result<Self, RelayError> {
        let text = text.trim();
        let fits = (1..=MAX_TOKEN).contains(&text.len());
        if fits && text.chars().all(|it| it.is_ascii_graphic()) {
            Ok(Self(text.to_owned()))
        } else {
            Err(RelayError::Token)
        }
    }
}

impl TryFrom<String> for RelayToken {
    // Serde needs an error that can be displayed.
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse().map_err(|_err| "invalid token of a relay")
    }
}

impl fmt::Debug for RelayToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token(…)")
    }
}

#[cfg(test)]
mod tests;
