//! Draws everything around a page: the sidebar, banners, the details panel, overlays and messages.

mod after_removal;
pub mod continuation;
pub mod correct;
pub(crate) mod demo;
pub mod details;
mod devices;
pub mod dropped_files;
mod duplicates;
pub mod erasures;
mod guide;
mod overlays;
pub mod page_states;
pub mod routing;
mod search;
mod sidebar;
mod status;
mod steps;
pub mod unsaved;
mod versions;

use std::sync::Arc;

use egui::{Frame, Id, Margin, Panel, Rect, Stroke, Ui, UiBuilder, Vec2};
use muster_core::{
    collect::{
        delivery::{self, EmailOffer},
        late,
        waiting_work::WorkStatus,
    },
    navigation::screen::Screen,
    setup::silence::Silence,
    text::{explain, i18n::tr, labels, unfinished},
};
use muster_intake::ask::answers::EmailedWork;
use muster_model::snapshot::Phase;
use muster_sync::node::state::SyncedWorkspace;
use muster_system::background::BackgroundState;

use self::page_states::ShellContext;
use crate::{
    command::{Effect, WindowCommand},
    files, home,
    route::Route,
    setup::{exchange::switches, folders},
    state::long_task::LongTask,
    state::toasts::ToastOffer,
    theme::{self, icon},
    widgets::{
        Button, feedback, layout,
        palette::PaletteInput,
        toast::{self, Toast, ToastAction, ToastKind},
    },
};

/// Number of the message about a [`LongTask`].
const LONG_TASK: u64 = u64::MAX;

/// Draws the whole window.
///
/// The page is drawn first, so that Tab leads into it first; the sidebar follows.
pub(crate) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, palette_input: &mut PaletteInput) {
    let window = ui.max_rect();
    if cx.state.is_full_screen() {
        ui.painter().rect_filled(window, 0.0, theme::colors(ui).page);
        draw_within(ui, Id::unique("page"), toast::make_room(ui, window), |ui| {
            routing::ui(cx.state.screen, ui, cx);
        });
        overlays::ui(ui, cx, palette_input);
        return draw_toasts(ui, cx);
    }
    let is_interview = cx.state.screen == Screen::Answer
        && cx.page_state.answer.is_interview()
        && cx.shown().is_some();
    if cx.state.has_sidebar(cx.node_state) && !is_interview {
        draw_with_sidebar(ui, cx, window);
    } else if cx.state.screen == Screen::Answer {
        draw_within(ui, Id::unique("page"), toast::make_room(ui, window), |ui| draw_page(ui, cx));
    } else {
        let (bar, page) = window.split_top_bottom_at_y(window.top() + theme::TOP_BAR);
        ui.painter().rect_filled(bar, 0.0, theme::colors(ui).page);
        draw_within(ui, Id::unique("page"), toast::make_room(ui, page), |ui| draw_page(ui, cx));
        draw_within(ui, Id::unique("top bar"), bar.shrink(theme::S), |ui| draw_top_bar(ui, cx));
    }
    overlays::ui(ui, cx, palette_input);
    files::draw_path_dialog(ui);
    draw_toasts(ui, cx);
}

fn draw_with_sidebar(ui: &mut Ui, cx: &mut ShellContext<'_>, window: Rect) {
    let (sidebar_width, width) = if window.width() < theme::NARROW {
        (sidebar::SidebarWidth::Narrow, theme::SIDEBAR_NARROW)
    } else {
        (sidebar::SidebarWidth::Wide, theme::SIDEBAR)
    };
    let (sidebar, page) = window.split_left_right_at_x(window.left() + width);
    draw_within(ui, Id::unique("page"), toast::make_room(ui, page), |ui| draw_page(ui, cx));
    let colors = theme::colors(ui);
    ui.painter().rect_filled(sidebar, 0.0, colors.side);
    ui.painter().vline(sidebar.right() - 0.5, sidebar.y_range(), Stroke::new(1.0, colors.line));
    let margin = if sidebar_width == sidebar::SidebarWidth::Wide { theme::S } else { theme::XS };
    draw_within(ui, Id::unique("sidebar"), sidebar.shrink2(Vec2::new(margin, theme::M)), |ui| {
        sidebar::ui(ui, cx, sidebar_width);
    });
}

