//! Tests of the page Result.

use std::sync::Arc;

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::{navigation::screen::Screen, text::advice::Advice};
use muster_model::{
    control::{
        ReviewState,
        op::{self, Secrecy},
    },
    snapshot::LaneAccess,
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::shipped_frameworks,
};
use muster_sync::node::state::NodeState;
use muster_window::{app::App, bridge::requests::Save};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, set_own_role},
    open, open_on, open_sized, open_workspace_on, press_anywhere, press_key, show_detail, shows,
    shows_text,
    test_review::{FINGERPRINT, JONAS, MARA, TestReview, framework, level},
    wait_until,
};

fn open_page(node_state: NodeState) -> Harness<'static, App> {
    open_on(Screen::Result, node_state).0
}

fn open_reasons(node_state: NodeState) -> Harness<'static, App> {
    let mut window = open_page(node_state);
    show_detail(&mut window, "Why this ");
    window
}

/// Opens the date of a question whose evidence needs one.
fn open_due_question(window: &mut Harness<'_, App>) {
    open_workspace_on(window, Screen::Answer);
    window.state_mut().state_mut().question =
        framework().questions().into_iter().find(|it| it.reference == "P7").map(|it| it.id.clone());
    window.run();
    press_anywhere(window, "Add when this was last done (optional)");
}

#[test]
fn before_the_reveal_there_is_neither_a_result_nor_a_fingerprint() {
    let test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(
        MARA,
        "leadership.ownership",
        level(4),
    );
    let window = open_page(test_review.node_state());
    assert!(shows_text(&window, "once collecting has ended"));
    assert!(!shows(&window, FINGERPRINT));
    assert!(!shows_text(&window, "No result yet"), "the own answers are not the result");
}

#[test]
fn respondents_without_answers_confirm_before_they_see_those_of_others() {
    let mut test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(
        JONAS,
        "leadership.ownership",
        level(4),
    );
    for lane in test_review.review.lanes.values_mut().filter(|it| it.access == LaneAccess::Sealed) {
        lane.access = LaneAccess::Readable;
    }
    test_review.review.sealed = false;
    let mut window = open_page(test_review.node_state());
    assert!(shows(&window, "Answer first?"));
    assert!(!shows(&window, "Not shown to all yet"));
    press_anywhere(&mut window, "Show other people's answers");
    window.run();
    assert!(shows(&window, "Not shown to all yet") && !shows(&window, "Answer first?"));
}

#[test]
fn with_all_levels_at_the_maximum_only_evidence_is_missing() {
    let mut window = open_reasons(
        TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(5).node_state(),
    );
    wait_until(&mut window, |it| shows(it, "Add dated evidence: exercise record"));
    assert!(shows_text(&window, "Held back by missing evidence for "));
}

#[test]
fn the_result_can_be_shown_in_the_categories_of_another_framework() {
    let mut window = open_page(
        TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3).node_state(),
    );
    show_detail(&mut window, "Read as…");
    press_anywhere(&mut window, "Choose a framework");
    window.get_by_label("NIST CSF 2.0").click_accesskit();
    window.run();
    assert!(shows(&window, "GV.RR Roles, Responsibilities, and Authorities"));
    assert!(shows_text(&window, "Own mapping by subject"), "a source");
    press_anywhere(&mut window, "Go to L1 Is it clear");
    let state = window.state().state();
    assert_eq!(state.screen, Screen::Answer);
    assert_eq!(state.question.as_ref().unwrap().as_str(), "leadership.ownership");
}

#[test]
fn results_fit_a_small_window() {
    for size in SMALL_SIZES {
        let node_state = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
            .answer_all(2)
            .priya_disagrees(3)
            .node_state();
        let (mut window, _) = open_sized(node_state, size);
        window.state_mut().state_mut().open(fake_node::workspace_id(1));
        show_detail(&mut window, "Why this tier");
        wait_until(&mut window, |it| shows_text(it, "To reach Strategic"));
        assert_fits(&window);
    }
}

