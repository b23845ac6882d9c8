//! The status of actions, as their owners report it by mail.
//!
//! `request` writes the mails. Their replies are read and kept like those with answers. `statement` interprets the words
//! about one action, and `preview` compares them with the plan and records them.

pub mod preview;
pub mod request;
pub(crate) mod statement;

use muster_base::{
    ids::{ActionId, AssessmentId, ReviewId},
    names::is_same_name,
    time::Timestamp,
};
use muster_core::text::{
    i18n::{Locale, with_locale},
    labels,
};
use muster_model::{
    content::action::{Action, ActionAssignee},
    snapshot::Workspace,
};
use muster_scoring::framework::RoutineFigure;
use muster_sync::format::request_book::{AskedAction, RequestExposure, StatusRequest};

pub use self::statement::ReportedStatus;
use crate::{
    mail::reply::status_lines::{self, ParsedStatus},
    response::{
        IntakeContext, ResponseContext, UnreadLine, UnreadReason,
        sender::{DoubtReason, ReplyDelivery, find_mail_doubt},
    },
};

/// The part of a reply that is about actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusReply {
    /// The person who was asked.
    pub owner: ActionAssignee,
    /// Time at which the request was written.
    pub requested: Timestamp,
    /// Reason why the mail may be from another person, until the user has confirmed it.
    pub doubt: Option<DoubtReason>,
    pub lines: Vec<StatusLine>,
}

/// The words of a reply about one action, with the user's decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusLine {
    pub asked: AskedAction,
    /// Empty if the reply has none.
    pub words: String,
    /// Whether the words are in an earlier mail that the reply quotes.
    pub is_quoted: bool,
    /// A date or figure that the user has typed.
    pub typed: String,
    /// The user's decision, which overrides any doubt about this line.
    pub choice: Option<StatusChoice>,
}

/// A decision of the user about a line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StatusChoice {
    Take(ReportedStatus),
    LeaveOut,
}

impl StatusReply {
    pub(crate) fn has_words(&self) -> bool {
        self.lines.iter().any(|it| !it.words.is_empty())
    }
}

/// Reads a reply to `request`. The first of `texts` is the one that a mail program shows.
pub(crate) fn read_reply(
    context: IntakeContext<'_>,
    request: &StatusRequest,
    delivery: ReplyDelivery<'_>,
    texts: &[String],
) -> ResponseContext {
    let mails = [Locale::English, Locale::German]
        .map(|it| with_locale(it, || request::StatusMail::new(context.workspace, request)));
    let parse = |text: &str| status_lines::parse_reply(&mails, &request.actions, text);
    let ParsedStatus { lines, remarks } = parse(texts.first().map_or("", String::as_str));
    let mut unread = Vec::new();
    for other in texts.iter().skip(1) {
        for (hidden, shown) in parse(other).lines.into_iter().zip(&lines) {
            if shown.words.is_empty() && !hidden.words.is_empty() {
                unread.push(UnreadLine { text: hidden.words, reason: UnreadReason::Hidden });
            }
        }
    }
    let owner = request.owner();
    let doubt = if request.sent.exposure == RequestExposure::FormerFacilitator {
        Some(DoubtReason::SharedCode)
    } else {
        find_mail_doubt(delivery, context.requests.owner_address(request.sent.review, &owner))
    };
    let status = Some(StatusReply { owner, requested: request.written, doubt, lines });
    ResponseContext { status, unread, remarks, ..ResponseContext::default() }
}

/// Returns the name of the owner of an action.
pub fn owner_name(workspace: &Workspace, owner: &ActionAssignee) -> String {
    match owner {
        ActionAssignee::Member(member) => labels::member_label(workspace, *member).name,
        ActionAssignee::Named(name) => name.clone(),
    }
}

fn is_owned_by(action: &Action, owner: &ActionAssignee) -> bool {
    match (&action.owner, owner) {
        (Some(ActionAssignee::Named(one)), ActionAssignee::Named(other)) => {
            is_same_name(one, other)
        }
        (current, _) => current.as_ref() == Some(owner),
    }
}

/// Returns the assessment that has the plan of `review` now. A plan moves on with a new edition of its framework.
fn planning_assessment(workspace: &Workspace, review: ReviewId) -> Option<AssessmentId> {
    let assessment = workspace.assessments.get(&workspace.reviews.get(&review)?.assessment)?;
    Some(workspace.latest_in_series(assessment).id)
}

pub(crate) fn find_action(
    workspace: &Workspace,
    review: ReviewId,
    id: ActionId,
) -> Option<&Action> {
    workspace.plans.get(&planning_assessment(workspace, review)?)?.actions.get(&id)
}

fn figure_of(action: &Action) -> Option<&RoutineFigure> {
    action.routine.as_ref()?.figure.as_ref()
}

#[cfg(test)]
mod tests;
