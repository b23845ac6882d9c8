//! `muster result --team`: the result that the answers of each team would have alone. Small teams get none, because it
//! could reveal individual answers.

use std::collections::BTreeSet;

use muster_model::{
    disagreement::{GroupBy, disagreements_among},
    framework::Framework,
    ids::{MemberId, NodeId},
    scoring::{self, ReviewOutcome, ScoringInputs},
};
use muster_view::{
    review::results,
    text::{explain, labels},
};
use serde_json::{Value, json};

use super::{FrameworkJson, ReviewJson, no_result, print::missing_conditions};
use crate::{failure::Failure, out::CliOutput, session::ReviewContext};

/// Minimum number of respondents that a team needs for a result, and that a question needs to count in it. With fewer,
/// the result could reveal individual answers.
const MIN_PEOPLE: usize = 5;

/// Prints the result of each team. `partial` explains why some answers are missing.
pub(super) fn print_teams(
    context: &ReviewContext,
    partial: Option<&str>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (review, framework) = (&context.review, &context.framework);
    let inputs = review.inputs.as_deref().ok_or_else(no_result)?;
    let teams = GroupBy::Team.members_by_group(inputs);
    if inputs.answers.is_empty() {
        let remedy = "Teams have results once people have answered";
        return Err(Failure::failed("There are no answers in this review yet", remedy));
    }
    if teams.is_empty() {
        let remedy = "`muster members team NAME TEAM` sets the team of a person";
        return Err(Failure::failed("No respondent of this review has a team", remedy));
    }
    out.line(format!("{}, by team\n", labels::review_title(context.workspace(), review)))?;
    if let Some(partial) = partial {
        out.line(partial)?;
    }
    let mut header = vec![String::new(), "people".to_owned(), "tier".to_owned()];
    header.extend(framework.dimensions().iter().map(|it| framework.localized(&it.text).to_owned()));
    let (mut rows, mut reasons, mut json) = (vec![header], Vec::new(), Vec::new());
    for (team, members) in &teams {
        let people = members.len();
        let mut row = vec![(*team).to_owned(), people.to_string()];
        let scored = (people >= MIN_PEOPLE).then(|| score_team(framework, inputs, members));
        match &scored {
            Some((outcome, left_out)) => {
                row.push(labels::tier(outcome.tier.as_ref()));
                let figures = outcome.dimensions.iter().map(|it| it.score.as_ref());
                row.extend(
                    figures.map(|it| it.map_or_else(|| "-".to_owned(), labels::format_figure)),
                );
                let whole = review.result.as_deref();
                reasons.extend(explain_lower_tier(team, outcome, *left_out, whole));
            }
            None => row.push(format!("fewer than {MIN_PEOPLE} respondents")),
        }
        rows.push(row);
        let result = scored.as_ref().map(|(outcome, _)| result_json(outcome));
        json.push(json!({ "team": team, "people": people, "result": result }));
    }
    out.table(&rows)?;
    reasons.iter().try_for_each(|it| out.line(format!("\n{it}")))?;
    out.json(json!({
        "review": ReviewJson::new(review), "framework": FrameworkJson::new(framework),
        "sealed": partial.is_some(), "teams": json,
    }))
}

/// Returns the result of the answers of `members` alone. Questions for which fewer than [`MIN_PEOPLE`] of them chose a
/// level are left out; also returns their number.
fn score_team(
    framework: &Framework,
    inputs: &ScoringInputs,
    members: &BTreeSet<MemberId>,
) -> (ReviewOutcome, usize) {
    let mut questions = disagreements_among(framework, inputs, members);
    let answered = questions.iter().filter(|it| !it.choices.is_empty()).count();
    questions.retain(|it| it.choices.len() >= MIN_PEOPLE);
    let left_out = answered.saturating_sub(questions.len());
    let questions: BTreeSet<NodeId> = questions.into_iter().map(|it| it.question).collect();
    let mut own_inputs = inputs.limited_to(members);
    own_inputs.answers.retain(|question, _| questions.contains(question));
    // Agreed answers belong to the whole group, so they don't count for a single team.
    own_inputs.agreed.clear();
    own_inputs.conflicts.clear();
    (scoring::score_review(framework, &own_inputs), left_out)
}

/// Explains why a team has no tier, or a lower one than the `whole` review; `None` otherwise. `left_out` is the number
/// of questions with too few answers.
fn explain_lower_tier(
    team: &str,
    outcome: &ReviewOutcome,
    left_out: usize,
    whole: Option<&ReviewOutcome>,
) -> Option<String> {
    let whole_tier = whole?.tier.as_ref()?;
    if let Some(why) = outcome.undetermined.as_ref().map(explain::describe_clause) {
        let questions = labels::count(left_out, "question counts", "questions count");
        let note = match left_out {
            0 => String::new(),
            _ => {
                format!("\n  {questions} as not answered: fewer than {MIN_PEOPLE} of the team did")
            }
        };
        return Some(format!("{team}, no tier: {why}{note}"));
    }
    let is_lower = outcome.tier.as_ref()?.rank < whole_tier.rank;
    let rungs = results::main_rungs(outcome);
    let (rung, missing) = missing_conditions(&rungs).filter(|_| is_lower)?;
    Some(format!("{team}, not {rung} yet:\n  {}", missing.join("\n  ")))
}

fn result_json(outcome: &ReviewOutcome) -> Value {
    let dimensions = outcome.dimensions.iter();
    let dimensions: Vec<Value> =
        dimensions.map(|it| json!({ "id": it.id, "title": it.title, "score": it.score })).collect();
    let (tier, tier_id) = outcome.tier.as_ref().map(|it| (&it.name, &it.id)).unzip();
    json!({ "tier": tier, "tier_id": tier_id, "dimensions": dimensions })
}
