//! Architecture rules that the compiler can't check: the dependencies of the packages, and the
//! names that a module may use. `docs/architecture.md` explains them.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

/// A Rust file of the repository.
struct Source {
    /// From the root of the repository, with `/` between folders.
    path: String,
    /// Without comments.
    code: String,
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
        Source { path, code: code.join("\n") }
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

/// Sources of the model.
const MODEL: &[&str] =
    &["model/workspace/src", "model/base/src", "model/scoring/src", "app/formats/src"];

const RULES: &[Rule] = &[
    // A bare `automerge` isn't searched for, because the command line has an option `--automerge`.
    Rule {
        scope: PACKAGES,
        names: &["automerge::", "use automerge"],
        allowed_in: &["model/workspace/src/document"],
    },
    Rule {
        scope: PACKAGES,
        names: &["iroh", "iroh_relay", "swarm_discovery"],
        // The demo names it in its output.
        allowed_in: &[
            "sync/node/src/transport/net",
            "sync/node/src/format/keys/identity/tests.rs",
            "app/demo/src/play.rs",
        ],
    },
    Rule { scope: PACKAGES, names: &["rusqlite"], allowed_in: &["sync/node/src/store/sqlite"] },
    // A view is a type. Commands only name and combine views.
    Rule { scope: &["app/core/"], names: &["json!"], allowed_in: &[] },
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
        allowed_in: &["app/formats/src/tests", "model/workspace/src/document/tests"],
    },
    // Floating-point numbers are only read and shown. No decision depends on them.
    Rule {
        scope: MODEL,
        names: &["f32", "f64"],
        allowed_in: &[
            "model/base/src/exact.rs",
            "model/scoring/src/framework/parse/tree.rs",
            "app/formats/src/questions/source.rs",
            "app/formats/src/table/workbook/number.rs",
            "app/formats/src/table/workbook/ods.rs",
            "app/formats/src/table/workbook/xls.rs",
            "app/formats/src/answers/sheet/questionnaire.rs",
        ],
    },
    // One module reads the clock, and another creates randomness.
    Rule { scope: PACKAGES, names: &["SystemTime"], allowed_in: &["sync/node/src/node/clock.rs"] },
    Rule {
        scope: PACKAGES,
        names: &["getrandom"],
        allowed_in: &["sync/node/src/format/randomness.rs"],
    },
    // One package contains the cipher.
    Rule { scope: PACKAGES, names: &["chacha20poly1305"], allowed_in: &["sync/cipher"] },
    // These entry points take an injected source of randomness. Outside their modules, only the
    // simulation in `tests/world` may use them.
    Rule {
        scope: PACKAGES,
        names: &["Replica::open_with", "prepare_with", "verify_with", "CryptoProvider"],
        allowed_in: &[
            "sync/node/src/format/crypto_provider.rs",
            "sync/node/src/replica",
            "sync/node/src/format/envelope.rs",
            "sync/node/src/format/ticket",
        ],
    },
    // The protocol's decisions don't depend on clocks, disks or the network.
    Rule {
        scope: &[
            "sync/node/src/transport/engine",
            "sync/node/src/format/index",
            "sync/node/src/replica",
            "sync/node/src/format/envelope",
        ],
        names: &["tokio", "Instant", "std::net", "fs"],
        allowed_in: &[
            "sync/node/src/transport/engine/session/tests",
            "sync/node/src/replica/tests/stored_documents.rs",
        ],
    },
    // In the window, only the bridge and its tasks use the node's async runtime.
    Rule { scope: &["app/window/src"], names: &["tokio"], allowed_in: &["app/window/src/bridge"] },
    // The views decide which text may reach all members.
    Rule { scope: &["app/window/src", "app/cli/src"], names: &["shareable"], allowed_in: &[] },
    // Widgets and the theme don't depend on the model.
    Rule {
        scope: &["app/window/src/widgets", "app/window/src/theme"],
        names: &["muster_base", "muster_scoring", "muster_model", "muster_sync"],
        allowed_in: &[],
    },
    Rule {
        scope: &["app/"],
        names: &[
            "Color32::from_rgb",
            "Color32::from_gray",
            "Color32::from_rgba_unmultiplied",
            "from_rgb_additive",
        ],
        allowed_in: &["app/window/src/theme"],
    },
];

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
        let is_data = source.path.starts_with("app/window/src/")
            && source.path.split('/').any(|it| it == "data.rs" || it == "data");
        if is_data && mentions(&source.code, "egui") {
            problems.push(source.path);
        }
    }
    assert!(problems.is_empty(), "{problems:?} name egui");
}

