//! The end of answering: what is still missing, or where the answers are now.
//!
//! A person alone goes on to the result, and a facilitator to Collect. Only a respondent stays,
//! because their answers still have to reach a facilitator.

use egui::Ui;
use muster_base::{ids::NodeId, time::Timestamp};
use muster_core::{
    brief::{describe_recalculation, settled_tier},
    collect::delivery::{self, EmailOffer},
    navigation::{UserPart, screen::Screen},
    people::devices::DeviceAgreement,
    setup::silence::Silence,
    text::{i18n::tr, labels},
};
use muster_intake::ask::answers::EmailedWork;
use muster_model::{
    control::Member,
    review::{SubmitAfterSaving, SubmitAnswers},
    snapshot::{Phase, Review, Workspace},
};
use muster_sync::node::state::{SyncedWorkspace, delivery::DeliveryStage};
use muster_system::local_time;

use super::{
    AnswerPageState,
    data::{AnswerContext, AnswerPage},
};
use crate::{
    command::Effect,
    page::{PageContext, ShownReview, answer_check},
    route::Route,
    theme::{self, icon},
    widgets::{
        Button, feedback, form, layout,
        status::{self, StatusCard},
        text,
    },
};

/// Width of the page.
const WIDTH: f32 = 560.0;

/// Returns whether the page opens on its ending: for a respondent who has submitted or has only
/// that left to do, and for an observer.
pub(super) fn comes_first(context: &AnswerContext<'_>) -> bool {
    let has_submitted = context.lane().is_some_and(|it| it.submitted.is_some());
    let may_answer = context.workspace.own_member().is_some_and(Member::may_answer);
    let is_ready = context.has_drafts() && context.progress(&context.mine()).is_complete();
    let is_done = (has_submitted && context.sealed_note().is_none()) || is_ready || !may_answer;
    UserPart::of(context.workspace) == UserPart::TakesPart && is_done
}

fn own_context<'a>(cx: &'a PageContext<'_, AnswerPageState>) -> Option<AnswerContext<'a>> {
    let ShownReview { workspace, review, framework } = cx.shown()?;
    let pending = &cx.page_state.pending;
    Some(AnswerContext { workspace, review, framework, guest: None, pending })
}

/// Returns whether the user has entered something in the review shown that only Send passes on.
pub fn has_unsent_input(cx: &PageContext<'_, AnswerPageState>) -> bool {
    let Some(context) = own_context(cx) else { return false };
    let is_typing =
        cx.page_state.typed.iter().any(|(place, it)| it.dirty && context.contains(place));
    context.refusal().is_none()
        && (context.has_drafts() || is_typing && context.workspace.keeps_drafts(context.review))
}

/// Returns whether the user has answered all their questions, or has sent them before.
pub fn is_ready_to_send(cx: &PageContext<'_, AnswerPageState>) -> bool {
    let Some(context) = own_context(cx) else { return false };
    let page = AnswerPage::new(&context, None, &cx.page_state.flagged, None);
    page.progress.is_complete()
        || page.is_submitted
        || page.has_unsent_changes
        || page.changes.is_some_and(|it| it.open_rows().next().is_none())
}

/// Shows Answer, and does there what its last button does.
pub fn send(cx: &mut PageContext<'_, AnswerPageState>) {
    cx.page_state.is_send_requested = true;
    cx.push_effect(Effect::Go(Screen::Answer));
}

