//! Law 14 in the window: a level that came with words counts only after they were in view, and what
//! was withdrawn doesn't come back.
//!
//! The lead drops generated replies, scrolls, presses whatever is blue and undoes, in a random
//! order. The test notes for itself which words were on the screen. `MUSTER_SERIES` sets the number
//! of reviews.

use std::{collections::BTreeSet, fs, path::PathBuf};

use egui_kittest::kittest::Queryable as _;
use muster_sync::node::workspace_folder;
use muster_world::rng::SeededRng;

use super::User;
use crate::{DEFAULT_SIZE, shows};

const GUESTS: [&str; 8] = ["Abe", "Bea", "Cal", "Dot", "Eli", "Fay", "Gus", "Hal"];
const STEPS: usize = 60;
/// Height of the bar with the blue button, which covers the end of the page.
const FOOTER: f32 = 40.0;

struct Reply {
    sender: &'static str,
    path: PathBuf,
    /// Words that no other reply has; `None` if it has only codes and levels.
    words: Option<String>,
    were_words_in_view: bool,
}

fn write_reply(mara: &User, sender: &'static str, rng: &mut SeededRng) -> Reply {
    let outbox = workspace_folder(&mara.data_dir(), mara.workspace().id).join("requests");
    let request = fs::read_to_string(outbox.join(format!("{sender}.eml"))).unwrap();
    let code = request.split(['[', ']']).nth(1).unwrap();
    let words = format!("that is only the aim of {sender}");
    let levels = format!("T6: {}\nT5: {}", 1 + rng.below(5), 1 + rng.below(5));
    let story = "We talked it over in the team.\n\nIt took a while.\n\n".repeat(rng.below(20));
    let text = match rng.below(5) {
        0 => levels,
        1 => format!("{levels}, {words}"),
        2 => format!("Careful, {words}.\n\n{levels}"),
        3 => format!("{levels}\n\n{story}But {words}."),
        _ => format!("{story}{levels}\n\nRegards\n{sender}\n\nPS: {words}"),
    };
    let path = mara.data_dir().with_file_name(format!("{sender}.eml"));
    fs::write(&path, format!("From: {sender}@example.com\nSubject: Re: {code}\n\n{text}\n"))
        .unwrap();
    Reply { sender, path, words: text.contains(&words).then_some(words), were_words_in_view: false }
}

fn note_words_in_view(mara: &User, replies: &mut [Reply]) {
    for reply in replies {
        let Some(words) = &reply.words else { continue };
        let mut labels = mara.window.query_all_by_label_contains(words);
        reply.were_words_in_view |=
            labels.any(|it| (0.0..DEFAULT_SIZE.y - FOOTER).contains(&it.rect().center().y));
    }
}

fn guests_with_answers(mara: &User) -> BTreeSet<String> {
    let workspace = mara.workspace();
    let lanes = &workspace.current_review().unwrap().lanes;
    let answered = lanes
        .iter()
        .filter(|(_, lane)| lane.answers.values().any(|answer| answer.now.answer.is_some()));
    answered.map(|(id, _)| workspace.members[id].name.clone()).collect()
}

/// Plays one review. Returns the number of replies with words that were recorded.
fn play(seed: u64) -> usize {
    let mut rng = SeededRng::new(seed);
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    let people = GUESTS.map(|name| format!("{name}, Head of IT, {name}@example.com"));
    mara.type_into("Paste names and addresses", &people.join("\n"));
    mara.give_names();
    mara.click_each(&["Email", "Add and ask"]);
    mara.wait("the drafts", |it| shows(it, "Options"));
    mara.click("Close");
    let mut replies = GUESTS.map(|name| write_reply(&mara, name, &mut rng));
    let mut withdrawn = BTreeSet::new();
    let mut recorded_with_words = BTreeSet::new();
    for step in 0..STEPS {
        let is_on_page = shows(&mara.window, "Back to Collect");
        let mut may_undo = false;
        let before = guests_with_answers(&mara);
        match rng.below(8) {
            0..=3 if is_on_page => {
                mara.turn_wheel([-250.0, -250.0, -90.0, 250.0][rng.below(4)]);
                for _ in 0..8 {
                    mara.window.step();
                    note_words_in_view(&mara, &mut replies);
                }
            }
            4 | 5 if is_on_page => {
                if let Some(button) = mara.blue_button() {
                    mara.click(&button);
                    may_undo = true;
                }
            }
            _ => {
                let count = 1 + rng.below(3);
                let paths: Vec<_> =
                    (0..count).map(|_| replies[rng.below(GUESTS.len())].path.clone()).collect();
                muster_window_tests::drop_files(&mut mara.window, &paths);
            }
        }
        mara.wait("the page", |_| true);
        let recorded = guests_with_answers(&mara);
        for reply in replies.iter().filter(|it| recorded.contains(it.sender)) {
            let place = format!("seed {seed}, step {step}, {}", reply.sender);
            assert!(reply.words.is_none() || reply.were_words_in_view, "unread: {place}");
            assert!(!withdrawn.contains(reply.sender), "came back: {place}");
            recorded_with_words.extend(reply.words.clone());
        }
        note_words_in_view(&mara, &mut replies);
        if may_undo && recorded != before && rng.below(2) == 0 {
            mara.click("Undo");
            mara.wait("the page", |_| true);
            assert_eq!(guests_with_answers(&mara), before, "seed {seed}, step {step}");
            withdrawn.extend(recorded.difference(&before).cloned());
            note_words_in_view(&mara, &mut replies);
        }
    }
    recorded_with_words.len()
}

#[test]
fn no_blue_button_records_a_level_whose_words_were_not_in_view_or_that_was_withdrawn() {
    let count = std::env::var("MUSTER_SERIES").map_or(2, |it| it.parse().unwrap());
    assert!((0..count).map(play).sum::<usize>() > 0, "no reply with words was recorded");
}
