//! The list in which a level is chosen, on every page and in every dialog. It can show who chose
//! each level, and why.
//!
//! All levels should be visible at once, so the list shows as much text as its height allows.

use std::sync::Arc;

use egui::{
    Color32, CornerRadius, Galley, Pos2, Rect, Response, Role, Sense, Stroke, StrokeKind,
    TextFormat, TextStyle, Ui, Vec2, WidgetInfo, text::LayoutJob,
};

use super::{
    ToggleState, paint,
    people::{self, PersonBadge},
};
use crate::theme;

/// A level with its people.
#[derive(Debug, Clone, Default)]
pub struct ListedLevel<'a> {
    /// Its number.
    pub key: &'a str,
    /// Its short label; may be empty.
    pub label: &'a str,
    /// Its description; may be empty.
    pub sentence: &'a str,
    /// Remark at the right, such as “last time”; may be empty.
    pub note: &'a str,
    /// People who chose it, each with their words, which may be empty.
    pub people: Vec<(PersonBadge<'a>, &'a str)>,
}

/// Amount of text in the list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Density {
    /// All words in full, and each label on a line of its own.
    Spacious,
    /// All words in full.
    Full,
    /// One line each for so many people on a level.
    Lines(usize),
    /// No words, and the levels in small type.
    Tight,
}

const BADGE: f32 = 24.0;
const AVATAR: f32 = 24.0;
/// Largest number of people at the right of a level. The others are counted.
const MAX_AVATARS: usize = 5;
/// Distance of the text from the left edge.
const INDENT: f32 = theme::M + BADGE + theme::M;

/// A level whose texts are laid out.
struct LevelLayout<'a> {
    text: Arc<Galley>,
    note: Arc<Galley>,
    quotes: Vec<(PersonBadge<'a>, Arc<Galley>)>,
    /// People without a line of their own.
    others: Vec<PersonBadge<'a>>,
    padding: f32,
}

impl<'a> LevelLayout<'a> {
    fn new(ui: &Ui, level: &ListedLevel<'a>, density: Density) -> Self {
        let width = (ui.available_width() - INDENT - theme::M).max(120.0);
        let quote_width = width - AVATAR - theme::S;
        let mut quotes = Vec::new();
        let mut others = Vec::new();
        for (person, words) in &level.people {
            let quote = if person.name.is_empty() {
                (*words).to_owned()
            } else {
                format!("{}: {words}", person.name)
            };
            match density {
                Density::Spacious | Density::Full if !words.is_empty() => {
                    quotes.push((*person, paint::lines(ui, &quote, TextStyle::Body, quote_width)));
                }
                Density::Lines(max) if !words.is_empty() && quotes.len() < max => {
                    quotes.push((*person, paint::line(ui, &quote, TextStyle::Body, quote_width)));
                }
                Density::Spacious | Density::Full | Density::Lines(_) | Density::Tight => {
                    others.push(*person);
                }
            }
        }
        let (style, padding) = match density {
            Density::Spacious | Density::Full => (TextStyle::Body, 10.0),
            Density::Lines(_) => (TextStyle::Body, 7.0),
            Density::Tight => (TextStyle::Small, theme::XS),
        };
        let font = style.resolve(ui.style());
        let format = |font| TextFormat::simple(font, Color32::PLACEHOLDER);
        let mut job = LayoutJob::default();
        let note = paint::line(ui, level.note, theme::caption(), 160.0);
        let note_width = if level.note.is_empty() { 0.0 } else { note.size().x + theme::M };
        job.wrap.max_width = (width - note_width - stack_width(others.len())).max(120.0);
        let stop = if level.label.is_empty() || level.sentence.is_empty() {
            ""
        } else if density == Density::Spacious {
            "\n"
        } else {
            ". "
        };
        job.append(&format!("{}{stop}", level.label), 0.0, format(theme::strong_font(font.size)));
        job.append(level.sentence, 0.0, format(font));
        Self { text: ui.painter().layout_job(job), note, quotes, others, padding }
    }

    fn head_height(&self) -> f32 {
        self.text.size().y.max(BADGE)
    }

    fn height(&self) -> f32 {
        let quotes: f32 = self.quotes.iter().map(|(_, galley)| quote_height(galley)).sum();
        self.padding.mul_add(2.0, self.head_height() + quotes)
    }
}

fn quote_height(quote: &Galley) -> f32 {
    quote.size().y.max(AVATAR) + theme::XS
}

/// Returns the width of so many people side by side.
fn stack_width(people: usize) -> f32 {
    let places = u8::try_from(people.min(MAX_AVATARS + 1)).unwrap_or_default();
    f32::from(places) * (AVATAR + 2.0)
}

