//! Architecture rules: the modules that each module may use, checked in the sources.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

/// A Rust file of the repository.
struct Source {
    /// From the root of the repository, with `/` between folders.
    path: String,
    /// Without comments.
    code: String,
    lines: usize,
    opens_with_docs: bool,
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_owned()
}

fn find_files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.join("CACHEDIR.TAG").exists() {
            continue;
        }
        if path.is_dir() {
            find_files(&path, found);
        } else if path.extension().is_some_and(|it| it == "rs") {
            found.push(path);
        }
    }
}

/// Removes a comment: `//` at the beginning of a line or after a space.
fn without_comment(line: &str) -> &str {
    let mut splits = line.match_indices("//").filter_map(|(at, _)| line.split_at_checked(at));
    let comment = splits.find(|(before, _)| before.is_empty() || before.ends_with(' '));
    comment.map_or(line, |(before, _)| before)
}

fn sources() -> Vec<Source> {
    let mut paths = Vec::new();
    for package in ["model", "sync", "app", "tests"] {
        find_files(&root().join(package), &mut paths);
    }
    paths.sort();
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).unwrap();
        let path = path.strip_prefix(root()).unwrap().to_str().unwrap().replace('\\', "/");
        let code: Vec<&str> = text.lines().map(without_comment).collect();
        Source {
            path,
            code: code.join("\n"),
            lines: text.lines().count(),
            opens_with_docs: text.starts_with("//!"),
        }
    };
    paths.into_iter().map(read).collect()
}

/// Returns whether `code` contains `name` as a whole word or as the beginning of a path.
fn mentions(code: &str, name: &str) -> bool {
    let is_word = |it: char| it.is_alphanumeric() || it == '_';
    code.match_indices(name).filter_map(|(at, _)| code.split_at_checked(at)).any(|(from, rest)| {
        let before = from.chars().next_back();
        let after = rest.strip_prefix(name).and_then(|it| it.chars().next());
        !before.is_some_and(is_word) && (name.ends_with(':') || !after.is_some_and(is_word))
    })
}

/// A rule: in `scope`, only files that begin with one of `allowed_in` may use any of `names`.
struct Rule {
    scope: &'static [&'static str],
    names: &'static [&'static str],
    allowed_in: &'static [&'static str],
}

const PACKAGES: &[&str] = &["model/", "sync/", "app/"];

/// Sources of the model, and the tests that it has in place of unit tests.
const MODEL: &[&str] = &["model/src", "model/scoring", "model/tests/scoring"];

/// Folders with the code of the packages that the style rules apply to.
const SOURCE_FOLDERS: &[&str] = &["model/src/", "model/scoring/src/", "sync/src/", "app/src/"];

const RULES: &[Rule] = &[
    // A bare `automerge` isn't searched for, because the command line has an option `--automerge`.
    Rule {
        scope: PACKAGES,
        names: &["automerge::", "use automerge"],
        allowed_in: &["model/src/document"],
    },
    Rule {
        scope: PACKAGES,
        names: &["iroh", "iroh_mdns_address_lookup"],
        allowed_in: &["sync/src/net", "sync/src/identity/tests.rs"],
    },
    Rule { scope: PACKAGES, names: &["rusqlite"], allowed_in: &["sync/src/store/sqlite"] },
    Rule { scope: MODEL, names: &["muster_sync", "muster::"], allowed_in: &[] },
    Rule { scope: &["sync/src"], names: &["muster::", "egui", "eframe", "clap"], allowed_in: &[] },
    // The model has no I/O, clock, threads or randomness.
    Rule {
        scope: MODEL,
        names: &[
            "std::fs",
            "fs",
            "std::net",
            "std::process",
            "std::thread",
            "tokio",
            "SystemTime",
            "Instant",
            "getrandom",
            "rand",
            "HashMap",
            "HashSet",
        ],
        allowed_in: &[],
    },
    // An environment variable sets the number of cases of property tests.
    Rule {
        scope: MODEL,
        names: &["std::env"],
        allowed_in: &["model/tests/scoring", "model/src/import/tests", "model/src/document/tests"],
    },
    // Floating-point numbers are only read and shown. No decision depends on them.
    Rule {
        scope: MODEL,
        names: &["f32", "f64"],
        allowed_in: &[
            "model/scoring/src/scoring/exact.rs",
            "model/scoring/src/framework/parse/tree.rs",
            "model/src/import/source.rs",
            "model/src/import/workbook/number.rs",
        ],
    },
    // One module reads the clock, and another creates randomness.
    Rule { scope: PACKAGES, names: &["SystemTime"], allowed_in: &["sync/src/node/clock.rs"] },
    Rule { scope: PACKAGES, names: &["getrandom"], allowed_in: &["sync/src/node/randomness.rs"] },
    // One package contains the cipher.
    Rule {
        scope: &["model/", "sync", "app/src"],
        names: &["chacha20poly1305"],
        allowed_in: &["sync/cipher"],
    },
    // These entry points take an injected source of randomness. Outside their modules, only the simulation in
    // `tests/world` may use them.
    Rule {
        scope: PACKAGES,
        names: &["Replica::open_with", "prepare_with", "verify_with", "CryptoProvider"],
        allowed_in: &[
            "sync/src/crypto_provider.rs",
            "sync/src/replica",
            "sync/src/envelope.rs",
            "sync/src/ticket",
        ],
    },
    // The protocol's decisions don't depend on clocks, disks or the network.
    Rule {
        scope: &["sync/src/engine", "sync/src/wire", "sync/src/replica", "sync/src/envelope"],
        names: &["tokio", "Instant", "std::net", "fs"],
        allowed_in: &["sync/src/engine/session/tests"],
    },
    // In the window, only the bridge uses the node's async runtime.
    Rule {
        scope: &["app/src"],
        names: &["tokio"],
        allowed_in: &["app/src/window/bridge.rs", "app/src/cli", "app/src/demo", "app/src/room"],
    },
    Rule {
        scope: &[
            "app/src/cli",
            "app/src/demo",
            "app/src/library",
            "app/src/report",
            "app/src/review",
            "app/src/text",
        ],
        names: &["egui", "eframe"],
        allowed_in: &[],
    },
    // Widgets and the theme don't depend on the model.
    Rule {
        scope: &["app/src/window/widgets", "app/src/theme"],
        names: &["muster_model", "muster_sync"],
        allowed_in: &[],
    },
    Rule {
        scope: &["app/src"],
        names: &[
            "Color32::from_rgb",
            "Color32::from_gray",
            "Color32::from_rgba_unmultiplied",
            "from_rgb_additive",
        ],
        allowed_in: &["app/src/theme"],
    },
];

