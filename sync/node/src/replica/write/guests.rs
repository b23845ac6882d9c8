//! Guests: members without Muster, whose answers a facilitator records.
//!
//! Every envelope needs a device as its author, so a guest gets a *stand-in device* for each
//! *recorder*: a real device that records for them. The recorder derives the stand-in's keys from
//! its own seed and the invitation that admits it, and signs with them. To other members it looks
//! like any other device of a member.

use muster_base::{
    ids::{DeviceId, EnvelopeId, MemberId, NodeId, ReviewId},
    names::is_same_name,
    time::Timestamp,
};
use muster_model::{
    content::edit::{Edit, GuestEdit},
    control::{
        ReviewState,
        fold::RejectReason,
        op::{ControlOp, DeviceCard, Role},
    },
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
};
use muster_scoring::answer::{
    Answer, Recording,
    judgement::{JudgementKey, JudgementValue},
    setting::Setting,
};

use super::{WriteResult, refuse_edit};
use crate::{
    format::{join_request::JoinRequest, keys::identity::Identity, ticket::Ticket},
    replica::{Replica, WriteError, keys::rule::SealingKey},
};

/// Validity of the invitation with which a stand-in device is admitted, in milliseconds.
const ADMISSION_MS: u64 = 60_000;

/// Request to admit a stand-in device.
struct GuestAdmission {
    /// The guest, if they are or were a member already; `None` for a new guest.
    member: Option<MemberId>,
    name: String,
    /// Dimensions that a new guest answers in open reviews.
    dimensions: Vec<NodeId>,
}

impl Replica {
    /// Completes the list of this device's stand-ins, also with those that a copy of this device
    /// admitted.
    pub(in crate::replica) fn find_stand_ins(&mut self) {
        let control = self.state.views.control();
        let me = self.identity.device_id();
        let known = &mut self.state.stand_ins;
        for invite in &control.guest_invites {
            for (device, _) in control.invites.get(invite).into_iter().flat_map(|it| &it.joined) {
                let card =
                    control.device_card(device).or(control.former.get(device).map(|it| &it.card));
                if card.is_some_and(|it| it.recorder == Some(me)) && !known.contains_key(device) {
                    let stand_in = self.identity.for_guest(*invite);
                    known.insert(stand_in.device_id(), stand_in);
                }
            }
        }
    }

    /// Runs `work` with the identity of a stand-in device in place of this device's own, so that
    /// the guest is the author of everything it writes. `work` must not begin or end a transaction.
    pub(in crate::replica) fn run_as<T>(
        &mut self,
        guest: &Identity,
        work: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let own = std::mem::replace(&mut self.identity, guest.clone());
        let result = work(self);
        self.identity = own;
        result
    }

    pub(super) fn edit_guest(&mut self, edit: GuestEdit, now: Timestamp) -> WriteResult {
        match edit {
            GuestEdit::Add { name, dimensions } => self.add_guest(&name, &dimensions, now),
            GuestEdit::Remove { name, dimensions } => {
                self.remove_added_guest(&name, &dimensions, now)
            }
            GuestEdit::SetRoute { review, route, guests } => {
                self.write_routes(review, route, guests, now).map(|()| Vec::new())
            }
            GuestEdit::AssignByName { name, review, nodes } => {
                let member = self.member_called(&name).ok_or(Refusal::AssignedStranger)?;
                self.write_edit(
                    Edit::Assign { review, member, add: nodes, remove: Vec::new() },
                    now,
                )
            }
            GuestEdit::SetJobTitle { name, assessment, review, title } => {
                let member = self.member_called(&name).ok_or(Refusal::AssignedStranger)?;
                let (key, value) = (JudgementKey::JobTitle(member), JudgementValue::Text(title));
                let settings = vec![Setting::Judgement { key, value: Some(value) }];
                self.write_edit(Edit::Set { assessment, review: Some(review), settings }, now)
            }
            GuestEdit::Answer { guest, review, answers, route, date } => {
                let by = self.me().ok_or(Refusal::NotAdmitted)?;
                let answers = with_recording(
                    answers,
                    Some(Recording { route, by, date, sent: None, changed_by: None }),
                );
                self.write_in_lane(review, Some(guest), now, |it| {
                    it.write_answers(review, &answers, now)
                })
            }
            GuestEdit::AnswerByName { name, review, answers, route, date } => {
                let guest = self.member_called(&name).ok_or(Refusal::AssignedStranger)?;
                let has_answers = answers.iter().any(|(_, answer)| answer.is_some());
                let answer = GuestEdit::Answer { guest, review, answers, route, date };
                let mut ids = self.write_edit(Edit::Guest(answer), now)?;
                if has_answers {
                    ids.extend(
                        self.write_edit(Edit::Guest(GuestEdit::Submit { guest, review }), now)?,
                    );
                }
                Ok(ids)
            }
            GuestEdit::Submit { guest, review } => {
                self.write_in_lane(review, Some(guest), now, |it| it.write_submission(review, now))
            }
        }
    }

