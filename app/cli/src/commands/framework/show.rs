//! `muster framework show`.

use muster_core::{setup::framework::FrameworkView, text::labels};

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::framework::find_framework,
};

/// Show the purpose, dimensions and tiers of a framework
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Id, title or file [default: that of the review]
    pub(super) framework: Option<String>,
}

pub(super) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let framework = match &args.framework {
        Some(wanted) => find_framework(session, wanted)?,
        None => session.context()?.framework,
    };
    let view = FrameworkView::new(&framework);
    out.line(format!("{}  ({} {})", view.title, view.id, view.version))?;
    for (label, text) in [
        ("Publisher: ", view.publisher),
        ("Licence: ", view.licence),
        ("Copyright: ", view.copyright),
        ("Source: ", view.source),
        ("\n", view.purpose),
    ] {
        if !text.is_empty() {
            out.line(format!("{label}{text}"))?;
        }
    }
    out.line("\nDimensions:")?;
    for it in &view.dimensions {
        out.line(format!(
            "  {} ({})",
            it.title,
            labels::count(it.questions, "question", "questions")
        ))?;
    }
    if !view.tiers.is_empty() {
        out.line("\nTiers, lowest first:")?;
    }
    for it in &view.tiers {
        out.line(format!("  {}: {}", it.name, it.text).trim_end_matches(": "))?;
    }
    out.line(format!("\nHash: {}", view.hash))?;
    out.json(view)
}
