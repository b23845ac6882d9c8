//! The dialog for a check, and the tab “Checks” with the recorded ones and the questions that
//! deserve one.

use std::{collections::BTreeMap, sync::Arc};

use egui::Ui;
use muster_base::ids::{NodeId, OptionId, ReviewId};
use muster_core::{
    brief::{BriefCheck, describe_check_reason, listed_checks, method_label},
    discuss::discussion,
    plan::RoutineTest,
    text::{advice::Advice, day::parse_past_day, i18n::tr, labels, refusal},
};
use muster_model::{
    findings::{RecordCheck, WithdrawCheck},
    intent::Changeset,
    rights::{Permission, refusal::Refusal},
    snapshot::{Review, Workspace, checks::CheckReason},
};
use muster_scoring::{
    answer::{
        evidence::MAX_FILE,
        judgement::{Check, CheckMethod},
    },
    framework::Node,
};
use muster_sync::node::{
    command::{AttachedFile, AttachedTo, Committed},
    state::SyncedWorkspace,
};
use muster_system::local_time;
use serde::{Deserialize, Serialize};

use super::{PageState, data::AgreePlace};
use crate::{
    command::Effect,
    files::{self, FileContent},
    page::{
        PageContext, ShownReview, evidence,
        levels::{CheckFields, QuestionLevel},
        memo::PageMemo,
    },
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card,
        dialog::{self, DialogResult},
        layout, picker, table, text,
    },
};

/// Width of the column with the button of a suggestion.
const BUTTON_WIDTH: f32 = 110.0;

/// Input and running tasks of the tab.
#[derive(Debug, Default)]
pub struct ChecksState {
    /// The open form of each review. It stays until its check is on disk, or the user cancels.
    forms: BTreeMap<ReviewId, CheckForm>,
    saving: Option<(ReviewId, Task<Committed>)>,
    /// A file that is being chosen for a check.
    chosen_file: Option<(AgreePlace, Task<FileContent, String>)>,
    suggested: PageMemo<ReviewId, Vec<(NodeId, CheckReason)>>,
}

/// Input for a check. No level is preselected for a new one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckForm {
    question: NodeId,
    level: Option<OptionId>,
    method: CheckMethod,
    seen: String,
    day: String,
}

impl ChecksState {
    /// Returns the forms with text for the reviews of `workspace`.
    pub fn unsaved(&self, workspace: &Workspace) -> Vec<(ReviewId, CheckForm)> {
        let forms = self
            .forms
            .iter()
            .filter(|&(id, form)| workspace.reviews.contains_key(id) && !form.seen.is_empty());
        forms.map(|(id, it)| (*id, it.clone())).collect()
    }

    /// Restores the output of [`Self::unsaved`], except for reviews that have a form already.
    pub fn restore(&mut self, forms: Vec<(ReviewId, CheckForm)>) {
        for (review, form) in forms {
            self.forms.entry(review).or_insert(form);
        }
    }
}

impl CheckForm {
    fn prepare(
        &self,
        cx: &PageContext<'_, PageState>,
        shown: ShownReview<'_>,
    ) -> Result<Changeset, String> {
        let Self { question, level, method, seen, day } = self.clone();
        let review = shown.review.id;
        let level = level.ok_or_else(|| refusal::headline(&Refusal::IncompleteCheck))?;
        let date =
            parse_past_day(&day, local_time::local_day(cx.now)).ok_or(tr!("labels-day-wrong"))?;
        let evidence =
            RecordCheck::own(shown.workspace, review, &question).map_or_default(|it| it.evidence);
        cx.prepare(&RecordCheck { review, question, level, method, seen, date, evidence })
    }
}

fn may_check(cx: &PageContext<'_, PageState>) -> bool {
    cx.why_not(Permission::Judge).is_none()
}

/// Returns whether the user may change the judgement of the answers in `review`.
pub(super) fn may_judge(cx: &PageContext<'_, PageState>, review: &Review) -> bool {
    cx.read_only().is_none()
        && cx.workspace().is_some_and(|it| discussion::may_add_findings(it, review))
}

