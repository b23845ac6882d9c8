//! The tree of commands, with one file for each.
//!
//! A command has `Args`, whose doc comment is its help, and `run`. It imports no other command:
//! shared code is in the modules outside this one, and rules are in the use cases.
//!
//! A new one needs a variant in its group, and its name in the tree in `tests.rs`. It prints a view
//! as text, and passes it to `out.json`.

mod action;
mod agree;
mod answer;
mod ask;
mod check;
mod config;
pub(crate) mod demo;
mod discuss;
pub(crate) mod doctor;
mod export;
mod finding;
mod folder;
pub(crate) mod framework;
pub(crate) mod import;
mod init;
mod invite;
mod join;
mod member;
mod org;
mod questions;
mod report;
mod resolve;
mod restore;
mod result;
mod review;
mod send;
pub(crate) mod serve;
mod status;
mod sync;
pub(crate) mod util;
pub(crate) mod verify;

use crate::{
    arguments::global::NetworkNeed,
    output::{CliOutput, failure::Failure},
    session::{CliSession, WorkspaceChoice},
    shared::{network::automatic::Search, next_step::LastStep},
};

/// Commands that work on a data directory. A group takes its help from its variant here.
#[derive(Debug, clap::Subcommand)]
pub(crate) enum DataCommand {
    Init(init::Args),
    Invite(invite::Args),
    Join(join::Args),
    Questions(questions::Args),
    Answer(answer::Args),
    Send(send::Args),
    Status(status::Args),
    Sync(sync::Args),
    Discuss(discuss::Args),
    Agree(agree::Args),
    Check(Box<check::Args>),
    Result(result::Args),
    Report(report::Args),
    Import(import::Args),
    Export(export::Args),
    Ask(ask::Args),
    Resolve(resolve::Args),
    Restore(restore::Args),
    Verify(verify::Args),
    Config(config::Args),
    /// Open, change, end and finish reviews
    #[command(subcommand)]
    Review(review::Command),
    /// List, add, change and remove people
    #[command(subcommand)]
    Member(member::Command),
    /// List, edit and resolve findings
    #[command(subcommand)]
    Finding(Box<finding::Command>),
    /// Plan actions, each with an owner, a due date and a cost
    #[command(subcommand)]
    Action(action::Command),
    /// Show, import and export frameworks
    #[command(subcommand)]
    Framework(framework::Command),
    /// Work together through a shared folder, or keep a backup in one
    ///
    /// With a shared folder, no two people have to be online together. Every command reads the
    /// folders first and writes to them last. The window and `muster serve` look every 30 seconds.
    #[command(subcommand)]
    Folder(folder::Command),
    /// Manage the organisations on this device, and their recovery codes
    #[command(subcommand)]
    Org(org::Command),
}

impl DataCommand {
    pub(crate) fn network_need(&self) -> NetworkNeed {
        let needs_network = matches!(self, Self::Member(command) if command.needs_network())
            || matches!(self, Self::Restore(args) if args.needs_network())
            || matches!(self, Self::Invite(_) | Self::Join(_) | Self::Sync(_));
        if needs_network { NetworkNeed::Network } else { NetworkNeed::NoNetwork }
    }

    /// Returns whether `serve` pauses for the command, which needs the network itself or changes
    /// the set of workspaces.
    pub(crate) fn needs_turn(&self) -> bool {
        use org::Command::{Continue, Delete, Protect};
        matches!(self, Self::Member(command) if command.needs_network())
            || matches!(self, Self::Sync(args) if args.names_devices())
            || matches!(
                self,
                Self::Init(_)
                    | Self::Join(_)
                    | Self::Restore(_)
                    | Self::Org(Continue(_) | Delete(_) | Protect(_))
            )
    }

