//! Colours of charts and levels, and their values on white paper. The window has its own values for
//! each theme.

use std::fmt;

/// Opacity of the soft edge around a level.
pub const SOFT: f32 = 0.2;

/// An opaque sRGB colour. It is displayed as `#rrggbb`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Color {
    pub red: u8,
    pub green: u8,
    pub blue: u8,
}

impl Color {
    /// Returns the colour `0xRRGGBB`.
    pub const fn from_hex(hex: u32) -> Self {
        let [_, red, green, blue] = hex.to_be_bytes();
        Self { red, green, blue }
    }

    /// Returns black or white, depending on which has more contrast with this colour.
    #[must_use]
    pub fn readable_ink(self) -> Self {
        let dark = Self::from_hex(0x00_0000);
        let light = Self::from_hex(0xFF_FFFF);
        if self.contrast(dark) >= self.contrast(light) { dark } else { light }
    }

    /// Returns the contrast with `other`, from 1 to 21.
    ///
    /// Source: WCAG 2.2, <https://www.w3.org/TR/WCAG22/#dfn-contrast-ratio>.
    pub fn contrast(self, other: Self) -> f32 {
        let one = self.luminance();
        let other = other.luminance();
        (one.max(other) + 0.05) / (one.min(other) + 0.05)
    }

    fn luminance(self) -> f32 {
        let linear = |channel: u8| {
            let it = f32::from(channel) / 255.0;
            if it <= 0.040_45 { it / 12.92 } else { ((it + 0.055) / 1.055).powf(2.4) }
        };
        0.2126 * linear(self.red) + 0.7152 * linear(self.green) + 0.0722 * linear(self.blue)
    }

    /// Returns the colour at `fraction` (0 to 1) of the way to `other`.
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a value between two bytes fits in a byte"
    )]
    fn mix(self, other: Self, fraction: f32) -> Self {
        let mix = |from: u8, to: u8| {
            ((1.0 - fraction) * f32::from(from) + fraction * f32::from(to) + 0.5) as u8
        };
        Self {
            red: mix(self.red, other.red),
            green: mix(self.green, other.green),
            blue: mix(self.blue, other.blue),
        }
    }
}

impl fmt::Display for Color {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{:02x}{:02x}{:02x}", self.red, self.green, self.blue)
    }
}

/// Colours of charts, by purpose.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChartColors {
    /// Text in general.
    pub ink: Color,
    /// Explanatory text.
    pub muted: Color,
    /// Grid and axes.
    pub edge: Color,
    /// Tracks of bars and empty cells.
    pub well: Color,
    /// The main data.
    pub accent: Color,
    /// Lowest step of levels and tiers.
    pub ramp_low: Color,
    /// Highest step of levels and tiers.
    pub ramp_high: Color,
    /// Colours that tell people apart. They differ by more than hue.
    pub people: [Color; 8],
}

/// Colours on white paper: in reports, and in the light theme of the window.
pub const PAPER: ChartColors = ChartColors {
    ink: Color::from_hex(0x1D_1E21),
    muted: Color::from_hex(0x60_646B),
    edge: Color::from_hex(0xD3_D3CE),
    well: Color::from_hex(0xED_EDEA),
    accent: Color::from_hex(0x34_54C5),
    ramp_low: Color::from_hex(0xDF_E6F8),
    ramp_high: Color::from_hex(0x22_3A94),
    people: [
        Color::from_hex(0x3D_5A98),
        Color::from_hex(0x8A_5A1C),
        Color::from_hex(0x2C_6E63),
        Color::from_hex(0x7C_4A86),
        Color::from_hex(0x5B_6270),
        Color::from_hex(0x9A_4A45),
        Color::from_hex(0x3F_6B8F),
        Color::from_hex(0x5E_6B2A),
    ],
};

impl ChartColors {
    /// Returns the colour of the tier or level at `step` (0 is lowest) of `steps`.
    ///
    /// One hue, from pale to deep, so that users who can't tell red from green can read it.
    #[expect(clippy::cast_precision_loss, reason = "steps of a scale are few")]
    pub fn level(&self, step: usize, steps: usize) -> Color {
        let last = steps.saturating_sub(1).max(1);
        self.ramp_low.mix(self.ramp_high, step.min(last) as f32 / last as f32)
    }

    /// Returns the colour of the person with index `n`; colours repeat after eight.
    pub fn person(&self, n: usize) -> Color {
        self.people.get(n % self.people.len()).copied().unwrap_or(self.accent)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn levels_on_paper_go_from_pale_to_deep() {
        let level = |step| {
            let fill = PAPER.level(step, 3);
            format!("{} on {fill}", fill.readable_ink())
        };
        let expected = ["#000000 on #dfe6f8", "#000000 on #8190c6", "#ffffff on #223a94"];
        assert_eq!([0, 1, 2].map(level), expected);
    }
}
