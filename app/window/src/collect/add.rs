//! The page that adds people from a list, in the place of Collect. Those who answer in Muster are
//! invited; the others become guests, and are asked next.

mod row;
mod rows;

use egui::Ui;
use muster_base::{ids::InviteId, names::is_same_name};
use muster_core::{
    navigation::screen::Screen,
    people::{
        add_people::{AddPeople, KnownPeople},
        team,
        tickets::{MakeTickets, WantedInvitation},
    },
    text::{i18n::tr, labels},
    use_case::Doubt,
};
use muster_intake::ask::people_list;
use muster_model::{
    content::edit::Contact,
    control::op::Role,
    people::{
        AddGuests, CreateTicket, Invitee,
        sharing::{OwnShare, Shares},
    },
    rights::Permission,
    snapshot::{Phase, Workspace},
};
use muster_report::profile::ProfileText;
use muster_scoring::answer::AnswerRoute;
use muster_sync::node::state::SyncedWorkspace;

use self::{row::AreaChoices, rows::ListView};
use super::{
    PageState,
    ask::{self, data::RequestMedium},
    data::{GUEST_ROUTES, route_label},
    invite,
};
use crate::{
    command::Effect,
    page::{PageContext, ShownReview, cautions, names},
    task::case_advice,
    theme,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, layout, picker, popup, text,
    },
};

/// Roles that can be given, the usual one first.
const ROLES: [Role; 4] = [Role::Respondent, Role::Facilitator, Role::Owner, Role::Observer];

/// Most people whom the sentence about missing areas names.
const MAX_NAMED: usize = 3;

/// The page, while it is open.
#[derive(Debug, Default)]
pub(crate) struct AddState {
    form: Option<AddForm>,
    /// Names of the guests to ask, once they are added and their colleagues are invited.
    to_ask: Vec<String>,
}

/// Input of the page.
#[derive(Debug)]
struct AddForm {
    list: rows::PeopleList,
    /// The user's own share, once they have chosen one.
    own_share: Option<OwnShare>,
    /// The user's email address for the invitations; `None` until its field is drawn.
    own_address: Option<String>,
    /// Reason why the names of the user and the organisation were incomplete in the last frame.
    missing_name: Option<&'static str>,
}

impl AddForm {
    fn own_share(&self, cx: &PageContext<'_, PageState>, known: &KnownPeople) -> OwnShare {
        let interview = Some(AnswerRoute::Interview);
        // Invited people have no assignment until they join, so the user needs one beside them.
        let may_only_interview = self.list.uses_route(known, interview);
        let chosen =
            self.own_share.filter(|it| may_only_interview || *it != OwnShare::OnlyInterviews);
        let interviews_all = self.list.new_rows(known).all(|it| it.route == interview);
        match (chosen, cx.shown()) {
            (Some(share), _) => share,
            (None, Some(it)) if interviews_all => it.workspace.interviewers_share(it.review),
            (None, _) => OwnShare::Usual,
        }
    }

    fn share_out(
        &self,
        cx: &PageContext<'_, PageState>,
        workspace: &Workspace,
        known: &KnownPeople,
    ) -> (Vec<Contact>, Shares) {
        known.share_among_new(
            workspace,
            cx.review().map(AsRef::as_ref),
            &self.list.new_people(known),
            self.own_share(cx, known),
        )
    }

    /// Names the people who still need an area, if there are any.
    fn describe_open(&self, known: &KnownPeople, choices: &AreaChoices<'_>) -> Option<String> {
        let (open, _) = self.list.find_open(known, &choices.areas);
        let n = open.len();
        let names =
            if n > MAX_NAMED { tr!("bundles-n-people", n = n) } else { labels::join_names(&open) };
        match n {
            0 => None,
            _ if choices.areas.is_empty() => {
                Some(tr!("collect-add-needs-questions", names = names, n = n))
            }
            _ => Some(tr!("collect-add-needs-area", names = names, n = n)),
        }
    }
}

/// The changes that the input describes. They are saved together.
struct Additions {
    invitations: Vec<WantedInvitation>,
    /// Also has the change of the user's own questions.
    guests: AddGuests,
    doubts: Vec<Doubt>,
}

