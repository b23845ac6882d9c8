//! The details panel beside My answers and Discuss: the history of the current question.

use egui::{ScrollArea, Ui};
use muster_base::ids::{EditId, MemberId, NodeId, ReviewId, WorkspaceId};
use muster_core::{
    collect::late::{self, DecisionFormatter},
    navigation::screen::Screen,
    text::{day::format_ago, i18n::tr, labels},
};
use muster_model::snapshot::{LaneView, QuestionHistory, decisions::AgreementStatus};
use muster_scoring::framework::Node;

use super::page_states::ShellContext;
use crate::{
    bridge::requests::History,
    page::ShownReview,
    task::Task,
    theme,
    widgets::{feedback, layout, prose::prose, text},
};

/// The question whose history was last requested from the node, with the `HistoryKey` at that time.
#[derive(Debug, Default)]
pub struct DetailsState {
    requested: Option<(WorkspaceId, ReviewId, NodeId, HistoryKey)>,
    history: Task<QuestionHistory>,
}

/// Identifies the current values of a question. If they change, its history is requested again.
#[derive(Debug, PartialEq, Eq)]
enum HistoryKey {
    /// Edits that wrote the user's own answers.
    Own(Vec<EditId>),
    /// Hash of everything that counts in the review, including agreed answers.
    Agreed(String),
}

/// Draws the details beside `screen`.
pub fn ui(screen: Screen, ui: &mut Ui, cx: &mut ShellContext<'_>) {
    ScrollArea::vertical().auto_shrink([false, false]).show(ui, |ui| {
        if let Some(shown) = cx.shown()
            && let Some(question) =
                cx.state.question.as_ref().and_then(|it| shown.framework.node(it))
        {
            if screen == Screen::Answer {
                draw_answer_history(ui, cx, shown, question);
            } else {
                draw_agreement_history(ui, cx, shown, question);
            }
        } else {
            text::muted(ui, tr!("details-nothing"));
        }
    });
}

/// Draws every answer that the user gave to the question on any device, the latest first.
fn draw_answer_history(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    shown: ShownReview<'_>,
    question: &Node,
) {
    let ShownReview { workspace, review, framework } = shown;
    let source = workspace.me.and_then(|it| labels::source_name(review, it));
    text::heading(ui, source.as_deref().unwrap_or_else(|| tr!("details-said")));
    let lane = workspace.me.and_then(|it| review.lanes.get(&it));
    let key = HistoryKey::Own(answer_changes(lane, &question.id));
    let now = cx.now;
    let Some(history) = requested_history(ui, cx, shown, question, key) else { return };
    let mut has_answers = false;
    let lanes = history.lanes.iter();
    for (member, past) in lanes.flat_map(|(id, all)| all.iter().rev().map(move |it| (*id, it))) {
        has_answers = true;
        layout::rule(ui);
        layout::stack(ui, 2.0, |ui| {
            let answer = labels::describe_answer(framework, question, past.value.answer.as_deref());
            text::strong(ui, &labels::capitalize(&answer));
            let note = past.value.answer.as_ref().map_or("", |it| it.note.as_str());
            if !note.is_empty() {
                prose(ui, note);
            }

            let from = labels::device_name(workspace, past.value.device);
            let when = format_ago(past.value.at, now);
            let description = match (past.counts, past.is_late) {
                (true, _) => tr!("details-counts", when = when, from = from),
                (false, true) => {
                    let mark = late::mark(workspace, review, member);
                    labels::capitalize(&format!("{mark} · {when} · {from}"))
                }
                (false, false) => labels::capitalize(&format!("{when} · {from}")),
            };
            text::small(ui, &description);
        });
    }
    if !has_answers {
        text::muted(ui, tr!("details-nothing"));
    }
    ui.add_space(theme::L);
}

/// Returns the history of a question. Requests it first if the question or its values changed.
fn requested_history<'a>(
    ui: &mut Ui,
    cx: &'a mut ShellContext<'_>,
    shown: ShownReview<'_>,
    question: &Node,
    key: HistoryKey,
) -> Option<&'a QuestionHistory> {
    let workspace = shown.workspace;
    let review = shown.review.id;
    let question = &question.id;
    let needed = Some((workspace.id, review, question.clone(), key));
    if cx.page_state.details.requested != needed {
        cx.page_state.details.requested = needed;
        let workspace = workspace.id;
        cx.page_state.details.history =
            cx.call(History { workspace, review, question: question.clone() });
        return None;
    }
    let history = cx.page_state.details.history.poll();
    feedback::failure(ui, history.error());
    history.value()
}

/// Draws every agreed answer that the group recorded for the question, the latest first.
fn draw_agreement_history(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    shown: ShownReview<'_>,
    question: &Node,
) {
    text::heading(ui, tr!("details-agreed"));
    let key = HistoryKey::Agreed(shown.review.inputs_hash.clone());
    let now = cx.now;
    let Some(history) = requested_history(ui, cx, shown, question, key) else { return };
    let name = |it: MemberId| labels::member_label(shown.workspace, it).name;
    let framework = shown.framework;
    let formatter = DecisionFormatter { framework, name: &name };
    for past in history.agreed.iter().rev() {
        layout::rule(ui);
        layout::stack(ui, 2.0, |ui| {
            let agreed = past.agreed.as_ref();
            let agreement = agreed.map(|it| formatter.describe_agreement(&past.question, it));
            let agreement = agreement.unwrap_or_else(|| tr!("labels-taken-back").to_owned());
            text::body(ui, &labels::capitalize(&agreement));
            let when = format_ago(past.at, now);
            let from = past.by.map_or_else(|| tr!("explain-somebody").to_owned(), name);
            let description = match past.status {
                AgreementStatus::Current => tr!("details-counts", when = when, from = from),
                AgreementStatus::Replaced => labels::capitalize(&format!("{when} · {from}")),
                AgreementStatus::Late => {
                    let mark = tr!("explain-late-mark-lost");
                    labels::capitalize(&format!("{mark} · {when} · {from}"))
                }
            };
            text::small(ui, &description);
        });
    }
    if history.agreed.is_empty() {
        text::muted(ui, tr!("details-nothing"));
    }
    ui.add_space(theme::L);
}

/// Returns the edits that wrote the current answer to `question`, or all conflicting ones.
fn answer_changes(lane: Option<&LaneView>, question: &NodeId) -> Vec<EditId> {
    let answer = lane.and_then(|it| it.answers.get(question));
    let values =
        answer.into_iter().flat_map(|it| std::iter::once(&it.now).chain(&it.conflicting_values));
    values.map(|it| it.change).collect()
}
