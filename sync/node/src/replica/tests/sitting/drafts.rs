//! Others get only what stood there at Send, and a review keeps what counted.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::FileId;
use muster_model::{
    content::{agreement::Agreement, free_text::TextContent},
    snapshot::drafts::Draft,
};
use muster_scoring::answer::{
    evidence::{Evidence, FileRef},
    judgement::Decision,
};
use proptest::prelude::*;

use super::*;
use crate::{format::keys::ContentKey, replica::tests::folders::backups::Backup};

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
    Lead(LeadStep),
}

/// A decision of Ana. She skips one that isn't possible at the moment.
#[derive(Debug, Clone, Copy)]
enum LeadStep {
    Reveal,
    AcceptLate,
    Finish,
    Correct,
    Discard,
}

fn step() -> impl Strategy<Value = Step> {
    use LeadStep::{AcceptLate, Correct, Discard, Finish, Reveal};
    prop_oneof![
        4 => (0..4_usize).prop_map(Step::Level),
        6 => Just(Step::Note),
        7 => Just(Step::Send),
        14 => prop::sample::select(&[Step::DeleteNote, Step::Evidence, Step::DeleteEvidence, Step::NotApplicable, Step::TakeBack, Step::Email, Step::Sync, Step::Restart][..]),
        5 => prop::sample::select(&[Reveal, AcceptLate, AcceptLate, Finish, Correct, Correct, Discard][..]).prop_map(Step::Lead),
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
        Step::Evidence => {
            let id = FileId::from_bytes(*blake3::hash(word.as_bytes()).as_bytes());
            let file = FileRef { id, key: [2; 32], size: 3, name: word };
            given.evidence.push(Evidence::of_file(file, "", None));
        }
        Step::DeleteEvidence => drop(given.evidence.pop()),
        Step::Send | Step::Email | Step::Sync | Step::Restart | Step::Lead(_) => {
            return before.clone();
        }
    }
    Draft::Answered(given)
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
    let answers = sheet.values().filter_map(Draft::answer);
    let files = answers.flat_map(|it| &it.evidence).filter_map(Evidence::file_ref);
    let names: Vec<String> = files.map(|it| it.name).collect();
    free_text::marked(&serde_json::to_string(&(sheet, names)).unwrap())
}

fn word_set(words: &str) -> BTreeSet<String> {
    words.split_whitespace().map(str::to_owned).collect()
}

fn words_in<'a>(sheets: impl IntoIterator<Item = &'a Sheet>) -> BTreeSet<String> {
    sheets.into_iter().flat_map(|it| word_set(&words_of(it))).collect()
}

fn files_in<'a>(sheets: impl IntoIterator<Item = &'a Sheet>) -> BTreeSet<FileId> {
    let answers = sheets.into_iter().flat_map(Sheet::values).filter_map(Draft::answer);
    answers.flat_map(|it| &it.evidence).filter_map(|it| Some(it.file_ref()?.id)).collect()
}

/// Returns the answers that count for `member`, with their free text.
fn counted(replica: &mut Replica, member: MemberId) -> Sheet {
    let workspace = replica.snapshot();
    let states =
        only_review(&workspace).lanes.get(&member).into_iter().flat_map(|it| it.counted.iter());
    let answers = states.filter_map(|(question, state)| {
        assert!(!state.is_conflict());
        Some((question.clone(), Draft::Answered(state.now.answer.as_deref()?.clone())))
    });
    answers.collect()
}

/// Ben's sitting with Ana and Cleo, who both have a backup. The numbers are places in `sends`.
struct Story {
    team: Invited,
    ben: Replica,
    member: MemberId,
    backups: [Backup; 2],
    typed: Sheet,
    /// The empty sheet, and then Ben's at each Send.
    sends: Vec<Sheet>,
    /// The last Send that has reached Ana.
    delivered: usize,
    /// The Send that counts, once collecting has ended.
    counting: Option<usize>,
    /// The Send that counted in each finish.
    finishes: Vec<usize>,
}