/// The pages of the window. Each is a top-level module with its dialogs.
const PAGES: &[&str] =
    &["home", "answer", "collect", "discuss", "result", "plan", "setup", "intake"];

/// The modules of the window that connect the pages.
const ABOVE_PAGES: &[&str] = &["app", "shell"];

/// Returns the text from the beginning of each path in a group in braces, or `path` if it is no
/// group.
fn branches(path: &str) -> Vec<&str> {
    let Some(group) = path.strip_prefix('{') else { return vec![path] };
    let mut found = vec![group];
    let mut depth = 0;
    for (at, mark) in group.char_indices() {
        match mark {
            '{' => depth += 1,
            '}' if depth == 0 => break,
            '}' => depth -= 1,
            ',' if depth == 0 => found.extend(group.get(at + 1..)),
            _ => {}
        }
    }
    found.into_iter().map(str::trim_start).filter(|it| !it.starts_with('}')).collect()
}

/// Returns the names that `code` takes from the module `parent`, which lies `depth` levels above
/// it. The root of the crate has the empty path.
fn names_from<'a>(parent: &[&str], code: &'a str, depth: usize) -> Vec<&'a str> {
    let after = |start: &str| -> Vec<_> { code.split(start).skip(1).flat_map(branches).collect() };
    let mut paths = after("crate::");
    for module in parent {
        let inner = paths.into_iter().filter_map(|it| it.strip_prefix(module)?.strip_prefix("::"));
        paths = inner.flat_map(branches).collect();
    }
    paths.extend(after(&"super::".repeat(depth)));
    let ends_name = |it: char| !it.is_alphanumeric() && !"_*".contains(it);
    paths.into_iter().filter_map(|it| it.split(ends_name).next()).collect()
}

#[test]
fn imports_are_found_in_groups_and_relative_paths() {
    let code = "use crate::{a::{b, c}, d, }; use super::e; super::super::f::g(h, i); use crate::*;";
    assert_eq!(names_from(&[], code, 2), ["a", "d", "*", "f"]);
    assert_eq!(names_from(&["a"], code, 2), ["b", "c", "f"]);
}

/// Folders with all their modules, lowest first. A module may use only those before it.
#[rustfmt::skip]
const LAYERS: &[(&str, &[&str])] = &[
    ("model/scoring/src", &["framework", "answer", "score", "advice"]),
    ("app/formats/src", &["file", "table", "questions", "answers", "detect", "slide_template"]),
    ("model/workspace/src", &[
        "editions", "control", "content", "document", "snapshot", "rights", "intent",
        "series", "findings", "review", "people", "plan",
    ]),
    ("app/core/src", &[
        "text", "charts", "use_case", "setup", "people", "collect", "finding", "plan", "brief", "navigation", "result",
        "discuss", "next_step", "import", "caution",
    ]),
    ("app/cli/src", &["output", "arguments", "session", "shared", "window", "help", "commands"]),
    ("sync/node/src", &["format", "store", "replica", "transport", "node"]),
    ("sync/node/src/format", &[
        "encoding", "randomness", "keys", "crypto_provider", "envelope", "attachment", "index", "receipt",
        "relay", "address", "direct_sync", "ticket", "join_request", "bundle", "request_book",
    ]),
    ("sync/node/src/transport", &["engine", "attachments", "folder", "net"]),
    ("sync/node/src/transport/engine", &["seeded_rng", "wire", "peers", "session", "files"]),
];

