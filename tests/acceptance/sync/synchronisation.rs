//! Synchronisation of real processes on one computer: people answer offline, synchronise in any
//! order, and all see the same result.

use std::fmt::Write as _;

use muster_world::run_in_parallel;
use serde_json::{Value, json};

use crate::support::devices::{CommandOutput, Device, Team};

const QUESTION: &str = "staffing.capacity";

/// Checks that all devices show the same result, and returns it.
fn check_same_result(team: &Team) -> Value {
    let texts = team.all().map(|it| it.ok(&["result", "--json"]));
    assert_eq!(texts[0], texts[1], "Ana and Ben are shown different results");
    assert_eq!(texts[0], texts[2], "Ana and Cleo are shown different results");
    let result: Value = serde_json::from_str(&texts[0]).unwrap();
    assert_eq!(result["sealed"], json!(false));
    assert!(result["fingerprint"].as_str().is_some_and(|it| !it.is_empty()));
    assert!(result["dimensions"].as_array().is_some_and(|it| it.len() == 5));
    result
}

/// Answers all questions with the levels 1 to 4 in turn. The first answer is level `offset + 1`, so
/// that people disagree.
fn answer_by_sheet(device: &Device, offset: usize) {
    let questions = device.json(&["questions", "five-dimensions"]);
    let mut sheet = "question,level,note\n".to_owned();
    let all = questions["questions"].as_array().unwrap();
    let with_levels = all.iter().filter(|it| !it["levels"].as_array().is_none_or(Vec::is_empty));
    for (index, question) in with_levels.enumerate() {
        let level = (offset + index) % 4 + 1;
        writeln!(sheet, "{},{level},note {index}", question["id"].as_str().unwrap()).unwrap();
    }
    let path = device.dir.join("sheet.csv");
    std::fs::write(&path, sheet).unwrap();
    device.ok(&["--offline", "import", path.to_str().unwrap()]);
}

#[test]
fn three_people_who_answered_offline_get_one_result_in_any_order_of_synchronisation() {
    let answered = Team::new(&["--blind"]);
    run_in_parallel(answered.all().into_iter().enumerate().map(|(offset, device)| {
        move || {
            answer_by_sheet(device, offset);
            device.ok(&["--offline", "answer", QUESTION, "2", "--note", "by hand"]);
            device.ok(&["--offline", "send"]);
        }
    }));
    let mut fingerprints = Vec::new();
    for order in 0..3 {
        let team = answered.copy();
        let Team { ana, ben, cleo, .. } = &team;
        // Ana has to receive all answers before the reveal, and all devices the reveal afterwards.
        match order {
            0 => {
                let online = ana.serve();
                run_in_parallel([ben, cleo].map(|it| || it.sync_to(&online)));
            }
            1 => {
                cleo.sync_with(ben);
                ben.sync_with(ana);
            }
            _ => {
                ben.sync_with(cleo);
                ana.sync_with(cleo);
            }
        }
        ana.ok(&["--offline", "review", "end"]);
        match order {
            0 => {
                cleo.sync_with(ana);
                ben.sync_with(cleo);
            }
            1 => {
                ana.sync_with(ben);
                cleo.sync_with(ben);
            }
            _ => {
                let online = ana.serve();
                run_in_parallel([cleo, ben].map(|it| || it.sync_to(&online)));
            }
        }
        let result = check_same_result(&team);
        assert_eq!(result["coverage"]["people"], json!(3), "{result}");
        fingerprints.push(result["fingerprint"].clone());
    }
    assert_eq!(fingerprints[0], fingerprints[1]);
    assert_eq!(fingerprints[0], fingerprints[2]);
}

