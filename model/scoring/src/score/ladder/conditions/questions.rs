//! Evaluation of conditions on questions: whether they are met, answered, or have recent evidence.
//!
//! Questions are given by their node index in the `FlatFramework`. A *blank* question has no answer
//! that counts yet. In the names of clauses, a *record* is a dated piece of evidence.

use muster_base::{exact::Exact, ids::NodeId, time::Date};

use super::{ConditionEvaluator, EvaluatedCondition};
use crate::{
    answer::{Answer, AnswerBasis},
    framework::{
        AnsweredCondition, EvidenceCondition, InputFilter, LadderBlankPolicy, LadderNaPolicy,
        UnmetException, UnmetLimit, flat::FlatFramework,
    },
    score::{
        explanation::{Clause, ConditionText, ExcusedQuestion, ListedNames},
        ladder::{answers_needing_evidence, matching_dates, may_be_unmet, may_get_evidence},
        respondents::QuestionState,
    },
};

/// Questions that keep a condition from holding.
#[derive(Default)]
pub(super) struct UnfulfilledQuestions {
    pub(super) unmet: Vec<usize>,
    pub(super) blank: Vec<usize>,
}

impl UnfulfilledQuestions {
    pub(super) fn clauses(&self, flat: &FlatFramework<'_>) -> Vec<Clause> {
        let list_questions = |questions: &[usize], max: usize| {
            let first = questions.iter().take(max).map(|it| question_name(flat, *it)).collect();
            let more = questions.len() > max;
            ListedNames { first, of: more.then_some(questions.len()), more }
        };
        let unmet =
            (!self.unmet.is_empty()).then(|| Clause::NotMet(list_questions(&self.unmet, 10)));
        let blank =
            (!self.blank.is_empty()).then(|| Clause::NotAnswered(list_questions(&self.blank, 5)));
        unmet.into_iter().chain(blank).collect()
    }
}

/// Returns the name of a question for a list, shortened to 48 characters.
fn question_name(flat: &FlatFramework<'_>, node_index: usize) -> String {
    let name = flat.title_at(node_index);
    match name.char_indices().nth(48) {
        Some((end, _)) => format!("{}…", name.get(..end).unwrap_or_default().trim_end()),
        None => name,
    }
}

impl<'a> ConditionEvaluator<'a> {
    /// Evaluates the condition that at least the share `min` of the questions that `filter` selects
    /// is met.
    ///
    /// If the result depends on blank questions, it is undetermined, unless the policy `blank`
    /// counts them as unmet.
    pub(super) fn evaluate_share(
        &self,
        filter: &InputFilter,
        blank: Option<LadderBlankPolicy>,
        min: &Exact,
    ) -> EvaluatedCondition {
        let text = ConditionText::Share { of: Box::new(filter.clone()), min: min.clone() };
        let mut met = 0;
        let mut unfulfilled = UnfulfilledQuestions::default();
        // Number of “not applicable” questions that count as unmet, because the ladder has
        // `na: deny`.
        let mut denied = 0;
        for node in self.flat().selected_questions(filter, self.node_index) {
            match self.question_state(node) {
                Some(QuestionState::Value(combined)) if combined.met == Some(true) => met += 1,
                Some(QuestionState::Value(_)) => unfulfilled.unmet.push(node),
                Some(QuestionState::NotApplicable(_))
                    if self.ladder.na == Some(LadderNaPolicy::Deny) =>
                {
                    denied += 1;
                }
                Some(QuestionState::NotApplicable(_)) => {}
                Some(QuestionState::Blank) | None => unfulfilled.blank.push(node),
            }
        }
        let total = met + denied + unfulfilled.unmet.len() + unfulfilled.blank.len();
        if total == 0 {
            return EvaluatedCondition::without_inputs(text, self.result_without_inputs());
        }
        let of_total = |n: usize| Exact::count(n).checked_div(&Exact::count(total));
        let share_met = of_total(met);
        let may_still_hold = of_total(met + unfulfilled.blank.len()).is_none_or(|it| it >= *min);
        let blank_counts_as_unmet = blank == Some(LadderBlankPolicy::Worst);
        let holds = if share_met.as_ref().is_some_and(|it| it >= min) {
            Some(true)
        } else {
            (!may_still_hold || blank_counts_as_unmet).then_some(false)
        };
        let mut details = vec![Clause::Met { n: met, of: total }];
        if holds != Some(true) {
            details.extend(unfulfilled.clauses(self.flat()));
        }
        let evaluated = EvaluatedCondition::new(text, holds).with_details(details);
        EvaluatedCondition {
            may_still_hold,
            ..evaluated.with_figures(share_met, Some(min.clone()))
        }
    }

