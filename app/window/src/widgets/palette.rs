//! The command palette: a search field with a list of commands and other results.

use egui::{Key, Modifiers, Response, Role, ScrollArea, Sense, TextStyle, Ui, Vec2, WidgetInfo};
use itertools::Itertools as _;
use muster_core::text::i18n::tr;

use super::{ToggleState, dialog, field, paint, text};
use crate::theme::{self, icon::Icon};

/// One line of the palette.
#[derive(Debug, Clone, Copy)]
pub struct PaletteEntry<'a> {
    pub icon: Icon,
    /// Title of the entry.
    pub title: &'a str,
    /// Further search terms for the entry, such as the page it opens; may be empty.
    pub synonyms: &'a str,
    /// Text at the right, such as the keyboard shortcut; may be empty.
    pub hint: &'a str,
    /// Reason why the entry is disabled, if it is.
    pub why_not: Option<&'a str>,
    /// Whether the entry is a command. Commands also match fuzzily: by some of their letters in the
    /// right order.
    pub is_command: bool,
}

/// Most lines shown.
const MAX_LISTED: usize = 60;

/// Text typed into the palette, and the selected entry.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PaletteInput {
    /// Text typed.
    pub query: String,
    /// Index of the selected entry among those shown.
    pub selected: usize,
}

/// Result of the palette in this frame.
pub type PaletteResult = dialog::DialogResult<usize>;

