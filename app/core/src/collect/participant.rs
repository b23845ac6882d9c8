//! The people of a review, each with their stage. Collect shows them, and the next step follows
//! from them.

use muster_base::{
    ids::{InviteId, MemberId},
    time::{DAY_MS, Timestamp},
};
use muster_model::{
    control::{Invite, Member},
    people::Invitee,
    rights::Permission,
    snapshot::{Phase, Review, Workspace, amendments::LateRemedy, progress::Progress},
};
use muster_scoring::{answer::AnswerRoute, framework::Framework};
use muster_sync::node::state::SyncedWorkspace;
use muster_system::local_time;

use super::{
    contact::{ContactState, ContactStatus},
    participation::{has_submission, waiting_lines},
};
use crate::{
    people::devices,
    setup::silence::{Silence, peers},
    text::{
        day::format_ago,
        i18n::tr,
        labels::{self, why_unusable},
    },
};

/// Time after their last answer for which a connected person is shown as answering now.
const ACTIVE_MS: u64 = 10 * 60_000;

/// Stage of a person in the review.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Stage {
    /// They may answer, but have no questions.
    Unassigned,
    /// The user has yet to write to them, or their invitation has expired.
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
    /// They have no place in a review.
    #[default]
    Outside,
}

impl Stage {
    /// Returns whether the review lacks answers of the person.
    pub fn is_missing(self) -> bool {
        matches!(self, Self::NotAsked | Self::Blocked | Self::Invited | Self::Waiting)
    }
}

/// A member or an invited person.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Participant {
    /// `None` for a person who has yet to join.
    pub member: Option<MemberId>,
    /// The invitation that they have yet to use.
    pub invitation: Option<InviteId>,
    pub name: String,
    pub is_me: bool,
    /// The way in which a guest answers; `None` for Muster.
    pub route: Option<AnswerRoute>,
    pub stage: Stage,
    /// The stage in words.
    pub state: String,
    /// It includes answers that they haven't sent.
    pub progress: Progress,
    pub contact: ContactStatus,
    /// Whether a line of their reply has to be checked.
    pub has_unclear_line: bool,
    /// Whether they used Muster in the workspace that this one continues, and aren't invited to
    /// this one yet.
    pub needs_invitation: bool,
    /// Whether the user leads the review and has answered every question, but hasn't sent the
    /// answers. Respondents send on Answer, which tells them how their answers reach a facilitator.
    pub is_ready_to_send: bool,
}

impl Participant {
    /// Returns whether the person is asked and reminded by mail.
    pub fn gets_mail(&self) -> bool {
        !self.is_me && self.member.is_some() && !self.needs_invitation && !self.is_interviewed()
    }

    /// Returns whether the user records the person's answers in a conversation.
    pub fn is_interviewed(&self) -> bool {
        self.route == Some(AnswerRoute::Interview)
    }

    /// Describes a person who has only `invite`.
    pub fn invited(synced: &SyncedWorkspace, invite: &Invite, now: Timestamp) -> Self {
        let workspace = &synced.workspace;
        let is_author_gone =
            workspace.members.get(&invite.by).is_none_or(|it| it.removed.is_some());
        let handout = InvitationHandout::of(synced, invite);
        let (stage, words) = if invite.revoked && is_author_gone {
            let by = labels::member_label(workspace, invite.by).name;
            (Stage::Outside, tr!("people-stranded-gone", by = by))
        } else if invite.revoked {
            (Stage::Outside, tr!("collect-invitation-withdrawn").to_owned())
        } else if invite.expires <= now {
            (Stage::NotAsked, tr!("collect-invitation-expired").to_owned())
        } else if handout == InvitationHandout::Pending {
            (Stage::NotAsked, tr!("collect-not-asked").to_owned())
        } else if invite.expires == Invite::WHILE_COLLECTING {
            (Stage::Invited, tr!("collect-invited-plain").to_owned())
        } else {
            let day = labels::format_day(local_time::local_day(invite.expires));
            (Stage::Invited, tr!("collect-invited", day = day))
        };
        let mut contact = ContactStatus::default();
        if let InvitationHandout::At(at) = handout {
            contact.last_written = Some(at);
        }
        let name = invite.name.clone();
        Self { invitation: Some(invite.id), name, stage, state: words, contact, ..Self::default() }
    }
}

/// The user's part in getting an invitation to its recipient.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum InvitationHandout {
    /// It was made on this device, and not yet written, copied or saved.
    Pending,
    /// Another device, or an earlier Muster, made it.
    Unknown,
    At(Timestamp),
}

