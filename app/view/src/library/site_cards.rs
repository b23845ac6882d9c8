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
//! **Invariant:** there is one card for each site, framework and signing device. Only a newer card signed by the same
//! device replaces it. This also holds if the site was renamed, or created a new workspace under the same name.
//!
//! Any device can sign a card with any name. So cards of different devices for one site are *rivals*: all are kept and
//! shown with their words, until the user deletes those that the site doesn't confirm.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use muster_model::{
    ids::DeviceId,
    names::is_same_name,
    site_card::{CardError, SiteCard},
    workspace::Workspace,
};
use muster_sync::{
    answer_opener::{AnswerOpener, OpenAnswersError},
    identity::SignedStatement,
    keys::{self, KeyError},
    ticket::verification_words,
};
use muster_system::input_files::{self, ListingError};

use crate::{
    file_kind::FileKind,
    text::{i18n::tr, labels},
};

/// Largest file of a card, in bytes.
pub const MAX_FILE_SIZE: u64 = 300 << 10;
/// Maximum number of cards of a workspace.
const MAX_CARDS: usize = 1000;
/// Maximum number of files in a folder with cards.
const MAX_FILES: usize = 5000;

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
    /// The same cards for an overview. The name of a rival is followed by its words.
    pub shown: Vec<SiteCard>,
    /// A sentence for each rival, with its words.
    pub rivals: Vec<String>,
    /// Sentences about files that can't be read.
    pub problems: Vec<String>,
}

impl ReceivedCard {
    /// Returns six words that headquarters and the site compare to exclude a forged card.
    pub fn verification_words(&self) -> String {
        verification_words(self.card.workspace, &self.author)
    }

    fn is_rival_of(&self, other: &Self) -> bool {
        self.author != other.author && self.card.is_same_site(&other.card)
    }
}

