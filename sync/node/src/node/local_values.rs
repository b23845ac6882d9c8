//! Values that this device keeps beside the log of a workspace, such as the network mode and
//! addresses. They are encrypted, because they tell where members’ devices are.

use std::io;

use muster_model::rights::refusal::Refusal;
use serde::{Serialize, de::DeserializeOwned};

use super::command::CommandError;
use crate::{
    format::{keys::LocalKey, randomness},
    replica::Replica,
};

/// Reads the value called `name`; the default if there is none or it can't be read.
pub(super) fn read_value<T: DeserializeOwned + Default>(
    replica: &mut Replica,
    name: &str,
) -> Result<T, CommandError> {
    let bytes = read_bytes(replica, name)?;
    Ok(bytes.and_then(|it| serde_json::from_slice(&it).ok()).unwrap_or_default())
}

/// Reads the bytes called `name`; `None` if there are none or they can't be read.
pub(super) fn read_bytes(
    replica: &mut Replica,
    name: &str,
) -> Result<Option<Vec<u8>>, CommandError> {
    let sealed = replica.read_local_value(name)?;
    Ok(sealed.and_then(|it| replica.identity().local_key().open_local_value(name, &it)))
}

/// Stores `value` as `name`, in place of the former value.
pub(super) fn write_value<T: Serialize>(
    replica: &mut Replica,
    name: &str,
    value: &T,
) -> Result<(), CommandError> {
    let bytes = serde_json::to_vec(value).map_err(|err| Refusal::from(err.to_string()))?;
    write_bytes(replica, name, &bytes)
}

/// Stores `bytes` as `name`, in place of the former ones.
pub(super) fn write_bytes(
    replica: &mut Replica,
    name: &str,
    bytes: &[u8],
) -> Result<(), CommandError> {
    let sealed = seal_value(&replica.identity().local_key(), name, bytes);
    Ok(replica.set_local_value(name, &sealed.map_err(|err| Refusal::from(err.to_string()))?)?)
}

/// Seals `bytes` under `name`, for this device only.
pub(super) fn seal_value(key: &LocalKey, name: &str, bytes: &[u8]) -> io::Result<Vec<u8>> {
    let nonce = randomness::random_bytes().map_err(io::Error::other)?;
    Ok(key.seal_local_value(name, nonce, bytes))
}
