//! The OSCAL documents given to an import, and the search for those that a profile imports.

use std::collections::BTreeSet;

use muster_model::framework::parse::tree::LocatedValue;

use super::selection::known_controls;
use crate::{ImportError, ImportProblem, SourceFile};

/// A catalog or a profile, and the file it is in.
#[derive(Clone, Copy)]
pub(super) struct OscalDocument<'a> {
    pub(super) file: &'a SourceFile<'a>,
    pub(super) root: &'a LocatedValue,
    pub(super) is_profile: bool,
}

impl<'a> OscalDocument<'a> {
    /// Returns the document in a file, if it holds a catalog or a profile.
    pub(super) fn from_tree(file: &'a SourceFile<'a>, tree: &'a LocatedValue) -> Option<Self> {
        let document =
            |key: &str, is_profile| Some(Self { file, root: tree.get(key)?, is_profile });
        document("profile", true).or_else(|| document("catalog", false))
    }

    pub(super) fn title(&self) -> &'a str {
        self.root.get("metadata").map_or("", |it| it.text_at("title"))
    }

    /// Returns the file name without folders.
    pub(super) fn file_name(&self) -> &'a str {
        self.file.path.rsplit(['/', '\\']).next().unwrap_or_default()
    }
}

/// All given documents.
pub(super) struct OscalSources<'a>(pub(super) Vec<OscalDocument<'a>>);

impl<'a> OscalSources<'a> {
    pub(super) fn get(&self, index: usize) -> Option<OscalDocument<'a>> {
        self.0.get(index).copied()
    }

    /// Returns the one profile that no other profile imports.
    ///
    /// # Errors
    ///
    /// Returns an error if there are several, or if the profiles import each other.
    pub(super) fn top_profile(&self) -> Result<usize, ImportError> {
        let profiles = || self.0.iter().enumerate().filter(|(_, it)| it.is_profile);
        let mut imported: Vec<usize> = Vec::new();
        for (index, profile) in profiles() {
            let hrefs = import_links(profile.root);
            imported
                .extend(hrefs.filter_map(|it| {
                    self.find_by_name(index, &import_addresses(profile.root, it))
                }));
        }
        let tops: Vec<(usize, &OscalDocument<'_>)> =
            profiles().filter(|(index, _)| !imported.contains(index)).collect();
        let path = profiles().next().map_or("", |(_, it)| it.file.path);
        match tops.as_slice() {
            [(only, _)] => Ok(*only),
            [] => {
                let (what, hint) =
                    ("these OSCAL profiles import each other in a circle", CIRCULAR_IMPORT_HINT);
                Err(ImportError::Unsound(ImportProblem::new(path, None, what, hint)))
            }
            several => {
                let names: Vec<&str> =
                    several.iter().take(8).map(|(_, it)| it.file_name()).collect();
                let what = format!(
                    "there are {} OSCAL profiles here that do not build on one another: {}",
                    several.len(),
                    names.join(", ")
                );
                let hint = "import one of them at a time, with the files that it imports";
                Err(ImportError::NoFramework(ImportProblem::new(path, None, what, hint)))
            }
        }
    }

    /// Finds the document that the profile at index `from` imports. Returns its index, and whether its file name
    /// differs from the one in the import.
    pub(super) fn find_import(&self, from: usize, import: &LocatedValue) -> Option<(usize, bool)> {
        let profile = self.0.get(from)?;
        let addresses = import_addresses(profile.root, import.text_at("href"));
        if let Some(found) = self.find_by_name(from, &addresses) {
            return Some((found, false));
        }
        // No file name matches. If exactly one catalog isn't matched by any import, it may be the wanted file, renamed
        // after the download.
        let mut others = self.0.iter().enumerate().filter(|(index, it)| {
            *index != from && !it.is_profile && !self.is_imported_by_name(*index)
        });
        let (only, None) = (others.next()?.0, others.next()) else { return None };
        // An address like `#UUID` names no file, so any catalog fits it.
        let has_no_name = addresses.iter().all(|it| it.starts_with('#'));
        // The word that comes last decides: `profiles/nist_catalog.json` means a catalog.
        let is_catalog = addresses.iter().any(|it| {
            let (catalog, profile) = (it.rfind("catalog"), it.rfind("profile"));
            catalog.is_some() && catalog > profile
        });
        let catalog = self.0.get(only)?;
        let fits = has_no_name || (is_catalog && has_imported_control(catalog.root, import));
        fits.then_some((only, !has_no_name))
    }

    /// Returns whether a profile imports the document at `target` by name.
    fn is_imported_by_name(&self, target: usize) -> bool {
        self.0.iter().enumerate().filter(|(_, it)| it.is_profile).any(|(index, profile)| {
            import_links(profile.root).any(|href| {
                self.find_by_name(index, &import_addresses(profile.root, href)) == Some(target)
            })
        })
    }

    /// Finds the document whose path matches one of the addresses best, other than the one at index `from`.
    fn find_by_name(&self, from: usize, addresses: &[String]) -> Option<usize> {
        let (mut best, mut best_score) = (None, 0);
        for (index, document) in self.0.iter().enumerate().filter(|(index, _)| *index != from) {
            let score =
                addresses.iter().map(|it| match_score(document.file.path, it)).max().unwrap_or(0);
            if score > best_score {
                (best, best_score) = (Some(index), score);
            }
        }
        best
    }
}

