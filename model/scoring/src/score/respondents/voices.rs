//! Voices of a question, and their combination. A voice is the answer of one person.
//!
//! The *figure* of a voice is the value of its option, or the position of the option if the scale
//! has no values.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{MemberId, OptionId},
};

use super::QuestionContext;
use crate::{
    answer::{Answer, AnswerValue},
    framework::CombineMethod,
};

/// Numbers of answers to a question.
#[derive(Default)]
pub(super) struct AnswerTally {
    /// Number of answers for each option, by its position.
    pub(super) counts: Vec<usize>,
    pub(super) not_applicable: usize,
    pub(super) dont_know: usize,
    /// Answers ignored because they are about the respondent's own role.
    pub(super) about_oneself: usize,
}

/// Choice of one respondent.
enum RespondentVote<'a> {
    /// A level, by the position of its option.
    Level(usize),
    /// “Not applicable”, with the reason.
    NotApplicable(&'a str),
}

/// The set of members who answered any question, collected question by question.
///
/// The answers to a question are sorted by member, so one pass over the sorted set finds the new
/// ones. That avoids a search for each answer.
#[derive(Default)]
pub(super) struct RespondentSet {
    /// Members who answered any of the previous questions; sorted.
    pub(super) members: Vec<MemberId>,
    /// Position from which the next member is searched in `members`.
    next_position: usize,
    /// New members of the current question.
    new_members: Vec<MemberId>,
}

impl RespondentSet {
    /// Adds a member who answered the current question. Members of a question must be added in
    /// ascending order.
    pub(super) fn add_answer(&mut self, member: MemberId, answer: &Answer) {
        if matches!(answer.value, AnswerValue::Text(_) | AnswerValue::Number(_)) {
            return;
        }
        while self.members.get(self.next_position).is_some_and(|it| *it < member) {
            self.next_position += 1;
        }
        if self.members.get(self.next_position) != Some(&member) {
            self.new_members.push(member);
        }
    }

    /// Ends the current question.
    pub(super) fn end_question(&mut self) {
        self.next_position = 0;
        if !self.new_members.is_empty() {
            self.members.append(&mut self.new_members);
            self.members.sort_unstable();
        }
    }
}

impl QuestionContext<'_> {
    /// Counts the answers, and adds their authors to `respondents`.
    pub(super) fn tally_answers(&self, respondents: &mut RespondentSet) -> AnswerTally {
        let scale = self.scale.scale;
        let mut tally =
            AnswerTally { counts: vec![0; scale.options.len()], ..AnswerTally::default() };
        let option_position = |option: &Option<OptionId>| {
            let id = option.as_ref()?;
            scale.options.iter().position(|it| it.id == *id)
        };
        let na_option = option_position(&scale.na_option);
        let blank_option = option_position(&scale.blank_option);
        let option_ids: Vec<&[u8]> =
            scale.options.iter().map(|it| it.id.as_str().as_bytes()).collect();
        let excludes_self = self.flat.pack.respondents.self_excluded;
        let roles_concerned = if excludes_self {
            self.flat.roles_concerned(self.node_index)
        } else {
            BTreeSet::new()
        };
        for (member, answer) in self.answers.into_iter().flatten() {
            respondents.add_answer(*member, answer);
            if !roles_concerned.is_empty() && self.is_about(&roles_concerned, member) {
                tally.about_oneself += 1;
                continue;
            }
            let choice = match &answer.value {
                AnswerValue::Option(id) => {
                    match option_position_by_id(&option_ids, id.as_str().as_bytes()) {
                        None => continue,
                        found if found == blank_option => continue,
                        found if found == na_option => RespondentVote::NotApplicable(&answer.note),
                        Some(option) => RespondentVote::Level(option),
                    }
                }
                AnswerValue::NotApplicable { reason } => RespondentVote::NotApplicable(reason),
                AnswerValue::DontKnow => {
                    tally.dont_know += 1;
                    continue;
                }
                AnswerValue::Text(_) | AnswerValue::Number(_) => continue,
            };
            match choice {
                RespondentVote::Level(option) => {
                    if let Some(count) = tally.counts.get_mut(option) {
                        *count += 1;
                    }
                }
                RespondentVote::NotApplicable(reason) => {
                    tally.not_applicable += usize::from(self.na_counts(reason));
                }
            }
        }
        respondents.end_question();
        tally
    }

    /// Returns whether the question concerns the role of `member`.
    fn is_about(&self, roles_concerned: &BTreeSet<&str>, member: &MemberId) -> bool {
        self.inputs.roles.get(member).is_some_and(|it| roles_concerned.contains(it.as_str()))
    }

    /// Converts the answers to voices with figures and weights.
    pub(super) fn collect_voices(&self, tally: &AnswerTally) -> WeightedVoices {
        let has_value = |option: usize| self.option_at(option).is_some_and(|it| it.value.is_some());
        let chosen = || tally.counts.iter().enumerate().filter(|(_, count)| **count > 0);
        let by_value = chosen().any(|(option, _)| has_value(option));
        let figures = if by_value { FigureKind::Values } else { FigureKind::Positions };
        let figure = |option: usize| match figures {
            FigureKind::Values => self.option_at(option)?.value.clone(),
            FigureKind::Positions => Some(Exact::count(option)),
        };
        let first_option = chosen().next().map(|(option, _)| option);
        let single_option = if chosen().count() == 1 { first_option } else { None };
        let mut voices =
            WeightedVoices { single_option, figures, weighted_figures: Vec::new(), count: 0 };
        // All voices for one option are added as one entry, with their number as weight.
        for (option, n) in chosen() {
            if let Some(figure) = figure(option) {
                voices.weighted_figures.push((figure, Exact::count(*n)));
                voices.count += n;
            }
        }
        voices
    }
}

