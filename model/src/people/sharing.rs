//! Shares out the questions of a review among the people who are added to it.
//!
//! The unit is a *part*: a dimension, or a piece of a long one. Each new person takes the parts that the fewest people
//! have. They take two fifths of all parts, and less in a group of more than five, down to about ten minutes. So three
//! people cover every question and five cover it twice, whether they are added together or one at a time. A job only
//! decides between parts that need a person equally.
//!
//! The user keeps the rest, and every part that they have begun. The questions of other people never change.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use muster_base::ids::NodeId;
use muster_scoring::framework::{Framework, Node};

use super::jobs::Job;
use crate::{
    control::ReviewState,
    review::Assign,
    snapshot::{
        Review, Workspace,
        progress::{estimate_seconds, required_questions},
    },
};

/// Size of the smallest group in which every question gets two people.
const FULL_GROUP: usize = 5;
/// Time above which a dimension is split.
const LONGEST_DIMENSION_SECONDS: usize = 15 * 60;
/// Time of a piece of a dimension, at most.
const PIECE_SECONDS: usize = 12 * 60;
/// Time below which a person takes a further part.
const SHORTEST_SHARE_SECONDS: usize = 7 * 60;

/// A person who is being added.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Newcomer {
    /// Their field of work, if it is known.
    pub job: Option<Job>,
    /// Dimensions or questions that the user chose for them, in place of a share.
    pub chosen: Option<Vec<NodeId>>,
}

/// The way in which new people answer, as far as it affects the user's own questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Answering {
    /// In Muster. The user is one of this team, and keeps at least one part.
    Invited,
    /// By email, sheet or form.
    InWriting,
    /// In interviews. They cover all questions, because an interviewer isn't a respondent.
    Interviewed,
}

/// The questions of new people, and the consequence for the user.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Shares {
    /// The nodes of each newcomer, in their order.
    pub newcomers: Vec<Vec<NodeId>>,
    /// Changes of the user's own questions, to write together with the new people.
    pub own: Vec<Assign>,
    /// Whether every question will have at least two people.
    pub covers_twice: bool,
}

impl Workspace {
    /// Shares out the questions of the open reviews. A review without assignments is skipped: it asks all members
    /// everything.
    pub fn share_out(&self, newcomers: &[Newcomer], answering: Answering) -> Shares {
        let mut shares = Shares {
            newcomers: newcomers.iter().map(|it| it.chosen.clone().unwrap_or_default()).collect(),
            own: Vec::new(),
            covers_twice: true,
        };
        let mut reviews: Vec<_> = self.reviews.values().collect();
        reviews.retain(|it| it.state == ReviewState::Open && !it.assignments.is_empty());
        reviews.sort_by_key(|it| it.opened);
        for review in reviews.into_iter().rev() {
            let Some(framework) = self.framework_of(review) else { continue };
            let mut sharing = Sharing::new(self, review, framework);
            let mut waiting = Vec::new();
            for (newcomer, nodes) in newcomers.iter().zip(&mut shares.newcomers) {
                // A person's nodes apply to all open reviews, so the latest one with a framework decides.
                if newcomer.chosen.is_some() || nodes.iter().any(|it| framework.node(it).is_some())
                {
                    sharing.add_person(nodes.iter());
                } else {
                    waiting.push((newcomer.job, nodes));
                }
            }
            sharing.deal(waiting, answering);
            let own = sharing.rest(answering);
            shares.covers_twice &= sharing.covers_twice(&own);
            if shares.newcomers.iter().any(|it| !it.is_empty()) && own != sharing.own {
                shares.own.extend(self.reassign_user(review, sharing.to_nodes(&own)));
            }
        }
        shares
    }

    /// Returns the intent that replaces the user's questions, unless they have sent their answers.
    fn reassign_user(&self, review: &Review, nodes: Vec<NodeId>) -> Option<Assign> {
        let me = self.me?;
        let has_sent = review.lanes.get(&me).is_some_and(|it| it.submitted.is_some());
        (!has_sent).then(|| Assign::exactly(review, me, nodes))
    }
}

