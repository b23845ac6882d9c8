//! The typesetter: a child process of Muster that answers requests. [`muster_pdf_call`]
//! describes how.

mod fonts;
mod photo;
mod typeset;

use std::{
    error::Error,
    io::{self, Write as _},
    process::ExitCode,
};

use muster_pdf_call::{DrawnPage, DrawnPng, PdfError, PdfRequest, TYPESETTER_ARGUMENT};
use resvg::{
    tiny_skia::{Pixmap, Transform},
    usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb::Database},
};
use typst_layout::PagedDocument;

/// Returns whether this process was started as the typesetter.
pub fn is_typesetter() -> bool {
    std::env::args_os().nth(1).is_some_and(|it| it == TYPESETTER_ARGUMENT)
}

/// Answers the requests on the standard input.
pub fn main() -> ExitCode {
    let mut document = None;
    let answered = muster_pdf_call::answer_requests(|it| answer_request(it, &mut document));
    let Err(err) = answered else { return ExitCode::SUCCESS };
    drop(writeln!(io::stderr(), "{err}"));
    ExitCode::FAILURE
}

/// Returns the encoded reply. `document` is the one that was laid out last.
fn answer_request(
    request: PdfRequest,
    document: &mut Option<PagedDocument>,
) -> Result<Vec<u8>, Box<dyn Error>> {
    let reply = match request {
        PdfRequest::FindGlyphs(characters, source) => {
            postcard::to_vec(&Ok::<_, PdfError>(fonts::find_glyphs(characters, source)))
        }
        PdfRequest::Typeset(job) => postcard::to_vec(&typeset::typeset(&job)),
        PdfRequest::DrawPng(svg) => postcard::to_vec(&draw_png(&svg)),
        PdfRequest::LayOut(job) => {
            postcard::to_vec(&typeset::lay_out(&job).map(|it| document.insert(it).pages().len()))
        }
        PdfRequest::DrawPage(index) => postcard::to_vec(&draw_page(document.as_ref(), index)),
        PdfRequest::ShrinkPhoto(file) => {
            postcard::to_vec(&photo::shrink(&file).map_err(|err| PdfError(err.to_string())))
        }
    };
    Ok(reply?)
}

fn draw_png(svg: &str) -> Result<DrawnPng, PdfError> {
    let pixels = render_svg(svg, 2.0)?;
    let png = pixels.encode_png().map_err(|err| PdfError(err.to_string()))?;
    Ok(DrawnPng { bytes: png.into(), size: (pixels.width() / 2, pixels.height() / 2) })
}

/// Draws the page with this index, or else the last one.
fn draw_page(document: Option<&PagedDocument>, index: usize) -> Result<DrawnPage, PdfError> {
    let page = document.and_then(|it| it.pages().get(index).or(it.pages().last()));
    let page = page.ok_or_else(|| PdfError("the document has no page".to_owned()))?;
    let pixels = render_svg(&typst_svg::svg(page, &typst_svg::SvgOptions::default()), 0.88)?;
    Ok(DrawnPage { width: pixels.width(), height: pixels.height(), pixels: pixels.take().into() })
}

fn render_svg(svg: &str, scale: f32) -> Result<Pixmap, PdfError> {
    let options = Options { font_family: "Inter".to_owned(), ..Options::default() };
    let shipped = FontdbResolver::new(|| {
        let mut database = Database::new();
        for font in fonts::SHIPPED_FILES {
            database.load_font_data(font.to_vec());
        }
        database
    });
    let resolvers = Resolvers { font: &shipped, ..Resolvers::default() };
    let tree =
        Tree::from_str(svg, &options, &resolvers).map_err(|err| PdfError(err.to_string()))?;
    let size = tree.size().to_int_size();
    let pixels = size.scale_by(scale).and_then(|it| Pixmap::new(it.width(), it.height()));
    let mut pixels = pixels.ok_or_else(|| PdfError("a chart is too large".to_owned()))?;
    resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
    Ok(pixels)
}
