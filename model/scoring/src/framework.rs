//! Framework packs: dimensions, questions, scales, scoring rules and tiers as data.
//!
//! **Invariant:** every [`Framework`] has passed all checks of [`check`]: ids are unique,
//! references point to existing parts, numbers are exact, and the rules cover missing and “not
//! applicable” answers. A framework that this program stored is not checked again when it is
//! loaded.
//!
//! A *pack* is the content of a framework file ([`Pack`]). A [`Framework`] is a checked pack with
//! its hash.

mod asking;
pub mod canonical;
pub mod check;
pub(crate) mod flat;
mod level;
pub mod parse;
pub(crate) mod presentation;
mod priorities;
pub mod problem;
mod proof;
mod received;
mod rules;
#[cfg(test)]
mod schema;
pub mod shipped;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    exact::Exact,
    ids::{FrameworkHash, MeasureId, Name, NodeId, OptionId, ScaleId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use presentation::{Barrier, Headline, HeadlineField};
pub use priorities::Priority;
pub use problem::PackProblem;
pub use proof::{NaRequirement, ProofKind};
pub use rules::{
    AgreedAnswerRule, AllMetCondition, AnsweredCondition, BlankPolicy, CombineMethod, Condition,
    ConditionLimit, CountCriterion, DepthSelection, EachCondition, EachLadderCondition,
    EmptyConditionResult, EvidenceCondition, FactCondition, InputFilter, Ladder, LadderBlankPolicy,
    LadderCondition, LadderMode, LadderNaPolicy, Measure, MeasureCondition, MeasureSource,
    NaPolicy, NaRule, Operator, OptionField, RespondentRules, RoundMode, RoundingRule, RulePlace,
    Rung, ShareMetCondition, UnmetException, UnmetLimit, WeightSource,
};
pub use shipped::{shipped_framework, shipped_frameworks};

/// Text by language tag (`en`, `de` …).
pub type LocalizedText = BTreeMap<String, String>;

/// Keys that Muster doesn't know. They are kept when a pack is written again.
pub type ExtraKeys = BTreeMap<String, serde_json::Value>;

/// Returns `text` in `language`, else in English, else in any language. Empty if there is no text.
///
/// Use it for texts outside a pack, and to compare frameworks in a common language. To show a text
/// of a pack, use [`Pack::localized`] or [`Pack::in_english`], which also fall back to the pack's
/// original language.
pub fn in_language<'a>(text: &'a LocalizedText, language: &str) -> &'a str {
    let found = text.get(language).or_else(|| text.get("en")).or_else(|| text.values().next());
    found.map_or("", String::as_str)
}

/// A checked framework and its content hash.
#[derive(Debug, Clone, PartialEq)]
pub struct Framework {
    pack: Pack,
    canonical: Arc<[u8]>,
    hash: FrameworkHash,
    /// Path to each node: the index in `Pack::nodes`, followed by an index in `Node::children` for
    /// each level below.
    paths: BTreeMap<NodeId, Box<[usize]>>,
    /// Place of each question by its priority, from 0.
    places: BTreeMap<NodeId, usize>,
}

impl Framework {
    /// Wraps a pack that passed all checks.
    fn from_checked_pack(pack: Pack) -> Self {
        Self::with_canonical_bytes(&canonical::canonical_bytes(&pack), pack)
    }

    fn with_canonical_bytes(bytes: &[u8], pack: Pack) -> Self {
        let mut paths = BTreeMap::new();
        let mut to_visit: Vec<(Vec<usize>, &[Node])> = vec![(Vec::new(), &pack.nodes)];
        while let Some((parent_path, nodes)) = to_visit.pop() {
            for (position, node) in nodes.iter().enumerate() {
                let mut path = parent_path.clone();
                path.push(position);
                paths.insert(node.id.clone(), path.clone().into_boxed_slice());
                to_visit.push((path, &node.children));
            }
        }
        let hash = canonical::hash(bytes);
        let framework =
            Self { pack, canonical: bytes.into(), hash, paths, places: BTreeMap::new() };
        Self { places: framework.find_places(), ..framework }
    }

    /// Returns the canonical bytes. Equal content has equal bytes, and parsing them returns the
    /// same framework.
    pub fn canonical_bytes(&self) -> Vec<u8> {
        self.canonical.to_vec()
    }

