//! Form for the agreed answer: a level, a reason and dissent. Also the details and comments of the
//! question.

use egui::{Key, Popup, PopupCloseBehavior, Ui};
use muster_base::ids::NodeId;
use muster_core::{
    discuss::discussion,
    navigation::screen::Screen,
    text::{
        i18n::tr,
        labels::{self, PersonLabel},
    },
};
use muster_model::{
    review::{CommentOnQuestion, WithdrawAgreement, stake::Stake},
    rights::Permission,
    snapshot::Review,
};

use super::{
    PageState,
    agenda::go_to_question,
    answers,
    data::{Agenda, AgreeCard, AgreePlace, AgreementChoice, AgreementForm},
};
use crate::{
    command::Effect,
    discuss::grid,
    page::{PageContext, ShownReview, keys},
    route::Route,
    theme::{self, icon},
    widgets::{Button, field, focus, form, layout, picker, popup, prose::prose, text},
};

/// The question shown.
pub(super) struct CurrentQuestion<'a> {
    pub(super) review: &'a Review,
    pub(super) agenda: &'a Agenda,
    pub(super) card: &'a AgreeCard,
    pub(super) place: AgreePlace,
    /// Reason why nothing can be recorded, if so.
    pub(super) why_not: Option<String>,
    /// The question that has to be rated next, because there is no result yet. It may have been
    /// left unrated.
    pub(super) needed: Option<NodeId>,
}

impl CurrentQuestion<'_> {
    fn form(&self, cx: &PageContext<'_, PageState>) -> AgreementForm {
        if self.why_not.is_some() {
            return AgreementForm::default();
        }
        let form = cx.page_state.page.forms.get(&self.place);
        form.cloned().unwrap_or_else(|| AgreementForm::proposed(self.card))
    }

    fn store(&self, cx: &mut PageContext<'_, PageState>, form: AgreementForm) {
        if self.why_not.is_some() {
            return;
        }
        if form == AgreementForm::proposed(self.card) {
            cx.page_state.page.forms.remove(&self.place);
        } else {
            cx.page_state.page.forms.insert(self.place.clone(), form);
        }
    }

    /// Returns the reason why `form` can't be recorded, if so.
    fn problem(&self, cx: &PageContext<'_, PageState>, form: &AgreementForm) -> Option<String> {
        form.prepare(cx.case_context(), self.review, self.card).err()
    }

    /// Returns whether no answer gives it a rating.
    fn is_unrated(&self) -> bool {
        self.agenda.current_row().is_some_and(|(_, row)| row.stake.is_some_and(Stake::is_unrated))
    }

    /// Returns whether its rating is a judgement of an earlier review.
    fn is_judged(&self) -> bool {
        self.agenda.current_row().is_some_and(|(_, row)| row.stake == Some(Stake::EarlierJudgement))
    }

    /// Returns whether the group has yet to decide it, and the user can record that.
    fn awaits_decision(&self) -> bool {
        let is_pending = self.agenda.current_row().is_some_and(|(_, row)| row.state.is_pending());
        self.why_not.is_none() && (is_pending || self.is_needed())
    }

    fn is_needed(&self) -> bool {
        self.needed.as_ref() == Some(&self.card.id)
    }
}

/// Handles the keys that fill the form or press the primary button.
pub(super) fn handle_keys(
    ui: &Ui,
    cx: &mut PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
) {
    // A control with the focus takes Enter itself. In a field, Enter presses the button of that
    // field.
    let has_focus = ui.memory(|it| it.focused().is_some());
    let is_entered = keys::are_enabled(ui.ctx(), cx.state)
        && (ui.input_mut(|it| it.consume_key(egui::Modifiers::COMMAND, Key::Enter))
            || (!has_focus && keys::pressed_key(ui.ctx(), cx.state, &[Key::Enter]).is_some()));
    if is_entered {
        return take_next_step(cx, question);
    }
    if question.why_not.is_some() {
        return;
    }
    let card = question.card;
    let mut form = question.form(cx);
    let digit = keys::pressed_digit(ui.ctx(), cx.state).map(|it| it.to_string());
    let level = digit.and_then(|digit| card.levels.iter().find(|it| it.key == digit));
    match (level, keys::pressed_key(ui.ctx(), cx.state, &[Key::N, Key::L])) {
        (Some(level), _) => form.choose(card, Some(AgreementChoice::Level(level.option.clone()))),
        (None, Some(Key::N)) if card.na_why_not.is_none() => {
            form.choice = Some(AgreementChoice::NotApplicable);
        }
        (None, Some(Key::L)) => return leave_undecided(cx, question),
        (None, _) => return,
    }
    focus::release(ui.ctx());
    cx.page_state.page.asks_for_reason = question.problem(cx, &form).is_some();
    question.store(cx, form);
}

