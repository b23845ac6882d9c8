//! The options with which a table is mapped, and the questions about it.

use std::sync::Arc;

use muster_base::{
    exact::Exact,
    ids::{AssessmentId, ReviewId},
    names::is_same_name,
    progress::WorkProgress,
};
use muster_core::{
    import::{
        import_table::TableRead,
        mapping::{MappingView, Offer, column_letter},
        table_import::{TableChoice, TableContext, TableImport, TableUse},
    },
    text::labels,
};
use muster_formats::{
    SourceFile,
    answers::{SourceScale, TableDoubt},
};
use muster_model::snapshot::Workspace;
use muster_scoring::framework::Framework;

use super::reply_rows::RowOptions;
use crate::{
    arguments::UserConsent,
    output::{
        CliOutput,
        failure::Failure,
        mapping::{self, is_confirmed, split_pairs, unknown},
        waiting_line::WaitingLine,
    },
    session::{CliSession, use_case::Accepted},
    shared::framework::refuse_file,
};

/// Corrections to the proposed mapping of a table.
#[derive(Debug, Clone, Default, PartialEq, Eq, clap::Args)]
#[command(next_help_heading = "Mapping a table")]
pub(crate) struct TableArguments {
    /// Change a line of the preview, such as F=level, Tab=2025, Done=Met, 3-5=Implemented or
    /// CFO=Ida
    ///
    /// NAME is a setting, a column's letter or heading, a word, a range of numbers, a person, or an
    /// open cell such as C7. The beginning of a CHOICE is enough, and skip leaves it out. A choice
    /// that Muster offers in quotes needs no NAME.
    #[arg(long, value_name = "NAME=CHOICE,…")]
    map: Vec<String>,
    /// Scale of the table's numbers from worst to best, such as 0-10, or 6-1 for grades
    #[arg(long, value_name = "WORST-BEST", value_parser = parse_scale)]
    scale: Option<SourceScale>,
}

fn parse_scale(text: &str) -> Result<SourceScale, &'static str> {
    let scale = text.split_once(['-', '–']).and_then(|(worst, best)| {
        Some(SourceScale { worst: worst.trim().parse().ok()?, best: best.trim().parse().ok()? })
    });
    scale.filter(|it| it.worst != it.best).ok_or("give two different whole numbers, such as 0-10")
}

impl TableArguments {
    /// Changes the mapping of `import` as the arguments say, in their order.
    pub(crate) fn apply(&self, import: &mut TableImport) -> Result<(), Failure> {
        self.apply_scale(import);
        for list in &self.map {
            if !list.contains('=') {
                let offers: Vec<Offer> =
                    import.view().doubts.into_iter().flat_map(|it| it.offers).collect();
                import.choose(find_offer(&offers, list)?);
            }
            for (name, wanted) in split_pairs(list) {
                for choice in find_choices(&import.view(), name, wanted)? {
                    import.choose(choice);
                }
            }
            self.apply_scale(import);
        }
        Ok(())
    }

    fn apply_scale(&self, import: &mut TableImport) {
        if self.scale.is_some() && import.mapping().scale != self.scale {
            import.choose(TableChoice::Scale(self.scale));
        }
    }
}

/// Returns the choice `wanted` of the lists called `name`. Several words may be meant, but only one
/// setting or column.
fn find_choices(view: &MappingView, name: &str, wanted: &str) -> Result<Vec<TableChoice>, Failure> {
    let words = view.words.iter().flat_map(|it| &it.words);
    let named: Vec<_> = words
        .clone()
        .filter(|it| is_same_name(&it.label, name) || is_in_range(&it.label, name))
        .collect();
    let of_words: Result<Vec<_>, _> =
        named.iter().map(|it| find_offer(&it.options, wanted)).collect();
    let mut lists: Vec<(String, &[Offer])> = Vec::new();
    lists.extend(
        view.switch
            .iter()
            .chain(&view.settings)
            .chain(&view.columns)
            .map(|it| (it.label.clone(), it.options.as_slice())),
    );
    lists.extend(
        view.columns
            .iter()
            .enumerate()
            .map(|(column, it)| (view.letter(column), it.options.as_slice())),
    );
    lists.extend(
        view.doubts.iter().filter_map(|it| Some((cell_name(it.cell?), it.offers.as_slice()))),
    );
    let others = lists
        .iter()
        .filter(|(label, _)| is_same_name(label, name))
        .map(|&(_, offers)| Ok(vec![find_offer(offers, wanted)?]));
    let found = (!named.is_empty())
        .then_some(of_words)
        .into_iter()
        .chain(others)
        .min_by_key(Result::is_err);
    found.unwrap_or_else(|| {
        Err(unknown(
            "setting, column or word",
            name,
            lists.iter().map(|(label, _)| label).chain(words.map(|it| &it.label)).cloned(),
        ))
    })
}

fn cell_name((line, column): (u32, usize)) -> String {
    format!("{}{line}", column_letter(column))
}

fn is_in_range(word: &str, range: &str) -> bool {
    let number = |text: &str| text.split([' ', '%']).next()?.parse::<Exact>().ok();
    let ends = range.split_once('-').and_then(|(low, high)| Some(number(low)?..=number(high)?));
    ends.zip(number(word)).is_some_and(|(ends, it)| ends.contains(&it))
}

