//! Reading of bundles. A large one is read twice: first to its end, which authenticates it, and
//! then for its attached files, one at a time.

use std::{
    fmt,
    fs::File,
    io::{self, BufRead, BufReader, Cursor, ErrorKind, Read, Seek, SeekFrom},
    sync::Arc,
};

use age::stream::StreamReader;
use muster_base::{
    encoding::to_postcard,
    ids::WorkspaceId,
    progress::{CountedWork, WorkProgress},
};

use super::{
    BundleCover, BundleError, BundleKeys, LockKind, MAGIC, MAX_BUNDLE, MAX_CONTENT, MAX_NOTICE,
    OpenedBundle, strip_header,
};
use crate::format::{
    encoding::decode_exact,
    keys::{AgeFileError, identity::Identity, open_age_file, open_age_stream},
    legacy,
    receipt::Receipt,
};

/// Number of first bytes that hold the cover and the length of the removal notice.
const START: u64 = 256;
/// Most memory that is reserved for a length that the file claims, in bytes.
const MAX_RESERVED: u64 = 32 << 20;

trait Input: BufRead + Seek {}

impl<T: BufRead + Seek> Input for T {}

/// A file that may be a bundle. Its clones share their position, so only one is read at a time.
#[derive(Clone)]
pub struct BundleSource {
    storage: Storage,
    progress: WorkProgress,
}

#[derive(Clone)]
enum Storage {
    Bytes(Arc<[u8]>),
    File(Arc<File>),
}

impl From<Vec<u8>> for BundleSource {
    fn from(bytes: Vec<u8>) -> Self {
        Self { storage: Storage::Bytes(bytes.into()), progress: WorkProgress::default() }
    }
}

impl fmt::Debug for BundleSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("BundleSource")
    }
}

impl BundleSource {
    /// Takes `file`, and returns it with its first bytes, which tell its kind.
    ///
    /// # Errors
    ///
    /// [`ErrorKind::FileTooLarge`] for a bundle of more than [`MAX_BUNDLE`] bytes.
    pub fn open(mut file: File) -> io::Result<(Self, Vec<u8>)> {
        let start = read_up_to(&mut file, START)?;
        let metadata = file.metadata()?;
        let source = if !start.starts_with(MAGIC) {
            start.clone().into()
        } else if metadata.len() > MAX_BUNDLE {
            return Err(ErrorKind::FileTooLarge.into());
        } else if metadata.is_file() {
            Self { storage: Storage::File(Arc::new(file)), progress: WorkProgress::default() }
        } else {
            // A pipe can't be read twice.
            read_up_to(&mut start.as_slice().chain(file), MAX_BUNDLE)?.into()
        };
        Ok((source, start))
    }

    /// Counts the reading on `progress`. Cancelling that fails the reading like a damaged file. What
    /// was imported until then stays, and importing the file again brings the rest.
    #[must_use]
    pub fn with_progress(self, progress: &WorkProgress) -> Self {
        Self { progress: progress.clone(), ..self }
    }

    fn input(&self) -> io::Result<Box<dyn Input>> {
        let mut input: Box<dyn Input> = match &self.storage {
            Storage::Bytes(bytes) => Box::new(Cursor::new(Arc::clone(bytes))),
            Storage::File(file) => Box::new(BufReader::new(Arc::clone(file))),
        };
        input.rewind()?;
        Ok(input)
    }

    fn read_start(&self, length: u64) -> Result<Vec<u8>, BundleError> {
        self.input().and_then(|mut it| read_up_to(&mut it, length)).map_err(damaged)
    }

    /// Reads the cover, with the errors of [`BundleCover::parse_cover`].
    pub fn cover(&self) -> Result<BundleCover, BundleError> {
        Ok(BundleCover::parse_cover(&self.read_start(START)?)?.0)
    }

