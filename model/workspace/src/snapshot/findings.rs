//! The one list of findings of a series, with Muster's proposals.
//!
//! Every review proposes a finding for each failed essential or check, and for its worst gaps. It
//! proposes to reopen a fixed finding whose subject hasn't risen. Editing a proposal takes it, and
//! so does finishing the review.
//!
//! **Invariant:** only a person changes the state of a stored finding, no finding changes a rating,
//! and no proposal comes from hidden answers.

mod checks;
mod proposals;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    ops::Deref,
    sync::Arc,
};

use itertools::Itertools as _;
use muster_base::{
    ids::{ActionId, AssessmentId, CheckId, MemberId, Name, NodeId, OptionId},
    time::Date,
};
use muster_scoring::{
    advice::{self, QuestionStanding},
    answer::judgement::{Check, JudgementKey, JudgementValue, Severity},
    framework::{Framework, Priority},
    score::ScoringInputs,
};

use super::{Phase, Review, ReviewKind, Workspace};
use crate::{
    content::{
        action::{
            Action, ActionPlan, ActionState, FollowUpEntry, FollowUpKey, FollowUpValue,
            WrittenSummary, sections_place,
        },
        check::{CheckLog, CheckOutcome, LoggedCheck},
        finding::{FindingEntry, FindingField, FindingRecord, FindingState, Occasion, StateChange},
    },
    legacy,
};

pub use self::proposals::Shortfall;

/// Number of the most severe gaps for which each review proposes a finding.
pub(crate) const WORST_GAPS: usize = 5;

/// A finding in the list. It dereferences to its current fields.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedFinding {
    pub id: Name,
    /// Whether Muster proposes to open it, or to reopen it.
    pub is_proposed: bool,
    /// The level at which it falls short now, if it does: by its own checks, or else by its first
    /// question.
    pub shortfall: Option<OptionId>,
    /// Its own checks that aren't withdrawn, the earliest of each question first.
    pub checks: Vec<LoggedCheck>,
    /// The lowest of them that stands, and is about its first question.
    pub check: Option<Check>,
    /// Whether that check found a gap.
    pub has_failed_check: bool,
    /// Its record without the later changes of its fields.
    pub(crate) stored: FindingRecord,
    pub(crate) current: FindingRecord,
}

impl Deref for ListedFinding {
    type Target = FindingRecord;

    fn deref(&self) -> &FindingRecord {
        &self.current
    }
}

impl ListedFinding {
    fn new(id: Name, stored: FindingRecord, plan: &ActionPlan) -> Self {
        let mut current = stored.clone();
        let [first, last] = [FindingField::Record, FindingField::State]
            .map(|it| FollowUpKey::Finding(id.clone(), it));
        for (_, value) in plan.follow_ups.range(first..=last) {
            if let FollowUpValue::Finding(entry) = value {
                current.apply_entry(entry.clone());
            }
        }
        Self {
            id,
            is_proposed: false,
            shortfall: None,
            checks: Vec::new(),
            check: None,
            has_failed_check: false,
            stored,
            current,
        }
    }

    /// Returns its place in a report: the most severe first, and among equals the failed checks.
    pub fn weight(&self) -> impl Ord + use<> {
        (self.state() == FindingState::Fixed, Reverse(self.severity), !self.has_failed_check)
    }

    /// Returns whether `action` belongs to this finding.
    pub fn is_addressed_by(&self, action: &Action) -> bool {
        match &action.finding {
            Some(link) => link.id == self.id,
            None => self.unlinked_actions.contains(&action.id),
        }
    }

    /// Returns whether `action` was part of a fix after which the finding was reopened.
    pub fn is_of_earlier_fix(&self, action: &Action) -> bool {
        action.is_closed()
            && self.change.as_ref().is_some_and(|it| it.earlier_actions.contains(&action.id))
    }

    /// Returns whether `level` is above the lowest one at which the finding is known to have fallen
    /// short.
    pub fn is_improved_by(&self, framework: &Framework, level: &OptionId) -> bool {
        let Some(scale) =
            self.questions.first().and_then(|it| framework.scale_of(framework.node(it)?))
        else {
            return false;
        };
        let before =
            self.shortfall.iter().chain(&self.level).filter_map(|it| scale.level_number(it));
        scale.level_number(level) > before.min()
    }

    /// Returns whether `action` is listed with the finding: it is neither of an earlier fix, nor
    /// open after the last one.
    pub fn has_in_row(&self, action: &Action) -> bool {
        !self.is_of_earlier_fix(action) && (self.state().is_open() || action.is_closed())
    }

