//! The story: two earlier reviews, then one in which the team answers offline, syncs and arrives at
//! one result.
//!
//! The last review stays in discussion, so that the user can decide the open questions and finish
//! it.

use std::path::{Path, PathBuf};

use muster_base::ids::WorkspaceId;
use muster_core::text::labels;
use muster_model::review::Reveal;
use serde::Serialize;

use super::{
    DemoError, answers, conclusions,
    content::{JONAS, MARA, PEOPLE, PRIYA, TOMASZ},
    device::{DemoDevice, DemoNetwork},
    earlier_reviews, plan,
    story_thread::move_clock,
    team::Team,
};

/// Days between two reviews.
const HALF_YEAR: i64 = 184;

/// Result of the example.
#[derive(Debug, Serialize)]
pub struct DemoResult {
    /// The workspace.
    pub workspace: WorkspaceId,
    /// Result on each device, the facilitator's first.
    pub devices: Vec<DeviceResult>,
}

impl DemoResult {
    /// Returns whether all devices show the same tier and fingerprint.
    pub fn is_shared(&self) -> bool {
        let Some(first) = self.devices.first() else { return false };
        self.devices.iter().all(|it| it.tier == first.tier && it.fingerprint == first.fingerprint)
    }
}

/// The result that one device has computed.
#[derive(Debug, Serialize)]
pub struct DeviceResult {
    /// Owner of the device.
    pub person: &'static str,
    /// Its data directory.
    pub data_dir: PathBuf,
    /// Name of the tier.
    pub tier: String,
    /// Short code of everything that counts in the result.
    pub fingerprint: String,
}

/// Runs the whole example in `dir`.
pub(super) async fn play_all(
    dir: &Path,
    report_step: &mut dyn FnMut(&str),
) -> Result<DemoResult, DemoError> {
    report_step("Four people at an invented ferry company assess their security programme.");
    report_step("Each has a device with its own keys and data. There is no server.");
    let workspace = play_last_year(dir, report_step).await?;
    answer_offline(dir, workspace, report_step).await?;
    pass_answers_on(dir, workspace, report_step).await?;

    report_step("4. Mara ends collecting, and records what the group decides.");
    let team = Team::start(dir, workspace).await?;
    let review = team.facilitator.review(workspace)?.id;
    team.facilitator.commit(workspace, Reveal { review }).await?;
    conclusions::record_all(&team.facilitator, workspace).await?;
    team.promote_colleagues().await?;
    team.stop().await?;

    report_step(
        "5. Offline again, Mara and Jonas edit the same finding. Automerge keeps both edits.",
    );
    conclusions::edit_finding_offline(dir, workspace).await?;
    let team = Team::start(dir, workspace).await?;
    team.sync().await?;
    team.exchange_receipts().await?;

    report_step("6. Each device computes the result from its own copy.");
    let devices =
        team.devices().map(|it| read_result(dir, it, workspace)).collect::<Result<_, _>>()?;
    team.stop().await?;
    Ok(DemoResult { workspace, devices })
}

/// Sets up the team, holds two reviews half a year apart, and opens today's.
async fn play_last_year(
    dir: &Path,
    report_step: &mut dyn FnMut(&str),
) -> Result<WorkspaceId, DemoError> {
    report_step("1. Mara invites three colleagues. They hold two reviews, and begin a third.");
    move_clock(-2 * HALF_YEAR);
    let team = Team::create(dir).await?;
    let workspace = team.workspace;
    earlier_reviews::collect(&team, &earlier_reviews::FIRST).await?;
    earlier_reviews::finish(team).await?;

    move_clock(HALF_YEAR);
    let team = Team::start(dir, workspace).await?;
    earlier_reviews::collect(&team, &earlier_reviews::SECOND).await?;
    conclusions::write_main_finding(&team.facilitator, workspace).await?;
    plan::create(&team.facilitator, workspace).await?;
    earlier_reviews::finish(team).await?;

    move_clock(HALF_YEAR);
    let team = Team::start(dir, workspace).await?;
    plan::record_progress(&team.facilitator, workspace).await?;
    team.open_review().await?;
    team.stop().await?;
    Ok(workspace)
}

async fn answer_offline(
    dir: &Path,
    workspace: WorkspaceId,
    report_step: &mut dyn FnMut(&str),
) -> Result<(), DemoError> {
    report_step("2. Everyone answers offline, into an Automerge document of their own.");
    for person in &PEOPLE {
        let device = DemoDevice::start(dir, person, DemoNetwork::Off).await?;
        answers::submit(&device, workspace, person.answers).await?;
        device.stop().await;
        report_step(&format!("     {}: {}", person.name, person.dimensions.join(" and ")));
    }
    Ok(())
}

/// Connects two devices at a time while the others are off, in a chain that ends at the
/// facilitator.
async fn pass_answers_on(
    dir: &Path,
    workspace: WorkspaceId,
    report_step: &mut dyn FnMut(&str),
) -> Result<(), DemoError> {
    report_step("3. The devices connect over iroh, only two at a time, on this computer.");
    let mut carrier = DemoDevice::start(dir, TOMASZ, DemoNetwork::Loopback).await?;
    for person in [JONAS, PRIYA, MARA] {
        let device = DemoDevice::start(dir, person, DemoNetwork::Loopback).await?;
        let received = device.sync_with(&carrier, workspace).await?.received;
        let changes =
            labels::count(received, "signed, encrypted change", "signed, encrypted changes");
        report_step(&format!("     {} → {}: {changes}", carrier.person.name, person.name));
        std::mem::replace(&mut carrier, device).stop().await;
    }
    let review = carrier.review(workspace)?;
    carrier.stop().await;
    if review.lanes.values().filter(|it| it.submitted.is_some()).count() < PEOPLE.len() {
        return Err(DemoError::Missing("a colleague's submission".to_owned()));
    }
    report_step("     Mara has all answers. Those who passed them on couldn't read them.");
    Ok(())
}

fn read_result(
    dir: &Path,
    device: &DemoDevice,
    workspace: WorkspaceId,
) -> Result<DeviceResult, DemoError> {
    let person = device.person;
    let review = device.review(workspace)?;
    let tier = review.result.as_ref().and_then(|it| it.tier.as_ref());
    let (tier, fingerprint) = tier
        .zip(review.shared_fingerprint())
        .ok_or_else(|| DemoError::Missing(format!("the result on {}", person.device)))?;
    Ok(DeviceResult {
        person: person.name,
        data_dir: dir.join(person.folder),
        tier: tier.name.clone(),
        fingerprint: fingerprint.to_owned(),
    })
}
