//! A document of texts under keys that several devices write offline: an Automerge document.
//!
//! Devices exchange Muster's own [`DocumentEdit`]s. Each device turns an edit into an Automerge
//! *change*, and all get exactly the same bytes. Each entry of the edit becomes one Automerge
//! *operation*.
//!
//! Automerge requires the changes of one *actor* to form a single sequence, which a restored backup
//! or a cloned machine would break. So each edit is an actor of its own: its id is the actor id,
//! and the device is stored as the author. Edits of a cloned machine are then simply concurrent.
//!
//! An edit's id begins with the number of its first operation. An edit therefore sorts after its
//! ancestors, and its change can be found from the id alone.
//!
//! Changes in Automerge's own format are never read from other devices. A hostile one of 77 bytes
//! keeps the parser busy for hours, and one of 79 bytes aborts the process.
//!
//! Building a change needs Automerge's `legacy` module, which is undocumented and may change in any
//! release. So its version is pinned exactly. An update doesn't change what devices exchange.

mod texts;

use std::{
    collections::{BTreeMap, BTreeSet},
    panic::{AssertUnwindSafe, catch_unwind},
};

use automerge::{
    ActorId, Author, Automerge, Change, ChangeHash as AutomergeHash, ExpandedChange, ObjId, ROOT,
    ReadDoc as _, ScalarValue, ScalarValueRef, ValueRef,
    legacy::{Key, ObjectId, Op, OpId, OpType},
};
use muster_base::{
    ids::{DeviceId, EditId, NodeId},
    time::Timestamp,
    work,
};

use super::{
    AuthoredValue, DocumentEdit, Dossier, EditError, InvalidEdit, PastValue,
    edit::{EditContent, TextBase, TextEdit, count_operations, latest_parents, lowest_start},
};

/// Most edits that a document accepts from one device. A device that writes more is broken or
/// hostile.
///
/// Edits beyond the limit are refused in the order of arrival. Devices can therefore refuse
/// different ones, until they rebuild the document from the log.
pub(super) const MAX_EDITS_OF_DEVICE: usize = 10_000;
/// An edit with several parents or with splices counts as this many edits towards
/// [`MAX_EDITS_OF_DEVICE`], because Automerge may have to read the whole document to apply it.
pub(super) const MERGE_WEIGHT: usize = 5;
/// This many operations on texts count as one more edit, which bounds the characters of one device.
const TEXT_OPERATIONS_PER_EDIT: usize = 100;

/// Everything under a key, the value that counts first. Several values were written concurrently.
pub(super) type ConcurrentValues = Vec<AuthoredValue<String>>;

/// Kind of a document, which decides the keys of its entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DocumentKind {
    /// One respondent's answers in one review.
    Lane,
    /// The shared decisions of one assessment.
    Dossier,
}

/// A document of texts under keys. [`Lane`](super::Lane) and [`Dossier`] interpret the texts.
#[derive(Debug, Clone)]
pub struct SharedDocument {
    kind: DocumentKind,
    automerge: Automerge,
    /// Number of edits by device, with merges and splices counted by their weight.
    edits_of_device: BTreeMap<DeviceId, usize>,
}

/// Changes that are collected to be applied together, because each call to Automerge's
/// `apply_changes` reads the whole document.
#[derive(Default)]
struct EditBatch {
    changes: Vec<Change>,
    /// The edits that the changes stand for, sorted.
    edits: Vec<EditId>,
    /// Those of the changes that create texts.
    created: BTreeSet<AutomergeHash>,
    /// Runs by their last edit.
    runs: BTreeMap<EditId, EditRun>,
}

/// A linear chain of edits in a batch: each has the previous one as its only parent.
///
/// A change must list the operations that it overwrites. Within a run these are known from
/// `written` and from the document at `base`, so the batch needn't be applied after each edit.
struct EditRun {
    /// Latest changes in the document before the first edit of the run.
    base: Vec<AutomergeHash>,
    /// The last change of the run.
    last: Option<AutomergeHash>,
    /// Number of the next operation.
    next: u64,
    /// The last operation under each key that the run writes.
    written: BTreeMap<String, OpId>,
}

