//! Tests of the page Plan: actions from gaps and disagreements, rights, conflicting edits, and
//! undo.

use std::{collections::BTreeMap, sync::Arc};

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::{
    ids::{ActionId, AssessmentId},
    time::Timestamp,
};
use muster_core::{navigation::screen::Screen, use_case::undo::UndoDirection};
use muster_model::{
    content::{
        action::{
            Action, ActionAssignee, ActionComment, ActionEntry, ActionField, ActionPlan,
            ActionState, ActionStep, AddressedFinding, AuthoredEntry,
        },
        edit::Edit,
    },
    control::{
        ReviewState,
        op::{self, Secrecy},
    },
    snapshot::Review,
};
use muster_scoring::{
    answer::{
        Answer, AnswerBasis,
        setting::{Setting, TargetLevel},
    },
    framework::shipped_frameworks,
};
use muster_sync::node::state::NodeState;
use muster_window::{
    app::App,
    command::{Effect, WindowCommand},
};

use super::{
    DEFAULT_SIZE, SMALL_SIZES, Unchecked, assert_fits,
    fake_node::{FakeNode, NO_REQUESTS, NOW, set_own_role},
    go_to, open_new_workspace, open_sized, open_workspace_on, press, press_anywhere, press_key,
    shows, shows_text, tab_to,
    test_review::{JONAS, MARA, PRIYA, TestReview, level, node_id, person},
    type_into,
    typing::field_value,
    wait_until,
};

/// Half of a laptop's screen.
const NARROW: egui::Vec2 = egui::vec2(720.0, 720.0);

fn action_id(n: u8) -> ActionId {
    ActionId::from_bytes([n; 16])
}

/// Adds action number `n`. If a field has several entries, they conflict, and the first one counts.
fn add_action(test_review: &mut TestReview, n: u8, entries: &[ActionEntry]) {
    let by = Some(person(&test_review.workspace, MARA));
    let authored = |it: &ActionEntry| AuthoredEntry {
        entry: it.clone(),
        by,
        at: Timestamp(NOW.0 - 86_400_000),
    };
    let mut current: BTreeMap<ActionField, Vec<AuthoredEntry>> = BTreeMap::new();
    for it in entries {
        current.entry(it.field()).or_default().push(authored(it));
    }
    let step = |it: &ActionEntry| ActionStep {
        written: authored(it),
        before: Vec::new(),
        is_current: true,
    };
    let action =
        Action::from_entries(action_id(n), current, entries.iter().map(step).collect()).unwrap();
    let assessment = AssessmentId::from_bytes([7; 16]);
    let plan = test_review.workspace.plans.entry(assessment).or_default();
    Arc::make_mut(plan).actions.insert(action_id(n), action);
}

fn title(text: &str) -> ActionEntry {
    ActionEntry::Title(text.to_owned())
}

fn due(text: &str) -> ActionEntry {
    ActionEntry::Due(Some(text.parse().unwrap()))
}

/// Returns a review with three actions: an overdue one of the user, one of a third party, and a
/// closed one.
pub(super) fn test_review() -> TestReview {
    let mut test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer_all(2)
        .answer(PRIYA, "technology.backup", level(4));
    let me = test_review.workspace.me.unwrap();
    let overdue = [
        title("Name an owner"),
        ActionEntry::Node(Some(node_id("leadership.ownership"))),
        ActionEntry::Owner(Some(ActionAssignee::Member(me))),
        due("2020-01-01"),
    ];
    add_action(&mut test_review, 1, &overdue);
    let of_third_party = [
        title("Rehearse the alarm"),
        ActionEntry::Owner(Some(ActionAssignee::Named("The port".to_owned()))),
        ActionEntry::Status(ActionState::InProgress),
    ];
    add_action(&mut test_review, 2, &of_third_party);
    let done = ActionEntry::Status(ActionState::Done(Some("2026-01-31".parse().unwrap())));
    add_action(&mut test_review, 3, &[title("Buy a second lock"), done]);
    test_review
}

fn open_page_sized(node_state: NodeState, size: egui::Vec2) -> (Harness<'static, App>, FakeNode) {
    let (mut window, fake_node) = open_sized(node_state, size);
    open_workspace_on(&mut window, Screen::Plan);
    (window, fake_node)
}

