//! The dialog that confirms an action on a member, a device or an invitation.

pub mod data;

use egui::Ui;
use muster_base::ids::MemberId;
use muster_core::{
    people::{erase_person::ErasePerson, make_owner::HandedOver, tickets::MakeTickets},
    setup::updates::describe_older_devices,
    text::{advice, i18n::tr, labels},
    use_case::{Prepared, Saved},
};
use muster_model::{
    control::op::Role,
    intent::{Caution, Intent},
    people::{MakeOwner, RemoveMember, RevokeDevice, SetRole},
    review::ClearAnswers,
};
use muster_sync::node::command::SyncSummary;

use super::{PageState, invite};
use crate::{
    bridge::requests::SyncBeforeRemoval,
    page::PageContext,
    route::Route,
    state::toasts::ToastKind,
    task::{Task, case_advice},
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, picker, text,
    },
};
use data::{MemberAction, MemberDialogTexts};

/// Roles, those with the fewest rights first. Making an owner is an action of its own.
const ROLES: [Role; 3] = [Role::Observer, Role::Respondent, Role::Facilitator];

pub type HandoverTask = Task<HandedOver>;
pub type LeavingTask = Task<Saved>;

/// The open dialog, and its input.
#[derive(Debug)]
pub struct MemberDialog {
    action: MemberAction,
    /// New role of the member.
    role: Option<Role>,
    takes_answers_out: bool,
    erases_notes: bool,
    shows_details: bool,
    /// The exchange that comes before a removal.
    exchange: Task<Option<SyncSummary>>,
}

/// The use case that carries out an action.
enum MemberRequest {
    Plain(Prepared),
    Erase(ErasePerson, Prepared),
    MakeOwner(MakeOwner, Prepared),
    Ticket(MemberId),
}

/// Draws the dialog while it is open.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let (Some(synced), Some(mut open)) =
        (cx.synced_workspace(), cx.page_state.member_dialog.take())
    else {
        return;
    };
    let workspace = synced.workspace.as_ref();
    // The dialog closes if its action no longer applies, for example because another member has
    // performed it.
    let Some(mut texts) = MemberDialogTexts::new(workspace, open.action) else { return };
    open.takes_answers_out &= texts.answer_choice.is_some();
    let request = open.prepare(cx);
    let cautions = match &request {
        Ok(MemberRequest::Plain(prepared) | MemberRequest::MakeOwner(_, prepared)) => {
            prepared.cautions()
        }
        Ok(MemberRequest::Erase(_, preview)) => {
            texts.details.extend(preview.doubts().iter().map(|it| it.advice.headline.clone()));
            preview.cautions()
        }
        Ok(MemberRequest::Ticket(_)) | Err(_) => &[],
    };
    let unsynced = open.sync_before_removal(cx);
    let may_lack_changes = unsynced.is_some() || cautions.contains(&Caution::ChangesMissing);
    let folder_warning = open.action.folder_warning(synced);
    texts.details.extend(unsynced);
    let leaving_warning = open.action.leaving_warning(synced);
    // If this device is never switched on again, the team would be left without an owner.
    let needs_file = leaving_warning.is_some();
    texts.warning = texts.warning.or(leaving_warning);
    texts.add_cautions(workspace, cautions);
    if let Some(older) =
        open.action.removed_author(synced).and_then(|_| describe_older_devices(synced))
    {
        texts.details.push(format!("{}. {}", older.headline, older.remedy));
    }
    texts.details.extend(folder_warning.clone());
    let syncing = open.exchange.is_running().then_some(tr!("people-syncing-first"));
    let mut has_withdrawn = false;
    let result = dialog::show(ui, &texts.title, 420.0, |ui| {
        dialog::head(ui, &texts.title, &texts.opening());
        dialog::scrolled(ui, |ui| {
            open.draw_choices(ui, cx, &texts);
            has_withdrawn = offer_withdrawal(ui, cx, open.action);
            if let Some(warning) = &texts.warning {
                feedback::warning_card(ui, &warning.headline, &warning.remedy);
            }
            let sync_state = syncing.or(may_lack_changes.then_some(tr!("people-unsynced")));
            open.draw_details(ui, &texts.details, sync_state);
        });
        let why_not = request.as_ref().err().map(String::as_str).or(syncing);
        let label = if needs_file { tr!("succession-leave-with-file") } else { &texts.button };
        dialog::confirm(ui, Button::primary(label).ignores_enter().why_not(why_not))
    });
    match (result, request) {
        (DialogResult::Open, _) if !has_withdrawn => cx.page_state.member_dialog = Some(open),
        (DialogResult::With(true), Ok(MemberRequest::Plain(prepared))) if needs_file => {
            cx.page_state.leaving = cx.start(prepared);
        }
        (DialogResult::With(true), Ok(request)) => {
            send_request(cx, request);
            if let Some(sentence) = folder_warning {
                let headline = tr!("people-step-left").to_owned();
                cx.show(ToastKind::Done, headline, sentence);
            }
        }
        (DialogResult::Open | DialogResult::With(_) | DialogResult::Dismissed, _) => {}
    }
}

