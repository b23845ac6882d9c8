//! Matching questions of two versions of a framework, and migration of answers from one to the
//! other.
//!
//! A *crosswalk* is a list in a pack (`mappings`) whose rows relate its questions to those of
//! another framework or version. Only a crosswalk can tell that questions were split or merged.
//!
//! **Invariant:** no answer is lost. Each is either migrated or listed as skipped, with the reason.

mod question_pairs;
mod question_words;
pub mod rule_changes;
pub(crate) mod successor_nodes;

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
    sync::Arc,
};

use itertools::Itertools as _;
use muster_base::ids::{MemberId, NodeId, OptionId};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{Framework, Node},
    score::ScoringInputs,
};
use serde::Serialize;

pub use self::question_pairs::MatchedBy;
use self::question_pairs::QuestionPairs;

/// Change of questions between two versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum QuestionChange {
    /// Text and options are the same.
    Same,
    /// The text or the options changed.
    Reworded,
    /// One question became several.
    Split,
    /// Several questions became one.
    Merged,
    /// Several questions became several others.
    Regrouped,
    /// The question is new.
    New,
    /// The question was removed.
    Removed,
}

impl QuestionChange {
    /// All kinds of change in display order.
    pub const ALL: [Self; 7] = [
        Self::Same,
        Self::Reworded,
        Self::Split,
        Self::Merged,
        Self::Regrouped,
        Self::New,
        Self::Removed,
    ];
}

/// Corresponding questions of two versions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct QuestionMatch {
    pub change: QuestionChange,
    /// Reason for the match; `None` for a new or removed question.
    pub by: Option<MatchedBy>,
    /// Questions of the earlier version, in order.
    pub before: Vec<NodeId>,
    /// Questions of the later version, in order.
    pub after: Vec<NodeId>,
}

/// Matches the questions of two versions, in the order of `after`, removed ones last.
///
/// Questions are matched by id, reference number or words (see [`MatchedBy`]), and by the crosswalk
/// of `after` to the framework `before`. A crosswalk row between two questions that exist in both
/// versions refers to an older version and is ignored.
pub fn match_questions(before: &Framework, after: &Framework) -> Vec<QuestionMatch> {
    let links = VersionLinks::new(before, after);
    let old = question_positions(before);
    let new = question_positions(after);
    let in_order = |ids: BTreeSet<&NodeId>, positions: &BTreeMap<&NodeId, usize>| {
        ids.into_iter().sorted_by_key(|it| positions.get(it)).cloned().collect::<Vec<_>>()
    };
    let mut matched_old: BTreeSet<&NodeId> = BTreeSet::new();
    let mut matched_new: BTreeSet<&NodeId> = BTreeSet::new();
    let mut matches = Vec::new();
    for id in after.questions().into_iter().map(|it| &it.id) {
        if matched_new.contains(id) {
            continue;
        }
        let (old_ids, new_ids) = links.linked_questions(id);
        matched_old.extend(&old_ids);
        matched_new.extend(&new_ids);
        matches.push(links.build_match(in_order(old_ids, &old), in_order(new_ids, &new)));
    }
    let removed = before.questions().into_iter().filter(|it| !matched_old.contains(&it.id));
    matches.extend(removed.map(|it| links.build_match(vec![it.id.clone()], Vec::new())));
    matches
}

/// Returns the questions of `before` that correspond to exactly one question of `after`, each with
/// that one.
pub fn unique_successors(before: &Framework, after: &Framework) -> BTreeMap<NodeId, NodeId> {
    if before.hash() == after.hash() {
        return after.questions().into_iter().map(|it| (it.id.clone(), it.id.clone())).collect();
    }
    let pair = |it: QuestionMatch| match (it.before.as_slice(), it.after.as_slice()) {
        ([old], [new]) => Some((old.clone(), new.clone())),
        _ => None,
    };
    match_questions(before, after).into_iter().filter_map(pair).collect()
}

/// Returns whether `after` and `before` are versions of one framework. They are if their packs have
/// the same id, or if more than half of the questions of the smaller one are also in the other.
pub fn is_version_of(before: &Framework, after: &Framework) -> bool {
    let old = before.pack();
    let new = after.pack();
    if old.id == new.id && (old.version != new.version || before.hash() == after.hash()) {
        return true;
    }
    let shared = QuestionPairs::new(before, after).count_certain();
    if old.id == new.id {
        // Id and version are equal, but the content differs. That is usual for imported lists,
        // whose id is their file name. If they share no question, they are unrelated files with the
        // same name.
        return shared > 0;
    }
    2 * shared > before.questions().len().min(after.questions().len())
}

