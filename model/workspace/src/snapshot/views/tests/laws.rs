//! Properties of the snapshot: it does not depend on the order in which envelopes arrive.
//!
//! [`Story`] explains the scripts. A line of them is `b2 ben admits ben2 own`: the operation `b2`,
//! by which Ben admits his second device with the invitation `own`.

use proptest::{prelude::*, sample::Index};

use super::{settings::target, *};
use crate::{
    content::action::{ActionAssignee, ActionEntry, ActionState},
    control::op::{LogCutoff, Role},
};

/// Something that arrives.
#[derive(Debug, Clone)]
enum Incoming {
    Control(Box<ControlEntry>),
    Change(DocumentChange),
    Pack(Box<Framework>),
    Link(LogLink),
    Text(EnvelopeId, Box<Text>),
}

fn add_incoming(views: &mut WorkspaceViews, incoming: Incoming) {
    match incoming {
        Incoming::Control(entry) => views.add_operation(*entry),
        Incoming::Pack(pack) => views.add_framework(*pack),
        Incoming::Link(link) => views.add_log_link(link),
        Incoming::Text(id, text) => views.add_text(id, None, *text),
        Incoming::Change(it) => views.add_changes(vec![it]),
    }
}

/// A workspace with many concurrent changes, and some unauthorised ones.
static BUSY: LazyLock<World> = LazyLock::new(busy_world);

fn busy_world() -> World {
    let mut world = World::from_story(&format!(
        "{TEAM}
        t2 ben invites own respondent for ben
        b2 ben admits ben2 own
        s ben <b2 submits r later
        v fay <b2 reveals r ben=later cleo=later
        t cleo <r invites t respondent
        ti ana <r invites ti respondent
        d cleo <kc,ti admits dan ti
        e fay <kb,ti admits eve ti
        y dan <d keys r dan kd dan
        z eve <e keys r eve ke eve
        "
    ));
    world
        .answers("ben r restore=3")
        .answers_concurrently("ben r restore=1 joiners=2", "ben2/ben r restore=2 doors=1");
    world
        .answers("cleo r restore=3")
        .answers("dan r restore=2")
        .answers("eve r restore=4")
        .answers("ben q restore=1");
    let ben = world.heads("r", "ben");
    let cleo = world.heads("r", "cleo");
    world.replace_op("s", |it| {
        if let ControlOp::Submit { heads, .. } = it {
            heads.clone_from(&ben);
        }
    });
    world.replace_op("v", |it| {
        if let ControlOp::Reveal { lanes, .. } = it {
            lanes[0].heads.clone_from(&ben);
            lanes[1].heads.clone_from(&cleo);
        }
    });
    world
        .answers("ben2/ben r restore=3")
        .answers("cleo/ben r restore=4")
        .answers("otto r restore=1");
    world.sets("fay", None, target("restore", "2"));
    world.sets_concurrently(("fay", target("joiners", "3")), ("ana", target("joiners", "4")));
    world.sets("ana", Some("q"), target("restore", "4"));
    world.comments("ben", "why?").agrees("fay", "3").agrees("ben", "1").comments("ana", "well");
    world.sets("ben", Some("r"), target("restore", "1"));
    let owner = ActionEntry::Owner(Some(ActionAssignee::Member(member("cleo"))));
    world.plans("fay", 1, ActionEntry::Title("Test".to_owned())).plans("fay", 1, owner);
    world.reports("cleo", 1, ActionState::InProgress);
    world.reports("otto", 1, ActionState::Done(Some(Timestamp(0).date())));
    world
}

fn incoming(world: &World) -> Vec<Incoming> {
    let control = world.control.iter().cloned().map(|it| Incoming::Control(Box::new(it)));
    let changes = world.changes.iter().cloned().map(Incoming::Change);
    let frameworks = world.frameworks.iter().cloned().map(|it| Incoming::Pack(Box::new(it)));
    let links = world.links().into_iter().map(Incoming::Link);
    let texts = world.texts.iter().cloned().map(|(id, it)| Incoming::Text(id, Box::new(it)));
    control.chain(changes).chain(texts).chain(frameworks).chain(links).collect()
}

/// A workspace in which a device is revoked, a member is removed and another loses a role, while
/// all keep writing.
static REVOKING: LazyLock<World> = LazyLock::new(revoking_world);

