//! The first start: one button to the first question, and the other ways to begin.

use std::{path::PathBuf, time::Duration};

use egui::{Event, Label, RichText, Ui};
use muster_base::{ids::WorkspaceId, names::is_same_name};
use muster_core::{
    navigation::screen::Screen,
    setup::{
        create::{CreateWorkspace, FirstReview},
        restore::RestoreSummary,
    },
    text::{i18n::tr, labels::capitalize, versions},
    use_case::{Outcome, StepReport},
};
use muster_demo::CreateExample;

use super::{PageState, join::is_ticket, restore};
use crate::{
    command::Effect,
    page::{PageContext, names},
    route::Route,
    task::Task,
    theme,
    widgets::{Button, feedback, field, form, layout, text},
};

/// Width of the page.
const WIDTH: f32 = 660.0;
/// Height of its content, for placing it in the window.
const HEIGHT: f32 = 520.0;

/// A way to begin in a new workspace.
#[derive(Debug, Default, PartialEq, Eq)]
enum Beginning {
    /// Answer the short form of the default framework.
    #[default]
    Alone,
    /// Choose a framework, then add people.
    WithOthers,
    /// Choose a framework, then answer.
    OtherFramework,
    /// Import this table.
    Table(PathBuf),
}

/// Requests that were made on this page.
#[derive(Debug, Default)]
pub struct WelcomeState {
    beginning: Beginning,
    /// Name of a further organisation, as typed.
    name: String,
    creating: Task<WorkspaceId>,
    /// The new workspace, until the window shows it.
    created: Option<WorkspaceId>,
    /// Restoring of a workspace. It goes on if its dialog is closed.
    pub(super) restoring: Task<Outcome<RestoreSummary>>,
    /// A restoring that the user has cancelled. It is kept so that its failure becomes no message.
    pub(super) cancelled_restoring: Task<Outcome<RestoreSummary>>,
    example: Task<WorkspaceId>,
    /// Latest step of creating the example.
    example_progress: StepReport,
}

/// Draws the page.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    take_pasted_invitation(ui, cx);
    if cx.page_state.welcome.created.is_some() {
        ui.ctx().request_repaint();
    }
    let indent = layout::centring_indent(ui, WIDTH);
    let above = (ui.available_height() - HEIGHT) / 2.0;
    layout::indented_column(ui, WIDTH, indent, |ui| {
        ui.add_space(above.max(0.0));
        ui.vertical_centered(|ui| draw_main_way(ui, cx));
        ui.add_space(theme::XL);
        draw_other_ways(ui, cx);
        ui.add_space(theme::L);
        draw_example_progress(ui, cx);
        ui.vertical_centered(|ui| {
            ui.add(Label::new(RichText::new(tr!("welcome-stays-here")).small().weak()));
            if Button::ghost(tr!("command-do-open-file"))
                .icon(theme::icon::FOLDER_OPEN)
                .ui(ui)
                .clicked()
            {
                cx.route(Route::OpenFile);
            }
            restore::draw_button(ui, cx);
        });
    });
}

/// Goes to Join if an invitation is pasted.
fn take_pasted_invitation(ui: &Ui, cx: &mut PageContext<'_, PageState>) {
    let pasted = |event: &Event| {
        let Event::Paste(text) = event else { return None };
        text.split_whitespace().any(is_ticket).then(|| text.clone())
    };
    if let Some(text) = ui.input(|it| it.events.iter().find_map(pasted)) {
        cx.page_state.join.text = text;
        cx.push_effect(Effect::Go(Screen::Join));
    }
}

/// Opens the workspace that was created or restored, or the example.
pub(crate) fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    let state = &mut cx.page_state.welcome;
    let shown = cx.state.workspace;
    if let Some(workspace) = state.creating.take_value() {
        state.created = Some(workspace);
        state.name.clear();
        // The page stays until the workspace is shown.
        cx.effects.extend([Effect::Open(workspace), Effect::Go(Screen::Welcome)]);
    } else if state.created.take().is_some_and(|it| Some(it) == shown) {
        let beginning = std::mem::take(&mut state.beginning);
        if beginning == Beginning::Alone {
            cx.push_effect(Effect::Go(Screen::Answer));
        } else {
            cx.page_state.new_review.asks_others = beginning == Beginning::WithOthers;
            cx.push_effect(Effect::Go(Screen::NewReview));
        }
        if let Beginning::Table(path) = beginning {
            cx.route(Route::ReadTable(path));
        }
    }
    if let Some(example) = cx.page_state.welcome.example.take_value() {
        cx.push_effect(Effect::Open(example));
    }
    restore::finish_restoring(cx);
}

