//! Two facilitators keep a series of reviews, often without hearing from each other. Holds laws 9, 15
//! and 16 against what they entered and printed.

mod checks;
mod reports;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{ActionId, Name, NodeId, OptionId},
    time::Timestamp,
};
use muster_core::setup::defaults;
use muster_model::{
    content::{
        action::{ActionEntry, ActionState, AddressedFinding},
        edit::Edit,
        finding::{FindingEntry, FindingState},
    },
    control::op::{Role, Secrecy},
    findings::{ChangeFinding, DeleteFinding},
    intent::{Intent, IntentContext},
    plan::{ChangeActions, RequestDecision, SetFindingState, WriteSummary},
    review::{CorrectReview, OpenReview},
    rights::refusal::Refusal,
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::{Answer, AnswerValue, judgement::Severity},
    framework::Framework,
};
use muster_world::{World, rng::SeededRng};
use serde_json::Value;

use self::{checks::NotedCheck, reports::PrintedReport};

const LEAD: &str = "Ana";
const DEPUTY: &str = "Ben";
/// Number of kinds of steps that a series notes.
pub(crate) const STEPS: usize = 16;

struct Team {
    rng: SeededRng,
    world: World,
    now: Timestamp,
    /// The few questions that get all checks and findings, so that those meet.
    questions: Vec<NodeId>,
    /// The levels of each.
    levels: BTreeMap<NodeId, Vec<OptionId>>,
    checks: Vec<NotedCheck>,
    printed: Vec<PrintedReport>,
    /// The severity of each finding in the last signed report.
    signed: BTreeMap<Name, Severity>,
    serial: u128,
    steps: BTreeSet<String>,
}

/// Returns the kinds of steps that occurred.
pub(crate) fn play(seed: usize, framework: Arc<Framework>) -> BTreeSet<String> {
    let mut team = Team::new(u64::try_from(seed).unwrap(), framework);
    for round in 0..2 {
        team.work(6);
        team.finish();
        team.work(5);
        team.save_update();
        // The deputy's work may arrive after the next edition, or after a correction.
        if team.rng.once_in(3) {
            team.correct();
        }
        if round == 0 {
            team.work(3);
            team.open_next_review();
        }
    }
    team.meet();
    team.reprint(DEPUTY);
    team.reprint(LEAD);
    team.steps
}

impl Team {
    fn new(seed: u64, framework: Arc<Framework>) -> Self {
        let mut rng = SeededRng::new(seed);
        let mut levels = BTreeMap::new();
        for question in framework.questions() {
            let scale = framework.scale_of(question).filter(|it| it.levels().nth(1).is_some());
            levels.extend(scale.map(|it| {
                (question.id.clone(), it.levels().map(|it| it.id.clone()).collect::<Vec<_>>())
            }));
        }
        let mut questions = Vec::from_iter(levels.keys().cloned());
        rng.shuffle(&mut questions);
        questions.truncate(2);
        let mut world = World::from_seed(seed, LEAD, framework);
        world.join(LEAD, DEPUTY);
        let member = world.snapshot(DEPUTY).me.unwrap();
        world.edit(LEAD, Edit::SetRole { member, role: Role::Facilitator }).unwrap();
        world.open_review(Secrecy::Open);
        let now = world.next_time();
        let (checks, printed, signed, steps) = Default::default();
        let mut team =
            Self { rng, world, now, questions, levels, checks, printed, signed, serial: 0, steps };
        team.answer();
        team.world.sync_all();
        team
    }

    fn note(&mut self, step: &str) {
        self.steps.insert(step.to_owned());
    }

    fn words(&mut self, kind: &str) -> String {
        self.serial += 1;
        format!("{kind} {}.", self.serial)
    }

    /// Returns the workspace of `who`, and the latest review that they know.
    fn view(&mut self, who: &str) -> (Workspace, Arc<Review>) {
        let workspace = self.world.snapshot(who);
        let review = Arc::clone(workspace.reviews.values().max_by_key(|it| it.ordinal).unwrap());
        (workspace, review)
    }

    #[track_caller]
    fn write(&mut self, who: &str, edits: Vec<Edit>) {
        self.now = self.now.plus_millis(1_000);
        self.world.device(who).replica.commit_edits(edits, self.now).unwrap();
    }

    #[track_caller]
    fn attempt(&mut self, who: &str, intent: &dyn Intent) -> Result<(), Refusal> {
        let workspace = &self.world.snapshot(who);
        let changeset =
            intent.prepare(&IntentContext { workspace, now: self.now, today: self.now.date() })?;
        self.write(who, changeset.into_edits());
        Ok(())
    }

