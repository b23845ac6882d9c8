//! The messages of one language. They are parsed on first use. Messages without arguments are formatted once and
//! cached.

use std::{
    borrow::Cow,
    collections::BTreeMap,
    sync::{LazyLock, OnceLock},
};

use fluent_bundle::{FluentArgs, FluentResource, concurrent::FluentBundle};
use fluent_syntax::ast::Entry;

use super::Locale;

/// The messages of one area, in each language.
struct MessageArea {
    english: &'static str,
    german: &'static str,
}

macro_rules! areas {
    ($($name:literal)+; without English: $translated:literal) => {
        &[$(MessageArea {
            english: include_str!(concat!("../../../../assets/words/en/", $name, ".ftl")),
            german: include_str!(concat!("../../../../assets/words/de/", $name, ".ftl")),
        },)+ MessageArea {
            english: "",
            german: include_str!(concat!("../../../../assets/words/de/", $translated, ".ftl")),
        }]
    };
}

const AREAS: &[MessageArea] = areas! {
    "advice" "agree" "answer" "ask" "assign" "bundles" "charts" "command" "compare" "conflicts" "correct" "destroyed" "details" "dropped" "early" "exercise" "explain"
    "files" "frameworks" "help" "history" "home" "invite" "join" "new-review" "overview" "page" "people" "plan" "report" "reports" "results"
    "rights" "room" "settings" "shell" "sites" "state" "targets" "welcome" "widgets" "words";
    without English: "errors"
};

/// The messages of one language.
pub(super) struct MessageCatalog {
    language: Locale,
    /// Each message by its key, once it was formatted without arguments; `None` if it needs some.
    plain: BTreeMap<String, OnceLock<Option<String>>>,
    bundle: FluentBundle<FluentResource>,
}

impl MessageCatalog {
    /// Returns the messages of `language`; the first call reads them.
    pub(super) fn new(language: Locale) -> &'static Self {
        static ENGLISH: LazyLock<MessageCatalog> =
            LazyLock::new(|| MessageCatalog::read(Locale::English));
        static GERMAN: LazyLock<MessageCatalog> =
            LazyLock::new(|| MessageCatalog::read(Locale::German));
        static PSEUDO: LazyLock<MessageCatalog> =
            LazyLock::new(|| MessageCatalog::read(Locale::Pseudo));
        match language {
            Locale::English => &ENGLISH,
            Locale::German => &GERMAN,
            Locale::Pseudo => &PSEUDO,
        }
    }

    fn read(language: Locale) -> Self {
        let (locale, transform): (_, fn(&str) -> Cow<'_, str>) = match language {
            Locale::English => ("en", join_lines),
            Locale::German => ("de", join_lines),
            Locale::Pseudo => ("en", accented),
        };
        let locale = locale.parse().into_iter().collect();
        let mut bundle = FluentBundle::new_concurrent(locale);
        // Marks of the writing direction around arguments would be drawn as boxes.
        bundle.set_use_isolating(false);
        bundle.set_transform(Some(transform));
        let mut keys = Vec::new();
        for area in AREAS {
            let source = if language == Locale::German { area.german } else { area.english };
            // Messages that can't be parsed are left out here. A test finds them.
            let read = FluentResource::try_new(source.to_owned());
            let resource = read.unwrap_or_else(|(parsed, _)| parsed);
            keys.extend(resource.entries().filter_map(|it| match it {
                Entry::Message(it) => Some((it.id.name.to_owned(), OnceLock::new())),
                Entry::Term(_)
                | Entry::Comment(_)
                | Entry::GroupComment(_)
                | Entry::ResourceComment(_)
                | Entry::Junk { .. } => None,
            }));
            bundle.add_resource_overriding(resource);
        }
        Self { language, plain: keys.into_iter().collect(), bundle }
    }

    /// Returns a message that has no arguments.
    pub(super) fn plain(&'static self, key: &str) -> Option<&'static str> {
        self.plain.get(key)?.get_or_init(|| self.format(key, None)).as_deref()
    }

    /// Returns a message with `args`.
    pub(super) fn with(&self, key: &str, args: &FluentArgs<'_>) -> Option<String> {
        self.format(key, Some(args))
    }

    /// Returns an English sentence that is no message. The pseudo locale changes it as it does a message.
    pub(super) fn untranslated(&self, english: String) -> String {
        match self.language {
            Locale::English | Locale::German => english,
            Locale::Pseudo => format!("[{}]", accented(&english)),
        }
    }

    /// Returns the message `key` with `args`; `None` if there is no such message, or an argument is missing.
    fn format(&self, key: &str, args: Option<&FluentArgs<'_>>) -> Option<String> {
        let message = self.bundle.get_message(key)?;
        let mut errors = Vec::new();
        let text = self.bundle.format_pattern(message.value()?, args, &mut errors);
        if !errors.is_empty() {
            return None;
        }
        Some(match self.language {
            Locale::English | Locale::German => text.into_owned(),
            Locale::Pseudo => format!("[{text}]"),
        })
    }
}

/// Joins the lines of a message. Line breaks in the message files only keep their lines short.
fn join_lines(text: &str) -> Cow<'_, str> {
    if text.contains('\n') { Cow::Owned(text.replace('\n', " ")) } else { Cow::Borrowed(text) }
}

/// Produces the pseudo locale: adds accents and doubles vowels, so that the text becomes about as long as in other
/// languages.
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
        let found =
            |table: &[(char, char)]| table.iter().find(|it| it.0 == character).map(|it| it.1);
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
            for source in [area.english, area.german] {
                let read = FluentResource::try_new(source.to_owned());
                assert!(read.is_ok(), "{:?}", read.map_err(|it| it.1));
            }
        }
    }

    #[test]
    fn a_message_without_arguments_is_formatted_once() {
        let catalog = MessageCatalog::new(Locale::English);
        let (once, again) =
            (catalog.plain("home-title").unwrap(), catalog.plain("home-title").unwrap());
        assert!(std::ptr::eq(once, again));
        assert_eq!(catalog.plain("home-open"), None, "it has an argument");
    }

    #[test]
    fn the_pseudo_locale_is_two_fifths_longer() {
        let (english, pseudo) =
            (MessageCatalog::new(Locale::English), MessageCatalog::new(Locale::Pseudo));
        let length = |catalog: &'static MessageCatalog| {
            let texts = catalog.plain.keys().filter_map(|key| catalog.plain(key));
            texts.map(|it| it.chars().count()).sum::<usize>()
        };
        let (short, long) = (length(english), length(pseudo));
        assert!(long * 100 > short * 125 && long * 100 < short * 155, "{short} {long}");
    }
}
