//! `muster member add`.

use muster_core::{
    people::{
        add_people::{AddPeople, KnownPeople, ListedPerson},
        assignment, team,
    },
    text::{i18n::tr, labels},
};
use muster_intake::ask::people_list;
use muster_model::{
    content::edit::Contact,
    people::{AddGuests, sharing::OwnShare},
    rights::Permission,
};
use muster_report::profile::ProfileText;
use muster_scoring::answer::AnswerRoute;
use serde_json::json;

use crate::{
    arguments::{UserConsent, files},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
    shared::{
        area::{ShareChoices, ShareOptions},
        member_table,
    },
};

/// Add people who answer without Muster, and assign the questions
///
/// A person's area decides their questions. A job title suggests it; otherwise Muster asks. You
/// keep the questions of security, and those that no one else has. Ask these guests with
/// `muster ask`, or interview them with `muster answer --for NAME`. For colleagues who use Muster,
/// see `muster invite`.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster member add \"Ida Berg, CFO, ida@example.com\"\n  muster member add Omar Sue --area it"
)]
pub(crate) struct Args {
    /// A name, optionally with a job title and an email address; or - for a list on standard input
    #[arg(value_name = "PERSON", required = true)]
    people: Vec<String>,
    #[command(flatten)]
    share: ShareOptions,
    /// Take the area Other for those whose job title suggests none
    #[arg(long)]
    yes: bool,
    /// Answer no questions yourself, as someone who only interviews
    #[arg(long)]
    only_interview: bool,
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
    let chosen = args.share.find(workspace)?;
    let mut listed = read_people(&args.people)?;
    for person in &mut listed {
        person.share = chosen.clone().or(person.share.take());
    }
    let book = session.node().request_book(workspace.id).await?;
    let address = ProfileText::Email.read(session.data_dir()).unwrap_or_default();
    let known = KnownPeople::new(&synced, Some(&book), Contact { name: String::new(), address });
    let (earlier, mut listed): (Vec<_>, Vec<_>) =
        listed.into_iter().partition(|it| known.contains(&it.contact));
    out.lines(earlier.iter().map(|it| format!("{} was already added", it.contact.name)))?;
    if listed.is_empty() && !earlier.is_empty() {
        return Err(Failure::failed(
            tr!("collect-add-none-new"),
            tr!("collect-add-returns-remedy"),
        ));
    }
    known.check_names(&listed.iter().map(|it| it.contact.clone()).collect::<Vec<_>>())?;
    let has_addresses = listed.iter().any(|it| !it.contact.address.is_empty());
    let current = session.context().ok();
    // After collecting, a person without an address may be added only to own an action.
    let late = current.as_ref().filter(|it| it.review.needs_shares() && has_addresses);
    let late =
        late.map(|it| ShareChoices::of(&it.framework, &workspace.as_team_review(&it.review)));
    if let Some(choices) = ShareChoices::new(workspace).or(late) {
        // A blank name is refused below, which says more than a question about its area.
        let named = listed.iter_mut().filter(|it| !it.contact.name.trim().is_empty());
        let people = named.map(|it| (it.contact.name.trim(), &mut it.share));
        choices.complete(workspace, people, args.yes.into(), out)?;
    }
    let review = current.as_ref().map(|it| it.review.as_ref());
    let own = if args.only_interview { OwnShare::OnlyInterviews } else { OwnShare::Usual };
    let (people, shares) = known.share_among_new(workspace, review, &listed, own);
    let routes = if has_addresses {
        Some((session.context()?.review.id, vec![AnswerRoute::Mail; people.len()]))
    } else {
        None
    };
    let titles = listed.into_iter().map(|it| it.title).collect();
    let guests = AddGuests { people, titles, shares, routes, replaces: None };
    if args.dry_run {
        return print_rows(&session.context()?, &guests, out);
    }
    let implied = team::describe_implied(workspace, session.prepare(&guests)?.changes());
    let case = AddPeople::new(workspace, guests, Vec::new());
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.describe(&outcome)?;
    implied.iter().try_for_each(|it| out.note(format!("{it}.")))?;
    let members = member_table::print(session, |it| outcome.facts.added.contains(&it.id), out)?;
    out.json(json!({ "members": members }))
}

fn read_people(arguments: &[String]) -> Result<Vec<ListedPerson>, Failure> {
    const MAX_LIST_BYTES: u64 = 1 << 20;
    let mut people = Vec::new();
    for argument in arguments {
        if argument == "-" {
            let bytes = files::read_stdin(MAX_LIST_BYTES)?;
            let text = files::to_text(&bytes, "The list")?;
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
    let framework = &context.framework;
    let review = &context.workspace().as_team_review(&context.review);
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
