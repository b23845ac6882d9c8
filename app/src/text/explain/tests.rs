//! Tests of the sentences: in English they equal those of the model, or the expected ones in `tests/events.txt`. In
//! German they contain no English words.

use muster_model::{
    answer::Answer,
    control::{
        fold::RejectReason,
        history_event::{EventKind, HistoryEvent, InviteDescription, NameSummary, RenamedItem},
        op::Role,
    },
    document::InvalidEdit,
    framework::{
        CombineMethod, InputFilter, VoiceUnit,
        answer_check::{AcceptedInput, AnswerError, AnswerPart},
        settings::SettingError,
        shipped_frameworks,
    },
    ids::MemberId,
    import::{ImportFault, ImportHint},
    plan::PlanError,
    scoring::{
        ReviewOutcome, ScoringInputs,
        explanation::{ConditionText, ExcusedQuestion, FigureBound, ListedNames, ValueSource},
        score_review,
    },
    time::Date,
};

use muster_sync::refusal::{EditRefusal, NamedItem};

use super::*;
use crate::text::{
    i18n::{Locale, with_locale},
    labels::capitalize,
};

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
                let value = muster_model::answer::AnswerValue::Option(option.id.clone());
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

#[test]
fn english_results_match_the_sentences_of_the_model() {
    for outcome in outcomes() {
        for it in conditions(&outcome) {
            assert_eq!(describe_condition(&it.text), it.text.to_string());
            assert_eq!(condition_details(it), it.detail_text());
        }
        for it in &outcome.measures {
            assert_eq!(describe_rule(&it.rule), it.rule.to_string());
            assert_eq!(
                it.blocked.as_ref().map(describe_clause),
                it.blocked.as_ref().map(ToString::to_string)
            );
            for (_, why) in &it.excluded {
                assert_eq!(describe_clause(why), why.to_string());
            }
        }
        for it in &outcome.ladders {
            let why = it.undetermined.as_ref();
            assert_eq!(why.map(describe_clause), why.map(ToString::to_string));
        }
    }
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
        ValueSource::Agreed,
        ValueSource::NotApplicableByAgreement,
        ValueSource::AgreedUnknown,
        ValueSource::NobodyKnows,
        ValueSource::NotAnswered,
        ValueSource::TooFewVoices { counted: 1, needed: 3 },
        ValueSource::NotApplicableByRespondents { n: 2, of: 3 },
        ValueSource::One(VoiceUnit::Team),
        ValueSource::Several(CombineMethod::Mode, 3, VoiceUnit::Role),
        ValueSource::Several(CombineMethod::Mean, 3, VoiceUnit::Person),
        ValueSource::AllWeightsZero,
        ValueSource::MedianOfNumbers(3),
        ValueSource::OpenQuestion,
        ValueSource::OutsideBaseline,
        ValueSource::NotAsked,
        ValueSource::NotYetAsked,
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
    let (title, rung) = (text("Overall"), text("Two"));
    let figure = ConditionText::Figure {
        title: title.clone(),
        min: Some(bound.clone()),
        below: Some(bound),
    };
    let all = [
        figure.clone(),
        ConditionText::Everywhere { title: title.clone(), min: exact("2"), except: 1 },
        ConditionText::Everywhere { title: title.clone(), min: exact("2"), except: 2 },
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
fn rare_english_sentences_match_those_of_the_model() {
    for it in rare_clauses() {
        assert_eq!(describe_clause(&it), it.to_string());
    }
    for it in rare_conditions() {
        assert_eq!(describe_condition(&it), it.to_string());
    }
    for it in [NoLift::NoLadder, NoLift::AtTop, out_of_reach()] {
        assert_eq!(describe_no_lift(&it), it.to_string());
    }
}

fn out_of_reach() -> NoLift {
    NoLift::OutOfReach { rung: text("Two"), why: ClauseList(rare_conditions()) }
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
    let (none, review) = (NameSummary::default, Some(text("H2")));
    let mut all = Vec::new();
    for (add, remove) in [
        (none(), none()),
        (two_names_and(0), none()),
        (none(), two_names_and(2)),
        (two_names_and(2), two_names_and(0)),
    ] {
        let (member, review) = (text("Ben"), review.clone());
        let (add_signers, remove_signers) = (add.clone(), remove.clone());
        all.push(EventKind::Assigned { member, add, remove, review: review.clone() });
        all.push(EventKind::AskedToSign { add: add_signers, remove: remove_signers, review });
    }
    all
}

fn event_kinds() -> Vec<EventKind> {
    let review = Some(text("H2"));
    let mut all = vec![
        EventKind::Founded(text("Acme")),
        EventKind::Invited(Role::Owner, 1),
        EventKind::Invited(Role::Respondent, 3),
        EventKind::PreparedDevice(None),
        EventKind::PreparedDevice(review.clone()),
        EventKind::RevokedInvite(InviteDescription::Somebody),
        EventKind::RevokedInvite(InviteDescription::Noted(text("the new one"))),
        EventKind::RenewedInvite(InviteDescription::DeviceOf(text("Ben"))),
        EventKind::RenewedInvite(InviteDescription::Role(Role::Observer)),
        EventKind::ReceivedRequest(text("Ben")),
        EventKind::Joined(text("Ben")),
        EventKind::JoinedWithDevice(text("Ben")),
        EventKind::Refused(None),
        EventKind::Refused(Some(text("Mal"))),
        EventKind::BeganAssessment(text("Security")),
        EventKind::OpenedReview(text("H2")),
        EventKind::PassedKey(text("Ben"), review.clone()),
        EventKind::SetKey,
        EventKind::ChangedKey,
        EventKind::ChangedRole(text("Ben"), Role::Facilitator),
        EventKind::Left,
        EventKind::Removed(text("Ben")),
        EventKind::Revoked(text("laptop"), None),
        EventKind::Revoked(text("laptop"), Some(text("Ben"))),
        EventKind::RevokedUnknown,
        EventKind::LeftTeam(text("Ben")),
        EventKind::JoinedTeam(text("Ben"), text("Plants")),
        EventKind::Recovered(None),
        EventKind::Recovered(Some(text("Ana"))),
        EventKind::ReplacedRecoveryCode,
        EventKind::ConfirmedChanges(two_names_and(0)),
        EventKind::Newer,
    ];
    for it in [None, review.clone()] {
        all.extend([
            EventKind::AnnouncedKey(it.clone()),
            EventKind::Submitted(it.clone()),
            EventKind::Revealed(it.clone()),
            EventKind::OpenedAnswers(it.clone()),
            EventKind::Closed(it.clone()),
            EventKind::Signed(it.clone()),
            EventKind::Destroyed(it.clone()),
            EventKind::MovedDue(it.clone(), Date::new(2027, 3, 1)),
            EventKind::MovedDue(it.clone(), None),
            EventKind::RemovedReview(it.clone()),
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
    expect_test::expect_file!["tests/events.txt"].assert_eq(&(sentences.join("\n") + "\n"));
    let unknown = HistoryEvent { who: None, kind: EventKind::Left };
    assert_eq!(describe_event(&unknown), "Somebody unknown left");
}

/// English words from the model's sentences. German sentences mustn't contain them.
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
    let (conditions, outcomes) = (rare_conditions(), outcomes());
    let rules = outcomes.iter().flat_map(|it| it.measures.iter().map(|it| &it.rule));
    let events = event_kinds().into_iter().map(|kind| HistoryEvent { who: None, kind });
    with_locale(Locale::German, || {
        let mut described: Vec<String> = clauses.iter().map(describe_clause).collect();
        described.extend(conditions.iter().map(describe_condition));
        described.extend(rules.map(describe_rule));
        // Notes of people aren't translated.
        described.extend(events.map(|it| describe_event(&it).replace("the new one", "")));
        described.push(describe_no_lift(&out_of_reach()));
        for it in described {
            assert_eq!(find_english_word(&it), None, "{it}");
        }
    });
}

/// Refusals of a single answer, setting or action.
fn invalid_entries() -> Vec<EditRefusal> {
    let node = || "d0.q0".parse().unwrap();
    let name = || "small".parse().unwrap();
    let known = || text("1, 2");
    let mut all: Vec<EditRefusal> = vec![
        AnswerError::NoQuestion(node()).into(),
        AnswerError::NoOption { question: node(), option: name(), known: known() }.into(),
        AnswerError::LevelRequired(node()).into(),
        AnswerError::NotApplicableDenied(node()).into(),
        AnswerError::NoReason(node()).into(),
        AnswerError::TooMuchEvidence(node()).into(),
        SettingError::NoNode(node()).into(),
        SettingError::NoTargetLevel { node: node(), target_level: name(), known: known() }.into(),
        SettingError::NoLevels(node()).into(),
        SettingError::TooLong(name()).into(),
        SettingError::NoReview(name()).into(),
        PlanError::NoTitle.into(),
        PlanError::BadTitle.into(),
        PlanError::LongText.into(),
        PlanError::BadComment.into(),
        PlanError::NoAction.into(),
        PlanError::BadName.into(),
        PlanError::NoPlace(node()).into(),
        InvalidEdit::Empty.into(),
        InvalidEdit::Twice(node()).into(),
        InvalidEdit::SetTwice.into(),
        InvalidEdit::TooLarge.into(),
    ];
    for it in [AcceptedInput::Text, AcceptedInput::Share, AcceptedInput::Number] {
        all.push(AnswerError::LevelForOpenQuestion(node(), it).into());
        all.push(AnswerError::WrongKindOfInput(node(), it).into());
    }
    for it in [AnswerPart::Note, AnswerPart::Evidence, AnswerPart::Text, AnswerPart::Reason] {
        all.push(AnswerError::TooLong(node(), it).into());
    }
    for known in [vec![], vec![name(), name()]] {
        all.push(SettingError::NoBaseline { name: name(), known: known.clone() }.into());
        all.push(SettingError::NoFact { id: name(), known }.into());
    }
    all
}

/// Refusals of names.
fn invalid_names() -> Vec<EditRefusal> {
    let named = [
        NamedItem::Workspace,
        NamedItem::Member,
        NamedItem::Device,
        NamedItem::Assessment,
        NamedItem::Scope,
        NamedItem::Review,
    ];
    let both = |what| {
        [
            EditRefusal::BadName { what, most: 3 },
            EditRefusal::NameTaken { what, name: text("Acme") },
        ]
    };
    let own = EditRefusal::OwnName { name: text("me") };
    named.into_iter().flat_map(both).chain([own]).collect()
}

#[test]
fn refusals_match_the_model_in_english_and_are_fully_german() {
    let node = || "d0.q0".parse().unwrap();
    let all = [
        EditRefusal::Void(RejectReason::Closed),
        EditRefusal::NoReview,
        EditRefusal::NoReviewInAssessment,
        EditRefusal::NoAssessment,
        EditRefusal::ReviewClosed,
        EditRefusal::ClosedToSettings,
        EditRefusal::NotRevealed,
        EditRefusal::Observer,
        EditRefusal::StrictHasNoGuests,
        EditRefusal::NotAGuest { name: text("Ben") },
        EditRefusal::GuestRole,
        EditRefusal::NotAdmitted,
        EditRefusal::MemberRemoved,
        EditRefusal::DeviceRevoked,
        EditRefusal::OnlyFacilitatorsAgree,
        EditRefusal::OnlyFacilitatorsPlan,
        EditRefusal::ActionOwnerUnknown,
        EditRefusal::AssignedStranger,
        EditRefusal::AssignedUnknown { node: node() },
        EditRefusal::NoQuestion { question: node() },
        EditRefusal::NothingToSubmit,
        EditRefusal::PackNotHere,
        EditRefusal::BadPack { problems: 3, first: text("x") },
        EditRefusal::OtherFramework,
        EditRefusal::NothingToSign,
        EditRefusal::ResultMoved { fingerprint: text("x") },
        EditRefusal::NoKey,
        EditRefusal::LastOwner,
        EditRefusal::OtherCode,
        EditRefusal::CodeReplaced,
        EditRefusal::OtherDevice,
        EditRefusal::NotWaiting,
        EditRefusal::FileUnnamed,
        EditRefusal::NoAnswerToProve,
        EditRefusal::HereAlready,
        EditRefusal::OnlyFacilitatorsSet,
        EditRefusal::SealedToSign,
        EditRefusal::NoUsableKey,
        EditRefusal::JoinIncomplete,
        EditRefusal::MemberAlready,
        EditRefusal::DeviceWasRemoved,
        EditRefusal::Void(RejectReason::NotTheirDevice),
        EditRefusal::Void(RejectReason::ForeignRecorder),
        EditRefusal::Void(RejectReason::ReviewRemoved),
        EditRefusal::Void(RejectReason::SignedOff),
    ];
    let all = all.into_iter().chain(invalid_names()).chain(invalid_entries());
    let all: Vec<EditRefusal> = all.collect();
    for it in &all {
        let english = capitalize(&it.to_string()).replace('\'', "’");
        assert_eq!(capitalize(&describe_refusal(it)), english);
    }
    with_locale(Locale::German, || {
        for it in &all {
            assert_ne!(describe_refusal(it), it.to_string());
        }
    });
}

#[test]
fn import_problems_exist_in_both_languages() {
    let x = || text("x");
    let all = [
        ImportFault::NoFile,
        ImportFault::TooManyBytes(40),
        ImportFault::TooManyFiles(3000),
        ImportFault::Utf16,
        ImportFault::Empty,
        ImportFault::NotUtf8,
        ImportFault::DamagedWorkbook,
        ImportFault::DamagedArchive(x()),
        ImportFault::NotWorkbook(x()),
        ImportFault::UnreadableSheet { name: x(), why: x() },
        ImportFault::LargeSheet(x()),
        ImportFault::TooManyParts,
        ImportFault::TooLargeUnpacked,
        ImportFault::ImpossibleSharedStringCount,
        ImportFault::LargeTable { columns: 3, rows: 4 },
        ImportFault::NotCsv(x()),
        ImportFault::UnclosedQuote,
        ImportFault::UncomputedFormula(x()),
        ImportFault::ErrorCell { cell: x(), error: x() },
        ImportFault::LargeCsv,
        ImportFault::ForeignXml,
        ImportFault::MixedFiles,
        ImportFault::OldExcel,
        ImportFault::Pdf,
        ImportFault::Picture,
        ImportFault::Compressed,
        ImportFault::NoTable,
        ImportFault::NoRows,
        ImportFault::UnsupportedOscalDocument("x"),
        ImportFault::UnrecognisedTopLevelKeys(x()),
    ];
    for it in &all {
        assert_eq!(import_problem(it), capitalize(&it.to_string()));
    }
    with_locale(Locale::German, || {
        for it in &all {
            assert_eq!(find_english_word(&import_problem(it)), None, "{}", import_problem(it));
            assert_ne!(import_problem(it), capitalize(&it.to_string()));
        }
    });
}

#[test]
fn import_remedies_exist_in_both_languages() {
    let hints = [
        ImportHint::ChooseFrameworkFolder,
        ImportHint::StayBelowSizeLimit,
        ImportHint::StayBelowFileLimit,
        ImportHint::SaveItAsUtf8,
        ImportHint::SaveFileAsUtf8,
        ImportHint::CloseQuote,
        ImportHint::ComputeFormulas,
        ImportHint::CorrectCell,
        ImportHint::ChooseAnotherFile,
        ImportHint::ResaveAsXlsx,
        ImportHint::ResaveAsCsv,
        ImportHint::ImportSmallerPart,
        ImportHint::MayBeMalicious,
        ImportHint::StayBelowTableLimits,
        ImportHint::ListSupportedFormats,
    ];
    for it in &hints {
        assert_eq!(import_remedy(it), capitalize(&it.to_string()));
    }
    with_locale(Locale::German, || {
        for it in &hints {
            assert_eq!(find_english_word(&import_remedy(it)), None, "{}", import_remedy(it));
            assert_ne!(import_remedy(it), capitalize(&it.to_string()));
        }
    });
}
