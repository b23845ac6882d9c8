//! The rule by which an imported row changes an answer or an action, whichever way it arrives.
//!
//! - A value in the file is taken or listed. It is listed if the stored one may be newer, and the
//!   user can still take it.
//! - A level that Muster filled in from last time never replaces a change that came another way.
//! - A part that the file lacks changes nothing.
//! - An empty cell removes only a text that its sender has seen: it was exported, or came the same
//!   way.

use muster_base::{
    ids::{MemberId, NodeId},
    time::{Date, Timestamp},
};
use muster_formats::answers::sheet::{AnswerEntry, SheetProblem};
use muster_model::{
    content::action::{Action, ActionEntry},
    snapshot::{
        GuestHistory, Review, Workspace,
        visible::{for_respondent, lacks_free_text},
    },
};
use muster_scoring::answer::{Answer, AnswerRoute, AnswerValue, AnswerVersion};
use muster_system::local_time;

/// Effect of an imported value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MergeOutcome {
    /// It is stored already.
    Same,
    Taken,
    /// It may be outdated, so it is only shown.
    Listed,
}

/// Treatment of imported values that may be outdated.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum OlderValues {
    #[default]
    List,
    Take,
}

/// Decides between a stored value and an imported one.
fn merge<T: PartialEq>(
    stored: Option<&T>,
    imported: &T,
    older: OlderValues,
    may_be_older: impl FnOnce() -> bool,
) -> MergeOutcome {
    if stored == Some(imported) {
        MergeOutcome::Same
    } else if older == OlderValues::List && may_be_older() {
        MergeOutcome::Listed
    } else {
        MergeOutcome::Taken
    }
}

/// Merges one field of an action. A plan's rows have no date, so a value counts as older if the
/// action had it before, or if it changes the status of a closed action.
pub(super) fn merge_field(
    action: &Action,
    entry: &ActionEntry,
    older: OlderValues,
) -> MergeOutcome {
    merge(Some(&action.current_entry(entry.field())), entry, older, || {
        let changes_status = matches!(entry, ActionEntry::Status(it) if it.status_name() != action.status.status_name());
        action.had_entry(entry) || (action.is_closed() && changes_status)
    })
}

/// Returns the first day whose answers count for `review` unasked; `None` for the first review of a
/// series.
pub fn first_day(workspace: &Workspace, review: &Review) -> Option<Date> {
    workspace.review_before(review).map(|_| local_time::local_day(review.opened))
}

/// The origin and destination of one person's imported answers.
#[derive(Debug, Clone, Copy)]
pub struct AnswerImport<'a> {
    pub workspace: &'a Workspace,
    pub history: &'a GuestHistory,
    pub review: &'a Review,
    /// `None` for a person who isn't known yet.
    pub member: Option<MemberId>,
    pub route: AnswerRoute,
    /// The latest day on which the answers can have been given.
    pub day: Date,
    /// Time of sending or saving, if the file states it.
    pub sent: Option<Timestamp>,
    /// Whether the answers are from before the review's [`first_day`].
    pub predates_review: bool,
    pub older: OlderValues,
}

/// An imported row, merged with the stored answer.
#[derive(Debug, Clone)]
pub struct MergedAnswer {
    pub outcome: MergeOutcome,
    /// The answer if the row is taken.
    pub after: Answer,
}