/// Returns the label of the button that follows the last answer.
pub(super) fn last_step_label(cx: &PageContext<'_, AnswerPageState>) -> &'static str {
    match cx.workspace().map(UserPart::of) {
        _ if cx.page_state.guest.is_some() => tr!("answer-finish-interview"),
        Some(UserPart::Alone) => tr!("agree-to-result"),
        Some(UserPart::Leads) => tr!("answer-finish"),
        Some(UserPart::TakesPart) | None => tr!("answer-send"),
    }
}

/// Ends answering if nothing is missing. Otherwise shows what is.
pub(super) fn finish(cx: &mut PageContext<'_, AnswerPageState>, now: f64) {
    // No text is saved while a file is being attached.
    cx.page_state.is_send_requested = cx.state.attaching > 0;
    if cx.page_state.is_send_requested {
        return;
    }
    // All typed text is saved first, so that a submission includes it.
    super::save_typed(cx, now, |_, _| true);
    if cx.page_state.guest.is_none() {
        super::changes::keep_rest(cx, now);
    }
    let Some(ShownReview { workspace, review, framework }) = cx.shown() else {
        return;
    };
    // The last answer may have been given in this frame, after the page model was computed.
    let state = &*cx.page_state;
    let context =
        AnswerContext { workspace, review, framework, guest: state.guest, pending: &state.pending };
    let page = AnswerPage::new(&context, None, &state.flagged, None);
    let can_save_all = state.find_unsaveable(&context, local_time::local_day(cx.now)).is_empty();
    let is_untouched_interview = state.guest.is_some() && page.progress.answered == 0;
    if page.why_not.is_some()
        || (can_save_all
            && (page.progress.unanswered() == 0
                || page.has_unsent_changes
                || is_untouched_interview))
    {
        go_on(cx, &page);
    } else {
        show(cx);
    }
}

fn show(cx: &mut PageContext<'_, AnswerPageState>) {
    cx.page_state.is_at_end = true;
    cx.push_effect(Effect::ShowQuestion(None));
}

/// Returns the submission that is still to be made. A person alone makes none.
fn submission(cx: &PageContext<'_, AnswerPageState>, page: &AnswerPage) -> Option<SubmitAnswers> {
    let is_needed = !page.is_submitted && UserPart::of(cx.workspace()?) != UserPart::Alone;
    is_needed.then_some(SubmitAnswers { review: cx.review()?.id, guest: cx.page_state.guest })
}

/// Submits the answers where others wait for them, and goes to the next step.
fn go_on(cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    if let Some(submit) = submission(cx, page) {
        if cx.prepare(&submit).is_ok() {
            cx.apply(&submit);
        } else if page.progress.answered > 0
            && let Ok(prepared) = cx.prepare(&SubmitAfterSaving(submit))
        {
            cx.run(prepared);
        }
    }
    show(cx);
    match UserPart::of(workspace) {
        UserPart::Leads if review.phase() == Phase::Collecting => {
            cx.push_effect(Effect::Go(Screen::Collect));
        }
        UserPart::Alone | UserPart::Leads => cx.push_effect(Effect::Go(Screen::Result)),
        UserPart::TakesPart => {}
    }
}

/// Draws the ending.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    if page.lines.is_empty() && !cx.page_state.is_at_end {
        layout::empty(ui, icon::LIST_CHECKS, tr!("answer-no-question"), None);
        return;
    }
    let indent = layout::centring_indent(ui, WIDTH);
    let above = ui.available_height() * 0.18;
    layout::indented_column(ui, WIDTH, indent, |ui| {
        ui.add_space(above);
        form::begin(ui, "ending");
        let is_respondent =
            cx.workspace().is_some_and(|it| UserPart::of(it) == UserPart::TakesPart);
        if let Some(question) = cx.page_state.unsaveable.keys().next().cloned() {
            draw_unsaveable(ui, cx, question);
        } else if cx.state.saving > 0 {
            feedback::waiting(ui, tr!("answer-standing-saving"));
        } else if page.why_not.is_some() || (is_respondent && page.is_submitted) {
            draw_delivery(ui, cx, page);
        } else {
            draw_missing(ui, cx, page);
        }
        ui.add_space(theme::XL);
        draw_request(ui, cx);
        answer_check::draw_own(ui, cx);
    });
}

/// Draws the verification words, and the way to another invitation after a refusal.
fn draw_request(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>) {
    let Some(synced) = cx.synced_workspace() else { return };
    text::optional(ui, text::body, &delivery::describe_words(synced).unwrap_or_default());
    let is_refused = synced.sync.joining.as_ref().is_some_and(|it| it.refusal.is_some());
    if is_refused && Button::secondary(tr!("join-other-ticket")).ui(ui).clicked() {
        cx.push_effect(Effect::Go(Screen::Join));
    }
}

