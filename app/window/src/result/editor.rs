//! The editor for the summary, which takes the place of its text on Result.
//!
//! **Invariant:** typed text stays until it is on disk or the user cancels, also while another page, review or workspace
//! is shown, and between sessions. A summary that others save meanwhile is shown beside it.

use std::collections::BTreeMap;

use egui::Ui;
use muster_base::ids::{NodeId, ReviewId};
use muster_core::{brief::Brief, result::page::SUMMARY_ROOM, text::i18n::tr};
use muster_model::{
    findings::{HideJudgement, WriteJudgement},
    intent::Changeset,
    plan::WriteSummary,
    rights::Permission,
    snapshot::Workspace,
};
use muster_scoring::answer::judgement::{JudgementKey, JudgementValue};
use muster_sync::node::command::Committed;
use serde::{Deserialize, Serialize};

use super::{Drafts, ShownReview};
use crate::{
    page::PageContext,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, field, form, text},
};

/// The open editor of each review.
#[derive(Debug, Default)]
pub struct Editors {
    open: BTreeMap<ReviewId, Editor>,
    /// The texts that are being written to disk, by review.
    saving: BTreeMap<ReviewId, Task<Committed>>,
}

/// Input for the summary.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Editor {
    typed: Fields,
    /// The fields without the user's input. Only changed ones are saved, so the others keep Muster's wording.
    initial: Fields,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Fields {
    /// Summary, author and mark.
    texts: [String; 3],
    /// The wording of each strength, beside the summary.
    strengths: BTreeMap<NodeId, String>,
}

impl Editors {
    /// Returns the reason why nothing else can be done with `review`: it has text that isn't saved.
    pub(super) fn why_busy(&self, review: ReviewId) -> Option<&'static str> {
        self.open
            .get(&review)
            .is_some_and(Editor::is_changed)
            .then_some(tr!("results-findings-unsaved"))
    }

    pub(super) fn is_open(&self, review: ReviewId) -> bool {
        self.open.contains_key(&review)
    }

    /// Returns the editors with unsaved text for the reviews of `workspace`.
    pub fn unsaved(&self, workspace: &Workspace) -> Vec<(ReviewId, Editor)> {
        let open = self.open.iter().filter(|&(id, _)| workspace.reviews.contains_key(id));
        open.filter(|(_, editor)| editor.is_changed()).map(|(id, it)| (*id, it.clone())).collect()
    }

    /// Restores the output of [`Self::unsaved`], except for reviews that have an editor already.
    pub fn restore(&mut self, editors: Vec<(ReviewId, Editor)>) {
        for (review, editor) in editors {
            self.open.entry(review).or_insert(editor);
        }
    }
}

impl Editor {
    fn is_changed(&self) -> bool {
        self.typed != self.initial
    }

    fn prepare(&self, cx: &PageContext<'_, Drafts>, review: ReviewId) -> Result<Changeset, String> {
        let mut changed = self
            .typed
            .texts
            .iter()
            .zip(&self.initial.texts)
            .map(|(new, old)| (new != old).then(|| new.clone()));
        let summary =
            Vec::from_iter(changed.next().flatten().map(|text| WriteSummary { review, text }));
        let keys = [JudgementKey::PreparedBy, JudgementKey::Marking];
        let mut texts: Vec<_> =
            keys.into_iter().zip(changed).filter_map(|(key, it)| Some((key, it?))).collect();
        for (question, text) in &self.typed.strengths {
            if self.initial.strengths.get(question) != Some(text) {
                texts.push((JudgementKey::Strength(question.clone()), text.clone()));
            }
        }
        let changeset = cx.prepare(&summary)?;
        if texts.is_empty() {
            return Ok(changeset);
        }
        Ok(changeset.then(cx.prepare(&WriteJudgement { review, texts })?))
    }
}

/// Returns whether the user may edit the summary.
pub(super) fn may_write(cx: &PageContext<'_, Drafts>, shown: ShownReview<'_>) -> bool {
    cx.why_not(Permission::WriteFindings(shown.review.id)).is_none()
}

/// Returns whether another editor may open: no unsaved text would be lost.
pub(super) fn may_open(cx: &PageContext<'_, Drafts>, shown: ShownReview<'_>) -> bool {
    may_write(cx, shown) && cx.drafts.page.editors.why_busy(shown.review.id).is_none()
}

pub(super) fn open_summary(
    ui: &Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    brief: &Brief,
) {
    let [author, mark] = [JudgementKey::PreparedBy, JudgementKey::Marking]
        .map(|it| shown.review.settings.judged_text(&it).unwrap_or_default().to_owned());
    let texts = [brief.summary.clone(), author, mark];
    let typed = Fields { texts, ..Fields::default() };
    cx.drafts.page.editors.open.insert(shown.review.id, Editor { initial: typed.clone(), typed });
    ui.ctx().request_repaint();
}

