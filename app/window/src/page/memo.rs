//! Caches the model of a page, so that it isn't rebuilt in every frame.

use std::sync::Arc;

use muster_core::text::i18n::{self, Locale};
use muster_sync::node::state::SyncedWorkspace;

use crate::task::Task;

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
        let workspace = Arc::clone(workspace);
        let model = Arc::new(compute());
        self.0 = Some(CachedModel { workspace, key, locale, model: Arc::clone(&model) });
        model
    }
}

/// A model that takes too long for a frame, so that it is computed on a background thread.
#[derive(Debug)]
pub struct BackgroundMemo<K, V> {
    /// The model is missing if its thread failed.
    latest: Option<(K, Option<Arc<V>>)>,
    running: Option<(K, Task<V, String>)>,
}

impl<K, V> Default for BackgroundMemo<K, V> {
    fn default() -> Self {
        Self { latest: None, running: None }
    }
}

impl<K: PartialEq, V: Send + 'static> BackgroundMemo<K, V> {
    /// Begins to compute the model for `key`, unless it is known or another one is being computed.
    pub fn update(
        &mut self,
        ctx: &egui::Context,
        key: K,
        compute: impl FnOnce() -> V + Send + 'static,
    ) {
        if let Some((key, mut task)) = self.running.take_if(|(_, task)| !task.poll().is_running()) {
            self.latest = Some((key, task.take_value().map(Arc::new)));
        }
        if let Some(latest) = self.latest.as_mut().filter(|(known, _)| *known == key) {
            // An equal key that shares its data with the next one makes the next comparison fast.
            latest.0 = key;
        } else if self.running.is_none() {
            self.running = Some((key, Task::spawn(ctx.clone(), move || Some(Ok(compute())))));
        }
    }

    /// Returns the model that was computed last, with its key. That may be an earlier key than the
    /// current one.
    pub fn latest(&self) -> Option<(&K, &Arc<V>)> {
        self.latest.as_ref().and_then(|(key, model)| Some((key, model.as_ref()?)))
    }
}
