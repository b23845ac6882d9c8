//! Writing the facilitator's judgement: the summary, findings, and what a report says about its authors.

use muster_base::ids::{Name, NodeId, ReviewId};
use muster_scoring::{
    answer::{
        judgement::{Finding, FindingStatus, JudgementKey, JudgementValue, Severity},
        setting::{Setting, SettingKey},
    },
    score::result_mark,
};

use crate::{
    content::{
        action::MAX_TITLE,
        edit::Edit,
        patch::{Patch, ShownTexts, TextField},
        splice::merge_texts,
    },
    control::ReviewState,
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    series::ChangeSettings,
    snapshot::{
        Review, Workspace,
        findings::{ReviewFinding, has_something_to_say, place_by_severity},
    },
};

/// Maximum length of a summary, an observation or a next step, in characters. More doesn't fit in the board
/// summary.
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
    /// The summary that the user began with. Changes that others have made to it since are kept.
    pub shown: ShownTexts,
}

impl Intent for WriteJudgement {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let review = judged_review(context.workspace, self.review)?;
        let (mut settings, mut patches) = (Vec::new(), Vec::new());
        for (key, text) in &self.texts {
            if *key == JudgementKey::Summary {
                patches.push(self.patch_summary(context.workspace, review, text)?);
                continue;
            }
            let line = one_line(text)?;
            let value = (!line.is_empty()).then_some(JudgementValue::Text(line));
            settings.push(Setting::Judgement { key: key.clone(), value });
        }
        let named: Vec<JudgementKey> = self.texts.iter().map(|it| it.0.clone()).collect();
        Ok(prepare_patches(context, review, patches)?
            .then(prepare_changed(context, review, settings, &named)?))
    }
}

impl WriteJudgement {
    fn patch_summary(
        &self,
        workspace: &Workspace,
        review: &Review,
        typed: &str,
    ) -> Result<Patch, Refusal> {
        let key = JudgementKey::Summary;
        let stored = review.settings.judged_text(&key).unwrap_or_default();
        let text = rebase_text(self.shown.get(&TextField::Summary), typed, stored);
        let about = review.result.as_deref().map(result_mark).unwrap_or_default();
        let origin = JudgementValue::Summary { text: String::new(), about: about.clone() };
        let after = if text.is_empty() {
            None
        } else {
            workspace.may(Permission::WriteFindings(review.id))?;
            LimitedText::Summary.check_length(&text, max_length(stored))?;
            Some(JudgementValue::Summary { text, about })
        };
        Ok(Patch { shown: self.shown.clone(), ..new_patch(review, key, origin, after) })
    }
}

/// Returns the limit for a text that replaces `stored`. A merge can exceed the usual one, and must remain correctable.
fn max_length(stored: &str) -> usize {
    MAX_JUDGEMENT_TEXT.max(stored.chars().count())
}

/// Returns `typed`, trimmed, with the changes by which `stored` differs from the text that the user began with.
fn rebase_text(shown: Option<&String>, typed: &str, stored: &str) -> String {
    match shown {
        Some(shown) if !stored.is_empty() => {
            merge_texts(shown, typed.trim(), stored).trim().to_owned()
        }
        Some(_) | None => typed.trim().to_owned(),
    }
}

fn new_patch(
    review: &Review,
    key: JudgementKey,
    origin: JudgementValue,
    after: Option<JudgementValue>,
) -> Patch {
    Patch {
        before: review.settings.judged(&key).cloned(),
        settles_conflict: has_conflict(review, &key),
        key,
        after,
        origin,
        shown: ShownTexts::new(),
        is_incidental: false,
    }
}

fn has_conflict(review: &Review, key: &JudgementKey) -> bool {
    review.settings.judgement.get(key).is_some_and(|it| !it.conflicting_values.is_empty())
}

