//! Settings that a framework supports: target levels, facts and baselines.
//!
//! A *fact* is a number that is entered for a review outside its questions, such as the number of
//! incidents. Conditions of rungs can depend on it.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{Name, NodeId, OptionId, ReviewId};

use super::{Setting, TargetLevel};
use crate::{
    answer::judgement::JudgementKey,
    framework::{
        Condition, Framework, Measure, NaPolicy, Node, Permission, RulePlace, Rung, Scale,
        ScaleOption,
    },
};

/// Maximum number of characters of a fact.
pub const MAX_DIGITS: usize = 30;

/// Reason why a value can't be set.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SettingError {
    /// The framework has no such node.
    NoNode(NodeId),
    /// The node has no such level.
    NoTargetLevel {
        node: NodeId,
        target_level: Name,
        /// Available values.
        known: String,
    },
    /// The node has no levels.
    NoLevels(NodeId),
    /// The framework has no such baseline.
    NoBaseline {
        name: Name,
        /// Available values.
        known: Vec<Name>,
    },
    /// The framework has no such fact.
    NoFact {
        id: Name,
        /// Available values.
        known: Vec<Name>,
    },
    /// The number is too long.
    TooLong(Name),
    /// Facts belong to a review, and there is none yet.
    NoReview(Name),
    /// A question is left out without a reason.
    NoReason,
    /// The framework allows no exception for the question with this title.
    Indispensable(String),
    /// The framework gives no result without the dimension with this title.
    EmptyDimension(String),
}

/// A level that can be the target of a node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum AvailableTarget<'a> {
    /// An option of a scale.
    Option(&'a ScaleOption),
    /// A rung of the node's ladder.
    Rung(&'a Rung),
}

impl AvailableTarget<'_> {
    /// Returns the value to store in a setting.
    pub fn as_target(&self) -> TargetLevel {
        match self {
            Self::Option(it) => TargetLevel::Option(it.id.clone()),
            Self::Rung(it) => TargetLevel::Rung(it.id.clone()),
        }
    }
}

impl Measure {
    /// Returns whether the measure depends on targets.
    pub fn counts_targets(&self) -> bool {
        self.na == Some(NaPolicy::AsTarget)
            || self.cap.as_ref().is_some_and(|it| it.as_str() == "target")
    }
}

impl Framework {
    /// Returns whether `node` is asked with these `baselines`. An open question without tags always
    /// is.
    pub fn is_asked(&self, node: &Node, baselines: &BTreeSet<Name>) -> bool {
        let is_always_asked = node.scale.is_none() && node.tags.is_empty();
        node.is_question()
            && (is_always_asked || self.pack().is_in_baselines(baselines, &node.tags))
    }

    /// Returns the questions at or below `nodes`, in the order of the framework.
    pub fn assigned_questions(&self, nodes: &BTreeSet<NodeId>) -> Vec<&Node> {
        let mut questions = Vec::new();
        let mut to_visit: Vec<(&Node, bool)> =
            self.dimensions().iter().rev().map(|it| (it, false)).collect();
        while let Some((node, has_assigned_ancestor)) = to_visit.pop() {
            let is_assigned = has_assigned_ancestor || nodes.contains(&node.id);
            if is_assigned && node.is_question() {
                questions.push(node);
            }
            to_visit.extend(node.children.iter().rev().map(|it| (it, is_assigned)));
        }
        questions
    }

    /// Returns the fewest nodes that assign the questions for which `is_wanted` holds, and no
    /// others but the closing question, which all people get.
    pub fn fewest_nodes(&self, is_wanted: impl Fn(&NodeId) -> bool) -> Vec<NodeId> {
        let is_unwanted =
            |it: &Node| it.is_question() && !is_wanted(&it.id) && !self.is_closing_question(&it.id);
        let mut nodes = Vec::new();
        let mut to_visit: Vec<&Node> = self.dimensions().iter().rev().collect();
        while let Some(node) = to_visit.pop() {
            if !node.subtree().any(|it| is_wanted(&it.id)) {
                continue;
            }
            if is_wanted(&node.id) || !node.subtree().any(is_unwanted) {
                nodes.push(node.id.clone());
            } else {
                to_visit.extend(node.children.iter().rev());
            }
        }
        nodes
    }

    /// Returns the names of the facts that conditions of this framework use, each once, in order of
    /// appearance.
    pub fn fact_names(&self) -> Vec<Name> {
        let rungs = self.pack().ladders.iter().flat_map(|it| &it.rungs);
        let mut to_visit: Vec<&Condition> = rungs.flat_map(|it| &it.require).collect();
        to_visit.reverse();
        let mut names: Vec<Name> = Vec::new();
        while let Some(condition) = to_visit.pop() {
            match condition {
                Condition::Facts(it) if !names.contains(&it.id) => names.push(it.id.clone()),
                Condition::AnyOf(conditions) => to_visit.extend(conditions.iter().rev()),
                Condition::Facts(_)
                | Condition::Each(_)
                | Condition::AllMet(_)
                | Condition::ShareMet(_)
                | Condition::UnmetLimit(_)
                | Condition::Evidence(_)
                | Condition::Answered(_)
                | Condition::Ladder(_)
                | Condition::EachLadder(_)
                | Condition::Measure(_) => {}
            }
        }
        names
    }

    /// Returns whether targets affect the result.
    pub fn counts_targets(&self) -> bool {
        self.pack().measures.iter().any(Measure::counts_targets)
    }

