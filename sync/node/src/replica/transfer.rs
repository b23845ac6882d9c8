//! The replica's side of an exchange by bundle, folder or network.

pub(super) mod bundles;
mod folders;
mod network_info;
mod relay_move;

use super::{RestoreError, WriteError};
use crate::format::bundle::BundleError;

/// Failure to pack data for another device, or to restore from such data.
#[derive(Debug, thiserror::Error)]
pub enum TransferError {
    #[error("the bundle can't be used")]
    Bundle(BundleError),
    #[error("the organisation's data can't be restored")]
    Restore(RestoreError),
    #[error(transparent)]
    Write(WriteError),
}

impl From<BundleError> for TransferError {
    fn from(err: BundleError) -> Self {
        Self::Bundle(err)
    }
}

impl From<RestoreError> for TransferError {
    fn from(err: RestoreError) -> Self {
        Self::Restore(err)
    }
}

impl<E: Into<WriteError>> From<E> for TransferError {
    fn from(err: E) -> Self {
        Self::Write(err.into())
    }
}
