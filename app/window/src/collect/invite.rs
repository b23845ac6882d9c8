//! Dialogs that invite people or devices, on any page: the question how to sync, and then each
//! invitation as email, text or file.

pub mod data;
pub(crate) mod way;

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use egui::{Context, Ui};
use muster_base::ids::{InviteId, MemberId};
use muster_core::{
    import::file_kind::{FileKind, client_file_name},
    people::{
        assignment, invitation,
        invite::InvitePerson,
        tickets::{MakeTickets, WantedInvitation},
    },
    text::{
        advice::Advice,
        i18n::{self, tr},
        labels::why_unusable,
    },
    use_case::{CaseError, node_calls::NoteHandouts},
};
use muster_intake::{
    ask::{outbox, request::RequestText},
    mail::{AttachedFile, outgoing::OutgoingMail},
};
use muster_model::{
    content::edit::Contact,
    people::{CreateTicket, Invitee, sharing::Share},
    snapshot::Workspace,
};
use muster_report::profile::ProfileText;
use muster_sync::{
    format::ticket::Ticket,
    node::state::{Handouts, SyncedWorkspace},
};

use super::{PageState, SyncActivity};
use crate::{
    command::Effect,
    files,
    page::PageContext,
    task::{Task, case_advice},
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, layout, people, text,
    },
};

/// Width of the dialogs.
const DIALOG_WIDTH: f32 = 520.0;

/// Invitations that are being made or shown.
#[derive(Debug, Default)]
pub struct InviteState {
    way: way::WayQuestion,
    /// Invitations that wait until the way of exchange is chosen.
    wanted: Option<MakeTickets>,
    /// Invitations that the node is writing.
    making: Vec<WantedInvitation>,
    /// Their tickets.
    tickets: Task<Vec<Ticket>>,
    /// The tickets of this session. Their secrets are stored nowhere else.
    made: BTreeMap<InviteId, (Contact, Ticket)>,
    /// Those of them that the dialog lists.
    shown: Vec<InviteId>,
    failure: Option<Advice>,
    /// Those for which a mail was created.
    mailed: BTreeSet<InviteId>,
    /// A ticket file that is being saved.
    saving: Task<PathBuf, String>,
    /// The invitation in that file.
    being_saved: Option<InviteId>,
    /// A mail that is being written, to open it.
    mailing: Task<(InviteId, PathBuf), String>,
}

impl InviteState {
    /// Returns whether a dialog is shown, or about to be.
    pub fn is_open(&self) -> bool {
        !(self.wanted.is_none() && self.making.is_empty() && self.shown.is_empty())
            || self.failure.is_some()
    }

    fn listed(&self) -> impl Iterator<Item = &(Contact, Ticket)> {
        self.shown.iter().filter_map(|it| self.made.get(it))
    }
}

/// Returns the email address of the invited person `name`; empty if this device doesn't know it.
pub(super) fn address_of(cx: &PageContext<'_, PageState>, name: &str) -> String {
    cx.synced_workspace()
        .and_then(|it| it.sync.email_addresses.get(name))
        .cloned()
        .unwrap_or_default()
}

/// Makes invitations. If the workspace has no way of exchange yet, the user chooses one first.
pub fn begin(cx: &mut PageContext<'_, PageState>, case: Result<MakeTickets, CaseError>) {
    match case {
        Ok(case) if case.invitations.is_empty() => {}
        Ok(case) => cx.page_state.invite.wanted = Some(case),
        Err(err) => cx.show_failure(Advice::new(case_advice(err).headline, "")),
    }
}

/// Invites another device of `member`.
pub fn invite_device(cx: &mut PageContext<'_, PageState>, member: MemberId) {
    let case = MakeTickets::for_device(member, cx.case_context());
    begin_for_member(cx, member, case);
}

/// Invites another device of the user.
pub fn add_own_device(cx: &mut PageContext<'_, PageState>) {
    if let Some(me) = cx.workspace().and_then(|it| it.me) {
        invite_device(cx, me);
    }
}

/// Invites a guest to answer in Muster.
pub(super) fn invite_guest(cx: &mut PageContext<'_, PageState>, guest: MemberId) {
    let case = MakeTickets::for_guest(guest, cx.case_context());
    begin_for_member(cx, guest, case);
}

/// Begins `case`, with the address at which `member` was asked.
fn begin_for_member(
    cx: &mut PageContext<'_, PageState>,
    member: MemberId,
    case: Result<MakeTickets, CaseError>,
) {
    let asked = cx.review().zip(cx.page_state.page.requests.book.as_ref());
    let address = asked.map_or("", |(review, book)| book.address(review.id, member));
    let case = case.map(|it| it.addressed_to(address));
    begin(cx, case);
}

