//! Others get only what stood there at Send.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::FileId;
use muster_model::snapshot::drafts::Draft;
use muster_scoring::answer::evidence::{Evidence, FileRef};
use proptest::prelude::*;

use super::*;
use crate::format::keys::ContentKey;

#[derive(Debug, Clone, Copy)]
enum Step {
    Level(usize),
    Note,
    DeleteNote,
    Evidence,
    DeleteEvidence,
    NotApplicable,
    TakeBack,
    Send,
    /// Ben's request reaches Ana, and nothing comes back.
    Email,
    Sync,
    Restart,
    Reveal,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        4 => (0..4_usize).prop_map(Step::Level),
        5 => Just(Step::Note),
        5 => Just(Step::Send),
        14 => prop::sample::select(&[Step::DeleteNote, Step::Evidence, Step::DeleteEvidence, Step::NotApplicable, Step::TakeBack, Step::Email, Step::Sync, Step::Restart][..]),
        1 => Just(Step::Reveal),
    ]
}

type Sheet = BTreeMap<NodeId, Draft>;

fn sheet(workspace: &Workspace, member: MemberId) -> Sheet {
    let lane = only_review(workspace)
        .lanes
        .get(&member)
        .cloned()
        .unwrap_or_else(|| LaneView::empty(member));
    assert!(!lane.answers.values().any(muster_scoring::answer::AnswerState::is_conflict));
    [0, 7].map(|it| (question(it), lane.to_draft(&question(it)))).into()
}

/// Returns what stands in a question after `step`, which may type `word`.
fn changed(before: &Draft, step: Step, word: String) -> Draft {
    let mut given = before.answer().cloned().unwrap_or_else(|| answer(0, before.note()));
    match step {
        Step::Note => return before.clone().with_note(word),
        Step::DeleteNote => return before.clone().with_note(String::new()),
        Step::TakeBack => return before.clone().with_answer(None),
        Step::Level(level) => given.value = answer(level, "").value,
        Step::NotApplicable => given.value = AnswerValue::NotApplicable { reason: word },
        Step::Evidence => given.evidence.push(Evidence::new(word)),
        Step::DeleteEvidence => drop(given.evidence.pop()),
        Step::Send | Step::Email | Step::Sync | Step::Restart | Step::Reveal => {
            return before.clone();
        }
    }
    Draft::Answered(given)
}

/// Checks that Ana has exactly the `sent` answers of `member`, and that her keys open no other word.
fn assert_received(it: &mut Invited, member: MemberId, sent: &Sheet) {
    assert_eq!(&sheet(&it.ana.snapshot(), member), sent);
    assert_eq!(decryptable(&mut it.ana), words_of(sent));
    sync(&mut it.ana, &mut it.cleo);
    assert_eq!(decryptable(&mut it.cleo), "");
}

/// Checks the file itself, which no erasure reaches once it is in a mailbox.
fn assert_reply_opens_only(ana: &Replica, ben: &mut Replica, sent: &Sheet) {
    let Some(OpenedReply { reply, .. }) = open(ana, &pack(ben)).unwrap().1 else { return };
    let key = ContentKey::from_bytes(reply.text_key);
    let envelopes = reply
        .records
        .iter()
        .map(|it| SealedEnvelope::parse(it).unwrap().verify(ana.workspace()).unwrap());
    let opened: Vec<u8> = envelopes.filter_map(|it| it.open_payload(&key).ok()).flatten().collect();
    assert_eq!(free_text::marked(&String::from_utf8_lossy(&opened)), words_of(sent));
}

fn words_of(sheet: &Sheet) -> String {
    free_text::marked(&serde_json::to_string(sheet).unwrap())
}

fn play(steps: &[(Step, usize)]) {
    let mut it = Invited::new(Secrecy::Blind);
    let review = it.review;
    let mut ben = sit(&it.ticket, "Ben", 2);
    let member = member_id(&mut ben);
    let mut typed = sheet(&ben.snapshot(), member);
    let mut sent = typed.clone();
    for (number, &(step, position)) in steps.iter().chain(&[(Step::Sync, 0)]).enumerate() {
        let question = question(position);
        let draft = changed(&typed[&question], step, format!("said:{}.", "x".repeat(number + 1)));
        let written = ben.own_envelopes();
        match step {
            Step::Send if typed.values().any(|it| it.answer().is_some()) => {
                ben.save_edits(vec![Edit::Submit(review)], NOW).unwrap();
                sent.clone_from(&typed);
            }
            Step::Email | Step::Sync => {
                if ben.is_joining() {
                    assert_reply_opens_only(&it.ana, &mut ben, &sent);
                }
                if ben.is_joining() && !receive(&mut it.ana, &pack(&mut ben)) {
                    it.commit(Edit::Accept(ben.identity().device_id()));
                }
                if matches!(step, Step::Sync) || !ben.is_joining() {
                    sync(&mut it.ana, &mut ben);
                }
                assert_received(&mut it, member, &sent);
            }
            Step::Restart => ben = restart(ben),
            Step::Reveal if only_review(&it.ana.snapshot()).revealed.is_none() => {
                it.commit(Edit::Reveal(review));
            }
            Step::Send | Step::Reveal => {}
            Step::Note | Step::DeleteNote => {
                let note = FreeTextEdit::Note {
                    review,
                    member,
                    question: question.clone(),
                    text: draft.note().to_owned(),
                };
                ben.save_edits(vec![Edit::FreeText(note)], NOW).unwrap();
                assert_eq!(ben.own_envelopes(), written);
            }
            Step::Level(_)
            | Step::Evidence
            | Step::DeleteEvidence
            | Step::NotApplicable
            | Step::TakeBack => {
                let answers = vec![(question.clone(), draft.answer().cloned())];
                ben.save_edits(vec![Edit::Answer { review, answers }], NOW).unwrap();
                assert_eq!(ben.own_envelopes(), written);
            }
        }
        typed.insert(question, draft);
        let seen = ben.snapshot_with_drafts();
        assert_eq!(sheet(&seen, member), typed);
        assert_eq!(seen.has_drafts(only_review(&seen)), typed != sent);
    }
    assert_verified(&mut ben);
    assert_eq!(it.ana.snapshot().warnings, []);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn others_can_open_only_what_stood_there_at_the_last_send(steps in prop::collection::vec((step(), prop::sample::select(&[0, 7][..])), 5..40)) {
        play(&steps);
    }
}

