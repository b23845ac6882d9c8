//! The use case that asks owners for the status of their actions, and the text of its mails.

use std::sync::Arc;

use itertools::Itertools as _;
use muster_base::{
    ids::{EnvelopeId, MemberId, ReviewId},
    names::spoken_name,
    time::Date,
};
use muster_core::{
    plan::{FigureText, PlanView},
    text::{
        advice::Advice,
        i18n::{self, Locale, tr},
        labels,
    },
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};
use muster_model::{
    content::action::{Action, ActionAssignee, ActionEntry},
    plan::ChangeActions,
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_sync::{
    format::request_book::{AskedAction, AskedOwner, RequestBook, StatusRequest},
    node::NodeHandle,
};
use muster_system::{local_time, output_files::Overwrite};

use super::{figure_of, find_action, is_owned_by, planning_assessment};
use crate::{
    ask::{
        AskTarget, RequestsWritten, describe_wrong_address, outbox,
        request::{RequestContext, RequestText},
        shared_mail::describe_due,
    },
    mail::outgoing::OutgoingMail,
};

/// Lists the people who have open actions or due routines, except the user, by their earliest due
/// date.
pub fn owners_to_ask(
    workspace: &Workspace,
    review: &Review,
    book: &RequestBook,
    today: Date,
) -> Vec<AskedOwner> {
    let mut owners: Vec<AskedOwner> = Vec::new();
    let is_removed =
        |id: &MemberId| workspace.members.get(id).is_none_or(|it| it.removed.is_some());
    for action in open_actions(workspace, review, today) {
        let Some(owner) = action.owner.clone() else { continue };
        let has_left = matches!(&owner, ActionAssignee::Member(id) if is_removed(id));
        let asked = AskedAction { id: action.id, title: action.title.clone(), due: action.due };
        if let Some(known) = owners.iter_mut().find(|it| is_owned_by(action, &it.owner)) {
            known.actions.push(asked);
        } else if !has_left && !action.is_assigned_to(workspace.me) {
            let address = book.owner_address(review.id, &owner).to_owned();
            owners.push(AskedOwner { owner, address, actions: vec![asked] });
        }
    }
    owners
}

/// Returns the open actions and the due routines, by due date.
fn open_actions<'a>(workspace: &'a Workspace, review: &Review, today: Date) -> Vec<&'a Action> {
    let plan = PlanView::new(workspace, review, today);
    let ids = plan.actions().map(|it| it.id).chain(plan.due_routines().map(|it| it.id));
    let actions = ids.filter_map(|it| find_action(workspace, review.id, it));
    let open = actions.filter(|it| !it.is_closed());
    open.sorted_by_key(|it| (it.due.is_none(), it.due, &it.title)).collect()
}

/// Counts an owner's actions: “3 open, 1 overdue”.
pub fn describe_workload(owner: &AskedOwner, today: Date) -> String {
    let overdue = owner.actions.iter().filter(|it| it.due.is_some_and(|due| due < today)).count();
    tr!("status-workload", n = owner.actions.len(), overdue = overdue)
}

/// Returns the actions for which a request for answers asks their owners for an update.
pub fn overdue_actions<'a>(
    workspace: &'a Workspace,
    review: &Review,
    today: Date,
) -> Vec<&'a Action> {
    let mut all = workspace.plans.values().flat_map(|it| it.actions.values());
    if !all.any(|it| it.is_overdue(today)) {
        return Vec::new();
    }
    let mut actions = open_actions(workspace, review, today);
    actions.retain(|it| it.is_overdue(today));
    actions
}

/// Returns the paragraph that reminds `member` of their overdue actions in a request for answers.
pub(crate) fn describe_overdue(context: &RequestContext<'_>, member: MemberId) -> Option<String> {
    let overdue = context.overdue.iter().filter(|it| it.is_assigned_to(Some(member)));
    let titles: Vec<String> = overdue.map(|it| overdue_line(&it.title)).collect();
    (!titles.is_empty()).then(|| format!("{}\n{}", tr!("ask-overdue"), titles.join("\n")))
}

/// Returns the line for an overdue action. It begins with a word, so that a title such as “L2: 3
/// meetings” isn't an answer.
fn overdue_line(title: &str) -> String {
    tr!("ask-overdue-line", title = title)
}

/// Returns every line that [`describe_overdue`] may have written, and that a reply may therefore
/// quote.
pub(crate) fn list_overdue_lines(workspace: &Workspace) -> impl Iterator<Item = String> {
    let actions = workspace.plans.values().flat_map(|it| it.actions.values());
    actions
        .flat_map(|it| &it.history)
        .filter_map(|step| {
            let ActionEntry::Title(title) = &step.written.entry else { return None };
            Some(Locale::ALL.map(|it| i18n::with_locale(it, || overdue_line(title))))
        })
        .flatten()
}

