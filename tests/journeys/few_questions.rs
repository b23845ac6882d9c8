//! A facilitator gives each person a few questions, leaves one out, and finds the same half a year
//! later.

use muster_model::people::area::Area;

use super::User;
use crate::{shows_text, two_devices::member_named};

#[test]
fn pasted_people_get_the_questions_of_their_jobs_also_next_time() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    let list = "Ida Berg, CFO\nOmar\tHead of IT\tomar@example.com\nSue <sue@example.com> Personalleiterin\nTom (CEO)\nUma";
    mara.type_into("Paste names and addresses", list);
    mara.give_names();
    mara.click("Email");
    mara.sees("7 questions · ");
    mara.sees("Uma needs an area");
    mara.click_each(&["Choose Other for the rest", "Add 5 people"]);
    mara.sees("More for Uma");
    let workspace = mara.workspace();
    let framework = workspace.framework_of(workspace.current_review().unwrap()).unwrap();
    for (name, area) in
        [("Omar", Area::It), ("Sue", Area::Hr), ("Tom", Area::Management), ("Uma", Area::Other)]
    {
        let nodes =
            &workspace.current_review().unwrap().assignments[&member_named(workspace, name).id];
        assert_eq!(*nodes, area.nodes(framework), "{name}");
    }

    // She ticks the wrong question at first.
    for title in ["Security funding", "Contracted security services"] {
        mara.click_each(&["More", "Leave out questions"]);
        mara.type_into("Reason", &format!("The group decides on {}", title.to_lowercase()));
        mara.type_into("Find a question", &title.to_lowercase());
        mara.click_each(&[title, "Leave out"]);
        mara.sees(&format!("Left out: {title}"));
    }
    mara.click("Ask again: Security funding");
    let first = mara.workspace().current_review().unwrap().assignments.clone();
    mara.click("Answer: Mara Okonjo");
    assert_eq!(mara.answer_all(3), 25);
    mara.click_each(&["Result", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");

    let mut mara = mara.return_after(190);
    mara.follow_home("Start the next review");
    mara.sees("Ask again: Contracted security services");
    assert!(!shows_text(&mara.window, "Left out: Security funding"));
    assert_eq!(mara.workspace().current_review().unwrap().assignments, first);
}
