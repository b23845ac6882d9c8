//! Tests of signatures.
//!
//! In the scripts, which [`World::answers`] and [`Story`] explain, `ben r restore=3` means that Ben
//! answers the question `restore` of the review `r` with level 3, and `s ben submits r later` that
//! he submits. `later` is a placeholder there, which [`revealed_world`] replaces by the real heads
//! of his lane.

use expect_test::{Expect, expect};

use super::*;
use crate::{
    control::op::SignedState,
    snapshot::signing::{MissingInput, SignOff, SignOffProgress, SignatureStatus},
};

/// Returns the team of the other tests after the reveal of `r`: Ben's 3 and Cleo's 1 count. Otto
/// and Ana are asked to sign.
pub(super) fn revealed_world() -> World {
    let story = format!(
        "{TEAM}
        s ben submits r later
        c cleo submits r later
        v fay reveals r ben=later cleo=later
        aa fay approvers r otto+ana
        "
    );
    let mut world = World::from_story(&story);
    world.answers("ben r restore=3 joiners=4").answers("cleo r restore=1");
    let ben = world.heads("r", "ben");
    let cleo = world.heads("r", "cleo");
    for (label, own) in [("s", ben.clone()), ("c", cleo.clone())] {
        world.replace_op(label, |it| {
            if let ControlOp::Submit { heads, .. } = it {
                *heads = own;
            }
        });
    }
    world.replace_op("v", |it| {
        if let ControlOp::Reveal { lanes, .. } = it {
            for lane in lanes {
                lane.heads = if lane.member == member("ben") { ben.clone() } else { cleo.clone() };
            }
        }
    });
    world
}

fn closed_world() -> World {
    let mut world = revealed_world();
    world.closes("zc", "fay");
    world
}

/// Ana finishes the review. Unaware of that, Fay decides a question and finishes it too, and Otto
/// signs her result.
pub(super) fn finished_twice() -> World {
    let mut world = revealed_world();
    let shared = world.control.len();
    world.closes("za", "ana");
    let unseen = world.control.split_off(shared);
    world.agrees("fay", "4").closes("zc", "fay").signs("z1", "otto");
    world.control.extend(unseen);
    world
}

impl World {
    /// `who` finishes `r` as they see it, after `change` was made to what they sign.
    fn closes_altered(
        &mut self,
        label: &str,
        who: &str,
        change: impl FnOnce(&mut SignedState),
    ) -> &mut Self {
        let mut views = self.views(who);
        let shown = views.snapshot(&has_every_key);
        let mut signed = views.state_to_sign(&shown.reviews[&review_id("r")]).unwrap();
        change(&mut signed);
        self.does(&format!("{label} {who} closes r")).replace_op(label, |it| {
            if let ControlOp::Finish { state, .. } = it {
                *state = signed;
            }
        });
        self
    }

    pub(super) fn closes(&mut self, label: &str, who: &str) -> &mut Self {
        self.closes_altered(label, who, |_| {})
    }

    pub(super) fn signs(&mut self, label: &str, who: &str) -> &mut Self {
        self.does(&format!("{label} {who} signs r"))
    }

    /// Adds the operation in `line`. Its author has seen everything.
    pub(super) fn does(&mut self, line: &str) -> &mut Self {
        let label = line.split_whitespace().next().unwrap();
        let entries = self.control.iter().map(|it| (it.id, it.clone())).collect();
        let mut story = Story { entries, heads: self.views("ana").control().heads.clone() };
        story.add_line(line);
        self.control.extend(story.entries.remove(&op(label)));
        self
    }

    fn sign_off(&self, who: &str) -> SignOff {
        self.views(who).snapshot(&has_every_key).sign_off(review_id("r")).unwrap().clone()
    }
}

/// Describes the signatures under `r` as `who` sees them, and the warnings.
fn sign_off_text(world: &World, who: &str) -> String {
    let shown = world.views(who).snapshot(&has_every_key);
    let name = |it: &MemberId| shown.members[it].name.clone();
    let sign_off = &shown.sign_offs[&review_id("r")];
    let mut out = format!("{:?}\n", sign_off.progress());
    for it in &sign_off.signatures {
        let same = it.fingerprint == shown.reviews[&review_id("r")].fingerprint;
        let code = if same { "this result" } else { "another result" };
        writeln!(out, "{} signed {code}: {:?}", name(&it.by), status_text(it.status, &name))
            .unwrap();
    }
    let waiting: Vec<String> = sign_off.waiting_members().map(|it| name(&it)).collect();
    writeln!(out, "waiting for: {}", waiting.join(" ")).unwrap();
    for warning in &shown.warnings {
        writeln!(out, "warning: {warning:?}").unwrap();
    }
    out
}

