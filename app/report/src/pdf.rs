//! A document as PDF, typeset by the program `muster-pdf`. It is tagged (PDF/UA-1) and has an outline. The same document
//! gives the same bytes.
//!
//! The typst source is compiled into Muster; a user's template can bring its own, and fonts. Installed fonts are used
//! only for characters that the shipped fonts lack.

mod template_json;

use std::{cell::RefCell, collections::BTreeSet};

use muster_model::time::Date;
use muster_pdf::{ByteBuf, FontSource, PdfError, TypesetJob, TypesetPdf};

use super::{
    ReportError,
    document::Document,
    logo::LogoKind,
    template::{ReportTemplate, SHIPPED, TYPST_FILE},
};

impl From<PdfError> for ReportError {
    fn from(err: PdfError) -> Self {
        match err {
            PdfError::NotInstalled => Self::NoPdfProgram,
            PdfError::Template(why) => Self::Template(format!("{TYPST_FILE}: {why}")),
            PdfError::Failed(why) => Self::PdfProgram(why),
        }
    }
}

pub(super) fn write_pdf(
    document: &Document,
    template: Option<&ReportTemplate>,
) -> Result<TypesetPdf, ReportError> {
    let mut missing = characters_of(document);
    let shipped = muster_pdf::find_glyphs(missing.clone(), FontSource::Shipped)?;
    let is_visible =
        |it: char| !it.is_whitespace() && !it.is_control() && !template_json::is_invisible(it);
    missing.retain(|it| !shipped.contains(it) && is_visible(*it));
    let typeset = |installed: BTreeSet<char>| {
        muster_pdf::typeset(typeset_job(document, template, &shipped, installed))
    };
    if !missing.is_empty() {
        match muster_pdf::find_glyphs(missing, FontSource::Installed).and_then(typeset) {
            Ok(pdf) => return Ok(pdf),
            Err(err) => tracing::warn!(%err, "the fonts of this computer can't be used"),
        }
    }
    Ok(typeset(BTreeSet::new())?)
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

/// Returns the job for `document`. Characters that are neither in `shipped` nor in `installed` are replaced.
fn typeset_job(
    document: &Document,
    template: Option<&ReportTemplate>,
    shipped: &BTreeSet<char>,
    installed: BTreeSet<char>,
) -> TypesetJob {
    let logo = document.logo.as_ref().map(|it| match it.kind() {
        LogoKind::Png => ("logo.png", it.bytes()),
        LogoKind::Jpeg => ("logo.jpg", it.bytes()),
    });
    let has_glyph = |it: char| shipped.contains(&it) || installed.contains(&it);
    let report = template_json::template_data(document, logo.map(|it| it.0), &has_glyph);
    let json = report.to_string();
    let files = template.into_iter().flat_map(ReportTemplate::files);
    let files = files.chain(logo).chain([("report.json", json.as_bytes())]);
    let custom = template.and_then(|it| it.text(TYPST_FILE));
    let [(_, shipped_source), _] = SHIPPED;
    let date = document.date.parse::<Date>().ok().map(Date::parts);
    TypesetJob {
        source: custom.unwrap_or(shipped_source).to_owned(),
        files: files.map(|(name, bytes)| (name.to_owned(), ByteBuf::from(bytes))).collect(),
        installed_characters: installed,
        required_words: custom.map(|_| words_in(&report)),
        identity: format!("{}\n{}\n{}", document.title, document.subtitle, document.footer),
        date: date.map(|(year, month, day)| (year.into(), month, day)),
    }
}

/// Returns the words in the blocks of a report, as the template receives them. `TEXTS` and `LISTS` are the keys of
/// `report.json` whose values a template has to show.
fn words_in(report: &serde_json::Value) -> BTreeSet<String> {
    const TEXTS: [&str; 5] = ["title", "text", "explanation", "respondent", "outcome"];
    const LISTS: [&str; 2] = ["items", "details"];
    let mut out = BTreeSet::new();
    let sections = report.get("sections").and_then(serde_json::Value::as_array);
    let mut to_visit: Vec<_> =
        sections.into_iter().flatten().filter_map(|it| it.get("blocks")).collect();
    while let Some(it) = to_visit.pop() {
        to_visit.extend(it.as_array().into_iter().flatten());
        let Some(map) = it.as_object() else { continue };
        to_visit.extend(map.values().filter(|it| it.is_array() || it.is_object()));
        let texts = TEXTS.iter().filter_map(|it| map.get(*it)?.as_str());
        let lists = LISTS.iter().filter_map(|it| map.get(*it)?.as_array()).flatten();
        let all = texts.chain(lists.filter_map(serde_json::Value::as_str));
        out.extend(all.flat_map(str::split_whitespace).map(str::to_owned));
    }
    out
}