impl InvitationHandout {
    /// Returns the furthest that `invite`, or one that repeats it, has come.
    fn of(synced: &SyncedWorkspace, invite: &Invite) -> Self {
        let mut furthest = Self::Pending;
        for other in synced.workspace.invites.values() {
            let is_repeat =
                other.repeats(invite) || (other.member.is_some() && other.member == invite.member);
            // A used, withdrawn or expired invitation is of no use to its recipient, so the new one
            // has to be sent.
            let is_as_good = other.is_open() && other.expires >= invite.expires;
            if other.id == invite.id || (is_repeat && is_as_good) {
                furthest = furthest.max(match synced.sync.handouts.invitations.get(&other.id) {
                    Some(None) => Self::Pending,
                    None => Self::Unknown,
                    Some(Some(at)) => Self::At(*at),
                });
            }
        }
        furthest
    }
}

/// A review with everything that the stages of its people follow from.
#[derive(Debug)]
pub struct Roll<'a> {
    synced: &'a SyncedWorkspace,
    workspace: &'a Workspace,
    review: &'a Review,
    framework: &'a Framework,
    now: Timestamp,
    /// See [`Workspace::awaited_members`].
    awaited: Vec<MemberId>,
}

impl<'a> Roll<'a> {
    /// Prepares the list for the time `now`.
    pub fn new(
        synced: &'a SyncedWorkspace,
        review: &'a Review,
        framework: &'a Framework,
        now: Timestamp,
    ) -> Self {
        let workspace = synced.workspace.as_ref();
        Self {
            synced,
            workspace,
            review,
            framework,
            now,
            awaited: workspace.awaited_members(review),
        }
    }

    /// Returns the members in the order of joining, then the invited people. Former members are
    /// listed if they took part.
    pub fn participants(&self) -> Vec<Participant> {
        let Self { workspace, review, .. } = *self;
        let mut all = Vec::new();
        for member in workspace.members_by_seniority() {
            if member.removed.is_none()
                || review.lanes.contains_key(&member.id)
                || self.is_excluded(member)
            {
                all.push(self.describe_member(member));
            }
        }
        // An invitation that expired during the review stays listed, so that it can be sent again.
        let since = if self.is_asking() { review.opened.min(self.now) } else { self.now };
        for invite in workspace.invites.values() {
            if workspace.awaits_newcomer(invite) && invite.expires > since {
                all.push(Participant::invited(self.synced, invite, self.now));
            }
        }
        all
    }

    /// Returns whether the end of collecting should wait for `person`. A guest who has replied may
    /// leave questions out.
    pub fn awaits(&self, person: &Participant) -> bool {
        let is_expected = match person.member {
            Some(member) => {
                person.route.is_none()
                    || self.awaited.contains(&member)
                    || (person.gets_mail() && person.progress.unanswered() > 0)
            }
            None => self.workspace.invited_people(self.review).contains(&person.name),
        };
        !person.is_me && person.stage.is_missing() && is_expected
    }

    /// Counts the people whose part is done, out of those and the ones who are awaited.
    pub fn count_done(&self) -> Progress {
        let mut count = Progress::default();
        for person in self.participants() {
            let is_missing = person.stage.is_missing();
            if self.awaits(&person) || (person.is_me && is_missing) {
                count.total += 1;
            } else if person.stage == Stage::Done || (is_missing && person.progress.answered > 0) {
                count.answered += 1;
                count.total += 1;
            }
        }
        count
    }

    /// Returns whether people can still be asked. After the end of collecting, that is shown only
    /// to those who ask.
    pub fn is_asking(&self) -> bool {
        self.is_collecting() || self.may(Permission::Ask(self.review.id))
    }

    fn is_collecting(&self) -> bool {
        self.review.phase() == Phase::Collecting
    }

    fn may(&self, permission: Permission) -> bool {
        self.workspace.may(permission).is_ok()
    }

    /// Returns whether the answers of `member` were taken out of the review.
    fn is_excluded(&self, member: &Member) -> bool {
        self.review.amendments.iter().any(|it| it.excludes(member.id))
    }

    fn describe_member(&self, member: &Member) -> Participant {
        let Self { workspace, review, synced, framework, .. } = *self;
        let questions = review.questions_asked_of(framework, member.id);
        let sent =
            Progress::count(framework, &questions, |it| review.answer_of(member.id, it).is_some());
        let answered = synced.sync.unsent_count(review, member.id).clamp(sent.answered, sent.total);
        let mut person = Participant {
            member: Some(member.id),
            name: labels::lane_label(workspace, review, member.id).name,
            is_me: workspace.me == Some(member.id) && !review.is_source(member.id),
            route: member.guest.then(|| guest_route(synced, review, member.id)),
            progress: Progress { answered, total: sent.total },
            contact: ContactStatus::new(&synced.sync.contact_log.contacts, review.id, member.id),
            ..Participant::default()
        };
        (person.stage, person.state) = self.find_stage(member, &person);
        if person.stage == Stage::Waiting && self.needs_telling(member, &person) {
            person.stage = Stage::NotAsked;
            person.state = self
                .describe_silence(member)
                .unwrap_or_else(|| tr!("collect-not-asked").to_owned());
        }
        if person.is_me
            && person.stage.is_missing()
            && sent.is_complete()
            && self.is_collecting()
            && self.may(Permission::Reveal(review.id))
            && self.awaited.contains(&member.id)
        {
            person.is_ready_to_send = true;
            tr!("collect-ready").clone_into(&mut person.state);
        }
        self.add_contact_state(member, &mut person);
        self.add_invitation(member, &mut person);
        person
    }

