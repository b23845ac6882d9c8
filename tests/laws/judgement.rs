//! Law 13: the reader is told what a rating rests on, and the lead's judgement is neither a
//! strength nor progress.

use std::collections::BTreeSet;

use muster_base::ids::{MemberId, NodeId};
use muster_core::{
    brief::{Brief, Statement, Topic, Trend},
    discuss::discussion::agenda,
    plan::PlanView,
};
use muster_model::snapshot::Workspace;
use muster_scoring::score::QuestionValue;

use crate::{
    ledger::{Round, Said},
    words,
};

/// Holds the law against a review that has just been signed.
pub(crate) fn check_review(workspace: &Workspace, now: &Round, before: Option<&Round>) {
    let review = &workspace.reviews[&now.review];
    let brief = &now.brief;
    let judgements = now.judgements();
    assert_eq!(now.brief.judgements, judgements, "law 13");
    judgements_and_silent_people_are_counted(brief, now, &judgements);
    a_tier_that_rests_on_judgements_says_so(brief, now, &judgements);
    a_judgement_is_no_strength_or_progress(now, &judgements);
    if let Some(before) = before {
        words::every_fall_is_named_or_counted(brief, now, before);
        silence_fixes_nothing(&PlanView::new(workspace, review, now.ledger.day), now, before);
    }
    if let Some(before) = before.filter(|it| !it.ledger.is_imported) {
        a_rise_by_other_people_is_no_change(brief, now, before);
    }
    let listed = agenda(workspace, review);
    for id in judgements
        .iter()
        .filter(|id| now.ledger.decisions.get(*id).is_some_and(|it| it.round < now.ledger.round))
    {
        assert!(listed.iter().any(|(it, state)| *it == id && state.is_pending()), "law 13: {id}");
    }
}

fn judgements_and_silent_people_are_counted(
    brief: &Brief,
    now: &Round,
    judgements: &BTreeSet<NodeId>,
) {
    let count = match judgements.len() {
        1 => "One rating is".to_owned(),
        n => format!("{n} ratings are"),
    };
    let people = now.outcome.coverage.people;
    for text in [&brief.say(&Topic::FOOTNOTE), &brief.say(&Topic::GROUNDS)] {
        assert_eq!(text.contains("judgement"), !judgements.is_empty(), "law 13: {text}");
        assert!(judgements.is_empty() || text.contains(&count), "law 13: {text}");
        if let Some(asked) = now.ledger.asked.filter(|_| people > 0) {
            assert!(text.contains(&format!("{people} of {asked} people answered")), "{text}");
        }
    }
    for entry in &brief.page.essentials {
        let is_judged = judgements.contains(entry.question.as_ref().unwrap());
        // A fix or a check since then has replaced the rating.
        let is_replaced =
            entry.text.ends_with("since fixed") || entry.text.ends_with("later check");
        assert!(is_replaced || entry.text.contains("judgement") == is_judged, "law 13: {entry:?}");
    }
}

fn a_tier_that_rests_on_judgements_says_so(
    brief: &Brief,
    now: &Round,
    judgements: &BTreeSet<NodeId>,
) {
    let mut without = now.ledger.clone();
    without.decisions.retain(|id, _| !judgements.contains(id));
    for id in judgements.iter().filter(|it| now.ledger.is_left_to_the_lead(it)) {
        without.answers.get_mut(id).unwrap().retain(|_, said| *said == Said::DontKnow);
    }
    let rank = now.outcome.tier.as_ref().filter(|_| now.brief.has_result()).map(|it| it.rank);
    let outcome = without.score();
    let lower = outcome.tier.clone();
    if lower.as_ref().map(|it| it.rank) < rank {
        assert!(brief.explain_tier().starts_with("This tier rests on"), "law 13");
    }
    match brief.on(Topic::Reliance).next() {
        None => assert!(brief.say(&[Topic::Reliance]).is_empty()),
        Some(Statement::RestsOnJudgements(Some(tier))) => {
            assert!(lower.is_some_and(|it| it.name == *tier && Some(it.rank) < rank), "law 13");
        }
        Some(Statement::RaisedByJudgements(Some(_))) => {
            let score = outcome.overall().and_then(|it| it.value.as_ref());
            assert!(!now.ledger.framework.has_tier_headline() && score < now.score(), "law 13");
        }
        Some(_) => {
            let is_unanswered =
                |id| now.ledger.chosen(id).is_empty() || now.ledger.is_left_to_the_lead(id);
            assert!(judgements.iter().any(is_unanswered), "law 13: enough is known without them");
        }
    }
}

