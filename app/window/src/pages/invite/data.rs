//! Model of Invite: the kinds of tickets with their rights, and the open invitations.

use std::{collections::BTreeSet, path::PathBuf};

use muster_model::{
    control::op::Role,
    framework::{Framework, Node},
    ids::{InviteId, NodeId, WorkspaceId},
    time::Timestamp,
    workspace::{Invite, ReviewState, Workspace},
};
use muster_sync::{
    node::{command::TicketOptions, state::SyncedWorkspace},
    ticket::Ticket,
};
use muster_system::local_time;
use muster_view::text::{i18n::tr, labels};

use crate::{
    pages::{files, people::data as people, rights},
    task::Task,
};

/// Input on Invite.
#[derive(Debug)]
pub struct InviteDraft {
    /// Workspace that the input is for.
    pub workspace: Option<WorkspaceId>,
    /// Kind of recipient of the ticket.
    pub audience: Option<TicketAudience>,
    /// Dimensions assigned to the invited person.
    pub dimensions: BTreeSet<NodeId>,
    /// Number of uses, as typed.
    pub uses: String,
    /// Validity in days, one of [`DAYS`].
    pub days: u64,
    /// Optional note. Members who may invite see it beside the invitation.
    pub note: String,
    /// The request for the ticket, which is shown once it is made.
    pub ticket: Task<Ticket>,
    /// The dialog that saves the ticket, while it is open.
    pub saving: Option<files::BackgroundTask<PathBuf>>,
}

impl Default for InviteDraft {
    fn default() -> Self {
        Self {
            workspace: None,
            audience: None,
            dimensions: BTreeSet::new(),
            uses: "1".to_owned(),
            days: 7,
            note: String::new(),
            ticket: Task::Idle,
            saving: None,
        }
    }
}

/// Kind of recipient of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TicketAudience {
    /// A new member with this role.
    NewMember(Role),
    /// The user, with another device.
    MyDevice,
}

/// Choices for the validity of a ticket, in days.
pub const DAYS: [u64; 4] = [1, 7, 30, 90];

const DAY_MS: u64 = 86_400_000;
/// Largest number of uses of one ticket.
const MAX_USES: u32 = 1_000;

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct InvitePage {
    /// Kinds of recipients to choose from.
    pub choices: Vec<AudienceChoice>,
    /// Dimensions that can be assigned: id, title, whether it is chosen.
    pub dimensions: Vec<(NodeId, String, bool)>,
    /// Whether the ticket can have several uses.
    pub asks_for_uses: bool,
    /// Problem with the number of uses.
    pub uses_problem: Option<&'static str>,
    /// Sentence about the rights that the ticket gives; empty while input is missing.
    pub sentence: String,
    /// Sentence about missing input, if any.
    pub missing: Option<&'static str>,
    /// Reason why other devices can't reach this one to join, if so.
    pub unreachable: Option<&'static str>,
    /// Join requests.
    pub requests: Vec<people::JoinRequestRow>,
    /// All invitations, also used and expired ones.
    pub invitations: Vec<InvitationRow>,
}

/// A kind of recipient, as a choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AudienceChoice {
    /// Kind of recipient of the ticket.
    pub audience: TicketAudience,
    pub label: &'static str,
    pub explanation: &'static str,
    /// Reason why it can't be chosen, if so.
    pub why_not: Option<&'static str>,
}

/// An invitation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvitationRow {
    pub id: InviteId,
    /// Description of the invited person.
    pub audience: String,
    /// State in words, such as the number of uses left.
    pub state: String,
    /// Whether it can still be used.
    pub is_valid: bool,
    /// Reason why the user can't revoke it, if so.
    pub why_not: Option<&'static str>,
}

/// A new ticket, as the page shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewTicket {
    /// Text of the ticket.
    pub text: String,
    /// Sentence about the rights that the ticket gives, or why it is no longer valid.
    pub sentence: String,
    /// Warning; empty if there is none.
    pub warning: String,
    /// Whether it can still be used.
    pub is_valid: bool,
}