    /// Returns the possible targets of `node`: the levels of its scale, or of the scales of all
    /// questions below, then the rungs of its ladders.
    pub fn available_targets<'a>(&'a self, node: &'a Node) -> Vec<AvailableTarget<'a>> {
        let mut targets = Vec::new();
        let mut to_visit = vec![node];
        let mut known: BTreeSet<&Name> = BTreeSet::new();
        while let Some(node) = to_visit.pop() {
            let scale = if node.is_question() { self.scale_of(node) } else { None };
            for option in scale.into_iter().flat_map(Scale::levels) {
                if known.insert(&option.id) {
                    targets.push(AvailableTarget::Option(option));
                }
            }
            to_visit.extend(node.children.iter().rev());
        }
        for ladder in &self.pack().ladders {
            let is_at_node = match &ladder.at {
                RulePlace::Root => false,
                RulePlace::Every => node.status.is_live(),
                RulePlace::Kind(kind) => node.status.is_live() && node.kind == *kind,
            };
            if is_at_node {
                targets.extend(ladder.rungs.iter().map(AvailableTarget::Rung));
            }
        }
        targets
    }

    /// Returns the target of each question: its own, or else that of its nearest ancestor. Targets
    /// that aren't an option of the question's scale are skipped.
    pub fn question_targets(
        &self,
        targets: &BTreeMap<NodeId, TargetLevel>,
    ) -> BTreeMap<NodeId, OptionId> {
        let mut question_targets = BTreeMap::new();
        if targets.is_empty() {
            return question_targets;
        }
        // Nodes with the targets of the nodes above them, the nearest first.
        let mut to_visit: Vec<(&Node, Vec<&OptionId>)> =
            self.dimensions().iter().map(|it| (it, Vec::new())).collect();
        while let Some((node, mut inherited)) = to_visit.pop() {
            if let Some(TargetLevel::Option(option)) = targets.get(&node.id) {
                inherited.insert(0, option);
            }
            let scale = if node.is_question() { self.scale_of(node) } else { None };
            if let Some(scale) = scale {
                let nearest = inherited.iter().find(|it| scale.option(it).is_some());
                question_targets.extend(nearest.map(|it| (node.id.clone(), (*it).clone())));
            }
            to_visit.extend(node.children.iter().map(|it| (it, inherited.clone())));
        }
        question_targets
    }

    /// Checks that `setting` fits the framework. `review` is `None` before the first review.
    ///
    /// # Errors
    ///
    /// Returns the reason why it doesn't fit.
    pub fn check_setting(
        &self,
        setting: &Setting,
        review: Option<ReviewId>,
    ) -> Result<(), SettingError> {
        match setting {
            Setting::Target { node, target_level } => {
                self.check_target(node, target_level.as_ref())
            }
            Setting::Baselines(names) => {
                let known = &self.pack().baselines;
                match names.iter().find(|it| !known.contains_key(*it)) {
                    None => Ok(()),
                    Some(name) => {
                        let known = known.keys().cloned().collect();
                        Err(SettingError::NoBaseline { name: name.clone(), known })
                    }
                }
            }
            Setting::Fact { id, number } => {
                let known = self.fact_names();
                if !known.contains(id) {
                    let known = known.into_iter().collect();
                    return Err(SettingError::NoFact { id: id.clone(), known });
                }
                if number.as_ref().is_some_and(|it| it.to_string().len() > MAX_DIGITS) {
                    return Err(SettingError::TooLong(id.clone()));
                }
                if review.is_some() { Ok(()) } else { Err(SettingError::NoReview(id.clone())) }
            }
            Setting::Judgement { key: JudgementKey::LeftOut(id), value: Some(_) } => {
                self.node(id).map_or(Ok(()), |it| self.check_dispensable(it))
            }
            Setting::Judgement { .. } => Ok(()),
        }
    }

    /// Checks that `question` may be left out of a review, which it may if it can be “not
    /// applicable”.
    ///
    /// # Errors
    ///
    /// [`SettingError::Indispensable`] otherwise.
    pub fn check_dispensable(&self, question: &Node) -> Result<(), SettingError> {
        if self.scale_of(question).is_some_and(|it| it.na == Permission::Deny) {
            return Err(SettingError::Indispensable(self.short_title(question).to_owned()));
        }
        Ok(())
    }

    fn check_target(
        &self,
        id: &NodeId,
        target_level: Option<&TargetLevel>,
    ) -> Result<(), SettingError> {
        let node = self.node(id).ok_or_else(|| SettingError::NoNode(id.clone()))?;
        let Some(target_level) = target_level else { return Ok(()) };
        let available = self.available_targets(node);
        if available.iter().any(|it| it.as_target() == *target_level) {
            return Ok(());
        }
        if available.is_empty() {
            return Err(SettingError::NoLevels(id.clone()));
        }
        let (TargetLevel::Option(name) | TargetLevel::Rung(name)) = target_level;
        let known: Vec<String> = available.iter().map(|it| target_id(it).to_string()).collect();
        Err(SettingError::NoTargetLevel {
            node: id.clone(),
            target_level: name.clone(),
            known: known.join(", "),
        })
    }
}

fn target_id<'a>(target: &AvailableTarget<'a>) -> &'a Name {
    match target {
        AvailableTarget::Option(it) => &it.id,
        AvailableTarget::Rung(it) => &it.id,
    }
}
