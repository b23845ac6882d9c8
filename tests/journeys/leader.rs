//! A leader with one colleague who has Muster and five who don't: to signed slides, and half a year
//! later to the next review.

use std::fs;

use muster_core::navigation::screen::Screen;
use muster_sync::node::workspace_folder;
use tempfile::TempDir;

use super::{User, assert_no_warnings, board, team::Team};

pub(super) const BY_MAIL: [&str; 5] = ["Ida", "Omar", "Sue", "Tom", "Uma"];

/// Returns a folder with a reply to each of Mara's mails that gives `level` to every question.
pub(super) fn write_replies(mara: &User, level: usize) -> TempDir {
    let workspace = mara.workspace();
    let framework = workspace.framework_of(workspace.current_review().unwrap()).unwrap();
    let outbox = workspace_folder(&mara.data_dir(), workspace.id).join("requests");
    let replies = tempfile::tempdir().unwrap();
    for name in BY_MAIL {
        let guest = workspace.members.values().find(|it| it.name == name).unwrap();
        let asked = workspace.current_review().unwrap().questions_of(framework, guest.id);
        let asked = if asked.is_empty() { framework.questions() } else { asked };
        let scored = asked.into_iter().filter(|it| framework.scale_of(it).is_some());
        let lines: Vec<String> = scored.map(|it| format!("{} {level}", it.reference)).collect();
        let outgoing = fs::read_to_string(outbox.join(format!("{name}.eml"))).unwrap();
        let code = outgoing.split(['[', ']']).nth(1).unwrap();
        let reply =
            format!("From: {name}@example.com\nSubject: Re: {code}\n\n{}\n", lines.join("\n"));
        fs::write(replies.path().join(format!("{name}.eml")), reply).unwrap();
    }
    replies
}

/// Makes one reply differ on an essential: it says 3 where the others say 2, and the other way
/// round.
fn dissent_on_backups(mara: &User, replies: &TempDir, level: usize) {
    let workspace = mara.workspace();
    let framework = workspace.framework_of(workspace.current_review().unwrap()).unwrap();
    let question = framework.node(&"technology.backup".parse().unwrap()).unwrap();
    let [usual, other] = [level, 5 - level].map(|it| format!("\n{} {it}", question.reference));
    let paths = BY_MAIL.map(|it| replies.path().join(format!("{it}.eml")));
    let mut all = paths.iter().map(|it| (it, fs::read_to_string(it).unwrap()));
    let (path, reply) = all.find(|(_, text)| text.contains(&usual)).unwrap();
    fs::write(path, reply.replace(&usual, &other)).unwrap();
}

/// Rewrites the replies of the second review. Each quotes its request and names only the levels
/// that have changed. Uma sees no change.
fn report_only_changes(mara: &User, replies: &TempDir) {
    let workspace = mara.workspace();
    let outbox = workspace_folder(&mara.data_dir(), workspace.id).join("requests");
    for name in BY_MAIL {
        let file = format!("{name}.eml");
        let outgoing = fs::read_to_string(outbox.join(&file)).unwrap().replace("=\r\n", "");
        let prompts: Vec<&str> =
            outgoing.lines().filter(|it| it.contains(" (last time ")).collect();
        assert!(!prompts.is_empty(), "{outgoing}");
        let is_change = |line: &&str| {
            let (question, level) = line.split_once(' ').unwrap();
            !prompts.iter().any(|it| {
                it.starts_with(&format!("{question} ")) && it.ends_with(&format!(" {level}):"))
            })
        };
        let reply = fs::read_to_string(replies.path().join(&file)).unwrap();
        let (head, lines) = reply.split_once("\n\n").unwrap();
        // The last question of each person is as it was.
        let changes: Vec<&str> = lines.lines().rev().skip(1).filter(is_change).collect();
        let text = if name == "Uma" { "Nothing new here.".to_owned() } else { changes.join("\n") };
        fs::write(
            replies.path().join(file),
            format!("{head}\n\n{text}\n\n> {}\n", prompts.join("\n> ")),
        )
        .unwrap();
    }
}

