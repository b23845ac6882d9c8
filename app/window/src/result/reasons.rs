//! The detail “Why this tier”: the reasons, the needs of the next tier and the changes, and then the rules and calculations.

use egui::Ui;
use muster_core::{
    result::{
        brief::to_lines,
        details::{FigureTrace, MissingAnswer, ReviewResult},
    },
    text::i18n::tr,
};

use super::{Drafts, ResultPage, dimensions, ladders};
use crate::{
    page::PageContext,
    theme::{self, icon},
    widgets::{
        card,
        layout::{self, section},
        list, text,
    },
};

/// Number of entries that a list shows at first.
const MAX_LISTED: usize = 6;

/// Draws the detail.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, page: &ResultPage) {
    let ResultPage { brief, result, .. } = page;
    if result.has_tiers {
        if result.tier.is_some() {
            text::caption(ui, tr!("results-tier-in-general"));
        }
        text::muted(ui, &result.sentence);
    }
    for sentence in brief.reasons.iter().chain(&result.tier_range) {
        text::body(ui, sentence);
    }
    for (heading, lines) in [
        (tr!("brief-since"), to_lines(brief.change.iter().chain(&brief.since))),
        (tr!("board-worse"), page.view.worse.entries.iter().map(|it| it.text.clone()).collect()),
        (tr!("brief-firmness"), to_lines(brief.coverage.iter().chain(&brief.firmness))),
        (tr!("brief-strengths"), to_lines(&brief.strengths)),
    ] {
        if !lines.is_empty() {
            text::strong(ui, heading);
            text::body(ui, &lines.join("\n"));
        }
    }
    for barrier in &brief.barriers {
        text::strong(ui, &barrier.title);
        text::body(ui, &barrier.text);
        text::body(ui, &barrier.remedy);
    }
    if result.unscored > 0 {
        text::small(ui, &tr!("results-unscored", n = result.unscored));
    }
    if result.agreed > 0 {
        text::small(ui, &tr!("results-agreed", n = result.agreed));
    }
    ui.add_space(theme::S);
    draw_missing_answers(ui, cx, result);

    dimensions::ui(ui, result, &mut cx.drafts.page.order);
    ladders::draw_main_ladder(ui, &result.rungs);
    ladders::draw_side_ladders(ui, &result.ladders);
    draw_figures(ui, &result.figures);
}

fn draw_missing_answers(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, result: &ReviewResult) {
    if result.missing.is_empty() {
        return;
    }
    let title = tr!("results-missing", n = result.missing.len());
    section(ui, &title, |ui| {
        list::shortened(
            ui,
            &title,
            &result.missing,
            MAX_LISTED,
            |ui, MissingAnswer { id, dimension, question }| {
                let name = tr!("results-go-to", question = question);
                let pressed = layout::row_button(ui, &name, false, |ui| {
                    text::icon(ui, icon::CIRCLE_DASHED);
                    text::caption(ui, dimension);
                    text::body(ui, question);
                });
                if pressed.clicked() {
                    cx.go_to_answer(id);
                }
            },
        );
    });
}

/// Draws the calculation of every figure, on request.
fn draw_figures(ui: &mut Ui, figures: &[FigureTrace]) {
    layout::folded_section(ui, tr!("results-figures"), tr!("results-figures-about"), |ui| {
        for figure in figures {
            card(ui, |ui| {
                text::strong(ui, &format!("{}: {}", figure.title, figure.value));
                text::small(ui, &figure.rule);
                let used: Vec<String> =
                    figure.used.iter().map(|(name, value)| format!("{name} {value}")).collect();
                if !used.is_empty() {
                    text::body(ui, &tr!("results-used", used = used.join(" · ")));
                }
                for (name, reason) in &figure.excluded {
                    text::small(ui, &tr!("results-left-out", name = name, why = reason));
                }
            });
            ui.add_space(theme::XS);
        }
    });
}
