//! `muster action`: the plan, whose actions close gaps, settle disagreements and resolve findings.

mod export;
mod import;
mod print;
mod routine;
mod status;

use std::path::PathBuf;

use clap::{ArgGroup, Args, Subcommand, ValueEnum};
use muster_model::{
    ids::{ActionId, EnvelopeId, NodeId},
    intent::{ChangeActions, CommentOnAction},
    plan::{
        Action, ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionPlan, ActionState,
    },
    rights::Permission,
    time::{Date, Timestamp},
    workspace::ReviewState,
};
use muster_sync::node::{clock, randomness::new_action_id};
use muster_system::local_time;
use muster_view::{
    review::{action_title::suggest_title, brief::BriefFinding},
    text::{labels, money::parse_typed_money},
    use_case::add_action,
};

use super::{
    UserConsent, arguments,
    failure::Failure,
    files, find, json, notes,
    out::CliOutput,
    session::{CliSession, PlanningContext},
};

#[derive(Debug, Subcommand)]
pub(super) enum ActionCommand {
    Add(Box<AddAction>),
    List(ListActions),
    /// Show an action with its full history
    Show {
        /// Beginning of the id or title
        action: String,
    },
    Set(Box<SetAction>),
    Close(CloseAction),
    Routine(routine::RoutineCommand),
    Ask(status::AskOwners),
    Replies(status::RecordReplies),
    /// Comment on an action; any member can comment
    Comment {
        /// Beginning of the id or title
        action: String,
        /// Text of the comment
        words: String,
    },
    /// Remove an action that was added by mistake; its history stays
    Remove {
        /// Full title, or the id
        action: String,
    },
    /// Import actions from a sheet (CSV, XLSX, XLS or ODS), as export and the Excel record write them
    ///
    /// For a table from another tool, Muster proposes the sheet, the columns, and a meaning for each status.
    /// If it isn't sure, it prints its proposal and asks; without a terminal it exits with 3. A confirmed
    /// mapping is remembered for tables with the same headings. The owner “me” is you.
    ///
    /// A row without id, as from Jira or Planner, updates state and due date of the action with its title, or else is new.
    Import(import::ImportCommand),
    /// Write all actions to a file: CSV, XLSX or ICS (calendar)
    Export {
        /// File to write; the extension sets the format: .csv, .xlsx or .ics. Or - for standard output, with
        /// --format
        #[arg(value_name = "FILE|-")]
        file: PathBuf,
        /// Format [default: by the extension of the file]
        #[arg(long, value_enum)]
        format: Option<export::PlanFormatArgument>,
        /// Overwrite the file if it exists
        #[arg(long)]
        force: bool,
    },
}

/// Fields of an action.
#[derive(Debug, Args)]
pub(super) struct ActionOptions {
    /// Dimension, question or other part of the framework that the action is about
    #[arg(long, value_name = "PLACE")]
    about: Option<String>,
    /// Owner: a member, or the name of another person
    #[arg(long, value_name = "NAME")]
    owner: Option<String>,
    /// Due date
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_due_day)]
    due: Option<Date>,
    /// Cost, such as "3000 EUR" [default currency: that of the other costs]
    #[arg(long, value_name = "AMOUNT")]
    cost: Option<String>,
    /// Status
    #[arg(long, value_enum)]
    status: Option<StatusArgument>,
    /// Detailed description
    #[arg(long, value_name = "TEXT")]
    description: Option<String>,
}

/// Status of an action, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum StatusArgument {
    /// Not started yet
    Open,
    /// Started
    InProgress,
    /// Done today
    Done,
    /// Dropped today
    Dropped,
}

impl StatusArgument {
    /// Converts the argument to a status. A done or dropped action gets `day` as its closing date.
    fn on_day(self, day: Date) -> ActionState {
        match self {
            Self::Open => ActionState::Open,
            Self::InProgress => ActionState::InProgress,
            Self::Done => ActionState::Done(day),
            Self::Dropped => ActionState::Dropped(day),
        }
    }

    /// Returns whether an action has this status. The date of the status is ignored.
    fn matches(self, status: ActionState) -> bool {
        self.on_day(Date::of_days(0)).status_name() == status.status_name()
    }
}

/// Add an action, optionally linked to a gap, a disagreement or a finding
///
/// An action for a gap or a disagreement needs no title.
#[derive(Debug, Args)]
#[command(group(ArgGroup::new("origin").args(["gap", "question", "finding"])))]
pub(super) struct AddAction {
    /// Title, on one line
    #[arg(required_unless_present_any = ["gap", "question"])]
    title: Option<String>,
    /// Dimension or question with the gap that it closes
    #[arg(long, value_name = "PLACE")]
    gap: Option<String>,
    /// Question with the disagreement that it settles
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    /// Finding that it addresses, such as from an audit or an exercise
    #[arg(long, value_name = "TEXT")]
    finding: Option<String>,
    #[command(flatten)]
    fields: ActionOptions,
}

