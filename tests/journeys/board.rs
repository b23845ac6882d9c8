//! Reads the summary and the slides as the board gets them.

use std::{fs::File, io, path::Path};

use egui::accesskit::Role;
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::plan::PlanView;
use muster_window::app::App;

use super::User;

/// Returns the words of the page that the open dialog Share would save.
pub(super) fn read_page(user: &mut User) -> String {
    let find = |window: &Harness<'_, App>| {
        let mut pictures =
            window.query_all_by_role(Role::Image).filter_map(|it| it.accesskit_node().label());
        pictures.rfind(|it| it.contains('\n'))
    };
    user.wait("the preview", |it| find(it).is_some());
    join_words(&find(&user.window).unwrap())
}

/// Returns the words on all slides in the file at `path`.
pub(super) fn read_slides(path: &Path) -> String {
    let mut archive = zip::ZipArchive::new(File::open(path).unwrap()).unwrap();
    let mut texts = Vec::new();
    for number in 1..archive.len() {
        let Ok(slide) = archive.by_name(&format!("ppt/slides/slide{number}.xml")) else { break };
        let xml = io::read_to_string(slide).unwrap();
        for run in xml.split("<a:t>").skip(1) {
            texts.push(run.split('<').next().unwrap().replace("&apos;", "'"));
        }
    }
    join_words(&texts.join(" "))
}

fn join_words(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Panics unless `text` says for each of the five findings what is missing, and suggests a fix.
#[track_caller]
pub(super) fn assert_advises(text: &str, plan: &PlanView) {
    assert_eq!(plan.open_findings(), 5);
    for row in &plan.findings {
        let finding = &row.finding;
        let fault = finding.observation.split(". ").next().unwrap();
        assert!(!fault.is_empty() && !finding.next_step.is_empty(), "{finding:?}");
        assert_says(text, &[&finding.title, fault, &format!("Suggested: {}", finding.fix)]);
    }
}

/// Panics unless `text` contains all `parts`.
#[track_caller]
pub(super) fn assert_says(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(&join_words(part)), "“{part}” is missing: {text}");
    }
}