    /// Returns the part that [`open_removal_notice`] needs.
    pub(crate) fn read_notice(&self) -> Result<Vec<u8>, BundleError> {
        self.read_start(2 * MAX_NOTICE)
    }

    /// Like [`open_bundle`], but leaves the attached files to be read later.
    pub(crate) fn decrypt(
        &self,
        workspace: WorkspaceId,
        keys: BundleKeys<'_>,
    ) -> Result<(OpenedBundle, AttachedFiles), BundleError> {
        let input = self.input().map_err(damaged)?;
        let mut content = Content::open(input, workspace, keys, &self.progress)?;
        let mut read = || {
            let records = content.read_list()?;
            let remaining = content.read_length()?;
            let position = content.stream.stream_position()?;
            for _ in 0..remaining {
                content.read_string()?;
            }
            let receipt = content.read_receipt()?;
            content.stream.seek(SeekFrom::Start(position))?;
            Ok((
                OpenedBundle { cover: content.cover, records, files: Vec::new(), receipt },
                remaining,
            ))
        };
        let (bundle, remaining) = read().map_err(damaged)?;
        Ok((bundle, AttachedFiles { content, remaining }))
    }
}

/// The attached files of a bundle that is authenticated, in their stored format.
pub(crate) struct AttachedFiles {
    content: Content<Box<dyn Input>>,
    remaining: u64,
}

impl Iterator for AttachedFiles {
    type Item = io::Result<Vec<u8>>;

    fn next(&mut self) -> Option<Self::Item> {
        self.remaining = self.remaining.checked_sub(1)?;
        Some(self.content.read_string())
    }
}

/// The encrypted part of a bundle, while it is decrypted.
struct Content<R> {
    version: u8,
    cover: BundleCover,
    stream: StreamReader<R>,
    /// The bytes of both readings.
    work: CountedWork,
}

impl<R: BufRead + Seek> Content<R> {
    /// Unlocks `input`, and reads up to the records.
    fn open(
        mut input: R,
        workspace: WorkspaceId,
        keys: BundleKeys<'_>,
        progress: &WorkProgress,
    ) -> Result<Self, BundleError> {
        let start = read_up_to(&mut input, START).map_err(damaged)?;
        let (version, _) = strip_header(&start, MAGIC)?;
        let (cover, rest) = BundleCover::parse_cover(&start)?;
        if cover.workspace != workspace {
            return Err(BundleError::OtherWorkspace);
        }
        let (notice, rest) =
            postcard::take_from_bytes::<u32>(rest).ok().ok_or(BundleError::Damaged)?;
        let read_ahead = i64::try_from(rest.len()).ok().ok_or(BundleError::Damaged)?;
        input.seek_relative(i64::from(notice).saturating_sub(read_ahead)).map_err(damaged)?;
        let (stream, other_key) = match cover.lock_kind {
            LockKind::Members => {
                (open_age_stream(input, keys.identity.age_identity()), BundleError::NotForUs)
            }
            LockKind::Passphrase => {
                let identity =
                    keys.passphrase.ok_or(BundleError::NeedsPassphrase)?.to_age_identity();
                (open_age_stream(input, &identity), BundleError::WrongPassphrase)
            }
        };
        let mut stream = stream.map_err(|err| match err {
            AgeFileError::OtherKey => other_key,
            AgeFileError::Damaged => BundleError::Damaged,
            AgeFileError::TooLong => BundleError::TooLarge,
        })?;
        // This decrypts only the last chunk, so a file that is cut off or too long is refused at once.
        let length = stream.seek(SeekFrom::End(0)).map_err(damaged)?;
        if length > MAX_CONTENT {
            return Err(BundleError::TooLarge);
        }
        let expected = to_postcard(&(version, cover));
        let mut repeated = vec![0; expected.len()];
        stream.rewind().and_then(|()| stream.read_exact(&mut repeated)).map_err(damaged)?;
        if repeated == expected {
            Ok(Self { version, cover, stream, work: progress.count_to(length.saturating_mul(2)) })
        } else {
            Err(BundleError::Damaged)
        }
    }

