//! Holds the board summary against the ledger, on a day after the review.

use muster_base::money::CostTotal;
use muster_core::{
    plan::follow_plan,
    result::{
        brief::{Brief, Statement, Trend},
        page::BoardSummary,
    },
    text::{day::format_near_day, money::format_sums},
};
use muster_model::{content::action::ActionState, snapshot::Workspace};
use muster_scoring::answer::judgement::{FindingStatus, Severity};

use crate::{
    ledger::{Ledger, Round, SECRET, Task},
    series::RESPONDENT,
    statements::shows,
};

/// Checks the page of the `last` review with the plan of `today`.
pub(crate) fn check_page(workspace: &Workspace, last: &Round, today: &Ledger) {
    let review = &workspace.reviews[&last.review];
    let page =
        BoardSummary::new(workspace, review, &Brief::new(workspace, review).unwrap(), today.day);
    let text = serde_json::to_string(&page).unwrap();
    assert!(!text.contains(RESPONDENT) && !text.contains(SECRET), "law 8: {text}");
    let recent = today
        .request
        .as_ref()
        .filter(|it| today.day.days_since_epoch() <= it.1.days_since_epoch() + 60);
    assert_eq!(page.decision, recent.map_or("", |it| &it.0), "law 7");
    the_headline_has_a_verb_only_for_progress(&page, last);
    essentials_are_ticked_as_rated(&page, last);
    the_footnote_counts_what_was_not_rated(&page, last);
    open_findings_are_those_of_today(&page, last, today);
    dates_and_costs_are_those_entered(&page, today);
    let [rated, previous, _] = page.chart().legend;
    assert!(page.rated_in.is_none() || !previous.starts_with(&format!("{rated} ")), "{previous}");
    // A question may only appear as a quoted title.
    for it in &page.fixed.entries {
        assert!(!it.text.ends_with('?') && !it.text.contains("? (marked"), "law 4: {it:?}");
    }
    for it in follow_plan(workspace, review, today.day).findings {
        let Some(row) = page.open.iter().find(|row| row.finding.as_ref() == Some(&it.finding.id))
        else {
            continue;
        };
        if let Some(question) = it.finding.questions.first().filter(|it| last.level(it).is_some()) {
            let framework = &last.ledger.framework;
            let requirement = framework.localized(&framework.node(question).unwrap().text);
            assert_ne!(row.title, requirement, "law 4");
        }
        if row.title.starts_with("Falls short") && it.finding.observation.is_empty() {
            assert_ne!(row.detail, it.finding.rating, "the title has said so");
        }
        let has_slipped = it.actions.iter().any(|it| {
            it.is_overdue()
                || (it.is_open() && it.first_due.is_some_and(|first| Some(first) < it.due))
        });
        assert_eq!(!row.delay.is_empty(), has_slipped, "law 9: {row:?}");
    }
}

/// Law 2 has checked the trends of the brief.
fn the_headline_has_a_verb_only_for_progress(page: &BoardSummary, now: &Round) {
    let has = |wanted: Trend| {
        now.brief.change.iter().any(|it| matches!(it, Statement::TierChange { trend, .. } | Statement::ScoreChange { trend, .. } if *trend == wanted))
    };
    let says_better = page.headline.contains("improved") || page.standing.change.starts_with("up");
    assert_eq!(says_better, has(Trend::Risen), "law 2: {}", page.headline);
    let says_worse = page.headline.contains("fallen")
        || page.headline.contains("down from")
        || page.standing.change.starts_with("down");
    assert_eq!(says_worse, has(Trend::Fallen), "law 2: {}", page.headline);
    let standing = &page.standing;
    if matches!(now.brief.headline, Statement::NoResult(_)) {
        assert!(standing.tier.is_empty() && standing.score.is_empty(), "law 6");
    } else if now.ledger.framework.has_tier_headline() {
        assert!(
            standing.tier == now.outcome.tier.as_ref().unwrap().name
                && page.headline.contains(&standing.tier),
            "law 7"
        );
    }
    assert!(standing.score.is_empty() || shows(&standing.score, now.score()), "law 7");
}

