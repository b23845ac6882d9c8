//! A person at the window, who can only click what they see.

use std::{
    cell::RefCell,
    collections::BTreeSet,
    path::{Path, PathBuf},
    rc::Rc,
    sync::mpsc::{self, Receiver},
    thread,
};

use egui::{Event, Key, Modifiers, OutputCommand, Shape, accesskit::Role};
use egui_kittest::{
    Harness, Node,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_core::{
    discuss::discussion::agenda, navigation::screen::Screen, plan::PlanView, text::labels,
};
use muster_model::snapshot::Workspace;
use muster_sync::node::clock;
use muster_system::local_time;
use muster_window::{app::App, command::Effect, files, theme};
use muster_window_tests::{POLL_INTERVAL, pauses};

use super::laptops::{Laptops, online};
use crate::{
    happens,
    journeys::{open_offline, open_online},
    shows_text, type_into,
};

thread_local! {
    /// The warnings that the people of one test have met.
    static WARNINGS: RefCell<BTreeSet<String>> = RefCell::default();
}

/// Returns the warnings that were on any user's screen at any step so far.
pub(super) fn warnings() -> BTreeSet<String> {
    WARNINGS.with_borrow(Clone::clone)
}

/// Ends a journey that was played without a mistake.
#[track_caller]
pub(super) fn assert_no_warnings() {
    assert_eq!(warnings(), BTreeSet::new());
}

/// A person with their computer.
pub(super) struct User {
    pub(super) window: Harness<'static, App>,
    home: PathBuf,
    clicks: usize,
    /// Files that Muster has passed to other programs.
    launched: Receiver<PathBuf>,
    laptops: Option<Rc<RefCell<Laptops>>>,
    /// Whether the other laptops know where this window listens.
    is_introduced: bool,
}

impl Drop for User {
    fn drop(&mut self) {
        if thread::panicking() {
            return;
        }
        // The window draws some frames while the mouse moves to its close button.
        self.window.run_steps(2);
        let ctx = self.window.ctx.clone();
        self.window.state_mut().close(&ctx);
        if let Some(laptops) = &self.laptops {
            laptops.borrow_mut().close_window(&self.data_dir());
        }
    }
}

impl User {
    /// Starts Muster on the computer whose home folder is `home`. It has no network.
    pub(super) fn start(home: &Path) -> Self {
        Self::start_with(home, open_offline)
    }

    /// Starts Muster on a computer that reaches the others over loopback.
    pub(super) fn start_on_laptop(home: &Path, laptops: &Rc<RefCell<Laptops>>) -> Self {
        let background = laptops.borrow_mut().open_window(&home.join("data"));
        let mut user = Self::start_with(home, open_online);
        user.window.state_mut().use_background(background);
        user.laptops = Some(Rc::clone(laptops));
        user
    }

    fn start_with(home: &Path, open: fn(&Path) -> Harness<'static, App>) -> Self {
        std::fs::create_dir_all(home).unwrap();
        let mut window = open(&home.join("data"));
        window.state_mut().state_mut().location.cloud_search.home = Some(home.to_owned());
        window.state_mut().state_mut().set_data_dir(home.join("data"));
        let (sink, launched) = mpsc::sync_channel(64);
        files::launch_into(&window.ctx, sink);
        Self {
            window,
            home: home.to_owned(),
            clicks: 0,
            launched,
            laptops: None,
            is_introduced: false,
        }
    }

    /// Quits Muster, and starts it again `days` later. The time also passes for every user whom the
    /// test starts afterwards.
    pub(super) fn return_after(self, days: i64) -> Self {
        assert!(self.laptops.is_none(), "a team shuts down together");
        let home = self.home.clone();
        let clicks = self.clicks;
        drop(self);
        clock::set_thread_offset(clock::thread_offset() + days);
        let mut user = Self::start(&home);
        user.clicks = clicks;
        user
    }

    /// Returns the number of clicks since it was last called.
    pub(super) fn take_clicks(&mut self) -> usize {
        std::mem::take(&mut self.clicks)
    }

    /// Waits until the control called `name` is enabled, and clicks it with the mouse.
    pub(super) fn click(&mut self, name: &str) {
        self.wait(name, |it| find_control(it, name).is_some());
        find_control(&self.window, name).unwrap().scroll_to_me();
        self.window.run_ok();
        // The whole click falls into one frame: between two frames, news from the node could move
        // the control.
        let control = find_control(&self.window, name);
        let pos =
            control.unwrap_or_else(|| panic!("“{name}” is gone: {}", self.read())).rect().center();
        self.window.input_mut().events.extend(click_events(pos));
        self.window.step();
        self.clicks += 1;
    }

    /// Clicks twice in the place of the control called `name`. The window shows the effect of the
    /// first click in between.
    pub(super) fn double_click(&mut self, name: &str) {
        self.wait(name, |it| find_control(it, name).is_some());
        find_control(&self.window, name).unwrap().scroll_to_me();
        self.window.run_ok();
        let pos = find_control(&self.window, name).unwrap().rect().center();
        let ctx = self.window.ctx.clone();
        let start = ctx.input(|it| it.time);
        for time in [start + 1.0, start + 1.2].map(Some) {
            let mut events = click_events(pos).to_vec();
            let mut idle_frames = 0;
            while idle_frames < 6 {
                // As on a desktop, the events pass the window's queue.
                let mut input = egui::RawInput { events, time, ..egui::RawInput::default() };
                self.window.state_mut().receive(&ctx, &mut input);
                self.window.input_mut().events.append(&mut input.events);
                self.window.input_mut().time = time;
                self.window.step();
                events = Vec::new();
                idle_frames = if self.window.state().is_idle(&ctx) { idle_frames + 1 } else { 0 };
                thread::park_timeout(POLL_INTERVAL);
            }
        }
        self.window.input_mut().time = None;
    }

    /// Runs the command called `name` from the palette.
    pub(super) fn run_command(&mut self, name: &str) {
        self.window.key_press_modifiers(Modifiers::COMMAND, Key::K);
        self.window.run_steps(3);
        self.window.event(Event::Text(name.to_owned()));
        self.window.run_steps(3);
        self.window.key_press(Key::Enter);
        self.window.run_steps(3);
    }

    /// Clicks each button, which must be the blue one.
    pub(super) fn follow_blue(&mut self, names: &[&str]) {
        for name in names {
            self.wait(name, |it| find_control(it, name).is_some());
            let control = find_control(&self.window, name).unwrap();
            assert!(is_blue(&self.window, &control), "“{name}” isn't blue");
            self.click(name);
        }
    }

    /// Clicks the control at `index` among those called `name`.
    pub(super) fn click_nth(&mut self, name: &str, index: usize) {
        self.window.query_all_by_label(name).nth(index).unwrap().click_accesskit();
        self.clicks += 1;
        self.window.run_steps(3);
    }

    /// Turns the wheel over the page of replies until each has been in view.
    pub(super) fn read_replies(&mut self) {
        self.wait("the replies", |_| true);
        for step in [-300.0, 300.0] {
            for _ in 0..200 {
                if !shows_text(&self.window, "Scroll to read") {
                    return;
                }
                self.turn_wheel(step);
                self.window.run_steps(2);
            }
        }
        panic!("a reply stays unread: {}", self.read());
    }

    /// Turns the wheel over the page. A negative number of `points` goes down.
    pub(super) fn turn_wheel(&mut self, points: f32) {
        self.window.input_mut().events.extend([
            Event::PointerMoved(egui::pos2(500.0, 300.0)),
            Event::MouseWheel {
                unit: egui::MouseWheelUnit::Point,
                delta: egui::vec2(0.0, points),
                phase: egui::TouchPhase::Move,
                source: egui::MouseWheelSource::Wheel,
                modifiers: Modifiers::NONE,
            },
        ]);
    }

    /// Follows the blue button to the choice of owners, skips that, and signs.
    pub(super) fn finish_without_owners(&mut self) {
        self.follow_blue(&["Choose owners"]);
        self.click("Finish review");
        self.follow_blue(&["Sign and finish"]);
    }

    /// Presses the blue button of Home's first card, whose name goes on with that of the site.
    pub(super) fn follow_home(&mut self, label: &str) {
        let beginning = format!("{label}: ");
        self.sees(&beginning);
        let name = self.blue_button().unwrap_or_default();
        assert!(name.starts_with(&beginning), "the blue button is “{name}”");
        self.click(&name);
    }

    /// Returns the name of the blue button, if the page has one.
    pub(super) fn blue_button(&mut self) -> Option<String> {
        self.wait("the page", |_| true);
        let mut buttons = enabled_controls(&self.window, By::new().role(Role::Button));
        buttons.rfind(|it| is_blue(&self.window, it))?.accesskit_node().label()
    }

    pub(super) fn click_each(&mut self, names: &[&str]) {
        for name in names {
            self.click(name);
        }
    }

    /// Clicks a button that saves a file, confirms the file dialog, and returns the new file.
    pub(super) fn save(&mut self, button: &str) -> PathBuf {
        let folder = tempfile::tempdir_in(&self.home).unwrap().keep();
        files::save_into(&self.window.ctx, &folder);
        self.click(button);
        self.clicks += 1;
        let find = || {
            let mut paths = std::fs::read_dir(&folder).unwrap().map(|it| it.unwrap().path());
            paths.find(|it| {
                !it.file_name().unwrap().to_string_lossy().starts_with('.')
                    && it.extension().is_some()
            })
        };
        self.wait("the saved file", |it| {
            find().is_some_and(|path| shows_text(it, &path.file_name().unwrap().to_string_lossy()))
        });
        find().unwrap()
    }

    /// Clicks a button that copies a text, and returns the text.
    pub(super) fn copy(&mut self, button: &str) -> String {
        self.click(button);
        let copied = std::cell::OnceCell::new();
        let has_copied = |window: &Harness<'_, App>| {
            let command = window.output().platform_output.commands.first();
            matches!(command, Some(OutputCommand::CopyText(text)) if copied.set(text.clone()).is_ok())
        };
        assert!(
            has_copied(&self.window) || happens(&mut self.window, has_copied),
            "“{button}” copies nothing"
        );
        copied.into_inner().unwrap()
    }

    /// Clicks a button that opens an email, and returns the email as its recipient saves it.
    pub(super) fn send_email(&mut self, button: &str) -> PathBuf {
        self.click(button);
        self.wait("the draft", |_| true);
        let outgoing =
            self.launched.try_recv().unwrap_or_else(|_| panic!("no draft opens: {}", self.read()));
        let sent =
            tempfile::tempdir_in(&self.home).unwrap().keep().join(outgoing.file_name().unwrap());
        std::fs::copy(outgoing, &sent).unwrap();
        sent
    }

    /// Follows the blue button of the open dialog through `count` emails, and says that they are
    /// sent. Returns their texts.
    pub(super) fn send_emails(&mut self, count: usize) -> Vec<String> {
        let mut texts = Vec::new();
        let mut last = String::new();
        for _ in 0..count {
            let find = |window: &Harness<'_, App>| {
                let buttons =
                    enabled_controls(window, By::new().label_contains("Open the draft for "));
                buttons.filter_map(|it| it.accesskit_node().label()).find(|it| *it != last)
            };
            self.wait("the next draft", |it| find(it).is_some());
            last = find(&self.window).unwrap();
            let email = std::fs::read_to_string(self.send_email(&last)).unwrap();
            texts.push(email.replace("=\r\n", ""));
        }
        let done = match count {
            1 => "I have sent this email".to_owned(),
            n => format!("I have sent these {n} emails"),
        };
        self.follow_blue(&[&done]);
        texts
    }

    /// Waits until the window has connected to another laptop, which takes less time than a
    /// person's first click.
    pub(super) fn wait_for_peer(&mut self) {
        self.wait("a connection", |window| {
            online(window.state().node_state())
                .is_some_and(|synced| synced.sync.peers.values().any(|it| it.online))
        });
    }

    /// Drops a file or folder on the window.
    pub(super) fn drop_file(&mut self, path: &Path) {
        self.wait("an idle window", |_| true);
        crate::drop_file(&mut self.window, path);
    }

    /// Agrees to background sync. A laptop that is confined to loopback asks this instead of the
    /// consent to a relay.
    pub(super) fn agree_to_sync(&mut self) {
        self.click("Keep syncing");
    }

    /// Clicks a button that asks for a folder, and chooses `folder`.
    pub(super) fn choose_folder(&mut self, button: &str, folder: &Path) {
        self.choose_path(button, "Folder path", folder);
    }

    /// Turns the shared folder on in the question before the first invitation.
    pub(super) fn sync_through_folder(&mut self, folder: &Path) {
        self.choose_folder("Also through a shared folder", folder);
        self.sees(&folder.file_name().unwrap().to_string_lossy());
    }

    /// Follows the blue buttons of the recovery code, and returns the code on the printed page.
    pub(super) fn print_code(&mut self) -> String {
        self.click("Print");
        self.sees("Continue");
        let page = std::fs::read_to_string(self.launched.try_recv().unwrap()).unwrap();
        let code = crate::safety::shown_code(&self.window).unwrap();
        assert!(page.contains(&code) && !page.contains("My organisation"));
        self.click("Continue");
        code
    }

    /// Clicks a button that asks for a file, and chooses `file`.
    pub(super) fn choose_file(&mut self, button: &str, file: &Path) {
        self.choose_path(button, "File path", file);
    }

    fn choose_path(&mut self, button: &str, field: &str, path: &Path) {
        files::ask_in_window(&self.window.ctx);
        self.click(button);
        crate::wait_for(&mut self.window, field);
        self.window.key_press_modifiers(Modifiers::COMMAND, Key::A);
        self.window.event(Event::Text(path.display().to_string()));
        self.window.run_ok();
        self.window.key_press(Key::Enter);
        self.window.run_steps(2);
        self.clicks += 1;
    }

    pub(super) fn paste(&mut self, text: &str) {
        self.wait("an idle window", |_| true);
        self.window.event(Event::Paste(text.to_owned()));
        self.window.run_ok();
    }

    pub(super) fn type_into(&mut self, field: &str, text: &str) {
        self.sees(field);
        type_into(&mut self.window, field, text);
    }

    /// Replaces the text of the field that has the focus.
    pub(super) fn replace_text(&mut self, text: &str) {
        self.wait("a field with the focus", |it| it.ctx.text_edit_focused());
        self.window.key_press_modifiers(Modifiers::COMMAND, Key::A);
        self.window.event(Event::Text(text.to_owned()));
        self.window.run_ok();
    }

    /// Clicks a cell, or a link that adds a row, types `text` and presses Enter.
    pub(super) fn enter(&mut self, cell: &str, text: &str) {
        self.click(cell);
        self.replace_text(text);
        self.window.key_press(Key::Enter);
        self.wait("an idle window", |_| true);
    }

    /// Opens a menu and chooses `entry`, even if an option elsewhere has the same name.
    pub(super) fn choose_in_menu(&mut self, menu: &str, entry: &str) {
        self.click(menu);
        self.wait(entry, |it| it.query_by_role_and_label(Role::Button, entry).is_some());
        self.window.get_by_role_and_label(Role::Button, entry).click_accesskit();
        self.window.run_ok();
        self.clicks += 1;
    }

    /// Gives each of the listed people an area.
    pub(super) fn choose_areas(&mut self, names: &[&str], areas: &[&str]) {
        assert_eq!(names.len(), areas.len());
        for (name, area) in names.iter().zip(areas) {
            self.click(&format!("{area}: {name}"));
        }
    }

    /// Fills in the two names that Muster asks for once.
    pub(super) fn give_names(&mut self) {
        self.type_into("Organisation", "Northwind");
        self.type_into("Your name", "Mara Okonjo");
    }

    pub(super) fn choose_level(&mut self, level: usize) {
        self.wait("a level", |it| find_level(it, level).is_some());
        let label = find_level(&self.window, level).unwrap().accesskit_node().label().unwrap();
        self.click(&label);
        self.clicks -= 1;
    }

    pub(super) fn data_dir(&self) -> PathBuf {
        self.home.join("data")
    }

    /// Waits until the window shows `text`.
    pub(super) fn sees(&mut self, text: &str) {
        self.wait(text, |it| shows_text(it, text));
    }

    /// Gives `level` to each question on Discuss and presses Enter, then goes on to the result.
    /// Returns their number.
    pub(super) fn decide_all(&mut self, level: usize) -> usize {
        self.wait("Discuss or Result", |it| {
            matches!(it.state().state().screen, Screen::Discuss | Screen::Result)
        });
        let review = self.workspace().current_review().unwrap();
        let pending =
            agenda(self.workspace(), review).iter().filter(|(_, state)| state.is_pending()).count();
        for _ in 0..pending {
            self.choose_level(level);
            self.window.key_press(Key::Enter);
        }
        if pending > 0 {
            self.follow_blue(&["See the result"]);
        }
        pending
    }

    /// Chooses `level` wherever there are levels, and presses Next up to the last question. Returns
    /// the number of answers.
    pub(super) fn answer_all(&mut self, level: usize) -> usize {
        let is_later_review = |it: &Harness<'_, App>| shows_text(it, "What has changed since");
        self.wait("a question", |it| find_control(it, "Next").is_some() || is_later_review(it));
        if is_later_review(&self.window) {
            return self.change_each(|_| level);
        }
        let mut answers = 0;
        loop {
            if let Some(level) = find_level(&self.window, level) {
                level.click_accesskit();
                answers += 1;
            }
            let next = self.window.query_by_label("Next").map(|it| it.click_accesskit());
            self.window.run_ok();
            if next.is_none() {
                return answers;
            }
        }
    }

    /// Begins with the estimate, continues with all questions, and opens the result. Every answer
    /// is `level`.
    pub(super) fn assess_alone(&mut self, level: usize) {
        self.click("Find out: 16 questions, about 20 minutes");
        self.answer_all(level);
        self.click_each(&["See the result", "Continue with all questions"]);
        self.sees("16 of 46");
        self.answer_all(level);
        self.click("See the result");
    }

    /// Goes down the rows of a later review with the arrow key, and chooses the level for each
    /// title. Returns the number of answers.
    pub(super) fn change_each(&mut self, level_of: impl Fn(&str) -> usize) -> usize {
        self.sees("What has changed since");
        let review = self.workspace().current_review().unwrap();
        let framework = self.workspace().framework_of(review).unwrap().clone();
        let mut answers = 0;
        loop {
            let before = self.window.state().state().question.clone();
            self.window.key_press(Key::ArrowDown);
            self.window.run_ok();
            let question = &self.window.state().state().question;
            let Some(question) = question.as_ref().filter(|_| *question != before) else {
                return answers;
            };
            let level = level_of(framework.short_title(framework.node(question).unwrap()));
            if let Some(level) = find_level(&self.window, level) {
                level.click_accesskit();
                self.window.run_ok();
                answers += 1;
            }
        }
    }

    /// Returns everything that the window shows, as a screen reader finds it.
    pub(super) fn read(&self) -> String {
        let nodes = self.window.query_all(By::new().predicate(|_| true));
        let texts = nodes
            .filter_map(|it| it.accesskit_node().label().or_else(|| it.accesskit_node().value()));
        texts.collect::<Vec<_>>().join(" | ")
    }

    /// Returns the page shown. After a start, it depends on what sync has brought by the first
    /// frame.
    pub(super) fn screen(&mut self) -> Screen {
        self.wait("the page", |_| true);
        self.window.state().state().screen
    }

    /// Returns the words beside the name of `page` in the sidebar.
    pub(super) fn badge(&self, page: &str) -> String {
        let entry = self.window.get_by_role_and_label(Role::Tab, page);
        entry.accesskit_node().description().unwrap_or_default()
    }

    pub(super) fn workspace(&self) -> &Workspace {
        let app = self.window.state();
        app.state().workspace(app.node_state()).unwrap()
    }

    /// Returns today's plan.
    pub(super) fn plan(&self) -> PlanView {
        let workspace = self.workspace();
        PlanView::new(workspace, workspace.current_review().unwrap(), local_time::today())
    }

    /// Returns the tier of the current review.
    pub(super) fn tier(&self) -> String {
        let result = self.workspace().current_review().unwrap().result.as_ref();
        labels::tier(result.unwrap().tier.as_ref())
    }

    /// Waits until the window has been idle for some frames, and `condition` is true. Every step
    /// begins with this.
    pub(super) fn wait(&mut self, expected: &str, condition: impl Fn(&Harness<'_, App>) -> bool) {
        /// A reply can take this many frames to start the next request.
        const IDLE_FRAMES: usize = 4;
        let mut idle_frames = 0;
        for pause in pauses() {
            // The window's clock stands still while it works, so that messages last equally long on
            // a slow computer.
            self.window.input_mut().time =
                (idle_frames == 0).then(|| self.window.ctx.input(|it| it.time));
            self.window.step();
            self.window.input_mut().time = None;
            self.introduce();
            idle_frames =
                if self.window.state().is_idle(&self.window.ctx) { idle_frames + 1 } else { 0 };
            if idle_frames >= IDLE_FRAMES && condition(&self.window) {
                return WARNINGS.with_borrow_mut(|it| it.extend(shown_warnings(&self.window)));
            }
            if !(1..IDLE_FRAMES).contains(&idle_frames) {
                thread::park_timeout(pause);
            }
        }
        panic!("“{expected}” is missing: {}", self.read());
    }

    fn introduce(&mut self) {
        if !self.is_introduced
            && let Some((laptops, synced)) =
                self.laptops.as_ref().zip(online(self.window.state().node_state()))
        {
            self.is_introduced = true;
            for call in laptops.borrow_mut().introduce(synced) {
                self.window.state_mut().push_effect(Effect::Call(call));
            }
        }
    }
}

