//! Limits on the work and the bytes of everyday steps, with an ordinary team's data. No test here
//! measures a time.

use std::{sync::LazyLock, time::Duration};

use muster_base::work::{Work, measure};
use muster_model::{
    content::edit::{Edit, GuestEdit},
    intent::{Intent, IntentContext},
};
use muster_sync::{
    format::{
        address::NetworkMode,
        envelope::{EnvelopeKind, SealedEnvelope},
    },
    node::{self, command::NodeOptions},
    replica::{Replica, Sealing},
};
use muster_world::{
    Interruption, NOW, exchange,
    series::{FACILITATOR, SavedSeries, Series, Team, answers, decision, new_guests, new_records},
};

/// The facilitator's device in the second and the tenth review.
struct Stages {
    second: SavedSeries,
    /// All but the facilitator have sent their answers.
    tenth_collecting: SavedSeries,
    tenth: SavedSeries,
}

static STAGES: LazyLock<Stages> = LazyLock::new(|| {
    let mut series = Series::new(Team::ORDINARY, 1);
    series.play_until(2);
    let second = series.save();
    series.play_until(9);
    series.open_review();
    series.collect_answers();
    let tenth_collecting = series.save();
    series.discuss();
    Stages { second, tenth_collecting, tenth: series.save() }
});

/// Returns the work from the user's click to the new snapshot, on a device without a connection.
fn work_of(replica: &mut Replica, edits: Vec<Edit>) -> Work {
    replica.set_sealing(Sealing::Later);
    replica.snapshot();
    let (_, work) = measure(|| {
        replica.commit_edits(edits, NOW).unwrap();
        replica.write_due_operations(NOW).unwrap();
        replica.snapshot()
    });
    work
}

fn edits_of(replica: &mut Replica, intent: &impl Intent) -> Vec<Edit> {
    let context = IntentContext { workspace: &replica.snapshot(), now: NOW, today: NOW.date() };
    intent.prepare(&context).unwrap().into_edits()
}

fn total_bytes(records: &[Vec<u8>]) -> usize {
    records.iter().map(Vec::len).sum()
}

/// Returns the work of `start` and of showing the current result with its trend, and the number of
/// reviews that were read.
fn work_until_result(start: impl FnOnce() -> Replica) -> (Work, usize) {
    let (workspace, work) = measure(|| {
        let mut replica = start();
        replica.write_due_operations(NOW).unwrap();
        let workspace = replica.snapshot();
        let retrospect = workspace.retrospect(workspace.current_review().unwrap()).unwrap();
        assert_eq!(retrospect.older.len() + 2, workspace.reviews.len());
        workspace
    });
    assert!(workspace.current_review().unwrap().has_complete_result());
    (work, workspace.reviews.values().filter(|it| !it.is_unread()).count())
}

#[test]
fn a_start_reads_two_of_ten_reviews() {
    let [(second, _), (tenth, read)] = [&STAGES.second, &STAGES.tenth].map(|saved| {
        let folder = tempfile::tempdir().unwrap();
        work_until_result(|| saved.open(folder.path()))
    });
    assert_eq!((read, tenth.answers_decrypted), (2, second.answers_decrypted));
    assert!(
        tenth.reviews_computed <= 3 && tenth.folds <= 3 && tenth.keys_unwrapped <= 40,
        "{tenth:?}"
    );
}

#[test]
fn a_newcomer_reads_two_of_ten_reviews_before_the_result() {
    let [(second, _), (tenth, read)] = [&STAGES.second, &STAGES.tenth].map(|saved| {
        let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let mut host = saved.open(folders[0].path());
        // With the facilitator's keys, the newcomer can read the most.
        let identity = saved.identity.clone();
        let records = saved.records[..1].to_vec();
        let mut newcomer = SavedSeries { identity, records, ..*saved }.open(folders[1].path());
        work_until_result(|| {
            exchange(&mut newcomer, &mut host, Interruption::Never);
            assert_eq!(newcomer.index().root_digest(), host.index().root_digest());
            newcomer
        })
    });
    assert_eq!((read, tenth.answers_decrypted), (2, second.answers_decrypted));
}

