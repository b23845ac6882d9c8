//! First stage of scoring: combines the answers of all respondents into one value per question.
//!
//! A *voice* is one person's answer. The *figure* of an option is its value, or its position if the
//! scale has no values. An *item* (`QuestionItem`) is a question with its combined value. A *proof*
//! is what a framework may require before an answer counts as met: evidence, a reason, a document
//! or a test.
//!
//! A check replaces the voices. Otherwise an agreed answer does, if the framework says so.
//! A question with `depends_on` is only *asked* after
//! certain answers to another question; otherwise it counts as not applicable.

mod classes;
mod unscored;
mod voices;

use std::{cmp::Reverse, collections::BTreeMap};

use muster_base::{exact::Exact, ids::MemberId};

use super::{
    QuestionAnswers, QuestionOutcome, QuestionValue, Rating, ScoringInputs,
    explanation::{ValueExplanation, ValueNote, ValueSource},
};
use crate::{
    answer::{
        Answer, AnswerBasis, AnswerValue,
        judgement::{Check, CheckMethod},
        level::MIN_REASON_CHARS,
    },
    framework::{
        AgreedAnswerRule, Measure, NaRequirement, NaRule, Node, Permission, ProofKind, ScaleOption,
        flat::{FlatFramework, FlatScale},
    },
};
pub(crate) use classes::interchangeable_members;
pub(crate) use unscored::{open_question, outside_baseline};
use voices::{AnswerTally, FigureKind, RespondentSet, WeightedVoices, combine_figures};

/// A question with everything that measures and ladders need of it.
#[derive(Debug, Clone)]
pub(crate) struct QuestionItem {
    /// Value that counts in measures and ladders.
    pub(crate) state: QuestionState,
    /// Whether it is still unknown if this question is asked, because the question in its
    /// `depends_on` is unanswered.
    pub(crate) awaits_dependency: bool,
    /// Value of the target, if a measure needs it.
    pub(crate) target: Option<CombinedValue>,
    /// `state` in the form in which the result shows it, with its explanation.
    pub(crate) outcome: QuestionOutcome,
}

/// Combined value of a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum QuestionState {
    Value(CombinedValue),
    /// Not applicable, with the reason.
    NotApplicable(ValueSource),
    /// No answer counts yet.
    Blank,
}

/// Value of an answer, or of several combined.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CombinedValue {
    /// Position of the option on its scale. For a value between two options, the lower one.
    pub(crate) option: usize,
    /// Number of the option; `None` if its scale has no numbers.
    pub(crate) value: Option<Exact>,
    /// Whether it fulfils the requirement; `None` if the scale doesn't say so for the option.
    pub(crate) met: Option<bool>,
    /// Share of the question's points that it earns; `None` if the scale has none for the option.
    pub(crate) credit: Option<Exact>,
}

/// Respondents by dimension; sorted.
pub(crate) type RespondentsByDimension = BTreeMap<usize, Vec<MemberId>>;

/// Returns the items of all questions of `flat` in their order, and the respondents.
pub(crate) fn question_items(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
) -> (Vec<QuestionItem>, RespondentsByDimension) {
    let mut by_dimension: BTreeMap<usize, RespondentSet> = BTreeMap::new();
    let mut items = Vec::with_capacity(flat.questions.len());
    for node_index in &flat.questions {
        let respondents = by_dimension
            .entry(flat.flat_node(*node_index).map_or(*node_index, |it| it.dimension))
            .or_default();
        items.extend(
            QuestionContext::new(flat, inputs, *node_index).map(|it| it.to_item(respondents)),
        );
    }
    let people = by_dimension.into_iter().map(|(dimension, it)| (dimension, it.members)).collect();
    if flat.has_dependents {
        exclude_unasked(flat, inputs, &mut items);
    }
    (items, people)
}

/// Returns the respondents of a dimension, sorted.
pub(crate) fn respondents_in(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    dimension: usize,
) -> Vec<MemberId> {
    let mut respondents = RespondentSet::default();
    let questions = flat.questions_at(dimension).iter().filter_map(|it| flat.node(*it));
    for answers in questions.filter_map(|it| inputs.answers_to(&it.id)) {
        for (member, answer) in answers {
            respondents.add_answer(*member, answer);
        }
        respondents.end_question();
    }
    respondents.members
}

