//! The signers of the review.

use muster_core::{
    people::marked_devices::describe_signing_device,
    result::sign_off::{self, SignOffRow, SignOffRowState},
    text::i18n::tr,
};
use muster_model::snapshot::signing::{SignOff, SignOffProgress};

use crate::ReportSource;

/// The state of the sign-off.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Signers {
    /// Number of signatures, as a sentence.
    pub headline: String,
    /// Whether all requested signatures are there and match the current result.
    pub complete: bool,
    pub people: Vec<SignerFacts>,
}

/// A member who signed, or was asked to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SignerFacts {
    /// The name, with a remark if another member could hold the signing device.
    pub name: String,
    pub state: SignOffRowState,
    /// Description of the state.
    pub text: String,
    pub fingerprint: String,
}

impl Signers {
    /// Returns the names of the signers, once all have signed.
    pub(crate) fn names(&self) -> Vec<&str> {
        let signed = self.people.iter().filter(|it| it.state == SignOffRowState::Signed);
        signed.filter(|_| self.complete).map(|it| it.name.as_str()).collect()
    }
}

pub(super) fn gather_signers(source: ReportSource<'_>) -> Signers {
    let ReportSource { workspace, review, .. } = source;
    let sign_off = workspace.sign_off(review.id);
    let progress = sign_off.map_or(SignOffProgress::None, SignOff::progress);
    let respondent = |_| tr!("reports-of-one-person").to_owned();
    let signer = |(index, row): (usize, SignOffRow)| {
        let signature = sign_off.and_then(|it| it.signatures.get(index));
        let mut text = match signature {
            Some(it) => sign_off::describe_signature(it, &respondent),
            None => row.text,
        };
        if !row.note.is_empty() {
            text = tr!("reports-signed-with-note", signed = text);
        }
        let name = match signature.and_then(|it| workspace.marks.get_key_value(&it.device)) {
            Some((device, mark)) if workspace.is_new_computer(mark) => {
                let origin = describe_signing_device(workspace, *device, &|it| source.name_of(it));
                format!("{} ({})", row.name, origin.unwrap_or_default())
            }
            Some((_, mark)) if mark.other_holder().is_some() => {
                tr!("reports-unconfirmed-device", name = &row.name)
            }
            Some(_) | None => row.name,
        };
        SignerFacts { name, state: row.state, text, fingerprint: row.fingerprint }
    };
    let rows = sign_off::sign_off_rows(workspace, review, &|it| source.name_of(it));
    Signers {
        headline: sign_off::describe_progress(sign_off),
        complete: progress == SignOffProgress::Signed,
        people: rows.into_iter().enumerate().map(signer).collect(),
    }
}
