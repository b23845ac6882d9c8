//! Converts a random history into the control entries that the real fold reads. Keys and proofs are
//! fakes.

use std::collections::BTreeMap;

use muster_base::{
    ids::{AssessmentId, EnvelopeId, FrameworkHash, ReviewId},
    time::Timestamp,
};
use muster_model::control::op::{
    ControlBody, ControlEntry, ControlOp, DeviceCard, Endorsement, LogCutoff, RenameTarget,
    ReplyClaim, RevealedLane, RightsDigest, SignedState,
};

use crate::history::{
    CodeNumber, Device, HeadSet, HistoryEntry, NamedItem, OpIndex, Operation, code, device, due,
    heads, key, node, person, revealed_key, text, ticket,
};

/// Milliseconds per day.
const DAY: u64 = 86_400_000;

/// Returns the history as the fold reads it.
pub(crate) fn control_entries(entries: &[HistoryEntry]) -> BTreeMap<EnvelopeId, ControlEntry> {
    let sign = |entry: &HistoryEntry| {
        let parents = entry.parents.iter().map(|it| entries[*it].id).collect();
        let body =
            ControlBody { parents, at: Timestamp(entry.at * DAY), op: control_op(entries, entry) };
        (entry.id, ControlEntry { id: entry.id, author: device(entry.by), sealing_key: None, body })
    };
    entries.iter().map(sign).collect()
}

fn card(number: Device) -> DeviceCard {
    DeviceCard {
        device: device(number),
        recipient: "age1".to_owned(),
        endpoint: *device(number).as_bytes(),
        name: number.to_string(),
        recorder: None,
    }
}

fn code_card(number: CodeNumber) -> DeviceCard {
    DeviceCard { device: code(number), ..card(0) }
}

