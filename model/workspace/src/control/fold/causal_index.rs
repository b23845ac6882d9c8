//! Causal order of operations: tells whether one follows from another, without walking the graph of
//! parents.
//!
//! The operations are laid out in chains. In each chain, every operation follows from the one
//! before it. An operation stores how many operations of every other chain precede it. In
//! `a ← b ← c`, with a fork `a ← d` and a merge `m` of `c` and `d`, the chains are `a b c m` and
//! `d`; `m` stores that one operation of the second chain precedes it.
//!
//! An operation that merely continues a chain has the same counts as its parent, so both share one
//! map.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::EnvelopeId;

use super::order::WaitingOperations;
use crate::control::op::ControlEntry;

/// The causal order of the operations added so far.
#[derive(Debug, Default)]
pub(crate) struct CausalIndex {
    nodes: BTreeMap<EnvelopeId, CausalPosition>,
    chain_lengths: Vec<usize>,
}

#[derive(Debug, Clone)]
struct CausalPosition {
    chain: usize,
    /// Place in its chain, from 0.
    index: usize,
    /// Number of operations of each other chain that precede this one; chains without any are left
    /// out.
    ancestor_counts: Arc<BTreeMap<usize, usize>>,
}

impl CausalIndex {
    /// Indexes every operation whose ancestors are all here.
    pub(crate) fn new(entries: &BTreeMap<EnvelopeId, ControlEntry>) -> Self {
        let mut past = Self::default();
        for id in WaitingOperations::causal_order(entries) {
            let Some(entry) = entries.get(&id) else { continue };
            past.add_operation(id, &entry.body.parents);
        }
        past
    }

    /// Adds `id`, whose `parents` were all added before.
    pub(crate) fn add_operation(&mut self, id: EnvelopeId, parents: &[EnvelopeId]) {
        let parents: Vec<CausalPosition> =
            parents.iter().filter_map(|it| self.nodes.get(it)).cloned().collect();
        // The operation continues the chain of a parent that is the last of its chain. Otherwise it
        // begins a new chain.
        let chain_end =
            parents.iter().find(|it| self.chain_lengths.get(it.chain) == Some(&(it.index + 1)));
        let (chain, index) =
            chain_end.map_or((self.chain_lengths.len(), 0), |it| (it.chain, it.index + 1));
        let ancestor_counts = match parents.as_slice() {
            [only] if chain_end.is_some() => Arc::clone(&only.ancestor_counts),
            _ => Arc::new(join_positions(&parents, chain)),
        };
        match self.chain_lengths.get_mut(chain) {
            Some(length) => *length = index + 1,
            None => self.chain_lengths.push(1),
        }
        self.nodes.insert(id, CausalPosition { chain, index, ancestor_counts });
    }

    /// Returns whether `earlier` is `later` or one of its ancestors.
    pub(crate) fn includes(&self, later: EnvelopeId, earlier: EnvelopeId) -> bool {
        let (Some(later), Some(earlier)) = (self.nodes.get(&later), self.nodes.get(&earlier))
        else {
            return false;
        };
        if later.chain == earlier.chain {
            earlier.index <= later.index
        } else {
            later.ancestor_counts.get(&earlier.chain).is_some_and(|it| earlier.index < *it)
        }
    }
}

/// Returns how many operations of each chain are among `parents` or precede them, except for
/// `own_chain`.
fn join_positions(parents: &[CausalPosition], own_chain: usize) -> BTreeMap<usize, usize> {
    let mut joined: BTreeMap<usize, usize> = BTreeMap::new();
    for parent in parents {
        let ancestor_counts =
            parent.ancestor_counts.iter().map(|(chain, length)| (*chain, *length));
        for (chain, length) in ancestor_counts.chain([(parent.chain, parent.index + 1)]) {
            let longest = joined.entry(chain).or_default();
            *longest = length.max(*longest);
        }
    }
    joined.remove(&own_chain);
    joined
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn id(number: usize) -> EnvelopeId {
        EnvelopeId::from_bytes(*blake3::hash(&number.to_le_bytes()).as_bytes())
    }

    /// Returns whether `earlier` is `later` or one of its ancestors, by walking over all parents.
    fn reaches(parents: &[Vec<usize>], later: usize, earlier: usize) -> bool {
        later == earlier || parents[later].iter().any(|it| reaches(parents, *it, earlier))
    }

    proptest! {
        #[test]
        fn the_index_agrees_with_a_walk_over_all_parents(
            picks in prop::collection::vec(prop::collection::vec(any::<prop::sample::Index>(), 0..3), 1..14)
        ) {
            let mut parents: Vec<Vec<usize>> = Vec::new();
            let mut past = CausalIndex::default();
            for (number, picks) in picks.iter().enumerate() {
                let chosen: Vec<usize> =
                    if number == 0 { vec![] } else { picks.iter().map(|it| it.index(number)).collect() };
                past.add_operation(id(number), &chosen.iter().map(|it| id(*it)).collect::<Vec<_>>());
                parents.push(chosen);
            }
            for later in 0..parents.len() {
                for earlier in 0..parents.len() {
                    prop_assert_eq!(
                        past.includes(id(later), id(earlier)),
                        reaches(&parents, later, earlier),
                        "{} after {} in {:?}", later, earlier, parents
                    );
                }
            }
        }
    }
}
