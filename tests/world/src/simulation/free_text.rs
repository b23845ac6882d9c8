//! Notes, their readers and their erasure in the simulation.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::{EnvelopeId, MemberId, NodeId};
use muster_model::{
    content::{
        edit::Edit,
        free_text::{FreeTextEdit, Text, TextContent},
    },
    control::{FreeTextScope, op::Role},
    snapshot::Workspace,
};
use muster_scoring::answer::AnswerState;
use muster_sync::format::{
    envelope::{EnvelopeKind, SealedEnvelope, VerifiedEnvelope},
    index::placeholder_id,
};

use super::Simulation;
use crate::{rng::SeededRng, stolen_keys::open_all};

/// The attempts to withdraw and erase free text. One may have been stored although the disk
/// reported an error.
#[derive(Default)]
pub(super) struct FreeTextOrders {
    /// Envelopes that a device has erased.
    obeyed: BTreeSet<EnvelopeId>,
    /// Authors and questions.
    pub(super) withdrawn: BTreeSet<(String, NodeId)>,
    pub(super) erased: BTreeSet<String>,
    /// Whether the owner erased the notes of the review.
    pub(super) all_notes: bool,
}

impl Simulation {
    /// Writes a note, withdraws one or erases a person, if allowed.
    pub(super) fn edit_free_text(
        &mut self,
        who: usize,
        question: usize,
        seed: u64,
    ) -> Result<(), String> {
        let name = self.name(who);
        let question = self.question(question);
        let review = self.review;
        let snapshot = self.world.snapshot(&name);
        let mut rng = SeededRng::new(seed);
        let members: Vec<_> = snapshot.members.values().collect();
        let (Some(me), Some(other)) = (snapshot.own_member(), rng.one_of(&members).copied()) else {
            return Ok(());
        };
        let author = if other.guest { other } else { me };
        let edit = match rng.below(10) {
            0 | 1 => {
                let Some(last) = self.last_question_of(&author.name) else { return Ok(()) };
                self.text_orders.withdrawn.insert((author.name.clone(), last.clone()));
                FreeTextEdit::Withdraw { review, member: author.id, question: last }
            }
            // Ana's first device is never revoked, so the erasure stays valid.
            3 if name == "ana" && other.id != me.id => {
                self.has_removals = true;
                self.restricted.insert(other.name.clone());
                self.text_orders.erased.insert(other.name.clone());
                FreeTextEdit::Erase(other.id)
            }
            _ => {
                let text = self.next_note(&name, &author.name, &question);
                FreeTextEdit::Note { review, member: author.id, question, text }
            }
        };
        self.edit(who, Edit::FreeText(edit))
    }

    /// Returns whether envelopes may have lost their content.
    pub(super) fn erases(&self) -> bool {
        self.text_orders.all_notes
            || !self.text_orders.withdrawn.is_empty()
            || !self.text_orders.erased.is_empty()
    }

    /// Returns whether the device `name` has the envelope `id`. It may lack the content only if
    /// some device erased that on an order, which may since have become void or been lost.
    pub(super) fn keeps(&self, name: &str, id: &EnvelopeId) -> bool {
        self.world.devices.get(name).map(|it| it.replica.index()).is_some_and(|index| {
            index.knows(id)
                || self.text_orders.obeyed.contains(id) && index.knows(&placeholder_id(id))
        })
    }

    /// Notes the envelopes that devices have erased on an order.
    pub(super) fn note_erased_envelopes(&mut self) {
        let erased = self.world.devices.values().flat_map(|it| it.replica.erased_envelopes());
        self.text_orders.obeyed.extend(erased);
    }