#[test]
fn a_newcomer_who_gets_the_framework_last_folds_no_more_for_small_batches() {
    let saved = &STAGES.second;
    let kind = |record: &Vec<u8>| SealedEnvelope::parse(record).unwrap().header().kind;
    let is_content = |it: &Vec<u8>| {
        matches!(kind(it), EnvelopeKind::Lane | EnvelopeKind::FreeText | EnvelopeKind::Dossier)
    };
    let (content, others): (Vec<_>, Vec<_>) = saved.records.iter().cloned().partition(is_content);
    let (pack, history): (Vec<_>, Vec<_>) =
        others.into_iter().partition(|it| kind(it) == EnvelopeKind::Pack);
    let [few, many] = [2, 12].map(|batches| {
        let folder = tempfile::tempdir().unwrap();
        let identity = saved.identity.clone();
        let records = history.clone();
        let mut newcomer = SavedSeries { identity, records, ..*saved }.open(folder.path());
        let (workspace, work) = measure(|| {
            for batch in content.chunks(content.len().div_ceil(batches)) {
                newcomer.accept_records(batch).unwrap();
                newcomer.snapshot();
            }
            newcomer.accept_records(&pack).unwrap();
            newcomer.snapshot()
        });
        assert!(workspace.current_review().unwrap().has_complete_result());
        work.folds
    });
    assert_eq!(few, many);
}

#[test]
fn an_idle_node_stops_ticking_quickly() {
    let data_dir = tempfile::tempdir().unwrap();
    let options = NodeOptions {
        data_dir: data_dir.path().to_owned(),
        mode: Some(NetworkMode::Loopback),
        network: true,
        describe_refusal: |why| format!("{why:?}"),
    };
    // The node runs on this thread, so that its ticks are counted.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let node = runtime.block_on(async {
        let node = node::start_node(options).await.unwrap();
        let [name, me, device] = ["Harbour", "Ana", "laptop"].map(str::to_owned);
        node.create_workspace(name, me, device).await.unwrap();
        node
    });
    let idle = async { tokio::time::sleep(Duration::from_secs(15)).await };
    let ((), work) = measure(|| runtime.block_on(idle));
    // At five a second, there would be 75.
    assert!((1..=40).contains(&work.ticks), "{work:?}");
    runtime.block_on(node.stop());
}

#[test]
fn an_answer_computes_only_its_review_and_folds_nothing() {
    let saved = &STAGES.tenth_collecting;
    let folder = tempfile::tempdir().unwrap();
    let answers = answers(&Team::ORDINARY.framework(), 1, 0)[..1].to_vec();
    let work = work_of(
        &mut saved.open(folder.path()),
        vec![Edit::Answer { review: saved.review, answers }],
    );
    assert_eq!((work.reviews_computed, work.folds), (1, 0));
    assert!(work.dossier_keys_parsed <= 10, "{work:?}");
}

#[test]
fn a_decision_in_the_tenth_review_costs_what_it_did_in_the_second() {
    let [second, tenth] = [&STAGES.second, &STAGES.tenth].map(|saved| {
        let folder = tempfile::tempdir().unwrap();
        let mut replica = saved.open(folder.path());
        assert!(replica.snapshot().reviews.values().all(|it| it.result.is_some()));
        let (question, answer) = answers(&Team::ORDINARY.framework(), 0, 0).remove(1);
        let edits = edits_of(&mut replica, &decision(saved.review, question, answer));
        work_of(&mut replica, edits)
    });
    assert_eq!((tenth.reviews_computed, tenth.folds), (1, 0));
    assert!(second.dossier_keys_parsed > 0);
    assert!(
        tenth.dossier_keys_parsed * 10 <= second.dossier_keys_parsed * 12,
        "{second:?}, {tenth:?}"
    );
}

/// Returns a facilitator's device with an open review, and the edits that import `count` guests.
fn before_import(count: usize) -> (Replica, Vec<Edit>) {
    let mut series = Series::new(Team { people: 1, ..Team::ORDINARY }, 1);
    series.open_review();
    let mut replica = series.world.devices.remove(FACILITATOR).unwrap().replica;
    let edits =
        edits_of(&mut replica, &new_guests(&series.world.framework, series.reviews[0], count));
    (replica, edits)
}

