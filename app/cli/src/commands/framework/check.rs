//! `muster framework check`.

use std::path::PathBuf;

use muster_core::{setup::framework::FrameworkView, text::labels};
use muster_scoring::framework::Framework;
use serde_json::json;

use crate::{
    arguments::files,
    output::{CliOutput, failure::Failure},
    shared::framework::{MAX_PACK, import_sheet, is_sheet, print_problems, title},
};

/// Check a framework file for problems
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A pack as YAML or JSON, or a sheet as CSV or XLSX
    file: PathBuf,
}

pub(crate) fn run(Args { file }: &Args, out: &mut CliOutput) -> Result<(), Failure> {
    let bytes = files::read_file(file, MAX_PACK)?;
    let path = file.display().to_string();
    let (kind, found) = if is_sheet(file) {
        ("sheet", import_sheet(&path, &bytes))
    } else {
        let parsed = Framework::parse(&bytes, &path);
        ("pack", parsed.map_err(|it| it.iter().map(ToString::to_string).collect()))
    };
    match found {
        Ok(framework) => {
            let n = labels::count(framework.questions().len(), "question", "questions");
            out.line(format!("{} is a valid {kind}: {}, {n}", file.display(), title(&framework)))?;
            out.json(
                json!({ "ok": true, "problems": [], "framework": FrameworkView::new(&framework) }),
            )
        }
        Err(problems) => {
            print_problems(&problems, out)?;
            let n = labels::count(problems.len(), "problem", "problems");
            Err(Failure::failed(
                format!("{} has {n}", file.display()),
                format!("Correct the {kind}, then check again"),
            ))
        }
    }
}
