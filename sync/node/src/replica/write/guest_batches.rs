//! The edits for many guests at once, as an import makes them.
//!
//! A guest takes four operations, and checking one folds the whole control history. So the edits
//! are written in stages, with one fold each: admissions, keys, answers with their submissions, and
//! the endings that count late answers.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter::{self, Peekable},
};

use muster_base::{
    ids::{MemberId, ReviewId},
    names::is_same_name,
    time::Timestamp,
};
use muster_model::{
    content::edit::{Contact, Edit, GuestEdit},
    review::size::MAX_PEOPLE,
    rights::refusal::{NamedItem, Refusal},
};

use super::{WriteResult, refuse_edit};
use crate::replica::Replica;

/// Most guests whose routes are written in one edit of the dossier, which has a size limit.
const MAX_ROUTES: usize = 500;

/// Takes the edits that directly follow `first` and are written with it: further assignments, or
/// further edits for guests.
pub(super) fn take_similar(
    first: &Edit,
    rest: &mut Peekable<impl Iterator<Item = Edit>>,
) -> Vec<Edit> {
    let is_similar = |next: &Edit| {
        matches!(
            (first, next),
            (Edit::Guest(_), Edit::Guest(_)) | (Edit::Assign { .. }, Edit::Assign { .. })
        )
    };
    iter::from_fn(|| rest.next_if(is_similar)).collect()
}

impl Replica {
    /// Writes `first` and the [`similar`](take_similar) edits.
    pub(super) fn write_with_similar(
        &mut self,
        first: Edit,
        similar: Vec<Edit>,
        now: Timestamp,
    ) -> WriteResult {
        if similar.is_empty() {
            return self.write_edit(first, now);
        }
        let is_for_guests = matches!(first, Edit::Guest(_));
        let edits = iter::once(first).chain(similar);
        if is_for_guests {
            let edits =
                edits.filter_map(|edit| if let Edit::Guest(it) = edit { Some(it) } else { None });
            self.write_guest_edits(edits.collect(), now)
        } else {
            self.write_in_batch(edits, |it, edit| it.write_edit(edit, now))
        }
    }

    /// Writes `edits`, with the same outcome as one after the other.
    pub(super) fn write_guest_edits(
        &mut self,
        edits: Vec<GuestEdit>,
        now: Timestamp,
    ) -> WriteResult {
        let write = |it: &mut Self, edit| it.write_edit(Edit::Guest(edit), now);
        let mut additions = Vec::new();
        let mut assignments = Vec::new();
        let mut answers = Vec::new();
        let mut names = Vec::<String>::new();
        let mut ids = Vec::new();
        let mut titles = Vec::new();
        let mut routes = BTreeMap::<_, Vec<Contact>>::new();
        for edit in edits {
            match edit {
                GuestEdit::Add { ref name, .. } => {
                    if names.iter().any(|it| is_same_name(it, name)) {
                        return refuse_edit(Refusal::name_taken(NamedItem::Member, name));
                    }
                    // The transaction would refuse them too, but only after minutes of work.
                    if names.len() >= MAX_PEOPLE {
                        return refuse_edit(Refusal::TooManyPeople);
                    }
                    names.push(name.clone());
                    additions.push(edit);
                }
                GuestEdit::AssignByName { .. } => assignments.push(edit),
                GuestEdit::SetJobTitle { .. } => titles.push(edit),
                GuestEdit::Remove { .. } => ids.extend(write(self, edit)?),
                GuestEdit::SetRoute { review, route, guests } => {
                    routes.entry((review, route)).or_default().extend(guests);
                }
                GuestEdit::Answer { .. }
                | GuestEdit::AnswerByName { .. }
                | GuestEdit::Submit { .. } => answers.push(edit),
            }
        }
        ids.extend(self.write_in_batch(additions, write)?);
        ids.extend(self.write_in_batch(assignments, write)?);
        for edit in titles {
            ids.extend(write(self, edit)?);
        }
        for ((review, route), guests) in routes {
            let parts = guests.chunks(MAX_ROUTES).map(|it| GuestEdit::SetRoute {
                review,
                route,
                guests: it.to_vec(),
            });
            ids.extend(self.write_in_batch(parts, write)?);
        }
        let lanes: BTreeSet<_> = answers.iter().filter_map(|it| self.lane_of(it)).collect();
        ids.extend(self.prepare_lanes(&lanes, now)?);
        answers.sort_by_key(|it| matches!(it, GuestEdit::Submit { .. }));
        ids.extend(self.write_in_batch(answers, write)?);
        for review in lanes.iter().map(|&(_, of_review)| of_review).collect::<BTreeSet<_>>() {
            let guests = lanes
                .iter()
                .filter(|&&(_, of_review)| of_review == review)
                .map(|&(guest, _)| guest);
            ids.extend(self.count_late_changes(review, guests.collect(), now)?);
        }
        Ok(ids)
    }

    /// Returns the guest and the review whose answers `edit` writes or submits.
    fn lane_of(&self, edit: &GuestEdit) -> Option<(MemberId, ReviewId)> {
        match edit {
            GuestEdit::Answer { guest, review, .. } | GuestEdit::Submit { guest, review } => {
                Some((*guest, *review))
            }
            GuestEdit::AnswerByName { name, review, .. } => {
                Some((self.member_called(name)?, *review))
            }
            GuestEdit::Add { .. }
            | GuestEdit::Remove { .. }
            | GuestEdit::AssignByName { .. }
            | GuestEdit::SetJobTitle { .. }
            | GuestEdit::SetRoute { .. } => None,
        }
    }

    pub(super) fn member_called(&self, name: &str) -> Option<MemberId> {
        let mut members = self.control().members.values();
        members.find(|it| it.removed.is_none() && is_same_name(&it.name, name)).map(|it| it.id)
    }

    /// Admits the stand-in devices and announces the keys that `lanes` need.
    pub(super) fn prepare_lanes(
        &mut self,
        lanes: &BTreeSet<(MemberId, ReviewId)>,
        now: Timestamp,
    ) -> WriteResult {
        let guests: BTreeSet<MemberId> = lanes.iter().map(|&(guest, _)| guest).collect();
        let mut ids = self.write_in_batch(guests, |it, guest| {
            it.write_for_guest(guest, now, |_| Ok(Vec::new()))
        })?;
        ids.extend(self.write_in_batch(lanes, |replica, &(guest, review)| {
            replica.write_for_guest(guest, now, |it| {
                let mut ids = Vec::new();
                it.lane_key(review, guest, now, &mut ids)?;
                Ok(ids)
            })
        })?);
        Ok(ids)
    }

    /// Calls `write` for each of `items`, and folds their operations once. No item may depend on
    /// another's operations.
    pub(super) fn write_in_batch<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        mut write: impl FnMut(&mut Self, T) -> WriteResult,
    ) -> WriteResult {
        // Sealing them may announce keys, which the batch has to know.
        self.write_unsent_edits()?;
        self.state.views.begin_batch();
        let written: Result<Vec<_>, _> = items.into_iter().map(|it| write(self, it)).collect();
        if let Some(why) = self.state.views.end_batch() {
            return refuse_edit(why);
        }
        let ids = written?.concat();
        self.process_pending();
        Ok(ids)
    }
}
