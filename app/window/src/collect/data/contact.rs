//! The part of a row that says what became of the mails to a person.

use muster_base::ids::MemberId;
use muster_core::text::i18n::tr;
use muster_intake::{
    ask::contact::{ContactState, ContactStatus},
    response::waiting,
};
use muster_model::rights::Permission;
use muster_sync::format::request_book::AskedMember;

use super::{CollectContext, CollectRow, RowStage, row::describe_silence};
use crate::{
    collect::{
        action::{CollectAction, Offer},
        ask::data::RequestMedium,
    },
    state::sync_status::format_ago,
};

pub(super) fn status(context: &CollectContext<'_>, member: MemberId) -> ContactStatus {
    context.book.map(|it| ContactStatus::new(it, context.review.id, member)).unwrap_or_default()
}

/// Adds the state of the mails to a row that has the state of the answers.
pub(super) fn add_state(context: &CollectContext<'_>, row: &mut CollectRow) {
    let Some(member) = row.member else { return };
    let review = context.review;
    let state = row.contact.state;
    let is_about_mails = row.stage.is_missing() || state == ContactState::Thanked;
    if row.is_me || !is_about_mails || !context.may(Permission::ImportReplies) {
        return;
    }
    row.menu.splice(..0, offers(context, member, &row.contact));
    if context.is_asking() && waiting::has_line_of(context.workspace, review, member) {
        row.stage = RowStage::Blocked;
        tr!("ask-state-to-check").clone_into(&mut row.state);
        row.step = None;
        return;
    }
    // Progress, and the silence of a colleague's device, stay in sight.
    let has_answers = review
        .lanes
        .get(&member)
        .is_some_and(|it| it.answers.values().any(|it| it.now.answer.is_some()));
    let silence =
        context.workspace.members.get(&member).and_then(|it| describe_silence(context, it));
    let is_plain = context.is_asking() && !has_answers && silence.is_none();
    let label = state.label();
    match row.contact.since.map(|it| format_ago(it, context.now)) {
        Some(ago) if is_plain => row.state = format!("{label} · {ago}"),
        Some(_) if state != ContactState::Asked => row.state = format!("{label} · {}", row.state),
        None if is_plain && state != ContactState::NotAsked => label.clone_into(&mut row.state),
        Some(_) | None => {}
    }
    if state.stops_mails() {
        let again = row.step.take().map(|_| {
            Offer::new(tr!("ask-again"), CollectAction::Ask(RequestMedium::Mails, vec![member]))
        });
        if state == ContactState::Bounced {
            row.stage = RowStage::Blocked;
            row.step = again;
        } else {
            row.stage = RowStage::Declined;
            row.menu.splice(..0, again);
        }
    }
}

fn offers(context: &CollectContext<'_>, member: MemberId, status: &ContactStatus) -> Vec<Offer> {
    let note =
        |label, entry| Offer::new(label, CollectAction::Note(AskedMember::noting(member, entry)));
    let mut offers = Vec::new();
    if context.is_asking() {
        offers.extend(
            status.mark_as_sent(context.now).map(|it| note(tr!("status-sent", n = 1_usize), it)),
        );
        if status.state != ContactState::Declined {
            let entry = ContactState::Declined.to_entry(context.now, "");
            offers.extend(entry.map(|it| note(tr!("ask-state-decline").to_owned(), it)));
        }
    }
    let undo = tr!("ask-state-undo", state = status.state.label());
    offers.extend(status.take_back(context.now).map(|it| note(undo, it)));
    offers
}
