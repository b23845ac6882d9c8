//! Tests of the move to another relay, as it is read from the control history.

use muster_model::control::op::SyncSwitch;

use super::*;
use crate::format::{
    direct_sync::DirectSync::{self, LocalNetwork, PublicRelays},
    relay::Relay,
};

fn own(host: &str, token: &str) -> DirectSync {
    let url = format!("https://{host}.invalid").parse().unwrap();
    DirectSync::OwnRelay(Relay { url, token: token.parse().ok() })
}

fn day(number: u64) -> Timestamp {
    NOW.plus_millis(number * 86_400_000)
}

fn set(owner: &mut Replica, direct: &DirectSync, at: Timestamp) {
    owner.set_switch(SyncSwitch::Direct(direct.into()), at).unwrap();
}

fn old_relays(replica: &Replica, now: Timestamp) -> Vec<DirectSync> {
    replica.relay_move().map_or_default(|it| it.old_relays(now).to_vec())
}

/// Returns Ana and Ben, who use the public relays.
fn team() -> [Replica; 2] {
    let mut ana = new_workspace();
    set(&mut ana, &PublicRelays, NOW);
    let ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    [ana, ben]
}

#[test]
fn every_device_keeps_the_old_relay_for_thirty_days() {
    let [mut ana, mut ben] = team();
    let earlier = invite(&mut ana, "Cleo", JoinAs::NewMember, 3).invite_id();
    set(&mut ana, &own("new", ""), NOW);
    let later = invite(&mut ana, "Dan", JoinAs::NewMember, 4).invite_id();
    sync(&mut ana, &mut ben);
    assert_eq!(old_relays(&ben, day(29)), [PublicRelays]);
    assert_eq!(old_relays(&ben, day(30)), []);
    let invites = ben.relay_move().unwrap().earlier_invites;
    assert!(invites.contains(&earlier) && !invites.contains(&later));
}

#[test]
fn correcting_the_address_or_the_token_keeps_the_first_relay() {
    let [mut ana, _] = team();
    set(&mut ana, &own("mistyped", ""), NOW);
    set(&mut ana, &own("new", "wrong"), NOW);
    set(&mut ana, &own("new", "right"), NOW);
    assert_eq!(old_relays(&ana, NOW), [PublicRelays, own("mistyped", "")]);
    set(&mut ana, &PublicRelays, day(1));
    assert_eq!(old_relays(&ana, day(1)), [own("mistyped", ""), own("new", "right")]);
    set(&mut ana, &own("next", ""), day(40));
    assert_eq!(old_relays(&ana, day(40)), [PublicRelays]);
}

#[test]
fn an_owner_ends_a_move_but_not_by_making_the_same_one_independently() {
    let [mut ana, mut ben] = team();
    let member = member_id(&mut ben);
    ana.commit_edit(Edit::SetRole { member, role: Role::Owner }, NOW).unwrap();
    sync(&mut ana, &mut ben);
    set(&mut ana, &own("new", ""), NOW);
    set(&mut ben, &own("new", ""), NOW);
    sync(&mut ana, &mut ben);
    assert_eq!(old_relays(&ana, NOW), [PublicRelays]);
    set(&mut ben, &own("new", ""), NOW);
    sync(&mut ana, &mut ben);
    assert_eq!(old_relays(&ana, NOW), []);
}

#[test]
fn no_relay_is_kept_for_a_founder_alone_or_once_relays_were_turned_off() {
    let mut alone = new_workspace();
    set(&mut alone, &PublicRelays, NOW);
    set(&mut alone, &own("new", ""), NOW);
    invite(&mut alone, "Ben", JoinAs::NewMember, 2);
    assert_eq!(alone.relay_move(), None);

    let [mut ana, _] = team();
    for direct in [own("new", ""), LocalNetwork, own("new", "")] {
        set(&mut ana, &direct, NOW);
    }
    assert_eq!(ana.relay_move(), None);
}
