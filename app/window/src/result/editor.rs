//! The editor for the summary or one finding, which takes the place of its text on Result.
//!
//! **Invariant:** typed text stays until it is on disk or the user cancels, also while another page, review or workspace
//! is shown, and between sessions. Changes that others save meanwhile are merged into it.

use std::{collections::BTreeMap, iter::once};

use egui::{Response, Ui};
use muster_base::ids::{Name, NodeId, ReviewId};
use muster_core::{
    result::{
        brief::{Brief, BriefFinding},
        page::SUMMARY_ROOM,
    },
    text::{i18n::tr, labels},
};
use muster_model::{
    content::{
        patch::{ShownTexts, TextField},
        splice::{merge_texts, move_cursor},
    },
    control::ReviewState,
    findings::{ChangeFindings, FindingChange, HideJudgement, WriteJudgement},
    intent::Changeset,
    rights::Permission,
    snapshot::{Review, Workspace, findings::FindingState},
};
use muster_scoring::answer::judgement::{FindingStatus, JudgementKey, JudgementValue, Severity};
use muster_sync::{format::randomness::new_action_id, node::command::Committed};
use serde::{Deserialize, Serialize};

use super::{Drafts, ShownReview};
use crate::{
    page::PageContext,
    task::Task,
    theme::{self, icon},
    widgets::{Button, field, form, picker, text},
};

/// The open editor of each review.
#[derive(Debug, Default)]
pub struct Editors {
    open: BTreeMap<ReviewId, Editor>,
    /// The texts that are being written to disk, by review.
    saving: BTreeMap<ReviewId, Task<Committed>>,
}

/// Input for the summary or a finding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Editor {
    /// Id of the finding; `None` for the summary.
    finding: Option<Name>,
    typed: Fields,
    /// The fields without the user's input. Only changed ones are saved, so the others keep Muster's wording.
    initial: Fields,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Fields {
    /// Summary, author and mark; or title, observation and next step.
    texts: [String; 3],
    severity: Option<Severity>,
    /// The question behind a new finding.
    question: Option<NodeId>,
    /// Consequence and management's response.
    further_texts: [String; 2],
    status: Option<FindingStatus>,
    /// The wording of each strength, beside the summary.
    strengths: BTreeMap<NodeId, String>,
}

impl Fields {
    fn of_finding(it: &BriefFinding) -> Self {
        let status = Some(match it.state {
            FindingState::New | FindingState::StillOpen => FindingStatus::Open,
            FindingState::Resolved => FindingStatus::Resolved,
            FindingState::RiskAccepted => FindingStatus::RiskAccepted,
        });
        Self {
            texts: [it.title.clone(), it.observation.clone(), it.next_step.clone()],
            further_texts: [it.consequence.clone(), it.response.clone()],
            status,
            severity: Some(it.severity),
            ..Self::default()
        }
    }

    fn text_mut(&mut self, field: TextField) -> &mut String {
        let ([first, observation, next_step], [consequence, response]) =
            (&mut self.texts, &mut self.further_texts);
        match field {
            TextField::Summary | TextField::Title => first,
            TextField::Observation => observation,
            TextField::NextStep => next_step,
            TextField::Consequence => consequence,
            TextField::Response => response,
        }
    }
}

