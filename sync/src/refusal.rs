//! Reasons why a requested change is refused.
//!
//! The reason is data, so that it can be translated. `Display` writes English.

use muster_model::{
    control::fold::RejectReason,
    document::InvalidEdit,
    framework::{answer_check::AnswerError, settings::SettingError},
    ids::NodeId,
    plan::PlanError,
};

/// Longest name, in characters.
pub(crate) const LONGEST_NAME: usize = 200;

/// Reason why nothing was written.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum EditRefusal {
    /// The operation would have no effect in the control history.
    #[error("{0}")]
    Void(#[from] RejectReason),
    #[error("there is no such review in this workspace")]
    NoReview,
    #[error("there is no such review in this assessment")]
    NoReviewInAssessment,
    #[error("there is no such assessment in this workspace")]
    NoAssessment,
    #[error("the review is closed")]
    ReviewClosed,
    /// Settings that affect the result, such as the baseline or counted numbers, can't change in a closed review.
    #[error("the review is closed: what narrows or counts belongs to the next one")]
    ClosedToSettings,
    #[error("the review is not revealed yet: nobody else could check what you sign")]
    NotRevealed,
    #[error("an observer does not answer")]
    Observer,
    #[error(
        "a strict review has no guests: whoever records their answers would know them before the reveal"
    )]
    StrictHasNoGuests,
    #[error("{name} answers with Muster: only answers of guests are recorded by others")]
    NotAGuest { name: String },
    /// A guest can't have a higher role: the facilitator who records for them holds their signing keys, and would gain
    /// it too.
    #[error("a guest only answers: other roles need Muster on a device of their own")]
    GuestRole,
    #[error("this device was not admitted to the workspace yet")]
    NotAdmitted,
    #[error(
        "you were removed from this workspace: what is here stays readable, and nothing can be added"
    )]
    MemberRemoved,
    #[error(
        "this device was taken out of the workspace: what is here stays readable, and nothing can be added"
    )]
    DeviceRevoked,
    #[error("only a facilitator or an owner records what the group agreed on")]
    OnlyFacilitatorsAgree,
    #[error(
        "only facilitators and owners of the workspace change the plan; the owner of an action can set its status"
    )]
    OnlyFacilitatorsPlan,
    #[error("the owner of an action is no member of this workspace")]
    ActionOwnerUnknown,
    #[error("an assignment names somebody who is not a member")]
    AssignedStranger,
    #[error("the framework has no “{node}” to assign")]
    AssignedUnknown { node: NodeId },
    #[error("the framework has no question “{question}”")]
    NoQuestion { question: NodeId },
    #[error("there is nothing to submit yet: answer a question first")]
    NothingToSubmit,
    #[error("the framework pack has not arrived yet: sync first")]
    PackNotHere,
    #[error("the framework pack has {problems} problems: {first}")]
    BadPack { problems: usize, first: String },
    /// The target of a migration isn't a version of the assessment's framework.
    #[error("an assessment goes on by another version of its framework only")]
    OtherFramework,
    #[error("the framework has not arrived yet: there is no result to sign")]
    NothingToSign,
    #[error("the result changed while you looked: its fingerprint is {fingerprint} now")]
    ResultMoved { fingerprint: String },
    #[error("the key to write with is not on this device")]
    NoKey,
    #[error(
        "no owner would be left, and only the recovery code would help: make another member an owner first"
    )]
    LastOwner,
    #[error("this is not the recovery code of this workspace")]
    OtherCode,
    #[error("this recovery code was replaced by a new one")]
    CodeReplaced,
    /// The recovery code was entered on a device that belongs to no member.
    #[error("this device is not a member’s: give the address of one that is")]
    OtherDevice,
    /// The device has no join request that waits for a decision.
    #[error("that device is not waiting")]
    NotWaiting,
    #[error("no answer that can be read here names this file")]
    FileUnnamed,
    #[error("evidence belongs to an answer: answer the question first")]
    NoAnswerToProve,
    #[error("this workspace is on this device already")]
    HereAlready,
    #[error("only a facilitator or an owner sets targets, baselines and counted numbers")]
    OnlyFacilitatorsSet,
    #[error("answers that count can't be read on this device: it can't tell what it would sign")]
    SealedToSign,
    #[error("the device that asks has no usable key to receive keys with")]
    NoUsableKey,
    /// The device was admitted, but the connection ended before it had received everything.
    #[error(
        "you were admitted, but the other device went away before everything arrived; the rest comes with the next exchange"
    )]
    JoinIncomplete,
    #[error("you are a member of this workspace on this device already")]
    MemberAlready,
    /// This device was revoked, or its member was removed.
    #[error(
        "this device was in that workspace and is out: remove the workspace from it first, then come in as a new device"
    )]
    DeviceWasRemoved,
    #[error("{what} needs a name of 1 to {most} printable characters")]
    BadName { what: NamedItem, most: usize },
    #[error("{what} has at most {most} characters")]
    TooLong { what: LimitedText, most: usize },
    /// The name is reserved: in commands, names such as `me` refer to the user.
    #[error("“{name}” means yourself in commands: use a name")]
    OwnName { name: String },
    /// Another item of the same kind has the name.
    #[error("{}", name_taken_text(*what, name))]
    NameTaken { what: NamedItem, name: String },
    #[error("{0}")]
    Answer(#[from] AnswerError),
    #[error("{0}")]
    Setting(#[from] SettingError),
    #[error("{0}")]
    Plan(#[from] PlanError),
    #[error("{0}")]
    InvalidEdit(#[from] InvalidEdit),
    /// Message of another device or component, in English.
    #[error("{0}")]
    Words(String),
}

/// Item that has a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NamedItem {
    Workspace,
    Member,
    Device,
    Assessment,
    /// The scope of an assessment.
    Scope,
    Review,
}

impl std::fmt::Display for NamedItem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Workspace => "a workspace",
            Self::Member => "a member",
            Self::Device => "a device",
            Self::Assessment => "an assessment",
            Self::Scope => "a scope",
            Self::Review => "a review",
        })
    }
}

