//! The shape of the command line: its tree, its help, and every command line that Muster or a
//! document quotes.

use std::{
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
};

use clap::{Command, CommandFactory as _, error::ErrorKind};

use crate::{CliArgs, help, parse};

const TREE: &str = "\
init invite join questions answer send status sync serve discuss agree check result report \
import export ask resolve restore verify doctor config demo
review: open list edit end finish sign correct import merge delete
member: list add edit accept remove erase hand-over
finding: list add edit delete
action: list add edit delete
framework: list show check import export
folder: add list remove
org: list edit protect recovery-code continue delete
util: completions man";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap().to_owned()
}

/// Returns the text files at or below `path`, without tests and build output.
fn read_texts(path: &Path) -> Vec<(PathBuf, String)> {
    if ["tests", "target"].iter().any(|it| path.file_stem().unwrap() == *it) {
        return Vec::new();
    }
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|it| read_texts(&it.unwrap().path())).collect(),
        Err(_) => Vec::from_iter(fs::read_to_string(path).map(|text| (path.to_owned(), text))),
    }
}

/// Splits a line as a shell does, up to a comment, pipe or redirection. Only double quotes keep
/// words together.
fn words(line: &str) -> Vec<OsString> {
    let parts = line.split('"').zip([false, true].into_iter().cycle());
    let words =
        parts.flat_map(
            |(part, is_quoted)| {
                if is_quoted { vec![part] } else { part.split_whitespace().collect() }
            },
        );
    words.take_while(|it| !["#", "|", "&", ">"].contains(it)).map(OsString::from).collect()
}

fn find<'a>(muster: &'a Command, path: &str) -> &'a Command {
    path.split(' ').fold(muster, |it, name| it.find_subcommand(name).unwrap())
}

#[test]
fn the_tree_has_these_commands_and_no_aliases() {
    let mut expected = Vec::new();
    for line in TREE.lines() {
        if let Some((group, verbs)) = line.split_once(": ") {
            expected.push(group.to_owned());
            expected.extend(verbs.split(' ').map(|it| format!("{group} {it}")));
        } else {
            expected.extend(line.split(' ').map(str::to_owned));
        }
    }
    let muster = CliArgs::command();
    let mut paths = help::command_paths(&muster);
    paths.sort();
    expected.sort();
    assert_eq!(paths, expected);
    for command in paths.iter().map(|it| find(&muster, it)) {
        assert_eq!(command.get_all_aliases().count(), 0, "{command}");
        assert!(command.get_arguments().all(|it| it.get_all_aliases().is_none()), "{command}");
    }
    muster.debug_assert();
}

#[test]
fn each_command_has_a_file_and_imports_no_other() {
    let muster = CliArgs::command();
    let folder = root().join("app/cli/src/commands");
    for path in help::command_paths(&muster) {
        let module = folder.join(path.replace(' ', "/").replace('-', "_"));
        let text = fs::read_to_string(module.with_extension("rs")).expect(&path);
        let code = text.split("#[cfg(test)]").next().unwrap();
        assert!(!code.contains("super::") && !code.contains("commands::"), "{path}");
        for (file, text) in read_texts(&module) {
            assert!(!text.contains("super::super") && !text.contains("commands::"), "{file:?}");
        }
    }
}

#[test]
fn the_overview_fits_one_screen_and_names_every_command() {
    assert!(help::OVERVIEW.lines().count() < 30 && help::OVERVIEW.lines().all(|it| it.len() <= 80));
    for command in CliArgs::command().get_subcommands() {
        assert!(help::OVERVIEW.contains(&format!("  {command}")), "{command}");
    }
}

#[test]
fn every_example_in_the_help_parses() {
    let muster = CliArgs::command();
    for path in help::command_paths(&muster) {
        let help = find(&muster, &path).get_after_help().map_or_default(ToString::to_string);
        for line in help.lines().filter(|it| it.starts_with("  muster ")) {
            assert!(parse(&words(line)).is_ok(), "{line}");
        }
    }
}

/// Returns whether a quoted line names only commands and options that exist. It may have
/// placeholders, or lack values.
fn is_current(muster: &Command, line: &str) -> bool {
    let mut command = muster;
    let words = words(line);
    for word in words.iter().skip(1).map(|it| it.to_str().unwrap()) {
        if let Some(option) = word.strip_prefix("--") {
            let name = option.split(['=', '{']).next();
            let mut options = command.get_arguments().chain(muster.get_arguments());
            if !["", "help", "version"].map(Some).contains(&name)
                && options.all(|it| it.get_long() != name)
            {
                return false;
            }
        } else if let Some(below) = command.find_subcommand(word.split('{').next().unwrap()) {
            command = below;
        } else if command.has_subcommands() {
            return word == "help"
                || !word.chars().all(|it| it.is_ascii_lowercase() || it == '-')
                || line.starts_with("muster -");
        }
    }
    let is_wrong = |it: clap::Error| {
        matches!(it.kind(), ErrorKind::UnknownArgument | ErrorKind::ArgumentConflict)
    };
    line.contains(['{', '…']) || !parse(&words).is_err_and(is_wrong)
}