impl AddState {
    pub(super) fn open(&mut self) {
        self.form = Some(AddForm {
            list: rows::PeopleList::new(),
            own_share: None,
            own_address: None,
            missing_name: None,
        });
    }

    pub(super) fn close(&mut self) {
        self.form = None;
    }
}

pub(crate) fn open(cx: &mut PageContext<'_, PageState>) {
    if cx.page_state.page.add.form.is_none() {
        cx.page_state.page.add.open();
    }
    cx.push_effect(Effect::Go(Screen::Collect));
}

/// Returns whether the page takes the place of Collect.
pub(super) fn is_open(cx: &PageContext<'_, PageState>) -> bool {
    cx.page_state.page.add.form.is_some()
}

/// Opens the requests to the guests who were just added, whatever page is shown.
pub(crate) fn ask_added(ui: &Ui, cx: &mut PageContext<'_, PageState>) {
    let AddState { form, to_ask } = &cx.page_state.page.add;
    if form.as_ref().is_some_and(|it| !it.list.is_empty()) {
        dialog::mark_unsaved_text(ui);
    }
    let is_due = !to_ask.is_empty() && form.is_none() && !cx.page_state.invite.is_open();
    let Some(workspace) = cx.workspace().filter(|_| is_due) else { return };
    let find = |name: &String| {
        let mut members = workspace.members.values();
        Some(members.find(|it| it.removed.is_none() && is_same_name(&it.name, name))?.id)
    };
    if let Some(guests) = to_ask.iter().map(find).collect() {
        cx.page_state.page.add.to_ask.clear();
        ask::begin(ui.ctx(), cx, RequestMedium::Mails, guests);
    }
}

/// Draws the page. It keeps its input until the invitations are made.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let Some(mut form) = cx.page_state.page.add.form.take() else { return };
    // The areas and times are those that hold once the people are added.
    let review = cx.review().map(|it| synced.workspace.as_team_review(it));
    let shown = cx.shown().zip(review.as_ref()).map(|(it, review)| ShownReview { review, ..it });
    let choices = shown.and_then(AreaChoices::new);
    let draw = |ui: &mut Ui| draw_form(ui, cx, synced, &mut form, choices.as_ref());
    match layout::column(ui, theme::WIDE, draw) {
        DialogResult::Open => cx.page_state.page.add.form = Some(form),
        DialogResult::Dismissed => cx.page_state.page.add.to_ask.clear(),
        DialogResult::With(additions) if additions.invitations.is_empty() => {
            let renames = names::confirm(cx);
            cx.run(AddPeople::new(&synced.workspace, additions.guests, renames));
        }
        DialogResult::With(additions) => {
            save_own_address(cx, &form);
            cx.page_state.page.add.form = Some(form);
            invite::way::confirm(cx, synced);
            begin_inviting(cx, additions);
        }
    }
}

