//! A drawing surface for one slide, with the type scale and the colours of all slides.
//!
//! Lengths are points on a slide of the shipped template. The canvas scales them, and the type, to
//! any other template.

use muster_core::text::{escape_xml, i18n::tr};
use muster_formats::slide_template::{CONTENTS, Placeholder, SlideFrame, SlideLayout, TITLES};
use serde::Serialize;

use super::{
    POINT,
    markup::{TextStyle, paragraphs, position},
    preview::{PreviewShape, PreviewText},
};
use crate::{
    document::{shorten, to_float},
    office::fill,
    text_fit::{FittedText, WIDE_BOLD_FONT, WIDE_FONT, fit_text},
};

/// Size of the area between title and footer.
pub(super) const WIDTH: f32 = 864.0;
pub(super) const HEIGHT: f32 = 364.0;
const LINE_HEIGHT: f32 = 1.22;
/// Maximum number of characters in a title.
const MAX_TITLE: usize = 210;
/// Id of the field with the slide's number. Any id is valid.
const SLIDE_NUMBER: &str = "{5B1C7A52-0B1E-4E0C-9A77-2C0D3F4A1E01}";

/// A step of the type scale.
#[derive(Clone, Copy)]
pub(super) enum TypeSize {
    Figure,
    Title,
    Lead,
    Body,
    Small,
    Fine,
}

impl TypeSize {
    fn points(self) -> f32 {
        match self {
            Self::Figure => 36.0,
            Self::Title => 24.0,
            Self::Lead => 18.0,
            Self::Body => 15.0,
            Self::Small => 12.0,
            Self::Fine => 10.0,
        }
    }

    pub(super) fn text(self, text: &str) -> SlideText<'_> {
        SlideText { text, size: self, ink: Ink::Text, is_bold: false, space_above: 0.0 }
    }
}

/// A colour. All but fixed ones follow the theme of the template.
#[derive(Clone, Copy, Serialize)]
pub(super) enum Ink {
    Text,
    Muted,
    Accent,
    /// A dark shade of the accent.
    Deep,
    /// The accent with this opacity, in percent.
    Tint(usize),
    /// The colour of text with this opacity, in percent.
    Grey(usize),
    /// `#rrggbb`.
    Fixed(&'static str),
}

impl Ink {
    pub(super) const WHITE: Self = Self::Fixed("#ffffff");

    fn to_xml(self) -> String {
        let (name, effect, percent) = match self {
            Self::Text => ("tx1", "alpha", 100),
            Self::Muted => ("tx2", "alpha", 100),
            Self::Accent => ("accent1", "alpha", 100),
            Self::Deep => ("accent1", "lumMod", 42),
            Self::Tint(percent) => ("accent1", "alpha", percent),
            Self::Grey(percent) => ("tx1", "alpha", percent),
            Self::Fixed(it) => {
                return format!("<a:srgbClr val=\"{}\"/>", it.trim_start_matches('#'));
            }
        };
        format!("<a:schemeClr val=\"{name}\"><a:{effect} val=\"{percent}000\"/></a:schemeClr>")
    }
}

/// A paragraph.
#[derive(Clone, Copy)]
pub(super) struct SlideText<'a> {
    text: &'a str,
    size: TypeSize,
    ink: Ink,
    is_bold: bool,
    space_above: f32,
}

impl SlideText<'_> {
    pub(super) fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    pub(super) fn ink(self, ink: Ink) -> Self {
        Self { ink, ..self }
    }

    pub(super) fn below(self, space_above: f32) -> Self {
        Self { space_above, ..self }
    }

    fn to_preview(self, text: &str) -> PreviewText {
        let Self { ink, is_bold, space_above, .. } = self;
        PreviewText { text: text.to_owned(), points: self.size.points(), ink, is_bold, space_above }
    }

    /// Returns it one step down the type scale.
    pub(super) fn smaller(self) -> Self {
        let size = match self.size {
            TypeSize::Figure => TypeSize::Title,
            TypeSize::Title => TypeSize::Lead,
            TypeSize::Lead => TypeSize::Body,
            TypeSize::Body => TypeSize::Small,
            TypeSize::Small | TypeSize::Fine => TypeSize::Fine,
        };
        Self { size, ..self }
    }
}

/// A rectangle, with the alignment of text in it.
#[derive(Clone, Copy)]
pub(super) struct SlideArea {
    x: f32,
    y: f32,
    width: f32,
    height: f32,
    align: &'static str,
    anchor: &'static str,
}

