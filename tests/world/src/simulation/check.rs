//! Checks during and after a simulation. Ana owns the workspace, and her first device, `ana`, is
//! the reference.
//!
//! The note of every answer begins with `needle-AUTHOR-`, so that checks can search a snapshot for
//! leaked answers.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::{DeviceId, MemberId};
use muster_model::{
    content::{agreement::Agreement, edit::Edit},
    control::{
        ReviewState,
        fold::RejectReason,
        history_event::EventKind,
        op::{Role, Secrecy},
    },
    snapshot::{LaneAccess, Review, Workspace},
};

use super::{RunSummary, Simulation};
use crate::{
    insider::FORGED,
    rng::SeededRng,
    world::{Interruption, SampleAnswer, without_viewer},
};

/// Most devices connected in a ring. More are connected in a tree.
const MAX_RING_DEVICES: usize = 32;

/// Describes the first differences between two snapshots.
pub(super) fn difference(a: &Workspace, b: &Workspace) -> Option<String> {
    if a == b {
        return None;
    }
    let with_sorted_warnings = |workspace: &Workspace| {
        let mut sorted = workspace.clone();
        sorted.warnings.sort_by_cached_key(|it| format!("{it:?}"));
        sorted.warnings.dedup();
        sorted
    };
    let a = with_sorted_warnings(a);
    let b = with_sorted_warnings(b);
    if a == b {
        return None;
    }
    let a = format!("{a:#?}");
    let b = format!("{b:#?}");
    let pairs = a.lines().zip(b.lines()).filter(|(a, b)| a != b).take(3);
    let summary: Vec<String> = pairs.map(|(a, b)| format!("{} / {}", a.trim(), b.trim())).collect();
    Some(if summary.is_empty() { "one snapshot is longer".to_owned() } else { summary.join("; ") })
}

/// Returns the snapshot without warnings, which differ between devices.
fn without_warnings(snapshot: &Workspace) -> Workspace {
    Workspace { warnings: Vec::new(), expired: Vec::new(), ..snapshot.clone() }
}

/// Returns the part of the snapshot that all devices agree on. Each device reports only its own
/// member's sealed answers.
fn shared_part(snapshot: &Workspace) -> Workspace {
    let mut shared =
        Workspace { own_sealed_answers: BTreeSet::new(), ..without_warnings(snapshot) };
    remove_unannounced_answers(&mut shared);
    shared
}

/// Removes the late answers that only their author may be able to read. A demotion voids the
/// announcement of a lane's key, and a finished review takes no new one. The answers that count
/// stay, and are compared.
fn remove_unannounced_answers(snapshot: &mut Workspace) {
    let void = snapshot.events.iter().filter(|it| {
        matches!(it.what.kind, EventKind::AnnouncedKey(_))
            && it.reject_reason == Some(RejectReason::Observer)
    });
    let members: BTreeSet<MemberId> = void.filter_map(|it| it.by).collect();
    for review in snapshot.reviews.values_mut().filter(|it| it.state == ReviewState::Closed) {
        let lanes = Arc::make_mut(review).lanes.values_mut();
        for lane in lanes.filter(|it| members.contains(&it.member)) {
            lane.answers = Arc::default();
            lane.late.clear();
            lane.notes.clear();
        }
    }
}

impl Simulation {
    /// Describes the differences between two views of one device.
    ///
    /// Warnings are ignored after a removal or role change: a running and a restarted device can
    /// then hold different keys, and so warn about different envelopes.
    pub(super) fn difference_after(&self, before: &Workspace, after: &Workspace) -> Option<String> {
        if self.has_removals || !self.roles.is_empty() {
            difference(&without_warnings(before), &without_warnings(after))
        } else {
            difference(before, after)
        }
    }

    /// Checks that no device shows forged or sealed content, and that signatures are valid.
    pub(super) fn check_views(&mut self) -> Result<(), String> {
        for name in self.names.clone() {
            let snapshot = self.world.snapshot(&name);
            self.check_no_forgery(&name, &snapshot)?;
            self.check_sealed(&name, &snapshot)?;
            self.check_signed(&name, &snapshot)?;
            self.check_texts(&name, &snapshot)?;
        }
        Ok(())
    }

