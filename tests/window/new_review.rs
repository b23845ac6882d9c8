//! Tests of the page New review: from a framework to an open review.

use std::sync::Arc;

use egui::Key;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::ids::{AssessmentId, EnvelopeId, ReviewId};
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{
        Assessment, ReviewState,
        op::{Role, Secrecy},
    },
    rights::refusal::{NamedItem, Refusal},
    snapshot::{Review, Workspace},
};
use muster_scoring::framework::Framework;
use muster_sync::{
    format::address::NetworkMode,
    node::{
        command::{CommandError, Committed},
        state::NodeState,
    },
};
use muster_window::{app::App, bridge::requests::Save, task::window_advice};

use super::{
    SMALL_SIZES, assert_fits,
    fake_node::{self, FakeNode, NO_REQUESTS, set_own_role},
    open_on, open_sized, open_with_bridge, open_workspace_on, press, press_key, reply, shows,
    shows_text, tab_to,
    test_review::{JONAS, MARA, PEOPLE, TestReview, framework, level, node_id, person},
    type_into,
};

fn empty_workspace() -> Workspace {
    fake_node::workspace(1, "Northwind Hospitals", &PEOPLE)
}

fn open_new_review_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_on(Screen::NewReview, node_state)
}

fn open_page(workspace: Workspace) -> (Harness<'static, App>, FakeNode) {
    open_new_review_page(fake_node::node_state(vec![(workspace, NetworkMode::Off)]))
}

/// Clicks the widget whose name contains `text`.
fn press_containing(window: &mut Harness<'_, App>, text: &str) {
    window.get_by_label_contains(text).click_accesskit();
    window.run();
}

/// Enters scope, title and due date of a first review.
fn open_filled_page(workspace: Workspace) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_page(workspace);
    press(&mut window, "More");
    type_into(&mut window, "Scope (optional)", "Whole organisation");
    replace_title(&mut window, "Autumn");
    type_into(&mut window, "Due date (optional)", "2026-12-15");
    (window, fake_node)
}

fn replace_title(window: &mut Harness<'_, App>, title: &str) {
    window.get_by_role_and_label(egui::accesskit::Role::TextInput, "Title").focus();
    window.run();
    window.key_press_modifiers(egui::Modifiers::COMMAND, Key::A);
    window.event(egui::Event::Text(title.to_owned()));
    window.run();
}

/// Starts the review, and returns the only request.
fn start(window: &mut Harness<'_, App>, fake_node: &FakeNode) -> String {
    press(window, "Start review");
    let mut requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    requested.remove(0)
}

fn open_after_closed_review(secrecy: Secrecy) -> (Harness<'static, App>, FakeNode) {
    open_new_review_page(TestReview::begin(secrecy, ReviewState::Closed).node_state())
}

/// Reports that the operation `op` was saved.
fn reply_saved(window: &mut Harness<'_, App>, fake_node: &FakeNode, op: EnvelopeId) {
    let saved = Ok(Committed { envelopes: vec![op], recovery_code: None });
    reply::<Save>(window, fake_node, saved);
}

/// Adds the assessment that the operation `op` created.
fn with_assessment(mut workspace: Workspace, op: EnvelopeId) -> Workspace {
    let framework = framework();
    let id = AssessmentId::of_op(op);
    let assessment = Assessment {
        id,
        framework: framework.hash(),
        title: "Security programme".to_owned(),
        scope: "Whole organisation".to_owned(),
        created: fake_node::NOW,
    };
    workspace.frameworks.insert(framework.hash(), framework);
    workspace.assessments.insert(id, assessment);
    workspace
}

/// Adds the review that the operation `op` opened.
fn with_open_review(mut workspace: Workspace, op: EnvelopeId) -> Workspace {
    fake_node::open_review(&mut workspace, "2026 H2", Secrecy::Blind, ReviewState::Open);
    let (_, review) = workspace.reviews.pop_first().unwrap();
    let with_framework =
        workspace.assessments.values().find(|it| it.framework == framework().hash());
    let id = ReviewId::of_op(op);
    let assessment = with_framework.unwrap().id;
    workspace.reviews.insert(id, Arc::new(Review { id, assessment, ..Review::clone(&review) }));
    workspace
}

