//! The key file: a few lines of text that only their owner can read, or an age file of the same
//! text under a passphrase. If the system's keychain holds that passphrase, a line before the age
//! file says so.
//!
//! **Invariant:** there is a complete key file at every moment. A new one is written beside it
//! before it replaces the old one.

use std::{
    fs::File,
    io::{self, Read as _},
    path::Path,
};

use tempfile::TempPath;
use zeroize::Zeroizing;

use crate::{
    format::{
        bundle::Passphrase,
        keys::{
            AgeFileError,
            identity::{Identity, IdentityError},
            open_age_file,
        },
    },
    store::{
        disk::{self, Flush},
        folder,
    },
};

/// First bytes of a key file under a passphrase.
const AGE_TITLE: &[u8] = b"age-encryption.org/v1";
/// First line of a key file whose passphrase is in the keychain.
const KEYCHAIN_TITLE: &[u8] = b"muster device key, opened by the keychain\n";
/// Work factor of scrypt for a passphrase in the keychain. It is random and can't be guessed, so a
/// start needn't be slow.
const KEYCHAIN_WORK_FACTOR: u8 = 1;
/// Longest key file that is read.
const MAX_LENGTH: u64 = 4096;

/// Protection of a key file against a thief who copies the disk.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum KeyProtection {
    /// The file holds the key as text.
    #[default]
    Plain,
    /// The user types a passphrase at every start.
    Passphrase,
    /// The system's keychain holds a random passphrase for the user who is logged in.
    Keychain,
}

impl KeyProtection {
    /// Returns the protection of the key file at `path`, without opening it.
    pub fn of_file(path: &Path) -> Result<Self, IdentityError> {
        Ok(Self::of_content(&read_key_file(path)?))
    }

    fn of_content(bytes: &[u8]) -> Self {
        if bytes.starts_with(KEYCHAIN_TITLE) {
            Self::Keychain
        } else if bytes.starts_with(AGE_TITLE) {
            Self::Passphrase
        } else {
            Self::Plain
        }
    }
}

impl Identity {
    /// Writes the key file, readable by its owner only, and creates its folder if need be. Durable
    /// on return.
    ///
    /// An existing file is never overwritten. If it holds other keys, that is an error.
    pub fn save(&self, path: &Path) -> Result<(), IdentityError> {
        if path.exists() {
            return self.check_same_keys(path);
        }
        folder::make_private(path.parent().unwrap_or(Path::new("")))?;
        let new =
            write_beside(path, self.file_text().as_bytes())?.keep().map_err(io::Error::from)?;
        match folder::rename_finished(&new, path) {
            Err(err) if err.kind() == io::ErrorKind::AlreadyExists => self.check_same_keys(path),
            done => Ok(done?),
        }
    }

    /// Reads a key file. Permissions that let others read it are tightened.
    ///
    /// # Errors
    ///
    /// - [`IdentityError::Missing`] if there is no file, and [`IdentityError::Io`] if it can't be
    ///   read
    /// - [`IdentityError::Locked`] or [`IdentityError::InKeychain`] if it needs
    ///   [`Self::load_protected`], with a passphrase from the user or the keychain
    /// - [`IdentityError::Newer`] or [`IdentityError::Damaged`] if it can't be parsed
    pub fn load(path: &Path) -> Result<Self, IdentityError> {
        let bytes = read_key_file(path)?;
        match KeyProtection::of_content(&bytes) {
            KeyProtection::Plain => Self::parse(&bytes),
            KeyProtection::Passphrase => Err(IdentityError::Locked),
            KeyProtection::Keychain => Err(IdentityError::InKeychain),
        }
    }

