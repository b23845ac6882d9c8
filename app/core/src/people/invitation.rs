//! An invitation in words: the letter that carries it, and the card that its holder sees.

use muster_base::{names::titles_look_alike, time::Date};
use muster_model::control::{Invite, op::Secrecy};
use muster_sync::{
    format::{
        address::NetworkMode,
        ticket::{PackSource, Questionnaire, Ticket},
    },
    node::state::NodeState,
};
use muster_system::machine_settings::download_address;

use crate::text::{advice::Advice, duration::Workload, i18n::tr, labels, promise};

/// An invitation as its holder sees it before they join.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvitationCard {
    pub headline: String,
    /// The organisation.
    pub origin: String,
    /// The number of questions, their time and the due date; `None` if there are no questions
    /// before the admission.
    pub workload: Option<String>,
    /// Two sentences about the readers of the answers; may be empty.
    pub promise: String,
    /// The same in full.
    pub full_promise: String,
    /// Sentences about questions that open later, and about the relay and the folder that joining
    /// uses; may be empty.
    pub ways: String,
}

impl InvitationCard {
    /// Describes `ticket`, whose pack may have to be parsed for that.
    pub fn new(ticket: &Ticket) -> Self {
        let name = &ticket.heading.inviter;
        let secrecy = ticket.questionnaire.as_ref().map(|it| it.secrecy);
        let folder = ticket.folder.as_ref().map(|it| tr!("join-through-folder", name = it));
        Self {
            headline: if secrecy.is_some() {
                tr!("join-asks-you", name = name)
            } else {
                tr!("join-invites-you", name = name)
            },
            origin: tr!("join-origin", name = &ticket.heading.workspace),
            workload: ticket.answerable_questionnaire().and_then(describe_workload),
            promise: match secrecy {
                Some(Secrecy::Blind) => tr!("join-promise-blind", name = &ticket.heading.inviter),
                Some(Secrecy::Open) => tr!("join-promise-open", name = &ticket.heading.inviter),
                None => String::new(),
            },
            full_promise: match secrecy {
                Some(Secrecy::Blind) => promise::describe_with_drafts(Secrecy::Blind),
                Some(Secrecy::Open) => promise::describe(Secrecy::Open),
                None => String::new(),
            },
            ways: describe_other_edition(ticket)
                .into_iter()
                .chain(describe_relay(ticket))
                .chain(folder)
                .collect::<Vec<_>>()
                .join(" "),
        }
    }

    /// Returns headline, origin and workload as a sentence.
    pub fn to_line(&self) -> String {
        let workload = self.workload.as_ref().map_or_default(|it| format!(" ({it})"));
        format!("{}: {}{workload}.", self.headline, self.origin)
    }
}

fn describe_workload(asked: &Questionnaire) -> Option<String> {
    let framework = asked.read_framework()?;
    let questions =
        framework.assigned_questions(&asked.asked_questions(&framework).into_iter().collect());
    let due = asked.due.map(|it| format!(" · {}", tr!("join-due", day = labels::format_day(it))));
    Some(format!("{}{}", Workload::new(&framework, &questions), due.unwrap_or_default()))
}

/// Says when the questions open, if `ticket` names an edition of a framework that this version
/// doesn't ship.
pub fn describe_other_edition(ticket: &Ticket) -> Option<String> {
    let is_shipped = matches!(ticket.questionnaire.as_ref()?.pack, PackSource::Shipped(_));
    (is_shipped && ticket.answerable_questionnaire().is_none())
        .then(|| tr!("versions-other-edition", name = &ticket.heading.inviter))
}

/// Names the relay of `ticket`, if it has one.
pub fn describe_relay(ticket: &Ticket) -> Option<String> {
    match ticket.required_mode() {
        NetworkMode::Relay => {
            Some(tr!("join-through-relay", url = ticket.relay.as_ref()?.url.to_string()))
        }
        NetworkMode::Public => Some(tr!("join-through-public").to_owned()),
        NetworkMode::Off | NetworkMode::Lan | NetworkMode::Loopback => None,
    }
}

