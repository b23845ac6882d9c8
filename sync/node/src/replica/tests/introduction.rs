//! Tests of introductions, and of the switches in the control history.

use muster_model::control::op::{DirectRoute, SyncSwitch};

use super::*;
use crate::format::direct_sync::DirectSync;

fn endpoint_of(replica: &Replica) -> [u8; 32] {
    replica.identity().device_card("").endpoint
}

fn introduce(newcomer: &mut Replica, to: &mut Replica) -> bool {
    let introduction = newcomer.pack_introduction().unwrap();
    to.accept_introduction(&endpoint_of(newcomer), &introduction).unwrap()
}

#[test]
fn an_older_member_accepts_a_newcomer_who_joined_after_a_change_of_key() {
    let mut ana = new_workspace();
    let mut max = join(&mut ana, "Max", 2, JoinAs::NewMember);
    let mut ben = join(&mut ana, "Ben", 3, JoinAs::NewMember);
    ana.commit_edit(Edit::Remove(member_id(&mut max)), NOW).unwrap();
    let mut cleo = join(&mut ana, "Cleo", 4, JoinAs::NewMember);
    assert!(introduce(&mut cleo, &mut ben));
    assert_eq!(ben.snapshot().members, ana.snapshot().members);
}

#[test]
fn an_introduction_that_does_not_admit_its_sender_leaves_nothing_behind() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let before = ben.index().count();
    let stolen = cleo.pack_introduction().unwrap();
    for introduction in [stolen.as_slice(), &stolen[..stolen.len() / 2], b""] {
        assert!(!ben.accept_introduction(&[9; 32], introduction).unwrap());
    }
    assert_eq!(ben.index().count(), before);

    // Cleo withholds her removal, which Ben knows.
    invite(&mut ana, "Ben", JoinAs::NewMember, 4);
    ana.commit_edit(Edit::Remove(member_id(&mut cleo)), NOW).unwrap();
    sync(&mut ana, &mut ben);
    let before = ben.index().count();
    invite(&mut cleo, "Ben", JoinAs::OwnDevice, 5);
    assert!(!introduce(&mut cleo, &mut ben));
    assert_eq!(ben.index().count(), before);
}

#[test]
fn only_an_owner_sets_the_switches_and_each_keeps_its_own_position() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    ana.set_switch(SyncSwitch::Direct(DirectRoute::PublicRelays), NOW).unwrap();
    ana.set_switch(SyncSwitch::Folder(Some("Team".to_owned())), NOW).unwrap();
    sync(&mut ana, &mut ben);
    ben.set_switch(SyncSwitch::Direct(DirectRoute::Off), NOW).unwrap_err();
    assert_eq!(ben.direct_sync(), Some(DirectSync::PublicRelays));
    assert_eq!(ben.team_folder().as_deref(), Some("Team"));
}
