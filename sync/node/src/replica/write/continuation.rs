//! Copies the finished reviews and the plans of another workspace into a new one, as reviews of an
//! earlier day.
//!
//! The other people become guests, so a later review can still tell changed answers from changed
//! respondents. Other owners become former guests: a workspace is continued because they are gone,
//! or no longer trusted.
//!
//! **Invariant:** only levels and dossiers are copied, which every member may read. Free text and
//! files never are.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{AssessmentId, MemberId, NodeId, ReviewId, StreamId},
    time::Timestamp,
};
use muster_model::{
    content::{
        action::{Action, ActionAssignee, ActionField, ActionPlan, FollowUpKey},
        agreement::Agreement,
        check::{CheckLog, CheckOutcome, CheckPlace, CheckRecord},
        edit::Edit,
        free_text::FreeTextEdit,
    },
    control::{
        Member,
        op::{ControlOp, RenameTarget, ReviewDate, Role},
    },
    document::{DocumentKind, DossierEdit, Lane, SharedDocument},
    rights::refusal::Refusal,
    snapshot::{Review, Workspace},
};
use muster_scoring::answer::{
    Answer,
    judgement::{Check, JudgementKey, JudgementValue},
    setting::{ReviewSettings, Setting, SettingKey},
};

use super::{WriteResult, unsent::EditTarget};
use crate::replica::{Replica, WriteError};

/// Most levels in one edit.
const MAX_LEVELS: usize = 100;

impl Replica {
    /// Writes the [continuation](Workspace::continuation) of `old` into this new workspace, in one
    /// transaction.
    pub fn continue_from(&mut self, old: &Workspace, now: Timestamp) -> Result<(), WriteError> {
        self.in_transaction(|replica| {
            let (people, reviews) = Default::default();
            Copier { replica, old, now, people, reviews }.copy_all()
        })
    }

    /// Writes levels into the lane of this device's member. Their placeholders get no free text.
    fn write_levels(
        &mut self,
        review: ReviewId,
        levels: &[(NodeId, Option<Answer>)],
        now: Timestamp,
    ) -> WriteResult {
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        let mut ids = Vec::new();
        let key = &self.lane_key(review, me, now, &mut ids)?;
        let empty = SharedDocument::new(DocumentKind::Lane);
        for part in levels.chunks(MAX_LEVELS) {
            self.state.views.process_pending();
            let lane = self.state.views.lane(review, me).unwrap_or(Lane(&empty));
            let payload = lane.prepare_replacement(now, part, &[]).map_err(Refusal::from)?;
            let target =
                EditTarget { review: Some(review), stream: StreamId::lane(review, me), key };
            ids.push(self.write_document_edit(target, payload, now)?);
        }
        self.write_unsent_edits()?;
        Ok(ids)
    }
}

struct Copier<'a> {
    replica: &'a mut Replica,
    old: &'a Workspace,
    now: Timestamp,
    people: NewMembers,
    /// The id of each copy, by that of its original.
    reviews: BTreeMap<ReviewId, ReviewId>,
}