/// Writes the mail for `request` in the current language.
fn write_mail(workspace: &Workspace, request: &StatusRequest, address: &str) -> OutgoingMail {
    let name = labels::action_owner(workspace, &request.owner());
    let today = local_time::local_day(request.written);
    let mut paragraphs = vec![
        tr!("ask-hello", name = spoken_name(&name)),
        tr!("status-mail-intro", organisation = &workspace.name),
    ];
    for (asked, n) in request.actions.iter().zip(1_usize..) {
        let due = describe_due(asked.due, today);
        let mut lines = vec![format!("{n}. {} ({due})", asked.title)];
        if let Some(figure) =
            find_action(workspace, request.sent.review, asked.id).and_then(figure_of)
        {
            lines.push(tr!("status-mail-figure", caption = FigureText::caption_of(figure)));
        }
        paragraphs.push(lines.join("\n"));
    }
    paragraphs.push(tr!("status-mail-how").to_owned());
    let sender = workspace.own_member().map_or("", |it| it.name.as_str());
    paragraphs.push(format!("{}\n{sender}", tr!("ask-thanks")));
    let subject = tr!("status-mail-subject", organisation = &workspace.name);
    let text = RequestText { subject, body: paragraphs.join("\n\n") + "\n" };
    OutgoingMail { name, address: address.to_owned(), text, attachment: None }
}

/// Returns whether `text` has the subject of a request for status, or quotes its question.
pub(crate) fn quotes_request(text: &str) -> bool {
    // Mail programs break quoted lines, and put marks before them.
    let letters = |it: &str| it.chars().filter(|letter| letter.is_alphabetic()).collect::<String>();
    let text = letters(text);
    Locale::ALL.into_iter().any(|locale| {
        let phrases = i18n::with_locale(locale, || {
            [tr!("status-mail-subject", organisation = ""), tr!("status-mail-how").to_owned()]
        });
        phrases.iter().any(|it| text.contains(&letters(it)))
    })
}

/// Writes a mail for each owner. They count as asked once the user has [sent](mark_as_sent) it.
#[derive(Debug)]
pub struct AskStatus {
    pub workspace: Arc<Workspace>,
    /// A review of the plan's assessment, open or closed.
    pub review: ReviewId,
    pub owners: Vec<AskedOwner>,
    pub target: AskTarget,
    pub overwrite: Overwrite,
    pub language: Locale,
}

impl UseCase for AskStatus {
    type Done = RequestsWritten;
    type Facts = RequestsWritten;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let seen = context.seen()?;
        seen.may(Permission::ChangePlan)?;
        if self.owners.is_empty() {
            return Err(Advice::new(tr!("status-nobody"), tr!("status-nobody-remedy")).into());
        }
        let wrong = self.owners.iter().find_map(|it| {
            describe_wrong_address(&labels::action_owner(seen, &it.owner), &it.address)
        });
        wrong.map_or(Ok(Preview::default()), |it| Err(Advice::new(it, "").into()))
    }

    async fn run(&self, node: &NodeHandle) -> Result<RequestsWritten, CaseError> {
        let book = node
            .record_status_requests(self.workspace.id, self.review, self.owners.clone())
            .await?;
        let requests = last_written(&book);
        let write = |request: &StatusRequest| {
            let address = book.owner_address(self.review, &request.owner());
            write_mail(&self.workspace, request, address)
        };
        let mails: Vec<OutgoingMail> =
            i18n::with_locale(self.language, || requests.iter().map(write).collect());
        let mut files = outbox::mail_files(&mails);
        for (file, request) in files.iter_mut().zip(requests) {
            file.members.extend(request.sent.member);
        }
        Ok(RequestsWritten {
            files: self.target.write(files, self.overwrite)?,
            book,
            submissions: Vec::new(),
        })
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        done: RequestsWritten,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<RequestsWritten>, CaseError> {
        Ok(Outcome::new(done, tr!("ask-written")))
    }
}

/// Returns the requests of the last [`AskStatus`], in the order of its files.
pub fn last_written(book: &RequestBook) -> &[StatusRequest] {
    book.status_requests.chunk_by(|a, b| a.written == b.written).next_back().unwrap_or_default()
}

/// Returns the intent that notes in the plan that `request` was sent on `day`.
pub fn mark_as_sent(
    workspace: &Workspace,
    request: &StatusRequest,
    day: Date,
) -> Option<ChangeActions> {
    let review = request.sent.review;
    let owner = request.owner();
    let actions = request.actions.iter().filter_map(|it| find_action(workspace, review, it.id));
    let asked = actions.filter(|it| !it.is_closed() && is_owned_by(it, &owner));
    let entries = asked.map(|it| (it.id, ActionEntry::Asked(Some(day)))).collect();
    Some(ChangeActions {
        assessment: planning_assessment(workspace, review)?,
        review: None,
        entries,
    })
}
