//! A device that leaves old reviews unread shows the same as one that reads everything.
//! `MUSTER_SEEDS=N` sets the number of stories, and `MUSTER_SEED=S` the first seed.

use std::{fmt::Debug, sync::Arc};

use muster_base::ids::{MemberId, ReviewId};
use muster_model::{
    content::{
        edit::Edit,
        finding::{FindingEntry, FindingState},
        free_text::FreeTextEdit,
    },
    control::op::{RenameTarget, Role, Secrecy},
    findings::ChangeFinding,
    intent::{Intent as _, IntentContext},
    plan::SetFindingState,
    snapshot::Workspace,
};
use muster_sync::{replica::Replica, store::SqliteStore};
use muster_world::{
    NOW, World,
    rng::SeededRng,
    series::{Team, answers},
};

use super::simulation::setting;

#[derive(Debug, Clone, Copy)]
enum Event {
    Correction,
    ErasedNotes,
    ErasedPerson,
    NewFacilitator,
    CommentAndTitle,
    RemovedReview,
}

/// Ana owns the workspace. Ben and Cleo answer; only Cleo's device is never restarted.
struct Story {
    world: World,
    rng: SeededRng,
    reviews: Vec<ReviewId>,
    respondents: [MemberId; 2],
}

impl Story {
    /// Finishes two reviews, of which the second resolves a finding, and opens two more.
    fn new(seed: u64) -> Self {
        let mut world = World::from_seed(seed, "ana", Team::ORDINARY.framework());
        world.join("ana", "ben");
        world.join("ana", "cleo");
        let respondents = ["ben", "cleo"].map(|it| world.snapshot(it).me.unwrap());
        let mut story = Self { world, rng: SeededRng::new(seed), reviews: Vec::new(), respondents };
        for status in [None, Some(FindingState::Fixed)] {
            let review = story.world.open_review(Secrecy::Blind);
            story.world.sync_all();
            for (name, count) in [("ben", usize::MAX), ("cleo", 5)] {
                story.answer(name, review, count);
                story.world.edit(name, Edit::Submit(review)).unwrap();
            }
            story.world.sync_all();
            story.edit(Edit::Reveal(review));
            story.write_finding(review, status);
            story.edit(Edit::CloseReview(review));
            // Cleo doesn't know yet that the review is finished.
            story.answer("cleo", review, 1);
            story.reviews.push(review);
        }
        for _ in 0..2 {
            let review = story.world.open_review(Secrecy::Open);
            story.answer("ana", review, 5);
        }
        story.world.sync_all();
        story
    }

    fn edit(&mut self, edit: Edit) {
        self.world.edit("ana", edit).unwrap();
    }

    fn answer(&mut self, name: &str, review: ReviewId, count: usize) {
        let mut answers = answers(&self.world.framework, self.rng.below(1_000), 0);
        answers.truncate(count);
        self.world.edit(name, Edit::Answer { review, answers }).unwrap();
    }

    fn write_finding(&mut self, review: ReviewId, status: Option<FindingState>) {
        let id = "gate".parse().unwrap();
        let entries = vec![FindingEntry::Title("The gate is open at night".to_owned())];
        let context =
            IntentContext { workspace: &self.world.snapshot("ana"), now: NOW, today: NOW.date() };
        let changeset = match status {
            Some(state) => SetFindingState::new(review, id, state).prepare(&context),
            None => ChangeFinding { review, id, entries }.prepare(&context),
        };
        for edit in changeset.unwrap().into_edits() {
            self.edit(edit);
        }
    }

    /// Lets `event` happen while the old reviews are unread on the devices of Ana and Ben.
    fn play(&mut self, event: Event) {
        for name in ["ana", "ben"] {
            self.world.reopen(name);
            let shown = self.world.snapshot(name);
            drop(overview(&shown));
            assert!(
                self.reviews.iter().any(|it| shown.reviews[it].is_unread()),
                "{name} before {event:?}"
            );
        }
        let review = *self.rng.one_of(&self.reviews).unwrap();
        let [ben, cleo] = self.respondents;
        match event {
            Event::Correction => {
                self.edit(Edit::CorrectReview {
                    review,
                    reason: "Ana forgot to answer".to_owned(),
                });
                self.answer("ana", review, 20);
                self.edit(Edit::CloseReview(review));
            }
            Event::ErasedNotes => self.edit(Edit::FreeText(FreeTextEdit::EraseNotes(review))),
            Event::ErasedPerson => self.edit(Edit::FreeText(FreeTextEdit::Erase(cleo))),
            Event::NewFacilitator => {
                self.edit(Edit::SetRole { member: ben, role: Role::Facilitator });
            }
            Event::CommentAndTitle => {
                let question = self.world.framework.questions()[0].id.clone();
                self.edit(Edit::Comment { review, question, text: "See the minutes".to_owned() });
                self.edit(Edit::Rename {
                    of: RenameTarget::Review(review),
                    to: "Pilot".to_owned(),
                });
            }
            Event::RemovedReview => {
                self.edit(Edit::RemoveReview(review));
                self.world.sync_all();
                self.edit(Edit::RestoreReview(review));
            }
        }
        self.world.sync_all();
    }

    /// Compares the device `name`, as it runs and after a restart, with a copy that reads
    /// everything.
    fn compare(&mut self, name: &str, context: &str) {
        let crypto = Arc::clone(self.world.crypto());
        let records = self.world.records(name);
        let replica = &self.world.device(name).replica;
        let store = Box::new(SqliteStore::in_memory().unwrap());
        let mut copy = Replica::open_with(
            crypto,
            replica.workspace(),
            replica.identity().clone(),
            store,
            None,
        )
        .unwrap();
        copy.accept_records(&records).unwrap();
        assert!(!copy.write_due_operations(NOW).unwrap(), "{context}: an operation was due");
        assert!(copy.erased_envelopes().eq(replica.erased_envelopes()), "{context}: erasure");
        let full = copy.snapshot();
        for _ in 0..2 {
            let lazy = self.world.snapshot(name);
            assert_eq!(overview(&lazy), overview(&full), "{context}");
            // Comparing loads the reviews. The next snapshot then has their warnings.
            assert!(
                Workspace { warnings: full.warnings.clone(), ..lazy } == full,
                "{context}: on demand"
            );
            assert!(self.world.snapshot(name) == full, "{context}: after reading");
            self.world.reopen(name);
        }
    }
}

/// Returns all that later reviews show of earlier ones.
fn overview(workspace: &Workspace) -> impl PartialEq + Debug + use<> {
    let reviews = workspace.reviews.values();
    let earlier: Vec<_> = reviews.map(|it| workspace.past_result(it)).collect();
    let findings = workspace.findings(workspace.current_review().unwrap()).findings;
    assert!(findings.iter().any(|it| it.state() == FindingState::Fixed));
    (earlier, findings, workspace.current_retrospect(workspace.current_review().unwrap()))
}

#[test]
fn loading_on_demand_and_loading_everything_show_the_same() {
    let first = setting("MUSTER_SEED", 1);
    let count = setting("MUSTER_SEEDS", 1);
    for seed in first..first + count {
        let mut story = Story::new(seed);
        let mut events = [
            Event::Correction,
            Event::ErasedNotes,
            Event::ErasedPerson,
            Event::NewFacilitator,
            Event::CommentAndTitle,
            Event::RemovedReview,
        ];
        story.rng.shuffle(&mut events);
        for event in events {
            story.play(event);
            for name in ["ana", "ben"] {
                story.compare(name, &format!("seed {seed}, {name} after {event:?}"));
            }
        }
    }
}
