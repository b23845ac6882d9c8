//! Findings, gaps and strengths as statements: the subject of a question, and the level that it has reached.

use std::fmt;

use muster_base::{
    ids::{Name, NodeId, OptionId},
    time::Date,
};
use muster_model::{
    content::{
        action::{Action, ActionEntry, ActionOrigin, ActionState, AddressedFinding, MAX_TITLE},
        patch::{ShownTexts, TextField},
    },
    plan::sort_actions,
    snapshot::{
        Review, Workspace,
        findings::{FindingState, ReviewFinding},
    },
};
use muster_scoring::{
    advice::{self, QuestionStanding, find_standing},
    answer::{
        AnswerValue,
        judgement::{JudgementKey, JudgementValue, Severity},
    },
    framework::{Framework, Node, ScaleOption},
    score::explanation::{ValueNote, ValueSource},
};
use serde::Serialize;

use super::{BriefCheck, BriefSource, ScoredReview, is_short_title};
use crate::{
    result::source_numbers,
    text::{
        i18n::tr,
        labels::{self, with_full_stop},
    },
};

/// Maximum number of strengths.
const MAX_STRENGTHS: usize = 3;

/// A finding in words. Texts are empty where there is nothing to say.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BriefFinding {
    /// Key under which a change of it is stored.
    pub id: Name,
    pub number: usize,
    pub state: FindingState,
    /// Title of the earlier review in which it was raised.
    pub since: Option<String>,
    pub title: String,
    /// The title without the rating that Muster puts before a requirement.
    #[serde(skip)]
    pub(crate) subject: String,
    pub observation: String,
    /// Whether a facilitator wrote the observation in an earlier review.
    pub is_observed_earlier: bool,
    /// Whether the observation is the sentence of a level that respondents chose.
    pub is_reported: bool,
    /// The level of its first question and the level that is missing, after a check that is newer than the observation.
    pub rating: String,
    pub consequence: String,
    pub severity: Severity,
    pub next_step: String,
    /// Management's response.
    pub response: String,
    /// Ids of the questions behind it.
    pub questions: Vec<NodeId>,
    /// Their references and short titles.
    pub subjects: Vec<String>,
    /// Titles of the open actions that result from it.
    pub planned: Vec<String>,
    /// Titles of those that are done.
    pub done: Vec<String>,
    /// The words of the check behind its rating; `None` if it is unchecked, or was resolved without passing one.
    pub seen: Option<String>,
    /// Whether its first question is at a sufficient level, so that it can only fall short of a target.
    #[serde(skip)]
    pub(crate) is_sufficient: bool,
    /// The next step if a facilitator wrote it; empty if it is the framework's advice.
    #[serde(skip)]
    pub(crate) own_next_step: String,
    /// The level of its question, if that fell short in an earlier review and no longer does.
    #[serde(skip)]
    pub recovered_to: Option<String>,
    /// The level that an action for it aims at.
    #[serde(skip)]
    aim: Option<OptionId>,
    /// Origin of the rating of its first question.
    #[serde(skip)]
    rated_by: Option<ValueSource>,
}

impl BriefFinding {
    /// Returns the texts with which an edit of the finding begins.
    pub fn texts(&self) -> ShownTexts {
        let texts =
            [&self.title, &self.observation, &self.next_step, &self.consequence, &self.response];
        TextField::OF_FINDING.into_iter().zip(texts.map(String::clone)).collect()
    }

    /// Returns the fields of an action that addresses the finding.
    pub fn action_entries(&self) -> Vec<ActionEntry> {
        let mut entries = step_entries(&self.subject, &self.next_step);
        entries.extend(self.link_entries());
        entries
    }

    /// Returns the fields that tie an action to the finding.
    pub fn link_entries(&self) -> [ActionEntry; 3] {
        [
            ActionEntry::Origin(Some(ActionOrigin::Finding(self.title.clone()))),
            ActionEntry::Finding(Some(AddressedFinding {
                id: self.id.clone(),
                aim: self.aim.clone(),
            })),
            ActionEntry::Node(self.questions.first().cloned()),
        ]
    }

    /// Returns number and title, and the state unless the finding is new.
    pub fn heading(&self) -> String {
        let heading = format!("{}. {}", self.number, self.title);
        if self.state.is_open() && self.since.is_none() {
            heading
        } else {
            format!("{heading} ({})", self.describe_state())
        }
    }

