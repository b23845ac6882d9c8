//! The words by which the headings and cells of tables are recognised.

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::{include_languages, language};
use serde::Deserialize;

/// The words of all languages.
pub(crate) static WORDS: LazyLock<TableWords> = LazyLock::new(|| {
    language::parse_merged(include_languages!(
        include_str,
        "../../../../assets/locales",
        "tables.json"
    ))
});

/// The content of `assets/locales/*/tables.json`.
///
/// A whole heading or cell is listed as one word, without its spaces and punctuation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TableWords {
    // Headings of tables with ratings.
    /// The clearest words above levels.
    pub(crate) answer: &'static str,
    /// Words above the present level, as opposed to a target.
    pub(crate) current: &'static str,
    /// Other words above levels.
    pub(crate) rating: &'static str,
    /// Words that may stand above levels, but often mean something else.
    pub(crate) vague_rating: &'static str,
    /// The clearest words above notes.
    pub(crate) note: &'static str,
    /// Words above notes that explain a rating.
    pub(crate) reasoning: &'static str,
    /// Words above notes that give evidence.
    pub(crate) evidence: &'static str,
    /// Words that may stand above notes, but also above instructions.
    pub(crate) vague_note: &'static str,
    /// The whole headings of notes, and those of targets.
    pub(crate) note_headings: &'static str,
    pub(crate) target_headings: &'static str,
    /// The whole headings of verdicts, which may exclude a row that has a score.
    pub(crate) verdict_headings: &'static str,
    /// Words that may stand before and after `action` in the heading of its titles.
    pub(crate) before_action: &'static str,
    pub(crate) after_action: &'static str,
    /// Words which show that a column has neither notes, targets nor names.
    pub(crate) date_or_id: &'static str,
    /// Words above target levels.
    pub(crate) target: &'static str,
    /// Words which show that a column has no levels.
    pub(crate) not_level: &'static str,
    /// Whole headings above levels, although they have a word of `not_level`.
    pub(crate) gap_rating: &'static str,
    /// Words that make a heading with a word of `planned_level` name a plan.
    pub(crate) planned: &'static str,
    /// Words for the level in a heading such as “Planned level”.
    pub(crate) planned_level: &'static str,
    /// Words for the answer that counts as good.
    pub(crate) expected: &'static str,
    /// Words above the names of respondents.
    pub(crate) respondent: &'static str,
    /// Words above the titles of questions.
    pub(crate) question_title: &'static str,
    /// Words above ids.
    pub(crate) id: &'static str,
    /// Further words by which the row of headings is found.
    pub(crate) other_heading: &'static str,
    /// Words before the name in a heading such as “Level of Ben”.
    pub(crate) before_person: &'static str,
    /// Words of a heading that asks whether a question applies.
    pub(crate) applicable: &'static str,
    /// Words that reverse such a heading.
    pub(crate) not_before_applicable: &'static str,
    /// Words of a heading that asks whether a question is excluded.
    pub(crate) excluded: &'static str,
    /// Words which show that such a heading asks for more than yes or no.
    pub(crate) not_applicability: &'static str,
    /// Words above the reasons in a statement of applicability.
    pub(crate) justification: &'static str,
    /// Whole headings that ask whether a question is in scope.
    pub(crate) in_scope: &'static str,
    /// Words above cells that look like ids, but don't name the subject of their row: “P2”, or a
    /// related control.
    pub(crate) reference: &'static str,
    /// The first five letters of words that occur in most titles of questions.
    pub(crate) common_stems: Vec<&'static str>,
    /// Words between the ids of a list, with their spaces.
    pub(crate) list_links: Vec<&'static str>,
    /// Words between the ends of a range of ids, with their spaces.
    pub(crate) range_links: Vec<&'static str>,
    /// The headings of the tab with all questions in Muster's report, joined to one word.
    pub(crate) report_headings: &'static str,
    /// Whole cells that begin a row of totals.
    pub(crate) total: &'static str,
    /// Whole cells which say that a zero beside them is no rating.
    pub(crate) not_assessed: &'static str,

    // Levels in cells.
    /// Words before the number of a level in a cell.
    pub(crate) before_level_in_cell: &'static str,
    /// Words between two possible answers, with their spaces.
    pub(crate) alternative_links: Vec<&'static str>,
    /// Phrases before the number of a level in a heading or label.
    pub(crate) before_level: Vec<&'static str>,
    /// Words for the best end of a scale, as in “1 = best”.
    pub(crate) best: &'static str,
    /// Words for its worst end.
    pub(crate) worst: &'static str,
    /// Words that say when or for what a level holds.
    pub(crate) level_qualifier: &'static str,
    /// Words of `level_qualifier` that also begin the object of a count: “2 in Berlin”.
    pub(crate) before_counted: &'static str,
    /// Words before a number that make it an earlier level or a total: “up from 3”, “last time 2”,
    /// “two of 5”.
    pub(crate) before_other_number: &'static str,
    /// Phrases which show that the number before them counts nothing.
    pub(crate) after_level: Vec<&'static str>,
    /// Words for a requirement that is partly met. The first of these six lists with a word of a
    /// cell decides.
    pub(crate) partly: &'static str,
    /// Words for one that is not met.
    pub(crate) not_met: &'static str,
    /// Words for one that is planned.
    pub(crate) only_planned: &'static str,
    /// Less clear words for one that is partly met.
    pub(crate) vaguely_partly: &'static str,
    /// Words for one that is mostly met.
    pub(crate) mostly: &'static str,
    /// Words for one that is met.
    pub(crate) met: &'static str,
    /// Words that show a text to be about the assessment itself or about a change, or to have a
    /// reservation.
    pub(crate) no_status: &'static str,
    /// Words that turn “implemented” into its opposite. An apostrophe ends a word, so “isn't”
    /// begins with “isn”.
    pub(crate) denial: &'static str,
    /// Words before “implemented” that make it a plan.
    pub(crate) intention: &'static str,
    /// Words after “implemented” that make it a plan, together with a number or a word of `later`.
    pub(crate) deadline: &'static str,
    /// Words for a time that lies ahead.
    pub(crate) later: &'static str,
    /// Words before “implemented” that don't weaken it.
    pub(crate) harmless: &'static str,
    /// Whole cells for a requirement that is met, although their words suggest otherwise.
    pub(crate) wholly_met: &'static str,
    /// Words for yes. A cell that also has one of `no_in_phrase` has no status.
    pub(crate) yes_in_phrase: &'static str,
    /// Words for no.
    pub(crate) no_in_phrase: &'static str,
    /// The first word of “not fully”, which means partly.
    pub(crate) not_before_fully: &'static str,
    /// Its second word.
    pub(crate) fully: &'static str,
    /// Whole cells for yes.
    pub(crate) yes: &'static str,
    /// Whole cells for no.
    pub(crate) no: &'static str,
    /// Whole cells for “not applicable”.
    pub(crate) not_applicable: &'static str,
    /// Whole cells for “don't know”. Emails are read with them too.
    pub(crate) dont_know: &'static str,

    // Surveys and online forms.
    /// Whole cells for each step of agreement or frequency, from the lowest.
    pub(crate) survey_steps: BTreeMap<u8, &'static str>,
    /// Grades of quality. Their positions differ between surveys, so they have no step.
    pub(crate) grade: &'static str,
    /// Last words of the heading above a comment.
    pub(crate) comment: &'static str,
    /// Whole headings above the time of submission.
    pub(crate) submitted: &'static str,
    /// Columns that have numbers but no answers: those of the tools, and the section in a form that
    /// Muster wrote.
    pub(crate) counter: &'static str,
    /// Words after a time before noon.
    pub(crate) before_noon: &'static str,
    /// Words after a time after noon.
    pub(crate) after_noon: &'static str,

    // People.
    /// Words above a part of a name.
    pub(crate) name_part: &'static str,
    /// Words of headings and tabs that show them to be no names.
    pub(crate) not_name: &'static str,
    /// Whole cells that a form writes in place of a name.
    pub(crate) anonymous: &'static str,
    /// Words of a heading that asks for a name.
    pub(crate) name: &'static str,
    /// Words which show that it asks for another name than the respondent's.
    pub(crate) other_name: &'static str,

    // Tables with questions of their own.
    /// The clearest words above the wording of questions. English also lists some of languages that
    /// have no folder.
    pub(crate) question: &'static str,
    /// Other words above the wording.
    pub(crate) control: &'static str,
    /// Whole headings that may stand above the wording.
    pub(crate) title: &'static str,
    /// Whole headings above the wording or its guidance.
    pub(crate) description: &'static str,
    /// Last words of the heading above dimensions.
    pub(crate) dimension: &'static str,
    /// Words that may follow them.
    pub(crate) after_dimension: &'static str,
    /// Words above guidance.
    pub(crate) guidance: &'static str,
    /// Words that may go with them.
    pub(crate) beside_guidance: &'static str,
    /// Words above the state of an organisation, and above other data about a question.
    pub(crate) assessed: &'static str,
    /// Whole headings above the wording, although they have a word of `assessed`.
    pub(crate) assessment_question: &'static str,
    /// Whole headings above weights.
    pub(crate) weight: &'static str,
    /// Whole headings above ids, besides those with a word of `id`.
    pub(crate) key: &'static str,
    /// Words which show that a column such as “Level 2 notes” doesn't describe the level.
    pub(crate) not_level_text: &'static str,
    /// Texts in the place of a withdrawn requirement.
    pub(crate) withdrawn: Vec<&'static str>,

    // Actions.
    /// Words above the titles of actions.
    pub(crate) action: &'static str,
    /// Further headings above the titles in a plan. Beside ratings, they name the question.
    pub(crate) action_title: &'static str,
    /// Words above the questions that actions concern.
    pub(crate) action_subject: &'static str,
    /// Whole headings of `action_title` that any list may have.
    pub(crate) vague_action_title: &'static str,
    /// Whole cells which say that nothing is to be done.
    pub(crate) no_action: &'static str,
    /// Whole cells for an open action. In this and the next three lists, the first English word is
    /// Muster's own.
    pub(crate) open: &'static str,
    /// Whole cells for an action in progress.
    pub(crate) in_progress: &'static str,
    /// Whole cells for an action that is done.
    pub(crate) done: &'static str,
    /// Whole cells for a dropped action.
    pub(crate) dropped: &'static str,
    /// Words in cells which show that a status is a rating.
    pub(crate) not_progress: &'static str,
    /// Whole headings above the status.
    pub(crate) status_heading: &'static str,
    /// Whole headings above Jira's resolution.
    pub(crate) resolution: &'static str,
    /// Whole headings above the day on which an action was closed.
    pub(crate) closed_on: &'static str,
    /// Words above due dates.
    pub(crate) due: &'static str,
    /// Words above owners.
    pub(crate) owner: &'static str,
    /// Words above costs.
    pub(crate) cost: &'static str,
    /// Words above descriptions.
    pub(crate) action_description: &'static str,
    /// Whole headings above descriptions.
    pub(crate) action_notes: &'static str,
    /// Words in a heading above costs that don't affect their unit.
    pub(crate) beside_cost: &'static str,

    // Muster's own sheets of answers. The headings that it writes are in `sheets.json`.
    /// Further names of each column, without punctuation.
    pub(crate) other_column_names: BTreeMap<&'static str, Vec<&'static str>>,
    /// Names of columns that are ignored.
    pub(crate) ignored_columns: Vec<&'static str>,
    /// Names of the column with the text of a question. It identifies the question if no other
    /// column does.
    pub(crate) question_text_columns: Vec<&'static str>,
}
