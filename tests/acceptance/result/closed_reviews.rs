//! Closed reviews: no later change alters the result or invalidates the signatures.

use muster_base::time::Date;
use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy, WorkDecision},
    snapshot::signing::{SignOffProgress, SignatureStatus},
};
use muster_scoring::answer::{Answer, AnswerBasis, AnswerValue};
use muster_world::{Interruption, World};
use serde_json::{Value, json};

use crate::support::devices::{Device, Team};

/// Question S2.
const QUESTION: &str = "staffing.capacity";
const HALF_A_YEAR: u64 = 183 * 86_400_000;

/// Returns the parts of a closed review that must not change.
fn fixed_result(device: &Device) -> Value {
    let output = device.json(&["--review", "2026 H2", "result"]);
    json!([
        output["tier"],
        output["fingerprint"],
        output["coverage"],
        output["review"]["as_of"],
        output["sealed"]
    ])
}

#[test]
fn a_review_signed_in_june_and_closed_in_december_is_the_same_on_all_devices() {
    for secrecy in [Secrecy::Open, Secrecy::Blind] {
        let mut world = World::new("ana");
        world.join("ana", "ben");
        let review = world.open_review(secrecy);
        world.sync_all();
        // Ben's answer was tested 300 days ago. A test counts for a year: it is valid now, and too
        // old half a year later.
        let framework = world.framework.clone();
        let questions = framework.questions();
        let question = questions.iter().find(|it| framework.scale_of(it).is_some()).unwrap();
        let option = framework.scale_of(question).unwrap().options.last().unwrap().id.clone();
        let day = Date::of_days(world.next_time().date().days_since_epoch() - 300);
        let new_answer =
            Answer { basis: AnswerBasis::Tested(day), ..Answer::new(AnswerValue::Option(option)) };
        let answers = vec![(question.id.clone(), Some(new_answer))];
        world.edit("ben", Edit::Answer { review, answers }).unwrap();
        world.edit("ben", Edit::Submit(review)).unwrap();
        world.sync_all();
        world.edit("ana", Edit::Reveal(review)).unwrap();
        let fingerprint = world.snapshot("ana").reviews[&review].fingerprint.clone();
        let note = String::new();
        let signed = world.snapshot("ana").reviews[&review].clone();

        world.set_clock_ahead("ana", HALF_A_YEAR);
        world.edit("ana", Edit::Finish { review, fingerprint, note, author: None }).unwrap();
        world.sync_all();
        for name in ["ana", "ben"] {
            let snapshot = world.snapshot(name);
            let closed = &snapshot.reviews[&review];
            assert_eq!(closed.fingerprint, signed.fingerprint, "{name}, {secrecy:?}");
            assert_eq!((closed.as_of, &closed.result), (signed.as_of, &signed.result));
            let sign_off = &snapshot.sign_offs[&review];
            assert_eq!(sign_off.progress(), SignOffProgress::Signed);
            assert_eq!(sign_off.signatures[0].status, SignatureStatus::Holds);
        }
    }
}

#[test]
fn a_blind_review_closed_on_one_device_and_revealed_on_another_is_readable_by_all() {
    for [closer, revealer] in [["ana", "fay"], ["fay", "ana"]] {
        let mut world = World::new("ana");
        for name in ["fay", "ben", "cleo"] {
            world.join("ana", name);
        }
        let fay = world.snapshot("fay").me.unwrap();
        let role = Role::Facilitator;
        world.edit("ana", Edit::SetRole { member: fay, role }).unwrap();
        let review = world.open_review(Secrecy::Blind);
        world.sync_all();
        for name in ["ben", "cleo"] {
            world.play_story(review, &format!("{name}: staffing.capacity=3\n {name}: submits"));
        }
        world.sync_all();
        world.edit(closer, Edit::CloseReview(review)).unwrap();
        world.edit(revealer, Edit::Reveal(review)).unwrap();
        world.sync_devices("ana", "fay", Interruption::Never);
        world.sync_all();
        let revealed = world.snapshot("ana").reviews[&review].clone();
        assert!(
            !revealed.sealed && revealed.revealed.is_some(),
            "{closer} closed, {revealer} revealed"
        );
        assert_eq!(revealed.lanes.values().filter(|it| !it.counted.is_empty()).count(), 2);
        for name in ["fay", "ben", "cleo"] {
            let snapshot = world.snapshot(name).reviews[&review].clone();
            assert_eq!(
                (&snapshot.fingerprint, snapshot.state),
                (&revealed.fingerprint, revealed.state)
            );
        }
    }
}

