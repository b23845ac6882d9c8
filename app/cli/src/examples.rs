//! Examples at the end of each command's help, and in the manual page.

use clap::Command;

/// Commands without `muster`, each with its examples: a description and the command line.
type CommandExamples = [(&'static str, &'static [(&'static str, &'static str)])];

const EXAMPLES: &CommandExamples = &[
    ("demo", &[("Try Muster with four people on this computer", "muster demo")]),
    (
        "guide",
        &[
            ("List the available guides", "muster guide"),
            ("Read how to run a review", "muster guide facilitator"),
        ],
    ),
    (
        "organisation create",
        &[(
            "Set up an organisation and keep its recovery code in a file",
            "muster organisation create \"Harbour Logistics\" --me Ana --recovery-out code.txt",
        )],
    ),
    (
        "organisation defaults",
        &[(
            "Name yourself once for all clients",
            "muster organisation defaults --me Ana --prepared-by \"Ana Silva, Silva Advisory\"",
        )],
    ),
    (
        "organisation list",
        &[(
            "See what is due, and save all dates for your calendar",
            "muster organisation list --calendar dates.ics",
        )],
    ),
    (
        "organisation continue",
        &[(
            "Go on after the only owner has left",
            "muster organisation continue \"Harbour Security\" --recovery-out code.txt",
        )],
    ),
    (
        "organisation rename",
        &[(
            "Correct the name of the organisation",
            "muster organisation rename \"Harbour Logistics\"",
        )],
    ),
    (
        "organisation new-recovery-code",
        &[(
            "Replace a lost recovery code",
            "muster organisation new-recovery-code --recovery-out code.txt",
        )],
    ),
    (
        "organisation protect",
        &[("Ask for a passphrase at every start", "muster organisation protect --passphrase -")],
    ),
    (
        "folder add",
        &[
            (
                "Work with your team through a folder that you share",
                "muster folder add OneDrive/Security",
            ),
            ("Keep a backup on a stick", "muster folder add /media/stick --backup"),
        ],
    ),
    (
        "folder move",
        &[(
            "Take your team to another service",
            "muster folder move Dropbox/Security OneDrive/Security",
        )],
    ),
    ("folder remove", &[("Stop using a folder", "muster folder remove OneDrive/Security")]),
    (
        "invite",
        &[
            (
                "Invite a colleague to answer one dimension",
                "muster invite --dimensions staffing --note Ben --out ben.muster-ticket",
            ),
            (
                "Connect your second computer",
                "muster invite --own-device --out laptop.muster-ticket",
            ),
            ("See which invitations are open", "muster invite --list"),
        ],
    ),
    (
        "join",
        &[
            ("See what an invitation is for", "muster join ben.muster-ticket --look"),
            (
                "Join through the team's folder",
                "muster join ben.muster-ticket --me Ben --folder OneDrive/Security",
            ),
            (
                "Answer now, and send one file afterwards",
                "muster join ben.muster-ticket --me Ben --by-file",
            ),
            ("Join over the network", "muster join ben.muster-ticket --me Ben"),
            (
                "Ask to join by file",
                "muster join ben.muster-ticket --me Ben --out ben.muster-request",
            ),
        ],
    ),
    (
        "restore",
        &[
            (
                "Restore from your backup folder on a new computer, and type the recovery code",
                "muster restore ~/OneDrive",
            ),
            (
                "Read the code from its file",
                "muster restore harbour.muster-bundle --code code.txt --me Ana",
            ),
        ],
    ),
    (
        "members accept",
        &[
            ("Accept Ben's join request from the network", "muster members accept Ben"),
            ("Answer his request file", "muster members accept ben.muster-request"),
        ],
    ),
    (
        "members add",
        &[(
            "Add a guest to answer one dimension",
            "muster members add \"Jana Novak\" --dimensions staffing",
        )],
    ),
    (
        "members rename",
        &[
            ("Correct your own name", "muster members rename me \"Dr. Ines Bülow\""),
            ("Correct the name of another member", "muster members rename Jurgen \"Jürgen Weiß\""),
        ],
    ),
    (
        "members rename-device",
        &[("Rename this device", "muster members rename-device \"Laptop in the office\"")],
    ),
    ("members role", &[("Let Ben run reviews", "muster members role Ben facilitator")]),
    ("members erase", &[("See what is erased, and what remains", "muster members erase Ben")]),
    (
        "review share-notes",
        &[("Let a newcomer read the notes", "muster review share-notes Ben --yes")],
    ),
    (
        "members remove",
        &[
            ("Remove a person with all their devices", "muster members remove Ben --yes"),
            ("Also take their answers out", "muster members remove Ben --with-answers --yes"),
        ],
    ),
    (
        "assign",
        &[
            ("Ben answers two dimensions", "muster assign Ben staffing processes"),
            ("Ben answers the questions for finance", "muster assign Ben --job finance"),
            ("See who answers what", "muster assign --list"),
        ],
    ),
    (
        "framework show",
        &[("Read about the default framework", "muster framework show five-dimensions")],
    ),
    (
        "framework questions",
        &[(
            "List the questions of one dimension",
            "muster framework questions five-dimensions --dimension staffing",
        )],
    ),
    (
        "framework import",
        &[
            ("Preview a catalog import", "muster framework import catalog.json --dry-run"),
            (
                "See how a list of your own is read",
                "muster framework import questions.xlsx --preview",
            ),
            (
                "Add a crosswalk between two frameworks",
                "muster framework import mapping-nist-csf-2.0-to-iso27001-2022.yaml",
            ),
        ],
    ),
    (
        "framework export",
        &[("Edit a framework as a workbook", "muster framework export five-dimensions ours.xlsx")],
    ),
    (
        "assessment create",
        &[(
            "Assess the whole organisation with the default framework",
            "muster assessment create --framework five-dimensions --title \"Security programme\"",
        )],
    ),
    (
        "assessment rename",
        &[(
            "Correct the title and the scope",
            "muster assessment rename \"Security programme\" --scope \"Plant Rostock\"",
        )],
    ),
    (
        "assessment migrate",
        &[(
            "See what a newer version changes",
            "muster assessment migrate --to questionnaire-2027.csv --dry-run",
        )],
    ),
    (
        "review erase-notes",
        &[("Erase the notes of an old review", "muster review erase-notes \"2024 H1\" --yes")],
    ),
    (
        "review import",
        &[(
            "Make last year's workbook the previous review",
            "muster review import scores.xlsx --date 2025-06-30 --scale 1-5",
        )],
    ),
    (
        "review open",
        &[
            ("Open the next review, the same as last time", "muster review open"),
            (
                "Open a blind review in which everybody answers everything",
                "muster review open \"2026 H2\" --assign me=all --assign Ben=all",
            ),
        ],
    ),
    (
        "review rename",
        &[
            ("Rename the current review", "muster review rename \"2026 H2\""),
            ("Rename another one", "muster review rename \"2025 H3\" \"2025 H2\""),
        ],
    ),
    (
        "review leave-out",
        &[
            (
                "Leave out a question",
                "muster review leave-out processes.travel --reason \"Nobody travels\"",
            ),
            ("Ask it again", "muster review leave-out processes.travel --undo"),
        ],
    ),
    (
        "review due",
        &[
            ("Move the due date", "muster review due 2027-01-31"),
            ("Remove it", "muster review due none"),
        ],
    ),
    (
        "review remove",
        &[("Remove a review that was opened by mistake", "muster review remove \"2026 H3\"")],
    ),
    (
        "review correct",
        &[(
            "Begin the next revision",
            "muster review correct --reason \"Backups were rated too low\"",
        )],
    ),
    (
        "review change-framework",
        &[("Start again with NIS2", "muster review change-framework nis2")],
    ),
    ("review restore", &[("Restore it", "muster review restore \"2026 H3\"")]),
    ("review status", &[("See who is done", "muster review status")]),
    (
        "review end-collecting",
        &[("End collecting, and show all answers to all members", "muster review end-collecting")],
    ),
    (
        "review accept-late",
        &[("Count answers that came after collecting had ended", "muster review accept-late Ben")],
    ),
    (
        "review finish-unsigned",
        &[("Finish the review without a signature", "muster review finish-unsigned")],
    ),
    (
        "answer",
        &[
            ("See a question with its levels, and your answer", "muster answer S2"),
            ("Answer it", "muster answer S2 3 --note \"two vacancies since May\""),
            (
                "Mark an answer as tested, with the date",
                "muster answer S2 4 --basis tested --date 2026-11-11",
            ),
            ("It does not apply", "muster answer P3 --na \"nobody travels or works from home\""),
            ("Record what a guest says in an interview", "muster answer S2 3 --for Jana"),
        ],
    ),
    (
        "ask",
        &[
            ("Write a mail to everybody who still has to answer", "muster ask"),
            ("Ask one guest, and keep the address", "muster ask Jana --address jana@example.com"),
            ("Write an Excel sheet for each guest", "muster ask --sheets sheets"),
            ("Note that you have sent the drafts", "muster ask --sent"),
            ("Write the questions for your company's form", "muster ask --form microsoft"),
            ("Write one mail with its link", "muster ask --link https://forms.example.com/r/7"),
            ("Jana won't answer, so don't remind her", "muster ask Jana --state declined"),
        ],
    ),
    (
        "answers import",
        &[
            (
                "Import a folder of e-mail replies and returned sheets",
                "muster answers import replies",
            ),
            (
                "Say whose answers a mail from an unknown address contains",
                "muster answers import reply.eml --for Jana",
            ),
            ("See what a sheet would change", "muster answers import answers.csv --dry-run"),
        ],
    ),
    (
        "answers settle",
        &[
            ("Go through all open lines", "muster answers settle"),
            (
                "Choose a level for one line of Jana's reply",
                "muster answers settle Jana --set S2=3",
            ),
        ],
    ),
    (
        "answers clear",
        &[("Withdraw all your answers after a trial run", "muster answers clear --yes")],
    ),
    (
        "answers export",
        &[
            ("Write a sheet with all questions", "muster answers export answers.csv --all"),
            ("Write a workbook in German", "muster answers export answers.xlsx --language de"),
        ],
    ),
    (
        "evidence add",
        &[(
            "Attach the minutes of an exercise",
            "muster evidence add P7 minutes.pdf --kind exercise-record --date 2026-10-20",
        )],
    ),
    ("send", &[("Send your answers", "muster send")]),
    (
        "agree",
        &[(
            "Record a majority and who disagrees",
            "muster agree S2 3 --kind majority --reason \"the rota is in place\" --dissent \"Ben: not at night\"",
        )],
    ),
    (
        "comment",
        &[("Ask about a question", "muster comment S2 \"Does this include contractors?\"")],
    ),
    (
        "result",
        &[
            ("See the result and the reasons", "muster result --explain"),
            ("See which answers relate to ISO/IEC 27001", "muster result --as iso-27001-2022"),
        ],
    ),
    (
        "sign",
        &[
            ("Ask two people to sign", "muster sign --ask Ben me"),
            ("Sign", "muster sign --note \"read and discussed\""),
        ],
    ),
    (
        "report",
        &[
            ("Write a PDF", "muster report --out review.pdf"),
            ("Tell the board where the plan stands", "muster report --update --out update.pdf"),
            ("Make slides for the board", "muster report --out board.pptx"),
            ("Write one page for the board", "muster report --summary --out board.pdf"),
            (
                "Keep the record with all names, for members",
                "muster report --record --out record.xlsx",
            ),
        ],
    ),
    (
        "check",
        &[
            ("See what to check", "muster check"),
            ("Record a failed test", "muster check T5 1 --tested \"The restore failed\""),
        ],
    ),
    (
        "findings strength",
        &[("Keep a subject out of “What works”", "muster findings strength T5 --hide")],
    ),
    ("findings quote", &[("See the answers that the report can quote", "muster findings quote")]),
    ("findings", &[("See the summary and the findings", "muster findings")]),
    (
        "findings summary",
        &[
            (
                "Write the summary",
                "muster findings summary \"We ask the board to fund on-call cover.\"",
            ),
            (
                "Name the author and mark every page",
                "muster findings summary --by \"Ana Silva\" --mark Confidential",
            ),
        ],
    ),
    (
        "findings add",
        &[
            ("Add the suggestion for a question", "muster findings add --about S6"),
            (
                "Add a finding of your own",
                "muster findings add \"The gate is open at night\" --severity high",
            ),
        ],
    ),
    (
        "findings change",
        &[
            (
                "Reword the second finding and put it first",
                "muster findings change 2 --title \"No one is on call\" --place 1",
            ),
            (
                "Record that management accepts a risk",
                "muster findings change 1 --state risk-accepted --response \"Until the move\"",
            ),
        ],
    ),
    ("findings remove", &[("Take the third finding off the list", "muster findings remove 3")]),
    (
        "findings plan",
        &[(
            "Turn the first finding into an action",
            "muster findings plan 1 --owner Ben --due 2099-03-31",
        )],
    ),
    ("members title", &[("Name Ben's job in reports", "muster members title Ben \"Head of IT\"")]),
    ("compare", &[("Compare two reviews", "muster compare \"2026 H1\" \"2026 H2\"")]),
    ("target", &[("Set a target of level 4 for one dimension", "muster target staffing 4")]),
    ("gaps", &[("See all gaps of one dimension", "muster gaps staffing --all")]),
    (
        "action add",
        &[(
            "Plan an action for a gap",
            "muster action add \"Fill the rota\" --gap S2 --owner Ben --due 2027-03-01",
        )],
    ),
    ("action list", &[("See your own open actions", "muster action list --mine")]),
    ("action set", &[("Move a deadline", "muster action set \"Fill the rota\" --due 2027-06-01")]),
    (
        "action routine add",
        &[("Test a restore regularly", "muster action routine add Restore --owner Ben")],
    ),
    (
        "action routine done",
        &[("It took six hours", "muster action routine done Restore --figure 6")],
    ),
    ("action close", &[("Mark an action as done", "muster action close \"Fill the rota\"")]),
    (
        "action ask",
        &[
            ("Write a mail to each owner", "muster action ask"),
            ("Note that you have sent them", "muster action ask --sent"),
        ],
    ),
    (
        "action replies",
        &[
            ("Record a reply", "muster action replies reply.eml"),
            ("Settle an open line", "muster action replies --set Restore=done"),
        ],
    ),
    ("action export", &[("Put the deadlines into a calendar", "muster action export plan.ics")]),
    ("conflicts keep", &[("Keep the second value", "muster conflicts keep S2 2")]),
    (
        "sync",
        &[
            ("Exchange with the folders, and with everybody who is online", "muster sync"),
            ("Wait up to a minute for others", "muster sync --for 1m"),
        ],
    ),
    ("serve", &[("Stay online for an hour", "muster serve --for 1h")]),
    (
        "network",
        &[
            ("Exchange within this network only", "muster network lan"),
            ("Use your company's proxy", "muster network --proxy http://proxy.example.org:8080"),
            ("Sync by folder or file only", "muster network off"),
        ],
    ),
    (
        "bundle export",
        &[(
            "Export the changes a colleague is missing",
            "muster bundle export for-ben.muster-bundle --for Ben",
        )],
    ),
    (
        "bundle import",
        &[("Preview a bundle import", "muster bundle import for-ben.muster-bundle --dry-run")],
    ),
    (
        "export",
        &[
            ("Open the review with Automerge tools", "muster export --automerge review.automerge"),
            (
                "Export an earlier review",
                "muster export --automerge h1.automerge --review \"2026 H1\"",
            ),
        ],
    ),
    ("history", &[("See all answers ever given to a question", "muster history --question S2")]),
    (
        "verify",
        &[
            (
                "Check a report",
                "muster verify board.pdf --from 40172-88315-02946-71508-36620-95431",
            ),
            ("Show the code that your readers need", "muster verify --my-code"),
        ],
    ),
];

