//! Language settings: the user's choice, the system's language, and the locale that results.

use serde::{Deserialize, Serialize};

/// Environment variable that overrides settings and system: `en`, `de`, or `pseudo` for tests of the window.
const LANGUAGE_VARIABLE: &str = "MUSTER_LANGUAGE";

/// Choice of a language on the Settings page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LanguageSetting {
    /// The language of the system, or English if it isn't supported.
    #[default]
    System,
    English,
    German,
}

/// A language in which Muster can be used.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Locale {
    #[default]
    English,
    German,
    /// English with accents, longer and in brackets. It reveals text that isn't translated or doesn't fit.
    Pseudo,
}

/// Language settings of the environment.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SystemLocale {
    /// Language of the system.
    pub system: Locale,
    /// Language set with `MUSTER_LANGUAGE`; it overrides everything else.
    pub forced: Option<Locale>,
}

impl Locale {
    pub(super) const fn to_number(self) -> u8 {
        match self {
            Self::English => 0,
            Self::German => 1,
            Self::Pseudo => 2,
        }
    }

    pub(super) const fn from_number(number: u8) -> Self {
        match number {
            1 => Self::German,
            2 => Self::Pseudo,
            _ => Self::English,
        }
    }

    /// Returns its code in files.
    pub fn code(self) -> &'static str {
        match self {
            Self::English | Self::Pseudo => "en",
            Self::German => "de",
        }
    }

    /// Parses the name of a system's locale, such as `de_AT.UTF-8`.
    fn parse_system_name(locale: &str) -> Self {
        let language = locale.split(['_', '-', '.', '@']).next().unwrap_or_default();
        if language.eq_ignore_ascii_case("de") { Self::German } else { Self::English }
    }
}

impl SystemLocale {
    /// Returns the settings of this process. On Windows and macOS, the system's language stands in for `LANG`.
    pub fn current() -> Self {
        let of_system = |name: &str| (name == "LANG").then(muster_system::desktop::language)?;
        Self::new(|name| std::env::var(name).ok().or_else(|| of_system(name)))
    }

    /// Reads the environment. `variable` returns the value of an environment variable.
    pub fn new(variable: impl Fn(&str) -> Option<String>) -> Self {
        let read = |name: &str| variable(name).filter(|it| !it.is_empty());
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(read);
        let forced = read(LANGUAGE_VARIABLE).and_then(|it| match it.as_str() {
            "en" => Some(Locale::English),
            "de" => Some(Locale::German),
            "pseudo" => Some(Locale::Pseudo),
            _ => None,
        });
        Self { system: locale.map_or(Locale::English, |it| Locale::parse_system_name(&it)), forced }
    }

    /// Returns the locale for the setting `chosen`.
    pub fn locale(self, chosen: LanguageSetting) -> Locale {
        self.forced.unwrap_or(match chosen {
            LanguageSetting::System => self.system,
            LanguageSetting::English => Locale::English,
            LanguageSetting::German => Locale::German,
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
    fn the_setting_overrides_the_system_and_the_variable_overrides_both() {
        let german = system_locale(&[("LANG", "de_DE")]);
        assert_eq!(german.locale(LanguageSetting::English), Locale::English);
        let forced = system_locale(&[("LANG", "de_DE"), (LANGUAGE_VARIABLE, "pseudo")]);
        assert_eq!(forced.locale(LanguageSetting::German), Locale::Pseudo);
        assert_eq!(
            system_locale(&[(LANGUAGE_VARIABLE, "klingon")]).locale(LanguageSetting::German),
            Locale::German
        );
    }
}
