//! The laws of a signed review. `statements` recomputes the figures of its sentences, and `list`
//! has the laws of the plan.

use std::{cmp::Ordering, collections::BTreeSet, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId},
};
use muster_core::{
    brief::{Brief, DimensionRatings, EarlierSource, Statement, Topic, Trend, page::BoardSummary},
    finding::ObservationSource,
};
use muster_model::{
    content::retrospect::{Cause, Causes},
    snapshot::Workspace,
};
use muster_report::brief_json::to_json;
use muster_scoring::score::what_if;

use crate::{
    ledger::{Ledger, Round, SECRET},
    series::RESPONDENT,
    statements::number,
};

/// Holds the laws against a review that has just been signed.
pub(crate) fn check_review(workspace: &Workspace, now: &Round, before: Option<&Round>) {
    let review = &workspace.reviews[&now.review];
    ratings_are_those_of_the_ledger(workspace, now, "laws 1, 3 and 10");
    what_was_seen_outranks_claims(now);
    too_few_answers_give_no_tier(now);
    if let Some(before) = before {
        nothing_changed_so_nothing_is_reported(now, before);
        time_alone_raises_no_rating(now, before);
        let causes = &workspace.retrospect(review).unwrap().causes;
        a_change_has_its_cause(now, before, causes);
        only_progress_is_called_progress(now, before, causes);
        a_question_that_moved_shows_both_ratings(now);
    }
    the_page_does_not_contradict_itself(now);
    no_one_is_told_what_no_one_said(now);
    advice_is_that_of_the_level_reached(now);
    a_finding_says_what_is_missing_and_what_to_do(now);
    the_checklist_is_that_of_the_next_tier(now);
    taking_all_steps_reaches_the_next_tier(workspace, now);
    every_count_has_its_whole(now);
    no_deliverable_says_who_answered_what(workspace, now, before);
}

fn a_question_that_moved_shows_both_ratings(now: &Round) {
    for it in &now.brief.moved {
        assert!(!it.before.is_empty() && !it.after.is_empty(), "{it:?}");
    }
}

/// The steps must also hold beside checks, agreements and ratings that were kept.
fn taking_all_steps_reaches_the_next_tier(workspace: &Workspace, now: &Round) {
    let explanation = &now.brief.explanation;
    let Some(promised) = &explanation.next_tier else { return };
    let inputs = workspace.reviews[&now.review].inputs.as_ref().unwrap();
    let changes: Vec<_> = explanation.steps.iter().map(|it| it.change.clone()).collect();
    let outcome = what_if(&now.ledger.framework, inputs, &changes);
    let mut ladders: Vec<_> =
        outcome.ladders.iter().find(|it| it.node.is_none()).into_iter().collect();
    if ladders.is_empty() {
        let asked = outcome.dimensions.iter().filter(|it| it.applicable > 0);
        ladders.extend(asked.filter_map(|it| outcome.ladder_of(&it.id)));
    }
    for ladder in ladders {
        let needed = ladder.rungs.iter().position(|it| it.name == *promised).unwrap();
        assert!(ladder.reached.as_ref().is_some_and(|it| it.rank >= needed), "{ladder:?}");
    }
}

fn nothing_changed_so_nothing_is_reported(now: &Round, before: &Round) {
    let entered = |ledger: &Ledger| {
        let it = ledger.clone();
        (
            it.answers,
            it.decisions,
            it.latest_checks,
            it.evidence,
            it.baselines,
            it.left_out,
            it.targets,
            it.is_imported,
        )
    };
    if entered(&now.ledger) != entered(&before.ledger) {
        return;
    }
    let unaged = Ledger { day: before.ledger.day, ..now.ledger.clone() }.score();
    if (&unaged.questions, &unaged.tier) != (&now.outcome.questions, &now.outcome.tier) {
        return;
    }
    let scores =
        |brief: &Brief| brief.scores.rows.iter().map(|it| it.values[0].clone()).collect::<Vec<_>>();
    assert_eq!(scores(&now.brief), scores(&before.brief), "law 1");
    // A gap whose finding was fixed, accepted or deleted makes room for another, or fails again.
    let has_room = !now.ledger.closings.is_empty()
        || now.ledger.findings.values().any(|it| !it.state.is_open());
    assert!(has_room || now.ledger.proposals.is_empty(), "law 1: a new finding");
    let states =
        |brief: &Brief| brief.findings().map(|it| (it.number, it.state)).collect::<Vec<_>>();
    if states(&now.brief) == states(&before.brief) {
        assert_eq!(now.brief.strengths, before.brief.strengths, "law 1");
    }
    assert!(
        now.brief
            .on(Topic::Change)
            .all(|it| matches!(it, Statement::ScoreChange { trend: Trend::Same, .. })),
        "law 1"
    );
    assert!(
        now.brief.moved.is_empty() && stated_causes(now).is_empty(),
        "law 1: {:?}",
        now.brief.lines(&[Topic::Cause])
    );
}

