//! Tests of ids and names.

use super::*;

#[test]
fn an_id_is_read_back_from_text_json_and_bytes() {
    let id = DeviceId::from_bytes([0xa7; 32]);
    assert_eq!(id.to_string().parse(), Ok(id));
    let json = serde_json::to_string(&id).unwrap();
    assert_eq!(serde_json::from_str::<DeviceId>(&json).unwrap(), id);
    let bytes = postcard::to_vec(&id).unwrap();
    assert_eq!(bytes.len(), 33);
    assert_eq!(postcard::from_bytes::<DeviceId>(&bytes).unwrap(), id);
}

#[test]
fn any_text_can_be_turned_into_a_valid_name() {
    for (text, name) in [("a", "a"), (" a\nb ", "ab"), ("", "_"), ("\u{7}", "_")] {
        assert_eq!(Name::nearest(text).as_str(), name);
    }
    let long = Name::nearest(&"ü ".repeat(100));
    assert_eq!(long.as_str().parse(), Ok(long));
}

#[test]
fn an_invalid_id_is_refused() {
    for text in ["", "abc", "zz", "é", &"0".repeat(63), &"0".repeat(66)] {
        assert!(text.parse::<DeviceId>().is_err(), "{text}");
    }
    for text in ["", " a", "a\n", &"x".repeat(201)] {
        assert!(text.parse::<Name>().is_err(), "{text}");
    }
}

proptest::proptest! {
    #[test]
    fn ids_sort_and_print_like_their_bytes(bytes: [u8; 32], place in 0..32_usize, byte: u8) {
        let mut changed = bytes;
        changed[place] = byte;
        let [id, other] = [bytes, changed].map(DeviceId::from_bytes);
        assert_eq!(id.cmp(&other), bytes.cmp(&changed));
        let mut text = bytes.map(|it| format!("{it:02x}")).concat();
        assert_eq!(id.to_string(), text);
        assert_eq!((text.parse(), text.to_uppercase().parse()), (Ok(id), Ok(id)));
        text.replace_range(place..=place, &char::from(byte).to_string());
        assert_eq!(text.parse::<DeviceId>().is_ok(), byte.is_ascii_hexdigit());
    }
}