/// Marks questions as not applicable if they aren't asked because of the answers to other
/// questions.
pub(crate) fn exclude_unasked(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    items: &mut [QuestionItem],
) {
    for (index, asked) in asked_states(flat, inputs, items).into_iter().enumerate() {
        let Some(item) = items.get_mut(index) else { continue };
        if item.outcome.how.source == ValueSource::Signed {
            continue;
        }
        match asked {
            AskedState::Yes => {}
            AskedState::No => item.exclude(ValueSource::NotAsked),
            AskedState::Unknown => {
                if let QuestionState::Blank = item.state {
                    item.exclude(ValueSource::NotYetAsked);
                }
                item.awaits_dependency = true;
            }
        }
    }
}

/// Returns the item of the question at `position` in `flat.questions`, without considering whether
/// it is asked.
pub(crate) fn question_item(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    position: usize,
) -> Option<QuestionItem> {
    let question = QuestionContext::new(flat, inputs, *flat.questions.get(position)?)?;
    Some(question.to_item(&mut RespondentSet::default()))
}

impl QuestionItem {
    /// Marks the question as not applicable.
    fn exclude(&mut self, why: ValueSource) {
        self.state = QuestionState::NotApplicable(why);
        self.outcome.value = QuestionValue::NotApplicable;
        self.outcome.option = None;
        self.outcome.how = why.into();
    }

    pub(crate) fn is_blank(&self) -> bool {
        matches!(self.state, QuestionState::Blank)
    }

    /// Returns whether an answer is missing, or may still be needed.
    pub(crate) fn may_get_answer(&self) -> bool {
        self.is_blank() || self.awaits_dependency
    }

    pub(crate) fn applies(&self) -> bool {
        !matches!(self.state, QuestionState::NotApplicable(_))
    }
}

/// Whether a question is asked, depending on the answers to other questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AskedState {
    Yes,
    No,
    /// The other question isn't answered yet.
    Unknown,
}

/// Returns for every question whether it is asked. A question that depends on another is decided
/// after that one.
fn asked_states(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    items: &[QuestionItem],
) -> Vec<AskedState> {
    let mut states: BTreeMap<usize, AskedState> = BTreeMap::new();
    for start in &flat.questions {
        // Stack of questions whose state is still to be found. Each depends on the one after it.
        let mut path = vec![*start];
        while let Some(current) = path.last().copied() {
            let condition = flat.node(current).and_then(|it| it.depends_on.as_ref());
            let state = match condition.and_then(|it| flat.node_index(&it.node)) {
                None => AskedState::Yes,
                Some(other) => match states.get(&other) {
                    Some(AskedState::Yes) => is_asked_after(flat, inputs, items, current, other),
                    Some(it) => *it,
                    // Packs with cyclic dependencies are refused. This only ensures that the loop
                    // ends.
                    None if path.contains(&other) => AskedState::Unknown,
                    None => {
                        path.push(other);
                        continue;
                    }
                },
            };
            states.insert(current, state);
            path.pop();
        }
    }
    flat.questions
        .iter()
        .map(|node_index| states.get(node_index).copied().unwrap_or(AskedState::Yes))
        .collect()
}

/// Returns whether `question` is asked, given the answers to `other`, on which it depends.
///
/// If `other` has a check or an agreed answer that counts, only that decides. Otherwise one
/// matching answer is enough.
fn is_asked_after(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    items: &[QuestionItem],
    question: usize,
    other: usize,
) -> AskedState {
    let Some(rule) = flat.node(question).and_then(|it| it.depends_on.as_ref()) else {
        return AskedState::Yes;
    };
    let matches_rule =
        |value: &AnswerValue| matches!(value, AnswerValue::Option(it) if rule.options.contains(it));
    if let Some(check) = inputs.checks.get(&rule.node) {
        return if rule.options.contains(&check.level) { AskedState::Yes } else { AskedState::No };
    }
    if flat.pack.respondents.agreed == AgreedAnswerRule::Overrides
        && let Some(value) = inputs.agreed.get(&rule.node)
    {
        return if matches_rule(value) { AskedState::Yes } else { AskedState::No };
    }
    let mut answers = inputs.answers_to(&rule.node).into_iter().flat_map(BTreeMap::values);
    if answers.any(|it| matches_rule(&it.value)) {
        return AskedState::Yes;
    }
    // If `other` is outside the baselines, it will never be answered. `question` is then asked
    // unconditionally.
    let Ok(position) = flat.questions.binary_search(&other) else { return AskedState::Yes };
    if items.get(position).is_none_or(QuestionItem::is_blank) {
        AskedState::Unknown
    } else {
        AskedState::No
    }
}

