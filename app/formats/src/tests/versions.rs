//! Tests of recognising an imported list as a version of another.

use muster_model::editions::{is_version_of, match_questions};
use muster_scoring::framework::Framework;

use crate::{detect::import_framework, file::SourceFile, questions::ImportOptions};

/// Imports a list.
fn import_list(path: &str, text: &str) -> Framework {
    let file = SourceFile { path, bytes: text.as_bytes() };
    import_framework(&file, &ImportOptions::default()).unwrap().framework
}

#[test]
fn another_file_name_changes_nothing() {
    let old = import_list(
        "questionnaire 2026.csv",
        "id,question\nA1,Is there a list?\nA2,Is it current?\n",
    );
    let new = import_list(
        "questionnaire 2027.csv",
        "id,question\nA1,Is there a list?\nA2,Is it current?\nA3,Who owns it?\n",
    );
    assert_ne!(old.pack().id, new.pack().id);
    assert!(is_version_of(&old, &new) && is_version_of(&new, &old));
    let changes: Vec<String> = match_questions(&old, &new)
        .iter()
        .map(|it| format!("{:?} {:?}", it.change, it.before == it.after))
        .collect();
    assert_eq!(changes, ["Same true", "Same true", "New false"]);
}

#[test]
fn a_list_that_shares_few_questions_is_no_version() {
    let before = import_list(
        "q4.csv",
        "Frage,Stufe 0,Stufe 1\nGibt es eine Leitlinie für Büros?,keine,gelebt\nGibt es Backups?,nein,täglich\n",
    );
    let another = import_list(
        "q5.csv",
        "Nr.,Frage\nA1,Gibt es eine Leitlinie?\nA2,Gibt es Backups?\nA3,Sind Türen verschlossen?\n",
    );
    let english = "Question\nIs there a policy?\nAre there backups?\n";
    for after in [
        another,
        import_list("q6.csv", english),
        import_list("q4.csv", "Question\nWho has a key?\n"),
    ] {
        assert!(!is_version_of(&before, &after), "{}", after.pack().id);
        assert!(!is_version_of(&after, &before), "{}", after.pack().id);
    }
    let next = "Frage\nGibt es Backups?\nGibt es eine Leitlinie für Büros?\nWer hat Schlüssel?\n";
    assert!(is_version_of(&before, &import_list("q7.csv", next)));
}
