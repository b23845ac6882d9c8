//! Draws what people answered: on the levels of the current question, and in words.

use egui::{Role, Ui, WidgetInfo};
use muster_base::ids::NodeId;
use muster_core::text::{i18n::tr, labels};
use muster_model::{findings::PickQuotation, rights::Permission};

use super::{
    PageState,
    data::{AgreeCard, DiscussPage, RecordedAgreement},
};
use crate::{
    command::Effect,
    discuss::grid::data::GridAnswer,
    page::PageContext,
    route::Route,
    theme::{self, icon},
    widgets::{
        Button, field, layout,
        level_list::{self, ListedLevel},
        people::{self, PersonBadge},
        prose::prose,
        text,
    },
};

fn badge(answer: &GridAnswer) -> PersonBadge<'_> {
    PersonBadge { name: &answer.who.name, seniority: answer.who.seniority }
}

/// Draws the levels with their people, within `height` if possible. Returns the one that was
/// pressed.
pub(super) fn draw_levels(
    ui: &mut Ui,
    card: &AgreeCard,
    chosen: Option<usize>,
    height: f32,
) -> Option<usize> {
    let answers = &card.comparison.answers;
    let levels = card.levels.iter().enumerate().map(|(position, level)| {
        let here = answers.iter().filter(|it| it.level == Some(position));
        let people = here.map(|it| (badge(it), it.words.as_str())).collect();
        let is_agreed =
            card.agreed_level.as_ref() == Some(&level.option) && chosen != Some(position);
        let note = if is_agreed { tr!("agree-earlier-level") } else { "" };
        ListedLevel { note, people, ..level.as_listed() }
    });
    let without_level = answers.iter().filter(|it| it.level.is_none()).map(|it| {
        let name = if it.who.name.is_empty() { tr!("compare-somebody") } else { &it.who.name };
        format!("{name}: {} {}", it.text, it.words).trim_end().to_owned()
    });
    let without_level = without_level.collect::<Vec<_>>().join(" · ");
    let height = if without_level.is_empty() { height } else { height - theme::XL };
    let pressed = level_list::show(ui, &levels.collect::<Vec<_>>(), chosen, Some(height));
    text::optional(ui, text::small_line, &without_level);
    pressed
}

/// Draws the questions without levels, each with its answers.
pub(super) fn draw_in_words(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &DiscussPage) {
    layout::with_footer(
        ui,
        cx,
        |ui, cx| draw_open_answers(ui, cx, page),
        |ui, cx| {
            ui.set_max_width(ui.available_width().min(theme::PAGE));
            layout::at_right(ui, |ui| {
                if cx.why_not(Permission::Judge).is_none()
                    && Button::secondary(tr!("agree-start-finding")).ui(ui).clicked()
                {
                    cx.push_effect(Effect::SetFullScreen(false));
                    cx.route(Route::NewFinding);
                }
                if Button::primary(super::agreement_form::exit_label(cx)).ui(ui).clicked() {
                    super::agreement_form::leave(cx);
                }
            });
        },
    );
}

