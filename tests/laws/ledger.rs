//! Everything that was entered up to one review, in plain terms. A level is its position on the scale, from 0.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    exact::Exact,
    ids::{ActionId, MemberId, Name, NodeId, ReviewId},
    money::Money,
    time::Date,
};
use muster_core::result::brief::Brief;
use muster_model::{
    content::action::{ActionState, Estimate},
    snapshot::basis::QuestionCounts,
};
use muster_scoring::{
    answer::{
        Answer, AnswerBasis, AnswerValue,
        evidence::Evidence,
        judgement::{Check, FindingStatus},
    },
    framework::{Framework, Node, ScaleOption},
    score::{QuestionValue, ReviewOutcome, ScoringInputs, score_review},
};

use crate::rules::Cap;

/// A word in all that respondents write.
pub(crate) const SECRET: &str = "Confidentially";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Said {
    Level(usize),
    NotApplicable,
    DontKnow,
}

impl Said {
    pub(crate) fn level(self) -> Option<usize> {
        if let Self::Level(it) = self { Some(it) } else { None }
    }
}

pub(crate) type Answers = BTreeMap<MemberId, Said>;

/// A decision or check, with the number of its review and the answers at that time.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Judged<T> {
    pub(crate) value: T,
    pub(crate) round: usize,
    pub(crate) answers: Answers,
}

#[derive(Debug, Clone)]
pub(crate) struct Task {
    pub(crate) id: ActionId,
    pub(crate) finding: Name,
    pub(crate) due: Date,
    pub(crate) cost: Option<Money>,
    /// A deleted action counts as dropped.
    pub(crate) state: ActionState,
    /// Number of the review after which it was closed.
    pub(crate) closed_after: Option<usize>,
}

/// A routine, with the figures that were measured.
#[derive(Debug, Clone)]
pub(crate) struct RepeatedTask {
    pub(crate) id: ActionId,
    pub(crate) title: String,
    pub(crate) due: Date,
    pub(crate) figures: Vec<(Date, Exact)>,
}

#[derive(Debug, Clone)]
pub(crate) struct Ledger {
    pub(crate) framework: Arc<Framework>,
    /// Number of the review, from 0.
    pub(crate) round: usize,
    pub(crate) day: Date,
    pub(crate) is_imported: bool,
    pub(crate) baselines: BTreeSet<Name>,
    pub(crate) left_out: BTreeSet<NodeId>,
    pub(crate) targets: BTreeMap<NodeId, usize>,
    pub(crate) answers: BTreeMap<NodeId, Answers>,
    /// Questions whose answers have evidence, with its date.
    pub(crate) evidence: BTreeMap<NodeId, Date>,
    pub(crate) decisions: BTreeMap<NodeId, Judged<usize>>,
    /// Checks that count.
    pub(crate) checks: BTreeMap<NodeId, Judged<Check>>,
    pub(crate) caps: BTreeMap<NodeId, Cap>,
    /// Findings that the facilitator has resolved since the last review.
    pub(crate) resolved: BTreeSet<Name>,
    /// The first date and cost of each task.
    pub(crate) estimates: BTreeMap<ActionId, Estimate>,
    pub(crate) tasks: Vec<Task>,
    pub(crate) routines: Vec<RepeatedTask>,
    /// States that findings were given since the last review.
    pub(crate) verdicts: BTreeMap<Name, FindingStatus>,
    /// The decision that was asked for since then.
    pub(crate) request: Option<(String, Date)>,
    /// Findings that the facilitator changed in this review, or after the one before it.
    pub(crate) edited_findings: BTreeSet<Name>,
}

impl Ledger {
    pub(crate) fn levels(&self, question: &NodeId) -> Vec<&ScaleOption> {
        self.framework.scale_of(self.framework.node(question).unwrap()).unwrap().levels().collect()
    }

    pub(crate) fn asks(&self, question: &NodeId) -> bool {
        self.framework.is_asked(self.framework.node(question).unwrap(), &self.baselines)
            && !self.left_out.contains(question)
    }

    pub(crate) fn scored_questions(&self) -> Vec<&Node> {
        self.framework.questions().into_iter().filter(|it| it.scale.is_some()).collect()
    }

    /// Returns the lowest level that is good enough.
    pub(crate) fn sufficient(&self, question: &NodeId) -> usize {
        let levels = self.levels(question);
        levels.iter().position(|it| it.met == Some(true)).unwrap_or(levels.len() / 2)
    }

    pub(crate) fn chosen(&self, question: &NodeId) -> Vec<usize> {
        self.answers[question].values().filter_map(|it| it.level()).collect()
    }

    pub(crate) fn spread(&self, question: &NodeId) -> usize {
        let chosen = self.chosen(question);
        chosen.iter().max().unwrap_or(&0) - chosen.iter().min().unwrap_or(&0)
    }

    pub(crate) fn checked_level(&self, question: &NodeId) -> Option<usize> {
        let level = &self.checks.get(question)?.value.level;
        self.levels(question).iter().position(|it| it.id == *level)
    }

