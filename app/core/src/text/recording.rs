//! Sentences about answers that members recorded for guests, for the window, the command line and
//! reports.

use std::collections::BTreeSet;

use muster_base::{ids::MemberId, time::Date};
use muster_model::{
    control::Member,
    snapshot::{Review, Workspace},
};
use muster_scoring::answer::{AnswerRoute, Recording};

use crate::text::{i18n::tr, labels};

/// Describes the route of an answer, the member who recorded it, and the date on which the guest
/// answered.
pub fn describe(route: AnswerRoute, by: &str, date: Date) -> String {
    tr!("labels-recording", route = name_route(route), name = by, day = labels::format_day(date))
}

/// Describes a recording like [`describe`], and adds the member who changed the reply.
pub fn describe_in_full(recording: Recording, name: &dyn Fn(MemberId) -> String) -> String {
    let text = describe(recording.route, &name(recording.by), recording.date);
    match recording.changed_by {
        Some(member) => format!("{text}, {}", describe_change(&name(member))),
        None => text,
    }
}

/// Says that the member called `name` overruled a guest's reply.
pub fn describe_change(name: &str) -> String {
    tr!("labels-changed-by", name = name)
}

/// Returns the guests whose answers count in `review`, with the members who recorded them; `None`
/// if there are none.
pub fn list_guests(review: &Review, name: &dyn Fn(MemberId) -> String) -> Option<String> {
    let mut guests = Vec::new();
    for lane in review.lanes.values() {
        let answers = lane.counted.values().filter_map(|it| it.now.answer.as_ref()?.recording);
        let recorders: BTreeSet<MemberId> = answers.map(|it| it.by).collect();
        if !recorders.is_empty() {
            let recorders: Vec<String> = recorders.into_iter().map(name).collect();
            guests.push(format!("{} ({})", name(lane.member), recorders.join(", ")));
        }
    }
    (!guests.is_empty()).then(|| tr!("labels-recorded-guests", names = guests.join(", ")))
}

/// Names the members who record the answers of `guest`.
pub fn describe_recorders(workspace: &Workspace, guest: &Member) -> String {
    let names: Vec<&str> = workspace.recorders(guest).iter().map(|it| it.name.as_str()).collect();
    if names.is_empty() {
        return tr!("people-recorded-by-any").to_owned();
    }
    tr!("people-recorded-by", names = labels::join_names(&names))
}

fn name_route(it: AnswerRoute) -> &'static str {
    match it {
        AnswerRoute::Interview => tr!("labels-route-interview"),
        AnswerRoute::Mail => tr!("labels-route-mail"),
        AnswerRoute::Sheet => tr!("labels-route-sheet"),
        AnswerRoute::WebPage => tr!("labels-route-web-page"),
    }
}