    fn find_stage(&self, member: &Member, person: &Participant) -> (Stage, String) {
        let Self { workspace, review, .. } = *self;
        let lane = review.lanes.get(&member.id);
        let is_known = lane.is_none_or(|it| workspace.shows_progress(review, it));
        let is_submitted = has_submission(workspace, review, member);
        let has_unsent = self.synced.sync.unsent_count(review, member.id) > 0;
        let has_drafts = !workspace.devices_with_drafts(review, member.id).is_empty();
        // A guest, or a user who works alone, has nothing to submit.
        let is_done = is_submitted
            || (person.progress.is_complete() && !self.awaited.contains(&member.id) && !has_unsent);
        let may_answer = workspace.may_be_assigned(member.id).is_ok();
        // Questions may have been added since they sent their answers.
        let can_be_asked_more = is_known
            && person.progress.unanswered() > 0
            && self.is_asking()
            && person.gets_mail()
            && may_answer;
        if workspace.late_remedy(review, member.id) == Some(LateRemedy::Accept) {
            (Stage::Late, tr!("collect-late").to_owned())
        } else if self.is_excluded(member) {
            (Stage::Absent, tr!("collect-taken-out").to_owned())
        } else if member.removed.is_some() {
            let has_answers = is_submitted || (is_known && self.has_answers(member));
            let word =
                if has_answers { tr!("collect-answers-kept") } else { tr!("people-has-gone") };
            (if is_done { Stage::Done } else { Stage::Absent }, word.to_owned())
        } else if is_done && self.is_collecting() && has_drafts {
            (Stage::Waiting, tr!("collect-more-unsent").to_owned())
        } else if is_done && can_be_asked_more {
            (Stage::Waiting, tr!("collect-partly-done").to_owned())
        } else if is_done {
            (Stage::Done, tr!("collect-done").to_owned())
        } else if !may_answer {
            (Stage::Absent, tr!("collect-absent").to_owned())
        } else if let Some(n) = self.count_unassigned_answers(member) {
            (Stage::Waiting, tr!("overview-unassigned-counts", n = n))
        } else if person.progress.total == 0 {
            (Stage::Unassigned, tr!("collect-no-questions").to_owned())
        } else if is_known && has_unsent && person.progress.is_complete() {
            (Stage::Waiting, tr!("collect-ready").to_owned())
        } else if let Some(text) = self.describe_silence(member) {
            (Stage::Waiting, text)
        } else if !is_known {
            (Stage::Waiting, tr!("collect-not-delivered").to_owned())
        } else {
            self.describe_unfinished(member, person)
        }
    }

    /// Returns the stage of a person who has questions, and is known not to be done with them.
    fn describe_unfinished(&self, member: &Member, person: &Participant) -> (Stage, String) {
        let has_begun = person.progress.answered > 0;
        let is_remote_guest = member.guest && person.gets_mail();
        let state = if !person.is_me && !member.guest && !has_begun {
            tr!("collect-not-delivered")
        } else if !self.is_collecting() && (!self.is_asking() || !is_remote_guest || has_begun) {
            tr!("collect-unfinished")
        } else if has_begun && is_remote_guest {
            tr!("collect-partly-done")
        } else if has_begun {
            return (Stage::Waiting, self.describe_activity(member));
        } else if !is_remote_guest {
            tr!("collect-not-begun")
        } else if person.contact.needs_request() {
            return (Stage::NotAsked, tr!("collect-not-asked").to_owned());
        } else {
            tr!("ask-state-asked")
        };
        (Stage::Waiting, state.to_owned())
    }

    fn count_unassigned_answers(&self, member: &Member) -> Option<usize> {
        let all = self.review.unassigned_respondents();
        all.into_iter().find(|it| it.member == member.id)?.answers
    }

    fn has_answers(&self, member: &Member) -> bool {
        let lane = self.review.lanes.get(&member.id);
        lane.is_some_and(|lane| lane.answers.values().any(|it| it.now.answer.is_some()))
    }