/// Returns whether the root module of `folder` imports `name` from another package.
fn is_from_other_package(code: &[(String, String)], folder: &str, name: &str) -> bool {
    let roots = [format!("{folder}.rs"), format!("{folder}/lib.rs")];
    let root = code.iter().filter(|(path, _)| roots.contains(path));
    let imports = root.flat_map(|(_, text)| text.split("use muster_").skip(1));
    imports.filter_map(|it| it.split(';').next()).any(|it| mentions(it, name))
}

/// A module may not use the items of its parent either, so a re-export can't hide a dependency.
#[test]
fn modules_depend_downwards_only() {
    let code = product_code("");
    let mut problems = Vec::new();
    for (folder, layers) in LAYERS {
        let parent: Vec<_> = folder.split('/').skip_while(|it| *it != "src").skip(1).collect();
        let mut modules = BTreeSet::new();
        for (path, text) in &code {
            let file = path.strip_prefix(&format!("{folder}/"));
            let Some(file) = file.filter(|it| *it != "lib.rs") else { continue };
            let own = file.split(['/', '.']).next().unwrap();
            // It fills today's types of several layers, and they call it.
            if own == "legacy" {
                continue;
            }
            modules.insert(own);
            let allowed = layers.split_inclusive(|it| *it == own).next().unwrap();
            for name in names_from(&parent, text, file.split('/').count()) {
                let is_allowed = name == "legacy" || allowed.contains(&name);
                if !is_allowed && !is_from_other_package(&code, folder, name) {
                    problems.push(format!("{path} uses {name}"));
                }
            }
        }
        assert_eq!(modules, layers.iter().copied().collect(), "the modules of {folder}");
    }
    assert!(problems.is_empty(), "move what is shared further down:\n{}", problems.join("\n"));
}

/// The modules below the pages may not import a page either, so they can't re-export one.
#[test]
fn only_the_shell_imports_pages() {
    let modules = top_level_modules("app/window");
    assert!(PAGES.iter().chain(ABOVE_PAGES).all(|it| modules.contains(*it)));
    let mut problems = Vec::new();
    for (path, code) in product_code("app/") {
        let Some(file) = path.strip_prefix("app/window/src/") else { continue };
        let own = file.split(['/', '.']).next().unwrap();
        if own == "lib" || ABOVE_PAGES.contains(&own) {
            continue;
        }
        for name in names_from(&[], &code, file.split('/').count()) {
            let is_shared =
                modules.contains(name) && !PAGES.contains(&name) && !ABOVE_PAGES.contains(&name);
            let is_constant = !name.contains(|it: char| it.is_lowercase() || it == '*');
            if name != own && !is_shared && !is_constant {
                problems.push(format!("{path} imports {name}"));
            }
        }
    }
    assert!(problems.is_empty(), "use a `Route`, or move it to `page`:\n{}", problems.join("\n"));
}

/// Returns the product code of the files that begin with `prefix`, without unit tests.
fn product_code(prefix: &str) -> Vec<(String, String)> {
    let sources =
        sources().into_iter().filter(|it| it.path.starts_with(prefix) && is_product(&it.path));
    let without_tests =
        |code: &str| code.split("#[cfg(test)]\nmod tests {").next().unwrap().to_owned();
    sources.map(|it| (it.path, without_tests(&it.code))).collect()
}

/// Returns whether an event ends with a message without placeholders. `call` is the text after
/// `tracing::`.
fn has_literal_message(call: &str) -> bool {
    let [fields, message, rest] = call.splitn(3, '"').collect::<Vec<_>>()[..] else { return false };
    let is_in_call = fields.matches('(').count() == fields.matches(')').count() + 1;
    is_in_call
        && !fields.contains(';')
        && !mentions(fields, "message")
        && !message.contains('{')
        && rest.trim_start().starts_with(')')
}

