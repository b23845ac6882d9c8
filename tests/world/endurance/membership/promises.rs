//! The promises that must hold once every device has every envelope.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::ids::{DeviceId, EnvelopeId, MemberId, ReviewId};
use muster_model::{
    control::{
        ReviewState,
        fold::DisputeState,
        op::{Role, Secrecy},
    },
    snapshot::Workspace,
};
use muster_sync::{
    format::{
        envelope::EnvelopeKind,
        keys::identity::{Identity, RecoverySecret},
    },
    replica::Replica,
};
use muster_world::stolen_keys::open_all;

use super::{
    Step,
    moves::Move,
    team::{Name, Team, identity},
};

/// The people whom an envelope is meant for.
#[derive(Debug, Clone, Copy)]
pub(super) enum Readers {
    Members,
    Facilitators,
    Notes(MemberId),
    Levels(ReviewId, MemberId),
}

/// The envelopes that a device wrote at one moment, and its history then.
#[derive(Clone)]
pub(super) struct Writing {
    pub(super) device: Name,
    pub(super) view: View,
    pub(super) secrets: Vec<(EnvelopeId, Readers)>,
}

/// A history, as one device folds it.
#[derive(Clone)]
pub(super) struct View {
    pub(super) shown: Arc<Workspace>,
    /// The current recovery code, unless no user was shown it.
    code: Option<DeviceId>,
}

fn code_identity(code: &str) -> Identity {
    RecoverySecret::parse(code).unwrap().identity()
}

impl View {
    pub(super) fn of(replica: &mut Replica, codes: &[(EnvelopeId, String)]) -> Self {
        let shown = Arc::new(replica.snapshot());
        let mut effective = shown.events.iter().rev().filter(|it| it.reject_reason.is_none());
        let last = effective.find_map(|line| codes.iter().find(|&&(op, _)| op == line.op));
        let code = last.map(|(_, code)| code_identity(code).device_id());
        Self { code: code.filter(|it| !replica.is_code_replaced(it.as_bytes())), shown }
    }

    pub(super) fn is_undecided(&self) -> bool {
        self.shown.dispute().is_some_and(|it| it.state == DisputeState::Undecided)
    }

    pub(super) fn role_of(&self, device: Name) -> Option<Role> {
        self.shown.device_of_member(identity(device).device_id()).map(|(member, _)| member.role)
    }

    fn may_read(&self, device: DeviceId, readers: Readers) -> bool {
        let Some((member, _)) = self.shown.device_of_member(device) else {
            return self.code == Some(device);
        };
        member.role >= Role::Facilitator
            || match readers {
                Readers::Members => true,
                Readers::Facilitators => false,
                Readers::Notes(author) => member.id == author,
                Readers::Levels(review, author) => member.id == author || self.shows_levels(review),
            }
    }

    fn shows_levels(&self, review: ReviewId) -> bool {
        self.shown
            .reviews
            .get(&review)
            .is_some_and(|it| it.secrecy == Secrecy::Open || it.state != ReviewState::Open)
    }

    /// Returns whether an envelope of `writer` must be readable: they may still write it, and its
    /// review goes on.
    fn counts(&self, writer: Name, readers: Readers) -> bool {
        let role = self.role_of(writer);
        match readers {
            Readers::Members | Readers::Notes(_) => role.is_some(),
            Readers::Facilitators => role >= Some(Role::Facilitator),
            Readers::Levels(review, _) => {
                role >= Some(Role::Respondent) && self.shown.reviews.contains_key(&review)
            }
        }
    }
}

impl Team {
    pub(super) fn check_promises(&mut self) -> Result<(), String> {
        let views = self.devices.iter_mut().map(|(name, it)| (*name, View::of(it, &self.codes)));
        let views: Vec<_> = views.collect();
        let members: Vec<_> = views.iter().filter(|(_, view)| view.shown.me.is_some()).collect();
        let agreed = if members.iter().any(|(_, view)| view.shown.dispute().is_some()) {
            self.check_dispute(&members)?;
            None
        } else {
            // A device that was left out of the new keys may not know that it is no member.
            let (_, fullest) =
                views.iter().max_by_key(|(_, view)| view.shown.events.len()).unwrap();
            self.check_revocations(fullest)?;
            check_agreement(fullest, &views)?;
            Some(fullest)
        };
        let devices = self.devices.iter().map(|(name, it)| (*name, it.identity().clone()));
        let codes = self.codes.iter().map(|(_, code)| ("a recovery code", code_identity(code)));
        devices.chain(codes).try_for_each(|(name, keys)| self.check_keys(name, keys, agreed))
    }

    /// Checks that `holder` decrypts only what they may read in the writer's history or in one that
    /// extends it, and all that they may read in the end.
    fn check_keys(&self, name: Name, holder: Identity, end: Option<&View>) -> Result<(), String> {
        let id = holder.device_id();
        let envelopes = self.envelopes.values().cloned().collect::<Vec<_>>();
        let opened = open_all(self.crypto(), &envelopes, &[holder]);
        for writing @ Writing { device, secrets, .. } in &self.writings {
            for &(envelope, readers) in secrets {
                if !opened.contains_key(&envelope) {
                    if end.is_some_and(|it| it.may_read(id, readers) && it.counts(device, readers))
                    {
                        return Err(format!(
                            "{name} can't read what {device} wrote for {readers:?}"
                        ));
                    }
                } else if !self.may_decrypt(id, writing, readers) {
                    return Err(format!("{name} decrypts what {device} wrote for {readers:?}"));
                }
            }
        }
        Ok(())
    }