/// Prepares those of `patches` that change a value or settle a conflict.
fn prepare_patches(
    context: &IntentContext<'_>,
    review: &Review,
    mut patches: Vec<Patch>,
) -> Result<Changeset, Refusal> {
    patches.retain(|it| it.settles_conflict || it.before != it.after);
    if patches.is_empty() {
        return Ok(Changeset::default());
    }
    let framework = context.workspace.planning_framework(review.assessment)?;
    for it in &patches {
        framework.check_setting(&it.to_setting(), Some(review.id))?;
    }
    Ok(Changeset::new(context, vec![Edit::Patch { review: review.id, patches }]))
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
    /// New place in the list, from 0. A higher one means the end. Without it, a finding that is new or made more severe is
    /// placed by its severity.
    pub position: Option<usize>,
    /// The texts that the user began with. Changes that others have made to them since are kept.
    pub shown: ShownTexts,
}

impl FindingChange {
    fn apply_to(&self, finding: &mut Finding) -> Result<(), Refusal> {
        if let Some(questions) = &self.questions {
            finding.questions.clone_from(questions);
        }
        if let Some(title) = &self.title {
            finding.title =
                one_line(&rebase_text(self.shown.get(&TextField::Title), title, &finding.title))?;
        }
        let texts = [
            (TextField::Observation, &self.observation, &mut finding.observation),
            (TextField::NextStep, &self.next_step, &mut finding.next_step),
            (TextField::Consequence, &self.consequence, &mut finding.consequence),
            (TextField::Response, &self.response, &mut finding.response),
        ];
        for (field, new, text) in texts {
            if let Some(new) = new {
                let limit = max_length(text);
                *text = rebase_text(self.shown.get(&field), new, text);
                LimitedText::Finding.check_length(text, limit)?;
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
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let review = judged_review(context.workspace, self.review)?;
        context.workspace.may(Permission::WriteFindings(review.id))?;
        let framework = context.workspace.planning_framework(review.assessment)?;
        let ranked = review.standings_for_findings(framework);
        let mut findings = review.findings_among(&ranked);
        // All facilitators give the unchanged list the same positions, so these don't compete with a move.
        assign_positions(&mut findings, None);
        let listed = findings.clone();
        let index = findings.iter().position(|it| it.id == self.id);
        let old = index.map(|it| findings.remove(it));
        let is_earlier = old.as_ref().is_some_and(|it| it.since.is_some());
        let mut values = Vec::new();
        if let Some(change) = &self.change {
            let is_raised = change.severity > old.as_ref().map(|it| it.severity);
            let mut changed = old.map(|it| it.content).unwrap_or_default();
            change.apply_to(&mut changed)?;
            let has_subject = is_earlier && !changed.questions.is_empty();
            if !has_subject && !has_something_to_say(&ranked, &changed) {
                return Err(Refusal::FindingWithoutTitle);
            }
            let finding = if change.status == Some(FindingStatus::Resolved) {
                let uncapped = review.without_caps(framework, &changed.questions);
                uncapped.assess_finding(
                    &uncapped.ranked_questions(framework),
                    self.id.clone(),
                    changed,
                )
            } else {
                review.assess_finding(&ranked, self.id.clone(), changed)
            };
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
                values.push((findings.remove(at).id, JudgementValue::Removed));
            }
            let place = change
                .position
                .or(index.filter(|_| !is_raised))
                .unwrap_or_else(|| place_by_severity(&findings, finding.severity));
            findings.insert(place.min(findings.len()), finding);
        } else if is_earlier {
            return Err(Refusal::EarlierFinding);
        } else {
            values.push((self.id.clone(), JudgementValue::Removed));
        }
        assign_positions(&mut findings, index.is_none().then_some(&self.id));
        values.extend(findings.into_iter().map(|it| (it.id, JudgementValue::Finding(it.content))));
        let patches =
            values.into_iter().map(|(id, value)| self.patch_finding(review, &listed, id, value));
        prepare_patches(context, review, patches.collect())
    }
}

impl ChangeFindings {
    /// Returns the patch that gives the finding `id` its `value`. `listed` are the findings before the change.
    fn patch_finding(
        &self,
        review: &Review,
        listed: &[ReviewFinding],
        id: Name,
        value: JudgementValue,
    ) -> Patch {
        let origin = listed.iter().find(|it| it.id == id).map(|it| it.content.clone());
        let origin = JudgementValue::Finding(origin.unwrap_or_default());
        let is_named = id == self.id;
        let patch = new_patch(review, JudgementKey::Finding(id), origin, Some(value));
        if is_named {
            let shown = self.change.as_ref().map(|it| it.shown.clone());
            Patch { shown: shown.unwrap_or_default(), ..patch }
        } else {
            Patch { is_incidental: true, settles_conflict: false, ..patch }
        }
    }
}

/// Makes the positions of the open findings ascend, changing as few as it can. The `added` one takes no extra room.
fn assign_positions(findings: &mut [ReviewFinding], added: Option<&Name>) {
    let mut next = 0_usize;
    for it in findings.iter_mut().filter(|it| it.state.is_open()) {
        if it.content.position < next {
            let gap = if added == Some(&it.id) { 0 } else { POSITION_GAP };
            it.content.position = next.saturating_add(gap);
        }
        next = it.content.position.saturating_add(1);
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

/// Hides a strength. An empty text in [`WriteJudgement`] brings it back.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`] and [`Permission::WriteFindings`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HideJudgement {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    /// The question of the strength.
    pub strength: NodeId,
}

impl Intent for HideJudgement {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let key = JudgementKey::Strength(self.strength.clone());
        prepare_part(context, self.review, key, Some(JudgementValue::Removed))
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
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let mut texts =
            context.workspace.review(self.review)?.settings.quotations(&self.question).to_vec();
        texts.retain(|it| *it != self.text);
        texts.extend(self.is_quoted.then(|| self.text.clone()));
        texts.sort();
        let value = (!texts.is_empty()).then_some(JudgementValue::Quotations(texts));
        prepare_part(context, self.review, JudgementKey::Quotations(self.question.clone()), value)
    }
}

/// Prepares one part of the judgement that would give away hidden answers.
pub(super) fn prepare_part(
    context: &IntentContext<'_>,
    review: ReviewId,
    key: JudgementKey,
    value: Option<JudgementValue>,
) -> Result<Changeset, Refusal> {
    let review = judged_review(context.workspace, review)?;
    context.workspace.may(Permission::WriteFindings(review.id))?;
    prepare_changed(context, review, vec![Setting::Judgement { key: key.clone(), value }], &[key])
}

pub(super) fn judged_review(workspace: &Workspace, id: ReviewId) -> Result<&Review, Refusal> {
    let review = workspace.review(id)?;
    workspace.may(Permission::Judge)?;
    if review.state == ReviewState::Closed { Err(Refusal::ClosedToJudgement) } else { Ok(review) }
}

/// Returns `text` with single spaces between its words.
pub(crate) fn one_line(text: &str) -> Result<String, Refusal> {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    LimitedText::Title.check_length(&line, MAX_TITLE)?;
    Ok(line)
}

/// Prepares those of `settings` that change a value, or settle a conflict about one of the `named` parts.
fn prepare_changed(
    context: &IntentContext<'_>,
    review: &Review,
    mut settings: Vec<Setting>,
    named: &[JudgementKey],
) -> Result<Changeset, Refusal> {
    let to_settle: Vec<SettingKey> = named
        .iter()
        .filter(|it| has_conflict(review, it))
        .cloned()
        .map(SettingKey::Judgement)
        .collect();
    settings.retain(|it| {
        to_settle.contains(&it.key()) || review.settings.restoring_setting(&it.key()) != *it
    });
    ChangeSettings { assessment: review.assessment, review: Some(review.id), settings }
        .prepare(context)
}
