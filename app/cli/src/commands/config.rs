//! `muster config`.

use std::path::Path;

use clap::ValueEnum;
use itertools::Itertools as _;
use muster_core::{
    setup::{
        library, network_mode,
        relay_move::{self, LeftBehind},
    },
    text::{advice, i18n::tr},
    use_case::node_calls::{EndRelayMove, SetDirectSync, SetProxy, SetRelayConsent},
};
use muster_report::profile::{ProfileFile, ProfileText};
use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::{Consent, DirectSync},
        relay::{Relay, RelayUrl},
    },
    node::{clock, state::SyncSwitches},
    transport::net::ProxyUrl,
};
use muster_system::background::{BackgroundState, BackgroundSync};
use serde_json::{Map, Value};

use crate::{
    arguments::{UserConsent, files, find},
    output::{CliOutput, end_sentence, failure::Failure},
    session::CliSession,
    shared::{
        framework::find_framework,
        network::{
            automatic::wait_for_switch,
            mode::{print_questions, relay_name},
        },
    },
};

/// Maximum length of a token or of the address of a proxy, in bytes.
const MAX_TOKEN: u64 = 4096;

/// Show or set how Muster syncs, and your defaults
///
/// An owner sets `sync`, and every device follows. A device uses a relay only once its user has
/// agreed. All other settings stay on this device. An empty value removes a default.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster config sync public\n  muster config sync https://relay.example.org --token -\n  muster config logo logo.png"
)]
pub(crate) struct Args {
    /// The setting [default: show all]
    key: Option<Key>,
    /// Its new value
    value: Option<String>,
    /// Read the token of your own relay from standard input [default: keep its token]
    #[arg(long, value_name = "-", requires = "value", value_parser = files::parse_stdin_mark)]
    token: Option<String>,
    /// Agree to the public relays, or end the old relay although someone needs it
    #[arg(long, requires = "value")]
    yes: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Key {
    /// Direct sync: public (through iroh's public relays), the address of your own relay, lan or
    /// off
    Sync,
    /// Your consent to the team's relay: public, its address, or none
    Relay,
    /// The relay that the team has left, which stays in use for 30 days. An owner ends that early
    /// with none
    OldRelay,
    /// Keep syncing after the window closes and from login, for one to three months: on or off
    Background,
    /// Proxy for relays: its address, - to read that from standard input, or system
    Proxy,
    /// Your name in new organisations
    Me,
    /// Your email address, to which invited people can send their answers
    Email,
    /// Author of the reviews that you finish
    PreparedBy,
    /// Logo for reports, a PNG or JPEG
    Logo,
    /// A PowerPoint file whose design the slides use
    Template,
    /// Imported frameworks to offer in all organisations, separated by commas
    Frameworks,
}

impl Args {
    /// Returns whether the command needs only this device's settings, and no organisation's data.
    pub(super) fn is_about_device(&self) -> bool {
        self.key.is_some_and(|key| match key {
            Key::Sync | Key::Relay | Key::OldRelay => false,
            // Their new values are checked against the organisations.
            Key::Background | Key::Frameworks => self.value.is_none(),
            Key::Proxy | Key::Me | Key::Email | Key::PreparedBy | Key::Logo | Key::Template => true,
        })
    }

