//! Tests of guests, members without Muster: they are added on Collect, their answers are recorded
//! on Answer, and their replies by mail are imported.

use std::fs;

use egui::{Key, accesskit::Role};
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_base::ids::ReviewId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    content::edit::{Edit, GuestEdit},
    control::{ReviewState, op::Secrecy},
    snapshot::Review,
};
use muster_scoring::answer::{Answer, AnswerRoute, Recording};
use muster_sync::node::command::Committed;
use muster_window::{app::App, bridge::requests::Save};

use super::{
    drop_file, fake_node, go_to,
    invite::enter_people,
    journeys::{create_workspace, open_offline, open_review},
    open, open_on, open_workspace_on, press, press_key, reply, shows, shows_text,
    test_review::{JONAS, MARA, TestReview, framework, level, person},
    type_into, wait_for, wait_until,
};

/// Returns a review in which Jonas Weber is a guest whose answers the user records.
pub(super) fn with_guest(secrecy: Secrecy) -> TestReview {
    let mut test_review = TestReview::begin(secrecy, ReviewState::Open);
    let recorder = test_review.workspace.device;
    let jonas = person(&test_review.workspace, JONAS);
    let guest = test_review.workspace.members.get_mut(&jonas).unwrap();
    guest.guest = true;
    // The guest's device is a stand-in, which the device `recorder` holds.
    guest.devices[0].recorder = Some(recorder);
    test_review
}

/// Answers the question whose answers the reply from `origin` contains.
fn give_to_jonas(window: &mut Harness<'_, App>, origin: &str) {
    let question = format!("Whose answers are in {origin}?");
    wait_for(window, &question);
    press(window, &question);
    window.get_by_role_and_label(Role::Button, "Jonas Weber").click();
    window.run();
}

#[test]
fn people_without_muster_are_added_from_a_list_and_asked_in_their_way() {
    let data_folder = tempfile::tempdir().unwrap();
    let mut window = open_offline(data_folder.path());
    create_workspace(&mut window, "Northwind");
    open_review(&mut window, &["Mara"]);
    go_to(&mut window, Screen::Collect);
    enter_people(&mut window, "Ida Berg <ida@example.com>\nOmar Said <omar@example.com>");
    for control in ["Excel", "Finance: Ida Berg", "IT: Omar Said", "Add 2 people"] {
        press(&mut window, control);
    }
    wait_for(&mut window, "Ask 2 people");
    window.state_mut().state_mut().data_dir = Some(data_folder.path().to_owned());
    press(&mut window, "Ask 2 people");
    let folder = window.state().state().workspace_folder().unwrap();
    wait_until(&mut window, |_| folder.join("requests/Omar Said.eml").exists());
    let outgoing = fs::read_to_string(folder.join("requests/Ida Berg.eml")).unwrap();
    assert!(
        outgoing.contains("<ida@example.com>") && outgoing.contains("Ida Berg.xlsx"),
        "{outgoing}"
    );
    press(&mut window, "Options");
    press(&mut window, "In the browser");
    press(&mut window, "Copy the text for Ida Berg");
    press(&mut window, "Close");
    wait_for(&mut window, "Not marked as sent");
    drop(window);

    let mut window = open_offline(data_folder.path());
    window.state_mut().state_mut().data_dir = Some(data_folder.path().to_owned());
    go_to(&mut window, Screen::Collect);
    wait_for(&mut window, "Draft not opened");
    // Her email was opened, so only Omar is left to ask.
    assert!(shows(&window, "Ask 1 person"));
    press(&mut window, "Remind: Ida Berg");
    wait_for(&mut window, "Open again: Ida Berg");
    press(&mut window, "I have sent this email");
    wait_until(&mut window, |it| shows_text(it, "Asked · "));
    assert!(shows(&window, "Remind: Ida Berg") && shows(&window, "Ask: Omar Said"));

    press(&mut window, "More for Ida Berg");
    press(&mut window, "Mark as declined");
    wait_until(&mut window, |it| shows_text(it, "Declined · "));
    assert!(!shows(&window, "Remind: Ida Berg"));
    press(&mut window, "More for Ida Berg");
    press(&mut window, "Undo “Declined”");
    wait_for(&mut window, "Remind: Ida Berg");
}