#[test]
fn every_quoted_command_line_is_current() {
    let muster = CliArgs::command();
    for line in ["muster gaps", "muster review due DAY", "muster status --all", "muster status now"]
    {
        assert!(!is_current(&muster, line), "{line}");
    }
    let places = ["README.md", "docs", ".github", "app", "assets", "model", "sync/node/src"];
    let mut count = 0;
    let mut outdated = Vec::new();
    for (path, text) in places.iter().flat_map(|it| read_texts(&root().join(it))) {
        let joined =
            ["///", "//!", "\\\n", "\\"].iter().fold(text, |text, it| text.replace(it, ""));
        // The next steps are written without `muster`.
        let steps = joined
            .split("step(")
            .filter_map(|it| it.trim_start().strip_prefix('"')?.split('"').next());
        let steps: Vec<_> = steps
            .filter(|_| path.ends_with("next_step.rs"))
            .map(|it| format!("muster {it}"))
            .collect();
        let mut lines: Vec<&str> =
            joined.split('`').chain(steps.iter().map(String::as_str)).collect();
        match path.extension().and_then(|it| it.to_str()) {
            Some("md") => lines.extend(joined.lines().map(str::trim)),
            Some("rs" | "ftl" | "typ" | "yml") => {}
            _ => continue,
        }
        if path.ends_with("text/help.rs") {
            lines.extend(joined.split(['"', ',']).map(str::trim));
        }
        lines.retain(|it| it.starts_with("muster ") || it.starts_with("muster\n"));
        count += lines.len();
        let wrong = lines.iter().filter(|it| !is_current(&muster, it));
        outdated.extend(wrong.map(|it| format!("{}: {it}", path.display())));
    }
    assert!(count > 100 && outdated.is_empty(), "{}", outdated.join("\n"));
}

fn remedy(line: &str) -> String {
    let args = words(&format!("muster {line}"));
    let err = parse(&args).expect_err(line);
    help::explain(&CliArgs::command(), &args, &err).advice().unwrap().remedy
}

#[test]
fn a_wrong_guess_names_the_right_command() {
    let unlisted: &[(&str, &[&str])] = &[
        ("status", &["stauts", "review status", "--data-dir ana review status"]),
        ("member", &["members list"]),
        ("review finish", &["finish"]),
        ("review delete", &["review remove Trial"]),
        ("questions", &["framework questions"]),
    ];
    for (command, guesses) in help::GUESSES.iter().chain(unlisted) {
        assert!(is_current(&CliArgs::command(), &format!("muster {command}")), "{command}");
        for guess in *guesses {
            assert_eq!(remedy(guess), format!("Did you mean `muster {command}`?"));
        }
    }
    assert_eq!(remedy("init Harbour --shrot"), "Did you mean --short?");
    assert_eq!(remedy("review import"), "See `muster review import --help`");
}

#[test]
fn a_group_alone_runs_its_list() {
    let parsed = |line: String| format!("{:?}", parse(&words(&line)).unwrap());
    for group in ["review", "member", "finding", "action", "framework", "folder", "org"] {
        assert_eq!(parsed(format!("muster {group}")), parsed(format!("muster {group} list")));
    }
}

#[test]
fn an_existing_file_in_place_of_a_command_is_opened() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("ben.ticket");
    let parsed = |args: &[&str]| {
        let args = ["muster"].iter().chain(args).map(OsString::from);
        parse(&args.chain([file.clone().into()]).collect::<Vec<_>>())
    };
    assert!(parsed(&[]).is_err(), "there is no such file");
    fs::write(&file, "").unwrap();
    assert_eq!(parsed(&["--data-dir", "ben"]).unwrap().file.as_ref(), Some(&file));
    assert_eq!(parsed(&["join", "--me", "Ben"]).unwrap().file, None);
    assert!(parsed(&["member"]).is_err(), "there is a command");
}

#[test]
fn a_command_opens_only_the_organisations_that_it_needs() {
    use crate::session::WorkspaceChoice::{All, Named, Nothing};
    for (line, expected) in [
        ("muster framework show nis2", Nothing),
        ("muster framework export nis2 nis2.yaml", Nothing),
        ("muster framework show our-own", Named("Harbour")),
        ("muster framework show", Named("Harbour")),
        ("muster config me Ana", Nothing),
        ("muster config logo", Nothing),
        ("muster config sync", Named("Harbour")),
        ("muster result", Named("Harbour")),
        ("muster org list", All),
    ] {
        let words: Vec<_> = line.split(' ').map(Into::into).collect();
        let Some(crate::CliCommand::Data(command)) = parse(&words).unwrap().command else {
            panic!("{line} needs no data folder");
        };
        assert_eq!(command.workspaces_to_open(Some("Harbour")), expected, "{line}");
    }
}