impl SharedDocument {
    /// Creates a document without edits. `kind` decides which keys its edits may write.
    pub fn new(kind: DocumentKind) -> Self {
        Self { kind, automerge: Automerge::new(), edits_of_device: BTreeMap::new() }
    }

    /// Returns whether nothing was ever written.
    pub fn is_empty(&self) -> bool {
        self.edits_of_device.is_empty()
    }

    /// Returns the latest edits, sorted; none where nothing was written.
    pub fn heads(&self) -> Vec<EditId> {
        let heads = self.automerge.get_heads();
        let metas = heads.iter().filter_map(|it| self.automerge.get_change_meta_by_hash(it));
        let mut edits: Vec<EditId> = metas.filter_map(|it| edit_id(&it.actor)).collect();
        edits.sort_unstable();
        edits
    }

    /// Returns whether all of `edits` are applied, and so all their ancestors.
    pub fn has_edits(&self, edits: &[EditId]) -> bool {
        self.changes_of(edits).is_some()
    }

    pub(super) fn last_edit_of(&self, device: DeviceId) -> Option<EditId> {
        let actors = self.automerge.get_actors_for_author(&automerge_author(device));
        actors.iter().filter_map(edit_id).max()
    }

    /// Returns the change that an edit became.
    fn change_of(&self, edit: &EditId) -> Option<AutomergeHash> {
        let [a, b, c, d, ..] = *edit.as_bytes();
        let first_operation = u32::from_be_bytes([a, b, c, d]);
        self.automerge.hash_for_opid(&ObjId::Id(first_operation.into(), actor_id(edit), 0))
    }

    /// Returns the changes that `edits` became; `None` if one of them is not here.
    fn changes_of(&self, edits: &[EditId]) -> Option<Vec<AutomergeHash>> {
        edits.iter().map(|it| self.change_of(it)).collect()
    }

    /// Returns the number of the first operation after `changes`.
    fn next_operation(&self, changes: &[AutomergeHash]) -> u64 {
        let metas = changes.iter().filter_map(|it| self.automerge.get_change_meta_by_hash(it));
        metas.map(|it| it.max_op).max().unwrap_or(0).saturating_add(1)
    }

    /// Returns the number of the first entry of an edit that follows `parents`.
    pub(super) fn next_start(&self, parents: &[EditId]) -> u32 {
        let next = self.next_operation(&self.changes_of(parents).unwrap_or_default());
        u32::try_from(next).unwrap_or(u32::MAX)
    }

    /// Writes an edit that follows `parents`. The document changes when the edit is applied.
    pub(super) fn prepare_edit(
        &self,
        at: Timestamp,
        parents: Vec<EditId>,
        entries: BTreeMap<String, String>,
    ) -> Result<Vec<u8>, InvalidEdit> {
        self.prepare_text_edit(at, parents, entries, &[])
    }

    /// Writes an edit that also splices `texts`.
    pub(super) fn prepare_text_edit(
        &self,
        at: Timestamp,
        parents: Vec<EditId>,
        entries: BTreeMap<String, String>,
        texts: &[TextEdit],
    ) -> Result<Vec<u8>, InvalidEdit> {
        let parents = latest_parents(parents);
        let start = self.next_start(&parents).max(lowest_start(texts));
        EditContent { parents, start, at, entries }.encode_with(texts)
    }

