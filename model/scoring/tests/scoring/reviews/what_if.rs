//! Tests of results with assumed answers.
//!
//! In the scripts, which [`inputs`] explains, `a: q1=4 q2=na` means that the person `a` answers
//! `q1` with option 4, and `q2` with “not applicable”.

use super::*;

#[test]
fn what_if_applies_changes_to_a_copy_of_the_answers() {
    let framework = parse_framework(FIVE);
    let inputs = inputs("a: l=1 s=3 p=3 t=3 m=3\nb: l=1");
    let change = AnswerChange { question: id("l"), to: id("3"), proven: false };
    let after = what_if(&framework, &inputs, &[change]);
    assert_eq!(after.tier.unwrap().id.as_str(), "strategic");
    assert_eq!(source_text(&after.questions[&id("l")]), "Agreed");
    assert_eq!(score_review(&framework, &inputs).tier.unwrap().id.as_str(), "early");
    // If agreed answers don't count, all respondents get the changed answer.
    let without_agreement =
        FIVE.replace("measures:\n", "respondents: {agreed: none, quorum: 2}\nmeasures:\n");
    let framework = parse_framework(&without_agreement);
    let change = AnswerChange { question: id("s"), to: id("4"), proven: true };
    let after = what_if(&framework, &super::inputs("a: l=1"), &[change]);
    assert_eq!(source_text(&after.questions[&id("s")]), "Several(Median, 2)");
}
