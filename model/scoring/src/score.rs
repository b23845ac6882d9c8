//! Scoring: computes the result of a review from its answers, in three stages.
//!
//! 1. Answers of several respondents are combined into one value per question (`respondents`).
//! 2. Measures are computed from these values (`measure`).
//! 3. Ladders compare measures and answers with the conditions of their rungs, such as tiers
//!    (`ladder`).
//!
//! **Invariant:** scoring uses exact numbers and no clock. Equal inputs give an equal
//! [`ReviewOutcome`], to the byte.
//!
//! The *main ladder* is the first ladder that is computed for the whole framework.

mod due_evidence;
mod evaluation;
pub mod explanation;
mod firmness;
mod group_scores;
mod imported;
pub(crate) mod ladder;
mod leave_one_out;
pub(crate) mod live;
pub(crate) mod measure;
pub(crate) mod measure_inputs;
pub(crate) mod outcome_builder;
mod provisional;
pub(crate) mod respondents;
mod scored_review;
mod stored;
pub(crate) mod trial;
mod what_if;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    exact::Exact,
    ids::{FrameworkHash, LadderId, MeasureId, MemberId, Name, NodeId, OptionId, RungId},
    map_diff,
    time::Date,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    answer::{Answer, AnswerValue, imported::ImportedFigures, judgement::Check},
    framework::{Framework, Node, flat::FlatFramework},
};
use explanation::{Clause, ClauseList, ConditionText, MeasureRule, ValueExplanation};
pub use firmness::{Firmness, NarrowMargin};
pub use scored_review::ScoredReview;
pub use stored::{NodeFigures, Rating, StoredResult};
pub(crate) use what_if::with_changes;
pub use what_if::{AnswerChange, what_if};

/// Computes the result of a review.
pub fn score_review(framework: &Framework, inputs: &ScoringInputs) -> ReviewOutcome {
    let scheme = measure_inputs::ScoringScheme::new(framework.pack(), inputs);
    live::LiveScoring::new(scheme, inputs).build_outcome(framework, inputs)
}

/// Rates each of `questions` by itself, even if it depends on another one. Those without a level
/// are left out.
pub fn rate_questions<'a>(
    framework: &Framework,
    inputs: &ScoringInputs,
    questions: impl IntoIterator<Item = &'a NodeId>,
) -> BTreeMap<NodeId, Rating> {
    let flat = FlatFramework::narrowed(framework.pack(), inputs);
    let rate = |question: &NodeId| {
        let node = flat.node_index(question)?;
        let position = flat.questions.binary_search(&node).ok()?;
        let outcome = respondents::question_item(&flat, inputs, position)?.outcome;
        let QuestionValue::Value { value, met, credit } = outcome.value else { return None };
        let id = flat.scale_at(node)?.scale.options.get(outcome.option?)?.id.clone();
        Some((question.clone(), Rating::Level { id, value, met, credit }))
    };
    questions.into_iter().filter_map(rate).collect()
}

/// Answers to one question, by member.
pub type QuestionAnswers = BTreeMap<MemberId, Arc<Answer>>;

/// Everything a result depends on besides the framework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScoringInputs {
    /// Answers by question.
    pub answers: BTreeMap<NodeId, Arc<QuestionAnswers>>,
    /// Agreed answers.
    pub agreed: BTreeMap<NodeId, AnswerValue>,
    /// Checks that count. Each replaces the answers and the agreed answer of its question.
    pub checks: BTreeMap<NodeId, Check>,
    /// Ratings of a finished review that today's rules wouldn't give. Each replaces all other
    /// inputs of its question.
    pub signed_ratings: BTreeMap<NodeId, Rating>,
    /// Ratings that stay as they were in the previous review. Each replaces the answers of its
    /// question.
    pub kept_ratings: BTreeMap<NodeId, Rating>,
    /// Name of each member's role in the workspace, for frameworks that ignore answers about one's
    /// own role.
    pub roles: BTreeMap<MemberId, String>,
    /// Questions with a conflict: a respondent's answer, or the agreed one, was edited concurrently
    /// on two devices.
    pub conflicts: BTreeSet<NodeId>,
    /// Questions that are assigned to a respondent. They are only counted, for
    /// [`Coverage::assigned`].
    pub assigned: Arc<BTreeSet<NodeId>>,
    /// Facts by name: numbers that are entered for a review apart from its questions, such as open
    /// audit findings.
    pub facts: BTreeMap<String, Exact>,
    /// Target option by question. Questions without one aim at the best option.
    pub targets: BTreeMap<NodeId, OptionId>,
    /// Baselines that narrow the framework; empty for the whole framework. Answers to questions
    /// outside all of them don't count.
    pub baselines: BTreeSet<Name>,
    /// Questions that are left out. Like those outside the baselines, they don't count.
    pub left_out: BTreeSet<NodeId>,
    /// Exact scores of an imported review.
    pub imported: ImportedFigures,
    /// Exact targets of an imported review. `targets` has them rounded up to levels.
    pub imported_targets: ImportedFigures,
    /// Day of the result, from which the age of evidence is counted.
    pub as_of: Date,
}

