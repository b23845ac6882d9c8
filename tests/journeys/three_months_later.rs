//! Three months after a review: five owners without Muster report on their actions, and the board
//! gets today's page.

use std::{fs, path::Path};

use egui::{Key, accesskit::Role};
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use muster_base::time::Date;
use muster_system::local_time;

use super::{User, assert_no_warnings, board};

/// Title and owner of each action, and the days from the review to its due date.
const ACTIONS: [(&str, &str, i64); 7] = [
    ("Restore the booking system", "Ida", 30),
    ("Brief the staff on the piers", "Omar", 40),
    ("Agree an on-call rota", "Sue", 50),
    ("Replace shared accounts", "Tom", 60),
    ("Hold a storm exercise", "Uma", 120),
    ("Buy an alerting service", "Ida", 130),
    ("List the suppliers", "Omar", 140),
];
const OWNERS: [&str; 5] = ["Ida", "Omar", "Sue", "Tom", "Uma"];

fn in_days(days: i64) -> Date {
    Date::of_days(local_time::today().days_since_epoch() + days)
}

fn import_actions(mara: &mut User, list: &Path) {
    mara.drop_file(list);

    mara.sees("What is in this table?");
    mara.click("Import");
}

/// Signs a review with a plan, and opens Muster again after three months.
fn return_to_plan(home: &Path) -> User {
    let mut mara = User::start(home);
    mara.assess_alone(2);
    mara.click("Plan");
    let rows = ACTIONS.map(|(title, owner, days)| format!("{title},{owner},{}\n", in_days(days)));
    let list = home.join("actions.csv");
    fs::write(&list, format!("title,owner,due\n{}", rows.concat())).unwrap();
    import_actions(&mut mara, &list);
    mara.click("Result");
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");
    mara.sees("Start the next review");
    mara.take_clicks();
    mara.return_after(91)
}

fn write_emails(mara: &mut User) {
    mara.follow_home("Ask for status");
    for name in OWNERS {
        mara.type_into(&format!("Email address of {name}"), &format!("{name}@example.com"));
    }
    mara.click_each(&["Options", "In the browser"]);
}

/// Gives each suggested fix an owner, the date `due` and a cost, and signs. Returns the titles of
/// the fixes.
fn plan_the_fixes(mara: &mut User, due: Date) -> Vec<String> {
    mara.assess_alone(2);
    mara.click("Plan");
    mara.sees("5 open");
    let fixes: Vec<_> = mara.plan().findings.into_iter().map(|it| it.finding.fix).collect();
    for (fix, owner) in fixes.iter().zip(OWNERS) {
        mara.click(&format!("Owner: {fix}"));
        mara.enter("Someone else", owner);
        mara.enter(&format!("Due: {fix}"), &due.to_string());
        mara.enter(&format!("Cost: {fix}"), "€1,000");
    }
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");
    mara.follow_blue(&["Share"]);
    mara.type_into("Decision requested", "Fund the night watch");
    mara.window.key_press(Key::Tab);
    mara.wait("the decision in the preview", |window| {
        let mut pictures = window.query_all_by_role(Role::Image);
        pictures.any(|picture| {
            picture.accesskit_node().label().is_some_and(|it| it.contains("Fund the"))
        })
    });
    board::assert_says(&board::read_page(mara), &["Fund the night watch", "Total €5,000"]);
    mara.take_clicks();
    fixes
}

#[test]
fn the_board_sees_the_fixes_the_delay_and_the_overrun() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    let fixes = plan_the_fixes(&mut mara, in_days(80));
    let titles: Vec<_> = mara.plan().findings.into_iter().map(|it| it.finding.title).collect();

    let mut mara = mara.return_after(91);
    mara.click("Plan");
    for title in &titles[..2] {
        mara.click(&format!("Fixed: {title}"));
    }
    mara.enter(&format!("Due: {}", fixes[2]), "in 6 weeks");
    mara.enter(&format!("Cost: {}", fixes[3]), "€4,000");
    let changes = ["delayed 8 weeks", "11 days overdue", "was €1,000", "€8,000"];
    mara.sees("3 open · 2 fixed");
    board::assert_says(&mara.read(), &changes);
    assert_eq!(mara.blue_button().unwrap(), "Ask for status");
    mara.click("Share");
    let page = board::read_page(&mut mara);
    mara.save("Save the page");
    assert_eq!(mara.take_clicks(), 8);

    mara.click("Slides");
    for text in [page, board::read_slides(&mara.save("Save the slides"))] {
        board::assert_says(&text, &changes);

        let (_, rest) = text.split_once("Fixed").unwrap();
        board::assert_says(rest, &[&titles[0], &titles[1]]);
    }
    assert_no_warnings();
}