fn time_alone_raises_no_rating(now: &Round, before: &Round) {
    let new = &now.ledger;
    let old = &before.ledger;
    for id in now.shared(before) {
        let is_untouched = new.answers[id] == old.answers[id]
            && new.decisions.get(id).is_none_or(|it| it.round < new.round)
            && new.latest_checks.get(id) == old.latest_checks.get(id);
        assert!(
            !is_untouched || now.ratings[id] == before.ratings[id],
            "law 1: {id} moved by itself"
        );
    }
}

/// The ledger rates without looking at any finding.
pub(crate) fn ratings_are_those_of_the_ledger(workspace: &Workspace, round: &Round, law: &str) {
    let result = workspace.reviews[&round.review].result.as_ref().unwrap();
    for id in round.ledger.answers.keys() {
        let [shown, noted] =
            [&result.questions[id], &round.outcome.questions[id]].map(|it| (&it.value, it.option));
        assert_eq!(shown, noted, "{law}: {id}");
    }
    assert_eq!(
        (&result.measures, &result.tier),
        (&round.outcome.measures, &round.outcome.tier),
        "{law}"
    );
}

fn too_few_answers_give_no_tier(now: &Round) {
    let counts = now.counts();
    if now.ledger.framework.has_tier_headline() && 4 * counts.rated <= counts.asked() {
        assert!(!now.brief.has_result(), "law 6: {}", now.brief.headline);
        assert!(
            now.brief.lines(&[Topic::Change]).is_empty()
                && now.brief.trend.last().unwrap().tier.is_none(),
            "law 6"
        );
    }
}

fn a_finding_says_what_is_missing_and_what_to_do(now: &Round) {
    let ledger = &now.ledger;
    for finding in now.brief.open_findings() {
        let Some(id) = finding.questions.first().filter(|it| now.falls_short(it)) else { continue };
        let node = ledger.framework.node(id).unwrap();
        let level = now.level(id).unwrap();
        let option = &ledger.levels(id)[level].id;
        let has_own_sentence = node.anchors.contains_key(option)
            && !ledger.framework.has_replies_as_levels()
            && ledger
                .framework
                .questions()
                .iter()
                .all(|it| it.id == *id || it.anchors != node.anchors);
        let was_chosen = !ledger.is_imported && ledger.chosen(id).contains(&level);
        if has_own_sentence && was_chosen && level < ledger.sufficient(id) {
            assert!(!finding.observation.is_empty(), "it says nothing: {finding:?}");
        }
        assert!(
            !node.recommendation.contains_key(option) || !finding.next_step.is_empty(),
            "{finding:?}"
        );
    }
}

fn stated_causes(now: &Round) -> Vec<Cause> {
    let cause =
        |it: &Statement| if let Statement::Cause { cause, .. } = it { Some(*cause) } else { None };
    now.brief.on(Topic::Cause).filter_map(cause).collect()
}

/// Returns whether a person who chose a level for `question` both times moved it in this direction.
fn same_people_moved(now: &Round, before: &Round, question: &NodeId, direction: Ordering) -> bool {
    now.ledger.answers[question].iter().any(|(person, said)| {
        let earlier = before.ledger.answers[question].get(person).and_then(|it| it.level());
        said.level().zip(earlier).is_some_and(|(new, old)| new.cmp(&old) == direction)
    })
}