pub(super) fn area(x: f32, y: f32, width: f32, height: f32) -> SlideArea {
    SlideArea { x, y, width, height, align: "l", anchor: "t" }
}

impl SlideArea {
    pub(super) fn centred(self) -> Self {
        Self { align: "ctr", ..self }
    }

    pub(super) fn right(self) -> Self {
        Self { align: "r", ..self }
    }

    /// Centres text vertically.
    pub(super) fn middle(self) -> Self {
        Self { anchor: "ctr", ..self }
    }

    /// Returns whether `texts` fit whole, without a broken word.
    pub(super) fn holds(self, texts: &[SlideText<'_>]) -> bool {
        self.fit(texts).iter().all(|(_, fitted)| {
            fitted.as_ref().is_some_and(|it| !it.is_shortened && !it.breaks_word)
        })
    }

    /// Returns the height that `texts` need at its width.
    pub(super) fn height_of(self, texts: &[SlideText<'_>]) -> f32 {
        let height = |(text, fitted): (SlideText<'_>, Option<FittedText>)| {
            text.space_above * to_float(text.text.lines().count())
                + text.size.points() * LINE_HEIGHT * to_float(fitted.map_or(1, |it| it.lines))
        };
        Self { height: 100.0 * HEIGHT, ..self }.fit(texts).into_iter().map(height).sum::<f32>()
            + 1.0
    }

    /// Fits the `texts` that aren't empty below each other. Those for which no line is left get
    /// `None`.
    fn fit<'a>(self, texts: &[SlideText<'a>]) -> Vec<(SlideText<'a>, Option<FittedText>)> {
        let mut left = self.height;
        let fit = |text: &SlideText<'a>| {
            let line = text.size.points() * LINE_HEIGHT;
            left -= text.space_above * to_float(text.text.lines().count());
            let lines = usize::try_from(round((left / line).floor())).unwrap_or(0);
            let font = if text.is_bold { WIDE_BOLD_FONT } else { WIDE_FONT };
            let width = round(self.width * 100.0 / text.size.points() / font).max(200);
            let fitted = (lines > 0).then(|| fit_text(text.text, width, lines));
            left -= line * to_float(fitted.as_ref().map_or(1, |it| it.lines));
            (*text, fitted)
        };
        texts.iter().filter(|it| !it.text.is_empty()).map(fit).collect()
    }
}

#[expect(clippy::cast_possible_truncation, reason = "lengths on a slide are small")]
fn round(value: f32) -> i64 {
    value.round() as i64
}

/// The shapes of one slide.
pub(super) struct Canvas<'a> {
    language: &'static str,
    layout: &'a SlideLayout,
    frame: SlideFrame,
    /// English Metric Units in a point of the canvas, across and down.
    scale: (i64, i64),
    xml: String,
    /// The same shapes, for drawing a picture.
    pub preview: Vec<PreviewShape>,
    /// Id of the last shape.
    last_id: usize,
    /// Full versions of the texts that had to be shortened.
    shortened: Vec<String>,
}

impl<'a> Canvas<'a> {
    /// Creates a canvas of `size` that fills `frame`.
    pub(super) fn new(
        language: &'static str,
        layout: &'a SlideLayout,
        frame: SlideFrame,
        size: (f32, f32),
    ) -> Self {
        let scale = (frame.width / round(size.0), frame.height / round(size.1));
        Self {
            language,
            layout,
            frame,
            scale,
            xml: String::new(),
            preview: Vec::new(),
            last_id: 1,
            shortened: Vec::new(),
        }
    }

    pub(super) fn to_xml(&self) -> String {
        fill(include_str!("../../../../assets/slides/slide.xml"), &[("shapes", &self.xml)])
    }

    /// Returns the full versions of shortened texts, followed by `notes`.
    pub(super) fn notes(&self, notes: &[String]) -> Vec<String> {
        [&self.shortened, notes].concat()
    }

    /// Fills in the title. It is set one step below `size` if it has more than `room` characters.
    ///
    /// The layout's own size is ignored, because most templates expect a few words and not a
    /// sentence.
    pub(super) fn title(&mut self, text: &str, size: TypeSize, room: usize) {
        let short = shorten(text, MAX_TITLE);
        self.shortened.extend((short != text).then(|| text.to_owned()));
        let title = size.text(&short);
        let step = if short.chars().count() > room { title.smaller() } else { title };
        let size = Some(self.type_size(step.size.points()));
        let text = paragraphs(&short, &TextStyle { size, ..self.layout_style() });
        self.placeholder(self.layout.placeholder(&TITLES), &text);
        self.preview_placeholder(self.layout.placeholder(&TITLES), step.bold());
    }

