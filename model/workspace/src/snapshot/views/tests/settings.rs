//! Tests of review settings, and of the reviews to which they apply.
//!
//! In the scripts, which [`World::answers`] and [`Story`] explain, `ben r restore=3` means that Ben
//! answers the question `restore` of the review `r` with level 3.

use expect_test::expect;
use muster_scoring::answer::setting::{ReviewSettings, Setting, TargetLevel};

use super::*;
use crate::control::op::ReviewDate;

/// Returns the framework of the other tests with baselines and a fact.
fn extended_pack() -> Framework {
    let text = PACK
        .replace("min: \"3\"}]}", "min: \"3\"}, {facts: {id: days_lost, max: \"2\"}}]}")
        .replace("scale: level}", "scale: level, tags: [long]}")
        .replacen("tags: [long]", "tags: [short]", 1)
        .replace("nodes:\n", "baselines: {short: {tags: [short]}, long: {tags: [long]}}\nnodes:\n");
    Framework::parse(text.as_bytes(), "rich.yaml").unwrap_or_else(|it| panic!("{it:?}"))
}

/// Returns the team of the other tests with that framework, and a third review `n` after the other
/// two.
fn world() -> World {
    world_with("")
}

/// Returns the same with more operations at the end.
fn world_with(more: &str) -> World {
    let mut world = World::from_story(&format!("{TEAM}\n n fay opens x open ben=restore\n{more}"));
    let pack = extended_pack();
    world.replace_op("x", |it| {
        if let ControlOp::CreateAssessment { framework, .. } = it {
            *framework = pack.hash();
        }
    });
    world.frameworks = vec![pack];
    world
}

pub(super) fn target(node_id: &str, option: &str) -> Setting {
    let target_level = (option != "-").then(|| TargetLevel::Option(node(option)));
    Setting::Target { node: node(node_id), target_level }
}

fn fact(number: &str) -> Setting {
    Setting::Fact { id: node("days_lost"), number: Some(number.parse().unwrap()) }
}

fn baselines(names: &[&str]) -> Setting {
    Setting::Baselines(names.iter().map(|it| node(it)).collect())
}

impl World {
    pub(super) fn sets(&mut self, who: &str, review: Option<&str>, setting: Setting) -> &mut Self {
        self.write_in_dossier(who, DossierEdit::Set { review: review.map(review_id), setting })
    }

    /// Lets two people change a setting concurrently.
    pub(super) fn sets_concurrently(
        &mut self,
        one: (&str, Setting),
        two: (&str, Setting),
    ) -> &mut Self {
        let review = Some(review_id("r"));
        self.writes_concurrently(
            [one, two].map(|(who, setting)| (who, DossierEdit::Set { review, setting })),
        )
    }
}

fn settings_text(settings: &ReviewSettings) -> String {
    let target_level = |level: &TargetLevel| match level {
        TargetLevel::Option(it) | TargetLevel::Rung(it) => it.to_string(),
    };
    let mut out: Vec<String> = Vec::new();
    out.extend(settings.baselines().iter().map(|it| format!("asks {it}")));
    out.extend(settings.facts().iter().map(|(id, it)| format!("{id}={it}")));
    out.extend(settings.targets().iter().map(|(node, it)| format!("{node}→{}", target_level(it))));
    out.join(" ")
}

/// Describes the settings of each review and of the next one, and the warnings.
fn all_settings_text(workspace: &Workspace) -> String {
    let mut out = String::new();
    for label in ["r", "q", "n"] {
        let review = &workspace.reviews[&review_id(label)];
        writeln!(out, "{label}: {}", settings_text(&review.settings)).unwrap();
    }
    let next = workspace.settings.get(&assessment_id()).map_or_default(settings_text);
    writeln!(out, "next: {next}").unwrap();
    for warning in &workspace.warnings {
        writeln!(out, "warning: {warning:?}").unwrap();
    }
    out
}

