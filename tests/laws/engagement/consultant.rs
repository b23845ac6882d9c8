//! The consultant's device, with a clock that the story sets.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{ActionId, AssessmentId, MemberId, NodeId, OptionId},
    money::Money,
    time::{Date, Timestamp},
};
use muster_core::{
    brief::Brief,
    plan::{PlanAction, PlanFinding, PlanView},
    setup::defaults,
};
use muster_model::{
    content::{
        action::{self, ActionAssignee, ActionEntry, ActionState},
        edit::{Edit, GuestEdit, ImportedContent},
        finding::{FindingEntry, FindingState},
    },
    control::op::RenameTarget,
    findings::{ChangeFinding, CheckRelation, RecordCheck},
    intent::{Intent, IntentContext},
    people::AddGuest,
    plan::{ChangeActions, CompleteRoutine, RequestDecision, SetFindingState, WriteSummary},
    review::{Agree, FinishReview, ImportReview, OpenReview, Rename, Reveal, ReviewedAssessment},
    series::ChangeSettings,
    snapshot::{Review, Workspace},
};
use muster_scoring::answer::{
    Answer, AnswerRoute, AnswerValue,
    judgement::{CheckMethod, Decision, Severity},
    setting::{Setting, TargetLevel},
};
use muster_world::World;

use crate::{files::Files, paper};

const NAME: &str = "Nora Quist";

pub(super) fn day(text: &str) -> Date {
    text.parse().unwrap()
}

pub(super) fn pounds(amount: u32) -> Option<Money> {
    format!("{amount} GBP").parse().ok()
}

fn level(number: usize) -> OptionId {
    format!("level{number}").parse().unwrap()
}

pub(super) struct Consultant {
    world: World,
    workspace: Workspace,
    now: Timestamp,
    assessment: AssessmentId,
}

impl Consultant {
    pub(super) fn new(first_day: &str) -> Self {
        let mut world = World::new(NAME);
        let create = Edit::CreateAssessment {
            pack: world.framework.canonical_bytes(),
            title: "Security programme".into(),
            scope: "Three depots".into(),
        };
        let assessment = AssessmentId::of_op(world.edit(NAME, create).unwrap().pop().unwrap());
        let mut consultant =
            Self { workspace: world.snapshot(NAME), world, now: Timestamp(0), assessment };
        consultant.go_to(first_day);
        consultant
            .commit(&Rename { of: RenameTarget::Workspace, to: "Harbour Refrigeration".into() });
        let dimensions = consultant.world.framework.dimensions().iter();
        let settings = dimensions
            .map(|it| Setting::Target {
                node: it.id.clone(),
                target_level: Some(TargetLevel::Option(level(3))),
            })
            .collect();
        consultant.commit(&ChangeSettings { assessment, review: None, settings });
        consultant
    }

    /// Sets the clock to noon of that day.
    pub(super) fn go_to(&mut self, text: &str) {
        self.now =
            Timestamp((u64::try_from(day(text).days_since_epoch()).unwrap() * 24 + 12) * 3_600_000);
    }

    fn write(&mut self, edits: Vec<Edit>) {
        self.now = self.now.plus_millis(1_000);
        self.world.device(NAME).replica.commit_edits(edits, self.now).unwrap();
        self.workspace = self.world.snapshot(NAME);
    }

    #[track_caller]
    pub(super) fn commit(&mut self, intent: &impl Intent) {
        let context =
            IntentContext { workspace: &self.workspace, now: self.now, today: self.now.date() };
        self.write(intent.prepare(&context).unwrap().into_edits());
    }

    pub(super) fn review(&self) -> Arc<Review> {
        self.workspace.reviews.values().max_by_key(|it| it.ordinal).cloned().unwrap()
    }

    pub(super) fn view(&self) -> PlanView {
        PlanView::new(&self.workspace, &self.review(), self.now.date())
    }

    pub(super) fn action(&self, words: &str) -> PlanAction {
        self.view().actions().find(|it| it.title.contains(words)).unwrap().clone()
    }

    fn question(&self, reference: &str) -> NodeId {
        self.world
            .framework
            .questions()
            .iter()
            .find(|it| it.reference == reference)
            .unwrap()
            .id
            .clone()
    }

    fn member(&self, name: &str) -> Option<MemberId> {
        self.workspace.members.values().find(|it| it.name.starts_with(name)).map(|it| it.id)
    }

    pub(super) fn owner(&self, name: &str) -> ActionEntry {
        ActionEntry::Owner(self.member(name).map(ActionAssignee::Member))
    }

