//! The recovery code: restoring a workspace with it, and replacing it.
//!
//! The code has a copy of the control key and the group key. A device on which it is entered opens
//! these copies, and writes copies for itself, so that the code needn't be stored. Its admission is
//! an operation that the code signed. The device writes that itself, or asks a member's device to.
//!
//! **Invariant:** a former owner's code opens nothing that is written after their removal or
//! demotion. The code is replaced first, and that retires every key.

use std::collections::BTreeSet;

use muster_base::{
    ids::{EnvelopeId, KeyId, MemberId, ReviewId, WorkspaceId},
    names::is_same_name,
    time::Timestamp,
    version::OtherFormat,
};
use muster_model::{
    control::{
        FreeTextScope, Member,
        fold::{MarkReason, RecoveryCodeStatus},
        op::ControlOp,
    },
    rights::refusal::Refusal,
};
use serde::{Deserialize, Serialize};

use crate::{
    format::{
        envelope::VerifiedEnvelope,
        join_request::JoinRequest,
        keys::{identity::RecoverySecret, parse_recipient},
        ticket,
    },
    replica::{
        JoinAnswer, Replica, TransferError, WriteError,
        keys::rule::SealingKey,
        write::{WriteResult, refuse_edit},
    },
    store::{EnvelopeStore as _, SqliteStore, StoreError},
};

/// Name of a local value with the public key of the recovery code that the user last entered.
const ENTERED_CODE: &str = "entered-code";
/// Name of a local value with the public key of a recovery code that this device made, and showed
/// to no user.
const DISCARDED_CODE: &str = "discarded-code";

const NO_PROOF: &str = "the proof that you hold the recovery code does not hold";

/// The user's access to the current recovery code, and so to their backups.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CodeAccess {
    /// It was made or entered on this device.
    #[default]
    Known,
    /// The user is an owner, but it was made elsewhere.
    NotEntered,
    /// The user is no owner.
    OwnersOnly,
}

/// Reason why nothing was restored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RestoreError {
    /// The folder holds no workspace.
    NoCopy,
    OtherFormat(OtherFormat),
    /// The bundle holds only the changes that one device lacked.
    Incomplete,
    /// The code belongs to another workspace, or is older or newer than the copy.
    WrongCode,
    /// The code opens only the earlier files of a folder, because it has been replaced.
    OldCode,
    /// None of the owners was named. Holds their names.
    WhichOwner(Vec<String>),
    /// This device is in the workspace of this name already.
    AlreadyHere(String),
    /// The colleague's device doesn't answer.
    Unreachable,
    /// The colleague's device refused, with this reason in English.
    Refused(String),
}

/// The workspace that a recovery code restores.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestorePreview {
    pub workspace: WorkspaceId,
    /// Its owners with their names, the most senior first. If none is left, the former ones.
    pub owners: Vec<(MemberId, String)>,
}

impl RestorePreview {
    /// Returns the owner called `name`. Without a name, returns the only owner.
    pub fn choose_owner(&self, name: Option<&str>) -> Result<MemberId, RestoreError> {
        let found = match (name, self.owners.as_slice()) {
            (Some(name), owners) => owners.iter().find(|(_, it)| is_same_name(it, name)),
            (None, [only]) => Some(only),
            (None, _) => None,
        };
        let names = || self.owners.iter().map(|(_, name)| name.clone()).collect();
        found.map(|(id, _)| *id).ok_or_else(|| RestoreError::WhichOwner(names()))
    }
}

impl Replica {
    /// Checks that `code` restores the workspace whose control history and keys `control` holds.
    pub fn preview_restore(
        workspace: WorkspaceId,
        code: &RecoverySecret,
        control: &[VerifiedEnvelope],
    ) -> Result<RestorePreview, TransferError> {
        let identity = code.identity();
        let mut store = SqliteStore::in_memory()?.with_local_key(identity.local_key());
        store.append_envelopes(control)?;
        let copy = Self::open(workspace, identity, Box::new(store))?;
        match copy.control().recovery_code(code.device_id().as_bytes()) {
            Some(RecoveryCodeStatus::Current) => Ok(copy.restore_preview()),
            Some(RecoveryCodeStatus::Replaced) => Err(Refusal::CodeReplaced.into()),
            None => Err(RestoreError::WrongCode.into()),
        }
    }

