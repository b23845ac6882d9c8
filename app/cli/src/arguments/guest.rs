//! Options of commands that record answers for a guest.

use clap::ValueEnum;
use muster_base::{ids::MemberId, time::Date};
use muster_model::{control::Member, review::GuestSource, snapshot::Workspace};
use muster_scoring::answer::AnswerRoute;
use muster_system::local_time;

use super::find;
use crate::{arguments, output::failure::Failure};

/// Channel by which a guest's answer arrived, as an argument.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum RouteArgument {
    Interview,
    Mail,
    Sheet,
    Form,
}

impl From<RouteArgument> for AnswerRoute {
    fn from(route: RouteArgument) -> Self {
        match route {
            RouteArgument::Interview => Self::Interview,
            RouteArgument::Mail => Self::Mail,
            RouteArgument::Sheet => Self::Sheet,
            RouteArgument::Form => Self::WebPage,
        }
    }
}

/// Options that name the guest whose answers are recorded, and how and when they answered.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ForGuest {
    /// Record it for a guest, who doesn't use Muster; `muster member add` adds one
    #[arg(long = "for", value_name = "NAME")]
    guest: Option<String>,
    /// Source of the guest's answers [default: interview, or sheet for an import]
    #[arg(long, value_enum, value_name = "ROUTE", requires = "guest")]
    via: Option<RouteArgument>,
    /// Date the guest answered [default: today, or the date a returned sheet was last saved]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day, requires = "guest")]
    on: Option<Date>,
}

/// A guest whose answers are recorded, and the route by which they came.
#[derive(Debug, Clone)]
pub(crate) struct RecordedGuest {
    pub(crate) id: MemberId,
    pub(crate) name: String,
    pub(crate) source: GuestSource,
    /// The day that `--on` names.
    pub(crate) on: Option<Date>,
}

impl ForGuest {
    /// Returns the name of the guest as it was typed.
    pub(crate) fn name(&self) -> Option<&str> {
        self.guest.as_deref()
    }

    /// Creates the options for a command that has only `--for`: the route is the default, and the
    /// day is today.
    pub(crate) fn named(guest: Option<String>) -> Self {
        Self { guest, via: None, on: None }
    }

    /// Returns whether `--for` names the user.
    pub(crate) fn is_me(&self, workspace: &Workspace) -> bool {
        let member = self.guest.as_ref().and_then(|it| find::member(workspace, it).ok());
        member.is_some_and(|it| workspace.me == Some(it.id))
    }

    /// Returns the guest that the arguments name. `default_route` is used if they name no route.
    pub(crate) fn find(
        &self,
        workspace: &Workspace,
        default_route: AnswerRoute,
    ) -> Result<Option<RecordedGuest>, Failure> {
        let Some(wanted) = &self.guest else { return Ok(None) };
        // An unknown name is probably that of a new guest, so the remedy isn't the usual list of
        // members.
        let may_be_meant = |it: &Member| {
            it.name.to_lowercase().contains(&wanted.to_lowercase())
                || it.id.to_string().starts_with(wanted)
        };
        if wanted != "me" && !workspace.members.values().any(may_be_meant) {
            let headline = format!("Nobody here is called “{wanted}”");
            let remedy = format!("Add them first: `muster member add \"{wanted}\"`");
            return Err(Failure::usage(headline, remedy));
        }
        let member = workspace.guest(find::member(workspace, wanted)?.id)?;
        let route = self.via.map_or(default_route, AnswerRoute::from);
        let date = self.on.unwrap_or_else(local_time::today);
        let source = GuestSource { guest: member.id, route, date };
        Ok(Some(RecordedGuest { id: member.id, name: member.name.clone(), source, on: self.on }))
    }
}
