//! The slides with panels of text: a list, and the decision that is asked for.

use muster_core::text::i18n::tr;

use super::{
    canvas::{
        Canvas, HEIGHT, Ink,
        TypeSize::{self, Body, Lead, Small, Title},
        WIDTH, area,
    },
    charts::Axis,
    deck::DecisionSlide,
};
use crate::{
    document::to_float,
    page::{PrintedList, print_mark},
};

const REQUEST_WIDTH: f32 = 440.0;

/// Draws `list` in `column`, from `top` down.
pub(super) fn draw_list(
    canvas: &mut Canvas<'_>,
    list: &PrintedList,
    column: Axis,
    top: f32,
    size: TypeSize,
) {
    let Axis { left, width } = column;
    canvas.text(area(left, top, width, 24.0), &[size.text(&list.heading).bold()]);
    let bottom = if list.more.is_empty() { HEIGHT } else { HEIGHT - 26.0 };
    let height = ((bottom - top - 26.0) / to_float(list.lines.len())).min(76.0);
    let mut texts = Vec::new();
    for (nth, (mark, text)) in list.lines.iter().enumerate() {
        let y = top + 26.0 + height * to_float(nth);
        let (sign, colour) = print_mark(*mark);
        let ink = colour.map_or(Ink::Muted, Ink::Fixed);
        canvas.text(area(left, y, 26.0, height).middle(), &[size.text(sign).bold().ink(ink)]);
        texts.push((area(left + 26.0, y, width - 26.0, height).middle(), [size.text(text)]));
    }
    canvas.matching_texts(&texts);
    canvas.text(area(left, bottom, width, 16.0), &[Small.text(&list.more).ink(Ink::Muted)]);
}

pub(super) fn draw_decision(canvas: &mut Canvas<'_>, slide: &DecisionSlide) {
    canvas.rect(area(0.0, 0.0, REQUEST_WIDTH, HEIGHT), Ink::Deep);
    let (first, rest) = slide.request.split_once('\n').unwrap_or((&slide.request, ""));
    let texts = [Title.text(first).bold(), Lead.text(rest).below(14.0)];
    canvas.text(
        area(32.0, 20.0, REQUEST_WIDTH - 64.0, HEIGHT - 40.0).middle(),
        &texts.map(|it| it.ink(Ink::WHITE)),
    );
    let left = REQUEST_WIDTH + 40.0;
    let mut top = 34.0;
    canvas.text(area(left, 0.0, WIDTH - left, 24.0), &[Lead.text(tr!("slides-scores")).bold()]);
    let axis = Axis { left, width: WIDTH - left };
    if let Some((share, label)) = &slide.score {
        axis.draw_bands(canvas, &slide.bands, top, 36.0);
        canvas.disc(axis.x(*share), top + 36.0, 9.0, Ink::Accent);
        let place = area(axis.x(*share) - 45.0, top + 48.0, 90.0, 16.0).centred();
        canvas.text(place, &[Small.text(label).bold().ink(Ink::Accent)]);
        top += 78.0;
    }
    let height = ((HEIGHT - top) / to_float(slide.facts.len())).min(84.0);
    let mut texts = Vec::new();
    for (nth, fact) in slide.facts.iter().enumerate() {
        let y = top + height * to_float(nth);
        canvas.rule(left, y, axis.width);
        texts.push((area(left, y, axis.width, height).middle(), [Body.text(fact)]));
    }
    canvas.matching_texts(&texts);
}
