//! `muster guide`: short guides for the people who use Muster.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use muster_view::text::guide::Guide;
use serde_json::{Value, json};

use super::{failure::Failure, language::LanguageOption, out::CliOutput};

/// Read a short guide: the steps in the window, and the commands
///
/// The guides are Markdown, to read here or to hand out. In the window, the key ? shows them with pictures. Without
/// a name the command lists them.
#[derive(Debug, clap::Args)]
pub(super) struct GuideCommand {
    /// Role for which the guide is written
    #[arg(value_name = "GUIDE", value_parser = guide_parser())]
    guide: Option<Guide>,
    #[command(flatten)]
    language: LanguageOption,
}

fn guide_parser() -> impl TypedValueParser<Value = Guide> {
    let find =
        |name: String| Guide::ALL.into_iter().find(|it| it.name() == name).ok_or("unknown guide");
    PossibleValuesParser::new(Guide::ALL.map(Guide::name)).try_map(find)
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
