//! Plays a random series of up to four reviews, and holds the laws against each.

mod correction;
mod findings;
mod follow_up;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{AssessmentId, MemberId, Name, NodeId, ReviewId},
    time::{Date, Timestamp},
};
use muster_core::brief::Brief;
use muster_model::{
    content::{
        action::{ActionEntry, ActionState},
        edit::{Edit, GuestEdit, ImportedContent},
    },
    control::op::Secrecy,
    intent::{Changeset, Intent, IntentContext},
    review::{Agree, LeaveOut},
    rights::refusal::Refusal,
    snapshot::Workspace,
};
use muster_scoring::{
    answer::{
        Answer, AnswerRoute, AnswerValue,
        judgement::Decision,
        setting::{Setting, TargetLevel},
    },
    framework::Framework,
};
use muster_world::{NOW, World, rng::SeededRng};

pub(crate) use self::findings::ACCEPTANCE;
use crate::{
    continuation,
    files::Files,
    judgement, laws,
    ledger::{Covered, Judged, Ledger, Round, SECRET, Said},
    list, page, paper, statements, worst,
};

/// The time from the end of one review to the end of the next.
#[derive(Clone, Copy, PartialEq)]
enum Period {
    /// Nothing changes that could move a rating.
    Calm,
    Eventful,
}

pub(crate) const FACILITATOR: &str = "Ruth";
/// The beginning of every respondent's name.
pub(crate) const RESPONDENT: &str = "Zed";
pub(crate) const FILE: &str = "last-year.xlsx";
/// Number of kinds of steps that a series notes.
pub(crate) const STEPS: usize = 17;
const DAY_MILLIS: u64 = 86_400_000;

pub(crate) struct Series {
    rng: SeededRng,
    world: World,
    now: Timestamp,
    assessment: AssessmentId,
    people: Vec<MemberId>,
    /// A guest who is asked in every review, and never answers. Without one, nobody has an
    /// assignment.
    silent: Option<MemberId>,
    /// Typical height of the answers, from 0 to 4.
    maturity: usize,
    /// Whether another member has Muster. Otherwise there is no one to hide answers from.
    is_blind: bool,
    ledger: Ledger,
    /// The last number that was given to a check, finding or task.
    serial: u128,
    /// The findings that were worked on.
    touched: BTreeSet<Name>,
    /// The kinds of sentences and steps that occurred.
    kinds: BTreeSet<String>,
}

impl Series {
    pub(crate) fn new(seed: usize, framework: Arc<Framework>) -> Self {
        let seed = u64::try_from(seed).unwrap();
        let mut rng = SeededRng::new(seed);
        let mut world = World::from_seed(seed, FACILITATOR, Arc::clone(&framework));
        let is_blind = rng.once_in(2);
        if is_blind {
            world.join(FACILITATOR, "Olga");
        }
        let create = Edit::CreateAssessment {
            pack: framework.canonical_bytes(),
            title: "Quay".into(),
            scope: String::new(),
        };
        let assessment =
            AssessmentId::of_op(world.edit(FACILITATOR, create).unwrap().pop().unwrap());
        let silent = (seed % 3 == 0).then(|| {
            let name = format!("{RESPONDENT} Still");
            let add = GuestEdit::Add { name: name.clone(), dimensions: Vec::new() };
            world.edit(FACILITATOR, Edit::Guest(add)).unwrap();
            world.snapshot(FACILITATOR).members.values().find(|it| it.name == name).unwrap().id
        });
        Self {
            maturity: rng.below(5),
            rng,
            now: world.next_time(),
            world,
            assessment,
            people: Vec::new(),
            silent,
            is_blind,
            ledger: Ledger::new(framework, NOW.date()),
            serial: 0,
            touched: BTreeSet::new(),
            kinds: BTreeSet::new(),
        }
    }

    /// Returns the kinds of sentences and steps that occurred.
    pub(crate) fn play(mut self) -> BTreeSet<String> {
        let mut rounds = Vec::<Round>::new();
        let mut period = Period::Eventful;
        for number in 0..2 + self.rng.below(3) {
            self.ledger.round = number;
            self.ledger.previous_day = rounds.last().map(|it| it.ledger.day);
            let last = rounds.last().filter(|it| !it.ledger.is_imported);
            self.ledger.counted_from = last.map_or(number, |it| it.ledger.round);
            self.ledger.is_imported = number == 0 && self.rng.once_in(5);
            let review = if self.ledger.is_imported {
                let review = self.import_review(self.ledger.day);
                self.read_list(review);
                review
            } else {
                self.hold_review(rounds.last(), period)
            };
            let round = self.check_review(review, rounds.last());
            // Up to the end of some reviews, nothing that is rated changes but the day.
            period = if self.rng.once_in(5) { Period::Calm } else { Period::Eventful };
            self.pass_time(review);
            self.follow_up(review, period);
            self.check_today(&round);
            self.pass_days(&[0, 20]);
            rounds.push(round);
        }
        self.check_files(&mut rounds);
        self.change_the_past(&mut rounds);
        if self.rng.once_in(2) {
            continuation::check_copy(&mut self.world, self.now);
        }
        self.kinds
    }

