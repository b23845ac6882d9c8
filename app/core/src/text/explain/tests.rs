//! Tests of the sentences: in English they equal the expected ones in `tests/*.txt`. In German they
//! contain no English words.

mod refusals;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Debug,
};

use expect_test::expect_file;
use muster_base::{ids::MemberId, time::Date};
use muster_model::control::{
    history_event::{EventKind, HistoryEvent, InviteDescription, NameSummary, RenamedItem},
    op::Role,
};
use muster_scoring::{
    answer::Answer,
    framework::{CombineMethod, InputFilter, shipped_frameworks},
    score::{
        ReviewOutcome, ScoringInputs,
        explanation::{ConditionText, ExcusedQuestion, FigureBound, ListedNames, ValueSource},
        score_review,
    },
};

use super::*;
use crate::text::i18n::{Locale, with_locale};

fn exact(it: &str) -> Exact {
    it.parse().unwrap()
}

/// Shortens `to_owned` in the many samples below.
pub(super) fn text(it: &str) -> String {
    it.to_owned()
}

/// Outcomes of every shipped framework, with no answers, some and all of them.
fn outcomes() -> Vec<ReviewOutcome> {
    let mut out = Vec::new();
    for framework in shipped_frameworks() {
        for answered_thirds in 0..4_usize {
            let mut inputs = ScoringInputs::new("2026-11-21".parse::<Date>().unwrap());
            for (index, node) in framework.questions().into_iter().enumerate() {
                let Some(scale) = framework.scale_of(node) else { continue };
                let n = scale.options.len();
                let option = &scale.options[(index * 7 + answered_thirds) % n];
                let value = muster_scoring::answer::AnswerValue::Option(option.id.clone());
                if index % 3 < answered_thirds
                    && framework.check_answer(&node.id, &Answer::new(value.clone())).is_ok()
                {
                    let member = MemberId::from_bytes([1; 16]);
                    let answers = inputs.answers_mut(node.id.clone());
                    answers.insert(member, Answer::new(value).into());
                }
            }
            out.push(score_review(&framework, &inputs));
        }
    }
    out
}

fn conditions(outcome: &ReviewOutcome) -> impl Iterator<Item = &ConditionOutcome> {
    outcome.ladders.iter().flat_map(|it| &it.rungs).flat_map(|it| &it.conditions)
}

/// Returns `sentences` as the content of a file.
fn lines(sentences: impl IntoIterator<Item = String>) -> String {
    sentences.into_iter().map(|it| it + "\n").collect()
}

#[test]
fn results_of_shipped_frameworks_have_english_sentences() {
    // One example of each wording, so that the file doesn't repeat the names in the frameworks.
    let mut examples = BTreeMap::new();
    let mut add = |data: &dyn Debug, sentence: String| {
        let data = format!("{data:?}");
        let outside_names = data.split('"').step_by(2);
        let words = outside_names.flat_map(|part| part.split(|it: char| !it.is_alphabetic()));
        let wording: BTreeSet<String> = words.map(text).collect();
        examples.entry(wording).or_insert(sentence);
    };
    for outcome in outcomes() {
        for it in conditions(&outcome) {
            add(&it.text, describe_condition(&it.text));
            add(&it.detail, condition_details(it));
        }
        for it in &outcome.measures {
            add(&it.rule, describe_rule(&it.rule));
            for why in it.blocked.iter().chain(it.excluded.iter().map(|(_, why)| why)) {
                add(why, describe_clause(why));
            }
        }
        for why in outcome.ladders.iter().filter_map(|it| it.undetermined.as_ref()) {
            add(why, describe_clause(why));
        }
    }
    expect_file!["tests/results.txt"].assert_eq(&lines(examples.into_values()));
}

#[test]
fn fractions_are_rounded_in_figures_and_stay_in_names() {
    let place = |name, value| (text(name), Some(exact(value)));
    let places = vec![place("24/7 support", "20/9"), place("Sites", "1036/399")];
    assert_eq!(
        describe_clause(&Clause::Below { places, limit: Some(exact("2.6")) }),
        "below: 24/7 support 2.2, Sites 2.5"
    );
}

