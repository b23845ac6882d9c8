//! The second review of a guest starts from the first.

use std::fs;

use muster_system::local_time;
use tempfile::TempDir;

use super::{
    mapped_tables::write,
    merging::{answers, saved_at},
    replies::{code_of, review_with_guests},
};
use crate::support::devices::Device;

const LAST: [&str; 4] = ["3", "2", "?", "n/a no staff"];

/// Returns a second review, and Jana's code of the first, in which she answered [`LAST`].
fn second_review() -> (TempDir, Device, String) {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let code = code_of(&ana, "Jana Novak");
    ana.ok(&[
        "import",
        &reply(&ana, &code, "\nS1 3, between us\nS2 2\nS3 don't know\nS4 n/a no staff"),
    ]);
    ana.ok(&["answer", "S1", "1", "--for", "Ben"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H1", "--blind"]);
    (folder, ana, code)
}

/// Writes an email from Jana. `rest` may begin with further headers.
fn reply(ana: &Device, code: &str, rest: &str) -> String {
    write(
        ana,
        "reply.eml",
        format!(
            "From: jana@example.com\nSubject: Re: {code}\nContent-Type: text/plain; charset=utf-8\n{rest}\n"
        ),
    )
}

#[test]
fn a_quoted_request_records_nothing_until_the_user_keeps_last_times_answers() {
    let (_folder, ana, _) = second_review();
    let request = ana.ok(&["ask", "Jana", "--text"]);
    assert!(
        request.contains("\nS1 Security roles (last time 3):\n") && !request.contains("between us"),
        "{request}"
    );
    let quoted = request.replace('\n', "\n> ");
    let away =
        reply(&ana, "", &format!("Auto-Submitted: auto-replied\n\nBack in May.\n\n> {quoted}"));
    assert_eq!(ana.json(&["import", &away, "--keep-rest"])["changed"], 0);

    let unchanged = reply(&ana, "", &format!("\nNothing new here.\n\n> {quoted}"));
    assert!(ana.run(&["import", &unchanged]).err.contains("--keep-rest"));
    assert_eq!(answers(&ana, "Jana"), [""; 4]);
    for changed in [4, 0] {
        assert_eq!(ana.json(&["import", &unchanged, "--keep-rest"])["changed"], changed);
    }
    assert_eq!(answers(&ana, "Jana"), LAST);
    assert_eq!(answers(&ana, "Ben"), [""]);
}

#[test]
fn an_old_code_leads_to_the_unfinished_review_and_the_date_decides() {
    let (_folder, ana, code) = second_review();
    let old = "Date: 2 Mar 2020 12:00:00 +0000\n\nS5 1";
    let shown = ana.ok(&["import", &reply(&ana, &code, old), "--keep-rest"]);
    assert!(shown.contains("1 from before this review") && shown.contains("[ ] S5"), "{shown}");
    ana.ok(&["import", &reply(&ana, &code, "\nS1: 4, was 3\nS2: 2, now 3"), "--keep-rest"]);
    assert_eq!(answers(&ana, "Jana"), ["4 was 3", "", "?", "n/a no staff", ""]);
    assert_eq!(ana.json(&["import", &reply(&ana, &code, old), "--yes"])["changed"], 1);
}

#[test]
fn the_sheet_is_filled_in_and_counts_once_it_was_saved_during_the_review() {
    let (folder, ana, _) = second_review();
    let sheets = folder.path().join("sheets");
    ana.ok(&["ask", "Jana", "--sheets", sheets.to_str().unwrap()]);
    let sent = fs::read(sheets.join("Jana Novak.xlsx")).unwrap();
    let today = saved_at(&sent, &format!("{}T00:00:00", local_time::today()));
    for (sheet, changed) in [(&sent, 0), (&saved_at(&sent, "2020-03-02T09:00:00Z"), 0), (&today, 4)]
    {
        assert_eq!(ana.json(&["import", &write(&ana, "back.xlsx", sheet)])["changed"], changed);
    }
    assert_eq!(answers(&ana, "Jana"), LAST);
}

#[test]
fn the_old_rows_of_a_form_count_only_on_request() {
    let (_folder, ana, _) = second_review();
    let rows = format!(
        "Timestamp,Name,S1,S2\n3/4/2020 9:00,Ben Adler,Ad hoc,\n2020-03-04,Jana Novak,Ad hoc,Ad hoc\n{},Jana Novak,Managed,\n",
        local_time::today()
    );
    let form = write(&ana, "form.csv", rows);
    assert_eq!(ana.json(&["import", &form])["changed"], 1);
    ana.ok(&["import", &form, "--keep-rest"]);
    assert_eq!(answers(&ana, "Jana"), ["4", "2"]);
    assert_eq!(answers(&ana, "Ben"), [""]);
    ana.ok(&["import", &form, "--map", "Use these rows", "--accept"]);
    assert_eq!(answers(&ana, "Ben"), ["1"]);
}