fn open_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode) {
    open_page_sized(node_state, DEFAULT_SIZE)
}

pub(super) fn open_details(window: &mut Harness<'_, App>, title: &str) {
    press_anywhere(window, &format!("Details of “{title}”"));
}

/// Returns each change that the window requested, with all its edits.
pub(super) fn changes(fake_node: &FakeNode) -> Vec<String> {
    fake_node.state_mut().changesets.iter().map(|it| format!("{it:?}")).collect()
}

/// Opens the cell called `name`, types `text` over its value, and presses `key`.
pub(super) fn edit_cell(window: &mut Harness<'_, App>, name: &str, text: &str, key: egui::Key) {
    press_anywhere(window, name);
    window.event(egui::Event::Text(text.to_owned()));
    window.run();
    press_key(window, key);
}

#[test]
fn an_action_is_typed_below_its_finding() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    open_details(&mut window, "Emergency communication");
    edit_cell(
        &mut window,
        "Add an action to “Emergency communication”",
        "Never mind",
        egui::Key::Escape,
    );
    window.get_by_label_contains("Add an action to “").scroll_to_me();
    window.run();
    // With the mouse, whose click must not count as leaving the new field.
    press(&mut window, "Add an action to “Emergency communication”");
    window.event(egui::Event::Text("Fill the rota".to_owned()));
    press_key(&mut window, egui::Key::Enter);
    let requested = changes(&fake_node);
    assert_eq!(requested.len(), 1, "{requested:?}");
    assert!(
        ["Title(\"Fill the rota\")", "AddressedFinding"].iter().all(|it| requested[0].contains(it)),
        "{requested:?}"
    );
}

#[test]
fn a_dropped_list_of_actions_is_imported_with_the_columns_that_the_user_confirms() {
    let test_review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(2);
    let (mut window, fake_node) = open_page(test_review.node_state());
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("tasks.csv");
    std::fs::write(&path, "Yard\nNo,Task,Keeper,Deadline\n1,Oil the gate,Jonas,late May\n")
        .unwrap();
    super::drop_file(&mut window, &path);
    super::wait_for(&mut window, "New: Oil the gate");
    assert!(shows_text(&window, "late May (read as Keep as text)"));
    muster_window_tests::choose_in_table(&mut window, "Column C · Keeper", "Owner");
    press(&mut window, "Import");
    let requested = fake_node.requested();
    assert!(
        ["Oil the gate", "Member(", ": late May"].iter().all(|it| requested[0].contains(it)),
        "{requested:?}"
    );
}

#[test]
fn a_blind_review_shows_no_findings_while_answers_are_collected() {
    let mut test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open)
        .answer_all(2)
        .target("leadership", 4, &[]);
    test_review.review.sealed = false;
    let (mut window, _) = open_page(test_review.node_state());
    assert!(
        shows(&window, "Findings appear when collecting has ended")
            && !shows_text(&window, "Fixed: ")
    );
    super::targets::open_detail(&mut window, "Targets");
    assert!(!shows_text(&window, "Leadership: 2"));
}

#[test]
fn the_page_says_what_is_open_and_what_the_total_leaves_out() {
    let mut test_review = test_review();
    let dropped = ActionState::Dropped(Some("2099-01-01".parse().unwrap()));
    for (n, cost, status) in [
        (4, "1234567.5 EUR", ActionState::Open),
        (5, "500 CHF", ActionState::Open),
        (6, "9 EUR", dropped),
    ] {
        add_action(
            &mut test_review,
            n,
            &[title(cost), ActionEntry::Cost(cost.parse().ok()), ActionEntry::Status(status)],
        );
    }
    let (window, _) = open_page(test_review.node_state());
    assert!(shows_text(&window, "5 open"));
    assert!(shows(&window, "Total at least CHF 500 + €1,234,567.50"));
}

