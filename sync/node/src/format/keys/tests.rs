//! Tests of key encryption and of the keys payload.

use expect_test::expect;
use proptest::prelude::*;

use super::*;

fn ann() -> Identity {
    Identity::from_seed([1; 32])
}

fn key() -> ContentKey {
    ContentKey::from_bytes([9; 32])
}

/// Writes a point as an age recipient.
fn recipient(point: &[u8; 32]) -> String {
    bech32::encode::<bech32::Bech32>(bech32::Hrp::parse("age").unwrap(), point).unwrap()
}

#[test]
fn a_key_sealed_to_ann_is_opened_by_ann_alone() {
    let sealed = wrap_key(&key(), &ann().device_card("laptop").recipient).unwrap();
    assert_eq!(unwrap_key(&sealed, &ann()).unwrap(), key());
    let bob = Identity::from_seed([2; 32]);
    assert_eq!(unwrap_key(&sealed, &bob), Err(KeyError::NotForUs));
    assert!(sealed.len() < 500, "{} bytes", sealed.len());
}

#[test]
fn a_sealed_key_that_was_altered_is_refused() {
    let sealed = wrap_key(&key(), &ann().device_card("laptop").recipient).unwrap();
    for at in 0..sealed.len() {
        let mut altered = sealed.clone();
        altered[at] ^= 1;
        assert!(unwrap_key(&altered, &ann()).is_err(), "byte {at}");
        assert!(unwrap_key(&sealed[..at], &ann()).is_err(), "cut off at {at}");
    }
    assert_eq!(unwrap_key(&[0; MAX_SEALED + 1], &ann()), Err(KeyError::Damaged));
}

#[test]
fn sealed_data_must_be_a_single_key() {
    let to: Recipient = ann().device_card("laptop").recipient.parse().unwrap();
    for content in [b"short".as_slice(), &[0; 33], &[0; 500]] {
        let sealed = age::encrypt(&to, content).unwrap();
        assert_eq!(unwrap_key(&sealed, &ann()), Err(KeyError::Damaged));
    }
}

#[test]
fn a_recipient_that_would_reveal_the_key_is_rejected() {
    for weak_point in LOW_ORDER {
        let mut point = [0; 32];
        point.copy_from_slice(&data_encoding::HEXLOWER.decode(weak_point.as_bytes()).unwrap());
        for top in [0, 0x80] {
            point[31] = (point[31] & 0x7f) | top;
            assert_eq!(
                wrap_key(&key(), &recipient(&point)),
                Err(KeyError::BadRecipient),
                "{weak_point}"
            );
        }
    }
}

#[test]
fn the_list_of_weak_points_is_correct() {
    // Age refuses each of them with a panic; that is how we know that the list holds no typing
    // error.
    let previous_hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(|_| {}));
    let panics = LOW_ORDER.map(|weak_point| {
        let point =
            data_encoding::HEXLOWER.decode(weak_point.as_bytes()).unwrap().try_into().unwrap();
        let to: Recipient = recipient(&point).parse().unwrap();
        std::panic::catch_unwind(|| age::encrypt(&to, b"key").is_ok()).is_err()
    });
    std::panic::set_hook(previous_hook);
    assert_eq!(panics, [true; 7]);
}

#[test]
fn an_invalid_recipient_is_rejected() {
    let long = format!("age1{}", "q".repeat(500));
    for text in
        ["", "age1", "age1é", "ssh-ed25519 AAAA", &long, &recipient(&[5; 32]).replace('q', "b")]
    {
        assert_eq!(wrap_key(&key(), text), Err(KeyError::BadRecipient), "{text}");
    }
    let secret =
        bech32::encode::<bech32::Bech32>(bech32::Hrp::parse("age-secret-key-").unwrap(), &[5; 32]);
    assert_eq!(wrap_key(&key(), &secret.unwrap()), Err(KeyError::BadRecipient));
}

#[test]
fn keys_are_found_by_id() {
    let mut keyring = KeyRing::default();
    let id = keyring.insert(key());
    assert_eq!(keyring.insert(key()), id);
    assert_eq!(keyring.get(&id), Some(&key()));
    assert_eq!(keyring.len(), 1);
    assert!(!keyring.contains(&KeyId::from_bytes([0; 32])));
}

#[test]
fn the_keys_stream_of_each_workspace_has_its_own_key() {
    let key_of = |byte| keys_stream_key(WorkspaceId::from_bytes([byte; 32]));
    assert_eq!(key_of(1), key_of(1));
    assert_ne!(key_of(1), key_of(2));
}

