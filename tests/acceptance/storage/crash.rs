//! Durability: every change that a device reported as saved survives kills at any moment, and
//! damage to its disk as far as possible.

use std::{
    collections::BTreeSet,
    fs,
    io::{BufRead as _, BufReader},
    process::Stdio,
};

use muster_base::ids::NodeId;
use muster_sync::node;
use muster_window_tests::offline_options;
use muster_world::{rng::SeededRng, run_in_parallel};
use serde_json::json;

use crate::support::devices::{Device, Team, copy_folder};

const QUESTION: &str = "staffing.capacity";

/// Runs the device until it has reported `count` more answers and started another one, then kills
/// it. Returns the reported numbers.
fn answer_until_killed(device: &Device, first: u64, count: u64, rng: &mut SeededRng) -> Vec<u64> {
    let mut child = crate::support::answering::command(&device.dir, first)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    // A line is `NUMBER QUESTION`.
    let number = |line: &str| line.split_once(' ').and_then(|(it, _)| it.parse::<u64>().ok());
    let mut reported = Vec::new();
    while u64::try_from(reported.len()).unwrap() < count {
        let line = lines.next().expect("it answers until it is killed").unwrap();
        // The test harness prints some lines of its own first.
        reported.extend(number(&line));
    }
    // The kill hits a random step: editing, encrypting, writing, synchronising or reporting.
    for _ in 0..rng.below(4_000) {
        std::thread::yield_now();
    }
    child.kill().unwrap();
    child.wait().unwrap();
    // Answers reported before the kill count too.
    reported.extend(lines.map_while(Result::ok).filter_map(|it| number(&it)));
    reported
}

/// Returns the numbers in the notes of all answers that the device has saved.
fn saved_numbers(device: &Device) -> BTreeSet<u64> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let node = node::start_node(offline_options(&device.dir)).await.unwrap();
        let node_state = node.watch_state().borrow().clone();
        let snapshot = &node_state.workspaces.values().next().unwrap().workspace;
        let review = snapshot.current_review().unwrap();
        let framework = snapshot.framework_of(review).unwrap();
        let questions: Vec<NodeId> = framework.questions().iter().map(|it| it.id.clone()).collect();
        let mut numbers = BTreeSet::new();
        for question in questions {
            let history = node.history(snapshot.unredacted(), review.id, question).await.unwrap();
            for past in history.lanes.iter().flat_map(|(_, it)| it) {
                let answer_note = past.value.answer.as_ref().map_or("", |it| it.note.as_str());
                numbers.extend(
                    answer_note.strip_prefix("number ").and_then(|it| it.parse::<u64>().ok()),
                );
            }
        }
        node.stop().await;
        numbers
    })
}

/// The environment variable `MUSTER_KILLS` sets the number of kills.
#[test]
#[expect(clippy::print_stdout, reason = "the summary shows how much was tested")]
fn saved_answers_survive_kills_at_any_moment() {
    crate::support::answering::obey_order();
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "Ana=all"]);
    let mut rng = SeededRng::new(11);
    let mut reported = BTreeSet::new();
    let kills = std::env::var("MUSTER_KILLS").ok().and_then(|it| it.parse().ok());
    let runs: usize = kills.unwrap_or(5);
    // The more kills there are, the fewer answers are given before each, to limit the running time.
    let max_answers = (2_000 / runs).clamp(2, 100);
    for _ in 0..runs {
        let first = reported.last().map_or(0, |it| it + 1);
        let count = u64::try_from(rng.below(max_answers)).unwrap();
        reported.extend(answer_until_killed(&ana, first, count, &mut rng));
    }
    let saved = saved_numbers(&ana);
    let lost: Vec<_> = reported.difference(&saved).collect();
    assert!(lost.is_empty(), "reported as saved and lost after {runs} kills: {lost:?}");
    // A kill can come between saving an answer and reporting it, so each run may save one
    // unreported answer.
    assert!(saved.len() <= reported.len() + runs, "{} of {}", saved.len(), reported.len());
    let verified = ana.json(&["verify"]);
    assert_eq!(verified["ok"], json!(true), "{verified}");
    println!("{} answers reported as saved, {runs} kills: nothing lost", reported.len());
}

#[test]
fn drafts_survive_kills_and_a_damaged_file() {
    crate::support::answering::obey_order();
    let team = Team::new(&["--blind"]);
    let ben = team.ana.member("Ben");
    let notes = || -> BTreeSet<String> {
        let review = team.ben.review();
        review.lanes[&ben]
            .answers
            .values()
            .map(|it| it.now.answer.as_ref().unwrap().note.clone())
            .collect()
    };
    let mut rng = SeededRng::new(12);
    for run in 0..4 {
        let reported = answer_until_killed(&team.ben, run * 1_000, 5, &mut rng);
        let saved = notes();
        // The device goes round the questions, so earlier drafts may be replaced.
        assert!(
            reported.iter().rev().take(20).all(|it| saved.contains(&format!("number {it}"))),
            "{reported:?}: {saved:?}"
        );
    }
    let before = notes();
    let mut bytes = fs::read(team.ben.log()).unwrap();
    bytes[..200].fill(0xff);
    fs::write(team.ben.log(), bytes).unwrap();
    assert_eq!(notes(), before);
}

