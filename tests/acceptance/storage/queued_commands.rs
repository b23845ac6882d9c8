//! Commands that reach the node without waiting for each other.

use muster_model::{content::edit::Edit, intent::Changeset, snapshot::Workspace};
use muster_scoring::answer::{Answer, AnswerValue};
use muster_sync::node;
use muster_window_tests::offline_options;

use crate::support::devices::{Device, Team};

/// Moment at which the node is asked to stop: concurrently with the commands, or after their
/// replies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Shutdown {
    WithTheCommands,
    AfterTheReplies,
}

/// Starts a node, and sends it a reveal, an answer and a request for the history without waiting
/// for replies. Returns the snapshot after the next start.
fn run_without_waiting(device: &Device, shutdown: Shutdown) -> Workspace {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let options = || offline_options(&device.dir);
        let node = node::start_node(options()).await.unwrap();
        let snapshot =
            node.watch_state().borrow().workspaces.values().next().unwrap().workspace.clone();
        let workspace = snapshot.id;
        let review = snapshot.current_review().unwrap().id;
        let framework = snapshot.framework_of(snapshot.current_review().unwrap()).unwrap();
        let (question, scale) = framework
            .questions()
            .into_iter()
            .find_map(|it| Some((it.id.clone(), framework.scale_of(it)?)))
            .unwrap();
        let value = AnswerValue::Option(scale.options[0].id.clone());
        let answers = vec![(question.clone(), Some(Answer::new(value)))];
        let edit = |edit| node.commit(workspace, Changeset::unchecked(vec![edit]));
        let (reveal, answer, history, ()) = tokio::join!(
            edit(Edit::Reveal(review)),
            edit(Edit::Answer { review, answers }),
            node.history(&snapshot, review, question),
            async {
                if shutdown == Shutdown::WithTheCommands {
                    node.stop().await;
                }
            }
        );
        assert!(reveal.is_ok(), "{reveal:?}");
        assert!(answer.is_ok(), "{answer:?}");
        assert!(history.is_ok(), "{history:?}");
        if shutdown == Shutdown::AfterTheReplies {
            node.stop().await;
        }
        let node = node::start_node(options()).await.unwrap();
        let snapshot =
            node.watch_state().borrow().workspaces.values().next().unwrap().workspace.clone();
        node.stop().await;
        Workspace::clone(&snapshot)
    })
}

#[test]
fn commands_sent_during_the_start_run_in_order_and_before_the_node_stops() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    for device in team.all() {
        device.ok(&["answer", "staffing.capacity", "3"]);
    }
    for device in [ben, cleo] {
        device.ok(&["send"]);
        device.sync_with(ana);
    }
    ana.json(&["result", "--early"]);
    for shutdown in [Shutdown::WithTheCommands, Shutdown::AfterTheReplies] {
        let copied = team.copy();
        let output = run_without_waiting(&copied.ana, shutdown);
        let review = output.current_review().unwrap();
        let amended: Vec<_> = review.amendments.iter().map(|it| Some(it.member)).collect();
        assert_eq!(amended, [output.me], "Ana's answer follows the reveal");
    }
}
