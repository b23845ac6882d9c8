//! The order in which the parts of a full page give way.

use super::RestRoom;

/// Maximum lengths of the parts of the page.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// Open findings and actions.
    pub rows: usize,
    /// Rows in which no person wrote anything.
    pub stock_rows: usize,
    /// Rows of actions that belong to no finding.
    pub action_rows: usize,
    /// Findings and actions without a row that are named.
    named_rows: usize,
    /// Gaps without a finding that are named.
    named_gaps: usize,
    /// Rows that have the framework's sentence on what is missing.
    pub stock_details: usize,
    /// Rows that have the framework's advice beside a person's words.
    pub stock_advice: usize,
    /// Essentials that are met.
    pub passed: usize,
    /// Rows that have their second line, and more than one action.
    pub details: usize,
    /// Rows whose second line has the outcome of a check as well as the consequence.
    pub evidence: usize,
    /// Lines of a list.
    pub lines: usize,
    /// Lines of the list of strengths.
    pub strengths: usize,
    /// Entries of a list that is set as one line.
    pub names: usize,
    pub essentials: usize,
    pub dimensions: usize,
    /// Length of a title or line, in steps of 20 characters.
    length: usize,
}

impl Limits {
    const WIDEST: Self = Self {
        rows: 10,
        stock_rows: 10,
        action_rows: 10,
        named_rows: 10,
        named_gaps: 3,
        stock_details: 10,
        stock_advice: 10,
        passed: 12,
        details: 10,
        evidence: 10,
        lines: 6,
        strengths: 3,
        names: 4,
        essentials: 12,
        dimensions: 14,
        length: 12,
    };

    /// Tightens the limits until the page `fits`, and then takes back the cuts that gained nothing.
    pub(super) fn widest(fits: impl Fn(Self) -> bool) -> Self {
        let mut limits = Self::WIDEST;
        while !fits(limits) && limits.tighten() {}
        for (part, most) in REGAINS {
            // A list that is complete needs no line for the rest, so it may fit although a shorter
            // one doesn't.
            let wider = (*limits.limit_mut(*part) + 1..=*most).rev();
            limits = wider.map(|it| limits.with(*part, it)).find(|it| fits(*it)).unwrap_or(limits);
        }
        limits
    }

    /// Returns the maximum number of characters in a title or line.
    pub(super) fn characters(self) -> usize {
        20 * self.length
    }

    pub(super) fn rest_room(self) -> RestRoom {
        RestRoom { items: self.named_rows, gaps: self.named_gaps, characters: self.characters() }
    }

    /// Lowers a limit by one, for the first cut that isn't complete. Returns `false` if all are.
    fn tighten(&mut self) -> bool {
        for (part, lowest) in CUTS {
            let limit = self.limit_mut(*part);
            if *limit > *lowest {
                *limit -= 1;
                return true;
            }
        }
        false
    }

    fn with(mut self, part: Part, limit: usize) -> Self {
        *self.limit_mut(part) = limit;
        self
    }

    fn limit_mut(&mut self, part: Part) -> &mut usize {
        match part {
            Part::Dimensions => &mut self.dimensions,
            Part::Rows => &mut self.rows,
            Part::Length => &mut self.length,
            Part::Details => &mut self.details,
            Part::Lines => &mut self.lines,
            Part::Names => &mut self.names,
            Part::Evidence => &mut self.evidence,
            Part::StockAdvice => &mut self.stock_advice,
            Part::StockDetails => &mut self.stock_details,
            Part::StockRows => &mut self.stock_rows,
            Part::ActionRows => &mut self.action_rows,
            Part::NamedRows => &mut self.named_rows,
            Part::NamedGaps => &mut self.named_gaps,
            Part::Essentials => &mut self.essentials,
            Part::Passed => &mut self.passed,
            Part::Strengths => &mut self.strengths,
        }
    }
}

/// A field of [`Limits`].
#[derive(Debug, Clone, Copy)]
enum Part {
    Dimensions,
    Rows,
    Length,
    Details,
    Lines,
    Names,
    Evidence,
    StockAdvice,
    StockDetails,
    StockRows,
    ActionRows,
    NamedRows,
    NamedGaps,
    Essentials,
    Passed,
    Strengths,
}

/// Each part with the limit up to which it gets room back, in order.
const REGAINS: &[(Part, usize)] = &[
    (Part::Rows, Limits::WIDEST.rows),
    (Part::Length, Limits::WIDEST.length),
    (Part::NamedRows, Limits::WIDEST.named_rows),
    (Part::Details, Limits::WIDEST.details),
    (Part::Lines, Limits::WIDEST.lines),
    (Part::Evidence, Limits::WIDEST.evidence),
    // A few short rows say more than sentences below others. More of them would only repeat their
    // names.
    (Part::StockRows, 3),
    (Part::ActionRows, Limits::WIDEST.action_rows),
    (Part::StockAdvice, Limits::WIDEST.stock_advice),
    (Part::Essentials, 5),
    (Part::NamedGaps, Limits::WIDEST.named_gaps),
    (Part::StockDetails, Limits::WIDEST.stock_details),
    (Part::StockRows, Limits::WIDEST.stock_rows),
    (Part::Names, Limits::WIDEST.names),
    (Part::Dimensions, Limits::WIDEST.dimensions),
    (Part::Essentials, Limits::WIDEST.essentials),
    (Part::Passed, Limits::WIDEST.passed),
    (Part::Strengths, Limits::WIDEST.strengths),
];

/// Each part with the limit that it is cut to, in order. A part is cut in several steps, so that
/// none vanishes while another is long.
const CUTS: &[(Part, usize)] = &[
    // Good news, and the framework's own words.
    (Part::Strengths, 0),
    (Part::Passed, 0),
    (Part::Essentials, 5),
    (Part::Dimensions, 10),
    (Part::StockRows, 5),
    (Part::Names, 3),
    (Part::Dimensions, 6),
    (Part::NamedRows, 6),
    (Part::Essentials, 3),
    // Other actions mustn't push the worst findings out of their rows.
    (Part::ActionRows, 2),
    (Part::StockRows, 3),
    (Part::Names, 2),
    (Part::StockDetails, 0),
    (Part::StockAdvice, 0),
    (Part::NamedGaps, 1),
    (Part::StockRows, 0),
    // Words that a person wrote, down to five rows.
    (Part::Evidence, 2),
    (Part::Lines, 4),
    (Part::Details, 5),
    (Part::Length, 10),
    (Part::Rows, 6),
    (Part::Evidence, 0),
    (Part::Lines, 3),
    (Part::Details, 3),
    (Part::Rows, 5),
    (Part::NamedRows, 4),
    // Down to three rows without second lines.
    (Part::Details, 2),
    (Part::Length, 8),
    (Part::Rows, 4),
    (Part::Names, 1),
    (Part::Lines, 2),
    (Part::Details, 1),
    (Part::Length, 6),
    (Part::Rows, 3),
    (Part::Lines, 1),
    (Part::Details, 0),
    (Part::Length, 3),
    // The last resort, if the titles and the summary are very long.
    (Part::Essentials, 2),
    (Part::NamedRows, 2),
    (Part::Names, 0),
    (Part::Rows, 2),
    (Part::Dimensions, 5),
    (Part::Essentials, 0),
    (Part::NamedRows, 1),
    (Part::Lines, 0),
    (Part::Length, 2),
    (Part::Rows, 1),
    (Part::Dimensions, 1),
];
