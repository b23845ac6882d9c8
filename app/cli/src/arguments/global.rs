//! The options that every command accepts.

use std::{net::IpAddr, path::PathBuf, sync::OnceLock};

use muster_core::text::advice::english_refusal;
use muster_sync::{
    format::{address::NetworkMode, bundle::Passphrase},
    node::command::NodeOptions,
};

use crate::{arguments::files, output::failure::Failure};

/// Network use of a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NetworkNeed {
    /// The command connects to other devices.
    Network,
    /// The command starts without the network. It may still sync briefly.
    NoNetwork,
}

/// Options that every command accepts.
#[derive(Debug, Clone, clap::Args)]
#[command(next_help_heading = "Global options")]
pub(crate) struct GlobalOptions {
    /// Folder with the organisations' data
    #[arg(
        long,
        global = true,
        value_name = "DIR",
        help = "Folder with the organisations' data [env: MUSTER_DATA_DIR] [default: your user's data folder]"
    )]
    data_dir: Option<PathBuf>,
    /// Organisation, by name or id; needed if there are several
    #[arg(long = "org", global = true, value_name = "NAME|ID")]
    pub(crate) workspace: Option<String>,
    /// Review, by title or id [default: the latest one that is not finished]
    #[arg(long, global = true, value_name = "TITLE|ID")]
    pub(crate) review: Option<String>,
    /// Print one JSON object
    #[arg(long, global = true)]
    pub(crate) json: bool,
    /// Do not use the network in this run
    #[arg(long, global = true, conflicts_with = "bind")]
    pub(crate) offline: bool,
    /// Sync only with programs on this computer (127.0.0.1)
    #[arg(long, global = true, value_name = "127.0.0.1", value_parser = parse_loopback)]
    bind: Option<IpAddr>,
    /// Ask for the passphrase of a protected organisation, or read it from a pipe
    #[arg(long, global = true, value_name = "-", value_parser = files::parse_stdin_mark)]
    unlock: Option<String>,
    /// The passphrase that `--unlock` has read. `serve` needs it again after each pause.
    #[arg(skip)]
    typed_passphrase: OnceLock<Passphrase>,
    /// File with the passphrase of a protected organisation
    #[arg(
        long,
        global = true,
        value_name = "FILE",
        conflicts_with = "unlock",
        help = "File with the passphrase of a protected organisation [env: MUSTER_PASSPHRASE_FILE]"
    )]
    passphrase_file: Option<PathBuf>,
    /// Print exchanges with other devices and diagnostic details to standard error
    #[arg(short, long, global = true)]
    pub(crate) verbose: bool,
}

/// Reads a path from the environment. Clap's own `env` would name the option in every usage line.
fn path_from_env(name: &str) -> Option<PathBuf> {
    std::env::var_os(name).filter(|it| !it.is_empty()).map(PathBuf::from)
}

fn parse_loopback(text: &str) -> Result<IpAddr, String> {
    let message = || "only 127.0.0.1 can be bound to; to use this network, omit --bind".to_owned();
    let address: IpAddr = text.parse().map_err(|_not_an_address| message())?;
    if address.is_loopback() { Ok(address) } else { Err(message()) }
}

impl GlobalOptions {
    /// Returns the network mode for this run, if an option overrides those of the workspaces.
    pub(crate) fn mode(&self) -> Option<NetworkMode> {
        if self.offline {
            Some(NetworkMode::Off)
        } else {
            self.bind.map(|_loopback| NetworkMode::Loopback)
        }
    }

    /// Returns the passphrase of protected workspaces, if one was given.
    pub(crate) fn passphrase(&self) -> Result<Option<Passphrase>, Failure> {
        if let Some(typed) = self.typed_passphrase.get() {
            return Ok(Some(typed.clone()));
        }
        if self.unlock.is_some() {
            let typed = files::read_passphrase("Organisation passphrase:")?;
            return Ok(Some(self.typed_passphrase.get_or_init(|| typed).clone()));
        }
        let file = self.passphrase_file.clone();
        let file = file.or_else(|| path_from_env("MUSTER_PASSPHRASE_FILE"));
        file.map(|path| files::read_passphrase_file(&path)).transpose()
    }

    /// Returns the folder of the workspaces: as given, from the environment, or the user's own.
    pub(crate) fn data_dir(&self) -> Result<PathBuf, Failure> {
        let chosen = self.data_dir.clone().or_else(|| path_from_env("MUSTER_DATA_DIR"));
        files::data_dir(chosen.as_deref())
    }

    /// Returns the options of the node that opens the data directory.
    pub(crate) fn node_options(&self, need: NetworkNeed) -> Result<NodeOptions, Failure> {
        let data_dir = self.data_dir()?;
        let network = need == NetworkNeed::Network && !self.offline;
        Ok(NodeOptions { data_dir, mode: self.mode(), network, describe_refusal: english_refusal })
    }
}
