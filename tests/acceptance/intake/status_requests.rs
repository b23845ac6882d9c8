//! Asking owners for the status of their actions between two reviews, and tables with states from other tools.

use std::{fs, path::PathBuf, sync::Arc};

use muster_core::text::i18n::Locale;
use muster_intake::{
    ask::AskTarget,
    response::{IntakeContext, ReceivedResponse, read_files, record::RecordReplies, waiting},
    status::{
        StatusChoice,
        preview::StatusPreview,
        request::{self, AskStatus},
    },
};
use muster_model::{
    content::action::{ActionAssignee, ActionEntry},
    plan::ChangeActions,
    snapshot::GuestHistory,
};
use muster_sync::node::clock;
use muster_system::{local_time::today, output_files::Overwrite};
use serde_json::Value;
use tempfile::TempDir;

use crate::{intake::asking::request_book, support::devices::Device};

/// Returns Ana's device after a review. The guest Ben owns the actions `titles`, which were due in 2020.
fn plan_with(titles: &[&str]) -> (TempDir, Device) {
    let folder = TempDir::new().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.ok(&["review", "open", "First"]);
    ana.ok(&["member", "add", "Ben"]);
    ana.ok(&["answer", "L1", "2"]);
    ana.ok(&["review", "finish", "--yes"]);
    for title in titles {
        ana.ok(&["action", "add", title, "--owner", "Ben", "--due", "2020-03-31"]);
    }
    (folder, ana)
}

