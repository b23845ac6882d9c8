//! Banners for the decisions that a removal can leave: the side to follow, and late work.

use egui::{Frame, Margin, Panel, RichText, Ui};
use muster_core::{
    navigation::screen::Screen,
    text::{i18n::tr, removals},
};
use muster_model::{
    control::fold::{Dispute, DisputeState},
    people::ChooseSide,
    rights::Permission,
    snapshot::warning::LateWork,
};

use super::page_states::ShellContext;
use crate::{command::Effect, route::Route, theme, widgets::button::Button};

/// Most height of a banner, in points. A longer one scrolls.
const MAX_HEIGHT: f32 = 180.0;

/// Draws the decision that waits. A side that was chosen can be changed from Sync and backup.
pub(super) fn draw_banner(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let screen = cx.state.screen;
    let Some(workspace) = cx.workspace().filter(|_| screen.needs_workspace()) else { return };
    let dispute = workspace.dispute().filter(|it| {
        it.state != DisputeState::Chosen || cx.page_state.setup.exchange.shows_dispute
    });
    let late_work = workspace
        .late_work()
        .next()
        .filter(|_| screen != Screen::Collect && workspace.may(Permission::DecideWork).is_ok());
    if dispute.is_none() && late_work.is_none() {
        return;
    }
    let frame =
        Frame::new().fill(theme::colors(ui).warn.fill).inner_margin(Margin::symmetric(16, 8));
    Panel::top("after removal").frame(frame).show_separator_line(false).resizable(false).show(
        ui,
        |ui| {
            egui::ScrollArea::vertical()
                .auto_shrink([false, true])
                .min_scrolled_height(MAX_HEIGHT)
                .max_height(MAX_HEIGHT)
                .show(ui, |ui| {
                    if let Some(dispute) = dispute {
                        draw_dispute(ui, cx, dispute);
                    } else if let Some(work) = late_work {
                        draw_late_work(ui, cx, work);
                    }
                });
        },
    );
}

fn draw_sentence(ui: &mut Ui, text: &str) {
    ui.add(egui::Label::new(RichText::new(text).color(theme::colors(ui).warn.ink)).wrap());
}

fn draw_dispute(ui: &mut Ui, cx: &mut ShellContext<'_>, dispute: &Dispute) {
    draw_sentence(ui, removals::introduce_claims(dispute));
    for claim in &dispute.claims {
        let what = removals::describe_claim(claim);
        ui.horizontal_wrapped(|ui| {
            ui.label(&what);
            let name = tr!("removals-follow-name", what = &what);
            if claim.can_follow && Button::link(tr!("removals-follow")).name(&name).ui(ui).clicked()
            {
                cx.apply(&ChooseSide(Some(claim.op)));
            }
        });
    }
    if dispute.state == DisputeState::Kept
        && Button::secondary(tr!("removals-stay")).ui(ui).clicked()
    {
        cx.apply(&ChooseSide(None));
    }
    if Button::link(tr!("continue-offer")).ui(ui).clicked() {
        cx.route(Route::ContinueWorkspace);
    }
}

fn draw_late_work(ui: &mut Ui, cx: &mut ShellContext<'_>, work: &LateWork) {
    draw_sentence(ui, &format!("{}.", removals::describe_late_work(work)));
    if Button::link(tr!("people-waiting-show")).ui(ui).clicked() {
        cx.push_effect(Effect::Go(Screen::Collect));
    }
}
