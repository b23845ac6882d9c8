//! Pseudonyms in reports: replaces names by roles or removes them, also in texts that people wrote.

mod variants;

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use muster_model::{
    control::history_event::{EventKind, RenamedItem},
    ids::MemberId,
    workspace::{Member, Workspace},
};
use muster_view::text::{i18n::tr, labels};

use self::variants::{NameVariants, is_ordinary_word, name_spellings};
use super::options::PeopleNaming;

/// Minimum length of a part of a name that is replaced in texts.
const MIN_PART: usize = 3;
/// Replacement for names in texts.
// Not translated: a text may be in another language than the report, and English and German share the word.
const HIDDEN_NAME: &str = "[Name]";

/// Names used in a report in place of the real ones.
pub(super) struct Pseudonyms {
    pub(super) naming: PeopleNaming,
    /// Name, role or general term for each member.
    labels: BTreeMap<MemberId, String>,
    /// Names in lower case, longest first, each with its replacement.
    names: Vec<(String, String)>,
    /// Inflected and shortened forms of the names.
    variants: NameVariants,
    /// Words that may identify a person but weren't replaced. `replace_names` collects them as it goes.
    doubtful: RefCell<BTreeSet<String>>,
}

impl Pseudonyms {
    /// Chooses a name for each member of `workspace`.
    pub(super) fn new(workspace: &Workspace, naming: PeopleNaming) -> Self {
        let members: Vec<&Member> = workspace.members.values().collect();
        let display_name = |it: &Member| match naming {
            PeopleNaming::Names => it.name.clone(),
            PeopleNaming::Roles => role_label(&members, it),
            PeopleNaming::Anonymous => tr!("reports-somebody").to_owned(),
        };
        let labels: BTreeMap<MemberId, String> =
            members.iter().map(|it| (it.id, display_name(it))).collect();
        let (mut names, mut former) = (Vec::new(), Vec::new());
        let mut variants = NameVariants::default();
        if naming != PeopleNaming::Names {
            for it in &members {
                let replacement = match naming {
                    PeopleNaming::Names | PeopleNaming::Roles => display_name(it),
                    PeopleNaming::Anonymous => HIDDEN_NAME.to_owned(),
                };
                add_name_and_parts(&mut names, &it.name, &replacement);
                variants.add(&it.name, &replacement);
                for card in &it.devices {
                    add_name(&mut names, &card.name, HIDDEN_NAME);
                }
            }
            for name in former_names(workspace) {
                add_name_and_parts(&mut former, name, HIDDEN_NAME);
                variants.add(name, HIDDEN_NAME);
            }
            for it in workspace.requests.values() {
                add_name_and_parts(&mut names, &it.name, HIDDEN_NAME);
                add_name(&mut names, &it.card.name, HIDDEN_NAME);
            }
            for it in workspace.invites.values() {
                add_name(&mut names, &it.note, HIDDEN_NAME);
            }
        }
        // A part of a former name that is still in use keeps its replacement.
        former.retain(|(name, _)| names.iter().all(|it| it.0 != *name));
        names.append(&mut former);
        // The longest name comes first, so that “Anna Okafor” is found before “Anna”.
        names.sort_by(|a, b| b.0.len().cmp(&a.0.len()).then_with(|| a.cmp(b)));
        names.dedup_by(|a, b| a.0 == b.0);
        Self { naming, labels, names, variants, doubtful: RefCell::default() }
    }

    /// Returns the name of `member`.
    pub(super) fn display_name(&self, member: MemberId) -> String {
        let unknown = || match self.naming {
            PeopleNaming::Names => tr!("reports-somebody-unknown", id = member.short()),
            PeopleNaming::Roles | PeopleNaming::Anonymous => tr!("reports-somebody").to_owned(),
        };
        self.labels.get(&member).cloned().unwrap_or_else(unknown)
    }

    /// Like `display_name`, but empty instead of “Somebody” in an anonymous report. The facts store this form.
    pub(super) fn name_or_empty(&self, member: MemberId) -> String {
        match self.naming {
            PeopleNaming::Names | PeopleNaming::Roles => self.display_name(member),
            PeopleNaming::Anonymous => String::new(),
        }
    }

    /// Returns the words in people's texts that may identify a person but weren't replaced.
    pub(super) fn doubtful(&self) -> Vec<String> {
        self.doubtful.borrow().iter().cloned().collect()
    }

