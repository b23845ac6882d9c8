//! Tests of data that a later version or a modified program writes.

use std::collections::BTreeMap;

use muster_base::ids::{EditId, StreamId};
use muster_model::{
    control::op::ControlOp,
    intent::{Caution, Intent as _, IntentContext},
    review::Reveal,
    rights::Permission,
    snapshot::signing::{MissingInput, SignatureStatus, SignedPart},
};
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
        let (review, me) = (self.review, member_id(&mut self.ben));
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
        self.write_edit(kind, &postcard::to_stdvec(&edit).unwrap());
    }

    /// Writes an operation from its number and fields.
    fn write_operation(&mut self, op: impl serde::Serialize) {
        let body = postcard::to_stdvec(&(self.ben.control().next_parents(), NOW, op)).unwrap();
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
        for part in split_pack(framework, &bytes).unwrap() {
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
        let all = shown.unreadable_in(&shown.reviews[&self.review]);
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
    let (title, secrecy, assignments) = ("Other".to_owned(), Secrecy::Open, Vec::new());
    let open =
        ControlOp::OpenReview { assessment, title, secrecy, due: None, assignments, date: None };
    ReviewId::of_op(replica.commit_op(open, NOW).unwrap())
}

/// Lets `write` add unreadable data as Ben, and checks that it is named and blocks nothing. `write` calls its second
/// argument after each item.
fn assert_rule(write: impl Fn(&mut Team, &mut dyn FnMut(&mut Team, &str))) {
    let (mut team, mut count) = (Team::new(), 0);
    write(&mut team, &mut |team, what| {
        count += 1;
        assert_eq!(team.count_unreadable(), count, "{what}");
    });
    team.ana.rebuild_state().unwrap();
    assert_eq!(team.count_unreadable(), count);
    team.ben.commit_edit(Edit::SetDue { review: team.review, due: Some(NOW.date()) }, NOW).unwrap();
    let workspace = &team.receive();
    assert!(only_review(workspace).due.is_some(), "later operations are read");
    let context = IntentContext { workspace, now: NOW, today: NOW.date() };
    let changeset = Reveal { review: team.review }.prepare(&context).unwrap();
    assert!(matches!(changeset.cautions()[0], Caution::Unreadable(_)));
    let conclusion = team.conclusion();
    team.ana.commit_edits(conclusion.into(), NOW).unwrap();
}

/// Returns `template` as it is, and once for each place where it has something unknown instead. `^` stands before the
/// name of a variant, and `+` where a field can be added.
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
fn unknown_variants_and_fields_of_answers_are_named() {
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
fn unknown_keys_variants_and_fields_of_dossiers_are_named() {
    assert_rule_for_entries(
        EnvelopeKind::Dossier,
        r#"
        {"^agreed":[REVIEW,"a"]} {+"value":{"^option":"level1"},"decision":"^agreed","reason":"","dissent":[],"based_on":[]}
        {"setting":[REVIEW,{"^target":"a"}]} {"^target":{+"node":"a","target_level":{"^option":"level1"}}}
        {"setting":[REVIEW,{"judgement":"^marking"}]} {"judgement":{+"key":"^marking","value":{"^text":"a"}}}
        {"setting":[REVIEW,{"judgement":{"check":"a"}}]} {"judgement":{"key":{"check":"a"},"value":{"check":{+"level":"level1","method":"^tested","seen":"a","date":DAY,"by":ID,"evidence":[]}}}}
        {"setting":[REVIEW,{"judgement":{"finding":"a"}}]} {"judgement":{"key":{"finding":"a"},"value":{"finding":{+"position":0,"questions":[],"title":"a","observation":"","next_step":"","severity":"^low","consequence":"","response":"","status":"^open"}}}}
        {"setting":[REVIEW,{"judgement":{"carried":"^list"}}]} {"judgement":{"key":{"carried":"list"},"value":{"carried":{+"since":"a","answers":{},"content":{"^list":{"last_number":0,"dismissed":{}}}}}}}
        {"action":[ID,"^due"]} {"^due":DAY}
        {"action":[ID,"status"]} {"status":"^open"}
        {"action":[ID,"status"]} {"^reported":{"^done":DAY}}
        {"action":[ID,"owner"]} {"owner":{+"kind":"^named","value":"a"}}
        {"action":[ID,"origin"]} {"origin":{"kind":"^gap","value":"a"}}
        {"retrospect":REVIEW} {+"about":"","older":[],"previous":{"title":"a","day":DAY},"scores":{},"figures":{},"has_other_edition":false,"people":0,"follows_copy":false,"causes":{"parts":{},"of_tier":["^people"],"questions":{},"compared":0,"other_people":0}}
    "#,
    );
}

#[test]
fn unknown_operations_and_envelopes_are_named() {
    assert_rule(|team, is_counted| {
        let (review, member) = (team.review, member_id(&mut team.ben));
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
fn a_signature_over_other_figures_is_invalid_unless_the_pack_is_newer() {
    let mut team = Team::new();
    team.ben.commit_edit(Edit::Reveal(team.review), NOW).unwrap();
    let (review, shown) = (team.review, team.ben.snapshot());
    let mut state = team.ben.state.views.state_to_sign(only_review(&shown)).unwrap();
    state.result[0] ^= 1;
    let sign = |team: &mut Team, review| {
        let (state, signature) =
            (state.clone(), Some(muster_model::control::op::Endorsement::default()));
        team.write_operation(ControlOp::Finish { review, state, replaces: Vec::new(), signature });
        team.receive().sign_offs[&review].signatures[0].status
    };
    assert_eq!(sign(&mut team, review), SignatureStatus::Broken(SignedPart::Result));
    team.open_with_pack(|it| it["muster_pack"] = json!(2));
    let next = team.review;
    team.write_operation(ControlOp::Reveal { review: next, lanes: Vec::new() });
    assert_eq!(sign(&mut team, next), SignatureStatus::Unchecked(MissingInput::NewerMuster));
}
