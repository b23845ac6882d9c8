//! Tests of translations in the window: switching, longer texts, and leftovers in English.

use std::sync::Arc;

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_base::{ids::EnvelopeId, time::Timestamp};
use muster_core::{
    navigation::screen::Screen,
    text::i18n::{self, LanguageSetting, Locale, SystemLocale},
};
use muster_model::control::{
    ReviewState,
    fold::RejectReason,
    history_event::{EventKind, HistoryEvent, HistoryLine},
    op::Secrecy,
};
use muster_scoring::framework::shipped_frameworks;
use muster_window::{
    app::App,
    command::{Effect, WindowCommand},
    state::settings::{SettingChange, WindowSettings},
};

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits, draw_app,
    fake_node::{self, FakeNode},
    go_to, open, open_sized, open_workspace, press, shows,
    test_review::TestReview,
};

#[test]
fn the_language_is_switched_immediately_and_saved() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("window.json");
    let fake_node = FakeNode::new(fake_node::several_workspaces());
    let app = App::new(Box::new(fake_node), Some(file.clone()));
    let mut window = draw_app(app, DEFAULT_SIZE);
    go_to(&mut window, Screen::Settings);
    press(&mut window, "Deutsch");
    assert!(shows(&window, "Einstellungen"));
    assert!(shows(&window, "Hoch"));
    open_workspace(&mut window, 1);
    super::press_anywhere(&mut window, " von 6 Geräten");
    assert!(shows(&window, "2 Änderungen werden später gesendet"));
    super::press_key(&mut window, egui::Key::Escape);
    assert_eq!(WindowSettings::read(&file).0.language, LanguageSetting::Chosen(Locale::German));
    go_to(&mut window, Screen::Settings);
    press(&mut window, "English");
    assert!(shows(&window, "Settings"));
}

#[test]
fn frameworks_and_results_follow_the_language_of_the_window() {
    let test_review =
        TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3).priya_disagrees(1);
    let english = Arc::clone(&test_review.framework);
    let german = english.in_language("de");
    let (mut window, _) = open_sized(test_review.node_state(), egui::vec2(1280.0, 3000.0));
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    let question = &english.questions()[0].text;
    let dimension = &english.dimensions()[0].text;
    let tier = &english.pack().ladders[0].rungs[1].name;
    for (language, shown_framework) in [
        (LanguageSetting::Chosen(Locale::German), &german),
        (LanguageSetting::Chosen(Locale::English), &english),
        (LanguageSetting::Chosen(Locale::German), &german),
    ] {
        window.state_mut().push_effect(Effect::ChangeSetting(SettingChange::Language(language)));
        for (screen, text) in [
            (Screen::Answer, question),
            (Screen::Discuss, question),
            (Screen::Result, dimension),
            (Screen::Result, tier),
        ] {
            window.state_mut().state_mut().question = "leadership.ownership".parse().ok();
            go_to(&mut window, screen);
            for framework in [&english, &german] {
                let found: Vec<_> =
                    window.query_all_by_label_contains(framework.localized(text)).collect();
                let shown = !found.is_empty();
                let expected = Arc::ptr_eq(framework, shown_framework);
                assert_eq!(
                    shown,
                    expected,
                    "{language:?} {screen:?}: {} in {found:?}",
                    framework.localized(text)
                );
            }
        }
    }
}

#[test]
fn keys_are_written_as_on_the_keyboard_of_the_language() {
    let keys = || WindowCommand::Undo.label().keys.unwrap().text();
    assert_eq!(keys(), "Ctrl+Z");
    assert_eq!(i18n::with_locale(Locale::German, keys), "Strg+Z");
}

#[test]
fn no_two_commands_share_a_title_in_any_language() {
    for locale in [Locale::German, Locale::Pseudo] {
        let titles =
            || WindowCommand::all().into_iter().map(|it| it.label().title).collect::<Vec<_>>();
        let mut titles = i18n::with_locale(locale, titles);
        let count = titles.len();
        titles.sort_unstable();
        titles.dedup();
        assert_eq!(titles.len(), count, "{locale:?}");
    }
}

/// Opens a workspace on `screen` with the window in `locale`.
fn open_in_locale(locale: Locale, screen: Screen, size: egui::Vec2) -> Harness<'static, App> {
    let (mut window, _) = open_sized(fake_node::several_workspaces(), size);
    let state = window.state_mut().state_mut();
    state.system_locale = SystemLocale { forced: Some(locale), ..SystemLocale::default() };
    state.open(fake_node::workspace_id(1));
    state.go(screen);
    window.run();
    window
}

/// Pages that are translated.
const PAGES: &[Screen] = &[
    Screen::Welcome,
    Screen::Home,
    Screen::Settings,
    Screen::Answer,
    Screen::Plan,
    Screen::NewReview,
    Screen::Discuss,
    Screen::Join,
    Screen::Result,
    Screen::Collect,
    Screen::Conflicts,
];

