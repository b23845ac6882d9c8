//! Runs the example on a thread of its own. The story sets that thread's clock back, which no other
//! node must notice.

use std::{path::Path, thread};

use muster_sync::node::clock;
use tokio::{
    runtime,
    sync::{mpsc, oneshot},
};

use super::{DemoError, DemoResult, play};

/// Plays the example in `dir`, and reports its steps on the caller's thread.
pub(super) async fn play(
    dir: &Path,
    report_step: &mut dyn FnMut(&str),
) -> Result<DemoResult, DemoError> {
    let no_thread = || DemoError::Missing("a thread".to_owned());
    // The channel has room for all steps of the story.
    let (step_sender, mut steps) = mpsc::channel(256);
    let (result_sender, result) = oneshot::channel();
    let dir = dir.to_owned();
    let offset = clock::thread_offset();
    let story = move || {
        clock::set_thread_offset(offset);
        let mut report_step = |step: &str| drop(step_sender.try_send(step.to_owned()));
        if let Ok(runtime) = runtime::Builder::new_current_thread().enable_all().build() {
            drop(result_sender.send(runtime.block_on(play::play_all(&dir, &mut report_step))));
        }
    };
    let thread = thread::Builder::new().name("example".to_owned()).stack_size(8 << 20);
    thread.spawn(story).map_err(|_refused| no_thread())?;
    while let Some(step) = steps.recv().await {
        report_step(&step);
    }
    result.await.map_err(|_ended| no_thread())?
}

/// Moves the clock of all devices. None of them may be running.
pub(super) fn move_clock(days: i64) {
    clock::set_thread_offset(clock::thread_offset() + days);
}
