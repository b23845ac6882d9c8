//! Checks of a pack's ladders: rungs and their conditions.
//!
//! A *place* is where a rule is computed: the root (the whole framework) or a node, as its key `at`
//! selects them. The keys of conditions are explained in `framework/rules/ladders.rs`.

use muster_base::{
    exact::Exact,
    ids::{LadderId, MeasureId, NodeId, RungId},
};

use super::PackChecker;
use crate::framework::{
    Condition, ConditionLimit, EvidenceCondition, InputFilter, Ladder, MeasureCondition, RulePlace,
    ScaleOption, UnmetException, UnmetLimit, problem::ValuePath,
};

/// The ladder that contains a condition, and its position in the pack.
struct LadderPosition<'a> {
    ladder: &'a Ladder,
    index: usize,
}

impl<'a> PackChecker<'a, '_, '_> {
    pub(super) fn check_ladders(&mut self) {
        let top = ValuePath::default().with_key("ladders");
        let ladders = &self.pack().ladders;
        self.check_count(&top, ladders.len(), 100);
        self.check_unique(
            &top,
            ladders.iter().enumerate().map(|(index, it)| (index, it.id.as_str())),
        );
        for (index, ladder) in ladders.iter().enumerate() {
            let path = top.with_index(index);
            self.check_text(&path.with_key("title"), &ladder.title);
            self.check_place(&path.with_key("at"), &ladder.at);
            let rungs = path.with_key("rungs");
            if ladder.rungs.is_empty() {
                self.add_problem(&rungs, "the ladder has no rungs", "list them, lowest first");
            }
            self.check_count(&rungs, ladder.rungs.len(), 50);
            self.check_unique(
                &rungs,
                ladder.rungs.iter().enumerate().map(|(index, it)| (index, it.id.as_str())),
            );
            for (position, rung) in ladder.rungs.iter().enumerate() {
                let path = rungs.with_index(position);
                self.check_required_text(&path.with_key("name"), &rung.name);
                self.check_text(&path.with_key("text"), &rung.text);
                self.check_count(&path.with_key("require"), rung.require.len(), 100);
                let ladder_position = LadderPosition { ladder, index };
                self.check_conditions(&path.with_key("require"), &ladder_position, &rung.require);
            }
        }
    }

    fn check_conditions(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        conditions: &[Condition],
    ) {
        for (index, condition) in conditions.iter().enumerate() {
            self.check_condition(&path.with_index(index), current, condition);
        }
    }

    fn check_condition(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        condition: &Condition,
    ) {
        match condition {
            Condition::Measure(it) => self.check_measure_condition(path, current, it),
            Condition::Each(it) => {
                let path = path.with_key("each");
                self.check_number(&path.with_key("min"), &it.min);
                self.check_measure_below(&path.with_key("measure"), current, &it.measure);
            }
            Condition::AllMet(it) => {
                self.check_selection(&path.with_key("all_met"), current, &it.filter);
            }
            Condition::ShareMet(it) => {
                let path = path.with_key("share_met");
                self.check_range(&path.with_key("min"), &it.min, 0, 1);
                self.check_selection(&path, current, &it.filter);
            }
            Condition::UnmetLimit(it) => {
                self.check_unmet_limit(&path.with_key("open"), current, it);
            }
            Condition::Evidence(it) => self.check_evidence(&path.with_key("evidence"), it),
            Condition::Answered(it) => {
                self.check_range(&path.with_key("answered").with_key("share"), &it.share, 0, 1);
            }
            Condition::Facts(it) => {
                self.check_number(&path.with_key("facts").with_key("max"), &it.max);
            }
            Condition::Ladder(it) => {
                let path = path.with_key("ladder");
                if let Some(other) = self.earlier_ladder(&path.with_key("id"), current, &it.id) {
                    self.check_rung(&path.with_key("min"), other, &it.min);
                    let places = self.flat.nodes_of(&current.ladder.at);
                    if !places.iter().all(|node_index| self.flat.is_at(&other.at, *node_index)) {
                        let what = format!("the ladder “{}” is not computed there", it.id);
                        self.add_problem(
                            &path.with_key("id"),
                            what,
                            "use “each_ladder” for places below",
                        );
                    }
                }
            }
            Condition::EachLadder(it) => {
                let path = path.with_key("each_ladder");
                if let Some(other) =
                    self.earlier_ladder(&path.with_key("ladder"), current, &it.ladder)
                {
                    self.check_rung(&path.with_key("min"), other, &it.min);
                    self.check_places_below(&path.with_key("ladder"), current, &other.at);
                }
            }
            Condition::AnyOf(inner) => {
                let path = path.with_key("any_of");
                if inner.is_empty() {
                    let problem = "a choice of no conditions never holds";
                    self.add_problem(&path, problem, "list at least one");
                }
                self.check_conditions(&path, current, inner);
            }
        }
    }

