//! The fingerprint of fixed inputs. Devices with different versions compare it, so it must never
//! change.

use expect_test::expect;
use muster_scoring::answer::setting::{
    AuthoredSetting, EffectiveSetting, ReviewSettings, TargetLevel,
};

use super::{super::fingerprint::FingerprintInputs, *};
use crate::document::DossierView;

fn setting<T>(values: Vec<Option<T>>) -> EffectiveSetting<T> {
    let by = Some(MemberId::from_bytes([9; 16]));
    let mut all = values.into_iter().map(|value| AuthoredSetting { value, by, at: Timestamp(5) });
    EffectiveSetting { now: all.next().unwrap(), conflicting_values: all.collect(), since: None }
}

#[test]
fn equal_inputs_always_have_the_same_fingerprint() {
    let member = MemberId::from_bytes([2; 16]);
    let agreement = Agreement {
        value: Some(AnswerValue::Option(node("3"))),
        decision: Decision::Agreed,
        reason: "we talked".to_owned(),
        dissent: Vec::new(),
        based_on: Vec::new(),
    };
    let agreed = [(node("it"), vec![(agreement, Some(member), Timestamp(5))])].into();
    let settings = ReviewSettings {
        baselines: Some(setting(vec![Some([node("short")].into())])),
        facts: [(node("days"), setting(vec![Some("5/2".parse().unwrap())]))].into(),
        targets: [(node("it"), setting(vec![Some(TargetLevel::Option(node("4"))), None]))].into(),
        judgement: BTreeMap::new(),
        targets_at_closing: None,
    };
    let inputs = FingerprintInputs {
        review: review_id("r"),
        earlier: &crate::snapshot::rating::EarlierJudgement::default(),
        framework: FrameworkHash::from_bytes([1; 32]),
        lanes: [(member, vec![EditId::from_bytes([3; 32])])].into(),
        dossier: &DossierView { agreed, ..DossierView::default() },
        settings: &settings,
        as_of: "2026-12-31".parse().unwrap(),
    };
    let hash = inputs.hash();
    expect!["2adad55839e3e5910279bd64bc2700c1760d8d2244b31abd53a4dab39e1aa968"]
        .assert_eq(&hash.to_string());
    expect!["XUJK-MJKP-NUAH-TXHJ"].assert_eq(&fingerprint_text(&hash, None));
    expect!["UYCH-NAAA-UNAM-QFMA"].assert_eq(&fingerprint_text(&hash, Some(&node("high"))));
}
