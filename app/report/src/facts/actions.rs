//! Actions of the plan, without their history and comments.

use muster_model::{
    compare::retrospect::DatedPlan,
    ids::{ActionId, NodeId, ReviewId},
    money::Money,
    plan::{Action, ActionOrigin, ActionState},
    time::{Date, Timestamp},
};
use muster_view::{review::plan::PlanView, text::labels};
use serde::{Serialize, Serializer};

use crate::ReportSource;

/// An action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ActionFacts {
    pub id: ActionId,
    pub title: String,
    pub description: String,
    pub origin: Option<ActionOrigin>,
    /// Review in which the action was created.
    pub review: Option<ReviewId>,
    /// Title of that review.
    pub review_title: String,
    pub node: Option<NodeId>,
    /// Title of `node`, the question or dimension that the action is about.
    pub about: String,
    /// Display name of the member who owns the action, or the free-text name of an outsider.
    pub owner: String,
    pub due: Option<Date>,
    pub cost: Option<Money>,
    #[serde(serialize_with = "serialize_status")]
    pub status: ActionState,
    /// Date on which it was done or dropped.
    pub closed: Option<Date>,
    /// Whether it was due before the report's date, and still open.
    pub overdue: bool,
    /// Times of all changes, in the order of its history.
    #[serde(skip)]
    pub change_times: Vec<Timestamp>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands out references")]
fn serialize_status<S: Serializer>(status: &ActionState, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(&labels::status_key(*status))
}

impl ActionFacts {
    /// Collects the facts about `action`. `day` decides whether it is overdue.
    pub(crate) fn new(source: ReportSource<'_>, action: &Action, day: Date) -> Self {
        let about = action.node.as_ref().map(|it| labels::node_title(source.framework, it));
        Self {
            id: action.id,
            title: action.title.clone(),
            description: action.description.clone(),
            origin: action.origin.clone(),
            review: action.review,
            review_title: action.review.map_or_else(String::new, |it| source.review_title(it)),
            node: action.node.clone(),
            about: about.unwrap_or_default(),
            owner: action.owner.as_ref().map_or_else(String::new, |it| source.owner_name(it)),
            due: action.due,
            cost: action.cost.clone(),
            status: action.status,
            closed: action.status.closed_on(),
            overdue: action.is_overdue(day),
            change_times: action.history.iter().map(|it| it.written.at).collect(),
        }
    }
}

/// Collects the actions of a deliverable in the order of `view`.
pub(super) fn gather_actions(
    source: ReportSource<'_>,
    plan: &DatedPlan,
    view: &PlanView,
) -> Vec<ActionFacts> {
    let DatedPlan { plan, day } = plan;
    let facts = |action| {
        let mut facts = ActionFacts::new(source, action, *day);
        facts.origin.take_if(|it| matches!(it, ActionOrigin::Disagreement(_)));
        // The title of a question that the framework no longer has would be its id.
        if facts.node.as_ref().is_some_and(|it| source.framework.node(it).is_none()) {
            facts.about.clear();
        }
        facts
    };
    view.arrange(plan).into_iter().map(facts).collect()
}
