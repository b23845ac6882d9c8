//! `muster network`: shows and sets the network mode, which limits the devices that this one can reach.

use clap::ValueEnum;
use muster_model::ids::WorkspaceId;
use muster_sync::{
    net,
    node::command::{NetworkMode, ProxyUrl, Relay, RelayToken, RelayUrl},
};
use muster_system::input_files::decode_text;
use muster_view::text::{advice, network_mode};

use crate::{UserConsent, failure::Failure, files, json, out::CliOutput, session::CliSession};

/// Maximum length of a token or of the address of a proxy, in bytes.
const MAX_TOKEN: u64 = 4096;

/// Network mode, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum ModeArgument {
    /// No network: exchange by file only
    Off,
    /// This network: devices nearby, and addresses that you type or that are in invitations
    Lan,
    /// This network, and devices elsewhere through a relay that your organisation runs
    Relay,
    /// This network, and devices elsewhere through the public relays of iroh's makers
    Public,
    /// This machine only
    Loopback,
}

/// Show or set the network mode: which networks Muster may use for this organisation
///
/// Nothing leaves this machine before you invite, join, sync or switch the network on.
///
/// Your organisation can run a relay of its own: `muster guide relay` says how. The relay that an owner or facilitator
/// sets becomes the organisation's. The operator of a relay learns the keys and internet addresses of the devices, and when
/// they exchange how much. The operator can't read or change anything.
///
/// Relays are reached through the system's proxy, if the environment names one, and with its root certificates.
/// `muster doctor` tries each step of the connection.
#[derive(Debug, clap::Args)]
pub(crate) struct NetworkCommand {
    /// Network that Muster may use for this organisation from now on
    mode: Option<ModeArgument>,
    /// Address of the relay, for `relay` [default: the last one, or the organisation's]
    #[arg(value_name = "URL")]
    url: Option<String>,
    /// Token for the relay, from standard input: `--token -`
    #[arg(long, value_name = "-", requires = "url")]
    token: Option<String>,
    /// Proxy on the way to relays, for all organisations and for joining; `-` reads it from standard input, and `system`
    /// returns to the environment's
    #[arg(long, value_name = "URL|-|system", conflicts_with = "token")]
    proxy: Option<String>,
    /// Accept that the public relays learn addresses, times and amounts of data
    #[arg(long)]
    yes: bool,
}

impl NetworkCommand {
    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        if let Some(proxy) = &self.proxy {
            session.node().set_proxy(parse_proxy(proxy)?).await?;
            if self.mode.is_none() {
                return show_proxy(session, out);
            }
        }
        let workspace = session.synced_workspace()?.workspace.id;
        if self.url.is_some() && self.mode != Some(ModeArgument::Relay) {
            let headline = "Only a relay of your own has an address";
            return Err(Failure::usage(headline, "Use `muster network relay URL`"));
        }
        match self.mode {
            None => {}
            Some(ModeArgument::Relay) => self.use_relay(session, workspace, out).await?,
            Some(ModeArgument::Public) => {
                confirm_public_relays(session, workspace, self.yes.into())?;
                set_mode(session, workspace, NetworkMode::Public).await?;
            }
            Some(ModeArgument::Off) => set_mode(session, workspace, NetworkMode::Off).await?,
            Some(ModeArgument::Lan) => set_mode(session, workspace, NetworkMode::Lan).await?,
            Some(ModeArgument::Loopback) => {
                set_mode(session, workspace, NetworkMode::Loopback).await?;
            }
        }
        show_mode(session, workspace, out)
    }

    async fn use_relay(
        &self,
        session: &CliSession,
        workspace: WorkspaceId,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let Some(url) = &self.url else {
            return set_mode(session, workspace, NetworkMode::Relay).await;
        };
        let to_failure = |err| Failure::Usage(advice::on_relay(err));
        let url: RelayUrl = url.parse().map_err(to_failure)?;
        let token = self
            .read_token()?
            .map(|it| it.parse::<RelayToken>().map_err(to_failure))
            .transpose()?;
        if url.is_unencrypted() && token.is_some() {
            out.note(network_mode::unencrypted_relay())?;
        }
        let relay = Some(Relay { url, token });
        session.node().set_relay(workspace, relay).await?;
        Ok(())
    }

    fn read_token(&self) -> Result<Option<String>, Failure> {
        match self.token.as_deref() {
            None => Ok(None),
            Some("-") => {
                let bytes = files::read_secret("Token of the relay:", MAX_TOKEN)?;
                Ok(Some(decode_text(&bytes).0.trim().to_owned()))
            }
            Some(_) => Err(Failure::usage(
                "A token on the command line stays in its history",
                "Use `--token -`, and give it on standard input",
            )),
        }
    }
}

