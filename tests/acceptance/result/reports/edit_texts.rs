//! Texts and choices of each edit, which a report must contain.

use muster_base::ids::NodeId;
use muster_model::content::{
    action::{ActionAssignee, ActionEntry, ActionOrigin, FollowUpValue},
    agreement::Agreement,
    edit::{Edit, GuestEdit},
    finding::FindingEntry,
};
use muster_scoring::answer::{
    Answer, AnswerBasis, AnswerRoute, AnswerValue,
    judgement::{Decision, JudgementValue},
    setting::{Setting, TargetLevel},
};

/// Returns the texts and choices of an edit as they appear in a report.
#[expect(
    clippy::unneeded_field_pattern,
    reason = "a new field must be handled here, or be ignored on purpose"
)]
pub(super) fn texts_in(edit: &Edit) -> Vec<String> {
    match edit {
        Edit::Answer { review: _, answers } => answers.iter().flat_map(answer_texts).collect(),
        Edit::Guest(it) => guest_edit_texts(it),
        Edit::Agree { review: _, agreed } => agreed.iter().flat_map(agreement_texts).collect(),
        Edit::Set { assessment: _, review: _, settings } => {
            settings.iter().flat_map(setting_texts).collect()
        }
        Edit::Plan { assessment: _, entries } => {
            entries.iter().flat_map(|(_, it)| action_entry_texts(it)).collect()
        }
        Edit::FollowUp { assessment: _, entries } => {
            entries.iter().filter_map(|(_, value)| follow_up_text(value.as_ref()?)).collect()
        }
        Edit::Comment { review: _, question, text } => vec![question.to_string(), text.clone()],
        Edit::CommentAction { assessment: _, action, text } => {
            vec![action.to_string(), text.clone()]
        }
        Edit::Invite { invite: _, role: _, member: _, dimensions, expires, name } => {
            let dimensions = dimensions.iter().map(ToString::to_string);
            [name.clone(), expires.0.to_string()].into_iter().chain(dimensions).collect()
        }
        Edit::CreateAssessment { pack: _, title, scope } => vec![title.clone(), scope.clone()],
        Edit::OpenReview { assessment: _, title, secrecy: _, due, assignments }
        | Edit::OpenFirstReview { create: _, title, secrecy: _, due, assignments } => {
            let mut out = vec![title.clone()];
            out.extend(due.iter().map(ToString::to_string));
            out.extend(assignments.iter().map(|(_, node)| node.to_string()));
            out
        }
        Edit::OpenPastReview { open: _, day, imported: _ } => vec![day.to_string()],
        Edit::Assign { review: _, member: _, add, remove: _ } => {
            add.iter().map(ToString::to_string).collect()
        }
        Edit::SignOff { review: _, fingerprint, note } => vec![fingerprint.clone(), note.clone()],
        Edit::Finish { review: _, fingerprint, note, author } => {
            vec![fingerprint.clone(), note.clone(), author.clone().unwrap_or_default()]
        }
        Edit::CorrectReview { review: _, reason } => vec![reason.clone()],
        Edit::Rename { of: _, to } => vec![to.clone()],
        Edit::SetDue { review: _, due } => due.iter().map(ToString::to_string).collect(),
        // These edits only change a state that is tested elsewhere.
        Edit::AskToSign { review: _, add: _, remove: _ }
        | Edit::OpenWithQuestions { open: _, baselines: _ }
        | Edit::RevokeInvite(_)
        | Edit::Accept(_)
        | Edit::Refuse(_)
        | Edit::Submit(_)
        | Edit::Reveal(_)
        | Edit::AcceptLate { review: _, member: _ }
        | Edit::RemoveWithAnswers(_)
        | Edit::CloseReview(_)
        | Edit::ExtendReview { .. }
        | Edit::Migrate { from: _, pack: _ }
        | Edit::FreeText(_)
        | Edit::RemoveReview(_)
        | Edit::RestoreReview(_)
        | Edit::SetRole { member: _, role: _ }
        | Edit::Remove(_)
        | Edit::RevokeDevice(_)
        | Edit::ApproveDevice(_)
        | Edit::DiscardCorrection(_)
        | Edit::EraseInterviews
        | Edit::ReplaceRecoveryCode
        | Edit::DecideWork { .. }
        | Edit::ChooseSide(_) => Vec::new(),
    }
}

