//! Signatures of saved reports, and their verification without a workspace.
//!
//! The device that saves a report is its *issuer*, and signs the whole file. A PDF carries the
//! signature in a comment; `signed_json` has the form of the record.
//!
//! **Invariant:** a file is accepted only if it is, byte for byte, what the device with the
//! reader's issuer code signed. No error shows the file's own code, because a reader would use it
//! for the check.

use data_encoding::HEXLOWER;
use muster_base::ids::DeviceId;
use muster_core::text::i18n::tr;
use muster_sync::format::keys::identity::SignedStatement;

pub use crate::signed_json::{CheckedApproval, CheckedRecord};
use crate::{IssuerCode, ReportFormat, signed_json};

/// Maximum size of a file that is checked, in bytes.
pub const MAX_BYTES: u64 = 512 << 20;

/// Start of the comment. The device and its signature follow, in hexadecimal.
const MARKER: &[u8] = b"muster signature 1 ";

/// A file that is unchanged since the expected issuer saved it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GenuineReport {
    /// The device that saved it.
    pub issuer: DeviceId,
    /// Format of the content, whatever the file's extension is.
    pub format: ReportFormat,
    /// Details of a record in JSON.
    pub record: Option<CheckedRecord>,
}

impl GenuineReport {
    /// Returns the verdict, what the check covers, and what it doesn't.
    pub fn verdict(&self) -> [String; 3] {
        [
            tr!("report-check-genuine", format = self.format.name()),
            tr!("report-check-covered").to_owned(),
            tr!("report-check-not-covered").to_owned(),
        ]
    }
}

/// Reason why a file isn't accepted as genuine.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.advice().headline)]
pub enum ReportCheckError {
    /// The file has no readable signature.
    Unsigned,
    /// The file claims a newer version of the format.
    Newer,
    /// The reader gave no issuer code.
    NoCode,
    /// The file names a device with another code.
    OtherIssuer,
    /// The file differs from what was signed.
    Changed,
    /// These questions or keys of a record differ from what was signed.
    ChangedParts(Vec<String>),
}

/// Returns the statement that `issuer` has to sign for a report; `None` if `bytes` can't carry a
/// signature.
pub fn bytes_to_sign(bytes: &[u8], format: ReportFormat, issuer: DeviceId) -> Option<Vec<u8>> {
    if format == ReportFormat::Json {
        return signed_json::bytes_to_sign(bytes, issuer);
    }
    let (before, after) = split_for_comment(bytes, format)?;
    Some(file_statement(&before, &after))
}

/// Returns the report with a signature of [`bytes_to_sign`]; `None` if `bytes` can't carry one.
pub fn with_signature(
    bytes: &[u8],
    format: ReportFormat,
    signed: &SignedStatement,
) -> Option<Vec<u8>> {
    if format == ReportFormat::Json {
        return signed_json::with_signature(bytes, signed);
    }
    let (before, after) = split_for_comment(bytes, format)?;
    let digits = HEXLOWER.encode(signed.author.as_bytes()) + &HEXLOWER.encode(&signed.signature);
    Some([&before, MARKER, digits.as_bytes(), &after].concat())
}

/// Checks that the device with the code `expected` signed exactly this file. Without a code, every
/// file is refused.
pub fn check_report(
    bytes: &[u8],
    expected: Option<IssuerCode>,
) -> Result<GenuineReport, ReportCheckError> {
    if bytes.trim_ascii_start().starts_with(b"{") {
        return signed_json::check_record(bytes, expected);
    }
    let (signed, statement) = read_comment(bytes).ok_or(ReportCheckError::Unsigned)?;
    check_statement(&signed, &statement, expected)?;
    Ok(GenuineReport { issuer: signed.author, format: ReportFormat::Pdf, record: None })
}

/// Checks that the device with the code `expected` signed `statement`.
pub(super) fn check_statement(
    signed: &SignedStatement,
    statement: &[u8],
    expected: Option<IssuerCode>,
) -> Result<(), ReportCheckError> {
    if expected.ok_or(ReportCheckError::NoCode)? != IssuerCode::of(signed.author) {
        return Err(ReportCheckError::OtherIssuer);
    }
    if signed.is_valid_for(statement) { Ok(()) } else { Err(ReportCheckError::Changed) }
}

/// Adds an empty comment to a file, and returns the bytes before and after the comment's text.
fn split_for_comment(bytes: &[u8], format: ReportFormat) -> Option<(Vec<u8>, Vec<u8>)> {
    if format == ReportFormat::Pdf {
        // A comment here moves no object, and the file still ends with the three lines that viewers
        // look for.
        let (body, end) = split_before_last(bytes, b"startxref")?;
        Some(([body, b"%"].concat(), [b"\n", end].concat()))
    } else {
        None
    }
}

/// Returns the signature in a file's comment, and the statement that it has to cover.
fn read_comment(bytes: &[u8]) -> Option<(SignedStatement, Vec<u8>)> {
    let (before, comment) = split_before_last(bytes, MARKER)?;
    let (device, rest) = comment.strip_prefix(MARKER)?.split_at_checked(64)?;
    let (signature, after) = rest.split_at_checked(128)?;
    Some((decode_signature(device, signature)?, file_statement(before, after)))
}

/// Reads a device and its signature from lower-case hexadecimal digits.
pub(super) fn decode_signature(device: &[u8], signature: &[u8]) -> Option<SignedStatement> {
    Some(SignedStatement {
        author: DeviceId::from_bytes(HEXLOWER.decode(device).ok()?.try_into().ok()?),
        signature: HEXLOWER.decode(signature).ok()?.try_into().ok()?,
    })
}

/// Returns the statement for a file. Its two parts are hashed separately, so that the signature
/// can't be moved.
fn file_statement(before: &[u8], after: &[u8]) -> Vec<u8> {
    [MARKER, blake3::hash(before).as_bytes(), blake3::hash(after).as_bytes()].concat()
}

fn split_before_last<'a>(bytes: &'a [u8], needle: &[u8]) -> Option<(&'a [u8], &'a [u8])> {
    bytes.split_at_checked(bytes.windows(needle.len()).rposition(|it| it == needle)?)
}
