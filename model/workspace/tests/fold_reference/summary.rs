//! The results that both implementations must agree on, in one form: every id is replaced by its
//! number, see `history`.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{AssessmentId, DeviceId, EditId, EnvelopeId, KeyId, MemberId, ReviewId};
use muster_model::control::{
    ControlState, Member, ReviewState,
    fold::{FoldedLane, FoldedReview, MarkReason},
    op::{LogCutoff, Role, SyncSwitch},
};

use crate::{
    history::{
        self, Cutoffs, DEVICES, Device, HeadSet, HistoryEntry, KeyNumber, NamedItem, OpIndex,
        TicketNumber,
    },
    naive::{Lane, Person, ReferenceFold, Review},
};

/// Result of a history.
///
/// A rename sets a name such as “name 2”, which is listed here as “2”. Names that were never
/// changed are `None` or left out.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Summary {
    workspace_name: Option<String>,
    /// The most senior first.
    people: Vec<PersonSummary>,
    /// Removed devices. For each operation that removed one: the device's last operations that
    /// still count.
    former_devices: BTreeMap<Device, Vec<Vec<OpIndex>>>,
    /// Devices that wait for a decision, with their tickets.
    waiting: BTreeMap<Device, TicketNumber>,
    suspended_recoveries: BTreeSet<OpIndex>,
    /// Marked devices, each with the person who admitted it; `None` if the recovery code did.
    marks: BTreeMap<Device, Option<Device>>,
    /// Texts that are erased if this device wrote them.
    withdrawn: BTreeSet<(u8, Device)>,
    tickets: BTreeMap<TicketNumber, TicketSummary>,
    assessment_names: BTreeMap<OpIndex, String>,
    reviews: BTreeMap<OpIndex, ReviewSummary>,
    control_keys: Vec<KeyNumber>,
    rights_changes: BTreeMap<OpIndex, bool>,
    /// Address and token.
    switches: [Option<SyncSwitch>; 2],
    /// The operations in the order in which they were read, and whether each had an effect.
    log: Vec<(OpIndex, bool)>,
}

#[derive(Debug, PartialEq, Eq)]
struct PersonSummary {
    first_device: Device,
    name: Option<String>,
    devices: Vec<(Device, Option<String>)>,
    is_guest: bool,
    is_erased: bool,
    removed_by: Option<Device>,
    role: Role,
    first_role: Role,
    later_roles: Vec<(Role, Cutoffs)>,
}

#[derive(Debug, PartialEq, Eq)]
struct TicketSummary {
    by: Device,
    revoked: bool,
    exceeded: bool,
    admitted: Vec<(Device, OpIndex)>,
}

#[derive(Debug, PartialEq, Eq)]
struct ReviewSummary {
    name: Option<String>,
    due: u8,
    is_closed: bool,
    /// The standing finishes, the one that is shown first, each with the number of corrections
    /// before it.
    finishes: Vec<(OpIndex, usize)>,
    revealed: Option<OpIndex>,
    removed_by: Option<OpIndex>,
    /// People who are asked to answer.
    assigned: BTreeSet<Device>,
    /// People who are asked to sign, with the person who asked.
    asked_to_sign: BTreeMap<Device, Device>,
    signed: Vec<(OpIndex, Device)>,
    excluded: BTreeSet<Device>,
    lanes: BTreeMap<Device, LaneSummary>,
}

/// The answers of a person, see [`Lane`].
#[derive(Debug, PartialEq, Eq)]
struct LaneSummary {
    keys: Vec<KeyNumber>,
    published_keys: BTreeSet<KeyNumber>,
    submissions: Vec<(OpIndex, HeadSet)>,
    /// The edits that count.
    counted: Option<HeadSet>,
}

impl Summary {
    /// Summarises the result of the fold.
    pub(crate) fn of_fold(entries: &[HistoryEntry], control: &ControlState) -> Self {
        let numbers = Numbers::new(entries);
        let assessments = (0..entries.len()).filter_map(|index| {
            let assessment = control.assessments.get(&AssessmentId::of_op(entries[index].id))?;
            Some((index, corrected_name(&assessment.title)?))
        });
        let reviews = (0..entries.len()).filter_map(|index| {
            let review = control.reviews.get(&ReviewId::of_op(entries[index].id))?;
            Some((index, numbers.summarize_review(review)))
        });
        let mut members: Vec<&Member> = control.members.values().collect();
        members.sort_by_key(|it| it.seniority);
        Self {
            workspace_name: corrected_name(&control.name),
            people: members.into_iter().map(|it| numbers.summarize_member(control, it)).collect(),
            former_devices: numbers.former_devices(control),
            waiting: numbers.waiting_devices(control),
            suspended_recoveries: control
                .suspended_recoveries
                .keys()
                .map(|it| numbers.indexes[it])
                .collect(),
            marks: numbers.marked_devices(control),
            withdrawn: (0..3)
                .flat_map(|text| (0..DEVICES).map(move |by| (text, by)))
                .filter(|&(text, by)| {
                    control.erasure.withdrawn.contains(history::text(text), history::device(by))
                })
                .collect(),
            tickets: numbers.summarize_tickets(control),
            assessment_names: assessments.collect(),
            reviews: reviews.collect(),
            control_keys: control.control_keys.iter().map(|it| key_number(*it)).collect(),
            rights_changes: control
                .rights_changes
                .iter()
                .map(|(op, it)| (numbers.indexes[op], *it))
                .collect(),
            switches: [
                control.direct_route.clone().map(SyncSwitch::Direct),
                control.folder_switch.clone().map(|it| SyncSwitch::Folder(it.name)),
            ],
            log: control
                .log
                .iter()
                .map(|it| (numbers.indexes[&it.op], it.reject_reason.is_none()))
                .collect(),
        }
    }