/// Sends the mails to the five, and collects the answers of all six. Returns Mara's window and her
/// clicks so far.
fn collect(team: &Team, mut mara: User, level: usize) -> (User, usize) {
    let is_second = mara.workspace().reviews.len() > 1;
    // In the second review, no invitation tells Ben of it.
    mara.send_emails(BY_MAIL.len() + usize::from(is_second));
    assert_eq!(asked_about_network(&mara), ["Omar"]);
    let replies = write_replies(&mara, level);
    dissent_on_backups(&mara, &replies, level);
    if is_second {
        report_only_changes(&mara, &replies);
    }
    // Dropping the replies is a step too.
    let clicks = mara.take_clicks() + 1;
    drop(mara);
    team.work_a_day();
    let mut ben = team.start("Ben");
    // His action is overdue, so the window opens on Home, unless the review has already arrived.
    if is_second && ben.screen() == Screen::Home {
        ben.follow_home("Start answering");
    }
    ben.answer_all(level);
    ben.click("Send my answers");
    drop(ben);
    team.shut_down_for(1);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.drop_file(replies.path());
    if is_second {
        mara.read_replies();
        for nth in 0..BY_MAIL.len() {
            mara.click_nth("Nothing else changed", nth);
        }
    }
    mara.follow_blue(&["Record 40 answers"]);
    mara.follow_blue(&["Start answering"]);
    mara.answer_all(level);
    mara.click("Finish");
    mara.click("End collecting");
    mara.sees("Done: 7 of 7.");
    mara.click("End now");
    // The second time, the answers that stayed at level 2 decide about findings too.
    assert_eq!(mara.decide_all(level), if is_second { 11 } else { 1 });
    (mara, clicks)
}

/// She has started the review under a title that her company doesn't use.
fn correct_the_title(mara: &mut User) {
    mara.sees("Ask 6 people");
    mara.click_each(&["Review menu", "Edit review"]);
    mara.replace_text("Second review");
    mara.click("Save");
    mara.wait("the new title", |it| {
        it.state().state().review(it.state().node_state()).unwrap().title == "Second review"
    });
}

/// Pastes the address line of an email, which has no job titles. Only Ben has Muster. Returns his
/// invitation.
fn add_people(mara: &mut User) -> String {
    let names = ["Ben"].into_iter().chain(BY_MAIL);
    let line: Vec<_> = names.map(|it| format!("{it} <{it}@example.com>")).collect();
    mara.paste(&line.join("; "));
    mara.give_names();
    mara.sees("6 people need an area");
    mara.choose_areas(
        &["Ben", "Ida", "Omar", "Sue", "Uma"],
        &["Facilities", "Management", "IT", "HR", "Finance"],
    );
    mara.click_each(&["Choose Other for the rest", "Email"]);
    mara.choose_in_menu("How Ben answers", "Muster");
    mara.click("Add 6 people");
    mara.print_code();
    let invitation = mara.copy("Copy: Ben");
    mara.click("Done");
    invitation
}

/// Returns the names of those who are asked about the network in the current review.
pub(super) fn asked_about_network(user: &User) -> Vec<String> {
    let workspace = user.workspace();
    let review = workspace.current_review().unwrap();
    let framework = workspace.framework_of(review).unwrap();
    let asked = workspace.members.values().filter(|member| {
        let questions = review.questions_of(framework, member.id);
        questions.iter().any(|it| it.id.as_str() == "technology.network")
    });
    let mut names: Vec<_> = asked.map(|it| it.name.clone()).collect();
    names.sort();
    names
}

/// Follows the blue buttons from the result to the dialog that finishes the review.
fn give_owners(mara: &mut User) {
    mara.follow_blue(&["Choose owners", "Confirm owners and dates", "Finish review"]);
}

