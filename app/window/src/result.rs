//! Result: the tier with its reasons, the summary, the dimensions with their questions, and the findings. Its dialogs share the
//! result and finish the review.

mod banner;
mod cards;
pub mod crosswalk_reading;
pub mod editor;
mod finish;
mod more;
mod notices;
mod questions;
pub mod share;
pub mod sign_off;
mod why;

use std::sync::Arc;

use egui::Ui;
use muster_base::{ids::ReviewId, time::Date};
use muster_core::{
    brief::Brief,
    navigation::{self, screen::Screen},
    people::waiting::next_latecomer,
    result::{
        page::{BoardSummary, FurtherGaps},
        remarks,
        seal::SealNotice,
    },
    text::i18n::tr,
};
use muster_model::{control::ReviewState, rights::Permission, snapshot::visible::Reading};
use muster_system::local_time;

use crate::{
    command::Effect,
    page::{
        PageContext, ShownReview, agenda::undecided_count, answer_check, memo::PageMemo, rights,
    },
    route::Route,
    theme::{self, icon},
    widgets::{Button, layout, text},
};

pub use self::more::ResultDialog;

/// State of Result, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct Drafts {
    /// On Result.
    pub page: ResultDraft,
    /// The dialog Share.
    pub share: share::ShareDraft,
}

/// Expanded sections, input and caches of Result.
#[derive(Debug, Default)]
pub struct ResultDraft {
    /// Whether “Why this tier” is folded out.
    shows_reasons: bool,
    questions: questions::QuestionsDraft,
    dialog: Option<ResultDialog>,
    /// The summary that is being written.
    pub(crate) editors: editor::Editors,
    finish: Option<finish::FinishDialog>,
    author: finish::AuthorOffer,
    /// Input for signing the result.
    sign_off: sign_off::SignOffDraft,
    /// Another framework that the result is mapped to.
    crosswalk: crosswalk_reading::CrosswalkDraft,
    page: PageMemo<(ReviewId, Date), Option<ResultPage>>,
}

impl ResultDraft {
    /// Opens `dialog` once Result is shown.
    pub fn open(&mut self, dialog: ResultDialog) {
        self.dialog = Some(dialog);
    }

    /// Closes the dialog and folds the notes, because another page is shown.
    pub fn leave(&mut self) {
        self.dialog = None;
        self.questions.hide_notes();
    }
}

/// Content of the page.
#[derive(Debug)]
struct ResultPage {
    view: BoardSummary,
    brief: Brief,
    sealed_notice: Option<SealNotice>,
    /// Sentences about corrections of this review and of earlier ones.
    corrections: Vec<String>,
}

impl ResultPage {
    /// Returns `None` while there are no answers.
    fn new(shown: ShownReview<'_>, today: Date) -> Option<Self> {
        let ShownReview { workspace, review, .. } = shown;
        let brief = Brief::current(workspace, review)?;
        // A new review begins with the decisions of the previous one. By themselves they are no result.
        let is_new = review.state == ReviewState::Open && workspace.review_before(review).is_some();
        let has_answers = review.is_imported()
            || !review.respondents().is_empty()
            || (brief.calculation.coverage.answered > 0 && !is_new);
        has_answers.then_some(Self {
            view: BoardSummary::new(workspace, review, &brief, today),
            brief,
            corrections: remarks::describe_corrections(workspace, review),
            sealed_notice: SealNotice::new(workspace, review),
        })
    }
}

/// Returns the content of the page. Before the reveal there is none, because a respondent would take their own answers for the result.
fn visible_page(
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
) -> Arc<Option<ResultPage>> {
    let synced = cx.synced_workspace().filter(|_| shown.workspace.reading(shown.review).is_ok());
    let (Some(synced), today) = (synced, local_time::local_day(cx.now)) else {
        return Arc::default();
    };
    cx.drafts
        .page
        .page
        .get_or_compute(synced, (shown.review.id, today), || ResultPage::new(shown, today))
}

/// Draws Result. `draw_findings` draws the rows of Plan, and the gaps below them.
pub fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    draw_findings: impl FnOnce(&mut Ui, &mut PageContext<'_, Drafts>, &FurtherGaps),
) {
    let Some(shown) = cx.shown() else {
        return layout::column(ui, theme::WIDE, |ui| draw_without_review(ui, cx));
    };
    let ShownReview { workspace, review, framework } = shown;

    let is_hidden = workspace.reading(review).is_err();
    let page = visible_page(cx, shown);
    layout::column(ui, theme::WIDE, |ui| {
        answer_check::draw_warnings(ui, cx);
        if let Some(page) = page.as_ref() {
            draw_head(ui, cx, shown, page);
            notices::ui(ui, cx, shown, page);
            banner::ui(ui, cx, shown, page);
            let unfolded = &mut cx.drafts.page.questions;
            unfolded.follow(shown);
            cards::ui(ui, &mut cards::Cards { view: &page.view, framework, unfolded });
            questions::ui(ui, cx, shown, page);
            let unfolded = &mut cx.drafts.page.questions;
            cards::draw_changes(ui, &mut cards::Cards { view: &page.view, framework, unfolded });
            ui.add_space(theme::XS);
            draw_findings(ui, cx, &page.view.gaps);
            more::draw_footer(ui, cx, shown, page);
            return;
        }
        layout::title_with_controls(ui, Screen::Result.title(), |ui| {
            finish::draw_button(ui, cx, shown, Button::secondary, None);
        });
        notices::draw_unsent(ui, cx, shown);
        let may_collect = workspace.may(Permission::Reveal(review.id)).is_ok();
        let (sentence, next) = match (is_hidden, may_collect) {
            (true, true) => {
                (tr!("results-waiting"), Some((tr!("results-collect"), Screen::Collect)))
            }
            (true, false) => (tr!("results-waiting"), None),
            (false, _) => {
                let next = (tr!("results-answer-questions"), Screen::Answer);
                let may_answer = workspace.may(Permission::Answer(review.id, None)).is_ok();
                (tr!("results-nothing-yet"), may_answer.then_some(next))
            }
        };
        let is_pressed =
            layout::empty(ui, icon::SHIELD_CHECK, sentence, next.map(|(label, _)| label));
        if let (true, Some((_, screen))) = (is_pressed, next) {
            cx.push_effect(Effect::Go(screen));
        }
        more::draw_without_result(ui, cx);
    });

    if page.is_some() {
        more::draw_dialog(ui, cx, shown);
    }
    finish::ui(ui, cx, shown);
    sign_off::draw_dialog(ui, cx, shown);
}