#[test]
fn a_cell_saves_only_its_own_field_however_it_is_left() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    let has_focus =
        |window: &Harness<'_, App>, name| window.get_by_label(name).accesskit_node().is_focused();
    edit_cell(&mut window, "Cost: Name an owner", "€3,000", egui::Key::Enter);
    assert!(has_focus(&window, "Cost: Name an owner"));
    edit_cell(&mut window, "Due: Name an owner", "1 June 2099", egui::Key::Tab);
    assert!(has_focus(&window, "Cost: Name an owner"));
    edit_cell(&mut window, "What to do: Name an owner", "Name two", egui::Key::End);
    go_to(&mut window, Screen::Collect);
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 3, "{requested:?}");
    for (request, value) in
        requested.iter().zip(["cents: 300000", "2099-06-01", "Title(\"Name two\")"])
    {
        assert!(request.contains(value) && request.matches("ActionId").count() == 1, "{request}");
    }
}

#[test]
fn a_wrong_amount_or_day_stays_in_its_cell_with_the_reason() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    for key in [egui::Key::Enter, egui::Key::Tab] {
        for (cell, text, reason) in [
            ("Cost", "€3.000", "is ambiguous"),
            ("Cost", "a lot", "an amount such as"),
            ("Due", "3/4/2027", "Enter a date like"),
            ("Due", "31 June 2027", "Enter a date like"),
        ] {
            let name = format!("{cell}: Name an owner");
            edit_cell(&mut window, &name, text, key);
            go_to(&mut window, Screen::Collect);
            go_to(&mut window, Screen::Plan);
            assert!(shows_text(&window, reason), "{text}");
            assert_eq!(field_value(&window, &name), text);
            window.get_by_label(&name).focus();
            window.run();
            press_key(&mut window, egui::Key::Escape);
            assert!(!shows_text(&window, reason), "{text}");
        }
    }
    assert_eq!(fake_node.requested(), NO_REQUESTS);
}

#[test]
fn a_month_a_quarter_and_a_bare_amount_are_saved() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    let cells = [
        ("Due", "end of March", "-03-31"),
        ("Due", "Q2 2099", "2099-06-30"),
        ("Cost", "3000", "cents: 300000"),
    ];
    for (cell, text, _) in cells {
        edit_cell(&mut window, &format!("{cell}: Name an owner"), text, egui::Key::Enter);
    }
    assert_saved(&fake_node, &cells.map(|(.., saved)| saved));
}

/// Checks that the window requested one change for each of `parts`, which contains it.
fn assert_saved(fake_node: &FakeNode, parts: &[&str]) {
    let changes = changes(fake_node);
    assert_eq!(changes.len(), parts.len(), "{changes:#?}");
    for (change, part) in changes.iter().zip(parts) {
        assert!(change.contains(part), "{part}: {change}");
    }
}

/// Scrolls to the widget called `name`, and clicks it with the mouse.
fn click(window: &mut Harness<'_, App>, name: &str) {
    window.get_by_label(name).scroll_to_me();
    window.run();
    press(window, name);
}

#[test]
fn a_day_is_chosen_in_the_calendar_with_the_mouse_or_the_arrow_keys() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    click(&mut window, "Due: Name an owner");
    press(&mut window, "Next month");
    press(&mut window, "29 February 2020");
    assert!(!shows(&window, "Next month"));
    click(&mut window, "Due: Name an owner");
    for key in [egui::Key::ArrowDown, egui::Key::PageDown, egui::Key::ArrowRight, egui::Key::Tab] {
        press_key(&mut window, key);
    }
    assert!(window.get_by_label("Cost: Name an owner").accesskit_node().is_focused());
    assert_saved(&fake_node, &["2020-02-29", "2020-02-09"]);
}

#[test]
fn typing_into_the_menu_of_owners_completes_a_name_but_no_abbreviation() {
    let test_review = test_review();
    let jonas = format!("{:?}", person(&test_review.workspace, JONAS));
    let (mut window, fake_node) = open_page(test_review.node_state());
    let type_owner = |window: &mut Harness<'_, App>, text: &str| {
        click(window, "Owner: Name an owner");
        window.event(egui::Event::Text(text.to_owned()));
        window.run();
    };
    for text in ["web", "JO"] {
        type_owner(&mut window, text);
        press_key(&mut window, egui::Key::Enter);
    }
    type_owner(&mut window, "Jon");
    press_key(&mut window, egui::Key::ArrowDown);
    press_key(&mut window, egui::Key::Enter);
    type_owner(&mut window, "Jo");
    press(&mut window, "Someone else: Jo");
    assert_saved(&fake_node, &[&jonas, "Named(\"JO\")", "Named(\"Jon\")", "Named(\"Jo\")"]);
}