/// Modules of the package `app`, from the lowest to the highest. Each names only modules before it.
const APP_MODULES: &[&str] = &[
    "theme", "system", "text", "charts", "review", "library", "report", "intake", "room", "demo",
    "window", "cli",
];

/// Returns the top-level modules that `code` names with `crate::`.
fn modules_named(code: &str) -> BTreeSet<String> {
    let first_name = |path: &str| -> String {
        let is_word = |it: &char| it.is_alphanumeric() || *it == '_';
        path.trim_start().chars().take_while(is_word).collect()
    };
    let mut names = BTreeSet::new();
    for path in code.split("crate::").skip(1) {
        let Some(group) = path.strip_prefix('{') else {
            names.insert(first_name(path));
            continue;
        };
        let mut depth = 1_usize;
        let mut outermost = String::new();
        for mark in group.chars() {
            match mark {
                '{' => depth += 1,
                '}' => depth -= 1,
                other if depth == 1 => outermost.push(other),
                _ => {}
            }
            if depth == 0 {
                break;
            }
        }
        names.extend(outermost.split(',').map(first_name));
    }
    names.remove("");
    names
}

/// Returns the names of the top-level modules of `package`.
fn top_level_modules(package: &str) -> BTreeSet<String> {
    let folder = format!("{package}/src/");
    let names = sources().into_iter().filter_map(|it| {
        let name = it.path.strip_prefix(&folder)?.strip_suffix(".rs")?.to_owned();
        (!name.contains('/') && name != "lib" && name != "main").then_some(name)
    });
    names.collect()
}

fn is_in(path: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| {
        path.strip_prefix(prefix).is_some_and(|rest| {
            prefix.ends_with('/')
                || rest.is_empty()
                || rest.starts_with('/')
                || rest.starts_with('.')
        })
    })
}

