//! Newer versions of a framework: the effect on questions and answers is shown first, closed
//! reviews don't change, and earlier answers are offered again.

use std::{fs, path::Path};

use muster_model::{
    editions::{QuestionChange, migrate_answers},
    series::{Migrate, carry_over::carry_over},
};
use serde_json::{Value, json};

use crate::support::{
    devices::{Device, Team},
    reviewing::load_framework,
};

/// Writes version 2 of the framework: S2 is reworded, S3 split into S3 and S3b, L4 and L5 merged
/// into L45, and M3 removed. Returns the path.
pub(crate) fn write_new_version(device: &Device, folder: &Path) -> String {
    let path = folder.join("two.json").to_str().unwrap().to_owned();
    device.ok(&["framework", "export", "five-dimensions", &path]);
    let mut pack: Value = serde_json::from_slice(&fs::read(&path).unwrap()).unwrap();
    pack["version"] = "2".into();
    let take_questions =
        |pack: &mut Value, dimension: usize| pack["nodes"][dimension]["children"].take();
    let Value::Array(mut leadership) = take_questions(&mut pack, 0) else { panic!() };
    let Value::Array(mut staffing) = take_questions(&mut pack, 1) else { panic!() };
    let Value::Array(mut measurement) = take_questions(&mut pack, 4) else { panic!() };
    staffing[1]["text"]["en"] = "Do people have the time that security takes?".into();
    let mut second_half = staffing[2].clone();
    second_half["id"] = "staffing.skills-night".into();
    second_half["ref"] = "S3b".into();
    staffing.insert(3, second_half);
    let mut merged = leadership[3].clone();
    merged["id"] = "leadership.one".into();
    merged["ref"] = "L45".into();
    leadership.splice(3..5, [merged]);
    measurement.remove(2);
    pack["nodes"][0]["children"] = leadership.into();
    pack["nodes"][1]["children"] = staffing.into();
    pack["nodes"][4]["children"] = measurement.into();
    // Nothing may refer to the removed questions.
    let removed = ["leadership.risk-acceptance", "leadership.agenda", "measurement.control-tests"];
    let is_removed = |it: &Value| removed.contains(&it.as_str().unwrap_or_default());
    for key in ["mappings", "benchmarks"] {
        pack[key].as_array_mut().unwrap().retain(|it| !is_removed(&it["node"]));
    }
    for (list, key) in [("cadence", "nodes"), ("barriers", "questions")] {
        for item in pack[list].as_array_mut().unwrap() {
            item[key].as_array_mut().unwrap().retain(|it| !is_removed(it));
        }
    }
    pack["measures"][3]["where"]["ids"].as_array_mut().unwrap().retain(|it| !is_removed(it));
    // Mappings to the previous version say which questions the new ones come from.
    let mapping = |node: &str, other: &str| json!({"node": node, "framework": "five-dimensions", "other": other, "relation": "equal"});
    pack["mappings"].as_array_mut().unwrap().extend([
        mapping("staffing.skills-night", "staffing.skills"),
        mapping("leadership.one", removed[0]),
        mapping("leadership.one", removed[1]),
    ]);
    pack["cadence"].as_array_mut().unwrap().retain(|it| it["nodes"] != json!([]));
    fs::write(&path, pack.to_string()).unwrap();
    path
}