    /// Adds a guest who answers `dimensions` in the reviews that are open. A guest of this name who
    /// was removed comes back with their answers.
    fn add_guest(&mut self, name: &str, dimensions: &[NodeId], now: Timestamp) -> WriteResult {
        let name = checked_name(name, NamedItem::Member)?;
        let control = self.control();
        let mut members = control.members.values().filter(|it| it.removed.is_none());
        if members.any(|it| is_same_name(&it.name, &name)) {
            return refuse_edit(Refusal::name_taken(NamedItem::Member, &name));
        }
        // No current member has this name, so every match is a removed guest.
        let former_guests =
            control.members.values().filter(|it| it.guest && is_same_name(&it.name, &name));
        let member = former_guests.max_by_key(|it| it.seniority).map(|it| it.id);
        let mut ids = Vec::new();
        let admission = GuestAdmission { member, name, dimensions: dimensions.to_owned() };
        self.admit_guest(admission, now, &mut ids)?;
        // The invitation assigns dimensions only to a new member, so a returning guest is assigned
        // explicitly.
        if let Some(member) = member.filter(|_| !dimensions.is_empty()) {
            for review in self.open_review_ids() {
                let add = dimensions.to_owned();
                let remove = Vec::new();
                ids.push(self.write_op(ControlOp::Assign { review, member, add, remove }, now)?);
            }
        }
        Ok(ids)
    }

    fn remove_added_guest(
        &mut self,
        name: &str,
        dimensions: &[NodeId],
        now: Timestamp,
    ) -> WriteResult {
        let member = self.member_called(name).ok_or(Refusal::AssignedStranger)?;
        if !self.control().members.get(&member).is_some_and(|it| it.guest) {
            return refuse_edit(Refusal::NotAGuest { name: name.to_owned() });
        }
        let mut ids = Vec::new();
        for review in self.open_review_ids() {
            let op = ControlOp::Assign {
                review,
                member,
                add: Vec::new(),
                remove: dimensions.to_owned(),
            };
            ids.push(self.write_op(op, now)?);
        }
        ids.extend(self.write_edit(Edit::Remove(member), now)?);
        Ok(ids)
    }

    fn open_review_ids(&self) -> Vec<ReviewId> {
        let reviews = self.control().reviews.values();
        reviews
            .filter(|it| it.state == ReviewState::Open && it.removed.is_none())
            .map(|it| it.id)
            .collect()
    }

