//! Parts of Plan behind “More”: the targets on their chart, and the settings that decide which
//! questions are asked.

pub mod data;

use std::{
    collections::{BTreeMap, BTreeSet},
    iter::once,
};

use egui::{Rect, Ui, UiBuilder, Vec2};
use muster_base::{
    exact::Exact,
    ids::{Name, NodeId, ReviewId},
};
use muster_core::{
    charts::scores::draw_tall_scores,
    text::{i18n::tr, number::parse_typed_number},
};
use muster_model::{rights::Permission, series::ChangeSettings};
use muster_scoring::answer::setting::Setting;

use super::PageState;
use crate::{
    command::Effect,
    page::PageContext,
    theme::{self, icon},
    widgets::{Button, chart, dialog, feedback, field, form, picker, table, text},
};
use data::{CountedFact, TargetRow, TargetsPage};

/// Input and expanded dimensions.
#[derive(Debug, Default)]
pub(super) struct TargetsState {
    /// Typed values of the numbers that the score needs besides the answers.
    facts: BTreeMap<(ReviewId, Name), String>,
    /// Dimensions that are expanded to show their questions.
    expanded: BTreeSet<NodeId>,
}

/// Width of the drop-down list of targets.
const TARGET_WIDTH: f32 = 150.0;

/// Draws the chart of scores and targets, with the choice of the target at the end of each row.
fn draw_chart(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &TargetsPage) {
    let why_not = cx.why_not(Permission::SetTargets(cx.review().map(|it| it.id)));
    let width = ui.available_width().min(theme::PAGE) - TARGET_WIDTH - theme::S;
    let (scene, middles) = draw_tall_scores(&page.chart, width, theme::ROW + 6.0);
    let corner = chart::show(ui, &scene).rect.right_top();

    for (row, middle) in page.dimensions.iter().zip(middles) {
        let from = corner + Vec2::new(theme::S, middle - theme::ROW / 2.0);
        let place = Rect::from_min_size(from, Vec2::new(TARGET_WIDTH, theme::ROW));
        let mut cell = ui.new_child(UiBuilder::new().max_rect(place));
        if why_not.is_some() {
            cell.disable();
        }
        draw_target_choice(&mut cell, cx, row);
    }
    if let Some(reason) = &why_not {
        text::small(ui, reason);
    }
}

