//! Shares out the questions of a review among the people who are added to it.
//!
//! A person is asked the list of their [`Area`]. Without one, they get one dimension in turn. The user has an area too,
//! and the questions that no other person has. The questions of earlier people never change.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use muster_base::ids::NodeId;
use muster_scoring::framework::{Framework, Node};

use super::area::Area;
use crate::{
    control::ReviewState,
    review::Assign,
    snapshot::{Review, Workspace},
};

/// The source of a new person's questions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Share {
    /// The dimension that the fewest people have.
    #[default]
    InTurn,
    /// The area's list. Where the review asks nothing from it, this is like [`Self::InTurn`].
    Area(Area),
    /// Dimensions or questions that the user chose.
    Chosen(Vec<NodeId>),
}

/// The source of the user's own questions. They always keep those that they have answered.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum OwnShare {
    /// The questions that no other person has. They also keep those of security, and those that they share already.
    #[default]
    Usual,
    /// This area's list, and the questions that no other person has.
    Area(Area),
    /// None. People without an area take further turns, until every question is asked.
    OnlyInterviews,
}

/// The questions of new people, and the consequence for the user.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Shares {
    /// The nodes of each newcomer, in their order.
    pub newcomers: Vec<Vec<NodeId>>,
    /// Changes of the user's own questions, to write together with the new people.
    pub own: Vec<Assign>,
}

impl Workspace {
    /// Shares out the questions of the open reviews. A review without assignments is skipped: it asks all members
    /// everything.
    pub fn share_out(&self, newcomers: &[Share], own_share: OwnShare) -> Shares {
        let chosen =
            |it: &Share| if let Share::Chosen(nodes) = it { nodes.clone() } else { Vec::new() };
        let mut shares =
            Shares { newcomers: newcomers.iter().map(chosen).collect(), own: Vec::new() };
        let mut reviews: Vec<_> = self.reviews.values().collect();
        reviews.retain(|it| it.state == ReviewState::Open && !it.assignments.is_empty());
        reviews.sort_by_key(|it| it.opened);
        for review in reviews.into_iter().rev() {
            let Some(framework) = self.framework_of(review) else { continue };
            let mut sharing = Sharing::new(self, review, framework);
            let mut waiting = Vec::new();
            for (share, nodes) in newcomers.iter().zip(&mut shares.newcomers) {
                // A person's nodes apply to all open reviews, so the latest one with a framework decides.
                if let Share::Area(area) = share
                    && sharing.below(&*nodes).is_empty()
                    && !sharing.list_of(*area).is_disjoint(&sharing.asked)
                {
                    nodes.extend(sharing.to_nodes(&sharing.list_of(*area)));
                }
                let questions = sharing.below(&*nodes);
                if questions.is_empty() && !matches!(share, Share::Chosen(_)) {
                    waiting.push(nodes);
                } else {
                    sharing.others.push(questions);
                }
            }
            sharing.deal(waiting, own_share);
            let own = sharing.own_questions(own_share);
            if shares.newcomers.iter().any(|it| !it.is_empty()) && own != sharing.own {
                shares.own.extend(self.reassign_user(review, sharing.to_nodes(&own)));
            }
        }
        shares
    }

    /// Returns the user's share when they add people to interview. They go on answering only beside an existing team.
    pub fn interviewers_share(&self, review: &Review) -> OwnShare {
        let sharing = self.framework_of(review).map(|it| Sharing::new(self, review, it));
        if sharing.is_some_and(|it| it.own.is_empty() || it.taken().is_empty()) {
            OwnShare::OnlyInterviews
        } else {
            OwnShare::Usual
        }
    }

    /// Returns the intent that replaces the user's questions, unless they have sent their answers.
    fn reassign_user(&self, review: &Review, nodes: Vec<NodeId>) -> Option<Assign> {
        let me = self.me?;
        let has_sent = review.lanes.get(&me).is_some_and(|it| it.submitted.is_some());
        (!has_sent).then(|| Assign::exactly(review, me, nodes))
    }
}

type Questions<'a> = BTreeSet<&'a NodeId>;

/// The state of sharing out one review.
struct Sharing<'a> {
    framework: &'a Framework,
    /// The framework's questions, without the one that all people get. All are shared out, because a review can grow.
    all: Questions<'a>,
    /// Those that the review asks now.
    asked: Questions<'a>,
    /// The questions of each person but the user.
    others: Vec<Questions<'a>>,
    /// The user's questions so far.
    own: Questions<'a>,
    /// Those of `own` that the user has answered.
    answered: Questions<'a>,
    /// Those of `own` that an earlier person has too.
    shared: Questions<'a>,
}

