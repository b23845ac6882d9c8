//! Asking owners for the status of their actions between two reviews, and tables with states from
//! other tools.

use std::{fs, sync::Arc};

use muster_core::text::i18n::Locale;
use muster_intake::{
    ask::AskTarget,
    status::request::{self, AskStatus},
};
use muster_model::{
    content::action::{ActionAssignee, ActionEntry},
    plan::ChangeActions,
};
use muster_system::{local_time::today, output_files::Overwrite};
use serde_json::Value;
use tempfile::TempDir;

use crate::{intake::asking::request_book, support::devices::Device};

/// Returns Ana's device after a review. The guest Ben owns the actions `titles`, which were due
/// in 2020.
fn plan_with(titles: &[&str]) -> (TempDir, Device) {
    let folder = TempDir::new().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.ok(&["review", "open", "First"]);
    ana.ok(&["member", "add", "Ben", "--dimensions", "leadership"]);
    ana.ok(&["answer", "L1", "2"]);
    ana.ok(&["review", "finish", "--yes"]);
    for title in titles {
        ana.ok(&["action", "add", title, "--owner", "Ben", "--due", "2020-03-31"]);
    }
    (folder, ana)
}

/// Asks Ben, and returns the text of the mail.
pub(crate) fn ask(ana: &Device, language: Locale) -> String {
    let workspace = Arc::clone(&ana.snapshot().workspace);
    let review = ana.review();
    let mut owners = request::owners_to_ask(&workspace, &review, &request_book(ana), today());
    owners.retain(|it| it.owner == ActionAssignee::Member(ana.member("Ben")));
    "ben@example.com".clone_into(&mut owners[0].address);
    let outbox = TempDir::new().unwrap();
    let target = AskTarget::Mails(outbox.path().to_owned());
    let case = AskStatus {
        workspace,
        review: review.id,
        owners,
        target,
        overwrite: Overwrite::Never,
        language,
    };
    ana.run_case(&case).unwrap().facts.files.remove(0).mail.unwrap().text.body
}

pub(crate) fn mark_as_sent(ana: &Device) {
    for sent in request::last_written(&request_book(ana)) {
        ana.commit(&request::mark_as_sent(&ana.snapshot().workspace, sent, today()).unwrap());
    }
}

fn write_file(ana: &Device, name: &str, text: &str) -> String {
    let path = ana.dir.with_file_name(name);
    fs::write(&path, text).unwrap();
    path.to_str().unwrap().to_owned()
}

/// Writes an HTML reply of a `day` in April 2020 that quotes `request`. Returns its path.
fn write_reply(ana: &Device, sender: &str, day: u8, words: &str, request: &str) -> String {
    let [words, request] = [words, request].map(|it| it.replace('\n', "<br>"));
    let mail = format!(
        "From: {sender}@example.com\nDate: {day} Apr 2020 11:00:00 +0000\nContent-Type: text/html; charset=utf-8\n\n\
         <div>{words}</div><blockquote>{request}</blockquote>"
    );
    write_file(ana, &format!("{sender}{day}.eml"), &mail)
}

/// Returns title, status and due date of each action.
fn states(ana: &Device) -> Vec<String> {
    let list = ana.json(&["action", "list", "--all"]);
    let describe = |it: &Value| {
        ["title", "status", "due"].map(|key| it[key].as_str().unwrap_or("-")).join(" ")
    };
    let mut all: Vec<String> = list["actions"].as_array().unwrap().iter().map(describe).collect();
    all.sort();
    all
}