/// Draws the palette. Returns the index of the chosen entry in `entries`.
pub fn show(ui: &mut Ui, state: &mut PaletteInput, entries: &[PaletteEntry<'_>]) -> PaletteResult {
    let search = |query: &str| search(query, entries);
    let found = search(&state.query);
    dialog::show(ui, tr!("widgets-palette"), 560.0, |ui| {
        let has_moved = move_selection(ui, state, found.len());
        let is_entered = ui.input_mut(|it| it.consume_key(Modifiers::NONE, Key::Enter));
        let width = ui.available_width();
        let name = tr!("widgets-palette-search");
        let hint = tr!("widgets-palette-hint");
        let query = field::bare(ui, name, hint, width, &mut state.query);
        query.request_focus();
        // Enter may arrive in the same frame as the last letters. It chooses from the results of
        // the whole text.
        let found = if query.changed() { search(&state.query) } else { found };
        if query.changed() {
            state.selected = 0;
        }
        ui.add_space(theme::XS);
        let available = (ui.ctx().content_rect().height() - 160.0).clamp(120.0, 360.0);
        let mut chosen = None;
        ScrollArea::vertical()
            .max_height(available)
            .min_scrolled_height(available)
            // The palette keeps its size while the list gets shorter, so that it doesn't move.
            .auto_shrink([false, false])
            .show(ui, |ui| {
                ui.spacing_mut().item_spacing.y = 0.0;
                for (row, index) in found.iter().enumerate() {
                    let Some(entry) = entries.get(*index) else { continue };
                    let is_selected = row == state.selected;
                    let response = draw_entry(ui, entry, is_selected.into());
                    if response.hovered() && ui.input(|it| it.pointer.is_moving()) {
                        state.selected = row;
                    }
                    if is_selected && has_moved {
                        response.scroll_to_me(None);
                    }
                    let is_chosen = response.clicked() || (is_selected && is_entered);
                    if is_chosen && entry.why_not.is_none() {
                        chosen = Some(*index);
                    }
                }
                if found.is_empty() {
                    text::muted(ui, tr!("widgets-palette-empty"));
                }
            });
        chosen
    })
}

/// Moves the selection among `count` entries with the arrow keys. Returns whether one was pressed.
fn move_selection(ui: &Ui, state: &mut PaletteInput, count: usize) -> bool {
    let (up, down) = ui.input_mut(|it| {
        let up = it.count_and_consume_key(Modifiers::NONE, Key::ArrowUp);
        (up, it.count_and_consume_key(Modifiers::NONE, Key::ArrowDown))
    });
    state.selected = (state.selected + down).saturating_sub(up).min(count.saturating_sub(1));
    up + down > 0
}

fn draw_entry(ui: &mut Ui, entry: &PaletteEntry<'_>, selected: ToggleState) -> Response {
    let is_selected = selected.is_on();
    let colors = theme::colors(ui);
    let width = ui.available_width();
    let (rect, response) =
        ui.allocate_exact_size(Vec2::new(width, theme::ROW + 4.0), Sense::click());
    let fill = if is_selected { colors.selected.fill } else { colors.card };
    let painter = ui.painter();
    painter.rect_filled(rect, paint::corner(), fill);
    let ink = if entry.why_not.is_some() { colors.muted } else { colors.ink };
    let left = egui::pos2(rect.left() + 20.0, rect.center().y);
    paint::icon(painter, left, entry.icon, 16.0, ink);
    let hint = entry.why_not.unwrap_or(entry.hint);
    let hint = paint::line(ui, hint, TextStyle::Small, width * 0.5);
    let available = width - 60.0 - hint.size().x;
    let title = paint::line(ui, entry.title, TextStyle::Body, available);
    paint::start_at(painter, egui::pos2(rect.left() + 38.0, left.y), title, ink);
    let at = egui::pos2(rect.right() - theme::S - hint.size().x, left.y);
    paint::start_at(painter, at, hint, colors.muted);
    let enabled = entry.why_not.is_none();
    let name = match entry.why_not {
        Some(reason) => format!("{}: {reason}", entry.title),
        None => entry.title.to_owned(),
    };
    response.widget_info(|| WidgetInfo::selected(Role::MenuItem, enabled, is_selected, &name));
    response
}

/// Returns the indices of the entries that `query` finds, best first. `MatchRank` defines the
/// order; equally good entries stay in their original order.
pub fn search(query: &str, entries: &[PaletteEntry<'_>]) -> Vec<usize> {
    let words: Vec<String> = query.split_whitespace().map(str::to_lowercase).collect();
    let letters: Vec<char> = words.iter().flat_map(|it| it.chars()).collect();
    let ranks = entries.iter().map(|it| rank_entry(&words, &letters, it));
    let found = ranks.enumerate().filter_map(|(index, rank)| Some((rank?, index))).sorted();
    let most = if words.is_empty() { usize::MAX } else { MAX_LISTED };
    found.map(|(_, index)| index).take(most).collect()
}

/// Rank of an entry in the results: the smallest is the best. Earlier fields count more than later
/// ones.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct MatchRank {
    kind: MatchKind,
    /// Whether the entry isn't a command. Commands come first.
    is_no_command: bool,
    /// Whether a word was found only in the synonyms.
    in_synonyms: bool,
    /// Position of the match in the title, or the result of [`letter_distance`].
    distance: usize,
}

/// Part of an entry that was found, best first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum MatchKind {
    #[default]
    WholeWord,
    BeginningOfWord,
    InsideOfWord,
    /// Single letters in the right order.
    Letters,
}

fn rank_entry(words: &[String], letters: &[char], entry: &PaletteEntry<'_>) -> Option<MatchRank> {
    if words.is_empty() {
        return Some(MatchRank::default());
    }
    let title = entry.title.to_lowercase();
    let synonyms = entry.synonyms.to_lowercase();
    let matches = words.iter().map(|word| {
        let in_title = match_word(word, &title).map(|it| (it, false));
        let in_synonyms = match_word(word, &synonyms).map(|it| (it, true));
        in_title.into_iter().chain(in_synonyms).min()
    });
    let Some(matches) = matches.collect::<Option<Vec<(MatchKind, bool)>>>() else {
        let distance = entry.is_command.then(|| letter_distance(letters, entry.title)).flatten()?;
        return Some(MatchRank { kind: MatchKind::Letters, distance, ..MatchRank::default() });
    };
    let (kind, in_synonyms) = matches.into_iter().max()?;
    let distance = words.first().and_then(|it| title.find(it.as_str())).unwrap_or(title.len());
    Some(MatchRank { kind, is_no_command: !entry.is_command, in_synonyms, distance })
}

