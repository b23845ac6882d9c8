//! The sidebar: navigation between pages.

use crate::command::screen::SIDEBAR;
use egui::{
    Align, Align2, Frame, Layout, Panel, Pos2, Rect, ScrollArea, Ui, Vec2,
    containers::scroll_area::ScrollBarVisibility,
};
use muster_view::text::{i18n::tr, screen::Screen};

use crate::{
    command::{Effect, ScreenGroup, WindowCommand},
    pages::PageContext,
    theme::{self, icon},
    widgets::{Button, sidebar_item, text},
};

/// Width of the sidebar: with or without labels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SidebarWidth {
    /// Icons with labels.
    Wide,
    /// Icons only.
    Narrow,
}

/// Draws the sidebar.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>, sidebar_width: SidebarWidth) {
    ui.spacing_mut().item_spacing.y = 2.0;
    let plain =
        |panel: Panel| panel.frame(Frame::new()).show_separator_line(false).resizable(false);
    plain(Panel::top("sidebar head")).show(ui, |ui| draw_head(ui, cx, sidebar_width));
    plain(Panel::bottom("sidebar foot")).show(ui, |ui| {
        ui.spacing_mut().item_spacing.y = 2.0;
        for (_, screen) in SIDEBAR.iter().filter(|it| it.0 == ScreenGroup::Bottom) {
            draw_item(ui, cx, *screen, sidebar_width);
        }
        ui.add_space(theme::XS);
        draw_tools(ui, cx, sidebar_width);
        // Leaves room for the focus ring.
        ui.add_space(3.0);
    });
    let scroll_area = ScrollArea::vertical()
        .auto_shrink([false, false])
        .scroll_bar_visibility(ScrollBarVisibility::AlwaysHidden)
        .show(ui, |ui| {
            ui.spacing_mut().item_spacing.y = 2.0;
            let mut last = ScreenGroup::Top;
            for (group, screen) in SIDEBAR.iter().filter(|it| it.0 != ScreenGroup::Bottom) {
                if *group != last {
                    draw_group_title(ui, *group, last, sidebar_width);
                }
                last = *group;
                draw_item(ui, cx, *screen, sidebar_width);
            }
        });
    let visible = scroll_area.inner_rect;
    let hidden_above = scroll_area.state.clamped_offset().y;
    let hidden_below = scroll_area.content_size.y - visible.height() - hidden_above;
    let to_middle = Vec2::new(0.0, SCROLL_ARROW_HEIGHT / 2.0);
    if hidden_above > 1.0 {
        draw_scroll_arrow(ui, visible.center_top() + to_middle, icon::CHEVRON_UP);
    }
    if hidden_below > 1.0 {
        draw_scroll_arrow(ui, visible.center_bottom() - to_middle, icon::CHEVRON_DOWN);
    }
}

/// Height of the arrow at an edge where the sidebar can be scrolled.
const SCROLL_ARROW_HEIGHT: f32 = 14.0;

/// Draws an arrow around `center` that shows that the sidebar can be scrolled.
fn draw_scroll_arrow(ui: &Ui, center: Pos2, arrow: icon::Icon) {
    let colors = theme::colors(ui);
    let size = Vec2::new(ui.max_rect().width(), SCROLL_ARROW_HEIGHT);
    ui.painter().rect_filled(Rect::from_center_size(center, size), 0.0, colors.side);
    let font = theme::icon_font(12.0);
    ui.painter().text(center, Align2::CENTER_CENTER, arrow.text(), font, colors.muted);
}

/// Begins a group after `previous`. Only a group with several pages has a title.
fn draw_group_title(
    ui: &mut Ui,
    group: ScreenGroup,
    previous: ScreenGroup,
    sidebar_width: SidebarWidth,
) {
    let has_several_pages =
        |group: ScreenGroup| SIDEBAR.iter().filter(|it| it.0 == group).count() > 1;
    if has_several_pages(group) && sidebar_width == SidebarWidth::Wide {
        ui.add_space(theme::M);
        ui.horizontal(|ui| {
            ui.add_space(theme::S);
            text::caption(ui, group.title());
        });
    } else if has_several_pages(previous) || has_several_pages(group) {
        ui.add_space(theme::M);
    }
}

