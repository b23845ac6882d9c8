//! Test that scores every shipped framework with several sets of answers, so that unintended
//! changes to their rules show.

use std::{collections::BTreeMap, fmt::Write as _, sync::Arc};

use expect_test::{Expect, expect};
use muster_base::ids::MemberId;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence},
    framework::{self, EvidenceRule, Framework, Permission, Scale},
    score::{ProvisionalTiers, ReviewOutcome, ScoringInputs, Tier, score_review},
};

/// A function that chooses the answer to a question by its position and scale.
type ChooseAnswer = fn(usize, &Scale) -> Option<AnswerValue>;

/// Sets of answers by name.
const ANSWER_SETS: [(&str, ChooseAnswer); 5] = [
    ("lowest", |_, scale| levels(scale).into_iter().next()),
    ("highest", |_, scale| levels(scale).pop()),
    ("not applicable where it may be, else highest", |_, scale| match scale.na {
        Permission::Allow => Some(AnswerValue::NotApplicable { reason: "not here".to_owned() }),
        Permission::Deny => levels(scale).pop(),
    }),
    ("one highest", |position, scale| levels(scale).pop().filter(|_| position == 0)),
    ("nothing", |_, _| None),
];

/// Scores answers of one respondent, each with a reason, and tested and recorded on the day of the
/// review.
fn score(framework: &Framework, choose: ChooseAnswer) -> ReviewOutcome {
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    let person = MemberId::from_bytes([7; 16]);
    let questions = framework.questions();
    let scaled = questions.iter().filter_map(|it| Some((it, framework.scale_of(it)?)));
    for (index, (node, scale)) in scaled.enumerate() {
        let Some(value) = choose(index, scale) else { continue };
        let mut answer = Answer { basis: AnswerBasis::Tested(inputs.as_of), ..Answer::new(value) };
        "because".clone_into(&mut answer.note);
        let record = |it: &EvidenceRule| Evidence::of_text("record", &it.kind, Some(inputs.as_of));
        answer.evidence = node.evidence.iter().map(record).collect();
        framework.check_answer(&node.id, &answer).unwrap();
        inputs.answers_mut(node.id.clone()).insert(person, answer.into());
    }
    score_review(framework, &inputs)
}

/// Returns the options of a scale, lowest first, without those for “not applicable” and for no
/// answer.
fn levels(scale: &Scale) -> Vec<AnswerValue> {
    let is_level =
        |id| Some(id) != scale.na_option.as_ref() && Some(id) != scale.blank_option.as_ref();
    let levels = scale.options.iter().map(|it| &it.id).filter(|it| is_level(it));
    levels.map(|it| AnswerValue::Option(it.clone())).collect()
}

fn tier_id(tier: Option<&Tier>) -> &str {
    tier.map_or("-", |it| it.id.as_str())
}

/// Describes a result like `strategic, 3; 4 × strategic, 1 × early-stage`: the tier and the overall
/// score, then the tiers of the dimensions, each with the number of dimensions that reach it. A
/// tier that isn't determined is `-`, with the lowest and highest possible one in brackets.
fn describe_outcome(outcome: &ReviewOutcome) -> String {
    let root = outcome.measures.iter().find(|it| it.node.is_none());
    let score = root.and_then(|it| it.value.as_ref());
    let mut out = tier_id(outcome.tier.as_ref()).to_owned();
    if let Some(score) = score {
        write!(out, ", {score}").unwrap();
    }
    let provisional = |it: &ProvisionalTiers| {
        format!(" ({} to {})", tier_id(it.worst.as_ref()), tier_id(it.best.as_ref()))
    };
    out.push_str(&outcome.provisional.as_ref().map_or_else(String::new, provisional));
    let mut dimensions: BTreeMap<String, usize> = BTreeMap::new();
    for it in outcome.ladders.iter().filter(|it| it.node.is_some()) {
        let provisional = it.provisional.as_ref().map_or_else(String::new, provisional);
        *dimensions.entry(format!("{}{provisional}", tier_id(it.reached.as_ref()))).or_default() +=
            1;
    }
    let dimensions: Vec<String> =
        dimensions.into_iter().map(|(tier, count)| format!("{count} × {tier}")).collect();
    if !dimensions.is_empty() {
        write!(out, "; {}", dimensions.join(", ")).unwrap();
    }
    out
}

/// Describes the results of all shipped frameworks.
fn describe_all() -> String {
    let mut out = String::new();
    for framework in framework::shipped_frameworks() {
        writeln!(out, "{}", framework.pack().id).unwrap();
        for (name, choose) in ANSWER_SETS {
            writeln!(out, "  {name}: {}", describe_outcome(&score(&framework, choose))).unwrap();
        }
    }
    out
}

