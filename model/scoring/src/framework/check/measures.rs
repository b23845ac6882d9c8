//! Checks of a pack's measures: their inputs exist, and their rules cover missing and “not
//! applicable” answers.
//!
//! A *place* is where a rule is computed: the root (the whole framework) or a node, as its key `at`
//! selects them. The keys of measures are explained in `framework/rules/measures.rs`.

use muster_base::{exact::Exact, ids::OptionId};

use super::{PackChecker, shorten};
use crate::framework::{
    BlankPolicy, CountCriterion, Measure, MeasureSource, NaPolicy, Node, Operator, OptionField,
    Permission, RulePlace, ScaleOption, WeightSource, flat::InputSource, problem::ValuePath,
};

impl<'a> PackChecker<'a, '_, '_> {
    pub(super) fn check_measures(&mut self) {
        let top = ValuePath::default().with_key("measures");
        let measures = &self.pack().measures;
        self.check_count(&top, measures.len(), 100);
        self.check_unique(
            &top,
            measures.iter().enumerate().map(|(index, it)| (index, it.id.as_str())),
        );
        // For each measure checked so far: whether it can be without a value because all its inputs
        // are “not applicable”.
        let mut may_not_apply = Vec::new();
        for (index, measure) in measures.iter().enumerate() {
            let path = top.with_index(index);
            if MeasureSource::One(measure.id.clone()).reads_questions() {
                self.add_problem(
                    &path.with_key("id"),
                    "this name is taken by the format",
                    "choose another",
                );
            }
            self.check_text(&path.with_key("title"), &measure.title);
            self.check_place(&path.with_key("at"), &measure.at);
            let may_be_na = self.check_sources(&path, index, measure, &may_not_apply);
            if may_be_na
                && measure.na.is_none()
                && !self.problems.has_problem_at(&path.with_key("na"))
            {
                let hint = "say “na: exclude”, “as_met”, “as_target”, “worst” or “block”";
                self.add_problem(
                    &path,
                    "the measure does not say what “not applicable” does",
                    hint,
                );
            }
            self.check_policies(&path, measure);
            self.check_options(&path, measure);
            self.check_keys(&path, measure);
            self.check_numbers(&path, measure);
            self.check_limits(&path, measure);
            may_not_apply.push(may_be_na && matches!(measure.na, Some(NaPolicy::Exclude) | None));
        }
    }

    /// Checks the inputs of a measure. Returns whether any of them can be “not applicable”.
    /// `may_not_apply` tells that for each earlier measure.
    fn check_sources(
        &mut self,
        path: &ValuePath,
        index: usize,
        measure: &Measure,
        may_not_apply: &[bool],
    ) -> bool {
        let source = InputSource::new(self.pack(), index);
        if let Some(filter) = &measure.filter {
            self.check_filter(path, filter);
        }
        match source {
            InputSource::Items | InputSource::Children => {
                let inputs = self.questions_read(measure);
                if inputs.is_empty() {
                    let what = "the measure reads nothing anywhere";
                    self.add_problem(path, what, "check “at”, “where” and “select”");
                }
                inputs.iter().any(|it| self.may_be_na(it))
            }
            InputSource::Measures(read) => {
                if measure.filter.is_some() && matches!(measure.of, MeasureSource::Many(_)) {
                    let what = "“where” chooses among nodes, not among measures";
                    self.add_problem(&path.with_key("where"), what, "leave it out");
                }
                for other in &read {
                    self.check_reachable(path, measure, *other);
                }
                read.iter().any(|it| may_not_apply.get(*it).copied().unwrap_or(false))
            }
            InputSource::Unknown(name) => {
                let what = format!("there is no measure “{}” above this one", shorten(&name));
                self.add_problem(
                    &path.with_key("of"),
                    what,
                    "use items, children or a measure listed earlier",
                );
                false
            }
        }
    }

    /// Checks that the measure at position `other`, which `measure` reads, is computed at or below
    /// the places of `measure`.
    fn check_reachable(&mut self, path: &ValuePath, measure: &Measure, other: usize) {
        let Some(other) = self.pack().measures.get(other) else { return };
        let reads_same_place = matches!(measure.of, MeasureSource::Many(_));
        let places = self.flat.nodes_of(&measure.at);
        if let Some(select) = &measure.select
            && !reads_same_place
        {
            let is_computed_below = |node_index: &usize| {
                !self.flat.at_depth(&other.at, *node_index, select.depth).is_empty()
            };
            if !places.iter().any(is_computed_below) {
                let what = format!("the measure “{}” is not computed at that depth", other.id);
                self.add_problem(
                    &path.with_key("select").with_key("depth"),
                    what,
                    "count levels: 1 is a child",
                );
            }
            return;
        }
        let is_computed_at = |node_index: &usize| self.flat.is_at(&other.at, *node_index);
        let is_reachable = if reads_same_place {
            places.iter().all(is_computed_at)
        } else {
            places
                .iter()
                .any(|it| is_computed_at(it) || !self.flat.nearest_below(&other.at, *it).is_empty())
        };
        if !is_reachable && !places.is_empty() {
            let what = format!("the measure “{}” is not computed there", other.id);
            let hint = if reads_same_place {
                "compute both at the same place"
            } else {
                "compute it at the same place or below"
            };
            self.add_problem(&path.with_key("of"), what, hint);
        }
    }

