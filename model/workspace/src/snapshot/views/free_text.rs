//! The decrypted [free text](crate::content::free_text) of a workspace, and the part that counts
//! and may be shown on this device.

pub(super) mod replaced;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{AssessmentId, DeviceId, EnvelopeId, KeyId, MemberId, NodeId, ReviewId},
    time::Timestamp,
};

use super::{LateEnvelope, WorkspaceViews, authority::WriteAuthority};
use crate::{
    content::{
        action::{ActionComment, ActionPlan},
        agreement::{Agreement, SharedDecision},
        free_text::{AnswerField, Subject, Text, TextContent, Texts, UnclearLine, versions_of},
    },
    control::{FreeTextScope, FreeTextStream, fold::ControlState, op::ControlOp},
    document::{AnswerFreeText, ConflictContent},
    snapshot::Review,
};

/// Fewest bytes from which the same wording under two names is taken for one note.
const MIN_MISFILED: usize = 16;

#[derive(Debug, Default)]
pub(super) struct FreeTextStore {
    /// Every text by its envelope, with the key that sealed it. An unsent text has none.
    received: BTreeMap<FreeTextStream, BTreeMap<EnvelopeId, ReceivedText>>,
    /// Streams that changed since `shown` was made.
    changed: BTreeSet<FreeTextStream>,
    /// The keys of the texts in `shown`.
    keys: BTreeMap<FreeTextStream, BTreeSet<KeyId>>,
    pub(super) shown: ShownFreeText,
    /// Texts whose authors lacked the right to write them.
    pub(super) void: BTreeMap<FreeTextStream, Vec<LateEnvelope>>,
}

#[derive(Debug)]
struct ReceivedText {
    text: Arc<Text>,
    key: Option<KeyId>,
}

/// The free text that counts and that the user may read. Comparing is quick while it is unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ShownFreeText {
    streams: BTreeMap<FreeTextStream, Texts>,
    /// The names to show for erased members.
    erased: BTreeMap<MemberId, String>,
}

impl FreeTextStore {
    /// Returns a store that shows `shown`, whatever the control history says.
    pub(super) fn fixed(shown: ShownFreeText) -> Self {
        Self { shown, ..Self::default() }
    }

    /// Notes that the control history has changed.
    pub(super) fn update_control(&mut self, control: &ControlState) {
        self.changed.extend(self.received.keys());
        let erased = control.members.values().filter(|it| it.is_erased);
        self.shown.erased = erased.map(|it| (it.id, it.name.clone())).collect();
    }

    /// Decides which texts of the changed streams `device` shows.
    pub(super) fn update_shown(
        &mut self,
        control: &ControlState,
        authority: &WriteAuthority,
        device: DeviceId,
    ) {
        let me = control.member_id_of(&device).and_then(|it| control.members.get(&it));
        for stream in std::mem::take(&mut self.changed) {
            let is_readable = me.is_some_and(|it| control.reads_free_text(stream, it))
                && !self.shown.erased.contains_key(&stream.member);
            let id = stream.id();
            let counts = |envelope: EnvelopeId, text: &Text| {
                let author = control
                    .member_id_of(&text.author)
                    .zip(authority.role_at(text.author, envelope));
                author.is_some_and(|(member, role)| text.content.allows_author(member, role))
                    && !authority.is_cut_off(text.author, envelope)
            };
            let mut texts = Vec::new();
            let mut keys = BTreeSet::new();
            let mut void = Vec::new();
            for (envelope, it) in self.received.get(&stream).into_iter().flatten() {
                if control.erasure.withdrawn.contains(*envelope, it.text.author) {
                    continue;
                }
                if !counts(*envelope, &it.text) {
                    void.extend(it.key.map(|_| LateEnvelope {
                        id: *envelope,
                        author: it.text.author,
                        stream: id,
                    }));
                } else if is_readable {
                    texts.push(Arc::clone(&it.text));
                    keys.extend(it.key);
                }
            }
            sort_texts(&mut texts);
            self.keys.insert(stream, keys);
            self.void.insert(stream, void);
            if *self.shown.texts(stream) != texts {
                self.shown.streams.insert(stream, Arc::new(texts));
            }
        }
    }
}

/// Brings `texts` into the order of [`Texts`], each once.
fn sort_texts(texts: &mut Vec<Arc<Text>>) {
    texts.sort_by(|a, b| (&a.content.subject, a.order()).cmp(&(&b.content.subject, b.order())));
    texts.dedup_by_key(|it| it.id);
}

impl ShownFreeText {
    fn texts(&self, stream: FreeTextStream) -> Texts {
        self.streams.get(&stream).cloned().unwrap_or_default()
    }