#[test]
fn a_title_has_more_room_than_its_owner_in_a_new_window() {
    let (mut window, _fake_node) =
        open_page_sized(test_review().node_state(), egui::vec2(1180.0, 780.0));
    wait_until(&mut window, |it| shows(it, "What to do: Name an owner"));
    let left = |cell| window.get_by_label(&format!("{cell}: Name an owner")).rect().left();
    assert!(left("Owner") - left("What to do") > 230.0);
}

#[test]
fn an_action_is_moved_to_a_finding_and_keeps_its_title() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    open_details(&mut window, "Rehearse the alarm");
    press_anywhere(&mut window, "Choose its finding");
    window.get_by_role_and_label(Role::Button, "Incident response plan").click_accesskit();
    window.run();
    let request = &changes(&fake_node)[0];
    assert!(request.contains("AddressedFinding") && !request.contains("Title"), "{request}");
}

#[test]
fn an_action_is_deleted_in_the_menu_of_its_row() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    open_details(&mut window, "Rehearse the alarm");
    press_anywhere(&mut window, "More for Rehearse the alarm");
    press_anywhere(&mut window, "Delete the action");
    assert!(fake_node.requested()[0].contains("Removed"));
}

#[test]
fn an_owner_is_chosen_from_the_list_or_typed() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    press_anywhere(&mut window, "Owner: Name an owner");
    press_anywhere(&mut window, "The port");
    press_anywhere(&mut window, "Owner: Name an owner");
    edit_cell(&mut window, "Someone else", "The yard", egui::Key::Enter);
    let requested = fake_node.requested();
    assert!(
        requested[0].contains("The port") && requested[1].contains("The yard"),
        "{requested:?}"
    );
}

#[test]
fn a_typed_name_finds_its_owner_by_the_whole_name_before_a_word_of_it() {
    for (typed, found) in [("weber", "Member("), ("port", "\"port\""), ("gate", "\"Gate\"")] {
        let mut test_review = test_review();
        for (n, name) in [(4, "Gate"), (5, "Gate house")] {
            let owner = ActionEntry::Owner(Some(ActionAssignee::Named(name.to_owned())));
            add_action(&mut test_review, n, &[title(&format!("Oil hinge {n}")), owner]);
        }
        let (mut window, fake_node) = open_page(test_review.node_state());
        press_anywhere(&mut window, "Owner: Name an owner");
        edit_cell(&mut window, "Someone else", typed, egui::Key::Enter);
        let requested = fake_node.requested();
        assert!(requested[0].contains(found), "{typed}: {requested:?}");
    }
}

#[test]
fn ticking_a_finding_completes_only_its_own_action_in_the_same_change() {
    let mut test_review = test_review().open_finding("leadership.ownership");
    let link = AddressedFinding { id: node_id("leadership.ownership"), aim: None };
    add_action(&mut test_review, 4, &[title("Sign the mandate"), ActionEntry::Finding(Some(link))]);
    let (mut window, fake_node) = open_page(test_review.node_state());
    assert!(!shows(&window, "Done: Sign the mandate"), "the row has one tick");
    press_anywhere(&mut window, "Fixed: Accountab");
    let [change] = changes(&fake_node).try_into().unwrap();
    assert!(change.contains("Fixed") && change.matches("Done(").count() == 1, "{change}");
}

#[test]
fn an_owner_who_became_a_member_later_is_offered_once() {
    let mut test_review = test_review();
    let owner = ActionEntry::Owner(Some(ActionAssignee::Named("Jonas Weber".to_owned())));
    add_action(&mut test_review, 4, &[title("Oil the gate"), owner]);
    let (mut window, _) = open_page(test_review.node_state());
    let before = window.query_all_by_label("Jonas Weber").count();
    press_anywhere(&mut window, "Owner: Name an owner");
    assert_eq!(window.query_all_by_label("Jonas Weber").count(), before + 1);
}

#[test]
fn an_action_that_was_done_before_the_first_review_is_listed() {
    let (window, _) = open_page(test_review().node_state());
    assert!(shows(&window, "Done: Buy a second lock"));
}

