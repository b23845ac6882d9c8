//! Mails that say something about a person without answering: bounces, absence notices and
//! refusals.
//!
//! Bounces and absence notices are recognised by their headers. Only the user can tell a refusal.

use std::collections::BTreeSet;

use muster_base::ids::MemberId;
use muster_core::{
    collect::contact::ContactState,
    text::{i18n::tr, labels},
};
use muster_model::snapshot::Workspace;
use muster_sync::format::request_book::{AskedMember, ContactEntry};

use crate::{
    ask::request_code::RequestCodes,
    mail::ReceivedMail,
    response::{IntakeContext, ReceivedResponse, UnreadReason},
};

/// A state that a mail suggests for a member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    pub member: MemberId,
    pub state: ContactState,
    /// Whether the import records it.
    pub is_ticked: bool,
}

impl Notice {
    /// Returns the label of its tick box.
    pub fn describe(&self, workspace: &Workspace) -> String {
        tr!(
            "ask-state-note",
            name = labels::member_name(workspace, self.member),
            state = self.state.label()
        )
    }
}

impl ReceivedResponse {
    /// Returns the changes that record the ticked notices.
    pub fn state_changes(&self) -> Vec<AskedMember> {
        let ticked = self.context.notices.iter().filter(|it| it.is_ticked);
        ticked
            .filter_map(|it| Some(AskedMember::noting(it.member, self.to_entry(it.state)?)))
            .collect()
    }

    fn to_entry(&self, state: ContactState) -> Option<ContactEntry> {
        let context = &self.context;
        let words = if state == ContactState::Declined {
            context.remarks.join(" ")
        } else if context.notices.len() > 1 {
            // The text names other people, whose words must stay erasable.
            String::new()
        } else {
            context.text.clone()
        };
        state.to_entry(self.at, &words)
    }
}

/// Adds the notices of `mail` to its `response`, unless they were recorded before.
pub(crate) fn add_notices(
    context: IntakeContext<'_>,
    mail: &ReceivedMail,
    response: &mut ReceivedResponse,
) {
    if response.is_foreign || response.has_answers() || response.context.predates_review {
        return;
    }
    let book = context.requests;
    let is_automatic =
        response.context.unread.iter().any(|it| it.reason == UnreadReason::AutomaticReply);
    let review = response.review;
    let members_in = |text: &str| -> BTreeSet<MemberId> {
        let words = text.split(|it: char| it.is_whitespace() || "<>,;:()[]\"".contains(it));
        let addresses: BTreeSet<String> = words
            .filter(|it| it.contains('@'))
            .map(|it| it.trim_end_matches('.').to_lowercase())
            .collect();
        let others = context
            .workspace
            .members
            .keys()
            .copied()
            .filter(|it| Some(*it) != context.workspace.me);
        others.filter(|it| addresses.contains(&book.address(review, *it).to_lowercase())).collect()
    };
    let (state, members, is_certain) = if mail.unread == Some(UnreadReason::NotDelivered) {
        let subjects = std::iter::once(mail).chain(&mail.forwarded).map(|it| &it.subject);
        let codes = RequestCodes::new(book);
        let request =
            subjects.chain(&mail.texts).find_map(|it| codes.find(it)).map(|(request, _)| request);
        match (failed_recipients(mail), request) {
            (_, Some(it)) if book.is_shared(it) => return,
            (Some(failed), _) if failed.is_empty() => return,
            (_, Some(it)) => {
                response.review = it.review;
                response.is_review_named = true;
                (ContactState::Bounced, it.member.into_iter().collect(), true)
            }
            (Some(failed), None) => (ContactState::Bounced, members_in(&failed), true),
            (None, None) => {
                // The text may quote all recipients of the returned mail.
                let named = members_in(&response.context.text);
                let is_certain = named.len() == 1;
                (ContactState::Bounced, named, is_certain)
            }
        }
    } else if is_automatic {
        (ContactState::Away, members_in(&mail.address), true)
    } else if mail.unread.is_none() {
        (ContactState::Declined, members_in(&mail.address), false)
    } else {
        return;
    };
    let is_ticked = is_certain && !mail.has_failed_dmarc && !mail.has_several_senders;
    response.context.notices =
        members.into_iter().map(|member| Notice { member, state, is_ticked }).collect();
    let Some(entry) = response.to_entry(state) else { return };
    let is_same = |it: &ContactEntry| {
        it.event == entry.event
            && if response.is_dated { it.at == entry.at } else { it.words == entry.words }
    };
    let noted: Vec<MemberId> =
        book.contacts.iter().filter(|it| is_same(&it.entry)).map(|it| it.member).collect();
    for notice in &mut response.context.notices {
        notice.is_ticked &= !noted.contains(&notice.member);
    }
}

/// Returns the lines of a delivery report (RFC 3464) that name recipients for whom delivery has
/// failed; `None` if `mail` has no such report. A delay is no failure.
fn failed_recipients(mail: &ReceivedMail) -> Option<String> {
    let mut texts = mail
        .attachments
        .iter()
        .filter_map(|it| str::from_utf8(&it.bytes).ok())
        .map(str::to_lowercase);
    let report = texts.find(|it| it.contains("final-recipient:"))?.replace(['\r', ' '], "");
    let failed = report.split("\n\n").filter(|it| it.contains("action:failed"));
    Some(
        failed
            .flat_map(str::lines)
            .filter(|it| it.contains("-recipient:"))
            .collect::<Vec<_>>()
            .join("\n"),
    )
}
