//! Compares replies about actions with the plan, and records the lines that are clear or that the user has settled.

use std::collections::BTreeMap;

use muster_base::{
    ids::{ActionId, AssessmentId},
    time::Date,
};
use muster_core::{
    text::{
        i18n::{self, tr},
        labels,
    },
    use_case::{CaseContext, CaseError},
};
use muster_model::{
    content::{
        action::{Action, ActionEntry, ActionField, ActionState, PlanError},
        free_text::{LineTopic, UnclearLine},
    },
    intent::Changeset,
    plan::{ChangeActions, CompleteRoutine},
    rights::refusal::Refusal,
    snapshot::Workspace,
};
use muster_scoring::framework::FigureUnit;

use super::{
    ReportedStatus, StatusChoice, StatusLine, StatusReply, figure_of, find_action, is_owned_by,
    owner_name, planning_assessment, request::describe_figure, statement::mentions_date,
};
use crate::response::{ReceivedResponse, UnreadReason, describe};

/// Replies as they compare with the plan.
#[derive(Debug, Clone)]
pub struct StatusPreview {
    /// In the order in which they were given.
    pub replies: Vec<ComparedReply>,
}

/// One reply with a row for each of its lines.
#[derive(Debug, Clone)]
pub struct ComparedReply {
    pub response: ReceivedResponse,
    assessment: AssessmentId,
    /// Name of the owner who was asked.
    pub owner: String,
    /// Reason why the reply may be from another person.
    pub doubt: Option<String>,
    pub rows: Vec<StatusRow>,
}

/// The words of a reply about one action, and their effect.
#[derive(Debug, Clone)]
pub struct StatusRow {
    pub action: ActionId,
    /// The title as the request had it.
    pub title: String,
    pub words: String,
    pub state: StatusRowState,
    /// The reason why the row is open, or its effect.
    pub note: String,
    /// The meaning of the words, or the user's choice.
    pub status: Option<ReportedStatus>,
    /// Unit of a routine's figure.
    pub unit: Option<FigureUnit>,
    /// Whether the action is still in the plan.
    pub exists: bool,
    /// Day of the reply.
    pub sent: Date,
}

/// The treatment of a line of a reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StatusRowState {
    /// It is recorded.
    Taken,
    /// It needs the user's decision.
    Open,
    /// It is blank, left out, or in the plan already.
    Skipped,
}

impl StatusRow {
    /// Interprets a status, date or figure that the user has typed for this row.
    pub fn parse(&self, typed: &str) -> Option<ReportedStatus> {
        let parse = |text: &str| ReportedStatus::parse(text, self.sent, self.unit);
        let is_number = typed.trim().starts_with(char::is_numeric);
        parse(typed).or_else(|| if is_number { parse(&format!("done, {typed}")) } else { None })
    }

    fn describe_status(&self) -> String {
        let day = |it: &Date| labels::format_day(*it);
        match (&self.status, self.unit) {
            (None, _) => String::new(),
            (Some(ReportedStatus::Done(on, Some(number))), Some(unit)) => {
                let figure = describe_figure(&i18n::format_decimal(number), unit);
                format!("{} · {figure}", tr!("status-done-on", day = day(on)))
            }
            (Some(ReportedStatus::Done(on, _)), _) => tr!("status-done-on", day = day(on)),
            (Some(ReportedStatus::OnTrack), _) => tr!("status-on-track").to_owned(),
            (Some(ReportedStatus::NewDate(due)), _) => tr!("status-moved", day = day(due)),
        }
    }
}

impl ComparedReply {
    /// Returns the number of rows that need a decision.
    pub fn count_open(&self) -> usize {
        self.rows.iter().filter(|it| it.state == StatusRowState::Open).count()
    }
}

/// Compares the lines of one reply.
struct Comparison<'a> {
    workspace: &'a Workspace,
    assessment: AssessmentId,
    response: &'a ReceivedResponse,
    reply: &'a StatusReply,
    /// All replies of the preview.
    all: &'a [ReceivedResponse],
}

