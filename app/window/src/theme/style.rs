//! Converts the theme's colours and spacing into an egui style.

use egui::{
    CornerRadius, FontFamily, FontId, Margin, Shadow, Stroke, Style, TextStyle, Theme, Vec2,
    Visuals,
    style::{ScrollAnimation, ScrollStyle, Selection, WidgetVisuals, Widgets},
};

use super::{CORNER, CORNER_CARD, Motion, ROW, S, ThemeColors, ThemeSettings, XS};

/// Returns egui's style for `theme` with `settings`.
pub(super) fn egui_style(theme: Theme, settings: ThemeSettings) -> Style {
    let colors = ThemeColors::new(theme, settings.contrast);
    let mut style = theme.default_style();
    style.text_styles = [
        (super::display(), FontId::new(30.0, FontFamily::Name("strong".into()))),
        (super::title(), FontId::new(22.0, FontFamily::Name("strong".into()))),
        (TextStyle::Heading, FontId::new(16.0, FontFamily::Name("strong".into()))),
        (super::strong(), FontId::new(14.0, FontFamily::Name("strong".into()))),
        (TextStyle::Body, FontId::new(14.0, FontFamily::Proportional)),
        (TextStyle::Button, FontId::new(14.0, FontFamily::Proportional)),
        (TextStyle::Small, FontId::new(12.5, FontFamily::Proportional)),
        (super::caption(), FontId::new(12.0, FontFamily::Name("strong".into()))),
        (TextStyle::Monospace, FontId::new(13.0, FontFamily::Monospace)),
    ]
    .into();
    set_spacing(&mut style);
    style.visuals = visuals(colors, theme);
    style.animation_time = 0.0;
    style.scroll_animation = match settings.motion {
        Motion::Full => ScrollAnimation::default(),
        Motion::Reduced => ScrollAnimation::none(),
    };
    style
}

fn set_spacing(style: &mut Style) {
    let it = &mut style.spacing;
    it.item_spacing = Vec2::new(S, S);
    it.button_padding = Vec2::new(super::M, XS);
    it.interact_size = Vec2::new(ROW, ROW);
    it.window_margin = Margin::same(16);
    it.menu_margin = Margin::same(6);
    it.icon_width = 16.0;
    it.icon_spacing = S;
    it.tooltip_width = 360.0;
    it.combo_height = 320.0;
    it.scroll = ScrollStyle { bar_width: 8.0, ..ScrollStyle::solid() };
    // Text can be selected and copied, except in rows and cards that act as buttons.
    style.interaction.selectable_labels = true;
    style.interaction.tooltip_delay = 0.4;
    style.url_in_tooltip = true;
}

fn visuals(colors: &ThemeColors, theme: Theme) -> Visuals {
    let mut it = theme.default_visuals();
    let shadow = Shadow { offset: [0, 6], blur: 24, spread: 0, color: colors.shadow };
    it.widgets = widgets(colors);
    it.selection =
        Selection { bg_fill: colors.selected.fill, stroke: Stroke::new(1.5, colors.accent) };
    it.weak_text_color = Some(colors.muted);
    it.hyperlink_color = colors.accent;
    it.faint_bg_color = colors.side;
    // Tracks of scroll bars have the colour of the surface below them; fields have their own.
    it.extreme_bg_color = egui::Color32::TRANSPARENT;
    it.text_edit_bg_color = Some(colors.card);
    it.warn_fg_color = colors.warn.ink;
    it.error_fg_color = colors.bad.ink;
    it.window_fill = colors.card;
    it.window_stroke = Stroke::new(1.0, colors.line);
    it.window_corner_radius = CornerRadius::same(CORNER_CARD);
    it.menu_corner_radius = CornerRadius::same(CORNER);
    it.window_shadow = shadow;
    it.popup_shadow = shadow;
    it.panel_fill = colors.page;
    it.text_cursor.stroke = Stroke::new(1.5, colors.accent);
    it.text_cursor.blink = false;
    it.interact_cursor = Some(egui::CursorIcon::PointingHand);
    it.disabled_alpha = 0.55;
    it
}

fn widgets(colors: &ThemeColors) -> Widgets {
    // `bg_fill` only colours the handles of scroll bars. All other widgets use `weak_bg_fill` or
    // paint themselves.
    let in_state = |fill, edge, ink, handle| WidgetVisuals {
        bg_fill: handle,
        weak_bg_fill: fill,
        bg_stroke: Stroke::new(1.0, edge),
        fg_stroke: Stroke::new(1.0, ink),
        corner_radius: CornerRadius::same(CORNER),
        expansion: 0.0,
    };
    Widgets {
        noninteractive: in_state(colors.page, colors.line, colors.ink, colors.page),
        // Fields and checkboxes: their border has to be visible.
        inactive: in_state(colors.card, colors.handle, colors.ink, colors.handle),
        hovered: in_state(colors.hover, colors.edge, colors.ink, colors.muted),
        active: in_state(colors.well, colors.accent, colors.ink, colors.ink),
        open: in_state(colors.hover, colors.edge, colors.ink, colors.hover),
    }
}
