//! `muster member add`.

use muster_core::people::add_people::AddPeople;
use muster_intake::ask::people_list::ListedPerson;
use muster_model::{
    people::{AddGuests, sharing::Newcomer},
    rights::Permission,
};
use muster_scoring::answer::AnswerRoute;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{invitation, member_table},
};

/// Add people who answer without Muster, and assign the questions
///
/// You keep the questions that no one else has. Ask these guests with `muster ask`, or interview them with
/// `muster answer --for NAME`. For colleagues who use Muster, see `muster invite`.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster member add \"Ida Berg, CFO, ida@example.com\" Omar Sue")]
pub(crate) struct Args {
    /// A name, optionally with a job title and an email address
    #[arg(value_name = "PERSON", required = true)]
    people: Vec<String>,
    /// Choose their dimensions yourself, by id or title; or `all` or `none`
    #[arg(long, value_name = "DIM,…", value_delimiter = ',')]
    dimensions: Vec<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    workspace.may(Permission::AddGuest)?;
    let chosen = invitation::find_dimensions(workspace, &args.dimensions)?;
    let listed: Vec<ListedPerson> = args.people.iter().map(|it| ListedPerson::parse(it)).collect();
    let route = if listed.iter().all(|it| it.contact.address.is_empty()) {
        None
    } else {
        Some((session.context()?.review.id, AnswerRoute::Mail))
    };
    let people =
        listed.into_iter().map(|it| (it.contact, Newcomer { job: it.job, chosen: chosen.clone() }));
    let case = AddPeople::new(workspace, AddGuests::new(workspace, people, route), Vec::new());
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.describe(&outcome)?;
    let members = member_table::print(session, |it| outcome.facts.added.contains(&it.id), out)?;
    out.json(json!({ "members": members }))
}
