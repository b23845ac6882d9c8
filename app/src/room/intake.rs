//! Answers that phones send during a meeting, until they are recorded.

use std::collections::BTreeSet;

use muster_model::{
    edit::{Edit, GuestEdit},
    ids::ReviewId,
    time::Timestamp,
    workspace::Workspace,
};

use crate::intake::{page_answers::PageAnswers, preview::IntakePreview};

/// Maximum number of guests that can be added during one meeting.
const MAX_NEW_GUESTS: usize = 100;

/// A person who submitted answers during the meeting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomGuest {
    pub name: String,
    /// Number of answers in the latest delivery.
    pub answers: usize,
    /// Whether the answers are recorded. They are refused if the person isn't a guest, but a member who uses Muster.
    pub is_recorded: bool,
}

/// Answers of a meeting: those that aren't recorded yet, and the people who gave them. People with new names become
/// guests.
#[derive(Debug)]
pub struct RoomIntake {
    pub review: ReviewId,
    pending: Vec<PageAnswers>,
    /// Names of people who were added as guests.
    added: BTreeSet<String>,
    /// People who submitted answers, in the order of their latest delivery.
    pub guests: Vec<RoomGuest>,
    /// Number of deliveries that were recorded or refused.
    pub handled: usize,
}

impl RoomIntake {
    pub fn new(review: ReviewId) -> Self {
        Self { review, pending: Vec::new(), added: BTreeSet::new(), guests: Vec::new(), handled: 0 }
    }

    /// Adds a delivery.
    pub fn receive(&mut self, answers: PageAnswers) {
        self.pending.push(answers);
    }

    /// Returns the edits that record received answers. Call it after each change of the workspace.
    ///
    /// For an unknown name it first returns only the edit that adds the guest. Their answers stay pending until a later
    /// call finds the guest in `workspace`.
    pub fn take_edits(&mut self, workspace: &Workspace, now: Timestamp) -> Vec<Edit> {
        let mut edits = Vec::new();
        for answers in std::mem::take(&mut self.pending) {
            if answers.respondent(workspace).is_some() {
                edits.extend(self.record_response(workspace, answers, now));
                continue;
            }
            if !self.added.contains(&answers.name) {
                if self.added.len() >= MAX_NEW_GUESTS {
                    // The answers are dropped: an attacker could invent any number of names.
                    continue;
                }
                self.added.insert(answers.name.clone());
                edits.push(self.new_guest_edit(workspace, &answers.name));
            }
            self.pending.push(answers);
        }
        edits
    }

    /// Returns the edits that record the answers of a member, and submit them.
    fn record_response(
        &mut self,
        workspace: &Workspace,
        answers: PageAnswers,
        now: Timestamp,
    ) -> Vec<Edit> {
        let Ok(response) = answers.into_response(workspace, "", now) else { return Vec::new() };
        let (name, count, respondent) =
            (response.sender.clone(), response.answers.len(), response.respondent);
        let preview = IntakePreview::new(workspace, vec![response]);
        let is_recorded = preview.responses.iter().all(|it| it.obstacle.is_none());
        self.guests.retain(|it| it.name != name);
        self.handled += 1;
        self.guests.push(RoomGuest { name, answers: count, is_recorded });
        let mut edits = preview.edits();
        if let Some(guest) = respondent.filter(|_| is_recorded) {
            edits.push(Edit::Guest(GuestEdit::Submit { guest, review: self.review }));
        }
        edits
    }

    /// Returns the edit that adds a guest. In a review with assignments, the guest is asked everything.
    fn new_guest_edit(&self, workspace: &Workspace, name: &str) -> Edit {
        let review = workspace.reviews.get(&self.review).filter(|it| !it.assignments.is_empty());
        let framework = review.and_then(|it| workspace.framework_of(it));
        let dimensions = framework.into_iter().flat_map(|it| it.dimensions());
        let dimensions = dimensions.map(|it| it.id.clone()).collect();
        Edit::Guest(GuestEdit::Add { name: name.to_owned(), dimensions })
    }
}
