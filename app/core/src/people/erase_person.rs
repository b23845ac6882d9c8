//! The use case that erases a person's words, and reports the places that it hasn't reached.

use std::future;

use muster_base::ids::{EnvelopeId, MemberId};
use muster_model::{people::EraseMember, snapshot::Workspace};
use muster_scoring::answer::AnswerValue;
use muster_sync::node::NodeHandle;
use serde::Serialize;

use crate::{
    setup::folder,
    text::{i18n::tr, labels, unfinished},
    use_case::{CaseContext, CaseError, Doubt, Outcome, Preview, UseCase},
};

/// Erases a member.
#[derive(Debug, Clone, Copy)]
pub struct ErasePerson(pub MemberId);

/// A member whose words were erased.
#[derive(Debug, Serialize)]
pub struct PersonErased {
    erased: MemberId,
    /// The name that is shown from now on.
    name: String,
}

impl UseCase for ErasePerson {
    type Done = ();
    type Facts = PersonErased;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let changeset = context.prepare(&EraseMember(self.0))?;
        let limits = folder::describe_erasure_limits(&context.synced()?.sync);
        let workspace = &context.synced()?.workspace;
        let notes =
            [describe_quotes(workspace, self.0), limits.map(str::to_owned)].into_iter().flatten();
        Ok(Preview { changeset, doubts: notes.map(|it| Doubt::note(it, "")).collect() })
    }

    fn run(&self, _node: &NodeHandle) -> impl Future<Output = Result<(), CaseError>> {
        future::ready(Ok(()))
    }

    fn without_work(&self) -> Option<()> {
        Some(())
    }

    /// The outcome has warnings only if words are left on this device or in one of its folders.
    fn outcome(
        &self,
        context: CaseContext<'_>,
        _done: (),
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<PersonErased>, CaseError> {
        let synced = context.synced()?;
        let name = labels::member_name(&synced.workspace, self.0);
        let mut warnings = unfinished::left_on_device(context.node_state, synced.workspace.id);
        let headline = if warnings.is_empty() {
            tr!("notes-erased", name = &name)
        } else {
            tr!("notes-erased-partly").to_owned()
        };
        warnings.extend(unfinished::left_in_folders(&synced.sync));
        let mut outcome =
            Outcome { warnings, ..Outcome::new(PersonErased { erased: self.0, name }, headline) };
        if !synced.workspace.is_only_on_this_device() {
            outcome.details.push(tr!("notes-erased-others").to_owned());
        }
        Ok(outcome)
    }
}

/// Lists the words of `member` that reports quote; `None` if there are none.
fn describe_quotes(workspace: &Workspace, member: MemberId) -> Option<String> {
    let mut quotes = Vec::new();
    for review in workspace.reviews.values() {
        let Some(lane) = review.lanes.get(&member) else { continue };
        let mut texts: Vec<_> = lane.notes.iter().collect();
        for (question, state) in lane.counted.iter() {
            let Some(answer) = &state.now.answer else { continue };
            texts.push((question, &answer.note));
            if let AnswerValue::Text(text) = &answer.value {
                texts.push((question, text));
            }
        }
        texts.retain(|(question, text)| review.settings.quotations(question).contains(text));
        quotes.extend(texts.into_iter().map(|(_, it)| tr!("labels-quoted", text = it)));
    }
    (!quotes.is_empty()).then(|| tr!("notes-erases-quotes", quotes = quotes.join(", ")))
}
