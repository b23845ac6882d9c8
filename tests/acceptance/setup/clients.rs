//! Several clients and sites on one device: the consultant's profile, sites side by side, and the
//! dates of all of them.

use std::{collections::BTreeMap, fs};

use muster_core::import::file_kind::client_file_name;
use muster_report::actions::PlanFormat;
use serde_json::json;

use crate::{
    result::successive_reviews::answer_all,
    support::devices::{Device, FRAMEWORK, start_review},
};

const LOGO: &[u8] = include_bytes!("../../../assets/guides/en/facilitator.png");

fn write_file(device: &Device, name: &str, bytes: &[u8]) -> String {
    let path = device.dir.with_file_name(name);
    fs::write(&path, bytes).unwrap();
    path.to_str().unwrap().to_owned()
}

fn report(device: &Device, format: &str, options: &[&str]) -> String {
    crate::result::reports::deliverables::export(device, format, options)
}

#[test]
fn the_author_line_reaches_only_reviews_that_were_never_signed() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    answer_all(&ana, 2);
    ana.ok(&["send"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["config", "prepared-by", "Silva Advisory"]);
    ana.ok(&["review", "correct", "--reason", "A slip"]);
    ana.ok(&["review", "finish", "--yes"]);
    assert!(!report(&ana, "md", &[]).contains("Silva"));

    ana.ok(&["review", "open", "Second"]);
    answer_all(&ana, 2);
    ana.ok(&["review", "finish", "--yes"]);
    let signed = report(&ana, "md", &[]);
    assert!(signed.contains("Prepared by Silva Advisory") && !signed.contains("DRAFT"), "{signed}");
    ana.ok(&["config", "prepared-by", "Lind Audit"]);
    assert_eq!(report(&ana, "md", &[]), signed);
}

#[test]
fn the_logo_is_used_until_it_is_removed_and_a_bad_file_changes_nothing() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    let has_logo = |options: &[&str]| {
        let slides = crate::result::reports::deliverables::export(&ana, "pptx", options);
        slides.contains("r:embed=\"logo\"")
    };
    let set = ana.json(&["config", "logo", &write_file(&ana, "logo.png", LOGO)]);
    let bad = write_file(&ana, "logo.png", b"no picture");
    for option in ["logo", "template"] {
        assert_eq!(ana.run(&["config", option, &bad]).code, 1);
    }
    assert_eq!(ana.json(&["config", "logo"]), set);
    assert!(has_logo(&[]));
    ana.ok(&["config", "logo", ""]);
    assert!(!has_logo(&[]));
}

#[test]
fn a_framework_reaches_another_client_only_while_it_is_shared() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    let list = write_file(
        &ana,
        "house.csv",
        b"id,question\nA1,Is the gate locked?\nA2,Is there a guard?\n",
    );
    ana.ok(&["framework", "import", &list]);
    assert_eq!(ana.run(&["init", "Quay"]).code, 2);
    ana.ok(&["config", "me", "Ana"]);
    ana.ok(&["init", "Quay"]);
    let offered = || {
        ["Harbour", "Quay"]
            .map(|it| ana.run(&["--org", it, "framework", "show", "house"]).code == 0)
    };
    assert_eq!(offered(), [true, false]);
    for (shared, expected) in [("house", [true, true]), ("", [true, false])] {
        ana.ok(&["--org", "Harbour", "config", "frameworks", shared]);
        assert_eq!(offered(), expected);
    }
}

#[test]
fn two_plants_stand_side_by_side_only_in_the_report_that_asks_for_it() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.rename_assessment("Aldorf", "");
    answer_all(&ana, 4);
    ana.ok(&["review", "finish", "--yes"]);
    let signed = report(&ana, "md", &[]);

    ana.ok(&["review", "open", "Visit", "--site", "Brenna"]);
    answer_all(&ana, 1);
    let early = ana.run(&["report", "-", "--sites", "--review", "2026 H1"]);
    assert!(early.err.contains("No other site has a result"), "{early:?}");
    ana.ok(&["review", "finish", "--yes"]);

    assert_eq!(report(&ana, "md", &["--review", "2026 H1"]), signed);
    let both = report(&ana, "md", &["--review", "2026 H1", "--sites"]);
    assert!(both.contains("| Aldorf | Brenna |"), "{both}");
    assert_eq!(both.matches("| 4.0 | 1.0 |").count(), 5, "{both}");
    let row = &ana.json(&["org", "list"])["sites"][1];
    assert_eq!(
        (&row["name"], &row["rating"]["score"]),
        (&json!("Harbour · Brenna"), &json!("1.0"))
    );
}

