//! Editing in the row. Enter or leaving a cell saves it, and Escape cancels. Input that can't be saved stays, with the
//! reason below its row.

use std::collections::BTreeMap;

use egui::{Color32, Key, Response, RichText, Ui};
use muster_base::ids::{ActionId, Name, ReviewId};
use muster_core::{
    plan::owners::{find_owner, list_owners},
    text::{
        day::{format_near_day, parse_due_day},
        i18n::tr,
        labels,
        money::{format_money, parse_typed_money},
    },
};
use muster_model::{
    content::action::{Action, ActionAssignee, ActionEntry, ActionPlan},
    intent::{Changeset, Intent},
    plan::ChangeActions,
    rights::Permission,
};
use muster_sync::format::randomness::new_action_id;

use super::{Drafts, data::PlanContext, grid};
use crate::{
    command::Effect,
    page::PageContext,
    theme,
    widgets::{
        Button, cell, dialog,
        people::{self, PersonBadge},
        picker, popup, text,
    },
};

/// The cells that are being edited.
#[derive(Debug, Default)]
pub(super) struct CellEdits(BTreeMap<(ActionId, TypedField), CellEdit>);

/// A field that is typed in its cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TypedField {
    Title,
    Owner,
    Due,
    Cost,
}

#[derive(Debug, Default)]
struct CellEdit {
    typed: String,
    /// The text that means no change. It is never saved, so that it can't take back another member's change.
    original: String,
    was_drawn: bool,
    /// Reason why `typed` wasn't saved.
    problem: Option<String>,
    new_row: Option<NewRow>,
}

/// An action that is added once it has a title.
#[derive(Debug)]
pub(super) struct NewRow {
    /// The finding below which it stands; `None` for a routine.
    pub finding: Option<Name>,
    pub review: Option<ReviewId>,
    /// Its fields. A title among them is the suggestion.
    pub entries: Vec<ActionEntry>,
}

impl TypedField {
    fn label(self) -> &'static str {
        match self {
            Self::Title => tr!("plan-field-title"),
            Self::Owner => tr!("plan-owner"),
            Self::Due => tr!("plan-due"),
            Self::Cost => tr!("plan-field-cost"),
        }
    }

    fn hint(self) -> &'static str {
        match self {
            Self::Title => tr!("plan-what-hint"),
            Self::Owner => tr!("plan-name-hint"),
            Self::Due => tr!("plan-due-hint"),
            Self::Cost => tr!("plan-cost-hint"),
        }
    }

    /// Returns the value as it is typed.
    fn text(self, action: &Action) -> String {
        match (self, &action.owner) {
            (Self::Title, _) => action.title.clone(),
            (Self::Owner, Some(ActionAssignee::Named(name))) => name.clone(),
            (Self::Owner, _) => String::new(),
            (Self::Due, _) => action.due.map(labels::format_day).unwrap_or_default(),
            (Self::Cost, _) => action.cost.as_ref().map(format_money).unwrap_or_default(),
        }
    }

    fn parse(self, context: &PlanContext<'_>, typed: &str) -> Result<ActionEntry, String> {
        Ok(match (self, typed.trim()) {
            (Self::Title, text) => ActionEntry::Title(text.to_owned()),
            (Self::Owner, "") => ActionEntry::Owner(None),
            (Self::Owner, name) => {
                ActionEntry::Owner(Some(find_owner(context.workspace, context.plan(), name)))
            }
            (Self::Due, "") => ActionEntry::Due(None),
            (Self::Due, text) => ActionEntry::Due(Some(
                parse_due_day(text, context.today).ok_or(tr!("labels-day-wrong"))?,
            )),
            (Self::Cost, text) => ActionEntry::Cost(parse_typed_money(
                text,
                context.plan().and_then(ActionPlan::currency),
            )?),
        })
    }
}

