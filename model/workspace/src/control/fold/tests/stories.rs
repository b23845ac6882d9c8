//! Tests of common histories of a workspace.
//!
//! [`Story`] explains the scripts. A line of them is `t2 ana invites c respondent`: the operation
//! `t2`, by which Ana makes the invitation `c` for a respondent.

use expect_test::{Expect, expect};

use super::*;

#[expect(clippy::needless_pass_by_value, reason = "an expectation is written in the call")]
fn check(text: &str, expected: Expect) {
    expected.assert_eq(&control_text(&Story::from_script(text).fold()));
}

/// Ana founds, Fay facilitates, Ben and Cleo answer, Otto watches.
const TEAM: &str = "
    g ana founds Acme
    tf ana invites f facilitator
    tb ana invites b respondent
    tc ana invites c respondent
    to ana invites o observer
    fay ana admits fay f
    ben fay admits ben b
    cleo fay admits cleo c
    otto fay admits otto o
";

/// Checks the team after the script `text`. An unchanged team is left out.
#[expect(clippy::needless_pass_by_value, reason = "an expectation is written in the call")]
fn check_team(text: &str, expected: Expect) {
    let shown = control_text(&Story::from_script(&format!("{TEAM}{text}")).fold());
    let team = "ana Owner on ana
fay Facilitator on fay
ben Respondent on ben
cleo Respondent on cleo
otto Observer on otto
";
    expected.assert_eq(shown.strip_prefix(team).unwrap_or(&shown));
}