    /// Returns the framework with `language` preferred for its texts. English replaces missing
    /// texts. Ids, rules and hash stay the same.
    pub fn in_language(self: &Arc<Self>, language: &str) -> Arc<Self> {
        if self.pack.language.as_deref() == self.pack.preferred_language(language) {
            return Arc::clone(self);
        }
        let mut framework = Self::clone(self);
        framework.set_language(language);
        Arc::new(framework)
    }

    /// Prefers texts in `language`, like [`in_language`](Self::in_language).
    pub fn set_language(&mut self, language: &str) {
        self.pack.language = self.pack.preferred_language(language).map(str::to_owned);
    }

    /// Returns `text` in the language of [`in_language`](Self::in_language), else as
    /// [`Pack::in_english`] does.
    pub fn localized<'a>(&self, text: &'a LocalizedText) -> &'a str {
        self.pack.localized(text)
    }

    /// Returns the short title of `node`, or its text if it has none, or else its reference.
    pub fn short_title<'a>(&self, node: &'a Node) -> &'a str {
        let texts = [self.localized(&node.title), self.localized(&node.text)];
        texts.into_iter().find(|it| !it.is_empty()).unwrap_or(&node.reference)
    }

    /// Returns the content.
    pub fn pack(&self) -> &Pack {
        &self.pack
    }

    /// Returns the hash of the canonical bytes. Equal hashes mean the same content.
    pub fn hash(&self) -> FrameworkHash {
        self.hash
    }

    /// Returns every node, parents before children, in the order of the pack.
    pub fn nodes(&self) -> Vec<&Node> {
        self.pack.nodes.iter().flat_map(Node::subtree).collect()
    }

    /// Returns the active questions, in the order of the pack.
    pub fn questions(&self) -> Vec<&Node> {
        self.nodes().into_iter().filter(|it| it.is_question()).collect()
    }

    /// Returns the node called `id`.
    pub fn node(&self, id: &NodeId) -> Option<&Node> {
        let (first, rest) = self.paths.get(id)?.split_first()?;
        let top = self.pack.nodes.get(*first)?;
        rest.iter().try_fold(top, |node, position| node.children.get(*position))
    }

    /// Returns the dimension that contains the node `id`, with its index.
    pub fn dimension_of(&self, id: &NodeId) -> Option<(usize, &Node)> {
        let index = *self.paths.get(id)?.first()?;
        Some((index, self.dimensions().get(index)?))
    }

    /// Returns the number of nodes above the node called `id`.
    pub fn depth(&self, id: &NodeId) -> Option<usize> {
        self.paths.get(id)?.len().checked_sub(1)
    }

    /// Returns whether the node called `id` is one of `nodes`, or below one of them.
    pub fn is_covered_by(&self, id: &NodeId, nodes: &BTreeSet<NodeId>) -> bool {
        let Some(path) = self.paths.get(id) else { return false };
        let mut siblings = self.dimensions();
        for position in path {
            let Some(node) = siblings.get(*position) else { return false };
            if nodes.contains(&node.id) {
                return true;
            }
            siblings = &node.children;
        }
        false
    }

    /// Returns the top-level nodes: the dimensions.
    pub fn dimensions(&self) -> &[Node] {
        &self.pack.nodes
    }

    /// Returns the scale `question` is answered on, if it has options.
    pub fn scale_of(&self, question: &Node) -> Option<&Scale> {
        self.pack.scales.get(question.scale.as_ref()?)
    }
}

