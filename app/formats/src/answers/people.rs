//! Matching the people of a table with members: by address, and then by name.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use muster_base::{
    language::COMMON_WORDS,
    names::{is_same_name, without_accents},
    time::Date,
};
use muster_model::content::edit::Contact;

use super::{TableMapping, TableReader, columns, has_word, is_one_of, words};
use crate::table::vocabulary::WORDS;

/// A member whom a table may name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KnownPerson {
    pub name: String,
    /// Mail address; empty if unknown.
    pub address: String,
    /// Whether the user may record answers for them. Colleagues with Muster answer on their own
    /// devices.
    pub is_recordable: bool,
}

/// A person of the table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TablePerson {
    /// The table's name for them, with the address if two have the same name.
    pub label: String,
    /// Mail address; empty if the table has none.
    pub address: String,
    /// The name under which their answers are recorded.
    pub name: String,
    pub found: PersonMatch,
    /// Day of their last submission of a form.
    pub day: Option<Date>,
    /// Hour, minute and second of that submission, in the form's time zone.
    pub time: Option<[i8; 3]>,
}

/// Relation of a person of the table to the members.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PersonMatch {
    /// Found by address or full name, or chosen by the user.
    Certain,
    /// Only a part of the name fits, or the address differs.
    Likely,
    /// They would be added as a guest.
    New,
    /// A member for whom the user can't record.
    NotRecordable,
    /// The user leaves them out.
    LeftOut,
}

pub(super) fn is_address(text: &str) -> bool {
    !text.contains(char::is_whitespace)
        && text.split_once('@').is_some_and(|(_, host)| host.contains('.'))
}

/// Returns whether a form has written `text` in place of a name or address.
pub(super) fn is_anonymous(text: &str) -> bool {
    is_one_of(text, WORDS.anonymous)
}

pub(super) fn asks_for_name(heading: &str) -> bool {
    has_word(heading, WORDS.name) && !is_about_others(heading)
}

/// Returns whether a heading asks for another name or address than the respondent's.
pub(super) fn is_about_others(heading: &str) -> bool {
    has_word(heading, WORDS.other_name)
}

pub(super) fn looks_like_name(text: &str) -> bool {
    text.starts_with(char::is_uppercase)
        && words(text).nth(4).is_none()
        && !text.contains(|it: char| it.is_numeric() || it == '?')
        && !has_word(text, WORDS.not_name)
        && !columns::has_heading_word(text)
}

/// Returns the words of a name, with umlauts and accents as they are typed on a keyboard that has
/// none.
fn words_of_name(name: &str) -> BTreeSet<String> {
    let spell_out = |word: String| {
        let spellings = COMMON_WORDS.plain_spellings.iter();
        without_accents(&spellings.fold(word, |word, (letter, plain)| word.replace(letter, plain)))
    };
    words(name).map(spell_out).collect()
}

/// A cache for looking up names, which a table repeats in every row.
#[derive(Debug)]
pub(super) struct NameIndex {
    /// The [`words_of_name`] of each known person.
    words: Vec<BTreeSet<String>>,
    /// The index of the known person for each name that was looked up.
    found: RefCell<BTreeMap<String, Option<(usize, PersonMatch)>>>,
}

impl NameIndex {
    pub(super) fn new(known: &[KnownPerson]) -> Self {
        let words = known.iter().map(|it| words_of_name(&it.name)).collect();
        Self { words, found: RefCell::default() }
    }
}

