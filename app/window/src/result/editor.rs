//! The editor for the summary, which takes the place of its text on Result.
//!
//! It saves when the user leaves its fields, the page or the window, so colleagues never get half a sentence.
//!
//! **Invariant:** typed text stays until it is on disk, also while another page, review or workspace is shown, and
//! between sessions. A summary that others save meanwhile is shown beside it.

use std::collections::{BTreeMap, BTreeSet};

use egui::{Id, Ui};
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
    saving: BTreeMap<ReviewId, (Fields, Task<Committed>)>,
    /// The reviews whose text couldn't be written. The next attempt waits until the user has been in a field again.
    failed: BTreeSet<ReviewId>,
    /// The review whose editor was drawn last. Only text that the user has seen in this session is saved.
    shown: Option<ReviewId>,
    /// The reviews whose editor closes once its text is on disk.
    closing: BTreeSet<ReviewId>,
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
    pub(super) fn is_open(&self, review: ReviewId) -> bool {
        self.open.contains_key(&review) && !self.closing.contains(&review)
    }

    fn note_saved(&mut self, review: ReviewId, saved: Fields) {
        if let Some(editor) = self.open.get_mut(&review) {
            editor.initial = saved;
        }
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

/// Opens the editor, or saves and closes it.
pub(super) fn toggle_summary(
    ui: &Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    brief: &Brief,
) {
    ui.ctx().request_repaint();
    if cx.drafts.page.editors.is_open(shown.review.id) {
        return save_and_leave(cx);
    }
    let [author, mark] = [JudgementKey::PreparedBy, JudgementKey::Marking]
        .map(|it| shown.review.settings.judged_text(&it).unwrap_or_default().to_owned());
    let texts = [brief.summary.clone(), author, mark];
    let typed = Fields { texts, ..Fields::default() };
    let editors = &mut cx.drafts.page.editors;
    editors.closing.remove(&shown.review.id);
    editors.open.entry(shown.review.id).or_insert(Editor { initial: typed.clone(), typed });
}

/// Saves and closes the editor that was shown.
pub fn save_and_leave(cx: &mut PageContext<'_, Drafts>) {
    if let Some(review) = cx.drafts.page.editors.shown.take() {
        cx.drafts.page.editors.closing.insert(review);
        save(cx, review);
    }
}

/// Begins to write the changed fields. If they are refused, the editor stays open and says why.
fn save(cx: &mut PageContext<'_, Drafts>, review: ReviewId) {
    let editors = &cx.drafts.page.editors;
    let Some(editor) = editors.open.get(&review).filter(|it| it.is_changed()) else { return };
    let is_saving = editors.saving.get(&review).is_some_and(|(sent, _)| *sent == editor.typed);
    if is_saving || editors.failed.contains(&review) {
        return;
    }
    let typed = editor.typed.clone();
    match editor.prepare(cx, review) {
        Ok(changeset) if changeset.is_empty() => cx.drafts.page.editors.note_saved(review, typed),
        Ok(changeset) => {
            let task = cx.commit_task(changeset);
            cx.drafts.page.editors.saving.insert(review, (typed, task));
        }
        Err(_) => {}
    }
}

/// Notes the texts that are on disk, reports those that couldn't be written, and closes the editors that were left.
pub fn finish_tasks(cx: &mut PageContext<'_, Drafts>) {
    for (review, (sent, mut task)) in std::mem::take(&mut cx.drafts.page.editors.saving) {
        match task.take() {
            None => drop(cx.drafts.page.editors.saving.insert(review, (sent, task))),
            Some(Ok(_)) => cx.drafts.page.editors.note_saved(review, sent),
            Some(Err(failure)) => {
                cx.drafts.page.editors.failed.insert(review);
                cx.show_failure(failure);
            }
        }
    }
    let Editors { open, saving, closing, .. } = &mut cx.drafts.page.editors;
    for review in closing.extract_if(.., |it| !saving.contains_key(it)) {
        if open.get(&review).is_some_and(|it| !it.is_changed()) {
            open.remove(&review);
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
    let editors = &mut cx.drafts.page.editors;
    let open = editors.open.get(&review).filter(|_| editors.is_open(review));
    let Some(mut editor) = open.cloned() else { return };
    editors.shown = Some(review);
    let form = ui.push_id("editor", |ui| {
        ui.spacing_mut().item_spacing.y = theme::S;
        let is_opening = form::begin_anywhere(ui, ("editor", review));
        let mut fields = vec![draw_summary(ui, &mut editor, &brief.summary)];
        // The signature covers these.
        if shown.review.can_be_amended() {
            let [_, author, mark] = &mut editor.typed.texts;
            ui.columns_const(|[left, right]| {
                let hint = tr!("results-findings-author-hint");
                fields.push(field::field(left, tr!("brief-prepared-by"), hint, author).id);
                let hint = tr!("results-findings-mark-hint");
                fields.push(field::field(right, tr!("brief-marking"), hint, mark).id);
            });
            fields.extend(draw_strengths(ui, cx, shown, &mut editor, brief));
        }
        if editor.is_changed()
            && let Err(reason) = editor.prepare(cx, review)
        {
            text::small(ui, &reason);
        }
        if is_opening {
            ui.scroll_to_rect(ui.min_rect(), None);
        }
        fields
    });
    cx.drafts.page.editors.open.insert(review, editor);
    if ui.memory(|memory| form.inner.iter().any(|it| memory.has_focus(*it))) {
        cx.drafts.page.editors.failed.remove(&review);
    } else {
        save(cx, review);
    }
}

/// Returns the id of the field.
fn draw_summary(ui: &mut Ui, editor: &mut Editor, stored: &str) -> Id {
    let [typed, ..] = &mut editor.typed.texts;
    let [initial, ..] = &mut editor.initial.texts;
    if typed == initial {
        stored.clone_into(typed);
        stored.clone_into(initial);
    }
    let hint = tr!("results-findings-summary-hint");
    let field = field::area(ui, tr!("report-section-summary"), hint, 3, typed);
    // The scope keeps the ids of the fields below.
    ui.scope(|ui| {
        if !SUMMARY_ROOM.holds(typed) {
            text::small(ui, &tr!("board-too-long", n = SUMMARY_ROOM.words));
        }
        if stored != initial && stored != typed.trim() {
            feedback::note_card(ui, tr!("results-summary-changed"), stored);
        }
    });
    field.id
}

/// Draws a field for each strength, and buttons that hide it or bring the hidden ones back. Returns the ids of the fields.
fn draw_strengths(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    editor: &mut Editor,
    brief: &Brief,
) -> Vec<Id> {
    let review = shown.review.id;
    let mut ids = Vec::new();
    if !brief.strengths.is_empty() {
        text::caption(ui, tr!("brief-strengths"));
    }
    for it in &brief.strengths {
        for fields in [&mut editor.typed, &mut editor.initial] {
            fields.strengths.entry(it.question.clone()).or_insert_with(|| it.title.clone());
        }
        let wording = editor.typed.strengths.entry(it.question.clone()).or_default();
        ui.horizontal(|ui| {
            ids.push(field::short(ui, &it.to_string(), "", ui.available_width() / 2.0, wording).id);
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
    ids
}