    fn answers(&self, sheet: &str, changes: &str) -> BTreeMap<NodeId, Answer> {
        let mut answers = BTreeMap::new();
        for (letter, digits) in sheet.split(' ').map(|it| it.split_at(1)) {
            for (digit, number) in digits.bytes().zip(1..) {
                let reference = format!("{letter}{number}");
                let [up, down] =
                    ['+', '-'].map(|it| changes.matches(&format!("{reference}{it}")).count());
                let chosen = level((usize::from(digit - b'0') + up - down).clamp(1, 5));
                answers.insert(self.question(&reference), Answer::new(AnswerValue::Option(chosen)));
            }
        }
        answers
    }

    pub(super) fn import(&mut self, sheet: &str, on: &str) {
        let content = ImportedContent {
            answers: [(None, self.answers(sheet, ""))].into(),
            file: "last-year.xlsx".to_owned(),
            ..ImportedContent::default()
        };
        let assessment = ReviewedAssessment::Existing(self.assessment);
        self.commit(&ImportReview {
            assessment,
            title: defaults::half_year(day(on)),
            day: day(on),
            content,
        });
    }

    /// Opens the next review, interviews `people`, and ends collecting.
    pub(super) fn collect(&mut self, people: &[(&str, &str)], changes: &str) {
        let route = AnswerRoute::Interview;
        let date = self.now.date();
        let open =
            defaults::review(&self.workspace, ReviewedAssessment::Existing(self.assessment), date);
        self.commit(&OpenReview { assignments: [].into(), ..open });
        let review = self.review().id;
        for (name, sheet) in people {
            if self.member(name).is_none() {
                self.commit(&AddGuest { name: (*name).to_owned(), dimensions: Vec::new() });
            }
            let guest = self.member(name).unwrap();
            let mut given = self.answers(sheet, changes);
            if let Some(travel) = given.get_mut(&self.question("P3")) {
                travel.value = AnswerValue::NotApplicable { reason: "We don't travel".to_owned() };
            }
            let answers = given.into_iter().map(|(id, it)| (id, Some(it))).collect();
            self.write(vec![Edit::Guest(GuestEdit::Answer {
                guest,
                review,
                answers,
                route,
                date,
            })]);
        }
        self.commit(&Reveal { review });
    }

    pub(super) fn remove(&mut self, name: &str) {
        self.write(vec![Edit::Remove(self.member(name).unwrap())]);
    }

    pub(super) fn decide(&mut self, question: &str, number: usize) {
        self.commit(&Agree {
            review: self.review().id,
            question: self.question(question),
            value: Some(AnswerValue::Option(level(number))),
            decision: Decision::Facilitator,
            reason: "Not true of the depots".to_owned(),
            dissent: Vec::new(),
        });
    }

    pub(super) fn check(&mut self, question: &str, number: usize, method: CheckMethod, seen: &str) {
        let (review, question) = (self.review(), self.question(question));
        let log = self.workspace.check_log(review.assessment);
        self.commit(&RecordCheck {
            method,
            relation: CheckRelation::Retest(log.standing(&question).map(|it| it.id).collect()),
            ..RecordCheck::new(review.id, question, level(number), seen.to_owned(), self.now.date())
        });
    }

    pub(super) fn write_finding(
        &mut self,
        question: &str,
        severity: Severity,
        title: &str,
        harm: &str,
    ) {
        let id = self.question(question);
        let entries = vec![
            FindingEntry::Questions(vec![id.clone()]),
            FindingEntry::Title(title.to_owned()),
            FindingEntry::Consequence(harm.to_owned()),
            FindingEntry::Severity(severity),
        ];
        let id = self.find_row(question).map_or(id, |it| it.finding.id);
        self.commit(&ChangeFinding { review: self.review().id, id, entries });
    }

    fn find_row(&self, question: &str) -> Option<PlanFinding> {
        let id = self.question(question);
        self.view().findings.into_iter().find(|it| it.finding.questions.first() == Some(&id))
    }

    pub(super) fn finding(&self, question: &str) -> PlanFinding {
        self.find_row(question).unwrap()
    }

    #[track_caller]
    pub(super) fn settle(&mut self, question: &str, state: FindingState, reason: &str) {
        let intent =
            SetFindingState::new(self.review().id, self.finding(question).finding.id, state);
        self.commit(&SetFindingState { reason: reason.to_owned(), ..intent });
    }

    /// Ticks a finding that came from a check, and answers the question about its retest.
    pub(super) fn retest(
        &mut self,
        question: &str,
        state: FindingState,
        number: usize,
        seen: &str,
    ) {
        let review = self.review().id;
        let row = self.finding(question);
        assert!(row.needs_retest);
        let retest = row.retest(review, level(number), seen.to_owned(), self.now.date());
        self.commit(&SetFindingState {
            retest,
            ..SetFindingState::new(review, row.finding.id, state)
        });
    }

