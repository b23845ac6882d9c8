//! Tests of plan files: hostile and extreme texts.

use muster_base::ids::ActionId;
use muster_core::plan::Progress;

use super::*;

#[test]
fn long_lines_of_a_calendar_are_folded_and_can_be_unfolded() {
    let action = PlanAction {
        id: ActionId::from_bytes([3; 16]),
        title: "Prüfen, ob; die\\Sicherung läuft – ".repeat(6),
        description: "one\ntwo\u{7}".to_owned(),
        origin: None,
        owner: None,
        review_title: String::new(),
        node: None,
        about: String::new(),
        owner_name: "=cmd|'/c calc'!A1".to_owned(),
        due: Date::new(2026, 12, 1),
        cost: None,
        status: action::ActionState::Open,
        progress: Progress::Open,
        first_due: None,
        first_cost: None,
        asked: None,
        no_news_since: None,
        comment: None,
        former_owner: None,

        change_times: Vec::new(),
    };
    let exported_actions = [ExportedAction {
        action: action.clone(),
        finding: String::new(),
        severity: "",
        reason: String::new(),
        address: String::new(),
    }];
    let text = calendar::write_calendar(&exported_actions, &[], "Plan");
    assert!(text.split("\r\n").all(|it| it.len() <= 75), "{text}");
    let lines: Vec<String> = text.replace("\r\n ", "").split("\r\n").map(str::to_owned).collect();
    let title =
        action.title.trim_end().replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,");
    assert!(lines.iter().any(|it| it.trim_end() == format!("SUMMARY:{title}")), "{lines:?}");
    assert!(
        lines.contains(&"DESCRIPTION:one\\ntwo\\nOwner: =cmd|'/c calc'!A1".to_owned()),
        "{lines:?}"
    );
    assert!(lines.contains(&"DUE;VALUE=DATE:20261201".to_owned()));
    for line in ["BEGIN:VTODO", "END:VTODO"] {
        assert_eq!(lines.iter().filter(|it| *it == line).count(), 1, "{lines:?}");
    }
    let rows = table_rows(&exported_actions);
    assert!(rows.iter().all(|it| it.len() == COLUMNS.len()));
    let sheet = String::from_utf8(sheet::write_csv(&rows)).unwrap();
    assert!(sheet.contains("'=cmd") && !sheet.contains(",=cmd"), "{sheet}");
}
