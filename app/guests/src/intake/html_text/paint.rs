//! Colours of text and backgrounds in an HTML mail.

use color::Srgb;

/// Red, green, blue and opacity.
type Rgba = [u8; 4];

pub(super) const BLACK: Paint = Paint::Plain([0, 0, 0, 255]);
pub(super) const WHITE: Paint = Paint::Plain([255; 4]);
/// Largest difference of red, green and blue at which text can't be told from its background.
const MAX_COLOR_DIFFERENCE: u8 = 26;

/// Colour of a text or a background.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Paint {
    Plain(Rgba),
    /// The colour of the parent. As a background, it lets that of the parent show.
    Inherited,
    /// The colour of the text.
    Current,
    /// A picture. Any opaque text is assumed to be readable on it.
    Picture,
    /// A value that is invalid or can't be evaluated. It could be any colour.
    Unknown,
}

impl Paint {
    /// Parses a CSS colour in lower case.
    pub(super) fn parse(value: &str) -> Self {
        match value {
            "inherit" | "unset" | "revert" => Self::Inherited,
            "currentcolor" => Self::Current,
            "window" | "canvas" => WHITE,
            "windowtext" | "canvastext" | "initial" | "-webkit-link" => BLACK,
            _ => color::parse_color(value).map_or(Self::Unknown, |it| {
                Self::Plain(it.to_alpha_color::<Srgb>().to_rgba8().to_u8_array())
            }),
        }
    }

    /// Parses an attribute such as `bgcolor`, in which `#` is optional.
    pub(super) fn parse_attribute(value: &str) -> Self {
        let is_hex = value.chars().all(|it| it.is_ascii_hexdigit());
        match value {
            "" | "transparent" => Self::Inherited,
            _ if is_hex => Self::parse(&format!("#{value}")),
            _ => Self::parse(value),
        }
    }

    /// Returns the colour of text with this paint inside text with the colour `parent`.
    pub(super) fn or_inherited(self, parent: Self) -> Self {
        if matches!(self, Self::Inherited | Self::Current) { parent } else { self }
    }

    /// Returns the colour that results if this one is painted over `behind`.
    pub(super) fn over(self, behind: Self) -> Self {
        match (self, behind) {
            (Self::Inherited | Self::Plain([.., 0]), _) => behind,
            (Self::Plain([.., alpha]), _) if alpha == u8::MAX => self,
            (Self::Plain(front @ [.., alpha]), Self::Plain(mut mixed)) => {
                for (back, front) in mixed.iter_mut().zip(front).take(3) {
                    let sum = u16::from(front) * u16::from(alpha)
                        + u16::from(*back) * u16::from(u8::MAX - alpha);
                    *back = u8::try_from(sum / 255).unwrap_or(u8::MAX);
                }
                Self::Plain(mixed)
            }
            (Self::Plain(_), _) => behind,
            _ => self,
        }
    }

    /// Returns whether text of this colour can certainly be read on `background`.
    pub(super) fn is_readable_on(self, background: Self) -> bool {
        if let (Self::Plain([.., alpha]), Self::Picture) = (self, background) {
            return alpha > MAX_COLOR_DIFFERENCE;
        }
        let (Self::Plain(text), Self::Plain(behind)) = (self.over(background), background) else {
            return false;
        };
        text.iter().zip(behind).any(|(one, other)| one.abs_diff(other) > MAX_COLOR_DIFFERENCE)
    }
}