    /// Summarises the result of the second implementation.
    pub(crate) fn of_reference(reference: &ReferenceFold<'_>) -> Self {
        let name = |item: NamedItem| reference.names.get(&item).map(ToString::to_string);
        let summarize_person = |person: &Person| PersonSummary {
            first_device: person.first_device,
            name: name(NamedItem::Person(person.first_device)),
            devices: person.devices.iter().map(|it| (*it, name(NamedItem::Device(*it)))).collect(),
            is_guest: person.is_guest,
            is_erased: reference.erased.contains(&person.first_device),
            removed_by: person.removed.map(|(_, by)| by),
            role: person.role,
            first_role: person.first_role,
            later_roles: person
                .later_roles
                .iter()
                .map(|(_, role, it)| (*role, it.clone()))
                .collect(),
        };
        let tickets = reference.tickets.iter().map(|(number, it)| {
            let admitted = it.admitted.clone();
            let revoked = it.revoked_by.is_some();
            let exceeded = it.exceeded;
            (*number, TicketSummary { by: it.by, revoked, exceeded, admitted })
        });
        let assessments = reference.assessments.iter();
        let former_devices = reference.former.iter();
        Self {
            workspace_name: name(NamedItem::Workspace),
            people: reference.people.iter().map(summarize_person).collect(),
            former_devices: former_devices.map(|(it, cut)| (*it, cut.cutoffs.clone())).collect(),
            waiting: reference.waiting.clone(),
            suspended_recoveries: reference.still_suspended(),
            marks: reference.marks.clone(),
            withdrawn: reference.withdrawn.clone(),
            tickets: tickets.collect(),
            assessment_names: assessments
                .filter_map(|it| Some((*it, name(NamedItem::Assessment(*it))?)))
                .collect(),
            reviews: reference
                .reviews
                .iter()
                .map(|(at, it)| (*at, summarize_reference_review(reference, *at, it)))
                .collect(),
            control_keys: reference.control_keys.clone(),
            rights_changes: reference.rights_changes.clone(),
            switches: [0, 1]
                .map(|it| Some(history::sync_switch(it, *reference.switches.get(&it)?))),
            log: reference.log.clone(),
        }
    }
}

fn summarize_reference_review(
    reference: &ReferenceFold<'_>,
    at: OpIndex,
    review: &Review,
) -> ReviewSummary {
    ReviewSummary {
        name: reference.names.get(&NamedItem::Review(at)).map(ToString::to_string),
        due: review.due,
        is_closed: reference.is_finished(at, None),
        finishes: reference.standing(at, None).iter().map(|it| (it.index, it.version)).collect(),
        revealed: review.endings.first().copied(),
        removed_by: review.removed_by,
        assigned: review.assigned.clone(),
        asked_to_sign: review.asked_to_sign.clone(),
        signed: review.finishes.iter().flat_map(|it| it.signed.clone()).collect(),
        excluded: review.excluded.iter().map(|&(_, person)| person).collect(),
        lanes: review
            .lanes
            .iter()
            .map(|(whose, lane)| (*whose, summarize_reference_lane(lane)))
            .collect(),
    }
}

fn summarize_reference_lane(lane: &Lane) -> LaneSummary {
    LaneSummary {
        keys: lane.keys.clone(),
        published_keys: lane.published_keys.clone(),
        submissions: lane.submissions.clone(),
        counted: lane.counted,
    }
}

/// Returns a name that an operation corrected, without the word before its number.
fn corrected_name(name: &str) -> Option<String> {
    name.strip_prefix("name ").map(str::to_owned)
}

/// Returns the number of a key. The histories only use numbers below nine.
fn key_number(key: KeyId) -> KeyNumber {
    (0..9).find(|it| history::key(*it) == key).unwrap()
}

/// Converts edits to the bit set that stands for them.
fn head_set(heads: &[EditId]) -> HeadSet {
    let bit =
        |head: &EditId| (0..3).map(|it| 1 << it).find(|it| history::heads(*it) == [*head]).unwrap();
    heads.iter().map(bit).sum()
}

/// Maps real ids back to the small numbers that the histories use.
struct Numbers {
    people: BTreeMap<MemberId, Device>,
    devices: BTreeMap<DeviceId, Device>,
    indexes: BTreeMap<EnvelopeId, OpIndex>,
}