impl Copier<'_> {
    fn copy_all(&mut self) -> Result<(), WriteError> {
        let old = self.old;
        let now = self.now;
        let members: Vec<&Member> = old.members_by_seniority().collect();
        let others = members.iter().filter(|it| old.me != Some(it.id));
        let guests = self.replica.add_distinct_guests(others.clone().map(|it| &it.name), now)?;
        self.people.0.extend(others.map(|it| it.id).zip(guests));
        let me = self.replica.me().ok_or(Refusal::NotAdmitted)?;
        self.people.0.extend(old.me.map(|it| (it, me)));

        let taken = old.continuation();
        let mut assessments = BTreeMap::new();
        for assessment in &taken.assessments {
            let pack = old
                .frameworks
                .get(&assessment.framework)
                .ok_or(Refusal::PackNotHere)?
                .canonical_bytes();
            let ids = self.replica.write_assessment(
                &pack,
                assessment.title.clone(),
                assessment.scope.clone(),
                now,
            )?;
            let id = AssessmentId::of_op(*ids.last().ok_or(Refusal::NoAssessment)?);
            assessments.insert(assessment.id, id);
            if taken.reviews.iter().all(|review| review.assessment != assessment.id) {
                let settings = old.settings.get(&assessment.id).into_iter().flat_map(list_settings);
                let settings = settings.map(|it| self.people.setting(it)).collect();
                self.write_settings(id, None, settings)?;
            }
        }
        for review in taken.reviews {
            let assessment = assessments.get(&review.assessment).ok_or(Refusal::NoAssessment)?;
            self.copy_review(review, *assessment)?;
        }
        for (original, assessment) in assessments {
            if let Some(plan) = old.plans.get(&original) {
                self.copy_plan(plan, assessment)?;
            }
            self.copy_findings(original, assessment)?;
        }

        for member in members {
            self.rename_member(member.id, &member.name)?;
            let has_left = member.removed.is_some() || member.role == Role::Owner;
            if has_left && old.me != Some(member.id) {
                let id = self.people.id(member.id);
                let edit = if member.is_erased {
                    Edit::FreeText(FreeTextEdit::Erase(id))
                } else {
                    Edit::Remove(id)
                };
                self.replica.write_edit(edit, now)?;
            }
        }
        Ok(())
    }

    /// Sets the name of the member who stands for `original`.
    fn rename_member(&mut self, original: MemberId, name: &str) -> Result<(), WriteError> {
        let member = self.people.id(original);
        let current =
            self.replica.control().members.get(&member).ok_or(Refusal::AssignedStranger)?;
        if current.name != name {
            let op = ControlOp::Rename { of: RenameTarget::Member(member), to: name.to_owned() };
            self.replica.write_op(op, self.now)?;
        }
        Ok(())
    }

    fn copy_review(
        &mut self,
        original: &Review,
        assessment: AssessmentId,
    ) -> Result<(), WriteError> {
        if original.inputs.is_none() {
            return Err(Refusal::PackNotHere.into());
        }
        // The closing fixes names, so they have to be those of that time.
        for (id, name) in original.fixed_names.iter().flat_map(|it| &it.people) {
            self.rename_member(*id, name)?;
        }
        let assignments = original.assignments.iter().flat_map(|(member, nodes)| {
            nodes.iter().map(|node| (self.people.id(*member), node.clone()))
        });
        let assignments = assignments.collect();
        let opening = ControlOp::OpenReview {
            assessment,
            title: original.title.clone(),
            secrecy: original.secrecy,
            due: original.due,
            assignments,
            date: Some(ReviewDate { day: original.as_of, imported: original.is_imported() }),
        };
        let review = ReviewId::of_op(self.replica.write_opening_op(opening, self.now)?);
        self.reviews.insert(original.id, review);
        self.copy_checks(&original.earlier.log, assessment)?;
        self.copy_levels(original, review)?;
        self.replica.write_edit(Edit::Reveal(review), self.now)?;
        self.copy_dossier(original, assessment, review)?;
        self.match_ratings(original, assessment, review)?;
        self.replica.write_edit(Edit::CloseReview(review), self.now)?;
        let targets = later_targets(&original.settings).into_iter().map(|[_, after]| after);
        self.write_settings(assessment, Some(review), targets.collect())?;
        Ok(())
    }

    fn copy_levels(&mut self, original: &Review, review: ReviewId) -> Result<(), WriteError> {
        let framework = self.replica.framework_of(review)?;
        let now = self.now;
        let mut guests = Vec::new();
        for lane in original.lanes.values() {
            let mut levels = Vec::new();
            for (question, state) in lane.counted.iter() {
                let Some(answer) = state.now.scored() else { continue };
                let mut level = answer.to_level(&framework, question);
                if let Some(recording) = &mut level.recording {
                    recording.by = self.people.id(recording.by);
                    recording.changed_by = recording.changed_by.map(|it| self.people.id(it));
                }
                levels.push((question.clone(), Some(level)));
            }
            if levels.is_empty() {
                continue;
            }
            if self.old.me == Some(lane.member) {
                self.replica.write_levels(review, &levels, now)?;
                if lane.submitted.is_some() {
                    self.replica.write_submission(review, now)?;
                }
            } else {
                guests.push((self.people.id(lane.member), levels, lane.submitted.is_some()));
            }
        }
        self.replica.prepare_lanes(&guests.iter().map(|it| (it.0, review)).collect(), now)?;
        self.replica.write_in_batch(&guests, |replica, (guest, levels, _)| {
            replica.write_for_guest(*guest, now, |it| it.write_levels(review, levels, now))
        })?;
        self.replica.write_in_batch(guests.iter().filter(|it| it.2), |replica, (guest, ..)| {
            replica.write_for_guest(*guest, now, |it| it.write_submission(review, now))
        })?;
        Ok(())
    }

    fn copy_dossier(
        &mut self,
        original: &Review,
        assessment: AssessmentId,
        review: ReviewId,
    ) -> Result<(), WriteError> {
        let origin = self.old.origin_for_copy(original).ok_or(Refusal::PackNotHere)?;
        let origin = Setting::Judgement {
            key: JudgementKey::Origin,
            value: Some(JudgementValue::Origin(Box::new(origin))),
        };
        let at_closing = later_targets(&original.settings).into_iter().map(|[before, _]| before);
        let wanted = list_settings(&original.settings)
            .chain([origin])
            .chain(at_closing)
            .map(|it| self.people.setting(it));

        // The copy has inherited settings by now. Those that the original lacks are cleared.
        let snapshot = self.replica.snapshot();
        let present = &snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?.settings;
        let cleared =
            list_settings(present).map(|it| ReviewSettings::default().restoring_setting(&it.key()));
        let mut settings = BTreeMap::new();
        settings.extend(cleared.chain(wanted).map(|it| (it.key(), it)));
        settings.retain(|key, it| present.restoring_setting(key) != *it);
        self.write_settings(assessment, Some(review), settings.into_values().collect())?;

        let agreements = original.dossier.decided.iter().map(|question| {
            let agreed = original.dossier.agreed.get(question).and_then(|it| it.first());
            let agreed = agreed.map(|(it, ..)| self.people.agreement(it));
            DossierEdit::Agree { review, question: question.clone(), agreed }
        });
        self.write_dossier(assessment, &agreements.collect::<Vec<_>>())
    }

    /// Gives the copy `review` the checks and agreements that counted in `original`, wherever
    /// today's rule chooses others.
    fn match_ratings(
        &mut self,
        original: &Review,
        assessment: AssessmentId,
        review: ReviewId,
    ) -> Result<(), WriteError> {
        let snapshot = self.replica.snapshot();
        let copy = snapshot.reviews.get(&review).ok_or(Refusal::NoReview)?;
        let mut edits = Vec::new();
        for node in self.replica.framework_of(review)?.questions() {
            let question = node.id.clone();
            let [agreed, copied] = [original, copy].map(|it| {
                it.dossier.agreed.get(&question)?.first().map(|(agreement, ..)| agreement)
            });
            let has_other_agreement = agreed.map(|it| &it.value) != copied.map(|it| &it.value);
            let check = original.check_of(&question);
            if has_other_agreement
                || check.map(CheckOutcome::from) != copy.check_of(&question).map(CheckOutcome::from)
            {
                // The check becomes the review's own, until `copy_checks` writes the next log.
                let counted = check.and_then(|it| copy.earlier.log.find(&question, it));
                let place = CheckPlace::during(review);
                for logged in copy.earlier.log.of_question(&question) {
                    let withdrawn = counted.is_none_or(|it| it.id != logged.id).then_some(place);
                    let record = CheckRecord { place, withdrawn, ..logged.record.clone() };
                    edits.push(DossierEdit::FollowUp(record.into_follow_up(logged.id)));
                }
            }
            if has_other_agreement {
                edits.push(DossierEdit::Agree {
                    review,
                    question,
                    agreed: agreed.map(|it| self.people.agreement(it)),
                });
            }
        }
        self.write_dossier(assessment, &edits)
    }

    /// Makes `wanted` the checks of `assessment`. Each review is finished with the checks that its
    /// original knew, so the next call replaces them.
    fn copy_checks(
        &mut self,
        wanted: &CheckLog,
        assessment: AssessmentId,
    ) -> Result<(), WriteError> {
        let present = self.replica.snapshot().check_log(assessment);
        let mut entries = BTreeMap::new();
        entries.extend(present.all().map(|it| (FollowUpKey::CheckRecord(it.id), None)));
        for logged in wanted.all() {
            let mut record = logged.record.clone();
            self.people.rewrite_check(&mut record.check);
            self.people.replace(&mut record.corrected_by);
            record.place = self.copied_place(record.place);
            record.withdrawn = record.withdrawn.map(|it| self.copied_place(it));
            if present.get(logged.id).is_some_and(|it| it.record == record) {
                entries.remove(&FollowUpKey::CheckRecord(logged.id));
            } else {
                entries.extend([record.into_follow_up(logged.id)]);
            }
        }
        let edits: Vec<_> = entries.into_iter().map(DossierEdit::FollowUp).collect();
        self.write_dossier(assessment, &edits)
    }

    /// Returns `place` among the copies. The nearest earlier copy stands in for a review without
    /// one.
    fn copied_place(&self, place: CheckPlace) -> CheckPlace {
        if let Some(review) = self.reviews.get(&place.review) {
            return CheckPlace { review: *review, ..place };
        }
        let ordinal = self.old.ordinal_of(place.review);
        let copies =
            self.reviews.iter().map(|(original, copy)| (self.old.ordinal_of(*original), *copy));
        let before = copies.filter(|(it, _)| *it < ordinal).max();
        before.map_or(CheckPlace::BEFORE_ALL_REVIEWS, |(_, copy)| CheckPlace::after(copy))
    }

    /// Copies the findings and today's checks, if the plan of `original` holds those of its series.
    fn copy_findings(
        &mut self,
        original: AssessmentId,
        assessment: AssessmentId,
    ) -> Result<(), WriteError> {
        let old = self.old;
        let newest = old.assessments.get(&original).and_then(|it| old.last_review(it));
        let Some(list) = newest.map(|it| old.findings(it)).filter(|it| it.assessment == original)
        else {
            return Ok(());
        };
        let mut copied = old.review_series(list.newest);
        copied.retain(|it| self.reviews.contains_key(&it.id));
        let mut edits = Vec::new();
        for (id, mut record) in list.records_to_copy() {
            let changed = record
                .change
                .iter_mut()
                .flat_map(|it| it.upheld.iter_mut().chain([&mut it.occasion]));
            for occasion in
                [&mut record.opened].into_iter().chain(changed).chain(&mut record.deleted)
            {
                self.people.replace(&mut occasion.by);
                // The nearest copy stands in for a review that has none.
                let before =
                    copied.iter().rfind(|it| Some(it.ordinal) <= old.ordinal_of(occasion.review));
                occasion.is_after_review =
                    before.is_some_and(|it| occasion.is_after_review || it.id != occasion.review);
                if let Some(copy) =
                    before.or(copied.first()).and_then(|it| self.reviews.get(&it.id))
                {
                    occasion.review = *copy;
                }
            }
            edits.push(DossierEdit::FollowUp(record.into_follow_up(id)));
        }
        self.write_dossier(assessment, &edits)?;
        self.copy_checks(&list.checks, assessment)
    }

    fn copy_plan(&mut self, plan: &ActionPlan, assessment: AssessmentId) -> Result<(), WriteError> {
        let mut edits: Vec<_> =
            plan.actions.values().flat_map(|it| self.copy_action(it.clone())).collect();
        for (mut key, value) in plan.follow_ups.clone() {
            if matches!(
                key,
                FollowUpKey::Estimate(_)
                    | FollowUpKey::Finding(..)
                    | FollowUpKey::Update(..)
                    | FollowUpKey::CheckRecord(_)
                    | FollowUpKey::Check(..)
                    | FollowUpKey::ReplacedCheck { .. }
                    | FollowUpKey::Verdict(..)
            ) {
                continue;
            }
            if let FollowUpKey::Summary(review)
            | FollowUpKey::Request(review)
            | FollowUpKey::Paragraph(review, _) = &mut key
            {
                let Some(copy) = self.reviews.get(review) else { continue };
                *review = *copy;
            }
            edits.push(DossierEdit::FollowUp((key, Some(value))));
        }
        edits.extend(plan.estimate_entries().map(DossierEdit::FollowUp));
        self.write_dossier(assessment, &edits)
    }

    fn copy_action(&self, mut action: Action) -> Vec<DossierEdit> {
        action.review = action.review.and_then(|it| self.reviews.get(&it).copied());
        if let Some(ActionAssignee::Member(id)) = &mut action.owner {
            *id = self.people.id(*id);
        }
        let entries = ActionField::ALL.into_iter().map(|it| action.current_entry(it));
        entries
            .filter(|it| Action::cleared_entry(it.field()).as_ref() != Some(it))
            .map(|entry| DossierEdit::Plan { action: action.id, entry })
            .collect()
    }

    fn write_settings(
        &mut self,
        assessment: AssessmentId,
        review: Option<ReviewId>,
        settings: Vec<Setting>,
    ) -> Result<(), WriteError> {
        let edits = settings.into_iter().map(|setting| DossierEdit::Set { review, setting });
        self.write_dossier(assessment, &edits.collect::<Vec<_>>())
    }

    fn write_dossier(
        &mut self,
        assessment: AssessmentId,
        edits: &[DossierEdit],
    ) -> Result<(), WriteError> {
        self.replica.write_dossier_if_any(assessment, edits, self.now).map(drop)
    }
}

