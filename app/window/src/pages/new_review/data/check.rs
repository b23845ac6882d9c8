//! Problems of each step of New review, and the notes and the summary on the last one.

use std::{collections::BTreeSet, sync::Arc};

use muster_model::{
    control::op::Secrecy,
    framework::Framework,
    ids::{MemberId, NodeId},
    intent::OpenReview,
    workspace::{ReviewState, Workspace},
};
use muster_view::text::{i18n::tr, labels, refusal};

use super::{NewReviewForm, NewReviewStep, ReviewSubject, title_with_scope};
use crate::pages::assign::data::AssignmentGrid;

/// Returns the problems of `step`: missing or wrong input. `intent` is the review as entered.
pub(super) fn step_problems(
    workspace: &Workspace,
    form: &NewReviewForm,
    step: NewReviewStep,
    intent: Option<&OpenReview>,
) -> Vec<String> {
    let mut problems = Vec::new();
    match step {
        NewReviewStep::Framework if form.framework.is_none() => {
            problems.push(tr!("new-review-lacks-framework").to_owned());
        }
        NewReviewStep::Scope => {
            if form.subject.is_none() {
                problems.push(tr!("new-review-lacks-what").to_owned());
            }
            if form.subject == Some(ReviewSubject::New) && form.name.trim().is_empty() {
                problems.push(tr!("new-review-lacks-name").to_owned());
            }
            if form.title.trim().is_empty() {
                problems.push(tr!("new-review-lacks-title").to_owned());
            }
            if problems.is_empty()
                && let Some(Err(why)) = intent.map(|it| it.check_names(workspace))
            {
                problems.push(refusal::headline(&why));
            }
        }
        NewReviewStep::People if form.due().is_err() => {
            problems.push(tr!("new-review-due-wrong").to_owned());
        }
        NewReviewStep::Framework | NewReviewStep::People | NewReviewStep::Check => {}
    }
    problems
}

/// Returns notes to read before the review is opened.
pub(super) fn opening_notes(
    workspace: &Workspace,
    form: &NewReviewForm,
    grid: Option<&AssignmentGrid>,
) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(grid) = grid {
        notes.extend(grid.warnings());
        let dimensions: BTreeSet<&NodeId> = grid.dimensions.iter().map(|it| &it.id).collect();
        // Assignments of single topics or questions, copied from the last review. The grid shows only whole
        // dimensions, so a note mentions them.
        let parts = grid.assigned.iter().filter(|(_, node)| !dimensions.contains(node)).count();
        if parts > 0 {
            notes.push(tr!("new-review-parts", n = parts));
        }
        if grid.assigned.is_empty() {
            notes.push(tr!("new-review-assign-later").to_owned());
        }
    }
    let unclosed = workspace.reviews.values().find(|it| {
        form.subject == Some(ReviewSubject::Existing(it.assessment))
            && it.state != ReviewState::Closed
    });
    if let Some(review) = unclosed {
        notes.push(tr!("new-review-not-closed", title = &review.title));
    }
    if form.secrecy() != Secrecy::Open && workspace.members.len() == 1 {
        notes.push(tr!("new-review-alone-blind").to_owned());
    }
    notes
}

/// Returns the summary: labels with values.
pub(super) fn review_summary(
    workspace: &Workspace,
    form: &NewReviewForm,
    framework: Option<&Arc<Framework>>,
    grid: Option<&AssignmentGrid>,
) -> Vec<(&'static str, String)> {
    let mut summary = Vec::new();
    if let Some(it) = framework {
        summary.push((tr!("new-review-framework"), it.localized(&it.pack().title).to_owned()));
    }
    let subject = match form.subject {
        None => String::new(),
        Some(ReviewSubject::Existing(id) | ReviewSubject::Migrated(id)) => {
            workspace.assessments.get(&id).map(title_with_scope).unwrap_or_default()
        }
        Some(ReviewSubject::New) => match form.scope.trim() {
            "" => form.name.trim().to_owned(),
            scope => format!("{} · {scope}", form.name.trim()),
        },
    };
    summary.push((tr!("new-review-sum-assessed"), subject));
    if let (Some(ReviewSubject::Migrated(_)), Some((_, migration))) =
        (form.subject, &form.migration)
    {
        summary.push((tr!("new-review-sum-moves"), migration.versions.clone()));
    }
    summary.push((tr!("new-review-sum-review"), form.title.trim().to_owned()));
    summary.push((tr!("new-review-sum-round"), labels::secrecy(form.secrecy()).to_owned()));
    summary.push((
        tr!("new-review-sum-due"),
        match form.due() {
            Ok(Some(due)) => labels::format_day(due),
            Ok(None) | Err(_) => tr!("new-review-sum-no-day").to_owned(),
        },
    ));
    if let Some(grid) = grid {
        let assigned: BTreeSet<MemberId> =
            grid.assigned.iter().map(|(member, _)| *member).collect();
        let people = grid.people.iter().map(|it| &it.label);
        let respondents = people.filter(|it| assigned.contains(&it.id)).map(|person| {
            let questions = tr!("new-review-n-questions", n = grid.question_count(person.id));
            format!("{} ({questions})", person.name)
        });
        let respondents: Vec<String> = respondents.collect();
        let names: Vec<&str> = respondents.iter().map(String::as_str).collect();
        summary.push((tr!("new-review-sum-answering"), labels::join_names(&names)));
    }
    summary
}
