//! `muster questions`.

use itertools::Itertools as _;
use muster_core::setup::framework::QuestionView;
use muster_formats::answers::sheet;
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{answer::own_questions, framework::find_framework},
};

/// List your questions, or all of a framework
///
/// `muster answer QUESTION` shows what each level of a question means.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Id, title or file of a framework
    framework: Option<String>,
}

pub(super) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let (framework, context) = if let Some(wanted) = &args.framework {
        (find_framework(session, wanted)?, None)
    } else {
        let context = session.context()?;
        (context.framework.clone(), Some(context))
    };
    let mut questions = QuestionView::all(&framework);
    if let Some(own) = context.as_ref().map(own_questions).filter(|it| !it.is_empty()) {
        questions.retain(|it| own.iter().any(|own| own.id == *it.id));
    }
    for group in questions.chunk_by(|a, b| a.dimension == b.dimension) {
        let dimension = group.first().and_then(|it| framework.node(it.dimension));
        out.lines(dimension.map(|it| framework.localized(&it.text)))?;
        for it in group {
            let open = it
                .levels
                .is_empty()
                .then(|| format!("  (open question: {})", it.number_format.unwrap_or("text")));
            out.line(format!("  {}  {}{}", it.reference, it.text, open.unwrap_or_default()))?;
        }
    }
    let scales = framework.pack().scales.values();
    let legends = scales.map(|it| sheet::levels_in_words(&framework, it)).dedup();
    out.lines(legends.map(|it| format!("\nLevels: {it}")))?;
    out.json(json!({ "questions": questions }))
}
