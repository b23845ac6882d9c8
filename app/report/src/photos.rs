//! The photos of the checks that a report prints with its findings.

use std::{collections::BTreeMap, path::Path, sync::Arc};

use muster_base::{ids::FileId, progress::WorkProgress};
use muster_core::plan::PlanView;
use muster_pdf_call::Photo;
use muster_scoring::answer::evidence::{Evidence, FileRef};
use muster_sync::node::NodeHandle;

use crate::{
    ReportError, ReportOptions, ReportSource, document::SheetPhoto, package::with_rated_review,
};

const EXTENSIONS: [&str; 5] = ["jpg", "jpeg", "png", "gif", "webp"];
/// Maximum width and height on the page, in pixels at 96 to the inch.
const FRAME: (u32, u32) = (250, 280);

/// The photos by their files, without those that are damaged or not on this device.
pub type Photos = BTreeMap<FileId, SheetPhoto>;

/// Prepares the photos of the findings in the report, and returns them with the names of those
/// that can't be shown.
pub(crate) async fn load_photos(
    node: &NodeHandle,
    source: ReportSource<'_>,
    options: &ReportOptions,
    progress: &WorkProgress,
) -> Result<(Photos, Vec<String>), ReportError> {
    let files = match with_rated_review(source, options, |it| Ok(list_photos(it))) {
        Err(ReportError::NoResult) => Vec::new(),
        files => files?,
    };
    let (mut photos, mut unusable) = (Photos::new(), Vec::new());
    let work = progress.count_to(files.len() as u64);
    for file in files.into_iter().take_while(|_| work.advance(1).is_ok()) {
        let opened = node.open_file(source.workspace.id, file.id).await.ok();
        let photo = opened.and_then(|it| muster_pdf_call::shrink_photo(it.bytes).ok());
        match photo {
            Some(photo) => photos.extend([(file.id, place(photo, file))]),
            None => unusable.push(file.name),
        }
    }
    Ok((photos, unusable))
}

fn list_photos(ReportSource { workspace, review, .. }: ReportSource<'_>) -> Vec<FileRef> {
    let findings = PlanView::new(workspace, review, review.as_of).findings;
    let checks = findings.iter().flat_map(|it| &it.finding.checks);
    let files = checks.flat_map(|it| &it.stored.evidence).filter_map(Evidence::file_ref);
    let is_photo = |file: &FileRef| {
        let extension = Path::new(&file.name).extension().unwrap_or_default();
        EXTENSIONS.iter().any(|it| extension.eq_ignore_ascii_case(it))
    };
    files.filter(is_photo).collect()
}

fn place(photo: Photo, file: FileRef) -> SheetPhoto {
    let (width, height) = (photo.size.0.max(1), photo.size.1.max(1));
    let printed = FRAME.0.min(width * FRAME.1 / height).max(1);
    let size = (printed, (printed * height / width).clamp(1, FRAME.1));
    let jpeg = Arc::from(photo.jpeg.into_vec());
    SheetPhoto { name: file.name, size, path: format!("{}.jpg", file.id), jpeg }
}