fn enabled_controls<'a>(
    window: &'a Harness<'_, App>,
    by: By<'a>,
) -> impl DoubleEndedIterator<Item = Node<'a>> {
    let roles = [Role::Button, Role::CheckBox, Role::RadioButton, Role::ComboBox, Role::Tab];
    window.query_all(by.predicate(move |it| roles.contains(&it.role()) && !it.is_disabled()))
}

fn is_blue(window: &Harness<'_, App>, control: &Node<'_>) -> bool {
    let colors = theme::ThemeColors::new(window.ctx.theme(), theme::Contrast::default());
    window.output().shapes.iter().any(|clipped| {
        let Shape::Rect(it) = &clipped.shape else { return false };
        it.rect.contains(control.rect().center())
            && [colors.accent, colors.accent_hover].contains(&it.fill)
    })
}

/// Returns the enabled control called `name`. Of several it returns the last, which is in the
/// dialog if one is open.
fn find_control<'a>(window: &'a Harness<'_, App>, name: &'a str) -> Option<Node<'a>> {
    enabled_controls(window, By::new().label(name)).next_back()
}

fn click_events(pos: egui::Pos2) -> [Event; 3] {
    let button = |pressed| Event::PointerButton {
        pos,
        button: egui::PointerButton::Primary,
        pressed,
        modifiers: Modifiers::NONE,
    };
    [Event::PointerMoved(pos), button(true), button(false)]
}