impl InvitePage {
    /// Returns the reasons why some kinds of recipients can't be invited, each once.
    pub fn reasons(&self) -> BTreeSet<&'static str> {
        self.choices.iter().filter_map(|it| it.why_not).collect()
    }

    /// Collects the content of the page.
    pub fn new(synced: &SyncedWorkspace, draft: &InviteDraft, now: Timestamp) -> Self {
        let workspace = synced.workspace.as_ref();
        let framework = current_framework(workspace);
        let can_answer = draft.audience.is_some_and(TicketAudience::can_answer);
        let dimensions = framework.filter(|_| can_answer).map(|it| dimension_choices(it, draft));
        let asks_for_uses = matches!(draft.audience, Some(TicketAudience::NewMember(_)));
        let uses = parse_uses(&draft.uses);
        let mut invitations: Vec<_> = workspace.invites.values().collect();
        invitations.sort_by_key(|it| (std::cmp::Reverse(it.expires), it.id));
        Self {
            choices: audience_choices(workspace),
            dimensions: dimensions.unwrap_or_default(),
            asks_for_uses,
            uses_problem: uses.err().filter(|_| asks_for_uses),
            sentence: describe_rights(workspace, draft, now),
            missing: missing_input(draft),
            unreachable: people::why_unreachable(&synced.sync),
            requests: people::join_requests(workspace),
            invitations: invitations
                .into_iter()
                .map(|it| invitation_row(workspace, it, now))
                .collect(),
        }
    }
}

impl TicketAudience {
    /// Returns whether the person can be assigned dimensions.
    pub fn can_answer(self) -> bool {
        match self {
            Self::NewMember(role) => role >= Role::Respondent,
            Self::MyDevice => false,
        }
    }
}

/// Returns the framework of the current review while it is open.
fn current_framework(workspace: &Workspace) -> Option<&std::sync::Arc<Framework>> {
    let review = workspace.current_review()?;
    if review.state == ReviewState::Open { workspace.framework_of(review) } else { None }
}

/// Returns id and title of each dimension, and whether it is chosen.
fn dimension_choices(framework: &Framework, draft: &InviteDraft) -> Vec<(NodeId, String, bool)> {
    let choice = |dimension: &Node| {
        let title = framework.localized(&dimension.text).to_owned();
        (dimension.id.clone(), title, draft.dimensions.contains(&dimension.id))
    };
    framework.dimensions().iter().map(choice).collect()
}

fn audience_choices(workspace: &Workspace) -> Vec<AudienceChoice> {
    let own_role = workspace.my_role();
    let roles = [Role::Respondent, Role::Facilitator, Role::Owner, Role::Observer];
    let mut all: Vec<AudienceChoice> = roles
        .into_iter()
        .map(|role| AudienceChoice {
            audience: TicketAudience::NewMember(role),
            label: labels::role(role),
            explanation: labels::role_means(role),
            why_not: rights::why_outside(workspace).or(why_not_invite(own_role, role)),
        })
        .collect();
    all.push(AudienceChoice {
        audience: TicketAudience::MyDevice,
        label: tr!("invite-my-device"),
        explanation: tr!("invite-my-device-means"),
        why_not: rights::why_outside(workspace),
    });
    all
}

/// Returns the reason why a user with `own_role` can't invite a member with `role`, if so.
fn why_not_invite(own_role: Option<Role>, role: Role) -> Option<&'static str> {
    match own_role {
        None | Some(Role::Owner) => None,
        Some(Role::Facilitator) if role <= Role::Respondent => None,
        Some(Role::Facilitator) => Some(tr!("invite-owners-invite")),
        Some(Role::Observer | Role::Respondent) => Some(tr!("invite-facilitators-invite")),
    }
}

