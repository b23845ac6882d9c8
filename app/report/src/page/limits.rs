//! The order in which the parts of a full page give way.

/// Maximum lengths of the parts of the page.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// Open findings and actions.
    pub rows: usize,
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
        details: 8,
        evidence: 8,
        lines: 6,
        strengths: 3,
        names: 4,
        essentials: 12,
        dimensions: 14,
        length: 12,
    };

    /// Values of the [parts](Self::parts). Each stage is reached before the next begins, so that no part vanishes while
    /// another is long.
    const STAGES: [[usize; 9]; 7] = [
        // evidence, strengths, names, lines, essentials, details, length, rows, dimensions
        [2, 3, 3, 4, 8, 3, 10, 6, 14],
        [1, 1, 3, 3, 8, 2, 10, 5, 14],
        [0, 0, 2, 3, 5, 2, 8, 4, 14],
        [0, 0, 1, 2, 5, 1, 6, 3, 10],
        [0, 0, 1, 1, 3, 0, 3, 3, 6],
        [0, 0, 0, 1, 2, 0, 3, 2, 5],
        [0, 0, 0, 0, 0, 0, 2, 1, 1],
    ];

    /// Tightens the limits until the page `fits`, and then takes back the cuts that gained nothing.
    pub(super) fn widest(fits: impl Fn(Self) -> bool) -> Self {
        let mut limits = Self::WIDEST;
        while !fits(limits) && limits.tighten() {}
        for part in (0..limits.parts().len()).rev() {
            while let Some(wider) = limits.widened(part).filter(|it| fits(*it)) {
                limits = wider;
            }
        }
        limits
    }

    /// Raises one of the [parts](Self::parts) by one, unless it is at its widest.
    fn widened(mut self, part: usize) -> Option<Self> {
        let mut widest = Self::WIDEST;
        let (limit, _) = self
            .parts()
            .into_iter()
            .zip(widest.parts())
            .nth(part)
            .filter(|(now, most)| now < most)?;
        *limit += 1;
        Some(self)
    }

    /// Returns the maximum number of characters in a title or line.
    pub(super) fn characters(self) -> usize {
        20 * self.length
    }

    /// Lowers one limit by one. Returns `false` if all are at their lowest.
    fn tighten(&mut self) -> bool {
        for stage in Self::STAGES {
            if let Some((limit, _)) =
                self.parts().into_iter().zip(stage).find(|(now, lowest)| **now > *lowest)
            {
                *limit -= 1;
                return true;
            }
        }
        false
    }

    /// Returns the limits in the order in which they are lowered within a stage.
    fn parts(&mut self) -> [&mut usize; 9] {
        let Self {
            rows,
            details,
            evidence,
            lines,
            strengths,
            names,
            essentials,
            dimensions,
            length,
        } = self;
        [evidence, strengths, names, lines, essentials, details, length, rows, dimensions]
    }
}
