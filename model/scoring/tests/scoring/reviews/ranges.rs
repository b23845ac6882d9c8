//! Tests of results while answers are missing: possible rungs, and reasons why a rung is
//! undetermined.
//!
//! In the scripts, which [`inputs`] explains, `a: q1=4 q2=na` means that the person `a` answers
//! `q1` with option 4, and `q2` with “not applicable”.

use super::*;

/// Returns a framework of two areas with four questions each. The first two questions of an area
/// have level 1.
fn framework_with_areas(measures: &str, ladders: &str) -> Framework {
    let mut nodes = String::new();
    for area in ["a", "b"] {
        writeln!(nodes, "  - {{id: {area}, kind: area, ref: {}, children: [", area.to_uppercase())
            .unwrap();
        for it in 1..=4 {
            let level = if it < 3 { 1 } else { 2 };
            writeln!(
                nodes,
                "      {{id: {area}{it}, assessable: true, scale: s, level: {level}, points: {it}, text: {{en: {area}{it}}}, evidence: {{kind: drill}}}},"
            )
            .unwrap();
        }
        nodes.push_str("    ]}\n");
    }
    parse_framework(&format!(
        r#"
muster_pack: 1
id: areas
version: "1"
title: {{en: Areas}}
languages: [en]
scales:
  s:
    options:
      - {{id: n, value: "0", met: false, credit: "0"}}
      - {{id: p, label: {{en: Partly}}, value: "1", met: false, credit: "0.5"}}
      - {{id: y, value: "2", met: true, credit: "1"}}
measures:
{measures}
ladders:
{ladders}
nodes:
{nodes}"#
    ))
}

const SUM_MEASURE: &str = "  - {id: sum, at: root, of: items, op: sum, blank: skip, na: exclude}";

/// Returns a ladder at the root with two rungs. The upper one has `conditions`.
fn root_ladder(conditions: &str) -> String {
    format!(
        "  - {{id: tier, at: root, mode: cumulative, na: exclude, rungs: [{{id: low, name: {{en: Low}}}}, {{id: high, name: {{en: High}}, require: [{conditions}]}}]}}"
    )
}

/// A ladder with three rungs in each area.
const AREA_LADDER: &str = r#"  - id: state
    at: area
    mode: cumulative
    na: exclude
    rungs:
      - {id: low, name: {en: Low}}
      - {id: half, name: {en: Half}, require: [{share_met: {min: "0.5"}}]}
      - {id: full, name: {en: Full}, require: [{all_met: {}}]}
"#;

/// Formats the rung reached on each ladder, with the possible rungs in brackets, and the conditions
/// at the root.
///
/// “At most” marks a range that may be wider than necessary, and “open” an undetermined condition.
fn describe_ladders(framework: &Framework, script: &str) -> String {
    let outcome = score_review(framework, &inputs(script));
    let tier = |tier: Option<&Tier>| tier.map_or("-".to_owned(), |it| it.id.to_string());
    let mut out = String::new();
    for ladder in &outcome.ladders {
        let place = ladder.node.as_ref().map_or("root".to_owned(), ToString::to_string);
        write!(out, "{place}: {}", tier(ladder.reached.as_ref())).unwrap();
        if let Some(provisional) = &ladder.provisional {
            let exact = if provisional.exact { "" } else { ", at most" };
            let worst = tier(provisional.worst.as_ref());
            let best = tier(provisional.best.as_ref());
            write!(out, " [{worst} to {best}{exact}]").unwrap();
        }
        if let Some(why) = &ladder.undetermined {
            write!(out, " {}", data_text(why)).unwrap();
        }
        out.push('\n');
        for it in
            ladder.rungs.iter().flat_map(|it| &it.conditions).filter(|_| ladder.node.is_none())
        {
            let holds = it.holds.map_or("open", |holds| if holds { "yes" } else { "no" });
            writeln!(out, "  {holds}: {} {}", data_text(&it.text), data_text(&it.detail.0))
                .unwrap();
        }
    }
    out
}

