//! Editing in the row. Enter or leaving a cell saves it, and Escape cancels. Input that can't be
//! saved stays, with the reason below its row.

use std::collections::BTreeMap;

use egui::{Color32, Key, Modifiers, Popup, Response, RichText, Ui};
use muster_base::ids::{ActionId, Name};
use muster_core::{
    plan::{
        PlanAction, PlanTotal, PlanView,
        owners::{OwnerSuggestion, accept_suggestions, complete_owner, list_owners},
    },
    text::{
        day::{format_near_day, parse_due_day},
        i18n::tr,
        labels,
        money::{default_currency, format_money, parse_typed_money},
    },
    use_case::Prepared,
};
use muster_model::{
    content::{
        action::{Action, ActionAssignee, ActionEntry, ActionPlan},
        finding::FindingEntry,
    },
    findings::ChangeFinding,
    intent::Intent,
    plan::CommentOnAction,
};
use muster_sync::format::randomness::new_action_id;

use super::{PageState, RowId, calendar::Calendar, grid};
use crate::{
    page::{PageContext, ShownReview},
    theme,
    widgets::{
        cell::{self, ChoiceLabel},
        dialog, layout,
        people::{self, PersonBadge},
        picker, popup, text,
    },
};

/// Largest number of owners that are offered for a typed name, and the width of their list.
const MAX_COMPLETIONS: usize = 8;
const COMPLETION_WIDTH: f32 = 240.0;

/// The cells that are being edited.
pub(super) type CellEdits = BTreeMap<Cell, CellEdit>;

/// A cell in which text is typed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Cell {
    Action(ActionId, TypedField),
    Finding(Name, FindingText),
}

/// A field of an action that is typed in its cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TypedField {
    Title,
    Owner,
    Due,
    Cost,
    Description,
    Comment,
}

/// A field of a finding that is typed in its cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FindingText {
    Title,
    Observation,
    Consequence,
    Advice,
    Response,
}

#[derive(Debug, Default)]
pub(super) struct CellEdit {
    typed: String,
    /// The text that means no change. It is never saved, so that it can't take back another
    /// member's change.
    original: String,
    was_drawn: bool,
    /// Reason why `typed` wasn't saved.
    problem: Option<String>,
    new_row: Option<NewRow>,
    calendar: Calendar,
    /// Position of the marked owner among those that are offered for `typed`.
    completion: usize,
}

/// A finding or an action that is added once it has a title.
#[derive(Debug)]
pub(super) struct NewRow {
    pub place: RowPlace,
    /// The other fields of an action.
    pub entries: Vec<ActionEntry>,
}

/// The list that gets a new row.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum RowPlace {
    Findings,
    ActionsOf(Name),
    OtherActions,
    Routines,
}

/// A cell while it isn't edited.
pub(super) struct CellText<'a> {
    /// Title of its row.
    pub subject: &'a str,
    /// The value as it is typed.
    pub value: &'a str,
    pub shown: &'a str,
    pub ink: Color32,
}

impl FindingText {
    fn entry(self, text: String) -> FindingEntry {
        match self {
            Self::Title => FindingEntry::Title(text),
            Self::Observation => FindingEntry::Observation(text),
            Self::Consequence => FindingEntry::Consequence(text),
            Self::Advice => FindingEntry::Advice(text),
            Self::Response => FindingEntry::Response(text),
        }
    }
}

impl Cell {
    fn row(&self) -> RowId {
        match self {
            Self::Action(id, _) => RowId::Action(*id),
            Self::Finding(id, _) => RowId::Finding(id.clone()),
        }
    }

