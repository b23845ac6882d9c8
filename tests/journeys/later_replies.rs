//! Twelve people reply to their second request, each in their own way. Only what they said is
//! recorded.

use std::{collections::BTreeMap, fs, path::Path};

use muster_sync::node::workspace_folder;

use super::User;

/// A person with the further headers and the text of their reply, and the levels that can be read
/// from it. All are in IT, and gave level 3 to everything last time.
const REPLIES: [(&str, &str, &str, &str); 12] = [
    ("Abe", "", "No changes from my side.", ""),
    ("Bea", "", "Will look at this next week.\nSent from my iPhone", ""),
    ("Cal", "", "I moved to Sales, please ask my successor.", ""),
    ("Dot", "Auto-Submitted: auto-generated\n", "I am out of the office until 21 July.", ""),
    ("Eli", "X-Auto-Response-Suppress: All\n", "Back on Monday.", ""),
    ("Fay", "Auto-Submitted: auto-replied\n", "On leave.", ""),
    ("Gus", "", "I am travelling, with little access to email.", ""),
    ("Hal", "", "T5: 4\nT6: 2\n\nThe others on Friday.", "T5=4 T6=2"),
    ("Ida", "", "Same as last time except T5, which I would put at 1, and T6 is now 4.", ""),
    ("Jon", "", "Backup and restore is worse, call it a 1. The rest is as it was.", ""),
    ("Kim", "", "T5: 4, but T6 has slipped\nOtherwise unchanged.", "T5=4"),
    ("Lea", "", "Backup and restore - 2\nThat's all.", "T5=2"),
];

/// Writes a reply of each person into `folder`. `text` gives its further headers and its text.
fn write_replies(mara: &User, folder: &Path, text: impl Fn(usize) -> String) {
    let outbox = workspace_folder(&mara.data_dir(), mara.workspace().id).join("requests");
    for (index, (name, ..)) in REPLIES.iter().enumerate() {
        let file = format!("{name}.eml");
        let outgoing = fs::read_to_string(outbox.join(&file)).unwrap();
        let code = outgoing.split(['[', ']']).nth(1).unwrap();
        let reply = format!("From: {name}@example.com\nSubject: Re: {code}\n{}\n", text(index));
        fs::write(folder.join(file), reply).unwrap();
    }
}

/// Returns the recorded levels of a person, by the names of the questions.
fn levels(mara: &User, name: &str) -> BTreeMap<String, String> {
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    let member = workspace.members.values().find(|it| it.name == name).unwrap();
    let questions = workspace.framework_of(review).unwrap().questions();
    let levels = questions.into_iter().filter_map(|question| {
        let level = review.answer_of(member.id, &question.id)?.value.option()?;
        Some((question.reference.clone(), level.as_str().replace("level", "")))
    });
    levels.collect()
}

fn describe(levels: &BTreeMap<String, String>) -> String {
    levels.iter().map(|(name, level)| format!("{name}={level}")).collect::<Vec<_>>().join(" ")
}

fn ask_all(mara: &mut User) {
    mara.click("Ask 12 people");
    mara.wait("the drafts", |it| crate::shows(it, "Options"));
    mara.click("Close");
}

