//! Join: the field for an invitation, and then its card, which asks who the user is.

use std::path::PathBuf;

use egui::{Label, RichText, Ui};
use muster_core::{
    import::open_file::OpenedFile,
    people::{
        invitation::{InvitationCard, describe_past_due, warn_of_namesake},
        join::{Join, JoinState, check_expiry, parse_ticket},
    },
    text::{advice::Advice, i18n::tr},
    use_case::{CaseContext, Outcome},
};
use muster_sync::format::ticket::{Ticket, TicketError, TicketHeading};
use muster_system::local_time;

use super::PageState;
use crate::{
    command::Effect,
    files,
    page::{PageContext, background::BackgroundTick},
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card, dialog, feedback, field, form,
        layout::{self, PageHead},
        people, status, text,
    },
};

/// Width of the page.
const WIDTH: f32 = 560.0;
/// Shortest text, in bytes, that is taken for a ticket rather than a name.
const MIN_TICKET: usize = 61;

/// Input on Join.
#[derive(Debug, Default)]
pub struct JoinPageState {
    /// Text pasted as the invitation.
    pub text: String,
    /// The file that is being read.
    pub opening: Task<files::FileContent, String>,
    /// The file dialog, while it is open.
    choosing: Task<PathBuf, String>,
    /// The text from which `invitation` or `problem` was read.
    parsed_text: String,
    invitation: Option<(Ticket, InvitationCard)>,
    problem: Option<Advice>,
    /// Name of the user.
    me: String,
    /// Whether the user has said that they aren't the invited person.
    is_someone_else: bool,
    shows_full_promise: bool,
    background: BackgroundTick,
    joining: Task<Outcome<JoinState>>,
}

impl JoinPageState {
    /// Returns whether the page has an invitation, or says why a file is none.
    pub(crate) fn has_content(&self) -> bool {
        !matches!(self.opening, Task::Idle) || !self.text.is_empty() || self.problem.is_some()
    }
}

/// Returns whether `text` contains a ticket, or is a damaged one. Welcome uses it to recognise a
/// ticket that was pasted into a field for a name.
pub fn is_ticket(text: &str) -> bool {
    let is_damaged = || {
        text.split_whitespace().count() == 1
            && matches!(
                text.parse::<Ticket>(),
                Err(TicketError::Damaged | TicketError::OtherFormat(_))
            )
    };
    text.len() >= MIN_TICKET && (is_damaged() || parse_ticket(text).is_ok())
}

/// Opens the workspace that was just joined.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    let Some(outcome) = cx.page_state.join.joining.take_value() else { return };
    cx.page_state.join = JoinPageState::default();
    cx.push_effect(Effect::Open(outcome.facts.workspace));
    if !outcome.warnings.is_empty() {
        cx.show_outcome(&outcome);
    }
}

/// Draws Join.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    read_opened_file(ui.ctx(), cx);
    parse_text(cx);
    if !cx.page_state.join.text.trim().is_empty() {
        dialog::mark_unsaved_text(ui);
    }
    let Some((ticket, invitation)) = cx.page_state.join.invitation.clone() else {
        let head = PageHead { title: tr!("join-title"), subtitle: tr!("join-subtitle") };
        return layout::plain_page(ui, WIDTH, &head, |ui| draw_field(ui, &mut cx.page_state.join));
    };
    let indent = layout::centring_indent(ui, WIDTH);
    let above = ui.available_height() * 0.08;
    layout::indented_column(ui, WIDTH, indent, |ui| {
        ui.add_space(above);
        let here = cx.node_state.workspaces.get(&ticket.workspace).map(|it| &it.workspace);
        match here.filter(|it| {
            it.me.is_some() && !it.is_provisional && !cx.page_state.join.joining.is_running()
        }) {
            Some(workspace) => {
                feedback::note_card(
                    ui,
                    &tr!("join-member", name = &workspace.name),
                    tr!("join-not-used"),
                );
                if Button::primary(&tr!("home-open", name = &workspace.name)).ui(ui).clicked() {
                    cx.push_effect(Effect::Open(workspace.id));
                }
            }
            None => drop(card(ui, |ui| draw_card(ui, cx, ticket, &invitation))),
        }
        ui.add_space(theme::S);
        if Button::link(tr!("join-other-ticket")).ui(ui).clicked() {
            cx.page_state.join = JoinPageState::default();
        }
    });
}

/// Reads the file that the user has chosen. Muster's other files are opened as if they were
/// dropped.
fn read_opened_file(ctx: &egui::Context, cx: &mut PageContext<'_, PageState>) {
    if let Some(Ok(path)) = cx.page_state.join.choosing.take() {
        let content = OpenedFile::recognise(&path);
        if content.is_own() || content == OpenedFile::Replies {
            cx.route(Route::ReadFile(path));
        } else {
            cx.page_state.join.opening = files::read_dropped(ctx, path);
        }
    }
    match cx.page_state.join.opening.take() {
        Some(Ok(file)) => {
            // The field then says that it has no invitation.
            let text = muster_base::text::decode(&file.bytes)
                .map_or_else(|| file.name.as_str().into(), |it| it.text);
            cx.page_state.join.text =
                text.chars().filter(|it| *it != '\r').take(Ticket::MAX_TEXT).collect();
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, tr!("join-other-file"))),
        None => {}
    }
}

