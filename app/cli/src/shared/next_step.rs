//! The last line of a command on the path of a review: the command to run next.
//!
//! [`NextStep`] decides the step. This module names its command, which can depend on what the user
//! has just seen, and adds what only a terminal needs: staying online, and importing replies. The
//! line goes to standard error, except with `--json`.

use std::path::Path;

use muster_base::ids::{MemberId, NodeId};
use muster_core::{
    discuss::discussion::agenda,
    next_step::{NextStep, Situation},
    people::assignment,
    setup::folder::shared_folder,
    text::labels,
};
use muster_model::{
    rights::Permission,
    snapshot::{Phase, ReviewKind, progress::required_questions},
};
use muster_sync::{format::address::NetworkMode, node::clock};
use muster_system::local_time;

use crate::{
    arguments::find,
    output::{CliOutput, delivery::export_arguments, failure::Failure, quote_for_shell},
    session::{CliSession, ReviewContext},
};

/// A command on the path of a review, as far as it decides the next step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum LastStep {
    /// The state of the review alone decides.
    Other,
    Invited,
    Answered,
    AddedGuest,
    WroteForm,
    Asked,
    /// An answer of the named guest was shown or recorded.
    Interviewed(String),
    SawStatus,
    Discussed,
    SawResult,
    Finished,
    Reported,
}

/// The last line.
enum Hint {
    /// A command without `muster`, and the rest of a sentence that begins with it.
    Run { command: String, effect: String },
    /// A whole sentence: a wait, or a step that needs the app.
    Say(String),
}

fn run(command: impl Into<String>, effect: impl Into<String>) -> Hint {
    Hint::Run { command: command.into(), effect: effect.into() }
}

pub(crate) fn quote(word: &str) -> String {
    quote_for_shell(Path::new(word))
}

/// Prints the step after `last`, if there is one.
pub(crate) fn print(
    session: &CliSession,
    last: &LastStep,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if out.is_json() {
        return Ok(());
    }
    let (command, effect) = match find_hint(session, last) {
        Some(Hint::Run { command, effect }) => (command, effect),
        Some(Hint::Say(sentence)) => return out.note(format!("Next: {sentence}.")),
        None => return Ok(()),
    };
    let review = session.review_name().filter(|_| !command.starts_with("review open"));
    let mut words = vec![command];
    for (option, name) in [("--org", session.workspace_name()), ("--review", review)] {
        words.extend(name.map(|it| format!("{option} {}", quote(it))));
    }
    out.note(format!("Next: `muster {}` {effect}.", words.join(" ")))
}

fn find_hint(session: &CliSession, last: &LastStep) -> Option<Hint> {
    let synced = session.synced_workspace().ok()?;
    let situation =
        Situation { synced: &synced, background: session.background(), now: clock::now() };
    if synced.workspace.reviews.is_empty() {
        let step = NextStep::find(situation, None);
        if let NextStep::Decide { .. } = step {
            return Some(run("resolve", "lists what waits for your decision"));
        }
        return (step == NextStep::OpenFirstReview).then(|| run("review open", "starts a review"));
    }
    let context = session.context().ok()?;
    let step = NextStep::find(situation, Some(&context.review));
    let is_urgent = matches!(step, NextStep::AcceptLate { .. } | NextStep::Merge(_));
    let follow_up = if is_urgent { None } else { follow_up(&context, last) };
    follow_up.or_else(|| name_step(&context, &step, last))
}

