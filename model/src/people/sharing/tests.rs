//! Laws of sharing out, for generated lists of people and every shipped framework.

use std::sync::Arc;

use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{shipped_framework, shipped_frameworks},
    score::{ScoringInputs, score_review},
};
use proptest::{collection::vec, option, prelude::*, sample::select};

use super::*;
use crate::{
    control::op::{Role, Secrecy},
    intent::tests::{ASSESSMENT, REVIEW, TODAY, TestWorkspace, member},
};

const JOBS: &[Job] =
    &[Job::Management, Job::Finance, Job::Hr, Job::It, Job::Site, Job::Security, Job::Other];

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

fn add(mut test: TestWorkspace, people: &[Newcomer], answering: Answering) -> TestWorkspace {
    let shares = test.0.share_out(people, answering);
    for change in shares.own {
        assert_eq!(change.member, member(0), "only the user gives up questions");
        let nodes = review(&mut test).assignments.entry(change.member).or_default();
        nodes.retain(|it| !change.remove.contains(it));
        nodes.extend(change.add);
    }
    for nodes in shares.newcomers {
        let id = member(u8::try_from(test.0.members.len()).unwrap());
        test = test.with_member("Colleague", Role::Respondent);
        review(&mut test).assignments.insert(id, nodes.into_iter().collect());
    }
    test
}

/// Returns the inputs after each person has given the last level to all their questions.
fn answer_all(framework: &Framework, review: &Review) -> ScoringInputs {
    let mut inputs = ScoringInputs::new(*TODAY);
    for member in review.assignments.keys() {
        for question in review.questions_of(framework, *member) {
            let Some(level) = framework.scale_of(question).and_then(|it| it.levels().last()) else {
                continue;
            };
            let answer = Answer::new(AnswerValue::Option(level.id.clone()));
            inputs.answers_mut(question.id.clone()).insert(*member, Arc::new(answer));
        }
    }
    inputs
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn there_is_a_full_result_once_all_have_answered_what_they_were_asked(
        jobs in prop_oneof![1..=8_usize, 1..=200_usize, Just(200)].prop_flat_map(|n| vec(option::of(select(JOBS)), n)),
        has_titles in any::<bool>(),
        lists in prop_oneof![Just(1_usize), 2..=8_usize],
        answering in select(vec![Answering::Invited, Answering::InWriting, Answering::Interviewed]),
    ) {
        let people: Vec<_> = jobs.into_iter().map(|job| Newcomer { job: job.filter(|_| has_titles), chosen: None }).collect();
        for framework in shipped_frameworks() {
            let (id, mut test) = (&framework.pack().id, begin(&framework));
            let alone = score_review(&framework, &answer_all(&framework, review(&mut test)));
            for list in people.chunks(people.len().div_ceil(lists)) {
                test = add(test, list, answering);
            }
            let review = review(&mut test);
            let inputs = answer_all(&framework, review);
            let result = score_review(&framework, &inputs);
            // Some frameworks have a ladder for each dimension, and no overall tier.
            prop_assert!(result.ladders.iter().all(|it| it.provisional.is_none()), "{id}");
            prop_assert_eq!(result.undetermined, alone.undetermined);
            prop_assert_eq!((result.coverage.answered, result.tier), (alone.coverage.applicable, alone.tier));
            prop_assert!(people.len() < 5 || inputs.answers.values().all(|it| it.len() >= 2), "{id}");
            for person in review.assignments.keys() {
                let minutes = estimate_seconds(&framework, &review.questions_of(&framework, *person)) / 60;
                if *person != member(0) {
                    let is_large = lists == 1 && people.len() >= 100;
                    prop_assert!(minutes >= 7 && (!is_large || minutes <= 20), "{id}: {minutes}");
                } else if people.len() >= 3 {
                    prop_assert_eq!(minutes > 0, answering == Answering::Invited, "{}", id);
                }
            }
        }
    }
}

/// Adds the lists to the default framework. Returns the dimensions of the user, and then of each person.
fn dimensions_after(lists: &[&[Newcomer]], answering: Answering) -> Vec<String> {
    let first = begin(&shipped_framework("five-dimensions").unwrap());
    let mut test = lists.iter().fold(first, |test, list| add(test, list, answering));
    let assignments = &review(&mut test).assignments;
    let nodes = (0..=u8::MAX).map_while(|it| assignments.get(&member(it)));
    nodes.map(|it| it.iter().map(NodeId::as_str).collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn two_colleagues_get_the_same_together_and_one_at_a_time() {
    let two = [Newcomer::default(), Newcomer::default()];
    let expected = ["measurement", "leadership staffing", "processes technology"];
    assert_eq!(dimensions_after(&[&two], Answering::Invited), expected);
    assert_eq!(dimensions_after(&[&two[..1], &two[1..]], Answering::Invited), expected);
}

#[test]
fn the_user_keeps_what_was_not_chosen_but_an_interviewer_keeps_nothing() {
    let ben = Newcomer { job: None, chosen: Some(vec!["staffing".parse().unwrap()]) };
    let expected = ["leadership measurement processes technology", "staffing"];
    assert_eq!(dimensions_after(&[&[ben]], Answering::Invited), expected);
    assert_eq!(dimensions_after(&[&[Newcomer::default()]], Answering::Interviewed)[0], "");
}

#[test]
fn a_job_gets_its_dimension_wherever_it_stands_in_the_list() {
    for others in 0..25 {
        let mut list = vec![Newcomer::default(); others];
        list.extend(
            ["Head of IT", "Personalleiterin", "CEO"]
                .map(|it| Newcomer { job: Job::of_title(it), chosen: None }),
        );
        let shares = dimensions_after(&[&list], Answering::InWriting);
        for (share, dimension) in
            shares[others + 1..].iter().zip(["technology", "staffing", "leadership"])
        {
            assert!(share.contains(dimension), "{shares:?}");
        }
    }
}
