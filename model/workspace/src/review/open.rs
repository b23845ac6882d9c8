//! Opening a review, if necessary together with its assessment, and assigning its questions.

use std::collections::BTreeSet;

use muster_base::{
    ids::{AssessmentId, MemberId, Name, NodeId, ReviewId},
    time::Date,
};
use muster_scoring::framework::Framework;

use crate::{
    content::edit::Edit,
    control::op::Secrecy,
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{
        Permission, checked_name,
        refusal::{NamedItem, Refusal},
    },
    series::{CreateAssessment, Migrate},
    snapshot::{Review, ReviewKind, Workspace},
};

/// The assessment that a new review belongs to. If it doesn't exist yet, it is written in the same
/// transaction.
#[derive(Debug, Clone)]
pub enum ReviewedAssessment {
    /// An assessment of the workspace. Its settings apply to the review.
    Existing(AssessmentId),
    /// The successor of an assessment, with another version of its framework.
    Migrated(Migrate),
    /// A new assessment, and the baselines that select its questions. Without any, all questions
    /// are asked.
    New(CreateAssessment, BTreeSet<Name>),
}

impl ReviewedAssessment {
    /// Returns the review that gives the next one its defaults: the last one of the series that
    /// wasn't imported.
    pub fn last_review<'a>(&self, workspace: &'a Workspace) -> Option<&'a Review> {
        let last = workspace.last_review(workspace.assessments.get(&self.series()?)?);
        std::iter::successors(last, |it| workspace.review_before(it)).find(|it| !it.is_imported())
    }

    /// Returns an existing assessment of the series.
    pub fn series(&self) -> Option<AssessmentId> {
        match self {
            Self::Existing(id) | Self::Migrated(Migrate { from: id, .. }) => Some(*id),
            Self::New(..) => None,
        }
    }

    /// Returns its framework, or the reason why this device has none.
    pub fn framework<'a>(&'a self, workspace: &'a Workspace) -> Result<&'a Framework, Refusal> {
        Ok(match self {
            Self::Existing(id) => workspace.planning_framework(*id)?,
            Self::Migrated(migrate) => &migrate.to,
            Self::New(create, _) => &create.framework,
        })
    }
}

/// Opens a review.
///
/// # Errors
///
/// - the refusals of [`Permission::OpenReview`], and those of [`CreateAssessment`] or [`Migrate`]
///   if it includes one
/// - [`Refusal::BadName`] or [`Refusal::NameTaken`] for the title
/// - [`Refusal::ReviewInFuture`] for the date
/// - [`Refusal::EstimateToContinue`]
/// - for an assignment, those of [`Workspace::may_be_assigned`], and [`Refusal::AssignedUnknown`]
#[derive(Debug, Clone)]
pub struct OpenReview {
    /// It decides the framework, and the series in which the review is compared.
    pub assessment: ReviewedAssessment,
    /// A title that no other review of the series has.
    pub title: String,
    /// Visibility of answers before the reveal. It can't be changed later.
    pub secrecy: Secrecy,
    /// Day by which answers are wanted. One that has passed is a caution.
    pub due: Option<Date>,
    /// Day on which the review took place, if it is entered afterwards. It can't be changed later.
    pub date: Option<Date>,
    /// Members with the dimensions, topics or questions that they answer.
    pub assignments: BTreeSet<(MemberId, NodeId)>,
}

impl OpenReview {
    /// Secrecy of the first review of a series.
    pub const FIRST_SECRECY: Secrecy = Secrecy::Blind;

    /// Returns the defaults: secrecy and assignments of the last review of the series. The first
    /// review is blind and has no assignments. The title is empty.
    pub fn suggested(workspace: &Workspace, assessment: ReviewedAssessment) -> Self {
        let last = assessment.last_review(workspace);
        let first = Self {
            assessment,
            title: String::new(),
            secrecy: Self::FIRST_SECRECY,
            due: None,
            date: None,
            assignments: BTreeSet::new(),
        };
        match last {
            Some(last) => first.like(workspace, last),
            None => first,
        }
    }

    /// Takes secrecy and assignments from `earlier`, without questions and members that are gone.
    #[must_use]
    pub fn like(self, workspace: &Workspace, earlier: &Review) -> Self {
        let assignments = match self.assessment.framework(workspace) {
            Ok(framework) => workspace.next_assignments(earlier, framework),
            Err(_) => BTreeSet::new(),
        };
        Self { secrecy: earlier.secrecy, assignments, ..self }
    }

