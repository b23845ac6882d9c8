//! The dialog that records or corrects a check.

use std::collections::BTreeMap;

use egui::Ui;
use muster_base::ids::{CheckId, NodeId, OptionId, ReviewId};
use muster_core::{
    finding::{BriefCheck, method_label},
    plan::RoutineTest,
    text::{
        day::{format_near_day, parse_past_day},
        i18n::tr,
        labels, refusal,
    },
    use_case::{Prepared, Saved},
};
use muster_model::{
    content::check::{CheckLog, LoggedCheck},
    findings::{CheckRelation, RecordCheck},
    rights::refusal::Refusal,
    snapshot::{Phase, Workspace},
};
use muster_scoring::answer::{evidence::Evidence, judgement::CheckMethod};
use muster_system::local_time;
use serde::{Deserialize, Serialize};

use super::PageState;
use crate::{
    page::{
        PageContext, ShownReview,
        check_files::{CheckFiles, draw_removable},
        levels::{CheckFields, QuestionLevel},
    },
    task::Task,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        picker, text,
    },
};

/// Input and running tasks of the dialog.
#[derive(Debug, Default)]
pub struct CheckForms {
    /// The open form of each review. It stays until its check is on disk, or the user cancels.
    open: BTreeMap<ReviewId, (CheckForm, CheckFiles)>,
    saving: Option<(ReviewId, Task<Saved>)>,
}

/// Input for a check. A new one has neither a level nor a relation to the others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckForm {
    question: NodeId,
    level: Option<OptionId>,
    method: CheckMethod,
    seen: String,
    day: String,
    #[serde(default)]
    relation: CheckRelation,
    /// The stored files that a correction takes out.
    #[serde(skip)]
    removed: Vec<Evidence>,
}

impl CheckForms {
    /// Returns the forms with text for the reviews of `workspace`.
    pub fn unsaved(&self, workspace: &Workspace) -> Vec<(ReviewId, CheckForm)> {
        let forms = self.open.iter().map(|(id, (form, _))| (*id, form.clone()));
        forms
            .filter(|(id, form)| workspace.reviews.contains_key(id) && !form.seen.is_empty())
            .collect()
    }

    /// Restores the output of [`Self::unsaved`], except for reviews that have a form already.
    pub fn restore(&mut self, forms: Vec<(ReviewId, CheckForm)>) {
        for (review, form) in forms {
            self.open.entry(review).or_insert((form, CheckFiles::default()));
        }
    }
}

impl CheckForm {
    fn corrects(&self) -> Option<CheckId> {
        if let CheckRelation::Correction(id) = self.relation { Some(id) } else { None }
    }

    fn prepare(
        &self,
        cx: &PageContext<'_, PageState>,
        review: ReviewId,
        files: &CheckFiles,
    ) -> Result<Prepared, String> {
        let Self { question, level, method, seen, day, relation, removed } = self.clone();
        let level = level.ok_or_else(|| refusal::headline(&Refusal::IncompleteCheck))?;
        let date =
            parse_past_day(&day, local_time::local_day(cx.now)).ok_or(tr!("labels-day-wrong"))?;
        let files = files.chosen.clone();
        cx.prepare(&RecordCheck {
            review,
            question,
            level,
            method,
            seen,
            date,
            relation,
            files,
            removed,
        })
    }
}

/// Opens the dialog for a new check of `question` in the review shown.
pub fn begin(cx: &mut PageContext<'_, PageState>, question: &NodeId) {
    let form = CheckForm {
        question: question.clone(),
        level: None,
        method: CheckMethod::default(),
        seen: String::new(),
        day: labels::format_day(local_time::local_day(cx.now)),
        relation: CheckRelation::Unstated,
        removed: Vec::new(),
    };
    open(cx, form);
}

/// Opens the dialog that corrects `logged`.
pub(super) fn begin_correction(cx: &mut PageContext<'_, PageState>, logged: &LoggedCheck) {
    let form = CheckForm {
        question: logged.question.clone(),
        level: Some(logged.check.level.clone()),
        method: logged.check.method,
        seen: logged.check.seen.clone(),
        day: labels::format_day(logged.check.date),
        relation: CheckRelation::Correction(logged.id),
        removed: Vec::new(),
    };
    open(cx, form);
}

fn open(cx: &mut PageContext<'_, PageState>, form: CheckForm) {
    if let Some(review) = cx.review() {
        cx.page_state.page.checks.open.insert(review.id, (form, CheckFiles::default()));
    }
}

