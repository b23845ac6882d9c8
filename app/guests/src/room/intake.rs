//! Answers that phones send during a meeting, until they are recorded.

use std::collections::BTreeSet;

use muster_model::{
    answer::{AnswerRoute, AnswerVersion},
    ids::{MemberId, NodeId, ReviewId},
    intent::{AddGuest, EditPlan, ImportReplies, Intent as _, IntentContext, RecordAnswers},
    names::is_same_name,
    workspace::Workspace,
};
use muster_view::text::{i18n::tr, labels};

use super::DeliveryReceipt;
use crate::intake::{
    ReceivedResponse, describe,
    page_answers::PageAnswers,
    preview::{IntakePreview, PreviewedResponse},
};

/// Maximum number of guests that can be added during one meeting.
const MAX_NEW_GUESTS: usize = 100;
/// Maximum number of deliveries that wait for their guest to be added, unless their phones still wait too.
const MAX_PENDING: usize = 16;
/// Maximum number of differences that are kept for one person. The oldest ones are dropped.
const MAX_DIFFERENCES: usize = 10;

/// A person who submitted answers during the meeting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomGuest {
    pub name: String,
    /// Number of answers in the latest delivery.
    pub answers: usize,
    /// Whether the answers are recorded. They are refused if the person isn't a guest, but a member who uses Muster.
    pub is_recorded: bool,
}

/// Answers from a phone that differ from the recorded ones. The user has to see them, because any phone can give any
/// name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomDifference {
    /// Name of the person as whom the phone answered.
    pub name: String,
    /// Each recorded answer with the one from the phone.
    pub lines: Vec<String>,
    /// The intent that replaces the recorded answers if the user consents. `None` if they are replaced already, because
    /// they came from a phone too: guests can correct their answers during the meeting.
    pub replacement: Option<RecordAnswers>,
}

impl RoomDifference {
    /// Returns a sentence that says whether the recorded answers were replaced.
    pub fn headline(&self) -> String {
        let n = self.lines.len();
        if self.replacement.is_some() {
            tr!("room-kept", name = &self.name, n = n)
        } else {
            tr!("room-replaced", name = &self.name, n = n)
        }
    }
}

/// A delivery whose edit isn't in the workspace yet.
#[derive(Debug)]
struct UnconfirmedDelivery {
    guest: MemberId,
    /// One of the questions that the edit answers.
    question: NodeId,
    /// Its answer before the edit.
    before: Option<AnswerVersion>,
    receipt: DeliveryReceipt,
}

/// Answers of a meeting: those that aren't recorded yet, and the people who gave them. People with new names become
/// guests.
#[derive(Debug)]
pub struct RoomIntake {
    pub review: ReviewId,
    pending: Vec<(PageAnswers, DeliveryReceipt)>,
    unconfirmed: Vec<UnconfirmedDelivery>,
    /// Names of people who were added as guests.
    added: BTreeSet<String>,
    /// People who submitted answers, in the order of their latest delivery.
    pub guests: Vec<RoomGuest>,
    /// Number of deliveries of known people that were recorded or refused.
    pub handled: usize,
    /// Number of deliveries that were refused for their content or name, or because too many guests were added.
    pub refused: usize,
    /// Differences that the user hasn't dealt with yet.
    pub differences: Vec<RoomDifference>,
}

impl RoomIntake {
    pub fn new(review: ReviewId) -> Self {
        Self {
            review,
            pending: Vec::new(),
            added: BTreeSet::new(),
            guests: Vec::new(),
            unconfirmed: Vec::new(),
            handled: 0,
            refused: 0,
            differences: Vec::new(),
        }
    }

    /// Adds a delivery.
    pub fn receive(&mut self, answers: PageAnswers, receipt: DeliveryReceipt) {
        self.pending.push((answers, receipt));
    }

    /// Returns a plan for each delivery, and confirms those whose answers the workspace has. Call it after each change
    /// of the workspace.
    ///
    /// For an unknown name it first returns only the plan that adds the guest. Their answers stay pending until a later
    /// call finds the guest in the workspace.
    pub fn take_plans(&mut self, context: &IntentContext<'_>) -> Vec<EditPlan> {
        let IntentContext { workspace, now, today } = *context;
        self.confirm_recorded(workspace);
        let (mut plans, mut responses, mut receipts) = (Vec::new(), Vec::new(), Vec::new());
        for (answers, receipt) in std::mem::take(&mut self.pending) {
            let mut dated = answers.clone();
            // The order of arrival counts, whatever the clock of the phone says.
            dated.at = now;
            let (respondent, route) = (answers.respondent(workspace), AnswerRoute::Room);
            match dated.into_response(workspace, "", now) {
                Ok(response) if respondent.is_some() => {
                    responses.push(ReceivedResponse { respondent, route, ..response });
                    receipts.push(receipt);
                }
                Ok(_) if self.can_add_guest(workspace, &answers) => {
                    let Ok(plan) = AddGuest::suggested(workspace, &answers.name).plan(context)
                    else {
                        self.refused += 1;
                        continue;
                    };
                    if self.added.insert(answers.name.clone()) {
                        plans.push(plan);
                    }
                    self.pending.push((answers, receipt));
                }
                Ok(_) | Err(_) => self.refused += 1,
            }
        }
        // If adding a guest fails, the answers would wait for ever.
        while self.pending.len() > MAX_PENDING
            && let Some(index) = self.pending.iter().position(|it| !it.1.is_awaited())
        {
            self.pending.remove(index);
            self.refused += 1;
        }
        // The preview keeps the order of responses with the same time.
        let previews = IntakePreview::new(workspace, responses, today).responses;
        for (preview, receipt) in previews.into_iter().zip(receipts) {
            plans.extend(self.record_response(context, preview, receipt));
        }
        plans
    }

