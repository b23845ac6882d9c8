//! Age files that people outside the workspace encrypt for a member's device: answers of guests, and site cards.

use std::fmt;

use crate::keys::{self, AgeFileError};

/// Largest content of a file that is opened, in bytes.
const MAX_CONTENT: u64 = 1 << 20;
/// Maximum number of devices for which such a file is encrypted.
const MAX_RECIPIENTS: usize = 256;

/// Reason why such a file can't be opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum OpenAnswersError {
    #[error("the encrypted answers are damaged or incomplete")]
    Damaged,
    #[error("the answers are encrypted for other devices")]
    OtherDevices,
}

/// Opens answers and site cards that are encrypted for one device. It can't sign or write as that device.
#[derive(Clone)]
pub struct AnswerOpener(age::x25519::Identity);

impl AnswerOpener {
    /// Creates the opener for answers encrypted for the device of `identity`.
    pub fn new(identity: &crate::identity::Identity) -> Self {
        Self(identity.age_identity().clone())
    }

    /// Decrypts an age file.
    ///
    /// Fails with [`OpenAnswersError::Damaged`] also if the file has too many recipients or too much content.
    pub fn open(&self, file: &[u8]) -> Result<Vec<u8>, OpenAnswersError> {
        if !keys::has_short_header(file, MAX_RECIPIENTS) {
            return Err(OpenAnswersError::Damaged);
        }
        match keys::open_age_file(file, &self.0, MAX_CONTENT) {
            Ok(content) => Ok(content.to_vec()),
            Err(AgeFileError::OtherKey) => Err(OpenAnswersError::OtherDevices),
            Err(AgeFileError::Damaged | AgeFileError::TooLong) => Err(OpenAnswersError::Damaged),
        }
    }
}

impl fmt::Debug for AnswerOpener {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AnswerOpener(…)")
    }
}
