//! Sentences about the cautions of a changeset. The window shows them in a dialog, and the command
//! line as a question.

mod members;

use itertools::Itertools as _;
use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_model::{intent::Caution, snapshot::Workspace};
use muster_scoring::framework::Framework;

use crate::{
    brief,
    result::remarks,
    text::{advice::Advice, i18n::tr, labels},
};

/// Describes a caution. The headline has no full stop. The remedy names the consequence or the
/// alternative, in words that fit both front ends, and may be empty.
#[expect(clippy::too_many_lines, reason = "one arm for each caution")]
pub fn describe_caution(workspace: &Workspace, caution: &Caution) -> Advice {
    let subject =
        |review: &ReviewId, id| list_questions(workspace, *review, std::slice::from_ref(id));
    match caution {
        Caution::Clock(doubt) => {
            Advice::new(remarks::describe_clock(*doubt), tr!("explain-clock-remedy"))
        }
        Caution::OtherResult(id) => {
            let differences =
                workspace.reviews.get(id).map(|it| brief::list_differences(workspace, it));
            let weightiest = differences.into_iter().flatten().next();
            Advice::new(weightiest.unwrap_or_default(), tr!("versions-sign-other-means"))
        }
        Caution::PastDue(day) => {
            Advice::new(tr!("caution-past-due", day = labels::format_day(*day)), "")
        }

        Caution::ErasesNotes(title) => Advice::new(
            tr!("notes-erases-review", title = title),
            tr!("notes-erases-review-remains"),
        ),
        Caution::UnsubmittedCount(it) => {
            unsubmitted(workspace, it, tr!("caution-unsubmitted-count"))
        }
        Caution::UnsubmittedAtClosing(it) => {
            unsubmitted(workspace, it, tr!("caution-unsubmitted-closing"))
        }
        Caution::UnsentAnswers(it) => Advice::new(
            tr!("caution-unsent", names = list_members(workspace, it)),
            tr!("caution-unsent-means"),
        ),
        Caution::PartlyAnswered(it) => {
            Advice::new(tr!("collect-missing", names = list_members(workspace, it)), "")
        }
        Caution::DraftsOnDevice(device) => Advice::new(
            tr!(
                "caution-drafts-on-device",
                device = workspace.device_of_member(*device).map_or("", |(_, card)| &card.name)
            ),
            tr!("caution-drafts-on-device-means"),
        ),
        Caution::StillInvited(names) => Advice::new(
            crate::people::members::describe_invited(workspace, names),
            tr!("caution-invited-means"),
        ),
        Caution::UndecidedAnswers(it) => Advice::new(
            tr!("caution-undecided", names = list_members(workspace, it)),
            tr!("caution-undecided-means"),
        ),
        Caution::UnavailableAnswers(it) => Advice::new(
            tr!("caution-absent", names = list_members(workspace, it)),
            tr!("caution-absent-means"),
        ),
        Caution::SkipsDiscussion => Advice::new(tr!("caution-secret"), tr!("caution-unchecked")),
        Caution::CommentIsShared => {
            Advice::new(tr!("caution-comment"), tr!("caution-comment-means"))
        }
        Caution::LateSubmissions(it) => Advice::new(
            format!("{}: {}", tr!("results-late-submission"), list_members(workspace, it)),
            tr!("caution-late-means"),
        ),
        Caution::ConflictingAgreements(review, questions) => Advice::new(
            tr!("caution-two-agreed", questions = list_questions(workspace, *review, questions)),
            tr!("caution-two-agreed-means"),
        ),
        Caution::Disagreement(review, id, others) if is_exclusion(workspace, *review, id) => {
            Advice::new(tr!("caution-exclusions", n = others + 1), tr!("caution-exclusions-means"))
        }
        Caution::Disagreement(review, id, 0) => {
            Advice::new(tr!("caution-disagreement", subject = subject(review, id)), "")
        }
        Caution::Disagreement(_, _, others) => {
            Advice::new(tr!("caution-disagreements", n = others + 1), "")
        }
        Caution::DecisionOutdated(review, id) => {
            Advice::new(tr!("caution-decision-outdated", subject = subject(review, id)), "")
        }
        Caution::NeedsCheck(review, id) => {
            Advice::new(tr!("caution-needs-check", subject = subject(review, id)), "")
        }
        Caution::UnratedEssential(review, id) => {
            Advice::new(tr!("caution-unrated-essential", subject = subject(review, id)), "")
        }
        Caution::UnapprovedDevice(it) => {
            Advice::new(tr!("caution-unapproved", name = labels::member_name(workspace, *it)), "")
        }
        Caution::SummaryOutdated => Advice::new(tr!("caution-summary-outdated"), ""),
        Caution::LaterReview(title) => {
            Advice::new(tr!("caution-later", title = title), tr!("caution-later-means"))
        }
        Caution::CountsLateDecisions(n) => {
            Advice::new(tr!("caution-late-decisions", n = *n), tr!("caution-late-decisions-means"))
        }
        // Answers and agreed answers.
        Caution::WithdrawsFreeText => {
            Advice::new(tr!("notes-withdraws"), tr!("notes-withdraws-means"))
        }
        Caution::Erases(member) => Advice::new(
            tr!("notes-erases", name = labels::member_name(workspace, *member)),
            tr!("notes-erases-remains"),
        ),
        Caution::SubmitsConflicts { questions, guest } => {
            let questions = questions.join(", ");
            let headline = match guest {
                Some(name) => tr!("caution-conflicts-guest", name = name, questions = questions),
                None => tr!("caution-conflicts-own", questions = questions),
            };
            Advice::new(headline, tr!("caution-conflicts-means"))
        }
        Caution::SheetOfOtherRespondent { named, respondent } => {
            Advice::new(tr!("caution-sheet-respondent", named = named, name = respondent), "")
        }
        Caution::SheetOfOtherReview { named, review } => {
            Advice::new(tr!("caution-sheet-review", named = named, review = review), "")
        }

        // Members, devices and invitations.
        Caution::ReadsInterviews(member) => Advice::new(
            tr!("notes-reads-interviews", name = labels::member_name(workspace, *member)),
            tr!("notes-reads-interviews-means"),
        ),
        Caution::NewOwner(member) => members::new_owner(workspace, *member),
        Caution::StepDown => Advice::new(tr!("caution-step-down"), tr!("caution-step-down-means")),
        Caution::NewRecoveryCode => {
            Advice::new(tr!("caution-new-code"), tr!("caution-new-code-means"))
        }
        Caution::WorkOfRemovedDevice(member) => {
            crate::text::removals::caution_accept(workspace, *member)
        }
        Caution::DeclinesWork(member) => crate::text::removals::caution_decline(workspace, *member),
        Caution::CodeForSuccessor => Advice::new(tr!("succession-new-code"), ""),
        Caution::ErasesInterviews => {
            Advice::new(tr!("succession-erases"), tr!("succession-erases-means"))
        }
        Caution::PassesOnInterviews => Advice::new(tr!("succession-passes"), ""),
        Caution::Namesake(member) => members::namesake(workspace, *member),
        Caution::DiscardsCorrection => {
            Advice::new(tr!("correct-discards"), tr!("correct-discards-means"))
        }
        Caution::FollowsSide(op) => crate::text::removals::caution_follow(workspace, *op),
        Caution::Removal(member) => members::removal(workspace, *member),
        Caution::AnswersStay { member, .. } => members::answers_stay(workspace, *member),
        Caution::AnswersExcluded(member) => members::answers_excluded(workspace, *member),
        Caution::Revocation(device) => members::revocation(workspace, *device),
        Caution::ChangesMissing => {
            Advice::new(tr!("caution-changes-missing"), tr!("caution-changes-missing-means"))
        }
        Caution::EndsInvitations(names) => Advice::new(
            tr!("caution-ends-invitations", n = names.len(), names = labels::join_names(names)),
            tr!("caution-ends-invitations-means"),
        ),
        Caution::ThisDevice => Advice::new(tr!("caution-this-device"), ""),
        Caution::LastDevice(member) => members::last_device(workspace, *member),
        Caution::UnverifiedDevice(device) => members::unverified_device(workspace, *device),
    }
}