impl Comparison<'_> {
    fn compare(&self, line: &StatusLine) -> StatusRow {
        let action = find_action(self.workspace, self.response.review, line.asked.id);
        let (unit, sent) = (action.and_then(figure_of).map(|it| it.unit), self.response.on);
        let status = match &line.choice {
            Some(StatusChoice::Take(status)) => Some(status.clone()),
            // A day that is too early for a new date is proposed as the day of completion.
            _ if !line.typed.trim().is_empty() => {
                ReportedStatus::parse(&format!("done on {}", line.typed), sent, unit)
            }
            Some(StatusChoice::LeaveOut) | None => ReportedStatus::parse(&line.words, sent, unit),
        };
        let mut row = StatusRow {
            action: line.asked.id,
            title: line.asked.title.clone(),
            words: line.words.clone(),
            state: StatusRowState::Open,
            note: String::new(),
            status,
            unit,
            exists: action.is_some(),
            sent,
        };
        (row.state, row.note) = self.judge(line, &row, action);
        row
    }

    fn judge(
        &self,
        line: &StatusLine,
        row: &StatusRow,
        action: Option<&Action>,
    ) -> (StatusRowState, String) {
        use StatusRowState::{Open, Skipped, Taken};
        if line.choice == Some(StatusChoice::LeaveOut) {
            return (Skipped, tr!("reply-left-out").to_owned());
        }
        if line.words.is_empty() && line.typed.is_empty() && line.choice.is_none() {
            return if self.is_prose() && action.is_some_and(|it| !it.is_closed()) {
                (Open, tr!("status-see-text").to_owned())
            } else if action.is_some_and(|it| self.is_undelivered(it)) && !self.is_superseded(line)
            {
                (Taken, tr!("status-not-asked").to_owned())
            } else {
                (Skipped, tr!("status-blank").to_owned())
            };
        }
        let Some(action) = action else { return (Open, tr!("status-deleted").to_owned()) };
        let doubt = self.find_doubt(line, action);
        let Some(status) = &row.status else {
            return (Open, doubt.unwrap_or_else(|| tr!("status-unclear").to_owned()));
        };
        if self.is_recorded(action, status) {
            return (Skipped, tr!("reply-recorded").to_owned());
        }
        match doubt {
            _ if line.choice.is_none() && !line.typed.trim().is_empty() => {
                (Open, tr!("status-confirm-day", status = row.describe_status()))
            }
            Some(doubt) if line.choice.is_none() => (Open, doubt),
            None if line.choice.is_none() && self.reply.doubt.is_some() => {
                (Open, tr!("status-unconfirmed").to_owned())
            }
            _ if action.is_closed() && !matches!(status, ReportedStatus::Done(..)) => {
                (Taken, tr!("status-reopens", status = row.describe_status()))
            }
            _ if *status == ReportedStatus::OnTrack && action.is_overdue(row.sent) => {
                (Taken, tr!("status-stays-overdue").to_owned())
            }
            Some(_) | None => (Taken, row.describe_status()),
        }
    }

    /// Returns whether a person wrote the reply, and all of it, or a date in it, belongs to no line.
    fn is_prose(&self) -> bool {
        let automatic =
            [UnreadReason::AutomaticReply, UnreadReason::ReadReceipt, UnreadReason::NotDelivered];
        let has_loose_date = self.response.context.remarks.iter().any(|it| mentions_date(it));
        (has_loose_date || !self.reply.has_words())
            && !self.response.context.unread.iter().any(|it| automatic.contains(&it.reason))
    }

    /// Returns whether a mail server returned the request, and no later day has another one about `action`.
    fn is_undelivered(&self, action: &Action) -> bool {
        self.response.context.unread.iter().any(|it| it.reason == UnreadReason::NotDelivered)
            && action.asked.is_some_and(|it| it <= self.response.on)
    }

    fn is_recorded(&self, action: &Action, status: &ReportedStatus) -> bool {
        let is_heard = !action.is_closed() && action.heard == Some(self.response.on);
        match status {
            ReportedStatus::Done(day, figure) if action.routine.is_some() => {
                let figure = figure.as_ref().and_then(|it| it.parse().ok());
                let plan = self.workspace.plans.get(&self.assessment);
                let mut runs = plan.into_iter().flat_map(|it| it.completions(action.id));
                runs.any(|it| it.day == *day && (figure.is_none() || it.figure == figure))
            }
            ReportedStatus::Done(..) => matches!(action.status, ActionState::Done(_)),
            ReportedStatus::OnTrack => is_heard && !self.is_moved(action),
            ReportedStatus::NewDate(due) => is_heard && action.due == Some(*due),
        }
    }

    fn is_moved(&self, action: &Action) -> bool {
        self.reply.lines.iter().any(|it| it.asked.id == action.id && it.asked.due != action.due)
    }

    /// Returns the reason why even clear words need the user's decision.
    fn find_doubt(&self, line: &StatusLine, action: &Action) -> Option<String> {
        let day = labels::format_day;
        Some(match action.status {
            ActionState::Dropped(on) => tr!("status-was-dropped", day = day(on)),
            ActionState::Done(on) => tr!("status-was-done", day = day(on)),
            _ if !is_owned_by(action, &self.reply.owner) => tr!("status-other-owner").to_owned(),
            _ if action.title != line.asked.title => tr!("status-renamed", title = &action.title),
            _ if self.is_moved(action) => match action.due {
                Some(due) => tr!("status-was-moved", day = day(due)),
                None => tr!("status-date-removed").to_owned(),
            },
            _ if self.may_be_outdated(action) => tr!("status-older", day = day(action.heard?)),
            _ if self.is_superseded(line) => tr!("status-superseded").to_owned(),
            _ if line.is_quoted => tr!("reply-quoted").to_owned(),
            ActionState::Open | ActionState::InProgress => return None,
        })
    }

    /// Returns whether the recorded reply may be newer. Only its day is stored, and the time at which it was recorded.
    fn may_be_outdated(&self, action: &Action) -> bool {
        let ReceivedResponse { on, at, is_dated, .. } = *self.response;
        let last = action.history.iter().rfind(|it| it.written.entry.field() == ActionField::Heard);
        let recorded = last.map(|it| it.written.at);
        match action.heard {
            None => false,
            Some(heard) if is_dated => heard > on || (heard == on && recorded > Some(at)),
            Some(_) => recorded > Some(self.reply.requested),
        }
    }

    /// Returns whether another reply of the preview has other words about the action, and may be newer.
    fn is_superseded(&self, line: &StatusLine) -> bool {
        let own = self.response;
        let later = self.all.iter().filter(|it| it.at >= own.at || !own.is_dated);
        let mut lines = later.filter_map(|it| it.context.status.as_ref()).flat_map(|it| &it.lines);
        lines.any(|it| {
            it.asked.id == line.asked.id
                && !it.words.is_empty()
                && it.words != line.words
                && it.choice != Some(StatusChoice::LeaveOut)
        })
    }
}

