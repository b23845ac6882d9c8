//! The way from a result to the next tier: its conditions as a checklist, and steps that would meet
//! them.
//!
//! A result without a tier has the count of its ratings instead, and the steps of the questions
//! that fall short.

mod conditions;

use std::cmp::Reverse;

use muster_base::{exact::Exact, ids::NodeId};
use muster_model::snapshot::{Review, Workspace, basis::deciding_essentials};
use muster_scoring::{
    advice::{QuestionStanding, find_standing, gaps, steps::steps_to_rung},
    framework::{Framework, HeadlineField, Node},
    score::{
        AnswerChange, ConditionOutcome, LadderOutcome, QuestionValue, explanation::ConditionText,
        what_if,
    },
};
use serde::Serialize;

pub use self::conditions::ChecklistItem;
use super::{PublishedFigures, ScoredReview, dimension, format_score, headline, ladder};
use crate::{
    finding::{fix_title, levels},
    setup::defaults,
    text::{i18n::tr, labels},
};

/// Maximum number of subjects that are named as holding the tier back.
const MAX_NAMED: usize = 3;

/// The reasons for a result. Texts and lists are empty where there is nothing to say.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct Explanation {
    /// The subjects that keep the result from the next tier, in a sentence without a full stop.
    pub held_back: String,
    /// The framework's description of the tier, unless the score or the lead's word sets the
    /// organisation apart from it.
    #[serde(skip)]
    pub meaning: String,
    pub checklist_heading: String,
    pub checklist: Vec<ChecklistItem>,
    /// The tier that all `steps` together reach. Without one, they are advice.
    pub next_tier: Option<String>,
    pub steps_heading: String,
    /// The worst gap first.
    pub steps: Vec<Step>,
    /// The score that `steps` raise, before and after.
    pub effect: String,
    /// The questions to rate while there is no result, the essentials first.
    pub unrated: Vec<UnratedQuestion>,
    /// Published figures for the overall score.
    pub figures: Vec<PublishedFigures>,
}

/// A higher level for one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Step {
    pub question: NodeId,
    /// Short title of the question.
    pub title: String,
    /// Numbers or names of the levels. `from` is empty for an unrated question.
    pub from: String,
    pub to: String,
    /// The work to do, in a few words.
    pub fix: String,
    /// The same in full.
    pub advice: String,
    #[serde(skip)]
    pub change: AnswerChange,
}

impl Step {
    /// Returns both levels with an arrow between them; empty if the step only adds evidence.
    pub fn describe_levels(&self) -> String {
        match self.from.as_str() {
            from if from == self.to => String::new(),
            "" => format!("– → {}", self.to),
            from => format!("{from} → {}", self.to),
        }
    }
}

/// A question that is asked and applies, and has no rating.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnratedQuestion {
    pub question: NodeId,
    pub title: String,
    /// Whether it is an essential, and all else is known.
    pub decides_tier: bool,
}

impl Explanation {
    pub(super) fn new(now: ScoredReview<'_>, ranked: &[QuestionStanding<'_>]) -> Self {
        let explainer = Explainer { now, ranked };
        if !headline::has_result(now) {
            return explainer.without_result();
        }
        let ladder = ladder::main_ladder(now).filter(|_| now.framework.has_tier_headline());
        let explanation = match ladder {
            _ if headline::has_field(now, HeadlineField::Levels) => explainer.by_dimensions(),
            Some(ladder) if now.outcome.tier.is_some() => explainer.by_tier(ladder),
            Some(_) | None => explainer.without_tier(),
        };
        Self { figures: dimension::list_figures(now, None), ..explanation }
    }
}

/// Returns the unrated questions of a review that has no result, the most important first; `None`
/// if it has a result.
///
/// It is much cheaper than a whole [`Brief`](super::Brief).
pub fn missing_ratings(workspace: &Workspace, review: &Review) -> Option<Vec<UnratedQuestion>> {
    let Some(now) = ScoredReview::new(workspace, review) else { return Some(Vec::new()) };
    (!headline::has_result(now)).then(|| list_unrated(now))
}

fn list_unrated(now: ScoredReview<'_>) -> Vec<UnratedQuestion> {
    let ScoredReview { framework, outcome, .. } = now;
    let deciding = deciding_essentials(framework, outcome);
    let mut questions = framework.questions();
    questions.retain(|it| it.scale.is_some() && is_unrated(now, it));
    questions.sort_by_key(|it| framework.place_by_priority(&it.id));
    let describe = |question: &Node| UnratedQuestion {
        question: question.id.clone(),
        title: framework.short_title(question).to_owned(),
        decides_tier: deciding.iter().any(|it| it.id == question.id),
    };
    questions.into_iter().map(describe).collect()
}

