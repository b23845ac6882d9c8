//! Gaps and strengths as statements: the subject of a question, and the level that it has reached.

use std::fmt;

use muster_base::{ids::NodeId, time::Date};
use muster_model::{
    content::{
        action::{Action, ActionState},
        finding::FindingState,
    },
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    advice::{self, QuestionStanding, find_standing},
    answer::judgement::{JudgementKey, JudgementValue, Severity},
    score::explanation::ValueNote,
};
use serde::Serialize;

use super::BriefSource;
use crate::{
    finding::{
        levels::{describe_level, level_label, next_step, reached_label},
        source_numbers,
    },
    text::{
        i18n::tr,
        labels::{self, is_short_title},
    },
};

/// Maximum number of strengths.
const MAX_STRENGTHS: usize = 3;

/// A subject that works. It is displayed with its level.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Strength {
    pub question: NodeId,
    /// The facilitator's wording, or else the short title of the question.
    pub title: String,
    pub level: String,
    /// Whether the level is that of a check.
    pub is_checked: bool,
    /// Whether other subjects were checked and this one wasn't, so that a reader might take it for
    /// checked too.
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

pub(super) fn describe_gaps(
    source: &BriefSource<'_>,
    ranked: &[QuestionStanding<'_>],
) -> Vec<GapAdvice> {
    let framework = source.now.framework;
    let since = source.before.as_ref().map(|it| it.previous.day);
    let describe = |standing: &QuestionStanding<'_>| {
        let is_about = |action: &Action| action.node.as_ref() == Some(&standing.question.id);
        GapAdvice {
            question: standing.question.id.clone(),
            subject: labels::question_subject(framework, standing.question),
            dimension: standing.dimension.title.clone(),
            severity: standing.severity().unwrap_or(Severity::Low),
            now: reached_label(source.now, standing),
            next: level_label(framework, standing, standing.next_level()),
            target: source_numbers::describe_target(source.now.review, &standing.question.id)
                .unwrap_or_else(|| level_label(framework, standing, standing.target())),
            position: standing.position(),
            advice: next_step(framework, standing),
            planned: action_titles(source, |it| is_about(it) && !it.is_closed()),
            done: action_titles(source, |it| is_about(it) && is_done_since(it, since)),
        }
    };
    ranked.iter().filter(|it| it.has_next_step()).map(describe).collect()
}

/// Returns the best subjects that nothing on the page contradicts.
pub(super) fn find_strengths(
    source: &BriefSource<'_>,
    ranked: &[QuestionStanding<'_>],
) -> Vec<Strength> {
    let now = source.now;
    let findings = source.plan.findings.iter().map(|it| &it.finding);
    let unresolved = findings.filter(|it| it.state != FindingState::Fixed);
    let weak = unresolved.clone().filter(|it| !it.has_recovered);
    let subjects = weak.flat_map(|it| &it.questions).filter_map(|it| find_standing(ranked, it));
    let floor = subjects.map(QuestionStanding::height).max().flatten();
    let has_checks = ranked.iter().any(|it| now.review.check_of(&it.question.id).is_some());
    let describe = |standing: &QuestionStanding<'_>| {
        let id = &standing.question.id;
        let outcome = now.outcome.questions.get(id)?;
        if now.review.is_mostly_unknown(id) || source.judgements.contains(id) {
            return None;
        }
        // A colleague who called it weak was asked again, and hasn't taken that back.
        if now
            .review
            .silent_critics(now.framework, id)
            .iter()
            .any(|it| now.review.assignments.contains_key(it))
        {
            return None;
        }
        let is_unproven = outcome.how.notes.contains(&ValueNote::Unproven);
        let has_finding = unresolved.clone().any(|finding| finding.questions.contains(id));
        if standing.height() <= floor
            || has_finding
            || is_unproven
            || now.review.is_disputed(standing)
        {
            return None;
        }
        let title = match now.review.settings.judged(&JudgementKey::Strength(id.clone())) {
            Some(JudgementValue::Text(text)) => text.as_str(),
            Some(_) => return None,
            None => Some(now.framework.short_title(standing.question))
                .filter(|it| is_short_title(it))?,
        };
        let is_checked = now.review.check_of(id).is_some();
        Some(Strength {
            question: id.clone(),
            title: title.to_owned(),
            level: describe_level(now, standing),
            is_checked,
            lacks_check: has_checks && !is_checked,
        })
    };
    let mut best = advice::strengths(ranked);
    best.sort_by_key(|it| now.review.check_of(&it.question.id).is_none());
    best.into_iter().filter_map(describe).take(MAX_STRENGTHS).collect()
}

fn action_titles(source: &BriefSource<'_>, is_listed: impl Fn(&Action) -> bool) -> Vec<String> {
    let plan = source.workspace.plans.get(&source.plan.assessment);
    let actions = plan.map_or_default(|it| it.select_as_added(is_listed));
    actions.into_iter().map(|it| it.title.clone()).collect()
}

/// Names the actions for `question` that were done since the review before `review`; `None` if
/// there are none.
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

/// Returns whether `action` is known to have been done on `day` or later; for `None`, at any time.
fn is_done_since(action: &Action, day: Option<Date>) -> bool {
    matches!(action.status, ActionState::Done(done) if done >= day)
}
