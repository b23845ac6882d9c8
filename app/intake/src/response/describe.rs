//! Sentences about received responses, for the window and the command line.

use itertools::Itertools as _;
use muster_core::text::{i18n::tr, labels, refusal};
use muster_model::{
    rights::refusal::Refusal,
    snapshot::{Phase, Workspace},
};
use muster_scoring::{
    answer::{Answer, AnswerBasis},
    framework::Framework,
};

use super::{
    AnswerDoubt, ReceivedResponse, UnreadLine, UnreadReason,
    preview::{AnswerChange, IntakeObstacle, PreviewRow, PreviewedResponse, RowState},
    sender::{DoubtReason, SenderDoubt},
};
use crate::response::reader::{FileProblem, FileProblemReason, MAX_FILES};

/// Summarizes a response: “9 answers by Ben Adler, 1 unclear, 2 differ from earlier ones”.
pub fn summarize(workspace: &Workspace, preview: &PreviewedResponse) -> String {
    let response = &preview.response;
    let name = match response.respondent {
        Some(member) => labels::member_label(workspace, member).name,
        None => tr!("ask-unknown").to_owned(),
    };
    let n = preview.changes.len() + preview.same + preview.outdated.len();
    let mut parts = vec![tr!("ask-answers", n = n, name = &name)];
    parts.extend((preview.repeated > 0).then(|| tr!("ask-repeated", n = preview.repeated)));
    let open = preview.count_open();
    let differing = preview.differing();
    parts.extend((open > 0).then(|| tr!("reply-open-lines", n = open)));
    parts.extend((differing > 0).then(|| tr!("ask-differ", n = differing)));
    parts.extend((preview.same > 0).then(|| tr!("ask-same", n = preview.same)));
    parts.extend(outdated(preview));
    parts.extend(preview.is_complete.then(|| tr!("ask-complete").to_owned()));
    let open_reviews = workspace.reviews.values().filter(|it| it.phase() == Phase::Collecting);
    let is_review_obvious = response.is_review_named && open_reviews.count() < 2;
    let is_unclear = preview.obstacle == Some(IntakeObstacle::UnclearReview);
    let review =
        workspace.reviews.get(&response.review).filter(|_| !is_review_obvious && !is_unclear);
    parts.extend(review.map(|it| tr!("ask-for-review", review = &it.title)));
    parts.join(", ")
}

/// Counts the answers that are listed instead of taken, with the reason; `None` if there are none.
pub fn outdated(preview: &PreviewedResponse) -> Option<String> {
    let unasked = preview.rows.iter().filter(|it| it.state == RowState::Unasked).count();
    let is_recorded = |it: &PreviewRow| it.state == RowState::Outdated && it.before.is_some();
    let older = match preview.outdated.len() - unasked {
        0 => None,
        n if preview.response.context.predates_review => Some(tr!("reply-n-before-review", n = n)),
        n if preview.rows.iter().any(is_recorded) => Some(tr!("ask-outdated", n = n)),
        n => Some(tr!("reply-n-withdrawn", n = n)),
    };
    let unasked = (unasked > 0).then(|| tr!("reply-n-unasked", n = unasked));
    Some(older.into_iter().chain(unasked).join(", ")).filter(|it| !it.is_empty())
}

/// Names the person whom a response is from or about. Until that is known, its address or file
/// stands for them.
pub fn sender_name(workspace: &Workspace, response: &ReceivedResponse) -> String {
    let member = response.respondent.or(response.context.notices.first().map(|it| it.member));
    match member {
        Some(member) => labels::member_name(workspace, member),
        None if response.address.is_empty() => response.source.clone(),
        None => response.address.clone(),
    }
}

/// Names the file of a response and, for a mail, its sender: “reply.eml, sent from ben@example.com
/// (“Ben Adler”)”.
///
/// The address comes first, because the name can imitate one.
pub fn origin(response: &ReceivedResponse) -> String {
    let ReceivedResponse { source, sender, address, .. } = response;
    if address.is_empty() {
        source.clone()
    } else if sender == address {
        tr!("ask-from", file = source, address = address)
    } else {
        tr!("ask-from-named", file = source, address = address, name = sender)
    }
}