fn a_change_has_its_cause(now: &Round, before: &Round, causes: &Causes) {
    let new = &now.ledger;
    let old = &before.ledger;
    let raters = |it: &Ledger, id| {
        it.answers[id]
            .iter()
            .map(|(member, said)| (*member, said.level().is_some()))
            .collect::<Vec<_>>()
    };
    for id in now.shared(before) {
        let parts = causes.questions.get(id).map(|it| &it.parts).into_iter().flatten();
        let is_veiled = stated_causes(now).contains(&Cause::Other) || !now.brief.has_result();
        let direction = now.ratings[id].cmp(&before.ratings[id]);
        assert_eq!(
            parts.clone().map(|(_, amount)| amount).sum::<Exact>().cmp(&Exact::zero()),
            direction,
            "law 2: {id}"
        );
        let is_listed = now.brief.moved.iter().any(|it| it.question == *id);
        assert!(is_listed == direction.is_ne() || (is_veiled && !is_listed), "law 2: {id}");
        let checks = (new.checked_level(id), old.checked_level(id));
        let is_decided_again = new.decisions.get(id) != old.decisions.get(id);
        for (cause, amount) in parts {
            let way = amount.cmp(&Exact::zero());
            let has_happened = match cause {
                _ if old.is_imported => *cause == Cause::Source,
                Cause::People => raters(new, id) != raters(old, id),
                Cause::Answers => {
                    let is_overruled = checks.0.is_some()
                        || (new.decisions.contains_key(id)
                            && !is_decided_again
                            && checks.1.is_none());
                    same_people_moved(now, before, id, way) && !is_overruled
                }
                Cause::Recheck => {
                    checks.0.zip(checks.1).is_some_and(|(new, old)| new.cmp(&old) == way)
                }
                Cause::Judgement => {
                    is_decided_again
                        || checks.0.is_some() != checks.1.is_some()
                        || (way.is_gt() && new.is_left_to_the_lead(id))
                }
                Cause::Evidence
                | Cause::Questions
                | Cause::Source
                | Cause::Rules
                | Cause::Other => false,
            };
            assert!(has_happened, "law 2: {id} has not moved by {cause:?}");
        }
    }
    if let Some((new, old)) = now.score().zip(before.score()) {
        assert_eq!(
            causes.parts.values().sum::<Exact>(),
            new - old,
            "law 2: the parts don't add up"
        );
    }
    a_change_of_tier_comes_first(now, before);
}

fn a_change_of_tier_comes_first(now: &Round, before: &Round) {
    let has_result = |it: &Round| it.brief.has_result();
    let is_comparable =
        has_result(now) && has_result(before) && now.ledger.framework.has_tier_headline();
    let is_told = matches!(now.brief.on(Topic::Change).next(), Some(Statement::TierChange { .. }));
    assert_eq!(
        is_told,
        is_comparable && now.outcome.tier != before.outcome.tier,
        "law 2: a change of tier comes first"
    );
    assert!(!is_told || !stated_causes(now).is_empty(), "law 2: a change of tier has no cause");
}

fn only_progress_is_called_progress(now: &Round, before: &Round, causes: &Causes) {
    let has_moved = |way| {
        let checks = |id| now.ledger.checked_level(id).zip(before.ledger.checked_level(id));
        let moved = |id| {
            same_people_moved(now, before, id, way)
                || checks(id).is_some_and(|(new, old)| new.cmp(&old) == way)
        };
        !before.ledger.is_imported && now.shared(before).any(moved)
    };
    let printed = |is_counted: &dyn Fn(Cause) -> bool| -> Exact {
        let amount = |it: &Statement| {
            let Statement::Cause { cause, amount, .. } = it else { return None };
            amount.as_deref().filter(|_| is_counted(*cause)).map(number)
        };
        now.brief.on(Topic::Cause).filter_map(amount).sum()
    };

    for sentence in now.brief.on(Topic::Change) {
        let (Statement::TierChange { trend, .. } | Statement::ScoreChange { trend, .. }) = sentence
        else {
            continue;
        };
        let is_like_with_like =
            if let Statement::ScoreChange { now: new, before: old, .. } = sentence {
                let progress = printed(&Cause::is_progress);
                let others = stated_causes(now).into_iter().filter(|it| !it.is_progress());
                let amounts = others.map(|cause| printed(&|it| it == cause));
                let rest: Exact = amounts.filter(|it| !it.is_negative()).sum();
                // A rise must be the organisation's own for the most part.
                let is_minor = progress > Exact::zero() && rest > progress;
                !is_minor && progress.cmp(&Exact::zero()) == number(new).cmp(&number(old))
            } else {
                causes.of_tier.iter().all(|it| it.is_progress())
            };
        let is_true = match trend {
            Trend::Same => is_like_with_like && causes.other_people == 0,
            Trend::Risen => is_like_with_like && has_moved(Ordering::Greater),
            Trend::Fallen => is_like_with_like && has_moved(Ordering::Less),
            Trend::Neutral(source) => {
                let is_equal = matches!(sentence, Statement::ScoreChange { now, before, .. } if number(now) == number(before));
                (!is_like_with_like
                    || is_equal && (causes.other_people > 0 || before.ledger.is_imported))
                    && (*source == EarlierSource::Import) == before.ledger.is_imported
            }
        };
        assert!(is_true, "law 2: {sentence}");
        let Statement::ScoreChange { now: new, before: old, .. } = sentence else { continue };
        assert_eq!(
            printed(&|_| true),
            &number(new) - &number(old),
            "law 2: {sentence} {:?}",
            now.brief.lines(&[Topic::Cause])
        );
    }
}

