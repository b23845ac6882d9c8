//! Twelve sites send the cards of their results to headquarters. Cards have no names of people, and forged and altered
//! ones are refused.

use std::{
    fmt::Write as _,
    fs,
    path::{Path, PathBuf},
    thread,
};

use crate::devices::Device;

const SITES: [&str; 12] = [
    "Antwerp", "Busan", "Callao", "Durban", "Esbjerg", "Fos", "Gdansk", "Haifa", "Izmir", "Jeddah",
    "Kochi", "Lagos",
];
/// Surname of every person at a site.
const SURNAME: &str = "Quillfeather";

/// Opens a review, answers every question with `level`, except those on staffing with level 1, and closes it.
fn answer_review(site: &Device, title: &str, level: usize) {
    site.ok(&["review", "open", title, "--open", "--assign", "me=all"]);
    let questions = site.json(&["framework", "questions"]);
    let mut sheet = "question,level\n".to_owned();
    for it in questions["questions"].as_array().unwrap() {
        let id = it["id"].as_str().unwrap();
        if it["levels"].as_array().is_some_and(|it| it.len() > 1) {
            let level = if id.starts_with("staffing") { 1 } else { level };
            writeln!(sheet, "{id},{level}").unwrap();
        }
    }
    let path = site.dir.with_extension("csv");
    fs::write(&path, sheet).unwrap();
    site.ok(&["answers", "import", path.to_str().unwrap()]);
    site.ok(&["review", "close", "--yes"]);
}

/// Begins the workspace of a site with one review.
fn create_site(folder: &Path, name: &str) -> Device {
    let site = Device::new(folder.join(name));
    site.ok(&["workspace", "create", name, "--me", &format!("Una {SURNAME}")]);
    site.ok(&["assessment", "create", "--title", "Security"]);
    answer_review(&site, "2026 H1", 3);
    site
}

fn export_card(site: &Device, folder: &Path, file: &str, args: &[&str]) -> PathBuf {
    let path = folder.join(file);
    site.ok(&[&["sites", "export", path.to_str().unwrap()], args].concat());
    path
}

/// Creates each of the sites in `folder`, and writes its card to `cards`.
fn export_all_sites(folder: &Path, cards: &Path, options: &[&str]) {
    thread::scope(|scope| {
        for names in SITES.chunks(4) {
            scope.spawn(move || {
                for name in names {
                    let site = create_site(folder, name);
                    export_card(&site, cards, &format!("{name}.card"), options);
                }
            });
        }
    });
}

#[test]
fn headquarters_compares_twelve_sites_and_refuses_forged_cards() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path();
    let (cards, others) = (&folder.join("cards"), &folder.join("others"));
    fs::create_dir(cards).unwrap();
    fs::create_dir(others).unwrap();
    let headquarters = Device::new(folder.join("headquarters"));
    headquarters.ok(&["workspace", "create", "Group", "--me", "Ida"]);
    let code = headquarters.ok(&["sites", "code"]);
    let for_headquarters = ["--for", code.trim()];

    export_all_sites(folder, cards, &for_headquarters);
    let antwerp = Device::new(folder.join("Antwerp"));
    let outdated = others.join("outdated.card");
    fs::rename(cards.join("Antwerp.card"), &outdated).unwrap();
    answer_review(&antwerp, "2026 H2", 4);
    antwerp.ok(&["review", "open", "2027 H1", "--open", "--assign", "me=all"]);
    // The review that was just opened doesn't replace the last result.
    let latest = export_card(&antwerp, cards, "Antwerp.card", &for_headquarters);

    headquarters.ok(&["sites", "import", cards.to_str().unwrap()]);
    let output = headquarters.ok(&["sites"]);
    assert!(SITES.iter().all(|it| output.contains(it)), "{output}");
    assert!(output.contains("out of 12: Staffing 12"), "{output}");
    let changed = output.split("Since last time").nth(1).unwrap();
    assert!(changed.contains("Antwerp: "), "{output}");
    assert!(changed.contains("Leadership 4, before 3"), "{output}");
    assert!(!changed.contains("Busan"), "{output}");
    let sites = headquarters.json(&["sites"]);
    assert_eq!(sites["sites"].as_array().unwrap().len(), SITES.len());
    assert!(!sites.to_string().contains(SURNAME), "{sites}");

    let refusal = |path: &Path| {
        let output = headquarters.run(&["sites", "import", path.to_str().unwrap()]);
        assert_eq!(output.code, 1, "{output:?}");
        output.err
    };
    for (known, why) in [(&outdated, "is older than"), (&latest, "was already added")] {
        let output = headquarters.ok(&["sites", "import", known.to_str().unwrap()]);
        assert!(output.contains("Antwerp: ") && output.contains(why), "{output}");
    }
    let mut bytes = fs::read(&latest).unwrap();
    *bytes.last_mut().unwrap() ^= 1;
    let altered = others.join("altered.card");
    fs::write(&altered, bytes).unwrap();
    assert!(refusal(&altered).contains("it was altered"));
    let busan = Device::new(folder.join("Busan"));
    // Busan's device signs a card that names Antwerp.
    for name in ["Antwerp", "Ant\u{200b}werp"] {
        let as_antwerp = [&for_headquarters[..], &["--site", name, "--force"]].concat();
        let forged = export_card(&busan, others, "forged.card", &as_antwerp);
        let output = headquarters.run(&["sites", "import", forged.to_str().unwrap()]);
        assert!(output.code == 3 && output.err.contains("several devices"), "{output:?}");
        let words = output.out.split("with the site: ").nth(1).unwrap().trim();
        headquarters.ok(&["sites", "remove", name, "--words", words]);
        // Busan's own card was replaced, as that of a site with a new name is.
        headquarters.ok(&["sites", "import", cards.join("Busan.card").to_str().unwrap()]);
    }
    let other_code = busan.ok(&["sites", "code"]);
    let foreign = export_card(&busan, others, "foreign.card", &["--for", other_code.trim()]);
    assert!(refusal(&foreign).contains("written for another code"));
    assert_eq!(headquarters.json(&["sites"]), sites, "the true cards are unchanged");
}

