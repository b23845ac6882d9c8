//! The fingerprint of fixed inputs. Devices with different versions compare it, so it must never change.

use super::{super::fingerprint::FingerprintInputs, *};
use crate::{
    setting::{AuthoredSetting, EffectiveSetting, ReviewSettings, TargetLevel},
    workspace::BoardView,
};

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
        framework: FrameworkHash::from_bytes([1; 32]),
        lanes: [(member, vec![EditId::from_bytes([3; 32])])].into(),
        board: &BoardView { agreed, ..BoardView::default() },
        settings: &settings,
        as_of: "2026-12-31".parse().unwrap(),
    };
    let hash = inputs.hash();
    assert_eq!(
        hash.to_string(),
        "758370f11bee64c531109e4f9a0b0b15b1898c867c21f554ffbca0024f9f4dde"
    );
    assert_eq!(fingerprint_text(&hash, None), "MCMP-CJYU-WCHQ-FMNR");
    assert_eq!(fingerprint_text(&hash, Some(&node("high"))), "MRKX-UARU-CMKQ-XNMR");
}
