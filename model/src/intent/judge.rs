//! Writing the facilitator's judgement: the summary, findings, and what a report says about its authors.

use super::{ChangeSettings, EditPlan, Intent, IntentContext};
use crate::{
    findings::{ReviewFinding, has_something_to_say, place_by_severity},
    ids::{Name, NodeId, ReviewId},
    judgement::{Finding, FindingStatus, JudgementKey, JudgementValue, Severity, result_mark},
    plan::MAX_TITLE,
    refusal::{LimitedText, Refusal},
    rights::Permission,
    setting::{Setting, SettingKey},
    workspace::{Review, ReviewState, Workspace},
};

/// Maximum length of a summary, an observation or a next step, in characters. More doesn't fit on the page for the
/// board.
pub const MAX_JUDGEMENT_TEXT: usize = 1_000;

/// Room between the positions of two findings, for those that are added later.
const POSITION_GAP: usize = 100;

/// Sets texts of the judgement. An empty text takes one back; for the summary, Muster's suggestion returns.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`], and those of [`Permission::WriteFindings`] for a summary that isn't blank
/// - [`Refusal::ClosedToJudgement`] in a closed review
/// - [`Refusal::TooLong`] for a text
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WriteJudgement {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// Parts other than findings, each at most once.
    pub texts: Vec<(JudgementKey, String)>,
}

impl Intent for WriteJudgement {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let review = judged_review(context.workspace, self.review)?;
        let mut settings = Vec::new();
        for (key, text) in &self.texts {
            let text = text.trim().to_owned();
            let value = if text.is_empty() {
                None
            } else if *key == JudgementKey::Summary {
                context.workspace.may(Permission::WriteFindings(review.id))?;
                LimitedText::Summary.check_length(&text, MAX_JUDGEMENT_TEXT)?;
                let about = review.result.as_deref().map(result_mark).unwrap_or_default();
                Some(JudgementValue::Summary { text, about })
            } else {
                Some(JudgementValue::Text(one_line(&text)?))
            };
            settings.push(Setting::Judgement { key: key.clone(), value });
        }
        let named: Vec<JudgementKey> = self.texts.iter().map(|it| it.0.clone()).collect();
        plan_changed(context, review, settings, &named)
    }
}

/// Changes the list of findings. The first change stores Muster's suggestions, so that their order stays.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`] and [`Permission::WriteFindings`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
/// - [`Refusal::TooLong`] or [`Refusal::FindingWithoutTitle`] for the texts, and [`Refusal::Setting`] for an unknown
///   question
/// - [`Refusal::StillFallsShort`] or [`Refusal::AcceptedWithoutResponse`] for the status
/// - [`Refusal::EarlierFinding`] if a finding of an earlier review would be removed
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeFindings {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    /// Id of the finding. One that isn't in the list adds a finding: after those that are at least as severe.
    /// It replaces Muster's suggestion for the same question.
    pub id: Name,
    /// The new values; `None` removes the finding.
    pub change: Option<FindingChange>,
}

/// New values of a finding. `None` leaves a field as it is; an empty text brings Muster's wording back.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FindingChange {
    pub questions: Option<Vec<NodeId>>,
    pub title: Option<String>,
    pub observation: Option<String>,
    pub next_step: Option<String>,
    pub consequence: Option<String>,
    pub response: Option<String>,
    pub status: Option<FindingStatus>,
    pub severity: Option<Severity>,
    /// New place in the list, from 0. A higher one means the end.
    pub position: Option<usize>,
}

impl FindingChange {
    fn apply_to(&self, finding: &mut Finding) -> Result<(), Refusal> {
        if let Some(questions) = &self.questions {
            finding.questions.clone_from(questions);
        }
        if let Some(title) = &self.title {
            finding.title = one_line(title)?;
        }
        let texts = [
            (&self.observation, &mut finding.observation),
            (&self.next_step, &mut finding.next_step),
            (&self.consequence, &mut finding.consequence),
            (&self.response, &mut finding.response),
        ];
        for (new, text) in texts {
            if let Some(new) = new {
                LimitedText::Finding.check_length(new.trim(), MAX_JUDGEMENT_TEXT)?;
                new.trim().clone_into(text);
            }
        }
        finding.severity = self.severity.or(finding.severity);
        finding.status = self.status.or(finding.status);
        if finding.status == Some(FindingStatus::RiskAccepted) && finding.response.is_empty() {
            return Err(Refusal::AcceptedWithoutResponse);
        }
        Ok(())
    }
}

