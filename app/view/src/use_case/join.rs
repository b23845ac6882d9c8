//! Joining a workspace with a ticket, over the network, through a shared folder or by file.

use std::path::PathBuf;

use muster_model::{
    control::op::Role,
    ids::{EnvelopeId, WorkspaceId},
    workspace::Workspace,
};
use muster_sync::{
    node::{
        NodeHandle,
        command::{JoinProgress, NetworkMode},
    },
    ticket::{Ticket, TicketError},
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{CaseContext, CaseError, Doubt, Outcome, Preview, UseCase};
use crate::text::{
    advice::{self, Advice},
    i18n::tr,
    labels, news,
};

/// Number of words of a text among which a ticket is looked for.
const MAX_WORDS: usize = 20_000;

/// Characters that can surround a ticket in a text.
const QUOTES: &[char] = &['<', '>', '(', ')', '"', '\'', '“', '”', '.', ',', ';', ':', '`'];

/// Asks to join.
#[derive(Debug)]
pub struct Join {
    pub ticket: Ticket,
    /// Name of the user. A further device of a member needs none.
    pub name: String,
    /// Name of this device.
    pub device: String,
    pub way: JoinWay,
}

/// The way that a request to join takes.
#[derive(Debug)]
pub enum JoinWay {
    Network(NetworkMode),
    Folder(PathBuf),
    /// The user answers first, and then sends one file with the request and the answers.
    File,
}

/// The state of a request to join.
#[derive(Debug, Serialize, JsonSchema)]
pub struct JoinState {
    pub workspace: WorkspaceId,
    /// Whether this device is admitted.
    pub joined: bool,
    /// Whether the questions can be answered before the admission.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub provisional: bool,
    /// Name of the organisation, once this device is admitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// Words to compare with the member who admits this device, while it waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verification_words: Option<String>,
}

impl JoinState {
    /// Returns the state of a request that waits for a member.
    pub fn waiting(workspace: WorkspaceId, words: String) -> Self {
        Self {
            workspace,
            joined: false,
            provisional: false,
            name: None,
            role: None,
            verification_words: Some(words),
        }
    }
}

impl UseCase for Join {
    type Done = JoinProgress;
    type Facts = JoinState;
    const NEEDS_WORKSPACE: bool = false;

    fn preview(&self, _context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let JoinWay::Network(mode) = self.way else { return Ok(Preview::default()) };
        let relay = describe_relay(&self.ticket, mode).map(|it| Doubt::note(it, ""));
        Ok(Preview { doubts: Vec::from_iter(relay), ..Preview::default() })
    }

    async fn run(&self, node: &NodeHandle) -> Result<JoinProgress, CaseError> {
        let (ticket, name, device) = (self.ticket.clone(), self.name.clone(), self.device.clone());
        Ok(match &self.way {
            JoinWay::Network(mode) => node.join(ticket, name, device, *mode).await?,
            JoinWay::File => node.begin_sitting(ticket, name, device).await?,
            JoinWay::Folder(path) => {
                node.join_by_folder(ticket, name, device, path.clone()).await?
            }
        })
    }

    fn outcome(
        &self,
        context: CaseContext<'_>,
        done: JoinProgress,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<JoinState>, CaseError> {
        let synced = match done {
            JoinProgress::Joined(workspace) => context.within(workspace).synced()?,
            JoinProgress::AwaitingApproval { workspace, words } => {
                if let Some(asked) = self.ticket.answerable_questionnaire()
                    && !matches!(self.way, JoinWay::Network(_))
                    && let Ok(synced) = context.within(workspace).synced()
                    && synced.workspace.is_provisional
                    && synced.workspace.reviews.contains_key(&asked.review)
                {
                    let facts =
                        JoinState { provisional: true, ..JoinState::waiting(workspace, words) };
                    return Ok(Outcome::new(
                        facts,
                        tr!("join-done-answer", name = &synced.workspace.name),
                    ));
                }
                let headline = tr!("join-done-waiting", words = &words);
                return Ok(Outcome::new(JoinState::waiting(workspace, words), headline));
            }
        };
        let mut outcome = joined(&synced.workspace, &self.name);
        if let (JoinWay::Network(_), Some(name)) = (&self.way, &self.ticket.folder) {
            outcome.details.push(tr!("join-done-folder", name = name));
        }
        Ok(outcome)
    }
}

/// Describes the admission to `workspace`, which may arrive long after the request. `typed_name` is empty if unknown.
pub fn joined(workspace: &Workspace, typed_name: &str) -> Outcome<JoinState> {
    let (me, name, typed) = (workspace.own_member(), &workspace.name, typed_name.trim());
    let role = me.map(|it| it.role);
    let headline = match role {
        Some(role) => tr!("join-done-as", name = name, role = labels::role_within(role)),
        None => tr!("join-done", name = name),
    };
    let facts = JoinState {
        workspace: workspace.id,
        joined: true,
        provisional: false,
        name: Some(name.clone()),
        role,
        verification_words: None,
    };
    let mut outcome = Outcome::new(facts, headline);
    outcome.details.extend(news::describe_missed_assignment(workspace, workspace.device));
    if let Some(me) = me
        && !typed.is_empty()
        && me.name != typed
    {
        outcome.warnings.push(tr!("join-done-other-name", me = &me.name, typed = typed));
    }
    outcome
}

/// Names the relay or relays that packets go through, if they may leave this network.
pub fn describe_relay(ticket: &Ticket, mode: NetworkMode) -> Option<String> {
    match mode {
        NetworkMode::Relay => {
            Some(tr!("join-through-relay", url = ticket.relay.as_ref()?.url.to_string()))
        }
        NetworkMode::Public => Some(tr!("join-through-public").to_owned()),
        NetworkMode::Off | NetworkMode::Lan | NetworkMode::Loopback => None,
    }
}

/// Parses `text` as a ticket, or finds one among its words, as in a mail.
pub fn parse_ticket(text: &str) -> Result<Ticket, Advice> {
    let whole_text: Result<Ticket, TicketError> = text.parse();
    let ticket = whole_text.or_else(|err| {
        let words = text.split_whitespace().take(MAX_WORDS).map(|it| it.trim_matches(QUOTES));
        // Mail programs may break the ticket into several lines.
        let paragraphs = text.split("\n\n").take(MAX_WORDS);
        let mut reason = err;
        for part in words.chain(paragraphs) {
            match part.parse() {
                Ok(ticket) => return Ok(ticket),
                Err(other @ TicketError::OtherFormat(_)) => reason = other,
                Err(_) => {}
            }
        }
        Err(reason)
    });
    ticket.map_err(advice::on_ticket)
}
