//! Model of invitations: their recipients, the rights that they give, and their texts.

use muster_model::{
    control::op::Role,
    edit::Contact,
    ids::{InviteId, NodeId},
    intent::{CreateTicket, IntentContext, PlannedInvitation},
    time::Timestamp,
    workspace::Workspace,
};
use muster_sync::{node::state::SyncState, ticket::Ticket};
use muster_system::local_time;
use muster_view::text::{
    folder,
    i18n::tr,
    invitation::{InvitationText, describe_second_sitting},
    labels, members, refusal,
};

/// An invitation that is still to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WantedInvitation {
    pub recipient: Contact,
    pub terms: PlannedInvitation,
}

impl WantedInvitation {
    /// Addresses an invitation for a further device to the member who owns it.
    pub fn for_device(workspace: &Workspace, terms: PlannedInvitation) -> Self {
        let name =
            terms.member.map(|it| labels::member_label(workspace, it).name).unwrap_or_default();
        Self { recipient: Contact { name, address: String::new() }, terms }
    }
}

/// A new ticket, as the page shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewTicket {
    pub id: InviteId,
    pub recipient: Contact,
    /// Subject of the mail.
    pub subject: String,
    /// Text of the ticket.
    pub text: String,
    /// The ticket with instructions for the invited person, to paste into a mail.
    pub letter: String,
    /// The same as the content of a file.
    pub file_text: String,
    /// The steps that are left to the inviter.
    pub next_step: String,
    /// Sentence about the rights that the ticket gives, or why it is no longer valid.
    pub sentence: String,
    /// Whether it can still be used.
    pub is_valid: bool,
}

/// Plans the invitation behind a ticket. The error is the reason for a disabled control.
pub fn plan_ticket(
    workspace: &Workspace,
    ticket: &CreateTicket,
    now: Timestamp,
) -> Result<PlannedInvitation, String> {
    let context = IntentContext { workspace, now, today: local_time::local_day(now) };
    ticket.plan(&context).map_err(|it| refusal::headline(&it))
}

/// Returns whether `ticket` names the way by which the workspace exchanges changes now.
pub(super) fn names_way(ticket: &Ticket, sync: &SyncState) -> bool {
    if ticket.relay != sync.relay || ticket.required_mode().uses_relay() != sync.mode.uses_relay() {
        return false;
    }
    match folder::shared_folder(sync) {
        Some(_) => ticket.folder.is_some(),
        None => ticket.folder.is_none() && has_address(ticket) == sync.address.is_some(),
    }
}

fn has_address(ticket: &Ticket) -> bool {
    ticket.relay.is_some()
        || ticket.hosts.iter().any(|it| !it.sockets.is_empty() || it.relay.is_some())
}

/// Returns a sentence about everything that the holder of a ticket can do.
pub fn describe_rights(workspace: &Workspace, invitation: &PlannedInvitation) -> String {
    let day = members::describe_expiry(invitation.expires, |it| {
        labels::format_day(local_time::local_day(it))
    });
    if let Some(member) = invitation.member {
        let name = labels::member_label(workspace, member).name;
        if workspace.is_guest(member) {
            return tr!("invite-can-guest", name = name, day = day);
        }
        return tr!("invite-can-my-device", name = name, day = day);
    }
    member_sentence(invitation, &dimension_titles(workspace, &invitation.dimensions), &day)
}

fn member_sentence(invitation: &PlannedInvitation, dimensions: &[String], day: &str) -> String {
    let titles: Vec<&str> = dimensions.iter().map(String::as_str).collect();
    let times = tr!("invite-times", n = invitation.uses);
    let entry =
        if invitation.auto_admit { tr!("invite-at-once") } else { tr!("invite-owner-first") };
    let role = role_with_article(invitation.role);
    match titles.as_slice() {
        [] => tr!("invite-can", role = role, times = times, day = day, entry = entry),
        some => tr!(
            "invite-can-answer",
            role = role,
            dimensions = labels::join_names(some),
            times = times,
            day = day,
            entry = entry
        ),
    }
}

fn role_with_article(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("invite-as-observer"),
        Role::Respondent => tr!("invite-as-respondent"),
        Role::Facilitator => tr!("invite-as-facilitator"),
        Role::Owner => tr!("invite-as-owner"),
    }
}

fn dimension_titles(workspace: &Workspace, ids: &[NodeId]) -> Vec<String> {
    let title = |id: &NodeId| {
        let mut frameworks = workspace.frameworks.values();
        frameworks.find_map(|it| Some(it.localized(&it.node(id)?.text).to_owned()))
    };
    ids.iter().map(|it| title(it).unwrap_or_else(|| it.to_string())).collect()
}

impl NewTicket {
    /// Collects what the page shows of `ticket`; `None` if it is for another workspace.
    pub fn new(
        workspace: &Workspace,
        ticket: &Ticket,
        recipient: &Contact,
        now: Timestamp,
    ) -> Option<Self> {
        if ticket.workspace != workspace.id {
            return None;
        }
        let invite = workspace.invites.get(&ticket.invite_id());
        let sentence = match invite {
            None => tr!("invite-anybody").to_owned(),
            Some(it) if it.revoked => tr!("invite-ticket-revoked").to_owned(),
            Some(it) if it.uses_left == 0 => tr!("invite-ticket-used-up").to_owned(),
            Some(it) if it.expires <= now => tr!("invite-ticket-expired").to_owned(),
            Some(it) => {
                let mut sentences = vec![describe_rights(workspace, &it.terms())];
                sentences.extend(describe_second_sitting(ticket).map(str::to_owned));
                sentences.join(" ")
            }
        };
        let is_valid = invite.is_none_or(|it| members::why_unusable(it, now).is_none());
        let next_step = match &ticket.folder {
            Some(name) => tr!("invite-secret-folder", name = name),
            None if has_address(ticket) => tr!("invite-secret").to_owned(),
            None if ticket.answerable_questionnaire().is_some() => {
                tr!("invite-secret-answers").to_owned()
            }
            None => tr!("invite-secret-file").to_owned(),
        };
        let invitation = InvitationText::new(workspace, ticket);
        Some(Self {
            text: ticket.to_string(),
            id: ticket.invite_id(),
            recipient: recipient.clone(),
            subject: invitation.subject().to_owned(),
            letter: invitation.letter(&recipient.name),
            file_text: invitation.file_text(),
            next_step,
            sentence,
            is_valid,
        })
    }
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};

    use super::*;

    fn check(role: Role, dimensions: &[&str], uses: u32, expected: &Expect) {
        let titles: Vec<String> = dimensions.iter().map(|it| (*it).to_owned()).collect();
        let invitation = PlannedInvitation {
            role,
            member: None,
            dimensions: Vec::new(),
            uses,
            expires: Timestamp::default(),
            auto_admit: role == Role::Respondent,
            note: String::new(),
        };
        expected.assert_eq(&member_sentence(&invitation, &titles, "2026-11-28"));
    }

    #[test]
    fn the_sentence_says_all_that_a_ticket_allows() {
        check(
            Role::Respondent,
            &["Leadership", "Staffing"],
            1,
            &expect![
                "Anyone with this invitation can join as a respondent, to answer Leadership and Staffing: once, until 2026-11-28. No approval is needed."
            ],
        );
        check(
            Role::Owner,
            &[],
            1,
            &expect![
                "Anyone with this invitation can join as an owner: once, until 2026-11-28. An owner must approve each request."
            ],
        );
        check(
            Role::Observer,
            &[],
            20,
            &expect![
                "Anyone with this invitation can join as an observer: 20 times, until 2026-11-28. An owner must approve each request."
            ],
        );
    }
}
