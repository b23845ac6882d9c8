//! A facilitator signs what she sends, keeps every check, and prints each report again.

use std::fs;

use egui::Role;
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use muster_core::text::day::format_near_day;
use muster_model::snapshot::reports::ReportVersion;
use muster_system::local_time;

use super::{
    User, board,
    ticks::{add_failed_check, sign_and_open_plan},
};

/// Waits until the preview has all of `words`.
fn sees_on_page(mara: &mut User, words: &[&str]) {
    mara.wait(&words.join(", "), |window| {
        let mut labels =
            window.query_all_by_role(Role::Image).filter_map(|it| it.accesskit_node().label());
        labels.any(|label| words.iter().all(|it| label.contains(it)))
    });
}

fn save_page(mara: &mut User) -> String {
    mara.save("Save the page").file_name().unwrap().to_string_lossy().into_owned()
}

#[test]
fn the_signed_page_and_its_update_are_chosen_again_in_share() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(2);
    mara.click("Finish review");
    mara.give_names();
    mara.type_into("Summary", "We start from behind.");
    mara.type_into("Decision requested", "Fund the tapes.");
    let signed = ["We start from behind.", "Fund the tapes.", "5 findings are open"];
    sees_on_page(&mut mara, &signed);
    mara.follow_blue(&["Sign and finish", "Share"]);
    sees_on_page(&mut mara, &[&signed[..], &["Signed on"]].concat());
    assert!(save_page(&mut mara).ends_with("-signed.pdf"));

    let mut mara = mara.return_after(91);
    mara.click_each(&[
        "Plan",
        "Details of “Backup and restore”",
        "More for Backup and restore",
        "Delete the finding",
    ]);
    mara.type_into("Reason", "It was another company's server");
    mara.click("Withdraw");
    mara.sees("Withdrawn since signing");
    mara.click("Share");
    sees_on_page(&mut mara, &["Update of", "4 findings are open", "another company's server"]);
    assert!(save_page(&mut mara).contains("-update-"));
    mara.sees("Signed or saved earlier");
    let review = mara.workspace().current_review().unwrap().id;
    assert!(mara.workspace().past_report(review, ReportVersion::Update(1)).is_some());
    let today = local_time::today();
    mara.click(&format!("As signed on {}", format_near_day(today.plus_days(-91), today)));
    sees_on_page(&mut mara, &signed);
}

#[test]
fn a_second_check_is_saved_only_once_she_has_said_whether_it_is_a_retest() {
    let home = tempfile::tempdir().unwrap();
    let log = home.path().join("payroll.log");
    fs::write(&log, "restored").unwrap();
    let mut mara = sign_and_open_plan(home.path());
    add_failed_check(&mut mara);
    mara.click_each(&["Result", "More details…", "Checks", "Check again"]);
    mara.sees("Something else");
    board::assert_says(&mara.read(), &["Retest of", "The tape was empty", "Something else"]);
    mara.type_into("What you saw", "The payroll came back");
    mara.choose_level(4);
    mara.choose_file("Attach a file", &log);
    mara.sees("payroll.log");
    assert_ne!(mara.blue_button().as_deref(), Some("Save check"));
    mara.click("Something else: The earlier check still stands, and the lower one counts");
    mara.click("Save check");
    mara.sees("Lowest check");
    let plan = mara.plan();
    let log = mara.workspace().check_log(plan.assessment);
    let checks: Vec<_> = log.all().map(|it| (it.stands(), it.check.evidence.len())).collect();
    assert_eq!(checks, [(true, 0), (true, 1)]);
    assert_eq!(plan.findings[0].finding.checks.len(), 1);
}

#[test]
fn an_acceptance_that_has_ended_shows_in_its_row_and_is_renewed() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = sign_and_open_plan(home.path());
    mara.click_each(&["Details of “Backup and restore”", "Accept the risk"]);
    mara.type_into("Reason", "We move out");
    mara.click("Save");
    mara.sees(", until ");
    let mut mara = mara.return_after(370);
    mara.click("Plan");
    mara.sees("Acceptance ended");
    mara.click_each(&["Details of “Backup and restore”", "Change the reason or end", "Save"]);
    mara.sees(", until ");
    assert!(!mara.read().contains("Acceptance ended"));
}