    /// Reads a key file that is protected with `passphrase`, or not protected.
    ///
    /// # Errors
    ///
    /// [`IdentityError::WrongPassphrase`], or as [`Self::load`] for a file that can't be read or
    /// parsed.
    pub fn load_protected(path: &Path, passphrase: &Passphrase) -> Result<Self, IdentityError> {
        let bytes = read_key_file(path)?;
        if KeyProtection::of_content(&bytes) == KeyProtection::Plain {
            return Self::parse(&bytes);
        }
        let age_file = bytes.strip_prefix(KEYCHAIN_TITLE).unwrap_or(&bytes);
        let text = open_age_file(age_file, &passphrase.to_age_identity(), MAX_LENGTH);
        Self::parse(&text.map_err(|err| match err {
            AgeFileError::OtherKey => IdentityError::WrongPassphrase,
            AgeFileError::Damaged | AgeFileError::TooLong => IdentityError::Damaged,
        })?)
    }

    /// Protects the key file of this device with `passphrase`, or removes the protection. Durable
    /// on return; on error the key file is unchanged.
    ///
    /// The disk may keep traces of the previous file.
    pub fn set_passphrase(
        &self,
        path: &Path,
        passphrase: Option<&Passphrase>,
    ) -> Result<(), IdentityError> {
        match passphrase {
            Some(passphrase) if passphrase.is_weak() => Err(IdentityError::WeakPassphrase),
            Some(passphrase) => {
                replace_key_file(path, &self.encrypt_file_text(&passphrase.to_age_recipient())?)
            }
            None => replace_key_file(path, self.file_text().as_bytes()),
        }
    }

    /// Protects the key file like [`Self::set_passphrase`], and notes in it that the keychain holds
    /// `passphrase`. That has to be random, because guesses aren't slowed down.
    pub fn set_keychain_passphrase(
        &self,
        path: &Path,
        passphrase: &Passphrase,
    ) -> Result<(), IdentityError> {
        if passphrase.is_weak() {
            return Err(IdentityError::WeakPassphrase);
        }
        let mut recipient = passphrase.to_age_recipient();
        recipient.set_work_factor(KEYCHAIN_WORK_FACTOR);
        replace_key_file(path, &[KEYCHAIN_TITLE, &self.encrypt_file_text(&recipient)?].concat())
    }

    fn encrypt_file_text(&self, to: &age::scrypt::Recipient) -> Result<Vec<u8>, IdentityError> {
        age::encrypt(to, self.file_text().as_bytes())
            .map_err(|err| IdentityError::NotProtected(err.to_string()))
    }

    fn check_same_keys(&self, path: &Path) -> Result<(), IdentityError> {
        if Self::load(path)?.file_text() == self.file_text() {
            Ok(())
        } else {
            Err(IdentityError::OtherKeys)
        }
    }
}

/// Reads a key file. Permissions that let others read it are tightened.
fn read_key_file(path: &Path) -> Result<Zeroizing<Vec<u8>>, IdentityError> {
    let file = File::open(path).map_err(|err| {
        let missing = err.kind() == io::ErrorKind::NotFound;
        if missing { IdentityError::Missing } else { IdentityError::Io(err) }
    })?;
    if let Err(err) = folder::restrict_permissions(path, &file) {
        tracing::warn!(path = %path.display(), %err, "others may read the key file");
    }
    let mut bytes = Zeroizing::new(Vec::with_capacity(4096));
    file.take(MAX_LENGTH).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Replaces the key file `path` atomically. Durable on return.
fn replace_key_file(path: &Path, content: &[u8]) -> Result<(), IdentityError> {
    disk::move_into_place(write_beside(path, content)?, path)?;
    Ok(folder::sync_folder(path)?)
}

/// Writes `content` into a new file beside the key file `path`. Durable on return.
fn write_beside(path: &Path, content: &[u8]) -> io::Result<TempPath> {
    // The name is fixed, so that a key which a crash has left behind is found and deleted.
    let new = path.with_extension("new");
    folder::remove_if_exists(&new)?;
    let name = new.file_name().unwrap_or_default();
    disk::write_named(
        tempfile::Builder::new().prefix(name).rand_bytes(0),
        path,
        content,
        Flush::Yes,
    )
}
