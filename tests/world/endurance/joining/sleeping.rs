//! The law of delivery: answers are shown as delivered only if the facilitator has the latest ones,
//! with all their files.
//!
//! Three devices wake and sleep at random, also in the middle of a transfer.

use std::time::Duration;

use muster_base::ids::ReviewId;
use muster_model::{
    content::{attachment::AttachFile, edit::Edit},
    control::op::Role,
    intent::Changeset,
};
use muster_sync::node::{command::CommandError, state::delivery::DeliveryStage};

use super::{Device, Team, invitation, question, setting};

/// Changes Ben's answer: to `level`, or by a further file.
async fn change_answer(ben: &Device, review: ReviewId, level: usize) -> Result<(), CommandError> {
    let (question, levels) = question();
    if let Some(answer) = levels.get(level) {
        let edit = Edit::Answer { review, answers: vec![(question, Some(answer.clone()))] };
        return ben.node.commit(ben.id(), Changeset::unchecked(vec![edit])).await.map(drop);
    }
    let file = AttachFile {
        review,
        guest: None,
        question,
        name: "evidence".to_owned(),
        bytes: vec![7; level << 18].into(),
        kind: String::new(),
        date: None,
    };
    ben.node.commit(ben.id(), file.into()).await.map(drop)
}

async fn send_change(ben: &Device, review: ReviewId, level: usize) {
    change_answer(ben, review, level).await.unwrap();
    ben.commit(Edit::Submit(review)).await;
}

/// Checks that `ana` has Ben's answer, and returns the number of its files.
async fn check_arrival(ben: &Device, ana: &Device, review: ReviewId) -> usize {
    // Her node publishes what it has received before it replies.
    ana.node.workspace_names().await.unwrap();
    let member = ben.workspace().me.unwrap();
    let answer_at = |device: &Device| {
        device.synced().workspace.unredacted().reviews[&review]
            .answer_of(member, &question().0)
            .cloned()
    };
    assert_eq!(answer_at(ana), answer_at(ben));
    let evidence = answer_at(ben).unwrap().evidence;
    for piece in &evidence {
        ana.node.open_file(ana.id(), piece.file_ref().unwrap().id).await.unwrap();
    }
    evidence.len()
}

/// Plays one seed, and returns the number of files that were checked.
async fn play(seed: u64) -> usize {
    let mut team = Team::new(seed).await;
    let homes = [team.leads[0].clone(), team.new_path(), team.new_path()];
    let ana = Device::start_online(&homes[0]).await;
    let cleo = ana.admit(invitation("Cleo", Role::Respondent, None), &homes[2]).await;
    let ticket =
        ana.node.make_ticket(ana.id(), invitation("Ben", Role::Respondent, None)).await.unwrap();
    ana.stop().await;
    cleo.stop().await;
    let ben = Device::start_online(&homes[1]).await;
    ben.node.join(ticket, "Ben".into(), "laptop".into()).await.unwrap();
    send_change(&ben, team.review, 0).await;
    // A sleeping device runs without a network, so that its state can be read.
    let mut devices = [Device::start(&homes[0]).await, ben, Device::start(&homes[2]).await];
    let mut checked = 0;
    for _ in 0..setting("MUSTER_STEPS", 20) {
        let index = team.rng.below(homes.len() + 2);
        if let Some(home) = homes.get(index) {
            devices[index].node.stop().await;
            devices[index] = if team.rng.below(3) == 0 {
                Device::start(home).await
            } else {
                Device::start_online(home).await
            };
        } else {
            send_change(&devices[1], team.review, team.rng.below(10)).await;
        }
        let [ana, ben, _] = &devices;
        for _ in 0..=team.rng.below(30) {
            if ben
                .synced()
                .sync
                .deliveries
                .get(&team.review)
                .is_some_and(|it| it.stage == DeliveryStage::Delivered)
            {
                checked += check_arrival(ben, ana, team.review).await;
                break;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }
    for device in devices {
        device.stop().await;
    }
    checked
        + meet(&team, Device::start_online(&homes[1]).await, Device::start_online(&homes[0]).await)
            .await
}

/// Both stay awake until a last file has arrived. Returns the number of files that were checked.
async fn meet(team: &Team, ben: Device, ana: Device) -> usize {
    ben.deliver_to(&ana, team.review).await;
    send_change(&ben, team.review, 9).await;

    ben.deliver_to(&ana, team.review).await;
    let checked = check_arrival(&ben, &ana, team.review).await;
    ben.stop().await;
    ana.stop().await;
    checked
}

#[tokio::test]
#[expect(clippy::print_stdout, reason = "the seed explains a failure")]
async fn delivered_is_never_shown_while_an_answer_or_its_file_is_missing() {
    let first = setting("MUSTER_SEED", 1);
    for seed in first..first + setting("MUSTER_SEEDS", 2) {
        println!("seed {seed}");
        assert!(Box::pin(play(seed)).await > 0);
    }
}
