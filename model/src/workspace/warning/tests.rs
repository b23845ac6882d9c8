//! Test of warnings as bytes.

use super::*;
use crate::{
    control::history_event::{EventKind, InviteDescription},
    control::op::Role,
    ids::EditId,
};

fn samples() -> Vec<Warning> {
    let (ana, review) = (Some("Ana".to_owned()), "H2".to_owned());
    let (device, envelope) = (DeviceId::from_bytes([7; 32]), EnvelopeId::from_bytes([8; 32]));
    let kind = EventKind::RenewedInvite(InviteDescription::Role(Role::Observer));
    let lane = SignedPart::Lane(MemberId::from_bytes([1; 16]));
    let refused = |why| Warning::ChangeRefused { by: None, why };
    vec![
        Warning::NoEffect {
            what: HistoryEvent { who: ana.clone(), kind },
            why: RejectReason::Closed,
        },
        Warning::HistoryWaits(3),
        Warning::ChangesExpired { changes: 2, by: ana.clone(), title: Some(review.clone()) },
        Warning::ExpiredChangesAccepted { changes: 1, by: None, title: None },
        refused(ChangeRefusal::OnlyComments),
        refused(ChangeRefusal::InvalidEdit(EditError::Missing(EditId::from_bytes([1; 32])))),
        Warning::ReviewAlarm {
            member: ana.clone(),
            review: review.clone(),
            alarm: ReviewAlarm::Concurrent,
        },
        Warning::SignatureBroken { by: ana, review, place: lane, whose: None },
        Warning::More(7),
        Warning::InvalidRecord { row: 12, why: EnvelopeFlaw::NewerFormat(9) },
        Warning::InvalidEnvelope { envelope, device, why: EnvelopeFlaw::Pack(PackFlaw::WrongHash) },
        Warning::UnusableKey { key: KeyId::from_bytes([9; 32]), from: vec![device] },
        Warning::ForkedLog(device),
        Warning::EnvelopesWait(3),
        Warning::MissingContent(3),
    ]
}

#[test]
fn warnings_are_read_as_they_were_written() {
    let all = samples();
    let bytes = postcard::to_stdvec(&all).unwrap();
    assert_eq!(postcard::from_bytes::<Vec<Warning>>(&bytes).unwrap(), all);
}