#[test]
fn the_encoding_of_sealed_keys_is_stable() {
    let wrap = WrappedKey { device: ann().device_id(), sealed: vec![0xa6; 5] };
    let payload = KeysPayload { wraps: vec![(key().id(), wrap)], links: Vec::new() };
    let bytes = payload.encode();
    expect!["0201207a861bad5937df089d367abbf0106c37f861af3c17e8d8364962dd3771771056200bdc5eb9ccc6a76aab8de2f0c79aaeacca8cc3d42749f61cd5a5a5810682f27705a6a6a6a6a600"].assert_eq(&data_encoding::HEXLOWER.encode(&bytes));
    assert_eq!(KeysPayload::parse(&bytes), Ok(payload));

    let mut newer = bytes.clone();
    newer[0] = 3;
    assert_eq!(KeysPayload::parse(&newer), Err(EnvelopeFlaw::NewerKeyPayloadFormat(3)));
    assert_eq!(
        KeysPayload::parse(&[bytes.as_slice(), &[0]].concat()),
        Err(EnvelopeFlaw::DamagedKeyPayload)
    );
    for end in 0..bytes.len() {
        assert_eq!(KeysPayload::parse(&bytes[..end]), Err(EnvelopeFlaw::DamagedKeyPayload));
    }
}

#[test]
fn the_new_key_gives_access_to_the_old_one() {
    let old = ContentKey::from_bytes([1; 32]);
    let new = ContentKey::from_bytes([2; 32]);
    let link = KeyRotationLink::seal(&old, &new, [3; 24]);
    assert_eq!(link.open(&new), Some(old.clone()));
    assert_eq!(link.open(&old), None);
    let payload = KeysPayload { wraps: Vec::new(), links: vec![link.clone()] };
    let bytes = payload.encode();
    expect!["02000120e4d60b4531b114100aab5f9907d1718c613e603482a15bee8ccda17e5c9bb3ea209515049071ed913149a80d3bb7891fcd4c6c1e3d14ad878939a80f9b9a91e08c480303030303030303030303030303030303030303030303035c08205e3c523b86813286cf358e79f89870d2338f8ff1134fa8a10268d9255551b5a1f85659f5533bb68c64b6d7f5c5"].assert_eq(&data_encoding::HEXLOWER.encode(&bytes));
    assert_eq!(KeysPayload::parse(&bytes), Ok(payload));
    for at in 0..link.sealed.len() {
        let mut damaged = link.clone();
        damaged.sealed[at] ^= 1;
        assert_eq!(damaged.open(&new), None);
        damaged.sealed.truncate(at);
        assert_eq!(damaged.open(&new), None);
    }
    let other = ContentKey::from_bytes([9; 32]).id();
    assert_eq!(KeyRotationLink { older: other, ..link }.open(&new), None);
    for end in 0..bytes.len() {
        assert_eq!(KeysPayload::parse(&bytes[..end]), Err(EnvelopeFlaw::DamagedKeyPayload));
    }
}

#[test]
fn a_local_value_is_read_by_this_device_under_its_name_only() {
    let key = LocalKey::from_bytes([4; 32]);
    let sealed = key.seal_local_value("relay", [3; 24], b"token");
    assert!(!sealed.windows(5).any(|it| it == b"token"));
    assert_eq!(key.open_local_value("relay", &sealed).as_deref(), Some(b"token".as_slice()));
    assert_eq!(key.open_local_value("mode", &sealed), None);
    assert_eq!(LocalKey::from_bytes([5; 32]).open_local_value("relay", &sealed), None);
    for end in 0..sealed.len() {
        assert_eq!(key.open_local_value("relay", &sealed[..end]), None);
    }
    expect![
        "0303030303030303030303030303030303030303030303030c8ac9ec7f04efcba908ce9495c299f8ba1232ad12"
    ]
    .assert_eq(&data_encoding::HEXLOWER.encode(&sealed));
}

proptest! {
    #[test]
    fn hostile_bytes_are_refused(bytes in prop::collection::vec(any::<u8>(), 0..400)) {
        prop_assert!(unwrap_key(&bytes, &ann()).is_err());
        let claim = [[1].as_slice(), &[0xff, 0xff, 0xff, 0xff, 0x0f], &bytes].concat();
        prop_assert!(KeysPayload::parse(&claim).is_err());
    }
}
