//! Nested Automerge documents for other programs. Muster never reads them.

use automerge::{
    ActorId, AutoCommit, AutomergeError, ObjId, ObjType, Prop, ROOT, ScalarValue,
    transaction::{CommitOptions, Transactable as _},
};
use muster_base::{
    encoding::to_postcard,
    time::{DAY_MS, Date, Timestamp},
};
use serde::Serialize;

/// A value in an exported document.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub enum ExportedValue {
    Null,
    Number(usize),
    /// Automerge text, which JavaScript reads as an ordinary string.
    Text(String),
    Time(Timestamp),
    /// Written as midnight in UTC.
    Day(Date),
    List(Vec<Self>),
    Map(Vec<(String, Self)>),
}

/// Returns an Automerge file whose root map has `fields`, in one change made `at`; `None` if
/// Automerge fails.
pub fn export_document(fields: &[(String, ExportedValue)], at: Timestamp) -> Option<Vec<u8>> {
    // Different exports need different actors, and the model has no randomness.
    let actor = blake3::hash(&to_postcard(&(fields, at)));
    let mut document = AutoCommit::new().with_actor(ActorId::from(actor.as_bytes()));
    write_map(&mut document, &ROOT, fields).ok()?;
    // Automerge counts the time of a change in seconds, and timestamps in values in milliseconds.
    document.commit_with(CommitOptions::default().with_time(i64::try_from(at.0 / 1000).ok()?));
    Some(document.save())
}

fn write_map(
    document: &mut AutoCommit,
    map: &ObjId,
    fields: &[(String, ExportedValue)],
) -> Result<(), AutomergeError> {
    fields.iter().try_for_each(|(key, value)| write_value(document, map, key.into(), value))
}

fn write_value(
    document: &mut AutoCommit,
    parent: &ObjId,
    place: Prop,
    value: &ExportedValue,
) -> Result<(), AutomergeError> {
    let mut create = |kind| match &place {
        Prop::Map(key) => document.put_object(parent, key, kind),
        Prop::Seq(index) => document.insert_object(parent, *index, kind),
    };
    let scalar = match value {
        ExportedValue::Null => ScalarValue::Null,
        // JavaScript would read an unsigned number as a `BigInt`.
        ExportedValue::Number(it) => ScalarValue::Int(i64::try_from(*it).unwrap_or(i64::MAX)),
        ExportedValue::Time(it) => ScalarValue::Timestamp(it.0.try_into().unwrap_or(i64::MAX)),
        ExportedValue::Day(it) => {
            ScalarValue::Timestamp(it.days_since_epoch() * DAY_MS.cast_signed())
        }
        ExportedValue::Text(content) => {
            let text = create(ObjType::Text)?;
            return document.splice_text(text, 0, 0, content);
        }
        ExportedValue::List(items) => {
            let list = create(ObjType::List)?;
            let mut items = items.iter().enumerate();
            return items.try_for_each(|(at, it)| write_value(document, &list, at.into(), it));
        }
        ExportedValue::Map(fields) => {
            let map = create(ObjType::Map)?;
            return write_map(document, &map, fields);
        }
    };
    match place {
        Prop::Map(key) => document.put(parent, key, scalar),
        Prop::Seq(index) => document.insert(parent, index, scalar),
    }
}
