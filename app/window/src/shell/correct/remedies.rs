//! Carries out the remedies for a review, with the dialogs for a new version and for another
//! framework.

use std::{collections::BTreeSet, sync::Arc};

use egui::Ui;
use muster_base::ids::{FrameworkHash, NodeId, ReviewId};
use muster_core::{
    navigation::screen::Screen,
    next_step,
    setup::defaults,
    text::i18n::tr,
    use_case::{Prepared, Saved},
};
use muster_model::{
    people::EraseNotes,
    review::{CorrectReview, DiscardCorrection, RemoveReview, RestoreReview},
    series::ChangeSettings,
    snapshot::{Phase, Review, ReviewKind, Workspace},
};
use muster_system::local_time;

use super::{CorrectionDialog, ShellContext};
use crate::{
    command::Effect,
    page::cautions,
    route::Remedy,
    setup::new_review,
    task::Task,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, picker, text,
    },
};

/// Carries out `remedy`, or opens its dialog.
pub(in crate::shell) fn begin_remedy(cx: &mut ShellContext<'_>, remedy: Remedy, review: ReviewId) {
    cx.page_state.correct = match remedy {
        Remedy::Correct => {
            CorrectionDialog::NewVersion(CorrectReview { review, reason: String::new() })
        }
        Remedy::ChangeFramework => CorrectionDialog::Framework(review, None),
        Remedy::DiscardCorrection => return cx.apply(&DiscardCorrection(review)),
        Remedy::Remove => {
            return cx.apply_undoable(&RemoveReview { review }, tr!("correct-removed"), "");
        }
        Remedy::EraseNotes => return cx.apply(&EraseNotes(review)),
        Remedy::Restore => match cx.prepare(&RestoreReview { review }) {
            Ok(prepared) => CorrectionDialog::Showing(cx.start(prepared), Some(review)),
            Err(reason) => return cx.show_warning(&reason, tr!("correct-restore-remedy")),
        },
        Remedy::AllQuestions => match cx.workspace().and_then(|it| it.reviews.get(&review)) {
            Some(shown) if shown.phase() != Phase::Finished => {
                match cx.prepare(&ChangeSettings::all_questions(shown)) {
                    Ok(prepared) => CorrectionDialog::Showing(cx.start(prepared), Some(review)),
                    Err(reason) => return cx.show_warning(tr!("shell-no-change"), &reason),
                }
            }
            Some(_) | None => {
                return new_review::start_next(&mut cx.for_setup(), Some(BTreeSet::new()));
            }
        },
        Remedy::AskOthers => return ask_others(cx),
    };
}

/// Goes on with more people: a first estimate in the same review, a finished review in the next.
fn ask_others(cx: &mut ShellContext<'_>) {
    let Some(shown) = cx.shown() else { return };
    if shown.workspace.kind_of(shown.review) == ReviewKind::Estimate {
        // As the sidebar does. Adding people there continues the estimate.
        return cx.push_effect(Effect::Go(Screen::Collect));
    }
    let today = local_time::local_day(cx.now);
    let Some(extension) = defaults::extension(shown.workspace, shown.review, today) else { return };
    match cx.prepare(&extension) {
        Ok(prepared) => {
            cx.page_state.correct = CorrectionDialog::Showing(cx.start(prepared), None);
        }
        Err(reason) => cx.show_warning(tr!("shell-no-change"), &reason),
    }
}

/// Goes to the next step in `review`, or in the one that `task` opens, once that is written.
pub(super) fn show_when_written(
    cx: &mut ShellContext<'_>,
    mut task: Task<Saved>,
    review: Option<ReviewId>,
) -> CorrectionDialog {
    match task.take() {
        None => return CorrectionDialog::Showing(task, review),
        Some(Err(failure)) => cx.show_failure(failure),
        Some(Ok(saved)) => {
            if let Some(workspace) = cx.workspace()
                && let Some(situation) = cx.state.situation(cx.node_state, cx.now)
                && let Some(id) = review.or(saved.opened)
                && let Some(review) = workspace.reviews.get(&id)
            {
                let question = first_unanswered(workspace, review);
                let page = match (
                    review.phase() != Phase::Finished,
                    workspace.is_alone() && question.is_some(),
                ) {
                    (true, true) => Screen::Answer,
                    (true, false) => Screen::Collect,
                    (false, _) => next_step::first_page(situation, Some(review)),
                };
                cx.page_state.answer.show_answers_of(None);
                cx.effects.extend([
                    Effect::ShowReview(id),
                    Effect::ShowQuestion(question),
                    Effect::Go(page),
                ]);
            }
        }
    }
    CorrectionDialog::Closed
}