fn set_workspace(fake_node: &FakeNode, workspace: Workspace) {
    let node_state = fake_node::node_state(vec![(workspace, NetworkMode::Off)]);
    fake_node.set_node_state(node_state);
}

#[test]
fn the_first_review_starts_with_one_click_and_the_user_answers_everything() {
    let (mut window, fake_node) = open_page(empty_workspace());
    assert!(shows_text(&window, "Recommended") && !shows(&window, "Title"));
    assert_eq!(window.query_all_by_role(egui::accesskit::Role::RadioButton).count(), 4);
    assert!(!shows_text(&window, "Version"));
    let requested = start(&mut window, &fake_node);
    assert!(requested.contains("CreateAssessment") && requested.contains("Security programme"));
    let review = "title: \"2026 H2\", secrecy: Blind, due: Some(Date(2026-12-05))";
    assert!(requested.contains(review) && !requested.contains("baselines"), "{requested}");
    let mara = format!("({:?}, ", person(&empty_workspace(), MARA));
    assert_eq!(requested.matches(&mara).count(), framework().dimensions().len());
}

#[test]
fn entered_values_survive_a_restart() {
    let (window, fake_node) = open_filled_page(empty_workspace());
    drop(window);
    let mut window = open_with_bridge(Box::new(fake_node.clone()));
    open_workspace_on(&mut window, Screen::NewReview);
    assert!(shows_text(&window, "Security programme · Whole organisation"));
    assert!(shows_text(&window, "due 15 December 2026"));
    assert!(start(&mut window, &fake_node).contains("title: \"Autumn\""));
}

#[test]
fn a_field_scrolled_out_of_sight_receives_no_keys() {
    let (mut window, _) = open_filled_page(empty_workspace());
    window.set_size(egui::vec2(1180.0, 420.0));
    window.run();
    press(&mut window, "Less");
    press_containing(&mut window, "More");
    window.event(egui::Event::Text("5".to_owned()));
    window.run();
    assert!(shows_text(&window, "due 15 December 2026"), "the due day is as it was");
}

#[test]
fn a_new_review_is_written_with_its_assessment_and_leads_to_the_next_step() {
    for (people, next) in [(&PEOPLE[..], Screen::Collect), (&PEOPLE[..1], Screen::Answer)] {
        let workspace = || fake_node::workspace(1, "Northwind Hospitals", people);
        let (mut window, fake_node) = open_filled_page(workspace());
        let requested = start(&mut window, &fake_node);
        assert!(requested.contains("CreateAssessment") && requested.contains("Whole organisation"));
        assert!(requested.contains("due: Some(Date(2026-12-15))"));
        assert!(shows(&window, "Starting the review"));

        let created = EnvelopeId::from_bytes([5; 32]);
        let opened = EnvelopeId::from_bytes([6; 32]);
        set_workspace(&fake_node, with_open_review(with_assessment(workspace(), created), opened));
        reply_saved(&mut window, &fake_node, opened);
        assert_eq!(window.state().state().screen, next);
        assert_eq!(window.state().state().review, Some(ReviewId::of_op(opened)));
        assert_eq!(fake_node.requested().len(), 1, "nothing is opened twice");
        assert!(shows(&window, "Autumn has started"));
    }
}

#[test]
fn the_short_form_can_be_chosen_for_a_new_assessment() {
    let (mut window, fake_node) = open_filled_page(empty_workspace());
    press_containing(&mut window, "Short form · ");
    assert!(start(&mut window, &fake_node).contains("baselines: {Name(\"short\")}"));
}

