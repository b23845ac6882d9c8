//! Search results of the command palette: commands, questions, people, actions, reviews and
//! workspaces.

use egui::Ui;
use muster_base::ids::{ActionId, MemberId, NodeId, ReviewId, WorkspaceId};
use muster_core::{
    navigation::screen::Screen,
    text::{i18n::tr, labels},
};
use muster_model::{control::op::RenameTarget, rights::Permission, snapshot::Workspace};

use super::page_states::ShellContext;
use crate::{
    command::{Effect, WindowCommand},
    page::remedies,
    result,
    route::Remedy,
    shell::correct,
    theme::icon::{self, Icon},
    widgets::{
        dialog::DialogResult,
        palette::{self, PaletteEntry, PaletteInput},
    },
};

/// Shortest query that also searches the content of the workspace. Shorter ones find only commands.
const MIN_QUERY_LENGTH: usize = 2;

/// A result of the search.
#[derive(Debug, Clone)]
enum SearchTarget {
    Command(WindowCommand),
    /// The dialog of Result with the answers by another framework's categories.
    ReadAs,
    /// The dialog Share on Result.
    Share,
    RenameWorkspace,
    EditReview,
    Remedy(Remedy, ReviewId),
    Question(NodeId),
    Person(MemberId),
    Action(ActionId),
    Review(ReviewId),
    Workspace(WorkspaceId),
}

/// A target with the words it is found by.
#[derive(Debug)]
struct SearchItem {
    target: SearchTarget,
    icon: Icon,
    title: String,
    synonyms: String,
    /// Text at the right: the keys of a command, or the kind of result.
    hint: String,
    why_not: Option<String>,
}

impl SearchItem {
    fn new(target: SearchTarget, icon: Icon, title: String, hint: &str) -> Self {
        Self { target, icon, title, synonyms: String::new(), hint: hint.to_owned(), why_not: None }
    }
}

/// Draws the palette.
pub(super) fn ui(ui: &mut Ui, cx: &mut ShellContext<'_>, palette_input: &mut PaletteInput) {
    let mut items = command_items(cx);
    if palette_input.query.trim().chars().count() >= MIN_QUERY_LENGTH {
        items.extend(workspace_items(cx));
    }
    let entries: Vec<PaletteEntry<'_>> = items
        .iter()
        .map(|it| PaletteEntry {
            icon: it.icon,
            title: &it.title,
            synonyms: &it.synonyms,
            hint: &it.hint,
            why_not: it.why_not.as_deref(),
            is_command: matches!(
                it.target,
                SearchTarget::Command(_)
                    | SearchTarget::ReadAs
                    | SearchTarget::Share
                    | SearchTarget::RenameWorkspace
                    | SearchTarget::EditReview
                    | SearchTarget::Remedy(..)
            ),
        })
        .collect();
    match palette::show(ui, palette_input, &entries) {
        DialogResult::Open => {}
        DialogResult::Dismissed => cx.effects.push(Effect::CloseOverlay),
        DialogResult::With(index) => {
            cx.effects.push(Effect::CloseOverlay);
            if let Some(item) = items.into_iter().nth(index) {
                show_target(cx, item.target);
            }
        }
    }
}

fn command_items(cx: &ShellContext<'_>) -> Vec<SearchItem> {
    let all = WindowCommand::all().into_iter().filter(|it| *it != WindowCommand::Palette);
    let command_item = |command: WindowCommand| {
        let label = command.label();
        let keys = label.shortcut();
        SearchItem {
            synonyms: format!("{}, {}", command.page(), command.synonyms()),
            why_not: command
                .why_not(cx.state, cx.node_state)
                .map(str::to_owned)
                .or_else(|| why_not_allowed(cx, command)),
            ..SearchItem::new(
                SearchTarget::Command(command),
                label.icon,
                label.title.to_owned(),
                &keys,
            )
        }
    };
    all.map(command_item).collect()
}

/// Returns the reason why the user's role doesn't allow what the title of `command` offers, if so.
/// The page itself can still be read.
fn why_not_allowed(cx: &ShellContext<'_>, command: WindowCommand) -> Option<String> {
    if command == WindowCommand::Go(Screen::NewReview) {
        cx.why_not(Permission::OpenReview)
    } else {
        None
    }
}

/// Returns the commands that rename the workspace, edit the review shown, and put mistakes right.
fn correction_items(cx: &ShellContext<'_>) -> Vec<SearchItem> {
    let item = |target, icon, title: &str, permission| SearchItem {
        why_not: cx.why_not(permission),
        ..SearchItem::new(target, icon, title.to_owned(), "")
    };
    let title = tr!("correct-workspace");
    let mut items = vec![item(
        SearchTarget::RenameWorkspace,
        icon::PENCIL,
        title,
        Permission::Rename(RenameTarget::Workspace),
    )];
    if let Some(review) = cx.review() {
        let rename = Permission::Rename(RenameTarget::Review(review.id));
        items.push(SearchItem {
            synonyms: tr!("shell-find-edit-review-synonyms").to_owned(),
            ..item(SearchTarget::EditReview, icon::PENCIL, tr!("correct-review"), rename)
        });
    }
    for it in remedies::offers(cx) {
        let (icon, synonyms) = match it.remedy {
            Remedy::Correct | Remedy::DiscardCorrection => {
                (icon::PENCIL, tr!("correct-start-synonyms"))
            }
            Remedy::AskOthers => (icon::PLUS, ""),
            Remedy::AllQuestions => (icon::LIST_CHECKS, tr!("correct-full-synonyms")),
            Remedy::ChangeFramework => (icon::LAYERS, tr!("correct-framework-synonyms")),
            Remedy::Remove => (icon::TRASH_2, tr!("shell-find-remove-review-synonyms")),
            Remedy::EraseNotes => (icon::TRASH_2, tr!("notes-erase-review-synonyms")),
            Remedy::Restore => (icon::ROTATE_CCW, tr!("correct-restore-synonyms")),
        };
        items.push(SearchItem {
            synonyms: synonyms.to_owned(),
            why_not: it.why_not,
            ..SearchItem::new(SearchTarget::Remedy(it.remedy, it.review), icon, it.label, "")
        });
    }
    items
}