/// Content of a framework pack, as it is written.
#[expect(clippy::struct_field_names, reason = "the first key of a pack names the format")]
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Pack {
    /// Format of the pack; this program reads 1.
    pub muster_pack: u32,
    /// Id of the framework, the same in all its versions.
    pub id: Name,
    /// Version of the framework.
    pub version: String,
    pub title: LocalizedText,
    /// Purpose, in a few sentences.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub purpose: LocalizedText,
    /// Organisation that issued the framework; may be empty.
    #[serde(default)]
    pub publisher: String,
    /// Licence of the text.
    #[serde(default)]
    pub licence: String,
    /// Copyright line.
    #[serde(default)]
    pub copyright: String,
    /// Source of the framework.
    #[serde(default)]
    pub source: String,
    /// Whether it may contain findings, and therefore stays in its organisation.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub confidential: bool,
    /// Languages of its texts, the original first.
    #[serde(default)]
    pub languages: Vec<String>,
    /// The tree of nodes. The top-level nodes are the dimensions.
    pub nodes: Vec<Node>,
    /// Scales by name.
    #[serde(default)]
    pub scales: BTreeMap<ScaleId, Scale>,
    /// Rules that combine several respondents into one value.
    #[serde(default)]
    pub respondents: RespondentRules,
    /// Measures in the order in which they are computed.
    #[serde(default)]
    pub measures: Vec<Measure>,
    /// Ladders. The first one at `root` gives the tiers of the result.
    #[serde(default)]
    pub ladders: Vec<Ladder>,
    /// The sentence that states a result. Without one, it follows from the ladders and measures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub headline: Option<Headline>,
    /// Open questions whose answers belong near the top of a report.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub featured: Vec<NodeId>,
    /// The questions in which a gap does most harm, the worst first. Those that aren't essential
    /// count as important.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub priorities: Vec<NodeId>,
    /// Typical obstacles, each with the rule by which it applies.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub barriers: Vec<Barrier>,
    /// Whether a report lists every question with its applicability, the reason and its status.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub statement_of_applicability: bool,
    /// Activities that must be repeated regularly.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cadence: Vec<Cadence>,
    /// Published figures of other organisations for comparison.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub benchmarks: Vec<BenchmarkFigure>,
    /// Crosswalk to other frameworks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mappings: Vec<CrosswalkRow>,
    /// Baselines by name. A baseline narrows the framework to questions with certain tags.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub baselines: BTreeMap<Name, Baseline>,
    /// Unknown keys.
    #[serde(flatten)]
    pub extra: ExtraKeys,
    /// Language that [`localized`](Self::localized) prefers to English. It isn't part of the
    /// content.
    #[serde(skip)]
    pub language: Option<String>,
}

impl Pack {
    /// Returns whether a question with `tags` belongs to at least one of `baselines`. Unknown
    /// baselines are ignored. If no baseline remains, every question belongs.
    pub fn is_in_baselines(&self, baselines: &BTreeSet<Name>, tags: &[String]) -> bool {
        let mut known = baselines.iter().filter_map(|it| self.baselines.get(it)).peekable();
        known.peek().is_none() || known.any(|it| tags.iter().any(|tag| it.tags.contains(tag)))
    }

    /// Returns `language` if the pack has it and it isn't English, which is the default anyway.
    fn preferred_language(&self, language: &str) -> Option<&str> {
        self.languages.iter().map(String::as_str).find(|it| *it == language && *it != "en")
    }

    /// Returns `text` in the preferred language, else as [`in_english`](Self::in_english) does.
    pub fn localized<'a>(&self, text: &'a LocalizedText) -> &'a str {
        let preferred = self.language.as_ref().and_then(|it| text.get(it));
        preferred.map_or_else(|| self.in_english(text), String::as_str)
    }

    /// Returns `text` in English, else in the original language, else in any language. The result
    /// doesn't depend on the preferred language, so it is the same on every device.
    pub fn in_english<'a>(&self, text: &'a LocalizedText) -> &'a str {
        let original = || self.languages.first().and_then(|it| text.get(it));
        let found = text.get("en").or_else(original).or_else(|| text.values().next());
        found.map_or("", String::as_str)
    }
}