/// Offers to withdraw a guest's answers instead of removing the guest. Returns whether the user
/// chose that.
fn offer_withdrawal(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    action: MemberAction,
) -> bool {
    let MemberAction::Remove(guest) = action else { return false };
    let Some(shown) = cx.shown() else { return false };
    let clear = ClearAnswers { review: shown.review.id, guest: Some(guest) };
    let is_pressed = shown.workspace.is_guest(guest)
        && clear.questions(shown.workspace).is_ok_and(|it| !it.is_empty())
        && Button::link(tr!("correct-clear-guest")).ui(ui).clicked();
    if is_pressed {
        cx.route(Route::ClearAnswers(guest));
    }
    is_pressed
}

fn send_request(cx: &mut PageContext<'_, PageState>, request: MemberRequest) {
    match request {
        MemberRequest::Plain(prepared) => cx.run(prepared),
        MemberRequest::Erase(case, _) => cx.run(case),
        MemberRequest::MakeOwner(case, _) if case.to.is_none() => {
            cx.page_state.handover = cx.start(case);
        }
        MemberRequest::MakeOwner(case, _) => cx.run(case),
        MemberRequest::Ticket(member) => invite::invite_device(cx, member),
    }
}

/// Saves the file of a handover, once the notes are erased and the new code opens it, or once it
/// has the user's leaving.
pub(super) fn save_handover(cx: &mut PageContext<'_, PageState>) {
    let handed_over = cx.page_state.handover.take().map(|it| it.map(drop));
    match handed_over.or_else(|| Some(cx.page_state.leaving.take()?.map(drop))) {
        Some(Ok(())) => cx.route(Route::SaveBundleFor(None)),
        Some(Err(failure)) => cx.show_failure(failure),
        None => {}
    }
}

impl MemberDialog {
    /// Returns the dialog that confirms `action`.
    pub fn new(action: MemberAction) -> Self {
        Self {
            action,
            role: None,
            takes_answers_out: false,
            erases_notes: matches!(action, MemberAction::MakeOwner(to) if MakeOwner::new(to).erases_notes),
            shows_details: false,
            exchange: Task::Idle,
        }
    }

    /// Returns the request for the current input, or the reason why it can't be confirmed.
    fn prepare(&self, cx: &PageContext<'_, PageState>) -> Result<MemberRequest, String> {
        if let Some(reason) = cx.why_not(self.action.permission()) {
            return Err(reason);
        }
        let commit = |intent: &dyn Intent| cx.prepare(intent).map(MemberRequest::Plain);
        match self.action {
            MemberAction::ChangeRole(member) => {
                commit(&SetRole { member, role: self.role.ok_or(tr!("people-role-first"))? })
            }
            MemberAction::Remove(member) if !self.takes_answers_out => {
                commit(&RemoveMember::KeepAnswers(member))
            }
            MemberAction::Remove(member) | MemberAction::TakeAnswersOut(member) => {
                commit(&RemoveMember::WithAnswers(member))
            }
            MemberAction::MakeOwner(to) => {
                let case = MakeOwner { to, erases_notes: self.erases_notes };
                Ok(MemberRequest::MakeOwner(case, cx.prepare(&case)?))
            }
            MemberAction::Erase(member) => {
                let case = ErasePerson(member);
                Ok(MemberRequest::Erase(case, cx.preview(&case)?))
            }
            MemberAction::RevokeDevice(device) => commit(&RevokeDevice(device)),
            MemberAction::InviteBack(member) => {
                MakeTickets::for_device(member, cx.case_context())
                    .map_err(|err| case_advice(err).headline)?;
                Ok(MemberRequest::Ticket(member))
            }
        }
    }

