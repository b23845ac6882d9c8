//! Comparison of two sorted maps in one pass.

use std::{cmp::Ordering, collections::BTreeMap};

/// Returns the keys whose values differ between the two maps, in order. `differs` is called once
/// for each key of either map, with the values that they have for it.
pub fn differing_keys<'a, K: Ord, V>(
    one: &'a BTreeMap<K, V>,
    other: &'a BTreeMap<K, V>,
    mut differs: impl FnMut(Option<&'a V>, Option<&'a V>) -> bool + 'a,
) -> impl Iterator<Item = &'a K> {
    let mut entries = one.iter().peekable();
    let mut other_entries = other.iter().peekable();
    std::iter::from_fn(move || {
        loop {
            let order = match (entries.peek(), other_entries.peek()) {
                (Some((key, _)), Some((other_key, _))) => key.cmp(other_key),
                (Some(_), None) => Ordering::Less,
                (None, Some(_)) => Ordering::Greater,
                (None, None) => return None,
            };
            // The lower key comes next. If both maps have it, both move on.
            let entry = if order.is_le() { entries.next() } else { None };
            let other_entry = if order.is_ge() { other_entries.next() } else { None };
            let (key, _) = entry.or(other_entry)?;
            if differs(entry.map(|(_, value)| value), other_entry.map(|(_, value)| value)) {
                return Some(key);
            }
        }
    })
}

#[cfg(test)]
mod tests;
