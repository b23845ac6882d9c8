//! Recording, correcting and withdrawing checks.

use std::collections::BTreeSet;

use muster_base::{
    ids::{CheckId, FileId, MemberId, Name, NodeId, OptionId, ReviewId},
    time::Date,
};
use muster_scoring::{
    answer::{
        Answer, AnswerBasis, AnswerValue,
        evidence::Evidence,
        judgement::{Check, CheckMethod},
    },
    framework::Framework,
};
use serde::{Deserialize, Serialize};

use super::MAX_JUDGEMENT_TEXT;
use crate::{
    content::{
        check::{CheckFile, CheckLog, CheckRecord, LoggedCheck},
        edit::Edit,
    },
    findings::prepare_follow_up,
    intent::{Changeset, Intent, IntentContext, check_answer},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::findings::{FindingList, ListedFinding},
};

/// The relation of a check to the others of its question. Only the user knows it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckRelation {
    /// The user hasn't said. That is enough while no other check stands.
    #[default]
    Unstated,
    /// It examines something else, so the others still stand.
    Further,
    /// It examines the same thing as these.
    Retest(BTreeSet<CheckId>),
    /// It is this check, with other content.
    Correction(CheckId),
}

/// Records what the user has tested or seen. The same author, day and words correct a check.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`]
/// - [`Refusal::Answer`] if the level, date or evidence would be invalid in an answer
/// - [`Refusal::IncompleteCheck`] if `seen` is blank or the option isn't a level, and
///   [`Refusal::TooLong`] for `seen`
/// - [`Refusal::RetestUnstated`] or [`Refusal::NoCheck`] for the relation
/// - [`Refusal::CheckSuperseded`] if it is older than a check that it retests
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordCheck {
    /// The review in which it counts. If that is finished, it counts in the next one that isn't.
    pub review: ReviewId,
    /// A question with levels.
    pub question: NodeId,
    pub level: OptionId,
    pub method: CheckMethod,
    /// Description of the test or document and its outcome; not blank.
    pub seen: String,
    /// Day of the examination; not in the future.
    pub date: Date,
    pub relation: CheckRelation,
    /// The files to add.
    pub files: Vec<CheckFile>,
    /// The evidence that a correction takes out.
    pub removed: Vec<Evidence>,
}

impl RecordCheck {
    /// Returns the intent for a test without files, and without a relation.
    pub fn new(
        review: ReviewId,
        question: NodeId,
        level: OptionId,
        seen: String,
        date: Date,
    ) -> Self {
        Self {
            review,
            question,
            level,
            method: CheckMethod::Tested,
            seen,
            date,
            relation: CheckRelation::Unstated,
            files: Vec::new(),
            removed: Vec::new(),
        }
    }

    /// Returns a correction of `logged` that changes nothing yet.
    pub fn correction(review: ReviewId, logged: &LoggedCheck) -> Self {
        let Check { level, method, seen, date, .. } = logged.check.clone();
        Self {
            method,
            relation: CheckRelation::Correction(logged.id),
            ..Self::new(review, logged.question.clone(), level, seen, date)
        }
    }

    /// Returns whether `me` has to say if it is a retest: it is new, and another check stands.
    pub fn needs_relation(&self, log: &CheckLog, me: Option<MemberId>) -> bool {
        me.is_some_and(|me| self.corrected(log, me) == Ok(None))
            && log.standing(&self.question).next().is_some()
    }