#[test]
fn an_owner_counts_as_asked_once_the_mail_is_sent_and_their_reply_records_nothing() {
    let (_folder, ana) = plan_with(&["Alarm", "Badge", "Camera"]);
    ana.add_offered_routine("Restore");
    let owner = ActionEntry::Owner(Some(ActionAssignee::Member(ana.member("Ben"))));
    let entries = [owner, ActionEntry::Due("2020-04-01".parse().ok())]
        .map(|it| (ana.action("Restore").id, it))
        .into();
    ana.commit(&ChangeActions { assessment: ana.review().assessment, review: None, entries });
    let request = ask(&ana, Locale::German);
    let plan = || ana.json(&["finding", "list"]).clone();
    assert!(plan()["other_actions"][0]["asked"].is_null());
    mark_as_sent(&ana);
    assert!(plan()["other_actions"][0]["asked"].is_string());

    assert!(request.contains("formlos") && request.contains("das Ergebnis"), "{request}");
    assert!(!request.contains(&request_book(&ana).status_requests[0].sent.code()), "{request}");
    ana.ok(&["review", "open", "Second"]);
    let before = states(&ana);
    let mail = write_reply(&ana, "ben", 12, "1: erledigt\nL1: 4", &request);
    let text = write_file(&ana, "reply.txt", &format!("L1: 4\n\n{request}"));
    for file in [mail, text] {
        let refusal = ana.run(&["import", &file]).err;
        assert_eq!(refusal.matches("doesn't read status replies").count(), 1, "{refusal}");
    }
    assert_eq!(states(&ana), before);
    assert!(ana.review().lanes.values().all(|it| it.answers.is_empty()));
}

#[test]
fn the_next_request_for_answers_names_overdue_actions_which_are_no_answers() {
    let (_folder, ana) = plan_with(&["L2: 3 board meetings", "Badge"]);
    ana.ok(&["action", "edit", "Badge", "--status", "done"]);
    ana.ok(&["review", "open", "Second"]);
    let written = ana.json(&["ask", "Ben", "--address", "ben@example.com"]);
    let request = written["files"][0]["text"].as_str().unwrap();
    assert!(
        request.contains("“L2: 3 board meetings”") && !request.contains("“Badge”"),
        "{request}"
    );
    let output = ana.ok(&["import", &write_reply(&ana, "ben", 12, "L1 4", request)]);
    assert!(output.contains("1 answer from Ben") && !output.contains("meetings"), "{output}");
    assert!(ask(&ana, Locale::English).contains("1. L2: 3 board meetings (was due"));
}

#[test]
fn tables_from_jira_and_planner_update_only_what_they_state_clearly() {
    let (_folder, ana) = plan_with(&["Alarm", "Badge", "Camera", "Door"]);
    let import = |text: &str| {
        let file = ana.read_actions(text);
        ana.import_actions(&file);
        format!("{:?}", file.view())
    };
    let output = import(
        "Summary,Issue key,Issue id,Issue Type,Status,Resolution,Assignee,Resolved,Due date,Labels,Labels\n\
         Alarm,SEC-1,1,Task,Done,Done,b.adler,03/Apr/20 4:30 PM,,,\n\
         Badge,SEC-2,2,Task,Done,Won't Do,,03/Apr/20 4:31 PM,,,\n\
         Camera,SEC-3,3,Task,In Progress,,,,05/Jun/20 12:00 AM,,\n\
         Door,SEC-4,4,Task,Done,Done,,,,,\nDoor,SEC-5,5,Task,To Do,,,,,,\n",
    );
    assert!(output.contains("Door: not updated"), "{output}");
    let mut expected = [
        "Alarm done 2020-03-31",
        "Badge dropped 2020-03-31",
        "Camera in-progress 2020-06-05",
        "Door open 2020-03-31",
    ];
    assert_eq!(states(&ana), expected);
    let alarm = ana.action("Alarm");
    assert_eq!(alarm.status.closed_on(), "2020-04-03".parse().ok());
    assert_eq!(alarm.owner, Some(ActionAssignee::Named("b.adler".to_owned())));
    assert!(ana.action("Badge").owner.is_some(), "an empty cell removes nothing");

    import(
        "Task ID,Task Name,Bucket Name,Progress,Assigned To,Due Date,Late,Completed Date\n\
         a,Alarm,Site,In progress,Ben,,false,\nb,Door,Site,Completed,Ben,03/04/2020,false,04/20/2020\n",
    );
    assert!(ana.action("Door").description.contains("03/04/2020"));
    import("Zusammenfassung;Vorgangsschlüssel\nCamera;SEC-3\n");
    expected[3] = "Door done 2020-03-31";
    assert_eq!(states(&ana), expected);
}

#[test]
fn a_ticket_named_after_a_finding_updates_its_only_action() {
    let (_folder, ana) = plan_with(&[]);
    ana.ok(&["action", "add", "--finding", "1", "Name a deputy"]);
    ana.import_actions(&ana.read_actions("Summary,Status\nAccountability for security,Done\n"));
    assert_eq!(states(&ana), ["Name a deputy done -"]);
}
