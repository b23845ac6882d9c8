//! The change since the previous review, and its causes.

use std::cmp::Ordering;

use muster_base::{exact::Exact, ids::NodeId, time::Date};
use muster_model::{
    content::retrospect::{Cause, Causes, MovedQuestion, PastResult, Retrospect},
    snapshot::Review,
};
use muster_scoring::{
    framework::{Framework, Node, RulePlace},
    score::{QuestionValue, ReviewOutcome, Tier},
};
use serde::Serialize;

use super::{
    BriefSource, EarlierSource, ScoredReview, Statement, Trend, headline,
    scores::{ScoreFormat, with_sign},
};
use crate::text::{i18n::tr, labels};

/// A question that is rated otherwise than last time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MovedSubject {
    pub question: NodeId,
    /// Its reference and short title.
    pub subject: String,
    /// The short title alone.
    pub title: String,
    /// Whether it is a whole level lower, whoever answered.
    pub is_worse: bool,
    /// Whether it is a whole level higher, comparing like with like.
    pub is_better: bool,
    /// Numbers or names of its levels.
    pub before: String,
    pub after: String,
    /// Empty if they would spell out the answers of a person who came or went.
    pub causes: String,
}

impl MovedSubject {
    /// Returns both levels, with the causes if they may be named.
    pub fn describe_levels(&self) -> String {
        let Self { before, after, causes, .. } = self;
        if causes.is_empty() {
            format!("{before} → {after}")
        } else {
            format!("{before} → {after} ({causes})")
        }
    }
}

/// The overall result of one review, as a point of the trend.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct TrendPoint {
    pub review: String,
    pub as_of: Date,
    pub tier: Option<String>,
    /// Overall score as text.
    pub figure: String,
    pub value: Option<Exact>,
    /// Position of the score between the lowest (0) and the highest (1).
    #[serde(skip)]
    pub share: Option<f32>,
}

/// Names a cause of a change.
pub fn cause_label(cause: Cause) -> &'static str {
    match cause {
        Cause::Questions => tr!("brief-cause-questions"),
        Cause::Evidence => tr!("brief-cause-evidence"),
        Cause::People => tr!("brief-cause-people"),
        Cause::Answers => tr!("brief-cause-answers"),
        Cause::Recheck => tr!("brief-cause-recheck"),
        Cause::Judgement => tr!("brief-cause-judgement"),
        Cause::Source => tr!("brief-cause-source"),
        Cause::Rules => tr!("brief-cause-rules"),
        Cause::Other => tr!("brief-cause-other"),
    }
}

/// Names the causes that moved a question.
fn name_causes(moved: &MovedQuestion) -> String {
    moved.parts.keys().map(|it| cause_label(*it)).collect::<Vec<_>>().join("; ")
}

/// Returns the score of `past`, if it is of the same measure as that of `outcome`.
fn comparable_score<'a>(past: &'a PastResult, outcome: &ReviewOutcome) -> Option<&'a Exact> {
    let (measure, score) = past.score.as_ref()?;
    (*measure == outcome.overall()?.measure).then_some(score)
}

/// Returns the name of a stored tier in the language of `framework`.
pub(super) fn tier_name(framework: &Framework, tier: &Tier) -> String {
    let ladder = framework.pack().ladders.iter().find(|it| it.at == RulePlace::Root);
    let rung = ladder.and_then(|ladder| ladder.rungs.iter().find(|it| it.id == tier.id));
    rung.map_or(tier.name.as_str(), |it| framework.localized(&it.name)).to_owned()
}

/// Returns whether this review asks all questions, and follows a first estimate that 0.3.0 signed.
fn replaces_estimate(source: &BriefSource<'_>) -> bool {
    let review = source.now.review;
    let is_estimate = |previous: &Review| {
        source.workspace.review_before(previous).is_none()
            && !previous.is_imported()
            && previous.is_short_form()
    };
    !review.is_short_form() && source.workspace.review_before(review).is_some_and(is_estimate)
}