/// The message is the only text of an event that is copied into the diagnostic log.
#[test]
fn messages_of_events_are_literals() {
    assert!(has_literal_message(r#"warn!(path = %path.display(), "it failed");"#));
    for call in [r#"warn!("{name} failed")"#, r#"warn!(%message, "it failed")"#, r#"warn; f("a")"#]
    {
        assert!(!has_literal_message(call), "{call}");
    }
    for Source { path, code } in sources() {
        if is_product(&path) && !is_in(&path, &["app/system/src/diagnostics"]) {
            let mut calls = code.split("tracing::").skip(1);
            assert!(calls.all(has_literal_message), "{path}: put values into fields");
        }
    }
}

/// Modules that may call an encoder themselves, because they handle its errors.
const DIRECT_ENCODERS: &[&str] = &[
    "model/base/src/encoding.rs",
    // An operation of a newer version has no encoding.
    "model/workspace/src/control/op.rs",
    // A record that can't be written is an error of the report, as in every other format.
    "app/report/src/json.rs",
    // These are never signed or hashed, and can hold paths, which needn't be UTF-8.
    "sync/node/src/node/local_values.rs",
    "app/cli/src/output.rs",
    "app/window/src/state/settings.rs",
    // The typesetter and its caller don't depend on `muster_base`.
    "app/pdf",
    "app/pdf-call",
];

/// An encoder's error that is dropped leaves empty bytes, which would be signed or hashed.
#[test]
fn values_are_encoded_by_the_shared_functions() {
    let mut problems = Vec::new();
    for (path, code) in product_code("") {
        let paths =
            ["postcard::", "serde_json::"].into_iter().flat_map(|it| code.split(it).skip(1));
        let has_encoder = paths.flat_map(branches).any(|it| it.starts_with("to_"));
        if has_encoder && !is_in(&path, DIRECT_ENCODERS) {
            problems.push(path);
        }
    }
    assert!(problems.is_empty(), "use `muster_base::encoding` in {problems:?}");
}

/// Clippy finds these by type, however they are spelled. A front end's file replaces the root's, so
/// it must repeat that.
#[test]
fn the_lints_of_both_front_ends_forbid_reading_a_role() {
    let read = |folder: &str| fs::read_to_string(root().join(folder).join(".clippy.toml")).unwrap();
    let window = read("app/window");
    assert_eq!(window, read("app/cli"));
    for line in read(".").lines() {
        assert!(window.lines().any(|it| it == line), "the front ends lack: {line}");
    }
    for item in ["Workspace::is_facilitating", "Workspace::my_role", "Member::role", "Invite::role"]
    {
        assert!(window.contains(&format!("::{item}\"")), "{item} is allowed");
    }
}

/// `Visible` has no secret answers, so no view needs a check. These names would get round it, or
/// repeat its rule.
#[test]
fn front_ends_neither_reach_hidden_answers_nor_decide_what_is_hidden() {
    let names =
        ["unredacted", "Replica", "StreamId::lane", "Visibility", "shows_result", "may_pass_on"];
    let mut problems = Vec::new();
    for (path, code) in product_code("app/") {
        let uses = [".hides_answers(", ".withheld"].into_iter().filter(|it| code.contains(it));
        let found = names.into_iter().filter(|it| mentions(&code, it)).chain(uses);
        problems.extend(found.map(|it| format!("{path} names {it}")));
    }
    assert!(problems.is_empty(), "use `snapshot::visible` instead:\n{}", problems.join("\n"));
}

/// Rules for the front ends: a fault, the code that would commit it, and the excepted files.
const FRONT_END_RULES: &[(&str, &[&str], &[&str])] = &[
    ("reaches past `AppNode`", &["NodeHandle", "open_node", "node::start"], &[]),
    (
        "starts a node",
        &["start_on_demand", "start_in_background"],
        &["app/cli/src/session.rs", "app/window/src/bridge.rs"],
    ),
    (
        "writes without its runner",
        &["node.save", "node.work", "node().save", "node().work", "AppNode::save", "AppNode::work"],
        &["app/cli/src/session/use_case.rs", "app/window/src/bridge/requests.rs"],
    ),
    ("implements a use case", &["UseCase for", "EditCase for", "Intent for"], &[]),
    ("builds edits", &["Edit::", "GuestEdit::", "Changeset", "IntentContext"], &[]),
];

#[test]
fn front_ends_change_data_only_by_running_use_cases() {
    let mut problems = Vec::new();
    for (path, code) in [product_code("app/cli/"), product_code("app/window/")].concat() {
        // The formatter may have broken a chain of calls.
        let code = code.split_whitespace().collect::<Vec<_>>().join(" ").replace(" .", ".");
        for (fault, names, _) in FRONT_END_RULES.iter().filter(|it| !it.2.contains(&&*path)) {
            let found = names.iter().filter(|it| mentions(&code, it));
            problems.extend(found.map(|it| format!("{path} {fault}: {it}")));
        }
    }
    assert!(problems.is_empty(), "write a use case in app/core:\n{}", problems.join("\n"));
}

/// Only undo builds edits above the model, and only a label tells the stored states apart.
#[test]
fn the_application_uses_intents_and_phases() {
    let rules = [
        (["Edit::", "Changeset::unchecked"].as_slice(), "app/core/src/use_case/undo"),
        (&["ReviewState::"], "app/core/src/text/labels/reviews"),
    ];
    let mut problems = Vec::new();
    for (path, code) in product_code("app/") {
        let names = rules.iter().filter(|(_, place)| !is_in(&path, &[place])).flat_map(|it| it.0);
        problems.extend(names.filter(|it| mentions(&code, it)).map(|it| format!("{path}: {it}")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_package_and_core_module_is_in_the_code_map() {
    let map = fs::read_to_string(root().join("docs/architecture.md")).unwrap();
    for package in ["model/workspace", "model/base", "model/scoring", "sync/node"] {
        let folder = format!("{package}/src/");
        let places = map.lines().filter_map(|it| it.strip_prefix(&format!("| `{folder}")));
        let mapped: BTreeSet<String> = places
            .flat_map(|it| it.split('|').next().unwrap().split('`').step_by(2))
            .map(|it| it.trim_start_matches(&folder).to_owned())
            .collect();
        let missing: Vec<_> = top_level_modules(package).difference(&mapped).cloned().collect();
        assert!(missing.is_empty(), "the code map lacks {missing:?} of {package}");
    }
    for package in sources().iter().filter_map(|it| it.path.strip_suffix("/src/lib.rs")) {
        assert!(map.contains(&format!("`{package}")), "the code map lacks {package}");
    }
}

/// Returns whether the file is a part of the program.
fn is_product(path: &str) -> bool {
    let is_test =
        path.starts_with("tests/") || path.contains("/tests/") || path.ends_with("/tests.rs");
    path.contains("/src/") && !is_test
}

/// Packages and the dependencies that they must not have. A name also stands for those that begin
/// with it.
const FORBIDDEN_DEPENDENCIES: &[(&[&str], &[&str])] = &[
    (
        &["model/workspace", "model/base", "model/scoring", "app/formats"],
        &["muster-sync", "muster-core", "iroh", "rusqlite", "tokio", "getrandom"],
    ),
    (&["sync/node"], &["muster-core", "muster-formats", "automerge"]),
    (
        &[
            "model/workspace",
            "model/base",
            "model/scoring",
            "app/formats",
            "sync/node",
            "app/system",
            "app/core",
            "app/report",
            "app/intake",
            "app/demo",
        ],
        &["egui", "eframe", "ecolor", "clap", "muster-window", "muster-cli"],
    ),
    (&["app/window"], &["muster-cli", "clap"]),
    (&["app/cli"], &["muster-window", "egui", "eframe"]),
];

#[test]
fn packages_depend_downwards_only() {
    for (packages, forbidden) in FORBIDDEN_DEPENDENCIES {
        for package in *packages {
            let manifest = fs::read_to_string(root().join(package).join("Cargo.toml")).unwrap();
            for line in manifest.lines() {
                assert!(
                    !forbidden.iter().any(|it| line.starts_with(it)),
                    "{package} depends on {line}"
                );
            }
        }
    }
}
