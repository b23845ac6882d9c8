//! Discuss: the questions that are worth a talk, one at a time, with the people on the levels that
//! they chose.
//!
//! Further tabs show all questions, the checks and the answers in words.
//!
//! No level is preselected. Unsaved input stays until it is recorded or discarded.

mod agenda;
mod agreement_form;
mod answers;
pub mod check_form;
mod checks;
pub mod conflicts;
pub mod data;
pub mod grid;

use std::{collections::BTreeMap, sync::Arc};

use egui::{Frame, Key, Margin, Ui};
use muster_base::{
    ids::{NodeId, ReviewId, WorkspaceId},
    time::Date,
};
use muster_core::{navigation::screen::Screen, plan::describe_ended_acceptances, text::i18n::tr};
use muster_model::{rights::Permission, snapshot::Review};
use muster_scoring::framework::Framework;
use muster_sync::node::state::SyncedWorkspace;
use muster_system::local_time;

use self::grid::data::NameDisplay;
use crate::{
    command::Effect,
    page::{PageContext, evidence, keys, memo::PageMemo, question_list::QuestionScroll, rights},
    theme::{self, icon},
    widgets::{Button, layout, picker, text},
};
use data::{Agenda, AgreeCard, AgreePlace, AgreementForm, DiscussPage};

/// State of Discuss, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct PageState {
    /// On Discuss.
    pub page: DiscussState,
    /// In the grid of all questions on Discuss.
    pub grid: grid::GridState,
    /// On Conflicts.
    pub conflicts: conflicts::ConflictsState,
}

/// Choices and input on Discuss.
#[derive(Debug, Default)]
pub struct DiscussState {
    tab: DiscussTab,
    /// The tab that another page has asked for.
    requested_tab: Option<DiscussTab>,
    pub(crate) checks: check_form::CheckForms,
    check_lists: PageMemo<ReviewId, checks::CheckLists>,
    ended_acceptances: PageMemo<(ReviewId, Date), Vec<String>>,
    forms: BTreeMap<AgreePlace, AgreementForm>,
    comments: BTreeMap<AgreePlace, String>,
    /// Whether the field for the reason gets the focus, because the choice that was just made needs
    /// one.
    asks_for_reason: bool,
    /// Whether all answers and the comments are shown below the levels.
    shows_details: bool,
    /// Whether the page has the tab with people's concerns.
    has_concerns: bool,
    page: PageMemo<(ReviewId, NameDisplay), DiscussPage>,
    agenda: PageMemo<(ReviewId, Option<NodeId>), Agenda>,
    card: PageMemo<(ReviewId, NodeId, NameDisplay), Option<AgreeCard>>,
    scroll: QuestionScroll,
    /// Order of the questions when the page was opened. It stays until the page is left, so that a
    /// recorded agreed answer doesn't move its question.
    order: Option<(ReviewId, Vec<NodeId>)>,
    /// The question that another page showed last. Discuss doesn't begin with it, because nobody
    /// asked for it here.
    left_over: Option<NodeId>,
}

/// A part of the page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum DiscussTab {
    #[default]
    ToDecide,
    AllQuestions,
    Checks,
    InWords,
}

/// Values by review and question.
type ByQuestion<T> = Vec<(ReviewId, NodeId, T)>;

impl DiscussState {
    /// Returns to the first tab and forgets the order of the questions, because another page shows
    /// `question`.
    pub fn leave(&mut self, question: Option<&NodeId>) {
        if self.order.take().is_some() {
            self.agenda = PageMemo::default();
        }
        self.tab = DiscussTab::ToDecide;
        self.left_over = question.cloned();
    }

    /// Returns the agreed answers and comments of `workspace` that were entered and aren't recorded
    /// yet.
    pub fn unsaved(
        &self,
        workspace: WorkspaceId,
    ) -> (ByQuestion<AgreementForm>, ByQuestion<String>) {
        (unsaved_entries(&self.forms, workspace), unsaved_entries(&self.comments, workspace))
    }

    /// Restores input of an earlier session, unless the same field has new input.
    pub fn restore(
        &mut self,
        workspace: WorkspaceId,
        forms: ByQuestion<AgreementForm>,
        comments: ByQuestion<String>,
    ) {
        for (review, question, form) in forms {
            self.forms.entry(AgreePlace { workspace, review, question }).or_insert(form);
        }
        for (review, question, text) in comments {
            let place = AgreePlace { workspace, review, question };
            let comment = self.comments.entry(place).or_default();
            if comment.is_empty() {
                *comment = text;
            }
        }
    }
}

