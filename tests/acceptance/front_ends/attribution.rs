//! Respondents are told who reads their answers, and no answer is shown as that of a person who
//! didn't give it.

use std::{fs, path::Path};

use muster_core::text::{
    i18n::{Locale, with_locale},
    promise,
};
use muster_model::control::op::Secrecy;
use muster_scoring::answer::judgement::{JudgementKey, JudgementValue};

use super::window::Window;
use crate::support::devices::Device;

/// Returns Ana's device, on which the first review is opened with the option `secrecy`.
fn start(folder: &Path, secrecy: &str) -> Device {
    let ana = Device::new(folder.join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.ok(&["review", "open", "First", secrecy, "--assign", "me=all"]);
    ana
}

fn write(folder: &Path, name: &str, text: &str) -> String {
    let path = folder.join(name);
    fs::write(&path, text).unwrap();
    path.to_str().unwrap().to_owned()
}

#[test]
fn every_way_of_answering_gives_the_same_promise() {
    for (option, secrecy) in [("--open", Secrecy::Open), ("--blind", Secrecy::Blind)] {
        for locale in [Locale::English, Locale::German] {
            let folder = tempfile::tempdir().unwrap();
            let ana = start(folder.path(), option);
            let promise = with_locale(locale, || promise::describe(secrecy));
            let spoken = with_locale(locale, promise::describe_interview);
            let check = |way: &str, text: &str| {
                let promise = if way.starts_with("interview") { &spoken } else { &promise };
                assert!(text.contains(promise), "{way}, {option}, {locale:?}: {text:.3000}");
            };
            let run =
                |args: &[&str]| ana.run_with_variables(&[("MUSTER_LANGUAGE", locale.code())], args);
            ana.ok(&["member", "add", "Dora", "--dimensions", "leadership"]);
            check("interview", &run(&["answer", "L1", "--for", "Dora"]).err);
            check("mail", run(&["ask", "Dora", "--text"]).out.split_once("\nL1 ").unwrap().0);
            let form = folder.path().join("form.gs");
            let sheet = folder.path().join("Dora.xlsx");
            run(&["ask", "Dora", "--form", "google", "--out", form.to_str().unwrap()]);
            check("form", &fs::read_to_string(form).unwrap());
            run(&["ask", "Dora", "--sheets", folder.path().to_str().unwrap()]);
            check(
                "sheet",
                &muster_formats::answers::sheet::read_titles(&fs::read(sheet).unwrap()).join(" "),
            );
            check("command line", &run(&["answer", "L1"]).err);

            let mut window = Window::open(&folder.path().join("ana"));
            window.set_language(locale);
            window.go("Answer");
            assert!(!window.describe().contains(&promise), "it is said once, when joining");
            window.press(if locale == Locale::German { "Wer sieht" } else { "Who sees" });
            check("window", &window.describe());
            window.set_language(Locale::English);
            window.go("Collect");
            window.press("More for Dora");
            window.press("Interview");
            window.press("Interview: Dora");
            window.set_language(locale);
            let shown = window.describe();
            check(
                "interview in the window",
                shown.split(" | ").find(|it| it.contains("Dora") && it.contains(&spoken)).unwrap(),
            );
            window.close();
        }
    }
}

#[test]
fn an_overruled_reply_says_who_changed_it() {
    let folder = tempfile::tempdir().unwrap();
    let ana = start(folder.path(), "--open");
    ana.ok(&["member", "add", "Dora", "--dimensions", "all"]);
    ana.ok(&["answer", "L1", "1"]);
    let reply = write(
        folder.path(),
        "reply.txt",
        "L1: 1\nS1: 2, two vacancies\nS3: 1 or 2\nS2: 2 or 3\nT5: 3\n",
    );
    let mut window = Window::open(&folder.path().join("ana"));
    window.go("Collect");
    window.drop_file(Path::new(&reply));
    window.press("Whose answers are in reply.txt?");
    window.press("Dora");
    window.press("Staffing levels: 3 Defined");
    for (question, level) in [
        ("Accountability for security", "5 Optimizing"),
        ("Backup and restore", "4 Managed"),
        ("Backup and restore", "3 Defined"),
        ("Specialist skills", "5 Optimizing"),
    ] {
        window.press(&format!("Answer: {question}"));
        window.press(level);
    }
    window.press("Record 5 answers");
    assert!(window.happens(|window| {
        window.workspace().current_review().unwrap().lanes.values().any(|it| it.answers.len() == 5)
    }));
    window.close();
    ana.ok(&["answer", "L1", "--evidence", &reply, "--for", "Dora"]);
    for (question, is_changed) in
        [("L1", true), ("S1", false), ("S3", true), ("S2", false), ("T5", false)]
    {
        let history = ana.ok(&["discuss", question]);
        let last = history.lines().rfind(|it| it.contains("Dora")).unwrap();
        assert_eq!(last.contains("changed by Ana"), is_changed, "{history}");
    }
    assert!(ana.ok(&["discuss"]).contains("changed by Ana"));
    assert!(ana.record().contains("changed by Ana"));
    let mut window = Window::open(&folder.path().join("ana"));
    window.go("Discuss");
    window.expect_texts(&["changed by Ana".to_owned()]);
}

#[test]
fn an_imported_review_is_shown_as_its_source_with_its_targets() {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment("five-dimensions", "Security");
    let table = write(folder.path(), "audit.csv", "Key,Score,Target\nL1,3,8\nL2,5,8\nL3,7,8\n");
    ana.ok(&["review", "import", &table, "--date", "2020-03-31", "--scale", "0-10"]);
    assert!(ana.timeline().contains("Ana imported answers from a table"));
    let source = "audit.csv (imported)";
    for command in ["answer L1", "discuss L1", "status", "export -"] {
        let text = ana.ok(&command.split(' ').collect::<Vec<_>>());
        assert!(text.contains(source), "{command}: {text}");
    }
    let mut window = Window::open(&folder.path().join("ana"));
    let stored =
        JudgementValue::Source { file: "audit.csv".into(), scale: Some(("0".into(), "10".into())) };
    let settings = &window.workspace().current_review().unwrap().settings;
    assert_eq!(settings.judged(&JudgementKey::Source), Some(&stored));
    for page in ["Answer", "Collect"] {
        window.go(page);
        window.expect_texts(&[source.to_owned()]);
    }
    window.go("Discuss");
    window.press("All questions");
    window.expect_texts(&[source.to_owned()]);
    window.go("Plan");
    window.press("More");
    window.press("Targets");
    assert_eq!(window.chosen("Target of Leadership"), "Set by question");
    assert_eq!(window.chosen("Target of Staffing"), "No target");
    window.close();

    ana.ok(&["review", "open"]);
    assert!(ana.json(&["answer", "L1"])["last_time"].is_null());
    assert_eq!(ana.json(&["answer", "--confirm"])["confirmed"], 0);
}

/// Returns the text of Sue's interview, at a question that was decided last time and that Dora and
/// Eli have answered.
fn second_interview(locale: Locale, unfold: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let ana = start(folder.path(), "--open");
    ana.ok(&["answer", "L2", "3"]);
    let answers =
        [("Dora", "2", "Not on every pier"), ("Eli", "3", ""), ("Sue", "3", "All 4 piers")];
    for (name, level, _) in answers {
        ana.ok(&["member", "add", name, "--dimensions", "leadership"]);
        ana.ok(&["answer", "L2", level, "--for", name]);
    }
    ana.ok(&["agree", "L2", "2", "--kind", "facilitator", "--reason", "The plan reaches IT only."]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "Second"]);
    for (name, level, note) in answers {
        ana.ok(&["answer", "L2", level, "--for", name, "--note", note]);
    }
    ana.ok(&["answer", "L1", "3", "--for", "Sue"]);
    let mut window = Window::open(&folder.path().join("ana"));
    window.go("Collect");
    for control in ["More for Sue", "Correct their answers", "Back"] {
        window.press(control);
    }
    window.set_language(locale);
    window.press(unfold);
    let shown = window.describe();
    window.close();
    assert!(shown.contains("Not on every pier") && !shown.contains("Dora"), "{shown}");
    shown
}

#[test]
fn an_interview_shows_last_times_decision_and_other_answers_without_names() {
    let shown = second_interview(Locale::English, "Show: What others said");
    for text in
        ["The plan reaches IT only.", "agreed earlier", "Only facilitators and owners read this"]
    {
        assert!(shown.contains(text), "{text}: {shown}");
    }
}

#[test]
fn an_interview_is_in_german_too() {
    assert!(
        second_interview(Locale::German, "Anzeigen: Was andere").contains("Letzte Vereinbarung")
    );
}