/// Draws the targets of the dimensions, then those of the questions.
pub(super) fn draw_details(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &TargetsPage) {
    let Some((review, framework)) = cx.review().zip(cx.framework()) else { return };
    let why_not = cx.why_not(Permission::SetTargets(Some(review.id)));
    draw_chart(ui, cx, page);
    ui.add_space(theme::L);
    text::heading(ui, tr!("targets-title"));
    for dimension in framework.dimensions() {
        let expanded = &mut cx.page_state.page.targets.expanded;
        let title = framework.short_title(dimension);
        let is_expanded = expanded.contains(&dimension.id);
        let mark = if is_expanded { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
        let name = format!("{}: {title}", tr!("targets-per-question"));
        if Button::ghost(title).icon(mark).name(&name).ui(ui).clicked()
            && !expanded.remove(&dimension.id)
        {
            expanded.insert(dimension.id.clone());
        }
        if is_expanded {
            ui.add_enabled_ui(why_not.is_none(), |ui| {
                for question in data::question_targets(review, framework, dimension) {
                    draw_question_target(ui, cx, &question);
                }
            });
        }
    }
    if !framework.pack().baselines.is_empty() || !page.facts.is_empty() {
        ui.add_space(theme::L);
        text::heading(ui, tr!("targets-asked"));
        draw_asked(ui, cx, page);
    }
}

/// Draws the baselines and the counted numbers.
fn draw_asked(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &TargetsPage) {
    let Some(review) = cx.review().map(|it| it.id) else { return };
    let why_not = cx.why_not(Permission::SetBaselines(Some(review)));
    if let Some(reason) = &why_not {
        text::muted(ui, reason);
    }

    ui.add_enabled_ui(why_not.is_none(), |ui| {
        draw_baselines(ui, cx, page);
        if !page.facts.is_empty() {
            ui.add_space(theme::L);
            text::heading(ui, tr!("targets-counted"));
            text::muted(ui, tr!("targets-counted-about"));
        }
        for fact in &page.facts {
            draw_fact(ui, cx, review, fact);
        }
    });
}

fn change_setting(cx: &mut PageContext<'_, PageState>, setting: Setting) {
    let Some(review) = cx.review() else { return };
    cx.apply(&ChangeSettings {
        assessment: review.assessment,
        review: Some(review.id),
        settings: vec![setting],
    });
}

fn draw_question_target(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, row: &TargetRow) {
    let indent = theme::XL + theme::M;
    let target_width = TARGET_WIDTH + theme::M;
    let title_width = (ui.available_width() - target_width - indent).clamp(120.0, 420.0);
    table::row(ui, &[indent, title_width, target_width], |cells| {
        cells.cell(|_| {});
        cells.text(text::body, &row.title);
        cells.cell(|ui| draw_target_choice(ui, cx, row));
    });
}

/// Draws the drop-down list of targets.
fn draw_target_choice(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, row: &TargetRow) {
    let current = row.levels.iter().find(|(level, _)| Some(level) == row.target_level.as_ref());
    let none = row.placeholder.as_str();
    let name = tr!("targets-target-of", place = &row.title);
    let mut target_level = row.target_level.clone();
    let shown = current.map_or(none, |(_, label)| label.as_str());
    let levels = row.levels.iter().map(|(level, name)| (Some(level.clone()), name.clone()));
    ui.push_id(row.id.as_str(), |ui| {
        let selection = picker::Selection { value: &mut target_level, shown };
        picker::select(ui, &name, TARGET_WIDTH, selection, || {
            once((None, none.to_owned())).chain(levels)
        });
    });
    if target_level != row.target_level {
        change_setting(cx, Setting::Target { node: row.id.clone(), target_level });
    }
}

/// Draws the baselines, which select the questions of the review.
fn draw_baselines(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &TargetsPage) {
    if page.baselines.is_empty() {
        return;
    }
    let chosen = page.baselines.iter().filter(|it| it.is_chosen);
    let mut chosen: BTreeSet<Name> = chosen.map(|it| it.id.clone()).collect();
    for baseline in &page.baselines {
        let label = format!("{} ({})", baseline.title, baseline.question_count);
        if let Some(is_chosen) = field::tick(ui, &label, baseline.is_chosen) {
            if is_chosen {
                chosen.insert(baseline.id.clone());
            } else {
                chosen.remove(&baseline.id);
            }
            change_setting(cx, Setting::Baselines(chosen.clone()));
            let sentence = cx
                .framework()
                .zip(cx.review())
                .map(|(it, review)| data::describe_asked(it, review, &chosen));
            cx.push_effect(Effect::ShowUndoable(
                tr!("shell-asked-changed").to_owned(),
                sentence.unwrap_or_default(),
            ));
        }
    }
    text::small(ui, &page.asked_questions);
}

fn draw_fact(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    review: ReviewId,
    fact: &CountedFact,
) {
    let typed = cx.page_state.page.targets.facts.entry((review, fact.id.clone()));
    let typed = typed.or_insert_with(|| fact.number.clone());
    let field = field::field(ui, &fact.title, tr!("targets-number-hint"), typed);
    let text = typed.trim().to_owned();
    if text != fact.number {
        dialog::mark_unsaved_text(ui);
    }
    // Stored numbers and fractions are never ambiguous.
    let is_exact = text == fact.number || text.contains('/');
    let number = if is_exact { text.parse::<Exact>().ok() } else { parse_typed_number(&text) };
    if number.is_none() && !text.is_empty() {
        let remedy = tr!("targets-no-number-remedy");
        feedback::error_card(ui, tr!("targets-no-number"), remedy, None);
        return;
    }
    let is_entered = form::is_entered(ui, &field);
    let unchanged = (text == fact.number).then_some(tr!("targets-noted-already"));
    let name = tr!("targets-note-of", fact = &fact.title);
    let save = Button::secondary(tr!("files-save")).name(&name).why_not(unchanged);
    if (save.ui(ui).clicked() || is_entered) && unchanged.is_none() {
        change_setting(cx, Setting::Fact { id: fact.id.clone(), number });
    }
}
