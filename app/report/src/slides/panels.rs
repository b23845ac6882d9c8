//! The slides with panels of text: the findings, and the decision that is asked for.

use muster_view::text::{i18n::tr, labels};

use super::{
    canvas::{
        Canvas, HEIGHT, Ink, SlideArea, SlideText,
        TypeSize::{Body, Figure, Lead, Small, Title},
        WIDTH, area,
    },
    charts::Axis,
    deck::{DecisionSlide, FindingCard},
};
use crate::document::{severity_colors, to_float};

/// Space between two cards, and around the text in one.
const GAP: f32 = 18.0;
/// Possible upper edges of the lower part of the cards, the preferred one first.
const DIVIDERS: [f32; 7] = [210.0, 191.0, 228.0, 173.0, 247.0, 155.0, 265.0];
const REQUEST_WIDTH: f32 = 440.0;

pub(super) fn draw_findings(canvas: &mut Canvas<'_>, cards: &[FindingCard]) {
    let slot = (WIDTH + GAP) / to_float(cards.len());
    let width = slot - 3.0 * GAP;
    let fits = |divider: &f32| {
        cards.iter().flat_map(|it| card_texts(it, 0.0, width, *divider)).all(|it| it.0.holds(&it.1))
    };
    let divider = DIVIDERS.into_iter().find(fits).unwrap_or(DIVIDERS[0]);
    let mut texts = Vec::new();
    for (nth, card) in cards.iter().enumerate() {
        let x = slot * to_float(nth) + GAP;
        canvas.rect(area(x - GAP, 0.0, slot - GAP, HEIGHT), Ink::Grey(4));
        canvas.text(
            area(x, 10.0, 56.0, 45.0),
            &[Figure.text(&card.number.to_string()).bold().ink(Ink::Accent)],
        );
        let [fill, ink] = severity_colors(card.severity).map(Ink::Fixed);
        let chip = area(x + width - 72.0, 14.0, 72.0, 20.0).centred().middle();
        canvas.rounded_rect(chip, fill);
        canvas.text(chip, &[Small.text(labels::severity(card.severity)).ink(ink)]);
        canvas.text(
            area(x + 56.0, 38.0, width - 56.0, 16.0).right(),
            &[Small.text(&card.state).ink(Ink::Muted)],
        );
        if !card.sequel.1.is_empty() {
            canvas.rule(x, divider, width);
        }
        texts.extend(card_texts(card, x, width, divider));
    }
    canvas.matching_texts(&texts);
}

/// Returns the text boxes of a card: above and below `divider`, or one if it has no lower part.
fn card_texts(
    card: &FindingCard,
    x: f32,
    width: f32,
    divider: f32,
) -> Vec<(SlideArea, [SlideText<'_>; 2])> {
    let (heading, sequel) = &card.sequel;
    let upper = [Lead.text(&card.title).bold(), Body.text(&card.text).ink(Ink::Muted).below(6.0)];
    if sequel.is_empty() {
        return vec![(area(x, 62.0, width, HEIGHT - 66.0), upper)];
    }
    let lower = [Small.text(heading).bold().ink(Ink::Accent), Body.text(sequel).below(3.0)];
    vec![
        (area(x, 62.0, width, divider - 66.0), upper),
        (area(x, divider + 10.0, width, HEIGHT - divider - 14.0), lower),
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
    let (left, mut top) = (REQUEST_WIDTH + 40.0, 34.0);
    canvas.text(area(left, 0.0, WIDTH - left, 24.0), &[Lead.text(tr!("brief-firmness")).bold()]);
    let axis = Axis { left, width: WIDTH - left };
    if let Some((share, label)) = &slide.score {
        axis.draw_bands(canvas, &slide.bands, top, 36.0);
        canvas.disc(axis.x(*share), top + 36.0, 9.0, Ink::Accent);
        let place = area(axis.x(*share) - 45.0, top + 48.0, 90.0, 16.0).centred();
        canvas.text(place, &[Small.text(label).bold().ink(Ink::Accent)]);
        top += 78.0;
    }
    let height = ((HEIGHT - top) / to_float(slide.doubts.len())).min(84.0);
    let mut texts = Vec::new();
    for (nth, doubt) in slide.doubts.iter().enumerate() {
        let y = top + height * to_float(nth);
        canvas.rule(left, y, axis.width);
        texts.push((area(left, y, axis.width, height).middle(), [Body.text(doubt)]));
    }
    canvas.matching_texts(&texts);
}
