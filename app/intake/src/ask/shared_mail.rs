//! Mails that are the same for many people: the link to a form, the thanks with the result, and the
//! news of another relay.

use std::collections::BTreeMap;

use muster_base::{names::spoken_name, time::Date};
use muster_core::{
    brief::{Brief, page::BoardSummary},
    collect::asked::find_section,
    plan::telling::open_work,
    text::{
        duration,
        i18n::{self, tr},
        labels,
        versions::with_download_address,
        workspace_language::translate_workspace,
    },
};
use muster_model::{
    content::action::{Action, ActionAssignee},
    snapshot::{Workspace, visible::Visible},
};
use muster_scoring::framework::Node;
use muster_sync::format::request_book::{FormOutline, FormPart, Letter};

use super::request::{RequestContext, RequestText};
use crate::form;

/// Largest number of actions without an owner that the thanks name.
const MAX_ACTIONS: usize = 5;

impl RequestContext<'_> {
    /// Writes the request or reminder to fill in `form`.
    pub(crate) fn write_for_form(&self, form: &FormOutline, letter: Letter) -> RequestText {
        let subject = tr!("ask-form-subject", title = self.title(), review = &self.review.title);
        let (subject, opening) = if letter == Letter::Request {
            (subject, self.opening())
        } else {
            (tr!("ask-remind-subject", subject = subject), tr!("ask-remind-form").to_owned())
        };
        let link = format!("{}\n{}", tr!("ask-form-here"), form.link);
        let mut paragraphs = vec![tr!("ask-hello-all").to_owned(), opening, link];
        paragraphs.extend(self.describe_due());
        paragraphs.push(self.describe_sections(form));
        paragraphs.push(form::describe_readers(form.tool, self.review));
        paragraphs.push(format!("{}\n{}\n", tr!("ask-thanks"), self.sender()));
        RequestText { subject, body: paragraphs.join("\n\n") }
    }

    /// Lists each section with its time and all its people, so that a reminder doesn't tell who is
    /// late.
    fn describe_sections(&self, form: &FormOutline) -> String {
        if let [section] = &form.parts[..] {
            return tr!("ask-time", time = self.describe_time(section));
        }
        let mut people: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for guest in self.workspace.members.values().filter(|it| form::uses_form(self.requests, it))
        {
            if let Some(section) = find_section(form, self.review, self.framework, guest.id) {
                people.entry(&section.title).or_default().push(spoken_name(&guest.name));
            }
        }
        let mut lines = vec![tr!("ask-form-sections").to_owned()];
        for section in &form.parts {
            let Some(mut names) = people.remove(section.title.as_str()) else { continue };
            names.sort();
            let time = self.describe_time(section);
            lines.push(format!("- {} ({time}): {}", section.title, names.join(", ")));
        }
        lines.join("\n")
    }

    fn describe_time(&self, section: &FormPart) -> String {
        let ids = section.questions.iter();
        let questions: Vec<&Node> = ids.filter_map(|it| self.framework.node(it)).collect();
        duration::describe(self.framework, &questions)
    }

    /// Writes the mail whose sync file brings the team's new relay.
    pub(crate) fn write_new_relay(&self) -> RequestText {
        let paragraphs = [
            tr!("ask-hello-all").to_owned(),
            tr!("ask-relay-body").to_owned(),
            format!("{}\n{}\n", tr!("ask-thanks"), self.sender()),
        ];
        let subject = tr!("ask-relay-subject", name = &self.workspace.name);
        RequestText { subject, body: paragraphs.join("\n\n") }
    }

    /// Writes the mail that asks colleagues to update Muster.
    pub(crate) fn write_update_request(&self) -> RequestText {
        let paragraphs = [
            tr!("ask-hello-all").to_owned(),
            format!("{} {}", with_download_address(tr!("ask-update-body")), tr!("ask-update-kept")),
            format!("{}\n{}\n", tr!("ask-thanks"), self.sender()),
        ];
        RequestText {
            subject: tr!("ask-update-subject", name = &self.workspace.name),
            body: paragraphs.join("\n\n"),
        }
    }

    /// Writes the thanks: the result as reports give it, and the work that is open today, by owner.
    pub(crate) fn write_thanks(&self) -> Option<RequestText> {
        let workspace = Visible::for_others(translate_workspace(
            self.workspace,
            i18n::current_locale().code(),
            None,
        ));
        let review = workspace.reviews.get(&self.review.id)?;
        let brief = Brief::new(&workspace, review, self.today)?;
        let work = open_work(&workspace, &brief.plan);
        let paragraphs = [
            tr!("ask-hello-all").to_owned(),
            tr!("ask-result-intro", title = self.title(), review = &review.title),
            describe_result(&brief.page),
            describe_work(&workspace, &work, self.today),
            format!("{}\n{}\n", tr!("ask-result-closing"), self.sender()),
        ];
        let subject = if work.iter().any(|it| it.owner.is_some()) {
            tr!("ask-result-subject-plan", title = self.title(), review = &review.title)
        } else {
            tr!("ask-result-subject", title = self.title(), review = &review.title)
        };
        Some(RequestText { subject, body: paragraphs.join("\n\n") })
    }
}

