//! Draws the current question with its answers and the agreed answers recorded so far.

use egui::Ui;
use muster_view::text::{i18n::tr, labels};

use super::data::{AgreeCard, RecordedAgreement};
use crate::{
    pages::compare,
    theme::{self, icon},
    widgets::{
        ToggleState, layout,
        people::PersonBadge,
        status,
        strip::{self, StripDot},
        text,
    },
};

/// Draws the question, its answers and recorded agreed answers.
pub(super) fn ui(ui: &mut Ui, card: &AgreeCard, is_full_screen: impl Into<ToggleState>) {
    ui.spacing_mut().item_spacing.y = theme::S;
    text::caption(ui, &card.comparison.dimension);
    if is_full_screen.into().is_on() {
        text::display(ui, &card.comparison.text);
    } else {
        text::title(ui, &card.comparison.text);
    }
    ui.add_space(theme::S);
    if !card.comparison.dots.is_empty() {
        let dots: Vec<StripDot<'_>> = card
            .comparison
            .dots
            .iter()
            .map(|(who, level)| StripDot {
                person: PersonBadge { name: &who.name, seniority: who.seniority },
                level: *level,
            })
            .collect();
        strip::row(ui, &card.comparison.description, &dots, card.comparison.levels);
    }
    let findings = card.comparison.findings.join(" · ");
    if !findings.is_empty() {
        text::small(ui, &findings);
    }
    for (index, agreement) in card.recorded_agreements.iter().enumerate() {
        draw_recorded_agreement(ui, agreement, index, card.recorded_agreements.len());
    }
    if let Some(last) = &card.last_agreement {
        ui.horizontal_wrapped(|ui| {
            text::icon(ui, icon::HISTORY);
            text::small(ui, &tr!("agree-last-time", told = last));
        });
    }
    for answer in &card.comparison.answers {
        compare::draw_answer(ui, answer);
    }
}

/// Draws the agreed answer at `index`. If `count` is above 1, the answers conflict, and only the first one is scored.
fn draw_recorded_agreement(ui: &mut Ui, recorded: &RecordedAgreement, index: usize, count: usize) {
    let colors = theme::colors(ui);
    let is_undisputed = count == 1 && recorded.changed_since.is_empty();
    let (pair, mark) =
        if is_undisputed { (colors.good, icon::HANDSHAKE) } else { (colors.warn, icon::SPLIT) };
    layout::callout(ui, pair, mark, |ui| {
        text::strong(ui, &recorded.agreement);
        if count > 1 {
            let sentence = if index == 0 { tr!("agree-rival-first") } else { tr!("agree-rival") };
            text::small(ui, sentence);
        }
        if !recorded.reason.is_empty() {
            text::body(ui, &recorded.reason);
        }
        for (who, why) in &recorded.dissent {
            let line = if why.is_empty() {
                tr!("agree-dissent-of", who = who)
            } else {
                tr!("agree-dissent-why", who = who, why = why)
            };
            text::body(ui, &line);
        }
        text::small(ui, &tr!("agree-recorded-by", who = &recorded.by));
        if !recorded.changed_since.is_empty() {
            let line = tr!("agree-moved", who = labels::capitalize(&recorded.changed_since));
            status::chip(ui, icon::ROTATE_CCW, &line, colors.warn);
        }
    });
}