#[test]
fn an_answer_that_needs_a_date_links_to_the_date_field() {
    let (mut window, fake_node) =
        open(TestReview::begin(Secrecy::Open, ReviewState::Open).answer_all(3).node_state());
    open_due_question(&mut window);
    assert_eq!(window.state().state().screen, Screen::Answer);
    assert!(shows(&window, "last done or tested on"));
    let field = window.get_by_label("Test date");
    assert!(field.accesskit_node().is_focused());
    field.type_text("2026-10-01");
    window.run();
    press_key(&mut window, egui::Key::Enter);
    let requested = fake_node.requested();
    assert!(requested[0].contains("basis: Tested(Date(2026-10-01)"), "{requested:#?}");
}

#[test]
fn a_future_test_date_is_not_saved_and_can_be_corrected() {
    let (mut window, fake_node) =
        open(TestReview::begin(Secrecy::Open, ReviewState::Open).answer_all(3).node_state());
    open_due_question(&mut window);
    let question = window.state().state().question.clone();
    window.get_by_label("Test date").type_text("2030-01-01");
    window.run();
    press_key(&mut window, egui::Key::Enter);
    assert_eq!(window.state().state().question, question);
    assert!(shows(&window, "Not saved yet: this date is in the future"));
    // It can still be corrected after another question was shown.
    for shown in [Some("leadership.ownership".parse().unwrap()), question] {
        window.state_mut().state_mut().question = shown;
        window.run();
    }
    window.get_by_label("Test date").focus();
    window.run();
    window.key_press_modifiers(egui::Modifiers::COMMAND, egui::Key::A);
    window.get_by_label("Test date").type_text("2026-10-01");
    window.run();
    press_key(&mut window, egui::Key::Enter);
    let requested = fake_node.requested();
    assert!(requested[0].contains("basis: Tested(Date(2026-10-01)"), "{requested:#?}");
}

#[test]
fn with_few_answers_the_result_is_brief() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    let window =
        open_reasons(test_review.answer(MARA, "leadership.ownership", level(4)).node_state());
    assert!(shows_text(&window, "No result: 1 of"));
    assert!(shows(&window, "45 questions have no rating") && !shows_text(&window, "To reach"));
}

#[test]
fn the_text_of_a_tier_mentions_the_exception_in_its_rules() {
    let framework = framework();
    let rungs = framework.pack().ladders.iter().flat_map(|it| &it.rungs);
    let strategic = rungs.filter(|it| it.id.as_str() == "strategic");
    let texts: Vec<&str> = strategic.map(|it| framework.localized(&it.text)).collect();
    assert!(texts.iter().any(|it| it.contains("at most one dimension lags behind")), "{texts:?}");
}

#[test]
fn before_the_reveal_a_respondent_sees_no_result_of_their_own_answers() {
    let mut test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open).answer(
        MARA,
        "leadership.ownership",
        level(4),
    );
    set_own_role(&mut test_review.workspace, op::Role::Respondent);
    test_review.review.sealed = false;
    let window = open_page(test_review.node_state());
    assert!(shows_text(&window, "once collecting has ended"));
    assert!(!shows(&window, "Fingerprint") && !shows(&window, "Go to Collect"));
}

#[test]
fn a_summary_is_saved_however_it_is_left_and_survives_a_failed_save() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2);
    let (mut window, fake_node) = open_on(Screen::Result, test_review.node_state());
    press_anywhere(&mut window, "Write a summary");
    super::type_into(&mut window, "Prepared by", "Dana Reyes");
    assert!(fake_node.requested().is_empty(), "half a name isn't saved");
    super::go_to(&mut window, Screen::Plan);
    let requested = fake_node.requested();
    assert!(requested[0].contains("Dana Reyes"), "{requested:?}");
    assert!(!requested[0].contains("Summary"), "only changed fields are saved");
    fake_node.reply::<Save>(Err(Advice::new("The disk is full", "")));
    window.run_steps(3);
    super::go_to(&mut window, Screen::Result);
    assert_eq!(super::typing::field_value(&window, "Prepared by"), "Dana Reyes");
    super::press(&mut window, "Share");
    assert_eq!(fake_node.requested().iter().filter(|it| it.contains("Dana Reyes")).count(), 2);
}