impl Story {
    fn new() -> Self {
        let team = Invited::new(Secrecy::Blind);
        let mut ben = sit(&team.ticket, "Ben", 2);
        let member = member_id(&mut ben);
        let typed = sheet(&ben.snapshot(), member);
        Self {
            team,
            ben,
            member,
            backups: [Backup::new(), Backup::new()],
            sends: vec![typed.clone()],
            typed,
            delivered: 0,
            counting: None,
            finishes: Vec::new(),
        }
    }

    fn sent(&self) -> &Sheet {
        self.sends.last().unwrap()
    }

    /// Returns the answers of a Send, without the notes that have no level.
    fn answers_of(&self, send: usize) -> Sheet {
        let mut sheet = self.sends[send].clone();
        sheet.retain(|_, it| it.answer().is_some());
        sheet
    }

    fn is_closed(&self, replica: &Replica) -> bool {
        replica.control().review(self.team.review).unwrap().state == ReviewState::Closed
    }

    fn type_in(&mut self, step: Step, question: NodeId, word: String) {
        let Self { member, team: Invited { review, .. }, .. } = *self;
        let draft = changed(&self.typed[&question], step, word);
        let edit = if matches!(step, Step::Note | Step::DeleteNote) {
            let text = draft.note().to_owned();
            Edit::FreeText(FreeTextEdit::Note { review, member, question: question.clone(), text })
        } else {
            Edit::Answer { review, answers: vec![(question.clone(), draft.answer().cloned())] }
        };
        let written = self.ben.own_envelopes();
        self.ben.save_edits(vec![edit], NOW).unwrap();
        assert_eq!(self.ben.own_envelopes(), written);
        self.typed.insert(question, draft);
    }

    fn send(&mut self) {
        if self.typed.values().any(|it| it.answer().is_some()) {
            let orders = self.ben.control().erasure_orders.len();
            self.ben.save_edits(vec![Edit::Submit(self.team.review)], NOW).unwrap();
            assert_eq!(self.ben.control().erasure_orders.len(), orders, "Send erases nothing");
            self.sends.push(self.typed.clone());
        }
    }

    /// Brings Ben's answers to Ana. Once he is admitted, an email also brings him her changes.
    fn deliver(&mut self, step: Step) {
        self.delivered = self.sends.len() - 1;
        let sent = self.sent().clone();
        if self.ben.is_joining() {
            assert_reply_opens_only(&self.team.ana, &mut self.ben, &sent);
            if !receive(&mut self.team.ana, &pack(&mut self.ben)) {
                // Accepting a person also accepts their late answers.
                self.team.commit(Edit::Accept(self.ben.identity().device_id()));
                self.counting = self.counting.map(|_| self.delivered);
            }
        }
        let is_mutual = matches!(step, Step::Sync) || !self.ben.is_joining();
        if is_mutual {
            sync(&mut self.team.ana, &mut self.ben);
        }
        // A finished review takes no reply.
        if !self.is_closed(&self.team.ana) {
            assert_eq!(sheet(&self.team.ana.snapshot(), self.member), sent);
        }
        sync(&mut self.team.ana, &mut self.team.cleo);
        assert_eq!(decryptable(&mut self.team.cleo), "");
        self.check_lead();
        if is_mutual && let Some(counting) = self.counting {
            assert_eq!(counted(&mut self.ben, self.member), self.answers_of(counting));
            self.check_erased(counting);
        }
    }

    fn decide(&mut self, step: LeadStep) {
        let Self { member, team: Invited { review, .. }, .. } = *self;
        let folded = self.team.ana.control().review(review).unwrap();
        let is_member = self.team.ana.control().members.contains_key(&member);
        let (edit, counting) = match (step, folded.state) {
            (LeadStep::Reveal, ReviewState::Open) => (Edit::Reveal(review), self.delivered),
            (LeadStep::AcceptLate, _) if folded.late_submissions().contains(&member) => {
                (Edit::AcceptLate { review, member }, self.delivered)
            }
            // A finish ends the invitation.
            (LeadStep::Finish, ReviewState::Open | ReviewState::Revealed) if is_member => {
                self.finishes.push(self.counting.unwrap_or(self.delivered));
                (Edit::CloseReview(review), *self.finishes.last().unwrap())
            }
            (LeadStep::Correct, ReviewState::Closed) => {
                (Edit::CorrectReview { review, reason: "Late".to_owned() }, self.counting.unwrap())
            }
            (LeadStep::Discard, _) if folded.open_correction().is_some() => {
                (Edit::DiscardCorrection(review), *self.finishes.last().unwrap())
            }
            _ => return,
        };
        self.team.commit(edit);
        self.counting = Some(counting);
        self.check_lead();
    }

