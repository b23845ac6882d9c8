//! A realistic workspace for budgets and benchmarks: blind reviews that follow each other.
//!
//! Everyone answers every question, with a note on every fourth. A quarter of the people have
//! Muster, at most 25. The others are guests who return a sheet. Each review gets decisions,
//! findings, a summary and actions with owners, and is finished before the next one opens.

mod conclusions;
mod saved;

use std::sync::Arc;

use muster_base::ids::{NodeId, ReviewId};
use muster_model::{
    content::edit::{Contact, Edit, GuestEdit},
    control::op::Secrecy,
    intent::{Intent, IntentContext},
    people::ImportGuest,
    review::FinishReview,
};
use muster_scoring::{
    answer::{Answer, AnswerRoute, AnswerValue},
    framework::{Framework, shipped_framework},
};
use muster_sync::{
    format::envelope::{EnvelopeKind, SealedEnvelope},
    replica::{Replica, Sealing},
};

pub use self::{conclusions::decision, saved::SavedSeries};
use crate::{NOW, World, rng::SeededRng};

/// Name of the founder and of her device.
pub const FACILITATOR: &str = "Person 0";

/// Texts are drawn from these words, so that they compress no better than real ones.
const WORDS: &str = "we the only since last year audit showed that our plant network has no owner but backups are tested \
    monthly by supplier and policy was approved in March although training for new staff is still missing at two sites \
    see ticket inventory spreadsheet covers most servers not laptops access reviews happen when someone asks";

/// The size of a team and of its questionnaire.
#[derive(Debug, Clone, Copy)]
pub struct Team {
    pub people: usize,
    /// Id of a shipped framework.
    pub framework: &'static str,
    /// Number of answers that a person with Muster saves at once.
    pub answers_per_edit: usize,
}

impl Team {
    /// Twelve people who each return a sheet with 46 levels.
    pub const ORDINARY: Self =
        Self { people: 12, framework: "five-dimensions", answers_per_edit: usize::MAX };

    /// Returns the number of people who have Muster. They come before the guests.
    pub fn devices(self) -> usize {
        self.people.div_ceil(4).min(25)
    }

    /// Returns the team's framework.
    ///
    /// # Panics
    /// If it isn't shipped.
    pub fn framework(self) -> Arc<Framework> {
        shipped_framework(self.framework).expect("the framework is shipped")
    }
}

/// Returns the answers of the person with this number in the review with this number. They are the
/// same in every run.
pub fn answers(
    framework: &Framework,
    person: usize,
    review: usize,
) -> Vec<(NodeId, Option<Answer>)> {
    let mut rng = SeededRng::new((person * 1_000 + review) as u64);
    let mut answers = Vec::new();
    for question in framework.questions() {
        let option = framework.scale_of(question).and_then(|it| rng.one_of(&it.options));
        let Some(option) = option else { continue };
        let mut answer = Answer::new(AnswerValue::Option(option.id.clone()));
        if answers.len().is_multiple_of(4) {
            answer.note = sentence(&mut rng, 14);
        }
        answers.push((question.id.clone(), Some(answer)));
    }
    answers
}

/// Returns the import of a table with the addresses and answers of `count` new guests.
pub fn new_guests(framework: &Framework, review: ReviewId, count: usize) -> Vec<ImportGuest> {
    let guest = |number| ImportGuest {
        person: Contact {
            name: format!("Guest {number}"),
            address: format!("guest{number}@example.org"),
        },
        review,
        route: AnswerRoute::Sheet,
        date: NOW.date(),
        answers: answers(framework, number, 0)
            .into_iter()
            .filter_map(|(question, it)| Some((question, it?)))
            .collect(),
    };
    (0..count).map(guest).collect()
}

fn sentence(rng: &mut SeededRng, length: usize) -> String {
    let words: Vec<&str> = WORDS.split_whitespace().collect();
    (0..length).filter_map(|_| rng.one_of(&words).copied()).collect::<Vec<_>>().join(" ")
}

fn name_of(person: usize) -> String {
    format!("Person {person}")
}

/// A team that carries out one review after the other. Its methods panic if a step is refused.
///
/// Only the facilitator's device is complete. To save time, the others receive no answers and no
/// dossier.
#[derive(Debug)]
pub struct Series {
    pub world: World,
    /// The oldest comes first.
    pub reviews: Vec<ReviewId>,
    team: Team,
    /// The facilitator's records in the order of their arrival.
    log: Vec<Vec<u8>>,
    /// Length of `log` when the other devices last received from it.
    shared: usize,
}

