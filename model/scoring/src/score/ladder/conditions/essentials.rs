//! Evaluation of the condition that every essential question reaches a level.
//!
//! A pack states it as a limit on the minimum of these questions. That minimum has no value while
//! one of them is unrated, but another one that is too low already decides the condition.

use super::{ConditionEvaluator, EvaluatedCondition};
use crate::{
    framework::{BlankPolicy, ConditionLimit, Measure, MeasureCondition, Node, Operator},
    score::{
        explanation::{Clause, ConditionText, ListedNames},
        measure_inputs::InputOrigin,
        respondents::QuestionState,
    },
};

impl ConditionEvaluator<'_> {
    /// Evaluates `condition` if it is a lower limit on the minimum of essential questions that all
    /// apply.
    pub(super) fn evaluate_essentials(
        &self,
        condition: &MeasureCondition,
    ) -> Option<EvaluatedCondition> {
        let (Some(ConditionLimit::Number(min)), None) = (&condition.min, &condition.below) else {
            return None;
        };
        let scheme = self.context.scheme;
        let index = scheme.index_of(condition.measure.as_str())?;
        let inputs = scheme.inputs_of(index, self.node_index);
        let measure = scheme.measure_at(index)?;
        if inputs.is_empty()
            || !is_plain_minimum(measure)
            || measure.blank != Some(BlankPolicy::Block)
        {
            return None;
        }
        let mut unrated = Vec::new();
        let mut values = Vec::new();
        for input in inputs {
            let InputOrigin::Question(position) = input.origin else { return None };
            let question = self.flat().node(*self.flat().questions.get(position)?)?;
            if !question.essential {
                return None;
            }
            match &self.context.items.get(position)?.state {
                QuestionState::Value(combined) => values.push(combined.value.as_ref()?),
                QuestionState::Blank => unrated.push(self.question_title(question)),
                QuestionState::NotApplicable(_) => return None,
            }
        }
        let text = ConditionText::Essentials(min.clone());
        let too_low = self.questions_below_minimum(condition)?;
        if too_low.is_empty() && !unrated.is_empty() {
            let names = ListedNames { first: unrated, of: None, more: false };
            return Some(
                EvaluatedCondition::new(text, None).with_detail(Clause::NotAnswered(names)),
            );
        }
        let evaluated =
            EvaluatedCondition::new(text, Some(too_low.is_empty())).with_details(too_low);
        Some(evaluated.with_figures(values.into_iter().min().cloned(), Some(min.clone())))
    }

    /// Names the questions that are too low, if `condition` is a lower limit on the minimum of any
    /// questions.
    pub(super) fn questions_below_minimum(
        &self,
        condition: &MeasureCondition,
    ) -> Option<Vec<Clause>> {
        let Some(ConditionLimit::Number(min)) = &condition.min else { return None };
        let scheme = self.context.scheme;
        let index = scheme.index_of(condition.measure.as_str())?;
        if !is_plain_minimum(scheme.measure_at(index)?) {
            return None;
        }
        let mut too_low = Vec::new();
        for input in scheme.inputs_of(index, self.node_index) {
            let InputOrigin::Question(position) = input.origin else { return None };
            let question = self.flat().node(*self.flat().questions.get(position)?)?;
            if let QuestionState::Value(combined) = &self.context.items.get(position)?.state
                && combined.value.as_ref().is_some_and(|it| it < min)
            {
                too_low.push((self.question_title(question), combined.value.clone()));
            }
        }
        Some(super::clauses_below(too_low, Some(min), 0))
    }

    fn question_title(&self, question: &Node) -> String {
        match self.flat().pack.localized(&question.title) {
            "" => self.flat().node_title(question),
            title => title.to_owned(),
        }
    }
}

/// Returns whether `measure` is the lowest value of its inputs as they are.
fn is_plain_minimum(measure: &Measure) -> bool {
    measure.op == Operator::Min
        && measure.field.is_none()
        && measure.cap.is_none()
        && measure.times.is_none()
        && measure.round.is_none()
        && !measure.normalise
        && !measure.denormalise
}
