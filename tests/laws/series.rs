//! Plays a random series of up to four reviews, and holds the laws against each.

mod follow_up;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{ActionId, AssessmentId, MemberId, NodeId, ReviewId},
    time::{Date, Timestamp},
};
use muster_core::result::brief::Brief;
use muster_model::{
    content::{
        action::{ActionEntry, ActionState, AddressedFinding},
        edit::{Edit, GuestEdit, ImportedContent},
    },
    control::op::Secrecy,
    findings::{ChangeFindings, FindingChange, RecordCheck},
    intent::{Intent, IntentContext},
    plan::ChangeActions,
    review::{Agree, LeaveOut},
    rights::refusal::Refusal,
    snapshot::Workspace,
};
use muster_scoring::{
    answer::{
        Answer, AnswerRoute, AnswerValue,
        judgement::{Check, CheckMethod, Decision, FindingStatus},
        setting::{Setting, TargetLevel},
    },
    framework::Framework,
};
use muster_world::{NOW, World, rng::SeededRng};

use crate::{
    continuation, laws,
    ledger::{Judged, Ledger, Round, SECRET, Said, Task},
    page, paper, rules, statements,
};

pub(crate) const FACILITATOR: &str = "Ruth";
/// The beginning of every respondent's name.
pub(crate) const RESPONDENT: &str = "Zed";
pub(crate) const FILE: &str = "last-year.xlsx";
const DAY_MILLIS: usize = 86_400_000;

pub(crate) struct Series {
    rng: SeededRng,
    world: World,
    now: Timestamp,
    assessment: AssessmentId,
    people: Vec<MemberId>,
    /// The facilitator, once they have imported a review. All other people are guests.
    importer: Option<MemberId>,
    /// Typical height of the answers, from 0 to 4.
    maturity: usize,
    ledger: Ledger,
}

impl Series {
    pub(crate) fn new(seed: usize, framework: Arc<Framework>) -> Self {
        let seed = u64::try_from(seed).unwrap();
        let (mut rng, mut world) =
            (SeededRng::new(seed), World::from_seed(seed, FACILITATOR, Arc::clone(&framework)));
        let create = Edit::CreateAssessment {
            pack: framework.canonical_bytes(),
            title: "Quay".into(),
            scope: String::new(),
        };
        let assessment =
            AssessmentId::of_op(world.edit(FACILITATOR, create).unwrap().pop().unwrap());
        let scored = framework.questions().into_iter().filter(|it| it.scale.is_some());
        let ledger = Ledger {
            answers: scored.map(|it| (it.id.clone(), BTreeMap::new())).collect(),
            framework,
            round: 0,
            day: NOW.date(),
            is_imported: false,
            baselines: BTreeSet::new(),
            left_out: BTreeSet::new(),
            targets: BTreeMap::new(),
            evidence: BTreeMap::new(),
            decisions: BTreeMap::new(),
            checks: BTreeMap::new(),
            caps: BTreeMap::new(),
            resolved: BTreeSet::new(),
            estimates: BTreeMap::new(),
            tasks: Vec::new(),
            routines: Vec::new(),
            verdicts: BTreeMap::new(),
            request: None,
            edited_findings: BTreeSet::new(),
        };
        Self {
            maturity: rng.below(5),
            rng,
            world,
            now: NOW,
            assessment,
            people: Vec::new(),
            importer: None,
            ledger,
        }
    }

