//! Form for the agreed answer (level, kind of decision, reason, dissent), and the comments on the question.

use egui::{Key, Ui};
use muster_model::{
    edit::Decision,
    intent::{CommentOnQuestion, WithdrawAgreement},
};
use muster_view::text::{i18n::tr, labels};

use super::data::{AgreeCard, AgreePage, AgreePlace, AgreementChoice, AgreementForm};
use crate::{
    command::Effect,
    pages::{PageContext, compare, keys},
    theme::{self, icon},
    widgets::{Button, feedback, field, form, layout, level, picker, prose::prose, text},
};

/// Kinds of decisions in the order shown, each with the key that chooses it: **a**greed, ma**j**ority, **d**ecided by
/// the facilitator, **l**eft open.
const DECISION_KEYS: [(Decision, &str); 4] = [
    (Decision::Agreed, "A"),
    (Decision::Majority, "J"),
    (Decision::Facilitator, "D"),
    (Decision::LeftOpen, "L"),
];

/// Handles the keys that fill the form or record the agreed answer.
pub(super) fn handle_keys(ui: &Ui, cx: &mut PageContext<'_>, page: &AgreePage, card: &AgreeCard) {
    let Some(place) = agree_place(cx, card) else { return };
    // While a field has the focus, Ctrl+Enter presses the button of that field.
    if keys::are_enabled(ui.ctx(), cx.state)
        && ui.input_mut(|it| it.consume_key(egui::Modifiers::COMMAND, Key::Enter))
    {
        return record_agreement(cx, page, card, &place);
    }
    let digit = keys::pressed_digit(ui.ctx(), cx.state).map(|it| it.to_string());
    let level = digit.and_then(|digit| card.levels.iter().find(|it| it.key == digit));
    let letters = [Key::N, Key::A, Key::J, Key::D, Key::L];
    let letter = keys::pressed_key(ui.ctx(), cx.state, &letters);
    if level.is_none() && letter.is_none() {
        return;
    }
    let Some(context) = cx.workspace().map(|it| cx.intent_context(it)) else { return };
    let draft = &mut cx.drafts.agree;
    let form = draft.forms.entry(place.clone()).or_default();
    if let Some(level) = level {
        form.choose(AgreementChoice::Level(level.option.clone()));
    }
    if letter == Some(Key::N) && card.na_why_not.is_none() {
        form.choose(AgreementChoice::NotApplicable);
    }
    for (decision, name) in DECISION_KEYS {
        if letter.is_some() && letter == Key::from_name(name) {
            form.kind = Some(decision);
        }
    }
    draft.needs_reason_after_key = form.lacks_reason(&context, &place, card);
}

fn agree_place(cx: &PageContext<'_>, card: &AgreeCard) -> Option<AgreePlace> {
    let (workspace, review) = (cx.state.workspace?, cx.review()?.id);
    Some(AgreePlace { workspace, review, question: card.id.clone() })
}

/// Draws the form for the agreed answer, or the reason why nothing can be recorded, and the comments on the question.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage, card: &AgreeCard) {
    let Some(place) = agree_place(cx, card) else { return };
    ui.add_space(theme::M);
    layout::rule(ui);
    ui.add_space(theme::S);
    let read_only = cx.read_only().map(labels::capitalize);
    match read_only.as_deref().or(page.why_not.as_deref()) {
        Some(reason) => {
            feedback::note_card(ui, tr!("agree-shut"), reason);
            draw_unrecorded_reason(ui, cx, &place);
        }
        None => draw_form(ui, cx, card, &place),
    }
    draw_navigation(ui, cx, page, card);
    if !(cx.state.is_full_screen() && card.comments.is_empty()) {
        draw_comments(ui, cx, card, &place, read_only.as_deref());
    }
}

/// Draws a reason that was typed but not recorded before the review was closed. It can be copied or discarded.
fn draw_unrecorded_reason(ui: &mut Ui, cx: &mut PageContext<'_>, place: &AgreePlace) {
    let Some(form) = cx.drafts.agree.forms.get_mut(place) else { return };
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
            cx.drafts.agree.forms.remove(place);
        }
    });
}