    /// Returns whether it says no more than that a question falls short.
    pub fn is_unworded(&self) -> bool {
        [&self.title, &self.observation, &self.consequence].iter().all(|it| it.is_empty())
    }

    /// Returns whether it is a proposal to open a finding, and rests on no check.
    pub(crate) fn is_mere_proposal(&self) -> bool {
        self.is_proposed && self.change.is_none() && self.checks.is_empty()
    }

    /// Returns the entries that keep the finding as it is listed. Every edit of it writes them.
    pub fn entries_to_keep(&self, now: &Occasion) -> BTreeMap<FollowUpKey, Option<FollowUpValue>> {
        let mut record = FindingRecord {
            number: self.number,
            // Once it is fixed, it is remembered by the gap that it had.
            severity: if self.shortfall.is_some() {
                self.severity
            } else {
                self.severity.max(self.stored.severity)
            },
            level: self.level.clone(),
            claimed_checks: Some(self.claims()),
            ..self.stored.clone()
        };
        let mut entries = Vec::new();
        if self.is_proposed {
            let occasion = self.occasion(now);
            match self.change.clone() {
                Some(change) => {
                    entries.push(FindingEntry::State(Box::new(StateChange { occasion, ..change })));
                }
                None => record.opened = Occasion { day: now.day, by: now.by, ..record.opened },
            }
        }
        entries.push(FindingEntry::Record(Box::new(record)));
        entries.into_iter().map(|it| it.into_follow_up(&self.id)).collect()
    }

    /// Returns `now` with the check of this finding.
    pub(crate) fn occasion(&self, now: &Occasion) -> Occasion {
        Occasion { check: self.check.as_ref().map(CheckOutcome::from), ..now.clone() }
    }
}

/// The actions of a plan by the finding that they are linked to.
#[derive(Debug, Clone)]
struct WorkIndex {
    plan: Arc<ActionPlan>,
    linked: BTreeMap<Name, Vec<ActionId>>,
}

impl WorkIndex {
    fn new(plan: &Arc<ActionPlan>) -> Self {
        let mut linked: BTreeMap<Name, Vec<ActionId>> = BTreeMap::new();
        for (action, link) in plan.work().filter_map(|it| Some((it, it.finding.as_ref()?))) {
            linked.entry(link.id.clone()).or_default().push(action.id);
        }
        Self { plan: Arc::clone(plan), linked }
    }

    /// Returns the actions of `finding`, by their ids.
    fn of_finding(&self, finding: &ListedFinding) -> impl Iterator<Item = &Action> + use<'_> {
        let linked = self.linked.get(&finding.id).into_iter().flatten();
        let ids = linked.chain(&finding.unlinked_actions).sorted().dedup();
        let mut actions: Vec<_> = ids.filter_map(|it| self.plan.actions.get(it)).collect();
        actions.retain(|it| it.routine.is_none() && finding.is_addressed_by(it));
        actions.into_iter()
    }

    /// Returns the day on which the last work on an open `finding` was reported done; `None` while
    /// some is open, or if no day is known.
    fn reported_done_on(&self, finding: &ListedFinding) -> Option<Date> {
        if !finding.state().is_open() {
            return None;
        }
        let mut last = None;
        for action in self.of_finding(finding).filter(|it| finding.has_in_row(it)) {
            match action.status {
                ActionState::Open | ActionState::InProgress => return None,
                ActionState::Done(day) => last = last.max(day),
                ActionState::Dropped(_) => {}
            }
        }
        last
    }
}

/// The findings of a series.
#[derive(Debug, Clone)]
pub struct FindingList<'a> {
    /// The assessment whose plan holds them: the latest edition.
    pub assessment: AssessmentId,
    pub plan: Arc<ActionPlan>,
    work: WorkIndex,
    /// The latest review of the series.
    pub newest: &'a Review,
    /// The latest review with a result that all members can see.
    pub rated: Option<&'a Review>,
    /// By state, then by severity, then by the priority of their subjects.
    pub findings: Vec<ListedFinding>,
    /// They keep their ids and numbers, and aren't proposed again for the same reason.
    pub deleted: Vec<ListedFinding>,
    /// All checks of the series.
    pub checks: Arc<CheckLog>,
    /// The questions that fall short, the worst first.
    pub shortfalls: Vec<Shortfall>,
    /// The questions that have a rating or a later check.
    known_subjects: BTreeMap<NodeId, Priority>,
    /// Those of them whose rating is the lead's judgement.
    judged_subjects: BTreeSet<NodeId>,
    /// Those of them whose critics are silent, with no answer in their place.
    silenced_subjects: BTreeSet<NodeId>,
    /// The checks whose level falls short, also those that no longer stand.
    check_shortfalls: BTreeMap<CheckId, Shortfall>,
    /// Whether it is the list of a signed report, which has no proposals and keeps its severities.
    is_signed: bool,
}

