//! Fuzz target: a reply with answers or with the status of actions, from the file to its preview.

#![no_main]

use std::fs;

use muster_fuzz::{NOW, open_replica, scratch_path};
use muster_intake::response::{self, IntakeContext, record::RecordReplies};
use muster_model::snapshot::{GuestHistory, Workspace};
use muster_sync::format::request_book::RequestBook;

thread_local! {
    static ASKED: (Workspace, RequestBook) = {
        let mut replica = open_replica();
        let workspace = replica.snapshot();
        (workspace, replica.request_book())
    };
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    ASKED.with(|(workspace, requests)| preview(workspace, requests, bytes));
});

fn preview(workspace: &Workspace, requests: &RequestBook, bytes: &[u8]) {
    let review = workspace.reviews.values().find(|it| it.title == "Second").unwrap().id;
    let today = NOW.date();
    let context =
        IntakeContext { workspace, requests, review, is_review_chosen: false, today, now: NOW };
    let path = scratch_path("reply.eml");
    fs::write(&path, bytes).unwrap();
    let responses = response::read_files(context, &[path]).responses;
    let replies = RecordReplies::new(workspace, &GuestHistory::new(), &responses, today);
    let _intent = replies.answers.intent();
}
