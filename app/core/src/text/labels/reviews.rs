//! Labels for reviews: scope, state, secrecy and rhythm.

use muster_base::{
    ids::{MemberId, ReviewId},
    names::is_same_name,
};
use muster_model::{
    content::action::ReviewInterval,
    control::{ReviewState, op::Secrecy},
    snapshot::{Review, Workspace, succession::NextReview},
};

use super::{format_day, member_label, question_name};
use crate::text::i18n::tr;

/// Returns a remark if the user gave answers in `review` that this device can't read.
pub fn sealed_note(workspace: &Workspace, review: &Review) -> Option<&'static str> {
    workspace.has_sealed_answers(review.id).then(|| tr!("labels-own-sealed"))
}

/// Returns a sentence for each member whose conflicting answers aren't in the list of conflicts to
/// resolve.
///
/// Either the answers are hidden until the reveal, or the reveal has already fixed which of them
/// counts.
pub fn unlisted_conflicts(workspace: &Workspace) -> Vec<String> {
    let title =
        |review: ReviewId| workspace.reviews.get(&review).map_or("", |it| it.title.as_str());
    let name = |member: MemberId| member_label(workspace, member).name;
    let hidden = workspace.hidden_conflicts().into_iter();
    let hidden = hidden.map(|(review, member)| {
        tr!("conflicts-hidden", name = name(member), title = title(review))
    });
    let fixed = workspace.fixed_conflicts().into_iter().filter_map(|conflict| {
        let framework = workspace.framework_of(workspace.reviews.get(&conflict.review)?)?;
        let questions = conflict.questions.iter().map(|it| question_name(framework, it));
        Some(tr!(
            "conflicts-fixed",
            name = name(conflict.member),
            title = title(conflict.review),
            questions = questions.collect::<Vec<_>>().join(", ")
        ))
    });
    hidden.chain(fixed).collect()
}

/// Returns the scope of `review`. If the workspace has several assessments, the assessment's title
/// comes first.
pub fn scope(workspace: &Workspace, review: &Review) -> String {
    let Some(assessment) = workspace.assessments.get(&review.assessment) else {
        return String::new();
    };
    let title = (workspace.assessments.len() > 1).then_some(&assessment.title);
    let title = title.filter(|it| **it != assessment.scope);
    let parts = title.into_iter().chain([&assessment.scope]).filter(|it| !it.is_empty());
    parts.map(String::as_str).collect::<Vec<_>>().join(" · ")
}

/// Returns the title and scope of a review on one line.
pub fn review_and_scope(workspace: &Workspace, review: &Review) -> String {
    let scope = scope(workspace, review);
    if scope.is_empty() { review.title.clone() } else { format!("{} · {scope}", review.title) }
}

/// Returns the title of a review for a sentence: `“2026 H2”`. It adds the id if another review has
/// the same title, and the assessment if there are several.
pub fn review_title(workspace: &Workspace, review: &Review) -> String {
    let is_namesake = |it: &Review| it.id != review.id && is_same_name(&it.title, &review.title);
    let mut title = tr!("labels-quoted", text = &review.title);
    if workspace.reviews.values().any(|it| is_namesake(it)) {
        title = format!("{title} ({})", review.id.short());
    }
    match workspace.assessments.get(&review.assessment) {
        Some(it) if workspace.latest_assessments().len() > 1 => {
            tr!("labels-review-of", review = title, assessment = &it.title)
        }
        Some(_) | None => title,
    }
}

/// Returns the label for the state of a review.
pub fn review_state(state: ReviewState) -> &'static str {
    match state {
        ReviewState::Open => tr!("labels-state-open"),
        ReviewState::Revealed => tr!("labels-state-revealed"),
        ReviewState::Closed => tr!("labels-state-closed"),
    }
}

/// Returns the label for a secrecy setting.
pub fn secrecy(secrecy: Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => tr!("labels-secrecy-open"),
        Secrecy::Blind => tr!("labels-secrecy-blind"),
    }
}

/// Explains a secrecy setting.
pub fn secrecy_means(secrecy: Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => tr!("labels-secrecy-means-open"),
        Secrecy::Blind => tr!("labels-secrecy-means-blind"),
    }
}

/// Says how often reviews take place.
pub fn review_interval(interval: ReviewInterval) -> &'static str {
    match interval {
        ReviewInterval::Quarter => tr!("plan-interval-quarter"),
        ReviewInterval::HalfYear => tr!("plan-interval-half-year"),
        ReviewInterval::Year => tr!("plan-interval-year"),
    }
}

/// Describes an interval: `every 6 months`.
pub fn rhythm(months: u8) -> String {
    tr!("labels-every-months", n = months)
}

/// Describes when the next review is due.
pub fn describe_next_review(next: NextReview) -> String {
    let day = format_day(next.due);
    let months = |days: i64| (days + 15) / 30;
    match next.days {
        ..=-60 => tr!("overview-again-months-ago", n = months(-next.days), day = day),
        -59..=-1 => tr!("overview-again-days-ago", n = -next.days, day = day),
        0 => tr!("overview-again-today").to_owned(),
        1..=59 => tr!("overview-again-days", n = next.days, day = day),
        60.. => tr!("overview-again-months", n = months(next.days), day = day),
    }
}
