//! Colours of the window, named by their purpose, for each theme. The light theme shares its
//! colours with paper.

use egui::{Color32, Theme};
use muster_core::charts::colors::{ChartColors, Color, PAPER};

use super::Contrast;

/// A background colour with a text colour that is readable on it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ColorPair {
    pub fill: Color32,
    pub ink: Color32,
}

impl ColorPair {
    /// Returns `fill` with black or white text.
    pub(super) fn on(fill: Color) -> Self {
        Self { fill: to_egui(fill), ink: to_egui(fill.readable_ink()) }
    }
}

/// Every colour of the window, by purpose.
#[derive(Debug, PartialEq, Eq)]
pub struct ThemeColors {
    /// Behind a page.
    pub page: Color32,
    /// Behind the sidebar and the status line.
    pub side: Color32,
    /// Cards, dialogs and fields.
    pub card: Color32,
    /// Rows and buttons under the pointer.
    pub hover: Color32,
    /// Tracks of bars and empty cells.
    pub well: Color32,
    /// Thin lines between surfaces.
    pub line: Color32,
    /// Borders of fields and buttons.
    pub edge: Color32,
    /// Handles of scroll bars.
    pub handle: Color32,
    pub ink: Color32,
    /// Explanatory text.
    pub muted: Color32,
    /// Examples in empty fields: paler than typed text.
    pub hint: Color32,
    /// Accent colour, for primary buttons, links and the focus ring.
    pub accent: Color32,
    /// Text on the accent.
    pub on_accent: Color32,
    /// The accent under the pointer.
    pub accent_hover: Color32,
    /// Selected items.
    pub selected: ColorPair,
    pub good: ColorPair,
    pub warn: ColorPair,
    pub bad: ColorPair,
    /// Neutral notices.
    pub info: ColorPair,
    /// Lowest step of levels and tiers.
    pub ramp_low: Color,
    /// Highest step of levels and tiers.
    pub ramp_high: Color,
    /// Colours that tell people apart. They differ by more than hue.
    pub people: [Color; 8],
    /// Dims the page behind a dialog.
    pub veil: Color32,
    /// Under a floating card.
    pub shadow: Color32,
}

impl ThemeColors {
    /// Returns the colours for a dark or light window, in normal or high contrast.
    pub fn new(theme: Theme, contrast: Contrast) -> &'static Self {
        match (theme, contrast) {
            (Theme::Light, Contrast::Normal) => &LIGHT,
            (Theme::Dark, Contrast::Normal) => &DARK,
            (Theme::Light, Contrast::High) => &LIGHT_HIGH,
            (Theme::Dark, Contrast::High) => &DARK_HIGH,
        }
    }

    /// Returns the colours that charts use.
    pub(super) fn for_charts(&self) -> ChartColors {
        ChartColors {
            ink: from_egui(self.ink),
            muted: from_egui(self.muted),
            edge: from_egui(self.edge),
            well: from_egui(self.well),
            accent: from_egui(self.accent),
            ramp_low: self.ramp_low,
            ramp_high: self.ramp_high,
            people: self.people,
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "this is where colours are named")]
pub(super) const fn to_egui(color: Color) -> Color32 {
    Color32::from_rgb(color.red, color.green, color.blue)
}

fn from_egui(opaque: Color32) -> Color {
    Color { red: opaque.r(), green: opaque.g(), blue: opaque.b() }
}

pub(super) const fn rgb(hex: u32) -> Color32 {
    to_egui(Color::from_hex(hex))
}

const PEOPLE_DARK: [Color; 8] = [
    Color::from_hex(0x9D_B3EC),
    Color::from_hex(0xE0_B478),
    Color::from_hex(0x7F_C9BA),
    Color::from_hex(0xCF_A4D8),
    Color::from_hex(0xB7_BDC9),
    Color::from_hex(0xE8_A39D),
    Color::from_hex(0x93_C4E6),
    Color::from_hex(0xBE_CB86),
];

