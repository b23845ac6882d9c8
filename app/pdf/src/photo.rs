//! Photos for the report.

use std::io::Cursor;

use image::{
    DynamicImage, ImageDecoder as _, ImageReader, ImageResult, Rgba, RgbaImage,
    codecs::jpeg::JpegEncoder, imageops,
};
use muster_pdf_call::Photo;

/// Length of the longer side, in pixels. That is about 350 dpi on the page.
const SIDE: u32 = 900;
const QUALITY: u8 = 80;

/// Only the pixels are written again, so the place and the camera stay behind.
pub(crate) fn shrink(file: &[u8]) -> ImageResult<Photo> {
    let mut decoder = ImageReader::new(Cursor::new(file)).with_guessed_format()?.into_decoder()?;
    let orientation = decoder.orientation()?;
    // A few bytes can claim billions of pixels.
    image::Limits::default().reserve(decoder.total_bytes())?;
    let mut picture = DynamicImage::from_decoder(decoder)?;
    if picture.width().max(picture.height()) > SIDE {
        picture = picture.thumbnail(SIDE, SIDE);
    }
    picture.apply_orientation(orientation);
    let size = (picture.width(), picture.height());
    // JPEG has no transparency, and a screenshot's would turn black.
    let mut paper = RgbaImage::from_pixel(size.0, size.1, Rgba([255; 4]));
    imageops::overlay(&mut paper, &picture.into_rgba8(), 0, 0);
    let mut jpeg = Vec::new();
    JpegEncoder::new_with_quality(&mut jpeg, QUALITY)
        .encode_image(&DynamicImage::from(paper).into_rgb8())?;
    Ok(Photo { jpeg: jpeg.into(), size })
}