    /// Names its state, as part of a sentence.
    pub fn describe_state(&self) -> String {
        match (self.state, &self.since) {
            (FindingState::Resolved, _) => tr!("brief-state-resolved").to_owned(),
            (FindingState::RiskAccepted, _) => tr!("brief-state-accepted").to_owned(),
            (FindingState::New | FindingState::StillOpen, Some(it)) => {
                tr!("brief-state-open", review = it)
            }
            (FindingState::New | FindingState::StillOpen, None) => {
                tr!("brief-state-new").to_owned()
            }
        }
    }

    /// Returns the observation and the rating as one paragraph.
    pub fn statement(&self) -> String {
        let observation = if self.is_reported && self.rated_by == Some(ValueSource::Agreed) {
            tr!("brief-as-decided", text = self.observation.trim_end_matches('.'))
        } else if self.is_reported {
            tr!("brief-reported", text = self.observation.trim_end_matches('.'))
        } else {
            with_full_stop(&self.observation)
        };
        let text = format!("{observation} {}", self.rating).trim().to_owned();
        if self.is_observed_earlier { tr!("brief-observed-earlier", text = text) } else { text }
    }

    /// Returns a line each for consequence, finished actions, next step and response, as far as it has them.
    pub fn details(&self) -> Vec<String> {
        let lines = [
            (!self.consequence.is_empty())
                .then(|| tr!("brief-consequence-is", text = &self.consequence)),
            (!self.done.is_empty())
                .then(|| tr!("brief-reported-done", names = self.done.join("; "))),
            (!self.next_step.is_empty() && self.state.is_open())
                .then(|| tr!("brief-next-step-is", text = &self.next_step)),
            (!self.response.is_empty()).then(|| tr!("brief-response-is", text = &self.response)),
        ];
        lines.into_iter().flatten().collect()
    }
}

/// A subject that works. It is displayed with its level.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Strength {
    pub question: NodeId,
    /// The facilitator's wording, or else the short title of the question.
    pub title: String,
    pub level: String,
    /// Whether the level is that of a check.
    pub is_checked: bool,
    /// Whether other subjects were checked and this one wasn't, so that a reader might take it for checked too.
    #[serde(skip)]
    lacks_check: bool,
}

impl fmt::Display for Strength {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { title, level, .. } = self;
        if self.is_checked {
            f.write_str(&tr!("brief-strength-checked", title = title, level = level))
        } else if self.lacks_check {
            write!(f, "{title} ({level}, {})", tr!("brief-strength-unchecked"))
        } else {
            write!(f, "{title} ({level})")
        }
    }
}

/// Returns title and description of an action that takes `next_step` for `subject`.
fn step_entries(subject: &str, next_step: &str) -> Vec<ActionEntry> {
    let title = match first_sentence(next_step) {
        "" => tr!("brief-close-gap", subject = subject),
        step => step.to_owned(),
    };
    vec![
        ActionEntry::Title(title.chars().filter(|it| !it.is_control()).take(MAX_TITLE).collect()),
        ActionEntry::Description(next_step.to_owned()),
    ]
}

/// Returns the first sentence of `text`, without its full stop. Abbreviations such as “Dr.” or “e.g.” don't end it.
fn first_sentence(text: &str) -> &str {
    let line = text.lines().next().unwrap_or_default();
    let is_end = |(before, after): &(&str, &str)| {
        let word = before.rsplit([' ', '.']).next().unwrap_or_default();
        let is_title = word.len() <= 4
            && word.starts_with(char::is_uppercase)
            && word.ends_with(char::is_lowercase);
        let starts_sentence = after.trim_start_matches(['.', ' ']).starts_with(char::is_uppercase);
        word.len() > 1 && word.contains(char::is_alphabetic) && !is_title && starts_sentence
    };
    let mut splits = line.match_indices(". ").filter_map(|it| line.split_at_checked(it.0));
    splits.find(is_end).map_or(line.trim_end_matches('.'), |it| it.0)
}

/// A gap with the advice for its next step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GapAdvice {
    pub question: NodeId,
    /// Reference and short title of the question.
    pub subject: String,
    /// Title of its dimension.
    pub dimension: String,
    pub severity: Severity,
    /// The level reached, the one above it, and the target, which may be empty.
    pub now: String,
    pub next: String,
    pub target: String,
    /// Position of the level reached, from 0, and the number of levels.
    #[serde(skip)]
    pub position: (usize, usize),
    /// The way to the next level; empty if the framework says nothing about it.
    pub advice: String,
    /// Titles of the open actions for the question.
    pub planned: Vec<String>,
    /// Titles of the actions for the question that were done since the previous review.
    pub done: Vec<String>,
}

