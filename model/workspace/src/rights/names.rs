//! The rules for a name or title.

use muster_base::names::is_reserved_name;

use super::refusal::{LONGEST_NAME, NamedItem, Refusal};
use crate::{control::op::RenameTarget, snapshot::Workspace};

/// Returns `name` without spaces around it, or refuses it. Only a scope may be empty.
pub fn checked_name(name: &str, what: NamedItem) -> Result<String, Refusal> {
    let name = name.trim();
    let is_missing = name.is_empty() && what != NamedItem::Scope;
    if is_missing || name.chars().count() > LONGEST_NAME || name.chars().any(char::is_control) {
        return Err(Refusal::BadName { what, most: LONGEST_NAME });
    }
    if what == NamedItem::Member && is_reserved_name(name) {
        return Err(Refusal::OwnName { name: name.to_owned() });
    }
    Ok(name.to_owned())
}

impl Workspace {
    /// Returns `name` as it is stored for `target`, or refuses it because it is invalid or taken.
    pub fn checked_new_name(&self, target: RenameTarget, name: &str) -> Result<String, Refusal> {
        let what = match target {
            RenameTarget::Workspace => NamedItem::Workspace,
            RenameTarget::Member(_) => NamedItem::Member,
            RenameTarget::Device(_) => NamedItem::Device,
            RenameTarget::Assessment(_) => NamedItem::Assessment,
            RenameTarget::Scope(_) => NamedItem::Scope,
            RenameTarget::Review(_) => NamedItem::Review,
        };
        let name = checked_name(name, what)?;
        if self.is_taken(target, &name) { Err(Refusal::name_taken(what, &name)) } else { Ok(name) }
    }
}