fn draw_main_way(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let ink = theme::colors(ui).ink;
    ui.add(Label::new(RichText::new(tr!("welcome-title")).text_style(theme::display()).color(ink)));
    ui.add(Label::new(RichText::new(tr!("welcome-about")).size(16.0).weak()));
    if cx.node_state.workspaces.is_empty()
        && let Some((_, format)) = cx.node_state.other_formats.first()
    {
        ui.add_space(theme::M);
        ui.label(format!("{}.", versions::describe_other_workspace(*format)));
    }
    ui.add_space(theme::L);
    form::begin(ui, "welcome");
    if cx
        .node_state
        .workspaces
        .values()
        .any(|it| !it.sync.is_example && Some(it.workspace.id) != cx.page_state.welcome.created)
    {
        let label = tr!("continue-name");
        text::caption(ui, label);
        field::bare(
            ui,
            label,
            tr!("welcome-organisation-hint"),
            WIDTH / 2.0,
            &mut cx.page_state.welcome.name,
        );
        ui.add_space(theme::M);
    }
    let why_not = cx.state.read_only.as_deref();
    if Button::primary(tr!("welcome-start")).large().why_not(why_not).ui(ui).clicked() {
        begin(cx, Beginning::Alone);
    }
    if Button::ghost(tr!("welcome-other-framework")).why_not(why_not).ui(ui).clicked() {
        begin(cx, Beginning::OtherFramework);
    }
    feedback::failure(ui, cx.page_state.welcome.creating.error());
}

/// Creates a workspace, and shows the import of the table at `path` in it.
pub(crate) fn begin_with_table(cx: &mut PageContext<'_, PageState>, path: PathBuf) {
    begin(cx, Beginning::Table(path));
}

impl WelcomeState {
    /// Returns whether a workspace is being created, and isn't shown yet.
    pub(crate) fn is_beginning(&self) -> bool {
        self.creating.is_running() || self.created.is_some()
    }
}

/// Creates a workspace. Names that aren't known yet get a placeholder.
fn begin(cx: &mut PageContext<'_, PageState>, beginning: Beginning) {
    if let Some(reason) = &cx.state.read_only {
        return cx.show_warning(tr!("shell-no-change"), &capitalize(reason));
    }
    if cx.page_state.welcome.is_beginning() {
        return;
    }
    let name = cx.page_state.welcome.name.trim().to_owned();
    if cx.node_state.workspaces.values().any(|it| is_same_name(&it.workspace.name, &name)) {
        return cx.show_warning(tr!("welcome-organisation-taken"), "");
    }
    let known = &cx.state.settings.me;
    let request = CreateWorkspace {
        name: if name.is_empty() { names::unused_placeholder(cx.node_state) } else { name },
        me: if known.is_empty() { tr!("welcome-me-default") } else { known }.to_owned(),
        device: cx.state.settings.device_name(),
        first_review: if beginning == Beginning::Alone { FirstReview::estimate() } else { None },
    };
    cx.page_state.welcome.beginning = beginning;
    cx.page_state.welcome.creating = cx.start(request);
}

/// Draws the buttons for a review with others, for joining one, and for the example.
fn draw_other_ways(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    ui.columns_const(|[left, middle, right]| {
        if draw_choice(left, tr!("welcome-others"), tr!("welcome-others-about")) {
            begin(cx, Beginning::WithOthers);
        }
        if draw_choice(middle, tr!("welcome-join"), tr!("welcome-join-about")) {
            cx.push_effect(Effect::Go(Screen::Join));
        }
        let opens_example = draw_choice(right, tr!("welcome-look"), tr!("welcome-look-about"));
        if opens_example && let Some(reason) = &cx.state.read_only {
            cx.show_warning(tr!("welcome-look-not-here"), &capitalize(reason));
        } else if opens_example && !cx.page_state.welcome.example.is_running() {
            open_example(cx);
        }
    });
}

/// Opens the example workspace, and creates it if there is none.
fn open_example(cx: &mut PageContext<'_, PageState>) {
    if let Some(existing) = cx.node_state.workspaces.values().find(|it| it.sync.is_example) {
        return cx.push_effect(Effect::Open(existing.workspace.id));
    }
    let steps = StepReport::default();
    cx.page_state.welcome.example_progress = steps.clone();
    cx.page_state.welcome.example = cx.start(CreateExample { steps });
}

/// Draws the progress of creating the example.
fn draw_example_progress(ui: &mut Ui, cx: &PageContext<'_, PageState>) {
    match &cx.page_state.welcome.example {
        Task::Idle | Task::Done(Ok(_)) => {}
        Task::Running(_) => {
            ui.add_space(theme::S);
            feedback::waiting(ui, tr!("welcome-example-being-made"));
            ui.ctx().request_repaint_after(Duration::from_millis(250));
            ui.horizontal(|ui| {
                ui.add_space(theme::XL + 2.0);
                text::small(ui, &cx.page_state.welcome.example_progress.step());
            });
        }
        Task::Done(Err(error)) => {
            feedback::error_card(ui, &error.headline, &error.remedy, None);
        }
    }
}

/// Draws one of the other ways to begin. Returns whether it was pressed.
fn draw_choice(ui: &mut Ui, title: &str, sentence: &str) -> bool {
    layout::card_button(ui, title, |ui| {
        ui.set_min_height(58.0);
        ui.spacing_mut().item_spacing.y = theme::XS;
        text::strong(ui, title);
        text::small(ui, sentence);
    })
    .clicked()
}
