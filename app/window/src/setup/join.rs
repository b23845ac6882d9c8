//! Join: previews the workspace that a ticket leads to, asks for the user's name, and requests to join.

pub(crate) mod by_folder;
pub mod data;

use std::time::Duration;

use egui::Ui;
use muster_model::ids::WorkspaceId;
use muster_sync::ticket::Ticket;
use muster_view::{
    file_kind::FileKind,
    text::i18n::tr,
    use_case::join::{Join, JoinWay, describe_relay},
};

use super::{Drafts, join_file};
use crate::{
    bridge::requests::PreviewTicket,
    command::Effect,
    files,
    page::PageContext,
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card, dialog, feedback, field, form,
        layout::{self, PageHead, section},
        table, text,
    },
};
use data::{JoinRequest, JoinStage, TicketPreview};

pub use data::JoinDraft;

/// Interval between two join requests, in seconds.
const REQUEST_INTERVAL: f64 = 20.0;

/// Draws Join.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    cx.drafts.join.suggest(&cx.state.settings.me);
    read_opened_file(ui.ctx(), cx);
    let stage = JoinStage::new(&cx.drafts.join, cx.node_state);
    let head = PageHead { title: tr!("join-title"), subtitle: tr!("join-subtitle") };
    layout::plain_page(ui, 600.0, &head, |ui| {
        if let JoinStage::Waiting(waiting, problem) = &stage {
            return draw_waiting(ui, cx, waiting, problem.as_ref());
        }
        if !by_folder::draw_pending(ui, cx) {
            return;
        }
        draw_ticket(ui, cx, &stage);
        ui.add_space(theme::M);
        match &stage {
            JoinStage::Empty | JoinStage::Ready(_) | JoinStage::Waiting(..) => {}
            JoinStage::Unreachable(_) => {
                feedback::note_card(ui, tr!("join-no-host"), tr!("join-no-host-remedy"));
            }
            JoinStage::ByFolder(ticket, name) => by_folder::draw_choice(ui, cx, ticket, name),
            JoinStage::Previewing => {
                feedback::waiting(ui, tr!("join-asking"));
            }
            JoinStage::NotATicket(advice) | JoinStage::Failed(_, advice) => {
                feedback::error_card(ui, &advice.headline, &advice.remedy, None);
            }
            JoinStage::Member(id, name) => draw_member(ui, cx, *id, name),
            JoinStage::Previewed(ticket, preview) => draw_preview(ui, cx, ticket, preview),
        }
        if let Some(ticket) = stage.ticket() {
            let needs_file = matches!(stage, JoinStage::Unreachable(_) | JoinStage::Failed(..));
            if needs_file || cx.drafts.join.wants_file {
                draw_by_file(ui, cx, &stage, ticket);
            } else {
                ui.add_space(theme::M);
                cx.drafts.join.wants_file = Button::link(tr!("join-file-instead")).ui(ui).clicked();
            }
            by_folder::draw_return(ui, cx, ticket);
        }
    });
}

/// Reads the ticket from the file that the user has chosen. Muster's other files are opened as if they were dropped.
fn read_opened_file(ctx: &egui::Context, cx: &mut PageContext<'_, Drafts>) {
    if let Some(Ok(path)) = cx.drafts.join.choosing.take() {
        if FileKind::of(&path).is_some() {
            cx.route(Route::ReadFile(path));
        } else {
            cx.drafts.join.opening = files::read_dropped(ctx, path);
        }
    }
    let draft = &mut cx.drafts.join;
    let was_opening = draft.opening.is_running();
    if was_opening && !draft.opening.poll().is_running() {
        let file = draft.opening.take();
        draft.read_file(file);
    }
}

