//! The cards at the top of Home: the next step of each site.

use egui::Ui;
use muster_core::{
    navigation::screen::Screen,
    next_step::{NextStep, SiteStep, Situation},
};

use super::{HomeState, data};
use crate::{
    command::Effect,
    page::{PageContext, next_step},
    route::Route,
    theme,
    widgets::{Button, layout, list, text},
};

/// Number of cards that are shown at first, so that the dates and the organisations stay in sight.
const MAX_CARDS: usize = 4;

/// Draws the cards, those that others wait for first. Returns whether there are any.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>) -> bool {
    let all = &cx.node_state.workspaces;
    cx.page_state.steps.retain(|id, _| all.contains_key(id));
    let key = (next_step::quarter_hour(cx), cx.state.background);
    let mut cards = Vec::new();
    for (id, synced) in all {
        let has_moved = all.values().any(|it| synced.workspace.is_continued_in(&it.workspace));
        if data::needs_attention(cx, synced) && !has_moved {
            let situation = Situation { synced, background: cx.state.background, now: cx.now };
            let memo = cx.page_state.steps.entry(*id).or_default();
            cards.extend(
                memo.get_or_compute(synced, key, || SiteStep::all(situation)).iter().cloned(),
            );
        }
    }
    cards.sort_by_cached_key(|it| {
        (it.step.is_wait(), it.step.follows_review(), it.site.to_lowercase())
    });
    let numbered: Vec<_> = cards.iter().enumerate().collect();
    list::shortened(ui, Screen::Home.title(), &numbered, MAX_CARDS, |ui, (index, card)| {
        ui.push_id((card.workspace, card.review), |ui| draw_card(ui, cx, *index, card));
    });
    !cards.is_empty()
}

fn draw_card(ui: &mut Ui, cx: &mut PageContext<'_, HomeState>, index: usize, card: &SiteStep) {
    let Some(synced) = cx.node_state.workspaces.get(&card.workspace) else { return };
    let review = card.review.and_then(|it| synced.workspace.reviews.get(&it)).map(AsRef::as_ref);
    let Some(step) = next_step::as_offered_on(&card.step, Screen::Home) else { return };
    let label = step.label(&synced.workspace, review);
    let mut is_pressed = false;
    let button = |ui: &mut Ui| {
        let Some(label) = &label else { return };
        // An organisation that has to be unlocked is above the cards, and has the blue button.
        let is_first = index == 0 && cx.node_state.unopened.is_empty();
        let style = if is_first { Button::primary } else { Button::secondary };
        let name = format!("{label}: {}", card.site);
        is_pressed = style(label).ignores_enter().name(&name).ui(ui).clicked();
    };
    layout::card(ui, |ui| {
        ui.spacing_mut().interact_size.y = 36.0;
        layout::row_with_controls(ui, button, |ui| {
            layout::stack(ui, 2.0, |ui| {
                text::heading(ui, &card.headline);
                text::muted(ui, &card.details);
            });
        });
    });
    ui.add_space(theme::XS);
    if is_pressed {
        cx.push_effect(match card.review {
            Some(review) => Effect::OpenSite(card.workspace, review),
            None => Effect::Open(card.workspace),
        });
        // The new review opens on its own first page.
        let page = if step == NextStep::StartNextReview { Screen::Home } else { card.page };
        cx.push_effect(Effect::Go(page));
        cx.route(Route::Step(step));
    }
}