#[test]
fn five_owners_reply_and_the_board_gets_a_true_page() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = return_to_plan(home.path());
    write_emails(&mut mara);
    for name in OWNERS {
        assert!(mara.copy(&format!("Copy the text for {name}")).contains("in your own words"));
    }
    assert!(mara.plan().actions().all(|it| it.asked.is_none()));
    mara.click("I have sent these 5 emails");
    mara.sees("Share");
    assert!(mara.plan().actions().all(|it| it.asked.is_some()));

    let mut mara = mara.return_after(3);
    mara.click("Plan");
    for title in ["Restore the booking system", "Agree an on-call rota", "Replace shared accounts"]
    {
        mara.click(&format!("Done: {title}"));
    }
    mara.sees("overdue");
    mara.click("Share");
    mara.save("Save the page");
    let counts = mara.plan().counts();
    assert_eq!((counts.done, counts.overdue, counts.not_yet_due), (3, 1, 3));
    let clicks = mara.take_clicks() - OWNERS.len();
    assert!(clicks <= 11, "{clicks} clicks besides sending");
    assert_no_warnings();
}

#[test]
fn a_pasted_status_reply_changes_nothing() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = return_to_plan(home.path());
    write_emails(&mut mara);
    let request = mara.copy("Email to Tom");
    mara.click("I have sent only the ticked email");
    mara.sees("Share");
    assert!(mara.plan().actions().all(|it| it.asked.is_some() == (it.owner_name == "Tom")));
    mara.paste(&format!("Done\n\n{request}"));
    mara.sees("Update the plan from the reply yourself");
    assert_eq!(mara.plan().counts().done, 0);
}

#[test]
fn an_action_that_was_planned_after_signing_counts_as_postponed_too() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = return_to_plan(home.path());
    let list = home.path().join("later.csv");
    let mut dates = Vec::new();
    for _ in 0..2 {
        mara = mara.return_after(30);
        let due = in_days(10);
        fs::write(&list, format!("title,due\nFence the yard,{due}\n")).unwrap();
        mara.click("Plan");
        import_actions(&mut mara, &list);
        mara.sees("Share");
        dates.push(due);
    }
    mara.click("Share");
    board::assert_says(&board::read_page(&mut mara), &["3 more in the report, 3 delayed"]);
    assert_eq!(mara.plan().actions().filter_map(|it| it.first_due).collect::<Vec<_>>(), dates[..1]);
}

#[test]
fn pasted_cells_point_to_the_import_which_reads_them_as_they_were_meant() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click("Find out: 16 questions, about 20 minutes");
    mara.answer_all(2);
    mara.click_each(&["See the result", "Plan"]);
    mara.sees("Add an action");
    let table = "Action,Deadline,Status,Cost\nMend the fence,15/02/2020,Open,£900\nVet drivers,01/03/2020,Done,8k\n";
    mara.paste(&table.replace(',', "\t"));
    mara.sees("To import actions");
    let list = home.path().join("actions.csv");
    fs::write(&list, table).unwrap();
    import_actions(&mut mara, &list);
    mara.sees("Actions imported");
    mara.sees("Done: Vet drivers");
    let plan = mara.plan();
    let done = plan.actions().find(|it| !it.is_open()).unwrap();
    assert_eq!((done.due, &done.cost), (Date::new(2020, 3, 1), &"8000 GBP".parse().ok()));
    assert_eq!(done.describe_state(), "Done");
}

#[test]
fn home_asks_for_the_status_once_and_begins_with_the_most_overdue_action() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = return_to_plan(home.path());
    mara.sees("Agree an on-call rota");
    assert_eq!(mara.read().matches("Ask for status").count(), 1);
    mara.follow_home("Ask for status");
    mara.click_each(&["Options", "In the browser"]);
    mara.sees("Copy the text for Ida");
}