impl AnswerImport<'_> {
    /// Merges `entry` with `stored`, the answer so far. Returns `None` if neither has an answer.
    ///
    /// # Errors
    ///
    /// Returns the problem if both together are incomplete, such as a note without an answer.
    pub fn merge_row(
        &self,
        question: &NodeId,
        entry: &AnswerEntry,
        stored: Option<&Answer>,
    ) -> Result<Option<MergedAnswer>, SheetProblem> {
        let version = self.version(question);
        // An export lacks the words of an interview.
        let exported = match version {
            Some(it) if it.answer.as_deref() == stored => for_respondent(it),
            Some(_) | None => stored.cloned(),
        };
        let Some(mut after) = entry.applied_to(stored)? else { return Ok(None) };
        if let Some(stored) = stored {
            let unseen = Answer::new(stored.value.clone());
            let came_same_way = stored.recording.is_none_or(|it| it.route == self.route);
            let has_seen = entry.exported.is_some() || came_same_way;
            let seen = exported.as_ref().filter(|_| has_seen).unwrap_or(&unseen);
            if after.note == seen.note {
                after.note.clone_from(&stored.note);
            }
            if after.evidence == seen.evidence {
                after.evidence.clone_from(&stored.evidence);
            }
            if self.restores_erased_words(stored, &after) {
                after.clone_from(stored);
            }
        }

        // A row that wasn't edited since its export states nothing new.
        let older = if entry.is_unedited() { OlderValues::List } else { self.older };
        let outcome = merge(stored, &after, older, || {
            if entry.exported.is_some() {
                return version.is_some()
                    && (entry.is_unedited() || !entry.is_based_on(exported.as_ref()));
            }
            self.predates_review
                || match stored {
                    Some(it) => self.may_be_older(question, entry, it),
                    // What was withdrawn stays so.
                    None => self.was_replaced(question, entry),
                }
        });
        Ok(Some(MergedAnswer { outcome, after }))
    }

    fn version(&self, question: &NodeId) -> Option<&AnswerVersion> {
        Some(&self.review.lanes.get(&self.member?)?.answers.get(question)?.now)
    }

    /// Returns whether `stored` came from this very reply, and has lost its words to an erasure
    /// since.
    fn restores_erased_words(&self, stored: &Answer, after: &Answer) -> bool {
        self.sent.is_some()
            && stored.recording.is_some_and(|it| it.sent == self.sent)
            && stored.note.is_empty()
            && (stored.value == after.value || lacks_free_text(&stored.value))
            && self.workspace.erasure_count() > 0
    }

    fn may_be_older(&self, question: &NodeId, entry: &AnswerEntry, stored: &Answer) -> bool {
        let written = self.version(question).map(|it| it.at);
        // The user's own answer has no time of sending.
        let Some(recording) = stored.recording else { return true };
        let is_other_route = recording.route != self.route;
        if is_other_route
            && self.route == AnswerRoute::Sheet
            && self.is_as_last_time(question, entry.value.as_ref())
        {
            return true;
        }
        // A kept answer has no time of sending.
        let may_be_filled_in = (is_other_route && recording.route == AnswerRoute::Sheet)
            || (recording.sent.is_none() && recording.route == AnswerRoute::Mail);
        if may_be_filled_in
            && recording.changed_by.is_none()
            && self.is_as_last_time(question, Some(&stored.value))
        {
            return self.was_replaced(question, entry);
        }
        if recording.date > self.day {
            return true;
        }
        match (self.sent, recording.sent) {
            (Some(sent), Some(other)) if sent != other => sent < other,
            (Some(sent), None) if Some(sent) > written => false,
            _ if recording.changed_by.is_some() || self.was_replaced(question, entry) => true,
            // An interview is usually recorded as it takes place.
            (Some(_), _) => recording.route == AnswerRoute::Interview && recording.date == self.day,
            // A file without a time can be of any age.
            (None, other) => {
                is_other_route || (other.is_some() && self.route == AnswerRoute::Sheet)
            }
        }
    }

    fn is_as_last_time(&self, question: &NodeId, value: Option<&AnswerValue>) -> bool {
        let last =
            self.member.and_then(|it| self.workspace.previous_answer(self.review, it, question));
        last.is_some_and(|it| Some(&it.answer.value) == value)
    }

    /// Returns whether the same row was imported the same way before.
    fn was_replaced(&self, question: &NodeId, entry: &AnswerEntry) -> bool {
        let Some(member) = self.member else { return false };
        let history = self.history.get(&(self.review.id, member, question.clone()));
        let mut answers = history.into_iter().flatten().filter_map(|it| it.value.answer.as_deref());
        answers.any(|earlier| {
            earlier.recording.is_some_and(|it| it.route == self.route && it.sent == self.sent)
                && entry.applied_to(Some(earlier)).is_ok_and(|it| it.as_ref() == Some(earlier))
        })
    }
}
