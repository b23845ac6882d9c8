//! The styles that decide whether the reader of an HTML mail sees a text.

use html5gum::StartTag;

/// Red, green and blue.
type Rgb = [u8; 3];

const BLACK: Rgb = [0; 3];
const WHITE: Rgb = [255; 3];
/// Largest difference of red, green and blue at which text can't be told from its background.
const MAX_COLOR_DIFFERENCE: u8 = 24;
/// Largest font size, width or height at which nothing can be read, in pixels.
const MAX_UNREADABLE: f32 = 3.0;
/// Shift that moves an element out of view, in pixels.
const FAR_AWAY: f32 = 500.0;
/// Largest opacity at which text can't be read.
const MAX_INVISIBLE_OPACITY: f32 = 0.1;
/// Usual font size, in pixels.
const FONT_SIZE: f32 = 16.0;

/// Style of the text in an element, including what it inherits.
#[derive(Debug, Clone, Copy)]
pub(super) struct MailStyle {
    /// Whether the element is hidden with everything in it.
    pub is_hidden: bool,
    /// Whether the text is struck out, or is code instead of text.
    pub is_withdrawn: bool,
    /// Whether line breaks count.
    pub is_preformatted: bool,
    /// Number of quotations around it.
    pub quotes: usize,
    /// Font size in pixels.
    pub font_size: f32,
    /// Colour of the text; `None` if it is unknown.
    pub color: Option<Rgb>,
    /// Colour behind the text; `None` if it is unknown or a picture.
    pub background: Option<Rgb>,
}

impl Default for MailStyle {
    fn default() -> Self {
        Self {
            is_hidden: false,
            is_withdrawn: false,
            is_preformatted: false,
            quotes: 0,
            font_size: FONT_SIZE,
            color: Some(BLACK),
            background: Some(WHITE),
        }
    }
}

/// Effect of a CSS declaration or an attribute.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum StyleEffect {
    Hide,
    Strike,
    /// The element has no width or no height. That hides it together with [`Self::Clip`].
    Flatten,
    /// Content outside the element is cut off.
    Clip,
    KeepLineBreaks,
    /// The font has this size in pixels.
    FontSize(f32),
    /// The font size of the parent is multiplied by this factor.
    FontScale(f32),
    Color(Option<Rgb>),
    Background(Option<Rgb>),
}

impl MailStyle {
    /// Returns whether the reader sees the text, and it isn't struck out.
    pub(super) fn is_shown(self) -> bool {
        let has_no_contrast = self.color.zip(self.background).is_some_and(|(text, behind)| {
            text.iter().zip(behind).all(|(one, other)| one.abs_diff(other) <= MAX_COLOR_DIFFERENCE)
        });
        !self.is_hidden && !self.is_withdrawn && self.font_size > MAX_UNREADABLE && !has_no_contrast
    }

    /// Returns the style of a child element. `rules` are the effects of the style sheet on it.
    pub(super) fn of_child(self, name: &str, tag: &StartTag<()>, rules: &[StyleEffect]) -> Self {
        let mut effects = markup_effects(name, tag);
        effects.extend(rules);
        effects.extend(parse_declarations(&attribute(tag, "style").unwrap_or_default()));
        let mut child = Self { quotes: self.quotes + usize::from(name == "blockquote"), ..self };
        child.is_hidden |=
            effects.contains(&StyleEffect::Flatten) && effects.contains(&StyleEffect::Clip);
        for effect in effects {
            match effect {
                StyleEffect::Hide => child.is_hidden = true,
                StyleEffect::Strike => child.is_withdrawn = true,
                StyleEffect::Flatten | StyleEffect::Clip => {}
                StyleEffect::KeepLineBreaks => child.is_preformatted = true,
                StyleEffect::FontSize(size) => child.font_size = size,
                StyleEffect::FontScale(factor) => child.font_size = self.font_size * factor,
                StyleEffect::Color(color) => child.color = color,
                StyleEffect::Background(color) => child.background = color,
            }
        }
        child
    }
}

/// Returns the value of an attribute in lower case.
pub(super) fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    let (_, value) = tag.attributes.iter().find(|it| it.0.as_slice() == name.as_bytes())?;
    Some(String::from_utf8_lossy(value).trim().to_ascii_lowercase())
}

