//! A series that is continued in a new workspace keeps its results, findings, plan and trend.

use std::sync::Arc;

use muster_base::{ids::MemberId, time::Timestamp};
use muster_core::brief::Brief;
use muster_model::{
    content::edit::Edit,
    control::op::Secrecy,
    snapshot::{Review, Workspace, signing::outcome_digest},
};
use muster_world::World;

use crate::{ledger::SECRET, series::FACILITATOR};

/// Continues the workspace of `world`, opens the next review in both, and compares all their
/// reviews.
pub(crate) fn check_copy(world: &mut World, now: Timestamp) {
    let old = world.snapshot(FACILITATOR);
    let framework = Arc::clone(old.frameworks.values().next().unwrap());
    let mut second = World::from_seed(u64::MAX, FACILITATOR, framework);
    second.device(FACILITATOR).replica.continue_from(&old, now.plus_millis(1)).unwrap();
    let [old, new] = [world, &mut second].map(|it| {
        let open = Edit::OpenReview {
            assessment: *it.snapshot(FACILITATOR).assessments.keys().next().unwrap(),
            title: "Next".to_owned(),
            secrecy: Secrecy::Open,
            due: None,
            assignments: Vec::new(),
        };
        it.device(FACILITATOR).replica.commit_edit(open, now.plus_millis(2)).unwrap();
        it.snapshot(FACILITATOR)
    });
    assert_eq!(old.is_continued_in(&new), !old.continuation().reviews.is_empty());
    for original in old.reviews.values() {
        let copy = new.reviews.values().find(|it| it.title == original.title).unwrap();
        for (one, other) in describe(&old, original).iter().zip(&describe(&new, copy)) {
            assert_eq!(one, other, "{}", copy.title);
        }
        assert!(!format!("{:?}", copy.lanes).contains(SECRET));
        let signers = copy.origin().map_or(0, |it| it.signers.len());
        assert_eq!(signers, usize::from(old.covering_signature(original).is_some()));
    }
}

/// Returns the parts of a review that a copy has to keep, without ids.
fn describe(workspace: &Workspace, review: &Review) -> [String; 6] {
    let name = |it: MemberId| &workspace.members[&it].name;
    let trend = workspace.current_retrospect(review).map(|it| (it.older, it.previous, it.causes));
    let findings = Brief::new(workspace, review, review.as_of).map(|it| it.plan.findings.clone());
    let findings = findings.into_iter().flatten().map(|it| it.finding);
    let findings: Vec<_> =
        findings.map(|it| (it.number, it.title, it.severity, it.state)).collect();
    let log = workspace.check_log(review.assessment);
    let checks = log
        .all()
        .map(|it| (&it.question, &it.check.level, it.check.date, &it.check.seen, it.state));
    let decisions = review.dossier.agreed.iter().map(|(id, all)| {
        let (agreed, by, at) = &all[0];
        (id, &agreed.value, by.map(name), at, review.changed_since_agreement(id, agreed).len())
    });
    let actions = workspace.plans.values().flat_map(|plan| {
        plan.actions.values().map(move |it| (it, it.routine.is_none().then(|| plan.estimate(it))))
    });
    let actions: Vec<_> =
        actions.map(|(it, first)| (&it.title, first, it.status, it.due, &it.finding)).collect();
    [
        format!("{:?}", outcome_digest(review.result.as_ref().unwrap())),
        format!("{trend:?}"),
        format!("{findings:?}"),
        format!("{:?}", decisions.collect::<Vec<_>>()),
        format!("{actions:?}"),
        format!("{:?}", checks.collect::<Vec<_>>()),
    ]
}
