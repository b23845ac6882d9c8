//! Recomputes the update for the board, and the figures that only slides state, from the ledger.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    findings::FindingState,
    ids::ActionId,
    judgement::{FindingStatus, Severity},
    money::{CostTotal, Money},
    plan::ActionState,
    scoring::Exact,
    time::Date,
    workspace::Workspace,
};
use muster_view::review::{
    brief::Statement,
    plan::{ActionCounts, PlanView, Progress},
    update::{BoardUpdate, FindingCounts, PlanStatement, RatingState},
};

use crate::{
    ledger::{Ledger, Round, SECRET, Task},
    series::RESPONDENT,
    statements::{kind_of, number, shows},
};

/// Number of kinds of [`PlanStatement`].
pub(crate) const KINDS: usize = 12;

/// Checks the update about the `last` review on the day of `today`, and returns the kinds of its sentences.
pub(crate) fn check_update(
    workspace: &Workspace,
    last: &Round,
    today: &Ledger,
) -> BTreeSet<String> {
    let all: Vec<_> = workspace.reviews.values().collect();
    let any_review = all[today.tasks.len() % all.len()];
    let update = BoardUpdate::new(workspace, any_review, today.day).unwrap();
    let (plan, text) = (&update.plan, format!("{update:?}"));
    assert!(!text.contains(RESPONDENT) && !text.contains(SECRET), "law 8");
    assert_eq!(plan.request.as_ref().map(|it| &it.text), today.request.as_ref());
    assert_eq!(update.basis, last.brief.basis, "law 7");
    assert_eq!(update.postponed, postponed(last, today), "law 6");
    let has_delays =
        [!update.postponed.is_empty(), today.routines.iter().any(|it| it.due < today.day)];
    assert_eq!(update.delays.len(), has_delays.into_iter().filter(|it| *it).count(), "law 6");
    assert!(!update.since.is_empty(), "law 7: the rating seems to be today's");
    for task in tasks(last, today) {
        let row = plan.actions().find(|it| it.id == task.id).unwrap();
        let late = today.day.days_since_epoch() - task.due.days_since_epoch();
        let is_right = match task.state {
            ActionState::Done(day) => row.progress == Progress::Done(day),
            ActionState::Dropped(_) => row.is_dropped(),
            ActionState::Open | ActionState::InProgress => {
                row.progress == if late > 0 { Progress::Overdue(late) } else { Progress::Open }
            }
        };
        assert!(is_right && (row.due, &row.cost) == (Some(task.due), &task.cost), "law 6: {row:?}");
        assert_eq!(
            row.added.is_none(),
            last.ledger.tasks.iter().any(|it| it.id == task.id),
            "{row:?}"
        );
        assert!(
            plan.findings
                .iter()
                .all(|it| it.actions.contains(row) == (it.finding.id == task.finding))
        );
    }
    for routine in &today.routines {
        let shown = plan.routines.iter().find(|it| it.id == routine.id).unwrap();
        let figures = shown
            .history
            .iter()
            .filter_map(|it| Some((it.day, number(&it.figure.as_ref()?.value))));
        assert!(figures.eq(routine.figures.clone()), "law 5: {shown:?}");
    }
    let statements = [&update.headline, &update.rating]
        .into_iter()
        .chain(&update.since)
        .chain(&update.totals)
        .chain(&update.delays);
    check_statements(statements, last, today)
}

/// Checks the titles and the chart of causes on the slides of a review, on whichever day they are made.
pub(crate) fn check_slides(workspace: &Workspace, round: &Round) -> BTreeSet<String> {
    let (brief, overall) = (&round.brief, &round.brief.overall);
    assert!(overall.text.is_empty() || shows(&overall.text, round.score()));
    assert!(
        overall
            .rank
            .is_none_or(|it| overall.tiers[it].0 == round.outcome.tier.as_ref().unwrap().name)
    );
    let amounts = brief.since.iter().filter_map(|it| {
        if let Statement::Cause { amount, .. } = it { amount.as_deref().map(number) } else { None }
    });
    let bars: Vec<Exact> = overall.steps.windows(2).map(|it| &it[1] - &it[0]).collect();
    assert_eq!(bars, amounts.collect::<Vec<_>>(), "law 2");
    if let ([.., before, now], [first, .., last]) = (&brief.trend[..], &overall.steps[..]) {
        assert_eq!((first, last), (&number(&before.figure), &number(&now.figure)), "law 2");
    }
    let outlook =
        PlanStatement::outlook(&PlanView::reported(workspace, &workspace.reviews[&round.review]));
    assert_eq!(outlook.is_some(), tasks(round, &round.ledger).next().is_some(), "law 7");
    check_statements(
        outlook.iter().chain([&PlanStatement::open_findings(brief)]),
        round,
        &round.ledger,
    )
}

