//! Content that an assessment keeps when it moves to another version of its framework: targets,
//! baselines, the plan with its findings and checks, and the last ratings.
//!
//! Facts (figures entered for a review, such as the number of incidents) aren't kept: they belong
//! to that review.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{ActionId, AssessmentId, MemberId, NodeId, ReviewId};
use muster_scoring::{
    answer::{
        Answer, AnswerValue,
        judgement::JudgementKey,
        setting::{ReviewSettings, Setting, SettingKey},
    },
    framework::{Framework, Node},
};

use crate::{
    content::{
        action::{
            Action, ActionEntry, ActionField, ActionOrigin, ActionPlan, FollowUpEntry, FollowUpKey,
        },
        check::{CheckPlace, LoggedCheck},
        finding::FindingRecord,
        last_ratings::{LastRating, LastRatings},
    },
    editions::successor_nodes::SuccessorNodes,
    snapshot::{Review, Workspace, succession::MigratedAssignments},
};

/// Content that is written into the migrated assessment.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CarryOver {
    /// Targets and baselines that fit the new version.
    pub settings: Vec<Setting>,
    /// Fields of all actions.
    pub entries: Vec<(ActionId, ActionEntry)>,
    /// Completions of routines, the interval of reviews, and the first dates and costs of actions.
    pub follow_ups: Vec<FollowUpEntry>,
    /// Number of open actions.
    pub actions: usize,
    /// Settings that are dropped because the new version has no such node or level.
    pub dropped_settings: Vec<Setting>,
    /// Actions that lose the node they belong to because the new version has no successor for it.
    pub actions_without_node: Vec<ActionId>,
}

/// Returns the content that an assessment keeps when its framework changes from `before` to
/// `after`.
pub fn carry_over(
    before: &Framework,
    after: &Framework,
    settings: &ReviewSettings,
    plan: Option<&ActionPlan>,
) -> CarryOver {
    let successors = SuccessorNodes::new(before, after);
    let mut carry_over = CarryOver::default();
    for setting in current_settings(settings) {
        let updated = match &setting {
            Setting::Target { node, target_level } => {
                let successor = successors.successor_of_node(node);
                successor.map(|node| Setting::Target { node, target_level: target_level.clone() })
            }
            Setting::Judgement { key, value } => {
                let moved = |node, key: fn(_) -> _| successors.successor_of_node(node).map(key);
                #[expect(clippy::wildcard_enum_match_arm, reason = "most keys stay as they are")]
                let key = match key {
                    JudgementKey::LeftOut(node) => moved(node, JudgementKey::LeftOut),
                    JudgementKey::Justification(node) => moved(node, JudgementKey::Justification),
                    JudgementKey::Exclusion(node) => moved(node, JudgementKey::Exclusion),
                    _ => Some(key.clone()),
                };
                key.map(|key| Setting::Judgement { key, value: value.clone() })
            }
            Setting::Baselines(_) => Some(setting.clone()),
            Setting::Fact { .. } => continue,
        };
        match updated.filter(|it| after.check_setting(it, None).is_ok()) {
            Some(it) => carry_over.settings.push(it),
            None => carry_over.dropped_settings.push(setting),
        }
    }
    let actions = plan.into_iter().flat_map(|it| it.actions.values());
    for action in actions {
        carry_over.actions += usize::from(!action.is_closed());
        let (entries, lost_node) = migrate_action(action, after, &successors);
        if lost_node && !action.is_closed() {
            carry_over.actions_without_node.push(action.id);
        }
        carry_over.entries.extend(entries.into_iter().map(|it| (action.id, it)));
    }
    let follow_ups = plan.into_iter().flat_map(|it| it.follow_ups.clone());
    let kept = follow_ups
        .filter(|(key, _)| matches!(*key, FollowUpKey::Completion(..) | FollowUpKey::Interval));
    carry_over.follow_ups = kept.map(|(key, value)| (key, Some(value))).collect();
    carry_over.follow_ups.extend(plan.into_iter().flat_map(ActionPlan::estimate_entries));
    carry_over
}

