//! `muster action add`.

use muster_core::plan::{action_title::suggest_title, add_action::AddAction};
use muster_model::content::action::{ActionEntry, ActionOrigin};

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// Add an action to the plan
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example:\n  muster action add \"Test a full restore\" --finding 1 --owner Ben --due \"in 2 months\""
)]
pub(crate) struct Args {
    /// Title [default: the next step for the finding or question]
    #[arg(required_unless_present_any = ["finding", "about"])]
    title: Option<String>,
    /// The finding that it fixes, as numbered by `muster finding list`
    #[arg(long, value_name = "NUMBER")]
    finding: Option<String>,
    /// Without a finding: the question or dimension that it improves
    #[arg(long, value_name = "QUESTION", conflicts_with = "finding")]
    about: Option<String>,
    #[command(flatten)]
    fields: plan::ActionOptions,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let mut entries = args.fields.to_entries(&context, out)?;
    let mut title = args.title;
    if let Some(about) = &args.about {
        let node = find::node(&context.framework, about)?.id.clone();
        let origin = ActionOrigin::Gap(node.clone());
        title.get_or_insert_with(|| {
            suggest_title(&context.framework, Some(&context.review), &origin)
        });
        entries.extend([ActionEntry::Origin(Some(origin)), ActionEntry::Node(Some(node))]);
    }
    entries.extend(title.map(ActionEntry::Title));
    let case = if let Some(wanted) = &args.finding {
        AddAction::for_finding(&context.plan_view(), &context.find_finding(wanted)?, entries)?
    } else {
        AddAction::new(&context.plan_view(), entries)?
    };
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.line(&outcome.headline)?;
    if args.finding.is_none()
        && args.about.is_none()
        && context.plan_view().findings.iter().any(|it| it.finding.state.is_open())
    {
        let id = outcome.facts.id.short();
        out.line(format!("If it fixes a finding: `muster action edit {id} --finding NUMBER`"))?;
    }
    plan::print_saved_action(session, outcome.facts.id, out)
}
