//! The editors for the summary, the paragraph on a dimension, and the facilitator's own sections.
//! Each takes the place of its text on Result.
//!
//! One saves when the user leaves its fields, the page or the window, so colleagues never get half
//! a sentence.
//!
//! **Invariant:** typed text stays until it is on disk, also while another page, review or
//! workspace is shown, and between sessions. A text that others save meanwhile is shown beside it.

use std::collections::{BTreeMap, BTreeSet};

use egui::{Id, Ui};
use muster_base::ids::{NodeId, ReviewId};
use muster_core::{
    brief::Brief,
    text::{advice::Advice, i18n::tr, labels::join_filled},
    use_case::{Prepared, Saved},
};
use muster_model::{
    content::action::sections_place,
    findings::{HideJudgement, WriteJudgement},
    plan::{WriteParagraph, WriteSummary},
    rights::Permission,
    snapshot::{Phase, Workspace},
};
use muster_scoring::answer::judgement::{JudgementKey, JudgementValue};
use serde::{Deserialize, Serialize};

use super::{PageState, ShownReview};
use crate::{
    files::{self, FileContent},
    page::PageContext,
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, field, form, text},
};

/// A review, and the dimension whose paragraph is edited; `None` for the summary.
type EditorKey = (ReviewId, Option<NodeId>);

/// The open editors.
#[derive(Debug, Default)]
pub struct Editors {
    open: BTreeMap<EditorKey, Editor>,
    /// The texts that are being written to disk.
    saving: BTreeMap<EditorKey, (Fields, Task<Saved>)>,
    /// The editors whose text couldn't be written. The next attempt waits until the user has been
    /// in a field again.
    failed: BTreeSet<EditorKey>,
    /// The editors that were drawn since the page was opened. Only text that the user has seen in
    /// this session is saved.
    shown: BTreeSet<EditorKey>,
    /// The editors that close once their text is on disk.
    closing: BTreeSet<EditorKey>,
    /// The file that is being read, with the sections of this review.
    reading: Option<(ReviewId, Task<FileContent, String>)>,
}

/// Input for the summary or a paragraph.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Editor {
    /// The dimension of the paragraph; `None` for the summary.
    #[serde(default)]
    dimension: Option<NodeId>,
    typed: Fields,
    /// The fields without the user's input. Only changed ones are saved, so the others keep
    /// Muster's wording.
    initial: Fields,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Fields {
    /// Summary, author and mark. A paragraph has only the first.
    texts: [String; 3],
    /// The wording of each strength, beside the summary.
    strengths: BTreeMap<NodeId, String>,
}

impl Editors {
    /// Returns whether the summary of `review` is being edited.
    pub(super) fn is_open(&self, review: ReviewId) -> bool {
        self.get(&(review, None)).is_some()
    }

    fn get(&self, key: &EditorKey) -> Option<&Editor> {
        self.open.get(key).filter(|_| !self.closing.contains(key))
    }

    /// Opens an editor with `texts`, unless it still has unsaved ones.
    fn begin(&mut self, key: EditorKey, texts: [String; 3]) {
        let typed = Fields { texts, ..Fields::default() };
        let editor = Editor { dimension: key.1.clone(), initial: typed.clone(), typed };
        self.closing.remove(&key);
        self.open.entry(key).or_insert(editor);
    }

    fn note_saved(&mut self, key: &EditorKey, saved: Fields) {
        if let Some(editor) = self.open.get_mut(key) {
            editor.initial = saved;
        }
    }

    /// Returns the editors with unsaved text for the reviews of `workspace`.
    pub fn unsaved(&self, workspace: &Workspace) -> Vec<(ReviewId, Editor)> {
        let open = self.open.iter().filter(|((id, _), _)| workspace.reviews.contains_key(id));
        open.filter(|(_, editor)| editor.is_changed())
            .map(|((id, _), it)| (*id, it.clone()))
            .collect()
    }

