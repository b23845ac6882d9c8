//! Exhaustive check of members, invitations and keys, on real replicas.
//!
//! In a few small organisations it plays every pair of concurrent moves, and delivers them in both
//! orders. Every member writes after every delivery. [`promises`] then checks who can decrypt what,
//! and that the devices agree.
//!
//! `MUSTER_MOVES=N` plays histories of N moves, in which a move may have seen an earlier one. From
//! 3 on, it adds the pairs of an organisation in which every device tries everything.
//! `MUSTER_EVERY=N` plays only every Nth case, after skipping `MUSTER_SKIP`.

mod forgery;
mod moves;
mod promises;
mod team;

use muster_model::control::op::{
    Role::{self, Facilitator, Observer, Owner, Respondent},
    Secrecy,
};

use self::{
    moves::Move::{self, *},
    team::{Name, Team},
};
use super::simulation::setting;

/// A move, and the position of an earlier step that its device has received.
#[derive(Debug, Clone, Copy)]
struct Step {
    device: Name,
    makes: Move,
    after: Option<usize>,
}

/// The moves that each device may make.
type Moves<'a> = &'a [(Name, &'a [Move])];

/// Returns the histories of `length` steps. Of those that differ only in the order of concurrent
/// steps, it has one.
fn histories(moves: Moves<'_>, length: u64) -> Vec<Vec<Step>> {
    if length == 0 {
        return vec![Vec::new()];
    }
    let mut longer = Vec::new();
    for history in histories(moves, length - 1) {
        for &(device, all) in moves {
            let of_others = (0..history.len()).filter(|it| history[*it].device != device);
            for after in of_others.map(Some).chain([None]) {
                if history
                    .last()
                    .is_none_or(|it| it.device <= device || after == Some(history.len() - 1))
                {
                    let steps = all.iter().map(|&makes| Step { device, makes, after });
                    longer.extend(steps.map(|it| [history.as_slice(), &[it]].concat()));
                }
            }
        }
    }
    longer
}

fn has_concurrent_steps(history: &[Step]) -> bool {
    history
        .windows(2)
        .enumerate()
        .any(|(first, it)| it[0].device != it[1].device && it[1].after != Some(first))
}

/// Plays `history` on a copy of `start`, and delivers its steps in `order`. Returns whether all
/// moves were allowed.
fn play(start: &Team, history: &[Step], order: &[usize]) -> Result<bool, String> {
    let mut team = start.copy();
    for step in history {
        if !team.take_step(*step)? {
            return Ok(false);
        }
    }
    for step in order {
        for device in team.names() {
            team.deliver_step(*step, device)?;
        }
    }
    team.sync_all()?;
    team.forge_keys()?;
    team.write_everywhere()?;
    team.check_promises().map(|()| true)
}

#[expect(clippy::print_stdout, reason = "the summary shows how much was tested")]
fn check_all(start: &Team, histories: impl IntoIterator<Item = Vec<Step>>) {
    let cases = histories.into_iter().flat_map(|history| {
        let steps = 0..history.len();
        [(history.clone(), steps.clone().collect::<Vec<_>>()), (history, steps.rev().collect())]
    });
    let mut count = 0;
    let mut failures = Vec::new();
    let cases = cases.skip(setting("MUSTER_SKIP", 0).try_into().unwrap());
    for (history, order) in cases.step_by(setting("MUSTER_EVERY", 1).try_into().unwrap()) {
        match play(start, &history, &order) {
            Ok(is_allowed) => count += usize::from(is_allowed),
            Err(why) => failures.push(format!("{history:?}, delivered as {order:?}: {why}")),
        }
    }
    println!("{count} cases hold");
    assert!(count > 0 && failures.is_empty(), "{}", failures.join("\n"));
}

fn check_moves(start: &Team, moves: Moves<'_>) {
    let all = (2..=setting("MUSTER_MOVES", 2)).flat_map(|it| histories(moves, it));
    check_all(start, all.filter(|it| has_concurrent_steps(it)));
}

fn check_story(start: &Team, story: &[(Name, Move, Option<usize>)]) {
    let steps = story.iter().map(|&(device, makes, after)| Step { device, makes, after });
    check_all(start, [steps.collect()]);
}

/// Ana founds every organisation. These are her colleagues in most of them.
const FAY_AND_CEM: &[(Name, Role)] = &[("fay", Facilitator), ("cem", Respondent)];
const BEN_AND_CEM: &[(Name, Role)] = &[("ben", Owner), ("cem", Respondent)];

#[test]
fn an_owner_and_a_facilitator() {
    let ana = [
        Remove("fay"),
        SetRole("fay", Respondent),
        Remove("cem"),
        Admit("yan"),
        WithdrawInvitation,
    ];
    let fay = [Admit("xia"), Remove("fay"), EndCollecting, Finish, RunReview];
    check_moves(&Team::new(FAY_AND_CEM, Secrecy::Blind), &[("ana", &ana), ("fay", &fay)]);
}

#[test]
fn two_owners() {
    let ana = [Remove("ben"), SetRole("ben", Respondent), Remove("cem"), SetRole("cem", Observer)];
    let ben =
        [Remove("ana"), Remove("cem"), SetRole("cem", Facilitator), ReplaceCode, Admit("xia")];
    check_moves(&Team::new(BEN_AND_CEM, Secrecy::Blind), &[("ana", &ana), ("ben", &ben)]);
}

#[test]
fn further_devices() {
    let start =
        Team::new(&[("cem", Respondent)], Secrecy::Open).after("cem", AddDevice("cem", "phone"));
    let ana = [Revoke("cem"), SetRole("cem", Facilitator), AddDevice("cem", "laptop")];
    let cem = [Revoke("phone"), AddDevice("cem", "tablet")];
    let phone = [Revoke("cem"), Remove("cem")];
    check_moves(&start, &[("ana", &ana), ("cem", &cem), ("phone", &phone)]);
}

#[test]
fn recovery() {
    let ana = [ReplaceCode, Remove("cem"), SetRole("cem", Facilitator), Finish];
    let spare = [Restore, RestoreAndRevoke("ana")];
    check_moves(
        &Team::new(&[("cem", Respondent)], Secrecy::Blind),
        &[("ana", &ana), ("spare", &spare)],
    );
}

#[test]
fn guests() {
    let start = Team::new(&[("fay", Facilitator)], Secrecy::Blind).after("fay", AddGuest("gus"));
    let ana = [AddDevice("gus", "laptop"), Remove("gus"), Remove("fay")];
    let fay = [AddDevice("gus", "tablet"), AddGuest("hal")];
    check_moves(&start, &[("ana", &ana), ("fay", &fay)]);
}

#[test]
fn every_device_tries_everything() {
    if setting("MUSTER_MOVES", 2) < 3 {
        return;
    }
    let people = [("ben", Owner), ("fay", Facilitator), ("cem", Respondent)];
    let start = Team::new(&people, Secrecy::Blind).after("cem", AddDevice("cem", "phone"));
    let devices =
        [("ana", "uma"), ("ben", "val"), ("fay", "wim"), ("cem", "xia"), ("phone", "yan")];
    let allowed = devices.map(|(device, newcomer)| {
        let mut moves = vec![
            Admit(newcomer),
            AddGuest(newcomer),
            WithdrawInvitation,
            ReplaceCode,
            Revoke("phone"),
        ];
        moves.extend([EndCollecting, Finish, RunReview]);
        for (person, role) in people.into_iter().chain([("ana", Owner)]) {
            moves.extend([Remove(person), Revoke(person), AddDevice(person, newcomer)]);
            let others =
                [Observer, Respondent, Facilitator, Owner].into_iter().filter(|it| *it != role);
            moves.extend(others.map(|it| SetRole(person, it)));
        }
        moves.retain(|it| start.copy().make_move(device, *it).is_some());
        (device, moves)
    });
    let mut moves: Vec<_> = allowed.iter().map(|(device, all)| (*device, all.as_slice())).collect();
    moves.push(("spare", &[Restore, RestoreAndRevoke("ana")]));
    check_all(&start, histories(&moves, 2).into_iter().filter(|it| has_concurrent_steps(it)));
}

/// Ben's removal of Fay voids Xia's admission, and his own removal makes it count again.
#[test]
fn a_removal_retires_keys_while_its_target_is_no_member() {
    check_story(
        &Team::new(&[("ben", Owner), ("eva", Owner), ("fay", Facilitator)], Secrecy::Blind),
        &[
            ("ben", Remove("fay"), None),
            ("fay", Admit("xia"), None),
            ("eva", Remove("xia"), Some(1)),
            ("ana", Remove("ben"), None),
        ],
    );
}

#[test]
fn accepted_work_opens_nothing_for_its_author() {
    check_story(
        &Team::new(FAY_AND_CEM, Secrecy::Blind),
        &[
            ("ana", Remove("fay"), None),
            ("fay", RunReview, None),
            ("ana", AcceptWork("fay"), Some(1)),
        ],
    );
}

/// A thief has Ana's laptop. Fay first hears of its revocation, and Cem of the new code.
#[test]
fn a_recovery_against_a_thief_who_replaced_the_code_is_a_dispute() {
    check_story(
        &Team::new(FAY_AND_CEM, Secrecy::Blind),
        &[
            ("ana", ReplaceCode, None),
            ("spare", RestoreAndRevoke("ana"), None),
            ("fay", EndCollecting, Some(1)),
            ("cem", AddDevice("cem", "phone"), Some(0)),
        ],
    );
}

#[test]
fn without_a_group_key_answers_open_on_arrival() {
    let mut team =
        Team::new(&[("cem", Respondent)], Secrecy::Blind).after("cem", AddDevice("cem", "phone"));
    assert_eq!(
        team.take_step(Step { device: "cem", makes: Revoke("phone"), after: None }),
        Ok(true)
    );
    team.deliver_step(0, "ana").unwrap();
    let [written, read] = ["cem", "ana"].map(|it| team.replica(it).snapshot());
    let answers = [&written, &read]
        .map(|it| &it.current_review().unwrap().lanes[&written.me.unwrap()].answers);
    assert_eq!(answers[0], answers[1]);
}

#[test]
fn a_personal_key_that_overtakes_a_removal_is_not_passed_on() {
    check_story(
        &Team::new(&[("ben", Owner), ("fay", Facilitator), ("cem", Respondent)], Secrecy::Blind),
        &[("ana", Remove("fay"), None), ("cem", AddDevice("cem", "phone"), Some(0))],
    );
}