/// Returns whether a catalog has any of the controls that an import names.
fn has_imported_control(catalog: &LocatedValue, import: &LocatedValue) -> bool {
    let selections = import.list_at("include-controls").iter();
    let mut ids = selections.flat_map(|it| it.text_list("with-ids")).peekable();
    let known = known_controls(catalog, None);
    let known: BTreeSet<&str> = known.iter().map(|it| it.id).collect();
    ids.peek().is_none() || ids.any(|it| known.contains(it))
}

/// Maximum number of imports of a profile.
pub(super) const MAX_IMPORTS: usize = 200;

fn import_links(profile: &LocatedValue) -> impl Iterator<Item = &str> {
    profile.list_at("imports").iter().take(MAX_IMPORTS).map(|it| it.text_at("href"))
}

/// Hint for profiles that import themselves.
pub(super) const CIRCULAR_IMPORT_HINT: &str = "take the files as they were published";

/// Returns the addresses of an import. An `href` like `#UUID` refers to a resource in the profile's `back-matter`,
/// which lists the addresses.
fn import_addresses(profile: &LocatedValue, href: &str) -> Vec<String> {
    let Some(uuid) = href.strip_prefix('#') else { return vec![readable_address(href)] };
    let resources =
        profile.get("back-matter").map(|it| it.list_at("resources")).unwrap_or_default();
    let resource = resources.iter().find(|it| it.text_at("uuid") == uuid);
    let links = resource.map(|it| it.list_at("rlinks")).unwrap_or_default();
    let links: Vec<String> = links.iter().map(|it| readable_address(it.text_at("href"))).collect();
    if links.is_empty() { vec![href.to_owned()] } else { links }
}

/// Returns an address without its query, and with decoded spaces.
fn readable_address(href: &str) -> String {
    let path = href.split(['?', '#']).next().unwrap_or_default();
    path.replace("%20", " ").replace('\\', "/")
}

/// Returns how well the path of a file matches an address: 0 if not at all, 1 if only the names without extension
/// match, 2 if the file names match, and 1 more for each matching folder.
fn match_score(path: &str, address: &str) -> usize {
    let path: Vec<&str> = path.rsplit(['/', '\\']).collect();
    let address: Vec<&str> = address.rsplit('/').collect();
    let pairs = path.iter().zip(&address);
    let same = pairs.take_while(|(one, other)| one.eq_ignore_ascii_case(other)).count();
    if same > 0 {
        return same + 1;
    }
    let stem = file_stem(path.first().copied().unwrap_or_default());
    let address_stem = file_stem(address.first().copied().unwrap_or_default());
    // In `catalogs/nist/catalog.json`, the folder names the catalog.
    let folder = address.get(1).map(|it| file_stem(it)).filter(|_| is_generic_name(&address_stem));
    usize::from(!stem.is_empty() && (stem == address_stem || folder == Some(stem)))
}

fn is_generic_name(stem: &str) -> bool {
    ["catalog", "profile"].contains(&stem)
}

/// Returns a file name without its extension, and without the ending `-min` of compact editions.
fn file_stem(name: &str) -> String {
    let lower = name.to_lowercase();
    let known = [".json", ".xml", ".yaml", ".yml"];
    let stem = known.iter().find_map(|it| lower.strip_suffix(it)).unwrap_or(&lower);
    stem.strip_suffix("-min").unwrap_or(stem).to_owned()
}

/// Returns the error for a file that a profile imports and that isn't there. `control_count` is the number of controls
/// chosen from it by id.
pub(super) fn missing_import(
    profile: OscalDocument<'_>,
    import: &LocatedValue,
    control_count: usize,
) -> ImportError {
    let href = import.text_at("href");
    let addresses = import_addresses(profile.root, href);
    let extension = profile.file_name().rsplit('.').next().unwrap_or_default();
    let address = addresses.iter().find(|it| it.ends_with(extension)).or(addresses.first());
    let address = address.map_or("", String::as_str);
    let parts: Vec<&str> = address.rsplit('/').take(2).collect();
    let name = match parts.as_slice() {
        [name, folder, ..] if is_generic_name(&file_stem(name)) => format!("{folder}/{name}"),
        [name, ..] => (*name).to_owned(),
        [] => String::new(),
    };
    let short: String = name.chars().filter(|it| !it.is_control()).take(120).collect();
    let has_name = !short.is_empty() && !short.starts_with('#');
    let chosen = match control_count {
        0 => "controls".to_owned(),
        1 => "1 control".to_owned(),
        n => format!("{n} controls"),
    };
    let what = if has_name {
        format!("this OSCAL profile chooses {chosen} from “{short}”, which is not here")
    } else {
        format!("this OSCAL profile chooses {chosen} of a catalog that is not here")
    };
    let hint = if address.starts_with("http") {
        format!("import it together with that file, from {address}")
    } else if has_name {
        "import it together with that file: name both, or put them into one folder".to_owned()
    } else {
        "import it together with its catalog: put both files into one folder".to_owned()
    };
    ImportError::NoFramework(ImportProblem::new(profile.file.path, None, what, hint))
}

#[cfg(test)]
mod tests {
    use super::match_score;

    #[test]
    fn a_file_fits_an_address_by_name_by_stem_or_by_folder() {
        for (path, address, expected) in [
            ("b.json", "b.json", 2),
            ("x/b.json", "../x/b.json", 3),
            ("nist-min.json", "https://a.org/json/nist.json", 1),
            ("nist.xml", "../xml/nist.json", 1),
            ("test_b.json", "trestle://profiles/test_b/profile.json", 1),
            ("profiles/test_b/profile.json", "trestle://profiles/test_b/profile.json", 4),
            ("b.json", "onlyb.json", 0),
            ("b.json", "#x", 0),
        ] {
            assert_eq!(match_score(path, address), expected, "{path} {address}");
        }
    }
}
