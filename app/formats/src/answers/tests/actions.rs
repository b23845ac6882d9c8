//! Tables of actions.

use muster_model::content::action::{ActionEntry, ActionField, ActionState, MAX_TITLE};

use super::*;

fn read_plan(bytes: impl AsRef<[u8]>) -> TableReading {
    let framework = shipped_framework("five-dimensions").unwrap();
    let file = TableFile::read(&SourceFile { path: "", bytes: bytes.as_ref() }).unwrap();
    let reader = TableReader::new(&file, &framework, &[], "");
    let layouts = file.find_plans();
    reader.read(&reader.propose(layouts[0].clone()), &layouts)
}

fn title(text: &str) -> ActionEntry {
    ActionEntry::Title(text.to_owned())
}

#[test]
fn a_missing_column_changes_nothing_and_an_empty_cell_removes_the_value() {
    let row = read_plan("Status;Title;Due;Cost\nin-progress;'=Test;;20\n").actions.remove(0);
    assert_eq!(row.entries, [title("=Test"), ActionEntry::Due(None)]);
    assert_eq!(
        (row.status, row.unread),
        (Some(ActionState::InProgress), vec![(ActionField::Cost, "20".to_owned())])
    );
}

#[test]
fn a_heading_gives_costs_their_currency_unless_it_has_a_factor() {
    for (heading, cell, cost) in [
        ("Cost (£)", "6000", "6000 GBP"),
        ("Est. costs [CHF]", "6000", "6000 CHF"),
        ("Kosten in Euro", "6000", "6000 EUR"),
        ("Kosten (€)", "6.000", "6000 EUR"),
        ("Cost (£)", "€60", "60 EUR"),
        ("Cost (£k)", "6", ""),
        ("Cost (£ 000)", "6", ""),
        ("Kosten in Tsd. €", "6", ""),
    ] {
        let row = read_plan(format!("Task;Status;{heading}\nOil the gate;open;{cell}\n"))
            .actions
            .remove(0);
        let expected = cost.parse().ok().map(|it| ActionEntry::Cost(Some(it)));
        assert_eq!(row.entries.get(1), expected.as_ref(), "{heading}");
        assert_eq!(row.unread.is_empty(), expected.is_some(), "{heading}");
    }
}

#[test]
fn a_row_of_totals_is_no_action() {
    let rows =
        read_plan("Task,Cost\nTotal rewrite of the plan,£20\nSubtotal,£20\nTotal:,£20\n").actions;
    assert_eq!(rows.iter().map(|it| it.line).collect::<Vec<_>>(), [2]);
}

#[test]
fn a_plan_is_told_from_ratings() {
    let ratings = ["Control;Title;Status;Action", "S1;Roles;Implemented;Sweep the yard"];
    let reading =
        read_plan(workbook(&[&ratings, &["Open items", "ID;Task;Who", "T-1;Oil the gate;Bo"]]));
    assert!(reading.table.is_plan() && reading.actions[0].entries[0] == title("Oil the gate"));
    assert!(!read_plan(ratings.join("\n")).table.is_plan());
}

#[test]
fn only_musters_own_statuses_are_certain() {
    let reading = read_plan("Title,Status\na,Parked\nb,in Arbeit\nc,Resolved\nd,50% done\n");
    let found =
        reading.statuses.iter().map(|it| (it.status.map(ActionState::status_name), it.is_certain));
    assert_eq!(
        found.collect::<Vec<_>>(),
        [(None, false), (None, false), (Some("done"), false), (Some("in progress"), true)]
    );
}

#[test]
fn a_title_is_made_to_fit_and_loses_no_words() {
    let long = "ä".repeat(MAX_TITLE + 1);
    let rows = read_plan(format!("title,status\n\"Oil\nthe gate\",open\n{long},open\n")).actions;
    assert_eq!(rows[0].entries, [title("Oil the gate")]);
    assert_eq!(rows[1].entries, [title(&("ä".repeat(MAX_TITLE - 1) + "…"))]);
    assert_eq!(rows[1].unread, [(ActionField::Title, long)]);
}