/// A node of the tree: dimension, topic, question or criterion.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Node {
    /// Stable id; a URN if the source has one.
    pub id: NodeId,
    /// `dimension`, `topic`, `question`, `criterion`, or the source's own word.
    #[serde(default = "Node::kind_default")]
    pub kind: String,
    /// Reference used by readers (“GV.OC-01”); may be empty.
    #[serde(default, rename = "ref", skip_serializing_if = "String::is_empty")]
    pub reference: String,
    /// Subject of a question in a few words, such as “On-call cover”.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub title: LocalizedText,
    /// Name of a group, or the question.
    #[serde(default)]
    pub text: LocalizedText,
    /// Help for answering.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub guidance: LocalizedText,
    /// Whether it can be answered; independent of having children.
    #[serde(default)]
    pub assessable: bool,
    /// Whether a gap in it is always a finding: critical at the lowest level, and high otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub essential: bool,
    /// Scale of the answer; an assessable node without one is an open question (see `answer`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scale: Option<ScaleId>,
    /// Kind of answer that an open question accepts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<OpenAnswerKind>,
    /// Description of each option for this question.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub anchors: BTreeMap<OptionId, LocalizedText>,
    /// Weight among its siblings; 1 if left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight: Option<Exact>,
    /// Maturity level this node belongs to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub level: Option<u32>,
    /// Labels by which baselines and the `where` filters of rules select nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tags: Vec<String>,
    /// Points that the operator `deduct` subtracts if the question isn't met.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub points: Option<Exact>,
    /// Points that `deduct` subtracts if the answer is the measure's partial option.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub points_partial: Option<Exact>,
    /// Requested evidence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub evidence: Option<EvidenceRule>,
    /// Requirement for answering “not applicable”, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub na_needs: Option<NaRequirement>,
    /// Proof without which an answer doesn't count as met.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub met_needs: Option<ProofKind>,
    /// Status in the framework.
    #[serde(default, skip_serializing_if = "NodeStatus::is_live")]
    pub status: NodeStatus,
    /// Advice for each option, shown to respondents who chose it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub recommendation: BTreeMap<OptionId, LocalizedText>,
    /// Condition on another answer. The question is asked only if it holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub depends_on: Option<DependsOn>,
    /// Child nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub children: Vec<Self>,
    /// Unknown keys.
    #[serde(flatten)]
    pub extra: ExtraKeys,
}

impl Node {
    fn kind_default() -> String {
        "question".to_owned()
    }

    /// Returns the guidance if a guest needs it. Beside described levels or an open question, it is
    /// meant for assessors.
    pub fn guidance_for_guests(&self) -> Option<&LocalizedText> {
        (self.anchors.is_empty() && self.scale.is_some()).then_some(&self.guidance)
    }

    /// Returns whether it is an active question.
    pub fn is_question(&self) -> bool {
        self.assessable && self.status == NodeStatus::Live
    }

    /// Returns whether it is a requirement of a management system, as opposed to a control.
    pub fn is_clause(&self) -> bool {
        self.kind == "clause"
    }

    /// Returns this node and all nodes below it, parents first, in the order of the framework.
    pub fn subtree(&self) -> impl Iterator<Item = &Self> {
        let mut to_visit = vec![self];
        std::iter::from_fn(move || {
            let node = to_visit.pop()?;
            to_visit.extend(node.children.iter().rev());
            Some(node)
        })
    }

    /// Returns whether `id` is this node or one below it.
    pub fn contains(&self, id: &NodeId) -> bool {
        self.subtree().any(|it| it.id == *id)
    }

    /// Returns the questions at and below this node, in the order of the framework.
    pub fn questions(&self) -> Vec<&Self> {
        self.subtree().filter(|it| it.is_question()).collect()
    }
}

/// Kind of answer that an open question accepts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum OpenAnswerKind {
    /// Free text.
    Text,
    /// A number from 0 to 100.
    Percent,
    /// A decimal number.
    Number,
}

/// Status of a node in the framework.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum NodeStatus {
    #[default]
    Live,
    /// Withdrawn by the publisher.
    Withdrawn,
    /// For information only; never a question.
    Info,
}

impl NodeStatus {
    /// Returns whether the node is active.
    #[expect(
        clippy::trivially_copy_pass_by_ref,
        reason = "serde's skip_serializing_if passes a reference"
    )]
    pub fn is_live(&self) -> bool {
        *self == Self::Live
    }
}

/// Evidence that a question asks for.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct EvidenceRule {
    /// Kind of evidence (`exercise-record`, `policy` …).
    pub kind: String,
    /// Maximum age in days on the day of the result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_age_days: Option<u32>,
}

/// Condition on the answer to another question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct DependsOn {
    /// The other question.
    pub node: NodeId,
    /// Options that fulfil the condition.
    pub options: Vec<OptionId>,
}

/// A scale: the options of a question, in order from low to high.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Scale {
    /// Options, lowest first.
    pub options: Vec<ScaleOption>,
    /// Number of each level as shown to users, lowest level first. The default is 1, 2, 3 ….
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub numbers: Vec<usize>,
    /// Lowest and highest value that options may have. If left out, these are the values of the
    /// lowest and highest option.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub range: Option<(Exact, Exact)>,
    /// Option that means “not applicable”.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub na_option: Option<OptionId>,
    /// Option that means “not answered”.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blank_option: Option<OptionId>,
    /// Whether “not applicable” is accepted.
    #[serde(default)]
    pub na: Permission,
    /// Unknown keys.
    #[serde(flatten)]
    pub extra: ExtraKeys,
}

