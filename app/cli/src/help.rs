//! `muster --help`, and the messages for a command line that isn't understood.

use std::ffi::OsString;

use clap::{
    Command,
    error::{ContextKind, ErrorKind},
};
use muster_core::text::labels::capitalize;

use crate::output::failure::Failure;

/// The commands of a review in their order, then all others.
pub(crate) const OVERVIEW: &str = "\
Assess the maturity of a security programme together, without a server.

Usage: muster [COMMAND]    Without a command, the window opens.

A review, from start to finish:
  init NAME --me NAME   Set up your organisation and its first review
  invite NAME           Write an invitation for a colleague
  serve                 Stay online, so that colleagues can join and send
  join FILE             Accept an invitation
  answer                Answer your questions one by one
  send                  Send your answers
  status                See who is done, and the next step
  review end            End collecting
  result                See the tier, the scores and the findings
  report FILE           Write the board summary

Collect:  questions  ask  import  export  member
Decide:   discuss  agree  check  finding  action  review
Sync:     sync  folder  resolve  restore  config
Other:    org  framework  verify  doctor  demo  util

Global options:
  --org NAME, --review TITLE   Choose one, if there are several
  --data-dir DIR               Use another folder for the data
  --offline                    Don't use the network
  --json                       Print one JSON object

`muster COMMAND --help` explains one. `muster util man | man -l -` has the rest.
";

/// Commands, each with the names that people guess for it.
pub(crate) const GUESSES: &[(&str, &[&str])] = &[
    ("action edit", &["action close"]),
    ("action list", &["plan"]),
    ("config", &["settings"]),
    ("folder add", &["backup"]),
    ("init", &["new", "create", "start", "setup", "org create", "organisation create"]),
    ("member", &["people"]),
    ("member edit", &["assign"]),
    ("org", &["organisation", "organization"]),
    ("resolve", &["conflicts"]),
    ("result", &["score", "gaps", "compare"]),
    ("review finish", &["review close"]),
    ("review open", &["assessment", "review new", "review create", "review start"]),
    ("send", &["submit"]),
    ("status", &["org show", "review show"]),
];

/// Verbs, each with the one that a group may have for it.
const VERBS: [(&str, &str); 6] = [
    ("create", "add"),
    ("new", "add"),
    ("rename", "edit"),
    ("remove", "delete"),
    ("delete", "remove"),
    ("show", "list"),
];

/// Gives `muster` its overview, which is the only help that lists the options of every command.
pub(crate) fn with_overview(muster: Command) -> Command {
    muster.override_help(OVERVIEW).mut_args(|it| it.hide(true))
}

/// Turns an error of the parser into one message with a remedy.
pub(crate) fn explain(muster: &Command, args: &[OsString], err: &clap::Error) -> Failure {
    let words: Vec<&str> = args.iter().skip(1).filter_map(|it| it.to_str()).collect();
    let unknown = err
        .get(ContextKind::InvalidSubcommand)
        .filter(|_| err.kind() == ErrorKind::InvalidSubcommand)
        .map(ToString::to_string);
    let (known, rest) =
        words.split_at(words.iter().take_while(|it| Some(**it) != unknown.as_deref()).count());
    let mut command = muster;
    let mut path = String::new();
    for word in known {
        if let Some(below) = command.find_subcommand(word) {
            command = below;
            path = format!("{path}{word} ");
        }
    }
    let help = format!("See `muster {path}--help`");
    match unknown {
        Some(file) if path.is_empty() && std::path::Path::new(&file).is_file() => {
            Failure::usage("Name only one file, after any options", help)
        }
        // No command has a dot in its name.
        Some(file) if file.contains('.') => {
            Failure::usage(format!("There is no file {file}"), help)
        }
        Some(word) => Failure::usage(
            format!("There is no command “{path}{word}”"),
            guess(muster, &path, rest).unwrap_or(help),
        ),
        None => {
            let text = err.to_string();
            let first = text.trim_start_matches("error: ").split("\n\n").next().unwrap_or_default();
            let headline = first.split_whitespace().collect::<Vec<_>>().join(" ");
            let similar =
                err.get(ContextKind::SuggestedArg).map(|it| format!("Did you mean {it}?"));
            Failure::usage(capitalize(&headline), similar.unwrap_or(help))
        }
    }
}

/// Names the command that `words` probably mean. `group` is empty, or the name of a group and a
/// space.
fn guess(muster: &Command, group: &str, words: &[&str]) -> Option<String> {
    let word = *words.first()?;
    let typed = format!("{group}{} ", words.join(" "));
    let is_typed = |name: &str| typed.starts_with(&format!("{name} "));
    let guesses =
        GUESSES.iter().flat_map(|(command, names)| names.iter().map(move |it| (*it, *command)));
    let listed = guesses.filter(|(name, _)| is_typed(name)).max_by_key(|(name, _)| name.len());
    let verb = VERBS.iter().find(|&&(alias, _)| alias == word).map_or(word, |&(_, meant)| meant);
    let all = command_paths(muster);
    let is_near = |path: &&String| {
        path.strip_prefix(group).is_some_and(|it| strsim::osa_distance(it, verb) <= verb.len() / 4)
    };
    let similar = all
        .iter()
        .find(is_near)
        .or_else(|| all.iter().find(|it| it.rsplit(' ').next() == Some(word)));
    let command = listed.map(|(_, meant)| meant).or(similar.map(String::as_str))?;
    Some(format!("Did you mean `muster {command}`?"))
}

/// Returns the names of all commands and groups, such as “review” and “review end”.
pub(crate) fn command_paths(muster: &Command) -> Vec<String> {
    let mut paths = Vec::new();
    for group in muster.get_subcommands() {
        paths.push(group.to_string());
        paths.extend(group.get_subcommands().map(|it| format!("{group} {it}")));
    }
    paths
}