/// Lists all of each owner's `work` below their name, and then some of the rest.
fn describe_work(workspace: &Workspace, work: &[&Action], today: Date) -> String {
    let has_left = |owner: &ActionAssignee| match owner {
        ActionAssignee::Member(id) => {
            workspace.members.get(id).is_none_or(|it| it.removed.is_some())
        }
        ActionAssignee::Named(_) => false,
    };
    let mut by_owner: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut unowned = Vec::new();
    for action in work {
        let line = format!("- {} ({})", action.title, describe_due(action.due, today));
        match &action.owner {
            Some(owner) if !has_left(owner) => {
                by_owner.entry(labels::action_owner(workspace, owner)).or_default().push(line);
            }
            Some(_) | None => unowned.push(line),
        }
    }
    if unowned.len() > MAX_ACTIONS {
        let more = unowned.split_off(MAX_ACTIONS).len();
        unowned.push(tr!("ask-result-more", n = more));
    }
    if by_owner.is_empty() {
        unowned.insert(0, tr!("ask-result-plan", n = work.len()));
        return unowned.join("\n");
    }
    let mut paragraphs = vec![tr!("ask-result-owners").to_owned()];
    paragraphs.extend(by_owner.iter().map(|(name, lines)| format!("{name}\n{}", lines.join("\n"))));
    if !unowned.is_empty() {
        paragraphs.push(format!("{}\n{}", tr!("ask-result-unowned"), unowned.join("\n")));
    }
    paragraphs.join("\n\n")
}

/// Describes the date of an action to its owner.
pub(crate) fn describe_due(due: Option<Date>, today: Date) -> String {
    match due {
        Some(day) if day < today => tr!("status-mail-overdue", day = labels::format_day(day)),
        Some(day) => tr!("status-mail-due", day = labels::format_day(day)),
        None => tr!("status-mail-undated").to_owned(),
    }
}

/// Returns the headline, the score among the tiers, and the first open findings.
fn describe_result(page: &BoardSummary) -> String {
    const MAX_FINDINGS: usize = 3;
    let mut lines = vec![format!("{}.", page.headline), page.standing.describe_score()];
    lines.retain(|it| !it.is_empty());
    let tiers: Vec<&str> = page.standing.tiers.iter().map(|it| it.name.as_str()).collect();
    if tiers.len() > 1 {
        lines.push(tr!("ask-result-tiers", tiers = tiers.join(", ")));
    }
    let findings = page.open_findings().take(MAX_FINDINGS);
    let findings: Vec<String> = findings.map(|it| format!("- {}", it.title)).collect();
    if !findings.is_empty() {
        lines.push(format!("\n{}", tr!("ask-result-findings")));
        lines.extend(findings);
    }
    lines.join("\n")
}
