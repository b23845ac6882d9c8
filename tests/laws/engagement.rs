//! A consultant's 18 months at a cold-storage company: last year's workbook, three reviews, a day
//! of retests, a correction, and the pages in between. The critical repair slips three times and
//! grows dearer, and every later page has to say so.
//!
//! `MUSTER_PAGES` names a folder for the pages.

mod consultant;

use muster_model::{
    content::{
        action::ActionEntry,
        finding::FindingState::{Accepted, Fixed, Open},
    },
    review::CorrectReview,
};
use muster_scoring::answer::judgement::{
    CheckMethod::{Document, Tested},
    Severity::{Critical, High},
};

use self::consultant::{Consultant, day, pounds};

/// Each person's first answers: the letter of a dimension, then a level for each of its questions.
const TEAM: [(&str, &str); 6] = [
    ("Helen Marsh", "L333133443 S322331243 P3323332123 M42231325"),
    ("Idris Vane", "L323224332 M22231223"),
    ("Paula Reyes", "L322233132 S222221133 P4312322223"),
    ("Sam Okoro", "S322321123 P3331322122 T2212433341"),
    ("Jo Lindqvist", "L422223332 S322311232 P4212321113 T1222334341 M32231324"),
    ("Tom Becker", "P4332332223 T2222433341 M22241223"),
];
const NEW_HEAD_OF_IT: (&str, &str) = ("Ravi Menon", "P2322212322 T1222423241 M12231212");
const WORKBOOK: &str = "L323233232 S321321223 P3321312113 T2222433341 M22231112";
/// Questions that everyone answers a level higher or lower than before.
const BY_JULY: &str = "L1+ L2+ L5+ S5+ S6+ S6+ P4+ P6+ P7+ M1+ M6+ S4-";
const BY_JANUARY: &str = "T3+ P8+ M2+ M7+ L4+ S7- S2-";

const NETWORK: &str = "Isolate the cooling controls";
const ACCOUNTS: &str = "Give each technician a login";
const DEPUTY: &str = "Recruit a deputy";

#[test]
fn every_page_of_eighteen_months_shows_the_delay_and_the_overrun() {
    let mut nora = Consultant::new("2027-01-18");
    nora.import(WORKBOOK, "2026-03-10");
    first_review(&mut nora);
    first_plan(&mut nora);
    day_of_retests(&mut nora);
    second_review(&mut nora);
    correction_and_autumn(&mut nora);
    third_review(&mut nora);
    late_repair(&mut nora);
}

fn first_review(nora: &mut Consultant) {
    nora.collect(&TEAM, "");
    nora.decide("L7", 2);
    nora.decide("P10", 2);
    for (question, level, method, seen) in [
        ("T5", 2, Tested, "After two days, the stock system was still not running."),
        ("P4", 1, Tested, "A gas alarm at night reached 11 of 40 workers."),
        ("T8", 2, Tested, "All of the supplier's technicians use one login."),
        ("T7", 1, Tested, "The cooling controls answered on the visitors' Wi-Fi."),
        ("T9", 4, Tested, "Guards turned us away at every depot."),
        ("P6", 2, Document, "The incident plan deals with nothing but fire."),
        ("L1", 3, Document, "The board has appointed a security manager."),
    ] {
        nora.check(question, level, method, seen);
    }
    nora.go_to("2027-01-22");
    for (question, severity, title, harm) in [
        ("P4", Critical, "Gas alarms don't reach the night shift", "Workers could be hurt."),
        ("T5", Critical, "The stock system can't be recovered", "An outage costs £180,000 a day."),
        (
            "T7",
            Critical,
            "Visitors can turn the cooling off over Wi-Fi",
            "£6 million of goods could thaw.",
        ),
        (
            "T8",
            High,
            "The supplier's technicians share one login",
            "Those who left still have access.",
        ),
        ("T3", High, "No one knows who is in a depot", "People could be left behind."),
        ("S6", High, "Alarms go unanswered at night", "Damage grows until the morning."),
    ] {
        nora.write_finding(question, severity, title, harm);
    }
    nora.finish(
        "The depots are hard to enter, but their systems are not. Only one of five tests passed.",
    );
}