/// Shows invitations again. If a ticket has expired, is no longer known or names an earlier way of
/// exchange, a new invitation repeats it. The earlier one stays valid.
pub(crate) fn invite_again(cx: &mut PageContext<'_, PageState>, invitations: &[InviteId]) {
    let Some(synced) = cx.synced_workspace() else { return };
    let workspace = synced.workspace.as_ref();
    let mut usable = Vec::new();
    let mut wanted = Vec::new();
    for invite in invitations.iter().filter_map(|it| workspace.invites.get(it)) {
        let known = cx.page_state.invite.made.get(&invite.id);
        if known.is_some_and(|(_, ticket)| data::names_way(ticket, &synced.sync))
            && why_unusable(invite, cx.now).is_none()
        {
            usable.push(invite.id);
            continue;
        }
        let name = invite.name.clone();
        let recipient = Contact { name: name.clone(), address: address_of(cx, &name) };
        let ticket = CreateTicket {
            invitee: Invitee::of(invite),
            name,
            dimensions: invite.dimensions.clone(),
        };
        match WantedInvitation::new(&ticket, cx.case_context()) {
            Ok(invitation) => wanted.push(WantedInvitation { recipient, ..invitation }),
            Err(err) => return begin(cx, Err(err)),
        }
    }
    cx.page_state.invite.shown = usable;
    begin(cx, Ok(MakeTickets::new(workspace.id, wanted)));
}

/// Notes that the user has got the invitation `id`, to pass it on.
fn note_handout(cx: &mut PageContext<'_, PageState>, id: InviteId) {
    if let Some(workspace) = cx.state.workspace {
        cx.run(NoteHandouts { workspace, handouts: Handouts::of_invitation(id, cx.now) });
    }
}

/// Replaces an invitation by one for another `share`.
pub(crate) fn change_share(cx: &mut PageContext<'_, PageState>, id: InviteId, share: Share) {
    let Some(workspace) = cx.workspace() else { return };
    let Some(name) = workspace.invites.get(&id).map(|it| it.name.clone()) else { return };
    let person = InvitePerson { name: name.clone(), role: None, share: Some(share) };
    let case = MakeTickets::for_person(&person, cx.case_context())
        .map(|it| it.addressed_to(&address_of(cx, &name)));
    if case.is_ok() {
        cx.show_done(tr!("collect-invitation-replaced", name = &name));
    }
    begin(cx, case);
}

/// Draws the dialog that is open, whatever page is shown.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, activity: SyncActivity) {
    let Some(synced) = cx.synced_workspace() else { return };
    finish_files(cx);
    if !way::ask_if_needed(ui, cx, synced, activity) {
        return;
    }
    if let Some(mut case) = cx.page_state.invite.wanted.take() {
        case.reply_to = cx.state.read_profile(ProfileText::Email);
        cx.page_state.invite.making.clone_from(&case.invitations);
        cx.page_state.invite.tickets = cx.start(case);
    }
    if cx.page_state.invite.tickets.poll().is_running() {
        return dialog::progress(ui, tr!("invite-letter"), tr!("invite-being-made"));
    }
    receive_tickets(cx);
    if cx.page_state.invite.is_open() {
        draw_invitations(ui, cx, synced);
    }
}

fn receive_tickets(cx: &mut PageContext<'_, PageState>) {
    let state = &mut cx.page_state.invite;
    let making = std::mem::take(&mut state.making);
    match state.tickets.take() {
        Some(Ok(tickets)) => {
            for (wanted, ticket) in making.into_iter().zip(tickets) {
                state.shown.push(ticket.invite_id());
                state.made.insert(ticket.invite_id(), (wanted.recipient, ticket));
            }
            cx.page_state.page.finish_adding();
        }
        Some(Err(failure)) => state.failure = Some(failure),
        None => {}
    }
}

/// Reports a ticket file that was saved, and opens a mail that was written.
fn finish_files(cx: &mut PageContext<'_, PageState>) {
    match cx.page_state.invite.saving.take() {
        Some(Ok(path)) => {
            if let Some(id) = cx.page_state.invite.being_saved.take() {
                note_handout(cx, id);
            }
            let headline = tr!("invite-saved", path = path.display().to_string());
            cx.show_saved_file(path, headline, tr!("invite-saved-about"));
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, tr!("bundles-another-place"))),
        None => {}
    }
    match cx.page_state.invite.mailing.take() {
        Some(Ok((id, path))) => {
            cx.page_state.invite.mailed.insert(id);
            note_handout(cx, id);
            cx.push_effect(Effect::OpenFile(path));
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, "")),
        None => {}
    }
}

fn draw_invitations(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let state = &cx.page_state.invite;
    let tickets: Vec<Ticket> = state.listed().map(|(_, ticket)| ticket.clone()).collect();
    let next = state.shown.iter().copied().find(|it| !state.mailed.contains(it));
    let title = tr!("invite-ready", n = tickets.len());
    let result = dialog::show(ui, &title, DIALOG_WIDTH, |ui| {
        dialog::head(
            ui,
            &title,
            &tickets.first().and_then(invitation::describe_inviters_part).unwrap_or_default(),
        );
        feedback::failure(ui, cx.page_state.invite.failure.as_ref());
        dialog::scrolled(ui, |ui| {
            for (index, ticket) in tickets.iter().enumerate() {
                if index > 0 {
                    layout::rule(ui);
                }
                ui.push_id(index, |ui| draw_ticket(ui, cx, &synced.workspace, ticket, next));
            }
        });
        let style = if next.is_some() { Button::secondary } else { Button::primary };
        dialog::only_button(ui, style(tr!("invite-done")))
    });
    if result != DialogResult::Open {
        let state = &mut cx.page_state.invite;
        state.shown.clear();
        state.mailed.clear();
        state.failure = None;
    }
}