/// Returns the control of `level`, whose name goes on with the level's text.
fn find_level<'a>(window: &'a Harness<'_, App>, level: usize) -> Option<Node<'a>> {
    let number = format!("{level} · ");
    enabled_controls(window, By::new())
        .rfind(|control| control.accesskit_node().label().is_some_and(|it| it.starts_with(&number)))
}

/// Returns each text that is amber, or the first after an amber icon or in an amber or red box.
/// Severities, with which the essentials are marked too, and delays are content of a result, and no
/// warnings.
fn shown_warnings(window: &Harness<'_, App>) -> Vec<String> {
    let mut shapes: Vec<&Shape> = window.output().shapes.iter().map(|it| &it.shape).rev().collect();
    let colors = theme::ThemeColors::new(window.ctx.theme(), theme::Contrast::default());
    let mut is_marked = false;
    let mut texts = Vec::new();
    while let Some(shape) = shapes.pop() {
        if let Shape::Vec(parts) = shape {
            shapes.extend(parts.iter().rev());
        } else if let Shape::Rect(it) = shape {
            is_marked |= [colors.warn.fill, colors.bad.fill].contains(&it.fill)
                && window.ctx.content_rect().contains_rect(it.rect);
        } else if let Shape::Text(text_shape) = shape {
            let inks = text_shape.galley.job.sections.iter().map(|it| it.format.color);
            is_marked |= inks.chain([text_shape.fallback_color]).any(|it| it == colors.warn.ink)
                // The text after an icon that is scrolled out of view isn't drawn.
                && window.ctx.content_rect().intersects(text_shape.visual_bounding_rect());
            let is_icon = text_shape.galley.text().chars().count() <= 1;
            if !is_icon && std::mem::take(&mut is_marked) {
                texts.push(text_shape.galley.text().to_owned());
            }
        }
    }
    let framework = crate::test_review::framework();
    let essentials = framework.questions().into_iter().filter(|it| it.essential);
    let content: Vec<&str> =
        essentials.map(|it| framework.short_title(it)).chain(["High", "Critical"]).collect();
    texts.retain(|it| !content.contains(&it.as_str()) && !it.ends_with(" overdue"));
    texts
}