impl Editors {
    /// Returns the reason why nothing else can be done with `review`: it has text that isn't saved.
    pub(super) fn why_busy(&self, review: ReviewId) -> Option<&'static str> {
        self.open
            .get(&review)
            .is_some_and(Editor::is_changed)
            .then_some(tr!("results-findings-unsaved"))
    }

    /// Returns whether the editor of `review` is open for `finding`, or for the summary if that is `None`.
    pub(super) fn is_open(&self, review: ReviewId, finding: Option<&Name>) -> bool {
        self.open.get(&review).is_some_and(|it| it.finding.as_ref() == finding)
    }

    /// Returns the id of the finding that is being written, if it is new or was removed meanwhile.
    pub(super) fn unlisted_finding(&self, review: ReviewId, brief: &Brief) -> Option<Name> {
        let id = self.open.get(&review)?.finding.clone();
        id.filter(|id| brief.findings.iter().all(|it| it.id != *id))
    }

    /// Returns the editors with unsaved text for the reviews of `workspace`.
    pub fn unsaved(&self, workspace: &Workspace) -> Vec<(ReviewId, Editor)> {
        let open = self.open.iter().filter(|it| workspace.reviews.contains_key(it.0));
        open.filter(|it| it.1.is_changed()).map(|(id, it)| (*id, it.clone())).collect()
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

    /// Returns the texts without the user's input.
    fn shown_texts(&self) -> ShownTexts {
        let fields: &[TextField] =
            if self.finding.is_some() { &TextField::OF_FINDING } else { &[TextField::Summary] };
        let texts = self.initial.texts.iter().chain(&self.initial.further_texts);
        fields.iter().copied().zip(texts.cloned()).collect()
    }

    /// Merges the changes that have arrived into the input. `widgets` are the text fields that were just drawn.
    fn merge_arrived(&mut self, review: &Review, brief: &Brief, widgets: &[(TextField, Response)]) {
        let mut now = Fields::default();
        if let Some(id) = &self.finding {
            let Some(finding) = brief.findings.iter().find(|it| it.id == *id) else { return };
            now = Fields::of_finding(finding);
        } else {
            now.text_mut(TextField::Summary).clone_from(&brief.summary);
        }
        if self.typed.severity == self.initial.severity {
            self.typed.severity = now.severity;
        }
        if self.typed.status == self.initial.status {
            self.typed.status = now.status;
        }
        (self.initial.severity, self.initial.status) = (now.severity, now.status);
        let key = self.finding.clone().map_or(JudgementKey::Summary, JudgementKey::Finding);
        for (field, widget) in widgets {
            let [typed, initial, now] =
                [&mut self.typed, &mut self.initial, &mut now].map(|it| it.text_mut(*field));
            // A new suggestion doesn't change a text that the user has made their own.
            let is_written =
                || review.settings.judged(&key).is_some_and(|it| field.read(it) == *now);
            if now != initial && (typed == initial || is_written()) {
                let merged = merge_texts(initial, typed, now);
                field::follow_replaced_text(widget, |it| move_cursor(typed, &merged, it));
                *typed = merged;
                initial.clone_from(now);
            }
        }
    }

    fn prepare(
        &self,
        cx: &PageContext<'_, Drafts>,
        review: ReviewId,
        brief: &Brief,
    ) -> Result<Changeset, String> {
        let mut texts = self.typed.texts.clone().map(Some);
        let is_listed = |id: &Name| brief.findings.iter().any(|it| it.id == *id);
        if self.finding.as_ref().is_none_or(is_listed) {
            for (text, initial) in texts.iter_mut().zip(&self.initial.texts) {
                text.take_if(|it| it == initial);
            }
        }
        let Some(id) = &self.finding else {
            // Saving settles a conflict about the marking, also in favor of the value shown.
            let marking =
                cx.review().and_then(|it| it.settings.judgement.get(&JudgementKey::Marking));
            if marking.is_some_and(|it| !it.conflicting_values.is_empty()) {
                texts[2] = Some(self.typed.texts[2].clone());
            }
            let keys = [JudgementKey::Summary, JudgementKey::PreparedBy, JudgementKey::Marking];
            let texts = keys.into_iter().zip(texts).filter_map(|(key, it)| Some((key, it?)));
            let reworded = self
                .typed
                .strengths
                .iter()
                .filter(|it| self.initial.strengths.get(it.0) != Some(it.1));
            let reworded =
                reworded.map(|(id, text)| (JudgementKey::Strength(id.clone()), text.clone()));
            let texts = texts.chain(reworded).collect();
            return cx.prepare(&WriteJudgement { review, texts, shown: self.shown_texts() });
        };
        let [title, observation, next_step] = texts;
        let mut further = self
            .typed
            .further_texts
            .iter()
            .zip(&self.initial.further_texts)
            .map(|(new, old)| (new != old).then(|| new.clone()));
        let change = FindingChange {
            consequence: further.next().flatten(),
            response: further.next().flatten(),
            status: self.typed.status.filter(|it| Some(*it) != self.initial.status),
            questions: self.typed.question.clone().map(|it| vec![it]),
            title,
            observation,
            next_step,
            severity: self.typed.severity.filter(|it| Some(*it) != self.initial.severity),
            position: None,
            shown: self.shown_texts(),
        };
        cx.prepare(&ChangeFindings { review, id: id.clone(), change: Some(change) })
    }
}