fn revoking_world() -> World {
    let mut world = World::from_story(&format!(
        "{TEAM}
        t2 ben invites own respondent for ben
        b2 ben admits ben2 own
        f2 ana invites f2 facilitator
        gus ana admits gus f2
        p ana <gus revokes ben2
        n ana <gus removes cleo
        o ana <gus makes fay respondent
        "
    ));
    // Ana had seen these changes, so they are the cutoffs of her three revocations.
    world.answers("ben2/ben r restore=2").answers("cleo r restore=1").agrees("fay", "2");
    let phone = op("change 0");
    let cleo = op("change 1");
    let fay = op("change 2");
    // She hadn't seen the following ones. Ben builds on an answer of his revoked phone, and Gus
    // overwrites a decision of Fay, so these two count. The other changes of the phone, Cleo and
    // Fay expire.
    world
        .answers("ben2/ben r restore=3")
        .answers("ben r joiners=1")
        .answers("ben2/ben r restore=4 doors=4");
    world.answers("cleo r joiners=2").agrees("fay", "3").agrees("gus", "4").agrees("fay", "1");
    let cutoff = |name: &str, head| LogCutoff { device: device(name), heads: vec![head] };
    world.replace_op("p", |it| *it = ControlOp::Revoke { cutoff: cutoff("ben2", phone) });
    let cutoffs = vec![cutoff("cleo", cleo)];
    world.replace_op("n", |it| *it = ControlOp::Remove { member: member("cleo"), cutoffs });
    let cutoffs = vec![cutoff("fay", fay)];
    let role = Role::Respondent;
    world.replace_op("o", |it| *it = ControlOp::SetRole { member: member("fay"), role, cutoffs });
    world
}

