//! The state of asking one person, computed from the notes that all facilitators share.
//!
//! Muster sends no mail. Asking is done once the user has opened the mail, but the state is “Asked”
//! only when they have said that they sent it.

use muster_base::{
    ids::{MemberId, ReviewId},
    names::printable_lines,
    time::Timestamp,
};
use muster_sync::format::request_book::{ContactEntry, ContactEvent, ContactNote, Letter};

use crate::text::i18n::tr;

/// Maximum length of the words that are kept with a state, in characters.
const MAX_WORDS: usize = 500;

/// The last thing known about the mails to a person.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ContactState {
    #[default]
    NotAsked,
    MailNotOpened,
    NotMarkedAsSent,
    Asked,
    Reminded,
    Bounced,
    Away,
    Declined,
    Thanked,
}

impl ContactState {
    /// Returns its name for users.
    pub fn label(self) -> &'static str {
        match self {
            Self::NotAsked => tr!("collect-not-asked"),
            Self::MailNotOpened => tr!("ask-state-drafted"),
            Self::NotMarkedAsSent => tr!("ask-state-opened"),
            Self::Asked => tr!("ask-state-asked"),
            Self::Reminded => tr!("ask-state-reminded"),
            Self::Bounced => tr!("ask-state-bounced"),
            Self::Away => tr!("ask-state-away"),
            Self::Declined => tr!("ask-state-declined"),
            Self::Thanked => tr!("ask-state-thanked"),
        }
    }

    /// Returns whether the person gets a mail only if the user names them.
    pub fn stops_mails(self) -> bool {
        matches!(self, Self::Bounced | Self::Declined)
    }

    /// Returns whether no mail is known to have been sent.
    pub fn is_unsent(self) -> bool {
        matches!(self, Self::NotAsked | Self::MailNotOpened | Self::NotMarkedAsSent)
    }

    /// Returns the entry that sets this state. The states before sending have none.
    pub fn to_entry(self, at: Timestamp, words: &str) -> Option<ContactEntry> {
        let event = match self {
            Self::NotAsked | Self::MailNotOpened | Self::NotMarkedAsSent => return None,
            Self::Asked => ContactEvent::Sent(Letter::Request),
            Self::Reminded => ContactEvent::Sent(Letter::Reminder),
            Self::Thanked => ContactEvent::Sent(Letter::Thanks),
            Self::Bounced => ContactEvent::Bounced,
            Self::Away => ContactEvent::Away,
            Self::Declined => ContactEvent::Declined,
        };
        let line = words.split_whitespace().collect::<Vec<_>>().join(" ");
        Some(ContactEntry { event, at, words: printable_lines(&line, MAX_WORDS) })
    }
}

/// A person's state in one review.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ContactStatus {
    pub state: ContactState,
    /// Absent until a mail is sent.
    pub since: Option<Timestamp>,
    /// The words of the person or their mail server; may be empty.
    pub words: String,
    /// The mail that isn't marked as sent.
    pub unsent_letter: Option<Letter>,
    /// Whether the user has opened it.
    pub is_opened: bool,
    /// The time at which the user last opened or sent a mail to the present address.
    pub last_written: Option<Timestamp>,
    /// Id of the note that set the state.
    note: Option<u64>,
}

impl ContactStatus {
    /// Computes the state of `member` from all notes of the workspace.
    pub fn new(notes: &[ContactNote], review: ReviewId, member: MemberId) -> Self {
        let notes: Vec<_> =
            notes.iter().filter(|it| it.review == review && it.member == member).collect();
        let mut status = Self::default();
        for note in &notes {
            if notes.iter().all(|it| it.entry.event != ContactEvent::TakenBack(note.id)) {
                status.apply(note);
            }
        }
        if status.state.is_unsent() && status.unsent_letter.is_some() {
            status.state = if status.is_opened {
                ContactState::NotMarkedAsSent
            } else {
                ContactState::MailNotOpened
            };
        }
        status
    }