/// A question with its answers.
struct QuestionContext<'a> {
    flat: &'a FlatFramework<'a>,
    inputs: &'a ScoringInputs,
    node_index: usize,
    node: &'a Node,
    scale: &'a FlatScale<'a>,
    answers: Option<&'a QuestionAnswers>,
}

impl<'a> QuestionContext<'a> {
    fn new(
        flat: &'a FlatFramework<'a>,
        inputs: &'a ScoringInputs,
        node_index: usize,
    ) -> Option<Self> {
        let node = flat.node(node_index)?;
        let scale = flat.scale_at(node_index)?;
        Some(Self { flat, inputs, node_index, node, scale, answers: inputs.answers_to(&node.id) })
    }

    fn to_item(&self, respondents: &mut RespondentSet) -> QuestionItem {
        let tally = self.tally_answers(respondents);
        let rule = &self.flat.pack.respondents;
        let agreed = match rule.agreed {
            AgreedAnswerRule::Overrides => self.inputs.agreed.get(&self.node.id),
            AgreedAnswerRule::None => None,
        };
        let decided = self.checked_value().or_else(|| self.agreed_value(agreed?));
        let (mut state, mut source) = decided.unwrap_or_else(|| self.combine_answers(&tally));
        if let Some(value) = self.inputs.imported.questions.get(&self.node.id)
            && let Some(option) = self.option_below(value, FigureKind::Values)
        {
            state = QuestionState::Value(self.value_of_option(option, Some(value.clone())));
        }
        if let Some(signed) = self.signed_value() {
            (state, source) = signed;
        }
        let mut how = ValueExplanation::from(source);
        let option = match &state {
            QuestionState::Value(combined) => Some(combined.option),
            QuestionState::NotApplicable(_) | QuestionState::Blank => None,
        };
        // Whether the chosen option would be met, apart from the proof that the question may
        // require.
        let claimed = option.and_then(|it| self.option_at(it)?.met);
        let value = match &state {
            QuestionState::Value(it) => {
                if claimed == Some(true) && it.met == Some(false) {
                    how.notes.push(ValueNote::Unproven);
                }
                QuestionValue::Value {
                    value: it.value.clone(),
                    met: it.met,
                    credit: it.credit.clone(),
                }
            }
            QuestionState::NotApplicable(_) => QuestionValue::NotApplicable,
            QuestionState::Blank => QuestionValue::Blank,
        };
        if self.inputs.conflicts.contains(&self.node.id) {
            how.notes.push(ValueNote::DevicesDiffer);
        }
        if tally.about_oneself > 0 {
            how.notes.push(ValueNote::AboutOneself(tally.about_oneself));
        }
        how.notes.extend(self.spread_note(&tally));
        let outcome = QuestionOutcome {
            value,
            option,
            how,
            n: tally.counts.iter().sum(),
            dont_know: tally.dont_know,
            not_applicable: tally.not_applicable,
        };
        QuestionItem { state, awaits_dependency: false, target: self.target_value(), outcome }
    }

    /// Returns the value of the target option, or of the best option if no target is set. `None` if
    /// no measure uses targets.
    fn target_value(&self) -> Option<CombinedValue> {
        if !self.flat.pack.measures.iter().any(Measure::counts_targets) {
            return None;
        }
        let scale = self.scale.scale;
        let target = self.inputs.targets.get(&self.node.id);
        let target = target.and_then(|id| scale.levels().find(|it| it.id == *id));
        let choice = target.or_else(|| scale.levels().last())?;
        let option = scale.options.iter().position(|it| it.id == choice.id)?;
        let met = choice.met.or((!choice.met_if.is_empty()).then_some(true));
        let value = choice.value.clone();
        let credit = choice.credit.clone();
        Some(CombinedValue { option, value, met, credit })
    }

    /// Returns a note on the spread of the answers, if the framework asks for it.
    fn spread_note(&self, tally: &AnswerTally) -> Option<ValueNote> {
        let limit = self.flat.pack.respondents.flag_spread.as_ref()?;
        let chosen = || tally.counts.iter().enumerate().filter(|(_, count)| **count > 0);
        let values = || chosen().filter_map(|(option, _)| self.option_at(option)?.value.as_ref());
        let low = values().min()?;
        let high = values().max()?;
        let spread = high - low;
        (spread >= *limit && low < high).then_some(ValueNote::Spread(spread))
    }

