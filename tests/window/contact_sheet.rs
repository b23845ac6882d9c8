//! Takes pictures of the screens and dialogs that the tests open, if `MUSTER_SHEET` names a folder.
//!
//! Each is taken when it first appears, and again whenever it is fuller than before.
//! `tests/system/contact-sheet.sh` puts them together.

#![expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "heights are small and positive"
)]
#![expect(clippy::disallowed_types, reason = "the tests of one process share a list of pictures")]

use std::{collections::BTreeMap, env, path::PathBuf, sync::Mutex};

use egui::{Context, FullOutput, Plugin};
use muster_core::navigation::screen::Screen;
use muster_window::widgets::dialog::FrontDialog;

use crate::{DEFAULT_SIZE, Picture};

/// The fullest picture of each subject so far: the height of a dialog, or the number of shapes on a
/// screen.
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
        let path = self.folder.join(format!("{name}@{fullness:04}.png"));
        fullest.insert(name, fullness);
        drop(fullest);
        Picture::render(ctx, output.shapes.clone()).save(&path);
    }
}