impl Series {
    /// Founds the workspace and adds the people. Each `seed` gives another workspace.
    pub fn new(team: Team, seed: u64) -> Self {
        let mut world = World::from_seed(seed, FACILITATOR, team.framework());
        let log = world.records(FACILITATOR);
        for person in 1..team.devices() {
            world.join(FACILITATOR, &name_of(person));
        }
        let mut series = Self { world, reviews: Vec::new(), team, log, shared: 0 };
        let add = |it| Edit::Guest(GuestEdit::Add { name: name_of(it), dimensions: Vec::new() });
        series.commit(FACILITATOR, (team.devices()..team.people).map(add).collect());
        series
    }

    /// Continues until there are `count` reviews. The last one is discussed, but not finished.
    pub fn play_until(&mut self, count: usize) {
        while self.reviews.len() < count {
            self.open_review();
            self.collect_answers();
            self.discuss();
        }
    }

    /// Finishes the current review, and opens the next.
    pub fn open_review(&mut self) {
        if let Some(&review) = self.reviews.last() {
            self.carry_out(&FinishReview { review, note: String::new() });
        }
        self.reviews.push(self.world.open_review(Secrecy::Blind));
    }

    /// Lets everyone answer. All but the facilitator submit.
    pub fn collect_answers(&mut self) {
        let review = self.review();
        let number = self.reviews.len();
        let framework = Arc::clone(&self.world.framework);
        self.share_history();
        for person in 0..self.team.devices() {
            let name = name_of(person);
            self.world.device(&name).replica.set_sealing(Sealing::Later);
            for some in answers(&framework, person, number).chunks(self.team.answers_per_edit) {
                self.commit(&name, vec![Edit::Answer { review, answers: some.to_vec() }]);
            }
        }
        let mut sent = Vec::new();
        for name in (1..self.team.devices()).map(name_of) {
            self.commit(&name, vec![Edit::Submit(review)]);
            sent.extend(new_records(&mut self.world.device(&name).replica));
        }
        self.world.deliver_records(FACILITATOR, &sent);
        let sheets = (self.team.devices()..self.team.people).map(|person| {
            let name = name_of(person);
            let answers = answers(&framework, person, number);
            let route = AnswerRoute::Sheet;
            let date = NOW.date();
            Edit::Guest(GuestEdit::AnswerByName { name, review, answers, route, date })
        });
        self.commit(FACILITATOR, sheets.collect());
    }

    /// Returns the facilitator's device as it is now.
    pub fn save(&mut self) -> SavedSeries {
        self.update_log();
        let replica = &self.world.device(FACILITATOR).replica;
        SavedSeries {
            workspace: replica.workspace(),
            identity: replica.identity().clone(),
            records: self.log.clone(),
            review: self.review(),
        }
    }

    fn review(&self) -> ReviewId {
        *self.reviews.last().expect("a review was opened")
    }

    fn update_log(&mut self) {
        self.world.write_due_operations(FACILITATOR);
        self.log.extend(new_records(&mut self.world.device(FACILITATOR).replica));
    }

    /// Gives the other devices the records that they need to answer.
    fn share_history(&mut self) {
        use EnvelopeKind::{Dossier, FreeText, Lane};

        self.update_log();
        let is_needed = |record: &&Vec<u8>| {
            SealedEnvelope::parse(record)
                .is_ok_and(|it| !matches!(it.header().kind, Lane | FreeText | Dossier))
        };
        let records: Vec<_> =
            self.log.iter().skip(self.shared).filter(is_needed).cloned().collect();
        self.shared = self.log.len();
        for name in (1..self.team.devices()).map(name_of) {
            let replica = &mut self.world.device(&name).replica;
            replica.accept_records(&records).expect("a store in memory accepts records");
            replica.drain_new_envelopes();
        }
    }

    fn commit(&mut self, name: &str, edits: Vec<Edit>) {
        let now = self.world.next_time();
        self.world.device(name).replica.commit_edits(edits, now).expect("the edits are allowed");
    }

    /// Prepares and commits `intent` as the facilitator.
    fn carry_out(&mut self, intent: &impl Intent) {
        let workspace = &self.world.snapshot(FACILITATOR);
        let now = self.world.next_time();
        let changeset = intent.prepare(&IntentContext { workspace, now, today: now.date() });
        self.commit(FACILITATOR, changeset.expect("the intent is allowed").into_edits());
    }
}

/// Seals the unsent edits of `replica`, and returns the records that are new since the last call.
///
/// # Panics
/// If its store fails.
pub fn new_records(replica: &mut Replica) -> Vec<Vec<u8>> {
    replica.seal_unsent_edits().expect("unsent edits can be sealed");
    let ids = replica.drain_new_envelopes();
    replica.read_records(&ids, usize::MAX).expect("the store returns its records").0
}
