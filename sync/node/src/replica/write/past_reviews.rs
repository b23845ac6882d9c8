//! Reviews that are entered afterwards, by hand or from a table of another tool, and those that
//! begin with past answers.

use std::collections::BTreeMap;

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    names::is_same_name,
    time::{Date, Timestamp},
};
use muster_model::{
    content::{
        action::{ActionEntry, Estimate, FollowUpKey, FollowUpValue},
        edit::{Edit, GuestEdit, ImportedContent},
    },
    control::op::ReviewDate,
    rights::refusal::Refusal,
    snapshot::{Review, Workspace, last_answers::LastAnswerStatus},
};
use muster_scoring::{
    answer::{Answer, AnswerRoute},
    framework::Framework,
};

use super::WriteResult;
use crate::replica::{Replica, WriteError};

impl Replica {
    /// Writes [`Edit::OpenPastReview`].
    pub(super) fn open_past_review(
        &mut self,
        open: Edit,
        day: Date,
        imported: Option<ImportedContent>,
        now: Timestamp,
    ) -> WriteResult {
        let date = ReviewDate { day, imported: imported.is_some() };
        let mut ids = self.write_opening(open, Some(date), now)?;
        let Some(content) = imported else { return Ok(ids) };
        let opened = ids.iter().find_map(|it| self.control().review(ReviewId::of_op(*it)));
        let (review, assessment) =
            opened.map(|it| (it.id, it.assessment)).ok_or(Refusal::NoReview)?;

        let settings = content.settings();
        let mut edits = vec![Edit::Set { assessment, review: Some(review), settings }];
        if !content.actions.is_empty() {
            let snapshot = self.snapshot();
            let plan = snapshot.plans.get(&assessment).map(AsRef::as_ref);
            edits.push(Edit::FollowUp {
                assessment,
                entries: Estimate::of_imported(plan, &content.actions),
            });
            let new = content.actions.iter().filter(|(_, entry)| entry.is_title());
            let origins = new.map(|&(action, _)| (action, ActionEntry::Review(Some(review))));
            edits.push(Edit::Plan {
                assessment,
                entries: content.actions.iter().cloned().chain(origins).collect(),
            });
        }
        let mut of_guests = Vec::new();
        let mut added = Vec::<String>::new();
        for (name, answers) in content.answers {
            let answers = answers.into_iter().map(|(question, it)| (question, Some(it))).collect();
            let Some(name) = name else {
                edits.extend([Edit::Answer { review, answers }, Edit::Submit(review)]);
                continue;
            };
            if self.member_called(&name).is_none()
                && !added.iter().any(|it| is_same_name(it, &name))
            {
                added.push(name.clone());
                of_guests.push(GuestEdit::Add { name: name.clone(), dimensions: Vec::new() });
            }
            let route = AnswerRoute::Sheet;
            of_guests.push(GuestEdit::AnswerByName { name, review, answers, route, date: day });
        }
        for edit in edits {
            ids.extend(self.write_edit(edit, now)?);
        }
        ids.extend(self.write_guest_edits(of_guests, now)?);
        ids.extend(self.write_edit(Edit::CloseReview(review), now)?);
        Ok(ids)
    }

    /// Writes [`Edit::ExtendReview`].
    pub(super) fn extend_review(&mut self, open: Edit, now: Timestamp) -> WriteResult {
        let mut ids = self.write_opening(open, None, now)?;
        let workspace = self.snapshot();
        let me = self.me().ok_or(Refusal::NotAdmitted)?;
        let opened = ids
            .iter()
            .find_map(|it| workspace.reviews.get(&ReviewId::of_op(*it)))
            .ok_or(Refusal::NoReview)?;
        let review = opened.id;
        let assessment = opened.assessment;
        let framework = self.framework_of(opened.id)?;
        let answers = continued_answers(&workspace, opened, me, &framework);
        if !answers.is_empty() {
            ids.extend(self.write_edit(Edit::Answer { review, answers }, now)?);
        }
        let mut of_guests = Vec::new();
        for guest in workspace.recordable_guests() {
            of_guests.extend(self.repeat_guest_answers(review, guest.id)?);
        }
        ids.extend(self.write_guest_edits(of_guests, now)?);
        if let Some(summary) =
            workspace.review_before(opened).and_then(|it| workspace.written_summary(it))
        {
            let entries =
                vec![(FollowUpKey::Summary(review), Some(FollowUpValue::Summary(summary)))];
            ids.extend(self.write_follow_ups(assessment, entries, now)?);
        }
        if let Some((before, plan)) =
            workspace.review_before(opened).zip(workspace.plans.get(&assessment))
        {
            let request = plan.follow_ups.get(&FollowUpKey::Request(before.id));
            let mut entries =
                Vec::from_iter(request.map(|it| (FollowUpKey::Request(review), Some(it.clone()))));
            for (dimension, text) in plan.paragraphs(before.id) {
                let key = FollowUpKey::Paragraph(review, dimension.clone());
                entries.push((key, Some(FollowUpValue::Paragraph(text.clone()))));
            }
            if !entries.is_empty() {
                ids.extend(self.write_follow_ups(assessment, entries, now)?);
            }
        }
        Ok(ids)
    }

    /// Returns the edits that record the previous answers of `guest` in `review`, and submit them
    /// if none is missing. They keep their day, and their route, which decides who reads the free
    /// text.
    fn repeat_guest_answers(
        &mut self,
        review: ReviewId,
        guest: MemberId,
    ) -> Result<Vec<GuestEdit>, WriteError> {
        let workspace = self.snapshot();
        let framework = self.framework_of(review)?;
        let opened = workspace.reviews.get(&review).ok_or(Refusal::NoReview)?;
        let answers = continued_answers(&workspace, opened, guest, &framework);
        let asked = opened.questions_of(&framework, guest);
        let is_complete = !answers.is_empty()
            && asked.iter().all(|question| answers.iter().any(|(id, _)| *id == question.id));
        let mut by_source = BTreeMap::<_, Vec<_>>::new();
        for (question, answer) in answers {
            let recording = workspace
                .previous_answer(opened, guest, &question)
                .and_then(|it| it.answer.recording);
            let source =
                recording.map_or((AnswerRoute::Interview, opened.as_of), |it| (it.route, it.date));
            by_source.entry(source).or_default().push((question, answer));
        }
        let record =
            |((route, date), answers)| GuestEdit::Answer { guest, review, answers, route, date };
        let submit = is_complete.then_some(GuestEdit::Submit { guest, review });
        Ok(by_source.into_iter().map(record).chain(submit).collect())
    }
}

/// Returns the answers of `member` with which `review` continues the previous one. Their optional
/// answers belong to them.
fn continued_answers(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
    framework: &Framework,
) -> Vec<(NodeId, Option<Answer>)> {
    let mut last = workspace.last_answers(review, member, &framework.questions());
    last.retain(|_, it| {
        matches!(it.status, LastAnswerStatus::Offered | LastAnswerStatus::Optional)
    });
    last.into_iter().map(|(question, it)| (question, Some(it.to_answer()))).collect()
}
