//! The preview of replies about actions, shown in place of Plan: the user settles their rows and records the ticked ones.

mod row;

use std::sync::Arc;

use egui::Ui;
use muster_guests::intake::{
    ReceivedResponse, describe,
    status::{
        StatusReply,
        preview::{ComparedReply, RecordStatus, StatusRecorded},
    },
};
use muster_view::{
    text::{advice::Advice, i18n::tr, labels, screen::Screen},
    use_case::Outcome,
};

use super::Drafts;
use crate::{
    command::Effect,
    page::PageContext,
    route::Route,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, layout, text},
};

/// State of the preview. The replies themselves are kept with those that have answers.
#[derive(Debug, Default)]
pub struct StatusDraft {
    pub is_shown: bool,
    /// Files that contain no reply, each with the reason.
    problems: Vec<String>,
    recording: Task<Outcome<StatusRecorded>>,
}

impl StatusDraft {
    /// Closes the preview. Its replies are kept.
    pub(crate) fn leave(&mut self) {
        self.is_shown = false;
        self.problems.clear();
    }
}

/// Shows `responses` together with the replies that are waiting. A reply that is read again has all its lines again.
pub fn show(
    cx: &mut PageContext<'_, Drafts>,
    responses: Vec<ReceivedResponse>,
    problems: Vec<String>,
) {
    cx.drafts.replies.status.retain(|kept| !responses.iter().any(|it| it.is_same_reply(kept)));
    cx.drafts.replies.keep_status(responses);
    (cx.drafts.status.is_shown, cx.drafts.status.problems) = (true, problems);
    cx.push_effect(Effect::Go(Screen::Plan));
}

/// Keeps only the open lines of replies once the others are written.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, Drafts>) {
    match cx.drafts.status.recording.take() {
        None => {}
        Some(Err(failure)) => cx.show_failure(failure),
        Some(Ok(outcome)) => {
            for reply in &outcome.facts.replies {
                cx.drafts.replies.status.retain(|it| !it.is_same_reply(&reply.response));
                cx.drafts.replies.keep_status(reply.remainder());
            }
            cx.drafts.status.leave();
        }
    }
}

/// Says on Plan that replies are waiting, with a button that opens their preview.
pub(crate) fn draw_waiting(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    let n = cx.drafts.replies.unsaved(workspace).iter().filter(|it| it.is_status()).count();
    if n == 0 {
        return;
    }
    layout::callout(ui, theme::colors(ui).warn, icon::MAIL, |ui| {
        ui.spacing_mut().interact_size.y = 20.0;
        ui.horizontal_wrapped(|ui| {
            text::body(ui, &tr!("status-waiting", n = n));
            if Button::link(tr!("reply-check")).ui(ui).clicked() {
                cx.route(Route::CheckStatus);
            }
        });
    });
    ui.add_space(theme::S);
}

/// Draws the preview.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    let kept: Vec<ReceivedResponse> =
        cx.drafts.replies.status.iter().map(|it| (**it).clone()).collect();
    let preview = RecordStatus::new(workspace, &kept);
    let content = |ui: &mut Ui, cx: &mut PageContext<'_, Drafts>| {
        layout::column(ui, theme::WIDE, |ui| {
            let back =
                Button::link(Screen::Plan.title()).icon(icon::ARROW_LEFT).name(tr!("status-back"));
            if back.ui(ui).clicked() || preview.replies.is_empty() {
                cx.drafts.status.leave();
                ui.ctx().request_repaint();
            }
            text::title(ui, tr!("status-title"));
            feedback::warnings(ui, cx.drafts.status.problems.iter().map(|it| Advice::new(it, "")));
            for (index, reply) in preview.replies.iter().enumerate() {
                ui.push_id(index, |ui| draw_reply(ui, reply, &mut cx.drafts.replies.status));
            }
        });
    };
    layout::with_footer(ui, cx, content, |ui, cx| draw_footer(ui, cx, &preview));
}

/// Draws one reply, and applies the user's changes to it in `kept`.
fn draw_reply(ui: &mut Ui, reply: &ComparedReply, kept: &mut Vec<Arc<ReceivedResponse>>) {
    let response = &reply.response;
    let Some(mut edited) = response.context.status.clone() else { return };
    let mut is_discarded = false;
    let discard = |ui: &mut Ui| {
        let name = format!("{}: {}", tr!("reply-discard"), reply.owner);
        is_discarded = Button::ghost(tr!("reply-discard")).name(&name).ui(ui).clicked();
    };
    ui.add_space(theme::S);
    ui.horizontal(|ui| {
        layout::row_with_controls(ui, discard, |ui| {
            layout::stack(ui, 0.0, |ui| {
                text::heading(ui, &reply.owner);
                text::small(
                    ui,
                    &format!(
                        "{} · {}",
                        describe::origin(response),
                        labels::format_day(response.on)
                    ),
                );
            });
        });
    });
    draw_content(ui, reply, &mut edited);
    if is_discarded {
        kept.retain(|it| **it != *response);
    } else if response.context.status.as_ref() != Some(&edited)
        && let Some(stored) = kept.iter_mut().find(|it| ***it == *response)
    {
        Arc::make_mut(stored).context.status = Some(edited);
        ui.ctx().request_repaint();
    }
}

fn draw_content(ui: &mut Ui, reply: &ComparedReply, edited: &mut StatusReply) {
    feedback::warnings(ui, reply.doubt.iter().chain(&reply.unread).map(|it| Advice::new(it, "")));
    if reply.doubt.is_some()
        && Button::secondary(&tr!("status-confirm", name = &reply.owner)).ui(ui).clicked()
    {
        edited.doubt = None;
    }
    layout::quoted(ui, |ui| {
        for (row, line) in reply.rows.iter().zip(&mut edited.lines) {
            ui.push_id(row.action, |ui| row::draw(ui, row, line));
            layout::rule(ui);
        }
        ui.spacing_mut().item_spacing.y = theme::XS;
        ui.spacing_mut().interact_size.y = 20.0;
        if !reply.remarks.is_empty() {
            text::caption(ui, tr!("reply-also"));
            text::body(ui, &reply.remarks.join("\n"));
        }
        let id = egui::Id::unique((&reply.response.source, reply.response.at.0));
        let mut is_open = ui.data(|it| it.get_temp(id)).unwrap_or(false);
        layout::fold_link(ui, tr!("reply-whole"), &mut is_open);
        ui.data_mut(|it| it.insert_temp(id, is_open));
        if is_open {
            text::muted(ui, &reply.response.context.text);
        }
    });
}

fn draw_footer(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, preview: &RecordStatus) {
    let (n, open) = (preview.count_taken(), preview.count_open());
    if open > 0 && ui.available_width() > theme::PAGE {
        text::muted(ui, &format!("{}. {}", tr!("reply-open-lines", n = open), tr!("status-stay")));
    }
    let label =
        if n + open == 0 { tr!("ask-close").to_owned() } else { tr!("status-record", n = n) };
    let refusal = cx.preview(preview).err();
    let why_not =
        refusal.as_deref().or((n == 0 && open > 0).then_some(tr!("reply-nothing-ticked")));
    layout::at_right(ui, |ui| {
        if Button::secondary(tr!("reply-later")).ui(ui).clicked() {
            cx.drafts.status.leave();
        }
        if Button::primary(&label).ignores_enter().why_not(why_not).ui(ui).clicked()
            && !cx.drafts.status.recording.is_running()
        {
            cx.drafts.status.recording = cx.run(preview.clone());
        }
    });
}