impl Workspace {
    /// Returns the findings of the series of `review`, as they are now.
    pub fn findings<'a>(&'a self, review: &'a Review) -> FindingList<'a> {
        muster_base::work::count(|it| &it.finding_lists);
        let assessment = self.planned_in(review);
        let newest = self.newest_review(review);
        let plan = self.plans.get(&assessment).cloned().unwrap_or_default();
        let series = self.review_series(newest);
        let listed = self.stored_findings(&series, &plan).into_iter();
        let (deleted, findings) = listed.partition(|it| it.deleted.is_some());
        let mut list = FindingList {
            assessment,
            work: WorkIndex::new(&plan),
            plan,
            newest,
            rated: self.rated_review(newest),
            findings,
            deleted,
            checks: self.check_log(assessment),
            shortfalls: Vec::new(),
            known_subjects: BTreeMap::new(),
            judged_subjects: BTreeSet::new(),
            silenced_subjects: BTreeSet::new(),
            check_shortfalls: BTreeMap::new(),
            is_signed: self.reports.shown.as_ref().is_some_and(|it| it.is_fixed),
        };
        list.separate_numbers();
        list.find_shortfalls(self);
        list.assign_checks();
        if !list.is_signed {
            list.add_proposals(self);
        }
        let framework = self.framework_of(newest);
        let mut findings = std::mem::take(&mut list.findings);
        for finding in &mut findings {
            list.add_present_state(framework.map(AsRef::as_ref), finding);
        }
        findings.sort_by_key(|finding| {
            let place = |question| framework.map(|it| it.place_by_priority(question));
            let place = finding.questions.iter().filter_map(place).min().unwrap_or(usize::MAX);
            // Low is also the severity of a higher target, and of a subject that has recovered.
            let mut shortfalls = finding.questions.iter().filter_map(|it| list.shortfall_of(it));
            let is_mild = finding.severity == Severity::Low && !shortfalls.any(Shortfall::is_gap);
            (finding.state(), Reverse(finding.severity), is_mild, place, finding.number)
        });
        list.findings = findings;
        list
    }

    /// Returns the questions whose findings were fixed or reported done since the review before
    /// `review`. Their last answers are out of date.
    pub fn questions_fixed_since_last(&self, review: &Review) -> BTreeSet<NodeId> {
        let Some((before, plan)) =
            self.review_before(review).zip(self.plans.get(&self.planned_in(review)))
        else {
            return BTreeSet::new();
        };
        let is_recent_fix = |StateChange { state, occasion, .. }: &StateChange| {
            *state == FindingState::Fixed
                && (occasion.review == review.id
                    || (occasion.review == before.id && occasion.is_after_review))
        };
        let mut findings = self.stored_findings(&self.review_series(review), plan);
        let work = WorkIndex::new(plan);
        findings.retain(|finding| {
            let is_reported = work.reported_done_on(finding).is_some_and(|it| it >= before.as_of);
            finding.deleted.is_none()
                && (is_reported || finding.change.as_ref().is_some_and(is_recent_fix))
        });
        findings.into_iter().flat_map(|it| it.current.questions).collect()
    }

    fn stored_findings(&self, series: &[&Review], plan: &ActionPlan) -> Vec<ListedFinding> {
        let mut records = legacy::findings::read_findings(self, series, plan);
        records.extend(plan.finding_records().map(|(id, it)| (id.clone(), it.clone())));
        records.into_iter().map(|(id, it)| ListedFinding::new(id, it, plan)).collect()
    }