    /// Returns whether the command changes a setting that other devices follow.
    pub(super) fn sets_switch(&self) -> bool {
        matches!(self.key, Some(Key::Sync | Key::OldRelay)) && self.value.is_some()
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if let (Some(key), Some(value)) = (args.key, &args.value) {
        let dir = session.data_dir();
        match key {
            Key::Sync => {
                set_sync(session, parse_sync(&args, value, out)?, args.yes.into(), out).await?;
            }
            Key::Relay => set_consent(session, value).await?,
            Key::OldRelay => end_move(session, value, args.yes.into()).await?,
            Key::Background => set_background(session, value)?,
            Key::Proxy => session.carry_out(&SetProxy { proxy: parse_proxy(value)? }).await?,
            Key::Me => ProfileText::Name.write(dir, value).map_err(Failure::Failed)?,
            Key::Email => ProfileText::Email.write(dir, value).map_err(Failure::Failed)?,
            Key::PreparedBy => ProfileText::Author.write(dir, value).map_err(Failure::Failed)?,
            Key::Logo => set_file(ProfileFile::Logo, dir, value)?,
            Key::Template => set_file(ProfileFile::Template, dir, value)?,
            Key::Frameworks => set_frameworks(session, value)?,
        }
    }
    let mut settings = Map::new();
    for key in Key::value_variants().iter().filter(|it| args.key.is_none_or(|key| key == **it)) {
        let value = match read(session, *key) {
            // The defaults need no organisation.
            Err(_) if args.key.is_none() => continue,
            value => value?,
        };
        let name = key.to_possible_value().map_or_default(|it| it.get_name().to_owned());
        out.line(if args.key.is_some() && args.value.is_none() {
            value.clone()
        } else {
            format!("{name} = {value}")
        })?;
        settings.insert(name, Value::String(value));
    }
    out.json(settings)?;
    print_questions(session, out)
}

fn read(session: &CliSession, key: Key) -> Result<String, Failure> {
    let dir = session.data_dir();
    let path = |file: ProfileFile| file.find(dir).unwrap_or_default().display().to_string();
    Ok(match key {
        Key::Sync => {
            let sync = &session.synced_workspace()?.sync;
            match sync.mode {
                NetworkMode::Off => "off",
                NetworkMode::Lan | NetworkMode::Loopback => "lan",
                NetworkMode::Public => "public",
                NetworkMode::Relay => sync.relay.as_ref().map_or("", |it| it.url.as_str()),
            }
            .to_owned()
        }
        Key::Relay => {
            let switches = &session.synced_workspace()?.sync.switches;
            match (switches.relay_operator(), switches.relay_consent) {
                (Some(operator), Some(Consent::Given)) => relay_name(&operator).to_owned(),
                _ => "none".to_owned(),
            }
        }
        Key::OldRelay => name_old_relays(&session.synced_workspace()?.sync.switches),
        Key::Proxy => session
            .node_state()
            .proxy
            .as_ref()
            .map_or_else(|| "system".to_owned(), ProxyUrl::to_string),
        Key::Background => if session.background().is_on() { "on" } else { "off" }.to_owned(),
        Key::Me => ProfileText::Name.read(dir).unwrap_or_default(),
        Key::Email => ProfileText::Email.read(dir).unwrap_or_default(),
        Key::PreparedBy => ProfileText::Author.read(dir).unwrap_or_default(),
        Key::Logo => path(ProfileFile::Logo),
        Key::Template => path(ProfileFile::Template),
        Key::Frameworks => {
            let shared = library::read_library(&[library::profile_folder(dir)]).frameworks;
            shared.iter().map(|it| find::full_name(it)).join(",")
        }
    })
}

fn name_old_relays(switches: &SyncSwitches) -> String {
    let old = switches.relay_move.iter().flat_map(|it| it.old_relays(clock::now()));
    let names = old.filter_map(DirectSync::operator).map(|it| relay_name(&it).to_owned()).join(",");
    if names.is_empty() { "none".to_owned() } else { names }
}

async fn end_move(session: &CliSession, value: &str, consent: UserConsent) -> Result<(), Failure> {
    if value != "none" {
        return Err(Failure::usage(
            format!("“{value}” is not an option for the old relay"),
            "Use none to make all devices stop using it",
        ));
    }
    let synced = session.synced_workspace()?;
    let now = clock::now();
    let people = LeftBehind::new(&synced, now);
    if consent == UserConsent::Missing
        && relay_move::describe_move(&synced, now).is_some()
        && let Some(names) = people.describe_members(&synced).or_else(|| people.describe_invited())
    {
        let remedy = format!("{} To continue, use --yes", tr!("state-move-end-means"));
        return Err(Failure::decision(names, remedy));
    }
    session.carry_out(&EndRelayMove { workspace: synced.workspace.id }).await
}

fn set_background(session: &CliSession, value: &str) -> Result<(), Failure> {
    let consent = match value {
        "on" => Consent::Given,
        "off" => Consent::Declined,
        _ => {
            return Err(Failure::usage(
                format!("“{value}” is not an option for background sync"),
                "Use on or off",
            ));
        }
    };
    let background =
        BackgroundSync::of_user(session.data_dir()).ok_or_else(Failure::no_background)?;
    if consent == Consent::Given && background.state() == BackgroundState::Forbidden {
        return Err(Failure::Failed(advice::on_forbidden_background()));
    }
    if consent == Consent::Given
        && !session.node_state().workspaces.values().any(|it| it.needs_sync())
    {
        return Err(Failure::failed(
            "There is nothing to sync yet",
            "Invite someone or join an organisation first",
        ));
    }
    background
        .set_consent(consent, clock::now())
        .map_err(|err| Failure::failed(tr!("delivery-background-refused"), err.to_string()))
}

fn parse_sync(args: &Args, value: &str, out: &mut CliOutput) -> Result<DirectSync, Failure> {
    let to_failure = |err| Failure::Usage(advice::on_relay(err));
    let url: RelayUrl = match value {
        "off" => return Ok(DirectSync::Off),
        "lan" => return Ok(DirectSync::LocalNetwork),
        "public" => return Ok(DirectSync::PublicRelays),
        url if url.contains(['.', ':']) => url.parse().map_err(to_failure)?,
        _ => {
            return Err(Failure::usage(
                format!("“{value}” is not a sync option"),
                "Use public, lan, off, or the address of your own relay",
            ));
        }
    };
    let mut token = None;
    if args.token.is_some() {
        let typed = files::read_secret("Relay token:", MAX_TOKEN)?;
        token = Some(files::to_text(&typed, "The token")?.trim().parse().map_err(to_failure)?);
        if url.is_unencrypted() {
            out.note(network_mode::unencrypted_relay())?;
        }
    }
    Ok(DirectSync::OwnRelay(Relay { url, token }))
}

async fn set_sync(
    session: &CliSession,
    mut direct: DirectSync,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    if let DirectSync::OwnRelay(relay) = &mut direct {
        relay.keep_token(&synced.sync.switches.known_relays());
    }
    let wanted = direct.mode();
    if wanted == NetworkMode::Public
        && synced.sync.mode != wanted
        && consent == UserConsent::Missing
    {
        let headline =
            format!("{} {}", network_mode::public_relays(), network_mode::relay_learns());
        return Err(Failure::decision(headline, "To use them, add --yes"));
    }
    session.carry_out(&SetDirectSync { workspace: synced.workspace.id, direct }).await?;
    wait_for_switch(session, synced.workspace.id, wanted).await;
    // A mistyped address or token would otherwise show only when answers fail to arrive.
    if wanted == NetworkMode::Relay
        && session.mode().is_none()
        && let Some(check) = session.node().check_relay(synced.workspace.id).await?
        && let Some(problem) = check.problem
    {
        let advice = advice::on_relay_problem(problem);
        out.note(format!("{}. {}", advice.headline, end_sentence(&advice.remedy)))?;
    }
    Ok(())
}

/// Stores the user's answer about the relay. They name it, because an owner may have changed it
/// since they were asked.
async fn set_consent(session: &CliSession, value: &str) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let Some(operator) = synced.sync.switches.relay_operator() else {
        return Err(Failure::failed(
            "Your team uses no relay",
            "An owner chooses one with `muster config sync`",
        ));
    };
    let name = relay_name(&operator);
    let consent = match value {
        "none" => Consent::Declined,
        _ if value == name => Consent::Given,
        _ => {
            return Err(Failure::decision(
                format!("Your team's relay is “{name}”, not “{value}”"),
                format!("To agree, run `muster config relay {name}`"),
            ));
        }
    };
    session.carry_out(&SetRelayConsent { workspace: synced.workspace.id, operator, consent }).await
}

/// Parses the address of a proxy; `None` stands for the system's proxy.
fn parse_proxy(argument: &str) -> Result<Option<ProxyUrl>, Failure> {
    let text = match argument {
        "system" => return Ok(None),
        "-" => files::to_text(
            &files::read_secret("Proxy address (hidden):", MAX_TOKEN)?,
            "The address",
        )?,
        url => url.to_owned(),
    };
    let url: ProxyUrl = text.parse().map_err(|err| Failure::Usage(advice::on_relay(err)))?;
    if url.has_login() && argument != "-" {
        return Err(Failure::usage(
            "A password on the command line stays in its history",
            "Use `muster config proxy -`, and give the address on standard input",
        ));
    }
    Ok(Some(url))
}

fn set_file(file: ProfileFile, dir: &Path, source: &str) -> Result<(), Failure> {
    if source.is_empty() {
        return file.remove(dir).map_err(Failure::Failed);
    }
    file.check(Path::new(source)).map_err(Failure::Failed)?;
    file.store(dir, Path::new(source)).map_err(Failure::Failed)
}

fn set_frameworks(session: &CliSession, ids: &str) -> Result<(), Failure> {
    let dir = session.data_dir();
    let wanted = ids.split_terminator(',').map(|id| find_framework(session, id));
    let wanted = wanted.collect::<Result<Vec<_>, _>>()?;
    let allowed = wanted.iter().map(|it| library::Shareable::new(it));
    let allowed = allowed.collect::<Result<Vec<_>, _>>().map_err(Failure::Failed)?;
    let mut former = library::read_library(&[library::profile_folder(dir)]).frameworks;
    former.retain(|old| wanted.iter().all(|it| it.hash() != old.hash()));
    let not_written = |err| Failure::file("written", dir, &err);
    for framework in &former {
        library::unshare(dir, framework).map_err(not_written)?;
    }
    for framework in allowed {
        framework.share(dir).map_err(not_written)?;
    }
    Ok(())
}
