//! Tests with hostile edits: none breaks the document, and honest edits are still applied.
//!
//! Set `MUSTER_HOSTILE=N` to try `N` edits instead of 8,000.

use super::*;
use crate::document::{
    edit::EditContent,
    shared_document::{MAX_EDITS_OF_DEVICE, MERGE_WEIGHT},
};

/// Number of edits tried on one lane.
const EDITS_PER_LANE: usize = 200;

/// A fast pseudo-random generator (xorshift) with a fixed seed, so that failures can be reproduced.
struct RandomNumbers(u64);

impl RandomNumbers {
    fn roll(&mut self, below: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0).unwrap() % below.max(1)
    }

    fn byte(&mut self) -> u8 {
        u8::try_from(self.roll(256)).unwrap()
    }
}

fn odd_text(random: &mut RandomNumbers) -> String {
    match random.roll(6) {
        0 => String::new(),
        1 => "gov".to_owned(),
        2 => "\u{202e}\u{0}".to_owned(),
        3 => "long".repeat(random.roll(2_000)),
        4 => "{\"value\":null}".to_owned(),
        _ => char::from(random.byte()).to_string(),
    }
}

/// Changes an honest edit into one that no honest device writes.
fn corrupt_edit(random: &mut RandomNumbers, edit: &mut EditContent, known: &[EditId]) {
    match random.roll(9) {
        0 => {
            edit.start = [0, 1, edit.start.wrapping_add(1), edit.start.wrapping_sub(1), u32::MAX]
                [random.roll(5)];
        }
        1 => edit.at = Timestamp(u64::MAX),
        2 => edit.parents.clear(),
        3 => edit.parents.push(EditId::from_bytes([random.byte(); 32])),
        4 => edit.parents = known.iter().copied().filter(|_| random.roll(3) == 0).collect(),
        5 => edit.parents.reverse(),
        6 => edit.entries.clear(),
        _ => drop(edit.entries.insert(odd_text(random), odd_text(random))),
    }
}

/// Returns a hostile edit: an honest one with other content, or with other bytes.
fn hostile_edit(random: &mut RandomNumbers, lane: &SharedDocument, known: &[EditId]) -> Vec<u8> {
    let mut bytes =
        Lane(lane).prepare_edit(Timestamp(1), &[(question("gov"), Some(option("one")))]).unwrap();
    if random.roll(2) == 0 {
        let mut edit: EditContent = postcard::from_bytes(&bytes).unwrap();
        for _ in 0..=random.roll(3) {
            corrupt_edit(random, &mut edit, known);
        }
        return postcard::to_stdvec(&edit).unwrap();
    }
    for _ in 0..=random.roll(3) {
        let at = random.roll(bytes.len());
        match random.roll(3) {
            0 => bytes.truncate(at),
            1 => bytes.insert(at, random.byte()),
            _ if bytes.is_empty() => {}
            _ => bytes[at] = random.byte(),
        }
    }
    bytes
}

#[test]
fn hostile_edits_break_nothing() {
    let edit_count = std::env::var("MUSTER_HOSTILE").ok().and_then(|it| it.parse().ok());
    let mut random = RandomNumbers(0x9e37_79b9_7f4a_7c15);
    let (mut applied, mut refused) = (0, 0);
    for _ in 0..edit_count.unwrap_or(8_000_usize).div_ceil(EDITS_PER_LANE) {
        let mut lane = new_lane();
        let mut known = Vec::new();
        for _ in 0..EDITS_PER_LANE {
            let bytes = hostile_edit(&mut random, &lane, &known);
            let Ok(edit) = DocumentEdit::decode(STREAM, A, &bytes) else { continue };
            let heads = lane.heads();
            if let Some(why) = lane.apply_edits([&edit]).remove(&edit.id) {
                assert_ne!(why, EditError::Inapplicable, "Automerge itself never fails");
                assert_eq!(lane.heads(), heads, "{why:?}, and yet it changes something");
                refused += 1;
            } else {
                known.push(edit.id);
                known.sort();
                known.dedup();
                applied += 1;
            }
        }
        let saved = automerge::Automerge::load(&lane.save()).unwrap();
        assert_eq!(saved.get_heads().len(), lane.heads().len());
        answer(&mut lane, B, "later", "level-1");
        assert!(Lane(&lane).answers().contains_key(&question("later")));
    }
    assert!(applied > 0 && refused > 0, "{applied} applied, {refused} refused");
}

#[test]
fn a_device_can_not_flood_a_document() {
    let mut edits: Vec<DocumentEdit> = Vec::new();
    for start in (1..).take(MAX_EDITS_OF_DEVICE + 50) {
        let parents = edits.last().map(|it| it.id).into_iter().collect();
        let entries = [("gov".to_owned(), "null".to_owned())].into();
        let bytes = EditContent { parents, start, at: Timestamp(1), entries }.encode().unwrap();
        edits.push(decode(A, &bytes));
    }
    let mut lane = new_lane();
    let refused = lane.apply_edits(&edits);
    assert_eq!(refused.len(), 50);
    assert_eq!(refused.get(&edits[MAX_EDITS_OF_DEVICE].id), Some(&EditError::TooMany));
    answer(&mut lane, B, "gov", "one");
}

#[test]
fn a_device_can_not_slow_a_document_down_with_merges() {
    let mut edits: Vec<DocumentEdit> = Vec::new();
    let mut write = |mut parents: Vec<EditId>, start| {
        parents.sort_unstable();
        let entries = [(format!("gov{}", edits.len()), "null".to_owned())].into();
        let bytes = EditContent { parents, start, at: Timestamp(1), entries }.encode().unwrap();
        edits.push(decode(A, &bytes));
        edits[edits.len() - 1].id
    };
    let mut last = write(Vec::new(), 1);
    // Each round writes one edit and one merge.
    let rounds_to_limit = MAX_EDITS_OF_DEVICE / (1 + MERGE_WEIGHT);
    for start in (2..).take(rounds_to_limit + 1) {
        let concurrent = write(Vec::new(), 1);
        last = write(vec![concurrent, last], start);
    }
    let mut lane = new_lane();
    let refused = lane.apply_edits(&edits);
    assert!(refused.values().any(|it| *it == EditError::TooMany));
    answer(&mut lane, B, "gov", "one");
}
