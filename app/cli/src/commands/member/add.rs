//! `muster member add`.

use muster_core::{
    people::{
        add_people::{AddPeople, KnownPeople, ListedPerson},
        assignment,
    },
    text::{i18n::tr, labels},
};
use muster_intake::ask::people_list;
use muster_model::{
    content::edit::Contact,
    people::{
        AddGuests,
        sharing::{OwnShare, Share},
    },
    rights::Permission,
};
use muster_report::profile::ProfileText;
use muster_scoring::answer::AnswerRoute;
use serde_json::json;

use crate::{
    arguments::{UserConsent, files},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
    shared::{invitation, member_table},
};

/// Add people who answer without Muster, and assign the questions
///
/// A job title or an area (management, finance, HR, IT, facilities, security) decides the questions. You keep those
/// of security, and those that no one else has. Ask these guests with `muster ask`, or interview them with
/// `muster answer --for NAME`. For colleagues who use Muster, see `muster invite`.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster member add \"Ida Berg, CFO, ida@example.com\" Omar Sue")]
pub(crate) struct Args {
    /// A name, optionally with a job title and an email address; or - for a list on standard input
    #[arg(value_name = "PERSON", required = true)]
    people: Vec<String>,
    /// Choose their dimensions yourself, by id or title; or `all` or `none`
    #[arg(long, value_name = "DIM,…", value_delimiter = ',')]
    dimensions: Vec<String>,
    /// Only show who would be added, and with which questions
    #[arg(long)]
    dry_run: bool,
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
    let mut listed = read_people(&args.people)?;
    if let Some(nodes) = chosen {
        for person in &mut listed {
            person.share = Share::Chosen(nodes.clone());
        }
    }
    let book = session.node().request_book(workspace.id).await?;
    let address = ProfileText::Email.read(session.data_dir()).unwrap_or_default();
    let known = KnownPeople::new(&synced, Some(&book), Contact { name: String::new(), address });
    let (people, shares) = known.share_among_new(workspace, &listed, OwnShare::Usual);
    for person in listed.iter().filter(|it| known.contains(&it.contact)) {
        out.line(format!("{} was already added", person.contact.name))?;
    }
    if people.is_empty() && !listed.is_empty() {
        return Err(Failure::failed(
            tr!("collect-add-none-new"),
            tr!("collect-add-returns-remedy"),
        ));
    }
    known.check_names(&people)?;
    let route = if people.iter().all(|it| it.address.is_empty()) {
        None
    } else {
        Some((session.context()?.review.id, AnswerRoute::Mail))
    };
    let guests = AddGuests { people, shares, route, replaces: None };
    if args.dry_run {
        return print_rows(&session.context()?, &guests, out);
    }
    let case = AddPeople::new(workspace, guests, Vec::new());
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.describe(&outcome)?;
    let members = member_table::print(session, |it| outcome.facts.added.contains(&it.id), out)?;
    out.json(json!({ "members": members }))
}

fn read_people(arguments: &[String]) -> Result<Vec<ListedPerson>, Failure> {
    const MAX_LIST_BYTES: u64 = 1 << 20;
    let mut people = Vec::new();
    for argument in arguments {
        if argument == "-" {
            let bytes = files::read_stdin(MAX_LIST_BYTES)?;
            let (text, _) = muster_system::input_files::decode_text(&bytes);
            people.extend(people_list::parse(&text));
        } else {
            people.push(people_list::parse_person(argument));
        }
    }
    Ok(people)
}

fn print_rows(
    context: &ReviewContext,
    guests: &AddGuests,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let ReviewContext { framework, review, .. } = context;
    let mut rows = Vec::new();
    for (person, nodes) in guests.people.iter().zip(&guests.shares.newcomers) {
        let nodes = assignment::effective_nodes(framework, review, nodes);
        let share = assignment::describe_share(framework, review, &nodes);
        let work = assignment::workload(framework, review, &nodes).to_string();
        out.line(labels::join_filled(&[&person.name, &person.address, &share, &work], " · "))?;
        rows.push(json!({ "name": person.name, "address": person.address, "dimensions": nodes }));
    }
    out.line("Nothing was changed.")?;
    out.json(json!({ "people": rows }))
}
