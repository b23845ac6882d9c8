//! Defaults of a new review: its framework, questions, names and people.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    ids::{Name, NodeId, ReviewId},
    time::Date,
};
use muster_model::{
    content::action::ReviewInterval,
    control::Assessment,
    editions::is_version_of,
    intent::usual_due_date,
    review::{ChangeFramework, ExtendReview, OpenReview, ReviewedAssessment},
    series::{CreateAssessment, Migrate},
    snapshot::{Review, Workspace, estimate::SHORT_FORM},
};
use muster_scoring::framework::{Framework, shipped_framework};

use crate::text::i18n::tr;

// Not translated: an id.
/// Id of the framework that is recommended for a first review.
pub const FRAMEWORK: &str = "five-dimensions";

/// The questions of a framework that a review asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuestionSet {
    /// The short form, or all questions if the framework has none.
    Short,
    /// All questions.
    All,
}

impl QuestionSet {
    /// Returns the baselines of `framework` that select these questions.
    pub fn baselines(self, framework: &Framework) -> BTreeSet<Name> {
        let all = framework.pack().baselines.keys();
        all.filter(|it| self == Self::Short && it.as_str() == SHORT_FORM).cloned().collect()
    }
}

/// Returns whether targets are offered in `review`. In the default framework the target is the next
/// tier, so they are only offered there once one is set, such as by an import.
pub fn offers_targets(framework: &Framework, review: &Review) -> bool {
    framework.pack().id.as_str() != FRAMEWORK || !review.settings.targets.is_empty()
}

/// Returns the framework that is recommended for a first review.
pub fn framework() -> Option<Arc<Framework>> {
    shipped_framework(FRAMEWORK)
}

/// Returns the framework of the review after one with `used`: today's edition if Muster shipped
/// `used`. A team's own variant stays.
pub fn next_edition(used: &Arc<Framework>) -> Arc<Framework> {
    newer_edition(used).unwrap_or_else(|| Arc::clone(used))
}

/// Returns the [next edition](next_edition) if it differs from `used`.
pub(crate) fn newer_edition(used: &Framework) -> Option<Arc<Framework>> {
    if used.is_earlier_edition() { shipped_framework(used.pack().id.as_str()) } else { None }
}

/// Returns the assessment of the next review of `site`, with the [next edition](next_edition) of
/// its framework.
pub fn next_assessment(workspace: &Workspace, site: &Assessment) -> ReviewedAssessment {
    match workspace.frameworks.get(&site.framework) {
        Some(used) => with_edition(site, next_edition(used)),
        None => ReviewedAssessment::Existing(site.id),
    }
}

/// Returns a remark if the review of `assessment` is the first with the
/// [next edition](next_edition).
pub fn describe_next_edition(
    workspace: &Workspace,
    assessment: &ReviewedAssessment,
) -> Option<&'static str> {
    let ReviewedAssessment::Migrated(Migrate { from, to }) = assessment else { return None };
    let used = workspace.frameworks.get(&workspace.assessments.get(from)?.framework)?;
    (next_edition(used).hash() == to.hash()).then_some(tr!("new-review-next-edition"))
}

/// Returns a title that no assessment has: “Security programme” for the first one, then that of the
/// framework.
pub fn assessment_title(workspace: &Workspace, framework: &Framework) -> String {
    let title = if workspace.assessments.is_empty() {
        tr!("new-review-name-hint")
    } else {
        framework.localized(&framework.pack().title)
    };
    unused_title(title, |it| workspace.has_assessment(it))
}

/// Returns a new assessment with `framework`, the default title and no scope.
pub fn new_assessment(
    workspace: &Workspace,
    framework: Arc<Framework>,
    questions: QuestionSet,
) -> ReviewedAssessment {
    let title = assessment_title(workspace, &framework);
    let baselines = questions.baselines(&framework);
    ReviewedAssessment::New(CreateAssessment { framework, title, scope: String::new() }, baselines)
}

/// Returns the assessment of a review with `framework` that names no site.
///
/// It is the only one with that framework or an edition of it, or else a new one. `None` if several
/// have it.
pub fn assessment_with(
    workspace: &Workspace,
    framework: Arc<Framework>,
    questions: QuestionSet,
) -> Option<ReviewedAssessment> {
    let mut sites = workspace.latest_assessments();
    sites.retain(|it| {
        workspace.frameworks.get(&it.framework).is_some_and(|used| is_version_of(used, &framework))
    });
    match sites.as_slice() {
        [] => Some(new_assessment(workspace, framework, questions)),
        [only] => Some(with_edition(only, framework)),
        [_, _, ..] => None,
    }
}

/// Returns `assessment`, moved to `edition` unless it has that already.
pub fn with_edition(assessment: &Assessment, edition: Arc<Framework>) -> ReviewedAssessment {
    if assessment.framework == edition.hash() {
        ReviewedAssessment::Existing(assessment.id)
    } else {
        ReviewedAssessment::Migrated(Migrate { from: assessment.id, to: edition })
    }
}

