//! Laws of sharing out, for generated lists of people and every shipped framework.

use std::sync::Arc;

use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{shipped_framework, shipped_frameworks},
    score::{ScoringInputs, score_review},
};
use proptest::{collection::vec, prelude::*, sample::select};

use super::*;
use crate::{
    control::{
        ReviewState,
        op::{Role, Secrecy},
    },
    intent::tests::{ASSESSMENT, REVIEW, TODAY, TestWorkspace, member},
};

fn review(test: &mut TestWorkspace) -> &mut Review {
    Arc::make_mut(test.0.reviews.get_mut(&REVIEW).unwrap())
}

/// Returns a first review, in which the user has all questions.
fn begin(framework: &Arc<Framework>) -> TestWorkspace {
    let mut test = TestWorkspace::new(Role::Owner).with_review(Secrecy::Blind, ReviewState::Open);
    test.0.frameworks.insert(framework.hash(), Arc::clone(framework));
    test.0.assessments.get_mut(&ASSESSMENT).unwrap().framework = framework.hash();
    let all = framework.dimensions().iter().map(|it| it.id.clone()).collect();
    review(&mut test).assignments.insert(member(0), all);
    test
}

fn apply(test: &mut TestWorkspace, changes: Vec<Assign>) {
    for change in changes {
        let nodes = review(test).assignments.entry(change.member).or_default();
        nodes.retain(|it| !change.remove.contains(it));
        nodes.extend(change.add);
    }
}

fn add(mut test: TestWorkspace, people: &[Share], own_share: OwnShare) -> TestWorkspace {
    let shares = test.0.share_out(None, people, own_share);
    assert!(shares.own.iter().all(|it| it.member == member(0)), "only the user gives up questions");
    apply(&mut test, shares.own);
    for nodes in shares.newcomers {
        let id = member(u8::try_from(test.0.members.len()).unwrap());
        test = test.with_member("Colleague", Role::Respondent);
        review(&mut test).assignments.insert(id, nodes.into_iter().collect());
    }
    test
}

fn scored(questions: Vec<&Node>) -> Questions<'_> {
    questions.into_iter().filter(|it| it.scale.is_some()).map(|it| &it.id).collect()
}

fn top_level(framework: &Framework, question: &NodeId) -> AnswerValue {
    let scale = framework.scale_of(framework.node(question).unwrap()).unwrap();
    AnswerValue::Option(scale.levels().last().unwrap().id.clone())
}

/// Ends collecting. The first colleague never answered, and every `nth` answer is “don't know”.
fn collect(framework: &Framework, review: &mut Review, nth: usize) -> ScoringInputs {
    let mut inputs = ScoringInputs::new(*TODAY);
    for person in review.assignments.keys().filter(|it| **it != member(1)) {
        for (index, question) in
            scored(review.questions_of(framework, *person)).into_iter().enumerate()
        {
            let value = if index % nth == 0 {
                AnswerValue::DontKnow
            } else {
                top_level(framework, question)
            };
            inputs.answers_mut(question.clone()).insert(*person, Arc::new(Answer::new(value)));
        }
    }
    review.state = ReviewState::Revealed;
    review.result = Some(Arc::new(score_review(framework, &inputs)));
    review.inputs = Some(Arc::new(inputs.clone()));
    inputs
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn people_are_asked_their_area_and_discuss_lists_whatever_stays_unrated(
        areas in prop_oneof![1..=8_usize, 1..=60_usize].prop_flat_map(|n| vec(select(&Area::ALL), n)),
        lists in 1..=4_usize,
        own_share in select(vec![OwnShare::Usual, OwnShare::Area(Area::Hr), OwnShare::OnlyInterviews]),
        nth in 1..=6_usize,
    ) {
        let people: Vec<_> = areas.iter().copied().map(Share::Area).collect();
        for framework in shipped_frameworks() {
            let mut test = begin(&framework);
            for list in people.chunks(people.len().div_ceil(lists)) {
                test = add(test, list, own_share);
            }
            let review = review(&mut test);
            let all = scored(framework.questions());
            let mut assigned = scored(review.questions_of(&framework, member(0)));
            let has_colleagues = areas.iter().any(|it| !it.nodes(&framework).is_empty());
            prop_assert_eq!(assigned.is_empty(), own_share == OwnShare::OnlyInterviews && has_colleagues);
            for (area, person) in areas.iter().zip(1..) {
                let asked = review.questions_of(&framework, member(person));
                prop_assert!(framework.closing_question().is_none_or(|it| asked.contains(&it)));
                let list = framework.assigned_questions(&area.nodes(&framework));
                prop_assert_eq!(scored(asked.clone()), scored(list));
                assigned.extend(scored(asked));
            }
            prop_assert!(own_share == OwnShare::OnlyInterviews || assigned == all);

            let mut inputs = collect(&framework, review, nth);
            for (question, stake) in review.stakes() {
                prop_assert!(stake.is_unrated() && all.contains(question));
                inputs.agreed.insert(question.clone(), top_level(&framework, question));
            }
            let result = score_review(&framework, &inputs);
            prop_assert_eq!(result.coverage.answered, result.coverage.applicable);
            prop_assert!(result.ladders.iter().all(|it| it.provisional.is_none()));
        }
    }
}

