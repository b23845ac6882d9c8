//! A colleague is given more questions after they have sent their answers.

use super::founder_leaves::team_of_two;

#[test]
fn nobody_is_called_done_while_added_questions_are_open() {
    let team = team_of_two();
    let mut ben = team.start("Ben");
    ben.answer_all(2);
    ben.click("Send my answers");
    drop(ben);
    team.work_a_day();

    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    mara.click_each(&["People for Measurement", "Ben: Measurement"]);
    mara.sees("Partly done");
    mara.sees("Ask the rest: Ben");
    drop(mara);
    team.work_a_day();

    let mut ben = team.start("Ben");
    ben.sees("8 questions have no answer");
    assert!(!ben.read().contains("Your part is done"));
    ben.follow_blue(&["Answer them"]);
    ben.answer_all(2);
    ben.follow_blue(&["Send my answers"]);
    drop(ben);
    team.work_a_day();

    team.start("Ben").sees("Your part is done");
    let mut mara = team.start("Mara");
    mara.sees("Done · ");
    assert!(!mara.read().contains("Partly done"));
}
