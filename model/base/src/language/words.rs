//! The words that are recognised in days, names and other short texts.

use std::{collections::BTreeMap, sync::LazyLock};

use serde::Deserialize;

use super::parse_merged;
use crate::include_languages;

/// The words of all languages.
pub static COMMON_WORDS: LazyLock<CommonWords> = LazyLock::new(|| {
    parse_merged(include_languages!(include_str, "../../../../assets/locales", "words.json"))
});

/// The content of `assets/locales/*/words.json`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommonWords {
    // Days.
    /// The first letters of the name of each month.
    pub month_starts: BTreeMap<u8, &'static str>,
    /// Letters after the number of a day, as in “15th”.
    pub ordinal_endings: Vec<&'static str>,
    /// Words for today.
    pub today: &'static str,
    /// Words for tomorrow.
    pub tomorrow: &'static str,
    /// Words for yesterday.
    pub yesterday: &'static str,
    /// The first word of “in 3 days”.
    pub before_future_span: &'static str,
    /// The last word of “3 days ago”.
    pub after_past_span: &'static str,
    /// The same, in languages that put it first.
    pub before_past_span: &'static str,
    /// The first letters of “days”.
    pub days_start: &'static str,
    /// The first letters of “weeks”.
    pub weeks_start: &'static str,
    /// The first letters of “months”.
    pub months_start: &'static str,
    /// Words that are skipped in “by the end of March”.
    pub period_fillers: &'static str,
    /// Words for the end of a period. They are among the `period_fillers`.
    pub end: &'static str,
    /// The last word of “end of the year”.
    pub year: &'static str,
    /// The last word of “end of the month”.
    pub month: &'static str,
    /// Single words for the end of this month.
    pub end_of_month: &'static str,
    /// The first word of “mid March”.
    pub middle: &'static str,
    /// Words for a quarter that its number follows.
    pub quarter_before_number: &'static str,
    /// Words for a quarter that follow its number.
    pub quarter_after_number: &'static str,
    /// Single words for periods, by their last month.
    pub periods: BTreeMap<u8, &'static str>,

    // People.
    /// Letters, each with the way it is typed on a keyboard that lacks it.
    pub plain_spellings: Vec<(&'static str, &'static str)>,
    /// Words for the user as the owner of an action, besides the reserved names such as `me`.
    pub myself: &'static str,
    /// The first letters of a heading above first names.
    pub first_name_starts: Vec<&'static str>,
    /// Words that tell a job title from a name. `*` ends a beginning, and `+` joins words that a
    /// title must all have.
    pub title_words: &'static str,
    /// Words of a title that give a rank, and no field of work.
    pub rank_words: &'static str,
    /// For each area, its names and the whole titles of its jobs.
    pub security_jobs: Vec<&'static str>,
    pub it_jobs: Vec<&'static str>,
    pub finance_jobs: Vec<&'static str>,
    pub hr_jobs: Vec<&'static str>,
    pub facilities_jobs: Vec<&'static str>,
    pub operations_jobs: Vec<&'static str>,
    pub management_jobs: Vec<&'static str>,

    // Other words.
    /// Words for the euro, as they are typed. A plural comes before its singular.
    pub euro: Vec<&'static str>,
    /// The marks that the messages put around a quotation.
    pub quotation_marks: Vec<char>,
    /// Names of the folder with the user's own files in Google Drive.
    pub own_google_files: Vec<&'static str>,
    /// Names of its folder with shared drives.
    pub shared_google_files: Vec<&'static str>,
}
