//! Settings: the look of the window, and the names and files for reports.

mod about;
mod profile;
mod proxy;
pub(crate) mod support;

use std::path::PathBuf;

use egui::Ui;
use muster_core::text::i18n::{LanguageSetting, Locale, tr};
use muster_report::profile::ProfileFile;
use muster_system::background::BackgroundState;

use super::PageState;
use crate::{
    command::{Effect, WindowCommand},
    page::{PageContext, background},
    state::settings::{MailWay, SettingChange, WindowSettings},
    task::Task,
    theme::{self, Appearance, Contrast, Motion},
    widgets::{Button, card, field, layout, picker, table, text},
};

/// Width of the page.
const WIDTH: f32 = 560.0;
/// Width of the column of labels.
const LABEL_WIDTH: f32 = 170.0;

/// Input on Settings.
#[derive(Debug, Default)]
pub struct SettingsState {
    profile: profile::ProfileState,
    /// The user's name, as typed; `None` until its field is drawn.
    name: Option<String>,
    /// Address of a proxy, while the dialog that asks for it is open.
    proxy: Option<String>,
    /// Lines of the third-party licences, while their dialog is open.
    licences: Option<Vec<String>>,
    /// The report for support, while it is being saved.
    support_report: Task<(PathBuf, ()), String>,
}

/// Draws Settings.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    layout::indented_column(ui, WIDTH, layout::centring_indent(ui, WIDTH), |ui| {
        text::title(ui, tr!("settings-title"));
        ui.add_space(theme::S);
        card(ui, |ui| {
            let change = draw_choices(ui, &cx.state.settings);
            cx.effects.extend(change.map(Effect::ChangeSetting));
            draw_row(ui, tr!("settings-text-size"), |ui, _| draw_text_size(ui, cx));
        });
        ui.add_space(theme::S);
        if cx.state.background != BackgroundState::Unavailable {
            card(ui, |ui| background::draw_setting(ui, cx));
            ui.add_space(theme::S);
        }
        text::heading(ui, tr!("settings-profile"));
        card(ui, |ui| draw_profile(ui, cx));
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().item_spacing.x = theme::XL;
            if Button::link(tr!("settings-licences")).ui(ui).clicked() {
                about::open_dialog(cx);
            }
            support::draw_link(ui, cx);
            proxy::draw_links(ui, cx);
        });
    });
    about::draw_dialog(ui, cx);
    proxy::draw_dialog(ui, cx);
}

/// Draws `label` beside its control, or above it in a narrow window. The control gets the label as
/// its name.
fn draw_row(ui: &mut Ui, label: &str, control: impl FnOnce(&mut Ui, &str)) {
    if ui.available_width() < 3.0 * LABEL_WIDTH {
        text::body(ui, label);
        return control(ui, label);
    }
    ui.horizontal(|ui| {
        table::line_cell(ui, LABEL_WIDTH, |ui| drop(text::body_line(ui, label)));
        control(ui, label);
    });
}

/// Draws the settings that have a few fixed values. Returns the user's change.
fn draw_choices(ui: &mut Ui, settings: &WindowSettings) -> Option<SettingChange> {
    // Languages have their own names, so that users find theirs even if they can't read this page.
    let mut languages = vec![(LanguageSetting::System, tr!("settings-language-system"))];
    languages.extend(Locale::ALL.map(|it| (LanguageSetting::Chosen(it), it.conventions().name)));
    let appearances = [
        (Appearance::System, tr!("settings-as-system")),
        (Appearance::Light, tr!("settings-light")),
        (Appearance::Dark, tr!("settings-dark")),
    ];
    let contrasts = [
        (Contrast::Normal, tr!("settings-contrast-normal")),
        (Contrast::High, tr!("settings-contrast-high")),
    ];
    let motions = [
        (Motion::Full, tr!("settings-motion-full")),
        (Motion::Reduced, tr!("settings-motion-reduced")),
    ];
    let changes = [
        choose(ui, tr!("settings-language"), settings.language, &languages)
            .map(SettingChange::Language),
        choose(ui, tr!("settings-appearance"), settings.appearance, &appearances)
            .map(SettingChange::Appearance),
        choose(ui, tr!("settings-contrast"), settings.contrast, &contrasts)
            .map(SettingChange::Contrast),
        choose(ui, tr!("settings-motion"), settings.motion, &motions).map(SettingChange::Motion),
        choose_mail_way(ui, settings.mail_way).map(SettingChange::MailWay),
    ];
    changes.into_iter().flatten().next()
}

/// Draws the label above its choices, which are too long to stand beside it.
fn choose_mail_way(ui: &mut Ui, current: MailWay) -> Option<MailWay> {
    let mut chosen = current;
    text::body(ui, tr!("ask-way"));
    picker::one_of(ui, tr!("ask-way"), &mut chosen, MailWay::ALL.map(|it| (it, it.label())));
    layout::rule(ui);
    (chosen != current).then_some(chosen)
}

/// Draws the values of a setting with their labels. Returns the one that the user chose instead of
/// `current`.
fn choose<T: Copy + PartialEq>(
    ui: &mut Ui,
    label: &str,
    current: T,
    options: &[(T, &str)],
) -> Option<T> {
    let mut chosen = current;
    draw_row(ui, label, |ui, name| {
        picker::one_of(ui, name, &mut chosen, options.iter().copied());
    });
    layout::rule(ui);
    (chosen != current).then_some(chosen)
}

fn draw_text_size(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    ui.horizontal(|ui| {
        for command in [WindowCommand::Smaller, WindowCommand::Larger] {
            let label = command.label();
            let keys = label.shortcut();
            let why_not = command.why_not(cx.state, cx.node_state);
            let button = Button::icon_only(label.icon, label.title).key(&keys).why_not(why_not);
            if button.ui(ui).clicked() {
                cx.push_effect(Effect::Run(command));
            }
            if command == WindowCommand::Smaller {
                text::body(ui, &format!("{} %", cx.state.settings.text_percent));
            }
        }
    });
}

fn draw_profile(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    draw_row(ui, tr!("settings-me"), |ui, name| {
        let typed = cx.page_state.settings.name.get_or_insert_with(|| cx.state.settings.me.clone());
        if field::bare(ui, name, tr!("settings-me-hint"), ui.available_width(), typed).lost_focus()
        {
            save_and_leave(cx);
        }
    });
    layout::rule(ui);
    draw_row(ui, tr!("brief-prepared-by"), |ui, name| profile::draw_author(ui, cx, name));
    for (file, label) in
        [(ProfileFile::Logo, tr!("report-logo")), (ProfileFile::Template, tr!("report-template"))]
    {
        layout::rule(ui);
        draw_row(ui, label, |ui, name| profile::draw_file(ui, cx, file, name));
    }
}

/// Saves typed names. Called when the field loses the focus, another page is shown, or the window
/// closes.
pub fn save_and_leave(cx: &mut PageContext<'_, PageState>) {
    profile::save_author(cx);
    let settings = &cx.state.settings;
    if let Some(typed) = cx.page_state.settings.name.take()
        && typed.trim() != settings.me
    {
        cx.remember_names(typed.trim(), &settings.device);
    }
}
