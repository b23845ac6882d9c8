//! The sites of one workspace side by side. Each figure is the one in that site's own report.
//!
//! There is no figure across sites, and only results by the same edition of a framework are
//! compared.

use muster_model::snapshot::{Review, Workspace, signing::SignOffProgress};
use muster_system::local_time;

use crate::{
    brief::{Brief, ShortRating},
    plan::{
        dates::join_parts,
        sites::{last_reviews, site_name},
    },
    result::overview::latest_finished,
    text::{i18n::tr, labels},
};

/// Results of two or more sites.
#[derive(Debug, Clone, PartialEq)]
pub struct SiteComparison {
    /// Labels of the rows: review, rating and coverage, then the dimensions.
    pub labels: Vec<String>,
    pub sites: Vec<ComparedSite>,
    /// Sentence that names the sites without a comparable result.
    pub left_out: Option<String>,
}

/// The column of a site.
#[derive(Debug, Clone, PartialEq)]
pub struct ComparedSite {
    pub name: String,
    /// A text for each label.
    pub cells: Vec<String>,
    pub brief: Brief,
}

/// Returns each site's name, with its review if that can be compared. `review` stands for its own
/// site.
fn reviews_by_site<'a>(
    workspace: &'a Workspace,
    review: &'a Review,
) -> Vec<(String, Option<&'a Review>)> {
    let edition =
        |review: &Review| workspace.assessments.get(&review.assessment).map(|it| it.framework);
    let choose = |last: &'a Review| {
        let chosen = if workspace.review_series(last).iter().any(|it| it.id == review.id) {
            review.shareable().ok().filter(|it| it.result.is_some())
        } else {
            latest_finished(workspace, last).filter(|it| edition(it) == edition(review))
        };
        (site_name(workspace, last.assessment), chosen)
    };
    last_reviews(workspace).into_iter().map(choose).collect()
}

/// Returns whether at least two sites have a result by the framework of `review`.
pub fn has_other_sites(workspace: &Workspace, review: &Review) -> bool {
    reviews_by_site(workspace, review).iter().filter(|(_, last)| last.is_some()).count() > 1
}

impl SiteComparison {
    /// Compares `review` with the last result of each other site; `None` if there is nothing to
    /// compare.
    pub fn new(workspace: &Workspace, review: &Review) -> Option<Self> {
        if !has_other_sites(workspace, review) {
            return None;
        }
        let mut sites = Vec::new();
        let mut missing = Vec::new();
        for (name, review) in reviews_by_site(workspace, review) {
            match review.and_then(|it| ComparedSite::new(workspace, it, &name)) {
                Some(site) => sites.push(site),
                None => missing.push(name),
            }
        }
        let mut labels: Vec<String> = [
            tr!("reports-review"),
            tr!("reports-as-of"),
            tr!("home-column-rating"),
            tr!("reports-answered"),
        ]
        .map(str::to_owned)
        .into();
        for dimension in workspace.framework_of(review)?.dimensions() {
            let row_of = |site: &ComparedSite| {
                site.brief.scores.rows.iter().find(|it| it.id == dimension.id).cloned()
            };
            let Some(row) = sites.iter().find_map(row_of) else { continue };
            labels.push(row.title);
            for site in &mut sites {
                let score = row_of(site).map(|it| join_parts(&[&it.texts[0], &it.tier]));
                site.cells
                    .push(score.filter(|it| !it.is_empty()).unwrap_or_else(|| "–".to_owned()));
            }
        }
        let left_out =
            (!missing.is_empty()).then(|| tr!("sites-left-out", names = missing.join("; ")));
        Some(Self { labels, sites, left_out })
    }

    /// Returns tables of at most four sites each. The first row of a table has their names, the
    /// first column the labels.
    pub fn tables(&self) -> Vec<Vec<Vec<String>>> {
        let table = |sites: &[ComparedSite]| {
            let mut rows = vec![vec![tr!("sites-site").to_owned()]];
            rows.extend(self.labels.iter().map(|it| vec![it.clone()]));
            for site in sites {
                for (row, cell) in rows.iter_mut().zip([&site.name].into_iter().chain(&site.cells))
                {
                    row.push(cell.clone());
                }
            }
            rows
        };
        self.sites.chunks(4).map(table).collect()
    }
}

impl ComparedSite {
    fn new(workspace: &Workspace, review: &Review, name: &str) -> Option<Self> {
        let brief = Brief::new(workspace, review, review.as_of)?;
        let coverage = review.result.as_ref()?.coverage;
        let rating = ShortRating::new(workspace, review, &brief)?;
        let is_signed = workspace
            .sign_off(review.id)
            .is_some_and(|it| matches!(it.progress(), SignOffProgress::Signed));
        let cells = vec![
            join_parts(&[&review.title, if is_signed { "" } else { tr!("sites-unsigned") }]),
            labels::format_day(local_time::judged_on(review)),
            join_parts(&[
                &rating.result,
                &rating.score,
                if rating.is_estimate { tr!("sites-estimate") } else { "" },
                &rating.recalculated,
            ]),
            if review.rates_groups() {
                "–".to_owned()
            } else {
                tr!("reports-n-of", n = coverage.answered, of = coverage.applicable)
            },
        ];
        Some(Self { name: name.to_owned(), cells, brief })
    }
}