/// Returns whether the user may edit the summary and the findings.
pub(super) fn may_write(cx: &PageContext<'_, Drafts>, shown: ShownReview<'_>) -> bool {
    let review = shown.review;
    review.state != ReviewState::Closed
        && cx.why_not(Permission::WriteFindings(review.id)).is_none()
}

/// Returns whether another editor may open: no unsaved text would be lost.
pub(super) fn may_open(cx: &PageContext<'_, Drafts>, shown: ShownReview<'_>) -> bool {
    may_write(cx, shown) && cx.drafts.page.editors.why_busy(shown.review.id).is_none()
}

fn open(
    ui: &Ui,
    cx: &mut PageContext<'_, Drafts>,
    review: ReviewId,
    finding: Option<Name>,
    typed: Fields,
) {
    let editor = Editor { finding, initial: typed.clone(), typed };
    cx.drafts.page.editors.open.insert(review, editor);
    ui.ctx().request_repaint();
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
    open(ui, cx, shown.review.id, None, Fields { texts, ..Fields::default() });
}

pub(super) fn open_finding(
    ui: &Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    it: &BriefFinding,
) {
    open(ui, cx, shown.review.id, Some(it.id.clone()), Fields::of_finding(it));
}

pub(super) fn open_new_finding(ui: &Ui, cx: &mut PageContext<'_, Drafts>, shown: ShownReview<'_>) {
    match new_action_id() {
        Ok(id) => {
            open(ui, cx, shown.review.id, Some(Name::nearest(&id.to_string())), Fields::default());
        }
        Err(err) => cx.show_error(&err.into()),
    }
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

/// Draws the editor if it is open for `finding`, or for the summary if that is `None`. Returns whether it is.
pub(super) fn draw_if_open(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    brief: &Brief,
    finding: Option<&Name>,
) -> bool {
    let (review, editors) = (shown.review.id, &cx.drafts.page.editors);
    let editor = editors.open.get(&review).filter(|it| it.finding.as_ref() == finding);
    let Some(mut editor) = editor.cloned() else { return false };
    let is_saving = editors.saving.contains_key(&review);
    let form = ui.push_id(("editor", finding), |ui| {
        ui.spacing_mut().item_spacing.y = theme::S;
        if is_saving {
            ui.disable();
        }
        let is_opening = form::begin_anywhere(ui, ("editor", review, finding));
        let place = finding.and_then(|id| brief.findings.iter().position(|it| it.id == *id));
        let draw_fields = if finding.is_some() { draw_finding_fields } else { draw_summary_fields };
        let widgets = draw_fields(ui, &mut editor.typed);
        if finding.is_none() {
            draw_strengths(ui, cx, shown, &mut editor, brief);
        } else if place.is_none() {
            draw_question_choice(ui, &mut editor.typed, brief);
        } else if place.is_some_and(|it| has_check(shown, brief, it)) {
            text::small(ui, tr!("results-findings-check-stays"));
        }
        // While the input is being saved, the change that arrives is the user's own.
        if !is_saving {
            editor.merge_arrived(shown.review, brief, &widgets);
        }
        let stays_open = ui.horizontal_wrapped(|ui| {
            let stays_open = draw_save_and_cancel(ui, cx, review, &editor, brief);
            let is_kept = place.is_none_or(|it| draw_list_buttons(ui, cx, review, brief, it));
            stays_open && is_kept
        });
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
    true
}

/// Returns whether a question behind the finding at `place` was checked.
fn has_check(shown: ShownReview<'_>, brief: &Brief, place: usize) -> bool {
    let finding = brief.findings.get(place);
    finding.is_some_and(|it| it.questions.iter().any(|id| shown.review.check_of(id).is_some()))
}

fn draw_summary_fields(ui: &mut Ui, fields: &mut Fields) -> Vec<(TextField, Response)> {
    let [summary, author, mark] = &mut fields.texts;
    let fits = SUMMARY_ROOM.holds(summary);
    let summary = field::area(
        ui,
        tr!("report-section-summary"),
        tr!("results-findings-summary-hint"),
        3,
        summary,
    );
    // The scope keeps the ids of the fields below.
    ui.scope(|ui| {
        if !fits {
            text::small(ui, &tr!("board-too-long", n = SUMMARY_ROOM.words));
        }
    });
    ui.columns_const(|[left, right]| {
        field::field(left, tr!("brief-prepared-by"), tr!("results-findings-author-hint"), author);
        field::field(right, tr!("brief-marking"), tr!("results-findings-mark-hint"), mark);
    });
    vec![(TextField::Summary, summary)]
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
    let texts: Vec<_> = hidden.map(|it| (it.0.clone(), String::new())).collect();
    if !texts.is_empty() && Button::link(tr!("results-show-hidden")).ui(ui).clicked() {
        cx.commit(&WriteJudgement { review, texts, shown: ShownTexts::new() });
    }
}

fn draw_finding_fields(ui: &mut Ui, fields: &mut Fields) -> Vec<(TextField, Response)> {
    let [title, observation, next_step] = &mut fields.texts;
    let title = field::field(ui, tr!("brief-finding"), tr!("results-findings-title-hint"), title);
    let observation = field::area(ui, tr!("brief-observed"), "", 2, observation);
    let next_step = field::area(ui, tr!("brief-next-step"), "", 2, next_step);
    let [consequence, response] = &mut fields.further_texts;
    let [consequence, response] = ui.columns_const(|[left, right]| {
        [
            field::area(left, tr!("results-findings-consequence"), "", 1, consequence),
            field::area(right, tr!("results-findings-response"), "", 1, response),
        ]
    });
    if fields.status.is_some() {
        let states = [
            (Some(FindingStatus::Open), tr!("results-findings-open")),
            (Some(FindingStatus::Resolved), tr!("results-findings-resolved")),
            (Some(FindingStatus::RiskAccepted), tr!("results-findings-accepted")),
        ];
        picker::one_of(ui, tr!("results-findings-state"), &mut fields.status, states);
    }
    let all = [Severity::Critical, Severity::High, Severity::Medium, Severity::Low];
    picker::one_of(
        ui,
        tr!("brief-severity"),
        &mut fields.severity,
        all.map(|it| (Some(it), labels::severity(it))),
    );
    TextField::OF_FINDING
        .into_iter()
        .zip([title, observation, next_step, consequence, response])
        .collect()
}

/// Draws the choice of the question behind a new finding, from which Muster fills in the empty fields.
fn draw_question_choice(ui: &mut Ui, fields: &mut Fields, brief: &Brief) {
    let chosen = brief.gaps.iter().find(|it| Some(&it.question) == fields.question.as_ref());
    let (name, none) = (tr!("results-findings-question"), tr!("results-findings-no-question"));
    text::caption(ui, name);
    let gaps = brief.gaps.iter().map(|it| (Some(it.question.clone()), it.subject.clone()));
    let shown = chosen.map_or(none, |it| &it.subject);
    let selection = picker::Selection { value: &mut fields.question, shown };
    picker::select(ui, name, 420.0, selection, || once((None, none.to_owned())).chain(gaps));
}

/// Returns whether the editor stays open.
fn draw_save_and_cancel(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    review: ReviewId,
    editor: &Editor,
    brief: &Brief,
) -> bool {
    let changeset = editor.prepare(cx, review, brief);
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

/// Draws the buttons that move or remove the finding at `place`. Returns whether it stays.
fn draw_list_buttons(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    review: ReviewId,
    brief: &Brief,
    place: usize,
) -> bool {
    let Some(BriefFinding { id, since, .. }) = brief.findings.get(place) else { return true };
    let count = brief.open_findings().count();
    let moves = [
        (tr!("results-findings-up"), icon::ARROW_UP, place.checked_sub(1)),
        (tr!("results-findings-down"), icon::ARROW_DOWN, Some(place + 1).filter(|it| *it < count)),
    ];
    for (label, icon, position) in moves {
        if place < count && position.is_some() && Button::ghost(label).icon(icon).ui(ui).clicked() {
            let change = Some(FindingChange { position, ..FindingChange::default() });
            cx.commit(&ChangeFindings { review, id: id.clone(), change });
        }
    }
    let is_removed = since.is_none()
        && Button::danger(tr!("results-findings-remove")).icon(icon::TRASH_2).ui(ui).clicked();
    if is_removed {
        cx.commit(&ChangeFindings { review, id: id.clone(), change: None });
    }
    !is_removed
}
