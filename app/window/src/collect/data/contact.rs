//! The entries of a row's menu that say what became of the mails to a person.

use muster_base::ids::MemberId;
use muster_core::{
    collect::{
        contact::ContactState,
        participant::{Participant, Stage},
    },
    text::i18n::tr,
};
use muster_model::rights::Permission;
use muster_sync::format::request_book::AskedMember;

use super::CollectContext;
use crate::collect::{
    action::{CollectAction, Offer},
    ask::data::RequestMedium,
};

pub(super) fn offers(
    context: &CollectContext<'_>,
    member: MemberId,
    person: &Participant,
) -> Vec<Offer> {
    let status = &person.contact;
    let has_declined = person.stage == Stage::Declined;
    let is_about_mails =
        person.stage.is_missing() || has_declined || status.state == ContactState::Thanked;
    let mut offers = Vec::new();
    if person.is_me || !is_about_mails || !context.may(Permission::ImportReplies) {
        return offers;
    }
    if has_declined && context.may(Permission::Ask(context.review.id)) {
        let ask = CollectAction::Ask(RequestMedium::Mails, vec![member]);
        offers.push(Offer::new(tr!("ask-again"), ask));
    }
    let note =
        |label, entry| Offer::new(label, CollectAction::Note(AskedMember::noting(member, entry)));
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