/// Draws the state of a request to join whose invitation has no questions.
pub(super) fn draw_joining(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    note: &delivery::DeliveryNote,
) {
    let indent = layout::centring_indent(ui, WIDTH);
    let above = ui.available_height() * 0.18;
    layout::indented_column(ui, WIDTH, indent, |ui| {
        ui.add_space(above);
        let card = StatusCard {
            icon: icon::CLOCK,
            pair: theme::colors(ui).info,
            headline: &note.headline,
            sentence: &note.sentence,
        };
        status::card(ui, &card, |ui| {
            let Some(file) = &note.file else { return };
            if Button::secondary(&file.label).ui(ui).clicked() {
                cx.route(Route::SaveBundleFor(None));
            }
            if Button::link(tr!("delivery-import")).ui(ui).clicked() {
                cx.route(Route::OpenFile);
            }
        });
        ui.add_space(theme::M);
        draw_request(ui, cx);
    });
}

fn draw_message(ui: &mut Ui, headline: &str, sentence: &str) {
    text::announce(&text::display(ui, headline), headline);
    text::body(ui, sentence);
    ui.add_space(theme::M);
}

fn show_answers(cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    if super::changes::shown(cx.page_state, page).is_some() {
        return return_to(cx, None);
    }
    cx.page_state.shows_list = true;
    return_to(cx, page.questions().first().copied());
}

fn return_to(cx: &mut PageContext<'_, AnswerPageState>, question: Option<&NodeId>) {
    cx.page_state.is_at_end = false;
    cx.push_effect(Effect::ShowQuestion(question.cloned()));
}

/// Names input that can't be saved yet, such as “not applicable” without a reason.
fn draw_unsaveable(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, first: NodeId) {
    let Some(framework) = cx.framework() else { return };
    let questions = cx.page_state.unsaveable.keys().filter_map(|it| framework.node(it));
    let names: Vec<&str> = questions.map(|it| framework.short_title(it)).collect();
    let sentence = tr!("answer-sum-unsaveable-means", names = labels::join_names(&names));
    draw_message(ui, &tr!("answer-sum-unsaveable", n = names.len()), &sentence);
    if Button::primary(tr!("answer-show-unsaveable")).ui(ui).clicked() {
        cx.page_state.is_at_end = false;
        cx.push_effect(Effect::ShowQuestion(Some(first)));
    }
}

/// Draws the choice between the unanswered questions and going on without them.
fn draw_missing(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    let n = page.progress.unanswered();
    if n == 0 || page.has_unsent_changes {
        if has_unsent_input(cx)
            && let Some(ShownReview { workspace, review, .. }) = cx.shown()
        {
            let status = delivery::describe_drafts(workspace, review);
            draw_message(ui, &status.headline, &status.sentence);
        } else {
            draw_message(ui, tr!("answer-all-answered"), tr!("answer-can-change"));
        }
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().interact_size.y = theme::FIELD;
            if Button::primary(last_step_label(cx)).ui(ui).clicked() {
                go_on(cx, page);
            }
            if Button::link(tr!("answer-change")).ui(ui).clicked() {
                show_answers(cx, page);
            }
        });
        return;
    }
    draw_message(ui, &tr!("answer-missing", n = n), tr!("answer-missing-means"));
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().interact_size.y = theme::FIELD;
        if Button::primary(&tr!("answer-missing-show", n = n)).ui(ui).clicked() {
            show_missing(cx, page);
        }
        super::changes::draw_keep_rest(ui, cx, page);
        let label = tr!("answer-missing-skip", step = last_step_label(cx));
        let why_not = submission(cx, page).and_then(|it| cx.prepare(&it).err());
        if Button::secondary(&label).why_not(why_not.as_deref()).ui(ui).clicked() {
            go_on(cx, page);
        }
    });
}

fn show_missing(cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    cx.page_state.filter = None;
    return_to(cx, page.first_missing());
}

