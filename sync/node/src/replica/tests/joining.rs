//! Tests of joining: the signed name counts, and only one device admits unasked.

use muster_base::ids::StreamId;
use muster_model::control::op::{ControlBody, ControlOp};

use super::*;
use crate::format::envelope::EnvelopeKind;

#[test]
fn the_admitting_device_can_not_change_the_name_of_the_new_member() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    ana.commit_edit(Edit::SetRole { member: member_id(&mut ben), role: Role::Facilitator }, NOW)
        .unwrap();
    let ticket = invite(&mut ana, "Cleo", JoinAs::NewMember, 3);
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
    let payload = ControlBody { parents, at: NOW, op: forged }.encode().unwrap();
    let key = &any_key(&ben, control_key(&ben));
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
fn two_copies_of_an_invitation_admit_one_person_wherever_they_ask() {
    for role in [Role::Respondent, Role::Facilitator, Role::Owner] {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        if role != Role::Respondent {
            ana.commit_edit(Edit::SetRole { member: member_id(&mut ben), role }, NOW).unwrap();
        }
        let ticket = invite(&mut ana, "Cleo", JoinAs::NewMember, 3);
        sync(&mut ana, &mut ben);
        for (host, seed) in [(&mut ben, 3), (&mut ana, 4)] {
            host.answer_join_request(
                &join_request(&ticket, &Identity::from_seed([seed; 32]), "Cleo"),
                NOW,
            )
            .unwrap();
        }
        sync(&mut ana, &mut ben);
        assert_eq!(
            (ben.snapshot().members.len(), ben.snapshot().requests.len()),
            (3, 1),
            "{role:?}"
        );
    }
}