#[test]
fn answers_arrive_through_a_colleague_while_their_author_is_offline() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.ok(&["--offline", "answer", QUESTION, "4", "--note", "all posts are filled"]);
    cleo.sync_with(ana);
    // From here on, Ana's device is off.
    ben.ok(&["--offline", "answer", QUESTION, "2", "--note", "two vacancies"]);
    ben.sync_with(cleo);
    let texts = [ben, cleo].map(|it| it.ok(&["result", "--json"]));
    assert_eq!(texts[0], texts[1]);
    for device in [ben, cleo] {
        let output = device.json(&["discuss"]);
        let rows = output["disagreements"].as_array().unwrap();
        assert_eq!(rows.len(), 1, "{output}");
        assert_eq!(rows[0]["question"], json!(QUESTION));
        let mut choices: Vec<_> = rows[0]["choices"].as_array().unwrap().iter().collect();
        choices.sort_by_key(|it| it["name"].to_string());
        let answers: Vec<_> = choices.iter().map(|it| (&it["name"], &it["option"])).collect();
        let ana = json!("Ana");
        let ben = json!("Ben");
        assert_eq!(answers, [(&ana, &json!("level4")), (&ben, &json!("level2"))]);
        assert_eq!(rows[0]["without_answer"][0], json!("Cleo"));
        let output = device.ok(&["discuss"]);
        assert!(!output.contains("all posts are filled"), "notes are for facilitators: {output}");
        assert!(output.contains("no answer: Cleo"), "{output}");
    }
    // Ana is online again, and synchronises only with Cleo.
    ana.sync_with(cleo);
    check_same_result(&team);
    assert!(ana.ok(&["discuss"]).contains("two vacancies"));
}

#[test]
fn a_person_chooses_between_conflicting_answers_and_both_stay_in_the_history() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    let phone = ben.add_phone();
    ben.ok(&["--offline", "answer", QUESTION, "2", "--note", "at the desk"]);
    phone.ok(&["--offline", "answer", QUESTION, "4", "--note", "on the train"]);
    phone.sync_with(ben);
    for device in [ben, &phone] {
        let output = device.run(&["send"]);
        assert_eq!(output.code, 3, "a person has to decide first: {output:?}");
        let both = device.run(&["answer", QUESTION]);
        assert_eq!(both.code, 3);
        assert!(both.out.contains("at the desk") && both.out.contains("on the train"), "{both:?}");
        assert!(device.ok(&["status"]).contains("two answers to 1 question"));
    }
    let waiting = phone.json_undecided(&["resolve"]);
    assert_eq!(waiting["conflicts"][0]["values"].as_array().map(Vec::len), Some(2), "{waiting}");
    assert_eq!(waiting["conflicts"][0]["why_not"], json!(null));
    assert_eq!(phone.run(&["resolve", QUESTION, "3"]).code, 2, "there are two values");
    let both = phone.json_undecided(&["answer", QUESTION]);
    let values = both["values"].as_array().unwrap();
    let chosen = values.iter().position(|it| it.to_string().contains("at the desk")).unwrap() + 1;
    phone.ok(&["--offline", "resolve", QUESTION, &chosen.to_string()]);
    assert_eq!(phone.json(&["resolve"])["conflicts"], json!([]));
    phone.sync_with(ben);
    cleo.sync_with(ben);
    ana.sync_with(cleo);
    for device in [ben, &phone, ana] {
        assert!(!device.ok(&["status"]).contains("two answers"));
        let output = device.json(&["discuss", QUESTION]);
        // The note of each answer, and whether it counts.
        let mut notes: Vec<(String, bool)> = output["answers"]
            .as_array()
            .unwrap()
            .iter()
            .map(|it| {
                let note = it["answer"]["note"].as_str().unwrap().to_owned();
                (note, it["counts"].as_bool().unwrap())
            })
            .collect();
        notes.sort();
        let expected = [("at the desk", false), ("at the desk", true), ("on the train", false)]
            .map(|(note, counts)| (note.to_owned(), counts));
        let is_author = device.dir != ana.dir;
        assert_eq!(
            notes,
            expected
                .into_iter()
                .filter(|&(_, is_shared)| is_author || is_shared)
                .collect::<Vec<_>>(),
            "{output}"
        );
    }
    check_same_result(&team);
    phone.ok(&["send"]);
}