    /// Holds the laws against a review that has just been signed or imported.
    fn check_review(&mut self, review: ReviewId, before: Option<&Round>) -> Round {
        let workspace = self.snapshot();
        let brief = Brief::new(&workspace, &workspace.reviews[&review], self.ledger.day).unwrap();
        let round = Round::new(review, self.ledger.clone(), brief);
        laws::check_review(&workspace, &round, before);
        judgement::check_review(&workspace, &round, before);
        worst::proposals_are_the_failures_and_the_worst_gaps(&self.ledger, &round);
        self.kinds.extend(statements::check_all(&round, before));
        self.ledger.finished += 1;
        if !self.ledger.is_imported {
            self.ledger.remember_answers();
            self.take_proposals();
            self.read_numbers(review);
            self.read_list(review);
            assert!(self.ledger.proposals.is_empty(), "finishing takes all proposals");
        }
        round
    }

    fn take_proposals(&mut self) {
        for id in self.ledger.proposals.clone().keys() {
            self.ledger.take_proposal(id);
        }
    }

    /// Holds the laws against today's list, beside the `last` rating.
    fn check_today(&mut self, last: &Round) {
        let workspace = self.snapshot();
        let covered = Covered::new(&self.ledger, last);
        worst::proposals_are_the_failures_and_the_worst_gaps(&self.ledger, last);
        let page = page::check_page(&workspace, last, &covered);
        worst::gaps_without_a_row_are_counted(&page, &self.ledger, last);
        page::a_request_lasts_sixty_days(&page, &self.ledger);
        list::home_has_the_same_figures(&workspace, &covered);
    }

    /// Saves the files of any one review, which may be corrected first, and those with today's list.
    fn check_files(&mut self, rounds: &mut [Round]) {
        let round = &mut rounds[self.rng.below(rounds.len())];
        let is_corrected = !round.ledger.is_imported && self.rng.once_in(2);
        if is_corrected {
            *round = self.correct_review(round);
        }
        let workspace = self.snapshot();
        page::check_page(&workspace, round, &Covered::new(&self.ledger, round));
        let mut files = Files::new(&workspace, round.review, self.ledger.day);
        files.name_a_correction(is_corrected.then_some(correction::REASON));

        // Only the last review has today's list. `record` holds that the others print as signed.
        let (chosen, last) = (round.review, &rounds[rounds.len() - 1]);
        if chosen != last.review {
            files = Files::new(&workspace, last.review, self.ledger.day);
        }
        let covered = Covered::new(&self.ledger, last);
        files.have_the_same_figures(&page::check_page(&workspace, last, &covered), &covered);
    }

    /// Takes an import out, or adds a workbook that belongs between two reviews.
    fn change_the_past(&mut self, rounds: &mut Vec<Round>) {
        let workspace = self.snapshot();
        let mut printed: Vec<_> =
            rounds.iter().map(|it| laws::earlier_ratings(&workspace, it)).collect();
        for review in rounds.iter().map(|it| &workspace.reviews[&it.review]) {
            let compared = workspace.compared_review(review).map(|it| it.id);
            let previous = workspace.previous_result(review).map(|it| it.id);
            assert_eq!(compared, previous, "law 7: a correction has ended the comparison");
        }
        if rounds[0].ledger.is_imported {
            self.write([Edit::RemoveReview(rounds.remove(0).review)]);
            printed.remove(0);
            // The ratings of the import are gone with it.
            printed[0].clear();
        } else if self.rng.once_in(3) {
            self.ledger.round += 1;
            let day = self.rng.one_of(rounds).unwrap().ledger.day;
            self.import_review(Date::of_days(day.days_since_epoch() - 10));
        }
        let last = rounds.last().unwrap().review;
        self.read_list(last);
        let workspace = self.snapshot();
        for (round, printed) in rounds.iter().zip(printed) {
            laws::signed_stays_as_signed(&workspace, round);
            assert_eq!(laws::earlier_ratings(&workspace, round), printed, "law 7: earlier ratings");
            let review = &workspace.reviews[&round.review];
            assert_eq!(muster_core::brief::list_differences(&workspace, review), [""; 0]);
        }
        paper::check_fit(&workspace, last, self.ledger.day, 2);
    }

