//! Imports published frameworks from a folder, and compares the numbers of their items with known
//! numbers. It also checks that sources of the same framework have the same questions, and that no
//! framework changes when it is exported and imported again.
//!
//! The frameworks are not part of the project, so this test runs only when it is asked for, as in
//! `.ci/run`: `MUSTER_CORPUS=/path/to/folder cargo test -p muster-formats --test corpus`.
// `.clippy.toml` allows `unwrap` and `panic` in tests. For helper functions, that needs
// `cfg(test)`.
#![cfg(test)]

use std::{collections::BTreeMap, fs, path::Path};

use muster_base::exact::Exact;
use muster_formats::{
    ImportError, ImportOptions, ImportedFramework, SourceFile, questions::export,
};
use muster_scoring::framework::{
    Framework, Node, NodeStatus,
    parse::{tree::LocatedValue, yaml},
    shipped_framework,
};

/// Expected result of an import.
struct Expected {
    path: &'static str,
    /// Numbers of items by name. A name is one that [`check_counts`] lists, or else a kind of item
    /// as the imported file calls it, such as `subcategory`.
    counts: &'static [(&'static str, usize)],
    /// Texts in the error; none if the import succeeds.
    error: &'static [&'static str],
}

/// Describes a file that is imported with these numbers of items.
const fn accepted(path: &'static str, counts: &'static [(&'static str, usize)]) -> Expected {
    Expected { path, counts, error: &[] }
}

/// Describes a file that is refused, with texts that the error must contain.
const fn refused(path: &'static str, error: &'static [&'static str]) -> Expected {
    Expected { path, counts: &[], error }
}

// Files that occur more than once below.
const CSF_JSON: &str = "nist-oscal/NIST_CSF_v2.0_catalog.json";
const SP_800_171: &str = "nist-cprt/sp_800_171_2_0_0.json";
const CISO_CSF: &str = "ciso-assistant/nist-csf-2.0.yaml";
const CISO_SP_800_171: &str = "ciso-assistant/nist-800-171-rev2.yaml";
const CISO_CMMC: &str = "ciso-assistant/cmmc-2.0.yaml";

const EXPECTED: &[Expected] = &[
    accepted(
        CSF_JSON,
        &[
            ("nodes", 225),
            ("group", 6),
            ("control", 219),
            ("category", 34),
            ("subcategory", 185),
            ("assessable", 106),
            // Subcategories and categories of version 1.1.
            ("withdrawn", 79 + 12),
            ("example", 363),
            ("param", 0),
            ("live category", 22),
        ],
    ),
    refused("nist-oscal/NIST_CSF_v2.0_catalog.xml", &["OSCAL XML", "as JSON"]),
    accepted(
        "nist-oscal/NIST_SP-800-53_rev5_catalog-min.json",
        &[
            ("nodes", 20 + 1189),
            ("group", 20),
            ("control", 1189),
            ("SP800-53", 322),
            ("SP800-53-enhancement", 867),
            ("withdrawn", 182),
            ("assessable", 1189 - 182),
            ("param", 1258),
        ],
    ),
    refused(
        "nist-oscal/NIST_SP-800-53_rev5_LOW-baseline_profile.json",
        &["OSCAL Profile", "resolved"],
    ),
    accepted(
        SP_800_171,
        &[
            ("element", 556),
            ("relationship", 330),
            ("family", 14),
            ("requirement_type", 2),
            ("requirement", 110),
            ("discussion", 110),
            ("security_requirement", 320),
            ("assessable", 110),
            ("groups", 14),
        ],
    ),
    accepted(
        "ciso-assistant/cloud-sovereignty-framework.yaml",
        &[("nodes", 8), ("assessable", 8), ("weight", 8)],
    ),
    accepted(
        CISO_CMMC,
        &[
            ("nodes", 124),
            ("assessable", 110),
            ("groups", 2),
            ("group L1", 17),
            ("group L2", 93),
            ("questions", 321),
            ("choices", 963),
        ],
    ),
    refused("ciso-assistant/critical_risk_matrix_5x5.yaml", &["1 risk matrix"]),
    accepted(
        "ciso-assistant/cyfun-small-self-assessment_new.structure.yaml",
        &[("nodes", 8), ("assessable", 8), ("without-ref", 8), ("languages", 4)],
    ),
    accepted(
        "ciso-assistant/dynamic-questionnaire.yaml",
        &[
            ("nodes", 14),
            ("assessable", 7),
            ("groups", 4),
            ("group base", 3),
            ("group avance", 2),
            ("group regule", 1),
            ("group pilote", 1),
            ("questions", 16),
            ("choices", 30),
            ("depends_on", 4),
            ("add_score", 24),
            ("compute_result", 25),
            ("select_implementation_groups", 3),
        ],
    ),
    accepted(
        "ciso-assistant/enisa-sme-cra-maturity.yaml",
        &[
            ("nodes", 30),
            ("assessable", 25),
            ("questions", 25),
            ("choices", 125),
            ("add_score", 125),
        ],
    ),
    accepted(
        "ciso-assistant/essential-eight.yaml",
        &[
            ("nodes", 157),
            ("assessable", 149),
            ("groups", 3),
            ("group 1", 48),
            ("group 2", 107),
            ("group 3", 149),
            ("without-ref", 149),
        ],
    ),
    refused(
        "ciso-assistant/mapping-nist-csf-2.0-to-iso27001-2022.yaml",
        // One set for each direction, with 343 rows each.
        &["2 mapping sets with 686 rows"],
    ),
    accepted(CISO_SP_800_171, &[("nodes", 234), ("assessable", 110), ("without-ref", 124)]),
    accepted(CISO_CSF, &[("nodes", 134), ("assessable", 106), ("languages", 3)]),
    accepted(
        "ciso-assistant/test-mixed-scoring.yaml",
        &[("nodes", 3), ("assessable", 2), ("own-scale", 1)],
    ),
    accepted(
        "c2m2/c2m2_v2_1.structure.yaml",
        &[
            ("domain", 10),
            ("objective", 43),
            ("practice", 356),
            ("level 1", 56),
            ("level 2", 166),
            ("level 3", 134),
            ("assessable", 356),
        ],
    ),
    refused("c2m2/c2m2_v2_1.ids.json", &["practices"]),
    refused("owasp-samm/model/answer_sets/A.yml", &["OWASP SAMM 2"]),
    refused("dsomm/default/TestAndVerification/Consolidation.yaml", &["DSOMM", "as a list"]),
    refused("dsomm/meta.yaml", &["progress"]),
    refused("dsomm/teams.yaml", &["teams"]),
    refused("openssf/criteria.yml", &["OpenSSF"]),
    accepted("cncf/controls_catalog.csv", &[("assessable", 345), ("dimension", 12)]),
    accepted("csf-profile/alma-ciso-assessment-2026.csv", &[("assessable", 106)]),
    refused("nist-cprt/sp_800_171_r2_weights.csv", &["no column holds questions"]),
];

/// Groups of sources whose questions have the same references.
const SAME_REFERENCES: &[&[&str]] =
    &[&[CSF_JSON, CISO_CSF], &[SP_800_171, CISO_SP_800_171, CISO_CMMC]];

#[test]
fn published_frameworks_are_imported_with_their_known_numbers() {
    let folder = std::env::var_os("MUSTER_CORPUS").expect("MUSTER_CORPUS names the folder");
    let mut failures = Vec::new();
    let mut references: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for expected in EXPECTED {
        let name = expected.path;
        let differences = match fs::read(Path::new(&folder).join(name)) {
            Ok(bytes) => check_import(expected, &bytes, references.entry(name).or_default()),
            Err(err) => vec![err.to_string()],
        };
        failures.extend(differences.into_iter().map(|it| format!("{name}: {it}")));
    }
    for sources in SAME_REFERENCES {
        if sources.iter().any(|it| references.get(it) != references.get(sources[0])) {
            failures.push(format!("{}: the references differ", sources.join(", ")));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_shipped_samm_has_the_questions_and_values_of_the_published_model() {
    let folder = std::env::var_os("MUSTER_CORPUS").expect("MUSTER_CORPUS names the folder");
    let model = Path::new(&folder).join("owasp-samm/model");
    let answer_sets = read_yaml_files(&model.join("answer_sets"));
    let mut published = BTreeMap::new();
    for (name, question) in read_yaml_files(&model.join("questions")) {
        // The file `G-SM-1-A` has the question `G-SM-A-1`.
        let mut parts: Vec<&str> = name.split('-').collect();
        parts.swap(2, 3);
        let set = answer_sets.values().find(|it| it.text_at("id") == question.text_at("answerSet"));
        let answers = set.unwrap().list_at("values").iter();
        let values: Vec<Exact> = answers.map(|it| it.text_at("value").parse().unwrap()).collect();
        published.insert(parts.join("-"), values);
    }
    let samm = shipped_framework("owasp-samm-2").unwrap();
    let mut shipped = BTreeMap::new();
    for question in samm.questions() {
        let options = samm.scale_of(question).unwrap().options.iter();
        let values: Vec<Exact> = options.filter_map(|it| it.value.clone()).collect();
        shipped.insert(question.id.to_string(), values);
    }
    assert_eq!(shipped, published);
}

/// Returns the files of a folder by their names without extension.
fn read_yaml_files(folder: &Path) -> BTreeMap<String, LocatedValue> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let tree = yaml::parse_yaml(&fs::read_to_string(&path).unwrap()).unwrap();
        files.insert(path.file_stem().unwrap().to_str().unwrap().to_owned(), tree);
    }
    files
}

/// Imports a file, and returns the differences from the expected result. Writes the references of
/// the questions to `references`.
fn check_import(expected: &Expected, bytes: &[u8], references: &mut Vec<String>) -> Vec<String> {
    let file = SourceFile { path: expected.path, bytes };
    match (muster_formats::import_framework(&file, &ImportOptions::default()), expected.error) {
        (Ok(imported), []) => {
            *references = question_references(&imported.framework);
            let mut failures = check_counts(expected, &imported);
            failures.extend(check_round_trips(&imported.framework));
            failures
        }
        (Ok(_), _) => vec!["it was imported, but it is no framework".to_owned()],
        (Err(err), []) => vec![err.to_string()],
        (Err(err), texts) => {
            let is_expected = matches!(err, ImportError::NoFramework(_) | ImportError::Unknown(_))
                && texts.iter().all(|it| err.to_string().contains(it));
            if is_expected { Vec::new() } else { vec![format!("refused with “{err}”")] }
        }
    }
}

/// Returns the counts that differ from the expected ones.
fn check_counts(expected: &Expected, imported: &ImportedFramework) -> Vec<String> {
    let framework = &imported.framework;
    let counts = &imported.counts;
    let mut failures = Vec::new();
    for (name, expected_count) in expected.counts {
        let count = match *name {
            "nodes" => counts.nodes,
            "assessable" => counts.assessable,
            "questions" => counts.questions,
            "choices" => counts.choices,
            "withdrawn" => counts.withdrawn,
            "groups" => counts.groups,
            "languages" => framework.pack().languages.len(),
            // Categories that aren't withdrawn.
            "live category" => {
                let is_live = |it: &&&Node| it.kind == "category" && it.status == NodeStatus::Live;
                framework.nodes().iter().filter(is_live).count()
            }

            kind => counts.kinds.get(kind).copied().unwrap_or_default(),
        };
        if count != *expected_count {
            failures.push(format!("{name} is {count}, not {expected_count}"));
        }
    }
    failures
}

/// Exports a framework to all formats and imports it again. Returns the differences.
fn check_round_trips(framework: &Framework) -> Vec<String> {
    let exports = [
        ("exported.json", export::export_json(framework)),
        ("exported.yaml", export::export_yaml(framework)),
    ];
    let mut failures = Vec::new();
    for (path, bytes) in exports {
        match muster_formats::import_framework(
            &SourceFile { path, bytes: &bytes },
            &ImportOptions::default(),
        ) {
            Ok(imported) if imported.framework.pack() == framework.pack() => {}
            Ok(_) => failures.push(format!("{path} is imported with changes")),
            Err(err) => failures.push(format!("{path} is refused: {err}")),
        }
    }
    failures
}

/// Returns the normalized references of all questions, so that sources can be compared: one writes
/// `3.1.1` where another writes `03.01.01`.
fn question_references(framework: &Framework) -> Vec<String> {
    let mut out: Vec<String> = framework
        .questions()
        .into_iter()
        .map(|it| if it.reference.is_empty() { it.id.to_string() } else { it.reference.clone() })
        .map(|it| muster_model::series::crosswalk::normalize_reference(&it))
        .collect();
    out.sort();
    out
}
