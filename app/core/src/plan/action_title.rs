//! Suggested titles of new actions.

use muster_base::ids::NodeId;
use muster_model::{content::action::ActionOrigin, snapshot::Review};
use muster_scoring::framework::Framework;

use crate::{
    finding::{fix_title::fit_title, suggest_fix},
    text::{i18n::tr, labels},
};

/// Suggests a title for an action with `origin`; empty for a finding. For a gap it is the
/// recommendation of the framework, if it has one.
pub fn suggest_title(
    framework: &Framework,
    review: Option<&Review>,
    origin: &ActionOrigin,
) -> String {
    let about = |verb: &str, node| format!("{verb}: {}", labels::node_title(framework, node));
    fit_title(&match origin {
        ActionOrigin::Gap(node) => {
            let advice = review.and_then(|it| framework_advice(framework, it, node));
            advice.unwrap_or_else(|| about(tr!("plan-close-gap"), node))
        }
        ActionOrigin::Disagreement(node) => about(tr!("plan-settle"), node),
        ActionOrigin::Finding(_) => String::new(),
    })
}

/// Returns the recommendation of the framework for `question` at the level that it has reached in
/// `review`. A secret review has none, because all members read the plan and the recommendation
/// gives the level away.
fn framework_advice(framework: &Framework, review: &Review, question: &NodeId) -> Option<String> {
    let outcome = review.shareable().ok()?.result.as_ref()?.questions.get(question)?;
    let node = framework.node(question)?;
    let level = framework.scale_of(node)?.options.get(outcome.option?)?;
    suggest_fix(framework, node, &level.id)
}
