//! Scenarios on the node that the window and the command line use.

use std::{fs, path::Path, sync::Arc, time::Instant};

use muster_base::{
    ids::{ReviewId, WorkspaceId},
    work::measure,
};
use muster_model::{
    content::edit::Edit,
    control::op::Role,
    intent::{Changeset, Intent, IntentContext},
    people::InvitationTerms,
    snapshot::Workspace,
};
use muster_scoring::framework::Framework;
use muster_sync::{
    format::address::NetworkMode,
    node::{self, NodeHandle, clock, command::NodeOptions},
};
use muster_world::series::{answers, decision, new_guests};
use tokio::runtime::{Builder, Runtime};

use crate::{
    data::run_on_copy,
    figures::{Figures, figures, medians, millis_since, peak_memory, percentile},
};

/// Numbers of answers and of decisions that are timed in one run.
const ANSWERS: usize = 40;
const DECISIONS: usize = 9;

/// Starts on `data_dir`, and runs a scenario there.
pub fn run(scenario: &str, data_dir: &Path) -> Figures {
    if matches!(scenario, "join" | "send") {
        return Runtime::new().unwrap().block_on(run_with_newcomer(scenario, data_dir));
    }
    let start = Instant::now();
    // The node runs on this thread, so that its steps are counted.
    let runtime = Builder::new_current_thread().enable_all().build().unwrap();
    let (device, work) = measure(|| runtime.block_on(Device::start(data_dir, NetworkMode::Off)));
    let mut found =
        figures([("start", millis_since(start)), ("memory", peak_memory(std::process::id()))]);
    found.extend(serde_json::from_value::<Figures>(serde_json::json!(work)).unwrap());
    let log = node::workspace_folder(data_dir, device.workspace).join("log.sqlite");
    found.insert("log".to_owned(), fs::metadata(log).unwrap().len() as f64 / 1e6);
    match scenario {
        "start" => {}
        "answer" => found.extend(runtime.block_on(device.answer(start))),
        "decide" => found.extend(runtime.block_on(device.decide())),
        import => {
            let count = import.strip_prefix("import-").expect("a known scenario").parse().unwrap();
            let guests = new_guests(&device.framework, device.review, count);
            let (time, work) = measure(|| runtime.block_on(device.carry_out(&guests)));
            found.extend(figures([("import", time), ("folds", work.folds as f64)]));
        }
    }
    runtime.block_on(device.node.stop());
    found
}

async fn run_with_newcomer(scenario: &str, data_dir: &Path) -> Figures {
    let facilitator = Device::start(data_dir, NetworkMode::Loopback).await;
    let folder = tempfile::tempdir().unwrap();
    let (newcomer, start) = facilitator.invite(folder.path()).await;
    let mut found = if scenario == "send" {
        newcomer.wait_until_synced().await;
        let joined = millis_since(start);
        let mut found = newcomer.send_to(&facilitator).await;
        found.insert("respondent joined".to_owned(), joined);
        found
    } else {
        let id = facilitator.review;
        let shown = facilitator.snapshot();
        let fingerprint = &shown.reviews[&id].fingerprint;
        newcomer
            .wait_for(|workspace| workspace.reviews.get(&id).is_some_and(|it| it.fingerprint == *fingerprint))
            .await;
        figures([("joined", millis_since(start))])
    };
    newcomer.wait_until_synced().await;
    newcomer.node.stop().await;
    facilitator.node.stop().await;
    if scenario == "join" {
        // Without its documents, the newcomer has only the records that it received.
        fs::remove_dir_all(
            node::workspace_folder(folder.path(), newcomer.workspace).join("documents"),
        )
        .unwrap();
        let [cold] = medians(3, &[folder.path()], |it| run_on_copy("start", it));
        found.insert("received".to_owned(), cold["start"]);
    }
    found
}

async fn start_node(data_dir: &Path, mode: NetworkMode) -> NodeHandle {
    let options = NodeOptions {
        data_dir: data_dir.to_owned(),
        mode: Some(mode),
        network: mode != NetworkMode::Off,
        describe_refusal: |why| format!("{why:?}"),
    };
    node::start_node(options).await.unwrap()
}

/// A node with its workspace and the current review.
#[derive(Clone)]
struct Device {
    node: NodeHandle,
    workspace: WorkspaceId,
    review: ReviewId,
    framework: Arc<Framework>,
}

