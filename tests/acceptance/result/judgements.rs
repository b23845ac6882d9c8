//! Results that once hid what they rest on. `tests/laws` checks their rules on random series.

use muster_core::plan::PlanView;
use tempfile::TempDir;

use super::{
    brief::assert_says,
    reports::deliverables::export,
    worst_first::{DEFAULT, answer, findings, level_among, next_review, page, rated, tier},
};
use crate::support::devices::{Device, start_review};

const COLLEAGUES: [&str; 3] = ["Ben", "Cem", "Dag"];

/// Three colleagues answer 3, but give the backups these `levels`. Collecting has ended.
fn with_backups_at(levels: [usize; 3]) -> (TempDir, Device) {
    let (temp_dir, ana) = start_review(DEFAULT);
    for (name, level) in COLLEAGUES.into_iter().zip(levels) {
        ana.ok(&["member", "add", name, "--dimensions", "all"]);
        answer(&ana, DEFAULT, name, |it| level_among(it, 3, &[("T5", level)]));
    }
    ana.ok(&["review", "end", "--yes"]);
    (temp_dir, ana)
}

/// Gives level 3 to the questions that the lead was asked, and to no others.
fn answer_own_questions(ana: &Device) {
    let review = ana.review();
    let workspace = &ana.snapshot().workspace;
    let own = review.questions_of(workspace.framework_of(&review).unwrap(), ana.member("Ana"));
    answer(ana, DEFAULT, "me", |id| if own.iter().any(|it| it.reference == id) { 3 } else { 0 });
}

/// Returns the board summary, the slides and the terminal's result.
fn outputs(ana: &Device) -> [String; 3] {
    [page(ana), export(ana, "pptx", &[]), ana.ok(&["result"]).replace('\n', " ")]
}

#[test]
fn a_tier_that_the_lead_raised_against_every_answer_says_so() {
    let (_temp_dir, ana) = with_backups_at([1, 1, 1]);
    assert_says(&ana.run(&["agree", "T5", "3"]).err, &["as your judgement", "muster check T5"]);
    ana.ok(&["review", "finish", "--yes"]);
    assert_eq!(tier(&ana), "Strategic");
    let words = [
        "This tier rests on the lead's own judgement. Without it, the tier would be Early-Stage.",
        "One rating is the lead's own judgement.",
    ];
    for text in outputs(&ana) {
        assert_says(&text, &words);
    }
    assert_says(&page(&ana), &["Backup and restore (the lead's judgement)"]);
    assert_says(
        &export(&ana, "md", &[]),
        &["· The lead's judgement |", "**The lead's judgement**: T5 Backup and restore"],
    );
}

#[test]
fn an_agreement_between_differing_answers_and_a_check_get_no_remark() {
    let (_temp_dir, ana) = with_backups_at([1, 1, 3]);
    assert!(!ana.run(&["agree", "T5", "3"]).err.contains("judgement"));
    ana.ok(&["agree", "T6", "4"]);
    ana.ok(&["check", "T6", "4", "--tested", "All laptops had last week's updates."]);
    ana.ok(&["review", "finish", "--yes"]);
    for text in outputs(&ana) {
        assert!(!text.contains("judgement"), "{text}");
    }
}

#[test]
fn a_guess_for_a_silent_colleague_is_no_strength_and_is_asked_about_again() {
    let (_temp_dir, ana) = start_review(DEFAULT);
    ana.ok(&["member", "add", "Jonas, Facilities"]);
    answer_own_questions(&ana);
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", "T9", "5"]);
    for title in ["H2", "H3"] {
        for text in outputs(&ana) {
            assert_says(&text, &["1 of 2 people answered", "ratings are the lead's own"]);
            assert!(!text.contains("Physical access"), "{text}");
        }
        next_review(&ana, title);
        answer_own_questions(&ana);
        ana.ok(&["review", "end", "--yes"]);
        assert_says(&ana.ok(&["discuss"]), &["T9 ", "Still the lead's judgement: level 5"]);
    }
    // Left undecided, it stands and isn't asked about again in this review.
    ana.ok(&["agree", "T9", "--kind", "left-open"]);
    assert!(!ana.run(&["discuss"]).err.contains("agree T9"));
    assert_says(&ana.ok(&["result", "--question", "T9"]), &["judgement"]);
}

