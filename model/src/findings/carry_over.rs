//! Judgement that lasts: the decisions, checks and findings that a review takes over from the one before.
//!
//! They are copied into the review's settings, so they are among its signed inputs. A facilitator's device writes the
//! copy when the review opens, and renews it while the earlier review still changes.

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::{
        Answer, AnswerValue,
        judgement::{
            Carried, CarriedContent, CarriedKey, ChosenLevels, Decision, JudgementKey,
            JudgementValue,
        },
        setting::Setting,
    },
    framework::Framework,
};

use crate::{
    content::{
        action::ActionPlan,
        agreement::{Agreement, SharedDecision},
    },
    editions,
    snapshot::{
        Review, Workspace,
        checks::Cap,
        findings::{FindingState, ReviewFinding, place_by_severity},
    },
};

impl Workspace {
    /// Returns the settings that bring the copy in `review` up to date.
    pub fn settings_to_carry(&self, review: &Review) -> Vec<Setting> {
        let earlier =
            self.review_series(review).into_iter().rev().skip(1).find(|it| !it.is_imported());
        let mut parts = BTreeMap::new();
        if let Some(earlier) = earlier {
            let (Some(old), Some(new)) = (self.framework_of(earlier), self.framework_of(review))
            else {
                return Vec::new();
            };
            let plan = self.plans.get(&earlier.assessment).map(AsRef::as_ref);
            let carrier = Carrier {
                earlier,
                plan,
                old,
                new,
                successors: editions::unique_successors(old, new),
            };
            parts.extend(carrier.decisions().chain(carrier.checks()).chain(carrier.findings()));
        }
        let gone = review.settings.carried_parts().filter(|it| !parts.contains_key(it.0));
        let mut changes: Vec<_> = gone.map(|it| (it.0.clone(), None)).collect();
        parts.retain(|key, it| review.settings.carried(key.clone()) != Some(it));
        changes.extend(
            parts.into_iter().map(|(key, it)| (key, Some(JudgementValue::Carried(it.into())))),
        );
        changes
            .into_iter()
            .map(|(key, value)| Setting::Judgement { key: JudgementKey::Carried(key), value })
            .collect()
    }
}

/// Copies the judgement of `earlier`, which has the framework `old`, for a review with the framework `new`.
struct Carrier<'a> {
    earlier: &'a Review,
    /// The plan with the verdicts that were given after `earlier`.
    plan: Option<&'a ActionPlan>,
    old: &'a Framework,
    new: &'a Framework,
    successors: BTreeMap<NodeId, NodeId>,
}