#[test]
fn a_typo_in_an_exported_row_is_one_problem_with_its_line() {
    let first = "05".repeat(16);
    let second = "06".repeat(16);
    for row in [
        "zz,b,open,,",
        "#,b,opne,,",
        "#,b,open,soon,",
        "#,b,open,,huge",
        "#,b,open,,,c",
        &format!("{first},b,open,,"),
    ] {
        let text =
            format!("id,title,status,due,cost\n{first},a,open,,\n{}\n", row.replace('#', &second));
        assert_eq!(
            read_plan(text).problems.iter().map(|it| it.line).collect::<Vec<_>>(),
            [Some(3)],
            "{row}"
        );
    }
}

#[test]
fn a_form_that_asks_about_tasks_is_no_plan() {
    assert!(
        !read("five-dimensions", "Timestamp,[S1] Is each task named?\n2026-03-01,Defined\n")
            .table
            .is_plan()
    );
}

#[test]
fn too_many_actions_or_questions_are_one_problem() {
    let text = format!("question,action\n{}", "Locked?,Oil it\n".repeat(MAX_ITEMS + 1));
    assert_eq!(read_plan(&text).problems.len(), 1);
    let found = import_questions(&SourceFile { path: "a.csv", bytes: text.as_bytes() });
    assert!(matches!(found, Err(ImportError::TooLarge(_))));
}

#[test]
fn a_status_after_an_action_is_its_own_unless_it_is_the_level() {
    for (headings, cells, status) in [
        ("Score,Action,Status", "2,Oil the gate,Done", Some("done")),
        ("Score,Action,Evidence status", "2,Oil the gate,Done", None),
        ("Score,Status,Action", "2,Done,Oil the gate", None),
        ("Action,Status", "Oil the gate,In progress", None),
    ] {
        let text = format!("Ref,{headings}\nGV.RM-01,{cells}\n");
        let action = read("nist-csf-2.0", &text).actions.remove(0);
        assert_eq!(action.status.map(ActionState::status_name), status, "{text}");
        assert!(action.unread.is_empty(), "{text}");
    }
}

#[test]
fn the_exact_heading_of_a_field_is_read_wherever_it_stands() {
    for (headings, cells) in [
        (
            "Project description;Original due date;Description;Due date",
            "All work;2040-01-01;Use the spare server;2040-05-06",
        ),
        (
            "Description;Due date;Project description;Original due date",
            "Use the spare server;2040-05-06;All work;2040-01-01",
        ),
    ] {
        let row = read_plan(format!("Summary;Status;{headings}\nTest a restore;To Do;{cells}\n"))
            .actions
            .remove(0);
        let description = ActionEntry::Description("Use the spare server".to_owned());
        let due = ActionEntry::Due("2040-05-06".parse().ok());
        assert_eq!(row.entries, [title("Test a restore"), description, due]);
    }
}

#[test]
fn dated_work_that_names_the_requirements_it_covers_is_a_plan() {
    let text =
        "Name;Status;ETA;Covered requirements\nRun a restore test;In progress;2040-01-10;T5\n";
    let reading = read_plan(text);
    assert!(reading.table.is_plan());
    assert_eq!(
        reading.actions[0].entries[..2],
        [title("Run a restore test"), ActionEntry::Due("2040-01-10".parse().ok())]
    );
    for ratings in [
        "Requirement;Name;Status;ETA\nT5;Backup and restore;In progress;2040-01-10\n",
        "ID;Name;Status\nT5;Backup and restore;In progress\n",
    ] {
        assert!(!read("five-dimensions", ratings).table.is_plan(), "{ratings}");
    }
}

#[test]
fn a_recommendation_that_rows_repeat_is_one_action() {
    let text = "Ref,Score,Recommendation\nGV.OC-01,1,Write it down\nGV.OC-02,1,Write it down\nRC.RP-01,2,Test it\n";
    let actions = read("nist-csf-2.0", text).actions;
    assert_eq!(Vec::from_iter(actions.iter().map(|it| it.subjects.len())), [2, 1]);
}
