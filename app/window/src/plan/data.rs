//! Model of Plan: the actions, ranked and filtered, with their comments and history.

use muster_model::{
    framework::Framework,
    ids::{ActionId, MemberId},
    intent::ChangeActions,
    plan::{
        Action, ActionAssignee, ActionComment, ActionEntry, ActionField, ActionPlan, ActionState,
        ActionStep, AuthoredEntry, Grade,
    },
    rights::Permission,
    time::Date,
    workspace::{Review, Workspace},
};
use muster_view::{
    charts::matrix::MatrixDot,
    review::brief::DuePeriod,
    text::{
        i18n::tr,
        labels::{self, PersonLabel},
        rich_text,
    },
};

use super::form::FormStatus;
use crate::page::filter::FilterWords;

/// Filter of the actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ActionFilter {
    /// Whether only actions of the user are shown.
    pub only_mine: bool,
    /// Whether only overdue actions are shown.
    pub only_overdue: bool,
    /// Filter by status.
    pub selection: ActionSelection,
}

/// Filter of the actions by status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ActionSelection {
    /// Actions that aren't closed.
    #[default]
    Unclosed,
    /// Done or dropped actions.
    Closed,
    All,
}

impl ActionSelection {
    /// All choices, in order.
    pub const ALL: [Self; 3] = [Self::Unclosed, Self::Closed, Self::All];

    /// Returns the name of the choice.
    pub fn label(self) -> &'static str {
        match self {
            Self::Unclosed => tr!("plan-which-unclosed"),
            Self::Closed => tr!("plan-which-closed"),
            Self::All => tr!("plan-which-all"),
        }
    }
}

/// The page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanPage {
    /// Summary in one sentence.
    pub subtitle: String,
    /// Number of all actions, without the filter.
    pub total: usize,
    /// The actions shown: by period, and ranked within each.
    pub rows: Vec<ActionRow>,
    /// The columns of the board.
    pub columns: Vec<StatusColumn>,
    /// Fields with conflicting values, a sentence each.
    pub conflicting_values: Vec<String>,
    /// Actions in the chart of effort and impact.
    pub dots: Vec<MatrixDot>,
    /// Number of visible actions without effort or impact.
    pub ungraded: usize,
}

/// An action in the list or on the board.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionRow {
    pub id: ActionId,
    /// Number of the action in the list and the chart.
    pub number: usize,
    pub title: String,
    /// Name of the question or dimension concerned; may be empty.
    pub node: String,
    /// Owner, if there is one.
    pub owner: Option<ActionOwner>,
    /// Period in which it is due; `None` once it is closed.
    pub period: Option<DuePeriod>,
    /// Due date.
    pub due_day: Option<Date>,
    /// Due date, in words; may be empty.
    pub due: String,
    /// Whether the due date has passed.
    pub is_overdue: bool,
    /// Impact and effort in words.
    pub grades: String,
    pub status: ActionState,
    /// Status in words.
    pub status_text: String,
    /// Whether a field has conflicting values.
    pub has_conflicts: bool,
}

/// Owner of an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionOwner {
    pub name: String,
    /// Number of the member in the order of joining, which decides the colour; `None` for a person who isn't a member.
    pub seniority: Option<usize>,
}

/// A column of the board.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusColumn {
    pub title: &'static str,
    /// Status of the actions in the column.
    pub status: FormStatus,
    /// The actions, as indices in [`PlanPage::rows`].
    pub rows: Vec<usize>,
}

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

impl PlanPage {
    /// Collects the content of the page.
    pub fn new(context: &PlanContext<'_>, filter: ActionFilter, words: &FilterWords) -> Self {
        let all = context.plan().map(ActionPlan::ranked_actions).unwrap_or_default();
        let is_shown =
            |it: &Action| passes_filter(context, filter, it) && contains_words(context, words, it);
        let mut shown: Vec<&Action> = all.iter().copied().filter(|it| is_shown(it)).collect();
        shown.sort_by_key(|it| (it.is_closed(), due_period(context, it)));
        let rows: Vec<ActionRow> =
            shown.iter().zip(1..).map(|(it, number)| action_row(context, it, number)).collect();
        let dot = |(action, number): (&&Action, usize)| {
            Some(MatrixDot {
                number,
                title: action.title.clone(),
                effort: grade_index(action.effort?),
                impact: grade_index(action.impact?),
            })
        };
        let dots: Vec<MatrixDot> = shown.iter().zip(1..).filter_map(dot).collect();
        Self {
            subtitle: subtitle(&all, context.today),
            total: all.len(),
            columns: status_columns(&rows),
            conflicting_values: shown
                .iter()
                .flat_map(|it| describe_conflicts(context, it))
                .collect(),
            ungraded: shown.len().saturating_sub(dots.len()),
            dots,
            rows,
        }
    }
}

fn due_period(context: &PlanContext<'_>, action: &Action) -> Option<DuePeriod> {
    (!action.is_closed()).then(|| DuePeriod::new(action.due, context.today))
}

/// Returns the position of a grade on the axes of the chart.
fn grade_index(grade: Grade) -> usize {
    match grade {
        Grade::Low => 0,
        Grade::Medium => 1,
        Grade::High => 2,
    }
}