/// Draws where the user's answers are, with the button that emails them if that helps.
fn draw_delivery(ui: &mut Ui, cx: &mut PageContext<'_, AnswerPageState>, page: &AnswerPage) {
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else { return };
    let note = delivery::describe_delivery(synced, review, cx.state.background, cx.now);
    let stage = synced.sync.deliveries.get(&review.id).map(|it| it.stage);
    let is_open = review.phase() == Phase::Collecting;
    let (headline, sentence) = match &note {
        Some(note) => (note.headline.clone(), note.sentence_in_window()),
        None if is_open => {
            let sentence = page.why_not.as_deref().unwrap_or(tr!("answer-can-change"));
            (tr!("answer-collecting").to_owned(), sentence.to_owned())
        }
        None => describe_result(synced, review, cx.now),
    };
    let unanswered = delivery::count_remaining(&synced.workspace, review);
    let colors = theme::colors(ui);
    let email = note.and_then(|it| it.email);
    let silence = Silence { workspace: &synced.workspace, sync: &synced.sync, now: cx.now };
    let is_done = stage.map_or(!is_open, |it| it == DeliveryStage::Delivered)
        && silence.describe_outdated(review).is_none();
    let (icon, pair) = match email {
        Some(EmailOffer::Needed | EmailOffer::Again) => (icon::MAIL, colors.info),
        None if is_done => (icon::CHECK, colors.good),
        Some(EmailOffer::Instead) | None => (icon::CLOCK, colors.info),
    };
    status::card(ui, &StatusCard { icon, pair, headline: &headline, sentence: &sentence }, |ui| {
        ui.spacing_mut().interact_size.y = theme::FIELD;
        if let Some((offer, delivery)) = email.zip(synced.sync.deliveries.get(&review.id)) {
            let label = tr!(
                "delivery-email",
                name = labels::member_name(&synced.workspace, delivery.facilitator)
            );
            let button = match offer {
                EmailOffer::Needed => Button::primary(&label).ignores_enter(),
                EmailOffer::Instead => Button::secondary(tr!("delivery-email-instead")),
                EmailOffer::Again => Button::link(tr!("delivery-email-again")),
            };
            if button.why_not(cx.read_only()).ui(ui).clicked() {
                cx.route(Route::Email(EmailedWork::Answers));
            }
        }
        let rest = tr!("answer-missing-rest", n = unanswered);
        let needs_email = email == Some(EmailOffer::Needed);
        let style = if needs_email { Button::secondary } else { Button::primary };
        if unanswered > 0 && style(&rest).ui(ui).clicked() {
            show_missing(cx, page);
        }
        let style = if unanswered > 0 { Button::secondary } else { Button::primary };
        if email.is_none() && !is_open && style(tr!("agree-to-result")).ui(ui).clicked() {
            cx.push_effect(Effect::Go(Screen::Result));
        }
        draw_own_actions(ui, cx, &synced.workspace, review);
        let label = if is_open && page.why_not.is_none() {
            tr!("answer-change")
        } else {
            tr!("answer-read")
        };
        if Button::link(label).ui(ui).clicked() {
            show_answers(cx, page);
        }
    });
}

/// Draws the link to the user's open actions, once the review is finished.
fn draw_own_actions(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    workspace: &Workspace,
    review: &Review,
) {
    let Some(plan) = workspace.plans.get(&workspace.planned_in(review)) else { return };
    let n = plan.work().filter(|it| !it.is_closed() && it.is_assigned_to(workspace.me)).count();
    if n > 0
        && review.phase() == Phase::Finished
        && Button::link(&tr!("answer-own-actions", n = n)).ui(ui).clicked()
    {
        cx.push_effect(Effect::Go(Screen::Plan));
    }
}

/// Returns the headline and the sentence after collecting: the tier, and how many devices have it.
fn describe_result(synced: &SyncedWorkspace, review: &Review, now: Timestamp) -> (String, String) {
    let headline = match settled_tier(&synced.workspace, review) {
        Some(tier) if review.phase() == Phase::Finished => tr!("answer-tier", tier = tier),
        Some(tier) => tr!("answer-tier-so-far", tier = tier),
        None => tr!("answer-collected").to_owned(),
    };
    if let Some(both) = describe_recalculation(&synced.workspace, review) {
        return (headline, format!("{both}."));
    }
    let agreement = DeviceAgreement::new(synced, Some(review), now);
    (
        headline,
        agreement.map_or_else(|| tr!("answer-collected-means").to_owned(), |it| it.headline()),
    )
}