/// Explains why a response doesn't prove whose answers it contains; `None` if it does.
pub fn doubt(workspace: &Workspace, response: &ReceivedResponse) -> Option<String> {
    let (asked, reason) = match response.doubt.as_ref()? {
        SenderDoubt::NoCode { name } if name.is_empty() => {
            return Some(tr!("ask-doubt-no-code").to_owned());
        }
        SenderDoubt::NoCode { name } => return Some(tr!("ask-doubt-only-name", name = name)),
        SenderDoubt::Unconfirmed { asked, reason } => (*asked, reason),
    };
    Some(doubt_reason(&labels::member_label(workspace, asked).name, reason))
}

/// Explains why a reply with the code of `name` may be from another person.
fn doubt_reason(name: &str, reason: &DoubtReason) -> String {
    match reason {
        DoubtReason::SharedCode => tr!("ask-doubt-shared-code", name = name),
        DoubtReason::NoAddress => tr!("ask-doubt-no-address", name = name),
        DoubtReason::AskedWithoutAddress => tr!("ask-doubt-unknown-address", name = name),
        DoubtReason::OtherAddress(address) => {
            tr!("ask-doubt-other-address", name = name, address = address)
        }
        DoubtReason::SeveralSenders => tr!("ask-doubt-several-senders", name = name),
        DoubtReason::FailedCheck => tr!("ask-doubt-failed-check", name = name),
        DoubtReason::Forwarded(by) => tr!("ask-doubt-forwarded", name = name, address = by),
    }
}

/// Explains why a response can’t be imported.
pub fn obstacle(workspace: &Workspace, preview: &PreviewedResponse) -> Option<String> {
    let member = preview.response.respondent;
    let name = member.map_or_default(|it| labels::member_label(workspace, it).name);
    Some(match preview.obstacle? {
        IntakeObstacle::UnknownRespondent => {
            doubt(workspace, &preview.response).unwrap_or_else(|| tr!("ask-who").to_owned())
        }
        IntakeObstacle::OtherWorkspace => tr!("ask-other-workspace").to_owned(),
        IntakeObstacle::UnclearReview => tr!("ask-which-review").to_owned(),
        IntakeObstacle::NotAGuest => tr!("ask-not-a-guest", name = name),
        IntakeObstacle::Removed => tr!("ask-removed", name = name),
        IntakeObstacle::Observer => refusal::headline(&Refusal::Observer),
        IntakeObstacle::NotOpen => {
            let review = workspace.reviews.get(&preview.response.review);
            tr!("ask-not-open", review = review.map_or("", |it| it.title.as_str()))
        }
    })
}

/// Describes an answer that would be replaced: “S2 Is there enough capacity?: level 5, Optimizing →
/// level 3, Defined”.
pub fn replaced_answer(framework: &Framework, change: &AnswerChange) -> String {
    let [before, after] = [change.before.as_ref(), Some(&change.after)]
        .map(|it| describe_with_details(framework, change, it));
    format!("{}: {before} → {after}", labels::node_title(framework, &change.question))
}

/// Describes an answer that isn’t imported, because a later one is recorded.
pub fn kept_answer(framework: &Framework, change: &AnswerChange) -> String {
    let recorded = describe_with_details(framework, change, change.before.as_ref());
    let answer = describe_with_details(framework, change, Some(&change.after));
    let name = labels::node_title(framework, &change.question);
    format!("{name}: {answer} ({})", tr!("ask-reason-older", answer = recorded))
}

/// Describes an answer with its basis, note and evidence.
fn describe_with_details(
    framework: &Framework,
    change: &AnswerChange,
    answer: Option<&Answer>,
) -> String {
    let Some((question, it)) = framework.node(&change.question).zip(answer) else {
        return tr!("labels-no-answer").to_owned();
    };
    let mut parts = vec![labels::describe_statement(framework, question, &it.value)];
    parts.extend(
        (it.basis != AnswerBasis::Claimed).then(|| labels::describe_basis(it.basis, &it.evidence)),
    );
    parts.extend((!it.note.is_empty()).then(|| tr!("labels-quoted", text = &it.note)));
    parts.extend(it.evidence.iter().map(ToString::to_string));
    parts.join(", ")
}

