//! A row of Collect: a member or an invited person, with their state and their next step.

use std::collections::BTreeSet;

use muster_base::ids::{InviteId, MemberId, NodeId};
use muster_core::{
    collect::{
        contact::{ContactState, ContactStatus},
        participant::{Participant, Stage},
    },
    navigation::{content, screen::Screen},
    people::{assignment, devices},
    text::i18n::tr,
};
use muster_model::{
    control::{Invite, Member},
    review::ClearAnswers,
    rights::Permission,
    snapshot::progress::Progress,
};
use muster_scoring::answer::AnswerRoute;
use muster_sync::format::request_book::AskedMember;

use super::{CollectContext, contact, roster};
use crate::{
    collect::{
        action::{CollectAction, Offer},
        ask::data::RequestMedium,
        member_actions::data::MemberAction,
    },
    widgets::people::Presence,
};

/// The ways that can be chosen for a person without Muster.
pub const GUEST_ROUTES: [AnswerRoute; 4] =
    [AnswerRoute::Mail, AnswerRoute::WebPage, AnswerRoute::Sheet, AnswerRoute::Interview];

/// A member or an invited person.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CollectRow {
    /// `None` for an invitation.
    pub member: Option<MemberId>,
    /// `None` for a member.
    pub invitation: Option<InviteId>,
    pub name: String,
    pub is_me: bool,
    /// Number that decides a member's colour.
    pub seniority: usize,
    /// The way in which a guest answers; `None` for Muster.
    pub route: Option<AnswerRoute>,
    /// The ways to choose from; empty if it can't be changed.
    pub routes: Vec<Offer>,
    /// The dimensions and questions that they answer.
    pub assigned: BTreeSet<NodeId>,
    /// Their questions, in words.
    pub dimensions: String,
    /// Whether the user can change their dimensions.
    pub can_assign: bool,
    pub stage: Stage,
    /// The stage in words.
    pub state: String,
    /// Set once they have answered, if the user may know how much.
    pub progress: Option<Progress>,
    /// `None` for a person without a device.
    pub presence: Option<Presence>,
    /// Whether they are asked and reminded by mail.
    pub gets_mail: bool,
    /// The words with which they declined, or their mail server refused a mail; may be empty.
    pub words: String,
    pub step: Option<Offer>,
    pub menu: Vec<Offer>,
}

/// Returns the name of a way to answer; `None` stands for Muster.
pub fn route_label(route: Option<AnswerRoute>) -> &'static str {
    match route {
        None => tr!("collect-by-muster"),
        Some(AnswerRoute::Mail) => tr!("collect-by-mail"),
        Some(AnswerRoute::Sheet) => tr!("collect-by-sheet"),
        Some(AnswerRoute::WebPage) => tr!("collect-by-page"),
        Some(AnswerRoute::Interview) => tr!("collect-by-interview"),
    }
}

/// Returns the rows of `people`: the user, then the others.
pub(super) fn rows(
    context: &CollectContext<'_>,
    people: Vec<Participant>,
    dimensions: &[(NodeId, String)],
) -> Vec<CollectRow> {
    let workspace = context.workspace;
    roster::sort(people.into_iter().filter_map(|person| {
        let row = match person.member {
            Some(id) => member_row(context, workspace.members.get(&id)?, person, dimensions),
            None => invitation_row(context, workspace.invites.get(&person.invitation?)?),
        };
        Some(roster::with_request(context.synced, row))
    }))
}

/// Returns the nodes that a person with `assigned` answers, and the same in words.
fn describe_nodes<'a>(
    context: &CollectContext<'_>,
    assigned: impl Iterator<Item = &'a NodeId>,
) -> (BTreeSet<NodeId>, String) {
    let nodes = assignment::effective_nodes(context.framework, context.review, assigned);
    let text = assignment::describe_share(context.framework, context.review, &nodes);
    (nodes, text)
}

fn invitation_row(context: &CollectContext<'_>, invite: &Invite) -> CollectRow {
    let (assigned, in_words) = describe_nodes(context, invite.dimensions.iter());
    let may_revoke = context.may(Permission::RevokeInvitation(invite.id));
    let mut routes = Vec::new();
    if may_revoke && context.may(Permission::Ask(context.review.id)) {
        let replace =
            |it| Offer::new(route_label(Some(it)), CollectAction::ReplaceInvitation(invite.id, it));
        routes.extend(GUEST_ROUTES.map(replace));
    }
    CollectRow {
        routes,
        assigned,
        dimensions: in_words,
        ..roster::invitation_row(context.synced, invite, context.now)
    }
}