    /// Returns a text that a member wrote, with names replaced.
    pub(super) fn replace_names(&self, text: &str) -> String {
        if self.names.is_empty() {
            return text.to_owned();
        }
        self.doubtful.borrow_mut().extend(self.variants.doubtful(text));
        let mut out = String::with_capacity(text.len());
        let mut rest = text;
        let mut previous = None;
        while let Some(character) = rest.chars().next() {
            let is_in_word = previous.is_some_and(is_word_character);
            let find_name =
                || self.name_at_start(rest).or_else(|| self.variants.variant_at_start(rest));
            if !is_in_word && let Some((len, replacement)) = find_name() {
                let (name, after) = rest.split_at_checked(len).unwrap_or((rest, ""));
                let before = text.strip_suffix(rest).unwrap_or("");
                if variants::is_verb_at_start(before, name, after) {
                    self.doubtful.borrow_mut().insert(name.to_owned());
                    out.push_str(name);
                } else {
                    out.push_str(replacement);
                }
                previous = name.chars().next_back();
                rest = after;
            } else {
                out.push(character);
                previous = Some(character);
                rest = rest.strip_prefix(character).unwrap_or("");
            }
        }
        // An address identifies its owner, even if the names in it were replaced.
        let addresses = out.split_whitespace().filter(|it| is_mail_address(it));
        self.doubtful.borrow_mut().extend(addresses.map(str::to_owned));
        out
    }

    /// Returns the length in bytes of the longest name at the start of `text`, and its replacement.
    fn name_at_start(&self, text: &str) -> Option<(usize, &str)> {
        self.names.iter().find_map(|(name, replacement)| {
            let len = name_length(text, name)?;
            let next = text.split_at_checked(len)?.1.chars().next();
            let is_part_of_word = next.is_some_and(is_word_character)
                && name.chars().next_back().is_some_and(is_word_character);
            let is_ordinary = text.chars().next().is_some_and(char::is_lowercase)
                && name.split_whitespace().all(is_ordinary_word);
            (!is_part_of_word && !is_ordinary).then_some((len, replacement.as_str()))
        })
    }
}

/// Returns the other names that members have had. These include current names if `workspace` has those of a closed
/// review.
fn former_names(workspace: &Workspace) -> impl Iterator<Item = &str> {
    let renamings = workspace.events.iter().filter_map(|line| {
        let EventKind::Renamed { what, from, to } = &line.what.kind else { return None };
        let is_person = matches!(what, RenamedItem::Oneself | RenamedItem::Member);
        let is_shown = workspace.members.values().any(|it| it.name == *to);
        is_person.then(|| from.iter().chain((!is_shown).then_some(to)))
    });
    renamings.flatten().map(String::as_str)
}

fn is_mail_address(word: &str) -> bool {
    word.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

/// Returns whether `character` belongs to a word that ends at a space or punctuation.
///
/// Chinese, Japanese, Korean, Thai and Lao put no spaces between words, so in these scripts a name is matched whatever
/// surrounds it.
fn is_word_character(character: char) -> bool {
    let has_no_spaces = matches!(character,
        '\u{0E00}'..='\u{0EFF}' | '\u{2E80}'..='\u{9FFF}' | '\u{AC00}'..='\u{D7AF}' | '\u{20000}'..='\u{3FFFF}');
    character.is_alphanumeric() && !has_no_spaces
}

/// Returns the length in bytes of `name`, which is in lower case, at the start of `text`; `None` if `text` doesn't
/// begin with it.
fn name_length(text: &str, name: &str) -> Option<usize> {
    let mut wanted = name.chars();
    let mut next = wanted.next();
    let mut len = 0;
    for character in text.chars() {
        if next.is_none() {
            break;
        }
        for lower_case in character.to_lowercase() {
            if next != Some(lower_case) {
                return None;
            }
            next = wanted.next();
        }
        len += character.len_utf8();
    }
    next.is_none().then_some(len)
}

/// Returns the role of `member`, with a number if several of `members` have it.
fn role_label(members: &[&Member], member: &Member) -> String {
    let role = labels::role(member.role);
    let same_role = || members.iter().filter(|it| it.role == member.role);
    match same_role().position(|it| it.id == member.id) {
        Some(index) if same_role().count() > 1 => format!("{role} {}", index + 1),
        Some(_) | None => role.to_owned(),
    }
}

/// Adds `name`, unless it is so short that it may be a common word.
fn add_name(names: &mut Vec<(String, String)>, name: &str, replacement: &str) {
    let name = name.trim().to_lowercase();
    if name.chars().count() >= MIN_PART {
        names.push((name, replacement.to_owned()));
    }
}

/// Adds `name` in each spelling, its first and last names, and forms with initials.
fn add_name_and_parts(names: &mut Vec<(String, String)>, name: &str, replacement: &str) {
    for name in name_spellings(name) {
        // A name may have two letters, but a part of a name with two letters is too often a common word.
        let whole = name.trim().to_lowercase();
        if whole.chars().count() > 1 {
            names.push((whole, replacement.to_owned()));
        }
        for part in name.split(|it: char| !it.is_alphanumeric()) {
            add_name(names, part, replacement);
        }
        names.extend(
            variants::with_initials(&name).into_iter().map(|it| (it, replacement.to_owned())),
        );
    }
}