#[test]
fn an_agreement_that_the_same_answers_all_exceed_is_asked_about_again() {
    for (levels, is_listed) in [([4, 4, 4], true), ([3, 4, 5], true), ([2, 4, 4], false)] {
        let (_temp_dir, ana) = with_backups_at(levels);
        ana.ok(&["agree", "T5", "2"]);
        next_review(&ana, "H2");
        for (name, level) in COLLEAGUES.into_iter().zip(levels) {
            answer(&ana, DEFAULT, name, |it| level_among(it, 3, &[("T5", level)]));
        }
        ana.ok(&["review", "end", "--yes"]);
        let is_pending = || ana.run(&["discuss"]).err.contains("agree T5");
        assert_eq!(is_pending(), is_listed, "{levels:?}");
        // It counts until the group decides otherwise.
        assert_eq!(findings(&ana), ["T5 high open"]);
        ana.ok(&["agree", "T5", "--kind", "left-open"]);
        assert!(!is_pending());
        assert_eq!(findings(&ana), ["T5 high open"]);
    }
}

#[test]
fn the_reason_for_an_agreed_level_is_printed_unless_it_names_someone() {
    let (_temp_dir, ana) = with_backups_at([4, 4, 4]);
    for (reason, is_printed) in [
        ("Nobody has ever tried a restore.", true),
        ("Ben has never tried a restore.", false),
        ("Despite cem's answer, nobody tried a restore.", false),
    ] {
        ana.ok(&["agree", "T5", "2", "--reason", reason]);
        let report = ana.ok(&["report", "-", "--full"]);
        let (_, chapter) = report.split_once("## Technology").unwrap();
        for text in [page(&ana).as_str(), chapter] {
            assert_eq!(text.contains("tried a restore."), is_printed, "{text}");
        }
    }
    ana.ok(&["member", "erase", "Cem", "--yes"]);
    assert!(!ana.ok(&["report", "-", "--full"]).contains("tried a restore."));
}

#[test]
fn interviews_are_not_called_a_self_assessment() {
    let (_temp_dir, ana) = start_review(DEFAULT);
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    ana.ok(&["answer", "T5", "2", "--for", "Ben", "--via", "interview"]);
    ana.ok(&["review", "end", "--yes"]);
    assert_says(&export(&ana, "md", &[]), &["Interviews with 1 "]);
    ana.ok(&["answer", "T6", "2", "--for", "Ben", "--via", "mail"]);
    assert_says(&export(&ana, "md", &[]), &["Self-assessment by 1 "]);
}

#[test]
fn an_agreement_that_only_the_silent_spoke_for_is_asked_about_again_and_keeps_its_words() {
    for levels in [[1, 1, 2], [1, 1, 3], [3, 3, 1]] {
        let (_temp_dir, ana) = with_backups_at(levels);
        ana.ok(&["agree", "T5", "2"]);
        let observation = || ana.json(&["finding", "list"])["findings"][0]["observation"].clone();
        let words = observation();
        assert!(words.as_str().is_some_and(|it| !it.is_empty()), "{words}");
        next_review(&ana, "H2");
        for (name, level) in COLLEAGUES.into_iter().zip(levels) {
            let level = if name == "Dag" { 0 } else { level };
            answer(&ana, DEFAULT, name, |it| level_among(it, 3, &[("T5", level)]));
        }
        ana.ok(&["review", "end", "--yes"]);
        assert!(ana.run(&["discuss"]).err.contains("agree T5"), "{levels:?}");
        assert_eq!(findings(&ana), ["T5 high open"]);
        assert_eq!(observation(), words, "{levels:?}");
    }
}

#[test]
fn a_colleague_who_never_joined_stays_counted_after_the_signature() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[]);
    ana.invite(&["Ben", "--dimensions", "technology"]);
    ana.ok(&["review", "finish", "--yes"]);
    assert_says(&page(&ana), &["1 of 2 people answered"]);
    ana.ok(&["review", "open", "H2"]);
    ana.invite(&["Cem", "--dimensions", "technology"]);
    let first = ana.json(&["review", "list"])["reviews"][0]["title"].as_str().unwrap().to_owned();
    assert_says(&ana.ok(&["report", "-", "--review", &first]), &["1 of 2 people answered"]);
}