    /// Restores the output of [`Self::unsaved`], except for texts that have an editor already.
    pub fn restore(&mut self, editors: Vec<(ReviewId, Editor)>) {
        for (review, editor) in editors {
            self.open.entry((review, editor.dimension.clone())).or_insert(editor);
        }
    }
}

impl Editor {
    fn is_changed(&self) -> bool {
        self.typed != self.initial
    }

    fn prepare(
        &self,
        cx: &PageContext<'_, PageState>,
        review: ReviewId,
    ) -> Result<Prepared, String> {
        if let Some(dimension) = self.dimension.clone() {
            let [text, ..] = self.typed.texts.clone();
            return cx.prepare(&WriteParagraph { review, dimension, text });
        }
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
        cx.prepare(&(summary, (!texts.is_empty()).then_some(WriteJudgement { review, texts })))
    }
}

/// Returns whether the user may edit the summary.
pub(super) fn may_write(cx: &PageContext<'_, PageState>, shown: ShownReview<'_>) -> bool {
    cx.why_not(Permission::WriteFindings(shown.review.id)).is_none()
}

/// Opens the editor, or saves and closes it.
pub(super) fn toggle_summary(
    ui: &Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    brief: &Brief,
) {
    ui.ctx().request_repaint();
    if cx.page_state.page.editors.is_open(shown.review.id) {
        return save_and_close(cx, (shown.review.id, None));
    }
    let [author, mark] = [JudgementKey::PreparedBy, JudgementKey::Marking]
        .map(|it| shown.review.settings.judged_text(&it).unwrap_or_default().to_owned());
    cx.page_state
        .page
        .editors
        .begin((shown.review.id, None), [brief.summary.clone(), author, mark]);
}

/// Saves and closes the editors that were shown.
pub fn save_and_leave(cx: &mut PageContext<'_, PageState>) {
    for key in std::mem::take(&mut cx.page_state.page.editors.shown) {
        save_and_close(cx, key);
    }
}

/// Saves and closes the paragraphs of all dimensions but the `unfolded` one. They aren't drawn, so
/// nothing else would.
pub(super) fn leave_folded_paragraphs(
    cx: &mut PageContext<'_, PageState>,
    unfolded: Option<&NodeId>,
) {
    let is_folded = |(_, dimension): &EditorKey| {
        dimension.as_ref().is_some_and(|it| Some(it) != unfolded && *it != sections_place())
    };
    let folded: Vec<_> = cx.page_state.page.editors.shown.extract_if(.., is_folded).collect();
    for key in folded {
        save_and_close(cx, key);
    }
}

fn save_and_close(cx: &mut PageContext<'_, PageState>, key: EditorKey) {
    save(cx, &key);
    cx.page_state.page.editors.closing.insert(key);
}

/// Begins to write the changed fields. If they are refused, the editor stays open and says why.
fn save(cx: &mut PageContext<'_, PageState>, key: &EditorKey) {
    let editors = &cx.page_state.page.editors;
    let Some(editor) = editors.open.get(key).filter(|it| it.is_changed()) else { return };
    let is_saving = editors.saving.get(key).is_some_and(|(sent, _)| *sent == editor.typed);
    if is_saving || editors.failed.contains(key) {
        return;
    }
    let typed = editor.typed.clone();
    let (review, _) = *key;
    match editor.prepare(cx, review) {
        Ok(prepared) if prepared.is_empty() => cx.page_state.page.editors.note_saved(key, typed),
        Ok(prepared) => {
            let task = cx.start(prepared);
            cx.page_state.page.editors.saving.insert(key.clone(), (typed, task));
        }
        Err(_) => {}
    }
}

