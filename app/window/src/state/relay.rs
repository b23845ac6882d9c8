//! Input of the dialog for the user's own relay.

use muster_core::text::advice::{self, Advice};
use muster_sync::format::relay::Relay;

/// Input of the dialog.
#[derive(Debug)]
pub struct RelayDraft {
    /// Address of the relay.
    pub url: String,
    /// Access token.
    pub token: String,
    /// Whether a token is already set. It is never shown.
    pub has_token: bool,
}

impl RelayDraft {
    /// Fills the form with the saved relay.
    pub fn new(saved: Option<&Relay>) -> Self {
        let url = saved.map(|it| it.url.to_string()).unwrap_or_default();
        Self { url, token: String::new(), has_token: saved.is_some_and(|it| it.token.is_some()) }
    }

    /// Parses the input; `None` without an address. If the address hasn't changed, an empty token keeps the saved one.
    pub fn parse(&self, saved: Option<&Relay>) -> Option<Result<Relay, Advice>> {
        if self.url.trim().is_empty() {
            return None;
        }
        let url = match self.url.parse() {
            Ok(url) => url,
            Err(err) => return Some(Err(advice::on_relay(err))),
        };
        let saved_token = saved.filter(|it| it.url == url).and_then(|it| it.token.clone());
        if self.token.trim().is_empty() {
            return Some(Ok(Relay { url, token: saved_token }));
        }
        let token = self.token.parse().map(Some).map_err(advice::on_relay);
        Some(token.map(|token| Relay { url, token }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_kept_for_the_same_relay_and_for_no_other() {
        let saved = Relay {
            url: "https://relay.example.org".parse().unwrap(),
            token: Some("open-sesame".parse().unwrap()),
        };
        let mut draft = RelayDraft::new(Some(&saved));
        assert_eq!(draft.parse(Some(&saved)), Some(Ok(saved.clone())));
        draft.url = "https://elsewhere.example.org".to_owned();
        assert_eq!(draft.parse(Some(&saved)).unwrap().unwrap().token, None);
        draft.url = "relay".to_owned();
        assert!(draft.parse(Some(&saved)).unwrap().is_err());
        draft.url.clear();
        assert_eq!(draft.parse(Some(&saved)), None);
    }
}