    /// Applies `edits`, in any order, and returns those that were not applied. An edit that is here
    /// already changes nothing.
    pub fn apply_edits<'a>(
        &mut self,
        edits: impl IntoIterator<Item = &'a DocumentEdit>,
    ) -> BTreeMap<EditId, EditError> {
        let mut edits: Vec<&DocumentEdit> = edits.into_iter().collect();
        // Parents sort before their children.
        edits.sort_unstable_by_key(|it| it.id);
        edits.dedup_by_key(|it| it.id);
        self.apply_sorted(&edits)
    }

    /// Applies `edits` to a copy of the document, so that an error or a panic in Automerge leaves
    /// the document intact.
    fn apply_sorted(&mut self, edits: &[&DocumentEdit]) -> BTreeMap<EditId, EditError> {
        let mut next = self.clone();
        let applied = catch_unwind(AssertUnwindSafe(|| next.try_edits(edits)));
        match (applied, edits) {
            (Ok(Some(refused)), _) => {
                *self = next;
                refused
            }
            // No edit is known to make Automerge fail. If a batch fails, each edit is retried
            // alone, and refused if it fails again.
            (_, [edit]) => BTreeMap::from([(edit.id, EditError::Inapplicable)]),
            (_, several) => several.chunks(1).flat_map(|it| self.apply_sorted(it)).collect(),
        }
    }

    /// Applies `edits` and returns those that don't fit; `None` if Automerge fails.
    fn try_edits(&mut self, edits: &[&DocumentEdit]) -> Option<BTreeMap<EditId, EditError>> {
        let mut refused = BTreeMap::new();
        let mut batch = EditBatch::default();
        for edit in edits {
            if let Err(why) = self.compose_change(&mut batch, edit) {
                if why == EditError::Inapplicable {
                    return None;
                }
                refused.insert(edit.id, why);
            }
        }
        self.apply_batch(&mut batch).ok()?;
        Some(refused)
    }

    /// Checks an edit and adds the change that it stands for to the batch.
    fn compose_change(
        &mut self,
        batch: &mut EditBatch,
        edit: &DocumentEdit,
    ) -> Result<(), EditError> {
        if self.change_of(&edit.id).is_some() {
            return Ok(());
        }
        if !self.kind.allows_edit(edit) {
            return Err(EditError::Misplaced);
        }
        let weight = weight_of(edit);
        let written = self.edits_of_device.get(&edit.author).copied().unwrap_or_default();
        let written = written.saturating_add(weight);
        if written > MAX_EDITS_OF_DEVICE {
            return Err(EditError::TooMany);
        }
        // An existing text is read from the document, so the parents have to be applied first.
        let reads_text = edit.texts.iter().any(|it| matches!(it.base, TextBase::Existing(_)));
        let continued = match edit.parents.as_slice() {
            [parent] if !reads_text => batch.runs.remove(parent),
            _ => None,
        };
        let mut run = match continued {
            Some(run) => run,
            None => self.begin_run(batch, &edit.parents)?,
        };
        run.next = run.next.max(lowest_start(&edit.texts).into());
        if u64::from(edit.start) != run.next {
            return Err(EditError::Misnumbered);
        }
        let operations = self.compose_operations(&mut run, edit)?;
        let mut deps = run.last.map_or_else(|| run.base.clone(), |last| vec![last]);
        for change in edit.texts.iter().filter_map(texts::creating_change) {
            let hash = change.hash();
            deps.push(hash);
            if self.automerge.get_change_meta_by_hash(&hash).is_none() && batch.created.insert(hash)
            {
                batch.changes.push(change);
            }
        }
        let change = Change::from(ExpandedChange {
            operations,
            actor_id: actor_id(&edit.id),
            hash: None,
            seq: 1,
            start_op: u64::from(edit.start).try_into().map_err(|_err| EditError::Misnumbered)?,
            time: i64::try_from(edit.at.0).unwrap_or(i64::MAX),
            // `load` reads the weight from here.
            message: (weight > 1).then(|| weight.to_string()),
            deps,
            extra_bytes: author_field(edit.author),
            author: None,
        });
        run.last = Some(change.hash());
        batch.changes.push(change);
        batch.edits.push(edit.id);
        batch.runs.insert(edit.id, run);
        self.edits_of_device.insert(edit.author, written);
        Ok(())
    }

    /// Returns the operations of `edit`, which is the next one of `run`.
    fn compose_operations(
        &self,
        run: &mut EditRun,
        edit: &DocumentEdit,
    ) -> Result<Vec<Op>, EditError> {
        let mut operations = Vec::with_capacity(edit.entries.len());
        for (key, text) in edit.entries.as_ref() {
            operations.push(Op {
                action: OpType::Put(ScalarValue::Str(text.as_str().into())),
                obj: ObjectId::Root,
                key: Key::Map(key.as_str().into()),
                pred: self.overwritten_operations(run, key)?.into(),
                insert: false,
            });
            run.written.insert(key.clone(), OpId(run.next, actor_id(&edit.id)));
            run.next = run.next.saturating_add(1);
        }
        for text in &edit.texts {
            let spliced =
                self.splice_operations(text, &run.base, &OpId(run.next, actor_id(&edit.id)))?;
            run.next = run.next.saturating_add(spliced.len() as u64);
            operations.extend(spliced);
        }
        Ok(operations)
    }

    /// Begins a run that follows `parents`.
    fn begin_run(
        &mut self,
        batch: &mut EditBatch,
        parents: &[EditId],
    ) -> Result<EditRun, EditError> {
        let is_pending = |it: &EditId| batch.edits.binary_search(it).is_ok();
        let missing = parents.iter().find(|it| !is_pending(it) && self.change_of(it).is_none());
        if let Some(missing) = missing {
            return Err(EditError::Missing(*missing));
        }
        if parents.iter().any(is_pending) {
            self.apply_batch(batch)?;
        }
        let base = self.changes_of(parents).ok_or(EditError::Inapplicable)?;
        let next = self.next_operation(&base);
        Ok(EditRun { base, last: None, next, written: BTreeMap::new() })
    }

    fn apply_batch(&mut self, batch: &mut EditBatch) -> Result<(), EditError> {
        work::count(|it| &it.document_walks);
        batch.edits.clear();
        let changes = std::mem::take(&mut batch.changes);
        self.automerge.apply_changes(changes).map_err(|_err| EditError::Inapplicable)
    }

    /// Returns the operations under `key` that the next edit of `run` overwrites: the values that
    /// were current for its author.
    fn overwritten_operations(&self, run: &EditRun, key: &str) -> Result<Vec<OpId>, EditError> {
        if let Some(last) = run.written.get(key) {
            return Ok(vec![last.clone()]);
        }
        let values = self.automerge.get_all_at(ROOT, key, &run.base);
        let values = values.map_err(|_err| EditError::Inapplicable)?;
        Ok(values.into_iter().filter_map(|(_, id)| operation_id(id)).collect())
    }

    /// Converts the edits `at` to Automerge heads, skipping those that aren't here. `None` gives
    /// the current heads.
    fn changes_at(&self, at: Option<&[EditId]>) -> Vec<AutomergeHash> {
        match at {
            Some(edits) => edits.iter().filter_map(|it| self.change_of(it)).collect(),
            None => self.automerge.get_heads(),
        }
    }

    /// Returns the entries whose key begins with `prefix`, and whose remaining key `is_wanted`. The
    /// values are those as of the edits `at`, or the current ones for `None`. Edits that are not
    /// here are ignored.
    pub(super) fn entries(
        &self,
        prefix: &str,
        at: Option<&[EditId]>,
        is_wanted: impl Fn(&str) -> bool,
    ) -> BTreeMap<String, ConcurrentValues> {
        self.entries_after(prefix, &self.changes_at(at), is_wanted)
    }

    fn entries_after(
        &self,
        prefix: &str,
        heads: &[AutomergeHash],
        is_wanted: impl Fn(&str) -> bool,
    ) -> BTreeMap<String, ConcurrentValues> {
        work::count(|it| &it.document_searches);
        let keys = prefix.to_owned()..format!("{prefix}{}", char::MAX);
        let mut entries = BTreeMap::new();
        // Neighbours often come from one edit, whose author is slow to look up.
        let mut last: Option<AuthoredValue<()>> = None;
        for item in self.automerge.map_range_at(ROOT, keys, heads) {
            if !item.key.strip_prefix(prefix).is_some_and(&is_wanted) {
                continue;
            }
            let values = if let ValueRef::Scalar(ScalarValueRef::Str(text)) = &item.value
                && !item.conflict
            {
                let id = item.id();
                let is_same = |it: &AuthoredValue<()>| matches!(&id, ObjId::Id(_, actor, _) if edit_id(actor) == Some(it.edit));
                last = last.filter(is_same).or_else(|| self.authorship(&id));
                last.iter().map(|it| it.with_value(text.to_string())).collect()
            } else {
                self.values_after(&item.key, heads)
            };
            entries.insert(item.key.to_string(), values);
        }
        entries
    }

    /// Returns the values of one key, like [`Self::entries`].
    pub(super) fn values(&self, key: &str, at: Option<&[EditId]>) -> ConcurrentValues {
        self.values_after(key, &self.changes_at(at))
    }

    /// Returns the edits that wrote the current values of `keys`, except for `edit` and its
    /// ancestors.
    pub(super) fn unseen_by(
        &self,
        edit: Option<EditId>,
        keys: impl IntoIterator<Item = String>,
    ) -> Vec<EditId> {
        let (seen, heads) = (self.changes_at(Some(edit.as_slice())), self.changes_at(None));
        let mut unseen = Vec::new();
        for key in keys.into_iter().take_while(|_| seen != heads) {
            let mut current = self.values_after(&key, &heads);
            if !current.is_empty() {
                let seen = self.values_after(&key, &seen);
                current.retain(|it| !seen.contains(it));
            }
            unseen.extend(current.iter().map(|it| it.edit));
        }
        unseen
    }

    fn values_after(&self, key: &str, heads: &[AutomergeHash]) -> ConcurrentValues {
        work::count(|it| &it.document_searches);
        let values = self.automerge.get_all_at(ROOT, key, heads).unwrap_or_default();
        let written = |(value, id): (automerge::Value<'_>, ObjId)| {
            Some(self.authorship(&id)?.with_value(value.as_str()?.to_owned()))
        };
        values.into_iter().rev().filter_map(written).collect()
    }

    fn authorship(&self, operation: &ObjId) -> Option<AuthoredValue<()>> {
        let change = self.automerge.hash_for_opid(operation)?;
        let meta = self.automerge.get_change_meta_by_hash(&change)?;
        let device = meta.author?.as_bytes().try_into().ok()?;
        Some(AuthoredValue {
            value: (),
            device: DeviceId::from_bytes(device),
            at: Timestamp(u64::try_from(meta.timestamp).ok()?),
            edit: edit_id(&meta.actor)?,
        })
    }

    /// Returns everything that was ever written under `key`, each value after those that its author
    /// had seen. With `at`, the history ends at these edits.
    pub(super) fn history(&self, key: &str, at: Option<&[EditId]>) -> Vec<PastValue<String>> {
        trace_history(self.values(key, at), |it| self.values_after(key, &self.changes_before(it)))
    }

    /// Returns a reader for the histories of `keys`, which all begin with `prefix`.
    pub(super) fn histories(&self, prefix: String, keys: Vec<String>) -> HistoryReader<'_> {
        HistoryReader { document: self, prefix, keys, before: BTreeMap::new() }
    }

    /// Returns the changes that `edit` follows directly.
    fn changes_before(&self, edit: EditId) -> Vec<AutomergeHash> {
        let meta = self.change_of(&edit).and_then(|it| self.automerge.get_change_meta_by_hash(&it));
        meta.map_or_default(|it| it.deps)
    }

    /// Restores the output of [`Self::save`]; `None` if it is damaged. The bytes must never come
    /// from another device.
    pub fn load(kind: DocumentKind, bytes: &[u8]) -> Option<Self> {
        let automerge = Automerge::load(bytes).ok()?;
        let mut edits_of_device = BTreeMap::new();
        for change in automerge.get_changes_meta(&[]) {
            let Some(author) = change.author else { continue };
            let device = DeviceId::from_bytes(author.as_bytes().try_into().ok()?);
            let weight: usize = change.message.map_or(Ok(1), |it| it.parse()).ok()?;
            *edits_of_device.entry(device).or_default() += weight;
        }
        Some(Self { kind, automerge, edits_of_device })
    }

    /// Returns the document in Automerge's format.
    pub fn save(&self) -> Vec<u8> {
        self.automerge.save()
    }
}

