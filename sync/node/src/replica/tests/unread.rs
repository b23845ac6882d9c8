//! Tests of unread reviews whose summary is false, or whose log can't be read.

use muster_base::{
    exact::Exact,
    ids::{AssessmentId, ReviewId},
};
use muster_model::{
    content::{edit::Edit, summary::SignedSummary},
    control::op::{ControlOp, Secrecy},
    document::DossierEdit,
};

use super::{
    NOW, Replica, answer_all, assert_verified, member_id, new_workspace, open_review,
    stored_documents::reopen_in,
};
use crate::{
    format::keys::ContentKey, store::attachments::FileStore, transport::attachments::WorkspaceFiles,
};

/// Signs a review with a summary that `alter` has changed, and opens two more reviews.
fn old_review(alter: fn(&mut SignedSummary)) -> (Replica, ReviewId) {
    let mut ana = new_workspace();
    let me = member_id(&mut ana);
    let review = open_review(&mut ana, Secrecy::Blind, &[me]);
    answer_all(&mut ana, review, 1);
    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    let workspace = ana.snapshot();
    let shown = &workspace.reviews[&review];
    let assessment = workspace.reviews[&review].assessment;
    let mut summary = SignedSummary::new(workspace.framework_of(shown).unwrap(), shown).unwrap();
    alter(&mut summary);
    let edit = DossierEdit::Result { review, summary: Some(Box::new(summary)) };
    ana.in_transaction(|it| it.write_dossier(assessment, &[edit], NOW)).unwrap();
    let state = ana.state.views.state_to_sign(shown).unwrap();
    let signature = Some(ana.endorse(review, &state, "").unwrap());
    ana.commit_op(ControlOp::Finish { review, state, replaces: [].into(), signature }, NOW)
        .unwrap();
    open_two_more(&mut ana, assessment);
    (ana, review)
}

pub(super) fn open_two_more(ana: &mut Replica, assessment: AssessmentId) {
    for title in ["Second", "Third"].map(str::to_owned) {
        let secrecy = Secrecy::Blind;
        let assignments = Vec::new();
        ana.commit_edit(
            Edit::OpenReview { assessment, title, secrecy, due: None, assignments },
            NOW,
        )
        .unwrap();
    }
}

#[test]
fn a_false_score_in_a_summary_is_exposed_once_the_review_is_opened() {
    assert_verified(&mut old_review(|_| {}).0);
    let folder = tempfile::tempdir().unwrap();
    let (ana, id) = old_review(|it| it.result.score.as_mut().unwrap().1 = Exact::whole(5));
    let shown = reopen_in(folder.path(), ana, usize::MAX).0.snapshot();
    let review = &shown.reviews[&id];
    let signed = shown.past_result(review);
    assert!(review.is_unread());
    assert_eq!(review.differing_result().unwrap().overall().unwrap().value, Some(Exact::whole(2)));
    assert_eq!(shown.past_result(review), signed);
}

#[test]
fn a_summary_with_another_tier_than_its_finish_is_not_used() {
    let folder = tempfile::tempdir().unwrap();
    let (ana, id) =
        old_review(|it| it.result.tier.as_mut().unwrap().id = "optimized".parse().unwrap());
    let shown = reopen_in(folder.path(), ana, usize::MAX).0.snapshot();
    assert_eq!(
        shown.past_result(&shown.reviews[&id]).unwrap().tier.unwrap().id.as_str(),
        "early-stage"
    );
}

#[test]
fn no_file_is_deleted_while_a_review_is_unread() {
    let folder = tempfile::tempdir().unwrap();
    let (mut ana, _) = reopen_in(folder.path(), old_review(|_| {}).0, usize::MAX);
    let mut files = WorkspaceFiles::open(FileStore::new(folder.path().join("files"))).unwrap();
    files.attach_file(member_id(&mut ana), b"minutes", &ContentKey::from_bytes([1; 32])).unwrap();
    for remaining in [1, 0] {
        files.update_references(&ana.snapshot());
        files.delete_unreferenced(|_| true).unwrap();
        assert_eq!(files.local_files().len(), remaining);
        ana.read_all_reviews().unwrap();
    }
}

#[test]
fn a_review_that_fails_to_load_is_incomplete_until_the_log_is_read_again() {
    let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let (ana, id) = old_review(|_| {});
    let (mut ana, reads) = reopen_in(folders[0].path(), ana, usize::MAX);
    let expected = ana.snapshot();
    let (mut ana, _) = reopen_in(folders[1].path(), ana, reads());
    let shown = ana.snapshot();
    assert!(!ana.has_load_failed());
    assert!(shown.reviews[&id].is_partial());
    assert_eq!(ana.read_fully(Replica::snapshot).unwrap(), expected);
    assert!(ana.has_load_failed(), "the command that used the first snapshot has to fail");
}
