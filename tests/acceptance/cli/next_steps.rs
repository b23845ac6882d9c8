//! The command line leads: a user who runs only the step that each command names gets through a
//! review.

use std::fs;

use muster_core::next_step::NextStep;
use serde_json::json;
use tempfile::TempDir;

use crate::support::devices::{Device, Team};

/// A person who reads nothing but the last line of each command.
struct User {
    device: Device,
    /// The level that they choose for every question.
    level: &'static str,
    /// The command that the last one named.
    next: Option<String>,
}

impl User {
    fn new(temp_dir: &TempDir, name: &str, level: &'static str) -> Self {
        Self { device: Device::new(temp_dir.path().join(name)), level, next: None }
    }

    /// Runs a command that must succeed, confirms it if it asks, and returns its output.
    fn run(&mut self, args: &[&str]) -> String {
        let mut output = self.device.run(args);
        if output.code == 3 {
            output = self.device.run(&[args, &["--yes"]].concat());
        }
        assert_eq!(output.code, 0, "{args:?}: {output:?}");
        let last_line = output.err.lines().last().unwrap_or_default();
        let command = last_line.strip_prefix("Next: `muster ").and_then(|it| it.split('`').next());
        self.next = command.map(str::to_owned);
        output.out
    }

    /// Runs the named steps until one begins with `stop`. Returns the first words of those that
    /// were run.
    fn follow_until(&mut self, stop: &str) -> Vec<String> {
        let mut steps = Vec::new();
        loop {
            let next = self.next.clone().unwrap_or_else(|| panic!("no step after {steps:?}"));
            if next.starts_with(stop) {
                self.check_status();
                return steps;
            }
            assert!(steps.len() < 70, "the steps go round in a circle: {steps:?}");
            let page = self.page();
            let fill_in = |word| match word {
                "LEVEL" => self.level,
                "FILE.pdf" => &page,
                word => word,
            };
            let args: Vec<&str> = next.split(' ').map(fill_in).collect();
            self.run(&args);
            // `answer` alone only prints the next question.
            if args != ["answer"] {
                steps.push(args[..if args[0] == "review" { 2 } else { 1 }].join(" "));
            }
        }
    }

    /// Checks that `muster status` names the step that the window offers.
    #[expect(clippy::wildcard_enum_match_arm, reason = "these people meet no other step")]
    fn check_status(&self) {
        let step = self.device.next_step();
        let expected = match step {
            NextStep::AddPeople | NextStep::Invite(_) => "`muster invite ",
            NextStep::Ask(_) | NextStep::Remind(_) | NextStep::Tell => "`muster ask",
            NextStep::Answer | NextStep::Interview(_) => "`muster answer",
            NextStep::Send => "`muster send`",
            NextStep::EmailAnswers => "`muster export ",
            NextStep::AcceptLate { .. } => "`muster resolve ",
            NextStep::WaitForAnswers { .. } => "nothing. Waiting for ",
            NextStep::WaitForOthers(_) => "nothing. ",
            NextStep::EndCollecting { .. } => "`muster review end`",
            NextStep::Discuss(_) | NextStep::Rate { .. } => "`muster discuss`",
            // The result is read before it is signed or shared.
            NextStep::Finish | NextStep::Share | NextStep::ViewResult => "`muster result`",
            NextStep::GiveOwners => "`muster action add ",
            NextStep::StartNextReview => "`muster review open`",
            _ => panic!("{step:?}"),
        };
        let status = self.device.run(&["--offline", "status"]).err;
        assert!(status.contains(&format!("Next: {expected}")), "{step:?}: {status}");
    }

    /// Returns the path of the board summary. It is Markdown, so that tests can read it.
    fn page(&self) -> String {
        self.device.dir.with_extension("md").to_str().unwrap().to_owned()
    }
}

fn without_answers(mut steps: Vec<String>) -> Vec<String> {
    steps.retain(|it| it != "answer");
    steps
}

#[test]
fn a_person_alone_gets_from_the_first_command_to_a_page_that_names_the_tier() {
    let temp_dir = tempfile::tempdir().unwrap();
    let mut ana = User::new(&temp_dir, "ana", "3");
    ana.run(&["init", "Harbour", "--me", "Ana", "--short"]);
    assert_eq!(ana.follow_until("result"), ["answer"; 16]);
    assert_eq!(ana.follow_until("review edit"), ["result", "report"]);
    assert!(fs::read_to_string(ana.page()).unwrap().contains("Estimate: "));
    let refused = ana.device.run(&["review", "finish", "--yes"]);
    assert!(refused.err.contains("shared, not signed"), "{refused:?}");

    // The estimate grows into the first review.
    let estimate = ana.device.review().id;
    fs::remove_file(ana.page()).unwrap();
    ana.level = "2";
    assert_eq!(ana.follow_until("answer"), ["review edit"]);
    assert_eq!(without_answers(ana.follow_until("report")), ["result", "review finish"]);
    ana.run(&["report", &ana.page()]);
    assert_eq!(ana.next, None, "a person alone has nobody to tell");
    assert_eq!(ana.device.review().id, estimate);
    let page = fs::read_to_string(ana.page()).unwrap();
    assert!(page.contains("is rated Early-Stage.") && !page.contains("Estimate"), "{page}");
    assert!(!ana.device.run(&["result", "--json"]).err.contains("Next:"));
}

