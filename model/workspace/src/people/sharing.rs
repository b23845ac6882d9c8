//! Shares out the questions of a review among the people who are added to it.
//!
//! A person is asked the list of their [`Area`], or what the user chose for them. The user has an
//! area too, and the questions that no other person has. The questions of earlier people never
//! change.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use muster_base::{
    ids::{MemberId, NodeId, ReviewId},
    names::is_same_name,
};
use muster_scoring::framework::{Framework, Node};

use super::area::Area;
use crate::{
    review::Assign,
    snapshot::{Phase, Review, Workspace},
};

/// The source of a person's questions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Share {
    /// The area's list. It gives no questions in a review that asks nothing from it.
    Area(Area),
    /// Dimensions or questions that the user chose.
    Chosen(Vec<NodeId>),
}

/// The source of the user's own questions. They always keep those that they have answered.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum OwnShare {
    /// The questions that no other person has. They also keep those of security, and those that
    /// they share already.
    #[default]
    Usual,
    /// This area's list, and the questions that no other person has.
    Area(Area),
    /// None. Questions outside the areas of the others stay unassigned.
    OnlyInterviews,
}

/// The questions of new people, and the consequence for the user.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Shares {
    /// The nodes of each newcomer, in their order.
    pub newcomers: Vec<Vec<NodeId>>,
    /// Changes of the user's own questions, to write together with the new people.
    pub own: Vec<Assign>,
    /// The review that the nodes are for, if its collecting has ended. Otherwise they are for all
    /// open reviews.
    pub late: Option<ReviewId>,
}

impl Review {
    /// Returns whether a new person needs a [`Share`]. A review without assignments asks all
    /// members everything.
    pub fn needs_shares(&self) -> bool {
        self.phase() != Phase::Finished && !self.assignments.is_empty()
    }
}

impl Workspace {
    /// Returns the open reviews that [need shares](Review::needs_shares) with their frameworks, the
    /// latest first.
    pub fn reviews_to_share(&self) -> Vec<(&Review, &Framework)> {
        let mut reviews: Vec<_> = self.reviews.values().collect();
        reviews.retain(|it| it.phase() == Phase::Collecting && it.needs_shares());
        reviews.sort_by_key(|it| it.opened);
        let latest_first = reviews.into_iter().rev();
        latest_first.filter_map(|it| Some((it.as_ref(), self.framework_of(it)?.as_ref()))).collect()
    }

    /// Shares out the questions of the open reviews. If the user adds people to a `review` whose
    /// collecting has ended, they get questions only there, and the user's own stay.
    pub fn share_out(
        &self,
        review: Option<&Review>,
        newcomers: &[Share],
        own_share: OwnShare,
    ) -> Shares {
        let late = review.filter(|it| {
            matches!(it.phase(), Phase::Deciding | Phase::Correcting) && it.needs_shares()
        });
        let Some((review, framework)) = late.and_then(|it| Some((it, self.framework_of(it)?)))
        else {
            return self.share_out_replacing(None, newcomers, own_share);
        };
        let sharing = Sharing::new(self, review, framework, None);
        let newcomers = newcomers.iter().map(|it| sharing.to_nodes(&sharing.questions_of(it)));
        Shares { newcomers: newcomers.collect(), own: Vec::new(), late: Some(review.id) }
    }

    /// Returns the questions of an invitation for `name`. They replace those of an earlier
    /// invitation.
    pub fn share_for_invitation(&self, name: &str, share: Share) -> Shares {
        self.share_out_replacing(Some(Holder::Invited(name)), &[share], OwnShare::Usual)
    }

    /// Returns the change of the user's questions if `guest` is invited instead, with the same
    /// `nodes`.
    pub(super) fn own_share_beside(&self, guest: MemberId, nodes: Vec<NodeId>) -> Vec<Assign> {
        let share = [Share::Chosen(nodes)];
        self.share_out_replacing(Some(Holder::Member(guest)), &share, OwnShare::Usual).own
    }

    fn share_out_replacing(
        &self,
        replaced: Option<Holder<'_>>,
        newcomers: &[Share],
        own_share: OwnShare,
    ) -> Shares {
        let chosen =
            |it: &Share| if let Share::Chosen(nodes) = it { nodes.clone() } else { Vec::new() };
        let mut shares =
            Shares { newcomers: newcomers.iter().map(chosen).collect(), ..Shares::default() };
        for (review, framework) in self.reviews_to_share() {
            let mut sharing = Sharing::new(self, review, framework, replaced);
            for (share, nodes) in newcomers.iter().zip(&mut shares.newcomers) {
                // A person's nodes apply to all open reviews, so the latest one with a framework
                // decides.
                if let Share::Area(area) = share
                    && sharing.below(&*nodes).is_empty()
                    && !sharing.list_of(*area).is_disjoint(&sharing.asked)
                {
                    nodes.extend(sharing.to_nodes(&sharing.list_of(*area)));
                }
                sharing.others.push(sharing.below(&*nodes));
            }
            let own = sharing.own_questions(own_share);
            if shares.newcomers.iter().any(|it| !it.is_empty()) && own != sharing.own {
                shares.own.extend(self.reassign_user(review, sharing.to_nodes(&own)));
            }
        }
        shares
    }

