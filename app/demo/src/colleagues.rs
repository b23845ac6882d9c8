//! Keeps the colleagues' devices online while the demo's window is open.
//!
//! Each runs as a node in this process. While its own window is open, which is another process,
//! that one runs it.

use std::{
    collections::BTreeMap,
    io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    sync::Arc,
};

use tokio::{
    sync::mpsc::{self, error::TrySendError},
    task::JoinSet,
};

use super::{
    DemoError,
    content::{DemoPerson, JONAS, PEOPLE},
    device::{DemoDevice, DemoNetwork},
};

/// The part that a window plays in the demo.
#[derive(Debug, Clone)]
pub enum DemoWindow {
    /// The window that opens first. It can open the others.
    First(Colleagues),
    /// A colleague's window, beside the first. Its standard input ends when the first has closed.
    Colleague,
}

/// A request for a window. It is called with the outcome, once the window has closed or has failed
/// to open.
type WindowRequest = Box<dyn FnOnce(io::Result<()>) + Send>;

/// The running devices of the colleagues.
#[derive(Debug, Clone)]
pub struct Colleagues {
    /// Requests for a window, by the name of the device.
    requests: BTreeMap<&'static str, mpsc::Sender<WindowRequest>>,
    _tasks: Arc<JoinSet<()>>,
}

impl Colleagues {
    /// Starts the devices of the example in `dir`. They run until the last clone is dropped.
    ///
    /// # Errors
    ///
    /// [`DemoError::Command`] if a device doesn't start.
    pub async fn start(dir: &Path) -> Result<Self, DemoError> {
        let [_, colleagues @ ..] = &PEOPLE;
        let mut requests = BTreeMap::new();
        let mut tasks = JoinSet::new();
        for person in colleagues {
            let device = DemoDevice::start(dir, person, DemoNetwork::Loopback).await?;
            let (sender, receiver) = mpsc::channel(1);
            tasks.spawn(keep_online(dir.to_owned(), device, receiver));
            requests.insert(person.device, sender);
        }
        Ok(Self { requests, _tasks: Arc::new(tasks) })
    }

    /// Name of the device whose window opens together with the first.
    pub const SECOND: &str = JONAS.device;

    /// Returns whether the device with this name is one of them.
    pub fn contains(&self, device: &str) -> bool {
        self.requests.contains_key(device)
    }

    /// Opens the window of the device with this name, unless it is open. `report` gets the outcome.
    pub fn open_window(&self, device: &str, report: WindowRequest) {
        let Some(requests) = self.requests.get(device) else { return };
        match requests.try_send(report) {
            Ok(()) => {}
            Err(TrySendError::Full(report)) => report(Ok(())),
            Err(TrySendError::Closed(report)) => report(Err(io::ErrorKind::NotConnected.into())),
        }
    }
}

async fn keep_online(
    dir: PathBuf,
    mut device: DemoDevice,
    mut requests: mpsc::Receiver<WindowRequest>,
) {
    let person = device.person;
    while let Some(report) = requests.recv().await {
        device.stop().await;
        report(run_window(&dir, person).await);
        // These requests were made while the window was open.
        while let Ok(report) = requests.try_recv() {
            report(Ok(()));
        }
        device = match DemoDevice::start(&dir, person, DemoNetwork::Loopback).await {
            Ok(it) => it,
            Err(err) => return tracing::warn!(%err, "a colleague's device stays offline"),
        };
    }
}

/// Runs this program on the device of `person`, until its window is closed.
async fn run_window(dir: &Path, person: &DemoPerson) -> io::Result<()> {
    let mut command = Command::new(std::env::current_exe()?);
    command.args(["demo", "--colleague"]).arg(dir.join(person.folder));
    let mut child = command.stdin(Stdio::piped()).spawn()?;
    // The pipe closes however this process ends, and takes the window with it.
    let _pipe = child.stdin.take();
    let status = tokio::task::spawn_blocking(move || child.wait()).await??;
    if status.success() { Ok(()) } else { Err(io::Error::other(status.to_string())) }
}