    fn answer(&mut self) {
        let (workspace, review) = self.view(LEAD);
        let mut answers = Vec::new();
        for question in review.questions(workspace.framework_of(&review).unwrap()) {
            let Some(levels) = self.levels.get(&question.id) else { continue };
            let level =
                levels[(levels.len() / 2 + self.rng.below(2)).min(levels.len() - 1)].clone();
            answers.push((question.id.clone(), Some(Answer::new(AnswerValue::Option(level)))));
        }
        self.write(LEAD, vec![Edit::Answer { review: review.id, answers }]);
    }

    /// Syncs both devices, and holds the laws against what they then have.
    fn meet(&mut self) {
        self.world.sync_all();
        self.no_check_is_lost_or_borrowed();
        self.no_signed_finding_vanishes();
    }

    /// Lets either facilitator take up to `most` steps.
    fn work(&mut self, most: usize) {
        for _ in 0..=self.rng.below(most) {
            let who = [LEAD, DEPUTY][self.rng.below(2)];
            if self.rng.once_in(2) {
                self.work_on_checks(who);
            } else {
                self.work_on_list(who);
            }
            self.now = self.now.plus_millis([0, 0, 1, 40][self.rng.below(4)] * 86_400_000);
            if self.rng.once_in(4) {
                self.meet();
            }
        }
    }

    fn work_on_list(&mut self, who: &str) {
        let (workspace, review) = self.view(who);
        let list = workspace.findings(&review);
        let review = review.id;
        let mut findings = list.findings.clone();
        findings.sort_by_key(|it| !it.questions.iter().any(|id| self.questions.contains(id)));
        findings.truncate(4);
        let finding = self.rng.one_of(&findings).map(|it| it.id.clone());
        let (step, intent): (_, Box<dyn Intent>) = match (self.rng.below(7), finding) {
            (0, Some(id)) => {
                ("delete", Box::new(DeleteFinding { review, id, reason: self.words("Mistake") }))
            }
            (1, Some(id)) => (
                "lower",
                Box::new(ChangeFinding {
                    review,
                    id,
                    entries: vec![FindingEntry::Severity(Severity::Low)],
                }),
            ),
            (2, Some(id)) => {
                let accept = SetFindingState::new(review, id, FindingState::Accepted);
                ("accept", Box::new(SetFindingState { reason: self.words("Decided"), ..accept }))
            }
            (3, Some(id)) => {
                let fields = [
                    ActionEntry::Title(self.words("Task")),
                    ActionEntry::Due(Some(self.now.date().plus_days(30))),
                    ActionEntry::Status(ActionState::Open),
                    ActionEntry::Finding(Some(AddressedFinding { id, aim: None })),
                ];
                let entries =
                    fields.map(|it| (ActionId::from_bytes(self.serial.to_le_bytes()), it)).into();
                (
                    "plan",
                    Box::new(ChangeActions {
                        assessment: list.assessment,
                        review: Some(review),
                        entries,
                    }),
                )
            }
            (4, _) => ("summary", Box::new(WriteSummary { review, text: self.words("Summary") })),
            (5, _) => {
                ("request", Box::new(RequestDecision { review, text: self.words("Request") }))
            }
            _ => {
                let entries = vec![
                    FindingEntry::Title(self.words("Fault")),
                    FindingEntry::Questions(vec![
                        self.rng.one_of(&self.questions).unwrap().clone(),
                    ]),
                    FindingEntry::Severity(Severity::Critical),
                ];
                (
                    "add",
                    Box::new(ChangeFinding {
                        review,
                        id: Name::nearest(&format!("own{}", self.serial)),
                        entries,
                    }),
                )
            }
        };
        self.attempt(who, &*intent).unwrap();
        self.note(step);
    }

    fn correct(&mut self) {
        let review = self.view(LEAD).1.id;
        self.attempt(LEAD, &CorrectReview { review, reason: "A slip".to_owned() }).unwrap();
        self.note("correct the review");
        self.work(3);
        self.finish();
    }

    fn open_next_review(&mut self) {
        let (workspace, last) = self.view(LEAD);
        let mut edition = Arc::clone(workspace.framework_of(&last).unwrap());
        if self.rng.once_in(2) {
            let mut pack: Value = serde_json::from_slice(&edition.canonical_bytes()).unwrap();
            pack["version"] = "2099".into();
            edition =
                Arc::new(Framework::parse_received(&serde_json::to_vec(&pack).unwrap()).unwrap());
            self.note("new edition");
        }
        let assessment = defaults::with_edition(&workspace.assessments[&last.assessment], edition);
        let open = OpenReview {
            title: "Next".to_owned(),
            ..defaults::review(&workspace, assessment, self.now.date())
        };
        self.attempt(LEAD, &open).unwrap();
        self.answer();
    }
}
