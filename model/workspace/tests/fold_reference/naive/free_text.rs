//! Second implementation of the rules: orders to erase free text.

use muster_model::control::op::Role;

use super::{Author, ReferenceFold, authors::Denial};
use crate::history::{DEVICES, Device, OpIndex};

impl ReferenceFold<'_> {
    /// Withdraws a text. Below owner, that holds only if the author wrote it, or recorded it for
    /// `whose`.
    pub(super) fn withdraw_free_text(
        &mut self,
        index: OpIndex,
        review: OpIndex,
        whose: Device,
        text: u8,
    ) -> Option<()> {
        let by = self.entries[index].by;
        let person = self.person_index(whose)?;
        let is_own = self.person_of(by) == Some(person);
        let is_respondent =
            self.people[person].role < Role::Facilitator && !self.people[person].is_guest;
        let role = match self.check_author(index) {
            Ok(author) if is_own || author.role >= Role::Facilitator => author.role,
            Err(Denial::Removed) if is_own && is_respondent => Role::Respondent,
            _ => return None,
        };
        self.reviews.get(&review)?;
        for device in 0..DEVICES {
            let is_recorded =
                self.person_of(device) == Some(person) && self.user_of(device) == self.user_of(by);
            if role == Role::Owner || self.person_of(device) == self.user_of(by) || is_recorded {
                self.withdrawn.insert((text, device));
            }
        }
        Some(())
    }

    pub(super) fn erase_notes(&mut self, author: Author, review: OpIndex, text: u8) -> Option<()> {
        author.require(Role::Owner)?;
        self.reviews.get(&review)?;
        self.withdrawn.extend((0..DEVICES).map(|it| (text, it)));
        Some(())
    }

    pub(super) fn erase_person(&mut self, author: Author, whose: Device) -> Option<()> {
        author.require(Role::Owner)?;
        self.people[self.person_index(whose)?].removed?;
        self.erased.insert(whose);
        Some(())
    }
}
