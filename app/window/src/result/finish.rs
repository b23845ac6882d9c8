//! The dialog that checks, signs and closes a review, and the one that closes it without a signature.

use egui::Ui;
use muster_model::{
    ids::ReviewId,
    intent::{Caution, CloseReview, EditPlan, FinishReview, Reveal},
    judgement::JudgementKey,
    rights::Permission,
    workspace::{Review, ReviewState, Workspace},
};
use muster_report::profile;
use muster_sync::node::command::Committed;
use muster_view::{
    review::brief::describe_headline,
    text::{advice::Advice, caution::describe_caution, i18n::tr, xray::check_title},
};

use super::{Drafts, ShownReview};
use crate::{
    command::Effect,
    page::{PageContext, cautions, names},
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, text,
    },
};

/// The dialog that is open.
#[derive(Debug, Default)]
pub(super) enum FinishDialog {
    #[default]
    Closed,
    /// Finishing, with the request once the user has confirmed it.
    Finish(FinishReview, Task<Committed>),
    /// Closing without a signature.
    CloseUnsigned(ReviewId),
    /// Revealing a review that was closed while it was secret, so that it can be signed.
    Reveal(ReviewId),
}

impl FinishDialog {
    pub(super) fn new(workspace: &Workspace, review: &Review) -> Self {
        Self::Finish(FinishReview::suggested(workspace, review), Task::Idle)
    }
}

/// A button of the dialog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Choice {
    Finish,
    CloseUnsigned,
    Cancel,
}

/// Draws the button that finishes the review, or reveals one that was closed while it was secret, if the user may.
pub(super) fn draw_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    why_not: Option<&str>,
) {
    let review = shown.review;
    if review.state == ReviewState::Closed
        && cx.why_not(Permission::Reveal(review.id)).is_none()
        && Button::secondary(tr!("results-finish-reveal")).ui(ui).clicked()
    {
        cx.drafts.page.finish = FinishDialog::Reveal(review.id);
    }
    let button =
        Button::secondary(tr!("results-finish-review")).why_not(cx.read_only().or(why_not));
    if shown.workspace.may(Permission::CloseReview(shown.review.id)).is_ok()
        && button.ui(ui).clicked()
    {
        super::begin_finishing(cx);
    }
}

/// Draws the dialog while it is open.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, shown: ShownReview<'_>) {
    let is_running = shown.review.state != ReviewState::Closed;
    cx.drafts.page.finish = match std::mem::take(&mut cx.drafts.page.finish) {
        // A note stays readable if another facilitator was quicker.
        FinishDialog::Finish(intent, task)
            if intent.review == shown.review.id
                && (is_running || (matches!(task, Task::Idle) && !intent.note.is_empty())) =>
        {
            draw_finishing(ui, cx, shown, intent, task)
        }
        FinishDialog::CloseUnsigned(review) if review == shown.review.id && is_running => {
            let texts = [
                tr!("results-finish-unsigned-title"),
                tr!("results-finish-unsigned-means"),
                tr!("results-finish-unsigned-now"),
            ];
            let stays = cautions::confirm(ui, cx, texts, &CloseReview { review });
            if stays { FinishDialog::CloseUnsigned(review) } else { FinishDialog::Closed }
        }
        FinishDialog::Reveal(review) if review == shown.review.id => {
            let texts = [
                tr!("results-finish-reveal-title"),
                tr!("results-finish-reveal-means"),
                tr!("results-finish-reveal-now"),
            ];
            let stays = cautions::confirm(ui, cx, texts, &Reveal { review });
            if stays { FinishDialog::Reveal(review) } else { FinishDialog::Closed }
        }
        FinishDialog::Closed
        | FinishDialog::Finish(..)
        | FinishDialog::CloseUnsigned(_)
        | FinishDialog::Reveal(_) => FinishDialog::Closed,
    };
}

