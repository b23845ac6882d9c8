//! The subcommands of `muster members` that change access: `role`, `remove`, `revoke-device`, `renew-invite`,
//! `reinvite`, `approve` and `recover`.

use std::path::Path;

use muster_model::intent::EditPlan;
use muster_model::{
    control::op::{DeviceCard, Role},
    edit::Edit,
    ids::{MemberId, WorkspaceId},
    workspace::{Member, Workspace},
};
use muster_sync::node::state::SyncedWorkspace;
use muster_system::local_time;
use muster_view::{
    review::participation::{sealed_answers_warning, senior_owner_warning},
    text::{
        advice::{self, RemovedAuthor},
        i18n::tr,
        labels, remarks,
    },
};
use serde_json::{Value, json};

use super::super::{
    UserConsent, clock_check::check_clock, failure::Failure, files, find, out::CliOutput,
    restore::CodeOption, session::CliSession, workspace::NewCode,
};

/// Validity of a ticket for a member who lost their devices: a week.
const WEEK_MS: u64 = 7 * 24 * 3_600_000;

/// Makes the user an owner with the recovery code, and opens what is sealed for the code.
pub(super) async fn recover_ownership(
    session: &CliSession,
    code: &CodeOption,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let node_state = session.node_state();
    if node_state.workspaces.is_empty() && node_state.unopened.is_empty() {
        let remedy =
            "Restore one from a bundle or a colleague's device: `muster restore PATH|ADDRESS`";
        return Err(Failure::usage("This device is in no workspace yet", remedy));
    }
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    session.node().recover(workspace.id, code.read(out)?).await?;
    out.line(format!("You are an owner of “{}” on this device", workspace.name))?;
    out.json(json!({ "workspace": workspace.id, "member": workspace.me, "role": Role::Owner }))
}

/// Approves a device that another member admitted for the user, or that presented a replaced recovery code.
pub(super) async fn approve_device(
    session: &CliSession,
    which: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let device = find::device_to_approve(&synced.workspace, which)?;
    if consent == UserConsent::Missing {
        let headline = format!("{}. Its words: {}", device.description, device.words);
        return Err(Failure::decision(headline, format!("{} To go on, use --yes", device.advice)));
    }
    session.edit(synced.workspace.id, Edit::ApproveDevice(device.id)).await?;
    out.line(format!("“{}” is approved", device.name))?;
    out.json(json!({ "approved": device.id, "name": device.name }))
}

/// Makes an edit that may remove or demote an owner. Returns the recovery code that replaces theirs.
async fn edit_access(
    session: &CliSession,
    workspace: WorkspaceId,
    edit: Edit,
) -> Result<Option<String>, Failure> {
    Ok(session.node().commit(workspace, EditPlan::unchecked(vec![edit])).await?.recovery_code)
}

/// Prints `json`, and before it the `new_code` from [`edit_access`].
fn finish_edit(new_code: Option<String>, json: Value, out: &mut CliOutput) -> Result<(), Failure> {
    let Some(text) = new_code else { return out.json(json) };
    out.line("An owner may know the recovery code, so it is replaced. Earlier backups still need the old one.")?;
    NewCode { text, file: None }.print(json, out)
}

/// Changes the role of a member.
pub(super) async fn set_role(
    session: &CliSession,
    who: &str,
    role: Role,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let member = find::member(&synced.workspace, who)?;
    if role == Role::Owner && member.role < Role::Owner && consent == UserConsent::Missing {
        return Err(Failure::decision(
            format!("{} would become an owner", member.name),
            "An owner can remove anybody, you too. To go on, use --yes",
        ));
    }
    let edit = Edit::SetRole { member: member.id, role };
    let new_code = edit_access(session, synced.workspace.id, edit).await?;
    out.line(format!("{} is {} from now on", member.name, labels::role_within(role)))?;
    if role < member.role {
        out.note("What they did before stays, as far as it has arrived here. They keep what they could read.")?;
        senior_owner_warning(&synced.workspace, member).iter().try_for_each(|it| out.note(it))?;
    }
    finish_edit(new_code, json!({ "member": member.id, "role": role }), out)
}

/// Syncs with all reachable devices before a removal. Returns a warning if the sync failed or didn't finish.
async fn sync_before_removal(
    session: &CliSession,
    workspace: &Workspace,
    author: RemovedAuthor<'_>,
) -> Option<String> {
    let exchange = session.node().sync_before_removal(workspace.id).await;
    let exchange = exchange.map_err(|err| advice::on_command(&err));
    advice::on_sync_before_removal(workspace, &exchange, author)
}

/// Adds the remedy to a warning from [`sync_before_removal`], for a user who hasn't decided yet.
fn advise_sync(warning: &str) -> String {
    format!("{warning}: sync first")
}