    fn restore_preview(&self) -> RestorePreview {
        let control = self.control();
        let mut owners: Vec<&Member> =
            control.members.values().filter(|it| control.was_ever_owner(it.id)).collect();
        if owners.iter().any(|it| control.is_owner(it.id)) {
            owners.retain(|it| control.is_owner(it.id));
        }
        owners.sort_by_key(|it| it.seniority);
        let owners = owners.into_iter().map(|it| (it.id, it.name.clone())).collect();
        RestorePreview { workspace: self.workspace, owners }
    }

    /// Tells the holder of the recovery code which workspace this is, and who its owners are.
    pub(super) fn answer_restore_preview(
        &self,
        request: &JoinRequest,
    ) -> Result<JoinAnswer, WriteError> {
        self.check_code(request.invite.as_bytes())?;
        if !ticket::verify_preview(&*self.crypto, request.workspace, &request.claim()) {
            return refuse_edit(NO_PROOF);
        }
        Ok(JoinAnswer::Restorable(self.restore_preview()))
    }

    /// Returns whether the recovery code with the public key `key` has been replaced by another
    /// one.
    pub fn is_code_replaced(&self, key: &[u8; 32]) -> bool {
        matches!(self.control().recovery_code(key), Some(RecoveryCodeStatus::Replaced))
    }

    /// Refuses a code with the public key `key`, unless it is the current one.
    fn check_code(&self, key: &[u8; 32]) -> Result<(), WriteError> {
        match self.control().recovery_code(key) {
            Some(RecoveryCodeStatus::Current) => Ok(()),
            Some(RecoveryCodeStatus::Replaced) => refuse_edit(Refusal::CodeReplaced),
            None => refuse_edit(Refusal::OtherCode),
        }
    }

    /// Opens everything that is sealed for `code`, also what arrives later in this run. The next
    /// due operations keep these keys for this device.
    pub fn enter_recovery_code(&mut self, code: &RecoverySecret) -> Result<(), StoreError> {
        self.store.set_local_value(ENTERED_CODE, code.device_id().as_bytes())?;
        self.recovery = Some(code.identity());
        self.rebuild_state()
    }

    /// Returns whether the user is known to have the current recovery code.
    pub fn code_access(&mut self) -> Result<CodeAccess, StoreError> {
        let entered = self.store.read_local_value(ENTERED_CODE)?;
        let discarded = self.store.read_local_value(DISCARDED_CODE)?;
        let control = self.control();
        let is_owner = self.me().is_some_and(|it| control.is_owner(it));
        let (Some(code), true) = (control.recovery_codes.last(), is_owner) else {
            return Ok(CodeAccess::OwnersOnly);
        };
        let key = Some(code.card.device.as_bytes().to_vec());
        let is_made_here =
            control.log.iter().any(|it| it.op == code.op && it.device == self.identity.device_id());
        // The sides of an undecided dispute have replaced the code that is current here.
        Ok(if !control.is_undecided() && (entered == key || is_made_here && discarded != key) {
            CodeAccess::Known
        } else {
            CodeAccess::NotEntered
        })
    }

    /// Returns the reviews with answers that this device opens and the recovery code doesn't.
    pub fn reviews_closed_to_code(&self) -> BTreeSet<ReviewId> {
        let control = self.control();
        let Some(code) = control.recovery_card() else { return BTreeSet::new() };
        let keys = &self.state.keys;
        let is_closed = |key: KeyId| !keys.reaches(key, code.device) && keys.keyring.contains(&key);
        let mut closed = BTreeSet::new();
        for review in control.reviews.values().filter(|it| it.removed.is_none()) {
            if review
                .lanes
                .keys()
                .flat_map(|it| self.unpublished_keys(review.id, *it))
                .any(is_closed)
            {
                closed.insert(review.id);
            }
        }
        // The keys of another side of a dispute aren't passed on.
        for (stream, key) in self.state.views.free_text_keys() {
            if let FreeTextScope::Answers(review) | FreeTextScope::Confidential(review) =
                stream.scope
                && control.dispute.is_some()
                && is_closed(key)
            {
                closed.insert(review);
            }
        }
        closed
    }