impl Device {
    /// Returns once the result of the current review is there.
    async fn start(data_dir: &Path, mode: NetworkMode) -> Self {
        let node = start_node(data_dir, mode).await;
        let state = node.watch_state().borrow().clone();
        let shown = state.workspaces.values().next().unwrap().workspace.unredacted();
        let review = shown.current_review().unwrap();
        assert!(
            review.result.is_some() && !review.sealed && shown.warnings.is_empty(),
            "{:?}",
            shown.warnings
        );
        let framework = Arc::clone(shown.framework_of(review).unwrap());
        Self { node, workspace: shown.id, review: review.id, framework }
    }

    fn snapshot(&self) -> Arc<Workspace> {
        Arc::clone(
            self.node.watch_state().borrow().workspaces[&self.workspace].workspace.unredacted(),
        )
    }

    async fn wait_for(&self, holds: impl Fn(&Workspace) -> bool) {
        let mut state = self.node.watch_state();
        state
            .wait_for(|it| holds(it.workspaces[&self.workspace].workspace.unredacted()))
            .await
            .unwrap();
    }

    async fn wait_until_synced(&self) {
        self.wait_for(|it| !it.is_provisional && it.me.is_some()).await;
        assert!(self.node.sync_until_idle(self.workspace, 600_000).await.unwrap().idle);
    }

    /// Returns the milliseconds until `intent` is on disk and in the snapshot.
    async fn carry_out(&self, intent: &impl Intent) -> f64 {
        let start = Instant::now();
        let now = clock::now();
        let changeset =
            intent.prepare(&IntentContext { workspace: &self.snapshot(), now, today: now.date() });
        self.node.commit(self.workspace, changeset.unwrap()).await.unwrap();
        millis_since(start)
    }

    /// Returns edits that each write one answer.
    fn answer_edits(&self) -> impl Iterator<Item = Edit> {
        let all = answers(&self.framework, 0, 0).into_iter().take(ANSWERS);
        all.map(|it| Edit::Answer { review: self.review, answers: vec![it] })
    }

    async fn answer(&self, start: Instant) -> Figures {
        let mut ends = Vec::new();
        for edit in self.answer_edits() {
            let changeset = Changeset::unchecked(vec![edit]);
            self.node.commit(self.workspace, changeset).await.unwrap();
            ends.push(millis_since(start));
        }
        let times: Vec<f64> = ends.windows(2).map(|it| it[1] - it[0]).collect();
        figures([
            ("first answer", ends[0]),
            ("answer", percentile(50, times.clone())),
            ("answer p95", percentile(95, times)),
        ])
    }

    async fn decide(&self) -> Figures {
        let mut times = Vec::new();
        for (question, answer) in answers(&self.framework, 0, 0).into_iter().take(DECISIONS) {
            times.push(self.carry_out(&decision(self.review, question, answer)).await);
        }
        figures([("decision", percentile(50, times))])
    }

    /// Lets a new device in `data_dir` open an invitation. Also returns the moment at which it did.
    async fn invite(&self, data_dir: &Path) -> (Self, Instant) {
        let invitation = InvitationTerms {
            role: Role::Respondent,
            member: None,
            dimensions: self.framework.dimensions().iter().map(|it| it.id.clone()).collect(),
            expires: clock::now().plus_millis(3_600_000),
            name: "Newcomer".to_owned(),
            implied: Changeset::default(),
        };
        let ticket = self.node.make_ticket(self.workspace, invitation).await.unwrap();
        let node = start_node(data_dir, NetworkMode::Loopback).await;
        let start = Instant::now();
        node.join(ticket, "Newcomer".to_owned(), "laptop".to_owned()).await.unwrap();
        (Self { node, ..self.clone() }, start)
    }

    /// Answers and sends one question after the other, and waits each time until the snapshot of
    /// `peer` has the answer.
    async fn send_to(&self, peer: &Self) -> Figures {
        let me = self.snapshot().me.unwrap();
        let mut sent = Vec::new();
        let mut seen = Vec::new();
        for edit in self.answer_edits() {
            // In a blind review, an answer stays on its device until it is sent.
            let changeset = Changeset::unchecked(vec![edit, Edit::Submit(self.review)]);
            let start = Instant::now();
            self.node.commit(self.workspace, changeset).await.unwrap();
            sent.push(millis_since(start));
            peer.wait_for(|it| it.reviews[&self.review].lanes[&me].counted.len() == sent.len())
                .await;
            seen.push(millis_since(start));
        }
        figures([
            ("sent", percentile(50, sent)),
            ("seen", percentile(50, seen.clone())),
            ("seen p95", percentile(95, seen)),
        ])
    }
}