    /// Returns the state of the question with the index `node`; `None` if it isn't asked.
    pub(super) fn question_state(&self, node: usize) -> Option<&'a QuestionState> {
        let position = self.flat().questions.binary_search(&node).ok()?;
        self.context.items.get(position).map(|it| &it.state)
    }

    /// Evaluates the condition that all questions are met, except those whose shortfall
    /// [`may_be_unmet`] tolerates.
    pub(super) fn evaluate_unmet_limit(&self, limit: &UnmetLimit) -> EvaluatedCondition {
        let text = ConditionText::UnmetLimit {
            max_points: limit.points_max.clone(),
            excused: limit.but.iter().map(|it| self.excused_question(it)).collect(),
            always_required: limit.never.iter().map(|it| self.question_reference(it)).collect(),
        };
        let mut violations = Vec::new();
        let mut unanswered = Vec::new();
        for question in self.flat().questions_at(self.node_index) {
            let Some(node) = self.flat().node(*question) else { continue };
            let scale = self.flat().scale_at(*question).map(|it| it.scale);
            match self.question_state(*question) {
                Some(QuestionState::Value(combined)) if combined.met == Some(true) => {}
                Some(QuestionState::Value(combined)) => {
                    if !may_be_unmet(limit, node, scale, Some(combined.option)) {
                        violations.push(question_name(self.flat(), *question));
                    }
                }
                Some(QuestionState::NotApplicable(_)) => {}
                Some(QuestionState::Blank) | None => {
                    if !may_be_unmet(limit, node, scale, None) {
                        unanswered.push(question_name(self.flat(), *question));
                    }
                }
            }
        }
        let (holds, details) = match (violations.is_empty(), unanswered.is_empty()) {
            (false, _) => (Some(false), vec![Clause::UnmetRequired(list_names(violations))]),
            (true, false) => (None, vec![Clause::NotAnswered(list_names(unanswered))]),
            (true, true) => (Some(true), Vec::new()),
        };
        EvaluatedCondition::new(text, holds).with_details(details)
    }

    /// Returns the reference of a question, or else its id.
    fn question_reference(&self, id: &NodeId) -> String {
        let node = self.flat().node_index(id).and_then(|node_index| self.flat().node(node_index));
        let reference = node.map(|it| it.reference.clone()).filter(|it| !it.is_empty());
        reference.unwrap_or_else(|| id.to_string())
    }

    fn excused_question(&self, exception: &UnmetException) -> ExcusedQuestion {
        let question = self.question_reference(exception.node());
        let UnmetException::From { node, at_least } = exception else {
            return ExcusedQuestion { question, from: None };
        };
        let scale =
            self.flat().node_index(node).and_then(|node_index| self.flat().scale_at(node_index));
        let label = scale.and_then(|it| it.scale.option(at_least));
        let label =
            label.map(|it| self.flat().pack.localized(&it.label)).filter(|it| !it.is_empty());
        let from = Some(label.unwrap_or(at_least.as_str()).to_owned());
        ExcusedQuestion { question, from }
    }

    /// Evaluates the condition that there is enough recent evidence of a kind.
    pub(super) fn evaluate_evidence(&self, it: &EvidenceCondition) -> EvaluatedCondition {
        let kind = it.kind.replace(['-', '_'], " ");
        let text = ConditionText::Evidence { kind, at_least: it.at_least, days: it.max_age_days };
        let as_of = self.context.inputs.as_of;
        let mut recent_days: Vec<Date> = Vec::new();
        let mut other_days: Vec<Date> = Vec::new();
        for (_, day) in
            matching_dates(self.flat(), self.context.evidence_dates, self.node_index, &it.kind)
        {
            let age = self.context.inputs.age_of(day);
            if (0..=i64::from(it.max_age_days)).contains(&age) {
                recent_days.push(day);
            } else {
                other_days.push(day);
            }
        }
        let detail = match (recent_days.iter().max(), other_days.iter().max()) {
            (Some(day), _) => Clause::RecordsFound(recent_days.len(), *day),
            (None, Some(day)) if *day > as_of => Clause::InFuture(*day, as_of),
            (None, Some(day)) => {
                Clause::RecordAge(*day, as_of.days_since_epoch() - day.days_since_epoch())
            }
            (None, None) => self.missing_evidence_reason(&it.kind),
        };
        let needed = usize::try_from(it.at_least).unwrap_or(usize::MAX);
        let figures =
            (Some(Exact::count(recent_days.len())), Some(Exact::whole(it.at_least.into())));
        let items = self.context.items;
        let inputs = self.context.inputs;
        let may_still_hold =
            may_get_evidence(self.flat(), items, inputs, self.node_index, &it.kind);
        let evaluated =
            EvaluatedCondition::new(text, Some(recent_days.len() >= needed)).with_detail(detail);
        EvaluatedCondition { may_still_hold, ..evaluated.with_figures(figures.0, figures.1) }
    }

    /// Explains why no dated evidence of `kind` was found.
    fn missing_evidence_reason(&self, kind: &str) -> Clause {
        let answers =
            answers_needing_evidence(self.flat(), self.context.inputs, self.node_index, kind);
        let find = |predicate: fn(&Answer) -> bool| {
            let found = answers.iter().find(|(_, answer)| predicate(answer));
            found.map(|(node, _)| self.question_reference(&node.id))
        };
        if let Some(question) = find(|answer| answer.evidence.iter().any(|it| !it.is_blank())) {
            return Clause::NoDatedRecord { question, kind: kind.to_owned() };
        }
        match find(|it| matches!(it.basis, AnswerBasis::Tested(_))) {
            Some(question) => Clause::TestedWithoutRecord(question),
            None => Clause::NotRecorded,
        }
    }

    /// Evaluates the condition that a share of the applicable questions is answered.
    pub(super) fn evaluate_answered(&self, condition: &AnsweredCondition) -> EvaluatedCondition {
        let range = self.flat().question_range(self.node_index);
        let items = self.context.items.get(range).unwrap_or_default();
        let applicable = items.iter().filter(|it| it.applies()).count();
        let answered = items.iter().filter(|it| it.applies() && !it.is_blank()).count();
        let text = ConditionText::Answered(condition.share.clone());
        match Exact::count(answered).checked_div(&Exact::count(applicable)) {
            Some(share) => {
                let evaluated = EvaluatedCondition::new(text, Some(share >= condition.share))
                    .with_detail(Clause::Answered { n: answered, of: applicable })
                    .with_figures(Some(share), Some(condition.share.clone()));
                // All questions may be answered later.
                EvaluatedCondition { may_still_hold: true, ..evaluated }
            }
            None => EvaluatedCondition::without_inputs(text, self.result_without_inputs()),
        }
    }
}

/// Lists the first names.
fn list_names(mut names: Vec<String>) -> ListedNames {
    const MAX_LISTED: usize = 10;
    let more = names.len() > MAX_LISTED;
    names.truncate(MAX_LISTED);
    ListedNames { first: names, of: None, more }
}
