//! Finds the next tiers and rungs that the organisation can reach, on a background thread.

use std::sync::Arc;

use egui::Ui;
use muster_model::{
    framework::Framework, scoring::ScoringInputs, setting::ReviewSettings, workspace::Review,
};
use muster_view::{
    review::NextGoals,
    text::i18n::{Locale, current_locale},
};

use crate::pages::files::{self, BackgroundTask};

/// The latest result, and the computation that is running.
#[derive(Debug, Default)]
pub(super) struct NextGoalsSearch {
    latest: Arc<NextGoals>,
    /// Inputs of `latest`.
    latest_key: Option<SearchKey>,
    running: Option<(SearchKey, BackgroundTask<NextGoals>)>,
}

/// Inputs of the computation. It is repeated only if these change.
#[derive(Debug, Clone, PartialEq)]
struct SearchKey {
    /// The goals contain names from the framework in this language.
    locale: Locale,
    framework: muster_model::ids::FrameworkHash,
    inputs: Arc<ScoringInputs>,
    settings: ReviewSettings,
}

impl NextGoalsSearch {
    /// Returns the latest result.
    pub(super) fn latest(&self) -> Arc<NextGoals> {
        Arc::clone(&self.latest)
    }

    /// Stores the result of a finished computation, and starts another one if answers or targets have changed.
    pub(super) fn update(&mut self, ui: &Ui, framework: &Arc<Framework>, review: &Arc<Review>) {
        let result = self.running.as_ref().and_then(|it| it.1.result());
        if let Some(result) = result
            && let Some((key, _)) = self.running.take()
        {
            self.latest = Arc::new(result.and_then(Result::ok).unwrap_or_default());
            self.latest_key = Some(key);
        }
        // Goals that were found earlier must not stay on screen for a review that has none.
        let (Some(inputs), false) = (&review.inputs, review.is_secret()) else {
            *self = Self::default();
            return;
        };
        let key = SearchKey {
            locale: current_locale(),
            framework: framework.hash(),
            inputs: Arc::clone(inputs),
            settings: review.settings.clone(),
        };
        if self.latest_key.as_ref() == Some(&key) || self.running.is_some() {
            return;
        }
        let (framework, review) = (Arc::clone(framework), Arc::clone(review));
        let compute = move || Some(Ok(NextGoals::new(&framework, &review)));
        self.running = Some((key, files::run_in_background(ui.ctx().clone(), compute)));
    }
}
