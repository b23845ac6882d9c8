//! The law of the next step, held against random teams: for every role, the step is never refused
//! and never passes waiting answers, and following it ends at a signed result, a shared estimate or
//! a wait with a date.
//!
//! Each team does random things that no step suggests, and then follows its steps. A step is
//! carried out with the intents that the front ends use, so a refusal fails the test.
//! `tests/acceptance/cli/next_steps.rs` holds the terminal to the same steps.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem::discriminant,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
};

use muster_base::{
    ids::{InviteId, MemberId, NodeId},
    time::{Date, Timestamp},
};
use muster_core::{
    brief::Brief,
    collect::participation,
    discuss::discussion::agenda,
    next_step::{NextStep, Situation},
    people::waiting::waiting_items,
    plan::{PlanFinding, PlanView, sites, telling},
    setup::defaults::{self, QuestionSet},
};
use muster_model::{
    content::{
        action::{ActionAssignee, ActionEntry},
        edit::Edit,
        finding::FindingState,
    },
    control::{ReviewState, op::Role},
    intent::{Intent, IntentContext},
    people::{AddGuest, RemoveMember, SetRole},
    review::{
        Agree, AskToSign, CorrectReview, FinishReview, GuestSource, RecordAnswers, Reveal, SignOff,
        SubmitAnswers,
    },
    rights::Permission,
    snapshot::{Review, ReviewKind, Workspace, visible::Visible},
};
use muster_scoring::{
    answer::{Answer, AnswerRoute, AnswerValue, judgement::Decision},
    framework::{Framework, shipped_framework},
};
use muster_sync::{
    format::request_book::{AskedMember, ContactEntry, ContactEvent, Letter},
    node::state::{Handouts, SyncState, SyncedWorkspace},
};
use muster_system::{background::BackgroundState, local_time};
use muster_world::{World, rng::SeededRng, run_in_parallel};

const LEAD: &str = "Ruth";
const DAY_MILLIS: u64 = 86_400_000;

struct Team {
    rng: SeededRng,
    world: World,
    framework: Arc<Framework>,
    /// Time by which all clocks are ahead of the world's.
    ahead: u64,
    handouts: BTreeMap<String, Handouts>,
    serial: u8,
    /// One in this many answers is “Don't know”.
    ignorance: usize,
    /// Whether every answer reaches the expected level. Only then can one unrated essential keep
    /// the tier open.
    is_mature: bool,
    /// The steps that occurred.
    seen: BTreeSet<String>,
}

impl Team {
    fn new(seed: u64) -> Self {
        let pack = ["five-dimensions", "it-security"][usize::from(seed % 4 == 3)];
        let framework = shipped_framework(pack).unwrap();
        let world = World::from_seed(seed, LEAD, Arc::clone(&framework));
        let rng = SeededRng::new(seed);
        Self {
            rng,
            world,
            framework,
            ahead: 0,
            handouts: BTreeMap::new(),
            serial: 0,
            ignorance: if seed % 3 == 1 { 2 } else { 8 },
            is_mature: seed % 10 == 9,
            seen: BTreeSet::new(),
        }
    }

    fn now(&mut self) -> Timestamp {
        self.world.next_time().plus_millis(self.ahead)
    }

    fn today(&mut self) -> Date {
        local_time::local_day(self.now())
    }

    fn pass_days(&mut self, days: u64) {
        self.ahead += days * DAY_MILLIS;
        for name in self.devices() {
            self.world.set_clock_ahead(&name, self.ahead);
        }
    }

    fn devices(&self) -> Vec<String> {
        self.world.devices.keys().cloned().collect()
    }

    /// Returns what the node of `name` would publish.
    fn synced(&mut self, name: &str) -> SyncedWorkspace {
        let handouts = self.handouts.get(name).cloned().unwrap_or_default();
        let replica = &mut self.world.device(name).replica;
        let workspace = Visible::for_user(Arc::new(replica.snapshot_with_drafts()));
        let contact_log = Arc::new(replica.contact_log());
        SyncedWorkspace {
            workspace,
            sync: SyncState { contact_log, handouts, ..SyncState::default() },
        }
    }