#[test]
fn a_completed_routine_is_undone_with_its_date_and_offered_as_a_test() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_review_with_gap(&folder);
    let review = stored_review(&window).id;
    let question = node_id("technology.backup");
    let answers = vec![(question.clone(), Some(level(4)))];
    window.state_mut().run_case(Unchecked(Edit::Answer { review, answers }));
    window.state_mut().state_mut().go(Screen::Plan);
    let answer = |window: &Harness<'_, App>| {
        stored_review(window)
            .lanes
            .values()
            .find_map(|it| it.answers.get(&question)?.now.answer.clone())
    };
    wait_until(&mut window, |it| answer(it).is_some());
    press_anywhere(&mut window, "More");
    press_anywhere(&mut window, "Restore an important system");
    wait_until(&mut window, |it| shows_text(it, "Done: Restore"));
    let state = |it: &Harness<'_, App>| {
        let plan = stored_plan(it);
        (plan.routines().next().unwrap().due, plan.follow_ups.len())
    };
    let before = state(&window);
    press_anywhere(&mut window, "Done: Restore");
    type_into(&mut window, "Hours to restore", "6");
    press_key(&mut window, egui::Key::Enter);
    wait_until(&mut window, |it| state(it).0 > before.0);
    window.state_mut().push_effect(Effect::Run(WindowCommand::Undo));
    wait_until(&mut window, |it| state(it) == before);
    window.state_mut().push_effect(Effect::Run(WindowCommand::Redo));
    wait_until(&mut window, |it| state(it).1 == 1);

    window.state_mut().state_mut().question = Some(question.clone());
    go_to(&mut window, Screen::Answer);
    assert!(shows_text(&window, "6 hours to restore"));
    press_anywhere(&mut window, "Use this as the test");
    wait_until(&mut window, |it| matches!(answer(it).unwrap().basis, AnswerBasis::Tested(_)));
}

#[test]
fn an_action_is_written_with_the_keyboard_alone() {
    let (mut window, fake_node) = open_page(test_review().node_state());
    press_key(&mut window, egui::Key::N);
    window.event(egui::Event::Text("Test the backups".to_owned()));
    press_key(&mut window, egui::Key::Enter);
    let requested = fake_node.requested();
    assert_eq!(requested.len(), 1, "{requested:?}");
    for part in ["Title(\"Test the backups\")", "Review(Some("] {
        assert!(requested[0].contains(part), "{requested:?}");
    }
    assert!(!requested[0].contains("Cost"), "empty fields are not written: {requested:?}");
}

#[test]
fn a_row_is_edited_unfolded_and_ticked_with_the_keyboard_alone() {
    let (mut window, fake_node) = open_page_sized(test_review().node_state(), NARROW);
    tab_to(&mut window, "Fixed: Incident response plan");
    press_key(&mut window, egui::Key::Space);
    tab_to(&mut window, "Finding: Incident response plan");
    let typed = ["No plan", "Write one", "Marit", "1 June 2099", "€500"];
    for text in typed {
        window.event(egui::Event::Text(text.to_owned()));
        window.run();
        press_key(&mut window, egui::Key::Tab);
    }
    press_key(&mut window, egui::Key::Enter);
    assert!(shows(&window, "Accept the risk"));
    let changes = changes(&fake_node);
    let expected = ["Fixed", "No plan", "Write one", "Marit", "2099-06-01", "cents: 50000"];
    assert_eq!(changes.len(), expected.len(), "{changes:#?}");
    for (change, part) in changes.iter().zip(expected) {
        assert!(change.contains(part), "{part}: {change}");
    }
}

#[test]
fn a_respondent_can_read_but_not_change_the_plan() {
    let mut test_review = test_review();
    set_own_role(&mut test_review.workspace, op::Role::Respondent);
    let (mut window, fake_node) = open_page(test_review.node_state());
    assert!(shows(
        &window,
        "Only facilitators edit the plan; you can tick your own actions, and comment on a date or cost"
    ));
    open_details(&mut window, "Rehearse the alarm");
    press_key(&mut window, egui::Key::N);
    for control in ["Add an action", "Add a finding", "What to do", "Due: ", "More for "] {
        assert!(!shows_text(&window, control), "{control}");
    }
    assert!(window.get_by_label("Done: Rehearse the alarm").accesskit_node().is_disabled());

    // A respondent can tick an action that they own.
    press_anywhere(&mut window, "Done: Name an owner");
    let [change] = changes(&fake_node).try_into().unwrap();
    assert!(change.contains("Status(Done("), "{change}");
}