/// Returns the trend of a figure that moved in `direction`, while like with like moved in
/// `like_with_like`.
fn find_trend(
    source: &BriefSource<'_>,
    direction: Ordering,
    like_with_like: Ordering,
    before: &Retrospect,
) -> Trend {
    let of_questions = before.causes.clone().for_readers().parts.remove(&Cause::Questions);
    match (direction, like_with_like) {
        (Ordering::Equal, Ordering::Equal) if has_same_basis(before) => Trend::Same,
        _ if replaces_estimate(source) => Trend::Neutral(EarlierSource::OtherQuestions),
        (Ordering::Greater, Ordering::Greater) => Trend::Risen,
        (Ordering::Less, Ordering::Less) => Trend::Fallen,
        _ if before.imported.is_some() => Trend::Neutral(EarlierSource::Import),
        _ if of_questions.is_some_and(|it| !it.is_zero()) => {
            Trend::Neutral(EarlierSource::OtherQuestions)
        }
        (Ordering::Greater, _) if is_raised_by_judgements(source, before) => {
            Trend::Neutral(EarlierSource::BeforeJudgements)
        }
        _ if before.causes.parts.contains_key(&Cause::People)
            || direction.is_eq() && before.causes.other_people > 0 =>
        {
            Trend::Neutral(EarlierSource::OtherPeople)
        }
        _ => Trend::Neutral(EarlierSource::Review),
    }
}

/// Returns whether the same people answered both times, so that equal scores mean no change.
fn has_same_basis(before: &Retrospect) -> bool {
    before.imported.is_none() && before.causes.other_people == 0
}

/// Returns whether as many people answered as before, and the choice of questions moved the score
/// further than who answered them. A team that skips questions still has the same people.
fn is_due_to_skipped_questions(source: &BriefSource<'_>, before: &Retrospect) -> bool {
    let size =
        |cause| before.causes.parts.get(&cause).map_or_else(Exact::zero, |it| it.clone().max(-it));
    source.now.outcome.coverage.people == before.people
        && size(Cause::Questions) > size(Cause::People)
}

/// Returns whether the lead's judgements have added more to the score than the change of people
/// has.
fn is_raised_by_judgements(source: &BriefSource<'_>, before: &Retrospect) -> bool {
    let judged = source.judgements.iter().filter_map(|it| before.causes.questions.get(it));
    let gain: Exact = judged.filter_map(|it| it.parts.get(&Cause::Judgement)).sum();
    gain > Exact::zero() && before.causes.parts.get(&Cause::People).is_none_or(|it| gain > *it)
}

/// States a change of tier, and the overall score with its change.
pub(super) fn describe_change(source: &BriefSource<'_>) -> Vec<Statement> {
    let ScoredReview { framework, outcome, .. } = source.now;
    let mut statements = Vec::new();
    if !headline::has_result(source.now) {
        return statements;
    }
    let before = source.before.as_deref();
    let last = source.previous_title();
    if let Some(before) = before
        && let (Some(old), Some(new)) = (&before.previous.tier, &outcome.tier)
        && old.id != new.id
    {
        let direction = new.rank.cmp(&old.rank);
        let is_progress = before.causes.of_tier.iter().all(|it| it.is_progress());
        let trend = find_trend(
            source,
            direction,
            if is_progress { direction } else { Ordering::Equal },
            before,
        );
        statements.push(Statement::TierChange {
            now: new.name.clone(),
            before: tier_name(framework, old),
            last: last.clone(),
            trend,
        });
    }
    let value = outcome.overall().and_then(|it| it.value.as_ref());
    let Some((value, format)) = value.zip(headline::overall_format(framework, outcome)) else {
        return statements;
    };
    if let Some(before) = before
        && let Some(old) = comparable_score(&before.previous, outcome)
    {
        let now = format.out_of_highest(value);
        let direction = format.rounded(value).cmp(&format.rounded(old));
        // The words agree with the printed parts: one that is too small to be printed isn't
        // mentioned.
        let parts = before.causes.clone().for_readers().parts;
        let (shown, _) = format.split_change(old, value, &parts.values().collect::<Vec<_>>());
        let progress: Exact = parts
            .keys()
            .zip(&shown)
            .filter(|(cause, _)| cause.is_progress())
            .map(|(_, amount)| amount)
            .sum();
        // “Up from 2.3” would credit the organisation with a rise that is mostly due to something
        // else.
        let others = parts.keys().zip(&shown).filter(|(cause, _)| !cause.is_progress());
        let gained: Exact = others.map(|(_, amount)| amount).filter(|it| !it.is_negative()).sum();
        let is_minor = progress > Exact::zero() && gained > progress;
        let like_with_like = if is_minor { Ordering::Equal } else { progress.cmp(&Exact::zero()) };
        let mut trend = find_trend(source, direction, like_with_like, before);
        if trend == Trend::Neutral(EarlierSource::OtherPeople)
            && is_due_to_skipped_questions(source, before)
        {
            trend = Trend::Neutral(EarlierSource::OtherQuestions);
        }
        statements.push(Statement::ScoreChange { now, before: format.with_unit(old), last, trend });
    }
    statements
}