    fn try_commit(&mut self, name: &str, intent: &dyn Intent) -> Result<(), String> {
        let synced = self.synced(name);
        let now = self.now();
        let context =
            IntentContext { workspace: &synced.workspace, now, today: local_time::local_day(now) };
        let changeset = intent.prepare(&context).map_err(|it| format!("{it:?}"))?;
        let replica = &mut self.world.device(name).replica;
        let written = replica.save_edits(changeset.into_edits(), now);
        written.map(drop).map_err(|it| format!("{it:?}"))
    }

    #[track_caller]
    fn commit(&mut self, name: &str, intent: &dyn Intent) {
        self.try_commit(name, intent).expect("the step is refused");
    }

    /// Draws answers to a share of the open questions of `member`, in tenths.
    fn draw_answers(
        &mut self,
        review: &Review,
        member: MemberId,
        tenths: usize,
    ) -> Vec<(NodeId, Option<Answer>)> {
        let framework = Arc::clone(&self.framework);
        let mut answers = Vec::new();
        for question in review.questions_asked_of(&framework, member) {
            if framework.scale_of(question).is_some()
                && review.answer_of(member, &question.id).is_none()
                && self.rng.below(10) < tenths
            {
                let value = if self.rng.once_in(self.ignorance) {
                    AnswerValue::DontKnow
                } else {
                    self.draw_level(&question.id)
                };
                answers.push((question.id.clone(), Some(Answer::new(value))));
            }
        }
        answers
    }

    fn draw_level(&mut self, question: &NodeId) -> AnswerValue {
        let scale = self.framework.scale_of(self.framework.node(question).unwrap()).unwrap();
        let levels: Vec<_> = scale.numbered_levels().map(|(_, it)| it.id.clone()).collect();
        let position = if self.is_mature { 2 } else { self.rng.below(3) };
        AnswerValue::Option(levels[position].clone())
    }

    fn write_to(&mut self, name: &str, review: &Review, members: &[MemberId], event: ContactEvent) {
        let now = self.now();
        let asked: Vec<_> = members
            .iter()
            .map(|it| AskedMember::noting(*it, ContactEntry::new(event, now)))
            .collect();
        self.world
            .device(name)
            .replica
            .record_requests(review.id, &asked, now)
            .expect("the step is refused");
    }

    fn open_first_review(&mut self, name: &str) {
        let synced = self.synced(name);
        let questions = if self.rng.once_in(4) { QuestionSet::Short } else { QuestionSet::All };
        let assessment =
            defaults::new_assessment(&synced.workspace, Arc::clone(&self.framework), questions);
        let mut review = defaults::review(&synced.workspace, assessment, self.today());
        if self.rng.once_in(3) {
            review.due = None;
        }
        self.commit(name, &review);
    }

    fn new_name(&mut self, kind: &str) -> String {
        self.serial += 1;
        format!("{kind} {}", self.serial)
    }

    fn add_guest(&mut self, name: &str) -> Result<(), String> {
        let guest = self.new_name("Guest");
        let dimension = self.rng.one_of(self.framework.dimensions()).unwrap().id.clone();
        self.try_commit(name, &AddGuest { name: guest.clone(), dimensions: vec![dimension] })?;
        let synced = self.synced(name);
        let member = synced.workspace.members.values().find(|it| it.name == guest).unwrap().id;
        let route =
            [AnswerRoute::Mail, AnswerRoute::Mail, AnswerRoute::Interview][self.rng.below(3)];
        if let Some(review) = synced.workspace.current_review() {
            let asked = AskedMember { member, address: None, route: Some(route), entry: None };
            let now = self.now();
            self.world.device(name).replica.record_requests(review.id, &[asked], now).unwrap();
        }
        Ok(())
    }

    /// Makes an invitation that is never used, and may not have been passed on.
    fn invite_in_vain(&mut self) {
        let name = self.new_name("Absent");
        let invite = InviteId::from_bytes([self.serial; _]);
        let dimensions = vec![self.framework.dimensions()[0].id.clone()];
        let expires = self.now().plus_millis(400 * DAY_MILLIS);
        let edit = Edit::Invite {
            invite,
            role: Role::Respondent,
            member: None,
            dimensions,
            expires,
            name,
        };
        self.world.edit(LEAD, edit).unwrap();
        if self.rng.once_in(2) {
            self.handouts.entry(LEAD.to_owned()).or_default().invitations.insert(invite, None);
        }
    }