/// Draws the way back and the tools, on pages outside a workspace.
fn draw_top_bar(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let is_first_start = cx.node_state.workspaces.is_empty() && cx.node_state.unopened.is_empty();
    let start = if is_first_start { Screen::Welcome } else { Screen::Home };
    ui.horizontal(|ui| {
        let back = Button::ghost(tr!("shell-back")).icon(icon::ARROW_LEFT);
        if cx.state.screen != start && back.ui(ui).clicked() {
            cx.push_effect(cx.state.workspace.map_or(Effect::Go(start), Effect::Open));
        }
        layout::at_right(ui, |ui| {
            if cx.state.screen != Screen::Welcome {
                sidebar::draw_tools(ui, cx);
            } else if Button::ghost(Screen::Settings.title()).ui(ui).clicked() {
                cx.push_effect(Effect::Run(WindowCommand::Go(Screen::Settings)));
            }
        });
    });
}

/// Draws `content` into the part `rect` of the window.
fn draw_within(ui: &mut Ui, id: Id, rect: Rect, content: impl FnOnce(&mut Ui)) {
    ui.scope_builder(UiBuilder::new().id_salt(id).max_rect(rect), |ui| {
        // Leaves room for the focus ring.
        ui.set_clip_rect(rect.expand(theme::XS).intersect(ui.clip_rect()));
        content(ui);
    });
}

/// Draws the page with its banner and the details panel.
fn draw_page(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let colors = theme::colors(ui);
    let side = Frame::new().fill(colors.side);
    after_removal::draw_banner(ui, cx);
    draw_banner(ui, cx);
    versions::draw_needed_update(ui, cx);
    draw_missed_news(ui, cx);
    duplicates::draw_notice(ui, cx);
    erasures::ui(ui, cx);
    if cx.state.details && cx.state.screen.shows_a_question() {
        Panel::right("details")
            .default_size(300.0)
            .size_range(240.0..=420.0)
            .frame(side.inner_margin(Margin::same(16)))
            .show(ui, |ui| details::ui(cx.state.screen, ui, cx));
    }
    egui::CentralPanel::default().frame(Frame::new().fill(colors.page)).show(ui, |ui| {
        routing::ui(cx.state.screen, ui, cx);
    });
    dropped_files::draw_drop_hint(ui, cx);
}

/// Keeps the user from answering again what they have answered on another computer. After a Send,
/// its status says so.
fn describe_other_computers(cx: &ShellContext<'_>) -> Option<String> {
    let (synced, review) = cx.synced_workspace().zip(cx.review())?;
    if cx.state.screen != Screen::Answer || synced.sync.deliveries.contains_key(&review.id) {
        return None;
    }
    delivery::describe_other_computers(&synced.workspace, review)
}

/// Returns whether the user has yet to send their answers. That email also has their other changes.
fn is_answering(cx: &ShellContext<'_>) -> bool {
    let shown = cx.shown().filter(|it| it.review.phase() == Phase::Collecting);
    shown.is_some_and(|it| cx.state.screen == Screen::Answer || it.workspace.has_drafts(it.review))
}