/// Clauses that the outcomes of the shipped frameworks may not contain.
fn rare_clauses() -> Vec<Clause> {
    let day = "2026-11-21".parse::<Date>().unwrap();
    let names = |of, more| ListedNames { first: vec![text("A1"), text("A2")], of, more };
    let why = vec![Clause::NothingAnswered];
    let all = [
        Clause::NothingApplies,
        Clause::PlacesWithoutValue(1),
        Clause::PlacesWithoutValue(3),
        Clause::NotMet(names(Some(12), true)),
        Clause::NotAnswered(names(None, true)),
        Clause::NotAnswered(names(Some(7), true)),
        Clause::UnmetRequired(names(None, false)),
        Clause::UnmetRequired(names(Some(12), true)),
        Clause::NotCounted(text("leavers")),
        Clause::NoRung(text("two")),
        Clause::RecordsFound(2, day),
        Clause::InFuture(day, day),
        Clause::RecordAge(day, 40),
        Clause::NotRecorded,
        Clause::NoDatedRecord { question: text("A1"), kind: text("audit") },
        Clause::TestedWithoutRecord(text("A1")),
        Clause::AtPlace(text("Sites"), None),
        Clause::AtPlace(text("Sites"), Some(Box::new(Clause::NoValue))),
        Clause::NoValueHere,
        Clause::UndeterminedRung { rung: text("Two"), why, more: true },
        Clause::Condition(Box::new(ConditionText::Answered(exact("0.8")))),
        Clause::NothingToCompute,
        Clause::NoRange,
        Clause::NumberTooLong,
        Clause::NotApplicable(vec![text("A1")]),
        Clause::NotApplicable(vec![text("A1"), text("A2")]),
        Clause::Unanswered { n: 1, of: 1 },
        Clause::Unanswered { n: 1, of: 2 },
        Clause::NoValueYet { names: vec![text("A")], more: false },
        Clause::NoValueYet { names: vec![text("A"), text("B")], more: false },
        Clause::NoValueYet { names: vec![text("A"), text("B")], more: true },
        Clause::NoBaseline("small".parse().unwrap()),
        Clause::NoTiers,
        Clause::BelowLowestRung,
    ];
    let sources = [
        ValueSource::Checked,
        ValueSource::Agreed,
        ValueSource::NotApplicableByAgreement,
        ValueSource::AgreedUnknown,
        ValueSource::NobodyKnows,
        ValueSource::NotAnswered,
        ValueSource::TooFewVoices { counted: 1, needed: 3 },
        ValueSource::NotApplicableByRespondents { n: 2, of: 3 },
        ValueSource::Several(CombineMethod::Mode, 3),
        ValueSource::Several(CombineMethod::Mean, 3),
        ValueSource::MedianOfNumbers(3),
        ValueSource::OpenQuestion,
        ValueSource::OutsideBaseline,
        ValueSource::NotAsked,
        ValueSource::NotYetAsked,
        ValueSource::Signed,
    ];
    all.into_iter().chain(sources.map(Clause::Source)).collect()
}

