//! New review: one page that starts a review with the defaults. Other choices are behind “More”.

mod choices;
pub mod data;
mod migration;

use std::{
    collections::{BTreeMap, BTreeSet},
    thread,
};

use egui::Ui;
use muster_base::ids::{Name, WorkspaceId};
use muster_core::{
    navigation::screen::Screen,
    people::team,
    setup::{defaults, start_review::StartReview},
    text::{advice::Advice, i18n::tr},
    use_case::{Prepared, Saved},
};
use muster_model::{
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_scoring::framework::shipped_frameworks;
use muster_system::local_time;

use super::PageState;
use crate::{
    command::Effect,
    page::{PageContext, cautions, remedies, rights},
    route::{Remedy, Route},
    task::Task,
    theme,
    widgets::{
        Button, card, feedback, field, form,
        layout::{self, PageHead},
        status, text,
    },
};
use data::{
    NewReviewForm, NewReviewPage,
    migration::{MigrationKey, MigrationPreview},
};

pub use defaults::QuestionSet;

/// Width of the page.
const WIDTH: f32 = 560.0;
/// Width of the fields for title and due date.
const FIELD_WIDTH: f32 = 320.0;

/// Input on New review.
#[derive(Debug, Default)]
pub struct NewReviewState {
    /// Choices that differ from the defaults.
    forms: BTreeMap<WorkspaceId, NewReviewForm>,
    opening: Option<Opening>,
    /// Preview of the chosen migration, with the inputs it was computed from.
    migration: Option<(MigrationKey, MigrationPreview)>,
    /// Whether all frameworks are listed.
    lists_frameworks: bool,
    /// Whether the user has said that others will take part, although none is added yet.
    pub(crate) asks_others: bool,
}

/// A review that is being written.
#[derive(Debug)]
struct Opening {
    workspace: WorkspaceId,
    /// The page on which it was started. The user is led on only from there.
    screen: Screen,
    task: Task<Saved>,
}

impl NewReviewState {
    fn is_opening(&self) -> bool {
        self.opening.as_ref().is_some_and(|it| it.task.is_running())
    }

    /// Returns the form of `workspace`, if the user has entered something.
    pub fn unsaved(&self, workspace: WorkspaceId) -> Option<NewReviewForm> {
        self.forms.get(&workspace).filter(|it| it.is_begun()).cloned()
    }

    /// Restores a form, unless the user has entered something since.
    pub fn restore(&mut self, workspace: WorkspaceId, form: NewReviewForm) {
        if self.unsaved(workspace).is_none() {
            self.forms.insert(workspace, form);
        }
    }

    fn form(&mut self, workspace: &Workspace) -> &mut NewReviewForm {
        self.forms.entry(workspace.id).or_default()
    }
}

/// Parses the shipped frameworks on a separate thread, so that no frame waits for them.
pub fn preload_frameworks() {
    // Not translated: the name of a thread.
    let reader = thread::Builder::new().name("frameworks".to_owned());
    if let Err(err) = reader.spawn(|| drop(shipped_frameworks())) {
        tracing::debug!(%err, "frameworks are read when they are shown");
    }
}

/// Starts the review after the one shown, with the defaults. `baselines` replace those of the last
/// review.
///
/// The page is shown instead if there is something to read first.
pub fn start_next(cx: &mut PageContext<'_, PageState>, baselines: Option<BTreeSet<Name>>) {
    let Some(shown) = cx.shown() else { return };
    let workspace = shown.workspace;
    let Some(site) = workspace.assessments.get(&shown.review.assessment) else { return };
    if cx.page_state.new_review.is_opening() {
        return;
    }
    let site = workspace.latest_in_series(site);
    let case =
        StartReview::next_of(workspace, site, baselines.clone(), local_time::local_day(cx.now));
    if cx.preview(&case).is_ok_and(|it| it.cautions().is_empty()) {
        return begin_opening(cx, workspace, case);
    }
    let form = cx.page_state.new_review.form(workspace);
    form.choose_site(workspace, site);
    form.baselines = baselines;
    cx.push_effect(Effect::Go(Screen::NewReview));
}

fn begin_opening(cx: &mut PageContext<'_, PageState>, workspace: &Workspace, case: StartReview) {
    let opening =
        Opening { workspace: workspace.id, screen: cx.state.screen, task: cx.start(case) };
    cx.page_state.new_review.opening = Some(opening);
}

/// Draws New review.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(workspace) = cx.workspace() else { return };
    cx.shared.packs.update(ui.ctx(), cx.state.library_folders());
    let available = cx.shared.packs.all();
    let today = local_time::local_day(cx.now);
    let page =
        NewReviewPage::new(workspace, &available, cx.page_state.new_review.form(workspace), today);
    let last = data::last_review(workspace);
    let title = tr!("new-review-first");
    let page = match (cx.why_not(Permission::OpenReview), page) {
        (None, Some(page)) => page,
        (why_not, _) => return draw_unavailable(ui, title, why_not.as_deref()),
    };
    let baselines = cx.page_state.new_review.form(workspace).baselines.clone();
    let case = StartReview::new(workspace, page.intent.clone(), baselines);
    let prepared = if page.is_due_valid {
        cx.preview(&case)
    } else {
        Err(tr!("new-review-due-wrong").to_owned())
    };
    let shows_more = cx.page_state.new_review.form(workspace).shows_more;
    let indent = layout::centring_indent(ui, WIDTH);
    let estimate = page.intent.estimate_to_continue(workspace);
    if let Some(estimate) = estimate.filter(|_| !shows_more) {
        return layout::indented_column(ui, WIDTH, indent, |ui| {
            draw_estimate(ui, cx, workspace, estimate);
        });
    }
    let content = |ui: &mut Ui, cx: &mut PageContext<'_, PageState>| {
        layout::indented_column(ui, WIDTH, indent, |ui| {
            ui.add_space(theme::L);
            ui.vertical_centered(|ui| status::centred_title(ui, title));
            ui.add_space(theme::L);
            if last.is_none() {
                remedies::draw_links(ui, cx, &[Remedy::Restore]);
            }
            form::begin(ui, "new review");
            if last.is_none() && !shows_more {
                choices::draw_frameworks(ui, cx, workspace, &page);
            } else {
                draw_summary(ui, cx.page_state.new_review.form(workspace), &page);
            }
            cautions::draw_lines(ui, workspace, prepared.as_ref().map_or(&[], Prepared::cautions));
            if shows_more {
                return choices::ui(ui, cx, workspace, &page);
            }
            ui.add_space(theme::S);
            ui.vertical_centered(|ui| draw_buttons(ui, cx, workspace, &case, &prepared));
        });
    };
    if shows_more {
        // The choices scroll, and the buttons stay in sight.
        layout::with_footer(ui, cx, content, |ui, cx| {
            ui.add_space(indent);
            draw_buttons(ui, cx, workspace, &case, &prepared);
        });
    } else {
        content(ui, cx);
    }
    super::frameworks::draw_dialog(ui, cx);
}

