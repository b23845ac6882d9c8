//! A team from 0.3.0 takes the new edition of the default framework with its next review.

use std::fs;

use muster_model::review::LeaveOut;
use muster_system::local_time;

use super::{
    Golden, answers,
    findings::{describe_list, series_device},
    offline,
};
use crate::{result::brief::assert_says, support::devices::Device};

fn edition(device: &Device) -> String {
    let workspace = &device.snapshot().workspace;
    workspace.framework_of(&device.review()).unwrap().pack().version.clone()
}

/// Opens the next review with the defaults, which needs no confirmation.
fn open_next(device: &Device) {
    assert_eq!(edition(device), "1.1");
    let opened = device.ok(&["--offline", "review", "open", "Third"]);
    assert_says(&opened, &["one serious weakness can hold the tier back"]);
    assert_eq!(edition(device), "1.3");
}

#[test]
fn the_team_keeps_its_list_its_agreements_its_answers_and_its_trend() {
    let (_golden, ana) = series_device("ana");
    offline(&ana, &["review", "end", "--yes"]);
    offline(&ana, &["agree", "L2", "4", "--reason", "The board approved it."]);
    offline(&ana, &["agree", "P4", "1", "--reason", "No one can be reached at night."]);
    offline(&ana, &["review", "finish", "--yes"]);
    let signed = offline(&ana, &["result"]);
    assert_eq!(signed["tier_id"], "strategic");
    assert!(!ana.page().contains("Early-Stage."), "a signed review has one result");
    // The steps to the next tier already meet the rules of the next edition.
    let steps = signed["brief"]["explanation"]["steps"].as_array().unwrap();
    assert_eq!(steps[0]["question"], "processes.emergency-communication");
    assert!(steps[0]["to"].as_str() >= Some("3"), "{steps:?}");
    let list = describe_list(&ana);

    open_next(&ana);
    assert_eq!(describe_list(&ana), list);
    offline(&ana, &["member", "edit", "Ana", "--dimensions", "all", "--yes"]);
    offline(&ana, &["answer", "--confirm"]);
    offline(&ana, &["review", "end", "--yes"]);
    assert_eq!(answers(&ana, "Third", "L1"), answers(&ana, "Second", "L1"));
    let third = ana.review();
    assert!(third.earlier_agreement(&"leadership.plan".parse().unwrap()).is_some());
    assert!(third.check_of(&"technology.backup".parse().unwrap()).is_some());
    let workspace = &ana.snapshot().workspace;
    let retrospect = workspace.retrospect(&third).unwrap();
    assert_eq!([&retrospect.older[0].title, &retrospect.previous.title], ["First", "Second"]);

    // The same ratings give a lower tier, which is no decline.
    let texts = [ana.page(), ana.report(), ana.ok(&["--offline", "result", "--explain"])];
    for text in &texts {
        assert_says(
            &text.replace('\n', " "),
            &[
                "Held back by Emergency communication.",
                "have changed since Second, which was rated Strategic.",
            ],
        );
        assert!(["down from", "fallen", "fell"].iter().all(|it| !text.contains(it)), "{text}");
    }
    assert_says(&texts[1], &["A change in the rules"]);
    assert_eq!(offline(&ana, &["result"])["tier_id"], "early-stage");
    let second = offline(&ana, &["result", "--review", "Second"]);
    assert_eq!(second["fingerprint"], signed["fingerprint"]);
    assert_eq!(second["tier_id"], "strategic");
}

#[test]
fn an_essential_that_was_left_out_or_did_not_apply_is_asked_again() {
    let (_golden, ana) = series_device("ana");
    let questions = ["technology.updates", "technology.premises"].map(|it| it.parse().unwrap());
    let reason = Some("Outsourced".to_owned());
    ana.commit(&LeaveOut { review: ana.review().id, questions: questions.into(), reason });
    offline(&ana, &["answer", "P4", "--na", "We have no sites"]);
    offline(&ana, &["review", "end", "--yes"]);
    offline(&ana, &["agree", "P6", "--na", "Our provider responds", "--reason", "By contract"]);
    offline(&ana, &["review", "finish", "--yes"]);

    open_next(&ana);
    offline(&ana, &["member", "edit", "Ana", "--dimensions", "all", "--yes"]);
    offline(&ana, &["answer", "--confirm"]);
    offline(&ana, &["review", "end", "--yes"]);
    let left_out = ana.review().inputs.as_ref().unwrap().left_out.clone();
    assert_eq!(left_out, ["technology.premises".parse().unwrap()].into());
    assert_says(&ana.page(), &["No tier yet: Emergency communication needs a rating"]);
    let refused = ana.run(&["--offline", "agree", "P6", "--na", "Still", "--reason", "As before"]);
    assert_says(&refused.err, &["be “not applicable”"]);
}

#[test]
fn old_sheets_forms_and_emails_still_work() {
    let golden = Golden::copy("0.3.0");
    let ana = golden.ana();
    offline(&ana, &["answer", "T8", "2"]);
    offline(&ana, &["answer", "P11", "The storm"]);
    let sheets = ["old.csv", "old.xlsx"].map(|it| golden.path(it));
    for sheet in &sheets {
        offline(&ana, &["export", sheet]);
    }
    offline(&ana, &["review", "finish", "--yes"]);
    open_next(&ana);

    for sheet in &sheets {
        offline(&ana, &["answer", "T8", "--clear"]);
        offline(&ana, &["import", sheet, "--yes"]);
        assert_eq!(answers(&ana, "Third", "T8"), ["Ana level2 "], "{sheet}");
    }
    // Answers from before a review are only listed, so the dates are moved.
    let today = local_time::today().to_string();
    for (file, sent, now) in [
        ("form.csv", "2026-01-15 11:00:00", today.as_str()),
        ("reply.eml", "Date: Thu, 15 Jan 2026 11:00:00 +0000", "X-Mailer: none"),
    ] {
        fs::write(golden.path(file), golden.text(file).replace(sent, now)).unwrap();
        offline(&ana, &["import", &golden.path(file)]);
    }
    assert_eq!(answers(&ana, "Third", "M1"), ["Fay level2 "]);
    assert_eq!(answers(&ana, "Third", "S1"), ["Jana level3 from the mail"]);
}
