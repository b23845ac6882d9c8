//! The questions of each person in words, and those that no person has.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    ids::{MemberId, Name, NodeId},
    time::Timestamp,
};
use muster_model::{
    people::{
        area::Area,
        sharing::{Share, Shares},
    },
    review::Assign,
    snapshot::{Review, Workspace, progress::required_questions},
};
use muster_scoring::{
    answer::setting::ReviewSettings,
    framework::{Framework, Node},
};

use crate::text::{
    duration::Workload,
    i18n::tr,
    labels::{self, list_some},
};

/// Largest number of dimensions or questions that a sentence names.
const MAX_NAMED: usize = 5;

/// Names an assignment by its dimensions: `Staffing, Processes (4 questions)`. Questions from all
/// over are counted.
fn describe(framework: &Framework, nodes: &BTreeSet<NodeId>) -> String {
    let questions = framework.assigned_questions(nodes);
    if questions.is_empty() {
        return tr!("questions-none").to_owned();
    }
    let required = required_questions(framework, &questions).len();
    if required == required_questions(framework, &framework.questions()).len() {
        return tr!("questions-all").to_owned();
    }
    let mut names = Vec::new();
    let mut partial = 0;
    for dimension in framework.dimensions() {
        let all = required_questions(framework, &dimension.questions());
        let title = framework.short_title(dimension);
        match all.iter().filter(|it| questions.iter().any(|own| own.id == it.id)).count() {
            0 => {}
            n if n == all.len() => names.push(title.to_owned()),
            n => {
                partial += 1;
                names.push(format!("{title} ({})", tr!("questions-count", n = n)));
            }
        }
    }
    if names.is_empty() || partial > 1 {
        tr!("questions-count", n = required)
    } else {
        names.join(", ")
    }
}

/// Returns the name of an area.
pub fn area_name(area: Area) -> &'static str {
    match area {
        Area::Management => tr!("questions-area-management"),
        Area::Finance => tr!("questions-area-finance"),
        Area::Hr => tr!("questions-area-hr"),
        Area::It => tr!("questions-area-it"),
        Area::Facilities => tr!("questions-area-facilities"),
        Area::Operations => tr!("questions-area-operations"),
        Area::Security => tr!("questions-area-security"),
        Area::Other => tr!("questions-area-other"),
    }
}

/// Returns the areas from whose lists `review` asks something.
pub fn offered_areas(framework: &Framework, review: &Review) -> Vec<Area> {
    let mut areas = Area::ALL.to_vec();
    areas.retain(|it| !scored_questions(framework, review, &it.nodes(framework)).is_empty());
    areas
}

/// Returns whether the user still has to choose the questions of a person with `share`, given the
/// [`offered_areas`].
pub fn is_share_open(share: Option<&Share>, offered: &[Area]) -> bool {
    match share {
        None => true,
        Some(Share::Area(area)) => !offered.contains(area),
        Some(Share::Chosen(_)) => false,
    }
}

/// Returns the shares beside the areas with their names: each dimension from which `review` asks
/// something, and all questions.
pub fn further_shares(framework: &Framework, review: &Review) -> Vec<(Share, String)> {
    let dimensions = framework.dimensions();
    let mut shares = Vec::new();
    for dimension in dimensions {
        if !review.settings.asked_among(framework, dimension.questions()).is_empty() {
            let label = tr!("collect-add-dimension", title = framework.short_title(dimension));
            shares.push((Share::Chosen(vec![dimension.id.clone()]), label));
        }
    }
    let all = Share::Chosen(dimensions.iter().map(|it| it.id.clone()).collect());
    shares.push((all, tr!("questions-all").to_owned()));
    shares
}

