//! Dialog of Result that lists the answers by the categories of another framework.
//!
//! Such a list is a *reading* of the review. It is based on crosswalks, which state which questions
//! of two frameworks are related. A category is *touched* if at least one answer is related to it.

use std::sync::Arc;

use egui::Ui;
use muster_base::ids::{FrameworkHash, ReviewId};
use muster_core::{
    result::crosswalk_reading::{self, CategoryReading, CrosswalkReading, DimensionReading},
    text::i18n::tr,
};
use muster_model::series::crosswalk::{Crosswalk, CrosswalkSet};
use muster_scoring::framework::Framework;

use super::{PageState, ShownReview};
use crate::{
    page::{PageContext, memo::PageMemo},
    route::Route,
    theme::{self, icon},
    widgets::{Button, dialog, feedback, layout, picker, text},
};

/// The chosen framework, and the reading.
#[derive(Debug, Default)]
pub struct CrosswalkState {
    /// The framework whose categories are listed.
    chosen: Option<FrameworkHash>,
    page: PageMemo<CrosswalkKey, CrosswalkPage>,
}

/// Inputs of the content, besides the workspace.
#[derive(Debug, PartialEq)]
struct CrosswalkKey {
    review: ReviewId,
    chosen: Option<FrameworkHash>,
    /// Frameworks on this device.
    known: Vec<FrameworkHash>,
    /// Imported crosswalks.
    crosswalks: Vec<Arc<Crosswalk>>,
}

/// Content of the dialog.
#[derive(Debug)]
struct CrosswalkPage {
    /// Frameworks to choose from.
    frameworks: Vec<Arc<Framework>>,
    reading: Option<CrosswalkReading>,
}

/// Draws the content of the dialog.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    dialog::head(ui, tr!("results-as"), tr!("results-as-about"));
    let Some(workspace) = cx.synced_workspace() else { return };
    let packs = &mut cx.shared.packs;
    packs.update(ui.ctx(), cx.state.library_folders());
    let state = &mut cx.page_state.page.crosswalk;
    let known = packs.all();
    let own = shown.framework;
    let chosen = state.chosen;
    let key = CrosswalkKey {
        review: shown.review.id,
        chosen,
        known: known.iter().map(|it| it.hash()).collect(),
        crosswalks: packs.crosswalks().to_vec(),
    };
    let page = state.page.get_or_compute(workspace, key, || {
        let all: Vec<Arc<Framework>> = known.iter().chain([own]).map(Arc::clone).collect();
        let crosswalks = CrosswalkSet::new(&all, packs.crosswalks());
        let other = known.iter().find(|it| Some(it.hash()) == chosen);
        let read =
            |other: &Arc<Framework>| CrosswalkReading::new(shown.review, own, other, &crosswalks);
        CrosswalkPage {
            reading: other.and_then(read),
            frameworks: crosswalk_reading::readable_frameworks(own, &known, &crosswalks),
        }
    });
    if packs.is_reading() {
        feedback::waiting(ui, tr!("frameworks-being-read"));
    }
    if page.frameworks.is_empty() {
        text::muted(ui, tr!("results-as-none"));
        if Button::secondary(tr!("results-as-import")).icon(icon::IMPORT).ui(ui).clicked() {
            cx.route(Route::ImportFramework);
        }
        return;
    }
    draw_framework_choice(ui, &page.frameworks, &mut state.chosen);
    if let Some(reading) = &page.reading {
        dialog::scrolled(ui, |ui| layout::quoted(ui, |ui| draw_reading(ui, cx, reading)));
    }
}

fn draw_framework_choice(
    ui: &mut Ui,
    frameworks: &[Arc<Framework>],
    chosen: &mut Option<FrameworkHash>,
) {
    let title = |it: &Arc<Framework>| it.localized(&it.pack().title).to_owned();
    let current = frameworks.iter().find(|it| Some(it.hash()) == *chosen);
    let name = tr!("results-as-choose");
    let shown = current.map_or_else(|| name.to_owned(), title);
    let selection = picker::Selection { value: chosen, shown: &shown };
    picker::select(ui, name, 360.0, selection, || {
        frameworks.iter().map(|it| (Some(it.hash()), title(it)))
    });
    ui.add_space(theme::S);
}

fn draw_reading(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, reading: &CrosswalkReading) {
    text::strong(ui, &reading.describe_coverage());
    text::muted(ui, tr!("results-as-means"));
    if !reading.through.is_empty() {
        text::muted(ui, &tr!("results-as-through", names = &reading.through));
    }
    for dimension in &reading.dimensions {
        ui.add_space(theme::M);
        draw_dimension(ui, cx, dimension);
    }
    ui.add_space(theme::M);
    text::caption(ui, tr!("results-as-sources"));
    for (number, source) in (1..).zip(&reading.sources) {
        text::small(ui, &format!("[{number}] {source}"));
    }
}

fn draw_dimension(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, dimension: &DimensionReading) {
    text::heading(ui, &dimension.title);
    for category in dimension.touched() {
        layout::rule(ui);
        ui.push_id(category.id.as_str(), |ui| draw_category(ui, cx, category));
    }
    let untouched = dimension.untouched();
    if !untouched.is_empty() {
        layout::rule(ui);
        text::caption(ui, tr!("results-as-untouched"));
        for title in untouched {
            text::small(ui, title);
        }
    }
}

/// Draws a category with its related answers. Each answer is a button that leads to Answer.
fn draw_category(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, category: &CategoryReading) {
    text::strong(ui, &category.title);
    for (index, answer) in category.answers.iter().enumerate() {
        let name = tr!("results-go-to", question = format!("{}, {}", answer.title, answer.text));
        let row = ui.push_id(index, |ui| {
            layout::row_button(ui, &name, false, |ui| {
                layout::stack(ui, 0.0, |ui| {
                    text::body(ui, &answer.title);
                    text::small(ui, &answer.text);
                });
            })
        });
        if row.inner.clicked() {
            cx.go_to_answer(&answer.question);
        }
    }
    if !category.untouched.is_empty() {
        let names = category.untouched.join(", ");
        text::small(ui, &format!("{}: {names}", tr!("results-as-untouched")));
    }
}
