//! The button and the headline of a step.

use muster_base::time::Date;
use muster_model::snapshot::{Review, Workspace};

use super::NextStep;
use crate::{
    people::waiting::WaitingSubject,
    text::{day::format_near_day, i18n::tr, labels},
};

impl NextStep {
    /// Returns the text of its button; `None` for a wait.
    pub fn label(&self, workspace: &Workspace, review: Option<&Review>) -> Option<String> {
        let name = |member| labels::member_name(workspace, member);
        let has_begun = || {
            let lane = review.zip(workspace.me).and_then(|(review, me)| review.lanes.get(&me));
            lane.is_some_and(|it| !it.answers.is_empty())
        };
        let plain = match self {
            Self::WaitForAnswers { .. } | Self::WaitForOthers(_) => return None,
            Self::AcceptLate { name, subject: WaitingSubject::LateAnswers { .. } } => {
                return Some(tr!("collect-accept-of", name = name));
            }
            Self::AcceptLate { name, .. } => {
                return Some(tr!("collect-accept-person", name = name));
            }
            Self::Decide { name } => return Some(tr!("step-decide", name = name)),
            Self::CheckReplies(n) => return Some(tr!("reply-check", n = *n)),
            Self::Ask(members) => return Some(tr!("collect-ask-all", n = members.len())),
            Self::Invite(invitations) => return Some(tr!("step-invite", n = invitations.len())),
            Self::InviteBack(member) => return Some(tr!("continue-invite", name = name(*member))),
            Self::Interview(guest) => {
                return Some(tr!("collect-interview-with", name = name(*guest)));
            }
            Self::Remind(members) => return Some(tr!("collect-remind-all", n = members.len())),
            Self::RemindInvited(all) => return Some(tr!("collect-remind-all", n = all.len())),
            Self::Discuss(n) => return Some(tr!("collect-discuss", n = *n)),
            Self::ResolveConflicts => tr!("step-conflicts"),
            Self::ConfirmDone { .. } => tr!("step-confirm"),
            Self::Merge(_) => tr!("correct-merge"),
            Self::OpenFirstReview => tr!("rights-review-open"),
            Self::StartNextReview => tr!("new-review-next"),
            Self::AddPeople => tr!("collect-add"),
            Self::Answer if has_begun() => tr!("collect-answer-on"),
            Self::Answer => tr!("collect-answer-mine"),
            Self::Send => tr!("answer-send"),
            Self::EmailAnswers => tr!("step-email"),
            Self::EndCollecting { .. } => tr!("collect-end"),
            Self::Rate { .. } => tr!("why-rate"),
            Self::Finish => tr!("results-finish-review"),
            Self::Sign => tr!("results-sign"),
            Self::GiveOwners => tr!("step-owners"),
            Self::Tell => tr!("step-tell"),
            Self::AskStatus(_) => tr!("status-ask"),
            Self::Share => tr!("results-share-title"),
            Self::OwnActions(_) => tr!("step-own-actions"),
            Self::ViewResult => tr!("overview-result"),
        };
        Some(plain.to_owned())
    }

    /// Says why it is the next step, without a full stop.
    pub fn headline(&self, workspace: &Workspace, review: Option<&Review>, today: Date) -> String {
        let name = |member| labels::member_name(workspace, member);
        let day = |it| format_near_day(it, today);
        let plain = match self {
            Self::AcceptLate { name, .. } => return tr!("step-why-late", name = name),
            Self::Decide { name } => return tr!("step-why-decide", name = name),
            Self::Ask(members) => return tr!("step-why-ask", n = members.len()),
            Self::Invite(invitations) => return tr!("step-why-ask", n = invitations.len()),
            Self::InviteBack(_) => return tr!("step-why-ask", n = 1_usize),
            Self::Interview(guest) => return tr!("step-why-interview", name = name(*guest)),
            Self::Remind(members) => return tr!("step-why-remind", n = members.len()),
            Self::RemindInvited(all) => return tr!("step-why-remind-invited", n = all.len()),
            Self::WaitForAnswers { people, until } => {
                return tr!("step-why-wait", n = *people, day = day(*until));
            }
            Self::WaitForOthers(Some(due)) => return tr!("step-why-others-until", day = day(*due)),
            Self::EndCollecting { missing } => return tr!("step-why-end", n = *missing),
            Self::Rate { title, .. } => return tr!("step-why-rate", title = title),
            Self::ConfirmDone { title, .. } => return tr!("step-why-confirm", title = title),
            Self::OwnActions(n) => return tr!("step-why-own-actions", n = *n),
            Self::CheckReplies(_) => tr!("step-why-replies"),
            Self::ResolveConflicts => tr!("step-why-conflicts"),
            Self::Merge(_) => tr!("step-why-merge"),
            Self::OpenFirstReview => tr!("home-no-review"),
            Self::StartNextReview if review.is_some_and(Review::is_imported) => {
                tr!("step-why-imported")
            }
            Self::StartNextReview => tr!("step-why-next-review"),
            Self::AddPeople if review.is_some_and(|it| !it.respondents().is_empty()) => {
                tr!("step-why-knowledge")
            }
            Self::AddPeople => tr!("step-why-people"),
            Self::Answer => tr!("step-why-answer"),
            Self::Send => tr!("step-why-send"),
            Self::EmailAnswers => tr!("step-why-email"),
            Self::WaitForOthers(None) => tr!("step-why-others"),
            Self::Discuss(n) => return tr!("step-why-discuss", n = *n),
            Self::Finish => tr!("step-why-finish"),
            Self::Sign => tr!("step-why-sign"),
            Self::GiveOwners => tr!("step-why-owners"),
            Self::Tell => tr!("step-why-tell"),
            Self::AskStatus(_) => tr!("step-why-status"),
            Self::Share => tr!("step-why-share"),
            Self::ViewResult => tr!("step-why-result"),
        };
        plain.to_owned()
    }
}
