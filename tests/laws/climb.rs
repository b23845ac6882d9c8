//! Teams that follow Muster's advice for three reviews, while other subjects collapse.
//!
//! The worst gaps are open in every review (law 11), a fix that raised its subject stays fixed, and
//! a lower rating never gives a better page (law 12).

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use muster_base::{
    ids::{Name, NodeId, ReviewId},
    time::Timestamp,
};
use muster_core::{
    brief::{Brief, page::PageEntry},
    plan::PlanView,
};
use muster_model::{
    content::{edit::Edit, finding::FindingState},
    control::op::Secrecy,
    intent::{Intent as _, IntentContext},
    plan::SetFindingState,
    snapshot::{Workspace, findings::ListedFinding},
};
use muster_scoring::{
    answer::{Answer, AnswerValue, evidence::Evidence, judgement::Severity},
    framework::{Framework, shipped_frameworks},
};
use muster_world::{World, rng::SeededRng};

use crate::{
    ledger::{Ledger, gap_severity, priority_key},
    series::FACILITATOR,
    setting,
    worst::WORST,
};

const HALF_A_YEAR_MILLIS: u64 = 183 * 86_400_000;

/// The moment at which the lead ticks the findings whose suggested fix was done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Ticking {
    BetweenReviews,
    BeforeTheAnswers,
    AfterTheAnswers,
}

struct Team {
    rng: SeededRng,
    world: World,
    now: Timestamp,
    review: ReviewId,
    /// Only its framework is used.
    scales: Ledger,
    /// Position of each question's true level.
    levels: BTreeMap<NodeId, usize>,
}

impl Team {
    fn new(seed: usize, framework: &Arc<Framework>) -> Self {
        let seed = u64::try_from(seed).unwrap();
        let mut rng = SeededRng::new(seed);
        let mut world = World::from_seed(seed, FACILITATOR, Arc::clone(framework));
        let review = world.open_review(Secrecy::Open);
        let now = world.next_time();
        let scales = Ledger::new(Arc::clone(framework), now.date());
        // Some teams are strong enough for the top tier.
        let weak_one_in = [2, 6, 40][rng.below(3)];
        let mut levels = BTreeMap::new();
        for id in scales.answers.keys() {
            let count = scales.levels(id).len();
            let level = if rng.once_in(weak_one_in) { rng.below(count) } else { count - 1 };
            levels.insert(id.clone(), level);
        }
        Self { rng, world, now, review, scales, levels }
    }

    fn snapshot(&mut self) -> Workspace {
        self.world.snapshot(FACILITATOR)
    }

    fn write(&mut self, edits: Vec<Edit>) -> Option<ReviewId> {
        self.now = self.now.plus_millis(1_000);
        let written = self.world.device(FACILITATOR).replica.commit_edits(edits, self.now).unwrap();
        written.first().copied().map(ReviewId::of_op)
    }

    fn answer(&mut self, questions: &[NodeId]) {
        let answer = |id: &NodeId| {
            let level = self.scales.levels(id)[self.levels[id]].id.clone();
            let rule = self.scales.framework.node(id).unwrap().evidence.as_ref();
            let evidence =
                rule.map(|it| Evidence::of_text("Minutes", &it.kind, Some(self.now.date())));
            let answer = Answer {
                evidence: Vec::from_iter(evidence),
                ..Answer::new(AnswerValue::Option(level))
            };
            (id.clone(), Some(answer))
        };
        let answers = questions.iter().map(answer).collect();
        self.write(vec![Edit::Answer { review: self.review, answers }]);
    }

    fn findings(&mut self) -> Vec<ListedFinding> {
        let workspace = self.snapshot();
        workspace.findings(&workspace.reviews[&self.review]).findings
    }