const EXPECTED: Expect = expect![[r"
        five-dimensions
          lowest: early-stage, 1; 5 × early-stage
          highest: optimized, 5; 5 × optimized
          not applicable where it may be, else highest: -; 3 × -, 2 × optimized
          one highest: - (early-stage to optimized); 5 × - (early-stage to optimized)
          nothing: - (early-stage to optimized); 5 × - (early-stage to optimized)
        security-engineering
          lowest: level1, 1; 6 × level1
          highest: level3, 3; 6 × level3
          not applicable where it may be, else highest: -; 6 × -
          one highest: - (level1 to level3); 6 × - (level1 to level3)
          nothing: - (level1 to level3); 6 × - (level1 to level3)
        it-security
          lowest: ad-hoc, 1; 6 × ad-hoc
          highest: optimized, 5; 6 × optimized
          not applicable where it may be, else highest: -; 6 × -
          one highest: - (ad-hoc to optimized); 5 × - (ad-hoc to optimized), 1 × optimized (developing to optimized)
          nothing: - (ad-hoc to optimized); 6 × - (ad-hoc to optimized)
        nist-csf-2.0
          lowest: partial, 1; 6 × partial
          highest: adaptive, 4; 6 × adaptive
          not applicable where it may be, else highest: -; 6 × -
          one highest: - (partial to adaptive); 6 × - (partial to adaptive)
          nothing: - (partial to adaptive); 6 × - (partial to adaptive)
        cmmc-2-l1
          lowest: not-met, 0; 6 × open
          highest: met, 15; 6 × met
          not applicable where it may be, else highest: -; 6 × met
          one highest: -, 1 (not-met to met); 6 × - (open to met)
          nothing: -, 0 (not-met to met); 6 × - (open to met)
        cmmc-2-l2
          lowest: not-met, -203; 14 × open
          highest: final, 110; 14 × met
          not applicable where it may be, else highest: final, 110; 14 × met
          one highest: -, -198 (not-met to final); 14 × - (open to met)
          nothing: -, -203 (not-met to final); 14 × - (open to met)
        c2m2-2
          lowest: -; 10 × mil0
          highest: -; 10 × mil3
          not applicable where it may be, else highest: -; 10 × mil3
          one highest: -; 10 × mil0 (mil0 to mil3)
          nothing: -; 10 × mil0 (mil0 to mil3)
        iso-27001-2022
          lowest: complete, 0; 5 × complete
          highest: ready, 100; 5 × nothing-open
          not applicable where it may be, else highest: draft; 4 × -, 1 × nothing-open
          one highest: draft, 0 (draft to ready); 5 × draft (complete to nothing-open)
          nothing: draft, 0 (draft to ready); 5 × draft (complete to nothing-open)
        nis2
          lowest: -, 0
          highest: -, 100
          not applicable where it may be, else highest: -
          one highest: -, 50/21
          nothing: -, 0
        owasp-samm-2
          lowest: -, 0
          highest: -, 3
          not applicable where it may be, else highest: -, 3
          one highest: -, 1/30
          nothing: -
        cisa-secure-by-design
          lowest: begun, 0; 7 × mostly-open
          highest: complete, 100; 7 × nothing-open
          not applicable where it may be, else highest: -; 7 × -
          one highest: -, 25/7 (begun to complete); 6 × - (mostly-open to nothing-open), 1 × - (quarter to nothing-open)
          nothing: -, 0 (begun to complete); 7 × - (mostly-open to nothing-open)
        cncf-cloud-native
          lowest: begun, 0; 4 × mostly-open
          highest: complete, 100; 4 × nothing-open
          not applicable where it may be, else highest: -; 4 × -
          one highest: -, 25/11 (begun to complete); 4 × - (mostly-open to nothing-open)
          nothing: -, 0 (begun to complete); 4 × - (mostly-open to nothing-open)
        cmm-staged
          lowest: level-1; 20 × open
          highest: level-5; 20 × satisfied
          not applicable where it may be, else highest: level-5; 20 × satisfied
          one highest: - (level-1 to level-5); 20 × - (open to satisfied)
          nothing: - (level-1 to level-5); 20 × - (open to satisfied)
    "]];

#[test]
fn shipped_frameworks_give_the_expected_results() {
    EXPECTED.assert_eq(&describe_all());
}

/// Scores three respondents who disagree. Each choice follows from the id of its question.
fn score_group(framework: &Framework) -> ReviewOutcome {
    let mut inputs = ScoringInputs::new("2026-11-21".parse().unwrap());
    for node in framework.questions() {
        let Some(levels) = framework.scale_of(node).map(levels) else { continue };
        let choices = blake3::hash(node.id.as_str().as_bytes());
        for (person, choice) in (1..=3).zip(choices.as_bytes()) {
            let answer = Answer::new(levels[usize::from(*choice) % levels.len()].clone());
            inputs
                .answers_mut(node.id.clone())
                .insert(MemberId::from_bytes([person; 16]), answer.into());
        }
    }
    score_review(framework, &inputs)
}

/// Signatures cover every figure. If a line changes although its pack didn't, the change needs a
/// new scoring version, and earlier reviews have to keep these results.
#[test]
fn scoring_version_1_gives_the_same_figures_for_every_shipped_framework() {
    let mut out = String::new();
    let earlier = [
        include_str!("../../../../tests/golden/five-dimensions-1.1.yaml"),
        include_str!("../../../../tests/golden/cmmc-2-l1-1.yaml"),
        include_str!("../../../../tests/golden/iso-27001-2022-1.yaml"),
    ];
    let earlier =
        earlier.map(|it| Arc::new(Framework::parse(it.as_bytes(), "earlier.yaml").unwrap()));
    for framework in earlier.into_iter().chain(framework::shipped_frameworks()) {
        let outcome = score_group(&framework);
        let measures = outcome.measures.iter().map(|it| &it.value);
        let scores = measures.chain(outcome.dimensions.iter().map(|it| &it.score));
        let scores: Vec<_> = scores.map(|it| it.as_ref().map(ToString::to_string)).collect();
        let rungs: Vec<_> = outcome.ladders.iter().map(|it| tier_id(it.reached.as_ref())).collect();
        let figures = (scores, rungs, outcome.coverage.answered, outcome.coverage.applicable);
        let digest = blake3::hash(&serde_json::to_vec(&figures).unwrap()).to_string();
        writeln!(out, "{digest:.16} {}: {}", framework.pack().id, describe_outcome(&outcome))
            .unwrap();
    }
    expect![[r"
        2ae3f03f7c48aaae five-dimensions: strategic, 529/180; 1 × early-stage, 4 × strategic
        701172330683d48d cmmc-2-l1: not-met, 1; 6 × open
        fbf51a576e9a73d0 iso-27001-2022: complete, 1600/93; 4 × complete
        667d5bdd0da8dc0f five-dimensions: early-stage, 529/180; 1 × early-stage, 4 × strategic
        f5a31a338548288c security-engineering: level1, 1; 5 × level1, 1 × level2
        6977f35d4485525b it-security: developing, 169/60; 5 × defined, 1 × developing
        10dd742cca3ff2c8 nist-csf-2.0: risk-informed, 511/216; 3 × repeatable, 3 × risk-informed
        5d5832d34bbc139c cmmc-2-l1: not-met, 2; 6 × open
        31027d2091e61ec7 cmmc-2-l2: not-met, -166; 14 × open
        12514bbbcba659d9 c2m2-2: -; 9 × mil0, 1 × mil1
        c3dd80f5cea23bb3 iso-27001-2022: complete, 1600/93; 5 × complete
        cf7d16cb19457db0 nis2: -, 1000/21
        893b2622a956dd51 owasp-samm-2: -, 149/120
        df9d2928cfdd50c3 cisa-secure-by-design: begun, 225/7; 2 × half, 1 × mostly-open, 4 × quarter
        648a50bb98fdc308 cncf-cloud-native: begun, 1275/44; 4 × mostly-open
        6d9230f96957f111 cmm-staged: level-1; 20 × open
    "]]
    .assert_eq(&out);
}

#[test]
fn levels_score_like_the_answers_with_their_words() {
    let mut differs_without_placeholders = false;
    for framework in framework::shipped_frameworks() {
        for (round, text) in ["", " ", "why", "because"].into_iter().cycle().take(8).enumerate() {
            let [mut whole, mut levels, mut emptied] =
                [(); 3].map(|()| ScoringInputs::new("2026-11-21".parse().unwrap()));
            for (position, node) in framework.questions().into_iter().enumerate() {
                let options = framework.scale_of(node).into_iter().flat_map(|it| &it.options);
                let mut values: Vec<_> =
                    options.map(|it| AnswerValue::Option(it.id.clone())).collect();
                values.extend([
                    AnswerValue::Text(text.to_owned()),
                    AnswerValue::NotApplicable { reason: text.to_owned() },
                ]);
                let kind = node.evidence.as_ref().map_or("", |it| it.kind.as_str());
                let evidence =
                    vec![Evidence::of_text(text, kind, (round >= 4).then_some(whole.as_of))];
                let answer = Answer {
                    note: text.to_owned(),
                    evidence,
                    ..Answer::new(values[(position + round) % values.len()].clone())
                };
                let level = answer.to_level(&framework, &node.id);
                assert!(text.trim().is_empty() || !format!("{level:?}").contains(text));
                let mut empty = level.clone();
                empty.clear_placeholders();
                for (inputs, answer) in
                    [(&mut whole, answer), (&mut levels, level), (&mut emptied, empty)]
                {
                    inputs
                        .answers_mut(node.id.clone())
                        .insert(MemberId::from_bytes([7; 16]), answer.into());
                }
            }
            let expected = score_review(&framework, &whole);
            assert!(
                score_review(&framework, &levels) == expected,
                "{}, round {round}",
                framework.pack().id
            );
            differs_without_placeholders =
                differs_without_placeholders || score_review(&framework, &emptied) != expected;
        }
    }
    assert!(differs_without_placeholders);
}