/// Parses the argument of `--proxy`; `None` stands for the system's proxy.
fn parse_proxy(argument: &str) -> Result<Option<ProxyUrl>, Failure> {
    let text = match argument {
        "system" => return Ok(None),
        "-" => decode_text(&files::read_secret("Address of the proxy (hidden):", MAX_TOKEN)?)
            .0
            .into_owned(),
        url => url.to_owned(),
    };
    let url: ProxyUrl = text.parse().map_err(|err| Failure::Usage(advice::on_relay(err)))?;
    if url.has_login() && argument != "-" {
        return Err(Failure::usage(
            "A password on the command line stays in its history",
            "Use `--proxy -`, and give the address on standard input",
        ));
    }
    Ok(Some(url))
}

fn show_proxy(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let proxy = session.node_state().proxy.as_ref().map(ProxyUrl::to_string);
    out.line(match &proxy {
        Some(url) => format!("Relays are reached through the proxy {url}"),
        None => {
            "Relays are reached through the system's proxy, if HTTPS_PROXY names one".to_owned()
        }
    })?;
    out.json(json::ProxySetting { proxy })
}

async fn set_mode(
    session: &CliSession,
    workspace: WorkspaceId,
    mode: NetworkMode,
) -> Result<(), Failure> {
    session.node().set_mode(workspace, mode).await?;
    Ok(())
}

/// Asks for consent to public relays, and explains what they learn, unless the workspace uses them already.
fn confirm_public_relays(
    session: &CliSession,
    workspace: WorkspaceId,
    consent: UserConsent,
) -> Result<(), Failure> {
    let node_state = session.node_state();
    let current_mode = node_state.workspaces.get(&workspace).map(|it| it.sync.mode);
    if consent == UserConsent::Given || current_mode == Some(NetworkMode::Public) {
        return Ok(());
    }
    let headline = format!("{} {}", network_mode::public_relays(), network_mode::relay_learns());
    Err(Failure::decision(headline, "To use them, run `muster network public --yes`"))
}

fn show_mode(
    session: &CliSession,
    workspace: WorkspaceId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let node_state = session.node_state();
    let Some(synced) = node_state.workspaces.get(&workspace) else { return Ok(()) };
    let (mode, relay) = (synced.sync.mode, synced.sync.relay.as_ref());
    let used_relays: Vec<RelayUrl> = match (mode, relay) {
        (NetworkMode::Relay, Some(relay)) => vec![relay.url.clone()],
        (NetworkMode::Public, _) => net::public_relays().into_iter().collect(),
        (NetworkMode::Off | NetworkMode::Lan | NetworkMode::Loopback | NetworkMode::Relay, _) => {
            Vec::new()
        }
    };
    out.line(network_mode::mode_within(mode))?;
    for url in &used_relays {
        out.line(format!("  {url}"))?;
    }
    let proxy = node_state.proxy.as_ref().map(ProxyUrl::to_string);
    if let Some(sentence) = network_mode::describe_relay_sharing(&synced.sync) {
        out.note(sentence)?;
    }
    if !used_relays.is_empty() {
        if let Some(proxy) = &proxy {
            out.line(format!("  through the proxy {proxy}"))?;
        }
        out.note(network_mode::relay_learns())?;
    }
    let relay = relay.map(|it| json::RelaySetting { url: &it.url, has_token: it.token.is_some() });
    out.json(json::NetworkSetting { workspace, mode, relay, relays: used_relays, proxy })
}