#[test]
fn a_missing_answer_counts_as_unmet_if_the_rung_says_so() {
    let with = |blank: &str| {
        let condition = format!("all_met: {{where: {{level: 1}}{blank}}}");
        describe_ladders(
            &framework_with_areas(SUM_MEASURE, &root_ladder(&format!("{{{condition}}}"))),
            "x: a1=y a2=y b1=y",
        )
    };
    expect![[r"
        root: low [low to high]
          no: Share { of: InputFilter { level: Some(1) }, min: 1 } [Met { n: 3, of: 4 }, NotAnswered(ListedNames { first: [b2] })]
    "]]
    .assert_eq(&with(", blank: worst"));
    expect![[r"
        root: - [low to high] UndeterminedRung { rung: High, why: [Met { n: 3, of: 4 }, NotAnswered(ListedNames { first: [b2] })] }
          open: Share { of: InputFilter { level: Some(1) }, min: 1 } [Met { n: 3, of: 4 }, NotAnswered(ListedNames { first: [b2] })]
    "]]
    .assert_eq(&with(""));
    let whole = framework_with_areas(
        SUM_MEASURE,
        &root_ladder("{all_met: {where: {level: 1}, blank: worst}}"),
    );
    assert_eq!(
        describe_ladders(&whole, "x: a1=y a2=y b1=y b2=y").lines().next().unwrap(),
        "root: high [high to high]"
    );
}

#[test]
fn a_share_or_count_below_its_limit_lists_the_questions_it_lacks() {
    let measures = "  - {id: done, at: root, of: items, where: {level: 1}, op: share, blank: worst, na: exclude}\n  \
                    - {id: credits, at: root, of: items, where: {level: 2}, op: count, count: credit, blank: worst, na: exclude}";
    let framework = framework_with_areas(
        measures,
        &root_ladder("{measure: done, min: 1}, {measure: credits, min: \"3.5\"}"),
    );
    expect![[r"
        root: low [low to low]
          no: Figure { title: done, min: Some(Number(1)) } [NotMet(ListedNames { first: [a2] }), NotAnswered(ListedNames { first: [b1] })]
          no: Figure { title: credits, min: Some(Number(3.5)) } [NotMet(ListedNames { first: [a3] }), NotAnswered(ListedNames { first: [b4] })]
    "]]
    .assert_eq(&describe_ladders(&framework, "x: a1=y a2=n b2=na a3=p a4=y b3=y"));
}

#[test]
fn each_area_has_its_own_range() {
    let framework = framework_with_areas(SUM_MEASURE, AREA_LADDER);
    expect![[r"
        a: half
        b: - [low to full] UndeterminedRung { rung: Half, why: [Met { n: 1, of: 4 }, NotAnswered(ListedNames { first: [b2, b3, b4] })] }
    "]]
    .assert_eq(&describe_ladders(&framework, "x: a1=y a2=y a3=y a4=p b1=y"));
    expect![[r"
        a: - [low to full] UndeterminedRung { rung: Half, why: [Met { n: 0, of: 4 }, NotAnswered(ListedNames { first: [a1, a2, a3, a4] })] }
        b: - [low to full] UndeterminedRung { rung: Half, why: [Met { n: 0, of: 4 }, NotAnswered(ListedNames { first: [b1, b2, b3, b4] })] }
    "]]
    .assert_eq(&describe_ladders(&framework, ""));
}

#[test]
fn a_question_can_be_excused_from_an_option_upwards() {
    let ladders =
        root_ladder("{open: {points_max: 2, but: [{node: a3, at_least: p}, b4], never: [b1]}}");
    let framework = framework_with_areas(SUM_MEASURE, &ladders);
    let with = |a3: &str| format!("x: a1=y a2=n {a3} a4=y b1=y b2=y b3=y b4=n");
    expect![[r"
        root: high
          yes: UnmetLimit { max_points: 2, excused: [ExcusedQuestion { question: a3, from: Some(Partly) }, ExcusedQuestion { question: b4 }], always_required: [b1] } []
    "]].assert_eq(&describe_ladders(&framework, &with("a3=p")));
    expect![[r"
        root: low
          no: UnmetLimit { max_points: 2, excused: [ExcusedQuestion { question: a3, from: Some(Partly) }, ExcusedQuestion { question: b4 }], always_required: [b1] } [UnmetRequired(ListedNames { first: [a3] })]
    "]].assert_eq(&describe_ladders(&framework, &with("a3=n")));
    expect![[r"
        root: - [low to high] UndeterminedRung { rung: High, why: [NotAnswered(ListedNames { first: [a3] })] }
          open: UnmetLimit { max_points: 2, excused: [ExcusedQuestion { question: a3, from: Some(Partly) }, ExcusedQuestion { question: b4 }], always_required: [b1] } [NotAnswered(ListedNames { first: [a3] })]
    "]].assert_eq(&describe_ladders(&framework, &with("")));
}

#[test]
fn an_exception_with_an_unknown_option_is_refused() {
    let pack = FIVE.replace(
        "- {measure: overall, min: \"4.0\"}",
        "- open: {points_max: 0, but: [{node: l, at_least: gone}]}",
    );
    let problems = Framework::parse(pack.as_bytes(), "a.yaml").unwrap_err();
    let found = problems.iter().map(ToString::to_string).find(|it| it.contains("gone"));
    expect!["line 45: ladders[1].rungs[2].require[0].open.but[0].at_least: there is no option of that question called “gone” (check the spelling, or add it)"].assert_eq(&found.unwrap());
}

#[test]
fn undetermined_rungs_above_the_required_one_do_not_matter() {
    let ladders =
        format!("{AREA_LADDER}{}", root_ladder("{each_ladder: {ladder: state, min: half}}"));
    let framework = framework_with_areas(SUM_MEASURE, &ladders);
    expect![[r"
        a: - [half to full] UndeterminedRung { rung: Full, why: [Met { n: 3, of: 4 }, NotAnswered(ListedNames { first: [a4] })] }
        b: - [half to full] UndeterminedRung { rung: Full, why: [Met { n: 2, of: 4 }, NotAnswered(ListedNames { first: [b3, b4] })] }
        root: high [high to high]
          yes: RungEverywhere { title: state, rung: Half } []
    "]]
    .assert_eq(&describe_ladders(&framework, "x: a1=y a2=y a3=y b1=y b2=y"));
    expect![[r"
        a: - [half to full] UndeterminedRung { rung: Full, why: [Met { n: 3, of: 4 }, NotAnswered(ListedNames { first: [a4] })] }
        b: - [low to full] UndeterminedRung { rung: Half, why: [Met { n: 1, of: 4 }, NotAnswered(ListedNames { first: [b2, b3, b4] })] }
        root: - [low to high] UndeterminedRung { rung: High, why: [AtPlace(B, Some(UndeterminedRung { rung: Half, why: [Met { n: 1, of: 4 }, NotAnswered(ListedNames { first: [b2, b3, b4] })] }))] }
          open: RungEverywhere { title: state, rung: Half } [AtPlace(B, Some(UndeterminedRung { rung: Half, why: [Met { n: 1, of: 4 }, NotAnswered(ListedNames { first: [b2, b3, b4] })] }))]
    "]].assert_eq(&describe_ladders(&framework, "x: a1=y a2=y a3=y b1=y"));
    let same = AREA_LADDER.replace("at: area", "at: root");
    let ladders = format!("{same}{}", root_ladder("{ladder: {id: state, min: half}}"));
    let framework = framework_with_areas(SUM_MEASURE, &ladders);
    assert_eq!(rung_reached(&framework, "x: a1=y a2=y a3=y a4=y", "tier"), "high");
    let highest = ladders.replacen("cumulative", "highest", 1);
    assert_eq!(
        rung_reached(
            &framework_with_areas(SUM_MEASURE, &highest),
            "x: a1=y a2=y a3=y a4=y",
            "tier"
        ),
        "high"
    );
}

fn rung_reached(framework: &Framework, script: &str, ladder: &str) -> String {
    let outcome = score_review(framework, &inputs(script));
    let found = outcome.ladders.into_iter().find(|it| it.ladder.as_str() == ladder).unwrap();
    found.reached.map_or("-".to_owned(), |it| it.id.to_string())
}

#[test]
fn an_area_without_applicable_questions_is_left_out() {
    let ladders =
        format!("{AREA_LADDER}{}", root_ladder("{each_ladder: {ladder: state, min: half}}"));
    let framework = framework_with_areas(SUM_MEASURE, &ladders);
    expect![[r"
        a: - NothingApplies
        b: half
        root: high
          yes: RungEverywhere { title: state, rung: Half } []
    "]]
    .assert_eq(&describe_ladders(&framework, "x: a1=na a2=na a3=na a4=na b1=y b2=y b3=n b4=n"));
    expect![[r"
        a: - NothingApplies
        b: low [low to low]
        root: low [low to low]
          no: RungEverywhere { title: state, rung: Half } [Below { places: [(B, None)] }]
    "]]
    .assert_eq(&describe_ladders(&framework, "x: a1=na a2=na a3=na a4=na b1=n b2=n b3=n"));
    let none = "x: a1=na a2=na a3=na a4=na b1=na b2=na b3=na b4=na";
    expect![[r"
        a: - NothingApplies
        b: - NothingApplies
        root: - NothingApplies
          open: RungEverywhere { title: state, rung: Half } [NothingApplies]
    "]]
    .assert_eq(&describe_ladders(&framework, none));
    // If “not applicable” counts as unmet, the area isn't left out.
    let denied = framework_with_areas(SUM_MEASURE, &ladders.replacen("na: exclude", "na: deny", 1));
    assert_eq!(
        rung_reached(&denied, "x: a1=na a2=na a3=na a4=na b1=y b2=y b3=y b4=y", "tier"),
        "low"
    );
}

#[test]
fn an_area_without_answers_has_no_value_although_missing_answers_count_as_the_worst() {
    let measures = "  - {id: area, at: area, of: items, op: mean, blank: worst_once_begun, na: exclude}\n  \
                    - {id: whole, at: root, of: area, op: mean, blank: worst_once_begun, na: exclude}";
    let framework = framework_with_areas(measures, &root_ladder("{measure: whole, min: 1}"));
    let describe = |script: &str| render(&score_review(&framework, &inputs(script)));
    expect![[r"
        tier: Low
        band: Low to High
        area a: 0.5
        area b: NothingAnswered
        whole: 0.25
    "]]
    .assert_eq(&describe("x: a1=y"));
    expect![[r"
        tier: - (UndeterminedRung { rung: High, why: [AtPlace(whole, Some(NothingAnswered))] })
        band: Low to High
        area a: NothingAnswered
        area b: NothingAnswered
        whole: NothingAnswered
    "]]
    .assert_eq(&describe(""));
    expect![[r"
        tier: High
        area a: 2
        area b: NothingApplies
        whole: 2
    "]]
    .assert_eq(&describe("x: a1=y a2=y a3=y a4=y b1=na b2=na b3=na b4=na"));
    let outcome = score_review(&framework, &inputs("x: a1=y"));
    let rule = "MeasureRule { op: Mean, n: 2, blank: WorstOnceBegun }";
    assert_eq!(data_text(&outcome.measures.last().unwrap().rule), rule);
}

#[test]
fn a_failed_condition_decides_the_rung_although_others_are_undetermined() {
    let ladders = format!(
        "{AREA_LADDER}{}",
        root_ladder("{each_ladder: {ladder: state, min: half}}, {all_met: {where: {level: 2}}}")
    );
    let framework = framework_with_areas(SUM_MEASURE, &ladders);
    expect![[r"
        a: low [low to low]
        b: - [low to full] UndeterminedRung { rung: Half, why: [Met { n: 1, of: 4 }, NotAnswered(ListedNames { first: [b2, b3, b4] })] }
        root: low [low to low]
          no: RungEverywhere { title: state, rung: Half } [Below { places: [(A, None)] }, PlacesWithoutValue(1)]
          no: Share { of: InputFilter { level: Some(2) }, min: 1 } [Met { n: 0, of: 4 }, NotMet(ListedNames { first: [a3] }), NotAnswered(ListedNames { first: [a4, b3, b4] })]
    "]].assert_eq(&describe_ladders(&framework, "x: a1=n a2=n a3=p b1=y"));
}

#[test]
fn a_condition_that_fails_only_because_of_missing_answers_does_not_decide_the_rung() {
    let measures = "  - {id: all, at: root, of: items, op: mean, blank: block, na: exclude}";
    for condition in ["{answered: {share: 1}}", "{evidence: {kind: drill, max_age_days: 30}}"] {
        let framework = framework_with_areas(
            measures,
            &root_ladder(&format!("{condition}, {{measure: all, min: 1}}")),
        );
        let outcome = score_review(&framework, &inputs("x: a1=y a2=y"));
        assert_eq!(outcome.tier, None, "{condition}");
        assert_eq!(outcome.provisional.unwrap().best.unwrap().id.as_str(), "high", "{condition}");
    }
    // A measure that counts missing answers as the worst may still rise.
    let low = "{id: area, at: area, of: items, op: mean, blank: worst, na: exclude}";
    let measures = format!("  - {low}\n{measures}");
    let framework = framework_with_areas(
        &measures,
        &root_ladder("{each: {measure: area, min: 1}}, {facts: {id: incidents, max: 1}}"),
    );
    let tier =
        |script: &str| score_review(&framework, &inputs(script)).tier.map(|it| it.id.to_string());
    assert_eq!(tier("x: a1=y"), None);
    assert_eq!(tier("x: a1=n a2=n a3=n a4=n b1=y").as_deref(), Some("low"));
    // Once all questions are answered, no evidence can be added.
    let framework = framework_with_areas(
        &measures,
        &root_ladder(
            "{evidence: {kind: drill, max_age_days: 30}}, {facts: {id: incidents, max: 1}}",
        ),
    );
    let all = "x: a1=y a2=y a3=y a4=y b1=y b2=y b3=y b4=y";
    assert_eq!(score_review(&framework, &inputs(all)).tier.unwrap().id.as_str(), "low");
}