/// Part of the log that survives the damage.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ReadableRecords {
    AtLeastSome,
    None,
}

/// Damages the log of Ben's device, and checks that the damage is reported and that Ana's device
/// returns what is missing.
fn check_damage(team: &Team, damage: impl Fn(&mut Vec<u8>), expected: ReadableRecords) {
    let Team { ana, ben, .. } = team;
    let expected_count = ben.json(&["verify"])["report"]["envelopes"].as_u64().unwrap();
    let log = ben.log();
    // The last command ended normally, so SQLite has merged its write-ahead log, and this file is
    // the whole database.
    let mut bytes = fs::read(&log).unwrap();
    damage(&mut bytes);
    fs::write(&log, &bytes).unwrap();
    for extra_file in ["log.sqlite-wal", "log.sqlite-shm"] {
        drop(fs::remove_file(log.with_file_name(extra_file)));
    }

    let output = ben.run(&["status"]);
    let text = format!("{}{}", output.out, output.err);
    assert!(text.contains("was damaged"), "the damage is reported: {output:?}");
    let folder = fs::read_dir(log.parent().unwrap()).unwrap();
    let names: Vec<String> =
        folder.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
    assert!(names.iter().any(|it| it.contains("damaged")), "the damaged file is kept: {names:?}");
    // If records are missing, `verify` reports them and fails.
    let verified: serde_json::Value =
        serde_json::from_str(&ben.run(&["verify", "--json"]).out).unwrap();
    let remaining = verified["report"]["envelopes"].as_u64().unwrap();
    assert!(
        remaining <= expected_count && (remaining == 0) == (expected == ReadableRecords::None),
        "{remaining} of {expected_count} are left"
    );

    let online = ana.serve();
    ben.sync_to(&online);
    drop(online);
    let verified = ben.json(&["verify"]);
    assert_eq!(verified["ok"], json!(true), "{verified}");
    assert_eq!(
        verified["report"]["envelopes"],
        json!(expected_count),
        "other devices have returned the missing envelopes"
    );
    assert_eq!(ana.ok(&["result", "--json"]), ben.ok(&["result", "--json"]));
    ben.ok(&["--offline", "answer", QUESTION, "5"]);
}

#[test]
fn a_damaged_log_is_reported_and_completed_by_other_devices() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    run_in_parallel([ana, ben, cleo].into_iter().zip(["1", "2", "3"]).map(|(device, level)| {
        move || {
            for question in [QUESTION, "leadership.ownership", "staffing.skills"] {
                device.ok(&["--offline", "answer", question, level, "--note", "kept by others"]);
            }
        }
    }));
    let online = ana.serve();
    run_in_parallel([cleo, ben].map(|it| || it.sync_to(&online)));
    drop(online);

    let damage_random_places = |bytes: &mut Vec<u8>| {
        let mut rng = SeededRng::new(3);
        let middle = bytes.len() / 2;
        for _ in 0..6 {
            let at = middle + rng.below(bytes.len() - middle);
            for byte in bytes.iter_mut().skip(at).take(64) {
                *byte = !*byte;
            }
        }
    };
    check_damage(&team.copy(), damage_random_places, ReadableRecords::AtLeastSome);
    check_damage(
        &team.copy(),
        |bytes| bytes.truncate(bytes.len() / 2),
        ReadableRecords::AtLeastSome,
    );
    check_damage(&team.copy(), |bytes| bytes.fill(0), ReadableRecords::None);
}

#[test]
fn a_device_restored_from_an_old_backup_continues_and_both_branches_survive() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    let temp_dir = tempfile::tempdir().unwrap();
    let backup = temp_dir.path().join("backup");
    copy_folder(&ben.dir, &backup);
    ben.ok(&["--offline", "answer", QUESTION, "2", "--note", "before the disk broke"]);
    ana.sync_with(ben);

    // The backup lacks this answer, and Ben answers again before the next synchronisation. His log
    // now has two branches.
    fs::remove_dir_all(&ben.dir).unwrap();
    copy_folder(&backup, &ben.dir);
    ben.ok(&["--offline", "answer", QUESTION, "4", "--note", "after the disk broke"]);
    cleo.sync_with(ben);
    let online = ana.serve();
    run_in_parallel([ben, cleo].map(|it| || it.sync_to(&online)));
    cleo.sync_to(&online);
    drop(online);

    for device in team.all() {
        let history = device.ok(&["discuss", QUESTION]);
        assert!(history.contains("level 2"), "{history}");
        assert!(history.contains("level 4"), "{history}");
        let verified = device.json(&["verify"]);
        assert_eq!(verified["ok"], json!(true), "{verified}");
        let output = device.json(&["status"]);
        let warned = output["warnings"].as_array().unwrap();
        let forks =
            warned.iter().filter(|it| it.as_str().unwrap().contains("two branches at once"));
        assert_eq!(forks.count(), 1, "the fork is shown: {output}");
    }
    assert_eq!(ana.ok(&["result", "--json"]), cleo.ok(&["result", "--json"]));
}
