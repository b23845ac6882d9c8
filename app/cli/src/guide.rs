//! `muster guide`: short guides for the people who use Muster.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use muster_view::text::guide::Guide;

use super::{failure::Failure, json, language::LanguageOption, out::CliOutput};

/// Read a short guide: the steps in the window, and the commands
///
/// The guides are Markdown, to read here or to hand out. In the window, the key ? shows them with pictures. Without
/// a name the command lists them.
#[derive(Debug, clap::Args)]
pub(super) struct GuideCommand {
    /// Role or task for which the guide is written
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
            out.json(json::GuideText { name: guide.name(), markdown: &text })?;
            return out.line(text.trim_end());
        }
        let guides =
            Guide::ALL.map(|it| json::GuideTitle { name: it.name(), title: it.title(locale) });
        for it in &guides {
            out.line(format!("muster guide {:<12}  {}", it.name, it.title))?;
        }
        out.json(json::GuideList { guides: &guides })
    }
}
