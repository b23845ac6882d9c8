//! Checks in words, and those that belong to a result.

use std::sync::Arc;

use muster_base::{
    ids::{CheckId, NodeId},
    time::Date,
};
use muster_model::{
    content::check::{CheckLog, CheckPlace, CheckState, LoggedCheck},
    snapshot::{Phase, Review, Workspace},
};
use muster_scoring::{
    answer::{
        AnswerValue,
        judgement::{Check, CheckMethod},
    },
    framework::{Framework, Node},
};
use serde::Serialize;

use crate::text::{i18n::tr, labels};

/// A check in words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BriefCheck {
    /// The short form of its id; empty for a test that was entered as an answer.
    pub id: String,
    pub state: CheckState,
    /// The ids of the checks that it retests.
    pub retests: Vec<String>,
    pub question: NodeId,
    /// Reference and short title of the question.
    pub subject: String,
    /// The level that was found.
    pub level: String,
    pub method: CheckMethod,
    /// Empty for a test that was entered as an answer.
    pub seen: String,
    pub date: Date,
    /// Name of the facilitator.
    pub by: String,
    /// Name of another facilitator who has corrected it.
    pub corrected_by: Option<String>,
    /// Names of files, and other references.
    pub evidence: Vec<String>,
    #[serde(skip)]
    pub stored: Check,
    /// Whether it was made after the review that cites it.
    #[serde(skip)]
    pub is_later: bool,
}

impl BriefCheck {
    fn new(workspace: &Workspace, framework: &Framework, question: &Node, check: &Check) -> Self {
        let level = AnswerValue::Option(check.level.clone());
        Self {
            id: String::new(),
            state: CheckState::Standing,
            retests: Vec::new(),
            question: question.id.clone(),
            subject: labels::question_subject(framework, question),
            level: labels::describe_statement(framework, question, &level),
            method: check.method,
            seen: check.seen.clone(),
            date: check.date,
            by: labels::member_name(workspace, check.by),
            corrected_by: None,
            evidence: check
                .evidence
                .iter()
                .map(|it| it.file_ref().map_or_else(|| it.to_string(), |file| file.name))
                .collect(),
            stored: check.clone(),
            is_later: false,
        }
    }

    /// Describes `logged`; `None` if `framework` lacks its question.
    pub fn of_record(
        workspace: &Workspace,
        framework: &Framework,
        logged: &LoggedCheck,
    ) -> Option<Self> {
        Some(Self {
            id: logged.id.short(),
            state: logged.state,
            retests: logged.retests.iter().map(CheckId::short).collect(),
            corrected_by: logged.corrected_by.map(|it| labels::member_name(workspace, it)),
            ..Self::new(workspace, framework, framework.node(&logged.question)?, &logged.check)
        })
    }

    /// Describes the check that counts for `question` in `review`, if one does.
    pub fn counting(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        question: &Node,
    ) -> Option<Self> {
        let check = review.check_of(&question.id)?;
        match review.earlier.log.find(&question.id, check) {
            Some(logged) => Self::of_record(workspace, framework, logged),
            None => Some(Self::new(workspace, framework, question, check)),
        }
    }

    /// Says how, by whom and when it was checked, without a full stop.
    pub fn byline(&self) -> String {
        let byline = tr!(
            "brief-check-by",
            method = method_label(self.method),
            name = &self.by,
            day = labels::format_day(self.date)
        );
        match &self.corrected_by {
            Some(name) => tr!("brief-check-corrected", byline = byline, name = name),
            None => byline,
        }
    }

    /// Returns the byline with what was seen.
    pub fn describe(&self) -> String {
        match self.seen.as_str() {
            "" => format!("{}.", self.byline()),
            seen => format!("{}: {seen}", self.byline()),
        }
    }

    /// Says why it no longer stands; empty if it does.
    pub fn describe_state(&self) -> &'static str {
        match self.state {
            CheckState::Standing => "",
            CheckState::Retested => tr!("brief-check-retested"),
            CheckState::Withdrawn => tr!("brief-check-withdrawn"),
        }
    }
}

/// Returns the label for a way of checking.
pub fn method_label(method: CheckMethod) -> &'static str {
    match method {
        CheckMethod::Tested => tr!("brief-check-tested"),
        CheckMethod::Document => tr!("brief-check-document"),
    }
}

/// Returns the checks to list with `review`: all of today's, or those that it ended with once a
/// later review has begun.
pub fn listed_checks(workspace: &Workspace, review: &Review) -> Arc<CheckLog> {
    if review.phase() == Phase::Finished && workspace.review_after(review).is_some() {
        return Arc::clone(&review.earlier.log);
    }
    workspace.check_log(workspace.place_for_check(review).0)
}

/// Returns the checks that a report about `review` cites, in the order of the framework and of
/// time: those that it made, those that stand beside one that counts, and later ones.
pub fn cited_checks(workspace: &Workspace, review: &Review) -> Vec<BriefCheck> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let describe = |it| BriefCheck::of_record(workspace, framework, it);
    let present = workspace.check_log(workspace.planned_in(review));
    let mut cited = Vec::new();
    for question in framework.questions() {
        let counting = BriefCheck::counting(workspace, review, framework, question);
        let known = review.earlier.log.of_question(&question.id);
        let own = known.iter().filter(|it| {
            (it.stands() && counting.is_some())
                || (it.place == CheckPlace::during(review.id) && !it.is_withdrawn())
        });
        let mut own: Vec<_> = own.filter_map(describe).collect();
        let counting = counting.filter(|it| !own.contains(it));
        own.splice(..0, counting);
        let all = present.of_question(&question.id);
        // The rating still rests on a check that was withdrawn after it was signed.
        for check in &mut own {
            if all.iter().any(|it| it.is_withdrawn() && it.id.short() == check.id) {
                check.state = CheckState::Withdrawn;
            }
        }
        let later = all.iter().filter(|check| {
            let is_corrected = own.iter().any(|it| it.id == check.id.short());
            !check.is_withdrawn()
                && (is_corrected
                    || workspace.ordinal_of(check.place.review) >= Some(review.ordinal))
                && known.iter().all(|it| it.check != check.check)
        });
        let later: Vec<_> =
            later.filter_map(describe).map(|it| BriefCheck { is_later: true, ..it }).collect();
        cited.extend(own.into_iter().chain(later));
    }
    cited
}
