//! The questions about direct sync and the shared folder that commands ask.

use muster_core::setup::{
    network_mode,
    relay_move::{self, LeftBehind},
};
use muster_sync::{
    format::direct_sync::RelayOperator,
    node::{
        clock,
        state::{SyncQuestion, SyncedWorkspace},
    },
};

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Prints all that this device still needs from its user to sync as the team does, and who still
/// uses an old relay.
pub(crate) fn print_questions(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let Ok(synced) = session.synced_workspace() else { return Ok(()) };
    synced.sync_questions().iter().try_for_each(|it| out.note(describe_question(it)))?;
    out.notes(describe_left_behind(&synced))
}

/// Asks for the user's consent to the team's new relay, if that is missing.
pub(crate) fn describe_move_question(synced: &SyncedWorkspace) -> Option<String> {
    synced.move_question().as_ref().map(describe_question)
}

/// Asks for the place of the team's shared folder, if this device doesn't use it yet.
pub(crate) fn describe_folder_question(synced: &SyncedWorkspace) -> Option<String> {
    let questions = synced.sync_questions();
    questions.iter().find(|it| matches!(it, SyncQuestion::Folder(_))).map(describe_question)
}

/// Names the people who haven't followed the team to its new relay, with the remedies.
pub(crate) fn describe_left_behind(synced: &SyncedWorkspace) -> Vec<String> {
    let now = clock::now();
    let people = LeftBehind::new(synced, now);
    let members = people.describe_members(synced);
    let offer = members.map(|it| format!("{it} `muster ask --new-relay` emails them the change."));
    let mut sentences: Vec<String> = offer.into_iter().chain(people.describe_invited()).collect();
    if !sentences.is_empty() {
        sentences.extend(relay_move::describe_move(synced, now));
    }
    sentences
}

/// Prints the questions that came up during this command, so that each is asked once. Only that
/// about a new relay is repeated, because the user would otherwise be cut off without knowing the
/// cure.
pub(crate) fn print_new_questions(
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let before = session.initial_state();
    for (id, synced) in &session.node_state().workspaces {
        let asked = before.workspaces.get(id).map_or_default(|it| it.sync_questions());
        let repeated = synced.move_question();
        let is_due = |it: &&SyncQuestion| !asked.contains(it) || repeated.as_ref() == Some(it);
        out.notes(synced.sync_questions().iter().filter(is_due).map(describe_question))?;
    }
    Ok(())
}

fn describe_question(question: &SyncQuestion) -> String {
    let sentence = network_mode::describe_question(question);
    match question {
        SyncQuestion::Folder(_) => format!("{sentence} Add it with `muster folder add PATH`."),
        SyncQuestion::Relay(it) => {
            format!("{sentence} To agree, run `muster config relay {}`.", relay_name(it))
        }
    }
}

/// Returns the value of `muster config relay` that agrees to `operator`.
pub(crate) fn relay_name(operator: &RelayOperator) -> &str {
    match operator {
        RelayOperator::Public => "public",
        RelayOperator::Own(url) => url.as_str(),
    }
}