#[test]
fn a_setting_applies_to_its_review_and_later_ones() {
    let mut world = world();
    world.sets("fay", None, target("systems", "2"));
    world.sets("fay", Some("q"), target("systems", "3")).sets(
        "fay",
        Some("q"),
        target("restore", "4"),
    );
    world.sets("ana", Some("n"), target("restore", "-")).sets(
        "ana",
        Some("r"),
        baselines(&["short"]),
    );
    expect![[r"
        r: asks short systems→2
        q: asks short restore→4 systems→3
        n: asks short systems→3
        next: asks short systems→3
    "]]
    .assert_eq(&all_settings_text(&world.views("ben").snapshot(&has_every_key)));
}

#[test]
fn a_fact_applies_only_to_its_review() {
    let mut world = world();
    world.sets("fay", Some("q"), fact("5/2"));
    expect![[r"
        r: 
        q: days_lost=2.5
        n: 
        next: 
    "]]
    .assert_eq(&all_settings_text(&world.views("ben").snapshot(&has_every_key)));
}

#[test]
fn concurrent_settings_conflict_until_the_setting_is_made_again() {
    let mut world = world();
    world.sets_concurrently(("fay", target("restore", "3")), ("ana", target("restore", "4")));
    world.sets_concurrently(("fay", baselines(&["short"])), ("ana", baselines(&["short", "long"])));
    // Two equal targets are no conflict.
    world.sets_concurrently(("fay", target("joiners", "2")), ("ana", target("joiners", "2")));
    let conflicts = all_settings_text(&world.views("ben").snapshot(&has_every_key));
    assert_eq!(conflicts, all_settings_text(&world.views("cleo").snapshot(&has_every_key)));
    expect![[r"
        r: asks long asks short joiners→2 restore→3
        q: asks long asks short joiners→2 restore→3
        n: asks long asks short joiners→2 restore→3
        next: asks long asks short joiners→2 restore→3
    "]]
    .assert_eq(&conflicts);
    let settings =
        world.views("ben").snapshot(&has_every_key).reviews[&review_id("r")].settings.clone();
    let levels = |node_id: &str| {
        let setting = &settings.targets[&node(node_id)];
        let all = std::iter::once(&setting.now).chain(&setting.conflicting_values);
        all.map(|it| (it.value.clone().unwrap(), it.by.unwrap())).collect::<Vec<_>>()
    };
    let level = |option: &str| TargetLevel::Option(node(option));
    let fay = member("fay");
    let ana = member("ana");
    assert_eq!(levels("restore"), [(level("3"), fay), (level("4"), ana)]);
    assert_eq!(levels("joiners").len(), 1);
    let narrowed = settings.baselines.unwrap();
    let other = &narrowed.conflicting_values[0];
    assert_eq!((narrowed.now.by, other.by), (Some(ana), Some(fay)));
    assert_eq!(other.value, Some([node("short")].into()));
    world.sets("fay", Some("r"), target("restore", "3")).sets("ana", Some("r"), baselines(&[]));
    expect![[r"
        r: joiners→2 restore→3
        q: joiners→2 restore→3
        n: joiners→2 restore→3
        next: joiners→2 restore→3
    "]]
    .assert_eq(&all_settings_text(&world.views("ben").snapshot(&has_every_key)));
}

#[test]
fn respondents_can_not_change_settings() {
    let mut world = world();
    world.sets("ben", Some("r"), target("restore", "4"));
    let workspace = world.views("cleo").snapshot(&has_every_key);
    assert!(workspace.reviews[&review_id("r")].settings.is_empty());
    let refused =
        Warning::ChangeRefused { by: Some("ben".into()), why: ChangeRefusal::OnlyComments };
    assert_eq!(workspace.warnings, [refused]);
}

#[test]
fn a_baseline_narrows_the_questions_and_keeps_every_answer() {
    let mut world = world();
    world.answers("ben q restore=4 doors=1");
    let before = world.views("ana").snapshot(&has_every_key);
    world.sets("fay", Some("q"), baselines(&["short"]));
    let after = world.views("ana").snapshot(&has_every_key);
    let before = &before.reviews[&review_id("q")];
    let after = &after.reviews[&review_id("q")];
    let framework = extended_pack();
    let asked = |it: &Review| it.questions(&framework).len();
    assert_eq!((asked(before), asked(after)), (3, 1));
    assert_eq!(before.lanes, after.lanes, "no answer is lost");
    let mean = |it: &Review| it.result.as_ref().unwrap().dimensions[0].score.clone().unwrap();
    assert_eq!((mean(before).to_string(), mean(after).to_string()), ("2.5".into(), "4".into()));
    assert_ne!(before.fingerprint, after.fingerprint);
}

#[test]
fn a_missing_fact_leaves_the_tier_undetermined() {
    let mut world = world();
    world.answers("ben q restore=4 doors=4 joiners=4");
    let tier = |world: &World| {
        let workspace = world.views("ana").snapshot(&has_every_key);
        let result = workspace.reviews[&review_id("q")].result.clone().unwrap();
        result.tier.as_ref().map_or_else(
            || format!("{:?}", result.undetermined.as_ref().unwrap()),
            |it| it.name.clone(),
        )
    };
    assert_eq!(
        tier(&world),
        r#"UndeterminedRung { rung: "High", why: [NotCounted("days lost")], more: false }"#
    );
    world.sets("fay", Some("q"), fact("2"));
    assert_eq!(tier(&world), "High");
    world.sets("fay", Some("q"), fact("3"));
    assert_eq!(tier(&world), "Low");
}

#[test]
fn a_setting_that_was_taken_back_does_not_change_the_hash() {
    let mut plain = World::from_story(TEAM);
    plain.answers("ben q restore=4").agrees("fay", "3");
    let review = Arc::clone(&plain.views("ana").snapshot(&has_every_key).reviews[&review_id("q")]);
    plain.sets("fay", Some("q"), target("restore", "4")).sets(
        "fay",
        Some("q"),
        target("restore", "-"),
    );
    let again = Arc::clone(&plain.views("ana").snapshot(&has_every_key).reviews[&review_id("q")]);
    assert_eq!((&review.inputs_hash, &review.result), (&again.inputs_hash, &again.result));
}

#[test]
fn every_setting_changes_the_hash() {
    let world = world();
    let settings = [
        target("restore", "3"),
        target("restore", "4"),
        target("systems", "4"),
        Setting::Target { node: node("restore"), target_level: Some(TargetLevel::Rung(node("4"))) },
        baselines(&["short"]),
        baselines(&["short", "long"]),
        fact("1"),
        fact("2"),
    ];
    let mut hashes = BTreeSet::new();
    for setting in settings.iter().cloned() {
        let mut world = world.clone();
        world.sets("fay", Some("q"), setting);
        let workspace = world.views("ana").snapshot(&has_every_key);
        hashes.insert(workspace.reviews[&review_id("q")].inputs_hash.clone());
    }
    hashes.insert(
        world.views("ana").snapshot(&has_every_key).reviews[&review_id("q")].inputs_hash.clone(),
    );
    assert_eq!(hashes.len(), settings.len() + 1);
}

#[test]
fn settings_of_a_removed_review_apply_to_later_ones() {
    let mut world = world_with("z fay drops q\n");
    world.sets("fay", Some("q"), target("systems", "3"));
    let workspace = world.views("ben").snapshot(&has_every_key);
    assert!(!workspace.reviews.contains_key(&review_id("q")));
    assert_eq!(workspace.removed_reviews[&review_id("q")].title, "2026 H2");
    assert_eq!(settings_text(&workspace.reviews[&review_id("n")].settings), "systems→3");
}

#[test]
fn targets_of_an_imported_review_go_and_return_with_it() {
    let targets_after = |story: &str| {
        let mut world = world_with(story);
        world.replace_op("q", |it| {
            if let ControlOp::OpenReview { date, .. } = it {
                *date = Some(ReviewDate { day: Timestamp(0).date(), imported: true });
            }
        });
        world.sets("fay", None, target("systems", "2"));
        world.sets("fay", Some("q"), target("systems", "3"));
        let workspace = world.views("ben").snapshot(&has_every_key);
        [&workspace.reviews[&review_id("n")].settings, &workspace.settings[&assessment_id()]]
            .map(settings_text)
    };
    assert_eq!(targets_after("z fay drops q\n"), ["systems→2", "systems→2"]);
    assert_eq!(targets_after("z fay drops q\nzz fay restores q\n"), ["systems→3", "systems→3"]);
}
