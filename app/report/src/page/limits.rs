//! The order in which the parts of a full page give way.

/// Maximum lengths of the parts of the page.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// Open findings and actions.
    pub rows: usize,
    /// Rows up to which those are listed in which no person wrote anything.
    pub stock_rows: usize,
    /// Rows that have the framework's sentence on what is missing.
    pub stock_details: usize,
    /// Rows that have the framework's advice.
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
        rows: 8,
        stock_rows: 8,
        stock_details: 8,
        stock_advice: 8,
        passed: 12,
        details: 8,
        evidence: 8,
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
        for part in Part::BY_IMPORTANCE {
            while let Some(wider) = limits.widened(part).filter(|it| fits(*it)) {
                limits = wider;
            }
        }
        limits
    }

    /// Returns the maximum number of characters in a title or line.
    pub(super) fn characters(self) -> usize {
        20 * self.length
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

    /// Raises the limit of `part` by one; `None` if it is at its widest.
    fn widened(mut self, part: Part) -> Option<Self> {
        let mut widest = Self::WIDEST;
        let limit = self.limit_mut(part);
        if *limit == *widest.limit_mut(part) {
            return None;
        }
        *limit += 1;
        Some(self)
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
    Essentials,
    Passed,
    Strengths,
}

impl Part {
    /// The order in which the parts get room back.
    const BY_IMPORTANCE: [Self; 13] = [
        Self::Dimensions,
        Self::Rows,
        Self::Length,
        Self::Details,
        Self::Lines,
        Self::Names,
        Self::Evidence,
        Self::StockAdvice,
        Self::StockDetails,
        Self::StockRows,
        Self::Essentials,
        Self::Passed,
        Self::Strengths,
    ];
}

/// Each part with the limit that it is cut to, in order. A part is cut in several steps, so that none vanishes while
/// another is long.
const CUTS: &[(Part, usize)] = &[
    // Good news, and the framework's own words.
    (Part::Strengths, 0),
    (Part::Passed, 0),
    (Part::Essentials, 5),
    (Part::StockRows, 5),
    (Part::Names, 3),
    (Part::Essentials, 3),
    (Part::StockRows, 3),
    (Part::Names, 2),
    (Part::StockDetails, 0),
    (Part::StockAdvice, 0),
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
    (Part::Dimensions, 10),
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
    (Part::Dimensions, 6),
    // The last resort, if the titles and the summary are very long.
    (Part::Essentials, 2),
    (Part::StockRows, 2),
    (Part::Names, 0),
    (Part::Rows, 2),
    (Part::Dimensions, 5),
    (Part::Essentials, 0),
    (Part::StockRows, 1),
    (Part::Lines, 0),
    (Part::Length, 2),
    (Part::Rows, 1),
    (Part::Dimensions, 1),
];