/// Returns day and sequence number of each entry of a calendar, by its id.
fn entries(calendar: &str) -> BTreeMap<String, (String, usize)> {
    let read = |entry: &str| {
        let value = |name| entry.lines().find_map(|it| it.strip_prefix(name)).unwrap().to_owned();
        (value("UID:"), (value("DTSTART;VALUE=DATE:"), value("SEQUENCE:").parse().unwrap()))
    };
    calendar.split("BEGIN:VEVENT").skip(1).map(read).collect()
}

#[test]
fn a_moved_date_updates_its_entry_in_the_calendar() {
    let (temp_dir, ana) = start_review(FRAMEWORK);
    answer_all(&ana, 2);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["action", "add", "Lock the gate", "--due", "2090-03-01"]);
    let file = temp_dir.path().join("dates.ics");
    let save = || {
        ana.ok(&["export", file.to_str().unwrap(), "--force"]);
        entries(&fs::read_to_string(&file).unwrap())
    };
    let before = save();
    ana.ok(&["action", "edit", "Lock the gate", "--due", "2090-04-01"]);
    let after = save();
    assert!(before.keys().eq(after.keys()));
    let [action, review] = after.values().collect::<Vec<_>>().try_into().unwrap();
    assert!(action.0 == "20900401" && action.1 > before.values().next().unwrap().1);
    let next = ana.json(&["review", "list"]);
    assert_eq!(review.0, next["reviews"][0]["next"]["due"].as_str().unwrap().replace('-', ""));
    assert_eq!(entries(str::from_utf8(&ana.plan_file(PlanFormat::Ics)).unwrap()), after);
    ana.ok(&["action", "edit", "Lock the gate", "--status", "done"]);
    let closed = save();
    assert!(closed.keys().eq(after.keys()) && closed.values().next().unwrap().1 > action.1);
    let text = fs::read_to_string(&file).unwrap();
    let marks = |entry: &str| (entry.contains("STATUS:CANCELLED"), entry.contains("VALARM"));
    let found: Vec<_> = text.split("BEGIN:VEVENT").skip(1).map(marks).collect();
    assert_eq!(found, [(true, false), (false, true)], "{text}");
}

#[test]
fn inviting_a_guest_by_name_invites_that_guest() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["member", "add", "Dora", "--dimensions", "leadership"]);
    // A guest without answers would be invited like anyone else.
    ana.ok(&["answer", "L1", "2", "--for", "Dora"]);
    let is_known = |name| {
        ana.run(&["--offline", "invite", "--out=-", name, "--area", "it"])
            .err
            .contains("compare six words")
    };
    assert!(is_known("dora") && !is_known("Ben") && !is_known("Ana"));
}

#[test]
fn any_name_of_a_client_gives_a_valid_file_name() {
    assert_eq!(client_file_name(&["Müller & Söhne", "", "plan"], "csv"), "müller-söhne-plan.csv");
    for character in ('\0'..'\u{250}').chain(['港', '\u{202e}', '𠀀']) {
        let long = format!("{character}a").repeat(200);
        let name = client_file_name(&[&long, &long, "report", &long], "pdf");
        let stem = name.strip_suffix(".pdf").unwrap();
        assert!(
            name.len() < 200 && stem.chars().all(|it| it.is_alphanumeric() || it == '-'),
            "{name}"
        );
    }
}

#[test]
fn a_near_due_date_needs_no_year_on_the_command_line() {
    let (_temp_dir, ana) = start_review(FRAMEWORK);
    ana.ok(&["action", "add", "Lock the gate", "--due", "in 2 months"]);
    let due = || ana.json(&["action", "list"])["actions"][0]["due"].as_str().unwrap().to_owned();
    let near = due();
    let parts: Vec<&str> = near.split('-').collect();
    ana.ok(&["action", "edit", "Lock the gate", "--due", "2090-04-01"]);
    ana.ok(&["action", "edit", "Lock the gate", "--due", &format!("{}.{}.", parts[2], parts[1])]);
    assert_eq!(due(), near);
}