    /// Returns the kinds of sentences that occurred.
    pub(crate) fn play(mut self) -> BTreeSet<String> {
        let (mut rounds, mut kinds) = (Vec::<Round>::new(), BTreeSet::new());
        for number in 0..2 + self.rng.below(3) {
            self.ledger.round = number;
            self.ledger.is_imported = number == 0 && self.rng.once_in(5);
            let review = if self.ledger.is_imported {
                self.import_review(self.ledger.day)
            } else {
                self.hold_review(rounds.last())
            };
            let workspace = self.snapshot();
            let brief = Brief::new(&workspace, &workspace.reviews[&review]).unwrap();
            let round = Round::new(review, self.ledger.clone(), brief);
            rules::check_review(&workspace, &round, rounds.last());
            self.ledger.carry_caps(&workspace, &round);
            laws::check_review(&workspace, &round, rounds.last());
            kinds.extend(statements::check_all(&round, rounds.last()));
            self.pass_time(review);
            if !self.ledger.is_imported {
                self.follow_up(&round);
            }
            page::check_page(&self.snapshot(), &round, &self.ledger);
            rounds.push(round);
            rules::the_plan_remembers(&self.snapshot(), &rounds, &self.ledger);
        }
        // The past changes, too: a workbook turns up that belongs between two reviews, or an import is taken out.
        if rounds[0].ledger.is_imported {
            self.write([Edit::RemoveReview(rounds.remove(0).review)]);
        } else if self.rng.once_in(3) {
            self.ledger.round += 1;
            let day = self.rng.one_of(&rounds).unwrap().ledger.day;
            self.import_review(Date::of_days(day.days_since_epoch() - 10));
        }
        let workspace = self.snapshot();
        for round in &rounds {
            laws::signed_stays_as_signed(&workspace, round);
            let review = &workspace.reviews[&round.review];
            assert_eq!(muster_core::result::brief::list_differences(&workspace, review), [""; 0]);
        }
        paper::check_fit(&workspace, rounds.last().unwrap().review, self.ledger.day);
        if self.rng.once_in(2) {
            continuation::check_copy(&mut self.world, self.now);
        }
        kinds
    }

    fn snapshot(&mut self) -> Workspace {
        self.world.snapshot(FACILITATOR)
    }

    /// Writes `edits`. Returns the id that the first one gives a review, if it opens one.
    fn write(&mut self, edits: impl IntoIterator<Item = Edit>) -> Option<ReviewId> {
        self.now = self.now.plus_millis(1_000);
        let replica = &mut self.world.device(FACILITATOR).replica;
        replica
            .commit_edits(edits.into_iter().collect(), self.now)
            .unwrap()
            .first()
            .copied()
            .map(ReviewId::of_op)
    }

    fn commit(&mut self, workspace: &Workspace, intent: &impl Intent) {
        let context = IntentContext { workspace, now: self.now, today: self.ledger.day };
        self.write(intent.prepare(&context).unwrap().into_edits());
    }

    fn opening(&self, secrecy: Secrecy) -> Edit {
        let title = format!("R{}", self.ledger.round);
        Edit::OpenReview {
            assessment: self.assessment,
            title,
            secrecy,
            due: None,
            assignments: Vec::new(),
        }
    }

    /// Draws up to `most` questions. Half of them are essential or were judged before, so that causes meet.
    fn some_questions(&mut self, most: usize) -> BTreeSet<NodeId> {
        let (ledger, rng) = (&self.ledger, &mut self.rng);
        let all = ledger.scored_questions();
        let mut notable = all.clone();
        notable.retain(|it| {
            it.essential
                || ledger.checks.contains_key(&it.id)
                || ledger.decisions.contains_key(&it.id)
        });
        let draws = 0..=rng.below(most);
        draws
            .filter_map(|nth| {
                Some(rng.one_of(if nth % 2 == 0 { &notable } else { &all })?.id.clone())
            })
            .collect()
    }

    fn any_level(&mut self, question: &NodeId) -> usize {
        self.rng.below(self.ledger.levels(question).len())
    }

    /// Lets `person` answer, with a bias of their own. Some answer only a part.
    fn draw_answers(&mut self, person: MemberId) {
        let (bias, tenths) = (self.rng.below(3), [10, 10, 10, 8, 4, 1][self.rng.below(6)]);
        for (nth, id) in self.ledger.answers.clone().into_keys().enumerate() {
            let height = (self.maturity + bias + self.rng.below(3)).saturating_sub(2).min(4);
            let level = (height * (self.ledger.levels(&id).len() - 1)).div_ceil(4);
            let said = if self.rng.once_in(60) { Said::DontKnow } else { Said::Level(level) };
            if nth == 0 || self.rng.below(10) < tenths {
                self.ledger.answers.get_mut(&id).unwrap().insert(person, said);
            }
        }
    }