/// Draws the levels and the fields below them, within `height` if possible, and then the details.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
    height: f32,
) {
    let card = question.card;
    let mut form = question.form(cx);
    let chosen = match &form.choice {
        Some(AgreementChoice::Level(option)) => Some(option),
        Some(AgreementChoice::NotApplicable) => None,
        None => card.agreed_level.as_ref().filter(|_| !question.awaits_decision()),
    };
    let chosen = card.levels.iter().position(|it| Some(&it.option) == chosen);
    let pressed = answers::draw_levels(ui, card, chosen, height - theme::FIELD - theme::S);
    if let Some(level) = pressed.and_then(|it| card.levels.get(it)) {
        form.choose(card, Some(AgreementChoice::Level(level.option.clone())));
        focus::release(ui.ctx());
    }
    if question.why_not.is_some() {
        draw_unrecorded_reason(ui, cx, &question.place);
    } else if question.awaits_decision() || form.is_begun() {
        draw_judgement_remark(ui, cx, question, &form);
        draw_fields(ui, cx, card, &mut form);
    }
    answers::draw_recorded_agreements(ui, card);
    let has_comment =
        cx.page_state.page.comments.get(&question.place).is_some_and(|it| !it.is_empty());
    let shows_details = cx.page_state.page.shows_details || has_comment;
    let label = match card.comments.len() {
        0 => tr!("agree-details").to_owned(),
        n => tr!("agree-details-comments", n = n),
    };
    let mark = if shows_details { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
    ui.horizontal_wrapped(|ui| {
        if Button::ghost(&label).icon(mark).ui(ui).clicked() {
            cx.page_state.page.shows_details = !shows_details;
            ui.scroll_to_cursor(Some(egui::Align::Center));
        }
        if question.why_not.is_none() && Button::ghost(tr!("notes-check")).ui(ui).clicked() {
            super::check_form::begin(cx, &card.id);
        }
    });
    if shows_details {
        draw_details(ui, cx, question, &mut form);
    }
    question.store(cx, form);
    ui.add_space(theme::S);
}

/// Says that the choice will be shown as the user's judgement, if it will.
fn draw_judgement_remark(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
    form: &AgreementForm,
) {
    if let Some((workspace, value)) = cx.workspace().zip(form.value())
        && let Some(remark) =
            discussion::describe_judgement(workspace, question.review, &question.card.id, &value)
    {
        text::body(ui, remark);
    }
}

/// Draws the fields for the reason and for the words of those who disagree.
fn draw_fields(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    card: &AgreeCard,
    form: &mut AgreementForm,
) {
    if std::mem::take(&mut cx.page_state.page.asks_for_reason) {
        form::focus_next_field(ui);
    }
    let width = ui.available_width();
    let is_required = form.choice == Some(AgreementChoice::NotApplicable);
    let hint = if is_required { tr!("agree-lacks-na-reason") } else { tr!("agree-reason-hint") };
    field::short(ui, tr!("agree-reason"), hint, width, &mut form.reason);
    let Some(choice) = form.choice.as_ref().filter(|_| !cx.page_state.grid.hides_names) else {
        return;
    };
    for who in card.dissenters(choice) {
        if let Some(words) = form.dissent.get_mut(&who.id) {
            let name = tr!("agree-in-words", name = &who.name);
            field::short(ui, &name, &name, width, words);
        }
    }
}

/// Draws the rarer choices, every answer in full, and the comments.
fn draw_details(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
    form: &mut AgreementForm,
) {
    let card = question.card;
    ui.horizontal_wrapped(|ui| {
        if question.why_not.is_none() {
            let is_chosen = form.choice == Some(AgreementChoice::NotApplicable);
            let button =
                Button::secondary(tr!("agree-not-applicable")).key("N").selected(is_chosen);
            if button.why_not(card.na_why_not).ui(ui).clicked() {
                form.choose(card, (!is_chosen).then_some(AgreementChoice::NotApplicable));
            }
            if !card.recorded_agreements.is_empty()
                && Button::secondary(tr!("agree-take-back")).ui(ui).clicked()
            {
                cx.apply(&WithdrawAgreement {
                    review: question.review.id,
                    question: card.id.clone(),
                });
            }
        }
        grid::draw_action_button(ui, cx, &card.id);
    });
    text::small(ui, &card.comparison.findings.join(" · "));
    if let Some(last) = &card.last_agreement {
        text::small(ui, &tr!("agree-last-time", told = last));
    }
    grid::draw_answers(ui, cx, &card.comparison);
    let read_only = cx.read_only().map(labels::capitalize);
    draw_comments(ui, cx, card, &question.place, read_only.as_deref());
}

/// Draws the ticks for dissent, and the buttons that record the outcome or lead on.
pub(super) fn draw_footer(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
) {
    let id = ui.make_persistent_id("width of the buttons");
    let buttons_width: f32 = ui.data(|it| it.get_temp(id)).unwrap_or_default();
    let mut form = question.form(cx);
    let problem = match &form.choice {
        Some(_) => question.problem(cx, &form),
        None => question.awaits_decision().then(|| tr!("agree-choose").to_owned()),
    };
    ui.scope(|ui| {
        ui.set_max_width((ui.available_width() - buttons_width - theme::S).max(theme::ROW));
        match (&question.why_not, form.choice.clone()) {
            (Some(reason), _) => drop(text::small_line(ui, reason)),
            (None, Some(_)) if question.is_unrated() => {}
            (None, Some(_)) if cx.page_state.grid.hides_names => {
                text::small_line(ui, tr!("agree-names-on"));
            }
            (None, Some(choice)) => draw_dissent(ui, &question.card.dissenters(&choice), &mut form),
            (None, None)
                if question.needed.is_some() && question.agenda.next_undecided().is_none() =>
            {
                text::small_line(ui, tr!("agree-needs-more"));
            }
            (None, None) if problem.is_some() => drop(text::small_line(ui, tr!("agree-choose"))),
            (None, None) if question.agenda.next_undecided().is_none() => {
                text::small_line(ui, tr!("agree-all-settled"));
            }
            (None, None) => {}
        }
    });
    let label = describe_next_step(cx, question, &form);
    if form != question.form(cx) {
        question.store(cx, form);
        ui.ctx().request_repaint();
    }
    let width = layout::at_right(ui, |ui| {
        let leave = if question.is_unrated() {
            Button::secondary(tr!("agree-leave-unrated"))
        } else {
            Button::secondary(tr!("agree-leave")).hint(tr!("agree-leave-hint"))
        };
        // Leaving it once more would change nothing.
        let is_pending =
            question.agenda.current_row().is_some_and(|(_, row)| row.state.is_pending());
        if question.awaits_decision() && is_pending && leave.key("L").ui(ui).clicked() {
            leave_undecided(cx, question);
        }
        if question.awaits_decision() && (question.is_unrated() || question.is_judged()) {
            draw_ask_menu(ui, cx, &question.card.id);
        }
        let primary = Button::primary(&label).key(tr!("help-key-enter"));
        if primary.why_not(problem.as_deref()).ui(ui).clicked() {
            take_next_step(cx, question);
        }
    });
    ui.data_mut(|it| it.insert_temp(id, width));
}

/// Draws the button that passes an unrated question on to another person.
fn draw_ask_menu(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, question: &NodeId) {
    let Some(ShownReview { workspace, review, framework }) = cx.shown() else { return };
    popup::show(&Button::secondary(tr!("agree-ask-other")).ui(ui), |ui| {
        for assign in discussion::others_to_ask(workspace, framework, review, question) {
            if picker::list_entry(ui, false, &labels::member_name(workspace, assign.member))
                .clicked()
            {
                if !assign.add.is_empty() {
                    cx.apply(&assign);
                }
                cx.route(Route::Ask(assign.member));
            }
        }
        if picker::list_entry(ui, false, tr!("collect-add")).clicked() {
            cx.route(Route::AddPeople);
        }
    });
}

/// Draws a tick for each of `people`: side by side if there is room, and else in a menu.
fn draw_dissent(ui: &mut Ui, people: &[&PersonLabel], form: &mut AgreementForm) {
    if people.is_empty() {
        return;
    }
    let width_of = |text: &str| picker::chip_width(ui, None, text, "") + theme::S;
    let width =
        people.iter().map(|it| width_of(&it.name)).sum::<f32>() + width_of(tr!("agree-dissent"));
    let ticked = people.iter().filter(|it| form.dissent.contains_key(&it.id)).count();
    let mut draw_ticks = |ui: &mut Ui| {
        for who in people {
            let is_ticked = form.dissent.contains_key(&who.id);
            let chip = picker::chip(ui, None, &who.name, "", is_ticked);
            let is_pressed =
                chip.accessible_name(tr!("agree-disagrees", name = &who.name)).clicked();
            if is_pressed && form.dissent.remove(&who.id).is_none() {
                form.dissent.insert(who.id, String::new());
            }
        }
    };
    if width <= ui.available_width() {
        text::small_line(ui, tr!("agree-dissent"));
        return draw_ticks(ui);
    }
    let label = tr!("agree-dissent-count", n = ticked);
    let button = Button::secondary(&label).icon(icon::CHEVRON_UP).ui(ui);
    Popup::menu(&button).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        egui::ScrollArea::vertical().max_height(280.0).show(ui, draw_ticks);
    });
}