    /// Returns the intents that give `member` another share. The user gets the questions that are
    /// left without a person, unless they only interview or collecting has ended.
    pub fn change_share(&self, review: &Review, member: MemberId, share: &Share) -> Vec<Assign> {
        let Some(framework) = self.framework_of(review) else { return Vec::new() };
        let mut sharing = Sharing::new(self, review, framework, Some(Holder::Member(member)));
        let questions = sharing.questions_of(share);
        if Some(member) == self.me {
            let nodes = sharing.to_nodes(&sharing.with_rest(questions));
            return vec![Assign::exactly(review, member, nodes)];
        }
        let mut changes = vec![Assign::exactly(review, member, sharing.to_nodes(&questions))];
        sharing.others.push(questions);
        let own = sharing.own_questions(OwnShare::Usual);
        if review.phase() == Phase::Collecting && !sharing.own.is_empty() && own != sharing.own {
            changes.extend(self.reassign_user(review, sharing.to_nodes(&own)));
        }
        changes
    }

    /// Returns the user's share when they add people to interview. They go on answering only beside
    /// an existing team.
    pub fn interviewers_share(&self, review: &Review) -> OwnShare {
        let sharing = self.framework_of(review).map(|it| Sharing::new(self, review, it, None));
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

/// A person who has questions already.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Holder<'a> {
    Member(MemberId),
    /// The person of this name, who hasn't joined yet.
    Invited(&'a str),
}

/// The state of sharing out one review.
struct Sharing<'a> {
    framework: &'a Framework,
    /// The framework's questions, without the one that all people get. All are shared out, because
    /// a review can grow.
    all: Questions<'a>,
    /// Those that the review asks of a team.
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
    /// Collects the present shares. That of `replaced` counts as given up.
    fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &'a Framework,
        replaced: Option<Holder<'_>>,
    ) -> Self {
        let without_closing = |questions: Vec<&'a Node>| {
            questions
                .into_iter()
                .map(|it| &it.id)
                .filter(|it| !framework.is_closing_question(it))
                .collect()
        };
        let team_review = workspace.reviews.get(&review.id).map(|it| workspace.as_team_review(it));
        let asked = team_review.as_deref().unwrap_or(review).questions(framework);
        let mut sharing = Self {
            framework,
            all: without_closing(framework.questions()),
            asked: without_closing(asked),
            others: Vec::new(),
            own: Questions::new(),
            answered: Questions::new(),
            shared: Questions::new(),
        };
        let mut earlier = Vec::new();
        for (member, nodes) in &review.assignments {
            if Some(*member) == workspace.me {
                sharing.own = sharing.below(nodes);
                sharing.answered.extend(
                    sharing.own.iter().filter(|it| review.answer_of(*member, it).is_some()),
                );
            } else if workspace.may_be_assigned(*member).is_ok() {
                earlier.push((sharing.below(nodes), replaced == Some(Holder::Member(*member))));
            }
        }
        for invite in workspace.invites.values() {
            if workspace.awaits_newcomer(invite) && invite.expires > review.opened {
                let is_replaced = matches!(replaced, Some(Holder::Invited(name)) if is_same_name(name, &invite.name));
                earlier.push((sharing.below(&invite.dimensions), is_replaced));
            }
        }
        for (questions, is_replaced) in earlier {
            sharing.shared.extend(&sharing.own & &questions);
            if !is_replaced {
                sharing.others.push(questions);
            }
        }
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

    fn questions_of(&self, share: &Share) -> Questions<'a> {
        match share {
            Share::Area(area) => self.list_of(*area),
            Share::Chosen(nodes) => self.below(nodes),
        }
    }

    fn taken(&self) -> Questions<'a> {
        self.others.iter().flatten().copied().collect()
    }

    /// Returns the user's questions from now on.
    fn own_questions(&self, own_share: OwnShare) -> Questions<'a> {
        let kept = match own_share {
            OwnShare::OnlyInterviews => return self.answered.clone(),
            OwnShare::Area(area) => self.list_of(area),
            // A person who is asked everything gives a second view, and takes nothing over.
            OwnShare::Usual if self.others.iter().any(|it| it.is_superset(&self.asked)) => {
                self.own.clone()
            }
            OwnShare::Usual => &(&self.own & &self.list_of(Area::Security)) | &self.shared,
        };
        let own = self.with_rest(kept);
        // A user who would be left without questions keeps them. Otherwise a review whose other
        // people are only invited would have no assignments, and ask them everything.
        if own.is_disjoint(&self.asked) { &own | &self.own } else { own }
    }

    /// Adds the questions that the user has answered, and those that no other person has.
    fn with_rest(&self, mut own: Questions<'a>) -> Questions<'a> {
        own.extend(&self.answered);
        own.extend(&self.all - &self.taken());
        own
    }

    /// Returns the fewest nodes whose questions are exactly `questions`.
    fn to_nodes(&self, questions: &Questions<'a>) -> Vec<NodeId> {
        self.framework.fewest_nodes(|it| questions.contains(it))
    }
}