/// Draws the most urgent notice about the window or the workspace. The next one appears once it is
/// settled.
fn draw_banner(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let panel =
        Panel::top("banner").frame(Frame::new()).show_separator_line(false).resizable(false);
    let synced = cx.synced_workspace().filter(|_| cx.state.screen.needs_workspace());
    if let Some(reason) = &cx.state.read_only {
        panel.show(ui, |ui| feedback::banner(ui, &tr!("shell-read-only", why = reason), None));
    } else if let Some(step) = cx.node_state.unfinished.first() {
        panel.show(ui, |ui| feedback::alert(ui, &unfinished::step_notice(step), None));
    } else if let Some(text) = synced.and_then(|it| describe_device_removal(it)) {
        panel.show(ui, |ui| feedback::banner(ui, &text, None));
    } else if let Some(folder) = synced.and_then(|it| folders::folder_to_warn_of(it)) {
        panel.show(ui, |ui| folders::draw_banner(ui, &mut cx.for_setup(), folder));
    } else if let Some(question) = synced.and_then(|it| it.sync_questions().into_iter().next()) {
        panel.show(ui, |ui| switches::draw_banner(ui, &mut cx.for_setup(), question));
    } else if let Some(status) = synced
        .and_then(|it| WorkStatus::of(it, cx.state.background, cx.now))
        .filter(|it| it.email == EmailOffer::Needed && !is_answering(cx))
    {
        let email = tr!("delivery-work-email");
        if panel.show(ui, |ui| feedback::next_step(ui, &status.sentence, email)).inner {
            cx.route(Route::Email(EmailedWork::Changes));
        }
    } else if matches!(cx.state.background, BackgroundState::Unasked | BackgroundState::Limited)
        && synced.is_some_and(|it| it.needs_sync() && !it.needs_sync_choice())
    {
        panel.show(ui, |ui| switches::draw_background_banner(ui, &mut cx.for_setup()));
    } else if let Some(synced) = synced.filter(|it| it.workspace.lacks_recovery_code()) {
        let workspace = synced.workspace.id;
        let sentence = tr!("safety-code-lacking");
        let create = tr!("people-replace-code-button");
        if panel.show(ui, |ui| feedback::next_step(ui, sentence, create)).inner {
            cx.route(Route::ReplaceRecoveryCode(workspace));
        }
    } else if let Some(sentence) = describe_other_computers(cx) {
        panel.show(ui, |ui| feedback::notice(ui, &sentence, None));
    } else if let Some(synced) = synced.filter(|_| cx.state.demo.is_some()) {
        panel.show(ui, |ui| demo::draw_banner(ui, cx, synced));
    } else if let Some(workspace) = cx.workspace()
        && cx.state.screen == Screen::Result
        && synced.is_some_and(|it| it.sync.is_example)
    {
        panel.show(ui, |ui| {
            if feedback::notice(ui, tr!("shell-example"), Some(tr!("shell-example-remove"))) {
                home::ask_to_remove(&mut cx.for_home(), workspace.id);
            }
        });
    }
}

/// Says that the review shown may have been overtaken, or offers the answers that went into one
/// that was.
fn draw_missed_news(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let Some((synced, review)) = cx.synced_workspace().zip(cx.review()) else { return };
    let SyncedWorkspace { workspace, sync } = synced.as_ref();
    let panel =
        Panel::top("missed news").frame(Frame::new()).show_separator_line(false).resizable(false);
    if let Some(sentence) = delivery::describe_refusal(synced) {
        // The page that follows Send says so itself.
        if cx.state.screen == Screen::Answer
            && (workspace.has_drafts(review) || cx.state.question.is_some())
        {
            panel.show(ui, |ui| feedback::notice(ui, &sentence, None));
        }
    } else if cx.state.screen == Screen::Answer
        && !cx.page_state.answer.is_interview()
        && let Some((sentence, intent)) = late::offer_late_answers(workspace, review)
    {
        if panel
            .show(ui, |ui| feedback::notice(ui, &sentence, Some(tr!("delivery-late-work-use"))))
            .inner
        {
            cx.apply(&intent);
        }
    } else if cx.state.screen.needs_workspace()
        && let Some(sentence) = (Silence { workspace, sync, now: cx.now }).describe_outdated(review)
        && panel.show(ui, |ui| feedback::notice(ui, &sentence, Some(tr!("join-open-file")))).inner
    {
        cx.route(Route::OpenFile);
    }
}

