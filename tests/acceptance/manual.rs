//! The manual in `docs`: its links, and the names that it quotes.

use std::{fs, path::PathBuf};

use crate::{
    languages::{find_files, root},
    support::devices::{FRAMEWORK, start_review},
};

fn pages() -> Vec<PathBuf> {
    let mut pages = Vec::new();
    find_files(&root().join("docs"), "md", &mut pages);
    pages
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

fn quoted(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// Returns the name under which GitHub links to a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|it| it.is_alphanumeric() || matches!(it, ' ' | '-'));
    kept.collect::<String>().trim().to_lowercase().replace(' ', "-")
}

#[test]
fn every_link_leads_to_a_file_and_its_heading() {
    let mut broken = Vec::new();
    for page in pages().into_iter().chain(["README.md", "CHANGELOG.md"].map(|it| root().join(it))) {
        let text = fs::read_to_string(&page).unwrap();
        let links = text.split("](").skip(1).filter_map(|it| it.split(')').next());
        for link in links.filter(|it| !it.starts_with("https://")) {
            let (file, heading) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            let has_heading = || {
                let text = fs::read_to_string(&target).unwrap();
                text.lines().any(|it| it.starts_with('#') && anchor(it) == heading)
            };
            if !target.exists() || !heading.is_empty() && !has_heading() {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn the_readme_lists_every_page() {
    let readme = read("README.md");
    for page in pages() {
        let link = format!("](docs/{})", page.file_name().unwrap().display());
        assert!(readme.contains(&link), "{link}");
    }
}

#[test]
fn every_test_of_a_law_exists() {
    let mut files = Vec::new();
    find_files(&root().join("tests/laws"), "rs", &mut files);
    find_files(&root().join("tests/acceptance"), "rs", &mut files);
    let code: String = files.iter().map(|it| fs::read_to_string(it).unwrap()).collect();
    let laws = read("tests/laws/main.rs");
    let names: Vec<&str> = quoted(laws.split_once("Laws 7 and 8").unwrap().0).collect();
    let missing: Vec<_> = names.iter().filter(|it| !code.contains(&format!("fn {it}("))).collect();
    assert!(names.len() > 30 && missing.is_empty(), "{missing:?}");
}

#[test]
fn every_listed_json_key_is_printed() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["answer", "S2", "1"]);
    ana.ok(&["check", "T5", "1", "--tested", "The restore failed."]);
    ana.ok(&["action", "add", "Test a restore"]);
    let page = read("docs/scripts.md");
    let rows: Vec<&str> = page.lines().filter(|it| it.starts_with("| `")).collect();
    assert!(rows.len() > 10);
    for row in rows {
        let words: Vec<&str> = quoted(row).collect();
        let args: Vec<&str> = words[0].split(' ').chain(["--json"]).collect();
        let printed: serde_json::Value = serde_json::from_str(&ana.run(&args).out).unwrap();
        let value = &printed[words[1]];
        let item = value.get(0).unwrap_or(value);
        assert!(words[2..].iter().all(|it| item.get(it).is_some()), "{row}: {item}");
    }
}
