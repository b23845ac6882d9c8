//! Tests of rounded figures.

use muster_base::exact::Exact;
use muster_scoring::score::{
    explanation::{ClauseList, ConditionText},
    *,
};
use proptest::prelude::*;

fn describe(value: &str, limit: &str) -> String {
    let exact = |it: &str| it.parse::<Exact>().unwrap();
    RoundedFigure::new(&exact(value), [&exact(limit)]).to_string()
}

#[test]
fn the_exact_number_is_added_if_rounding_crosses_the_limit() {
    assert_eq!(describe("2.597", "2.6"), "2.6 (exactly 2.597)");
    assert_eq!(describe("1036/399", "2.6"), "2.6 (exactly 2.596…)");
    assert_eq!(describe("2.6049", "2.6045"), "2.6 (exactly 2.6049)");
    assert_eq!(describe("2.6", "2.6"), "2.6");
    assert_eq!(describe("2.59", "2.6"), "2.59");
    assert_eq!(describe("-0.001", "0"), "0 (exactly -0.001)");
    assert_eq!(describe("4.995", "5"), "5 (exactly 4.995)");
}

#[test]
fn a_margin_matches_the_rounded_figures() {
    let margin = |value: &str, limit: &str| {
        let (value, limit): (Exact, Exact) = (value.parse().unwrap(), limit.parse().unwrap());
        let condition = ConditionOutcome {
            text: ConditionText::Answered(Exact::one()),
            holds: None,
            margin: Some(&value - &limit),
            value: Some(value),
            limit: Some(limit),
            detail: ClauseList::default(),
        };
        condition.margin_text().unwrap()
    };
    assert_eq!(margin("3.285", "4"), "-0.71", "3.29 and 4 are shown");
    assert_eq!(margin("2.597", "2.6"), "-0.003");
    assert_eq!(margin("2.6", "2.6"), "0");
}

#[test]
fn limits_are_collected_from_the_conditions_of_a_framework() {
    let framework = muster_scoring::framework::shipped_framework("five-dimensions").unwrap();
    let overall = framework.pack().measures.iter().find(|it| it.id.as_str() == "overall");
    let overall = overall.unwrap().id.clone();
    let figure = FigureLimits::from_framework(&framework)
        .measure_figure(&overall, &"2.598".parse().unwrap());
    assert_eq!(figure.to_string(), "2.6 (exactly 2.598)");
}

proptest! {
    #[test]
    fn the_shown_figure_is_on_the_same_side_of_the_limit(
        (above, below) in (-5000_i64..5000, 1_i64..700),
        limit in -500_i64..500,
    ) {
        let value: Exact = format!("{above}/{below}").parse().unwrap();
        let limit: Exact = format!("{limit}/100").parse().unwrap();
        let figure = RoundedFigure::new(&value, [&limit]);
        let text = figure.exactly.unwrap_or(figure.rounded);
        let shown: Exact = text.trim_end_matches('…').parse().unwrap();
        prop_assert_eq!(shown >= limit, value >= limit);
    }
}
