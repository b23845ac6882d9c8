//! The frameworks shipped with the program. Each is parsed on first use and then cached.
//!
//! Each pack names its origin under the key `source`. Those with scoring rules or tiers from
//! elsewhere include:
//!
//! - CMMC status and SPRS points: 32 CFR 170.21 and 170.24,
//!   <https://www.ecfr.gov/current/title-32/part-170>
//! - maturity indicator levels: C2M2 2.1,
//!   <https://www.energy.gov/ceser/cybersecurity-capability-maturity-model-c2m2>
//! - scores of practices: OWASP SAMM 2, <https://owaspsamm.org/model/>
//! - names of tiers, without thresholds: NIST CSF 2.0, section 3.2,
//!   <https://doi.org/10.6028/NIST.CSWP.29>

use std::sync::{Arc, OnceLock};

use super::Framework;

/// A pack shipped with the program.
struct ShippedPack {
    /// Id of the framework, as in the file.
    id: &'static str,
    /// File name.
    file: &'static str,
    bytes: &'static [u8],
    /// Framework, once it is parsed; `None` if the pack has a problem.
    parsed: OnceLock<Option<Arc<Framework>>>,
}

macro_rules! pack {
    ($id:literal, $file:literal) => {
        ShippedPack {
            id: $id,
            file: $file,
            bytes: include_bytes!(concat!("../../../../assets/frameworks/", $file)),
            parsed: OnceLock::new(),
        }
    };
}

/// All shipped packs, the default first.
static PACKS: [ShippedPack; 13] = [
    pack!("five-dimensions", "five-dimensions.yaml"),
    pack!("security-engineering", "security-engineering.yaml"),
    pack!("it-security", "it-security.yaml"),
    pack!("nist-csf-2.0", "nist-csf-2.yaml"),
    pack!("cmmc-2-l1", "cmmc-2-l1.yaml"),
    pack!("cmmc-2-l2", "cmmc-2-l2.yaml"),
    pack!("c2m2-2", "c2m2-2.yaml"),
    pack!("iso-27001-2022", "iso-27001-2022-soa.yaml"),
    pack!("nis2", "nis2.yaml"),
    pack!("owasp-samm-2", "owasp-samm-2.yaml"),
    pack!("cisa-secure-by-design", "cisa-secure-by-design.yaml"),
    pack!("cncf-cloud-native", "cncf-cloud-native.yaml"),
    pack!("cmm-staged", "cmm-staged.yaml"),
];

/// Hashes of the editions of earlier releases. Their teams move on from them.
const EARLIER_EDITIONS: [&str; 6] = [
    // five-dimensions 1.1 and 1.2
    "8c6385a410d0c7afc72f0923114ae00025e6979328385b97b3b2850a08039024",
    "8fc3a90a7195f383fd44eab0c8776b2c9527bc9ff7b7a8b3567a4a2d12957465",
    // it-security 1.1
    "e6c5ddad00fb520738e7e23e7ac90d6f592aba71a09b0e49ee73362d940937f3",
    // nist-csf-2.0 1.1
    "c6a45d1a3e578abf75bee0413cd1e57ea8af4e517d09d1b80670aa51da713a7b",
    // cmmc-2-l1 1
    "435bd9d060690c6f455dca22c7d31def14c603c9b0a286cb3657ebb1be0b4eb0",
    // iso-27001-2022 1
    "63fbf80f1d4f9cd4e52370cbd7f4c5506420288d9386e0287b583e1ff0c96a04",
];

/// The questions that only an earlier edition has: the framework, then the id and the reference.
const RETIRED_QUESTIONS: [(&str, [&str; 2]); 6] = [
    ("five-dimensions", ["processes.caught-out", "P11"]),
    ("five-dimensions", ["technology.one-wish", "T11"]),
    ("five-dimensions", ["measurement.blind-spot", "M9"]),
    ("cmmc-2-l1", ["3.10.3", "PE.L1-3.10.3"]),
    ("cmmc-2-l1", ["3.10.4", "PE.L1-3.10.4"]),
    ("cmmc-2-l1", ["3.10.5", "PE.L1-3.10.5"]),
];

impl ShippedPack {
    fn framework(&self) -> Option<Arc<Framework>> {
        let parse = || Framework::parse(self.bytes, self.file).ok().map(Arc::new);
        self.parsed.get_or_init(parse).clone()
    }
}

/// Returns the shipped frameworks, the default first. A pack with a problem is left out.
pub fn shipped_frameworks() -> Vec<Arc<Framework>> {
    PACKS.iter().filter_map(ShippedPack::framework).collect()
}

/// Returns the shipped framework called `id`, without parsing the others.
pub fn shipped_framework(id: &str) -> Option<Arc<Framework>> {
    PACKS.iter().find(|it| it.id == id)?.framework()
}

impl Framework {
    /// Returns whether an earlier release shipped exactly this framework, and this one has a newer
    /// edition.
    pub fn is_earlier_edition(&self) -> bool {
        EARLIER_EDITIONS.contains(&self.hash().to_string().as_str())
    }

    /// Returns whether `name` is the id or reference of a question that only an earlier shipped
    /// edition has.
    pub fn is_retired_question(&self, name: &str) -> bool {
        let id = self.pack().id.as_str();
        RETIRED_QUESTIONS.iter().any(|(pack, names)| *pack == id && names.contains(&name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shipped_pack_is_valid() {
        for pack in &PACKS {
            let problems = Framework::parse(pack.bytes, pack.file).err();
            assert!(problems.is_none(), "{}: {problems:#?}", pack.file);
        }
    }

    #[test]
    fn only_the_editions_of_earlier_releases_count_as_earlier() {
        for earlier in [
            include_str!("../../../../tests/golden/five-dimensions-1.1.yaml"),
            include_str!("../../../../tests/golden/cmmc-2-l1-1.yaml"),
            include_str!("../../../../tests/golden/iso-27001-2022-1.yaml"),
        ] {
            let earlier = Framework::parse(earlier.as_bytes(), "earlier.yaml").unwrap();
            assert!(earlier.is_earlier_edition(), "{}", earlier.pack().id);
        }
        assert!(shipped_frameworks().iter().all(|it| !it.is_earlier_edition()));
    }
}
