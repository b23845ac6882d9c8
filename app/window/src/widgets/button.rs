//! Buttons. A disabled button says why in its tooltip.

use egui::{
    Color32, Response, Role, Sense, Stroke, StrokeKind, TextStyle, Ui, Vec2, WidgetInfo,
    response::Flags,
};

use crate::theme::{self, ThemeColors, icon::Icon};

use super::{ToggleState, form, paint};

/// Height of a large button.
const LARGE: f32 = 48.0;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ButtonKind {
    Primary,
    Secondary,
    Ghost,
    Link,
    Danger,
}

/// A button. A page has at most one primary button: the next step.
#[derive(Debug)]
#[must_use = "call `ui` to show it"]
pub struct Button<'a> {
    kind: ButtonKind,
    icon: Option<Icon>,
    text: &'a str,
    name: &'a str,
    hint: &'a str,
    key: &'a str,
    why_not: Option<&'a str>,
    selected: bool,
    wide: bool,
    height: f32,
    ignores_enter: bool,
}

impl<'a> Button<'a> {
    /// The main action of a page or dialog. Pressing Enter in a field above the button activates
    /// it.
    pub fn primary(text: &'a str) -> Self {
        Self { height: theme::FIELD, ..Self::new(ButtonKind::Primary, text) }
    }

    /// A secondary action.
    pub fn secondary(text: &'a str) -> Self {
        Self::new(ButtonKind::Secondary, text)
    }

    /// A minor action that looks like a link.
    pub fn ghost(text: &'a str) -> Self {
        Self::new(ButtonKind::Ghost, text)
    }

    /// A link without padding, which lines up with the text around it.
    pub fn link(text: &'a str) -> Self {
        Self { height: 22.0, ..Self::new(ButtonKind::Link, text) }
    }

    /// An irreversible action.
    pub fn danger(text: &'a str) -> Self {
        Self::new(ButtonKind::Danger, text)
    }

    /// Only an icon; `name` is its tooltip and what a screen reader says.
    pub fn icon_only(icon: Icon, name: &'a str) -> Self {
        Self { icon: Some(icon), name, hint: name, ..Self::new(ButtonKind::Ghost, "") }
    }

    fn new(kind: ButtonKind, text: &'a str) -> Self {
        Self {
            kind,
            icon: None,
            text,
            name: text,
            hint: "",
            key: "",
            why_not: None,
            selected: false,
            wide: false,
            height: theme::ROW,
            ignores_enter: false,
        }
    }

    /// Puts an icon before the text.
    pub fn icon(self, icon: Icon) -> Self {
        Self { icon: Some(icon), ..self }
    }

    /// Sets the tooltip.
    pub fn hint(self, hint: &'a str) -> Self {
        Self { hint, ..self }
    }

    /// Adds the name of the button's keyboard shortcut to the tooltip.
    pub fn key(self, key: &'a str) -> Self {
        Self { key, ..self }
    }

    /// Sets a name for screen readers and tests that differs from the text.
    pub fn name(self, name: &'a str) -> Self {
        Self { name, ..self }
    }

    /// Disables the button if there is a reason, and shows the reason in the tooltip.
    pub fn why_not(self, reason: Option<&'a str>) -> Self {
        Self { why_not: reason, ..self }
    }

    /// Shows the button as switched on.
    pub fn selected(self, selected: impl Into<ToggleState>) -> Self {
        Self { selected: selected.into().is_on(), ..self }
    }

    /// Makes the button stand out on a page that has little else.
    pub fn large(self) -> Self {
        Self { height: LARGE, ..self }
    }

    /// Fills the available width.
    pub fn wide(self) -> Self {
        Self { wide: true, ..self }
    }

    /// Keeps Enter in a field from pressing the button.
    pub fn ignores_enter(self) -> Self {
        Self { ignores_enter: true, ..self }
    }

    /// Returns the width of the button if the text isn't cut.
    pub(crate) fn width(&self, ui: &Ui) -> f32 {
        self.size(self.text_width(ui)).x
    }