impl ReceivedCards {
    fn new(mut all: Vec<ReceivedCard>, problems: Vec<String>) -> Self {
        all.sort_by_cached_key(|it| (it.card.site.to_lowercase(), it.card.result.hash, it.author));
        let (mut shown, mut rivals) = (Vec::new(), Vec::new());
        for received in &all {
            let mut card = received.card.clone();
            if all.iter().any(|it| it.is_rival_of(received)) {
                let words = received.verification_words();
                rivals.push(tr!("sites-rival", site = &card.site, words = &words));
                card.site = format!("{} ({words})", card.site);
            }
            shown.push(card);
        }
        Self { all, shown, rivals, problems }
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

/// Returns the file in which the card for its author, workspace and framework is kept.
fn card_path(folder: &Path, received: &ReceivedCard) -> PathBuf {
    let ReceivedCard { card, author } = received;
    let key = format!("{author}\n{}\n{}", card.workspace, card.result.framework);
    let hash: String = blake3::hash(key.as_bytes()).to_hex().chars().take(32).collect();
    cards_folder(folder).join(FileKind::Card.file_name(&hash))
}

/// Reads the file of a card. The error is a sentence for the user.
fn read_file(path: &Path) -> Result<Vec<u8>, String> {
    input_files::read_file(path, MAX_FILE_SIZE).map_err(|err| {
        let is_too_large = err.kind() == io::ErrorKind::FileTooLarge;
        if is_too_large { tr!("sites-refused-damaged").to_owned() } else { err.to_string() }
    })
}

/// Reads the cards in the folder of a workspace. Damaged ones are reported and don't affect the others.
pub fn read_cards(folder: &Path, opener: &AnswerOpener) -> ReceivedCards {
    let folder = cards_folder(folder);
    if !folder.is_dir() {
        return ReceivedCards::default();
    }
    let (mut all, mut problems) = (Vec::new(), Vec::new());
    let paths = card_files(&folder).unwrap_or_else(|why| {
        problems.push(format!("{}: {why}", folder.display()));
        Vec::new()
    });
    for path in paths {
        match read_file(&path).and_then(|bytes| open_card(&bytes, opener)) {
            Ok(card) => all.push(card),
            Err(why) => problems.push(format!("{}: {why}", path.display())),
        }
    }
    ReceivedCards::new(all, problems)
}

/// Returns the files with cards in a folder, sorted by name, or else `path` itself. The error is a sentence.
fn card_files(path: &Path) -> Result<Vec<PathBuf>, String> {
    let mut files = match input_files::list_files(path, MAX_FILES) {
        Ok(listing) => listing.files,
        Err(ListingError::Unreadable(_, err)) => return Err(err.to_string()),
        Err(ListingError::TooManyFiles) => return Err(tr!("sites-refused-many").to_owned()),
    };
    files.retain(|it| it == path || FileKind::of(it) == Some(FileKind::Card));
    Ok(files)
}

/// Result of an import.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportedCards {
    pub imported: Vec<ReceivedCard>,
    /// Sentences about cards that changed nothing, because the same or a newer one was here.
    pub known: Vec<String>,
    /// Sentences about cards that gave way to one with another name, which may be another site's.
    pub replaced: Vec<String>,
    /// Sentences with the reasons why other files were refused.
    pub refused: Vec<String>,
    /// Sentences about the rivals among all cards, if an imported card is one of them.
    pub rivals: Vec<String>,
}

/// Imports cards, and folders with cards, into the folder of a workspace.
pub fn import_cards(folder: &Path, paths: &[PathBuf], opener: &AnswerOpener) -> ImportedCards {
    let mut result = ImportedCards::default();
    let mut stored = read_cards(folder, opener).all;
    let refusal = |path: &Path, why: String| {
        let name = path.file_name().unwrap_or(path.as_os_str()).to_string_lossy();
        tr!("sites-refused", file = name, why = why)
    };
    let mut files = Vec::new();
    for path in paths {
        match card_files(path) {
            Ok(found) => files.extend(found),
            Err(why) => result.refused.push(refusal(path, why)),
        }
    }
    for path in files {
        let imported = read_file(&path).and_then(|bytes| {
            let new = open_card(&bytes, opener)?;
            import_card(folder, &bytes, new, &mut stored, &mut result)
        });
        result.refused.extend(imported.err().map(|why| refusal(&path, why)));
    }
    if result.imported.iter().any(|new| stored.iter().any(|it| it.is_rival_of(new))) {
        result.rivals = ReceivedCards::new(stored, Vec::new()).rivals;
    }
    result
}

/// Imports the card `new`, which was read from `bytes`. It replaces those of the same site and author among the `stored` ones.
/// The error is a sentence with the reason of the refusal.
fn import_card(
    folder: &Path,
    bytes: &[u8],
    new: ReceivedCard,
    stored: &mut Vec<ReceivedCard>,
    result: &mut ImportedCards,
) -> Result<(), String> {
    let is_replaced =
        |it: &ReceivedCard| it.author == new.author && it.card.is_same_site(&new.card);
    let of_site: Vec<&ReceivedCard> = stored.iter().filter(|it| is_replaced(it)).collect();
    if of_site.is_empty() && stored.len() >= MAX_CARDS {
        return Err(tr!("sites-refused-many").to_owned());
    }
    if let Some(latest) = of_site.iter().find(|it| !new.card.is_newer_than(&it.card)) {
        let (site, date) = (&latest.card.site, labels::format_day(latest.card.result.date));
        result.known.push(if !is_same_name(site, &new.card.site) {
            tr!("sites-gives-way", site = &new.card.site, kept = site)
        } else if latest.card.is_newer_than(&new.card) {
            tr!("sites-older", site = site, date = date)
        } else {
            tr!("sites-known", site = site, date = date)
        });
        return Ok(());
    }
    let target = card_path(folder, &new);
    super::write_file(&target, bytes).map_err(|err| err.to_string())?;
    // A card from an earlier workspace of the site has another path, so it isn't replaced by the new file.
    for replaced in of_site.iter().filter(|it| card_path(folder, it) != target) {
        remove_card(folder, replaced).map_err(|err| err.to_string())?;
    }
    for old in of_site.iter().filter(|it| !is_same_name(&it.card.site, &new.card.site)) {
        result.replaced.push(tr!("sites-gives-way", site = &old.card.site, kept = &new.card.site));
    }
    stored.retain(|it| !is_replaced(it));
    stored.push(new.clone());
    result.imported.push(new);
    Ok(())
}

/// Deletes `card` from the folder of a workspace.
pub fn remove_card(folder: &Path, card: &ReceivedCard) -> io::Result<()> {
    fs::remove_file(card_path(folder, card))
}
