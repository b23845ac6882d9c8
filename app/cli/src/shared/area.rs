//! The area of a new person: as an argument, or asked for when neither a job title nor an option
//! gives it.

use clap::ValueEnum;
use muster_core::{people::assignment, text::labels};
use muster_model::{
    people::{area::Area, sharing::Share},
    snapshot::{Review, Workspace},
};
use muster_scoring::framework::Framework;

use super::invitation::find_dimensions;
use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
};

/// Area, as an argument.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum AreaArgument {
    Management,
    Finance,
    Hr,
    It,
    Facilities,
    Operations,
    Security,
    Other,
}

impl From<AreaArgument> for Area {
    fn from(area: AreaArgument) -> Self {
        match area {
            AreaArgument::Management => Self::Management,
            AreaArgument::Finance => Self::Finance,
            AreaArgument::Hr => Self::Hr,
            AreaArgument::It => Self::It,
            AreaArgument::Facilities => Self::Facilities,
            AreaArgument::Operations => Self::Operations,
            AreaArgument::Security => Self::Security,
            AreaArgument::Other => Self::Other,
        }
    }
}

/// Options that choose the questions of new people.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ShareOptions {
    /// Area of work, which decides the questions [default: by job title]
    #[arg(long, value_enum, ignore_case = true, conflicts_with = "dimensions")]
    area: Option<AreaArgument>,
    /// Dimensions to answer instead, by id or title; or `all` or `none`
    #[arg(long, value_name = "DIM,…", value_delimiter = ',')]
    dimensions: Vec<String>,
}

impl ShareOptions {
    pub(crate) fn new(area: Option<AreaArgument>, dimensions: Vec<String>) -> Self {
        Self { area, dimensions }
    }

    /// Returns the share that the options name, if they do.
    pub(crate) fn find(&self, workspace: &Workspace) -> Result<Option<Share>, Failure> {
        let Some(area) = self.area.map(Area::from) else {
            return Ok(find_dimensions(workspace, &self.dimensions)?.map(Share::Chosen));
        };
        if let Some(choices) = ShareChoices::new(workspace) {
            choices.check(area)?;
        }
        Ok(Some(Share::Area(area)))
    }
}

/// The areas and dimensions that a review offers.
pub(crate) struct ShareChoices {
    areas: Vec<Area>,
    dimensions: Vec<String>,
}

impl ShareChoices {
    /// Returns the choices of the latest open review with assignments. Without one, no person needs
    /// an area.
    pub(crate) fn new(workspace: &Workspace) -> Option<Self> {
        let (review, framework) = workspace.reviews_to_share().into_iter().next()?;
        let review = workspace.as_team_review(workspace.reviews.get(&review.id)?);
        Some(Self::of(framework, &review))
    }

    /// Returns the choices of `review`.
    pub(crate) fn of(framework: &Framework, review: &Review) -> Self {
        let dimensions = framework.dimensions().iter().map(|it| it.id.to_string());
        Self {
            areas: assignment::offered_areas(framework, review),
            dimensions: dimensions.chain(["all".to_owned()]).collect(),
        }
    }

    /// Refuses an area from whose list the review asks nothing.
    pub(crate) fn check(&self, area: Area) -> Result<(), Failure> {
        if self.areas.contains(&area) {
            return Ok(());
        }
        let headline =
            format!("This review has no questions for the area {}", assignment::area_name(area));
        Err(Failure::usage(headline, self.describe_options()))
    }

    /// Fills in the open shares of `people`: with Other if the user consents, or else with their
    /// answer on the terminal.
    pub(crate) fn complete<'a>(
        &self,
        workspace: &Workspace,
        people: impl IntoIterator<Item = (&'a str, &'a mut Option<Share>)>,
        consent: UserConsent,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let has_other = self.areas.contains(&Area::Other);
        let mut open = Vec::new();
        for (name, share) in people {
            if !assignment::is_share_open(share.as_ref(), &self.areas) {
                continue;
            }
            if consent == UserConsent::Given && has_other {
                *share = Some(Share::Area(Area::Other));
            } else if out.can_ask() {
                *share = Some(self.ask(workspace, name, out)?);
            } else {
                open.push(name);
            }
        }
        if open.is_empty() {
            return Ok(());
        }
        let other = if has_other { ". --yes takes Other for those without an area" } else { "" };
        Err(Failure::decision(
            format!("Which questions can {} answer?", labels::join_names(&open)),
            format!("Nothing was changed. {}{other}", self.describe_options()),
        ))
    }

    /// Asks until the answer names an area or a dimension.
    fn ask(
        &self,
        workspace: &Workspace,
        name: &str,
        out: &mut CliOutput,
    ) -> Result<Share, Failure> {
        let dimensions = self.dimensions.join(", ");
        let question = if self.areas.is_empty() {
            format!("Which dimension can {name} answer? [{dimensions}]")
        } else {
            format!("Which area does {name} work in? [{}]", self.area_names())
        };
        loop {
            let typed = out.ask(&question)?;
            let area = AreaArgument::from_str(&typed, true).map(Area::from);
            if let Some(area) = area.ok().filter(|it| self.areas.contains(it)) {
                return Ok(Share::Area(area));
            }
            if !typed.is_empty()
                && let Ok(Some(nodes)) = find_dimensions(workspace, &[typed])
            {
                return Ok(Share::Chosen(nodes));
            }
            out.note(format!("Enter one of these, or a dimension: {dimensions}"))?;
        }
    }

    fn area_names(&self) -> String {
        let all = AreaArgument::value_variants().iter();
        let offered = all.filter(|it| self.areas.contains(&Area::from(**it)));
        let values: Vec<_> = offered.filter_map(ValueEnum::to_possible_value).collect();
        values.iter().map(clap::builder::PossibleValue::get_name).collect::<Vec<_>>().join(", ")
    }

    fn describe_options(&self) -> String {
        let dimensions = format!("--dimensions ({})", self.dimensions.join(", "));
        if self.areas.is_empty() {
            format!("Use {dimensions}")
        } else {
            format!("Use --area ({}) or {dimensions}", self.area_names())
        }
    }
}