#[test]
fn a_judgement_fixes_no_finding_and_is_no_rise() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5 T6 T7 T8", 1)]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T5 T6 T7 T8", 1)]));
    ana.ok(&["review", "end", "--yes"]);
    for question in ["T5", "T6", "T7", "T8"] {
        ana.ok(&["agree", question, "4"]);
    }
    assert!(findings(&ana).contains(&"T5 critical open".to_owned()), "{:?}", findings(&ana));
    let text = page(&ana);
    assert_says(&text, &["Not compared with", ": Technology."]);
    for praise in ["up from", "improved", "Better than", "Now level", "Confirm"] {
        assert!(!text.contains(praise), "{text}");
    }
}

#[test]
fn a_rise_because_the_critic_was_replaced_says_that_other_people_answered() {
    let (_temp_dir, ana) = start_review(DEFAULT);
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    answer(&ana, DEFAULT, "Ben", |_| 2);
    next_review(&ana, "H2");
    ana.ok(&["member", "add", "Cem", "--dimensions", "all"]);
    answer(&ana, DEFAULT, "Cem", |_| 3);
    ana.ok(&["review", "finish", "--yes"]);
    for text in outputs(&ana) {
        assert_says(&text, &["was 2.0 when other people answered"]);
        assert!(!text.contains("improved") && !text.contains("up from"), "{text}");
    }
    assert_says(&page(&ana), &["Not compared with", "because not the same people answered"]);
}

#[test]
fn a_team_that_skips_its_weak_subjects_is_not_called_other_people() {
    let weak = "L2 S1 P3 P5 M1";
    let (_temp_dir, ana) = start_review(DEFAULT);
    for name in ["Ben", "Cem"] {
        ana.ok(&["member", "add", name, "--dimensions", "all"]);
        answer(&ana, DEFAULT, name, |it| level_among(it, 3, &[(weak, 1)]));
    }
    ana.ok(&["answer", "T2", "1", "--for", "Cem"]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "Ben", |it| level_among(it, 3, &[(weak, 0)]));
    answer(&ana, DEFAULT, "Cem", |it| level_among(it, 3, &[(weak, 0), ("T2", 0)]));
    ana.ok(&["review", "finish", "--yes"]);
    for text in outputs(&ana) {
        assert_says(&text, &["on different questions"]);
        assert!(!text.contains("other people") && !text.contains("up from"), "{text}");
    }
}

#[test]
fn the_leads_own_answer_to_a_colleagues_question_is_a_judgement_too() {
    for (toms, agrees) in [(None, false), (Some("1"), false), (Some("1"), true)] {
        let (_temp_dir, ana) = start_review(DEFAULT);
        ana.ok(&["member", "add", "Tom, Head of IT"]);
        answer_own_questions(&ana);
        ana.ok(&["answer", "T7", "5"]);
        if let Some(level) = toms {
            ana.ok(&["answer", "T7", level, "--for", "Tom"]);
        }
        ana.ok(&["review", "end", "--yes"]);
        if agrees {
            ana.ok(&["agree", "T7", "5"]);
        }
        let text = page(&ana);
        assert_says(&text, &["the lead's own judgement."]);
        assert_says(&ana.ok(&["result", "--question", "T7"]), &["judgement"]);
        assert!(!text.contains("Network separation"), "{text}");
    }
}

#[test]
fn a_count_that_the_lead_raised_says_what_it_would_be_without_her() {
    let (_temp_dir, ana) = start_review("nis2");
    let questions = ana.json(&["questions", "nis2"])["questions"].clone();
    let first = questions[0]["reference"].as_str().unwrap();
    let top = questions[0]["levels"].as_array().unwrap().len();
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    answer(&ana, "nis2", "Ben", |it| if it == first { 1 } else { top });
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", first, questions[0]["levels"][top - 1]["id"].as_str().unwrap()]);
    assert_says(
        &page(&ana),
        &["42 of 42", "Without the lead's own judgement, this would read", "41 of 42"],
    );
}

#[test]
fn a_finding_whose_critic_is_silent_keeps_its_severity() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[]);
    ana.ok(&["member", "add", "Tom, Head of IT"]);
    ana.ok(&["answer", "T6", "2", "--for", "Tom"]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |_| 3);
    ana.ok(&["review", "end", "--yes"]);
    assert_eq!(findings(&ana), ["T6 high open"]);
    let workspace = &ana.snapshot().workspace;
    let review = ana.review();
    assert_eq!(PlanView::new(workspace, &review, review.as_of).recovered().count(), 0);
}

