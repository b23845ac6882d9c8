//! Requests for answers that facilitators sent, with their secrets and addresses, and what became
//! of them.
//!
//! Each request has a random secret, which gives the *code* that the reply has to contain.
//! `replica::guest_requests` explains how requests are stored. The order of all fields and variants
//! is the stored format.

use std::{collections::BTreeSet, fmt};

use muster_base::{
    ids::{ActionId, MemberId, NodeId, ReviewId},
    names::is_same_name,
    time::{Date, Timestamp},
};
use muster_model::content::action::ActionAssignee;
use muster_scoring::answer::AnswerRoute;
use serde::{Deserialize, Serialize};

/// Characters of a code: Crockford's Base32, in which they are hard to confuse.
pub const CODE_CHARACTERS: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// A member who is about to be asked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AskedMember {
    pub member: MemberId,
    /// E-mail address; `None` keeps the last one, and an empty one removes it.
    pub address: Option<String>,
    /// Way in which a guest is to answer; `None` keeps the last one.
    pub route: Option<AnswerRoute>,
    /// Without one, address and route are only kept for later.
    pub entry: Option<ContactEntry>,
}

/// The kind of a mail to a respondent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Letter {
    Request,
    Reminder,
    Thanks,
}

/// A step in asking a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ContactEvent {
    Written(Letter),
    /// The user got the mail or its text, and may have sent it.
    Opened(Letter),
    /// The user said that they sent it.
    Sent(Letter),
    Bounced,
    Away,
    Declined,
    AddressChanged,
    /// The note with this id was a mistake.
    TakenBack(u64),
}

/// An event with its time, and the words of the member or their mail server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactEntry {
    pub event: ContactEvent,
    /// As claimed. It orders nothing.
    pub at: Timestamp,
    /// Stored as the member's free text, so that they can be erased.
    #[serde(skip)]
    pub words: String,
}

impl ContactEntry {
    /// Creates an entry without words.
    pub fn new(event: ContactEvent, at: Timestamp) -> Self {
        Self { event, at, words: String::new() }
    }
}

/// A stored [`ContactEntry`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactNote {
    /// Random.
    pub id: u64,
    pub review: ReviewId,
    pub member: MemberId,
    pub entry: ContactEntry,
}

/// A service with which a company makes its forms.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum FormTool {
    #[default]
    Microsoft,
    Google,
    LimeSurvey,
}

/// A form as it was written. Later mails describe it from this, whatever has been assigned since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormOutline {
    pub review: ReviewId,
    pub tool: FormTool,
    pub parts: Vec<FormPart>,
    /// Whether each person answers one of several parts. Otherwise none overlap.
    pub has_choice: bool,
    /// Empty until the user has made the form.
    pub link: String,
}

/// A section of a form: the questions that one group of people answers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormPart {
    pub title: String,
    pub questions: Vec<NodeId>,
}

/// Changes to what all later requests share. `None` keeps a value.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RequestSettings {
    /// The text with which requests begin; an empty one restores the default.
    pub opening: Option<String>,
    pub form: Option<FormOutline>,
}

/// A note on the way in which a member is asked. It contains no secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestNote {
    pub review: ReviewId,
    pub member: MemberId,
    /// Way in which a guest is to answer from now on.
    pub route: AnswerRoute,
}

impl AskedMember {
    /// Creates a change that only notes `entry`.
    pub fn noting(member: MemberId, entry: ContactEntry) -> Self {
        Self { member, address: None, route: None, entry: Some(entry) }
    }

    /// Returns the note about the member's route, if one was chosen.
    pub fn to_note(&self, review: ReviewId) -> Option<RequestNote> {
        Some(RequestNote { review, member: self.member, route: self.route? })
    }
}

/// A request to one member.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRequest {
    pub review: ReviewId,
    /// The member who was asked; `None` for an owner of actions who isn't a member.
    pub member: Option<MemberId>,
    /// E-mail address at which the member was asked; empty if unknown.
    pub address: String,
    /// Secret of the request. It must never be logged.
    pub secret: [u8; 32],
    /// Derived from the control history on reading.
    #[serde(skip)]
    pub exposure: RequestExposure,
}

/// Readers of a request who have since lost the right to read it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RequestExposure {
    /// All readers still have the right.
    #[default]
    None,
    /// A revoked device of a facilitator, or a replaced recovery code. The secret isn't given out
    /// again.
    FormerDevice,
    /// A member who is no longer a facilitator. The secret no longer proves who answered, either.
    FormerFacilitator,
}

impl SentRequest {
    /// Returns the code of the request, such as `K7QM-2X9A`. It has 40 random bits.
    pub fn code(&self) -> String {
        let bytes = blake3::derive_key("muster request code v1", &self.secret);
        let character = |byte: &u8| CODE_CHARACTERS.chars().nth(usize::from(byte % 32));
        let mut code: String = bytes.iter().take(8).filter_map(character).collect();
        code.insert(4, '-');
        code
    }
}

impl fmt::Debug for SentRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SentRequest").field("member", &self.member).finish_non_exhaustive()
    }
}

/// An action or routine as it was when its owner was asked for its status.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskedAction {
    pub id: ActionId,
    pub title: String,
    pub due: Option<Date>,
}

/// An owner of actions who is about to be asked for their status.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AskedOwner {
    pub owner: ActionAssignee,
    /// E-mail address; empty if unknown.
    pub address: String,
    /// In the order of the mail.
    pub actions: Vec<AskedAction>,
}

