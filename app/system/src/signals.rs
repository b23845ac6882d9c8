//! Signals that ask the program to end. Systems other than Unix end it without calling anything
//! here.

/// Calls `end` at the first signal. The second one ends the program immediately.
pub fn on_end(end: impl FnOnce() + Send + 'static) -> std::io::Result<()> {
    listen(|_signal| end())
}

/// Calls `clean_up` at the first signal, and then lets the signal end the program. The second one
/// ends it immediately.
pub fn before_end(clean_up: impl FnOnce() + Send + 'static) -> std::io::Result<()> {
    listen(|signal| {
        let finish = move || {
            clean_up();
            end_by(signal);
        };
        // It has a thread of its own, because this one has to wait for the second signal.
        if std::thread::Builder::new().name("clean-up".to_owned()).spawn(finish).is_err() {
            end_by(signal);
        }
    })
}

#[cfg(unix)]
fn listen(on_first: impl FnOnce(i32) + Send + 'static) -> std::io::Result<()> {
    use signal_hook::{
        consts::{SIGHUP, SIGINT, SIGTERM},
        iterator::Signals,
    };
    let mut signals = Signals::new([SIGHUP, SIGINT, SIGTERM])?;
    let listen = move || {
        if let Some(signal) = signals.forever().next() {
            on_first(signal);
        }
        signals.forever().for_each(end_by);
    };
    std::thread::Builder::new().name("signals".to_owned()).spawn(listen).map(drop)
}

/// Ends the program, as if `signal` weren't handled.
#[cfg(unix)]
fn end_by(signal: i32) {
    drop(signal_hook::low_level::emulate_default_handler(signal));
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "only Unix has these signals")]
fn listen(_on_first: impl FnOnce(i32) + Send + 'static) -> std::io::Result<()> {
    Ok(())
}

#[cfg(not(unix))]
fn end_by(_signal: i32) {
    std::process::abort();
}
