//! The top of Result: tier and score, the summary, and the reasons that fold out below it.

use egui::{
    Color32, CornerRadius, FontId, Frame, Label, Margin, Response, RichText, Role, Stroke, Ui,
    WidgetInfo,
};
use muster_core::{
    brief::{Statement, Topic},
    text::{i18n::tr, labels},
};
use muster_scoring::answer::judgement::Severity;

use super::{PageState, ResultPage, ShownReview, editor, why};
use crate::{
    page::PageContext,
    theme::{
        self,
        banner::{CRITICAL, GROUND, STEP},
    },
    widgets::{card, layout, status},
};

const MARGIN: Margin = Margin { left: 28, right: 28, top: 16, bottom: 18 };

pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    // An editor first appears in the frame after the click, which would otherwise take its focus
    // away.
    let is_edited = cx.page_state.page.editors.is_open(shown.review.id);
    let corner = theme::CORNER_CARD;
    layout::stack(ui, 0.0, |ui| {
        let top = CornerRadius { nw: corner, ne: corner, ..CornerRadius::ZERO };
        Frame::new().fill(GROUND).corner_radius(top).inner_margin(MARGIN).show(ui, |ui| {
            ui.set_width(ui.available_width());
            layout::stack(ui, theme::XS, |ui| draw_result(ui, page));
        });
        let bottom = CornerRadius { sw: corner, se: corner, ..CornerRadius::ZERO };
        let colors = theme::colors(ui);
        let shows_reasons = cx.page_state.page.shows_reasons;
        let strip = Frame::new()
            .fill(colors.selected.fill)
            .corner_radius(if shows_reasons { CornerRadius::ZERO } else { bottom })
            .inner_margin(Margin::symmetric(20, 7));
        strip.show(ui, |ui| draw_summary(ui, cx, shown, page));
        if shows_reasons {
            let reasons = Frame::new()
                .fill(colors.card)
                .stroke(Stroke::new(1.0, colors.line))
                .corner_radius(bottom)
                .inner_margin(Margin::symmetric(27, 16));
            reasons.show(ui, |ui| {
                ui.set_width(ui.available_width());
                layout::stack(ui, theme::S, |ui| why::ui(ui, cx, shown, page));
            });
        }
    });
    if is_edited {
        card(ui, |ui| editor::draw_if_open(ui, cx, shown, &page.brief));
    }
}

fn label(ui: &mut Ui, text: &str, font: FontId, ink: Color32) -> Response {
    ui.add(Label::new(RichText::new(text).font(font).color(ink)).wrap())
}

/// Draws the tier, or else the framework's own headline, with the score below it.
fn draw_result(ui: &mut Ui, page: &ResultPage) {
    let view = &page.brief.page;
    let standing = &page.brief.page.standing;
    let result = if standing.tier.is_empty() { &view.headline } else { &standing.tier };
    let size = if result.chars().count() <= 16 { 48.0 } else { 30.0 };
    label(ui, result, theme::strong_font(size), Color32::WHITE)
        .widget_info(|| WidgetInfo::labeled(Role::Heading, true, &view.headline));
    ui.spacing_mut().interact_size.y = 24.0;
    ui.horizontal_wrapped(|ui| {
        let is_stated = standing.tier.is_empty() && page.brief.overall.is_in_headline;
        if !standing.score.is_empty() && !is_stated {
            label(ui, &standing.score, theme::strong_font(19.0), Color32::WHITE);
        }
        if !standing.change.is_empty() {
            label(ui, &standing.change, FontId::proportional(19.0), STEP.ink);
        }
        if let Some(earlier) = standing.tiers.iter().find(|it| it.was_reached && !it.is_reached) {
            let was = tr!("board-was-in", value = &earlier.name, last = &view.previous);
            status::pill(ui, &labels::capitalize(&was), STEP);
        }
        if !standing.tier.is_empty()
            && matches!(page.brief.headline, Statement::Headline { is_estimate: true, .. })
        {
            status::pill(ui, tr!("board-estimate"), STEP);
        }
        let critical =
            view.open.iter().filter(|it| it.severity == Some(Severity::Critical)).count();
        if critical > 0 {
            status::pill(ui, &tr!("board-count-critical", n = critical), CRITICAL);
        }
    });
    let brief = &page.brief;
    let held_back = &brief.explanation.held_back;
    let remark =
        if held_back.is_empty() { brief.say(&[Topic::Reservation]) } else { held_back.clone() };
    for text in [remark, brief.say(&[Topic::Reliance])].iter().filter(|it| !it.is_empty()) {
        label(ui, text, FontId::proportional(15.5), Color32::WHITE);
    }
    let mut caveats = brief.lines(&[Topic::Silence, Topic::Judgements, Topic::Missing]);
    // The line below the banner, or the foot of the page, may have it already.
    let elsewhere = brief.lines(&[Topic::RiseInDoubt, Topic::Coverage]);
    caveats.retain(|it| !elsewhere.contains(it));
    if !caveats.is_empty() {
        label(ui, &caveats.join(" "), FontId::proportional(14.0), STEP.ink);
    }
}

/// Draws the summary or the words in its place, which a click edits, and the link to the reasons.
fn draw_summary(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let summary = page.brief.dated_summary();
    let colors = theme::colors(ui);
    let why = if page.brief.page.standing.tier.is_empty() {
        tr!("results-why")
    } else {
        tr!("results-why-tier")
    };
    let may_write = editor::may_write(cx, shown);
    let name =
        if summary.is_empty() { tr!("results-write-summary") } else { tr!("results-edit-summary") };
    let words = labels::join_filled(&[&summary, &page.brief.say(&Topic::OUTLOOK)], " ");
    let draw_words = |ui: &mut Ui| {
        ui.horizontal_wrapped(|ui| {
            let font = FontId::proportional(15.5);
            if !words.is_empty() {
                label(ui, &words, font.clone(), colors.ink);
            }
            if summary.is_empty() && may_write {
                let prompt = RichText::new(tr!("results-summary-placeholder")).font(font);
                ui.add(Label::new(prompt.color(colors.muted)).extend());
            }
        });
    };
    ui.set_width(ui.available_width());
    ui.horizontal(|ui| {
        ui.vertical(|ui| {
            ui.set_width(ui.available_width() - 180.0);
            if may_write {
                if layout::row_button(ui, name, false, draw_words).clicked() {
                    editor::toggle_summary(ui, cx, shown, &page.brief);
                }
            } else if !words.is_empty() {
                Frame::new().inner_margin(Margin::symmetric(8, 4)).show(ui, draw_words);
            }
        });
        layout::at_right(ui, |ui| {
            layout::fold_link(ui, why, &mut cx.page_state.page.shows_reasons);
        });
    });
}
