//! The text that goes with a ticket, and tells the invited person what to do.

use muster_model::{
    intent::Invitee,
    progress::required_questions,
    time::Date,
    workspace::{Invite, ReviewState, Workspace},
};
use muster_sync::ticket::Ticket;

use super::{
    duration,
    i18n::{Locale, tr, with_locale},
    labels, promise,
};

/// A ticket with the steps of joining by it. It contains the ticket's secret.
pub struct InvitationText {
    /// Sentences above the ticket, one for each line.
    lines: Vec<String>,
    subject: String,
    /// Paragraphs of a mail, between the greeting and the ticket.
    paragraphs: Vec<String>,
    ticket: String,
}

impl std::fmt::Debug for InvitationText {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("InvitationText").field("lines", &self.lines).finish_non_exhaustive()
    }
}

impl InvitationText {
    /// Describes how to join `workspace` with `ticket`.
    pub fn new(workspace: &Workspace, ticket: &Ticket) -> Self {
        let invite = workspace.invites.get(&ticket.invite_id());
        let member = invite.and_then(|it| it.member);
        let is_for_guest = member.is_some_and(|it| workspace.is_guest(it));
        let request = invite.and_then(|it| describe_request(workspace, it));
        let opening = if is_for_guest && let Some(text) = &request {
            // Their ticket has no questionnaire that would say this.
            format!("{text} {}", tr!("invite-second-sitting"))
        } else if member.is_some() && !is_for_guest {
            tr!("invite-letter-device", workspace = &workspace.name)
        } else {
            tr!("invite-letter-member", workspace = &workspace.name)
        };
        let answers_at_once = ticket.answerable_questionnaire().is_some();
        let (mut way, command) = match &ticket.folder {
            Some(name) if answers_at_once => (
                tr!("invite-letter-answer-folder", name = name),
                tr!("invite-letter-command-folder"),
            ),
            None if answers_at_once && ticket.hosts.is_empty() => {
                (tr!("invite-letter-answer-file").to_owned(), tr!("invite-letter-command-answer"))
            }
            Some(name) => {
                (tr!("invite-letter-folder", name = name), tr!("invite-letter-command-folder"))
            }
            None if ticket.hosts.is_empty() => {
                (tr!("invite-letter-file").to_owned(), tr!("invite-letter-command-file"))
            }
            None => (tr!("invite-letter-network").to_owned(), tr!("invite-letter-command")),
        };
        if let Some(sentence) = describe_second_sitting(ticket) {
            way = format!("{way} {sentence}");
        }
        let open = tr!("invite-letter-open").to_owned();
        let secret = tr!("invite-letter-secret").to_owned();
        let travel = match &ticket.folder {
            Some(name) => tr!("invite-letter-by-folder", name = name),
            None if ticket.hosts.is_empty() => tr!("invite-letter-by-file").to_owned(),
            None => tr!("invite-letter-by-network").to_owned(),
        };
        let paragraphs = vec![
            request.filter(|_| !is_for_guest).unwrap_or_else(|| opening.clone()),
            format!("{} {travel}", tr!("invite-letter-get")),
            format!("{open}\n{way}"),
            secret.clone(),
        ];
        let subject = tr!("invite-letter-subject", workspace = &workspace.name);
        let lines = vec![opening, open, way, command.to_owned(), secret];
        Self { lines, subject, paragraphs, ticket: ticket.to_string() }
    }

    /// Returns the subject of a mail.
    pub fn subject(&self) -> &str {
        &self.subject
    }

    /// Returns the text of a mail to `name`, which may be empty. The window finds the ticket in it.
    pub fn letter(&self, name: &str) -> String {
        let greeting =
            if name.is_empty() { String::new() } else { tr!("ask-hello", name = name) + "\n\n" };
        format!("{greeting}{}\n\n{}\n", self.paragraphs.join("\n\n"), self.ticket)
    }