/// Draws and changes the rows of the plan in one frame.
pub(super) struct Rows<'a, 'b> {
    pub cx: &'a mut PageContext<'b, Drafts>,
    pub context: &'a PlanContext<'a>,
    /// Whether the user may change the whole plan.
    pub may_plan: bool,
}

impl<'a, 'b> Rows<'a, 'b> {
    pub(super) fn new(cx: &'a mut PageContext<'b, Drafts>, context: &'a PlanContext<'a>) -> Self {
        Self { may_plan: cx.why_not(Permission::ChangePlan).is_none(), cx, context }
    }

    fn edits(&mut self) -> &mut BTreeMap<(ActionId, TypedField), CellEdit> {
        &mut self.cx.drafts.page.cells.entry(self.context.review.assessment).or_default().0
    }

    /// Carries out `intent`, and offers to undo it in a message.
    pub(super) fn commit(&mut self, intent: &dyn Intent, headline: &str, subject: &str) {
        let is_change = self.cx.prepare(intent).is_ok_and(|it| !it.is_empty());
        self.cx.commit(intent);
        if is_change {
            self.cx.push_effect(Effect::ShowUndoable(headline.to_owned(), subject.to_owned()));
        }
    }

    /// Sets a field of `action`, and offers to undo that.
    pub(super) fn set(&mut self, action: &Action, entry: ActionEntry, headline: &str) {
        self.commit(
            &self.context.change_actions(vec![(action.id, entry)]),
            headline,
            &action.title,
        );
    }

    /// Draws a title, a due date or a cost, or its editor.
    pub(super) fn draw_value(&mut self, ui: &mut Ui, action: &Action, field: TypedField) {
        let name = format!("{}: {}", field.label(), action.title);
        self.edit_on_typing(ui, action, field);
        if self.draw_editor(ui, (action.id, field), &name) {
            return;
        }
        let (colors, today) = (theme::colors(ui), self.context.today);
        let ink = if action.is_closed() { colors.muted } else { colors.ink };
        let (shown, ink) = match (field, action.due) {
            (TypedField::Due, Some(day)) => (
                format_near_day(day, today),
                if action.is_overdue(today) { colors.bad.ink } else { ink },
            ),
            (TypedField::Due, None) => self.placeholder(ui, action, tr!("plan-set-due")),
            (TypedField::Cost, _) if action.cost.is_none() => ("–".to_owned(), colors.muted),
            _ => (field.text(action), ink),
        };
        if self.draw_button(ui, &name, &shown, ink).is_some_and(|it| it.clicked()) {
            self.begin_edit(action, field);
        }
    }

