//! The questions of each person in words, and those that no person has.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use muster_model::{
    framework::{Framework, Node},
    ids::{MemberId, Name, NodeId},
    intent::Assign,
    jobs::Job,
    progress::required_questions,
    setting::ReviewSettings,
    time::Timestamp,
    workspace::{Review, Workspace},
};

use super::{brief::list_some, questions_below};
use crate::text::{duration::Workload, i18n::tr, labels};

/// Largest number of dimensions or questions that a sentence names.
const MAX_NAMED: usize = 5;

/// Words in English and German job titles. One that ends in `*` may go on. The first job that fits is taken.
static TITLE_WORDS: LazyLock<Vec<(Job, &str)>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../assets/jobs/titles.json")).unwrap_or_default()
});

/// Returns the name of a job.
pub fn job_label(job: Job) -> &'static str {
    match job {
        Job::General => tr!("questions-job-general"),
        Job::Management => tr!("questions-job-management"),
        Job::Finance => tr!("questions-job-finance"),
        Job::Hr => tr!("questions-job-hr"),
        Job::It => tr!("questions-job-it"),
        Job::Site => tr!("questions-job-site"),
        Job::Security => tr!("questions-job-security"),
    }
}

/// Returns the job that a name or a title such as “Head of Finance” stands for.
pub fn job_of_title(title: &str) -> Option<Job> {
    let title = title.trim().to_lowercase();
    let has = |pattern: &str| {
        let mut words = title.split(|it: char| !it.is_alphabetic());
        words.any(|word| {
            pattern.strip_suffix('*').map_or(word == pattern, |it| word.starts_with(it))
        })
    };
    let named = Job::ALL.into_iter().find(|it| job_label(*it).to_lowercase() == title);
    named.or_else(|| TITLE_WORDS.iter().find(|it| it.1.split(' ').any(has)).map(|it| it.0))
}

/// Returns the jobs that have questions in `review`.
pub fn offered_jobs(framework: &Framework, review: &Review) -> Vec<Job> {
    Job::ALL
        .into_iter()
        .filter(|it| workload(framework, review, &it.questions(framework)).questions > 0)
        .collect()
}

/// Names an assignment by its jobs and dimensions, and counts the other questions: `Finance, 2 questions`.
pub fn describe(framework: &Framework, nodes: &BTreeSet<NodeId>) -> String {
    let questions = framework.assigned_questions(nodes);
    if questions.is_empty() {
        return tr!("questions-none").to_owned();
    }
    if questions.len() == framework.questions().len() {
        return tr!("questions-all").to_owned();
    }
    let (mut names, mut rest) = (Vec::new(), required_questions(framework, &questions));
    for job in Job::ALL {
        let set = job.questions(framework);
        if !set.is_empty() && set.is_subset(nodes) {
            names.push(job_label(job).to_owned());
            rest.retain(|it| !set.contains(&it.id));
        }
    }
    for dimension in framework.dimensions().iter().filter(|it| nodes.contains(&it.id)) {
        let below = questions_below(dimension);
        names.push(framework.short_title(dimension).to_owned());
        rest.retain(|it| !below.contains(it));
    }
    if !rest.is_empty() {
        names.push(tr!("questions-count", n = rest.len()));
    }
    names.join(", ")
}

/// Returns the work of a person who is assigned `nodes`.
pub fn workload(framework: &Framework, review: &Review, nodes: &BTreeSet<NodeId>) -> Workload {
    Workload::new(
        framework,
        &review.settings.asked_among(framework, framework.assigned_questions(nodes)),
    )
}

/// Counts the required questions that `baselines` would select, without those that `settings` leave out.
pub fn count_selected(
    framework: &Framework,
    settings: Option<&ReviewSettings>,
    baselines: &BTreeSet<Name>,
) -> usize {
    let left_out = settings.map(ReviewSettings::left_out).unwrap_or_default();
    let mut asked = framework.questions();
    asked.retain(|it| framework.is_asked(it, baselines) && !left_out.contains_key(&it.id));
    required_questions(framework, &asked).len()
}

/// Returns the nodes that a person with `assigned` answers. In a review without assignments these are all dimensions.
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

/// In a review without assignments every member is asked everything. Returns the intents that write that down, because
/// the first assignment would otherwise leave the others without questions.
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

/// Returns the intents that give `member` the questions of `job` instead of their present ones.
pub fn give_job(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    member: MemberId,
    job: Job,
) -> Vec<Assign> {
    let (old, new) = (nodes_of(framework, review, member), job.questions(framework));
    let (add, remove) = (Vec::from_iter(&new - &old), Vec::from_iter(&old - &new));
    let mut intents = make_explicit(workspace, framework, review);
    intents.push(Assign { review: review.id, member, add, remove });
    intents
}

/// Returns the required questions that exactly so many `people` have, including those who are invited.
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

/// Names `questions` for a sentence: by their dimensions where these are complete, and else by their titles.
pub fn name_questions(framework: &Framework, review: &Review, questions: &[NodeId]) -> String {
    let (mut whole, mut single) = (Vec::new(), Vec::new());
    for dimension in framework.dimensions() {
        let asked = review.settings.asked_among(framework, questions_below(dimension));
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
