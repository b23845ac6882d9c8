//! The levels that the user chose for the words of tables, remembered in the data directory for
//! each framework.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use muster_base::encoding::{to_json, to_json_value};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;

// Not translated: a file name.
const MEMORY_FILE: &str = "table-mappings.json";

/// The file with these levels. It must get only hashes of a table's texts.
#[derive(Debug, Clone)]
pub(crate) struct MappingMemory(Option<PathBuf>);

impl MappingMemory {
    /// Without a data directory, nothing is remembered.
    pub(crate) fn new(data_dir: Option<&Path>) -> Self {
        Self(data_dir.map(|it| it.join(MEMORY_FILE)))
    }

    fn read_all(&self) -> BTreeMap<String, Value> {
        let bytes = self.0.as_ref().and_then(|it| fs::read(it).ok());
        bytes.and_then(|it| serde_json::from_slice(&it).ok()).unwrap_or_default()
    }

    pub(crate) fn read<T: DeserializeOwned>(&self, key: &str) -> Option<T> {
        serde_json::from_value(self.read_all().remove(key)?).ok()
    }

    /// Stores a mapping. After a failure it is proposed again next time.
    pub(crate) fn write(&self, key: String, mapping: &impl Serialize) {
        let mut all = self.read_all();
        all.insert(key, to_json_value(mapping));
        if let Some(path) = &self.0 {
            drop(fs::write(path, to_json(&all)));
        }
    }
}