/// Returns the targets and baselines in effect.
fn current_settings(settings: &ReviewSettings) -> Vec<Setting> {
    let targets = settings.targets().into_iter();
    let targets = targets
        .map(|(node, target_level)| Setting::Target { node, target_level: Some(target_level) });
    let baselines = settings.baselines();
    let baselines = (!baselines.is_empty()).then_some(Setting::Baselines(baselines));
    let inherited = settings.judgement.keys().filter(|it| it.is_inherited());
    let judgement =
        inherited.filter_map(|it| settings.current_setting(&SettingKey::Judgement(it.clone())));
    targets.chain(baselines).chain(judgement).collect()
}

/// Returns the fields of `action` for the new version, and whether it lost a node because that has
/// no successor.
fn migrate_action(
    action: &Action,
    after: &Framework,
    successors: &SuccessorNodes<'_>,
) -> (Vec<ActionEntry>, bool) {
    let mut lost_node = false;
    let mut successor = |id: &NodeId| {
        let successor = successors.successor_of_node(id);
        lost_node |= successor.is_none();
        successor
    };
    let mut entries = Vec::new();
    for field in ActionField::ALL {
        let mut entry = action.current_entry(field);
        if let ActionEntry::Node(Some(id)) = &entry {
            entry = ActionEntry::Node(successor(id));
        } else if let ActionEntry::Origin(Some(origin)) = &entry {
            entry = ActionEntry::Origin(match origin {
                ActionOrigin::Gap(id) => successor(id).map(ActionOrigin::Gap),
                ActionOrigin::Disagreement(id) => successor(id).map(ActionOrigin::Disagreement),
                ActionOrigin::Finding(_) => Some(origin.clone()),
            });
        } else if let ActionEntry::Routine(Some(routine)) = &mut entry
            && routine.figure.is_none()
        {
            // The new version may name a figure for the same activity.
            let mut offers = after.pack().cadence.iter();
            let offer = offers.find(|it| it.text.values().any(|text| *text == action.title));
            routine.figure = offer.and_then(|it| it.figure.clone());
        }
        if has_content(&entry) {
            entries.push(entry);
        }
    }
    (entries, lost_node)
}

fn has_content(entry: &ActionEntry) -> bool {
    match entry {
        ActionEntry::Title(text) | ActionEntry::Description(text) => !text.is_empty(),
        ActionEntry::Origin(it) => it.is_some(),
        ActionEntry::Review(it) => it.is_some(),
        ActionEntry::Node(it) => it.is_some(),
        ActionEntry::Owner(it) => it.is_some(),
        ActionEntry::Due(it) | ActionEntry::Asked(it) | ActionEntry::Heard(it) => it.is_some(),
        ActionEntry::Cost(it) => it.is_some(),
        ActionEntry::Routine(it) => it.is_some(),
        ActionEntry::Finding(it) => it.is_some(),
        ActionEntry::Status(_) => true,
        ActionEntry::Removed => false,
    }
}

impl Workspace {
    /// Returns the findings and checks of the series of `review`, for a plan with the framework
    /// `to`.
    pub fn migrate_findings(&self, review: &Review, to: &Framework) -> Vec<FollowUpEntry> {
        let list = self.findings(review);
        let Ok(from) = self.planning_framework(list.assessment) else { return Vec::new() };
        let successors = crate::editions::unique_successors(from, to);
        let mut entries = Vec::new();
        for (id, mut record) in list.records_to_copy() {
            // A finding outlives its question, and then needs words of its own.
            if let Some(lost) = record.questions.first().and_then(|it| from.node(it))
                && !successors.contains_key(&lost.id)
            {
                keep_wording(&mut record, from, lost);
            }
            record.questions =
                record.questions.iter().filter_map(|it| successors.get(it).cloned()).collect();
            entries.push(record.into_follow_up(id));
        }
        entries
            .extend(list.checks.all().map(|it| migrate_check(it, &successors, to, list.newest.id)));
        entries
    }

    /// Returns the checks that a facilitator recorded without knowing of a new edition, each with the
    /// assessment of that edition, which lacks them.
    pub fn stranded_checks(&self) -> Vec<(AssessmentId, FollowUpEntry)> {
        let mut found = Vec::new();
        for (id, plan) in self.plans.iter().filter(|(_, it)| !it.checks.records.is_empty()) {
            let Some(old) = self.assessments.get(id) else { continue };
            let new = self.latest_in_series(old);
            // Its review was written after its copies, so those have arrived too.
            let last = self.last_review(new).filter(|it| it.assessment == new.id && new.id != *id);
            let frameworks = [old, new].map(|it| self.frameworks.get(&it.framework));
            let (Some(last), [Some(from), Some(to)]) = (last, frameworks) else { continue };
            let is_copied =
                |id| self.plans.get(&new.id).is_some_and(|it| it.checks.records.contains_key(id));
            let missing: Vec<_> = plan.checks.records.keys().filter(|it| !is_copied(it)).collect();
            if missing.is_empty() {
                continue;
            }
            let successors = crate::editions::unique_successors(from, to);
            let log = self.check_log(*id);
            let checks = missing.into_iter().filter_map(|it| log.get(*it));
            found.extend(checks.map(|it| (new.id, migrate_check(it, &successors, to, last.id))));
        }
        found
    }