fn check_statements<'a>(
    statements: impl Iterator<Item = &'a PlanStatement>,
    last: &Round,
    today: &Ledger,
) -> BTreeSet<String> {
    statements
        .inspect(|it| assert!(is_true_of_plan(it, last, today), "law 6: {it} {it:?}"))
        .map(kind_of)
        .collect()
}

fn is_true_of_plan(statement: &PlanStatement, last: &Round, today: &Ledger) -> bool {
    let (then, all) = (&last.ledger, tasks(last, today));
    let open = all.clone().filter(|it| it.closed_after.is_none());
    let done = all.clone().filter(|it| matches!(it.state, ActionState::Done(_)));
    let (found, counts) = (count_findings(last, today), count_actions(last, today));
    match statement {
        PlanStatement::Progress { findings, actions } => (*findings, *actions) == (found, counts),
        PlanStatement::LastRating { review, headline, score, state } => {
            let expected =
                if then.is_imported { RatingState::Unsigned } else { RatingState::Signed };
            *review == format!("R{}", then.round)
                && *headline == last.brief.headline.to_string()
                && (score.is_empty() || shows(score, last.score()))
                && *state == expected(then.day)
        }
        PlanStatement::NotAssessedSince => today.round == then.round,
        PlanStatement::UnderWay(title) => {
            today.round > then.round && *title == format!("R{}", today.round)
        }
        PlanStatement::NextReview { due, is_overdue } => {
            (181..=184).contains(&(due.days_since_epoch() - then.day.days_since_epoch()))
                && *is_overdue == (*due < today.day)
        }
        PlanStatement::Findings(it) => *it == found,
        PlanStatement::Actions(it) => *it == counts,
        PlanStatement::Cost { total, done: spent, signed } => {
            *total == add_up(open.chain(done.clone()))
                && *spent == add_up(done)
                && *signed == (!then.is_imported).then(|| add_up(tasks(last, then)))
        }
        PlanStatement::Postponed { n, of } => {
            (*n, *of) == (postponed(last, today).len(), open.count())
        }
        PlanStatement::RoutinesOverdue { titles, of } => {
            let late = today.routines.iter().filter(|it| it.due < today.day);
            late.map(|it| &it.title).eq(titles) && *of == today.routines.len()
        }
        PlanStatement::OpenFindings { open, critical, accepted } => {
            [*open, *critical, *accepted] == [found.open, found.critical, found.accepted]
        }
        PlanStatement::Outlook { n, cost, until } => {
            *n == open.clone().count()
                && *until == open.clone().map(|it| it.due).max().filter(|_| counts.overdue == 0)
                && *cost == add_up(open)
        }
    }
}

/// Returns the tasks that were open at the `last` review or were planned since.
fn tasks<'a>(last: &'a Round, today: &'a Ledger) -> impl Iterator<Item = &'a Task> + Clone {
    today.tasks.iter().filter(|it| it.closed_after.is_none_or(|it| it == last.ledger.round))
}

fn postponed(last: &Round, today: &Ledger) -> BTreeMap<ActionId, Date> {
    let both = last.ledger.tasks.iter().zip(&today.tasks);
    both.filter(|(then, now)| now.closed_after.is_none() && now.due > then.due)
        .map(|it| (it.0.id, it.0.due))
        .collect()
}

pub(crate) fn add_up<'a>(tasks: impl Iterator<Item = &'a Task>) -> CostTotal {
    let (mut sums, mut without_cost) = (BTreeMap::new(), 0);
    for task in tasks {
        match &task.cost {
            Some(it) => *sums.entry(it.currency.clone()).or_default() += it.cents,
            None => without_cost += 1,
        }
    }
    CostTotal {
        sums: sums.into_iter().map(|(currency, cents)| Money { cents, currency }).collect(),
        without_cost,
    }
}

fn count_actions(last: &Round, today: &Ledger) -> ActionCounts {
    let mut counts = ActionCounts::default();
    for it in tasks(last, today) {
        match it.state {
            ActionState::Done(_) => counts.done += 1,
            ActionState::Dropped(_) => counts.dropped += 1,
            ActionState::Open | ActionState::InProgress if it.due < today.day => {
                counts.overdue += 1;
            }
            ActionState::Open | ActionState::InProgress => counts.not_yet_due += 1,
        }
    }
    counts
}

/// Counts the findings. Only a verdict changes their state; a finished action doesn't.
fn count_findings(last: &Round, today: &Ledger) -> FindingCounts {
    let mut counts = FindingCounts { resolved: 0, accepted: 0, open: 0, critical: 0 };
    for it in last.brief.findings.iter().filter(|it| it.state != FindingState::Resolved) {
        match (today.verdicts.get(&it.id), it.state.is_open()) {
            (Some(FindingStatus::Resolved), _) => counts.resolved += 1,
            (Some(FindingStatus::RiskAccepted), _) | (None, false) => counts.accepted += 1,
            (Some(FindingStatus::Open), _) | (None, true) => {
                counts.open += 1;
                counts.critical += usize::from(it.severity == Severity::Critical);
            }
        }
    }
    counts
}
