//! Language settings: the user's choice, the system's language, and the locale that results.

use muster_base::language::Locale;
use serde::{Deserialize, Serialize};

/// Environment variable that overrides settings and system: a code such as `de`, or `pseudo`
/// for tests of the window.
const LANGUAGE_VARIABLE: &str = "MUSTER_LANGUAGE";

/// Choice of a language on the Settings page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LanguageSetting {
    /// The language of the system, or English if it isn't supported.
    #[default]
    System,
    /// A language, which is stored by its name alone.
    #[serde(untagged)]
    Chosen(Locale),
}

/// Language settings of the environment.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SystemLocale {
    /// Language of the system.
    pub system: Locale,
    /// Language set with `MUSTER_LANGUAGE`; it overrides everything else.
    pub forced: Option<Locale>,
}

/// Parses the name of a system's locale, such as `de_AT.UTF-8`. It is English if Muster lacks it.
fn parse_system_name(locale: &str) -> Locale {
    let language = locale.split(['_', '-', '.', '@']).next().unwrap_or_default();
    Locale::from_code(&language.to_ascii_lowercase()).unwrap_or(Locale::English)
}

impl SystemLocale {
    /// Returns the settings of this process. On Windows and macOS, the system's language stands in
    /// for `LANG`.
    pub fn current() -> Self {
        let of_system = |name: &str| (name == "LANG").then(muster_system::desktop::language)?;
        Self::new(|name| std::env::var(name).ok().or_else(|| of_system(name)))
    }

    /// Reads the environment. `variable` returns the value of an environment variable.
    pub fn new(variable: impl Fn(&str) -> Option<String>) -> Self {
        let read = |name: &str| variable(name).filter(|it| !it.is_empty());
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(read);
        let forced = read(LANGUAGE_VARIABLE).and_then(|it| match it.as_str() {
            "pseudo" => Some(Locale::Pseudo),
            code => Locale::from_code(code),
        });
        Self { system: locale.map_or(Locale::English, |it| parse_system_name(&it)), forced }
    }

    /// Returns the locale for the setting `chosen`.
    pub fn locale(self, chosen: LanguageSetting) -> Locale {
        self.forced.unwrap_or(match chosen {
            LanguageSetting::System => self.system,
            LanguageSetting::Chosen(locale) => locale,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn system_locale(variables: &[(&str, &str)]) -> SystemLocale {
        let value = |name: &str| {
            variables
                .iter()
                .find(|&&(variable, _)| variable == name)
                .map(|&(_, text)| text.to_owned())
        };
        SystemLocale::new(value)
    }

    #[test]
    fn the_systems_variables_have_an_order_of_precedence() {
        let locale =
            |variables: &[(&str, &str)]| system_locale(variables).locale(LanguageSetting::System);
        assert_eq!(locale(&[]), Locale::English);
        assert_eq!(locale(&[("LANG", "de_DE.UTF-8")]), Locale::German);
        assert_eq!(locale(&[("LANG", "de")]), Locale::German);
        assert_eq!(locale(&[("LC_ALL", "C"), ("LANG", "de_AT")]), Locale::English);
        assert_eq!(locale(&[("LC_ALL", ""), ("LC_MESSAGES", "de-CH")]), Locale::German);
        assert_eq!(locale(&[("LANG", "den")]), Locale::English);
        assert_eq!(locale(&[("LANG", "\u{0}_._")]), Locale::English);
    }

    #[test]
    fn the_setting_is_stored_as_one_word() {
        for (setting, stored) in [
            (LanguageSetting::System, "system"),
            (LanguageSetting::Chosen(Locale::English), "english"),
            (LanguageSetting::Chosen(Locale::German), "german"),
        ] {
            assert_eq!(serde_json::to_value(setting).unwrap(), stored);
            assert_eq!(serde_json::from_value::<LanguageSetting>(stored.into()).unwrap(), setting);
        }
    }

    #[test]
    fn the_setting_overrides_the_system_and_the_variable_overrides_both() {
        let german = system_locale(&[("LANG", "de_DE")]);
        assert_eq!(german.locale(LanguageSetting::Chosen(Locale::English)), Locale::English);
        let forced = system_locale(&[("LANG", "de_DE"), (LANGUAGE_VARIABLE, "pseudo")]);
        assert_eq!(forced.locale(LanguageSetting::Chosen(Locale::German)), Locale::Pseudo);
        assert_eq!(
            system_locale(&[(LANGUAGE_VARIABLE, "klingon")])
                .locale(LanguageSetting::Chosen(Locale::German)),
            Locale::German
        );
    }
}