/// Opens the dialog for `question` in the review shown.
pub fn begin(cx: &mut PageContext<'_, PageState>, question: &NodeId) {
    let Some(review) = cx.review() else { return };
    let own = cx.workspace().and_then(|it| RecordCheck::own(it, review.id, question).ok());
    let (level, method, seen, date) = match own {
        Some(it) => (Some(it.level), it.method, it.seen, it.date),
        None => (None, CheckMethod::default(), String::new(), local_time::local_day(cx.now)),
    };
    let form = CheckForm {
        question: question.clone(),
        level,
        method,
        seen,
        day: labels::format_day(date),
    };
    cx.page_state.page.checks.forms.insert(review.id, form);
}

/// Draws the dialog until its check is on disk, or the user cancels.
pub fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(shown) = cx.shown() else { return };
    let review = shown.review.id;
    let title = tr!("notes-check");
    let Some(mut form) = cx.page_state.page.checks.forms.remove(&review) else { return };
    let changeset = form.prepare(cx, shown);
    let result = dialog::show(ui, title, theme::PAGE, |ui| {
        if !form.seen.is_empty() && !changeset.as_ref().is_ok_and(Changeset::is_empty) {
            dialog::mark_stored_text(ui);
        }
        dialog::head(ui, title, tr!("notes-check-is-shared"));
        dialog::scrolled(ui, |ui| draw_fields(ui, cx, shown, &mut form));
        dialog::confirm(
            ui,
            Button::primary(tr!("agree-check-save"))
                .why_not(changeset.as_ref().err().map(String::as_str)),
        )
    });
    match (result, changeset) {
        (DialogResult::Open, _) => {}
        (DialogResult::With(true), Ok(changeset)) if !changeset.is_empty() => {
            cx.page_state.page.checks.saving = Some((review, cx.commit_task(changeset)));
        }
        (DialogResult::With(_) | DialogResult::Dismissed, _) => return,
    }
    cx.page_state.page.checks.forms.insert(review, form);
}

/// Draws the tab.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &Arc<SyncedWorkspace>) {
    let Some(shown) = cx.shown() else { return };
    let ShownReview { review, framework, .. } = shown;
    let compute = || review.suggested_checks(framework);
    let suggested = cx.page_state.page.checks.suggested.get_or_compute(synced, review.id, compute);
    layout::column(ui, theme::PAGE, |ui| {
        text::muted(ui, tr!("agree-checks-about"));
        let questions = review.questions(framework);
        if may_check(cx) {
            let mut chosen = None;
            let name = tr!("agree-checks-choose");
            let scored = questions.iter().filter(|it| it.scale.is_some());
            let entries =
                || scored.map(|it| (Some(&it.id), labels::question_subject(framework, it)));
            picker::select(
                ui,
                name,
                420.0,
                picker::Selection { value: &mut chosen, shown: name },
                entries,
            );
            if let Some(question) = chosen {
                begin(cx, question);
            }
        }
        let listed = listed_checks(shown.workspace, review);
        let checks: Vec<_> =
            questions.iter().filter_map(|it| Some((*it, listed.get(&it.id)?))).collect();
        if checks.is_empty() {
            text::body(ui, tr!("agree-checks-none"));
        }
        for (question, check) in checks {
            ui.push_id(&question.id, |ui| {
                card(ui, |ui| draw_check(ui, cx, shown, question, check))
            });
        }
        if may_judge(cx, review) && !suggested.is_empty() {
            draw_suggestions(ui, cx, shown, &suggested);
        }
    });
}