    fn check_evidence(&mut self, path: &ValuePath, it: &EvidenceCondition) {
        if !self.flat.evidence_kinds().contains(it.kind.as_str()) {
            let kind = "question that asks for evidence of the kind";
            self.report_unknown(&path.with_key("kind"), kind, &it.kind);
        }
        if it.at_least == 0 {
            self.add_problem(&path.with_key("at_least"), "none is always there", "use 1 or more");
        }
        if it.max_age_days > 36_500 {
            let what = "that is more than a century";
            self.add_problem(&path.with_key("max_age_days"), what, "use 36500 at most");
        }
    }

    fn check_measure_condition(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        it: &MeasureCondition,
    ) {
        if it.min.is_none() && it.below.is_none() {
            self.add_problem(path, "the condition has no limit", "give “min” or “below”");
        }
        self.check_measure_at_ladder(&path.with_key("measure"), current, &it.measure);
        for (key, limit) in [("min", &it.min), ("below", &it.below)] {
            let path = path.with_key(key);
            match limit {
                None => {}
                Some(ConditionLimit::Number(number)) => self.check_number(&path, number),
                Some(ConditionLimit::Measure { measure, times }) => {
                    self.check_number(&path.with_key("times"), times);
                    self.check_measure_at_ladder(&path.with_key("measure"), current, measure);
                }
            }
        }
    }

    /// Returns the places at which `measure` is computed. Reports a problem if it doesn't exist.
    fn places_of_measure(&mut self, path: &ValuePath, measure: &MeasureId) -> Option<RulePlace> {
        let found =
            self.pack().measures.iter().find(|it| it.id == *measure).map(|it| it.at.clone());
        if found.is_none() {
            self.report_unknown(path, "measure", measure);
        }
        found
    }

    /// Checks that `measure` is computed at every place of the ladder.
    fn check_measure_at_ladder(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        measure: &MeasureId,
    ) {
        let Some(place) = self.places_of_measure(path, measure) else { return };
        let places = self.flat.nodes_of(&current.ladder.at);
        if !places.iter().all(|node_index| self.flat.is_at(&place, *node_index)) {
            let what = format!("the measure “{measure}” is not computed where this ladder stands");
            self.add_problem(
                path,
                what,
                "use “each” for places below, or compute it at the same place",
            );
        }
    }

    fn check_measure_below(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        measure: &MeasureId,
    ) {
        if let Some(place) = self.places_of_measure(path, measure) {
            self.check_places_below(path, current, &place);
        }
    }

    /// Checks that `place` selects a node below every place of the ladder, unless the ladder has a
    /// rule for empty conditions.
    fn check_places_below(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        place: &RulePlace,
    ) {
        let places = self.flat.nodes_of(&current.ladder.at);
        let is_missing =
            places.iter().any(|node_index| self.flat.nearest_below(place, *node_index).is_empty());
        if is_missing && current.ladder.empty.is_none() {
            let hint = "look at other places, or say “empty: pass” or “fail” on the ladder";
            self.add_problem(path, "there is no such place below some places of this ladder", hint);
        }
    }