#[test]
fn a_forged_card_that_comes_first_does_not_block_the_true_one() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path();
    let (site, impostor) = (create_site(folder, "Kochi"), create_site(folder, "Forger"));
    let code = site.ok(&["sites", "code"]);
    let import = |author: &Device, file: &str| {
        let path = export_card(author, folder, file, &["--for", code.trim(), "--site", "Kochi"]);
        let output = site.run(&["sites", "import", path.to_str().unwrap()]);
        (output.out.split("with the site: ").nth(1).unwrap().trim().to_owned(), output)
    };
    let (forged, _) = import(&impostor, "forged.card");
    let (genuine, output) = import(&site, "true.card");
    assert_eq!(output.code, 3, "{output:?}");
    assert!(output.err.contains(&forged) && output.err.contains(&genuine), "{output:?}");
    let list = site.ok(&["sites"]);
    assert!([&forged, &genuine].iter().all(|it| list.contains(&format!("Kochi ({it})"))), "{list}");
    assert_eq!(site.run(&["sites", "remove", "Kochi", "--words", "other words"]).code, 2);
    site.ok(&["sites", "remove", "Kochi", "--words", &forged]);
    let left = site.json(&["sites"]);
    assert_eq!(left["sites"].as_array().unwrap().len(), 1, "{left}");
    assert_eq!(left["sites"][0]["verification_words"], genuine.as_str());
    assert!(!site.ok(&["sites"]).contains("several devices"));
}

#[test]
fn a_new_card_of_a_renamed_site_replaces_the_old_one() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path();
    let site = create_site(folder, "Kochi");
    let code = site.ok(&["sites", "code"]);
    site.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    let unfinished = ["--review", "2026 H2", "sites", "export", "-", "--for", code.trim()];
    assert!(site.run(&unfinished).err.contains("no result to share yet"));
    let card = |file: &str, name: &str| {
        let path = export_card(&site, folder, file, &["--for", code.trim(), "--site", name]);
        path.display().to_string()
    };
    // A pipe can be read only once, so the verified bytes must be those that are stored.
    let first = fs::read(card("first.card", "Kochi")).unwrap();
    let output = site.run_with_input(&first, &["sites", "import", "/dev/stdin"]);
    assert_eq!(output.code, 0, "{output:?}");
    assert_eq!(site.json(&["sites"])["sites"][0]["card"]["site"], "Kochi");
    let other_file = folder.join("other.card").display().to_string();
    fs::write(&other_file, "no card").unwrap();
    let output = site.run(&["sites", "import", &card("second.card", "Kochi Port"), &other_file]);
    assert_eq!(output.code, 3, "{output:?}");
    assert!(output.err.contains("other.card: "), "{output:?}");
    let loss = "The card of Kochi gives way to that of Kochi Port";
    assert!(output.err.contains(loss), "{output:?}");
    let again = site.ok(&["sites", "import", folder.join("first.card").to_str().unwrap()]);
    assert!(again.contains(loss), "{again}");
    let sites = site.json(&["sites"])["sites"].take();
    assert_eq!(sites.as_array().unwrap().len(), 1, "{sites}");
    assert_eq!(sites[0]["card"]["site"], "Kochi Port");
}

#[test]
fn the_latest_finished_review_is_exported_and_an_earlier_one_does_not_replace_it() {
    let temp_dir = tempfile::tempdir().unwrap();
    let folder = temp_dir.path();
    let site = Device::new(folder.join("site"));
    site.ok(&["workspace", "create", "Kochi", "--me", "Una"]);
    site.ok(&["assessment", "create", "--title", "Security"]);
    // The first review is revealed, but never closed.
    site.ok(&["review", "open", "2026 H1", "--blind", "--assign", "me=all"]);
    site.ok(&["answer", "S2", "2"]);
    site.ok(&["submit"]);
    site.ok(&["review", "reveal", "--yes"]);
    site.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    site.ok(&["answer", "S2", "4"]);
    site.ok(&["answer", "S3", "4"]);
    site.ok(&["--review", "2026 H2", "review", "close", "--yes"]);
    let code = site.ok(&["sites", "code"]);
    let import = |file: &str, review: &[&str]| {
        let path = export_card(&site, folder, file, &[&["--for", code.trim()], review].concat());
        site.ok(&["sites", "import", path.to_str().unwrap()])
    };
    let answered = || site.json(&["sites"])["sites"][0]["card"]["answered"].take();
    import("latest.card", &[]);
    assert_eq!(answered(), 2);
    let output = import("earlier.card", &["--review", "2026 H1"]);
    assert!(output.contains("is older than"), "{output}");
    assert_eq!(answered(), 2);
}