    /// Returns the content of a ticket file, in which the sentences are comments.
    pub fn file_text(&self) -> String {
        // A name may contain a line break.
        let lines: Vec<&str> = self.lines.iter().flat_map(|it| it.lines()).collect();
        format!("# {}\n{}\n", lines.join("\n# "), self.ticket)
    }
}

/// An invitation that can be answered at once, as its holder sees it before they begin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvitationCard {
    pub inviter: String,
    /// The organisation, and the due date if there is one.
    pub origin: String,
    /// The number of questions and the time that they take.
    pub workload: String,
    /// Sentences about the readers of the answers.
    pub promise: String,
}

impl InvitationCard {
    /// Describes `ticket`, whose pack may have to be parsed for that.
    pub fn new(ticket: &Ticket) -> Option<Self> {
        let asked = ticket.answerable_questionnaire()?;
        let framework = asked.read_framework()?;
        let questions =
            framework.assigned_questions(&asked.asked_questions(&framework).into_iter().collect());
        let origin = match asked.due {
            Some(day) => tr!(
                "join-origin-due",
                name = &asked.workspace,
                day = labels::format_day_in_words(day)
            ),
            None => asked.workspace.clone(),
        };
        Some(Self {
            inviter: asked.inviter.clone(),
            origin,
            workload: duration::Workload::new(&framework, &questions).to_string(),
            promise: promise::describe(asked.secrecy),
        })
    }
}

/// Warns the holder of `ticket` if its due date has passed. Their device can't know whether collecting has ended.
pub fn describe_past_due(ticket: &Ticket, today: Date) -> Option<String> {
    let asked = ticket.questionnaire.as_ref()?;
    let due = asked.due.filter(|it| *it < today)?;
    Some(tr!("join-past-due", day = labels::format_day_in_words(due), name = &asked.inviter))
}

/// Says that the holder of `ticket` has to come back for the questions, if so. Over the network they arrive at once.
pub fn describe_second_sitting(ticket: &Ticket) -> Option<&'static str> {
    ticket.questionnaire.as_ref()?;
    let is_by_network = ticket.folder.is_none() && !ticket.hosts.is_empty();
    if is_by_network || ticket.answerable_questionnaire().is_some() {
        return None;
    }
    Some(tr!("invite-second-sitting"))
}

/// Returns the name in the greeting of an [`InvitationText::letter`], in whichever language it was written.
pub fn greeted_name(letter: &str) -> Option<&str> {
    [Locale::English, Locale::German].into_iter().find_map(|locale| {
        let greeting = with_locale(locale, || tr!("ask-hello", name = "*"));
        let (before, after) = greeting.split_once('*')?;
        letter.lines().find_map(|it| it.trim().strip_prefix(before)?.strip_suffix(after))
    })
}

/// Says what a new respondent or a guest is asked in the open review, by when, and who reads the answers.
fn describe_request(workspace: &Workspace, invite: &Invite) -> Option<String> {
    let review = workspace.current_review()?;
    if review.state != ReviewState::Open
        || invite.member.is_some_and(|it| !workspace.is_guest(it))
        || !Invitee::NewMember(invite.role).takes_dimensions()
    {
        return None;
    }
    let framework = workspace.framework_of(review)?;
    let questions = match invite.member {
        Some(guest) if !review.assignments.is_empty() => review.questions_of(framework, guest),
        Some(_) | None => review.questions_for_invited(framework, invite),
    };
    let n = required_questions(framework, &questions).len();
    if n == 0 {
        return None;
    }
    let name = labels::member_label(workspace, invite.by).name;
    let mut sentences = vec![
        tr!("invite-letter-asks", name = name, workspace = &workspace.name, n = n),
        tr!("invite-letter-review", title = &review.title),
    ];
    sentences.extend(review.due.map(|it| tr!("ask-due", day = labels::format_day_in_words(it))));
    sentences.push(promise::describe(review.secrecy));
    Some(sentences.join(" "))
}