/// Follows the blue buttons from the signature to the dialog Share.
fn tell_owners(mara: &mut User) {
    mara.follow_blue(&["Tell everyone"]);
    // One email is for those without Muster, and one for Ben.
    let emails = mara.send_emails(2);
    for action in mara.plan().actions().filter(|it| it.is_open()) {
        assert!(action.owner.is_some() && action.due.is_some(), "{action:?}");
        let beginning: String = action.title.chars().take(20).collect();
        assert!(emails.iter().all(|it| it.contains(&beginning)), "{}: {emails:?}", action.title);
    }
    mara.follow_blue(&["Share"]);
}

/// Finishes the second review, in which the ratings of all five findings have recovered. Two other
/// subjects are still gaps.
fn finish_with_fixes(mara: &mut User) {
    assert_eq!(mara.plan().count_findings(), "7 open");
    give_owners(mara);
    mara.sees("Rated well enough now. Mark as fixed:");
    mara.follow_blue(&["Sign and finish"]);
    tell_owners(mara);
    assert_eq!(mara.plan().count_findings(), "2 open · 5 fixed");
    let page = board::read_page(mara);
    mara.click("Slides");
    for text in [page, board::read_slides(&mara.save("Save the slides"))] {
        let (_, fixed) = text.split_once("Fixed").unwrap();
        for row in mara.plan().findings.iter().skip(2) {
            board::assert_says(fixed, &[&row.finding.title]);
        }
    }
    mara.click("Done");
}

#[test]
fn a_leader_gets_signed_slides_and_compares_the_next_review() {
    let team = Team::online();
    let mut mara = team.start("Mara");
    mara.click("Assess with others");
    mara.click("Start review");
    mara.click("Add people");
    let invitation = add_people(&mut mara);
    mara.agree_to_sync();
    let mut clicks = mara.take_clicks();
    drop(mara);
    team.accept("Ben", &invitation);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.sees("Remind: Ben");
    mara.click("Ask 5 people");
    let (mut mara, earlier) = collect(&team, mara, 2);
    give_owners(&mut mara);
    mara.follow_blue(&["Sign and finish"]);
    tell_owners(&mut mara);
    let page = board::read_page(&mut mara);
    mara.click("Slides");
    let slides = board::read_slides(&mara.save("Save the slides"));
    for action in mara.plan().actions() {
        for text in [&page, &slides] {
            board::assert_says(text, &[&action.title, &action.owner_name]);
        }
    }
    mara.click("Done");
    let signed = mara.workspace().current_review().unwrap().as_of;

    clicks += earlier + mara.take_clicks();
    assert_eq!(clicks, 45, "the first review");
    drop(mara);
    team.work_a_day();
    team.shut_down_for(190);
    let mut mara = team.start("Mara");
    mara.sees("The next review is due");
    mara.follow_home("Start the next review");
    let clicks = mara.take_clicks();

    correct_the_title(&mut mara);
    mara.click("Result");
    mara.sees("The result appears here with the first answers.");
    mara.click("Collect");
    mara.take_clicks();
    mara.follow_blue(&["Ask 6 people"]);
    let (mut mara, earlier) = collect(&team, mara, 3);
    mara.sees("Security has improved to Strategic");
    mara.sees("up from 2.0");
    finish_with_fixes(&mut mara);
    assert_eq!(clicks + earlier + mara.take_clicks(), 34, "the second review");
    assert!(Some(mara.workspace().current_review().unwrap().as_of) > signed.plus_months(6));
    mara.click("Home");
    mara.sees("are ready to share");
    assert_no_warnings();
}

