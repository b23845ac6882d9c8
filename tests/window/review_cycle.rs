//! Two reviews, half a year apart, in the windows of three members with real nodes.

use std::{collections::BTreeSet, fs, path::Path};

use egui::Key;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_base::ids::WorkspaceId;
use muster_core::navigation::screen::Screen;
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{Review, Workspace, signing::SignOffProgress},
};
use muster_report::{IssuerCode, signed_file};
use muster_scoring::answer::judgement::Decision;
use muster_window::{app::App, files};
use tempfile::TempDir;
use tokio::join;

use super::{
    go_to,
    journeys::{create_workspace, is_saved, open_offline, open_review, stored_workspaces},
    press, press_anywhere, press_key, shows, shows_text,
    two_devices::{
        JoiningPerson, block_on, join_with, make_ticket, member_named, start_online, sync,
        synced_workspace,
    },
    type_into, wait_for, wait_until,
};

const MEMBERS: [&str; 3] = ["Mara", "Jonas", "Priya"];
const FORMATS: [&str; 7] = ["PDF", "Word", "Slides", "Excel", "CSV", "JSON", "Markdown"];

/// Three members with a device each.
struct Team {
    /// Contains a data folder for each member.
    data_folders: TempDir,
    workspace: WorkspaceId,
}

impl Team {
    /// Mara creates the workspace in her window. Jonas and Priya join with a ticket each.
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut first = open_offline(&folder.path().join("Mara"));
        create_workspace(&mut first, "Northwind");
        drop(first);
        let [mara, jonas, priya] = MEMBERS.map(|it| folder.path().join(it));
        let workspace = block_on(async {
            let (mara, jonas, priya) =
                join!(start_online(&mara), start_online(&jonas), start_online(&priya));
            let workspace = synced_workspace(&mara).id;
            let first = make_ticket(&mara, workspace, JoiningPerson::NewRespondent, "Jonas").await;
            let second = make_ticket(&mara, workspace, JoiningPerson::NewRespondent, "Priya").await;
            join!(join_with(&jonas, first), join_with(&priya, second));
            join!(mara.stop(), jonas.stop(), priya.stop());
            workspace
        });
        Self { data_folders: folder, workspace }
    }

    fn dir(&self, name: &str) -> std::path::PathBuf {
        self.data_folders.path().join(name)
    }

    fn open_window(&self, name: &str) -> Harness<'static, App> {
        let mut window = open_offline(&self.dir(name));
        window.state_mut().state_mut().open(self.workspace);
        window.run();
        window
    }

    /// Syncs Jonas and Priya with Mara, then Jonas again to get Priya's changes.
    fn sync(&self) {
        block_on(async {
            let [mara, jonas, priya] = MEMBERS.map(|it| self.dir(it));
            let (mara, jonas, priya) =
                join!(start_online(&mara), start_online(&jonas), start_online(&priya));
            join!(sync(&jonas, &mara, self.workspace), sync(&priya, &mara, self.workspace));
            sync(&jonas, &mara, self.workspace).await;
            join!(mara.stop(), jonas.stop(), priya.stop());
        });
    }

    /// Answers the first questions with `keys`, and submits.
    fn answer_and_submit(&self, name: &str, keys: &[Key]) {
        let mut window = self.open_window(name);
        go_to(&mut window, Screen::Answer);
        for key in keys {
            press_key(&mut window, *key);
            press_key(&mut window, Key::Enter);
        }
        wait_until(&mut window, is_saved);
        submit(&mut window);
    }

    /// Mara requests her own signature and Jonas's. Both sign with a note.
    fn sign_off(&self, notes: [(&str, &str); 2]) {
        request_signatures(self);
        for (name, note) in notes {
            self.sign(name, note);
            self.sync();
        }
    }

    fn sign(&self, name: &str, note: &str) {
        let mut window = self.open_window(name);
        super::show_detail(&mut window, "Signatures");
        press_anywhere(&mut window, "Sign this review");
        wait_for(&mut window, "Sign now");
        type_into(&mut window, "Signature note", note);
        press(&mut window, "Sign now");
        wait_until(&mut window, |window| {
            let workspace = workspace(window);
            workspace.sign_offs.values().flat_map(|it| &it.signatures).any(|it| it.note == note)
        });
    }

    /// Mara reveals the answers, and all devices sync.
    fn reveal(&self) {
        let mut window = self.open_window("Mara");
        press(&mut window, "End collecting");
        press(&mut window, "End now");
        wait_until(&mut window, |it| current_review(it).state == ReviewState::Revealed);
        drop(window);
        self.sync();
    }

    /// Saves the slides or the record in each of these formats to `folder`.
    fn save_reports(&self, folder: &Path, formats: &[&str]) {
        fs::create_dir(folder).unwrap();
        let mut window = self.open_window("Mara");
        files::save_into(&window.ctx, folder);
        super::show_report_options(&mut window);

        for (saved, format) in formats.iter().enumerate() {
            let (buttons, save) = match *format {
                "Slides" => (vec!["Slides"], "Save the slides"),
                "PDF" | "Word" | "Markdown" => (vec!["Report", format], "Save the report"),
                _ => (vec!["Report", "Record, for your own files", format], "Save record"),
            };
            for button in buttons {
                press(&mut window, button);
            }
            press_anywhere(&mut window, save);
            wait_until(&mut window, |it| {
                let written = fs::read_dir(folder).unwrap().count() == saved + 1;
                written && shows_text(it, "Saved as ")
            });
        }
    }
}

