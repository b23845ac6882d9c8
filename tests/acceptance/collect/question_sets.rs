//! Few questions for each person: shares, and questions that are left out.

use std::fs;

use muster_model::{
    people::area::Area,
    review::{LeaveOut, stake::Stake},
};
use muster_scoring::framework::shipped_framework;
use serde_json::json;

use crate::support::devices::{FRAMEWORK, start_review};

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no “{part}” in {text}");
}

#[test]
fn people_get_their_shares_and_the_user_keeps_the_rest_and_what_she_has_begun() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.invite(&["Ben", "--dimensions", "staffing"]);
    assert_eq!(
        ana.dimensions_of("Ana"),
        json!([
            "leadership",
            "measurement",
            "processes",
            "staffing.capacity",
            "staffing.preparing-share",
            "staffing.roles",
            "staffing.skills",
            "technology"
        ])
    );
    ana.ok(&["answer", "L7", "3"]);
    ana.ok(&["member", "add", "Omar", "--dimensions", "leadership"]);
    ana.ok(&["member", "add", "Ida, Head of IT, ida@example.com"]);
    let of_it = json!(Area::It.nodes(&shipped_framework(FRAMEWORK).unwrap()));
    assert_eq!(ana.dimensions_of("Ida"), of_it);
    assert_eq!(ana.dimensions_of("Omar"), json!(["leadership"]));
    let own = ana.dimensions_of("Ana").to_string();
    assert!(own.contains("leadership.speaking-up") && !own.contains("leadership.backing"), "{own}");
    assert_has(&ana.ok(&["ask", "Ida", "--text"]), "To: ida@example.com");

    let edit =
        |name| ana.run(&["member", "edit", "Ida", "--dimensions", "technology", "--name", name]);
    assert_eq!(edit("Omar").code, 1);
    assert_eq!(ana.dimensions_of("Ida"), of_it);
    assert_has(&edit("Ida Berg").out, "Ida Berg");
    ana.ok(&["member", "edit", "Ida", "--dimensions", "IT"]);
    assert_eq!(ana.dimensions_of("Ida Berg"), of_it);
    ana.ok(&["member", "edit", "Ana", "--dimensions", "leadership"]);
    assert_has(&ana.ok(&["status"]), "Nobody is assigned to ");
}

#[test]
fn leaving_out_a_weak_subject_is_named_and_no_progress() {
    let (folder, ana) = start_review(FRAMEWORK);
    let framework = shipped_framework(FRAMEWORK).unwrap();
    let scored = framework.questions().into_iter().filter(|it| it.scale.is_some());
    let rows: Vec<String> = scored
        .map(|it| {
            format!(
                "{},{}",
                it.id,
                if ["T4", "T7"].contains(&it.reference.as_str()) { 1 } else { 4 }
            )
        })
        .collect();
    let sheet = folder.path().join("answers.csv");
    fs::write(&sheet, format!("question,level\n{}\n", rows.join("\n"))).unwrap();
    let answer = || ana.ok(&["import", sheet.to_str().unwrap()]);
    let report = || ana.ok(&["report", "-", "--full"]);
    answer();
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "Second"]);
    answer();
    let leave_out = |id: &str, reason: Option<&str>| LeaveOut {
        review: ana.review().id,
        questions: [id.parse().unwrap()].into(),
        reason: reason.map(str::to_owned),
    };
    assert_has(&ana.refusal(&leave_out("technology.detection", Some(" "))), "Give a reason");
    assert_has(&ana.refusal(&leave_out("staffing", Some("Outsourced"))), "at least one question");
    for id in ["technology", "technology.backup"] {
        assert_has(&ana.refusal(&leave_out(id, Some("Outsourced"))), "The framework requires");
    }
    ana.commit(&leave_out("technology.detection", Some("Outsourced")));
    ana.commit(&leave_out("technology.network", Some("Outsourced")));
    ana.ok(&["review", "finish", "--yes"]);
    let signed = report();
    for part in [
        "Left out: Intrusion detection; ",
        "Left out: Outsourced",
        "44 of 46",
        "aren't directly comparable",
        "A change in which questions were rated: +",
    ] {
        assert_has(&signed, part);
    }
    assert!(!signed.contains("has risen") && !signed.contains("resolved"), "{signed}");
    let overview = ana.ok(&["org", "list"]);
    assert!(overview.contains("Same tier") && !overview.contains("+0."), "{overview}");

    ana.ok(&["review", "open", "Third"]);
    assert_has(&ana.ok(&["status"]), "0 of 44");
    assert_has(&ana.ok(&["answer", "technology.detection", "2"]), "and so not scored: T");
    ana.commit(&leave_out("technology", None));
    assert_has(&ana.ok(&["status"]), "1 of 46");
    // The findings are today's.
    let without_findings = |report: &str| {
        let (chapters, basis) = report.split_once("## Basis").unwrap();
        let (_, chapters) = chapters.split_once("## Leadership").unwrap();
        // The first cell of a row has the rating.
        let ratings = chapters.lines().filter_map(|it| it.split(" | ").next());
        (ratings.map(str::to_owned).collect::<std::collections::BTreeSet<_>>(), basis.to_owned())
    };
    let later = ana.ok(&["report", "-", "--review", "Second", "--full"]);
    assert_eq!(without_findings(&later), without_findings(&signed));
}

#[test]
fn guests_get_guidance_only_where_the_levels_have_no_description() {
    for id in [FRAMEWORK, "it-security", "nis2"] {
        let framework = shipped_framework(id).unwrap();
        let mut question = framework.questions()[0].clone();
        assert!(framework.questions().iter().all(|it| it.guidance_for_guests().is_none()), "{id}");
        question.anchors.clear();
        assert_eq!(question.guidance_for_guests(), Some(&question.guidance));
    }
}

#[test]
fn discuss_lists_the_unknown_then_what_contradicts_the_last_review_then_wide_gaps() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["member", "add", "Ida", "--dimensions", "all"]);
    for question in ["S1", "S2"] {
        ana.ok(&["answer", question, "3"]);
    }
    ana.ok(&["check", "S1", "3", "--document", "The list of roles"]);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", "S2", "4"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "Second"]);
    for (question, level) in
        [("S1", "5"), ("S2", "2"), ("S3", "2"), ("S4", "3"), ("S6", "1"), ("S5", "--dont-know")]
    {
        ana.ok(&["answer", question, level]);
    }
    // These gaps are worse than S3, so its answers decide no finding.
    for question in ["P2", "P10", "T7", "T9"] {
        ana.ok(&["answer", question, "1"]);
    }
    for question in ["S3", "S4"] {
        ana.ok(&["answer", question, "5", "--for", "Ida"]);
    }
    ana.ok(&["review", "end", "--yes"]);
    let mut stakes: Vec<Stake> =
        ana.snapshot().workspace.stakes(&ana.review()).into_iter().map(|(_, it)| it).collect();
    stakes.retain(|it| *it != Stake::Unanswered);
    assert_eq!(
        stakes,
        [Stake::Unknown, Stake::EarlierCheck, Stake::EarlierAgreement, Stake::WideGap]
    );
}
