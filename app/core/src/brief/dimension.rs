//! A dimension with the rating of each of its questions.

use std::collections::BTreeMap;

use muster_base::{
    exact::Exact,
    ids::{Name, NodeId, OptionId},
};
use muster_model::{
    content::finding::{FindingEntry, FindingState},
    editions,
    findings::ChangeFinding,
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::AnswerValue,
    framework::Node,
    score::QuestionValue,
};
use serde::Serialize;

use super::{Brief, MovedSubject, ScoredReview, context, explanation::format_rating};
use crate::{
    finding::{fix_title, levels, source_numbers},
    text::{i18n::tr, labels},
};

/// The questions of a dimension that are asked and have levels or a figure, in the order of the
/// framework.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DimensionRatings {
    pub id: NodeId,
    pub title: String,
    /// The score as the chart has it.
    pub score: String,
    pub figures: Vec<PublishedFigures>,
    pub questions: Vec<QuestionRating>,
    /// Position in `questions` of the lowest one.
    pub weakest: usize,
}

/// All that a result says about a question. Texts are empty where there is nothing to say.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct QuestionRating {
    pub question: NodeId,
    /// Its short title.
    pub title: String,
    /// Title and score of the group below the dimension that it belongs to.
    pub group: String,
    /// Number or name of the level, or the figure of an open question.
    pub rating: String,
    /// The same in the previous review.
    pub before: String,
    /// Whether it is better (`true`) or worse than then; `None` unless like can be compared with
    /// like.
    pub has_improved: Option<bool>,
    /// Whether it applies and has no rating.
    pub is_unrated: bool,
    /// Whether it is rated below the highest level.
    pub can_rise: bool,
    /// The levels that people chose; `None` if there are none.
    pub spread: Option<Spread>,
    /// The level in words, or the reason why there is none.
    pub level: String,
    /// The framework's description of that level, or else the question.
    pub meaning: String,
    /// The rating as a statement, marked “Agreed” or “Reported”. Empty if a check gives it, which
    /// has its own words.
    #[serde(skip)]
    pub sentence: String,
    /// The check or agreement that the rating comes from.
    pub basis: String,
    /// Both levels and the causes, if the rating has moved.
    pub change: String,
    pub next_step: String,
    /// Titles of the barriers that this rating is part of.
    pub barriers: Vec<String>,
    pub figures: Vec<PublishedFigures>,
}

/// The range of the answers to a question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Spread {
    /// Positions of the lowest and the highest level that was chosen, from 0.
    pub lowest: usize,
    pub highest: usize,
    /// Number of levels.
    pub levels: usize,
    /// The same in words.
    pub text: String,
}

/// The figures of one publication.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PublishedFigures {
    /// Each with its meaning.
    pub figures: Vec<String>,
    /// Title and year.
    pub source: String,
}

impl DimensionRatings {
    /// Describes the dimension `id` in `review`, whose brief is `brief`. Returns `None` if it has
    /// no such questions.
    pub fn new(workspace: &Workspace, review: &Review, brief: &Brief, id: &NodeId) -> Option<Self> {
        let now = ScoredReview::new(workspace, review)?;
        let dimension = now.framework.node(id)?;
        let describer = Describer::new(workspace, now, brief);
        let mut questions = Vec::new();
        for child in &dimension.children {
            let group = describer.describe_group(child);
            let below = child.questions().into_iter();
            questions.extend(below.filter_map(|it| describer.describe_question(it, &group)));
        }
        if dimension.is_question() {
            questions.splice(0..0, describer.describe_question(dimension, ""));
        }
        let position = |standing: &QuestionStanding<'_>| {
            let position = questions.iter().position(|it| it.question == standing.question.id)?;
            Some((position, standing.height()))
        };
        let rated = describer.ranked.iter().filter_map(position);
        let weakest =
            rated.min_by(|(_, one), (_, other)| one.cmp(other)).map(|(position, _)| position);
        let row = brief.scores.rows.iter().find(|it| it.id == *id);
        (!questions.is_empty()).then(|| Self {
            id: id.clone(),
            title: now.framework.short_title(dimension).to_owned(),
            score: row.map_or_default(super::ScoreRow::label),
            figures: list_figures(now, Some(id)),
            questions,
            weakest: weakest.unwrap_or(0),
        })
    }
}