fn workspace(window: &Harness<'_, App>) -> Workspace {
    Workspace::clone(
        window.state().node_state().workspaces.values().next().unwrap().workspace.unredacted(),
    )
}

fn current_review(window: &Harness<'_, App>) -> Review {
    Review::clone(workspace(window).current_review().unwrap())
}

fn submit(window: &mut Harness<'_, App>) {
    super::answer::end_answering(window);
    wait_until(window, |it| {
        let me = workspace(it).me.unwrap();
        is_saved(it) && current_review(it).lanes[&me].submitted.is_some()
    });
}

/// Returns the name of the first widget whose name contains `name`.
fn first_label(window: &Harness<'_, App>, name: &str) -> Option<String> {
    window.query_all_by_label_contains(name).next().and_then(|it| it.accesskit_node().label())
}

/// Keys that answer the first six questions with level 3. The others stay unanswered: a few answers
/// suffice.
const ALL_LEVEL_3: [Key; 6] = [Key::Num3; 6];

fn open_first_review(team: &Team) {
    let mut window = team.open_window("Mara");
    open_review(&mut window, &MEMBERS);
    assert_eq!(current_review(&window).secrecy, Secrecy::Blind);
}

/// Mara records an agreed answer to the disputed question, with Jonas's dissent.
fn agree_on_answers(team: &Team) {
    let mut window = team.open_window("Mara");
    go_to(&mut window, Screen::Collect);
    press_anywhere(&mut window, "Discuss 41 questions");
    super::discuss::go_to_last(&mut window);
    // Level 3, by majority.
    window.key_press(Key::Num3);
    window.run();
    press_anywhere(&mut window, "Jonas disagrees");
    type_into(&mut window, "In the words of Jonas", "Nobody asked the night shift");
    type_into(&mut window, "Reason", "Two of three saw it themselves.");
    window.get_by_label("Agree on level 3").click_accesskit();
    wait_until(&mut window, |it| !current_review(it).dossier.agreed.is_empty());
}

/// Mara plans an action.
fn plan_action(team: &Team) {
    let mut window = team.open_window("Mara");
    go_to(&mut window, Screen::Plan);
    press_key(&mut window, Key::N);
    type_into(&mut window, "What to do", "Ask the night shift");
    press_key(&mut window, Key::Enter);
    wait_until(&mut window, |window| {
        workspace(window).plans.values().any(|it| it.actions.len() == 1)
    });
}

fn request_signatures(team: &Team) {
    let mut window = team.open_window("Mara");
    go_to(&mut window, Screen::Result);
    press(&mut window, "Finish review");
    press(&mut window, "Sign and finish");
    wait_until(&mut window, |window| {
        workspace(window).reviews.values().all(|it| it.state == ReviewState::Closed)
    });
    super::show_detail(&mut window, "Signatures");
    for (requested, name) in ["Mara", "Jonas"].iter().enumerate() {
        let button = format!("Ask {name} to sign");
        if !shows(&window, &button) {
            press_anywhere(&mut window, "Ask someone to sign");
        }
        press_anywhere(&mut window, &button);
        wait_until(&mut window, |window| {
            let asked = workspace(window)
                .sign_offs
                .get(&current_review(window).id)
                .map(|it| it.asked.len());
            asked == Some(requested + 1)
        });
    }
}

/// Checks that before the reveal, respondents can read only their own answers.
fn check_answers_are_hidden(team: &Team) {
    for name in ["Jonas", "Priya"] {
        let [workspace] = stored_workspaces(&team.dir(name)).try_into().unwrap();
        let lanes = workspace.current_review().unwrap().lanes.values();
        let readable = lanes
            .filter(|lane| Some(lane.member) != workspace.me && !lane.answers.is_empty())
            .count();
        assert_eq!(readable, 0, "{name} can read answers of others");
    }
}