#[test]
fn a_tier_that_missing_answers_have_lifted_is_doubted_below_the_headline() {
    let weak = "L2 L3 L4 L6 S1 S2 S3 S4 P1 P3 P5 M1 M2 M3";
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[(weak, 1)]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[(weak, 0)]));
    ana.ok(&["review", "finish", "--yes"]);
    let text = page(&ana);
    let (top, rest) = text.split_once("###").unwrap();
    assert_says(top, &["is rated Strategic", "missing answers could make it Early-Stage"]);
    assert!(!top.contains("documented") && !rest.contains("missing answers"), "{text}");
}

#[test]
fn a_real_improvement_that_missing_answers_could_take_back_is_doubted_too() {
    let skipped = "L2 L3 L4 L6 S1 S2 S3 S4 P1 P3 P5 M1 M2 M3";
    let (_temp_dir, ana) = rated(DEFAULT, 2, &[(skipped, 0)]);
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[(skipped, 0)]));
    ana.ok(&["review", "finish", "--yes"]);
    let text = page(&ana);
    let (top, rest) = text.split_once("###").unwrap();
    assert_says(top, &["has improved to Strategic", "missing answers could make it Early-Stage"]);
    assert!(!rest.contains("missing answers"), "{text}");
}

#[test]
fn a_rise_that_comes_mostly_from_weak_subjects_without_an_answer_is_not_drawn() {
    let (_temp_dir, ana) = start_review(DEFAULT);
    ana.ok(&["member", "add", "Ben", "--dimensions", "all"]);
    answer(&ana, DEFAULT, "Ben", |it| level_among(it, 3, &[("P3 P9", 1), ("T2", 1)]));
    next_review(&ana, "H2");
    let later = [("P3 P9", 0), ("P1 T2", 4)];
    answer(&ana, DEFAULT, "Ben", |it| level_among(it, 3, &later));
    ana.ok(&["review", "finish", "--yes"]);
    assert_says(&page(&ana), &["Not compared with", ": Processes."]);
}

#[test]
fn a_level_that_is_agreed_again_keeps_its_reason_unless_another_is_given() {
    const REASON: &str = "Nobody has ever practised";
    let cases: [(&[&str], bool); 4] = [
        (&["1"], true),
        (&["2"], false),
        (&["1", "--reason", ""], false),
        (&["--na", "No staff"], false),
    ];
    for (arguments, is_kept) in cases {
        let (_temp_dir, ana) = rated(DEFAULT, 3, &[]);
        ana.ok(&["review", "end", "--yes"]);
        ana.ok(&["agree", "P7", "1", "--reason", REASON]);
        next_review(&ana, "H2");
        answer(&ana, DEFAULT, "me", |_| 3);
        ana.ok(&["review", "end", "--yes"]);
        let said = ana.ok(&[&["agree", "P7"], arguments].concat());
        assert_eq!(said.contains("as last time"), is_kept, "{said}");
        assert_eq!(page(&ana).contains(REASON), is_kept, "{arguments:?}");
    }
}

#[test]
fn a_finding_whose_question_is_no_longer_answered_keeps_its_last_words() {
    let words = |ana: &Device| {
        let finding = ana.json(&["finding", "list"])["findings"][0].clone();
        ["observation", "next_step"].map(|it| finding[it].as_str().unwrap().to_owned())
    };
    for (level, keeps_advice) in [(2, true), (4, false)] {
        let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5", 1)]);
        let first = words(&ana);
        next_review(&ana, "H2");
        answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T5", level)]));
        let last = words(&ana);
        assert_ne!(first[0], last[0]);
        for title in ["H3", "H4"] {
            next_review(&ana, title);
            answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T5", 0)]));
            let [observation, advice] = words(&ana);
            assert_eq!(observation, last[0]);
            assert_eq!(&advice, if keeps_advice { &last[1] } else { &first[1] });
        }
    }
}

#[test]
fn a_finding_says_so_if_its_rating_is_a_judgement_or_of_a_later_review() {
    let (_temp_dir, ana) = rated(DEFAULT, 3, &[("T5", 1)]);
    let first = ana.review().title.clone();
    next_review(&ana, "H2");
    answer(&ana, DEFAULT, "me", |it| level_among(it, 3, &[("T5", 1)]));
    ana.ok(&["review", "end", "--yes"]);
    ana.ok(&["agree", "T5", "4"]);
    assert_says(&export(&ana, "md", &[]), &["**Note**: The lead's"]);
    assert_says(&ana.ok(&["--review", &first, "finding", "list"]), &["Rating in H2: level 4 of 5"]);
    assert!(!export(&ana, "md", &["--review", &first]).contains("level 4 of 5"));
}
