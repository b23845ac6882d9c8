//! Tests of action plans that several people edit, also concurrently.
//!
//! [`Story`] explains the scripts of the team and its reviews.

use expect_test::expect;
use muster_base::ids::ActionId;

use super::*;
use crate::{
    content::action::{ActionAssignee, ActionEntry, ActionField, ActionState},
    snapshot::snapshot_diff::SnapshotDiff,
};

fn action_id(label: u8) -> ActionId {
    ActionId::from_bytes([label; 16])
}

fn title(text: &str) -> ActionEntry {
    ActionEntry::Title(text.to_owned())
}

fn due(text: &str) -> ActionEntry {
    ActionEntry::Due(Some(text.parse().unwrap()))
}

impl World {
    pub(super) fn plans(&mut self, who: &str, label: u8, entry: ActionEntry) -> &mut Self {
        self.write_in_dossier(who, DossierEdit::Plan { action: action_id(label), entry })
    }

    /// Reports the status of an action, as members do who aren't facilitators and so have no right
    /// to plan.
    pub(super) fn reports(&mut self, who: &str, label: u8, status: ActionState) -> &mut Self {
        self.write_in_dossier(who, DossierEdit::ReportStatus { action: action_id(label), status })
    }

    /// Lets two people edit the plan concurrently.
    fn plans_concurrently(
        &mut self,
        one: (&str, u8, ActionEntry),
        two: (&str, u8, ActionEntry),
    ) -> &mut Self {
        self.writes_concurrently([one, two].map(|(who, label, entry)| {
            (who, DossierEdit::Plan { action: action_id(label), entry })
        }))
    }
}

/// Describes every action with its history, and the warnings.
fn plan_text(workspace: &Workspace) -> String {
    let mut out = String::new();
    let Some(plan) = workspace.plans.get(&assessment_id()) else { return "no plan".to_owned() };
    for action in plan.actions_as_added() {
        let entries_text = |all: &[ActionEntry]| {
            let all: Vec<String> = all.iter().map(|it| format!("{it:?}")).collect();
            all.join(" ")
        };
        writeln!(
            out,
            "{}: {}",
            action.title,
            entries_text(&[
                action.current_entry(ActionField::Due),
                action.current_entry(ActionField::Status)
            ])
        )
        .unwrap();
        for step in &action.history {
            let status = if step.is_current { "stands" } else { "replaced" };
            let by = step.written.by.map(|it| workspace.members[&it].name.clone()).unwrap();
            let before = entries_text(&step.before);
            writeln!(out, "  {by}: {:?} was [{before}] {status}", step.written.entry).unwrap();
        }
    }
    for warning in &workspace.warnings {
        writeln!(out, "warning: {warning:?}").unwrap();
    }
    out
}

#[test]
fn comments_on_actions_need_no_right_to_plan_and_keep_their_order() {
    let mut world = World::from_story(TEAM);
    world.plans("fay", 1, title("Test the backups"));
    for (who, label, text) in
        [("ben", 1, "who pays?"), ("fay", 1, "the port does"), ("ben", 2, "nobody wrote this down")]
    {
        let subject = Subject::ActionComment(action_id(label));
        world.writes_text(who, FreeTextScope::Plan(assessment_id()), subject, text);
    }
    world.comments("ben", "about a question");
    let shown = world.views("ana").snapshot(&has_every_key);
    let plan = &shown.plans[&assessment_id()];
    assert_eq!(plan.actions.len(), 1);
    let comments: Vec<(String, &str)> = plan.actions[&action_id(1)]
        .comments
        .iter()
        .map(|it| (shown.members[&it.by.unwrap()].name.clone(), it.text.as_str()))
        .collect();
    assert_eq!(comments, [("ben".to_owned(), "who pays?"), ("fay".to_owned(), "the port does")]);
    // A question shows only comments on the question itself.
    let comments = &shown.reviews[&review_id("r")].dossier.comments;
    assert_eq!(comments.len(), 1);
    assert_eq!(shown.warnings, []);
    // The comment appears among the events, like every change of the plan.
    let before = World::from_story(TEAM).views("ana").snapshot(&has_every_key);
    assert_eq!(SnapshotDiff::between(&before, &shown).decisions, 2);
}