fn draw_suggestions(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    all: &[(NodeId, CheckReason)],
) {
    ui.add_space(theme::S);
    text::heading(ui, tr!("agree-checks-suggested"));
    let half = (ui.available_width() - BUTTON_WIDTH) / 2.0;
    for (id, reason) in all {
        let title = shown.framework.node(id).map_or("", |it| shown.framework.short_title(it));
        layout::rule(ui);
        table::row(ui, &[half, half, BUTTON_WIDTH], |row| {
            row.text(text::strong, title);
            row.text(text::muted, describe_check_reason(*reason));
            row.cell(|ui| {
                let name = tr!("agree-check-name", title = title);
                if Button::secondary(tr!("agree-check")).name(&name).ui(ui).clicked() {
                    begin(cx, id);
                }
            });
        });
    }
}

fn draw_check(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    question: &Node,
    check: &Check,
) {
    let ShownReview { workspace, review, framework } = shown;
    let described = BriefCheck::new(workspace, framework, question, check);
    text::strong(ui, &format!("{}: {}", framework.short_title(question), described.level));
    text::body(ui, &described.describe());
    let own = RecordCheck::own(workspace, review.id, &question.id).ok().filter(|_| may_check(cx));
    for (piece, name) in check.evidence.iter().zip(&described.evidence) {
        ui.horizontal_wrapped(|ui| {
            evidence::ui(ui, cx, check.by, piece);
            if let Some(mut changed) = own.clone()
                && Button::icon_only(icon::TRASH_2, &tr!("answer-take-out", file = name))
                    .ui(ui)
                    .clicked()
            {
                changed.evidence.retain(|it| it != piece);
                cx.commit(&changed);
            }
        });
    }
    if !may_check(cx) {
        return;
    }
    ui.horizontal_wrapped(|ui| {
        let label = if own.is_some() { tr!("agree-check-edit") } else { tr!("agree-check-again") };
        if Button::secondary(label).ui(ui).clicked() {
            begin(cx, &question.id);
        }
        if own.is_some()
            && Button::ghost(tr!("answer-attach")).icon(icon::PAPERCLIP).ui(ui).clicked()
        {
            let chosen = files::open_with(ui.ctx(), tr!("answer-attach"), |it| {
                files::read_within(it, MAX_FILE)
            });
            let place = AgreePlace {
                workspace: workspace.id,
                review: review.id,
                question: question.id.clone(),
            };
            cx.page_state.page.checks.chosen_file = Some((place, chosen));
        }
        if Button::ghost(tr!("agree-check-withdraw")).ui(ui).clicked() {
            cx.commit(&WithdrawCheck { review: review.id, question: question.id.clone() });
        }
    });
}

fn draw_fields(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    form: &mut CheckForm,
) {
    let framework = shown.framework;
    let Some(question) = framework.node(&form.question) else { return };
    text::heading(ui, framework.localized(&question.text));
    if let Some(test) = RoutineTest::find(shown.workspace, shown.review, &question.id) {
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
}

/// Closes the form once its check is on disk, and attaches a chosen file.
pub fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    if let Some((review, mut task)) = cx.page_state.page.checks.saving.take() {
        match task.take() {
            None => cx.page_state.page.checks.saving = Some((review, task)),
            Some(Ok(_)) => {
                cx.page_state.page.checks.forms.remove(&review);
                if cx.review().is_some_and(|it| !it.can_be_amended()) {
                    cx.show_done(tr!("agree-check-next-review"));
                }
            }
            Some(Err(failure)) => cx.show_failure(failure),
        }
    }
    let Some((place, mut task)) = cx.page_state.page.checks.chosen_file.take() else { return };
    match task.take() {
        None if task.is_running() => cx.page_state.page.checks.chosen_file = Some((place, task)),
        None => {}
        Some(Err(sentence)) => {
            cx.show_failure(Advice::new(sentence, tr!("answer-not-attached")));
        }
        Some(Ok(FileContent { name, bytes })) => {
            let AgreePlace { workspace, review, question } = place;
            let file = AttachedFile {
                review,
                to: AttachedTo::Check,
                question,
                name,
                bytes,
                kind: String::new(),
                date: None,
            };
            cx.push_effect(Effect::Attach(workspace, file));
        }
    }
}
