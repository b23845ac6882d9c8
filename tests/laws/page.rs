//! Holds the board summary against the ledger, on a day after the review.

use std::collections::BTreeMap;

use muster_core::{
    brief::{Brief, Statement, Topic, Trend},
    plan::PlanView,
    text::day::format_near_day,
};
use muster_model::{content::finding::FindingState, snapshot::Workspace};
use muster_report::brief_json::to_json;

use crate::{
    ledger::{Covered, Finding, Ledger, Round, SECRET, gap_severity},
    list,
    series::{ACCEPTANCE, RESPONDENT},
    statements::shows,
};

/// Checks today's plan and page beside the rating of `shown`, and returns the page.
pub(crate) fn check_page(workspace: &Workspace, shown: &Round, covered: &Covered<'_>) -> Brief {
    let today = covered.today;
    let review = &workspace.reviews[&shown.review];
    let view = PlanView::new(workspace, review, today.day);
    list::the_plan_remembers(&view, covered);
    list::the_plan_has_the_same_figures(&view, covered);
    let brief = Brief::new(workspace, review, today.day).unwrap();
    let text = to_json(&brief).to_string();
    assert!(!text.contains(RESPONDENT) && !text.contains(SECRET), "law 8: {text}");
    the_headline_has_a_verb_only_for_a_new_tier(&brief, shown);
    essentials_are_ticked_as_rated(&brief, shown, covered);
    the_footnote_counts_what_was_not_rated(&brief, shown);
    open_findings_are_those_of_today(&brief, covered);
    fixes_are_counted_and_have_no_day(&brief, shown, covered);
    dates_and_costs_are_those_entered(&brief, covered);
    routines_are_those_entered(&brief, today);
    let [rated, previous, _] = brief.chart().legend;
    assert!(
        brief.page.rated_in.is_none() || !previous.starts_with(&format!("{rated} ")),
        "{previous}"
    );
    for row in brief.page.open_findings() {
        if let Some(question) = covered.findings[row.finding.as_ref().unwrap()].questions.first() {
            let requirement =
                today.framework.localized(&today.framework.node(question).unwrap().text);
            assert_ne!(row.title, requirement, "law 5: it reads as a fact");
        }
    }
    brief
}

pub(crate) fn a_request_lasts_sixty_days(brief: &Brief, today: &Ledger) {
    let expected = match &today.request {
        Some((text, day)) if today.day.days_since_epoch() <= day.days_since_epoch() + 60 => text,
        Some(_) | None => "",
    };
    assert_eq!(brief.decision(), expected, "law 5");
}

/// Law 2 has checked the trends of the brief.
fn the_headline_has_a_verb_only_for_a_new_tier(brief: &Brief, now: &Round) {
    let mut tier = Trend::Same;
    let mut score = Trend::Same;
    for statement in now.brief.on(Topic::Change) {
        if let Statement::TierChange { trend, .. } = statement {
            tier = *trend;
        } else if let Statement::ScoreChange { trend, .. } = statement {
            score = *trend;
        }
    }
    let headline = &brief.page.headline;
    let says = |words: [&str; 2]| words.iter().any(|it| headline.contains(it));
    for (words, trend) in
        [(["improved", "up from"], Trend::Risen), (["fallen", "down from"], Trend::Fallen)]
    {
        assert_eq!(says(words), tier == trend, "law 2: {headline}");
    }
    assert_eq!(brief.page.standing.change.starts_with("up"), score == Trend::Risen, "law 2");
    assert_eq!(brief.page.standing.change.starts_with("down"), score == Trend::Fallen, "law 2");
    if says(["still", "remains"]) {
        let [.., before, last] = now.brief.trend.as_slice() else { panic!("law 5: {headline}") };
        assert!(before.tier.is_some() && before.tier == last.tier, "law 5: {headline}");
    }
    assert!(
        brief.page.rated_in.as_ref().is_none_or(|it| headline.contains(it)),
        "law 5: {headline}"
    );
    let standing = &brief.page.standing;
    if !now.brief.has_result() {
        assert!(standing.tier.is_empty() && standing.score.is_empty(), "law 6");
    } else if now.ledger.framework.has_tier_headline() {
        assert!(
            standing.tier == now.outcome.tier.as_ref().unwrap().name
                && brief.page.headline.contains(&standing.tier),
            "law 7"
        );
    }
    assert!(standing.score.is_empty() || shows(&standing.score, now.score()), "law 7");
}