    fn option_at(&self, option: usize) -> Option<&'a ScaleOption> {
        self.scale.scale.options.get(option)
    }

    /// Returns whether an answer “not applicable” with this reason counts.
    fn na_counts(&self, reason: &str) -> bool {
        let scale = self.scale.scale;
        scale.na == Permission::Allow
            && match self.node.na_needs {
                None => true,
                Some(NaRequirement::Reason) => !reason.trim().is_empty(),
                // Only an agreed answer can mark such a question as not applicable.
                Some(NaRequirement::Approval) => false,
            }
    }

    /// Returns the value of the signed rating; `None` if there is none, or the scale lacks its
    /// level.
    fn signed_value(&self) -> Option<(QuestionState, ValueSource)> {
        let how = ValueSource::Signed;
        let signed = self.inputs.signed_ratings.get(&self.node.id);
        Some(match signed.or_else(|| self.inputs.kept_ratings.get(&self.node.id))?.clone() {
            Rating::Level { id, value, met, credit } => {
                let option = self.scale.scale.options.iter().position(|it| it.id == id)?;
                (QuestionState::Value(CombinedValue { option, value, met, credit }), how)
            }
            Rating::NotApplicable => (QuestionState::NotApplicable(how), how),
            Rating::NotAsked => {
                (QuestionState::NotApplicable(ValueSource::NotAsked), ValueSource::NotAsked)
            }
            Rating::Unrated => (QuestionState::Blank, how),
        })
    }

    /// Returns the value of the question's check, if it has one.
    fn checked_value(&self) -> Option<(QuestionState, ValueSource)> {
        let level = self.inputs.checks.get(&self.node.id)?.level.clone();
        Some((self.agreed_value(&AnswerValue::Option(level))?.0, ValueSource::Checked))
    }

    /// Returns the value of the agreed answer; `None` if it doesn't fit the question.
    fn agreed_value(&self, value: &AnswerValue) -> Option<(QuestionState, ValueSource)> {
        let how = ValueSource::Agreed;
        let scale = self.scale.scale;
        let not_applicable = || QuestionState::NotApplicable(ValueSource::NotApplicableByAgreement);
        match value {
            AnswerValue::Option(id) if Some(id) == scale.na_option.as_ref() => {
                Some((not_applicable(), how))
            }
            AnswerValue::Option(id) => {
                let option = scale.levels().find(|it| it.id == *id)?;
                let position = scale.options.iter().position(|it| it.id == option.id)?;
                Some((
                    QuestionState::Value(self.value_of_option(position, option.value.clone())),
                    how,
                ))
            }
            AnswerValue::NotApplicable { .. } if scale.na == Permission::Allow => {
                Some((not_applicable(), how))
            }
            AnswerValue::DontKnow => Some((QuestionState::Blank, ValueSource::AgreedUnknown)),
            AnswerValue::NotApplicable { .. } | AnswerValue::Text(_) | AnswerValue::Number(_) => {
                None
            }
        }
    }

    /// Combines the answers of all respondents by the rules of the framework.
    fn combine_answers(&self, tally: &AnswerTally) -> (QuestionState, ValueSource) {
        let rule = &self.flat.pack.respondents;
        let voices = self.collect_voices(tally);
        let with_value = voices.count;
        let not_applicable = tally.not_applicable;
        let total = with_value + not_applicable;
        if total == 0 {
            let is_unknown = tally.dont_know > 0;
            return (
                QuestionState::Blank,
                if is_unknown { ValueSource::NobodyKnows } else { ValueSource::NotAnswered },
            );
        }
        let is_not_applicable = match rule.na {
            NaRule::Majority => not_applicable * 2 > total,
            NaRule::Any => not_applicable > 0,
            NaRule::All => with_value == 0,
        };
        let quorum = usize::try_from(rule.quorum).unwrap_or(usize::MAX);
        let counted = if is_not_applicable { total } else { with_value };
        if counted < quorum {
            return (QuestionState::Blank, ValueSource::TooFewVoices { counted, needed: quorum });
        }
        if is_not_applicable {
            let how = ValueSource::NotApplicableByRespondents { n: not_applicable, of: total };
            return (QuestionState::NotApplicable(how), how);
        }
        let how = match with_value {
            1 => ValueSource::One,
            _ => ValueSource::Several(rule.combine, with_value),
        };
        match self.combine_voices(&voices) {
            Some(combined) => (QuestionState::Value(combined), how),
            None => (QuestionState::Blank, ValueSource::NotAnswered),
        }
    }

    fn combine_voices(&self, voices: &WeightedVoices) -> Option<CombinedValue> {
        let mut weighted_figures: Vec<&(Exact, Exact)> = voices.weighted_figures.iter().collect();
        weighted_figures.sort();
        let figure = combine_figures(self.flat.pack.respondents.combine, &weighted_figures)?;
        let option = match voices.single_option {
            Some(option) => option,
            None => self.option_below(&figure, voices.figures)?,
        };
        Some(self.value_of_option(option, (voices.figures == FigureKind::Values).then_some(figure)))
    }

    /// Returns the highest option whose figure isn't above `figure`.
    fn option_below(&self, figure: &Exact, figures: FigureKind) -> Option<usize> {
        let scale = self.scale.scale;
        let is_level = |it: &ScaleOption| scale.levels().any(|level| level.id == it.id);
        let options = scale.options.iter().enumerate().filter(|(_, it)| is_level(it));
        let with_figure = options.filter_map(|(position, it)| {
            let option_figure = match figures {
                FigureKind::Values => it.value.clone()?,
                FigureKind::Positions => Exact::count(position),
            };
            Some((option_figure, position))
        });
        // Of several options with the same figure, the first counts.
        let not_above = with_figure.filter(|(option_figure, _)| option_figure <= figure);
        let highest =
            not_above.max_by_key(|(figure, position)| (figure.clone(), Reverse(*position)));
        highest.map(|(_, position)| position)
    }

    /// Returns the value of an option. It is met only if the required proof exists.
    fn value_of_option(&self, option: usize, value: Option<Exact>) -> CombinedValue {
        let Some(choice) = self.option_at(option) else {
            return CombinedValue { option, value, met: None, credit: None };
        };
        // An option with `met_if` is met for questions with a certain tag, given a proof. For
        // example, “unmet” with a reason satisfies a question that is tagged as a recommendation.
        let by_tag = choice.met_if.iter().find(|it| self.node.tags.contains(&it.tag));
        let claimed = choice.met.or((!choice.met_if.is_empty()).then_some(false));
        let mut met = by_tag.map_or(claimed, |it| Some(self.is_proven(it.needs)));
        let mut credit = choice.credit.clone();
        if met == Some(true) && self.node.met_needs.is_some_and(|it| !self.is_proven(it)) {
            met = Some(false);
            credit = credit.map(|_| Exact::zero());
        }
        CombinedValue { option, value, met, credit }
    }

    /// Returns whether the question's check, or any answer that chooses a level, has this proof.
    fn is_proven(&self, proof: ProofKind) -> bool {
        let max_age = self.node.evidence.as_ref().and_then(|it| it.max_age_days);
        let is_recent_test = |it: &Check| {
            it.method == CheckMethod::Tested
                && max_age.is_none_or(|max| self.inputs.age_of(it.date) <= i64::from(max))
        };
        let check = self.inputs.checks.get(&self.node.id);
        if check.is_some_and(|it| proof != ProofKind::Tested || is_recent_test(it)) {
            return true;
        }
        let answers = self.answers.into_iter().flat_map(BTreeMap::values);
        let mut claims = answers.filter(|it| matches!(it.value, AnswerValue::Option(_)));
        claims.any(|it| self.has_proof(it, proof))
    }

    fn has_proof(&self, answer: &Answer, proof: ProofKind) -> bool {
        match proof {
            ProofKind::Evidence => answer.evidence.iter().any(|it| !it.is_blank()),
            ProofKind::Reason => answer.note.trim().chars().count() >= MIN_REASON_CHARS,
            ProofKind::Documented => {
                answer.basis == AnswerBasis::Documented || self.is_tested(answer)
            }
            ProofKind::Tested => self.is_tested(answer),
        }
    }

    /// Returns whether the answer has a test or dated evidence that isn't older than the question
    /// allows.
    fn is_tested(&self, answer: &Answer) -> bool {
        let evidence_rule = self.node.evidence.as_ref();
        let max_age = evidence_rule.and_then(|it| it.max_age_days);
        answer.test_days(evidence_rule.map(|it| it.kind.as_str())).into_iter().any(|day| {
            let age = self.inputs.age_of(day);
            age >= 0 && max_age.is_none_or(|it| age <= i64::from(it))
        })
    }
}
