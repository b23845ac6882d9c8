//! A row of Collect: a member or an invited person, with their state and their next step.

use std::collections::BTreeSet;

use muster_base::ids::{InviteId, MemberId, NodeId};
use muster_core::{
    people::{assignment, devices},
    setup::silence::{Silence, peers},
    text::{
        i18n::tr,
        labels::{self, why_unusable},
    },
};
use muster_intake::ask::{
    contact::ContactStatus,
    request::{has_submission, questions_for},
};
use muster_model::{
    control::{Invite, Member},
    review::ClearAnswers,
    rights::Permission,
    snapshot::{amendments::LateRemedy, progress::Progress},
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
    state::sync_status::format_ago,
    widgets::people::Presence,
};

/// Time after their last answer for which a connected person is shown as answering now.
const ACTIVE_MS: u64 = 10 * 60_000;

/// The ways that can be chosen for a person without Muster.
pub const GUEST_ROUTES: [AnswerRoute; 4] =
    [AnswerRoute::Mail, AnswerRoute::WebPage, AnswerRoute::Sheet, AnswerRoute::Interview];

/// Stage of a person in the review.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum RowStage {
    /// They may answer, but have no questions.
    Unassigned,
    /// They haven't been sent their questions, or their invitation has expired.
    NotAsked,
    /// Their mail bounced, or their reply has to be checked. They get no reminder.
    Blocked,
    Invited,
    Waiting,
    /// Their answers came after the end of collecting, and can be accepted.
    Late,
    Done,
    Declined,
    /// They don't answer in this review.
    Absent,
    /// They have no place in a review, so the row shows only their membership.
    #[default]
    Outside,
}

impl RowStage {
    /// Returns whether the review still waits for the person's answers.
    pub fn is_missing(self) -> bool {
        matches!(self, Self::NotAsked | Self::Blocked | Self::Invited | Self::Waiting)
    }
}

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
    pub stage: RowStage,
    /// The stage in words.
    pub state: String,
    /// Set once they have answered, if the user may know how much.
    pub progress: Option<Progress>,
    /// `None` for a person without a device.
    pub presence: Option<Presence>,
    pub contact: ContactStatus,
    pub step: Option<Offer>,
    pub menu: Vec<Offer>,
}

impl CollectRow {
    /// Returns whether the person is asked and reminded by mail.
    pub fn gets_mail(&self) -> bool {
        !self.is_me
            && !self.needs_invitation()
            && matches!(
                self.route,
                None | Some(AnswerRoute::Mail | AnswerRoute::Sheet | AnswerRoute::WebPage)
            )
    }

    /// Returns whether the next step is to invite the person to use Muster.
    pub fn needs_invitation(&self) -> bool {
        let action = self.step.as_ref().map(|it| &it.action);
        matches!(action, Some(CollectAction::Member(MemberAction::InviteBack(_))))
    }

    /// Returns whether the user records the person's answers in a conversation.
    pub fn is_interviewed(&self) -> bool {
        self.route == Some(AnswerRoute::Interview)
    }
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

/// Returns the rows: the user, then the others. Former members are listed if they took part.
pub(super) fn rows(
    context: &CollectContext<'_>,
    dimensions: &[(NodeId, String)],
) -> Vec<CollectRow> {
    let CollectContext { workspace, review, .. } = *context;
    let takes_part = |it: &&Member| {
        it.removed.is_none() || review.lanes.contains_key(&it.id) || is_excluded(context, it)
    };
    let members =
        workspace.members.values().filter(takes_part).map(|it| member_row(context, it, dimensions));
    // An invitation that expired during the review stays listed, so that it can be sent again.
    let since = if context.is_asking() { review.opened.min(context.now) } else { context.now };
    let is_awaited = |it: &&Invite| workspace.awaits_newcomer(it) && it.expires > since;
    let invites = workspace.invites.values().filter(is_awaited);
    roster::sort(members.chain(invites.map(|it| invitation_row(context, it))))
}

/// Returns whether the answers of `member` were taken out of the review.
fn is_excluded(context: &CollectContext<'_>, member: &Member) -> bool {
    context.review.amendments.iter().any(|it| it.excludes(member.id))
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
        ..roster::invitation_row(context.workspace, invite, context.now)
    }
}

/// Returns the progress of `member`, including answers that they haven't sent.
fn progress_of(context: &CollectContext<'_>, member: MemberId) -> Progress {
    let CollectContext { review, framework, synced, .. } = *context;
    let questions = questions_for(review, framework, member);
    let Progress { answered, total } =
        Progress::count(framework, &questions, |it| review.answer_of(member, it).is_some());
    Progress { answered: synced.sync.unsent_count(review, member).clamp(answered, total), total }
}

