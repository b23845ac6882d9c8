//! Tests of relay addresses and tokens.

use proptest::prelude::*;

use super::*;

fn parse_or_error(text: &str) -> String {
    match text.parse::<RelayUrl>() {
        Ok(url) => url.to_string(),
        Err(err) => format!("{err:?}"),
    }
}

#[test]
fn a_relay_address_is_a_host_without_a_path() {
    for valid in
        ["https://relay.example.org", "http://10.0.0.1:3340", "https://[fd00::1]:443", "https://a."]
    {
        assert_eq!(parse_or_error(valid), valid);
    }
    assert_eq!(parse_or_error(" HTTPS://Relay.Example.org/ "), "https://relay.example.org");
    let error_of = |text: &str| text.parse::<RelayUrl>().unwrap_err();
    assert_eq!(error_of("relay.example.org"), RelayError::Scheme);
    assert_eq!(error_of("ftp://relay.example.org"), RelayError::Scheme);
    assert_eq!(error_of("https://relay.example.org/path"), RelayError::Path);
    assert_eq!(error_of("https://me:word@relay.example.org"), RelayError::Path);
    for host in ["https://", "https://a..b", "https://a:0", "https://a:70000", "https://a b"] {
        assert_eq!(error_of(host), RelayError::Host, "{host}");
    }
    assert_eq!(error_of(&format!("https://{}", "a".repeat(300))), RelayError::TooLong);
}

#[test]
fn a_token_is_never_printed() {
    let relay = Relay {
        url: "https://relay.example.org".parse().unwrap(),
        token: Some("open-sesame".parse().unwrap()),
    };
    assert!(!format!("{relay:?}").contains("sesame"));
    assert_eq!("two words".parse::<RelayToken>(), Err(RelayError::Token));
    assert_eq!("".parse::<RelayToken>(), Err(RelayError::Token));
}

proptest! {
    #[test]
    fn a_relay_address_round_trips(text in "(https?://)?[a-z0-9.:\\[\\]/@-]{0,40}") {
        if let Ok(url) = text.parse::<RelayUrl>() {
            prop_assert_eq!(url.as_str().parse::<RelayUrl>(), Ok(url.clone()));
        }
    }
}
