//! The dialog that adds people from a list. Those who answer in Muster are invited; the others become guests.

mod job_titles;
mod list;

use std::collections::{BTreeMap, BTreeSet};

use egui::Ui;
use muster_model::{
    answer::AnswerRoute,
    control::op::Role,
    edit::Contact,
    ids::{InviteId, NodeId},
    intent::{AddGuests, CreateTicket, Invitee},
    jobs::Job,
    rights::Permission,
    workspace::Workspace,
};
use muster_view::{
    review::assignment::{self, job_label},
    text::{i18n::tr, labels},
    use_case::{
        Doubt,
        add_people::{AddPeople, check_names, invited_guest},
    },
};

use super::{
    Drafts,
    data::{GUEST_ROUTES, route_label},
};
use crate::{
    collect::invite::{
        self,
        data::{WantedInvitation, describe_rights, plan_ticket},
    },
    page::{PageContext, cautions, names},
    task::case_advice,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, picker, text,
    },
};

/// Choices for the validity of an invitation, in days.
const DAYS: [u64; 4] = [1, 7, 30, 90];
const DAY_MS: u64 = 86_400_000;
/// Roles that can be given, the usual one first.
const ROLES: [Role; 4] = [Role::Respondent, Role::Facilitator, Role::Owner, Role::Observer];

/// The dialog, while it is open.
#[derive(Debug, Default)]
pub(super) struct AddDraft {
    form: Option<AddForm>,
}

/// Input of the dialog.
#[derive(Debug)]
struct AddForm {
    list: String,
    /// The way in which the people answer; `None` for Muster.
    route: Option<AnswerRoute>,
    /// The user's choice of questions; `None` until they make one.
    questions: Option<QuestionChoice>,
    /// Jobs that the list names, by person.
    jobs: BTreeMap<String, Job>,
    /// Dimensions that they don't answer.
    left_out: BTreeSet<NodeId>,
    shows_more: bool,
    role: Role,
    /// Number of people who can join with each invitation, as typed.
    uses: String,
    /// Validity; `None` for the default.
    days: Option<u64>,
}

/// The questions of people for whom the list names no job.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum QuestionChoice {
    Job(Job),
    Dimensions,
}

impl AddForm {
    /// Returns the choice. By default, guests who answer on their own get a short set.
    fn question_choice(&self, workspace: &Workspace) -> QuestionChoice {
        self.questions.unwrap_or_else(|| match self.route {
            None | Some(AnswerRoute::Interview) => QuestionChoice::Dimensions,
            Some(_) => {
                workspace.default_job().map_or(QuestionChoice::Dimensions, QuestionChoice::Job)
            }
        })
    }

    /// Returns the nodes for a person with the `job` in the list. `all` are the dimensions that they can be given.
    fn nodes_for(&self, workspace: &Workspace, job: Option<&Job>, all: &[NodeId]) -> Vec<NodeId> {
        match job.map_or_else(|| self.question_choice(workspace), |it| QuestionChoice::Job(*it)) {
            QuestionChoice::Job(job) if !all.is_empty() => workspace.questions_for_job(job),
            QuestionChoice::Job(_) | QuestionChoice::Dimensions => {
                all.iter().filter(|it| !self.left_out.contains(it)).cloned().collect()
            }
        }
    }
}

/// The changes that the input describes.
enum Additions {
    Invitations(Vec<WantedInvitation>),
    Guests(AddGuests, Vec<Doubt>),
}

impl AddDraft {
    pub(super) fn open(&mut self) {
        self.form = Some(AddForm {
            list: String::new(),
            route: None,
            questions: None,
            jobs: BTreeMap::new(),
            left_out: BTreeSet::new(),
            shows_more: false,
            role: Role::Respondent,
            uses: "1".to_owned(),
            days: None,
        });
    }

    pub(super) fn close(&mut self) {
        self.form = None;
    }
}

