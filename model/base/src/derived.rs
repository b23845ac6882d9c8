//! Values that are computed when they are first used.

use std::{
    fmt,
    ops::{Deref, DerefMut},
    sync::{Arc, LazyLock},
};

type ComputeValue<T> = Box<dyn FnOnce() -> T + Send>;

/// A value that follows from other fields of the same struct and is computed on first use. Clones
/// share it.
///
/// Two derived values always compare as equal, so that comparing two such structs compares only the
/// other fields.
pub struct DerivedValue<T>(Arc<LazyLock<T, ComputeValue<T>>>);

impl<T> DerivedValue<T> {
    /// Creates a value that `compute` returns on first use.
    pub fn new(compute: impl FnOnce() -> T + Send + 'static) -> Self {
        Self(Arc::new(LazyLock::new(Box::new(compute))))
    }
}

impl<T: Send + 'static> From<T> for DerivedValue<T> {
    fn from(value: T) -> Self {
        Self::new(move || value)
    }
}

impl<T: Default + 'static> Default for DerivedValue<T> {
    fn default() -> Self {
        Self::new(T::default)
    }
}

impl<T> Clone for DerivedValue<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T> Deref for DerivedValue<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> PartialEq for DerivedValue<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> fmt::Debug for DerivedValue<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DerivedValue")
    }
}

/// A value that may still have to be loaded. Reading, changing, comparing or printing it loads it.
#[derive(Clone)]
pub enum Lazy<T> {
    Ready(T),
    /// Clones share the loaded value.
    OnDemand(DerivedValue<T>),
}

impl<T> Lazy<T> {
    /// Creates a value that `load` returns on first use.
    pub fn new(load: impl FnOnce() -> T + Send + 'static) -> Self {
        Self::OnDemand(DerivedValue::new(load))
    }

    pub fn is_loaded(&self) -> bool {
        match self {
            Self::Ready(_) => true,
            Self::OnDemand(value) => LazyLock::get(&value.0).is_some(),
        }
    }
}

impl<T: Clone + Send + Sync + 'static> Lazy<T> {
    /// Returns a copy to which `change` is applied, without loading the value.
    #[must_use]
    pub fn changed(&self, change: impl FnOnce(&mut T) + Send + 'static) -> Self {
        let original = self.clone();
        let load = move || {
            let mut value = T::clone(&original);
            change(&mut value);
            value
        };
        if self.is_loaded() { Self::Ready(load()) } else { Self::new(load) }
    }
}

impl<T> From<T> for Lazy<T> {
    fn from(value: T) -> Self {
        Self::Ready(value)
    }
}

impl<T> Deref for Lazy<T> {
    type Target = T;

    fn deref(&self) -> &T {
        match self {
            Self::Ready(value) => value,
            Self::OnDemand(value) => value,
        }
    }
}

impl<T: Clone> DerefMut for Lazy<T> {
    fn deref_mut(&mut self) -> &mut T {
        loop {
            match self {
                Self::Ready(value) => return value,
                Self::OnDemand(shared) => *self = Self::Ready(T::clone(shared)),
            }
        }
    }
}

impl<T: PartialEq> PartialEq for Lazy<T> {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl<T: fmt::Debug> fmt::Debug for Lazy<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        T::fmt(self, f)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    #[test]
    fn the_value_is_computed_once_and_only_if_it_is_used() {
        let calls = Arc::new(AtomicUsize::new(0));
        let counted = Arc::clone(&calls);
        let value = DerivedValue::new(move || counted.fetch_add(1, Ordering::Relaxed));
        let clone = value.clone();
        assert_eq!(value, clone);
        assert_eq!(calls.load(Ordering::Relaxed), 0);
        assert_eq!((*value, *clone), (0, 0));
        assert_eq!(calls.load(Ordering::Relaxed), 1);
    }
}
