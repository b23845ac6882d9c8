//! The subject of a result: its review, scope and framework.

use muster_base::ids::Name;
use muster_model::snapshot::{Workspace, progress::required_questions};

use super::ScoredReview;
use crate::text::{i18n::tr, labels};

/// Names review, scope and framework in a line, with the number of questions if only some are
/// asked.
pub(super) fn describe_subject(workspace: &Workspace, now: ScoredReview<'_>) -> String {
    let ScoredReview { review, framework, .. } = now;
    let pack = framework.pack();
    let mut selection = name_selection(now);
    if !selection.is_empty() {
        let asked = required_questions(framework, &review.questions(framework)).len();
        let all = required_questions(framework, &framework.questions()).len();
        selection = tr!("results-narrowed", names = &selection, n = asked, of = all);
    }
    let scope = labels::scope(workspace, review);
    let version = tr!("results-version", version = &pack.version);
    let title = framework.localized(&pack.title);
    labels::join_filled(&[&review.title, &scope, title, &version, &selection], " · ")
}

/// Names the baselines that narrow the framework; empty if there are none.
pub(super) fn name_selection(now: ScoredReview<'_>) -> String {
    let title = |id: &Name| {
        let baseline = now.framework.pack().baselines.get(id);
        match baseline.map_or("", |it| now.framework.localized(&it.title)) {
            "" => id.to_string(),
            title => title.to_owned(),
        }
    };
    now.review.settings.baselines().iter().map(title).collect::<Vec<_>>().join(" + ")
}