    /// Returns the workspaces to open for the command. `named` is the value of `--org`.
    pub(crate) fn workspaces_to_open<'a>(&self, named: Option<&'a str>) -> WorkspaceChoice<'a> {
        use org::Command::{Continue, Delete, List};
        if matches!(self, Self::Framework(command) if command.names_shipped())
            || matches!(self, Self::Config(args) if args.is_about_device())
        {
            return WorkspaceChoice::Nothing;
        }
        let concerns_others = matches!(
            self,
            Self::Join(_) | Self::Restore(_) | Self::Org(List(_) | Continue(_) | Delete(_))
        );
        match named {
            Some(name) if !concerns_others => WorkspaceChoice::Named(name),
            Some(_) | None => WorkspaceChoice::All,
        }
    }

    /// Returns whether the command reads or sends shared state, and so syncs briefly before and
    /// after its work. Answering never does.
    #[expect(clippy::wildcard_enum_match_arm, reason = "most commands read shared state")]
    pub(crate) fn syncs_automatically(&self) -> bool {
        match self {
            Self::Member(command) => !command.needs_network(),
            Self::Invite(args) => args.withdraws(),
            Self::Config(args) => args.sets_switch(),
            Self::Org(command) => {
                matches!(command, org::Command::Edit(_) | org::Command::RecoveryCode(_))
            }
            Self::Init(_)
            | Self::Join(_)
            | Self::Questions(_)
            | Self::Answer(_)
            | Self::Sync(_)
            | Self::Import(_)
            | Self::Export(_)
            | Self::Restore(_)
            | Self::Verify(_)
            | Self::Framework(_)
            | Self::Folder(_) => false,
            _ => true,
        }
    }

    /// Returns when the sync before the command searches for other devices.
    pub(crate) fn search(&self) -> Search {
        use review::Command::{End, Finish};
        // Answers have to leave at once, the end of a review must not pass over any, and a switch
        // may cut devices off.
        if matches!(self, Self::Send(_) | Self::Review(End(_) | Finish(_)) | Self::Config(_)) {
            Search::Always
        } else {
            Search::UnlessJustFailed
        }
    }

    /// Returns whether the command receives changes of other devices while it runs.
    pub(crate) fn receives_changes(&self) -> bool {
        self.network_need() == NetworkNeed::Network || matches!(self, Self::Import(_))
    }

    /// Returns the command's place on the path of a review; `None` if it names no next step.
    #[expect(clippy::wildcard_enum_match_arm, reason = "most commands are off the path")]
    pub(crate) fn step(&self) -> Option<LastStep> {
        use review::Command::{Edit, End, Finish, Open, Sign};
        Some(match self {
            Self::Init(_)
            | Self::Join(_)
            | Self::Questions(_)
            | Self::Send(_)
            | Self::Import(_)
            | Self::Restore(_)
            | Self::Review(Open(_) | End(_)) => LastStep::Other,
            Self::Review(Edit(args)) if args.changes_questions() => LastStep::Other,
            Self::Invite(args) if !args.withdraws() => LastStep::Invited,
            Self::Member(member::Command::Add(_)) => LastStep::AddedGuest,
            Self::Ask(args) if args.writes_form() => LastStep::WroteForm,
            Self::Ask(_) => LastStep::Asked,
            Self::Answer(args) => args
                .guest
                .name()
                .map_or(LastStep::Answered, |it| LastStep::Interviewed(it.to_owned())),
            Self::Status(_) => LastStep::SawStatus,
            Self::Discuss(_) | Self::Agree(_) | Self::Check(_) => LastStep::Discussed,
            Self::Result(_) | Self::Finding(_) | Self::Review(Sign(_)) => LastStep::SawResult,
            Self::Review(Finish(_)) => LastStep::Finished,
            Self::Report(_) => LastStep::Reported,
            _ => return None,
        })
    }

    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::Init(args) => init::run(args, session, out).await,
            Self::Invite(args) => invite::run(args, session, out).await,
            Self::Join(args) => join::run(args, session, out).await,
            Self::Questions(args) => questions::run(&args, session, out),
            Self::Answer(args) => answer::run(args, session, out).await,
            Self::Send(args) => send::run(args, session, out).await,
            Self::Status(_) => status::run(session, out).await,
            Self::Sync(args) => sync::run(args, session, out).await,
            Self::Discuss(args) => discuss::run(args, session, out).await,
            Self::Agree(args) => agree::run(args, session, out).await,
            Self::Check(args) => check::run(*args, session, out).await,
            Self::Result(args) => result::run(&args, session, out),
            Self::Report(args) => report::run(args, session, out).await,
            Self::Import(args) => import::run(args, session, out).await,
            Self::Export(args) => export::run(args, session, out).await,
            Self::Ask(args) => ask::run(args, session, out).await,
            Self::Resolve(args) => resolve::run(args, session, out).await,
            Self::Restore(args) => restore::run(args, session, out).await,
            Self::Verify(args) => verify::run(args, session, out).await,
            Self::Config(args) => config::run(args, session, out).await,
            Self::Review(command) => command.run(session, out).await,
            Self::Member(command) => command.run(session, out).await,
            Self::Finding(command) => command.run(session, out).await,
            Self::Action(command) => command.run(session, out).await,
            Self::Framework(command) => command.run(session, out),
            Self::Folder(command) => command.run(session, out).await,
            Self::Org(command) => command.run(session, out).await,
        }
    }
}
