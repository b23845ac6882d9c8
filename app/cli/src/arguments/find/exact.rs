//! Lookups for commands that remove or end something. They accept only a full name or id.
//!
//! Otherwise `member remove Gus`, run a second time, would remove “Gus Meyer”.

use std::sync::Arc;

use muster_model::{
    control::{Member, op::DeviceCard},
    snapshot::{Review, Workspace},
};

use super::{device, member, review, several_reviews};
use crate::output::failure::Failure;

/// Fails unless `wanted` is the full name of the object that it matched, or its id.
pub(crate) fn check_full_name(
    kind: &str,
    wanted: &str,
    name: &str,
    short_id: &str,
) -> Result<(), Failure> {
    if is_full_name(wanted, name, short_id) {
        return Ok(());
    }
    let remedy = format!("Did you mean “{name}”? This command needs the full name, or the id");
    Err(Failure::usage(format!("There is no {kind} “{wanted}”"), remedy))
}

/// Returns whether `wanted` is the name, the id, or both as messages print them:
/// `2026 H2 (1f0c9a3e)`.
fn is_full_name(wanted: &str, name: &str, short_id: &str) -> bool {
    let wanted = wanted.trim().to_lowercase();
    let is_printed = wanted.ends_with(&format!("{short_id})"));
    wanted == name.to_lowercase() || wanted.starts_with(short_id) || is_printed
}

/// Finds the review for an irreversible step: the given one, or the only one for which `is_waiting`
/// holds, that is, which hasn't had this step yet.
pub(crate) fn review_for_step(
    workspace: &Workspace,
    wanted: Option<&str>,
    is_waiting: impl Fn(&Review) -> bool,
) -> Result<Arc<Review>, Failure> {
    if let Some(wanted) = wanted {
        return review_by_full_name(workspace, wanted);
    }
    let waiting: Vec<&Arc<Review>> =
        workspace.reviews.values().filter(|it| is_waiting(it)).collect();
    match waiting.as_slice() {
        [] => review(workspace, None),
        [only] => Ok(Arc::clone(only)),
        [_, _, ..] => Err(several_reviews(workspace, "Several reviews are open", &waiting)),
    }
}

fn review_by_full_name(workspace: &Workspace, wanted: &str) -> Result<Arc<Review>, Failure> {
    let is_present =
        workspace.reviews.values().any(|it| is_full_name(wanted, &it.title, &it.id.short()));
    let mut removed = workspace.removed_reviews.iter();
    let removed = removed.find(|(id, it)| is_full_name(wanted, &it.title, &id.short()));
    if let (false, Some((_, removed))) = (is_present, removed) {
        let headline = format!("“{}” was already removed", removed.title);
        return Err(Failure::failed(headline, "You can restore it in the window"));
    }
    let review = review(workspace, Some(wanted))?;
    check_full_name("review", wanted, &review.title, &review.id.short())?;
    Ok(review)
}

/// Finds a member to remove; `me` is the user.
pub(crate) fn member_to_remove<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Result<&'a Member, Failure> {
    let member = member(workspace, wanted)?;
    if matches!(wanted, "me" | "myself") {
        return Ok(member);
    }
    check_full_name("member", wanted, &member.name, &member.id.short())?;
    Ok(member)
}

/// Finds a device to revoke, by its own name or id, or by its owner if they have only one.
pub(crate) fn device_to_revoke<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Result<(&'a Member, &'a DeviceCard), Failure> {
    let (owner, card) = device(workspace, wanted)?;
    let id = card.device.short();
    if !is_full_name(wanted, &owner.name, &id) {
        check_full_name("device", wanted, &card.name, &id)?;
    }
    Ok((owner, card))
}
