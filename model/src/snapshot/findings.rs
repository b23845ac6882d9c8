//! The findings of a review: those that are still open from earlier ones, a facilitator's, and Muster's suggestions.
//!
//! Failed essentials and failed checks become findings, unless one covers them or they were turned down. Only the first
//! review of a series fills its list up with other weak subjects, so that work shortens the list.
//!
//! **Invariant:** a finding stays until it is resolved: by a facilitator, by new checks, or, if it is unchecked and in
//! Muster's words, by the very people who rated it lowest. A critic who leaves resolves nothing.

use std::{cmp::Reverse, collections::BTreeMap};

use muster_base::ids::{Name, NodeId};
use muster_scoring::{
    advice::{self, QuestionStanding, find_standing},
    answer::{
        judgement::{
            Carried, CarriedContent, CarriedKey, Finding, FindingStatus, JudgementKey,
            JudgementValue, Severity,
        },
        setting::Setting,
    },
    framework::Framework,
    score::ScoringInputs,
};
use serde::Serialize;

use super::Review;
use crate::content::action::{Action, ActionOrigin, follow_up::Verdict};

/// Number of findings up to which the first review fills its list.
pub(crate) const FIRST_LIST: usize = 5;

/// State of a finding in a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FindingState {
    New,
    StillOpen,
    /// Management accepts the risk. The finding stays listed in later reviews.
    RiskAccepted,
    /// It is listed for the last time.
    Resolved,
}

impl FindingState {
    /// Returns whether the finding still calls for action.
    pub fn is_open(self) -> bool {
        matches!(self, Self::New | Self::StillOpen)
    }
}

/// A finding as it stands in a review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReviewFinding {
    /// The same in all reviews.
    pub id: Name,
    /// Unique in the series. New findings are numbered in the order of the list, and keep that number afterwards.
    pub number: usize,
    pub state: FindingState,
    /// Title of the earlier review in which it was raised.
    pub since: Option<String>,
    /// The facilitator's choice, or else Muster's.
    pub severity: Severity,
    pub content: Finding,
}

impl ReviewFinding {
    /// Returns whether `action` was planned for this finding; or, if it has no such link, for one of its questions.
    pub fn is_addressed_by(&self, action: &Action) -> bool {
        if let Some(link) = &action.finding {
            return link.id == self.id;
        }
        // An imported action names its finding only by the title.
        action.node.as_ref().is_some_and(|it| self.content.questions.contains(it))
            || matches!(&action.origin, Some(ActionOrigin::Finding(it)) if *it == self.content.title)
    }
}

impl Review {
    /// Returns whether a facilitator wrote the observation of a finding in an earlier review.
    pub fn has_earlier_observation(&self, it: &ReviewFinding) -> bool {
        let (carried, text) =
            (self.settings.carried(CarriedKey::Finding(it.id.clone())), &it.content.observation);
        let earlier = carried.map(|it| &it.content);
        !text.is_empty()
            && matches!(earlier, Some(CarriedContent::Finding { finding, .. }) if finding.observation == *text)
    }

    /// Returns the findings: open ones first, and among them the most important first.
    pub fn findings(&self, framework: &Framework) -> Vec<ReviewFinding> {
        self.findings_among(&self.standings_for_findings(framework))
    }