/// Returns the command that completes `last`. The window does these by itself, or in the same
/// dialog.
fn follow_up(context: &ReviewContext, last: &LastStep) -> Option<Hint> {
    let workspace = context.workspace();
    let review = &context.review;
    let sync = &context.synced.sync;
    workspace.may(Permission::Ask(review.id)).ok()?;
    match last {
        LastStep::Invited if sync.mode != NetworkMode::Off && shared_folder(sync).is_none() => {
            Some(run("serve", "keeps you online, so that their answers reach you"))
        }
        LastStep::AddedGuest if has_late_guest_without_questions(context) => {
            let effect = "gives them questions although collecting has ended; `muster ask NAME` then writes the email";
            let has_areas = !assignment::offered_areas(&context.framework, review).is_empty();
            let option = if has_areas { "--area AREA" } else { "--dimensions DIM" };
            Some(run(format!("member edit NAME {option}"), effect))
        }
        LastStep::AddedGuest => Some(run("ask", "writes the emails, once you have added everyone")),
        LastStep::WroteForm => Some(run("ask --link URL", "writes one email for all")),
        LastStep::Asked if review.lanes.keys().any(|it| workspace.is_guest(*it)) => Some(run(
            "import FOLDER",
            "imports the replies you saved there; for a form, name its export",
        )),
        LastStep::Interviewed(name) => {
            next_question(context, find::member(workspace, name).ok()?.id)
        }
        LastStep::Other
        | LastStep::Invited
        | LastStep::Answered
        | LastStep::Asked
        | LastStep::SawStatus
        | LastStep::Discussed
        | LastStep::SawResult
        | LastStep::Finished
        | LastStep::Reported => None,
    }
}

fn has_late_guest_without_questions(context: &ReviewContext) -> bool {
    let assignments = &context.review.assignments;
    let mut guests =
        context.workspace().members.values().filter(|it| it.guest && it.removed.is_none());
    matches!(context.review.phase(), Phase::Deciding | Phase::Correcting)
        && !assignments.is_empty()
        && guests.any(|it| !assignments.contains_key(&it.id))
}

/// Returns the command for `step`; `None` if the user has just taken a step that repeats.
#[expect(clippy::too_many_lines, reason = "a table with one row for each step")]
fn name_step(context: &ReviewContext, step: &NextStep, last: &LastStep) -> Option<Hint> {
    let workspace = context.workspace();
    let has_seen_result =
        matches!(last, LastStep::SawResult | LastStep::Finished | LastStep::Reported);
    let headline = || step.headline(workspace, Some(&context.review), local_time::today());
    Some(match step {
        NextStep::AcceptLate { name, .. } => {
            run(format!("resolve {}", quote(name)), "lets their late answers count")
        }
        NextStep::Decide { .. } | NextStep::ResolveConflicts => {
            run("resolve", "lists what waits for your decision")
        }
        NextStep::ConfirmDone { number, .. } => run(
            format!("finding edit {number} --state fixed"),
            "confirms the work that was reported done; --state open says that it isn't checked yet",
        ),
        NextStep::Merge(_) => run("review merge", "takes the answers of both reviews into one"),
        NextStep::CheckReplies(_) => Hint::Say("check the unclear replies in the app".to_owned()),
        NextStep::OpenFirstReview | NextStep::StartNextReview => {
            run("review open", "starts the next review, the same as last time")
        }
        NextStep::AddPeople if !context.review.respondents().is_empty() => {
            run("invite NAME", "asks a colleague, because too little is known for a result")
        }
        NextStep::AddPeople => {
            run("invite NAME", "invites a colleague; `muster answer` starts without one")
        }
        NextStep::Ask(_) => run("ask", "writes to those who haven't been asked"),
        NextStep::Remind(_) => run("ask --remind", "reminds those whose answers are missing"),
        NextStep::Invite(invitations) | NextStep::RemindInvited(invitations) => {
            let invite = workspace.invites.get(invitations.first()?)?;
            run(format!("invite {}", quote(&invite.name)), "writes their invitation again")
        }
        NextStep::InviteBack(member) => run(
            format!("invite {}", quote(&labels::member_name(workspace, *member))),
            "invites them",
        ),
        NextStep::Answer if *last == LastStep::Answered => next_question(context, workspace.me?)?,
        NextStep::Answer => run("answer", "asks your questions"),
        NextStep::Send => run("send", "passes your answers on"),
        NextStep::EmailAnswers => {
            let facilitator = context.synced.sync.deliveries.get(&context.review.id)?.facilitator;
            let command = export_arguments(workspace, Some(facilitator), "answers");
            run(command, "writes a file with your answers, which you then email")
        }
        NextStep::Interview(guest) => next_question(context, *guest)?,
        NextStep::WaitForAnswers { .. } if *last == LastStep::SawStatus => Hint::Say(format!(
            "nothing. {}; `muster review end` ends collecting without them",
            headline()
        )),
        NextStep::WaitForAnswers { .. } => run("status", "shows who has answered"),
        NextStep::WaitForOthers(_) if *last == LastStep::SawStatus => {
            Hint::Say(format!("nothing. {}", headline()))
        }
        NextStep::WaitForOthers(_) => {
            run("status", "shows where the review stands, and when the result is ready")
        }
        NextStep::EndCollecting { .. } => run("review end", "ends collecting"),
        NextStep::Rate { .. } | NextStep::Discuss(_) => name_decision(context, step, last)?,
        NextStep::Finish if has_seen_result => {
            run("review finish", "signs the result and finishes the review")
        }
        NextStep::Sign if has_seen_result => run("review sign", "adds your signature"),
        NextStep::Share if *last == LastStep::Reported => {
            (workspace.kind_of(&context.review) == ReviewKind::Estimate).then(|| {
                run(
                    "review edit --questions all",
                    "continues with all questions; the answers so far stay",
                )
            })?
        }
        NextStep::Share if has_seen_result => {
            run("report FILE.pdf", "writes the board summary; FILE.pptx writes slides")
        }
        NextStep::ViewResult if has_seen_result => return None,
        NextStep::Finish | NextStep::Sign | NextStep::Share | NextStep::ViewResult => {
            run("result", "shows the result")
        }
        NextStep::GiveOwners
            if context.review.phase() != Phase::Finished && *last == LastStep::Discussed =>
        {
            run("result", "shows the result")
        }
        NextStep::GiveOwners => run(
            "action add TITLE --finding NUMBER --owner NAME",
            if context.review.phase() == Phase::Finished {
                "gives a finding an owner; `muster report FILE.pdf` writes the board summary without"
            } else {
                "gives an owner to one of `muster finding list`; `muster review finish` signs the plan as it is"
            },
        ),
        NextStep::Tell => run("ask --thanks", "tells everyone the result and their actions"),
        NextStep::AskStatus(_) => {
            Hint::Say("ask the owners of overdue actions for their status, in the app".to_owned())
        }
        NextStep::OwnActions(_) => run("action list", "lists the actions, with yours"),
    })
}