    pub(super) fn subtitle(&mut self, text: &str) {
        let layout = self.layout;
        let place = layout.placeholder(&["subTitle"]).or_else(|| layout.placeholder(&CONTENTS));
        let size = Some(self.type_size(TypeSize::Lead.points()));
        self.preview_placeholder(place, TypeSize::Lead.text(text));
        self.placeholder(place, &paragraphs(text, &TextStyle { size, ..self.layout_style() }));
    }

    pub(super) fn slide_number(&mut self) {
        let language = self.language;
        let field = format!(
            "<a:p><a:fld id=\"{SLIDE_NUMBER}\" type=\"slidenum\"><a:rPr lang=\"{language}\"/><a:t>‹#›</a:t></a:fld></a:p>"
        );
        self.placeholder(self.layout.placeholder(&["sldNum"]), &field);
    }

    /// Adds a text box. Texts that don't fit are set one step smaller, and shortened if that isn't
    /// enough.
    pub(super) fn text(&mut self, area: SlideArea, texts: &[SlideText<'_>]) {
        if area.holds(texts) {
            self.fixed_text(area, texts);
        } else {
            self.fixed_text(area, &texts.iter().map(|it| it.smaller()).collect::<Vec<_>>());
        }
    }

    /// Adds text boxes that belong together: if the texts of one are too long, all are set smaller.
    pub(super) fn matching_texts<const N: usize>(
        &mut self,
        boxes: &[(SlideArea, [SlideText<'_>; N])],
    ) {
        let fit = boxes.iter().all(|(area, texts)| area.holds(texts));
        for (area, texts) in boxes {
            self.fixed_text(*area, &texts.map(|it| if fit { it } else { it.smaller() }));
        }
    }

    fn fixed_text(&mut self, area: SlideArea, texts: &[SlideText<'_>]) {
        let mut xml = String::new();
        let mut shape = PreviewShape {
            align: area.align,
            anchor: area.anchor,
            ..PreviewShape::new("text", self.place(area))
        };
        for (text, fitted) in area.fit(texts) {
            shape.paragraphs.extend(fitted.as_ref().map(|fitted| text.to_preview(&fitted.text)));
            if fitted.as_ref().is_none_or(|it| it.is_shortened) {
                self.shortened.push(text.text.to_owned());
            }
            let style = TextStyle {
                size: Some(self.type_size(text.size.points())),
                is_bold: text.is_bold,
                color: Some(text.ink.to_xml()),
                align: area.align,
                space_above: self.even_length(text.space_above) * 100 / POINT,
                language: self.language,
            };
            xml.extend(fitted.map(|it| paragraphs(&it.text, &style)));
        }
        if !xml.is_empty() {
            self.preview.push(shape);
            let values = [
                ("name", "text"),
                ("fill", "<a:noFill/>"),
                ("anchor", area.anchor),
                ("paragraphs", &xml),
            ];
            self.shape("rect", self.place(area), &values);
        }
    }

    /// Groups the shapes that `draw` adds in `area`. Screen readers read out `description` for the
    /// group.
    pub(super) fn chart(
        &mut self,
        area: SlideArea,
        description: &str,
        draw: impl FnOnce(&mut Self),
    ) {
        let id = self.next_id();
        let before = std::mem::take(&mut self.xml);
        draw(self);
        let position = position(self.place(area));
        // With the same frame inside and outside, the shapes keep their places.
        let inner = position.replace("a:off", "a:chOff").replace("a:ext", "a:chExt");
        let group = fill(
            include_str!("../../../../assets/slides/chart.xml"),
            &[
                ("id", &id),
                ("description", &escape_xml(description)),
                ("position", &(position + &inner)),
                ("shapes", &self.xml),
            ],
        );
        self.xml = before + &group;
    }

    pub(super) fn rect(&mut self, area: SlideArea, ink: Ink) {
        self.filled_shape("rect", self.place(area), ink);
    }

    pub(super) fn rounded_rect(&mut self, area: SlideArea, ink: Ink) {
        self.filled_shape("roundRect", self.place(area), ink);
    }

    /// Adds a thin horizontal line.
    pub(super) fn rule(&mut self, x: f32, y: f32, width: f32) {
        self.rect(area(x, y - 0.4, width, 0.8), Ink::Grey(16));
    }

    pub(super) fn disc(&mut self, x: f32, y: f32, radius: f32, ink: Ink) {
        self.filled_shape("ellipse", self.place_around((x, y), (2.0 * radius, 2.0 * radius)), ink);
    }

    /// Adds the logo on a white ground.
    pub(super) fn logo(&mut self, centre: (f32, f32), size: (f32, f32)) {
        self.filled_shape(
            "rect",
            self.place_around(centre, (size.0 + 16.0, size.1 + 16.0)),
            Ink::WHITE,
        );
        self.preview.push(PreviewShape::new("logo", self.place_around(centre, size)));
        let id = self.next_id();
        let position = position(self.place_around(centre, size));
        self.xml += &fill(
            include_str!("../../../../assets/slides/logo.xml"),
            &[("id", &id), ("position", &position), ("description", tr!("report-logo"))],
        );
    }

    fn filled_shape(&mut self, geometry: &str, frame: SlideFrame, ink: Ink) {
        self.preview.push(PreviewShape { fill: Some(ink), ..PreviewShape::new(geometry, frame) });
        let fill = format!("<a:solidFill>{}</a:solidFill>", ink.to_xml());
        self.shape(
            geometry,
            frame,
            &[("name", "shape"), ("fill", &fill), ("anchor", "t"), ("paragraphs", "<a:p/>")],
        );
    }

    fn shape(&mut self, geometry: &str, frame: SlideFrame, values: &[(&str, &str)]) {
        let id = self.next_id();
        let position = position(frame);
        let common = [("geometry", geometry), ("id", &id), ("position", &position)];
        self.xml +=
            &fill(include_str!("../../../../assets/slides/shape.xml"), &[&common, values].concat());
    }

    /// Adds a text in a placeholder, if the layout has it. The layout decides its position and
    /// look.
    fn placeholder(&mut self, placeholder: Option<&Placeholder>, text: &str) {
        let Some(placeholder) = placeholder else { return };
        let attribute = |name: &str, value: &str| match value {
            "" => String::new(),
            value => format!(" {name}=\"{}\"", escape_xml(value)),
        };
        let kind = attribute("type", &placeholder.kind) + &attribute("idx", &placeholder.index);
        let name = if placeholder.kind.is_empty() { "content" } else { &placeholder.kind };
        let id = self.next_id();
        let name = escape_xml(name);
        self.xml += &fill(
            include_str!("../../../../assets/slides/placeholder.xml"),
            &[("id", &id), ("name", &name), ("kind", &kind), ("paragraphs", text)],
        );
    }

    fn preview_placeholder(&mut self, placeholder: Option<&Placeholder>, text: SlideText<'_>) {
        if let Some(Placeholder { kind, frame: Some(frame), .. }) = placeholder {
            let paragraphs = vec![text.to_preview(text.text)];
            self.preview.push(PreviewShape { paragraphs, ..PreviewShape::new(kind, *frame) });
        }
    }

    fn place(&self, area: SlideArea) -> SlideFrame {
        let scaled = |length: f32, scale: i64| round(length * 100.0) * scale / 100;
        SlideFrame {
            x: self.frame.x + scaled(area.x, self.scale.0),
            y: self.frame.y + scaled(area.y, self.scale.1),
            width: scaled(area.width, self.scale.0).max(0),
            height: scaled(area.height, self.scale.1).max(0),
        }
    }

    /// Places a shape that keeps its proportions on any template.
    fn place_around(&self, centre: (f32, f32), size: (f32, f32)) -> SlideFrame {
        let SlideFrame { x, y, .. } = self.place(area(centre.0, centre.1, 0.0, 0.0));
        let width = self.even_length(size.0);
        let height = self.even_length(size.1);
        SlideFrame { x: x - width / 2, y: y - height / 2, width, height }
    }

    /// Converts a length to English Metric Units by the smaller of the two scales.
    fn even_length(&self, points: f32) -> i64 {
        round(points * 100.0) * self.scale.0.min(self.scale.1) / 100
    }

    /// Returns a size of type in hundredths of a point, in steps of half a point.
    fn type_size(&self, points: f32) -> i64 {
        (self.even_length(points) * 2 / POINT * 50).max(100)
    }

    fn next_id(&mut self) -> String {
        self.last_id += 1;
        self.last_id.to_string()
    }

    fn layout_style(&self) -> TextStyle {
        TextStyle { language: self.language, ..TextStyle::default() }
    }
}