    /// Lets a member do something that no step suggested. It may be refused.
    fn digress(&mut self) {
        let name = self.rng.one_of(&self.devices()).unwrap().clone();
        let synced = self.synced(&name);
        let workspace = &synced.workspace;
        let (Some(review), Some(me)) = (workspace.current_review(), workspace.me) else { return };
        let id = review.id;
        let members: Vec<_> = workspace.members.values().collect();
        let other = *self.rng.one_of(&members).unwrap();
        let is_founder = other.seniority == 0;
        let outcome = match self.rng.below(14) {
            0 if self.devices().len() < 4 => {
                let colleague = self.new_name("Colleague");
                self.world.join(LEAD, &colleague);
                return self.pass_days(0);
            }
            1 => self.add_guest(LEAD),
            2 if self.rng.once_in(2) => return self.invite_in_vain(),
            3 if !is_founder => {
                let role = [Role::Observer, Role::Respondent, Role::Facilitator][self.rng.below(3)];
                self.try_commit(LEAD, &SetRole { member: other.id, role })
            }
            4 | 5 => {
                let answers = self.draw_answers(review, me, 6);
                self.try_commit(&name, &RecordAnswers { review: id, source: None, answers })
            }
            6 => self.try_commit(&name, &SubmitAnswers { review: id, guest: None }),
            7 if other.guest => {
                let source =
                    GuestSource { guest: other.id, route: AnswerRoute::Mail, date: self.today() };
                let answers = self.draw_answers(review, other.id, 8);
                self.try_commit(LEAD, &RecordAnswers { review: id, source: Some(source), answers })
            }
            8 if self.rng.once_in(2) => self.try_commit(LEAD, &Reveal { review: id }),
            9 if other.guest && !is_founder => {
                self.try_commit(LEAD, &RemoveMember::KeepAnswers(other.id))
            }
            10 => self.try_commit(
                LEAD,
                &AskToSign { review: id, add: vec![other.id], remove: Vec::new() },
            ),
            11 if self.rng.once_in(2) => {
                self.try_commit(LEAD, &CorrectReview { review: id, reason: "A typo".to_owned() })
            }
            12 => return self.pass_days([1, 5, 12][usize::from(self.serial) % 3]),
            _ => return self.world.sync_all(),
        };
        drop(outcome);
    }

    /// Returns the step of `name`, after checking that it passes nothing that waits.
    fn step_of(&mut self, name: &str) -> (SyncedWorkspace, NextStep) {
        let synced = self.synced(name);
        let situation =
            Situation { synced: &synced, background: BackgroundState::On, now: self.now() };
        let workspace = &synced.workspace;
        let review = review_of(workspace);
        let step = NextStep::find(situation, review);
        if let Some(review) =
            review.filter(|it| workspace.may(Permission::AcceptLate(it.id)).is_ok())
        {
            let has_late_guest = review.lanes.values().any(|lane| {
                let member = &workspace.members[&lane.member];
                member.guest && member.removed.is_none() && !lane.late.is_empty()
            });
            let waits = has_late_guest || !review.late_submissions.is_empty();
            assert_eq!(waits, matches!(step, NextStep::AcceptLate { .. }), "{name} has {step:?}");
        }
        assert_eq!(step.label(workspace, review).is_none(), step.is_wait());
        self.seen
            .insert(format!("{step:?}").chars().take_while(char::is_ascii_alphabetic).collect());
        (synced, step)
    }

    /// Follows the steps of `name` to one that stays. Returns that.
    fn follow(&mut self, name: &str) -> NextStep {
        let mut taken: Vec<NextStep> = Vec::new();
        loop {
            let (synced, step) = self.step_of(name);
            let workspace = &synced.workspace;
            if step.is_wait()
                || matches!(step, NextStep::Share | NextStep::ViewResult | NextStep::OwnActions(_))
            {
                return step;
            }
            // A step may recur for another person or question, but taking it must have an effect.
            let is_repeated = taken.last() == Some(&step);
            assert!(
                !is_repeated || matches!(step, NextStep::Discuss(_)),
                "{name} repeats {step:?}"
            );
            assert!(taken.len() < 150, "{name} goes round in a circle: {taken:?}");
            let is_again = taken.iter().any(|it| discriminant(it) == discriminant(&step));
            assert!(!(is_again && matches!(step, NextStep::Remind(_))), "one reminder is enough");
            match review_of(workspace) {
                None if step == NextStep::OpenFirstReview => self.open_first_review(name),
                review => self.take(name, workspace, review.unwrap(), &step),
            }
            taken.push(step);
        }
    }