fn member_row(
    context: &CollectContext<'_>,
    member: &Member,
    dimensions: &[(NodeId, String)],
) -> CollectRow {
    let CollectContext { workspace, review, .. } = *context;
    let may_answer = workspace.may_be_assigned(member.id).is_ok();
    // A late joiner is assigned the questions of their invitation only when their answers are accepted.
    let missed = if review.late_submissions.contains(&member.id) {
        workspace.missed_assignment(review, member.id)
    } else {
        Vec::new()
    };
    let nodes = review.assignments.get(&member.id).into_iter().flatten().chain(&missed);
    let (assigned, in_words) =
        if may_answer { describe_nodes(context, nodes) } else { Default::default() };
    let route = member.guest.then(|| guest_route(context, member.id));
    let progress = progress_of(context, member.id);
    let (stage, description) = member_state(context, member, route, progress);
    let shows_progress = progress.answered > 0
        && member.removed.is_none()
        && matches!(stage, RowStage::Waiting | RowStage::Done)
        && review
            .lanes
            .get(&member.id)
            .map_or(workspace.is_facilitating(), |it| workspace.shows_progress(review, it));
    let has_device = member.removed.is_none() && member.own_devices().next().is_some();
    let is_source = review.is_source(member.id);
    let mut row = CollectRow {
        member: Some(member.id),
        invitation: None,
        name: labels::lane_label(workspace, review, member.id).name,
        is_me: workspace.me == Some(member.id) && !is_source,
        seniority: member.seniority,
        route,
        routes: route_offers(context, member),
        assigned,
        dimensions: in_words,
        can_assign: may_answer && context.is_asking() && context.may(Permission::Assign(review.id)),
        stage,
        state: description,
        progress: shows_progress.then_some(progress),
        presence: has_device.then(|| devices::is_online(context.synced, member).into()),
        contact: contact::status(context, member.id),
        step: None,
        menu: if is_source { Vec::new() } else { member_menu(context, member) },
    };
    if row.stage == RowStage::Waiting && !row.is_me && needs_telling(context, member) {
        row.stage = RowStage::NotAsked;
        row.state = describe_silence(context, member)
            .unwrap_or_else(|| tr!("collect-not-asked").to_owned());
    }
    row.step = member_step(context, &row, dimensions);
    if row.is_me && row.stage.is_missing() && is_ready_to_submit(context) {
        tr!("collect-ready").clone_into(&mut row.state);
        row.step = Some(Offer::new(tr!("collect-send"), CollectAction::Submit(review.id)));
    }
    contact::add_state(context, &mut row);
    add_invitation(context, &mut row);
    offer_invitation(context, member.id, &mut row);
    row.menu.retain(|offer| row.routes.iter().all(|it| it.action != offer.action));
    row
}

/// Returns whether a colleague with Muster may not know of a later review: no invitation or mail led them to it.
fn needs_telling(context: &CollectContext<'_>, member: &Member) -> bool {
    let CollectContext { workspace, review, .. } = *context;
    let lane = review.lanes.get(&member.id).filter(|it| workspace.shows_progress(review, it));
    // A former guest was a member before their first device joined.
    let first_device = member.own_devices().next().map(|it| it.device);
    let mut admissions = workspace.invites.values().flat_map(|it| &it.joined);
    !member.guest
        && member.joined <= review.opened
        && !admissions.any(|(device, op)| Some(*device) == first_device && op.at > review.opened)
        && lane.is_none_or(|it| it.answers.is_empty())
        && context.synced.sync.unsent_count(review, member.id) == 0
        && context.is_collecting()
        && context.may(Permission::Ask(review.id))
        && workspace.review_before(review).is_some()
        && contact::status(context, member.id).state.is_unsent()
}

/// Marks a guest who got an invitation instead of the questions, so that the request to all leaves them out.
fn add_invitation(context: &CollectContext<'_>, row: &mut CollectRow) {
    let CollectContext { workspace, now, .. } = *context;
    let mut usable = workspace.invites.values().filter(|it| why_unusable(it, now).is_none());
    let is_guest = row.route.is_some();
    let is_awaited = is_guest && row.stage == RowStage::Waiting && context.is_collecting();
    if (row.stage == RowStage::NotAsked || is_awaited)
        && let Some(invite) = usable.find(|it| it.member == row.member)
    {
        let pending = roster::invitation_row(workspace, invite, now);
        row.stage = pending.stage;
        row.state = pending.state;
        row.menu.extend(pending.menu);
        if is_guest {
            // Their earlier way returns when the invitation is withdrawn.
            row.route = None;
            row.step = pending.step;
            row.routes.clear();
        }
    }
}