fn what_was_seen_outranks_claims(now: &Round) {
    let ledger = &now.ledger;

    for (id, check) in &ledger.latest_checks {
        assert!(now.level(id) <= Some(ledger.position(id, &check.value.level)), "law 3: {id}");
    }
    let checks = ledger.checks.iter().filter(|&(id, _)| ledger.asks(id));
    assert_eq!(checks.clone().count(), now.brief.checks.len(), "law 3");
    for (id, check) in checks {
        assert_eq!(now.level(id), ledger.checked_level(id), "law 3: {id}");
        let printed = now.brief.checks.iter().find(|it| it.question == *id).unwrap();
        assert_eq!(
            (&printed.seen, printed.date, printed.method),
            (&check.value.seen, check.value.date, check.value.method),
            "law 3"
        );
    }
    for it in &now.brief.strengths {
        assert_eq!(it.is_checked, ledger.checks.contains_key(&it.question), "law 3: {it}");
    }
    for gap in &now.brief.gaps {
        assert_eq!(Some(gap.position.0), now.level(&gap.question), "law 3: {gap:?}");
    }
}

fn the_page_does_not_contradict_itself(now: &Round) {
    let ledger = &now.ledger;
    let brief = &now.brief;
    let height =
        |id| Exact::count(now.level(id)?).checked_div(&Exact::count(ledger.levels(id).len() - 1));
    for id in brief.strengths.iter().map(|it| &it.question) {
        let is_disputed = ledger.spread(id) >= 2
            || ledger.chosen(id).iter().any(|it| *it < ledger.sufficient(id));
        assert!(!is_disputed || ledger.checks.contains_key(id), "law 4: {id} is disputed");
        assert!(
            now.level(id) >= Some(ledger.sufficient(id)) && !now.falls_short(id),
            "law 4: {id} is weak"
        );
        assert!(
            brief.open_findings().all(|it| !it.questions.contains(id)),
            "law 4: {id} is a finding"
        );
        // A finding whose question has reached its goal no longer calls that level weak.
        let mut subjects = brief
            .open_findings()
            .filter_map(|it| it.questions.first())
            .filter(|it| now.falls_short(it));
        assert!(
            subjects.all(|it| height(it) < height(id)),
            "law 4: {id} is no better than a finding"
        );
    }
    for it in brief.open_findings() {
        let Some(id) = it.questions.first() else { continue };
        assert_eq!(it.rating.contains("expected"), now.falls_short(id), "law 4: {it:?}");
        assert_eq!(it.rating.is_empty(), now.level(id).is_none(), "law 4: {it:?}");
        assert!(!(it.has_recovered && now.falls_short(id)), "law 4: {it:?}");
    }
    let page = to_json(brief).to_string();
    let tiers = ledger.framework.pack().ladders.iter().flat_map(|it| &it.rungs).map(|it| &it.text);
    for text in tiers.chain(ledger.framework.pack().barriers.iter().map(|it| &it.text)) {
        assert!(
            text.is_empty() || !page.contains(ledger.framework.localized(text)),
            "law 4: stock text"
        );
    }
}