fn first_unanswered(workspace: &Workspace, review: &Review) -> Option<NodeId> {
    let me = workspace.me?;
    let questions = review.questions_of(workspace.framework_of(review)?, me);
    let rated = questions.into_iter().filter(|it| it.scale.is_some());
    rated.map(|it| &it.id).find(|it| review.answer_of(me, it).is_none()).cloned()
}

/// Draws the cautions of `prepared` and the buttons. Returns the use case once it is confirmed,
/// or an empty one after “Cancel”.
fn confirm(
    ui: &mut Ui,
    cx: &ShellContext<'_>,
    label: &str,
    prepared: Result<Prepared, String>,
) -> Option<Prepared> {
    if let (Some(workspace), Ok(prepared)) = (cx.workspace(), &prepared) {
        cautions::draw_lines(ui, workspace, prepared.cautions());
    }
    let button =
        Button::primary(label).ignores_enter().why_not(prepared.as_ref().err().map(String::as_str));
    if dialog::confirm(ui, button)? { prepared.ok() } else { Some(Prepared::default()) }
}

pub(super) fn draw_version_dialog(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    mut intent: CorrectReview,
) -> CorrectionDialog {
    let Some(review) = cx.workspace().and_then(|it| it.reviews.get(&intent.review)) else {
        return CorrectionDialog::Closed;
    };
    let title = tr!("correct-start-title", title = &review.title);
    let result = dialog::show(ui, &title, 520.0, |ui| {
        dialog::head(ui, &title, &tr!("correct-start-means", n = review.version() + 1));
        field::field(ui, tr!("correct-reason"), "", &mut intent.reason);
        let prepared = cx.prepare(&intent);
        match &prepared {
            Err(problem) if !intent.reason.is_empty() => text::small(ui, problem),
            Ok(_) | Err(_) => text::small(ui, tr!("correct-reason-means")),
        };
        confirm(ui, cx, tr!("correct-start-now"), prepared)
    });
    match result {
        DialogResult::Open => return CorrectionDialog::NewVersion(intent),
        DialogResult::With(prepared) => cx.run(prepared),
        DialogResult::Dismissed => {}
    }
    CorrectionDialog::Closed
}

pub(super) fn draw_framework_dialog(
    ui: &mut Ui,
    cx: &mut ShellContext<'_>,
    review: ReviewId,
    mut chosen: Option<FrameworkHash>,
) -> CorrectionDialog {
    let Some(shown) = cx.shown().filter(|it| it.review.id == review) else {
        return CorrectionDialog::Closed;
    };
    cx.shared.packs.update(ui.ctx(), cx.state.library_folders());
    let available = cx.shared.packs.all();
    let title = tr!("correct-framework-title");
    let result = dialog::show(ui, title, 580.0, |ui| {
        dialog::head(ui, title, tr!("correct-framework-means"));
        dialog::scrolled(ui, |ui| {
            for it in available.iter().filter(|it| it.hash() != shown.framework.hash()) {
                let name = format!("{} · {}", it.localized(&it.pack().title), it.pack().version);
                if picker::radio(ui, &name, chosen == Some(it.hash()), |ui| {
                    text::body(ui, &name);
                }) {
                    chosen = Some(it.hash());
                }
            }
        });
        let prepared = match available.iter().find(|it| chosen == Some(it.hash())) {
            Some(to) => {
                cx.prepare(&defaults::change_framework(shown.workspace, review, Arc::clone(to)))
            }
            None => Err(tr!("correct-framework-first").to_owned()),
        };
        confirm(ui, cx, tr!("correct-framework-now"), prepared)
    });
    match result {
        DialogResult::Open => CorrectionDialog::Framework(review, chosen),
        DialogResult::With(prepared) if !prepared.is_empty() => {
            CorrectionDialog::Showing(cx.start(prepared), None)
        }
        DialogResult::With(_) | DialogResult::Dismissed => CorrectionDialog::Closed,
    }
}
