//! Events with the owners' backups and recovery codes.

use std::collections::BTreeMap;

use muster_sync::format::keys::identity::RecoverySecret;

use super::Team;
use crate::{backup::Backup, rng::SeededRng};

/// Each owner's backup, with the source of its events.
pub(super) type Backups = BTreeMap<String, (Backup, SeededRng)>;

/// Returns the empty backups of Ana, who has the first `code`, and of Bob.
pub(super) fn of_owners(seed: u64, code: &str) -> Backups {
    [("ana", Some(code.to_owned()), seed ^ 0xbac), ("bob", None, !seed)]
        .map(|(name, paper, seed)| (name.to_owned(), (Backup::new(paper), SeededRng::new(seed))))
        .into()
}

impl Team {
    /// Plays an event with the backup or the code of the owner `name`, now and then.
    pub(super) fn use_backup(&mut self, name: &str) {
        let (mut backup, mut rng) = self.backups.remove(name).expect("each owner has a backup");
        let now = self.now(name);
        let replica = &mut self.world.device(name).replica;
        match rng.below(50) {
            0 => {
                self.story.push(format!("{name} replaces the recovery code"));
                backup.paper = Some(replica.replace_recovery_code(now).expect("an owner may"));
            }
            1..=4 => {
                if let Some(text) = self.backups.values().find_map(|(it, _)| it.paper.clone())
                    && let Ok(code) = RecoverySecret::parse(&text)
                    && replica.recover_ownership(&code, now).is_ok()
                {
                    self.story.push(format!("{name} enters the other owner's code"));
                    backup.paper = Some(text);
                }
            }
            5..=12 => {
                self.story.push(format!("{name} connects the backup"));
                backup.files.retain(|_, _| !rng.once_in(10));
                let stored = self.client(name).attachments.clone();
                let attachments = self.attachments_of(&stored);
                match backup.connect(&mut self.world.device(name).replica, attachments, now) {
                    Ok(case) => self.summary.count(case, 1),
                    Err(error) => panic!("{}\nbackup of {name}: {error}", self.story.join("\n")),
                }
            }
            _ => {}
        }
        self.backups.insert(name.to_owned(), (backup, rng));
    }
}