fn control_op(entries: &[HistoryEntry], entry: &HistoryEntry) -> ControlOp {
    let ids = |indexes: &[OpIndex]| indexes.iter().map(|it| entries[*it].id).collect::<Vec<_>>();
    let cutoff = |(number, heads): &(Device, Vec<OpIndex>)| LogCutoff {
        device: device(*number),
        heads: ids(heads),
    };
    let review_at = |index: OpIndex| ReviewId::of_op(entries[index].id);
    let assessment_at = |index: OpIndex| AssessmentId::of_op(entries[index].id);
    let proof = |is_valid: bool| if is_valid { b"ok".to_vec() } else { b"no".to_vec() };
    match &entry.operation {
        Operation::Genesis => ControlOp::Genesis {
            workspace: "w".to_owned(),
            member: entry.by.to_string(),
            card: card(entry.by),
            recovery: code_card(0),
            nonce: [0; 16],
        },
        Operation::Invite { ticket: number, role, member, asked, until } => ControlOp::Invite {
            invite: ticket(*number),
            role: *role,
            member: member.map(person),
            dimensions: asked.then(node).into_iter().collect(),
            expires: Timestamp(until * DAY),
            name: String::new(),
        },
        Operation::RevokeInvite(number) => ControlOp::RevokeInvite { invite: ticket(*number) },
        Operation::Request { device, ticket: number, is_proven } => ControlOp::Request {
            invite: ticket(*number),
            card: card(*device),
            name: device.to_string(),
            proof: proof(*is_proven),
        },
        Operation::Admit { device, ticket: number, is_proven } => ControlOp::Admit {
            invite: ticket(*number),
            card: card(*device),
            name: device.to_string(),
            proof: proof(*is_proven),
        },
        Operation::AdmitStandIn { device: stand_in, ticket: number, recorder } => {
            ControlOp::Admit {
                invite: ticket(*number),
                card: DeviceCard { recorder: Some(device(*recorder)), ..card(*stand_in) },
                name: stand_in.to_string(),
                proof: proof(true),
            }
        }
        Operation::Refuse(who) => ControlOp::Refuse { device: device(*who) },
        Operation::SetRole(who, role, cutoffs) => {
            let cutoffs = cutoffs.iter().map(cutoff).collect();
            ControlOp::SetRole { member: person(*who), role: *role, cutoffs }
        }
        Operation::Remove(who, cutoffs) => ControlOp::Remove {
            member: person(*who),
            cutoffs: cutoffs.iter().map(cutoff).collect(),
        },
        Operation::Revoke(number, heads) => {
            ControlOp::Revoke { cutoff: LogCutoff { device: device(*number), heads: ids(heads) } }
        }
        Operation::DecideWork(who, late, decision) => ControlOp::DecideWork {
            device: device(*who),
            envelopes: ids(late),
            decision: *decision,
        },
        Operation::Recover(who, number, owner) => {
            // A proof names the code, so that it is valid for this one only.
            let proof = number.map_or_else(|| proof(false), |it| code(it).as_bytes().to_vec());
            ControlOp::Recover { card: card(*who), owner: person(*owner), proof }
        }
        Operation::SetSync(switch, position) => {
            ControlOp::SetSync(crate::history::sync_switch(*switch, *position))
        }
        Operation::ApproveDevice(who) => ControlOp::ApproveDevice { device: device(*who) },
        Operation::ReplaceRecovery(number) => {
            ControlOp::ReplaceRecovery { recovery: code_card(*number) }
        }
        Operation::CreateAssessment => ControlOp::CreateAssessment {
            framework: FrameworkHash::from_bytes([0; 32]),
            title: "t".to_owned(),
            scope: String::new(),
        },
        Operation::OpenReview(assessment, secrecy, people) => ControlOp::OpenReview {
            assessment: assessment_at(*assessment),
            title: "r".to_owned(),
            secrecy: *secrecy,
            due: None,
            assignments: people.iter().map(|it| (person(*it), node())).collect(),
            date: None,
        },
        Operation::Assign { review, person: number, is_asked } => {
            let (add, remove) =
                if *is_asked { (vec![node()], vec![]) } else { (vec![], vec![node()]) };
            ControlOp::Assign { review: review_at(*review), member: person(*number), add, remove }
        }
        Operation::LaneKey { review, whose, key: number, openly } => ControlOp::LaneKey {
            review: review_at(*review),
            member: person(*whose),
            key: key(*number),
            open: openly.then_some([*number; 32]),
        },
        Operation::Submit { review, heads: set, keeps_earlier } => ControlOp::Submit {
            review: review_at(*review),
            heads: heads(*set),
            keeps_earlier: *keeps_earlier,
        },
        Operation::Reveal(review, lanes) => {
            let lane = |(who, set): &(Device, HeadSet)| RevealedLane {
                member: person(*who),
                key: Some([revealed_key(*set); 32]),
                heads: heads(*set),
            };
            ControlOp::Reveal {
                review: review_at(*review),
                lanes: lanes.iter().map(lane).collect(),
            }
        }
        Operation::ExcludeAnswers(review, who) => {
            ControlOp::ExcludeAnswers { review: review_at(*review), member: person(*who) }
        }
        Operation::Finish { review, listed, replaces, is_signed } => ControlOp::Finish {
            review: review_at(*review),
            state: SignedState {
                lanes: listed
                    .iter()
                    .map(|(who, set)| (person(*who), heads(*set).into_iter().collect()))
                    .collect(),
                assignments: listed.keys().map(|it| (person(*it), [node()].into())).collect(),
                ..SignedState::empty(Timestamp(0).date())
            },
            replaces: ids(replaces),
            signature: is_signed.then(Endorsement::default),
        },
        Operation::CorrectReview(review) => {
            ControlOp::CorrectReview { review: review_at(*review), reason: String::new() }
        }
        Operation::DiscardCorrection(review) => {
            ControlOp::DiscardCorrection { review: review_at(*review) }
        }
        Operation::DeliverReply { review, device, whose, heads: set, length, is_proven } => {
            ControlOp::DeliverReply {
                invite: ticket(0),
                card: card(*device),
                claim: ReplyClaim {
                    review: review_at(*review),
                    member: person(*whose),
                    key: key(0),
                    heads: heads(*set),
                    length: u32::from(*length),
                    at: Timestamp(0),
                },
                proof: proof(*is_proven),
            }
        }
        Operation::EraseNotes(review, number) => {
            ControlOp::EraseNotes { review: review_at(*review), envelopes: vec![text(*number)] }
        }
        Operation::WithdrawFreeText(review, who, number) => ControlOp::WithdrawFreeText {
            review: review_at(*review),
            member: person(*who),
            envelopes: vec![text(*number)],
        },
        Operation::Erase(who) => ControlOp::Erase { member: person(*who) },
        Operation::Unknown => ControlOp::Newer,
        Operation::ChooseSide => ControlOp::ChooseSide { against: Vec::new() },
        Operation::AskToSign(review, wanted, unwanted) => {
            let [add, remove] =
                [wanted, unwanted].map(|people| people.iter().map(|it| person(*it)).collect());
            ControlOp::AskToSign { review: review_at(*review), add, remove }
        }
        Operation::Sign(review, finish) => ControlOp::Sign {
            review: review_at(*review),
            finish: entries[*finish].id,
            signature: Endorsement::default(),
        },
        Operation::ChangeKey(number) => {
            ControlOp::ChangeKey { key: key(*number), rights: RightsDigest::default(), group: None }
        }
        Operation::Rename(item, number) => {
            let of = match item {
                NamedItem::Workspace => RenameTarget::Workspace,
                NamedItem::Person(who) => RenameTarget::Member(person(*who)),
                NamedItem::Device(it) => RenameTarget::Device(device(*it)),
                NamedItem::Assessment(it) => RenameTarget::Assessment(assessment_at(*it)),
                NamedItem::Review(it) => RenameTarget::Review(review_at(*it)),
            };
            ControlOp::Rename { of, to: format!("name {number}") }
        }
        Operation::SetDue(review, number) => {
            ControlOp::SetDue { review: review_at(*review), due: due(*number) }
        }
        Operation::RemoveReview(review) => ControlOp::RemoveReview { review: review_at(*review) },
        Operation::RestoreReview(review) => ControlOp::RestoreReview { review: review_at(*review) },
    }
}