#[test]
fn a_leader_gets_from_invitations_to_slides_and_compares_the_next_review() {
    let temp_dir = tempfile::tempdir().unwrap();
    let mut ana = User::new(&temp_dir, "ana", "3");
    let mut ben = User::new(&temp_dir, "ben", "2");
    let path = |name: &str| temp_dir.path().join(name).to_str().unwrap().to_owned();
    fs::create_dir(path("shared")).unwrap();
    ana.run(&["init", "Harbour", "--me", "Ana"]);
    ana.follow_until("invite");
    ana.run(&["folder", "add", &path("shared")]);
    let ticket = ana.run(&["invite", "Ben", "--out=-", "--dimensions", "staffing"]);
    ben.run(&["join", ticket.trim(), "--me", "Ben", "--folder", &path("shared")]);
    assert_eq!(without_answers(ana.follow_until("status")), ["send"]);
    assert_eq!(ben.follow_until("status"), [&["answer"; 9][..], &["send"]].concat());

    ana.run(&["member", "add", "Gus", "--dimensions", "leadership"]);
    assert_eq!(ana.follow_until("import"), ["ask"]);
    ana.run(&["answer", "L1", "--for", "Gus"]);
    ana.level = "1";
    assert_eq!(ana.follow_until("review end"), ["answer"; 9]);
    let steps = ana.follow_until("result");
    assert_eq!(steps[..3], ["review end", "discuss", "agree"]);
    assert_eq!(ana.follow_until("action add"), ["result"]);
    for finding in 1..=ana.device.json(&["finding", "list"])["findings"].as_array().unwrap().len() {
        ana.run(&["action", "add", "Fix it", "--finding", &finding.to_string(), "--owner", "Ben"]);
    }
    ana.run(&["status"]);
    assert_eq!(ana.follow_until("report"), ["result", "review finish", "ask", "result"]);
    ana.run(&["report", &path("slides.pptx")]);
    assert_eq!(
        ben.device.json(&["result"])["fingerprint"],
        ana.device.json(&["result"])["fingerprint"]
    );

    ana.run(&["review", "open"]);
    assert_eq!(ana.follow_until("import"), ["ask"]);
    ben.run(&["status"]);
    assert_eq!(without_answers(ben.follow_until("status")), ["send"]);
    ana.run(&["review", "end"]);
    ana.run(&["result", "--explain"]);
}

#[test]
fn a_distributed_team_needs_nothing_but_its_folder_for_the_second_review() {
    let temp_dir = tempfile::tempdir().unwrap();
    let shared = temp_dir.path().join("shared");
    fs::create_dir(&shared).unwrap();
    let shared = shared.to_str().unwrap();
    let mut ana = User::new(&temp_dir, "ana", "3");
    let mut others =
        ["Ben", "Cem", "Dana", "Eli", "Fay"].map(|it| (it, User::new(&temp_dir, it, "3")));
    ana.run(&["init", "Harbour", "--me", "Ana"]);
    ana.follow_until("invite");
    ana.run(&["folder", "add", shared]);
    for (name, user) in &mut others {
        let ticket = ana.run(&["invite", name, "--out=-", "--dimensions", "staffing"]);
        user.run(&["join", ticket.trim(), "--me", name, "--folder", shared]);
    }
    for _review in 0..2 {
        ana.follow_until("status");
        for (_, user) in &mut others {
            user.run(&["status"]);
            assert_eq!(without_answers(user.follow_until("status")), ["send"]);
        }
        let steps = ana.follow_until("report");
        assert_eq!(steps, ["status", "review end", "result", "review finish", "ask", "result"]);
        let signed = ana.device.json(&["result"])["fingerprint"].clone();
        assert!(signed.is_string());
        assert!(
            others.iter().all(|(_, user)| user.device.json(&["result"])["fingerprint"] == signed)
        );
        ana.run(&["review", "open"]);
    }
}

#[test]
fn late_answers_come_before_finishing_whatever_was_run_last() {
    let Team { ana, ben, .. } = &Team::new(&[]);
    ana.ok(&["--offline", "review", "end", "--yes"]);
    ben.ok(&["--offline", "answer", "L1", "2"]);
    ben.ok(&["--offline", "send", "--yes"]);
    ana.sync_with(ben);
    for command in ["status", "result", "discuss"] {
        let output = ana.run(&["--offline", command]);
        assert!(output.err.contains("Next: `muster resolve Ben`"), "{output:?}");
    }
}

#[test]
fn after_a_restore_the_next_step_is_the_question_that_was_next() {
    let temp_dir = tempfile::tempdir().unwrap();
    let path = |name: &str| temp_dir.path().join(name).to_str().unwrap().to_owned();
    let mut old = User::new(&temp_dir, "old", "3");
    let mut new = User::new(&temp_dir, "new", "3");
    old.run(&["init", "Harbour", "--me", "Ana", "--short"]);
    old.device.ok(&["org", "recovery-code", &path("code")]);
    fs::create_dir(path("backup")).unwrap();
    old.follow_until("answer");
    old.run(&["folder", "add", "--backup", &path("backup")]);
    old.run(&["status"]);
    let answered = old.follow_until("answer S").len();
    assert!(answered > 0);

    new.run(&["restore", &path("backup"), "--me", "Ana", "--code", &path("code")]);
    new.follow_until("answer ");
    assert_eq!(new.next, old.next);
    assert_eq!(new.follow_until("result").len(), 16 - answered);
}

#[test]
fn the_first_review_needs_neither_a_title_nor_an_assessment() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.ok(&["init", "Harbour", "--me", "Ana"]);
    let first = ana.json(&["status"])["review"].take();
    assert_eq!(first["secrecy"], json!("blind"));
    assert_eq!(ana.json(&["status"])["people"][0]["assigned"], json!(46));
    let second = ana.json(&["review", "open"]);
    assert!(second["title"].as_str().unwrap().contains(" Q"), "the half-year is taken: {second}");
}
