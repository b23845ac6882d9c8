//! A document as PDF. It is tagged (PDF/UA-1) and has an outline. The same document
//! gives the same bytes.
//!
//! The typst source is compiled into Muster. Installed fonts are used only for characters that the
//! shipped fonts lack.

mod template_json;

use std::{cell::RefCell, collections::BTreeSet};

use muster_base::{progress::WorkProgress, time::Date, work};
use muster_pdf_call::{ByteBuf, FontSource, LaidOutPages, PdfError, TypesetJob, TypesetPdf};

use super::{ReportError, document::Document, logo::LogoKind};

const TEMPLATE: [&str; 2] = [
    include_str!("../../../assets/report/page.typ"),
    include_str!("../../../assets/report/report.typ"),
];

/// Returns the file, with the characters that no font has.
pub(super) fn write_pdf(
    document: &Document,
    progress: &WorkProgress,
) -> Result<(TypesetPdf, BTreeSet<char>), ReportError> {
    typeset_document(document, |job| muster_pdf_call::typeset(job, &|| progress.is_cancelled()))
        .map_err(to_error)
}

pub(super) fn lay_out(
    document: &Document,
    progress: &WorkProgress,
) -> Result<LaidOutPages, ReportError> {
    let call = |job| muster_pdf_call::lay_out(job, &|| progress.is_cancelled());
    let (pages, _missing) = typeset_document(document, call).map_err(to_error)?;
    Ok(pages)
}

pub(super) fn to_error(PdfError(why): PdfError) -> ReportError {
    ReportError::Format { format: "PDF", why }
}

fn typeset_document<T>(
    document: &Document,
    call: impl Fn(TypesetJob) -> Result<T, PdfError>,
) -> Result<(T, BTreeSet<char>), PdfError> {
    let mut missing = characters_of(document);
    let shipped = muster_pdf_call::find_glyphs(missing.clone(), FontSource::Shipped)?;
    let is_visible =
        |it: char| !it.is_whitespace() && !it.is_control() && !muster_base::names::is_invisible(it);
    missing.retain(|it| !shipped.contains(it) && is_visible(*it));
    let typeset = |installed: BTreeSet<char>| {
        work::count(|it| &it.layouts);
        let lacking = &missing - &installed;
        Ok((call(typeset_job(document, &shipped, installed))?, lacking))
    };
    if !missing.is_empty() {
        match muster_pdf_call::find_glyphs(missing.clone(), FontSource::Installed).and_then(typeset)
        {
            Ok(pdf) => return Ok(pdf),
            Err(err) => tracing::warn!(%err, "the fonts of this computer can't be used"),
        }
    }
    typeset(BTreeSet::new())
}

/// Returns the characters of `document`, and those of ASCII, which Muster may add.
fn characters_of(document: &Document) -> BTreeSet<char> {
    let characters = RefCell::new((' '..='~').collect::<BTreeSet<char>>());
    // `template_data` asks about every character of the document. Only that side effect is needed.
    drop(template_json::template_data(document, None, &|it| {
        characters.borrow_mut().insert(it);
        true
    }));
    characters.into_inner()
}

/// Returns the job for `document`. Characters that are neither in `shipped` nor in `installed` are
/// replaced.
fn typeset_job(
    document: &Document,
    shipped: &BTreeSet<char>,
    installed: BTreeSet<char>,
) -> TypesetJob {
    let logo = document.logo.as_ref().map(|it| match it.kind {
        LogoKind::Png => ("logo.png", it.bytes.as_slice()),
        LogoKind::Jpeg => ("logo.jpg", it.bytes.as_slice()),
    });
    let has_glyph = |it: char| shipped.contains(&it) || installed.contains(&it);
    let report = template_json::template_data(document, logo.map(|(name, _)| name), &has_glyph);
    let json = report.to_string();
    let files = logo.into_iter().chain([("report.json", json.as_bytes())]);
    let date = document.date.parse::<Date>().ok().map(Date::parts);
    let files = files.map(|(name, bytes)| (name.to_owned(), ByteBuf::from(bytes)));
    let photos = document.photos().map(|it| (it.path.clone(), ByteBuf::from(&*it.jpeg)));
    TypesetJob {
        source: TEMPLATE.concat(),
        files: files.chain(photos).collect(),
        installed_characters: installed,
        identity: format!("{}\n{}\n{}", document.title, document.subtitle, document.footer),
        date: date.map(|(year, month, day)| (year.into(), month, day)),
    }
}