    pub(super) fn label(&self) -> &'static str {
        match self {
            Self::Action(_, TypedField::Title) => tr!("plan-what"),
            Self::Action(_, TypedField::Owner) => tr!("plan-owner"),
            Self::Action(_, TypedField::Due) => tr!("plan-due"),
            Self::Action(_, TypedField::Cost) => tr!("plan-field-cost"),
            Self::Action(_, TypedField::Description) => tr!("plan-field-description"),
            Self::Action(_, TypedField::Comment) => tr!("plan-comment"),
            Self::Finding(_, text) => labels::finding_field(text.entry(String::new()).field()),
        }
    }

    fn hint(&self) -> &'static str {
        match self {
            Self::Action(_, TypedField::Title) => tr!("plan-what-hint"),
            Self::Action(_, TypedField::Owner) => tr!("plan-name-hint"),
            Self::Action(_, TypedField::Due) => tr!("plan-due-hint"),
            Self::Action(_, TypedField::Cost) => tr!("plan-cost-hint"),
            Self::Finding(_, FindingText::Title) => tr!("results-findings-title-hint"),
            Self::Action(..) | Self::Finding(..) => "",
        }
    }

    fn is_paragraph(&self) -> bool {
        match self {
            Self::Action(_, field) => {
                matches!(field, TypedField::Description | TypedField::Comment)
            }
            Self::Finding(_, text) => *text != FindingText::Title,
        }
    }
}

/// Draws and changes the rows of the plan in one frame.
pub(super) struct Rows<'a, 'b> {
    pub cx: &'a mut PageContext<'b, PageState>,
    pub shown: ShownReview<'a>,
    pub view: &'a PlanView,
    /// Whether the user may change the whole plan.
    pub may_plan: bool,
    /// The suggestions that the rows show.
    pub suggestions: &'a [OwnerSuggestion],
}