    /// Checks that members, roles, invitations and the state of the review come from authorised
    /// operations only.
    fn check_no_forgery(&self, name: &str, snapshot: &Workspace) -> Result<(), String> {
        let people: BTreeSet<&String> =
            self.person_of_device.values().chain(&self.guests).collect();
        let erased = snapshot.members.values().filter(|it| it.is_erased);
        if erased.count() > self.text_orders.erased.len() {
            return Err(format!("{name} shows an erasure that never happened"));
        }
        for member in snapshot.members.values().filter(|it| !it.is_erased) {
            let given_roles = self.roles.get(&member.name);
            let role_is_fine = match member.role {
                Role::Owner => member.name == "ana",
                Role::Respondent => member.name != "ana",
                role @ (Role::Facilitator | Role::Observer) => {
                    given_roles.is_some_and(|it| it.contains(&role))
                }
            };
            if !people.contains(&member.name) || !role_is_fine {
                return Err(format!("{name} is shown {member:?}"));
            }
        }
        if snapshot.invites.values().any(|it| it.name == FORGED) {
            return Err(format!("{name} is shown a forged invitation"));
        }
        if !snapshot.erased_reviews.is_empty() && !self.text_orders.all_notes {
            return Err(format!("{name} shows an erasure that never happened"));
        }
        let Some(review) = snapshot.reviews.get(&self.review) else { return Ok(()) };
        let state_is_fine = match review.state {
            ReviewState::Open => true,
            ReviewState::Revealed => self.revealed,
            ReviewState::Closed => self.closed,
        };
        if !state_is_fine {
            return Err(format!("{name} is shown a review that is {:?}", review.state));
        }
        check_lanes(name, snapshot, review)
    }

    /// Checks that no device reads answers of others before it is allowed to.
    fn check_sealed(&self, name: &str, snapshot: &Workspace) -> Result<(), String> {
        let may_read = self.may_facilitate(name) && self.secrecy == Secrecy::Blind;
        if self.revealed || self.secrecy == Secrecy::Open || may_read {
            return Ok(());
        }
        let Some(review) = snapshot.reviews.get(&self.review) else { return Ok(()) };
        let person = self.person_of_device.get(name);
        let member_name = |member: MemberId| snapshot.members.get(&member).map(|it| &it.name);
        for lane in review.lanes.values().filter(|it| member_name(it.member) != person) {
            let empty = lane.answers.is_empty() && lane.counted.is_empty();
            if lane.access != LaneAccess::Sealed || !empty {
                return Err(format!("{name} reads another member's lane"));
            }
        }
        Ok(())
    }

    /// Checks that no view contains notes of others before the reveal, in any field:
    /// [`Self::check_sealed`] looks at lanes only. Every note names its author.
    fn check_no_plain_text(&mut self) -> Result<(), String> {
        for name in self.names.clone() {
            let person = self.person_of_device.get(&name).cloned().unwrap_or_default();
            if self.may_facilitate(&name) && self.secrecy == Secrecy::Blind {
                continue;
            }
            let text = format!("{:?}", self.world.snapshot(&name));
            let mut notes = text.split("needle-").skip(1).filter_map(|it| it.split_once('-'));
            if let Some((author, _)) = notes.find(|(author, _)| *author != person) {
                return Err(format!("{name} shows a note of {author} before the reveal"));
            }
        }
        Ok(())
    }

    /// Reconnects all devices and checks that they have and show the same.
    pub(super) fn finish(mut self) -> Result<RunSummary, String> {
        self.note_erased_envelopes();
        self.deliver_all()?;
        self.check_traffic()?;
        self.repair()?;
        self.network.disconnect_all();
        self.network.end_partition();
        self.sync_all()?;
        self.choose_sealing();
        self.find_sealed_edits()?;
        if !self.waiting.is_empty() {
            return Err("an edit is still unsent after all devices have synced".to_owned());
        }
        self.check_views()?;
        if !self.revealed && self.secrecy != Secrecy::Open {
            self.check_no_plain_text()?;
        }
        self.check_same_envelopes()?;
        self.check_free_text()?;
        if self.can_be_revealed() {
            let written = self.world.edit("ana", Edit::Reveal(self.review));
            self.revealed |= written.is_ok();
            self.announce_new(0, None)?;
            self.deliver_all()?;
            self.sync_all()?;
            self.check_same_envelopes()?;
            self.check_views()?;
            self.check_nothing_is_late()?;
        }
        let (answers, guest_answers) = self.check_no_answer_is_lost()?;
        let removed = self.removed_devices();
        if self.has_removals && !removed.is_empty() {
            self.check_removed(&removed)?;
        }
        self.check_same_views(&removed)?;
        // All devices show the same by now, so Ana's view is enough for the trace.
        let snapshot = format!("{:?}", self.world.snapshot("ana"));
        self.trace.update(snapshot.as_bytes());
        let envelopes = usize::try_from(self.world.device("ana").replica.index().count());
        Ok(RunSummary {
            envelopes: envelopes.unwrap_or(0),
            messages: self.network.delivered,
            bytes: self.network.bytes,
            attacks: self.attacks,
            failures: self.failures,
            removed: removed.len(),
            erased_texts: self.check_free_text()?,
            devices: self.names.len(),
            answers,
            guest_answers,
            merged_texts: self.texts.merged,
            sealed_later: self.sealed_later,
            trace: *self.trace.finalize().as_bytes(),
        })
    }

