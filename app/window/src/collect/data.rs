//! Model of Collect: its rows, buttons and menu.

mod contact;
mod roster;
mod row;

use std::collections::BTreeSet;

use muster_base::{
    ids::{MemberId, NodeId},
    time::Timestamp,
};
use muster_core::{
    collect::participant::Roll,
    people::{
        assignment::LeftOut,
        waiting::{WaitingItem, waiting_items},
    },
    text::{i18n::tr, labels, versions},
};
use muster_model::{
    rights::Permission,
    snapshot::{Phase, Review, Workspace, progress::required_questions},
};
use muster_scoring::framework::Framework;
use muster_sync::{format::request_book::RequestBook, node::state::SyncedWorkspace};
use muster_system::local_time;

use super::action::{CollectAction, Offer};
use crate::{
    collect::ask::data::RequestMedium,
    page::{
        answer_check::{AnswerCheck, LostChanges, lost_changes},
        rights::why_no_new_review,
    },
};

pub use muster_core::collect::participant::Stage;
pub use row::{CollectRow, GUEST_ROUTES, route_label};

/// Everything that the page is computed from.
#[derive(Debug, Clone, Copy)]
pub struct CollectContext<'a> {
    pub synced: &'a SyncedWorkspace,
    pub workspace: &'a Workspace,
    pub review: &'a Review,
    pub framework: &'a Framework,
    /// The requests with the words of those who were asked, once they are read.
    pub book: Option<&'a RequestBook>,
    pub now: Timestamp,
}

/// The page.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct CollectPage {
    /// The due date, or the state after collecting.
    pub subtitle: String,
    /// The link that changes the due date.
    pub due: Option<Offer>,
    /// The buttons of the header. One of them may be the next step.
    pub buttons: Vec<Offer>,
    /// Rare actions.
    pub menu: Vec<Offer>,
    /// The user, then members, then invited people.
    pub rows: Vec<CollectRow>,
    /// Removed members who had no part in the review, and invitations that can be reactivated.
    pub former: Vec<CollectRow>,
    /// Id and title of the dimensions with questions in this review.
    pub dimensions: Vec<(NodeId, String)>,
    /// A sentence on the questions that no one is asked. It is usually empty, because the lead gets
    /// them.
    pub unassigned: String,
    pub left_out: Vec<LeftOut>,
    pub waiting: Vec<WaitingItem>,
    pub answer_check: AnswerCheck,
    /// Changes of the user that no longer count.
    pub lost: Vec<LostChanges>,
    /// Whether the user can import replies.
    pub takes_replies: bool,
    /// Whether another person uses Muster or is invited to.
    pub has_colleagues: bool,
}

impl CollectContext<'_> {
    fn may(&self, permission: Permission) -> bool {
        self.workspace.may(permission).is_ok()
    }

    fn is_collecting(&self) -> bool {
        self.review.phase() == Phase::Collecting
    }

    /// Returns whether people can still be asked. After the end of collecting, that is shown only
    /// to those who ask.
    fn is_asking(&self) -> bool {
        self.is_collecting() || self.may(Permission::Ask(self.review.id))
    }

    fn has_user_begun(&self) -> bool {
        let lane = self.workspace.me.and_then(|it| self.review.lanes.get(&it));
        lane.is_some_and(|it| !it.answers.is_empty())
    }

    fn is_overdue(&self) -> bool {
        self.review.due.is_some_and(|it| it < local_time::local_day(self.now))
    }

    fn dimensions(&self) -> Vec<(NodeId, String)> {
        let asked = self.framework.dimensions().iter().filter(|dimension| {
            let questions = dimension.questions();
            !self.review.settings.asked_among(self.framework, questions).is_empty()
        });
        asked.map(|it| (it.id.clone(), self.framework.localized(&it.text).to_owned())).collect()
    }

    fn describe_unassigned(&self, rows: &[CollectRow]) -> String {
        let Self { framework, review, .. } = *self;
        if !self.is_collecting() || !self.may(Permission::Assign(review.id)) {
            return String::new();
        }
        let taking_part = rows.iter().filter(|it| it.stage != Stage::Declined);
        let assigned = taking_part.flat_map(|it| framework.assigned_questions(&it.assigned));
        let assigned: BTreeSet<&NodeId> = assigned.map(|it| &it.id).collect();
        let mut rest = required_questions(framework, &review.questions(framework));
        rest.retain(|it| !assigned.contains(&it.id));
        let dimensions = rest.iter().filter_map(|it| framework.dimension_of(&it.id));
        let mut titles: Vec<&str> = dimensions.map(|(_, it)| framework.short_title(it)).collect();
        titles.dedup();
        if rest.is_empty() {
            return String::new();
        }
        tr!("collect-unassigned", n = rest.len(), titles = labels::join_names(&titles))
    }

    fn subtitle(&self) -> String {
        let review = self.review;
        let state = match (review.phase(), review.due.map(labels::format_day)) {
            (Phase::Collecting, None) => return String::new(),
            (Phase::Collecting, Some(day)) if self.is_overdue() => {
                return tr!("collect-was-due", day = day);
            }
            (Phase::Collecting, Some(day)) => return tr!("collect-due", day = day),
            (Phase::Deciding | Phase::Correcting, _) => tr!("answer-collected"),
            (Phase::Finished, _) => tr!("collect-state-closed"),
        };
        let next = self.workspace.next_review(review, local_time::local_day(self.now));
        let date = next.map(labels::describe_next_review);
        date.map_or_else(|| state.to_owned(), |it| format!("{state} · {it}"))
    }
}

