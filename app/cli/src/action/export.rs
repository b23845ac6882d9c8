//! `muster action export`: writes the plan to a file.

use std::path::Path;

use clap::ValueEnum;
use muster_model::time::Date;
use muster_report::actions::{self, PlanFormat};
use muster_view::text::labels;

use super::{CliOutput, Failure, files};
use crate::{json, session::ReviewContext};

/// Format of the file, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum PlanFormatArgument {
    Csv,
    Xlsx,
    Ics,
}

impl PlanFormatArgument {
    fn plan_format(self) -> PlanFormat {
        match self {
            Self::Csv => PlanFormat::Csv,
            Self::Xlsx => PlanFormat::Xlsx,
            Self::Ics => PlanFormat::Ics,
        }
    }
}

/// File to write.
pub(super) struct PlanFile<'a> {
    pub(super) path: &'a Path,
    /// Format; without one, the extension of the file decides.
    pub(super) format: Option<PlanFormatArgument>,
    pub(super) overwrite: files::Overwrite,
}

impl PlanFile<'_> {
    fn chosen_format(&self) -> Result<PlanFormat, Failure> {
        if let Some(it) = self.format {
            let known = PlanFormat::ALL.map(PlanFormat::extension);
            files::check_extension(self.path, it.plan_format().extension(), &known)?;
            return Ok(it.plan_format());
        }
        let extension = self.path.extension().and_then(|it| it.to_str()).unwrap_or_default();
        let extension = extension.to_lowercase();
        PlanFormat::ALL.into_iter().find(|it| it.extension() == extension).ok_or_else(|| {
            let remedy = "Add --format csv, xlsx or ics, or give the file one of these extensions";
            Failure::usage("Which format should the plan have?", remedy)
        })
    }
}

/// Writes all actions.
pub(super) fn export_actions(
    context: &ReviewContext,
    target: &PlanFile<'_>,
    today: Date,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let format = target.chosen_format()?;
    // A calendar also has the next review.
    if format != PlanFormat::Ics
        && !context.workspace().plans.contains_key(&context.review.assessment)
    {
        let remedy = "Add one with `muster action add TITLE`";
        return Err(Failure::failed("There are no actions yet", remedy));
    }
    let source = muster_report::ReportSource {
        workspace: context.workspace(),
        review: &context.review,
        framework: &context.framework,
    };
    let written = actions::make_plan_file(source, format, today)
        .map_err(|err| Failure::Failed(err.advice()))?;
    if target.path.as_os_str() == "-" {
        return out.raw(&written.bytes);
    }
    files::write_file(target.path, &written.bytes, target.overwrite)?;
    let n = labels::count(written.actions, "action", "actions");
    out.line(format!("{} is in {}: {n}", format.name(), target.path.display()))?;
    out.json(json::ActionsExported {
        file: target.path.display().to_string(),
        extension: format.extension(),
        actions: written.actions,
        bytes: written.bytes.len(),
    })
}