    fn note_event(&mut self, step: &str) {
        self.kinds.insert(step.to_owned());
    }

    fn next_number(&mut self) -> u128 {
        self.serial += 1;
        self.serial
    }

    fn snapshot(&mut self) -> Workspace {
        self.world.snapshot(FACILITATOR)
    }

    /// Writes `edits`. Returns the id that the first one gives a review, if it opens one.
    #[track_caller]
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

    fn prepare(&mut self, intent: &impl Intent) -> Result<Changeset, Refusal> {
        let workspace = &self.snapshot();
        intent.prepare(&IntentContext { workspace, now: self.now, today: self.ledger.day })
    }

    #[track_caller]
    fn commit(&mut self, intent: &impl Intent) {
        let changeset = self.prepare(intent).unwrap();
        self.write(changeset.into_edits());
    }

    fn opening(&self, secrecy: Secrecy) -> Edit {
        let title = format!("R{}", self.ledger.round);
        let mut assignments = Vec::new();
        if let Some(silent) = self.silent.filter(|_| secrecy == Secrecy::Blind) {
            for person in self.people.iter().chain([&silent]) {
                let dimensions = self.ledger.framework.dimensions().iter();
                assignments.extend(dimensions.map(|it| (*person, it.id.clone())));
            }
        }
        Edit::OpenReview { assessment: self.assessment, title, secrecy, due: None, assignments }
    }

