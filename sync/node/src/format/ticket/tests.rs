//! Tests of tickets, their proofs, and addresses.

use std::net::SocketAddr;

use expect_test::{Expect, expect};
use proptest::prelude::*;

use muster_base::ids::{DeviceId, MemberId};
use muster_model::control::{Claimant, JoinClaim};

use super::*;
use crate::format::{
    address::AddressError, crypto_provider::SystemCrypto, keys::identity::Identity,
};

fn host(byte: u8, sockets: &[&str]) -> DeviceAddress {
    let sockets = sockets.iter().map(|it| it.parse().unwrap()).collect();
    DeviceAddress { endpoint: [byte; 32], sockets, relay: None }
}

fn ticket() -> Ticket {
    Ticket {
        hosts: vec![host(3, &["192.168.1.20:7300", "[fe80::1]:7300"])],
        expires: Some(Timestamp(1_800_000_000_000)),
        ..Ticket::new(WorkspaceId::from_bytes([7; 32]), [9; 16])
    }
}

fn check_parsed(text: &str, expect: &Expect) {
    let read = match text.parse::<Ticket>() {
        Ok(ticket) => format!("{ticket:?}"),
        Err(err) => format!("{err:?}"),
    };
    expect.assert_eq(&read);
}

#[test]
fn the_text_format_of_a_ticket_is_stable() {
    let text = format!("{}\n{}\n", ticket(), ticket().invite_id());
    expect![[r"
        muster5eadqobyha4dqobyha4dqobyha4dqobyha4dqobyha4dqobyha4dqocijbeeqscijbeeqscijbeeqscibambqgaydambqgaydambqgaydambqgaydambqgaydambqgaydambqeagavaarjbbzah7iaaaaaaaaaaaaaaaaaaaaaaayioiaaaaadafa6hblcnaaaaaaaabpfmck6
        1e1f7874bc9a28caa514f8063cf56be08df3e7ff3251b7aa7631fd8cc551b001
    "]].assert_eq(&text);
    assert_eq!(ticket().to_string().parse(), Ok(ticket()));
}

#[test]
fn a_ticket_for_one_host_is_one_short_word() {
    let sockets = [
        "192.168.1.20:7300",
        "10.0.0.7:7300",
        "172.16.0.1:7300",
        "[fe80::1]:7300",
        "[fd00::5]:7300",
    ];
    let text = Ticket { hosts: vec![host(3, &sockets)], ..ticket() }.to_string();
    assert!(text.len() < 270, "{} bytes", text.len());
    assert!(text.chars().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit()));
}

#[test]
fn a_ticket_is_read_despite_line_breaks_and_spaces() {
    let text = ticket().to_string();
    let wrapped: Vec<&str> =
        text.as_bytes().chunks(30).map(|it| str::from_utf8(it).unwrap()).collect();
    let mangled = [
        text.to_uppercase(),
        format!("  {text}\r\n\r\n"),
        wrapped.join("\r\n  "),
        format!("\u{feff}# Hello Ben,\n{}\n", ticket()),
    ];
    for text in mangled {
        assert_eq!(text.parse(), Ok(ticket()), "{text}");
    }
}

#[test]
fn text_other_than_a_ticket_is_identified() {
    check_parsed("", &expect!["Empty"]);
    check_parsed("# only a comment\n\n", &expect!["Empty"]);
    check_parsed("https://example.org/x", &expect!["WebAddress"]);
    check_parsed("hello", &expect!["NotATicket"]);
    check_parsed("mustard", &expect!["NotATicket"]);
    check_parsed("muster", &expect!["Damaged"]);
    check_parsed("muster3", &expect!["Damaged"]);
    check_parsed("muster3ééé", &expect!["Damaged"]);
    check_parsed("muster6abc", &expect!["OtherFormat(Newer)"]);
    check_parsed("muster2abc", &expect!["OtherFormat(Older)"]);
    check_parsed(&"a".repeat(Ticket::MAX_TEXT + 1), &expect!["TooLong"]);
}

#[test]
fn a_ticket_through_a_relay_is_read_again() {
    let relay = Relay {
        url: "https://relay.example.org".parse().unwrap(),
        token: Some("open-sesame".parse().unwrap()),
    };
    let host = DeviceAddress { relay: Some(relay.url.clone()), ..host(3, &["192.168.1.20:7300"]) };
    let relayed = Ticket { hosts: vec![host], relay: Some(relay), ..ticket() };
    assert_eq!(relayed.to_string().parse(), Ok(relayed.clone()));
    assert_eq!(relayed.required_mode(), NetworkMode::Relay);
    assert!(!format!("{relayed:?}").contains("sesame"));
    let public = Ticket { relay: None, ..relayed };
    assert_eq!(
        (public.required_mode(), public.to_string().parse()),
        (NetworkMode::Public, Ok(public.clone()))
    );
}

#[test]
fn a_truncated_or_mistyped_ticket_is_rejected() {
    let text = ticket().to_string();
    for end in 6..text.len() {
        assert_eq!(
            text.get(..end).unwrap().parse::<Ticket>(),
            Err(TicketError::Damaged),
            "cut off at {end}"
        );
    }
    for at in 7..text.len() {
        for letter in ["a", "b", "7"] {
            let mut typed = text.clone();
            typed.replace_range(at..=at, letter);
            if typed != text {
                assert_eq!(typed.parse::<Ticket>(), Err(TicketError::Damaged), "{at}");
            }
        }
    }
}

#[test]
fn a_ticket_carries_no_more_than_fits() {
    let sockets: Vec<SocketAddr> =
        (1..20).map(|port| SocketAddr::from(([10, 0, 0, 1], port))).collect();
    let hosts = vec![DeviceAddress { endpoint: [1; 32], sockets, relay: None }; 9];
    let read: Ticket = Ticket { hosts, ..ticket() }.to_string().parse().unwrap();
    assert_eq!(read.hosts.len(), Ticket::MAX_HOSTS);
    assert!(read.hosts.iter().all(|it| it.sockets.len() == Ticket::MAX_SOCKETS));
}

#[test]
fn a_ticket_is_not_printed_by_accident() {
    expect!["Ticket(07070707, 1 hosts)"].assert_eq(&format!("{:?}", ticket()));
}

const OWNER: MemberId = MemberId::from_bytes([5; 16]);

/// Whether `proof` shows that the device of `card` holds the ticket of `invite` and comes as
/// `name`.
fn is_valid_proof(invite: InviteId, card: &DeviceCard, name: &str, proof: &[u8]) -> bool {
    let claim = JoinClaim { invite: &invite, card, claimant: Claimant::Invited(name), proof };
    verify_claim(&SystemCrypto, ticket().workspace, &claim)
}

#[test]
fn the_ticket_holder_can_prove_it() {
    let bob = Identity::from_seed([2; 32]);
    let card = bob.device_card("bob's laptop");
    let proof = ticket().prove_possession(&card, bob.signer(), ProofPurpose::Join("Bob"));
    let invite = ticket().invite_id();
    assert!(is_valid_proof(invite, &card, "Bob", &proof));

    let elsewhere = JoinClaim {
        invite: &invite,
        card: &card,
        claimant: Claimant::Invited("Bob"),
        proof: &proof,
    };
    assert!(!verify_claim(&SystemCrypto, WorkspaceId::from_bytes([8; 32]), &elsewhere));
    let other = Ticket { secret: [1; 16], ..ticket() };
    assert!(!is_valid_proof(other.invite_id(), &card, "Bob", &proof));
    assert!(!is_valid_proof(
        invite,
        &card,
        "Bob",
        &other.prove_possession(&card, bob.signer(), ProofPurpose::Join("Bob"))
    ));

    let eve = Identity::from_seed([3; 32]);
    let mut altered = vec![eve.device_card("bob's laptop"), bob.device_card("eve's laptop")];
    altered.push(DeviceCard { recipient: eve.device_card("").recipient, ..card.clone() });
    altered.push(DeviceCard { endpoint: eve.device_card("").endpoint, ..card.clone() });
    altered.push(DeviceCard { recorder: Some(eve.device_id()), ..card.clone() });
    for other in altered {
        assert!(!is_valid_proof(invite, &other, "Bob", &proof), "{other:?}");
    }
    assert!(!is_valid_proof(
        invite,
        &card,
        "Bob",
        &ticket().prove_possession(&card, eve.signer(), ProofPurpose::Join("Bob"))
    ));
    for end in 0..proof.len() {
        let mut wrong = proof.clone();
        wrong[end] ^= 1;
        assert!(!is_valid_proof(invite, &card, "Bob", &wrong));
        assert!(!is_valid_proof(invite, &card, "Bob", &proof[..end]));
    }
    assert!(!is_valid_proof(invite, &card, "Bob", &[proof, vec![0]].concat()));
}

#[test]
fn only_the_signed_name_is_valid() {
    let bob = Identity::from_seed([2; 32]);
    let card = bob.device_card("pad");
    let invite = ticket().invite_id();
    let proof = ticket().prove_possession(&card, bob.signer(), ProofPurpose::Join("Bob"));
    for name in ["Bobby", "bob", "Bob ", ""] {
        assert!(!is_valid_proof(invite, &card, name, &proof), "{name}");
    }
    // Nor can it be passed off as the recovery code's.
    let code =
        JoinClaim { invite: &invite, card: &card, claimant: Claimant::Owner(OWNER), proof: &proof };
    assert!(!verify_claim(&SystemCrypto, ticket().workspace, &code));
}

#[test]
fn previewing_signs_nothing_that_allows_admission() {
    let bob = Identity::from_seed([2; 32]);
    let card = bob.device_card("pad");
    let invite = ticket().invite_id();
    let proof = ticket().prove_possession(&card, bob.signer(), ProofPurpose::Preview);
    let is_valid_preview = |proof: &[u8]| {
        let claim =
            JoinClaim { invite: &invite, card: &card, claimant: Claimant::Owner(OWNER), proof };
        verify_preview(&SystemCrypto, ticket().workspace, &claim)
    };
    assert!(is_valid_preview(&proof));
    for name in ["Bob", "?"] {
        assert!(!is_valid_proof(invite, &card, name, &proof));
    }
    let join = ticket().prove_possession(&card, bob.signer(), ProofPurpose::Join("Bob"));
    assert!(!is_valid_preview(&join));
}

#[test]
fn the_join_proof_is_stable() {
    let bob = Identity::from_seed([2; 32]);
    let card = bob.device_card("pad");
    let invite = ticket().invite_id();
    let hex = |bytes: &[u8]| data_encoding::HEXLOWER.encode(bytes);
    let code = ticket().prove_possession(&card, bob.signer(), ProofPurpose::Recover(OWNER));
    let join = ticket().prove_possession(&card, bob.signer(), ProofPurpose::Join("Bob"));
    assert!(
        !is_valid_proof(invite, &card, "Bob", &code) && is_valid_proof(invite, &card, "Bob", &join)
    );
    expect!["53426285497cc3c0d34d70840dcde506e66f28add52a881de2286669ed4a36519b3f4aa03bdf6ac90db9de0719554f497fa3ee846878634dfafb1e6c96d6560f00b392a667576b37f1228e6006905e60387a3a038741ee630ab84168c5e8d11f3ae9a55bf4f768b6019651d088a7e18607a3f3fcc128121da23fff68362e6809"].assert_eq(&hex(&code));
    expect!["4c5297214a9560d7eb52fde75b65cc9dee041405a9fed496d0187695c9c808d1bdf8d45358396cda6ede2df8257473a4f20303b2c2dd73c3e8ebc705ae93460c148217ebf5cf11713117d2a0f8fff885a409c7fbffad563e6783661ae78fbe5813c361155c232698ac1b9ee4686354c1a3b5f35f3669bd776637319109f2ad04"].assert_eq(&hex(&join));
}

#[test]
fn the_same_secret_in_another_workspace_is_another_invitation() {
    let elsewhere = Ticket { workspace: WorkspaceId::from_bytes([8; 32]), ..ticket() };
    assert_ne!(elsewhere.invite_id(), ticket().invite_id());
}

#[test]
fn an_address_is_read_as_it_is_printed() {
    let address = host(3, &["192.168.1.20:7300", "[fe80::1]:7300"]);
    expect!["0303030303030303030303030303030303030303030303030303030303030303@192.168.1.20:7300,[fe80::1]:7300"].assert_eq(&address.to_string());
    assert_eq!(address.to_string().parse(), Ok(address.clone()));
    assert_eq!(format!(" {} ", address.to_string().replace(',', ", ")).parse(), Ok(address));
}

#[test]
fn an_invalid_address_is_rejected_with_its_reason() {
    let key = "03".repeat(32);
    let error_of = |text: &str| text.parse::<DeviceAddress>().unwrap_err();
    let socket = |text: &str| AddressError::Socket(text.to_owned());
    assert_eq!(error_of("192.168.1.20:7300"), AddressError::Shape);
    assert_eq!(error_of("abc@192.168.1.20:7300"), AddressError::Endpoint);
    assert_eq!(error_of(&format!("{key}@192.168.1.20")), socket("192.168.1.20"));
    assert_eq!(error_of(&format!("{key}@")), socket(""));
    assert_eq!(error_of(&format!("{key}@{}", "1.1.1.1:1,".repeat(100))), AddressError::Shape);
}

#[test]
fn joiner_and_owner_compare_six_words() {
    let bob = DeviceId::from_bytes([2; 32]);
    let eve = DeviceId::from_bytes([3; 32]);
    let words = verification_words(ticket().workspace, &bob);
    expect!["island saddle ladder artist soccer tulip"].assert_eq(&words);
    assert_ne!(words, verification_words(ticket().workspace, &eve));
    assert_ne!(words, verification_words(WorkspaceId::from_bytes([8; 32]), &bob));
}

#[test]
fn every_byte_has_its_own_word() {
    let all: std::collections::BTreeSet<_> = (0..=u8::MAX).filter_map(words::word_of).collect();
    assert_eq!(all.len(), 256);
    assert!(
        all.iter().all(|word| word.len() > 1 && word.chars().all(|it| it.is_ascii_lowercase()))
    );
}

fn any_ticket() -> impl Strategy<Value = Ticket> {
    let socket = (any::<std::net::IpAddr>(), any::<u16>()).prop_map(SocketAddr::from);
    let sockets = prop::collection::vec(socket, 0..=Ticket::MAX_SOCKETS);
    let url = || "https?://[a-z]{1,20}(:[1-9][0-9]{1,3})?".prop_map(|it| it.parse().unwrap());
    let host = (any::<[u8; 32]>(), sockets, prop::option::of(url()))
        .prop_map(|(endpoint, sockets, relay)| DeviceAddress { endpoint, sockets, relay });
    let hosts = prop::collection::vec(host, 0..=Ticket::MAX_HOSTS);
    let token = prop::option::of("[!-~]{1,40}".prop_map(|it| it.parse().unwrap()));
    let relay = (url(), token).prop_map(|(url, token)| Relay { url, token });
    let expires = prop::option::of(any::<u64>().prop_map(Timestamp));
    let all = (any::<[u8; 32]>(), any::<[u8; 16]>(), hosts, prop::option::of(relay), expires);
    all.prop_map(|(workspace, secret, hosts, relay, expires)| Ticket {
        hosts,
        relay,
        expires,
        ..Ticket::new(WorkspaceId::from_bytes(workspace), secret)
    })
}

proptest! {
    #[test]
    fn every_ticket_round_trips(ticket in any_ticket()) {
        prop_assert_eq!(ticket.to_string().parse(), Ok(ticket));
    }

    #[test]
    fn hostile_texts_are_refused(text in "\\PC{0,80}", bytes in prop::collection::vec(any::<u8>(), 0..300)) {
        prop_assert!(text.parse::<Ticket>().is_err());
        prop_assert!(text.parse::<DeviceAddress>().is_err());
        let prefixed = ["muster3", text.as_str()].concat();
        prop_assert!(prefixed.parse::<Ticket>().is_err());
        let checksum = blake3::hash(&bytes);
        let framed = [bytes.as_slice(), &checksum.as_bytes()[..4]].concat();
        let text = BASE32_NOPAD.encode(&framed);
        if let Ok(ticket) = format!("muster3{text}").parse::<Ticket>() {
            prop_assert_eq!(ticket.to_bytes(), framed);
        }
    }
}