fn essentials_are_ticked_as_rated(brief: &Brief, now: &Round, covered: &Covered<'_>) {
    let ledger = &now.ledger;
    for question in ledger.scored_questions().into_iter().filter(|it| it.essential) {
        let id = &question.id;
        let title = ledger.framework.short_title(question);
        let texts = [
            "",
            ": not rated",
            ": not applicable (the lead's judgement)",
            ": since fixed",
            ": failed a later check",
            " (the lead's judgement)",
        ]
        .map(|it| format!("{title}{it}"));
        let entry = brief.page.essentials.iter().find(|it| texts.contains(&it.text)).unwrap();
        let is_met = now.level(id).map(|it| it >= ledger.sufficient(id));
        let today = covered.today;
        // The answers may have fallen below a check that was made before them.
        let known = ledger.checks.get(id).or_else(|| ledger.latest_checks.get(id));
        let is_checked_since =
            today.latest_checks.get(id).map(|it| &it.value) != known.map(|it| &it.value);
        let is_refuted =
            is_checked_since && today.latest_checks.contains_key(id) && today.has_failed_check(id);
        let mut own = covered.findings.values().filter(|it| it.questions.contains(id)).peekable();
        let is_ticked = own.peek().is_some()
            && own.clone().all(|it| it.state == FindingState::Fixed && it.changed_on >= ledger.day);
        let is_fixed = entry.text.ends_with("since fixed");
        assert!(!is_fixed || (is_ticked && is_met == Some(false)), "law 4: {entry:?}");
        // A tick during the review may only confirm its rating.
        let is_later = own.all(|it| it.changed_after > ledger.round);
        assert!(is_fixed || !(is_ticked && is_later && is_met == Some(false)), "law 4: {entry:?}");
        // A later check that failed outranks the rating.
        let is_refuted = is_refuted && is_met.is_some() && !is_fixed;
        let checked = today.latest_checks.get(id).map(|it| today.position(id, &it.value.level));
        let level = if is_refuted { checked } else { now.level(id).filter(|_| !is_fixed) };
        assert_eq!(
            entry.is_met,
            level.map(|it| it >= ledger.sufficient(id)),
            "laws 3 and 10: {entry:?}"
        );
        let gap = level.filter(|it| *it < ledger.sufficient(id));
        let severity = gap.map(|level| gap_severity(&ledger.framework, id, level));
        assert_eq!(entry.severity, severity, "law 12: {entry:?}");
        let is_claimed = entry.text == title && !is_refuted && !ledger.checks.contains_key(id);
        assert_eq!(
            entry.is_unchecked,
            is_claimed && !brief.say(&Topic::FOOTNOTE).contains("Answers are self-reported"),
            "law 3: {entry:?}"
        );
    }
}

fn the_footnote_counts_what_was_not_rated(brief: &Brief, now: &Round) {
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
            brief.say(&Topic::FOOTNOTE).contains(&format!(" {n} {words}")),
            n > 0,
            "law 4: {}",
            brief.say(&Topic::FOOTNOTE)
        );
    }
    assert!(
        counts.rated == 1
            || brief.say(&Topic::FOOTNOTE).contains(&format!("{} questions", counts.rated)),
        "law 4: {}",
        brief.say(&Topic::FOOTNOTE)
    );
}

fn open_findings_are_those_of_today(brief: &Brief, covered: &Covered<'_>) {
    let rows: BTreeMap<_, _> =
        brief.page.open.iter().filter_map(|it| it.finding.as_ref().zip(it.state)).collect();
    let unfixed = covered.findings.iter().filter(|(_, it)| it.state != FindingState::Fixed);
    assert_eq!(rows, unfixed.map(|(id, it)| (id, it.state)).collect(), "law 4");
    let alone = covered.tasks.iter().filter(|it| it.finding.is_none() && it.is_open());
    assert_eq!(brief.page.open.len(), rows.len() + alone.count(), "law 4");
    assert!(brief.page.open.is_sorted_by(|a, b| a.severity >= b.severity), "the worst is first");
    let critical = covered.count_critical();
    let n = if critical > 0 { critical } else { covered.count(FindingState::Open) };
    let sentence = brief.page.status.split(". ").find(|it| it.contains("open")).unwrap_or_default();
    assert_eq!(
        sentence.starts_with("Today, "),
        brief.page.rated_in.is_some() && !sentence.is_empty()
    );
    let stated = match sentence.trim_start_matches("Today, ").split(' ').next().unwrap() {
        "" | "No" | "no" => 0,
        "One" | "one" => 1,
        it => it.parse().unwrap(),
    };
    assert_eq!((stated, sentence.contains("critical")), (n, critical > 0), "law 4");
    assert!(n == 0 || brief.next_steps().entries.is_empty());
}

