//! Site cards as files: the result of one site, such as a plant or a subsidiary, for headquarters. Each site has its
//! own workspace.
//!
//! A card is signed by a device of the site, and encrypted for one device at headquarters.
//!
//! ```text
//! file = age( author:32 | signature:64 | card )      the signature covers the card
//! ```
//!
//! Received cards are kept as they came, in the folder of the workspace. They are never synchronised.
//!
//! **Invariant:** there is one card for each site and framework. Only a newer card signed by the same device
//! replaces it. This also holds if the site was renamed, or created a new workspace under the same name.

use std::{
    fs,
    io::{self, Read as _},
    path::{Path, PathBuf},
};

use muster_model::{
    ids::DeviceId,
    site_card::{CardError, SiteCard},
    workspace::Workspace,
};
use muster_sync::{
    answer_opener::{AnswerOpener, OpenAnswersError},
    identity::SignedStatement,
    keys::{self, KeyError},
    ticket::verification_words,
};

use crate::text::{i18n::tr, labels};

/// File extension of cards.
pub const EXTENSION: &str = "card";
/// Largest file of a card, in bytes.
pub const MAX_FILE_SIZE: u64 = 300 << 10;
/// Maximum number of cards that are read.
const MAX_CARDS: usize = 1000;

/// A card whose signature was verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReceivedCard {
    pub card: SiteCard,
    /// Device that signed it.
    pub author: DeviceId,
}

/// The cards of a workspace.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ReceivedCards {
    /// Cards, sorted by site.
    pub all: Vec<ReceivedCard>,
    /// Sentences about files that can't be read.
    pub problems: Vec<String>,
}

impl ReceivedCard {
    /// Returns six words that headquarters and the site compare to exclude a forged card.
    pub fn verification_words(&self) -> String {
        verification_words(self.card.workspace, &self.author)
    }
}

/// Returns this device's public encryption key: the code that other sites need to write a card for it.
pub fn card_code(workspace: &Workspace) -> Option<&str> {
    let devices = &workspace.members.get(&workspace.me?)?.devices;
    devices.iter().find(|it| it.device == workspace.device).map(|it| it.recipient.as_str())
}

/// Encrypts a signed card for the device with this code.
pub fn seal_card(
    card: &SiteCard,
    statement: &SignedStatement,
    code: &str,
) -> Result<Vec<u8>, KeyError> {
    let signed = [statement.author.as_bytes(), &statement.signature[..], &card.to_bytes()].concat();
    keys::encrypt_for(code.trim(), &signed)
}

/// Opens a card and verifies its signature. The error is a sentence.
fn open_card(file: &[u8], opener: &AnswerOpener) -> Result<ReceivedCard, String> {
    let signed = opener.open(file).map_err(|err| match err {
        OpenAnswersError::OtherDevices => tr!("sites-refused-other-code"),
        OpenAnswersError::Damaged => tr!("sites-refused-damaged"),
    })?;
    let parts = signed.split_first_chunk().and_then(|(author, rest)| {
        let (signature, card) = rest.split_first_chunk()?;
        Some((
            SignedStatement { author: DeviceId::from_bytes(*author), signature: *signature },
            card,
        ))
    });
    let (statement, bytes) = parts.ok_or(tr!("sites-refused-damaged"))?;
    let card = SiteCard::parse(bytes).map_err(|err| match err {
        CardError::Invalid => tr!("sites-refused-damaged"),
        CardError::Newer => tr!("sites-refused-newer"),
    })?;
    if statement.is_valid_for(bytes) {
        Ok(ReceivedCard { card, author: statement.author })
    } else {
        Err(tr!("sites-refused-signature").to_owned())
    }
}

fn cards_folder(folder: &Path) -> PathBuf {
    folder.join("sites")
}

/// Returns the file in which the card for its workspace and framework is kept.
fn card_path(folder: &Path, card: &SiteCard) -> PathBuf {
    let key = format!("{}\n{}", card.workspace, card.result.framework);
    let hash: String = blake3::hash(key.as_bytes()).to_hex().chars().take(32).collect();
    cards_folder(folder).join(format!("{hash}.{EXTENSION}"))
}

