//! Everything that was entered up to one review, in plain terms. A level is its position on the
//! scale, from 0.

mod list;
mod rating;
mod severity;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    exact::Exact,
    ids::{ActionId, MemberId, Name, NodeId, OptionId, ReviewId},
    money::Money,
    time::Date,
};
use muster_core::brief::Brief;
use muster_model::{
    content::action::{ActionState, Estimate},
    snapshot::basis::QuestionCounts,
};
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence, judgement::Check},
    framework::{Framework, Node, ScaleOption},
    score::{QuestionValue, Rating, ReviewOutcome, ScoringInputs, score_review},
};

use self::list::Closing;
pub(crate) use self::{
    list::{Covered, Finding},
    severity::{Weakness, gap_severity, priority_key},
};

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

/// A decision or check, with the number of the review in or after which it was made.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Judged<T> {
    pub(crate) value: T,
    pub(crate) round: usize,
}

#[derive(Debug, Clone)]
pub(crate) struct Task {
    pub(crate) id: ActionId,
    pub(crate) title: String,
    pub(crate) finding: Option<Name>,
    pub(crate) due: Date,
    pub(crate) cost: Option<Money>,
    pub(crate) state: ActionState,
    /// Whether it was closed together with its finding.
    pub(crate) follows_finding: bool,
}

impl Task {
    pub(crate) fn is_open(&self) -> bool {
        !self.state.is_closed()
    }

    pub(crate) fn is_dropped(&self) -> bool {
        matches!(self.state, ActionState::Dropped(_))
    }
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
    /// Day of the review before.
    pub(crate) previous_day: Option<Date>,
    /// Number of the review since which fixes are counted.
    pub(crate) counted_from: usize,
    /// Number of the finished reviews.
    pub(crate) finished: usize,
    /// Whether a later review is running, and has no ratings yet.
    pub(crate) is_collecting: bool,
    pub(crate) is_imported: bool,
    pub(crate) baselines: BTreeSet<Name>,
    pub(crate) left_out: BTreeSet<NodeId>,
    pub(crate) targets: BTreeMap<NodeId, usize>,
    /// The targets of the latest rating.
    pub(crate) rated_targets: BTreeMap<NodeId, usize>,
    pub(crate) answers: BTreeMap<NodeId, Answers>,
    /// Each person's last answer before this review, other than “don't know”.
    pub(crate) last_answers: BTreeMap<NodeId, Answers>,
    /// Questions whose answers have evidence, with its date.
    pub(crate) evidence: BTreeMap<NodeId, Date>,
    pub(crate) decisions: BTreeMap<NodeId, Judged<usize>>,
    /// The questions whose decision no answer supports.
    pub(crate) unsupported: BTreeSet<NodeId>,
    /// The facilitator, if they answer too.
    pub(crate) lead: Option<MemberId>,
    /// Number of people who were asked, if they got assignments.
    pub(crate) asked: Option<usize>,
    /// Checks that count.
    pub(crate) checks: BTreeMap<NodeId, Judged<Check>>,
    pub(crate) latest_checks: BTreeMap<NodeId, Judged<Check>>,
    /// The words of all checks.
    pub(crate) seen: BTreeMap<NodeId, Vec<String>>,
    /// Ratings that have fallen below the latest check.
    pub(crate) below_check: BTreeMap<NodeId, Rating>,
    /// Those of them that silence alone would change.
    pub(crate) kept_ratings: BTreeMap<NodeId, Rating>,
    pub(crate) findings: BTreeMap<Name, Finding>,
    /// The findings that Muster proposes to open or to reopen.
    pub(crate) proposals: BTreeMap<Name, Finding>,
    pub(crate) closings: BTreeMap<NodeId, Closing>,
    /// The questions of the findings and proposals that were removed.
    pub(crate) removed: BTreeSet<NodeId>,
    /// The first date and cost of each task.
    pub(crate) estimates: BTreeMap<ActionId, Estimate>,
    pub(crate) tasks: Vec<Task>,
    pub(crate) routines: Vec<RepeatedTask>,
    /// The decision that was asked for since the last review.
    pub(crate) request: Option<(String, Date)>,
}

