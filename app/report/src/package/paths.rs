//! The paths of attachments in a package.
//!
//! **Invariant:** a path is a folder and a name of letters, digits and hyphens, with at most one
//! dot. The name ends in a number, so it is no device on Windows, and no two paths are equal if
//! case is ignored.

use std::collections::BTreeSet;

/// Maximum length of a subject or a title in a name, in bytes. Windows limits the length of the
/// whole path.
const MAX_PART: usize = 50;
/// Maximum length of an extension.
const MAX_EXTENSION: usize = 8;

/// Gives each attachment a path of its own.
pub(super) struct PackagePaths {
    folder: &'static str,
    /// The words of people's names, in lower case.
    names: BTreeSet<String>,
    /// The names so far, without extensions and case.
    taken: BTreeSet<String>,
}

impl PackagePaths {
    pub(super) fn new<'a>(folder: &'static str, people: impl Iterator<Item = &'a str>) -> Self {
        let names = people.flat_map(words).map(str::to_lowercase).collect();
        Self { folder, names, taken: BTreeSet::new() }
    }

    /// Returns a new path for a file about `subject`. People's names are taken out of `title` and
    /// `extension`, which come from the file's own name.
    pub(super) fn add(&mut self, subject: &str, title: &str, extension: &str) -> String {
        let is_no_name = |word: &&str| !self.names.contains(&word.to_lowercase());
        let stem = join_words(words(subject)) + &join_words(words(title).filter(is_no_name));
        let is_usable = (1..=MAX_EXTENSION).contains(&extension.len())
            && extension.bytes().all(|it| it.is_ascii_alphanumeric())
            && is_no_name(&extension);
        let extension =
            if is_usable { format!(".{}", extension.to_lowercase()) } else { String::new() };
        let mut number = 1_usize;
        // Some letters, such as the Greek sigma, have two lower-case forms.
        while !self.taken.insert(format!("{stem}{number}").to_lowercase().to_uppercase()) {
            number += 1;
        }
        format!("{}/{stem}{number}{extension}", self.folder)
    }
}

/// Splits the name of a file before its extension, which may be empty.
pub(super) fn split_name(name: &str) -> (&str, &str) {
    name.rsplit_once('.').unwrap_or((name, ""))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())
}

/// Joins the first `words` that fit, each followed by a hyphen.
fn join_words<'a>(words: impl Iterator<Item = &'a str>) -> String {
    let mut out = String::new();
    for word in words {
        if out.len() + word.len() > MAX_PART {
            break;
        }
        out.extend([word, "-"]);
    }
    out
}

#[cfg(test)]
mod tests {
    use muster_system::output_files::is_device_name;

    use super::*;

    #[test]
    fn any_three_hostile_pieces_give_a_safe_path_of_its_own() {
        let long = "ü".repeat(200);
        let pieces = [
            "", "..", ".", "/", "\\", "C:", "CON", "nul", "COM", "LPT²", "1", "-", " ", "\0",
            "\u{202e}", "a", "A", "σ", "ς", ".txt", ":hidden", " Quilla ", ".marsh", &long,
        ];
        let mut seen = BTreeSet::new();
        let mut paths = PackagePaths::new("evidence", ["Quilla Marsh"].into_iter());
        for (first, second) in pieces.iter().flat_map(|it| pieces.map(|other| (it, other))) {
            for third in pieces {
                let hostile = format!("{first}{second}{third}");
                let (title, extension) = split_name(&hostile);
                let subject = hostile.replace("Quilla", "").replace("marsh", "");
                let path = paths.add(&subject, title, extension);
                let name = path.strip_prefix("evidence/").unwrap();
                assert!(name.chars().all(|it| it.is_alphanumeric() || "-.".contains(it)), "{path}");
                assert!(
                    name.starts_with(char::is_alphanumeric)
                        && name.ends_with(char::is_alphanumeric),
                    "{path}"
                );
                assert!(
                    !path.contains("..") && !is_device_name(name) && path.len() < 140,
                    "{path}"
                );
                assert!(words(name).all(|it| it != "Quilla" && it != "marsh"), "{path}");
                assert!(seen.insert(path.to_uppercase()), "{path} comes twice");
            }
        }
        assert_eq!(paths.add("A.5.1 Policies", "", "PDF"), "evidence/A-5-1-Policies-1.pdf");
    }
}