#[test]
fn other_questions_for_an_existing_assessment_apply_from_the_new_review_on() {
    let workspace = with_assessment(empty_workspace(), EnvelopeId::from_bytes([5; 32]));
    let (mut window, fake_node) = open_page(workspace.clone());
    press(&mut window, "More");
    press_containing(&mut window, "Short form · ");
    start(&mut window, &fake_node);
    let opened = EnvelopeId::from_bytes([6; 32]);
    set_workspace(&fake_node, with_open_review(workspace, opened));
    reply_saved(&mut window, &fake_node, opened);
    let [request] = fake_node.requested().try_into().unwrap();
    assert!(request.contains("edit: OpenWithQuestions { open: OpenReview"), "{request}");
    assert!(request.ends_with(r#"baselines: {Name("short")} } }"#), "{request}");
}

#[test]
fn a_wrong_due_date_blocks_and_a_past_one_warns() {
    let (mut window, fake_node) = open_page(empty_workspace());
    press(&mut window, "More");
    type_into(&mut window, "Due date (optional)", "15.1.");
    type_into(&mut window, "Due date (optional)", "2026");
    assert!(shows(&window, "15 January 2026 is in the past"));
    type_into(&mut window, "Due date (optional)", "x");
    assert!(shows_text(&window, "The due date is not valid"));
    press(&mut window, "Start review");
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_refused_review_is_explained_on_this_page() {
    let (mut window, fake_node) = open_page(empty_workspace());
    start(&mut window, &fake_node);
    let refused = CommandError::Refused(Refusal::BadName { what: NamedItem::Review, most: 200 });
    reply::<Save>(&mut window, &fake_node, Err(window_advice(&refused)));
    assert!(shows_text(&window, "The review was not started: A review needs a name of 1 to 200"));
    press(&mut window, "Start review");
    assert_eq!(fake_node.requested().len(), 2, "one can try again");
}

#[test]
fn a_review_of_an_existing_assessment_creates_no_second_one() {
    let workspace = with_assessment(empty_workspace(), EnvelopeId::from_bytes([5; 32]));
    let (mut window, fake_node) = open_page(workspace);
    let requested = start(&mut window, &fake_node);
    assert!(
        requested.contains("OpenReview") && requested.contains("due: Some(Date(2026-12-05))"),
        "{requested}"
    );
}

#[test]
fn an_assessment_that_is_gone_is_no_longer_chosen() {
    let workspace = with_assessment(empty_workspace(), EnvelopeId::from_bytes([5; 32]));
    let (mut window, fake_node) = open_page(workspace);
    press(&mut window, "More");
    press_containing(&mut window, "Security programme: Whole organisation");
    set_workspace(&fake_node, empty_workspace());
    window.run();
    assert!(shows(&window, "Name"), "the review needs a new assessment");
    assert!(start(&mut window, &fake_node).contains("CreateAssessment"));
}

#[test]
fn two_versions_of_one_framework_have_different_labels() {
    let mut workspace = with_assessment(empty_workspace(), EnvelopeId::from_bytes([5; 32]));
    let text = String::from_utf8(framework().canonical_bytes()).unwrap();
    let older_text = text.replacen("\"version\":\"1.3\"", "\"version\":\"0\"", 1);
    let older = Arc::new(Framework::parse(older_text.as_bytes(), "").unwrap());
    assert_ne!(older.hash(), framework().hash());
    for it in workspace.assessments.values_mut() {
        it.framework = older.hash();
    }
    workspace.frameworks = [(older.hash(), older)].into();
    let (window, _) = open_page(workspace);
    let label = "Five dimensions, three tiers: Version";
    let all: Vec<String> = window
        .query_all_by_label_contains(label)
        .filter_map(|it| it.accesskit_node().label())
        .collect();
    assert_eq!(all.len(), 2, "{all:?}");
    assert!(all[0].contains("used here before"), "{all:?}");
    assert!(all[1].ends_with("included with Muster"), "{all:?}");
}

#[test]
fn enter_starts_the_next_review_like_the_last_one_with_an_unused_title() {
    let (mut window, fake_node) = open_after_closed_review(Secrecy::Open);
    assert!(shows(&window, "Same as “2026 H2”"));
    press_key(&mut window, Key::Enter);
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    assert!(
        requested[0].contains("title: \"2026 Q4\", secrecy: Open, due: Some(Date(2026-12-05))")
    );
    assert_eq!(requested[0].matches("Name(\"leadership\")").count(), PEOPLE.len());
    assert_eq!(requested[0].matches("Name(\"staffing\")").count(), PEOPLE.len());
}

#[test]
fn typing_replaces_the_title_and_a_taken_one_is_refused() {
    let (mut window, fake_node) = open_after_closed_review(Secrecy::Blind);
    window.event(egui::Event::Text("2026 H2".to_owned()));
    window.run();
    assert!(shows_text(&window, "already has a review called “2026 H2”"));
    window.event(egui::Event::Text(" again".to_owned()));
    window.run();
    assert!(start(&mut window, &fake_node).contains("title: \"2026 H2 again\""));
}

#[test]
fn same_as_last_time_keeps_assignments_smaller_than_a_dimension() {
    let mut test_review = TestReview::begin(Secrecy::Blind, ReviewState::Closed);
    let jonas = person(&test_review.workspace, JONAS);
    let part = framework().node(&node_id("processes")).unwrap().children[0].id.clone();
    test_review.review.assignments.get_mut(&jonas).unwrap().insert(part.clone());
    let (mut window, fake_node) = open_new_review_page(test_review.node_state());
    start(&mut window, &fake_node);
    assert!(fake_node.requested()[0].contains(&format!("({jonas:?}, {part:?})")));
}

/// Returns an earlier version of the framework: one question has another text, and one was removed
/// later.
fn earlier_framework() -> Arc<Framework> {
    let mut pack = framework().pack().clone();
    "0".clone_into(&mut pack.version);
    let staffing = &mut pack.nodes[1].children;
    staffing[1].text.insert("en".to_owned(), "Is there time?".to_owned());
    let mut removed = staffing[2].clone();
    removed.id = node_id("staffing.luck");
    staffing.push(removed);
    let bytes = serde_json::to_vec(&pack).unwrap();
    Arc::new(Framework::parse(&bytes, "earlier.json").unwrap())
}

#[test]
fn moving_an_assessment_to_another_version_shows_the_consequences_first() {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Closed);
    let earlier = earlier_framework();
    for it in test_review.workspace.assessments.values_mut() {
        it.framework = earlier.hash();
    }
    test_review.workspace.frameworks = [(earlier.hash(), Arc::clone(&earlier))].into();
    test_review.framework = earlier;
    let assessment = *test_review.workspace.assessments.keys().next().unwrap();
    let (mut window, fake_node) = open_new_review_page(
        test_review
            .answer(MARA, "staffing.capacity", level(3))
            .answer(MARA, "staffing.luck", level(2))
            .node_state(),
    );
    assert!(shows_text(&window, "This framework has a newer edition"));
    press(&mut window, "More");
    press_containing(&mut window, "Five dimensions, three tiers: Version 1");
    assert!(shows_text(&window, "used version 0 so far, continues with this one"));
    assert!(shows(&window, "Version 0 to 1.3"));
    assert!(shows(&window, "1 of 1 answers to recheck"), "the question has another text");
    assert!(shows(&window, "1 answer stays where it is"), "the question was removed");
    assert!(shows_text(&window, "the question was removed"));
    assert_eq!(fake_node.requested(), NO_REQUESTS, "the preview changes nothing");
    let requested = start(&mut window, &fake_node);
    assert!(requested.contains(&format!("Migrate {{ from: {assessment:?}")), "{requested}");
    assert_eq!(requested.matches("Name(\"leadership\")").count(), PEOPLE.len());
}

#[test]
fn the_next_review_of_a_moved_assessment_uses_its_later_version() {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Closed);
    let earlier = earlier_framework();
    let latest = framework();
    let earlier_assessment = test_review.workspace.assessments.values_mut().next().unwrap();
    earlier_assessment.framework = earlier.hash();
    let created = fake_node::NOW.plus_millis(1);
    let id = AssessmentId::of_op(EnvelopeId::from_bytes([7; 32]));
    let moved = Assessment { id, framework: latest.hash(), created, ..earlier_assessment.clone() };
    test_review.workspace.assessments.insert(id, moved);
    test_review.workspace.frameworks =
        [(earlier.hash(), Arc::clone(&earlier)), (latest.hash(), latest)].into();
    test_review.framework = earlier;
    let (mut window, fake_node) = open_new_review_page(test_review.node_state());
    press(&mut window, "Start review");
    let requested = fake_node.requested();
    let opened = format!("OpenReview {{ assessment: {id:?}");
    assert!(requested.len() == 1 && requested[0].contains(&opened), "{requested:?}");
}

#[test]
fn an_assessment_can_be_moved_to_a_framework_of_another_name() {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Closed);
    let mut pack = framework().pack().clone();
    pack.id = node_id("questionnaire-2026");
    pack.title = [("en".to_owned(), "Questionnaire 2026".to_owned())].into();
    let bytes = serde_json::to_vec(&pack).unwrap();
    let used = Arc::new(Framework::parse(&bytes, "used.json").unwrap());
    for it in test_review.workspace.assessments.values_mut() {
        it.framework = used.hash();
    }
    test_review.workspace.frameworks = [(used.hash(), Arc::clone(&used))].into();
    test_review.framework = used;
    let (mut window, _) =
        open_new_review_page(test_review.answer(MARA, "staffing.capacity", level(3)).node_state());
    press(&mut window, "More");
    press(&mut window, "Choose another framework");
    press_containing(&mut window, "Five dimensions, three tiers: 46");
    assert!(shows_text(&window, "used “Questionnaire 2026” so far, continues with this one"));
    assert!(shows(&window, "“Questionnaire 2026” to “Five dimensions, three tiers”"));
    assert!(shows(&window, "1 of 1 answers to confirm"));
}