    /// Returns the questions a measure reads.
    fn questions_read(&self, measure: &Measure) -> Vec<&'a Node> {
        let flat = self.flat;
        let tops = match measure.at {
            RulePlace::Root => vec![flat.root()],
            RulePlace::Every | RulePlace::Kind(_) => flat.nearest_below(&measure.at, flat.root()),
        };
        let is_read = |question: &usize| {
            measure.filter.as_ref().is_none_or(|filter| flat.is_selected(filter, *question))
        };
        let questions = tops.into_iter().flat_map(|it| flat.questions_at(it)).copied();
        questions.filter(is_read).filter_map(|it| flat.node(it)).collect()
    }

    /// Returns whether the answer to a question can be “not applicable”, given by respondents or
    /// because the question depends on another one.
    pub(super) fn may_be_na(&self, node: &Node) -> bool {
        let scale = node.scale.as_ref().and_then(|it| self.pack().scales.get(it));
        node.depends_on.is_some() || scale.is_some_and(|it| it.na == Permission::Allow)
    }

    /// Checks the rules for missing and “not applicable” answers.
    fn check_policies(&mut self, path: &ValuePath, measure: &Measure) {
        if measure.blank.is_none() && !self.problems.has_problem_at(&path.with_key("blank")) {
            let hint = "say “blank: block”, “skip”, “worst”, “worst_once_begun”, {skip_up_to: …} or {value: …}";
            self.add_problem(path, "the measure does not say what a missing answer does", hint);
        }
        if measure.na == Some(NaPolicy::AsTarget)
            && (!measure.of.reads_questions() || measure.op == Operator::Deduct)
        {
            let what = "only a question whose value counts has a target";
            self.add_problem(&path.with_key("na"), what, "use exclude, as_met, worst or block");
        }
        if let Some(BlankPolicy::SkipUpTo(share)) = &measure.blank {
            self.check_range(&path.with_key("blank").with_key("skip_up_to"), share, 0, 1);
        }
        if let Some(BlankPolicy::Value(value)) = &measure.blank {
            let path = path.with_key("blank").with_key("value");
            self.check_number(&path, value);
            if measure.op == Operator::Deduct {
                self.add_problem(
                    &path,
                    "a missing answer has no value under deduct",
                    "use worst, skip or block",
                );
            }
            if matches!(measure.op, Operator::Share | Operator::Count | Operator::Stack) {
                self.check_range(&path, value, 0, 1);
            }
        }
    }

    /// Checks that the options of all inputs have the numbers that the operator needs.
    fn check_options(&mut self, path: &ValuePath, measure: &Measure) {
        let needs_items = matches!(
            measure.op,
            Operator::Share | Operator::Count | Operator::Deduct | Operator::Stack
        );
        if needs_items && !measure.of.is_items() {
            let what = "share, count, deduct and stack look at questions";
            self.add_problem(&path.with_key("of"), what, "use “of: items”");
            return;
        }
        if !measure.of.reads_questions() {
            return;
        }
        for node in self.questions_read(measure) {
            let Some(name) = &node.scale else { continue };
            let Some(scale) = self.pack().scales.get(name) else { continue };
            for choice in scale.levels() {
                if let Some(missing) = missing_number(measure, choice) {
                    let what = format!(
                        "option “{}” of scale “{name}” has no {missing}, which this measure reads",
                        choice.id
                    );
                    self.add_problem(path, what, format!("give the option a “{missing}”"));
                    return;
                }
            }
            if measure.op == Operator::Deduct && node.points.is_none() {
                self.add_problem(
                    path,
                    format!("question “{}” has no points to deduct", node.id),
                    "give it “points”",
                );
                return;
            }
            if measure.op == Operator::Stack && node.level.is_none() {
                self.add_problem(
                    path,
                    format!("question “{}” has no level to stack", node.id),
                    "give it a “level”",
                );
                return;
            }
        }
    }

    /// Checks that the measure has no key that its operator or its inputs ignore.
    fn check_keys(&mut self, path: &ValuePath, measure: &Measure) {
        let op = measure.op;
        let weighted = !matches!(measure.weight, None | Some(WeightSource::None));
        if weighted
            && matches!(op, Operator::Min | Operator::Max | Operator::Median | Operator::Deduct)
        {
            self.add_problem(
                &path.with_key("weight"),
                "this operator takes no weights",
                "leave the key out",
            );
        }
        if weighted && matches!(measure.of, MeasureSource::Many(_)) {
            self.add_problem(
                &path.with_key("weight"),
                "measures have no weights",
                "leave the key out",
            );
        }
        let counts = matches!(op, Operator::Share | Operator::Count | Operator::Stack);
        let deducts = op == Operator::Deduct;
        let uses_values = !counts && !deducts;
        let reads_items = measure.of.is_items();
        let has_depth = matches!(measure.of, MeasureSource::One(_)) && !measure.of.is_children();
        for (key, is_present, is_supported) in [
            ("count", measure.count.is_some(), counts),
            ("start", measure.start.is_some(), deducts),
            ("partial_option", measure.partial_option.is_some(), deducts),
            ("field", measure.field.is_some(), uses_values && reads_items),
            ("normalise", measure.normalise, uses_values),
            ("cap", measure.cap.is_some(), uses_values),
            ("select", measure.select.is_some(), has_depth),
            ("scale", measure.scale.is_some(), measure.denormalise),
        ] {
            if is_present && !is_supported {
                let what = format!("“{key}” means nothing for this measure");
                self.add_problem(&path.with_key(key), what, "leave the key out");
            }
        }
    }

    /// Checks the numbers and names that the operator uses.
    fn check_numbers(&mut self, path: &ValuePath, measure: &Measure) {
        if measure.op == Operator::Deduct && measure.start.is_none() {
            self.add_problem(path, "deduct does not say where it starts", "give “start”");
        }
        for (key, number) in [
            ("start", &measure.start),
            ("times", &measure.times),
            ("incomplete_cap", &measure.incomplete_cap),
        ] {
            if let Some(number) = number {
                self.check_number(&path.with_key(key), number);
            }
        }
        if let Some(cap) = &measure.cap {
            match cap.as_str().parse::<Exact>() {
                Ok(number) => self.check_number(&path.with_key("cap"), &number),
                Err(_) if cap.as_str() == "target" => {
                    if !measure.of.is_items() {
                        let what = "only questions have a target";
                        self.add_problem(
                            &path.with_key("cap"),
                            what,
                            "use “of: items”, or a number",
                        );
                    }
                }
                Err(_) => {
                    let what = format!("“{}” is no cap", shorten(cap.as_str()));
                    self.add_problem(&path.with_key("cap"), what, "use “target” or a number");
                }
            }
        }
        if measure.denormalise {
            let scale = measure.scale.as_ref().and_then(|it| self.flat.scales.get(it.as_str()));
            if scale.is_none_or(|it| it.low.is_none() || it.high.is_none()) {
                let what = "“denormalise” needs a scale with a range";
                self.add_problem(
                    &path.with_key("scale"),
                    what,
                    "name a scale of this pack that has one",
                );
            }
        }
        let exists =
            |option: &OptionId| self.pack().scales.values().any(|it| it.option(option).is_some());
        if let Some(option) = measure.partial_option.as_ref().filter(|it| !exists(it)) {
            self.report_unknown(&path.with_key("partial_option"), "option on any scale", option);
        }
    }

    /// Checks depth and rounding. Refuses a measure that reads itself, nothing, or `children` at
    /// the root.
    fn check_limits(&mut self, path: &ValuePath, measure: &Measure) {
        if measure.select.as_ref().is_some_and(|it| it.depth == 0) {
            self.add_problem(
                &path.with_key("select").with_key("depth"),
                "nothing is nought levels below",
                "use 1 for children",
            );
        }
        if measure.round.as_ref().is_some_and(|it| it.digits > 9) {
            self.add_problem(
                &path.with_key("round").with_key("digits"),
                "that is finer than anybody needs",
                "use 9 at most",
            );
        }
        if measure.of == MeasureSource::One(measure.id.clone())
            || matches!(&measure.of, MeasureSource::Many(it) if it.is_empty())
        {
            self.add_problem(
                &path.with_key("of"),
                "the measure reads itself or nothing",
                "name what it reads",
            );
        }
        if measure.of.is_children() && measure.at == RulePlace::Root {
            let what = "at the root, “children” would be every question, one by one";
            self.add_problem(
                &path.with_key("of"),
                what,
                "use “items”, or a measure computed at the dimensions",
            );
        }
    }
}

/// Returns the key that `choice` lacks although `measure` needs it.
fn missing_number(measure: &Measure, choice: &ScaleOption) -> Option<&'static str> {
    let needed_field = match measure.op {
        Operator::Share | Operator::Count | Operator::Stack => match measure.count {
            None | Some(CountCriterion::Met) => OptionField::Met,
            Some(CountCriterion::Credit) => OptionField::Credit,
        },
        Operator::Deduct => OptionField::Met,
        Operator::Mean | Operator::Sum | Operator::Min | Operator::Max | Operator::Median => {
            measure.field.unwrap_or(OptionField::Value)
        }
    };
    let (key, has_key) = match needed_field {
        OptionField::Value => ("value", choice.value.is_some()),
        OptionField::Met => ("met", choice.met.is_some() || !choice.met_if.is_empty()),
        OptionField::Credit => ("credit", choice.credit.is_some()),
    };
    (!has_key).then_some(key)
}