    #[expect(
        clippy::too_many_lines,
        clippy::wildcard_enum_match_arm,
        reason = "one arm for each step that these teams meet"
    )]
    fn take(&mut self, name: &str, workspace: &Workspace, review: &Review, step: &NextStep) {
        let id = review.id;
        let me = workspace.me.unwrap();
        match step {
            NextStep::AcceptLate { subject, .. } => self.commit(name, &*subject.accept()),
            NextStep::Decide { .. } => {
                let item = waiting_items(workspace).into_iter().find(|it| it.why_not.is_none());
                self.commit(name, &*item.unwrap().subject.accept());
            }
            NextStep::AddPeople => self.add_guest(name).expect("the step is refused"),
            NextStep::Ask(members) | NextStep::Remind(members) => {
                workspace.may(Permission::Ask(id)).expect("the step is refused");
                let missing = participation::missing(workspace, review, &self.framework);
                assert!(members.iter().all(|id| missing.iter().any(|it| it.member.id == *id)));
                let letter = if matches!(step, NextStep::Ask(_)) {
                    Letter::Request
                } else {
                    Letter::Reminder
                };
                self.write_to(name, review, members, ContactEvent::Opened(letter));
            }
            NextStep::Invite(invitations) | NextStep::RemindInvited(invitations) => {
                for invite in invitations {
                    let handout = Handouts::of_invitation(*invite, self.now());
                    self.handouts.entry(name.to_owned()).or_default().add(handout);
                }
            }
            NextStep::Answer => {
                let answers = self.draw_answers(review, me, 10);
                self.commit(name, &RecordAnswers { review: id, source: None, answers });
            }
            NextStep::Send => self.commit(name, &SubmitAnswers { review: id, guest: None }),
            NextStep::Interview(guest) => {
                let source = Some(GuestSource::suggested(*guest, self.today()));
                let answers = self.draw_answers(review, *guest, 10);
                self.commit(name, &RecordAnswers { review: id, source, answers });
            }
            NextStep::EndCollecting { .. } => self.commit(name, &Reveal { review: id }),
            NextStep::Rate { question, .. } => self.rate(name, review, question),
            NextStep::Discuss(_) => {
                for (question, _) in
                    agenda(workspace, review).iter().filter(|(_, it)| it.is_pending())
                {
                    self.rate(name, review, question);
                }
            }
            NextStep::Finish => {
                assert!(
                    Brief::current(workspace, review, review.as_of).unwrap().has_result(),
                    "it leads to signing nothing"
                );
                self.commit(name, &FinishReview { review: id, note: String::new() });
            }
            NextStep::Sign => self.commit(name, &SignOff::suggested(workspace, review)),
            NextStep::StartNextReview => {
                let site = defaults::next_assessment(
                    workspace,
                    &workspace.assessments[&review.assessment],
                );
                let next = defaults::review(workspace, site, self.today());
                self.commit(name, &next);
            }
            NextStep::GiveOwners | NextStep::Tell | NextStep::AskStatus(_) => {
                self.follow_up(name, workspace, review, step);
            }
            other => panic!("nothing in this team calls for {other:?}"),
        }
    }

    fn rate(&mut self, name: &str, review: &Review, question: &NodeId) {
        let value = self.draw_level(question);
        if review.state == ReviewState::Open {
            let answers = vec![(question.clone(), Some(Answer::new(value)))];
            return self.commit(name, &RecordAnswers { review: review.id, source: None, answers });
        }
        let agree = Agree {
            review: review.id,
            question: question.clone(),
            value: Some(value),
            decision: Decision::Agreed,
            reason: "We talked about it".to_owned(),
            dissent: Vec::new(),
        };
        self.commit(name, &agree);
    }

    fn follow_up(&mut self, name: &str, workspace: &Workspace, review: &Review, step: &NextStep) {
        let today = self.today();
        let plan = PlanView::new(workspace, review, today);
        if *step == NextStep::Tell {
            let log = self.synced(name).sync.contact_log;
            let people = telling::people_to_tell(workspace, review, &log.contacts, self.now());
            return self.write_to(name, review, &people, ContactEvent::Opened(Letter::Thanks));
        }
        let members: Vec<_> =
            workspace.members.values().filter(|it| it.removed.is_none()).collect();
        let mut changes = Vec::new();
        for action in plan.findings_in(FindingState::Open).flat_map(PlanFinding::work) {
            let entries = if *step == NextStep::GiveOwners {
                let owner = ActionAssignee::Member(self.rng.one_of(&members).unwrap().id);
                vec![ActionEntry::Owner(Some(owner)), ActionEntry::Due(Some(today.plus_days(30)))]
            } else if action.owner.is_some() {
                vec![ActionEntry::Asked(Some(today))]
            } else {
                continue;
            };
            changes.push(plan.change_action(action.id, entries));
        }
        self.commit(name, &changes);
    }

    /// Lets everyone but some silent colleagues follow their steps, day by day, until the lead has
    /// nothing left but sharing.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step fails the test")]
    fn conclude(&mut self) {
        for _ in 0..8 {
            let last = self.follow(LEAD);
            self.world.sync_all();
            for name in self.devices().into_iter().filter(|it| it != LEAD) {
                if !self.rng.once_in(3) {
                    self.follow(&name);
                    self.world.sync_all();
                }
            }
            match last {
                NextStep::WaitForAnswers { until, .. } => {
                    let days = until.days_since_epoch() - self.today().days_since_epoch();
                    assert!(days >= 0, "the date of a wait has passed");
                    // She looks in shortly before that date, and after it.
                    self.pass_days(
                        u64::try_from(if days > 3 { days - 2 } else { days + 1 }).unwrap(),
                    );
                }
                NextStep::Share => {
                    if self.follow(LEAD) == NextStep::Share {
                        let workspace = self.synced(LEAD).workspace;
                        let review = review_of(&workspace).unwrap();
                        assert!(
                            workspace.covering_signature(review).is_some()
                                || workspace.kind_of(review) == ReviewKind::Estimate
                        );
                        return;
                    }
                }
                // Keys and answers that other devices held have arrived by now.
                NextStep::WaitForOthers(_) => {
                    assert_ne!(self.follow(LEAD), last, "a wait without a date");
                }
                other => panic!("a facilitator doesn't end at {other:?}"),
            }
        }
        panic!("the review never ends");
    }

    fn play(mut self) -> BTreeSet<String> {
        assert_eq!(self.step_of(LEAD).1, NextStep::OpenFirstReview);
        self.open_first_review(LEAD);
        // The first review, the weeks after it, and the next one.
        for days in [0, 45, 150] {
            self.pass_days(days);
            if days > 0 {
                self.follow(LEAD);
            }
            // Some leads just follow the steps, and so stay alone.
            for _ in 0..self.rng.below(24).saturating_sub(4) {
                self.digress();
                let name = self.rng.one_of(&self.devices()).unwrap().clone();
                self.step_of(&name);
            }
            self.world.sync_all();
            self.conclude();
        }
        self.seen
    }
}