    fn in_scope(&self, scope: FreeTextScope) -> impl Iterator<Item = (&FreeTextStream, &Texts)> {
        let [first, last] = [0, u8::MAX].map(|it| scope.of(MemberId::from_bytes([it; 16])));
        self.streams.range(first..=last)
    }

    /// Returns the texts of all members in `scope`, each after those that its author had seen.
    fn conversation(&self, scope: FreeTextScope) -> Vec<&TextContent> {
        let mut texts: Vec<&Arc<Text>> =
            self.in_scope(scope).flat_map(|(_, it)| it.iter()).collect();
        texts.sort_by_key(|it| it.order());
        texts.into_iter().map(|it| &it.content).collect()
    }

    /// Returns the part that concerns `review`.
    pub(super) fn of_review(&self, review: ReviewId) -> Self {
        let streams = FreeTextScope::of_review(review).into_iter().flat_map(|it| self.in_scope(it));
        let streams = streams.map(|(stream, texts)| (*stream, Arc::clone(texts))).collect();
        Self { streams, erased: self.erased.clone() }
    }

    pub(super) fn of_lane(&self, review: ReviewId, member: MemberId) -> AnswerFreeText {
        let scopes = [FreeTextScope::Answers(review), FreeTextScope::Confidential(review)];
        AnswerFreeText { streams: scopes.map(|it| self.texts(it.of(member))) }
    }

    /// Returns the latest version of each unclear line, unless it is empty.
    fn unclear_lines(&self, review: ReviewId) -> Vec<UnclearLine> {
        let streams = self.in_scope(FreeTextScope::Confidential(review));
        let subjects = streams
            .flat_map(|(_, texts)| texts.chunk_by(|a, b| a.content.subject == b.content.subject));
        let to_line = |versions: &[Arc<Text>]| {
            let TextContent { stream, subject, text, at, .. } = &versions.last()?.content;
            let Subject::Unclear(topic) = subject else { return None };
            let topic = topic.clone();
            let text = text.clone();
            Some(UnclearLine { review, member: stream.member, topic, sent: *at, text })
        };
        subjects.filter_map(to_line).filter(|it| !it.text.is_empty()).collect()
    }

    /// Adds comments and dissent to `review`. Its fingerprint must have been computed before.
    pub(super) fn join_review(&self, review: &mut Review) {
        let unclear_lines = self.unclear_lines(review.id);
        let dossier = &mut review.content.dossier;
        dossier.unclear_lines = unclear_lines;
        for it in self.conversation(FreeTextScope::Discussion(review.id)) {
            if let Subject::Comment(question) = &it.subject {
                dossier.comments.push((
                    question.clone(),
                    Some(it.stream.member),
                    it.at,
                    it.text.clone(),
                ));
            }
        }
        for (question, agreements) in &mut dossier.agreed {
            for (agreed, _, at) in agreements {
                self.join_dissent(review.id, question, agreed, *at);
            }
        }
        for (question, values) in &mut dossier.conflicts {
            for value in values {
                if let ConflictContent::Agreed(Some(agreed)) = &mut value.content {
                    self.join_dissent(review.id, question, agreed, value.at);
                }
            }
        }
        for late in &mut dossier.late {
            if let SharedDecision::Agreed { question, agreed: Some(agreed) } = &mut late.decision {
                self.join_dissent(review.id, question, agreed, late.at);
            }
        }
    }

    /// Takes the names of erased members out of `review`.
    pub(super) fn erase_names(&self, review: &mut Review) {
        for (member, name) in &self.erased {
            if let Some(fixed) =
                review.fixed_names.as_mut().and_then(|it| Arc::make_mut(it).people.get_mut(member))
            {
                fixed.clone_from(name);
            }
        }
    }

    /// Adds the dissenters' free text to an agreed answer that was written `at`.
    pub(super) fn join_dissent(
        &self,
        review: ReviewId,
        question: &NodeId,
        agreed: &mut Agreement,
        at: Timestamp,
    ) {
        for (member, free_text) in &mut agreed.dissent {
            let texts = self.texts(FreeTextScope::Discussion(review).of(*member));
            let versions = versions_of(&texts, &Subject::Dissent(question.clone()));
            if let Some(text) = versions.iter().rfind(|it| it.content.at == at) {
                free_text.clone_from(&text.content.text);
            }
        }
    }

    /// Adds the comments to the actions of `plan`.
    pub(super) fn join_plan(
        &self,
        assessment: AssessmentId,
        mut plan: Arc<ActionPlan>,
    ) -> Arc<ActionPlan> {
        for it in self.conversation(FreeTextScope::Plan(assessment)) {
            if let Subject::ActionComment(action) = &it.subject
                && let Some(action) = Arc::make_mut(&mut plan).actions.get_mut(action)
            {
                action.comments.push(ActionComment {
                    text: it.text.clone(),
                    by: Some(it.stream.member),
                    at: it.at,
                });
            }
        }
        plan
    }
}

