//! Tests of data that a later version or a modified program writes.

use std::collections::BTreeMap;

use muster_base::ids::{EditId, StreamId};
use muster_model::{
    control::op::ControlOp,
    document::DossierEdit,
    intent::{Caution, Intent as _, IntentContext},
    review::SignOff,
    rights::Permission,
    snapshot::signing::{MissingInput, SignatureStatus},
};
use muster_scoring::score::{Rating, StoredResult};
use serde_json::{Value, json};

use super::*;
use crate::{
    format::{
        envelope::{EnvelopeKind, edit_list},
        keys::KEYS_STREAM,
    },
    replica::receive::framework_packs::split_pack,
};

/// Two owners in an open review. Ana has answered, and Ben has the other program.
struct Team {
    ana: Replica,
    ben: Replica,
    review: ReviewId,
}

impl Team {
    fn new() -> Self {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let people = [member_id(&mut ana), member_id(&mut ben)];
        ana.commit_edit(Edit::SetRole { member: people[1], role: Role::Owner }, NOW).unwrap();
        let review = open_review(&mut ana, Secrecy::Open, &people);
        answer_all(&mut ana, review, 3);
        send_records(&mut ana, &mut ben);
        Self { ana, ben, review }
    }

    fn write(&mut self, kind: EnvelopeKind, stream: StreamId, payload: &[u8]) {
        let review = self.review;
        let me = member_id(&mut self.ben);
        let written = self.ben.in_transaction(|it| {
            let key = if kind == EnvelopeKind::Lane {
                it.lane_key(review, me, NOW, &mut Vec::new())?
            } else if kind == EnvelopeKind::Keys {
                SealingKey::public(it.workspace)
            } else {
                it.key_for_operations(NOW)?
            };
            it.write_envelope(kind, stream, &key, payload)
        });
        written.unwrap();
    }

    fn write_edit(&mut self, kind: EnvelopeKind, edit: &[u8]) {
        let stream = if kind == EnvelopeKind::Lane {
            StreamId::lane(self.review, member_id(&mut self.ben))
        } else {
            StreamId::dossier(self.ben.control().reviews[&self.review].assessment)
        };
        self.write(
            kind,
            stream,
            &edit_list::encode(stream, self.ben.identity.device_id(), &[edit]),
        );
    }

    fn write_entry(&mut self, kind: EnvelopeKind, key: &str, text: &str) {
        let edit = (Vec::<EditId>::new(), 1_u32, NOW, BTreeMap::from([(key, text)]));
        self.write_edit(kind, &postcard::to_vec(&edit).unwrap());
    }

    /// Writes an operation from its number and fields.
    fn write_operation(&mut self, op: impl serde::Serialize) {
        let body = postcard::to_vec(&(self.ben.control().next_parents(), NOW, op)).unwrap();
        self.write(EnvelopeKind::Control, StreamId::CONTROL, &body);
    }

    /// Opens a review with the first shipped pack after `change`.
    fn open_with_pack(&mut self, change: impl FnOnce(&mut Value)) {
        let shipped = framework::shipped_frameworks()[0].canonical_bytes();
        let mut pack: Value = serde_json::from_slice(&shipped).unwrap();
        change(&mut pack);
        pack.sort_all_objects();
        let bytes = serde_json::to_vec(&pack).unwrap();
        let framework = framework::canonical::hash(&bytes);
        for part in split_pack(framework, &bytes) {
            self.write(EnvelopeKind::Pack, StreamId::PACKS, &part);
        }
        let create =
            ControlOp::CreateAssessment { framework, title: "Later".into(), scope: String::new() };
        let assessment = AssessmentId::of_op(self.ben.commit_op(create, NOW).unwrap());
        self.review = open_directly(&mut self.ben, assessment);
    }

    /// Returns Ana's snapshot with everything that Ben wrote.
    fn receive(&mut self) -> Workspace {
        let new = self.ben.drain_new_envelopes();
        let (records, _) = self.ben.read_records(&new, usize::MAX).unwrap();
        self.ana.accept_records(&records).unwrap();
        self.ana.snapshot()
    }

