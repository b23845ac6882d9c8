//! The order of the envelopes in each device's log.
//!
//! A log is a chain, unless it has *forked* because a backup was restored or a machine was cloned.
//! One branch of each log, the *trunk*, is kept as a list of ids, which takes a quarter of the
//! memory of a map.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::{DeviceId, EnvelopeId};

/// The place of an envelope in its author's log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogLink {
    /// The device whose log it is.
    pub author: DeviceId,
    /// Number in the log, from 1.
    pub seq: u32,
    pub envelope: EnvelopeId,
    /// The envelope that the author wrote directly before. It is ignored if `seq` is 1.
    pub previous: EnvelopeId,
}

#[derive(Debug, Clone, Default)]
pub(super) struct LogOrder {
    logs: BTreeMap<DeviceId, Arc<DeviceLog>>,
}

#[derive(Debug, Clone, Default)]
struct DeviceLog {
    /// Envelopes number 1, 2, 3 and so on; each follows the one before it.
    trunk: Vec<EnvelopeId>,
    /// Envelopes that didn't continue the trunk when they were added, each with its number and its
    /// predecessor.
    branches: BTreeMap<EnvelopeId, (u32, EnvelopeId)>,
}

impl LogOrder {
    /// Adds an envelope, in any order. Returns whether it is new.
    pub(super) fn add_link(&mut self, link: LogLink) -> bool {
        let LogLink { author, seq, envelope, previous } = link;
        if self.contains(author, seq, envelope) {
            return false;
        }
        let log = Arc::make_mut(self.logs.entry(author).or_default());
        let is_next = trunk_index(seq) == Some(log.trunk.len());
        if is_next && log.trunk.last().is_none_or(|it| *it == previous) {
            log.trunk.push(envelope);
        } else {
            log.branches.insert(envelope, (seq, previous));
        }
        true
    }

    /// Returns whether `envelope` was added as number `seq` of `author`.
    pub(super) fn contains(&self, author: DeviceId, seq: u32, envelope: EnvelopeId) -> bool {
        self.logs.get(&author).is_some_and(|log| {
            trunk_index(seq).and_then(|it| log.trunk.get(it)) == Some(&envelope)
                || log.branches.get(&envelope).is_some_and(|(number, _)| *number == seq)
        })
    }

    /// Returns the first `length` envelopes of `device`, as far as they are here.
    pub(super) fn log_start(&self, device: DeviceId, length: u32) -> BTreeSet<EnvelopeId> {
        let trunk = self.logs.get(&device).into_iter().flat_map(|it| &it.trunk);
        trunk.copied().take(usize::try_from(length).unwrap_or(usize::MAX)).collect()
    }

    /// Returns the log of `device` up to `heads`, as far as it is here.
    pub(super) fn log_until(&self, device: DeviceId, heads: &[EnvelopeId]) -> BTreeSet<EnvelopeId> {
        let Some(log) = self.logs.get(&device) else { return BTreeSet::new() };
        let mut in_branches = BTreeSet::new();
        let mut others = BTreeSet::new();
        let mut to_visit = heads.to_vec();
        while let Some(id) = to_visit.pop() {
            match log.branches.get(&id) {
                Some((_, previous)) => to_visit.extend(in_branches.insert(id).then_some(*previous)),
                None => drop(others.insert(id)),
            }
        }
        let last_in_trunk = log.trunk.iter().rposition(|it| others.contains(it));
        let trunk = last_in_trunk.and_then(|it| log.trunk.get(..=it)).unwrap_or_default();
        trunk.iter().copied().chain(in_branches).collect()
    }
}

fn trunk_index(seq: u32) -> Option<usize> {
    usize::try_from(seq).ok()?.checked_sub(1)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const AUTHOR: DeviceId = DeviceId::from_bytes([9; 32]);

    fn id(number: u8) -> EnvelopeId {
        EnvelopeId::from_bytes([number; 32])
    }

    /// Returns the log 1 2 3 4, with a branch 5 6 that follows 2.
    fn forked_log() -> Vec<LogLink> {
        let link = |[seq, envelope, previous]: [u8; 3]| LogLink {
            author: AUTHOR,
            seq: seq.into(),
            envelope: id(envelope),
            previous: id(previous),
        };
        [[1, 1, 0], [2, 2, 1], [3, 3, 2], [4, 4, 3], [3, 5, 2], [4, 6, 5]].map(link).into()
    }

    proptest! {
        #[test]
        fn a_forked_log_is_the_same_in_any_order_of_arrival(
            links in Just(forked_log()).prop_shuffle(),
        ) {
            let mut order = LogOrder::default();
            prop_assert!(links.iter().all(|it| order.add_link(*it)));
            prop_assert!(!links.iter().any(|it| order.add_link(*it)));
            prop_assert!(order.contains(AUTHOR, 3, id(5)) && !order.contains(AUTHOR, 4, id(5)));
            prop_assert_eq!(order.log_until(AUTHOR, &[id(6)]), [1, 2, 5, 6].map(id).into());
            prop_assert_eq!(order.log_until(AUTHOR, &[id(3), id(7)]), [1, 2, 3].map(id).into());
        }
    }
}
