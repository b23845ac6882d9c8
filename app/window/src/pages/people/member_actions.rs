//! Dialogs that confirm an action on a member or a device, and explain its consequences.

pub mod data;

use egui::Ui;
use muster_model::control::op::Role;
use muster_sync::{identity::RecoverySecret, node::command::SyncSummary};
use muster_view::text::{advice, i18n::tr, labels, screen::Screen};

use super::super::PageContext;
use crate::{
    bridge::requests::{Recover, SyncBeforeRemoval},
    command::Effect,
    task::Task,
    theme::{self, icon},
    widgets::{Button, dialog, feedback, field, layout, text},
};
use data::{MemberAction, MemberDialogTexts, MemberRequest, why_not_role};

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

/// Button of a dialog that was pressed.
enum MemberDialogButton {
    Cancel,
    /// Sends this request to the node.
    Confirm(MemberRequest),
    /// Becomes an owner with this recovery code.
    UseCode(RecoverySecret),
}

/// Draws the dialog that is open, if one is.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let Some(action) = cx.drafts.people.member_actions.action else { return };
    let Some(workspace) = cx.workspace() else { return };
    let Some(texts) = action.dialog_texts(workspace, cx.now) else {
        // The action no longer applies, for example because another member has performed it meanwhile.
        cx.drafts.people.member_actions = MemberActionDraft::default();
        return;
    };
    let unsynced_warning = sync_before_removal(cx, action);
    let syncing = cx
        .drafts
        .people
        .member_actions
        .exchange
        .is_running()
        .then_some(tr!("people-syncing-first"));
    let why_not = cx.read_only().or(syncing);
    let draft = &mut cx.drafts.people.member_actions;
    let result = dialog::show(ui, &texts.title, 540.0, |ui| {
        dialog::head(ui, &texts.title, "");
        for sentence in &texts.consequences {
            text::body(ui, sentence);
        }
        if let MemberAction::ChangeRole(member) = action {
            draw_roles(ui, draft, |role| why_not_role(workspace, member, role));
        }
        let code = (action == MemberAction::BecomeOwner).then(|| draw_code(ui, draft)).flatten();
        let warnings = std::iter::once(texts.warning.as_str()).chain(unsynced_warning.as_deref());
        for warning in warnings.filter(|it| !it.is_empty()) {
            ui.add_space(theme::XS);
            feedback::warning_card(ui, warning, "");
        }
        if let Some(sentence) = syncing {
            feedback::waiting(ui, sentence);
        }
        ui.add_space(theme::XS);
        text::muted(ui, texts.undo);
        let confirmation = match action {
            MemberAction::BecomeOwner => code.map(MemberDialogButton::UseCode),
            MemberAction::ChangeRole(_)
            | MemberAction::Remove(_)
            | MemberAction::RemoveWithAnswers(_)
            | MemberAction::RevokeDevice(_)
            | MemberAction::InviteBack(_)
            | MemberAction::RenewInvitation(_)
            | MemberAction::ReplaceCode => {
                action.to_request(workspace.id, draft.role).map(MemberDialogButton::Confirm)
            }
        };
        draw_buttons(ui, &texts, action, confirmation, why_not)
    });
    match result {
        dialog::DialogResult::Open => return,
        dialog::DialogResult::Dismissed
        | dialog::DialogResult::With(MemberDialogButton::Cancel) => {}
        dialog::DialogResult::With(MemberDialogButton::Confirm(MemberRequest::Edit(edit))) => {
            cx.edit(edit);
        }
        dialog::DialogResult::With(MemberDialogButton::Confirm(MemberRequest::Ticket(request))) => {
            cx.drafts.invite.ticket = cx.call(request);
            cx.push_effect(Effect::Go(Screen::Invite));
        }
        dialog::DialogResult::With(MemberDialogButton::Confirm(MemberRequest::Code(request))) => {
            cx.drafts.recovery_code = cx.call(request);
        }
        dialog::DialogResult::With(MemberDialogButton::UseCode(code)) => {
            cx.send(Recover { workspace: workspace.id, code });
        }
    }
    cx.drafts.people.member_actions = MemberActionDraft::default();
}