impl TableReader<'_> {
    pub(super) fn knows(&self, name: &str) -> bool {
        self.find_by_name(name).is_some()
    }

    /// Returns the only member with this name, in any order of its words, or else with a longer or
    /// shorter form of it.
    pub(super) fn find_by_name(&self, name: &str) -> Option<(&KnownPerson, PersonMatch)> {
        let mut found = self.name_index.found.borrow_mut();
        let (index, how) =
            (*found.entry(name.to_owned()).or_insert_with(|| self.search_name(name)))?;
        Some((self.known.get(index)?, how))
    }

    fn search_name(&self, name: &str) -> Option<(usize, PersonMatch)> {
        if let Some(index) = self.known.iter().position(|it| is_same_name(&it.name, name)) {
            return Some((index, PersonMatch::Certain));
        }
        let given = words_of_name(name.split('@').next()?);
        let mut similar = self.name_index.words.iter().enumerate().filter_map(|(index, own)| {
            let is_longer =
                own.len() > 1 && own.is_subset(&given) && !name.contains(char::is_numeric);
            let found = if *own == given && !is_address(name) {
                PersonMatch::Certain
            } else {
                PersonMatch::Likely
            };
            (!given.is_empty() && given.is_subset(own) || is_longer).then_some((index, found))
        });
        similar.next().filter(|_| similar.next().is_none())
    }

    fn find_by_address(&self, contact: &Contact) -> Option<(&KnownPerson, PersonMatch)> {
        let mut all = self.known.iter().filter(|it| {
            !it.address.is_empty() && it.address.eq_ignore_ascii_case(&contact.address)
        });
        let known = all.next().filter(|_| all.next().is_none())?;
        let names_other =
            self.find_by_name(&contact.name).is_some_and(|(person, _)| person != known);
        Some((known, if names_other { PersonMatch::Likely } else { PersonMatch::Certain }))
    }

    /// Returns a person for each of the distinct `contacts`. Those with different addresses are
    /// different people.
    pub(super) fn match_people(
        &self,
        contacts: &[Contact],
        mapping: &TableMapping,
    ) -> Vec<TablePerson> {
        // The address that each name in use belongs to.
        let mut taken: BTreeMap<String, &str> = contacts
            .iter()
            .filter_map(|it| {
                Some((self.find_by_address(it)?.0.name.to_lowercase(), it.address.as_str()))
            })
            .collect();
        let mut people: Vec<TablePerson> = Vec::new();
        for contact in contacts {
            let mut label = contact.name.clone();
            let address = contact.address.clone();
            let (mut name, mut found) = self.match_person(contact, &people);
            let with_address = format!("{label} ({address})");
            if !address.is_empty()
                && *taken.entry(name.to_lowercase()).or_insert(&contact.address) != address
            {
                name.clone_from(&with_address);
                found = PersonMatch::New;
            }
            if people.iter().any(|it| it.label == label && it.name != name) {
                label = with_address;
            }
            match mapping.people.get(&label) {
                Some(Some(chosen)) => (name, found) = (chosen.clone(), PersonMatch::Certain),
                Some(None) => found = PersonMatch::LeftOut,
                None => {}
            }
            if found != PersonMatch::LeftOut
                && self.known.iter().any(|it| it.name == name && !it.is_recordable)
            {
                found = PersonMatch::NotRecordable;
            }
            people.push(TablePerson { label, address, name, found, day: None, time: None });
        }
        people
    }

    fn match_person(&self, contact: &Contact, earlier: &[TablePerson]) -> (String, PersonMatch) {
        let Contact { name, address } = contact;
        if let Some((known, found)) = self.find_by_address(contact) {
            return (known.name.clone(), found);
        }
        if let Some((known, found)) = self.find_by_name(name) {
            let agrees = address.is_empty()
                || known.address.is_empty()
                || known.address.eq_ignore_ascii_case(address);
            return (known.name.clone(), if agrees { found } else { PersonMatch::Likely });
        }
        let by_address = earlier.iter().find(|it| !address.is_empty() && it.address == *address);
        match by_address.or_else(|| earlier.iter().find(|it| is_same_name(&it.label, name))) {
            Some(same) => (same.name.clone(), same.found),
            None if name.is_empty() => (String::new(), PersonMatch::Certain),
            None => (name.clone(), PersonMatch::New),
        }
    }
}