type Questions<'a> = BTreeSet<&'a NodeId>;

/// A dimension, or a piece of a long one.
struct Part<'a> {
    questions: Questions<'a>,
    seconds: usize,
    jobs: Vec<Job>,
    has_essential: bool,
    /// Number of people who have all its questions, apart from the user.
    people: usize,
}

impl<'a> Part<'a> {
    /// Splits the asked questions of `dimension` into parts of similar length. Optional questions go with the last.
    fn split(framework: &'a Framework, review: &Review, dimension: &Node) -> Vec<Self> {
        let below = framework.assigned_questions(&[dimension.id.clone()].into());
        let asked = review.settings.asked_among(framework, below);
        let required = required_questions(framework, &asked);
        let count = match estimate_seconds(framework, &required) {
            1..=LONGEST_DIMENSION_SECONDS => 1,
            seconds => seconds.div_ceil(PIECE_SECONDS),
        };
        let (mut parts, mut rest) = (Vec::new(), required.as_slice());
        for left in (1..=count).rev() {
            let (piece, after) = rest.split_at(rest.len().div_ceil(left));
            rest = after;
            let optional = asked.iter().filter(|it| left == 1 && !required.contains(it));
            parts.push(Self {
                questions: piece.iter().chain(optional).map(|it| &it.id).collect(),
                seconds: estimate_seconds(framework, piece),
                jobs: Job::suited_to(framework, &dimension.id),
                has_essential: piece.iter().any(|it| it.essential),
                people: 0,
            });
        }
        parts
    }

    fn suits(&self, job: Option<Job>) -> bool {
        job.is_some_and(|it| self.jobs.contains(&it))
    }
}

/// The state of sharing out one review.
struct Sharing<'a> {
    framework: &'a Framework,
    parts: Vec<Part<'a>>,
    asked: Questions<'a>,
    /// Number of people with questions, apart from the user.
    people: usize,
    /// The questions that these people have.
    taken: Questions<'a>,
    /// The user's questions so far.
    own: Questions<'a>,
    /// Those that the user keeps in any case: they have begun them, or answer them beside another person.
    kept: Questions<'a>,
}

impl<'a> Sharing<'a> {
    fn new(workspace: &Workspace, review: &Review, framework: &'a Framework) -> Self {
        let own = workspace.me.map(|me| review.questions_of(framework, me));
        let mut sharing = Self {
            framework,
            parts: framework
                .dimensions()
                .iter()
                .flat_map(|it| Part::split(framework, review, it))
                .collect(),
            asked: review.questions(framework).into_iter().map(|it| &it.id).collect(),
            people: 0,
            taken: Questions::new(),
            own: own.into_iter().flatten().map(|it| &it.id).collect(),
            kept: Questions::new(),
        };
        for (member, nodes) in &review.assignments {
            if Some(*member) != workspace.me && workspace.may_be_assigned(*member).is_ok() {
                sharing.add_person(nodes.iter());
            }
        }
        for invite in workspace.invites.values() {
            if workspace.awaits_newcomer(invite) && invite.expires > review.opened {
                sharing.add_person(invite.dimensions.iter());
            }
        }
        let is_answered =
            |it: &&NodeId| workspace.me.is_some_and(|me| review.answer_of(me, it).is_some());
        sharing.kept = &sharing.own & &sharing.taken;
        for begun in sharing.parts.iter().filter(|it| it.questions.iter().any(is_answered)) {
            sharing.kept.extend(&sharing.own & &begun.questions);
        }
        sharing
    }

