//! Progress of each person in the review, as Overview shows it.

use muster_model::{ids::MemberId, intent::ClearAnswers, progress::Progress, workspace::Workspace};
use muster_view::{
    review::participation::shows_progress,
    text::{
        i18n::tr,
        labels::{self, PersonLabel},
    },
};

use crate::pages::answer::data::AnswerContext;

/// Largest number of assigned dimensions that are listed by name.
const MAX_NAMED: usize = 3;

/// A person, with their role and their progress.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PersonProgress {
    /// Name and colour of the person.
    pub label: PersonLabel,
    /// Whether the person is the user.
    pub is_me: bool,
    /// Whether the user can clear all answers of the person.
    pub can_clear: bool,
    pub role: &'static str,
    /// Assigned dimensions, in words.
    pub dimensions: String,
    /// Progress in the review.
    pub progress: RespondentProgress,
}

/// Progress of one person in the review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RespondentProgress {
    /// Nothing is assigned to them.
    Unassigned,
    /// Submitted at this time.
    Submitted(String),
    /// Not submitted yet. Number of answered and of assigned questions, if the user may know it.
    Answering(Option<(usize, usize)>),
}

/// Returns the progress of all members.
pub(super) fn people_progress(
    workspace: &Workspace,
    context: Option<&AnswerContext<'_>>,
) -> Vec<PersonProgress> {
    let person = |label: PersonLabel| {
        let role = workspace.members.get(&label.id).map_or("", |it| labels::role(it.role));
        PersonProgress {
            is_me: Some(label.id) == workspace.me,
            can_clear: context.is_some_and(|it| can_clear(it, label.id)),
            role,
            dimensions: context.map(|it| describe_assignments(it, label.id)).unwrap_or_default(),
            progress: context
                .map_or(RespondentProgress::Unassigned, |it| respondent_progress(it, label.id)),
            label,
        }
    };
    labels::all_members(workspace).into_iter().map(person).collect()
}

/// Names the dimensions assigned to `member`. For a person who answers without an assignment, returns the number of
/// their answers instead.
fn describe_assignments(context: &AnswerContext<'_>, member: MemberId) -> String {
    let Some(nodes) = context.review.assignments.get(&member) else {
        let unassigned = context.review.unassigned_respondents();
        let answers = unassigned.iter().find(|it| it.member == member).and_then(|it| it.answers);
        return answers.map_or_else(String::new, |n| tr!("overview-unassigned-counts", n = n));
    };
    let nodes = nodes.iter().filter_map(|id| context.framework.node(id));
    let titles: Vec<&str> = nodes.map(|it| context.framework.localized(&it.text)).collect();
    if titles.len() > MAX_NAMED {
        let all = context.framework.dimensions().len();
        return if titles.len() == all {
            tr!("overview-all-dimensions").to_owned()
        } else {
            tr!("overview-parts", n = titles.len())
        };
    }
    titles.join(", ")
}

fn respondent_progress(context: &AnswerContext<'_>, member: MemberId) -> RespondentProgress {
    let Some(lane) = context.review.lanes.get(&member) else {
        return RespondentProgress::Unassigned;
    };
    if let Some((at, _)) = &lane.submitted {
        return RespondentProgress::Submitted(labels::format_moment(*at));
    }
    if !shows_progress(context.workspace, context.review, lane) {
        return RespondentProgress::Answering(None);
    }
    match context.review.progress_of(context.framework, member) {
        Progress { total: 0, .. } => RespondentProgress::Unassigned,
        Progress { answered, total } => RespondentProgress::Answering(Some((answered, total))),
    }
}

/// Returns whether `member` has answers that the user can withdraw.
fn can_clear(context: &AnswerContext<'_>, member: MemberId) -> bool {
    let guest = (context.workspace.me != Some(member)).then_some(member);
    let clear = ClearAnswers { review: context.review.id, guest };
    clear.questions(context.workspace).is_ok_and(|it| !it.is_empty())
}