/// Holds the first review. Returns the levels that each person gave.
fn hold_first_review(mara: &mut User, inbox: &Path) -> BTreeMap<String, String> {
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    let people = REPLIES.map(|(name, ..)| format!("{name}, Head of IT, {name}@example.com"));
    mara.type_into("Paste names and addresses", &people.join("\n"));
    mara.give_names();
    mara.click_each(&["Email", "Add 12 people"]);
    ask_all(mara);
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    let framework = workspace.framework_of(review).unwrap();
    let guest = workspace.members.values().find(|it| it.guest).unwrap();
    let mut asked = review.questions_of(framework, guest.id);
    asked.retain(|it| framework.scale_of(it).is_some());
    let lines: Vec<_> = asked.iter().map(|it| format!("\n{} 3", it.reference)).collect();
    write_replies(mara, inbox, |_| lines.concat());
    mara.drop_file(inbox);
    mara.read_replies();
    mara.follow_blue(&[
        &format!("Record {} answers", lines.len() * REPLIES.len()),
        "Start answering",
    ]);
    mara.answer_all(3);
    mara.click_each(&["Finish", "End collecting", "End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    levels(mara, "Abe")
}

#[test]
fn no_blue_button_records_an_answer_that_was_not_given_and_no_changes_take_one_click() {
    let home = tempfile::tempdir().unwrap();
    let inbox = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    let last = hold_first_review(&mut mara, inbox.path());
    let mut mara = mara.return_after(190);
    mara.follow_home("Start the next review");
    ask_all(&mut mara);
    write_replies(&mara, inbox.path(), |index| {
        let (_, headers, text, _) = REPLIES[index];
        format!("{headers}\n{text}")
    });
    mara.drop_file(inbox.path());

    // She reads to the end, and presses whatever is blue. That records no level of a reply that
    // leaves last time's answers open.
    mara.read_replies();
    while let Some(button) = mara.blue_button() {
        mara.click(&button);
        mara.read_replies();
    }
    assert!(REPLIES.iter().all(|(name, ..)| levels(&mara, name).is_empty()));

    mara.take_clicks();
    let mut expected = Vec::new();
    let by_hand = REPLIES.iter().filter(|(_, headers, ..)| headers.is_empty());
    for (nth, (name, _, _, read)) in by_hand.enumerate() {
        let open: Option<&[&str]> = match *name {
            "Abe" | "Lea" => Some(&[]),
            "Ida" => Some(&["T5", "T6"]),
            "Jon" => Some(&["T5"]),
            "Kim" => Some(&["T6"]),
            _ => None,
        };
        mara.click_nth(if open.is_some() { "Nothing else changed" } else { "Wait for more" }, nth);
        let mut levels = last.clone();
        levels.retain(|question, _| open.is_some_and(|it| !it.contains(&question.as_str())));
        let read = read.split(' ').filter_map(|it| it.split_once('='));
        levels.extend(read.map(|(question, level)| (question.to_owned(), level.to_owned())));
        expected.push((name, levels));
    }
    assert!(REPLIES.iter().all(|(name, ..)| levels(&mara, name).is_empty()), "no choice records");
    mara.read_replies();
    let record = mara.blue_button().unwrap();
    mara.click(&record);
    assert_eq!(mara.take_clicks(), expected.len() + 1);
    mara.wait("the answers", |_| true);
    for (name, expected) in expected {
        assert_eq!(describe(&levels(&mara, name)), describe(&expected), "{name}");
    }
    mara.sees("Check 4 unclear lines");
    mara.sees("“Back on Monday.”");
    let workspace = mara.workspace();
    let awaited = workspace.awaited_members(workspace.current_review().unwrap());
    let guests = workspace.members.values().filter(|it| it.guest && !awaited.contains(&it.id));
    let mut done: Vec<_> = guests.map(|it| it.name.as_str()).collect();
    done.sort_unstable();
    assert_eq!(done, ["Abe", "Lea"]);
}

#[test]
fn the_reply_that_was_just_opened_is_shown_and_none_is_dropped_unnoticed() {
    let home = tempfile::tempdir().unwrap();
    let inbox = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    hold_first_review(&mut mara, inbox.path());
    let mut mara = mara.return_after(190);
    mara.follow_home("Start the next review");
    ask_all(&mut mara);
    write_replies(&mara, inbox.path(), |index| format!("\n{}", REPLIES[index].2));
    // The list has another order.
    for (name, _, text, _) in [REPLIES[6], REPLIES[0], REPLIES[2]] {
        mara.drop_file(&inbox.path().join(format!("{name}.eml")));
        mara.sees(text);
    }
    assert!(!crate::closing::closes(&mut mara.window));
    mara.sees("3 replies aren't recorded yet");
    mara.click("Show the replies");
    mara.sees(REPLIES[2].2);
}

#[test]
fn work_that_a_reply_reports_as_done_is_ticked_beside_its_words() {
    let home = tempfile::tempdir().unwrap();
    let inbox = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.type_into("Paste names and addresses", "Abe, Head of IT, Abe@example.com");
    mara.give_names();
    mara.click_each(&["Email", "Add and ask"]);
    let reply = |mara: &mut User, text: &str| {
        mara.wait("the drafts", |it| crate::shows(it, "Options"));
        mara.click("Close");
        let outbox = workspace_folder(&mara.data_dir(), mara.workspace().id).join("requests");
        let request = fs::read_to_string(outbox.join("Abe.eml")).unwrap();
        let code = request.split(['[', ']']).nth(1).unwrap();
        let path = inbox.path().join("Abe.eml");
        fs::write(&path, format!("From: Abe@example.com\nSubject: Re: {code}\n\n{text}\n"))
            .unwrap();
        mara.drop_file(&path);
    };
    mara.wait("the people", |_| true);
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    let abe = workspace.members.values().find(|it| it.guest).unwrap();
    let mut asked = review.questions_of(workspace.framework_of(review).unwrap(), abe.id);
    asked.retain(|it| it.scale.is_some());
    let line = |name: &String| format!("{name}: {}\n", if name == "T5" { 1 } else { 3 });
    let lines: Vec<_> = asked.iter().map(|it| line(&it.reference)).collect();
    reply(&mut mara, &lines.concat());
    mara.follow_blue(&[&format!("Record {} answers", lines.len()), "Start answering"]);
    mara.answer_all(3);
    mara.click_each(&["Finish", "End collecting", "End now"]);
    mara.decide_all(1);
    mara.follow_blue(&[
        "Choose owners",
        "Confirm owners and dates",
        "Finish review",
        "Sign and finish",
    ]);
    mara.sees("Share");
    let mut mara = mara.return_after(400);
    mara.follow_home("Start the next review");
    mara.follow_blue(&["Ask 1 person"]);
    reply(&mut mara, "The backups are tested now.");
    let title = mara.plan().actions().next().unwrap().title.clone();
    mara.click(&format!("Done: {title}"));
    mara.wait("the tick", |_| true);
    assert!(mara.plan().actions().all(|it| !it.is_open()));
}
