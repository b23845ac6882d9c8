//! Model of Join: the preview of a ticket, and the state of the join request.
//!
//! The *verification words* are a few words that the joiner and the inviter compare, to check that they mean the same
//! device.

use muster_model::{control::op::Role, ids::WorkspaceId};
use muster_sync::{
    node::{command::InvitePreview, state::NodeState},
    ticket::{Ticket, TicketError},
};
use muster_view::{
    text::{
        advice::Advice,
        i18n::tr,
        invitation::{self, InvitationCard},
        labels,
    },
    use_case::{
        Outcome,
        join::{JoinState, parse_ticket},
    },
};

use super::by_folder::FolderJoinDraft;
use crate::{files, task::Task};

/// Input on Join.
#[derive(Debug, Default)]
pub struct JoinDraft {
    /// Text pasted as the ticket.
    pub text: String,
    /// Name of the user.
    pub me: String,
    /// Whether the user has asked for joining by file.
    pub wants_file: bool,
    /// Whether the name used last was filled in.
    pub has_suggestions: bool,
    /// Whether the greeting of the invitation was searched for the name.
    has_read_greeting: bool,
    /// The ticket for which a preview was requested last.
    pub previewed: Option<Ticket>,
    /// The request for the preview of that ticket.
    pub preview: Task<InvitePreview>,
    /// The latest request to join.
    pub joining: Task<Outcome<JoinState>>,
    /// The file dialog, while it is open.
    pub opening: Task<files::FileContent, String>,
    /// The dialog in which the user chooses a file: a ticket, or the bundle that admits them.
    pub choosing: Task<std::path::PathBuf, String>,
    /// Reason why the file can't be used.
    pub file_problem: Option<String>,
    /// The request that waits for a decision.
    pub waiting: Option<JoinRequest>,
    /// Time at which the request was last sent, in seconds since the window was opened.
    pub requested_at: f64,
    /// The request that opens the questions, whose answers go back by file.
    pub(super) answering: Task<Outcome<JoinState>>,
    /// The provisional workspace to open as soon as the window has it.
    pub(super) to_answer: Option<WorkspaceId>,
    /// The ticket that was described last, with its description.
    described: Option<(Ticket, Option<InvitationCard>)>,
    /// Joining through a shared folder.
    pub(super) by_folder: FolderJoinDraft,
}

/// A join request that waits for a decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JoinRequest {
    /// Ticket for repeating the request.
    pub ticket: Ticket,
    /// Name of the workspace; empty if unknown.
    pub workspace: String,
    /// Name of the inviter; empty if unknown.
    pub inviter: String,
    /// Verification words to compare with the inviter.
    pub words: String,
}

/// Step of joining.
#[derive(Debug, Clone, PartialEq)]
pub enum JoinStage {
    /// Nothing was pasted yet.
    Empty,
    /// The text isn't a ticket.
    NotATicket(Advice),
    /// The user is already a member on this device.
    Member(WorkspaceId, String),
    /// The ticket names the shared folder with this name.
    ByFolder(Ticket, String),
    /// The ticket contains no device to connect to. The user can only join with a request file.
    Unreachable(Ticket),
    /// The ticket can be previewed.
    Ready(Ticket),
    /// The preview is being requested from another device.
    Previewing,
    /// The preview failed.
    Failed(Ticket, Advice),
    /// The preview is shown.
    Previewed(Ticket, Box<TicketPreview>),
    /// A member has to decide. The advice is there if the last request failed.
    Waiting(JoinRequest, Option<Advice>),
}

/// Preview of a ticket, as the page shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketPreview {
    /// Name of the workspace.
    pub workspace: String,
    /// Name of the inviter.
    pub inviter: String,
    /// The role with an explanation.
    pub role: String,
    /// Assigned dimensions; empty if there are none.
    pub dimensions: String,
    /// Sentence that says whether an owner has to accept the request.
    pub admission_note: &'static str,
    /// Whether a join request is being sent.
    pub is_joining: bool,
    /// Reason why joining failed, if it did.
    pub problem: Option<Advice>,
}

impl JoinStage {
    /// Determines the step from the input and the requests.
    pub fn new(draft: &JoinDraft, node_state: &NodeState) -> Self {
        if let Some(waiting) = &draft.waiting {
            return Self::Waiting(waiting.clone(), draft.joining.error().cloned());
        }
        if draft.text.trim().is_empty() {
            return Self::Empty;
        }
        let ticket = match parse_ticket(&draft.text) {
            Ok(it) => it,
            Err(advice) => return Self::NotATicket(advice),
        };
        let workspace = node_state.workspaces.get(&ticket.workspace).map(|it| &it.workspace);
        if let Some(workspace) = workspace.filter(|it| it.me.is_some() && !it.is_provisional) {
            return Self::Member(workspace.id, workspace.name.clone());
        }
        if let Some(name) = ticket.folder.clone()
            && !draft.by_folder.is_declined(&ticket)
        {
            return Self::ByFolder(ticket, name);
        }
        if ticket.hosts.is_empty() {
            return Self::Unreachable(ticket);
        }
        if draft.previewed.as_ref() != Some(&ticket) {
            return Self::Ready(ticket);
        }
        match &draft.preview {
            Task::Idle => Self::Ready(ticket),
            Task::Running(_) => Self::Previewing,
            Task::Done(Err(advice)) => Self::Failed(ticket, advice.clone()),
            Task::Done(Ok(preview)) => {
                Self::Previewed(ticket, Box::new(TicketPreview::new(preview, draft)))
            }
        }
    }