impl QuestionRating {
    /// Describes `question` in `review`, whose brief is `brief`. Returns `None` if it isn't asked,
    /// or takes a text.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        brief: &Brief,
        question: &Node,
    ) -> Option<Self> {
        let now = ScoredReview::new(workspace, review)?;
        Describer::new(workspace, now, brief).describe_question(question, "")
    }
}

struct Describer<'a> {
    workspace: &'a Workspace,
    now: ScoredReview<'a>,
    before: Option<ScoredReview<'a>>,
    /// The id that each question had in the previous review.
    predecessors: BTreeMap<NodeId, NodeId>,
    brief: &'a Brief,
    ranked: Vec<QuestionStanding<'a>>,
}

impl<'a> Describer<'a> {
    fn new(workspace: &'a Workspace, now: ScoredReview<'a>, brief: &'a Brief) -> Self {
        let previous = workspace.compared_review(now.review).filter(|_| brief.trend.len() > 1);
        let before = previous.and_then(|it| ScoredReview::new(workspace, it));
        let successors = before.map(|it| editions::unique_successors(it.framework, now.framework));
        let predecessors = successors.into_iter().flatten().map(|(old, new)| (new, old)).collect();
        let ranked = now.review.ranked_questions(now.framework);
        Self { workspace, now, before, predecessors, brief, ranked }
    }

    fn describe_group(&self, node: &Node) -> String {
        if node.is_question() {
            return String::new();
        }
        let mut rows = self.brief.details.iter().flat_map(|it| &it.rows);
        let score = rows.find(|it| it.id == node.id).map_or("", |it| it.texts[0].as_str());
        labels::join_filled(&[self.now.framework.short_title(node), score], " · ")
    }

    fn describe_question(&self, question: &Node, group: &str) -> Option<QuestionRating> {
        let ScoredReview { framework, inputs, outcome, .. } = self.now;
        let id = &question.id;
        let rating = rating_or_figure(self.now, question);
        if !inputs.asks(framework, question) || (question.scale.is_none() && rating.is_none()) {
            return None;
        }
        let standing = find_standing(&self.ranked, id);
        let level = standing.and_then(QuestionStanding::level);
        let earlier = self.before.zip(self.predecessors.get(id));
        let before = earlier.and_then(|(it, id)| rating_or_figure(it, it.framework.node(id)?));
        let anchor = level.and_then(|it| levels::own_anchor(framework, question, &it.id));
        let title = framework.short_title(question);
        let meaning = anchor.unwrap_or_else(|| framework.localized(&question.text));
        let applies =
            outcome.questions.get(id).is_none_or(|it| it.value != QuestionValue::NotApplicable);
        let is_unknown = outcome.questions.get(id).is_some_and(|it| it.dont_know > 0);
        let moved = self.brief.moved.iter().find(|it| it.question == *id);
        Some(QuestionRating {
            question: id.clone(),
            title: title.to_owned(),
            group: group.to_owned(),
            level: match (level, &rating) {
                (Some(level), _) => {
                    let value = AnswerValue::Option(level.id.clone());
                    labels::capitalize(&labels::describe_statement(framework, question, &value))
                }
                (None, Some(figure)) => figure.clone(),
                (None, None) if applies && is_unknown => tr!("why-unknown").to_owned(),
                (None, None) if applies => tr!("why-not-rated").to_owned(),
                (None, None) => tr!("agree-not-applicable").to_owned(),
            },
            has_improved: moved.filter(|it| it.is_better || it.is_worse).map(|it| it.is_better),
            is_unrated: applies && rating.is_none(),
            can_rise: standing.is_some_and(|it| it.next_level().is_some()),
            rating: rating.unwrap_or_default(),
            before: before.unwrap_or_default(),
            spread: self.find_spread(question),
            meaning: if meaning == title { String::new() } else { meaning.to_owned() },
            sentence: standing.map_or_default(|it| self.describe_in_one_sentence(it)),
            basis: self.describe_basis(id),
            change: moved.map_or_default(MovedSubject::describe_levels),
            next_step: standing
                .filter(|it| it.has_next_step())
                .map_or_default(|it| levels::next_step(framework, it)),
            barriers: self.list_barriers(standing),
            figures: list_figures(self.now, Some(id)),
        })
    }

