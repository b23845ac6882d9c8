//! The manual page, generated from the help of the commands and of the window's pages. It is
//! written in roff, the markup language that `man` reads.

use clap::{Arg, Command};
use muster_core::{
    navigation::{help, screen::Screen},
    text::i18n::Locale,
};

use crate::{
    output::{CliOutput, failure::Failure},
    window::Window,
};

/// Print the manual page: `muster util man | man -l -`
#[derive(Debug, clap::Args)]
pub(crate) struct Args;

pub(super) fn run(
    muster: Command,
    window: &dyn Window,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    out.raw(write_manual(muster, &window.shortcuts()).as_bytes())
}

/// Writes the manual page of `muster` as roff. `shortcuts` are the keys that work on every page of
/// the window.
fn write_manual(mut muster: Command, shortcuts: &[(String, &str)]) -> String {
    muster.build();
    let version = env!("CARGO_PKG_VERSION");
    let mut out = Roff::default();
    out.raw(&format!(".TH MUSTER 1 \"\" \"Muster {version}\" \"Muster\"\n.SH NAME\n"));
    let about = muster.get_about().map_or_default(ToString::to_string);
    out.prose(&format!("muster - {}", about.trim_end_matches('.').to_lowercase()));
    out.heading("SYNOPSIS");
    out.prose("muster [OPTIONS] [COMMAND]");
    out.heading("DESCRIPTION");
    out.prose(&muster.get_long_about().map(ToString::to_string).unwrap_or(about));
    out.heading("OPTIONS");
    muster.get_arguments().filter(|it| !it.is_hide_set()).for_each(|it| out.argument(it));
    out.heading("COMMANDS");
    for it in muster.get_subcommands().filter(|it| it.get_name() != "help") {
        out.command(it, "muster");
    }
    describe_window(shortcuts, &mut out);
    out.heading("EXIT STATUS");
    out.prose("0 done, 1 failed and nothing changed, 2 not understood, 3 a person has to decide first, 4 saved but not complete.");
    out.heading("ENVIRONMENT");
    out.item(
        "MUSTER_DATA_DIR",
        "Folder with the organisations' data; --data-dir takes precedence.",
    );
    out.item("MUSTER_PASSPHRASE_FILE", "File with the passphrase of protected organisations.");
    let codes = Locale::ALL.map(Locale::code).join(" or ");
    out.item(
        "MUSTER_LANGUAGE",
        &format!("Language of the window, and of reports and sheets without --language: {codes}."),
    );
    out.item("MUSTER_SYNC", "With the value manual, commands don't sync automatically.");
    out.item("NO_COLOR", "Help is printed without colours.");
    out.item(
        "RUST_LOG",
        "Diagnostic events to print to standard error, such as debug or muster_sync=trace. They may contain names and paths.",
    );
    out.text
}

/// Writes the purpose and the keys of each page of the window.
fn describe_window(shortcuts: &[(String, &str)], out: &mut Roff) {
    out.heading("THE WINDOW");
    out.prose("Without a command the window opens. These are its pages, each with its own keys.");
    for screen in Screen::ALL {
        let it = help::page_help(screen);
        out.raw(&format!(".SS {}\n", escape_roff(screen.title())));
        out.prose(it.about);
        if !it.command.is_empty() {
            out.paragraph(&format!("By command: {}", it.command));
        }
        for (keys, description) in it.keys {
            out.item(keys, description);
        }
    }
    out.raw(".SS Anywhere\n");
    for (keys, description) in shortcuts {
        out.item(keys, description);
    }
}

/// Text in the roff markup language.
#[derive(Default)]
struct Roff {
    text: String,
}

impl Roff {
    /// Adds markup as it is.
    fn raw(&mut self, markup: &str) {
        self.text.push_str(markup);
    }

    fn heading(&mut self, title: &str) {
        self.raw(&format!(".SH \"{title}\"\n"));
    }

    /// Adds text whose paragraphs are separated by empty lines.
    fn prose(&mut self, text: &str) {
        for line in text.lines() {
            match escape_roff(line.trim()).as_str() {
                "" => self.raw(".PP\n"),
                line => self.raw(&format!("{line}\n")),
            }
        }
    }