#[test]
fn one_click_gives_the_findings_to_their_areas_and_one_email_tells_the_owners() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.paste(&BY_MAIL.map(|it| format!("{it} <{it}@example.com>")).join("; "));
    mara.give_names();
    mara.choose_areas(&BY_MAIL, &["Management", "IT", "HR", "Facilities", "Finance"]);
    mara.click_each(&["Email", "Add 5 people", "Ask 5 people"]);
    mara.wait("the drafts", |it| crate::shows(it, "Options"));
    let replies = write_replies(&mara, 2);
    mara.click("Close");
    mara.drop_file(replies.path());
    let read = |name| fs::read_to_string(replies.path().join(format!("{name}.eml"))).unwrap();
    let answers: usize = BY_MAIL.map(|it| read(it).lines().count() - 3).iter().sum();
    mara.click(&format!("Record {answers} answers"));
    mara.click("Start answering");
    mara.answer_all(2);
    mara.click_each(&["Finish", "End collecting", "End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    mara.take_clicks();

    mara.click("Plan");
    mara.sees("suggested");
    assert_eq!(mara.plan().actions().count(), 0, "a suggestion isn't stored");
    mara.click("Confirm owners and dates");
    mara.sees("The owners and dates are saved");
    assert_eq!(mara.take_clicks(), 2);
    let plan = mara.plan();
    assert_eq!(
        plan.actions().filter(|it| it.owner.is_some() && it.due > Some(plan.day)).count(),
        5
    );
    let backup = plan.actions().find(|it| it.node == "technology.backup".parse().ok());
    assert_eq!(backup.unwrap().owner_name, "Omar");

    mara.click_each(&["More", "Tell everyone…", "Options", "In the browser"]);
    let email = mara.copy("Email to Omar");
    for action in plan.actions() {
        let day = muster_core::text::labels::format_day(action.due.unwrap());
        let (_, from_name) = email.split_once(&format!("\n\n{}\n", action.owner_name)).unwrap();
        let own = from_name.split("\n\n").next().unwrap();
        assert!(own.contains(&format!("- {} (due on {day})", action.title)), "{email}");
    }
    mara.sees("I have sent this email");
}

#[test]
fn on_any_day_of_a_review_home_and_the_first_page_name_the_same_step() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.paste(&BY_MAIL.map(|it| format!("{it} <{it}@example.com>")).join("; "));
    mara.give_names();
    mara.choose_areas(&BY_MAIL, &["Management", "IT", "HR", "Facilities", "Finance"]);
    mara.click_each(&["Email", "Add 5 people"]);
    let mut mara = come_back(mara, 1, "5 people haven't been asked yet", Some("Ask 5 people"));
    mara.send_emails(5);
    mara.follow_blue(&["Start answering"]);
    mara.answer_all(2);
    mara.click("Finish");
    let mara = come_back(mara, 5, "Waiting for 5 people until", None);
    // It is two days before the due date.
    let mut mara = come_back(mara, 6, "5 people haven't finished", Some("Remind 5 people"));
    mara.send_emails(5);
    let mara = come_back(mara, 3, "Waiting for 5 people until", None);
    let mut mara = come_back(mara, 1, "Time is up, and 5 people", Some("End collecting"));
    mara.sees("rate their questions yourself");
}

/// Opens Muster `days` later, checks the blue button of the first page, and presses that of Home.
fn come_back(mara: User, days: i64, headline: &str, button: Option<&str>) -> User {
    let mut mara = mara.return_after(days);
    mara.sees("Collect");
    assert_eq!(mara.blue_button().as_deref(), button);
    mara.click("Home");
    mara.sees(headline);
    match button {
        Some(label) => mara.follow_home(label),
        None => assert_eq!(mara.blue_button(), None),
    }
    mara
}

#[test]
fn a_guess_for_a_silent_colleague_is_led_to_discuss_and_is_never_their_answer() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.paste("Omar <Omar@example.com>");
    mara.give_names();
    mara.click_each(&["IT: Omar", "Email", "Add 1 person", "Ask 1 person"]);
    mara.send_emails(1);
    mara.click("More for Omar");
    assert!(!mara.read().contains("Correct their answers"));
    mara.click_each(&["Rate their questions myself…", "End now"]);
    mara.choose_level(4);
    mara.sees("your judgement");
    mara.follow_blue(&["Rate it"]);
    mara.wait("the rating", |_| true);
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    assert_eq!((workspace.lead_judgements(review).len(), review.respondents().len()), (1, 0));
}
