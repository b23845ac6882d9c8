//! Properties of every history, however concurrent or malicious.
//!
//! [`Story`] explains the scripts. A line of them is `n3 fay <n1,n2 submits n2 n1`: the operation
//! `n3` by Fay, who had seen `n1` and `n2`.

use proptest::{prelude::*, sample::Index};

use super::*;
use crate::control::{
    fold::{
        FoldContext, descriptions,
        exemptions::Exemptions,
        revocations::{Revocation, Revocations},
        rules::PendingOperation,
    },
    history_event::HistoryLine,
};

const PEOPLE: [&str; 6] = ["ana", "fay", "ben", "cleo", "dan", "eve"];

/// A random operation: its author, the parents, the verb, and two arguments.
type RandomOperation = (Index, Vec<Index>, u8, Index, Index);

fn operations() -> impl Strategy<Value = Vec<RandomOperation>> {
    let operation = (
        any::<Index>(),
        prop::collection::vec(any::<Index>(), 1..3),
        any::<u8>(),
        any::<Index>(),
        any::<Index>(),
    );
    prop::collection::vec(operation, 1..40)
}

/// Writes a random history. Most of its operations are allowed, so that concurrent ones affect each
/// other.
fn random_history(operations: &[RandomOperation]) -> Story {
    let mut lines = vec!["g ana founds Acme".to_owned()];
    for (who, parents, verb, one, two) in operations {
        let n = lines.len();
        let label = |it: &Index| match it.index(n) {
            0 => "g".to_owned(),
            number => format!("n{number}"),
        };
        let parents: Vec<String> = parents.iter().map(label).collect();
        let who = PEOPLE[who.index(PEOPLE.len())];
        let other = PEOPLE[one.index(PEOPLE.len())];
        let one = label(one);
        let two = label(two);
        let role = ["observer", "respondent", "facilitator", "owner"][usize::from(verb / 64)];
        let ticket = format!("t{}", verb / 86);
        let what = match verb % 16 {
            0 | 1 => format!("invites {ticket} {role} to it"),
            2 => format!("invites {ticket} {role}"),
            3 => format!("invites {ticket} {role} for {other}"),
            4..=6 => format!("admits {other} {ticket}"),
            7 => format!("uninvites {ticket}"),
            8 => format!("asks-for {other} {ticket}"),
            9 => format!("begins {ticket}"),
            10 => format!("opens {one} blind {other}=it"),
            11 => format!("assigns {one} {other} people it"),
            12 => format!("keys {one} {other} k{other} {who}"),
            13 => format!("submits {one} {two}"),
            14 => format!("reveals {one} {other}={two}"),
            _ => format!("closes {one}"),
        };
        lines.push(format!("n{n} {who} <{} {what}", parents.join(",")));
    }
    Story::from_script(&lines.join("\n"))
}

/// Writes a history that is more plausible: most people were admitted, and a review is open.
fn plausible_history(operations: &[RandomOperation]) -> Story {
    let mut story = Story::from_script(
        "
        g ana founds Acme
        ti ana invites t0 facilitator
        a1 ana admits fay t0
        a2 ana admits ben t0
        a3 ana admits cleo t0
        x1 ana begins Programme
        x2 ana opens x1 blind ben=it cleo=it
        ",
    );
    for (number, (who, parents, verb, one, two)) in operations.iter().enumerate() {
        let label = |it: &Index| match it.index(number + 1) {
            0 => "x2".to_owned(),
            number => format!("m{number}"),
        };
        let parents: Vec<String> = parents.iter().map(label).collect();
        let who = PEOPLE[who.index(4)];
        let other = PEOPLE[one.index(4)];
        let what = match verb % 8 {
            0 => format!("submits x2 {}", label(two)),
            1 => format!("reveals x2 {other}={} {who}=h", label(two)),
            2 => format!("keys x2 {other} k{other} {who}"),
            3 => format!("assigns x2 {other} people it"),
            4 => format!("invites u{} respondent", verb / 128),
            5 => format!("admits dan u{}", verb / 128),
            6 => format!("uninvites u{}", verb / 128),
            _ => format!("keys x2 {other} k{other} openly"),
        };
        story.add_line(&format!("m{} {who} <{} {what}", number + 1, parents.join(",")));
    }
    story
}