    /// Returns the ladder called `id` if it is listed before this one, else reports a problem.
    fn earlier_ladder(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        id: &LadderId,
    ) -> Option<&'a Ladder> {
        let ladders = self.pack().ladders.get(..current.index).unwrap_or_default();
        let found = ladders.iter().find(|it| it.id == *id);
        if found.is_none() {
            self.report_unknown(path, "ladder above this one called", id);
        }
        found
    }

    fn check_rung(&mut self, path: &ValuePath, ladder: &Ladder, rung: &RungId) {
        if !ladder.rungs.iter().any(|it| it.id == *rung) {
            self.report_unknown(path, "rung on that ladder called", rung);
        }
    }

    /// Checks a selection of questions: their scales tell which options are met, and the ladder
    /// says how “not applicable” and an empty selection count.
    fn check_selection(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        filter: &InputFilter,
    ) {
        self.check_filter(path, filter);
        let mut may_be_na = false;
        let mut is_empty = false;
        // First question whose scale doesn't say which options are met.
        let mut question_without_met = None;
        for node_index in self.flat.nodes_of(&current.ladder.at) {
            let questions = self.flat.selected_questions(filter, node_index);
            is_empty |= questions.is_empty();
            let nodes = questions.iter().filter_map(|it| self.flat.node(*it));
            for node in nodes {
                may_be_na |= self.may_be_na(node);
                let scale = node.scale.as_ref().and_then(|it| self.pack().scales.get(it));
                let says_met =
                    |level: &ScaleOption| level.met.is_some() || !level.met_if.is_empty();
                if !scale.is_some_and(|it| it.levels().all(says_met)) {
                    question_without_met.get_or_insert_with(|| node.id.clone());
                }
            }
        }
        if let Some(node) = question_without_met {
            let what = format!("the scale of “{node}” does not say which options are met");
            self.add_problem(path, what, "give each option “met: true” or “met: false”");
        }
        if may_be_na && current.ladder.na.is_none() {
            let hint = "say “na: exclude” or “na: deny” on the ladder";
            self.add_problem(path, "the ladder does not say what “not applicable” does", hint);
        }
        if is_empty && current.ladder.empty.is_none() {
            let hint = "say “empty: pass” or “empty: fail” on the ladder";
            self.add_problem(path, "at some place this selects no question at all", hint);
        }
    }

    fn check_unmet_limit(
        &mut self,
        path: &ValuePath,
        current: &LadderPosition<'_>,
        limit: &UnmetLimit,
    ) {
        self.check_not_negative(&path.with_key("points_max"), &limit.points_max);
        let excused: Vec<&NodeId> = limit.but.iter().map(UnmetException::node).collect();
        let always_required: Vec<&NodeId> = limit.never.iter().collect();
        for (key, nodes) in [("but", excused), ("never", always_required)] {
            for (index, id) in nodes.into_iter().enumerate() {
                if self.flat.node_index(id).is_none() {
                    self.report_unknown(&path.with_key(key).with_index(index), "node", id);
                }
            }
        }
        for (index, exception) in limit.but.iter().enumerate() {
            let UnmetException::From { node, at_least } = exception else { continue };
            let scale =
                self.flat.node_index(node).and_then(|node_index| self.flat.scale_at(node_index));
            if scale.is_some_and(|it| it.scale.option(at_least).is_none()) {
                let path = path.with_key("but").with_index(index).with_key("at_least");
                self.report_unknown(&path, "option of that question called", at_least);
            }
        }
        let places = self.flat.nodes_of(&current.ladder.at);
        let questions = places.iter().flat_map(|node_index| self.flat.questions_at(*node_index));
        let mut nodes = questions.filter_map(|node_index| self.flat.node(*node_index));
        if let Some(node) = nodes.find(|it| it.points.is_none()) {
            let what = format!("question “{}” has no points", node.id);
            self.add_problem(
                path,
                what,
                format!("give it “points”, {} if it is worth nothing", Exact::zero()),
            );
        }
    }
}