fn list_settings(all: &ReviewSettings) -> impl Iterator<Item = Setting> {
    let mut keys = BTreeSet::from([SettingKey::Baselines]);
    keys.extend(all.targets.keys().cloned().map(SettingKey::Target));
    keys.extend(all.facts.keys().cloned().map(SettingKey::Fact));
    let judgement = all.judgement.keys().filter(|it| {
        !matches!(
            it,
            JudgementKey::Check(_)
                | JudgementKey::Finding(_)
                | JudgementKey::Carried(_)
                | JudgementKey::FindingNumbers
        )
    });
    keys.extend(judgement.cloned().map(SettingKey::Judgement));
    keys.into_iter().filter_map(|it| all.current_setting(&it))
}

/// Returns each target that was changed after the closing, before and after. The findings rest on
/// the former.
fn later_targets(settings: &ReviewSettings) -> Vec<[Setting; 2]> {
    let Some(before) = &settings.targets_at_closing else { return Vec::new() };
    let after = &settings.targets();
    let nodes: BTreeSet<&NodeId> = before.keys().chain(after.keys()).collect();
    let both = |node: &NodeId| {
        [before, after]
            .map(|it| Setting::Target { node: node.clone(), target_level: it.get(node).cloned() })
    };
    nodes.into_iter().map(both).filter(|[before, after]| before != after).collect()
}