#[test]
fn every_operation_is_an_event() {
    let story = Story::from_script(&format!(
        "{TEAM}
        x1 fay begins Security programme
        x2 fay opens x1 blind ben=people+it cleo=it
        x3 ben keys x2 ben kb
        x4 fay keys x2 ben kb
        x5 fay assigns x2 cleo room it
        x6 ben submits x2 h1
        x7 fay reveals x2 ben=h1
        x9 fay closes x2
        y1 ana rekeys k1
        y2 ana rekeys k2
        y3 ana invites many respondent
        y4 ben invites second respondent for ben
        y5 ana invites lost respondent for ben
        y6 cleo asks-for dan many
        y7 ana refuses dan
        y8 ana uninvites many
        y9 ben admits ben2 second
        "
    ));
    let log = story.fold().log;
    let text: Vec<String> = log.iter().map(|it| event_text(&it.what)).collect();
    expect![[r#"
        ana: Founded("Acme")
        ana: Invited(Facilitator)
        ana: Invited(Respondent)
        ana: Invited(Respondent)
        ana: Invited(Observer)
        Joined("fay")
        Joined("ben")
        Joined("cleo")
        Joined("otto")
        fay: BeganAssessment("Security programme")
        fay: OpenedReview("2026 H2")
        ben: AnnouncedKey(Some("2026 H2"))
        fay: PassedKey("ben", Some("2026 H2"))
        fay: Assigned { member: "cleo", add: NameSummary { first: ["room"], more: 0 }, remove: NameSummary { first: ["it"], more: 0 }, review: Some("2026 H2") }
        ben: Submitted(Some("2026 H2"))
        fay: Revealed(Some("2026 H2"))
        fay: Closed(Some("2026 H2"))
        ana: SetKey
        ana: ChangedKey
        ana: Invited(Respondent)
        ben: PreparedDevice(None)
        ana: PreparedDevice(Some("ben"))
        cleo: ReceivedRequest("dan")
        ana: Refused(Some("dan"))
        ana: RevokedInvite(Role(Respondent))
        JoinedWithDevice("ben")
    "#]]
    .assert_eq(&(text.join("\n") + "\n"));
}

#[test]
fn the_team_joins() {
    check(
        TEAM,
        expect![[r"
        ana Owner on ana
        fay Facilitator on fay
        ben Respondent on ben
        cleo Respondent on cleo
        otto Observer on otto
    "]],
    );
}

#[test]
fn a_respondent_admits_no_other_person() {
    check(
        "
        g ana founds Acme
        t1 ana invites b respondent
        t2 ana invites c respondent
        a1 ana <t1 admits ben b
        a2 ana <t2 admits cleo c
        c1 ben <a1,t2 admits dan c
        c2 cleo <a2 admits eve c
        d1 cleo <a2 admits finn b
        ",
        expect![[r#"
            ana Owner on ana
            ben Respondent on ben
            cleo Respondent on cleo
            void: Joined("dan"): NotFacilitator
            void: Joined("finn"): NotFacilitator
            void: Joined("eve"): NotFacilitator
        "#]],
    );
}

/// Fay and Ana decide on the same invitations without knowing of each other.
const CONCURRENT_ADMISSIONS: &str = "
    t ana invites t respondent
    u ana <t invites u respondent
    x ana <u uninvites t
    d ana <x admits dan u
    e fay <u admits eve t
    f fay <e admits finn u
    b ben <u admits gil t
    c cleo <u admits hal u
";

#[test]
fn a_person_whom_a_facilitator_let_in_stays_though_the_ticket_is_revoked_or_used_elsewhere() {
    check_team(
        CONCURRENT_ADMISSIONS,
        expect![[r#"
            dan Respondent on dan
            eve Respondent on eve
            finn Respondent on finn
            void: Joined("gil"): NotFacilitator
            void: Joined("hal"): NotFacilitator
        "#]],
    );
    let joined = |script: &str, ticket: &str| {
        let control = Story::from_script(&format!("{TEAM}{script}")).fold();
        let found = &control.invites[&invite(ticket)];
        let devices = found.joined.iter();
        let names = devices.map(|(it, _)| control.device_card(it).unwrap().name.clone());
        (found.exceeded, names.collect::<Vec<_>>().join(" "))
    };
    let result = |exceeded, names: &str| (exceeded, names.to_owned());
    assert_eq!(joined(CONCURRENT_ADMISSIONS, "b"), result(false, "ben"));
    assert_eq!(joined(CONCURRENT_ADMISSIONS, "t"), result(true, "eve"));
    assert_eq!(joined(CONCURRENT_ADMISSIONS, "u"), result(true, "dan finn"));
    // The same if the senior lets a member in, and the junior revokes.
    let junior = "t ana invites t respondent\ne ana <t admits eve t\nx fay <t uninvites t";
    assert_eq!(joined(junior, "t"), result(true, "eve"));
    // The invitation isn't `exceeded` if the author of the revocation had seen the admission.
    let known = "t ana invites t respondent\ne fay <t admits eve t\nx ana <e uninvites t";
    assert_eq!(joined(known, "t"), result(false, "eve"));
    // Nor if a request was accepted by someone who knew of the revocation or the first use.
    for earlier in ["uninvites t", "admits dan t"] {
        for (seen, is_exceeded) in [("x", false), ("t", true)] {
            let script = format!(
                "t ana invites t respondent\nx ana {earlier}\nq fay <{seen} asks-for eve t\ne fay <q admits eve t"
            );
            assert_eq!(joined(&script, "t").0, is_exceeded, "{script}");
        }
    }
}

#[test]
fn forged_and_unknown_tickets_are_rejected() {
    check_team(
        "
        x1 ana invites t respondent until 100
        x2 fay admits in-time t
        x4 fay admits thief t forged
        x5 ana <g admits unseen t
        x9 fay admits nobody nothing
        ",
        expect![[r#"
            in-time Respondent on in-time
            void: Joined("unseen"): NoSuchInvite
            void: Joined("thief"): NoProof
            void: Joined("nobody"): NoSuchInvite
        "#]],
    );
}

#[test]
fn a_request_waits_for_a_reason_unless_the_first_inviter_admits_it() {
    use muster_base::time::Timestamp;

    use crate::control::WaitReason::*;
    for (before, terms, after, reason, admits) in [
        ("", "respondent named dan", "", InviterAway, true),
        ("", "observer named dan", "", InviterAway, true),
        ("x fay invites u respondent named dan", "respondent named dan", "", InviterAway, true),
        ("x ana invites u respondent named dan", "respondent named dan", "", InviterAway, false),
        ("", "respondent named dan", "y ana makes fay respondent", InviterAway, false),
        ("", "respondent named dag", "", OtherName, false),
        ("", "respondent named dan", "y ana uninvites t", Withdrawn, false),
        ("", "respondent named dan", "y ana removes fay", Withdrawn, false),
        ("", "respondent named dan", "y ana admits eve t", SecondUse, false),
        (
            "x fay invites u respondent named dan",
            "respondent named dan",
            "y fay admits eve u",
            SecondUse,
            false,
        ),
        ("", "respondent named dan", "y ana renames member ben dan", Namesake, false),
        ("x ana makes fay owner", "facilitator named dan", "", HigherRole, false),
        ("x ana makes fay owner", "respondent for ben", "", KnownPerson, false),
        ("", "respondent until 0 named dan", "", Expired, false),
    ] {
        let script = format!("{before}\nt fay invites t {terms}\n{after}\nq ben asks-for dan t");
        let control = Story::from_script(&format!("{TEAM}{script}")).fold();
        assert_eq!(control.requests[&device("dan")].reason, reason, "{script}");
        let unasked = |at| control.admits_unasked(device(at), invite("t"), "dan", Timestamp(1));
        assert_eq!(["fay", "ana", "ben"].map(unasked), [admits, false, false], "{script}");
    }
}

#[test]
fn an_owner_may_admit_with_an_expired_ticket() {
    check_team(
        "
        x1 ana invites t respondent until 100
        x2 ana @100 admits late t
        ",
        expect![[r"
            late Respondent on late
        "]],
    );
}

#[test]
fn inviting_and_admitting_need_a_sufficient_role() {
    check_team(
        "
        x1 fay invites fo observer
        x2 fay invites ff facilitator
        x3 ben invites br respondent
        x4 ana invites high owner
        x5 ben admits boss high
        x6 fay admits boss high
        x7 fay admits watcher fo
        x8 ana invites ask respondent
        x9 ben admits dan ask
        y1 ben asks-for dan ask
        y2 cleo asks-for dan ask
        y3 ben refuses dan
        y4 fay asks-for eve ask
        y5 fay admits eve ask
        y6 ana admits boss high
        y8 ana invites ask respondent
        ",
        expect![[r#"
            watcher Observer on watcher
            eve Respondent on eve
            boss Owner on boss
            dan waits
            void: fay: Invited(Facilitator): NotOwner
            void: ben: Invited(Respondent): NotFacilitator
            void: Joined("boss"): NotFacilitator
            void: Joined("boss"): NotOwner
            void: Joined("dan"): NotFacilitator
            void: ben: Refused(Some("dan")): NotFacilitator
            void: ana: Invited(Respondent): InviteExists
        "#]],
    );
}

#[test]
fn a_refused_device_does_not_come_back_with_the_same_ticket() {
    check_team(
        "
        x1 ana invites t respondent
        x2 ana invites u respondent
        x3 ben asks-for dan t
        x4 fay refuses dan
        x5 ben asks-for dan t
        x6 ben refuses dan
        x7 ben asks-for dan u
        ",
        expect![[r#"
            dan waits
            void: ben: ReceivedRequest("dan"): Refused
            void: ben: Refused(None): NotWaiting
        "#]],
    );
}

#[test]
fn only_the_member_or_an_owner_adds_a_device_to_a_member() {
    check_team(
        "
        x1 ben invites own owner for ben
        x2 ben admits ben2 own
        x3 cleo admits fake own
        x4 cleo invites spy respondent for ben
        x5 fay invites spy2 respondent for ben
        x6 ana invites lost respondent for ben
        x7 ben2 admits ben3 own
        x8 ana admits ben4 lost
        x9 ben2 admits ben2 own
        y1 ana invites ghost respondent for nobody
        ",
        expect![[r#"
            ana Owner on ana
            fay Facilitator on fay
            ben Respondent on ben ben2 ben3 ben4
            cleo Respondent on cleo
            otto Observer on otto
            void: JoinedWithDevice("ben"): NotTheirInvite
            void: cleo: PreparedDevice(Some("ben")): NotTheirInvite
            void: fay: PreparedDevice(Some("ben")): NotTheirInvite
            void: JoinedWithDevice("ben"): AlreadyAdmitted
            void: ana: PreparedDevice(Some("somebody")): NoSuchMember
        "#]],
    );
}

#[test]
fn operations_by_non_members_or_outside_the_genesis_have_no_effect() {
    check_team(
        "
        x1 eve begins Takeover
        x2 eve founds Other
        x3 eve < founds Other
        x4 ana < begins Rootless
        x5 ana <x4 begins Rootless too
        x6 ana founds Again
        x7 eve <g invites me owner
        x8 eve <x7 admits eve me
        ",
        expect![[r#"
            void: ana: BeganAssessment("Rootless"): OtherWorkspace
            void: ana: BeganAssessment("Rootless too"): OtherWorkspace
            void: eve: Founded("Other"): AlreadyFounded
            void: ?: BeganAssessment("Takeover"): NotMember
            void: eve: Founded("Other"): AlreadyFounded
            void: ana: Founded("Again"): AlreadyFounded
            void: ?: Invited(Owner): NotMember
            void: Joined("eve"): NotMember
        "#]],
    );
}

#[test]
fn an_operation_with_a_missing_parent_waits() {
    check(
        "
        g ana founds Acme
        x1 ana <lost invites t respondent
        x2 ana <x1,other invites u respondent
        x3 ana <g begins Programme
        ",
        expect![[r"
            ana Owner on ana
            2 wait for others
        "]],
    );
}

#[test]
fn a_new_member_is_assigned_only_in_reviews_that_are_open_when_they_join() {
    check_team(
        "
        x1 fay begins Programme
        x2 fay opens x1 open
        x3 fay opens x1 open
        v0 fay reveals x2
        x4 fay closes x2
        x5 ana invites t respondent to people+it
        x6 fay admits dan t
        x7 fay opens x1 open
        ",
        expect![[r"
            dan Respondent on dan
            “2026 H2” Closed as of 1970-01-01
            “2026 H2” Open as of 1970-01-01
              dan: it people
            “2026 H2” Open as of 1970-01-01
        "]],
    );
}

#[test]
fn respondents_do_not_run_reviews_and_observers_do_not_answer() {
    check_team(
        "
        x1 ben begins Programme
        x2 fay begins Programme
        x3 ben opens x2 open
        x4 fay opens x9 open
        x5 fay opens x2 open ben=it otto=it nobody=it
        x6 ben assigns x5 ben people
        x7 fay assigns x5 otto people
        x8 otto keys x5 otto ko openly
        x9 ben reveals x5 ben=-
        y1 ben closes x5
        y2 otto submits x5 -
        y3 cleo submits x5 -
        v0 fay reveals x5
        y5 fay closes x5
        y7 ben submits x5 h
        y8 fay assigns x5 ben people
        y9 fay reveals x5 ben=-
        ",
        expect![[r#"
            “2026 H2” Closed as of 1970-01-01
              ben: it
            void: ben: BeganAssessment("Programme"): NotFacilitator
            void: ben: OpenedReview("2026 H2"): NotFacilitator
            void: fay: OpenedReview("2026 H2"): NoSuchAssessment
            void: ben: Assigned { member: "ben", add: NameSummary { first: ["people"], more: 0 }, remove: NameSummary { first: [], more: 0 }, review: Some("2026 H2") }: NotFacilitator
            void: fay: Assigned { member: "otto", add: NameSummary { first: ["people"], more: 0 }, remove: NameSummary { first: [], more: 0 }, review: Some("2026 H2") }: Observer
            void: otto: AnnouncedKey(Some("2026 H2")): Observer
            void: ben: Revealed(Some("2026 H2")): NotFacilitator
            void: ben: Closed(Some("2026 H2")): NotFacilitator
            void: otto: Submitted(Some("2026 H2")): Observer
            void: cleo: Submitted(Some("2026 H2")): NoLane
            void: ben: Submitted(Some("2026 H2")): Closed
            void: fay: Assigned { member: "ben", add: NameSummary { first: ["people"], more: 0 }, remove: NameSummary { first: [], more: 0 }, review: Some("2026 H2") }: Closed
            void: fay: AcceptedLate("ben", Some("2026 H2")): Closed
        "#]],
    );
}

#[test]
fn a_lane_key_is_announced_by_its_owner_and_passed_on_by_anybody() {
    check_team(
        "
        x1 fay begins Programme
        x2 fay opens x1 blind ben=it
        x3 cleo keys x2 ben kb
        x4 ben keys x2 ben kb
        x5 fay keys x2 ben kb
        x6 fay keys x2 ben kb openly
        x7 ben keys x2 ben kb2
        x9 fay reveals x2 ben=-
        y1 cleo keys x2 ben kb openly
        y2 fay reveals x2 ben=-
        y3 ben keys x2 ben kb2 openly
        ",
        expect![[r#"
            “2026 H2” Revealed as of 1970-01-01
              ben: it; 2 keys, 3 open, counts
            void: cleo: PassedKey("ben", Some("2026 H2")): ForeignKey
            void: fay: PassedKey("ben", Some("2026 H2")): SealedReview
        "#]],
    );
}

#[test]
fn a_lane_key_concurrent_with_the_closing_is_accepted() {
    check_team(
        "
        x1 fay begins Programme
        x2 fay opens x1 blind ben=it cleo=it
        x3 ben keys x2 ben kb
        v0 fay reveals x2
        x4 fay closes x2
        x5 ben <x3 keys x2 ben kb2
        x6 cleo keys x2 cleo kc
        ",
        expect![[r#"
            “2026 H2” Closed as of 1970-01-01
              cleo: it
              ben: it; 2 keys, 0 open
            void: cleo: AnnouncedKey(Some("2026 H2")): Closed
        "#]],
    );
}

#[test]
fn submitted_edits_count_even_if_the_reveal_names_others() {
    check_team(
        "
        x1 fay begins Programme
        x2 fay opens x1 blind ben=it cleo=it fay=it ana=it
        x3 ben keys x2 ben kb
        x4 ben submits x2 old
        x5 ben submits x2 b+a
        x6 cleo submits x2 c
        x7 ana submits x2 d
        x8 fay @400 reveals x2 ben=a+b+a cleo=other fay=f
        x9 ben submits x2 late
        ",
        expect![[r"
            “2026 H2” Revealed as of 1971-02-05
              cleo: it; 0 keys, 1 open, submitted 1 times, counts (Altered)
              ben: it; 1 keys, 1 open, submitted 3 times, counts
              fay: it; 0 keys, 1 open, counts
              ana: it; 0 keys, 0 open, submitted 1 times, counts (LeftOut)
        "]],
    );
}

#[test]
fn names_are_one_printable_line() {
    let control = Story::from_script("g a\u{202e}na founds Ac\u{0}me\u{200b}").fold();
    assert_eq!(control.name, "Acme");
    assert_eq!(control.members.values().next().unwrap().name, "ana");
}
