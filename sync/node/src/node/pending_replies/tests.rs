//! Tests of pending replies: they are sent soon after everything was exchanged.

use super::*;

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

/// Returns the state of an admitted device that is connected, and has nothing left to exchange.
fn idle_at(now: u64) -> SyncProgress {
    SyncProgress {
        now: ms(now),
        idle: true,
        is_connected: true,
        expects_connection: false,
        has_pending_dials: false,
        is_admitted: true,
        workspace: WorkspaceId::from_bytes([7; 32]),
        round_trip: ms(0),
        peer_lacks_file: false,
    }
}

/// Starts a sync at 0 ms with a search time of 1,500 ms, and returns the time of the first check
/// that sends its reply.
///
/// `reached` are the devices that answer. `checks` are times in milliseconds, each with whether
/// known devices may still answer.
fn reply_time(reached: &[u8], checks: &[(u64, bool)]) -> Option<u64> {
    reply_time_with(PeerSearch::AtLeast(ms(1_500)), reached, checks)
}

fn reply_time_with(search: PeerSearch, reached: &[u8], checks: &[(u64, bool)]) -> Option<u64> {
    let mut replies = PendingReplies::default();
    let (reply_sender, mut receiver) = oneshot::channel();
    replies.wait_for_idle(reply_sender, ms(0), ms(60_000), search);
    for n in reached {
        replies.note_device(ms(10), DeviceId::from_bytes([*n; 32]));
        replies.note_round_end(ms(20));
    }
    let ended = checks.iter().find(|(now, has_pending_dials)| {
        let has_pending_dials = *has_pending_dials;
        replies.send_due(SyncProgress {
            is_connected: !reached.is_empty(),
            expects_connection: has_pending_dials,
            has_pending_dials,
            ..idle_at(*now)
        });
        receiver.try_recv().is_ok()
    });
    ended.map(|(now, _)| *now)
}

#[test]
fn a_sync_ends_when_the_requested_peers_were_reached() {
    assert_eq!(reply_time(&[1], &[(200, false), (500, false), (1_600, false)]), Some(500));
    assert_eq!(reply_time(&[1], &[(500, true), (1_600, true), (1_700, false)]), Some(1_700));
    assert_eq!(reply_time(&[], &[(500, false), (1_400, false), (1_600, false)]), Some(1_600));
    assert_eq!(reply_time(&[], &[(1_600, true), (9_000, true), (9_100, false)]), Some(9_100));
}

#[test]
fn a_brief_sync_does_not_wait_for_absent_devices() {
    let search = PeerSearch::AtMost(ms(1_500));
    let checks = [(200, true), (500, true), (1_600, true)];
    assert_eq!(reply_time_with(search, &[1], &checks), Some(500));
    assert_eq!(reply_time_with(search, &[], &checks), Some(1_600));
}

#[test]
fn a_slow_connection_must_be_quiet_for_longer() {
    let mut replies = PendingReplies::default();
    let (reply_sender, mut receiver) = oneshot::channel();
    assert_eq!(replies.time_until_idle(ms(0), ms(1)), None, "there is no pending reply");
    replies.wait_for_idle(reply_sender, ms(0), ms(60_000), PeerSearch::AtLeast(ms(1_500)));
    replies.note_device(ms(100), DeviceId::from_bytes([1; 32]));
    replies.note_round_end(ms(100));
    assert_eq!(replies.time_until_idle(ms(150), ms(0)), Some(ms(200)));
    assert_eq!(replies.time_until_idle(ms(150), ms(300)), Some(ms(800)));
    assert_eq!(
        replies.time_until_idle(ms(2_000), ms(300)),
        None,
        "the quiet time is over, and something else is missing"
    );
    let mut is_answered = |now| {
        replies.send_due(SyncProgress { round_trip: ms(300), ..idle_at(now) });
        receiver.try_recv().is_ok()
    };
    assert_eq!([949, 950].map(&mut is_answered), [false, true]);
}

#[test]
fn an_interrupted_transfer_is_not_taken_for_complete() {
    let ben = DeviceId::from_bytes([1; 32]);
    let sync_result = |reconnects_at: Option<u64>| {
        let mut replies = PendingReplies::default();
        let (reply_sender, mut receiver) = oneshot::channel();
        replies.wait_for_idle(reply_sender, ms(0), ms(30_000), PeerSearch::AtLeast(ms(1_500)));
        replies.note_device(ms(10), ben);
        replies.note_transfer(ms(500), 1, 0);
        replies.note_interruption(ben);
        (0..=60).map(|it| it * 500).find_map(|now| {
            if reconnects_at == Some(now) {
                replies.note_device(ms(now), ben);
                replies.note_round_end(ms(now));
            }
            replies.send_due(idle_at(now));
            match receiver.try_recv() {
                Ok(Ok(it)) => Some((ms(now), it.idle, it.interrupted)),
                Ok(_) | Err(_) => None,
            }
        })
    };
    assert_eq!(sync_result(None), Some((ms(30_000), false, vec![ben])));
    assert_eq!(sync_result(Some(9_000)), Some((ms(9_500), true, Vec::new())));
}