/// Draws the dialog for finishing, and returns its next state.
fn draw_finishing(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    mut intent: FinishReview,
    mut task: Task<Committed>,
) -> FinishDialog {
    task.poll();
    let (plan, title) =
        (cx.plan(&intent), tr!("results-finish-title", review = &shown.review.title));
    let result = dialog::show(ui, tr!("results-finish-dialog"), 580.0, |ui| {
        let has_others = shown.workspace.members.values().filter(|it| !it.guest).count() > 1;
        let meaning =
            if has_others { tr!("results-finish-means-team") } else { tr!("results-finish-means") };
        dialog::head(ui, &title, meaning);
        let missing_name = dialog::scrolled(ui, |ui| {
            // The scope keeps the ids of the fields below, and so their focus, when the plan changes.
            ui.scope(|ui| draw_checks(ui, cx, shown, &plan, &task));
            ui.add_space(theme::XS);
            let why_not = names::draw_fields(ui, cx);
            ui.scope(|ui| draw_author(ui, cx, shown));
            let (label, hint) = (tr!("results-dialog-note"), tr!("results-dialog-note-hint"));
            field::field(ui, label, hint, &mut intent.note);
            why_not
        });
        let why_not = plan.as_ref().err().map(String::as_str).or(missing_name);
        let is_busy = task.is_running() || cx.drafts.page.author.saving.poll().is_running();
        draw_buttons(ui, why_not.or(is_busy.then_some(tr!("results-finish-running"))))
    });
    match result {
        DialogResult::Open => FinishDialog::Finish(intent, task),
        DialogResult::With(Choice::Finish) => {
            let renames = names::confirm(cx);
            // Another review that still runs would otherwise take its place.
            cx.push_effect(Effect::ShowReview(intent.review));
            // The note may have changed in this frame.
            let task = match cx.plan(&renames).and_then(|it| Ok(it.then(cx.plan(&intent)?))) {
                Ok(plan) => cx.commit_task(plan),
                Err(reason) => Task::Done(Err(Advice::new(reason, ""))),
            };
            FinishDialog::Finish(intent, task)
        }
        DialogResult::With(Choice::CloseUnsigned) => {
            names::save(cx);
            FinishDialog::CloseUnsigned(intent.review)
        }
        DialogResult::With(Choice::Cancel) | DialogResult::Dismissed => FinishDialog::Closed,
    }
}

/// The author line of this device's profile. The fingerprint covers it, so it is saved before the user signs.
#[derive(Debug, Default)]
pub(super) struct AuthorOffer {
    text: String,
    is_declined: bool,
    saving: Task<Committed>,
}

/// Names the profile's author in the review shown, unless the user has declined that.
pub(super) fn offer_author(cx: &mut PageContext<'_, Drafts>) {
    cx.drafts.page.author.text = cx.state.read_author();
    let (Some(shown), offer) = (cx.shown(), &cx.drafts.page.author) else { return };
    if !offer.is_declined
        && let Some(naming) = profile::name_author(shown.workspace, shown.review, &offer.text)
        && let Ok(plan) = cx.plan(&naming)
    {
        cx.drafts.page.author.saving = cx.commit_task(plan);
    }
}

fn draw_author(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, shown: ShownReview<'_>) {
    let offer = &mut cx.drafts.page.author;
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
    cx.drafts.page.author.saving = match cx.plan(&change) {
        Ok(plan) => cx.commit_task(plan),
        Err(reason) => Task::Done(Err(Advice::new(reason, ""))),
    };
}

/// Draws the result to sign, and the cautions in one list.
fn draw_checks(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    plan: &Result<EditPlan, String>,
    task: &Task<Committed>,
) {
    feedback::failure(ui, task.error());
    let cautions = match plan {
        Ok(plan) => plan.cautions(),
        Err(reason) => return feedback::warning_card(ui, reason, ""),
    };
    text::optional(ui, text::strong, &describe_headline(shown.workspace, shown.review));
    if FinishReview::keeps_fingerprint(shown.review, cx.now) {
        ui.horizontal_wrapped(|ui| {
            text::muted(ui, tr!("results-fingerprint"));
            text::code(ui, &shown.review.fingerprint);
        });
    } else {
        text::muted(ui, tr!("results-finish-fingerprint-later"));
    }
    let moved = task.value().map(|_| Advice::new(tr!("results-finish-result-moved"), ""));
    let cautions = cautions.iter().map(|it| describe_with_titles(shown.workspace, it));
    let unsaved = cx.drafts.page.has_unsaved_check.then(|| {
        Advice::new(tr!("results-finish-open-check"), tr!("results-finish-open-check-means"))
    });
    feedback::warnings(ui, moved.into_iter().chain(unsaved).chain(cautions));
}

/// Describes a caution. A headline that counts weak points also names them, because their details may be folded away.
fn describe_with_titles(workspace: &Workspace, caution: &Caution) -> Advice {
    let mut advice = describe_caution(workspace, caution);
    if let Caution::FindingsAtSigning(_, findings) = caution {
        let titles: Vec<_> = findings.iter().map(|it| check_title(it.check)).collect();
        advice.headline = format!("{}: {}", advice.headline, titles.join(" · "));
    }
    advice
}

fn draw_buttons(ui: &mut Ui, why_not: Option<&str>) -> Option<Choice> {
    let is_unsigned = Button::link(tr!("results-finish-unsigned")).ui(ui).clicked();
    let finish = Button::primary(tr!("results-finish-now")).ignores_enter().why_not(why_not);
    let choice =
        dialog::confirm(ui, finish).map(|it| if it { Choice::Finish } else { Choice::Cancel });
    choice.or(is_unsigned.then_some(Choice::CloseUnsigned))
}
