//! Introductions between members' devices that don't know each other yet.
//!
//! A device that is turned away as a stranger dials again at once, and first shows its admission.
//! Only if it is turned away again does the user learn of it, unless the other device has just
//! joined.

use tokio::sync::oneshot;

use super::OpenWorkspace;
use crate::transport::engine::wire::DisconnectReason;

impl OpenWorkspace {
    /// Decides after a connection or a dial has ended whether the next dial to `endpoint` carries
    /// an introduction, and returns that. `reason` is the one that the peer gave.
    pub(super) fn queue_introduction(
        &mut self,
        endpoint: [u8; 32],
        reason: Option<&DisconnectReason>,
    ) -> bool {
        let is_needed =
            reason == Some(&DisconnectReason::Stranger) && self.is_member_endpoint(&endpoint);
        let Some(network) = &mut self.network else { return false };
        let was_tried = network.introductions.remove(&endpoint);
        is_needed && !was_tried && network.introductions.insert(endpoint)
    }

    /// Returns whether `reason` only means that a device which has just joined lacks the list of
    /// members.
    pub(super) fn is_refusal_by_newcomer(
        &self,
        endpoint: &[u8; 32],
        reason: &DisconnectReason,
    ) -> bool {
        *reason == DisconnectReason::Stranger
            && self.is_member_endpoint(endpoint)
            && self.network.as_ref().is_some_and(|it| !it.initial_members.contains(endpoint))
    }

    /// Returns the introduction for the next dial to `endpoint`, if one is queued.
    pub(super) fn introduction_for(&mut self, endpoint: &[u8; 32]) -> Option<Vec<u8>> {
        if !self.network.as_ref()?.introductions.contains(endpoint) {
            return None;
        }
        let packed = self.replica.pack_introduction();
        packed.inspect_err(|err| tracing::warn!(%err, "the admission could not be read")).ok()
    }

    /// Checks an introduction, and confirms it through `reply` if its sender may connect now.
    pub(super) fn answer_introduction(
        &mut self,
        remote: &[u8; 32],
        introduction: &[u8],
        reply: oneshot::Sender<Vec<u8>>,
    ) {
        let accepted = self.write(|it| Ok(it.accept_introduction(remote, introduction)?));
        // The access list must contain the new device before it receives the answer.
        self.process_changes();
        if accepted.unwrap_or(false) && reply.send(Vec::new()).is_err() {
            tracing::debug!("the device that introduced itself has disconnected");
        }
    }
}