/// Returns a notice if the control history or a peer reports that this device was removed from the
/// workspace.
fn describe_device_removal(synced: &SyncedWorkspace) -> Option<String> {
    let workspace = &synced.workspace;
    if let Some(exit) = &workspace.device_exit {
        let why = labels::capitalize(&explain::describe_removal(exit));
        return Some(tr!("shell-out", why = why));
    }
    let device = labels::device_name(workspace, Some(synced.removal_reporter()?));
    Some(tr!("shell-removed", device = device))
}

/// Returns the work that the user is waiting for.
fn overdue_task(ctx: &egui::Context, cx: &ShellContext<'_>) -> Option<Arc<LongTask>> {
    // A cancelled reading changes nothing, so nobody waits for its end.
    let reading = LongTask::latest_reading(ctx).filter(|it| !it.progress.is_cancelled());
    let mut tasks: Vec<_> = reading.into_iter().chain(cx.shared.cases.long_tasks()).collect();
    if !tasks.is_empty() || cx.state.oldest_change.is_some() {
        ctx.request_repaint_after(feedback::PROGRESS_PACE);
    }
    tasks.extend(cx.state.oldest_change.clone().filter(|it| it.progress.percent().is_some()));
    tasks.into_iter().find(|it| it.seconds(cx.now) > 0)
}

/// Draws the messages at the edge of the window and performs the actions that were clicked in them.
fn draw_toasts(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let messages = cx.state.toasts.visible();
    // For a saved file, button 0 shows its folder and button 1 opens it. The `match` at the end
    // relies on this order.
    let open = tr!("files-open");
    let show_folder = tr!("files-show");
    let folder_and_file = [show_folder, open];
    let folder = [show_folder];
    let undo = [WindowCommand::Undo.label().title];
    let task = overdue_task(ui.ctx(), cx);
    let percent = task.as_ref().map_or_default(|task| match task.progress.percent() {
        Some(n @ 1..) => tr!("widgets-percent-done", n = n),
        _ => tr!("widgets-seconds-waited", n = task.seconds(cx.now)),
    });
    let cancel = [tr!("widgets-cancel")];
    let waiting = task.as_ref().map(|it| {
        let (headline, remedy, offers): (&str, &str, &[&str]) = if it.progress.is_cancelled() {
            (tr!("shell-cancelling"), "", &[])
        } else {
            (&it.sentence, &percent, &cancel)
        };
        Toast { id: LONG_TASK, tone: ToastKind::Waiting, headline, remedy, offers }
    });
    let toasts: Vec<Toast<'_>> = messages
        .into_iter()
        .map(|it| Toast {
            id: it.id,
            tone: it.kind,
            headline: &it.headline,
            remedy: &it.remedy,
            offers: match &it.offer {
                ToastOffer::File(path) if files::can_open(path) => &folder_and_file,
                ToastOffer::File(_) => &folder,
                ToastOffer::Undo => &undo,
                ToastOffer::Nothing => &[],
            },
        })
        .chain(waiting)
        .collect();
    let Some(pressed) = toast::stack(ui, &toasts) else { return };
    let (ToastAction::Close(id) | ToastAction::Offer(id, _)) = pressed;
    if let Some(task) = task.filter(|_| id == LONG_TASK) {
        return task.progress.cancel();
    }
    let message = cx.state.toasts.visible().into_iter().find(|it| it.id == id);
    let offer = message.map_or_default(|it| it.offer.clone());
    cx.effects.extend(match (pressed, offer) {
        (ToastAction::Close(id), _) => Some(Effect::CloseToast(id)),
        (ToastAction::Offer(_, 0), ToastOffer::File(path)) => Some(Effect::ShowInFolder(path)),
        (ToastAction::Offer(..), ToastOffer::File(path)) => Some(Effect::OpenFile(path)),
        (ToastAction::Offer(..), ToastOffer::Undo) => Some(Effect::Run(WindowCommand::Undo)),
        (ToastAction::Offer(..), ToastOffer::Nothing) => None,
    });
}