/// List the open actions by finding, with the total cost of the plan
#[derive(Debug, Args)]
pub(super) struct ListActions {
    /// Only your own actions
    #[arg(long)]
    mine: bool,
    /// Only overdue actions
    #[arg(long)]
    overdue: bool,
    /// Only actions with this status
    #[arg(long, value_enum)]
    status: Option<StatusArgument>,
    /// Include actions that are done or dropped
    #[arg(long)]
    all: bool,
    /// Reference date for overdue actions [default: today]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day)]
    as_of: Option<Date>,
}

/// Change the given fields of an action
///
/// Facilitators and owners can change every field; the owner of an action its status, whatever their
/// role.
#[derive(Debug, Args)]
pub(super) struct SetAction {
    /// Beginning of the id or title
    action: String,
    /// New title
    #[arg(long)]
    title: Option<String>,
    #[command(flatten)]
    fields: ActionOptions,
    /// Clear a field: about, owner, due, cost, description or origin; can be repeated
    #[arg(long, value_name = "FIELD", value_delimiter = ',')]
    clear: Vec<String>,
}

/// Close an action: it is done, or will not be done
///
/// The owner of an action can say that it is done, whatever their role.
#[derive(Debug, Args)]
pub(super) struct CloseAction {
    /// Beginning of the id or title
    action: String,
    /// The action will not be done
    #[arg(long)]
    dropped: bool,
    /// Day on which it was closed [default: today]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day)]
    on: Option<Date>,
}

impl ActionCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let planning = session.planning()?;
        let plan_session = PlanSession { session, planning: &planning, now: clock::now() };
        match self {
            Self::Add(it) => plan_session.add(*it, out).await,
            Self::List(it) => {
                print::list_actions(&planning, &it, local_time::local_day(plan_session.now), out)
            }
            Self::Show { action } => print::show_action(
                &planning,
                plan_session.find(&action)?,
                local_time::local_day(plan_session.now),
                out,
            ),
            Self::Set(it) => plan_session.set(*it, out).await,
            Self::Routine(it) => plan_session.routine(it, out).await,
            Self::Close(it) => plan_session.close(&it, out).await,
            Self::Comment { action, words } => plan_session.comment(&action, words, out).await,
            Self::Remove { action } => plan_session.remove(&action, out).await,
            Self::Ask(it) => it.run(session, out).await,
            Self::Replies(it) => it.run(session, out).await,
            Self::Import(it) => plan_session.import(&it, out).await,
            Self::Export { file, format, force } => {
                let target = export::PlanFile { path: &file, format, overwrite: force.into() };
                let today = local_time::local_day(plan_session.now);
                export::export_actions(&planning.context()?, &target, today, out)
            }
        }
    }
}

/// Adds the action for a finding. `title` and `options` replace suggested fields.
pub(super) async fn add_for_finding(
    session: &CliSession,
    finding: &BriefFinding,
    title: Option<String>,
    options: &ActionOptions,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let planning = session.planning()?;
    let plan_session = PlanSession { session, planning: &planning, now: clock::now() };
    let mut entries = plan_session.option_entries(options)?;
    entries.extend(title.map(ActionEntry::Title));
    let review = session.context()?.review;
    let case = add_action::AddAction::for_finding(&review, finding, entries)?;
    let outcome = session.run(&case, UserConsent::Missing).await?;
    out.describe(&outcome)?;
    let (synced, id) = (session.synced_workspace()?, outcome.facts.id);
    out.note(format!("`muster action show {}` shows it.", id.short()))?;
    let added = synced.workspace.plans.get(&review.assessment).and_then(|it| it.actions.get(&id));
    let action = added.map(|it| print::action_json(&planning, it, local_time::today()));
    out.json(json::FindingPlanned { outcome, action })?;
    plan_session.print_notes(options, out)
}

/// Runs the commands that change the actions of an assessment.
struct PlanSession<'a> {
    session: &'a CliSession,
    planning: &'a PlanningContext,
    /// Time of the command.
    now: Timestamp,
}

