//! A colleague is given more questions after they have sent their answers.

use super::{founder_leaves::team_of_two, invited_colleague::lane_of, team::Team};

/// Ben sends his answers, and Mara receives them.
fn team_with_answers() -> Team {
    let team = team_of_two();
    let mut ben = team.start("Ben");
    ben.answer_all(2);
    ben.click("Send my answers");
    drop(ben);
    team.work_a_day();
    team
}

#[test]
fn nobody_is_called_done_while_added_questions_are_open() {
    let team = team_with_answers();
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    assert_eq!(mara.badge("Collect"), "1 of 2");
    mara.choose_in_menu("Questions for Ben", "All questions");
    mara.sees("Partly done");
    assert_eq!(mara.badge("Collect"), "0 of 2");
    mara.sees("Remind: Ben");
    drop(mara);
    team.work_a_day();

    let mut ben = team.start("Ben");
    ben.sees("34 questions have no answer");
    assert!(!ben.read().contains("Your part is done"));
    ben.follow_blue(&["Answer the remaining 34 questions"]);
    ben.answer_all(2);
    ben.follow_blue(&["Send my answers"]);
    drop(ben);
    team.work_a_day();

    team.start("Ben").sees("Your part is done");
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    assert!(!mara.read().contains("Partly done"));
}

#[test]
fn the_blue_buttons_count_the_answers_to_questions_that_were_passed_on_in_discuss() {
    let team = team_with_answers();
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click_each(&["End collecting", "End now"]);
    mara.sees("To decide: 34");
    let at_first = lane_of(&mara, "Ben").counted.len();
    mara.click_each(&["Ask someone else", "Ben"]);
    mara.wait("an idle window", |_| true);
    drop(mara);
    team.work_a_day();

    let mut ben = team.start("Ben");
    ben.follow_blue(&["Answer the remaining 2 questions"]);
    assert!(ben.answer_all(2) >= 2);
    ben.follow_blue(&["Send my answers"]);
    drop(ben);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.click("Collect");
    mara.sees("Count the answers of Ben");
    assert!(!mara.read().contains("Too late to count"));
    mara.click("Discuss");
    mara.decide_all(2);
    mara.follow_blue(&["Count the answers of Ben"]);
    mara.finish_without_owners();
    mara.sees("Start the next review");
    assert_eq!(lane_of(&mara, "Ben").counted.len(), at_first + 2);
}