/// Returns everything in the workspace shown that can be searched, and the other workspaces.
fn workspace_items(cx: &ShellContext<'_>) -> Vec<SearchItem> {
    let others = cx.node_state.workspaces.values().map(|it| it.workspace.as_ref());
    let others = others.filter(|it| Some(it.id) != cx.state.workspace);
    let mut items: Vec<SearchItem> = others.map(workspace_item).collect();
    let Some(workspace) = cx.workspace() else { return items };
    items.extend(correction_items(cx));
    items.extend(people_items(workspace));
    if let (Some(review), Some(framework)) = (cx.review(), cx.framework()) {
        items.extend(result_items());
        let question_item = |it: &muster_scoring::framework::Node| SearchItem {
            synonyms: labels::question_search_text(framework, it),
            ..SearchItem::new(
                SearchTarget::Question(it.id.clone()),
                icon::LIST_CHECKS,
                labels::question_title(framework, it),
                tr!("shell-find-question"),
            )
        };
        items.extend(framework.questions().into_iter().map(question_item));
        let plan = workspace.plans.get(&review.assessment).into_iter();
        items.extend(plan.flat_map(|it| &it.actions).map(|(id, it)| {
            let title = it.title.clone();
            SearchItem::new(SearchTarget::Action(*id), icon::ROUTE, title, tr!("shell-find-action"))
        }));
    }
    items.extend(workspace.reviews.values().map(|it| {
        let title = labels::review_and_scope(workspace, it);
        SearchItem::new(
            SearchTarget::Review(it.id),
            icon::CLIPBOARD_LIST,
            title,
            tr!("shell-find-review"),
        )
    }));
    items
}

/// Returns the parts of Result that aren't visible at first.
fn result_items() -> [SearchItem; 2] {
    [
        (SearchTarget::ReadAs, tr!("shell-find-read-as"), tr!("shell-find-read-as-synonyms")),
        (SearchTarget::Share, tr!("command-go-report"), tr!("command-find-report")),
    ]
    .map(|(target, title, synonyms)| SearchItem {
        synonyms: synonyms.to_owned(),
        ..SearchItem::new(target, icon::SHIELD_CHECK, title.to_owned(), Screen::Result.title())
    })
}

fn workspace_item(workspace: &Workspace) -> SearchItem {
    let name = workspace.name.clone();
    let hint = tr!("shell-find-workspace");
    SearchItem::new(SearchTarget::Workspace(workspace.id), icon::HOME, name, hint)
}

fn people_items(workspace: &Workspace) -> impl Iterator<Item = SearchItem> + '_ {
    labels::all_members(workspace).into_iter().map(|it| {
        let role = workspace.members.get(&it.id).map_or("", labels::role_of);
        SearchItem::new(SearchTarget::Person(it.id), icon::CIRCLE_USER, it.name, role)
    })
}

/// Runs the command, or goes to the page that shows the target.
fn show_target(cx: &mut ShellContext<'_>, target: SearchTarget) {
    match target {
        SearchTarget::Command(command) => cx.push_effect(Effect::Run(command)),
        SearchTarget::Question(id) => {
            // Discuss can show a question that has answers, so a user on that page stays there.
            // In all other cases the question opens on Answer.
            let is_answered = cx.review().is_some_and(|it| {
                it.dossier.agreed.contains_key(&id)
                    || it.disagreements.iter().any(|disagreement| disagreement.question == id)
            });
            cx.push_effect(Effect::ShowQuestion(Some(id)));
            if !is_answered || cx.state.screen != Screen::Discuss {
                cx.push_effect(Effect::Go(Screen::Answer));
            }
            cx.shared.filter.clear();
            cx.page_state.answer.focus_answer();
        }
        SearchTarget::Share => {
            cx.page_state.result.share.open();
            cx.push_effect(Effect::Go(Screen::Result));
        }
        SearchTarget::ReadAs => {
            cx.page_state.result.page.open(result::ResultDialog::ReadAs);
            cx.push_effect(Effect::Go(Screen::Result));
        }
        SearchTarget::RenameWorkspace => {
            if let Some(it) = cx.workspace() {
                correct::open_name_dialog(cx, it.id, RenameTarget::Workspace, &it.name);
            }
        }
        SearchTarget::EditReview => correct::open_review_dialog(cx),
        SearchTarget::Remedy(remedy, review) => correct::begin_remedy(cx, remedy, review),
        SearchTarget::Person(member) => {
            cx.page_state.collect.person.unfold(member);
            cx.push_effect(Effect::Go(Screen::Collect));
        }
        SearchTarget::Action(id) => {
            let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
            let plan = workspace.plans.get(&review.assessment);
            if let Some(action) = plan.and_then(|it| it.actions.get(&id)) {
                cx.page_state.plan.page.open(action.id);
                cx.push_effect(Effect::Go(Screen::Plan));
            }
        }
        SearchTarget::Review(id) => {
            cx.push_effect(Effect::ShowReview(id));
            cx.push_effect(Effect::Go(Screen::Collect));
        }
        SearchTarget::Workspace(id) => cx.push_effect(Effect::Open(id)),
    }
}
