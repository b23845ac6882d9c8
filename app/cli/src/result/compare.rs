//! `muster compare`: two reviews side by side.

use std::sync::Arc;

use muster_model::{
    ids::ReviewId,
    workspace::{Review, Workspace},
};
use muster_view::{
    review::{
        comparison::{self, ComparedReview, ComparisonPage, ReviewPair},
        results::{self, ConditionResult},
    },
    text::{i18n::tr, result_json::comparison_json},
};

use super::print::tier_name;
use crate::{
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, ask_to_read_early},
};

/// Compare two reviews: what is better, worse, new, and why the tier changed
///
/// If the reviews use different versions of the framework, their questions are matched by id and by the crosswalk of
/// the framework.
#[derive(Debug, clap::Args)]
pub(crate) struct CompareCommand {
    /// The earlier review, by title or id [default: the one before the later one]
    before: Option<String>,
    /// The later review, by title or id [default: the latest]
    after: Option<String>,
    /// Compare other people's answers even if a review is blind and you haven't sent yours yet
    #[arg(long)]
    early: bool,
}

impl CompareCommand {
    pub(crate) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let synced = session.synced_workspace()?.read_early(|_| self.early);
        let workspace = &synced.workspace;
        let (earlier, later) = self.find_reviews(workspace)?;
        for review in [&earlier, &later] {
            ask_to_read_early(workspace, review)?;
        }
        let (before, after) = (compared(workspace, &earlier)?, compared(workspace, &later)?);
        let pair = ReviewPair { before, after };
        out.line(format!("{} → {}", earlier.title, later.title))?;
        for review in [&earlier, &later] {
            if let Some(note) = results::partial_result(workspace, review) {
                out.line(format!("{}: {note}", review.title))?;
            }
        }
        print_comparison(&ComparisonPage::new(&pair), out)?;
        let comparison = pair.compare();
        out.json(json::ReviewsCompared {
            before: earlier.id,
            after: later.id,
            comparison: comparison_json(&comparison),
            causes: pair.causes(),
        })
    }

    /// Returns the earlier and the later review: as named, or else those that the window compares first.
    fn find_reviews(&self, workspace: &Workspace) -> Result<(Arc<Review>, Arc<Review>), Failure> {
        let find = |wanted: Option<&str>, default: Option<ReviewId>| match wanted {
            Some(wanted) => find::review(workspace, Some(wanted)),
            None => default.and_then(|it| workspace.reviews.get(&it)).cloned().ok_or_else(|| {
                let remedy =
                    "`muster review list` lists all; name two: `muster compare BEFORE AFTER`";
                Failure::failed(tr!("reports-no-trend").trim_end_matches('.'), remedy)
            }),
        };
        let (before, after) = comparison::default_pair(workspace, None).unzip();
        Ok((find(self.before.as_deref(), before)?, find(self.after.as_deref(), after)?))
    }
}

fn compared(workspace: &Workspace, review: &Review) -> Result<ComparedReview, Failure> {
    ComparedReview::new(workspace, review).ok_or_else(|| {
        let headline = format!("{} has no result yet", review.title);
        Failure::failed(headline, "Sync first: part of the review is not here")
    })
}

fn print_comparison(page: &ComparisonPage, out: &mut CliOutput) -> Result<(), Failure> {
    let (before, after) = (tier_name(page.before.as_ref()), tier_name(page.after.as_ref()));
    out.line(match &page.headlines {
        Some([before, after]) => format!("\nBefore: {before}\nAfter:  {after}"),
        None => format!("\nTier: {before} → {after}. {}", page.sentence),
    })?;
    page.causes.iter().try_for_each(|it| out.line(it))?;
    for it in page.changed_conditions.iter().filter(|_| page.headlines.is_none()) {
        for (when, condition) in [("before:", &it.before), ("after: ", &it.after)] {
            let text = condition.as_ref().map(ConditionResult::describe);
            let text = text.as_deref().unwrap_or(tr!("history-no-condition"));
            out.line(format!("  {}, {when} {text}", it.tier))?;
        }
    }
    let mut rows = vec![Vec::from(["", "before", "after", ""].map(str::to_owned))];
    for it in &page.dimensions {
        let [before, after] = it.texts.clone();
        rows.push(vec![it.title.clone(), before, after, it.label.to_owned()]);
    }
    out.line("")?;
    out.table(&rows)?;
    out.line(format!("\n{}", page.unchanged))?;
    for (_, questions) in &page.groups {
        let way = comparison::group_label(questions);
        out.line(format!("\n{}", tr!("history-group", way = way, n = questions.len())))?;
        for it in questions {
            // An open question has an answer, but no figure.
            if it.before.is_none() && it.after.is_none() {
                out.line(format!("  {}", it.title))?;
            } else {
                let causes =
                    if it.causes.is_empty() { String::new() } else { format!(" ({})", it.causes) };
                out.line(format!("  {}: {}{causes}", it.title, it.texts.join(" → ")))?;
            }
        }
    }
    Ok(())
}