/// Folds like [`fold_history`], but looks for the next operation among all of them at each step.
/// Only the rules are shared.
fn fold_slowly(entries: &BTreeMap<EnvelopeId, ControlEntry>) -> ControlState {
    let past = CausalIndex::new(entries);
    let mut revocations = Revocations::initial(entries);
    let mut exemptions = Exemptions::default();
    loop {
        let verify_claim = |_: EnvelopeId, claim: &JoinClaim<'_>| claim.proof == b"ok";
        let context = FoldContext {
            workspace: workspace(),
            past: &past,
            revocations: &revocations,
            exemptions: &exemptions,
            suspended: &BTreeSet::new(),
            verify_claim: &verify_claim,
        };
        let (mut control, effective_revocations) = read_slowly(entries, &context);
        if let Some(more) = revocations.next_reading(effective_revocations) {
            revocations = more;
        } else if exemptions == Exemptions::default()
            && Exemptions::find(&control, &past, &revocations) != exemptions
        {
            exemptions = Exemptions::find(&control, &past, &revocations);
            if exemptions.accepted().next().is_some() {
                revocations = revocations.restart(entries);
            }
        } else {
            control.judge_keys(entries, &past);
            control.keep_listed_answers(entries, &past, |seen| {
                let past = CausalIndex::new(seen);
                crate::control::fold::fold_operations(workspace(), seen, &past, &verify_claim)
            });
            return control;
        }
    }
}

fn read_slowly(
    entries: &BTreeMap<EnvelopeId, ControlEntry>,
    context: &FoldContext<'_>,
) -> (ControlState, BTreeMap<EnvelopeId, Revocation>) {
    let mut control = ControlState::default();
    let mut effective_revocations = BTreeMap::new();
    let mut read: BTreeSet<EnvelopeId> = BTreeSet::new();
    loop {
        let rank = |entry: &ControlEntry| {
            let beginning = entry.id.as_bytes() == workspace().as_bytes();
            let member = control.member_id_of(&entry.author).map(|it| &control.members[&it]);
            (!beginning, member.map_or(usize::MAX, |it| it.seniority), entry.id)
        };
        let can_be_read = |entry: &&ControlEntry| {
            let mut accepted = context.exemptions.accepted().filter(|it| it.0 == entry.id);
            !read.contains(&entry.id)
                && entry.body.parents.iter().all(|it| read.contains(it))
                && accepted.all(|it| read.contains(&it.1))
        };
        let Some(entry) = entries.values().filter(can_be_read).min_by_key(|it| rank(it)) else {
            break;
        };
        let what = descriptions::describe_operation(&control, context.past, entry);
        let mut step = PendingOperation {
            control: &mut control,
            effective_revocations: &mut effective_revocations,
            context,
            id: entry.id,
            entry,
        };
        let verdict = step.apply();
        if verdict.is_err_and(|it| !it.is_harmless()) && step.is_late_work() {
            control.late_operations.insert(entry.id);
        }
        let by = control.member_id_of(&entry.author);
        control.log.push(HistoryLine {
            op: entry.id,
            at: entry.body.at,
            by,
            device: entry.author,
            what,
            reject_reason: verdict.err(),
        });
        read.insert(entry.id);
    }
    control.apply_finishes();
    control.expire_lasting_invites();
    control.explain_requests();
    let followed: BTreeSet<EnvelopeId> =
        read.iter().flat_map(|it| entries[it].body.parents.clone()).collect();
    control.heads = read.difference(&followed).copied().collect();
    control.waiting_count = entries.len() - read.len();
    (control, effective_revocations)
}

/// Checks that both ways to fold agree, also while the operations `left_out` are missing.
fn check_agreement(story: &Story, left_out: &[Index]) -> Result<(), TestCaseError> {
    let complete = story.fold();
    prop_assert_eq!(format!("{complete:?}"), format!("{:?}", fold_slowly(&story.entries)));
    let mut partial = Story { entries: story.entries.clone(), heads: BTreeSet::new() };
    for it in left_out {
        let id = *partial.entries.keys().nth(it.index(partial.entries.len())).unwrap();
        if partial.entries.len() > 1 {
            partial.entries.remove(&id);
        }
    }
    prop_assert_eq!(
        format!("{:?}", partial.fold()),
        format!("{:?}", fold_slowly(&partial.entries))
    );
    // Once the missing operations arrive, the state is as if they had always been there.
    partial.entries.extend(story.entries.clone());
    prop_assert_eq!(partial.fold(), complete);
    Ok(())
}

