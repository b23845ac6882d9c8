//! Tests of joining: the signed name counts, and a preview admits no device.

use muster_model::{
    control::op::{ControlBody, ControlOp},
    ids::StreamId,
};

use super::*;
use crate::envelope::EnvelopeKind;

#[test]
fn the_admitting_device_can_not_change_the_name_of_the_new_member() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ticket = invite(&mut ana, JoinAs::NewMember, 3);
    sync(&mut ana, &mut ben);
    let cleo = Identity::from_seed([3; 32]);
    let request = join_request(&ticket, &cleo, "Cleo");
    // Muster refuses to write an invalid admission, so the test writes the envelope itself.
    let forged = ControlOp::Admit {
        invite: request.invite,
        card: request.card.clone(),
        name: "Cleo, head of finance".to_owned(),
        proof: request.proof.clone(),
    };
    assert_eq!(refusal(ben.commit_op(forged.clone(), NOW)), RejectReason::NoProof.into());
    let parents = ben.control().next_parents();
    let payload = ControlBody { parents, at: NOW, op: forged }.encode();
    let key = ben.current_key().unwrap();
    ben.write_envelope(EnvelopeKind::Control, StreamId::CONTROL, key, &payload).unwrap();
    send_records(&mut ben, &mut ana);
    let shown = ana.snapshot();
    assert_eq!(shown.members.len(), 2);
    let has_no_proof =
        |it: &Warning| matches!(it, Warning::NoEffect { why: RejectReason::NoProof, .. });
    assert!(shown.warnings.iter().any(has_no_proof), "{:?}", shown.warnings);
    // The ticket can still be used, with the signed name.
    assert!(matches!(ana.answer_join_request(&request, NOW), Ok(JoinAnswer::Admitted { .. })));
    assert!(ana.snapshot().members.values().any(|it| it.name == "Cleo"));
}

#[test]
fn previewing_a_ticket_does_not_join() {
    let mut ana = new_workspace();
    let ticket = invite(&mut ana, JoinAs::NewMember, 3);
    let cleo = Identity::from_seed([3; 32]);
    let preview = JoinRequest::for_preview(&ticket, cleo.device_card("pad"), cleo.signer());
    assert!(matches!(ana.answer_join_request(&preview, NOW), Ok(JoinAnswer::Preview(_))));
    let join = JoinRequest { is_preview: false, ..preview };
    assert!(matches!(ana.answer_join_request(&join, NOW), Err(WriteError::Refused(_))));
    assert_eq!(ana.snapshot().members.len(), 1);
}
