//! Tests of evidence.

use muster_base::{ids::FileId, time::Date};
use muster_scoring::answer::evidence::*;

fn minutes_file() -> FileRef {
    let id = FileId::from_bytes([0xab; 32]);
    let key = [0xcd; 32];
    FileRef { id, key, size: 2_345_678, name: "../../minutes\u{202e}.pdf".to_owned() }
}

#[test]
fn a_file_is_shown_without_its_key_and_read_back_with_it() {
    let day = Date::new(2026, 5, 1);
    let piece = Evidence::of_file(minutes_file(), "exercise-record", day);
    let words = "minutes.pdf (file abababab, 2.2 MiB, exercise-record, 2026-05-01)";
    assert_eq!(piece.to_string(), words);
    assert_eq!(piece.date(), day);
    assert_eq!(serde_json::to_string(&piece).unwrap(), format!("\"{words}\""));
    assert!(!format!("{piece:?} {:?}", piece.file_ref()).contains("cdcd"));
    let again = Evidence::new(piece.stored_text());
    assert_eq!(
        again.file_ref(),
        Some(FileRef { name: "minutes.pdf".to_owned(), ..minutes_file() })
    );
}

/// Stored answers contain these texts, so the format must not change.
#[test]
fn the_stored_format_is_unchanged() {
    let file = FileRef { name: "a.txt".to_owned(), size: 3, ..minutes_file() };
    let id = "ab".repeat(32);
    let key = "cd".repeat(32);
    assert_eq!(
        Evidence::of_file(file, "", None).stored_text(),
        format!(
            "muster-evidence/1 {{\"file\":\"{id}\",\"key\":\"{key}\",\"size\":3,\"name\":\"a.txt\"}}"
        ),
    );
    assert_eq!(
        Evidence::of_text("https://example.org/a", "log", Date::new(2026, 1, 2)).stored_text(),
        "muster-evidence/1 {\"link\":\"https://example.org/a\",\"kind\":\"log\",\"date\":\"2026-01-02\"}",
    );
    assert_eq!(
        Evidence::of_text(" https://example.org ", "", None).stored_text(),
        "https://example.org"
    );
}

#[test]
fn plain_text_and_evidence_of_newer_versions_are_kept() {
    for text in
        ["minutes in the safe", "", "muster-evidence/1 {}", "muster-evidence/1 {\"file\":7}"]
    {
        assert_eq!(Evidence::new(text).content(), EvidenceContent::Text(text.to_owned()), "{text}");
        assert_eq!(Evidence::new(text).stored_text(), text);
    }
    let newer = Evidence::new("muster-evidence/2 {\"film\":1}");
    assert_eq!(newer.content(), EvidenceContent::Newer);
    assert_eq!(newer.to_string(), "evidence that a newer Muster wrote");
}

#[test]
fn a_file_that_a_sheet_only_names_keeps_its_key() {
    let file = Evidence::of_file(minutes_file(), "", None);
    let mut pieces = vec![Evidence::new(file.to_string()), Evidence::new("other")];
    Evidence::restore_keys(&mut pieces, &[Evidence::new("old"), file.clone()]);
    assert_eq!(pieces, [file, Evidence::new("other")]);
}