    /// Shows the actions of fixed and accepted findings as closed. A concurrent edit or format 3
    /// may have left one open.
    pub(super) fn close_actions_with_findings(&mut self) {
        for (assessment, mut plan) in self.plans.clone() {
            let open: Vec<Action> =
                plan.work().filter(|it| !it.is_closed() && it.finding.is_some()).cloned().collect();
            let newest = self
                .assessments
                .get(&assessment)
                .filter(|_| !open.is_empty())
                .and_then(|it| self.last_review(it));
            let Some(newest) = newest else { continue };
            for finding in self.stored_findings(&self.review_series(newest), &plan) {
                let Some(change) = finding
                    .change
                    .as_ref()
                    .filter(|it| !it.state.is_open() && finding.deleted.is_none())
                else {
                    continue;
                };
                // An action that the facilitator hadn't seen stays open. Format 3 recorded neither
                // author nor actions.
                let was_seen =
                    |it: &Action| change.occasion.by.is_none() || change.actions.contains(&it.id);
                for action in open.iter().filter(|it| finding.is_addressed_by(it) && was_seen(it)) {
                    let status = change.state.of_actions(change.occasion.day);
                    Arc::make_mut(&mut plan)
                        .actions
                        .insert(action.id, Action { status, ..action.clone() });
                }
            }
            self.plans.insert(assessment, plan);
        }
    }

    /// Returns the assessment whose plan holds the findings, actions and checks of the series of
    /// `review`.
    pub fn planned_in(&self, review: &Review) -> AssessmentId {
        let assessment = self.assessments.get(&review.assessment);
        assessment.map_or(review.assessment, |it| self.latest_in_series(it).id)
    }

    /// Returns the latest review in the series of `review`.
    pub fn newest_review<'a>(&'a self, review: &'a Review) -> &'a Review {
        let last = self.assessments.get(&review.assessment).and_then(|it| self.last_review(it));
        last.filter(|it| it.id != review.id).unwrap_or(review)
    }

    /// Returns `review` if all members can see its result. While it is secret or unanswered, the
    /// previous one stands in.
    pub fn rated_review<'a>(&'a self, review: &'a Review) -> Option<&'a Review> {
        let is_shared = !review.hides_answers() && review.has_complete_result();
        let is_unanswered = review.phase() == Phase::Collecting
            && review.inputs.as_ref().is_none_or(|it| it.answers.is_empty());
        if is_shared && !is_unanswered {
            return Some(review);
        }
        self.previous_result(review).or(is_shared.then_some(review))
    }

    /// Returns the last review before `review` in its series whose result all members can see.
    pub fn previous_result<'a>(&'a self, review: &'a Review) -> Option<&'a Review> {
        self.earlier_results(review).pop()
    }

    /// Returns such reviews, oldest first. It leaves out a first estimate, and an abandoned review
    /// that holds only what was carried over.
    pub(crate) fn earlier_results<'a>(&'a self, review: &'a Review) -> Vec<&'a Review> {
        let mut all = self.review_series(review);
        all.retain(|it| {
            it.id != review.id
                && !it.hides_answers()
                && it.has_complete_result()
                && it.has_own_ratings()
                && self.kind_of(it) != ReviewKind::Estimate
        });
        all
    }

    /// Returns the facilitator's paragraphs for `review`, by their places. Her own sections are
    /// those of the review before, until she changes them.
    pub fn written_paragraphs(&self, review: &Review) -> BTreeMap<NodeId, String> {
        let Some(plan) = self.plans.get(&review.assessment) else { return BTreeMap::new() };
        let place = sections_place();
        let sections = std::iter::successors(Some(review), |it| self.review_before(it))
            .find_map(|review| plan.paragraphs(review.id).find(|(it, _)| **it == place));
        let all = plan.paragraphs(review.id).chain(sections).filter(|(_, text)| !text.is_empty());
        all.map(|(place, text)| (place.clone(), text.clone())).collect()
    }

    /// Returns the facilitator's summary of `review`.
    pub fn written_summary(&self, review: &Review) -> Option<WrittenSummary> {
        let stored = self
            .plans
            .get(&review.assessment)
            .and_then(|it| it.follow_ups.get(&FollowUpKey::Summary(review.id)));
        let summary = match (stored, review.settings.judged(&JudgementKey::Summary)) {
            (Some(FollowUpValue::Summary(summary)), _) => summary.clone(),
            (_, Some(JudgementValue::Summary { text, about })) => {
                WrittenSummary { text: text.clone(), day: review.as_of, about: about.clone() }
            }
            _ => return None,
        };
        (!summary.text.is_empty()).then_some(summary)
    }
}