    fn apply(&mut self, note: &ContactNote) {
        let ContactEntry { event, at, words } = &note.entry;
        if matches!(event, ContactEvent::Opened(_) | ContactEvent::Sent(_)) {
            self.last_written = Some(*at);
        }
        let state = match *event {
            ContactEvent::Written(letter) | ContactEvent::Opened(letter) => {
                self.is_opened &= self.unsent_letter == Some(letter);
                self.is_opened |= *event == ContactEvent::Opened(letter);
                self.unsent_letter = Some(letter);
                return;
            }
            ContactEvent::AddressChanged if self.state == ContactState::Bounced => {
                *self = Self::default();
                return;
            }
            ContactEvent::AddressChanged => {
                // A mail that was never marked as sent may have had no address at all.
                if self.state.is_unsent() {
                    self.last_written = None;
                }
                self.unsent_letter = None;
                self.is_opened = false;
                return;
            }
            ContactEvent::TakenBack(_) => return,
            // A facilitator who didn't know yet may have sent a reminder. Only a new request lifts
            // the stop.
            ContactEvent::Sent(Letter::Reminder) | ContactEvent::Away
                if self.state.stops_mails() =>
            {
                self.unsent_letter = None;
                self.is_opened = false;
                return;
            }
            ContactEvent::Sent(Letter::Request) => ContactState::Asked,
            ContactEvent::Sent(Letter::Reminder) => ContactState::Reminded,
            ContactEvent::Sent(Letter::Thanks) => ContactState::Thanked,
            ContactEvent::Bounced => ContactState::Bounced,
            ContactEvent::Away => ContactState::Away,
            ContactEvent::Declined => ContactState::Declined,
        };
        *self = Self {
            state,
            since: Some(*at),
            words: words.clone(),
            last_written: self.last_written,
            note: Some(note.id),
            ..Self::default()
        };
    }

    /// Returns whether the user has yet to write to the person, and nothing came from them or their
    /// mail server.
    pub fn needs_request(&self) -> bool {
        self.state.is_unsent() && self.last_written.is_none()
    }

    /// Returns the entry that says that the mail was sent, if there is one.
    pub fn mark_as_sent(&self, now: Timestamp) -> Option<ContactEntry> {
        Some(ContactEntry::new(ContactEvent::Sent(self.unsent_letter?), now))
    }

    /// Returns the entry that restores the state before this one, if there is one.
    pub fn take_back(&self, now: Timestamp) -> Option<ContactEntry> {
        Some(ContactEntry::new(ContactEvent::TakenBack(self.note?), now))
    }
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*, sample::select};

    use super::*;

    const EVENTS: [ContactEvent; 9] = [
        ContactEvent::Written(Letter::Request),
        ContactEvent::Opened(Letter::Request),
        ContactEvent::Opened(Letter::Reminder),
        ContactEvent::AddressChanged,
        ContactEvent::Sent(Letter::Reminder),
        ContactEvent::Away,
        ContactEvent::Sent(Letter::Request),
        ContactEvent::Bounced,
        ContactEvent::Declined,
    ];

    fn status(events: &[ContactEvent]) -> ContactStatus {
        let review = ReviewId::from_bytes([0; _]);
        let member = MemberId::from_bytes([0; _]);
        let mut notes = Vec::new();
        for (event, id) in events.iter().zip(0..) {
            notes.push(ContactNote {
                id,
                review,
                member,
                entry: ContactEntry::new(*event, Timestamp(id)),
            });
        }
        ContactStatus::new(&notes, review, member)
    }

    proptest! {
        #[test]
        fn unsent_mails_ask_nobody(events in vec(select(EVENTS[..4].to_vec()), 0..8)) {
            prop_assert!(status(&events).state.is_unsent());
        }

        #[test]
        fn a_refusal_outlasts_reminders(mut events in vec(select(EVENTS[..6].to_vec()), 0..8)) {
            events.insert(0, ContactEvent::Declined);
            prop_assert_eq!(status(&events).state, ContactState::Declined);
        }

        #[test]
        fn a_refusal_can_be_taken_back(mut events in vec(select(EVENTS.to_vec()), 0..8)) {
            let before = status(&events);
            events.push(ContactEvent::Declined);
            events.push(status(&events).take_back(Timestamp(0)).unwrap().event);
            prop_assert_eq!(status(&events), before);
        }
    }
}
