//! Two facilitators edit one result while they are apart.

use serde_json::{Value, json};

use crate::{
    result::brief::assert_says,
    support::devices::{Device, Team},
};

/// Returns a team in which Ana and Ben are facilitators, and Muster proposes one finding.
fn two_facilitators() -> Team {
    let team = Team::new(&[]);
    team.ana.promote(&["Ben"]);
    team.ana.ok(&["answer", "T5", "1"]);
    team.ana.ok(&["review", "end", "--yes"]);
    team.ben.sync_with(&team.ana);
    team
}

fn edit(device: &Device, command: &str, value: &str) {
    device.ok(&[vec!["--offline"], command.split(' ').collect(), vec![value]].concat());
}

/// Checks that both see one card with both `values`, and keeps the one that isn't shown.
fn settle_one_card(Team { ana, ben, .. }: &Team, values: [&str; 2]) {
    ben.sync_with(ana);
    let cards = [ana, ben].map(|it| it.json_undecided(&["resolve"])["conflicts"].take());
    assert!(cards.iter().all(|it| it.as_array().unwrap().len() == 1), "{cards:#?}");
    let card = &cards[1][0];
    assert_says(&card["values"].to_string(), &values);
    let shown = |device: &Device| {
        let text = device.page() + &device.ok(&["finding", "list"]);
        values.map(|it| text.contains(it))
    };
    let before = shown(ben);
    assert_ne!(before[0], before[1], "exactly one of {values:?} is shown");
    let hidden = values[usize::from(before[0])];
    let choice = if card["values"][0]["text"].to_string().contains(hidden) { "1" } else { "2" };
    ben.ok(&["--offline", "resolve", card["question"].as_str().unwrap(), choice]);
    ben.sync_with(ana);
    assert_eq!(ana.json(&["resolve"])["conflicts"], json!([]));
    assert_eq!(shown(ana), before.map(|it| !it), "{values:?}");
}

fn settle_rivals_of_each_field(team: &Team) {
    for (command, values) in [
        ("finding edit 1 --title", ["Tapes are old", "Disks are full"]),
        ("review edit --summary", ["It takes two days.", "It takes five days."]),
        ("review edit --decision", ["Hire a guard.", "Close the pier."]),
    ] {
        edit(&team.ana, command, values[0]);
        edit(&team.ben, command, values[1]);
        settle_one_card(team, values);
    }
    edit(&team.ana, "finding edit 1 --severity", "low");
    edit(&team.ben, "finding edit 1 --severity", "medium");
    settle_one_card(team, ["Low", "Medium"]);
    let check = team.ana.json(&["--offline", "check", "T8", "1", "--tested", "It lets us in."]);
    let id = check["checks"][0]["id"].as_str().unwrap();
    team.ben.sync_with(&team.ana);
    edit(&team.ana, &format!("check T8 1 --id {id} --tested"), "No code is needed.");
    edit(&team.ben, &format!("check T8 2 --id {id} --tested"), "Some need a code.");
    settle_one_card(team, ["No code is needed", "Some need a code"]);
    edit(&team.ana, "finding edit 1 --state", "fixed");
    edit(&team.ben, "finding edit 1 --state accepted --reason", "Until May.");
    settle_one_card(team, ["Fixed", "Until May"]);
}

#[test]
fn rival_values_in_a_review_get_one_card_each() {
    settle_rivals_of_each_field(&two_facilitators());
}

#[test]
fn rival_values_between_reviews_get_one_card_each() {
    let team = two_facilitators();
    team.ana.ok(&["review", "finish", "--yes"]);
    team.ben.sync_with(&team.ana);
    settle_rivals_of_each_field(&team);
}

#[test]
fn equal_edits_count_once() {
    let Team { ana, ben, .. } = &two_facilitators();
    for device in [ana, ben] {
        edit(device, "review edit --summary", "It takes two days.");
        edit(device, "review edit --decision", "Hire a guard.");
        edit(device, "finding edit 1 --title", "Tapes are old");
        edit(device, "action add --finding 1 --cost", "5000 EUR");
        edit(device, "check T8 4 --tested", "It asks for a code.");
        edit(device, "finding edit 1 --state", "fixed");
    }
    ben.sync_with(ana);
    assert_eq!(ana.json(&["resolve"])["conflicts"], json!([]));
    assert_eq!(ana.finding_states(), "1 fixed");
    assert_eq!(ana.page().matches("It takes two days.").count(), 1);
    assert_says(&ana.ok(&["action", "list"]), &["1 action", "Total €5,000"]);
}

#[test]
fn an_edit_survives_a_deletion() {
    let Team { ana, ben, .. } = &two_facilitators();
    for title in ["Gate", "Fence"] {
        edit(ana, "finding add", title);
        edit(ana, "action add", title);
    }
    ben.sync_with(ana);
    // One deletion is earlier than the edit, and the other is later.
    for (device, [edited, deleted]) in [(ana, ["2", "3"]), (ben, ["3", "2"])] {
        edit(device, "finding edit --observed Broken.", edited);
        edit(device, "finding delete", deleted);
    }
    for (device, [edited, deleted]) in [(ana, ["Gate", "Fence"]), (ben, ["Fence", "Gate"])] {
        edit(device, "action edit --cost €100", edited);
        edit(device, "action delete", deleted);
    }
    ben.sync_with(ana);
    for device in [ana, ben] {
        let findings: Value = device.findings()[1..]
            .iter()
            .map(|it| json!([it["title"], it["observation"]]))
            .collect();
        assert_eq!(findings, json!([["Gate", "Broken."], ["Fence", "Broken."]]));
        assert_says(&device.ok(&["action", "list"]), &["Gate", "Fence", "€200"]);
        assert_eq!(device.json(&["resolve"])["conflicts"], json!([]));
    }
}

#[test]
fn a_tick_completes_no_action_that_its_author_has_not_seen() {
    let team = two_facilitators();
    edit(&team.ana, "finding edit 1 --state", "fixed");
    edit(&team.ben, "action add --finding 1", "Rent a vault");
    team.ben.sync_with(&team.ana);
    assert_eq!(team.ana.finding_states(), "1 fixed");
    assert_eq!(team.ana.json(&["finding", "list"])["other_actions"][0]["status"], "open");
}
