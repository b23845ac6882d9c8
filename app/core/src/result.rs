//! The result of a review, as the window draws it and as the command line and reports print it.

pub mod brief;
pub mod comparison;
pub mod crosswalk_reading;
pub mod details;
pub mod export;
pub mod figures;
pub mod overview;
pub mod page;
pub mod question;
pub mod remarks;
pub mod result_json;
pub mod sign_off;
pub mod site_comparison;
pub mod source_numbers;

use muster_model::{
    plan::link_gaps,
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    advice::gaps::{self, Gaps},
    framework::Framework,
};

/// Computes the gaps of `review`; empty if there is no result.
pub fn gaps(framework: &Framework, review: &Review) -> Gaps {
    match (&review.inputs, &review.result) {
        (Some(inputs), Some(result)) => {
            gaps::find_gaps(framework, inputs, &review.settings.targets(), result)
        }
        (Some(_) | None, _) => Gaps::default(),
    }
}

/// Computes the gaps of `review`, and marks those with a planned action.
pub fn marked_gaps(workspace: &Workspace, framework: &Framework, review: &Review) -> Gaps {
    let mut gaps = gaps(framework, review);
    if let Some(plan) = workspace.plans.get(&review.assessment) {
        link_gaps(&mut gaps, plan);
    }
    gaps
}