/// Offers to continue `estimate`, which takes the place of a new review of its site.
fn draw_estimate(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    estimate: &Review,
) {
    ui.add_space(theme::L);
    ui.vertical_centered(|ui| {
        status::centred_title(ui, &estimate.title);
        ui.add_space(theme::L);
        text::optional(
            ui,
            text::body,
            &team::describe_estimate(workspace, estimate).unwrap_or_default(),
        );
        ui.add_space(theme::L);
        if Button::primary(tr!("correct-full")).large().wide().ui(ui).clicked() {
            cx.route(Route::Remedy(Remedy::AllQuestions, estimate.id));
        }
        if Button::ghost(tr!("new-review-options")).ui(ui).clicked() {
            cx.page_state.new_review.form(workspace).shows_more = true;
        }
    });
}

/// Says why no review can be started. Without `why_not`, there is no framework.
fn draw_unavailable(ui: &mut Ui, title: &str, why_not: Option<&str>) {
    let reason = why_not.unwrap_or(tr!("new-review-no-framework"));
    let content = |ui: &mut Ui| feedback::note_card(ui, tr!("new-review-cant"), reason);
    layout::plain_page(ui, theme::PAGE, &PageHead { title, subtitle: "" }, content);
}

/// Draws the title, and what the review will be like.
fn draw_summary(ui: &mut Ui, form: &mut NewReviewForm, page: &NewReviewPage) {
    card(ui, |ui| {
        let label = tr!("new-review-review-title");
        let default = &page.default_title;
        let mut title = form.title.clone().unwrap_or_else(|| default.clone());
        let add = |ui: &mut Ui| field::short(ui, label, default, FIELD_WIDTH, &mut title);
        if field::labelled(ui, label, add).changed() {
            form.title = Some(title);
        }
        ui.add_space(theme::S);
        if let Some(last) = &page.same_as {
            text::strong(ui, &tr!("new-review-same", title = last));
        }
        text::body(ui, &page.summary);
        for note in &page.notes {
            text::muted(ui, note);
        }
    });
    ui.add_space(theme::L);
}

