//! Answers that phones send during a meeting, until they are recorded.

use std::collections::BTreeSet;

use muster_model::{
    answer::AnswerRoute,
    edit::{Edit, GuestEdit},
    ids::ReviewId,
    time::Timestamp,
    workspace::Workspace,
};

use crate::{
    intake::{
        ReceivedResponse, describe,
        page_answers::PageAnswers,
        preview::{IntakePreview, PreviewedResponse},
    },
    text::i18n::tr,
};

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

/// Answers from a phone that differ from the recorded ones. The user has to see them, because any phone can give any
/// name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomDifference {
    /// Name that the phone gave.
    pub name: String,
    /// Each recorded answer with the one from the phone.
    pub lines: Vec<String>,
    /// The edit that replaces the recorded answers if the user consents. `None` if they are replaced already, because
    /// they came from a phone too: guests can correct their answers during the meeting.
    pub replacement: Option<Edit>,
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
            handled: 0,
            differences: Vec::new(),
        }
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
        let (mut edits, mut responses) = (Vec::new(), Vec::new());
        for mut answers in std::mem::take(&mut self.pending) {
            if let respondent @ Some(_) = answers.respondent(workspace) {
                // The order of arrival counts, whatever the clock of the phone says.
                answers.at = now;
                let response = answers.into_response(workspace, "", now).ok();
                let route = AnswerRoute::Room;
                responses.extend(response.map(|it| ReceivedResponse { respondent, route, ..it }));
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
        for preview in IntakePreview::new(workspace, responses).responses {
            edits.extend(self.record_response(workspace, preview));
        }
        edits
    }

    /// Returns the edits that record the answers of a member, and submit them.
    fn record_response(&mut self, workspace: &Workspace, preview: PreviewedResponse) -> Vec<Edit> {
        let (name, answers) = (preview.response.sender.clone(), preview.response.answers.len());
        let guest = preview.response.respondent.filter(|_| preview.obstacle.is_none());
        self.guests.retain(|it| it.name != name);
        self.handled += 1;
        self.guests.push(RoomGuest { name, answers, is_recorded: guest.is_some() });
        let Some(guest) = guest else { return Vec::new() };
        let submit = Edit::Guest(GuestEdit::Submit { guest, review: self.review });
        let edits = preview.edit().into_iter().chain([submit]).collect();
        self.note_differences(workspace, preview);
        edits
    }

    /// Notes the recorded answers that a delivery replaces, and those that it replaces only with the user's consent.
    fn note_differences(&mut self, workspace: &Workspace, mut preview: PreviewedResponse) {
        let name = preview.response.sender.clone();
        // An equal answer is recorded again only for its route.
        preview.changes.retain(|it| it.before.as_ref() != Some(&it.after));
        let lines = describe::replaced_answers(workspace, &preview);
        let replaced = RoomDifference { name: name.clone(), lines, replacement: None };
        // This delivery supersedes an earlier one that still waits for consent.
        self.differences.retain(|it| it.name != name || it.replacement.is_none());
        preview.changes = std::mem::take(&mut preview.outdated);
        let lines = describe::replaced_answers(workspace, &preview);
        let kept = RoomDifference { name, lines, replacement: preview.edit() };
        self.differences.extend([replaced, kept].into_iter().filter(|it| !it.lines.is_empty()));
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
