//! Test of snapshots as bytes.

use super::*;

#[test]
fn a_snapshot_is_read_whole_or_not_at_all() {
    // The review `r` is signed by two members and closed; the review `q` is still open.
    let mut world = sign_off::revealed_world();
    world.signs("z1", "otto").signs("z2", "ana").answers("ben r restore=2");
    world.does("zc fay @2 closes r").answers("ben q restore=2 joiners=4").agrees("fay", "1");
    let shown = world.views("ben").snapshot(&has_every_key);
    assert_eq!(shown.reviews[&review_id("r")].board.late.len(), 1);
    let bytes = shown.to_bytes().unwrap();
    assert_eq!(Workspace::from_bytes(&bytes).unwrap(), shown);
    for end in [0, 1, bytes.len() / 2, bytes.len() - 1] {
        assert!(Workspace::from_bytes(&bytes[..end]).is_none(), "{end} of {} bytes", bytes.len());
    }
    assert!(Workspace::from_bytes(&[&bytes[..], &[0]].concat()).is_none());
}

#[test]
fn a_signed_review_holds_its_answers_once() {
    let mut world = sign_off::revealed_world();
    world.signs("z1", "otto").does("zc fay @2 closes r").agrees("fay", "1");
    let computed = world.views("ben").snapshot(&has_every_key);
    let read = Workspace::from_bytes(&computed.to_bytes().unwrap()).unwrap();
    for shown in [computed, read] {
        let current = &shown.reviews[&review_id("r")];
        let signed = shown.sign_offs[&current.id].signatures[0].review.as_ref().unwrap();
        assert!(current.lanes.values().any(|it| !it.counted.is_empty()));
        for (member, lane) in &current.lanes {
            assert!(Arc::ptr_eq(&lane.counted, &signed.lanes[member].counted));
        }
        assert!(Arc::ptr_eq(current.result.as_ref().unwrap(), signed.result.as_ref().unwrap()));
    }
}