/// Closes the review and opens the next one with the same members and settings.
fn open_next_review(team: &Team) {
    let mut window = team.open_window("Mara");
    go_to(&mut window, Screen::NewReview);
    window.event(egui::Event::Text("Follow-up".to_owned()));
    window.run();
    press(&mut window, "Start review");
    wait_until(&mut window, |it| workspace(it).reviews.len() == 2);
    drop(window);
    team.sync();
}

/// Mara confirms her answers of the first review. Without this, they don't count in the second one.
fn confirm_answers(team: &Team) {
    let mut window = team.open_window("Mara");
    go_to(&mut window, Screen::Answer);
    for _ in 0..ALL_LEVEL_3.len() {
        let same = first_label(&window, "Same as last time: ").unwrap();
        press_anywhere(&mut window, &same);
        press_key(&mut window, Key::Enter);
    }
    wait_until(&mut window, is_saved);
    submit(&mut window);
    drop(window);
}

/// Checks that all three devices store the same signed results, and that the reports contain them.
fn check_stored_result(team: &Team, first_reports: &Path, second_reports: &Path) {
    let all = MEMBERS.map(|it| stored_workspaces(&team.dir(it)).pop().unwrap());
    for index in 0..2 {
        let fingerprint = |workspace: &Workspace| {
            let mut reviews: Vec<_> = workspace.reviews.values().collect();
            reviews.sort_by_key(|it| it.ordinal);
            reviews[index].fingerprint.clone()
        };
        let fingerprints: BTreeSet<String> = all.iter().map(fingerprint).collect();
        assert_eq!(fingerprints.len(), 1, "all three show the same: {fingerprints:?}");
    }
    let mara = &all[0];
    assert_eq!(mara.sign_offs.len(), 2);
    assert!(mara.sign_offs.values().all(|it| it.progress() == SignOffProgress::Signed));
    let jonas = member_named(mara, "Jonas").id;
    let first = mara.reviews.values().min_by_key(|it| it.ordinal).unwrap();
    let outcomes = first.dossier.agreed.values().map(|it| &it[0].0);
    let agreement = outcomes.into_iter().find(|it| !it.dissent.is_empty()).unwrap();
    assert_eq!(agreement.decision, Decision::Majority);
    assert_eq!(agreement.dissent, [(jonas, "Nobody asked the night shift".to_owned())]);
    let read_report = |folder: &Path, extension: &str| {
        let is_wanted = |path: &Path| path.extension().is_some_and(|it| it == extension);
        let mut paths = fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
        fs::read(paths.find(|it| is_wanted(it)).unwrap()).unwrap()
    };
    for extension in ["json", "pdf"] {
        let file = read_report(first_reports, extension);
        signed_file::check_report(&file, Some(IssuerCode::of(mara.device))).unwrap();
    }
    let markdown_report = |folder: &Path| String::from_utf8(read_report(folder, "md")).unwrap();
    let record = String::from_utf8(read_report(first_reports, "json")).unwrap();
    let actions = mara.plans.values().flat_map(|it| it.actions.values());
    let action_title: String = actions.flat_map(|it| it.title.chars().take(20)).collect();
    for text in ["Nobody asked the night shift", "with my dissent", action_title.as_str()] {
        assert!(record.contains(text), "{text}");
    }
    assert!(markdown_report(second_reports).contains(&first.title), "it names the previous review");
    assert_ne!(markdown_report(first_reports), markdown_report(second_reports));
}

#[test]
fn three_members_complete_two_reviews_in_their_windows() {
    let team = Team::new();
    open_first_review(&team);
    team.sync();
    team.answer_and_submit("Mara", &ALL_LEVEL_3);
    team.answer_and_submit("Jonas", &[&[Key::Num1], &ALL_LEVEL_3[1..]].concat());
    team.answer_and_submit("Priya", &ALL_LEVEL_3);
    team.sync();
    check_answers_are_hidden(&team);
    team.reveal();
    agree_on_answers(&team);
    plan_action(&team);
    team.sign_off([("Mara", "read with all three"), ("Jonas", "with my dissent")]);
    let first_reports = team.data_folders.path().join("before");
    team.save_reports(&first_reports, &FORMATS);

    open_next_review(&team);
    confirm_answers(&team);
    team.answer_and_submit("Jonas", &[Key::Num4; 6]);
    team.answer_and_submit("Priya", &[Key::Num4; 6]);
    team.sync();
    team.reveal();
    let mut window = team.open_window("Mara");
    go_to(&mut window, Screen::Result);
    press_anywhere(&mut window, "Show Leadership");
    wait_for(&mut window, "Since last time");
    drop(window);
    team.sign_off([("Mara", "better"), ("Jonas", "agreed")]);
    let second_reports = team.data_folders.path().join("after");
    team.save_reports(&second_reports, &["JSON", "Markdown"]);
    check_stored_result(&team, &first_reports, &second_reports);
}
