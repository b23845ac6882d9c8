//! Colours, spacing, fonts and icons of the window.
//!
//! **Invariant:** no other file of the window names a colour, a gap or a font size. Text has a
//! contrast of at least 4.5 : 1 to the surface behind it.

pub mod banner;
mod colors;
pub mod icon;
mod style;

use std::sync::{Arc, LazyLock};

use egui::{Color32, FontData, FontDefinitions, FontFamily, FontId, TextStyle, Ui};
use muster_core::charts::ChartInk;
pub use muster_core::charts::colors::SOFT;

pub use self::colors::{ColorPair, ThemeColors};

/// Spacing: half a step, between an icon and its label.
pub const XS: f32 = 4.0;
/// Spacing: one step, between elements of a row.
pub const S: f32 = 8.0;
/// Spacing: between elements of a group.
pub const M: f32 = 12.0;
/// Spacing: inside cards, between groups.
pub const L: f32 = 16.0;
/// Spacing: between sections, around a page.
pub const XL: f32 = 24.0;
/// Height of a row of a list or a button.
pub const ROW: f32 = 28.0;
/// Height of a field and of a primary button.
pub const FIELD: f32 = 32.0;
/// Height of the bar above pages that have no sidebar.
pub const TOP_BAR: f32 = 44.0;
/// Width of a page of text and forms.
pub const PAGE: f32 = 760.0;
/// Width of a page with tables and charts.
pub const WIDE: f32 = 1120.0;
/// Width of the sidebar.
pub const SIDEBAR: f32 = 208.0;
/// Width of the sidebar in a narrow window: icons only.
pub const SIDEBAR_NARROW: f32 = 68.0;
/// Width below which the window uses its narrow layout.
pub const NARROW: f32 = 860.0;
/// Corner radius of buttons, fields and rows.
pub const CORNER: u8 = 6;
/// Corner radius of cards and dialogs.
pub const CORNER_CARD: u8 = 10;

/// Light or dark appearance.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Appearance {
    /// The system's preference; light if it has none.
    #[default]
    System,
    Light,
    Dark,
}

/// Contrast between text and surface.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Contrast {
    /// Muted colours.
    #[default]
    Normal,
    /// Black on white, white on black, borders everywhere.
    High,
}

/// Amount of animation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Motion {
    /// Lists scroll smoothly when they bring an item into view.
    #[default]
    Full,
    /// No animation.
    Reduced,
}

/// Appearance, contrast and motion of the window.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ThemeSettings {
    /// Light or dark.
    pub appearance: Appearance,
    /// Normal or high contrast.
    pub contrast: Contrast,
    /// Amount of animation.
    pub motion: Motion,
}

/// Returns the colours of the theme that `ui` is drawn in.
pub fn colors(ui: &Ui) -> &'static ThemeColors {
    let contrast = ui.data(|it| it.get_temp::<Contrast>(*CONTRAST_ID)).unwrap_or_default();
    ThemeColors::new(ui.theme(), contrast)
}

/// Key of the chosen [`Contrast`] in egui's memory. Every widget reads it, so it is computed once.
static CONTRAST_ID: LazyLock<egui::Id> = LazyLock::new(|| egui::Id::unique("muster contrast"));

/// Installs fonts and styles. Called once, when the window is created.
pub fn install(ctx: &egui::Context) {
    ctx.set_fonts(fonts());
    ctx.options_mut(|it| {
        it.fallback_theme = egui::Theme::Light;
        it.zoom_with_keyboard = false;
    });
    apply(ctx, ThemeSettings::default());
}

/// Applies appearance, contrast and motion.
pub fn apply(ctx: &egui::Context, settings: ThemeSettings) {
    ctx.data_mut(|it| it.insert_temp(*CONTRAST_ID, settings.contrast));
    ctx.set_theme(match settings.appearance {
        Appearance::System => egui::ThemePreference::System,
        Appearance::Light => egui::ThemePreference::Light,
        Appearance::Dark => egui::ThemePreference::Dark,
    });
    for theme in [egui::Theme::Light, egui::Theme::Dark] {
        ctx.set_style_of(theme, style::egui_style(theme, settings));
    }
}

/// Returns the colour of the tier or level at `step` (0 is lowest) of `steps`, and the text colour
/// to use on it.
pub fn ramp(colors: &ThemeColors, step: usize, steps: usize) -> ColorPair {
    ColorPair::on(colors.for_charts().level(step, steps))
}

/// Returns the colour of the person with index `n`, and the text colour to use on it.
pub fn person(colors: &ThemeColors, n: usize) -> ColorPair {
    ColorPair::on(colors.for_charts().person(n))
}

/// Returns the colour of a part of a chart.
pub fn chart_color(colors: &ThemeColors, ink: ChartInk) -> Color32 {
    let color = colors::to_egui(ink.color(&colors.for_charts()));
    ink.opacity().map_or(color, |it| faded(color, it))
}

/// Returns `color` with `fraction` of its opacity.
pub fn faded(color: Color32, fraction: f32) -> Color32 {
    color.gamma_multiply(fraction)
}

/// Text style of a page's title.
pub fn title() -> TextStyle {
    TextStyle::Name("title".into())
}

/// Text style of a section's title and of emphasised words.
pub fn strong() -> TextStyle {
    TextStyle::Name("strong".into())
}

/// Text style of one big figure or question.
pub fn display() -> TextStyle {
    TextStyle::Name("display".into())
}

/// Text style of labels above groups.
pub fn caption() -> TextStyle {
    TextStyle::Name("caption".into())
}

/// Font of icons at `size` points.
pub fn icon_font(size: f32) -> FontId {
    FontId::new(size, FontFamily::Name("icon".into()))
}

/// Font of semi-bold words at `size` points.
pub fn strong_font(size: f32) -> FontId {
    FontId::new(size, FontFamily::Name("strong".into()))
}

/// Returns the shipped fonts, with those of egui for characters that they lack.
pub fn fonts() -> FontDefinitions {
    let mut fonts = FontDefinitions::default();
    let shipped: [(&str, &'static [u8]); 3] = [
        ("inter", include_bytes!("../../../assets/fonts/Inter-Regular.ttf")),
        ("inter strong", include_bytes!("../../../assets/fonts/Inter-SemiBold.ttf")),
        ("lucide", include_bytes!("../../../assets/fonts/lucide.ttf")),
    ];
    for (name, bytes) in shipped {
        fonts.font_data.insert(name.to_owned(), Arc::new(FontData::from_static(bytes)));
    }
    let fallback = fonts.families.get(&FontFamily::Proportional).cloned().unwrap_or_default();
    let mut add_family = |name: FontFamily, first: &str| {
        let with_fallback = std::iter::once(first.to_owned()).chain(fallback.iter().cloned());
        fonts.families.insert(name, with_fallback.collect());
    };
    add_family(FontFamily::Proportional, "inter");
    add_family(FontFamily::Name("strong".into()), "inter strong");
    fonts.families.insert(FontFamily::Name("icon".into()), vec!["lucide".to_owned()]);
    fonts
}
