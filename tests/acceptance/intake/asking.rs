//! Asking is a conversation: a form for all, true states, and three texts.

use std::{collections::BTreeMap, fs, sync::Arc};

use muster_core::{
    collect::contact::{ContactState, ContactStatus},
    text::i18n::Locale,
};
use muster_intake::ask::{Ask, AskPurpose, AskTarget};
use muster_sync::{
    format::request_book::{AskedMember, ContactEntry, RequestBook, RequestSettings},
    node::clock,
};
use muster_system::output_files::Overwrite;

use crate::{
    intake::replies::{code_of, review_with_guests},
    result::reports::archive_files,
    support::{
        devices::{Device, Team},
        in_process::only_workspace,
    },
};

const LINK: &str = "https://forms.example.com/r/7";

pub(crate) fn request_book(device: &Device) -> Arc<RequestBook> {
    device
        .with_node(async |node| node.request_book(only_workspace(node).workspace.id).await.unwrap())
}

fn status(device: &Device, name: &str) -> ContactStatus {
    ContactStatus::new(&request_book(device).contacts, device.review().id, device.member(name))
}

/// Returns the states of Ben and Jana.
fn states(device: &Device) -> [ContactState; 2] {
    ["Ben", "Jana"].map(|it| status(device, it).state)
}

fn note(device: &Device, name: &str, entry: Option<ContactEntry>) {
    let review = device.review().id;
    let change = AskedMember::noting(device.member(name), entry.unwrap());
    device.with_node(async |node| {
        let workspace = only_workspace(node).workspace.id;
        node.record_requests(workspace, review, vec![change], RequestSettings::default())
            .await
            .unwrap();
    });
}

fn mark_as_sent(device: &Device, name: &str) {
    note(device, name, status(device, name).mark_as_sent(clock::now()));
}

/// Asks `name` by email, whatever their way was, and returns the text.
pub(crate) fn ask_by_email(device: &Device, name: &str, opening: Option<&str>) -> String {
    let case = Ask { opening: opening.map(str::to_owned), ..emails_to(device, &[name]) };
    device.run_case(&case).unwrap().facts.files.remove(0).mail.unwrap().text.body
}

fn emails_to(device: &Device, names: &[&str]) -> Ask {
    let synced = device.snapshot();
    let review = device.review();
    Ask {
        workspace: Arc::clone(&synced.workspace),
        framework: Arc::clone(synced.workspace.framework_of(&review).unwrap()),
        review,
        members: names.iter().map(|it| (device.member(it), None)).collect(),
        opening: None,
        book: request_book(device),
        purpose: AskPurpose::AnswersByMail,
        tracks_opening: false,
        target: AskTarget::Mails(device.dir.with_extension("drafts")),
        overwrite: Overwrite::Never,
        language: Locale::English,
        now: clock::now(),
    }
}

#[test]
fn more_requests_list_the_findings_no_more_often() {
    let (folder, ana) = crate::support::devices::start_review("five-dimensions");
    let names = ["Ida Berg", "Omar Said", "Li Na"];
    for name in names {
        ana.ok(&["member", "add", name, "--area", "it"]);
    }
    ana.ok(&["ask", "--out", folder.path().join("first").to_str().unwrap()]);
    let lists = |names: &[&str]| {
        let target = AskTarget::Mails(folder.path().join(names.len().to_string()));
        let case = Ask { target, ..emails_to(&ana, names) };
        let write = || case.write_files(Arc::clone(&case.book), &BTreeMap::new()).unwrap();
        let (written, work) = muster_base::work::measure(write);
        assert_eq!(written.files.iter().filter(|it| it.mail.is_some()).count(), names.len());
        work.finding_lists
    };
    assert_eq!(lists(&names), lists(&names[..1]));
}

fn import(device: &Device, mail: &str) {
    let path = device.dir.with_extension("eml");
    fs::write(&path, format!("Date: 2 Mar 2026 12:00:00 +0000\n{mail}")).unwrap();
    let output = device.run(&["import", path.to_str().unwrap()]);
    assert_eq!(output.code, 0, "{output:?}");
}

pub(super) fn write_form(device: &Device, tool: &str, extension: &str) -> Vec<u8> {
    let path = device.dir.with_extension(extension);
    let output = device.ok(&["ask", "--form", tool, "--force", "--out", path.to_str().unwrap()]);
    assert!(output.contains("The form, not Muster, verifies"), "{output}");
    fs::read(path).unwrap()
}