/// Returns the intent that gives `review` the framework `to`.
pub fn change_framework(
    workspace: &Workspace,
    review: ReviewId,
    to: Arc<Framework>,
) -> ChangeFramework {
    ChangeFramework { review, title: assessment_title(workspace, &to), to }
}

/// Returns the next review of `assessment` with all defaults.
///
/// Its title names the period, or the quarter if that is taken. Secrecy and people are those of the
/// last review of the series. The first review is blind, and the user answers all dimensions. Later
/// they get the questions that no one has.
pub fn review(workspace: &Workspace, assessment: ReviewedAssessment, today: Date) -> OpenReview {
    let mut open = OpenReview::suggested(workspace, assessment);
    open.due = Some(usual_due_date(today));
    let last = open.assessment.last_review(workspace);
    let series = open.assessment.series();
    let is_taken = |title: &str| series.is_some_and(|it| workspace.has_review(it, title));
    let period = match series.map_or_default(|it| workspace.review_interval(it)) {
        ReviewInterval::Quarter => quarter(today),
        ReviewInterval::HalfYear => half_year(today),
        ReviewInterval::Year => today.parts().0.to_string(),
    };
    let period = Some(period).filter(|it| !is_taken(it));
    open.title = unused_title(&period.unwrap_or_else(|| quarter(today)), is_taken);
    if let Some(me) = workspace.me
        && let Some(framework) = framework_of(workspace, &open.assessment)
    {
        // A user who only interviews stays without questions, unless someone has left.
        let takes_over = |member: &_| *member == me || workspace.may_be_assigned(*member).is_err();
        if last.is_none_or(|it| it.assignments.keys().any(takes_over)) {
            let assigned = open.assignments.iter().map(|(_, node)| node.clone()).collect();
            let vacant = vacant_nodes(framework, &assigned);
            open.assignments.extend(vacant.into_iter().map(|it| (me, it)));
        }
    }
    open
}

/// Returns the questions that are in none of the `assigned` nodes. A dimension stands for all of
/// its own.
fn vacant_nodes(framework: &Framework, assigned: &BTreeSet<NodeId>) -> Vec<NodeId> {
    let taken: BTreeSet<&NodeId> =
        framework.assigned_questions(assigned).into_iter().map(|it| &it.id).collect();
    let mut vacant = Vec::new();
    for dimension in framework.dimensions() {
        let questions = framework.assigned_questions(&BTreeSet::from([dimension.id.clone()]));
        // Everyone is asked the closing question.
        let shared_out = questions.into_iter().map(|it| &it.id);
        let shared_out = shared_out.filter(|it| !framework.is_closing_question(it));
        let (held, free): (Vec<_>, Vec<_>) = shared_out.partition(|it| taken.contains(it));
        if held.is_empty() && !assigned.contains(&dimension.id) {
            vacant.push(dimension.id.clone());
        } else {
            vacant.extend(free.into_iter().cloned());
        }
    }
    vacant
}

/// Returns the review that goes on from the `finished` one; `None` if that can't be extended.
pub fn extension(workspace: &Workspace, finished: &Review, today: Date) -> Option<ExtendReview> {
    let open = review(workspace, ReviewedAssessment::Existing(finished.assessment), today);
    workspace.can_extend(finished, today).then_some(ExtendReview { open })
}

/// Returns the framework of `assessment`, if it is on this device.
pub fn framework_of<'a>(
    workspace: &'a Workspace,
    assessment: &'a ReviewedAssessment,
) -> Option<&'a Arc<Framework>> {
    match assessment {
        ReviewedAssessment::Existing(id) => {
            workspace.frameworks.get(&workspace.assessments.get(id)?.framework)
        }
        ReviewedAssessment::Migrated(migrate) => Some(&migrate.to),
        ReviewedAssessment::New(create, _) => Some(&create.framework),
    }
}

/// Names the half-year of `day`, such as “2026 H2”.
pub fn half_year(day: Date) -> String {
    let (year, month, _) = day.parts();
    format!("{year} H{}", month.div_ceil(6))
}

/// Names the quarter of `day`, such as “2026 Q4”.
fn quarter(day: Date) -> String {
    let (year, month, _) = day.parts();
    format!("{year} Q{}", month.div_ceil(3))
}

/// Returns `title`, with a number if it is taken.
fn unused_title(title: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut unused = title.to_owned();
    let mut number = 1;
    while is_taken(&unused) {
        number += 1;
        unused = format!("{title} ({number})");
    }
    unused
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_title_names_the_half_year_and_is_numbered_if_it_is_taken() {
        assert_eq!(half_year("2026-06-30".parse().unwrap()), "2026 H1");
        assert_eq!(half_year("2026-07-01".parse().unwrap()), "2026 H2");
        assert_eq!(unused_title("H2", |it| ["H2", "H2 (2)"].contains(&it)), "H2 (3)");
    }
}
