//! Edits of an assessment's dossier: agreed answers, comments, settings and plans.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{ActionId, AssessmentId, NodeId, ReviewId, StreamId},
    time::Timestamp,
};
use muster_model::{
    content::{
        action::{self, ActionAssignee, ActionEntry, FollowUpEntry, PlanError},
        agreement::Agreement,
        free_text::Subject,
    },
    control::{FreeTextScope, op::Role},
    document::{DocumentKind, Dossier, DossierEdit, InvalidEdit, SharedDocument},
    rights::refusal::Refusal,
};
use muster_scoring::answer::{Answer, setting::Setting};

use super::{WriteError, WriteResult, refuse_edit, unsent::EditTarget};
use crate::{
    format::envelope::{EnvelopeKind, edit_list},
    replica::{Audience, Replica},
};

impl Replica {
    pub(super) fn write_agreements(
        &mut self,
        review: ReviewId,
        agreed: Vec<(NodeId, Option<Agreement>)>,
        now: Timestamp,
    ) -> WriteResult {
        let mut edits = Vec::with_capacity(agreed.len());
        let mut dissent = Vec::new();
        for (question, mut agreed) in agreed {
            self.check_question(review, &question)?;
            if let Some(it) = &mut agreed {
                if let Some(value) = &it.value {
                    let answer = Answer::new(value.clone());
                    let framework = self.framework_of(review)?;
                    framework.check_answer(&question, &answer).map_err(Refusal::from)?;
                }
                it.check_lengths()?;
                for (member, text) in it.dissent.iter_mut().filter(|(_, text)| !text.is_empty()) {
                    dissent.push((*member, question.clone(), std::mem::take(text)));
                }
            }
            edits.push(DossierEdit::Agree { review, question, agreed });
        }
        let assessment = self.control().review(review).ok_or(Refusal::NoReview)?.assessment;
        let mut ids = self.write_dossier(assessment, &edits, now)?;
        for (member, question, text) in dissent {
            ids.extend(self.append_text(
                FreeTextScope::Discussion(review).of(member),
                Subject::Dissent(question),
                text,
                now,
            )?);
        }
        Ok(ids)
    }

    /// Writes settings in one edit: of a review, or of the whole assessment.
    pub(super) fn write_settings(
        &mut self,
        assessment: AssessmentId,
        review: Option<ReviewId>,
        settings: &[Setting],
        now: Timestamp,
    ) -> WriteResult {
        self.check_settings(assessment, review, settings)?;
        let edits: Vec<DossierEdit> =
            settings.iter().map(|it| DossierEdit::Set { review, setting: it.clone() }).collect();
        self.write_dossier(assessment, &edits, now)
    }

    fn check_settings(
        &self,
        assessment: AssessmentId,
        review: Option<ReviewId>,
        settings: &[Setting],
    ) -> Result<(), WriteError> {
        let control = self.control();
        let belongs = |review: &ReviewId| {
            control.review(*review).is_some_and(|it| it.assessment == assessment)
        };
        if review.as_ref().is_some_and(|it| !belongs(it)) {
            return refuse_edit(Refusal::NoReviewInAssessment);
        }
        let framework = self.assessment_framework(assessment)?;
        for setting in settings {
            framework.check_setting(setting, review).map_err(Refusal::from)?;
        }
        Ok(())
    }