/// Returns whether more than half of the ratings below `node` are the lead's judgement.
pub(super) fn is_mostly_judged(source: &BriefSource<'_>, node: &Node) -> bool {
    let mut rated = node.questions();
    rated.retain(|question| {
        source.now.outcome.questions.get(&question.id).is_some_and(|it| it.option.is_some())
    });
    2 * rated.iter().filter(|it| source.judgements.contains(&it.id)).count() > rated.len()
}

/// Returns whether a rise in the score of `node` is mostly due to who answered, or to the lead's
/// judgements.
pub(super) fn is_rise_borrowed(source: &BriefSource<'_>, node: &Node) -> bool {
    let Some(before) = source.before.as_ref().filter(|it| it.imported.is_none()) else {
        return false;
    };
    let mut borrowed = Exact::zero();
    let mut rest = Exact::zero();
    let mut has_unanswered = false;
    for id in node.questions().into_iter().map(|it| &it.id) {
        let outcome = source.now.outcome.questions.get(id);
        has_unanswered |= outcome.is_some_and(|it| it.value == QuestionValue::Blank);
        let parts = before.causes.questions.get(id).into_iter().flat_map(|it| &it.parts);
        for (cause, amount) in parts {
            let is_judged = *cause == Cause::Judgement && source.judgements.contains(id);
            let sum = if is_judged || *cause == Cause::People { &mut borrowed } else { &mut rest };
            *sum = &*sum + amount;
        }
    }
    let is_unexplained = rest <= Exact::zero();
    if is_unexplained {
        // No rating has risen, so the score did because a weak subject has lost its answers, or one
        // was guessed.
        let has_judgement = node.questions().iter().any(|it| source.judgements.contains(&it.id));
        borrowed > Exact::zero() || has_unanswered || has_judgement
    } else if let Some(lift) = before.lifts_by_silence.get(&node.id) {
        &borrowed + lift > rest
    } else {
        borrowed > rest
    }
}

/// States each of `causes` with its part of the change from `before` to `outcome`. The printed
/// parts add up to the difference of the printed scores.
fn describe_causes(
    framework: &Framework,
    outcome: &ReviewOutcome,
    before: &PastResult,
    causes: &Causes,
) -> Vec<Statement> {
    let split = || {
        let old = comparable_score(before, outcome)?;
        let new = outcome.overall()?.value.as_ref()?;
        let parts: Vec<&Exact> = causes.parts.values().collect();
        let (shown, digits) =
            headline::overall_format(framework, outcome)?.split_change(old, new, &parts);
        Some(shown.into_iter().map(move |it| with_sign(&it, digits)))
    };
    let mut amounts = split().into_iter().flatten();
    let state = |cause: &Cause| {
        let (higher, lower) = causes.count_moved(*cause);
        Statement::Cause { cause: *cause, amount: amounts.next(), higher, lower }
    };
    causes.parts.keys().map(state).collect()
}