/// Syncs once with all reachable devices if `action` is a removal. Returns a warning if that didn't succeed; there is
/// none if the only other device is being revoked.
fn sync_before_removal(cx: &mut PageContext<'_>, action: MemberAction) -> Option<String> {
    let synced = cx.synced_workspace()?;
    let author = action.removed_author(synced)?;
    if matches!(cx.drafts.people.member_actions.exchange, Task::Idle) {
        let request = SyncBeforeRemoval { workspace: synced.workspace.id };
        cx.drafts.people.member_actions.exchange = cx.call(request);
    }
    let Task::Done(exchange) = cx.drafts.people.member_actions.exchange.poll() else { return None };
    if matches!(action, MemberAction::RevokeDevice(it) if !synced.sync.has_peer_besides(it)) {
        return None;
    }
    advice::on_sync_before_removal(&synced.workspace, exchange, author).map(|it| format!("{it}."))
}

fn draw_roles(
    ui: &mut Ui,
    draft: &mut MemberActionDraft,
    why_not: impl Fn(Role) -> Option<&'static str>,
) {
    ui.add_space(theme::XS);
    ui.spacing_mut().item_spacing.y = 2.0;
    for role in ROLES {
        let why_not = why_not(role);
        let is_chosen = draft.role == Some(role);
        let name = format!("{}: {}", labels::role(role), labels::role_means(role));
        ui.add_enabled_ui(why_not.is_none(), |ui| {
            let pressed = layout::row_button(ui, &name, is_chosen, |ui| {
                text::icon(ui, if is_chosen { icon::CIRCLE_DOT } else { icon::CIRCLE });
                text::strong(ui, labels::role(role));
                text::small_line(ui, why_not.unwrap_or(labels::role_means(role)));
            });
            if pressed.clicked() {
                draft.role = Some(role);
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

/// Draws the buttons of a dialog. `confirmation` is returned if the user confirms; without it, input is missing.
fn draw_buttons(
    ui: &mut Ui,
    texts: &MemberDialogTexts,
    action: MemberAction,
    confirmation: Option<MemberDialogButton>,
    why_not: Option<&str>,
) -> Option<MemberDialogButton> {
    let missing = match action {
        MemberAction::BecomeOwner => tr!("people-code-first"),
        MemberAction::ChangeRole(_)
        | MemberAction::Remove(_)
        | MemberAction::RemoveWithAnswers(_)
        | MemberAction::RevokeDevice(_)
        | MemberAction::InviteBack(_)
        | MemberAction::RenewInvitation(_)
        | MemberAction::ReplaceCode => tr!("people-role-first"),
    };
    let why_not = why_not.or(confirmation.is_none().then_some(missing));
    let button = match action {
        MemberAction::Remove(_)
        | MemberAction::RemoveWithAnswers(_)
        | MemberAction::RevokeDevice(_) => Button::danger(texts.button),
        MemberAction::ChangeRole(_)
        | MemberAction::InviteBack(_)
        | MemberAction::RenewInvitation(_)
        | MemberAction::BecomeOwner
        | MemberAction::ReplaceCode => Button::primary(texts.button),
    };
    let (cancel, confirm) = (Button::secondary(tr!("people-not-now")), button.why_not(why_not));
    if matches!(
        action,
        MemberAction::Remove(_)
            | MemberAction::RemoveWithAnswers(_)
            | MemberAction::RevokeDevice(_)
    ) {
        let is_confirmed = dialog::choice(ui, cancel, confirm)?;
        return if is_confirmed { confirmation } else { Some(MemberDialogButton::Cancel) };
    }
    dialog::buttons(ui, |ui| {
        if confirm.ui(ui).clicked() {
            return confirmation;
        }
        cancel.ui(ui).clicked().then_some(MemberDialogButton::Cancel)
    })
}
