//! The table of members in the record.

use muster_core::text::{i18n::tr, labels};

use super::{RecordFacts, cells, columns};
use crate::{
    document::{CellAlign, DocumentCell, Table},
    record::PersonFacts,
};

/// Returns the members with their part in the review; `None` for an imported review.
pub(crate) fn people_table(record: &RecordFacts) -> Option<Table> {
    if record.review.facts.imported {
        return None;
    }
    let header = columns(&[
        (tr!("reports-who"), 24, CellAlign::Start),
        (tr!("reports-role"), 16, CellAlign::Start),
        (tr!("reports-assigned"), 34, CellAlign::Start),
        (tr!("reports-answered"), 14, CellAlign::End),
        (tr!("reports-submitted"), 18, CellAlign::Start),
    ]);
    let rows = record.people.iter().map(person_row).collect();
    Some(Table { caption: String::new(), columns: header, rows })
}

fn person_row(person: &PersonFacts) -> Vec<DocumentCell> {
    let name = match &person.removed {
        Some((day, by)) => {
            tr!("reports-removed", name = &person.name, day = labels::format_day(*day), by = by)
        }
        None => person.name.clone(),
    };
    let name =
        if person.job_title.is_empty() { name } else { format!("{name}, {}", person.job_title) };
    let mut role = labels::role(person.role).to_owned();
    if person.guest {
        role = tr!("reports-guest", role = role);
    }
    if let Some(alarm) = &person.alarm {
        role.push_str(": ");
        role.push_str(alarm);
    }
    let assigned = if person.assigned_titles.is_empty() {
        "–".to_owned()
    } else {
        person.assigned_titles.join(", ")
    };
    let answered = match (person.sealed, person.answered) {
        (true, _) => tr!("reports-is-sealed").to_owned(),
        (false, Some(n)) => n.to_string(),
        (false, None) => "–".to_owned(),
    };
    let submitted = person.submitted.map_or_else(|| "–".to_owned(), labels::format_moment);
    cells([name, role, assigned, answered, submitted])
}