/// A request for the status of actions. Each has its own code, so the numbers of its lines keep
/// their meaning.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatusRequest {
    /// It has either a member or an address. A member's address is kept with their other requests,
    /// where it can be erased.
    pub sent: SentRequest,
    /// Name of an owner who isn't a member.
    pub name: String,
    /// Time at which it was written, as claimed.
    pub written: Timestamp,
    /// In the order of the mail.
    pub actions: Vec<AskedAction>,
}

impl StatusRequest {
    /// Returns the recipient.
    pub fn owner(&self) -> ActionAssignee {
        let named = || ActionAssignee::Named(self.name.clone());
        self.sent.member.map_or_else(named, ActionAssignee::Member)
    }
}

/// The part of the [`RequestBook`] that says how far asking has come. It has no secret, address or
/// words, so the node publishes it with every snapshot.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ContactLog {
    /// In the order in which they were written.
    pub contacts: Vec<ContactNote>,
    /// The oldest first.
    routes: Vec<RequestNote>,
    /// The members who have a request in any review.
    asked: BTreeSet<MemberId>,
}

impl ContactLog {
    /// Returns the way that was last chosen for `guest`, in any review.
    pub fn route(&self, guest: MemberId) -> Option<AnswerRoute> {
        last_route(&self.routes, guest)
    }

    /// Returns whether `member` has a request in any review.
    pub fn has_request(&self, member: MemberId) -> bool {
        self.asked.contains(&member)
    }
}

fn last_route(notes: &[RequestNote], guest: MemberId) -> Option<AnswerRoute> {
    notes.iter().rfind(|it| it.member == guest).map(|it| it.route)
}

/// The requests of a workspace that this device can read.
#[derive(Debug, Clone)]
pub struct RequestBook {
    /// The oldest first.
    pub(crate) requests: Vec<SentRequest>,
    /// The oldest first.
    notes: Vec<RequestNote>,
    /// Texts with which facilitators began their requests, the oldest first.
    openings: Vec<String>,
    /// Requests for the status of actions, the oldest first.
    pub status_requests: Vec<StatusRequest>,
    /// In the order in which they were written.
    pub contacts: Vec<ContactNote>,
    /// The oldest first.
    pub forms: Vec<FormOutline>,
}

impl RequestBook {
    /// Creates the book of `requests`, the oldest first.
    pub fn new(requests: Vec<SentRequest>) -> Self {
        Self {
            requests,
            notes: Vec::new(),
            openings: Vec::new(),
            contacts: Vec::new(),
            forms: Vec::new(),
            status_requests: Vec::new(),
        }
    }

    /// Adds the notes, the oldest first.
    #[must_use]
    pub fn with_notes(self, notes: Vec<RequestNote>) -> Self {
        Self { notes, ..self }
    }

    /// Adds the texts with which facilitators began their requests, the oldest first.
    #[must_use]
    pub fn with_openings(self, openings: Vec<String>) -> Self {
        Self { openings, ..self }
    }

    /// Returns the facilitator's own opening for new requests; `None` for the default.
    pub fn opening(&self) -> Option<&str> {
        self.openings.last().map(String::as_str).filter(|it| !it.is_empty())
    }

    /// Returns all openings that replies may quote.
    pub fn openings(&self) -> &[String] {
        &self.openings
    }

    /// Returns the way that was last chosen for `guest`, in any review.
    pub fn route(&self, guest: MemberId) -> Option<AnswerRoute> {
        last_route(&self.notes, guest)
    }

    /// Returns the part that the node publishes.
    pub fn into_log(self) -> ContactLog {
        let mut contacts = self.contacts;
        for note in &mut contacts {
            note.entry.words.clear();
        }
        let asked = self.requests.iter().filter_map(|it| it.member).collect();
        ContactLog { contacts, routes: self.notes, asked }
    }

    /// Returns the form that was last written for `review`.
    pub fn form(&self, review: ReviewId) -> Option<&FormOutline> {
        self.forms.iter().rfind(|it| it.review == review)
    }

    /// Returns all requests, the oldest first.
    pub fn requests(&self) -> &[SentRequest] {
        &self.requests
    }

    /// Returns the code with which `member` was last asked in `review`.
    pub fn code(&self, review: ReviewId, member: MemberId) -> Option<String> {
        self.latest(review, Some(member)).map(SentRequest::code)
    }

    /// Returns the address at which `member` was last asked in `review`, or else in any review;
    /// empty if unknown.
    pub fn address(&self, review: ReviewId, member: MemberId) -> &str {
        let in_any_review = || self.requests.iter().rfind(|it| it.member == Some(member));
        self.latest(review, Some(member)).or_else(in_any_review).map_or("", |it| &it.address)
    }

    /// Like [`Self::address`], for the owner of an action.
    pub fn owner_address(&self, review: ReviewId, owner: &ActionAssignee) -> &str {
        match owner {
            ActionAssignee::Member(member) => self.address(review, *member),
            ActionAssignee::Named(name) => {
                let last = self.status_requests.iter().rfind(|it| is_same_name(&it.name, name));
                last.map_or("", |it| &it.sent.address)
            }
        }
    }

    /// Returns whether the code of `request` may be known to another person than the one who was
    /// asked: a former facilitator, or the holder of an address that was corrected since.
    pub fn is_shared(&self, request: &SentRequest) -> bool {
        let latest = self.latest(request.review, request.member).unwrap_or(request);
        let is_corrected =
            !request.address.is_empty() && !request.address.eq_ignore_ascii_case(&latest.address);
        is_corrected || request.exposure == RequestExposure::FormerFacilitator
    }

    pub(crate) fn latest(
        &self,
        review: ReviewId,
        member: Option<MemberId>,
    ) -> Option<&SentRequest> {
        self.requests.iter().rfind(|it| it.review == review && it.member == member)
    }
}