#[test]
fn an_action_keeps_its_history() {
    let mut world = World::from_story(TEAM);
    world.plans("fay", 1, title("Test the backups")).plans("fay", 1, due("2026-12-01"));
    world.plans("ana", 1, due("2027-01-15"));
    let done = ActionState::Done(Some("2026-12-20".parse().unwrap()));
    world.plans("fay", 1, ActionEntry::Status(done));
    expect![[r#"
        Test the backups: Due(Some(Date(2027-01-15))) Status(Done(Some(Date(2026-12-20))))
          fay: Title("Test the backups") was [] stands
          fay: Due(Some(Date(2026-12-01))) was [] replaced
          ana: Due(Some(Date(2027-01-15))) was [Due(Some(Date(2026-12-01)))] stands
          fay: Status(Done(Some(Date(2026-12-20)))) was [] stands
    "#]]
    .assert_eq(&plan_text(&world.views("ben").snapshot(&has_every_key)));
}

#[test]
fn concurrent_values_of_a_field_conflict_until_it_is_set_again() {
    let mut world = World::from_story(TEAM);
    world.plans("fay", 1, title("Test the backups"));
    world.plans_concurrently(("fay", 1, due("2026-12-01")), ("ana", 1, due("2027-01-15")));
    // Other fields of the same action, and the same value, are no conflict.
    let owner = |name: &str| ActionEntry::Owner(Some(ActionAssignee::Named(name.to_owned())));
    world.plans_concurrently(
        ("fay", 1, owner("Dee")),
        ("ana", 1, ActionEntry::Description("Both sites".to_owned())),
    );
    world.plans_concurrently(("fay", 1, owner("Eli")), ("ana", 1, owner("Eli")));
    let workspace = world.views("ben").snapshot(&has_every_key);
    let plan = &workspace.plans[&assessment_id()];
    let action = &plan.actions[&action_id(1)];
    assert_eq!(action.conflicts.keys().copied().collect::<Vec<_>>(), [ActionField::Due]);
    let values = action.conflicts[&ActionField::Due].iter().map(|it| (it.entry.clone(), it.by));
    let mut values: Vec<_> = values.collect();
    values.sort();
    let by_fay = (due("2026-12-01"), Some(member("fay")));
    assert_eq!(values, [by_fay, (due("2027-01-15"), Some(member("ana")))]);

    world.plans("ana", 1, due("2027-01-01"));
    let workspace = world.views("ben").snapshot(&has_every_key);
    let plan = &workspace.plans[&assessment_id()];
    assert!(plan.actions[&action_id(1)].conflicts.is_empty());
    assert_eq!(plan.actions[&action_id(1)].history.iter().filter(|it| !it.is_current).count(), 3);
}

#[test]
fn respondents_can_not_plan() {
    let mut world = World::from_story(TEAM);
    world.plans("fay", 1, title("Test the backups")).plans("ben", 1, title("Test nothing"));
    let workspace = world.views("ben").snapshot(&has_every_key);
    assert_eq!(workspace.plans[&assessment_id()].actions[&action_id(1)].title, "Test the backups");
    let refused =
        Warning::ChangeRefused { by: Some("ben".into()), why: ChangeRefusal::OnlyComments };
    assert_eq!(workspace.warnings, [refused]);
}

#[test]
fn the_owner_of_an_action_sets_its_status_and_nothing_else() {
    let mut world = World::from_story(TEAM);
    let assign = |who: &str| ActionEntry::Owner(Some(ActionAssignee::Member(member(who))));
    let done = ActionState::Done(Some("2026-12-20".parse().unwrap()));
    world.plans("fay", 1, title("Test the backups")).plans("fay", 1, assign("ben"));
    world.reports("ben", 1, ActionState::InProgress);
    // The action isn't assigned to Cleo, so her report is ignored and Ben's stays.
    world.reports("cleo", 1, done);
    let status = |world: &World| {
        let shown = world.views("ana").snapshot(&has_every_key);
        (shown.plans[&assessment_id()].actions[&action_id(1)].status, shown.warnings.len())
    };
    assert_eq!(status(&world), (ActionState::InProgress, 0));
    world.reports("ben", 1, done);
    assert_eq!(status(&world), (done, 0));
    // What was reported stays when the action goes to another member. Dropping it needs the right
    // to plan.
    world.plans("fay", 1, assign("cleo"));
    assert_eq!(status(&world), (done, 0));
    world.reports("cleo", 1, ActionState::Open);
    world.reports("cleo", 1, ActionState::Dropped(Some("2026-12-21".parse().unwrap())));
    assert_eq!(status(&world), (ActionState::Open, 1));
}

#[test]
fn a_plan_changes_no_result_and_no_fingerprint() {
    let mut world = World::from_story(TEAM);
    world.answers("ben q restore=4 joiners=2");
    let before = world.views("ben").snapshot(&has_every_key);
    world.plans("fay", 1, title("Test the backups")).plans(
        "fay",
        1,
        ActionEntry::Node(Some(node("restore"))),
    );
    let after = world.views("ben").snapshot(&has_every_key);
    assert_eq!(before.reviews[&review_id("q")], after.reviews[&review_id("q")]);
    let gain = SnapshotDiff::between(&before, &after);
    assert_eq!(gain.decisions, 1);
}