    /// Adds a new guest for each of `names`, even if another member has it. Returns their ids.
    pub(super) fn add_distinct_guests<'a>(
        &mut self,
        names: impl IntoIterator<Item = &'a String>,
        now: Timestamp,
    ) -> Result<Vec<MemberId>, WriteError> {
        let mut members = Vec::new();
        self.write_in_batch(names, |it, name| {
            let admission =
                GuestAdmission { member: None, name: name.clone(), dimensions: Vec::new() };
            let mut ids = Vec::new();
            members.push(MemberId::of_first_device(
                it.admit_guest(admission, now, &mut ids)?.device_id(),
            ));
            Ok(ids)
        })?;
        Ok(members)
    }

    /// Admits a new stand-in device and returns its identity. This device plays both sides of a
    /// normal join: it writes a single-use invitation and redeems it. Adds the written envelopes to
    /// `ids`.
    fn admit_guest(
        &mut self,
        admission: GuestAdmission,
        now: Timestamp,
        ids: &mut Vec<EnvelopeId>,
    ) -> Result<Identity, WriteError> {
        let GuestAdmission { member, name, dimensions } = admission;
        let secret = self.crypto.random_bytes()?;
        let ticket = Ticket::new(self.workspace, secret);
        let invite = ControlOp::Invite {
            invite: ticket.invite_id(),
            role: Role::Respondent,
            member,
            dimensions,
            expires: now.plus_millis(ADMISSION_MS),
            name: name.clone(),
        };
        ids.push(self.write_op(invite, now)?);
        let recorder = self.identity.device_id();
        let guest = self.identity.for_guest(ticket.invite_id());
        let device_name = self.control().device_card(&recorder).map(|it| it.name.clone());
        let card = DeviceCard {
            recorder: Some(recorder),
            ..guest.device_card(&device_name.unwrap_or_default())
        };
        let request = JoinRequest::to_join(&ticket, card, &name, guest.signer());
        ids.extend(self.admit_device(&request, now)?);
        self.state.stand_ins.insert(guest.device_id(), guest.clone());
        Ok(guest)
    }

    /// Returns this device's stand-in for the guest `member`. If there is none yet, admits one and
    /// adds the written envelopes to `ids`.
    fn stand_in_for(
        &mut self,
        member: MemberId,
        now: Timestamp,
        ids: &mut Vec<EnvelopeId>,
    ) -> Result<Identity, WriteError> {
        let control = self.control();
        let Some(guest) = control.members.get(&member) else {
            return refuse_edit(RejectReason::NoSuchMember);
        };
        if guest.removed.is_some() {
            return refuse_edit(RejectReason::MemberRemoved);
        }
        let name = guest.name.clone();
        if !guest.guest {
            return refuse_edit(Refusal::NotAGuest { name });
        }
        let is_theirs = |it: &&Identity| control.devices.get(&it.device_id()) == Some(&member);
        if let Some(known) = self.state.stand_ins.values().find(is_theirs) {
            return Ok(known.clone());
        }
        let admission = GuestAdmission { member: Some(member), name, dimensions: Vec::new() };
        self.admit_guest(admission, now, ids)
    }

    /// Runs `work` as the guest `member`.
    pub(in crate::replica) fn write_for_guest(
        &mut self,
        member: MemberId,
        now: Timestamp,
        work: impl FnOnce(&mut Self) -> WriteResult,
    ) -> WriteResult {
        let mut ids = Vec::new();
        let guest = self.stand_in_for(member, now, &mut ids)?;
        ids.extend(self.run_as(&guest, work)?);
        Ok(ids)
    }

    /// Removes a member. Facilitators who aren't owners can only remove guests: the guest's
    /// stand-in device then writes the removal, as if the guest left.
    pub(super) fn remove_member(&mut self, member: MemberId, now: Timestamp) -> WriteResult {
        let control = self.control();
        let is_guest = control.members.get(&member).is_some_and(|it| it.guest);
        if !is_guest || self.my_role() != Some(Role::Facilitator) {
            return self.write_removal(member, now);
        }
        let mut ids = Vec::new();
        let guest = self.stand_in_for(member, now, &mut ids)?;
        ids.extend(self.run_as(&guest, |it| it.write_removal(member, now))?);
        Ok(ids)
    }

    /// Revokes the stand-in devices of `recorders`. The guests stay, and others can record for
    /// them.
    pub(super) fn revoke_stand_ins_of(
        &mut self,
        key: &SealingKey,
        recorders: &[DeviceId],
        now: Timestamp,
    ) -> WriteResult {
        let cards = self.control().device_cards().map(|(_, card)| card);
        let guest_devices =
            cards.filter(|it| it.recorder.is_some_and(|recorder| recorders.contains(&recorder)));
        let guest_devices: Vec<DeviceId> = guest_devices.map(|it| it.device).collect();
        let mut ids = Vec::new();
        for device in guest_devices {
            let op = ControlOp::Revoke { cutoff: self.log_cutoff(device) };
            // Only owners may revoke others' devices, so a stand-in of this device revokes itself.
            let own = self.state.stand_ins.get(&device).cloned();
            ids.push(match own {
                Some(guest) => self.run_as(&guest, |it| it.write_op_under(key, op, now))?,
                None => self.write_op_under(key, op, now)?,
            });
        }
        Ok(ids)
    }

    /// Revokes stand-in devices whose recorder was removed or is no longer a facilitator. Only
    /// owners do so. Returns whether anything was written.
    ///
    /// Normally they are revoked together with the recorder. One is left over if the member who
    /// removed or demoted the recorder hadn't received its admission yet.
    pub(in crate::replica) fn revoke_orphaned_stand_ins(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        let control = self.control();
        if self.my_role() != Some(Role::Owner) {
            return Ok(false);
        }
        let recorders = control.device_cards().filter_map(|(_, card)| card.recorder);
        let former_recorders: Vec<DeviceId> =
            recorders.filter(|it| control.role_of(it) < Some(Role::Facilitator)).collect();
        if former_recorders.is_empty() {
            return Ok(false);
        }
        self.in_transaction(|it| {
            let key = it.key_for_operations(now)?;
            it.revoke_stand_ins_of(&key, &former_recorders, now)
        })?;
        Ok(true)
    }

    /// Writes the pending key announcements and submissions of stand-in devices, and revokes the
    /// stand-ins of guests who have since joined with a real device. Returns whether anything was
    /// written.
    pub(in crate::replica) fn write_due_for_stand_ins(
        &mut self,
        now: Timestamp,
    ) -> Result<bool, WriteError> {
        self.find_stand_ins();
        let mut wrote = false;
        for guest in self.state.stand_ins.clone().into_values() {
            wrote |= self.write_due_for_lanes(&guest, now)?;
            let member = self.control().current_member_of(&guest.device_id());
            if member.is_some_and(|it| !it.guest) {
                let device = guest.device_id();
                self.in_transaction(|replica| {
                    replica.run_as(&guest, |it| it.revoke_device(device, now))
                })?;
                wrote = true;
            }
        }
        Ok(wrote)
    }
}

/// Sets the `recording` of each answer: who recorded it for a guest, how and when. An answer that
/// already has this route and day keeps its time of sending, and the member who changed it.
pub(super) fn with_recording(
    answers: Vec<(NodeId, Option<Answer>)>,
    recording: Option<Recording>,
) -> Vec<(NodeId, Option<Answer>)> {
    let set_recording = |answer: Answer| {
        let recording = recording.map(|new| {
            let given = answer.recording.filter(|it| (it.route, it.date) == (new.route, new.date));
            Recording { by: new.by, ..given.unwrap_or(new) }
        });
        Answer { recording, ..answer }
    };
    answers.into_iter().map(|(question, answer)| (question, answer.map(set_recording))).collect()
}