fn unsubmitted(workspace: &Workspace, members: &[MemberId], consequence: &str) -> Advice {
    // Guests have no device that could deliver.
    let (guests, others): (Vec<MemberId>, Vec<MemberId>) =
        members.iter().copied().partition(|it| workspace.is_guest(*it));
    let mut sentences = Vec::new();
    if !others.is_empty() {
        sentences.push(tr!("caution-unsubmitted", names = list_members(workspace, &others)));
    }
    if !guests.is_empty() {
        sentences.push(tr!("caution-unsubmitted-guests", names = list_members(workspace, &guests)));
    }
    Advice::new(sentences.join(". "), consequence)
}

/// Names members in the order in which they joined.
fn list_members(workspace: &Workspace, members: &[MemberId]) -> String {
    let people = members.iter().map(|it| labels::member_label(workspace, *it));
    labels::join_names(&people.sorted_by_key(|it| it.seniority).map(|it| it.name).collect_vec())
}

fn framework_of(workspace: &Workspace, review: ReviewId) -> Option<&Framework> {
    workspace.framework_of(workspace.reviews.get(&review)?).map(AsRef::as_ref)
}

fn list_questions(workspace: &Workspace, review: ReviewId, questions: &[NodeId]) -> String {
    let framework = framework_of(workspace, review);
    let name =
        |id: &NodeId| framework.map_or_else(|| id.to_string(), |it| labels::question_label(it, id));
    questions.iter().map(name).join(", ")
}

fn is_exclusion(workspace: &Workspace, review: ReviewId, question: &NodeId) -> bool {
    let Some(review) = workspace.reviews.get(&review) else { return false };
    review.disagreements.iter().any(|it| it.question == *question && it.is_exclusion)
}