fn draw_ticket(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, stage: &JoinStage) {
    let draft = &mut cx.drafts.join;
    form::begin(ui, "ticket");
    field::pasted(ui, tr!("join-ticket"), tr!("join-ticket-hint"), 3, &mut draft.text);
    if !draft.text.trim().is_empty() {
        dialog::mark_unsaved_text(ui);
    }
    if let Some(sentence) = &draft.file_problem {
        feedback::error_card(ui, sentence, tr!("join-other-file"), None);
    }
    if matches!(stage, JoinStage::ByFolder(..)) {
        return;
    }
    ui.add_space(theme::XS);
    let mut is_pressed = false;
    ui.horizontal(|ui| {
        let read_only = cx.state.read_only.as_deref();
        let why_not = read_only.or(match stage {
            JoinStage::Ready(_)
            | JoinStage::ByFolder(..)
            | JoinStage::Failed(..)
            | JoinStage::Previewed(..) => None,
            JoinStage::Previewing => Some(tr!("join-asking")),
            JoinStage::Empty => Some(tr!("join-paste-first")),
            JoinStage::Unreachable(_) => Some(tr!("join-no-host")),
            JoinStage::NotATicket(_) => Some(tr!("join-no-ticket")),
            JoinStage::Member(..) => Some(tr!("join-in-already")),
            JoinStage::Waiting(..) => Some(tr!("join-asked-already")),
        });
        let button = if matches!(stage, JoinStage::Previewed(..)) {
            Button::secondary(tr!("join-look-again"))
        } else if matches!(stage, JoinStage::Failed(..)) {
            Button::primary(tr!("join-try-again"))
        } else {
            Button::primary(tr!("join-look"))
        };
        is_pressed =
            button.icon(icon::EYE).key(tr!("help-key-enter")).why_not(why_not).ui(ui).clicked();
        if Button::secondary(tr!("join-open-file")).icon(icon::FOLDER_OPEN).ui(ui).clicked() {
            draft.choosing =
                files::open_with(ui.ctx(), tr!("join-open-title"), |it| Ok(it.to_owned()));
        }
    });
    text::small(ui, tr!("join-look-about"));
    let (JoinStage::Ready(ticket) | JoinStage::Failed(ticket, _) | JoinStage::Previewed(ticket, _)) =
        stage
    else {
        return;
    };
    text::optional(
        ui,
        text::small,
        &describe_relay(ticket, ticket.required_mode()).unwrap_or_default(),
    );
    if is_pressed {
        draft.previewed = Some(ticket.clone());
        let (ticket, mode) = (ticket.clone(), ticket.required_mode());
        cx.drafts.join.joining = Task::Idle;
        cx.drafts.join.preview = cx.call(PreviewTicket { ticket, mode });
    }
}

fn draw_member(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, id: WorkspaceId, name: &str) {
    let headline = tr!("join-member", name = name);
    feedback::note_card(ui, &headline, tr!("join-not-used"));
    ui.add_space(theme::S);
    let name = tr!("join-open", name = name);
    if Button::primary(&name).ui(ui).clicked() {
        cx.push_effect(Effect::Open(id));
    }
}

fn draw_preview(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    ticket: &Ticket,
    preview: &TicketPreview,
) {
    card(ui, |ui| {
        text::caption(ui, tr!("join-leads-to"));
        text::title(ui, &preview.workspace);
        ui.add_space(theme::XS);
        for (label, value) in [
            (tr!("join-invited-by"), preview.inviter.as_str()),
            (tr!("join-role"), &preview.role),
            (tr!("join-answers"), &preview.dimensions),
            (tr!("join-words"), &preview.words),
        ] {
            if !value.is_empty() {
                table::row(ui, &[108.0, ui.available_width() - 108.0], |row| {
                    row.text(text::muted, label);
                    row.text(text::body, value);
                });
            }
        }
        text::small(ui, preview.compare_note);
    });
    ui.add_space(theme::M);
    form::begin(ui, "names");
    draw_names(ui, &mut cx.drafts.join);
    feedback::failure(ui, preview.problem.as_ref());
    ui.add_space(theme::S);
    ui.horizontal(|ui| {
        let unnamed = cx.drafts.join.me.trim().is_empty().then_some(tr!("join-name-first"));
        let joining = preview.is_joining.then_some(tr!("join-joining"));
        let why_not = cx.state.read_only.as_deref().or(joining).or(unnamed);
        let button =
            Button::primary(tr!("join-join")).icon(icon::LOG_IN).name(tr!("join-join-name"));
        if button.why_not(why_not).ui(ui).clicked() {
            send_request(ui, cx, ticket.clone());
        }
        text::muted(ui, preview.admission_note);
    });
    if preview.is_joining {
        feedback::waiting(ui, tr!("join-joining-about"));
    }
}