fn is_unrated(now: ScoredReview<'_>, question: &Node) -> bool {
    now.outcome.questions.get(&question.id).is_some_and(|it| it.value == QuestionValue::Blank)
}

struct Explainer<'a> {
    now: ScoredReview<'a>,
    ranked: &'a [QuestionStanding<'a>],
}

impl Explainer<'_> {
    fn without_result(&self) -> Explanation {
        let unrated = list_unrated(self.now);
        Explanation {
            checklist_heading: tr!("why-ratings").to_owned(),
            checklist: conditions::count_ratings(self.now, self.ranked),
            steps_heading: tr!("why-unrated", n = unrated.len()),
            unrated,
            ..Explanation::default()
        }
    }

    fn without_tier(&self) -> Explanation {
        Explanation {
            checklist_heading: tr!("why-ratings").to_owned(),
            checklist: conditions::count_ratings(self.now, self.ranked),
            ..self.with_advice()
        }
    }

    /// Returns the next step of each question that falls short.
    fn with_advice(&self) -> Explanation {
        let changes = self
            .ranked
            .iter()
            .filter(|it| it.falls_short())
            .filter_map(QuestionStanding::next_step);
        let steps: Vec<_> = changes.filter_map(|it| self.describe_step(it)).collect();
        Explanation {
            steps_heading: tr!("why-falling-short", n = steps.len()),
            steps,
            ..Explanation::default()
        }
    }

    fn by_tier(&self, ladder: &LadderOutcome) -> Explanation {
        let ScoredReview { framework, inputs, outcome, .. } = self.now;
        let rank = outcome.tier.as_ref().map_or(0, |it| it.rank);
        let Some(next) = ladder.rungs.get(rank + 1) else {
            return Explanation {
                checklist_heading: tr!("why-reached", tier = labels::tier(outcome.tier.as_ref())),
                checklist: conditions::list_conditions(self.now, ladder, rank),
                ..self.with_advice()
            };
        };
        // The steps will count in a later review, so they have to meet the rules of its edition.
        let newer = defaults::newer_edition(framework);
        let rules = newer.as_deref().unwrap_or(framework);
        let changes = steps_to_rung(rules, inputs, self.ranked, &[None], rank + 1);
        let explanation = self.with_steps(&next.name, changes.unwrap_or_default());
        Explanation {
            held_back: self.describe_held_back(&next.conditions, &explanation.steps),
            checklist_heading: tr!("why-to-reach", tier = &next.name),
            checklist: conditions::list_conditions(self.now, ladder, rank + 1),
            ..explanation
        }
    }

    /// Explains a result that is a level for each dimension. Its next tier is the level that the
    /// weakest ones lack.
    fn by_dimensions(&self) -> Explanation {
        let ScoredReview { framework, inputs, outcome, .. } = self.now;
        let mut ladders = Vec::new();
        for dimension in framework.dimensions() {
            if let Some(ladder) = outcome.ladder_of(&dimension.id)
                && let Some(reached) = &ladder.reached
                && outcome.dimensions.iter().any(|it| it.id == dimension.id && it.applicable > 0)
            {
                ladders.push((dimension, ladder, reached.rank));
            }
        }
        let Some(&(_, weakest, lowest)) = ladders.iter().min_by_key(|(_, _, rank)| *rank) else {
            return self.without_tier();
        };
        let Some(next) = weakest.rungs.get(lowest + 1) else { return self.without_tier() };
        let lagging = ladders.iter().filter(|(_, _, rank)| *rank == lowest);
        let lagging: Vec<&Node> = lagging.map(|(dimension, ..)| *dimension).collect();
        let places: Vec<_> = lagging.iter().map(|it| Some(&it.id)).collect();
        let changes = steps_to_rung(framework, inputs, self.ranked, &places, lowest + 1);
        let names: Vec<&str> = lagging.iter().map(|it| framework.short_title(it)).collect();
        let items = ladders.iter().filter_map(|(dimension, ladder, _)| {
            let title = framework.short_title(dimension);
            Some(ChecklistItem::of_dimension(title, ladder.rungs.get(lowest + 1)?))
        });
        Explanation {
            held_back: tr!("why-held-back", names = name_some(&names)),
            checklist_heading: tr!("why-to-reach-everywhere", tier = &next.name),
            checklist: items.collect(),
            effect: String::new(),
            ..self.with_steps(&next.name, changes.unwrap_or_default())
        }
    }

    /// Describes the `changes` that reach `tier`. Without any, it gives advice.
    fn with_steps(&self, tier: &str, changes: Vec<AnswerChange>) -> Explanation {
        if changes.is_empty() {
            return self.with_advice();
        }
        Explanation {
            next_tier: Some(tier.to_owned()),
            steps_heading: tr!("why-steps", n = changes.len()),
            effect: self.describe_effect(&changes).unwrap_or_default(),
            steps: changes.into_iter().filter_map(|it| self.describe_step(it)).collect(),
            ..Explanation::default()
        }
    }

    fn describe_step(&self, change: AnswerChange) -> Option<Step> {
        let framework = self.now.framework;
        let question = framework.node(&change.question)?;
        let scale = framework.scale_of(question)?;
        let reached = find_standing(self.ranked, &question.id).and_then(QuestionStanding::level);
        // Each part of the work, in a few words and in full.
        let mut fixes = Vec::new();
        let mut advice = Vec::new();
        let mut add = |title: Option<String>, text: String| {
            fixes.push(title.unwrap_or_else(|| fix_title::first_sentence(&text).to_owned()));
            advice.push(text);
        };
        match reached {
            Some(reached) => {
                let from_here = scale.levels().skip_while(|it| it.id != reached.id);
                for level in from_here.take_while(|it| it.id != change.to) {
                    if let Some(text) = levels::advice_at(framework, question, &level.id) {
                        add(fix_title::suggest_fix(framework, question, &level.id), text);
                    }
                }
            }
            None => add(None, tr!("why-step-rate").to_owned()),
        }
        if self.now.inputs.checks.contains_key(&question.id) {
            add(None, tr!("why-step-check").to_owned());
        } else if change.proven {
            let kind = question.evidence.as_ref().map(|it| labels::evidence_kind(&it.kind));
            let record = kind.map(|it| tr!("why-step-record", kind = it));
            add(None, record.unwrap_or_else(|| tr!("why-step-prove").to_owned()));
        }
        // Successive levels can have the same advice.
        fixes.dedup();
        advice.dedup();
        let number = Exact::count(scale.level_number(&change.to)?);
        Some(Step {
            question: question.id.clone(),
            title: framework.short_title(question).to_owned(),
            from: format_rating(self.now, question).unwrap_or_default(),
            to: labels::format_level(framework, question, &number),
            fix: fixes.join(". "),
            advice: advice.join(" "),
            change,
        })
    }

    /// States how `changes` move the score of their dimension, or the overall one if they are in
    /// several.
    fn describe_effect(&self, changes: &[AnswerChange]) -> Option<String> {
        let ScoredReview { framework, inputs, outcome, .. } = self.now;
        let dimensions = dimensions_of(framework, changes.iter().map(|it| &it.question));
        let only = if let [only] = dimensions.as_slice() { Some(*only) } else { None };
        let node = only.map(|it| it.id.clone());
        let before = outcome.measures.iter().find(|it| it.node == node)?;
        let improved = what_if(framework, inputs, changes);
        let after = improved.measures.iter().find(|it| it.node == node)?;
        let title = only.map_or(before.title.as_str(), |it| framework.short_title(it));
        let from = format_score(framework, before)?;
        let to = format_score(framework, after)?;
        (from != to).then(|| tr!("why-effect", title = title, from = from, to = to))
    }

    /// Names the questions and dimensions that `conditions` find too low. If they name none,
    /// evidence is missing.
    fn describe_held_back(&self, conditions: &[ConditionOutcome], steps: &[Step]) -> String {
        let ScoredReview { framework, inputs, outcome, .. } = self.now;
        let lacks_score = |condition: &ConditionOutcome| {
            let ConditionText::Figure { title, .. } = &condition.text else { return false };
            condition.holds == Some(false) && outcome.overall().is_some_and(|it| it.title == *title)
        };
        if conditions.iter().any(lacks_score) {
            let essentials =
                conditions.iter().filter(|it| matches!(it.text, ConditionText::Essentials(_)));
            let mut names: Vec<_> =
                essentials.flat_map(|it| ladder::titles_below(framework, it)).collect();
            self.put_worst_first(&mut names);
            if names.is_empty() {
                return self.describe_weakest();
            }
            return tr!("why-held-back-most", names = name_some(&names));
        }
        let unmet = conditions.iter().filter(|it| it.holds == Some(false));
        let mut names: Vec<&str> = Vec::new();
        for title in unmet.flat_map(|it| ladder::titles_below(framework, it)) {
            if !names.contains(&title) {
                names.push(title);
            }
        }
        if names.is_empty() {
            let next_rungs = gaps::find_next_rungs(framework, inputs, outcome);
            let required = next_rungs.iter().filter(|it| it.node.is_none());
            let mut subjects: Vec<&Node> =
                required.flat_map(|it| &it.questions).filter_map(|it| framework.node(it)).collect();
            subjects.retain(|it| !is_unrated(self.now, it));
            if subjects.len() > MAX_NAMED {
                subjects = dimensions_of(framework, subjects.iter().map(|it| &it.id));
            }
            names.extend(subjects.into_iter().map(|it| framework.short_title(it)));
        }
        if !names.is_empty() {
            self.put_worst_first(&mut names);
            return tr!("why-held-back", names = name_some(&names));
        }
        let unproven = steps.iter().filter(|it| it.change.proven);
        match unproven.map(|it| it.title.as_str()).collect::<Vec<_>>().as_slice() {
            [] => self.describe_weakest(),
            titles => tr!("why-held-back-evidence", names = name_some(titles)),
        }
    }

    /// Sorts the `titles` of questions by their gaps. Those of dimensions follow.
    fn put_worst_first(&self, titles: &mut [&str]) {
        let framework = self.now.framework;
        titles.sort_by_cached_key(|title| {
            let mut ranked = self.ranked.iter();
            ranked.position(|it| framework.short_title(it.question) == *title).unwrap_or(usize::MAX)
        });
    }

    /// Names the lowest dimensions, for a score that all of them contribute to.
    fn describe_weakest(&self) -> String {
        let ScoredReview { framework, outcome, .. } = self.now;
        let mut shares = Vec::new();
        for (node, dimension) in framework.dimensions().iter().zip(&outcome.dimensions) {
            if let Some((score, (low, high))) =
                dimension.score.as_ref().zip(dimension.range.as_ref())
                && let Some(share) = (score - low).checked_div(&(high - low))
            {
                shares.push((share, framework.short_title(node)));
            }
        }
        shares.sort_by(|(one, _), (other, _)| one.cmp(other));
        // A dimension is named only if the first one that isn't named is better.
        let limit = shares.get(MAX_NAMED - 1).or(shares.last()).map(|(share, _)| share);
        let weakest = shares.iter().filter(|(share, _)| Some(share) < limit);
        match weakest.map(|(_, title)| *title).collect::<Vec<_>>().as_slice() {
            [] => tr!("why-held-back-score").to_owned(),
            names => tr!("why-held-back-most", names = labels::join_names(names)),
        }
    }
}

