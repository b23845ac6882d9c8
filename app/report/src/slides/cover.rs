//! The first slide: title, byline, logo, and the tiers as steps.

use super::{
    canvas::{Canvas, Ink, TypeSize, area},
    deck::SlideDeck,
};
use crate::{
    document::{shorten, to_float},
    logo::Logo,
};

/// Width and height of the slide.
pub(super) const SIZE: (f32, f32) = (960.0, 540.0);
const MARGIN: f32 = 48.0;
/// Left edge of the lowest step.
const STEPS: f32 = 560.0;
/// Number of characters that fit into the title.
const LONG_TITLE: usize = 56;
/// Maximum number of characters in the subtitle.
const MAX_SUBTITLE: usize = 160;

/// Puts all texts into the placeholders of the user's template.
pub(super) fn fill_placeholders(canvas: &mut Canvas<'_>, deck: &SlideDeck) {
    canvas.title(&deck.title, TypeSize::Figure, LONG_TITLE);
    let subtitle = shorten(&deck.subtitle, MAX_SUBTITLE);
    canvas.subtitle(&format!("{} · {subtitle}\n{}", deck.organisation, deck.byline.join("\n")));
}

pub(super) fn draw_cover(canvas: &mut Canvas<'_>, deck: &SlideDeck) {
    canvas.title(&deck.title, TypeSize::Figure, LONG_TITLE);
    canvas.subtitle(&shorten(&deck.subtitle, MAX_SUBTITLE));
    let name = TypeSize::Lead.text(&deck.organisation).bold().ink(Ink::WHITE);
    canvas.text(area(MARGIN, 44.0, 640.0, 46.0), &[name]);
    let byline = deck.byline.iter().map(|it| TypeSize::Body.text(it).ink(Ink::WHITE).below(3.0));
    canvas.text(area(MARGIN, 420.0, 490.0, 100.0).middle(), &byline.collect::<Vec<_>>());
    // Without tiers, three steps without names are the ornament.
    let count = if deck.tiers.is_empty() { 3 } else { deck.tiers.len() };
    let width = (SIZE.0 - STEPS) / to_float(count);
    let mut names = Vec::new();
    for step in 0..count {
        let height = 40.0 + 340.0 * to_float(step + 1) / to_float(count);
        let x = STEPS + width * to_float(step);
        let y = SIZE.1 - height;
        let is_reached = deck.rank == Some(step);
        canvas
            .rect(area(x, y, width, height), if is_reached { Ink::Accent } else { Ink::Tint(28) });
        if is_reached {
            canvas.disc(x + width / 2.0, y - 20.0, 12.0, Ink::WHITE);
        }
        let name = deck.tiers.get(step).map(|it| [TypeSize::Body.text(it).ink(Ink::WHITE)]);
        names.extend(name.map(|it| (area(x, y + 16.0, width, 60.0).centred(), it)));
    }
    canvas.matching_texts(&names);
}

pub(super) fn draw_logo(canvas: &mut Canvas<'_>, logo: &Logo) {
    let [width, height] = [logo.size.0, logo.size.1].map(f32::from);
    let scale = (180.0 / width).min(48.0 / height);
    canvas.logo((SIZE.0 - MARGIN - width * scale / 2.0, 60.0), (width * scale, height * scale));
}