/// Removes a member.
pub(super) async fn remove_member(
    session: &CliSession,
    who: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    let found = find::member_to_remove(&before.workspace, who)?;
    let is_me = before.workspace.me == Some(found.id);
    let author = if is_me { RemovedAuthor::Me } else { RemovedAuthor::Member(&found.name) };
    let warning = sync_before_removal(session, &before.workspace, author).await;
    // The exchange may have changed the member.
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let member = find::member_to_remove(workspace, who)?;
    let confirmation = match consent {
        UserConsent::Given => Ok(()),
        UserConsent::Missing => {
            Err(ask_to_remove(workspace, member, warning.as_deref().map(advise_sync)))
        }
    };
    check_clock(workspace, &Edit::Remove(member.id), consent, confirmation, out)?;
    if let Some(warning) = warning {
        out.note(format!("{warning}."))?;
    }
    let new_code = edit_access(session, workspace.id, Edit::Remove(member.id)).await?;
    out.line(if is_me {
        format!("You left “{}”", workspace.name)
    } else if member.guest {
        format!("{} is removed", member.name)
    } else {
        format!(
            "{} is removed and keeps what they had; a new key protects future changes",
            member.name
        )
    })?;
    if !is_me && !workspace.reviews_to_exclude_from(member.id).is_empty() {
        let command = format!("muster members remove \"{}\" --with-answers", member.name);
        out.note(format!("Their answers still count. `{command}` takes them out."))?;
    }
    finish_edit(new_code, json!({ "removed": member.id, "name": member.name }), out)
}

/// Removes a member, unless that has happened, and takes their answers out of the reviews that can still change.
pub(super) async fn remove_with_answers(
    session: &CliSession,
    who: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    let found = find::member(&before.workspace, who)?;
    find::check_full_name("member", who, &found.name, &found.id.short())?;
    // Other changes of the member should arrive first, as before any removal.
    let warning = match found.removed {
        None => {
            sync_before_removal(session, &before.workspace, RemovedAuthor::Member(&found.name))
                .await
        }
        Some(_) => None,
    };
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let member = workspace.members.get(&found.id).unwrap_or(found);
    let name = &member.name;
    let Some(consequence) = remarks::describe_exclusion(workspace, member) else {
        let headline =
            format!("{name} has no answers in a review that is neither signed nor closed");
        return Err(Failure::failed(
            headline,
            "Without --with-answers, only the member is removed",
        ));
    };
    if let Some(warning) = warning {
        let warning = if consent == UserConsent::Missing { advise_sync(&warning) } else { warning };
        out.note(format!("{warning}."))?;
    }
    let headline = match member.removed {
        None => format!("{name} would be removed from “{}”, with their answers", workspace.name),
        Some(_) => format!("The answers of {name} would be taken out"),
    };
    let confirmation = match consent {
        UserConsent::Given => Ok(()),
        UserConsent::Missing => {
            Err(Failure::decision(headline, format!("{consequence} To go on, use --yes")))
        }
    };
    let edit = Edit::RemoveWithAnswers(member.id);
    check_clock(workspace, &edit, consent, confirmation, out)?;
    let new_code = edit_access(session, workspace.id, edit).await?;
    out.line(format!("{name} is removed. {consequence}"))?;
    let reviews: Vec<_> =
        workspace.reviews_to_exclude_from(member.id).iter().map(|it| it.id).collect();
    finish_edit(
        new_code,
        json!({ "removed": member.id, "name": name, "excluded_from": reviews }),
        out,
    )
}

/// Asks whether to remove a member, and names the consequences. `warning` is from [`sync_before_removal`].
fn ask_to_remove(workspace: &Workspace, member: &Member, warning: Option<String>) -> Failure {
    let (name, title) = (&member.name, &workspace.name);
    let devices = labels::count(member.devices.len(), "device", "devices");
    let risks =
        [sealed_answers_warning(workspace, member), senior_owner_warning(workspace, member)];
    let risks = risks.into_iter().flatten().map(|it| format!(" {it}"));
    let warning: String = risks.chain(warning.map(|it| format!(" {it}."))).collect();
    let can_exclude =
        workspace.me != Some(member.id) && !workspace.reviews_to_exclude_from(member.id).is_empty();
    let warning = if can_exclude {
        format!(" --with-answers takes the answers out too.{warning}")
    } else {
        warning
    };
    if member.guest {
        let remedy = format!("What {name} answered stays and counts.{warning} To go on, use --yes");
        return Failure::decision(
            format!("The guest {name} would be removed from “{title}”"),
            remedy,
        );
    }
    let (headline, keeps) = if workspace.me == Some(member.id) {
        let headline = format!("You would leave “{title}”, with {devices}");
        (headline, "You keep what is on this device".to_owned())
    } else {
        let headline = format!("{name} would be removed from “{title}”, with {devices}");
        (headline, format!("{name} keeps what is on their devices; it can't be deleted remotely"))
    };
    let remedy = format!(
        "{keeps}. Nothing new can be read there. What {name} answered stays and counts, as far as it has arrived \
         here or at an owner's or facilitator's device.{warning} To go on, use --yes"
    );
    Failure::decision(headline, remedy)
}