    fn tick(&mut self, findings: &[Name]) {
        let ticks: Vec<_> = findings
            .iter()
            .map(|id| SetFindingState::new(self.review, id.clone(), FindingState::Fixed))
            .collect();
        let workspace = &self.snapshot();
        let context = IntentContext { workspace, now: self.now, today: self.now.date() };
        let edits = ticks.prepare(&context).unwrap().into_edits();
        if !edits.is_empty() {
            self.write(edits);
        }
    }

    fn page(&mut self) -> Brief {
        let workspace = self.snapshot();
        let review = &workspace.reviews[&self.review];
        Brief::new(&workspace, review, self.now.date()).unwrap()
    }

    /// Returns the gaps with their severity, the worst first.
    fn gaps(&self) -> Vec<(NodeId, Severity)> {
        let framework = &self.scales.framework;
        let mut gaps = Vec::new();
        for id in self.scales.scored_questions().into_iter().map(|it| &it.id) {
            if self.levels[id] < self.scales.sufficient(id) {
                gaps.push((id.clone(), gap_severity(framework, id, self.levels[id])));
            }
        }
        gaps.sort_by_cached_key(|(id, severity)| (Reverse(*severity), priority_key(framework, id)));
        gaps
    }

    /// Lowers a few ratings by one level each, most of them of findings, and compares the pages.
    fn a_lower_rating_gives_no_better_page(&mut self) {
        let mut before = self.page();
        for nth in 0..3 {
            let mut questions: Vec<NodeId> = match nth {
                0 => before.findings().map(|it| it.questions[0].clone()).collect(),
                1 => before.essentials.iter().map(|it| it.question.clone()).collect(),
                _ => self.levels.keys().cloned().collect(),
            };
            questions.retain(|it| self.levels[it] > 0);
            let Some(question) = self.rng.one_of(&questions).cloned() else { continue };
            *self.levels.get_mut(&question).unwrap() -= 1;
            self.answer(std::slice::from_ref(&question));
            let after = self.page();
            let severity = |brief: &Brief| {
                let own = brief.open_findings().filter(|it| it.questions.contains(&question));
                own.map(|it| it.severity).max()
            };
            let mark = |brief: &Brief| {
                let mut essentials = brief.page.essentials.iter();
                essentials.find(|it| it.question.as_ref() == Some(&question)).map(PageEntry::mark)
            };
            let is_strength =
                |brief: &Brief| brief.strengths.iter().any(|it| it.question == question);
            assert!(after.overall.rank <= before.overall.rank, "law 12: {question}");
            assert!(severity(&after) >= severity(&before), "law 12: {question}");
            assert!(mark(&after) <= mark(&before), "law 12: {question}");
            assert!(!is_strength(&after) || is_strength(&before), "law 12: {question}");
            before = after;
        }
    }

    fn the_worst_gaps_are_open_and_hold_the_tier_back(&mut self) {
        let gaps = self.gaps();
        let brief = self.page();
        let open: Vec<_> =
            brief.open_findings().map(|it| (it.questions[0].clone(), it.severity)).collect();
        for gap in gaps.iter().take(WORST) {
            assert!(open.contains(gap), "law 11: {gap:?} isn't among {open:?}");
        }
        let listed: Vec<_> = open.iter().filter(|it| gaps.contains(it)).collect();
        let in_order: Vec<_> = gaps.iter().filter(|it| open.contains(it)).collect();
        assert_eq!(listed, in_order, "the worst is first");
        assert_eq!(brief.page.gaps.count, gaps.len() - listed.len(), "law 11");

        let middle = match self.scales.framework.pack().id.as_str() {
            "five-dimensions" => 1,
            "it-security" | "nist-csf-2.0" => 2,
            _ => return,
        };
        let limit = match gaps.first() {
            Some((_, Severity::Critical)) => middle,
            Some((_, Severity::High)) => brief.overall.tiers.len() - 1,
            Some(_) | None => return,
        };
        assert!(
            brief.overall.rank.unwrap() < limit,
            "{} beside {:?}",
            brief.page.headline,
            gaps[0]
        );
    }

