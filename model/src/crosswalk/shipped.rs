//! Crosswalks shipped with the program, besides those contained in its frameworks.

use std::sync::{Arc, OnceLock};

use super::Crosswalk;
use crate::{
    framework::{Pack, shipped_framework},
    import::{SourceFile, read_crosswalks},
};

macro_rules! file {
    ($name:literal) => {
        SourceFile {
            path: $name,
            bytes: include_bytes!(concat!("../../../assets/crosswalks/", $name)),
        }
    };
}

pub(super) const FILES: [SourceFile<'static>; 5] = [
    file!("five-dimensions-to-iso-27001-2022.yaml"),
    file!("it-security-to-iso-27001-2022.yaml"),
    file!("security-engineering-to-iso-27001-2022.yaml"),
    file!("cmmc-2-l2-to-iso-27001-2022.yaml"),
    file!("c2m2-2-to-nist-csf-2.0.yaml"),
];

/// Returns the shipped crosswalks, parsed on first use. Invalid files are left out; a test checks that there are none.
pub(super) fn shipped_crosswalks() -> &'static [Arc<Crosswalk>] {
    static PARSED: OnceLock<Vec<Arc<Crosswalk>>> = OnceLock::new();
    PARSED.get_or_init(|| {
        let files = FILES.iter().filter_map(|it| read_crosswalks(it).ok().flatten());
        files.flatten().map(|it| Arc::new(it.crosswalk)).collect()
    })
}

/// Returns the origin of the mappings in `pack`. It is known only for those of shipped frameworks.
pub(super) fn mapping_source(pack: &Pack) -> &'static str {
    let shipped = shipped_framework(pack.id.as_str());
    if shipped.is_none_or(|it| it.pack().mappings != pack.mappings) {
        "Mapping from the file of this framework."
    } else if pack.id.as_str() == "nist-csf-2.0" {
        "Informative references, as published by NIST."
    } else {
        "Own mapping by subject, made by the authors of Muster. It isn't official."
    }
}