/// Draws the dialog until its check is on disk, or the user cancels.
pub fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(shown) = cx.shown() else { return };
    let review = shown.review.id;
    let Some((mut form, mut files)) = cx.page_state.page.checks.open.remove(&review) else {
        return;
    };
    let title =
        if form.corrects().is_some() { tr!("agree-check-correct") } else { tr!("notes-check") };
    let prepared = form.prepare(cx, review, &files);
    let is_saving = cx.page_state.page.checks.saving.is_some();
    let result = dialog::show(ui, title, theme::PAGE, |ui| {
        if !form.seen.is_empty() && !prepared.as_ref().is_ok_and(Prepared::is_empty) {
            dialog::mark_stored_text(ui);
        }
        dialog::head(ui, title, tr!("notes-check-is-shared"));
        dialog::scrolled(ui, |ui| {
            draw_fields(ui, cx, shown, &mut form);
            files.ui(ui);
        });
        let why_not = prepared.as_ref().err().map(String::as_str);
        dialog::confirm(ui, Button::primary(tr!("agree-check-save")).why_not(why_not))
    });
    match (result, prepared) {
        (DialogResult::Open, _) => {}
        (DialogResult::With(true), _) if is_saving => {}
        (DialogResult::With(true), Ok(prepared)) if !prepared.is_empty() => {
            cx.page_state.page.checks.saving = Some((review, cx.start(prepared)));
        }
        (DialogResult::With(_) | DialogResult::Dismissed, _) => return,
    }
    cx.page_state.page.checks.open.insert(review, (form, files));
}

fn draw_fields(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    form: &mut CheckForm,
) {
    let ShownReview { workspace, review, framework } = shown;
    let Some(question) = framework.node(&form.question) else { return };
    let log = workspace.check_log(workspace.place_for_check(review).0);
    text::heading(ui, framework.localized(&question.text));
    if form.corrects().is_none() {
        ui.scope(|ui| draw_relation(ui, cx, shown, &log, form));
    }
    if let Some(test) = RoutineTest::find(workspace, review, &question.id) {
        text::small(ui, &test.describe());
        if form.seen.is_empty() && Button::link(tr!("plan-use-as-test")).ui(ui).clicked() {
            form.method = CheckMethod::Tested;
            form.seen = test.describe();
            form.day = labels::format_day(test.run.day);
        }
    }
    let fields = CheckFields { level: &mut form.level, seen: &mut form.seen, day: &mut form.day };
    fields.ui(ui, &QuestionLevel::all(framework, question), local_time::local_day(cx.now));
    let methods = [CheckMethod::Tested, CheckMethod::Document].map(|it| (it, method_label(it)));
    picker::one_of(ui, tr!("agree-check-method"), &mut form.method, methods);
    let corrected =
        form.corrects().and_then(|id| BriefCheck::of_record(workspace, framework, log.get(id)?));
    for (piece, name) in corrected.iter().flat_map(|it| it.stored.evidence.iter().zip(&it.evidence))
    {
        if !form.removed.contains(piece)
            && ui.horizontal_wrapped(|ui| draw_removable(ui, name)).inner
        {
            form.removed.push(piece.clone());
        }
    }
}

/// Asks whether the check is a retest, if another one stands.
fn draw_relation(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    log: &CheckLog,
    form: &mut CheckForm,
) {
    let today = local_time::local_day(cx.now);
    let mut choices = Vec::new();
    for logged in log.standing(&form.question) {
        let level = BriefCheck::of_record(shown.workspace, shown.framework, logged)
            .map_or_default(|it| it.level);
        choices.push((
            CheckRelation::Retest([logged.id].into()),
            tr!("agree-check-retest-of", day = format_near_day(logged.check.date, today)),
            format!(
                "{} {}",
                labels::with_full_stop(&logged.check.seen),
                labels::capitalize(&level)
            ),
        ));
    }
    if !choices.is_empty() {
        let about = tr!("agree-check-further-means", n = choices.len());
        choices.push((CheckRelation::Further, tr!("agree-check-further").to_owned(), about));
    }
    for (relation, title, about) in choices {
        if picker::option(ui, &title, &about, form.relation == relation) {
            form.relation = relation;
        }
    }
}

/// Closes the form once its check is on disk.
pub fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    let Some((review, mut task)) = cx.page_state.page.checks.saving.take() else { return };
    match task.take() {
        None => cx.page_state.page.checks.saving = Some((review, task)),
        Some(Ok(_)) => {
            cx.page_state.page.checks.open.remove(&review);
            if cx.review().is_some_and(|it| it.phase() == Phase::Finished) {
                cx.show_done(tr!("agree-check-next-review"));
            }
        }
        Some(Err(failure)) => cx.show_failure(failure),
    }
}
