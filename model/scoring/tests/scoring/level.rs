//! Tests of levels.

use muster_base::exact::Exact;
use muster_scoring::framework::{Framework, ScaleOption, shipped_framework};

/// Returns id, number and converted value of each level of the question called `id`.
fn levels_of(framework: &str, id: &str) -> Vec<(String, usize, String)> {
    let framework = shipped_framework(framework).unwrap();
    let question = framework.node(&id.parse().unwrap()).unwrap();
    let scale = framework.scale_of(question).unwrap();
    let describe_level = |(number, level): (usize, &ScaleOption)| {
        let value = framework.as_level_number(&question.id, level.value.as_ref().unwrap());
        assert_eq!(scale.level_by_number(number), Some(level));
        assert_eq!(scale.level_number(&level.id), Some(number));
        (level.id.to_string(), number, value.to_string())
    };
    scale.numbered_levels().map(describe_level).collect()
}

#[test]
fn the_first_level_has_number_1_whatever_its_value() {
    let level = |id: &str, number: usize| (id.to_owned(), number, number.to_string());
    let first_question = |framework: &str| {
        let framework = shipped_framework(framework).unwrap();
        let mut questions = framework.questions().into_iter().filter(|it| it.scale.is_some());
        questions.next().unwrap().id.to_string()
    };
    let levels = levels_of("cmmc-2-l1", &first_question("cmmc-2-l1"));
    assert_eq!(levels, [level("not-met", 1), level("met", 2)]);
    let levels = levels_of("owasp-samm-2", &first_question("owasp-samm-2"));
    assert_eq!(levels.iter().map(|&(_, number, _)| number).collect::<Vec<_>>(), [1, 2, 3, 4]);
}

#[test]
fn a_scale_can_define_its_level_numbers() {
    let framework = |numbers: &str| {
        let text = format!(
            "muster_pack: 1\nid: a\nversion: '1'\ntitle: {{en: A}}\nlanguages: [en]\nscales:\n  s: {{numbers: {numbers}, \
             options: [{{id: a, value: 0}}, {{id: b, value: 1}}, {{id: c, value: 2}}]}}\nnodes:\n  \
             - {{id: d, kind: dimension, text: {{en: D}}, children: [{{id: q, assessable: true, scale: s, text: {{en: Q}}}}]}}\n"
        );
        Framework::parse(text.as_bytes(), "a.yaml")
    };
    let custom = framework("[0, 1, 3]").unwrap();
    let scale = custom.pack().scales.values().next().unwrap();
    let id = |number: usize| scale.level_by_number(number).map(|it| it.id.to_string());
    assert_eq!([0, 2, 3].map(id), [Some("a".to_owned()), None, Some("c".to_owned())]);
    let between = scale.number_of_value(&"1.5".parse().unwrap()).unwrap();
    assert_eq!(between, Exact::count(2), "halfway from 1 to 3");
    for wrong in ["[0, 1]", "[1, 1, 2]", "[0, 1, 1001]"] {
        assert!(framework(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn a_median_lies_between_the_numbers_of_two_levels() {
    let framework = shipped_framework("owasp-samm-2").unwrap();
    let scale = framework.pack().scales.values().next().unwrap();
    let number = |value: &str| scale.number_of_value(&value.parse().unwrap());
    let numbers = ["0", "0.25", "0.375", "0.75", "1", "2", "-1"].map(number);
    let expected = [Some("1"), Some("2"), Some("2.5"), Some("3.5"), Some("4"), None, None];
    assert_eq!(numbers, expected.map(|number| number.map(|it| it.parse::<Exact>().unwrap())));
}