impl Carrier<'_> {
    /// Returns the successor of `question`, if that can take `value`.
    fn successor(&self, question: &NodeId, value: &AnswerValue) -> Option<NodeId> {
        let successor = self.successors.get(question)?;
        self.new
            .check_answer(successor, &Answer::new(value.clone()))
            .is_ok()
            .then(|| successor.clone())
    }

    /// Returns the answers to `question`; none if they were never revealed, because all members can read the copy.
    fn answers(&self, question: Option<&NodeId>) -> ChosenLevels {
        match question {
            Some(it) if !self.earlier.is_secret() => self.earlier.chosen_levels(it),
            Some(_) | None => ChosenLevels::new(),
        }
    }

    /// Wraps `content`. If it was carried over before, it keeps that `origin`.
    fn wrap(
        &self,
        question: Option<&NodeId>,
        origin: Option<&Carried>,
        content: CarriedContent,
    ) -> Carried {
        let since = origin.map_or(&self.earlier.title, |it| &it.since).clone();
        let answers = origin.map_or_else(|| self.answers(question), |it| it.answers.clone());
        Carried { since, answers, content }
    }

    fn decisions(&self) -> impl Iterator<Item = (CarriedKey, Carried)> {
        self.earlier.dossier.agreed.iter().filter_map(|(question, all)| {
            let (Agreement { value, decision, reason, dissent, .. }, by, at) = all.first()?.clone();
            let value = value?;
            // Confirming what all had answered decided nothing, and would only hold back their next answers.
            let answers = self.answers(Some(question));
            let is_unanimous = !answers.is_empty()
                && answers.values().all(|it| it.is_some() && it.as_ref() == value.option());
            let origin = self.earlier.carried_decision(question);
            if is_unanimous && origin.is_none() && decision == Decision::Agreed && reason.is_empty()
            {
                return None;
            }
            let key = CarriedKey::Decision(self.successor(question, &value)?);
            let dissenters = dissent.into_iter().map(|it| it.0).collect();
            let content = CarriedContent::Decision { value, decision, reason, dissenters, by, at };
            Some((key, self.wrap(Some(question), origin, content)))
        })
    }

    /// Returns the judgement that arrived after the closing. Checks and new findings among it count from now on.
    fn late_parts(&self) -> impl Iterator<Item = (&JudgementKey, &JudgementValue)> {
        self.earlier.dossier.late.iter().filter_map(|it| {
            let SharedDecision::Set(Setting::Judgement { key, value }) = &it.decision else {
                return None;
            };
            Some((key, value.as_ref()?))
        })
    }

    fn checks(&self) -> impl Iterator<Item = (CarriedKey, Carried)> {
        let counted = self.earlier.inputs.iter().flat_map(|it| &it.checks);
        // A cap outlasts the worse answers that rate its question for now.
        let caps = self
            .earlier
            .settings
            .checks()
            .into_iter()
            .filter(|it| self.earlier.cap(it.0) == Some(Cap::InForce));
        let counted = counted.chain(caps).map(|(id, it)| (id, it, self.earlier.carried_check(id)));
        let late = self.late_parts().filter_map(|part| {
            let (JudgementKey::Check(id), JudgementValue::Check(check)) = part else { return None };
            self.earlier
                .check_of(id)
                .is_none_or(|it| it.date < check.date)
                .then_some((id, check, None))
        });
        counted.chain(late).filter_map(|(question, check, origin)| {
            let key = CarriedKey::Check(
                self.successor(question, &AnswerValue::Option(check.level.clone()))?,
            );

            Some((key, self.wrap(Some(question), origin, CarriedContent::Check(check.clone()))))
        })
    }

    fn findings(&self) -> Vec<(CarriedKey, Carried)> {
        let earlier = self.earlier;
        let is_known = !earlier.hides_answers() && !earlier.sealed;
        let ranked = if is_known { earlier.standings_for_findings(self.old) } else { Vec::new() };
        let mut findings = earlier.findings_among(&ranked);
        let (last_number, mut dismissed) = earlier.carried_list();
        let used = earlier.numbers_of_earlier_versions().into_values();
        let mut last_number =
            findings.iter().map(|it| it.number).chain(used).fold(last_number, usize::max);
        for part in self.late_parts() {
            if let (JudgementKey::Finding(id), JudgementValue::Finding(late)) = part
                && !late.is_mere_shortfall()
                && findings.iter().all(|it| it.id != *id)
            {
                last_number = last_number.saturating_add(1);
                let late = ReviewFinding {
                    number: last_number,
                    ..earlier.assess_finding(&ranked, id.clone(), late.clone())
                };
                findings.insert(place_by_severity(&findings, late.severity), late);
            }
        }
        findings.retain(|it| it.state != FindingState::Resolved);
        // A finding that was resolved after the review is carried over, so that the next one can confirm or reopen it.
        for finding in &mut findings {
            if let Some(verdict) = self.plan.and_then(|it| it.verdict(earlier.id, &finding.id)) {
                verdict.apply_to(finding);
            }
        }

        // A question that recovers and later falls short again is suggested again.
        dismissed
            .retain(|id, _| find_standing(&ranked, id).is_none_or(QuestionStanding::falls_short));
        for it in ranked.iter().filter(|it| earlier.needs_finding(it)) {
            if findings.iter().all(|finding| !finding.content.questions.contains(&it.question.id)) {
                dismissed.insert(it.question.id.clone(), it.position().0);
            }
        }
        let dismissed: BTreeMap<_, _> = dismissed
            .into_iter()
            .filter_map(|(id, level)| Some((self.successors.get(&id)?.clone(), level)))
            .collect();

        let mut parts: Vec<_> = findings
            .into_iter()
            .enumerate()
            .map(|(position, it)| self.finding(&ranked, position, it))
            .collect();
        if last_number > 0
            || !ranked.is_empty()
            || earlier.settings.carried(CarriedKey::List).is_some()
        {
            parts.push((
                CarriedKey::List,
                self.wrap(None, None, CarriedContent::List { last_number, dismissed }),
            ));
        }
        parts
    }

    fn finding(
        &self,
        ranked: &[QuestionStanding<'_>],
        position: usize,
        it: ReviewFinding,
    ) -> (CarriedKey, Carried) {
        let ReviewFinding { id, number, severity, state, content: mut finding, .. } = it;
        let key = CarriedKey::Finding(id);
        let (origin, question) =
            (self.earlier.settings.carried(key.clone()), finding.questions.first().cloned());
        let has_failed = |id: &&NodeId| {
            self.earlier.cap(id) == Some(Cap::InForce)
                || find_standing(ranked, id).is_some_and(|it| self.earlier.fails_check(it))
        };
        let failed = finding.questions.iter().filter(has_failed);
        let failed_checks = failed.filter_map(|it| self.successors.get(it).cloned()).collect();
        let mut level =
            question.as_ref().and_then(|it| Some(find_standing(ranked, it)?.position().0));
        if let Some(CarriedContent::Finding { level: last, .. }) = origin.map(|it| &it.content) {
            level = level.or(*last);
        }
        // A finding outlives its question, and then needs a title of its own.
        let lost = question
            .as_ref()
            .filter(|it| !self.successors.contains_key(*it))
            .and_then(|it| self.old.node(it));
        if let (Some(lost), true) = (lost, finding.title.is_empty()) {
            self.old.short_title(lost).clone_into(&mut finding.title);
        }
        finding.questions =
            finding.questions.iter().filter_map(|it| self.successors.get(it).cloned()).collect();
        finding.position = position;
        finding.status.take_if(|_| state.is_open());
        let content = CarriedContent::Finding { number, finding, severity, failed_checks, level };
        // Only answers that rise from here on may resolve it, not those that the facilitator has seen.
        let carried = Carried {
            answers: self.answers(question.as_ref()),
            ..self.wrap(None, origin, content)
        };
        (key, carried)
    }
}
