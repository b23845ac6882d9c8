//! Sentences about answers that members recorded for guests, for the window, the command line and reports.

use std::collections::BTreeSet;

use muster_model::{
    answer::AnswerRoute,
    ids::MemberId,
    time::Date,
    workspace::{Member, Review, Workspace},
};

use crate::text::{i18n::tr, labels};

/// Describes the route of an answer, the member who recorded it, and the date on which the guest answered. An
/// anonymous report leaves out the date, and possibly the member.
pub fn describe(route: AnswerRoute, by: &str, date: Option<Date>) -> String {
    let route = name_route(route);
    match date {
        Some(day) => {
            tr!("words-recording", route = route, name = by, day = labels::format_day(day))
        }
        None if by.is_empty() => route.to_owned(),
        None => tr!("words-recording-by", route = route, name = by),
    }
}

/// Returns the guests whose answers count in `review`, with the members who recorded them; `None` if there
/// are none.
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
    (!guests.is_empty()).then(|| tr!("words-recorded-guests", names = guests.join(", ")))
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
        AnswerRoute::Interview => tr!("words-route-interview"),
        AnswerRoute::Mail => tr!("words-route-mail"),
        AnswerRoute::Sheet => tr!("words-route-sheet"),
        AnswerRoute::WebPage => tr!("words-route-web-page"),
        AnswerRoute::Room => tr!("words-route-room"),
    }
}
