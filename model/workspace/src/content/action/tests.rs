//! Tests of actions.

use super::*;

fn day(text: &str) -> Date {
    text.parse().unwrap()
}

fn authored(entry: ActionEntry) -> AuthoredEntry {
    AuthoredEntry { entry, by: None, at: Timestamp(0) }
}

fn action(title: &str, entries: impl IntoIterator<Item = ActionEntry>) -> Action {
    let id =
        ActionId::from_bytes(*blake3::hash(title.as_bytes()).as_bytes().first_chunk().unwrap());
    let entries = entries.into_iter().chain([ActionEntry::Title(title.to_owned())]);
    let current_values = entries.map(|it| (it.field(), vec![authored(it)])).collect();
    Action::from_entries(id, current_values, Vec::new()).unwrap()
}

#[test]
fn an_open_action_is_overdue_after_its_due_date() {
    let due = || ActionEntry::Due(Some(day("2026-11-20")));
    let open = action("open", [due()]);
    assert!(!open.is_overdue(day("2026-11-20")));
    assert!(open.is_overdue(day("2026-11-21")));
    let done =
        action("done", [due(), ActionEntry::Status(ActionState::Done(Some(day("2026-11-25"))))]);
    assert!(!done.is_overdue(day("2026-12-01")));
    assert!(!action("whenever", []).is_overdue(day("2999-12-31")));
}

#[test]
fn an_action_needs_a_title_and_a_concurrent_removal_does_not_remove_it() {
    let id = ActionId::from_bytes([1; 16]);
    let with_titles = |titles: &[&str]| {
        let entry = |it: &&str| match *it {
            "" => ActionEntry::Removed,
            title => ActionEntry::Title(title.to_owned()),
        };
        let values = titles.iter().map(|it| authored(entry(it))).collect();
        Action::from_entries(id, BTreeMap::from([(ActionField::Title, values)]), Vec::new())
    };
    assert_eq!(Action::from_entries(id, BTreeMap::new(), Vec::new()), None);
    assert_eq!(with_titles(&[""]), None);
    let conflicting = with_titles(&["", "Test the backups"]).unwrap();
    assert_eq!(conflicting.title, "Test the backups");
    assert_eq!(conflicting.conflicts[&ActionField::Title].len(), 2, "both are shown");
}

#[test]
fn current_entry_returns_the_value_of_each_field() {
    let entries = [
        ActionEntry::Description("at length".to_owned()),
        ActionEntry::Origin(Some(ActionOrigin::Finding("nobody answered".to_owned()))),
        ActionEntry::Review(Some(ReviewId::from_bytes([3; 16]))),
        ActionEntry::Node(Some("backups".parse().unwrap())),
        ActionEntry::Owner(Some(ActionAssignee::Named("the port".to_owned()))),
        ActionEntry::Due(Some(day("2026-12-01"))),
        ActionEntry::Status(ActionState::Dropped(Some(day("2026-12-02")))),
        ActionEntry::Title("x".to_owned()),
    ];
    let action = action("x", entries.clone());
    for entry in entries {
        assert_eq!(action.current_entry(entry.field()), entry);
        let cleared = Action::cleared_entry(entry.field());
        assert_ne!(cleared.as_ref(), Some(&entry));
        assert_eq!(cleared.is_none(), entry.field() == ActionField::Title);
    }
}
