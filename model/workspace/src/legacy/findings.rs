//! The findings that format 3 kept with each review, read as one list.

mod ranking;

use std::{cmp::Reverse, collections::BTreeMap};

use muster_base::ids::{Name, NodeId};
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::{
        judgement::{
            Carried, CarriedContent, CarriedKey, Finding, FindingStatus, JudgementKey,
            JudgementValue, Severity,
        },
        setting::Setting,
    },
};

use crate::{
    content::{
        action::{ActionOrigin, ActionPlan, Verdict},
        agreement::SharedDecision,
        check::CheckOutcome,
        finding::{FindingRecord, FindingState, Occasion, StateChange},
        summary::ResolvedFinding,
    },
    snapshot::{Phase, Review, Workspace},
};

/// Number of findings up to which format 3 filled the list of a first review.
const FIRST_LIST: usize = 5;

/// A finding as it stood in one review.
struct ReviewFinding {
    id: Name,
    number: usize,
    state: FindingState,
    /// Title of the earlier review in which it was raised.
    since: Option<String>,
    severity: Severity,
    content: Finding,
}

/// Returns the findings that format 3 left in `series`, each as its last review had it.
pub(crate) fn read_findings(
    workspace: &Workspace,
    series: &[&Review],
    plan: &ActionPlan,
) -> BTreeMap<Name, FindingRecord> {
    let mut records: BTreeMap<Name, FindingRecord> = BTreeMap::new();
    let reviews = series.iter().copied().filter(|it| !it.is_imported());
    let last_finished =
        reviews.clone().rfind(|it| it.phase() == Phase::Finished).map(|it| it.ordinal);
    for review in reviews {
        // A later review has copied or stored those that an old one left open.
        let found = if workspace.may_be_unread(review) && Some(review.ordinal) < last_finished {
            read_summary(review)
        } else {
            read_review(workspace, series, review)
        };
        for (id, mut record) in found {
            match records.remove(&id) {
                Some(old) if old.number != record.number && old.state() == FindingState::Fixed => {
                    records.insert(Name::nearest(&format!("{}/{id}", old.number)), old);
                }
                Some(old) => {
                    if old.state() == record.state() {
                        record.change = old.change;
                    }
                    record.level = old.level.or(record.level);
                    record.opened = old.opened;
                }
                None => {}
            }
            records.insert(id, record);
        }
    }
    for action in plan.work().filter(|it| it.finding.is_none()) {
        let origin = action.origin.as_ref().and_then(ActionOrigin::finding_text);
        let addressed = records.values_mut().filter(|record| {
            let is_about = action.node.as_ref().is_some_and(|it| record.questions.contains(it));
            (is_about || origin == Some(&record.title))
                && (action.is_closed() || record.state().is_open())
        });
        if let Some(record) = addressed.min_by_key(|it| (it.state(), it.number)) {
            record.unlinked_actions.push(action.id);
        }
    }
    records
}

fn occasion_in(review: &Review) -> Occasion {
    Occasion { day: review.as_of, by: None, review: review.id, is_after_review: false, check: None }
}

/// Returns the findings that `review` resolved, without loading it.
fn read_summary(review: &Review) -> Vec<(Name, FindingRecord)> {
    let read = |it: &ResolvedFinding| {
        let mut record =
            FindingRecord::new(it.number, occasion_in(review), Vec::from_iter(it.question.clone()));
        record.title.clone_from(&it.title);
        let fix = StateChange::new(FindingState::Fixed, occasion_in(review));
        record.change = Some(StateChange { note: it.seen.clone().unwrap_or_default(), ..fix });
        (it.id.clone(), record)
    };
    review.summary.iter().flat_map(|it| &it.resolved).map(read).collect()
}

