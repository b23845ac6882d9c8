//! Runs a whole use case: asks about its doubts, carries it out, and returns its outcome.

use muster_core::use_case::{CaseContext, Doubt, DoubtKind, Outcome, Preview, UseCase};
use muster_sync::node::{clock, command::Committed};

use super::{CliSession, confirm_cautions};
use crate::{
    arguments::UserConsent,
    output::{CliOutput, OutputFormat, end_sentence, failure::Failure},
};

/// The decisions that the user has made in advance.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Accepted {
    /// Covers cautions and losses: `--yes`.
    pub(crate) cautions: UserConsent,
    /// Covers guesses and losses: `--accept`.
    pub(crate) doubts: UserConsent,
}

impl From<UserConsent> for Accepted {
    fn from(cautions: UserConsent) -> Self {
        Self { cautions, doubts: UserConsent::Missing }
    }
}

impl Accepted {
    /// Asks for one decision about all `doubts` that aren't covered. `otherwise` continues the
    /// sentence that names the option.
    pub(crate) fn check(self, doubts: &[Doubt], otherwise: &str) -> Result<(), Failure> {
        let is_open = |it: &&Doubt| match it.kind {
            DoubtKind::Guess => self.doubts == UserConsent::Missing,
            DoubtKind::Loss => ![self.doubts, self.cautions].contains(&UserConsent::Given),
            DoubtKind::Note => false,
        };
        let open: Vec<&Doubt> = doubts.iter().filter(is_open).collect();
        let Some((first, others)) = open.split_first() else { return Ok(()) };
        let option =
            if open.iter().any(|it| it.kind == DoubtKind::Guess) { "--accept" } else { "--yes" };
        let mut lines: Vec<String> = others.iter().copied().map(describe_doubt).collect();
        lines.push(format!("Nothing was changed. Confirm this with {option}{otherwise}"));
        Err(Failure::decision(describe_doubt(first), lines.join("\n")))
    }
}

fn describe_doubt(doubt: &Doubt) -> String {
    format!("{} {}", end_sentence(&doubt.advice.headline), doubt.advice.remedy)
        .trim_end()
        .to_owned()
}

impl CliSession {
    /// Carries out `case`. Doubts and cautions that `accepted` covers are printed as notes; others
    /// ask for a decision.
    pub(crate) async fn run<C: UseCase>(
        &self,
        case: &C,
        accepted: impl Into<Accepted>,
    ) -> Result<Outcome<C::Facts>, Failure> {
        Ok(self.run_with_code(case, accepted.into()).await?.0)
    }

    /// Like [`Self::run`], for a use case that may replace the recovery code. Also returns the new
    /// code.
    pub(crate) async fn run_with_code<C: UseCase>(
        &self,
        case: &C,
        accepted: Accepted,
    ) -> Result<(Outcome<C::Facts>, Option<String>), Failure> {
        let synced = if C::NEEDS_WORKSPACE { Some(self.synced_workspace()?) } else { None };
        let workspace = synced.as_ref().map(|it| it.workspace.id);
        let before = self.node_state();
        let context = CaseContext { node_state: &before, workspace, now: clock::now() };
        let Preview { changeset, doubts } = case.preview(context)?;
        accepted.check(&doubts, "")?;
        for doubt in &doubts {
            CliOutput::standard(OutputFormat::Text).note(describe_doubt(doubt))?;
        }
        if let Some(synced) = &synced {
            confirm_cautions(&synced.workspace, changeset.cautions(), accepted.cautions)?;
        }
        let done = case.run(&self.node).await?;
        let saved = match workspace {
            Some(id) if !changeset.is_empty() => self.commit_confirmed(id, changeset).await?,
            Some(_) | None => Committed::default(),
        };
        let after = CaseContext { node_state: &self.node_state(), ..context };
        Ok((case.outcome(after, done, &saved.envelopes)?, saved.recovery_code))
    }
}
