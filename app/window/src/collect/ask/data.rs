//! Model of the dialog for asking: the people, and the mails that they get.

use muster_base::{
    ids::MemberId,
    time::{Date, Timestamp},
};
use muster_core::{
    collect::{
        contact::{ContactState, ContactStatus},
        participation,
    },
    plan::telling,
    text::{duration::Workload, i18n::tr, labels},
};
use muster_intake::{
    ask::answers::EmailedWork, ask::describe_wrong_address, form::uses_form, status,
};
use muster_model::snapshot::{Review, Workspace};
use muster_sync::{
    format::request_book::{AskedOwner, Letter, RequestBook},
    node::state::SyncedWorkspace,
};

/// A person who gets a mail.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AskRow {
    /// The respondent, unless the mail is about actions or the user's answers.
    pub member: Option<MemberId>,
    /// The owner with their actions, if it is.
    pub owner: Option<AskedOwner>,
    pub name: String,
    /// The number of their open questions or actions.
    pub workload: String,
    pub address: String,
    /// Whether the address is shown in a field, because it was missing or the user wants to change
    /// it.
    pub has_field: bool,
    /// Whether their mail is a first request, which begins with the user's opening.
    pub is_request: bool,
    /// Whether they get the same text as others: the link to the form, the thanks, or the new
    /// relay.
    pub shares_mail: bool,
    /// Whether they use Muster, so that their mail carries a sync file.
    pub has_muster: bool,
    /// Whether the user has got their mail or sheet.
    pub is_opened: bool,
}

impl AskRow {
    fn of_member(
        workspace: &Workspace,
        review: &Review,
        book: &RequestBook,
        member: MemberId,
        letter: Letter,
    ) -> Self {
        let status = ContactStatus::new(&book.contacts, review.id, member);
        Self {
            member: Some(member),
            name: labels::member_name(workspace, member),
            address: book.address(review.id, member).to_owned(),
            is_request: letter == Letter::Request,
            shares_mail: letter == Letter::Thanks,
            has_muster: !workspace.is_guest(member),
            is_opened: status.is_opened && status.unsent_letter == Some(letter),
            ..Self::default()
        }
    }
}

/// The kind of files that people get.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestMedium {
    /// Requests and reminders, in each person's way.
    Mails,
    Sheets,
    /// A mail with the result and the plan.
    Thanks,
    /// Requests for the status of actions.
    Status,
    /// The user's own answers, to a facilitator.
    Work(EmailedWork),
    /// A mail with the team's new relay.
    NewRelay,
    /// A mail that asks for an update of Muster.
    Update,
}

/// The part of a mail that the user asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MailPart {
    Whole,
    Address,
    Subject,
}

/// Returns those of `members` who have unanswered questions.
pub fn rows_to_ask(
    workspace: &Workspace,
    review: &Review,
    book: &RequestBook,
    members: &[MemberId],
) -> Vec<AskRow> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let missing = participation::missing(workspace, review, framework).into_iter();
    missing
        .filter(|it| members.contains(&it.member.id))
        .map(|it| AskRow {
            shares_mail: uses_form(book, it.member),
            workload: Workload::new(framework, &it.questions).to_string(),
            ..AskRow::of_member(workspace, review, book, it.member.id, it.letter(book, review.id))
        })
        .collect()
}

/// Returns the people who are still to be told the result and the plan, or all of them if the user
/// wants to write again.
pub fn rows_to_tell(
    workspace: &Workspace,
    review: &Review,
    book: &RequestBook,
    now: Timestamp,
) -> Vec<AskRow> {
    let mut members = telling::people_to_tell(workspace, review, &book.contacts, now);
    if members.is_empty() {
        members = telling::people_concerned(workspace, review, now);
    }
    let to_row = |member| {
        let mut row = AskRow::of_member(workspace, review, book, member, Letter::Thanks);
        // An earlier mail may lack their latest actions.
        row.is_opened = false;
        let state = ContactStatus::new(&book.contacts, review.id, member).state;
        if state == ContactState::Bounced {
            row.has_field = true;
            state.label().clone_into(&mut row.workload);
        }
        row
    };
    members.into_iter().map(to_row).collect()
}

/// Returns the rows of `members`, who have Muster and get the same mail.
pub(super) fn rows_for_news(
    synced: &SyncedWorkspace,
    review: &Review,
    book: &RequestBook,
    members: Vec<MemberId>,
) -> Vec<AskRow> {
    let to_row = |member| AskRow {
        member: Some(member),
        name: labels::member_name(&synced.workspace, member),
        address: book.address(review.id, member).to_owned(),
        shares_mail: true,
        has_muster: true,
        ..AskRow::default()
    };
    members.into_iter().map(to_row).collect()
}

/// Returns the facilitator who should get the user's work, or their answers in `review`.
pub(super) fn row_of_facilitator(synced: &SyncedWorkspace, review: &Review) -> Option<AskRow> {
    let work = synced.sync.waiting_work.as_ref().map(|it| &it.delivery);
    let delivery = work.or(synced.sync.deliveries.get(&review.id))?;
    let name = labels::member_name(&synced.workspace, delivery.facilitator);
    let address = synced.sync.email_addresses.get(&name).cloned().unwrap_or_default();
    Some(AskRow { name, address, has_muster: true, ..AskRow::default() })
}

/// Returns a sentence about the first invalid address, if any.
pub fn wrong_address(rows: &[AskRow]) -> Option<String> {
    rows.iter().find_map(|it| describe_wrong_address(&it.name, &it.address))
}

/// Returns the people who have open actions or due routines.
pub fn rows_of_owners(
    workspace: &Workspace,
    review: &Review,
    book: &RequestBook,
    today: Date,
) -> Vec<AskRow> {
    let row = |it: AskedOwner| AskRow {
        name: labels::action_owner(workspace, &it.owner),
        workload: status::request::describe_workload(&it, today),
        address: it.address.clone(),
        owner: Some(it),
        ..AskRow::default()
    };
    status::request::owners_to_ask(workspace, review, book, today).into_iter().map(row).collect()
}

/// Returns the indices of the rows that get the same mail as the one at `index`.
pub(super) fn recipients(rows: &[AskRow], index: usize) -> Vec<usize> {
    let shared = |it: &AskRow| {
        (it.shares_mail && !it.address.trim().is_empty()).then_some((it.is_request, it.has_muster))
    };
    match rows.get(index).and_then(shared) {
        None => vec![index],
        mail => rows
            .iter()
            .enumerate()
            .filter(|&(_, row)| shared(row) == mail)
            .map(|(position, _)| position)
            .collect(),
    }
}

/// Names the [`recipients`] of a mail.
pub(super) fn name_recipients(rows: &[AskRow], index: usize) -> String {
    match (recipients(rows, index).len(), rows.get(index)) {
        (1, Some(row)) => row.name.clone(),
        (n, _) => tr!("ask-people", n = n),
    }
}

/// Counts the mails that the user has got.
pub(super) fn count_opened(rows: &[AskRow]) -> usize {
    let opened = rows.iter().enumerate().filter(|(_, row)| row.is_opened);
    opened.filter(|(position, _)| recipients(rows, *position).first() == Some(position)).count()
}