    fn answers_of(&self, person: MemberId) -> BTreeMap<NodeId, Answer> {
        let all = self.ledger.answers.iter();
        all.filter_map(|(id, it)| Some((id.clone(), self.ledger.answer(id, *it.get(&person)?))))
            .collect()
    }

    fn import_review(&mut self, day: Date) -> ReviewId {
        let me = self.snapshot().me.unwrap();
        self.draw_answers(me);
        // The importer goes on to answer, so the file could be mistaken for their earlier answers.
        self.people.push(me);
        self.importer = Some(me);
        let content = ImportedContent {
            answers: [(None, self.answers_of(me))].into(),
            file: FILE.to_owned(),
            ..ImportedContent::default()
        };
        let open = Box::new(self.opening(Secrecy::Open));
        self.write([Edit::OpenPastReview { open, day, imported: Some(content) }]).unwrap()
    }

    /// Holds a review. An update that is made meanwhile adds the kinds of its sentences to `kinds`.
    fn hold_review(&mut self, last: Option<&Round>) -> ReviewId {
        // In some reviews nothing changes but the day.
        let is_calm = self.ledger.round > 0 && self.rng.once_in(4);
        let [people, answers, scope, form, evidence, decisions, checks, findings] =
            [3, 2, 4, 5, 4, 2, 2, 3].map(|odds| !is_calm && self.rng.once_in(odds));
        if people || self.people.is_empty() {
            self.exchange_people();
        }
        if answers {
            self.change_answers();
        }
        if scope {
            self.declare_not_applicable();
        }
        if evidence {
            let (questions, day) = (self.some_questions(60), self.ledger.day);
            self.ledger.evidence.extend(questions.into_iter().map(|it| (it, day)));
        }
        let review = self.write([self.opening(Secrecy::Blind)]).unwrap();
        if form {
            let baseline = self.ledger.framework.pack().baselines.keys().next().cloned();
            self.ledger.baselines =
                baseline.into_iter().filter(|_| self.ledger.baselines.is_empty()).collect();
            self.set(review, Setting::Baselines(self.ledger.baselines.clone()));
        }
        if !is_calm && self.rng.once_in(3) {
            self.change_left_out(review);
        }
        self.collect_answers(review);
        if decisions {
            self.decide(review);
        }
        if checks {
            self.check(review);
        }
        if let Some(last) = last
            && self.rng.once_in(3)
        {
            page::check_page(&self.snapshot(), last, &self.ledger);
        }
        self.ledger.request = None;
        self.ledger.edited_findings =
            std::mem::take(&mut self.ledger.verdicts).into_keys().collect();
        if findings {
            self.edit_finding(review);
        }
        let workspace = self.snapshot();
        self.ledger.settle_checks();
        self.plan_actions(&workspace, review);
        let fingerprint = workspace.reviews[&review].fingerprint.clone();
        self.write([Edit::Finish { review, fingerprint, note: String::new() }]);
        review
    }

    fn set(&mut self, review: ReviewId, setting: Setting) {
        self.write([Edit::Set {
            assessment: self.assessment,
            review: Some(review),
            settings: vec![setting],
        }]);
    }

    /// Leaves some questions out, as far as the framework allows it, and asks others again.
    fn change_left_out(&mut self, review: ReviewId) {
        for id in self.some_questions(4) {
            let reason = (!self.ledger.left_out.remove(&id)).then(|| "Outsourced".to_owned());
            let intent = LeaveOut { review, questions: [id.clone()].into(), reason };
            let workspace = &self.snapshot();
            match intent.prepare(&IntentContext {
                workspace,
                now: self.now,
                today: self.ledger.day,
            }) {
                Err(Refusal::Setting(_)) => continue,
                changeset => self.write(changeset.unwrap().into_edits()),
            };
            if intent.reason.is_some() {
                self.ledger.left_out.insert(id);
            }
        }
    }

    fn exchange_people(&mut self) {
        self.people.retain(|_| !self.rng.once_in(3));
        for answers in self.ledger.answers.values_mut() {
            answers.retain(|it, _| self.people.contains(it));
        }
        for nth in 0..self.rng.below(3) + usize::from(self.people.is_empty()) {
            let name = format!("{RESPONDENT} {}{nth}", self.ledger.round);
            self.write([Edit::Guest(GuestEdit::Add {
                name: name.clone(),
                dimensions: Vec::new(),
            })]);
            let workspace = self.snapshot();
            let person = workspace.members.values().find(|it| it.name == name).unwrap().id;
            self.people.push(person);
            self.draw_answers(person);
        }
    }