impl StatusPreview {
    /// Compares those of `all` that are about actions of `workspace`.
    pub fn new(workspace: &Workspace, all: &[ReceivedResponse]) -> Self {
        let compare = |response: &ReceivedResponse| {
            let reply = response.context.status.as_ref()?;
            let assessment = planning_assessment(workspace, response.review)?;
            let comparison = Comparison { workspace, assessment, response, reply, all };
            let rows: Vec<StatusRow> =
                reply.lines.iter().map(|it| comparison.compare(it)).collect();
            let owner = owner_name(workspace, &reply.owner);
            let matters = rows.iter().any(|it| it.state != StatusRowState::Skipped);
            let doubt = if matters { reply.doubt.as_ref() } else { None };
            Some(ComparedReply {
                response: response.clone(),
                assessment,
                doubt: doubt.map(|it| describe::doubt_reason(&owner, it)),
                owner,
                rows,
            })
        };
        Self { replies: all.iter().filter_map(compare).collect() }
    }

    /// Returns the rows that are taken. Of several about one action, that of the newest reply counts.
    fn taken_rows(&self) -> BTreeMap<(AssessmentId, ActionId), &StatusRow> {
        let mut replies: Vec<&ComparedReply> = self.replies.iter().collect();
        replies.sort_by_key(|it| it.response.at);
        let rows = replies
            .into_iter()
            .flat_map(|reply| reply.rows.iter().map(|it| ((reply.assessment, it.action), it)));
        rows.filter(|it| it.1.state == StatusRowState::Taken).collect()
    }

