//! Dialogs that confirm an action on a member or a device, and explain its consequences.

pub mod data;

use egui::Ui;
use muster_model::{
    control::op::Role,
    ids::{MemberId, WorkspaceId},
    intent::{
        CreateTicket, EditPlan, Intent, Invitee, PlannedInvitation, RemoveMember, RenewInvitation,
        RevokeDevice, SetRole,
    },
    workspace::Workspace,
};
use muster_sync::{identity::RecoverySecret, node::command::SyncSummary};
use muster_view::text::{advice, i18n::tr, labels};

use crate::{
    bridge::requests::{Recover, SyncBeforeRemoval},
    collect::{
        Drafts,
        invite::{
            self,
            data::{WantedInvitation, plan_ticket},
        },
    },
    page::{PageContext, cautions},
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{Button, dialog, feedback, field, layout, text},
};
use data::{MemberAction, MemberDialogTexts};

/// Roles, those with the fewest rights first.
const ROLES: [Role; 4] = [Role::Observer, Role::Respondent, Role::Facilitator, Role::Owner];

/// The open dialog, and its input.
#[derive(Debug, Default)]
pub struct MemberActionDraft {
    /// Action to confirm; `None` while no dialog is open.
    action: Option<MemberAction>,
    /// New role of the member.
    role: Option<Role>,
    /// Recovery code, as typed.
    code: String,
    /// The exchange that comes before a removal.
    exchange: Task<Option<SyncSummary>>,
}

impl MemberActionDraft {
    /// Opens the dialog that confirms `action`.
    pub fn open(&mut self, action: MemberAction) {
        *self = Self { action: Some(action), ..Self::default() };
    }
}

/// Request to the node that carries out an action.
enum MemberRequest {
    Commit(EditPlan),
    Ticket(PlannedInvitation),
    /// Replaces the recovery code.
    NewCode,
    /// Enters this recovery code.
    UseCode(RecoverySecret),
}

/// Draws the dialog that is open, if one is.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(action) = cx.drafts.devices.member_actions.action else { return };
    let Some(workspace) = cx.workspace() else { return };
    let Some(texts) = action.dialog_texts(workspace, cx.now) else {
        // The action no longer applies, for example because another member has performed it meanwhile.
        cx.drafts.devices.member_actions = MemberActionDraft::default();
        return;
    };
    let unsynced_warning = sync_before_removal(cx, action);
    let folder_warning = cx.synced_workspace().and_then(|it| action.folder_warning(it));
    let mut draft = std::mem::take(&mut cx.drafts.devices.member_actions);
    let syncing = draft.exchange.is_running().then_some(tr!("people-syncing-first"));
    let result = dialog::show(ui, &texts.title, 540.0, |ui| {
        dialog::head(ui, &texts.title, "");
        for sentence in &texts.consequences {
            text::body(ui, sentence);
        }
        if let MemberAction::ChangeRole(member) = action {
            draw_roles(ui, cx, member, &mut draft.role);
        }
        let code =
            (action == MemberAction::BecomeOwner).then(|| draw_code(ui, &mut draft)).flatten();
        let request = plan_request(cx, workspace, action, draft.role, code);
        if let Ok(MemberRequest::Commit(plan)) = &request {
            cautions::draw_lines(ui, workspace, plan.cautions());
        }
        let warnings = std::iter::once(texts.warning.as_str())
            .chain(folder_warning.as_deref())
            .chain(unsynced_warning.as_deref());
        for warning in warnings.filter(|it| !it.is_empty()) {
            ui.add_space(theme::XS);
            feedback::warning_card(ui, warning, "");
        }
        if let Some(sentence) = syncing {
            feedback::waiting(ui, sentence);
        }
        ui.add_space(theme::XS);
        text::muted(ui, texts.undo);
        let why_not = request.as_ref().err().map(String::as_str).or(syncing);
        let is_confirmed = draw_buttons(ui, &texts, action, why_not)?;
        Some(if is_confirmed { request.ok() } else { None })
    });
    match result {
        dialog::DialogResult::Open => cx.drafts.devices.member_actions = draft,
        dialog::DialogResult::Dismissed | dialog::DialogResult::With(None) => {}
        dialog::DialogResult::With(Some(request)) => send_request(cx, workspace.id, request),
    }
}