    /// Returns the ticket, if it can be used for joining by file.
    pub fn ticket(&self) -> Option<&Ticket> {
        match self {
            Self::Unreachable(it)
            | Self::Ready(it)
            | Self::Failed(it, _)
            | Self::Previewed(it, _) => Some(it),
            Self::Empty
            | Self::NotATicket(_)
            | Self::Member(..)
            | Self::ByFolder(..)
            | Self::Previewing
            | Self::Waiting(..) => None,
        }
    }
}

impl TicketPreview {
    fn new(preview: &InvitePreview, draft: &JoinDraft) -> Self {
        let dimensions: Vec<&str> = preview.dimensions.iter().map(String::as_str).collect();
        Self {
            workspace: preview.workspace.clone(),
            inviter: preview.inviter.clone(),
            role: describe_role(preview.role).to_owned(),
            dimensions: if dimensions.is_empty() {
                String::new()
            } else if dimensions.len() > 3 {
                tr!("new-review-n-dimensions", n = dimensions.len())
            } else {
                labels::join_names(&dimensions)
            },
            admission_note: if preview.auto_admit {
                tr!("join-at-once")
            } else {
                tr!("join-owner-first")
            },
            is_joining: draft.joining.is_running(),
            problem: draft.joining.error().cloned(),
        }
    }
}

fn describe_role(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("join-as-observer"),
        Role::Respondent => tr!("join-as-respondent"),
        Role::Facilitator => tr!("join-as-facilitator"),
        Role::Owner => tr!("join-as-owner"),
    }
}

impl JoinDraft {
    /// Describes `ticket`, if its questions can be answered at once.
    pub(super) fn invitation_card(&mut self, ticket: &Ticket) -> Option<InvitationCard> {
        self.described.take_if(|(known, _)| known != ticket);
        self.described
            .get_or_insert_with(|| (ticket.clone(), InvitationCard::new(ticket)))
            .1
            .clone()
    }

    /// Fills in the name that was used last, the first time it is called.
    pub fn suggest(&mut self, me: &str) {
        if !self.has_suggestions {
            self.has_suggestions = true;
            me.clone_into(&mut self.me);
        }
    }

    /// Fills in the name that the invitation greets, once, unless there is a name already.
    pub fn take_greeted_name(&mut self) {
        if !std::mem::replace(&mut self.has_read_greeting, true) && self.me.trim().is_empty() {
            invitation::greeted_name(&self.text).unwrap_or_default().clone_into(&mut self.me);
        }
    }

    /// Empties the field for another invitation. A name that came from this one goes with it.
    pub fn discard_invitation(&mut self) {
        if invitation::greeted_name(&self.text) == Some(self.me.as_str()) {
            self.me.clear();
        }
        self.text.clear();
        (self.wants_file, self.has_read_greeting, self.file_problem) = (false, false, None);
    }

    /// Reads the ticket from a file. `file` is `None` if the user chose none.
    pub fn read_file(&mut self, file: Option<Result<files::FileContent, String>>) {
        self.file_problem = None;
        match file {
            None => {}
            Some(Ok(file)) => self.text = ticket_text(&file.bytes),
            Some(Err(sentence)) => self.file_problem = Some(sentence),
        }
    }

    /// Updates the input after replies of the node. Returns the outcome if the user has just joined.
    pub fn update_request(&mut self) -> Option<Outcome<JoinState>> {
        self.preview.poll();
        let outcome = self.joining.take_value()?;
        if outcome.facts.joined {
            *self = Self { me: self.me.clone(), has_suggestions: true, ..Self::default() };
            return Some(outcome);
        }
        if let (None, Some(ticket)) = (&self.waiting, &self.previewed) {
            let preview = self.preview.value();
            self.waiting = Some(JoinRequest {
                ticket: ticket.clone(),
                workspace: preview.map(|it| it.workspace.clone()).unwrap_or_default(),
                inviter: preview.map(|it| it.inviter.clone()).unwrap_or_default(),
                words: outcome.facts.verification_words?,
            });
        }
        None
    }
}

impl JoinRequest {
    /// Returns the headline that names the inviter and the workspace, as far as known.
    pub fn headline(&self) -> String {
        let (workspace, inviter) = (self.workspace.as_str(), self.inviter.as_str());
        match (workspace, inviter) {
            ("", "") => tr!("join-waits").to_owned(),
            (_, "") => tr!("join-waits-in", workspace = workspace),
            ("", _) => tr!("join-waits-for", inviter = inviter),
            (_, _) => tr!("join-waits-for-in", inviter = inviter, workspace = workspace),
        }
    }
}

