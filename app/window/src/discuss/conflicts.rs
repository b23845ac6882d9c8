//! Conflicts: items that were edited concurrently on two devices. All values are kept until the
//! user chooses one.
//!
//! An *item* here is one person's answer, an agreed answer, or any other value that facilitators
//! share.

pub mod data;

use egui::Ui;
use muster_base::ids::MemberId;
use muster_core::{
    discuss::conflicts::{ConflictCase, ConflictPlace, ConflictValue},
    navigation::screen::Screen,
    text::i18n::tr,
};

use super::PageState;
use crate::{
    command::{Effect, KeyShortcut, WindowCommand},
    page::PageContext,
    route::Route,
    theme::{self, icon},
    widgets::{
        Button, card,
        layout::{self, PageHead, section},
        text,
    },
};
use data::{ConflictsPage, SettledConflict};

pub use data::ConflictsState;

/// Draws Conflicts.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(workspace) = cx.workspace() else { return };
    let page = ConflictsPage::new(workspace, &cx.page_state.conflicts);
    let head = PageHead { title: tr!("conflicts-title"), subtitle: tr!("conflicts-subtitle") };

    layout::plain_page(ui, theme::PAGE, &head, |ui| {
        for sentence in &page.unlisted {
            text::body(ui, sentence);
            ui.add_space(theme::M);
        }
        for case in &page.cases {
            draw_case(ui, cx, case);
            ui.add_space(theme::M);
        }
        let is_empty = page.cases.is_empty()
            && page.unlisted.is_empty()
            && cx.page_state.conflicts.settled.is_empty();
        if is_empty
            && layout::empty(ui, icon::GIT_MERGE, page.empty, Some(tr!("conflicts-overview")))
        {
            cx.push_effect(Effect::Run(WindowCommand::Go(Screen::Collect)));
        }
        draw_postponed(ui, cx, page.postponed);
        draw_settled_conflicts(ui, cx);
    });
}

/// Draws an item with its conflicting values.
fn draw_case(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, case: &ConflictCase) {
    card(ui, |ui| {
        text::caption(ui, &case.location);
        text::heading(ui, &case.question);
        text::muted(ui, &case.explanation);
        let why_not = cx.read_only().or(case.why_not.as_deref());
        for (index, value) in case.values.iter().enumerate() {
            layout::rule(ui);
            if draw_value(ui, case, index, why_not)
                && let Some(keep) = &value.keep
            {
                cx.page_state.conflicts.settled.insert(0, SettledConflict::new(case, index));
                cx.apply(keep);
            }
        }
        layout::rule(ui);
        ui.horizontal_wrapped(|ui| {
            let rewrite = Button::secondary(tr!("conflicts-anew")).icon(icon::PENCIL);
            let name = tr!("conflicts-anew-what", question = &case.question);
            let hint = tr!("conflicts-anew-hint");
            if rewrite.name(&name).hint(hint).why_not(why_not).ui(ui).clicked() {
                rewrite_value(cx, case);
            }
            let name = tr!("conflicts-later-what", question = &case.question);
            if Button::ghost(tr!("conflicts-later")).icon(icon::CLOCK).name(&name).ui(ui).clicked()
            {
                cx.page_state.conflicts.postponed.insert(case.place.clone());
            }
            if let Some(reason) = why_not {
                text::small(ui, reason);
            }
        });
    });
}

/// Draws the value of `case` at `index`, with the button that keeps it. Returns whether that was
/// pressed.
fn draw_value(ui: &mut Ui, case: &ConflictCase, index: usize, why_not: Option<&str>) -> bool {
    let Some(it) = case.values.get(index) else { return false };
    // The first value counts until one is chosen.
    let is_current = index == 0;
    let label = if is_current { tr!("conflicts-keep-this") } else { tr!("conflicts-keep-that") };
    let name = format!("{label}: {} ({}), {}", it.text, it.source, case.question);
    let mut pressed = false;
    let keep = |ui: &mut Ui| {
        pressed = Button::secondary(label).name(&name).why_not(why_not).ui(ui).clicked();
    };
    layout::row_with_controls(ui, keep, |ui| {
        layout::stack(ui, 0.0, |ui| {
            text::strong(ui, &it.text);
            text::optional(ui, text::body, &it.details);
            if is_current {
                text::small(ui, &tr!("conflicts-from-counts", from = &it.source));
            } else {
                text::small(ui, &it.source);
            }
        });
    });
    pressed
}

/// Goes to the page on which a new value can be written.
fn rewrite_value(cx: &mut PageContext<'_, PageState>, case: &ConflictCase) {
    match case.place.clone() {
        ConflictPlace::Answer(review, question, member) => {
            let workspace = cx.workspace();
            let is_guest = |it: &MemberId| workspace.is_some_and(|all| all.is_guest(*it));
            cx.route(Route::AnswersOf(member.filter(is_guest)));
            cx.push_effect(Effect::ShowReview(review));
            cx.push_effect(Effect::ShowQuestion(Some(question)));
        }
        ConflictPlace::Action(action, _) => cx.route(Route::EditAction(action)),
        ConflictPlace::FollowUp(_) | ConflictPlace::Setting(..) => {}
    }
    cx.push_effect(Effect::Run(WindowCommand::Go(case.page)));
}

/// Draws the number of postponed conflicts, with the button that lists them again.
fn draw_postponed(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, count: usize) {
    if count == 0 {
        return;
    }
    ui.horizontal(|ui| {
        text::icon(ui, icon::CLOCK);
        text::muted(ui, &tr!("conflicts-put-off", n = count));
        if Button::ghost(tr!("conflicts-show-again")).ui(ui).clicked() {
            cx.page_state.conflicts.postponed.clear();
        }
    });
    ui.add_space(theme::M);
}

/// Draws the conflicts settled in this session, with the kept value and the others.
fn draw_settled_conflicts(ui: &mut Ui, cx: &PageContext<'_, PageState>) {
    if cx.page_state.conflicts.settled.is_empty() {
        return;
    }
    section(ui, tr!("conflicts-settled"), |ui| {
        let keys = WindowCommand::Undo.label().keys.map_or_default(KeyShortcut::text);
        text::small(ui, &tr!("conflicts-undo", keys = keys));
        for it in &cx.page_state.conflicts.settled {
            text::strong(ui, &it.question);
            text::body(ui, &tr!("conflicts-kept", what = &it.kept));
            for other in &it.others {
                text::small(ui, &tr!("conflicts-not-kept", what = other));
            }
            ui.add_space(theme::XS);
        }
    });
}

impl SettledConflict {
    /// Describes `case` after the value at the index `kept` was chosen.
    fn new(case: &ConflictCase, kept: usize) -> Self {
        let describe = |it: &ConflictValue| format!("{} ({})", it.text, it.source);
        let others = case.values.iter().enumerate().filter(|(index, _)| *index != kept);
        Self {
            question: case.question.clone(),
            kept: case.values.get(kept).map_or_default(describe),
            others: others.map(|(_, it)| describe(it)).collect(),
        }
    }
}