    /// Returns the last ratings of `earlier`, as far as they fit the framework `to`.
    pub fn migrate_ratings(&self, earlier: &Review, to: &Framework) -> Option<LastRatings> {
        let from = self.framework_of(earlier)?;
        let successors = crate::editions::unique_successors(from, to);
        let migrate = |(question, mut rating): (NodeId, LastRating)| {
            let successor = successors.get(&question)?;
            let fits = |value: &AnswerValue| {
                to.check_answer(successor, &Answer::new(value.clone())).is_ok()
            };
            rating.agreed.take_if(|it| !it.agreement.value.as_ref().is_some_and(fits));
            Some((successor.clone(), rating))
        };
        Some(earlier.last_ratings(from).into_iter().filter_map(migrate).collect())
    }

    /// Returns the assignments for the review after `last`, which uses the framework `to`.
    ///
    /// They are those of `last`, except for removed questions and for members who may no longer
    /// answer.
    pub fn next_assignments(&self, last: &Review, to: &Framework) -> BTreeSet<(MemberId, NodeId)> {
        let Some(from) = self.framework_of(last) else { return BTreeSet::new() };
        let mut assigned = migrate_assignments(from, to, &last.assignments).assigned;
        assigned.retain(|(member, _)| self.may_be_assigned(*member).is_ok());
        assigned
    }
}

/// Returns the entry that stores `check` for the framework `to`, which follows the review `last`.
fn migrate_check(
    check: &LoggedCheck,
    successors: &BTreeMap<NodeId, NodeId>,
    to: &Framework,
    last: ReviewId,
) -> FollowUpEntry {
    let mut record = check.record.clone();
    match successors.get(&record.question) {
        Some(successor) => record.question = successor.clone(),
        // Its id now stands for a question that it didn't examine.
        None if to.node(&record.question).is_some() => {
            record.withdrawn.get_or_insert(CheckPlace::after(last));
        }
        None => {}
    }
    record.into_follow_up(check.id)
}

/// Fills the empty texts of `record` with those of its check and its `question`.
fn keep_wording(record: &mut FindingRecord, framework: &Framework, question: &Node) {
    let [sentence, advice] = [&question.anchors, &question.recommendation]
        .map(|texts| Some(framework.localized(texts.get(record.level.as_ref()?)?)));
    let seen = record.opened.check.as_ref().map(|it| it.seen.as_str());
    for (text, wording) in [
        (&mut record.title, Some(framework.short_title(question))),
        (&mut record.observation, seen.or(sentence)),
        (&mut record.advice, advice),
    ] {
        if text.is_empty() {
            text.push_str(wording.unwrap_or_default());
        }
    }
}

/// Migrates assignments to another version. A removed group is replaced by the successors of its
/// questions.
pub fn migrate_assignments(
    before: &Framework,
    after: &Framework,
    assigned: &BTreeMap<MemberId, BTreeSet<NodeId>>,
) -> MigratedAssignments {
    let successors = SuccessorNodes::new(before, after);
    let mut migrated = MigratedAssignments::default();
    let assignments =
        assigned.iter().flat_map(|(member, nodes)| nodes.iter().map(|node| (*member, node)));
    for (member, node) in assignments {
        let group =
            if successors.is_question(node) { None } else { successors.successor_of_group(node) };
        if let Some(group) = group {
            migrated.assigned.insert((member, group.clone()));
            continue;
        }
        let questions = successors.questions_below(node).into_iter();
        let mut successor_questions =
            questions.filter_map(|it| successors.later_questions.get(it)).flatten().peekable();
        if successor_questions.peek().is_none() {
            migrated.gone.push((member, node.clone()));
        }
        migrated.assigned.extend(successor_questions.map(|it| (member, it.clone())));
    }
    migrated
}
