//! Third step of New review: who answers what, who sees the answers before the reveal, and the due date.

use std::sync::Arc;

use egui::Ui;
use muster_model::{
    control::op::Secrecy,
    time::Date,
    workspace::{Review, Workspace},
};
use muster_view::text::{i18n::tr, labels};

use super::{
    data::{NewReviewForm, NewReviewPage},
    draw_radio,
};
use crate::{
    pages::{assign, day_field},
    theme::{self, icon},
    widgets::{Button, layout::section, table::RowOrder, text},
};

/// Draws the step.
pub(super) fn ui(
    ui: &mut Ui,
    workspace: &Workspace,
    form: &mut NewReviewForm,
    page: &NewReviewPage,
    order: &mut RowOrder<assign::AssignColumn>,
) {
    let last = last_review_with_framework(workspace, form, page);
    let mut copies_people = false;
    let actions = |ui: &mut Ui| {
        if last.is_some() {
            let button = Button::ghost(tr!("new-review-same-people")).icon(icon::HISTORY);
            copies_people = button.ui(ui).clicked();
        }
    };
    section(ui, tr!("new-review-who-answers"), actions, |ui| {
        if let Some(last) = form.people_from.and_then(|it| workspace.reviews.get(&it)) {
            text::small(ui, &tr!("new-review-people-as", title = &last.title));
        }
        if let Some(grid) = &page.grid {
            for change in assign::draw_grid(ui, grid, order) {
                for dimension in change.dimensions {
                    let assignment = (change.member, dimension);
                    if change.is_assigned {
                        form.assigned.insert(assignment);
                    } else {
                        form.assigned.remove(&assignment);
                    }
                }
            }
        }
        if workspace.members.len() == 1 {
            text::small(ui, tr!("new-review-alone"));
        }
    });
    if copies_people && let Some(review) = last {
        form.copy_people(workspace, review);
    }
    section(
        ui,
        tr!("new-review-who-sees"),
        |_| {},
        |ui| {
            ui.spacing_mut().item_spacing.y = 2.0;
            for secrecy in [Secrecy::Open, Secrecy::Blind, Secrecy::Strict] {
                let is_chosen = form.secrecy() == secrecy;
                let (label, means) = (labels::secrecy(secrecy), labels::secrecy_means(secrecy));
                let pressed = draw_radio(ui, &format!("{label}: {means}"), is_chosen, |ui| {
                    ui.vertical(|ui| {
                        ui.spacing_mut().item_spacing.y = 0.0;
                        text::strong(ui, label);
                        text::small(ui, means);
                    });
                });
                if pressed {
                    form.secrecy = Some(secrecy);
                }
            }
        },
    );
    ui.scope(|ui| {
        ui.set_max_width(320.0);
        let today = form.today.unwrap_or(Date::of_days(0));
        day_field::draw_field(ui, tr!("new-review-due"), &mut form.due, today);
    });
    ui.add_space(theme::S);
}

/// Returns the last review if its people can be copied: it has the chosen framework.
fn last_review_with_framework<'a>(
    workspace: &'a Workspace,
    form: &NewReviewForm,
    page: &NewReviewPage,
) -> Option<&'a Arc<Review>> {
    let last = page.last.as_ref().and_then(|it| workspace.reviews.get(&it.id))?;
    let framework = workspace.framework_of(last).map(|it| it.hash());
    (framework == form.framework).then_some(last)
}