/// Returns the area whose list `nodes` are in `review`.
pub fn area_of(framework: &Framework, review: &Review, nodes: &BTreeSet<NodeId>) -> Option<Area> {
    let own = scored_questions(framework, review, nodes);
    let mut areas = Area::ALL.to_vec();
    areas.retain(|it| {
        !own.is_empty() && scored_questions(framework, review, &it.nodes(framework)) == own
    });
    // A short form may ask the same questions of two lists.
    areas.into_iter().min_by_key(|it| it.nodes(framework).symmetric_difference(nodes).count())
}

/// Names an assignment in `review` after the area whose list it is, or else by its dimensions.
pub fn describe_share(framework: &Framework, review: &Review, nodes: &BTreeSet<NodeId>) -> String {
    let area = area_of(framework, review, nodes);
    area.map_or_else(|| describe(framework, nodes), |it| area_name(it).to_owned())
}

/// Returns whether `review` asks something from the list of `area`, and `nodes` cover all of that.
pub fn has_whole_list(
    framework: &Framework,
    review: &Review,
    nodes: &BTreeSet<NodeId>,
    area: Area,
) -> bool {
    let list = scored_questions(framework, review, &area.nodes(framework));
    !list.is_empty() && list.is_subset(&scored_questions(framework, review, nodes))
}

fn scored_questions<'a>(
    framework: &'a Framework,
    review: &Review,
    nodes: &BTreeSet<NodeId>,
) -> BTreeSet<&'a NodeId> {
    let asked = review.settings.asked_among(framework, framework.assigned_questions(nodes));
    asked.into_iter().filter(|it| it.scale.is_some()).map(|it| &it.id).collect()
}

/// Returns the user's nodes in `review` once `shares` are saved.
pub fn own_nodes_after(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    shares: &Shares,
) -> BTreeSet<NodeId> {
    let mut nodes = workspace.me.map_or_default(|me| nodes_of(framework, review, me));
    for change in shares.own.iter().filter(|it| it.review == review.id) {
        nodes.retain(|it| !change.remove.contains(it));
        nodes.extend(change.add.iter().cloned());
    }
    nodes
}

/// Returns the work of a person who is assigned `nodes`.
pub fn workload(framework: &Framework, review: &Review, nodes: &BTreeSet<NodeId>) -> Workload {
    Workload::new(
        framework,
        &review.settings.asked_among(framework, framework.assigned_questions(nodes)),
    )
}

/// Counts the required questions that `baselines` would select, without those that `settings` leave
/// out.
pub fn count_selected(
    framework: &Framework,
    settings: Option<&ReviewSettings>,
    baselines: &BTreeSet<Name>,
) -> usize {
    let left_out = settings.map_or_default(ReviewSettings::left_out);
    let mut asked = framework.questions();
    asked.retain(|it| framework.is_asked(it, baselines) && !left_out.contains_key(&it.id));
    required_questions(framework, &asked).len()
}

/// Returns the nodes that a person with `assigned` answers. In a review without assignments these
/// are all dimensions.
pub fn effective_nodes<'a>(
    framework: &Framework,
    review: &Review,
    assigned: impl IntoIterator<Item = &'a NodeId>,
) -> BTreeSet<NodeId> {
    if review.assignments.is_empty() {
        framework.dimensions().iter().map(|it| it.id.clone()).collect()
    } else {
        assigned.into_iter().cloned().collect()
    }
}

/// Returns the nodes that `member` answers.
pub fn nodes_of(framework: &Framework, review: &Review, member: MemberId) -> BTreeSet<NodeId> {
    effective_nodes(framework, review, review.assignments.get(&member).into_iter().flatten())
}

/// In a review without assignments every member is asked everything. Returns the intents that write
/// that down, because the first assignment would otherwise leave the others without questions.
pub fn make_explicit(workspace: &Workspace, framework: &Framework, review: &Review) -> Vec<Assign> {
    if !review.assignments.is_empty() {
        return Vec::new();
    }
    let add = Vec::from_iter(effective_nodes(framework, review, []));
    let members = workspace.members.keys().filter(|it| workspace.may_be_assigned(**it).is_ok());
    members
        .map(|it| Assign { review: review.id, member: *it, add: add.clone(), remove: Vec::new() })
        .collect()
}