#[test]
fn a_colleagues_last_page_leads_to_their_actions_once_the_review_is_finished() {
    let mut test_review = test_review();
    test_review.review.state = ReviewState::Closed;
    set_own_role(&mut test_review.workspace, op::Role::Respondent);
    let me = person(&test_review.workspace, MARA);
    test_review.review.lanes.get_mut(&me).unwrap().submitted = Some((NOW, Vec::new()));
    let (mut window, _) = open_sized(test_review.node_state(), DEFAULT_SIZE);
    open_workspace_on(&mut window, Screen::Answer);
    press(&mut window, "You own 1 action");
    assert_eq!(window.state().state().screen, Screen::Plan);
}

#[test]
fn every_member_can_comment_on_an_action() {
    for role in [op::Role::Respondent, op::Role::Facilitator] {
        let mut test_review = test_review();
        let me = test_review.workspace.me.unwrap();
        let by = Some(person(&test_review.workspace, JONAS));
        test_review.workspace.members.get_mut(&me).unwrap().role = role;
        let plan = test_review.workspace.plans.values_mut().next().unwrap();
        let action = Arc::make_mut(plan).actions.get_mut(&action_id(1)).unwrap();
        let text = "who pays for it?".to_owned();
        action.comments.push(ActionComment { text, by, at: NOW });
        let (mut window, fake_node) = open_page(test_review.node_state());
        open_details(&mut window, "Name an owner");
        assert!(shows_text(&window, "who pays for it?"));
        edit_cell(&mut window, "Comment: Name an owner", "the port does", egui::Key::Enter);
        let requested = fake_node.requested();
        assert_eq!(requested.len(), 1, "{requested:?}");
        assert!(requested[0].contains("CommentAction {"), "{requested:?}");
        assert!(requested[0].contains("the port does"), "{requested:?}");
        // The row stays unfolded.
        assert!(shows(&window, "History"));
    }
}

#[test]
fn conflicting_values_of_an_action_are_listed_on_the_page_conflicts() {
    for role in [op::Role::Respondent, op::Role::Facilitator] {
        let mut test_review = test_review();
        set_own_role(&mut test_review.workspace, role);
        add_action(
            &mut test_review,
            4,
            &[title("Count the keys"), due("2027-01-01"), due("2027-03-01")],
        );
        let (mut window, fake_node) = open_page(test_review.node_state());
        crate::open_conflicts(&mut window);
        assert!(shows(&window, "Due date of “Count the keys”"));
        let keep = window.get_by_label_contains("Keep that: 1 March 2027");
        if role == op::Role::Respondent {
            assert!(keep.accesskit_node().is_disabled());
            assert!(shows(&window, "A facilitator or owner chooses for the group"));
            continue;
        }
        press_anywhere(&mut window, "Keep that: 1 March 2027");
        assert!(fake_node.requested()[0].contains("Due(Some(Date(2027-03"));
        press_anywhere(&mut window, "Rewrite: Due date");
        assert_eq!(window.state().state().screen, Screen::Plan);
        assert!(shows(&window, "Comment: Count the keys"));
    }
}

#[test]
fn a_disagreement_becomes_an_action() {
    for place in ["All questions", "Details"] {
        let (mut window, fake_node) = open_page(test_review().node_state());
        go_to(&mut window, Screen::Discuss);
        press_anywhere(&mut window, place);
        press_anywhere(&mut window, "Add an action");
        assert_eq!(window.state().state().screen, Screen::Discuss, "the page stays");
        let requested = fake_node.requested();
        assert!(
            requested[0].contains("Disagreement(Name(\"technology.backup\"))"),
            "{requested:?}"
        );
        assert!(requested[0].contains("Resolve the disagreement: "), "{requested:?}");
    }
}

#[test]
fn the_rows_and_their_details_fit_a_small_window() {
    for size in SMALL_SIZES.into_iter().chain([NARROW]) {
        let (mut window, _) = open_page_sized(test_review().node_state(), size);
        for row in ["Name an owner", "Incident response plan"] {
            open_details(&mut window, row);
            assert_fits(&window);
        }
        press_anywhere(&mut window, "Accept the risk");
        assert_fits(&window);
        press(&mut window, "Cancel");
    }
}