/// Returns the effects of the name of an element, and of its attributes other than `style`.
fn markup_effects(name: &str, tag: &StartTag<()>) -> Vec<StyleEffect> {
    let color = |name| attribute(tag, name).map(|it| parse_color(&it));
    let mut effects = Vec::new();
    effects.extend(match name {
        "s" | "strike" | "del" | "script" | "style" | "title" => Some(StyleEffect::Strike),
        "audio" | "canvas" | "datalist" | "desc" | "iframe" | "noembed" | "noframes" | "object"
        | "rp" | "select" | "template" | "video" => Some(StyleEffect::Hide),
        "details" | "dialog" if attribute(tag, "open").is_none() => Some(StyleEffect::Hide),
        "pre" => Some(StyleEffect::KeepLineBreaks),
        "font" => color("color").map(StyleEffect::Color),
        "body" => color("text").map(StyleEffect::Color),
        _ => None,
    });
    effects.extend(attribute(tag, "hidden").map(|_| StyleEffect::Hide));
    if matches!(name, "body" | "table" | "tr" | "td" | "th") {
        effects.extend(color("bgcolor").map(StyleEffect::Background));
        effects.extend(attribute(tag, "background").map(|_| StyleEffect::Background(None)));
    }
    effects
}

/// Returns CSS in lower case and without comments.
pub(super) fn without_comments(css: &str) -> String {
    let (mut plain, mut rest) = (String::new(), css);
    while let Some((before, comment)) = rest.split_once("/*") {
        plain.push_str(before);
        rest = comment.split_once("*/").map_or("", |it| it.1);
    }
    (plain + rest).to_ascii_lowercase()
}

/// Returns the effects of declarations such as `color: red; display: none`.
pub(super) fn parse_declarations(css: &str) -> Vec<StyleEffect> {
    let css = without_comments(css);
    let declarations = css.split(';').filter_map(|it| it.split_once(':'));
    let effects = declarations.filter_map(|(name, value)| {
        parse_declaration(name.trim(), value.split('!').next().unwrap_or_default().trim())
    });
    effects.collect()
}

fn parse_declaration(name: &str, value: &str) -> Option<StyleEffect> {
    if is_hiding(name, value) {
        return Some(StyleEffect::Hide);
    }
    match name {
        "text-decoration" | "text-decoration-line" if value.contains("line-through") => {
            Some(StyleEffect::Strike)
        }
        "height" | "max-height" | "width" | "max-width"
            if parse_pixels(value).is_some_and(|it| it <= MAX_UNREADABLE) =>
        {
            Some(StyleEffect::Flatten)
        }
        "overflow" | "overflow-x" | "overflow-y" if value != "visible" => Some(StyleEffect::Clip),
        "white-space" if value.starts_with("pre") => Some(StyleEffect::KeepLineBreaks),
        "font-size" => parse_font_size(value),
        // In `bold 700 12px/14px Arial`, the size is the first number that isn't a weight.
        "font" => {
            let is_weight = |it: &&str| it.parse::<u16>().is_ok_and(|it| it >= 100);
            value.split([' ', '/']).filter(|it| !is_weight(it)).find_map(parse_font_size)
        }
        _ if matches!(value, "inherit" | "unset" | "currentcolor") => None,
        "color" | "-webkit-text-fill-color" => Some(StyleEffect::Color(parse_color(value))),
        "background" | "background-color" | "background-image" => {
            let is_clear = matches!(value, "none" | "initial") || is_transparent(value);
            let is_picture = value.contains("url(") || value.contains("gradient(");
            let color = if is_picture { None } else { parse_color(value) };
            (!is_clear).then_some(StyleEffect::Background(color))
        }
        _ => None,
    }
}