fn rare_conditions() -> Vec<ConditionText> {
    let of = InputFilter {
        level: Some(2),
        level_max: Some(3),
        tag: Some(text("key")),
        not_tag: Some(text("old")),
        ids: vec!["a".parse().unwrap()],
    };
    let bound = FigureBound::Times(exact("1/3"), text("Sites"));
    let excused = vec![ExcusedQuestion { question: text("3.1"), from: Some(text("Partly")) }];
    let required: Vec<String> = (0..12).map(|it| it.to_string()).collect();
    let title = text("Overall");
    let rung = text("Two");
    let figure = ConditionText::Figure {
        title: title.clone(),
        min: Some(bound.clone()),
        below: Some(bound),
    };
    let all = [
        figure.clone(),
        ConditionText::Everywhere { title: title.clone(), min: exact("2"), except: 1 },
        ConditionText::Everywhere { title: title.clone(), min: exact("2"), except: 2 },
        ConditionText::Essentials(exact("2")),
        ConditionText::Share { of: Box::new(of.clone()), min: exact("1") },
        ConditionText::Share { of: Box::new(of), min: exact("0.5") },
        ConditionText::UnmetLimit {
            max_points: exact("1"),
            excused: excused.clone(),
            always_required: required.clone(),
        },
        ConditionText::UnmetLimit { max_points: exact("1"), excused, always_required: Vec::new() },
        ConditionText::UnmetLimit {
            max_points: exact("1"),
            excused: Vec::new(),
            always_required: required,
        },
        ConditionText::Evidence { kind: text("drill"), at_least: 3, days: 90 },
        ConditionText::Fact { name: text("leavers"), max: exact("2") },
        ConditionText::Rung { title: title.clone(), rung: rung.clone() },
        ConditionText::RungEverywhere { title: title.clone(), rung: rung.clone() },
        ConditionText::UnknownLadder {
            ladder: title.clone(),
            rung: rung.clone(),
            everywhere: false,
        },
        ConditionText::UnknownLadder { ladder: title, rung, everywhere: true },
    ];
    let any = ConditionText::AnyOf(all.to_vec());
    all.into_iter().chain([any]).collect()
}

#[test]
fn rare_results_have_english_sentences() {
    let mut all: Vec<String> = rare_clauses().iter().map(describe_clause).collect();
    all.extend(rare_conditions().iter().map(describe_condition));
    expect_file!["tests/rare_results.txt"].assert_eq(&lines(all));
}

fn renamings() -> Vec<EventKind> {
    let renamed = [
        RenamedItem::Workspace,
        RenamedItem::Oneself,
        RenamedItem::Member,
        RenamedItem::Device,
        RenamedItem::Assessment,
        RenamedItem::Scope,
        RenamedItem::Review,
    ];
    let renamed = renamed.map(|what| (what, Some("Acne"), "Acme"));
    let rare = [
        (RenamedItem::Scope, Some("Acme"), ""),
        (RenamedItem::Scope, Some(""), "Acme"),
        (RenamedItem::Review, None, "H2"),
    ];
    let kind = |(what, from, to): (RenamedItem, Option<&str>, &str)| EventKind::Renamed {
        what,
        from: from.map(text),
        to: text(to),
    };
    renamed.into_iter().chain(rare).map(kind).collect()
}

/// Returns a list with two names and `more` further ones.
fn two_names_and(more: usize) -> NameSummary {
    NameSummary { first: vec![text("Ana"), text("Ben")], more }
}

/// Returns events that add names to a list, remove some, do both or do neither.
fn changes_of_name_lists() -> Vec<EventKind> {
    let none = NameSummary::default;
    let review = Some(text("H2"));
    let mut all = Vec::new();
    for (add, remove) in [
        (none(), none()),
        (two_names_and(0), none()),
        (none(), two_names_and(2)),
        (two_names_and(2), two_names_and(0)),
    ] {
        let member = text("Ben");
        let review = review.clone();
        let add_signers = add.clone();
        let remove_signers = remove.clone();
        all.push(EventKind::Assigned { member, add, remove, review: review.clone() });
        all.push(EventKind::AskedToSign { add: add_signers, remove: remove_signers, review });
    }
    all
}

