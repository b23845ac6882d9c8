//! `muster result --at signed`: the result from exactly the changes that the signatures cover.

use std::sync::Arc;

use muster_model::{
    signing::{Signature, SignatureStatus},
    time::Timestamp,
};
use muster_view::text::{
    labels,
    sign_off::{describe_mismatch, missing_data},
};

use crate::{failure::Failure, out::CliOutput, session::ReviewContext};

/// Returns the review as it was signed last, and the time of the signature.
pub(super) fn signed_review(
    current: &ReviewContext,
    out: &mut CliOutput,
) -> Result<(ReviewContext, Timestamp), Failure> {
    let sign_off = current.workspace().sign_offs.get(&current.review.id);
    let all = sign_off.map(|it| it.signatures.as_slice()).unwrap_or_default();
    let Some(last) = all.last() else {
        let headline = format!("{} was not signed yet", current.review.title);
        return Err(Failure::usage(headline, "`muster sign --list` shows who is asked"));
    };
    let name = |it: &Signature| labels::member_name(current.workspace(), it.by);
    let why = match last.status {
        SignatureStatus::Holds => None,
        SignatureStatus::Unchecked(missing) => Some(missing_data(missing).to_owned()),
        SignatureStatus::Broken(differing_part) => {
            let differing_part = describe_mismatch(differing_part, &|it| {
                labels::member_name(current.workspace(), it)
            });
            Some(format!("{differing_part} differs from what was signed"))
        }
    };
    if let Some(why) = why {
        let headline = format!("What {} signed can't be reconstructed here: {why}", name(last));
        let remedy =
            "Sync with a device that has everything; `muster sign --list` shows the fingerprint";
        return Err(Failure::failed(headline, remedy));
    }
    let same = all.iter().filter(|it| it.is_valid() && it.fingerprint == last.fingerprint);
    let names: Vec<String> = same.map(name).collect();
    out.line(format!("As signed by {}:\n", names.join(", ")))?;
    let review = last.review.clone().unwrap_or_else(|| Arc::clone(&current.review));
    let (synced, framework) = (Arc::clone(&current.synced), Arc::clone(&current.framework));
    Ok((ReviewContext { synced, review, framework, guest: None }, last.at))
}
