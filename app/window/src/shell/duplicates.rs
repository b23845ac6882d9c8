//! The notice about a review that two facilitators have started separately.

use egui::Ui;
use muster_core::{
    next_step::NextStep,
    text::{i18n::tr, labels},
};
use muster_model::rights::Permission;

use super::page_states::ShellContext;
use crate::{route::Route, widgets::feedback};

/// Offers to merge the review shown with its twin. A facilitator also learns whose answers the
/// other one still holds.
pub(super) fn draw_notice(ui: &mut Ui, cx: &mut ShellContext<'_>) {
    let Some((workspace, review)) = cx.workspace().zip(cx.review()) else { return };
    let mut duplicates = workspace.duplicate_reviews().into_iter();
    let is_shown = cx.state.screen.needs_workspace();
    let Some(merge) =
        duplicates.find(|it| is_shown && [it.kept, it.duplicate].contains(&review.id))
    else {
        return;
    };
    if cx.prepare(&merge).is_ok_and(|it| !it.is_empty()) {
        let message = tr!("correct-started-twice", title = &review.title);
        if feedback::next_step(ui, &message, tr!("correct-merge")) {
            cx.route(Route::Step(NextStep::Merge(merge)));
        }
    } else if workspace.may(Permission::RemoveReview(merge.duplicate)).is_ok() {
        let names: Vec<String> = merge
            .waits_for(workspace)
            .iter()
            .map(|it| labels::member_name(workspace, *it))
            .collect();
        let names = labels::join_names(&names);
        if !names.is_empty() {
            feedback::notice(
                ui,
                &tr!("correct-merge-waits", title = &review.title, names = names),
                None,
            );
        }
    }
}
