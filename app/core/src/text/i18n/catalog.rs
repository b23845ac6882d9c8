//! The messages of one language. Those of an area are parsed when the first of them is used.
//! Messages without arguments are formatted once and cached.

use std::{
    borrow::Cow,
    sync::{LazyLock, OnceLock},
};

use fluent_bundle::{FluentArgs, FluentResource, concurrent::FluentBundle};
use fluent_syntax::ast::Entry;
use muster_base::include_languages;

use super::Locale;

/// The message files of one area.
struct MessageArea {
    /// Name of the files. Each key in them begins with it.
    name: &'static str,
    /// The file of each language.
    sources: [&'static str; Locale::COUNT],
}

macro_rules! area {
    ($name:literal) => {
        MessageArea {
            name: $name,
            sources: include_languages!(
                include_str,
                "../../../../../assets/locales",
                concat!($name, ".ftl")
            ),
        }
    };
}

/// All areas, sorted by name. The English sentences of `errors` are in the code.
const AREAS: &[MessageArea] = &[
    area!("advice"),
    area!("agree"),
    area!("answer"),
    area!("ask"),
    area!("board"),
    area!("brief"),
    area!("bundles"),
    area!("caution"),
    area!("charts"),
    area!("collect"),
    area!("command"),
    area!("compare"),
    area!("conflicts"),
    area!("continue"),
    area!("correct"),
    area!("delivery"),
    area!("details"),
    area!("dropped"),
    area!("early"),
    area!("errors"),
    area!("explain"),
    area!("files"),
    area!("folder"),
    area!("frameworks"),
    area!("help"),
    area!("home"),
    area!("invite"),
    area!("join"),
    area!("labels"),
    area!("mapping"),
    area!("new-review"),
    area!("notes"),
    area!("overview"),
    area!("package"),
    area!("page"),
    area!("people"),
    area!("plan"),
    area!("questions"),
    area!("removals"),
    area!("reply"),
    area!("report"),
    area!("reports"),
    area!("results"),
    area!("rights"),
    area!("safety"),
    area!("settings"),
    area!("shell"),
    area!("sites"),
    area!("slides"),
    area!("state"),
    area!("status"),
    area!("step"),
    area!("succession"),
    area!("tables"),
    area!("targets"),
    area!("versions"),
    area!("welcome"),
    area!("why"),
    area!("widgets"),
];

/// Returns the position in [`AREAS`] of the area that `key` belongs to.
fn area_of(key: &str) -> Option<usize> {
    // The area is the last one whose name is sorted before the key. In `report-title`, the hyphen
    // is sorted before the `s` of `reports`.
    AREAS.partition_point(|it| it.name < key).checked_sub(1)
}

/// The messages of one area in one language.
struct AreaMessages {
    /// Each key, in order, with its message once that was formatted without arguments; `None` if it
    /// needs some.
    plain: Vec<(String, OnceLock<Option<String>>)>,
    bundle: FluentBundle<FluentResource>,
}

impl AreaMessages {
    fn read(area: &MessageArea, language: Locale) -> Self {
        let source = language.pick(area.sources);
        let transform: fn(&str) -> Cow<'_, str> =
            if language == Locale::Pseudo { accented } else { join_lines };
        let mut bundle =
            FluentBundle::new_concurrent(language.code().parse().into_iter().collect());
        // Marks of the writing direction around arguments would be drawn as boxes.
        bundle.set_use_isolating(false);
        bundle.set_transform(Some(transform));
        // Messages that can't be parsed are left out here. A test finds them.
        let read = FluentResource::try_new(source.to_owned());
        let resource = read.unwrap_or_else(|(parsed, _)| parsed);
        let keys = resource.entries().filter_map(|entry| {
            let Entry::Message(it) = entry else { return None };
            Some((it.id.name.to_owned(), OnceLock::new()))
        });
        let mut plain: Vec<_> = keys.collect();
        plain.sort_unstable_by(|(one, _), (other, _)| one.cmp(other));
        bundle.add_resource_overriding(resource);
        Self { plain, bundle }
    }
}

/// The messages of one language.
pub(super) struct MessageCatalog {
    language: Locale,
    /// The messages of each of [`AREAS`], once they are read.
    areas: [OnceLock<AreaMessages>; AREAS.len()],
}

impl MessageCatalog {
    /// Returns the messages of `language`.
    pub(super) fn new(language: Locale) -> &'static Self {
        static CATALOGS: LazyLock<[MessageCatalog; Locale::COUNT]> =
            LazyLock::new(|| Locale::ALL.map(MessageCatalog::unparsed));
        static PSEUDO: MessageCatalog = MessageCatalog::unparsed(Locale::Pseudo);
        if language == Locale::Pseudo { &PSEUDO } else { language.pick(CATALOGS.each_ref()) }
    }

    /// Returns a catalog of which no area is parsed yet.
    const fn unparsed(language: Locale) -> Self {
        Self { language, areas: [const { OnceLock::new() }; AREAS.len()] }
    }