/// Returns the match of one question of `after`: the same as [`match_questions`], but without
/// matching all others.
pub fn find_match(before: &Framework, after: &Framework, question: &NodeId) -> QuestionMatch {
    let links = VersionLinks::new(before, after);
    let (old_ids, new_ids) = links.linked_questions(question);
    let in_order = |ids: &BTreeSet<&NodeId>, framework: &Framework| -> Vec<NodeId> {
        if ids.len() < 2 {
            return ids.iter().map(|it| (*it).clone()).collect();
        }
        let all = framework.questions().into_iter().map(|it| &it.id);
        all.filter(|it| ids.contains(it)).cloned().collect()
    };
    links.build_match(in_order(&old_ids, before), in_order(&new_ids, after))
}

fn question_positions(framework: &Framework) -> BTreeMap<&NodeId, usize> {
    framework.questions().into_iter().enumerate().map(|(position, it)| (&it.id, position)).collect()
}

/// Links between the questions of two versions.
struct VersionLinks<'a> {
    before: &'a Framework,
    after: &'a Framework,
    pairs: Rc<QuestionPairs>,
    /// Earlier questions that the crosswalk connects with each later one.
    earlier: BTreeMap<&'a NodeId, Vec<&'a NodeId>>,
    /// Later questions that the crosswalk connects with each earlier one.
    later: BTreeMap<&'a NodeId, Vec<&'a NodeId>>,
}

fn existing_question<'a>(framework: &'a Framework, id: &NodeId) -> Option<&'a NodeId> {
    framework.node(id).filter(|it| it.is_question()).map(|it| &it.id)
}

impl<'a> VersionLinks<'a> {
    fn new(before: &'a Framework, after: &'a Framework) -> Self {
        let pairs = QuestionPairs::new(before, after);
        let mut links =
            Self { before, after, pairs, earlier: BTreeMap::new(), later: BTreeMap::new() };
        for row in after.pack().mappings.iter().filter(|it| it.framework == before.pack().id) {
            let other = row.other.parse::<NodeId>().ok();
            let other = other.and_then(|it| existing_question(before, &it));
            let Some((new, old)) = existing_question(after, &row.node).zip(other) else { continue };
            if existing_question(before, new).is_none() || existing_question(after, old).is_none() {
                links.earlier.entry(new).or_default().push(old);
                links.later.entry(old).or_default().push(new);
            }
        }
        links
    }

    /// Returns all questions that are connected with the later question `id`, directly or through
    /// others. The first set holds those of the earlier version, the second those of the later one,
    /// including `id`.
    fn linked_questions(&self, id: &NodeId) -> (BTreeSet<&'a NodeId>, BTreeSet<&'a NodeId>) {
        let mut old_ids = BTreeSet::new();
        let mut new_ids = BTreeSet::new();
        let mut to_visit: Vec<&NodeId> = existing_question(self.after, id).into_iter().collect();
        new_ids.extend(&to_visit);
        while let Some(new) = to_visit.pop() {
            let by_crosswalk = self.earlier.get(new).into_iter().flatten().copied();
            let partner = self
                .pairs
                .earlier_question(new)
                .and_then(|(old, _)| existing_question(self.before, old));
            for old in partner.into_iter().chain(by_crosswalk) {
                if !old_ids.insert(old) {
                    continue;
                }
                let by_crosswalk = self.later.get(old).into_iter().flatten().copied();
                let partner =
                    self.pairs.later_question(old).and_then(|it| existing_question(self.after, it));
                let connected = partner.into_iter().chain(by_crosswalk);
                to_visit.extend(connected.filter(|it| new_ids.insert(*it)));
            }
        }
        (old_ids, new_ids)
    }

    /// Creates the match of connected questions.
    fn build_match(&self, before: Vec<NodeId>, after: Vec<NodeId>) -> QuestionMatch {
        let change = match (before.as_slice(), after.as_slice()) {
            ([], _) => QuestionChange::New,
            (_, []) => QuestionChange::Removed,
            ([old], [new]) if self.is_unchanged(old, new) => QuestionChange::Same,
            ([_], [_]) => QuestionChange::Reworded,
            ([_], _) => QuestionChange::Split,
            (_, [_]) => QuestionChange::Merged,
            (_, _) => QuestionChange::Regrouped,
        };
        let by = match (before.as_slice(), after.as_slice()) {
            ([], _) | (_, []) => None,
            ([old], [new]) => {
                let pair = self.pairs.earlier_question(new).filter(|(it, _)| *it == old);
                Some(pair.map_or(MatchedBy::Crosswalk, |(_, by)| by))
            }
            (_, _) => Some(MatchedBy::Crosswalk),
        };
        QuestionMatch { change, by, before, after }
    }