impl ScoringInputs {
    /// Returns the days from `day` to the day of the result; negative if `day` is later.
    ///
    /// One day later counts as the same day: the day of the result is in UTC, and the local date
    /// may be ahead of it.
    pub fn age_of(&self, day: Date) -> i64 {
        let age = self.as_of.days_since_epoch() - day.days_since_epoch();
        if age == -1 { 0 } else { age }
    }

    /// Returns whether `node` is a question within the baselines that isn't left out.
    pub fn asks(&self, framework: &Framework, node: &Node) -> bool {
        framework.is_asked(node, &self.baselines) && !self.left_out.contains(&node.id)
    }

    /// Returns inputs without answers.
    pub fn new(as_of: Date) -> Self {
        Self {
            answers: BTreeMap::new(),
            agreed: BTreeMap::new(),
            checks: BTreeMap::new(),
            signed_ratings: BTreeMap::new(),
            kept_ratings: BTreeMap::new(),
            roles: BTreeMap::new(),
            conflicts: BTreeSet::new(),
            assigned: Arc::default(),
            facts: BTreeMap::new(),
            targets: BTreeMap::new(),
            baselines: BTreeSet::new(),
            left_out: BTreeSet::new(),
            imported: ImportedFigures::default(),
            imported_targets: ImportedFigures::default(),
            as_of,
        }
    }

    /// Returns the answers to `question`, if there are any.
    pub fn answers_to(&self, question: &NodeId) -> Option<&QuestionAnswers> {
        self.answers.get(question).map(Arc::as_ref)
    }

    /// Returns the questions whose answers may differ from `other`; `None` if anything but answers
    /// differs.
    fn questions_changed_since<'a>(&'a self, other: &'a Self) -> Option<BTreeSet<&'a NodeId>> {
        let Self {
            answers,
            agreed,
            checks,
            signed_ratings,
            kept_ratings,
            roles,
            conflicts,
            assigned,
            facts,
            targets,
            baselines,
            left_out,
            imported,
            imported_targets,
            as_of,
        } = self;
        let others_are_equal = (agreed, roles, conflicts, assigned, facts)
            == (&other.agreed, &other.roles, &other.conflicts, &other.assigned, &other.facts)
            && *checks == other.checks
            && *signed_ratings == other.signed_ratings
            && *kept_ratings == other.kept_ratings
            && (left_out, imported, imported_targets)
                == (&other.left_out, &other.imported, &other.imported_targets)
            && (targets, baselines, as_of) == (&other.targets, &other.baselines, &other.as_of);
        // Answers that share memory are equal. Others are treated as changed without comparing
        // them.
        let may_differ = |one: Option<&Arc<QuestionAnswers>>,
                          other: Option<&Arc<QuestionAnswers>>| {
            !one.zip(other).is_some_and(|(one, other)| Arc::ptr_eq(one, other))
        };
        others_are_equal
            .then(|| map_diff::differing_keys(answers, &other.answers, may_differ).collect())
    }

    /// Returns the answers to `question` for changing them.
    pub fn answers_mut(&mut self, question: NodeId) -> &mut QuestionAnswers {
        Arc::make_mut(self.answers.entry(question).or_default())
    }
}