/// Reads the histories of a few neighbouring keys. It searches the document once for each edit that
/// wrote some of them.
pub(super) struct HistoryReader<'a> {
    document: &'a SharedDocument,
    prefix: String,
    keys: Vec<String>,
    /// The entries that the author of each edit had seen.
    before: BTreeMap<EditId, BTreeMap<String, ConcurrentValues>>,
}

impl HistoryReader<'_> {
    /// Returns the [history](SharedDocument::history) of `key` that ends with the values `latest`.
    pub(super) fn read(&mut self, key: &str, latest: ConcurrentValues) -> Vec<PastValue<String>> {
        let Self { document, prefix, keys, before } = self;
        let is_wanted = |rest: &str| keys.iter().any(|it| it.strip_prefix(&*prefix) == Some(rest));
        trace_history(latest, |edit| {
            let search =
                || document.entries_after(prefix, &document.changes_before(edit), is_wanted);
            before.entry(edit).or_insert_with(search).get(key).cloned().unwrap_or_default()
        })
    }
}

/// Follows the `latest` values of a key back through those that each edit has replaced.
fn trace_history(
    latest: ConcurrentValues,
    mut replaced_by: impl FnMut(EditId) -> ConcurrentValues,
) -> Vec<PastValue<String>> {
    let mut to_visit = latest;
    let mut found: BTreeMap<EditId, PastValue<String>> = BTreeMap::new();
    while let Some(written) = to_visit.pop() {
        found.entry(written.edit).or_insert_with(|| {
            let replaced = replaced_by(written.edit);
            to_visit.extend(replaced.iter().cloned());
            PastValue { written, replaced }
        });
    }
    found.into_values().collect()
}

