//! Selection of controls by a profile: by id, by pattern, and optionally with the controls below them.

use std::collections::BTreeSet;

use muster_model::framework::parse::tree::LocatedValue;

use crate::build::ImportNotes;

/// Maximum number of patterns in a selection.
const MAX_PATTERNS: usize = 200;
/// Maximum length of a pattern, in bytes.
const MAX_PATTERN_LENGTH: usize = 80;

/// A control that can be chosen, with the ids of the controls above it.
pub(super) struct KnownControl<'a> {
    pub(super) id: &'a str,
    ancestors: Vec<&'a str>,
}

/// Returns the controls of a catalog, or only those among `chosen`.
pub(super) fn known_controls<'a>(
    catalog: &'a LocatedValue,
    chosen: Option<&BTreeSet<String>>,
) -> Vec<KnownControl<'a>> {
    fn walk<'a>(value: &'a LocatedValue, ancestors: &[&'a str], out: &mut Vec<KnownControl<'a>>) {
        value.list_at("groups").iter().for_each(|it| walk(it, ancestors, out));
        for control in value.list_at("controls") {
            let id = control.text_at("id");
            out.push(KnownControl { id, ancestors: ancestors.to_vec() });
            let mut path = ancestors.to_vec();
            path.push(id);
            walk(control, &path, out);
        }
    }
    let mut out = Vec::new();
    walk(catalog, &[], &mut out);
    out.retain(|it| chosen.is_none_or(|chosen| chosen.contains(it.id)));
    out
}

/// Returns the ids that the `imports` entries of a profile choose, including ids that aren't in `known`.
pub(super) fn controls_chosen_by(
    imports: &[&LocatedValue],
    known: &[KnownControl<'_>],
    notes: &mut ImportNotes,
) -> BTreeSet<String> {
    let mut chosen = BTreeSet::new();
    for import in imports {
        let (included, excluded) =
            (import.list_at("include-controls"), import.list_at("exclude-controls"));
        let mut ids: BTreeSet<String> = BTreeSet::new();
        // An import without a selection includes all controls.
        if import.get("include-all").is_some() || included.is_empty() {
            ids.extend(known.iter().map(|it| it.id.to_owned()));
        }
        for selection in included {
            ids.extend(select_controls(selection, known));
        }
        for selection in excluded {
            for id in select_controls(selection, known) {
                ids.remove(&id);
            }
        }
        for selection in included.iter().chain(excluded) {
            note_unmatched_patterns(selection, known, notes);
        }
        chosen.extend(ids);
    }
    chosen
}

/// Notes patterns that match no control, and patterns beyond the limit.
fn note_unmatched_patterns(
    selection: &LocatedValue,
    known: &[KnownControl<'_>],
    notes: &mut ImportNotes,
) {
    let count = selection.list_at("matching").len();
    if count > MAX_PATTERNS {
        let what = format!("only the first {MAX_PATTERNS} of {count} patterns are read");
        notes.add_note("imports", what);
    }
    for pattern in id_patterns(selection)
        .filter(|it| !known.iter().any(|control| matches_pattern(it, control.id)))
    {
        let short: String = pattern.chars().take(60).collect();
        let what = if pattern.len() > MAX_PATTERN_LENGTH {
            format!("a pattern of more than {MAX_PATTERN_LENGTH} characters isn't read: “{short}…”")
        } else {
            format!("no control fits the pattern “{short}”")
        };
        notes.add_note("imports", what);
    }
}

fn id_patterns(selection: &LocatedValue) -> impl Iterator<Item = &str> {
    selection.list_at("matching").iter().take(MAX_PATTERNS).map(|it| it.text_at("pattern"))
}

/// Returns whether an id matches a pattern, in which `*` stands for any text and `?` for one character.
fn matches_pattern(pattern: &str, id: &str) -> bool {
    if pattern.len() > MAX_PATTERN_LENGTH {
        return false;
    }
    let (pattern, id): (Vec<char>, Vec<char>) = (pattern.chars().collect(), id.chars().collect());
    let (mut id_index, mut pattern_index) = (0, 0);
    // Position of the last star, and the end of the part of the id that it matches.
    let mut star: Option<(usize, usize)> = None;
    while let Some(letter) = id.get(id_index) {
        match pattern.get(pattern_index) {
            Some('*') => {
                star = Some((pattern_index, id_index));
                pattern_index += 1;
            }
            Some(it) if it == letter || *it == '?' => {
                (id_index, pattern_index) = (id_index + 1, pattern_index + 1);
            }
            Some(_) | None => {
                let Some((star_index, matched_to)) = star else { return false };
                star = Some((star_index, matched_to + 1));
                (id_index, pattern_index) = (matched_to + 1, star_index + 1);
            }
        }
    }
    pattern.get(pattern_index..).is_some_and(|it| it.iter().all(|it| *it == '*'))
}

/// Returns the ids that one selection names or matches.
fn select_controls(selection: &LocatedValue, known: &[KnownControl<'_>]) -> BTreeSet<String> {
    let ids = selection.text_list("with-ids").into_iter();
    let mut out: BTreeSet<String> = ids.map(str::to_owned).collect();
    for pattern in id_patterns(selection) {
        out.extend(
            known.iter().filter(|it| matches_pattern(pattern, it.id)).map(|it| it.id.to_owned()),
        );
    }
    if selection.text_at("with-child-controls") == "yes" {
        let children =
            known.iter().filter(|it| it.ancestors.iter().any(|ancestor| out.contains(*ancestor)));
        let children: Vec<String> = children.map(|it| it.id.to_owned()).collect();
        out.extend(children);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::matches_pattern;

    #[test]
    fn a_star_matches_any_text_and_a_question_mark_one_character() {
        for (pattern, id) in
            [("ac-*", "ac-2.1"), ("*", "x"), ("?c-2", "ac-2"), ("*-2*", "ac-2.1"), ("ac-2", "ac-2")]
        {
            assert!(matches_pattern(pattern, id), "{pattern} {id}");
        }
        for (pattern, id) in [("ac-*", "au-2"), ("ac-?", "ac-12"), ("", "x"), ("a*b", "abc")] {
            assert!(!matches_pattern(pattern, id), "{pattern} {id}");
        }
        assert!(
            !matches_pattern(&"*a".repeat(40), &"a".repeat(39)),
            "a hostile pattern is still cheap"
        );
    }
}
