//! Translates the framework texts in the node's state to the language of the window.

use std::sync::Arc;

use muster_core::text::{
    i18n::Locale,
    workspace_language::{TranslatedWorkspace, translate_workspace},
};
use muster_sync::node::state::{NodeState, SyncedWorkspace};

/// Translates framework texts, and keeps the last translation.
#[derive(Debug, Default)]
pub(super) struct FrameworkTranslator {
    last: Option<TranslatedState>,
}

/// A state of the node and its translation.
#[derive(Debug)]
struct TranslatedState {
    language: &'static str,
    original: Arc<NodeState>,
    translation: Arc<NodeState>,
}

impl FrameworkTranslator {
    /// Returns `original` with framework texts in the language of `locale`. Only what changed since
    /// the last call is translated.
    pub(super) fn translate(&mut self, original: Arc<NodeState>, locale: Locale) -> Arc<NodeState> {
        let language = locale.code();
        if language == Locale::English.code() {
            // The node's state is in English already.
            self.last = None;
            return original;
        }
        let last = self.last.take().filter(|it| it.language == language);
        let translated = match last {
            Some(last) if Arc::ptr_eq(&last.original, &original) => last,
            last => TranslatedState::new(original, language, last.as_ref()),
        };
        Arc::clone(&self.last.insert(translated).translation)
    }
}

impl TranslatedState {
    fn new(original: Arc<NodeState>, language: &'static str, last: Option<&Self>) -> Self {
        let mut translation = NodeState::clone(&original);
        for (id, synced) in &mut translation.workspaces {
            let last = last.and_then(|it| {
                let original = &it.original.workspaces.get(id)?.workspace;
                let translation = &it.translation.workspaces.get(id)?.workspace;
                Some(TranslatedWorkspace { original, translation })
            });
            let workspace =
                synced.workspace.reworded(translate_workspace(&synced.workspace, language, last));
            *synced = Arc::new(SyncedWorkspace { workspace, sync: synced.sync.clone() });
        }
        Self { language, original, translation: Arc::new(translation) }
    }
}