impl Numbers {
    fn new(entries: &[HistoryEntry]) -> Self {
        Self {
            people: (0..DEVICES).map(|it| (history::person(it), it)).collect(),
            devices: (0..DEVICES).map(|it| (history::device(it), it)).collect(),
            indexes: entries.iter().enumerate().map(|(index, it)| (it.id, index)).collect(),
        }
    }

    fn indexes_of(&self, ids: &[EnvelopeId]) -> Vec<OpIndex> {
        ids.iter().map(|it| self.indexes[it]).collect()
    }

    fn summarize_member(&self, control: &ControlState, member: &Member) -> PersonSummary {
        let roles = &control.role_histories[&member.id];
        let cutoffs = |cutoffs: &[LogCutoff]| -> Cutoffs {
            cutoffs
                .iter()
                .map(|it| (self.devices[&it.device], self.indexes_of(&it.heads)))
                .collect()
        };
        let devices = member.devices.iter();
        // The oldest first.
        PersonSummary {
            first_device: self.people[&member.id],
            name: corrected_name(&member.name),
            devices: devices
                .map(|it| (self.devices[&it.device], corrected_name(&it.name)))
                .collect(),
            is_guest: member.guest,
            is_erased: member.is_erased,
            removed_by: member.removed.map(|it| self.people[&it.by]),
            role: member.role,
            first_role: roles.first,
            later_roles: roles.later.iter().map(|it| (it.role, cutoffs(&it.cutoffs))).collect(),
        }
    }

    fn former_devices(&self, control: &ControlState) -> BTreeMap<Device, Vec<Vec<OpIndex>>> {
        let former = control.former.iter().map(|(device, former)| {
            (self.devices[device], former.cutoffs.iter().map(|it| self.indexes_of(it)).collect())
        });
        former.collect()
    }

    fn marked_devices(&self, control: &ControlState) -> BTreeMap<Device, Option<Device>> {
        let admitted_by = |reason: MarkReason| match reason {
            MarkReason::AdmittedBy(member) => Some(self.people[&member]),
            MarkReason::Restored(_) => None,
        };
        control
            .marks
            .iter()
            .map(|(it, mark)| (self.devices[it], admitted_by(mark.reason)))
            .collect()
    }

    fn waiting_devices(&self, control: &ControlState) -> BTreeMap<Device, TicketNumber> {
        let waiting = control.requests.iter().map(|(device, it)| {
            let ticket = (0..9).find(|number| history::ticket(*number) == it.invite);
            (self.devices[device], ticket.unwrap())
        });
        waiting.collect()
    }

    fn summarize_tickets(&self, control: &ControlState) -> BTreeMap<TicketNumber, TicketSummary> {
        let tickets = (0..9).filter_map(|number| {
            let invite = control.invites.get(&history::ticket(number))?;
            let admitted = invite.joined.iter();
            let summary = TicketSummary {
                by: self.people[&invite.by],
                revoked: invite.revoked,
                exceeded: invite.exceeded,
                admitted: admitted
                    .map(|(device, it)| (self.devices[device], self.indexes[&it.op]))
                    .collect(),
            };
            Some((number, summary))
        });
        tickets.collect()
    }

    fn summarize_review(&self, review: &FoldedReview) -> ReviewSummary {
        let signed = review.all_signatures();
        ReviewSummary {
            name: corrected_name(&review.title),
            due: (0..3).find(|it| history::due(*it) == review.due).unwrap(),
            is_closed: review.state == ReviewState::Closed,
            finishes: review
                .standing_finishes()
                .iter()
                .map(|it| (self.indexes[&it.op], it.corrections.len()))
                .collect(),
            revealed: review.reveal.as_ref().map(|it| self.indexes[&it.op]),
            removed_by: review.removed.as_ref().map(|it| self.indexes[&it.op]),
            assigned: review.assignments.keys().map(|it| self.people[it]).collect(),
            asked_to_sign: review
                .asked_to_sign
                .iter()
                .map(|(member, asked)| (self.people[member], self.people[&asked.by]))
                .collect(),
            excluded: self
                .people
                .iter()
                .filter(|&(id, _)| review.is_excluded(*id))
                .map(|(_, person)| *person)
                .collect(),
            signed: signed.map(|it| (self.indexes[&it.op], self.people[&it.by])).collect(),
            lanes: review
                .lanes
                .iter()
                .map(|(member, lane)| (self.people[member], self.summarize_lane(lane)))
                .collect(),
        }
    }

    fn summarize_lane(&self, lane: &FoldedLane) -> LaneSummary {
        // These histories use fake keys: a published key is its own number, repeated 32 times.
        let submissions = lane.submissions.iter();
        LaneSummary {
            keys: lane.keys.iter().map(|it| key_number(*it)).collect(),
            published_keys: lane.published_keys.iter().map(|it| it[0]).collect(),
            submissions: submissions
                .map(|it| (self.indexes[&it.op], head_set(&it.heads)))
                .collect(),
            counted: lane.pinned.as_deref().map(head_set),
        }
    }
}
