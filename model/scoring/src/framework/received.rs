//! Packs from other devices, in which a newer version may have added descriptive fields.
//!
//! An unknown key in a file is probably a typing error, and is refused. In a received pack it is
//! ignored where the format has room for texts. Where it stands among rules, the pack is refused,
//! because the key may change a score.

use muster_base::encoding::to_json;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{
    Barrier, Baseline, BenchmarkFigure, Cadence, CrosswalkRow, Framework, Headline, PackProblem,
    Rung, ScaleOption, parse::parse_tree,
};

impl Framework {
    /// Reads the canonical bytes of a pack. Ignored fields stay in these bytes, so the hash is the
    /// sender's.
    ///
    /// # Errors
    ///
    /// The problems of the fields that aren't ignored, as for [`Self::parse`].
    pub fn parse_received(bytes: &[u8]) -> Result<Self, Vec<PackProblem>> {
        let tree = parse_tree(bytes, "pack.json").map_err(|it| vec![it])?;
        Self::from_tree(&tree).or_else(|problems| {
            let Ok(known) = without_unknown_fields(bytes) else { return Err(problems) };
            let framework = Self::parse(&known, "pack.json")?;
            Ok(Self::with_canonical_bytes(bytes, framework.pack))
        })
    }
}

/// Returns the JSON of a pack without the ignored fields. The pack, its nodes and its scales keep
/// theirs as `extra`.
fn without_unknown_fields(bytes: &[u8]) -> serde_json::Result<Vec<u8>> {
    let mut pack: Value = serde_json::from_slice(bytes)?;
    keep_fields_of::<Headline>(pack.get_mut("headline"));
    keep_fields_of::<Barrier>(children(&mut pack, "barriers"));
    keep_fields_of::<Baseline>(children(&mut pack, "baselines"));
    keep_fields_of::<BenchmarkFigure>(children(&mut pack, "benchmarks"));
    keep_fields_of::<Cadence>(children(&mut pack, "cadence"));
    keep_fields_of::<CrosswalkRow>(children(&mut pack, "mappings"));
    for scale in children(&mut pack, "scales") {
        keep_fields_of::<ScaleOption>(children(scale, "options"));
    }
    for ladder in children(&mut pack, "ladders") {
        keep_fields_of::<Rung>(children(ladder, "rungs"));
    }
    Ok(to_json(&pack).into_bytes())
}

/// Returns the items of the list or table under `key`.
fn children<'a>(parent: &'a mut Value, key: &str) -> Vec<&'a mut Value> {
    match parent.get_mut(key) {
        Some(Value::Array(list)) => list.iter_mut().collect(),
        Some(Value::Object(table)) => table.values_mut().collect(),
        Some(_) | None => Vec::new(),
    }
}

fn keep_fields_of<'a, T: DeserializeOwned>(parts: impl IntoIterator<Item = &'a mut Value>) {
    let is_unknown = |key: &str| {
        let read = serde_json::from_value::<T>(json!({ key: null }));
        read.is_err_and(|err| err.to_string().starts_with("unknown field"))
    };
    for part in parts.into_iter().filter_map(Value::as_object_mut) {
        part.retain(|key, _| !is_unknown(key));
    }
}
