//! Tests of targets, gaps and next rungs.

use std::{collections::BTreeMap, fmt::Write as _};

use expect_test::{Expect, expect};
use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId},
    time::Date,
};
use muster_scoring::{
    advice::gaps::*,
    answer::{Answer, AnswerValue, setting::TargetLevel},
    framework::shipped_framework,
    score::{self, ScoringInputs, Tier},
};

fn id(text: &str) -> NodeId {
    text.parse().unwrap()
}

/// Returns the gaps after one respondent answered. `answers` are pairs of question and option. `targets` are pairs of
/// node and option, or node and `^rung`.
fn gaps(pack: &str, answers: &[(&str, &str)], targets: &[(&str, &str)]) -> Gaps {
    let framework = shipped_framework(pack).unwrap_or_else(|| panic!("no pack {pack}"));
    let mut inputs = ScoringInputs::new(Date::new(2026, 11, 1).unwrap());
    let member = MemberId::from_bytes([1; 16]);
    for (question, option) in answers {
        let answer = Answer::new(AnswerValue::Option(id(option)));
        assert_eq!(framework.check_answer(&id(question), &answer), Ok(()));
        inputs.answers_mut(id(question)).insert(member, answer.into());
    }
    let target_level = |text: &str| match text.strip_prefix('^') {
        Some(rung) => TargetLevel::Rung(id(rung)),
        None => TargetLevel::Option(id(text)),
    };
    let targets: BTreeMap<NodeId, TargetLevel> =
        targets.iter().map(|(node, it)| (id(node), target_level(it))).collect();
    inputs.targets = framework.question_targets(&targets);
    let outcome = score::score_review(&framework, &inputs);
    find_gaps(&framework, &inputs, &targets, &outcome)
}

fn describe_gaps(gaps: &Gaps) -> String {
    let figure =
        |it: &Option<Exact>| it.as_ref().map_or_else(|| "-".to_owned(), |it| it.display(2));
    let name = |it: &Option<Tier>| it.as_ref().map_or_else(|| "-".to_owned(), |it| it.name.clone());
    let mut out = String::new();
    for it in &gaps.dimensions {
        let (now, target, gap) = (figure(&it.now), figure(&it.target), figure(&it.gap));
        write!(out, "{}: {now} → {target}, gap {gap}, {} open", it.id, it.questions_below_target)
            .unwrap();
        if it.target_rung.is_some() {
            write!(out, ", {} → {}, {} apart", name(&it.rung), name(&it.target_rung), it.rungs)
                .unwrap();
        }
        writeln!(out).unwrap();
    }
    for it in &gaps.questions {
        let now = it.now.as_ref().map_or("?", NodeId::as_str);
        let gap = figure(&it.gap);
        writeln!(
            out,
            "  {}: {now} → {} by {}, {} steps, {gap}",
            it.id, it.target, it.from, it.steps
        )
        .unwrap();
    }
    for it in &gaps.next_rungs {
        let place = it.node.as_ref().map_or("the whole", NodeId::as_str);
        let first: Vec<&str> = it.questions.iter().take(4).map(NodeId::as_str).collect();
        writeln!(
            out,
            "next for {place}: {}, {} conditions, {} questions: {}",
            it.name,
            it.conditions.len(),
            it.questions.len(),
            first.join(" ")
        )
        .unwrap();
    }
    writeln!(out, "{} later, {} reached", gaps.needed_by_later_rungs, gaps.reached).unwrap();
    out
}

/// Asserts the gaps after some answers.
fn check_gaps(pack: &str, answers: &[(&str, &str)], targets: &[(&str, &str)], expected: &Expect) {
    expected.assert_eq(&describe_gaps(&gaps(pack, answers, targets)));
}