/// Reads the invitation in the text, if that has changed.
fn parse_text(cx: &mut PageContext<'_, PageState>) {
    let context = CaseContext { node_state: cx.node_state, workspace: None, now: cx.now };
    let state = &mut cx.page_state.join;
    if state.text == state.parsed_text {
        return;
    }
    state.parsed_text.clone_from(&state.text);
    state.invitation = None;
    state.problem = None;
    state.joining = Task::Idle;
    match parse_ticket(&state.text).and_then(|it| check_expiry(&it, context).map(|()| it)) {
        Ok(ticket) => {
            state.me.clear();
            state.is_someone_else = false;
            let card = InvitationCard::new(&ticket);
            state.invitation = Some((ticket, card));
        }
        Err(_) if state.text.trim().is_empty() => {}
        Err(advice) => state.problem = Some(advice),
    }
}

/// Draws the field for the invitation. It gives way to the card as soon as it contains one.
fn draw_field(ui: &mut Ui, state: &mut JoinPageState) {
    form::begin(ui, "ticket");
    egui::ScrollArea::vertical().max_height(160.0).show(ui, |ui| {
        field::pasted(ui, tr!("join-ticket"), tr!("join-ticket-hint"), 3, &mut state.text);
    });
    feedback::failure(ui, state.problem.as_ref());
    ui.add_space(theme::XS);
    if Button::secondary(tr!("join-open-file")).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
        state.choosing = files::open_with(ui.ctx(), tr!("join-open-title"), |it| Ok(it.to_owned()));
    }
}

fn draw_card(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    ticket: Ticket,
    invitation: &InvitationCard,
) {
    draw_head(ui, &ticket.heading.inviter, invitation);
    feedback::warnings(ui, warn_of_namesake(&ticket, cx.node_state));
    let past_due = describe_past_due(&ticket, local_time::local_day(cx.now));
    text::optional(ui, text::strong, &past_due.unwrap_or_default());
    form::begin(ui, "names");
    let state = &mut cx.page_state.join;
    draw_promise(ui, invitation, &mut state.shows_full_promise);
    if !ticket.hosts.is_empty() || ticket.folder.is_some() {
        state.background.ui(ui, cx.state.background);
    }
    feedback::failure(ui, state.joining.error());
    ui.add_space(theme::S);
    let joining = state.joining.is_running().then_some(tr!("join-joining"));
    let why_not = cx.state.read_only.as_deref().or(joining);
    let name = if state.is_someone_else {
        ask_for_name(ui, state, &ticket.heading, why_not)
    } else {
        ask_who(ui, state, &ticket.heading.invitee, why_not)
    };
    if let Some(name) = name {
        let device = cx.state.settings.device_name();
        let places = cx.state.location.cloud_search.clone();
        cx.remember_names(&name, &device);
        cx.effects.extend(cx.page_state.join.background.confirm());
        cx.page_state.join.joining =
            cx.start_quietly(Join { ticket, name: Some(name), device, folder: None, places });
    }
}

/// Returns the name `invitee` once the user says that it is theirs.
fn ask_who(
    ui: &mut Ui,
    state: &mut JoinPageState,
    invitee: &str,
    why_not: Option<&str>,
) -> Option<String> {
    ui.columns_const(|[left, right]| {
        state.is_someone_else =
            Button::secondary(tr!("join-someone-else")).large().wide().ui(left).clicked();
        let label = tr!("join-i-am", name = invitee);
        Button::primary(&label)
            .large()
            .wide()
            .why_not(why_not)
            .ui(right)
            .clicked()
            .then(|| invitee.to_owned())
    })
}

/// Returns the name of a user who isn't the invited person, once they ask to join. They can't act
/// for a member.
fn ask_for_name(
    ui: &mut Ui,
    state: &mut JoinPageState,
    heading: &TicketHeading,
    why_not: Option<&str>,
) -> Option<String> {
    let TicketHeading { invitee, inviter, .. } = heading;
    let mut name = None;
    if heading.is_known {
        text::body(ui, &tr!("join-own-invitation", invitee = invitee, name = inviter));
    } else {
        form::begin(ui, "other name");
        field::field(ui, tr!("join-me"), tr!("join-me-hint"), &mut state.me);
        text::small(ui, &tr!("join-other-name", invitee = invitee, name = inviter));
        let typed = state.me.trim();
        let why_not = why_not.or(typed.is_empty().then_some(tr!("join-name-first")));
        if Button::primary(tr!("join-join")).large().wide().why_not(why_not).ui(ui).clicked() {
            name = Some(typed.to_owned());
        }
    }
    state.is_someone_else = !Button::link(tr!("join-back")).ui(ui).clicked();
    name
}

fn draw_head(ui: &mut Ui, inviter: &str, invitation: &InvitationCard) {
    ui.vertical_centered(|ui| {
        ui.add_space(theme::S);
        people::unnamed_avatar(ui, people::PersonBadge { name: inviter, seniority: 0 }, 44.0);
        status::centred_title(ui, &invitation.headline);
        ui.add(Label::new(&invitation.origin).wrap());
        if let Some(workload) = &invitation.workload {
            ui.add(Label::new(RichText::new(workload).color(theme::colors(ui).muted)).wrap());
        }
        ui.add_space(theme::S);
    });
}

fn draw_promise(ui: &mut Ui, invitation: &InvitationCard, is_full: &mut bool) {
    let promise = if *is_full { &invitation.full_promise } else { &invitation.promise };
    text::optional(ui, text::muted, format!("{promise} {}", invitation.ways).trim());
    if !*is_full && !promise.is_empty() {
        *is_full = Button::link(tr!("join-more")).ui(ui).clicked();
    }
}