fn draw_form(ui: &mut Ui, cx: &mut PageContext<'_>, card: &AgreeCard, place: &AgreePlace) {
    let mut form = cx.drafts.agree.forms.get(place).cloned().unwrap_or_default();
    let Some(context) = cx.workspace().map(|it| cx.intent_context(it)) else { return };
    let lacked_reason = form.lacks_reason(&context, place, card);
    let heading =
        if card.recorded_agreements.is_empty() { tr!("agree-what") } else { tr!("agree-anew") };
    text::heading(ui, heading);
    draw_level_choice(ui, card, &mut form);
    ui.add_space(theme::S);
    text::caption(ui, tr!("agree-how"));
    ui.horizontal_wrapped(|ui| {
        for (decision, key) in DECISION_KEYS {
            let label = labels::capitalize(labels::decision(decision));
            let is_chosen = form.kind == Some(decision);
            if picker::chip(ui, None, &label, key, is_chosen).clicked() {
                form.kind = Some(decision);
            }
        }
    });
    let needs_reason_after_click = form.lacks_reason(&context, place, card) && !lacked_reason;
    if std::mem::take(&mut cx.drafts.agree.needs_reason_after_key) || needs_reason_after_click {
        form::focus_next_field(ui);
    }
    let hint = tr!("agree-reason-hint");
    field::area(ui, tr!("agree-reason"), hint, 2, &mut form.reason);
    draw_dissent(ui, cx, card, &mut form);
    if form.is_begun() {
        cx.drafts.agree.forms.insert(place.clone(), form);
    } else {
        cx.drafts.agree.forms.remove(place);
    }
    if !card.recorded_agreements.is_empty() {
        ui.add_space(theme::S);
        let back = Button::ghost(tr!("agree-take-back")).icon(icon::UNDO_2);
        if back.ui(ui).clicked() {
            cx.commit(&WithdrawAgreement {
                review: place.review,
                question: place.question.clone(),
            });
        }
    }
}

/// Draws a bar with the chosen agreed answer, what is missing, and the button that records it. It stays visible while
/// the form is scrolled.
pub(super) fn draw_agreement_bar(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    page: &AgreePage,
    card: &AgreeCard,
) {
    let Some(place) = agree_place(cx, card) else { return };
    let form = cx.drafts.agree.forms.get(&place).cloned().unwrap_or_default();
    let missing =
        cx.workspace().and_then(|it| form.plan(&cx.intent_context(it), &place, card).err());
    ui.horizontal(|ui| {
        ui.set_min_height(theme::FIELD);
        let button =
            Button::primary(tr!("agree-record")).icon(icon::CHECK).key(tr!("help-key-ctrl-enter"));
        if button.why_not(missing.as_deref()).ui(ui).clicked() {
            record_agreement(cx, page, card, &place);
        }
        let chosen = describe_choice(card, &form);
        if !chosen.is_empty() {
            text::strong(ui, &chosen);
        }
        if let Some(missing) = &missing {
            text::small_line(ui, missing);
        }
    });
}

