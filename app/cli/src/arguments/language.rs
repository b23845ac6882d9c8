//! `--language`: the language of reports, sheets and mails. The output of commands is English.

use clap::builder::{PossibleValuesParser, TypedValueParser as _};
use muster_core::text::i18n::{Locale, SystemLocale};
use muster_formats::answers::sheet::SheetLanguage;

/// Language of a file that people read.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(crate) struct LanguageOption {
    #[arg(
        long,
        value_parser = PossibleValuesParser::new(Locale::ALL.map(Locale::code))
            .try_map(|code| Locale::from_code(&code).ok_or("unknown language")),
        help = "Language of Muster's texts and of the framework [env: MUSTER_LANGUAGE] [default: en]"
    )]
    language: Option<Locale>,
}

impl LanguageOption {
    /// Returns the language for the headings and labels of a sheet.
    pub(crate) fn sheet_language(self) -> SheetLanguage {
        SheetLanguage(self.locale())
    }

    /// Returns the language: as given, from the environment, or English.
    pub(crate) fn locale(self) -> Locale {
        self.language.or_else(|| SystemLocale::current().forced).unwrap_or_default()
    }
}
