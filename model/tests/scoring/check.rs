//! Tests of the checks of a pack.

use muster_model::framework::check::is_misspelled;

#[test]
fn misspelled_keys_are_distinguished_from_keys_of_the_source() {
    for (key, known) in [
        ("wieght", "weight"),
        ("weigh", "weight"),
        ("weightt", "weight"),
        ("Weight", "weight"),
        ("na-needs", "na_needs"),
        ("assesable", "assessable"),
        ("chidlren", "children"),
        ("lavel", "level"),
    ] {
        assert!(is_misspelled(key, known), "{key}");
    }
    for (key, known) in [
        ("answers", "answer"),
        ("label", "level"),
        ("texts", "text"),
        ("rid", "id"),
        ("way", "weight"),
        ("", "level"),
    ] {
        assert!(!is_misspelled(key, known), "{key}");
    }
}