fn no_one_is_told_what_no_one_said(now: &Round) {
    let ledger = &now.ledger;
    for finding in now.brief.open_findings().filter(|it| !it.observation.is_empty()) {
        // The series gives its own findings an observation.
        if finding.id.as_str().starts_with("own") {
            assert!(
                finding.observation.starts_with(&format!("Whenever {} ", finding.id)),
                "law 5: {finding:?}"
            );
            continue;
        }
        let id = &finding.questions[0];
        if finding.observed_by != ObservationSource::Framework {
            assert!(ledger.seen[id].contains(&finding.observation), "law 5: {finding:?}");
            let latest = &ledger.latest_checks[id].value;
            assert!(
                !ledger.has_failed_check(id) || finding.observation == latest.seen,
                "law 3: {finding:?}"
            );
            let is_higher = |level: &usize| *level > ledger.position(id, &latest.level);
            assert!(
                finding.observed_by != ObservationSource::ContradictingCheck
                    || ledger.chosen(id).iter().any(is_higher),
                "law 5: {finding:?}"
            );
            continue;
        }
        // By law 16, a finding doesn't take the words of another's check.
        let is_anothers =
            now.brief.findings().any(|it| it.check.is_some() && it.questions.first() == Some(id));
        let is_about_check = finding.check.is_some() || !is_anothers;
        assert!(
            !(ledger.is_imported || is_about_check && ledger.has_failed_check(id)),
            "law 5: {finding:?}"
        );
        // Without a rating, a finding keeps the words that it was opened with.
        let Some(level) = now.level(id) else { continue };
        // So it does if only the lead's judgement says that the gap is closed.
        if !now.falls_short(id) && now.judgements().contains(id) {
            continue;
        }
        let mut chosen = ledger.chosen(id);
        let is_unanswered = chosen.is_empty();
        // A decision that lasts also rests on the last answers of those who are silent now.
        if ledger.decisions.get(id).is_some_and(|it| it.round < ledger.round) {
            let last = ledger.last_answers.get(id).into_iter().flat_map(|it| it.values());
            chosen.extend(last.filter_map(|it| it.level()));
        }
        let is_within =
            chosen.iter().any(|it| *it <= level) && chosen.iter().any(|it| *it >= level);
        assert!(is_unanswered || is_within, "law 5: {finding:?}");
        let anchor = &ledger.framework.node(id).unwrap().anchors[&ledger.levels(id)[level].id];
        assert_eq!(finding.observation, ledger.framework.localized(anchor), "law 5");
    }
    assert_eq!(
        matches!(now.brief.on(Topic::Coverage).next(), Some(Statement::Imported { .. })),
        ledger.is_imported,
        "law 5"
    );
}

fn advice_is_that_of_the_level_reached(now: &Round) {
    let framework = &now.ledger.framework;
    let of_findings =
        now.brief.findings().filter_map(|it| Some((it.questions.first()?, &it.next_step)));
    let of_findings = of_findings.filter(|(id, _)| now.falls_short(id));
    let of_gaps = now.brief.gaps.iter().map(|it| (&it.question, &it.advice));
    for (id, advice) in of_findings.chain(of_gaps).filter(|(_, advice)| !advice.is_empty()) {
        let node = framework.node(id).unwrap();
        let levels = now.ledger.levels(id);
        let level = now.level(id).unwrap();
        let text =
            node.recommendation.get(&levels[level].id).or(node.anchors.get(&levels[level + 1].id));
        assert!(advice.ends_with(framework.localized(text.unwrap())), "{id}: {advice}");
    }
}

fn the_checklist_is_that_of_the_next_tier(now: &Round) {
    if !now.ledger.framework.has_tier_headline() || !now.brief.has_result() {
        return;
    }
    let tier = now.outcome.tier.as_ref().unwrap();
    let ladder = now.outcome.ladders.iter().find(|it| it.node.is_none()).unwrap();
    let explanation = &now.brief.explanation;
    let Some(next) = ladder.rungs.get(tier.rank + 1) else {
        return assert_eq!(explanation.checklist_heading, format!("{} is reached", tier.name));
    };
    assert_eq!(explanation.checklist_heading, format!("To reach {}", next.name));
    let failed = explanation.checklist.iter().filter(|it| it.is_met == Some(false));
    assert_eq!(failed.count(), next.conditions.iter().filter(|it| it.holds == Some(false)).count());
}

/// Checks that the sentences with the counts are there.
fn every_count_has_its_whole(now: &Round) {
    let brief = &now.brief;
    let counts = now.counts();
    assert_eq!(
        brief.on(Topic::Coverage).any(|it| *it == Statement::Coverage(counts)),
        counts.rated < counts.total(),
        "law 4"
    );
    let is_claimed = !now.ledger.is_imported
        && counts.rated > 2 * (now.ledger.evidence.len() + now.ledger.checks.len());
    assert!(
        !is_claimed || matches!(brief.on(Topic::Doubt).next_back(), Some(Statement::Claims { .. })),
        "law 4"
    );
    assert!(brief.lines(&[Topic::Doubt]).len() <= 3);
}

/// Returns the brief of `round` as `workspace` has it, on the day of its signature.
fn read_again(workspace: &Workspace, round: &Round) -> Brief {
    Brief::new(workspace, &workspace.reviews[&round.review], round.brief.plan.day).unwrap()
}