    fn describe_in_one_sentence(&self, standing: &QuestionStanding<'_>) -> String {
        let ScoredReview { review, framework, outcome, .. } = self.now;
        let id = &standing.question.id;
        if review.check_of(id).is_some() || review.is_imported() {
            return String::new();
        }
        // A level's description fits only if someone chose it, and a reply needs its question.
        let chosen = review.chosen_levels(id);
        let level = standing.level().filter(|it| chosen.values().flatten().any(|id| *id == it.id));
        let is_chosen = level.is_some();
        let level = level.filter(|_| !framework.has_replies_as_levels());
        let anchor = level.and_then(|it| levels::own_anchor(framework, standing.question, &it.id));
        let reason = self.workspace.printable_reason(review, id);
        let text = labels::with_full_stop(reason.or(anchor).unwrap_or_default());
        let is_agreed = outcome.questions.get(id).is_some_and(|it| it.how.is_agreed());
        match (is_agreed, text.is_empty()) {
            // Its row says whose judgement it is.
            _ if self.brief.judgements.contains(id) => text,
            (true, false) => tr!("brief-agreed-that", text = text),
            (false, false) => tr!("brief-reported-that", text = text),
            (true, true) => {
                tr!("brief-agreed-as", level = levels::name_level(self.now, standing))
            }
            (false, true) if !is_chosen => {
                tr!("brief-rated-as", level = levels::name_level(self.now, standing))
            }
            (false, true) => {
                tr!("brief-reported-as", level = levels::name_level(self.now, standing))
            }
        }
    }

    fn describe_basis(&self, id: &NodeId) -> String {
        if let Some(check) = self.brief.checks.iter().find(|it| it.question == *id) {
            return check.describe();
        }
        let earlier = self.now.review.earlier_agreement(id);
        if self.brief.judgements.contains(id) {
            return match earlier {
                Some(earlier) => tr!("why-judged-earlier", review = &earlier.since),
                None => tr!("why-judged").to_owned(),
            };
        }
        if let Some(earlier) = earlier {
            return tr!("why-agreed-earlier", review = &earlier.since);
        }
        let is_agreed = self.now.outcome.questions.get(id).is_some_and(|it| it.how.is_agreed());
        if is_agreed { tr!("why-agreed").to_owned() } else { String::new() }
    }

    fn find_spread(&self, question: &Node) -> Option<Spread> {
        let framework = self.now.framework;
        let levels: Vec<_> = framework.scale_of(question)?.numbered_levels().collect();
        let chosen = self.now.review.chosen_levels(&question.id);
        let position = |id: &OptionId| levels.iter().position(|(_, level)| level.id == *id);
        let positions: Vec<usize> = chosen.values().flatten().filter_map(position).collect();
        let lowest = *positions.iter().min()?;
        let highest = *positions.iter().max()?;
        let name = |position: usize| {
            let (number, _) = levels.get(position)?;
            Some(labels::format_level(framework, question, &Exact::count(*number)))
        };
        let n = positions.len();
        let text = if lowest == highest {
            tr!("why-answers-at", n = n, level = name(lowest)?)
        } else {
            tr!("why-answers-between", n = n, low = name(lowest)?, high = name(highest)?)
        };
        Some(Spread { lowest, highest, levels: levels.len(), text })
    }

    fn list_barriers(&self, standing: Option<&QuestionStanding<'_>>) -> Vec<String> {
        let ScoredReview { framework, outcome, .. } = self.now;
        let Some(standing) = standing.filter(|it| it.is_low()) else { return Vec::new() };
        let barriers = framework.pack().barriers.iter();
        barriers
            .filter(|it| it.questions.contains(&standing.question.id) && it.applies_to(outcome))
            .map(|it| framework.localized(&it.title).to_owned())
            .collect()
    }
}

