//! `muster member edit`.

use muster_base::ids::MemberId;
use muster_core::people::assignment;
use muster_model::{
    control::op::RenameTarget,
    findings::WriteJudgement,
    intent::Intent,
    people::{SetRole, area::Area, sharing::Share},
    review::{Assign, Rename},
};
use muster_scoring::answer::judgement::JudgementKey;
use serde_json::json;

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure, recovery_code},
    session::{CliSession, ReviewContext},
    shared::{
        area::{AreaArgument, ShareChoices, ShareOptions},
        invitation::RoleArgument,
        invite::{InviteRequest, invite},
        member_table,
    },
};

/// Change a member's area, dimensions, role, name or job title
#[derive(Debug, clap::Args)]
#[command(
    group = clap::ArgGroup::new("change").required(true).multiple(true),
    after_help = "Examples:\n  muster member edit Ben --area it\n  muster member edit Ben --dimensions staffing,processes\n  muster member edit Ben --role facilitator"
)]
pub(crate) struct Args {
    /// `me`, a name, or the beginning of a name or id
    member: String,
    /// New area; you get the questions that no one has afterwards
    #[arg(long, value_enum, ignore_case = true, group = "change", conflicts_with = "dimensions")]
    area: Option<AreaArgument>,
    /// Dimensions or questions that they answer from now on; or `all` or `none`
    #[arg(long, value_name = "DIM,…", value_delimiter = ',', group = "change")]
    dimensions: Vec<String>,
    /// New role
    #[arg(long, value_enum, group = "change")]
    role: Option<RoleArgument>,
    /// New name; finished reviews keep the former one
    #[arg(long, group = "change")]
    name: Option<String>,
    /// Job title in reports; an empty one removes it
    #[arg(long, group = "change")]
    title: Option<String>,
    /// Confirm the change of role
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let member = match (
        find::member(&synced.workspace, &args.member),
        find::invitee(&synced.workspace, &args.member),
    ) {
        (Ok(member), Ok(name)) if member.removed.is_some() => {
            return edit_invitee(args, name, session, out).await;
        }
        (Err(_), Ok(name)) => return edit_invitee(args, name, session, out).await,
        (member, _) => member?.id,
    };
    let mut changes: Vec<Box<dyn Intent>> = Vec::new();
    if let Some(area) = args.area {
        changes.push(Box::new(change_area(&session.context()?, member, area.into())?));
    }
    if !args.dimensions.is_empty() {
        changes.push(Box::new(assign(&session.context()?, member, &args.dimensions)?));
    }
    if let Some(to) = args.name {
        changes.push(Box::new(Rename { of: RenameTarget::Member(member), to }));
    }
    if let Some(title) = args.title {
        let review = session.context()?.review.id;
        let texts = vec![(JudgementKey::JobTitle(member), title)];
        changes.push(Box::new(WriteJudgement { review, texts }));
    }
    // The role comes last: a user who steps down may lose the right to the other changes.
    if let Some(role) = args.role {
        changes.push(Box::new(SetRole { member, role: role.into() }));
    }
    let outcome = session.apply(&changes, args.yes.into()).await?;
    recovery_code::print_new_code(outcome.recovery_code.clone(), out)?;
    let members = member_table::print(session, |it| it.id == member, out)?;
    out.json(json!({ "members": members, "recovery": outcome.recovery_code }))
}

/// Replaces the invitation of `name`, because it carries their role and questions.
async fn edit_invitee(
    args: Args,
    name: String,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if args.name.is_some() || args.title.is_some() {
        return Err(Failure::failed(
            format!("{name} hasn't joined yet"),
            "Change the name or job title once they have",
        ));
    }
    let share = ShareOptions::new(args.area, args.dimensions);
    let consent = UserConsent::Missing;
    let request = InviteRequest { name: name.clone(), role: args.role, share, file: None, consent };
    invite(request, session, out).await?;
    out.note(format!("{name} hasn't joined yet, so the change needs this new invitation."))
}

fn change_area(
    context: &ReviewContext,
    member: MemberId,
    area: Area,
) -> Result<Vec<Assign>, Failure> {
    let ReviewContext { framework, review, .. } = context;
    let workspace = context.workspace();
    ShareChoices::of(framework, &workspace.as_team_review(review)).check(area)?;
    Ok(if review.assignments.is_empty() {
        // All others go on answering everything.
        assignment::replace(
            workspace,
            framework,
            review,
            member,
            Vec::from_iter(area.nodes(framework)),
        )
    } else {
        workspace.change_share(review, member, &Share::Area(area))
    })
}

fn assign(
    context: &ReviewContext,
    member: MemberId,
    wanted: &[String],
) -> Result<Vec<Assign>, Failure> {
    let mut nodes = Vec::new();
    for name in wanted.iter().filter(|it| !it.eq_ignore_ascii_case("none")) {
        nodes.extend(find::answered_parts(&context.framework, name.trim(), find::place)?);
    }
    let workspace = context.workspace();
    let is_exact =
        nodes.is_empty() || workspace.me == Some(member) || context.review.assignments.is_empty();
    Ok(if is_exact {
        assignment::replace(workspace, &context.framework, &context.review, member, nodes)
    } else {
        // As with an area, the user gets the questions that no one has afterwards.
        workspace.change_share(&context.review, member, &Share::Chosen(nodes))
    })
}