/// Returns whether a declaration hides an element with everything in it.
fn is_hiding(name: &str, value: &str) -> bool {
    // Escapes and variables could stand for any name or value.
    let is_disguised = value.contains('\\') || value.contains("var(");
    match name {
        "display" => value == "none" || is_disguised,
        "visibility" | "content-visibility" => {
            matches!(value, "hidden" | "collapse") || is_disguised
        }
        "mso-hide" => value == "all",
        "opacity" => parse_fraction(value).is_some_and(|it| it <= MAX_INVISIBLE_OPACITY),
        "color" | "-webkit-text-fill-color" => is_transparent(value),
        "clip" | "clip-path" => !matches!(value, "auto" | "none"),
        "transform" | "scale" | "zoom" | "filter" => {
            let factor = ["scale(", "scalex(", "scaley(", "opacity("]
                .iter()
                .find_map(|it| value.split_once(it)?.1.split([',', ')']).next());
            parse_fraction(factor.unwrap_or(value)).is_some_and(|it| it <= MAX_INVISIBLE_OPACITY)
        }
        "left" | "right" | "top" | "bottom" | "text-indent" | "margin" | "margin-left"
        | "margin-top" => value.split(' ').filter_map(parse_pixels).any(|it| it.abs() >= FAR_AWAY),
        _ => name.contains('\\'),
    }
}

/// Splits a value such as `12px` into its number and its unit.
fn split_unit(value: &str) -> Option<(f32, &str)> {
    let number = value.trim_end_matches(|it: char| it.is_ascii_alphabetic() || it == '%');
    Some((number.trim().parse().ok()?, value.strip_prefix(number)?))
}

/// Parses `0.5` or `50%`.
fn parse_fraction(value: &str) -> Option<f32> {
    split_unit(value).map(|(number, unit)| if unit == "%" { number / 100.0 } else { number })
}

/// Returns a length in pixels. A percentage counts as that many pixels.
fn parse_pixels(value: &str) -> Option<f32> {
    let (number, unit) = split_unit(value)?;
    let factor = match unit {
        "pt" => 4.0 / 3.0,
        "em" | "rem" | "pc" => FONT_SIZE,
        "ex" | "ch" | "vw" | "vh" => FONT_SIZE / 2.0,
        "mm" => 3.8,
        "cm" => 38.0,
        "in" => 96.0,
        _ => 1.0,
    };
    Some(number * factor)
}

fn parse_font_size(value: &str) -> Option<StyleEffect> {
    match split_unit(value) {
        Some((_, "em" | "%")) => parse_fraction(value).map(StyleEffect::FontScale),
        Some(_) => parse_pixels(value).map(StyleEffect::FontSize),
        None => {
            let is_named = ["small", "medium", "large"].iter().any(|it| value.ends_with(it));
            is_named.then_some(StyleEffect::FontSize(FONT_SIZE))
        }
    }
}

/// Returns the arguments of a colour such as `rgba(0, 0, 0, 0.5)`.
fn color_arguments(value: &str) -> impl Iterator<Item = &str> {
    let inside = value.split(['(', ')']).nth(1).unwrap_or_default();
    inside.split([',', ' ', '/']).filter(|it| !it.is_empty())
}

fn is_transparent(color: &str) -> bool {
    let alpha = color_arguments(color).nth(3).and_then(parse_fraction);
    let hex_alpha = color.strip_prefix('#').and_then(|it| match it.len() {
        4 => it.get(3..),
        8 => it.get(6..7),
        _ => None,
    });
    color.starts_with("transparent")
        || hex_alpha == Some("0")
        || alpha.is_some_and(|it| it <= MAX_INVISIBLE_OPACITY)
}

/// Parses the colour at the beginning of a value; `None` for rare names and notations.
fn parse_color(value: &str) -> Option<Rgb> {
    if value.starts_with("rgb") {
        let mut channels = color_arguments(value).map(|it| it.parse().ok());
        return Some([channels.next()??, channels.next()??, channels.next()??]);
    }
    let hex = match value.split(' ').next()? {
        "white" | "snow" | "ivory" | "ghostwhite" | "whitesmoke" | "window" => return Some(WHITE),
        "black" | "windowtext" => return Some(BLACK),
        "gray" | "grey" => "808080",
        "silver" => "c0c0c0",
        "red" => "f00",
        "green" => "008000",
        "blue" => "00f",
        "yellow" => "ff0",
        other => other.trim_start_matches('#'),
    };
    let channel = |index: usize| match hex.len() {
        3 | 4 => u8::from_str_radix(hex.get(index..=index)?, 16).ok().map(|it| it * 17),
        6 | 8 => u8::from_str_radix(hex.get(2 * index..2 * index + 2)?, 16).ok(),
        _ => None,
    };
    Some([channel(0)?, channel(1)?, channel(2)?])
}
