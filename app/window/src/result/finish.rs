//! The dialog that signs and finishes a review. It shows the board summary that will be signed.

use std::sync::Arc;

use egui::{CornerRadius, Frame, Margin, RichText, Ui};
use muster_base::{progress::WorkProgress, time::Date};
use muster_core::{
    caution::describe_caution,
    navigation::{self, screen::Screen},
    result::finish::{RecoveredFinding, SignAndFinish},
    setup::updates::describe_older_devices,
    text::{advice::Advice, i18n::tr},
    use_case::{Outcome, Prepared, Saved},
};
use muster_intake::response::waiting;
use muster_model::{
    intent::Caution,
    rights::Permission,
    snapshot::{
        Phase, Review, Workspace,
        visible::{Reading, Visible},
    },
};
use muster_report::profile;
use muster_scoring::answer::judgement::JudgementKey;
use muster_sync::node::state::SyncedWorkspace;
use muster_system::local_time;

use super::{
    PageState, ShownReview,
    share::{
        data::{ReportForm, ReportInput},
        preview::PagePreview,
    },
};
use crate::{
    command::Effect,
    page::{PageContext, memo::PageMemo, names},
    route::Route,
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, text,
    },
};

/// The summary and the requested decision, once the user has changed them, and the ticks.
type TypedInput = (Option<String>, Option<String>, Vec<bool>);

/// State of the dialog.
#[derive(Debug)]
pub(super) struct FinishDialog {
    case: SignAndFinish,
    /// The workspace with the user's changes.
    input: PageMemo<TypedInput, Option<ReportInput>>,
    preview: PagePreview,
    task: Task<Outcome<()>>,
    progress: WorkProgress,
}

impl FinishDialog {
    pub(super) fn new(workspace: &Workspace, review: &Review, today: Date) -> Self {
        Self {
            case: SignAndFinish::new(workspace, review, today),
            input: PageMemo::default(),
            preview: PagePreview::default(),
            task: Task::Idle,
            progress: WorkProgress::default(),
        }
    }

    /// Returns the input of the page that will be signed; `None` while answers are hidden.
    fn report_input(
        &mut self,
        cx: &PageContext<'_, PageState>,
        shown: ShownReview<'_>,
    ) -> Option<ReportInput> {
        let synced = cx.synced_workspace().filter(|_| has_page(shown))?;
        let case = &self.case;
        let prepared = cx.prepare(&case.last_changes()).unwrap_or_default();
        let ticks = case.recovered.iter().map(|it| it.is_ticked).collect();
        let key = (case.summary.clone(), case.decision.clone(), ticks);
        let compute = || {
            let workspace = Visible::for_user(Arc::new(
                shown.workspace.with_follow_ups(prepared.changes().edits()),
            ));
            let workspace = Arc::new(SyncedWorkspace { workspace, sync: synced.sync.clone() });
            Some(ReportInput { workspace, ..ReportInput::new(cx, shown.review)? })
        };
        Option::clone(&self.input.get_or_compute(synced, key, compute))
    }

    /// Stores the typed texts, because the dialog gives way to another page.
    fn keep_texts(&mut self, cx: &mut PageContext<'_, PageState>) {
        self.case.recovered.clear();
        if let Ok(texts) = cx.prepare(&self.case.last_changes()) {
            cx.run(texts);
        }
    }
}

/// Returns whether the board summary can be shown. It has no result while answers are hidden.
fn has_page(shown: ShownReview<'_>) -> bool {
    shown.workspace.reading(shown.review) == Ok(Reading::Shared)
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
    let open = cx.page_state.page.finish.take().filter(|it| it.case.review == shown.review.id);
    let Some(mut state) = open else { return };
    if shown.review.phase() == Phase::Finished {
        return;
    }
    state.task.poll();
    match dialog::show(
        ui,
        tr!("results-finish-dialog"),
        if has_page(shown) { 960.0 } else { 520.0 },
        |ui| draw_content(ui, cx, shown, &mut state),
    ) {
        DialogResult::Open => {}
        DialogResult::With(Choice::Finish) => {
            let renames = names::confirm(cx);
            // Another review that still runs would otherwise take its place.
            cx.push_effect(Effect::ShowReview(shown.review.id));
            let case = SignAndFinish { renames, ..state.case.clone() };
            state.progress = WorkProgress::default();
            state.task = cx.start_long(case, tr!("results-finish-running"), state.progress.clone());
        }
        DialogResult::With(Choice::TakeALook) => {
            let prepared = cx.preview(&state.case).unwrap_or_default();
            state.keep_texts(cx);
            let replies = waiting::about_questions(shown.workspace, shown.review);
            if !replies.is_empty() {
                return cx.route(Route::PreviewReplies(replies, Vec::new()));
            }
            return show_cause(cx, &prepared);
        }
        DialogResult::With(Choice::Cancel) | DialogResult::Dismissed => {
            state.progress.cancel();
            return state.keep_texts(cx);
        }
    }
    cx.page_state.page.finish = Some(state);
}

