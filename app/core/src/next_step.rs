//! The user's next step for a site. It is the blue button of the window, the card on Home, the
//! first page after a start and the terminal's “Next:”. Front ends only label it and carry it out.
//!
//! A facilitator's step is the first of these that applies:
//!
//! | Stage | Steps |
//! |---|---|
//! | Always | merge a review that was started twice; decide on people, late answers, unclear lines and conflicts; confirm work that was reported done |
//! | Starting | open a review, add people, ask |
//! | Collecting | answer and send, interview, remind once, wait, end collecting |
//! | Deciding | rate, discuss, give owners, finish, sign |
//! | Afterwards | start the next review, give owners, tell everyone, ask for status, share |
//!
//! **Invariant:** the user may take the step, and it never passes answers that wait on this device.
//! Following the steps ends at a signed result, a shared estimate or a wait. `tests/laws/steps.rs`
//! holds that against random teams.

pub mod notification;
mod words;

use muster_base::{
    ids::{ActionId, InviteId, MemberId, Name, NodeId, ReviewId, WorkspaceId},
    time::{Date, Timestamp},
};
use muster_model::{
    content::{
        action::{Action, ActionAssignee},
        finding::FindingState,
    },
    intent::{Intent as _, IntentContext, usual_due_date},
    people::Invitee,
    review::MergeReviews,
    rights::Permission,
    snapshot::{Phase, Review, ReviewKind, Workspace, signing, visible::Reading},
};
use muster_scoring::{answer::AnswerRoute, framework::Framework};
use muster_sync::node::state::SyncedWorkspace;
use muster_system::{background::BackgroundState, local_time};

use crate::{
    brief::{UnratedQuestion, missing_ratings},
    collect::{
        contact::ContactStatus,
        delivery::{self, EmailOffer},
        participant::{Participant, Roll, Stage, guest_route},
        participation,
    },
    discuss::discussion,
    finding::BriefFinding,
    navigation::{self, UserPart, screen::Screen},
    people::waiting::{WaitingSubject, next_latecomer, waiting_items},
    plan::{
        PlanFinding, PlanView,
        dates::{DatedItem, join_parts, own_dates},
        sites, telling,
    },
    text::{day::format_month, i18n::tr},
};

/// Days before the due date from which people are reminded, and days that they get after the last
/// email.
const NOTICE_DAYS: i64 = 3;
/// Days before its date from which the next review is offered.
const REVIEW_NOTICE_DAYS: i64 = 14;

/// The one thing that the user should do next.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NextStep {
    /// Lets a latecomer's answers count.
    AcceptLate {
        name: String,
        subject: WaitingSubject,
    },
    /// Looks at a request to join, a device or late work. Only the user can know whether to accept
    /// it.
    Decide {
        name: String,
    },
    /// Reads this number of unclear lines.
    CheckReplies(usize),
    ResolveConflicts,
    /// Fixes a finding whose work was reported done, or says that it isn't checked yet.
    ConfirmDone {
        finding: Name,
        number: usize,
        title: String,
    },
    /// Takes the answers of a review that was started twice into the one that stays.
    Merge(MergeReviews),
    OpenFirstReview,
    /// Starts the review after an imported one, or after the interval has passed.
    StartNextReview,
    AddPeople,
    /// Writes to members who haven't been asked.
    Ask(Vec<MemberId>),
    /// Sends invitations that the user hasn't passed on yet, or that have expired.
    Invite(Vec<InviteId>),
    /// Invites a colleague from the workspace that this one continues.
    InviteBack(MemberId),
    Answer,
    Send,
    /// Emails the user's answers, because nothing else is likely to deliver them.
    EmailAnswers,
    Interview(MemberId),
    Remind(Vec<MemberId>),
    /// Sends these invitations once more.
    RemindInvited(Vec<InviteId>),
    /// A facilitator waits for this number of people, up to and including that day.
    WaitForAnswers {
        people: usize,
        until: Date,
    },
    /// Others have to act: admit this device, end collecting, or sync. The day is the review's due
    /// date, while it lies ahead.
    WaitForOthers(Option<Date>),
    /// With the number of people whose answers are given up on.
    EndCollecting {
        missing: usize,
    },
    /// Rates a question without which there is no result.
    Rate {
        question: NodeId,
        title: String,
        page: Screen,
    },
    /// Decides this number of questions.
    Discuss(usize),
    Finish,
    Sign,
    /// Before Finish it can be skipped.
    GiveOwners,
    Tell,
    /// Asks the owners for the status of their work, beginning with this overdue action.
    AskStatus(ActionId),
    Share,
    /// Looks at this number of the user's open actions.
    OwnActions(usize),
    ViewResult,
}