/// Returns the request for `action` with the input of its dialog, or the reason why it can't be confirmed.
fn plan_request(
    cx: &PageContext<'_, Drafts>,
    workspace: &Workspace,
    action: MemberAction,
    role: Option<Role>,
    code: Option<RecoverySecret>,
) -> Result<MemberRequest, String> {
    if let Some(reason) = cx.why_not(action.permission()) {
        return Err(reason);
    }
    let commit = |intent: &dyn Intent| cx.plan(intent).map(MemberRequest::Commit);
    match action {
        MemberAction::ChangeRole(member) => {
            commit(&SetRole { member, role: role.ok_or(tr!("people-role-first"))? })
        }
        MemberAction::Remove(member) => commit(&RemoveMember::KeepAnswers(member)),
        MemberAction::RemoveWithAnswers(member) => commit(&RemoveMember::WithAnswers(member)),
        MemberAction::RevokeDevice(device) => commit(&RevokeDevice(device)),
        MemberAction::RenewInvitation(invite) => commit(&RenewInvitation(invite)),
        MemberAction::InviteBack(member) => {
            let ticket = CreateTicket::suggested(workspace, Invitee::DeviceOf(member));
            plan_ticket(workspace, &ticket, cx.now).map(MemberRequest::Ticket)
        }
        MemberAction::BecomeOwner => {
            Ok(MemberRequest::UseCode(code.ok_or(tr!("people-code-first"))?))
        }
        MemberAction::ReplaceCode => Ok(MemberRequest::NewCode),
    }
}

fn send_request(cx: &mut PageContext<'_, Drafts>, workspace: WorkspaceId, request: MemberRequest) {
    match request {
        MemberRequest::Commit(plan) => cx.commit_confirmed(plan),
        MemberRequest::Ticket(invitation) => {
            let wanted = cx.workspace().map(|it| WantedInvitation::for_device(it, invitation));
            invite::begin(cx, wanted.into_iter().collect());
        }
        MemberRequest::NewCode => {
            cx.route(Route::ReplaceRecoveryCode(workspace));
        }
        MemberRequest::UseCode(code) => cx.send(Recover { workspace, code }),
    }
}

/// Syncs once with all reachable devices if `action` is a removal. Returns a warning if that didn't succeed; there is
/// none if the only other device is being revoked.
fn sync_before_removal(cx: &mut PageContext<'_, Drafts>, action: MemberAction) -> Option<String> {
    let synced = cx.synced_workspace()?;
    let author = action.removed_author(synced)?;
    if matches!(cx.drafts.devices.member_actions.exchange, Task::Idle) {
        let request = SyncBeforeRemoval { workspace: synced.workspace.id };
        cx.drafts.devices.member_actions.exchange = cx.call(request);
    }
    let Task::Done(exchange) = cx.drafts.devices.member_actions.exchange.poll() else {
        return None;
    };
    if matches!(action, MemberAction::RevokeDevice(it) if !synced.sync.has_peer_besides(it)) {
        return None;
    }
    advice::on_sync_before_removal(&synced.workspace, exchange, author).map(|it| format!("{it}."))
}

fn draw_roles(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    member: MemberId,
    chosen: &mut Option<Role>,
) {
    ui.add_space(theme::XS);
    ui.spacing_mut().item_spacing.y = 2.0;
    for role in ROLES {
        let why_not = match cx.plan(&SetRole { member, role }) {
            Ok(plan) => plan.is_empty().then(|| tr!("people-role-already").to_owned()),
            Err(reason) => Some(reason),
        };
        let is_chosen = *chosen == Some(role);
        let name = format!("{}: {}", labels::role(role), labels::role_means(role));
        ui.add_enabled_ui(why_not.is_none(), |ui| {
            let pressed = layout::row_button(ui, &name, is_chosen, |ui| {
                text::icon(ui, if is_chosen { icon::CIRCLE_DOT } else { icon::CIRCLE });
                text::strong(ui, labels::role(role));
                text::small_line(ui, why_not.as_deref().unwrap_or(labels::role_means(role)));
            });
            if pressed.clicked() {
                *chosen = Some(role);
            }
        });
    }
    ui.spacing_mut().item_spacing.y = theme::S;
}

/// Draws the field for the recovery code. Returns the code once it is valid.
fn draw_code(ui: &mut Ui, draft: &mut MemberActionDraft) -> Option<RecoverySecret> {
    ui.add_space(theme::XS);
    field::secret(ui, tr!("people-code"), tr!("people-code-hint"), &mut draft.code);
    if draft.code.trim().is_empty() {
        return None;
    }
    match RecoverySecret::parse(&draft.code) {
        Ok(code) => Some(code),
        Err(err) => {
            text::small(ui, advice::headlines::recovery_headline(err));
            None
        }
    }
}

/// Draws the buttons of a dialog. Returns whether the user confirms or cancels, once they do.
fn draw_buttons(
    ui: &mut Ui,
    texts: &MemberDialogTexts,
    action: MemberAction,
    why_not: Option<&str>,
) -> Option<bool> {
    let is_final = matches!(
        action,
        MemberAction::Remove(_)
            | MemberAction::RemoveWithAnswers(_)
            | MemberAction::RevokeDevice(_)
    );
    let button =
        if is_final { Button::danger(texts.button) } else { Button::primary(texts.button) };
    dialog::confirm(ui, button.why_not(why_not))
}
