//! Import of a profile, which chooses controls from the catalogs and profiles among the given files.

use super::{
    CatalogReader, ControlSelection,
    resolve::{ProfileResolver, ResolvedProfile},
    sources::{OscalDocument, OscalSources},
};
use crate::{
    ImportError, ImportedFramework, SourceFile, SourceFormat, build::PackBuilder,
    source::ParsedFile,
};

/// Reads the profile that imports the other documents.
pub(crate) fn import_profile(files: &[ParsedFile<'_>]) -> Result<ImportedFramework, ImportError> {
    let documents = files.iter().filter_map(|it| OscalDocument::from_tree(&it.file, &it.tree));
    let sources = OscalSources(documents.collect());
    let top = sources.top_profile()?;
    let file = sources.get(top).map_or(SourceFile { path: "", bytes: b"" }, |it| *it.file);
    let mut builder = PackBuilder::new(SourceFormat::OscalProfile, &file);
    let resolved = ProfileResolver::new(&sources, &mut builder.notes).resolve_profile(top)?;
    let ResolvedProfile { catalog, chosen, parameters } = resolved;
    let mut reader = CatalogReader::new(builder, &catalog);
    if let Some(profile) = sources.get(top) {
        reader.read_header(profile.root);
    }
    for parameter in &parameters {
        reader.params.set_parameter(parameter.text_at("param-id"), parameter);
    }
    reader.builder.count_many("chosen", chosen.len());
    reader.selection = ControlSelection::Only(chosen);
    reader.read_catalog(&catalog)?;
    reader.finish()
}