#[expect(
    clippy::unneeded_field_pattern,
    reason = "a new field must be handled here, or be ignored on purpose"
)]
fn guest_edit_texts(edit: &GuestEdit) -> Vec<String> {
    match edit {
        GuestEdit::Add { name, dimensions } => std::iter::once(name.clone())
            .chain(dimensions.iter().map(ToString::to_string))
            .collect(),
        GuestEdit::Answer { guest: _, review: _, answers, route, date }
        | GuestEdit::AnswerByName { name: _, review: _, answers, route, date } => {
            let route = match route {
                AnswerRoute::Interview => "interview",
                AnswerRoute::Mail => "mail",
                AnswerRoute::Sheet => "sheet",
                AnswerRoute::WebPage => "web-page",
            };
            let mut out: Vec<String> = answers.iter().flat_map(answer_texts).collect();
            out.extend([route.to_owned(), date.to_string()]);
            out
        }
        // Routes and addresses are for facilitators, and stay out of reports.
        GuestEdit::Remove { name: _, dimensions: _ }
        | GuestEdit::AssignByName { name: _, review: _, nodes: _ }
        | GuestEdit::SetJobTitle { name: _, assessment: _, review: _, title: _ }
        | GuestEdit::SetRoute { review: _, route: _, guests: _ }
        | GuestEdit::Submit { guest: _, review: _ } => Vec::new(),
    }
}

fn agreement_texts((question, agreed): &(NodeId, Option<Agreement>)) -> Vec<String> {
    let mut out = vec![question.to_string()];
    if let Some(Agreement { value, decision, reason, dissent, based_on }) = agreed {
        out.extend(value.iter().map(value_text));
        out.push(decision_name(*decision).to_owned());
        out.push(reason.clone());
        out.extend(dissent.iter().map(|(_, words)| words.clone()));
        out.extend(based_on.iter().map(|(_, edit)| edit.to_string()));
    }
    out
}

fn decision_name(decision: Decision) -> &'static str {
    match decision {
        Decision::Agreed => "agreed",
        Decision::Majority => "majority",
        Decision::Facilitator => "facilitator",
        Decision::LeftOpen => "left-open",
    }
}

fn follow_up_text(value: &FollowUpValue) -> Option<String> {
    match value {
        FollowUpValue::Finding(entry) => match entry {
            FindingEntry::Title(text)
            | FindingEntry::Observation(text)
            | FindingEntry::Consequence(text)
            | FindingEntry::Advice(text)
            | FindingEntry::Response(text) => Some(text.clone()),
            FindingEntry::Record(it) => Some(it.title.clone()),
            FindingEntry::State(it) => Some(it.note.clone()),
            FindingEntry::Questions(_)
            | FindingEntry::Severity(_)
            | FindingEntry::AcceptedUntil(_)
            | FindingEntry::Unchecked(_) => None,
        },
        FollowUpValue::Check(check) => check.as_ref().map(|it| it.seen.clone()),
        FollowUpValue::Summary(it) => Some(it.text.clone()),
        FollowUpValue::Paragraph(text) => Some(text.clone()),
        FollowUpValue::Verdict(it) => Some(it.response.clone()),
        FollowUpValue::Request(it) => Some(it.text.clone()),
        FollowUpValue::CheckRecord(it) => Some(it.check.seen.clone()),
        FollowUpValue::Estimate(_) | FollowUpValue::Interval(_) | FollowUpValue::Update(_) => None,
        FollowUpValue::Completion { figure } => figure.as_ref().map(ToString::to_string),
    }
}

