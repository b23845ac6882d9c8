//! Texts of Plan besides its tables: the subtitle, conflicts, comments and history.

use muster_base::{
    ids::{ActionId, MemberId},
    time::Date,
};
use muster_core::{
    plan::PlanView,
    text::{day::format_near_day, i18n::tr, labels, rich_text},
};
use muster_model::{
    content::action::{
        Action, ActionComment, ActionEntry, ActionField, ActionPlan, ActionStep, AuthoredEntry,
    },
    plan::ChangeActions,
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_scoring::framework::Framework;

/// Inputs of the page model.
#[derive(Debug, Clone, Copy)]
pub struct PlanContext<'a> {
    /// The workspace.
    pub workspace: &'a Workspace,
    /// The review shown.
    pub review: &'a Review,
    /// Its framework.
    pub framework: &'a Framework,
    /// Current day.
    pub today: Date,
}

impl<'a> PlanContext<'a> {
    /// Returns the plan, if there is one.
    pub fn plan(&self) -> Option<&'a ActionPlan> {
        self.workspace.plans.get(&self.review.assessment).map(AsRef::as_ref)
    }

    /// Returns an action.
    pub fn action(&self, id: ActionId) -> Option<&'a Action> {
        self.plan()?.actions.get(&id)
    }

    /// Returns the intent that sets fields of actions in this plan.
    pub fn change_actions(&self, entries: Vec<(ActionId, ActionEntry)>) -> ChangeActions {
        ChangeActions { assessment: self.review.assessment, review: Some(self.review.id), entries }
    }
}

/// Reasons why the user can't change something in the plan.
#[derive(Debug, Clone, Copy)]
pub struct PlanRights<'a> {
    /// Reason why nothing in this workspace can be changed, if so.
    pub read_only: Option<&'a str>,
    /// Reason why the user can't change the plan, if so.
    pub why_not: Option<&'a str>,
}

impl<'a> PlanRights<'a> {
    /// Returns the reason why the user can't set the status of `action`, if so. Its owner always can.
    pub fn why_not_status(
        self,
        context: &PlanContext<'_>,
        action: Option<&Action>,
    ) -> Option<&'a str> {
        let permission =
            action.map(|it| Permission::ReportStatus(context.review.assessment, it.id));
        let is_allowed = permission.is_some_and(|it| context.workspace.may(it).is_ok());
        if is_allowed { self.read_only } else { self.why_not }
    }
}

/// Returns the line below the title: open findings and the next review.
pub(super) fn subtitle(context: &PlanContext<'_>, view: &PlanView) -> String {
    let rated = view.review.and_then(|it| context.workspace.reviews.get(&it));
    let mut parts = vec![match (rated, view.findings.len()) {
        (None, _) => tr!("plan-findings-hidden").to_owned(),
        (Some(_), 0) => tr!("plan-findings-none").to_owned(),
        (Some(_), n) => tr!("plan-findings-open", open = view.open_findings(), n = n),
    }];
    parts.extend(
        rated
            .filter(|it| it.id != context.review.id)
            .map(|it| tr!("plan-findings-of", review = &it.title)),
    );
    parts.extend(
        view.next_review.map(|it| tr!("plan-next-review", day = format_near_day(it, view.day))),
    );
    parts.join(" · ")
}

/// Returns a sentence for each field of `action` with conflicting values.
pub(super) fn describe_conflicts(context: &PlanContext<'_>, action: &Action) -> Vec<String> {
    let sentence = |(field, values): (&ActionField, &Vec<AuthoredEntry>)| {
        let values: Vec<String> = values.iter().map(|it| describe_value(context, it)).collect();
        tr!(
            "plan-conflict-field",
            field = labels::action_field(*field),
            title = &action.title,
            values = values.join(", ")
        )
    };
    action.conflicts.iter().map(sentence).collect()
}

/// Returns a value with its author, such as `2026-12-01 by Mara`.
pub fn describe_value(context: &PlanContext<'_>, authored: &AuthoredEntry) -> String {
    let value = labels::describe_entry(context.workspace, context.framework, &authored.entry);
    tr!("plan-said-by", value = value, by = author_name(context, authored.by))
}

fn author_name(context: &PlanContext<'_>, author: Option<MemberId>) -> String {
    match author {
        Some(member) => labels::member_label(context.workspace, member).name,
        None => tr!("plan-somebody").to_owned(),
    }
}

/// Returns the comments on an action: author with time, and text.
pub fn list_comments(context: &PlanContext<'_>, action: &Action) -> Vec<(String, String)> {
    let comment = |it: &ActionComment| {
        let author = author_name(context, it.by);
        (format!("{author}, {}", labels::format_moment(it.at)), it.text.clone())
    };
    action.comments.iter().map(comment).collect()
}

/// Returns the changes of an action, a line each, the latest first.
pub fn list_history(context: &PlanContext<'_>, action: &Action) -> Vec<String> {
    let describe = |entry: &ActionEntry| {
        let value = labels::describe_entry(context.workspace, context.framework, entry);
        // Formatted text appears without its markup here.
        if entry.field() == ActionField::Description {
            rich_text::plain_text(&value)
        } else {
            value
        }
    };
    let line = |step: &ActionStep| {
        let value = describe(&step.written.entry);
        let author = author_name(context, step.written.by);
        let previous: Vec<String> = step.before.iter().map(describe).collect();
        let field = labels::action_field(step.written.entry.field());
        let time = labels::format_moment(step.written.at);
        if previous.is_empty() {
            return format!("{field}: {value} · {author}, {time}");
        }
        let previous = previous.join("; ");
        tr!("plan-step-was", field = field, value = value, was = previous, by = author, at = time)
    };
    action.history.iter().rev().map(line).collect()
}