fn read_review(
    workspace: &Workspace,
    series: &[&Review],
    review: &Review,
) -> Vec<(Name, FindingRecord)> {
    let has_entries = review.settings.judgement.keys().any(|key| {
        matches!(
            key,
            JudgementKey::Finding(_) | JudgementKey::Carried(_) | JudgementKey::FindingNumbers
        )
    });
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    if !has_entries && !review.earlier.is_format_3 {
        return Vec::new();
    }
    let mut ranked =
        if review.hides_answers() { Vec::new() } else { review.standings_for_findings(framework) };
    ranking::sort(framework, &mut ranked);
    let plan = workspace.plans.get(&review.assessment);
    let mut records = Vec::new();
    for finding in review.findings_among(&ranked) {
        let id = finding.id.clone();
        let first = series.iter().find(|it| Some(&it.title) == finding.since.as_ref());
        let verdict = plan.and_then(|it| it.verdict(review.id, &id));
        let mut record = finding.into_record(review, &ranked, verdict);
        if let Some(first) = first {
            record.opened = Occasion { check: record.opened.check, ..occasion_in(first) };
        }
        records.push((id, record));
    }
    for (key, setting) in &review.settings.judgement {
        if let JudgementKey::Finding(id) = key
            && setting.now.value == Some(JudgementValue::Removed)
            && records.iter().all(|(listed, _)| listed != id)
        {
            let occasion = Occasion {
                check: review.check_of(id).map(CheckOutcome::from),
                ..occasion_in(review)
            };
            let record = FindingRecord::new(0, occasion.clone(), vec![id.clone()]);
            let level = find_standing(&ranked, id).and_then(|it| Some(it.level()?.id.clone()));
            records.push((id.clone(), FindingRecord { deleted: Some(occasion), level, ..record }));
        }
    }
    records
}

impl ReviewFinding {
    fn into_record(
        self,
        review: &Review,
        ranked: &[QuestionStanding<'_>],
        verdict: Option<&Verdict>,
    ) -> FindingRecord {
        let Finding { questions, title, observation, next_step, consequence, mut response, .. } =
            self.content;
        let short = questions
            .first()
            .and_then(|it| find_standing(ranked, it))
            .filter(|it| it.falls_short());
        let check = questions.first().and_then(|it| review.check_of(it));
        let opened = Occasion { check: check.map(CheckOutcome::from), ..occasion_in(review) };
        let mut change = StateChange::new(self.state, opened.clone());
        if let Some(verdict) = verdict {
            change.state = verdict.status.into();
            change.occasion.day = verdict.day;
            change.occasion.is_after_review = true;
            if !verdict.response.is_empty() {
                response.clone_from(&verdict.response);
            }
        }
        if change.state == FindingState::Accepted {
            change.note = std::mem::take(&mut response);
        } else if let Some(check) = check
            && short.is_none()
        {
            change.note.clone_from(&check.seen);
        }
        FindingRecord {
            level: short.and_then(QuestionStanding::level).map(|it| it.id.clone()),
            severity: self.severity,
            has_own_severity: self.content.severity.is_some(),
            title,
            observation,
            consequence,
            advice: next_step,
            response,
            change: (!change.state.is_open()).then_some(change),
            ..FindingRecord::new(self.number, opened, questions)
        }
    }
}

impl Review {
    /// Returns the findings of this review, given the rated questions. Unless format 3 finished it,
    /// only stored ones count.
    fn findings_among(&self, ranked: &[QuestionStanding<'_>]) -> Vec<ReviewFinding> {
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
                && (stored.contains_key(id)
                    || !self.earlier.is_format_3
                    || has_something_to_say(ranked, &finding))
            {
                stored.insert(id, finding);
            }
        }
        let mut findings: Vec<_> = stored
            .into_iter()
            .map(|(id, it)| self.assess_finding(ranked, id.clone(), it))
            .collect();
        findings.sort_by_key(|it| it.content.position);
        let signed = self.numbers_of_earlier_versions();
        let mut suggested = self.suggested_questions(ranked, &findings);
        suggested.retain(|id| self.earlier.is_format_3 || signed.contains_key(*id));
        for id in suggested {
            let finding = Finding { questions: vec![id.clone()], ..Finding::default() };
            let finding = self.assess_finding(ranked, id.clone(), finding);
            findings.insert(place_by_severity(&findings, finding.severity), finding);
        }
        for late in &self.dossier.late {
            if let SharedDecision::Set(Setting::Judgement {
                key: JudgementKey::Finding(id),
                value: Some(JudgementValue::Finding(finding)),
            }) = &late.decision
                && !finding.is_mere_shortfall()
                && findings.iter().all(|it| it.id != *id)
            {
                findings.push(self.assess_finding(ranked, id.clone(), finding.clone()));
            }
        }
        self.number_new_findings(&mut findings);
        findings
    }

    /// Gives each new finding the number that it had in an earlier version, or else one that was
    /// never used.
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

    /// Returns the number of each finding of an earlier version, also of those that a correction
    /// took out.
    fn numbers_of_earlier_versions(&self) -> BTreeMap<Name, usize> {
        match self.settings.judged(&JudgementKey::FindingNumbers) {
            Some(JudgementValue::FindingNumbers(numbers)) => numbers.clone(),
            Some(_) | None => BTreeMap::new(),
        }
    }