/// The plan is made after signing.
fn first_plan(nora: &mut Consultant) {
    for (question, title, owner, due, cost) in [
        ("P4", "Renew the phone lists", "Paula", "2027-03-15", 2_000),
        ("T5", "Replace the backup", "Tom", "2027-03-31", 38_000),
        ("T7", NETWORK, "Tom", "2027-05-31", 64_000),
        ("T8", ACCOUNTS, "Tom", "2027-03-31", 6_000),
        ("S6", "Start a night rota", "Jo", "2027-04-30", 24_000),
        ("P6", "Write a new incident plan", "Jo", "2027-06-15", 8_000),
        ("T3", "Buy an alerting service", "Sam", "2027-09-30", 18_000),
    ] {
        nora.plan(question, title, [owner, due], cost);
    }
    nora.add_routine("message", "2027-04-01");
    nora.add_routine("Restore", "2027-06-01");
    nora.ask_for("Release £160,000 for this year's seven actions.");
    nora.assert_state("2.271", "P4 P6 S6 T3 T5 T7 T8", (0, 7));
    nora.assert_page(&["Five dimensions", "Early-Stage", "£160,000", "£64,000"]);
}

/// One retest passes, one fails, and a further test finds a new fault. The rating stays that of
/// January.
fn day_of_retests(nora: &mut Consultant) {
    nora.go_to("2027-04-19");
    nora.mark_done(&["backup", "phone lists"]);
    nora.postpone(ACCOUNTS, "2027-06-30");
    nora.complete_routine("message", 72);
    nora.ask_for("");
    nora.assert_state("2.271", "P4 P6 S6 T3 T5 T7 T8", (0, 7));
    assert!(nora.evidence("The stock system").starts_with("Observed earlier: "));
    assert!(nora.evidence("Visitors").starts_with("The cooling controls"));

    nora.retest("P4", Fixed, 3, "A gas alarm at night reached 38 of 41 workers.");
    nora.retest("T5", Open, 2, "The new backup took 30 hours to restore.");
    assert!(nora.action("backup").is_overdue(), "the failed retest reopens the work");
    nora.postpone("backup", "2027-06-30");
    nora.change("backup", ActionEntry::Cost(pounds(45_000)));
    nora.check("T6", 1, Tested, "The depot servers have had no update for a year.");
    assert!(nora.finding("T6").finding.is_proposed);
    assert_eq!(nora.view().total().describe(), "at least £167,000, was £160,000");
    nora.plan("T6", "Update the servers", ["Tom", "2027-05-31"], 5_000);

    nora.assert_state("2.271", "P6 S6 T3 T5 T6 T7 T8", (1, 8));
    nora.assert_page(&[
        "In January: The depots",
        "January: 2.2 of 5",
        "delayed 3 months",
        ", retested",
        "30 hours",
    ]);
    let files = nora.files();
    for text in [files.page, files.report, files.slides] {
        assert!(
            text.contains("£172,000") && text.contains("Fixed since January, 1 of 7"),
            "{text}"
        );
    }
}

fn second_review(nora: &mut Consultant) {
    nora.go_to("2027-07-05");
    nora.mark_done(&["rota", "incident plan", "backup", "servers"]);
    nora.postpone(ACCOUNTS, "2027-09-30");
    nora.postpone(NETWORK, "2027-11-30");
    nora.complete_routine("Restore", 9);

    nora.go_to("2027-07-19");
    nora.collect(&TEAM, BY_JULY);
    nora.check("T5", 4, Tested, "The stock system was back after nine hours.");
    nora.check("T6", 3, Tested, "All servers were up to date.");
    nora.check("P6", 3, Document, "The incident plan now includes gas, ransomware and blackouts.");
    // Three of the five worst gaps had no finding yet.
    assert_eq!(nora.view().open_findings(), 7 + 3, "a passed check closes nothing");
    nora.go_to("2027-08-02");
    nora.tick_recovered("P6 S6 T5 T6");
    nora.change(NETWORK, ActionEntry::Cost(pounds(91_000)));
    nora.ask_for("Release another £27,000 to isolate the cooling controls.");
    nora.finish("Alarms and recovery work now. The cooling is no safer than in January.");
    nora.assert_state("2.539", "P10 S7 T3 T4 T7 T8", (5, 11));
    assert_slip(
        nora,
        &[
            "up from 2.2",
            "over Wi-Fi** £6 million",
            "November",
            "5 of 8",
            "£27,000",
            "Alarms and recovery work now",
        ],
    );
}

