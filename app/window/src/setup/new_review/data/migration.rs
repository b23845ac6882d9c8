//! Preview of migrating an assessment to another version of its framework: questions that were
//! reworded, split, merged or removed, and the answers that are taken over.

use std::sync::Arc;

use muster_base::ids::{AssessmentId, FrameworkHash, NodeId};
use muster_core::{
    setup::migration::{changed_rule_names, skip_reason},
    text::{
        i18n::{self, Locale, tr},
        labels,
    },
};
use muster_model::{
    control::Assessment,
    editions::{self, AnswerMigration, MatchedBy, QuestionChange, QuestionMatch},
    snapshot::{Review, Workspace},
};
use muster_scoring::{framework::Framework, score::ScoringInputs};

/// Inputs that a preview depends on. While they are the same, it isn't computed again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MigrationKey {
    assessment: AssessmentId,
    framework: FrameworkHash,
    /// Hash of the answers in the last review; empty without one.
    answers_hash: String,
    locale: Locale,
}

/// Preview of a migration, as the page shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MigrationPreview {
    /// The current version and the new one.
    pub versions: String,
    /// For each kind of change: its name, the number of questions, and the number of their answers.
    pub counts: Vec<(&'static str, String, String)>,
    /// Each changed question: the kind of change, and the question before and after it.
    pub changed: Vec<(String, String)>,
    /// Answers that aren't migrated, each with the reason.
    pub skipped_answers: Vec<String>,
    /// Further notes.
    pub notes: Vec<String>,
}

/// Returns the assessments that can be migrated to `framework`: they use another version of it, and
/// have no successor.
///
/// An assessment is left out if one of its predecessors already used `framework`.
pub fn migration_candidates<'a>(
    workspace: &'a Workspace,
    framework: &'a Framework,
) -> impl Iterator<Item = &'a Assessment> {
    let can_migrate = move |assessment: &&Assessment| {
        let Some(current) = workspace.frameworks.get(&assessment.framework) else { return false };
        let is_other_version =
            current.hash() != framework.hash() && editions::is_version_of(current, framework);
        let mut succession =
            workspace.assessments.values().filter(|it| workspace.is_same_series(assessment, it));
        let is_migrated = succession.any(|it| it.framework == framework.hash());
        let is_latest = workspace.latest_in_series(assessment).id == assessment.id;
        is_other_version && !is_migrated && is_latest
    };
    workspace.assessments.values().filter(can_migrate)
}

/// Returns the last review of `assessment`.
pub fn last_review_of(workspace: &Workspace, assessment: AssessmentId) -> Option<&Arc<Review>> {
    let reviews = workspace.reviews.values().filter(|it| it.assessment == assessment);
    reviews.max_by_key(|it| it.ordinal)
}

/// Returns the inputs of the preview of migrating `assessment`.
pub fn migration_key(
    workspace: &Workspace,
    assessment: &Assessment,
    to: &Framework,
) -> MigrationKey {
    let last = last_review_of(workspace, assessment.id);
    MigrationKey {
        assessment: assessment.id,
        framework: to.hash(),
        answers_hash: last.map_or_default(|it| it.inputs_hash.clone()),
        locale: i18n::current_locale(),
    }
}

impl MigrationPreview {
    /// Computes the effect of migrating `assessment` to the framework `to`. Nothing is changed.
    pub fn new(workspace: &Workspace, assessment: &Assessment, to: &Framework) -> Option<Self> {
        let from = workspace.frameworks.get(&assessment.framework)?;
        let last = last_review_of(workspace, assessment.id);
        let no_inputs = || ScoringInputs::new(muster_base::time::Date::of_days(0));
        let inputs = last.and_then(|it| it.inputs.as_deref().cloned()).unwrap_or_else(no_inputs);
        let migration = editions::migrate_answers(from, to, &inputs);
        Some(Self {
            versions: describe_versions(from, to),
            counts: count_changes(&migration),
            changed: list_changes(from, to, &migration),
            skipped_answers: list_skipped_answers(workspace, from, &migration),
            notes: describe_matching(&migration)
                .into_iter()
                .chain(migration_notes(last.map(AsRef::as_ref), from, to))
                .collect(),
        })
    }
}

/// Names two versions by their numbers if they have the same title, otherwise by their titles.
fn describe_versions(from: &Framework, to: &Framework) -> String {
    let old = from.pack();
    let new = to.pack();
    let old_title = from.localized(&old.title);
    let new_title = to.localized(&new.title);
    if old_title == new_title {
        tr!("new-review-versions", from = &old.version, to = &new.version)
    } else {
        tr!("new-review-editions", from = old_title, to = new_title)
    }
}

/// Describes how old and new questions were matched, because matches by reference or text may be
/// wrong.
///
/// Returns `None` if all were matched by id or by a crosswalk (a list of related questions).
fn describe_matching(migration: &AnswerMigration) -> Option<String> {
    let count = |by: MatchedBy| migration.rows.iter().filter(|it| it.found.by == Some(by)).count();
    let counts: Vec<(MatchedBy, usize)> =
        MatchedBy::ALL.into_iter().map(|by| (by, count(by))).filter(|(_, n)| *n > 0).collect();
    if counts.iter().all(|(by, _)| matches!(by, MatchedBy::Id | MatchedBy::Crosswalk)) {
        return None;
    }
    let parts = counts
        .iter()
        .map(|(by, n)| tr!("new-review-matched-n", how = matched_by_label(*by), n = *n));
    Some(tr!("new-review-matched", how = parts.collect::<Vec<_>>().join(", ")))
}