fn parse_uses(text: &str) -> Result<u32, &'static str> {
    match text.trim().parse::<u32>() {
        Ok(n) if (1..=MAX_USES).contains(&n) => Ok(n),
        Ok(_) | Err(_) => Err(tr!("invite-uses-wrong")),
    }
}

fn missing_input(draft: &InviteDraft) -> Option<&'static str> {
    let Some(audience) = draft.audience else { return Some(tr!("invite-whom-first")) };
    match audience {
        TicketAudience::NewMember(_) => parse_uses(&draft.uses).err(),
        TicketAudience::MyDevice => None,
    }
}

fn describe_rights(workspace: &Workspace, draft: &InviteDraft, now: Timestamp) -> String {
    let Some(options) = draft.ticket_options() else { return String::new() };
    let until = now.plus_millis(options.valid_ms);
    if options.own_device {
        let name = workspace.own_member().map_or("", |it| it.name.as_str());
        return device_sentence(name, until);
    }
    let titles = dimension_titles(workspace, &options.dimensions);
    member_sentence(options.role, &titles, options.uses, until)
}

fn device_sentence(name: &str, until: Timestamp) -> String {
    tr!("invite-can-my-device", name = name, day = labels::format_day(local_time::local_day(until)))
}

fn member_sentence(role: Role, dimensions: &[String], uses: u32, until: Timestamp) -> String {
    let titles: Vec<&str> = dimensions.iter().map(String::as_str).collect();
    let times = tr!("invite-times", n = uses);
    let entry = if uses == 1 && role <= Role::Respondent {
        tr!("invite-at-once")
    } else {
        tr!("invite-owner-first")
    };
    let (role, day) = (role_with_article(role), labels::format_day(local_time::local_day(until)));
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

fn invitation_row(workspace: &Workspace, invite: &Invite, now: Timestamp) -> InvitationRow {
    let by = labels::member_label(workspace, invite.by).name;
    let whom = match invite.member {
        Some(member) => {
            tr!("invite-further-device", name = labels::member_label(workspace, member).name)
        }
        None => labels::role(invite.role).to_owned(),
    };
    let (state, is_valid) = if invite.revoked {
        (tr!("invite-revoked").to_owned(), false)
    } else if invite.uses_left == 0 {
        (tr!("invite-used").to_owned(), false)
    } else if invite.expires <= now {
        (
            tr!("invite-expired", day = labels::format_day(local_time::local_day(invite.expires))),
            false,
        )
    } else {
        (
            tr!(
                "invite-uses-left",
                n = invite.uses_left,
                day = labels::format_day(local_time::local_day(invite.expires))
            ),
            true,
        )
    };
    let is_responsible = match workspace.my_role() {
        Some(Role::Owner) => true,
        Some(Role::Facilitator) => invite.member.is_none() && invite.role <= Role::Respondent,
        Some(Role::Observer | Role::Respondent) | None => false,
    };
    let is_own = workspace.me.is_some_and(|me| invite.by == me || invite.member == Some(me));
    InvitationRow {
        id: invite.id,
        audience: if invite.note.is_empty() {
            tr!("invite-invited", whom = whom, by = by)
        } else {
            tr!("invite-invited-noted", whom = whom, note = &invite.note, by = by)
        },
        state,
        is_valid,
        why_not: (!is_responsible && !is_own).then_some(tr!("invite-not-mine")),
    }
}

impl NewTicket {
    /// Collects what the page shows of `ticket`; `None` if it is for another workspace.
    pub fn new(workspace: &Workspace, ticket: &Ticket, now: Timestamp) -> Option<Self> {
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
                match it.member.map(|member| labels::member_label(workspace, member).name) {
                    Some(name) => device_sentence(&name, it.expires),
                    None => member_sentence(
                        it.role,
                        &dimension_titles(workspace, &it.dimensions),
                        it.uses_left,
                        it.expires,
                    ),
                }
            }
        };
        let is_valid = invite.is_none_or(|it| !it.revoked && it.uses_left > 0 && it.expires > now);
        let has_no_address = ticket.hosts.iter().all(|it| it.sockets.is_empty());
        let warning = if has_no_address { tr!("invite-no-address") } else { "" };
        Some(Self { text: ticket.to_string(), sentence, warning: warning.to_owned(), is_valid })
    }
}

