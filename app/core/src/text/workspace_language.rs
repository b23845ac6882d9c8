//! A workspace with framework texts in another language.
//!
//! **Invariant:** only texts differ. Ids, figures, hashes and fingerprints are those of the
//! workspace as it was computed.

use std::sync::Arc;

use muster_model::{
    control::ERASED_NAME,
    snapshot::{Review, Workspace},
};

use super::i18n::{Locale, tr, with_locale};

/// An earlier snapshot of a workspace and its translation, from which unchanged parts are reused.
#[derive(Debug, Clone, Copy)]
pub struct TranslatedWorkspace<'a> {
    /// The workspace as it was computed.
    pub original: &'a Workspace,
    /// The same workspace in the other language.
    pub translation: &'a Workspace,
}

/// Returns `workspace` with framework texts in `language`, in English where a framework lacks it.
///
/// A result contains texts of questions, so every review is scored again. `last` is the previous
/// translation into the same language; reviews that haven't changed since are reused from it.
pub fn translate_workspace(
    workspace: &Workspace,
    language: &str,
    last: Option<TranslatedWorkspace<'_>>,
) -> Workspace {
    let mut translation = workspace.clone();
    for (hash, framework) in &mut translation.frameworks {
        let known = last.and_then(|it| it.translation.frameworks.get(hash));
        *framework = known.unwrap_or(framework).in_language(language);
    }
    for (id, review) in &workspace.reviews {
        let unchanged = last.filter(|it| {
            it.original.reviews.get(id).is_some_and(|before| Arc::ptr_eq(before, review))
        });
        let known = unchanged.and_then(|it| it.translation.reviews.get(id));
        let translated =
            known.map(Arc::clone).or_else(|| translate_review(workspace, review, &translation));
        translation.reviews.extend(translated.map(|it| (*id, it)));
    }
    translate_erased_names(&mut translation, language);
    translation
}

/// Translates the name that stands in for erased members, also in signed reviews. Its number stays.
fn translate_erased_names(workspace: &mut Workspace, language: &str) {
    let name_in = |locale| with_locale(locale, || tr!("notes-former"));
    let wanted = name_in(Locale::from_code(language).unwrap_or(Locale::English));
    for member in workspace.members.values_mut().filter(|it| it.is_erased) {
        // A report may be made from a workspace that is translated already.
        for locale in Locale::ALL.into_iter().filter(|it| *it != Locale::English) {
            member.name = member.name.replace(name_in(locale), wanted);
        }
        member.name = member.name.replace(ERASED_NAME, wanted);
        for review in workspace.reviews.values_mut() {
            let fixed = review.fixed_names.as_ref().and_then(|it| it.people.get(&member.id));
            if fixed.is_some_and(|it| *it != member.name)
                && let Some(names) = &mut Arc::make_mut(review).fixed_names
                && let Some(name) = Arc::make_mut(names).people.get_mut(&member.id)
            {
                name.clone_from(&member.name);
            }
        }
    }
}

/// Scores `review` with the framework of `translation`; `None` if the translation didn't change
/// that framework.
fn translate_review(
    workspace: &Workspace,
    review: &Arc<Review>,
    translation: &Workspace,
) -> Option<Arc<Review>> {
    let framework = translation.framework_of(review)?;
    if Arc::ptr_eq(framework, workspace.framework_of(review)?) {
        return None;
    }
    let framework = Arc::clone(framework);
    let content = review.content.changed(move |content| content.translate_result(framework));
    Some(Arc::new(Review { content, ..Review::clone(review) }))
}
