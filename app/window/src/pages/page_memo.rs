//! Caches the model of a page, so that it isn't rebuilt in every frame.

use std::sync::Arc;

use muster_sync::node::state::SyncedWorkspace;
use muster_view::text::i18n::{self, Locale};

/// The model of a page, computed from a workspace and a further key.
#[derive(Debug)]
pub struct PageMemo<K, V>(Option<CachedModel<K, V>>);

/// A computed model, with its inputs and language.
#[derive(Debug)]
struct CachedModel<K, V> {
    workspace: Arc<SyncedWorkspace>,
    key: K,
    locale: Locale,
    model: Arc<V>,
}

impl<K, V> Default for PageMemo<K, V> {
    fn default() -> Self {
        Self(None)
    }
}

impl<K: PartialEq, V> PageMemo<K, V> {
    /// Returns the cached model, or computes it if an input changed.
    pub fn get_or_compute(
        &mut self,
        workspace: &Arc<SyncedWorkspace>,
        key: K,
        compute: impl FnOnce() -> V,
    ) -> Arc<V> {
        let locale = i18n::current_locale();
        if let Some(cached) = &self.0
            && Arc::ptr_eq(&cached.workspace, workspace)
            && cached.key == key
            && cached.locale == locale
        {
            return Arc::clone(&cached.model);
        }
        let (workspace, model) = (Arc::clone(workspace), Arc::new(compute()));
        self.0 = Some(CachedModel { workspace, key, locale, model: Arc::clone(&model) });
        model
    }
}
