//! Calendar files (RFC 5545): for a plan, for the user's dates in all workspaces, and for a request
//! for answers.
//!
//! Each date is an all-day entry with a reminder. Its id stays when it is moved or renamed, so
//! importing the file again updates the entry. A routine has only its next date, because the one
//! after it depends on the day when it is done. A plan also has a task for each action, and is in
//! English, whatever the language of the window is.
//!
//! An import removes nothing that a file leaves out, so the entry of a closed action is written as
//! cancelled.
//!
//! Source: RFC 5545, sections 3.6.1 (events) and 3.6.2 (tasks),
//! <https://www.rfc-editor.org/rfc/rfc5545>.

use std::collections::BTreeMap;

use muster_base::time::{Date, Timestamp};
use muster_core::{
    plan::{
        PlanAction,
        dates::{DatedItem, DatedSubject},
    },
    text::i18n::tr,
};
use muster_model::content::action::ActionState;

use super::ExportedAction;

/// Maximum length of a line in bytes, without the line break.
const MAX_LINE: usize = 75;

/// Writes a calendar with an entry for each of `dates` that has a deadline.
pub fn write_dates(dates: &[DatedItem]) -> String {
    write_calendar(&[], dates, "Muster")
}

/// Writes the calendar of `actions` and `dates`, called `title`.
pub(super) fn write_calendar(
    actions: &[ExportedAction],
    dates: &[DatedItem],
    title: &str,
) -> String {
    let mut out = CalendarLines::default();
    out.write_line("BEGIN", "VCALENDAR");
    out.write_line("VERSION", "2.0");
    out.write_line("PRODID", "-//Muster//Plan of action//EN");
    out.write_line("CALSCALE", "GREGORIAN");
    out.write_text("X-WR-CALNAME", title);
    for it in actions {
        write_task(&mut out, it);
    }
    // A workspace that was continued shares actions with its origin. The one that changed last
    // counts.
    let mut dates: Vec<&DatedItem> = dates.iter().filter(|it| it.has_deadline).collect();
    dates.sort_by_key(|it| it.changed);
    let by_id: BTreeMap<_, _> = dates.into_iter().map(|it| (entry_id(it), it)).collect();
    for (id, item) in by_id {
        write_entry(&mut out, &id, item);
    }
    out.write_line("END", "VCALENDAR");
    out.0
}

/// An all-day entry on the day by which a person is asked to answer. It is attached to the mail
/// that asks.
#[derive(Debug, Clone, Copy)]
pub struct CalendarReminder<'a> {
    /// Id of the entry. A calendar replaces an entry with the same id.
    pub id: &'a str,
    pub due: Date,
    pub now: Timestamp,
    pub title: &'a str,
    pub about: &'a str,
}

impl CalendarReminder<'_> {
    /// Writes a calendar with only this entry.
    pub fn to_text(self) -> String {
        let mut out = CalendarLines::default();
        out.write_line("BEGIN", "VCALENDAR");
        out.write_line("VERSION", "2.0");
        out.write_line("PRODID", "-//Muster//Request//EN");
        out.write_line("BEGIN", "VEVENT");
        out.write_line("UID", self.id);
        out.write_line("DTSTAMP", &format_moment(self.now));
        out.write_line("DTSTART;VALUE=DATE", &format_day(self.due));
        out.write_text("SUMMARY", self.title);
        out.write_text("DESCRIPTION", self.about);
        out.write_line("TRANSP", "TRANSPARENT");
        out.write_line("END", "VEVENT");
        out.write_line("END", "VCALENDAR");
        out.0
    }
}

fn write_task(out: &mut CalendarLines, exported: &ExportedAction) {
    let action = &exported.action;
    out.write_line("BEGIN", "VTODO");
    out.write_line("UID", &format!("muster-action-{}", action.id));
    write_change_times(out, action);
    out.write_text("SUMMARY", &action.title);
    write_description(out, exported);
    if let Some(due) = action.due {
        out.write_line("DUE;VALUE=DATE", &format_day(due));
    }
    let (status, completed_on) = match action.status {
        ActionState::Open => ("NEEDS-ACTION", None),
        ActionState::InProgress => ("IN-PROCESS", None),
        ActionState::Done(on) => ("COMPLETED", on),
        ActionState::Dropped(_) => ("CANCELLED", None),
    };
    out.write_line("STATUS", status);
    if let Some(on) = completed_on {
        out.write_line("COMPLETED", &format!("{}T000000Z", format_day(on)));
        out.write_line("PERCENT-COMPLETE", "100");
    }
    out.write_line("END", "VTODO");
}

