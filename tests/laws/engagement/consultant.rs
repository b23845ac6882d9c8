//! The consultant's device, with a clock that the story sets.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{ActionId, AssessmentId, MemberId, NodeId, OptionId},
    money::Money,
    time::{Date, Timestamp},
};
use muster_core::{
    plan::{PlanAction, PlanView},
    result::{brief::Brief, page::BoardSummary},
    setup::defaults,
};
use muster_model::{
    content::{
        action::{self, ActionAssignee, ActionEntry, ActionState},
        edit::{Edit, GuestEdit, ImportedContent},
        patch::ShownTexts,
    },
    control::op::RenameTarget,
    findings::{ChangeFindings, FindingChange, RecordCheck, WriteJudgement},
    intent::{Intent, IntentContext},
    people::AddGuest,
    plan::{ChangeActions, CompleteRoutine, RequestDecision, SetFindingStatus},
    review::{Agree, FinishReview, ImportReview, OpenReview, Rename, Reveal, ReviewedAssessment},
    series::ChangeSettings,
    snapshot::{Review, Workspace},
};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource, make_report};
use muster_scoring::answer::{
    Answer, AnswerRoute, AnswerValue,
    judgement::{CheckMethod, Decision, FindingStatus, JudgementKey, Severity},
    setting::{Setting, TargetLevel},
};
use muster_world::World;

use crate::paper;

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
        let mut it = Self { workspace: world.snapshot(NAME), world, now: Timestamp(0), assessment };
        it.go_to(first_day);
        it.commit(&Rename { of: RenameTarget::Workspace, to: "Harbour Refrigeration".into() });
        let dimensions = it.world.framework.dimensions().iter();
        let settings = dimensions
            .map(|it| Setting::Target {
                node: it.id.clone(),
                target_level: Some(TargetLevel::Option(level(3))),
            })
            .collect();
        it.commit(&ChangeSettings { assessment, review: None, settings });
        it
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
        let (route, date) = (AnswerRoute::Interview, self.now.date());
        let open =
            defaults::review(&self.workspace, ReviewedAssessment::Existing(self.assessment), date);
        self.commit(&OpenReview { assignments: [].into(), ..open });
        let review = self.review().id;
        for (name, sheet) in people {
            if self.member(name).is_none() {
                self.commit(&AddGuest { name: (*name).to_owned(), dimensions: Vec::new() });
            }
            let (guest, mut given) = (self.member(name).unwrap(), self.answers(sheet, changes));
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
        self.commit(&RecordCheck {
            review: self.review().id,
            question: self.question(question),
            level: level(number),
            method,
            seen: seen.to_owned(),
            date: self.review().as_of,
            evidence: Vec::new(),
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
        let change = FindingChange {
            questions: Some(vec![id.clone()]),
            title: Some(title.to_owned()),
            consequence: Some(harm.to_owned()),
            severity: Some(severity),
            ..FindingChange::default()
        };
        self.commit(&ChangeFindings { review: self.review().id, id, change: Some(change) });
    }

    pub(super) fn settle(&mut self, question: &str, status: FindingStatus, response: &str) {
        let (review, id) = (self.review().id, self.question(question));
        self.commit(&SetFindingStatus { review, id, status, response: response.to_owned() });
    }

    pub(super) fn ask_for(&mut self, decision: &str) {
        self.commit(&RequestDecision { review: self.review().id, text: decision.to_owned() });
    }

    pub(super) fn finish(&mut self, summary: &str) {
        let (review, texts) = (self.review().id, vec![(JudgementKey::Summary, summary.to_owned())]);
        self.commit(&WriteJudgement { review, texts, shown: ShownTexts::new() });
        self.commit(&FinishReview { review, note: String::new() });
    }

    pub(super) fn markdown(&self, kind: ReportKind) -> String {
        let (workspace, review) = (&self.workspace, &self.review());
        let source =
            ReportSource { workspace, review, framework: workspace.framework_of(review).unwrap() };
        let options = ReportOptions { kind, today: self.now.date(), ..ReportOptions::default() };
        String::from_utf8(make_report(source, &options, ReportFormat::Markdown).unwrap().bytes)
            .unwrap()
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
        let found =
            self.view().findings.into_iter().find(|it| it.finding.id == self.question(question));
        let mut entries = found.unwrap().finding.action_entries();
        entries.retain(|it| !it.is_title());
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

    pub(super) fn mark_done(&mut self, actions: &[&str]) {
        for it in actions {
            self.change(it, ActionEntry::Status(ActionState::Done(self.now.date())));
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

    /// Checks the signed score, the questions of the open findings, and how many of all findings are fixed.
    #[track_caller]
    pub(super) fn assert_state(&self, score: &str, open: &str, fixed: (usize, usize)) {
        let (review, view) = (self.review(), self.view());
        assert!(self.workspace.covering_signature(&review).is_some());
        let overall = review.result.as_ref().unwrap().overall().unwrap().value.as_ref().unwrap();
        assert_eq!(overall.rounded(3).to_string(), score);
        let findings = view.findings.iter().map(|it| &it.finding).filter(|it| it.state.is_open());
        assert!(
            findings.clone().is_sorted_by(|a, b| a.severity >= b.severity),
            "the worst is first"
        );
        let mut listed: Vec<_> = findings
            .map(|it| self.world.framework.node(&it.id).unwrap().reference.as_str())
            .collect();
        listed.sort_unstable();
        assert_eq!((listed.join(" ").as_str(), (view.fixed.len(), view.raised)), (open, fixed));
    }

    /// Typesets today's page, and checks that it has `phrases`.
    #[track_caller]
    pub(super) fn assert_page(&self, phrases: &[&str]) {
        let page = paper::check_fit(&self.workspace, self.review().id, self.now.date())
            .replace('\u{a0}', " ");
        for phrase in phrases {
            assert!(page.contains(phrase), "“{phrase}” is missing:\n{page}");
        }
    }

    /// Returns the outcome of the check that today's page has for the finding that begins with `title`.
    pub(super) fn evidence(&self, title: &str) -> String {
        let brief = Brief::new(&self.workspace, &self.review()).unwrap();
        let page = BoardSummary::new(&self.workspace, &self.review(), &brief, self.now.date());
        page.open.into_iter().find(|it| it.title.starts_with(title)).unwrap().evidence
    }
}