impl GapAdvice {
    /// Returns the fields of an action that leads to the next level.
    pub fn action_entries(&self) -> Vec<ActionEntry> {
        let mut entries = step_entries(&self.subject, &self.advice);
        entries.push(ActionEntry::Origin(Some(ActionOrigin::Gap(self.question.clone()))));
        entries.push(ActionEntry::Node(Some(self.question.clone())));
        entries
    }

    /// Returns a line for the actions that were done, and one for those that are planned, as far as there are any.
    pub fn describe_actions(&self) -> Vec<String> {
        let done = (!self.done.is_empty()).then(|| tr!("brief-done", names = self.done.join("; ")));
        let planned = (!self.planned.is_empty())
            .then(|| tr!("brief-planned", names = self.planned.join("; ")));
        done.into_iter().chain(planned).collect()
    }
}

pub(super) fn describe_finding(
    source: &BriefSource<'_>,
    ranked: &[QuestionStanding<'_>],
    it: &ReviewFinding,
) -> BriefFinding {
    let (framework, finding) = (source.now.framework, &it.content);
    let nodes: Vec<_> = finding.questions.iter().filter_map(|it| framework.node(it)).collect();
    let standing = finding.questions.first().and_then(|it| find_standing(ranked, it));
    // For a question that has reached its goal, Muster's wording would describe a strength.
    let short = standing.filter(|it| it.falls_short());
    let check = standing.and_then(|it| {
        let check = source.now.review.check_of(&it.question.id)?;
        Some(BriefCheck::new(source.workspace, framework, it.question, check).describe())
    });
    let mut rating =
        if nodes.is_empty() { String::new() } else { describe_rating(source.now, standing) };
    let review = source.now.review;
    let is_observed_earlier = review.has_earlier_observation(it);
    if let Some(check) = check.as_ref().filter(|_| is_observed_earlier)
        && finding.questions.first().is_some_and(|it| review.carried_check(it).is_none())
    {
        rating = format!("{} {rating}", with_full_stop(check));
    }
    let reported = short.and_then(|it| chosen_sentence(source.now, it));
    let outcome = finding.questions.first().and_then(|it| source.now.outcome.questions.get(it));
    BriefFinding {
        rated_by: outcome.map(|it| it.how.source),
        is_observed_earlier,
        is_reported: finding.observation.is_empty() && check.is_none() && reported.is_some(),
        id: it.id.clone(),
        number: it.number,
        state: it.state,
        since: it.since.clone(),
        title: own_or(
            &finding.title,
            nodes.first().map(|it| suggest_title(source.now, it, standing)),
        ),
        subject: own_or(
            &finding.title,
            nodes.first().map(|it| framework.short_title(it).to_owned()),
        ),
        observation: own_or(&finding.observation, check.or(reported)),
        rating,
        consequence: finding.consequence.clone(),
        severity: it.severity,
        next_step: own_or(&finding.next_step, short.map(|it| next_step(framework, it))),
        own_next_step: finding.next_step.clone(),
        recovered_to: standing
            .filter(|_| it.since.is_some() && is_past_shortfall(ranked, it))
            .map(|it| describe_level(source.now, it)),
        response: finding.response.clone(),
        questions: finding.questions.clone(),
        subjects: nodes.iter().map(|it| labels::question_subject(framework, it)).collect(),
        planned: action_titles(source, |action| !action.is_closed() && it.is_addressed_by(action)),
        done: action_titles(source, |action| {
            action.finding.is_some() && it.is_addressed_by(action) && is_done_since(action, None)
        }),
        seen: review.checked_words(ranked, it),
        is_sufficient: standing.is_some_and(|it| !it.is_low()),
        aim: standing.and_then(QuestionStanding::next_level).map(|it| it.id.clone()),
    }
}

/// Names a finding after its question. A requirement alone would read as a statement of fact, so its rating comes first.
fn suggest_title(
    now: ScoredReview<'_>,
    question: &Node,
    standing: Option<&QuestionStanding<'_>>,
) -> String {
    let text = now.framework.short_title(question);
    let has_one_text = [&question.title, &question.text]
        .into_iter()
        .any(|it| now.framework.localized(it).is_empty());
    let Some(it) = standing.filter(|_| has_one_text || !is_short_title(text)) else {
        return text.to_owned();
    };
    let level = if it.falls_short() && level_numbers(now.framework, it, it.level()).is_some() {
        tr!("brief-falls-short").to_owned()
    } else {
        reached_label(now, it)
    };
    tr!("brief-requirement-at", level = level, text = text)
}

/// Returns the facilitator's `text`, or else Muster's suggestion.
fn own_or(text: &str, suggested: Option<String>) -> String {
    if text.is_empty() { suggested.unwrap_or_default() } else { text.to_owned() }
}

/// Returns whether `finding` only says that a question falls short, which it no longer does.
fn is_past_shortfall(ranked: &[QuestionStanding<'_>], finding: &ReviewFinding) -> bool {
    let standing = finding.content.questions.first().and_then(|it| find_standing(ranked, it));
    finding.content.is_mere_shortfall() && standing.is_some_and(|it| !it.falls_short())
}

/// States the rating of a finding's first question.
fn describe_rating(now: ScoredReview<'_>, standing: Option<&QuestionStanding<'_>>) -> String {
    let Some(it) = standing else { return tr!("brief-not-rated").to_owned() };
    let level = describe_level(now, it);
    if it.falls_short() {
        let (review, id) = (now.review, &it.question.id);
        if it.distance() > 0
            && let Some(goal) = source_numbers::describe_target(review, id)
        {
            return tr!("brief-rated-short", level = level, goal = goal);
        }
        let goal = match level_numbers(now.framework, it, it.goal()) {
            // A bare number would be read on the file's scale.
            Some((n, of)) if source_numbers::describe_score(review, id).is_some() => {
                tr!("brief-level-of", n = n, of = of)
            }
            Some((n, _)) => n.to_string(),
            None => level_label(now.framework, it, it.goal()),
        };
        tr!("brief-rated-short", level = level, goal = goal)
    } else {
        tr!("brief-rated", level = level)
    }
}

/// Returns the description of `level` that is particular to the question. One that other questions share, such as “We do
/// part of this”, says no more than the level's label.
fn own_anchor<'a>(
    framework: &'a Framework,
    it: &QuestionStanding<'a>,
    level: &ScaleOption,
) -> Option<&'a str> {
    let anchor = it.question.anchors.get(&level.id)?;
    let mut others = framework.questions().into_iter().filter(|other| other.id != it.question.id);
    let is_shared = others.any(|other| other.anchors == it.question.anchors);
    Some(framework.localized(anchor)).filter(|it| !is_shared && !it.is_empty())
}