/// A workspace on this device, at one moment.
#[derive(Debug, Clone, Copy)]
pub struct Situation<'a> {
    pub synced: &'a SyncedWorkspace,
    pub background: BackgroundState,
    pub now: Timestamp,
}

impl NextStep {
    /// Returns the step for the site of `review`, or for a workspace without reviews. A review that
    /// was followed by another only remains to be signed and shared.
    pub fn find(situation: Situation<'_>, review: Option<&Review>) -> Self {
        let workspace = situation.synced.workspace.as_ref();
        let leads = UserPart::of(workspace) != UserPart::TakesPart;
        let Some((review, framework)) =
            review.zip(review.and_then(|it| workspace.framework_of(it)))
        else {
            // A review without its framework is still on its way, or needs a newer Muster.
            let may_open = review.is_none() && workspace.may(Permission::OpenReview).is_ok();
            return match find_decision(workspace) {
                Some(step) if leads => step,
                _ if may_open => Self::OpenFirstReview,
                _ => Self::WaitForOthers(None),
            };
        };
        let today = local_time::local_day(situation.now);
        let site = Site { situation, workspace, review, framework, today };
        match site.find_merge() {
            Some(merge) => Self::Merge(merge),
            None if leads => site.step_of_facilitator(),
            None => site.step_of_member(),
        }
    }

    /// Returns the page from which the step is taken.
    pub fn page(&self, part: UserPart) -> Screen {
        match self {
            // A facilitator sees how far the others are before going to her own questions.
            Self::Answer
            | Self::Send
            | Self::WaitForOthers(_)
            | Self::OpenFirstReview
            | Self::Merge(_)
                if part == UserPart::Leads =>
            {
                Screen::Collect
            }
            Self::Answer
            | Self::Send
            | Self::EmailAnswers
            | Self::WaitForOthers(_)
            | Self::Merge(_) => Screen::Answer,
            Self::OpenFirstReview => Screen::NewReview,
            Self::AcceptLate { .. }
            | Self::Decide { .. }
            | Self::CheckReplies(_)
            | Self::AddPeople
            | Self::Ask(_)
            | Self::Invite(_)
            | Self::InviteBack(_)
            | Self::Interview(_)
            | Self::Remind(_)
            | Self::RemindInvited(_)
            | Self::WaitForAnswers { .. }
            | Self::EndCollecting { .. } => Screen::Collect,
            Self::ResolveConflicts => Screen::Conflicts,
            Self::Discuss(_) => Screen::Discuss,
            Self::AskStatus(_) | Self::ConfirmDone { .. } => Screen::Plan,
            // After a review, people look for the tier first. Result shows the findings too, and
            // leads on to Plan.
            Self::Rate { .. }
            | Self::Finish
            | Self::Sign
            | Self::StartNextReview
            | Self::GiveOwners
            | Self::Tell
            | Self::Share
            | Self::OwnActions(_)
            | Self::ViewResult => Screen::Result,
        }
    }

    /// Returns whether the user can only wait.
    pub fn is_wait(&self) -> bool {
        matches!(self, Self::WaitForAnswers { .. } | Self::WaitForOthers(_))
    }

    /// Returns whether the step comes after a review, so that nobody waits for the user.
    pub fn follows_review(&self) -> bool {
        matches!(
            self,
            Self::StartNextReview
                | Self::GiveOwners
                | Self::Tell
                | Self::AskStatus(_)
                | Self::Share
                | Self::OwnActions(_)
                | Self::ViewResult
        )
    }
}