    /// Checks that no device can decrypt free text that its member was never meant to read, and
    /// that erased free text is gone from all remaining devices. Returns the number of erased
    /// texts.
    pub(super) fn check_free_text(&mut self) -> Result<usize, String> {
        self.note_erased_envelopes();
        let snapshot = self.world.snapshot("ana");
        let removed = self.removed_devices();
        let gone = snapshot.members.values().filter(|it| it.is_erased);
        let scopes = FreeTextScope::of_review(self.review);
        let gone: BTreeSet<_> =
            gone.flat_map(|it| scopes.map(|scope| scope.of(it.id).id())).collect();
        let mut bare_on_first = None;
        for name in self.names.clone() {
            let envelopes = self.text_envelopes(&name);
            if let Some(text) =
                self.decrypt_texts(&name, &envelopes).iter().find(|it| !self.may_decrypt(&name, it))
            {
                return Err(format!("{name} can decrypt {text:?}"));
            }
            if removed.contains(&name) {
                continue;
            }
            let bare: BTreeSet<_> =
                envelopes.iter().filter(|it| it.is_bare()).map(VerifiedEnvelope::id).collect();
            let keeps_erased =
                envelopes.iter().any(|it| !it.is_bare() && gone.contains(&it.header().stream));
            if keeps_erased || *bare_on_first.get_or_insert_with(|| bare.clone()) != bare {
                return Err(format!("{name} has not erased the right free text"));
            }
        }
        Ok(bare_on_first.map_or(0, |it| it.len()))
    }

    /// Decides from the story alone whether the device `name` may have the key of `text`.
    fn may_decrypt(&self, name: &str, text: &TextContent) -> bool {
        let person = self.person_of_device.get(name).cloned().unwrap_or_default();
        let is_own = text.text.is_empty() || text.text.contains(&format!("needle-{person}-"));
        let is_facilitator = self.may_facilitate(name);
        match text.stream.scope {
            FreeTextScope::Confidential(_) => is_facilitator,
            FreeTextScope::Answers(_) => is_own || is_facilitator,
            FreeTextScope::Discussion(_) | FreeTextScope::Plan(_) => true,
        }
    }

    fn text_envelopes(&mut self, name: &str) -> Vec<VerifiedEnvelope> {
        let records = self.world.records(name);
        let workspace = self.world.device(name).replica.workspace();
        let parsed = records.iter().filter_map(|it| SealedEnvelope::parse(it).ok());
        let of_free_text = parsed.filter(|it| {
            matches!(
                it.header().kind,
                EnvelopeKind::FreeText
                    | EnvelopeKind::Control
                    | EnvelopeKind::Keys
                    | EnvelopeKind::PersonalKey
            )
        });
        of_free_text
            .filter_map(|it| it.verify_with(&**self.world.crypto(), workspace).ok())
            .collect()
    }

    /// Decrypts all that the device's secret leads to, as a modified program would.
    fn decrypt_texts(&mut self, name: &str, envelopes: &[VerifiedEnvelope]) -> Vec<TextContent> {
        let identity = self.world.device(name).replica.identity().clone();
        let opened = open_all(&**self.world.crypto(), envelopes, &[identity]);
        let texts = envelopes.iter().filter(|it| it.header().kind == EnvelopeKind::FreeText);
        texts
            .filter_map(|it| {
                Some(
                    Text::decode(it.header().stream, it.header().author, opened.get(&it.id())?)?
                        .content,
                )
            })
            .collect()
    }

    /// Returns `snapshot` without the free text that the user of `reader` needn't have.
    pub(super) fn free_text_for(reader: &Workspace, mut snapshot: Workspace) -> Workspace {
        if reader.my_role() >= Some(Role::Facilitator) {
            return snapshot;
        }
        let signatures = snapshot.sign_offs.values_mut().flat_map(|it| &mut it.signatures);
        for review in
            snapshot.reviews.values_mut().chain(signatures.filter_map(|it| it.review.as_mut()))
        {
            let review = Arc::make_mut(review);
            let is_hidden = |member: MemberId| Some(member) != reader.me;
            for lane in review.lanes.values_mut().filter(|it| is_hidden(it.member)) {
                for answers in [&mut lane.answers, &mut lane.counted] {
                    Arc::make_mut(answers).values_mut().for_each(keep_levels);
                }
                lane.notes.clear();
                lane.late.clear();
            }
            review.lanes.retain(|member, it| {
                !is_hidden(*member) || it.answers.values().any(AnswerState::is_given)
            });
        }
        snapshot
    }
}

fn keep_levels(state: &mut AnswerState) {
    let mut edits = BTreeSet::from([state.now.change]);
    state.conflicting_values.retain(|it| edits.insert(it.change));
    for version in state.conflicting_values.iter_mut().chain([&mut state.now]) {
        version.answer = version.scored().cloned();
        version.level = None;
        version.is_confidential = false;
    }
}