fn essentials_are_ticked_as_rated(page: &BoardSummary, now: &Round) {
    let ledger = &now.ledger;
    for question in ledger.scored_questions().into_iter().filter(|it| it.essential) {
        let (id, title) = (&question.id, ledger.framework.short_title(question));
        let texts =
            ["", ": not rated", ": since fixed", ": finding open"].map(|it| format!("{title}{it}"));
        let entry = page.essentials.iter().find(|it| texts.contains(&it.text)).unwrap();
        let is_contradicted = now.brief.findings.iter().any(|it| {
            it.severity >= Severity::High
                && it.questions.contains(id)
                && page.open.iter().any(|row| row.finding.as_ref() == Some(&it.id))
        });
        let is_met = now.level(id).map(|it| it >= ledger.sufficient(id));
        let expected = if is_met == Some(true) && is_contradicted { None } else { is_met };
        assert_eq!(entry.is_met, expected, "law 4: {entry:?}");
        let is_claimed = entry.text == title && !ledger.checks.contains_key(id);
        assert_eq!(
            entry.is_unchecked,
            is_claimed && !page.footnote.contains("Answers are self-reported"),
            "law 3: {entry:?}"
        );
    }
}

fn the_footnote_counts_what_was_not_rated(page: &BoardSummary, now: &Round) {
    let counts = now.counts();
    for (n, words) in [
        (counts.not_applicable, "not applicable"),
        (counts.unanswered, "unanswered"),
        (
            counts.left_out,
            if counts.left_out == 1 { "question not asked" } else { "questions not asked" },
        ),
    ] {
        assert_eq!(
            page.footnote.contains(&format!(" {n} {words}")),
            n > 0,
            "law 6: {}",
            page.footnote
        );
    }
    assert!(
        counts.rated == 1 || page.footnote.contains(&format!("{} questions", counts.rated)),
        "law 6: {}",
        page.footnote
    );
}

fn open_findings_are_those_of_today(page: &BoardSummary, last: &Round, today: &Ledger) {
    let open = last.brief.findings.iter().filter(|it| {
        today.verdicts.get(&it.id).map_or(it.state.is_open(), |it| *it == FindingStatus::Open)
    });
    assert!(
        open.clone().map(|it| &it.title).eq(page.open_findings().map(|it| &it.title)),
        "law 7: {:?}",
        page.open
    );
    let critical = open.clone().filter(|it| it.severity == Severity::Critical).count();
    let n = if critical > 0 { critical } else { open.count() };
    let stated = match page.status.split(' ').next().unwrap() {
        "" | "No" => 0,
        "One" => 1,
        it => it.parse().unwrap(),
    };
    assert_eq!((stated, page.status.contains("critical")), (n, critical > 0), "law 4");
    assert!(n == 0 || page.steps.entries.is_empty());
}

fn dates_and_costs_are_those_entered(page: &BoardSummary, today: &Ledger) {
    let is_open = |it: &&Task| it.state.closed_on().is_none();
    let add_up =
        |tasks: Vec<&Task>| format_sums(&CostTotal::new(tasks.iter().map(|it| it.cost.as_ref())));
    let kept = today.tasks.iter().filter(|it| !matches!(it.state, ActionState::Dropped(_)));
    for row in page.open_findings() {
        let tasks = kept.clone().filter(|it| row.finding.as_ref() == Some(&it.finding));
        assert_eq!(row.cost, add_up(tasks.clone().collect()), "law 5: {row:?}");
        let mut open = tasks.filter(is_open).peekable();
        assert_eq!(row.other_actions.len(), open.clone().skip(1).count(), "law 9: {row:?}");
        assert_eq!(
            row.delay.contains("overdue"),
            open.clone().any(|it| it.due < today.day),
            "law 9: {row:?}"
        );
        assert!(
            open.peek().is_none() || open.any(|it| format_near_day(it.due, today.day) == row.due),
            "law 5: {row:?}"
        );
    }
    let listed = kept.filter(|it| {
        is_open(it) || page.open.iter().any(|row| row.finding.as_ref() == Some(&it.finding))
    });
    assert_eq!(page.total, add_up(listed.collect()), "law 9");
    let late = today.routines.iter().filter(|it| it.due < today.day);
    assert_eq!(page.overdue_routines.entries.len(), late.clone().count(), "law 5");
    assert!(
        late.into_iter().all(|late| page
            .overdue_routines
            .entries
            .iter()
            .any(|it| it.text == late.title)),
        "law 5"
    );
    let figures: Vec<_> = today.routines.iter().filter_map(|it| it.figures.last()).collect();
    assert_eq!(page.measured.entries.len(), figures.len(), "law 5");
    assert!(
        figures.iter().all(|figure| page
            .measured
            .entries
            .iter()
            .any(|it| shows(&it.text, Some(&figure.1)))),
        "law 5"
    );
}
