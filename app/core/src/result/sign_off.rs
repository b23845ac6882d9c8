//! Sentences about the sign-off of a review, for the window, the command line and reports.

use muster_base::ids::MemberId;
use muster_model::snapshot::{
    Review, Workspace,
    signing::{MissingInput, SignOff, SignOffProgress, Signature, SignatureStatus},
};
use muster_system::local_time;
use serde::Serialize;

use crate::{
    people::marked_devices,
    text::{
        i18n::tr,
        labels::{self, NameOfMember},
    },
};

/// One person's part in a sign-off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SignOffRow {
    pub member: MemberId,
    /// Name of the member.
    pub name: String,
    /// Whether the member signed, and whether the signature still matches.
    pub state: SignOffRowState,
    /// Description of the state.
    pub text: String,
    /// Fingerprint of the signed result; empty without a signature.
    pub fingerprint: String,
    /// Note with the signature; may be empty.
    pub note: String,
}

/// State of one member's signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum SignOffRowState {
    /// Asked to sign, and has not signed yet.
    Asked,
    /// Signed this result.
    Signed,
    /// Signed another result, which was finished concurrently.
    OtherResult,
    /// Signed, and this device lacks data to verify the signature.
    Unchecked,
    /// Signed, and the signature doesn't match the signed result.
    Broken,
}

impl SignOffRowState {
    fn new(signature: &Signature) -> Self {
        match signature.status {
            SignatureStatus::Holds if signature.outdated => Self::OtherResult,
            SignatureStatus::Holds => Self::Signed,
            SignatureStatus::Unchecked(_) => Self::Unchecked,
            SignatureStatus::Broken(_) => Self::Broken,
        }
    }
}

/// Describes the progress of a sign-off in one line.
pub fn describe_progress(sign_off: Option<&SignOff>) -> String {
    let Some(sign_off) = sign_off else { return tr!("results-signed-none").to_owned() };
    match sign_off.progress() {
        SignOffProgress::None if sign_off.signatures.is_empty() => {
            tr!("results-signed-none").to_owned()
        }
        SignOffProgress::None => tr!("results-signed-none-holds").to_owned(),
        SignOffProgress::Waiting { signed: 0, asked } => {
            tr!("results-signed-waiting", n = asked)
        }
        SignOffProgress::Waiting { signed, asked } => {
            tr!("results-signed-some", n = signed, of = asked)
        }
        SignOffProgress::Differing => tr!("results-signed-differing").to_owned(),
        SignOffProgress::Signed => {
            let n = sign_off.signatures.iter().filter(|it| it.is_valid()).count();
            tr!("results-signed-off", n = n)
        }
    }
}

/// Returns a row for each signature, in their order, and then one for each open request.
pub fn sign_off_rows(
    workspace: &Workspace,
    review: &Review,
    name: NameOfMember<'_>,
) -> Vec<SignOffRow> {
    let Some(sign_off) = workspace.sign_off(review.id) else { return Vec::new() };
    let describe = |it: &Signature| {
        let text = describe_signature(it, name);
        match marked_devices::describe_signing_device(workspace, it.device, name) {
            Some(device) => format!("{text}; {device}"),
            None => text,
        }
    };
    let mut out: Vec<SignOffRow> = sign_off
        .signatures
        .iter()
        .map(|it| SignOffRow {
            member: it.by,
            name: name(it.by),
            state: SignOffRowState::new(it),
            text: describe(it),
            fingerprint: it.fingerprint.clone(),
            note: it.note.clone(),
        })
        .collect();
    let pending = sign_off.asked.iter().filter(|(it, _)| sign_off.signature_of(**it).is_none());
    out.extend(pending.map(|(member, asked)| SignOffRow {
        member: *member,
        name: name(*member),
        state: SignOffRowState::Asked,
        text: tr!(
            "results-signed-asked-by",
            name = name(asked.by),
            day = labels::format_day(local_time::local_day(asked.at)),
        ),
        fingerprint: String::new(),
        note: String::new(),
    }));
    out
}

/// Describes the signatures of the versions that were corrected, in one line each.
pub fn describe_earlier_signatures(workspace: &Workspace, review: &Review) -> Vec<String> {
    let versions = workspace.sign_off(review.id).into_iter().flat_map(|it| &it.earlier);
    let name = |it| labels::member_name(workspace, it);
    let mut lines = Vec::new();
    for (signatures, n) in versions.zip(1_usize..) {
        for it in signatures {
            let signed = if it.is_valid() {
                tr!("results-signed-at", at = labels::format_moment(it.at))
            } else {
                describe_signature(it, &name)
            };
            lines.push(tr!(
                "correct-earlier-holds",
                n = n,
                name = name(it.by),
                signed = labels::lower_first(&signed),
                code = &it.fingerprint
            ));
        }
    }
    lines
}

/// Describes a signature. `name` names the respondent whose answers differ from the signed ones, if
/// it is invalid.
pub fn describe_signature(signature: &Signature, name: NameOfMember<'_>) -> String {
    let signed = tr!("results-signed-at", at = labels::format_moment(signature.at));
    match signature.status {
        SignatureStatus::Holds if signature.outdated => {
            tr!("results-signed-other", signed = signed)
        }
        SignatureStatus::Holds => signed,
        SignatureStatus::Unchecked(missing) => {
            tr!("results-signed-unchecked", signed = signed, lack = missing_data(missing))
        }
        SignatureStatus::Broken(member) => {
            tr!(
                "results-signed-broken",
                signed = signed,
                place = tr!("results-pin-lane", name = name(member))
            )
        }
    }
}

/// Describes the part of the signed data that is missing on this device.
pub fn missing_data(missing: MissingInput) -> &'static str {
    match missing {
        MissingInput::Changes => tr!("results-lack-changes"),
        MissingInput::Key => tr!("results-lack-key"),
        MissingInput::NewerMuster => tr!("versions-needs-newer"),
        MissingInput::Framework => tr!("results-lack-framework"),
    }
}