/// Returns the page with the user's next step.
pub fn first_page(situation: Situation<'_>, review: Option<&Review>) -> Screen {
    NextStep::find(situation, review).page(UserPart::of(&situation.synced.workspace))
}

/// Returns whether the window opens on Home although there is only one workspace. It does between
/// reviews, if a date is due that the page of the next step wouldn't show.
pub fn starts_on_home(situation: Situation<'_>) -> bool {
    let workspace = situation.synced.workspace.as_ref();
    let review = workspace.current_review().map(AsRef::as_ref);
    let dates = own_dates([workspace], local_time::local_day(situation.now));
    dates.iter().any(DatedItem::is_due) && NextStep::find(situation, review).follows_review()
}

/// The next step of a site, in words.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SiteStep {
    pub workspace: WorkspaceId,
    pub review: Option<ReviewId>,
    pub step: NextStep,
    /// The page that the step belongs to.
    pub page: Screen,
    pub headline: String,
    /// Name of the organisation, and of the site if there are several.
    pub site: String,
    /// The site with its review.
    pub details: String,
}

impl SiteStep {
    /// Returns the step of each site of a workspace. A site is left out once its result was shared,
    /// unless it has open work to report on.
    pub fn all(situation: Situation<'_>) -> Vec<Self> {
        let workspace = situation.synced.workspace.as_ref();
        let today = local_time::local_day(situation.now);
        let lasts = sites::last_reviews(workspace).into_iter();
        let mut reviews: Vec<_> =
            lasts.map(|it| Some(sites::review_in_hand(workspace, it))).collect();
        if reviews.is_empty() {
            reviews.push(None);
        }
        let mut steps = Vec::new();
        for review in reviews {
            let step = NextStep::find(situation, review);
            let shared = &situation.synced.sync.handouts.shared_reviews;
            let has_work = |review: &Review| {
                workspace
                    .plans
                    .get(&review.assessment)
                    .is_some_and(|plan| plan.work().any(|it| !it.is_closed()))
            };
            let is_done = step == NextStep::Share
                && review.is_some_and(|it| shared.contains(&it.id) && !has_work(it));
            // A device that was removed waits for nothing.
            if is_done || workspace.device_exit.is_some() {
                continue;
            }
            let site = match review {
                Some(review) => sites::full_site_name(workspace, review.assessment),
                None => workspace.name.clone(),
            };
            let about = match review {
                Some(last) if step == NextStep::StartNextReview => {
                    tr!("step-last-rated", month = format_month(local_time::judged_on(last), today))
                }
                Some(review) => review.title.clone(),
                None => String::new(),
            };
            steps.push(Self {
                workspace: workspace.id,
                review: review.map(|it| it.id),
                page: step.page(UserPart::of(workspace)),
                headline: step.headline(workspace, review, today),
                details: join_parts(&[&site, &about]),
                site,
                step,
            });
        }
        steps
    }
}

/// Returns the look at the first person, device or late work on which the user can decide.
fn find_decision(workspace: &Workspace) -> Option<NextStep> {
    let first = waiting_items(workspace).into_iter().find(|item| {
        // Late answers concern one review only.
        item.why_not.is_none() && !matches!(item.subject, WaitingSubject::LateAnswers { .. })
    })?;
    Some(NextStep::Decide { name: first.name })
}

/// A review, seen on one day.
struct Site<'a> {
    situation: Situation<'a>,
    workspace: &'a Workspace,
    review: &'a Review,
    framework: &'a Framework,
    today: Date,
}