impl CollectPage {
    /// Collects the content of the page.
    pub fn new(context: &CollectContext<'_>) -> Self {
        let CollectContext { workspace, review, .. } = *context;
        let dimensions = context.dimensions();
        let roll = Roll::new(context.synced, review, context.framework, context.now);
        let rows = row::rows(context, roll.participants(), &dimensions);
        let unassigned = context.describe_unassigned(&rows);
        let mut buttons = Vec::new();
        if context.is_asking() && context.may(Permission::AddGuest) {
            buttons.push(Offer::new(tr!("collect-add"), CollectAction::AddPeople));
        }
        if context.may(Permission::Reveal(review.id)) && !workspace.is_alone() {
            buttons.push(Offer::new(ending_label(review), CollectAction::EndCollecting));
        }
        if context.is_collecting() && rows.iter().all(|it| it.is_me) {
            buttons.extend(own_questions(context, &rows));
        }
        let due =
            if review.due.is_some() { tr!("collect-due-change") } else { tr!("collect-due-set") };
        let may_set_due = context.is_collecting() && context.may(Permission::SetDue(review.id));
        Self {
            subtitle: context.subtitle(),
            due: may_set_due.then(|| Offer::new(due, CollectAction::EditReview)),
            buttons,
            menu: menu(context, &rows),
            unassigned,
            left_out: LeftOut::of(context.framework, review),
            waiting: waiting_items(workspace),
            answer_check: AnswerCheck::new(workspace, review),
            lost: lost_changes(workspace),
            takes_replies: context.may(Permission::ImportReplies)
                && review.phase() != Phase::Finished,
            has_colleagues: rows.iter().any(|it| !it.is_me && it.route.is_none()),
            former: roster::former_rows(context.synced, &rows, context.now),
            rows,
            dimensions,
        }
    }

    /// Collects the people of a workspace that has no review, or whose questions haven't arrived.
    pub fn without_review(synced: &SyncedWorkspace, now: Timestamp) -> Self {
        let workspace = &synced.workspace;
        let rows = roster::current_rows(synced, now);
        let mut page = Self {
            former: roster::former_rows(synced, &rows, now),
            rows,
            waiting: waiting_items(workspace),
            ..Self::default()
        };
        let newer = workspace
            .reviews
            .values()
            .find_map(|it| versions::describe_newer_review(workspace, it));
        page.subtitle = if let Some(advice) = newer {
            advice.headline
        } else if !workspace.reviews.is_empty() {
            tr!("agree-on-their-way").to_owned()
        } else if let Some(reason) = why_no_new_review(workspace) {
            format!("{} {reason}.", tr!("collect-no-review"))
        } else {
            tr!("collect-no-review").to_owned()
        };
        if workspace.may(Permission::AddGuest).is_ok() {
            page.buttons.push(Offer::new(tr!("collect-add"), CollectAction::AddPeople));
        }
        page
    }
}

/// Returns the label of the button that reveals the answers. A review that was closed while secret
/// has ended already.
pub fn ending_label(review: &Review) -> &'static str {
    if review.phase() == Phase::Finished { tr!("collect-show-answers") } else { tr!("collect-end") }
}

fn members_where(rows: &[CollectRow], is_wanted: impl Fn(&CollectRow) -> bool) -> Vec<MemberId> {
    rows.iter().filter(|it| is_wanted(it)).filter_map(|it| it.member).collect()
}

/// Returns the offer to remind all who were asked and aren't done, if there are any.
fn reminder(rows: &[CollectRow]) -> Option<Offer> {
    let members = members_where(rows, |it| it.stage == Stage::Waiting && it.gets_mail);
    let label = tr!("collect-remind-all", n = members.len());
    (!members.is_empty())
        .then(|| Offer::new(label, CollectAction::Ask(RequestMedium::Mails, members)))
}

/// Returns the way to the user's own questions, unless they are done.
fn own_questions(context: &CollectContext<'_>, rows: &[CollectRow]) -> Option<Offer> {
    rows.iter().find(|it| it.is_me && it.stage.is_missing())?;
    let label = if context.has_user_begun() {
        tr!("collect-answer-on")
    } else {
        tr!("collect-answer-mine")
    };
    Some(Offer::new(label, CollectAction::Answer(None)))
}

fn menu(context: &CollectContext<'_>, rows: &[CollectRow]) -> Vec<Offer> {
    let mut menu = Vec::new();
    let review = context.review.id;
    if !context.is_asking() && context.may(Permission::AddGuest) {
        menu.push(Offer::new(tr!("collect-add"), CollectAction::AddPeople));
    }
    if context.may(Permission::SetBaselines(Some(review))) {
        menu.push(Offer::new(tr!("questions-leave-out-title"), CollectAction::LeaveOut));
    }
    if context.may(Permission::Ask(review)) {
        menu.extend(reminder(rows));
        let guests = members_where(rows, |it| {
            it.stage.is_missing() && it.stage != Stage::Blocked && it.route.is_some()
        });
        if !guests.is_empty() {
            menu.push(Offer::new(
                tr!("ask-write-sheets"),
                CollectAction::Ask(RequestMedium::Sheets, guests),
            ));
        }
    }
    if context.may(Permission::ImportReplies) && context.review.phase() != Phase::Finished {
        menu.push(Offer::new(tr!("collect-add-replies"), CollectAction::ChooseReply));
        menu.push(Offer::new(tr!("command-do-open-file"), CollectAction::OpenFile));
    }
    menu
}
