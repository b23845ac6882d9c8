//! People know their own job. Elsewhere they say “Don't know”, and one of them never answers.

use egui::{Key, Modifiers};
use muster_sync::node::workspace_folder;

use super::user::{User, assert_no_warnings};

const EXPORT: &str = "No.\tSurname\tGiven name\tPosition\tMail\n\
    4\tBerg\tIda\tCFO\tida@example.com\n\
    9\tHale\tTom\tTechnician\ttom@example.com\n\
    2\tOkonjo\tMara\tCISO\tmara@example.com\n\
    7\tPark\tSue\tIntern\tsue@example.com";

/// Pastes the export, and corrects it: Tom works in IT, and Sue isn't asked.
fn add_people(mara: &mut User, route: &str) {
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    mara.paste(EXPORT);
    mara.give_names();
    mara.sees("Already added");
    mara.sees("Technician");
    mara.click_each(&["Remove Sue Park from the list", "IT: Tom Hale", route]);
    mara.click("Add 2 people");
}

/// Returns the number of scored questions of each member and invited person.
fn shares(mara: &mut User) -> String {
    mara.wait("an idle window", |_| true);
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    let framework = workspace.framework_of(review).unwrap();
    let members = workspace
        .members
        .values()
        .filter(|it| it.removed.is_none())
        .map(|it| (&it.name, review.questions_of(framework, it.id)));
    let invited = workspace
        .invites
        .values()
        .filter(|it| workspace.awaits_newcomer(it))
        .map(|it| (&it.name, review.questions_for_invited(framework, it)));
    let mut all: Vec<_> = members
        .chain(invited)
        .map(|(name, asked)| {
            format!("{name} {}", asked.iter().filter(|it| it.scale.is_some()).count())
        })
        .collect();
    all.sort();
    all.join(", ")
}

#[test]
fn guests_and_invitees_get_the_same_questions_and_adding_them_can_be_undone() {
    for route in ["Email", "Muster"] {
        let team = super::team::Team::online();
        let mut mara = team.start("Mara");
        add_people(&mut mara, route);
        if route == "Muster" {
            mara.print_code();
            mara.click("Done");
            mara.agree_to_sync();
        }
        assert_eq!(shares(&mut mara), "Ida Berg 8, Mara Okonjo 33, Tom Hale 11");
        mara.window.key_press_modifiers(Modifiers::COMMAND, Key::Z);
        assert_eq!(shares(&mut mara), "Mara Okonjo 46");
        mara.click("Add people");
        mara.paste("Tom Hale, HR");
        mara.click_each(&["Email", "Add 1 person"]);
        assert_eq!(shares(&mut mara), "Mara Okonjo 39, Tom Hale 7");
    }
    assert_no_warnings();
}

#[test]
fn questions_that_were_left_unrated_come_back_while_there_is_no_result() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    add_people(&mut mara, "Email");
    mara.click("My answers");
    mara.choose_level(3);
    mara.click_each(&["Collect", "End collecting", "End now"]);
    while mara.blue_button().is_none() && mara.read().contains("Leave unrated") {
        mara.click("Leave unrated");
    }
    mara.sees("There is no result until more questions are rated.");
    for _ in 0..20 {
        match mara.blue_button().as_deref() {
            Some("See the result") => break,
            Some(label) => mara.click(label),
            None => mara.choose_level(2),
        }
    }
    assert!(
        mara.workspace()
            .current_review()
            .unwrap()
            .dossier
            .agreed
            .values()
            .any(|it| it[0].0.value.is_some())
    );
}

#[test]
fn the_blue_buttons_lead_to_a_result_although_one_does_not_know_and_one_is_silent() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    add_people(&mut mara, "Email");
    mara.click_each(&["Ask 2 people", "Close"]);
    let outbox = workspace_folder(&mara.data_dir(), mara.workspace().id).join("requests");
    let paths = std::fs::read_dir(outbox).unwrap().map(|it| it.unwrap().path());
    let request = paths
        .map(|it| std::fs::read_to_string(it).unwrap())
        .find(|it| it.contains("<ida@"))
        .unwrap();
    let code = request.split(['[', ']']).nth(1).unwrap();
    let reply = home.path().join("Ida.eml");
    let lines =
        "L2 3\nL3 3\nL4 3\nL5 3\nP9 don't know\nL1 3\nM2 3\nL6 3\nL10: The side door never locks";
    std::fs::write(&reply, format!("From: ida@example.com\nSubject: Re: {code}\n\n{lines}\n"))
        .unwrap();
    mara.drop_file(&reply);
    mara.click_each(&["Record 9 answers", "My answers"]);
    mara.answer_all(3);
    mara.click_each(&["Finish", "Discuss"]);
    mara.follow_blue(&["End collecting", "End now"]);
    mara.sees("nobody knew");
    mara.sees("To decide: 8");
    for _ in 0..8 {
        mara.choose_level(3);
        mara.follow_blue(&["Rate it"]);
    }
    mara.follow_blue(&["Read the concerns"]);
    mara.sees("The side door never locks");
    mara.enter("Start a finding", "Doors are left unlocked");
    mara.click("Result");
    mara.finish_without_owners();
    mara.sees("Start the next review");
    mara.click("Share");
    assert_eq!(mara.tier(), "Strategic");
    let page = super::board::read_page(&mut mara);
    assert!(
        page.contains("Doors are left unlocked")
            && !page.contains("side door")
            && !page.contains("Ida"),
        "{page}"
    );
}

#[test]
fn someone_else_is_asked_what_nobody_answered() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    add_people(&mut mara, "Interview");
    mara.click("Interview: Tom Hale");
    mara.answer_all(3);
    mara.click_each(&["Finish the interview", "End collecting", "End now"]);
    mara.sees("To decide: 35");
    mara.click_each(&["Ask someone else", "Tom Hale"]);

    mara.answer_all(3);
    mara.click_each(&["Finish the interview", "Discuss"]);
    mara.sees("To decide: 26");
}

#[test]
fn a_guest_is_invited_to_muster_at_the_address_from_the_list() {
    let team = super::team::Team::online();
    let mut mara = team.start("Mara");
    add_people(&mut mara, "Email");
    mara.click_each(&["More for Tom Hale", "Muster"]);
    mara.print_code();
    let email = std::fs::read_to_string(mara.send_email("Write email: Tom Hale")).unwrap();
    assert!(email.contains("<tom@example.com>"), "{email}");
    assert!(!mara.read().contains("six words"));
    mara.click("Done");
    assert_eq!(shares(&mut mara), "Ida Berg 8, Mara Okonjo 33, Tom Hale 11");
    assert!(!mara.read().contains("removed"), "{}", mara.read());
}

#[test]
fn an_area_is_changed_later_and_the_lead_gets_what_is_left() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    add_people(&mut mara, "Email");
    let before = shares(&mut mara);
    mara.click_each(&["Questions for Tom Hale", "Other"]);
    assert_eq!(shares(&mut mara), "Ida Berg 8, Mara Okonjo 38, Tom Hale 2");
    mara.window.key_press_modifiers(Modifiers::COMMAND, Key::Z);
    assert_eq!(shares(&mut mara), before);
}