/// Returns a delivery report about a mail to both guests.
fn delivery_report(action: &str) -> String {
    format!(
        "From: postmaster@example.com\nSubject: Returned\nContent-Type: multipart/report; report-type=delivery-status; boundary=b\n\n\
         --b\n\nNo such mailbox.\nTo: ben@example.com, jana@example.com\n--b\nContent-Type: message/delivery-status\n\n\
         Reporting-MTA: dns; example.com\n\nFinal-Recipient: rfc822;Ben@example.com\nAction: {action}\n--b--\n"
    )
}

#[test]
fn a_bounce_stops_reminders_until_the_address_is_corrected() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    mark_as_sent(&ana, "Ben");
    assert_eq!(states(&ana), [ContactState::Asked, ContactState::NotMarkedAsSent]);
    mark_as_sent(&ana, "Jana");
    let automatic = "From: jana@example.com\nSubject: Away\nAuto-Submitted: auto-replied\n";
    import(&ana, &delivery_report("delayed"));
    import(&ana, &format!("{automatic}Content-Type: message/disposition-notification\n\nRead"));
    assert_eq!(states(&ana), [ContactState::Asked, ContactState::Asked]);

    let absence = format!("{automatic}\nBack on Monday.");
    import(&ana, &delivery_report("failed"));
    import(&ana, &absence);
    assert_eq!(states(&ana), [ContactState::Bounced, ContactState::Away]);
    assert_eq!(status(&ana, "Jana").words, "Back on Monday.");
    let mails = ana.ok(&["ask", "--text"]);
    assert!(mails.contains("Subject: Reminder: ") && !mails.contains("Ben"), "{mails}");
    mark_as_sent(&ana, "Jana");

    let again = ana.ok(&["ask", "Ben", "--address", "adler@example.com", "--text"]);
    assert!(again.contains("I'd like your input"), "{again}");
    mark_as_sent(&ana, "Ben");
    import(&ana, &delivery_report("failed"));
    import(&ana, &absence);
    assert_eq!(
        states(&ana),
        [ContactState::Asked, ContactState::Reminded],
        "old mails change nothing"
    );
}

#[test]
fn a_reminder_waits_for_open_lines_and_thanks_for_what_has_arrived() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let code = code_of(&ana, "Jana Novak");
    import(&ana, &format!("From: jana@example.com\nSubject: {code}\n\nS1 3\nS2 2 or 3\n"));
    assert!(!ana.ok(&["ask"]).contains("Jana"));
    ana.ok(&["answer", "S2", "3", "--for", "Jana"]);
    let mail = ana.ok(&["ask", "Jana", "--text"]);
    assert!(mail.contains("Thank you for your answers so far"), "{mail}");
    assert!(mail.contains("\nS3 ") && !mail.contains("\nS2 "), "{mail}");
}

#[test]
fn facilitators_share_states_and_a_refusal_survives_a_concurrent_reminder() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "add", "Dora", "--dimensions", "staffing"]);
    note(ana, "Dora", ContactState::Asked.to_entry(clock::now(), ""));
    ben.sync_with(ana);
    let book =
        ben.with_node(async |node| node.request_book(only_workspace(node).workspace.id).await);
    assert!(!book.is_ok_and(|it| !it.contacts.is_empty()), "a respondent reads no states");
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    note(ana, "Dora", ContactState::Declined.to_entry(clock::now(), "Not my field"));
    ben.ok(&["ask", "Dora"]);
    mark_as_sent(ben, "Dora");
    ben.sync_with(ana);
    assert_eq!([ana, ben].map(|it| status(it, "Dora").state), [ContactState::Declined; 2]);
    assert_eq!(status(ben, "Dora").words, "Not my field");
    assert!(!ana.record().contains("Not my field"));
    note(ben, "Dora", status(ben, "Dora").take_back(clock::now()));
    assert_eq!(status(ben, "Dora").state, ContactState::Reminded);
}

#[test]
fn a_named_guest_is_asked_by_mail_while_the_form_has_no_link() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    write_form(&ana, "limesurvey", "txt");
    assert_eq!(ana.run(&["ask"]).code, 1);
    let mail = ana.ok(&["ask", "Ben", "--text"]);
    assert!(mail.contains("To: ben@example.com"), "{mail}");
}