/// Returns the sentence of the level reached, if people chose that very level.
///
/// A decision alone doesn't count: it sets a level for a reason of its own, which the sentence may not fit.
fn chosen_sentence(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> Option<String> {
    let level = it.level().filter(|_| !now.review.is_imported())?;
    now.review.chosen_levels(&it.question.id).values().flatten().find(|it| **it == level.id)?;
    own_anchor(now.framework, it, level).map(str::to_owned)
}

/// Returns the framework's recommendation for the level reached, or else the description of the next level.
pub(super) fn next_step(framework: &Framework, it: &QuestionStanding<'_>) -> String {
    let recommendation = it.level().and_then(|level| it.question.recommendation.get(&level.id));
    if let Some(text) = recommendation {
        return framework.localized(text).to_owned();
    }
    let anchor = it.next_level().and_then(|level| own_anchor(framework, it, level));
    anchor.map(|it| tr!("brief-next-level-means", text = it)).unwrap_or_default()
}

/// Returns the label of `level`, or its number if it has none; empty for `None`.
pub(super) fn level_label(
    framework: &Framework,
    it: &QuestionStanding<'_>,
    level: Option<&ScaleOption>,
) -> String {
    let Some(level) = level else { return String::new() };
    match framework.localized(&level.label) {
        label if label.chars().any(char::is_alphabetic) => labels::capitalize(label),
        _ => {
            let value = AnswerValue::Option(level.id.clone());
            labels::capitalize(&labels::describe_statement(framework, it.question, &value))
        }
    }
}

/// Returns the label of the level reached; for a value between two levels, that of the lower one.
pub(super) fn reached_label(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
    if let Some(score) = source_numbers::describe_score(now.review, &it.question.id) {
        return score;
    }
    level_label(now.framework, it, it.level())
}

pub(super) fn describe_gaps(
    source: &BriefSource<'_>,
    ranked: &[QuestionStanding<'_>],
) -> Vec<GapAdvice> {
    let framework = source.now.framework;
    let since = source.before.as_ref().map(|it| it.previous.day);
    let describe = |it: &QuestionStanding<'_>| {
        let is_about = |action: &Action| action.node.as_ref() == Some(&it.question.id);
        GapAdvice {
            question: it.question.id.clone(),
            subject: labels::question_subject(framework, it.question),
            dimension: it.dimension.title.clone(),
            severity: source.now.review.suggested_severity(it),
            now: reached_label(source.now, it),
            next: level_label(framework, it, it.next_level()),
            target: source_numbers::describe_target(source.now.review, &it.question.id)
                .unwrap_or_else(|| level_label(framework, it, it.target())),
            position: it.position(),
            advice: next_step(framework, it),
            planned: action_titles(source, |it| is_about(it) && !it.is_closed()),
            done: action_titles(source, |it| is_about(it) && is_done_since(it, since)),
        }
    };
    ranked.iter().filter(|it| it.has_gap()).map(describe).collect()
}

/// Returns the number of `level` and of the highest one, on a scale of maturity. Its labels mean little alone.
fn level_numbers(
    framework: &Framework,
    it: &QuestionStanding<'_>,
    level: Option<&ScaleOption>,
) -> Option<(usize, usize)> {
    let scale =
        framework.scale_of(it.question).filter(|it| it.levels().all(|it| it.met.is_none()))?;
    Some((scale.level_number(&level?.id)?, scale.numbered_levels().last()?.0))
}

/// Names the level reached: by number on a scale of maturity, and else by label.
pub(super) fn describe_level(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
    if let Some(score) = source_numbers::describe_score(now.review, &it.question.id) {
        return score;
    }
    match level_numbers(now.framework, it, it.level()) {
        Some((n, of)) => tr!("brief-level-of", n = n, of = of),
        None => reached_label(now, it),
    }
}

/// Returns the best subjects that nothing on the page contradicts.
pub(super) fn find_strengths(
    now: ScoredReview<'_>,
    ranked: &[QuestionStanding<'_>],
    findings: &[ReviewFinding],
) -> Vec<Strength> {
    let unresolved = findings.iter().filter(|it| it.state != FindingState::Resolved);
    let weak = unresolved.clone().filter(|it| !is_past_shortfall(ranked, it));
    let subjects =
        weak.flat_map(|it| &it.content.questions).filter_map(|it| find_standing(ranked, it));
    let floor = subjects.map(QuestionStanding::height).max().flatten();
    let has_checks = ranked.iter().any(|it| now.review.check_of(&it.question.id).is_some());
    let describe = |it: &QuestionStanding<'_>| {
        let id = &it.question.id;
        let outcome = now.outcome.questions.get(id)?;
        if now.review.is_mostly_unknown(id) {
            return None;
        }
        let is_unproven = outcome.how.notes.contains(&ValueNote::Unproven);
        let has_finding = unresolved.clone().any(|finding| finding.content.questions.contains(id));
        if it.height() <= floor || has_finding || is_unproven || now.review.is_disputed(it) {
            return None;
        }
        let title = match now.review.settings.judged(&JudgementKey::Strength(id.clone())) {
            Some(JudgementValue::Text(text)) => text.as_str(),
            Some(_) => return None,
            None => Some(now.framework.short_title(it.question)).filter(|it| is_short_title(it))?,
        };
        let is_checked = now.review.check_of(id).is_some();
        Some(Strength {
            question: id.clone(),
            title: title.to_owned(),
            level: describe_level(now, it),
            is_checked,
            lacks_check: has_checks && !is_checked,
        })
    };
    let mut best = advice::strengths(ranked);
    best.sort_by_key(|it| now.review.check_of(&it.question.id).is_none());
    best.into_iter().filter_map(describe).take(MAX_STRENGTHS).collect()
}

fn action_titles(source: &BriefSource<'_>, is_listed: impl Fn(&Action) -> bool) -> Vec<String> {
    let mut actions: Vec<&Action> =
        source.plan.plan.actions.values().filter(|it| is_listed(it)).collect();
    sort_actions(&mut actions, &[]);
    actions.into_iter().map(|it| it.title.clone()).collect()
}

/// Names the actions for `question` that were done since the review before `review`; `None` if there are none.
pub fn describe_done_actions(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
) -> Option<String> {
    let since = workspace.previous_result(review)?.as_of;
    let actions = workspace
        .plans
        .get(&review.assessment)?
        .work()
        .filter(|it| it.node.as_ref() == Some(question));
    let titles: Vec<&str> =
        actions.filter(|it| is_done_since(it, Some(since))).map(|it| it.title.as_str()).collect();
    (!titles.is_empty()).then(|| tr!("brief-done-since", names = titles.join("; ")))
}

/// Returns whether `action` was done on `day` or later; for `None`, at any time.
fn is_done_since(action: &Action, day: Option<Date>) -> bool {
    matches!(action.status, ActionState::Done(done) if Some(done) >= day)
}