#[test]
fn an_assessment_moves_to_a_newer_version_without_losing_answers() {
    let team = Team::new(&[]);
    for (question, level) in
        [("S1", "4"), ("S2", "3"), ("S3", "2"), ("L4", "3"), ("L5", "3"), ("M3", "2")]
    {
        team.ben.ok(&["answer", question, level, "--note", "as in May"]);
    }
    team.ana.ok(&["answer", "L4", "2"]);
    team.ana.ok(&["answer", "L5", "4"]);
    team.ana.sync_with(&team.ben);
    team.ana.ok(&["review", "finish", "--yes"]);
    let before = team.ana.json(&["result", "--review", "2026 H2"]);

    let temp_dir = tempfile::tempdir().unwrap();
    let new_version = write_new_version(&team.ana, temp_dir.path());
    let old = load_framework("five-dimensions");
    let new = load_framework(&new_version);
    let preview = migrate_answers(&old, &new, team.ana.review().inputs.as_ref().unwrap());
    // Matches, answers last time, and answers offered again.
    for (change, expected) in [
        (QuestionChange::Same, [43, 1, 1]),
        (QuestionChange::Reworded, [1, 1, 1]),
        (QuestionChange::Split, [1, 1, 1]),
        (QuestionChange::Merged, [1, 4, 2]),
        (QuestionChange::Removed, [1, 1, 0]),
    ] {
        let sums = preview.rows_with(change).fold([0; 3], |[n, given, offered], it| {
            [n + 1, given + it.answers, offered + it.taken_over]
        });
        assert_eq!(sums, expected, "{change:?}");
    }

    team.ana.ok(&["review", "open", "2027 H1", "--framework", &new_version]);
    team.ana.sync_with(&team.ben);
    assert_eq!(team.ben.snapshot().workspace.assessments.len(), 2);
    let status = team.ben.json(&["result"]);
    assert_eq!(status["framework"]["version"], "2");
    assert_eq!(status["coverage"]["answered"], 0, "nothing counts until it is confirmed");
    let answer = team.ben.json(&["answer", "S2"]);
    assert_eq!(answer["last_time"]["question"], "reworded");
    for question in ["S1", "S2", "S3", "S3b", "L45"] {
        team.ben.ok(&["answer", question, "--confirm"]);
    }
    let refused = team.ben.run(&["answer", "M2", "--confirm"]);
    assert_eq!(refused.code, 2, "there is no earlier answer to confirm: {refused:?}");
    let confirmed = team.ben.json(&["answer", "S3b"]);
    assert_eq!(confirmed["values"][0]["answer"]["note"], "as in May");

    let result = team.ben.json(&["result"]);
    assert!(result["ratings"]["staffing.roles"]["value"].is_object(), "{result}");
    assert!(result["ratings"].get("measurement.control-tests").is_none());
    let moved = result["brief"]["moved"].as_array().unwrap();
    assert!(moved.iter().all(|it| it["question"] != "staffing.roles"), "{moved:?}");
    let after = team.ana.json(&["result", "--review", "2026 H2"]);
    assert_same_result(before, after);
    check_rename(&team.ana, &team.ben);
}

/// Checks that a closed review keeps its version and result, and that a finding whose question is
/// gone keeps its words.
fn assert_same_result(mut before: Value, mut after: Value) {
    let [old_words, new_words] = [&mut before, &mut after].map(|result| {
        result["page"]["open"].take();
        // Such a finding no longer covers its gap.
        result["page"]["gaps"].take();
        result["remarks"].take();
        let findings = result["brief"]["findings"].take();
        let words =
            |it: &Value| json!([it["number"], it["title"], it["observation"], it["next_step"]]);
        findings.as_array().unwrap().iter().map(words).collect::<Value>()
    });
    assert_eq!(after, before);
    assert_eq!(new_words, old_words);
}

/// Renames the assessment. Both versions get the new title, and the newer one still finds the
/// earlier answers.
fn check_rename(ana: &Device, ben: &Device) {
    ana.rename_assessment("Security programme", "");
    assert!(
        ana.snapshot().workspace.assessments.values().all(|it| it.title == "Security programme")
    );
    ben.sync_with(ana);
    assert_eq!(ben.json(&["answer", "S2"])["last_time"]["question"], "reworded");
}