#[test]
fn a_mail_link_goes_to_the_system_with_its_whole_text() {
    let data_folder = tempfile::tempdir().unwrap();
    let mut window = open_offline(data_folder.path());
    let (sink, launched) = std::sync::mpsc::sync_channel(8);
    muster_window::files::launch_into(&window.ctx, sink);
    create_workspace(&mut window, "Northwind");
    open_review(&mut window, &["Mara"]);
    go_to(&mut window, Screen::Collect);
    enter_people(&mut window, "Ida Berg <ida@example.com>\nOmar Said <omar@example.com>");
    for control in ["Excel", "Finance: Ida Berg", "IT: Omar Said", "Add 2 people"] {
        press(&mut window, control);
    }
    wait_for(&mut window, "Ask 2 people");
    window.state_mut().state_mut().data_dir = Some(data_folder.path().to_owned());
    press(&mut window, "Ask 2 people");
    let folder = window.state().state().workspace_folder().unwrap();
    wait_until(&mut window, |_| folder.join("requests/Omar Said.eml").exists());
    for control in ["Options", "Apple Mail or other", "New email to Ida Berg"] {
        press(&mut window, control);
    }
    wait_for(&mut window, "Open again: Ida Berg");
    // The sheet is shown in its folder, too.
    let link = launched.try_iter().find(|it| !it.exists()).unwrap().display().to_string();
    assert!(link.starts_with("mailto:ida@example.com?subject="), "{link}");
    assert_eq!(link.contains("&body="), !cfg!(windows), "{link}");
}

#[test]
fn answers_of_a_guest_are_recorded_by_keyboard_and_marked_as_theirs() {
    let test_review = with_guest(Secrecy::Blind).answer(MARA, "leadership.ownership", level(4));
    let (mut window, fake_node) = open_on(Screen::Answer, test_review.node_state());
    assert!(!shows(&window, "Interview with Jonas Weber"));
    go_to(&mut window, Screen::Collect);
    press(&mut window, "Interview: Jonas Weber");
    assert!(shows(&window, "Interview with Jonas Weber"));
    super::press_shortcut(&mut window, egui::Modifiers::COMMAND, Key::Num2);
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:#?}");
    assert!(
        requested[0].contains("Guest(Answer {") && requested[0].contains("level2"),
        "{requested:#?}"
    );
    assert!(requested[0].contains("route: Interview"), "{requested:#?}");
}

#[test]
fn outgoing_mails_are_written_for_all_who_have_not_answered_and_a_reply_is_recognised() {
    let data_folder = tempfile::tempdir().unwrap();
    let folder =
        muster_sync::node::workspace_folder(data_folder.path(), fake_node::workspace_id(1));
    fs::create_dir_all(&folder).unwrap();
    let (mut window, _) = open(with_guest(Secrecy::Open).node_state());
    window.state_mut().state_mut().data_dir = Some(data_folder.path().to_owned());
    open_workspace_on(&mut window, Screen::Collect);
    press(&mut window, "More for Jonas Weber");
    press(&mut window, "Email");
    press(&mut window, "Ask: Jonas Weber");
    wait_for(&mut window, "Email address of Jonas Weber");
    type_into(&mut window, "Email address of Jonas Weber", "jonas@example.com");
    press(&mut window, "Options");
    press(&mut window, "Edit the text");
    type_into(&mut window, "Introduction", " The board meets in May.");
    press(&mut window, "Options");
    press(&mut window, "In the browser");
    press(&mut window, "Copy the text for Jonas Weber");
    wait_for(&mut window, "Open again: Jonas Weber");
    wait_for(&mut window, "Text copied");
    let outgoing = fs::read_to_string(folder.join("requests/Jonas Weber.eml")).unwrap();
    assert!(outgoing.contains("To: \"Jonas Weber\" <jonas@example.com>"), "{outgoing}");
    press(&mut window, "I have sent this email");
    press(&mut window, "More");
    press(&mut window, "Remind 3 people");
    wait_until(&mut window, |_| folder.join("requests/Li Na.eml").exists());
    let reminder =
        fs::read_to_string(folder.join("requests/Li Na.eml")).unwrap().replace("=\r\n", "");
    assert!(reminder.contains("The board meets in May."), "{reminder}");
    assert!(!shows(&window, "Email address of Jonas Weber"));
    press(&mut window, "jonas@example.com: change the address of Jonas Weber");
    assert!(shows(&window, "Email address of Jonas Weber"));
    press(&mut window, "Close");

    let code = outgoing.split(['[', ']']).nth(1).unwrap();
    let reply = data_folder.path().join("reply.eml");
    fs::write(&reply, format!("From: jonas@example.com\nSubject: Re: {code}\n\nS1 3\n")).unwrap();
    drop_file(&mut window, &reply);
    wait_for(&mut window, "Record 1 answer");
    assert!(shows(&window, "jonas@example.com"));
}