fn draw_head(ui: &mut Ui, cx: &PageContext<'_>, sidebar_width: SidebarWidth) {
    let colors = theme::colors(ui);
    ui.horizontal(|ui| {
        ui.add_space(if sidebar_width == SidebarWidth::Narrow { 8.0 } else { theme::S });
        text::icon_in(ui, icon::SHIELD_CHECK, 18.0, colors.accent);
        if sidebar_width == SidebarWidth::Wide {
            let name = cx
                .state
                .workspace(cx.node_state)
                .map_or(tr!("shell-muster"), |it| it.name.as_str());
            ui.add(
                egui::Label::new(
                    egui::RichText::new(name).text_style(theme::strong()).color(colors.ink),
                )
                .truncate()
                .selectable(false),
            );
        }
    });
    ui.add_space(theme::M);
}

fn draw_item(ui: &mut Ui, cx: &mut PageContext<'_>, screen: Screen, sidebar_width: SidebarWidth) {
    let command = WindowCommand::Go(screen);
    let label = command.label();
    let is_selected = cx.state.screen == screen;
    let why_not = command.why_not(cx.state, cx.node_state);
    if screen.is_hidden_while_disabled() && !is_selected && why_not.is_some() {
        return;
    }
    let keys = label.shortcut();
    let item = sidebar_item::SidebarItem {
        icon: label.icon,
        label: screen.title(),
        keys: &keys,
        is_selected,
        why_not,
        narrow: sidebar_width == SidebarWidth::Narrow,
    };
    let response = sidebar_item::show(ui, &item);
    if response.clicked() {
        cx.effects.push(Effect::Run(command));
    }
    // The sidebar may be taller than the window. It scrolls to the selected item when the page or the height of the
    // window changes, and to any item that gets the focus.
    let view = (screen, ui.clip_rect().height().to_bits());
    let last_view = egui::Id::unique("last view of the sidebar");
    let is_view_new = is_selected && ui.data(|it| it.get_temp(last_view)) != Some(view);
    if is_view_new {
        ui.data_mut(|it| it.insert_temp(last_view, view));
    }
    if is_view_new || response.gained_focus() {
        // The arrows at the edges cover a part of the sidebar.
        let margin = Vec2::new(0.0, SCROLL_ARROW_HEIGHT + 2.0);
        ui.scroll_to_rect(response.rect.expand2(margin), None);
    }
}

/// Draws the buttons below the pages: palette, messages, help and settings.
fn draw_tools(ui: &mut Ui, cx: &mut PageContext<'_>, sidebar_width: SidebarWidth) {
    let layout = if sidebar_width == SidebarWidth::Narrow {
        Layout::bottom_up(Align::Center)
    } else {
        Layout::left_to_right(Align::Center)
    };
    let size = egui::vec2(
        ui.available_width(),
        if sidebar_width == SidebarWidth::Narrow { 4.0 * theme::ROW } else { theme::ROW },
    );
    ui.allocate_ui_with_layout(size, layout, |ui| {
        if sidebar_width == SidebarWidth::Wide {
            ui.add_space(theme::XS);
        }
        let settings = WindowCommand::Go(Screen::Settings);
        for command in
            [WindowCommand::Palette, WindowCommand::Messages, WindowCommand::Help, settings]
        {
            let label = command.label();
            let keys = label.shortcut();
            let has_unread = command == WindowCommand::Messages && cx.state.toasts.unread() > 0;
            let icon = if has_unread { icon::BELL_DOT } else { label.icon };
            let is_selected = command == settings && cx.state.screen == Screen::Settings;
            let button = Button::icon_only(icon, label.title).key(&keys).selected(is_selected);
            if button.ui(ui).clicked() {
                cx.effects.push(Effect::Run(command));
            }
        }
    });
}