fn unsaved_entries<T: Clone + Default + PartialEq>(
    entries: &BTreeMap<AgreePlace, T>,
    workspace: WorkspaceId,
) -> ByQuestion<T> {
    let unsaved =
        entries.iter().filter(|(place, it)| place.workspace == workspace && **it != T::default());
    unsaved.map(|(place, it)| (place.review, place.question.clone(), it.clone())).collect()
}

/// Shows `question` with its levels.
pub(crate) fn show_question(cx: &mut PageContext<'_, PageState>, question: &NodeId) {
    cx.page_state.page.tab = DiscussTab::ToDecide;
    cx.shared.filter.clear();
    cx.push_effect(Effect::ShowQuestion(Some(question.clone())));
}

/// Goes to `tab`.
pub(crate) fn show_tab(cx: &mut PageContext<'_, PageState>, tab: DiscussTab) {
    cx.page_state.page.requested_tab = Some(tab);
    cx.push_effect(Effect::Go(Screen::Discuss));
}

/// Draws Discuss.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    handle_keys(ui, cx);
    evidence::poll_file_tasks(ui.ctx(), cx);
    if let Some(tab) = cx.page_state.page.requested_tab.take() {
        cx.page_state.page.tab = tab;
    }
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else {
        return rights::draw_no_review(ui, cx, icon::HANDSHAKE, tr!("agree-no-review"));
    };
    let Some(framework) = cx.framework() else {
        layout::empty(ui, icon::HANDSHAKE, tr!("agree-on-their-way"), None);
        return;
    };
    if let Some(notice) = grid::data::blind_phase_notice(&synced.workspace, review) {
        let can_end = cx.why_not(Permission::Reveal(review.id)).is_none();
        let next = if can_end { Screen::Collect } else { Screen::Answer };
        if layout::empty(ui, icon::EYE_OFF, notice, Some(next.go_title())) {
            cx.push_effect(Effect::Go(next));
        }
        return;
    }
    let names = cx.page_state.grid.names();
    let compute = || DiscussPage::new(&synced.workspace, review, framework, names);
    let page = cx.page_state.page.page.get_or_compute(synced, (review.id, names), compute);
    cx.page_state.page.has_concerns = page.concerns > 0;
    let is_opening =
        cx.page_state.page.order.is_none() && cx.page_state.page.tab == DiscussTab::ToDecide;
    let agenda = cached_agenda(cx, synced, review, framework);
    if is_opening && agenda.rows.is_empty() && page.concerns > 0 {
        cx.page_state.page.tab = DiscussTab::InWords;
    }
    draw_head(ui, cx, &page);
    match cx.page_state.page.tab {
        DiscussTab::ToDecide => agenda::ui(ui, cx, synced, &agenda),
        DiscussTab::AllQuestions => grid::ui(ui, cx, synced),
        DiscussTab::InWords => answers::draw_in_words(ui, cx, &page),
        DiscussTab::Checks => checks::ui(ui, cx, synced),
    }
}

/// Returns the agenda. It is computed again only if one of its inputs changed.
fn cached_agenda(
    cx: &mut PageContext<'_, PageState>,
    synced: &Arc<SyncedWorkspace>,
    review: &Review,
    framework: &Framework,
) -> Arc<Agenda> {
    let DiscussState { agenda, order, left_over, tab, .. } = &mut cx.page_state.page;
    let left_over = left_over.take();
    let question = cx.state.question.as_ref().filter(|it| Some(*it) != left_over.as_ref());
    let agenda = agenda.get_or_compute(synced, (review.id, question.cloned()), || {
        let kept = order.take().filter(|&(id, _)| id == review.id).map(|(_, questions)| questions);
        let kept = kept.unwrap_or_else(|| Agenda::order(&synced.workspace, review));
        let agenda = Agenda::new(&synced.workspace, review, framework, question, &kept);
        *order = Some((review.id, kept));
        agenda
    });
    if *tab == DiscussTab::ToDecide && agenda.current != cx.state.question {
        cx.push_effect(Effect::ShowQuestion(agenda.current.clone()));
    }
    agenda
}

fn handle_keys(ui: &Ui, cx: &mut PageContext<'_, PageState>) {
    let is_full_screen = cx.state.is_full_screen();
    let all = [Key::H, Key::F, Key::Escape];
    let keys = all.get(..if is_full_screen { 3 } else { 2 }).unwrap_or_default();
    match keys::pressed_key(ui.ctx(), cx.state, keys) {
        Some(Key::H) => cx.page_state.grid.hides_names = !cx.page_state.grid.hides_names,
        Some(_) => cx.push_effect(Effect::SetFullScreen(!is_full_screen)),
        None => {}
    }
}