impl WorkspaceViews {
    /// Adds the text of `envelope`, which `key` sealed. It is shown after
    /// [`Self::process_pending`].
    pub fn add_text(&mut self, envelope: EnvelopeId, key: Option<KeyId>, text: Text) {
        let stream = text.content.stream;
        self.free_text
            .received
            .entry(stream)
            .or_default()
            .insert(envelope, ReceivedText { text: Arc::new(text), key });
        self.free_text.changed.insert(stream);
    }

    /// Takes out a text that was in no envelope, by the id that it had instead.
    pub fn remove_unsent_text(&mut self, stream: FreeTextStream, id: EnvelopeId) {
        self.free_text.received.entry(stream).or_default().remove(&id);
        self.free_text.changed.insert(stream);
    }

    /// Returns whether texts wait for [`Self::process_pending`].
    pub fn has_pending_texts(&self) -> bool {
        !self.free_text.changed.is_empty()
    }

    /// Returns whether `text` has arrived in an envelope.
    pub fn is_sealed_text(&self, text: &Text) -> bool {
        let mut received = self
            .free_text
            .received
            .get(&text.content.stream)
            .into_iter()
            .flat_map(BTreeMap::values);
        received.any(|it| it.key.is_some() && it.text.id == text.id)
    }

    /// Returns every decrypted text with its envelope, whether it counts or not.
    pub fn received_texts(&self) -> impl Iterator<Item = (EnvelopeId, &TextContent)> {
        self.free_text
            .received
            .values()
            .flatten()
            .map(|(envelope, it)| (*envelope, &it.text.content))
    }

    /// Returns the operations that erase notes of `member` which were first recorded for another
    /// guest, and then replaced.
    ///
    /// All replaced versions of such a note go, so that none becomes current again.
    pub fn withdrawals_of_misfiled_notes(&self, member: MemberId) -> Vec<ControlOp> {
        let mut notes: BTreeMap<_, Vec<(EnvelopeId, &Text)>> = BTreeMap::new();
        for (envelope, it) in self.free_text.received.values().flatten() {
            let TextContent { stream, subject, .. } = &it.text.content;
            if let FreeTextScope::Answers(review) | FreeTextScope::Confidential(review) =
                stream.scope
                && let Subject::Answer(question, AnswerField::Note) = subject
            {
                notes
                    .entry((stream.member, review, question))
                    .or_default()
                    .push((*envelope, &it.text));
            }
        }
        let own = notes
            .iter()
            .filter(|((author, ..), _)| *author == member)
            .flat_map(|(_, versions)| versions);
        let own: BTreeSet<&str> = own.map(|(_, it)| it.content.text.as_str()).collect();
        let contains = |whole: &str, part: &str| part.len() >= MIN_MISFILED && whole.contains(part);
        let is_misfiled =
            |text: &str| own.iter().any(|it| contains(it, text) || contains(text, it));
        let mut withdrawals = Vec::new();
        for ((other, review, _), mut versions) in notes {
            let replaced: BTreeSet<_> =
                versions.iter().flat_map(|(_, it)| it.content.replaces.clone()).collect();
            versions.retain(|(_, it)| replaced.contains(&it.id));
            if other != member
                && self.control().members.get(&other).is_some_and(|it| it.guest)
                && versions.iter().any(|(_, it)| is_misfiled(&it.content.text))
            {
                let envelopes = versions.into_iter().map(|(envelope, _)| envelope).collect();
                withdrawals.push(ControlOp::WithdrawFreeText { review, member: other, envelopes });
            }
        }
        withdrawals
    }

    /// Returns the keys of the free text that counts and that the user may read.
    pub fn free_text_keys(&self) -> impl Iterator<Item = (FreeTextStream, KeyId)> {
        self.free_text.keys.iter().flat_map(|(stream, keys)| keys.iter().map(|it| (*stream, *it)))
    }

    /// Returns the free text of the answers of `member` that the user may read.
    pub fn answer_free_text(&self, review: ReviewId, member: MemberId) -> AnswerFreeText {
        self.free_text.shown.of_lane(review, member)
    }

    /// Returns the latest version of a text, if the user may read it.
    pub fn latest_text(&self, stream: FreeTextStream, subject: &Subject) -> Option<&str> {
        Some(&versions_of(self.free_text.shown.streams.get(&stream)?, subject).last()?.content.text)
    }

    /// Returns the [number](TextContent::number) for a text that follows all others in `scope`.
    pub fn next_text_number(&self, scope: FreeTextScope) -> u64 {
        self.free_text.shown.conversation(scope).last().map_or(0, |it| it.number.saturating_add(1))
    }
}