/// The result of a review: its tier, all figures, and their explanation. Texts for users call it
/// *result*.
#[derive(Debug, Clone, PartialEq)]
pub struct ReviewOutcome {
    /// The framework that was applied.
    pub framework: FrameworkHash,
    /// The tier: the rung reached on the main ladder, or `None` while it can't be determined.
    pub tier: Option<Tier>,
    /// Reason why there is no tier.
    pub undetermined: Option<Clause>,
    /// Each dimension in the order of the framework.
    pub dimensions: Vec<DimensionOutcome>,
    /// Every measure at every node. Unchanged ones are shared with the previous result.
    pub measures: Vec<Arc<MeasureOutcome>>,
    /// Every ladder at every node.
    pub ladders: Vec<LadderOutcome>,
    /// Numbers of answered questions and respondents.
    pub coverage: Coverage,
    /// Worst and best tier that are possible with the missing answers; `None` if no answer is
    /// missing.
    pub provisional: Option<ProvisionalTiers>,
    /// Combined value of each question, with its source.
    pub questions: BTreeMap<NodeId, QuestionOutcome>,
    /// Evidence that must be renewed, in the order of the framework. It doesn't affect any figure.
    pub due_items: Vec<DueItem>,
    /// Groups that an imported file rates as a whole. If there are any, no question has a level.
    pub rated_groups: BTreeSet<NodeId>,
}

impl ReviewOutcome {
    /// Returns the overall score: the first measure that is computed for the whole framework.
    pub fn overall(&self) -> Option<&MeasureOutcome> {
        self.measures.iter().find(|it| it.node.is_none()).map(AsRef::as_ref)
    }

    /// Returns the ladder that gives `dimension` its tier: the first one computed for it.
    pub fn ladder_of(&self, dimension: &NodeId) -> Option<&LadderOutcome> {
        self.ladders.iter().find(|it| it.node.as_ref() == Some(dimension))
    }
}

/// Evidence that must be renewed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct DueItem {
    /// The question.
    pub question: NodeId,
    /// Period of validity in days.
    pub every_days: u32,
    /// Day of the latest evidence or test; `None` if there is none.
    pub last: Option<Date>,
    /// Days overdue; `None` if `last` is `None`.
    pub overdue: Option<i64>,
}

/// A rung of a ladder, such as a tier, that was reached.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Tier {
    pub id: RungId,
    /// Name in the language that the framework prefers.
    pub name: String,
    /// Position on the ladder; 0 is the lowest.
    pub rank: usize,
}

/// The result of a dimension.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DimensionOutcome {
    /// The dimension.
    pub id: NodeId,
    /// Its title.
    pub title: String,
    /// Main figure: the first measure computed for the dimension.
    pub score: Option<Exact>,
    /// Lowest possible score while answers are missing.
    pub worst: Option<Exact>,
    /// Highest possible score while answers are missing.
    pub best: Option<Exact>,
    /// Lowest and highest score that any answers could give, for charts.
    pub range: Option<(Exact, Exact)>,
    /// Rung reached on the first ladder computed for the dimension.
    pub tier: Option<Tier>,
    /// Questions answered.
    pub answered: usize,
    /// Questions that apply.
    pub applicable: usize,
    /// Number of respondents who answered any question of the dimension.
    pub people: usize,
}

/// One measure at one node, with its inputs.
#[derive(Debug, Clone, PartialEq)]
pub struct MeasureOutcome {
    pub measure: MeasureId,
    /// Node at which it is computed; `None` for the whole framework.
    pub node: Option<NodeId>,
    /// Title of the measure.
    pub title: String,
    /// The exact value, if there is one.
    pub value: Option<Exact>,
    /// Lowest and highest value that any answers could give.
    pub range: Option<(Exact, Exact)>,
    /// Reason why there is no value.
    pub blocked: Option<Clause>,
    /// The rule (“weighted mean of 8 questions”).
    pub rule: MeasureRule,
    /// Inputs that were used, with name and value.
    pub used: Vec<(String, Exact)>,
    /// Inputs that were left out, with the reason.
    pub excluded: Vec<(String, Clause)>,
    /// Missing inputs.
    pub missing: Vec<String>,
}