#[test]
fn with_all_six_areas_the_lead_has_about_half_and_about_half_get_two_views() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let team =
        [Area::Management, Area::Finance, Area::Hr, Area::It, Area::Facilities].map(Share::Area);
    for at_once in [1, 5] {
        let mut test =
            team.chunks(at_once).fold(begin(&framework), |test, it| add(test, it, OwnShare::Usual));
        let review = review(&mut test);
        let asked: Vec<_> =
            (0..6).map(|it| scored(review.questions_of(&framework, member(it)))).collect();
        assert_eq!(asked.iter().map(BTreeSet::len).collect::<Vec<_>>(), [24, 12, 8, 7, 11, 8]);
        let mut twice = scored(framework.questions());
        twice.retain(|question| asked.iter().filter(|it| it.contains(question)).count() > 1);
        assert_eq!(twice.len(), 22);
    }
}

proptest! {
    #[test]
    fn only_it_or_else_the_lead_is_asked_about_the_network_however_areas_change(
        first in vec(select(&Area::ALL), 1..=6),
        changes in vec((any::<prop::sample::Index>(), select(&Area::ALL)), 0..=6),
    ) {
        let framework = shipped_framework("five-dimensions").unwrap();
        let shares: Vec<_> = first.iter().copied().map(Share::Area).collect();
        let mut test = add(begin(&framework), &shares, OwnShare::Usual);
        let mut areas = first;
        for (index, area) in changes {
            let position = index.index(areas.len());
            areas[position] = area;
            let person = member(u8::try_from(position + 1).unwrap());
            let changes = test.0.change_share(&test.0.reviews[&REVIEW], person, &Share::Area(area));
            apply(&mut test, changes);
        }
        let review = review(&mut test);
        let network: NodeId = "technology.network".parse().unwrap();
        let mut assigned = scored(review.questions_of(&framework, member(0)));
        prop_assert_eq!(assigned.contains(&network), !areas.contains(&Area::It));
        for (area, person) in areas.iter().zip(1..) {
            let asked = scored(review.questions_of(&framework, member(person)));
            prop_assert_eq!(&asked, &scored(framework.assigned_questions(&area.nodes(&framework))));
            prop_assert_eq!(asked.contains(&network), *area == Area::It);
            assigned.extend(asked);
        }
        prop_assert_eq!(assigned, scored(framework.questions()));
    }
}

#[test]
fn other_is_asked_what_every_employee_sees() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let mut test = add(begin(&framework), &[Share::Area(Area::Other)], OwnShare::Usual);
    let asked = review(&mut test).questions_of(&framework, member(1));
    assert_eq!(
        asked.iter().map(|it| it.reference.as_str()).collect::<Vec<_>>(),
        ["L7", "S5", "L10"]
    );
}