/// Replaces the plan, which names its owners, with that of `round`, and takes out what it words.
fn without_plan(brief: Brief, round: &Round) -> Brief {
    use Topic::{Extent, Forgotten, HeldBack, Outlook, TierInDoubt, WithdrawnComparison};
    let of_plan = [HeldBack, Outlook, Forgotten, Extent, TierInDoubt, WithdrawnComparison];
    let mut remarks = brief.remarks.clone();
    remarks.retain(|(topic, _)| !of_plan.contains(topic));
    Brief { remarks, plan: Arc::clone(&round.brief.plan), page: BoardSummary::default(), ..brief }
}

/// Returns whether `workspace` has the ratings and findings of `round`.
fn reads_the_same(workspace: &Workspace, round: &Round) -> bool {
    let brief = read_again(workspace, round);
    assert_eq!(Vec::from_iter(brief.findings()), Vec::from_iter(round.brief.findings()));
    without_plan(brief, round) == without_plan(round.brief.clone(), round)
}

/// Checks a workspace that has the first version of a corrected review.
pub(crate) fn the_signed_version_has_its_own_list(workspace: &Workspace, round: &Round) {
    assert!(reads_the_same(workspace, round), "law 7: the signed version reads differently");
}

pub(crate) fn signed_stays_as_signed(workspace: &Workspace, round: &Round) {
    let review = &workspace.reviews[&round.review];
    assert!(workspace.covering_signature(review).is_some(), "law 7: the signature no longer holds");
    let [now, signed] = [read_again(workspace, round), round.brief.clone()].map(|mut brief| {
        // These follow today's list. A subject with a finding is no strength.
        brief.strengths.clear();
        brief.gaps.iter_mut().flat_map(|it| [&mut it.planned, &mut it.done]).for_each(Vec::clear);
        without_plan(brief, round)
    });
    if now != signed {
        let [now, signed] = [now, signed].map(|it| format!("{it:#?}"));
        let difference = now.lines().zip(signed.lines()).find(|(now, signed)| now != signed);
        panic!("law 7: {} reads differently: {difference:?}", review.title);
    }
}

/// Returns the earlier ratings that the full report of `round` prints beside its own.
pub(crate) fn earlier_ratings(workspace: &Workspace, round: &Round) -> Vec<String> {
    let review = &workspace.reviews[&round.review];
    let describe = |id| DimensionRatings::new(workspace, review, &round.brief, id);
    let dimensions = round.ledger.framework.dimensions().iter().filter_map(|it| describe(&it.id));
    let ratings = dimensions.flat_map(|it| it.questions).map(|it| it.before);
    ratings.filter(|it| !it.is_empty()).collect()
}

fn no_deliverable_says_who_answered_what(
    workspace: &Workspace,
    now: &Round,
    before: Option<&Round>,
) {
    let page = to_json(&now.brief).to_string();
    assert!(
        !page.contains(RESPONDENT) && !page.contains(SECRET),
        "law 8: a name, or a respondent's words"
    );

    let mut swapped = workspace.clone();
    let names = workspace.members.values().filter(|it| it.guest).map(|it| &it.name);
    for (member, name) in
        swapped.members.values_mut().filter(|it| it.guest).zip(names.cycle().skip(1))
    {
        member.name.clone_from(name);
    }
    Arc::make_mut(swapped.reviews.get_mut(&now.review).unwrap()).fixed_names = None;
    assert!(reads_the_same(&swapped, now), "law 8: names matter");

    let Some(before) = before.filter(|it| !it.ledger.is_imported) else { return };
    // A person who skips a question has gone, as far as that question is concerned.
    let mut others = BTreeSet::<MemberId>::new();
    for id in now.shared(before) {
        let [new, old] =
            [now, before].map(|it| it.ledger.answers[id].keys().copied().collect::<BTreeSet<_>>());
        others.extend(new.symmetric_difference(&old));
    }
    let came_or_went = others.len();
    let stated = stated_causes(now);
    assert!(came_or_went >= 3 || !stated.contains(&Cause::People), "law 8: one person's answers");
    if (1..3).contains(&came_or_went) {
        assert!(
            now.brief.moved.iter().all(|it| !it.causes.contains("Other")),
            "law 8: their answers, one by one"
        );
        assert!(
            stated.iter().all(|it| it.is_progress() || *it == Cause::Other),
            "law 8: {stated:?}"
        );
    }
}