fn event_kinds() -> Vec<EventKind> {
    let review = Some(text("H2"));
    let mut all = vec![
        EventKind::Founded(text("Acme")),
        EventKind::Invited(Role::Owner),
        EventKind::Invited(Role::Respondent),
        EventKind::PreparedDevice(None),
        EventKind::PreparedDevice(review.clone()),
        EventKind::RevokedInvite(InviteDescription::Somebody),
        EventKind::RevokedInvite(InviteDescription::Noted(text("the new one"))),
        EventKind::ReceivedRequest(text("Ben")),
        EventKind::Joined(text("Ben")),
        EventKind::JoinedWithDevice(text("Ben")),
        EventKind::Refused(None),
        EventKind::Refused(Some(text("Mal"))),
        EventKind::BeganAssessment(text("Security")),
        EventKind::OpenedReview(text("H2")),
        EventKind::PassedKey(text("Ben"), review.clone()),
        EventKind::AcceptedLate(text("Ben"), review.clone()),
        EventKind::AcceptedLate(text("Ana"), review.clone()),
        EventKind::ExcludedAnswers(text("Ben"), review.clone()),
        EventKind::SetKey,
        EventKind::ChangedKey,
        EventKind::ChangedRole(text("Ben"), Role::Facilitator),
        EventKind::Left,
        EventKind::Removed(text("Ben")),
        EventKind::Revoked(text("laptop"), None),
        EventKind::Revoked(text("laptop"), Some(text("Ben"))),
        EventKind::RevokedUnknown,
        EventKind::Recovered(None),
        EventKind::Recovered(Some(text("Ana"))),
        EventKind::ReplacedRecoveryCode,
        EventKind::AdmittedDevice { by: text("Cem"), member: text("Ben"), device: text("laptop") },
        EventKind::ApprovedDevice(text("laptop")),
        EventKind::SetSync,
        EventKind::Newer,
    ];
    for it in [None, review.clone()] {
        all.extend([
            EventKind::AnnouncedKey(it.clone()),
            EventKind::Submitted(it.clone()),
            EventKind::Revealed(it.clone()),
            EventKind::Closed(it.clone()),
            EventKind::Signed(it.clone()),
            EventKind::ErasedNotes(it.clone()),
            EventKind::MovedDue(it.clone(), Date::new(2027, 3, 1)),
            EventKind::MovedDue(it.clone(), None),
            EventKind::RemovedReview(it.clone()),
            EventKind::CorrectedReview(it.clone()),
            EventKind::RestoredReview(it),
        ]);
    }
    all.extend(renamings());
    all.extend(changes_of_name_lists());
    all
}

#[test]
fn every_event_has_an_english_sentence() {
    let sentence = |kind| describe_event(&HistoryEvent { who: Some(text("Ana")), kind });
    let sentences: Vec<String> = event_kinds().into_iter().map(sentence).collect();
    expect_file!["tests/events.txt"].assert_eq(&(sentences.join("\n") + "\n"));
    let unknown = HistoryEvent { who: None, kind: EventKind::Left };
    assert_eq!(describe_event(&unknown), "An unknown member left");
}

/// Words of the English sentences. German sentences mustn't contain them.
const ENGLISH: &[&str] = &[
    "the",
    "of",
    "is",
    "are",
    "at",
    "least",
    "below",
    "everywhere",
    "every",
    "question",
    "questions",
    "not",
    "answered",
    "met",
    "missing",
    "counts",
    "value",
    "nothing",
    "and",
    "asked",
    "opened",
    "handed",
    "their",
    "joined",
    "device",
    "invited",
    "review",
    "can't",
    "judged",
    "reached",
    "rounded",
    "exactly",
];

pub(super) fn find_english_word(sentence: &str) -> Option<&'static str> {
    let mut words = sentence.split(|it: char| !it.is_alphabetic() && it != '\'');
    words.find_map(|word| ENGLISH.iter().find(|it| **it == word).copied())
}

#[test]
fn german_sentences_contain_no_english_words() {
    let clauses = rare_clauses();
    let conditions = rare_conditions();
    let outcomes = outcomes();
    let rules = outcomes.iter().flat_map(|outcome| outcome.measures.iter().map(|it| &it.rule));
    let events = event_kinds().into_iter().map(|kind| HistoryEvent { who: None, kind });
    with_locale(Locale::German, || {
        let mut described: Vec<String> = clauses.iter().map(describe_clause).collect();
        described.extend(conditions.iter().map(describe_condition));
        described.extend(rules.map(describe_rule));
        // Notes of people aren't translated.
        described.extend(events.map(|it| describe_event(&it).replace("the new one", "")));
        for it in described {
            assert_eq!(find_english_word(&it), None, "{it}");
        }
    });
}
