//! Section of Devices and exchange that sets the team of each member.
//!
//! Some frameworks combine the answers within a team first, so that each team counts once, whatever its size.

use std::collections::BTreeMap;

use egui::Ui;
use muster_model::{ids::MemberId, intent::SetTeam, rights::Permission, workspace::Workspace};
use muster_view::text::{i18n::tr, labels};

use crate::{
    collect::Drafts,
    page::PageContext,
    theme,
    widgets::{Button, card, dialog, feedback, field, layout::section, table, text},
};

/// Names of teams, as typed for each member.
#[derive(Debug, Default)]
pub struct TeamsDraft(BTreeMap<MemberId, TeamInput>);

#[derive(Debug, Default)]
struct TeamInput {
    /// Text in the field.
    typed: String,
    /// The saved name that the text was based on.
    saved: String,
}

/// A member and their team.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TeamRow {
    /// The member.
    pub person: labels::PersonLabel,
    /// Name of their team; empty for none.
    pub team: String,
    /// Conflicting values, as a sentence; empty if there are none.
    pub conflicting_values: String,
}

/// Returns all members with their teams.
pub fn team_rows(workspace: &Workspace) -> Vec<TeamRow> {
    let row = |person: labels::PersonLabel| {
        let member = workspace.members.get(&person.id);
        let conflicting_values = member
            .into_iter()
            .flat_map(muster_model::workspace::Member::conflicting_teams)
            .map(|it| {
                let name = if it.name.is_empty() { tr!("people-team-none") } else { &it.name };
                tr!(
                    "people-team-by",
                    team = name,
                    name = labels::member_label(workspace, it.by).name
                )
            });
        let conflicting_values: Vec<String> = conflicting_values.collect();
        TeamRow {
            team: member.and_then(|it| it.team_name()).unwrap_or_default().to_owned(),
            conflicting_values: if conflicting_values.is_empty() {
                String::new()
            } else {
                tr!("people-team-rivals", rivals = conflicting_values.join(", "))
            },
            person,
        }
    };
    labels::all_members(workspace).into_iter().map(row).collect()
}

/// Draws the teams, if there are any or a framework of the workspace counts them.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    let rows = team_rows(workspace);
    let counts_teams = workspace.frameworks.values().any(|it| it.counts_teams());
    if !counts_teams && rows.iter().all(|it| it.team.is_empty() && it.conflicting_values.is_empty())
    {
        return;
    }
    let why_not = cx.why_not(Permission::SetTeam);
    section(ui, tr!("people-teams"), |ui| {
        text::muted(
            ui,
            if counts_teams { tr!("people-teams-count") } else { tr!("people-teams-no-count") },
        );
        if let Some(reason) = &why_not {
            feedback::note_card(ui, tr!("people-teams-look"), reason);
        }
        ui.add_space(theme::XS);
        card(ui, |ui| {
            for row in &rows {
                ui.add_enabled_ui(why_not.is_none(), |ui| {
                    if let Some((member, team)) = draw_row(ui, &mut cx.drafts.devices.teams, row) {
                        cx.commit(&SetTeam { member, team });
                    }
                });
            }
        });
    });
}

/// Draws the team of one member. Returns the member with the new team if the user saves one.
fn draw_row(ui: &mut Ui, draft: &mut TeamsDraft, row: &TeamRow) -> Option<(MemberId, String)> {
    let mut request = None;
    let name_width = (ui.available_width() * 0.4).clamp(96.0, 240.0);
    let team_width = ui.available_width() - name_width;
    table::cells(ui, &[name_width, team_width], |ui, column| {
        if column == 0 {
            text::body(ui, &row.person.name);
            return;
        }
        ui.horizontal(|ui| {
            // If the saved team has changed, for example on another device, it replaces text that wasn't edited.
            let input = draft.0.entry(row.person.id).or_default();
            if input.saved != row.team {
                if input.typed == input.saved {
                    row.team.clone_into(&mut input.typed);
                }
                row.team.clone_into(&mut input.saved);
            }
            let label = tr!("people-team-of", name = &row.person.name);
            let width = (ui.available_width() - 88.0).clamp(72.0, 220.0);
            let hint = tr!("people-team-empty");
            let field = field::bare(ui, &label, hint, width, &mut input.typed);
            let is_entered = field.lost_focus() && ui.input(|it| it.key_pressed(egui::Key::Enter));
            let team = input.typed.trim().to_owned();
            if team != row.team {
                dialog::mark_unsaved_text(ui);
            }
            let is_unchanged = team == row.team && row.conflicting_values.is_empty();
            let why_not = is_unchanged.then_some(tr!("people-team-same"));
            let label = tr!("people-team-note-of", name = &row.person.name);
            let pressed = Button::secondary(tr!("people-team-note"))
                .name(&label)
                .why_not(why_not)
                .ui(ui)
                .clicked();
            if (pressed || is_entered) && why_not.is_none() {
                request = Some((row.person.id, team));
            }
        });
        text::optional(ui, text::small, &row.conflicting_values);
    });
    request
}