/// Replaces the default interview with an invitation, for a colleague from the workspace that this one continues.
fn offer_invitation(context: &CollectContext<'_>, guest: MemberId, row: &mut CollectRow) {
    let invite = MemberAction::InviteBack(guest);
    let is_default = row.is_interviewed() && context.book.and_then(|it| it.route(guest)).is_none();
    if is_default
        && row.stage == RowStage::Waiting
        && row.progress.is_none()
        && context.is_collecting()
        && context.may(invite.permission())
        && context.workspace.used_muster_before(context.review, guest)
    {
        row.route = None;
        row.stage = RowStage::NotAsked;
        tr!("collect-not-asked").clone_into(&mut row.state);
        row.step = Some(Offer::new(tr!("people-deed-back"), CollectAction::Member(invite)));
    }
}

/// Returns the way that was chosen for a guest, or else the one by which they answered or were asked.
fn guest_route(context: &CollectContext<'_>, guest: MemberId) -> AnswerRoute {
    let answers = context.review.lanes.get(&guest).into_iter().flat_map(|it| it.answers.values());
    let recorded =
        answers.filter_map(|it| it.now.answer.as_ref()?.recording).map(|it| it.route).next();
    let was_asked =
        context.book.is_some_and(|book| book.requests().iter().any(|it| it.member == Some(guest)));
    let usual = if was_asked { AnswerRoute::Mail } else { AnswerRoute::Interview };
    context.book.and_then(|it| it.route(guest)).or(recorded).unwrap_or(usual)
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

/// Describes a person who has begun to answer.
fn describe_activity(context: &CollectContext<'_>, member: &Member) -> String {
    let CollectContext { workspace, review, synced, now, .. } = *context;
    let mut answers = review.lanes.get(&member.id).into_iter().flat_map(|it| it.answers.values());
    let last_seen = peers(&synced.sync, member).filter_map(|it| it.last_seen).max();
    let is_colleague = workspace.me != Some(member.id);
    let is_online = is_colleague && devices::is_online(synced, member);
    if is_online && answers.any(|it| now.0.abs_diff(it.now.at.0) < ACTIVE_MS) {
        tr!("collect-answering-now").to_owned()
    } else if is_colleague
        && !is_online
        && let Some(at) = last_seen
    {
        labels::capitalize(&tr!("people-seen", ago = format_ago(at, now)))
    } else {
        tr!("collect-answering").to_owned()
    }
}

pub(super) fn describe_silence(context: &CollectContext<'_>, member: &Member) -> Option<String> {
    let CollectContext { workspace, review, synced, now, .. } = *context;
    let since =
        Silence { workspace, sync: &synced.sync, now }.member_silent_since(review, member)?;
    Some(tr!("delivery-silent-row", days = now.0.saturating_sub(since.0) / 86_400_000))
}

/// Returns whether the user leads the review and has answered every question, but hasn't submitted.
///
/// Respondents submit on Answer, which tells them how their answers reach a facilitator.
pub(super) fn is_ready_to_submit(context: &CollectContext<'_>) -> bool {
    let CollectContext { workspace, review, framework, .. } = *context;
    let Some(me) = workspace.me else { return false };
    let questions = questions_for(review, framework, me);
    let progress = Progress::count(framework, &questions, |it| review.answer_of(me, it).is_some());
    progress.is_complete()
        && context.is_collecting()
        && context.may(Permission::Reveal(review.id))
        && workspace.awaited_members(review).contains(&me)
}

fn member_state(
    context: &CollectContext<'_>,
    member: &Member,
    route: Option<AnswerRoute>,
    progress: Progress,
) -> (RowStage, String) {
    let CollectContext { workspace, review, .. } = *context;
    let lane = review.lanes.get(&member.id);
    let is_me = workspace.me == Some(member.id);
    let is_known = lane.is_none_or(|it| workspace.shows_progress(review, it));
    let is_submitted = has_submission(workspace, review, member);
    // A guest, or a user who works alone, has nothing to submit.
    let is_awaited = workspace.awaited_members(review).contains(&member.id);
    let has_unsent = context.synced.sync.unsent_count(review, member.id) > 0;
    let is_done = is_submitted || (progress.is_complete() && !is_awaited && !has_unsent);
    let is_remote =
        matches!(route, Some(AnswerRoute::Mail | AnswerRoute::Sheet | AnswerRoute::WebPage));
    // Questions may have been added since they sent their answers.
    let can_be_asked_more = is_known
        && progress.unanswered() > 0
        && context.is_asking()
        && (is_remote || !member.guest && !is_me)
        && workspace.may_be_assigned(member.id).is_ok();
    let unassigned =
        || review.unassigned_respondents().into_iter().find(|it| it.member == member.id)?.answers;
    if workspace.late_remedy(review, member.id) == Some(LateRemedy::Accept) {
        (RowStage::Late, tr!("collect-late").to_owned())
    } else if is_excluded(context, member) {
        (RowStage::Absent, tr!("collect-taken-out").to_owned())
    } else if member.removed.is_some() {
        let has_answers = is_submitted
            || (is_known
                && lane.is_some_and(|it| it.answers.values().any(|it| it.now.answer.is_some())));
        let word = if has_answers { tr!("collect-answers-kept") } else { tr!("people-has-gone") };
        (if is_done { RowStage::Done } else { RowStage::Absent }, word.to_owned())
    } else if is_done && can_be_asked_more {
        (RowStage::Waiting, tr!("collect-partly-done").to_owned())
    } else if is_done {
        (RowStage::Done, tr!("collect-done").to_owned())
    } else if workspace.may_be_assigned(member.id).is_err() {
        (RowStage::Absent, tr!("collect-absent").to_owned())
    } else if let Some(n) = unassigned() {
        (RowStage::Waiting, tr!("overview-unassigned-counts", n = n))
    } else if progress.total == 0 {
        (RowStage::Unassigned, tr!("collect-no-questions").to_owned())
    } else if is_known && has_unsent && progress.is_complete() {
        (RowStage::Waiting, tr!("collect-ready").to_owned())
    } else if let Some(text) = describe_silence(context, member) {
        (RowStage::Waiting, text)
    } else if !is_known || (!is_me && !member.guest && progress.answered == 0) {
        (RowStage::Waiting, tr!("collect-not-delivered").to_owned())
    } else if !context.is_collecting()
        && (!context.is_asking() || !is_remote || progress.answered > 0)
    {
        (RowStage::Waiting, tr!("collect-unfinished").to_owned())
    } else if progress.answered > 0 && is_remote {
        (RowStage::Waiting, tr!("collect-partly-done").to_owned())
    } else if progress.answered > 0 {
        (RowStage::Waiting, describe_activity(context, member))
    } else if !is_remote {
        (RowStage::Waiting, tr!("collect-not-begun").to_owned())
    } else if !contact::status(context, member.id).state.is_unsent() {
        (RowStage::Waiting, tr!("ask-state-asked").to_owned())
    } else {
        (RowStage::NotAsked, tr!("collect-not-asked").to_owned())
    }
}

fn member_step(
    context: &CollectContext<'_>,
    row: &CollectRow,
    dimensions: &[(NodeId, String)],
) -> Option<Offer> {
    let member = row.member?;
    if row.stage == RowStage::Late {
        return None;
    }
    if row.stage == RowStage::Unassigned && row.can_assign {
        let dimensions = dimensions.iter().map(|(id, _)| id.clone()).collect();
        let action = CollectAction::Assign { member, dimensions, is_assigned: true };
        let label = if row.is_me { tr!("collect-answer-too") } else { tr!("collect-assign-all") };
        return Some(Offer::new(label, action));
    }
    if !row.stage.is_missing() || !context.is_asking() {
        return None;
    }
    if row.is_me {
        return Some(Offer::new(tr!("collect-answer"), CollectAction::Answer(None)));
    }
    context.workspace.may(Permission::Ask(context.review.id)).ok()?;
    let ask = |label, medium| Offer::new(label, CollectAction::Ask(medium, vec![member]));
    Some(match row.route {
        Some(AnswerRoute::Interview) => {
            Offer::new(tr!("collect-interview"), CollectAction::Answer(Some(member)))
        }
        Some(_) | None if row.stage == RowStage::NotAsked => {
            ask(tr!("collect-ask"), RequestMedium::Mails)
        }
        Some(_) | None => ask(tr!("collect-remind"), RequestMedium::Mails),
    })
}

fn member_menu(context: &CollectContext<'_>, member: &Member) -> Vec<Offer> {
    let CollectContext { workspace, review, synced, .. } = *context;
    let id = member.id;
    let is_me = workspace.me == Some(member.id);
    let mut menu = Vec::new();
    if member.guest && context.may(Permission::Answer(review.id, Some(id))) {
        menu.push(Offer::new(tr!("collect-record"), CollectAction::Answer(Some(id))));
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