/// Adds the examples to the help of each command.
pub(super) fn add_examples(muster: Command) -> Command {
    EXAMPLES.iter().fold(muster, |command, (path, examples)| {
        let names: Vec<&str> = path.split(' ').collect();
        let lines = examples.iter().map(|(purpose, line)| format!("  # {purpose}\n  {line}"));
        let text = format!("Examples:\n{}", lines.collect::<Vec<_>>().join("\n"));
        add_help(command, &names, text)
    })
}

/// Sets `text` as the end of the help of the subcommand at `path`.
fn add_help(command: Command, path: &[&str], text: String) -> Command {
    let Some((name, rest)) = path.split_first() else { return command.after_help(text) };
    command.mut_subcommand(name, |subcommand| add_help(subcommand, rest, text))
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory as _, Parser as _};
    use muster_view::text::{guide::Guide, i18n::Locale};

    use super::*;
    use crate::CliArgs;

    /// Splits a line as a shell does; the examples use double quotes only.
    fn words(line: &str) -> Vec<String> {
        let quoted = line.split('"').enumerate().map(|(index, part)| (index % 2 == 1, part));
        let mut words = vec![String::new()];
        for (is_quoted, part) in quoted {
            for (index, piece) in part.split(' ').enumerate() {
                if index > 0 && !is_quoted {
                    words.push(String::new());
                }
                let last = words.last_mut().unwrap();
                if index > 0 && is_quoted {
                    last.push(' ');
                }
                last.push_str(piece);
            }
        }
        words.retain(|it| !it.is_empty());
        words
    }

    #[test]
    fn every_example_is_a_valid_command_line() {
        for (path, examples) in EXAMPLES {
            for (_, line) in *examples {
                assert!(line.starts_with(&format!("muster {path}")), "{line}");
                if let Err(error) = CliArgs::try_parse_from(words(line)) {
                    panic!("{line}\n{error}");
                }
            }
        }
    }

    #[test]
    fn the_guides_name_only_commands_that_exist() {
        for guide in Guide::ALL {
            let commands = |locale: Locale| -> Vec<&str> {
                let body = guide.body(locale);
                let code = [body.above, body.below]
                    .into_iter()
                    .flat_map(|it| it.split('`').skip(1).step_by(2));
                code.filter(|it| it.starts_with("muster ")).collect()
            };
            let english = commands(Locale::English);
            assert!(english.len() > 2, "{}", guide.name());
            assert_eq!(english.len(), commands(Locale::German).len(), "{}", guide.name());
            for line in english.into_iter().chain(commands(Locale::German)) {
                if let Err(error) = CliArgs::try_parse_from(words(line)) {
                    panic!("{}: {line}\n{error}", guide.name());
                }
            }
        }
    }

    #[test]
    fn help_shows_the_examples() {
        let mut muster = add_examples(CliArgs::command());
        muster.build();
        let answer = muster.find_subcommand_mut("answer").unwrap().render_help().to_string();
        assert!(answer.contains("muster answer S2 3 --note"), "{answer}");
        let own = answer.find("--note <NOTE>").unwrap();
        let shared = answer.find("--data-dir <DIR>").unwrap();
        assert!(own < shared, "the command's own options come first");
    }
}