    /// Checks that no submitted answer counts as late: all devices had synced before Ana revealed
    /// the review. The check is skipped after removals and role changes, which can leave answers
    /// that can't be submitted.
    fn check_nothing_is_late(&mut self) -> Result<(), String> {
        if self.closed || self.has_removals || !self.roles.is_empty() {
            return Ok(());
        }
        let snapshot = self.world.snapshot("ana");
        let Some(review) = snapshot.reviews.get(&self.review) else { return Ok(()) };
        for lane in review.lanes.values().filter(|it| it.submitted.is_some()) {
            let author = snapshot.members.get(&lane.member).map_or("?", |it| it.name.as_str());
            if !lane.late.is_empty() && !self.attackers.contains(author) {
                return Err(format!(
                    "{author} answered in time, but the answers count as late: {:?}",
                    lane.late
                ));
            }
        }
        Ok(())
    }

    /// Repairs all disks, and restarts devices that stopped.
    fn repair(&mut self) -> Result<(), String> {
        for (n, name) in self.names.clone().into_iter().enumerate() {
            if self.world.device(&name).disk_fault.has_fired() {
                self.world.reopen(&name);
                self.resume(n)?;
            }
            self.world.device(&name).disk_fault.cancel();
        }
        Ok(())
    }

    /// Returns whether Ana can reveal the review. After closing, that is possible only for a blind
    /// one.
    fn can_be_revealed(&mut self) -> bool {
        let snapshot = self.world.snapshot("ana");
        let Some(review) = snapshot.reviews.get(&self.review) else { return false };
        let is_closed = review.state == ReviewState::Closed;
        review.revealed.is_none() && (!is_closed || self.secrecy != Secrecy::Open)
    }

    /// Returns the devices that have been removed, according to Ana's.
    pub(super) fn removed_devices(&mut self) -> BTreeSet<String> {
        let snapshot = self.world.snapshot("ana");
        let remaining: BTreeSet<DeviceId> =
            snapshot.members.values().flat_map(|it| &it.devices).map(|it| it.device).collect();
        let is_gone = |name: &&String| {
            let device = self.world.devices.get(*name);
            device.is_none_or(|it| !remaining.contains(&it.replica.identity().device_id()))
        };
        self.names.iter().filter(is_gone).cloned().collect()
    }

    /// Checks that all remaining readers get a new comment and answer, and that removed ones don't.
    fn check_removed(&mut self, removed: &BTreeSet<String>) -> Result<(), String> {
        const TEXT: &str = "only for remaining members";
        let question = self.question(0);
        let comment = Edit::Comment {
            review: self.review,
            question: question.clone(),
            text: TEXT.to_owned(),
        };
        if self.world.edit("ana", comment).is_err() {
            return Ok(());
        }
        let snapshot = self.world.snapshot("ana").reviews.get(&self.review).cloned();
        let is_visible_to_all =
            self.secrecy == Secrecy::Open || snapshot.is_some_and(|it| it.revealed.is_some());
        // A closed review accepts no answers.
        let answer = SampleAnswer { question, level: 1, note: format!("needle-ana-{TEXT}") };
        let answered = self.world.answer("ana", self.review, &answer).is_ok();
        self.seal_unsent(0)?;
        self.announce_new(0, None)?;
        self.deliver_all()?;
        self.sync_all()?;
        for name in self.names.clone() {
            let snapshot = self.world.snapshot(&name);
            let review = snapshot.reviews.get(&self.review);
            let reads_comment =
                review.is_some_and(|it| it.dossier.comments.iter().any(|(.., text)| *text == TEXT));
            let is_reader = snapshot.reads_notes();
            if reads_comment == removed.contains(&name) {
                return Err(format!(
                    "{name} reads a comment written after the removal: {reads_comment}"
                ));
            }
            let reads_answer = format!("{:?}", review.map(|it| &it.lanes)).contains(TEXT);
            let may_read = answered && !removed.contains(&name);
            if reads_answer && !may_read
                || !reads_answer && may_read && is_visible_to_all && is_reader
            {
                return Err(format!(
                    "{name} reads an answer written after the removal: {reads_answer}"
                ));
            }
        }
        Ok(())
    }

    /// Syncs all devices. After an erasure, the remaining ones sync again among themselves, because
    /// removed devices don't pass everything on.
    fn sync_all(&mut self) -> Result<(), String> {
        let all: Vec<usize> = (0..self.names.len()).collect();
        let mut finished = self.connect_and_deliver(&all)?;
        if self.erases() {
            // Removed devices still request erased content, so they may never finish.
            let removed = self.removed_devices();
            let staying: Vec<usize> =
                all.into_iter().filter(|it| !removed.contains(&self.name(*it))).collect();
            finished = self.connect_and_deliver(&staying)?;
        }
        if finished { Ok(()) } else { Err("the devices never finish their exchange".to_owned()) }
    }

