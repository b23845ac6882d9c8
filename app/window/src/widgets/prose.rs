//! Draws comments and notes with bold and italic text, lists and links.

use std::sync::Arc;

use egui::{
    Label, RichText, TextFormat, Ui,
    cache::{ComputerMut, FrameCache},
    text::LayoutJob,
};
use muster_core::text::rich_text::{FormattedLine, FormattedText, LineMarker, SpanStyle, TextSpan};

use super::text;
use crate::theme;

/// Parses a text once. egui's cache keeps the result while the text is shown.
#[derive(Default)]
struct FormattedTextCache;

impl ComputerMut<&str, Arc<FormattedText>> for FormattedTextCache {
    fn compute(&mut self, text: &str) -> Arc<FormattedText> {
        Arc::new(FormattedText::new(text))
    }
}

/// Returns whether anything in `source` looks different from plain text.
pub fn has_formatting(ui: &Ui, source: &str) -> bool {
    !source.is_empty() && parse(ui, source).as_plain_text().is_none()
}

fn parse(ui: &Ui, source: &str) -> Arc<FormattedText> {
    ui.ctx().memory_mut(|it| {
        Arc::clone(
            it.caches.cache::<FrameCache<Arc<FormattedText>, FormattedTextCache>>().get(source),
        )
    })
}

/// Draws a comment or note. A link shows its target and opens only on a click.
pub fn prose(ui: &mut Ui, source: &str) {
    let prose = parse(ui, source);
    if let Some(plain) = prose.as_plain_text() {
        text::body(ui, plain);
        return;
    }
    ui.vertical(|ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        for line in &prose.lines {
            draw_line(ui, line);
        }
    });
}

fn draw_line(ui: &mut Ui, line: &FormattedLine) {
    let depth = u8::try_from(line.depth).unwrap_or(u8::MAX);
    ui.horizontal_top(|ui| {
        ui.spacing_mut().item_spacing.x = theme::XS;
        if depth > 0 {
            ui.add_space(f32::from(depth) * theme::M);
        }
        match line.marker {
            LineMarker::None => {}
            LineMarker::Bullet => drop(text::muted(ui, "•")),
            LineMarker::Number(n) => drop(text::muted(ui, &format!("{n}."))),
            LineMarker::Quote => draw_quote_bar(ui),
        }
        ui.vertical(|ui| draw_spans(ui, &line.spans));
    });
}

/// Draws the vertical bar before a quote.
fn draw_quote_bar(ui: &mut Ui) {
    let size = egui::vec2(3.0, ui.text_style_height(&egui::TextStyle::Body));
    let (rect, _) = ui.allocate_exact_size(size, egui::Sense::hover());
    ui.painter().rect_filled(rect, egui::CornerRadius::same(1), theme::colors(ui).edge);
}

fn draw_spans(ui: &mut Ui, spans: &[TextSpan]) {
    if spans.iter().all(|it| it.link.is_none()) {
        ui.add(Label::new(layout_spans(ui, spans)).wrap().halign(egui::Align::LEFT));
        return;
    }
    // Links have the height of the text, so that all share a baseline.
    ui.spacing_mut().interact_size.y = ui.text_style_height(&egui::TextStyle::Body);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = egui::Vec2::ZERO;
        for chunk in spans.chunk_by(|a, b| a.link.is_none() && b.link.is_none()) {
            match chunk {
                [TextSpan { text, link: Some(address), .. }] => draw_link(ui, text, address),
                unlinked => drop(ui.add(Label::new(layout_spans(ui, unlinked)).wrap())),
            }
        }
    });
}

fn draw_link(ui: &mut Ui, label: &str, address: &str) {
    ui.hyperlink_to(label, address).on_hover_text(address);
    if label != address {
        let ink = theme::colors(ui).muted;
        ui.add(Label::new(RichText::new(format!(" ({address})")).small().color(ink)).wrap());
    }
}

fn layout_spans(ui: &Ui, spans: &[TextSpan]) -> LayoutJob {
    let mut job = LayoutJob::default();
    for span in spans {
        job.append(&span.text, 0.0, format_of(ui, span.style));
    }
    job
}

fn format_of(ui: &Ui, span_style: SpanStyle) -> TextFormat {
    let colors = theme::colors(ui);
    let style = match (span_style.code, span_style.strong) {
        (true, _) => egui::TextStyle::Monospace,
        (false, true) => theme::strong(),
        (false, false) => egui::TextStyle::Body,
    };
    let font = style.resolve(ui.style());
    let background = if span_style.code { colors.well } else { egui::Color32::TRANSPARENT };
    TextFormat { italics: span_style.italic, background, ..TextFormat::simple(font, colors.ink) }
}
