//! Model of Assign: the grid of people, dimensions and assignments.

use std::collections::BTreeSet;

use muster_model::{
    control::op::Secrecy,
    framework::Framework,
    ids::{MemberId, Name, NodeId},
    workspace::{Review, Workspace},
};
use muster_view::text::{
    i18n::tr,
    labels::{self, PersonLabel},
};

/// Members with the dimensions or questions that they answer.
pub type AssignedQuestions = BTreeSet<(MemberId, NodeId)>;

/// The grid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssignmentGrid {
    /// The rows.
    pub people: Vec<GridPerson>,
    /// The columns.
    pub dimensions: Vec<GridDimension>,
    pub assigned: AssignedQuestions,
}

/// A member who can answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GridPerson {
    /// Name and colour.
    pub label: PersonLabel,
    /// Role, as text.
    pub role: &'static str,
}

/// A dimension of the framework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GridDimension {
    pub id: NodeId,
    pub title: String,
    /// Number of questions.
    pub questions: usize,
    /// Number of people who answer them.
    pub respondents: usize,
}

impl AssignmentGrid {
    /// Computes the grid for the members who can answer in a review with `secrecy`.
    ///
    /// Only questions that belong to the chosen `baselines` are counted.
    pub fn new(
        workspace: &Workspace,
        framework: &Framework,
        mut assigned: AssignedQuestions,
        baselines: &BTreeSet<Name>,
        secrecy: Secrecy,
    ) -> Self {
        let can_answer = |member| workspace.may_be_assigned(member, secrecy).is_ok();
        assigned.retain(|(member, _)| can_answer(*member));
        let people = labels::all_members(workspace).into_iter().filter_map(|label| {
            let role = workspace.members.get(&label.id)?.role;
            can_answer(label.id).then(|| GridPerson { label, role: labels::role(role) })
        });
        let people: Vec<GridPerson> = people.collect();
        let dimensions = framework.dimensions().iter().map(|dimension| {
            let id = dimension.id.clone();
            let questions = muster_view::review::questions_below(dimension);
            let answers = |it: &&GridPerson| assigned.contains(&(it.label.id, id.clone()));
            GridDimension {
                title: framework.localized(&dimension.text).to_owned(),
                questions: questions.iter().filter(|it| framework.is_asked(it, baselines)).count(),
                respondents: people.iter().filter(answers).count(),
                id,
            }
        });
        Self { dimensions: dimensions.collect(), people, assigned }
    }

    /// Returns the number of questions assigned to `member`, in whole dimensions.
    pub fn question_count(&self, member: MemberId) -> usize {
        let is_assigned = |it: &&GridDimension| self.assigned.contains(&(member, it.id.clone()));
        self.dimensions.iter().filter(is_assigned).map(|it| it.questions).sum()
    }

    /// Returns warnings about dimensions with one respondent or none, as sentences.
    pub fn warnings(&self) -> Vec<String> {
        let titles_with = |respondents: usize| {
            let found = self.dimensions.iter().filter(move |it| it.respondents == respondents);
            found.map(|it| it.title.as_str()).collect::<Vec<_>>()
        };
        let (without_respondent, with_one) = (titles_with(0), titles_with(1));
        let mut warnings = Vec::new();
        if !without_respondent.is_empty() && without_respondent.len() == self.dimensions.len() {
            warnings.push(tr!("assign-nobody").to_owned());
        } else if !without_respondent.is_empty() {
            let titles = labels::join_names(&without_respondent);
            warnings.push(tr!("assign-nobody-for", titles = titles));
        }
        if !with_one.is_empty() {
            warnings.push(tr!("assign-one", titles = labels::join_names(&with_one)));
        }
        warnings
    }
}

/// Returns the members of `review` with the whole dimensions that they answer.
pub fn assigned_dimensions(review: &Review, framework: &Framework) -> AssignedQuestions {
    let dimensions: BTreeSet<&NodeId> = framework.dimensions().iter().map(|it| &it.id).collect();
    let assigned = review.assignments.iter().flat_map(|(member, nodes)| {
        nodes.iter().filter(|it| dimensions.contains(it)).map(|it| (*member, it.clone()))
    });
    assigned.collect()
}