#[test]
fn modules_use_only_allowed_names() {
    let sources = sources();
    assert!(sources.len() > 100, "the source folders were found");
    let mut problems = Vec::new();
    for rule in RULES {
        for source in sources.iter().filter(|it| is_in(&it.path, rule.scope)) {
            for name in rule.names.iter().filter(|_| !is_in(&source.path, rule.allowed_in)) {
                if mentions(&source.code, name) {
                    problems.push(format!("{} names {name}", source.path));
                }
            }
        }
        for place in rule.allowed_in {
            assert!(sources.iter().any(|it| is_in(&it.path, &[place])), "there is no {place}");
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn page_models_do_not_depend_on_egui() {
    let mut problems = Vec::new();
    for source in sources() {
        let is_data = source.path.starts_with("app/src/window/pages/")
            && source.path.split('/').any(|it| it == "data.rs" || it == "data");
        if is_data && mentions(&source.code, "egui") {
            problems.push(source.path);
        }
    }
    assert!(problems.is_empty(), "{problems:?} name egui");
}

#[test]
fn modules_named_finds_groups_and_single_paths() {
    let code = "use crate::{\n    charts::{bars::Bar, radar},\n    text::i18n,\n};\nlet it = crate::theme::ROW;";
    assert_eq!(modules_named(code).into_iter().collect::<Vec<_>>(), ["charts", "text", "theme"]);
}

#[test]
fn modules_depend_only_on_lower_layers() {
    let known: BTreeSet<String> = APP_MODULES.iter().map(|it| (*it).to_owned()).collect();
    assert_eq!(top_level_modules("app"), known);
    let mut problems = Vec::new();
    for source in sources() {
        let Some(path) = source.path.strip_prefix("app/src/") else { continue };
        let module = path.split(['/', '.']).next().unwrap();
        let Some(layer) = APP_MODULES.iter().position(|it| *it == module) else { continue };
        for name in modules_named(&source.code) {
            let is_allowed_layer = APP_MODULES[..=layer].contains(&name.as_str());
            // Only one file of the command line may use the window: the one that opens it.
            let may_use_window = name != "window" || module == "window" || path == "cli/window.rs";
            if !is_allowed_layer || !may_use_window {
                problems.push(format!("{} names {name}", source.path));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_module_is_in_the_code_map() {
    let readme = fs::read_to_string(root().join("README.md")).unwrap();
    for package in ["model", "model/scoring", "sync", "app"] {
        let folder = format!("{package}/src/");
        let places = readme.lines().filter_map(|it| it.strip_prefix(&format!("| `{folder}")));
        let mapped: BTreeSet<String> = places
            .flat_map(|it| it.split('|').next().unwrap().split('`').step_by(2))
            .map(|it| it.trim_start_matches(&folder).to_owned())
            .collect();
        let missing: Vec<_> = top_level_modules(package).difference(&mapped).cloned().collect();
        assert!(missing.is_empty(), "the README's code map lacks {missing:?} of {package}");
    }
}

/// Exceptions, as `package Type`: names that several types of one package still share. The list must not grow.
const SHARED_TYPE_NAMES: &[&str] = &[];

/// Returns the name of the type that `line` declares.
fn declared_type(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let line = match line.strip_prefix("pub") {
        Some(rest) if rest.starts_with('(') => rest.split_once(") ")?.1,
        Some(rest) => rest.strip_prefix(' ')?,
        None => line,
    };
    let rest =
        ["struct ", "enum ", "trait ", "type "].iter().find_map(|it| line.strip_prefix(it))?;
    let name = rest.split(|it: char| !it.is_alphanumeric() && it != '_').next()?;
    name.starts_with(char::is_uppercase).then_some(name)
}

fn is_test(path: &str) -> bool {
    path.contains("/tests/") || path.ends_with("/tests.rs")
}

#[test]
fn type_names_are_unique_in_a_package() {
    // Associated types of the standard library's traits.
    let associated = ["Err", "Error", "Item", "Output", "Target", "Value"];
    let mut places: BTreeMap<(String, String), BTreeSet<String>> = BTreeMap::new();
    for source in sources() {
        if !is_in(&source.path, SOURCE_FOLDERS) || is_test(&source.path) {
            continue;
        }
        // The model exports the types of `model/scoring`, so both count as one package.
        let package = source.path.split('/').next().unwrap();
        let code = source.code.split("#[cfg(test)]\nmod ").next().unwrap();
        for name in code.lines().filter_map(declared_type).filter(|it| !associated.contains(it)) {
            let key = (package.to_owned(), name.to_owned());
            places.entry(key).or_default().insert(source.path.clone());
        }
    }
    let shared: BTreeSet<String> = places
        .into_iter()
        .filter(|(_, places)| places.len() > 1)
        .map(|((package, name), _)| format!("{package} {name}"))
        .collect();
    let known: BTreeSet<String> = SHARED_TYPE_NAMES.iter().map(|it| (*it).to_owned()).collect();
    assert_eq!(shared, known);
}

/// Returns whether a parameter is a tuple pattern. `signature` is the text after `fn `.
fn has_tuple_parameter(signature: &str) -> bool {
    // Arrows would count as closing brackets.
    let signature = signature.split(['{', ';']).next().unwrap().replace("->", "");
    let (mut depth, mut is_in_list, mut previous) = (0_i32, false, ' ');
    for mark in signature.chars().filter(|it| !it.is_whitespace() && *it != '&') {
        match mark {
            '(' if is_in_list && depth == 1 && "(,".contains(previous) => return true,
            ')' if is_in_list && depth == 1 => return false,
            '(' | '<' | '[' => {
                is_in_list |= mark == '(' && depth == 0;
                depth += 1;
            }
            ')' | '>' | ']' => depth -= 1,
            _ => {}
        }
        previous = mark;
    }
    false
}

#[test]
fn parameters_are_no_tuple_patterns() {
    assert!(has_tuple_parameter("add(&self, (a, b): (u8, u8)) -> u8 {"));
    assert!(!has_tuple_parameter("add<F: Fn((u8, u8)) -> u8>(pair: (u8, u8), add: F) {"));
    let mut found = Vec::new();
    for source in sources() {
        if !is_in(&source.path, SOURCE_FOLDERS) || is_test(&source.path) {
            continue;
        }
        let code = source.code.split("#[cfg(test)]\nmod tests {").next().unwrap();
        let functions = code.split("fn ").skip(1).filter(|it| has_tuple_parameter(it));
        found
            .extend(functions.map(|it| format!("{}: {}", source.path, it.lines().next().unwrap())));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn doc_comments_begin_with_their_subject() {
    let question_words = [
        "What", "Who", "Whose", "Whom", "Whoever", "Whatever", "Where", "How", "Which", "Why",
        "When",
    ];
    let is_doc =
        |it: &str| it.trim_start().starts_with("///") || it.trim_start().starts_with("//!");
    let mut found = Vec::new();
    for source in sources() {
        if !is_in(&source.path, SOURCE_FOLDERS) || is_test(&source.path) {
            continue;
        }
        let text = fs::read_to_string(root().join(&source.path)).unwrap();
        let mut previous_line = "";
        for line in text.lines() {
            let first = line.trim_start().trim_start_matches(['/', '!', ' ']);
            let first = first.split(|it: char| !it.is_alphabetic()).next().unwrap();
            if is_doc(line) && !is_doc(previous_line) && question_words.contains(&first) {
                found.push(format!("{}: {}", source.path, line.trim()));
            }
            previous_line = line;
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn files_have_a_module_comment_and_stay_small() {
    let mut problems = Vec::new();
    for source in sources() {
        let Source { path, code, lines, opens_with_docs } = &source;
        if !opens_with_docs {
            problems.push(format!("{path} has no module comment"));
        }
        if *lines > 620 {
            problems.push(format!("{path} has {lines} lines"));
        }
        let name = path.rsplit('/').next().unwrap();
        if ["mod.rs", "util.rs", "utils.rs", "common.rs", "helpers.rs", "manager.rs"]
            .contains(&name)
        {
            problems.push(format!("{path} has a name without a meaning"));
        }
        let is_test_package = path.starts_with("tests/");
        for forbidden in ["#[ignore", "#[allow(", "todo!(", "unimplemented!(", "dbg!("] {
            if !is_test_package && code.contains(forbidden) {
                problems.push(format!("{path} has {forbidden}"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    let main = fs::read_to_string(root().join("app/src/main.rs")).unwrap();
    assert!(main.lines().count() <= 40);
}

#[test]
fn the_scoring_package_has_no_unit_tests_because_they_would_never_run() {
    for source in sources().iter().filter(|it| is_in(&it.path, &["model/scoring/src"])) {
        let has_test = source.code.contains("#[test]") || source.code.contains("cfg(test)");
        assert!(!has_test, "the tests of {} belong in model/tests/scoring", source.path);
    }
}

#[test]
fn packages_depend_downwards_only() {
    let manifest =
        |package: &str| fs::read_to_string(root().join(package).join("Cargo.toml")).unwrap();
    let (model, sync) = (manifest("model") + &manifest("model/scoring"), manifest("sync"));
    for forbidden in
        ["muster-sync", "muster.workspace", "iroh", "rusqlite", "tokio", "egui", "getrandom"]
    {
        assert!(!model.contains(forbidden), "model depends on {forbidden}");
    }
    for forbidden in ["muster.workspace", "egui", "eframe", "clap", "automerge"] {
        assert!(!sync.contains(forbidden), "sync depends on {forbidden}");
    }
    assert!(!manifest("app").contains("automerge"), "app depends on automerge");
}

#[test]
fn the_repository_has_the_expected_folders_and_files() {
    let is_ours = |path: &Path| path.is_dir() && !path.join("CACHEDIR.TAG").exists();
    let mut folders: Vec<String> = fs::read_dir(root())
        .unwrap()
        .map(|it| it.unwrap().path())
        .filter(|it| is_ours(it))
        .map(|it| it.file_name().unwrap().to_str().unwrap().to_owned())
        .filter(|it| !it.starts_with('.'))
        .collect();
    folders.sort();
    assert_eq!(folders, ["app", "assets", "model", "sync", "tests"]);
    for file in ["README.md", "CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT", "Cargo.lock"] {
        assert!(root().join(file).is_file(), "there is no {file}");
    }
}