#[test]
fn without_targets_only_the_next_rung_is_listed() {
    check_gaps(
        "five-dimensions",
        &[],
        &[],
        &expect![[r"
        next for the whole: Strategic, 4 conditions, 5 questions: processes.emergency-communication processes.incident-response technology.notification technology.backup
        0 later, 0 reached
    "]],
    );
}

#[test]
fn a_question_inherits_the_target_of_its_dimension_unless_it_has_its_own() {
    let answers = [
        ("staffing.capacity", "level2"),
        ("staffing.roles", "level4"),
        ("staffing.skills", "level3"),
    ];
    let targets = [("staffing", "level4"), ("staffing.skills", "level3")];
    check_gaps(
        "five-dimensions",
        &answers,
        &targets,
        &expect![[r"
        staffing: 3.00 → 3.89, gap 0.89, 7 open
          staffing.capacity: level2 → level4 by staffing, 2 steps, 2.00
          staffing.hiring-keeping: ? → level4 by staffing, 3 steps, -
          staffing.awareness: ? → level4 by staffing, 3 steps, -
          staffing.on-call: ? → level4 by staffing, 3 steps, -
          staffing.key-person: ? → level4 by staffing, 3 steps, -
          staffing.joiners-leavers: ? → level4 by staffing, 3 steps, -
          staffing.contractors: ? → level4 by staffing, 3 steps, -
        next for the whole: Strategic, 4 conditions, 5 questions: processes.emergency-communication processes.incident-response technology.notification technology.backup
        0 later, 2 reached
    "]],
    );
}

#[test]
fn a_question_has_a_target_option_while_its_dimension_has_a_target_rung() {
    check_gaps(
        "nist-csf-2.0",
        &[("GV.OC-01", "risk-informed")],
        &[("GV.OC-01", "repeatable"), ("GV", "^repeatable")],
        &expect![[r"
            GV: - → 2.50, gap -, 1 open, - → Repeatable, 0 apart
              GV.OC-01: risk-informed → repeatable by GV.OC-01, 1 steps, 1.00
            next for the whole: Risk informed, 1 conditions, 0 questions: 
            next for GV: Risk informed, 1 conditions, 0 questions: 
            0 later, 0 reached
        "]],
    );
}

#[test]
fn questions_for_later_rungs_are_not_listed() {
    let answers = [("ASSET-1a", "LI")];
    check_gaps(
        "c2m2-2",
        &answers,
        &[("ASSET", "^mil3"), ("ASSET-1", "FI")],
        &expect![[r"
        ASSET: 0.20 → -, gap -, 0 open, MIL0 → MIL3, 3 apart
        next for ASSET: MIL1, 1 conditions, 4 questions: ASSET-2a ASSET-3a ASSET-4a ASSET-4b
        next for THREAT: MIL1, 1 conditions, 8 questions: THREAT-1a THREAT-1b THREAT-1c THREAT-1d
        next for RISK: MIL1, 1 conditions, 4 questions: RISK-1a RISK-2a RISK-3a RISK-4a
        next for ACCESS: MIL1, 1 conditions, 8 questions: ACCESS-1a ACCESS-1b ACCESS-1c ACCESS-2a
        next for SITUATION: MIL1, 1 conditions, 3 questions: SITUATION-1a SITUATION-2a SITUATION-2b
        next for RESPONSE: MIL1, 1 conditions, 9 questions: RESPONSE-1a RESPONSE-2a RESPONSE-2b RESPONSE-3a
        next for THIRD-PARTIES: MIL1, 1 conditions, 4 questions: THIRD-PARTIES-1a THIRD-PARTIES-1b THIRD-PARTIES-2a THIRD-PARTIES-2b
        next for WORKFORCE: MIL1, 1 conditions, 7 questions: WORKFORCE-1a WORKFORCE-1b WORKFORCE-2a WORKFORCE-3a
        next for ARCHITECTURE: MIL1, 1 conditions, 6 questions: ARCHITECTURE-1a ARCHITECTURE-2a ARCHITECTURE-2b ARCHITECTURE-3a
        next for PROGRAM: MIL1, 1 conditions, 2 questions: PROGRAM-1a PROGRAM-2a
        8 later, 0 reached
    "]],
    );
}

#[test]
fn the_next_rung_lists_the_lowest_questions() {
    let answers = [("identity.sign-in", "level1"), ("identity.privilege", "level3")];
    check_gaps(
        "security-engineering",
        &answers,
        &[("identity", "level3")],
        &expect![[r"
        identity: - → 3.00, gap -, 4 open
          identity.sign-in: level1 → level3 by identity, 2 steps, 2.00
          identity.joiners-leavers: ? → level3 by identity, 2 steps, -
          identity.access-review: ? → level3 by identity, 2 steps, -
          identity.service-identities: ? → level3 by identity, 2 steps, -
        next for the whole: Level 2 · Standard, 2 conditions, 44 questions: baseline.second-factor baseline.root-account baseline.leavers baseline.no-secrets
        0 later, 1 reached
    "]],
    );
}