/// Draws the dialog while it is open. It keeps its input, hidden, until the invitations are made.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    if cx.drafts.invite.is_open() {
        if cx.drafts.page.add.form.is_some() {
            dialog::mark_unsaved_text(ui);
        }
        return;
    }
    let Some(workspace) = cx.workspace() else { return };
    let Some(mut form) = cx.drafts.page.add.form.take() else { return };
    let result = dialog::show(ui, tr!("collect-add"), 580.0, |ui| {
        dialog::head(ui, tr!("collect-add"), "");
        let additions = dialog::scrolled(ui, |ui| draw_form(ui, cx, workspace, &mut form));
        if let Some(reason) = additions.as_ref().err().filter(|_| !form.list.trim().is_empty()) {
            text::small(ui, reason);
        }
        let label =
            if form.route.is_none() { tr!("collect-add-invite") } else { tr!("collect-add-now") };
        let confirm = Button::primary(label).why_not(additions.as_ref().err().map(String::as_str));
        let is_confirmed = dialog::confirm(ui, confirm)?;
        Some(if is_confirmed { additions.ok() } else { None })
    });
    match result {
        DialogResult::Open => cx.drafts.page.add.form = Some(form),
        DialogResult::Dismissed | DialogResult::With(None) => {}
        DialogResult::With(Some(Additions::Invitations(wanted))) => {
            cx.drafts.page.add.form = Some(form);
            invite::begin(cx, wanted);
            cx.drafts.invite.renames = names::confirm(cx);
        }
        DialogResult::With(Some(Additions::Guests(guests, _))) => {
            let renames = names::confirm(cx);
            cx.run(AddPeople::new(workspace, guests, renames));
        }
    }
}

/// Draws the field for the names. A long list scrolls, so that the choices below it stay in view.
fn draw_list(ui: &mut Ui, list: &mut String) {
    let (label, hint) = (tr!("collect-add-list"), tr!("collect-add-list-hint"));
    field::labelled(ui, label, |ui| {
        let area = egui::ScrollArea::vertical().max_height(130.0).min_scrolled_height(130.0);
        area.show(ui, |ui| field::bare_area(ui, label, hint, 4, list)).inner
    });
}

/// Draws the fields. Returns the changes that they describe, or the reason why there are none.
fn draw_form(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    workspace: &Workspace,
    form: &mut AddForm,
) -> Result<Additions, String> {
    draw_list(ui, &mut form.list);
    let (people, jobs) = job_titles::parse_with_jobs(&form.list);
    let offered = offered_jobs(workspace);
    form.jobs = jobs.into_iter().filter(|it| offered.contains(&it.1)).collect();
    let with_job = |person: &Contact| match form.jobs.get(&person.name) {
        Some(job) => format!("{} ({})", person.name, job_label(*job)),
        None => person.name.clone(),
    };
    let found: Vec<String> = people.iter().map(with_job).collect();
    if found.is_empty() {
        text::small(ui, tr!("collect-add-list-about"));
    } else {
        text::small_line(ui, &tr!("collect-add-found", n = found.len(), names = found.join(" · ")));
    }
    ui.add_space(theme::S);
    draw_route_choice(ui, cx, form);
    ui.add_space(theme::S);
    if people.is_empty() || form.jobs.len() < people.len() {
        draw_question_choice(ui, cx, &offered, form);
    }
    let missing_name = names::draw_fields(ui, cx);
    draw_options(ui, workspace, form);
    let additions = plan_additions(cx, workspace, form, &people);
    if let Ok(Additions::Invitations(wanted)) = &additions
        && let Some(first) = wanted.first().filter(|_| form.shows_more)
    {
        text::small(ui, &describe_rights(workspace, &first.terms));
    }
    if let Ok(Additions::Invitations(wanted)) = &additions {
        for it in wanted.iter().filter(|it| it.terms.member.is_some()) {
            text::small(ui, &tr!("invite-known-guest", name = &it.recipient.name));
        }
    }
    if let Ok(Additions::Guests(_, doubts)) = &additions {
        cautions::draw_doubts(ui, workspace, &[], doubts);
    }
    missing_name.map_or(additions, |it| Err(it.to_owned()))
}

fn offered_jobs(workspace: &Workspace) -> Vec<Job> {
    if workspace.dimensions_for_newcomer().is_empty() {
        return Vec::new();
    }
    Job::ALL.into_iter().filter(|it| !workspace.questions_for_job(*it).is_empty()).collect()
}

