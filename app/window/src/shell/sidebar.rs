//! The sidebar: the menus of workspace and review, the pages that the user is offered, the status
//! and the tools.

use std::sync::Arc;

use egui::{Frame, Panel, ScrollArea, TextStyle, Ui};
use muster_core::{
    brief::settled_tier,
    collect::participant::Roll,
    discuss::discussion,
    navigation::{self, UserPart, screen::Screen},
    text::i18n::tr,
};
use muster_model::snapshot::{Phase, Workspace, progress::Progress};
use muster_system::local_time;

use super::{page_states::ShellContext, status};
use crate::{
    command::{Effect, WindowCommand},
    page::{menus, next_step::quarter_hour},
    theme::{self, icon},
    widgets::{Button, layout, sidebar_item},
};

/// Longest name of a tier that fits beside a label, in characters.
const MAX_BADGE: usize = 16;

/// Width of the sidebar: with or without room for the state of each page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SidebarWidth {
    /// Labels with states.
    Wide,
    /// Icons above small labels.
    Narrow,
}

/// Draws the sidebar.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, width: SidebarWidth) {
    let Some(workspace) = cx.workspace() else { return };
    ui.spacing_mut().item_spacing.y = 2.0;
    draw_item(ui, cx, Screen::Home, Screen::Home.title(), width);
    ui.add_space(theme::S);
    draw_menus(ui, cx, workspace, width);
    let foot = Panel::bottom("sidebar foot").frame(Frame::new()).show_separator_line(false);
    foot.resizable(false).show(ui, |ui| {
        status::ui(ui, cx, width);
        status::draw_backup_step(ui, cx, width);
        ui.add_space(theme::XS);
        match width {
            SidebarWidth::Wide => drop(ui.horizontal(|ui| draw_tools(ui, cx))),
            // The menu of the workspace has these too.
            SidebarWidth::Narrow if layout::has_little_height(ui) => {}
            SidebarWidth::Narrow => drop(ui.vertical_centered(|ui| draw_tools(ui, cx))),
        }
        // Leaves room for the focus ring.
        ui.add_space(3.0);
    });
    ScrollArea::vertical().auto_shrink([false, false]).show(ui, |ui| {
        let review = cx.review().map(AsRef::as_ref);
        let offered = navigation::offered_pages(workspace, review);
        let part = UserPart::of(workspace);
        for (index, screen) in offered.iter().enumerate() {
            if *screen == Screen::Answer && index > 0 {
                ui.add_space(theme::L);
            }
            draw_item(ui, cx, *screen, screen.title(), width);
        }
        if part == UserPart::Alone && review.is_some() {
            ui.add_space(theme::L);
            draw_item(ui, cx, Screen::Collect, tr!("welcome-others"), width);
        } else if !offered.contains(&Screen::Collect)
            && (part == UserPart::Leads || cx.state.screen == Screen::Collect)
        {
            draw_item(ui, cx, Screen::Collect, Screen::Collect.title(), width);
        }
        if cx.state.has_conflicts() || cx.state.screen == Screen::Conflicts {
            draw_item(ui, cx, Screen::Conflicts, Screen::Conflicts.title(), width);
        }
    });
}

fn draw_menus(ui: &mut Ui, cx: &mut ShellContext<'_>, workspace: &Workspace, width: SidebarWidth) {
    let button = |ui: &mut Ui, icon, label: &str, name, style| match width {
        SidebarWidth::Wide => sidebar_item::menu_button(ui, label, name, style),
        SidebarWidth::Narrow => {
            ui.vertical_centered(|ui| Button::icon_only(icon, name).hint(label).ui(ui)).inner
        }
    };
    let name = tr!("shell-workspace-menu");
    menus::draw_workspace_menu(
        &button(ui, icon::BUILDING_2, &workspace.name, name, theme::strong()),
        cx,
    );
    if let Some(review) = cx.review() {
        let title = workspace.distinct_title(review);
        let name = tr!("shell-review-menu");
        menus::draw_review_menu(&button(ui, icon::CALENDAR, &title, name, TextStyle::Body), cx);
    }
    ui.add_space(theme::M);
}