    /// Ticks the findings that Finish offers, which have to be those about `questions`.
    #[track_caller]
    pub(super) fn tick_recovered(&mut self, questions: &str) {
        assert_eq!(self.list_references(self.view().recovered()), questions);
        for question in questions.split(' ') {
            self.settle(question, FindingState::Fixed, "");
        }
    }

    fn list_references<'a>(&self, rows: impl Iterator<Item = &'a PlanFinding>) -> String {
        let questions = rows.map(|it| self.world.framework.node(&it.finding.questions[0]).unwrap());
        let mut references: Vec<_> = questions.map(|it| it.reference.as_str()).collect();
        references.sort_unstable();
        references.join(" ")
    }

    pub(super) fn ask_for(&mut self, decision: &str) {
        self.commit(&RequestDecision { review: self.review().id, text: decision.to_owned() });
    }

    pub(super) fn finish(&mut self, summary: &str) {
        let review = self.review().id;
        self.commit(&WriteSummary { review, text: summary.to_owned() });
        self.commit(&FinishReview { review, note: String::new() });
    }

    pub(super) fn files(&self) -> Files {
        Files::new(&self.workspace, self.review().id, self.now.date())
    }

    fn set_fields(&mut self, id: ActionId, entries: Vec<ActionEntry>) {
        let entries = entries.into_iter().map(|it| (id, it)).collect();
        self.commit(&ChangeActions {
            assessment: self.assessment,
            review: Some(self.review().id),
            entries,
        });
    }

    fn add_action(&mut self, entries: Vec<ActionEntry>) {
        self.set_fields(ActionId::from_bytes(u128::from(self.now.0).to_le_bytes()), entries);
    }

    pub(super) fn plan(&mut self, question: &str, title: &str, [owner, due]: [&str; 2], cost: u32) {
        let mut entries = self.finding(question).finding.link_entries();
        entries.extend([
            ActionEntry::Title(title.to_owned()),
            self.owner(owner),
            ActionEntry::Due(Some(day(due))),
            ActionEntry::Cost(pounds(cost)),
        ]);
        self.add_action(entries);
    }

    pub(super) fn change(&mut self, action: &str, entry: ActionEntry) {
        self.set_fields(self.action(action).id, vec![entry]);
    }

    pub(super) fn postpone(&mut self, action: &str, due: &str) {
        self.change(action, ActionEntry::Due(Some(day(due))));
    }

    /// Reports actions as done, as their owners would.
    pub(super) fn mark_done(&mut self, actions: &[&str]) {
        for it in actions {
            self.change(it, ActionEntry::Status(ActionState::Done(Some(self.now.date()))));
        }
    }

    pub(super) fn add_routine(&mut self, words: &str, due: &str) {
        let framework = &self.world.framework;
        let offer = framework
            .pack()
            .cadence
            .iter()
            .find(|it| framework.localized(&it.text).contains(words));
        self.add_action(action::routine_entries(framework, offer.unwrap(), day(due)));
    }

    pub(super) fn complete_routine(&mut self, words: &str, figure: usize) {
        let routine = self.view().routines.iter().find(|it| it.title.contains(words)).unwrap().id;
        self.commit(&CompleteRoutine {
            assessment: self.assessment,
            routine,
            day: self.now.date(),
            figure: Some(Exact::count(figure)),
        });
    }

    /// Checks the signed score, the questions of the open findings, and how many of the listed
    /// findings are fixed.
    #[track_caller]
    pub(super) fn assert_state(&self, score: &str, open: &str, fixed: (usize, usize)) {
        let review = self.review();
        let view = self.view();
        assert!(self.workspace.covering_signature(&review).is_some());
        let overall = review.result.as_ref().unwrap().overall().unwrap().value.as_ref().unwrap();
        assert_eq!(overall.rounded(3).to_string(), score);
        assert_eq!(self.list_references(view.findings_in(FindingState::Open)), open);
        assert_eq!((view.findings_in(FindingState::Fixed).count(), view.findings.len()), fixed);
    }

    /// Typesets today's page, and checks that it has `phrases`.
    #[track_caller]
    pub(super) fn assert_page(&self, phrases: &[&str]) {
        let page = paper::check_fit(&self.workspace, self.review().id, self.now.date(), 2)
            .replace('\u{a0}', " ");
        for phrase in phrases {
            assert!(page.contains(phrase), "“{phrase}” is missing:\n{page}");
        }
    }

    /// Returns the outcome of the check that today's page has for the finding that begins with
    /// `title`.
    pub(super) fn evidence(&self, title: &str) -> String {
        let page = Brief::new(&self.workspace, &self.review(), self.now.date()).unwrap().page;
        page.open.into_iter().find(|it| it.title.starts_with(title)).unwrap().evidence
    }
}