    /// Draws the button.
    pub fn ui(mut self, ui: &mut Ui) -> Response {
        if self.kind != ButtonKind::Link {
            self.height = self.height.max(ui.spacing().interact_size.y);
        }
        self.begin_row(ui);
        let is_primary = self.kind == ButtonKind::Primary && !self.ignores_enter;
        if let Some(reason) = self.why_not {
            if is_primary {
                form::refuse_enter(ui);
            }
            let reason = reason.to_owned();
            let response = ui.add_enabled_ui(false, |ui| self.paint(ui)).inner;
            ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(reason.as_str()));
            return response.on_disabled_hover_text(reason);
        }
        let tooltip = match (self.hint, self.key) {
            ("", "") => String::new(),
            (hint, "") => hint.to_owned(),
            ("", key) => key.to_owned(),
            (hint, key) => format!("{hint}   {key}"),
        };
        let mut response = self.paint(ui);
        if is_primary && ui.is_enabled() && form::is_pressed_by_enter(ui) {
            response.flags.insert(Flags::FAKE_PRIMARY_CLICKED);
        }
        if tooltip.is_empty() { response } else { response.on_hover_text(tooltip) }
    }

    /// In a wrapping layout, begins a new row if the button doesn't fit into the current one. egui
    /// doesn't do that for disabled buttons.
    fn begin_row(&self, ui: &mut Ui) {
        let layout = *ui.layout();
        let wraps = layout.is_horizontal() && layout.main_wrap() && !layout.prefer_right_to_left();
        if !wraps || ui.cursor().left() <= ui.max_rect().left() {
            return;
        }
        if self.width(ui) > ui.available_size_before_wrap().x {
            ui.end_row();
        }
    }

    fn style(&self) -> TextStyle {
        match self.kind {
            _ if self.height >= LARGE => TextStyle::Heading,
            ButtonKind::Primary => theme::strong(),
            ButtonKind::Secondary | ButtonKind::Ghost | ButtonKind::Link | ButtonKind::Danger => {
                TextStyle::Button
            }
        }
    }

    fn text_width(&self, ui: &Ui) -> f32 {
        paint::line(ui, self.text, self.style(), f32::INFINITY).size().x
    }

    /// Returns the width of the icon and a text of `text_width`.
    fn content_width(&self, text_width: f32) -> f32 {
        let both = self.icon.is_some() && !self.text.is_empty();
        let icon_width = if self.icon.is_some() { 16.0 } else { 0.0 };
        icon_width + if both { theme::S } else { 0.0 } + text_width
    }

    fn size(&self, text_width: f32) -> Vec2 {
        Vec2::new(self.padded(self.content_width(text_width)).max(self.height), self.height)
    }

    /// Adds the padding at both sides to `content_width`.
    fn padded(&self, content_width: f32) -> f32 {
        let pad = if self.kind == ButtonKind::Link {
            0.0
        } else if self.text.is_empty() {
            6.0
        } else if self.height < LARGE {
            theme::M
        } else {
            theme::XL
        };
        pad.mul_add(2.0, content_width)
    }

    fn paint(&self, ui: &mut Ui) -> Response {
        let colors = theme::colors(ui);
        // One more point keeps rounding from cutting the text if the button just fits.
        let available = ui.available_width() - self.padded(self.content_width(0.0)) + 1.0;
        let galley = paint::line(ui, self.text, self.style(), available.max(80.0));
        let content_width = self.content_width(galley.size().x);
        let mut size = self.size(galley.size().x);
        if self.wide {
            size.x = ui.available_width().max(size.x);
        }
        let (rect, response) = ui.allocate_exact_size(size, Sense::click());
        if ui.is_rect_visible(rect) {
            let (fill, edge, ink) = self.fill_edge_and_ink(ui, &response, colors);
            let painter = ui.painter();
            painter.rect(rect, paint::corner(), fill, Stroke::new(1.0, edge), StrokeKind::Inside);
            let mut at = rect.center() - Vec2::new(content_width / 2.0, 0.0);
            if let Some(icon) = self.icon {
                paint::icon(painter, at + Vec2::new(8.0, 0.0), icon, 16.0, ink);
                at.x += 16.0 + theme::S;
            }
            paint::start_at(painter, at, galley, ink);
            paint::focus(ui, &response, colors);
        }
        let enabled = ui.is_enabled();
        let selected = self.selected;
        response.widget_info(|| {
            let mut info = WidgetInfo::labeled(Role::Button, enabled, self.name);
            info.selected = selected.then_some(true);
            info
        });
        response.on_hover_cursor(egui::CursorIcon::PointingHand)
    }

    fn fill_edge_and_ink(
        &self,
        ui: &Ui,
        response: &Response,
        colors: &ThemeColors,
    ) -> (Color32, Color32, Color32) {
        let none = Color32::TRANSPARENT;
        let is_hovered = response.hovered() || response.is_pointer_button_down_on();
        let plain = if is_hovered { colors.hover } else { none };
        let enabled = match self.kind {
            ButtonKind::Primary if is_hovered => (colors.accent_hover, none, colors.on_accent),
            ButtonKind::Primary => (colors.accent, none, colors.on_accent),
            ButtonKind::Secondary if self.selected => {
                (colors.selected.fill, colors.accent, colors.selected.ink)
            }
            ButtonKind::Secondary if is_hovered => (colors.hover, colors.edge, colors.ink),
            ButtonKind::Secondary => (colors.card, colors.edge, colors.ink),
            ButtonKind::Ghost if self.selected => (colors.selected.fill, none, colors.selected.ink),
            ButtonKind::Ghost if self.text.is_empty() && !is_hovered => (none, none, colors.muted),
            ButtonKind::Ghost if self.text.is_empty() => (plain, none, colors.ink),
            ButtonKind::Ghost => (plain, none, colors.accent),
            ButtonKind::Link if is_hovered => (none, none, colors.ink),
            ButtonKind::Link => (none, none, colors.accent),
            ButtonKind::Danger if is_hovered => (colors.bad.fill, colors.bad.ink, colors.bad.ink),
            ButtonKind::Danger => (colors.card, colors.edge, colors.bad.ink),
        };
        if ui.is_enabled() { enabled } else { (colors.well, none, colors.muted) }
    }
}