#[test]
fn questions_of_a_renamed_framework_are_matched_by_their_text() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    let import = |name: &str, text: &str| {
        let path = temp_dir.path().join(name);
        fs::write(&path, text).unwrap();
        let output = ana.run(&["framework", "import", path.to_str().unwrap()]);
        assert_eq!(output.code, 0, "{output:?}");
        output.err
    };
    // An imported list gets an id from its file name, which the next year's file doesn't share.
    let output = import(
        "questionnaire 2026.csv",
        "id,question\nA1,Is there an inventory?\nA2,Is it kept up to date?\nA3,Is there a firewall?\n",
    );
    let framework_id =
        output.split('`').nth(1).unwrap().split_whitespace().last().unwrap().to_owned();
    ana.create_org("Harbour", "Ana");
    ana.ok(&["review", "open", "2026", "--framework", &framework_id, "--open"]);
    for (question, level) in [("A1", "met"), ("A2", "partly"), ("A3", "not-met")] {
        ana.ok(&["answer", question, level]);
    }
    ana.ok(&["review", "finish", "--yes"]);

    import(
        "questionnaire 2027.csv",
        "id,question\nB1,Who owns it?\nA2,Is there an inventory?\nA3,Is it kept up to date?\n",
    );
    ana.ok(&["review", "open", "2027", "--framework", "questionnaire-2027"]);
    for (question, level) in [("A2", "met"), ("A3", "partly")] {
        ana.ok(&["answer", question, "--confirm"]);
        let answer = ana.json(&["answer", question]);
        assert_eq!(answer["values"][0]["answer"]["value"]["option"], level, "{answer}");
    }
    assert_eq!(ana.run(&["answer", "B1", "--confirm"]).code, 2, "nobody was asked that before");
    assert_eq!(ana.json(&["result"])["brief"]["trend"][0]["review"], "2026");
    let before = ana.json(&["answer", "A3", "--review", "2026"]);
    assert_eq!(
        before["values"][0]["answer"]["value"]["option"], "not-met",
        "the old review stays readable"
    );
}

#[test]
fn an_assessment_can_be_moved_only_to_another_version_of_its_framework() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("cmm-staged", "Yard");
    for (to, code, why) in [
        ("five-dimensions", 1, "can only move to another version of its framework"),
        ("nowhere", 2, "There is no framework"),
    ] {
        let output = ana.run(&["review", "open", "--site", "Yard", "--framework", to]);
        assert_eq!(output.code, code, "{output:?}");
        assert!(output.err.contains(why), "{output:?}");
    }
    let from = ana.snapshot().workspace.latest_assessments()[0].id;
    let same = Migrate { from, to: load_framework("cmm-staged") };
    assert!(ana.refusal(&same).contains("already uses this version"));
}

#[test]
fn targets_and_open_actions_move_to_the_new_version_and_orphans_are_listed() {
    let team = Team::new(&[]);
    let ana = &team.ana;
    for (node, level) in [("S1", "4"), ("S2", "3"), ("L4", "4"), ("M3", "3"), ("Technology", "3")] {
        ana.ok(&["review", "edit", "--target", &format!("{node}={level}")]);
    }
    ana.ok(&["action", "add", "Test the backups", "--about", "S2", "--owner", "Ben"]);
    ana.ok(&["action", "add", "Write it down", "--about", "M3", "--due", "2027-01-15"]);
    ana.ok(&["action", "add", "Over", "--about", "S1"]);
    ana.ok(&["action", "edit", "Over", "--status", "done"]);
    let temp_dir = tempfile::tempdir().unwrap();
    let new_version = write_new_version(ana, temp_dir.path());
    let workspace = &ana.snapshot().workspace;
    let id = ana.review().assessment;
    let old = load_framework("five-dimensions");
    let new = load_framework(&new_version);
    let preview = carry_over(&old, &new, &workspace.settings[&id], Some(&workspace.plans[&id]));
    assert_eq!((preview.settings.len(), preview.actions), (4, 2));
    assert_eq!((preview.dropped_settings.len(), preview.actions_without_node.len()), (1, 1));

    ana.ok(&["review", "open", "2027 H1", "--framework", &new_version]);
    let targets = ana.targets();
    let nodes: Vec<_> = targets.as_object().unwrap().keys().collect();
    assert_eq!(
        nodes,
        ["leadership.one", "staffing.capacity", "staffing.roles", "technology"],
        "{targets}"
    );
    let actions = ana.json(&["action", "list"]);
    let output: Vec<(&str, &Value)> = actions["actions"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| (it["title"].as_str().unwrap(), &it["node"]))
        .collect();
    assert_eq!(output.len(), 2, "{actions}");
    assert!(output.contains(&("Write it down", &Value::Null)), "{output:?}");
    // Earlier data is kept, and a second migration copies nothing twice.
    let before = ana.json(&["action", "list", "--all", "--review", "2026 H2"]);
    assert_eq!(before["actions"].as_array().unwrap().len(), 3, "{before}");
    ana.ok(&["review", "open", "Again", "--framework", &new_version]);
    assert_eq!(ana.json(&["action", "list"])["actions"].as_array().unwrap().len(), 2);
}