/// Returns the label of the primary button.
fn describe_next_step(
    cx: &PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
    form: &AgreementForm,
) -> String {
    match &form.choice {
        Some(AgreementChoice::Level(_)) | None
            if question.is_unrated() && question.awaits_decision() =>
        {
            tr!("agree-rate").to_owned()
        }
        Some(AgreementChoice::Level(option)) => {
            let level = question.card.levels.iter().find(|it| it.option == *option);
            if question.card.has_named_levels
                && let Some(level) = level
            {
                return tr!("agree-on-named", label = &level.label);
            }
            let level = level.map_or("", |it| it.key.as_str());
            tr!("agree-on", level = level)
        }
        Some(AgreementChoice::NotApplicable) => tr!("agree-on-not-applicable").to_owned(),
        None if question.awaits_decision() => tr!("agree-record").to_owned(),
        None if next_to_record(question).is_some() => tr!("agree-continue").to_owned(),
        None if leads_to_concerns(cx) => tr!("agree-to-concerns").to_owned(),
        None => exit_label(cx).to_owned(),
    }
}

/// Returns the next question for which the user can record an outcome.
fn next_to_record<'a>(question: &'a CurrentQuestion<'_>) -> Option<&'a NodeId> {
    question
        .agenda
        .next_undecided()
        .or(question.needed.as_ref())
        .filter(|_| question.why_not.is_none())
}