/// Returns the best match of `word` in `text`.
fn match_word(word: &str, text: &str) -> Option<MatchKind> {
    let is_letter = |it: Option<char>| it.is_some_and(char::is_alphanumeric);
    let matches = text.match_indices(word).filter_map(|(start, _)| text.split_at_checked(start));
    matches
        .map(|(before, rest)| {
            let after = rest.strip_prefix(word).and_then(|it| it.chars().next());
            match (is_letter(before.chars().next_back()), is_letter(after)) {
                (false, false) => MatchKind::WholeWord,
                (false, true) => MatchKind::BeginningOfWord,
                (true, _) => MatchKind::InsideOfWord,
            }
        })
        .min()
}

/// Extra distance of a letter that neither begins a word nor follows the letter found before it.
const GAP_DISTANCE: usize = 40;

/// Returns the distance between `title` and the typed letters: 0 is the best. `None` if `title`
/// doesn't have all of them in this order.
fn letter_distance(letters: &[char], title: &str) -> Option<usize> {
    let mut wanted = letters.iter().peekable();
    let mut distance = 0;
    let mut begins_word = true;
    let mut follows_match = false;
    for (position, letter) in title.chars().flat_map(char::to_lowercase).enumerate() {
        let Some(next) = wanted.peek() else { break };
        let is_close = begins_word || follows_match;
        let is_match = **next == letter && (is_close || !letter.is_whitespace());
        if is_match {
            wanted.next();
            distance += position + if is_close { 0 } else { GAP_DISTANCE };
        }
        follows_match = is_match;
        begins_word = !letter.is_alphanumeric();
    }
    wanted.peek().is_none().then_some(distance)
}

#[cfg(test)]
mod tests {
    use super::{PaletteEntry, search};
    use crate::theme::icon;

    fn titles_found(query: &str) -> Vec<&'static str> {
        let entry = |title, synonyms, is_command| PaletteEntry {
            icon: icon::SEARCH,
            title,
            synonyms,
            hint: "",
            why_not: None,
            is_command,
        };
        let entries = [
            entry("Go to Home", "Home", true),
            entry("Go to Answer", "Answer", true),
            entry("Submit my answers", "", true),
            entry("Switch to dark", "", true),
            entry("Compare two reviews", "History", true),
            entry("Write a report", "Report, export, PDF", true),
            entry("S30 Who can export personal data?", "", false),
            entry("S3 How often are backups tested?", "", false),
        ];
        search(query, &entries).into_iter().map(|it| entries[it].title).collect()
    }

    #[test]
    fn a_few_letters_find_a_command() {
        assert_eq!(titles_found("dark"), ["Switch to dark"]);
        assert_eq!(titles_found("ANS"), ["Go to Answer", "Submit my answers"]);
        assert_eq!(titles_found("sma"), ["Submit my answers"]);
        assert_eq!(titles_found("xyz"), [""; 0]);
        assert_eq!(
            titles_found("History"),
            ["Compare two reviews"],
            "pages are found by their names too"
        );
    }

    #[test]
    fn other_words_find_a_command_and_a_reference_finds_its_question_first() {
        assert_eq!(titles_found("pdf"), ["Write a report"]);
        assert_eq!(titles_found("export"), ["Write a report", "S30 Who can export personal data?"]);
        assert_eq!(titles_found("s3")[0], "S3 How often are backups tested?");
        assert_eq!(titles_found("tested backup"), ["S3 How often are backups tested?"]);
    }

    #[test]
    fn nothing_typed_shows_everything_in_its_order() {
        assert_eq!(titles_found("").len(), 8);
        assert_eq!(titles_found("  ")[0], "Go to Home");
    }
}