fn correction_and_autumn(nora: &mut Consultant) {
    nora.go_to("2027-08-09");
    let review = nora.review().id;
    nora.commit(&CorrectReview {
        review,
        reason: "The recovery test skipped the link to customs.".to_owned(),
    });
    nora.check("T5", 3, Tested, "The stock system was back after nine hours, except for customs.");
    nora.finish("Alarms and recovery work now. The cooling is no safer than in January.");
    nora.assert_state("2.519", "P10 S7 T3 T4 T7 T8", (5, 11));
    assert_slip(nora, &["orrected"]);
    assert!(nora.files().report.contains("except for customs"));

    nora.go_to("2027-10-18");
    nora.mark_done(&["alerting"]);
    nora.postpone(NETWORK, "2028-03-31");
    nora.complete_routine("message", 93);
    nora.ask_for("Close each depot for one weekend to isolate its cooling controls.");
    nora.assert_state("2.519", "P10 S7 T3 T4 T7 T8", (5, 11));
    assert_slip(nora, &["March 2028", "overdue", "93", "one weekend"]);
}

/// The failed tests are over a year old by now, and nobody has repeated them.
fn third_review(nora: &mut Consultant) {
    nora.go_to("2028-01-24");
    nora.remove("Tom");
    nora.collect(&[&TEAM[..5], &[NEW_HEAD_OF_IT]].concat(), &format!("{BY_JULY} {BY_JANUARY}"));
    nora.check("T3", 3, Tested, "With IT down, an alert reached every depot in four minutes.");
    nora.go_to("2028-01-27");
    nora.tick_recovered("P10 T3");
    let ravi = nora.owner("Ravi");
    nora.change(NETWORK, ravi.clone());
    nora.change(ACCOUNTS, ravi);
    nora.postpone(ACCOUNTS, "2028-02-29");
    nora.write_finding(
        "S7",
        High,
        "Security depends on one person",
        "Nothing happens in her absence.",
    );
    nora.plan("S7", DEPUTY, ["Paula", "2028-05-31"], 52_000);
    nora.ask_for("Release £52,000 for a deputy security manager.");
    nora.finish("Workers are far safer than last winter. The cooling can still be attacked.");
    nora.assert_state("2.58", "P9 S7 T4 T7 T8", (2, 7));
    assert_slip(nora, &["Early-Stage", "2 of 6", "£52,000"]);

    nora.go_to("2028-06-26");
    nora.postpone(NETWORK, "2028-09-30");
    nora.mark_done(&[ACCOUNTS]);
    nora.settle("S7", Accepted, "Hiring is frozen this year.");
    nora.ask_for("");
    nora.assert_state("2.58", "P9 T4 T7 T8", (2, 7));
    assert_slip(
        nora,
        &[
            "September",
            "on 26 June, until 26 June 2029: Hiring is frozen",
            "£52,000 shelved",
            "delayed 16 months",
            "2 of 6",
        ],
    );
    let counts = nora.view().counts();
    assert_eq!((counts.done, counts.dropped, counts.total()), (2, 1, 4));
}

/// January's summary says that the cooling can be attacked, so the page gives its month.
fn late_repair(nora: &mut Consultant) {
    nora.go_to("2028-07-03");
    nora.retest("T7", Fixed, 3, "The cooling controls no longer answer on any Wi-Fi.");
    nora.assert_state("2.58", "P9 T4 T8", (3, 7));
    nora.assert_page(&["In January: Workers", "over Wi-Fi”, retested", "£91,000, was £64,000"]);
    nora.assert_page(&[
        "was rated Early-Stage in January. Today, ",
        "No plan yet, open for 11 months",
    ]);
}

#[track_caller]
fn assert_slip(nora: &Consultant, phrases: &[&str]) {
    let repair = nora.action(NETWORK);
    assert_eq!((repair.first_due, repair.first_cost), (Some(day("2027-05-31")), pounds(64_000)));
    nora.assert_page(&[&[" months", "£91,000", "was £64,000"], phrases].concat());
}