/// Counts questions and answers for each kind of change.
fn count_changes(migration: &AnswerMigration) -> Vec<(&'static str, String, String)> {
    let count = |change: QuestionChange| {
        let sum = |count: &dyn Fn(&editions::MigrationRow) -> usize| {
            migration.rows_with(change).map(count).sum::<usize>()
        };
        let before = sum(&|it| it.found.before.len());
        let after = sum(&|it| it.found.after.len());
        let questions = match change {
            QuestionChange::Same | QuestionChange::Reworded | QuestionChange::Removed => {
                tr!("questions-count", n = before)
            }
            QuestionChange::New => tr!("questions-count", n = after),
            QuestionChange::Split | QuestionChange::Merged | QuestionChange::Regrouped => {
                tr!("new-review-became-n", was = before, is = after)
            }
        };
        let answers = sum(&|it| it.answers);
        let migrated = sum(&|it| it.taken_over);
        let answers = match (answers, change) {
            (0, _) => String::new(),
            (n, QuestionChange::Removed) => tr!("new-review-answers-stay", n = n),
            (n, QuestionChange::Same) => tr!("new-review-to-confirm", again = migrated, n = n),
            (
                n,
                QuestionChange::Reworded
                | QuestionChange::Split
                | QuestionChange::Merged
                | QuestionChange::Regrouped
                | QuestionChange::New,
            ) => {
                tr!("new-review-to-look-again", again = migrated, n = n)
            }
        };
        (before + after > 0).then_some((change_label(change), questions, answers))
    };
    QuestionChange::ALL.into_iter().filter_map(count).collect()
}

/// Lists the changed questions, each with the kind of change.
fn list_changes(
    from: &Framework,
    to: &Framework,
    migration: &AnswerMigration,
) -> Vec<(String, String)> {
    let matches = migration.rows.iter().map(|it| &it.found);
    let changed = matches.filter(|it| it.change != QuestionChange::Same).map(|it| {
        let questions = describe_match(from, to, it);
        let description = match it.by {
            None | Some(MatchedBy::Id | MatchedBy::Crosswalk) => questions,
            Some(by) => tr!("new-review-matched-by", what = questions, how = matched_by_label(by)),
        };
        (labels::capitalize(change_label(it.change)), description)
    });
    changed.collect()
}

/// Names the questions of `found` before and after the migration.
fn describe_match(from: &Framework, to: &Framework, found: &QuestionMatch) -> String {
    let names = |framework: &Framework, ids: &[NodeId]| {
        let name = |id: &NodeId| {
            framework
                .node(id)
                .map_or_else(|| id.to_string(), |it| labels::question_title(framework, it))
        };
        ids.iter().map(name).collect::<Vec<_>>()
    };
    let before = names(from, &found.before);
    let after = names(to, &found.after);
    match found.change {
        QuestionChange::Same | QuestionChange::New => after.join(" · "),
        QuestionChange::Removed => before.join(" · "),
        QuestionChange::Reworded
        | QuestionChange::Split
        | QuestionChange::Merged
        | QuestionChange::Regrouped => {
            tr!(
                "new-review-became",
                was = before.join(tr!("new-review-became-between")),
                is = after.join(tr!("new-review-became-between"))
            )
        }
    }
}

/// Lists the answers that aren't migrated, each with its author and the reason.
fn list_skipped_answers(
    workspace: &Workspace,
    from: &Framework,
    migration: &AnswerMigration,
) -> Vec<String> {
    let skipped = migration.skipped_answers.iter().map(|it| {
        let node = from.node(&it.question);
        let question =
            node.map_or_else(|| it.question.to_string(), |node| labels::question_title(from, node));
        let author = it.member.map(|id| labels::member_label(workspace, id).name);
        let author = author.unwrap_or_else(|| tr!("new-review-agreed-answer").to_owned());
        format!("{question} ({author}): {}", skip_reason(it.why))
    });
    skipped.collect()
}

/// Returns notes about answers that can't be previewed, and about changed rules of the score.
fn migration_notes(last: Option<&Review>, from: &Framework, to: &Framework) -> Vec<String> {
    let mut notes = Vec::new();
    match last {
        None => notes.push(tr!("new-review-none-before").to_owned()),
        Some(it) if it.is_partial() => notes.push(tr!("new-review-sealed-uncounted").to_owned()),
        Some(_) => {}
    }
    let rules = changed_rule_names(from, to);
    if !rules.is_empty() {
        let rules = rules.join(", ");
        notes.push(tr!("new-review-rules-changed", rules = rules));
    }
    notes
}

/// Returns the label of a change within a line.
fn change_label(change: QuestionChange) -> &'static str {
    match change {
        QuestionChange::Same => tr!("new-review-fate-same"),
        QuestionChange::Reworded => tr!("new-review-fate-reworded"),
        QuestionChange::Split => tr!("new-review-fate-split"),
        QuestionChange::Merged => tr!("new-review-fate-merged"),
        QuestionChange::Regrouped => tr!("new-review-fate-regrouped"),
        QuestionChange::New => tr!("new-review-fate-new"),
        QuestionChange::Removed => tr!("new-review-fate-removed"),
    }
}

/// Names the property by which questions were matched.
fn matched_by_label(by: MatchedBy) -> &'static str {
    match by {
        MatchedBy::Id => tr!("new-review-by-id"),
        MatchedBy::Reference => tr!("new-review-by-reference"),
        MatchedBy::Words => tr!("new-review-by-words"),
        MatchedBy::SimilarWords => tr!("new-review-by-similar-words"),
        MatchedBy::Crosswalk => tr!("new-review-by-crosswalk"),
    }
}
