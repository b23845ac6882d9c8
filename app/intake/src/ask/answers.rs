//! The use case that writes the email with the user's own answers.

use std::sync::Arc;

use muster_base::{ids::EnvelopeId, names::spoken_name};
use muster_core::{
    import::file_kind::FileKind,
    text::{
        i18n::{self, Locale, tr},
        labels,
    },
    use_case::{CaseContext, CaseError, Outcome, UseCase},
};
use muster_model::{
    content::edit::Contact,
    snapshot::{Review, Workspace},
};
use muster_sync::{
    format::request_book::RequestBook,
    node::{NodeHandle, command::EmailFile},
};
use muster_system::output_files::{self, Overwrite};

use super::{
    AskTarget, RequestsWritten,
    outbox::{self, OutgoingFile},
    request::RequestText,
};
use crate::mail::{AttachedFile, outgoing::OutgoingMail};

/// The work for which an email is written. Its file has all of the user's work in either case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EmailedWork {
    Answers,
    /// Ticks, comments or signatures.
    Changes,
}

/// Writes a mail to a facilitator, with the user's work in a sync file.
#[derive(Debug)]
pub struct EmailAnswers {
    pub work: EmailedWork,
    pub workspace: Arc<Workspace>,
    pub review: Arc<Review>,
    /// The facilitator. Their address is kept for the next time.
    pub recipient: Contact,
    pub target: AskTarget,
    pub language: Locale,
}

impl EmailAnswers {
    fn compose(&self, bytes: Vec<u8>, left_out: &[&str]) -> Vec<OutgoingFile> {
        let Contact { name, address } = self.recipient.clone();
        let me = self.workspace.own_member().map_or("", |it| it.name.as_str());
        let organisation = &self.workspace.name;
        let review = &self.review.title;
        let (subject, body, file_name) = match self.work {
            EmailedWork::Answers => (
                tr!("delivery-mail-subject", name = organisation, review = review),
                tr!("delivery-mail-body"),
                tr!("files-name-answers-from", name = me),
            ),
            EmailedWork::Changes => (
                tr!("delivery-work-subject", name = organisation, review = review),
                tr!("delivery-work-body"),
                tr!("files-name-changes-from", name = me),
            ),
        };
        let mut paragraphs = vec![tr!("ask-hello", name = spoken_name(&name)), body.to_owned()];
        if !left_out.is_empty() {
            paragraphs.push(tr!("delivery-mail-left-out", names = labels::join_names(left_out)));
        }
        paragraphs.push(format!("{me}\n"));
        let text = RequestText { subject, body: paragraphs.join("\n\n") };
        let stem = output_files::portable_name(&file_name);
        let file = AttachedFile {
            name: FileKind::for_changes_of(&self.workspace).file_name(&stem),
            bytes,
        };
        outbox::files_of_mail(
            &stem,
            OutgoingMail { name, address, text, attachment: Some(file) },
            Vec::new(),
        )
    }
}

impl UseCase for EmailAnswers {
    /// The files, and the names of the evidence that didn't fit.
    type Done = (RequestsWritten, Vec<String>);
    type Facts = RequestsWritten;

    async fn run(&self, node: &NodeHandle) -> Result<Self::Done, CaseError> {
        let Contact { name, address } = self.recipient.clone();
        node.keep_email_addresses(self.workspace.id, [(name, address)].into()).await?;
        let EmailFile { bytes, left_out, submissions } =
            node.pack_answers(self.workspace.id, self.review.id).await?;
        let names: Vec<&str> = left_out.iter().map(String::as_str).collect();
        let composed = i18n::with_locale(self.language, || self.compose(bytes, &names));
        let files = self.target.write(composed, Overwrite::Allowed)?;
        Ok((
            RequestsWritten { files, book: Arc::new(RequestBook::new(Vec::new())), submissions },
            left_out,
        ))
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        done: Self::Done,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<RequestsWritten>, CaseError> {
        let (written, left_out) = done;
        let mut outcome = Outcome::new(written, tr!("invite-draft-created"));
        if !left_out.is_empty() {
            outcome.warnings.push(tr!("delivery-left-out", names = left_out.join(", ")));
        }
        Ok(outcome)
    }
}
