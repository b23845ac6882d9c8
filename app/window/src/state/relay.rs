//! Input of the dialog for the user's own relay.

use muster_core::text::advice::{self, Advice};
use muster_sync::format::relay::Relay;

/// Input of the dialog.
#[derive(Debug)]
pub struct RelayInput {
    /// Address of the relay.
    pub url: String,
    /// Access token.
    pub token: String,
}

impl RelayInput {
    /// Fills the form with the saved relay.
    pub fn new(saved: Option<&Relay>) -> Self {
        let url = saved.map_or_default(|it| it.url.to_string());
        Self { url, token: String::new() }
    }

    /// Parses the input; `None` without an address. An empty token keeps that of the `known` relay
    /// at the address.
    pub fn parse(&self, known: &[Relay]) -> Option<Result<Relay, Advice>> {
        if self.url.trim().is_empty() {
            return None;
        }
        let url = match self.url.parse() {
            Ok(url) => url,
            Err(err) => return Some(Err(advice::on_relay(err))),
        };
        if self.token.trim().is_empty() {
            let mut relay = Relay { url, token: None };
            relay.keep_token(known);
            return Some(Ok(relay));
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
        let mut input = RelayInput::new(Some(&saved));
        let known = [saved.clone()];
        assert_eq!(input.parse(&known), Some(Ok(saved)));
        input.url = "https://elsewhere.example.org".to_owned();
        assert_eq!(input.parse(&known).unwrap().unwrap().token, None);
        input.url = "relay".to_owned();
        assert!(input.parse(&known).unwrap().is_err());
        input.url.clear();
        assert_eq!(input.parse(&known), None);
    }
}