static LIGHT: ThemeColors = ThemeColors {
    page: rgb(0xFB_FBFA),
    side: rgb(0xF4_F4F2),
    card: rgb(0xFF_FFFF),
    hover: rgb(0xEC_ECE9),
    well: to_egui(PAPER.well),
    line: rgb(0xE7_E7E3),
    edge: to_egui(PAPER.edge),
    handle: rgb(0x8A_8D93),
    ink: to_egui(PAPER.ink),
    muted: to_egui(PAPER.muted),
    hint: rgb(0x70_747B),
    accent: to_egui(PAPER.accent),
    on_accent: rgb(0xFF_FFFF),
    accent_hover: rgb(0x2A_45A8),
    selected: ColorPair { fill: rgb(0xE6_EBFA), ink: rgb(0x26_3F9C) },
    good: ColorPair { fill: rgb(0xE7_F3EC), ink: rgb(0x1D_6A45) },
    warn: ColorPair { fill: rgb(0xFB_F2DD), ink: rgb(0x7A_5200) },
    bad: ColorPair { fill: rgb(0xFB_EAE8), ink: rgb(0xA1_2B22) },
    info: ColorPair { fill: rgb(0xEE_EFF2), ink: rgb(0x45_4A54) },
    ramp_low: PAPER.ramp_low,
    ramp_high: PAPER.ramp_high,
    people: PAPER.people,
    veil: Color32::from_rgba_premultiplied(10, 11, 13, 90),
    shadow: Color32::from_rgba_premultiplied(0, 0, 0, 26),
};

static DARK: ThemeColors = ThemeColors {
    page: rgb(0x1A_1B1E),
    side: rgb(0x15_1618),
    card: rgb(0x21_2327),
    hover: rgb(0x2A_2C31),
    well: rgb(0x2C_2F34),
    line: rgb(0x2B_2D32),
    edge: rgb(0x3F_434A),
    handle: rgb(0x6F_747D),
    ink: rgb(0xE9_EAEC),
    muted: rgb(0xA3_A8B1),
    hint: rgb(0x8A_8F98),
    accent: rgb(0x8F_A6F5),
    on_accent: rgb(0x12_1A33),
    accent_hover: rgb(0xA9_BBF8),
    selected: ColorPair { fill: rgb(0x28_3150), ink: rgb(0xC3_D0FB) },
    good: ColorPair { fill: rgb(0x1D_3329), ink: rgb(0x8F_D6AE) },
    warn: ColorPair { fill: rgb(0x38_2F19), ink: rgb(0xEC_C97C) },
    bad: ColorPair { fill: rgb(0x3D_2422), ink: rgb(0xF5_A89F) },
    info: ColorPair { fill: rgb(0x2A_2D33), ink: rgb(0xC3_C7CF) },
    ramp_low: Color::from_hex(0x2A_3048),
    ramp_high: Color::from_hex(0xA9_BCFA),
    people: PEOPLE_DARK,
    veil: Color32::from_rgba_premultiplied(0, 0, 0, 150),
    shadow: Color32::from_rgba_premultiplied(0, 0, 0, 110),
};

static LIGHT_HIGH: ThemeColors = ThemeColors {
    page: rgb(0xFF_FFFF),
    side: rgb(0xFF_FFFF),
    card: rgb(0xFF_FFFF),
    hover: rgb(0xE4_E4E4),
    well: rgb(0xE0_E0E0),
    line: rgb(0x6A_6A6A),
    edge: rgb(0x00_0000),
    handle: rgb(0x4A_4A4A),
    ink: rgb(0x00_0000),
    muted: rgb(0x2E_2E2E),
    hint: rgb(0x55_5555),
    accent: rgb(0x10_2C9A),
    on_accent: rgb(0xFF_FFFF),
    accent_hover: rgb(0x00_1566),
    selected: ColorPair { fill: rgb(0xD5_DEFF), ink: rgb(0x00_1566) },
    good: ColorPair { fill: rgb(0xFF_FFFF), ink: rgb(0x00_4A27) },
    warn: ColorPair { fill: rgb(0xFF_FFFF), ink: rgb(0x5A_3A00) },
    bad: ColorPair { fill: rgb(0xFF_FFFF), ink: rgb(0x8A_0F08) },
    info: ColorPair { fill: rgb(0xFF_FFFF), ink: rgb(0x00_0000) },
    ramp_low: Color::from_hex(0xE2_E8FB),
    ramp_high: Color::from_hex(0x0B_1D66),
    people: PAPER.people,
    veil: Color32::from_rgba_premultiplied(0, 0, 0, 150),
    shadow: Color32::from_rgba_premultiplied(0, 0, 0, 60),
};