#[test]
fn an_incomplete_sync_does_not_count_as_done() {
    let mut replies = PendingReplies::default();
    let (reply_sender, mut receiver) = oneshot::channel();
    replies.wait_for_idle(reply_sender, ms(0), ms(60_000), PeerSearch::AtLeast(ms(1_500)));
    replies.note_device(ms(10), DeviceId::from_bytes([1; 32]));
    let mut check = |replies: &mut PendingReplies, now| {
        replies.send_due(idle_at(now));
        match receiver.try_recv() {
            Ok(Ok(it)) => Some(it.idle),
            Ok(_) | Err(_) => None,
        }
    };
    assert_eq!(check(&mut replies, 3_000), None, "the connection may come back");
    replies.note_round_end(ms(3_100));
    assert_eq!(check(&mut replies, 3_200), None);
    assert_eq!(check(&mut replies, 3_600), Some(true));
}

#[test]
fn transfers_just_before_a_wait_are_counted() {
    let transfer_counts = |transferred_at: u64, waiting_from: u64| {
        let mut replies = PendingReplies::default();
        replies.note_transfer(ms(transferred_at), 2, 40);
        let (reply_sender, mut receiver) = oneshot::channel();
        replies.wait_for_idle(reply_sender, ms(waiting_from), ms(0), PeerSearch::AtLeast(ms(0)));
        let workspace = WorkspaceId::from_bytes([1; 32]);
        replies.send_due(SyncProgress { workspace, ..idle_at(waiting_from) });
        match receiver.try_recv() {
            Ok(Ok(it)) => (it.received, it.sent),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(transfer_counts(10, 60), (2, 40));
    assert_eq!(transfer_counts(10, 60_000), (0, 0), "an earlier exchange is another one");
}

#[test]
fn joining_a_large_workspace_may_take_long_while_envelopes_arrive() {
    let is_refused_at = |last_transfer: u64| {
        let mut replies = PendingReplies::default();
        let (reply_sender, mut receiver) = oneshot::channel();
        replies.wait_for_admission(reply_sender, ms(0), ms(60_000));
        (0..=last_transfer).step_by(50_000).for_each(|now| replies.note_transfer(ms(now), 1, 0));
        let ended = (1..100).map(|it| it * 10_000).find_map(|now| {
            replies.send_due(SyncProgress { idle: false, ..idle_at(now) });
            receiver.try_recv().ok().map(|reply| (now, reply.is_err()))
        });
        ended.filter(|(_, refused)| *refused).map(|(now, _)| now)
    };
    assert_eq!(is_refused_at(0), Some(60_000));
    assert_eq!(is_refused_at(300_000), Some(360_000));
}

#[test]
fn joining_goes_on_when_one_connection_replaces_another() {
    let mut replies = PendingReplies::default();
    let (reply_sender, mut receiver) = oneshot::channel();
    replies.wait_for_admission(reply_sender, ms(0), ms(60_000));
    replies.note_unfinished_exchange();
    let mut is_joined = |is_connected, idle| {
        replies.send_due(SyncProgress { idle, is_connected, ..idle_at(100) });
        receiver.try_recv().is_ok()
    };
    assert!(!is_joined(false, true), "only the admission has arrived");
    assert!(!is_joined(true, false));
    assert!(is_joined(true, true));
}

#[test]
fn a_peer_gets_time_to_request_the_files_of_new_answers() {
    for (sent, peer_lacks_file, end) in [(1, true, 5_000), (0, true, 500), (1, false, 500)] {
        let mut replies = PendingReplies::default();
        let (reply_sender, mut receiver) = oneshot::channel();
        replies.wait_for_idle(reply_sender, ms(0), ms(60_000), PeerSearch::AtLeast(ms(0)));
        replies.note_device(ms(10), DeviceId::from_bytes([1; 32]));
        replies.note_transfer(ms(15), 0, sent);
        replies.note_round_end(ms(20));
        let ended = [500, 5_000].into_iter().find(|now| {
            replies.send_due(SyncProgress { peer_lacks_file, ..idle_at(*now) });
            receiver.try_recv().is_ok()
        });
        assert_eq!(ended, Some(end));
    }
}