fn action_entry_texts(entry: &ActionEntry) -> Vec<String> {
    match entry {
        ActionEntry::Title(text) | ActionEntry::Description(text) => vec![text.clone()],
        ActionEntry::Origin(it) => match it {
            Some(ActionOrigin::Gap(node) | ActionOrigin::Disagreement(node)) => {
                vec![node.to_string()]
            }
            Some(ActionOrigin::Finding(text)) => vec![text.clone()],
            None => Vec::new(),
        },
        // The review is named by its title, which is tested elsewhere.
        ActionEntry::Review(_) | ActionEntry::Finding(_) | ActionEntry::Removed => Vec::new(),
        ActionEntry::Node(it) => it.iter().map(ToString::to_string).collect(),
        ActionEntry::Owner(it) => match it {
            Some(ActionAssignee::Named(name)) => vec![name.clone()],
            Some(ActionAssignee::Member(_)) | None => Vec::new(),
        },
        ActionEntry::Cost(cost) => cost.iter().map(|it| (it.cents / 100).to_string()).collect(),
        ActionEntry::Routine(routine) => routine.iter().map(|it| it.months.to_string()).collect(),
        ActionEntry::Asked(it) | ActionEntry::Heard(it) | ActionEntry::Due(it) => {
            it.iter().map(ToString::to_string).collect()
        }
        // The day of a tick isn't the day of the work, so no report gives it.
        ActionEntry::Status(it) => vec![it.status_name().replace(' ', "-")],
    }
}

fn setting_texts(setting: &Setting) -> Vec<String> {
    match setting {
        Setting::Target { node, target_level } => {
            let target_level = target_level
                .iter()
                .map(|(TargetLevel::Option(id) | TargetLevel::Rung(id))| id.to_string());
            std::iter::once(node.to_string()).chain(target_level).collect()
        }
        Setting::Baselines(names) => names.iter().map(ToString::to_string).collect(),
        Setting::Fact { id, number } => {
            let number = number.iter().map(ToString::to_string);
            std::iter::once(id.to_string()).chain(number).collect()
        }
        Setting::Judgement { value, .. } => match value {
            Some(JudgementValue::Text(text) | JudgementValue::Summary { text, .. }) => {
                vec![text.clone()]
            }
            Some(JudgementValue::Finding(it)) => {
                [&it.title, &it.observation, &it.consequence, &it.next_step, &it.response]
                    .map(String::clone)
                    .into()
            }
            Some(JudgementValue::Source { file, .. }) => vec![file.clone()],
            Some(JudgementValue::Check(it)) => vec![it.seen.clone()],
            Some(JudgementValue::Quotations(texts)) => texts.clone(),
            Some(
                JudgementValue::Removed
                | JudgementValue::Carried(_)
                | JudgementValue::SourceNumbers(_)
                | JudgementValue::FindingNumbers(_)
                | JudgementValue::Questions(_)
                | JudgementValue::Origin(_),
            )
            | None => Vec::new(),
        },
    }
}

fn answer_texts((question, answer): &(NodeId, Option<Answer>)) -> Vec<String> {
    let mut out = vec![question.to_string()];
    if let Some(Answer { value, note, basis, evidence, recording }) = answer {
        out.push(value_text(value));
        out.push(note.clone());
        out.extend(evidence.iter().map(ToString::to_string));
        out.extend(recording.iter().map(|it| it.date.to_string()));
        match basis {
            AnswerBasis::Tested(day) => out.push(day.to_string()),
            AnswerBasis::Claimed | AnswerBasis::Documented => {}
        }
    }
    out
}

fn value_text(value: &AnswerValue) -> String {
    match value {
        AnswerValue::Option(option) => option.to_string(),
        AnswerValue::NotApplicable { reason } => reason.clone(),
        AnswerValue::DontKnow => "dont-know".to_owned(),
        AnswerValue::Text(text) | AnswerValue::Number(text) => text.clone(),
    }
}