impl<'a> Rows<'a, '_> {
    pub(super) fn plan(&self) -> Option<&'a ActionPlan> {
        self.shown.workspace.plans.get(&self.view.assessment).map(AsRef::as_ref)
    }

    /// Returns a stored action; `None` for a suggestion.
    pub(super) fn action(&self, id: ActionId) -> Option<&'a Action> {
        self.plan()?.actions.get(&id)
    }

    fn edits(&mut self) -> &mut CellEdits {
        self.cx.page_state.page.cells.entry(self.view.assessment).or_default()
    }

    /// Returns the rows that are unfolded, or in which something is being typed.
    pub(super) fn busy_rows(&mut self) -> Vec<RowId> {
        let mut rows: Vec<RowId> = self.edits().keys().map(Cell::row).collect();
        let page = &self.cx.page_state.page;
        rows.extend(page.unfolded.clone());
        rows.extend(page.typed_action.as_ref().map(|(id, _)| RowId::Action(*id)));
        rows
    }

    fn suggestion(&self, action: &PlanAction) -> Option<&'a OwnerSuggestion> {
        self.suggestions.iter().find(|it| it.action == action.id)
    }

    /// Stores all suggested owners and dates, as one step to undo.
    pub(super) fn accept_suggestions(&mut self) {
        let changes = accept_suggestions(self.view, self.suggestions);
        self.apply(&changes, tr!("plan-suggestions-confirmed"), "");
    }

    /// Carries out `intent`, and offers to undo it in a message.
    pub(super) fn apply(&mut self, intent: &dyn Intent, headline: &str, subject: &str) {
        self.hold_rows();
        self.cx.apply_undoable(intent, headline, subject);
    }

    /// Sets a field of `action`, and offers to undo that.
    pub(super) fn set(&mut self, action: &PlanAction, entry: ActionEntry, headline: &str) {
        self.apply(&self.view.change_action(action.id, vec![entry]), headline, &action.title);
    }

    /// Draws the text of `cell`, or its editor.
    pub(super) fn draw_cell(&mut self, ui: &mut Ui, cell: &Cell, text: &CellText<'_>) {
        let name = format!("{}: {}", cell.label(), text.subject);
        layout::keyed(ui, cell.label(), |ui| {
            self.edit_on_typing(ui, cell, text.value);
            if self.draw_editor(ui, cell, &name) {
                return;
            }
            let button = if matches!(cell, Cell::Action(_, TypedField::Comment)) {
                Some(cell::value(ui, &name, text.shown, text.ink))
            } else {
                self.draw_button(ui, &name, text.shown, text.ink)
            };
            if button.is_some_and(|it| it.clicked()) {
                self.begin_edit(cell, text.value);
            }
        });
    }

    /// Draws the title of `action` as `shown`.
    pub(super) fn draw_title(
        &mut self,
        ui: &mut Ui,
        action: &PlanAction,
        shown: &str,
        ink: Color32,
    ) {
        let text = CellText { subject: &action.title, value: &action.title, shown, ink };
        self.draw_cell(ui, &Cell::Action(action.id, TypedField::Title), &text);
    }

    /// Draws the date of an open action, with its delay below.
    pub(super) fn draw_due(&mut self, ui: &mut Ui, action: &PlanAction) {
        let colors = theme::colors(ui);
        let suggested = self.suggestion(action).and_then(|it| it.due);
        let day = action.due.or(suggested);
        let text = CellText {
            subject: &action.title,
            value: &action.due.map_or_default(labels::format_day),
            shown: &day.map_or_else(|| "–".to_owned(), |it| format_near_day(it, self.view.day)),
            ink: match suggested {
                Some(_) => colors.muted,
                None if action.is_overdue() => colors.bad.ink,
                None => colors.ink,
            },
        };
        self.draw_cell(ui, &Cell::Action(action.id, TypedField::Due), &text);
        if suggested.is_some() {
            draw_suggestion_mark(ui);
        }
        grid::warning(ui, &action.describe_delay(self.view.day));
    }

    /// Draws the cost, with the first one below.
    pub(super) fn draw_cost(&mut self, ui: &mut Ui, action: &PlanAction) {
        let value = &action.cost.as_ref().map_or_default(format_money);
        let shown = if value.is_empty() { "–" } else { value };
        let text = CellText { subject: &action.title, value, shown, ink: theme::colors(ui).ink };
        self.draw_cell(ui, &Cell::Action(action.id, TypedField::Cost), &text);
        grid::warning(ui, &PlanTotal::new([action]).describe_first());
    }

    /// Draws a value as a button, or as text if the user can't change it.
    pub(super) fn draw_button(
        &self,
        ui: &mut Ui,
        name: &str,
        shown: &str,
        ink: Color32,
    ) -> Option<Response> {
        if self.may_plan {
            return Some(cell::value(ui, name, shown, ink));
        }
        grid::padded(ui, |ui| ui.add(egui::Label::new(RichText::new(shown).color(ink)).wrap()));
        None
    }

    pub(super) fn draw_owner(&mut self, ui: &mut Ui, action: &PlanAction) {
        let workspace = self.shown.workspace;
        let colors = theme::colors(ui);
        let cell = Cell::Action(action.id, TypedField::Owner);
        let name = format!("{}: {}", cell.label(), action.title);
        let suggested = self.suggestion(action).and_then(|it| it.owner);
        ui.horizontal_top(|ui| {
            if let Some((_, early)) =
                self.cx.page_state.page.typed_action.take_if(|(id, _)| *id == action.id)
            {
                cell::type_into(ui, early);
            }
            // Typing into the open menu goes on in the cell.
            let menu = cell::menu_id(ui);
            if Popup::is_id_open(ui.ctx(), menu) && cell::has_typed_text(ui) {
                Popup::close_id(ui.ctx(), menu);
                cell::type_into(ui, String::new());
            }
            self.edit_on_typing(ui, &cell, outsider_name(action));
            if self.draw_editor(ui, &cell, &name) {
                return;
            }
            if let (Some(ActionAssignee::Member(id)), None) = (&action.owner, suggested) {
                let person = labels::member_label(workspace, *id);
                let margin = egui::Margin { left: cell::PADDING, ..egui::Margin::ZERO };
                let badge = PersonBadge { name: &person.name, seniority: person.seniority };
                egui::Frame::new()
                    .inner_margin(margin)
                    .show(ui, |ui| people::avatar(ui, badge, 24.0));
            }
            let (shown, ink) = match (&action.owner, suggested) {
                (Some(it), None) => (labels::action_owner(workspace, it), colors.ink),
                (_, Some(it)) => (labels::member_name(workspace, it), colors.muted),
                (None, None) if self.may_plan && action.is_open() => {
                    (tr!("plan-set-owner").to_owned(), colors.accent)
                }
                (None, None) => ("–".to_owned(), colors.muted),
            };
            if let Some(button) = self.draw_button(ui, &name, &shown, ink) {
                draw_menu(ui, button, &name, |ui| self.draw_owners(ui, action));
            }
        });
        if suggested.is_some() {
            draw_suggestion_mark(ui);
            // Otherwise the cell marks the former owner.
            grid::warning(
                ui,
                &action
                    .former_owner
                    .as_ref()
                    .map_or_default(|it| tr!("plan-owner-left", name = it)),
            );
        }
    }

    fn draw_owners(&mut self, ui: &mut Ui, action: &PlanAction) {
        let mut owner = action.owner.clone();
        for it in list_owners(self.shown.workspace, self.plan()) {
            let name = labels::action_owner(self.shown.workspace, &it);
            picker::value_entry(ui, &mut owner, Some(it), &name);
        }
        picker::value_entry(ui, &mut owner, None, tr!("plan-owner-nobody"));
        if picker::list_entry(ui, false, tr!("plan-owner-else")).clicked() {
            self.begin_edit(&Cell::Action(action.id, TypedField::Owner), outsider_name(action));
        }
        if owner != action.owner {
            self.cx.apply(&self.view.change_action(action.id, vec![ActionEntry::Owner(owner)]));
        }
    }

    /// Returns the cells in which the titles of new rows in `place` are being typed.
    pub(super) fn new_rows(&mut self, place: &RowPlace) -> Vec<Cell> {
        let edits = self
            .edits()
            .iter()
            .filter(|(_, edit)| edit.new_row.as_ref().is_some_and(|it| it.place == *place));
        edits.map(|(cell, _)| cell.clone()).collect()
    }

    /// Lets typing replace the value of the focused cell, as in a spreadsheet.
    fn edit_on_typing(&mut self, ui: &Ui, cell: &Cell, value: &str) {
        if cell::is_typed_into(ui) && !self.edits().contains_key(cell) {
            self.begin_edit(cell, value);
        }
    }

    fn begin_edit(&mut self, cell: &Cell, value: &str) {
        let edit =
            CellEdit { original: value.to_owned(), typed: value.to_owned(), ..CellEdit::default() };
        self.edits().insert(cell.clone(), edit);
    }

    /// Adds a row in which the title is typed.
    pub(super) fn begin_row(&mut self, row: NewRow) {
        let cell = match new_action_id() {
            Ok(id) if row.place == RowPlace::Findings => {
                Cell::Finding(Name::nearest(&id.to_string()), FindingText::Title)
            }
            Ok(id) => Cell::Action(id, TypedField::Title),
            Err(err) => return self.cx.show_error(&err.into()),
        };
        self.edits().insert(cell, CellEdit { new_row: Some(row), ..CellEdit::default() });
    }

    /// Draws the unsaved rows in `place`.
    pub(super) fn draw_new_rows(&mut self, ui: &mut Ui, place: &RowPlace) {
        for cell in self.new_rows(place) {
            grid::wide_row(ui, cell.row(), |ui| {
                ui.horizontal(|ui| {
                    ui.add_space(theme::ROW);
                    self.draw_editor(ui, &cell, cell.label());
                });
            });
            self.draw_problems(ui, &cell.row());
        }
    }

    /// Draws the reasons why input in `row` isn't saved.
    pub(super) fn draw_problems(&mut self, ui: &mut Ui, row: &RowId) {
        let edits = self.edits().iter().filter(|(cell, _)| cell.row() == *row);
        for problem in edits.filter_map(|(_, edit)| edit.problem.as_ref()) {
            let sentence = RichText::new(problem).small().color(theme::colors(ui).bad.ink);
            ui.with_layout(egui::Layout::top_down(egui::Align::Max), |ui| {
                grid::padded(ui, |ui| text::announce(&ui.label(sentence), problem));
            });
        }
    }

    /// Draws the editor of a cell, and saves it when it is left. Returns `false` if the cell isn't
    /// being edited.
    fn draw_editor(&mut self, ui: &mut Ui, key: &Cell, name: &str) -> bool {
        let Some(mut edit) = self.edits().remove(key) else { return false };
        let has_appeared = !std::mem::replace(&mut edit.was_drawn, true);
        if has_appeared {
            cell::focus_editor(ui, &edit.typed);
            ui.scroll_to_cursor(None);
        }
        let was_focused = cell::has_focus(ui);
        if was_focused {
            self.move_choice(ui, key, &mut edit);
        }
        let draw_field = if key.is_paragraph() { cell::paragraph_editor } else { cell::editor };
        let field = draw_field(ui, name, key.hint(), &mut edit.typed);
        // The click that opened the field was outside of it, and would take its focus away.
        if has_appeared && !cell::is_typed_into(ui) {
            cell::focus_editor(ui, &edit.typed);
        }
        if field.changed() {
            edit.problem = None;
            edit.calendar = Calendar::default();
            edit.completion = 0;
        }
        // The choices would cover the reason.
        let is_chosen =
            was_focused && edit.problem.is_none() && self.draw_choices(&field, key, &mut edit);
        if edit.typed != edit.original {
            dialog::mark_unsaved_text(ui);
        }
        let has_focus = cell::has_focus(ui) && !is_chosen;
        let [is_entered, is_cancelled] = [Key::Enter, Key::Escape]
            .map(|key| !has_appeared && field.lost_focus() && ui.input(|it| it.key_pressed(key)));
        let is_new = edit.new_row.is_some();
        if is_cancelled {
            ui.ctx().request_repaint();
        } else if has_focus || (edit.problem.is_some() && !is_entered) {
            self.edits().insert(key.clone(), edit);
        } else {
            let adds_row = is_new && !edit.typed.trim().is_empty();
            self.save(key, edit);
            let goes_on =
                is_entered || ui.input(|it| it.key_pressed(Key::Tab) && !it.modifiers.shift);
            if adds_row && goes_on && !self.edits().contains_key(key) {
                let page = &mut self.cx.page_state.page;
                match key {
                    Cell::Action(id, _) => page.typed_action = Some((*id, String::new())),
                    Cell::Finding(..) => page.unfolded = Some(key.row()),
                }
            }
            ui.ctx().request_repaint();
        }
        if (is_entered || is_cancelled) && (!is_new || self.edits().contains_key(key)) {
            field.request_focus();
        }
        true
    }

    /// Returns the owners that are offered for a typed name.
    fn completions(&self, typed: &str) -> Vec<ActionAssignee> {
        if typed.trim().is_empty() {
            return Vec::new();
        }
        let mut owners = complete_owner(self.shown.workspace, self.plan(), typed);
        // The last one may be the typed name itself.
        if owners.len() > MAX_COMPLETIONS {
            owners.drain(MAX_COMPLETIONS - 1..owners.len() - 1);
        }
        owners
    }

    /// Lets the arrow keys move among the choices of the cell `key`.
    fn move_choice(&self, ui: &Ui, key: &Cell, edit: &mut CellEdit) {
        match key {
            Cell::Action(_, TypedField::Due) => {
                if edit.calendar.step(ui, &mut edit.typed, self.view.day) {
                    edit.problem = None;
                    cell::focus_editor(ui, &edit.typed);
                }
            }
            Cell::Action(_, TypedField::Owner) => {
                let count = |key| ui.input_mut(|it| it.count_and_consume_key(Modifiers::NONE, key));
                let moved =
                    (edit.completion + count(Key::ArrowDown)).saturating_sub(count(Key::ArrowUp));
                edit.completion = moved.min(self.completions(&edit.typed).len().saturating_sub(1));
            }
            Cell::Action(..) | Cell::Finding(..) => {}
        }
    }

    /// Draws the days or owners below `field`. Returns whether one was clicked.
    fn draw_choices(&self, field: &Response, key: &Cell, edit: &mut CellEdit) -> bool {
        match key {
            Cell::Action(_, TypedField::Due) => {
                let draw = |ui: &mut Ui| edit.calendar.ui(ui, &edit.typed, self.view.day);
                let Some(day) = cell::choices(field, draw).flatten() else { return false };
                edit.typed = labels::format_day(day);
                true
            }
            Cell::Action(_, TypedField::Owner) if edit.typed != edit.original => {
                let owners = self.completions(&edit.typed);
                let draw = |ui: &mut Ui| self.draw_owner_choices(ui, &owners, &mut edit.completion);
                !owners.is_empty() && cell::choices(field, draw) == Some(true)
            }
            Cell::Action(..) | Cell::Finding(..) => false,
        }
    }

    /// Draws `owners`, of which one is `marked`. Returns whether one was clicked.
    fn draw_owner_choices(
        &self,
        ui: &mut Ui,
        owners: &[ActionAssignee],
        marked: &mut usize,
    ) -> bool {
        let known = list_owners(self.shown.workspace, self.plan());
        let mut is_clicked = false;
        for (position, owner) in owners.iter().enumerate() {
            let mut name = labels::action_owner(self.shown.workspace, owner);
            if !known.contains(owner) {
                name = tr!("plan-owner-new", name = name);
            }
            let label = ChoiceLabel::Line(&name);
            if cell::choice(ui, &name, label, COMPLETION_WIDTH, position == *marked).clicked() {
                *marked = position;
                is_clicked = true;
            }
        }
        is_clicked
    }

    /// Saves `edit`, or keeps it with the reason why that isn't possible.
    fn save(&mut self, cell: &Cell, edit: CellEdit) {
        if edit.typed.trim() == edit.original {
            return;
        }
        match self.prepare_edit(cell, &edit) {
            Ok(prepared) => self.cx.run(prepared),
            Err(problem) => {
                self.edits().insert(cell.clone(), CellEdit { problem: Some(problem), ..edit });
            }
        }
    }

    fn prepare_edit(&self, cell: &Cell, edit: &CellEdit) -> Result<Prepared, String> {
        let text = edit.typed.trim().to_owned();
        let (id, field) = match cell.clone() {
            Cell::Action(id, field) => (id, field),
            Cell::Finding(id, field) => {
                return self.cx.prepare(&ChangeFinding {
                    review: self.shown.review.id,
                    id,
                    entries: vec![field.entry(text)],
                });
            }
        };
        let entry = match field {
            TypedField::Title => ActionEntry::Title(text),
            TypedField::Description => ActionEntry::Description(text),
            TypedField::Owner => {
                ActionEntry::Owner(self.completions(&text).into_iter().nth(edit.completion))
            }
            TypedField::Due if text.is_empty() => ActionEntry::Due(None),
            TypedField::Due => ActionEntry::Due(Some(
                parse_due_day(&text, self.view.day).ok_or(tr!("plan-due-wrong"))?,
            )),
            TypedField::Cost => {
                ActionEntry::Cost(parse_typed_money(&text, default_currency(self.plan()).as_ref())?)
            }
            TypedField::Comment => {
                let comment =
                    CommentOnAction { assessment: self.view.assessment, action: id, text };
                return self.cx.prepare(&(self.view.change_action(id, Vec::new()), comment));
            }
        };
        let mut entries = vec![entry];
        entries.extend(edit.new_row.iter().flat_map(|it| it.entries.clone()));
        self.cx.prepare(&self.view.change_action(id, entries))
    }

    /// Saves the cells that were being edited when their row or page was closed.
    pub(super) fn save_all(&mut self) {
        let left: Vec<_> = self.edits().extract_if(.., |_, it| it.problem.is_none()).collect();
        for (key, edit) in left {
            self.save(&key, edit);
            if let Some(problem) = self.edits().get(&key).and_then(|it| it.problem.clone()) {
                self.cx.show_warning(tr!("shell-no-change"), &problem);
            }
        }
    }
}

/// Marks the value above as a suggestion.
fn draw_suggestion_mark(ui: &mut Ui) {
    grid::padded(ui, |ui| text::small(ui, tr!("plan-is-suggested")));
}

/// Returns the name of an owner who isn't a member; empty for any other.
fn outsider_name(action: &PlanAction) -> &str {
    if let Some(ActionAssignee::Named(name)) = &action.owner { name } else { "" }
}

/// Draws the menu of `button`, which gets the focus back after a choice with the keyboard.
pub(super) fn draw_menu(ui: &Ui, button: Response, name: &str, entries: impl FnOnce(&mut Ui)) {
    let mut is_open = false;
    popup::show(&button, |ui| {
        is_open = true;
        entries(ui);
    });
    if is_open {
        picker::finish_form_list(ui, button, name);
    }
}