/// Says what happens to a row; `None` if that is evident.
pub fn row_state(framework: &Framework, row: &PreviewRow) -> Option<String> {
    let before = row.before.as_ref().map(|it| {
        let change = AnswerChange {
            question: row.answer.question.clone(),
            before: None,
            after: it.clone(),
            changed_by: None,
        };
        describe_with_details(framework, &change, Some(it))
    });
    let replaces = before.as_ref().map(|it| tr!("reply-replaces", answer = it));
    let doubt = match &row.state {
        RowState::Taken if row.answer.repeats_last && row.answer.choice.is_none() => {
            return Some(tr!("reply-as-last-time").to_owned());
        }
        RowState::Taken => return replaces,
        RowState::Recorded => return Some(tr!("reply-recorded").to_owned()),
        RowState::Outdated => {
            return before
                .map(|it| tr!("ask-reason-older", answer = it))
                .map(|it| labels::capitalize(&it));
        }
        RowState::Unasked => return Some(tr!("reply-unasked").to_owned()),
        RowState::Invalid(reason) => return Some(labels::capitalize(reason)),
        RowState::LeftOut => return Some(tr!("reply-left-out").to_owned()),
        RowState::Open(doubt) => doubt,
    };
    let reason = match doubt {
        AnswerDoubt::Unclear => return replaces,
        AnswerDoubt::NoSuchLevel => tr!("reply-no-level"),
        AnswerDoubt::NoReason => tr!("reply-no-reason"),
        AnswerDoubt::AlwaysApplies => tr!("reply-applies"),
        AnswerDoubt::NoAnswer => tr!("reply-no-answer"),
        AnswerDoubt::Twice => tr!("reply-twice"),

        AnswerDoubt::Quoted => tr!("reply-quoted"),

        AnswerDoubt::ByOrder => tr!("reply-by-order"),
    };
    Some(replaces.map_or_else(|| reason.to_owned(), |it| format!("{reason}. {it}")))
}

/// Names a part of a response that wasn't read, with the reason.
pub fn unread(line: &UnreadLine) -> String {
    let text = &line.text;
    match line.reason {
        UnreadReason::Attachment if text.is_empty() => tr!("reply-unread-unnamed").to_owned(),
        UnreadReason::Attachment => tr!("reply-unread-attachment", name = text),
        UnreadReason::Encrypted => tr!("reply-unread-encrypted").to_owned(),
        UnreadReason::Packed => tr!("reply-unread-packed", name = text),
        UnreadReason::NotDelivered => tr!("reply-unread-bounce").to_owned(),
        UnreadReason::AutomaticReply | UnreadReason::ReadReceipt => {
            tr!("reply-unread-automatic").to_owned()
        }
        UnreadReason::UnknownColumn => tr!("reply-unread-column", name = text),
        UnreadReason::OtherSheet => tr!("reply-unread-sheet", name = text),
        UnreadReason::SheetRow => tr!("reply-unread-row", problem = text),
        UnreadReason::ChangedQuestion => tr!("reply-unread-changed", question = text),
        UnreadReason::StruckOut => tr!("reply-unread-struck-out", text = text),
        UnreadReason::Hidden => tr!("reply-unread-hidden", text = text),
    }
}

/// Explains why a file contains no response.
pub fn file_problem(problem: &FileProblem) -> String {
    let name = &problem.source;
    match &problem.reason {
        FileProblemReason::Unreadable(why) => tr!("ask-file-unreadable", name = name, why = why),
        FileProblemReason::StatusReply => tr!("status-reply-unread", name = name),
        FileProblemReason::Table => tr!("tables-import-alone", name = name),
        FileProblemReason::TooLarge => tr!("ask-file-large", name = name),
        FileProblemReason::TooManyFiles => tr!("ask-file-many", name = name, most = MAX_FILES),
        FileProblemReason::NoFile => tr!("ask-file-link", name = name),
        FileProblemReason::Unknown => tr!("ask-file-unknown", name = name),
        FileProblemReason::Damaged => tr!("ask-file-damaged", name = name),
        FileProblemReason::OutlookMail => tr!("ask-file-outlook", name = name),
        FileProblemReason::NoFramework => tr!("ask-file-framework", name = name),
        FileProblemReason::Sheet(problems) => {
            tr!("ask-file-sheet", name = name, why = problems.iter().take(3).join("; "))
        }
    }
}