/// Draws the content. Returns the changes once the user has confirmed them.
fn draw_form(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    synced: &SyncedWorkspace,
    form: &mut AddForm,
    choices: Option<&AreaChoices<'_>>,
) -> DialogResult<Additions> {
    let workspace = &synced.workspace;
    let user = Contact {
        name: cx.shared.names.own_name().to_owned(),
        address: form.own_address.clone().unwrap_or_default(),
    };
    let known = KnownPeople::new(synced, cx.page_state.page.requests.book.as_deref(), user);
    // Without a running review there is nothing to ask, so people can only be invited.
    let has_routes = cx.review().is_some_and(|it| workspace.may(Permission::Ask(it.id)).is_ok());
    form.list.is_collecting = cx.review().is_none_or(|it| it.phase() == Phase::Collecting);
    if !has_routes {
        form.list.set_route(None);
    }
    let count = form.list.new_rows(&known).count();
    let invites = count > 0 && form.list.uses_route(&known, None);
    let additions = prepare_additions(cx, workspace, form, &known);
    let open = choices.and_then(|it| form.describe_open(&known, it));
    let problem = (count == 0 && !form.list.is_empty())
        .then_some(tr!("collect-add-none-new"))
        .or(additions.as_ref().err().map(String::as_str))
        .or(open.as_deref())
        .or(form.missing_name)
        .or(invite::way::find_problem(cx, synced).filter(|_| invites));
    let written_to = form.list.new_rows(&known).filter(|it| it.is_written_to());
    let mut to_ask: Vec<_> =
        written_to.map(|it| it.person.contact.name.trim().to_owned()).collect();
    let mut pressed = None;
    layout::title_with_controls(ui, tr!("collect-add"), |ui| {
        // Enter ends a line of the list, and must not give consent to syncing.
        let press = |ui: &mut Ui, button: Button<'_>| {
            button.ignores_enter().why_not(cx.read_only().or(problem)).ui(ui).clicked()
        };
        if Button::secondary(tr!("widgets-cancel")).ignores_enter().ui(ui).clicked() {
            pressed = Some(false);
        }
        let only = tr!("collect-add-now", n = count.max(1));
        let style = if to_ask.is_empty() { Button::primary } else { Button::secondary };
        let asks = !to_ask.is_empty();
        if press(ui, style(&only)) {
            to_ask.clear();
            pressed = Some(true);
        }
        if asks && press(ui, Button::primary(tr!("collect-add-and-ask"))) {
            pressed = Some(true);
        }
    });
    form.list.draw_field(ui);
    let (_, shares) = form.share_out(cx, workspace, &known);
    let view = ListView { known: &known, choices, shares: &shares, has_routes };
    draw_choices_for_all(ui, workspace, &mut form.list, view, problem.filter(|_| count > 0));
    form.list.draw_rows(ui, view);
    form.missing_name = draw_below_rows(ui, cx, workspace, form, view);
    if invites {
        invite::way::draw_on_page(ui, cx, synced);
    }
    let growth = cx.review().and_then(|it| team::describe_growth(workspace, it));
    text::optional(ui, text::muted, &growth.map_or_default(|it| format!("{it}.")));
    if let Ok(additions) = &additions {
        cautions::draw_doubts(ui, workspace, &[], &additions.doubts);
    }
    let Some(is_confirmed) = pressed else { return DialogResult::Open };
    cx.page_state.page.add.to_ask = to_ask;
    additions.ok().filter(|_| is_confirmed).map_or(DialogResult::Dismissed, DialogResult::With)
}

/// Draws the user's share and own details. Returns the reason
/// if a name is missing.
fn draw_below_rows(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    workspace: &Workspace,
    form: &mut AddForm,
    view: ListView<'_>,
) -> Option<&'static str> {
    let ListView { known, choices, shares, .. } = view;
    if let Some(choices) = choices.filter(|_| !shares.newcomers.is_empty() && shares.late.is_none())
    {
        let may_only_interview = form.list.uses_route(known, Some(AnswerRoute::Interview));
        let further = may_only_interview.then_some(OwnShare::OnlyInterviews);
        let current = form.own_share(cx, known);
        let chosen = rows::draw_own_share(ui, choices, shares, current, further);
        // An interviewer stays one when she gives a single row another way of answering.
        let kept = further.filter(|it| *it == current);
        form.own_share = chosen.or(kept).or(form.own_share);
    }
    let invites = form.list.uses_route(known, None);
    if invites && workspace.invites.is_empty() {
        text::small(ui, tr!("collect-add-sees-results"));
    }
    let missing_name = names::draw_fields(ui, cx);
    if invites {
        let typed =
            form.own_address.get_or_insert_with(|| cx.state.read_profile(ProfileText::Email));
        field::field(ui, tr!("delivery-own-address"), tr!("delivery-own-address-hint"), typed);
    }
    missing_name
}

/// Divides the new people into invitees and guests. The error is the reason why they can't be
/// added.
fn prepare_additions(
    cx: &PageContext<'_, PageState>,
    workspace: &Workspace,
    form: &AddForm,
    known: &KnownPeople,
) -> Result<Additions, String> {
    let (people, Shares { newcomers, own, late }) = form.share_out(cx, workspace, known);
    check_contacts(known, &people)?;
    let mut invitations = Vec::new();
    let mut routes = Vec::new();
    let shares = Shares { newcomers: Vec::new(), own, late };
    let mut guests =
        AddGuests { people: Vec::new(), titles: Vec::new(), shares, routes: None, replaces: None };
    for ((person, dimensions), row) in
        people.into_iter().zip(newcomers).zip(form.list.new_rows(known))
    {
        if let Some(route) = row.route {
            guests.people.push(person);
            guests.titles.push(row.person.title.clone());
            guests.shares.newcomers.push(dimensions);
            routes.push(route);
        } else {
            let invitee = Invitee::NewMember(form.list.role);
            let ticket = CreateTicket { invitee, name: person.name.clone(), dimensions };
            let invitation = WantedInvitation::new(&ticket, cx.case_context())
                .map_err(|err| case_advice(err).headline)?;
            invitations.push(WantedInvitation { recipient: person, ..invitation });
        }
    }
    guests.routes = cx.review().map(|it| (it.id, routes));
    let preview = cx.preview(&AddPeople::new(workspace, guests.clone(), Vec::new()))?;
    Ok(Additions { invitations, guests, doubts: preview.doubts().to_vec() })
}