/// Notes the texts that are on disk, reports those that couldn't be written, and closes the editors
/// that were left.
pub fn finish_tasks(cx: &mut PageContext<'_, PageState>) {
    for (key, (sent, mut task)) in std::mem::take(&mut cx.page_state.page.editors.saving) {
        match task.take() {
            None => drop(cx.page_state.page.editors.saving.insert(key, (sent, task))),
            Some(Ok(_)) => cx.page_state.page.editors.note_saved(&key, sent),
            Some(Err(failure)) => {
                cx.page_state.page.editors.failed.insert(key);
                cx.show_failure(failure);
            }
        }
    }
    let Editors { open, saving, closing, .. } = &mut cx.page_state.page.editors;
    for key in closing.extract_if(.., |it| !saving.contains_key(it)) {
        if open.get(&key).is_some_and(|it| !it.is_changed()) {
            open.remove(&key);
        }
    }
}

/// Draws the editor `key`, if it is open. `draw_fields` returns the ids of its fields; it saves
/// while none has the focus.
fn draw_editor(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    key: &EditorKey,
    draw_fields: impl FnOnce(&mut Ui, &mut PageContext<'_, PageState>, &mut Editor) -> Vec<Id>,
) {
    let Some(mut editor) = cx.page_state.page.editors.get(key).cloned() else { return };
    cx.page_state.page.editors.shown.insert(key.clone());
    let (review, _) = *key;
    let form = ui.push_id("editor", |ui| {
        ui.spacing_mut().item_spacing.y = theme::S;
        let is_opening = form::begin_anywhere(ui, ("editor", key));
        let fields = draw_fields(ui, cx, &mut editor);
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
    cx.page_state.page.editors.open.insert(key.clone(), editor);
    if ui.memory(|memory| form.inner.iter().any(|it| memory.has_focus(*it))) {
        cx.page_state.page.editors.failed.remove(key);
    } else {
        save(cx, key);
    }
}

pub(super) fn draw_if_open(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    brief: &Brief,
) {
    draw_editor(ui, cx, &(shown.review.id, None), |ui, cx, editor| {
        let mut fields = vec![draw_text(ui, editor, tr!("report-section-summary"), &brief.summary)];
        // The signature covers these.
        if shown.review.phase() != Phase::Finished {
            let [_, author, mark] = &mut editor.typed.texts;
            ui.columns_const(|[left, right]| {
                let hint = tr!("results-findings-author-hint");
                fields.push(field::field(left, tr!("brief-prepared-by"), hint, author).id);
                let hint = tr!("results-findings-mark-hint");
                fields.push(field::field(right, tr!("brief-marking"), hint, mark).id);
            });
            fields.extend(draw_strengths(ui, cx, shown, editor, brief));
        }
        fields
    });
}

/// Draws the paragraph on `dimension`, or its editor, and the link that switches between them.
pub(super) fn draw_paragraph(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    brief: &Brief,
    dimension: &NodeId,
    title: &str,
) {
    let Some(shown) = cx.shown() else { return };
    let key = (shown.review.id, Some(dimension.clone()));
    let stored = brief.paragraphs.get(dimension).map_or("", String::as_str);
    let is_open = cx.page_state.page.editors.get(&key).is_some();
    // The scope keeps the id of the link, and so its focus.
    ui.scope(|ui| {
        if is_open {
            let label = tr!("why-paragraph-on", title = title);
            draw_editor(ui, cx, &key, |ui, _, editor| vec![draw_text(ui, editor, &label, stored)]);
        } else {
            text::optional(ui, text::body, stored);
        }
    });
    if !may_write(cx, shown) {
        return;
    }
    let label = match stored {
        _ if is_open => tr!("why-paragraph-done"),
        "" => tr!("why-paragraph-write"),
        _ => tr!("why-paragraph-edit"),
    };
    draw_toggle(ui, cx, label, key, stored);
}

/// Draws the link to the facilitator's own sections of the report, and their editor.
pub(super) fn draw_sections(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, brief: &Brief) {
    let Some(shown) = cx.shown().filter(|it| may_write(cx, *it)) else { return };
    let key = (shown.review.id, Some(sections_place()));
    let stored = brief.paragraphs.get(&sections_place()).map_or("", String::as_str);
    let is_open = cx.page_state.page.editors.get(&key).is_some();
    take_sections_from_file(cx);
    ui.scope(|ui| {
        let label = tr!("why-sections");
        draw_editor(ui, cx, &key, |ui, _, editor| vec![draw_text(ui, editor, label, stored)]);
    });
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = theme::L;
        let label = match stored {
            _ if is_open => tr!("why-paragraph-done"),
            "" => tr!("why-sections-write"),
            _ => tr!("why-sections-edit"),
        };
        draw_toggle(ui, cx, label, key, stored);
        if is_open && Button::link(tr!("why-sections-read")).ui(ui).clicked() {
            let file = files::open_file(ui.ctx(), tr!("why-sections"));
            cx.page_state.page.editors.reading = Some((shown.review.id, file));
        }
    });
}

/// Adds the text of the chosen file to the editor of the sections.
fn take_sections_from_file(cx: &mut PageContext<'_, PageState>) {
    let editors = &mut cx.page_state.page.editors;
    let Some((review, mut task)) = editors.reading.take_if(|(_, it)| !it.poll().is_running())
    else {
        return;
    };
    let decode = |file: FileContent| {
        let decoded = muster_base::text::decode(&file.bytes);
        decoded.map(|it| it.text.into_owned()).ok_or_else(|| tr!("why-sections-no-text").to_owned())
    };
    match task.take().map(|it| it.and_then(decode)) {
        Some(Ok(text)) => {
            if let Some(editor) = editors.open.get_mut(&(review, Some(sections_place()))) {
                let [typed, ..] = &mut editor.typed.texts;
                *typed = join_filled(&[typed, &text], "\n\n");
            }
        }
        Some(Err(reason)) => cx.show_failure(Advice::new(reason, "")),
        None => {}
    }
}

/// Draws the link that opens the editor `key` with the `stored` text, or saves and closes it.
fn draw_toggle(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    label: &str,
    key: EditorKey,
    stored: &str,
) {
    if Button::link(label).ui(ui).clicked() {
        ui.ctx().request_repaint();
        let editors = &mut cx.page_state.page.editors;
        if editors.get(&key).is_some() {
            save_and_close(cx, key);
        } else {
            editors.begin(key, [stored.to_owned(), String::new(), String::new()]);
        }
    }
}

/// Draws the field of the summary or paragraph, and returns its id.
fn draw_text(ui: &mut Ui, editor: &mut Editor, label: &str, stored: &str) -> Id {
    let [typed, ..] = &mut editor.typed.texts;
    let [initial, ..] = &mut editor.initial.texts;
    if typed == initial {
        stored.clone_into(typed);
        stored.clone_into(initial);
    }
    let (hint, changed, lines) = match &editor.dimension {
        None => (tr!("results-findings-summary-hint"), tr!("results-summary-changed"), 3),
        Some(it) if *it == sections_place() => {
            (tr!("why-sections-hint"), tr!("why-paragraph-changed"), 8)
        }
        Some(_) => (tr!("why-paragraph-hint"), tr!("why-paragraph-changed"), 3),
    };
    let field = field::area(ui, label, hint, lines, typed);
    // The scope keeps the ids of the fields below.
    ui.scope(|ui| {
        if stored != initial && stored != typed.trim() {
            feedback::note_card(ui, changed, stored);
        }
    });
    field.id
}

/// Draws a field for each strength, and buttons that hide it or bring the hidden ones back. Returns
/// the ids of the fields.
fn draw_strengths(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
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
                cx.apply(&HideJudgement { review, strength: it.question.clone() });
            }
        });
    }
    let hidden = shown.review.settings.judgement.iter().filter(|(key, it)| {
        matches!(key, JudgementKey::Strength(_)) && it.now.value == Some(JudgementValue::Removed)
    });
    let texts: Vec<_> = hidden.map(|(key, _)| (key.clone(), String::new())).collect();
    if !texts.is_empty() && Button::link(tr!("results-show-hidden")).ui(ui).clicked() {
        cx.apply(&WriteJudgement { review, texts });
    }
    ids
}
