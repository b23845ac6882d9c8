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

use muster_base::ids::FrameworkHash;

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

struct EarlierEdition {
    /// Version, as in the file. It tells most frameworks from this edition without parsing it.
    version: &'static str,
    pack: ShippedPack,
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

/// The editions of earlier releases. Their invitations name them without including them, and their
/// teams move on from them.
static EARLIER_EDITIONS: [EarlierEdition; 4] = [
    EarlierEdition {
        version: "1.2",
        pack: pack!("five-dimensions", "../editions/five-dimensions-1.2.yaml"),
    },
    EarlierEdition {
        version: "1.1",
        pack: pack!("five-dimensions", "../editions/five-dimensions-1.1.yaml"),
    },
    EarlierEdition {
        version: "1.1",
        pack: pack!("it-security", "../editions/it-security-1.1.yaml"),
    },
    EarlierEdition {
        version: "1.1",
        pack: pack!("nist-csf-2.0", "../editions/nist-csf-2-1.1.yaml"),
    },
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

/// Returns the edition of the shipped framework `id` that has `hash`, which may be that of an
/// earlier release.
pub fn shipped_edition(id: &str, hash: FrameworkHash) -> Option<Arc<Framework>> {
    let editions = all_editions().filter(|it| it.id == id);
    editions.filter_map(ShippedPack::framework).find(|it| it.hash() == hash)
}

fn all_editions() -> impl Iterator<Item = &'static ShippedPack> {
    PACKS.iter().chain(EARLIER_EDITIONS.iter().map(|it| &it.pack))
}

impl Framework {
    /// Returns whether an earlier release shipped exactly this framework, and this one has a newer
    /// edition.
    pub fn is_earlier_edition(&self) -> bool {
        let pack = self.pack();
        EARLIER_EDITIONS
            .iter()
            .filter(|it| it.pack.id == pack.id.as_str() && it.version == pack.version)
            .filter_map(|it| it.pack.framework())
            .any(|it| it.hash() == self.hash())
    }

    /// Returns whether `name` is the id or reference of a question that only an earlier shipped
    /// edition has.
    pub fn is_retired_question(&self, name: &str) -> bool {
        let editions = EARLIER_EDITIONS.iter().filter(|it| it.pack.id == self.pack().id.as_str());
        editions.filter_map(|it| it.pack.framework()).any(|earlier| {
            let mut retired =
                earlier.questions().into_iter().filter(|it| self.node(&it.id).is_none());
            retired.any(|it| it.id.as_str() == name || it.reference == name)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shipped_pack_is_valid() {
        for pack in all_editions() {
            let problems = Framework::parse(pack.bytes, pack.file).err();
            assert!(problems.is_none(), "{}: {problems:#?}", pack.file);
        }
    }

    #[test]
    fn only_the_editions_of_earlier_releases_count_as_earlier() {
        for edition in &EARLIER_EDITIONS {
            let framework = edition.pack.framework().unwrap();
            assert!(framework.is_earlier_edition(), "{}", edition.pack.file);
        }
        assert!(shipped_frameworks().iter().all(|it| !it.is_earlier_edition()));
    }
}