/// Draws the row of `ticket`. The invitation `next` is the one to send next.
fn draw_ticket(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    ticket: &Ticket,
    next: Option<InviteId>,
) {
    let Some(invite) = workspace.invites.get(&ticket.invite_id()) else { return };
    let why_not = why_unusable(invite, cx.now);
    let shown = cx.shown().filter(|_| !invite.dimensions.is_empty());
    let dimensions = shown.map(|it| {
        assignment::describe_share(
            it.framework,
            it.review,
            &invite.dimensions.iter().cloned().collect(),
        )
    });
    ui.horizontal(|ui| {
        people::invited_avatar(ui, &invite.name, 28.0);
        ui.vertical(|ui| {
            ui.set_max_width(ui.available_width() * 0.45);
            ui.spacing_mut().item_spacing.y = 2.0;
            text::strong_line(ui, &invite.name);
            text::optional(ui, text::small_line, &dimensions.unwrap_or_default());
        });
        layout::at_right(ui, |ui| match &why_not {
            Some(reason) => drop(text::muted(ui, reason)),
            None => draw_ticket_buttons(ui, cx, ticket, next),
        });
    });
    text::optional(ui, text::small, invitation::describe_approval(ticket).unwrap_or_default());
}

fn draw_ticket_buttons(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    ticket: &Ticket,
    next: Option<InviteId>,
) {
    let id = ticket.invite_id();
    let name = |label| format!("{label}: {}", ticket.heading.invitee);
    let save = tr!("shell-recovery-save");
    let copy = tr!("shell-copy");
    let write = tr!("invite-write-mail");
    if Button::icon_only(icon::DOWNLOAD, &name(save)).ui(ui).clicked() {
        let file = ticket_file(ticket);
        cx.page_state.invite.saving = files::save_bytes(ui.ctx(), &file.name, file.bytes);
        cx.page_state.invite.being_saved = Some(id);
    }
    if Button::link(copy).name(&name(copy)).ui(ui).clicked() {
        cx.push_effect(Effect::Copy(invitation::letter(ticket), tr!("invite-letter")));
        note_handout(cx, id);
    }
    let style = if next == Some(id) { Button::primary } else { Button::secondary };
    if cx.page_state.invite.mailed.contains(&id) {
        text::icon_in(ui, icon::CHECK, 14.0, theme::colors(ui).good.ink);
        text::small(ui, tr!("invite-draft-created"));
    } else if style(write).name(&name(write)).ui(ui).clicked() {
        write_mail(ui.ctx(), cx, id);
    }
}

/// Writes a mail for each listed invitation, and opens the one of `id`. Mails replace all earlier
/// ones, and a mail program may not have read the previous mail yet.
fn write_mail(ctx: &Context, cx: &mut PageContext<'_, PageState>, id: InviteId) {
    let mut invites = Vec::new();
    if let Some(synced) = cx.synced_workspace() {
        // The email reminds only of an invitation that has left this window.
        let was_kept = |id| synced.sync.handouts.invitations.get(id) == Some(&None);
        invites.extend(synced.workspace.invites.values().filter(|it| !was_kept(&it.id)).cloned());
    }
    let to_mail = move |(recipient, ticket): &(Contact, Ticket)| OutgoingMail {
        name: recipient.name.clone(),
        address: recipient.address.clone(),
        text: RequestText {
            subject: invitation::subject(ticket),
            body: invitation::covering_letter(ticket, &invites),
        },
        attachment: Some(ticket_file(ticket)),
    };
    let listed: Vec<_> = cx.page_state.invite.listed().cloned().collect();
    let locale = cx.state.locale();
    let compose = move || {
        i18n::with_locale(locale, || {
            outbox::mail_files(&listed.iter().map(&to_mail).collect::<Vec<_>>())
        })
    };
    let (Some(folder), Some(index)) =
        (cx.state.workspace_folder(), cx.page_state.invite.shown.iter().position(|it| *it == id))
    else {
        return;
    };
    let write = move || match outbox::replace(&outbox::folder(&folder), &compose()) {
        Ok(paths) => paths.into_iter().nth(index).map(|path| Ok((id, path))),
        Err(err) => Some(Err(tr!("ask-not-written", why = err.to_string()))),
    };
    cx.page_state.invite.mailing = Task::spawn(ctx.clone(), write);
}

fn ticket_file(ticket: &Ticket) -> AttachedFile {
    let parts = [tr!("files-name-ticket"), ticket.heading.invitee.as_str()];
    AttachedFile {
        name: client_file_name(&parts, FileKind::Ticket.extension()),
        bytes: invitation::file_text(ticket).into_bytes(),
    }
}