fn stored_review(window: &Harness<'_, App>) -> Arc<Review> {
    let node_state = window.state().node_state();
    let workspace = &node_state.workspaces.values().next().unwrap().workspace;
    Arc::clone(workspace.reviews.values().next().unwrap())
}

fn stored_plan(window: &Harness<'_, App>) -> ActionPlan {
    let app = window.state();
    let node_state = app.node_state();
    let found =
        node_state.workspaces.values().next().and_then(|it| it.workspace.plans.values().next());
    found.map_or_default(|it| ActionPlan::clone(it))
}

/// Opens a window over a real node, in a review with one answer below its target.
fn open_review_with_gap(folder: &tempfile::TempDir) -> Harness<'static, App> {
    let mut window = open_new_workspace(&folder.path().join("data"));
    let pack = shipped_frameworks().remove(0).canonical_bytes();
    let create =
        Edit::CreateAssessment { pack, title: "Security".to_owned(), scope: String::new() };
    window.state_mut().run_case(Unchecked(create));
    let first = |window: &Harness<'_, App>| {
        let node_state = window.state().node_state();
        node_state
            .workspaces
            .values()
            .next()
            .and_then(|it| it.workspace.assessments.keys().next().copied())
    };
    wait_until(&mut window, |it| first(it).is_some());
    let assessment = first(&window).unwrap();
    window.state_mut().run_case(super::plain_review(assessment));
    let review = |window: &Harness<'_, App>| {
        let node_state = window.state().node_state();
        node_state
            .workspaces
            .values()
            .next()
            .and_then(|it| it.workspace.reviews.keys().next().copied())
    };
    wait_until(&mut window, |it| review(it).is_some());
    let review = review(&window).unwrap();
    let answers = vec![(node_id("leadership.ownership"), Some(level(2)))];
    window.state_mut().run_case(Unchecked(Edit::Answer { review, answers }));
    let target_level = Some(TargetLevel::Option("level4".parse().unwrap()));
    let settings = vec![Setting::Target { node: node_id("leadership.ownership"), target_level }];
    window.state_mut().run_case(Unchecked(Edit::Set {
        assessment,
        review: Some(review),
        settings,
    }));
    window
}

fn unfold_only_finding(window: &mut Harness<'_, App>) {
    window.state_mut().state_mut().go(Screen::Plan);
    wait_until(window, |it| shows_text(it, "Details of “") && it.state().is_idle(&it.ctx));
    press_anywhere(window, "Details of “");
}

#[test]
fn a_suggested_fix_is_stored_with_its_first_edit_which_can_be_undone() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_review_with_gap(&folder);
    unfold_only_finding(&mut window);
    let suggested = window.get_by_label_contains("What to do: ").value().unwrap();
    edit_cell(&mut window, "Cost: ", "€500", egui::Key::Enter);
    wait_until(&mut window, |it| stored_plan(it).actions.len() == 1);
    let stored = stored_plan(&window).actions.into_values().next().unwrap();
    assert_eq!(suggested, format!("Suggested: {}", stored.title));
    assert_eq!(stored.node, Some(node_id("leadership.ownership")));
    assert!(stored.review.is_some() && stored.finding.is_some());

    window.state_mut().push_effect(Effect::Run(WindowCommand::Undo));
    wait_until(&mut window, |it| stored_plan(it).actions.is_empty());
    assert!(stored_plan(&window).follow_ups.is_empty());
    window.state_mut().push_effect(Effect::Run(WindowCommand::Redo));
    wait_until(&mut window, |window| {
        stored_plan(window)
            .actions
            .values()
            .any(|it| it.title == stored.title && it.cost == stored.cost)
    });
}