fn draft(replica: &mut Replica, review: ReviewId, position: usize, note: &str) {
    let answers = vec![(question(position), Some(answer(1, note)))];
    replica.save_edits(vec![Edit::Answer { review, answers }], NOW).unwrap();
}

fn drafted(replica: &mut Replica) -> BTreeSet<NodeId> {
    let seen = replica.snapshot_with_drafts();
    only_review(&seen)
        .lanes
        .values()
        .flat_map(|it| &it.drafts)
        .flat_map(|it| it.questions.clone())
        .collect()
}

#[test]
fn drafts_outlast_a_promotion_and_the_finish_but_not_an_erasure() {
    let mut it = Invited::new(Secrecy::Blind);
    let member = member_id(&mut it.cleo);
    draft(&mut it.cleo, it.review, 0, "said:first");
    it.commit(Edit::SetRole { member, role: Role::Facilitator });
    sync(&mut it.ana, &mut it.cleo);
    draft(&mut it.cleo, it.review, 7, "said:second");
    answer_all(&mut it.ana, it.review, 1);
    it.commit(Edit::CloseReview(it.review));
    sync(&mut it.ana, &mut it.cleo);
    assert_eq!(drafted(&mut it.cleo).len(), 2);
    assert_eq!(decryptable(&mut it.ana), "");
    assert_eq!(
        only_review(&it.cleo.snapshot_with_drafts()).fingerprint,
        only_review(&it.ana.snapshot()).fingerprint
    );
    it.commit(Edit::FreeText(FreeTextEdit::EraseNotes(it.review)));
    sync(&mut it.ana, &mut it.cleo);
    assert!(it.cleo.unsent_records().unwrap().is_empty());
}

#[test]
fn a_deleted_draft_that_a_repair_finds_again_stays_deleted() {
    let Invited { mut cleo, review, .. } = Invited::new(Secrecy::Blind);
    draft(&mut cleo, review, 0, "said:harsh");
    let deleted = cleo.unsent_records().unwrap();
    draft(&mut cleo, review, 0, "said:mild");
    cleo.save_edits(vec![Edit::Submit(review)], NOW).unwrap();
    cleo.store.add_unsent(&deleted[0]).unwrap();
    assert_eq!(drafted(&mut restart(cleo)), BTreeSet::new());
}

#[test]
fn a_draft_conflicts_with_what_another_device_has_sent_since() {
    let mut it = Invited::new(Secrecy::Blind);
    let member = member_id(&mut it.cleo);
    let mut phone = sit(&invite_as(&mut it.ana, Some(member), 10), "Cleo", 2);
    draft(&mut it.cleo, it.review, 0, "said:old");
    draft(&mut phone, it.review, 0, "said:new");
    phone.save_edits(vec![Edit::Submit(it.review)], NOW).unwrap();
    receive(&mut it.ana, &pack(&mut phone));
    it.commit(Edit::Accept(phone.identity().device_id()));
    sync(&mut it.ana, &mut it.cleo);
    assert_eq!(only_review(&it.cleo.snapshot_with_drafts()).members_with_conflicts(), [member]);
    draft(&mut it.cleo, it.review, 0, "said:old");
    assert_eq!(only_review(&it.cleo.snapshot_with_drafts()).members_with_conflicts(), []);
}

#[test]
fn a_file_stays_while_an_erasure_has_overtaken_the_text_that_names_it_again() {
    let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Blind);
    let id = FileId::from_bytes([1; 32]);
    let file = FileRef { id, key: [2; 32], size: 3, name: "minutes".to_owned() };
    let mut given = answer(1, "");
    for piece in [Evidence::of_file(file, "", None), Evidence::new("page 4".to_owned())] {
        sync(&mut ana, &mut cleo);
        given.evidence.push(piece);
        let answers = vec![(question(0), Some(given.clone()))];
        cleo.save_edits(vec![Edit::Answer { review, answers }, Edit::Submit(review)], NOW).unwrap();
    }
    ana.accept_records(&cleo.control_records().unwrap()).unwrap();
    assert_eq!(ana.files_of_erased_text().unwrap(), BTreeSet::new());
    sync(&mut ana, &mut cleo);
    assert_eq!(ana.files_of_erased_text().unwrap(), BTreeSet::from([id]));
    assert_counts(&mut ana, member_id(&mut cleo), &given);
}
