//! Questions that the group should discuss, the state of their agreed answers, and differences between roles or teams.

use muster_model::{
    disagreement::{Disagreement, GroupBy, GroupPerception, GroupView, compare_groups},
    edit::Decision,
    framework::{Framework, Node},
    scoring::{Exact, ScoringInputs},
    workspace::Review,
};

use crate::text::{i18n::tr, labels};

/// State of the agreed answer to a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AgreementState {
    /// No agreed answer is recorded.
    Open,
    /// An agreed answer is recorded.
    Settled(Decision),
    /// An agreed answer is recorded, and this number of people changed their answer since.
    Outdated(usize),
    /// This number of different agreed answers was recorded concurrently.
    Conflicting(usize),
}

impl AgreementState {
    /// Returns whether the group still has to agree, or to agree again.
    pub fn is_pending(self) -> bool {
        match self {
            Self::Open | Self::Outdated(_) | Self::Conflicting(_) => true,
            Self::Settled(_) => false,
        }
    }

    /// Returns it as text.
    pub fn describe(self) -> String {
        match self {
            Self::Open => tr!("agree-state-open").to_owned(),
            Self::Settled(decision) => labels::decision(decision).to_owned(),
            Self::Outdated(n) => tr!("agree-state-moved", n = n),
            Self::Conflicting(n) => tr!("agree-state-rivals", n = n),
        }
    }
}

/// Returns the state of the agreed answer to `question`.
pub fn agreement_state(review: &Review, question: &Node) -> AgreementState {
    let agreements = review.board.agreed.get(&question.id).map_or(&[][..], Vec::as_slice);
    match agreements {
        [] => AgreementState::Open,
        [(agreed, _, _)] => match review.changed_since_agreement(&question.id, agreed).len() {
            0 => AgreementState::Settled(agreed.decision),
            n => AgreementState::Outdated(n),
        },
        many => AgreementState::Conflicting(many.len()),
    }
}

/// Returns whether the group should discuss a question: people differ, or gave no level.
pub fn needs_discussion(question: &Disagreement) -> bool {
    question.is_any() || question.splits_tier || question.without_level() > 0
}

/// Returns sentences about the answers to a question: their number, median and range, and those without a level.
pub fn describe_disagreement(disagreement: &Disagreement) -> Vec<String> {
    let mut out = Vec::new();
    if disagreement.n == 1 {
        out.push(tr!("compare-one-answer").to_owned());
    }
    if let (Some(median), true) = (&disagreement.median, disagreement.n > 1) {
        out.push(tr!(
            "compare-n-median",
            n = disagreement.n,
            median = labels::format_figure(median)
        ));
    }
    if let Some((low, high)) = disagreement.range.as_ref().filter(|_| disagreement.n > 1) {
        out.push(if low == high {
            tr!("compare-all-same").to_owned()
        } else {
            tr!(
                "compare-from-to",
                low = labels::format_figure(low),
                high = labels::format_figure(high)
            )
        });
    }
    if disagreement.splits_tier {
        out.push(tr!("compare-splits-tier").to_owned());
    }
    if disagreement.unsure > 0 {
        out.push(tr!("compare-unsure", n = disagreement.unsure));
    }
    if disagreement.not_applicable > 0 {
        out.push(tr!("compare-not-applicable", n = disagreement.not_applicable));
    }
    out
}

/// Returns the differences between roles, then those between teams.
pub fn group_differences(framework: &Framework, inputs: &ScoringInputs) -> Vec<GroupPerception> {
    GroupBy::ALL.into_iter().flat_map(|by| compare_groups(framework, inputs, by)).collect()
}

/// Returns a sentence about the mean difference: the group that gives higher answers, and by how much.
pub fn describe_average(mean: &Exact, first: &str, second: &str) -> String {
    let percent = (mean * &Exact::count(100)).rounded(0);
    match (percent.is_zero(), percent.is_negative()) {
        (true, _) => tr!("compare-average-same").to_owned(),
        (false, false) => tr!("compare-average-better", who = first, percent = percent.to_string()),
        (false, true) => {
            tr!("compare-average-better", who = second, percent = (-&percent).to_string())
        }
    }
}

/// Returns median, number of people and range: `2 (n 3, 2–3)`.
pub fn describe_view(view: &GroupView) -> String {
    let median = labels::format_figure(&view.median);
    match view.range.as_ref().filter(|(low, high)| low != high) {
        Some((low, high)) => {
            format!(
                "{median} (n {}, {}–{})",
                view.n,
                labels::format_figure(low),
                labels::format_figure(high)
            )
        }
        None => format!("{median} (n {})", view.n),
    }
}