#[test]
fn longer_translations_fit_a_small_window_on_every_page() {
    for size in SMALL_SIZES {
        for locale in [Locale::German, Locale::Pseudo] {
            for screen in PAGES {
                assert_fits(&open_in_locale(locale, *screen, size));
            }
        }
    }
}

#[test]
fn every_button_of_a_page_is_translated() {
    // Buttons that are named after content of the user.
    const USER_CONTENT: [&str; 2] = ["Northwind", "Harbour"];
    for screen in PAGES {
        let window = open_in_locale(Locale::Pseudo, *screen, DEFAULT_SIZE);
        let buttons = window.query_all(By::new().predicate(|it| it.role() == Role::Button));
        for button in buttons {
            let name = button.accesskit_node().label().unwrap_or_default();
            let is_user_content = USER_CONTENT.iter().any(|it| name.starts_with(it));
            // The pseudo-language puts translated texts in brackets.
            assert!(is_user_content || name.contains('['), "{screen:?}: {name}");
        }
    }
}

/// Phrases of English sentences that `muster_model` generates. Users and frameworks don't use them.
const MODEL_PHRASES: &[&str] = &[
    " at least 2",
    " at least 3",
    " at least “",
    "nothing here applies",
    "not answered",
    "not met:",
    "can't be judged",
    " of the questions",
    "missing answers count",
    "no value",
    "ean of ",
    "edian of ",
    "lowest of ",
    "below:",
    "everywhere",
    "rounded ",
    "nothing is answered yet",
    "the lowest tier",
    "this framework has no tiers",
    "set up the organisation",
    "opened the review",
    "marked their",
    "ended collecting in “",
    "joined",
    "asked to sign",
    "collecting has already ended",
    "no effect",
];

#[test]
fn no_page_in_german_shows_a_sentence_of_the_model_in_english() {
    // Phrases that occur in English framework texts can't be checked.
    let framework_texts: String = shipped_frameworks()
        .iter()
        .map(|it| String::from_utf8(it.canonical_bytes()).unwrap())
        .collect();
    let phrases: Vec<&str> =
        MODEL_PHRASES.iter().copied().filter(|it| !framework_texts.contains(it)).collect();
    assert!(phrases.len() > 16, "{phrases:?}");
    let mut checked = 0;
    for state in [ReviewState::Open, ReviewState::Revealed, ReviewState::Closed] {
        let mut test_review = TestReview::begin(Secrecy::Open, state)
            .answer_all(3)
            .priya_disagrees(5)
            .target("staffing", 4, &[]);
        let event = |name: &str, kind| HistoryEvent { who: Some(name.to_owned()), kind };
        let review = || Some("2026 H2".to_owned());
        let reject_reason = Some(RejectReason::AlreadyRevealed);
        for (what, reject_reason) in [
            (event("Mara Okafor", EventKind::OpenedReview("2026 H2".to_owned())), None),
            (event("Jonas Weber", EventKind::Submitted(review())), None),
            (event("Mara Okafor", EventKind::Revealed(review())), reject_reason),
        ] {
            let at = Timestamp(fake_node::NOW.0 - 120_000);
            Arc::make_mut(&mut test_review.workspace.events).push(HistoryLine {
                op: EnvelopeId::from_bytes([9; 32]),
                device: test_review.workspace.device,
                at,
                by: test_review.workspace.me,
                what,
                reject_reason,
            });
        }
        let node_state = test_review.node_state();
        for screen in PAGES {
            let (mut window, _) = open_sized(node_state.clone(), egui::vec2(1280.0, 3000.0));
            let state = window.state_mut().state_mut();
            state.system_locale =
                SystemLocale { forced: Some(Locale::German), ..SystemLocale::default() };
            state.open(fake_node::workspace_id(1));
            state.go(*screen);
            window.run_steps(4);
            window.key_press(egui::Key::F4);
            window.run_steps(4);
            for node in window.query_all(By::new().predicate(|_| true)) {
                let text = node.accesskit_node().label().or_else(|| node.accesskit_node().value());
                let text = text.unwrap_or_default();
                checked += 1;
                let found = phrases.iter().find(|it| text.contains(**it));
                assert_eq!(found, None, "{screen:?}: {text}");
            }
        }
    }
    assert!(checked > 2_000, "the pages have content");
}

#[test]
fn the_default_language_is_english() {
    let (window, _) = open(fake_node::several_workspaces());
    assert!(shows(&window, "Organisations and sites"));
}

#[test]
fn a_long_title_does_not_overlap_the_buttons_beside_it() {
    let (mut window, _) = open_sized(fake_node::several_workspaces(), egui::vec2(640.0, 480.0));
    window.state_mut().state_mut().settings.language = LanguageSetting::Chosen(Locale::German);
    go_to(&mut window, Screen::Home);
    // The sidebar has the same word in smaller letters.
    let rects = window.query_all_by_label("Start").map(|it| it.rect());
    let title = rects.max_by(|a, b| a.height().total_cmp(&b.height())).unwrap();
    let button = window.get_by_label("Organisation anlegen").rect();
    assert!(!title.intersects(button), "{button:?} overlaps {title:?}");
}
