//! `muster network`: shows and sets the switch for direct sync, and asks for consent to its relay.

use clap::ValueEnum;
use muster_model::{ids::WorkspaceId, rights::Permission};
use muster_sync::{
    net,
    node::{
        command::{Consent, DirectSync, NetworkMode, ProxyUrl, Relay, RelayToken, RelayUrl},
        state::SyncQuestion,
    },
};
use muster_system::input_files::decode_text;
use muster_view::text::{advice, folder::shared_folder, i18n::tr, network_mode};

use crate::{UserConsent, failure::Failure, files, json, out::CliOutput, session::CliSession};

/// Maximum length of a token or of the address of a proxy, in bytes.
const MAX_TOKEN: u64 = 4096;

/// Network mode, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum ModeArgument {
    /// No network: sync by folder or file only
    Off,
    /// This network: devices nearby, and addresses that you type or that are in invitations
    Lan,
    /// This network, and devices elsewhere through a relay that your organisation runs
    Relay,
    /// This network, and devices elsewhere through the public relays of iroh's makers
    Public,
}

/// Show or set how this organisation's devices connect to each other
///
/// An owner sets it, and every device follows. A device uses a relay only once its user has agreed, by joining through it
/// or with --yes. Until then it syncs within its own network.
///
/// Your organisation can run a relay of its own: `muster guide relay` says how. The operator of a relay learns the keys and
/// internet addresses of the devices, and when they exchange how much. The operator can't read or change anything.
///
/// Relays are reached through the system's proxy, if the environment names one, and with its root certificates.
/// `muster doctor` tries each step of the connection.
#[derive(Debug, clap::Args)]
pub(crate) struct NetworkCommand {
    /// Network that all devices of this organisation use from now on
    mode: Option<ModeArgument>,
    /// Address of the relay, for `relay`
    #[arg(value_name = "URL")]
    url: Option<String>,
    /// Token for the relay, from standard input: `--token -`
    #[arg(long, value_name = "-", requires = "url")]
    token: Option<String>,
    /// Proxy on the way to relays, for all organisations and for joining; `-` reads it from standard input, and `system`
    /// returns to the environment's
    #[arg(long, value_name = "URL|-|system", conflicts_with = "token")]
    proxy: Option<String>,
    /// Let this device use the organisation's relay
    #[arg(long)]
    yes: bool,
    /// Don't let this device use the organisation's relay
    #[arg(long, conflicts_with_all = ["yes", "mode"])]
    no: bool,
}

impl NetworkCommand {
    pub(crate) fn sets_switch(&self) -> bool {
        self.mode.is_some()
    }

    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        if let Some(proxy) = &self.proxy {
            session.node().set_proxy(parse_proxy(proxy)?).await?;
            if self.mode.is_none() && !self.yes && !self.no {
                return show_proxy(session, out);
            }
        }
        let synced = session.synced_workspace()?;
        let workspace = synced.workspace.id;
        if self.url.is_some() && self.mode != Some(ModeArgument::Relay) {
            let headline = "Only a relay of your own has an address";
            return Err(Failure::usage(headline, "Use `muster network relay URL`"));
        }
        if let Some(mode) = self.mode {
            let direct = match mode {
                ModeArgument::Off => DirectSync::Off,
                ModeArgument::Lan => DirectSync::LocalNetwork,
                ModeArgument::Relay => DirectSync::OwnRelay(self.read_relay(out)?),
                ModeArgument::Public => {
                    confirm_public_relays(session, workspace, self.yes.into())?;
                    DirectSync::PublicRelays
                }
            };
            let wanted = direct.mode();
            session.node().set_direct_sync(workspace, direct).await?;
            super::automatic::wait_for_switch(session, workspace, wanted).await;
        } else if (self.yes || self.no)
            && let Some(operator) = synced.sync.switches.relay_operator()
        {
            let consent = if self.yes { Consent::Given } else { Consent::Declined };
            session.node().set_relay_consent(workspace, operator, consent).await?;
        }
        show_mode(session, workspace, out)
    }

    fn read_relay(&self, out: &mut CliOutput) -> Result<Relay, Failure> {
        let Some(url) = &self.url else {
            return Err(Failure::usage(
                "The relay's address is missing",
                "Use `muster network relay URL`",
            ));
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
        Ok(Relay { url, token })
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

/// Turns direct sync on before an invitation, unless an owner has decided already. Without `consent` it asks, except in
/// a run with `--offline` or `--bind`. A script can also go on with the shared folder alone.
pub(crate) async fn choose_before_inviting(
    session: &CliSession,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    if synced.sync.switches.direct.is_some() || synced.workspace.may(Permission::SetSync).is_err() {
        return Ok(());
    }
    let mut direct = DirectSync::PublicRelays;
    if consent == UserConsent::Missing {
        let has_folder = shared_folder(&synced.sync).is_some();
        if !synced.needs_sync_choice() || session.mode().is_some() || has_folder && !out.can_ask() {
            return Ok(());
        }
        let about = tr!("state-direct-means");
        let agrees = out.can_ask() && {
            let answer =
                out.ask(format!("{about}\nSync directly, wherever people are? [yes/no]"))?;
            matches!(answer.to_lowercase().as_str(), "y" | "yes")
        };
        if !agrees && !has_folder {
            let remedy = "To agree, add --yes. Or choose another way first: `muster network relay URL`, `muster network lan` or `muster folder add PATH`";
            return Err(Failure::decision(about, remedy));
        }
        if !agrees {
            direct = DirectSync::Off;
        }
    }
    Ok(session.node().set_direct_sync(synced.workspace.id, direct).await?)
}

/// Prints what this device still needs from its user to sync as the team does.
pub(crate) fn print_questions(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    for question in session.synced_workspace().iter().flat_map(|it| it.sync_questions()) {
        let remedy = match question {
            SyncQuestion::Folder(_) => "Add it with `muster folder add PATH`.",
            SyncQuestion::Relay(_) => "Answer with `muster network --yes` or `--no`.",
        };
        out.note(format!("{} {remedy}", network_mode::describe_question(&question)))?;
    }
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
    if !used_relays.is_empty() {
        if let Some(proxy) = &proxy {
            out.line(format!("  through the proxy {proxy}"))?;
        }
        out.note(network_mode::relay_learns())?;
    }
    let relay = relay.map(|it| json::RelaySetting { url: &it.url, has_token: it.token.is_some() });
    out.json(json::NetworkSetting { workspace, mode, relay, relays: used_relays, proxy })
}