#[test]
fn dropped_replies_are_shown_before_they_are_recorded() {
    let folder = tempfile::tempdir().unwrap();
    let reply = folder.path().join("Jonas Weber.txt");
    fs::write(&reply, "Hi Mara,\n\nS1 3, two vacancies\nS2 2 or 3\n").unwrap();
    let (mut window, fake_node) = open_on(Screen::Collect, with_guest(Secrecy::Blind).node_state());
    drop_file(&mut window, &reply);
    wait_for(&mut window, "It has no reference code, so anyone could have written it");
    assert!(!shows(&window, "Record 1 answer"), "the name of the file proves nothing");
    give_to_jonas(&mut window, "Jonas Weber.txt");
    wait_for(&mut window, "Record 1 answer");
    assert!(shows(&window, "2 or 3") && shows(&window, "The unclear line can wait."));
    assert_eq!(fake_node.requested().len(), 0, "the preview records nothing");
    press(&mut window, "Record 1 answer");
    let requested = fake_node.requested();
    assert!(requested.concat().contains("text: \"2 or 3\""), "{requested:#?}");
    assert!(
        requested[0].contains("two vacancies") && requested[0].contains("route: Mail"),
        "{requested:#?}"
    );
}

/// Returns the short title of the question with this id.
fn title_of(id: &str) -> String {
    let framework = framework();
    let questions = framework.questions();
    framework.short_title(questions.iter().find(|it| it.id.as_str() == id).unwrap()).to_owned()
}

#[test]
fn several_replies_and_their_submission_are_one_changeset_even_without_the_open_questions() {
    let test_review = with_guest(Secrecy::Blind);
    let framework = framework();
    let jonas = person(&test_review.workspace, JONAS);
    let mut scored = test_review.review.questions_of(&framework, jonas);
    scored.retain(|it| framework.scale_of(it).is_some());
    let folder = tempfile::tempdir().unwrap();
    let names = ["first.csv", "second.csv"];
    for (name, questions) in names.iter().zip(scored.chunks(scored.len().div_ceil(2))) {
        let rows: Vec<String> = questions.iter().map(|it| format!("{},3", it.id)).collect();
        fs::write(folder.path().join(name), format!("ID,Level\n{}\n", rows.join("\n"))).unwrap();
    }
    let review = test_review.review.id;
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    drop_file(&mut window, folder.path());
    for name in names {
        wait_for(&mut window, "2 replies");
        give_to_jonas(&mut window, name);
    }
    press(&mut window, &format!("Record {} answers", scored.len()));
    let changesets = fake_node.state().changesets.clone();
    let [changeset] = changesets.as_slice() else { panic!("{changesets:#?}") };
    let submit = Edit::Guest(GuestEdit::Submit { guest: jonas, review });
    assert_eq!((changeset.edits().len(), changeset.edits().last()), (3, Some(&submit)));
}

#[test]
fn free_text_in_an_earlier_review_gets_the_level_that_the_user_chooses() {
    let folder = tempfile::tempdir().unwrap();
    let table = folder.path().join("last year.csv");
    fs::write(&table, "Key,Rating\nS2,Defined\nS1,ask Tom when he is back\n").unwrap();
    let (mut window, _fake_node) =
        open_on(Screen::Collect, with_guest(Secrecy::Blind).node_state());
    drop_file(&mut window, &table);
    wait_for(&mut window, "Import");
    assert!(shows_text(&window, "1 answer"));
    let list = "Choose: S1 Security roles: “ask Tom when he is back” doesn’t settle the answer. It is left out unless you choose.";
    muster_window_tests::choose_in_table(&mut window, list, "4 · Managed");
    assert!(shows_text(&window, "2 answers"));
}

