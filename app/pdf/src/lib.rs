//! The typesetter: a child process of Muster that answers one request. [`muster_pdf_call`]
//! describes how.

mod fonts;
mod photo;
mod typeset;

use std::{
    error::Error,
    io::{self, Write as _},
    process::ExitCode,
};

use muster_pdf_call::{DrawnPage, DrawnPng, PdfError, PdfRequest, TYPESETTER_ARGUMENT, TypesetJob};
use resvg::{
    tiny_skia::{Pixmap, Transform},
    usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb::Database},
};

/// Returns whether this process was started as the typesetter.
pub fn is_typesetter() -> bool {
    std::env::args_os().nth(1).is_some_and(|it| it == TYPESETTER_ARGUMENT)
}

/// Answers the request on the standard input.
pub fn main() -> ExitCode {
    let Err(err) = answer_request() else { return ExitCode::SUCCESS };
    drop(writeln!(io::stderr(), "{err}"));
    ExitCode::FAILURE
}

fn answer_request() -> Result<(), Box<dyn Error>> {
    let input = muster_pdf_call::receive_request()?;
    let reply = match postcard::from_bytes(&input)? {
        PdfRequest::FindGlyphs(characters, source) => {
            postcard::to_vec(&Ok::<_, PdfError>(fonts::find_glyphs(characters, source)))
        }
        PdfRequest::Typeset(job) => postcard::to_vec(&typeset::typeset(&job)),
        PdfRequest::DrawPng(svg) => postcard::to_vec(&draw_png(&svg)),
        PdfRequest::DrawPage(job, index) => postcard::to_vec(&draw_page(&job, index)),
        PdfRequest::ShrinkPhoto(file) => {
            postcard::to_vec(&photo::shrink(&file).map_err(|err| PdfError(err.to_string())))
        }
    };
    let mut output = io::stdout();
    output.write_all(&reply?)?;
    Ok(output.flush()?)
}

fn draw_png(svg: &str) -> Result<DrawnPng, PdfError> {
    let pixels = render_svg(svg, 2.0)?;
    let png = pixels.encode_png().map_err(|err| PdfError(err.to_string()))?;
    Ok(DrawnPng { bytes: png.into(), size: (pixels.width() / 2, pixels.height() / 2) })
}

fn draw_page(job: &TypesetJob, index: usize) -> Result<DrawnPage, PdfError> {
    let (svg, pages) = typeset::page_svg(job, index)?;
    let pixels = render_svg(&svg, 0.88)?;
    Ok(DrawnPage {
        width: pixels.width(),
        height: pixels.height(),
        pixels: pixels.take().into(),
        pages,
    })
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