    /// Returns whether a question has the same text and options in both versions.
    fn is_unchanged(&self, old: &NodeId, new: &NodeId) -> bool {
        let nodes = self.before.node(old).zip(self.after.node(new));
        let Some((old_node, new_node)) = nodes else { return false };
        let options = |framework: &Framework, node: &Node| {
            let scale = framework.scale_of(node)?;
            let options = scale.options.iter().map(|it| (it.id.clone(), it.value.clone(), it.met));
            Some(options.collect::<Vec<_>>())
        };
        old_node.text == new_node.text
            && old_node.anchors == new_node.anchors
            && old_node.answer == new_node.answer
            && options(self.before, old_node) == options(self.after, new_node)
    }
}

/// Answers migrated to another version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerMigration {
    /// Inputs for the later version.
    pub inputs: ScoringInputs,
    /// Migrated answers of each match.
    pub rows: Vec<MigrationRow>,
    /// Answers that couldn't be migrated.
    pub skipped_answers: Vec<SkippedAnswer>,
}

impl AnswerMigration {
    /// Returns the rows with this kind of change.
    pub fn rows_with(&self, change: QuestionChange) -> impl Iterator<Item = &MigrationRow> {
        self.rows.iter().filter(move |it| it.found.change == change)
    }
}

/// Migration of the answers to some questions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MigrationRow {
    /// The corresponding questions of both versions.
    pub found: QuestionMatch,
    /// Number of answers in the earlier version.
    pub answers: usize,
    /// Number of answers that were migrated.
    pub taken_over: usize,
}

/// An answer that couldn't be migrated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SkippedAnswer {
    /// Question of the earlier version.
    pub question: NodeId,
    /// Respondent; `None` for an agreed answer.
    pub member: Option<MemberId>,
    /// The answer as it was given in the earlier version.
    pub answer: Answer,
    pub why: SkipReason,
}

/// Reason why an answer couldn't be migrated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SkipReason {
    /// The earlier version doesn't have the question.
    UnknownQuestion,
    /// There is no answer.
    NoAnswer,
    /// The question was removed.
    QuestionRemoved,
    /// Several questions became one, and their answers differ.
    DifferentAnswers,
    /// The new question has no such option.
    NoOption,
}

/// Migrates answers from one version to another. It returns a preview and changes nothing.
///
/// An answer to a split question is used for each new question. Answers to merged questions are
/// migrated if the respondent gave the same answer to all of them.
pub fn migrate_answers(
    before: &Framework,
    after: &Framework,
    inputs: &ScoringInputs,
) -> AnswerMigration {
    let answers = BTreeMap::new();
    let agreed = BTreeMap::new();
    let assigned = Arc::default();
    let mut next = ScoringInputs { answers, agreed, assigned, ..inputs.clone() };
    next.checks.clear();
    next.signed_ratings.clear();
    next.kept_ratings.clear();
    next.conflicts.clear();
    next.targets.clear();
    let mut migrator = AnswerMigrator { after, next, skipped_answers: Vec::new() };
    let mut rows = Vec::new();
    let mut matched: BTreeSet<NodeId> = BTreeSet::new();
    for found in match_questions(before, after) {
        matched.extend(found.before.iter().cloned());
        rows.push(migrator.migrate_group(inputs, found));
    }
    // Answers to questions that the earlier version doesn't have are listed as skipped too.
    for (question, answers) in inputs.answers.iter().filter(|(it, _)| !matched.contains(*it)) {
        for (member, answer) in answers.iter() {
            let answer = Answer::clone(answer);
            migrator.skip_answer(question, Some(*member), answer, SkipReason::UnknownQuestion);
        }
    }
    for (question, value) in inputs.agreed.iter().filter(|(it, _)| !matched.contains(*it)) {
        let answer = Answer::new(value.clone());
        migrator.skip_answer(question, None, answer, SkipReason::UnknownQuestion);
    }
    AnswerMigration { inputs: migrator.next, rows, skipped_answers: migrator.skipped_answers }
}