/// Returns the offer with this label or level, or else the only one that begins so, or that has
/// these words.
fn find_offer(offers: &[Offer], wanted: &str) -> Result<TableChoice, Failure> {
    let plain = |text: &str| text.to_lowercase().replace('’', "'");
    let text = plain(wanted);
    let tests: [&dyn Fn(&str) -> bool; 5] = [
        &|it| it == text || text == "skip" && ["leave out", "not used"].contains(&it),
        &|it| it.split(" · ").any(|part| part == text) || it.starts_with(&format!("row {text}:")),
        &|it| it.starts_with(&format!("{text} ")),
        &|it| it.starts_with(&text),
        &|it| it.contains(&text),
    ];
    let found = tests.into_iter().find_map(|fits| {
        let mut all = offers.iter().filter(|it| fits(&plain(&it.label)));
        all.next().filter(|first| all.all(|it| it.label == first.label))
    });
    found
        .map(|it| it.choice.clone())
        .ok_or_else(|| unknown("choice", wanted, offers.iter().map(|it| it.label.clone())))
}

/// Returns the label of the person whom the table or Muster calls `name`.
pub(super) fn find_label(import: &TableImport, name: &str) -> Result<String, Failure> {
    let people = || import.reading.people.iter().chain(&import.reading.blank_responses);
    let found = people().find(|it| is_same_name(&it.label, name) || is_same_name(&it.name, name));
    found.map(|it| it.label.clone()).ok_or_else(|| {
        unknown("person in the table called", name, people().map(|it| it.label.clone()))
    })
}

/// Returns the state into which a table is imported.
pub(crate) async fn context(
    session: &CliSession,
    workspace: &Workspace,
    assessment: Option<AssessmentId>,
    review: Option<ReviewId>,
) -> Result<TableContext, Failure> {
    let requests = Some(session.node().request_book(workspace.id).await?);
    Ok(TableContext {
        workspace: Some(Arc::new(workspace.clone())),
        assessment,
        requests,
        history: session.node().guest_history(workspace.id).await?,
        review,
        data_dir: Some(session.data_dir().to_owned()),
    })
}

/// Reads a table for `purpose`.
pub(crate) fn open(
    source: &SourceFile<'_>,
    frameworks: impl IntoIterator<Item = Arc<Framework>>,
    context: TableContext,
    purpose: TableUse,
) -> Result<TableImport, Failure> {
    let _waiting = WaitingLine::begin(&WorkProgress::default());
    TableImport::open(source, frameworks, context, Some(purpose))
        .map_err(|it| Failure::failed(it.headline, it.remedy))
}

/// Prints the table with its mapping. Fails if the file has mistakes, if the user has to choose
/// more, or if they chose none of the command's `purposes`.
pub(crate) fn show(
    import: &TableImport,
    purposes: &[TableUse],
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if !purposes.contains(&import.purpose()) {
        return Err(Failure::usage(
            "This needs a different command",
            "Use `muster import` for answers and actions, `muster review import` for an earlier review, or `muster framework import` for questions",
        ));
    }
    if !import.problems().is_empty() {
        return Err(refuse_file(&import.problems(), out));
    }
    let view = import.view();
    mapping::print(&view, out)?;
    for doubt in view.doubts.iter().filter(|it| !it.offers.is_empty()) {
        let offers: Vec<String> = doubt.offers.iter().map(|it| format!("“{}”", it.label)).collect();
        let name = doubt.cell.map_or_default(|it| cell_name(it) + "=");
        out.line(format!("? {}", doubt.text))?;
        out.line(format!("  --map {name}{}", offers.join(" | ")))?;
    }
    let Some(obstacle) = view.obstacle else { return Ok(()) };
    let is_running = import.running_review().is_some();
    let remedy =
        if is_running && (import.mapping().layout.rates_groups || import.has_own_questions()) {
            "`muster review import` if it isn't about this review's questions, or else --map"
        } else if import.needs_column() {
            "--map with one of the columns above"
        } else if import.reading.is_scale_open() {
            "--scale WORST-BEST, such as --scale 0-10"
        } else if import.reading.doubts.contains(&TableDoubt::Numbers) {
            "--map NUMBERS=LEVEL, or one of the choices above"
        } else if import.needs_respondent() {
            "--for NAME if they are a guest's, or --for me if they are your own"
        } else if is_running {
            "--map, such as --map B=question,F=level, or --map \"Import as=actions\" for a plan"
        } else {
            "--map, such as --map B=question,F=level"
        };
    out.json(TableRead::from(import))?;
    Err(Failure::decision(obstacle, format!("Nothing was changed. Use {remedy}")))
}

/// Ends a dry run with the doubts.
pub(crate) fn end_dry_run(import: &TableImport, out: &mut CliOutput) -> Result<(), Failure> {
    import.doubts().iter().try_for_each(|it| out.note(&it.advice.headline))?;
    out.line("Nothing was changed.")?;
    out.json(TableRead::from(import))
}

/// Asks whether the table is read correctly, unless the options say so. `consent` covers losses,
/// but no proposal.
pub(crate) fn confirm(
    import: &mut TableImport,
    rows: &RowOptions,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<Accepted, Failure> {
    let open = import.reading.open_cells().count();
    if open > 0 {
        import.choose(TableChoice::Confirm(TableDoubt::OpenCells));
    }
    let accepted = Accepted { cautions: consent, doubts: rows.accept.into() };
    let doubts = import.doubts();
    let unsettled = (open > 0 && !rows.skip_open).then(|| {
        Failure::decision(
            format!("{} still open", labels::count(open, "cell is", "cells are")),
            "Nothing was changed. Use --map or --skip-open",
        )
    });
    if let Some(decision) =
        accepted.check(&doubts, ", or correct it with --map").err().or(unsettled)
    {
        let lines: Vec<&str> = doubts.iter().map(|it| it.advice.headline.as_str()).collect();
        if !is_confirmed(&format!("{}\nIs the table read correctly?", lines.join("\n")), out)? {
            out.json(TableRead::from(&*import))?;
            return Err(decision);
        }
    }
    Ok(Accepted { doubts: UserConsent::Given, ..accepted })
}