    /// Returns the number of Ben's entries that Ana's device names.
    fn count_unreadable(&mut self) -> usize {
        let shown = self.receive();
        let all = &shown.compatibility.unreadable;
        assert!(all.iter().all(|it| it.by == "Ben"));
        all.iter().map(|it| it.count).sum()
    }

    fn conclusion(&mut self) -> [Edit; 3] {
        let review = self.review;
        let fingerprint = self.receive().reviews[&review].fingerprint.clone();
        [
            Edit::Reveal(review),
            Edit::CloseReview(review),
            Edit::SignOff { review, fingerprint, note: String::new() },
        ]
    }

    fn assert_needs_newer_program(&mut self) {
        let shown = self.receive();
        let review = &shown.reviews[&self.review];
        assert!(review.result.is_none() && review.fingerprint.is_empty());
        for permission in [Permission::Reveal, Permission::SignOff, Permission::CloseReview] {
            assert_eq!(shown.may(permission(self.review)), Err(Refusal::NeedsNewerMuster));
        }
        for edit in self.conclusion() {
            assert_eq!(refusal(self.ana.commit_edit(edit, NOW)), Refusal::NeedsNewerMuster);
        }
    }
}

/// Opens a review without the checks of an edit.
fn open_directly(replica: &mut Replica, assessment: AssessmentId) -> ReviewId {
    let title = "Other".to_owned();
    let secrecy = Secrecy::Open;
    let assignments = Vec::new();
    let open =
        ControlOp::OpenReview { assessment, title, secrecy, due: None, assignments, date: None };
    ReviewId::of_op(replica.commit_op(open, NOW).unwrap())
}

/// Lets `write` add unreadable data as Ben, and checks that it blocks signing only while he is a
/// facilitator. `write` calls its second argument after each item.
fn assert_rule(write: impl Fn(&mut Team, &mut dyn FnMut(&mut Team, &str))) {
    let mut team = Team::new();
    let mut count = 0;
    write(&mut team, &mut |team, what| {
        count += 1;
        assert_eq!(team.count_unreadable(), count, "{what}");
    });
    team.ana.rebuild_state().unwrap();
    assert_eq!(team.count_unreadable(), count);
    team.ben.commit_edit(Edit::SetDue { review: team.review, due: Some(NOW.date()) }, NOW).unwrap();
    let workspace = &team.receive();
    assert!(only_review(workspace).due.is_some(), "later operations are read");
    let update = Refusal::UpdateToSign { by: "Ben".to_owned() };
    assert_eq!(workspace.may(Permission::CloseReview(team.review)), Err(update.clone()));
    assert_eq!(refusal(team.ana.commit_edit(Edit::CloseReview(team.review), NOW)), update);
    let demotion = Edit::SetRole { member: member_id(&mut team.ben), role: Role::Respondent };
    team.ana.commit_edit(demotion, NOW).unwrap();
    assert_eq!(team.count_unreadable(), count);
    let conclusion = team.conclusion();
    team.ana.commit_edits(conclusion.into(), NOW).unwrap();
}

