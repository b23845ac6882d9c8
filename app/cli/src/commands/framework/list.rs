//! `muster framework list`.

use muster_core::setup::{framework::FrameworkView, library};
use muster_scoring::framework::shipped_framework;
use serde_json::json;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::framework::known_frameworks,
};

/// List the built-in and imported frameworks
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

pub(super) fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let all = known_frameworks(session);
    let synced = session.synced_workspace().ok();
    let views: Vec<_> = all.iter().map(|it| FrameworkView::new(it)).collect();
    let mut rows = vec![["id", "version", "title", "questions", ""].map(str::to_owned).into()];
    for (framework, view) in all.iter().zip(&views) {
        let in_use =
            synced.as_ref().is_some_and(|it| it.workspace.frameworks.contains_key(&view.hash));
        let is_shipped =
            shipped_framework(view.id.as_str()).is_some_and(|it| it.hash() == view.hash);
        // The id alone means the shipped framework.
        let is_ambiguous = !is_shipped && views.iter().filter(|it| it.id == view.id).count() > 1;
        let id = if is_ambiguous { find::full_name(framework) } else { view.id.to_string() };
        let remark = match (in_use, is_shipped) {
            (true, _) => "in use",
            (false, true) => "",
            (false, false) => "imported",
        };
        rows.push(
            [&id, view.version, view.title, &view.questions.to_string(), remark]
                .map(str::to_owned)
                .into(),
        );
    }
    out.table(&rows)?;
    for problem in library::read_library(&session.library_folders()).problems {
        out.note(format!("Left out: {problem}"))?;
    }
    out.json(json!({ "frameworks": views }))
}
