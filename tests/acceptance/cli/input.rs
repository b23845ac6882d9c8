//! Input of commands: levels have the same numbers everywhere, lists and days can be written in
//! several ways, and invalid values are refused with an explanation.

use std::fs;

use serde_json::{Value, json};

use crate::support::devices::{Device, start_review};

/// Returns the id of the level that the user of `device` chose.
fn chosen_level(device: &Device, question: &str) -> Value {
    device.json(&["answer", question])["values"][0]["answer"]["value"]["option"].clone()
}

/// Checks that a command fails, or waits for a decision, with `explanation` in its message.
fn check_refused(device: &Device, args: &[&str], explanation: &str) {
    let output = device.run(args);
    assert!(output.code != 0 && output.err.contains(explanation), "{args:?}: {output:?}");
}

#[test]
fn a_digit_means_the_same_level_in_every_command_file_and_report() {
    let (temp_dir, ana) = start_review("cmmc-2-l1");
    let file = |name: &str| temp_dir.path().join(name).display().to_string();
    let question = "3.1.20";
    let output = ana.ok(&["answer", question]);
    assert!(output.contains("  1  Not met") && output.contains("  2  Met"), "{output}");
    assert!(ana.ok(&["answer", question, "1"]).contains("level 1, Not met"));
    assert_eq!(chosen_level(&ana, question), json!("not-met"));
    assert!(
        ana.ok(&["review", "edit", "--target", &format!("{question}=2")]).contains("level 2, Met")
    );
    assert!(ana.ok(&["agree", question, "1", "--kind", "agreed"]).contains("level 1, Not met"));
    let refused = ana.run(&["answer", question, "0"]);
    assert!(refused.err.contains("Levels are 1 (Not met), 2 (Met)"), "{refused:?}");

    let listed = ana.ok(&["questions", "cmmc-2-l1"]);
    assert!(listed.contains("Levels: 1 (Not met), 2 (Met)"), "{listed}");
    let questions = ana.json(&["questions", "cmmc-2-l1"]);
    let levels = questions["questions"][0]["levels"].as_array().unwrap();
    assert_eq!(levels.iter().map(|it| &it["level"]).collect::<Vec<_>>(), [1, 2]);

    fs::write(file("a.csv"), format!("question,level\n{question},2\n")).unwrap();
    ana.ok(&["import", &file("a.csv"), "--yes"]);
    assert_eq!(chosen_level(&ana, question), json!("met"));
    for sheet in ["b.csv", "b.xlsx"] {
        ana.ok(&["export", &file(sheet)]);
        assert_eq!(ana.json(&["import", &file(sheet)])["same"], 1, "{sheet}");
    }

    ana.ok(&["export", &file("r.json"), "--record"]);
    let report: Value = serde_json::from_slice(&fs::read(file("r.json")).unwrap()).unwrap();
    let questions = report["body"]["questions"].as_array().unwrap();
    let answered = questions.iter().find(|it| it["answers"][0].is_object()).unwrap();
    let counted = &answered["answers"][0]["counted"];
    assert_eq!(counted["level"], 2, "{counted}");
    assert!(counted["text"].as_str().unwrap().contains("level 2"), "{counted}");
    assert_eq!(answered["agreed"][0]["level"], 1, "{answered}");
}

#[test]
fn dimensions_can_be_assigned_only_while_a_review_is_open() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    let invite = ["--offline", "invite", "Ben"];
    let add = ["member", "add", "Dora"];
    let dimensions = ["--dimensions", "Processes, technology"];
    for command in [&invite[..], &add] {
        let output = ana.run(&[command, &dimensions].concat());
        assert!(output.code == 1 && output.err.contains("No review is open"), "{output:?}");
    }
    assert_eq!(ana.json(&["member", "list"])["invited"], json!([]));
    assert_eq!(ana.json(&["member", "list"])["members"].as_array().map(Vec::len), Some(1));
    ana.ok(&["review", "open", "2026 H1", "--open"]);
    ana.ok(&[&add[..], &dimensions].concat());
    let assigned = ana.dimensions_of("Dora");
    assert_eq!(assigned, json!(["processes", "technology"]));
}

#[test]
fn a_list_may_have_spaces_after_its_commas() {
    let (_temp_dir, ana) = start_review("five-dimensions");
    for question in ["S2", "S3"] {
        ana.ok(&["answer", question, "2"]);
    }
    let action = ana.json(&["action", "add", "Fill the rota", "--about", "S2", "--owner", "Ben"]);
    let id = action["id"].as_str().unwrap();
    assert!(ana.json(&["action", "edit", id, "--owner", "none"])["owner"].is_null());
}

#[test]
fn invalid_input_is_refused_with_an_explanation() {
    let (temp_dir, ana) = start_review("five-dimensions");
    let pdf = temp_dir.path().join("a.pdf");
    fs::write(&pdf, "%PDF-1.7").unwrap();
    let cases: [(&[&str], &str); 6] = [
        (&["answer", "S10", "120"], "“120” is not a number from 0 to 100"),
        (&["answer", "S10", "abc"], "“abc” is not a number from 0 to 100"),
        (&["invite", " "], "needs a name"),
        (&["review", "edit", "--due", "3/4/2027"], "Enter a date like 2027-01-15"),
        (&["--bind", "127.0.0.1", "sync"], "No other device is in this organisation yet"),
        (&["verify", pdf.to_str().unwrap()], "has no signature that Muster can read"),
    ];
    for (args, explanation) in cases {
        check_refused(&ana, args, explanation);
    }
}

#[test]
fn a_day_can_be_written_in_several_ways() {
    let (_temp_dir, ana) = start_review("five-dimensions");
    ana.ok(&["review", "edit", "--due", "15.1.2100"]);
    assert_eq!(ana.json(&["review", "list"])["reviews"][0]["due"], "2100-01-15");
    ana.ok(&["action", "add", "Fill the rota", "--due", "in 2 weeks"]);
}

#[test]
fn deleting_needs_an_open_review() {
    let (_temp_dir, ana) = start_review("five-dimensions");
    ana.answer_and_finish();
    assert!(ana.refusal(&ana.clear_intent(None)).contains("is finished"));
}
