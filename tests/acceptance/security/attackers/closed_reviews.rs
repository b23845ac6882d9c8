//! Attack on a closed, signed review: Mallory, a facilitator with a modified program, tries to
//! change its result.

use muster_base::ids::{EditId, NodeId, OptionId, ReviewId};
use muster_model::{
    content::{agreement::Agreement, edit::Edit},
    control::op::{ControlOp, Role, Secrecy},
    document::DossierEdit,
    snapshot::{Workspace, signing::SignOffProgress},
};
use muster_scoring::{
    answer::{
        AnswerValue,
        judgement::Decision,
        setting::{Setting, TargetLevel},
    },
    framework::Node,
};
use muster_world::{
    insider::{Insider, empty_finish},
    rng::SeededRng,
};

use super::{AttackScene, TestNode};

/// Returns the parts of a review that its signatures cover.
fn signed_result(node: &TestNode, review: ReviewId) -> (String, String) {
    let snapshot = node.snapshot();
    assert_eq!(snapshot.sign_offs[&review].progress(), SignOffProgress::Signed);
    let review = &snapshot.reviews[&review];
    (review.fingerprint.clone(), format!("{:?} {:?}", review.result, review.as_of))
}

/// Returns a question with a scale, and the options of that scale.
fn question(snapshot: &Workspace, review: ReviewId) -> (NodeId, Vec<OptionId>) {
    let framework = snapshot.framework_of(&snapshot.reviews[&review]).unwrap();
    let questions = framework.questions();
    let with_scale = |it: &&Node| framework.scale_of(it).is_some();
    let question = questions.into_iter().find(with_scale).unwrap();
    let options = &framework.scale_of(question).unwrap().options;
    (question.id.clone(), options.iter().map(|it| it.id.clone()).collect())
}

fn agreement(option: OptionId) -> Agreement {
    Agreement {
        value: Some(AnswerValue::Option(option)),
        decision: Decision::Agreed,
        reason: String::new(),
        dissent: Vec::new(),
        based_on: Vec::new(),
    }
}

/// Returns one edit of each kind that changes the result of an open review.
fn dossier_edits(review: ReviewId, question: &NodeId, option: OptionId) -> [DossierEdit; 5] {
    let baselines = || Setting::Baselines(["x".parse().unwrap()].into());
    let target = Setting::Target {
        node: question.clone(),
        target_level: Some(TargetLevel::Option(option.clone())),
    };
    let agree = |agreed| DossierEdit::Agree { review, question: question.clone(), agreed };
    [
        agree(Some(agreement(option))),
        agree(None),
        DossierEdit::Set { review: Some(review), setting: baselines() },
        DossierEdit::Set { review: None, setting: baselines() },
        DossierEdit::Set { review: Some(review), setting: target },
    ]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_facilitator_with_a_modified_program_changes_nothing_in_a_closed_review() {
    let scene = AttackScene::new(Secrecy::Blind).await;
    let AttackScene { ana, ben, review, workspace, .. } = &scene;
    let review = *review;
    let ana_address = ana.address().await;
    let mut mallory = scene.mallory().await;
    let snapshot = ana.snapshot();
    let member = |name: &str| snapshot.members.values().find(|it| it.name == name).unwrap().id;
    let mallory_id = member("Mallory");
    let ben_id = member("Ben");
    ana.edit(Edit::SetRole { member: mallory_id, role: Role::Facilitator }).await;
    for node in [ana, ben] {
        node.answer(review, "as it is").await;
        node.edit(Edit::Submit(review)).await;
    }
    ben.sync_with(ana).await;
    ana.edit(Edit::Reveal(review)).await;
    mallory.sync(&ana_address).await;
    let records_before_closing = mallory.records();

    let (question, options) = question(&snapshot, review);
    let low = options[1].clone();
    let high = options.last().unwrap().clone();
    ana.edit(Edit::Agree { review, agreed: vec![(question.clone(), Some(agreement(low)))] }).await;
    let fingerprint = ana.snapshot().reviews[&review].fingerprint.clone();
    ana.edit(Edit::Finish { review, fingerprint, note: String::new(), author: None }).await;
    ben.sync_with(ana).await;
    let before = signed_result(ana, review);
    mallory.sync(&ana_address).await;

    let assessment = snapshot.reviews[&review].assessment;
    let heads = vec![EditId::from_bytes([7; 32])];
    let ops = [
        ControlOp::Reveal { review, lanes: Vec::new() },
        empty_finish(review),
        ControlOp::DiscardCorrection { review },
        ControlOp::Assign {
            review,
            member: ben_id,
            add: Vec::new(),
            remove: vec![question.clone()],
        },
        ControlOp::Submit { review, heads, keeps_earlier: false },
    ];
    let edits = dossier_edits(review, &question, high);
    // Mallory writes all of this twice: first as if the closing weren't known, then with knowledge
    // of it.
    for knows_closing in [false, true] {
        let known = if knows_closing { mallory.records() } else { records_before_closing.clone() };
        let mut insider = Insider::new(&mallory.identity, *workspace, &known, SeededRng::new(5));
        let ops = ops.iter().cloned().flat_map(|it| insider.forge_op(it)).collect::<Vec<_>>();
        let edits = edits
            .iter()
            .flat_map(|it| insider.forge_dossier_edit(assessment, it))
            .collect::<Vec<_>>();
        assert_eq!((ops.len(), edits.len()), (5, 5));
        for written in ops.iter().chain(&edits) {
            assert_eq!(mallory.push(&ana_address, std::slice::from_ref(written)).await, None);
            assert_eq!(signed_result(ana, review), before, "knows of the closing: {knows_closing}");
        }
        ben.sync_with(ana).await;
        assert_eq!(signed_result(ben, review), before, "knows of the closing: {knows_closing}");
        mallory.sync(&ana_address).await;
    }
}