/// Kind of text that has a length limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LimitedText {
    /// The reason of an agreed answer.
    Reason,
    /// Statement of a member who disagrees with an agreed answer.
    Dissent,
    /// The note under a signature.
    SignOffNote,
    /// The note on the person invited.
    InvitationNote,
    /// The name of a team.
    Team,
}

impl std::fmt::Display for LimitedText {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Reason => "the reason of an agreed answer",
            Self::Dissent => "a dissent",
            Self::SignOffNote => "the note under a signature",
            Self::InvitationNote => "the note on an invitation",
            Self::Team => "the name of a team",
        })
    }
}

impl LimitedText {
    /// Refuses `text` if it is longer than `most` characters.
    pub(crate) fn check_length(self, text: &str, most: usize) -> Result<(), EditRefusal> {
        let fits = text.chars().count() <= most;
        if fits { Ok(()) } else { Err(EditRefusal::TooLong { what: self, most }) }
    }
}

fn name_taken_text(what: NamedItem, name: &str) -> String {
    match what {
        NamedItem::Workspace => format!("this device already has a workspace called “{name}”"),
        NamedItem::Member => format!(
            "another member is already called “{name}”: add something that tells them apart, such as the department"
        ),
        NamedItem::Device => format!("you already have another device called “{name}”"),
        NamedItem::Assessment | NamedItem::Scope => {
            format!("there is already an assessment called “{name}”")
        }
        NamedItem::Review => format!("this assessment already has a review called “{name}”"),
    }
}

impl EditRefusal {
    /// Returns the refusal of a new member without a usable name.
    pub fn nameless_member() -> Self {
        Self::BadName { what: NamedItem::Member, most: LONGEST_NAME }
    }

    /// Returns the refusal of a name that another item of the same kind has.
    pub(crate) fn name_taken(what: NamedItem, name: &str) -> Self {
        Self::NameTaken { what, name: name.trim().to_owned() }
    }
}

impl From<String> for EditRefusal {
    fn from(words: String) -> Self {
        Self::Words(words)
    }
}

impl From<&str> for EditRefusal {
    fn from(words: &str) -> Self {
        Self::Words(words.to_owned())
    }
}