/// Returns the level and the kind of decision that are chosen: `3 Defined · Agreed`.
fn describe_choice(card: &AgreeCard, form: &AgreementForm) -> String {
    let level = form.choice.as_ref().filter(|_| form.kind != Some(Decision::LeftOpen));
    let level = level.and_then(|it| match it {
        AgreementChoice::Level(option) => {
            let level = card.levels.iter().find(|it| it.option == *option)?;
            Some(format!("{} {}", level.key, level.label).trim_end().to_owned())
        }
        AgreementChoice::NotApplicable => Some(tr!("agree-not-applicable").to_owned()),
    });
    let kind = form.kind.map(|it| labels::capitalize(labels::decision(it)));
    [level, kind].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

fn draw_level_choice(ui: &mut Ui, card: &AgreeCard, form: &mut AgreementForm) {
    let shown: Vec<level::LevelOption<'_>> = card
        .levels
        .iter()
        .map(|it| level::LevelOption {
            key: &it.key,
            label: &it.label,
            sentence: &it.sentence,
            note: &it.note,
        })
        .collect();
    let chosen = match &form.choice {
        Some(AgreementChoice::Level(option)) => {
            card.levels.iter().position(|it| it.option == *option)
        }
        Some(AgreementChoice::NotApplicable) | None => None,
    };
    if let Some(level) = level::picker(ui, &shown, chosen).and_then(|it| card.levels.get(it)) {
        form.choose(AgreementChoice::Level(level.option.clone()));
    }
    let is_chosen = form.choice == Some(AgreementChoice::NotApplicable);
    let is_allowed = card.na_why_not.is_none();
    let chip = ui.add_enabled_ui(is_allowed, |ui| {
        picker::chip(ui, Some(icon::CIRCLE_SLASH), tr!("agree-not-applicable"), "N", is_chosen)
    });
    let chip = chip.inner.on_disabled_hover_text(card.na_why_not.unwrap_or_default());
    if chip.clicked() {
        form.choose(AgreementChoice::NotApplicable);
    }
}

/// Draws a tick box and a text field for each respondent with another answer, to record their dissent.
fn draw_dissent(ui: &mut Ui, cx: &PageContext<'_>, card: &AgreeCard, form: &mut AgreementForm) {
    let Some(choice) = &form.choice else { return };
    let dissenters = card.dissenters(choice);
    if dissenters.is_empty() {
        return;
    }
    ui.add_space(theme::XS);
    text::caption(ui, tr!("agree-dissent"));
    if cx.drafts.compare.hides_names {
        text::small(ui, tr!("agree-names-on"));
        return;
    }
    for who in dissenters {
        ui.horizontal_wrapped(|ui| {
            let label = tr!("agree-disagrees", name = &who.name);
            let is_recorded = form.dissent.contains_key(&who.id);
            match field::tick(ui, &label, is_recorded) {
                Some(true) => {
                    form.dissent.insert(who.id, String::new());
                }
                Some(false) => {
                    form.dissent.remove(&who.id);
                }
                None => {}
            }
            if let Some(reason) = form.dissent.get_mut(&who.id) {
                let name = tr!("agree-in-words", name = &who.name);
                let width = (ui.available_width() - theme::S).max(160.0);
                field::short(ui, &name, tr!("agree-own-words"), width, reason);
            }
        });
    }
}

fn record_agreement(
    cx: &mut PageContext<'_>,
    page: &AgreePage,
    card: &AgreeCard,
    place: &AgreePlace,
) {
    let Some(form) = cx.drafts.agree.forms.get(place) else { return };
    let Some(context) = cx.workspace().map(|it| cx.intent_context(it)) else { return };
    let Ok(plan) = form.plan(&context, place, card) else { return };
    // A typed comment is sent as well, because the question may disappear from the list.
    if cx.drafts.agree.comments.get(place).is_some_and(|it| !it.trim().is_empty()) {
        add_comment(cx, place);
    }
    cx.commit_confirmed(plan);
    cx.drafts.agree.forms.remove(place);
    super::go_to_question(cx, page.next_pending(&card.id));
}

/// Draws the buttons that lead to other questions, and the one that creates an action.
fn draw_navigation(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage, card: &AgreeCard) {
    ui.add_space(theme::S);
    ui.horizontal(|ui| {
        let next = page.next_pending(&card.id);
        let why_not = next.is_none().then_some(tr!("agree-no-other"));
        if Button::secondary(tr!("agree-skip")).key("S").why_not(why_not).ui(ui).clicked() {
            super::go_to_question(cx, next);
        }
        for (mark, name, steps) in [
            (icon::CHEVRON_UP, tr!("agree-previous"), -1),
            (icon::CHEVRON_DOWN, tr!("agree-next"), 1),
        ] {
            if Button::icon_only(mark, name).ui(ui).clicked() {
                super::go_to_question(cx, page.step(&card.id, steps));
            }
        }
        compare::draw_action_button(ui, cx, &card.id);
    });
}

fn draw_comments(
    ui: &mut Ui,
    cx: &mut PageContext<'_>,
    card: &AgreeCard,
    place: &AgreePlace,
    read_only: Option<&str>,
) {
    ui.add_space(theme::L);
    text::heading(ui, tr!("agree-comments"));
    if card.comments.is_empty() {
        text::muted(ui, tr!("agree-no-comments"));
    }
    for comment in &card.comments {
        prose(ui, &comment.text);
        text::small(ui, &comment.by);
        ui.add_space(theme::XS);
    }
    let typed = cx.drafts.agree.comments.entry(place.clone()).or_default();
    let field = field::area(ui, tr!("agree-comment"), tr!("agree-comment-hint"), 2, typed);
    let is_entered = form::is_entered(ui, &field);
    let empty = typed.trim().is_empty().then_some(tr!("agree-comment-empty"));
    let add = Button::secondary(tr!("agree-comment-add")).icon(icon::MESSAGE_SQUARE_PLUS);
    let why_not = read_only.or(empty);
    if add.why_not(why_not).ui(ui).clicked() || (is_entered && why_not.is_none()) {
        add_comment(cx, place);
    }
}

/// Saves the comment that is typed at `place`. A refused one stays in its field.
fn add_comment(cx: &mut PageContext<'_>, place: &AgreePlace) {
    let text = cx.drafts.agree.comments.get(place).cloned().unwrap_or_default();
    let comment =
        CommentOnQuestion { review: place.review, question: place.question.clone(), text };
    if cx.plan(&comment).is_ok() {
        cx.drafts.agree.comments.remove(place);
    }
    cx.commit(&comment);
}