    /// Syncs once with all reachable devices if the action is a removal. Returns a warning if that
    /// didn't succeed; there is none if the only other device is being revoked.
    fn sync_before_removal(&mut self, cx: &mut PageContext<'_, PageState>) -> Option<String> {
        let synced = cx.synced_workspace()?;
        let author = self.action.removed_author(synced)?;
        if matches!(self.exchange, Task::Idle) {
            let request = SyncBeforeRemoval { workspace: synced.workspace.id };
            self.exchange = cx.call(request);
        }
        let Task::Done(exchange) = self.exchange.poll() else {
            return None;
        };
        if matches!(self.action, MemberAction::RevokeDevice(it) if !synced.sync.has_peer_besides(it))
        {
            return None;
        }
        advice::on_sync_before_removal(&synced.workspace, exchange, author)
            .map(|it| format!("{it}."))
    }

    fn draw_choices(
        &mut self,
        ui: &mut Ui,
        cx: &PageContext<'_, PageState>,
        texts: &MemberDialogTexts,
    ) {
        if let Some([kept, excluded]) = &texts.answer_choice {
            if picker::option_card(ui, tr!("people-keep-answers"), kept, !self.takes_answers_out) {
                self.takes_answers_out = false;
            }
            if picker::option_card(ui, tr!("people-take-out"), excluded, self.takes_answers_out) {
                self.takes_answers_out = true;
            }
        }
        if matches!(self.action, MemberAction::MakeOwner(_))
            && cx.workspace().is_some_and(|it| it.has_interview_notes_for(Role::Owner))
        {
            field::bare_tick(ui, &mut self.erases_notes, tr!("succession-erase-notes"));
        }
        if let MemberAction::ChangeRole(member) = self.action {
            for role in ROLES {
                self.draw_role(ui, cx, member, role);
            }
        }
        if let Some(workspace) = cx.workspace()
            && let Some(further) = self.action.further_action(workspace)
            && Button::link(further.label(workspace)).ui(ui).clicked()
        {
            *self = Self { exchange: std::mem::take(&mut self.exchange), ..Self::new(further) };
        }
    }

    fn draw_role(
        &mut self,
        ui: &mut Ui,
        cx: &PageContext<'_, PageState>,
        member: MemberId,
        role: Role,
    ) {
        let why_not = match cx.prepare(&SetRole { member, role }) {
            Ok(prepared) => prepared.is_empty().then(|| tr!("people-role-already").to_owned()),
            Err(reason) => Some(reason),
        };
        let about = why_not.as_deref().unwrap_or(labels::role_means(role));
        ui.add_enabled_ui(why_not.is_none(), |ui| {
            if picker::option_card(ui, labels::role(role), about, self.role == Some(role)) {
                self.role = Some(role);
            }
        });
    }

    /// Draws the link to `details` with the state of the sync. The line keeps its height, so that
    /// the buttons stay put.
    fn draw_details(&mut self, ui: &mut Ui, details: &[String], sync_state: Option<&str>) {
        if details.is_empty() && matches!(self.exchange, Task::Idle) {
            return;
        }
        ui.horizontal(|ui| {
            ui.set_height(theme::ROW);
            if !details.is_empty() {
                layout::fold_link(ui, tr!("people-details"), &mut self.shows_details);
            }
            if let Some(state) = sync_state {
                let colors = theme::colors(ui);
                let (icon, ink) = if self.exchange.is_running() {
                    (icon::LOADER, colors.muted)
                } else {
                    (icon::TRIANGLE_ALERT, colors.warn.ink)
                };
                text::icon_in(ui, icon, 14.0, ink);
                text::announce(&text::small_line(ui, state), state);
            }
        });
        if self.shows_details {
            layout::quoted(ui, |ui| {
                for paragraph in details {
                    text::small(ui, paragraph);
                }
            });
        }
    }
}