/// Revokes a device.
pub(super) async fn revoke_device(
    session: &CliSession,
    which: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.synced_workspace()?;
    find::device_to_revoke(&before.workspace, which)?;
    let warning = sync_before_removal(session, &before.workspace, RemovedAuthor::Device).await;
    // The exchange may have changed the device.
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let (member, card) = find::device_to_revoke(workspace, which)?;
    let warning = warning.filter(|_| synced.sync.has_peer_besides(card.device));
    let (name, whose) = (&card.name, owner_phrase(workspace, member));
    let confirmation = match consent {
        UserConsent::Given => Ok(()),
        UserConsent::Missing => {
            Err(ask_to_revoke(&synced, member, card, warning.as_deref().map(advise_sync)))
        }
    };
    check_clock(workspace, &Edit::RevokeDevice(card.device), consent, confirmation, out)?;
    if let Some(warning) = warning {
        out.note(format!("{warning}."))?;
    }
    session.edit(workspace.id, Edit::RevokeDevice(card.device)).await?;
    out.line(format!("“{name}” {whose} is revoked"))?;
    let after = session.synced_workspace()?;
    if after.workspace.me.is_some() && after.workspace.my_role() < Some(Role::Facilitator) {
        out.note("A facilitator's device makes a new key as soon as it hears of this: sync soon.")?;
    }
    out.json(json!({ "revoked": card.device, "member": member.id, "name": name }))
}

/// Asks whether to revoke a device of `member`, and names the consequences. `warning` is from [`sync_before_removal`].
fn ask_to_revoke(
    synced: &SyncedWorkspace,
    member: &Member,
    card: &DeviceCard,
    warning: Option<String>,
) -> Failure {
    let (name, whose) = (&card.name, owner_phrase(&synced.workspace, member));
    let is_this_device = card.device == synced.workspace.device;
    let this_device_note = if is_this_device { " It is the device you are using." } else { "" };
    let last_device_note = if member.devices.len() == 1 {
        format!(" It is the last of {}: `muster members reinvite` brings them back.", member.name)
    } else {
        String::new()
    };
    let warning = warning.map(|it| format!(" {it}.")).unwrap_or_default();
    let seen = synced.sync.peers.get(&card.device).and_then(|it| it.last_seen);
    let seen = seen.map(|it| format!(", last seen {},", local_time::format_minute(it)));
    let seen = seen.unwrap_or_default();
    let remedy = format!(
        "What is on it stays readable to whoever has it.{this_device_note}{last_device_note} Nothing new can be read \
         there. {}{warning} {} To go on, use --yes",
        tr!("people-revoke-wrote"),
        tr!("people-revoke-undo")
    );
    Failure::decision(format!("“{name}” {whose}{seen} would be revoked"), remedy)
}

/// Returns the phrase that follows the name of a device to say whose it is: “of yours” or “of Ben”.
fn owner_phrase(workspace: &Workspace, member: &Member) -> String {
    if workspace.me == Some(member.id) {
        "of yours".to_owned()
    } else {
        format!("of {}", member.name)
    }
}

/// Renews a revoked invitation. Its tickets are valid again.
pub(super) async fn renew_invite(
    session: &CliSession,
    wanted: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let invite = find::invite(workspace, wanted)?;
    if !invite.revoked {
        return Err(Failure::failed("This invitation is already active", ""));
    }
    let (id, left, expires) = (invite.id, invite.uses_left, invite.expires);
    session.edit(workspace.id, Edit::RenewInvite(id)).await?;
    let uses = if left == 1 { "1 use".to_owned() } else { format!("{left} uses") };
    out.line(format!(
        "The invitation is active again, in your name: {uses} left, until {}",
        local_time::format_minute(expires)
    ))?;
    out.note("Whoever has its ticket can use it. If you don't know who that is, make a new one.")?;
    out.json(json!({ "renewed": id, "uses_left": invite.uses_left, "expires": expires }))
}

/// Creates a ticket for a member who lost all their devices, or for a guest who begins to use Muster.
pub(super) async fn reinvite_member(
    session: &CliSession,
    who: &str,
    file: Option<&Path>,
    overwrite: files::Overwrite,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = synced.workspace.id;
    let member = find::member(&synced.workspace, who)?;
    let (id, name): (MemberId, &str) = (member.id, &member.name);
    if let Some(path) = file {
        files::check_can_write(path, overwrite)?;
    }
    let ticket = session.node().invite_back(workspace, id, WEEK_MS).await?;
    let text = ticket.to_string();
    if let Some(path) = file {
        files::write_file(path, ticket.file_text().as_bytes(), overwrite)?;
        out.note(tr!("invite-saved", path = path.display().to_string()))?;
    } else {
        out.line(&text)?;
    }
    out.note(format!(
        "Whoever has this ticket can ask to be {name} on a new device. Compare the words before you accept, and \
         revoke the devices that are lost. {}",
        tr!("people-back-marked", name = name)
    ))?;
    out.json(json!({ "ticket": text, "member": id }))
}
