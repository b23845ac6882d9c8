//! Carries out the remedies for a review, with the dialogs for a new version and for another
//! framework.

use std::{collections::BTreeSet, sync::Arc};

use egui::Ui;
use muster_base::ids::{FrameworkHash, NodeId, ReviewId};
use muster_core::{navigation::screen::Screen, next_step, setup::defaults, text::i18n::tr};
use muster_model::{
    intent::Changeset,
    people::EraseNotes,
    review::{CorrectReview, DiscardCorrection, RemoveReview, RestoreReview},
    series::ChangeSettings,
    snapshot::{Review, Workspace},
};
use muster_sync::node::command::Committed;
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
        Remedy::DiscardCorrection => return cx.commit(&DiscardCorrection(review)),
        Remedy::Remove => {
            return cx.commit_undoable(&RemoveReview { review }, tr!("correct-removed"));
        }
        Remedy::EraseNotes => return cx.commit(&EraseNotes(review)),
        Remedy::Restore => match cx.prepare(&RestoreReview { review }) {
            Ok(changeset) => CorrectionDialog::Showing(cx.commit_task(changeset), Some(review)),
            Err(reason) => return cx.show_warning(&reason, tr!("correct-restore-remedy")),
        },
        Remedy::AllQuestions => match cx.workspace().and_then(|it| it.reviews.get(&review)) {
            Some(shown) if shown.can_be_amended() => {
                match cx.prepare(&ChangeSettings::all_questions(shown)) {
                    Ok(changeset) => {
                        CorrectionDialog::Showing(cx.commit_task(changeset), Some(review))
                    }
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
    if shown.workspace.is_first_estimate(shown.review) {
        // As the sidebar does. Adding people there continues the estimate.
        return cx.push_effect(Effect::Go(Screen::Collect));
    }
    let today = local_time::local_day(cx.now);
    let Some(extension) = defaults::extension(shown.workspace, shown.review, today) else { return };
    match cx.prepare(&extension) {
        Ok(changeset) => {
            cx.page_state.correct = CorrectionDialog::Showing(cx.commit_task(changeset), None);
        }
        Err(reason) => cx.show_warning(tr!("shell-no-change"), &reason),
    }
}

/// Goes to the next step in `review`, or in the one that `task` opens, once that is written.
pub(super) fn show_when_written(
    cx: &mut ShellContext<'_>,
    mut task: Task<Committed>,
    review: Option<ReviewId>,
) -> CorrectionDialog {
    match task.take() {
        None => return CorrectionDialog::Showing(task, review),
        Some(Err(failure)) => cx.show_failure(failure),
        Some(Ok(committed)) => {
            if let Some(workspace) = cx.workspace()
                && let Some(situation) = cx.state.situation(cx.node_state, cx.now)
                && let Some(id) =
                    review.or_else(|| defaults::opened_review(workspace, &committed.envelopes))
                && let Some(review) = workspace.reviews.get(&id)
            {
                let question = first_unanswered(workspace, review);
                let page =
                    match (review.can_be_amended(), workspace.is_alone() && question.is_some()) {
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

/// Draws the cautions of `changeset` and the buttons. Returns the changeset once it is confirmed,
/// or an empty one after “Cancel”.
fn confirm_changeset(
    ui: &mut Ui,
    cx: &ShellContext<'_>,
    label: &str,
    changeset: Result<Changeset, String>,
) -> Option<Changeset> {
    if let (Some(workspace), Ok(changeset)) = (cx.workspace(), &changeset) {
        cautions::draw_lines(ui, workspace, changeset.cautions());
    }
    let button = Button::primary(label)
        .ignores_enter()
        .why_not(changeset.as_ref().err().map(String::as_str));
    if dialog::confirm(ui, button)? { changeset.ok() } else { Some(Changeset::default()) }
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
        let changeset = cx.prepare(&intent);
        match &changeset {
            Err(problem) if !intent.reason.is_empty() => text::small(ui, problem),
            Ok(_) | Err(_) => text::small(ui, tr!("correct-reason-means")),
        };
        confirm_changeset(ui, cx, tr!("correct-start-now"), changeset)
    });
    match result {
        DialogResult::Open => return CorrectionDialog::NewVersion(intent),
        DialogResult::With(changeset) => cx.commit_confirmed(changeset),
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
        let changeset = match available.iter().find(|it| chosen == Some(it.hash())) {
            Some(to) => {
                cx.prepare(&defaults::change_framework(shown.workspace, review, Arc::clone(to)))
            }
            None => Err(tr!("correct-framework-first").to_owned()),
        };
        confirm_changeset(ui, cx, tr!("correct-framework-now"), changeset)
    });
    match result {
        DialogResult::Open => CorrectionDialog::Framework(review, chosen),
        DialogResult::With(changeset) if !changeset.is_empty() => {
            CorrectionDialog::Showing(cx.commit_task(changeset), None)
        }
        DialogResult::With(_) | DialogResult::Dismissed => CorrectionDialog::Closed,
    }
}