/// Returns whether title, description, owner or node of an action contain `words`.
fn contains_words(context: &PlanContext<'_>, words: &FilterWords, action: &Action) -> bool {
    let owner = action.owner.as_ref().map(|it| labels::action_owner(context.workspace, it));
    let node = action.node.as_ref().map(|it| labels::node_title(context.framework, it));
    let (owner, node) = (owner.unwrap_or_default(), node.unwrap_or_default());
    words.are_in([&action.title, &action.description, &owner, &node])
}

fn passes_filter(context: &PlanContext<'_>, filter: ActionFilter, action: &Action) -> bool {
    let is_selected = match filter.selection {
        ActionSelection::Unclosed => !action.is_closed(),
        ActionSelection::Closed => action.is_closed(),
        ActionSelection::All => true,
    };
    is_selected
        && (!filter.only_mine || action.is_assigned_to(context.workspace.me))
        && (!filter.only_overdue || action.is_overdue(context.today))
}

fn subtitle(all: &[&Action], today: Date) -> String {
    let closed = all.iter().filter(|it| it.is_closed()).count();
    let late = all.iter().filter(|it| it.is_overdue(today)).count();
    let open = all.len() - closed;
    if all.is_empty() {
        String::new()
    } else if late == 0 {
        tr!("plan-subtitle", open = open, closed = closed)
    } else {
        tr!("plan-subtitle-late", open = open, late = late, closed = closed)
    }
}

fn action_row(context: &PlanContext<'_>, action: &Action, number: usize) -> ActionRow {
    let due = match action.due {
        Some(day) if action.is_overdue(context.today) => {
            tr!("plan-overdue-since", day = labels::format_day(day))
        }
        Some(day) => tr!("plan-due-on", day = labels::format_day(day)),
        None => String::new(),
    };
    ActionRow {
        id: action.id,
        number,
        title: action.title.clone(),
        node: action
            .node
            .as_ref()
            .and_then(|it| context.framework.node(it))
            .map(|it| context.framework.short_title(it).to_owned())
            .unwrap_or_default(),
        owner: action.owner.as_ref().map(|it| action_owner(context.workspace, it)),
        period: due_period(context, action),
        due_day: action.due,
        due,
        is_overdue: action.is_overdue(context.today),
        grades: describe_grades(action.impact, action.effort),
        status: action.status,
        status_text: describe_status(action.status),
        has_conflicts: !action.conflicts.is_empty(),
    }
}

fn action_owner(workspace: &Workspace, owner: &ActionAssignee) -> ActionOwner {
    match owner {
        ActionAssignee::Member(id) => {
            let PersonLabel { name, seniority, .. } = labels::member_label(workspace, *id);
            ActionOwner { name, seniority: Some(seniority) }
        }
        ActionAssignee::Named(name) => ActionOwner { name: name.clone(), seniority: None },
    }
}

/// Describes a status, with the date if it is closed.
pub fn describe_status(status: ActionState) -> String {
    let label = FormStatus::new(status).label();
    match status.closed_on() {
        Some(day) => tr!("plan-stands-on", word = label, day = labels::format_day(day)),
        None => label.to_owned(),
    }
}

fn describe_grades(impact: Option<Grade>, effort: Option<Grade>) -> String {
    match (impact, effort) {
        (Some(impact), Some(effort)) => {
            format!("{}, {}", impact_label(impact), effort_in_sentence(effort))
        }
        (Some(impact), None) => impact_label(impact).to_owned(),
        (None, Some(effort)) => effort_label(effort).to_owned(),
        (None, None) => String::new(),
    }
}

fn impact_label(impact: Grade) -> &'static str {
    match impact {
        Grade::Low => tr!("plan-impact-low"),
        Grade::Medium => tr!("plan-impact-medium"),
        Grade::High => tr!("plan-impact-high"),
    }
}

fn effort_label(effort: Grade) -> &'static str {
    match effort {
        Grade::Low => tr!("plan-effort-low"),
        Grade::Medium => tr!("plan-effort-medium"),
        Grade::High => tr!("plan-effort-high"),
    }
}

/// Returns the label of an effort for use inside a sentence, as in “high impact, low effort”.
fn effort_in_sentence(effort: Grade) -> &'static str {
    match effort {
        Grade::Low => tr!("plan-effort-low-within"),
        Grade::Medium => tr!("plan-effort-medium-within"),
        Grade::High => tr!("plan-effort-high-within"),
    }
}

fn status_columns(rows: &[ActionRow]) -> Vec<StatusColumn> {
    let column = |status: FormStatus| {
        let rows = rows.iter().enumerate().filter(|(_, it)| FormStatus::new(it.status) == status);
        StatusColumn { title: status.label(), status, rows: rows.map(|it| it.0).collect() }
    };
    // Empty columns stay visible as targets for dragging, except the one for abandoned actions (`Dropped`).
    let columns = FormStatus::ALL.into_iter().map(column);
    columns.filter(|it| it.status != FormStatus::Dropped || !it.rows.is_empty()).collect()
}

/// Returns a sentence for each field of `action` with conflicting values.
fn describe_conflicts(context: &PlanContext<'_>, action: &Action) -> Vec<String> {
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

/// Returns the entry that changes the status of an action, unless it has that status already.
pub fn change_status(action: &Action, status: ActionState) -> Option<(ActionId, ActionEntry)> {
    (action.status.status_name() != status.status_name())
        .then_some((action.id, ActionEntry::Status(status)))
}
