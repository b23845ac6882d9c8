//! The manual page, generated from the help of the commands and of the window's pages. It is
//! written in roff, the markup language that `man` reads.

use std::io;

use clap::Command;
use clap_mangen::{
    Man,
    roff::{Roff, bold, roman},
};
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
    muster: &Command,
    window: &dyn Window,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    out.raw(write_manual(muster, &window.shortcuts())?.as_bytes())
}

/// Writes the manual page of `muster` as roff. `shortcuts` are the keys that work on every page of
/// the window.
fn write_manual(muster: &Command, shortcuts: &[(String, &str)]) -> io::Result<String> {
    let mut page = Vec::new();
    let man = Man::new(muster.clone()).title("MUSTER").manual("Muster");
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    man.render_synopsis_section(&mut page)?;
    man.render_description_section(&mut page)?;
    man.render_options_section(&mut page)?;
    Roff::new().control("SH", ["COMMANDS"]).to_writer(&mut page)?;
    write_commands(muster, "muster", &mut page)?;
    let mut rest = Roff::new();
    describe_window(shortcuts, &mut rest);
    describe_environment(&mut rest);
    rest.to_writer(&mut page)?;
    String::from_utf8(page).map_err(io::Error::other)
}

/// Writes a subsection for each command below `parent`, which is called with `words`.
fn write_commands(parent: &Command, words: &str, page: &mut Vec<u8>) -> io::Result<()> {
    for command in parent.get_subcommands() {
        let words = format!("{words} {}", command.get_name());
        let man = Man::new(command.clone().bin_name(&words).disable_help_flag(true));
        let mut sections = Vec::new();
        man.render_synopsis_section(&mut sections)?;
        man.render_description_section(&mut sections)?;
        man.render_options_section(&mut sections)?;
        man.render_extra_section(&mut sections)?;
        Roff::new().control("SS", [words.as_str()]).to_writer(page)?;
        // The library makes a page of each command. On one page, their sections are paragraphs.
        for line in sections.split_inclusive(|it| *it == b'\n') {
            page.extend(if line.starts_with(b".SH ") { b".PP\n" } else { line });
        }
        write_commands(command, &words, page)?;
    }
    Ok(())
}

/// Writes the purpose and the keys of each page of the window.
fn describe_window(shortcuts: &[(String, &str)], out: &mut Roff) {
    out.control("SH", ["THE WINDOW"]);
    out.text([roman(
        "Without a command the window opens. These are its pages, each with its own keys.",
    )]);
    for screen in Screen::ALL {
        let help = help::page_help(screen);
        out.control("SS", [screen.title()]).text([roman(help.about)]);
        if !help.command.is_empty() {
            out.control("PP", []).text([roman(format!("By command: {}", help.command))]);
        }
        for (keys, description) in help.keys {
            write_item(keys, description, out);
        }
    }
    out.control("SS", ["Anywhere"]);
    for (keys, description) in shortcuts {
        write_item(keys, description, out);
    }
}

fn describe_environment(out: &mut Roff) {
    out.control("SH", ["EXIT STATUS"]);
    out.text([roman("0 done, 1 failed and nothing changed, 2 not understood, 3 a person has to decide first, 4 saved but not complete.")]);
    out.control("SH", ["ENVIRONMENT"]);
    let codes = Locale::ALL.map(Locale::code).join(" or ");
    let language =
        format!("Language of the window, and of reports and sheets without --language: {codes}.");
    for (variable, description) in [
        ("MUSTER_DATA_DIR", "Folder with the organisations' data; --data-dir takes precedence."),
        ("MUSTER_PASSPHRASE_FILE", "File with the passphrase of protected organisations."),
        ("MUSTER_LANGUAGE", &language),
        ("MUSTER_SYNC", "With the value manual, commands don't sync automatically."),
        ("NO_COLOR", "Help is printed without colours."),
        (
            "RUST_LOG",
            "Diagnostic events to print to standard error, such as debug or muster_sync=trace. They may contain names and paths.",
        ),
    ] {
        write_item(variable, description, out);
    }
}

fn write_item(term: &str, description: &str, out: &mut Roff) {
    out.control("TP", []).text([bold(term)]).text([roman(description)]);
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;
    use crate::CliArgs;

    #[test]
    fn the_manual_describes_every_command_and_every_page() {
        let page = write_manual(&CliArgs::command(), &[]).unwrap();
        for command in CliArgs::command().get_subcommands() {
            let heading = format!(".SS \"muster {}\"", command.get_name());
            assert!(page.contains(&heading), "{heading}");
        }
        let plain = page.replace("\\-", "-").replace("\\*(Aq", "'");
        for screen in Screen::ALL {
            assert!(plain.contains(help::page_help(screen).about), "{screen:?}");
        }
        assert!(
            !page.lines().any(|it| it.starts_with('\'')),
            "roff takes a line with a leading ' for a command"
        );
    }
}
