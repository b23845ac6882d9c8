//! Rows of Collect as far as they don't depend on a review: members and invitations with their
//! commands.

use std::collections::BTreeMap;

use muster_base::time::Timestamp;
use muster_core::{
    collect::participant::Participant,
    people::{devices, invite::open_invitation, waiting},
    setup::folder::shared_folder,
    text::{
        i18n::tr,
        labels::{self, why_unusable},
    },
};
use muster_model::{
    control::{Invite, Member, op::RenameTarget},
    people::Invitee,
    rights::Permission,
};
use muster_sync::node::state::SyncedWorkspace;

use super::{CollectRow, Stage};
use crate::collect::{
    action::{CollectAction, Offer},
    member_actions::data::MemberAction,
};

/// Returns the current members and the invited people.
pub(super) fn current_rows(synced: &SyncedWorkspace, now: Timestamp) -> Vec<CollectRow> {
    let workspace = &synced.workspace;
    let members = workspace.members.values().filter(|it| it.removed.is_none());
    let invites = workspace
        .invites
        .values()
        .filter(|it| workspace.awaits_newcomer(it) && why_unusable(it, now).is_none());
    sort(
        members
            .map(|it| member_row(synced, it))
            .chain(invites.map(|it| invitation_row(synced, it, now))),
    )
}

/// Returns the members that `listed` lacks, and the invitations that can be reactivated.
pub(super) fn former_rows(
    synced: &SyncedWorkspace,
    listed: &[CollectRow],
    now: Timestamp,
) -> Vec<CollectRow> {
    let workspace = &synced.workspace;
    let is_listed = |member: &Member| {
        listed.iter().any(|row| row.member == Some(member.id)) || workspace.was_replaced(member)
    };
    let members = workspace.members.values().filter(|it| !is_listed(it));
    let is_left_out = |name: &str| {
        open_invitation(workspace, name).is_none()
            && workspace.members.values().all(|it| it.name != name)
    };
    let withdrawn = workspace
        .invites
        .values()
        .filter(|it| it.revoked && it.joined.is_empty())
        .filter(|it| it.member.is_none() && is_left_out(&it.name));
    let invites = withdrawn.map(|it| (&it.name, it)).collect::<BTreeMap<_, _>>().into_values();
    sort(
        members
            .map(|it| member_row(synced, it))
            .chain(invites.map(|it| invitation_row(synced, it, now))),
    )
}

/// Orders rows: the user, the people whose answers are missing, then the others. Within each group,
/// members come as they joined, then invited people by name.
pub(super) fn sort(unsorted: impl Iterator<Item = CollectRow>) -> Vec<CollectRow> {
    let mut rows: Vec<CollectRow> = unsorted.collect();
    rows.sort_by_cached_key(|it| {
        (!it.is_me, !it.stage.is_missing(), it.member.is_none(), it.seniority, it.name.clone())
    });
    rows
}

fn member_row(synced: &SyncedWorkspace, member: &Member) -> CollectRow {
    let state =
        if member.removed.is_some() { tr!("people-has-gone") } else { labels::role_of(member) };
    CollectRow {
        member: Some(member.id),
        name: labels::member_label(&synced.workspace, member.id).name,
        is_me: synced.workspace.me == Some(member.id),
        seniority: member.seniority,
        stage: Stage::Outside,
        state: state.to_owned(),
        menu: member_menu(synced, member),
        ..CollectRow::default()
    }
}

pub(super) fn invitation_row(
    synced: &SyncedWorkspace,
    invite: &Invite,
    now: Timestamp,
) -> CollectRow {
    let workspace = &synced.workspace;
    let Participant { name, stage, state, .. } = Participant::invited(synced, invite, now);
    let is_unsent = stage == Stage::NotAsked && invite.expires > now;
    let label = if is_unsent { tr!("collect-invite") } else { tr!("people-deed-back") };
    let may_invite = workspace.may(Invitee::of(invite).permission()).is_ok();
    CollectRow {
        invitation: Some(invite.id),
        name,
        stage,
        state,
        step: may_invite.then(|| Offer::new(label, CollectAction::InviteAgain(invite.id))),
        menu: (!invite.revoked)
            .then(|| Offer::for_invitation(workspace, invite))
            .into_iter()
            .collect(),
        ..CollectRow::default()
    }
}

/// Marks the row of a person whose request to join waits. The list above the table has the
/// decision.
pub(super) fn with_request(synced: &SyncedWorkspace, mut row: CollectRow) -> CollectRow {
    if let Some(state) = waiting::describe_request(synced, row.member, row.invitation) {
        state.clone_into(&mut row.state);
        row.step = None;
    }
    row
}

/// Returns the commands about `member` that need no review.
pub(super) fn member_menu(synced: &SyncedWorkspace, member: &Member) -> Vec<Offer> {
    let SyncedWorkspace { workspace, sync } = synced;
    let id = member.id;
    let is_me = workspace.me == Some(member.id);
    let mut menu = Vec::new();
    let is_reachable = devices::is_online(synced, member)
        || shared_folder(sync).is_some_and(|it| it.problem.is_none());
    if !is_reachable && !is_me && member.own_devices().next().is_some() {
        menu.push(Offer::new(tr!("collect-save-file"), CollectAction::SaveFileFor(id)));
    }
    if !member.is_erased && workspace.may(Permission::Rename(RenameTarget::Member(id))).is_ok() {
        menu.push(Offer::new(tr!("correct-member"), CollectAction::Rename(id)));
    }
    let is_present = member.removed.is_none();
    if !is_present
        && !member.is_erased
        && member.guest
        && workspace.may(Permission::AddGuest).is_ok()
    {
        menu.push(Offer::new(tr!("collect-add-again"), CollectAction::AddAgain(id)));
    }
    let may_hand_over = workspace.may(Permission::ReplaceRecoveryCode).is_ok();
    for (action, applies) in [
        (MemberAction::ChangeRole(id), is_present && !member.guest),
        (MemberAction::InviteBack(id), !is_me && !member.is_erased),
        (MemberAction::Remove(id), is_present),
        (
            MemberAction::TakeAnswersOut(id),
            !is_present && !workspace.reviews_to_exclude_from(id).is_empty(),
        ),
        (MemberAction::MakeOwner(None), may_hand_over && is_me),
        (MemberAction::Erase(id), !is_present && !is_me && !member.is_erased),
    ] {
        if applies && !workspace.is_alone() {
            menu.push(Offer::for_member(workspace, action));
        }
    }
    menu
}