    /// Checks that Ana has all that counts or counted, that she is shown no replaced text, and that
    /// no backup asks.
    fn check_lead(&mut self) {
        let counting = self.counting.unwrap_or(self.delivered);
        let kept: Vec<Sheet> =
            self.finishes.iter().chain([&counting]).map(|it| self.answers_of(*it)).collect();
        let Invited { ana, cleo, review, .. } = &mut self.team;
        assert_eq!(&counted(ana, self.member), kept.last().unwrap());
        assert!(word_set(&decryptable(ana)).is_superset(&words_in(&kept)));
        assert!(word_set(&decryptable(ana)).is_subset(&words_in(&self.sends)));
        assert!(ana.files_of_erased_text().unwrap().is_disjoint(&files_in(&kept)));

        let workspace = ana.snapshot();
        let histories = [0, 7]
            .map(|it| ana.history(*review, &question(it), None).redacted(&workspace, *review));
        let visible = word_set(&free_text::marked(&format!("{workspace:?} {histories:?}")));
        // Late answers that a finished review didn't take are shown as far as they had arrived.
        let late = self.counting.map_or(self.delivered, |it| {
            if self.finishes.is_empty() { self.delivered } else { it }
        });
        assert!(
            visible.is_subset(&words_in(kept.iter().chain(&self.sends[late..=self.delivered]))),
            "{visible:?}"
        );

        for (backup, replica) in self.backups.iter_mut().zip([ana, cleo]) {
            assert!(!backup.asks(replica));
            assert_eq!(backup.words(replica), decryptable(replica));
        }
    }

    /// Checks that the Sends before the one that is `counting` have left nothing but what a finish
    /// needs.
    fn check_erased(&mut self, counting: usize) {
        let finished: Vec<Sheet> = self.finishes.iter().map(|it| self.answers_of(*it)).collect();
        let needed = || finished.iter().chain(&self.sends[counting..]);
        for replica in [&mut self.team.ana, &mut self.ben] {
            let left = word_set(&decryptable(replica));
            assert!(left.is_subset(&words_in(needed())), "{left:?}");
        }
        let replaced = &files_in(&self.sends[..counting]) - &files_in(needed());
        assert!(self.ben.files_of_erased_text().unwrap().is_superset(&replaced));
    }
}

fn play(steps: &[(Step, usize)]) {
    let mut story = Story::new();
    for (number, &(step, position)) in steps.iter().chain(&[(Step::Sync, 0)]).enumerate() {
        match step {
            Step::Email | Step::Sync => story.deliver(step),
            Step::Restart => story.ben = restart(story.ben),
            Step::Lead(step) => story.decide(step),
            _ if story.is_closed(&story.ben) => {}
            Step::Send => story.send(),
            Step::Level(_)
            | Step::Note
            | Step::DeleteNote
            | Step::Evidence
            | Step::DeleteEvidence
            | Step::NotApplicable
            | Step::TakeBack => {
                story.type_in(
                    step,
                    question(position),
                    format!("said:{}.", "x".repeat(number + 1)),
                );
            }
        }
        if !story.is_closed(&story.ben) {
            let seen = story.ben.snapshot_with_drafts();
            assert_eq!(sheet(&seen, story.member), story.typed);
            assert_eq!(seen.has_drafts(only_review(&seen)), story.typed != *story.sent());
        }
    }
    assert_verified(&mut story.ben);
    assert_eq!(story.team.ana.snapshot().warnings, []);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn no_send_changes_what_counts_and_replaced_text_is_hidden_and_then_erased(steps in prop::collection::vec((step(), prop::sample::select(&[0, 7][..])), 5..40)) {
        // Each story begins with something to lose.
        let first = [Step::Evidence, Step::Note, Step::Send].map(|it| (it, 0));
        play(&[&first[..], &steps].concat());
    }
}