/// Does what the primary button says.
fn take_next_step(cx: &mut PageContext<'_, PageState>, question: &CurrentQuestion<'_>) {
    let form = question.form(cx);
    if form.choice.is_some() {
        return record(cx, question, &form);
    }
    match next_to_record(question) {
        _ if question.awaits_decision() => {}
        Some(next) => go_to_question(cx, Some(next)),
        None if leads_to_concerns(cx) => cx.page_state.page.tab = super::DiscussTab::InWords,
        None => leave(cx),
    }
}

fn must_end_collecting(cx: &PageContext<'_, PageState>) -> bool {
    cx.review().is_some_and(|it| it.is_secret() && cx.why_not(Permission::Reveal(it.id)).is_none())
}

/// Returns whether people's concerns follow the last question. They don't in full screen, which a
/// whole meeting sees.
fn leads_to_concerns(cx: &PageContext<'_, PageState>) -> bool {
    !must_end_collecting(cx) && !cx.state.is_full_screen() && cx.page_state.page.has_concerns
}

/// Returns the label of the button that calls [`leave`].
pub(super) fn exit_label(cx: &PageContext<'_, PageState>) -> &'static str {
    if must_end_collecting(cx) { tr!("collect-end") } else { tr!("agree-to-result") }
}

/// Goes to the result, or to the end of collecting while nothing can be decided yet.
pub(super) fn leave(cx: &mut PageContext<'_, PageState>) {
    cx.push_effect(Effect::SetFullScreen(false));
    if must_end_collecting(cx) {
        cx.route(Route::EndCollecting);
    } else {
        cx.push_effect(Effect::Go(Screen::Result));
    }
}

/// Records that the group found no common answer.
fn leave_undecided(cx: &mut PageContext<'_, PageState>, question: &CurrentQuestion<'_>) {
    if question.awaits_decision() {
        let mut form = question.form(cx);
        form.choose(question.card, None);
        record(cx, question, &form);
    }
}

fn record(
    cx: &mut PageContext<'_, PageState>,
    question: &CurrentQuestion<'_>,
    form: &AgreementForm,
) {
    let Ok(prepared) = form.prepare(cx.case_context(), question.review, question.card) else {
        cx.page_state.page.asks_for_reason = true;
        return;
    };
    // A typed comment is sent as well, because the question may disappear from the list.
    if cx.page_state.page.comments.get(&question.place).is_some_and(|it| !it.trim().is_empty()) {
        add_comment(cx, &question.place);
    }
    cx.run(prepared);
    cx.page_state.page.forms.remove(&question.place);
    go_to_question(cx, question.agenda.next_undecided());
}

/// Draws a reason that was typed but not recorded before the review was closed. It can be copied or
/// discarded.
fn draw_unrecorded_reason(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, place: &AgreePlace) {
    let Some(form) = cx.page_state.page.forms.get_mut(place) else { return };
    if form.reason.is_empty() {
        return;
    }
    let hint = tr!("agree-reason-hint");
    field::area(ui, tr!("agree-reason"), hint, 2, &mut form.reason);
    let text = form.reason.clone();
    ui.horizontal(|ui| {
        if Button::secondary(tr!("answer-unsaved-copy")).icon(icon::COPY).ui(ui).clicked() {
            cx.push_effect(Effect::Copy(text, tr!("answer-unsaved-text")));
        }
        if Button::ghost(tr!("answer-unsaved-discard")).ui(ui).clicked() {
            cx.page_state.page.forms.remove(place);
        }
    });
}

fn draw_comments(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    card: &AgreeCard,
    place: &AgreePlace,
    read_only: Option<&str>,
) {
    ui.add_space(theme::L);
    text::heading(ui, tr!("agree-comments"));
    for comment in &card.comments {
        prose(ui, &comment.text);
        text::small(ui, &comment.by);
        ui.add_space(theme::XS);
    }
    let typed = cx.page_state.page.comments.entry(place.clone()).or_default();
    let field = field::area(ui, tr!("agree-comment"), tr!("agree-comment-hint"), 2, typed);
    let is_entered = form::is_entered(ui, &field);
    let empty = typed.trim().is_empty().then_some(tr!("agree-comment-empty"));
    let add = Button::secondary(tr!("plan-comment-add")).icon(icon::MESSAGE_SQUARE_PLUS);
    let why_not = read_only.or(empty);
    if add.why_not(why_not).ui(ui).clicked() || (is_entered && why_not.is_none()) {
        add_comment(cx, place);
    }
}

/// Saves the comment that is typed at `place`. A refused one stays in its field.
fn add_comment(cx: &mut PageContext<'_, PageState>, place: &AgreePlace) {
    let text = cx.page_state.page.comments.get(place).cloned().unwrap_or_default();
    let comment =
        CommentOnQuestion { review: place.review, question: place.question.clone(), text };
    if cx.prepare(&comment).is_ok() {
        cx.page_state.page.comments.remove(place);
    }
    cx.apply(&comment);
}