    /// Works out state and severity of a finding. A new one has no number yet.
    fn assess_finding(
        &self,
        ranked: &[QuestionStanding<'_>],
        id: Name,
        content: Finding,
    ) -> ReviewFinding {
        let standing = content.questions.first().and_then(|it| find_standing(ranked, it));
        let mut suggested = standing.map(|it| self.suggested_severity(it));
        let mut number = 0;
        let mut status = content.status;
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
        if !self.earlier.is_format_3 {
            status = content.status;
        }
        let state = status.map_or_default(FindingState::from);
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

    /// Returns whether all questions of `finding` pass their checks, and one of these is new.
    fn passes_new_checks(&self, ranked: &[QuestionStanding<'_>], finding: &Finding) -> bool {
        let passes = |id| {
            self.check_of(id).is_some()
                && find_standing(ranked, id).is_some_and(|it| !it.falls_short())
        };
        finding.questions.iter().all(passes)
            && finding.questions.iter().any(|it| self.has_new_check(it))
    }

    /// Returns whether the question of a `carried` finding is unchecked, and has reached its goal
    /// in the eyes of all who rated it lowest.
    fn has_recovered(&self, standing: &QuestionStanding<'_>, carried: &Carried) -> bool {
        let id = &standing.question.id;
        if standing.falls_short() || self.check_of(id).is_some() {
            return false;
        }
        let position = |level: Option<&Name>| standing.position_of(level?);
        let Some(lowest) = carried.answers.values().filter_map(|it| position(it.as_ref())).min()
        else {
            return false;
        };
        let needed = position(standing.goal().map(|it| &it.id)).max(Some(lowest + 1));
        let now = self.chosen_levels(id);
        let mut critics =
            carried.answers.iter().filter(|&(_, level)| position(level.as_ref()) == Some(lowest));
        critics.all(|(member, _)| now.get(member).and_then(|it| position(it.as_ref())) >= needed)
    }

    /// Returns the questions that become findings besides the `listed` ones, the most important
    /// first.
    fn suggested_questions<'a>(
        &self,
        ranked: &[QuestionStanding<'a>],
        listed: &[ReviewFinding],
    ) -> Vec<&'a NodeId> {
        let (_, dismissed) = self.carried_list();
        // One that was turned down returns when it has become worse, or fails a new check.
        let is_new = |standing: &&QuestionStanding<'_>| {
            let id = &standing.question.id;
            standing.falls_short()
                && listed.iter().all(|it| it.id != *id && !it.content.questions.contains(id))
                && self.settings.judged(&JudgementKey::Finding(id.clone())).is_none()
                && dismissed
                    .get(id)
                    .is_none_or(|then| self.has_new_check(id) || standing.position().0 < *then)
        };
        let (mut all, others): (Vec<_>, Vec<_>) =
            ranked.iter().filter(is_new).partition(|it| self.needs_finding(it));
        all.sort_by_key(|it| Reverse(self.fails_check(it)));
        if self.settings.carried(CarriedKey::List).is_none() {
            // Deleted findings keep their places, so that no other takes them.
            let stored = self.settings.judgement.iter().filter(|(key, it)| {
                matches!(key, JudgementKey::Finding(_)) && it.now.value.is_some()
            });
            let room = FIRST_LIST.saturating_sub(all.len() + stored.count());
            all.extend(others.into_iter().take(room));
        }
        all.into_iter().map(|it| &it.question.id).collect()
    }

    /// Returns the fields of [`CarriedContent::List`].
    fn carried_list(&self) -> (usize, BTreeMap<NodeId, usize>) {
        match self.settings.carried(CarriedKey::List).map(|it| &it.content) {
            Some(CarriedContent::List { last_number, dismissed }) => {
                (*last_number, dismissed.clone())
            }
            Some(_) | None => Default::default(),
        }
    }
}

/// Returns the place for a new finding: after the last open one that is at least as severe.
fn place_by_severity(findings: &[ReviewFinding], severity: Severity) -> usize {
    findings
        .iter()
        .rposition(|it| it.state.is_open() && it.severity >= severity)
        .map_or(0, |it| it + 1)
}

/// Returns whether `finding` has a title or observation of its own, or else a first question that
/// falls short. Without either, Muster's wording would describe a strength, or nothing.
fn has_something_to_say(ranked: &[QuestionStanding<'_>], finding: &Finding) -> bool {
    let is_described = |question| {
        let has_words = [&finding.observation, &finding.consequence, &finding.response]
            .iter()
            .any(|it| !it.is_empty());
        has_words || find_standing(ranked, question).is_some_and(QuestionStanding::falls_short)
    };
    !finding.title.is_empty() || finding.questions.first().is_some_and(is_described)
}