    /// Connects devices in a ring, or many in a tree, and delivers all messages. Returns whether
    /// they finish.
    fn connect_and_deliver(&mut self, devices: &[usize]) -> Result<bool, String> {
        self.network.disconnect_all();
        if devices.len() > MAX_RING_DEVICES {
            let names: Vec<String> = devices.iter().map(|it| self.name(*it)).collect();
            return Ok(self.world.sync_as_tree(&names));
        }
        for (a, b) in devices.iter().zip(devices.iter().cycle().skip(1)) {
            self.connect(*a, *b)?;
        }
        self.deliver_all()?;
        Ok(true)
    }

    /// Checks that all devices have the same envelopes, including all that were reported as saved.
    fn check_same_envelopes(&mut self) -> Result<(), String> {
        let expected = self.world.device("ana").replica.index().root_digest();
        // Removed devices are skipped: they don't learn that content was erased, and keep
        // requesting it.
        let skipped = if self.erases() { self.removed_devices() } else { BTreeSet::new() };
        for name in self.names.clone().into_iter().filter(|it| !skipped.contains(it)) {
            let replica = &self.world.device(&name).replica;
            if replica.index().root_digest() != expected {
                return Err(format!("{name} has other envelopes than ana"));
            }
            if let Some(lost) = self.saved_by.keys().find(|it| !self.keeps(&name, it)) {
                return Err(format!("{name} lacks {lost}, which was reported as saved"));
            }
        }
        let last =
            self.names.iter().rfind(|it| !skipped.contains(*it)).cloned().unwrap_or_default();
        let again = self.world.sync_devices("ana", &last, Interruption::Never);
        if again.records > 0 || again.messages > 2 {
            return Err(format!("a second exchange transfers something: {again:?}"));
        }
        Ok(())
    }

    /// Checks that all devices show the same, also after their state is rebuilt from the log in
    /// another order.
    fn check_same_views(&mut self, removed: &BTreeSet<String>) -> Result<(), String> {
        let review = self.world.snapshot("ana").reviews.get(&self.review).cloned();
        let is_visible_to_all =
            self.secrecy == Secrecy::Open || review.is_none_or(|it| it.revealed.is_some());
        let first = without_viewer(self.world.snapshot("ana"));
        for (n, name) in self.names.clone().into_iter().enumerate() {
            let snapshot = self.world.snapshot(&name);
            let mine = without_viewer(snapshot.clone());
            if is_visible_to_all
                && !removed.contains(&name)
                && let Some(details) = difference(
                    &Self::free_text_for(&snapshot, shared_part(&first)),
                    &Self::free_text_for(&snapshot, shared_part(&mine)),
                )
            {
                return Err(format!("{name} does not show what ana shows: {details}"));
            }
            // A restart verifies all signatures, which is slow. A third of the devices restart, the
            // others only rebuild their state.
            if (n + self.answer_count).is_multiple_of(3) {
                let mut records = self.world.records(&name);
                SeededRng::new(u64::try_from(n).unwrap_or(0)).shuffle(&mut records);
                self.world.restart(&name, &records);
            } else {
                let rebuilt = self.world.device(&name).replica.rebuild_state();
                rebuilt.map_err(|it| it.to_string())?;
            }
            let again = without_viewer(self.world.snapshot(&name));
            if let Some(details) = self.difference_after(&mine, &again) {
                return Err(format!(
                    "{name} shows something else after rebuilding its state: {details}"
                ));
            }
        }
        Ok(())
    }
}

/// Checks that every shown answer was written by the owner of its lane, and that the dossier
/// contains no forgery.
fn check_lanes(name: &str, snapshot: &Workspace, review: &Review) -> Result<(), String> {
    for lane in review.lanes.values() {
        let author = snapshot.members.get(&lane.member).map_or("?", |it| it.name.as_str());
        let own_prefix = format!("needle-{author}-");
        for answer_state in lane.answers.values().chain(lane.counted.values()) {
            for value in std::iter::once(&answer_state.now).chain(&answer_state.conflicting_values)
            {
                let answer = value.answer.as_ref();
                if answer.is_some_and(|it| !it.note.is_empty() && !it.note.starts_with(&own_prefix))
                {
                    return Err(format!("{name} is shown in {author}'s lane: {answer:?}"));
                }
            }
        }
    }
    let dossier = &review.dossier;
    let forged = |it: &Agreement| it.reason.contains(FORGED);
    if dossier.agreed.values().flatten().any(|(agreement, ..)| forged(agreement))
        || dossier.comments.iter().any(|(.., text)| text.contains(FORGED))
    {
        return Err(format!("{name} is shown a forged dossier"));
    }
    Ok(())
}
