//! The rule of a blind review: nothing that the user sees depends on other people's levels and
//! notes.

use egui_kittest::kittest::{By, NodeT as _, Queryable as _};
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{
        LaneAccess, Workspace,
        visible::{Reading, Seal, Visible},
    },
};
use muster_scoring::answer::Answer;
use muster_sync::node::state::NodeState;

use super::{
    fake_node::workspace_id,
    open, open_workspace,
    test_review::{JONAS, LI_NA, MARA, TestReview, level, node_id},
};

const QUESTION: &str = "leadership.ownership";

/// Returns two states of a facilitator who has all keys and is still answering. Only the others'
/// answers differ.
fn twins() -> [NodeState; 2] {
    [(1, "quince"), (5, "walnut")].map(|(chosen, note)| {
        let mut test = TestReview::begin(Secrecy::Blind, ReviewState::Open)
            .target("staffing", 4, &[])
            .answer(MARA, QUESTION, level(1));
        for question in [QUESTION, "staffing.capacity"] {
            for person in [JONAS, LI_NA] {
                test = test.answer(
                    person,
                    question,
                    Answer { note: note.to_owned(), ..level(chosen) },
                );
            }
        }
        for lane in test.review.lanes.values_mut().filter(|it| it.access == LaneAccess::Sealed) {
            lane.access = LaneAccess::Readable;
        }
        test.review.sealed = false;
        note.clone_into(&mut test.review.inputs_hash);
        test.node_state()
    })
}

fn assert_same(pair: &[Visible; 2], seal: Seal) {
    assert_eq!(pair[0], pair[1]);
    let [first, second] = pair.each_ref().map(|it| it.current_review().unwrap());
    // The comparison above skips derived values.
    assert_eq!(*first.disagreements, *second.disagreements);
    assert_eq!(*first.firmness, *second.firmness);
    assert_eq!(pair[0].reading(first), Err(seal));
    assert_eq!(first.answer_of(pair[0].me.unwrap(), &node_id(QUESTION)), Some(&level(1)));
}

#[test]
fn the_visible_data_depends_on_others_only_for_a_user_who_reads_early() {
    let published = twins().map(|it| it.workspaces[&workspace_id(1)].workspace.clone());
    assert_same(&published, Seal::AnswerFirst);
    assert_same(&published.each_ref().map(|it| it.read_early(|_| false)), Seal::AnswerFirst);

    let early = published.map(|it| it.read_early(|_| true));
    assert!(early[0] != early[1] && *early[0] == *early[0].unredacted());
    assert_eq!(early[0].reading(early[0].current_review().unwrap()), Ok(Reading::Early));

    let in_files = early.map(|it| Visible::for_others(Workspace::clone(&it)).read_early(|_| true));
    assert_same(&in_files, Seal::UntilReveal);
}

#[test]
fn no_screen_depends_on_the_answers_of_others() {
    let mut windows = twins().map(open);
    for (window, _) in &mut windows {
        open_workspace(window, 1);
    }
    for screen in Screen::ALL {
        let [first, second] = windows.each_mut().map(|(window, _)| {
            let state = window.state_mut().state_mut();
            state.go(screen);
            state.details = true;
            state.question = Some(node_id(QUESTION));
            window.run_steps(3);
            let widgets = window.query_all(By::new().predicate(|_| true));
            let texts =
                widgets.map(|it| (it.accesskit_node().label(), it.accesskit_node().value()));
            texts.collect::<Vec<_>>()
        });
        assert_eq!(first, second, "{screen:?}");
    }
}
