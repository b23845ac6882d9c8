//! Runs a use case: asks about its doubts, carries it out, and returns its outcome.

use muster_base::ids::WorkspaceId;
use muster_core::{
    caution::describe_caution,
    text::{advice::Advice, labels},
    use_case::{CaseContext, CaseError, Doubt, DoubtKind, Outcome, Prepared, Saved, UseCase},
};
use muster_model::{
    content::edit::Edit,
    intent::{Caution, Intent},
    snapshot::{Phase, Workspace},
};
use muster_sync::node::{clock, command::Committed, state::NodeState};

use super::CliSession;
use crate::{
    arguments::UserConsent,
    output::{CliOutput, OutputFormat, end_sentence, failure::Failure, remedies},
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
    /// Carries out a plain intent in the chosen workspace, like [`Self::run`].
    pub(crate) async fn apply(
        &self,
        intent: &dyn Intent,
        consent: UserConsent,
    ) -> Result<Outcome<Saved>, Failure> {
        self.run(&self.prepare(intent)?, consent).await
    }

    /// Returns the use case of a plain intent in the chosen workspace. Nothing changes yet.
    pub(crate) fn prepare(&self, intent: &dyn Intent) -> Result<Prepared, Failure> {
        self.in_workspace(self.synced_workspace()?.workspace.id, |it| {
            Prepared::of_intent(intent, it)
        })
    }

    /// Calls `build` with the present state of `workspace`, for a use case that is made from it.
    pub(crate) fn in_workspace<T>(
        &self,
        workspace: WorkspaceId,
        build: impl FnOnce(CaseContext<'_>) -> Result<T, CaseError>,
    ) -> Result<T, Failure> {
        Ok(build(CaseContext {
            node_state: &self.node_state(),
            workspace: Some(workspace),
            now: clock::now(),
        })?)
    }

    /// Carries out `case`. Doubts and cautions that `accepted` covers are printed as notes; others
    /// ask for a decision.
    pub(crate) async fn run<C: UseCase>(
        &self,
        case: &C,
        accepted: impl Into<Accepted>,
    ) -> Result<Outcome<C::Facts>, Failure> {
        self.run_seeing(&self.node_state(), case, accepted.into()).await
    }

    /// Like [`Self::run`], but judges `case` by `seen`, such as a state with answers that were read
    /// early.
    pub(crate) async fn run_seeing<C: UseCase>(
        &self,
        seen: &NodeState,
        case: &C,
        accepted: Accepted,
    ) -> Result<Outcome<C::Facts>, Failure> {
        let prepared = self.preview(seen, case)?;
        accepted.check(prepared.doubts(), "")?;
        for doubt in prepared.doubts() {
            CliOutput::standard(OutputFormat::Text).note(describe_doubt(doubt))?;
        }
        if let Some(synced) = prepared.workspace_id().and_then(|it| seen.workspaces.get(&it)) {
            confirm_cautions(&synced.workspace, prepared.cautions(), accepted.cautions)?;
        }
        self.complete(case, prepared).await
    }

    /// Carries out a use case that has no doubts, or whose doubts the user has accepted. Returns its
    /// facts.
    pub(crate) async fn carry_out<C: UseCase>(&self, case: &C) -> Result<C::Facts, Failure> {
        Ok(self.complete(case, self.preview(&self.node_state(), case)?).await?.facts)
    }

    fn preview<C: UseCase>(&self, seen: &NodeState, case: &C) -> Result<Prepared, Failure> {
        let _waiting = self.show_waiting();
        let needs_choice = C::NEEDS_WORKSPACE && case.workspace().is_none();
        let workspace =
            if needs_choice { Some(self.synced_workspace()?.workspace.id) } else { None };
        Ok(Prepared::of(case, CaseContext { node_state: seen, workspace, now: clock::now() })?)
    }

    async fn complete<C: UseCase>(
        &self,
        case: &C,
        prepared: Prepared,
    ) -> Result<Outcome<C::Facts>, Failure> {
        let workspace = prepared.workspace_id();
        let mut edits = prepared.changes().edits().iter();
        let changed_object = edits.find_map(|it| self.describe_ambiguous_object(workspace?, it));
        let waiting = self.show_waiting();
        let done = self.node.work(case).await?;
        let Committed { envelopes, recovery_code } =
            self.node.save(prepared, self.progress()).await?;
        drop(waiting);
        if let Some(changed_object) = changed_object {
            CliOutput::standard(OutputFormat::Text).note(format!("In {changed_object}:"))?;
        }
        let after = CaseContext { node_state: &self.node_state(), workspace, now: clock::now() };
        Ok(Outcome { recovery_code, ..case.outcome(after, done, &envelopes)? })
    }

    /// Names the review or plan that an edit changes if there are several assessments or open
    /// reviews, so that the user notices a mistake.
    fn describe_ambiguous_object(&self, workspace: WorkspaceId, edit: &Edit) -> Option<String> {
        let node_state = self.node_state();
        let workspace = &node_state.workspaces.get(&workspace)?.workspace;
        let has_several_assessments = workspace.latest_assessments().len() > 1;
        if let Some(review) = edit.changed_review() {
            let open = workspace.reviews.values().filter(|it| it.phase() != Phase::Finished);
            let is_ambiguous = has_several_assessments || open.count() > 1;
            let review = workspace.reviews.get(&review).filter(|_| is_ambiguous);
            return review.map(|it| labels::review_title(workspace, it));
        }
        let assessment = workspace.assessments.get(&edit.changed_assessment()?)?;
        has_several_assessments.then(|| format!("“{}”", assessment.title))
    }
}

/// Asks for a decision about all `cautions` at once. With `consent` it prints them as notes
/// instead.
pub(crate) fn confirm_cautions(
    workspace: &Workspace,
    cautions: &[Caution],
    consent: UserConsent,
) -> Result<(), Failure> {
    let describe = |caution: &Caution| {
        let Advice { headline, remedy } = describe_caution(workspace, caution);
        let sentences = [remedy.as_str(), remedies::for_caution(caution).unwrap_or_default()];
        let sentences: Vec<String> =
            sentences.into_iter().filter(|it| !it.is_empty()).map(end_sentence).collect();
        Advice::new(end_sentence(&headline), sentences.join(" "))
    };
    if consent == UserConsent::Given {
        let mut out = CliOutput::standard(OutputFormat::Text);
        for caution in cautions {
            out.note(end_sentence(&describe_caution(workspace, caution).headline))?;
        }
        return Ok(());
    }
    let mut described = cautions.iter().map(describe);
    let Some(first) = described.next() else { return Ok(()) };
    // Each further caution has a line of its own, so that its advice stands beside it.
    let mut lines = vec![first.remedy];
    lines
        .extend(described.map(|it| format!("{} {}", it.headline, it.remedy).trim_end().to_owned()));
    lines.push("To continue, use --yes".to_owned());
    lines.retain(|it| !it.is_empty());
    let separator = if cautions.len() == 1 { " " } else { "\n" };
    Err(Failure::decision(first.headline, lines.join(separator)))
}