/// Checks properties of every history.
fn check_invariants(control: &ControlState) -> Result<(), TestCaseError> {
    let owners = control.members.values().filter(|it| it.seniority == 0);
    prop_assert_eq!(owners.map(|it| it.role).collect::<Vec<_>>(), [Role::Owner]);
    for (seniority, member) in by_seniority(control).into_iter().enumerate() {
        prop_assert_eq!(member.seniority, seniority);
        for card in &member.devices {
            prop_assert_eq!(control.devices.get(&card.device), Some(&member.id));
        }
    }
    let cards: usize = control.members.values().map(|it| it.devices.len()).sum();
    prop_assert_eq!(cards, control.devices.len());
    for review in control.reviews.values() {
        prop_assert_eq!(review.reveal.is_none() && review.state == ReviewState::Revealed, false);
        for (who, lane) in &review.lanes {
            prop_assert!(control.members[who].role > Role::Observer);
            prop_assert!(lane.pinned.is_none() || review.is_pinned());
        }
    }
    let admitted = control.log.iter().filter(|it| it.reject_reason.is_none());
    prop_assert!(admitted.count() >= control.devices.len());
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(128))]

    #[test]
    fn a_random_history_folds_like_the_slow_reference(
        operations in operations(), left_out in prop::collection::vec(any::<Index>(), 0..6)
    ) {
        let story = random_history(&operations);
        check_invariants(&story.fold())?;
        check_agreement(&story, &left_out)?;
    }

    #[test]
    fn a_plausible_history_folds_like_the_slow_reference(
        operations in operations(), left_out in prop::collection::vec(any::<Index>(), 0..6)
    ) {
        let story = plausible_history(&operations);
        check_invariants(&story.fold())?;
        check_agreement(&story, &left_out)?;
    }

    #[test]
    fn reordered_and_repeated_parents_give_the_same_state(operations in operations()) {
        let story = plausible_history(&operations);
        let mut doubled = Story { entries: story.entries.clone(), heads: BTreeSet::new() };
        for entry in doubled.entries.values_mut() {
            let again = entry.body.parents.clone();
            entry.body.parents.extend(again);
            entry.body.parents.reverse();
        }
        prop_assert_eq!(doubled.fold(), story.fold());
    }
}

#[test]
fn a_flood_of_heads_is_merged_by_operations_with_a_limited_number_of_parents() {
    let mut story = Story::from_script(
        "
        g ana founds Acme
        t ana invites t respondent
        ben ana admits ben t
        ",
    );
    for number in 0..600 {
        story.add_line(&format!("f{number} ben <ben begins Nonsense"));
    }
    story.add_line("x ana <ben begins Programme");
    for round in 0..4 {
        let control = story.fold();
        let parents = control.next_parents();
        assert!(parents.len() <= ControlState::MAX_PARENTS);
        assert!(round > 0 || parents.first() == Some(&op("x")));
        let id = op(&format!("merge {round}"));
        let body = ControlBody {
            parents,
            at: Timestamp(0),
            op: ControlOp::ChangeKey {
                key: KeyId::from_bytes([round; 32]),
                rights: ControlState::default().rights(),
                group: None,
            },
        };
        story
            .entries
            .insert(id, ControlEntry { id, author: device("ana"), sealing_key: None, body });
    }
    assert_eq!(story.fold().heads.len(), 1);
}

#[test]
fn a_long_history_folds_in_a_moment() {
    let mut story = Story::from_script(
        "
        g ana founds Acme
        t ana invites t respondent
        ",
    );
    let mut text = String::new();
    for number in 0..60 {
        writeln!(text, "a{number} ana admits p{number} t").unwrap();
    }
    for number in 0..3000 {
        // All members write concurrently, and Ana merges now and then.
        let who = number % 60;
        writeln!(text, "b{number} p{who} <a{who} asks-for x{number} t").unwrap();
        if number % 100 == 99 {
            writeln!(text, "c{number} ana begins Merge").unwrap();
        }
    }
    text.lines().for_each(|it| story.add_line(it));
    let control = story.fold();
    assert_eq!(control.log.len(), 2 + 60 + 3000 + 30);
    assert_eq!(control.assessments.len(), 30);
    assert_eq!(control.heads.len(), 1);
}
