//! Takes pictures of the screens and dialogs that the tests open, if `MUSTER_SHEET` names a folder.
//!
//! Each is taken when it first appears, and again whenever it is fuller than before. `tests/system/contact-sheet` puts
//! them together. The triangles are filled here, because the renderer of `egui_kittest` needs a graphics driver.

#![expect(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    clippy::cast_sign_loss,
    reason = "coordinates are small, and negative ones become 0"
)]
#![expect(clippy::disallowed_types, reason = "the tests of one process share a list of pictures")]

use std::{collections::BTreeMap, env, fs, path::PathBuf, sync::Mutex};

use egui::{
    ColorImage, Context, FullOutput, Plugin, Pos2, Rect,
    epaint::{Primitive, Vertex},
    pos2,
};
use muster_view::text::screen::Screen;
use muster_window::widgets::dialog::FrontDialog;

use crate::DEFAULT_SIZE;

const WIDTH: usize = DEFAULT_SIZE.x as usize;
const HEIGHT: usize = DEFAULT_SIZE.y as usize;

/// The fullest picture of each subject so far: the height of a dialog, or the number of shapes on a screen.
static FULLEST: Mutex<BTreeMap<String, usize>> = Mutex::new(BTreeMap::new());

pub(crate) struct Camera {
    folder: PathBuf,
    subject: (Screen, Option<FrontDialog>),
    /// Whether the previous frame had the same subject.
    is_still: bool,
}

impl Camera {
    pub(crate) fn from_environment() -> Option<Self> {
        let folder = PathBuf::from(env::var_os("MUSTER_SHEET")?);
        fs::create_dir_all(&folder).unwrap();
        Some(Self { folder, subject: (Screen::default(), None), is_still: false })
    }
}

/// Tells the camera, if there is one, what the current frame shows.
pub(crate) fn name_frame(ctx: &Context, screen: Screen, dialog: Option<FrontDialog>) {
    ctx.with_plugin(|camera: &mut Camera| {
        camera.is_still = camera.subject == (screen, dialog);
        camera.subject = (screen, dialog);
    });
}

impl Plugin for Camera {
    fn debug_name(&self) -> &'static str {
        "camera"
    }

    fn output_hook(&mut self, ctx: &Context, output: &mut FullOutput) {
        let is_settled = output.viewport_output.values().all(|it| !it.repaint_delay.is_zero());
        if ctx.content_rect().size() != DEFAULT_SIZE {
            return;
        }
        let (name, fullness) = match self.subject {
            (_, Some(FrontDialog { source, rect, .. })) if self.is_still || is_settled => {
                let file = source.file().trim_start_matches("app/window/src/").replace('/', "-");
                (format!("{file}-{}", source.line()), rect.height() as usize)
            }
            (screen, None) if self.is_still && is_settled => {
                (format!("{screen:?}"), output.shapes.len())
            }
            _ => return,
        };
        let mut fullest = FULLEST.lock().unwrap();
        if fullest.get(&name).is_some_and(|it| fullness <= it + it / 8) {
            return;
        }
        let path = self.folder.join(format!("{name}@{fullness:04}.ppm"));
        fullest.insert(name, fullness);
        drop(fullest);
        let header = format!("P6 {WIDTH} {HEIGHT} 255\n");
        fs::write(path, [header.as_bytes(), render(ctx, output).as_flattened()].concat()).unwrap();
    }
}

fn render(ctx: &Context, output: &FullOutput) -> Vec<[u8; 3]> {
    #[expect(clippy::redundant_closure_for_method_calls, reason = "the path fixes a lifetime")]
    let glyphs = ctx.fonts(|it| it.image());
    let mut pixels = vec![[255; 3]; WIDTH * HEIGHT];
    for clipped in ctx.tessellate(output.shapes.clone(), 1.0) {
        let Primitive::Mesh(mesh) = clipped.primitive else { continue };
        let clip = clipped.clip_rect.intersect(Rect::from_min_size(Pos2::ZERO, DEFAULT_SIZE));
        for corners in mesh.triangles() {
            fill_triangle(&mut pixels, corners.map(|it| mesh.vertices[it as usize]), clip, &glyphs);
        }
    }
    pixels
}

/// Blends a triangle into the pixels whose centres it covers. Its colours are premultiplied.
fn fill_triangle(
    pixels: &mut [[u8; 3]],
    mut corners: [Vertex; 3],
    clip: Rect,
    glyphs: &ColorImage,
) {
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
            let pixel = &mut pixels[row * WIDTH + column];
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