    /// Returns the rated questions as findings see them: targets that were set after the closing are ignored.
    pub fn standings_for_findings<'a>(
        &'a self,
        framework: &'a Framework,
    ) -> Vec<QuestionStanding<'a>> {
        let (Some(targets), Some(outcome)) = (&self.settings.targets_at_closing, &self.result)
        else {
            return self.ranked_questions(framework);
        };
        let mut inputs =
            self.inputs.as_deref().cloned().unwrap_or_else(|| ScoringInputs::new(self.as_of));
        inputs.targets = framework.question_targets(targets);
        self.add_source_numbers(framework, &mut inputs);
        advice::rank_questions(framework, &inputs, outcome)
    }

    /// Returns the [findings](Self::findings), given the rated questions.
    pub fn findings_among(&self, ranked: &[QuestionStanding<'_>]) -> Vec<ReviewFinding> {
        let mut stored: BTreeMap<&Name, Finding> = BTreeMap::new();
        for (key, it) in self.settings.carried_parts() {
            if let (CarriedKey::Finding(id), CarriedContent::Finding { finding, .. }) =
                (key, &it.content)
            {
                stored.insert(id, finding.clone());
            }
        }
        for (key, it) in &self.settings.judgement {
            if let JudgementKey::Finding(id) = key
                && let Some(finding) = it.now.value.as_ref().and_then(JudgementValue::to_finding)
                && (stored.contains_key(id) || has_something_to_say(ranked, &finding))
            {
                stored.insert(id, finding);
            }
        }
        let mut findings: Vec<_> = stored
            .into_iter()
            .map(|(id, it)| self.assess_finding(ranked, id.clone(), it))
            .collect();
        findings.sort_by_key(|it| it.content.position);
        for id in self.suggested_questions(ranked, &findings) {
            let finding = Finding { questions: vec![id.clone()], ..Finding::default() };
            let finding = self.assess_finding(ranked, id.clone(), finding);
            findings.insert(place_by_severity(&findings, finding.severity), finding);
        }
        self.number_new_findings(&mut findings);
        findings.sort_by_key(|it| (!it.state.is_open(), it.state == FindingState::Resolved));
        findings
    }

    /// Gives each new finding the number that it had in an earlier version, or else one that was never used.
    fn number_new_findings(&self, findings: &mut [ReviewFinding]) {
        let (last_carried, _) = self.carried_list();
        let mut kept = self.numbers_of_earlier_versions();
        // A correction of the previous review may have taken a number since.
        kept.retain(|_, number| *number > last_carried);
        let mut last = kept.values().copied().fold(last_carried, usize::max);
        for it in findings.iter_mut().filter(|it| it.since.is_none()) {
            it.number = kept.remove(&it.id).unwrap_or_else(|| {
                last = last.saturating_add(1);
                last
            });
        }
    }

    /// Returns the number of each finding of an earlier version, also of those that a correction took out.
    pub(crate) fn numbers_of_earlier_versions(&self) -> BTreeMap<Name, usize> {
        match self.settings.judged(&JudgementKey::FindingNumbers) {
            Some(JudgementValue::FindingNumbers(numbers)) => numbers.clone(),
            Some(_) | None => BTreeMap::new(),
        }
    }

    /// Returns the setting with which the next version keeps the numbers of the findings; `None` if there are none.
    pub fn setting_to_keep_numbers(&self, framework: &Framework) -> Option<Setting> {
        if self.hides_answers() || self.sealed {
            return None;
        }
        let mut numbers = self.numbers_of_earlier_versions();
        for it in self.findings(framework) {
            numbers.retain(|_, number| *number != it.number);
            numbers.insert(it.id, it.number);
        }
        if numbers.is_empty() {
            return None;
        }
        let value = Some(JudgementValue::FindingNumbers(numbers));
        Some(Setting::Judgement { key: JudgementKey::FindingNumbers, value })
    }

    /// Works out state and severity of a finding. A new one has no number yet.
    pub(crate) fn assess_finding(
        &self,
        ranked: &[QuestionStanding<'_>],
        id: Name,
        content: Finding,
    ) -> ReviewFinding {
        let standing = content.questions.first().and_then(|it| find_standing(ranked, it));
        let mut suggested = standing.map(|it| self.suggested_severity(it));
        let (mut number, mut status) = (0, content.status);
        // A shortfall isn't resolved while it is there.
        let is_evident = content.questions.iter().any(|id| {
            (content.is_mere_shortfall() || self.has_new_check(id))
                && find_standing(ranked, id).is_some_and(QuestionStanding::falls_short)
        });
        status.take_if(|it| *it == FindingStatus::Resolved && is_evident);
        let carried = self.settings.carried(CarriedKey::Finding(id.clone()));
        if let Some(carried) = carried
            && let CarriedContent::Finding { number: earlier, severity, finding, level, .. } =
                &carried.content
        {
            number = *earlier;
            // A higher rating may have any cause, so only a facilitator lowers the severity.
            suggested = suggested.max(Some(*severity));
            // Management accepted the risk as it was. A greater one needs a new response.
            let is_worse = standing.zip(*level).is_some_and(|(it, level)| it.position().0 < level);
            status.take_if(|it| {
                *it == FindingStatus::RiskAccepted
                    && is_worse
                    && content.response == finding.response
            });
            let has_recovered = content.is_mere_shortfall()
                && status != Some(FindingStatus::Open)
                && standing.is_some_and(|it| self.has_recovered(it, carried));
            if has_recovered || self.passes_new_checks(ranked, &content) {
                status = Some(FindingStatus::Resolved);
            }
        }
        let state = match status {
            Some(FindingStatus::Resolved) => FindingState::Resolved,
            Some(FindingStatus::RiskAccepted) => FindingState::RiskAccepted,
            Some(FindingStatus::Open) | None if carried.is_some() => FindingState::StillOpen,
            Some(FindingStatus::Open) | None => FindingState::New,
        };
        let severity = content.severity.or(suggested).unwrap_or(Severity::Medium);
        ReviewFinding {
            id,
            number,
            state,
            since: carried.map(|it| it.since.clone()),
            severity,
            content,
        }
    }

    /// Returns the severity that Muster suggests. Only a failed essential or check is more than medium.
    pub fn suggested_severity(&self, it: &QuestionStanding<'_>) -> Severity {
        if self.needs_finding(it) { it.severity() } else { it.severity().min(Severity::Medium) }
    }

    /// Returns whether the question is a failed essential, or failed a check.
    pub(crate) fn needs_finding(&self, it: &QuestionStanding<'_>) -> bool {
        it.is_urgent() || self.fails_check(it)
    }

    /// Returns whether all questions of `finding` pass their checks, and one of these is new.
    fn passes_new_checks(&self, ranked: &[QuestionStanding<'_>], finding: &Finding) -> bool {
        let passes = |id| {
            self.check_of(id).is_some()
                && find_standing(ranked, id).is_some_and(|it| !it.falls_short())
        };
        finding.questions.iter().all(passes)
            && finding.questions.iter().any(|it| self.has_new_check(it))
    }

    /// Returns whether the question of a `carried` finding is unchecked, and has reached its goal in the eyes of all
    /// who rated it lowest.
    fn has_recovered(&self, it: &QuestionStanding<'_>, carried: &Carried) -> bool {
        let id = &it.question.id;
        if it.falls_short() || self.check_of(id).is_some() {
            return false;
        }
        let position = |level: Option<&Name>| it.position_of(level?);
        let Some(lowest) = carried.answers.values().filter_map(|it| position(it.as_ref())).min()
        else {
            return false;
        };
        let needed = position(it.goal().map(|it| &it.id)).max(Some(lowest + 1));
        let now = self.chosen_levels(id);
        let mut critics =
            carried.answers.iter().filter(|it| position(it.1.as_ref()) == Some(lowest));
        critics.all(|(member, _)| now.get(member).and_then(|it| position(it.as_ref())) >= needed)
    }

    /// Returns the questions that become findings besides the `listed` ones, the most important first.
    fn suggested_questions<'a>(
        &self,
        ranked: &[QuestionStanding<'a>],
        listed: &[ReviewFinding],
    ) -> Vec<&'a NodeId> {
        let (_, dismissed) = self.carried_list();
        // One that was turned down returns when it has become worse, or fails a new check.
        let is_new = |it: &&QuestionStanding<'_>| {
            let id = &it.question.id;
            it.falls_short()
                && listed.iter().all(|it| it.id != *id && !it.content.questions.contains(id))
                && self.settings.judged(&JudgementKey::Finding(id.clone())).is_none()
                && dismissed
                    .get(id)
                    .is_none_or(|then| self.has_new_check(id) || it.position().0 < *then)
        };
        let (mut all, others): (Vec<_>, Vec<_>) =
            ranked.iter().filter(is_new).partition(|it| self.needs_finding(it));
        all.sort_by_key(|it| Reverse(self.fails_check(it)));
        if self.fills_findings_up() {
            // Deleted findings keep their places, so that no other takes them.
            let stored = self.settings.judgement.iter().filter(|(key, it)| {
                matches!(key, JudgementKey::Finding(_)) && it.now.value.is_some()
            });
            let room = FIRST_LIST.saturating_sub(all.len() + stored.count());
            all.extend(others.into_iter().take(room));
        }
        all.into_iter().map(|it| &it.question.id).collect()
    }

    /// Returns whether weak subjects fill the list up to [`FIRST_LIST`].
    pub(crate) fn fills_findings_up(&self) -> bool {
        !self.is_imported() && self.settings.carried(CarriedKey::List).is_none()
    }

    /// Returns whether a finding of a facilitator or of an earlier review is about `question`.
    pub(crate) fn has_stored_finding_on(&self, question: &NodeId) -> bool {
        let is_about = |it: &Finding| it.questions.contains(question);
        let mut carried = self.settings.carried_parts().map(|it| &it.1.content);
        let mut judged = self.settings.judgement.values().filter_map(|it| it.now.value.as_ref());
        carried.any(|it| matches!(it, CarriedContent::Finding { finding, .. } if is_about(finding)))
            || judged.any(|it| it.to_finding().as_ref().is_some_and(is_about))
    }

    /// Returns the fields of [`CarriedContent::List`].
    pub(crate) fn carried_list(&self) -> (usize, BTreeMap<NodeId, usize>) {
        match self.settings.carried(CarriedKey::List).map(|it| &it.content) {
            Some(CarriedContent::List { last_number, dismissed }) => {
                (*last_number, dismissed.clone())
            }
            Some(_) | None => Default::default(),
        }
    }
}