const JUST_SEARCHED: &str = "No other device was online a moment ago. `muster sync` tries again.";

/// Runs a command that must succeed, and lets it sync as it does for users.
fn run_syncing(device: &Device, args: &[&str]) -> CommandOutput {
    let args = [&["--bind", "127.0.0.1"], args].concat();
    let output = device.run_with_variables(&[("MUSTER_SYNC", "")], &args);
    assert_eq!(output.code, 0, "{args:?}: {output:?}");
    output
}

/// Repeats a command until `has_synced`. A command gives up on peers after seconds, which a busy
/// machine can take.
#[track_caller]
fn run_until(device: &Device, args: &[&str], has_synced: impl Fn(&CommandOutput) -> bool) {
    let attempt = |_| {
        let output = run_syncing(device, args);
        if output.err.contains(JUST_SEARCHED) {
            device.run_online(&["sync"]);
        }
        has_synced(&output)
    };
    assert!((0..20).any(attempt), "{args:?} never synced");
}

#[test]
fn commands_send_and_fetch_by_themselves_but_answering_stays_local() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.promote(&["Cleo"]);
    let _online = ana.serve();
    let history = ["discuss", QUESTION];
    run_syncing(ben, &["answer", QUESTION, "2", "--note", "two vacancies"]);
    run_syncing(ben, &["answer", "S1", "2"]);
    assert!(!ana.ok(&history).contains("two vacancies"));

    run_until(ben, &["send"], |it| it.out.contains("Ana has your answers"));
    assert!(!cleo.run_online(&history).contains("two vacancies"), "sync is manual here");
    for device in [ana, cleo] {
        run_until(device, &history, |it| {
            it.out.contains("two vacancies") && !it.err.contains("sync")
        });
    }
    run_until(cleo, &["member", "edit", "me", "--name", "Cleo Brandt"], |_| {
        ana.ok(&["member", "list"]).contains("Brandt")
    });
}

#[test]
fn only_the_first_command_waits_for_absent_colleagues_unless_answers_are_at_stake() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    let searches = |device: &Device, args: &[&str]| {
        let said = run_syncing(device, args).err;
        assert_ne!(said.contains("Can't reach any"), said.contains(JUST_SEARCHED), "{said}");
        !said.contains(JUST_SEARCHED)
    };
    assert!(searches(ben, &["status"]));
    assert!(!searches(ben, &["member", "list"]));
    ben.ok(&["answer", QUESTION, "2"]);
    assert!(searches(ben, &["send"]));
    assert!(searches(ben, &["status"]), "his answers still wait");

    assert!(searches(ana, &["status"]));
    let _online = ben.serve();
    run_until(ana, &["status"], |it| !it.err.contains("other device"));
}

#[test]
fn send_says_why_it_could_not_deliver() {
    let team = Team::new(&[]);
    team.ben.ok(&["answer", QUESTION, "2"]);
    let sent = run_syncing(&team.ben, &["send"]);
    assert!(sent.err.contains("Can't reach any other device. Last sync: 20"), "{sent:?}");
    assert!(sent.out.contains("`muster serve` keeps trying"), "{sent:?}");
}

#[test]
fn send_reports_a_delivery_by_the_process_that_runs_the_network() {
    let team = Team::new(&[]);
    let _online = [team.ana.serve(), team.ben.serve()];
    team.ben.ok(&["answer", QUESTION, "2"]);
    run_until(&team.ben, &["send"], |it| it.out.contains("Ana has your answers"));
}

#[test]
fn a_device_that_is_online_learns_that_an_invitation_is_revoked() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    let _online = ben.serve();
    let has_learnt = (0..20).any(|attempt| {
        let name = format!("Dora {attempt}");
        ana.ok(&["--offline", "invite", "--out=-", &name, "--dimensions", "leadership"]);
        run_syncing(ana, &["invite", &name, "--withdraw"]);
        ben.snapshot().workspace.invites.values().any(|it| it.name == name && it.revoked)
    });
    assert!(has_learnt);
}
