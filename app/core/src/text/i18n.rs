//! Translations of the texts of window and reports: `tr!` returns a message in the current
//! language.
//!
//! Messages are Fluent files in `assets/locales`, one per area. Each key begins with the name of
//! its file. English is complete, and is the fallback for messages that another language lacks.
//! Only the area `errors` has no English messages: see `tr_or!`.
//! A test checks that each key in the sources exists in every
//! language with the same arguments, and that each message is used.
//!
//! **Invariant:** a language other than English applies only inside [`with_locale`], which the
//! window wraps around each frame, and on the window's worker threads after [`set_locale`]. The
//! command line is always in English. A report or a sheet of answers has the language that was
//! chosen for it. Texts of frameworks aren't messages: [`Framework::in_language`] and
//! `workspace_language` translate them.
//!
//! [`Framework::in_language`]: muster_scoring::framework::Framework::in_language

mod catalog;
mod locale;

use std::{
    cell::Cell,
    fmt::Display,
    sync::atomic::{AtomicUsize, Ordering},
};

use fluent_bundle::FluentArgs;
pub use fluent_bundle::FluentValue as Arg;
pub use muster_base::language::Locale;

use catalog::MessageCatalog;
pub use locale::{LanguageSetting, SystemLocale};

thread_local! {
    static THREAD_LOCALE: Cell<Option<Locale>> = const { Cell::new(None) };
}

/// Position in [`Locale::ALL`]. The pseudo locale comes after its end.
static GLOBAL_LOCALE: AtomicUsize = AtomicUsize::new(0);

/// Returns a message in the current language: `tr!("home-title")` is a `&'static str`, formatted
/// once; `tr!("bundles-n-people", n = 3)` is a `String`.
///
/// Arguments are texts or numbers; a number also selects the plural form.
#[macro_export]
macro_rules! tr {
    ($key:literal) => {
        $crate::text::i18n::plain($key)
    };
    ($key:literal, $($name:ident = $value:expr),+ $(,)?) => {
        $crate::text::i18n::with($key, [$((stringify!($name), $crate::text::i18n::Arg::from($value))),+])
    };
}
pub use tr;

/// Returns a message of the area `errors` in the current language, or else the English sentence
/// that is given: `tr_or!("errors-import-not-csv", fault, why = why)`.
///
/// This is for errors of `model` and `sync` whose English sentence is their `Display` text.
#[macro_export]
macro_rules! tr_or {
    ($key:literal, $english:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::text::i18n::translated_or($key, &$english, [$((stringify!($name), $crate::text::i18n::Arg::from($value))),*])
    };
}
pub use tr_or;

/// Returns the current language of this thread.
pub fn current_locale() -> Locale {
    THREAD_LOCALE.get().unwrap_or_else(|| {
        let position = GLOBAL_LOCALE.load(Ordering::Relaxed);
        Locale::ALL.get(position).copied().unwrap_or(Locale::Pseudo)
    })
}

/// Runs `work` with `locale` as the language of this thread.
pub fn with_locale<R>(locale: Locale, work: impl FnOnce() -> R) -> R {
    let _restore = RestoreLocale(THREAD_LOCALE.replace(Some(locale)));
    work()
}

/// Runs `work` in English, for texts that programs read.
pub fn in_english<R>(work: impl FnOnce() -> R) -> R {
    with_locale(Locale::English, work)
}

/// Sets the language of all threads that don't set their own. Only the window uses this.
pub fn set_locale(locale: Locale) {
    GLOBAL_LOCALE.store(locale as usize, Ordering::Relaxed);
}

/// Restores the previous language when it is dropped, also after a panic.
struct RestoreLocale(Option<Locale>);

impl Drop for RestoreLocale {
    fn drop(&mut self) {
        THREAD_LOCALE.set(self.0);
    }
}

/// Returns a message without arguments; use `tr!`.
pub fn plain(key: &'static str) -> &'static str {
    let found = MessageCatalog::new(current_locale()).plain(key);
    found.or_else(|| MessageCatalog::new(Locale::English).plain(key)).unwrap_or(key)
}

/// Returns a message with arguments; use `tr!`.
pub fn with<const N: usize>(key: &'static str, args: [(&'static str, Arg<'_>); N]) -> String {
    let args: FluentArgs<'_> = args.into_iter().collect();
    let found = MessageCatalog::new(current_locale()).with(key, &args);
    found
        .or_else(|| MessageCatalog::new(Locale::English).with(key, &args))
        .unwrap_or_else(|| key.to_owned())
}

/// Returns the translation of a sentence that has no English message; use `tr_or!`.
pub fn translated_or<const N: usize>(
    key: &'static str,
    english: &dyn Display,
    args: [(&'static str, Arg<'_>); N],
) -> String {
    let catalog = MessageCatalog::new(current_locale());
    let found = catalog.with(key, &args.into_iter().collect());
    found.unwrap_or_else(|| catalog.untranslated(english.to_string()))
}

/// Writes the decimal point of `text` as the current language does: a comma in German.
pub fn format_decimal(text: &str) -> String {
    text.replace('.', &current_locale().conventions().decimal_mark.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn english_is_the_default() {
        assert_eq!(tr!("settings-title"), "Settings");
        with_locale(Locale::German, || assert_eq!(tr!("settings-title"), "Einstellungen"));
        assert_eq!(tr!("settings-title"), "Settings");
    }

    #[test]
    fn numbers_choose_the_plural_form_and_arguments_are_inserted_as_they_are() {
        let message = |n| tr!("home-lost-changes", n = n);
        assert_eq!(message(1), "1 change of yours exists only here and would be lost permanently.");
        assert_eq!(message(0), "0 changes of yours exist only here and would be lost permanently.");
        let german = with_locale(Locale::German, || tr!("home-open", name = "Nordhafen"));
        assert_eq!(german, "Nordhafen öffnen");
    }

    #[test]
    fn the_language_is_restored_even_after_a_panic() {
        let failed =
            std::panic::catch_unwind(|| with_locale(Locale::German, || panic!("as it does")));
        assert!(failed.is_err());
        assert_eq!(current_locale(), Locale::English);
    }

    #[test]
    fn german_numbers_have_a_comma() {
        assert_eq!(format_decimal("2.50"), "2.50");
        assert_eq!(with_locale(Locale::German, || format_decimal("2.50")), "2,50");
    }

    #[test]
    fn the_pseudo_locale_is_longer_and_shows_where_a_message_begins_and_ends() {
        with_locale(Locale::Pseudo, || {
            assert_eq!(tr!("settings-title"), "[Sééttîîñgš]");
            assert_eq!(tr!("home-open", name = "Northwind"), "[Óópééñ Northwind]");
        });
    }

    #[test]
    fn an_error_is_its_own_english_text_unless_it_is_translated() {
        let message = || tr_or!("errors-import-not-csv", "no CSV: x", why = "x");
        assert_eq!(message(), "no CSV: x");
        assert_eq!(with_locale(Locale::German, message), "das ist kein CSV: x");
        assert_eq!(with_locale(Locale::Pseudo, message), "[ñöö CSV: x]");
    }

    #[test]
    fn an_unknown_key_is_returned_as_it_is() {
        assert_eq!(plain("no-such-key"), "no-such-key");
        assert_eq!(with("no-such-key", [("n", Arg::from(1))]), "no-such-key");
    }
}
