//! Descriptions of evidence, and of the status of an attached file: on this device, being received,
//! or on other devices.

use std::collections::BTreeSet;

use muster_base::ids::{DeviceId, FileId, MemberId};
use muster_model::control::Member;
use muster_sync::{
    node::state::{FileAvailability, SyncedWorkspace},
    transport::attachments::FileStatus,
};

use crate::text::i18n::tr;

/// Status of a file in words.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileStatusText {
    /// A sentence without its full stop.
    pub sentence: String,
    /// Whether the file can be opened on this device.
    pub is_here: bool,
}

/// Returns the status of the file `id` that the member `attached_by` attached.
pub fn describe_file_status(
    synced: &SyncedWorkspace,
    id: FileId,
    attached_by: MemberId,
) -> FileStatusText {
    let state = synced.sync.files.get(&id);
    let status = state.map_or(FileStatus::Missing, |it| it.status);
    let holders = || describe_holders(synced, state, attached_by);
    let sentence = match status {
        FileStatus::Here => tr!("answer-file-here").to_owned(),
        FileStatus::Downloading(received, total) => {
            let percent = u64::from(received).saturating_mul(100).checked_div(u64::from(total));
            tr!("answer-file-coming", percent = percent.unwrap_or(0))
        }
        FileStatus::Missing => tr!("answer-file-missing", who = holders()),
        FileStatus::Damaged => tr!("answer-file-damaged", who = holders()),
        FileStatus::OverQuota => tr!("answer-file-over-quota").to_owned(),
    };
    FileStatusText { sentence, is_here: status == FileStatus::Here }
}

/// Names the members from whose devices the file can come: those that are online and have it,
/// otherwise the member who attached it.
fn describe_holders(
    synced: &SyncedWorkspace,
    state: Option<&FileAvailability>,
    attached_by: MemberId,
) -> String {
    let members = &synced.workspace.members;
    let devices = state.map_or_default(|it| it.online_holders.as_slice());
    let owner_name = |device: &DeviceId| {
        let owns_device = |it: &&Member| it.devices.iter().any(|card| card.device == *device);
        members.values().find(owns_device).map(|it| it.name.as_str())
    };
    let names: BTreeSet<&str> = devices.iter().filter_map(owner_name).collect();
    let names: Vec<&str> = names.into_iter().collect();
    match (names.as_slice(), members.get(&attached_by)) {
        ([name], _) => tr!("answer-file-one-has", name = *name),
        ([_, _, ..], _) => tr!("answer-file-some-have", names = names.join(", ")),
        ([], Some(_)) if synced.workspace.me == Some(attached_by) => {
            tr!("answer-file-comes-own").to_owned()
        }
        ([], Some(member)) => tr!("answer-file-comes-of", name = &member.name),
        ([], None) => tr!("answer-file-comes").to_owned(),
    }
}
