//! Crosswalks shipped with the program, besides those contained in its frameworks.

use std::sync::{Arc, OnceLock};

use muster_scoring::framework::{Pack, parse::yaml::parse_yaml, shipped_framework};

use super::{Crosswalk, read_rows};

macro_rules! file {
    ($name:literal) => {
        include_str!(concat!("../../../../../assets/crosswalks/", $name))
    };
}

pub(super) const FILES: [&str; 11] = [
    file!("five-dimensions-to-iso-27001-2022.yaml"),
    file!("it-security-to-iso-27001-2022.yaml"),
    file!("security-engineering-to-iso-27001-2022.yaml"),
    file!("nist-csf-2.0-to-iso-27001-2022.yaml"),
    file!("cmmc-2-l2-to-iso-27001-2022.yaml"),
    file!("c2m2-2-to-nist-csf-2.0.yaml"),
    file!("five-dimensions-to-nis2.yaml"),
    file!("it-security-to-nis2.yaml"),
    file!("security-engineering-to-nis2.yaml"),
    file!("nist-csf-2.0-to-nis2.yaml"),
    file!("iso-27001-2022-to-nis2.yaml"),
];

/// Returns the shipped crosswalks, parsed on first use. Invalid files are left out; a test checks
/// that there are none.
pub(super) fn shipped_crosswalks() -> &'static [Arc<Crosswalk>] {
    static PARSED: OnceLock<Vec<Arc<Crosswalk>>> = OnceLock::new();
    PARSED.get_or_init(|| FILES.into_iter().filter_map(read_file).map(Arc::new).collect())
}

pub(super) fn read_file(text: &str) -> Option<Crosswalk> {
    let tree = parse_yaml(text).ok()?;
    let [from, to, source] = ["from", "to", "source"].map(|it| tree.text_at(it).to_owned());
    let rows = read_rows(tree.list_at("rows")).into_iter().collect::<Result<_, _>>().ok()?;
    Some(Crosswalk { from, to, source, rows })
}

/// Returns the origin of the mappings in `pack`. It is known only for those of shipped frameworks.
pub(super) fn mapping_source(pack: &Pack) -> &'static str {
    let shipped = shipped_framework(pack.id.as_str());
    if shipped.is_none_or(|it| it.pack().mappings != pack.mappings) {
        "Mapping from the file of this framework."
    } else if pack.id.as_str() == "nist-csf-2.0" {
        "Based on NIST’s informative references. The authors of Muster left some out and added others."
    } else {
        "Own mapping by subject, made by the authors of Muster. It isn't official."
    }
}