#[test]
fn an_answer_written_after_the_closing_does_not_count() {
    let mut world = World::new("ana");
    world.join("ana", "ben");
    let review = world.open_review(Secrecy::Blind);
    world.sync_all();
    world.play_story(review, "ana: staffing.capacity=3\n ana: submits");
    world.edit("ana", Edit::CloseReview(review)).unwrap();
    let closed = world.snapshot("ana").reviews[&review].clone();
    // Ben's device hasn't received the closing.
    world.play_story(review, "ben: staffing.capacity=1\n ben: submits");
    world.sync_all();
    for name in ["ana", "ben"] {
        let snapshot = world.snapshot(name).reviews[&review].clone();
        assert_eq!(
            (&snapshot.fingerprint, &snapshot.result),
            (&closed.fingerprint, &closed.result)
        );
    }
}

/// Returns devices with a closed review that all members answered and signed.
fn closed_review() -> Team {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    for (device, level) in [(ana, "4"), (ben, "2"), (cleo, "3")] {
        device.ok(&["--offline", "answer", QUESTION, level]);
        device.ok(&["--offline", "send"]);
    }
    ben.sync_with(ana);
    cleo.sync_with(ana);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", QUESTION, "3", "--kind", "agreed"]);
    ana.ok(&["review", "finish", "--yes"]);
    ben.sync_with(ana);
    cleo.sync_with(ana);
    team
}

#[test]
fn no_command_changes_a_closed_review() {
    let team = closed_review();
    let Team { ana, ben, cleo, .. } = &team;
    let before = fixed_result(ana);
    let sheet = ana.dir.join("sheet.csv");
    std::fs::write(&sheet, format!("question,level\n{QUESTION},1\n")).unwrap();
    let sheet = sheet.to_str().unwrap();
    let refused: [&[&str]; 11] = [
        &["agree", QUESTION, "1", "--kind", "facilitator"],
        &["agree", QUESTION, "1", "--kind", "facilitator", "--review", "2026 H2"],
        &["agree", QUESTION, "--clear"],
        &["answer", QUESTION, "1"],
        &["answer", QUESTION, "--clear"],
        &["import", sheet],
        &["answer", QUESTION, "--evidence", sheet],
        &["send"],
        &["member", "edit", "Ben", "--dimensions", "staffing"],
        &["review", "end"],
        &["review", "finish", "--yes"],
    ];
    for args in refused {
        let output = ana.run(&[&["--offline"], args].concat());
        assert_eq!(output.code, 1, "{args:?}: {output:?}");
        assert!(
            output.err.contains("finished") || output.err.contains("ollecting"),
            "{args:?}: {output:?}"
        );
        assert_eq!(fixed_result(ana), before, "{args:?}");
    }
    assert!(ana.refusal(&ana.fact_intent("days_lost", "3")).contains("finished"));
    ana.commit(&ana.comment_intent(QUESTION, "a word afterwards"));
    // These are allowed, and hold from the next review on.
    let allowed: [&[&str]; 3] = [
        &["review", "edit", "--target", "staffing=4"],
        &["member", "edit", "Ben", "--role", "facilitator"],
        &["member", "remove", "Cleo", "--yes"],
    ];
    for args in allowed {
        ana.ok(&[&["--offline"], args].concat());
        assert_eq!(fixed_result(ana), before, "{args:?}");
    }
    ben.sync_with(ana);
    assert_eq!(fixed_result(ben), before);
    assert_eq!(fixed_result(cleo), before);
    for device in [ana, ben] {
        let output = device.json(&["verify"]);
        assert_eq!(
            (&output["ok"], &output["report"]["signatures"]),
            (&json!(true), &json!(1)),
            "{output}"
        );
        let listed = device.json(&["review", "sign", "--list"]);
        assert_eq!(listed["people"][0]["state"], json!("signed"), "{listed}");
    }
}