impl Ledger {
    pub(crate) fn new(framework: Arc<Framework>, day: Date) -> Self {
        let scored = framework.questions().into_iter().filter(|it| it.scale.is_some());
        Self {
            answers: scored.map(|it| (it.id.clone(), BTreeMap::new())).collect(),
            framework,
            round: 0,
            day,
            previous_day: None,
            counted_from: 0,
            finished: 0,
            is_collecting: false,
            is_imported: false,
            baselines: BTreeSet::new(),
            left_out: BTreeSet::new(),
            targets: BTreeMap::new(),
            rated_targets: BTreeMap::new(),
            last_answers: BTreeMap::new(),
            evidence: BTreeMap::new(),
            decisions: BTreeMap::new(),
            unsupported: BTreeSet::new(),
            lead: None,
            asked: None,
            checks: BTreeMap::new(),
            latest_checks: BTreeMap::new(),
            seen: BTreeMap::new(),
            below_check: BTreeMap::new(),
            kept_ratings: BTreeMap::new(),
            findings: BTreeMap::new(),
            proposals: BTreeMap::new(),
            closings: BTreeMap::new(),
            estimates: BTreeMap::new(),
            removed: BTreeSet::new(),
            tasks: Vec::new(),
            routines: Vec::new(),
            request: None,
        }
    }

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

    pub(crate) fn position(&self, question: &NodeId, level: &OptionId) -> usize {
        self.levels(question).iter().position(|it| it.id == *level).unwrap()
    }

    pub(crate) fn checked_level(&self, question: &NodeId) -> Option<usize> {
        Some(self.position(question, &self.checks.get(question)?.value.level))
    }

    fn is_below_goal(&self, question: &NodeId, level: usize) -> bool {
        let sufficient = self.sufficient(question);
        level < *self.rated_targets.get(question).unwrap_or(&sufficient)
            || (self.framework.node(question).unwrap().essential && level < sufficient)
    }

    pub(crate) fn has_failed_check(&self, question: &NodeId) -> bool {
        let check = self.latest_checks.get(question);
        check.is_some_and(|it| {
            let level = self.position(question, &it.value.level);
            self.is_below_goal(question, level) && level < self.sufficient(question)
        })
    }

    /// Returns the first date and cost of `task`.
    pub(crate) fn estimate(&self, task: &Task) -> Estimate {
        let first = self.estimates.get(&task.id).cloned();
        first.unwrap_or_else(|| Estimate { due: Some(task.due), cost: task.cost.clone() })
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
        let note = SECRET.to_owned();
        let basis = AnswerBasis::Documented;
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
        for (id, answers) in self.answers.iter().filter(|(_, answers)| !answers.is_empty()) {
            inputs.answers_mut(id.clone()).extend(
                answers.iter().map(|(member, said)| (*member, self.answer(id, *said).into())),
            );
        }
        for (id, it) in &self.decisions {
            inputs.agreed.insert(id.clone(), self.answer(id, Said::Level(it.value)).value);
        }
        inputs.checks.extend(self.checks.iter().map(|(id, it)| (id.clone(), it.value.clone())));
        inputs.kept_ratings.clone_from(&self.kept_ratings);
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
            let rated = &outcome.questions[&node.id];
            let option = &ledger.framework.scale_of(node)?.options[rated.option?];
            let QuestionValue::Value { value, .. } = &rated.value else { return None };
            Some((
                node.id.clone(),
                (ledger.levels(&node.id).iter().position(|it| it.id == option.id)?, value.clone()),
            ))
        };
        let ratings = ledger.scored_questions().into_iter().filter_map(rate).collect();
        Self { review, ledger, outcome, ratings, brief }
    }

    pub(crate) fn level(&self, question: &NodeId) -> Option<usize> {
        self.ratings.get(question).map(|&(level, _)| level)
    }

    /// Returns the questions whose ratings are the lead's judgement.
    pub(crate) fn judgements(&self) -> BTreeSet<NodeId> {
        let unsupported = self.ledger.unsupported.iter();
        let agreed = unsupported.filter(|it| self.outcome.questions[*it].how.is_agreed());
        let alone = self.outcome.questions.iter().filter(|(id, it)| {
            let is_outranked =
                self.ledger.checks.contains_key(*id) || self.ledger.kept_ratings.contains_key(*id);
            let is_rated = it.option.is_some()
                || it.value == QuestionValue::NotApplicable && it.not_applicable > 0;
            is_rated && !is_outranked && !it.how.is_agreed() && self.ledger.is_left_to_the_lead(id)
        });
        agreed.chain(alone.map(|(id, _)| id)).cloned().collect()
    }

    pub(crate) fn score(&self) -> Option<&Exact> {
        self.outcome.overall()?.value.as_ref()
    }

    pub(crate) fn falls_short(&self, question: &NodeId) -> bool {
        self.level(question).is_some_and(|it| self.ledger.is_below_goal(question, it))
    }

    pub(crate) fn counts(&self) -> QuestionCounts {
        let all = self.ledger.scored_questions();
        let coverage = self.outcome.coverage;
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