    /// Admits the device of `request`, which has the recovery code, as one of `owner`. It may be
    /// this device.
    pub fn admit_with_code(
        &mut self,
        request: &JoinRequest,
        owner: MemberId,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        self.check_code(request.invite.as_bytes())?;
        if request.is_preview
            || !ticket::verify_claim(&*self.crypto, self.workspace, &request.claim())
        {
            return refuse_edit(NO_PROOF);
        }
        if self.control().devices.contains_key(&request.card.device) {
            return Ok(());
        }
        parse_recipient(&request.card.recipient).ok_or(Refusal::NoUsableKey)?;
        let card = request.card.clone();
        let proof = request.proof.clone();
        self.in_transaction(|it| {
            it.write_op(ControlOp::Recover { card, owner, proof }, now)?;
            it.renew_keys(now).map(drop)
        })
    }

    /// Makes this device's member an owner, and opens what is sealed for the code. Fails if the
    /// code doesn't belong to this workspace or was replaced.
    pub fn recover_ownership(&mut self, code: &RecoverySecret, now: Timestamp) -> WriteResult {
        self.check_code(code.device_id().as_bytes())?;
        let control = self.control();
        let card = control.device_card(&self.identity.device_id()).cloned();
        let (card, owner) = card.zip(self.me()).ok_or(Refusal::OtherDevice)?;
        let mut ids = Vec::new();
        if !control.is_owner(owner) {
            let JoinRequest { card, proof, .. } =
                JoinRequest::with_code(self.workspace, code, owner, card, self.identity.signer());
            ids.push(self.commit_op(ControlOp::Recover { card, owner, proof }, now)?);
        }
        self.enter_recovery_code(code)?;
        Ok(ids)
    }

    /// Returns whether this device was restored, and holds envelopes that it can open only with the
    /// recovery code. The lost device changed the keys after the copy was made. A device that has
    /// left isn't meant to open them.
    pub(in crate::replica) fn needs_recovery_code(&self) -> bool {
        let control = self.control();
        let mark = control.marks.get(&self.identity.device_id());
        let (Some(MarkReason::Restored(_)), Some(code)) =
            (mark.map(|it| it.reason), control.recovery_card())
        else {
            return false;
        };
        let keys = &self.state.keys;
        let me = self.identity.device_id();
        let needs_code = |key| keys.reaches(key, code.device) && !keys.reaches(key, me);
        control.current_member_of(&me).is_some()
            && self.state.sealed.keys().copied().any(needs_code)
    }

    /// Makes a new recovery code and returns it, to be shown once. The previous one stops working.
    pub fn replace_recovery_code(&mut self, now: Timestamp) -> Result<String, WriteError> {
        self.in_transaction(|it| {
            let key = it.key_for_operations(now)?;
            let (code, _) = it.write_new_code(&key, now)?;
            it.renew_keys(now)?;
            Ok(code)
        })
    }

    /// Replaces the recovery code if `member`, who is about to lose their role, is an owner. The
    /// new code is kept for [`Self::take_new_recovery_code`], unless that member is the user; the
    /// other owners are then asked to make one.
    pub(in crate::replica) fn replace_code_of(
        &mut self,
        key: &SealingKey,
        member: MemberId,
        now: Timestamp,
    ) -> WriteResult {
        let control = self.control();
        if !control.is_owner(member) || !self.me().is_some_and(|it| control.is_owner(it)) {
            return Ok(Vec::new());
        }
        let (code, id) = self.write_new_code(key, now)?;
        if self.me() != Some(member) {
            self.new_recovery_code = Some(code);
        } else if let Some(key) = self.control().recovery_card().map(|it| it.device) {
            self.store.set_local_value(DISCARDED_CODE, key.as_bytes())?;
        }
        Ok(vec![id])
    }

    /// Replaces the recovery code, and keeps the new one for [`Self::take_new_recovery_code`].
    pub(in crate::replica) fn write_code_to_show(&mut self, now: Timestamp) -> WriteResult {
        let key = &self.key_for_operations(now)?;
        let (code, id) = self.write_new_code(key, now)?;
        self.renew_keys(now)?;
        self.new_recovery_code = Some(code);
        Ok(vec![id])
    }

    fn write_new_code(
        &mut self,
        key: &SealingKey,
        now: Timestamp,
    ) -> Result<(String, EnvelopeId), WriteError> {
        let code = RecoverySecret::from_bytes(self.crypto.random_bytes()?);
        let id =
            self.write_op_under(key, ControlOp::ReplaceRecovery { recovery: code.card() }, now)?;
        Ok((code.to_text(), id))
    }

    /// Returns the recovery code that the last successful edit made, to be shown once.
    pub fn take_new_recovery_code(&mut self) -> Option<String> {
        self.new_recovery_code.take()
    }
}