fn a_judgement_is_no_strength_or_progress(now: &Round, judgements: &BTreeSet<NodeId>) {
    let brief = &now.brief;
    let strengths = brief.strengths.iter().map(|it| &it.question);
    let better = brief.moved.iter().filter(|it| it.is_better).map(|it| &it.question);
    let recovered = brief.findings().filter(|it| it.has_recovered);
    for id in strengths.chain(better) {
        assert!(!judgements.contains(id) && now.level(id).is_some(), "law 13: {id}");
    }
    for finding in recovered {
        assert!(!judgements.contains(&finding.questions[0]), "law 13: {finding:?}");
    }
}

/// A finding isn't offered as fixed if its subject fell short last time, and since then answers
/// have only gone missing.
fn silence_fixes_nothing(plan: &PlanView, now: &Round, before: &Round) {
    let [new, old] = [now, before].map(|it| &it.ledger);
    for id in plan.recovered().map(|it| &it.finding.questions[0]) {
        let was_gap =
            !old.is_imported && before.level(id).is_some_and(|it| it < old.sufficient(id));
        let is_judged = [new, old]
            .iter()
            .any(|it| it.decisions.contains_key(id) || it.latest_checks.contains_key(id));
        let was_said = |(person, said): (&MemberId, &Said)| {
            said.level().is_none() || old.answers[id].get(person) == Some(said)
        };
        let is_silence = !new.has_changed(id) && new.answers[id].iter().all(was_said);
        let is_fine = now.level(id) >= Some(new.sufficient(id));
        assert!(!(was_gap && is_fine && is_silence) || is_judged, "law 13: {id}");
    }
}

/// Only a better answer of the same person, an agreement among colleagues, a check, evidence or
/// another scope may show as a rise.
fn a_rise_by_other_people_is_no_change(brief: &Brief, now: &Round, before: &Round) {
    let [new, old] = [now, before].map(|it| &it.ledger);
    let judgements = now.judgements();
    let has_own_cause = |id: &NodeId| {
        let is_better = new.answers[id].iter().any(|(person, said)| {
            let earlier = old.answers[id].get(person).and_then(|it| it.level());
            earlier.is_some() && said.level() > earlier
        });
        let is_decided_otherwise = new.decisions.get(id) != old.decisions.get(id);
        let applies =
            |it: &Round| it.outcome.questions[id].not_applicable == 0 && it.ledger.asks(id);
        !judgements.contains(id) && (is_better || is_decided_otherwise)
            || new.checks.get(id) != old.checks.get(id)
            || applies(now) != applies(before)
            || before.level(id).is_some()
                && now.outcome.questions[id].value == QuestionValue::NotApplicable
            || now.level(id).is_some() && before.level(id).is_none() && !judgements.contains(id)
    };
    if new.evidence != old.evidence {
        return;
    }
    for (row, drawn) in brief.ranked_scores().rows.iter().zip(brief.chart().rows) {
        let questions = new.framework.assigned_questions(&[row.id.clone()].into());
        let mut scored = questions.iter().filter(|it| it.scale.is_some());
        let has_risen = row.shown[1].is_some() && row.shown[0] > row.shown[1];
        if has_risen && !scored.any(|it| has_own_cause(&it.id)) {
            assert!(drawn.before.is_none() && row.change.is_empty(), "law 13: {row:?}");
            assert!(
                brief.say(&Topic::FOOTNOTE).contains("Not compared with"),
                "law 13: {}",
                brief.say(&Topic::FOOTNOTE)
            );
        }
        assert!(has_risen || drawn.before.is_some() == row.values[1].is_some(), "a fall shows");
    }
    if !new.answers.keys().any(has_own_cause) {
        let is_rise = |it: &Statement| {
            matches!(
                it,
                Statement::ScoreChange { trend: Trend::Risen, .. }
                    | Statement::TierChange { trend: Trend::Risen, .. }
            )
        };
        assert!(
            !now.brief.on(Topic::Change).any(is_rise),
            "law 13: {:?}",
            now.brief.lines(&[Topic::Change])
        );
    }
}