#[test]
fn a_recorded_answer_that_may_be_newer_is_only_replaced_if_the_user_says_so() {
    let folder = tempfile::tempdir().unwrap();
    let reply = folder.path().join("Jonas Weber.csv");
    fs::write(&reply, "ID,Level,My remarks\nS1,3,ask Tom\n").unwrap();
    let mut test_review = with_guest(Secrecy::Blind);
    let mara = person(&test_review.workspace, MARA);
    let date = "2026-01-05".parse().unwrap();
    let recording = Some(Recording {
        route: AnswerRoute::Interview,
        by: mara,
        date,
        sent: None,
        changed_by: None,
    });
    test_review = test_review.answer(JONAS, "staffing.roles", Answer { recording, ..level(5) });
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    // By itself, a sheet with a further column would get the preview of a table.
    drop_file(&mut window, folder.path());
    give_to_jonas(&mut window, "Jonas Weber.csv");
    wait_for(&mut window, "Column not read: My remarks");
    assert!(shows_text(&window, "The recorded answer is kept: level 5"));
    press(&mut window, &format!("{}: 3 Defined", title_of("staffing.roles")));
    press(&mut window, "Record 1 answer");
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].contains("level3"), "{requested:#?}");
}

#[test]
fn a_reply_without_a_sender_stays_on_the_page_while_the_others_are_recorded() {
    let folder = tempfile::tempdir().unwrap();
    let (mut window, fake_node) = open_on(Screen::Collect, with_guest(Secrecy::Blind).node_state());
    for (name, text) in [("unsigned.txt", "S2 2, on both sites\n"), ("answer.txt", "S1 3\n")] {
        fs::write(folder.path().join(name), text).unwrap();
    }
    drop_file(&mut window, folder.path());
    wait_for(&mut window, "2 replies");
    give_to_jonas(&mut window, "answer.txt");
    press(&mut window, "Record 1 answer");
    let saved = Committed { envelopes: Vec::new(), recovery_code: None };
    reply::<Save>(&mut window, &fake_node, Ok(saved));
    wait_for(&mut window, "1 reply");
    assert!(shows_text(&window, "on both sites"));
    assert!(!shows_text(&window, "answer.txt"));
}

#[test]
fn a_reply_that_names_no_review_is_for_the_review_shown() {
    let folder = tempfile::tempdir().unwrap();
    let reply = folder.path().join("Jonas Weber.txt");
    fs::write(&reply, "S1 3\n\nIt was a pleasure to meet you.\n").unwrap();
    let mut test_review = with_guest(Secrecy::Blind);
    let id = ReviewId::from_bytes([4; 16]);
    let plants = Review { id, title: "Plants".to_owned(), ..test_review.review.clone() };
    test_review.workspace.reviews.insert(id, plants.into());
    let (mut window, fake_node) = open_on(Screen::Collect, test_review.node_state());
    drop_file(&mut window, &reply);
    give_to_jonas(&mut window, "Jonas Weber.txt");
    assert!(shows(&window, "It was a pleasure to meet you."));
    press(&mut window, "Record 1 answer");
    let shown = window.state().state().review(window.state().node_state()).unwrap().id;
    assert!(fake_node.requested()[0].contains(&format!("{shown:?}")));
}

#[test]
fn compare_and_agree_say_how_the_answer_of_a_guest_came() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    let by = person(&test_review.workspace, MARA);
    let date = "2026-01-05".parse().unwrap();
    let recording =
        Some(Recording { route: AnswerRoute::Mail, by, date, sent: None, changed_by: None });
    let test_review = test_review.answer(MARA, "leadership.ownership", level(1)).answer(
        JONAS,
        "leadership.ownership",
        Answer { recording, ..level(4) },
    );
    let (mut window, _) = open_on(Screen::Discuss, test_review.node_state());
    press(&mut window, "All questions");
    let in_panel = "Jonas Weber · email, recorded by Mara Okafor, given on ";
    assert!(
        shows_text(&window, "Jonas Weber (email, recorded by Mara Okafor, given on "),
        "the cell"
    );
    assert!(shows_text(&window, in_panel));
    press(&mut window, "Discuss this question");
    press(&mut window, "Details");
    assert!(shows_text(&window, in_panel));
}