    /// Returns whether a colleague with Muster may not know of a later review: no invitation or
    /// mail led them to it.
    fn needs_telling(&self, member: &Member, person: &Participant) -> bool {
        let Self { workspace, review, .. } = *self;
        let lane = review.lanes.get(&member.id).filter(|it| workspace.shows_progress(review, it));
        // A former guest was a member before their first device joined.
        let first_device = member.own_devices().next().map(|it| it.device);
        let mut admissions = workspace.invites.values().flat_map(|it| &it.joined);
        !person.is_me
            && !member.guest
            && member.joined <= review.opened
            && !admissions
                .any(|(device, op)| Some(*device) == first_device && op.at > review.opened)
            && lane.is_none_or(|it| it.answers.is_empty() && it.submitted.is_none())
            && self.synced.sync.unsent_count(review, member.id) == 0
            && self.is_collecting()
            && self.may(Permission::Ask(review.id))
            && workspace.review_before(review).is_some()
            && person.contact.needs_request()
    }

    /// Adds what became of the mails to a person who has the stage of their answers.
    fn add_contact_state(&self, member: &Member, person: &mut Participant) {
        let state = person.contact.state;
        let is_about_mails = person.stage.is_missing() || state == ContactState::Thanked;
        if person.is_me || !is_about_mails || !self.may(Permission::ImportReplies) {
            return;
        }
        let mut lines = waiting_lines(self.workspace, self.review);
        if self.is_asking() && lines.any(|it| it.member == member.id) {
            person.stage = Stage::Blocked;
            person.has_unclear_line = true;
            tr!("ask-state-to-check").clone_into(&mut person.state);
            return;
        }
        // Progress, and the silence of a colleague's device, stay in sight.
        let is_plain = self.is_asking()
            && !self.has_answers(member)
            && self.describe_silence(member).is_none();
        let label = state.label();
        match person.contact.since.map(|it| format_ago(it, self.now)) {
            Some(ago) if is_plain => person.state = format!("{label} · {ago}"),
            Some(_) if state != ContactState::Asked => {
                person.state = format!("{label} · {}", person.state);
            }
            None if is_plain && state != ContactState::NotAsked => {
                label.clone_into(&mut person.state);
            }
            Some(_) | None => {}
        }
        if state == ContactState::Bounced {
            person.stage = Stage::Blocked;
        } else if state == ContactState::Declined {
            person.stage = Stage::Declined;
        }
    }

    /// Notes that a member got an invitation instead of the questions, or should get one.
    fn add_invitation(&self, member: &Member, person: &mut Participant) {
        let Self { workspace, review, synced, now, .. } = *self;
        let is_awaited_guest =
            member.guest && person.stage == Stage::Waiting && self.is_collecting();
        if person.stage != Stage::NotAsked && !is_awaited_guest {
            return;
        }
        let mut usable = workspace.invites.values().filter(|it| why_unusable(it, now).is_none());
        if let Some(invite) = usable.find(|it| it.member == Some(member.id)) {
            let invited = Participant::invited(synced, invite, now);
            person.invitation = invited.invitation;
            person.stage = invited.stage;
            person.state = invited.state;
            person.contact.last_written = invited.contact.last_written;
            // A guest's earlier way returns when the invitation is withdrawn.
            person.route = None;
        } else if person.is_interviewed()
            && synced.sync.contact_log.route(member.id).is_none()
            && person.progress.answered == 0
            && self.may(Invitee::DeviceOf(member.id).permission())
            && workspace.used_muster_before(review, member.id)
        {
            // The interview is only the default for a guest of whom nothing else is known.
            person.route = None;
            person.stage = Stage::NotAsked;
            person.needs_invitation = true;
            tr!("collect-not-asked").clone_into(&mut person.state);
        }
    }

    /// Describes a person who has begun to answer.
    fn describe_activity(&self, member: &Member) -> String {
        let Self { workspace, review, synced, now, .. } = *self;
        let mut answers =
            review.lanes.get(&member.id).into_iter().flat_map(|it| it.answers.values());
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

    fn describe_silence(&self, member: &Member) -> Option<String> {
        let Self { workspace, review, synced, now, .. } = *self;
        let since =
            Silence { workspace, sync: &synced.sync, now }.member_silent_since(review, member)?;
        Some(tr!("delivery-silent-row", days = now.0.saturating_sub(since.0) / DAY_MS))
    }
}

/// Returns the way that was chosen for a guest, or else the one by which they answered or were
/// asked.
pub fn guest_route(synced: &SyncedWorkspace, review: &Review, guest: MemberId) -> AnswerRoute {
    let log = &synced.sync.contact_log;
    let mut answers = review.lanes.get(&guest).into_iter().flat_map(|it| it.answers.values());
    let recorded = answers.find_map(|it| Some(it.now.answer.as_ref()?.recording?.route));
    let usual = if log.has_request(guest) { AnswerRoute::Mail } else { AnswerRoute::Interview };
    log.route(guest).or(recorded).unwrap_or(usual)
}
