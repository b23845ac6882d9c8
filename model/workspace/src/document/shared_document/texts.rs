//! Automerge texts in a document, and the operations that splices become.
//!
//! Two people may begin offline from the same wording. If each inserted it, the merged text would
//! have it twice. So a text is created by a change of its own, without author, time or parents,
//! that is derived from key, salt and wording. Every device builds the same one, and the edits of
//! both people depend on it.

use std::num::NonZeroU64;

use automerge::{
    ActorId, Change, ChangeHash, ExpandedChange, ObjId, ObjType, ROOT, ReadDoc as _, ScalarValue,
    legacy::{ElementId, Key, ObjectId, Op, OpId, OpType},
};
use muster_base::ids::EditId;

use super::{SharedDocument, operation_id};
use crate::{
    document::{
        EditError,
        edit::{TextBase, TextEdit, TextId},
    },
    legacy::splice::Splice,
};

/// Beginning of the keys under which Automerge holds the texts. No entry may have such a key.
pub(super) const KEY_PREFIX: &str = "muster-text/";

/// The name of a text in the whole document: a hash of its key and id.
struct TextName(String);

impl TextName {
    fn new(key: &str, id: &TextId) -> Self {
        let key = blake3::hash(key.as_bytes());
        Self(blake3::keyed_hash(key.as_bytes(), id.0.as_bytes()).to_string())
    }

    fn key(&self) -> String {
        format!("{KEY_PREFIX}{}", self.0)
    }

    /// Returns the operation that creates the text. Its actor is longer than the id of any edit.
    fn creation(&self) -> OpId {
        OpId(1, ActorId::from(self.0.as_bytes()))
    }
}

impl SharedDocument {
    /// Returns a text of `key` as of the edits `at`, or its current content for `None`.
    pub(crate) fn text(&self, key: &str, id: &TextId, at: Option<&[EditId]>) -> Option<String> {
        let heads = self.changes_at(at);
        self.automerge.text_at(self.find_text(&TextName::new(key, id), &heads)?, &heads).ok()
    }

    fn find_text(&self, name: &TextName, heads: &[ChangeHash]) -> Option<ObjId> {
        let (_, object) = self.automerge.get_at(ROOT, name.key(), heads).ok()??;
        Some(object)
    }

    /// Returns the operations for `edit`, the first of which gets the id `first`. `parents` have to
    /// be applied.
    pub(super) fn splice_operations(
        &self,
        edit: &TextEdit,
        parents: &[ChangeHash],
        first: &OpId,
    ) -> Result<Vec<Op>, EditError> {
        let name = TextName::new(&edit.key, &edit.base.id());
        let text = name.creation();
        let needed = edit.splices.last().map_or(0, Splice::end);
        let characters: Vec<OpId> = match &edit.base {
            TextBase::New { wording, .. } => {
                (2..).take(wording.chars().count()).map(|it| OpId::new(it, text.actor())).collect()
            }
            TextBase::Existing(_) => {
                let object = self.find_text(&name, parents).ok_or(EditError::Misplaced)?;
                let items = self.automerge.list_range_at(object, .., parents).take(needed);
                items.filter_map(|it| operation_id(it.id())).collect()
            }
        };
        let mut operations = Vec::new();
        for splice in &edit.splices {
            let deleted = characters.get(splice.at..splice.end()).ok_or(EditError::Misplaced)?;
            // Inside the deleted range, a replacement stays between concurrent insertions at either
            // end of it.
            let anchor = deleted.first().or_else(|| characters.get(splice.at.checked_sub(1)?));
            let next = OpId::new(first.counter() + operations.len() as u64, first.actor());
            operations.extend(insertions(&text, anchor, &splice.insert, &next));
            operations.extend(deleted.iter().map(|character| Op {
                action: OpType::Delete,
                obj: ObjectId::Id(text.clone()),
                key: Key::Seq(ElementId::Id(character.clone())),
                pred: vec![character.clone()].into(),
                insert: false,
            }));
        }
        Ok(operations)
    }
}

/// Returns the change that creates the text of `edit`; `None` if it continues an existing one.
pub(super) fn creating_change(edit: &TextEdit) -> Option<Change> {
    let TextBase::New { wording, .. } = &edit.base else { return None };
    let name = TextName::new(&edit.key, &edit.base.id());
    let text = name.creation();
    let mut operations = vec![Op {
        action: OpType::Make(ObjType::Text),
        obj: ObjectId::Root,
        key: Key::Map(name.key().into()),
        pred: Vec::new().into(),
        insert: false,
    }];
    operations.extend(insertions(&text, None, wording, &OpId::new(2, text.actor())));
    Some(Change::from(ExpandedChange {
        operations,
        actor_id: text.actor().clone(),
        hash: None,
        seq: 1,
        start_op: NonZeroU64::MIN,
        time: 0,
        message: None,
        deps: Vec::new(),
        extra_bytes: Vec::new(),
        author: None,
    }))
}

/// Returns the operations that insert `characters` after `anchor`, or at the beginning of `text`.
fn insertions(text: &OpId, anchor: Option<&OpId>, characters: &str, first: &OpId) -> Vec<Op> {
    let mut previous = anchor.cloned().map_or(ElementId::Head, ElementId::Id);
    let mut operations = Vec::new();
    for (character, number) in characters.chars().zip(first.counter()..) {
        operations.push(Op {
            action: OpType::Put(ScalarValue::from(character)),
            obj: ObjectId::Id(text.clone()),
            key: Key::Seq(previous),
            pred: Vec::new().into(),
            insert: true,
        });
        previous = ElementId::Id(OpId::new(number, first.actor()));
    }
    operations
}