/// Draws each text once. One that the report can quote has its tick.
fn draw_open_answers(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &DiscussPage) {
    let Some((review, framework)) = cx.review().zip(cx.framework()) else { return };
    let title = |id: &NodeId| framework.node(id).map_or("", |it| framework.short_title(it));
    let may_quote = !page.quotable.is_empty() && super::checks::may_judge(cx, review);
    let mut quotable = if may_quote { page.quotable.clone() } else { Vec::new() };
    layout::column(ui, theme::PAGE, |ui| {
        // A whole meeting sees the full screen.
        if !page.notes.is_empty() && !cx.state.is_full_screen() {
            text::heading(ui, tr!("agree-notes-on-findings"));
            for notes in page.notes.chunk_by(|one, next| one.0 == next.0) {
                text::caption(ui, notes.first().map_or("", |(question, _)| title(question)));
                for (_, note) in notes {
                    prose(ui, note);
                }
            }
            ui.add_space(theme::L);
        }
        for (question, card) in &page.in_words {
            text::heading(ui, &card.text);
            let mut texts = quotable.iter_mut().find(|(it, _)| it == question).map(|(_, it)| it);
            for answer in &card.answers {
                let is_answer =
                    |text: &String, _: &mut bool| tr!("labels-quoted", text = text) == answer.text;
                let quote = texts.as_mut().and_then(|it| it.extract_if(.., is_answer).next());
                draw_words(ui, answer, |ui| {
                    if let Some(quote) = quote {
                        draw_quote_tick(ui, cx, tr!("agree-quote"), question, quote);
                    }
                });
            }
            ui.add_space(theme::L);
        }
        // These are from interviews, or were quoted before their answer changed.
        quotable.retain(|(_, texts)| !texts.is_empty());
        if !quotable.is_empty() {
            text::heading(ui, tr!("agree-quote"));
        }
        if may_quote {
            text::muted(ui, tr!("agree-quote-about"));
        }
        for (question, texts) in quotable {
            text::caption(ui, title(&question));
            for (text, is_quoted) in texts {
                let label = tr!("labels-quoted", text = &text);
                draw_quote_tick(ui, cx, &label, &question, (text, is_quoted));
            }
        }
    });
}

/// Draws the tick that lets the report quote a text. `quote` is that text, and whether it is
/// quoted.
fn draw_quote_tick(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    label: &str,
    question: &NodeId,
    quote: (String, bool),
) {
    let (text, mut is_quoted) = quote;
    let tick = field::bare_tick(ui, &mut is_quoted, label);
    let name = format!("{}: {text}", tr!("agree-quote"));
    tick.widget_info(|| WidgetInfo::selected(Role::CheckBox, true, is_quoted, &name));
    if let Some(review) = cx.review().filter(|_| tick.changed()) {
        cx.apply(&PickQuotation { review: review.id, question: question.clone(), text, is_quoted });
    }
}

fn draw_words(ui: &mut Ui, answer: &GridAnswer, draw_tick: impl FnOnce(&mut Ui)) {
    ui.horizontal_top(|ui| {
        people::avatar(ui, badge(answer), 24.0);
        layout::stack(ui, 2.0, |ui| {
            prose(ui, &answer.text);
            if answer.is_private {
                text::small(ui, tr!("notes-private-mark"));
            }
            if !answer.note.is_empty() {
                prose(ui, &answer.note);
            }
            text::small(ui, &answer.who.name);
            draw_tick(ui);
        });
    });
}

/// Draws the check and the agreed answers that are recorded.
pub(super) fn draw_recorded_agreements(ui: &mut Ui, card: &AgreeCard) {
    if let Some(check) = &card.check {
        layout::callout(ui, theme::colors(ui).info, icon::BADGE_CHECK, |ui| {
            text::strong(ui, &tr!("agree-check-counts", level = &check.level));
            text::body(ui, &check.describe());
        });
    }
    for (index, agreement) in card.recorded_agreements.iter().enumerate() {
        draw_recorded_agreement(ui, agreement, index, card.recorded_agreements.len());
    }
}

/// Draws the agreed answer at `index`. If `count` is above 1, the answers conflict, and only the
/// first one is scored.
fn draw_recorded_agreement(ui: &mut Ui, recorded: &RecordedAgreement, index: usize, count: usize) {
    let colors = theme::colors(ui);
    let (pair, mark) = match count {
        1 if recorded.changed_since.is_empty() => (colors.good, icon::HANDSHAKE),
        1 => (colors.info, icon::ROTATE_CCW),
        _ => (colors.warn, icon::SPLIT),
    };
    layout::callout(ui, pair, mark, |ui| {
        ui.spacing_mut().item_spacing.y = 2.0;
        text::strong(ui, &recorded.agreement);
        if count > 1 {
            let sentence = if index == 0 { tr!("agree-rival-first") } else { tr!("agree-rival") };
            text::small(ui, sentence);
        }
        text::optional(ui, text::body, &recorded.reason);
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
            text::small(ui, &line);
        }
    });
}
