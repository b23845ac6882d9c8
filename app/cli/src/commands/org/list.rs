//! `muster org list`.

use itertools::Itertools as _;
use muster_core::{
    plan::dates::{self, DatedItem},
    result::overview::SiteSummary,
    setup::{network_mode, organisation::OrganisationView},
    text::{labels, versions},
};
use muster_system::local_time;
use serde_json::json;

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// List the organisations on this device, with their ratings and what is due
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

pub(super) fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let node_state = session.node_state();
    let workspaces: Vec<_> =
        node_state.workspaces.values().map(|it| OrganisationView::new(it)).collect();
    let mut rows = vec![["name", "id", "role", "review", "network"].map(str::to_owned).into()];
    rows.extend(workspaces.iter().map(table_row));
    if !node_state.workspaces.is_empty() {
        out.table(&rows)?;
    } else if let Some((_, format)) = node_state.other_formats.first() {
        out.line(format!("{}.", versions::describe_other_workspace(*format)))?;
    } else if node_state.unopened.is_empty() {
        out.line("There is no organisation here yet.")?;
    }
    for unopened in &node_state.unopened {
        out.line(match unopened.locked {
            Some(id) if unopened.needs_keychain => {
                format!("locked: {}: {}", id.short(), unopened.sentence)
            }
            Some(id) => format!("locked: {}. Open it with `--unlock -`", id.short()),
            None => {
                let id = unopened.id().map_or_default(|it| it.short());
                format!(
                    "damaged: {}: {}\nBefore you join again or restore a backup: `muster org delete {id}`",
                    unopened.path.display(),
                    unopened.sentence
                )
            }
        })?;
    }
    let unopened = node_state.unopened.iter();
    let unopened = unopened.map(|it| json!({ "sentence": it.sentence, "locked": it.locked }));
    let sites = print_sites(session, out)?;
    let due = print_due(session, out)?;
    out.json(json!({
        "workspaces": workspaces,
        "sites": sites,
        "due": due,
        "unopened": unopened.collect::<Vec<_>>(),
    }))
}

fn table_row(view: &OrganisationView<'_>) -> Vec<String> {
    vec![
        view.name.to_owned(),
        view.id.short(),
        view.role.map_or("not accepted yet", labels::role_within).to_owned(),
        view.review.unwrap_or_default().to_owned(),
        network_mode::mode_within(view.mode),
    ]
}

/// Prints a row for each organisation or site, once one of them has a rating or findings. Returns
/// the rows.
fn print_sites(session: &CliSession, out: &mut CliOutput) -> Result<Vec<SiteSummary>, Failure> {
    let node_state = session.node_state();
    let today = local_time::today();
    let sites =
        node_state.workspaces.values().flat_map(|it| SiteSummary::all(&it.workspace, today));
    let sites: Vec<_> = sites.sorted_by_cached_key(|it| it.name.to_lowercase()).collect();
    if sites.iter().all(|it| it.findings.is_empty()) {
        return Ok(sites);
    }
    let mut rows =
        vec![["name", "rating", "change", "findings", "review"].map(str::to_owned).into()];
    for it in &sites {
        let rating = it.rating.clone().unwrap_or_default();
        rows.push(vec![
            it.name.clone(),
            dates::join_parts(&[&rating.result, &rating.score, &it.rated]),
            dates::join_parts(&[&rating.change, &rating.difference]),
            dates::join_parts(&[&it.findings, &it.critical]),
            dates::join_parts(&[&it.stage, &it.deadline]),
        ]);
    }
    out.line("")?;
    out.table(&rows)?;
    Ok(sites)
}

/// Prints everything that is overdue or due within a week, and returns it.
fn print_due(session: &CliSession, out: &mut CliOutput) -> Result<Vec<DatedItem>, Failure> {
    let node_state = session.node_state();
    let workspaces = node_state.workspaces.values().map(|it| it.workspace.as_ref());
    let mut due = dates::own_dates(workspaces, local_time::today());
    due.retain(DatedItem::is_due);
    if !due.is_empty() {
        let mut rows = vec![["due", "what", "whose"].map(str::to_owned).into()];
        rows.extend(due.iter().map(|it| vec![it.describe_day(), it.title.clone(), it.details()]));
        out.line("")?;
        out.table(&rows)?;
    }
    Ok(due)
}