#[test]
fn a_migrated_assessment_is_superseded_and_its_reviews_are_compared() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--open"]);
    ana.ok(&["answer", "S1", "3"]);
    ana.ok(&["answer", "M3", "3"]);
    ana.ok(&["review", "finish", "--yes"]);
    let new_version = write_new_version(&ana, temp_dir.path());
    let from = ana.review().assessment;

    let refused = ana.run(&["review", "open", "--framework", &new_version, "2026 h2"]);
    assert!(refused.code == 1 && refused.err.contains("already has a review"), "{refused:?}");
    assert_eq!(ana.snapshot().workspace.assessments.len(), 1, "nothing was written");

    ana.commit(&Migrate { from, to: load_framework(&new_version) });

    // Actions that are added before the new version has a review are there once it has one.
    ana.ok(&["action", "add", "Fill the rota", "--about", "S1"]);
    ana.ok(&["review", "open", "2027 H1", "--open"]);
    assert!(ana.ok(&["action", "list"]).contains("Fill the rota"));
    let result = ana.json(&["result"]);
    assert_eq!(result["framework"]["version"], "2", "the next review is by the new version");
    assert_eq!(ana.snapshot().workspace.latest_assessments().len(), 1);

    ana.ok(&["answer", "S1", "4"]);
    let chapter = crate::result::reports::deliverables::sections(&ana.report(), &["Staffing"]);
    assert!(chapter.contains("Managed (4) · Was 3"), "{chapter}");
}

#[test]
fn two_frameworks_with_the_same_version_are_told_apart_by_their_hash() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    let path = temp_dir.path().join("ours.json").to_str().unwrap().to_owned();
    ana.ok(&["framework", "export", "five-dimensions", &path]);
    let mut pack: Value = serde_json::from_slice(&fs::read(&path).unwrap()).unwrap();
    pack["nodes"][1]["children"][1]["text"]["en"] = "Is there time?".into();
    fs::write(&path, pack.to_string()).unwrap();
    let output = ana.ok(&["framework", "import", &path]);
    assert!(output.contains("Give the new one another version, such as 1.4"), "{output}");

    ana.create_org("Harbour", "Ana");
    let listed = ana.ok(&["framework", "list"]);
    let ours = listed.lines().find(|it| it.starts_with("five-dimensions-")).unwrap();
    let ours = ours.split_whitespace().next().unwrap();
    for (site, framework) in [("Ours", ours), ("Theirs", "five-dimensions")] {
        ana.ok(&["review", "open", "--site", site, "--framework", framework]);
    }
    let all = &ana.snapshot().workspace.assessments;
    let hash =
        |title: &str| all.values().find(|it| it.title == title).unwrap().framework.to_string();
    assert!(
        ours.ends_with(hash("Ours").get(..8).unwrap()) && hash("Theirs") != hash("Ours"),
        "{all:?}"
    );
}
