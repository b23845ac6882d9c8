//! The sign-off on Result: signatures, requests to sign, and the dialog for signing.

pub mod data;

use egui::Ui;
use muster_base::ids::ReviewId;
use muster_core::{
    next_step::NextStep, result::sign_off::SignOffRowState, text::i18n::tr, use_case::Prepared,
};
use muster_model::{
    review::{AskToSign, SignOff},
    rights::Permission,
    snapshot::{Phase, reports::ReportVersion, signing::SignOffProgress},
};

use super::{
    PageState, ShownReview,
    share::{
        data::{ReportForm, ReportInput},
        preview::PagePreview,
    },
};
use crate::{
    command::Effect,
    page::{PageContext, cautions, next_step},
    theme::{self, icon},
    widgets::{Button, dialog, field, layout, people, prose, text},
};
use data::{SignOffPanel, SignatoryRow};

/// Input for the sign-off.
#[derive(Debug, Default)]
pub struct SignOffState {
    /// The signature with its note, while the dialog is open.
    signing: Option<SignOff>,
    /// Whether the members who can be asked to sign are listed.
    is_choosing: bool,
    preview: PagePreview,
}

/// Draws the button that opens the dialog for signing.
fn draw_button(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    let why_not = cx.why_not(Permission::SignOff(shown.review.id));
    let button = Button::secondary(tr!("results-sign")).name(tr!("results-sign-name"));
    if button.why_not(why_not.as_deref()).ui(ui).clicked() {
        begin_signing(cx);
    }
    text::optional(ui, text::small, why_not.as_deref().unwrap_or_default());
}

/// Opens the dialog for signing the review shown.
pub(crate) fn begin_signing(cx: &mut PageContext<'_, PageState>) {
    if let Some(shown) = cx.shown() {
        cx.page_state.page.dialog = None;
        cx.page_state.page.sign_off.signing =
            Some(SignOff::suggested(shown.workspace, shown.review));
    }
}

/// Draws the content of the dialog Signatures.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, shown: ShownReview<'_>) {
    let panel = SignOffPanel::new(shown.workspace, shown.review);
    let review = shown.review.id;
    let read_only = cx.read_only();
    let is_choosing = cx.page_state.page.sign_off.is_choosing;
    dialog::head(ui, tr!("results-signatures"), "");
    dialog::scrolled(ui, |ui| {
        draw_headline(ui, &panel);
        ui.horizontal_wrapped(|ui| {
            // As the next step, it is on the page.
            if shown.review.phase() == Phase::Finished && *next_step::find(cx) != NextStep::Sign {
                draw_button(ui, cx, shown);
            }
            let ask = Button::secondary(tr!("results-ask-name")).selected(is_choosing);
            if panel.can_ask && read_only.is_none() && ask.ui(ui).clicked() {
                cx.page_state.page.sign_off.is_choosing = !is_choosing;
            }
        });
        if is_choosing && panel.can_ask {
            draw_member_choice(ui, cx, review, &panel);
        }
        for row in &panel.rows {
            ui.add_space(theme::XS);
            layout::rule(ui);
            draw_member(ui, cx, review, row);
        }
        for line in &panel.earlier {
            text::small(ui, line);
        }
        draw_fingerprint(ui, cx, shown.review.shared_fingerprint().unwrap_or_default());
    });
}

fn draw_fingerprint(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, code: &str) {
    if code.is_empty() {
        return;
    }
    ui.horizontal_wrapped(|ui| {
        text::small(ui, tr!("results-fingerprint")).on_hover_text(tr!("results-fingerprint-means"));
        text::small(ui, code).on_hover_text(tr!("results-fingerprint-means"));
        if Button::icon_only(icon::COPY, tr!("results-copy-fingerprint")).ui(ui).clicked() {
            cx.push_effect(Effect::Copy(code.to_owned(), tr!("results-the-fingerprint")));
        }
    });
}

fn draw_headline(ui: &mut Ui, panel: &SignOffPanel) {
    let colors = theme::colors(ui);
    let (icon, pair) = match panel.progress {
        SignOffProgress::None | SignOffProgress::Waiting { .. } => {
            (icon::CIRCLE_DASHED, colors.info)
        }
        SignOffProgress::Signed => (icon::BADGE_CHECK, colors.good),
        SignOffProgress::Differing => (icon::TRIANGLE_ALERT, colors.warn),
    };
    ui.horizontal_wrapped(|ui| {
        text::icon_in(ui, icon, 18.0, pair.ink);
        text::strong(ui, &panel.headline);
    });
}