fn fixes_are_counted_and_have_no_day(brief: &Brief, shown: &Round, covered: &Covered<'_>) {
    let fixed = covered.count(FindingState::Fixed);
    assert_eq!(brief.page.fixed.entries.len(), fixed, "law 4");
    // Counting begins at the end of the review before, or of this one if it is the first.
    let then = shown.ledger.counted_from;
    let is_counted = |it: &&Finding| match it.state {
        FindingState::Fixed => true,
        FindingState::Accepted => it.opened_after <= then && it.changed_after > then,
        FindingState::Open => it.opened_after <= then,
    };
    let tally = format!(", {fixed} of {}", covered.findings.values().filter(is_counted).count());
    let is_right = brief.page.fixed.heading.ends_with(&tally) || shown.ledger.is_imported;
    assert!(fixed == 0 || is_right, "law 9: {}, not{tally}", brief.page.fixed.heading);
    let of_tasks = covered.tasks.iter().filter_map(|it| it.state.closed_on());
    let ticks = covered.findings.values().map(|it| it.changed_on).chain(of_tasks);
    for entry in brief.page.fixed.entries.iter().chain(&brief.other_work().entries) {
        assert!(
            ticks.clone().all(|it| !entry.text.contains(&format_near_day(it, it))),
            "law 5: {entry:?}"
        );
        // A question may only appear as a quoted title.
        assert!(!entry.text.ends_with('?'), "law 5: {entry:?}");
    }
}

fn dates_and_costs_are_those_entered(brief: &Brief, covered: &Covered<'_>) {
    let today = covered.today;
    for row in &brief.page.open {
        let mut tasks = match &row.finding {
            Some(id) => covered.work_on(id),
            None => covered.tasks.iter().filter(|it| it.title == row.title).collect(),
        };
        assert_eq!(
            [row.cost.clone(), row.overrun.clone()],
            covered.add_costs(&tasks),
            "law 9: {row:?}"
        );
        tasks.retain(|it| it.is_open());
        assert_eq!(row.other_actions.len(), tasks.len().saturating_sub(1), "law 4: {row:?}");
        let is_overdue = tasks.iter().any(|it| it.due < today.day);
        let has_slipped = tasks.iter().any(|it| today.estimate(it).due < Some(it.due));
        assert_eq!(row.delay.contains("overdue"), is_overdue, "law 4: {row:?}");
        assert_eq!(!row.delay.is_empty(), is_overdue || has_slipped, "law 9: {row:?}");
        let named =
            tasks.iter().find(|it| row.action.ends_with(&it.title) || row.title == it.title);
        if let Some(task) = named {
            assert_eq!(row.due, format_near_day(task.due, today.day), "law 4");
        } else {
            let has_date = row.due.starts_with(char::is_numeric);
            assert!(tasks.is_empty() && !has_date, "law 5: {row:?}");
        }
        if row.state == Some(FindingState::Accepted) {
            let day = covered.findings[row.finding.as_ref().unwrap()].changed_on;
            let end = day.plus_months(12).unwrap();
            let has_ended = end < today.day;
            let [day, end] = [day, end].map(|it| format_near_day(it, today.day));
            let time = if has_ended {
                format!("The acceptance of {day} ended on {end}")
            } else {
                format!("Accepted on {day}, until {end}")
            };
            assert_eq!(
                (&row.action, row.warning() == "acceptance ended"),
                (&format!("{time}: {ACCEPTANCE}"), has_ended),
                "law 4"
            );
        }
    }
    assert_eq!(
        Some(brief.plan.total().describe_now().as_str()),
        covered.total().split(", was").next(),
        "law 4"
    );
}

fn routines_are_those_entered(brief: &Brief, today: &Ledger) {
    let late = today.routines.iter().filter(|it| it.due < today.day);
    assert_eq!(brief.overdue_routines().entries.len(), late.clone().count(), "law 5");
    assert!(
        late.into_iter().all(|late| brief
            .overdue_routines()
            .entries
            .iter()
            .any(|it| it.text == late.title)),
        "law 5"
    );
    let figures: Vec<_> = today.routines.iter().filter_map(|it| it.figures.last()).collect();
    assert_eq!(brief.measured().entries.len(), figures.len(), "law 5");
    assert!(
        figures.iter().all(|(_, figure)| brief
            .measured()
            .entries
            .iter()
            .any(|it| shows(&it.text, Some(figure)))),
        "law 5"
    );
}