/// Returns the place for a new finding: after the last open one that is at least as severe.
pub(crate) fn place_by_severity(findings: &[ReviewFinding], severity: Severity) -> usize {
    findings
        .iter()
        .rposition(|it| it.state.is_open() && it.severity >= severity)
        .map_or(0, |it| it + 1)
}

/// Returns whether `finding` has a title or observation of its own, or else a first question that falls short. Without
/// either, Muster's wording would describe a strength, or nothing.
pub(crate) fn has_something_to_say(ranked: &[QuestionStanding<'_>], finding: &Finding) -> bool {
    let is_described = |question| {
        let has_words = [&finding.observation, &finding.consequence, &finding.response]
            .iter()
            .any(|it| !it.is_empty());
        has_words || find_standing(ranked, question).is_some_and(QuestionStanding::falls_short)
    };
    !finding.title.is_empty() || finding.questions.first().is_some_and(is_described)
}

impl Verdict {
    /// Gives `finding` the state and the response of the verdict.
    pub fn apply_to(&self, finding: &mut ReviewFinding) {
        finding.content.status = Some(self.status);
        finding.state = match self.status {
            FindingStatus::Resolved => FindingState::Resolved,
            FindingStatus::RiskAccepted => FindingState::RiskAccepted,
            FindingStatus::Open if finding.since.is_some() => FindingState::StillOpen,
            FindingStatus::Open => FindingState::New,
        };
        if !self.response.is_empty() {
            finding.content.response.clone_from(&self.response);
        }
    }
}
