//! `muster guide`: short guides for the people who use Muster.

use clap::{ValueEnum, builder::PossibleValue};
use serde_json::{Value, json};

use super::{failure::Failure, language::LanguageOption, out::CliOutput};
use crate::text::guide::Guide;

/// Read a short guide: the steps in the window, and the commands
///
/// The guides are Markdown, to read here or to hand out. In the window, the key ? shows them with pictures. Without
/// a name the command lists them.
#[derive(Debug, clap::Args)]
pub(super) struct GuideCommand {
    /// Role for which the guide is written
    #[arg(value_name = "GUIDE", value_enum)]
    guide: Option<Guide>,
    #[command(flatten)]
    language: LanguageOption,
}

impl ValueEnum for Guide {
    fn value_variants<'a>() -> &'a [Self] {
        &Self::ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Some(PossibleValue::new(self.name()))
    }
}

impl GuideCommand {
    pub(super) fn run(self, out: &mut CliOutput) -> Result<(), Failure> {
        let locale = self.language.locale();
        if let Some(guide) = self.guide {
            let text = guide.markdown(locale);
            out.json(json!({ "name": guide.name(), "markdown": text }))?;
            return out.line(text.trim_end());
        }
        let guides = Guide::ALL.map(|it| (it.name(), it.title(locale)));
        for (name, title) in guides {
            out.line(format!("muster guide {name:<12}  {title}"))?;
        }
        let listed: Vec<Value> =
            guides.iter().map(|(name, title)| json!({ "name": name, "title": title })).collect();
        out.json(json!({ "guides": listed }))
    }
}