/// Asks Ben, and returns the text of the mail.
pub(crate) fn ask(ana: &Device, language: Locale) -> String {
    let (workspace, review) = (Arc::clone(&ana.snapshot().workspace), ana.review());
    let mut owners = request::owners_to_ask(&workspace, &review, &request_book(ana), today());
    owners.retain(|it| it.owner == ActionAssignee::Member(ana.member("Ben")));
    "ben@example.com".clone_into(&mut owners[0].address);
    let drafts = TempDir::new().unwrap();
    let target = AskTarget::Mails(drafts.path().to_owned());
    let case = AskStatus {
        workspace,
        review: review.id,
        owners,
        target,
        overwrite: Overwrite::Never,
        language,
    };
    ana.run_case(&case).unwrap().facts.files.remove(0).draft.unwrap().text.body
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

pub(crate) fn read(ana: &Device, files: &[&str]) -> Vec<ReceivedResponse> {
    let context = IntakeContext {
        workspace: &ana.snapshot().workspace,
        requests: &request_book(ana),
        review: ana.review().id,
        is_review_chosen: false,
        today: today(),
        now: clock::now(),
    };
    read_files(context, &files.iter().map(PathBuf::from).collect::<Vec<_>>()).responses
}

/// Records the clear lines of `replies`. Returns what the user saw before.
pub(crate) fn record(ana: &Device, replies: &[ReceivedResponse]) -> StatusPreview {
    let case =
        RecordReplies::new(&ana.snapshot().workspace, &GuestHistory::new(), replies, today());
    ana.run_case(&case).unwrap();
    case.status
}

fn notes(case: &StatusPreview) -> String {
    case.replies.iter().flat_map(|it| &it.rows).map(|it| it.note.as_str()).collect()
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
fn an_owner_counts_as_asked_once_the_mail_is_sent_and_replies_in_german() {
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

    let words = "1: erledigt\n2: 15.5.\n3: fast fertig\n4: erledigt, 6,5 Stunden\n\nRuf mich an.";
    let file = write_reply(&ana, "ben", 12, words, &request);
    let shown = record(&ana, &read(&ana, &[&file]));
    assert_eq!((shown.count_taken(), shown.count_waiting()), (3, 1));
    assert_eq!(shown.replies[0].response.context.remarks, ["Ruf mich an."]);
    assert_eq!(
        states(&ana),
        ["Alarm done 2020-03-31", "Badge open 2020-05-15", "Camera open 2020-03-31"]
    );
    assert_eq!(plan()["routines"][0]["history"][0]["figure"]["value"], "6.5 hours");
    assert_eq!(notes(&record(&ana, &read(&ana, &[&file]))).matches("Already recorded").count(), 3);
    let waiting = || waiting::about_actions(&ana.snapshot().workspace, &ana.review());
    let mut open = waiting().remove(0);
    open.context.status.as_mut().unwrap().lines[0].choice =
        shown.replies[0].rows[2].parse("2020-06-01").map(StatusChoice::Take);
    record(&ana, &[open]);
    assert_eq!(waiting(), []);
    assert_eq!(states(&ana)[2], "Camera open 2020-06-01");
}

#[test]
fn a_reply_about_actions_that_changed_meanwhile_changes_nothing_unasked() {
    let (_folder, ana) = plan_with(&["Alarm", "Badge", "Camera", "Door", "Exit"]);
    let request = ask(&ana, Locale::English);
    ana.ok(&["action", "edit", "Alarm", "--status", "dropped"]);
    ana.ok(&["action", "edit", "Badge", "--title", "Badges for all sites"]);
    ana.ok(&["action", "edit", "Camera", "--due", "2020-09-01"]);
    ana.ok(&["action", "edit", "Door", "--owner", "Ida"]);
    ana.ok(&["action", "delete", "Exit"]);
    // A later request numbers its lines differently.
    ask(&ana, Locale::English);
    let before = states(&ana);
    let file = write_reply(&ana, "ben", 12, "", &request.replace("):", "): done"));
    let shown = record(&ana, &read(&ana, &[&file]));
    for reason in [
        "as dropped",
        "to “Badges for all sites”",
        "Moved to 1 September",
        "owner has changed",
        "Deleted",
    ] {
        assert!(notes(&shown).contains(reason), "{reason}: {}", notes(&shown));
    }
    assert!(shown.count_waiting() > 0);
    assert_eq!(states(&ana), before);
}

#[test]
fn an_older_reply_and_one_from_another_address_need_a_decision() {
    let (_folder, ana) = plan_with(&["Alarm"]);
    let request = ask(&ana, Locale::English);
    let older = write_reply(&ana, "ben", 10, "done", &request);
    let newer = write_reply(&ana, "ben", 12, "on track", &request);
    assert!(notes(&record(&ana, &read(&ana, &[&newer, &older]))).contains("Another reply differs"));
    assert!(notes(&record(&ana, &read(&ana, &[&older]))).contains("The recorded reply of"));
    let other = write_reply(&ana, "eve", 14, "done", &request);
    let mut doubted = read(&ana, &[&other]);
    assert!(
        record(&ana, &doubted).replies[0]
            .doubt
            .as_ref()
            .unwrap()
            .contains("asked at another address")
    );
    assert!(ana.run(&["import", &other]).err.contains("open it in the window"));
    assert_eq!(states(&ana), ["Alarm open 2020-03-31"]);
    doubted[0].context.status.as_mut().unwrap().doubt = None;
    record(&ana, &doubted);
    assert_eq!(states(&ana), ["Alarm done 2020-03-31"]);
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
    assert_eq!(alarm.owner, Some(ActionAssignee::Member(ana.member("Ben"))));

    let output = import(
        "Task ID,Task Name,Bucket Name,Progress,Assigned To,Due Date,Late,Completed Date\n\
         a,Alarm,Site,In progress,Ben,,false,\nb,Door,Site,Completed,Ben,03/04/2020,false,04/20/2020\n",
    );
    assert!(output.contains("“03/04/2020” isn’t clear"), "{output}");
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

#[test]
fn an_undelivered_request_no_longer_counts_as_asked() {
    let (_folder, ana) = plan_with(&["Alarm"]);
    let request = ask(&ana, Locale::English);
    mark_as_sent(&ana);
    let code = request.split_whitespace().last().unwrap();
    let mail = format!("From: postmaster@example.com\nSubject: Undeliverable: [{code}]\n\ndone\n");
    record(&ana, &read(&ana, &[&write_file(&ana, "returned.eml", &mail)]));
    let action = &ana.json(&["finding", "list"])["other_actions"][0];
    assert_eq!(action["title"], "Alarm");
    assert!(action["asked"].is_null() && action["heard"].is_null(), "{action}");
}

#[test]
fn a_date_outside_the_lines_keeps_an_unanswered_action_open() {
    let (_folder, ana) = plan_with(&["Alarm", "Badge"]);
    let request = ask(&ana, Locale::English);
    for (rest, open) in
        [("2 TBC", 1), ("Badges: end of March", 1), ("Ben\nThis email may be private", 0)]
    {
        let reply = write_reply(&ana, "ben", 6, &format!("1 done\n{rest}"), &request);
        let preview = StatusPreview::new(&ana.snapshot().workspace, &read(&ana, &[&reply]));
        assert_eq!((preview.count_taken(), preview.count_waiting()), (1, open), "{rest}");
    }
}