impl<'a> Sharing<'a> {
    fn new(workspace: &Workspace, review: &Review, framework: &'a Framework) -> Self {
        let without_closing = |questions: Vec<&'a Node>| {
            questions
                .into_iter()
                .map(|it| &it.id)
                .filter(|it| !framework.is_closing_question(it))
                .collect()
        };
        let mut sharing = Self {
            framework,
            all: without_closing(framework.questions()),
            asked: without_closing(review.questions(framework)),
            others: Vec::new(),
            own: Questions::new(),
            answered: Questions::new(),
            shared: Questions::new(),
        };
        for (member, nodes) in &review.assignments {
            if Some(*member) == workspace.me {
                sharing.own = sharing.below(nodes);
                sharing.answered.extend(
                    sharing.own.iter().filter(|it| review.answer_of(*member, it).is_some()),
                );
            } else if workspace.may_be_assigned(*member).is_ok() {
                sharing.others.push(sharing.below(nodes));
            }
        }
        for invite in workspace.invites.values() {
            if workspace.awaits_newcomer(invite) && invite.expires > review.opened {
                sharing.others.push(sharing.below(&invite.dimensions));
            }
        }
        sharing.shared = &sharing.own & &sharing.taken();
        sharing
    }

    /// Returns the questions in and below `nodes`.
    fn below<'n>(&self, nodes: impl IntoIterator<Item = &'n NodeId>) -> Questions<'a> {
        let assigned = self.framework.assigned_questions(&nodes.into_iter().cloned().collect());
        assigned.into_iter().map(|it| &it.id).filter(|it| self.all.contains(it)).collect()
    }

    fn list_of(&self, area: Area) -> Questions<'a> {
        self.below(&area.nodes(self.framework))
    }

    fn taken(&self) -> Questions<'a> {
        self.others.iter().flatten().copied().collect()
    }

    /// Returns the questions of each dimension from which the review asks any.
    fn dimensions(&self) -> Vec<Questions<'a>> {
        let all = self.framework.dimensions().iter().map(|it| self.below([&it.id]));
        all.filter(|it| !it.is_disjoint(&self.asked)).collect()
    }

    fn next_in_turn(&self, dimensions: &[Questions<'a>]) -> Questions<'a> {
        let people = |dimension: &&Questions<'a>| {
            self.others.iter().filter(|it| dimension.is_subset(it)).count()
        };
        dimensions.iter().min_by_key(people).cloned().unwrap_or_default()
    }

    /// Adds a dimension to the nodes of each waiting person.
    fn deal(&mut self, mut waiting: Vec<&mut Vec<NodeId>>, own_share: OwnShare) {
        let dimensions = self.dimensions();
        for nodes in &mut waiting {
            let questions = self.next_in_turn(&dimensions);
            nodes.extend(self.to_nodes(&questions));
            self.others.push(questions);
        }
        if own_share != OwnShare::OnlyInterviews {
            return;
        }
        let taken = self.taken();
        let left = dimensions.iter().map(|it| it - &taken).filter(|it| !it.is_empty());
        for (questions, turn) in left.zip((0..waiting.len()).cycle()) {
            if let Some(nodes) = waiting.get_mut(turn) {
                nodes.extend(self.to_nodes(&questions));
            }
        }
    }

    /// Returns the user's questions from now on.
    fn own_questions(&self, own_share: OwnShare) -> Questions<'a> {
        let mut own = match own_share {
            OwnShare::OnlyInterviews => return self.answered.clone(),
            OwnShare::Area(area) => self.list_of(area),
            // A person who is asked everything gives a second view, and takes nothing over.
            OwnShare::Usual if self.others.iter().any(|it| it.is_superset(&self.asked)) => {
                self.own.clone()
            }
            OwnShare::Usual => &(&self.own & &self.list_of(Area::Security)) | &self.shared,
        };
        own.extend(&self.answered);
        own.extend(&self.all - &self.taken());
        if own.is_disjoint(&self.asked) && !self.own.is_empty() {
            // This also keeps the review from being without assignments until the first person joins.
            own.extend(self.next_in_turn(&self.dimensions()));
        }
        own
    }

    /// Returns the fewest nodes whose questions are exactly `questions`.
    fn to_nodes(&self, questions: &Questions<'a>) -> Vec<NodeId> {
        self.framework.fewest_nodes(|it| questions.contains(it))
    }
}