/// Reads at most [`MAX_FILE_SIZE`] bytes of a file. A longer file can't be a card; it is cut off, so that
/// [`open_card`] refuses it as damaged. The error is a sentence for the user.
fn read_file(path: &Path) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let file = fs::File::open(path).map_err(|err| err.to_string())?;
    file.take(MAX_FILE_SIZE).read_to_end(&mut bytes).map_err(|err| err.to_string())?;
    Ok(bytes)
}

/// Reads the cards in the folder of a workspace. Damaged ones are reported and don't affect the others.
pub fn read_cards(folder: &Path, opener: &AnswerOpener) -> ReceivedCards {
    let mut cards = ReceivedCards::default();
    for path in card_files(&cards_folder(folder)) {
        match read_file(&path).and_then(|bytes| open_card(&bytes, opener)) {
            Ok(card) => cards.all.push(card),
            Err(why) => cards.problems.push(format!("{}: {why}", path.display())),
        }
    }
    cards.all.sort_by_cached_key(|it| (it.card.site.to_lowercase(), it.card.result.hash));
    cards
}

/// Returns the files with cards in `folder`, sorted by name.
fn card_files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten();
    let mut paths: Vec<PathBuf> = entries.filter_map(|it| Some(it.ok()?.path())).collect();
    paths.retain(|it| it.extension().is_some_and(|it| it == EXTENSION));
    paths.sort();
    paths.truncate(MAX_CARDS);
    paths
}

/// Result of an import.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportedCards {
    pub imported: Vec<ReceivedCard>,
    /// Sentences about cards that changed nothing, because the same or a newer one was here.
    pub known: Vec<String>,
    /// Sentences with the reasons why other files were refused.
    pub refused: Vec<String>,
}

/// Imports cards, and folders with cards, into the folder of a workspace.
pub fn import_cards(folder: &Path, paths: &[PathBuf], opener: &AnswerOpener) -> ImportedCards {
    let mut result = ImportedCards::default();
    let mut stored = read_cards(folder, opener).all;
    let files = |path: &PathBuf| if path.is_dir() { card_files(path) } else { vec![path.clone()] };
    for path in paths.iter().flat_map(files) {
        let imported = read_file(&path).and_then(|bytes| {
            let new = open_card(&bytes, opener)?;
            import_card(folder, &bytes, new, &mut stored, &mut result)
        });
        if let Err(why) = imported {
            let name = path.file_name().unwrap_or(path.as_os_str()).to_string_lossy();
            result.refused.push(tr!("sites-refused", file = name, why = why));
        }
    }
    result
}

/// Imports the card `new`, which was read from `bytes`. It replaces those of the same site among the `stored` ones.
/// The error is a sentence with the reason of the refusal.
fn import_card(
    folder: &Path,
    bytes: &[u8],
    new: ReceivedCard,
    stored: &mut Vec<ReceivedCard>,
    result: &mut ImportedCards,
) -> Result<(), String> {
    let of_site: Vec<&ReceivedCard> =
        stored.iter().filter(|it| it.card.is_same_site(&new.card)).collect();
    if let Some(other) = of_site.iter().find(|it| it.author != new.author) {
        let (site, words) = (&other.card.site, new.verification_words());
        return Err(tr!("sites-refused-author", site = site, words = words));
    }
    if let Some(latest) = of_site.iter().find(|it| !new.card.is_newer_than(&it.card)) {
        let (site, date) = (&latest.card.site, labels::format_day(latest.card.result.date));
        result.known.push(if latest.card.is_newer_than(&new.card) {
            tr!("sites-older", site = site, date = date)
        } else {
            tr!("sites-known", site = site, date = date)
        });
        return Ok(());
    }
    let target = card_path(folder, &new.card);
    super::write_file(&target, bytes).map_err(|err| err.to_string())?;
    // A card from an earlier workspace of the site has another path, so it isn't replaced by the new file.
    for replaced in of_site.iter().filter(|it| card_path(folder, &it.card) != target) {
        remove_card(folder, &replaced.card).map_err(|err| err.to_string())?;
    }
    stored.retain(|it| !it.card.is_same_site(&new.card));
    stored.push(new.clone());
    result.imported.push(new);
    Ok(())
}

/// Deletes `card` from the folder of a workspace.
pub fn remove_card(folder: &Path, card: &SiteCard) -> io::Result<()> {
    fs::remove_file(card_path(folder, card))
}