/// Plays `steps` on one question, once before Ben's admission and once after it.
fn play_both_ways(steps: &[Step]) {
    for first in [Step::Email, Step::Sync] {
        let start = [first, Step::Evidence, Step::Note, Step::Send, Step::Email];
        play(&start.iter().chain(steps).map(|it| (*it, 0)).collect::<Vec<_>>());
    }
}

#[test]
fn a_send_after_the_finish_takes_nothing_from_it() {
    use Step::{DeleteEvidence, Email, Lead, Note, Send};
    play_both_ways(&[Lead(LeadStep::Finish), Note, Send, DeleteEvidence, Send, Email]);
}

#[test]
fn a_restart_between_two_sends_and_the_reveal_leaves_no_replaced_text() {
    use Step::{DeleteEvidence, Lead, Note, Restart, Send, Sync};
    let hidden_from_ana = [Note, Send, Note, DeleteEvidence, Send];
    play_both_ways(&[&hidden_from_ana[..], &[Sync, Restart, Lead(LeadStep::Reveal)]].concat());
}

#[test]
fn a_discarded_correction_brings_back_the_signed_note_and_file() {
    use LeadStep::{AcceptLate, Correct, Discard, Finish};
    use Step::{DeleteEvidence, Evidence, Lead, Note, Send, Sync};
    let late = [Lead(Finish), Note, Evidence, Send, Note, DeleteEvidence, DeleteEvidence, Send];
    play_both_ways(
        &[&late[..], &[Lead(Correct), Sync, Lead(AcceptLate), Sync, Lead(Discard)]].concat(),
    );
}

fn send_note(replica: &mut Replica, review: ReviewId, note: &str) {
    draft(replica, review, 0, note);
    replica.save_edits(vec![Edit::Submit(review)], NOW).unwrap();
}

#[test]
fn a_late_note_from_another_device_leaves_the_counted_one() {
    let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Blind);
    let member = member_id(&mut cleo);
    let mut phone = join(&mut cleo, "Cleo", 5, JoinAs::OwnDevice);
    // The phone's only edit has an earlier logical time than the one that counts.
    send_note(&mut cleo, review, "said:first");
    send_note(&mut cleo, review, "said:second");
    sync(&mut ana, &mut cleo);
    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    send_note(&mut phone, review, "said:late");
    sync(&mut ana, &mut phone);
    sync(&mut ana, &mut cleo);
    assert_eq!(words_of(&counted(&mut ana, member)), "second");
    assert_eq!(decryptable(&mut ana), "late second");
}

#[test]
fn a_note_that_is_changed_after_submitting_an_open_review_can_be_late() {
    let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Open);
    send_note(&mut cleo, review, "said:signed");
    sync(&mut ana, &mut cleo);
    ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
    draft(&mut cleo, review, 0, "said:later");
    sync(&mut ana, &mut cleo);
    assert_eq!(words_of(&counted(&mut ana, member_id(&mut cleo))), "signed");
}

#[test]
fn a_corrected_note_ends_no_agreement() {
    let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Blind);
    let member = member_id(&mut cleo);
    send_note(&mut cleo, review, "said:teh");
    sync(&mut ana, &mut cleo);
    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    let agreed = Agreement {
        value: Some(answer(2, "").value),
        decision: Decision::Agreed,
        reason: "Seen on site".to_owned(),
        dissent: Vec::new(),
        based_on: only_review(&ana.snapshot()).current_answers(&question(0)),
    };
    let agree = Edit::Agree { review, agreed: vec![(question(0), Some(agreed.clone()))] };
    ana.commit_edit(agree, NOW).unwrap();
    let result = only_review(&ana.snapshot()).result.clone();
    send_note(&mut cleo, review, "said:the");
    sync(&mut ana, &mut cleo);
    ana.commit_edit(Edit::AcceptLate { review, member }, NOW).unwrap();
    sync(&mut ana, &mut cleo);
    assert_eq!(decryptable(&mut ana), "the");
    let workspace = ana.snapshot();
    assert_ne!(only_review(&workspace).current_answers(&question(0)), agreed.based_on);
    assert_eq!(only_review(&workspace).changed_since_agreement(&question(0), &agreed), [].into());
    assert_eq!(only_review(&workspace).result, result);
}