    /// Adds a paragraph. It keeps its line breaks if any line is indented, as in a table.
    fn paragraph(&mut self, text: &str) {
        let keeps_lines = text.lines().any(|it| it.starts_with(' '));
        self.raw(if keeps_lines { ".PP\n.nf\n" } else { ".PP\n" });
        for line in text.lines() {
            let line = escape_roff(line);
            self.raw(&format!("{line}\n"));
        }
        if keeps_lines {
            self.raw(".fi\n");
        }
    }

    /// Adds a term with its description.
    fn item(&mut self, term: &str, description: &str) {
        self.raw(&format!(".TP\n\\fB{}\\fR\n{}\n", escape_roff(term), escape_roff(description)));
    }

    fn argument(&mut self, arg: &Arg) {
        let description = arg.get_help().map_or_default(ToString::to_string);
        self.item(&argument_term(arg), &description);
    }

    /// Adds a command with its subcommands. `parent` is the command line before its name.
    fn command(&mut self, command: &Command, parent: &str) {
        let name = format!("{parent} {}", command.get_name());
        let is_own = |it: &&Arg| !it.is_hide_set() && !it.is_global_set() && it.get_id() != "help";
        let arguments: Vec<&Arg> = command.get_arguments().filter(is_own).collect();
        let positional = arguments.iter().filter(|it| it.is_positional());
        let terms: Vec<String> = positional.map(|it| argument_term(it)).collect();
        let title = [vec![name.clone()], terms].concat().join(" ");
        self.raw(&format!(".SS \"{}\"\n", escape_roff(&title)));
        let about = command.get_long_about().or(command.get_about());
        self.prose(&about.map_or_default(ToString::to_string));
        for it in arguments {
            self.argument(it);
        }
        if let Some(examples) = command.get_after_help() {
            self.paragraph(&examples.to_string());
        }
        for subcommand in command.get_subcommands().filter(|it| it.get_name() != "help") {
            self.command(subcommand, &name);
        }
    }
}

/// Returns the notation of an argument: `-v, --verbose`, `--due <DAY>` or `<FILE>`.
fn argument_term(arg: &Arg) -> String {
    let takes_value = arg.get_action().takes_values();
    let names = arg.get_value_names().filter(|_| takes_value).unwrap_or_default();
    let values: Vec<String> = names.iter().map(|it| format!("<{it}>")).collect();
    let short = arg.get_short().map(|it| format!("-{it}"));
    let long = arg.get_long().map(|it| format!("--{it}"));
    let flags: Vec<String> = short.into_iter().chain(long).collect();
    format!("{} {}", flags.join(", "), values.join(" ")).trim().to_owned()
}

/// Escapes `text` for roff, and converts it to ASCII, which every version of roff reads.
fn escape_roff(text: &str) -> String {
    let plain: String = text
        .chars()
        .map(|character| match character {
            '\\' => "\\e".to_owned(),
            '-' => "\\-".to_owned(),
            plain if plain.is_ascii() => plain.to_string(),
            other => format!("\\[u{:04X}]", u32::from(other)),
        })
        .collect();
    if plain.starts_with(['.', '\'']) { format!("\\&{plain}") } else { plain }
}

#[cfg(test)]
mod tests {

    use clap::CommandFactory as _;

    use super::*;
    use crate::CliArgs;

    #[test]
    fn the_manual_describes_every_command_and_every_page() {
        let page = write_manual(CliArgs::command(), &[]);
        for it in CliArgs::command().get_subcommands() {
            assert!(
                page.contains(&format!(".SS \"muster {}", escape_roff(it.get_name()))),
                "{}",
                it.get_name()
            );
        }
        for screen in Screen::ALL {
            assert!(page.contains(&escape_roff(help::page_help(screen).about)), "{screen:?}");
        }
        assert!(
            !page.lines().any(|it| it.starts_with('\'')),
            "roff takes a line with a leading ' for a command"
        );
    }
}