#[test]
fn decisions_made_before_the_closing_arrived_are_listed_as_late() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    let agree = |device: &Device, level: &str, reason: &str| {
        let args = ["--offline", "agree", QUESTION, level, "--kind", "agreed", "--reason", reason];
        device.ok(&args);
    };
    assert!(ana.ok(&["agree", QUESTION, "--clear"]).contains("nothing is agreed on"));

    agree(ana, "1", "first draft");
    agree(ana, "2", "second draft");
    agree(ben, "4", "minutes, item 3");
    ana.ok(&["review", "finish", "--yes"]);
    let online = ana.serve();
    let output = ben.run(&["--bind", "127.0.0.1", "sync", "--to", &online.address]);
    drop(online);
    assert!(
        output.err.contains("Too late to count in “2026 H2”: S2 (agreed answer)"),
        "{output:?}"
    );

    for device in [ana, ben] {
        let result = device.ok(&["result"]);
        assert!(result.contains("Too late to count: S2, agreed answer by Ben"), "{result}");
        let question = device.ok(&["discuss", QUESTION]);
        let lines = [
            "recorded by Ana: level 1, Ad hoc, agreed: first draft\n",
            "recorded by Ana: level 2, Partial, agreed: second draft  stands\n",
            "recorded by Ben: level 4, Managed, agreed: minutes, item 3  too late to count\n",
        ];
        assert!(lines.iter().all(|it| question.contains(it)), "{question}");

        let report = device.record();
        assert!(report.contains("minutes, item 3"), "{report}");
    }
}

#[test]
fn a_late_answer_is_marked_wherever_it_is_shown() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["--offline", "answer", QUESTION, "3"]);
    ben.ok(&["--offline", "send"]);
    ben.sync_with(ana);
    ana.ok(&["review", "finish", "--yes"]);
    ben.ok(&["--offline", "answer", QUESTION, "1"]);
    let online = ana.serve();
    let output = ben.run(&["--bind", "127.0.0.1", "sync", "--to", &online.address]);
    drop(online);
    // His submission was in time. Only the later answer is reported.
    assert!(output.err.contains("Too late to count in “2026 H2”: S2"), "{output:?}");
    assert!(!output.err.contains("no effect"), "{output:?}");
    let history = ben.ok(&["discuss", QUESTION]);
    for (answer, mark) in [("Ben: level 3, ", "stands"), ("Ben: level 1, ", "too late to count")] {
        let mut lines = history.lines().filter(|it| it.contains(answer));
        assert!(lines.all(|it| it.ends_with(mark)) && history.contains(answer), "{history}");
    }
    let shown = ben.ok(&["answer", QUESTION]);
    assert!(ana.record().contains("too late to count: level 1"));
    assert!(shown.contains("too late to count. What counts: level 3, "), "{shown}");
}

#[test]
fn late_answers_can_be_imported_into_a_later_review() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.answer_and_finish();
    ben.ok(&["--offline", "answer", QUESTION, "3"]);
    ben.sync_with(ana);
    // Ben takes no part in the next review.
    ana.ok(&["review", "open", "2027 H1", "--open", "--assign", "me=all"]);
    ana.answer_and_finish();
    ana.ok(&["review", "open", "2027 H2", "--open", "--assign", "Ben=all"]);
    ben.sync_with(ana);
    let output = ben.ok(&["answer", "--confirm"]);
    assert!(output.contains("No unanswered question has an answer"), "{output}");
    let sheet = ben.dir.with_file_name("late.csv");
    let sheet = sheet.to_str().unwrap();
    ben.ok(&["export", sheet, "--review", "2026 H2"]);
    ben.ok(&["import", sheet, "--yes"]);
    assert_eq!(ben.json(&["result"])["coverage"]["answered"], serde_json::json!(1));
}