/// Draws the sets of questions, and the time that the chosen one takes.
fn draw_question_choice(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    offered: &[Job],
    form: &mut AddForm,
) {
    let (Some(workspace), Some(review), Some(framework)) =
        (cx.workspace(), cx.review(), cx.framework())
    else {
        return;
    };
    if review.revealed.is_some() {
        return;
    }
    let title =
        if form.jobs.is_empty() { tr!("questions-title") } else { tr!("questions-for-others") };
    text::caption(ui, title);
    if !offered.is_empty() {
        let all = if form.left_out.is_empty() {
            tr!("questions-all")
        } else {
            tr!("overview-dimensions")
        };
        let jobs = offered.iter().map(|it| (QuestionChoice::Job(*it), job_label(*it)));
        let current = form.question_choice(workspace);
        ui.horizontal_wrapped(|ui| {
            for (choice, label) in jobs.chain([(QuestionChoice::Dimensions, all)]) {
                if picker::chip(ui, None, label, "", choice == current).clicked() {
                    form.questions = Some(choice);
                }
            }
        });
    }
    let nodes = form.nodes_for(workspace, None, &workspace.dimensions_for_newcomer());
    let nodes = assignment::effective_nodes(framework, review, &nodes);
    let hint =
        if offered.is_empty() || !form.jobs.is_empty() { "" } else { tr!("questions-title-hint") };
    text::small(
        ui,
        format!("{}. {hint}", assignment::workload(framework, review, &nodes)).trim_end(),
    );
    ui.add_space(theme::S);
}

fn draw_route_choice(ui: &mut Ui, cx: &PageContext<'_, Drafts>, form: &mut AddForm) {
    // Without a review there is nothing to ask, so people can only be invited.
    let Some(review) = cx.review() else { return };
    if let Some(reason) = cx.why_not(Permission::Ask(review.id)) {
        form.route = None;
        text::small(ui, &format!("{reason}."));
        return;
    }
    let routes = [None].into_iter().chain(GUEST_ROUTES.map(Some)).map(|it| (it, route_label(it)));
    text::caption(ui, tr!("collect-add-way"));
    picker::one_of(ui, tr!("collect-add-way"), &mut form.route, routes);
    let meaning = match form.route {
        None => tr!("collect-by-muster-means"),
        Some(AnswerRoute::Mail) => tr!("collect-by-mail-means"),
        Some(AnswerRoute::Sheet) => tr!("collect-by-sheet-means"),
        Some(AnswerRoute::WebPage) => tr!("collect-by-page-means"),
        Some(AnswerRoute::Interview) => tr!("collect-by-interview-means"),
    };
    text::small(ui, meaning);
    if review.revealed.is_some() {
        text::small(ui, tr!("correct-ask-late"));
    }
}