/// Returns the answer of one respondent for the later questions of a match. `answers` are their
/// answers to the earlier questions.
///
/// # Errors
///
/// Returns the reason why they can't be migrated.
pub fn carry_answer<'t>(
    after: &Framework,
    found: &QuestionMatch,
    answers: &'t [(&NodeId, Answer)],
) -> Result<&'t Answer, SkipReason> {
    let are_merged = found.before.len() > 1;
    let Some((_, first)) = answers.first() else { return Err(SkipReason::NoAnswer) };
    let is_unanimous = answers.len() == found.before.len()
        && answers.iter().all(|(_, it)| it.value == first.value);
    let fits = |answer: &Answer| {
        found.after.iter().all(|question| after.check_answer(question, answer).is_ok())
    };
    if found.after.is_empty() {
        Err(SkipReason::QuestionRemoved)
    } else if are_merged && !is_unanimous {
        Err(SkipReason::DifferentAnswers)
    } else if !answers.iter().all(|(_, it)| fits(it)) {
        Err(SkipReason::NoOption)
    } else {
        Ok(first)
    }
}

struct AnswerMigrator<'a> {
    after: &'a Framework,
    /// Inputs for the later version.
    next: ScoringInputs,
    skipped_answers: Vec<SkippedAnswer>,
}

impl AnswerMigrator<'_> {
    fn skip_answer(
        &mut self,
        question: &NodeId,
        member: Option<MemberId>,
        answer: Answer,
        why: SkipReason,
    ) {
        self.skipped_answers.push(SkippedAnswer {
            question: question.clone(),
            member,
            answer,
            why,
        });
    }

    /// Migrates the answers to the questions of one match.
    fn migrate_group(&mut self, inputs: &ScoringInputs, found: QuestionMatch) -> MigrationRow {
        // Answers by respondent. `None` stands for agreed answers.
        let mut answers_by_member: BTreeMap<Option<MemberId>, Vec<(&NodeId, Answer)>> =
            BTreeMap::new();
        for question in &found.before {
            for (member, answer) in inputs.answers_to(question).into_iter().flatten() {
                answers_by_member
                    .entry(Some(*member))
                    .or_default()
                    .push((question, Answer::clone(answer)));
            }
            if let Some(agreed) = inputs.agreed.get(question) {
                answers_by_member
                    .entry(None)
                    .or_default()
                    .push((question, Answer::new(agreed.clone())));
            }
        }
        let mut answers = 0;
        let mut taken_over = 0;
        for (member, values) in answers_by_member {
            answers += values.len();
            match carry_answer(self.after, &found, &values) {
                Ok(answer) => {
                    taken_over += values.len();
                    self.add_answers(&found.after, member, answer);
                }
                Err(why) => {
                    for (question, answer) in &values {
                        self.skip_answer(question, member, answer.clone(), why);
                    }
                }
            }
        }
        self.migrate_question_data(inputs, &found);
        MigrationRow { found, answers, taken_over }
    }

    fn add_answers(&mut self, after: &[NodeId], member: Option<MemberId>, answer: &Answer) {
        for question in after.iter().cloned() {
            match member {
                Some(member) => {
                    self.next.answers_mut(question).insert(member, answer.clone().into());
                }
                None => {
                    self.next.agreed.insert(question, answer.value.clone());
                }
            }
        }
    }

    /// Migrates assignments, targets and conflicts of the questions of one match.
    fn migrate_question_data(&mut self, inputs: &ScoringInputs, found: &QuestionMatch) {
        let contains_any = |set: &BTreeSet<NodeId>| found.before.iter().any(|it| set.contains(it));
        let targets: BTreeSet<&OptionId> =
            found.before.iter().filter_map(|it| inputs.targets.get(it)).collect();
        // Different targets of merged questions can't be combined.
        let common_target = if targets.len() == 1 { targets.first().copied() } else { None };
        for question in &found.after {
            if contains_any(&inputs.conflicts) {
                self.next.conflicts.insert(question.clone());
            }
            if contains_any(&inputs.assigned) {
                Arc::make_mut(&mut self.next.assigned).insert(question.clone());
            }
            if let Some(target) = common_target {
                let answer = Answer::new(AnswerValue::Option(target.clone()));
                if self.after.check_answer(question, &answer).is_ok() {
                    self.next.targets.insert(question.clone(), target.clone());
                }
            }
        }
    }
}

/// Prefix of the id that the import of a list gives to a question without one. A hash of its text
/// and headings follows.
pub const GENERATED_ID_PREFIX: &str = "q-";

#[cfg(test)]
mod tests;