fn rating_or_figure(scored: ScoredReview<'_>, question: &Node) -> Option<String> {
    if question.scale.is_none() {
        return context::open_figure(scored.outcome, question);
    }
    source_numbers::describe_score(scored.review, &question.id)
        .or_else(|| format_rating(scored, question))
}

/// Returns the published figures for `node`, or for the overall score, by their sources.
pub(super) fn list_figures(now: ScoredReview<'_>, node: Option<&NodeId>) -> Vec<PublishedFigures> {
    let mut all: Vec<PublishedFigures> = Vec::new();
    for benchmark in now.framework.pack().benchmarks.iter().filter(|it| it.node.as_ref() == node) {
        let source = context::name_source(benchmark);
        let value = context::peer_value(benchmark).replace(' ', "\u{a0}");
        let figure = format!("{}: {value}", now.framework.localized(&benchmark.text));
        match all.iter_mut().find(|it| it.source == source) {
            Some(known) => known.figures.push(figure),
            None => all.push(PublishedFigures { figures: vec![figure], source }),
        }
    }
    all
}

/// Returns the dimension in which a respondent answered most questions; `None` for a facilitator.
pub fn own_dimension(workspace: &Workspace, review: &Review) -> Option<NodeId> {
    let me = workspace.me.filter(|_| !workspace.is_facilitating())?;
    let count = |dimension: &Node| {
        let questions = dimension.questions().into_iter();
        let answers = questions.filter_map(|it| review.answer_of(me, &it.id));
        answers.filter(|it| it.value.option().is_some()).count()
    };
    let dimensions = workspace.framework_of(review)?.dimensions().iter().rev();
    dimensions.max_by_key(|it| count(it)).filter(|it| count(it) > 0).map(|it| it.id.clone())
}

/// Returns the notes on `question`, sorted and without their authors. Only facilitators get them.
pub fn notes_on<'a>(workspace: &Workspace, review: &'a Review, question: &NodeId) -> Vec<&'a str> {
    if !workspace.is_facilitating() {
        return Vec::new();
    }
    let answers = review.answers_with_free_text(question);
    let mut notes: Vec<&str> = answers.into_iter().map(|(_, it)| it.note.as_str()).collect();
    notes.extend(review.scored_lanes().filter_map(|it| it.notes.get(question)).map(String::as_str));
    notes.retain(|it| !it.trim().is_empty());
    notes.sort_unstable();
    notes
}

impl Brief {
    /// Returns the state of the finding that deals with `question`. A fixed one counts while the
    /// rating still falls short.
    pub fn finding_state(&self, question: &NodeId) -> Option<FindingState> {
        let related = self.findings().filter(|it| it.questions.contains(question));
        related
            .filter(|it| it.state != FindingState::Fixed || !it.has_recovered)
            .map(|it| it.state)
            .min()
    }
}

/// Returns whether the list of findings follows the ratings of `review`, and not those of a later
/// one.
pub fn is_source_of_findings(workspace: &Workspace, review: &Review) -> bool {
    workspace.rated_review(workspace.newest_review(review)).is_some_and(|it| it.id == review.id)
}

/// Returns the intent that adds the finding `id` about `question`, in the framework's words.
pub fn finding_about(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
    id: Name,
) -> Option<ChangeFinding> {
    let framework = workspace.framework_of(review)?;
    let node = framework.node(question)?;
    let mut entries = vec![FindingEntry::Questions(vec![question.clone()])];
    // Only a finding that falls short is worded when it is shown.
    if !workspace.findings(review).falls_short(question) {
        entries.push(FindingEntry::Title(fix_title::title_from(framework.short_title(node))));
        let ranked = review.ranked_questions(framework);
        let advice = find_standing(&ranked, question).map(|it| levels::next_step(framework, it));
        entries.extend(advice.map(FindingEntry::Advice));
    }
    Some(ChangeFinding { review: review.id, id, entries })
}
