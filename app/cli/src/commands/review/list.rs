//! `muster review list`.

use muster_core::{collect::status::ReviewSummary, text::labels};
use muster_system::local_time;
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure, notes},
    session::CliSession,
};

/// List the reviews, and show when the next is due
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

pub(super) fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let workspace = &session.synced_workspace()?.workspace;
    let reviews = ReviewSummary::all(workspace, local_time::today());
    let mut rows = vec![["title", "site", "id", "date", "state"].map(str::to_owned).into()];
    for it in &reviews {
        let state = if it.imported { "imported" } else { labels::review_state(it.state) };
        rows.push(vec![
            it.title.to_owned(),
            it.site.to_owned(),
            it.id.short(),
            it.date.to_string(),
            state.to_owned(),
        ]);
    }
    out.table(&rows)?;
    out.lines(notes::same_titles(workspace))?;
    for review in &reviews {
        out.lines(
            review.next.map(|it| format!("{}: {}", review.site, labels::describe_next_review(it))),
        )?;
    }
    out.json(json!({ "reviews": reviews }))
}