    /// Draws up to `most` questions. Half of them are essential or were judged before, so that
    /// causes meet.
    fn some_questions(&mut self, most: usize) -> BTreeSet<NodeId> {
        let ledger = &self.ledger;
        let rng = &mut self.rng;
        let all = ledger.scored_questions();
        let mut notable = all.clone();
        notable.retain(|it| {
            it.essential
                || ledger.latest_checks.contains_key(&it.id)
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
        let bias = self.rng.below(3);
        let tenths = [10, 10, 10, 8, 4, 1][self.rng.below(6)];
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
        self.ledger.lead = Some(me);
        let content = ImportedContent {
            answers: [(None, self.answers_of(me))].into(),
            file: FILE.to_owned(),
            ..ImportedContent::default()
        };
        let open = Box::new(self.opening(Secrecy::Open));
        self.write([Edit::OpenPastReview { open, day, imported: Some(content) }]).unwrap()
    }

    /// Holds a review, from its opening to the signature.
    fn hold_review(&mut self, last: Option<&Round>, period: Period) -> ReviewId {
        let review = self.open_review(period);
        self.ledger.is_collecting = last.is_some();
        let [early_work, decisions, checks, late_work] =
            [2; 4].map(|odds| period == Period::Eventful && self.rng.once_in(odds));
        // The facilitator's own answers are no secret to them.
        let is_blind = self.is_blind && self.people.iter().any(|it| Some(*it) != self.ledger.lead);
        if is_blind {
            let proposed = self.ledger.proposals.clone();
            self.collect_answers(review);
            self.read_list(review);
            assert!(
                proposed.keys().eq(self.ledger.proposals.keys()),
                "law 8: a proposal from blind answers"
            );
        }
        if early_work {
            self.check_questions(review, 2);
            self.work_on_findings(review, 4);
            if is_blind {
                self.note_event("work while answers are blind");
            }
            if let Some(last) = last {
                self.check_today(last);
            }
        }
        if !is_blind {
            self.collect_answers(review);
        }
        self.write([Edit::Reveal(review)]);
        self.ledger.is_collecting = false;
        self.ledger.rated_targets = self.ledger.targets.clone();
        self.ledger.request = None;
        if decisions {
            self.decide(review);
        }
        if checks {
            self.check_questions(review, 6);
        }
        self.work_on_findings(review, if late_work { 5 } else { 0 });
        let mut planned = self.ledger.listed();
        planned.retain(|_, it| it.state.is_open() && self.rng.once_in(3));
        self.plan_actions(review, planned.into_keys().take(8).collect());
        self.read_list(review);
        self.ledger.settle_ratings();
        self.finish_review(review);
        review
    }

    fn finish_review(&mut self, review: ReviewId) {
        let fingerprint = self.snapshot().reviews[&review].fingerprint.clone();
        self.write([Edit::Finish { review, fingerprint, note: String::new(), author: None }]);
    }

    /// Draws the people and their answers, and opens the review with its questions.
    fn open_review(&mut self, period: Period) -> ReviewId {
        let [people, answers, silence, scope, form, evidence] =
            [3, 2, 2, 4, 5, 4].map(|odds| period == Period::Eventful && self.rng.once_in(odds));
        if people || self.people.is_empty() {
            self.exchange_people();
        }
        if answers {
            self.change_answers();
        }
        if silence {
            self.change_silence();
        }
        if scope {
            self.declare_not_applicable();
        }
        if evidence {
            let questions = self.some_questions(60);
            let day = self.ledger.day;
            self.ledger.evidence.extend(questions.into_iter().map(|it| (it, day)));
        }
        let review = self.write([self.opening(Secrecy::Blind)]).unwrap();
        self.ledger.asked = self.silent.map(|_| self.people.len() + 1);
        if form {
            let baseline = self.ledger.framework.pack().baselines.keys().next().cloned();
            self.ledger.baselines =
                baseline.into_iter().filter(|_| self.ledger.baselines.is_empty()).collect();
            self.set(review, Setting::Baselines(self.ledger.baselines.clone()));
        }
        if period == Period::Eventful && self.rng.once_in(3) {
            self.change_left_out(review);
        }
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
            match self.prepare(&intent) {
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
        let most = [4, 20, 200][self.rng.below(3)];
        let is_better = self.rng.once_in(2);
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

    /// Lets people who answered before skip a question, not know, or return to their last answer.
    fn change_silence(&mut self) {
        for id in self.some_questions(16) {
            let answers = self.ledger.answers.get_mut(&id).unwrap();
            let last = self.ledger.last_answers.get(&id).into_iter().flatten();
            for (person, said) in last.filter(|(person, _)| self.people.contains(person)) {
                match self.rng.below(4) {
                    0 => answers.remove(person),
                    1 => answers.insert(*person, Said::DontKnow),
                    _ => answers.insert(*person, *said),
                };
            }
        }
        self.note_event("silence");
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
        let framework = Arc::clone(&self.ledger.framework);
        let words = Answer::new(AnswerValue::Text(SECRET.to_owned()));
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
            let mut answers: Vec<_> = answers.map(|(id, it)| (id, Some(it))).collect();
            if answers.is_empty() {
                continue;
            }
            let route = AnswerRoute::Interview;
            let date = self.ledger.day;
            self.write([if self.ledger.lead == Some(guest) {
                // A lead who assesses alone gives her reasons for the Statement of Applicability.
                for answer in answers.iter_mut().flat_map(|(_, it)| it) {
                    if let AnswerValue::NotApplicable { reason } = &mut answer.value {
                        "It is outsourced".clone_into(reason);
                    }
                }
                Edit::Answer { review, answers }
            } else {
                Edit::Guest(GuestEdit::Answer { guest, review, answers, route, date })
            }]);
        }
    }

    fn decide(&mut self, review: ReviewId) {
        for question in self.some_questions(6) {
            let level = self.any_level(&question);
            self.ledger
                .decisions
                .insert(question.clone(), Judged { value: level, round: self.ledger.round });
            let value = Some(self.ledger.answer(&question, Said::Level(level)).value);
            let decision = Decision::Facilitator;
            // A reason that names a respondent is never printed. Some series have none to name.
            let workspace = self.snapshot();
            let respondent = workspace.members.values().find(|it| it.name.starts_with(RESPONDENT));
            let reason = respondent.map_or_default(|_| format!("{RESPONDENT} is right"));
            self.commit(&Agree { review, question, value, decision, reason, dissent: Vec::new() });
        }
    }

    /// Lets one of these numbers of days pass.
    fn pass_days(&mut self, choices: &[u64]) {
        self.now = self.now.plus_millis(self.rng.one_of(choices).unwrap() * DAY_MILLIS);
        self.ledger.day = self.now.date();
    }

    /// Lets the months after `review` pass: actions are reported as done, dropped or deleted, and a
    /// target may be set.
    fn pass_time(&mut self, review: ReviewId) {
        self.correct_estimates();
        self.pass_days(&[30, 182, 183, 366]);
        let day = self.ledger.day;
        let mut entries = Vec::new();
        for task in self.ledger.tasks.extract_if(.., |it| it.is_open() && self.rng.once_in(8)) {
            entries.push((task.id, ActionEntry::Removed));
        }
        for task in self.ledger.tasks.iter_mut().filter(|it| it.is_open()) {
            task.state = match self.rng.below(7) {
                0 | 1 => ActionState::Done(Some(day)),
                2 => ActionState::Dropped(Some(day)),
                _ => continue,
            };
            entries.push((task.id, ActionEntry::Status(task.state)));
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
