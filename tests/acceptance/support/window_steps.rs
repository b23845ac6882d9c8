//! Steps that only the window offers, for scripts. `tests/system/window-step.sh` runs them, through
//! the window's own intents and use cases.

use std::{env, fs};

use muster_core::text::i18n::Locale;
use muster_model::{
    plan::{CommentOnAction, CompleteRoutine},
    review::CommentOnQuestion,
};
use muster_system::local_time::today;

use crate::{intake::status_requests, support::devices::Device};

#[test]
#[ignore = "a tool for scripts, which pass its arguments in MUSTER_STEP"]
fn take_window_step() {
    let arguments = env::var("MUSTER_STEP").unwrap();
    let mut arguments = arguments.lines();
    let device = Device::new(arguments.next().unwrap());
    let review = device.review();
    let assessment = review.assessment;
    match arguments.collect::<Vec<_>>()[..] {
        ["comment-on-question", id, text] => {
            let question = id.parse().unwrap();
            let text = text.to_owned();
            device.commit(&CommentOnQuestion { review: review.id, question, text });
        }
        ["comment-on-action", title, text] => {
            let action = device.action(title).id;
            device.commit(&CommentOnAction { assessment, action, text: text.to_owned() });
        }
        ["save-comments", file] => fs::write(file, comments(&device).join("\n")).unwrap(),
        ["add-routine", title] => device.add_offered_routine(title),
        ["complete-routine", title, figure] => {
            let routine = device.action(title).id;
            let figure = Some(figure.parse().unwrap());
            device.commit(&CompleteRoutine { assessment, routine, day: today(), figure });
        }
        ["ask-ben-for-status", file] => {
            fs::write(file, status_requests::ask(&device, Locale::English)).unwrap();
            status_requests::mark_as_sent(&device);
        }
        ref unknown => panic!("unknown step: {unknown:?}"),
    }
}

/// Returns the comments on all questions and actions as `author: text`, sorted.
pub(crate) fn comments(device: &Device) -> Vec<String> {
    let workspace = &device.snapshot().workspace;
    let on_questions = workspace.reviews.values().flat_map(|it| &it.dossier.comments);
    let actions = workspace.plans.values().flat_map(|it| it.actions.values());
    let on_actions = actions.flat_map(|it| &it.comments).map(|it| (it.by, &it.text));
    let mut all: Vec<String> = on_questions
        .map(|(_, by, _, text)| (*by, text))
        .chain(on_actions)
        .map(|(by, text)| format!("{}: {text}", workspace.members[&by.unwrap()].name))
        .collect();
    all.sort();
    all
}