    fn change_answers(&mut self) {
        let (most, is_better) = ([4, 20, 200][self.rng.below(3)], self.rng.once_in(2));
        for id in self.some_questions(most) {
            let level =
                if is_better { self.ledger.levels(&id).len() - 1 } else { self.any_level(&id) };
            for said in self
                .ledger
                .answers
                .get_mut(&id)
                .unwrap()
                .values_mut()
                .filter(|_| !self.rng.once_in(4))
            {
                *said = Said::Level(level);
            }
        }
    }

    fn declare_not_applicable(&mut self) {
        let most = [4, 150][self.rng.below(2)];
        for id in self.some_questions(most) {
            if self
                .ledger
                .framework
                .check_answer(&id, &self.ledger.answer(&id, Said::NotApplicable))
                .is_ok()
            {
                self.ledger
                    .answers
                    .get_mut(&id)
                    .unwrap()
                    .values_mut()
                    .for_each(|it| *it = Said::NotApplicable);
            }
        }
    }

    fn collect_answers(&mut self, review: ReviewId) {
        let (framework, words) =
            (Arc::clone(&self.ledger.framework), Answer::new(AnswerValue::Text(SECRET.to_owned())));
        let open = framework
            .pack()
            .featured
            .iter()
            .filter(|it| framework.check_answer(it, &words).is_ok());
        for guest in self.people.clone() {
            let answers = self
                .answers_of(guest)
                .into_iter()
                .chain(open.clone().map(|it| (it.clone(), words.clone())));
            let answers = answers.map(|(id, it)| (id, Some(it))).collect();
            let (route, date) = (AnswerRoute::Interview, self.ledger.day);
            self.write([if self.importer == Some(guest) {
                Edit::Answer { review, answers }
            } else {
                Edit::Guest(GuestEdit::Answer { guest, review, answers, route, date })
            }]);
        }
        self.write([Edit::Reveal(review)]);
    }

    fn judged<T>(&self, question: &NodeId, value: T) -> Judged<T> {
        Judged { value, round: self.ledger.round, answers: self.ledger.answers[question].clone() }
    }

    fn decide(&mut self, review: ReviewId) {
        let workspace = self.snapshot();
        for question in self.some_questions(6) {
            let level = self.any_level(&question);
            self.ledger.decisions.insert(question.clone(), self.judged(&question, level));
            let value = Some(self.ledger.answer(&question, Said::Level(level)).value);
            let (decision, reason) = (Decision::Facilitator, format!("{RESPONDENT} is right"));
            self.commit(
                &workspace,
                &Agree { review, question, value, decision, reason, dissent: Vec::new() },
            );
        }
    }

    fn check(&mut self, review: ReviewId) {
        let workspace = self.snapshot();
        for question in self.some_questions(6) {
            let level = self.any_level(&question);
            let check = Check {
                level: self.ledger.levels(&question)[level].id.clone(),
                method: [CheckMethod::Tested, CheckMethod::Document][self.rng.below(2)],
                seen: format!("Sample {}.", self.ledger.round),
                date: self.ledger.day,
                by: workspace.me.unwrap(),
                evidence: Vec::new(),
            };
            self.ledger.checks.insert(question.clone(), self.judged(&question, check.clone()));
            let Check { level, method, seen, date, evidence, .. } = check;
            self.commit(
                &workspace,
                &RecordCheck { review, question, level, method, seen, date, evidence },
            );
        }
    }

