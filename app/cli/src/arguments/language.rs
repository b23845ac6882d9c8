//! `--language`: the language of reports, sheets and mails. The output of commands is English.

use clap::ValueEnum;
use muster_core::text::i18n::{Locale, SystemLocale};
use muster_formats::answers::sheet::SheetLanguage;

/// Language, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum LanguageArgument {
    En,
    De,
}

/// Language of a file that people read.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(crate) struct LanguageOption {
    #[arg(
        long,
        value_enum,
        help = "Language of Muster's texts and of the framework [env: MUSTER_LANGUAGE] [default: en]"
    )]
    language: Option<LanguageArgument>,
}

impl LanguageOption {
    /// Returns the language for the headings and labels of a sheet.
    pub(crate) fn sheet_language(self) -> SheetLanguage {
        SheetLanguage::from_code(self.locale().code())
    }

    /// Returns the language: as given, from the environment, or English.
    pub(crate) fn locale(self) -> Locale {
        match self.language {
            Some(LanguageArgument::En) => Locale::English,
            Some(LanguageArgument::De) => Locale::German,
            None => SystemLocale::current().forced.unwrap_or_default(),
        }
    }
}
