//! Signals that ask the program to end.

/// Calls `end` at the first signal. The second one ends the program immediately.
#[cfg(unix)]
pub fn on_end(end: impl FnOnce() + Send + 'static) -> std::io::Result<()> {
    use signal_hook::{
        consts::{SIGHUP, SIGINT, SIGTERM},
        iterator::Signals,
    };
    let mut signals = Signals::new([SIGHUP, SIGINT, SIGTERM])?;
    let listen = move || {
        if signals.forever().next().is_some() {
            end();
        }
        for signal in signals.forever() {
            // This ends the program, as if the signal weren't handled.
            drop(signal_hook::low_level::emulate_default_handler(signal));
        }
    };
    std::thread::Builder::new().name("signals".to_owned()).spawn(listen).map(drop)
}

/// Does nothing: systems other than Unix end the program without calling `end`.
#[cfg(not(unix))]
pub fn on_end(_end: impl FnOnce() + Send + 'static) -> std::io::Result<()> {
    Ok(())
}