#[test]
fn a_respondent_can_not_open_a_review() {
    let mut workspace = empty_workspace();
    set_own_role(&mut workspace, Role::Respondent);
    let (window, _) = open_page(workspace);
    assert!(shows(&window, "You can't start a review here"));
    assert!(shows(&window, "Only facilitators and owners can start reviews"));
    assert!(!shows(&window, "Start review"));
}

#[test]
fn a_review_is_opened_by_keyboard_alone() {
    let (mut window, fake_node) = open_page(empty_workspace());
    for name in ["More", "Open: Everyone sees every answer immediately.", "Start review"] {
        tab_to(&mut window, name);
        press_key(&mut window, Key::Space);
    }
    let requested = fake_node.requested();
    assert!(requested.len() == 1 && requested[0].contains("secrecy: Open"), "{requested:?}");
}

#[test]
fn the_page_fits_a_small_window() {
    for size in SMALL_SIZES {
        let node_state = fake_node::node_state(vec![(empty_workspace(), NetworkMode::Off)]);
        let (mut window, _) = open_sized(node_state, size);
        open_workspace_on(&mut window, Screen::NewReview);
        assert_fits(&window);
        press_containing(&mut window, "More");
        assert_fits(&window);
        assert!(window.get_by_label("Start review").rect().bottom() < size.y);
    }
}