#[test]
fn a_form_has_a_section_for_each_set_of_questions_and_one_mail_for_all() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    assert_eq!(ana.run(&["ask", "--link", LINK]).code, 1, "there is no form yet");
    let word = &archive_files(&write_form(&ana, "microsoft", "docx"))["word/document.xml"];
    assert!(word.contains(">3. [S1] ") && word.contains(">C. 3 = Defined: "), "{word}");
    let survey = String::from_utf8(write_form(&ana, "limesurvey", "txt")).unwrap();
    assert!(
        survey.contains("Q\tL\tS1\t1\t[S1] ") && survey.contains("Q\tL\tL1\tpart == 'P2'\t[L1] "),
        "{survey}"
    );
    for wrong in ["forms", "https://docs.example.com/forms/d/7/edit#responses"] {
        assert_eq!(ana.run(&["ask", "--link", wrong]).code, 1, "{wrong}");
    }
    let written = ana.json(&["ask", "--link", LINK]);
    let mail = fs::read_to_string(written["files"][0]["file"].as_str().unwrap()).unwrap();
    assert!(
        mail.contains("Bcc: <jana@example.com>, <ben@example.com>") && !mail.contains("To:"),
        "{mail}"
    );
    let reminder = ana.ok(&["ask", "--remind", "--text"]);
    for part in ["Reminder: ", LINK, "): Jana Novak", "stored in LimeSurvey"] {
        assert_eq!(reminder.matches(part).count(), 1, "{part}: {reminder}");
    }
    assert!(ask_by_email(&ana, "Jana", None).contains("\nS1 "));
}

#[test]
fn those_who_answered_hear_the_final_result_once_also_with_muster() {
    let team = Team::new(&["--open"]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["answer", "S1", "2", "--note", "zebra"]);
    ben.sync_with(ana);
    assert_eq!(ana.run(&["ask", "--thanks"]).code, 1);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["action", "add", "Oil the gate"]);
    let mail = ana.ok(&["ask", "--thanks", "--text"]);
    assert!(
        mail.contains("Ben.eml") && mail.contains("- Oil the gate") && !mail.contains("zebra"),
        "{mail}"
    );
    mark_as_sent(ana, "Ben");
    assert_eq!(status(ana, "Ben").state, ContactState::Thanked);
    assert!(ana.ok(&["ask", "--thanks"]).contains("no one to write to"));
}

#[test]
fn owners_are_told_all_their_actions_and_dates_and_again_after_getting_more() {
    let team = Team::new(&["--open"]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "add", "Jana Novak <jana@example.com>", "--area", "it"]);
    ben.ok(&["answer", "S1", "2"]);
    ben.sync_with(ana);
    ana.ok(&["review", "finish", "--yes"]);
    let add = |title: &str, owner| {
        ana.ok(&["action", "add", title, "--owner", owner, "--due", "2099-03-31"]);
    };
    let titles: Vec<String> = (1..=7).map(|it| format!("Oil gate {it}")).collect();
    for title in &titles {
        add(title, "Jana");
    }
    add("Patch the firewall", "Acme");
    let told = ana.run(&["ask", "--thanks", "--text"]);
    let mail = &told.out;
    // Jana didn't answer, and Ben owns nothing.
    assert!(mail.contains("To: jana@example.com") && mail.contains("Ben.eml"), "{mail}");
    assert!(mail.contains("\nJana Novak\n- Oil gate"), "{mail}");
    for title in &titles {
        assert!(mail.contains(&format!("- {title} (due on 31 March 2099)")), "{mail}");
    }
    assert!(!mail.contains("Acme.eml") && told.err.contains("yourself: Acme"), "{}", told.err);
    assert!(ana.ok(&["ask", "--thanks"]).contains("no one to write to"));

    ana.ok(&["action", "edit", "Oil gate 1", "--due", "2099-04-30"]);
    assert!(ana.ok(&["ask", "--thanks"]).contains("no one to write to"));
    ana.ok(&["action", "edit", "Oil gate 1", "--owner", "Ben"]);
    let mail = ana.ok(&["ask", "--thanks"]);
    assert!(mail.contains("Ben.eml") && !mail.contains("Jana"), "{mail}");
    assert!(ana.ok(&["ask", "--thanks"]).contains("no one to write to"));
}

/// Returns the references that stand between `before` and `after` in `text`.
fn references_in<'a>(text: &str, all: &[&'a str], before: &str, after: &str) -> Vec<&'a str> {
    all.iter().copied().filter(|it| text.contains(&format!("{before}{it}{after}"))).collect()
}