/// Returns the position of `id` in `option_ids`.
///
/// It is called for every answer, so it first compares addresses, then last bytes: equal ids mostly
/// share memory, and different ones mostly differ at the end.
fn option_position_by_id(option_ids: &[&[u8]], id: &[u8]) -> Option<usize> {
    let found = option_ids.iter().position(|it| std::ptr::eq(*it, id));
    found.or_else(|| option_ids.iter().position(|it| it.last() == id.last() && *it == id))
}

/// Kind of figures that represent options.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FigureKind {
    /// Values of options.
    Values,
    /// Positions on a scale whose options have no values.
    Positions,
}

/// Voices of a question with their weights.
pub(super) struct WeightedVoices {
    /// Figures and their weights.
    pub(super) weighted_figures: Vec<(Exact, Exact)>,
    /// Number of voices with a figure.
    pub(super) count: usize,
    /// Option that all of them chose, if there is only one.
    pub(super) single_option: Option<usize>,
    /// Meaning of the figures in `weighted_figures`.
    pub(super) figures: FigureKind,
}

/// Combines weighted figures, which must be sorted.
pub(super) fn combine_figures(method: CombineMethod, sorted: &[&(Exact, Exact)]) -> Option<Exact> {
    let total: Exact = sorted.iter().map(|(_, weight)| weight).sum();
    match method {
        CombineMethod::Min => sorted.first().map(|(figure, _)| figure.clone()),
        CombineMethod::Max => sorted.last().map(|(figure, _)| figure.clone()),
        CombineMethod::Mean => {
            let sum: Exact = sorted.iter().map(|(figure, weight)| figure * weight).sum();
            sum.checked_div(&total)
        }
        CombineMethod::Median => {
            // The weighted median is the figure at which the weights so far exceed half of the
            // total. If they are exactly half, it lies midway to the next figure.
            let mut cumulative_weight = Exact::zero();
            let mut rest = sorted.iter().peekable();
            while let Some(voice) = rest.next() {
                cumulative_weight = &cumulative_weight + &voice.1;
                let twice = &cumulative_weight + &cumulative_weight;
                if twice > total {
                    return Some(voice.0.clone());
                }
                if twice == total {
                    return rest.peek().map(|(following, _)| voice.0.midpoint(following));
                }
            }
            None
        }
        CombineMethod::Mode => {
            let mut counts: BTreeMap<&Exact, Exact> = BTreeMap::new();
            for (figure, weight) in sorted {
                let count = counts.entry(figure).or_insert_with(Exact::zero);
                *count = &*count + weight;
            }
            let highest = counts.values().max()?.clone();
            counts.into_iter().find(|(_, it)| *it == highest).map(|(figure, _)| figure.clone())
        }
    }
}
