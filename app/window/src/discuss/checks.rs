//! The tab “Checks”, with the recorded ones and the questions that deserve one.

use std::sync::Arc;

use egui::Ui;
use muster_base::ids::NodeId;
use muster_core::{
    brief::describe_check_reason,
    discuss::discussion,
    finding::{BriefCheck, listed_checks},
    text::{i18n::tr, labels},
};
use muster_model::{
    content::check::{CheckLog, LoggedCheck},
    findings::WithdrawCheck,
    rights::Permission,
    snapshot::{Review, checks::CheckReason},
};
use muster_scoring::framework::Node;
use muster_sync::node::state::SyncedWorkspace;

use super::{
    PageState,
    check_form::{begin, begin_correction},
};
use crate::{
    command::Effect,
    page::{PageContext, ShownReview, evidence},
    theme,
    widgets::{Button, card, layout, picker, table, text},
};

/// Width of the column with the button of a suggestion.
const BUTTON_WIDTH: f32 = 110.0;

/// The recorded checks, and the suggested ones.
pub(super) type CheckLists = (Arc<CheckLog>, Vec<(NodeId, CheckReason)>);

fn may_check(cx: &PageContext<'_, PageState>) -> bool {
    cx.why_not(Permission::Judge).is_none()
}

/// Returns whether the user may change the judgement of the answers in `review`.
pub(super) fn may_judge(cx: &PageContext<'_, PageState>, review: &Review) -> bool {
    cx.read_only().is_none()
        && cx.workspace().is_some_and(|it| discussion::may_add_findings(it, review))
}

/// Draws the tab.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &Arc<SyncedWorkspace>) {
    let Some(shown) = cx.shown() else { return };
    let ShownReview { review, framework, .. } = shown;
    let compute = || (listed_checks(shown.workspace, review), review.suggested_checks(framework));
    let lists = cx.page_state.page.check_lists.get_or_compute(synced, review.id, compute);
    let (log, suggested) = &*lists;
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
        if log.all().next().is_none() {
            text::body(ui, tr!("agree-checks-none"));
        }
        for question in questions.iter().filter(|it| !log.of_question(&it.id).is_empty()) {
            ui.push_id(&question.id, |ui| {
                card(ui, |ui| draw_question(ui, cx, shown, question, log))
            });
        }
        if may_judge(cx, review) && !suggested.is_empty() {
            draw_suggestions(ui, cx, shown, suggested);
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

/// Draws the checks of `question`, the earliest first.
fn draw_question(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    question: &Node,
    log: &CheckLog,
) {
    text::strong(ui, shown.framework.short_title(question));
    let decisive = log.standing(&question.id).nth(1).and(log.lowest(&question.id));
    for logged in log.of_question(&question.id) {
        layout::rule(ui);
        ui.push_id(logged.id, |ui| draw_check(ui, cx, shown, logged, decisive));
    }
    if may_check(cx) && Button::secondary(tr!("agree-check-again")).ui(ui).clicked() {
        begin(cx, &question.id);
    }
}

/// `decisive` is the lowest of several that stand.
fn draw_check(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    logged: &LoggedCheck,
    decisive: Option<&LoggedCheck>,
) {
    let Some(check) = BriefCheck::of_record(shown.workspace, shown.framework, logged) else {
        return;
    };
    let state =
        if decisive == Some(logged) { tr!("agree-check-lowest") } else { check.describe_state() };
    let style = if logged.stands() { text::body } else { text::muted };
    ui.horizontal_wrapped(|ui| {
        style(ui, &labels::join_filled(&[&labels::capitalize(&check.level), state], " · "));
        if !may_check(cx) || logged.is_withdrawn() {
            return;
        }
        if Button::link(tr!("agree-check-edit")).ui(ui).clicked() {
            begin_correction(cx, logged);
        }
        if Button::link(tr!("agree-check-withdraw")).ui(ui).clicked() {
            cx.apply(&WithdrawCheck { review: shown.review.id, id: logged.id });
            cx.push_effect(Effect::ShowUndoable(
                tr!("brief-check-withdrawn").to_owned(),
                check.subject.clone(),
            ));
        }
    });
    style(ui, &check.describe());
    for piece in &logged.check.evidence {
        ui.horizontal_wrapped(|ui| evidence::ui(ui, cx, logged.check.by, piece));
    }
}
