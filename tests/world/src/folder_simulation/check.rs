//! Checks at the end of a run, once the folder works well and the members have used it for some
//! days.

use muster_model::content::edit::Edit;
use muster_sync::format::{
    bundle::BundleError,
    envelope::{EnvelopeKind, SealedEnvelope},
};

use super::{DAY_MS, Team};

impl Team {
    pub(super) fn finish(&mut self) -> Result<(), String> {
        self.settle()?;
        let members = self.members();
        self.check_idle(&members)?;
        self.check_same(&members)?;
        self.check_requests_answered()?;
        self.check_erased_text()?;
        self.check_removed(&members)
    }

    /// Returns the devices that belong to members, according to Ana's.
    fn members(&mut self) -> Vec<String> {
        let current = self.member_devices("ana");
        let mut names: Vec<String> = self.clients.keys().cloned().collect();
        names.retain(|it| current.contains(&self.world.device(it).replica.identity().device_id()));
        names
    }

    /// Lets the members visit the folder once a day, one after the other, until they change nothing
    /// for three days. Removed devices visit it once more, and never again.
    fn settle(&mut self) -> Result<(), String> {
        self.story.push("the folder works well from now on".to_owned());
        for name in self.clients.keys().cloned().collect::<Vec<_>>() {
            self.visit_fully(&name);
        }
        let mut quiet_days = 0;
        for _ in 0..30 {
            let joined = self.clients.len();
            for name in self.newcomers.keys().cloned().collect::<Vec<_>>() {
                self.check_request(&name);
            }
            // The second user of an invitation waits for a decision.
            for device in self.world.snapshot("ana").requests.into_keys() {
                self.edit("ana", Edit::Refuse(device));
            }
            let changes: Vec<_> = self.members().iter().map(|it| self.visit_fully(it)).collect();
            let is_quiet = changes.iter().all(|it| *it == (0, 0)) && joined == self.clients.len();
            quiet_days = if is_quiet { quiet_days + 1 } else { 0 };
            if quiet_days == 3 {
                return Ok(());
            }
            self.elapsed_ms += DAY_MS;
        }
        Err("the devices never stop changing the folder".to_owned())
    }

    /// Checks that nothing more is written, also after merged files have been deleted.
    fn check_idle(&mut self, members: &[String]) -> Result<(), String> {
        self.elapsed_ms += 8 * DAY_MS;
        for name in members.iter().chain(members) {
            // A clone may have counted on files that the other machine merged and deleted.
            let device = self.world.device(name).replica.identity().device_id();
            let devices = self.world.devices.values();
            let is_cloned =
                devices.filter(|it| it.replica.identity().device_id() == device).count() > 1;
            if self.visit_fully(name).0 > 0 && !is_cloned {
                return Err(format!("{name} writes although nothing has happened"));
            }
        }
        Ok(())
    }

    /// Checks that all members have the same envelopes, attached files and result, and know that of
    /// each other.
    fn check_same(&mut self, members: &[String]) -> Result<(), String> {
        let expected = self.world.device("ana").replica.index().root_digest();
        let of_ana = self.world.snapshot("ana").reviews.get(&self.review).cloned();
        let fingerprint =
            of_ana.as_ref().filter(|it| it.revealed.is_some()).map(|it| it.fingerprint.clone());
        self.summary.count("revealed reviews", fingerprint.iter().count());
        for name in members {
            if self.world.device(name).replica.index().root_digest() != expected {
                return Err(format!("{name} has other envelopes than ana"));
            }
            let snapshot = self.world.snapshot(name);
            let review = snapshot.reviews.get(&self.review);
            if fingerprint.is_some() && review.map(|it| it.fingerprint.clone()) != fingerprint {
                return Err(format!("{name} shows another fingerprint than ana"));
            }
            let here = self.client(name).attachments.clone();
            let mut attached = self.attachments.iter().filter(|(_, (_, on))| members.contains(on));
            if of_ana.is_some() && attached.any(|(id, _)| !here.contains_key(id)) {
                return Err(format!("{name} lacks an attached file"));
            }
            let count = self.attachments_of(&here).here.len();
            let sync = self.client(name).sync.clone();
            if !sync.is_current(&self.world.device(name).replica, count) {
                return Err(format!("{name} doesn't know that the folder is current"));
            }
        }
        Ok(())
    }

    /// Checks that whoever still waits to join is told why, unless they were admitted and removed
    /// again.
    fn check_requests_answered(&mut self) -> Result<(), String> {
        let members = self.world.snapshot("ana").members;
        for name in self.newcomers.keys().cloned().collect::<Vec<_>>() {
            let was_member = members.values().any(|it| it.name == name || it.is_erased);
            if self.check_request(&name).is_none() && !was_member {
                return Err(format!("{name} is neither admitted nor refused"));
            }
            self.summary.count("refused requests", 1);
        }
        Ok(())
    }

    /// Checks that no file of the folder has the content of free text that Ana's device has erased,
    /// and that no cut file may hold some.
    fn check_erased_text(&mut self) -> Result<(), String> {
        let parse = |records: Vec<Vec<u8>>| {
            records.into_iter().filter_map(|it| SealedEnvelope::parse(&it).ok())
        };
        let erased = parse(self.world.records("ana"))
            .filter(|it| it.is_bare() && it.header().kind == EnvelopeKind::FreeText);
        let erased: Vec<_> = erased.map(|it| *it.header()).collect();
        self.summary.count("erased texts", erased.len());
        if erased.is_empty() {
            return Ok(());
        }
        for (path, file) in self.cloud.server_files() {
            let of_ana = self.world.device("ana").replica.open_bundle(&file.bytes, None);
            if matches!(of_ana, Err(BundleError::Damaged)) {
                return Err(format!("{path} is cut"));
            }
            let opened = self
                .world
                .devices
                .values()
                .find_map(|it| it.replica.open_bundle(&file.bytes, None).ok());
            if opened.is_some_and(|opened| {
                parse(opened.records).any(|it| !it.is_bare() && erased.contains(it.header()))
            }) {
                return Err(format!("{path} still has erased free text"));
            }
        }
        Ok(())
    }

    /// Checks that a removed device opens no file whose writer knew of the removal, even if it gets
    /// all records.
    fn check_removed(&mut self, members: &[String]) -> Result<(), String> {
        let records = self.world.records("ana");
        for name in self.clients.keys().filter(|it| !members.contains(it)) {
            let replica = &mut self.world.device(name).replica;
            replica.accept_records(&records).map_err(|it| it.to_string())?;
            let device = replica.identity().device_id();
            for file in self.files_after_removal.iter().filter(|it| it.removed.contains(&device)) {
                if replica.open_bundle(&file.bytes, None).is_ok() {
                    return Err(format!("{name} opens a file of {}, who knew", file.writer));
                }
                self.summary.count("files closed to a removed device", 1);
            }
        }

        Ok(())
    }
}