    /// Returns the number of actions and routines that are updated.
    pub fn count_taken(&self) -> usize {
        self.taken_rows().len()
    }

    /// Returns the number of lines that will wait.
    pub fn count_waiting(&self) -> usize {
        self.replies.iter().filter(|it| it.doubt.is_none()).map(ComparedReply::count_open).sum()
    }

    /// Returns the open lines of known senders, and an empty line for each one that is settled.
    pub(crate) fn unclear_lines(&self, workspace: &Workspace) -> Vec<UnclearLine> {
        let mut lines = Vec::new();
        for ComparedReply { response, owner, rows, .. } in
            self.replies.iter().filter(|it| it.doubt.is_none())
        {
            let Some(member) = response.respondent.or(workspace.me) else { continue };
            let prose = response.context.remarks.join("\n");
            for row in rows {
                let text = match (row.state, row.words.as_str()) {
                    (StatusRowState::Open, "") => prose.as_str(),
                    (StatusRowState::Open, words) => words,
                    (StatusRowState::Skipped, "") => continue,
                    (StatusRowState::Taken | StatusRowState::Skipped, _) => "",
                };
                lines.push(response.to_line(
                    member,
                    LineTopic::Action(row.action, owner.clone()),
                    text,
                ));
            }
        }
        lines
    }

    /// Prepares the changes of the actions.
    pub(crate) fn prepare(&self, context: CaseContext<'_>) -> Result<Changeset, CaseError> {
        let workspace = context.seen()?;
        let mut changeset = Changeset::default();
        let mut changes: BTreeMap<AssessmentId, Vec<(ActionId, ActionEntry)>> = BTreeMap::new();
        for ((assessment, id), row) in self.taken_rows() {
            let action = workspace.plans.get(&assessment).and_then(|it| it.actions.get(&id));
            let action = action.ok_or_else(|| Refusal::from(PlanError::NoAction))?;
            let mut entries = vec![ActionEntry::Heard(action.heard.max(Some(row.sent)))];
            let mut state = action.is_closed().then_some(ActionState::Open);
            match &row.status {
                Some(ReportedStatus::Done(day, figure)) if action.routine.is_some() => {
                    let figure = figure.as_ref().and_then(|it| it.parse().ok());
                    changeset = changeset.then(context.prepare(&CompleteRoutine {
                        assessment,
                        routine: id,
                        day: *day,
                        figure,
                    })?);
                }
                Some(ReportedStatus::Done(day, _)) => state = Some(ActionState::Done(*day)),
                Some(ReportedStatus::NewDate(due)) => entries.push(ActionEntry::Due(Some(*due))),
                Some(ReportedStatus::OnTrack) => {}
                // The request wasn't delivered.
                None => (entries, state) = (vec![ActionEntry::Asked(None)], None),
            }
            entries.extend(state.map(ActionEntry::Status));
            changes.entry(assessment).or_default().extend(entries.into_iter().map(|it| (id, it)));
        }
        for (assessment, entries) in changes {
            changeset = context
                .prepare(&ChangeActions { assessment, review: None, entries })?
                .then(changeset);
        }
        Ok(changeset)
    }
}