#[test]
fn answers_in_time_count_even_if_two_facilitators_end_collecting_separately() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    ana.ok(&["member", "edit", "Cleo", "--role", "facilitator"]);
    cleo.sync_with(ana);
    for (device, level) in [(ana, "4"), (ben, "2"), (cleo, "3")] {
        device.ok(&["--offline", "answer", QUESTION, level]);
        device.ok(&["--offline", "send"]);
    }
    ben.sync_with(ana);
    for device in [ana, cleo] {
        device.ok(&["--offline", "review", "end", "--yes"]);
    }
    cleo.sync_with(ana);
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    for device in [cleo, ben] {
        device.sync_with(ana);
    }
    let expected = fixed_result(ana);
    for device in team.all() {
        assert_eq!(fixed_result(device), expected);
        let history = device.ok(&["--offline", "discuss", QUESTION]);
        assert!(!history.contains("too late"), "{history}");
        for answer in ["Ana: level 4, ", "Ben: level 2, ", "Cleo: level 3, "] {
            assert!(history.contains(answer), "{history}");
        }
    }
}

#[test]
fn closing_a_review_asks_about_conflicting_agreed_answers() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["--offline", "member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    for (device, level) in [(ana, "2"), (ben, "4")] {
        device.ok(&[
            "--offline",
            "agree",
            QUESTION,
            level,
            "--kind",
            "facilitator",
            "--reason",
            "minutes",
        ]);
    }
    ben.sync_with(ana);
    let asked = ana.run(&["--offline", "review", "finish"]);
    assert!(
        asked.code == 3 && asked.err.contains("Agreed answers with two values: S2"),
        "{asked:?}"
    );
    ana.run(&["--offline", "resolve", QUESTION, "1"]);
    let asked = ana.run(&["--offline", "review", "finish"]);
    assert!(!asked.err.contains("two values"), "{asked:?}");
}

#[test]
fn concurrent_finishes_are_reported_until_a_correction_replaces_both() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    for (device, level) in [(ana, "4"), (ben, "2")] {
        device.ok(&["--offline", "answer", QUESTION, level]);
        device.ok(&["--offline", "review", "finish", "--yes"]);
    }
    ben.sync_with(ana);
    assert_eq!(fixed_result(ana), fixed_result(ben));
    for text in [ana.ok(&["result"]), ben.ok(&["report", "-", "--full"])] {
        assert!(text.contains("Ben signed a different result"), "{text}");
    }
    assert!(ana.page().contains("signatures are for different results"));

    ben.ok(&["review", "correct", "--reason", "Finished twice", "--yes"]);
    ben.ok(&["review", "finish", "--yes"]);
    ben.sync_with(ana);
    assert!(ana.page().contains("Review signed by Ben"));
    assert_eq!(ana.json(&["result"])["coverage"]["people"], 2);
    assert_eq!(ana.json(&["verify"])["report"]["signatures"], 3);
}

#[test]
fn a_finish_that_a_demotion_had_not_seen_stands_only_once_an_owner_accepts_it() {
    let mut world = World::new("ana");
    world.join("ana", "fay");
    let member = world.snapshot("fay").me.unwrap();
    world.edit("ana", Edit::SetRole { member, role: Role::Facilitator }).unwrap();
    let review = world.open_review(Secrecy::Open);
    world.sync_all();
    world.play_story(review, "fay: staffing.capacity=1\n fay: closes");
    world.edit("ana", Edit::SetRole { member, role: Role::Respondent }).unwrap();
    world.play_story(review, "ana: staffing.capacity=3\n ana: closes");
    let fingerprint = world.snapshot("ana").reviews[&review].fingerprint.clone();
    world.sync_all();
    assert_eq!(world.snapshot("fay").sign_offs[&review].progress(), SignOffProgress::Signed);
    world.edit("ana", Edit::DecideWork { member, decision: WorkDecision::Accept }).unwrap();
    world.sync_all();
    let shown = world.snapshot("ana");
    assert_eq!(shown.sign_offs[&review].progress(), SignOffProgress::Differing);
    assert_eq!(shown.reviews[&review].fingerprint, fingerprint);
}