impl Scale {
    /// Returns the option called `id`.
    pub fn option(&self, id: &OptionId) -> Option<&ScaleOption> {
        self.options.iter().find(|it| it.id == *id)
    }
}

/// Whether something is accepted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Permission {
    #[default]
    Allow,
    Deny,
}

/// One option of a scale: a level.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ScaleOption {
    /// Stable id.
    pub id: OptionId,
    /// Short label.
    #[serde(default)]
    pub label: LocalizedText,
    /// Value in calculations, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<Exact>,
    /// Whether it meets the requirement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub met: Option<bool>,
    /// Share of the requirement that it fulfils, 0 to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub credit: Option<Exact>,
    /// Conditions under which it meets the requirement.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub met_if: Vec<MetIf>,
}

/// A condition under which an option counts as met.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct MetIf {
    /// Tag of the questions that the condition is for.
    pub tag: String,
    /// Proof that an answer to them needs.
    pub needs: ProofKind,
}

/// An activity that must be repeated regularly.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Cadence {
    /// Nodes whose answers depend on the activity.
    pub nodes: Vec<NodeId>,
    /// Interval in days.
    pub every_days: u32,
    #[serde(default)]
    pub text: LocalizedText,
    /// The figure that can be noted each time. It is shown, and never scored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub figure: Option<RoutineFigure>,
}

/// A quantity that a repeated activity measures.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct RoutineFigure {
    pub unit: FigureUnit,
    /// The words after number and unit, such as “to restore”.
    pub text: LocalizedText,
}

/// Unit of a figure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum FigureUnit {
    Percent,
    Minutes,
    Hours,
    Count,
}

/// A published figure of other organisations.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BenchmarkFigure {
    /// Measure that it is compared with.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measure: Option<MeasureId>,
    /// Node that it belongs to; the whole framework if omitted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// Meaning of the figure.
    pub text: LocalizedText,
    /// The figure.
    pub figure: Exact,
    /// Unit or form of the figure (`percent`, `score` …).
    #[serde(default)]
    pub unit: String,
    /// Number of organisations, if the source states it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub n: Option<u32>,
    /// Publication that states the figure.
    pub source: String,
    /// Date of publication (`2025` or `2025-03`).
    pub date: String,
}

/// One row of a crosswalk: a node and its counterpart in another framework.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct CrosswalkRow {
    /// Node of this framework.
    pub node: NodeId,
    /// The other framework.
    pub framework: Name,
    /// Id or reference of the node in the other framework.
    pub other: String,
    pub relation: Relation,
}

/// Relation between two requirements.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Relation {
    /// Both ask for the same.
    Equal,
    /// This framework's requirement asks for less.
    Subset,
    /// This framework's requirement asks for more.
    Superset,
    /// They overlap.
    Intersects,
}

impl Relation {
    /// Returns the relation in the other direction.
    #[must_use]
    pub fn reversed(self) -> Self {
        match self {
            Self::Subset => Self::Superset,
            Self::Superset => Self::Subset,
            Self::Equal | Self::Intersects => self,
        }
    }

    /// Combines two relations: `self` from a first requirement to a second one, and `next` from the
    /// second to a third. Returns the relation from the first to the third; `None` if the two don't
    /// imply one.
    ///
    /// If A asks for more than B, and B for less than C, then A and C overlap: both contain B.
    #[must_use]
    pub fn followed_by(self, next: Self) -> Option<Self> {
        match (self, next) {
            (Self::Equal, other) | (other, Self::Equal) => Some(other),
            (Self::Subset, Self::Subset) => Some(Self::Subset),
            (Self::Superset, Self::Superset) => Some(Self::Superset),
            (Self::Superset, Self::Subset | Self::Intersects)
            | (Self::Intersects, Self::Subset) => Some(Self::Intersects),
            (Self::Subset | Self::Intersects, Self::Superset | Self::Intersects) => None,
        }
    }
}

/// A selection of questions that narrows the framework, such as an impact level.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Baseline {
    #[serde(default)]
    pub title: LocalizedText,
    /// The baseline contains the questions with any of these tags.
    pub tags: Vec<String>,
}
