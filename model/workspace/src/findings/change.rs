//! Adding, rewording and deleting findings, which is possible on any day.

use muster_base::ids::{AssessmentId, Name, ReviewId};
use muster_scoring::framework::Framework;

use super::judge::{MAX_JUDGEMENT_TEXT, one_line};
use crate::{
    content::{
        action::{FollowUpKey, FollowUpValue, PlanError},
        edit::Edit,
        finding::{FindingEntry, FindingRecord, Occasion, StateChange},
    },
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    snapshot::findings::FindingList,
};

/// Sets fields of a finding. That takes it if it was a proposal.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`]
/// - [`Refusal::TooLong`] for a text, and [`Refusal::Plan`] for an unknown question
/// - [`Refusal::FindingWithoutTitle`] if the finding would say nothing
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeFinding {
    /// Any review of the series.
    pub review: ReviewId,
    /// An id that isn't in the list adds a finding, in place of Muster's proposal for the same
    /// question, unless that has a check.
    pub id: Name,
    /// Texts, questions and severity. An empty text brings the framework's wording back.
    pub entries: Vec<FindingEntry>,
}

impl Intent for ChangeFinding {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Judge)?;
        let list = workspace.findings(workspace.review(self.review)?);
        let framework = workspace.planning_framework(list.assessment)?;
        let now = list.occasion(workspace.me, context.today);
        let listed = list.get(&self.id);
        let mut record =
            listed.map_or_else(|| self.new_record(&list, &now), |it| it.current.clone());
        let mut entries = Vec::new();
        for entry in &self.entries {
            let entry = checked_entry(framework, entry.clone())?;
            let before = record.clone();
            record.apply_entry(entry.clone());
            let (key, value) = entry.into_follow_up(&self.id);
            if record != before || list.plan.conflicts.contains_key(&key) {
                entries.push((key, value));
            }
        }
        // Unless its question fell short, the framework's wording would describe a strength.
        let is_described =
            record.level.is_some() || !record.observation.is_empty() || listed.is_some();
        if record.title.is_empty() && (record.questions.is_empty() || !is_described) {
            return Err(Refusal::FindingWithoutTitle);
        }
        match listed {
            Some(finding) if entries.is_empty() && !finding.is_proposed => {
                return Ok(Changeset::default());
            }
            Some(finding) => entries.extend(finding.entries_to_keep(&now)),
            None => entries = vec![record.into_follow_up(&self.id)],
        }
        Ok(Changeset::new(context, vec![Edit::FollowUp { assessment: list.assessment, entries }]))
    }
}

impl ChangeFinding {
    fn new_record(&self, list: &FindingList<'_>, now: &Occasion) -> FindingRecord {
        let questions = self.entries.iter().find_map(|entry| {
            if let FindingEntry::Questions(ids) = entry { Some(ids.clone()) } else { None }
        });
        let mut record = list.new_record(questions.unwrap_or_default(), now.clone());
        let mut proposals = list.findings.iter().filter(|it| it.is_mere_proposal());
        if let Some(replaced) =
            proposals.find(|it| it.questions.first() == record.questions.first())
        {
            record.number = replaced.number;
        }
        record
    }
}

/// Returns `entry` as it is stored.
fn checked_entry(framework: &Framework, mut entry: FindingEntry) -> Result<FindingEntry, Refusal> {
    match &mut entry {
        FindingEntry::Title(text) => *text = one_line(text)?,
        FindingEntry::Observation(text)
        | FindingEntry::Consequence(text)
        | FindingEntry::Advice(text)
        | FindingEntry::Response(text) => {
            *text = text.trim().to_owned();
            LimitedText::Finding.check_length(text, MAX_JUDGEMENT_TEXT)?;
        }
        FindingEntry::Questions(ids) => {
            if let Some(unknown) = ids.iter().find(|it| framework.node(it).is_none()) {
                return Err(PlanError::NoPlace(unknown.clone()).into());
            }
        }
        FindingEntry::Record(_)
        | FindingEntry::Severity(_)
        | FindingEntry::AcceptedUntil(_)
        | FindingEntry::Unchecked(_)
        | FindingEntry::State(_) => {}
    }
    Ok(entry)
}

/// Deletes a finding, or turns a proposal down. Its actions stay in the plan. One that Muster
/// proposes to reopen stays fixed.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`], and [`Refusal::Plan`] for an unknown finding
/// - [`Refusal::WithdrawnWithoutReason`] or [`Refusal::TooLong`] for the reason
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeleteFinding {
    /// Any review of the series.
    pub review: ReviewId,
    pub id: Name,
    /// One line. A finding that was signed needs one, and is listed with it as withdrawn.
    pub reason: String,
}

impl Intent for DeleteFinding {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Judge)?;
        let list = workspace.findings(workspace.review(self.review)?);
        let finding = list.get(&self.id).ok_or(PlanError::NoFinding)?;
        let occasion = finding.occasion(&list.occasion(workspace.me, context.today));
        // It keeps its checks, so that they lead to no further proposal.
        let mut record =
            FindingRecord { claimed_checks: Some(finding.claims()), ..finding.stored.clone() };
        let mut entries = Vec::new();
        match list.without_proposal(finding).change {
            Some(fix) if finding.is_proposed => {
                let upheld = StateChange { upheld: Some(occasion), ..fix };
                entries.push(FindingEntry::State(Box::new(upheld)));
            }
            Some(_) | None => {
                record.deletion_reason = one_line(&self.reason)?;
                if record.deletion_reason.is_empty()
                    && workspace.signed_findings(list.newest).contains_key(&self.id)
                {
                    return Err(Refusal::WithdrawnWithoutReason);
                }
                record.deleted = Some(occasion);
                // It isn't proposed again until it falls below this level.
                record.level = finding.shortfall.clone().or_else(|| finding.level.clone());
            }
        }
        entries.push(FindingEntry::Record(Box::new(record)));
        let entries = entries.into_iter().map(|it| it.into_follow_up(&self.id)).collect();
        Ok(Changeset::new(context, vec![Edit::FollowUp { assessment: list.assessment, entries }]))
    }
}

/// Prepares writing `value`, unless it is the only one stored already.
pub(crate) fn prepare_follow_up(
    context: &IntentContext<'_>,
    assessment: AssessmentId,
    key: FollowUpKey,
    value: Option<FollowUpValue>,
) -> Changeset {
    let plan = context.workspace.plans.get(&assessment);
    let has_conflict = plan.is_some_and(|it| it.conflicts.contains_key(&key));
    if plan.and_then(|it| it.follow_ups.get(&key)) == value.as_ref() && !has_conflict {
        return Changeset::default();
    }
    Changeset::new(context, vec![Edit::FollowUp { assessment, entries: vec![(key, value)] }])
}
