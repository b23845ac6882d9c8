//! Checks of a pack's scales and their options. Options that stand for “not applicable” or for “not
//! answered” don't count as levels.

use std::collections::BTreeSet;

use super::{MAX_LEVEL_NUMBER, PackChecker, SCALE_KEYS};
use crate::framework::{Permission, Scale, ScaleOption, problem::ValuePath};

impl PackChecker<'_, '_, '_> {
    pub(super) fn check_scales(&mut self) {
        let top = ValuePath::default().with_key("scales");
        self.check_count(&top, self.pack().scales.len(), 1000);
        for (name, scale) in &self.pack().scales {
            self.check_scale(&top.with_key(name), scale);
        }
    }

    fn check_scale(&mut self, path: &ValuePath, scale: &Scale) {
        self.check_extra_keys(path, &scale.extra, &SCALE_KEYS);
        let options = path.with_key("options");
        if scale.levels().next().is_none() {
            self.add_problem(
                &options,
                "the scale has no option to choose",
                "list its options, lowest first",
            );
        }
        self.check_count(&options, scale.options.len(), 100);
        self.check_unique(
            &options,
            scale.options.iter().enumerate().map(|(index, it)| (index, it.id.as_str())),
        );
        self.check_level_numbers(&path.with_key("numbers"), scale);
        if let Some((low, high)) = &scale.range {
            self.check_number(&path.with_key("range").with_index(0), low);
            self.check_number(&path.with_key("range").with_index(1), high);
            if low >= high {
                let what = "the range does not go from low to high";
                self.add_problem(&path.with_key("range"), what, "write [lowest, highest]");
            }
        }
        for (key, special) in
            [("na_option", &scale.na_option), ("blank_option", &scale.blank_option)]
        {
            if let Some(option) = special.as_ref().filter(|it| scale.option(it).is_none()) {
                self.report_unknown(&path.with_key(key), "option on this scale", option);
            }
        }
        if scale.na_option.is_some() && scale.na == Permission::Deny {
            let what = "the scale has an option for “not applicable” and denies it";
            self.add_problem(&path.with_key("na"), what, "leave out “na_option” or “na: deny”");
        }
        let mut last_value = None;
        for (index, option) in scale.options.iter().enumerate() {
            let option_path = options.with_index(index);
            self.check_option(&option_path, option, scale);
            let is_level = scale.levels().any(|it| it.id == option.id);
            if let Some(value) = &option.value
                && is_level
            {
                if last_value.is_some_and(|last| last > value) {
                    let what = "an option is worth less than the one before";
                    self.add_problem(
                        &option_path.with_key("value"),
                        what,
                        "list options from low to high",
                    );
                }
                last_value = Some(value);
            }
        }
    }

    /// Checks that either every level has its own number, or none has one.
    fn check_level_numbers(&mut self, path: &ValuePath, scale: &Scale) {
        let different: BTreeSet<usize> = scale.numbers.iter().copied().collect();
        if different.len() < scale.numbers.len() {
            self.add_problem(path, "two levels have the same number", "give each its own");
        }
        if !scale.numbers.is_empty() && scale.numbers.len() != scale.levels().count() {
            let hint = "give one for each level, lowest first, or leave the key out";
            self.add_problem(path, "there are not as many numbers as levels", hint);
        }
        if scale.numbers.iter().any(|it| *it > MAX_LEVEL_NUMBER) {
            let hint = format!("{MAX_LEVEL_NUMBER} is the limit");
            self.add_problem(path, "the number of a level is too large", hint);
        }
    }

    fn check_option(&mut self, path: &ValuePath, option: &ScaleOption, scale: &Scale) {
        self.check_text(&path.with_key("label"), &option.label);
        if let Some(value) = &option.value {
            self.check_number(&path.with_key("value"), value);
            if scale.range.as_ref().is_some_and(|(low, high)| value < low || value > high) {
                let what = "the value is outside the range of the scale";
                self.add_problem(
                    &path.with_key("value"),
                    what,
                    "widen the range, or correct the value",
                );
            }
        }
        if let Some(credit) = &option.credit {
            self.check_range(&path.with_key("credit"), credit, 0, 1);
        }
        for (index, it) in option.met_if.iter().enumerate() {
            let path = path.with_key("met_if").with_index(index);
            self.check_tag(&path.with_key("tag"), &it.tag);
        }
    }
}
