//! The blue button of a review's pages. [`NextStep`] decides what it is, and the shell carries it
//! out.

use std::sync::Arc;

use egui::Ui;
use muster_base::ids::ReviewId;
use muster_core::{
    navigation::screen::Screen,
    next_step::{NextStep, Situation},
    text::i18n::tr,
};
use muster_system::background::BackgroundState;

use super::{PageContext, memo::PageMemo};
use crate::{route::Route, widgets::Button};

/// Keyed by the review, the [time](quarter_hour) and the state of background sync.
pub type StepMemo = PageMemo<(Option<ReviewId>, u64, BackgroundState), NextStep>;

/// Returns the next step in the review shown.
pub fn find<D>(cx: &mut PageContext<'_, D>) -> Arc<NextStep> {
    let Some(synced) = cx.synced_workspace() else {
        return Arc::new(NextStep::WaitForOthers(None));
    };
    let review = cx.review().map(AsRef::as_ref);
    let situation = Situation { synced, background: cx.state.background, now: cx.now };
    let key = (review.map(|it| it.id), quarter_hour(cx), situation.background);
    cx.shared.step.get_or_compute(synced, key, || NextStep::find(situation, review))
}

/// Returns the number of the present quarter of an hour. A day begins at a full one in every time
/// zone.
pub fn quarter_hour<D>(cx: &PageContext<'_, D>) -> u64 {
    cx.now.0 / (15 * 60_000)
}

/// Returns what the button for `step` does on `screen`; `None` if that page shows the step itself.
pub fn as_offered_on(step: &NextStep, screen: Screen) -> Option<NextStep> {
    match (step, screen) {
        // A banner above every page of the review has its button.
        (NextStep::Merge(_), _) if screen != Screen::Home => None,
        (NextStep::Decide { .. }, Screen::Collect)
        | (NextStep::GiveOwners | NextStep::OwnActions(_), Screen::Plan)
        | (NextStep::ViewResult, Screen::Result | Screen::Plan) => None,
        // The plan comes last before Finish, whose dialog shows the result.
        (NextStep::Share | NextStep::Finish, Screen::Plan) | (_, Screen::Result) => {
            Some(step.clone())
        }
        // Nobody should sign or share a result that they haven't seen.
        (NextStep::Finish | NextStep::Sign | NextStep::Share, _) => Some(NextStep::ViewResult),
        _ => Some(step.clone()),
    }
}

/// Returns the label of the button that [`draw_button`] draws on the page shown, if it draws one.
pub fn label<D>(cx: &mut PageContext<'_, D>) -> Option<String> {
    let step = as_offered_on(&find(cx), cx.state.screen)?;
    step.label(cx.workspace()?, cx.review().map(AsRef::as_ref))
}

/// Takes the next step, as its button on the page shown does.
pub fn take<D>(cx: &mut PageContext<'_, D>) {
    if let Some(step) = as_offered_on(&find(cx), cx.state.screen) {
        cx.route(Route::Step(step));
    }
}

/// Draws the blue button, unless the user can only wait.
pub fn draw_button<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let Some(label) = label(cx) else { return };
    let step = find(cx);
    let mut button = Button::primary(&label).ignores_enter();
    if let NextStep::Rate { title, .. } | NextStep::ConfirmDone { title, .. } = step.as_ref() {
        button = button.hint(title);
    } else if *step == NextStep::Sign && cx.state.screen == Screen::Result {
        button = button.name(tr!("results-sign-name"));
    }
    // In a read-only workspace the button can still show a page, and save a copy of it.
    let only_shows = as_offered_on(&step, cx.state.screen).is_some_and(|it| {
        matches!(
            it,
            NextStep::Answer
                | NextStep::Discuss(_)
                | NextStep::Rate { .. }
                | NextStep::Share
                | NextStep::OwnActions(_)
                | NextStep::ViewResult
        )
    });
    let read_only = if only_shows { None } else { cx.read_only() };
    if button.why_not(read_only).ui(ui).clicked() {
        take(cx);
    }
}