    /// Writes entries of the action plan. An entry sets one field of one action.
    ///
    /// For a member below facilitator, it reports the status of their actions.
    pub(super) fn write_plan(
        &mut self,
        assessment: AssessmentId,
        entries: &[(ActionId, ActionEntry)],
        now: Timestamp,
    ) -> WriteResult {
        let control = self.control();
        if self.my_role() < Some(Role::Facilitator) {
            return self.write_dossier(assessment, &as_status_reports(entries), now);
        }
        let dossier = self.state.views.dossier(assessment);
        let framework = self.assessment_framework(assessment)?;
        // An entry must belong to an existing action, or to a new one that gets its title in this
        // edit.
        let mut titled_actions: BTreeSet<ActionId> = dossier.map_or_default(Dossier::actions);
        titled_actions.extend(
            entries.iter().filter(|(_, entry)| entry.is_title()).map(|&(action, _)| action),
        );
        for (action, entry) in entries {
            if !titled_actions.contains(action) {
                return refuse_edit(PlanError::NoTitle);
            }
            entry.check_entry(&framework).map_err(Refusal::from)?;
            if let ActionEntry::Owner(Some(ActionAssignee::Member(id))) = entry
                && !control.members.contains_key(id)
            {
                return refuse_edit(Refusal::ActionOwnerUnknown);
            }
            if let ActionEntry::Review(Some(id)) = entry
                && control.review(*id).is_none()
            {
                return refuse_edit(Refusal::NoReview);
            }
        }
        let edit = |(action, entry): &(ActionId, ActionEntry)| DossierEdit::Plan {
            action: *action,
            entry: entry.clone(),
        };
        let edits: Vec<DossierEdit> = entries.iter().map(edit).collect();
        self.write_dossier(assessment, &edits, now)
    }

    pub(super) fn write_follow_ups(
        &mut self,
        assessment: AssessmentId,
        entries: Vec<FollowUpEntry>,
        now: Timestamp,
    ) -> WriteResult {
        self.assessment_framework(assessment)?;
        // An edit has one value for a key, so the last one counts.
        let entries = BTreeMap::from_iter(entries);
        let edits: Vec<DossierEdit> = entries.into_iter().map(DossierEdit::FollowUp).collect();
        self.write_dossier_if_any(assessment, &edits, now)
    }

    pub(super) fn comment_action(
        &mut self,
        assessment: AssessmentId,
        action: ActionId,
        text: String,
        now: Timestamp,
    ) -> WriteResult {
        action::check_comment(&text).map_err(Refusal::from)?;
        let dossier = self.state.views.dossier(assessment);
        if !dossier.is_some_and(|it| it.actions().contains(&action)) {
            return refuse_edit(PlanError::NoAction);
        }
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        self.append_text(
            FreeTextScope::Plan(assessment).of(me),
            Subject::ActionComment(action),
            text,
            now,
        )
    }

    pub(super) fn write_dossier_if_any(
        &mut self,
        assessment: AssessmentId,
        edits: &[DossierEdit],
        now: Timestamp,
    ) -> WriteResult {
        if edits.is_empty() { Ok(Vec::new()) } else { self.write_dossier(assessment, edits, now) }
    }

    /// Writes `edits` as one edit of the dossier, or as several if they exceed its limits.
    /// Automerge reads the whole dossier for each, so callers pass all that they have.
    pub(in crate::replica) fn write_dossier(
        &mut self,
        assessment: AssessmentId,
        edits: &[DossierEdit],
        now: Timestamp,
    ) -> WriteResult {
        let key = &self.sealing_key(Audience::Members, now)?;
        let stream = StreamId::dossier(assessment);
        let author = self.identity.device_id();
        let empty = SharedDocument::new(DocumentKind::Dossier);
        let dossier = self.state.views.dossier(assessment).unwrap_or(Dossier(&empty));
        let payload = dossier.prepare_edit(author, now, edits);
        if payload == Err(InvalidEdit::TooLarge) && edits.len() > 1 {
            let chain = dossier.prepare_chain(stream, author, now, edits).map_err(Refusal::from)?;
            self.write_unsent_edits()?;
            let payloads = chain.iter().map(|it| edit_list::encode(stream, author, &[it]));
            return self.write_envelopes(EnvelopeKind::Dossier, stream, key, payloads);
        }
        let payload = payload.map_err(Refusal::from)?;
        let target = EditTarget { review: None, stream, key };
        Ok(vec![self.write_document_edit(target, payload, now)?])
    }
}

/// Converts the entries that set a status to the only edits of the plan that receivers accept from
/// members below facilitator.
fn as_status_reports(entries: &[(ActionId, ActionEntry)]) -> Vec<DossierEdit> {
    let to_report = |(action, entry): &(ActionId, ActionEntry)| {
        let ActionEntry::Status(status) = *entry else { return None };
        Some(DossierEdit::ReportStatus { action: *action, status })
    };
    entries.iter().filter_map(to_report).collect()
}
