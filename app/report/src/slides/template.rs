//! The shipped masters and layouts of the slides.

use muster_formats::slide_template::SlideTemplate;

use crate::ReportError;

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

pub(crate) fn shipped_template() -> Result<SlideTemplate, ReportError> {
    let files = SHIPPED.map(|(name, text)| (name.to_owned(), text.as_bytes().to_vec()));
    SlideTemplate::from_files(&files.into()).map_err(|err| ReportError::Template(err.to_string()))
}