fn member_row(
    context: &CollectContext<'_>,
    member: &Member,
    person: Participant,
    dimensions: &[(NodeId, String)],
) -> CollectRow {
    let CollectContext { workspace, review, .. } = *context;
    let may_answer = workspace.may_be_assigned(member.id).is_ok();
    // A late joiner is assigned the questions of their invitation only when their answers are
    // accepted.
    let missed = if review.late_submissions.contains(&member.id) {
        workspace.missed_assignment(review, member.id)
    } else {
        Vec::new()
    };
    let nodes = review.assignments.get(&member.id).into_iter().flatten().chain(&missed);
    let (assigned, in_words) =
        if may_answer { describe_nodes(context, nodes) } else { Default::default() };
    let shows_progress = person.progress.answered > 0
        && member.removed.is_none()
        && matches!(person.stage, Stage::Waiting | Stage::Done)
        && content::shows_progress_of(workspace, review, member.id);
    let has_device = member.removed.is_none() && member.own_devices().next().is_some();
    let contacts = context.book.map_or(&[][..], |it| &it.contacts);
    let mut menu = contact::offers(context, member.id, &person);
    if !review.is_source(member.id) {
        menu.extend(member_menu(context, member, &person));
    }
    let mut routes = route_offers(context, member);
    let mut step = member_step(context, member.id, &person, dimensions);
    if let Some(invite) = person.invitation.and_then(|it| workspace.invites.get(&it)) {
        let invited = roster::invitation_row(context.synced, invite, context.now);
        menu.extend(invited.menu);
        if member.guest {
            step = invited.step;
            routes.clear();
        }
    }
    menu.retain(|offer| routes.iter().all(|it| it.action != offer.action));
    CollectRow {
        member: Some(member.id),
        invitation: None,
        is_me: person.is_me,
        seniority: member.seniority,
        route: person.route,
        routes,
        assigned,
        dimensions: in_words,
        can_assign: can_assign(context, member.id),
        stage: person.stage,
        progress: shows_progress.then_some(person.progress),
        presence: has_device.then(|| devices::is_online(context.synced, member).into()),
        gets_mail: person.gets_mail(),
        words: ContactStatus::new(contacts, review.id, member.id).words,
        step,
        menu,
        name: person.name,
        state: person.state,
    }
}

fn route_offers(context: &CollectContext<'_>, member: &Member) -> Vec<Offer> {
    if !member.guest || member.removed.is_some() || !context.may(Permission::Ask(context.review.id))
    {
        return Vec::new();
    }
    let invite = MemberAction::InviteBack(member.id);
    let muster = context
        .may(invite.permission())
        .then(|| Offer::new(route_label(None), CollectAction::Member(invite)));
    let others = GUEST_ROUTES.map(|it| {
        Offer::new(
            route_label(Some(it)),
            CollectAction::Note(AskedMember {
                member: member.id,
                address: None,
                route: Some(it),
                entry: None,
            }),
        )
    });
    muster.into_iter().chain(others).collect()
}

fn member_step(
    context: &CollectContext<'_>,
    member: MemberId,
    person: &Participant,
    dimensions: &[(NodeId, String)],
) -> Option<Offer> {
    let review = context.review.id;
    if person.stage == Stage::Unassigned && can_assign(context, member) {
        let dimensions = dimensions.iter().map(|(id, _)| id.clone()).collect();
        let action = CollectAction::Assign { member, dimensions };
        let label =
            if person.is_me { tr!("collect-answer-too") } else { tr!("collect-assign-all") };
        return Some(Offer::new(label, action));
    }
    if !person.stage.is_missing() || !context.is_asking() || person.has_unclear_line {
        return None;
    }
    if person.is_ready_to_send {
        return Some(Offer::new(tr!("collect-send"), CollectAction::Submit(review)));
    }
    if person.is_me {
        return Some(Offer::new(tr!("collect-answer"), CollectAction::Answer(None)));
    }
    if person.needs_invitation {
        let action = CollectAction::Member(MemberAction::InviteBack(member));
        return Some(Offer::new(tr!("people-deed-back"), action));
    }
    context.workspace.may(Permission::Ask(review)).ok()?;
    let write = |label| Offer::new(label, CollectAction::Ask(RequestMedium::Mails, vec![member]));
    Some(if person.contact.state == ContactState::Bounced {
        write(tr!("ask-again"))
    } else if person.is_interviewed() {
        Offer::new(tr!("collect-interview"), CollectAction::Answer(Some(member)))
    } else if person.stage == Stage::NotAsked {
        write(tr!("collect-ask"))
    } else {
        write(tr!("collect-remind"))
    })
}

fn can_assign(context: &CollectContext<'_>, member: MemberId) -> bool {
    context.workspace.may_be_assigned(member).is_ok()
        && context.is_asking()
        && context.may(Permission::Assign(context.review.id))
}

fn member_menu(context: &CollectContext<'_>, member: &Member, person: &Participant) -> Vec<Offer> {
    let CollectContext { workspace, review, synced, .. } = *context;
    let id = member.id;
    let is_me = workspace.me == Some(member.id);
    let mut menu = Vec::new();
    // A guess must not be entered as the person's answer. It belongs on Discuss, where it counts as
    // a judgement.
    let is_silent = !is_me && (person.stage.is_missing() || person.stage == Stage::Declined);
    if is_silent && context.may(Permission::Reveal(review.id)) && context.is_collecting() {
        menu.push(Offer::new(tr!("collect-judge"), CollectAction::EndCollecting));
    } else if is_silent && context.may(Permission::Agree(review.id)) {
        menu.push(Offer::new(tr!("collect-judge"), CollectAction::Go(Screen::Discuss)));
    }
    if member.guest && context.may(Permission::Answer(review.id, Some(id))) {
        let has_answers = review.lanes.get(&id).is_some_and(|it| !it.answers.is_empty());
        let label = if has_answers { tr!("collect-record") } else { tr!("collect-interview-now") };
        menu.push(Offer::new(label, CollectAction::Answer(Some(id))));
    } else if workspace.may_record_for(id) && member.may_answer() && review.lanes.contains_key(&id)
    {
        menu.push(Offer::new(tr!("notes-read"), CollectAction::Answer(Some(id))));
    }
    // For a guest, the dialog Remove offers it.
    let clear = ClearAnswers { review: review.id, guest: None };
    if is_me && clear.questions(workspace).is_ok_and(|it| !it.is_empty()) {
        menu.push(Offer::new(tr!("correct-clear"), CollectAction::ClearAnswers(id)));
    }
    menu.extend(roster::member_menu(synced, member));
    menu
}
