//! Trial of the relays that workspaces use: one finding for each step of the connection, up to the
//! one that fails.

use muster_core::text::{advice, i18n::tr, labels};
use muster_sync::transport::net::{Proxy, ProxySource, RelayCheck, RelayProblem, RelayStep};

use super::{HealthFinding, bad_finding, good_finding};
use crate::session::CliSession;

/// Tries the relay of each workspace whose mode has one. Nothing is sent for the others.
pub(super) async fn check_relays(session: &CliSession) -> Vec<HealthFinding> {
    let mut findings = Vec::new();
    for synced in session.node_state().workspaces.values() {
        if let Some(problem @ RelayProblem::Forbidden) = synced.sync.relay_status.problem() {
            let text = format!(
                "“{}”: {}",
                synced.workspace.name,
                advice::on_relay_problem(problem).headline
            );
            // The finding about the settings file has the details.
            findings.push(good_finding("relay", text).with_remedy(tr!("advice-forbidden-remedy")));
        }
        let Ok(Some(check)) = session.node().check_relay(synced.workspace.id).await else {
            continue;
        };
        let route = match &check.proxy {
            None => "without a proxy".to_owned(),
            Some(Proxy { url, source }) => match source {
                ProxySource::User => format!("through the proxy {url}"),
                ProxySource::Administrator => format!("through your IT department's proxy {url}"),
                ProxySource::Variable(name) => format!("through the proxy {url} that {name} names"),
                ProxySource::System => format!("through the system's proxy {url}"),
            },
        };
        let text = format!("“{}” uses {}, {route}", synced.workspace.name, check.relay);
        findings.push(good_finding("relay", text));
        findings.extend(describe_steps(&check));
    }
    findings
}

fn describe_steps(check: &RelayCheck) -> Vec<HealthFinding> {
    let mut findings = Vec::new();
    for step in RelayStep::ALL {
        let (subject, success) = describe_step(step, check);
        if let Some(problem) = check.problem.filter(|it| it.step() == step) {
            let advice = advice::on_relay_problem(problem);
            let failure = bad_finding(subject, labels::lower_first(&advice.headline));
            findings.push(failure.with_remedy(advice.remedy));
            break;
        }
        findings.push(good_finding(subject, success));
    }
    findings
}

/// Returns the subject of a step, and the text for its success.
fn describe_step(step: RelayStep, check: &RelayCheck) -> (&'static str, &'static str) {
    let has_proxy = check.proxy.is_some();
    match step {
        RelayStep::Name if has_proxy => ("relay, name", "the proxy's address is known"),
        RelayStep::Name => ("relay, name", "its address is known"),
        RelayStep::Proxy if has_proxy => ("relay, proxy", "it doesn't refuse the connection"),
        RelayStep::Proxy => ("relay, proxy", "none is used"),
        RelayStep::Connection => ("relay, connection", "the relay answers"),
        RelayStep::Certificate if check.relay.is_unencrypted() => {
            ("relay, certificate", "there is none, because the address begins with http://")
        }
        RelayStep::Certificate => ("relay, certificate", "this computer trusts it"),
        RelayStep::Token => ("relay, token", "the relay grants access"),
    }
}