#[test]
fn undo_right_after_an_edit_reverts_only_that_edit() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_review_with_gap(&folder);
    let question = node_id("leadership.ownership");
    let has_target =
        |it: &Harness<'_, App>| stored_review(it).settings.targets().contains_key(&question);
    let has_step = |it: &Harness<'_, App>, direction| {
        let state = it.state().state();
        state.undo.next(direction, state.workspace.unwrap()).is_some()
    };
    wait_until(&mut window, has_target);
    wait_until(&mut window, |it| has_step(it, UndoDirection::Undo));
    // Undo follows immediately, before the change is saved.
    let answers = vec![(question.clone(), Some(level(4)))];
    let review = stored_review(&window).id;
    window.state_mut().run_case(Unchecked(Edit::Answer { review, answers }));
    window.state_mut().push_effect(Effect::Run(WindowCommand::Undo));
    window.state_mut().push_effect(Effect::Run(WindowCommand::Redo));
    let has_answer = |window: &Harness<'_, App>, expected: Answer| {
        let review = stored_review(window);
        let mut answers = review.lanes.values().filter_map(|it| it.answers.get(&question));
        answers.any(|it| it.now.answer.as_deref() == Some(&expected))
    };
    wait_until(&mut window, |it| !has_step(it, UndoDirection::Redo) && has_answer(it, level(4)));
    assert!(has_target(&window), "the target is not undone");
    window.state_mut().push_effect(Effect::Run(WindowCommand::Undo));
    wait_until(&mut window, |it| has_answer(it, level(2)));
    assert!(has_target(&window), "the target is not undone");
}

#[test]
fn the_owner_is_next_after_the_title_of_a_new_action() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_review_with_gap(&folder);
    unfold_only_finding(&mut window);
    for (title, key) in [("Oil the gate", egui::Key::Tab), ("Lock it", egui::Key::Enter)] {
        edit_cell(&mut window, "Add an action to “", title, key);
        let owner = format!("Owner: {title}");
        wait_until(&mut window, |window| {
            window.query_by_label(&owner).is_some_and(|it| it.accesskit_node().is_focused())
        });
    }
    assert_eq!(stored_plan(&window).actions.len(), 2);
}

#[test]
fn typing_fills_the_focused_cell() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_review_with_gap(&folder);
    unfold_only_finding(&mut window);
    for (title, owner) in [("Oil the gate", "Marit Bos"), ("Lock it", "Marit")] {
        edit_cell(&mut window, "Add an action to “", title, egui::Key::Tab);
        for (field, typed, shown) in
            [("Owner", owner, "Marit Bos"), ("Due", "15 June 2099", "15 Jun")]
        {
            let name = format!("{field}: {title}");
            wait_until(&mut window, |window| {
                window.query_by_label(&name).is_some_and(|it| it.accesskit_node().is_focused())
            });
            for letter in typed.chars() {
                window.event(egui::Event::Text(letter.to_string()));
                window.step();
            }
            press_key(&mut window, egui::Key::Tab);
            wait_until(&mut window, |window| {
                let cell = window.query_by_role_and_label(Role::Button, &name);
                cell.and_then(|it| it.value()).is_some_and(|it| it.starts_with(shown))
            });
        }
    }
}

#[test]
fn an_owner_typed_before_the_new_row_appears_is_kept() {
    let folder = tempfile::tempdir().unwrap();
    let mut window = open_review_with_gap(&folder);
    unfold_only_finding(&mut window);
    press_anywhere(&mut window, "Add an action to “");
    window.event(egui::Event::Text("Lock it".to_owned()));
    window.key_down(egui::Key::Tab);
    window.event(egui::Event::Text("Marit".to_owned()));
    wait_until(&mut window, |window| {
        window
            .query_by_label("Owner: Lock it")
            .and_then(|it| it.value())
            .is_some_and(|it| it == "Marit")
    });
}

#[test]
fn a_long_plan_draws_only_the_rows_in_view_and_tab_reaches_the_others() {
    let mut test_review = test_review();
    for n in 20..250 {
        add_action(&mut test_review, n, &[ActionEntry::Title(format!("Task {n:03}"))]);
    }
    let (mut window, _) = open_sized(test_review.node_state(), DEFAULT_SIZE);
    open_workspace_on(&mut window, Screen::Plan);
    let ((), work) = muster_base::work::measure(|| window.step());
    assert!((5..30).contains(&work.rows_drawn), "{} rows", work.rows_drawn);
    let is_far_row_drawn = |window: &Harness<'_, App>| shows_text(window, "Task 045");
    assert!(!is_far_row_drawn(&window));
    for _ in 0..250 {
        if is_far_row_drawn(&window) {
            return;
        }
        press_key(&mut window, egui::Key::Tab);
    }
    panic!("Tab doesn't lead through the rows");
}