/// Closes the editors whose text is on disk, and reports those whose text couldn't be written.
pub fn finish_tasks(cx: &mut PageContext<'_, Drafts>) {
    for (review, mut task) in std::mem::take(&mut cx.drafts.page.editors.saving) {
        match task.take() {
            None => drop(cx.drafts.page.editors.saving.insert(review, task)),
            Some(Ok(_)) => drop(cx.drafts.page.editors.open.remove(&review)),
            Some(Err(failure)) => cx.show_failure(failure),
        }
    }
}

pub(super) fn draw_if_open(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    brief: &Brief,
) {
    let review = shown.review.id;
    let Some(mut editor) = cx.drafts.page.editors.open.get(&review).cloned() else { return };
    let is_saving = cx.drafts.page.editors.saving.contains_key(&review);
    let form = ui.push_id("editor", |ui| {
        ui.spacing_mut().item_spacing.y = theme::S;
        if is_saving {
            ui.disable();
        }
        let is_opening = form::begin_anywhere(ui, ("editor", review));
        draw_summary(ui, &mut editor, &brief.summary);
        // The signature covers these.
        if shown.review.can_be_amended() {
            let [_, author, mark] = &mut editor.typed.texts;
            ui.columns_const(|[left, right]| {
                field::field(
                    left,
                    tr!("brief-prepared-by"),
                    tr!("results-findings-author-hint"),
                    author,
                );
                field::field(right, tr!("brief-marking"), tr!("results-findings-mark-hint"), mark);
            });
            draw_strengths(ui, cx, shown, &mut editor, brief);
        }
        let stays_open = ui.horizontal_wrapped(|ui| draw_save_and_cancel(ui, cx, review, &editor));
        if is_opening {
            ui.scroll_to_rect(ui.min_rect(), None);
        }
        stays_open.inner
    });
    let open = &mut cx.drafts.page.editors.open;
    if form.inner {
        open.insert(review, editor)
    } else {
        open.remove(&review)
    };
}

fn draw_summary(ui: &mut Ui, editor: &mut Editor, stored: &str) {
    let [typed, ..] = &mut editor.typed.texts;
    let [initial, ..] = &mut editor.initial.texts;
    if typed == initial {
        stored.clone_into(typed);
        stored.clone_into(initial);
    }
    field::area(ui, tr!("report-section-summary"), tr!("results-findings-summary-hint"), 3, typed);
    // The scope keeps the ids of the fields below.
    ui.scope(|ui| {
        if !SUMMARY_ROOM.holds(typed) {
            text::small(ui, &tr!("board-too-long", n = SUMMARY_ROOM.words));
        }
        if stored != initial && stored != typed.trim() {
            feedback::note_card(ui, tr!("results-summary-changed"), stored);
        }
    });
}

/// Draws a field for each strength, and buttons that hide it or bring the hidden ones back.
fn draw_strengths(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    editor: &mut Editor,
    brief: &Brief,
) {
    let review = shown.review.id;
    if !brief.strengths.is_empty() {
        text::caption(ui, tr!("brief-strengths"));
    }
    for it in &brief.strengths {
        for fields in [&mut editor.typed, &mut editor.initial] {
            fields.strengths.entry(it.question.clone()).or_insert_with(|| it.title.clone());
        }
        let wording = editor.typed.strengths.entry(it.question.clone()).or_default();
        ui.horizontal(|ui| {
            field::short(ui, &it.to_string(), "", ui.available_width() / 2.0, wording);
            if Button::icon_only(icon::EYE_OFF, &tr!("results-hide-strength", title = &it.title))
                .ui(ui)
                .clicked()
            {
                wording.clone_from(&it.title);
                cx.commit(&HideJudgement { review, strength: it.question.clone() });
            }
        });
    }
    let hidden = shown.review.settings.judgement.iter().filter(|(key, it)| {
        matches!(key, JudgementKey::Strength(_)) && it.now.value == Some(JudgementValue::Removed)
    });
    let texts: Vec<_> = hidden.map(|(key, _)| (key.clone(), String::new())).collect();
    if !texts.is_empty() && Button::link(tr!("results-show-hidden")).ui(ui).clicked() {
        cx.commit(&WriteJudgement { review, texts });
    }
}

/// Returns whether the editor stays open.
fn draw_save_and_cancel(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    review: ReviewId,
    editor: &Editor,
) -> bool {
    let changeset = editor.prepare(cx, review);
    let why_not = changeset.as_ref().err().map(String::as_str);
    let is_saved = Button::primary(tr!("files-save")).why_not(why_not).ui(ui).clicked();
    let is_cancelled = Button::secondary(tr!("widgets-cancel")).ui(ui).clicked();
    match changeset {
        Ok(_) if is_saved && !editor.is_changed() => return false,
        Ok(changeset) if is_saved && changeset.is_empty() => return false,
        Ok(changeset) if is_saved => {
            let task = cx.commit_task(changeset);
            cx.drafts.page.editors.saving.insert(review, task);
        }
        Err(reason) if editor.is_changed() => drop(text::small(ui, &reason)),
        Ok(_) | Err(_) => {}
    }
    !is_cancelled
}