/// The new id of each member, by their old one. Its methods rewrite a value for the new workspace.
#[derive(Default)]
struct NewMembers(BTreeMap<MemberId, MemberId>);

impl NewMembers {
    /// An id that names no member stays as it is.
    fn id(&self, old: MemberId) -> MemberId {
        self.0.get(&old).copied().unwrap_or(old)
    }

    fn replace<'a>(&self, ids: impl IntoIterator<Item = &'a mut MemberId>) {
        for id in ids {
            *id = self.id(*id);
        }
    }

    fn replace_keys<T>(&self, map: &mut BTreeMap<MemberId, T>) {
        *map = std::mem::take(map).into_iter().map(|(id, it)| (self.id(id), it)).collect();
    }

    fn agreement(&self, old: &Agreement) -> Agreement {
        let dissent = old.dissent.iter().map(|(id, _)| (self.id(*id), String::new())).collect();
        Agreement { dissent, based_on: Vec::new(), ..old.clone() }
    }

    fn rewrite_check(&self, check: &mut Check) {
        check.by = self.id(check.by);
        for file in check.evidence.iter_mut().filter(|it| it.file_ref().is_some()) {
            *file = file.withheld();
        }
    }

    fn setting(&self, mut setting: Setting) -> Setting {
        let Setting::Judgement { key, value: Some(value) } = &mut setting else { return setting };
        if let JudgementKey::JobTitle(id) = key {
            *id = self.id(*id);
        }
        match value {
            JudgementValue::Origin(origin) => {
                self.replace_keys(&mut origin.roles);
                self.replace(origin.signers.iter_mut().map(|(id, _)| id));
                self.replace(origin.decided.values_mut().filter_map(|(id, _)| id.as_mut()));
            }
            JudgementValue::Text(_)
            | JudgementValue::Check(_)
            | JudgementValue::Carried(_)
            | JudgementValue::Summary { .. }
            | JudgementValue::Finding(_)
            | JudgementValue::Removed
            | JudgementValue::Source { .. }
            | JudgementValue::SourceNumbers(_)
            | JudgementValue::FindingNumbers(_)
            | JudgementValue::Questions(_)
            | JudgementValue::Quotations(_) => {}
        }
        setting
    }
}