#[test]
fn a_mail_that_is_opened_with_muster_is_previewed_as_a_reply() {
    let folder = tempfile::tempdir().unwrap();
    let reply = folder.path().join("reply.eml");
    fs::write(&reply, "From: Jonas Weber <jonas@example.com>\nSubject: Re\n\nS1 3\n").unwrap();
    let (mut window, _) = open_on(Screen::Collect, with_guest(Secrecy::Blind).node_state());
    let (sender, files) = std::sync::mpsc::sync_channel(1);
    sender.send(reply).unwrap();
    window.state_mut().open_files(files);
    give_to_jonas(&mut window, "reply.eml, sent from jonas@example.com (“Jonas Weber”)");
    wait_for(&mut window, "Record 1 answer");
}

#[test]
fn a_guest_is_missing_only_until_every_scored_question_is_answered() {
    for left_out in [1, 0] {
        let mut test_review = with_guest(Secrecy::Open);
        let framework = framework();
        let by = person(&test_review.workspace, MARA);
        let jonas = person(&test_review.workspace, JONAS);
        let recording = Some(Recording {
            route: AnswerRoute::Mail,
            by,
            date: fake_node::NOW.date(),
            sent: None,
            changed_by: None,
        });
        let mut scored = test_review.review.questions_of(&framework, jonas);
        scored.retain(|it| framework.scale_of(it).is_some());
        for question in &scored[left_out..] {
            test_review =
                test_review.answer(JONAS, question.id.as_str(), Answer { recording, ..level(3) });
        }
        let (mut window, _) = open_on(Screen::Collect, test_review.node_state());
        assert!(shows(
            &window,
            &format!(
                "{} · {} of {}",
                if left_out == 0 { "Done" } else { "Partly done" },
                scored.len() - left_out,
                scored.len()
            )
        ));
        press(&mut window, "End collecting");
        assert_eq!(shows(&window, "Answers are missing from Jonas Weber"), left_out > 0);
    }
}

#[test]
fn an_earlier_review_with_unknown_questions_leads_to_their_import() {
    let folder = tempfile::tempdir().unwrap();
    let table = folder.path().join("kitchen.csv");
    fs::write(&table, "Id,Question,Level\nK-1,Is the oven clean?,2\nK-2,Is the milk cold?,3\nK-3,Are knives sharp?,1\n").unwrap();
    let (mut window, _) = open_on(Screen::Result, with_guest(Secrecy::Open).node_state());
    window.state_mut().state_mut().data_dir = Some(folder.path().to_owned());
    muster_window::files::ask_in_window(&window.ctx);
    super::press_anywhere(&mut window, "Import an earlier review");
    wait_for(&mut window, "File path");
    type_into(&mut window, "File path", table.to_str().unwrap());
    press_key(&mut window, Key::Enter);
    wait_for(&mut window, "What is in this table?");
    muster_window_tests::choose_in_table(&mut window, "Scale", "1 to 5");
    assert!(shows_text(&window, "2.0 of 5"));
}

#[test]
fn a_reply_opens_at_its_top() {
    let (mut window, _) = open_on(Screen::Collect, with_guest(Secrecy::Blind).node_state());
    let lines: Vec<_> = (1..=9).map(|n| format!("L{n} roughly 2\nS{n} roughly 2")).collect();
    window.event(egui::Event::Paste(lines.join("\n")));
    give_to_jonas(&mut window, "Pasted text");
    window.get_by_label("More for this reply").scroll_down();
    window.run();
    assert!(window.get_by_label("Back to Collect").rect().top() < 0.0);
    window.event(egui::Event::Paste("S1 2".to_owned()));
    wait_for(&mut window, "2 replies");
    assert!(window.get_by_label("Back to Collect").rect().top() > 0.0);
}