impl Intent for ChangeFindings {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let review = judged_review(context.workspace, self.review)?;
        context.workspace.may(Permission::WriteFindings(review.id))?;
        let framework = context.workspace.planning_framework(review.assessment)?;
        let ranked = review.standings_for_findings(framework);
        let mut findings = review.findings_among(&ranked);
        let index = findings.iter().position(|it| it.id == self.id);
        let old = index.map(|it| findings.remove(it));
        let is_earlier = old.as_ref().is_some_and(|it| it.since.is_some());
        let setting =
            |id, value| Setting::Judgement { key: JudgementKey::Finding(id), value: Some(value) };
        let mut settings = Vec::new();
        if let Some(change) = &self.change {
            let mut changed = old.map(|it| it.content).unwrap_or_default();
            change.apply_to(&mut changed)?;
            let has_subject = is_earlier && !changed.questions.is_empty();
            if !has_subject && !has_something_to_say(&ranked, &changed) {
                return Err(Refusal::FindingWithoutTitle);
            }
            let finding = review.assess_finding(&ranked, self.id.clone(), changed);
            match (change.status, finding.state.is_open()) {
                (Some(FindingStatus::Resolved), true) => return Err(Refusal::StillFallsShort),
                (Some(FindingStatus::RiskAccepted), true) => {
                    return Err(Refusal::AcceptedWithoutResponse);
                }
                _ => {}
            }
            if index.is_none()
                && let Some(at) = findings.iter().position(|it| {
                    it.content.questions.first() == finding.content.questions.first()
                        && is_untouched_suggestion(context.workspace, review, it)
                })
            {
                settings.push(setting(findings.remove(at).id, JudgementValue::Removed));
            }
            let place = change
                .position
                .or(index)
                .unwrap_or_else(|| place_by_severity(&findings, finding.severity));
            findings.insert(place.min(findings.len()), finding);
        } else if is_earlier {
            return Err(Refusal::EarlierFinding);
        } else {
            settings.push(setting(self.id.clone(), JudgementValue::Removed));
        }
        // Positions change only where the order needs it. A new one would replace what another facilitator writes into
        // that finding at the same time.
        let mut next = 0;
        for mut it in findings {
            if it.state.is_open() {
                if it.content.position < next {
                    it.content.position =
                        next.saturating_add(if it.id == self.id && index.is_none() {
                            0
                        } else {
                            POSITION_GAP
                        });
                }
                next = it.content.position.saturating_add(1);
            }
            settings.push(setting(it.id, JudgementValue::Finding(it.content)));
        }
        plan_changed(context, review, settings, &[JudgementKey::Finding(self.id.clone())])
    }
}

/// Returns whether `finding` is new, entirely in Muster's words, and without an action.
fn is_untouched_suggestion(
    workspace: &Workspace,
    review: &Review,
    finding: &ReviewFinding,
) -> bool {
    let (questions, position) = (vec![finding.id.clone()], finding.content.position);
    let mut actions = workspace.plans.get(&review.assessment).into_iter().flat_map(|it| it.work());
    finding.since.is_none()
        && finding.content == Finding { questions, position, ..Finding::default() }
        && !actions.any(|it| finding.is_addressed_by(it))
}

/// Hides the summary or a strength. An empty text in [`WriteJudgement`] brings it back.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`] and [`Permission::WriteFindings`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HideJudgement {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    /// The question of the strength; `None` for the summary.
    pub strength: Option<NodeId>,
}

impl Intent for HideJudgement {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let key = self.strength.clone().map_or(JudgementKey::Summary, JudgementKey::Strength);
        plan_part(context, self.review, key, Some(JudgementValue::Removed))
    }
}

/// Lets the report quote an answer to an open question, without a name, or takes that back.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`] and [`Permission::WriteFindings`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PickQuotation {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    pub question: NodeId,
    pub text: String,
    pub is_quoted: bool,
}

impl Intent for PickQuotation {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let mut texts =
            context.workspace.review(self.review)?.settings.quotations(&self.question).to_vec();
        texts.retain(|it| *it != self.text);
        texts.extend(self.is_quoted.then(|| self.text.clone()));
        texts.sort();
        let value = (!texts.is_empty()).then_some(JudgementValue::Quotations(texts));
        plan_part(context, self.review, JudgementKey::Quotations(self.question.clone()), value)
    }
}

/// Plans one part of the judgement that would give away hidden answers.
pub(super) fn plan_part(
    context: &IntentContext<'_>,
    review: ReviewId,
    key: JudgementKey,
    value: Option<JudgementValue>,
) -> Result<EditPlan, Refusal> {
    let review = judged_review(context.workspace, review)?;
    context.workspace.may(Permission::WriteFindings(review.id))?;
    plan_changed(context, review, vec![Setting::Judgement { key: key.clone(), value }], &[key])
}

pub(super) fn judged_review(workspace: &Workspace, id: ReviewId) -> Result<&Review, Refusal> {
    let review = workspace.review(id)?;
    workspace.may(Permission::Judge)?;
    if review.state == ReviewState::Closed { Err(Refusal::ClosedToJudgement) } else { Ok(review) }
}

/// Returns `text` with single spaces between its words.
fn one_line(text: &str) -> Result<String, Refusal> {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    LimitedText::Title.check_length(&line, MAX_TITLE)?;
    Ok(line)
}

/// Plans those of `settings` that change a value, or settle a conflict about one of the `named` parts.
fn plan_changed(
    context: &IntentContext<'_>,
    review: &Review,
    mut settings: Vec<Setting>,
    named: &[JudgementKey],
) -> Result<EditPlan, Refusal> {
    let has_conflict = |key: &&JudgementKey| {
        review.settings.judgement.get(key).is_some_and(|it| !it.conflicting_values.is_empty())
    };
    let to_settle: Vec<SettingKey> =
        named.iter().filter(has_conflict).cloned().map(SettingKey::Judgement).collect();
    settings.retain(|it| {
        to_settle.contains(&it.key()) || review.settings.restoring_setting(&it.key()) != *it
    });
    ChangeSettings { assessment: review.assessment, review: Some(review.id), settings }
        .plan(context)
}