#[test]
fn one_click_starts_the_next_review() {
    let finished = TestReview::begin(Secrecy::Open, ReviewState::Closed).answer_all(1);
    let (mut window, fake_node) = open_on(Screen::Result, finished.node_state());
    super::press_anywhere(&mut window, "Start the next review");
    assert!(fake_node.requested()[0].contains("OpenReview"), "{:?}", fake_node.requested());
}

#[test]
fn no_review_starts_beside_an_estimate_with_answers() {
    let estimate = TestReview::begin(Secrecy::Open, ReviewState::Open).short_form().answer_all(1);
    let (mut window, fake_node) = open_new_review_page(estimate.node_state());
    assert!(shows_text(&window, "Signing needs all 46 questions"));
    press(&mut window, "Continue with all questions");
    assert!(fake_node.requested()[0].contains("Baselines"), "{:?}", fake_node.requested());
}

#[test]
fn an_estimate_says_why_it_is_not_signed() {
    let estimate = TestReview::begin(Secrecy::Open, ReviewState::Open).short_form().answer_all(1);
    let (mut window, _) = open_on(Screen::Result, estimate.node_state());
    assert!(shows_text(&window, "Signing needs all 46 questions"));
    super::show_detail(&mut window, "Signatures");
    assert!(!shows(&window, "Ask someone to sign"));
}

#[test]
fn a_date_with_two_meanings_is_settled_with_one_click() {
    let (mut window, fake_node) = open_page(empty_workspace());
    press(&mut window, "More");
    type_into(&mut window, "Due date (optional)", "01/03/2027");
    assert!(shows(&window, "3 January 2027"));
    press_containing(&mut window, "1 March 2027");
    assert!(start(&mut window, &fake_node).contains("due: Some(Date(2027-03-01))"));
}