#[test]
fn a_finding_on_result_leads_to_its_row_on_plan_where_it_is_deleted() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2);
    let (mut window, fake_node) = open_on(Screen::Result, test_review.node_state());
    for button in ["Finding: ", "More for ", "Delete the finding"] {
        window.query_all_by_label_contains(button).next().unwrap().click_accesskit();
        window.run();
    }
    let [request] = fake_node.requested().try_into().unwrap();
    assert!(request.contains("deleted: Some("), "{request}");
}

#[test]
fn tier_chart_essentials_and_three_findings_are_in_view_with_few_words_above_them() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2);
    let (mut window, _) = open_sized(test_review.node_state(), egui::vec2(1280.0, 720.0));
    open_workspace_on(&mut window, Screen::Result);
    for (text, nth) in [
        ("is rated Early-Stage", 0),
        ("2.0 of 5", 0),
        ("Dimensions: ", 0),
        ("Show the essential: ", 4),
        ("Finding: ", 2),
    ] {
        let place = window.query_all_by_label_contains(text).nth(nth).unwrap().rect();
        assert!(place.bottom() <= 720.0, "{text}: {place}");
    }
    let chart = window.get_by_label("Dimensions").rect();
    let above = window
        .query_all_by_role(Role::Label)
        .filter(|it| it.rect().bottom() < chart.top() && it.rect().right() > chart.left());
    let text = above.filter_map(|it| it.value()).collect::<Vec<_>>().join(" ");
    // The line that stands in for a summary has about twenty.
    assert!((5..=45).contains(&text.split(' ').count()), "{text}");
}

#[test]
fn finish_offers_to_tick_a_finding_whose_rating_has_recovered() {
    for (level, declines, is_fixed) in [(2, false, false), (3, false, true), (3, true, false)] {
        let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(level);
        let (mut window, fake_node) =
            open_on(Screen::Result, review.open_finding("technology.backup").node_state());
        super::press(&mut window, "Finish review");
        assert_eq!(shows_text(&window, "Mark as fixed"), level == 3);
        if declines {
            window.get_by_role_and_label(Role::CheckBox, "Backup and restore").click();
            window.run();
        }
        super::press(&mut window, "Sign and finish");
        let [change] = super::plan::changes(&fake_node).try_into().unwrap();
        assert_eq!(change.contains("state: Fixed"), is_fixed, "{change}");
    }
}

#[test]
fn actions_without_an_open_finding_have_a_heading() {
    let review = super::plan::test_review().answer_all(3);
    let (window, _) = open_on(Screen::Plan, review.open_finding("technology.backup").node_state());
    assert_eq!(window.query_all_by_label("Other actions").count(), 1);
}

#[test]
fn a_score_in_the_headline_is_not_repeated() {
    let mut review = TestReview::begin(Secrecy::Open, ReviewState::Revealed);
    let samm = shipped_frameworks()
        .into_iter()
        .find(|it| it.pack().id.as_str() == "owasp-samm-2")
        .unwrap();
    review.workspace.frameworks.insert(review.framework.hash(), Arc::clone(&samm));
    review.framework = Arc::clone(&samm);
    for question in samm.questions().into_iter().filter(|it| it.scale.is_some()) {
        let best = samm.scale_of(question).unwrap().levels().last().unwrap().id.clone();
        review = review.answer(MARA, question.id.as_str(), Answer::new(AnswerValue::Option(best)));
    }
    let window = open_page(review.node_state());
    assert!(shows_text(&window, "Software assurance scores 3"));
    assert!(!shows(&window, "3.0 of 3") && !shows(&window, "3.00 of 3"));
}

#[test]
fn finishing_counts_all_undecided_questions() {
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer_all(4)
        .answer(JONAS, "leadership.ownership", level(1))
        .answer(JONAS, "technology.backup", level(1));
    let mut window = open_page(review.node_state());
    press_anywhere(&mut window, "Finish review");
    assert!(shows_text(&window, "People still disagree about 2 questions"));
}