/// Returns the rating of `question` as the number or name of its level; `None` if it has none.
pub(super) fn format_rating(scored: ScoredReview<'_>, question: &Node) -> Option<String> {
    let scale = scored.framework.scale_of(question)?;
    let outcome = scored.outcome.questions.get(&question.id)?;
    let QuestionValue::Value { value, .. } = &outcome.value else { return None };
    let option = scale.options.get(outcome.option?)?;
    let between = value.as_ref().filter(|_| *value != option.value);
    let number = match between.and_then(|it| scale.number_of_value(it)) {
        Some(number) => number,
        None => Exact::count(scale.level_number(&option.id)?),
    };
    Some(labels::format_level(scored.framework, question, &number))
}

/// Returns the dimensions of `questions`, the one with most of them first.
fn dimensions_of<'a, 'q>(
    framework: &'a Framework,
    questions: impl Iterator<Item = &'q NodeId>,
) -> Vec<&'a Node> {
    let mut counts: Vec<(&Node, usize)> = Vec::new();
    for (_, dimension) in questions.filter_map(|it| framework.dimension_of(it)) {
        match counts.iter_mut().find(|(known, _)| known.id == dimension.id) {
            Some((_, count)) => *count += 1,
            None => counts.push((dimension, 1)),
        }
    }
    counts.sort_by_key(|(_, count)| Reverse(*count));
    counts.into_iter().map(|(dimension, _)| dimension).collect()
}

/// Joins `names`, and counts those for which there is no room.
pub(crate) fn name_some(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    // “Backup and restore and Staffing” would read as three subjects.
    let conjunction = labels::join_names(&["", ""]);
    let is_ambiguous = names.iter().any(|it| it.contains(&conjunction) || it.contains(", "));
    let separator = if is_ambiguous { "; " } else { ", " };
    match names.split_at_checked(MAX_NAMED - 1).filter(|_| names.len() > MAX_NAMED) {
        Some((first, rest)) => tr!("why-and-more", names = first.join(separator), n = rest.len()),
        None if is_ambiguous => names.join(separator),
        None => labels::join_names(&names),
    }
}