/// States the differences between the two reviews that limit their comparison.
fn describe_other_basis(source: &BriefSource<'_>, before: &Retrospect) -> Vec<Statement> {
    let now = source.now.outcome.coverage.people;
    let mut statements = Vec::new();
    if before.has_other_edition {
        statements.push(Statement::OtherEdition { last: source.previous_title() });
    }
    if before.follows_copy {
        statements.push(Statement::FollowsCopy { last: source.previous_title() });
    }
    if now < before.people && !source.now.review.is_imported() {
        statements.push(Statement::FewerPeople { now, before: before.people });
    }
    statements
}

pub(super) fn describe_since(source: &BriefSource<'_>) -> Vec<Statement> {
    let mut statements = Vec::new();
    if let Some(before) = source.before.as_ref().filter(|_| headline::has_result(source.now)) {
        let causes = before.causes.clone().for_readers();
        let count =
            |way| causes.questions.values().filter(|it| it.after.cmp(&it.before) == way).count();
        let higher = count(Ordering::Greater);
        let lower = count(Ordering::Less);
        let of = causes.compared;
        let last = source.previous_title();
        statements.extend(describe_other_basis(source, before));
        if of > 0 {
            statements.push(Statement::QuestionsMoved { higher, lower, of, last });
        }
        let mut parts =
            describe_causes(source.now.framework, source.now.outcome, &before.previous, &causes);
        // A single cause would only repeat those counts.
        if let [Statement::Cause { higher: up, lower: down, .. }] = parts.as_mut_slice()
            && (*up, *down) == (higher, lower)
        {
            *up = 0;
            *down = 0;
        }
        statements.extend(parts);
    }
    statements
}

/// Question by question, “other causes” would spell out the answers of a person who came or went.
fn may_be_named(moved: &MovedQuestion) -> bool {
    !moved.parts.contains_key(&Cause::Other)
}

pub(super) fn moved_subjects(source: &BriefSource<'_>) -> Vec<MovedSubject> {
    let Some(before) = &source.before else { return Vec::new() };
    let framework = source.now.framework;
    let causes = before.causes.clone().for_readers();
    let describe = |question: &Node| {
        let moved = causes.questions.get(&question.id).filter(|it| it.before != it.after)?;
        let is_worse = &moved.before - &moved.after >= Exact::one();
        if !is_worse && !may_be_named(moved) {
            return None;
        }
        Some(MovedSubject {
            question: question.id.clone(),
            subject: labels::question_subject(framework, question),
            title: framework.short_title(question).to_owned(),
            is_worse,
            // An older program may have signed a judgement as progress.
            is_better: moved.direction().is_gt() && !source.judgements.contains(&question.id),
            before: labels::format_level(framework, question, &moved.before),
            after: labels::format_level(framework, question, &moved.after),
            causes: if may_be_named(moved) { name_causes(moved) } else { String::new() },
        })
    };
    framework.questions().into_iter().filter_map(describe).collect()
}

pub(super) fn trend_points(source: &BriefSource<'_>) -> Vec<TrendPoint> {
    let ScoredReview { review, framework, outcome, .. } = source.now;
    let own = source.workspace.past_result(review);
    let point = |result: &PastResult| {
        let value = comparable_score(result, outcome);
        let format = result
            .score
            .as_ref()
            .map(|(measure, _)| ScoreFormat::new(framework, measure, result.range.as_ref()));
        let figure = format.zip(value).map(|(format, it)| format.with_unit(it));
        TrendPoint {
            review: result.title.clone(),
            as_of: result.day,
            tier: result.tier.as_ref().map(|it| tier_name(framework, it)),
            figure: figure.unwrap_or_else(|| tr!("results-no-value").to_owned()),
            value: value.cloned(),
            share: value.and_then(|score| labels::share_of_range(score, result.range.as_ref())),
        }
    };
    let earlier = source.before.iter().flat_map(|it| it.older.iter().chain([&it.previous]));
    earlier.chain(&own).map(point).collect()
}
