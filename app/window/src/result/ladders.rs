//! Sections of Result with the ladders. A ladder is a list of tiers, and a rung is one of them with its conditions.
//!
//! The main ladder decides the tier of the review. Some frameworks have side ladders as well, for parts of the
//! framework.

use egui::Ui;
use muster_core::{
    result::details::{RuleState, RungResult, SideLadder},
    text::i18n::tr,
};

use crate::{
    theme::{self, icon},
    widgets::{
        card,
        layout::{self, section},
        status, table, text, tier,
    },
};

/// Draws every rung of the main ladder with its conditions, the lowest first.
pub(super) fn draw_main_ladder(ui: &mut Ui, rungs: &[RungResult]) {
    if rungs.is_empty() {
        return;
    }
    section(ui, tr!("results-conditions"), |ui| {
        for rung in rungs {
            draw_rung(ui, rung);
            ui.add_space(theme::XS);
        }
    });
}

/// Draws a rung with a table of its conditions.
fn draw_rung(ui: &mut Ui, rung: &RungResult) {
    card(ui, |ui| {
        ui.horizontal(|ui| {
            draw_rule_icon(ui, rung.holds);
            text::strong(ui, &rung.name);
            let colors = theme::colors(ui);
            if rung.reached {
                status::chip(ui, icon::CIRCLE_CHECK, tr!("results-reached"), colors.good);
            }
            if rung.is_blocking {
                status::chip(ui, icon::CIRCLE_X, tr!("results-stops"), colors.bad);
            }
            if rung.conditions.is_empty() {
                text::small(ui, tr!("results-no-conditions"));
            }
        });
        if rung.conditions.is_empty() {
            return;
        }
        let (icon_width, figure_width) = (32.0, 76.0);
        let text_width = (ui.available_width() - icon_width - 3.0 * figure_width).max(160.0);
        let widths = [icon_width, text_width, figure_width, figure_width, figure_width];
        let headings = [
            "",
            tr!("results-condition"),
            tr!("results-value"),
            tr!("results-limit"),
            tr!("results-margin"),
        ];
        table::row(ui, &widths, |row| headings.iter().for_each(|it| row.text(text::caption, it)));
        for condition in &rung.conditions {
            table::row(ui, &widths, |row| {
                row.cell(|ui| draw_rule_icon(ui, condition.holds));
                row.cell(|ui| {
                    text::body(ui, &condition.text);
                    text::optional(ui, text::small, &condition.detail);
                });
                row.text(text::body, &condition.value);
                row.text(text::muted, &condition.limit);
                row.text(text::body, &condition.margin);
            });
        }
    });
}

fn draw_rule_icon(ui: &mut Ui, holds: RuleState) {
    let colors = theme::colors(ui);
    let (icon, ink) = match holds {
        RuleState::Met => (icon::CIRCLE_CHECK, colors.good.ink),
        RuleState::NotMet => (icon::CIRCLE_X, colors.bad.ink),
        RuleState::Undetermined => (icon::CIRCLE_DASHED, colors.muted),
    };
    let response = text::icon_in(ui, icon, 16.0, ink);
    response.widget_info(|| egui::WidgetInfo::labeled(egui::Role::Image, true, holds.label()));
    response.on_hover_text(holds.label());
}

/// Draws the names of the tiers that are still possible while answers are missing.
pub(super) fn draw_possible_tiers(ui: &mut Ui, names: &str) {
    if !names.is_empty() {
        text::small(ui, names).on_hover_text(tr!("results-reach-hint"));
    }
}

/// Draws each side ladder, on request: the tier reached, those still possible, and the conditions of the next one.
pub(super) fn draw_side_ladders(ui: &mut Ui, ladders: &[SideLadder]) {
    if ladders.is_empty() {
        return;
    }
    layout::folded_section(
        ui,
        &tr!("results-ladders", n = ladders.len()),
        tr!("results-ladders-about"),
        |ui| {
            for (index, ladder) in ladders.iter().enumerate() {
                if index > 0 {
                    layout::rule(ui);
                }
                draw_side_ladder(ui, ladder);
            }
        },
    );
}

fn draw_side_ladder(ui: &mut Ui, ladder: &SideLadder) {
    let title_width = (ui.available_width() * 0.42).max(160.0);
    table::row(ui, &[title_width, ui.available_width() - title_width], |row| {
        row.text(text::body, &ladder.title);
        row.cell(|ui| {
            match &ladder.reached {
                Some(badge) => tier::badge(ui, &badge.name, badge.rank, badge.tiers),
                None => tier::unknown(ui, tr!("results-unknown"), ladder.rungs.len()),
            };
            draw_possible_tiers(ui, &ladder.possible_tiers);
            text::optional(ui, text::small, &ladder.next);
        });
    });
}
