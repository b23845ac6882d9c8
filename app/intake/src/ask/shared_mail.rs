//! Mails that are the same for many people: the link to a form, and the thanks with the result.

use std::collections::BTreeMap;

use muster_core::{
    brief::Brief,
    collect::asked::find_sections,
    plan::{PlanAction, PlanView},
    result::page::BoardSummary,
    text::{
        duration,
        i18n::{self, tr},
        workspace_language::translate_workspace,
    },
};
use muster_model::snapshot::visible::Visible;
use muster_scoring::framework::Node;
use muster_sync::format::request_book::{FormOutline, FormPart, Letter};

use super::request::{RequestContext, RequestText, spoken_name};
use crate::form;

/// Largest number of actions that the thanks name.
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
        paragraphs.extend(form::has_tick(self.workspace, self.review).then(form::describe_tick));
        paragraphs.push(form::describe_readers(form.tool, self.review));
        paragraphs.push(format!("{}\n{}\n", tr!("ask-thanks"), self.sender()));
        RequestText { subject, body: paragraphs.join("\n\n") }
    }

    /// Lists each section with its time and all its people, so that a reminder doesn't tell who is late.
    fn describe_sections(&self, form: &FormOutline) -> String {
        if let [section] = &form.parts[..] {
            return tr!("ask-time", time = self.describe_time(section));
        }
        let mut people: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for guest in self.workspace.members.values().filter(|it| form::uses_form(self.requests, it))
        {
            for section in find_sections(form, self.review, self.framework, guest.id) {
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

    /// Writes the thanks: the result as reports give it, and the actions that are open today.
    pub(crate) fn write_thanks(&self) -> Option<RequestText> {
        let workspace = Visible::for_others(translate_workspace(
            self.workspace,
            i18n::current_locale().code(),
            None,
        ));
        let review = workspace.reviews.get(&self.review.id)?;
        let brief = Brief::new(&workspace, review)?;
        let page = BoardSummary::new(&workspace, review, &brief, self.today);
        let view = PlanView::new(&workspace, review, self.today);
        let describe = |it: &PlanAction| match it.owner_name.as_str() {
            "" => it.title.clone(),
            name => format!("{} ({name})", it.title),
        };
        let actions: Vec<_> = view.actions().filter(|it| it.is_open()).map(describe).collect();
        let mut plan = vec![tr!("ask-result-plan", n = actions.len())];
        plan.extend(actions.iter().take(MAX_ACTIONS).map(|it| format!("- {it}")));
        if actions.len() > MAX_ACTIONS {
            plan.push(tr!("ask-result-more", n = actions.len() - MAX_ACTIONS));
        }
        let paragraphs = [
            tr!("ask-hello-all").to_owned(),
            tr!("ask-result-intro", title = self.title(), review = &review.title),
            describe_result(&page),
            plan.join("\n"),
            format!("{}\n{}\n", tr!("ask-result-closing"), self.sender()),
        ];
        let subject = tr!("ask-result-subject", title = self.title(), review = &review.title);
        Some(RequestText { subject, body: paragraphs.join("\n\n") })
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