fn check_contacts(known: &KnownPeople, people: &[Contact]) -> Result<(), String> {
    if let Some(person) = people.iter().find(|it| !people_list::has_valid_address(it)) {
        return Err(tr!("collect-add-bad-address", address = &person.address));
    }
    known.check_names(people).map_err(|err| case_advice(err).headline)
}

/// Makes the invitations. The guests are saved with them, so that cancelling adds no one.
fn begin_inviting(cx: &mut PageContext<'_, PageState>, additions: Additions) {
    let guests = (names::confirm(cx), additions.guests);
    invite::begin(cx, MakeTickets::with_guests(additions.invitations, &guests, cx.case_context()));
}

fn save_own_address(cx: &mut PageContext<'_, PageState>, form: &AddForm) {
    if let Some((typed, data_dir)) = form.own_address.as_ref().zip(cx.state.data_dir.as_ref())
        && let Err(failure) = ProfileText::Email.write(data_dir, typed)
    {
        cx.show_failure(failure);
    }
}

/// Draws the way of answering of all rows, the role of those who are invited, and the `problem`
/// that keeps them from being added.
fn draw_choices_for_all(
    ui: &mut Ui,
    workspace: &Workspace,
    list: &mut rows::PeopleList,
    view: ListView<'_>,
    problem: Option<&str>,
) {
    let name = tr!("collect-add-way");
    ui.horizontal_wrapped(|ui| {
        text::muted(ui, if view.has_routes { name } else { tr!("collect-add-role") });
        if view.has_routes {
            let routes: Vec<_> = [None].into_iter().chain(GUEST_ROUTES.map(Some)).collect();
            let labels: Vec<_> = routes.iter().copied().map(route_label).collect();
            // While the rows differ, none of the ways is marked.
            let used: Vec<_> =
                routes.iter().filter(|it| list.uses_route(view.known, **it)).collect();
            let chosen = routes.iter().position(|it| used == [it]);
            if let Some(route) =
                picker::segmented(ui, name, &labels, chosen).and_then(|it| routes.get(it))
            {
                list.set_route(*route);
            }
        }
        if list.uses_route(view.known, None) {
            let name = tr!("collect-add-role");
            let is_usual = view.has_routes && ROLES.first() == Some(&list.role);
            let shown = if is_usual { name } else { labels::role(list.role) };
            let button = popup::value_button(ui, name, shown);
            popup::show(&button, |ui| {
                for role in
                    ROLES.into_iter().filter(|it| workspace.may(Permission::Invite(*it)).is_ok())
                {
                    picker::value_entry(ui, &mut list.role, role, labels::role(role))
                        .on_hover_text(labels::role_means(role));
                }
            });
        }
        text::optional(ui, text::small_line, problem.unwrap_or_default());
    });
}

/// Adds the recipient of an invitation as a guest who answers by `route`, and revokes the
/// invitation.
pub(super) fn replace_invitation(
    cx: &mut PageContext<'_, PageState>,
    id: InviteId,
    route: AnswerRoute,
) {
    let Some(workspace) = cx.workspace() else { return };
    let Some(invite) = workspace.invites.get(&id) else { return };
    let guests = AddGuests {
        people: vec![Contact {
            name: invite.name.clone(),
            address: invite::address_of(cx, &invite.name),
        }],
        titles: Vec::new(),
        shares: Shares { newcomers: vec![invite.dimensions.clone()], ..Shares::default() },
        routes: cx.review().map(|it| (it.id, vec![route])),
        replaces: Some(id),
    };
    cx.run(AddPeople::new(workspace, guests, Vec::new()));
}