#[test]
fn people_get_their_share_by_email_sheet_and_form_in_one_named_section() {
    for pack in ["five-dimensions", "nist-csf-2.0"] {
        let folder = tempfile::tempdir().unwrap();
        let ana = Device::new(folder.path().join("ana"));
        ana.ok(&["init", "Harbour", "--me", "Ana", "--framework", pack]);
        let names = ["Ida", "Omar", "Sue", "Tom"];
        for (name, area) in names.into_iter().zip(["management", "it", "hr", "other"]) {
            ana.ok(&["member", "add", name, "--area", area]);
        }
        let synced = ana.snapshot();
        let review = ana.review();
        let framework = synced.workspace.framework_of(&review).unwrap();
        let all: Vec<&str> = framework.questions().iter().map(|it| it.reference.as_str()).collect();
        let mails = ana.json(&["ask"]);
        ana.ok(&["ask", "--sheets", folder.path().to_str().unwrap()]);
        let script = String::from_utf8(write_form(&ana, "google", "txt")).unwrap();
        let word = &archive_files(&write_form(&ana, "microsoft", "docx"))["word/document.xml"];
        let request = ana.ok(&["ask", "--link", LINK, "--text"]);
        let book = request_book(&ana);
        let texts = mails["files"].as_array().unwrap().iter().filter_map(|it| it["text"].as_str());
        let texts: Vec<&str> = texts.collect();
        for (index, name) in names.into_iter().enumerate() {
            let share = review.questions_of(framework, ana.member(name));
            let mut expected = all.clone();
            expected.retain(|reference| share.iter().any(|it| it.reference == *reference));
            assert!((1..all.len()).contains(&share.len()), "{pack}: {name}");
            if !texts[index].contains("attached Excel sheet") {
                assert_eq!(references_in(texts[index], &all, "\n", " "), expected);
            }
            let sheet =
                archive_files(&fs::read(folder.path().join(format!("{name}.xlsx"))).unwrap());
            assert_eq!(references_in(&sheet["xl/sharedStrings.xml"], &all, ">", "<"), expected);
            if let Some(note) = framework.level_note(share[0]) {
                for text in [&sheet["xl/sharedStrings.xml"], word, &script] {
                    assert!(text.contains(note), "{text}");
                }
            }
            let line = request.lines().find(|it| it.starts_with("- ") && it.contains(name));
            let title = ["Management", "IT", "HR", "Other"][index];
            let parts = &book.form(review.id).unwrap().parts;
            assert!(parts.is_sorted_by_key(|it| it.questions.len()), "{parts:?}");
            let section = parts.iter().find(|it| it.title == title).unwrap();
            assert!(line.unwrap().starts_with(&format!("- {} (", section.title)), "{request}");
            assert!(section.questions.iter().eq(share.iter().map(|it| &it.id)));
            let end = format!("({})", section.title);
            let fields = word.split(['<', '>']).filter(|it| it.ends_with(&end));
            assert_eq!(references_in(&fields.collect::<String>(), &all, "[", "]"), expected);
            assert_eq!(references_in(&script, &expected, "[", "]"), expected);
        }
    }
}

#[test]
fn a_new_person_changes_no_other_section_and_gets_one_with_their_name() {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.ok(&["init", "Harbour", "--me", "Ana"]);
    let save = || {
        write_form(&ana, "microsoft", "docx");
        request_book(&ana).form(ana.review().id).unwrap().clone()
    };
    ana.ok(&["member", "add", "Ida, CFO", "Sue, Head of HR"]);
    let before = save();
    assert!(before.has_choice);
    ana.ok(&["member", "add", "Tom", "--area", "other"]);
    ana.ok(&["member", "add", "Omar Said", "--dimensions", "leadership,staffing"]);
    let after = save();
    assert!(before.parts.iter().all(|it| after.parts.contains(it)));
    let titles: Vec<_> = after.parts.iter().map(|it| it.title.as_str()).collect();
    assert_eq!(titles, ["Other", "HR", "Finance", "Omar Said"], "the shortest first");
    // Omar's section has all of Leadership, but also questions that Ida wouldn't be asked.
    ana.ok(&["member", "edit", "Ida", "--dimensions", "leadership"]);
    assert!(ana.run(&["ask", "--link", LINK]).err.contains("missing questions for Ida"));
}