#[test]
fn an_import_folds_as_often_for_many_guests_as_for_few() {
    let [few, many] = [3, 12].map(|count| {
        let (mut replica, edits) = before_import(count);
        work_of(&mut replica, edits)
    });
    assert!(many.folds == few.folds && many.folds <= 8, "{few:?}, {many:?}");
    assert_eq!((many.reviews_computed, many.dossier_keys_parsed), (1, few.dossier_keys_parsed));
}

#[test]
fn an_import_after_collecting_counts_all_guests_with_as_few_folds() {
    let [few, many] = [2, 6].map(|count| {
        let (mut replica, edits) = before_import(count);
        let review = replica.snapshot().current_review().unwrap().id;
        replica.commit_edit(Edit::Reveal(review), NOW).unwrap();
        let work = work_of(&mut replica, edits);
        let shown = replica.snapshot();
        let review = &shown.reviews[&review];
        let counted = review.lanes.values().filter(|it| !it.counted.is_empty());
        assert_eq!((counted.count(), review.amendments.len()), (count, count));
        assert!(review.late_submissions.is_empty() && shown.warnings.is_empty());
        (work.folds, work.reviews_computed)
    });
    assert_eq!(few, many);
}

#[test]
fn an_import_gives_what_its_edits_give_one_by_one() {
    let [together, apart] = [usize::MAX, 1].map(|at_once| {
        let (mut replica, edits) = before_import(3);
        for some in edits.chunks(at_once) {
            replica.commit_edits(some.to_vec(), NOW).unwrap();
        }
        let shown = replica.snapshot();
        let book = replica.request_book();
        let review = shown.current_review().unwrap();
        let mut people = Vec::new();
        for (id, lane) in review.lanes.iter().filter(|(_, lane)| lane.submitted.is_some()) {
            let answers: Vec<_> = lane.counted.values().map(|it| it.now.answer.clone()).collect();
            people.push((
                book.address(review.id, *id).to_owned(),
                review.assignments[id].clone(),
                answers,
            ));
        }
        people.sort_by_key(|(name, ..)| name.clone());
        assert_eq!((people.len(), &shown.warnings), (3, &Vec::new()));
        (people, shown.events.len())
    });
    assert_eq!(together, apart);
}

#[test]
fn an_import_with_a_name_twice_or_by_a_respondent_writes_nothing() {
    let mut series = Series::new(Team { people: 5, ..Team::ORDINARY }, 1);
    for (author, names) in [(FACILITATOR, ["Ida", "ida"]), ("Person 1", ["Ida", "Jan"])] {
        let replica = &mut series.world.device(author).replica;
        let before = replica.snapshot();
        let add = |name: &str| {
            Edit::Guest(GuestEdit::Add { name: name.to_owned(), dimensions: Vec::new() })
        };
        assert!(replica.commit_edits(names.map(add).into(), NOW).is_err());
        assert_eq!(replica.snapshot(), before);
    }
}

#[test]
fn a_level_takes_25_bytes_and_a_note_490() {
    let saved = &STAGES.tenth_collecting;
    let folder = tempfile::tempdir().unwrap();
    let mut replica = saved.open(folder.path());
    let mut sheet = answers(&Team::ORDINARY.framework(), 0, 10);
    let mut bytes_of = |answers| {
        replica.commit_edit(Edit::Answer { review: saved.review, answers }, NOW).unwrap();
        total_bytes(&new_records(&mut replica))
    };
    // The notes are unchanged, so only the levels are written.
    let level = bytes_of(sheet.clone()).div_ceil(sheet.len());
    sheet.truncate(1);
    sheet[0].1.as_mut().unwrap().note =
        "Backups are tested monthly by the supplier, but the plant network is still left out"
            .to_owned();
    let note = bytes_of(sheet);
    assert!((1..=25).contains(&level) && (1..=490).contains(&note), "{level}, {note}");
}

#[test]
fn a_review_takes_150_kilobytes() {
    let review = (total_bytes(&STAGES.tenth.records) - total_bytes(&STAGES.second.records)) / 8;
    assert!(review <= 150_000, "{review}");
}