    /// Counts a person whose questions are settled.
    fn add_person<'n>(&mut self, nodes: impl Iterator<Item = &'n NodeId>) {
        let assigned = self.framework.assigned_questions(&nodes.cloned().collect());
        let questions: Questions<'a> = assigned.into_iter().map(|it| &it.id).collect();
        for part in &mut self.parts {
            part.people += usize::from(part.questions.is_subset(&questions));
        }
        // A person who is asked everything gives a second view, and takes nothing over.
        if self.asked.is_subset(&questions) {
            self.kept.clone_from(&self.own);
        }
        self.people += usize::from(!questions.is_empty());
        self.taken.extend(questions);
    }

    /// Adds a share to the nodes of each waiting person.
    fn deal(&mut self, mut waiting: Vec<(Option<Job>, &mut Vec<NodeId>)>, answering: Answering) {
        let mut count =
            (2 * self.parts.len()).div_ceil(FULL_GROUP.max(self.people + waiting.len()));
        if answering == Answering::Interviewed {
            let free = self.parts.iter().filter(|it| it.people == 0).count();
            count = count.max(free.div_ceil(waiting.len().max(1)));
        }
        while !waiting.is_empty() {
            let jobs: BTreeSet<Option<Job>> = waiting.iter().map(|(job, _)| *job).collect();
            let fewest = self.parts.iter().map(|it| it.people).min();
            let is_needed =
                |job| self.parts.iter().any(|it| Some(it.people) == fewest && it.suits(job));
            // People whose job isn't needed now come last, because it may be needed later.
            let next = jobs.iter().copied().min_by_key(|job| !is_needed(*job)).flatten();
            let (job, nodes) =
                waiting.remove(waiting.iter().position(|(job, _)| *job == next).unwrap_or(0));
            let questions = self.take_share(count, job, &jobs);
            nodes.extend(self.to_nodes(&questions));
        }
    }

    /// Takes at least `count` parts for a person with `job`. It avoids those that suit the `waiting` jobs.
    fn take_share(
        &mut self,
        count: usize,
        job: Option<Job>,
        waiting: &BTreeSet<Option<Job>>,
    ) -> Questions<'a> {
        let mut parts: Vec<&mut Part<'a>> = self.parts.iter_mut().collect();
        parts.sort_by_cached_key(|part| {
            let is_kept = part.questions.is_subset(&self.kept);
            let is_wanted = waiting.iter().any(|it| part.suits(*it));
            let needs_second_view = part.people == 1 && part.has_essential;
            (part.people, !part.suits(job), is_wanted, is_kept, !needs_second_view)
        });
        let (mut questions, mut seconds) = (Questions::new(), 0);
        for (index, part) in parts.into_iter().enumerate() {
            if index >= count && seconds >= SHORTEST_SHARE_SECONDS {
                break;
            }
            part.people += 1;
            seconds += part.seconds;
            questions.extend(&part.questions);
        }
        self.taken.extend(&questions);
        questions
    }

    /// Returns the user's questions from now on.
    fn rest(&self, answering: Answering) -> Questions<'a> {
        let rest = &(&self.asked - &self.taken) | &self.kept;
        if !rest.is_empty() || answering != Answering::Invited {
            return rest;
        }
        // This also keeps the review from being without assignments until the first person joins.
        let own = self.parts.iter().filter(|it| !it.questions.is_disjoint(&self.own));
        own.min_by_key(|it| (it.people, !it.has_essential))
            .map_or(rest, |it| &it.questions & &self.own)
    }

    fn covers_twice(&self, own: &Questions<'a>) -> bool {
        self.parts.iter().all(|it| it.people + usize::from(it.questions.is_subset(own)) >= 2)
    }

    /// Returns the fewest nodes whose asked questions are exactly `questions`.
    fn to_nodes(&self, questions: &Questions<'a>) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        let mut to_visit: Vec<&Node> = self.framework.dimensions().iter().rev().collect();
        while let Some(node) = to_visit.pop() {
            if !has_any(node, &|it| questions.contains(it)) {
                continue;
            }
            if has_any(node, &|it| self.asked.contains(it) && !questions.contains(it)) {
                to_visit.extend(node.children.iter().rev());
            } else {
                nodes.push(node.id.clone());
            }
        }
        nodes
    }
}

/// Returns whether `node` or one below it matches.
fn has_any(node: &Node, matches: &dyn Fn(&NodeId) -> bool) -> bool {
    matches(&node.id) || node.children.iter().any(|it| has_any(it, matches))
}