    fn finish(&mut self) {
        let review = self.review;
        self.write(vec![Edit::Reveal(review)]);
        let fingerprint = self.snapshot().reviews[&review].fingerprint.clone();
        self.write(vec![Edit::Finish { review, fingerprint, note: String::new(), author: None }]);
    }

    /// Does most suggested fixes, lets other subjects collapse, and answers the next review.
    /// Returns the findings that wait for their tick.
    fn live_half_a_year(&mut self, title: String) -> Vec<Name> {
        self.now = self.now.plus_millis(HALF_A_YEAR_MILLIS);
        let workspace = self.snapshot();
        let plan = PlanView::new(&workspace, &workspace.reviews[&self.review], self.now.date());
        let open: Vec<_> = plan.findings_in(FindingState::Open).map(|it| &it.listed).collect();
        for (id, level) in &mut self.levels {
            if self.rng.once_in(12) && open.iter().all(|it| !it.questions.contains(id)) {
                *level = 0;
            }
        }
        let mut done = Vec::new();
        for finding in open.iter().filter(|it| it.shortfall.is_some()) {
            if !self.rng.once_in(4) {
                *self.levels.get_mut(&finding.questions[0]).unwrap() += 1;
                done.push(finding.id.clone());
            }
        }
        let moments =
            [Ticking::BetweenReviews, Ticking::BeforeTheAnswers, Ticking::AfterTheAnswers];
        let ticking = moments[self.rng.below(3)];
        if ticking == Ticking::BetweenReviews {
            self.tick(&done);
            assert!(self.findings().iter().all(|it| !it.is_proposed), "a tick added a proposal");
        }
        let assessment = workspace.reviews[&self.review].assessment;
        let secrecy = Secrecy::Open;
        let opening =
            Edit::OpenReview { assessment, title, secrecy, due: None, assignments: Vec::new() };
        self.review = self.write(vec![opening]).unwrap();
        if ticking == Ticking::BeforeTheAnswers {
            self.tick(&done);
        }
        self.answer(&self.levels.keys().cloned().collect::<Vec<_>>());
        if ticking == Ticking::AfterTheAnswers {
            return done;
        }
        for finding in self.findings().iter().filter(|it| done.contains(&it.id)) {
            assert_eq!(finding.state(), FindingState::Fixed, "{ticking:?}: {finding:?}");
        }
        Vec::new()
    }

    fn play(mut self) {
        self.answer(&self.levels.keys().cloned().collect::<Vec<_>>());
        for number in 0..3 {
            let done =
                if number == 0 { Vec::new() } else { self.live_half_a_year(format!("R{number}")) };
            self.the_worst_gaps_are_open_and_hold_the_tier_back();
            if done.is_empty() {
                self.a_lower_rating_gives_no_better_page();
                self.the_worst_gaps_are_open_and_hold_the_tier_back();
            }
            let proposed = |all: Vec<ListedFinding>| -> Vec<Name> {
                all.into_iter().filter(|it| it.is_proposed).map(|it| it.id).collect()
            };
            let before = proposed(self.findings());
            self.tick(&done);
            assert_eq!(proposed(self.findings()), before, "a tick moved a gap up");
            self.finish();
        }
    }
}

#[test]
fn the_worst_comes_first_in_each_of_three_reviews() {
    let frameworks = shipped_frameworks();
    let first = setting("MUSTER_SEED").unwrap_or(0);
    let count = setting("MUSTER_SERIES").unwrap_or(frameworks.len());
    for seed in first..first + count {
        let framework = &frameworks[seed % frameworks.len()];
        let team = std::panic::AssertUnwindSafe(Team::new(seed, framework));
        std::panic::catch_unwind(move || { team }.0.play())
            .unwrap_or_else(|_| panic!("MUSTER_SEED={seed}, with {}", framework.pack().id));
    }
}