    /// Reads a number in postcard's encoding, whose last byte is the first below 128.
    fn read_length(&mut self) -> io::Result<u64> {
        let mut bytes = Vec::new();
        while bytes.last().is_none_or(|it| *it >= 128) && bytes.len() < 10 {
            let mut next = [0];
            self.stream.read_exact(&mut next)?;
            bytes.extend(next);
        }
        decode_exact(&bytes).ok_or(ErrorKind::InvalidData.into())
    }

    fn read_string(&mut self) -> io::Result<Vec<u8>> {
        let length = self.read_length()?;
        let mut bytes = Vec::with_capacity(usize::try_from(length.min(MAX_RESERVED)).unwrap_or(0));
        let mut rest = self.stream.by_ref().take(length);
        rest.read_to_end(&mut bytes)?;
        self.work.advance(bytes.len())?;
        if rest.limit() == 0 { Ok(bytes) } else { Err(ErrorKind::UnexpectedEof.into()) }
    }

    fn read_list(&mut self) -> io::Result<Vec<Vec<u8>>> {
        (0..self.read_length()?).map(|_| self.read_string()).collect()
    }

    /// Reads the rest, and checks the signature of its receipt.
    fn read_receipt(&mut self) -> io::Result<Option<Receipt>> {
        let rest = read_up_to(&mut self.stream, MAX_CONTENT)?;
        let decoded: Option<Option<Receipt>> = if self.version == legacy::BUNDLE_VERSION {
            legacy::decode_bundle_end(&rest)
        } else {
            decode_exact(&rest)
        };
        let is_genuine = |receipt: &Option<Receipt>| {
            receipt.as_ref().is_none_or(|it| it.is_valid(self.cover.workspace))
        };
        decoded.filter(is_genuine).ok_or(ErrorKind::InvalidData.into())
    }
}

fn read_up_to(input: &mut impl Read, length: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.take(length).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[expect(clippy::needless_pass_by_value, reason = "it is the argument of `map_err`")]
fn damaged(err: io::Error) -> BundleError {
    tracing::debug!(%err, "a bundle was refused");
    BundleError::Damaged
}

/// Opens a bundle of `workspace`. The records are split, not verified.
///
/// # Errors
///
/// - those of [`BundleCover::parse_cover`], and [`BundleError::OtherWorkspace`]
/// - [`BundleError::NotForUs`], [`BundleError::NeedsPassphrase`] or
///   [`BundleError::WrongPassphrase`] if other `keys` might open it
/// - [`BundleError::TooLarge`] if the content exceeds [`MAX_CONTENT`]
/// - [`BundleError::Damaged`] if it is cut off or altered, or its receipt is invalid
pub fn open_bundle(
    bytes: &[u8],
    workspace: WorkspaceId,
    keys: BundleKeys<'_>,
) -> Result<OpenedBundle, BundleError> {
    let mut content = Content::open(Cursor::new(bytes), workspace, keys, &WorkProgress::default())?;
    let records = content.read_list().map_err(damaged)?;
    let files = content.read_list().map_err(damaged)?;
    let receipt = content.read_receipt().map_err(damaged)?;
    Ok(OpenedBundle { cover: content.cover, records, files, receipt })
}

/// Returns the records of removals in a bundle, not verified. There are none for a device that was
/// never removed.
pub(crate) fn open_removal_notice(bytes: &[u8], identity: &Identity) -> Vec<Vec<u8>> {
    let opened = BundleCover::parse_cover(bytes).ok().and_then(|(_cover, locked)| {
        let (notice, _) = postcard::take_from_bytes::<&[u8]>(locked).ok()?;
        let content = open_age_file(notice, identity.age_identity(), MAX_NOTICE).ok()?;
        decode_exact(&content)
    });
    opened.unwrap_or_default()
}