impl PlanSession<'_> {
    fn plan(&self) -> Option<&ActionPlan> {
        current_plan(self.planning)
    }

    fn find(&self, wanted: &str) -> Result<&Action, Failure> {
        find::action(self.plan(), wanted)
    }

    async fn add(&self, args: AddAction, out: &mut CliOutput) -> Result<(), Failure> {
        self.planning.workspace().may(Permission::ChangePlan)?;
        let (framework, review) = (&self.planning.framework, self.planning.review.as_deref());
        // At most one of these options is given.
        let origin = match (&args.gap, &args.question, &args.finding) {
            (Some(it), _, _) => Some(ActionOrigin::Gap(find::node(framework, it)?.id.clone())),
            (None, Some(it), _) => {
                Some(ActionOrigin::Disagreement(find::question(framework, it)?.id.clone()))
            }
            (None, None, Some(it)) => Some(ActionOrigin::Finding(it.clone())),
            (None, None, None) => None,
        };
        let suggested = || origin.as_ref().map(|it| suggest_title(framework, review, it));
        let title = args.title.or_else(suggested).unwrap_or_default();
        let id = new_action_id()?;
        let node = origin.as_ref().and_then(ActionOrigin::node).cloned();
        let mut entries = vec![ActionEntry::Title(title), ActionEntry::Origin(origin)];
        // `--about` overrides the node of the gap or the disagreement.
        if args.fields.about.is_none() {
            entries.push(ActionEntry::Node(node));
        }
        entries.extend(self.option_entries(&args.fields)?);
        self.save(id, entries, "added", out).await?;
        self.print_notes(&args.fields, out)
    }

    /// Prints the owner, and notes that a name is similar to a member's or that the due date has passed.
    fn print_notes(&self, fields: &ActionOptions, out: &mut CliOutput) -> Result<(), Failure> {
        if let Some(name) = &fields.owner {
            out.line(match self.owner(name) {
                ActionAssignee::Member(id) => {
                    format!("Owner: {}", labels::member_name(self.planning.workspace(), id))
                }
                ActionAssignee::Named(name) => {
                    format!("Owner: {}", self.describe_non_member(&name))
                }
            })?;
        }
        notes::note_past_due(fields.due, out)
    }

    /// Explains that `name` is no member, and suggests members with similar names.
    fn describe_non_member(&self, name: &str) -> String {
        let similar = find::members_like(self.planning.workspace(), name);
        let similar: Vec<&str> = similar.iter().map(|it| it.name.as_str()).collect();
        match similar.as_slice() {
            [] => format!("{name}, who is not a member"),
            names => format!("{name}, who is not a member; did you mean {}?", names.join(" or ")),
        }
    }

    async fn comment(
        &self,
        action: &str,
        text: String,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let action = self.find(action)?;
        let intent =
            CommentOnAction { assessment: self.planning.assessment, action: action.id, text };
        let committed =
            self.session.commit(self.planning.workspace(), &intent, UserConsent::Missing);
        let saved = committed.await?.envelopes;
        out.line(format!("{} “{}”: comment saved here", action.id.short(), action.title))?;
        out.json(json::PlanItemSaved { id: action.id, saved: &saved })
    }

    async fn set(&self, args: SetAction, out: &mut CliOutput) -> Result<(), Failure> {
        let id = self.find(&args.action)?.id;
        let mut entries: Vec<ActionEntry> =
            args.title.map(ActionEntry::Title).into_iter().collect();
        entries.extend(self.option_entries(&args.fields)?);
        for name in &args.clear {
            let name = name.trim();
            let name = if name == "about" { "node" } else { name };
            let cleared =
                ActionField::from_name(name).and_then(Action::cleared_entry).ok_or_else(|| {
                    let remedy = "You can clear about, owner, due, cost, description, origin";
                    Failure::usage(format!("There is no “{name}” to clear"), remedy)
                })?;
            if entries.iter().any(|it| it.field() == cleared.field()) {
                let headline = format!("{} is both set and cleared", cleared.field());
                return Err(Failure::usage(headline, "Use one of them"));
            }
            entries.push(cleared);
        }
        if entries.is_empty() {
            let remedy =
                "Give the new values: --owner, --due, --cost, --status, --title, --clear …";
            return Err(Failure::usage("Nothing to change", remedy));
        }
        let is_done =
            entries.iter().any(|it| matches!(it, ActionEntry::Status(ActionState::Done(_))));
        self.save(id, entries, "changed", out).await?;
        self.print_notes(&args.fields, out)?;
        if is_done { self.suggest_new_answer(id, out) } else { Ok(()) }
    }

    async fn close(&self, args: &CloseAction, out: &mut CliOutput) -> Result<(), Failure> {
        let id = self.find(&args.action)?.id;
        let day = args.on.unwrap_or_else(|| local_time::local_day(self.now));
        let (status, verb) = if args.dropped {
            (ActionState::Dropped(day), "dropped")
        } else {
            (ActionState::Done(day), "done")
        };
        self.save(id, vec![ActionEntry::Status(status)], verb, out).await?;
        if args.dropped { Ok(()) } else { self.suggest_new_answer(id, out) }
    }

    async fn remove(&self, wanted: &str, out: &mut CliOutput) -> Result<(), Failure> {
        self.planning.workspace().may(Permission::ChangePlan)?;
        let action = self.find(wanted)?;
        let id = action.id;
        find::check_full_name("action", wanted, &action.title, &id.short())?;
        self.save(id, vec![ActionEntry::Removed], "taken back", out).await
    }

    /// Suggests to update the answers that the completed action affects, and prints the command for it.
    fn suggest_new_answer(&self, id: ActionId, out: &mut CliOutput) -> Result<(), Failure> {
        let action = self.plan().and_then(|it| it.actions.get(&id));
        let Some(node) = action.and_then(|it| it.node.as_ref()) else { return Ok(()) };
        for line in new_answer_advice(self.planning, node) {
            out.line(line)?;
        }
        Ok(())
    }

    /// Returns an entry for each field that the options set.
    fn option_entries(&self, fields: &ActionOptions) -> Result<Vec<ActionEntry>, Failure> {
        let mut out = Vec::new();
        if let Some(it) = &fields.about {
            let node = find::node(&self.planning.framework, it)?;
            out.push(ActionEntry::Node(Some(node.id.clone())));
        }
        out.extend(fields.owner.as_ref().map(|it| ActionEntry::Owner(Some(self.owner(it)))));
        out.extend(fields.due.map(|it| ActionEntry::Due(Some(it))));
        if let Some(text) = &fields.cost {
            let cost = parse_typed_money(text, self.plan().and_then(ActionPlan::currency));
            out.push(ActionEntry::Cost(
                cost.map_err(|why| Failure::usage(why, "Example: --cost \"3000 EUR\""))?,
            ));
        }
        out.extend(
            fields.status.map(|it| ActionEntry::Status(it.on_day(local_time::local_day(self.now)))),
        );
        out.extend(fields.description.clone().map(ActionEntry::Description));
        Ok(out)
    }

    /// Returns the member with this name, or an owner who isn't a member.
    fn owner(&self, name: &str) -> ActionAssignee {
        let member = find::member(self.planning.workspace(), name);
        member.map_or_else(
            |_nobody| ActionAssignee::Named(name.trim().to_owned()),
            |it| ActionAssignee::Member(it.id),
        )
    }

    /// Sets fields of actions. Returns the envelopes that were written.
    async fn commit(
        &self,
        entries: Vec<(ActionId, ActionEntry)>,
    ) -> Result<Vec<EnvelopeId>, Failure> {
        let (assessment, review) = (self.planning.assessment, self.planning.review_id());
        let intent = ChangeActions { assessment, review, entries };
        let committed =
            self.session.commit(self.planning.workspace(), &intent, UserConsent::Missing);
        Ok(committed.await?.envelopes)
    }

    /// Saves the entries of an action, and prints what happened to it: `verb`, such as “added”.
    async fn save(
        &self,
        id: ActionId,
        entries: Vec<ActionEntry>,
        verb: &str,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let assessment = self.planning.assessment;
        let old_title = self.plan().and_then(|it| it.actions.get(&id)).map(|it| it.title.clone());
        let saved = self.commit(entries.into_iter().map(|it| (id, it)).collect()).await?;
        let synced = self.session.synced_workspace()?;
        // `None` if the action was removed.
        let action = synced.workspace.plans.get(&assessment).and_then(|it| it.actions.get(&id));
        let title = action.map(|it| it.title.clone()).or(old_title).unwrap_or_default();
        out.line(format!("{} “{title}” is {verb}", id.short()))?;
        let today = local_time::local_day(self.now);
        let json = action.map(|it| print::action_json(self.planning, it, today));
        out.json(json::ActionSaved { id, action: json, saved: &saved })
    }
}

/// Returns the plan of the assessment.
fn current_plan(planning: &PlanningContext) -> Option<&ActionPlan> {
    planning.workspace().plans.get(&planning.assessment).map(AsRef::as_ref)
}

/// Returns a question to the user: whether a completed action changes the answers at `node`, with the command for it.
fn new_answer_advice(planning: &PlanningContext, node: &NodeId) -> Vec<String> {
    let node = planning
        .framework
        .node(node)
        .filter(|_| planning.review.as_ref().is_some_and(|it| it.state == ReviewState::Open));
    let Some(node) = node else { return Vec::new() };
    let name = labels::node_name(&planning.framework, node);
    if node.is_question() {
        vec![
            format!(
                "Does this change the answer to {name}? {}",
                planning.framework.localized(&node.text)
            ),
            format!("If so: muster answer {name} LEVEL --note \"what changed\""),
        ]
    } else {
        vec![
            format!("Does this change answers in {name}?"),
            format!(
                "If so: muster framework questions {} lists them",
                planning.framework.pack().id
            ),
        ]
    }
}