/// Returns whether `text` contains a ticket, or is a damaged one. Welcome uses it to recognise a ticket that was pasted
/// into a field for a name.
pub fn is_ticket(text: &str) -> bool {
    if text.len() < MIN_TICKET {
        return false;
    }
    let is_one_word = text.split_whitespace().count() == 1;
    match text.parse::<Ticket>() {
        Err(TicketError::Damaged | TicketError::OtherFormat(_)) if is_one_word => true,
        Ok(_) | Err(_) => parse_ticket(text).is_ok(),
    }
}

/// Shortest text, in bytes, that is taken for a ticket rather than a name.
const MIN_TICKET: usize = 61;

fn ticket_text(bytes: &[u8]) -> String {
    let (text, _) = muster_system::input_files::decode_text(bytes);
    let start: String = text.chars().take(Ticket::MAX_TEXT).collect();
    start.replace('\r', "").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use muster_sync::node::command::{DeviceAddress, NetworkMode};

    use super::*;

    fn ticket(socket: &str) -> Ticket {
        let host = DeviceAddress {
            endpoint: [4; 32],
            sockets: vec![socket.parse().unwrap()],
            relay: None,
        };
        let workspace = WorkspaceId::from_bytes([1; 32]);
        Ticket {
            workspace,
            secret: [2; 16],
            hosts: vec![host],
            relay: None,
            folder: None,
            expires: None,
            questionnaire: None,
        }
    }

    /// Returns the stage after `text` was pasted.
    fn stage(text: &str) -> JoinStage {
        let draft = JoinDraft { text: text.to_owned(), ..JoinDraft::default() };
        JoinStage::new(&draft, &NodeState::default())
    }

    #[test]
    fn every_wrong_ticket_has_its_own_sentence() {
        let good = ticket("192.168.1.20:7300").to_string();
        let cut: String = good.chars().take(60).collect();
        let newer = good.replacen("muster3", "muster4", 1);
        let wrong = ["hello", "https://example.org/join", &cut, &newer];
        let headlines: std::collections::BTreeSet<String> = wrong
            .iter()
            .map(|text| {
                let JoinStage::NotATicket(advice) = stage(text) else { panic!("{text}") };
                assert_eq!(advice.remedy.is_empty(), *text == newer, "{text}");
                advice.headline
            })
            .collect();
        assert_eq!(headlines.len(), wrong.len(), "{headlines:?}");
        assert_eq!(stage(" \n "), JoinStage::Empty);
    }

    #[test]
    fn a_ticket_is_found_in_the_middle_of_a_mail() {
        let ticket = ticket("192.168.1.20:7300");
        let mail = format!("Hello Tom,\nplease join with “{ticket}”.\nMara");
        assert_eq!(stage(&mail), JoinStage::Ready(ticket.clone()));
        let text = ticket.to_string();
        let (start, end) = text.split_at(70);
        let wrapped = format!("Hello Tom,\n\n{start}\n{end}\n\nMara");
        assert_eq!(stage(&wrapped), JoinStage::Ready(ticket.clone()));
        assert_eq!(stage(&ticket.file_text()), JoinStage::Ready(ticket));
    }

    #[test]
    fn a_ticket_without_a_device_can_be_used_by_file() {
        let ticket = Ticket { hosts: Vec::new(), ..ticket("127.0.0.1:1") };
        let stage = stage(&ticket.to_string());
        assert_eq!(stage, JoinStage::Unreachable(ticket.clone()));
        assert_eq!(stage.ticket(), Some(&ticket));
    }

    #[test]
    fn a_file_that_can_not_be_read_keeps_the_pasted_text() {
        let mut draft = JoinDraft { text: "pasted".to_owned(), ..JoinDraft::default() };
        draft.read_file(Some(Err("ticket.txt can't be read".to_owned())));
        assert_eq!(draft.file_problem.as_deref(), Some("ticket.txt can't be read"));
        assert_eq!(draft.text, "pasted");
        draft.read_file(None);
        assert_eq!((draft.file_problem.as_deref(), draft.text.as_str()), (None, "pasted"));
        let ticket = ticket("192.168.1.20:7300");
        let bytes = ticket.file_text().replace('\n', "\r\n").into_bytes();
        draft.read_file(Some(Ok(files::FileContent { name: "ticket.txt".to_owned(), bytes })));
        assert_eq!(stage(&draft.text), JoinStage::Ready(ticket));
        draft.read_file(Some(Ok(files::FileContent {
            name: "photo".to_owned(),
            bytes: vec![255; 300_000],
        })));
        assert!(matches!(stage(&draft.text), JoinStage::NotATicket(_)));
    }

    #[test]
    fn a_ticket_that_names_only_this_machine_keeps_packets_on_it() {
        assert_eq!(ticket("127.0.0.1:7300").required_mode(), NetworkMode::Loopback);
        assert_eq!(ticket("192.168.1.20:7300").required_mode(), NetworkMode::Lan);
        assert_eq!(
            Ticket { hosts: Vec::new(), ..ticket("127.0.0.1:1") }.required_mode(),
            NetworkMode::Lan
        );
    }
}
