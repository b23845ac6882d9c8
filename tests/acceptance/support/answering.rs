//! Device that answers one question after another, and prints each answer once it is saved.
//!
//! The tests of durability (`crash.rs`) run it as a process of its own, kill it, and check that all
//! printed answers are still there.

use std::{
    io::{self, Write as _},
    path::{Path, PathBuf},
    process::Command,
};

use muster_base::ids::{NodeId, OptionId, WorkspaceId};
use muster_model::{content::edit::Edit, intent::Changeset};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::node;
use muster_window_tests::offline_options;

/// Variable with `FIRST DATA_DIR`, which turns a run of the tests into such a device.
const ORDER: &str = "MUSTER_ANSWER_UNTIL_KILLED";

/// Returns the command that starts the device: the running test again, which has to begin with
/// [`obey_order`].
pub(crate) fn command(data_dir: &Path, first: u64) -> Command {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args(["--exact", std::thread::current().name().unwrap(), "--nocapture", "--quiet"]);
    command.env(ORDER, format!("{first} {}", data_dir.display()));
    command
}

/// Answers forever if [`command`] started this process. The answers are numbered from `FIRST`. Each
/// is printed as `NUMBER QUESTION` after the node has reported it as saved, and has the note
/// `number NUMBER`.
pub(crate) fn obey_order() {
    let Ok(order) = std::env::var(ORDER) else { return };
    let (first, data_dir) = order.split_once(' ').unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(answer_repeatedly(data_dir.into(), first.parse().unwrap())).unwrap();
}

async fn answer_repeatedly(data_dir: PathBuf, first: u64) -> Result<(), String> {
    let node = node::start_node(offline_options(&data_dir)).await.map_err(|err| err.to_string())?;
    let node_state = std::sync::Arc::clone(&node.watch_state().borrow());
    let synced_workspace = node_state.workspaces.values().next().ok_or("there is no workspace")?;
    let snapshot = &synced_workspace.workspace;
    let workspace: WorkspaceId = snapshot.id;
    let review = snapshot.current_review().ok_or("there is no review")?;
    let framework = snapshot.framework_of(review).ok_or("there is no framework")?;
    let questions: Vec<(NodeId, Vec<OptionId>)> = framework
        .questions()
        .into_iter()
        .filter_map(|question| {
            let options = &framework.scale_of(question)?.options;
            Some((question.id.clone(), options.iter().map(|it| it.id.clone()).collect()))
        })
        .collect();
    for number in first.. {
        // Goes through all questions and all their options in turn.
        let index_below =
            |len: usize| usize::try_from(number).unwrap_or(0).checked_rem(len).unwrap_or(0);
        let (question, options) =
            questions.get(index_below(questions.len())).ok_or("no questions")?;
        let option = options.get(index_below(options.len())).ok_or("no options")?;
        let text = format!("number {number}");
        let new_answer = Answer { note: text, ..Answer::new(AnswerValue::Option(option.clone())) };
        let answers = vec![(question.clone(), Some(new_answer))];
        let edit = Edit::Answer { review: review.id, answers };
        let saved = node.commit(workspace, Changeset::unchecked(vec![edit])).await;
        saved.map_err(|err| err.to_string())?;
        let mut out = io::stdout().lock();
        let printed = writeln!(out, "{number} {question}").and_then(|()| out.flush());
        printed.map_err(|err| err.to_string())?;
    }
    Ok(())
}
