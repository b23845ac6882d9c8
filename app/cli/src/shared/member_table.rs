//! Prints members as a table.

use muster_base::names::is_same_name;
use muster_core::{people::member::MemberView, text::labels};
use muster_model::{control::Member, snapshot::Workspace};

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Prints the wanted members, and a line for names that can be confused. Returns their views.
pub(crate) fn print(
    session: &CliSession,
    is_wanted: impl Fn(&MemberView) -> bool,
    out: &mut CliOutput,
) -> Result<Vec<MemberView>, Failure> {
    let synced = session.synced_workspace()?;
    let review = find::review(&synced.workspace, session.review_name()).ok();
    let mut members = MemberView::all(&synced, review.as_deref());
    members.retain(is_wanted);
    let mut rows =
        vec![["name", "role", "questions", "devices", "seen"].map(str::to_owned).to_vec()];
    rows.extend(members.iter().map(to_row));
    out.table(&rows)?;
    out.notes(warn_of_namesakes(&synced.workspace))?;
    Ok(members)
}

fn to_row(member: &MemberView) -> Vec<String> {
    let MemberView { name, title, .. } = member;
    let devices: Vec<&str> = member.devices.iter().map(|it| it.name.as_str()).collect();
    vec![
        title.as_ref().map_or_else(|| name.clone(), |it| format!("{name}, {it}")),
        labels::role_within(member.role).to_owned(),
        member.questions.clone(),
        if member.guest { "guest".to_owned() } else { devices.join(", ") },
        member.presence.clone(),
    ]
}

/// Returns a warning for each name that several members have, and for names that look alike.
pub(crate) fn warn_of_namesakes(workspace: &Workspace) -> Vec<String> {
    let current_members: Vec<&Member> =
        workspace.members.values().filter(|it| it.removed.is_none()).collect();
    let mut warnings = Vec::new();
    for member in &current_members {
        let mut namesakes =
            current_members.iter().filter(|it| is_same_name(&it.name, &member.name));
        let n = namesakes.clone().count();
        // The warning is about all of them, so it is given for the first one only.
        if n > 1 && namesakes.next().is_some_and(|it| it.id == member.id) {
            let name = &member.name;
            let id = member.id.short();
            warnings.push(format!(
                "{n} members are called {name}. Tell them apart: `muster member edit {id} --name NAME`"
            ));
        }
    }
    let lookalikes = workspace.lookalikes(|it| it.removed.is_none());
    for (earlier, later) in
        lookalikes.into_iter().filter(|(one, other)| !is_same_name(&one.name, &other.name))
    {
        let sentence = labels::describe_lookalike(earlier, later);
        let id = later.id.short();
        warnings
            .push(format!("{sentence}. Tell them apart: `muster member edit {id} --name NAME`"));
    }
    warnings
}