/// Draws the field for the name that other members will see.
fn draw_names(ui: &mut Ui, draft: &mut JoinDraft) {
    field::field(ui, tr!("join-me"), tr!("join-me-hint"), &mut draft.me);
}

/// Draws the section for joining by file, for when no member is online.
fn draw_by_file(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, stage: &JoinStage, ticket: &Ticket) {
    section(ui, tr!("join-file"), |ui| {
        text::small(ui, tr!("join-file-about"));
        // The preview already has these fields. Here they leave the focus with the ticket, so that Enter checks it.
        if !matches!(stage, JoinStage::Previewed(..)) {
            draw_names(ui, &mut cx.drafts.join);
        }
        ui.add_space(theme::XS);
        let draft = &cx.drafts.join;
        let unnamed = draft.me.trim().is_empty().then_some(tr!("join-name-first"));
        let why_not = cx.state.read_only.as_deref().or(unnamed);
        let button = Button::secondary(tr!("join-file-write")).icon(icon::SAVE);
        if button.why_not(why_not).ui(ui).clicked() {
            let (name, device) = (draft.me.trim().to_owned(), cx.state.settings.device_name());
            join_file::write_request(cx, ticket.clone(), name, device);
        }
    });
}

/// Sends a join request with `ticket`.
fn send_request(ui: &Ui, cx: &mut PageContext<'_, Drafts>, ticket: Ticket) {
    let draft = &mut cx.drafts.join;
    draft.requested_at = ui.input(|it| it.time);
    let (name, device) = (draft.me.trim().to_owned(), cx.state.settings.device_name());
    let way = JoinWay::Network(ticket.required_mode());
    cx.remember_names(&name, &device);
    cx.drafts.join.joining = cx.run_quietly(Join { ticket, name, device, way });
}

/// Draws a join request that waits for a decision, and repeats it from time to time.
fn draw_waiting(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    request: &JoinRequest,
    problem: Option<&muster_view::text::advice::Advice>,
) {
    let is_sending = cx.drafts.join.joining.is_running();
    layout::callout(ui, theme::colors(ui).selected, icon::CLOCK, |ui| {
        text::heading(ui, &request.headline());
        text::body(ui, tr!("join-they-see"));
        ui.add_space(theme::XS);
        text::code(ui, &request.words);
        ui.add_space(theme::XS);
        text::small(ui, tr!("join-compare"));
    });
    ui.add_space(theme::M);
    if let Some(advice) = problem {
        feedback::error_card(ui, &advice.headline, &advice.remedy, None);
        ui.add_space(theme::S);
    }
    ui.horizontal(|ui| {
        let why_not = is_sending.then_some(tr!("join-being-asked"));
        if Button::primary(tr!("join-ask-again"))
            .icon(icon::REFRESH_CW)
            .why_not(why_not)
            .ui(ui)
            .clicked()
        {
            send_request(ui, cx, request.ticket.clone());
        }
        if Button::ghost(tr!("join-stop")).ui(ui).clicked() {
            cx.drafts.join.waiting = None;
            cx.drafts.join.joining = Task::Idle;
        }
    });
    text::small(ui, tr!("join-asks-itself"));
    // After a failed request, the next one follows later.
    let elapsed = ui.input(|it| it.time) - cx.drafts.join.requested_at;
    let interval = if problem.is_some() { 3.0 * REQUEST_INTERVAL } else { REQUEST_INTERVAL };
    if !is_sending && elapsed >= interval {
        send_request(ui, cx, request.ticket.clone());
    } else {
        let remaining = (interval - elapsed).clamp(1.0, interval);
        ui.ctx().request_repaint_after(Duration::from_secs_f64(remaining));
    }
}
