//! The question about a doubtful clock, before a step that can't be undone.

use muster_model::{edit::Edit, workspace::Workspace};
use muster_sync::node::clock;
use muster_view::text::{i18n::tr, remarks};

use super::{UserConsent, failure::Failure, out::CliOutput};

/// Asks for a decision if the clock looks wrong for `edit`, and otherwise returns `other_checks`.
///
/// `--yes` answers all questions at once, so the doubt is added to a decision that `other_checks` ask for.
pub(super) fn check_clock(
    workspace: &Workspace,
    edit: &Edit,
    consent: UserConsent,
    other_checks: Result<(), Failure>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Some(doubt) = workspace.clock_doubt_before(edit, clock::now()) else { return other_checks };
    let (headline, remedy) = (remarks::describe_clock(doubt), tr!("explain-clock-remedy"));
    match other_checks {
        Ok(()) if consent == UserConsent::Given => out.note(format!("{headline}.")),
        Ok(()) => Err(Failure::decision(headline, format!("{remedy} If it is right, use --yes"))),
        Err(Failure::Decision(other)) => Err(Failure::decision(
            format!("{headline}. {}", other.headline),
            format!("{remedy} {}", other.remedy),
        )),
        Err(failure) => Err(failure),
    }
}
