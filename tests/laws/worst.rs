//! Law 11: the worst is on the page.

use muster_base::ids::{Name, NodeId};
use muster_core::brief::Brief;
use muster_model::content::finding::FindingState;

use crate::ledger::{Finding, Ledger, Round, Weakness};

/// Number of the worst gaps that each review proposes.
pub(crate) const WORST: usize = 5;

fn count_unfixed(today: &Ledger, question: &NodeId) -> usize {
    let listed = today.listed().into_values();
    listed.filter(|it| it.state != FindingState::Fixed && it.questions.contains(question)).count()
}

fn is_failure(today: &Ledger, weak: &Weakness) -> bool {
    weak.has_failed_check()
        || (weak.is_gap && today.framework.node(&weak.question).unwrap().essential)
}

/// Checks that each failed essential or check has a finding, as do the worst gaps, and that nothing
/// else is proposed.
pub(crate) fn proposals_are_the_failures_and_the_worst_gaps(today: &Ledger, rated: &Round) {
    let then = &rated.ledger;
    let weaknesses = today.weaknesses(rated);
    let had_finding = |id: &NodeId| count_unfixed(today, id) > 0 || today.closings.contains_key(id);
    // A later check changes the order, but adds no proposal for another subject.
    let of_review = then.weaknesses(rated);
    let worst: Vec<_> = of_review.iter().take(WORST).map(|it| &it.question).collect();
    for weak in weaknesses.iter().filter(|it| count_unfixed(today, &it.question) == 0) {
        let id = &weak.question;
        let closing = today.closings.get(id);
        let was_seen = closing.is_some_and(|it| {
            if weak.is_later {
                it.day >= today.latest_checks[id].value.date
            } else {
                it.round >= then.round
            }
        });
        assert!(was_seen || !is_failure(today, weak), "law 3: {id} failed unnoticed");
        // Proposals from an imported file aren't taken, so they follow later checks.
        let is_due = worst.contains(&id) && !weak.is_later && !then.is_imported;
        let was_removed = today.removed.contains(id);
        assert!(!is_due || was_seen || was_removed, "law 11: {id} has no finding");
    }
    for (id, proposal) in &today.proposals {
        let question = &proposal.questions[0];
        let weak = weaknesses.iter().find(|it| it.question == *question);
        let weak = weak.unwrap_or_else(|| panic!("proposed without a reason: {proposal:?}"));
        let was_turned_down = today.closings.get(question).is_some_and(|closing| {
            closing.round >= then.round
                && closing.check.as_ref() == today.latest_checks.get(question).map(|it| &it.value)
        });
        // A failed check joins only an open finding that nobody has worded.
        let covers_it = |(other, it): (&Name, &Finding)| {
            let is_joined = it.state.is_open() && !other.as_str().starts_with("own");
            other != id
                && it.questions.contains(question)
                && it.state != FindingState::Fixed
                && (is_joined || !weak.has_failed_check())
        };
        let mut related = today.listed();
        related.retain(|_, it| it.questions.contains(question));
        assert!(
            !was_turned_down && !related.iter().any(covers_it),
            "law 10: {id} among {related:?}, after {:?}, with {:?}",
            today.closings.get(question),
            today.latest_checks.get(question)
        );
        if today.findings.contains_key(id) {
            continue;
        }
        assert_eq!(proposal.severity, weak.severity, "law 11: {proposal:?}");
        if weak.has_failed_check() {
            continue;
        }
        assert!(today.finished <= then.round || then.is_imported, "between reviews: {proposal:?}");
        let mut graver = weaknesses.iter().filter(|it| it.severity > weak.severity);
        assert!(graver.all(|it| had_finding(&it.question)), "law 11: {proposal:?} comes too early");
        let before = weaknesses.iter().take_while(|it| it.question != *question);
        let counted = before.filter(|it| {
            today.proposals.values().any(|other| {
                other.questions[0] == it.question && !today.closings.contains_key(&it.question)
            })
        });
        assert!(is_failure(today, weak) || counted.count() < WORST, "too many: {proposal:?}");
    }
    a_finding_has_the_severity_of_its_gap(today, &weaknesses);
}

fn a_finding_has_the_severity_of_its_gap(today: &Ledger, weaknesses: &[Weakness]) {
    for (id, finding) in &today.findings {
        let gap = weaknesses
            .iter()
            .find(|it| it.is_gap && finding.questions.first() == Some(&it.question));
        let Some(gap) =
            gap.filter(|_| !finding.has_own_severity && finding.state != FindingState::Fixed)
        else {
            continue;
        };
        // A fault that a person found in a subject that was fine isn't milder for a later gap.
        let may_be_higher = id.as_str().starts_with("own") && finding.severity > gap.severity;
        assert!(finding.severity == gap.severity || may_be_higher, "law 12: {finding:?} {gap:?}");
    }
}

/// Checks the page of the latest rating.
pub(crate) fn gaps_without_a_row_are_counted(brief: &Brief, today: &Ledger, rated: &Round) {
    let mut all = today.weaknesses(rated);
    all.retain(|it| count_unfixed(today, &it.question) == 0);
    // After a fix, the rating may be out of date.
    let is_certain = |weak: &&Weakness| {
        let listed = today.listed().into_values();
        let mut own = listed.filter(|it| it.questions.contains(&weak.question));
        weak.is_checked || own.all(|it| it.changed_on < rated.ledger.day)
    };
    let certain: Vec<_> = all.iter().filter(is_certain).collect();
    assert!(
        (certain.len()..=all.len()).contains(&brief.page.gaps.count),
        "law 11: {:?}",
        brief.page.gaps
    );
    if certain.len() == all.len() {
        for (weak, name) in all.iter().zip(&brief.page.gaps.worst) {
            let title = today.framework.short_title(today.framework.node(&weak.question).unwrap());
            let start: String = title.to_lowercase().chars().take(30).collect();
            assert!(name.to_lowercase().contains(&start), "law 11: {name}, and not {title}");
        }
    }
    assert_eq!(brief.page.gaps.worst.len(), brief.page.gaps.count.min(3), "law 11");
    if brief.page.status.to_lowercase().contains("no open findings") {
        assert_eq!(
            brief.page.status.contains(", but "),
            brief.page.gaps.count > 0,
            "law 11: {}",
            brief.page.status
        );
    }
}
