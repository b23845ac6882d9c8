//! Tests of changed roles, removed members, lost devices and recovery codes.
//!
//! [`Story`] explains the scripts. A line of them is `rm ana <s1 removes ben`: the operation `rm`,
//! by which Ana removes Ben. She had seen `s1` and all before it.
//!
//! `c bo keeps fay e` accepts late work: Fay's operation `e` counts, although her removal hadn't
//! seen it. A member who joined earlier is more *senior*.

use expect_test::{Expect, expect};

use super::*;

/// Ana, Bo and Cy are owners, in order of seniority. Fay is a facilitator; Ben and Dot are
/// respondents.
pub(super) const TEAM: &str = "
    g ana founds Acme
    to ana invites o owner
    tf ana invites f facilitator
    tb ana invites b respondent
    bo ana admits bo o
    cy ana admits cy o
    fay ana admits fay f
    ben ana admits ben b
    dot ana admits dot b
    k ana rekeys k0
";

const ORIGINAL_TEAM: [&str; 6] = [
    "ana Owner on ana",
    "bo Owner on bo",
    "cy Owner on cy",
    "fay Facilitator on fay",
    "ben Respondent on ben",
    "dot Respondent on dot",
];

/// Checks the differences from the original team, and the operations without effect.
#[expect(clippy::needless_pass_by_value, reason = "an expectation is written in the call")]
pub(super) fn check(text: &str, expected: Expect) {
    let shown = control_text(&Story::from_script(&format!("{TEAM}{text}")).fold());
    let differences: Vec<&str> = shown.lines().filter(|it| !ORIGINAL_TEAM.contains(it)).collect();
    expected.assert_eq(&(differences.join("\n") + "\n"));
}