impl InviteDraft {
    /// Clears the input when another workspace is shown, and chooses the first kind of recipient that is allowed.
    pub fn update(&mut self, workspace: &Workspace) {
        if self.workspace != Some(workspace.id) {
            let mut choices = audience_choices(workspace).into_iter();
            let audience = choices.find(|it| it.why_not.is_none()).map(|it| it.audience);
            // People & sync may have requested a ticket before this page was first shown.
            let ticket = std::mem::take(&mut self.ticket);
            *self = Self { workspace: Some(workspace.id), audience, ticket, ..Self::default() };
        }
    }

    /// Returns the options of the ticket to create, if the input is complete.
    pub fn ticket_options(&self) -> Option<TicketOptions> {
        let audience = self.audience?;
        let valid_ms = self.days * DAY_MS;
        let note = self.note.trim().to_owned();
        Some(match audience {
            TicketAudience::NewMember(role) => TicketOptions {
                role,
                own_device: false,
                dimensions: if audience.can_answer() {
                    self.dimensions.iter().cloned().collect()
                } else {
                    Vec::new()
                },
                uses: parse_uses(&self.uses).ok()?,
                valid_ms,
                note,
            },
            TicketAudience::MyDevice => TicketOptions {
                role: Role::Respondent,
                own_device: true,
                dimensions: Vec::new(),
                uses: 1,
                valid_ms,
                note,
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};

    use super::*;

    const NOW: Timestamp = Timestamp(1_795_251_600_000);

    fn check(role: Role, dimensions: &[&str], uses: u32, expected: &Expect) {
        let titles: Vec<String> = dimensions.iter().map(|it| (*it).to_owned()).collect();
        expected.assert_eq(&member_sentence(role, &titles, uses, NOW.plus_millis(7 * DAY_MS)));
    }

    #[test]
    fn the_sentence_says_all_that_a_ticket_allows() {
        check(
            Role::Respondent,
            &["Leadership", "Staffing"],
            1,
            &expect![
                "Anyone with this ticket can join as a respondent, to answer Leadership and Staffing: once, until 2026-11-28. No approval is needed."
            ],
        );
        check(
            Role::Owner,
            &[],
            1,
            &expect![
                "Anyone with this ticket can join as an owner: once, until 2026-11-28. An owner must approve each request."
            ],
        );
        check(
            Role::Observer,
            &[],
            20,
            &expect![
                "Anyone with this ticket can join as an observer: 20 times, until 2026-11-28. An owner must approve each request."
            ],
        );
    }

    #[test]
    fn a_ticket_needs_an_audience_and_a_number_of_uses() {
        let mut draft = InviteDraft::default();
        assert_eq!(missing_input(&draft), Some("First choose who it is for"));
        draft.audience = Some(TicketAudience::NewMember(Role::Respondent));
        assert_eq!(draft.ticket_options().map(|it| (it.uses, it.valid_ms)), Some((1, 7 * DAY_MS)));
        for wrong in ["", "0", "-1", "1001", "x", "99999999999"] {
            draft.uses = wrong.to_owned();
            assert!(missing_input(&draft).is_some() && draft.ticket_options().is_none(), "{wrong}");
        }
        draft.audience = Some(TicketAudience::MyDevice);
        assert_eq!(draft.ticket_options().map(|it| (it.uses, it.own_device)), Some((1, true)));
    }

    #[test]
    fn observers_are_assigned_no_dimensions() {
        let mut draft = InviteDraft {
            audience: Some(TicketAudience::NewMember(Role::Observer)),
            ..InviteDraft::default()
        };
        draft.dimensions.insert("leadership".parse().unwrap());
        assert_eq!(draft.ticket_options().unwrap().dimensions, Vec::new());
    }
}