impl ActionPlan {
    fn finding_records(&self) -> impl Iterator<Item = (&Name, &FindingRecord)> {
        self.follow_ups.iter().filter_map(|entry| match entry {
            (
                FollowUpKey::Finding(id, FindingField::Record),
                FollowUpValue::Finding(FindingEntry::Record(record)),
            ) => Some((id, &**record)),
            _ => None,
        })
    }
}

impl FindingList<'_> {
    pub fn get(&self, id: &Name) -> Option<&ListedFinding> {
        self.findings.iter().find(|it| it.id == *id)
    }

    /// Returns the day on which the last work on `finding` was reported done, if it is still open.
    pub(crate) fn reported_done_on(&self, finding: &ListedFinding) -> Option<Date> {
        self.work.reported_done_on(finding)
    }

    /// Returns whether all work on `finding` was reported done, and no facilitator has reacted yet.
    pub fn awaits_check(&self, finding: &ListedFinding) -> bool {
        self.reported_done_on(finding) > finding.unchecked_on
    }

    /// Gives `finding` the severity that follows from its present level.
    fn add_present_state(&self, framework: Option<&Framework>, finding: &mut ListedFinding) {
        let Some(question) = finding.questions.first().cloned() else { return };
        if finding.state() == FindingState::Fixed {
            return;
        }
        // The signature stored the severity of each gap, and a later version may weigh it otherwise.
        let is_stored = self.is_signed && finding.shortfall.is_some();
        if !finding.has_own_severity && !is_stored {
            finding.current.severity = self.present_severity(finding);
        }
        // A fix starts from the lowest level, so that is the one to remember.
        let scale = framework.and_then(|it| it.scale_of(it.node(&question)?));
        if let Some((scale, (now, before))) =
            scale.zip(finding.shortfall.as_ref().zip(finding.level.as_ref()))
            && scale.level_number(now) < scale.level_number(before)
        {
            finding.current.level = Some(now.clone());
        }
    }

    /// Returns the finding to which `action` belongs.
    pub fn finding_of(&self, action: &Action) -> Option<&ListedFinding> {
        self.findings.iter().find(|it| it.is_addressed_by(action))
    }

    /// Returns the actions of `finding`, in the order in which they were added.
    pub fn actions_of(&self, finding: &ListedFinding) -> Vec<&Action> {
        self.work.of_finding(finding).sorted_by_cached_key(|it| it.order_as_added()).collect()
    }

    /// Returns the id for the suggested fix of `finding`. It is the same on every device, so that
    /// the fix is planned once.
    pub fn suggested_action_id(&self, finding: &Name) -> ActionId {
        let mut ids = blake3::Hasher::new_derive_key("muster suggested action v1")
            .update(finding.as_str().as_bytes())
            .finalize_xof();
        loop {
            let mut bytes = [0; 16];
            ids.fill(&mut bytes);
            let id = ActionId::from_bytes(bytes);
            if !self.plan.actions.contains_key(&id) && !self.plan.deleted_actions.contains(&id) {
                return id;
            }
        }
    }

    /// Returns the occasion of a change that `by` makes on `day`.
    pub fn occasion(&self, by: Option<MemberId>, day: Date) -> Occasion {
        Occasion {
            day,
            by,
            review: self.newest.id,
            is_after_review: self.newest.phase() == Phase::Finished,
            check: None,
        }
    }

    /// Returns the occasion of the fix of `finding`. If the running review hasn't rated its subject
    /// yet, that rating will show whether the fix worked, so it counts as made before that review.
    pub(crate) fn occasion_of_fix(
        &self,
        workspace: &Workspace,
        finding: &ListedFinding,
        now: Occasion,
    ) -> Occasion {
        let is_rated = self.rated.is_some_and(|it| it.id == self.newest.id)
            && finding.questions.first().is_none_or(|it| self.known_subjects.contains_key(it));
        match workspace.previous_result(self.newest) {
            Some(previous) if !is_rated && !now.is_after_review => {
                Occasion { review: previous.id, is_after_review: true, ..now }
            }
            Some(_) | None => now,
        }
    }

    /// Numbers the findings that were opened in the running `review` as its report lists them.
    /// Those of earlier reviews and versions are signed, and keep their numbers.
    pub fn number_new_findings(&mut self, review: &Review) {
        let is_new =
            |it: &&mut ListedFinding| it.opened.review == review.id && !it.opened.is_after_review;
        if review.phase() == Phase::Finished || !review.corrections.is_empty() {
            return;
        }
        let mut new: Vec<_> =
            self.findings.iter_mut().chain(&mut self.deleted).filter(is_new).collect();
        let numbers = new.iter().map(|it| it.number).sorted();
        new.sort_by_key(|it| (it.deleted.is_some(), it.weight()));
        for (finding, number) in new.into_iter().zip(numbers) {
            finding.current.number = number;
        }
    }

    /// Returns the entries that store the proposals, the final numbers, and the findings of
    /// format 3.
    pub fn entries_to_take_all(&self, now: &Occasion) -> Vec<FollowUpEntry> {
        let entries =
            self.findings.iter().chain(&self.deleted).flat_map(|it| it.entries_to_keep(now));
        entries.filter(|(key, value)| self.plan.follow_ups.get(key) != value.as_ref()).collect()
    }

    /// Returns the findings with their current fields, for another plan. Proposals are left out, as
    /// they return by themselves.
    pub fn records_to_copy(&self) -> impl Iterator<Item = (&Name, FindingRecord)> {
        let kept = self
            .findings
            .iter()
            .chain(&self.deleted)
            .filter(|it| !it.is_proposed || it.change.is_some());
        kept.map(|it| (&it.id, self.without_proposal(it)))
    }

    /// Returns the fields of `finding` as people have set them.
    pub(crate) fn without_proposal(&self, finding: &ListedFinding) -> FindingRecord {
        let claimed_checks = Some(finding.claims());
        let stored =
            FindingRecord { number: finding.number, claimed_checks, ..finding.stored.clone() };
        ListedFinding::new(finding.id.clone(), stored, &self.plan).current
    }

    /// Returns whether the rating or a later check of `question` is below its goal.
    pub fn falls_short(&self, question: &NodeId) -> bool {
        self.shortfall_of(question).is_some()
    }

    /// Returns whether all that is known of `question` is the lead's judgement. That is no sign of
    /// a fix.
    pub fn is_judged(&self, question: &NodeId) -> bool {
        self.judged_subjects.contains(question)
    }

    /// Returns whether a good rating of `question` would be due to missing answers. That is no sign
    /// of a fix either.
    pub fn is_silenced(&self, question: &NodeId) -> bool {
        self.silenced_subjects.contains(question)
    }

    fn shortfall_of(&self, question: &NodeId) -> Option<&Shortfall> {
        self.shortfalls.iter().find(|it| it.question == *question)
    }

    /// Returns a record for a new finding about `questions`, with the severity that Muster
    /// suggests.
    pub(crate) fn new_record(&self, questions: Vec<NodeId>, now: Occasion) -> FindingRecord {
        let shortfall = questions.first().and_then(|it| self.shortfall_of(it));
        self.record_for(questions, shortfall, now)
    }

    fn record_for(
        &self,
        questions: Vec<NodeId>,
        shortfall: Option<&Shortfall>,
        now: Occasion,
    ) -> FindingRecord {
        let mut record = FindingRecord::new(self.free_number(), now, questions);
        record.claimed_checks = Some(BTreeSet::new());
        if let Some(shortfall) = shortfall {
            record.level = Some(shortfall.level.clone());
            record.severity = shortfall.severity;
            // Work that was planned for the gap before it had a finding is that finding's plan.
            let is_planned_for_gap = |action: &&Action| {
                action.finding.is_none()
                    && !action.is_closed()
                    && action.node.as_ref() == Some(&shortfall.question)
                    && self.finding_of(action).is_none_or(ListedFinding::is_mere_proposal)
            };
            record.unlinked_actions =
                self.plan.work().filter(is_planned_for_gap).map(|it| it.id).collect();
        }
        record
    }

    /// Returns the lowest number that isn't used. So taking one proposal doesn't renumber the
    /// others.
    fn free_number(&self) -> usize {
        let used: BTreeSet<usize> =
            self.findings.iter().chain(&self.deleted).map(|it| it.number).collect();
        (1..=used.len()).find(|it| !used.contains(it)).unwrap_or(used.len() + 1)
    }

    /// Renumbers findings that got the same number on two devices. The one that was opened first
    /// keeps it.
    fn separate_numbers(&mut self) {
        self.findings.sort_by_key(|it| it.opened.day);
        let mut used = BTreeSet::new();
        let repeated: Vec<_> = self.findings.extract_if(.., |it| !used.insert(it.number)).collect();
        for mut finding in repeated {
            finding.current.number = self.free_number();
            self.findings.push(finding);
        }
    }
}

impl Review {
    /// Returns the rated questions as findings see them: targets that were set after the closing
    /// are ignored.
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
}
