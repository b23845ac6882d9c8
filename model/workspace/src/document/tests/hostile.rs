//! Tests with hostile edits: none breaks the document, and honest edits are still applied.
//!
//! Set `MUSTER_HOSTILE=N` to try `N` edits instead of 8,000, and `MUSTER_SEED` to try other ones.

use super::*;
use crate::{
    document::{
        edit::{EditContent, TextBase, TextEdit, TextId, lowest_start},
        shared_document::{MAX_EDITS_OF_DEVICE, MERGE_WEIGHT},
    },
    legacy::splice::Splice,
};

/// Number of edits tried on one lane.
const EDITS_PER_LANE: usize = 200;

/// A fast pseudo-random generator (xorshift) with a fixed seed, so that failures can be reproduced.
struct RandomNumbers(u64);

impl RandomNumbers {
    fn seeded() -> Self {
        let seed = std::env::var("MUSTER_SEED").ok().and_then(|it| it.parse::<u64>().ok());
        Self(0x9e37_79b9_7f4a_7c15 ^ seed.unwrap_or(0))
    }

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
        return postcard::to_vec(&edit).unwrap();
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
    let mut random = RandomNumbers::seeded();
    let mut applied = 0;
    let mut refused = 0;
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

/// Changes honest splices into ones that no honest device writes. `known` are texts of earlier
/// edits.
fn corrupt_texts(random: &mut RandomNumbers, texts: &mut Vec<TextEdit>, known: &[TextBase]) {
    let mut number = || [0, 1, random.roll(60), 39_000, 1 << 31, usize::MAX][random.roll(6)];
    let splice = Splice { at: number(), delete: number(), insert: "🦀\0".repeat(random.roll(3)) };
    let Some(text) = texts.last_mut() else { return };
    match random.roll(8) {
        0 => text.splices.push(splice),
        1 => text.base = TextBase::Existing(TextId(odd_text(random))),
        2 => text.base = TextBase::Existing(known[random.roll(known.len())].id()),
        3 => text.base = known[random.roll(known.len())].clone(),
        4 => texts.extend(texts.clone()),
        5 => text.splices = vec![Splice { at: 0, delete: 0, insert: "x".repeat(40_001) }],
        _ => text.splices = vec![splice],
    }
}

/// Returns a hostile edit of a finding. `applied` are the edits of `dossier`, sorted.
fn hostile_splice(
    random: &mut RandomNumbers,
    dossier: &SharedDocument,
    applied: &[EditId],
    bases: &mut Vec<TextBase>,
) -> Vec<u8> {
    let bytes = texts::encode_sentence(dossier, &format!("Tür {} is open.", random.byte()));
    let (mut edit, mut texts): (EditContent, Vec<TextEdit>) = postcard::from_bytes(&bytes).unwrap();
    bases.push(texts[0].base.clone());
    for _ in 0..=random.roll(2) {
        match random.roll(8) {
            0..=2 => corrupt_edit(random, &mut edit, applied),
            3 => drop(
                edit.entries.insert(format!("muster-text/{}", texts[0].base.id().0), String::new()),
            ),
            4 => drop(edit.entries.pop_first()),
            _ => corrupt_texts(random, &mut texts, bases),
        }
    }
    if random.roll(8) > 0 {
        edit.start = dossier.next_start(&edit.parents).max(lowest_start(&texts));
    }
    let mut bytes = postcard::to_vec(&(edit, texts)).unwrap();
    if random.roll(8) == 0 {
        let at = random.roll(bytes.len());
        bytes[at] = random.byte();
    }
    bytes
}

#[test]
fn hostile_splices_have_the_same_effect_on_every_device_and_invalid_ones_none() {
    let edit_count = std::env::var("MUSTER_HOSTILE").ok().and_then(|it| it.parse().ok());
    let mut random = RandomNumbers::seeded();
    let changes = |it: &SharedDocument| automerge::Automerge::load(&it.save()).unwrap().get_heads();
    for _ in 0..edit_count.unwrap_or(8_000_usize).div_ceil(2_000) {
        let mut dossier = new_dossier();
        let mut edits = Vec::new();
        let mut applied = Vec::new();
        let mut bases = Vec::new();
        for _ in 0..80 {
            let bytes = hostile_splice(&mut random, &dossier, &applied, &mut bases);
            let Ok(edit) = DocumentEdit::decode(STREAM, A, &bytes) else { continue };
            let before = dossier.clone();
            if let Some(why) = dossier.apply_edits([&edit]).remove(&edit.id) {
                assert_ne!(why, EditError::Inapplicable, "Automerge itself never fails");
                assert!(dossier.save() == before.save(), "{why:?}, and yet it changes something");
            } else {
                applied.push(edit.id);
                applied.sort();
            }
            edits.push(edit);
        }
        assert!((1..edits.len()).contains(&applied.len()), "some are applied, and some refused");
        let mut at_once = new_dossier();
        let mut backwards = new_dossier();
        at_once.apply_edits(&edits);
        let mut waiting = Vec::new();
        for edit in edits.iter().rev() {
            waiting.push(edit);
            let refused = backwards.apply_edits(waiting.iter().copied());
            waiting.retain(|it| matches!(refused.get(&it.id), Some(EditError::Missing(_))));
        }
        for other in [at_once, backwards] {
            assert_eq!(changes(&other), changes(&dossier));
            assert_eq!(texts::versions(&other, None), texts::versions(&dossier, None));
        }
    }
}

/// Returns an edit that begins a text of `length` characters, beside an entry under `key`.
fn edit_with_text(key: &str, length: usize, at: Timestamp) -> DocumentEdit {
    let base = TextBase::New { salt: [0; 32], wording: "x".repeat(length) };
    let entries = [(key.to_owned(), "null".to_owned())].into();
    let texts = [TextEdit { key: key.to_owned(), base, splices: Vec::new() }];
    decode(A, &new_dossier().prepare_text_edit(at, Vec::new(), entries, &texts).unwrap())
}

#[test]
fn neither_an_answer_nor_a_status_report_can_carry_splices() {
    let answer = edit_with_text("gov", 1, Timestamp(1));
    assert_eq!(new_lane().apply_edits([&answer])[&answer.id], EditError::Misplaced);
    let action = muster_base::ids::ActionId::from_bytes([1; 16]);
    let status = crate::content::action::ActionState::Open;
    let edits = [DossierEdit::ReportStatus { action, status }];
    let report = decode(A, &Dossier(&new_dossier()).prepare_edit(A, Timestamp(1), &edits).unwrap());
    assert!(Dossier::only_reports_status(&report));
    assert!(!Dossier::only_reports_status(&DocumentEdit { texts: answer.texts, ..report }));
}

#[test]
fn the_characters_of_a_device_are_limited_also_in_a_restored_document() {
    let edits: Vec<_> = (0..101).map(|it| edit_with_text("gov", 9_500, Timestamp(it))).collect();
    let mut dossier = new_dossier();
    assert_eq!(dossier.apply_edits(&edits[..99]), BTreeMap::new());
    let mut restored = SharedDocument::load(DocumentKind::Dossier, &dossier.save()).unwrap();
    assert_eq!(
        restored.apply_edits(&edits).into_values().collect::<Vec<_>>(),
        [EditError::TooMany]
    );
}