/// Draws the levels, lowest first, within `max_height` if they can fit. Returns the one that was
/// pressed.
pub fn show(
    ui: &mut Ui,
    levels: &[ListedLevel<'_>],
    chosen: Option<usize>,
    max_height: Option<f32>,
) -> Option<usize> {
    let lay_out = |density| -> Vec<LevelLayout<'_>> {
        levels.iter().map(|it| LevelLayout::new(ui, it, density)).collect()
    };
    let layouts = if let Some(max_height) = max_height {
        let fits = |all: &Vec<LevelLayout<'_>>| {
            all.iter().map(|it| it.height() + theme::XS).sum::<f32>() <= max_height
        };
        let densities = [Density::Full, Density::Lines(2), Density::Lines(1), Density::Lines(0)];
        densities.into_iter().map(lay_out).find(fits).unwrap_or_else(|| lay_out(Density::Tight))
    } else {
        lay_out(Density::Spacious)
    };
    let mut pressed = None;
    ui.scope(|ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        for (index, (level, layout)) in levels.iter().zip(&layouts).enumerate() {
            if draw_level(ui, level, layout, (chosen == Some(index)).into()).clicked() {
                pressed = Some(index);
            }
        }
    });
    pressed
}

fn draw_level(
    ui: &mut Ui,
    level: &ListedLevel<'_>,
    layout: &LevelLayout<'_>,
    on: ToggleState,
) -> Response {
    let colors = theme::colors(ui);
    let on = on.is_on();
    let size = Vec2::new(ui.available_width(), layout.height());
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    let (fill, edge) = match (on, response.hovered() && ui.is_enabled()) {
        (true, _) => (colors.selected.fill, Stroke::new(2.0, colors.accent)),
        (false, true) => (colors.hover, Stroke::new(1.0, colors.edge)),
        (false, false) => (colors.card, Stroke::new(1.0, colors.line)),
    };
    let painter = ui.painter();
    painter.rect(rect, CornerRadius::same(theme::CORNER + 2), fill, edge, StrokeKind::Inside);
    let middle = rect.top() + layout.padding + layout.head_height() / 2.0;
    let badge = Pos2::new(rect.left() + theme::M + BADGE / 2.0, middle);
    let (fill, ink) =
        if on { (colors.accent, colors.on_accent) } else { (colors.well, colors.ink) };
    painter.rect_filled(Rect::from_center_size(badge, Vec2::splat(BADGE)), paint::corner(), fill);
    paint::centred(painter, badge, level.key, theme::strong_font(14.0), ink);
    let left = rect.left() + INDENT;
    paint::start_at(painter, Pos2::new(left, middle), Arc::clone(&layout.text), colors.ink);
    draw_stack(ui, Pos2::new(rect.right() - theme::S, middle), &layout.others);
    let note_end = rect.right() - theme::M - stack_width(layout.others.len());
    let note_start = Pos2::new(note_end - layout.note.size().x, middle);
    paint::start_at(painter, note_start, Arc::clone(&layout.note), colors.accent);
    let mut top = middle + layout.head_height() / 2.0 + theme::XS;
    for (person, quote) in &layout.quotes {
        let circle = Rect::from_min_size(Pos2::new(left, top), Vec2::splat(AVATAR));
        people::draw_circle(ui, circle, *person, Color32::TRANSPARENT);
        let at =
            Pos2::new(circle.right() + theme::S, top + (quote_height(quote) - theme::XS) / 2.0);
        paint::start_at(painter, at, Arc::clone(quote), colors.muted);
        top += quote_height(quote);
    }
    paint::focus(ui, &response, colors);
    let people = level.people.iter().map(|(who, words)| format!("{} {words}", who.name));
    let people: Vec<String> = people.map(|it| it.trim().to_owned()).collect();
    response.widget_info(|| {
        let mut parts = vec![level.key, level.label, level.sentence, level.note];
        parts.extend(people.iter().map(String::as_str));
        parts.retain(|it| !it.is_empty());
        WidgetInfo::selected(Role::RadioButton, ui.is_enabled(), on, parts.join(" · "))
    });
    let tooltip = people.join("\n");
    // The tooltip has the names and all words. It covers the next level, so it appears only on
    // people and cut words.
    let is_asked_for = response.hover_pos().is_some_and(|it| {
        if it.y < middle + layout.head_height() / 2.0 {
            return it.x > rect.right() - theme::S - stack_width(layout.others.len());
        }
        it.x < left + AVATAR || layout.quotes.iter().any(|(_, galley)| galley.elided)
    });
    let response = response.on_hover_cursor(egui::CursorIcon::PointingHand);
    if is_asked_for && !tooltip.trim().is_empty() {
        response.on_hover_text_at_pointer(tooltip)
    } else {
        response
    }
}

/// Draws people side by side, ending at `right`.
fn draw_stack(ui: &Ui, right: Pos2, all: &[PersonBadge<'_>]) {
    let mut at = right - Vec2::new(stack_width(all.len()) - AVATAR / 2.0, 0.0);
    for person in all.iter().take(MAX_AVATARS) {
        let circle = Rect::from_center_size(at, Vec2::splat(AVATAR));
        people::draw_circle(ui, circle, *person, Color32::TRANSPARENT);
        at.x += AVATAR + 2.0;
    }
    if all.len() > MAX_AVATARS {
        let more = format!("+{}", all.len() - MAX_AVATARS);
        paint::centred(ui.painter(), at, &more, theme::strong_font(11.0), theme::colors(ui).muted);
    }
}
