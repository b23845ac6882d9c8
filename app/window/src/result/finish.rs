//! The dialog that signs and finishes a review.

use egui::{CornerRadius, Frame, Margin, RichText, TextStyle, Ui};
use muster_base::{
    ids::{Name, ReviewId},
    time::Date,
};
use muster_core::{
    caution::describe_caution,
    navigation::{self, screen::Screen},
    plan::PlanView,
    text::{advice::Advice, i18n::tr},
};
use muster_intake::response::waiting;
use muster_model::{
    content::finding::FindingState,
    intent::{Caution, Changeset},
    plan::SetFindingState,
    review::FinishReview,
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_report::profile;
use muster_scoring::answer::judgement::JudgementKey;
use muster_sync::node::command::Committed;

use super::{PageState, ShownReview};
use crate::{
    command::Effect,
    page::{PageContext, names},
    route::Route,
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, text,
    },
};

/// State of the dialog.
#[derive(Debug)]
pub(super) struct FinishDialog {
    review: ReviewId,
    recovered: Vec<RecoveredFinding>,
    task: Task<Committed>,
}

/// An open finding whose rating has recovered.
#[derive(Debug)]
struct RecoveredFinding {
    id: Name,
    title: String,
    is_ticked: bool,
}

impl FinishDialog {
    pub(super) fn new(workspace: &Workspace, review: &Review, today: Date) -> Self {
        let plan = PlanView::new(workspace, review, today);
        // A better rating needn't cure a fault that a person described.
        let recovered = plan.recovered().map(|it| RecoveredFinding {
            id: it.finding.id.clone(),
            title: it.finding.title.clone(),
            is_ticked: it.listed.is_unworded(),
        });
        Self { review: review.id, recovered: recovered.collect(), task: Task::Idle }
    }

    fn prepare(&self, cx: &PageContext<'_, PageState>) -> Result<Changeset, String> {
        let finish = FinishReview { review: self.review, note: String::new() };
        let ticked = self.recovered.iter().filter(|it| it.is_ticked);
        let fixes: Vec<_> = ticked
            .map(|it| SetFindingState::new(finish.review, it.id.clone(), FindingState::Fixed))
            .collect();
        Ok(cx.prepare(&fixes)?.then(cx.prepare(&finish)?))
    }
}

/// A button of the dialog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Choice {
    Finish,
    TakeALook,
    Cancel,
}

/// Draws the button that opens the dialog, if the user may finish the review.
pub(super) fn draw_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
) {
    let button =
        Button::secondary(tr!("results-finish-review")).ignores_enter().why_not(cx.read_only());
    if shown.workspace.may(Permission::CloseReview(shown.review.id)).is_ok()
        && button.ui(ui).clicked()
    {
        super::begin_finishing(cx);
    }
}

/// Draws the dialog while it is open.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    let open = cx.page_state.page.finish.take().filter(|it| it.review == shown.review.id);
    let Some(mut state) = open else { return };
    if !shown.review.can_be_amended() {
        return;
    }
    state.task.poll();
    match dialog::show(ui, tr!("results-finish-dialog"), 520.0, |ui| {
        draw_content(ui, cx, shown, &mut state)
    }) {
        DialogResult::Open => {}
        DialogResult::With(Choice::Finish) => {
            let renames = names::confirm(cx);
            // Another review that still runs would otherwise take its place.
            cx.push_effect(Effect::ShowReview(shown.review.id));
            state.task = match cx.prepare(&renames).and_then(|it| Ok(it.then(state.prepare(cx)?))) {
                Ok(changeset) => cx.commit_task(changeset),
                Err(reason) => Task::Done(Err(Advice::new(reason, ""))),
            };
        }
        DialogResult::With(Choice::TakeALook) => {
            let replies = waiting::about_questions(shown.workspace, shown.review);
            if !replies.is_empty() {
                return cx.route(Route::PreviewReplies(replies, Vec::new()));
            }
            return show_cause(cx, state.prepare(cx).unwrap_or_default().cautions().first());
        }
        DialogResult::With(Choice::Cancel) | DialogResult::Dismissed => return,
    }
    cx.page_state.page.finish = Some(state);
}

fn draw_content(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    state: &mut FinishDialog,
) -> Option<Choice> {
    let changeset = state.prepare(cx);
    dialog::head(ui, tr!("results-finish-dialog"), tr!("results-finish-means"));
    let (missing_name, takes_a_look) = dialog::scrolled(ui, |ui| {
        if let Some(page) = super::visible_page(cx, shown).as_ref() {
            // Ticking changes the number of open findings.
            let headline = if state.recovered.is_empty() {
                page.view.title()
            } else {
                format!("{}.", page.view.headline)
            };
            draw_headline(ui, &headline);
        }
        let missing_name = names::draw_fields(ui, cx);
        ui.scope(|ui| draw_author(ui, cx, shown));
        draw_recovered(ui, &mut state.recovered);
        feedback::failure(ui, state.task.error());
        let replies = waiting::about_questions(shown.workspace, shown.review);
        let unclear: usize = replies.iter().map(|it| it.answers.len()).sum();
        let warning = match &changeset {
            Err(reason) => Some(reason.clone()),
            Ok(_) if state.task.value().is_some() => {
                Some(tr!("results-finish-result-moved").to_owned())
            }
            Ok(_) if unclear > 0 => Some(tr!("results-finish-unclear", n = unclear)),
            Ok(changeset) => changeset
                .cautions()
                .first()
                .map(|it| describe_caution(shown.workspace, it).headline)
                .or_else(|| has_rival_edits(cx).then(|| tr!("plan-conflict").to_owned())),
        };
        (missing_name, warning.is_some_and(|it| draw_warning(ui, &it)))
    });
    let is_busy = state.task.is_running() || cx.page_state.page.author.saving.poll().is_running();
    let why_not = changeset
        .as_ref()
        .err()
        .map(String::as_str)
        .or(missing_name)
        .or(is_busy.then_some(tr!("results-finish-running")));
    let finish = Button::primary(tr!("results-finish-now")).ignores_enter().why_not(why_not);
    let choice =
        dialog::confirm(ui, finish).map(|it| if it { Choice::Finish } else { Choice::Cancel });
    choice.or(takes_a_look.then_some(Choice::TakeALook))
}