    /// Returns the text and colour of a missing value that an open action needs.
    fn placeholder(&self, ui: &Ui, action: &Action, request: &str) -> (String, Color32) {
        if self.may_plan && !action.is_closed() {
            (request.to_owned(), theme::colors(ui).accent)
        } else {
            ("–".to_owned(), theme::colors(ui).muted)
        }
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

    pub(super) fn draw_owner(&mut self, ui: &mut Ui, action: &Action) {
        let (workspace, name) =
            (self.context.workspace, format!("{}: {}", tr!("plan-owner"), action.title));
        ui.horizontal_top(|ui| {
            if let Some((_, early)) =
                self.cx.drafts.page.typed_action.take_if(|it| it.0 == action.id)
            {
                cell::type_into(ui, early);
            }
            self.edit_on_typing(ui, action, TypedField::Owner);
            if self.draw_editor(ui, (action.id, TypedField::Owner), &name) {
                return;
            }
            if let Some(ActionAssignee::Member(id)) = action.owner {
                let person = labels::member_label(workspace, id);
                let margin = egui::Margin { left: cell::PADDING, top: 2, ..egui::Margin::ZERO };
                let badge = PersonBadge { name: &person.name, seniority: person.seniority };
                egui::Frame::new()
                    .inner_margin(margin)
                    .show(ui, |ui| people::avatar(ui, badge, 24.0));
            }
            let (shown, ink) = match &action.owner {
                Some(it) => (labels::action_owner(workspace, it), theme::colors(ui).ink),
                None => self.placeholder(ui, action, tr!("plan-set-owner")),
            };
            if let Some(button) = self.draw_button(ui, &name, &shown, ink) {
                draw_menu(ui, button, &name, |ui| self.draw_owners(ui, action));
            }
        });
    }

    fn draw_owners(&mut self, ui: &mut Ui, action: &Action) {
        let mut owner = action.owner.clone();
        for it in list_owners(self.context.workspace, self.context.plan()) {
            let name = labels::action_owner(self.context.workspace, &it);
            picker::value_entry(ui, &mut owner, Some(it), &name);
        }
        picker::value_entry(ui, &mut owner, None, tr!("plan-owner-nobody"));
        if picker::list_entry(ui, false, tr!("plan-owner-else")).clicked() {
            self.begin_edit(action, TypedField::Owner);
        }
        if owner != action.owner {
            self.cx
                .commit(&self.context.change_actions(vec![(action.id, ActionEntry::Owner(owner))]));
        }
    }

    /// Draws the menu at the end of a row: the details of `action`, and then the `changes` if the user may plan.
    pub(super) fn draw_row_menu(
        &mut self,
        ui: &mut Ui,
        action: &Action,
        changes: impl FnOnce(&mut Self, &mut Ui),
    ) {
        let name = tr!("collect-more-for", name = &action.title);
        popup::show(&Button::icon_only(theme::icon::ELLIPSIS, &name).ui(ui), |ui| {
            if picker::list_entry(ui, false, tr!("plan-details")).clicked() {
                self.cx.drafts.page.open(self.context.workspace.id, action);
            }
            if self.may_plan {
                changes(self, ui);
            }
        });
    }

    /// Returns whether the title of a new routine is being typed.
    pub(super) fn has_new_routine(&mut self) -> bool {
        self.edits().values().filter_map(|it| it.new_row.as_ref()).any(|it| it.finding.is_none())
    }

    /// Lets typing replace the value of the focused cell, as in a spreadsheet.
    fn edit_on_typing(&mut self, ui: &Ui, action: &Action, field: TypedField) {
        if cell::is_typed_into(ui) && !self.edits().contains_key(&(action.id, field)) {
            self.begin_edit(action, field);
        }
    }

    fn begin_edit(&mut self, action: &Action, field: TypedField) {
        let typed = field.text(action);
        self.edits().insert(
            (action.id, field),
            CellEdit { original: typed.clone(), typed, ..CellEdit::default() },
        );
    }

    /// Adds a row in which the title is typed.
    pub(super) fn begin_row(&mut self, mut row: NewRow) {
        let suggested = row.entries.extract_if(.., |it| matches!(it, ActionEntry::Title(_))).next();
        let typed = if let Some(ActionEntry::Title(it)) = suggested { it } else { String::new() };
        let edit = CellEdit { typed, new_row: Some(row), ..CellEdit::default() };
        match new_action_id() {
            Ok(id) => drop(self.edits().insert((id, TypedField::Title), edit)),
            Err(err) => self.cx.show_error(&err.into()),
        }
    }

    /// Draws the unsaved rows below `finding`, or below the routines.
    pub(super) fn draw_new_rows(&mut self, ui: &mut Ui, finding: Option<&Name>) {
        let is_here =
            |it: &CellEdit| it.new_row.as_ref().is_some_and(|it| it.finding.as_ref() == finding);
        let keys: Vec<_> = self.edits().iter().filter(|it| is_here(it.1)).map(|it| *it.0).collect();
        for key in keys {
            grid::wide_row(ui, key.0, |ui| {
                ui.horizontal(|ui| {
                    ui.add_space(theme::ROW);
                    self.draw_editor(ui, key, tr!("plan-what"));
                });
            });
            self.draw_problems(ui, key.0);
        }
    }

    /// Draws the reasons why input in the row of `action` isn't saved.
    pub(super) fn draw_problems(&mut self, ui: &mut Ui, action: ActionId) {
        let edits = self.edits().iter().filter(|it| it.0.0 == action);
        for problem in edits.filter_map(|it| it.1.problem.as_ref()) {
            let sentence = RichText::new(problem).small().color(theme::colors(ui).bad.ink);
            ui.with_layout(egui::Layout::top_down(egui::Align::Max), |ui| {
                grid::padded(ui, |ui| text::announce(&ui.label(sentence), problem));
            });
        }
    }

    /// Draws the editor of a cell, and saves it when it is left. Returns `false` if the cell isn't being edited.
    fn draw_editor(&mut self, ui: &mut Ui, key: (ActionId, TypedField), name: &str) -> bool {
        let Some(mut edit) = self.edits().remove(&key) else { return false };
        let has_appeared = !std::mem::replace(&mut edit.was_drawn, true);
        if has_appeared {
            cell::focus_editor(ui, &edit.typed);
        }
        let field = cell::editor(ui, name, key.1.hint(), &mut edit.typed);
        // The click that opened the field was outside of it, and would take its focus away.
        if has_appeared && !cell::is_typed_into(ui) {
            cell::focus_editor(ui, &edit.typed);
        }
        edit.problem.take_if(|_| field.changed());
        if edit.typed != edit.original {
            dialog::mark_unsaved_text(ui);
        }
        let has_focus = ui.memory(|it| it.has_focus(field.id));
        let [is_entered, is_cancelled] = [Key::Enter, Key::Escape]
            .map(|key| !has_appeared && field.lost_focus() && ui.input(|it| it.key_pressed(key)));
        let is_new = edit.new_row.is_some();
        if is_cancelled {
            ui.ctx().request_repaint();
        } else if has_focus || (edit.problem.is_some() && !is_entered) {
            self.edits().insert(key, edit);
        } else {
            let adds_row = is_new && !edit.typed.trim().is_empty();
            self.save(key, edit);
            let goes_on =
                is_entered || ui.input(|it| it.key_pressed(Key::Tab) && !it.modifiers.shift);
            if adds_row && goes_on && !self.edits().contains_key(&key) {
                self.cx.drafts.page.typed_action = Some((key.0, String::new()));
            }
            ui.ctx().request_repaint();
        }
        if (is_entered || is_cancelled) && (!is_new || self.edits().contains_key(&key)) {
            field.request_focus();
        }
        true
    }

    /// Saves `edit`, or keeps it with the reason why that isn't possible.
    fn save(&mut self, key: (ActionId, TypedField), edit: CellEdit) {
        if edit.typed.trim() == edit.original {
            return;
        }
        match self.prepare_edit(key.0, key.1, &edit) {
            Ok(changeset) => self.cx.commit_confirmed(changeset),
            Err(problem) => {
                drop(self.edits().insert(key, CellEdit { problem: Some(problem), ..edit }));
            }
        }
    }

    fn prepare_edit(
        &self,
        id: ActionId,
        field: TypedField,
        edit: &CellEdit,
    ) -> Result<Changeset, String> {
        let mut entries = vec![(id, field.parse(self.context, &edit.typed)?)];
        entries.extend(edit.new_row.iter().flat_map(|it| &it.entries).map(|it| (id, it.clone())));
        let review = edit.new_row.as_ref().and_then(|it| it.review);
        self.cx.prepare(&ChangeActions { review, ..self.context.change_actions(entries) })
    }

    /// Saves the cells that were being edited when the user left the page.
    pub(super) fn save_all(&mut self) {
        let left: Vec<_> = self.edits().extract_if(.., |_, it| it.problem.is_none()).collect();
        for (key, edit) in left {
            self.save(key, edit);
            if let Some(problem) = self.edits().get(&key).and_then(|it| it.problem.clone()) {
                self.cx.show_warning(tr!("shell-no-change"), &problem);
            }
        }
    }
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