/// Draws the dimensions and the terms of invitations, behind “More”.
fn draw_options(ui: &mut Ui, workspace: &Workspace, form: &mut AddForm) {
    let dimensions = match form.question_choice(workspace) {
        QuestionChoice::Dimensions => workspace.dimensions_for_newcomer(),
        QuestionChoice::Job(_) => Vec::new(),
    };
    if dimensions.is_empty() && form.route.is_some() {
        return;
    }
    let icon = if form.shows_more { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
    form.shows_more ^= Button::link(tr!("collect-add-more")).icon(icon).ui(ui).clicked();
    if !form.shows_more {
        return;
    }
    if !dimensions.is_empty() {
        text::caption(ui, tr!("overview-dimensions"));
        ui.horizontal_wrapped(|ui| {
            draw_dimension_chips(ui, workspace, dimensions, &mut form.left_out);
        });
    }
    if form.route.is_some() {
        return;
    }
    let roles = ROLES.into_iter().filter(|it| workspace.may(Permission::Invite(*it)).is_ok());
    text::caption(ui, tr!("collect-add-role"));
    picker::one_of(
        ui,
        tr!("collect-add-role"),
        &mut form.role,
        roles.map(|it| (it, labels::role(it))),
    );
    text::small(ui, labels::role_means(form.role));
    text::caption(ui, tr!("invite-good-for"));
    draw_validity(ui, workspace, form);
    field::field(ui, tr!("invite-uses"), "1", &mut form.uses);
}

fn draw_dimension_chips(
    ui: &mut Ui,
    workspace: &Workspace,
    mut offered: Vec<NodeId>,
    left_out: &mut BTreeSet<NodeId>,
) {
    for framework in workspace.open_frameworks() {
        for dimension in framework.dimensions() {
            // Several reviews may have the same dimension.
            let Some(index) = offered.iter().position(|it| *it == dimension.id) else { continue };
            let id = offered.remove(index);
            let is_chosen = !left_out.contains(&id);
            let icon = if is_chosen { icon::CHECK } else { icon::PLUS };
            let chip =
                picker::chip(ui, Some(icon), framework.localized(&dimension.text), "", is_chosen);
            if chip.clicked() && !left_out.remove(&id) {
                left_out.insert(id);
            }
        }
    }
}

fn plan_additions(
    cx: &PageContext<'_, Drafts>,
    workspace: &Workspace,
    form: &AddForm,
    people: &[Contact],
) -> Result<Additions, String> {
    if let Some(reason) = cx.read_only() {
        return Err(reason.to_owned());
    }
    let Some(route) = form.route else {
        let mut ticket = CreateTicket::suggested(workspace, Invitee::NewMember(form.role));

        // Text that isn't a number is refused like no uses.
        (ticket.uses, ticket.valid_ms) =
            (form.uses.trim().parse().unwrap_or(0), form.days.map(|it| it * DAY_MS));
        let ticket_for = |it: &Contact| CreateTicket {
            note: it.name.clone(),
            dimensions: form.nodes_for(workspace, form.jobs.get(&it.name), &ticket.dimensions),
            ..ticket.clone()
        };
        let mut newcomers = people.to_vec();
        newcomers.retain(|it| invited_guest(workspace, &ticket_for(it)).is_none());
        if people.is_empty() || !newcomers.is_empty() {
            check_names(workspace, &newcomers).map_err(|err| case_advice(err).headline)?;
        }
        let plan = |person: &Contact| {
            let mut ticket = ticket_for(person);
            if let Some(guest) = invited_guest(workspace, &ticket) {
                ticket.invitee = Invitee::DeviceOf(guest);
            }
            let terms = plan_ticket(workspace, &ticket, cx.now)?;
            Ok(WantedInvitation { recipient: person.clone(), terms })
        };
        return people.iter().map(plan).collect::<Result<_, _>>().map(Additions::Invitations);
    };
    let route = cx.review().map(|it| (it.id, route));
    let mut guests = AddGuests { route, ..AddGuests::suggested(workspace, people.to_vec()) };
    for (name, job) in &form.jobs {
        guests
            .own_questions
            .insert(name.clone(), form.nodes_for(workspace, Some(job), &guests.dimensions));
    }
    guests.dimensions = form.nodes_for(workspace, None, &guests.dimensions);
    let preview = cx.preview(&AddPeople::new(workspace, guests.clone(), Vec::new()))?;
    Ok(Additions::Guests(guests, preview.doubts))
}

/// Adds the recipient of an invitation as a guest who answers by `route`, and revokes the invitation.
pub(super) fn replace_invitation(
    cx: &mut PageContext<'_, Drafts>,
    id: InviteId,
    route: AnswerRoute,
) {
    let Some(workspace) = cx.workspace() else { return };
    let Some(invite) = workspace.invites.get(&id) else { return };
    let guests = AddGuests {
        people: vec![Contact {
            name: invite.note.clone(),
            address: cx.drafts.invite.address_of(id),
        }],
        dimensions: invite.dimensions.clone(),
        route: cx.review().map(|it| (it.id, route)),
        own_questions: BTreeMap::new(),
        replaces: Some(id),
    };
    cx.run(AddPeople::new(workspace, guests, Vec::new()));
}

fn draw_validity(ui: &mut Ui, workspace: &Workspace, form: &mut AddForm) {
    let mut choices = Vec::from(DAYS.map(|it| (Some(it), tr!("invite-days", n = it))));
    let mut shown = form.days;
    if Invitee::NewMember(form.role).is_asked_now(workspace) {
        choices.insert(0, (None, tr!("invite-while-collecting").to_owned()));
    } else {
        shown = shown.or(Some(CreateTicket::DEFAULT_DAYS));
    }
    let mut chosen = shown;
    picker::one_of(
        ui,
        tr!("invite-good-for"),
        &mut chosen,
        choices.iter().map(|(days, name)| (*days, name.as_str())),
    );
    if chosen != shown {
        form.days = chosen;
    }
}
