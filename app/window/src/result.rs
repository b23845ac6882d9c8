//! Result: the tier with its reasons, the summary, the dimensions with their questions, and the
//! findings. Its dialogs share the result and finish the review.

mod banner;
mod cards;
pub mod crosswalk_reading;
pub mod editor;
mod findings;
mod finish;
mod justifications;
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
    navigation::screen::Screen,
    next_step::NextStep,
    result::{remarks, seal::SealNotice, version},
    text::i18n::tr,
};
use muster_model::snapshot::{Phase, visible::Reading};
use muster_system::local_time;

use crate::{
    page::{PageContext, ShownReview, answer_check, memo::PageMemo, next_step, rights, unsent},
    theme::{self, icon},
    widgets::{Button, layout, text},
};

pub use self::more::ResultDialog;

/// State of Result, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct PageState {
    /// On Result.
    pub page: ResultState,
    /// The dialog Share.
    pub share: share::ShareState,
}

/// Expanded sections, input and caches of Result.
#[derive(Debug, Default)]
pub struct ResultState {
    /// Whether “Why this tier” is folded out.
    shows_reasons: bool,
    questions: questions::QuestionsState,
    dialog: Option<ResultDialog>,
    /// The summary that is being written.
    pub(crate) editors: editor::Editors,
    finish: Option<finish::FinishDialog>,
    author: finish::AuthorOffer,
    /// Input for signing the result.
    sign_off: sign_off::SignOffState,
    /// Another framework that the result is mapped to.
    crosswalk: crosswalk_reading::CrosswalkState,
    justifications: justifications::JustificationsState,
    page: PageMemo<(ReviewId, Date), Option<ResultPage>>,
}

impl ResultState {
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
    brief: Brief,
    sealed_notice: Option<SealNotice>,
    /// Sentences about changes since the signature, and corrections of this review and of earlier
    /// ones.
    corrections: Vec<String>,
    /// Whether it has the list that was signed, because a later review is finished.
    is_overtaken: bool,
}

impl ResultPage {
    /// Returns `None` while there are no answers.
    fn new(shown: ShownReview<'_>, today: Date) -> Option<Self> {
        let review = shown.review;
        let (source, day) = version::result_source(shown.workspace, review, today);
        let workspace = source.as_ref();
        let brief = Brief::current(workspace, review, day)?;
        // A new review begins with the decisions of the previous one. By themselves they are no
        // result.
        let is_new =
            review.phase() == Phase::Collecting && workspace.review_before(review).is_some();
        let has_answers = review.is_imported()
            || !review.respondents().is_empty()
            || (brief.calculation.coverage.answered > 0 && !is_new);
        has_answers.then_some(Self {
            brief,
            corrections: version::describe_update(workspace, review, day)
                .into_iter()
                .chain(remarks::describe_corrections(shown.workspace, review))
                .collect(),
            is_overtaken: workspace.reports.shown.is_some(),
            sealed_notice: SealNotice::new(workspace, review),
        })
    }
}

/// Returns the content of the page. Before the reveal there is none, because a respondent would
/// take their own answers for the result.
fn visible_page(
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
) -> Arc<Option<ResultPage>> {
    let synced = cx.synced_workspace().filter(|_| shown.workspace.reading(shown.review).is_ok());
    let (Some(synced), today) = (synced, local_time::local_day(cx.now)) else {
        return Arc::default();
    };
    cx.page_state
        .page
        .page
        .get_or_compute(synced, (shown.review.id, today), || ResultPage::new(shown, today))
}

/// Draws Result.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(shown) = cx.shown() else {
        return layout::column(ui, theme::WIDE, |ui| draw_without_review(ui, cx));
    };
    let ShownReview { workspace, review, framework } = shown;

    let is_hidden = workspace.reading(review).is_err();
    let page = visible_page(cx, shown);
    layout::column(ui, theme::WIDE, |ui| {
        answer_check::draw_warnings(ui, cx);
        if let Some(page) = page.as_ref() {
            draw_head(ui, cx, shown);
            notices::ui(ui, cx, shown, page);
            banner::ui(ui, cx, shown, page);
            let unfolded = &mut cx.page_state.page.questions;
            unfolded.follow(shown);
            cards::ui(ui, &mut cards::Cards { brief: &page.brief, framework, unfolded });
            questions::ui(ui, cx, shown, page);
            let unfolded = &mut cx.page_state.page.questions;
            cards::draw_changes(ui, &mut cards::Cards { brief: &page.brief, framework, unfolded });
            ui.add_space(theme::XS);
            findings::ui(ui, cx, page);
            more::draw_footer(ui, cx, shown, page);
            return;
        }
        layout::title_with_controls(ui, Screen::Result.title(), |ui| {
            finish::draw_button(ui, cx, shown);
        });
        unsent::ui(ui, cx);
        let sentence = if is_hidden { tr!("results-waiting") } else { tr!("results-nothing-yet") };
        if layout::empty(ui, icon::SHIELD_CHECK, sentence, next_step::label(cx).as_deref()) {
            next_step::take(cx);
        }
        more::draw_without_result(ui, cx);
    });

    if page.is_some() {
        more::draw_dialog(ui, cx, shown);
    }
    finish::ui(ui, cx, shown);
    sign_off::draw_dialog(ui, cx, shown);
}

fn draw_without_review(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    text::title(ui, Screen::Result.title());
    if cx.review().is_some() {
        layout::empty(ui, icon::SHIELD_CHECK, tr!("plan-on-its-way"), None);
    } else {
        rights::draw_no_review(ui, cx, icon::SHIELD_CHECK, tr!("results-no-review"));
    }
    more::draw_without_result(ui, cx);
}

/// Draws the title with the state of the signatures, and the buttons.
fn draw_head(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    let assessment = shown.workspace.assessments.get(&shown.review.assessment);
    let title = assessment.map(|it| it.title.as_str()).filter(|it| !it.is_empty());
    layout::title_with_controls(ui, title.unwrap_or(Screen::Result.title()), |ui| {
        text::optional(ui, text::muted, &notices::describe_state(shown));
        more::draw_menu(ui, cx, shown);
        draw_actions(ui, cx, shown);
    });
}

/// Draws the buttons beside the title: the ways to share and to finish, and the next step.
fn draw_actions(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    let step = next_step::find(cx);
    // A report has no result while other people's answers are hidden.
    let is_early = shown.workspace.reading(shown.review) == Ok(Reading::Early);
    let share = Button::secondary(tr!("results-share-title")).ignores_enter();
    if !is_early && *step != NextStep::Share && share.ui(ui).clicked() {
        cx.page_state.share.open();
    }
    if *step != NextStep::Finish {
        finish::draw_button(ui, cx, shown);
    }
    next_step::draw_button(ui, cx);
}

/// Opens the dialog that finishes the review shown.
pub(crate) fn begin_finishing(cx: &mut PageContext<'_, PageState>) {
    if let Some((workspace, review)) = cx.workspace().zip(cx.review()) {
        cx.page_state.page.finish =
            Some(finish::FinishDialog::new(workspace, review, local_time::local_day(cx.now)));
        finish::offer_author(cx);
    }
}