/// Draws the entry of a page with its label.
fn draw_item(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    screen: Screen,
    label: &str,
    width: SidebarWidth,
) {
    let command = WindowCommand::Go(screen);
    let badge = cached_badge(screen, cx);
    let item = sidebar_item::SidebarItem {
        icon: command.label().icon,
        label,
        badge: badge.as_deref().unwrap_or_default(),
        keys: &command.label().shortcut(),
        is_selected: screen == cx.state.screen,
        why_not: command.why_not(cx.state, cx.node_state),
        narrow: width == SidebarWidth::Narrow,
    };
    if sidebar_item::show(ui, &item).clicked() {
        if screen == Screen::Answer && cx.state.screen == Screen::Discuss {
            cx.push_effect(Effect::ShowQuestion(None));
        }
        cx.effects.push(Effect::Run(command));
    }
}

/// Returns the [`badge`] of `screen`. It is computed once for each snapshot, since some walk
/// through all answers.
fn cached_badge(screen: Screen, cx: &mut ShellContext<'_>) -> Arc<Option<String>> {
    if screen == Screen::Home {
        return Arc::new(cx.agenda().describe_due());
    }
    let Some(synced) = cx.synced_workspace() else { return Arc::default() };
    let key = (cx.review().map(|it| it.id), quarter_hour(cx));
    let mut memo = cx.page_state.badges.remove(&screen).unwrap_or_default();
    let badge = memo.get_or_compute(synced, key, || badge(screen, cx));
    cx.page_state.badges.insert(screen, memo);
    badge
}

/// Returns the state of the step that `screen` is about, in a few words.
fn badge(screen: Screen, cx: &ShellContext<'_>) -> Option<String> {
    let (workspace, review) = cx.workspace().zip(cx.review())?;
    let count = |Progress { answered, total }| {
        (total > 0).then(|| tr!("shell-count", n = answered, of = total))
    };
    let left = |n: usize| (n > 0).then(|| tr!("shell-step-left", n = n));
    if screen == Screen::Answer {
        let own = navigation::own_progress(workspace, review);
        let last = workspace.review_before(review).and_then(|it| it.lanes.get(&workspace.me?));
        // Last time's answers stand in until they are sent, so a count would mislead.
        if review.phase() == Phase::Collecting
            && own.answered < own.total
            && last.is_some_and(|it| it.submitted.is_some())
        {
            return (!workspace.is_alone()).then(|| tr!("answer-badge-unsent").to_owned());
        }
        count(own)
    } else if screen == Screen::Collect && review.phase() == Phase::Collecting {
        let roll =
            Roll::new(cx.synced_workspace()?, review, workspace.framework_of(review)?, cx.now);
        count(roll.count_done()).filter(|_| !workspace.is_alone())
    } else if screen == Screen::Collect && review.phase() != Phase::Finished {
        left(review.late_submissions.len() + workspace.invited_people(review).len())
    } else if screen == Screen::Discuss
        && matches!(review.phase(), Phase::Deciding | Phase::Correcting)
    {
        left(discussion::count_undecided(workspace, review))
    } else if screen == Screen::Result {
        let tier = settled_tier(workspace, review)?;
        (tier.chars().count() <= MAX_BADGE).then(|| tier.to_owned())
    } else if screen == Screen::Plan {
        let plan = workspace.plans.get(&review.assessment)?;
        let today = local_time::local_day(cx.now);
        let n = plan.work().chain(plan.routines()).filter(|it| it.is_overdue(today)).count();
        (n > 0).then(|| tr!("home-overdue-count", n = n))
    } else {
        None
    }
}

/// Draws the buttons for palette, help and settings.
pub(super) fn draw_tools(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let settings = WindowCommand::Go(Screen::Settings);
    for command in [WindowCommand::Palette, WindowCommand::Help, settings] {
        let label = command.label();
        let keys = label.shortcut();
        let is_selected = command == settings && cx.state.screen == Screen::Settings;
        let button = Button::icon_only(label.icon, label.title).key(&keys).selected(is_selected);
        if button.ui(ui).clicked() {
            cx.effects.push(Effect::Run(command));
        }
    }
}
