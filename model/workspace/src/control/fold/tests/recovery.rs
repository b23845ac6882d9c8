//! Tests of replaced recovery codes and marked devices. [`Story`] explains the scripts, and
//! `rights` the team.

use expect_test::expect;

use super::{
    rights::{TEAM, check},
    *,
};
use crate::control::fold::MarkReason;

fn fold(text: &str) -> ControlState {
    Story::from_script(&format!("{TEAM}{text}")).fold()
}

#[test]
fn a_code_that_is_known_to_be_replaced_admits_no_device() {
    check(
        "
        n fay replaces-code paper
        p bo replaces-code paper
        old dot recovers one with recovery
        new dot recovers two with paper as bo
        ",
        expect![[r#"
            bo Owner on bo two
            void: fay: ReplacedRecoveryCode: NotOwner
            void: Recovered(Some("ana")): NoProof
            a new key is due
        "#]],
    );
}

#[test]
fn the_code_restores_no_member_who_never_was_an_owner() {
    check(
        "back x recovers x with recovery as ben",
        expect![[r#"
            void: Recovered(Some("ben")): NoSuchMember
        "#]],
    );
}

/// Bo removes Ana. She restores a copy from before, as herself or as Bo, and tries to shut him out.
const FORMER_OWNER: &str = "
    p bo <k replaces-code paper
    rm bo <p removes ana
    back x <k recovers x with recovery as NAME
    own x <back replaces-code mine
    out x <own removes cy
    more x <out revokes bo
";

#[test]
fn a_former_owner_gets_nothing_with_an_old_code_and_an_old_copy() {
    for name in ["ana", "bo"] {
        let story = FORMER_OWNER.replace("NAME", name);
        // Neither an accomplice nor her former device can approve it.
        let control = fold(&format!("{story}c fay approves x\nd ana approves x"));
        assert!(!control.devices.contains_key(&device("x")), "{name}");
        assert_eq!(["ana", "bo", "cy"].map(|it| control.is_owner(member(it))), [false, true, true]);
        assert!(control.devices.contains_key(&device("bo")));
        assert_eq!(control.recovery_card(), Some(&card("paper")));
        assert!(control.suspended_recoveries.contains_key(&op("back")));
    }
}

/// A thief with Ana's laptop makes a new code, while she comes back with the old one.
const THEFT: &str = "
    thief ana <k replaces-code paper
    back rescue <k recovers rescue with recovery
    out rescue <back revokes ana
";

#[test]
fn a_replaced_code_gives_no_rights_whoever_approves_the_device() {
    check(
        THEFT,
        expect![[r#"
            rescue is suspended
            void: Recovered(Some("ana")): CodeReplaced
            void: ?: Revoked("ana", Some("ana")): NotMember
            a new key is due
        "#]],
    );
    for approver in ["dot", "ana", "bo"] {
        let control = fold(&format!("{THEFT}c {approver} approves rescue"));
        assert!(!control.devices.contains_key(&device("rescue")), "{approver}");
    }
}

#[test]
fn a_replacement_that_gains_effect_retires_keys_that_had_seen_it() {
    let story = "
        one one <k recovers one with recovery
        p-one one <one replaces-code code-one
        two two <k recovers two with recovery as bo
        p-two two <two replaces-code code-two
        work fay <p-one begins Security
        fresh fay rekeys fresh
    ";
    assert!(fold(story).current_key().is_some());
    let control = fold(&format!("{story}w1 bo <p-two begins Safety\nw2 cy <p-two begins Privacy"));
    assert_eq!(control.recovery_card(), Some(&card("code-two")));
    assert_eq!(control.current_key(), None);
}

#[test]
fn of_two_holders_of_one_code_the_one_whom_the_team_knew_first_prevails() {
    for (first, second) in [("one", "two"), ("two", "one")] {
        let control = fold(&format!(
            "
            one one <k recovers one with recovery
            p-one one <one replaces-code code-one
            two two <k recovers two with recovery as bo
            p-two two <two replaces-code code-two
            work fay <p-{first} begins Security
            "
        ));
        assert!(control.devices.contains_key(&device(first)));
        assert_eq!(control.suspended_recoveries.keys().collect::<Vec<_>>(), [&op(second)]);
    }
}

#[test]
fn a_new_code_is_needed_once_its_maker_is_no_owner() {
    assert!(!fold("rm ana removes bo").needs_new_recovery_code());
    assert!(fold("rm ana removes ana").needs_new_recovery_code());
    assert!(fold("down bo makes ana respondent").needs_new_recovery_code());
    assert!(!fold("p bo replaces-code paper\nrm bo removes ana").needs_new_recovery_code());
}

/// Ana admits `x` for Ben, and `x` invites `y`. Cy admits `z` for him, and he adds a phone himself.
const FURTHER_DEVICES: &str = "
    ix ana invites ix respondent for ben
    x ben admits x ix
    iy x invites iy respondent for ben
    y x admits y iy
    iz cy invites iz respondent for ben
    z cy admits z iz
    ip ben invites ip respondent for ben
    phone ana admits phone ip
";

#[test]
fn the_inviter_decides_whether_a_device_is_marked() {
    let control = fold(&format!("{FURTHER_DEVICES}r rescue recovers rescue\nout ana revokes x"));
    let reason = |name: &str| control.marks.get(&device(name)).map(|it| it.reason);
    let by = |name: &str| Some(MarkReason::AdmittedBy(member(name)));
    assert_eq!(
        ["ben", "phone", "x", "y", "z", "rescue"].map(reason),
        [None, None, by("ana"), by("ana"), by("cy"), Some(MarkReason::Restored(member("ana")))]
    );
}

#[test]
fn only_an_unmarked_device_of_the_same_member_approves() {
    let is_marked = |approver: &str| {
        fold(&format!("{FURTHER_DEVICES}a {approver} approves x")).marks.contains_key(&device("x"))
    };
    assert_eq!(
        ["ana", "x", "y", "z", "ben", "phone"].map(is_marked),
        [true, true, true, true, false, false]
    );
}

#[test]
fn only_a_guest_without_a_higher_role_gets_a_first_device() {
    for (is_guest, role, is_first) in [
        (true, Role::Respondent, true),
        (false, Role::Respondent, false),
        (true, Role::Owner, false),
    ] {
        let mut control = fold(FURTHER_DEVICES);
        let ben = control.members.get_mut(&member("ben")).unwrap();
        ben.guest = is_guest;
        ben.role = role;
        let mark = control.mark_for(member("ben"), &card("new"), device("ana"), Timestamp(0));
        assert_eq!(mark.unwrap().is_first, is_first);
    }
}