#[test]
fn replaced_text_is_erased_also_in_a_review_that_has_become_unread() {
    let folder = tempfile::tempdir().unwrap();
    let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Blind);
    send_note(&mut cleo, review, "said:harsh");
    send_note(&mut cleo, review, "said:mild");
    sync(&mut ana, &mut cleo);
    ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
    let assessment = only_review(&ana.snapshot()).assessment;
    unread::open_two_more(&mut ana, assessment);
    send_records(&mut ana, &mut cleo);
    let (mut cleo, _) = stored_documents::reopen_in(folder.path(), cleo, usize::MAX);
    assert!(cleo.snapshot().reviews[&review].is_unread());
    sync(&mut ana, &mut cleo);
    assert_eq!(decryptable(&mut ana), "mild");
    let (mut cleo, _) = stored_documents::reopen_in(folder.path(), cleo, usize::MAX);
    cleo.write_due_operations(NOW).unwrap();
    assert!(cleo.state.views.received_texts().next().is_none(), "it isn't read again");
}

/// Writes a changed note as 0.4.0 sends it: for the same level, and with the order to erase the old
/// one.
fn send_note_as_before(replica: &mut Replica, review: ReviewId, note: &str) {
    let member = member_id(replica);
    let views = &replica.state.views;
    let (old, text) = views.received_texts().next().unwrap();
    let new = TextContent { text: note.to_owned(), number: text.number + 1, ..text.clone() };
    let new = views.answer_free_text(review, member).replacing_all(new);
    let order = ControlOp::WithdrawFreeText { review, member, envelopes: vec![old] };
    let write = |it: &mut Replica| {
        it.write_text(&new)?;
        it.write_op(order, NOW)?;
        it.write_submission(review, NOW)
    };
    replica.in_transaction(write).unwrap();
}

#[test]
fn a_backup_follows_the_send_of_the_previous_release_unless_it_erases_what_counted() {
    for is_late in [false, true] {
        let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Blind);
        let mut backup = Backup::new();
        send_note(&mut cleo, review, "said:old");
        sync(&mut ana, &mut cleo);
        if is_late {
            ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
        }
        assert!(!backup.asks(&mut ana));
        send_note_as_before(&mut cleo, review, "said:new");
        sync(&mut ana, &mut cleo);
        assert_eq!(backup.asks(&mut ana), is_late);
        assert_eq!(backup.words(&ana), if is_late { "new old" } else { "new" });
    }
}

#[test]
fn a_backup_asks_if_another_device_of_the_author_erases_replaced_text() {
    let Invited { mut ana, mut cleo, review, .. } = Invited::new(Secrecy::Blind);
    let mut backup = Backup::new();
    send_note(&mut cleo, review, "said:old");
    let envelopes = cleo.state.views.received_texts().map(|(id, _)| id).collect();
    send_note(&mut cleo, review, "said:new");
    let mut other = join(&mut cleo, "Cleo", 5, JoinAs::OwnDevice);
    sync(&mut ana, &mut other);
    assert!(!backup.asks(&mut ana));
    let member = member_id(&mut other);
    other.commit_op(ControlOp::WithdrawFreeText { review, member, envelopes }, NOW).unwrap();
    sync(&mut ana, &mut other);
    assert!(backup.asks(&mut ana));
    assert_eq!([decryptable(&mut ana), backup.words(&ana)], ["new", "new old"]);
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
    // Only operations reach Ana, so she counts the second Send without having it.
    ana.accept_records(&cleo.control_records().unwrap()).unwrap();
    let mut backup = Backup::new();
    assert!(!backup.asks(&mut ana));
    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    send_records(&mut ana, &mut cleo);
    assert!(cleo.write_due_operations(NOW).unwrap());
    ana.accept_records(&cleo.control_records().unwrap()).unwrap();
    assert!(!backup.asks(&mut ana));
    assert_eq!(ana.files_of_erased_text().unwrap(), BTreeSet::new());
    sync(&mut ana, &mut cleo);
    assert_eq!(ana.files_of_erased_text().unwrap(), BTreeSet::from([id]));
    assert_counts(&mut ana, member_id(&mut cleo), &given);
}
