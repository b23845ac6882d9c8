//! The remedies for mistakes in a review, as the menu, the palette and the pages offer them.

use egui::Ui;
use itertools::Itertools as _;
use muster_base::ids::ReviewId;
use muster_core::text::i18n::tr;
use muster_model::{
    rights::Permission,
    snapshot::{Phase, ReviewKind},
};
use muster_system::local_time;

use super::PageContext;
use crate::{
    route::{Remedy, Route},
    theme,
    widgets::Button,
};

/// A remedy that fits the state of a review.
#[derive(Debug)]
pub struct RemedyOffer {
    pub remedy: Remedy,
    pub review: ReviewId,
    pub label: String,
    /// Reason why the user can't use it.
    pub why_not: Option<String>,
}

/// Returns the remedies for the review shown, and then those for removed reviews.
pub fn offers<D>(cx: &PageContext<'_, D>) -> Vec<RemedyOffer> {
    let Some(workspace) = cx.workspace() else { return Vec::new() };
    let mut all = Vec::new();
    let mut offer = |remedy, review, label: &str, permission| {
        all.push(RemedyOffer {
            remedy,
            review,
            label: label.to_owned(),
            why_not: cx.why_not(permission),
        });
    };
    if let Some(review) = cx.review() {
        let id = review.id;
        offer(Remedy::Correct, id, tr!("correct-start"), Permission::CorrectReview(id));
        if review.phase() == Phase::Correcting {
            offer(Remedy::DiscardCorrection, id, tr!("correct-discard"), Permission::OpenReview);
        }
        let is_current = workspace.current_reviews().iter().any(|it| it.id == id);
        if is_current && review.is_short_form() {
            let needed = if review.phase() == Phase::Finished {
                Permission::OpenReview
            } else {
                Permission::SetBaselines(Some(id))
            };
            offer(Remedy::AllQuestions, id, tr!("correct-full"), needed);
        }
        if workspace.kind_of(review) == ReviewKind::Estimate && workspace.is_alone() {
            offer(Remedy::AskOthers, id, tr!("welcome-others"), Permission::AddGuest);
        } else if workspace.can_extend(review, local_time::local_day(cx.now)) {
            offer(Remedy::AskOthers, id, tr!("correct-ask-more"), Permission::OpenReview);
        }
        offer(
            Remedy::ChangeFramework,
            id,
            tr!("correct-framework"),
            Permission::ChangeFramework(id),
        );
        offer(Remedy::Remove, id, tr!("correct-remove"), Permission::RemoveReview(id));
        offer(Remedy::EraseNotes, id, tr!("notes-erase-review"), Permission::EraseNotes(id));
    }
    for (id, review) in workspace.removed_reviews.iter().sorted_by_key(|(_, it)| it.at).rev() {
        let mut label = tr!("correct-restore", title = &review.title);
        if workspace.assessments.len() > 1
            && let Some(assessment) = workspace.assessments.get(&review.assessment)
        {
            label = format!("{label} · {}", assessment.title);
        }
        offer(Remedy::Restore, *id, &label, Permission::RestoreReview(*id));
        if review.is_signed && !workspace.erased_reviews.contains(id) {
            let label = tr!("notes-erase-removed", title = &review.title);
            offer(Remedy::EraseNotes, *id, &label, Permission::EraseNotes(*id));
        }
    }
    all
}

/// Returns whether only the user has answered the review shown.
pub fn is_own_review<D>(cx: &PageContext<'_, D>) -> bool {
    cx.workspace().zip(cx.review()).is_some_and(|(workspace, review)| {
        review.respondents().iter().all(|it| workspace.me == Some(it.member))
    })
}

/// Draws a link for each of the `wanted` remedies that the user can use.
pub fn draw_links<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, wanted: &[Remedy]) {
    let mut offered = offers(cx);
    offered.retain(|it| wanted.contains(&it.remedy) && it.why_not.is_none());
    if offered.is_empty() {
        return;
    }
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().interact_size.y = 0.0;
        ui.spacing_mut().item_spacing.x = theme::L;
        for it in offered {
            if Button::link(&it.label).ui(ui).clicked() {
                cx.route(Route::Remedy(it.remedy, it.review));
            }
        }
    });
}