/// Returns `template` as it is, and once for each place where it has something unknown instead. `^`
/// stands before the name of a variant, and `+` where a field can be added.
fn variations(template: &str) -> (String, Vec<String>) {
    let plain = |text: &str| text.replace(['^', '+'], "");
    let unknown = template.match_indices(['^', '+']).map(|(at, mark)| {
        let (before, after) = template.split_at(at);
        plain(&[before, if mark == "^" { "new-" } else { r#""new":1,"# }, after].concat())
    });
    (plain(template), unknown.collect())
}

/// Checks entries, each of which is a line with a key, a space and a text.
fn assert_rule_for_entries(kind: EnvelopeKind, templates: &str) {
    assert_rule(|team, is_counted| {
        let templates = templates
            .replace("REVIEW", &json!(team.review).to_string())
            .replace("ID", &json!(member_id(&mut team.ben)).to_string())
            .replace("DAY", r#""2026-01-10""#);
        for (known, unknown) in templates.trim().lines().map(|it| variations(it.trim())) {
            let (key, text) = known.split_once(' ').unwrap();
            team.write_entry(kind, key, text);
            for line in unknown {
                let (key, text) = line.split_once(' ').unwrap();
                team.write_entry(kind, key, text);
                is_counted(team, &line);
            }
        }
    });
}

#[test]
fn unknown_variants_and_fields_of_answers_are_counted() {
    assert_rule_for_entries(
        EnvelopeKind::Lane,
        r#"
        staffing.roles null
        staffing.roles {"replaces_sealed":["0101010101010101010101010101010101010101010101010101010101010101"]}
        staffing.roles {+"value":{"^option":"level1"},"basis":"^documented"}
        staffing.roles {"value":{"not-applicable":{+"reason":"none"}},"note":"","basis":{"^tested":DAY}}
        staffing.roles {"value":"^dont-know","recording":{+"route":"^mail","by":ID,"date":DAY,"sent":null}}
    "#,
    );
    assert_rule(|team, is_counted| {
        let text = r#"{"value":"dont-know","evidence":["muster-evidence/2 {}"]}"#;
        team.write_entry(EnvelopeKind::Lane, "staffing.roles", text);
        is_counted(team, text);
    });
}

#[test]
fn unknown_keys_variants_and_fields_of_dossiers_are_counted() {
    assert_rule_for_entries(
        EnvelopeKind::Dossier,
        r#"
        {"^agreed":[REVIEW,"a"]} {+"value":{"^option":"level1"},"decision":"^agreed","reason":"","dissent":[],"based_on":[]}
        {"setting":[REVIEW,{"^target":"a"}]} {"^target":{+"node":"a","target_level":{"^option":"level1"}}}
        {"setting":[REVIEW,{"judgement":"^marking"}]} {"judgement":{+"key":"^marking","value":{"^text":"a"}}}
        {"setting":[REVIEW,{"judgement":{"check":"a"}}]} {"judgement":{"key":{"check":"a"},"value":{"check":{+"level":"level1","method":"^tested","seen":"a","date":DAY,"by":ID,"evidence":[]}}}}
        {"setting":[REVIEW,{"judgement":{"finding":"a"}}]} {"judgement":{"key":{"finding":"a"},"value":{"finding":{+"position":0,"questions":[],"title":"a","observation":"","next_step":"","severity":"^low","consequence":"","response":"","status":"^open"}}}}
        {"setting":[REVIEW,{"judgement":{"carried":"^list"}}]} {"judgement":{"key":{"carried":"list"},"value":{"carried":{+"since":"a","answers":{},"content":{"^list":{"last_number":0,"dismissed":{}}}}}}}
    "#,
    );
}

#[test]
fn unknown_operations_and_envelopes_are_counted() {
    assert_rule(|team, is_counted| {
        let review = team.review;
        let member = member_id(&mut team.ben);
        team.write_operation(1_000_u32);
        is_counted(team, "an operation");
        team.write_operation((ControlOp::SetDue { review, due: None }, "more"));
        is_counted(team, "a field of an operation");
        team.write_operation((14_u8, member, 99_u8, 0_u8));
        is_counted(team, "a role");
        team.write_operation((7_u8, review, "title", 99_u8, [0_u8; 3]));
        is_counted(team, "a secrecy");
        team.write_operation((22_u8, 99_u8, "name"));
        is_counted(team, "a renamed item");
        team.write(EnvelopeKind::Other(200), StreamId::CONTROL, b"new");
        is_counted(team, "a kind of envelope");
        team.write(EnvelopeKind::Keys, KEYS_STREAM, &[200]);
        is_counted(team, "a version of keys");
        team.write_edit(EnvelopeKind::Lane, b"new");
        is_counted(team, "a layout of edits");
    });
}

#[test]
fn a_newer_envelope_leaves_a_gap_that_prevents_signing() {
    let mut team = Team::new();
    answer_all(&mut team.ben, team.review, 0);
    team.ben.commit_edit(Edit::Submit(team.review), NOW).unwrap();
    let mut records = all_records(&mut team.ben);
    let answers = records.iter_mut().nth_back(1).unwrap();
    answers[12] = 2;
    let check = blake3::hash(&answers[12..]);
    answers[4..12].copy_from_slice(&check.as_bytes()[..8]);
    team.ana.accept_records(&records).unwrap();
    team.ana.commit_edit(Edit::Reveal(team.review), NOW).unwrap();
    team.ana.rebuild_state().unwrap();
    let finished = team.ana.commit_edit(Edit::CloseReview(team.review), NOW);
    assert!(matches!(finished, Err(WriteError::Refused(Refusal::SealedToSign))));
    assert_eq!(team.receive().warnings, [], "the genuine envelope closes the gap");
}

#[test]
fn a_pack_with_unknown_rules_needs_a_newer_program_and_blocks_no_other_review() {
    let changes: [fn(&mut Value); 7] = [
        |it| it["muster_pack"] = json!(2),
        |it| it["respondents"]["new"] = json!(1),
        |it| it["measures"][0]["new"] = json!(1),
        |it| it["measures"][0]["op"] = json!("new"),
        |it| it["ladders"][0]["mode"] = json!("new"),
        |it| it["ladders"][0]["rungs"][0]["require"] = json!([{"new": 1}]),
        |it| it["nodes"][0]["status"] = json!("new"),
    ];
    let mut team = Team::new();
    let first = team.conclusion();
    for change in changes {
        team.open_with_pack(change);
        team.assert_needs_newer_program();
    }
    team.ana.commit_edits(first.into(), NOW).unwrap();
}

#[test]
fn a_pack_with_unknown_descriptions_gives_the_same_result() {
    let mut team = Team::new();
    let first = team.review;
    team.open_with_pack(|pack| {
        let node = pack["nodes"][0]["id"].clone();
        let text = json!({"en": "a", "de": "a"});
        pack["mappings"] = json!([{"node": node, "framework": "a", "other": "a", "relation": "equal", "new": 1}]);
        pack["benchmarks"] = json!([{"node": node, "text": text, "figure": "1", "source": "a", "date": "2026", "new": 1}]);
        pack["cadence"] = json!([{"nodes": [node], "every_days": 9, "new": 1}]);
        pack["headline"] = json!({"text": text, "new": 1});
        for place in ["", "/nodes/0", "/barriers/0", "/ladders/0/rungs/0"] {
            pack.pointer_mut(place).unwrap()["new"] = json!(1);
        }
        for scale in pack["scales"].as_object_mut().unwrap().values_mut() {
            scale["options"][0]["new"] = json!(1);
        }
        for baseline in pack["baselines"].as_object_mut().unwrap().values_mut() {
            baseline["new"] = json!(1);
        }
        let bytes = pack.to_string().into_bytes();
        framework::Framework::parse(&bytes, "pack.json").expect_err("a file has no such keys");
    });
    team.receive();
    answer_all(&mut team.ana, team.review, 3);
    let shown = team.receive();
    let [before, after] = [first, team.review].map(|it| shown.reviews[&it].result.clone().unwrap());
    assert_eq!((&before.tier, &before.measures), (&after.tier, &after.measures));
    assert_eq!(shown.warnings, []);
}

#[test]
fn a_signature_over_other_figures_holds_unless_the_pack_is_newer() {
    let mut team = Team::new();
    team.ben.commit_edit(Edit::Reveal(team.review), NOW).unwrap();
    let review = team.review;
    let shown = team.ben.snapshot();
    let mut state = team.ben.state.views.state_to_sign(only_review(&shown)).unwrap();
    state.result[0] ^= 1;
    let sign = |team: &mut Team, review| {
        let state = state.clone();
        let signature = Some(muster_model::control::op::Endorsement::default());
        team.write_operation(ControlOp::Finish { review, state, replaces: Vec::new(), signature });
        team.receive().sign_offs[&review].signatures[0].status
    };
    assert_eq!(sign(&mut team, review), SignatureStatus::Holds);
    team.open_with_pack(|it| it["muster_pack"] = json!(2));
    let next = team.review;
    team.write_operation(ControlOp::Reveal { review: next, lanes: Vec::new() });
    assert_eq!(sign(&mut team, next), SignatureStatus::Unchecked(MissingInput::NewerMuster));
}

#[test]
fn new_facts_about_the_plan_are_silent_and_block_nothing() {
    let mut team = Team::new();
    let action = format!(r#"{{"action":["{}","effort"]}}"#, team.review);
    for key in [action.as_str(), r#"{"follow-up":"budget"}"#] {
        team.write_entry(EnvelopeKind::Dossier, key, "1");
    }
    assert_eq!(team.receive().warnings, []);
    let conclusion = team.conclusion();
    team.ana.commit_edits(conclusion.into(), NOW).unwrap();
}

#[test]
fn a_signed_copy_names_the_review_that_it_builds_on() {
    let mut team = Team::new();
    let assessment = team.ana.control().reviews[&team.review].assessment;
    // The team's first review stays open, and counts all the same.
    let mut previous = Some(team.review);
    for _ in 0..3 {
        let review = open_directly(&mut team.ana, assessment);
        answer_all(&mut team.ana, review, 2);
        team.ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
        let finish = team.ana.control().reviews[&review].finish().unwrap();
        let dossier = team.ana.state.views.dossier(assessment).unwrap();
        assert_eq!(dossier.copy_header(review, &finish.state.dossier).unwrap().builds_on, previous);
        previous = Some(review);
    }
}

#[test]
fn a_false_copy_is_exposed_on_other_devices_and_no_later_edit_changes_it() {
    let mut team = Team::new();
    let review = team.review;
    team.ben.commit_edit(Edit::Reveal(review), NOW).unwrap();
    let workspace = team.ben.snapshot();
    let honest = only_review(&workspace);
    let framework = workspace.framework_of(honest).unwrap();
    let store = |ben: &mut Replica, copy| {
        let edits = DossierEdit::for_signed_copy(review, None, copy);
        ben.in_transaction(|it| it.write_dossier(honest.assessment, &edits, NOW)).unwrap();
    };
    let mut claimed = StoredResult::new(framework, honest.result.as_ref().unwrap());
    claimed.tier = Some("optimized".parse().unwrap());
    claimed.overall.tiers.values_mut().for_each(|it| it.clone_from(&claimed.tier));
    claimed.nodes.get_mut(&framework.questions()[0].id).unwrap().rating =
        Some(Rating::NotApplicable);
    store(&mut team.ben, claimed.clone());
    let mut state = team.ben.state.views.state_to_sign(honest).unwrap();
    state.tier.clone_from(&claimed.tier);
    let signature = Some(team.ben.endorse(review, &state, "").unwrap());
    team.ben
        .commit_op(ControlOp::Finish { review, state, replaces: Vec::new(), signature }, NOW)
        .unwrap();
    store(&mut team.ben, StoredResult::default());
    send_records(&mut team.ben, &mut team.ana);

    let workspace = &team.ana.snapshot();
    let mut shown = only_review(workspace).clone();
    assert_eq!(shown.differing_result(), honest.result.as_deref());
    shown.translate_result(framework.in_language("de"));
    assert_eq!(StoredResult::new(framework, shown.result.as_ref().unwrap()), claimed);
    assert!(shown.differing_result().is_some());
    let context = IntentContext { workspace, now: NOW, today: NOW.date() };
    let co_signing = SignOff { review, note: String::new() }.prepare(&context).unwrap();
    assert_eq!(co_signing.cautions(), [Caution::OtherResult(review)]);
    team.ana.commit_edits(co_signing.into_edits(), NOW).unwrap();
}
