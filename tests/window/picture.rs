//! Renders a frame of the window to pixels. The triangles are filled here, because the renderer of
//! `egui_kittest` needs a graphics driver.

#![expect(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    clippy::cast_sign_loss,
    reason = "coordinates are small, and negative ones become 0"
)]

use std::{fs, io::Cursor, path::Path};

use egui::{
    ColorImage, Context, Pos2, Rect,
    epaint::{ClippedShape, Primitive, Vertex},
    pos2,
};

/// Difference in a colour channel that rounding on another processor may cause.
const ROUNDING: u8 = 4;

/// RGB pixels, row by row.
#[derive(Debug)]
pub struct Picture {
    width: usize,
    pixels: Vec<[u8; 3]>,
}

impl Picture {
    /// Renders the `shapes` of a frame of `ctx`.
    pub fn render(ctx: &Context, shapes: Vec<ClippedShape>) -> Self {
        #[expect(clippy::redundant_closure_for_method_calls, reason = "the path fixes a lifetime")]
        let glyphs = ctx.fonts(|it| it.image());
        let scale = ctx.pixels_per_point();
        let size = (ctx.content_rect().size() * scale).round();
        let width = size.x as usize;
        let mut picture = Self { width, pixels: vec![[255; 3]; width * size.y as usize] };
        for clipped in ctx.tessellate(shapes, scale) {
            let Primitive::Mesh(mesh) = clipped.primitive else { continue };
            let clip = (clipped.clip_rect * scale).intersect(Rect::from_min_size(Pos2::ZERO, size));
            for corners in mesh.triangles() {
                let corners = corners.map(|it| mesh.vertices[it as usize]);
                let corners = corners.map(|it| Vertex { pos: it.pos * scale, ..it });
                fill_triangle(&mut picture, corners, clip, &glyphs);
            }
        }
        picture
    }

    /// Reads a PNG file that [`Self::save`] wrote. Returns `None` if there is none.
    pub fn load(path: &Path) -> Option<Self> {
        let mut reader = png::Decoder::new(Cursor::new(fs::read(path).ok()?)).read_info().unwrap();
        let (width, height) = reader.info().size();
        let mut pixels = vec![[0; 3]; (width * height) as usize];
        reader.next_frame(pixels.as_flattened_mut()).unwrap();
        Some(Self { width: width as usize, pixels })
    }

    /// Writes a PNG file, and creates its folder.
    pub fn save(&self, path: &Path) {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        let file = fs::File::create(path).unwrap();
        let height = self.pixels.len() / self.width;
        let mut encoder = png::Encoder::new(file, self.width as u32, height as u32);
        encoder.set_color(png::ColorType::Rgb);
        encoder.set_filter(png::Filter::NoFilter);
        encoder.write_header().unwrap().write_image_data(self.pixels.as_flattened()).unwrap();
    }

    /// Returns whether both pictures are equal, apart from rounding. Up to four pixels may differ:
    /// a pixel's centre can lie on the edge of a triangle.
    pub fn looks_like(&self, other: &Self) -> bool {
        let pairs = self.pixels.iter().zip(&other.pixels).filter(|(a, b)| a != b);
        let different = pairs.filter(|(a, b)| (0..3).any(|at| a[at].abs_diff(b[at]) > ROUNDING));
        (self.width, self.pixels.len()) == (other.width, other.pixels.len())
            && different.count() <= 4
    }
}

/// Blends a triangle into the pixels whose centres it covers. Its colours are premultiplied.
fn fill_triangle(picture: &mut Picture, mut corners: [Vertex; 3], clip: Rect, glyphs: &ColorImage) {
    corners.sort_by(|a, b| a.pos.y.total_cmp(&b.pos.y));
    let [top, middle, bottom] = corners.map(|it| it.pos);
    let is_plain = corners.iter().all(|it| it.uv == Pos2::ZERO && it.color == corners[0].color);
    let plain = is_plain.then(|| corners[0].color.to_array());
    let covered = |from: f32, to: f32| (from - 0.5).ceil() as usize..(to - 0.5).ceil() as usize;
    for row in covered(top.y.max(clip.top()), bottom.y.min(clip.bottom())) {
        let y = row as f32 + 0.5;
        let edge = |from: Pos2, to: Pos2| from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y);
        let long = edge(top, bottom);
        let short = if y < middle.y { edge(top, middle) } else { edge(middle, bottom) };
        for column in covered(long.min(short).max(clip.left()), long.max(short).min(clip.right())) {
            let color =
                plain.unwrap_or_else(|| color_at(pos2(column as f32 + 0.5, y), &corners, glyphs));
            let pixel = &mut picture.pixels[row * picture.width + column];
            let through = u16::from(255 - color[3]);
            let blend =
                |at: usize| color[at].saturating_add((u16::from(pixel[at]) * through / 255) as u8);
            *pixel = [blend(0), blend(1), blend(2)];
        }
    }
}

fn color_at(point: Pos2, corners: &[Vertex; 3], glyphs: &ColorImage) -> [u8; 4] {
    let [a, b, c] = corners.map(|it| it.pos - point);
    let weights = [b.rot90().dot(c), c.rot90().dot(a), a.rot90().dot(b)];
    let total: f32 = weights.iter().sum();
    let mix = |value: &dyn Fn(&Vertex) -> f32| {
        corners.iter().zip(weights).map(|(corner, weight)| value(corner) * weight).sum::<f32>()
            / total
    };
    let index = |share: f32, size: usize| ((share * size as f32) as usize).min(size - 1);
    let texel = glyphs
        [(index(mix(&|it| it.uv.x), glyphs.width()), index(mix(&|it| it.uv.y), glyphs.height()))];
    [0, 1, 2, 3].map(|at| (mix(&|it| f32::from(it.color[at])) * f32::from(texel[at]) / 255.0) as u8)
}
