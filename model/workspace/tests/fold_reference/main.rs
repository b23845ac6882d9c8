//! Compares two implementations of the rules by which a workspace computes its members, invitations
//! and reviews from the signed operations of its devices.
//!
//! One is `muster_model::control::fold_history`, the other one is written for this test, as simply
//! as possible (`naive`). Both read the same random histories of twelve people (`history`);
//! `MUSTER_CASES` sets how many. If the results differ, the history is printed with `ChooseSide` in
//! place of the operations that don't matter.

#[cfg(test)]
mod agreement;
#[cfg(test)]
#[expect(clippy::too_many_lines, reason = "one arm for each operation")]
mod control_entries;
#[cfg(test)]
#[expect(clippy::too_many_lines, reason = "one arm for each operation")]
mod history;
#[cfg(test)]
#[expect(
    clippy::needless_pass_by_value,
    clippy::wildcard_enum_match_arm,
    reason = "one arm for each operation, and most of the rules are about few operations"
)]
mod naive;
#[cfg(test)]
mod summary;
