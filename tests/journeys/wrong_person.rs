//! A leader has asked two wrong people, and notices it only after they have answered.

use std::fs;

use muster_base::exact::Exact;

use super::{
    User,
    leader::{BY_MAIL, write_replies},
    team::Team,
};
use crate::shows;

/// Asks five people by mail, after correcting an address. Tom and Uma give level 5, the others
/// level 2.
fn collect_replies(mara: &mut User) {
    mara.click("Assess with others");
    mara.click("Start review");
    mara.click("Add people");
    let list = BY_MAIL.map(|it| format!("{it} <{it}@example.com>")).join("\n");
    mara.type_into("Paste names and addresses", &list.replace("Ida@example.com", "Ida@example.co"));
    mara.give_names();
    mara.choose_areas(&BY_MAIL, &["Management", "IT", "HR", "Facilities", "Finance"]);
    mara.click_each(&["Email", "Add 5 people"]);
    mara.click("Show more about Ida");
    mara.type_into("Address for requests to Ida", "m");
    mara.click("Save the address of Ida");
    mara.click("Ask 5 people");
    mara.wait("the drafts", |it| shows(it, "Options"));
    let outbox =
        muster_sync::node::workspace_folder(&mara.data_dir(), mara.workspace().id).join("requests");
    assert!(fs::read_to_string(outbox.join("Ida.eml")).unwrap().contains("Ida@example.com"));
    for name in BY_MAIL {
        let outgoing = fs::read_to_string(outbox.join(format!("{name}.eml"))).unwrap();
        assert!(!outgoing.contains(".xlsx"), "a share fits into the text of an email");
    }
    let replies = write_replies(mara, 2);
    let high = write_replies(mara, 5);
    for file in ["Tom.eml", "Uma.eml"] {
        fs::copy(high.path().join(file), replies.path().join(file)).unwrap();
    }
    mara.click("Close");
    mara.drop_file(replies.path());
    mara.click_each(&["Record 46 answers", "Start answering"]);
    mara.answer_all(2);
    mara.click("Finish");
}

#[test]
fn the_answers_of_a_wrong_person_are_taken_out_with_the_removal_or_after_it() {
    let team = Team::offline();
    let mut mara = team.start("Mara");
    collect_replies(&mut mara);
    let title = mara.workspace().current_review().unwrap().title.clone();
    let exclude = |name: &str| {
        format!(
            "Exclude them: {name}’s answers will no longer count in “{title}”. The full report will say so."
        )
    };
    // She picks the wrong row first.
    for control in [
        "More for Sue",
        "Remove",
        &exclude("Sue"),
        "Remove Sue",
        "More for Sue (removed)",
        "Add again",
    ] {
        mara.click(control);
    }
    mara.wait("Sue", |it| shows(it, "More for Sue"));
    assert!(mara.workspace().current_review().unwrap().amendments.is_empty());

    for control in ["More for Tom", "Remove", &exclude("Tom"), "Remove Tom"] {
        mara.click(control);
    }
    mara.sees("Answers excluded");

    // She keeps Uma's answers at first, and they raise the score.
    for control in ["More for Uma", "Remove", "Remove Uma"] {
        mara.click(control);
    }
    mara.sees("Answers kept");
    mara.click("End collecting");
    mara.click("End now");
    mara.click("Result");
    let score = |it: &User| {
        it.workspace().current_review().unwrap().result.as_ref().unwrap().dimensions[4]
            .score
            .clone()
    };
    assert!(score(&mara) > Some(Exact::whole(2)));
    mara.click("Collect");
    mara.click("More for Uma (removed)");
    mara.click("Exclude answers");
    mara.sees("Uma’s answers will no longer count");
    mara.click("Exclude answers");
    mara.click("Discuss");
    mara.decide_all(2);
    mara.sees("2.0");

    mara.click("Plan");
    mara.enter("Add an action", "Lock the gate");
    mara.click("Owner: Lock the gate");
    mara.wait("the owners", |it| shows(it, "Ida"));
    assert!(!shows(&mara.window, "Tom (removed)"));
}