    /// Returns whether the answers differ from the `old` ones, and don't all confirm the check or decision.
    pub(crate) fn casts_doubt(&self, question: &NodeId, old: &Answers) -> bool {
        let decided = self.decisions.get(question).map(|it| it.value);
        let (level, answers) = (self.checked_level(question).or(decided), &self.answers[question]);
        answers.values().any(|it| it.level() != level)
            && answers.iter().any(|it| old.get(it.0).map(|it| it.level()) != Some(it.1.level()))
    }

    /// Returns the answer as a respondent enters it. All call it documented, which proves nothing.
    pub(crate) fn answer(&self, question: &NodeId, said: Said) -> Answer {
        let level = match said {
            Said::Level(it) => self.levels(question)[it].id.clone(),
            Said::NotApplicable => {
                return Answer::new(AnswerValue::NotApplicable { reason: SECRET.to_owned() });
            }
            Said::DontKnow => return Answer::new(AnswerValue::DontKnow),
        };
        let kind = self
            .framework
            .node(question)
            .unwrap()
            .evidence
            .as_ref()
            .map_or("", |it| it.kind.as_str());
        let evidence =
            self.evidence.get(question).map(|it| Evidence::of_text(SECRET, kind, Some(*it)));
        let (note, basis) = (SECRET.to_owned(), AnswerBasis::Documented);
        Answer {
            note,
            basis,
            evidence: Vec::from_iter(evidence),
            ..Answer::new(AnswerValue::Option(level))
        }
    }

    pub(crate) fn score(&self) -> ReviewOutcome {
        let mut inputs = ScoringInputs::new(self.day);
        inputs.baselines.clone_from(&self.baselines);
        inputs.left_out.clone_from(&self.left_out);
        for (id, answers) in self.answers.iter().filter(|it| !it.1.is_empty()) {
            inputs
                .answers_mut(id.clone())
                .extend(answers.iter().map(|it| (*it.0, self.answer(id, *it.1).into())));
        }
        for (id, it) in &self.decisions {
            inputs.agreed.insert(id.clone(), self.answer(id, Said::Level(it.value)).value);
        }
        inputs.checks.extend(self.checks.iter().map(|(id, it)| (id.clone(), it.value.clone())));
        inputs.targets.extend(
            self.targets.iter().map(|(id, it)| (id.clone(), self.levels(id)[*it].id.clone())),
        );
        score_review(&self.framework, &inputs)
    }
}

/// A finished review: its ledger, the result of that, and what Muster says.
pub(crate) struct Round {
    pub(crate) review: ReviewId,
    pub(crate) ledger: Ledger,
    pub(crate) outcome: ReviewOutcome,
    /// Level of each rated question, and its exact value.
    pub(crate) ratings: BTreeMap<NodeId, (usize, Option<Exact>)>,
    pub(crate) brief: Brief,
}

impl Round {
    pub(crate) fn new(review: ReviewId, ledger: Ledger, brief: Brief) -> Self {
        let outcome = ledger.score();
        let rate = |node: &Node| {
            let it = &outcome.questions[&node.id];
            let option = &ledger.framework.scale_of(node)?.options[it.option?];
            let QuestionValue::Value { value, .. } = &it.value else { return None };
            Some((
                node.id.clone(),
                (ledger.levels(&node.id).iter().position(|it| it.id == option.id)?, value.clone()),
            ))
        };
        let ratings = ledger.scored_questions().into_iter().filter_map(rate).collect();
        Self { review, ledger, outcome, ratings, brief }
    }

    pub(crate) fn level(&self, question: &NodeId) -> Option<usize> {
        self.ratings.get(question).map(|it| it.0)
    }

    pub(crate) fn score(&self) -> Option<&Exact> {
        self.outcome.overall()?.value.as_ref()
    }

    pub(crate) fn falls_short(&self, question: &NodeId) -> bool {
        let (ledger, sufficient) = (&self.ledger, self.ledger.sufficient(question));
        let is_essential = ledger.framework.node(question).unwrap().essential;
        self.level(question).is_some_and(|it| {
            it < *ledger.targets.get(question).unwrap_or(&sufficient)
                || (is_essential && it < sufficient)
        })
    }

    pub(crate) fn counts(&self) -> QuestionCounts {
        let (all, coverage) = (self.ledger.scored_questions(), self.outcome.coverage);
        let asked = all.iter().filter(|it| self.ledger.asks(&it.id)).count();
        QuestionCounts {
            rated: self.ratings.len(),
            not_applicable: asked - coverage.applicable,
            unanswered: coverage.applicable - coverage.answered,
            left_out: all.len() - asked,
            in_groups: 0,
        }
    }

    /// Returns the questions that `other` rates too.
    pub(crate) fn shared<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a NodeId> {
        self.ratings.keys().filter(|it| other.ratings.contains_key(*it))
    }
}
