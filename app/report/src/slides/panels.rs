//! The slides with panels of text: lists, the findings, and the decision that is asked for.

use muster_core::text::{i18n::tr, labels};

use super::{
    canvas::{
        Canvas, HEIGHT, Ink, SlideArea, SlideText,
        TypeSize::{self, Body, Lead, Small, Title},
        WIDTH, area,
    },
    charts::Axis,
    deck::{DecisionSlide, FindingCard},
};
use crate::{
    document::{severity_colors, to_float},
    page::{PrintedList, print_mark},
};

/// Space between two cards, and around the text in one.
const GAP: f32 = 18.0;
/// Possible upper edges of the lower part of the cards, the preferred one first.
const DIVIDERS: [f32; 7] = [210.0, 191.0, 228.0, 173.0, 247.0, 155.0, 265.0];
/// Room for each text below the cards.
const REST_HEIGHT: f32 = 26.0;
const REQUEST_WIDTH: f32 = 440.0;

/// Draws `lists` side by side. The first is the widest.
pub(super) fn draw_lists(canvas: &mut Canvas<'_>, lists: &[PrintedList]) {
    let unit = (WIDTH + GAP) / (to_float(lists.len()) + 0.6);
    let mut left = 0.0;
    for (nth, list) in lists.iter().enumerate() {
        let slot = if nth == 0 { 1.6 * unit } else { unit };
        canvas.rect(area(left, 0.0, slot - GAP, HEIGHT), Ink::Grey(4));
        draw_list(canvas, list, Axis { left: left + GAP, width: slot - 3.0 * GAP }, GAP, Lead);
        left += slot;
    }
}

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

/// Draws `cards` side by side, above the `rest` of the list.
pub(super) fn draw_findings(canvas: &mut Canvas<'_>, cards: &[FindingCard], rest: &[String]) {
    let bottom = HEIGHT - REST_HEIGHT * to_float(rest.len());
    let lines: Vec<_> = rest.iter().map(|it| Small.text(it).below(3.0)).collect();
    canvas.text(area(0.0, bottom + 4.0, WIDTH, HEIGHT - bottom + 4.0), &lines);
    let slot = (WIDTH + GAP) / to_float(cards.len());
    let width = slot - 3.0 * GAP;
    let fits = |divider: &f32| {
        cards
            .iter()
            .flat_map(|it| card_texts(it, Axis { left: 0.0, width }, bottom, *divider))
            .all(|(area, texts)| area.holds(&texts))
    };
    let divider = DIVIDERS.into_iter().find(fits).unwrap_or(DIVIDERS[0]);
    let mut texts = Vec::new();
    for (nth, card) in cards.iter().enumerate() {
        let x = slot * to_float(nth) + GAP;
        canvas.rect(area(x - GAP, 0.0, slot - GAP, bottom), Ink::Grey(4));
        let [fill, ink] = severity_colors(card.severity).map(Ink::Fixed);
        let chip = area(x, 22.0, 72.0, 22.0).centred().middle();
        canvas.rounded_rect(chip, fill);
        canvas.text(chip, &[Small.text(labels::severity(card.severity)).ink(ink)]);
        if !card.sequel.1.is_empty() {
            canvas.rule(x, divider, width);
        }
        texts.extend(card_texts(card, Axis { left: x, width }, bottom, divider));
    }
    canvas.matching_texts(&texts);
}

/// Returns the text boxes of a card: above and below `divider`, or one if it has no lower part.
fn card_texts(
    card: &FindingCard,
    column: Axis,
    height: f32,
    divider: f32,
) -> Vec<(SlideArea, [SlideText<'_>; 2])> {
    let Axis { left: x, width } = column;
    let (heading, sequel) = &card.sequel;
    let upper = [Lead.text(&card.title).bold(), Body.text(&card.text).ink(Ink::Muted).below(6.0)];
    if sequel.is_empty() {
        return vec![(area(x, 62.0, width, height - 66.0), upper)];
    }
    let lower = [Small.text(heading).bold().ink(Ink::Accent), Body.text(sequel).below(3.0)];
    vec![
        (area(x, 62.0, width, divider - 66.0), upper),
        (area(x, divider + 10.0, width, height - divider - 14.0), lower),
    ]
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
