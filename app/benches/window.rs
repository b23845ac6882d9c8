//! Measures how long the window takes for a frame, without a display: the first frame, and the main
//! pages while nothing happens, while scrolling, and while the user presses keys.
//!
//! Run it with `cargo bench -p muster --bench window`. It prints a table.
#![expect(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "a measurement, not a program: it reads the clock, prints, and stops at the first surprise"
)]

#[expect(dead_code, reason = "only its generated reviews are used, not its measurements")]
#[path = "report.rs"]
mod report_bench;

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use egui::{Event, MouseWheelUnit, Pos2, RawInput, Rect, Vec2};
use muster_base::time::Timestamp;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{ReviewState, op::Role},
    snapshot::{LaneAccess, Review, visible::Visible},
};
use muster_sync::node::state::{NodeEvent, NodeState, SyncState, SyncedWorkspace};
use muster_window::{
    app::App,
    bridge::{AnyCall, NodeBridge},
    theme,
};

use report_bench::ReviewSize;

/// A node with a fixed state, which keeps all requests waiting.
struct IdleNode(Arc<NodeState>, Vec<Box<dyn AnyCall>>);

impl NodeBridge for IdleNode {
    fn poll(&mut self) -> Arc<NodeState> {
        Arc::clone(&self.0)
    }
    fn send(&mut self, call: Box<dyn AnyCall>) {
        self.1.push(call);
    }
    fn events(&mut self) -> Vec<NodeEvent> {
        Vec::new()
    }
    fn now(&self) -> Timestamp {
        report_bench::NOW
    }
    fn stop(&mut self) {}
}

/// A window without a display.
struct Window {
    ctx: egui::Context,
    app: App,
    /// Time of the current frame, in seconds.
    seconds: f64,
}

fn main() {
    // `cargo test --benches` runs the program without this argument, only to see whether it starts.
    if !std::env::args().any(|it| it == "--bench") {
        return;
    }
    // A frame with many colleagues should cost what it does with two.
    measure(ReviewSize { people: 2, ..report_bench::SIZES[0] });
    for size in report_bench::SIZES {
        measure(size);
    }
    measure(report_bench::LONG);
}

/// Opens a review of this size, and prints the duration of the first frame and of frames on the
/// main pages.
fn measure(size: ReviewSize) {
    println!("{size}");
    let node_state = node_state(size);
    let start = Instant::now();
    let mut window = Window::open(node_state);
    window.draw_frame(Vec::new());
    println!("  {:28} {:7.2?}", "first frame", start.elapsed());
    for screen in [Screen::Collect, Screen::Answer, Screen::Discuss, Screen::Result] {
        window.app.state_mut().go(screen);
        window.measure_page(screen.title());
        assert_eq!(window.app.state().screen, screen, "another page was measured");
        if screen == Screen::Answer {
            window.measure_frames("Answer, pressing keys", |frame| vec![arrow_key(frame)]);
        } else if screen == Screen::Discuss {
            let Some(click) = window.click(GRID_TAB) else {
                println!("  {GRID_TAB:28} not measured: there is no such tab");
                continue;
            };
            println!("  {:28} {click:7.2?}", "click on the tab");
            window.measure_page(GRID_TAB);
        }
    }
}

/// Label of the tab of Discuss that shows every answer.
const GRID_TAB: &str = "All questions";

/// Returns the events of a frame while scrolling: first down, then up again.
fn scroll_events(frame: usize) -> Vec<Event> {
    let y = if frame < FRAMES / 2 { -40.0 } else { 40.0 };
    vec![
        Event::PointerMoved(Pos2::new(520.0, 420.0)),
        Event::MouseWheel {
            unit: MouseWheelUnit::Point,
            delta: Vec2::new(0.0, y),
            phase: egui::TouchPhase::Move,
            source: egui::MouseWheelSource::Wheel,
            modifiers: egui::Modifiers::NONE,
        },
    ]
}

/// Returns the key pressed in a frame: arrow down and arrow up in turn.
fn arrow_key(frame: usize) -> Event {
    let key = if frame.is_multiple_of(2) { egui::Key::ArrowDown } else { egui::Key::ArrowUp };
    Event::Key {
        key,
        physical_key: None,
        pressed: true,
        repeat: false,
        modifiers: egui::Modifiers::NONE,
    }
}

impl Window {
    fn open(node_state: NodeState) -> Self {
        let ctx = egui::Context::default();
        theme::install(&ctx);
        let app = App::new(Box::new(IdleNode(Arc::new(node_state), Vec::new())), None);
        Self { ctx, app, seconds: 0.0 }
    }