    /// Removes, closes, moves or adds one finding.
    fn edit_finding(&mut self, review: ReviewId) {
        let workspace = self.snapshot();
        let findings = workspace.reviews[&review].findings(&self.ledger.framework);
        let round = self.ledger.round;
        let close = |status| FindingChange {
            status: Some(status),
            response: Some(format!("Noted in R{round}")),
            ..FindingChange::default()
        };
        let (id, change) = match (self.rng.one_of(&findings), self.rng.below(5)) {
            (Some(it), 0) if it.since.is_none() => (it.id.clone(), None),
            (Some(it), 1) => (it.id.clone(), Some(close(FindingStatus::Resolved))),
            (Some(it), 2) => (it.id.clone(), Some(close(FindingStatus::RiskAccepted))),
            (Some(it), 3) => (
                it.id.clone(),
                Some(FindingChange { position: Some(0), ..FindingChange::default() }),
            ),
            _ => {
                let questions = Some(self.some_questions(2).into_iter().collect());
                let change = FindingChange {
                    title: Some("The gate is open".into()),
                    questions,
                    ..FindingChange::default()
                };
                (format!("own{}", self.ledger.round).parse().unwrap(), Some(change))
            }
        };
        let intent = ChangeFindings { review, id: id.clone(), change };
        let context =
            IntentContext { workspace: &workspace, now: self.now, today: self.ledger.day };
        if intent.prepare(&context) != Err(Refusal::StillFallsShort) {
            match intent.change.as_ref().and_then(|it| it.status) {
                Some(FindingStatus::Resolved) => drop(self.ledger.resolved.insert(id.clone())),
                Some(_) => drop(self.ledger.resolved.remove(&id)),
                None => {}
            }
            self.ledger.edited_findings.insert(id);
            self.commit(&workspace, &intent);
            for new in self.snapshot().reviews[&review].findings(&self.ledger.framework) {
                assert!(new.id == intent.id || findings.iter().any(|it| it.id == new.id), "law 10");
            }
        }
    }

    fn plan_actions(&mut self, workspace: &Workspace, review: ReviewId) {
        let mut entries = Vec::new();
        for finding in workspace.reviews[&review].findings(&self.ledger.framework) {
            if !self.rng.once_in(3) {
                continue;
            }
            let number = u8::try_from(self.ledger.tasks.len()).unwrap();
            let id = ActionId::from_bytes([number; 16]);
            let due = Date::of_days(
                self.ledger.day.days_since_epoch() + [30, 182, 500][self.rng.below(3)],
            );
            let link =
                ActionEntry::Finding(Some(AddressedFinding { id: finding.id.clone(), aim: None }));
            entries.extend(
                [ActionEntry::Title(format!("Task {number}")), ActionEntry::Due(Some(due)), link]
                    .map(|it| (id, it)),
            );
            let cost = self.draw_cost();
            entries.push((id, ActionEntry::Cost(cost.clone())));
            let state = ActionState::Open;
            self.ledger.tasks.push(Task {
                id,
                finding: finding.id,
                due,
                cost,
                state,

                closed_after: None,
            });
        }
        self.commit(
            workspace,
            &ChangeActions { assessment: self.assessment, review: Some(review), entries },
        );
    }

    /// Lets the months after `review` pass: actions are closed or deleted, and a target may be set.
    fn pass_time(&mut self, review: ReviewId) {
        self.correct_estimates();
        let days = [30, 182, 183, 366][self.rng.below(4)];
        self.now = self.now.plus_millis(u64::try_from(days * DAY_MILLIS).unwrap());
        let day = self.now.date();
        self.ledger.day = day;
        let mut entries = Vec::new();
        for task in self.ledger.tasks.iter_mut().filter(|it| it.closed_after.is_none()) {
            let fate = self.rng.below(7);
            task.state = match fate {
                0 | 1 => ActionState::Done(day),
                2 | 3 => ActionState::Dropped(day),
                _ => continue,
            };
            task.closed_after = Some(self.ledger.round);
            entries.push((
                task.id,
                if fate == 3 { ActionEntry::Removed } else { ActionEntry::Status(task.state) },
            ));
        }
        if !entries.is_empty() {
            self.write([Edit::Plan { assessment: self.assessment, entries }]);
        }
        if self.rng.once_in(4) && !self.ledger.framework.counts_targets() {
            for node in self.some_questions(2) {
                let level = self.any_level(&node);
                let target_level =
                    Some(TargetLevel::Option(self.ledger.levels(&node)[level].id.clone()));
                self.ledger.targets.insert(node.clone(), level);
                self.set(review, Setting::Target { node, target_level });
            }
        }
    }
}
