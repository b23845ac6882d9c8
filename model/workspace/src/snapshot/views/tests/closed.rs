//! Tests of closed reviews: they show what counted at the closing, whatever is written afterwards.
//!
//! [`Story`] explains the scripts. A line of them is `jb ben keys q ben jb openly`: the operation
//! `jb`, by which Ben gives all members the key `jb` of his answers to the review `q`.

use muster_scoring::answer::setting::Setting;

use super::{settings::target, sign_off::revealed_world, *};
use crate::{
    content::{agreement::SharedDecision, edit::Edit},
    snapshot::{decisions::AgreementStatus, signing::SignOffProgress},
};

/// Checks that all members signed the closed review, and describes all that must stay the same in
/// it.
fn closed_review_text(world: &World, who: &str) -> String {
    let shown = world.views(who).snapshot(&has_every_key);
    let review = &shown.reviews[&review_id("r")];
    let sign_off = &shown.sign_offs[&review_id("r")];
    assert_eq!(sign_off.progress(), SignOffProgress::Signed, "{who}");
    let result = review.result.as_ref().unwrap();
    let tier = result.tier.as_ref().unwrap().name.clone();
    let agreed = review.dossier.agreed.len();
    format!("{tier} {} {} {agreed} {:?}", review.fingerprint, review.as_of, result.coverage)
}

fn signed_and_closed() -> World {
    let mut world = revealed_world();
    world.agrees("fay", "4").closes("zc", "fay").signs("z1", "otto").signs("z2", "ana");
    world
}

#[test]
fn nothing_written_after_the_closing_counts() {
    type Change = fn(&mut World);
    let changes: [(&str, Change); 11] = [
        ("an answer", |it| {
            it.answers("ben r restore=1");
        }),
        ("an agreed answer", |it| {
            it.agrees("fay", "1");
        }),
        ("an agreed answer taken back", |it| {
            let review = review_id("r");
            let question = node("restore");
            it.write_in_dossier("ana", DossierEdit::Agree { review, question, agreed: None });
        }),
        ("a target", |it| {
            it.sets("fay", Some("r"), target("restore", "4"));
        }),
        ("baselines", |it| {
            let narrowed = Setting::Baselines([node("short")].into());
            it.sets("fay", Some("r"), narrowed);
        }),
        ("a setting before the first review", |it| {
            it.sets("fay", None, Setting::Baselines([node("short")].into()));
        }),
        ("a submission", |it| {
            it.does("n1 ben submits r later");
        }),
        ("an assignment", |it| {
            it.does("n1 ana assigns r otto restore");
        }),
        ("a reveal", |it| {
            it.does("n1 ana reveals r ben=later");
        }),
        ("a role", |it| {
            it.does("n1 ana makes cleo facilitator");
        }),
        ("a removal that knows nothing of the answers", |it| {
            it.does("n1 ana removes ben");
        }),
    ];
    let before = signed_and_closed();
    let expected = closed_review_text(&before, "ana");
    for (what, change) in changes {
        let mut world = before.clone();
        change(&mut world);
        for who in ["ana", "fay", "cleo"] {
            assert_eq!(closed_review_text(&world, who), expected, "{who} after {what}");
        }
    }
}

#[test]
fn decisions_after_the_closing_are_listed_as_late_and_stay_in_the_history() {
    let mut world = signed_and_closed();
    let narrowed = Setting::Baselines([node("short")].into());
    world.agrees("ana", "1").sets("ana", Some("r"), narrowed.clone());
    // A target that no score depends on still holds.
    world.sets("ana", Some("r"), target("restore", "4"));
    let mut views = world.views("ana");
    let shown = views.snapshot(&has_every_key);
    let late = &shown.reviews[&review_id("r")].dossier.late;
    assert!(late.iter().all(|it| it.by == Some(member("ana"))), "{late:?}");
    let decisions: Vec<&SharedDecision> = late.iter().map(|it| &it.decision).collect();
    let [SharedDecision::Agreed { question, agreed: Some(agreed) }, set] = decisions[..] else {
        panic!("{decisions:?}")
    };
    assert_eq!((question, agreed.reason.as_str()), (&node("restore"), "we talked"));
    assert_eq!(*set, SharedDecision::Set(narrowed));

    let history = views.history(review_id("r"), &node("restore"), None).agreed;
    let entries: Vec<_> = history.iter().map(|it| (it.by, it.status, it.replaced.len())).collect();
    let fay = Some(member("fay"));
    let ana = Some(member("ana"));
    assert_eq!(entries, [(fay, AgreementStatus::Current, 0), (ana, AgreementStatus::Late, 1)]);
}

#[test]
fn a_closed_review_can_be_signed_after_targets_were_set() {
    let mut world = revealed_world();
    world.closes("zc", "fay").signs("z1", "otto");
    world.sets("fay", Some("r"), target("restore", "4")).signs("z2", "ana");
    closed_review_text(&world, "cleo");
}

#[test]
fn a_closed_review_refuses_only_edits_that_would_change_its_result() {
    let mut world = signed_and_closed();
    let refuses = |world: &World, edit: &Edit| {
        world.views("fay").snapshot(&has_every_key).closed_review_affected(edit).is_some()
    };
    let answer_in = |label: &str| {
        let answers = vec![(node("restore"), answer("1"))];
        Edit::Answer { review: review_id(label), answers }
    };
    let set_in_closed = |setting: Setting| {
        let assessment = assessment_id();
        let review = Some(review_id("r"));
        Edit::Set { assessment, review, settings: vec![setting] }
    };
    assert!(refuses(&world, &answer_in("r")) && !refuses(&world, &answer_in("q")));
    assert!(refuses(&world, &set_in_closed(Setting::Baselines([node("short")].into()))));
    assert!(!refuses(&world, &set_in_closed(target("restore", "4"))), "targets are plans");
    // Unless the score depends on them.
    let text = PACK.replacen("na: exclude", "na: as_target", 1);
    let pack = Framework::parse(text.as_bytes(), "targets.yaml").unwrap();
    world.replace_op("x", |it| {
        if let ControlOp::CreateAssessment { framework, .. } = it {
            *framework = pack.hash();
        }
    });
    world.frameworks = vec![pack];
    assert!(refuses(&world, &set_in_closed(target("restore", "4"))));
}