impl DocumentKind {
    fn allows_edit(self, edit: &DocumentEdit) -> bool {
        let is_allowed =
            |key: &str| !key.starts_with(texts::KEY_PREFIX) && self.allows_key(key, edit.start);
        (self == Self::Dossier || edit.texts.is_empty()) && edit.written_keys().all(is_allowed)
    }

    /// Returns whether an edit that begins with number `start` may write an entry under `key`.
    fn allows_key(self, key: &str, start: u32) -> bool {
        match self {
            Self::Lane => NodeId::is_valid(key),
            Self::Dossier => Dossier::allows_key(key, start),
        }
    }
}

/// Returns the number of edits that `edit` counts as, towards [`MAX_EDITS_OF_DEVICE`].
fn weight_of(edit: &DocumentEdit) -> usize {
    if edit.parents.len() <= 1 && edit.texts.is_empty() {
        return 1;
    }
    MERGE_WEIGHT + count_operations(&edit.texts) / TEXT_OPERATIONS_PER_EDIT
}

fn operation_id(id: ObjId) -> Option<OpId> {
    match id {
        ObjId::Id(counter, actor, _) => Some(OpId(counter, actor)),
        ObjId::Root => None,
    }
}

fn actor_id(edit: &EditId) -> ActorId {
    ActorId::from(edit.as_bytes())
}

fn edit_id(actor: &ActorId) -> Option<EditId> {
    actor.to_bytes().try_into().ok().map(EditId::from_bytes)
}

fn automerge_author(device: DeviceId) -> Author<'static> {
    Author::from(device.as_bytes().to_vec())
}

/// Encodes the author for the `extra_bytes` of a change: field type, length, device id.
///
/// This is done by hand, because Automerge ignores `ExpandedChange::author` when it builds a
/// change.
fn author_field(device: DeviceId) -> Vec<u8> {
    const AUTHOR: u8 = 1;
    const LENGTH: u8 = 32;
    [[AUTHOR, LENGTH].as_slice(), device.as_bytes()].concat()
}
