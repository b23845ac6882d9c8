//! The gaps that have no finding. The page counts them, and names the worst.

use muster_base::exact::Exact;
use muster_model::{content::finding::FindingState, snapshot::findings::Shortfall};
use muster_scoring::{answer::judgement::Severity, framework::Framework};
use serde::Serialize;

use super::PageSource;
use crate::{
    brief::name_some,
    text::{i18n::tr, labels},
};

/// Number of gaps that are named.
const MAX_NAMED: usize = 3;

/// The subjects that fall short, and have no open or accepted finding.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FurtherGaps {
    /// The worst first.
    #[serde(skip)]
    pub all: Vec<Shortfall>,
    pub count: usize,
    /// The count for the middle of a sentence: `14 more subjects are below level 3`.
    pub counted: String,
    /// The names of the first few, the worst first.
    pub worst: Vec<String>,
}

impl FurtherGaps {
    pub(super) fn new(source: &PageSource<'_>) -> Self {
        let PageSource { workspace, review, framework, .. } = *source;
        // The list adds later checks to the latest ratings. The page of an earlier review has its
        // own gaps.
        let latest = workspace.rated_review(workspace.newest_review(review));
        let shortfalls = if latest.is_some_and(|it| it.id == review.id) {
            source.plan.shortfalls.clone()
        } else {
            review.shortfalls(framework)
        };
        let unfixed = || source.brief.findings().filter(|it| it.state != FindingState::Fixed);
        let is_further = |gap: &&Shortfall| {
            let is_outdated = !gap.is_checked() && source.is_fixed_since(&gap.question);
            !is_outdated && unfixed().all(|it| !it.questions.contains(&gap.question))
        };
        let gaps: Vec<&Shortfall> = shortfalls.iter().filter(is_further).collect();
        if gaps.is_empty() {
            return Self::default();
        }
        let n = gaps.len();
        let counted = match (common_goal(framework, &gaps), unfixed().next()) {
            (Some(level), Some(_)) => tr!("board-more-gaps-below", n = n, level = level),
            (Some(level), None) => tr!("board-gaps-below", n = n, level = level),
            (None, Some(_)) => tr!("board-more-gaps", n = n),
            (None, None) => tr!("board-gaps", n = n),
        };
        let worst = gaps.iter().take(MAX_NAMED).filter_map(|it| name_gap(framework, it));
        let worst = worst.collect();
        Self { all: gaps.into_iter().cloned().collect(), count: n, counted, worst }
    }

    /// Returns the count, and the rest of its line; `None` if there are no gaps.
    pub(super) fn to_line(&self) -> Option<[String; 2]> {
        let shown = (self.count > 0).then_some(&self.worst)?;
        let count = labels::capitalize(&self.counted);
        let names = name_some(shown);
        Some(if shown.len() < self.count {
            [format!("{count}."), tr!("board-most-serious", names = names)]
        } else {
            [format!("{count}:"), format!("{names}.")]
        })
    }

    /// Returns the whole line; empty if there are no gaps.
    pub fn describe(&self) -> String {
        self.to_line().map_or_default(|it| it.join(" "))
    }
}

/// Returns the number of the level that all `gaps` have to reach, if that is one level of maturity.
fn common_goal(framework: &Framework, gaps: &[&Shortfall]) -> Option<usize> {
    let goal = |gap: &Shortfall| {
        let scale = framework.scale_of(framework.node(&gap.question)?)?;
        let number = scale.level_number(&gap.goal)?;
        // A reader knows a level by its number only if the scores have the same scale.
        let is_score = scale.option(&gap.goal)?.value == Some(Exact::count(number));
        (is_score && scale.levels().all(|it| it.met.is_none())).then_some(number)
    };
    let first = goal(gaps.first()?)?;
    gaps.iter().all(|it| goal(it) == Some(first)).then_some(first)
}

/// Names a gap, with its severity if that is high or critical.
fn name_gap(framework: &Framework, gap: &Shortfall) -> Option<String> {
    let subject = labels::subject_in_sentence(framework, framework.node(&gap.question)?);
    Some(if gap.severity >= Severity::High {
        labels::with_severity(&subject, gap.severity)
    } else {
        subject
    })
}
