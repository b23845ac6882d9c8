//! Tests of the page Exercises over a real node. Answers that hold up in a tabletop exercise are marked as tested.

use egui_kittest::Harness;
use muster_model::{
    answer::{AnswerBasis, AnswerRoute},
    control::op::Secrecy,
    edit::{Edit, GuestEdit},
    workspace::{Review, Workspace},
};
use muster_view::text::screen::Screen;
use muster_window::app::App;

use super::{
    commit_unchecked, go_to,
    journeys::is_saved,
    open_new_workspace, press, press_anywhere, shows,
    test_review::{framework, level, node_id},
    type_into, wait_for, wait_until,
};

/// A question whose answer the exercise “Ransomware” puts to the test.
const TESTED_QUESTION: &str = "processes.exercises";

fn workspace(window: &Harness<'_, App>) -> Workspace {
    Workspace::clone(
        window.state().node_state().workspaces.values().next().unwrap().workspace.unredacted(),
    )
}

fn review(window: &Harness<'_, App>) -> Review {
    Review::clone(workspace(window).current_review().unwrap())
}

fn tier(window: &Harness<'_, App>) -> Option<String> {
    Some(review(window).result.as_ref()?.tier.as_ref()?.id.to_string())
}

/// Opens a review, and gives every question with levels the answer 4. The tier is then “Strategic”: the next one needs
/// tested answers.
fn open_answered_review(window: &mut Harness<'_, App>) {
    let framework = framework();
    let (pack, title, scope) = (framework.canonical_bytes(), "Security".to_owned(), String::new());
    let create = Edit::CreateAssessment { pack, title, scope };
    window.state_mut().push_effect(commit_unchecked(create));
    wait_until(window, |it| !workspace(it).assessments.is_empty());
    let assessment = *workspace(window).assessments.keys().next().unwrap();
    let (title, secrecy) = ("2026 H2".to_owned(), Secrecy::Open);
    let open = Edit::OpenReview { assessment, title, secrecy, due: None, assignments: Vec::new() };
    window.state_mut().push_effect(commit_unchecked(open));
    wait_until(window, |it| workspace(it).current_review().is_some());
    let questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
    let answers = questions.map(|it| (it.id.clone(), Some(level(4)))).collect();
    let answer = Edit::Answer { review: review(window).id, answers };
    window.state_mut().push_effect(commit_unchecked(answer));
    wait_until(window, |it| tier(it).is_some() && is_saved(it));
}

/// Returns the part of the answer's label that is the same for every member.
fn tested_answer_label() -> String {
    let framework = framework();
    let question = framework.node(&node_id(TESTED_QUESTION)).unwrap();
    format!("{} (level 4", framework.localized(&question.text))
}

#[test]
fn a_played_exercise_leads_to_a_higher_tier() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_new_workspace(folder.path());
    open_answered_review(&mut window);
    assert_eq!(tier(&window).as_deref(), Some("strategic"));

    go_to(&mut window, Screen::Plan);
    press_anywhere(&mut window, "Run an exercise");
    press_anywhere(&mut window, "Play “Ransomware”");
    type_into(&mut window, "Participants", "Mara, Jonas (operations)");
    press(&mut window, "Start the exercise");
    wait_for(&mut window, "Step 1 of 6");
    press(&mut window, "Full screen");
    assert!(window.state().state().is_full_screen());
    press(&mut window, "A good response");
    assert!(shows(&window, "A log of times and decisions is started."));
    type_into(&mut window, "What does the group decide?", "Mara leads");
    // A typed decision is noted when the next step is shown.
    press_anywhere(&mut window, "Next step");
    wait_until(&mut window, is_saved);

    press_anywhere(&mut window, "Add a finding");
    type_into(&mut window, "What to do", "Print the phone list");
    type_into(&mut window, "Finding", "The list was encrypted");
    press(&mut window, "Save");
    wait_until(&mut window, is_saved);
    // From step 2 to step 6, the last one.
    for _ in 2..6 {
        press_anywhere(&mut window, "Next step");
    }
    press_anywhere(&mut window, "Wrap up");
    assert!(shows(&window, "Print the phone list (The list was encrypted)"));
    press_anywhere(&mut window, &tested_answer_label());
    press_anywhere(&mut window, "Finish the exercise");
    wait_until(&mut window, |it| {
        let review = review(it);
        let lane = review.lanes.values().next().unwrap();
        let answer = lane.answers[&node_id(TESTED_QUESTION)].now.answer.clone().unwrap();
        matches!(answer.basis, AnswerBasis::Tested(_)) && answer.evidence.len() == 1
    });
    assert_eq!(tier(&window).as_deref(), Some("optimized"));
    wait_for(&mut window, "The tier is now Optimized. Decisions and findings stay in the plan.");
    press_anywhere(&mut window, "See the result");
    wait_for(&mut window, "Share");
    assert!(super::shows_text(&window, "is rated Optimized"));

    // The exercise is an action of the plan, and its decisions are comments.
    let plan = workspace(&window).plans.values().next().unwrap().clone();
    let exercise = plan.actions.values().find(|it| it.description.contains("Jonas")).unwrap();
    assert!(exercise.is_closed());
    assert_eq!(exercise.comments[0].text, "1. Mara leads");
}

#[test]
fn an_exercise_also_marks_the_answer_of_a_guest_as_tested() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_new_workspace(folder.path());
    open_answered_review(&mut window);
    let add = GuestEdit::Add { name: "Ben".to_owned(), dimensions: Vec::new() };
    window.state_mut().push_effect(commit_unchecked(Edit::Guest(add)));
    wait_until(&mut window, |it| workspace(it).members.len() == 2);
    let guest = workspace(&window).members.values().find(|it| it.guest).unwrap().id;
    let record = GuestEdit::Answer {
        guest,
        review: review(&window).id,
        answers: vec![(node_id(TESTED_QUESTION), Some(level(4)))],
        route: AnswerRoute::Mail,
        date: "2026-03-01".parse().unwrap(),
    };
    window.state_mut().push_effect(commit_unchecked(Edit::Guest(record)));
    wait_until(&mut window, |it| review(it).lanes.contains_key(&guest) && is_saved(it));

    go_to(&mut window, Screen::Plan);
    press_anywhere(&mut window, "Run an exercise");
    press_anywhere(&mut window, "Play “Ransomware”");
    type_into(&mut window, "Participants", "Mara, Ben");
    press(&mut window, "Start the exercise");
    wait_for(&mut window, "Step 1 of 6");
    type_into(&mut window, "What does the group decide?", "Ben leads");
    for _ in 1..6 {
        press_anywhere(&mut window, "Next step");
    }
    press_anywhere(&mut window, "Wrap up");
    press_anywhere(&mut window, &format!("Ben: P7 {}", tested_answer_label()));
    press_anywhere(&mut window, "Finish the exercise");
    wait_until(&mut window, |it| {
        let state = review(it).lanes[&guest].answers[&node_id(TESTED_QUESTION)].clone();
        let answer = state.now.answer.unwrap();
        matches!(answer.basis, AnswerBasis::Tested(_)) && answer.evidence.len() == 1
    });
    assert_eq!(tier(&window).as_deref(), Some("optimized"));
}