/// Draws the buttons, and the reason why the review can't be started.
fn draw_buttons(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    case: &StartReview,
    prepared: &Result<Prepared, String>,
) {
    let is_opening = cx.page_state.new_review.is_opening();
    let problem = prepared.as_ref().err().map(String::as_str);
    let why_not = if is_opening { Some(tr!("new-review-being-opened")) } else { problem };
    let form = cx.page_state.new_review.form(workspace);
    let start = Button::primary(tr!("new-review-open")).why_not(why_not);
    let (start, more) = if form.shows_more {
        (start, tr!("new-review-less"))
    } else {
        (start.large().wide(), tr!("new-review-options"))
    };
    let starts = start.ui(ui).clicked();
    form.shows_more ^= Button::ghost(more).ui(ui).clicked();
    if rights::may_import_review(cx) && Button::ghost(tr!("tables-title")).ui(ui).clicked() {
        let chosen = cx.page_state.new_review.form(workspace).framework;
        cx.route(Route::ChooseEarlierReview(chosen));
    }
    if is_opening {
        feedback::waiting(ui, tr!("new-review-being-opened"));
    } else if let Some(problem) = problem {
        let problem = egui::RichText::new(problem).color(theme::colors(ui).bad.ink);
        ui.add(egui::Label::new(problem).wrap());
        remedies::draw_links(ui, cx, &[Remedy::AllQuestions]);
    }
    if starts && prepared.is_ok() {
        begin_opening(cx, workspace, case.clone());
    }
}

/// Shows the review once it is open, unless the user has moved on. Called in every frame.
pub fn continue_opening(cx: &mut PageContext<'_, PageState>) {
    let Some(mut opening) = cx.page_state.new_review.opening.take() else { return };
    match opening.task.take() {
        None => cx.page_state.new_review.opening = Some(opening),
        Some(Err(error)) => {
            let headline = tr!("new-review-not-opened", why = &error.headline);
            cx.show_failure(Advice::new(headline, error.remedy));
        }
        Some(Ok(saved)) => {
            cx.page_state.new_review.forms.remove(&opening.workspace);
            let has_stayed =
                cx.state.workspace == Some(opening.workspace) && cx.state.screen == opening.screen;
            if has_stayed && let Some((workspace, id)) = cx.workspace().zip(saved.opened) {
                let asks_others = std::mem::take(&mut cx.page_state.new_review.asks_others);
                let next = if workspace.is_alone() && !asks_others {
                    Screen::Answer
                } else {
                    Screen::Collect
                };
                cx.effects.extend([Effect::ShowReview(id), Effect::Go(next)]);
            }
        }
    }
}