    /// Levels that an ending has published stay open to all members, even if that ending is void.
    fn may_decrypt(&self, holder: DeviceId, writing: &Writing, readers: Readers) -> bool {
        let holds_later = |test: &dyn Fn(&View) -> bool| {
            let fits = |it: &View| {
                test(it) && self.moves_in(it).is_superset(&self.moves_in(&writing.view))
            };
            self.writings.iter().any(|it| fits(&it.view))
                || self.possible_views(writing.device).any(|it| fits(&it))
        };
        writing.view.may_read(holder, readers)
            || holds_later(&|it| it.may_read(holder, readers))
            || matches!(readers, Readers::Levels(review, _) if holds_later(&|it| it.shows_levels(review)))
                && holds_later(&|it| it.may_read(holder, Readers::Members))
    }

    /// Returns the operations of moves that `view` has read.
    fn moves_in(&self, view: &View) -> BTreeSet<EnvelopeId> {
        let operations = view.shown.events.iter().map(|it| it.op);
        operations.filter(|op| self.steps.iter().any(|it| it.written.contains(op))).collect()
    }

    /// Returns the history that `device` would have with each subset of the steps.
    fn possible_views(&self, device: Name) -> impl Iterator<Item = View> {
        (0..1_u32 << self.steps.len()).map(move |subset| {
            let steps = self
                .steps
                .iter()
                .enumerate()
                .filter(|&(position, _)| subset & (1 << position) != 0);
            let keys = self.envelopes.values().filter(|it| it.header().kind == EnvelopeKind::Keys);
            let log: Vec<_> = steps
                .flat_map(|(_, step)| &step.log)
                .chain(&self.backup)
                .chain(keys)
                .cloned()
                .collect();
            View::of(&mut self.open(device, &log), &self.codes)
        })
    }

    /// Returns the person who uses `device`, if they were an owner at some time.
    fn owner_using(&self, device: Name) -> Option<MemberId> {
        let mut users = self
            .writings
            .iter()
            .filter(|it| it.device == device)
            .filter_map(|it| it.view.shown.own_member());
        users.find(|it| it.role == Role::Owner).map(|it| it.id)
    }

    /// Returns the steps in which an owner takes rights away or changes them, each with its target.
    fn revocations(&self) -> impl Iterator<Item = (Step, Name)> {
        self.steps.iter().filter(|it| self.owner_using(it.step.device).is_some()).filter_map(|it| {
            let (Move::Remove(target)
            | Move::SetRole(target, _)
            | Move::Revoke(target)
            | Move::RestoreAndRevoke(target)) = it.step.makes
            else {
                return None;
            };
            Some((it.step, target))
        })
    }

    /// Checks that two owners' devices acted against owners, and that every member is told.
    fn check_dispute(&self, members: &[&(Name, View)]) -> Result<(), String> {
        let ousters = self.revocations().filter(|&(_, device)| self.owner_using(device).is_some());
        // A new code suspends a concurrent recovery.
        let new_codes =
            self.steps.iter().map(|it| it.step).filter(|it| matches!(it.makes, Move::ReplaceCode));
        let parties: BTreeSet<_> =
            ousters.map(|(step, _)| step).chain(new_codes).map(|it| it.device).collect();
        if parties.len() < 2 {
            return Err("there is a dispute, but no owners removed each other".to_owned());
        }
        let is_member = |name| {
            members
                .iter()
                .any(|(_, view)| view.shown.dispute().is_some() && view.role_of(name).is_some())
        };
        match members
            .iter()
            .find(|(device, view)| view.shown.dispute().is_none() && is_member(*device))
        {
            Some((name, _)) => Err(format!("{name} isn't told of the dispute")),
            None => Ok(()),
        }
    }

    /// Checks that the removals and revocations of those who stay owners have effect.
    fn check_revocations(&self, end: &View) -> Result<(), String> {
        for (step, target) in self.revocations() {
            if !matches!(step.makes, Move::SetRole(..))
                && end.role_of(step.device) == Some(Role::Owner)
                && end.role_of(target).is_some()
            {
                return Err(format!("{target} is still a member"));
            }
        }
        Ok(())
    }
}

/// Checks that all members' devices show the same history and comments, and the same levels and
/// notes where both may.
fn check_agreement(end: &View, views: &[(Name, View)]) -> Result<(), String> {
    let members: Vec<_> =
        views.iter().filter(|&&(device, _)| end.role_of(device).is_some()).collect();
    let Some((first, reference)) = members.iter().max_by_key(|&&&(device, _)| end.role_of(device))
    else {
        return Ok(());
    };
    for (name, View { shown, .. }) in &members {
        let differs = |what| Err(format!("{name} and {first} show different {what}"));
        if (&shown.events, &shown.members) != (&reference.shown.events, &reference.shown.members) {
            return differs("histories");
        }
        let both_read =
            |it| [shown.device, reference.shown.device].iter().all(|id| end.may_read(*id, it));
        for (id, expected) in &reference.shown.reviews {
            let review = &shown.reviews[id];
            if review.dossier.comments != expected.dossier.comments {
                return differs("comments");
            }
            if expected.lanes.keys().all(|it| both_read(Readers::Levels(*id, *it)))
                && review.fingerprint != expected.fingerprint
            {
                return differs("results");
            }
            let mut lanes =
                expected.lanes.iter().filter(|&(member, _)| both_read(Readers::Notes(*member)));
            if lanes.any(|(member, lane)| {
                review.lanes.get(member).map(|it| &it.answers) != Some(&lane.answers)
            }) {
                return differs("answers");
            }
        }
    }
    Ok(())
}
