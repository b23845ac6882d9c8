//! Storage quota of each device: enough for honest use, too little to fill a disk.

use std::collections::BTreeMap;

use muster_base::ids::DeviceId;

/// Most record bytes of one member's device. A person who sends 1,200 answers one by one needs 0.6
/// MB.
const MAX_PER_DEVICE: u64 = 64 * 1024 * 1024;
/// Most record bytes of all unknown devices together. Their records may arrive before the operation
/// that admits them.
const MAX_UNKNOWN: u64 = 32 * 1024 * 1024;

#[derive(Debug)]
pub(in crate::replica) struct StorageQuota {
    /// Record bytes by author. The key `None` occurs only in a copy from [`Self::for_batch`].
    pub(in crate::replica) used: BTreeMap<Option<DeviceId>, u64>,
    pub(in crate::replica) max_per_device: u64,
    pub(in crate::replica) max_unknown: u64,
}

impl Default for StorageQuota {
    fn default() -> Self {
        Self { used: BTreeMap::new(), max_per_device: MAX_PER_DEVICE, max_unknown: MAX_UNKNOWN }
    }
}

impl StorageQuota {
    /// Returns a scratch copy for checking one batch of records. In it, the usage of all devices
    /// that aren't `is_known` (never admitted) is summed up under `None`, because they share one
    /// quota.
    pub(in crate::replica) fn for_batch(&self, is_known: impl Fn(&DeviceId) -> bool) -> Self {
        let mut batch = Self { used: BTreeMap::new(), ..*self };
        for (author, used) in &self.used {
            let sum = batch.used.entry(author.filter(&is_known)).or_default();
            *sum = sum.saturating_add(*used);
        }
        batch
    }

    /// Counts a record of `author`, or of an unknown device. Returns whether it is within the
    /// quota.
    pub(in crate::replica) fn count_record(
        &mut self,
        author: Option<DeviceId>,
        bytes: usize,
    ) -> bool {
        let max = if author.is_some() { self.max_per_device } else { self.max_unknown };
        let used = self.used.entry(author).or_default();
        *used = used.saturating_add(u64::try_from(bytes).unwrap_or(u64::MAX));
        *used <= max
    }
}