/// Returns the command that rates or decides the first open question.
fn name_decision(context: &ReviewContext, step: &NextStep, last: &LastStep) -> Option<Hint> {
    let name =
        |question: &NodeId| Some(quote(&labels::short_name(context.framework.node(question)?)));
    if let NextStep::Rate { question, .. } = step {
        let is_alone = context.review.phase() == Phase::Collecting;
        let command = if is_alone { "answer" } else { "agree" };
        if is_alone || *last == LastStep::Discussed {
            let command = format!("{command} {} LEVEL", name(question)?);
            return Some(run(command, "rates a question without which there is no result"));
        }
    }
    if *last != LastStep::Discussed {
        return Some(run("discuss", "lists the questions to talk about"));
    }
    let all = agenda(context.workspace(), &context.review);
    let (question, _) = all.into_iter().find(|(_, state)| state.is_pending())?;
    Some(run(format!("agree {} LEVEL", name(question)?), "records what the group agreed on"))
}

/// Returns the command that answers the first question that `member` still has to answer.
fn next_question(context: &ReviewContext, member: MemberId) -> Option<Hint> {
    let review = &context.review;
    let framework = &context.framework;
    let mut left = required_questions(framework, &review.questions_asked_of(framework, member));
    left.retain(|it| review.answer_of(member, &it.id).is_none());
    let question = *left.first()?;
    let value = if framework.scale_of(question).is_some() { "LEVEL" } else { "WORDS" };
    let mut command = format!("answer {} {value}", quote(&labels::short_name(question)));
    if context.workspace().me != Some(member) {
        let name = labels::member_name(context.workspace(), member);
        command = format!("{command} --for {}", quote(&name));
    }
    Some(run(command, format!("answers the next question ({} left)", left.len())))
}
