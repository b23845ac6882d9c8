//! The four devices of the example, all online.

use std::{collections::BTreeSet, path::Path, time::Duration};

use muster_base::ids::WorkspaceId;
use muster_core::setup::defaults;
use muster_model::{
    control::op::Role,
    intent::IntentContext,
    people::{CreateTicket, Invitee, SetRole},
    review::{OpenReview, ReviewedAssessment},
    series::CreateAssessment,
};
use muster_sync::{
    format::ticket::Ticket,
    node::{NodeHandle, clock, command::CommandError},
};
use tokio::time::{Instant, sleep};

use super::{
    DemoError,
    answers::{default_framework, find_node},
    content::{ASSESSMENT, DemoPerson, ORGANISATION, PEOPLE, SCOPE},
    device::{DemoDevice, DemoNetwork, find_member},
};

/// Longest time that a sync may take.
const SYNC_LIMIT: Duration = Duration::from_mins(1);
const CHECK_INTERVAL: Duration = Duration::from_millis(10);

/// The running devices.
pub(super) struct Team {
    pub(super) workspace: WorkspaceId,
    pub(super) facilitator: DemoDevice,
    colleagues: Vec<DemoDevice>,
}

impl Team {
    /// Creates the workspace on the facilitator's device, and lets the others join.
    pub(super) async fn create(dir: &Path) -> Result<Self, DemoError> {
        let [founder, others @ ..] = &PEOPLE;
        let facilitator = DemoDevice::start(dir, founder, DemoNetwork::Loopback).await?;
        let [name, me, device] = [ORGANISATION, founder.name, founder.device].map(str::to_owned);
        let created = facilitator.run(async |node| node.create_workspace(name, me, device).await);
        let workspace = created.await?.workspace;
        let title = ASSESSMENT.to_owned();
        let scope = SCOPE.to_owned();
        let create = CreateAssessment { framework: default_framework()?, title, scope };
        facilitator.commit(workspace, create).await?;
        let mut colleagues = Vec::new();
        for person in others {
            let ticket = invite_member(&facilitator, workspace, person).await?;
            let device = DemoDevice::start(dir, person, DemoNetwork::Loopback).await?;
            join_workspace(&device, ticket).await?;
            colleagues.push(device);
        }
        let team = Self { workspace, facilitator, colleagues };
        for device in team.devices() {
            device.run(async |node| node.mark_as_example(workspace).await).await?;
        }
        Ok(team)
    }

    /// Starts all devices again.
    pub(super) async fn start(dir: &Path, workspace: WorkspaceId) -> Result<Self, DemoError> {
        let [founder, others @ ..] = &PEOPLE;
        let facilitator = DemoDevice::start(dir, founder, DemoNetwork::Loopback).await?;
        let mut colleagues = Vec::new();
        for person in others {
            colleagues.push(DemoDevice::start(dir, person, DemoNetwork::Loopback).await?);
        }
        Ok(Self { workspace, facilitator, colleagues })
    }

    /// Returns all devices, the facilitator's first.
    pub(super) fn devices(&self) -> impl Iterator<Item = &DemoDevice> {
        std::iter::once(&self.facilitator).chain(&self.colleagues)
    }

    /// Syncs until all devices have the same changes.
    ///
    /// `muster sync` knows only its own device, and has to wait until the connection falls silent.
    /// Here the state of both ends is at hand.
    pub(super) async fn sync(&self) -> Result<(), DemoError> {
        for colleague in &self.colleagues {
            colleague.dial(&self.facilitator, self.workspace).await?;
        }
        let deadline = Instant::now() + SYNC_LIMIT;
        while let Some(colleague) = self.colleague_behind()? {
            if Instant::now() > deadline {
                let one = colleague.person.name.to_owned();
                let other = self.facilitator.person.name.to_owned();
                return Err(DemoError::ExchangeIncomplete(one, other));
            }
            sleep(CHECK_INTERVAL).await;
        }
        Ok(())
    }

    /// Returns a colleague whose changes may still differ from the facilitator's.
    fn colleague_behind(&self) -> Result<Option<&DemoDevice>, DemoError> {
        for colleague in &self.colleagues {
            // Either side may have written something that the other hasn't heard of.
            let is_level = colleague.is_level_with(&self.facilitator, self.workspace)?
                && self.facilitator.is_level_with(colleague, self.workspace)?;
            if !is_level {
                return Ok(Some(colleague));
            }
        }
        Ok(None)
    }

    /// Waits for the receipts, from which each device learns that the others have the same result.
    pub(super) async fn exchange_receipts(&self) -> Result<(), DemoError> {
        let syncs =
            self.colleagues.iter().map(|it| it.sync_with(&self.facilitator, self.workspace));
        n0_future::try_join_all(syncs).await.map(drop)
    }

    /// Syncs, and stops all devices.
    pub(super) async fn stop(self) -> Result<(), DemoError> {
        self.sync().await?;
        let devices = self.colleagues.into_iter().chain([self.facilitator]);
        n0_future::join_all(devices.map(DemoDevice::stop)).await;
        Ok(())
    }

    /// Opens the next review, in which each person has their own dimensions.
    pub(super) async fn open_review(&self) -> Result<(), DemoError> {
        let snapshot = self.facilitator.workspace(self.workspace)?;
        let assessment = snapshot.assessments.keys().next().copied();
        let assessment =
            assessment.ok_or_else(|| DemoError::Missing("the assessment".to_owned()))?;
        let mut assignments = BTreeSet::new();
        for person in &PEOPLE {
            for dimension in person.dimensions {
                assignments.insert((find_member(&snapshot, person)?, find_node(dimension)?));
            }
        }
        let assessment = ReviewedAssessment::Existing(assessment);
        let suggested = defaults::review(&snapshot, assessment, clock::now().date());
        self.facilitator.commit(self.workspace, OpenReview { assignments, ..suggested }).await
    }

    /// Makes the colleagues facilitators, so that the user can decide and edit in any window.
    pub(super) async fn promote_colleagues(&self) -> Result<(), DemoError> {
        let snapshot = self.facilitator.workspace(self.workspace)?;
        for device in &self.colleagues {
            let member = find_member(&snapshot, device.person)?;
            let role = Role::Facilitator;
            self.facilitator.commit(self.workspace, SetRole { member, role }).await?;
        }
        Ok(())
    }
}

async fn invite_member(
    facilitator: &DemoDevice,
    workspace: WorkspaceId,
    person: &DemoPerson,
) -> Result<Ticket, DemoError> {
    let snapshot = facilitator.workspace(workspace)?;
    let now = clock::now();
    let name = person.name.to_owned();
    let ticket = CreateTicket { invitee: Invitee::DEFAULT, dimensions: Vec::new(), name };
    let terms = ticket.prepare(&IntentContext { workspace: &snapshot, now, today: now.date() });
    let make = async |node: &NodeHandle| {
        node.make_ticket(workspace, terms.map_err(CommandError::Refused)?).await
    };
    facilitator.run(make).await
}

async fn join_workspace(device: &DemoDevice, ticket: Ticket) -> Result<(), DemoError> {
    let person = device.person;
    let workspace = ticket.workspace;
    let join = async |node: &NodeHandle| {
        node.join(ticket, person.name.to_owned(), person.device.to_owned()).await?;
        node.sync_briefly(workspace, SYNC_LIMIT).await
    };
    device.run(join).await?;
    if device.workspace(workspace)?.is_provisional {
        return Err(DemoError::Missing(format!("the admission of {}", person.name)));
    }
    Ok(())
}
