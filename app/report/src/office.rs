//! The archive of a Word or PowerPoint file: parts, their content types, and the relationships
//! between them.
//!
//! Parts are made from XML templates in `assets`, in which `{{name}}` stands for a value.
//!
//! Source: Office Open XML, ECMA-376, part 2 (packages),
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

use std::{
    collections::BTreeMap,
    io::{Cursor, Write as _},
};

use muster_core::text::escape_xml;
use muster_formats::slide_template::ContentTypes;
use zip::{DateTime, ZipWriter, result::ZipResult, write::SimpleFileOptions};

use crate::logo::LogoKind;

/// Prefix of the types of relationships.
const RELATIONSHIPS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";
/// Prefix of the content types of parts.
const CONTENT_TYPE: &str = "application/vnd.openxmlformats-officedocument.";
/// Content type of files with relationships.
const RELATIONSHIP_FILE: &str = "application/vnd.openxmlformats-package.relationships+xml";
/// Content type of the properties.
const PROPERTIES_TYPE: &str = "application/vnd.openxmlformats-package.core-properties+xml";
/// Type of the relationship to the properties.
const PROPERTIES_RELATIONSHIP: &str =
    "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties";
/// Muster's colours and fonts.
pub(crate) const THEME: &str = include_str!("../../../assets/slides/template/ppt/theme/theme1.xml");
const XML_HEADER: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";

/// A relationship from one part to another.
pub(crate) struct PartRelationship {
    id: String,
    /// Its type, as a URI.
    kind: String,
    /// Name of the other part.
    target: String,
}

impl PartRelationship {
    /// Creates a relationship of a common type, such as `slideLayout`.
    pub(crate) fn new(id: impl Into<String>, kind: &str, target: impl Into<String>) -> Self {
        Self { id: id.into(), kind: format!("{RELATIONSHIPS}{kind}"), target: target.into() }
    }
}

/// The properties of a file. No author is named.
#[derive(Clone, Copy)]
pub(crate) struct FileProperties<'a> {
    pub title: &'a str,
    /// `YYYY-MM-DD`.
    pub date: &'a str,
    pub language: &'a str,
}

/// An Office file that is being written.
#[derive(Default)]
pub(crate) struct OfficePackage {
    pub files: BTreeMap<String, Vec<u8>>,
    pub types: ContentTypes,
}

impl OfficePackage {
    /// Adds a part with its relationships. `kind` is the end of its content type.
    pub(crate) fn add_part(
        &mut self,
        name: &str,
        kind: &str,
        xml: &str,
        relationships: &[PartRelationship],
    ) {
        self.types.by_part.insert(name.to_owned(), format!("{CONTENT_TYPE}{kind}"));
        self.files.insert(name.to_owned(), xml.as_bytes().to_vec());
        if !relationships.is_empty() {
            let (folder, file) = name.rsplit_once('/').unwrap_or(("", name));
            let file = format!("{folder}/_rels/{file}.rels");
            self.files.insert(file, write_relationships(relationships));
        }
    }

    /// Adds a picture, and returns the name of its part: `stem` with an extension.
    pub(crate) fn add_picture(&mut self, stem: &str, kind: LogoKind, bytes: Vec<u8>) -> String {
        let kind = match kind {
            LogoKind::Png => "png",
            LogoKind::Jpeg => "jpeg",
        };
        let name = format!("{stem}.{kind}");
        self.types.by_part.insert(name.clone(), format!("image/{kind}"));
        self.files.insert(name.clone(), bytes);
        name
    }

    /// Writes the archive, which opens at the part `main`. The same parts give the same bytes.
    pub(crate) fn into_archive(
        mut self,
        main: &str,
        properties: FileProperties<'_>,
    ) -> ZipResult<Vec<u8>> {
        self.add_root(main, properties);
        self.add_content_types();
        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        let options = SimpleFileOptions::default().last_modified_time(DateTime::default());
        // Readers expect the content types first. `[` comes before all other names.
        for (name, bytes) in &self.files {
            archive.start_file(name.as_str(), options)?;
            archive.write_all(bytes)?;
        }
        Ok(archive.finish()?.into_inner())
    }

    fn add_root(&mut self, main: &str, properties: FileProperties<'_>) {
        let FileProperties { title, date, language } = properties;
        let xml = fill(
            include_str!("../../../assets/office/properties.xml"),
            &[("title", &escape_xml(title)), ("date", date), ("language", language)],
        );
        let name = "docProps/core.xml".to_owned();
        self.files.insert(name.clone(), xml.into_bytes());
        self.types.by_part.insert(name.clone(), PROPERTIES_TYPE.to_owned());
        let relationships = [
            PartRelationship::new("main", "officeDocument", main),
            PartRelationship {
                id: "properties".to_owned(),
                kind: PROPERTIES_RELATIONSHIP.to_owned(),
                target: name,
            },
        ];
        self.files.insert("_rels/.rels".to_owned(), write_relationships(&relationships));
    }

    fn add_content_types(&mut self) {
        self.types.by_extension.insert("rels".to_owned(), RELATIONSHIP_FILE.to_owned());
        self.types.by_extension.insert("xml".to_owned(), "application/xml".to_owned());
        let mut types = Vec::new();
        for (extension, kind) in &self.types.by_extension {
            let extension = escape_xml(extension);
            let kind = escape_xml(kind);
            types.push(format!("<Default Extension=\"{extension}\" ContentType=\"{kind}\"/>"));
        }
        for (part, kind) in &self.types.by_part {
            let part = escape_xml(part);
            let kind = escape_xml(kind);
            types.push(format!("<Override PartName=\"/{part}\" ContentType=\"{kind}\"/>"));
        }
        let types = format!(
            "{XML_HEADER}<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\">{}</Types>",
            types.concat()
        );
        self.files.insert("[Content_Types].xml".to_owned(), types.into_bytes());
    }
}

/// Returns the file with the relationships of a part.
fn write_relationships(relationships: &[PartRelationship]) -> Vec<u8> {
    let mut rows = Vec::new();
    for PartRelationship { id, kind, target } in relationships {
        let target = escape_xml(target);
        rows.push(format!("<Relationship Id=\"{id}\" Type=\"{kind}\" Target=\"/{target}\"/>"));
    }
    let rows = rows.concat();
    let namespace = "http://schemas.openxmlformats.org/package/2006/relationships";
    format!("{XML_HEADER}<Relationships xmlns=\"{namespace}\">{rows}</Relationships>").into_bytes()
}

/// Replaces each `{{name}}` of `template` by its value. Values are XML.
pub(crate) fn fill(template: &str, values: &[(&str, &str)]) -> String {
    let mut out = String::with_capacity(template.len());
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) = after.split_once("}}").unwrap_or((after, ""));
        out.push_str(before);
        out.push_str(values.iter().find(|&&(key, _)| key == name).map_or("", |&(_, value)| value));
        rest = after;
    }
    out.push_str(rest);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_never_read_as_a_template() {
        let values = [("a", "{{b}}"), ("b", "secret")];
        assert_eq!(fill("<x>{{a}}</x>{{c}}", &values), "<x>{{b}}</x>");
        assert_eq!(escape_xml("<a> & \u{1}\"b\""), "&lt;a&gt; &amp; &quot;b&quot;");
    }
}
