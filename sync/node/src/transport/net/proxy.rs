//! The HTTP proxy through which a relay is reached: the user's setting, or else the one that the
//! administrator, the environment or the system names.
//!
//! The setting is a file in the data directory, because joining and restoring need it before a
//! workspace exists.

use std::{fmt, fs, io, path::Path, str::FromStr, sync::OnceLock};

use hyper_util::client::proxy::matcher::Matcher;

use crate::{
    format::relay::{RelayError, RelayUrl, check_authority},
    store::folder,
};

/// Name of the setting's file.
const FILE_NAME: &str = "proxy";
/// Longest address of a proxy with its login, in bytes.
const MAX_LENGTH: usize = 1_000;
/// Hosts that are never reached through a proxy, in the syntax of `NO_PROXY`.
const THIS_MACHINE: &str = "localhost,127.0.0.0/8,::1";

static OF_ADMINISTRATOR: OnceLock<ProxyUrl> = OnceLock::new();

/// Validated address of a proxy: `[http[s]://][USER:PASSWORD@]HOST[:PORT]`. The login is never
/// printed.
#[derive(Clone, PartialEq, Eq)]
pub struct ProxyUrl {
    scheme: String,
    /// `USER:PASSWORD`, percent-encoded.
    login: Option<String>,
    authority: String,
}

/// The proxy for one relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Proxy {
    pub url: ProxyUrl,
    pub source: ProxySource,
}

/// The place that names a proxy. The first one that does is used.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProxySource {
    User,
    /// The settings file of the computer.
    Administrator,
    Variable(&'static str),
    /// The network settings of Windows or macOS.
    System,
}

impl ProxyUrl {
    /// Returns whether the address contains a user name or password.
    pub fn has_login(&self) -> bool {
        self.login.is_some()
    }

    /// Returns the address with its login, which must never be logged.
    pub(crate) fn secret(&self) -> String {
        match &self.login {
            Some(login) => format!("{}://{login}@{}", self.scheme, self.authority),
            None => self.to_string(),
        }
    }

    /// Makes this the administrator's proxy for the whole process. Call it before the first node
    /// starts; later calls change nothing.
    pub fn set_as_default(&self) {
        OF_ADMINISTRATOR.get_or_init(|| self.clone());
    }

    /// Reads the user's setting; `None` if there is none, or if it can't be read.
    pub(crate) fn read_setting(data_dir: &Path) -> Option<Self> {
        fs::read_to_string(data_dir.join(FILE_NAME)).ok()?.parse().ok()
    }

    /// Stores the user's setting, readable by this user only. `None` removes it.
    pub(crate) fn write_setting(data_dir: &Path, setting: Option<&Self>) -> io::Result<()> {
        let path = data_dir.join(FILE_NAME);
        let Some(url) = setting else { return folder::remove_if_exists(&path) };
        folder::make_private(data_dir)?;
        folder::write_durably(&path, url.secret().as_bytes())
    }
}

impl fmt::Display for ProxyUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}://{}", self.scheme, self.authority)
    }
}

impl fmt::Debug for ProxyUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Proxy({self})")
    }
}

impl FromStr for ProxyUrl {
    type Err = RelayError;

    fn from_str(text: &str) -> Result<Self, RelayError> {
        let text = text.trim();
        let (scheme, rest) = text.split_once("://").unwrap_or(("http", text));
        let scheme = scheme.to_ascii_lowercase();
        let rest = rest.strip_suffix('/').unwrap_or(rest);
        let is_plain = |it: char| it.is_ascii_graphic() && !matches!(it, '/' | '?' | '#' | '\\');
        let is_http = scheme == "http" || scheme == "https";
        if text.len() > MAX_LENGTH || !is_http || !rest.chars().all(is_plain) {
            return Err(RelayError::Proxy);
        }
        let (login, authority) = match rest.rsplit_once('@') {
            Some((login, authority)) => (Some(login.to_owned()), authority),
            None => (None, rest),
        };
        check_authority(authority).map_err(|_host| RelayError::Proxy)?;
        Ok(Self { scheme, login, authority: authority.to_ascii_lowercase() })
    }
}

impl Proxy {
    /// Returns the proxy for `relay`; `None` if the relay is reached directly.
    pub(crate) fn for_relay(relay: &RelayUrl, setting: Option<&ProxyUrl>) -> Option<Self> {
        let settings =
            [(setting, ProxySource::User), (OF_ADMINISTRATOR.get(), ProxySource::Administrator)];
        let setting =
            settings.into_iter().find_map(|(url, source)| Some(Self { url: url?.clone(), source }));
        Self::choose(relay, setting, |name| std::env::var(name).ok(), &Matcher::from_system())
    }

    /// Chooses the setting, or else the first variable that names an HTTP proxy, or else the
    /// system's proxy. `NO_PROXY` doesn't apply to the setting.
    fn choose(
        relay: &RelayUrl,
        setting: Option<Self>,
        variable: impl Fn(&str) -> Option<String>,
        system: &Matcher,
    ) -> Option<Self> {
        if is_listed(relay, THIS_MACHINE) {
            return None;
        }
        if setting.is_some() {
            return setting;
        }
        let mut exceptions = ["NO_PROXY", "no_proxy"].into_iter().filter_map(&variable);
        if exceptions.any(|it| is_listed(relay, &it)) {
            return None;
        }
        // Every connection to a relay is a tunnel, so the proxy for HTTPS also serves a relay
        // without encryption.
        let plain = ["HTTP_PROXY", "http_proxy"].into_iter().filter(|_| relay.is_unencrypted());
        let mut names = plain.chain(["HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy"]);
        let of_variable = names.find_map(|name| {
            Some(Self { url: variable(name)?.parse().ok()?, source: ProxySource::Variable(name) })
        });
        of_variable.or_else(|| Self::of_system(relay, system))
    }