    /// Runs the code of a frame in which `events` happen. Returns its shapes, and the pixels per
    /// point.
    fn lay_out(&mut self, events: Vec<Event>) -> (Vec<egui::epaint::ClippedShape>, f32) {
        self.seconds += 1.0 / 60.0;
        let input = RawInput {
            screen_rect: Some(Rect::from_min_size(Pos2::ZERO, Vec2::new(1280.0, 800.0))),
            time: Some(self.seconds),
            events,
            ..RawInput::default()
        };
        let app = &mut self.app;
        let output = self.ctx.run_ui(input, |ui| {
            app.logic(ui.ctx());
            app.ui(ui);
        });
        let egui::FullOutput { shapes, pixels_per_point, mut textures_delta, .. } = output;
        textures_delta.clear();
        (shapes, pixels_per_point)
    }

    /// Draws a frame in which `events` happen.
    fn draw_frame(&mut self, events: Vec<Event>) -> FrameDuration {
        let start = Instant::now();
        let (shapes, pixels_per_point) = self.lay_out(events);
        let layout = start.elapsed();
        let triangles = self.ctx.tessellate(shapes, pixels_per_point);
        assert!(!triangles.is_empty(), "something is drawn");
        FrameDuration { layout, tessellation: start.elapsed().saturating_sub(layout) }
    }

    /// Clicks on the text `label`, if it is shown. Returns the duration of the frame in which the
    /// button is released.
    fn click(&mut self, label: &str) -> Option<Duration> {
        let (shapes, _) = self.lay_out(Vec::new());
        let pos = shapes.iter().find_map(|it| {
            let egui::Shape::Text(text) = &it.shape else { return None };
            (text.galley.text() == label).then(|| text.visual_bounding_rect().center())
        })?;
        let button = egui::PointerButton::Primary;
        let modifiers = egui::Modifiers::NONE;
        let event = |pressed| Event::PointerButton { pos, button, pressed, modifiers };
        self.draw_frame(vec![Event::PointerMoved(pos)]);
        self.draw_frame(vec![event(true)]);
        Some(self.draw_frame(vec![event(false)]).total())
    }

    /// Measures the page that was just chosen: while it opens, while nothing happens, and while
    /// scrolling.
    fn measure_page(&mut self, name: &str) {
        let opening = (0..5).map(|_| self.draw_frame(Vec::new()).total()).max().unwrap();
        let title = format!("{name}, opening");
        println!("  {title:28} longest {opening:7.2?}");
        self.measure_frames(&format!("{name}, idle"), |_| Vec::new());
        self.measure_frames(&format!("{name}, scrolling"), scroll_events);
    }

    /// Draws frames with the events that `events` returns for each, and prints how long they took.
    fn measure_frames(&mut self, title: &str, mut events: impl FnMut(usize) -> Vec<Event>) {
        let frames: Vec<FrameDuration> =
            (0..FRAMES).map(|frame| self.draw_frame(events(frame))).collect();
        let layout = median_and_p95(frames.iter().map(|it| it.layout).collect());
        let tessellation = median_and_p95(frames.iter().map(|it| it.tessellation).collect());
        let longest = frames.iter().map(FrameDuration::total).max().unwrap();
        println!(
            "  {title:28} longest {longest:7.2?}; layout {layout}; tessellation {tessellation}"
        );
    }
}

/// Number of frames in a measurement.
const FRAMES: usize = 60;

/// Duration of the two parts of a frame.
struct FrameDuration {
    /// Running the code of the page.
    layout: Duration,
    /// Turning its shapes into triangles.
    tessellation: Duration,
}

impl FrameDuration {
    fn total(&self) -> Duration {
        self.layout + self.tessellation
    }
}

/// Returns the median and the 95th percentile of [`FRAMES`] durations.
fn median_and_p95(mut durations: Vec<Duration>) -> String {
    durations.sort();
    let [median, p95] =
        [FRAMES / 2, FRAMES * 95 / 100].map(|it| durations.get(it).copied().unwrap_or_default());
    format!("{median:7.2?}, p95 {p95:7.2?}")
}

/// Generates a revealed review of this size. The user owns its workspace, and answers every
/// question.
fn node_state(size: ReviewSize) -> NodeState {
    let framework = Arc::new(report_bench::framework(size));
    let mut workspace = report_bench::workspace(&framework, size.people);
    let me = workspace.me.unwrap();
    workspace.members.get_mut(&me).unwrap().role = Role::Owner;
    workspace.reviews = workspace
        .reviews
        .into_iter()
        .map(|(id, it)| {
            let mut review = Review::clone(&it);
            review.state = ReviewState::Revealed;
            review.lanes.get_mut(&me).unwrap().access = LaneAccess::Mine;
            (id, Arc::new(review))
        })
        .collect();
    let id = workspace.id;
    let workspace = Visible::for_user(Arc::new(workspace));
    let synced = Arc::new(SyncedWorkspace { workspace, sync: SyncState::default() });
    NodeState { workspaces: [(id, synced)].into(), ..NodeState::default() }
}