fn entry_id(item: &DatedItem) -> String {
    match item.subject {
        DatedSubject::Action(id) | DatedSubject::Routine(id) => format!("muster-due-{id}"),
        DatedSubject::Answers => format!("muster-answers-{}", item.review),
        DatedSubject::NextReview => format!("muster-review-after-{}", item.review),
    }
}

fn write_entry(out: &mut CalendarLines, id: &str, item: &DatedItem) {
    let mut summary = format!("{}: {}", item.site, item.title);
    // Some calendars go on showing a cancelled entry.
    if item.is_closed {
        summary = tr!("home-calendar-closed", title = &summary);
    }
    out.write_line("BEGIN", "VEVENT");
    out.write_line("UID", id);
    out.write_line("DTSTAMP", &format_moment(item.changed));
    out.write_line("SEQUENCE", &item.revision.to_string());
    out.write_line("DTSTART;VALUE=DATE", &format_day(item.day));
    out.write_text("SUMMARY", &summary);
    if !item.owner.is_empty() {
        out.write_text("DESCRIPTION", &tr!("home-calendar-owner", name = &item.owner));
    }
    out.write_line("TRANSP", "TRANSPARENT");
    if item.is_closed {
        out.write_line("STATUS", "CANCELLED");
    } else {
        out.write_line("BEGIN", "VALARM");
        out.write_line("ACTION", "DISPLAY");
        // At nine in the morning of the day before.
        out.write_line("TRIGGER", "-PT15H");
        out.write_text("DESCRIPTION", &summary);
        out.write_line("END", "VALARM");
    }
    out.write_line("END", "VEVENT");
}

/// Writes the dates of creation and change. A calendar keeps the entry with the higher sequence
/// number.
fn write_change_times(out: &mut CalendarLines, action: &PlanAction) {
    let at = |time: Option<&Timestamp>| format_moment(time.copied().unwrap_or_default());
    let last = action.change_times.iter().max();
    out.write_line("DTSTAMP", &at(last));
    out.write_line("CREATED", &at(action.change_times.first()));
    out.write_line("LAST-MODIFIED", &at(last));
    out.write_line("SEQUENCE", &action.change_times.len().saturating_sub(1).to_string());
}

fn write_description(out: &mut CalendarLines, exported: &ExportedAction) {
    let action = &exported.action;
    let parts = [
        ("", action.description.as_str()),
        ("About: ", &action.about),
        ("Finding: ", &exported.finding),
        ("Severity: ", exported.severity),
        ("Reason: ", &exported.reason),
        ("Owner: ", &action.owner_name),
        ("Email: ", &exported.address),
    ];
    let filled = parts.into_iter().filter(|(_, text)| !text.is_empty());
    let lines: Vec<_> = filled.map(|(label, text)| format!("{label}{text}")).collect();
    if !lines.is_empty() {
        out.write_text("DESCRIPTION", &lines.join("\n"));
    }
    if !action.owner_name.is_empty() {
        out.write_text("CONTACT", &action.owner_name);
    }
}

fn format_day(date: Date) -> String {
    date.to_string().replace('-', "")
}

fn format_moment(at: Timestamp) -> String {
    at.format_utc("%Y%m%dT%H%M%SZ")
}

/// Text of a calendar file with folded lines.
#[derive(Default)]
struct CalendarLines(String);

impl CalendarLines {
    /// Writes a property whose value is text, with special characters escaped.
    fn write_text(&mut self, name: &str, text: &str) {
        let mut escaped = String::with_capacity(text.len());
        for character in text.replace("\r\n", "\n").chars() {
            match character {
                '\\' | ';' | ',' => escaped.extend(['\\', character]),
                '\n' | '\r' => escaped.push_str("\\n"),
                '\t' => escaped.push(' '),
                it if it.is_control() => {}
                it => escaped.push(it),
            }
        }
        self.write_line(name, &escaped);
    }

    /// Writes a property, folded into lines of at most [`MAX_LINE`] bytes.
    fn write_line(&mut self, name: &str, value: &str) {
        let mut remaining = MAX_LINE;
        for character in name.chars().chain([':']).chain(value.chars()) {
            if character.len_utf8() > remaining {
                self.0.push_str("\r\n ");
                remaining = MAX_LINE - 1;
            }
            remaining -= character.len_utf8();
            self.0.push(character);
        }
        self.0.push_str("\r\n");
    }
}