    /// Returns the stored check that this one corrects, if any.
    fn corrected<'a>(
        &self,
        log: &'a CheckLog,
        me: MemberId,
    ) -> Result<Option<&'a LoggedCheck>, Refusal> {
        let mut stored = log.of_question(&self.question).iter().filter(|it| !it.is_withdrawn());
        if let CheckRelation::Correction(id) = self.relation {
            return stored.find(|it| it.id == id).map(Some).ok_or(Refusal::NoCheck);
        }
        Ok(stored.rfind(|it| {
            it.check.by == me && it.check.date == self.date && it.check.seen == self.seen.trim()
        }))
    }

    /// Returns its content, with the `evidence` that is stored already.
    fn checked_content(
        &self,
        context: &IntentContext<'_>,
        framework: &Framework,
        by: MemberId,
        mut evidence: Vec<Evidence>,
    ) -> Result<Check, Refusal> {
        let Self { question, level, method, date, .. } = self;
        evidence.retain(|it| !self.removed.contains(it));
        // Level, date and evidence follow the rules for an answer. Ids and keys have fixed lengths.
        let files =
            self.files.iter().map(|it| it.to_evidence(FileId::from_bytes([0; 32]), [0; 32]));
        let answer = Answer {
            basis: AnswerBasis::Tested(*date),
            evidence: evidence.iter().cloned().chain(files).collect(),
            ..Answer::new(AnswerValue::Option(level.clone()))
        };
        check_answer(framework, question, &answer, context.today)?;
        let scale = framework.node(question).and_then(|it| framework.scale_of(it));
        let seen = self.seen.trim().to_owned();
        if seen.is_empty() || scale.and_then(|it| it.level_number(level)).is_none() {
            return Err(Refusal::IncompleteCheck);
        }
        LimitedText::Finding.check_length(&seen, MAX_JUDGEMENT_TEXT)?;
        Ok(Check { level: level.clone(), method: *method, seen, date: *date, by, evidence })
    }

    /// Prepares the check. With a `finding`, it belongs to that one.
    pub(crate) fn prepare_for(
        &self,
        context: &IntentContext<'_>,
        finding: Option<&Name>,
    ) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Judge)?;
        let me = workspace.me.ok_or(Refusal::NotAdmitted)?;
        let review = workspace.review(self.review)?;
        let (assessment, place) = workspace.place_for_check(review);
        let framework = workspace.planning_framework(assessment)?;
        let log = workspace.check_log(assessment);
        let others = log.of_question(&self.question);
        let list = workspace.findings(review);

        let corrected = self.corrected(&log, me)?;
        let (id, mut record) = if let Some(stored) = corrected {
            let Check { by, evidence, .. } = stored.check.clone();
            let check = self.checked_content(context, framework, by, evidence)?;
            let mut record = CheckRecord { check, ..stored.record.clone() };
            if by != me && (record != stored.record || !self.files.is_empty()) {
                record.corrected_by = Some(me);
            }
            (stored.id, record)
        } else {
            let check = self.checked_content(context, framework, me, Vec::new())?;
            if self.relation == CheckRelation::Unstated && self.needs_relation(&log, Some(me)) {
                return Err(Refusal::RetestUnstated);
            }
            let position = others.iter().map(|it| it.position).max().unwrap_or(0).saturating_add(1);
            let id = log.free_id(&self.question, &check);
            (id, CheckRecord::new(self.question.clone(), check, place, position))
        };
        if let CheckRelation::Retest(retested) = &self.relation {
            // A check can't retest itself, or one that follows it.
            let is_earlier =
                |it: &&LoggedCheck| it.id != id && log.retested_by(it).all(|it| it.id != id);
            for wanted in retested {
                let found = others.iter().find(|it| it.id == *wanted && !it.is_withdrawn());
                record.retests.extend(
                    Some(found.ok_or(Refusal::NoCheck)?).filter(is_earlier).map(|it| it.id),
                );
            }
        }
        if others.iter().any(|it| record.retests.contains(&it.id) && it.check.date > self.date) {
            return Err(Refusal::CheckSuperseded);
        }
        let is_unchanged = corrected.is_some_and(|it| it.record == record) && finding.is_none();
        if is_unchanged && self.files.is_empty() {
            return Ok(Changeset::default());
        }

        let owner = finding_for(&list, id, &record);
        // A proposal follows its checks. One that is retested is taken, so that it doesn't vanish.
        let taken = owner.filter(|it| {
            it.is_proposed
                && it.change.is_none()
                && corrected.is_none()
                && it.checks.iter().any(|own| record.retests.contains(&own.id))
        });
        let stored = owner.filter(|it| !it.is_proposed || it.change.is_some()).or(taken);
        record.finding = finding.or(stored.map(|it| &it.id)).cloned().or(record.finding);
        let mut edits =
            vec![Edit::FollowUp { assessment, entries: vec![record.into_follow_up(id)] }];
        if let Some(proposal) = taken.filter(|_| finding.is_none()) {
            let entries = proposal.entries_to_keep(&list.occasion(Some(me), context.today));
            edits.push(Edit::FollowUp {
                assessment: list.assessment,
                entries: Vec::from_iter(entries),
            });
        }
        Ok(Changeset::new(context, edits).with_files(id, &self.files))
    }
}

/// Returns the finding of the check `id`: its present one, that of a check that it retests, or for a
/// new check one that waits for it.
fn finding_for<'a>(
    list: &'a FindingList<'_>,
    id: CheckId,
    record: &CheckRecord,
) -> Option<&'a ListedFinding> {
    let known = [id].iter().chain(&record.retests).find_map(|it| list.finding_of_check(*it));
    known.or_else(|| {
        list.finding_to_join(&record.question).filter(|_| list.checks.get(id).is_none())
    })
}

impl Intent for RecordCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        self.prepare_for(context, None)
    }
}

/// Withdraws a check. It stays in the record, and the checks that it retested stand again.
///
/// # Errors
///
/// The refusals of [`Permission::Judge`], and [`Refusal::NoCheck`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WithdrawCheck {
    /// See [`RecordCheck::review`].
    pub review: ReviewId,
    pub id: CheckId,
}

impl Intent for WithdrawCheck {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Judge)?;
        let (assessment, place) = workspace.place_for_check(workspace.review(self.review)?);
        let log = workspace.check_log(assessment);
        let stored = log.get(self.id).filter(|it| !it.is_withdrawn()).ok_or(Refusal::NoCheck)?;
        let record = CheckRecord { withdrawn: Some(place), ..stored.record.clone() };
        let (key, value) = record.into_follow_up(self.id);
        Ok(prepare_follow_up(context, assessment, key, value))
    }
}
