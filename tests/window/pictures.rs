//! Compares the main pages, drawn from fixed data, with `tests/pictures`. `UPDATE_EXPECT=1` updates
//! the pictures.

use std::{env, path::Path};

use egui::{Shape, Vec2, epaint::ClippedShape, vec2};
use egui_kittest::Harness;
use muster_core::{
    navigation::screen::Screen,
    text::i18n::{LanguageSetting, Locale},
};
use muster_model::control::{ReviewState, op::Secrecy};
use muster_sync::node::state::delivery::DeliveryStage;
use muster_window::{
    app::App,
    state::settings::WindowSettings,
    theme::{self, Appearance, Contrast},
};
use muster_window_tests::Picture;

use super::{
    DEFAULT_SIZE, devices, fake_node, open_sized, open_workspace_on, plan, press, result_questions,
    test_review::{JONAS, MARA, TestReview, level},
};

const PAGES: [Screen; 5] =
    [Screen::Collect, Screen::Answer, Screen::Discuss, Screen::Result, Screen::Plan];

fn open_page(screen: Screen, size: Vec2, adjust: fn(&mut WindowSettings)) -> Harness<'static, App> {
    let node_state = if screen == Screen::Welcome {
        fake_node::node_state(Vec::new())
    } else if matches!(screen, Screen::Collect | Screen::Answer) {
        TestReview::begin(Secrecy::Open, ReviewState::Open)
            .answer(MARA, "leadership.ownership", level(3))
            .answer(JONAS, "staffing.capacity", level(2))
            .node_state()
    } else {
        plan::test_review().node_state()
    };
    let (mut window, _) = open_sized(node_state, size);
    window.ctx.set_fonts(theme::fonts());
    adjust(&mut window.state_mut().state_mut().settings);
    if screen != Screen::Welcome {
        open_workspace_on(&mut window, screen);
    }
    window.run();
    window
}

/// Compares each of `screens` with its picture, whose name ends in `suffix`.
fn check(screens: &[Screen], suffix: &str, size: Vec2, adjust: fn(&mut WindowSettings)) {
    let pages = screens.iter().map(|it| (format!("{it:?}{suffix}"), open_page(*it, size, adjust)));
    check_windows(pages);
}