static DARK_HIGH: ThemeColors = ThemeColors {
    page: rgb(0x00_0000),
    side: rgb(0x00_0000),
    card: rgb(0x00_0000),
    hover: rgb(0x2B_2B2B),
    well: rgb(0x2E_2E2E),
    line: rgb(0x9A_9A9A),
    edge: rgb(0xFF_FFFF),
    handle: rgb(0xB8_B8B8),
    ink: rgb(0xFF_FFFF),
    muted: rgb(0xD6_D6D6),
    hint: rgb(0xA8_A8A8),
    accent: rgb(0xB8_C8FF),
    on_accent: rgb(0x00_0000),
    accent_hover: rgb(0xFF_FFFF),
    selected: ColorPair { fill: rgb(0x1E_2C66), ink: rgb(0xFF_FFFF) },
    good: ColorPair { fill: rgb(0x00_0000), ink: rgb(0x9F_F0C2) },
    warn: ColorPair { fill: rgb(0x00_0000), ink: rgb(0xFF_DA85) },
    bad: ColorPair { fill: rgb(0x00_0000), ink: rgb(0xFF_B5AD) },
    info: ColorPair { fill: rgb(0x00_0000), ink: rgb(0xFF_FFFF) },
    ramp_low: Color::from_hex(0x26_2E4D),
    ramp_high: Color::from_hex(0xC6_D4FF),
    people: PEOPLE_DARK,
    veil: Color32::from_rgba_premultiplied(0, 0, 0, 190),
    shadow: Color32::from_rgba_premultiplied(0, 0, 0, 0),
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::theme::{person, ramp};

    fn contrast(one: Color32, other: Color32) -> f32 {
        from_egui(one).contrast(from_egui(other))
    }

    fn all_themes() -> [(&'static str, &'static ThemeColors); 4] {
        [
            ("light", ThemeColors::new(Theme::Light, Contrast::Normal)),
            ("dark", ThemeColors::new(Theme::Dark, Contrast::Normal)),
            ("light, high contrast", ThemeColors::new(Theme::Light, Contrast::High)),
            ("dark, high contrast", ThemeColors::new(Theme::Dark, Contrast::High)),
        ]
    }

    #[test]
    fn every_text_has_enough_contrast() {
        for (name, it) in all_themes() {
            let mut pairs = vec![
                ("accent", it.accent, it.on_accent),
                ("accent under the pointer", it.accent_hover, it.on_accent),
                ("link", it.page, it.accent),
                ("link on a card", it.card, it.accent),
            ];
            for (what, pair) in [
                ("selected", it.selected),
                ("good", it.good),
                ("warn", it.warn),
                ("bad", it.bad),
                ("info", it.info),
            ] {
                pairs.push((what, pair.fill, pair.ink));
                pairs.push((what, it.card, pair.ink));
                pairs.push((what, it.page, pair.ink));
            }
            for fill in [it.page, it.side, it.card, it.hover, it.well] {
                pairs.push(("ink", fill, it.ink));
                pairs.push(("muted", fill, it.muted));
            }
            pairs.push(("hint", it.card, it.hint));
            for (what, fill, ink) in pairs {
                let found = contrast(fill, ink);
                assert!(found >= 4.5, "{name}: {what} has only {found:.2} : 1");
            }
        }
    }

    #[test]
    fn an_example_in_an_empty_field_does_not_look_typed() {
        for (name, it) in all_themes() {
            let [typed, muted, hint] =
                [it.ink, it.muted, it.hint].map(|ink| contrast(it.card, ink));
            assert!(hint < muted && hint * 1.8 < typed, "{name}: {hint:.2} : 1");
        }
    }

    #[test]
    fn handles_of_scroll_bars_are_visible_on_every_surface() {
        for (name, it) in all_themes() {
            for fill in [it.page, it.side, it.card] {
                for handle in [it.handle, it.muted, it.ink] {
                    let found = contrast(fill, handle);
                    assert!(found >= 3.0, "{name}: a handle has only {found:.2} : 1");
                }
            }
        }
    }

    #[test]
    fn text_is_readable_on_every_level_colour_and_person_colour() {
        for (name, it) in all_themes() {
            for steps in 2..=9 {
                for step in 0..steps {
                    let pair = ramp(it, step, steps);
                    let found = contrast(pair.fill, pair.ink);
                    assert!(found >= 4.5, "{name}: step {step} of {steps} has {found:.2} : 1");
                }
            }
            for n in 0..9 {
                let pair = person(it, n);
                assert!(contrast(pair.fill, pair.ink) >= 4.5, "{name}: person {n}");
                assert!(contrast(pair.fill, it.card) >= 3.0, "{name}: dot of person {n}");
            }
        }
    }

    #[test]
    fn a_higher_level_has_more_contrast_to_the_page() {
        for (name, theme) in all_themes() {
            let steps: Vec<f32> =
                (0..5).map(|at| contrast(ramp(theme, at, 5).fill, theme.card)).collect();
            assert!(steps.windows(2).all(|it| it[0] < it[1]), "{name}: {steps:?}");
        }
    }
}