/// Draws a button for each member who can be asked to sign.
fn draw_member_choice(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    review: ReviewId,
    panel: &SignOffPanel,
) {
    ui.add_space(theme::XS);
    if panel.not_asked.is_empty() {
        text::muted(ui, tr!("results-ask-all"));
        return;
    }
    text::caption(ui, tr!("results-ask-who"));
    ui.horizontal_wrapped(|ui| {
        for (member, name) in &panel.not_asked {
            let label = tr!("results-ask-whom", name = name);
            if Button::secondary(name).icon(icon::PLUS).name(&label).ui(ui).clicked() {
                cx.apply(&AskToSign { review, add: vec![*member], remove: Vec::new() });
            }
        }
    });
}

/// Draws the signature of a member, or the request to sign.
fn draw_member(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    review: ReviewId,
    row: &SignatoryRow,
) {
    let colors = theme::colors(ui);
    let (icon, ink, state) = match row.state {
        SignOffRowState::Asked => (icon::CIRCLE_DASHED, colors.muted, tr!("results-mark-asked")),
        SignOffRowState::Signed => {
            (icon::CIRCLE_CHECK, colors.good.ink, tr!("results-mark-signed"))
        }
        SignOffRowState::OtherResult | SignOffRowState::Unchecked => {
            (icon::TRIANGLE_ALERT, colors.warn.ink, tr!("results-mark-changed"))
        }
        SignOffRowState::Broken => (icon::CIRCLE_X, colors.bad.ink, tr!("results-mark-broken")),
    };
    let badge = people::PersonBadge { name: &row.person.name, seniority: row.person.seniority };
    people::row(ui, badge, &row.text, |ui| {
        text::icon_in(ui, icon, 16.0, ink).on_hover_text(state);
        if row.can_withdraw && cx.read_only().is_none() {
            let label = tr!("results-unask", name = &row.person.name);
            if Button::icon_only(icon::X, &label).ui(ui).clicked() {
                cx.apply(&AskToSign { review, add: Vec::new(), remove: vec![row.person.id] });
            }
        }
    });
    // Not translated: a widget id.
    ui.indent(("signature", row.person.id), |ui| {
        text::optional(ui, text::small, &row.fingerprint);
        if prose::has_formatting(ui, &row.note) {
            prose::prose(ui, &row.note);
        } else if !row.note.is_empty() {
            text::body(ui, &tr!("results-note-quoted", note = &row.note));
        }
    });
}

/// Draws the dialog for signing, while it is open.
pub(super) fn draw_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
) {
    let signing = cx.page_state.page.sign_off.signing.take();
    let Some(mut signing) = signing.filter(|it| it.review == shown.review.id) else { return };
    let prepared = cx.prepare(&signing);
    let panel = SignOffPanel::new(shown.workspace, shown.review);
    let version = ReportVersion::Signed(shown.review.version());
    let input = shown
        .workspace
        .past_report(shown.review.id, version)
        .and_then(|_| ReportInput::new(cx, shown.review));
    let form = ReportForm { version: Some(version), ..ReportForm::default() };
    let width = if input.is_some() { 960.0 } else { 540.0 };
    let result = dialog::show(ui, tr!("results-dialog"), width, |ui| {
        dialog::head(ui, tr!("results-dialog-head"), tr!("results-dialog-about"));
        cx.page_state.page.sign_off.preview.beside(ui, input.as_ref(), &form, |ui| {
            text::strong(ui, &panel.subject);
            text::code(ui, &panel.fingerprint).on_hover_text(tr!("results-dialog-same"));
            ui.add_space(theme::XS);
            // The scope keeps the id of the field below, and so its focus, when the cautions change.
            ui.scope(|ui| match prepared.as_ref().map(Prepared::cautions) {
                Ok(all) => cautions::draw_lines(ui, shown.workspace, all),
                Err(reason) => drop(text::muted(ui, reason)),
            });
            ui.add_space(theme::XS);
            field::field(
                ui,
                tr!("results-dialog-note"),
                tr!("results-dialog-note-hint"),
                &mut signing.note,
            );
        });
        let sign = Button::primary(tr!("results-dialog-yes")).icon(icon::PENCIL);
        dialog::confirm(ui, sign.why_not(prepared.as_ref().err().map(String::as_str)))
    });
    match result {
        dialog::DialogResult::Open => cx.page_state.page.sign_off.signing = Some(signing),
        dialog::DialogResult::Dismissed | dialog::DialogResult::With(false) => {}
        // The note may have changed in this frame.
        dialog::DialogResult::With(true) => {
            cx.run(cx.prepare(&signing).unwrap_or_default());
        }
    }
}
