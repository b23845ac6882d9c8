//! Masters and layouts of the slides: the shipped ones, or those of the user's presentation.

use std::collections::BTreeMap;

use muster_formats::slide_template::SlideTemplate;

use super::package::write_archive;
use crate::{
    ReportError,
    template::{ReportTemplate, SLIDES_FILE},
};

/// Includes a file of the shipped presentation, with its name in the archive.
macro_rules! shipped {
    ($($name:literal),+ $(,)?) => {
        [$(($name, include_str!(concat!("../../../../assets/slides/template/", $name)))),+]
    };
}

/// Files of the shipped presentation. It has no slides.
const SHIPPED: [(&str, &str); 11] = shipped![
    "[Content_Types].xml",
    "_rels/.rels",
    "ppt/presentation.xml",
    "ppt/_rels/presentation.xml.rels",
    "ppt/slideMasters/slideMaster1.xml",
    "ppt/slideMasters/_rels/slideMaster1.xml.rels",
    "ppt/slideLayouts/slideLayout1.xml",
    "ppt/slideLayouts/_rels/slideLayout1.xml.rels",
    "ppt/slideLayouts/slideLayout2.xml",
    "ppt/slideLayouts/_rels/slideLayout2.xml.rels",
    "ppt/theme/theme1.xml",
];

/// Returns the masters and layouts for the slides of a report.
pub(crate) fn slide_template(
    template: Option<&ReportTemplate>,
) -> Result<SlideTemplate, ReportError> {
    let slides = match template.and_then(|it| it.file(SLIDES_FILE)) {
        Some(bytes) => SlideTemplate::read(bytes),
        None => SlideTemplate::from_files(&shipped_files()),
    };
    slides.map_err(|err| ReportError::Template(err.to_string()))
}

/// Returns the shipped presentation as a file that PowerPoint can edit.
pub(crate) fn shipped_presentation() -> Result<Vec<u8>, ReportError> {
    write_archive(&shipped_files())
}

fn shipped_files() -> BTreeMap<String, Vec<u8>> {
    SHIPPED.iter().map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec())).collect()
}
