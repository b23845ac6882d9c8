//! Between reviews, an owner is told until a facilitator has their work, and a page says how old its
//! news is.

use muster_base::time::Timestamp;
use muster_core::next_step::{
    Situation,
    notification::{Notification, NotificationReason},
};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource, make_report};
use muster_sync::node::clock;
use muster_system::{background::BackgroundState, local_time};
use tempfile::TempDir;

use crate::{
    collect::{delivery::ana_and_ben, drafts::hand_over},
    support::devices::Device,
};

const ACTION: &str = "Hire a deputy";
const QUESTION: &str = "staffing.capacity";

fn in_days(days: u64) -> Timestamp {
    clock::now().plus_millis(days * 86_400_000)
}

/// Returns Ana and Ben, who exchange files. The review is signed, and Ben's action is due in `days`.
fn signed_plan(days: i64) -> (TempDir, Device, Device) {
    let (folder, ana, ben) = ana_and_ben();
    let due = local_time::today().plus_days(days).to_string();
    ana.ok(&["answer", QUESTION, "1"]);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["action", "add", ACTION, "--finding", "1", "--owner", "Ben", "--due", &due]);
    ana.ok(&["review", "finish", "--yes"]);
    hand_over(&ana, &ben);
    hand_over(&ben, &ana);
    (folder, ana, ben)
}

fn reasons(device: &Device, now: Timestamp) -> Vec<NotificationReason> {
    let synced = &device.snapshot();
    let all = Notification::all(Situation { synced, background: BackgroundState::On, now });
    all.into_iter().map(|it| it.reason).collect()
}

fn page_in(days: i64, device: &Device) -> String {
    let workspace = &device.snapshot().workspace;
    let review = &device.review();
    let framework = workspace.framework_of(review).unwrap();
    let today = local_time::today().plus_days(days);
    let options = ReportOptions { kind: ReportKind::Page, today, ..ReportOptions::default() };
    let source = ReportSource { workspace, review, framework };
    String::from_utf8(make_report(source, &options, ReportFormat::Markdown).unwrap().bytes).unwrap()
}

#[test]
fn a_tick_and_a_signature_wait_visibly_until_they_have_left() {
    let (_folder, ana, ben) = signed_plan(60);
    ana.ok(&["review", "sign", "--ask", "Ben"]);
    hand_over(&ana, &ben);
    let is_told = || ben.ok(&["status"]).contains("haven't reached Ana yet");
    for work in [&["action", "edit", ACTION, "--status", "done"][..], &["review", "sign"]] {
        assert!(!is_told());
        let said = ben.run(work).err;
        assert!(said.contains("`muster export changes.muster-bundle --for Ana`"), "{said}");
        assert!(is_told());
        assert_eq!(reasons(&ben, in_days(1)), []);
        assert!(matches!(reasons(&ben, in_days(3))[..], [NotificationReason::WorkStuck(_)]));
        hand_over(&ben, &ana);
        assert!(!is_told(), "the file is on its way");
        assert_eq!(reasons(&ben, in_days(3)), []);
    }
    hand_over(&ana, &ben);
    assert_eq!(ben.snapshot().sync.waiting_work, None);
}

#[test]
fn a_due_action_and_the_next_review_are_announced_to_those_who_act() {
    let (_folder, ana, ben) = signed_plan(60);
    for device in [&ana, &ben] {
        assert_eq!(reasons(device, in_days(58)), []);
    }
    assert_eq!(reasons(&ana, in_days(61)), []);
    for days in [61, 200] {
        assert!(matches!(reasons(&ben, in_days(days))[..], [NotificationReason::ActionDue(_)]));
    }
    assert_eq!(reasons(&ana, in_days(200)), [NotificationReason::NextReviewDue]);
}

#[test]
fn an_overdue_row_says_so_if_the_last_news_are_older_than_its_date() {
    let (_folder, ana, ben) = signed_plan(60);
    let page = page_in(90, &ana);
    assert!(page.contains("overdue; no news since"), "{page}");
    let own = page_in(90, &ben);
    assert!(own.contains("overdue") && !own.contains("no news"), "{own}");

    let (_folder, ana, _ben) = signed_plan(-10);
    let page = page_in(30, &ana);
    assert!(page.contains("overdue") && !page.contains("no news"), "he has reported since: {page}");
}