    fn of_system(relay: &RelayUrl, system: &Matcher) -> Option<Self> {
        let proxy = system.intercept(&relay.as_str().parse().ok()?)?;
        // On Windows, `https=HOST` is a plain proxy for HTTPS, but the library returns `https://HOST`.
        let is_http = matches!(proxy.uri().scheme_str(), Some("http" | "https"));
        let authority = proxy.uri().authority().filter(|_| is_http)?;
        Some(Self { url: authority.as_str().parse().ok()?, source: ProxySource::System })
    }
}

/// Returns whether `hosts`, a list in the syntax of `NO_PROXY`, includes the host of `relay`.
fn is_listed(relay: &RelayUrl, hosts: &str) -> bool {
    // The matcher only reports an exception to a proxy, so it is given one. It takes `*` for every
    // name, but not for every IP address.
    let matcher = Matcher::builder().all("http://proxy").no(hosts).build_lossy();
    hosts.trim() == "*" || relay.as_str().parse().is_ok_and(|it| matcher.intercept(&it).is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the proxy for `relay` and its source, with `environment` as `NAME=VALUE` separated
    /// by spaces. `system` and `system_exceptions` in it stand for the system's settings.
    fn chosen(relay: &str, setting: Option<&str>, environment: &str) -> String {
        let variable = |name: &str| {
            let mut pairs = environment.split(' ').filter_map(|it| it.split_once('='));
            pairs.find(|(key, _)| *key == name).map(|(_, value)| value.to_owned())
        };
        let system = Matcher::builder()
            .all(variable("system").unwrap_or_default())
            .no(variable("system_exceptions").unwrap_or_default());
        let setting =
            setting.map(|it| Proxy { url: it.parse().unwrap(), source: ProxySource::User });
        match Proxy::choose(&relay.parse().unwrap(), setting, variable, &system.build_lossy()) {
            Some(Proxy { url, source: ProxySource::Variable(name) }) => format!("{url} {name}"),
            Some(Proxy { url, source }) => format!("{url} {source:?}"),
            None => "direct".to_owned(),
        }
    }

    #[test]
    fn the_setting_comes_first_then_the_variable_for_the_scheme_and_then_the_system() {
        let secure = "https://relay.example.org";
        let plain = "http://10.1.2.3:3340";
        let all = "HTTP_PROXY=a:1 https_proxy=http://b:2/ system=f:6";
        assert_eq!(chosen(secure, Some("c:3"), all), "http://c:3 User");
        assert_eq!(chosen(secure, None, all), "http://b:2 https_proxy");
        assert_eq!(chosen(plain, None, all), "http://a:1 HTTP_PROXY");
        assert_eq!(chosen(plain, None, "HTTPS_PROXY=b:2"), "http://b:2 HTTPS_PROXY");
        assert_eq!(chosen(secure, None, "HTTPS_PROXY= ALL_PROXY=d:4"), "http://d:4 ALL_PROXY");
        assert_eq!(chosen(secure, None, "HTTP_PROXY=a:1 ALL_PROXY=socks5://e:5"), "direct");
        for system in ["system=f:6", "system=https://f:6/"] {
            assert_eq!(chosen(secure, None, system), "http://f:6 System");
        }
        for system in ["system=socks5://f:6", "system=f:6 system_exceptions=example.org"] {
            assert_eq!(chosen(secure, None, system), "direct");
        }
    }

    #[test]
    fn listed_hosts_and_this_machine_are_reached_directly() {
        let is_direct = |relay, list| {
            chosen(relay, None, &format!("HTTPS_PROXY=b:2 no_proxy={list}")) == "direct"
        };
        for list in ["*", "example.org", "other,.example.org", "relay.example.org"] {
            assert!(is_direct("https://relay.example.org", list), "{list}");
        }
        for list in ["*", "10.0.0.0/8", "10.1.2.3"] {
            assert!(is_direct("http://10.1.2.3:3340", list), "{list}");
        }
        assert!(!is_direct("https://relay.example.org", "ample.org,10.0.0.0/8"));
        assert_eq!(chosen("http://127.0.0.1:3340", Some("c:3"), ""), "direct");
    }

    #[test]
    fn a_login_is_stored_and_never_printed() {
        let url: ProxyUrl = "HTTP://Ana:s3cr@t@Proxy.example.org:8080".parse().unwrap();
        assert_eq!(format!("{url:?}"), "Proxy(http://proxy.example.org:8080)");
        assert_eq!(url.secret(), "http://Ana:s3cr@t@proxy.example.org:8080");
        let temp_dir = tempfile::tempdir().unwrap();
        let data_dir = temp_dir.path().join("new");
        for setting in [Some(url), None] {
            ProxyUrl::write_setting(&data_dir, setting.as_ref()).unwrap();
            assert_eq!(ProxyUrl::read_setting(&data_dir), setting);
        }
        for invalid in ["", "socks5://a:1", "http://a/proxy.pac", "a b", "a:0", "ana@"] {
            assert_eq!(invalid.parse::<ProxyUrl>(), Err(RelayError::Proxy), "{invalid}");
        }
    }
}