    /// Checks the names of the review and of a new assessment, so that a form can refuse them
    /// before it asks for more.
    pub fn check_names(&self, workspace: &Workspace) -> Result<(), Refusal> {
        if let ReviewedAssessment::New(create, _) = &self.assessment {
            create.checked_names(workspace)?;
        }
        let title = checked_name(&self.title, NamedItem::Review)?;
        if self.assessment.series().is_some_and(|it| workspace.has_review(it, &title)) {
            return Err(Refusal::name_taken(NamedItem::Review, &title));
        }
        Ok(())
    }

    /// Returns the first estimate with work in it that has to be continued in place of this review.
    pub fn estimate_to_continue<'a>(&self, workspace: &'a Workspace) -> Option<&'a Review> {
        let last = self.assessment.last_review(workspace)?;
        if self.date.is_none()
            && workspace.kind_of(last) == ReviewKind::Estimate
            && workspace.has_work(last)
        {
            Some(last)
        } else {
            None
        }
    }

    /// Checks everything but the due date, and returns the edit that opens the review without a
    /// date.
    pub(super) fn checked_edit(&self, context: &IntentContext<'_>) -> Result<Edit, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::OpenReview)?;
        self.check_names(workspace)?;
        if let Some(day) = self.date.filter(|it| *it > context.today) {
            return Err(Refusal::ReviewInFuture(day));
        }
        let framework = self.assessment.framework(workspace)?;
        for (member, node) in &self.assignments {
            workspace.may_be_assigned(*member)?;
            check_node(framework, node)?;
        }
        let edit = self.edit(workspace)?;
        Ok(match &self.assessment {
            ReviewedAssessment::New(_, baselines) if !baselines.is_empty() => {
                Edit::OpenWithQuestions { open: Box::new(edit), baselines: baselines.clone() }
            }
            ReviewedAssessment::New(..)
            | ReviewedAssessment::Existing(_)
            | ReviewedAssessment::Migrated(_) => edit,
        })
    }

    fn edit(&self, workspace: &Workspace) -> Result<Edit, Refusal> {
        let title = self.title.trim().to_owned();
        let secrecy = self.secrecy;
        let due = self.due;
        let assignments = self.assignments.iter().cloned().collect();
        let create = match &self.assessment {
            &ReviewedAssessment::Existing(assessment) => {
                return Ok(Edit::OpenReview { assessment, title, secrecy, due, assignments });
            }
            ReviewedAssessment::Migrated(migrate) => {
                if let Some(assessment) = migrate.successor(workspace)?.map(|it| it.id) {
                    return Ok(Edit::OpenReview { assessment, title, secrecy, due, assignments });
                }
                migrate.edit()
            }
            ReviewedAssessment::New(create, _) => create.edit(workspace)?,
        };
        let create = Box::new(create);
        Ok(Edit::OpenFirstReview { create, title, secrecy, due, assignments })
    }

    /// Prepares the opening. `baselines` replace those that the review would have.
    pub fn prepare_asking(
        &self,
        context: &IntentContext<'_>,
        baselines: Option<BTreeSet<Name>>,
    ) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let mut edit = self.checked_edit(context)?;
        if self.estimate_to_continue(workspace).is_some() {
            return Err(Refusal::EstimateToContinue);
        }
        if let Some(baselines) = baselines {
            edit = Edit::OpenWithQuestions { open: Box::new(edit), baselines };
        }
        if let Some(day) = self.date {
            edit = Edit::OpenPastReview { open: Box::new(edit), day, imported: None };
        }
        let start = self.date.unwrap_or(context.today);
        let past = self.due.filter(|it| *it < start).map(Caution::PastDue);
        Ok(Changeset::new(context, vec![edit]).with_cautions(past))
    }
}

impl Intent for OpenReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        self.prepare_asking(context, None)
    }
}

/// Changes the questions that a member answers in a review.
///
/// # Errors
///
/// - the refusals of [`Permission::Assign`]
/// - if nodes are added, those of [`Workspace::may_be_assigned`], and [`Refusal::AssignedUnknown`]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assign {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// Assignments can be taken from any member, but only given to one who can answer in the
    /// review.
    pub member: MemberId,
    /// Dimensions, topics or questions to add.
    pub add: Vec<NodeId>,
    /// Those to take away. Answers that the member gave to them still count.
    pub remove: Vec<NodeId>,
}