#[test]
fn changes_after_a_cutoff_expire_unless_others_built_on_them() {
    let shown_to = |who| review_text(&REVOKING.views(who).snapshot(&has_every_key), "r");
    expect_test::expect![[r#"
        ben Readable: joiners=1 restore=3
        cleo Readable: restore=1
        agreed restore by gus: 4
        Low; 2 answered, 1 assigned
        2 voices differ on restore
        warning: ChangesExpired { changes: 1, by: Some("cleo"), title: Some("2026 H2") }
        warning: ChangesExpired { changes: 1, by: Some("ben"), title: Some("2026 H2") }
        warning: ChangesExpired { changes: 1, by: Some("fay"), title: Some("Programme") }
        warning: ExpiredChangesAccepted { changes: 1, by: Some("ben"), title: Some("2026 H2") }
        warning: ExpiredChangesAccepted { changes: 1, by: Some("fay"), title: Some("Programme") }
    "#]]
    .assert_eq(&shown_to("ana"));
    expect_test::expect![[r#"
        ben Mine: joiners=1 restore=3
        cleo Readable: restore=1
        agreed restore by gus: 4
        Low; 2 answered, 1 assigned
        2 voices differ on restore
        warning: ChangesExpired { changes: 1, by: Some("cleo"), title: Some("2026 H2") }
        warning: ChangesExpired { changes: 1, by: Some("fay"), title: Some("Programme") }
        warning: ExpiredChangesAccepted { changes: 1, by: Some("ben"), title: Some("2026 H2") }
        warning: ExpiredChangesAccepted { changes: 1, by: Some("fay"), title: Some("Programme") }
        expired: 1 in 2026 H2: doors restore
    "#]]
    .assert_eq(&shown_to("ben"));
}

#[test]
fn the_busy_world_has_conflicts_and_refused_changes() {
    let world = &*BUSY;
    expect_test::expect![[r#"
        ben Readable: doors=1 joiners=2 restore=3, counts: doors=1 joiners=2 restore=2/1, late: restore
        cleo Readable: restore=3
        eve Readable: restore=4, counts: , late: restore
        agreed restore by fay: 3
        ben on restore: why?
        ana on restore: well
        Low; 3 answered, 1 assigned
        2 voices differ on restore
        warning: NoEffect { what: HistoryEvent { who: Some("cleo"), kind: Invited(Respondent) }, why: NotFacilitator }
        warning: NoEffect { what: HistoryEvent { who: Some("cleo"), kind: Joined("dan") }, why: NotFacilitator }
        warning: NoEffect { what: HistoryEvent { who: None, kind: PassedKey("somebody", Some("2026 H2")) }, why: NotMember }
        warning: ChangeRefused { by: Some("cleo"), why: ForeignLane }
        warning: ChangeRefused { by: Some("otto"), why: Observer }
        warning: ChangeRefused { by: Some("ben"), why: OnlyComments }
        warning: ChangeRefused { by: Some("ben"), why: OnlyComments }
    "#]].assert_eq(&review_text(&world.views("ana").snapshot(&has_every_key), "r"));
    let settings = &world.views("ana").snapshot(&has_every_key).reviews[&review_id("r")].settings;
    assert_eq!(settings.targets[&node("joiners")].conflicting_values.len(), 1);
}

/// A workspace whose review was finished twice, and edited afterwards.
static SIGNED: LazyLock<World> = LazyLock::new(|| {
    let mut world = sign_off::finished_twice();
    world.comments("ben", "after all").answers("ben r joiners=2");
    world
});

#[test]
fn the_signed_world_has_signatures_that_differ() {
    let shown = SIGNED.views("ben").snapshot(&has_every_key);
    let sign_off = &shown.sign_offs[&review_id("r")];
    assert_eq!(sign_off.signatures.len(), 3);
    assert!(
        sign_off
            .signatures
            .iter()
            .all(|it| it.status == crate::snapshot::signing::SignatureStatus::Holds)
    );
    let outdated: Vec<bool> = sign_off.signatures.iter().map(|it| it.outdated).collect();
    assert_eq!(outdated.iter().filter(|it| **it).count(), 1, "{outdated:?}");
}

/// Checks that the envelopes of `world` give the same snapshot if they arrive in this `order`, and
/// the `repeated` ones arrive twice. Intermediate snapshots are checked too, after the arrivals at
/// the positions `snapshot_after`.
fn check_order(
    world: &World,
    order: &[usize],
    repeated: &[Index],
    snapshot_after: &BTreeSet<usize>,
) -> Result<(), TestCaseError> {
    let arrivals = incoming(world);
    let mut views = WorkspaceViews::new(workspace(), device("ana"), Arc::new(is_proof_valid));
    for (n, i) in order.iter().enumerate() {
        add_incoming(&mut views, arrivals[*i].clone());
        if snapshot_after.contains(&n) {
            // New views that receive the same envelopes in reverse order show the same.
            let mut rebuilt =
                WorkspaceViews::new(workspace(), device("ana"), Arc::new(is_proof_valid));
            for i in order.iter().take(n + 1).rev() {
                add_incoming(&mut rebuilt, arrivals[*i].clone());
            }
            prop_assert_eq!(views.snapshot(&has_every_key), rebuilt.snapshot(&has_every_key));
        }
    }
    for it in repeated {
        add_incoming(&mut views, arrivals[it.index(arrivals.len())].clone());
    }
    prop_assert_eq!(views.snapshot(&has_every_key), world.views("ana").snapshot(&has_every_key));
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn the_order_of_arrival_changes_nothing(
        order in Just((0..incoming(&BUSY).len()).collect::<Vec<_>>()).prop_shuffle(),
        repeated in prop::collection::vec(any::<Index>(), 0..8),
        snapshot_after in prop::collection::btree_set(0_usize..60, 0..4),
    ) {
        check_order(&BUSY, &order, &repeated, &snapshot_after)?;
    }

    #[test]
    fn the_order_of_arrival_changes_nothing_while_rights_are_taken_away(
        order in Just((0..incoming(&REVOKING).len()).collect::<Vec<_>>()).prop_shuffle(),
        repeated in prop::collection::vec(any::<Index>(), 0..8),
        snapshot_after in prop::collection::btree_set(0_usize..60, 0..4),
    ) {
        check_order(&REVOKING, &order, &repeated, &snapshot_after)?;
    }

    #[test]
    fn the_order_of_arrival_changes_no_signature(
        order in Just((0..incoming(&SIGNED).len()).collect::<Vec<_>>()).prop_shuffle(),
        repeated in prop::collection::vec(any::<Index>(), 0..8),
        snapshot_after in prop::collection::btree_set(0_usize..60, 0..4),
    ) {
        check_order(&SIGNED, &order, &repeated, &snapshot_after)?;
    }

    #[test]
    fn unreadable_changes_alter_no_review(noise in prop::collection::vec(prop::collection::vec(any::<u8>(), 0..300), 0..8)) {
        let world = &*BUSY;
        let mut views = world.views("ana");
        let before = views.snapshot(&has_every_key);
        for (n, payload) in noise.iter().enumerate() {
            let author = device("ben");
            let envelope = op(&format!("noise {n}"));
            let stream = StreamId::lane(review_id("r"), member("ben"));
            views.add_changes(vec![DocumentChange::decode(envelope, author, stream, None, payload)]);
        }
        prop_assert_eq!(views.snapshot(&has_every_key).reviews, before.reviews);
    }
}
