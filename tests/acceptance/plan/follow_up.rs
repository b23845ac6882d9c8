//! Costs, routines and the states of findings between two reviews.

use muster_base::time::Timestamp;
use muster_core::setup::defaults;
use muster_model::{
    content::action::{ActionState, PlanError},
    plan::{CompleteRoutine, WithdrawCompletion},
};
use muster_system::local_time::today;
use serde_json::json;

use crate::support::devices::{Team, start_review};

#[test]
fn going_on_after_finishing_keeps_the_summary_and_the_answers_of_guests() {
    let Team { ana, .. } = &Team::new(&[]);
    ana.ok(&["member", "add", "Gus", "--dimensions", "staffing"]);
    ana.ok(&["answer", "L1", "3"]);
    ana.ok(&["answer", "S1", "2", "--for", "Gus", "--note", "Two vacancies"]);
    ana.ok(&["answer", "S2", "4", "--for", "Gus", "--via", "mail"]);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["review", "edit", "--summary", "We are close.", "--paragraph", "staffing=Thin."]);
    ana.ok(&["review", "finish", "--yes"]);
    let finished = ana.review();
    let gus = ana.member("Gus");

    let extension = defaults::extension(&ana.snapshot().workspace, &finished, today()).unwrap();
    ana.commit(&extension);
    ana.ok(&["review", "end", "--yes"]);
    let next = ana.review();
    assert_ne!(next.id, finished.id);
    assert_eq!(ana.snapshot().workspace.written_summary(&next).unwrap().text, "We are close.");
    assert_eq!(ana.json(&["result"])["brief"]["paragraphs"]["staffing"], "Thin.");
    let [before, after] = [&finished, &next].map(|review| {
        review.lanes[&gus].counted.values().map(|it| it.now.answer.clone()).collect::<Vec<_>>()
    });
    assert_eq!(after.len(), 2);
    assert_eq!(after, before);
}

#[test]
fn a_fix_leaves_the_signed_result_alone_and_is_questioned_if_nothing_has_risen() {
    let Team { ana, .. } = &Team::new(&[]);
    for question in ["T5", "L2", "L3"] {
        ana.ok(&["answer", question, "1"]);
    }
    ana.ok(&["action", "add", "--finding", "T5", "Name a head", "--cost", "3000 EUR"]);
    ana.ok(&["review", "finish", "--yes"]);
    let fingerprint = || ana.json(&["result"])["fingerprint"].as_str().unwrap().to_owned();
    let signed = fingerprint();
    assert!(
        !ana.ok(&["action", "edit", "Name", "--status", "done"]).contains("muster answer"),
        "that would be refused"
    );
    ana.ok(&["action", "edit", "Name", "--cost", "4000"]);
    ana.ok(&["finding", "edit", "T5", "--state", "fixed"]);
    ana.ok(&["finding", "edit", "L3", "--state", "fixed"]);
    let accept = ["finding", "edit", "L2", "--state", "accepted", "--reason", "Until May"];
    assert!(ana.run(&accept[..5]).err.contains("reason"));
    assert!(ana.ok(&accept).contains("(risk accepted)"));
    assert_eq!(fingerprint(), signed);

    ana.ok(&["review", "open", "Next", "--yes"]);
    for question in ["T5", "L2", "L3"] {
        ana.ok(&["answer", question, "1"]);
    }
    assert_eq!(ana.finding_states(), "1 proposed, 2 accepted, 3 proposed");
}

#[test]
fn concurrent_completions_of_a_routine_are_both_kept() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator", "--yes"]);
    ana.add_offered_routine("emergency");
    ben.sync_with(ana);
    let assessment = ana.review().assessment;
    let routine = ana.action("emergency").id;
    let done = |day: &str, figure: &str| CompleteRoutine {
        assessment,
        routine,
        day: day.parse().unwrap(),
        figure: figure.parse().ok(),
    };
    assert_eq!(ana.prepare(&done("2020-01-14", "101")), Err(PlanError::BadFigure.into()));
    assert_eq!(ana.prepare(&done("2999-01-14", "72")), Err(PlanError::FutureDay.into()));
    assert!(ana.run(&["action", "edit", "emergency", "--status", "done"]).err.contains("repeats"));
    ana.commit(&done("2020-01-31", "72"));
    let next = ana.action("emergency").due;
    ana.commit(&done("2019-06-01", "50"));
    ana.commit(&done("2021-01-01", "1"));
    assert!(ana.action("emergency").due > next);
    ana.commit(&WithdrawCompletion { assessment, routine, day: "2021-01-01".parse().unwrap() });
    assert_eq!(ana.action("emergency").due, next, "only the latest completion sets the date");
    ben.commit(&done("2020-02-03", "80.5"));
    ben.sync_with(ana);
    let history = &ben.json(&["finding", "list"])["routines"][0]["history"];
    assert_eq!(
        [0, 1, 2].map(|it| history[it]["figure"]["value"].clone()),
        ["50 %", "72 %", "80.5 %"]
    );
    assert!(ben.record().contains("80.5 % of staff"));
}

#[test]
fn a_cost_returns_from_a_sheet_unless_it_is_ambiguous() {
    let Team { ana, .. } = &Team::new(&[]);
    ana.ok(&["action", "add", "Buy a lock", "--cost", "€1,200.50"]);
    let sheet = ana.plan_csv();
    for (typed, cents) in [("1.300 EUR", 120_050), ("1300 EUR", 130_000)] {
        let file = ana.read_actions(sheet.replace("1200.50 EUR", typed));
        if file.obstacle().is_none() {
            ana.import_actions(&file);
        }
        assert_eq!(
            ana.json(&["action", "list"])["actions"][0]["cost"],
            json!({"cents": cents, "currency": "EUR"})
        );
    }
}

#[test]
fn the_interval_sets_the_day_of_the_next_review_and_lasts() {
    for (interval, months) in [("quarter", 3), ("half-year", 6), ("year", 12)] {
        let (_folder, ana) = start_review("five-dimensions");
        ana.ok(&["answer", "T5", "3"]);
        ana.ok(&["review", "finish", "--next", interval]);
        ana.ok(&["review", "open"]);
        ana.ok(&["answer", "T5", "3"]);
        ana.ok(&["review", "finish"]);
        let due = ana.review().as_of.plus_months(months).unwrap();
        assert_eq!(ana.json(&["finding", "list"])["next_review"], json!(due));
        let then = Timestamp(u64::try_from(due.days_since_epoch()).unwrap() * 86_400_000);
        assert_eq!(ana.snapshot().workspace.clock_doubt(then), None);
    }
}

#[test]
fn a_fix_completes_only_the_open_actions_of_its_finding() {
    let Team { ana, .. } = &Team::new(&[]);
    for question in ["L1", "L2"] {
        ana.ok(&["answer", question, "1"]);
    }
    for (finding, title) in [("L1", "Appoint"), ("L1", "Outsource"), ("L2", "Budget")] {
        ana.ok(&["action", "add", "--finding", finding, title]);
    }
    ana.ok(&["action", "edit", "Outsource", "--status", "dropped"]);
    ana.ok(&["review", "finish", "--yes"]);
    let others = || ["Outsource", "Budget"].map(|it| ana.action(it).status);
    let before = others();
    ana.ok(&["finding", "edit", "L1", "--state", "accepted", "--reason", "Until May"]);
    assert_eq!(ana.action("Appoint").status, ActionState::Dropped(Some(today())));
    ana.ok(&["finding", "edit", "L1", "--state", "fixed"]);
    assert_eq!(ana.action("Appoint").status, ActionState::Done(Some(today())));
    assert_eq!(others(), before);
}