fn draw_content(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    state: &mut FinishDialog,
) -> Option<Choice> {
    let prepared = cx.preview(&state.case);
    dialog::head(ui, tr!("results-finish-dialog"), tr!("results-finish-means"));
    // Closing the dialog saves the texts.
    if names::are_saved(shown.workspace) && cx.prepare(&state.case.last_changes()).is_ok() {
        dialog::mark_saved_text(ui);
    }
    let input = state.report_input(cx, shown);
    let (missing_name, takes_a_look) =
        state.preview.beside(ui, input.as_ref(), &ReportForm::default(), |ui| {
            if let Some(page) =
                super::visible_page(cx, shown).as_ref().as_ref().filter(|_| input.is_none())
            {
                text::heading(ui, &format!("{}.", page.brief.page.headline));
            }
            let missing_name = names::draw_fields(ui, cx);
            ui.scope(|ui| draw_author(ui, cx, shown));
            if input.is_some() {
                draw_texts(ui, shown, local_time::local_day(cx.now), &mut state.case);
            }
            draw_recovered(ui, &mut state.case.recovered);
            feedback::failure(ui, state.task.error());
            let older = cx.synced_workspace().and_then(|it| describe_older_devices(it));
            text::optional(
                ui,
                text::small,
                &older.map_or_default(|it| format!("{}. {}", it.headline, it.remedy)),
            );
            let replies = waiting::about_questions(shown.workspace, shown.review);
            let unclear: usize = replies.iter().map(|it| it.answers.len()).sum();
            let warning = match &prepared {
                Err(reason) => Some(reason.clone()),
                Ok(_) if state.task.value().is_some() => {
                    Some(tr!("results-finish-result-moved").to_owned())
                }
                Ok(_) if unclear > 0 => Some(tr!("results-finish-unclear", n = unclear)),
                Ok(prepared) => {
                    let cautions =
                        prepared.cautions().iter().map(|it| describe_caution(shown.workspace, it));
                    let doubts = prepared.doubts().iter().map(|it| it.advice.clone());
                    cautions
                        .chain(doubts)
                        .map(|it| it.headline)
                        .reduce(|all, next| format!("{all}. {next}"))
                }
            };
            (missing_name, warning.is_some_and(|it| draw_warning(ui, &it)))
        });
    let is_busy = state.task.is_running() || cx.page_state.page.author.saving.poll().is_running();
    let why_not = prepared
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

fn draw_recovered(ui: &mut Ui, findings: &mut [RecoveredFinding]) {
    if !findings.is_empty() {
        text::caption(ui, tr!("results-finish-recovered"));
    }
    for it in findings {
        it.is_ticked = field::tick(ui, &it.title, it.is_ticked).unwrap_or(it.is_ticked);
    }
}

/// Draws the fields for the summary and the requested decision.
fn draw_texts(ui: &mut Ui, shown: ShownReview<'_>, today: Date, case: &mut SignAndFinish) {
    let summary = shown.workspace.written_summary(shown.review).map(|it| it.text);
    let request =
        shown.plan().and_then(|it| it.request(shown.review.id)).filter(|it| it.is_current(today));
    let fields = [
        (tr!("report-section-summary"), tr!("results-findings-summary-hint"), summary),
        (tr!("brief-request"), "", request.map(|it| it.text.clone())),
    ];
    for ((label, hint, stored), typed) in
        fields.into_iter().zip([&mut case.summary, &mut case.decision])
    {
        let mut text = typed.clone().or(stored).unwrap_or_default();
        if field::area(ui, label, hint, 3, &mut text).changed() {
            *typed = Some(text);
        }
    }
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

/// Goes to the place where the first warning about `finish` can be settled.
fn show_cause(cx: &mut PageContext<'_, PageState>, finish: &Prepared) {
    match finish.cautions().first() {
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
        None if !finish.doubts().is_empty() => cx.push_effect(Effect::Go(Screen::Conflicts)),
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
    saving: Task<Saved>,
}

/// Names the profile's author in the review shown, unless the user has declined that.
pub(super) fn offer_author(cx: &mut PageContext<'_, PageState>) {
    cx.page_state.page.author.text = cx.state.read_author();
    let (Some(shown), offer) = (cx.shown(), &cx.page_state.page.author) else { return };
    if !offer.is_declined
        && let Some(naming) = profile::name_author(shown.workspace, shown.review, &offer.text)
        && let Ok(prepared) = cx.prepare(&naming)
    {
        cx.page_state.page.author.saving = cx.start(prepared);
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
        Ok(prepared) => cx.start(prepared),
        Err(reason) => Task::Done(Err(Advice::new(reason, ""))),
    };
}