    /// Returns whether the unknown sender of `answers` can become a guest. An attacker could invent any number of names.
    ///
    /// A removed guest would return with their earlier answers, so only the facilitator can add them again.
    fn can_add_guest(&self, workspace: &Workspace, answers: &PageAnswers) -> bool {
        let name = answers.name.trim();
        let has_room = self.added.len() < MAX_NEW_GUESTS || self.added.contains(&answers.name);
        let was_removed = workspace
            .members
            .values()
            .any(|it| it.removed.is_some() && is_same_name(&it.name, name));
        answers.guest.is_none() && !is_same_name(name, "") && has_room && !was_removed
    }

    /// Confirms the deliveries whose edits have reached `workspace`.
    fn confirm_recorded(&mut self, workspace: &Workspace) {
        for it in std::mem::take(&mut self.unconfirmed) {
            if self.recorded_answer(workspace, it.guest, &it.question) != it.before.as_ref() {
                it.receipt.confirm();
            } else if it.receipt.is_awaited() {
                self.unconfirmed.push(it);
            }
        }
    }

    fn recorded_answer<'a>(
        &self,
        workspace: &'a Workspace,
        guest: MemberId,
        question: &NodeId,
    ) -> Option<&'a AnswerVersion> {
        let lane = workspace.reviews.get(&self.review)?.lanes.get(&guest)?;
        lane.answers.get(question).map(|it| &it.now)
    }

    /// Returns the plan that records the answers of a member, and submits them.
    fn record_response(
        &mut self,
        context: &IntentContext<'_>,
        preview: PreviewedResponse,
        receipt: DeliveryReceipt,
    ) -> Option<EditPlan> {
        let (workspace, guest) = (context.workspace, preview.response.respondent?);
        let replies = preview.changed_answers().into_iter().collect();
        let import = ImportReplies { replies, submissions: [(guest, self.review)].into() };
        let planned = preview.obstacle.is_none().then(|| import.plan(context));
        let Ok(plan) = planned.transpose() else {
            self.refused += 1;
            return None;
        };
        // A phone can spell a name in any number of ways, so the member's own name is used.
        let name = labels::member_label(workspace, guest).name;
        let (answers, is_recorded) = (preview.response.answers.len(), plan.is_some());
        self.guests.retain(|it| it.name != name);
        self.handled += 1;
        self.guests.push(RoomGuest { name: name.clone(), answers, is_recorded });
        let plan = plan?;
        if let Some(change) = preview.changes.first() {
            let question = change.question.clone();
            let before = self.recorded_answer(workspace, guest, &question).cloned();
            self.unconfirmed.push(UnconfirmedDelivery { guest, question, before, receipt });
        } else {
            receipt.confirm();
        }
        self.note_differences(workspace, preview, name);
        Some(plan)
    }

    /// Notes the recorded answers that a delivery replaces, and those that it replaces only with the user's consent.
    fn note_differences(
        &mut self,
        workspace: &Workspace,
        mut preview: PreviewedResponse,
        name: String,
    ) {
        // An equal answer is recorded again only for its route.
        preview.changes.retain(|it| it.before.as_ref() != Some(&it.after));
        let lines = describe::replaced_answers(workspace, &preview);
        let replaced = RoomDifference { name: name.clone(), lines, replacement: None };
        // This delivery supersedes an earlier one that still waits for consent.
        self.differences.retain(|it| it.name != name || it.replacement.is_none());
        if self.differences.iter().filter(|it| it.name == name).count() >= MAX_DIFFERENCES
            && let Some(oldest) = self.differences.iter().position(|it| it.name == name)
        {
            self.differences.remove(oldest);
        }
        preview.changes = std::mem::take(&mut preview.outdated);
        let lines = describe::replaced_answers(workspace, &preview);
        let kept = RoomDifference { name, lines, replacement: preview.changed_answers() };
        self.differences.extend([replaced, kept].into_iter().filter(|it| !it.lines.is_empty()));
    }
}