impl Site<'_> {
    fn may(&self, permission: Permission) -> bool {
        self.workspace.may(permission).is_ok()
    }

    /// Returns whether the user has drafts. A member who was made an observer keeps theirs, but
    /// can't send them.
    fn has_drafts_to_send(&self) -> bool {
        self.workspace.has_drafts(self.review) && self.may(Permission::Submit(self.review.id, None))
    }

    /// Returns the merge with a twin of the review, if the user has anything to take over from it.
    fn find_merge(&self) -> Option<MergeReviews> {
        let context =
            IntentContext { workspace: self.workspace, now: self.situation.now, today: self.today };
        self.workspace.duplicate_reviews().into_iter().find(|merge| {
            [merge.kept, merge.duplicate].contains(&self.review.id)
                && merge.prepare(&context).is_ok_and(|it| !it.is_empty())
        })
    }

    fn step_of_facilitator(&self) -> NextStep {
        if let Some(step) = self.find_waiting().or_else(|| self.find_reported_work()) {
            return step;
        }
        let roll =
            Roll::new(self.situation.synced, self.review, self.framework, self.situation.now);
        match self.review.phase() {
            Phase::Collecting => self.while_collecting(&roll),
            Phase::Deciding | Phase::Correcting => {
                // A new guest is asked, and so is one to whom Discuss may have passed a question.
                // Once all is decided, those who were never written to are given up on.
                let is_undecided = discussion::count_undecided(self.workspace, self.review) > 0;
                let mut people = roll.participants();
                people.retain(|person| {
                    let member = person.member.and_then(|it| self.workspace.members.get(&it));
                    is_undecided || member.map(|it| it.joined) > self.review.revealed
                });
                if let Some(step) = self.find_request(&people) {
                    step
                } else if self.has_drafts_to_send() {
                    NextStep::Send
                } else {
                    self.while_deciding()
                }
            }
            Phase::Finished => self.after_finishing(),
        }
    }

    /// Returns the step for what waits on this device. It comes first, because signing leaves
    /// waiting answers out for good.
    fn find_waiting(&self) -> Option<NextStep> {
        let Self { workspace, review, .. } = *self;
        if let Some((name, subject)) = next_latecomer(workspace, review) {
            return Some(NextStep::AcceptLate { name, subject });
        }
        if let Some(step) = find_decision(workspace) {
            return Some(step);
        }
        let lines = participation::waiting_lines(workspace, review).count();
        if lines > 0 && self.may(Permission::ImportReplies) {
            return Some(NextStep::CheckReplies(lines));
        }
        let conflicts = workspace.conflicts();
        let has_conflict =
            conflicts.iter().any(|it| it.review == review.id && self.may(it.permission()))
                || workspace.rival_edits().iter().any(|it| it.assessment == review.assessment);
        has_conflict.then_some(NextStep::ResolveConflicts)
    }

    /// Returns the look at the worst finding whose work was reported done.
    fn find_reported_work(&self) -> Option<NextStep> {
        let Self { workspace, review, .. } = *self;
        let stored = workspace.plans.get(&workspace.planned_in(review))?;
        let is_newest = workspace.newest_review(review).id == review.id;
        if !is_newest || !self.may(Permission::ChangePlan) || !stored.work().any(Action::is_closed)
        {
            return None;
        }
        let rows = PlanView::new(workspace, review, self.today).findings;
        let BriefFinding { id, number, title, .. } =
            rows.into_iter().find(|it| it.awaits_check)?.finding;
        Some(NextStep::ConfirmDone { finding: id, number, title })
    }

    fn while_collecting(&self, roll: &Roll<'_>) -> NextStep {
        let Self { workspace, review, .. } = *self;
        let people = roll.participants();
        if self.lacks_people(&people) {
            return NextStep::AddPeople;
        }
        // Asking comes before the user's own questions, so that the others can answer meanwhile.
        if let Some(step) =
            self.find_request(&people).or_else(|| self.find_invitation(roll, &people))
        {
            return step;
        }
        if let Some(me) = people.iter().find(|it| it.is_me && it.stage.is_missing())
            && self.may(Permission::Answer(review.id, None))
        {
            return if me.is_ready_to_send { NextStep::Send } else { self.find_own_question() };
        }
        if self.has_drafts_to_send() {
            return NextStep::Send;
        }
        // A person alone has nothing to reveal.
        if workspace.is_alone() {
            return self.while_deciding();
        }
        let interviewed =
            people.iter().find(|it| it.stage == Stage::Waiting && it.is_interviewed());
        if let Some(guest) = interviewed.and_then(|it| it.member) {
            return NextStep::Interview(guest);
        }
        let awaited: Vec<_> = people.iter().filter(|it| roll.awaits(it)).collect();
        self.remind_or_wait(&awaited).unwrap_or(NextStep::EndCollecting { missing: awaited.len() })
    }

    /// Returns the way to the user's open questions. If one of them alone keeps the tier open, it
    /// leads there.
    fn find_own_question(&self) -> NextStep {
        let Self { workspace, review, framework, .. } = *self;
        let is_own = |question: &NodeId| {
            let asked = workspace.me.map(|me| review.questions_asked_of(framework, me));
            asked.is_some_and(|all| all.iter().any(|it| it.id == *question))
        };
        // While answers are hidden, no result says what it lacks.
        let is_visible = workspace.reading(review) == Ok(Reading::Shared);
        let missing = if is_visible { missing_ratings(workspace, review) } else { None };
        match missing.and_then(|it| self.find_rating(&it)) {
            Some(step) if matches!(&step, NextStep::Rate { question, .. } if is_own(question)) => {
                step
            }
            Some(_) | None => NextStep::Answer,
        }
    }

    /// Returns the step that rates one of the `missing` questions. While answers can still arrive,
    /// only an essential that alone keeps the tier open is one.
    fn find_rating(&self, missing: &[UnratedQuestion]) -> Option<NextStep> {
        let deciding = missing.iter().find(|it| it.decides_tier);
        let unrated =
            deciding.or(missing.first().filter(|_| self.review.phase() != Phase::Collecting))?;
        let page = navigation::rating_page(self.workspace, self.review)?;
        Some(NextStep::Rate {
            question: unrated.question.clone(),
            title: unrated.title.clone(),
            page,
        })
    }

    /// Returns whether the review was started for a team that isn't there yet. Its due date tells
    /// that.
    fn lacks_people(&self, people: &[Participant]) -> bool {
        let Self { workspace, review, .. } = *self;
        // A later review gets its due date by default, also for a person who always works alone.
        let is_first = workspace.review_before(review).is_none_or(Review::is_imported);
        review.due.is_some()
            && is_first
            && !review.is_short_form()
            && people
                .iter()
                .all(|person| person.is_me || person.member.is_some_and(|it| review.is_source(it)))
            && review.respondents().is_empty()
            && self.may(Permission::AddGuest)
    }

    /// Returns those of `people` to whom an email can be written, because they have open questions.
    fn with_open_questions<'p>(
        &self,
        people: impl Iterator<Item = &'p Participant>,
    ) -> Vec<MemberId> {
        let wanted: Vec<_> =
            people.filter(|it| it.invitation.is_none() && it.gets_mail()).collect();
        if wanted.is_empty() || !self.may(Permission::Ask(self.review.id)) {
            return Vec::new();
        }
        let missing = participation::missing(self.workspace, self.review, self.framework);
        let members = missing.into_iter().map(|it| it.member.id);
        members.filter(|id| wanted.iter().any(|it| it.member == Some(*id))).collect()
    }

    /// Returns the invitations of `people` that the user may send again.
    fn invitations_of<'p>(&self, people: impl Iterator<Item = &'p Participant>) -> Vec<InviteId> {
        let invites = people.filter_map(|it| self.workspace.invites.get(&it.invitation?));
        invites.filter(|it| self.may(Invitee::of(it).permission())).map(|it| it.id).collect()
    }

    fn find_request(&self, people: &[Participant]) -> Option<NextStep> {
        let members =
            self.with_open_questions(people.iter().filter(|it| it.stage == Stage::NotAsked));
        (!members.is_empty()).then_some(NextStep::Ask(members))
    }

    fn find_invitation(&self, roll: &Roll<'_>, people: &[Participant]) -> Option<NextStep> {
        let unsent = people.iter().filter(|it| it.stage == Stage::NotAsked && roll.awaits(it));
        let invitations = self.invitations_of(unsent);
        if !invitations.is_empty() {
            return Some(NextStep::Invite(invitations));
        }
        people.iter().find(|it| it.needs_invitation)?.member.map(NextStep::InviteBack)
    }

    /// Returns the reminder or the wait for the `awaited` people; `None` once their time is up.
    fn remind_or_wait(&self, awaited: &[&Participant]) -> Option<NextStep> {
        // Muster 0.4 let a team's review run without a date.
        let usual = usual_due_date(local_time::local_day(self.review.opened));
        let due = self.review.due.unwrap_or(usual);
        let reminders_from = due.plus_days(-NOTICE_DAYS);
        let written_on =
            |person: &Participant| person.contact.last_written.map(local_time::local_day);
        if self.today >= reminders_from {
            // An email of the last days serves as the reminder.
            let forgetful = awaited.iter().copied().filter(|person| {
                matches!(person.stage, Stage::Waiting | Stage::Invited)
                    && written_on(person).is_none_or(|it| it < reminders_from)
            });
            let members = self.with_open_questions(forgetful.clone());
            if !members.is_empty() {
                return Some(NextStep::Remind(members));
            }
            let invitations = self.invitations_of(forgetful);
            if !invitations.is_empty() {
                return Some(NextStep::RemindInvited(invitations));
            }
        }
        let last_day = |person: &&Participant| {
            written_on(person).map_or(due, |it| it.plus_days(NOTICE_DAYS).max(due))
        };
        let until = awaited.iter().map(last_day).max()?;
        (self.today <= until).then_some(NextStep::WaitForAnswers { people: awaited.len(), until })
    }

    fn while_deciding(&self) -> NextStep {
        let Self { workspace, review, .. } = *self;
        // Without all answers that count, this device would decide on another result than the
        // team's.
        if workspace.reading(review).is_err() {
            return NextStep::WaitForOthers(None);
        }
        let missing = missing_ratings(workspace, review);
        let undecided = match review.phase() {
            Phase::Deciding | Phase::Correcting => discussion::count_undecided(workspace, review),
            Phase::Collecting | Phase::Finished => 0,
        };
        // Discuss begins with what is unrated, so a single question is named only if it decides the
        // tier, or was passed over.
        let decides_tier = missing.iter().flatten().any(|it| it.decides_tier);
        if undecided > 0 && !decides_tier {
            return NextStep::Discuss(undecided);
        }
        if let Some(step) = missing.as_ref().and_then(|it| self.find_rating(it)) {
            return step;
        }
        if missing.is_some() {
            // A signature would state nothing. Either a person alone has said “Don't know” too
            // often, or every question is rated and the framework wants more respondents.
            return NextStep::AddPeople;
        }
        if self.may(Permission::CloseReview(review.id)) {
            let lacks_owners = review.phase() != Phase::Correcting
                && self.lacks_owners(&PlanView::new(workspace, review, self.today), |_| true);
            if lacks_owners { NextStep::GiveOwners } else { NextStep::Finish }
        } else if workspace.kind_of(review) == ReviewKind::Estimate {
            NextStep::Share
        } else {
            NextStep::WaitForOthers(None)
        }
    }

    fn after_finishing(&self) -> NextStep {
        let Self { workspace, review, .. } = *self;
        if self.is_asked_to_sign() {
            return NextStep::Sign;
        }
        // The plan goes on with the review that followed.
        let Some(next) = workspace.next_review(review, self.today) else { return NextStep::Share };
        if (review.is_imported() || next.days <= REVIEW_NOTICE_DAYS)
            && self.may(Permission::OpenReview)
        {
            return NextStep::StartNextReview;
        }
        let plan = PlanView::new(workspace, review, self.today);
        // A user who has signed a finding without an owner doesn't want one.
        let is_new = |row: &PlanFinding| {
            let since = row.listed.change.as_ref().map_or(&row.listed.opened, |it| &it.occasion);
            row.finding.is_proposed || (since.review == review.id && since.is_after_review)
        };
        if self.lacks_owners(&plan, is_new) {
            return NextStep::GiveOwners;
        }
        let work = telling::open_work(workspace, &plan);
        if self.has_people_to_tell(&work) {
            return NextStep::Tell;
        }
        match work.iter().find(|it| self.needs_status(it)) {
            Some(action) => NextStep::AskStatus(action.id),
            None => NextStep::Share,
        }
    }

    fn is_shared(&self) -> bool {
        self.situation.synced.sync.handouts.shared_reviews.contains(&self.review.id)
    }

    /// Returns whether the owner of open work has left, or a team's open finding that `needs_one`
    /// has none.
    fn lacks_owners(&self, plan: &PlanView, needs_one: impl Fn(&PlanFinding) -> bool) -> bool {
        let is_unowned =
            |row: &&PlanFinding| !row.is_reported_done() && row.work().all(|it| it.owner.is_none());
        let mut unowned = plan.findings_in(FindingState::Open).filter(is_unowned);
        let lacks_one = plan.actions().any(|it| it.former_owner.is_some())
            || (!self.workspace.is_alone() && unowned.any(needs_one));
        lacks_one && self.may(Permission::ChangePlan)
    }

    fn has_people_to_tell(&self, work: &[&Action]) -> bool {
        let Situation { synced, now, .. } = self.situation;
        let notes = &synced.sync.contact_log.contacts;
        let untold = telling::people_to_tell(self.workspace, self.review, notes, now);
        let is_due = |member: MemberId| {
            let is_owner = work.iter().any(|it| it.is_assigned_to(Some(member)));
            let was_interviewed = self.workspace.is_guest(member)
                && guest_route(synced, self.review, member) == AnswerRoute::Interview;
            // Mere thanks can be left out by sharing, and aren't owed to people who never got an
            // email.
            is_owner || !(self.is_shared() || was_interviewed)
        };
        self.may(Permission::ImportReplies) && untold.into_iter().any(is_due)
    }

    /// Returns whether another person has missed the date of `action`, and wasn't asked about it
    /// since. A request for answers and the email with the result both name overdue actions, so
    /// they count as asking.
    fn needs_status(&self, action: &Action) -> bool {
        let Some(owner) = &action.owner else { return false };
        let written = match owner {
            ActionAssignee::Member(member) => {
                let notes = &self.situation.synced.sync.contact_log.contacts;
                ContactStatus::new(notes, self.review.id, *member).last_written
            }
            ActionAssignee::Named(_) => None,
        };
        !action.is_assigned_to(self.workspace.me)
            && action.is_overdue(self.today)
            && action.asked.max(written.map(local_time::local_day)) <= action.due
            && self.may(Permission::ImportReplies)
    }

    fn is_asked_to_sign(&self) -> bool {
        let Self { workspace, review, .. } = *self;
        let mut waiting =
            workspace.sign_off(review.id).into_iter().flat_map(signing::SignOff::waiting_members);
        review.phase() == Phase::Finished
            && waiting.any(|it| workspace.me == Some(it))
            && self.may(Permission::SignOff(review.id))
    }

    /// Returns the step of a respondent or observer.
    fn step_of_member(&self) -> NextStep {
        let Self { workspace, review, .. } = *self;
        let Situation { synced, background, now } = self.situation;
        let is_awaited = navigation::is_awaited(workspace, review);
        let own = navigation::own_progress(workspace, review);
        let is_open = review.phase() == Phase::Collecting;
        if is_awaited && own.unanswered() > 0 {
            return NextStep::Answer;
        }
        // After the end of collecting, answers that all could read have counted without a Send.
        if self.has_drafts_to_send() || (is_awaited && is_open && own.total > 0) {
            return NextStep::Send;
        }
        let delivery = delivery::describe_delivery(synced, review, background, now);
        if delivery.is_some_and(|it| it.email == Some(EmailOffer::Needed)) {
            return NextStep::EmailAnswers;
        }
        if delivery::count_remaining(workspace, review) > 0 {
            return NextStep::Answer;
        }
        if self.is_asked_to_sign() {
            return NextStep::Sign;
        }
        if is_open || workspace.is_provisional {
            return NextStep::WaitForOthers(review.due.filter(|it| *it >= self.today));
        }
        let plan = PlanView::new(workspace, review, self.today);
        let work = telling::open_work(workspace, &plan);
        match work.iter().filter(|it| it.is_assigned_to(workspace.me)).count() {
            0 => NextStep::ViewResult,
            n => NextStep::OwnActions(n),
        }
    }
}