fn draw_without_review(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    text::title(ui, Screen::Result.title());
    if cx.review().is_some() {
        layout::empty(ui, icon::SHIELD_CHECK, tr!("plan-on-its-way"), None);
    } else {
        rights::draw_no_review(ui, cx, icon::SHIELD_CHECK, tr!("results-no-review"));
    }
    more::draw_without_result(ui, cx);
}

/// Draws the title with the state of the signatures, and the buttons.
fn draw_head(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let assessment = shown.workspace.assessments.get(&shown.review.assessment);
    let title = assessment.map(|it| it.title.as_str()).filter(|it| !it.is_empty());
    layout::title_with_controls(ui, title.unwrap_or(Screen::Result.title()), |ui| {
        text::optional(ui, text::muted, &notices::describe_state(shown));
        more::draw_menu(ui, cx, shown);
        draw_actions(ui, cx, shown, &page.brief);
    });
}

/// Draws the buttons beside the title. The primary one is the next step: counting late answers, answering,
/// discussing, finishing or sharing, or a new review after an imported one. A first estimate is only shared.
fn draw_actions(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    brief: &Brief,
) {
    let ShownReview { workspace, review, .. } = shown;
    let why_not = cx.drafts.page.editors.why_busy(review.id);
    if sign_off::is_awaited(shown) {
        sign_off::draw_button(ui, cx, shown);
    }
    // A report has no result while other people's answers are hidden, so the next step is to end collecting.
    let is_early = workspace.reading(review) == Ok(Reading::Early);
    let may_finish = workspace.may(Permission::CloseReview(review.id)).is_ok();
    let next = brief.explanation.next_to_rate(review.state);
    let to_rate = navigation::rating_page(workspace, review).zip(next);
    let needs_answers = to_rate.is_some()
        || (!brief.has_result()
            && review.state == ReviewState::Open
            && workspace.may(Permission::Answer(review.id, None)).is_ok());
    let latecomer = next_latecomer(workspace, review);
    let may_discuss = review.state == ReviewState::Revealed
        && navigation::rating_page(workspace, review) == Some(Screen::Discuss);
    let undecided = if may_discuss { undecided_count(workspace, review) } else { 0 };
    let is_ready = !needs_answers && latecomer.is_none() && undecided == 0;
    let needs_review = review.is_imported() && more::may_start_next(cx, shown);
    let style = if may_finish || needs_answers || needs_review {
        Button::secondary
    } else {
        Button::primary
    };
    if is_early {
        if style(tr!("results-collect")).ignores_enter().ui(ui).clicked() {
            cx.push_effect(Effect::Go(Screen::Collect));
        }
    } else if style(tr!("results-share-title")).ignores_enter().why_not(why_not).ui(ui).clicked() {
        cx.drafts.share.open();
    }
    finish::draw_button(
        ui,
        cx,
        shown,
        if is_ready { Button::primary } else { Button::secondary },
        why_not,
    );
    if let Some((label, subject)) = latecomer {
        if Button::primary(&label).ignores_enter().why_not(cx.read_only()).ui(ui).clicked() {
            cx.commit(&*subject.accept());
        }
    } else if let Some((screen, unrated)) = to_rate {
        let name = tr!("why-rate");
        if Button::primary(name).hint(&unrated.title).ignores_enter().ui(ui).clicked() {
            why::go_to(cx, screen, &unrated.question);
        }
    } else if undecided > 0 {
        if Button::primary(&tr!("collect-discuss", n = undecided)).ignores_enter().ui(ui).clicked()
        {
            cx.effects.extend([Effect::ShowQuestion(None), Effect::Go(Screen::Discuss)]);
        }
    } else if needs_answers
        && Button::primary(tr!("results-answer-questions")).ignores_enter().ui(ui).clicked()
    {
        cx.push_effect(Effect::Go(Screen::Answer));
    }
    if needs_review && Button::primary(tr!("new-review-next")).ignores_enter().ui(ui).clicked() {
        cx.route(Route::NextReview);
    }
}

/// Opens the dialog that finishes the review shown.
pub(crate) fn begin_finishing(cx: &mut PageContext<'_, Drafts>) {
    if let Some((workspace, review)) = cx.workspace().zip(cx.review()) {
        cx.drafts.page.finish =
            Some(finish::FinishDialog::new(workspace, review, local_time::local_day(cx.now)));
        finish::offer_author(cx);
    }
}