/// Lists the accepted risks whose time is over. They are decided on Plan.
fn draw_ended_acceptances(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some((synced, review)) = cx.synced_workspace().zip(cx.review()) else { return };
    let today = local_time::local_day(cx.now);
    let compute = || describe_ended_acceptances(&synced.workspace, review, today);
    let ended =
        cx.page_state.page.ended_acceptances.get_or_compute(synced, (review.id, today), compute);
    if ended.is_empty() {
        return;
    }
    layout::folded(ui, &tr!("agree-ended-acceptances", n = ended.len()), |ui| {
        for line in ended.iter() {
            text::body(ui, line);
        }
        if Button::link(Screen::Plan.go_title()).ui(ui).clicked() {
            cx.push_effect(Effect::Go(Screen::Plan));
        }
    });
}

/// Draws title, tabs and the remark. In full screen the question takes their place.
fn draw_head(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &DiscussPage) {
    if cx.state.is_full_screen() && cx.page_state.page.tab == DiscussTab::ToDecide {
        return ui.add_space(theme::S);
    }
    let top = if layout::has_little_height(ui) { 8 } else { 24 };
    Frame::new().inner_margin(Margin { left: 24, right: 24, top, bottom: 8 }).show(ui, |ui| {
        if cx.page_state.page.tab == DiscussTab::ToDecide {
            ui.set_max_width(ui.available_width().min(theme::WIDE));
        }
        ui.horizontal_wrapped(|ui| {
            ui.horizontal(|ui| text::title(ui, Screen::Discuss.title()));
            draw_tabs(ui, cx, page);
            if ui.available_size_before_wrap().x < view_buttons_width(ui) {
                return draw_view_buttons(ui, cx);
            }
            layout::at_right(ui, |ui| draw_view_buttons(ui, cx));
        });
        if !page.remark.is_empty() && !layout::has_little_height(ui) {
            text::muted(ui, &page.remark);
        }
        let n = page.unanimous.len();
        if n > 0 && cx.page_state.page.tab == DiscussTab::ToDecide {
            let label = tr!("agree-unanimous", n = n);
            if Button::secondary(&label).ignores_enter().why_not(cx.read_only()).ui(ui).clicked() {
                cx.apply(&page.unanimous);
            }
        }
        draw_ended_acceptances(ui, cx);
    });
}

fn draw_tabs(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &DiscussPage) {
    let to_decide = tr!("agree-to-decide", n = page.undecided);
    let mut tabs = vec![
        (DiscussTab::ToDecide, to_decide.as_str()),
        (DiscussTab::AllQuestions, tr!("agree-all")),
    ];
    let may_judge = cx.review().is_some_and(|it| checks::may_judge(cx, it));
    let current = &mut cx.page_state.page.tab;
    if may_judge || page.has_checks || *current == DiscussTab::Checks {
        tabs.push((DiscussTab::Checks, tr!("agree-checks")));
    }
    let concerns = tr!("agree-concerns", n = page.concerns);
    if page.concerns > 0 {
        tabs.push((DiscussTab::InWords, &concerns));
    } else if !page.in_words.is_empty() || (may_judge && !page.quotable.is_empty()) {
        tabs.push((DiscussTab::InWords, tr!("agree-in-their-words")));
    }
    if picker::one_of(ui, tr!("agree-which"), current, tabs) {
        cx.shared.filter.clear();
        // A question that was only looked at in the grid doesn't join the agenda.
        cx.push_effect(Effect::ShowQuestion(None));
    }
}

/// Returns the most room that [`draw_view_buttons`] takes.
fn view_buttons_width(ui: &Ui) -> f32 {
    picker::chip_width(ui, None, tr!("agree-full-screen"), "") + 3.0 * theme::XL
}

/// Draws the button for the full screen, and there also the one that hides names.
fn draw_view_buttons(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let hides_names = cx.page_state.grid.hides_names;
    let (eye, name) = if hides_names {
        (icon::EYE_OFF, tr!("agree-show-names"))
    } else {
        (icon::EYE, tr!("agree-hide-names"))
    };
    let is_full_screen = cx.state.is_full_screen();
    if (is_full_screen || hides_names)
        && Button::icon_only(eye, name).key("H").selected(hides_names).ui(ui).clicked()
    {
        cx.page_state.grid.hides_names = !hides_names;
    }
    let button = if is_full_screen {
        Button::icon_only(icon::X, tr!("agree-leave-full-screen"))
    } else {
        Button::secondary(tr!("agree-full-screen")).hint(tr!("agree-full-screen-hint"))
    };
    if button.key("F").ui(ui).clicked() {
        cx.push_effect(Effect::SetFullScreen(!is_full_screen));
    }
}
