//! `muster status`.

use muster_core::{
    collect::{
        delivery::describe_refusal,
        late::{mark as late_mark, offer_late_answers},
        status::{RespondentStatus, ReviewStatus},
    },
    people::{assignment::LeftOut, members, team},
    setup::recovery::Recovery,
    text::{explain, labels},
};
use muster_model::{control::op::Secrecy, rights::Permission, snapshot::Phase};
use muster_sync::node::clock;
use muster_system::local_time;
use serde::Serialize;

use crate::{
    output::{
        CliOutput,
        delivery::{self, AnswerDelivery},
        failure::Failure,
        joining, notes,
    },
    session::{CliSession, ReviewContext},
    shared::{
        answer::replies::note_unclear_lines,
        late,
        network::mode::{describe_folder_question, describe_left_behind},
        safety,
    },
};

/// Show where the review stands, who is done, whether the devices agree, and the next step
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

#[derive(Serialize)]
struct Status<'a> {
    /// Name of the organisation.
    name: &'a str,
    #[serde(flatten)]
    review: Option<ReviewStatus<'a>>,
    delivery: Option<AnswerDelivery>,
    /// A copy that has everything and opens, and what no copy has.
    recovery: Recovery,
    warnings: Vec<String>,
}

pub(super) async fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = safety::finish_backup(session, session.synced_workspace()?).await;
    let workspace = &synced.workspace;
    let context = (!workspace.reviews.is_empty()).then(|| session.context()).transpose()?;
    let mut status = Status {
        name: &workspace.name,
        review: None,
        delivery: None,
        recovery: Recovery::of(&synced, clock::now()),
        warnings: explain::describe_notes(workspace),
    };
    status.warnings.extend(synced.sync.read_only.iter().map(|why| format!("Read-only: {why}")));
    status.warnings.extend(describe_left_behind(&synced));
    if let Some(context) = &context {
        let review =
            ReviewStatus::new(&context.synced, &context.framework, &context.review, clock::now());
        print_review(context, &review, out)?;
        print_remarks(session, context, out)?;
        note_unclear_lines(context, out)?;
        status.review = Some(review);
        status.delivery = delivery::to_json(&context.synced, &context.review);
    } else {
        joining::require_admission(&synced)?;
        out.line(format!("{} has no review yet.", status.name))?;
    }
    out.lines(status.warnings.iter().map(|it| format!("Note: {it}")))?;
    safety::print_status(session, &synced, out)?;
    out.json(status)
}

fn print_review(
    context: &ReviewContext,
    status: &ReviewStatus<'_>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let review = &status.review;
    let mut facts = vec![labels::review_state(review.state).to_owned()];
    if context.review.phase() == Phase::Collecting {
        facts.extend(
            (review.secrecy == Secrecy::Blind).then(|| "answers hidden for now".to_owned()),
        );
        facts.extend(review.due.map(|it| format!("due {it}")));
    }
    out.line(format!("{} · {}: {}\n", workspace.name, review.title, facts.join(", ")))?;
    let mut rows = vec![["member", "answered", "ready", "questions", ""].map(str::to_owned).into()];
    rows.extend(status.people.iter().map(|it| person_row(context, it)));
    out.table(&rows)?;
    out.line("")?;
    if !status.invited.is_empty() {
        out.line(members::describe_invited(workspace, &status.invited))?;
    }
    if let Some(agreement) = &status.agreement {
        out.line(agreement.headline())?;
        for device in agreement.devices.iter().filter(|it| !it.agrees) {
            let member = labels::member_name(workspace, device.member);
            out.line(format!("  {}: {member} · {}", agreement.describe(device), device.name))?;
        }
    }
    out.lines(review.next.map(labels::describe_next_review))
}

fn person_row(context: &ReviewContext, person: &RespondentStatus<'_>) -> Vec<String> {
    let progress = match (person.answered, person.assigned) {
        (None, assigned) => format!("? of {assigned}"),
        (Some(answered), 0) => answered.to_string(),
        (Some(answered), assigned) => format!("{answered} of {assigned}"),
    };
    let ready = person
        .submitted
        .map_or_else(|| "no".to_owned(), |it| local_time::local_day(it).to_string());
    let mut remarks = Vec::from_iter(person.alarm.map(str::to_owned));
    remarks.extend(person.request.map(labels::lower_first));
    if person.removed {
        remarks.push("removed".to_owned());
    }
    if person.has_unsent {
        remarks.push(
            if person.submitted.is_some() { "changes not sent" } else { "not sent" }.to_owned(),
        );
    }
    if person.conflicts > 0 {
        remarks.push(format!(
            "two answers to {}",
            labels::count(person.conflicts, "question", "questions")
        ));
    }
    if !person.late.is_empty() {
        let answers = labels::count(person.late.len(), "late answer", "late answers");
        let mark = late_mark(context.workspace(), &context.review, person.member);
        remarks.push(format!("{answers}: {mark}"));
    }
    vec![person.name.clone(), progress, ready, person.part.clone(), remarks.join("; ")]
}

/// Prints where the user's answers are, and anything unusual, with the command that helps.
fn print_remarks(
    session: &CliSession,
    context: &ReviewContext,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let framework = &context.framework;
    let review = &context.review;
    out.lines(
        delivery::describe(&context.synced, review, session.background())
            .or_else(|| describe_refusal(&context.synced)),
    )?;
    if workspace.may(Permission::SetBaselines(Some(review.id))).is_ok()
        && let Some(sentence) = team::describe_short_form(workspace, review)
    {
        out.line(format!("{sentence} `muster review edit --questions all` asks them."))?;
    }
    if let Some((sentence, _)) = offer_late_answers(workspace, review) {
        out.line(format!(
            "{sentence} `muster answer QUESTION --confirm` uses one in this review."
        ))?;
    }
    out.lines(delivery::describe_silence(&context.synced, review))?;
    let overdue = context.plan_view().overdue().count();
    if overdue > 0 {
        let actions = labels::count(overdue, "action is", "actions are");
        out.line(format!("{actions} overdue: see `muster action list`."))?;
    }
    out.lines(notes::same_titles(workspace))?;
    out.lines(LeftOut::of(framework, review).iter().map(LeftOut::describe))?;
    if review.phase() == Phase::Collecting && workspace.may(Permission::Assign(review.id)).is_ok() {
        out.lines(notes::describe_unassigned(workspace, framework, review))?;
        // The answers that the user is waiting for may lie there.
        out.lines(describe_folder_question(&context.synced))?;
    }
    out.lines(notes::unassigned(workspace, review))?;
    out.lines(context.sealed_note())?;
    late::print_remarks(context, out)
}
