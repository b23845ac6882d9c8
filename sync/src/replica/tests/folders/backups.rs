//! Another device's order to erase, in the log and in a backup; dated copies.

use muster_model::words::WordsEdit;

use super::*;
use crate::{
    envelope::SealedEnvelope,
    folder::TrialRestore,
    replica::tests::{
        erasure::{closed_assessment, content_count, promote_to_owner},
        send_records,
    },
};

/// Returns the number of different records in `files` that have content which could be erased.
fn backed_up_content(replica: &Replica, files: &Files) -> usize {
    let records = files.values().flat_map(|it| replica.open_bundle(it, None).unwrap().records);
    let complete = records.filter(|it| {
        SealedEnvelope::parse(it).is_ok_and(|it| it.header().kind.may_be_bare() && !it.is_bare())
    });
    complete.collect::<std::collections::BTreeSet<_>>().len()
}

/// Plays every sequence of three events, each with one of the orders and endings.
#[test]
fn the_log_waits_14_days_after_the_user_was_told_and_the_backup_until_they_agree() {
    for case in 0..27 {
        let (mut ana, mut ben, assessment) = closed_assessment();
        promote_to_owner(&mut ana, &mut ben);
        let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
        promote_to_owner(&mut ana, &mut cleo);
        sync(&mut ana, &mut ben);
        let (mut ben, mut files) = (Client::new(ben, FolderKind::Backup), Files::new());
        ben.visit(&mut files);
        let (all, before) =
            (content_count(&mut ben.replica), only_review(&ben.replica.snapshot()).clone());
        let order = if case % 2 == 0 {
            Edit::Destroy(assessment)
        } else {
            Edit::Words(WordsEdit::Erase(member_id(&mut ana)))
        };
        cleo.commit_edit(order, NOW).unwrap();
        send_records(&mut cleo, &mut ben.replica);
        let (rest, orders) =
            (content_count(&mut cleo), ben.replica.pending_erasures(&[]).remove(0).orders);
        let bundle = ben.replica.pack_for_device(&cleo.identity().device_id(), NOW, &[]).unwrap().0;
        assert!(
            rest < all && backed_up_content(&cleo, &[(String::new(), bundle)].into()) == rest,
            "hidden content is sent"
        );

        let (mut day, mut told) = (0, None);
        for event in [case % 3, case / 3 % 3, case / 9] {
            day += [0, 1, 13][event];
            let now = NOW.plus_millis(day * DAY);
            if event == 0 {
                told = told.or(Some(day));
                ben.replica.note_erasures_seen(&orders, now).unwrap();
                ben.replica.rebuild_state().unwrap();
            }
            ben.replica.erase_overdue(now).unwrap();
            ben.turn(&mut files, Urgency::Now, day * DAY);
            let is_over = told.is_some_and(|it| day >= it + 14);
            assert_eq!(content_count(&mut ben.replica), if is_over { rest } else { all }, "{case}");
            assert_eq!(backed_up_content(&ben.replica, &files), all, "{case}");
            assert!(ben.replica.pending_erasures(&[&ben.folder])[0].is_in_backup);
        }

        let cancels = case % 4 < 2;
        if cancels {
            ben.replica.cancel_erasures(&orders, NOW).unwrap();
        } else {
            ben.replica.confirm_erasures(&orders).unwrap();
        }
        ben.turn(&mut files, Urgency::Now, day * DAY);
        sync(&mut ben.replica, &mut cleo);
        let counts = [
            backed_up_content(&ben.replica, &files),
            content_count(&mut ben.replica),
            content_count(&mut cleo),
        ];
        assert_eq!(counts, [if cancels { all } else { rest }; 3], "{case}");
        assert_eq!(ben.replica.pending_erasures(&[&ben.folder]), []);
        if cancels {
            let after = only_review(&ben.replica.snapshot()).clone();
            assert_eq!((&after.fingerprint, &after.board), (&before.fingerprint, &before.board));
        }
    }
}

#[test]
fn an_order_from_a_copy_of_this_device_waits_too_and_a_respondent_can_not_cancel() {
    let (mut ana, mut ben, assessment) = closed_assessment();
    let store = Box::new(crate::store::SqliteStore::in_memory().unwrap());
    let mut thief = Replica::open(ana.workspace(), ana.identity().clone(), store).unwrap();
    send_records(&mut ana, &mut thief);
    let orders = thief.commit_edit(Edit::Destroy(assessment), NOW).unwrap();
    send_records(&mut thief, &mut ana);
    send_records(&mut thief, &mut ben);
    assert!(content_count(&mut ana) > 0 && ana.pending_erasures(&[])[0].may_cancel);
    assert!(!ben.pending_erasures(&[])[0].may_cancel && ben.cancel_erasures(&orders, NOW).is_err());
}

#[test]
fn a_backup_keeps_three_dated_copies_and_survives_the_loss_of_any_file() {
    let mut ana = new_workspace();
    let review = open_review(&mut ana, Secrecy::Open, &[]);
    let (mut ana, mut files) = (Client::new(ana, FolderKind::Backup), Files::new());
    for (day, level) in (0..5).zip([0, 1, 2, 1, 0]) {
        answer_all(&mut ana.replica, review, level);
        ana.turn(&mut files, Urgency::Now, day * DAY);
    }
    assert_eq!(ana.turn(&mut files, Urgency::Now, 9 * DAY), 0, "nothing has changed");
    let days: Vec<&str> = files.keys().filter_map(|it| it.split_once("/c-")?.1.get(..10)).collect();
    assert_eq!(days, [2, 3, 4].map(|it| NOW.plus_millis(it * DAY).date().to_string()));
    let restores_without = |lost: &dyn Fn(&str) -> bool| {
        let mut trial = TrialRestore::begin(&ana.replica, &Attachments::default()).unwrap();
        let rest = files.iter().filter(|(path, _)| !lost(path));
        trial.take_in(rest.map(|(path, it)| (path.clone(), Ok(it.clone()))).collect()).unwrap();
        trial.is_complete()
    };
    assert!(files.keys().all(|lost| restores_without(&|it| it == lost)));
    assert!(!restores_without(&|it| it.contains("/r-") || it.contains(days[2])));
}

#[test]
fn the_last_copy_for_the_users_code_stays_when_another_owner_replaces_the_code() {
    let (mut ana, mut ben, _) = closed_assessment();
    promote_to_owner(&mut ana, &mut ben);
    let (mut ana, mut files) = (Client::new(ana, FolderKind::Backup), Files::new());
    ana.visit(&mut files);
    let own = files.keys().find(|it| it.contains("/c-")).unwrap().clone();
    for day in 0..5 {
        ben.replace_recovery_code(NOW).unwrap();
        send_records(&mut ben, &mut ana.replica);
        ana.turn(&mut files, Urgency::Now, day * DAY);
        assert!(files.contains_key(&own));
    }
    ana.replica.replace_recovery_code(NOW).unwrap();
    ana.turn(&mut files, Urgency::Now, 5 * DAY);
    assert!(!files.contains_key(&own));
}
