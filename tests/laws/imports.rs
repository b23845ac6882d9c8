//! The laws for imported reviews that have numbers on a scale of their own, for questions or for
//! groups only.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{AssessmentId, NodeId},
    time::Date,
};
use muster_core::brief::{Brief, Statement, Topic};
use muster_model::{
    content::{
        edit::{Edit, ImportedContent},
        retrospect::Cause,
    },
    intent::{Intent as _, IntentContext},
    review::{ImportReview, ReviewedAssessment},
};
use muster_scoring::{
    answer::imported::SourceNumbers,
    framework::{Framework, Node, shipped_framework, shipped_frameworks},
};
use muster_world::{NOW, World, rng::SeededRng};

use crate::series::{FACILITATOR, FILE};

/// Returns a table with a score and a target from 0 to 10 for each of `nodes`.
fn table<'a>(
    nodes: impl IntoIterator<Item = &'a Node>,
    mut draw: impl FnMut() -> (usize, usize),
) -> ImportedContent {
    let mut scores = BTreeMap::new();
    let mut targets = BTreeMap::new();
    for node in nodes {
        let (score, target) = draw();
        scores.insert(node.id.clone(), Exact::count(score));
        targets.insert(node.id.clone(), Exact::count(target));
    }
    let numbers =
        Some(SourceNumbers { low: Exact::zero(), high: Exact::whole(10), scores, targets });
    ImportedContent { numbers, file: FILE.to_owned(), ..ImportedContent::default() }
}

/// Imports each table as a review. Returns the brief of the last, and the number of its questions
/// below their target.
fn import(framework: &Arc<Framework>, tables: Vec<ImportedContent>) -> (Brief, usize) {
    let mut world = World::from_seed(0, FACILITATOR, Arc::clone(framework));
    let create = Edit::CreateAssessment {
        pack: framework.canonical_bytes(),
        title: "Quay".into(),
        scope: String::new(),
    };
    let id = AssessmentId::of_op(world.edit(FACILITATOR, create).unwrap().pop().unwrap());
    for (content, year) in tables.into_iter().zip(2020..) {
        let assessment = ReviewedAssessment::Existing(id);
        let day = Date::new(year, 1, 1).unwrap();
        let intent = ImportReview { assessment, title: year.to_string(), day, content };
        let workspace = &world.snapshot(FACILITATOR);
        let changeset =
            intent.prepare(&IntentContext { workspace, now: NOW, today: NOW.date() }).unwrap();
        world.device(FACILITATOR).replica.commit_edits(changeset.into_edits(), NOW).unwrap();
    }
    let workspace = world.snapshot(FACILITATOR);
    let review = workspace.reviews.values().max_by_key(|it| it.ordinal).unwrap();
    let ranked = review.ranked_questions(framework);
    let below = ranked.iter().filter(|it| it.target().is_some() && it.distance() > 0).count();
    (Brief::new(&workspace, review, review.as_of).unwrap(), below)
}

fn causes(brief: &Brief) -> Vec<Cause> {
    brief
        .on(Topic::Cause)
        .filter_map(|it| if let Statement::Cause { cause, .. } = it { Some(*cause) } else { None })
        .collect()
}

#[test]
fn gaps_neither_vanish_nor_appear_and_keep_the_numbers_of_the_file() {
    let mut rng = SeededRng::new(1);
    for framework in shipped_frameworks() {
        let mut questions = framework.questions();
        questions.retain(|question| {
            framework
                .scale_of(question)
                .is_some_and(|scale| scale.levels().all(|it| it.value.is_some()))
        });
        let content = table(questions.clone(), || (rng.below(11), rng.below(11)));
        let SourceNumbers { scores, targets, .. } = content.numbers.clone().unwrap();
        let is_below = |id: &NodeId| scores[id] < targets[id];
        let (brief, below) = import(&framework, vec![content.clone(), content]);
        assert_eq!(
            below,
            scores.keys().filter(|it| is_below(it)).count(),
            "{}",
            framework.pack().id
        );
        for question in questions.iter().filter(|it| !it.essential || is_below(&it.id)) {
            let gap = brief.gaps.iter().find(|gap| gap.question == question.id);
            let expected =
                [&scores, &targets].map(|numbers| format!("{} of 10", numbers[&question.id]));
            assert_eq!(
                gap.map(|it| [it.now.clone(), it.target.clone()]),
                is_below(&question.id).then_some(expected),
                "{}",
                question.id
            );
        }
        assert!(brief.findings().all(|it| it.observation.is_empty()), "law 5");
        assert_eq!(causes(&brief), [], "law 1");
    }
}

#[test]
fn scores_for_groups_say_nothing_about_a_question() {
    let mut rng = SeededRng::new(2);
    for framework in shipped_frameworks() {
        let content = table(framework.dimensions(), || (rng.below(11), 10));
        let scores = content.numbers.clone().unwrap().scores;
        let (brief, below) = import(&framework, vec![content]);
        assert_eq!(
            [
                below,
                brief.findings().count(),
                brief.gaps.len(),
                brief.strengths.len(),
                brief.barriers.len(),
                brief.peers.0.len()
            ],
            [0; 6]
        );
        let headline = brief.headline.to_string();
        for claim in ["are met", "in place", "implemented", "MIL", "SPRS", "essential", "0 of"] {
            assert!(!headline.replace(".0 of", "").contains(claim), "{headline}");
        }
        for row in &brief.scores.rows {
            assert!(row.title.ends_with(&format!("({} of 10)", scores[&row.id])), "{row:?}");
        }
    }
}

#[test]
fn scores_for_groups_give_a_result_and_a_trend_but_no_progress() {
    let framework = shipped_framework("nist-csf-2.0").unwrap();
    let categories = || framework.dimensions().iter().flat_map(|it| &it.children);
    let mut groups = table(categories().skip(1), || (4, 6));
    let (partial, _) = import(&framework, vec![groups.clone()]);
    assert!(partial.headline.to_string().contains("2.2 of 4"), "{}", partial.headline);
    let (few, _) = import(&framework, vec![table(categories().take(2), || (4, 6))]);
    assert!(matches!(few.headline, Statement::NoResult(_)), "{}", few.headline);

    groups.out_of_scope.extend(categories().next().map(|it| it.id.clone()));
    let (brief, _) = import(&framework, vec![groups.clone()]);
    assert!(brief.headline.to_string().contains("2.2 of 4"), "{}", brief.headline);
    assert_eq!(brief.scores.rows[0].texts, ["2.2", "", "2.8"]);
    assert!(
        brief.lead().contains("cover 101 of 106 questions, 5 questions not asked. Left out: "),
        "{}",
        brief.lead()
    );

    let mut without_targets = table(framework.questions(), || (5, 6));
    without_targets.numbers.as_mut().unwrap().targets.clear();
    let (_, below) = import(&framework, vec![groups.clone(), without_targets]);
    assert_eq!(below, 101, "questions inherit the targets of their categories");

    let (later, below) = import(&framework, vec![groups, table(framework.questions(), || (5, 6))]);
    assert_eq!(later.trend.iter().map(|it| &it.figure).collect::<Vec<_>>(), ["2.2", "2.5"]);
    assert_eq!(later.scores.rows[0].texts, ["2.5", "2.2", "2.8"]);
    assert_eq!((causes(&later), later.moved.len(), below), (vec![Cause::Source], 0, 106));
}