fn review_of(workspace: &Workspace) -> Option<&Review> {
    sites::last_reviews(workspace).pop().map(|it| sites::review_in_hand(workspace, it))
}

#[test]
fn following_the_next_step_ends_at_a_result_or_a_dated_wait() {
    let first = crate::setting("MUSTER_SEED").unwrap_or(0);
    let count = crate::setting("MUSTER_SERIES").unwrap_or(8);
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let play = |thread: usize| {
        move || {
            let mut seen = BTreeSet::new();
            for seed in (first + thread..first + count).step_by(threads) {
                let team = Team::new(seed.try_into().unwrap());
                let played = catch_unwind(AssertUnwindSafe(|| team.play()));
                seen.extend(played.unwrap_or_else(|_| panic!("MUSTER_SEED={seed}")));
            }
            seen
        }
    };
    let seen: BTreeSet<String> =
        run_in_parallel((0..threads).map(play)).into_iter().flatten().collect();
    let expected = "AcceptLate AddPeople Answer Ask AskStatus Discuss EndCollecting Finish GiveOwners Interview Invite \
        OwnActions Rate Remind RemindInvited Send Share Sign StartNextReview Tell ViewResult WaitForAnswers WaitForOthers";
    for step in expected.split_whitespace() {
        assert!(count < 100 || seen.contains(step), "{step} never occurred");
    }
}