fn status_text(it: SignatureStatus, name: &dyn Fn(&MemberId) -> String) -> String {
    match it {
        SignatureStatus::Holds => "holds".to_owned(),
        SignatureStatus::Unchecked(lack) => format!("{lack:?}"),
        SignatureStatus::Broken(member) => format!("Lane({})", name(&member)),
    }
}

#[expect(clippy::needless_pass_by_value, reason = "an expectation is written in the call")]
fn check(world: &World, who: &str, expected: Expect) {
    expected.assert_eq(&sign_off_text(world, who));
}

#[test]
fn all_members_see_two_signatures_of_the_same_result() {
    let mut world = closed_world();
    world.signs("z1", "otto");
    check(
        &world,
        "ben",
        expect![[r#"
        Waiting { signed: 1, asked: 2 }
        fay signed this result: "holds"
        otto signed this result: "holds"
        waiting for: ana
    "#]],
    );
    world.signs("z2", "ana");
    for who in ["ana", "ben", "otto"] {
        let sign_off = world.sign_off(who);
        assert_eq!(sign_off.progress(), SignOffProgress::Signed, "{who}");
        assert_eq!(sign_off.signatures[0].fingerprint, sign_off.signatures[1].fingerprint);
    }
}

#[test]
fn concurrent_finishes_stay_signed_and_their_difference_shows_until_a_correction() {
    let mut world = finished_twice();
    let sign_off = world.sign_off("cleo");
    assert_eq!(sign_off.progress(), SignOffProgress::Differing);
    let other = sign_off.signature_of(member("ana")).unwrap();
    assert_eq!(other.review.as_ref().unwrap().fingerprint, other.fingerprint);
    assert_eq!(world.signs("z5", "ana").sign_off("cleo").progress(), SignOffProgress::Differing);
    let settled = world
        .does("k ana corrects r Both")
        .closes("z6", "ana")
        .signs("z7", "otto")
        .sign_off("cleo");
    assert_eq!((settled.progress(), settled.earlier[0].len()), (SignOffProgress::Signed, 4));
    assert!(settled.all_signatures().all(crate::snapshot::signing::Signature::is_valid));
}

#[test]
fn a_second_signature_replaces_the_first() {
    let mut world = closed_world();
    world.signs("z1", "otto").agrees("fay", "4").signs("z3", "otto").signs("z4", "ana");
    check(
        &world,
        "ben",
        expect![[r#"
        Signed
        fay signed this result: "holds"
        otto signed this result: "holds"
        ana signed this result: "holds"
        waiting for: 
    "#]],
    );
}

#[test]
fn a_comment_changes_nothing_that_was_signed() {
    let mut world = closed_world();
    world.signs("z1", "otto").signs("z2", "ana").comments("ben", "well done");
    check(
        &world,
        "ben",
        expect![[r#"
        Signed
        fay signed this result: "holds"
        otto signed this result: "holds"
        ana signed this result: "holds"
        waiting for: 
    "#]],
    );
}

#[test]
fn a_signature_stays_valid_after_its_author_is_removed() {
    let mut world = closed_world();
    world.signs("z1", "otto").signs("z2", "ana").does("zr ana removes otto");
    check(
        &world,
        "ben",
        expect![[r#"
        Signed
        fay signed this result: "holds"
        otto signed this result: "holds"
        ana signed this result: "holds"
        waiting for: 
    "#]],
    );
}

#[test]
fn other_hashes_or_another_tier_are_shown_as_signed_beside_the_calculated_result() {
    let forgeries: [fn(&mut SignedState); 3] =
        [|it| it.inputs[0] ^= 1, |it| it.result[0] ^= 1, |it| it.tier = None];
    let honest = closed_world().views("ben").snapshot(&has_every_key);
    let honest = &honest.reviews[&review_id("r")];
    assert_eq!(honest.recalculation, None);
    for forge in forgeries {
        let shown = revealed_world()
            .closes_altered("zc", "ana", forge)
            .views("ben")
            .snapshot(&has_every_key);
        let review = &shown.reviews[&review_id("r")];
        let signature = shown.covering_signature(review).unwrap();
        assert_eq!(review.fingerprint, signature.fingerprint);
        assert_eq!(
            review.result.as_ref().unwrap().tier.clone().map(|it| it.id),
            signature.state.tier
        );
        assert_eq!(review.recalculation.clone().map(|it| it.outcome), honest.result);
    }
}

#[test]
fn a_finish_that_leaves_answers_out_is_reported() {
    let mut world = revealed_world();
    world.closes_altered("zc", "ana", |it| drop(it.lanes.remove(&member("cleo"))));
    assert_eq!(world.sign_off("ben").progress(), SignOffProgress::Waiting { signed: 0, asked: 2 });
    let warnings = world.views("ben").snapshot(&has_every_key).warnings;
    assert!(
        warnings.iter().any(|it| matches!(it, Warning::SignatureBroken { .. })),
        "{warnings:?}"
    );
}

#[test]
fn a_rival_finish_does_not_borrow_a_signature_by_copying_its_hashes() {
    let mut world = revealed_world();
    let shared = world.control.len();
    let honest = world.closes("za", "fay").sign_off("ben").signatures[0].state.clone();
    let unseen = world.control.split_off(shared);
    world.agrees("ana", "4").closes_altered("zc", "ana", |it| {
        *it = SignedState { dossier: it.dossier.clone(), ..honest };
    });
    world.control.extend(unseen);
    assert_eq!(world.sign_off("ben").progress(), SignOffProgress::Differing);
}

#[test]
fn a_signature_is_not_checked_while_something_is_missing() {
    let mut world = closed_world();
    world.signs("z1", "otto").agrees("fay", "4");
    let kept = world.changes.clone();
    // Cleo's answers have not arrived.
    world.changes.retain(|it| it.author != device("cleo"));
    let status = world.sign_off("ben").signatures[0].status;
    assert_eq!(status, SignatureStatus::Unchecked(MissingInput::Changes));
    world.changes = kept;
    world.frameworks.clear();
    let status = world.sign_off("ben").signatures[0].status;
    assert_eq!(status, SignatureStatus::Unchecked(MissingInput::Framework));
}

#[test]
fn only_those_asked_and_facilitators_sign_and_only_after_the_closing() {
    let mut world = World::from_story(TEAM);
    world.does("zb ben signs r").does("zq ben signs q");
    let events = world.views("ana").snapshot(&has_every_key).events;
    let voids: Vec<String> =
        events.iter().filter_map(|it| Some(format!("{:?}", it.reject_reason?))).collect();
    expect![[r#"["NotAsked", "NotAsked"]"#]].assert_eq(&format!("{voids:?}"));
    // A facilitator may sign without being asked.
    world
        .does("zv fay reveals q")
        .does("zc fay closes q")
        .does("zf fay signs q")
        .does("zg fay signs r");
    let control = world.views("ana").control().clone();
    assert_eq!(control.reviews[&review_id("q")].all_signatures().count(), 2);
    assert!(control.reviews[&review_id("r")].finishes.is_empty());
}

#[test]
fn a_signed_review_holds_its_answers_once() {
    let mut world = closed_world();
    world.signs("z1", "otto").sets("fay", Some("r"), settings::target("restore", "4"));
    let shown = world.views("ben").snapshot(&has_every_key);
    let current = &shown.reviews[&review_id("r")];
    let signed = shown.sign_offs[&current.id].signatures[0].review.as_ref().unwrap();
    assert!(current.lanes.values().any(|it| !it.counted.is_empty()));
    for (member, lane) in &current.lanes {
        assert!(Arc::ptr_eq(&lane.counted, &signed.lanes[member].counted));
    }
    let mut decided = closed_world();
    assert!(
        decided.agrees("fay", "1").sign_off("ben").signatures[0].review.is_none(),
        "it is the current one"
    );
}

#[test]
fn a_finish_that_leaves_answers_out_is_invalid_even_if_its_hashes_fit() {
    let mut world = revealed_world();
    let mut trial = world.clone();
    let mut views =
        trial.closes_altered("zc", "fay", |it| drop(it.lanes.remove(&member("cleo")))).views("fay");
    let shown = views.snapshot(&has_every_key);
    world.closes_altered("zc", "fay", |it| {
        *it = views.state_to_sign(&shown.reviews[&review_id("r")]).unwrap();
    });
    assert_eq!(world.sign_off("ben").signatures[0].status, SignatureStatus::Broken(member("cleo")));
}

#[test]
fn an_earlier_version_is_the_one_that_was_shown_among_rival_finishes() {
    let mut world = finished_twice();
    let fingerprint = |it: &Workspace| it.reviews[&review_id("r")].fingerprint.clone();
    let shown = fingerprint(&world.views("ben").snapshot(&has_every_key));
    let corrected = world.does("zr ana corrects r").views("ben").snapshot(&has_every_key);
    let first = corrected
        .as_reported(
            &corrected.reviews[&review_id("r")],
            crate::snapshot::reports::ReportVersion::Signed(1),
        )
        .unwrap();
    assert_eq!(fingerprint(&first), shown);
    assert_eq!(first.sign_offs[&review_id("r")].progress(), SignOffProgress::Differing);
}