/// One ladder at one node.
#[derive(Debug, Clone, PartialEq)]
pub struct LadderOutcome {
    pub ladder: LadderId,
    /// Node at which it is computed; `None` for the whole framework.
    pub node: Option<NodeId>,
    /// Title of the ladder.
    pub title: String,
    /// The rung reached.
    pub reached: Option<Tier>,
    /// Reason why no rung could be determined.
    pub undetermined: Option<Clause>,
    /// Every rung with its conditions, lowest first.
    pub rungs: Vec<RungOutcome>,
    /// The rung whose conditions prevent a higher result, if there is one.
    pub stopped_by: Option<RungId>,
    /// Worst and best rung that are possible with the missing answers; `None` if no answer is
    /// missing here.
    pub provisional: Option<ProvisionalTiers>,
}

/// One rung and its conditions.
#[derive(Debug, Clone, PartialEq)]
pub struct RungOutcome {
    pub id: RungId,
    /// Name shown to users.
    pub name: String,
    /// Whether all conditions hold; `None` if that can't be determined yet.
    pub holds: Option<bool>,
    /// Each condition.
    pub conditions: Vec<ConditionOutcome>,
}

/// One condition with its figures.
#[derive(Debug, Clone, PartialEq)]
pub struct ConditionOutcome {
    /// Text of the condition (“overall at least 2.6”).
    pub text: ConditionText,
    /// Whether it holds; `None` if a value is missing.
    pub holds: Option<bool>,
    /// The value found.
    pub value: Option<Exact>,
    /// The limit.
    pub limit: Option<Exact>,
    /// Difference between value and limit.
    pub margin: Option<Exact>,
    /// Details, such as the dimensions that are below the limit; may be empty.
    pub detail: ClauseList<Clause>,
}

/// Numbers of answered questions and respondents.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Coverage {
    /// Questions with a value.
    pub answered: usize,
    /// Questions that apply.
    pub applicable: usize,
    /// Assigned questions.
    pub assigned: usize,
    pub people: usize,
}

/// Range of rungs that are possible while answers are missing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct ProvisionalTiers {
    /// Lowest possible rung; `None` if it may be that no rung is reached.
    pub worst: Option<Tier>,
    /// Highest possible rung.
    pub best: Option<Tier>,
    /// Whether the range is exact. Otherwise it may be wider than what is possible.
    pub exact: bool,
}

/// The combined value of a question.
#[derive(Debug, Clone, PartialEq)]
pub struct QuestionOutcome {
    pub value: QuestionValue,
    /// Position of the level reached among the options of the scale; for a value between two
    /// levels, of the lower one.
    pub option: Option<usize>,
    /// Source of the value: `agreed answer`, `median of 3`, `one answer` …
    pub how: ValueExplanation,
    /// Number of respondents who chose a level.
    pub n: usize,
    /// Number of respondents who chose “don't know”.
    pub dont_know: usize,
    /// Number of respondents who chose “not applicable”.
    pub not_applicable: usize,
}

/// Value of a question.
#[derive(Debug, Clone, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum QuestionValue {
    /// A level, or several combined.
    Value {
        /// The value.
        value: Option<Exact>,
        /// Whether the requirement is met.
        met: Option<bool>,
        /// Share of the requirement earned.
        credit: Option<Exact>,
    },
    /// It does not apply.
    NotApplicable,
    /// No answer counts yet.
    Blank,
}

/// Returns a short hash of the tier and the scores of `outcome`, to tell whether a summary is out
/// of date.
pub fn result_mark(outcome: &ReviewOutcome) -> String {
    let tier = outcome.tier.as_ref().map(|it| it.id.to_string());
    let overall = outcome.overall().map(|it| &it.value);
    let scores = overall.into_iter().chain(outcome.dimensions.iter().map(|it| &it.score));
    let scores = scores.map(|it| it.as_ref().map(ToString::to_string));
    let parts: Vec<String> =
        [tier].into_iter().chain(scores).map(Option::unwrap_or_default).collect();
    blake3::hash(parts.join(" ").as_bytes()).to_hex().chars().take(16).collect()
}