/// Returns the intents that give `member` exactly `nodes`, and leave all others their questions.
pub fn replace(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    member: MemberId,
    nodes: Vec<NodeId>,
) -> Vec<Assign> {
    let mut intents = make_explicit(workspace, framework, review);
    intents.retain(|it| it.member != member);
    intents.push(Assign::exactly(review, member, nodes));
    intents
}

/// Returns the required questions that exactly so many `people` have, including those who are
/// invited.
pub fn questions_with(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    people: usize,
    now: Timestamp,
) -> Vec<NodeId> {
    let members = workspace.members.keys().filter(|it| workspace.may_be_assigned(**it).is_ok());
    let invites =
        workspace.invites.values().filter(|it| workspace.awaits_newcomer(it) && it.expires > now);
    let of_newcomers = invites.map(|it| effective_nodes(framework, review, &it.dimensions));
    let mut counts: BTreeMap<&NodeId, usize> = BTreeMap::new();
    for nodes in members.map(|it| nodes_of(framework, review, *it)).chain(of_newcomers) {
        for question in framework.assigned_questions(&nodes) {
            *counts.entry(&question.id).or_default() += 1;
        }
    }
    let ids =
        required_questions(framework, &review.questions(framework)).into_iter().map(|it| &it.id);
    ids.filter(|it| counts.get(it).copied().unwrap_or(0) == people).cloned().collect()
}

/// Names `questions` for a sentence: by their dimensions where these are complete, and else by
/// their titles.
pub fn name_questions(framework: &Framework, review: &Review, questions: &[NodeId]) -> String {
    let mut whole = Vec::new();
    let mut single = Vec::new();
    for dimension in framework.dimensions() {
        let asked = review.settings.asked_among(framework, dimension.questions());
        let (named, others): (Vec<&Node>, Vec<&Node>) = required_questions(framework, &asked)
            .into_iter()
            .partition(|it| questions.contains(&it.id));
        if others.is_empty() && !named.is_empty() {
            whole.push(framework.short_title(dimension));
        } else {
            single.extend(named.into_iter().map(|it| framework.short_title(it)));
        }
    }
    if single.is_empty() && whole.len() <= MAX_NAMED {
        return labels::join_names(&whole);
    }
    whole.extend(single);
    let more = if whole.len() > MAX_NAMED { "; …" } else { "" };
    whole.truncate(MAX_NAMED);
    format!("{} ({}{more})", tr!("questions-count", n = questions.len()), whole.join("; "))
}

/// Questions that are left out for the same reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeftOut {
    pub questions: BTreeSet<NodeId>,
    /// Their short titles, in the order of the framework.
    pub titles: Vec<String>,
    pub reason: String,
}

impl LeftOut {
    /// Returns all that `review` leaves out.
    pub fn of(framework: &Framework, review: &Review) -> Vec<Self> {
        let left_out = review.settings.left_out();
        let mut by_reason: BTreeMap<&str, Vec<&Node>> = BTreeMap::new();
        for question in framework.questions() {
            let Some(reason) = left_out.get(&question.id) else { continue };
            by_reason
                .entry(reason.unwrap_or_else(|| tr!("questions-out-of-scope")))
                .or_default()
                .push(question);
        }
        let group = |(reason, questions): (&str, Vec<&Node>)| Self {
            questions: questions.iter().map(|it| it.id.clone()).collect(),
            titles: questions.iter().map(|it| framework.short_title(it).to_owned()).collect(),
            reason: reason.to_owned(),
        };
        by_reason.into_iter().map(group).collect()
    }

    /// Returns a sentence with the first titles and the reason.
    pub fn describe(&self) -> String {
        tr!(
            "questions-left-out-because",
            names = list_some(&self.titles, "; ", MAX_NAMED),
            reason = self.reason.trim_end_matches('.')
        )
    }
}
