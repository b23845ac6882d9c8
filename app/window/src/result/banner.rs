//! The top of Result: tier and score, the tiers as steps, the summary, and the reasons that fold
//! out below it.

use egui::{
    Align, Align2, Color32, CornerRadius, CursorIcon, FontId, Frame, Label, Margin, Painter, Rect,
    Response, RichText, Role, Stroke, Ui, WidgetInfo, pos2, text::LayoutJob, vec2,
};
use muster_core::{
    brief::{
        Statement, Topic,
        page::{BoardSummary, TierStep},
    },
    text::{i18n::tr, labels},
};
use muster_scoring::answer::judgement::Severity;

use super::{PageState, ResultPage, ShownReview, editor, why};
use crate::{
    page::PageContext,
    theme::{
        self,
        banner::{CRITICAL, GROUND, REACHED, STEP},
    },
    widgets::{card, layout, status},
};

/// Width from which the steps stand beside the tier, and their share of it.
const MIN_STEPS_WIDTH: f32 = 760.0;
const STEPS_SHARE: f32 = 0.46;
/// Maximum number of tiers that are drawn as steps.
const MAX_STEPS: usize = 6;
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
    let width = ui.available_width();
    let corner = theme::CORNER_CARD;
    let has_steps =
        width > MIN_STEPS_WIDTH && (2..=MAX_STEPS).contains(&page.brief.page.standing.tiers.len());
    let steps = if has_steps { width * STEPS_SHARE } else { 0.0 };
    layout::stack(ui, 0.0, |ui| {
        let top = CornerRadius { nw: corner, ne: corner, ..CornerRadius::ZERO };
        let banner =
            Frame::new().fill(GROUND).corner_radius(top).inner_margin(MARGIN).show(ui, |ui| {
                ui.set_width(ui.available_width());
                layout::stack(ui, theme::XS, |ui| {
                    ui.set_max_width(ui.available_width() - steps);
                    ui.set_min_height(if has_steps { 116.0 } else { 0.0 });
                    draw_result(ui, page);
                });
            });
        if has_steps {
            let end = banner.response.rect.max - vec2(MARGIN.rightf(), 0.0);
            let area = Rect::from_min_max(end - vec2(steps - theme::L, 108.0), end);
            draw_steps(ui.painter(), area, &page.brief.page);
            // A shortcut for the pointer. The keyboard has the link below.
            if ui.rect_contains_pointer(area) {
                ui.ctx().set_cursor_icon(CursorIcon::PointingHand);
                cx.page_state.page.shows_reasons ^= ui.input(|it| it.pointer.primary_clicked());
            }
        }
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
    // The line below the banner may have it already.
    caveats.retain(|it| *it != brief.say(&[Topic::RiseInDoubt]));
    if !caveats.is_empty() {
        label(ui, &caveats.join(" "), FontId::proportional(14.0), STEP.ink);
    }
}

/// Draws the tiers as steps that fill `area`, with a mark above those of now and last time.
fn draw_steps(painter: &Painter, area: Rect, view: &BoardSummary) {
    let tiers = &view.standing.tiers;
    let count = f32::from(u8::try_from(tiers.len()).unwrap_or(u8::MAX));
    let width = area.width() / count;
    for (tier, nth) in tiers.iter().zip((0_u8..).map(f32::from)) {
        let height = egui::lerp(48.0..=area.height(), nth / (count - 1.0));
        let step = Rect::from_min_size(
            pos2(area.left() + nth * width, area.bottom() - height),
            vec2(width - theme::XS, height),
        );
        draw_step(painter, step, tier);
        let mark = step.center_top() - vec2(0.0, 12.0);
        let above = mark - vec2(0.0, 9.0);
        if tier.is_reached {
            painter.circle_filled(mark, 7.5, Color32::WHITE);
            painter.text(
                above,
                Align2::CENTER_BOTTOM,
                labels::capitalize(tr!("brief-now")),
                theme::strong_font(13.0),
                Color32::WHITE,
            );
        } else if tier.was_reached {
            painter.circle_stroke(mark, 5.5, Stroke::new(1.2, STEP.ink));
            painter.text(
                above,
                Align2::CENTER_BOTTOM,
                &view.previous,
                FontId::proportional(12.0),
                STEP.ink,
            );
        }
    }
}

fn draw_step(painter: &Painter, step: Rect, tier: &TierStep) {
    let size = if step.width() > 120.0 { 14.0 } else { 11.5 };
    let (colors, font) = if tier.is_reached {
        (REACHED, theme::strong_font(size))
    } else {
        (STEP, FontId::proportional(size))
    };
    painter.rect_filled(step, CornerRadius { nw: 8, ne: 8, ..CornerRadius::ZERO }, colors.fill);
    let mut name = LayoutJob::simple(tier.name.clone(), font, colors.ink, step.width());
    name.halign = Align::Center;
    name.wrap.max_rows = 2;
    painter.galley(step.center_top() + vec2(0.0, 12.0), painter.layout_job(name), colors.ink);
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