fn has_rival_edits(cx: &PageContext<'_, PageState>) -> bool {
    cx.shown().is_some_and(|shown| {
        shown.workspace.rival_edits().iter().any(|it| it.assessment == shown.review.assessment)
    })
}

fn draw_recovered(ui: &mut Ui, findings: &mut [RecoveredFinding]) {
    if !findings.is_empty() {
        text::caption(ui, tr!("results-finish-recovered"));
    }
    for it in findings {
        it.is_ticked = field::tick(ui, &it.title, it.is_ticked).unwrap_or(it.is_ticked);
    }
}

fn draw_headline(ui: &mut Ui, headline: &str) {
    let frame = Frame::new()
        .fill(theme::banner::GROUND)
        .corner_radius(CornerRadius::same(theme::CORNER_CARD));
    frame.inner_margin(Margin::same(20)).show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.label(
            RichText::new(headline)
                .text_style(TextStyle::Heading)
                .size(20.0)
                .color(theme::banner::REACHED.ink),
        );
    });
    ui.add_space(theme::S);
}

/// Draws the amber line. Returns whether its link was pressed.
fn draw_warning(ui: &mut Ui, warning: &str) -> bool {
    let pair = theme::colors(ui).warn;
    let mut is_pressed = false;
    ui.add_space(theme::S);
    let frame = Frame::new().fill(pair.fill).corner_radius(CornerRadius::same(theme::CORNER));
    frame.inner_margin(Margin::symmetric(14, 6)).show(ui, |ui| {
        layout::row_with_controls(
            ui,
            |ui| is_pressed = Button::link(tr!("results-finish-look")).ui(ui).clicked(),
            |ui| ui.add(egui::Label::new(RichText::new(warning).color(pair.ink)).wrap()),
        );
    });
    is_pressed
}

/// Goes to the place where `caution` can be settled.
fn show_cause(cx: &mut PageContext<'_, PageState>, caution: Option<&Caution>) {
    match caution {
        Some(Caution::NeedsCheck(..)) => cx.route(Route::Checks),
        Some(Caution::Disagreement(_, question, _) | Caution::DecisionOutdated(_, question)) => {
            cx.effects.extend([
                Effect::ShowQuestion(Some(question.clone())),
                Effect::Go(Screen::Discuss),
            ]);
        }
        Some(Caution::UnratedEssential(_, question)) => {
            let page = cx.shown().and_then(|it| navigation::rating_page(it.workspace, it.review));
            super::why::go_to(cx, page.unwrap_or(Screen::Discuss), question);
        }
        Some(Caution::ConflictingAgreements(..)) => cx.push_effect(Effect::Go(Screen::Discuss)),
        None if has_rival_edits(cx) => cx.push_effect(Effect::Go(Screen::Conflicts)),
        Some(Caution::SummaryOutdated | Caution::Clock(_)) | None => {}
        Some(_) => cx.push_effect(Effect::Go(Screen::Collect)),
    }
}

/// The author line of this device's profile. The fingerprint covers it, so it is saved before the
/// user signs.
#[derive(Debug, Default)]
pub(super) struct AuthorOffer {
    text: String,
    is_declined: bool,
    saving: Task<Committed>,
}

/// Names the profile's author in the review shown, unless the user has declined that.
pub(super) fn offer_author(cx: &mut PageContext<'_, PageState>) {
    cx.page_state.page.author.text = cx.state.read_author();
    let (Some(shown), offer) = (cx.shown(), &cx.page_state.page.author) else { return };
    if !offer.is_declined
        && let Some(naming) = profile::name_author(shown.workspace, shown.review, &offer.text)
        && let Ok(changeset) = cx.prepare(&naming)
    {
        cx.page_state.page.author.saving = cx.commit_task(changeset);
    }
}

fn draw_author(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    let offer = &mut cx.page_state.page.author;
    let named = shown.review.settings.judged_text(&JudgementKey::PreparedBy);
    if offer.text.is_empty()
        || named.is_some_and(|it| it != offer.text)
        || profile::was_signed(shown.workspace, shown.review)
    {
        return;
    }
    feedback::failure(ui, offer.saving.error());
    let label = tr!("brief-prepared-by-name", name = &offer.text);
    let Some(is_wanted) = field::tick(ui, &label, named.is_some()) else { return };
    offer.is_declined = !is_wanted;
    let change = profile::set_author(shown.review, if is_wanted { &offer.text } else { "" });
    cx.page_state.page.author.saving = match cx.prepare(&change) {
        Ok(changeset) => cx.commit_task(changeset),
        Err(reason) => Task::Done(Err(Advice::new(reason, ""))),
    };
}