/// Warns the holder of `ticket` if its due date has passed. Their device can't know whether
/// collecting has ended.
pub fn describe_past_due(ticket: &Ticket, today: Date) -> Option<String> {
    let due = ticket.questionnaire.as_ref()?.due.filter(|it| *it < today)?;
    Some(tr!("join-past-due", day = labels::format_day(due), name = &ticket.heading.inviter))
}

/// Warns the holder of `ticket` if this device has another organisation of that name. Anyone can
/// found one under any name, and would then read the answers.
pub fn warn_of_namesake(ticket: &Ticket, node_state: &NodeState) -> Option<Advice> {
    let known = node_state.workspaces.values().map(|it| &it.workspace);
    let mut others = known.filter(|it| it.id != ticket.workspace);
    let namesake = others.find(|it| titles_look_alike(&it.name, &ticket.heading.workspace))?;
    Some(Advice::new(
        tr!("join-namesake", name = &namesake.name),
        tr!("join-namesake-remedy", name = &ticket.heading.inviter),
    ))
}

/// Tells the inviter what `ticket` needs besides being sent, if anything.
pub fn describe_inviters_part(ticket: &Ticket) -> Option<String> {
    match &ticket.folder {
        Some(name) => Some(tr!("invite-share-folder", name = name)),
        None if ticket.hosts.is_empty() => Some(tr!("invite-reply-by-file").to_owned()),
        None => None,
    }
}

/// Tells the inviter how the holder of `ticket` gets in, unless it is the usual way.
pub fn describe_approval(ticket: &Ticket) -> Option<&'static str> {
    if ticket.heading.needs_words {
        return Some(tr!("invite-compare"));
    }
    ticket.heading.is_known.then_some(tr!("invite-own-device"))
}

/// Returns the subject of the email with `ticket`.
pub fn subject(ticket: &Ticket) -> String {
    tr!("invite-letter-subject", workspace = &ticket.heading.workspace)
}

/// Returns the text of that email. It contains the ticket's secret.
pub fn letter(ticket: &Ticket) -> String {
    format!("{}\n\n{ticket}\n", paragraphs(ticket, tr!("invite-letter-open")).join("\n\n"))
}

/// Returns the same for an email to which [`file_text`] is attached.
/// After an unused one among `invites`, it also serves as a reminder.
pub fn covering_letter(ticket: &Ticket, invites: &[Invite]) -> String {
    let mut paragraphs = paragraphs(ticket, tr!("invite-letter-attached"));
    let mut others = invites.iter().filter(|it| it.id != ticket.invite_id());
    if ticket.questionnaire.is_some()
        && others.any(|it| it.name == ticket.heading.invitee && it.joined.is_empty())
    {
        paragraphs.insert(1, tr!("ask-remind-member").to_owned());
    }
    format!("{}\n\n{ticket}\n", paragraphs.join("\n\n"))
}

/// Returns the same as the content of a file, in which the sentences are comments. It has room for
/// the framework.
pub fn file_text(ticket: &Ticket) -> String {
    let text = format!(
        "{}\n{}",
        paragraphs(ticket, tr!("invite-letter-open")).join("\n"),
        tr!("invite-letter-command")
    );
    format!("# {}\n{}\n", text.replace('\n', "\n# "), ticket.with_framework())
}

fn paragraphs(ticket: &Ticket, how_to_open: &str) -> Vec<String> {
    let card = InvitationCard::new(ticket);
    let how_to_begin = match download_address() {
        // The address ends its line, so that no email program takes a full stop for a part of it.
        Some(url) => format!("{}\n{how_to_open}", tr!("invite-letter-get-at", url = url)),
        None => format!("{} {how_to_open}", tr!("invite-letter-get")),
    };
    let mut paragraphs =
        vec![tr!("ask-hello", name = &ticket.heading.invitee), card.to_line(), how_to_begin];
    paragraphs.extend(ticket.folder.as_ref().map(|it| tr!("invite-letter-folder", name = it)));
    paragraphs.push(tr!("invite-letter-secret").to_owned());
    paragraphs
}