#[test]
fn every_change_of_rights_is_an_event() {
    let story = Story::from_script(&format!(
        "{TEAM}
        a ana makes fay owner
        b ben invites own respondent for ben
        c ben admits phone own
        d ben revokes phone
        e bo revokes ben
        h dot removes dot
        i ana removes cy
        j ana invites x respondent
        l bo removes ana
        m bo uninvites x
        n fay recovers rescue
        q bo replaces-code paper
        "
    ));
    let log = story.fold().log;
    let text: Vec<String> = log.iter().skip(10).map(|it| event_text(&it.what)).collect();
    expect![[r#"
        ana: ChangedRole("fay", Owner)
        ben: PreparedDevice(None)
        JoinedWithDevice("ben")
        ben: Revoked("phone", None)
        bo: Revoked("ben", Some("ben"))
        dot: Left
        ana: Removed("cy")
        ana: Invited(Respondent)
        bo: Removed("ana")
        bo: RevokedInvite(Role(Respondent))
        Recovered(Some("ana"))
        bo: ReplacedRecoveryCode
    "#]]
    .assert_eq(&(text.join("\n") + "\n"));
}

#[test]
fn a_removal_voids_operations_that_the_remover_had_not_seen() {
    check(
        "
        x fay begins Programme
        r fay opens x open ben=it dot=it
        s1 ben <r submits r h
        rm ana <s1 removes ben
        s2 ben <s1 submits r later
        s3 ben <rm submits r defiant
        in ben <s1 invites t respondent for ben
        ph ben <in admits phone t
        ",
        expect![[r#"
            ben Respondent on  removed
            “2026 H2” Open as of 1970-01-01
              ben: it; 0 keys, 0 open, submitted 1 times
              dot: it
            void: ben: Submitted(Some("2026 H2")): AuthorRemoved
            void: ben: PreparedDevice(None): AuthorRemoved
            void: ben: Submitted(Some("2026 H2")): AuthorRemoved
            void: Joined("phone"): AuthorRemoved
            a new key is due
        "#]],
    );
}

#[test]
fn a_removed_member_stays_assigned_if_their_concurrent_answers_are_accepted() {
    check(
        "
        x fay begins Programme
        r fay opens x blind ben=it dot=it
        kb ben <r keys r ben kb
        s ben <kb submits r h
        rm ana <r removes ben
        c ana keeps ben kb s
        ",
        expect![[r"
            ben Respondent on  removed
            “2026 H2” Open as of 1970-01-01
              ben: it; 1 keys, 0 open, submitted 1 times
              dot: it
            a new key is due
        "]],
    );
}

/// Fay runs a review, lets Eve in, and closes it; `rm` stands for a revocation by Ana, who had seen
/// none of it.
const UNSEEN_REVIEW: &str = "
    x fay begins Programme
    t fay invites t respondent
    eve fay admits eve t
    r fay opens x open eve=it
    w eve submits r h
    v0 fay reveals r eve=h
    e fay closes r
";

#[test]
fn a_review_outlasts_the_removal_of_its_author_only_if_an_owner_accepts_it() {
    for revocation in ["removes fay", "revokes fay", "makes fay respondent"] {
        let outcome = |decision: &str| {
            let text = format!("{TEAM}{UNSEEN_REVIEW} rm ana <k {revocation}\n{decision}");
            let control = Story::from_script(&text).fold();
            assert!(!control.members.contains_key(&member("eve")), "an admission is no work");
            control.reviews.get(&ReviewId::of_op(op("r"))).map(|it| it.state)
        };
        assert_eq!(
            outcome("c bo keeps fay x t eve r v0 e"),
            Some(ReviewState::Closed),
            "{revocation}"
        );
        for void in [
            "",
            "c dot keeps fay x r e",
            "c fay <e keeps fay x r e",
            "f ana <rm makes bo respondent\n c bo <e keeps fay x r e",
        ] {
            assert_eq!(outcome(void), None, "{revocation}, {void}");
        }
    }
}

#[test]
fn an_acceptance_keeps_no_operation_that_takes_rights() {
    // Cy's laptop is stolen. Ana revokes it, and Bo accepts all that the thief wrote.
    let control = Story::from_script(&format!(
        "{TEAM}
        x1 cy removes ana
        x2 cy removes ben
        x3 cy replaces-code thief
        x4 cy begins Loot
        rm ana <k revokes cy
        c bo keeps cy x1 x2 x3 x4
        "
    ))
    .fold();
    let is_removed = |name: &str| control.members[&member(name)].removed.is_some();
    assert_eq!(["ana", "ben", "cy"].map(is_removed), [false; 3]);
    assert!(!control.devices.contains_key(&device("cy")));
    assert_eq!(control.recovery_codes.len(), 1);
}

#[test]
fn a_cycle_of_acceptances_and_removals_leaves_nothing_waiting() {
    // Fay and Gil each go on unaware of their own removal, but aware of the other's.
    let control = Story::from_script(&format!(
        "{TEAM}
        tg ana invites g facilitator
        gil ana admits gil g
        r1 ana <gil removes fay
        r2 bo <gil removes gil
        x1 fay <r2 begins One
        x2 gil <r1 begins Two
        c1 cy <x1 keeps fay x1
        c2 cy <x2 keeps gil x2
        "
    ))
    .fold();
    assert_eq!((control.waiting_count, control.assessments.len()), (0, 1));
}

#[test]
fn a_readmitted_member_gets_their_assignments_back() {
    check(
        "
        x fay begins Programme
        r fay opens x blind ben=it+hr dot=it
        rm ana removes ben
        t ana invites back respondent for ben
        a ana admits laptop back
        e ana rekeys k1
        ",
        expect![[r"
            ben Respondent on laptop
            “2026 H2” Open as of 1970-01-01
              ben: hr it
              dot: it
        "]],
    );
}

#[test]
fn operations_that_depend_on_a_voided_invitation_are_void_too() {
    check(
        "
        t fay <k invites t respondent
        rm ana <k removes fay
        eve dot <t admits eve t
        w eve <eve submits x h
        ",
        expect![[r#"
            fay Facilitator on  removed
            void: fay: Invited(Respondent): AuthorRemoved
            void: Joined("eve"): NoSuchInvite
            void: ?: Submitted(None): NotMember
            a new key is due
        "#]],
    );
}

#[test]
fn of_two_owners_who_remove_each_other_the_senior_stays() {
    check(
        "a cy <k removes bo\nb bo <k removes cy",
        expect![[r#"
        cy Owner on  removed
        void: cy: Removed("bo"): AuthorRemoved
        a new key is due
    "#]],
    );
    // This also holds if Bo, the senior, writes his removal later, after other operations.
    check(
        "a cy <k removes bo\nt bo <k invites t respondent\nu bo <t invites u respondent\nb bo <u removes cy",
        expect![[r#"
            cy Owner on  removed
            void: cy: Removed("bo"): AuthorRemoved
            a new key is due
        "#]],
    );
}

/// No two of them are mutual, so seniority decides nothing. A device keeps to one side (see
/// `disputes`).
#[test]
fn a_ring_of_removals_has_no_effect() {
    check(
        "a ana <k removes bo\nb bo <k removes cy\nc cy <k removes ana",
        expect![[r#"
        void: ana: Removed("bo"): Circular
        void: bo: Removed("cy"): Circular
        void: cy: Removed("ana"): Circular
        a new key is due
    "#]],
    );
}

#[test]
fn a_demotion_voids_concurrent_operations_of_the_old_role() {
    check(
        "
        x fay begins Programme
        r fay opens x open ben=it fay=it
        d ana <r makes fay respondent
        c fay <r closes r
        s fay <r submits r h
        p ana makes fay facilitator
        v0 fay reveals r
        q fay closes r
        ",
        expect![[r#"
            “2026 H2” Closed as of 1970-01-01
              ben: it
              fay: it; 0 keys, 0 open, submitted 1 times, counts (LeftOut)
            void: fay: Closed(Some("2026 H2")): NotFacilitator
            a new key is due
        "#]],
    );
}

#[test]
fn of_concurrent_role_changes_the_senior_owner_wins() {
    check(
        "a cy <k makes fay observer\nb bo <k makes fay owner",
        expect![[r#"
        fay Owner on fay
        void: cy: ChangedRole("fay", Observer): Overruled
        a new key is due
    "#]],
    );
}

#[test]
fn a_lost_device_is_revoked_by_its_owner_or_an_owner_and_never_comes_back() {
    check(
        "
        i ben invites own respondent for ben
        c ben admits phone own
        n dot revokes phone
        d ben revokes phone c
        e ben <c invites own2 respondent for ben
        f phone <c invites own3 respondent for ben
        l ana revokes ben
        m ben <d begins Nonsense
        o ana invites back respondent for ben
        p ana admits phone back
        q ana admits laptop back
        ",
        expect![[r#"
            ben Respondent on laptop
            void: ben: PreparedDevice(None): DeviceRevoked
            void: dot: Revoked("phone", Some("ben")): NotOwner
            void: ben: BeganAssessment("Nonsense"): DeviceRevoked
            void: AdmittedDevice { by: "ana", member: "ben", device: "phone" }: DeviceRevoked
            a new key is due
        "#]],
    );
}

#[test]
fn a_removed_member_returns_only_with_an_invitation_that_follows_the_removal() {
    check(
        "
        old ana invites old respondent for ben
        rm ana removes ben
        u dot <rm asks-for ben2 old
        new bo <rm invites new respondent for ben
        v bo admits ben3 new
        blind cy <k invites t respondent for ben
        w cy <blind admits ben4 t
        ",
        expect![[r#"
            ben Respondent on ben3
            void: cy: PreparedDevice(Some("ben")): MemberRemoved
            void: Joined("ben4"): NoSuchInvite
            void: dot: ReceivedRequest("ben"): InviteRevoked
            a new key is due
        "#]],
    );
}

#[test]
fn the_holder_of_a_removed_members_invitation_waits_unless_it_is_for_their_device() {
    check(
        "
        t fay invites t respondent
        u fay invites u respondent for fay
        rm ana removes fay
        a dot asks-for eve t
        b dot asks-for finn t
        c bo admits finn t
        d dot asks-for thief u
        ",
        expect![[r#"
            fay Facilitator on  removed
            finn Respondent on finn
            eve waits
            void: dot: ReceivedRequest("fay"): InviteRevoked
            a new key is due
        "#]],
    );
}

#[test]
fn the_recovery_code_brings_a_removed_founder_back() {
    check(
        "
        rm bo removes ana
        f dot recovers forged forged
        c dot recovers rescue
        again dot recovers rescue
        use rescue <c removes bo
        counter bo <rm revokes rescue
        ",
        expect![[r#"
            ana Owner on rescue
            bo Owner on  removed
            void: bo: RevokedUnknown: AuthorRemoved
            void: Recovered(Some("ana")): NoProof
            void: Recovered(Some("ana")): AlreadyAdmitted
            a new key is due
        "#]],
    );
    // A thief with the founder's first device does not outrank the code.
    check(
        "
        c dot recovers rescue
        use rescue <c revokes ana
        thief ana <c revokes rescue
        more ana <k removes cy
        ",
        expect![[r#"
            ana Owner on rescue
            void: ana: Removed("cy"): DeviceRevoked
            void: ana: Revoked("rescue", None): DeviceRevoked
            a new key is due
        "#]],
    );
    check(
        "c dot recovers dot\nd dot makes ben owner\ne dot <k recovers dot",
        expect![[r#"
        ben Owner on ben
        dot Owner on dot
        void: Recovered(Some("dot")): AlreadyAdmitted
        a new key is due
    "#]],
    );
}

#[test]
fn a_new_key_is_due_until_a_rekey_follows_the_removal() {
    check(
        "a ana removes ben",
        expect![[r"
        ben Respondent on  removed
        a new key is due
    "]],
    );
    check(
        "a ana removes ben\nb ana rekeys k1",
        expect![[r"
        ben Respondent on  removed
    "]],
    );
    check(
        "a ana removes ben\nb fay <k rekeys k1",
        expect![[r"
        ben Respondent on  removed
        a new key is due
    "]],
    );
    check(
        "a ana removes ben\nb ben rekeys k1",
        expect![[r"
        ben Respondent on  removed
        void: ben: ChangedKey: AuthorRemoved
        a new key is due
    "]],
    );
}

#[test]
fn the_recovery_code_makes_a_new_owner_after_the_last_one_has_left() {
    check(
        "
        a bo removes bo
        b cy removes cy
        c ana removes ana
        d fay makes fay owner
        e fay recovers fay
        ",
        expect![[r#"
            ana Owner on  removed
            bo Owner on  removed
            cy Owner on  removed
            fay Owner on fay
            void: fay: ChangedRole("fay", Owner): NotOwner
            a new key is due
        "#]],
    );
}

#[test]
fn a_facilitator_can_not_unmake_the_owner_who_removes_them() {
    for backdated in ["revokes", "removes"] {
        let story = Story::from_script(&format!(
            "{TEAM}
            i fay invites e respondent
            j fay admits eve e
            p ana makes eve owner
            r eve removes fay
            s fay <k {backdated} fay"
        ));
        let control = story.fold();
        assert!(control.is_owner(member("eve")) && control.is_removed(member("fay")));
    }
}

#[test]
fn a_void_admission_retires_keys_unless_its_author_is_no_member() {
    let has_key =
        |text: &str| Story::from_script(&format!("{TEAM}{text}")).fold().current_key().is_some();
    assert!(has_key("a fay admits eve b"));
    assert!(!has_key("a fay admits eve f"));
    assert!(has_key("a eve admits eve b\nb eve removes ben"));
}

/// Fay holds the keys of `dora`, and keeps them when Dora gets a laptop and becomes an owner.
#[test]
fn a_stand_in_device_only_answers_and_leaves() {
    for (line, has_effect) in [
        ("revokes dora", true),
        ("removes ana", false),
        ("makes fay owner", false),
        ("revokes laptop", false),
        ("removes dora", false),
        ("<j removes dora", false),
        ("<j invites spare respondent for dora", false),
    ] {
        let mut story = Story::from_script(&format!(
            "g ana founds Acme
            tf ana invites f facilitator
            fay ana admits fay f
            td fay invites d respondent
            j fay admits dora d
            tl ana invites l respondent for dora
            laptop ana admits laptop l
            p ana makes dora owner
            z dora {line}"
        ));
        if let ControlOp::Admit { card, .. } = &mut story.entries.get_mut(&op("j")).unwrap().body.op
        {
            card.recorder = Some(device("fay"));
        }
        let log = story.fold().log;
        let void: Vec<_> =
            log.iter().filter(|it| it.reject_reason.is_some()).map(|it| it.op).collect();
        assert_eq!(void, if has_effect { Vec::new() } else { vec![op("z")] }, "{line}");
    }
}

#[test]
fn a_key_that_names_other_rights_is_retired() {
    let mut story = Story::from_script(&format!("{TEAM}a ana removes ben\nb ana rekeys k1"));
    let key = story.fold().current_key().unwrap();
    let rights = ControlState::default().rights();
    let entry = story.entries.get_mut(&op("b")).unwrap();
    entry.body.op = ControlOp::ChangeKey { key, rights, group: None };
    assert_eq!(story.fold().current_key(), None);
}
