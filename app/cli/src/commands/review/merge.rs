//! `muster review merge`.

use muster_core::text::labels;
use muster_model::rights::Permission;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Merge a review that two facilitators started separately
///
/// Your answers are copied into the later of the two, and so are the guests' if you are a
/// facilitator. Colleagues with Muster copy their own. The other review is deleted when collecting
/// ends, or at once if it asks none of them.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster review merge")]
pub(crate) struct Args;

pub(super) async fn run(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let duplicates = session.synced_workspace()?.workspace.duplicate_reviews();
    if duplicates.is_empty() {
        return Err(Failure::usage(
            "No review was started twice",
            "Two reviews are merged if both are collecting, with the same title, questions and secrecy",
        ));
    }
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let each = duplicates.iter().map(|it| session.prepare(it)).collect::<Result<Vec<_>, _>>()?;
    session.apply(&duplicates, UserConsent::Missing).await?;
    let mut awaited = Vec::new();
    for (merge, prepared) in duplicates.iter().zip(each) {
        let title = workspace.reviews.get(&merge.kept).map_or("", |it| &it.title);
        if prepared.is_empty() {
            out.line(format!("“{title}” has all the answers that you can copy"))?;
        } else {
            out.line(format!("Merged into “{title}”"))?;
        }
        if workspace.may(Permission::OpenReview).is_ok() {
            awaited.extend(
                merge.waits_for(workspace).iter().map(|it| labels::member_name(workspace, *it)),
            );
        }
    }
    if !awaited.is_empty() {
        let names = awaited.join(", ");
        out.note(format!("The other review still has answers of {names}. Merge again after they have merged and sent them."))?;
    }
    let kept: Vec<_> = duplicates.iter().map(|it| it.kept).collect();
    out.json(json!({ "kept": kept, "waits_for": awaited }))
}