    /// Returns the messages of the area at `position` in [`AREAS`]; the first call reads them.
    fn area(&self, position: usize) -> Option<&AreaMessages> {
        let area = AREAS.get(position)?;
        Some(self.areas.get(position)?.get_or_init(|| AreaMessages::read(area, self.language)))
    }

    /// Returns a message that has no arguments.
    pub(super) fn plain(&'static self, key: &str) -> Option<&'static str> {
        let plain = &self.area(area_of(key)?)?.plain;
        let (_, message) =
            plain.get(plain.binary_search_by(|(known, _)| known.as_str().cmp(key)).ok()?)?;
        message.get_or_init(|| self.format(key, None)).as_deref()
    }

    /// Returns a message with `args`.
    pub(super) fn with(&self, key: &str, args: &FluentArgs<'_>) -> Option<String> {
        self.format(key, Some(args))
    }

    /// Returns an English sentence that is no message. The pseudo locale changes it as it does a
    /// message.
    pub(super) fn untranslated(&self, english: String) -> String {
        if self.language == Locale::Pseudo { format!("[{}]", accented(&english)) } else { english }
    }

    /// Returns the message `key` with `args`; `None` if there is no such message, or an argument is
    /// missing.
    fn format(&self, key: &str, args: Option<&FluentArgs<'_>>) -> Option<String> {
        let bundle = &self.area(area_of(key)?)?.bundle;
        let message = bundle.get_message(key)?;
        let mut errors = Vec::new();
        let text = bundle.format_pattern(message.value()?, args, &mut errors);
        if !errors.is_empty() {
            return None;
        }
        Some(if self.language == Locale::Pseudo { format!("[{text}]") } else { text.into_owned() })
    }
}

/// Joins the lines of a message. Line breaks in the message files only keep their lines short.
fn join_lines(text: &str) -> Cow<'_, str> {
    if text.contains('\n') { Cow::Owned(text.replace('\n', " ")) } else { Cow::Borrowed(text) }
}

/// Produces the pseudo locale: adds accents and doubles vowels, so that the text becomes about as
/// long as in other languages.
fn accented(text: &str) -> Cow<'_, str> {
    const VOWELS: [(char, char); 10] = [
        ('a', 'á'),
        ('e', 'é'),
        ('i', 'î'),
        ('o', 'ö'),
        ('u', 'ü'),
        ('A', 'Á'),
        ('E', 'É'),
        ('I', 'Î'),
        ('O', 'Ó'),
        ('U', 'Ú'),
    ];
    const CONSONANTS: [(char, char); 5] =
        [('c', 'ç'), ('n', 'ñ'), ('s', 'š'), ('y', 'ý'), ('z', 'ž')];
    let mut out = String::with_capacity(text.len() * 2);
    for character in text.chars() {
        let found = |table: &[(char, char)]| {
            table.iter().find(|&&(from, _)| from == character).map(|&(_, to)| to)
        };
        match (character, found(&VOWELS), found(&CONSONANTS)) {
            ('\n', _, _) => out.push(' '),
            (_, Some(it), _) => {
                out.push(it);
                out.extend(it.to_lowercase());
            }
            (_, None, Some(it)) => out.push(it),
            (_, None, None) => out.push(character),
        }
    }
    Cow::Owned(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_file_can_be_parsed() {
        for area in AREAS {
            for source in area.sources {
                let read = FluentResource::try_new(source.to_owned());
                assert!(read.is_ok(), "{:?}", read.map_err(|(_, errors)| errors));
            }
        }
    }

    /// Returns each key of `catalog` with the position of the area whose file has it.
    fn keys(catalog: &MessageCatalog) -> impl Iterator<Item = (usize, &str)> {
        (0..AREAS.len()).flat_map(|position| {
            catalog
                .area(position)
                .unwrap()
                .plain
                .iter()
                .map(move |(key, _)| (position, key.as_str()))
        })
    }

    #[test]
    fn every_key_leads_to_its_area() {
        assert!(AREAS.is_sorted_by_key(|it| it.name));
        for language in Locale::ALL {
            for (position, key) in keys(MessageCatalog::new(language)) {
                assert_eq!(area_of(key), Some(position), "{key}");
            }
        }
    }

    #[test]
    fn a_message_without_arguments_is_formatted_once() {
        let catalog = MessageCatalog::new(Locale::English);
        let once = catalog.plain("home-title").unwrap();
        let again = catalog.plain("home-title").unwrap();
        assert!(std::ptr::eq(once, again));
        assert_eq!(catalog.plain("home-open"), None, "it has an argument");
    }

    #[test]
    fn the_pseudo_locale_is_two_fifths_longer() {
        let english = MessageCatalog::new(Locale::English);
        let pseudo = MessageCatalog::new(Locale::Pseudo);
        let length = |catalog: &'static MessageCatalog| {
            let texts = keys(catalog).filter_map(|(_, key)| catalog.plain(key));
            texts.map(|it| it.chars().count()).sum::<usize>()
        };
        let short = length(english);
        let long = length(pseudo);
        assert!(long * 100 > short * 125 && long * 100 < short * 155, "{short} {long}");
    }
}
