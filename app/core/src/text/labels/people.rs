//! Names of people, devices and roles.

use muster_base::{
    ids::{DeviceId, MemberId},
    time::Timestamp,
};
use muster_model::{
    control::{Invite, Member, op::Role},
    snapshot::{Review, Workspace},
};
use muster_scoring::answer::{
    Answer,
    judgement::{JudgementKey, JudgementValue},
};
use muster_system::local_time;

use super::format_day;
use crate::text::{i18n::tr, recording};

/// Name and colour of a person on pages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PersonLabel {
    pub id: MemberId,
    /// Name, with a mark for former members; the first digits of the id if the name is unknown.
    pub name: String,
    /// Position in the order in which members joined, which decides the colour.
    pub seniority: usize,
}

/// Returns name and colour of `member`.
pub fn member_label(workspace: &Workspace, member: MemberId) -> PersonLabel {
    match workspace.members.get(&member) {
        Some(it) => {
            let name = match it.removed {
                None => it.name.clone(),
                Some(removed) if removed.by == member => tr!("labels-who-left", name = &it.name),
                Some(_) => tr!("labels-who-removed", name = &it.name),
            };
            PersonLabel { id: member, name, seniority: it.seniority }
        }
        None => PersonLabel {
            id: member,
            name: tr!("labels-who-unknown", id = member.short()),
            seniority: 0,
        },
    }
}

/// Names the role of `member`.
pub fn role_of(member: &Member) -> &'static str {
    role(member.role)
}

/// Returns the name of `member` without any mark; the first digits of the id if the name is
/// unknown.
pub fn member_name(workspace: &Workspace, member: MemberId) -> String {
    workspace.members.get(&member).map_or_else(|| member.short(), |it| it.name.clone())
}

/// Returns the name of the author of a change, who may be unknown.
pub fn author_name(workspace: &Workspace, author: Option<MemberId>) -> String {
    author.map_or_else(|| tr!("labels-somebody").to_owned(), |it| member_name(workspace, it))
}

/// Names the imported table whose levels are in the lane of `member`; `None` if the lane holds a
/// person's answers.
pub fn source_name(review: &Review, member: MemberId) -> Option<String> {
    review.is_source(member).then(|| match review.settings.judged(&JudgementKey::Source) {
        Some(JudgementValue::Source { file, .. }) => tr!("labels-source", file = file),
        _ => tr!("labels-source-unnamed").to_owned(),
    })
}

/// Returns the name under which the lane of `member` is shown: theirs, or that of the table that
/// they imported.
pub fn lane_name(workspace: &Workspace, review: &Review, member: MemberId) -> String {
    source_name(review, member).unwrap_or_else(|| member_name(workspace, member))
}

/// Returns the label of `member`, with the name of the table if their lane holds an imported one.
pub fn lane_label(workspace: &Workspace, review: &Review, member: MemberId) -> PersonLabel {
    let label = member_label(workspace, member);
    PersonLabel { name: source_name(review, member).unwrap_or(label.name), ..label }
}

/// Returns the [`lane_name`] of a respondent. For a guest it adds the route by which `answer` came.
pub fn respondent_name(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
    answer: Option<&Answer>,
) -> String {
    let name = lane_name(workspace, review, member);
    let Some(recorded) = answer.and_then(|it| it.recording) else { return name };
    format!("{name} ({})", recording::describe_in_full(recorded, &|it| member_name(workspace, it)))
}

/// Returns all members, in the order they joined.
pub fn all_members(workspace: &Workspace) -> Vec<PersonLabel> {
    let mut all: Vec<PersonLabel> =
        workspace.members.keys().map(|it| member_label(workspace, *it)).collect();
    all.sort_by(|a, b| a.seniority.cmp(&b.seniority).then(a.id.cmp(&b.id)));
    all
}

/// Returns the name of `device`, with its owner unless it is the user's own.
pub fn device_name(workspace: &Workspace, device: Option<DeviceId>) -> String {
    let Some(device) = device else { return tr!("labels-device-unknown").to_owned() };
    if device == workspace.device {
        return tr!("labels-device-this").to_owned();
    }
    match workspace.device_of_member(device) {
        Some((member, card)) if Some(member.id) == workspace.me => card.name.clone(),
        Some((member, card)) => tr!("labels-device-of", device = &card.name, member = &member.name),
        None => tr!("labels-device-id", id = device.short()),
    }
}

/// Returns the label for a role.
pub fn role(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("labels-role-observer"),
        Role::Respondent => tr!("labels-role-respondent"),
        Role::Facilitator => tr!("labels-role-facilitator"),
        Role::Owner => tr!("labels-role-owner"),
    }
}

/// Returns the label for a role inside a sentence.
pub fn role_within(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("labels-role-within-observer"),
        Role::Respondent => tr!("labels-role-within-respondent"),
        Role::Facilitator => tr!("labels-role-within-facilitator"),
        Role::Owner => tr!("labels-role-within-owner"),
    }
}

/// Returns a role with its article, if the language has one.
pub fn role_with_article(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("explain-a-role-observer"),
        Role::Respondent => tr!("explain-a-role-respondent"),
        Role::Facilitator => tr!("explain-a-role-facilitator"),
        Role::Owner => tr!("explain-a-role-owner"),
    }
}

/// Describes the permissions of a role.
pub fn role_means(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("labels-role-means-observer"),
        Role::Respondent => tr!("labels-role-means-respondent"),
        Role::Facilitator => tr!("labels-role-means-facilitator"),
        Role::Owner => tr!("labels-role-means-owner"),
    }
}

/// Returns the name of `member` without a note on their removal.
pub fn plain_name(workspace: &Workspace, member: MemberId) -> String {
    let known = workspace.members.get(&member).map(|it| it.name.clone());
    known.unwrap_or_else(|| member_label(workspace, member).name)
}

/// Function that returns the name of a member, as it should be shown.
pub(crate) type NameOfMember<'a> = &'a dyn Fn(MemberId) -> String;

/// Points out that the names of two members look alike.
pub fn describe_lookalike(earlier: &Member, later: &Member) -> String {
    tr!("explain-lookalikes", earlier = &earlier.name, later = &later.name)
}

/// Returns the reason why no device can join with `invite` at `now`, if so.
pub fn why_unusable(invite: &Invite, now: Timestamp) -> Option<String> {
    if !invite.joined.is_empty() {
        Some(tr!("invite-used").to_owned())
    } else if invite.revoked {
        Some(tr!("invite-revoked").to_owned())
    } else {
        let day = format_day(local_time::local_day(invite.expires));
        (invite.expires <= now).then(|| tr!("invite-expired", day = day))
    }
}