impl Assign {
    /// Gives `member` exactly `nodes`, in place of their present ones.
    pub fn exactly(review: &Review, member: MemberId, mut nodes: Vec<NodeId>) -> Self {
        let present = review.assignments.get(&member).into_iter().flatten();
        let remove = present.clone().filter(|it| !nodes.contains(it)).cloned().collect();
        nodes.retain(|node| present.clone().all(|it| it != node));
        Self { review: review.id, member, add: nodes, remove }
    }
}

impl Intent for Assign {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let Self { review, member, mut add, mut remove } = self.clone();
        workspace.may(Permission::Assign(review))?;
        let shown = workspace.review(review)?;
        for node in &add {
            workspace.may_be_assigned(member)?;
            check_node(workspace.framework_of(shown).ok_or(Refusal::PackNotHere)?, node)?;
        }
        for nodes in [&mut add, &mut remove] {
            nodes.sort();
            nodes.dedup();
        }
        // The edit isn't reduced to what differs from the snapshot, which lags behind quick clicks.
        Ok(Changeset::new(context, vec![Edit::Assign { review, member, add, remove }]))
    }
}

fn check_node(framework: &Framework, node: &NodeId) -> Result<(), Refusal> {
    framework.node(node).map(drop).ok_or_else(|| Refusal::AssignedUnknown { node: node.clone() })
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use muster_scoring::framework::shipped_framework;

    use super::*;
    use crate::{
        control::{ReviewState, op::Role},
        intent::tests::{ASSESSMENT, REVIEW, TestWorkspace, member},
    };

    fn new_assessment(title: &str) -> ReviewedAssessment {
        let framework = shipped_framework("five-dimensions").unwrap();
        let create = CreateAssessment { framework, title: title.to_owned(), scope: String::new() };
        ReviewedAssessment::New(create, BTreeSet::new())
    }

    #[test]
    fn the_first_review_is_blind_and_later_ones_are_as_last_time() {
        for secrecy in [Secrecy::Open, Secrecy::Blind] {
            let it = TestWorkspace::new(Role::Owner).with_review(secrecy, ReviewState::Closed);
            let suggested = |assessment| OpenReview::suggested(&it.0, assessment).secrecy;
            assert_eq!(suggested(ReviewedAssessment::Existing(ASSESSMENT)), secrecy);
            assert_eq!(suggested(new_assessment("Plants")), Secrecy::Blind);
        }
    }

    #[test]
    fn guests_carry_over_but_observers_do_not() {
        let mut test = TestWorkspace::new(Role::Owner)
            .with_member("Gus", Role::Respondent)
            .with_member("Olga", Role::Observer)
            .with_review(Secrecy::Blind, ReviewState::Closed);
        test.0.members.get_mut(&member(1)).unwrap().guest = true;
        let staffing = BTreeSet::from(["staffing".parse().unwrap()]);
        Arc::make_mut(test.0.reviews.get_mut(&REVIEW).unwrap()).assignments =
            (0..3).map(|it| (member(it), staffing.clone())).collect();
        let open = OpenReview::suggested(&test.0, ReviewedAssessment::Existing(ASSESSMENT));
        let assigned: BTreeSet<MemberId> = open.assignments.iter().map(|it| it.0).collect();
        assert_eq!(assigned, [member(0), member(1)].into());
    }

    #[test]
    fn a_new_assessment_and_its_review_are_one_edit_unless_the_title_is_taken() {
        let it = TestWorkspace::new(Role::Owner).with_review(Secrecy::Blind, ReviewState::Closed);
        let prepare = |assessment: &str| {
            let suggested = OpenReview::suggested(&it.0, new_assessment(assessment));
            it.prepare(&OpenReview { title: " 2026 H2 ".to_owned(), ..suggested })
        };
        let opened = prepare("Plants").unwrap();
        assert!(
            matches!(opened.edits(), [Edit::OpenFirstReview { title, .. }] if title == "2026 H2")
        );
        assert!(matches!(prepare("security programme"), Err(Refusal::NameTaken { .. })));
    }
}
