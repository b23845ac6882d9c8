//! Tests of the entries in the log of exchanges.

use super::*;

const BEN: DeviceId = DeviceId::from_bytes([2; 32]);

/// Returns a time `secs` seconds after the start of a test.
fn at(secs: u64) -> Timestamp {
    Timestamp(1_000_000 + secs * 1_000)
}

/// Logs the exchanges of connections to one device.
#[derive(Default)]
struct TestLog(Vec<ExchangeRecord>);

impl TestLog {
    fn end(&mut self, current: Option<ExchangeRecord>, now: Timestamp, end: &ConnectionEnd) {
        if let Some(exchange) = finish_exchange(current, now, end) {
            add_exchange(&mut self.0, ExchangeRecord { device: Some(BEN), ..exchange });
        }
    }
}

#[test]
fn a_long_connection_is_logged_once_per_transfer() {
    let mut exchange = ExchangeRecord::new(at(0));
    exchange.outcome = ExchangeOutcome::Equal;
    assert!(!exchange.is_over(at(600)), "nothing was exchanged yet");
    exchange.count_envelopes(at(1), 3, 0);
    exchange.count_envelopes(at(5), 0, 2);
    assert!(!exchange.is_over(at(20)));
    assert!(exchange.is_over(at(65)));
    assert_eq!((exchange.begun, exchange.ended), (at(0), at(5)));
    assert_eq!((exchange.sent, exchange.received), (3, 2));

    let mut log = TestLog::default();
    add_exchange(&mut log.0, ExchangeRecord { device: Some(BEN), ..exchange });
    let mut second = ExchangeRecord::new(at(700));
    second.count_envelopes(at(700), 1, 0);
    log.end(Some(second), at(710), &ConnectionEnd::Theirs(None));
    assert_eq!((log.0[0].begun, log.0[0].ended, log.0[0].sent), (at(700), at(700), 1));
    log.end(None, at(720), &ConnectionEnd::Theirs(None));
    assert_eq!(log.0.len(), 2);
}

#[test]
fn simultaneous_dials_are_logged_as_one_exchange() {
    let mut log = TestLog::default();
    let mut first = ExchangeRecord::new(at(0));
    first.count_envelopes(at(1), 3, 2);
    log.end(Some(first), at(1), &ConnectionEnd::Ours(DisconnectReason::Replaced));
    let mut second = ExchangeRecord::new(at(1));
    second.outcome = ExchangeOutcome::Equal;
    log.end(Some(second), at(4), &ConnectionEnd::Theirs(None));
    let [record] = &log.0[..] else { panic!("{:?}", log.0) };
    assert_eq!((record.begun, record.ended, record.sent, record.received), (at(0), at(1), 3, 2));
    assert_eq!(record.outcome, ExchangeOutcome::Equal);
}

#[test]
fn a_peer_that_leaves_when_it_has_everything_interrupts_nothing() {
    let broken = ConnectionEnd::Theirs(None);
    let peer = |has_everything| Some(PeerProgress { has_everything, lacks: 0 });
    assert!(broken.interrupts_exchange(peer(false)));
    // Its last acknowledgement was still on the way.
    assert!(!broken.interrupts_exchange(peer(true)));
    assert!(!broken.interrupts_exchange(None), "nothing was exchanged yet");
    let refused = ConnectionEnd::Theirs(Some(DisconnectReason::Removed));
    assert!(!refused.interrupts_exchange(peer(false)));
}

#[test]
fn only_actual_connections_are_logged() {
    let mut log = TestLog::default();
    let current = || ExchangeRecord::new(at(0));
    log.end(Some(current()), at(1), &ConnectionEnd::Theirs(None));
    assert_eq!(log.0, []);
    let equal = ExchangeRecord { outcome: ExchangeOutcome::Equal, ..current() };
    log.end(Some(equal), at(2), &ConnectionEnd::Ours(DisconnectReason::Leaving));
    let [record] = &log.0[..] else { panic!("{:?}", log.0) };
    assert_eq!((record.sent, record.received, &record.outcome), (0, 0, &ExchangeOutcome::Equal));
}

#[test]
fn a_rejection_is_logged_once_an_hour() {
    let mut log = TestLog::default();
    let removed = ConnectionEnd::Theirs(Some(DisconnectReason::Removed));
    for secs in [1, 2, 3_000, 3_700] {
        log.end(Some(ExchangeRecord::new(at(secs))), at(secs), &removed);
    }
    let outcomes = log.0.iter().map(|it| (it.ended, &it.outcome));
    let rejection = ExchangeOutcome::RefusedByPeer(DisconnectReason::Removed);
    assert!(outcomes.eq([(at(3_700), &rejection), (at(1), &rejection)]));
    log.end(None, at(3_701), &ConnectionEnd::Ours(DisconnectReason::Flood));
    assert_eq!(log.0[0].outcome, ExchangeOutcome::RefusedHere(DisconnectReason::Flood));
}