/// Compares each window with the picture of the given name.
fn check_windows(windows: impl IntoIterator<Item = (String, Harness<'static, App>)>) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let mut changed = Vec::new();
    for (name, window) in windows {
        let picture = Picture::render(&window.ctx, window.output().shapes.clone());
        let name = format!("{name}.png").to_lowercase();
        let expected = root.join("tests/pictures").join(&name);
        if Picture::load(&expected).is_some_and(|it| it.looks_like(&picture)) {
            continue;
        }
        if env::var_os("UPDATE_EXPECT").is_some() {
            picture.save(&expected);
        } else {
            picture.save(&root.join(".ci/out").join(&name));
            changed.push(name);
        }
    }
    assert!(changed.is_empty(), "{changed:?} in .ci/out differ from tests/pictures");
}

#[test]
fn the_devices_and_the_last_page_look_as_in_their_pictures() {
    let open = |state, screen| {
        let (mut window, _) = open_sized(state, DEFAULT_SIZE);
        window.ctx.set_fonts(theme::fonts());
        open_workspace_on(&mut window, screen);
        window
    };
    let mut list = open(devices::collecting(Secrecy::Open), Screen::Collect);
    press(&mut list, "Same result on 2 of 4 devices");
    let waiting = devices::respondent(ReviewState::Open, Some(DeliveryStage::Saved));
    check_windows(vec![
        ("devices".to_owned(), list),
        ("last-page".to_owned(), open(waiting, Screen::Answer)),
    ]);
}

#[test]
fn pages_look_as_in_their_pictures() {
    check(&PAGES, "", DEFAULT_SIZE, |_| {});
    check(&[Screen::Welcome, Screen::Home], "", DEFAULT_SIZE, |_| {});
    let mut window = open_page(Screen::Collect, DEFAULT_SIZE, |_| {});
    super::open_sync_dialog(&mut window);
    check_windows(Some(("exchange".to_owned(), window)));
}

#[test]
fn the_explanations_of_a_result_look_as_in_their_pictures() {
    let open = |size, adjust: fn(&mut WindowSettings), button| {
        let (mut window, _) = open_sized(result_questions::second_review(), size);
        window.ctx.set_fonts(theme::fonts());
        adjust(&mut window.state_mut().state_mut().settings);
        open_workspace_on(&mut window, Screen::Result);
        super::press_anywhere(&mut window, button);
        window.run();
        window
    };
    let narrow = vec2(720.0, 640.0);
    let dark: fn(&mut WindowSettings) = |it| it.appearance = Appearance::Dark;
    let mut paragraph = open(narrow, dark, "Show Leadership");
    super::press_anywhere(&mut paragraph, "Write a paragraph for the report");
    paragraph.run();
    check_windows(vec![
        ("paragraph-narrow-dark".to_owned(), paragraph),
        ("why".to_owned(), open(DEFAULT_SIZE, |_| {}, "Why this tier")),
        ("why-narrow-dark".to_owned(), open(narrow, dark, "Why this tier")),
        ("dimension".to_owned(), open(DEFAULT_SIZE, |_| {}, "Show Leadership")),
        ("dimension-narrow-dark".to_owned(), open(narrow, dark, "Show Leadership")),
    ]);
}

#[test]
fn the_dialog_that_adds_people_looks_as_in_its_pictures() {
    let list = "Ida Berg, Chief Financial Officer, ida@example.com\nBen Adler, Head of IT\n\
        Omar Said <omar@example.com>\nSue Park, Warehouse Manager, sue@example.com";
    let open = |size, language| {
        let mut window = open_page(Screen::Collect, size, |_| {});
        super::invite::enter_people(&mut window, list);
        window.state_mut().state_mut().settings.language = language;
        window.run();
        window
    };
    let narrow = vec2(720.0, 640.0);
    check_windows(vec![
        ("add-people".to_owned(), open(DEFAULT_SIZE, LanguageSetting::Chosen(Locale::English))),
        (
            "add-people-narrow-german".to_owned(),
            open(narrow, LanguageSetting::Chosen(Locale::German)),
        ),
    ]);
}

#[test]
fn the_files_of_a_package_look_as_in_their_pictures() {
    let open = |size, adjust: fn(&mut WindowSettings)| {
        let (mut window, _) = open_sized(super::attached_files::review_with_attachments(), size);
        window.ctx.set_fonts(theme::fonts());
        open_workspace_on(&mut window, Screen::Result);
        for button in ["Share", "Package for an auditor"] {
            super::press_anywhere(&mut window, button);
        }
        adjust(&mut window.state_mut().state_mut().settings);
        window.run();
        window
    };
    let narrow = open(vec2(720.0, 640.0), |it| {
        it.appearance = Appearance::Dark;
        it.language = LanguageSetting::Chosen(Locale::German);
    });
    check_windows(Some(("package-narrow-dark-german".to_owned(), narrow)));
    check_windows(Some(("package".to_owned(), open(DEFAULT_SIZE, |_| {}))));
}

#[test]
fn narrow_dark_pages_look_as_in_their_pictures() {
    check(&PAGES, "-narrow-dark", vec2(720.0, 640.0), |it| it.appearance = Appearance::Dark);
}

#[test]
fn large_text_in_high_contrast_looks_as_in_its_pictures() {
    check(&[Screen::Answer, Screen::Result], "-large", DEFAULT_SIZE, |it| {
        it.text_percent = 150;
        it.contrast = Contrast::High;
    });
}

#[test]
fn a_missing_headline_is_noticed() {
    let window = open_page(Screen::Result, DEFAULT_SIZE, |_| {});
    let mut shapes = window.output().shapes.clone();
    let complete = Picture::render(&window.ctx, shapes.clone());
    let line_height = |it: &ClippedShape| {
        let Shape::Text(text) = &it.shape else { return 0.0 };
        text.galley.rows[0].height()
    };
    let headline = shapes.iter_mut().max_by(|a, b| line_height(a).total_cmp(&line_height(b)));
    headline.unwrap().shape = Shape::Noop;
    assert!(!Picture::render(&window.ctx, shapes).looks_like(&complete));
}
